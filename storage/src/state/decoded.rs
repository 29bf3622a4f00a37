//! The entries that payments read, kept decoded from block to block, each with its position in the state tree.
//!
//! The tables take about 10 MB when full. They belong to the published state: readers fill them under its read
//! lock, and a commit updates them under its write lock, so an entry is never out of date.

use foldhash::fast::RandomState;
use indexmap::IndexMap;
use std::hash::Hash;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::{payment_order, policy};
use syndic_types::hash::Digest;
use syndic_types::state::{AccountState, HoldingState, StateKey, StateValue};

#[derive(Default)]
pub(crate) struct Decoded {
    accounts: Table<AccountId, AccountState>,
    holdings: Table<(AccountId, AssetCode), HoldingState>,
    /// The few entries that every block or dry run reads.
    shared: Table<StateKey, StateValue>,
}

const fn is_shared(key: &StateKey) -> bool {
    matches!(
        key,
        StateKey::Parameters
            | StateKey::Chain
            | StateKey::PaymentOrder(payment_order::Key::Window)
            | StateKey::Asset(_)
            | StateKey::Policy(policy::Key::Policy(_))
            | StateKey::TransactionIds(_)
    )
}

/// A table that is full starts again. Its rows are consecutive, so a small working set stays in the processor's cache.
const ROWS_MAX: usize = 14_000;

struct Entry<V> {
    /// The digest of the key.
    position: Digest,
    /// `None` if the state has no value for the key.
    value: Option<V>,
}

struct Table<K, V>(IndexMap<K, Entry<V>, RandomState>);

impl<K, V> Default for Table<K, V> {
    fn default() -> Self {
        Self(IndexMap::default())
    }
}

impl<K: Hash + Eq, V: Clone> Table<K, V> {
    fn read<R>(&self, key: &K, read: impl FnOnce(&Entry<V>) -> R) -> Option<R> {
        self.0.get(key).map(read)
    }

    /// A value of the wrong kind is not kept, so that readers find it in the tree.
    fn set(
        &mut self,
        key: K,
        position: Digest,
        value: Option<&StateValue>,
        narrow: impl Fn(&StateValue) -> Option<&V>,
    ) {
        let narrowed = value.and_then(narrow).cloned();
        if narrowed.is_some() != value.is_some() || self.0.len() >= ROWS_MAX {
            return self.0.clear();
        }
        self.0.insert(key, Entry { position, value: narrowed });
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

    pub(crate) fn set(&mut self, key: &StateKey, position: Digest, value: Option<&StateValue>) {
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
