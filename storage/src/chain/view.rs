//! Reading the state while blocks are committed.
//!
//! - a [`StateView`] sees one block's state, in the state tree where it keeps the values and through the cache where it
//!   does not; it is for short reads, since a commit waits for it;
//! - a [`StateSnapshot`] sees one block's state however long it is kept, past the cache; it is for listings and
//!   audits.
//!
//! Why a view is never torn: tree and runs change while no view is open, and the tables get only what runs said before.

use crate::chain::store::{ChainStore, Head, Published};
use crate::chain::used_keys::{self, UsedKeys};
use crate::chain::write_buffer::Runs;
use crate::engine::database::{Database, Db, Generation, KeyRange, RawEntry, confirmed};
use crate::engine::error::StorageError;
use crate::engine::table::Table;
use crate::state::stored::StoredTree;
use crate::state::tree::{Kept, Source};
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
use syndic_types::used_keys::is_used_key;

/// What a decoded value takes in memory beside twice its encoding.
const DECODED_BYTES: usize = 300;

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
        let found = self.used_keys(&Encodings::of(used.iter().map(|(key, _)| key)).slices());
        used.into_iter()
            .zip(found.map_err(|error| self.note(error))?)
            .for_each(|((_, value), found)| *value = Some(found));

        let (keys, values): (Vec<_>, Vec<_>) = in_tree.into_iter().unzip();
        let (positions, state) = (hash::hash_of_each(Context::StateKey, &keys), &self.published.state);
        state.tree.prefetch(positions.iter().map(bucket_of));
        let tasks: Vec<_> = keys.into_iter().zip(positions).collect();
        let read =
            |(key, position): &(&StateKey, Digest)| self.read_tree(key, *position).map_err(|error| self.note(error));
        let found =
            if state.is_on_disk() { state.pages.run_each(&tasks, read) } else { tasks.iter().map(read).collect() };
        let mut decoded = self.published.decoded();
        for (((key, position), value), found) in tasks.into_iter().zip(values).zip(found) {
            decoded.set(key, position, value.insert(found?).as_ref());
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
        let mut retained = Vec::with_capacity(keys.len());
        for value in values {
            match value {
                Some(value) => retained.push(used_keys::retained(database, &value, head.timestamp)?),
                None => retained.push(None),
            }
        }
        Ok(retained)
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
    generations: Vec<Generation<'a>>,
    /// Until its next commit, the store answers lookups faster, from the state tree and its filters.
    store: Option<&'a ChainStore>,
    head: Head,
    runs: Runs,
}

impl<'a> StateSnapshot<'a> {
    pub(crate) fn new(database: &'a Database, head: Head, runs: Runs) -> Result<Self, StorageError> {
        Ok(Self {
            database,
            snapshot: database.library().snapshot(),
            generations: database.generations()?,
            store: None,
            head,
            runs,
        })
    }

    pub(crate) fn of(store: &'a ChainStore, published: &Published) -> Result<Self, StorageError> {
        Ok(Self { store: Some(store), ..Self::new(&store.database, published.head, published.runs.clone())? })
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
    ) -> impl Iterator<Item = Result<RawEntry, StorageError>> + use<'s, 'a> {
        let stored = used_keys::scan(self.database, &self.snapshot, &self.generations, range);
        let retained =
            |entry: RawEntry| Ok(used_keys::retained(self.database, &entry.1, self.head.timestamp)?.map(|_| entry));
        self.runs.over::<UsedKeys, _>(range, stored).filter_map(move |entry| entry.and_then(retained).transpose())
    }

    fn used_key(&self, key: &[u8]) -> Result<Option<StateValue>, StorageError> {
        let retained = |value: &[u8]| used_keys::retained(self.database, value, self.head.timestamp);
        if let Some(value) = self.runs.get::<UsedKeys>(key).flatten() {
            return retained(value);
        }
        let found = self.generations.iter().find_map(|each| self.snapshot.get_cf(&each.family, key).transpose());
        found.map_or(Ok(None), |value| retained(&value.map_err(|error| self.database.error(&error))?))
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
        if let Some(store) = self.store
            && let Some(published) = store.try_read_published()
        {
            // Groups are only ever added, so this also holds for the state of an earlier block.
            if KeyGroup::of(key).is_some_and(|group| !published.groups.may_have(group)) {
                return Ok(None);
            }
            if published.head.height == self.head.height {
                return StateView::new(store, &published).value(key);
            }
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
            (Some(self.used_keys(&range)), None)
        } else {
            (None, Some(self.entries(&range)?))
        };
        Ok(used.into_iter().flatten().chain(in_tree.into_iter().flatten()).map(|entry| self.decode(&entry?)))
    }

    pub(crate) fn decode(&self, (key, value): &RawEntry) -> Result<(StateKey, StateValue), StorageError> {
        let key = tables::decode(key).map_err(|cause| self.database.damaged(format!("state key: {cause}")))?;
        Ok((key, self.database.decode::<State>(value)?))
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
