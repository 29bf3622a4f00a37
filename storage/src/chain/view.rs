//! Reading the state while blocks are committed.
//!
//! - a [`StateView`] sees one block's state, in the state tree where it keeps the values and through the cache where it
//!   does not; it is for short reads, since a commit waits for it;
//! - a [`StateSnapshot`] sees one block's state however long it is kept, past the cache; it is for listings and
//!   audits.
//!
//! Why a view is never torn: tree and runs change while no view is open, and the tables get only what runs said before.

use crate::chain::store::{ChainStore, Head, Published};
use crate::chain::used_keys::{self, KeyTables, Retention, UsedKeys};
use crate::chain::write_buffer::Runs;
use crate::engine::database::{Database, Db, KeyRange, RawEntry, confirmed};
use crate::engine::error::StorageError;
use crate::engine::table::Table;
use crate::readers;
use crate::state::stored::{InCache, StoredTree};
use crate::state::tree::Kept;
use crate::tables;
use crate::tables::state::State;
use crate::tables::transactions::Transactions;
use rocksdb::{IteratorMode, SnapshotWithThreadMode};
use syndic_ledger::{KeyGroup, StateRead, Unreadable};
use syndic_types::account::AccountId;
use syndic_types::codec::{self, Encodings};
use syndic_types::hash::{self, Context, Digest};
use syndic_types::numbers::Timestamp;
use syndic_types::proof::{bucket_of, key_digest, value_digest};
use syndic_types::state::KeyPrefix;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::transaction::TransactionId;
use syndic_types::used_keys::{WINDOW, is_used_key};

/// What a decoded value takes in memory beside twice its encoding.
const DECODED_BYTES: usize = 300;
/// So many keys are one job of a reader: few in a tree on the disk, where each may wait for pages, and more in memory.
const JOB_KEYS_ON_DISK: usize = 8;
const JOB_KEYS: usize = 128;

/// The state as one block left it, for short reads.
pub struct StateView<'a> {
    store: &'a ChainStore,
    published: &'a Published,
}

impl<'a> StateView<'a> {
    pub(crate) const fn new(store: &'a ChainStore, published: &'a Published) -> Self {
        Self { store, published }
    }

    /// The block.
    pub const fn head(&self) -> &Head {
        &self.published.head
    }

    /// A value, with the reason if it can't be read.
    ///
    /// # Errors
    /// The disk fails.
    pub fn value(&self, key: &StateKey) -> Result<Option<StateValue>, StorageError> {
        if !key.is_in_tree() {
            return Ok(self.used_keys(&[&codec::encode(key)])?.pop().flatten());
        }
        if let Some(value) = self.published.decoded().get(key) {
            return Ok(value);
        }
        let position = key_digest(key);
        self.read_tree(key, position).inspect(|value| self.published.decoded().set(key, position, value.as_ref()))
    }

    fn read_tree(&self, key: &StateKey, position: Digest) -> Result<Option<StateValue>, StorageError> {
        let damaged = |cause| self.store.database.damaged(format!("state value: {cause}"));
        let StoredTree { tree, pages } = &self.published.state;
        tree.read(pages, &position, |kept| match kept {
            None => Ok(None),
            Some(Kept::Value(bytes)) => codec::decode_trusted(bytes).map(Some).map_err(damaged),
            Some(Kept::Digest(digest)) => self.long_value(key, digest).map(Some),
        })?
    }

