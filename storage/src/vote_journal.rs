//! The vote journal: the vote key, and everything that was signed with it. The key is kept here and nowhere else.
//!
//! - a record is on disk before [`VoteJournal::append`] returns, and only what it returns can be sent;
//! - nothing that contradicts an earlier promise is ever written, so it never leaves;
//! - groups are numbered without gaps; a last group that was never confirmed may be missing, any other loss is
//!   damage, and a damaged journal is not opened.

pub(crate) mod followed;
pub(crate) mod mark;
mod promises;
pub(crate) mod record;
mod succession;

pub use record::{JournalRecord, RecoveredPromises};
pub use succession::next_journal_directory;

use crate::chain::store::DurableHead;
use crate::engine::database::{self, Database, Durability, Family, KeyRange, UNBOUND, Writes, disk_error};
use crate::engine::error::StorageError;
use crate::engine::metadata::{self, Metadata};
use crate::engine::options::Instance;
use crate::engine::table::{DiskUsage, Table};
use crate::engine::wal_check::{LogsEnd, check_logs};
use crate::tables;
use crate::tables::journal_groups::JournalGroups;
use mark::{Mark, mark_path, sync_directory};
use promises::Promises;
use record::{StoredRecord, decode_group, encode_group};
use rocksdb::Direction;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Deref;
use std::path::{Path, PathBuf};
use syndic_consensus::agreement::Promise;
use syndic_types::codec;
use syndic_types::genesis::ChainId;
use syndic_types::hash::Digest;
use syndic_types::numbers::{Epoch, Height, View};
use syndic_types::signature::SecretKey;
use syndic_types::validator_set::ValidatorSet;
use syndic_types::vote::Subject;

/// This promise is on disk. Made only by [`VoteJournal::append`]; the sender takes nothing else.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Journaled(Promise);

impl Deref for Journaled {
    type Target = Promise;

    fn deref(&self) -> &Promise {
        &self.0
    }
}

/// Why the journal does not do what it was asked.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum JournalError {
    /// The disk, or what is on it. Nothing more can be appended: close the journal and open it again.
    #[error(transparent)]
    Storage(#[from] StorageError),
    /// There is no journal where there was one.
    #[error(
        "the vote journal of this data directory is missing: {}; {CURE}",
        path.display()
    )]
    Missing {
        /// Where it should be.
        path: PathBuf,
    },
    /// No journal was ever made here.
    #[error(
        "this data directory has no vote journal: {}; if `data` is set to the right directory, the journal and its \
         vote key are lost; {CURE}",
        path.display()
    )]
    NeverMade {
        /// Where it would be.
        path: PathBuf,
    },
    /// There is, or was, a journal already.
    #[error("this data directory has or had a vote journal: {}; refusing to create another vote key in \
             it", path.display())]
    Exists {
        /// What says so.
        path: PathBuf,
    },
    /// The record contradicts an earlier one; nothing of the group was written, the journal goes on.
    #[error("refused to sign a message that conflicts with the vote journal: {0:?}")]
    Contradiction(Box<JournalRecord>),
    /// The record is about something so old that the journal no longer knows what was signed then; nothing of
    /// the group was written, the journal goes on.
    #[error(
        "refused to sign a message for epoch {epoch}, view {view}, height {height}: the vote journal is already pruned \
         past that point"
    )]
    TooOld {
        /// The record's epoch.
        epoch: Epoch,
        /// Its view; zero if it is about a height.
        view: View,
        /// Its height; zero if it is about a view.
        height: Height,
    },
}

const CURE: &str = "the node cannot vote until it has a new vote key, and must never use this journal or an older copy \
                    of it. Run `syndic-node new-vote-key`, which also explains how to register the key. Until then, \
                    set `observe = true` in node.toml to follow the chain without voting";

