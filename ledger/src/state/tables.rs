//! The overlay's rows. Accounts, holdings and used keys are most of a block's entries, so each kind has a table of its own
//! types: a holding takes 80 bytes there, and 320 as a `StateKey` with a `StateValue`.
#![allow(clippy::wildcard_enum_match_arm, reason = "every other kind goes into the general table")]

use crate::index_map::IndexMap;
use std::collections::BTreeMap;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::{idempotency, payment_order};
use syndic_types::state::{AccountState, HoldingState, StateKey, StateValue};

#[derive(Default)]
pub(super) struct Tables {
    pub(super) accounts: IndexMap<AccountId, Row<AccountState>>,
    pub(super) holdings: IndexMap<(AccountId, AssetCode), Row<HoldingState>>,
    used_keys: IndexMap<payment_order::Key, Row<UsedKey>>,
    pub(super) others: IndexMap<StateKey, Row<StateValue>>,
}

pub(super) struct Row<V> {
    pub(super) value: Option<V>,
    /// Set once the current step has written the key. The value is then at this index of the journal, and not here.
    pub(super) change: Option<u32>,
    /// Whether a finished step wrote it.
    is_written: bool,
}

impl<V> Default for Row<V> {
    fn default() -> Self {
        Self { value: None, change: None, is_written: false }
    }
}

/// A table and a row in it. Tables only grow, so a slot stays valid.
#[derive(Clone, Copy)]
pub(super) enum Slot {
    Account(usize),
    Holding(usize),
    UsedKey(usize),
    Other(usize),
}

#[derive(Clone)]
enum UsedKey {
    Paid(Box<payment_order::State>),
    Claimed(Box<idempotency::State>),
}

/// The type of a table's values.
trait Narrow: Sized {
    /// `None` for a value of another kind.
    fn narrow(value: StateValue) -> Option<Self>;
    fn widen(self) -> StateValue;
}

impl Narrow for AccountState {
    fn narrow(value: StateValue) -> Option<Self> {
        if let StateValue::Account(state) = value { Some(state) } else { None }
    }

    fn widen(self) -> StateValue {
        StateValue::Account(self)
    }
}

impl Narrow for HoldingState {
    fn narrow(value: StateValue) -> Option<Self> {
        if let StateValue::Holding(state) = value { Some(state) } else { None }
    }

    fn widen(self) -> StateValue {
        StateValue::Holding(self)
    }
}

impl Narrow for UsedKey {
    fn narrow(value: StateValue) -> Option<Self> {
        match value {
            StateValue::PaymentOrder(state) => Some(Self::Paid(state)),
            StateValue::Idempotency(state) => Some(Self::Claimed(state)),
            _ => None,
        }
    }

    fn widen(self) -> StateValue {
        match self {
            Self::Paid(state) => StateValue::PaymentOrder(state),
            Self::Claimed(state) => StateValue::Idempotency(state),
        }
    }
}

impl Narrow for StateValue {
    fn narrow(value: StateValue) -> Option<Self> {
        Some(value)
    }

    fn widen(self) -> StateValue {
        self
    }
}

/// Evaluates an expression on the row of a slot, whatever its table is.
macro_rules! with_row {
    ($tables:expr, $slot:expr, |$row:ident| $body:expr) => {
        with_row!($tables, $slot, $row, $body, Account accounts, Holding holdings, UsedKey used_keys, Other others)
    };
    ($tables:expr, $slot:expr, $row:ident, $body:expr, $($kind:ident $table:ident),*) => {
        match $slot {
            $(Slot::$kind(index) => {
                let $row = $tables.$table.at_mut(index);
                $body
            })*
        }
    };
}

impl Tables {
    /// The slot of a key, and whether its row is new and still has to be filled.
    #[inline]
    pub(super) fn slot(&mut self, key: &StateKey) -> (Slot, bool) {
        let of = |table: fn(usize) -> Slot, (index, is_new)| (table(index), is_new);
        match key {
            StateKey::Account(account) => of(Slot::Account, self.accounts.entry(account)),
            StateKey::Holding(account, asset) => of(Slot::Holding, self.holdings.entry(&(*account, *asset))),
            StateKey::PaymentOrder(used) if !key.is_in_tree() => of(Slot::UsedKey, self.used_keys.entry(used)),
            _ => of(Slot::Other, self.others.entry(key)),
        }
    }

    /// See [`Row::change`].
    #[inline]
    pub(super) fn change(&mut self, slot: Slot) -> Option<u32> {
        with_row!(self, slot, |row| row.change)
    }

    #[expect(clippy::clone_on_copy, reason = "only some tables have rows that are `Copy`")]
    pub(super) fn cloned(&mut self, slot: Slot) -> Option<StateValue> {
        with_row!(self, slot, |row| row.value.clone().map(Narrow::widen))
    }

    /// Takes a value out for an index of the journal.
    #[inline]
    pub(super) fn take(&mut self, slot: Slot, change: u32) -> Option<StateValue> {
        with_row!(self, slot, |row| {
            row.change = Some(change);
            row.value.take().map(Narrow::widen)
        })
    }

    /// Moves a value into a row that is new or was taken from. Returns false if it does not belong in that table.
    #[inline]
    pub(super) fn fill(&mut self, slot: Slot, value: &mut Option<StateValue>, is_written: bool) -> bool {
        with_row!(self, slot, |row| {
            (row.change, row.is_written) = (None, row.is_written || is_written);
            value.take().is_none_or(|value| {
                row.value = Narrow::narrow(value);
                row.value.is_some()
            })
        })
    }

    /// The written rows. The small keys are sorted and the tables interleaved, so that the map gets its large entries in order.
    pub(super) fn into_changes(mut self) -> BTreeMap<StateKey, Option<StateValue>> {
        let mut changes = Vec::with_capacity(
            self.holdings.len().saturating_add(self.used_keys.len()).saturating_add(self.others.len()),
        );
        let mut others = written(&mut self.others, |key| key).peekable();
        macro_rules! append {
            ($table:ident, $key:expr) => {
                let mut rows = written(&mut self.$table, $key).peekable();
                if let Some((first, _)) = rows.peek() {
                    changes.extend(std::iter::from_fn(|| others.next_if(|(key, _)| key < first)));
                }
                changes.extend(rows);
            };
        }
        append!(accounts, StateKey::Account);
        append!(holdings, |(account, asset)| StateKey::Holding(account, asset));
        append!(used_keys, StateKey::PaymentOrder);
        changes.extend(others);
        BTreeMap::from_iter(changes)
    }
}

/// Takes the written rows of a table, in the order of their keys.
fn written<K: Ord + Copy, V: Narrow>(
    table: &mut IndexMap<K, Row<V>>,
    widen: impl Fn(K) -> StateKey,
) -> impl Iterator<Item = (StateKey, Option<StateValue>)> {
    table.sorted(|row| row.is_written).map(move |(key, row)| (widen(*key), row.value.take().map(Narrow::widen)))
}