    /// Sets each value that is not known yet to that of its key.
    pub(crate) fn read_unknown(
        &self,
        keys: &[StateKey],
        values: &mut [Option<Option<StateValue>>],
    ) -> Result<(), Unreadable> {
        let (mut in_tree, mut used, decoded) = (Vec::new(), Vec::new(), self.published.decoded());
        for (key, value) in keys.iter().zip(values).filter(|(_, value)| value.is_none()) {
            *value = decoded.get(key);
            if value.is_none() {
                if key.is_in_tree() { in_tree.push((key, value)) } else { used.push((key, value)) }
            }
        }
        drop(decoded);
        let jobs: Vec<_> = used.chunks(JOB_KEYS).collect();
        let found = readers::map(readers::has_spare_cores(), &jobs, |job| {
            self.used_keys(&Encodings::of(job.iter().map(|(key, _)| key)).slices())
        });
        for (job, found) in used.chunks_mut(JOB_KEYS).zip(found) {
            job.iter_mut()
                .zip(found.map_err(|error| self.note(error))?)
                .for_each(|((_, value), found)| **value = Some(found));
        }

        let state = &self.published.state;
        let length = if state.is_on_disk() { JOB_KEYS_ON_DISK } else { JOB_KEYS };
        let jobs: Vec<_> = in_tree.chunks(length).collect();
        let found = readers::map(state.is_on_disk() || readers::has_spare_cores(), &jobs, |job| {
            let positions = hash::hash_of_each(Context::StateKey, job.iter().map(|(key, _)| key));
            state.tree.prefetch(positions.iter().map(bucket_of));
            let read =
                job.iter().zip(positions).map(|((key, _), position)| Ok((position, self.read_tree(key, position)?)));
            read.collect::<Result<Vec<_>, StorageError>>()
        });
        for (job, found) in in_tree.chunks_mut(length).zip(found) {
            let (found, mut decoded) = (found.map_err(|error| self.note(error))?, self.published.decoded());
            for ((key, value), (position, found)) in job.iter_mut().zip(found) {
                decoded.set(key, position, value.insert(found).as_ref());
            }
        }
        Ok(())
    }

    /// The values of encoded used keys.
    fn used_keys(&self, keys: &[&[u8]]) -> Result<Vec<Option<StateValue>>, StorageError> {
        if keys.is_empty() {
            return Ok(Vec::new());
        }
        let (Published { head, runs, recent_keys, .. }, database) = (self.published, &self.store.database);
        let in_runs =
            |key: &&[u8]| recent_keys.may_contain(key).then(|| runs.get::<UsedKeys>(key))??.map(<[u8]>::to_vec);
        let mut values: Vec<_> = keys.iter().map(in_runs).collect();
        used_keys::find_each(database, keys, &mut values)?;
        let retained = |(key, value): (&&[u8], Option<Vec<u8>>)| {
            let Some(value) = value else { return Ok(None) };
            Retention::at(database, head.timestamp, self.value(&WINDOW)?.as_ref())?.value(database, key, &value)
        };
        keys.iter().zip(values).map(retained).collect()
    }

    /// A value of which the tree keeps only the digest.
    fn long_value(&self, key: &StateKey, digest: Digest) -> Result<StateValue, StorageError> {
        if let Some(value) = self.store.cache.get(&digest) {
            return Ok(value);
        }
        let value = self.published.runs.value::<State>(&self.store.database, key)?;
        // A start does not compare the table with a tree that is on the disk.
        let value = value.filter(|value| value_digest(value) == digest);
        let value = value.ok_or_else(|| self.store.database.damaged("a state entry was changed or lost"))?;
        self.store.cache.keep(digest, value.clone(), DECODED_BYTES + 2 * codec::encoded_length(&value));
        Ok(value)
    }

    /// Whether a transaction was executed and is not yet expired, with the reason if it can't be read.
    ///
    /// # Errors
    /// The disk fails.
    pub fn executed(&self, id: &TransactionId, valid_until: Timestamp) -> Result<bool, StorageError> {
        if !self.published.executed.may_contain(id, valid_until) {
            return Ok(false);
        }
        Ok(self.published.runs.value::<Transactions>(&self.store.database, id)?.is_some())
    }

    fn note(&self, error: StorageError) -> Unreadable {
        tracing::error!(%error, "the state could not be read");
        self.store.note_read_failure(error);
        Unreadable
    }
}

impl StateRead for StateView<'_> {
    fn get(&self, key: &StateKey) -> Result<Option<StateValue>, Unreadable> {
        self.value(key).map_err(|error| self.note(error))
    }

    fn get_each(
        &self,
        keys: &[StateKey],
        mut take: impl FnMut(StateKey, Option<StateValue>),
    ) -> Result<(), Unreadable> {
        let mut values: Vec<_> = keys.iter().map(|_| None).collect();
        self.read_unknown(keys, &mut values)?;
        keys.iter().zip(values).for_each(|(key, value)| take(*key, value.flatten()));
        Ok(())
    }

    fn may_have(&self, group: KeyGroup) -> bool {
        self.published.groups.may_have(group)
    }

    fn is_parallel(&self) -> bool {
        readers::has_spare_cores()
    }

    fn run_jobs(&self, jobs: usize, job: &(dyn Fn(usize) + Sync)) {
        readers::run_jobs(jobs, job);
    }

    fn entries(&self) -> u64 {
        self.published.state.tree.entries()
    }

    fn is_executed(&self, id: &TransactionId, valid_until: Timestamp) -> Result<bool, Unreadable> {
        self.executed(id, valid_until).map_err(|error| self.note(error))
    }
}