/// What the journal holds at the start, in the order in which it was written.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct JournalContent {
    path: PathBuf,
    records: Vec<StoredRecord>,
    starts: u64,
    forgotten_below: (Epoch, View),
}

impl JournalContent {
    /// How often the journal was opened, this time included: the counter of this start.
    pub const fn starts(&self) -> u64 {
        self.starts
    }

    /// How many records there are.
    pub fn len(&self) -> usize {
        self.records.len()
    }

    /// Whether nothing was signed yet.
    pub fn is_empty(&self) -> bool {
        self.records.is_empty()
    }

    /// The highest block that was final here in an epoch before one, and is above a block or of a later epoch than that: this key
    /// attested its result, or a quorum finalized it.
    pub fn final_above(&self, (its_epoch, height): (Epoch, Height), before: Epoch) -> Option<Height> {
        let finalized: BTreeSet<Digest> = self.records.iter().filter_map(finalized_block).collect();
        let heights = self.records.iter().filter_map(|record| match record {
            StoredRecord::Attestation(vote) => Some((vote.attestation.epoch, vote.attestation.height)),
            StoredRecord::Block(block) if finalized.contains(&block.digest()) => Some((block.epoch, block.height)),
            _ => None,
        });
        heights
            .filter(|(epoch, found)| *epoch < before && (*epoch > its_epoch || *found > height))
            .map(|(_, found)| found)
            .max()
    }

    /// What concerns the set's epoch, its signatures checked again.
    ///
    /// # Errors
    /// A signature that was checked before it was written does not hold: damage.
    pub fn verify(self, set: &ValidatorSet) -> Result<RecoveredPromises, JournalError> {
        let mut recovered = RecoveredPromises::pruned(self.forgotten_below, set);
        for record in self.records {
            recovered.take(record, set).map_err(|cause| damaged(&self.path, cause))?;
        }
        Ok(recovered)
    }
}

fn finalized_block(record: &StoredRecord) -> Option<Digest> {
    match record {
        StoredRecord::Certificate(certificate) => match certificate.subject {
            Subject::Finalize(digest) => Some(digest),
            Subject::Notarize(_) | Subject::Nullify => None,
        },
        _ => None,
    }
}

fn damaged(path: &Path, cause: impl Into<String>) -> StorageError {
    StorageError::Damaged { path: path.to_owned(), cause: cause.into(), cure: CURE }
}

/// Errors of the instance carry the advice for the ledger; the journal's is another.
fn with_cure(error: StorageError) -> StorageError {
    match error {
        StorageError::Damaged { path, cause, .. } => StorageError::Damaged { path, cause, cure: CURE },
        other => other,
    }
}

/// Below this nothing is promised any more, and the first group that is kept.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Floor {
    place: (Epoch, View),
    height: Height,
    first_group: u64,
}

/// What of a group decides when it can go.
#[derive(Debug, Default, Clone, Copy)]
struct Reach {
    place: (Epoch, View),
    attested: Height,
    block: Height,
}

/// The journal of one vote key.
pub struct VoteJournal {
    database: Database,
    mark: Mark,
    vote_key: SecretKey,
    promises: Promises,
    floor: Floor,
    groups: BTreeMap<u64, Reach>,
    next_group: u64,
    failed: Option<StorageError>,
}

const TABLES: [Family; 1] = [Family::of::<JournalGroups>()];

fn new_path(data_directory: &Path) -> PathBuf {
    data_directory.join("journal.new")
}

