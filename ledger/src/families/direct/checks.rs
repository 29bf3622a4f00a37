//! The invariant and the audit of direct credits and deposits. They call nothing that execution uses.

use crate::checks::{TransactionChange, Violation};
use crate::families::Audit;
use std::collections::BTreeMap;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::direct::{Credit, Deposit, Key, State, Status};
use syndic_types::numbers::Amount;
use syndic_types::state::{StateKey, StateValue};

fn state_of(value: Option<&StateValue>) -> Option<&State> {
    if let Some(StateValue::Direct(state)) = value { Some(state) } else { None }
}

fn is_consistent(deposit: &Deposit) -> bool {
    let is_reserve_right =
        deposit.reserved.is_zero() || (deposit.status, deposit.reserved) == (Status::Open, deposit.amount);
    let returnable = if deposit.status == Status::Accepted { deposit.amount } else { Amount::ZERO };
    is_reserve_right && deposit.returned <= returnable
}

/// A deposit keeps its terms, closes once and is accepted only in time. Credits stay, and no count of deliveries falls.
pub(super) fn deposits_close_once(change: &TransactionChange<'_>) -> bool {
    let terms = |own: &Deposit| (own.id, own.sealed, own.payer, own.payee, own.currency, own.amount, own.expires);
    change.touched.iter().all(|touched| {
        let StateKey::Direct(key) = *touched.key else { return true };
        match (key, state_of(touched.before), state_of(touched.after)) {
            (_, None, Some(State::Deposit(after))) => after.status == Status::Open && is_consistent(after),
            (_, Some(State::Deposit(before)), Some(State::Deposit(after))) => {
                let may_close =
                    before.status == Status::Open && (after.status == Status::Rejected || change.now < before.expires);
                terms(before) == terms(after)
                    && (before.status == after.status || may_close)
                    && before.returned <= after.returned
                    && is_consistent(after)
            }
            (_, Some(State::Credit(before)), Some(State::Credit(after))) => {
                *before == Credit { is_recalled: before.is_recalled, ..*after }
            }
            (Key::Deliveries(_), Some(State::Count(before)), Some(State::Count(after))) => before <= after,
            (Key::Open(..) | Key::Depositor(_), ..) => true,
            (_, before, after) => before.is_none() || before == after,
        }
    })
}

#[derive(Default)]
pub(crate) struct Auditor {
    /// For each entry that lists or counts open deposits: how many there are, and how many it says.
    open: BTreeMap<Key, (u64, u64)>,
    credits: u64,
    uetrs: u64,
}

impl Audit for Auditor {
    fn reserved(value: &StateValue, each: &mut impl FnMut(AccountId, AssetCode, Amount)) {
        if let Some(State::Deposit(deposit)) = state_of(Some(value))
            && !deposit.reserved.is_zero()
        {
            each(deposit.payee, deposit.currency, deposit.reserved);
        }
    }

    fn take(&mut self, key: &StateKey, value: &StateValue, found: &mut Vec<Violation>) {
        let (StateKey::Direct(key), Some(state)) = (*key, state_of(Some(value))) else { return };
        match (key, state) {
            (_, State::Deposit(deposit)) if !is_consistent(deposit) => {
                found.push(Violation::Family(format!("the amounts of deposit {} contradict each other", deposit.id)));
            }
            (Key::Deposit(uetr), State::Deposit(deposit)) if deposit.status == Status::Open => {
                for list in [Key::Open(deposit.payee.institution, uetr), Key::Depositor(deposit.payer)] {
                    let (stored, _) = self.open.entry(list).or_default();
                    *stored = stored.saturating_add(1);
                }
            }
            (Key::Open(..), _) => self.open.entry(key).or_default().1 = 1,
            (Key::Depositor(_), State::Count(count)) => self.open.entry(key).or_default().1 = *count,
            (Key::Credit(_), _) => self.credits = self.credits.saturating_add(1),
            (Key::Used(..), _) => self.uetrs = self.uetrs.saturating_add(1),
            _ => {}
        }
    }

    fn finish(self) -> Vec<Violation> {
        let wrong = self.open.iter().filter(|(_, (stored, listed))| stored != listed);
        let lists = wrong.map(|(key, _)| format!("the entry {key:?} disagrees with the open deposits"));
        let uetrs =
            (self.credits != self.uetrs).then(|| format!("{} direct credits have {} UETRs", self.credits, self.uetrs));
        lists.chain(uetrs).map(Violation::Family).collect()
    }
}
