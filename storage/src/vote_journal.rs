//! The vote journal: a write-ahead log of the consensus messages that a validator signs, and the only store of its vote
//! key. A signed message is a `Promise`, and the records of one write are a group.
//!
//! - A record is fsynced before [`VoteJournal::append`] returns, and only the messages that it returns can be sent.
//! - A message that conflicts with an earlier one is never written, so the validator cannot equivocate.
//! - Groups are numbered without gaps. A last group whose write was never confirmed may be missing. Any other loss is
//!   corruption, and a corrupt journal is not opened.

mod conversion;
pub(crate) mod followed;
pub(crate) mod mark;
mod opening;
mod promises;
pub(crate) mod record;
mod relocation;
mod succession;

pub use record::{JournalRecord, RecoveredPromises};
pub use succession::next_journal_directory;

use crate::chain::store::DurableHead;
use crate::engine::database::{Database, Durability, Family, KeyRange, Writes, disk_error};
use crate::engine::error::StorageError;
use crate::engine::metadata::{self, Metadata};
use crate::engine::table::{DiskUsage, Table};
use crate::tables;
use crate::tables::journal_groups::JournalGroups;
use mark::{Mark, sync_directory};
use promises::Promises;
use record::{StoredRecord, decode_group, encode_group};
use rocksdb::Direction;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Deref;
use std::path::{Path, PathBuf};
use syndic_consensus::agreement::Promise;
use syndic_types::codec;
use syndic_types::hash::Digest;
use syndic_types::numbers::{Epoch, Height, View};
use syndic_types::signature::SecretKey;
use syndic_types::validator_set::ValidatorSet;
use syndic_types::vote::Subject;

/// Proof that a signed message is on disk. Only [`VoteJournal::append`] creates one, and sending requires one.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Journaled(Promise);

impl Deref for Journaled {
    type Target = Promise;

    fn deref(&self) -> &Promise {
        &self.0
    }
}

/// Why a journal operation failed.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum JournalError {
    /// A disk error or corruption. Nothing more can be appended until the journal is closed and reopened.
    #[error(transparent)]
    Storage(#[from] StorageError),
    /// The data directory had a journal, which is now missing.
    #[error(
        "the vote journal of this data directory is missing: {}; {CURE}",
        path.display()
    )]
    Missing {
        /// Where it should be.
        path: PathBuf,
    },
    /// No journal was ever created in this data directory.
    #[error(
        "this data directory has no vote journal: {}; check `data` and `journal`, and that their volumes are mounted. If they are \
         right, the journal and its vote key are lost; {CURE}",
        path.display()
    )]
    NeverMade {
        /// Where it would be.
        path: PathBuf,
    },
    /// The data directory has or had a journal.
    #[error("this data directory has or had a vote journal: {}; refusing to create another vote key in \
             it", path.display())]
    Exists {
        /// The journal or mark file that was found.
        path: PathBuf,
    },
    /// The record conflicts with an earlier one. Nothing of the group was written, and the journal remains usable.
    #[error("refused to sign a message that conflicts with the vote journal: {0:?}")]
    Contradiction(Box<JournalRecord>),
    /// The record is below the pruning floor, so it cannot be checked for conflicts. Nothing of the group was written,
    /// and the journal remains usable.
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

/// The records found when the journal was opened, in the order in which they were written.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct JournalContent {
    path: PathBuf,
    records: Vec<StoredRecord>,
    starts: u64,
    forgotten_below: (Epoch, View),
}

impl JournalContent {
    /// The incarnation number: how many times the journal has been opened, including this time.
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

    /// The highest finalized height in the journal that a disaster recovery would discard, if any.
    ///
    /// The recovery keeps the chain up to `height` of `its_epoch` and starts the epoch `before`. A block is discarded
    /// if its epoch is earlier than `before`, and it is above `height` or in a later epoch than `its_epoch`. It counts
    /// as finalized if this key attested its result, or if the journal has the block and its finalization certificate.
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

    /// Returns the records of `set`'s epoch, after verifying their signatures again.
    ///
    /// # Errors
    /// A signature is invalid. It was valid when written, so the journal is corrupt.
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

/// Replaces the repair advice in a corruption error: the storage engine's default advice is for the chain store.
fn with_cure(error: StorageError) -> StorageError {
    match error {
        StorageError::Damaged { path, cause, .. } => StorageError::Damaged { path, cause, cure: CURE },
        other => other,
    }
}

/// The pruning floor: nothing is signed below this view or height. Groups before `first_group` are deleted.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Floor {
    place: (Epoch, View),
    height: Height,
    first_group: u64,
}

/// The highest view, attested height and block height in a group, which decide when it can be pruned.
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
    fn read(database: Database, mark: Mark, vote_key: SecretKey) -> Result<(Self, JournalContent), StorageError> {
        let path = database.path().to_owned();
        let note = |name| database.get::<Metadata>(&name);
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

    /// Reads and verifies the records of `set`'s epoch, for a node that enters that epoch without restarting.
    ///
    /// # Errors
    /// The disk fails, or the journal is corrupt.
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

    /// The epoch and view below which records may have been pruned, because they are no longer needed.
    pub const fn forgotten_below(&self) -> (Epoch, View) {
        self.floor.place
    }

    /// Appends records as one group, with a single fsync. Returns the signed messages among them, in order.
    ///
    /// # Errors
    /// A record conflicts with an earlier one or is too old, or the disk fails. No record then counts as written.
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

    /// Deletes the oldest groups that the fsynced chain has made obsolete, stopping at the first one that reaches the
    /// head's view or the newest attested height, or has a block above the head. Start announcements, their
    /// acknowledgements and stop records that still matter are copied to a new group.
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

    /// Flushes everything to disk for a clean shutdown.
    ///
    /// # Errors
    /// The disk fails.
    pub fn close(self) -> Result<(), JournalError> {
        self.mark.sync()?;
        self.database.flush_all()?;
        Ok(())
    }

    /// The journal's disk usage.
    ///
    /// # Errors
    /// The disk fails.
    pub fn disk_usage(&self) -> Result<DiskUsage, StorageError> {
        self.database.disk_usage()
    }
}

/// Drops superseded records, keeping the newest start announcement per validator, the newest acknowledgement per
/// starting validator, and one of each stop record. Each stays paired with its group number.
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