impl VoteJournal {
    /// Makes the journal of a new vote key, which is kept in it and nowhere else. It belongs to the chain with which
    /// it is first opened: keys are made before a chain is founded.
    ///
    /// # Errors
    /// There is one, or was one; the disk fails.
    pub fn create(data_directory: &Path, vote_key: &SecretKey) -> Result<(), JournalError> {
        let path = data_directory.join(Instance::Journal.directory_name());
        for path in [mark_path(data_directory), path.clone()] {
            if path.try_exists().map_err(|error| disk_error(&path, &error))? {
                return Err(JournalError::Exists { path });
            }
        }
        let new = new_path(data_directory);
        if new.try_exists().map_err(|error| disk_error(&new, &error))? {
            // Without a mark no journal was finished, so nothing was signed with this one's key.
            std::fs::remove_dir_all(&new).map_err(|error| disk_error(&new, &error))?;
        }
        let (database, _) = Database::open(&new, Instance::Journal, &TABLES, UNBOUND)?;
        let mut writes = Writes::default();
        writes.put::<Metadata>(&database, &metadata::VOTE_KEY, &vote_key.seed().to_vec())?;
        writes.put::<Metadata>(&database, &metadata::STARTS, &0u64.to_be_bytes().to_vec())?;
        database.finish_creation(writes, UNBOUND)?;
        database.flush_all()?;
        drop(database);
        Mark::create(data_directory, vote_key.public())?;
        finish_move(data_directory, &new, &path)?;
        Ok(())
    }

    /// Whether the data directory has, or had, a journal.
    pub fn is_expected(data_directory: &Path) -> bool {
        mark_path(data_directory).exists() || data_directory.join(Instance::Journal.directory_name()).exists()
    }

    /// Opens the journal, counts the start, and reads it.
    ///
    /// # Errors
    /// It is missing, damaged, locked, or of another chain.
    pub fn open(data_directory: &Path, chain: ChainId) -> Result<(Self, JournalContent), JournalError> {
        let path = data_directory.join(Instance::Journal.directory_name());
        let is_there = path.try_exists().map_err(|error| disk_error(&path, &error))?;
        let mark = match (Mark::open(data_directory)?, is_there) {
            (None, false) => return Err(JournalError::NeverMade { path }),
            (None, true) => {
                return Err(
                    damaged(&mark_path(data_directory), "the file is missing, although a vote journal exists").into()
                );
            }
            (Some(mark), true) => mark,
            (Some(mark), false) if new_path(data_directory).exists() => {
                finish_move(data_directory, &new_path(data_directory), &path)?;
                mark
            }
            (Some(_), false) => return Err(JournalError::Missing { path }),
        };
        // Looked at before it is opened: opening would make a new one.
        if database::is_new(&path).map_err(with_cure)? {
            return Err(damaged(&path, "the journal is empty, although one was created here").into());
        }
        refuse_damaged_logs(&path).map_err(with_cure)?;
        let (database, is_new) = Database::open(&path, Instance::Journal, &TABLES, chain).map_err(with_cure)?;
        if is_new {
            return Err(damaged(&path, "the journal is empty, although one was created here").into());
        }
        let (journal, content) = Self::read(database, mark).map_err(with_cure)?;
        Ok((journal, content))
    }

    fn read(database: Database, mark: Mark) -> Result<(Self, JournalContent), StorageError> {
        let path = database.path().to_owned();
        let note = |name| database.get::<Metadata>(&name);
        let seed = note(metadata::VOTE_KEY)?.and_then(|seed| <[u8; 32]>::try_from(seed).ok());
        let vote_key = SecretKey::from_seed(&seed.ok_or_else(|| damaged(&path, "the vote key is missing"))?);
        if vote_key.public() != mark.vote_key {
            return Err(damaged(&path, "the journal's vote key differs from the key in vote-journal.mark"));
        }
        let starts = note(metadata::STARTS)?.and_then(|bytes| tables::decode_number(&bytes));
        let starts = starts.ok_or_else(|| damaged(&path, "the incarnation number is missing"))?;
        let starts = starts.checked_add(1).ok_or_else(|| damaged(&path, "the incarnation number overflows"))?;
        let floor = read_floor(&database)?;
        let mut journal = Self {
            promises: Promises::default(),
            groups: BTreeMap::new(),
            next_group: floor.first_group,
            failed: None,
            vote_key,
            floor,
            database,
            mark,
        };
        let records = journal.read_groups()?;
        journal.count_start(starts)?;
        let forgotten_below = journal.floor.place;
        Ok((journal, JournalContent { path, records, starts, forgotten_below }))
    }