/// Which entries of the state are wanted.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum StatePrefix {
    /// All entries of the state tree.
    All,
    /// Institutions.
    Institutions,
    /// Accounts.
    Accounts,
    /// Assets.
    Assets,
    /// The holdings of all accounts.
    Holdings,
    /// The holdings of one account.
    HoldingsOf(AccountId),
    /// Gifts.
    Gifts,
    /// Offers.
    Offers,
    /// Vouchers that were shown.
    Shown,
    /// Auctions.
    Auctions,
    /// Terms of vouchers.
    Vouchers,
    /// Payment requests.
    Requests,
    /// The keys with a prefix. New kinds of entries are scanned by this.
    Of(KeyPrefix),
}

impl StatePrefix {
    /// The bytes that the encoded keys begin with.
    pub fn bytes(&self) -> Vec<u8> {
        let prefix = match self {
            Self::All => return Vec::new(),
            Self::Of(prefix) => *prefix,
            Self::HoldingsOf(account) => KeyPrefix::Holding.then(account),
            Self::Institutions => KeyPrefix::Institution,
            Self::Accounts => KeyPrefix::Account,
            Self::Assets => KeyPrefix::Asset,
            Self::Holdings => KeyPrefix::Holding,
            Self::Gifts => KeyPrefix::Gift,
            Self::Offers => KeyPrefix::Offer,
            Self::Shown => KeyPrefix::Shown,
            Self::Auctions => KeyPrefix::Auction,
            Self::Vouchers => KeyPrefix::VoucherTerms,
            Self::Requests => KeyPrefix::Request,
        };
        prefix.as_bytes().to_vec()
    }
}

/// The state as one block left it, for long reads.
pub struct StateSnapshot<'a> {
    database: &'a Database,
    snapshot: SnapshotWithThreadMode<'a, Db>,
    key_tables: KeyTables<'a>,
    /// Until its next commit, the store answers lookups faster, from the state tree and its filters.
    store: Option<&'a ChainStore>,
    head: Head,
    /// The number of entries of the state tree; zero without a store.
    entries: u64,
    runs: Runs,
}

impl<'a> StateSnapshot<'a> {
    pub(crate) fn new(database: &'a Database, head: Head, runs: Runs) -> Result<Self, StorageError> {
        Ok(Self {
            database,
            snapshot: database.library().snapshot(),
            key_tables: KeyTables::of(database)?,
            store: None,
            head,
            entries: 0,
            runs,
        })
    }

    pub(crate) fn of(store: &'a ChainStore, published: &Published) -> Result<Self, StorageError> {
        Ok(Self {
            store: Some(store),
            entries: published.state.tree.entries(),
            ..Self::new(&store.database, published.head, published.runs.clone())?
        })
    }

    /// The block.
    pub const fn head(&self) -> &Head {
        &self.head
    }

