//! The entries that payments read, kept decoded from block to block, each with its position in the state tree.
//!
//! The tables are direct-mapped, and take about 8 MB. They belong to the published state: readers fill them under its read
//! lock, and a commit updates them under its write lock, so an entry is never out of date.

use foldhash::fast::RandomState;
use std::hash::{BuildHasher, Hash};
use std::sync::{Mutex, MutexGuard, PoisonError};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::policy;
use syndic_types::hash::Digest;
use syndic_types::state::{AccountState, HoldingState, StateKey, StateValue};

#[derive(Default)]
pub(crate) struct Decoded {
    accounts: Table<AccountId, AccountState, { 1 << 14 }>,
    holdings: Table<(AccountId, AssetCode), HoldingState, { 1 << 14 }>,
    /// The few entries that every block or dry run reads.
    shared: Table<StateKey, StateValue, { 1 << 10 }>,
}

const fn is_shared(key: &StateKey) -> bool {
    matches!(
        key,
        StateKey::Parameters
            | StateKey::Chain
            | StateKey::Asset(_)
            | StateKey::Policy(policy::Key::Policy(_))
            | StateKey::TransactionIds(_)
    )
}

struct Entry<K, V> {
    key: K,
    /// The digest of the key.
    position: Digest,
    /// `None` if the state has no value for the key.
    value: Option<V>,
}

struct Table<K, V, const SLOTS: usize> {
    slots: Vec<Mutex<Option<Entry<K, V>>>>,
    hasher: RandomState,
}

impl<K, V, const SLOTS: usize> Default for Table<K, V, SLOTS> {
    fn default() -> Self {
        Self { slots: (0..SLOTS).map(|_| Mutex::new(None)).collect(), hasher: RandomState::default() }
    }
}

impl<K: Hash + Eq, V: Clone, const SLOTS: usize> Table<K, V, SLOTS> {
    #[expect(clippy::indexing_slicing, reason = "there are SLOTS slots")]
    fn slot(&self, key: &K) -> MutexGuard<'_, Option<Entry<K, V>>> {
        self.slots[self.hasher.hash_one(key) as usize % SLOTS].lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn read<R>(&self, key: &K, read: impl FnOnce(&Entry<K, V>) -> R) -> Option<R> {
        self.slot(key).as_ref().filter(|entry| entry.key == *key).map(read)
    }

    /// A value of the wrong kind only clears the slot, so that readers find it in the tree.
    fn set(&self, key: K, position: Digest, value: Option<&StateValue>, narrow: impl Fn(&StateValue) -> Option<&V>) {
        let (mut slot, narrowed) = (self.slot(&key), value.and_then(narrow).cloned());
        *slot = (narrowed.is_some() == value.is_some()).then_some(Entry { key, position, value: narrowed });
    }
}

impl Decoded {
    /// What the state has for a key, if that is known here.
    #[inline]
    pub(crate) fn get(&self, key: &StateKey) -> Option<Option<StateValue>> {
        match key {
            StateKey::Account(account) => {
                self.accounts.read(account, |entry| entry.value.clone().map(StateValue::Account))
            }
            StateKey::Holding(account, asset) => {
                self.holdings.read(&(*account, *asset), |entry| entry.value.map(StateValue::Holding))
            }
            _ if is_shared(key) => self.shared.read(key, |entry| entry.value.clone()),
            _ => None,
        }
    }

    pub(crate) fn position(&self, key: &StateKey) -> Option<Digest> {
        match key {
            StateKey::Account(account) => self.accounts.read(account, |entry| entry.position),
            StateKey::Holding(account, asset) => self.holdings.read(&(*account, *asset), |entry| entry.position),
            _ => None,
        }
    }

    pub(crate) fn set(&self, key: &StateKey, position: Digest, value: Option<&StateValue>) {
        match key {
            StateKey::Account(account) => self.accounts.set(*account, position, value, |value| {
                if let StateValue::Account(state) = value { Some(state) } else { None }
            }),
            StateKey::Holding(account, asset) => self.holdings.set((*account, *asset), position, value, |value| {
                if let StateValue::Holding(state) = value { Some(state) } else { None }
            }),
            _ if is_shared(key) => self.shared.set(*key, position, value, |value| Some(value)),
            _ => {}
        }
    }
}