    /// What the journal holds of the epoch of a set, checked again: for who enters it while it runs.
    ///
    /// # Errors
    /// The disk fails, or what is on it is damaged.
    pub fn recall(&self, set: &ValidatorSet) -> Result<RecoveredPromises, JournalError> {
        let mut recovered = RecoveredPromises::pruned(self.floor.place, set);
        for entry in self.database.scan::<JournalGroups>(&KeyRange::default(), Direction::Forward)? {
            let (number, bytes) = entry?;
            for record in
                decode_group(&bytes).map_err(|cause| self.damaged(format!("record group {number}: {cause}")))?
            {
                recovered.take(record, set).map_err(|cause| self.damaged(cause))?;
            }
        }
        Ok(recovered)
    }

    fn read_groups(&mut self) -> Result<Vec<StoredRecord>, StorageError> {
        let mut groups = Vec::new();
        for entry in self.database.scan::<JournalGroups>(&KeyRange::default(), Direction::Forward)? {
            groups.push(entry?);
        }
        let mut all = Vec::new();
        for (number, bytes) in groups {
            if number != self.next_group {
                let expected = self.next_group;
                return Err(self.damaged(format!("expected record group {expected}, found group {number}")));
            }
            let records =
                decode_group(&bytes).map_err(|cause| self.damaged(format!("record group {number}: {cause}")))?;
            self.take_in(&records);
            all.extend(records);
        }
        let last = self.next_group.saturating_sub(1);
        if last < self.mark.confirmed {
            let confirmed = self.mark.confirmed;
            return Err(self.damaged(format!(
                "record group {confirmed} was confirmed as written, but the journal ends with group {last}"
            )));
        }
        Ok(all)
    }

    fn count_start(&mut self, starts: u64) -> Result<(), StorageError> {
        let mut writes = Writes::default();
        writes.put::<Metadata>(&self.database, &metadata::STARTS, &starts.to_be_bytes().to_vec())?;
        self.database.write(writes, Durability::Disk)?;
        self.mark.confirm(self.next_group.saturating_sub(1))?;
        self.mark.sync()
    }

    fn damaged(&self, cause: impl Into<String>) -> StorageError {
        damaged(self.database.path(), cause)
    }

    /// The vote key.
    pub const fn vote_key(&self) -> &SecretKey {
        &self.vote_key
    }

    /// What was signed below this place, the journal may have dropped, for nobody needs it any more.
    pub const fn forgotten_below(&self) -> (Epoch, View) {
        self.floor.place
    }

    /// Writes records, durably when it returns: one sync for all of them. Gives back the promises among them, in
    /// their order.
    ///
    /// # Errors
    /// One contradicts what is written, or the disk fails; then none of them counts as written.
    pub fn append(&mut self, records: Vec<JournalRecord>) -> Result<Vec<Journaled>, JournalError> {
        if let Some(error) = &self.failed {
            return Err(error.clone().into());
        }
        if records.is_empty() {
            return Ok(Vec::new());
        }
        let stored: Vec<StoredRecord> = records.iter().map(StoredRecord::from).collect();
        let mut pending = Promises::default();
        for (record, stored) in records.iter().zip(&stored) {
            self.check_age(stored)?;
            if self.promises.contradicts(stored) || pending.contradicts(stored) {
                return Err(JournalError::Contradiction(Box::new(record.clone())));
            }
            pending.insert(stored);
        }
        self.write_group(&stored, Writes::default()).inspect_err(|error| self.failed = Some(error.clone()))?;
        let promise = |record| match record {
            JournalRecord::Promise(promise) => Some(Journaled(promise)),
            JournalRecord::Block(_)
            | JournalRecord::Certificate(_)
            | JournalRecord::Start(_)
            | JournalRecord::Stopped(_) => None,
        };
        Ok(records.into_iter().filter_map(promise).collect())
    }