    pub(crate) const fn database(&self) -> &'a Database {
        self.database
    }

    /// The encoded entries of the state, ascending.
    pub(crate) fn entries<'s>(
        &'s self,
        range: &KeyRange,
    ) -> Result<impl Iterator<Item = Result<RawEntry, StorageError>> + use<'s, 'a>, StorageError> {
        Ok(self.runs.over::<State, _>(range, self.scan_raw::<State>(range)?))
    }

    /// The encoded used keys of a range that are retained, ascending.
    pub(crate) fn used_keys<'s>(
        &'s self,
        range: &KeyRange,
    ) -> Result<impl Iterator<Item = Result<RawEntry, StorageError>> + use<'s, 'a>, StorageError> {
        Ok(self.used_keys_of(range, self.retention()?))
    }

    /// The same in a copy that has no state table.
    pub(crate) fn used_keys_of<'s>(
        &'s self,
        range: &KeyRange,
        retention: Retention,
    ) -> impl Iterator<Item = Result<RawEntry, StorageError>> + use<'s, 'a> {
        let stored = used_keys::scan(self.database, &self.snapshot, self.key_tables.of_range(range), range);
        let retained = move |entry: RawEntry| Ok(retention.value(self.database, &entry.0, &entry.1)?.map(|_| entry));
        self.runs.over::<UsedKeys, _>(range, stored).filter_map(move |entry| entry.and_then(retained).transpose())
    }

    fn retention(&self) -> Result<Retention, StorageError> {
        Retention::at(self.database, self.head.timestamp, self.get(&WINDOW)?.as_ref())
    }

    fn used_key(&self, key: &[u8]) -> Result<Option<StateValue>, StorageError> {
        let retained = |value: &[u8]| self.retention()?.value(self.database, key, value);
        let may_be_recent = self.if_current(|published| published.recent_keys.may_contain(key)).unwrap_or(true);
        if let Some(value) = may_be_recent.then(|| self.runs.get::<UsedKeys>(key)).flatten().flatten() {
            return retained(value);
        }
        let found =
            self.key_tables.of_key(key).into_iter().find_map(|family| self.snapshot.get_cf(family, key).transpose());
        found.map_or(Ok(None), |value| retained(&value.map_err(|error| self.database.error(&error))?))
    }

    /// Looks at what the store has in memory, unless a commit has come or is waiting. `look` must not read the disk.
    fn if_current<R>(&self, look: impl FnOnce(&Published) -> R) -> Option<R> {
        let published = self.store?.try_read_published()?;
        (published.head.height == self.head.height).then(|| look(&published))
    }

    /// A value from the state tree; `None` after a commit, or if only the table has it. Pages are read without the store's lock.
    fn in_tree(&self, key: &StateKey) -> Option<Option<StateValue>> {
        if let Some(value) = self.if_current(|published| published.decoded().get(key))? {
            return Some(value);
        }
        let (position, mut read) = (key_digest(key), Vec::new());
        loop {
            let found = self.if_current(|published| {
                let StoredTree { tree, pages } = &published.state;
                // It is still the current version, because no commit has come.
                read.last().into_iter().for_each(|(id, page)| pages.remember(*id, page));
                let found = tree.read(&InCache { pages, read: &read }, &position, |kept| match kept {
                    None => Some(None),
                    Some(Kept::Value(bytes)) => codec::decode_trusted(bytes).ok().map(Some),
                    Some(Kept::Digest(digest)) => self.store?.cache.get(&digest).map(Some),
                });
                found.iter().flatten().for_each(|value| published.decoded().set(key, position, value.as_ref()));
                found.map_err(|missing| (missing, pages.shared_store()))
            })?;
            match found {
                Ok(value) => return value,
                Err((missing, pages)) => read.push((missing, pages.get()?.page_if_kept(missing).ok()??)),
            }
        }
    }

    /// The encoded entries of a table that has no runs, ascending.
    pub(crate) fn scan_raw<'s, T: Table>(
        &'s self,
        range: &KeyRange,
    ) -> Result<impl Iterator<Item = Result<RawEntry, StorageError>> + use<'s, 'a, T>, StorageError> {
        let family = self.database.family::<T>()?;
        let entries = self.snapshot.iterator_cf_opt(&family, range.read_options(), IteratorMode::Start);
        let entries =
            entries.filter_map(move |entry| confirmed::<T, _>(entry, |key| self.snapshot.get_cf(&family, key)));
        Ok(entries.map(|entry| entry.map_err(|error| self.database.error(&error))))
    }

    /// One value.
    ///
    /// # Errors
    /// The disk fails.
    pub fn get(&self, key: &StateKey) -> Result<Option<StateValue>, StorageError> {
        if KeyGroup::of(key).is_some_and(|group| !self.may_have(group)) {
            return Ok(None);
        }
        if let Some(value) = key.is_in_tree().then(|| self.in_tree(key)).flatten() {
            return Ok(value);
        }
        let key = State::encode_key(key);
        if is_used_key(&key) {
            return self.used_key(&key);
        }
        if let Some(value) = self.runs.get::<State>(&key) {
            return value.map(|bytes| self.database.decode::<State>(bytes)).transpose();
        }
        let bytes = self.snapshot.get_cf(&self.database.family::<State>()?, key);
        let bytes = bytes.map_err(|error| self.database.error(&error))?;
        bytes.map(|bytes| self.database.decode::<State>(&bytes)).transpose()
    }

    /// The entries of a kind, after a key if one is given, in the order of their encoded keys (which is not
    /// that of the keys themselves).
    ///
    /// # Errors
    /// The disk fails.
    pub fn scan(
        &self,
        prefix: StatePrefix,
        after: Option<&StateKey>,
    ) -> Result<impl Iterator<Item = Result<(StateKey, StateValue), StorageError>> + '_, StorageError> {
        let prefix = prefix.bytes();
        let mut range = KeyRange::prefix(&prefix);
        if let Some(after) = after {
            // The least key above one is the same with a zero byte behind it.
            let above = [codec::encode(after), vec![0]].concat();
            range.from = range.from.max(Some(above));
        }
        let (used, in_tree) = if is_used_key(&prefix) {
            (Some(self.used_keys(&range)?), None)
        } else {
            (None, Some(self.entries(&range)?))
        };
        Ok(used.into_iter().flatten().chain(in_tree.into_iter().flatten()).map(|entry| self.decode(&entry?)))
    }

    fn note(&self, error: &StorageError) -> Unreadable {
        tracing::error!(%error, "the state could not be read");
        self.database.note_damage(error);
        Unreadable
    }

    /// Internal: whether the store has no later block, as far as that can be told without waiting for a commit.
    #[doc(hidden)]
    pub fn is_current(&self) -> bool {
        self.if_current(|_| ()).is_some()
    }

    pub(crate) fn decode(&self, (key, value): &RawEntry) -> Result<(StateKey, StateValue), StorageError> {
        let key = tables::decode(key).map_err(|cause| self.database.damaged(format!("state key: {cause}")))?;
        Ok((key, self.database.decode::<State>(value)?))
    }
}