    fn check_age(&self, record: &StoredRecord) -> Result<(), JournalError> {
        let too_old = |(epoch, view), height| Err(JournalError::TooOld { epoch, view, height });
        match record {
            StoredRecord::Proposal(proposal) => {
                let place = (proposal.block.epoch, proposal.block.view);
                if place < self.floor.place { too_old(place, Height::ZERO) } else { Ok(()) }
            }
            StoredRecord::Vote(vote) => {
                let place = (vote.epoch, vote.view);
                if place < self.floor.place { too_old(place, Height::ZERO) } else { Ok(()) }
            }
            StoredRecord::Attestation(vote) => {
                let attestation = &vote.attestation;
                let is_old = attestation.height < self.floor.height;
                if is_old { too_old((attestation.epoch, View::ZERO), attestation.height) } else { Ok(()) }
            }
            StoredRecord::OwnStart(_)
            | StoredRecord::StartRecord(_)
            | StoredRecord::Block(_)
            | StoredRecord::Certificate(_)
            | StoredRecord::Start(_)
            | StoredRecord::Stopped(_) => Ok(()),
        }
    }

    fn write_group(&mut self, records: &[StoredRecord], mut writes: Writes) -> Result<(), StorageError> {
        let number = self.next_group;
        writes.put::<JournalGroups>(&self.database, &number, &encode_group(records.iter()))?;
        self.database.write(writes, Durability::Disk)?;
        self.mark.confirm(number)?;
        self.take_in(records);
        Ok(())
    }

    fn take_in(&mut self, records: &[StoredRecord]) {
        records.iter().for_each(|record| self.promises.insert(record));
        self.groups.insert(self.next_group, reach_of(records));
        self.next_group = self.next_group.saturating_add(1);
    }

    /// Drops what the durable chain has made superfluous: whole groups from the oldest on, as long as all in them
    /// is below its last block and below the newest attested height. Starts and a stop are written again.
    ///
    /// # Errors
    /// The disk fails.
    pub fn prune(&mut self, durable: &DurableHead) -> Result<(), JournalError> {
        if let Some(error) = &self.failed {
            return Err(error.clone().into());
        }
        self.prune_groups(durable).map_err(with_cure).inspect_err(|error| self.failed = Some(error.clone()))?;
        Ok(())
    }

    fn prune_groups(&mut self, durable: &DurableHead) -> Result<(), StorageError> {
        let head = durable.head();
        let place = (head.epoch, head.view).max(self.floor.place);
        let height = durable.attested().max(self.floor.height);
        let can_go = |reach: &Reach| reach.place < place && reach.attested < height && reach.block <= head.height;
        let first_kept =
            self.groups.iter().find(|(_, reach)| !can_go(reach)).map_or(self.next_group, |(number, _)| *number);
        if first_kept == self.floor.first_group {
            return Ok(());
        }
        let mut lasting = Vec::new();
        for entry in self.database.scan::<JournalGroups>(&KeyRange::default(), Direction::Forward)? {
            let (number, bytes) = entry?;
            let records =
                decode_group(&bytes).map_err(|cause| self.damaged(format!("record group {number}: {cause}")))?;
            let lasts = |record: &StoredRecord| record.is_lasting() && !record.is_of_epoch_before(place.0);
            lasting.extend(records.into_iter().filter(lasts).map(|record| (number, record)));
        }
        let newest = newest_lasting(lasting).into_iter();
        let lasting: Vec<StoredRecord> =
            newest.filter(|(number, _)| *number < first_kept).map(|(_, record)| record).collect();
        let floor = Floor { place, height, first_group: first_kept };
        let mut writes = Writes::default();
        let from = JournalGroups::encode_key(&0);
        writes.delete_range::<JournalGroups>(&self.database, &from, &JournalGroups::encode_key(&first_kept))?;
        writes.put::<Metadata>(&self.database, &metadata::FLOOR, &encode_floor(&floor))?;
        self.floor = floor;
        self.groups = self.groups.split_off(&first_kept);
        self.promises.forget_below(place, height);
        self.write_group(&lasting, writes)
    }