/// Unlike a [`StateView`], it never keeps a commit waiting for the disk or for a ledger rule.
impl StateRead for StateSnapshot<'_> {
    fn get(&self, key: &StateKey) -> Result<Option<StateValue>, Unreadable> {
        Self::get(self, key).map_err(|error| self.note(&error))
    }

    fn may_have(&self, group: KeyGroup) -> bool {
        // Groups are only ever added, so this also holds for the state of an earlier block.
        self.store.and_then(ChainStore::try_read_published).is_none_or(|published| published.groups.may_have(group))
    }

    fn entries(&self) -> u64 {
        self.entries
    }

    fn is_executed(&self, id: &TransactionId, valid_until: Timestamp) -> Result<bool, Unreadable> {
        if self.if_current(|published| published.executed.may_contain(id, valid_until)) == Some(false) {
            return Ok(false);
        }
        let key = Transactions::encode_key(id);
        if let Some(location) = self.runs.get::<Transactions>(&key) {
            return Ok(location.is_some());
        }
        let family = self.database.family::<Transactions>().map_err(|error| self.note(&error))?;
        let found = self.snapshot.get_cf(&family, key).map_err(|error| self.note(&self.database.error(&error)))?;
        Ok(found.is_some())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_prefixes_are_those_of_the_encoded_keys() {
        let account: AccountId = "YZ17-87144583".parse().unwrap();
        let asset = "CZK".parse().unwrap();
        let check = |key: StateKey, prefix: StatePrefix| {
            assert!(codec::encode(&key).starts_with(&prefix.bytes()), "{key:?} {prefix:?}");
        };
        check(StateKey::Institution("YZ".parse().unwrap()), StatePrefix::Institutions);
        check(StateKey::Account(account), StatePrefix::Accounts);
        check(StateKey::Asset(asset), StatePrefix::Assets);
        check(StateKey::Holding(account, asset), StatePrefix::Holdings);
        check(StateKey::Holding(account, asset), StatePrefix::HoldingsOf(account));
        check(StateKey::Gift(syndic_types::signature::SecretKey::from_seed(&[1; 32]).public()), StatePrefix::Gifts);
    }
}