    /// Writes everything out before a clean shutdown.
    ///
    /// # Errors
    /// The disk fails.
    pub fn close(self) -> Result<(), JournalError> {
        self.mark.sync()?;
        self.database.flush_all()?;
        Ok(())
    }

    /// What the journal takes on the disk.
    ///
    /// # Errors
    /// The disk fails.
    pub fn disk_usage(&self) -> Result<DiskUsage, StorageError> {
        self.database.disk_usage()
    }
}

/// The last of several starts of one validator, of several records of one starter, and of equal stops, each with its
/// group.
fn newest_lasting(records: Vec<(u64, StoredRecord)>) -> Vec<(u64, StoredRecord)> {
    let mut newest: Vec<(u64, StoredRecord)> = Vec::new();
    for (number, record) in records {
        newest.retain(|(_, known)| !known.is_replaced_by(&record));
        newest.push((number, record));
    }
    newest
}

fn reach_of(records: &[StoredRecord]) -> Reach {
    let mut reach = Reach::default();
    for record in records {
        match record {
            StoredRecord::Proposal(proposal) => {
                reach.place = reach.place.max((proposal.block.epoch, proposal.block.view))
            }
            StoredRecord::Vote(vote) => reach.place = reach.place.max((vote.epoch, vote.view)),
            StoredRecord::Certificate(certificate) => {
                reach.place = reach.place.max((certificate.epoch, certificate.view));
            }
            StoredRecord::Attestation(vote) => reach.attested = reach.attested.max(vote.attestation.height),
            StoredRecord::Block(block) => reach.block = reach.block.max(block.height),
            StoredRecord::OwnStart(_)
            | StoredRecord::StartRecord(_)
            | StoredRecord::Start(_)
            | StoredRecord::Stopped(_) => {}
        }
    }
    reach
}

pub(crate) type EncodedFloor = (Epoch, View, Height, u64);

fn encode_floor(floor: &Floor) -> Vec<u8> {
    let encoded: EncodedFloor = (floor.place.0, floor.place.1, floor.height, floor.first_group);
    codec::encode(&encoded)
}

fn read_floor(database: &Database) -> Result<Floor, StorageError> {
    let Some(bytes) = database.get::<Metadata>(&metadata::FLOOR)? else {
        return Ok(Floor { place: (Epoch::ZERO, View::ZERO), height: Height::ZERO, first_group: 1 });
    };
    let decoded: Result<EncodedFloor, String> = tables::decode(&bytes);
    let (epoch, view, height, first_group) =
        decoded.map_err(|cause| damaged(database.path(), format!("the pruning record: {cause}")))?;
    Ok(Floor { place: (epoch, view), height, first_group })
}

fn finish_move(data_directory: &Path, from: &Path, to: &Path) -> Result<(), StorageError> {
    std::fs::rename(from, to).map_err(|error| disk_error(to, &error))?;
    sync_directory(data_directory)
}

/// Refuses write-ahead logs with damage before their end. The last write may be torn: it was never confirmed.
fn refuse_damaged_logs(path: &Path) -> Result<(), StorageError> {
    match check_logs(path)? {
        LogsEnd::Whole => {}
        LogsEnd::Torn { file, at } => tracing::warn!(
            file = %file.display(),
            at,
            "discarded an incomplete last write to the vote journal; its messages were never sent"
        ),
        LogsEnd::Damaged { file, cause } => return Err(damaged(&file, cause)),
    }
    Ok(())
}
