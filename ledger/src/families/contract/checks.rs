//! The invariant and the audit of contracts. They call nothing that execution uses.

use crate::checks::{TransactionChange, Violation};
use crate::families::Audit;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::approval::Status;
use syndic_types::families::contract::{Contract, Key, State, code_hash};
use syndic_types::numbers::Amount;
use syndic_types::state::{StateKey, StateValue};

fn state_of(value: Option<&StateValue>) -> Option<&State> {
    if let Some(StateValue::Contract(state)) = value { Some(state) } else { None }
}

/// Nothing is paid beyond a cap or without a signature of each party, and only an active contract has deposits.
fn is_within_terms(state: &Contract) -> bool {
    let is_signed =
        state.terms.parties.iter().all(|party| state.signatures.iter().any(|signed| signed.party == *party));
    let mut caps = state.terms.caps.iter().zip(&state.spent);
    state.spent.len() == state.terms.caps.len()
        && caps.all(|(cap, spent)| {
            spent.total <= cap.total && spent.today <= cap.per_day && (is_signed || spent.total.is_zero())
        })
        && state.records <= state.terms.records_max
        && if state.status == Status::Active { is_signed } else { state.deposits.is_empty() }
}

/// Terms and code never change, what was paid under a cap never falls, and an ended contract stays as it is.
pub(super) fn caps_are_kept(change: &TransactionChange<'_>) -> bool {
    change.touched.iter().all(|touched| match (state_of(touched.before), state_of(touched.after)) {
        (Some(State::Contract(before)), Some(State::Contract(after))) => {
            matches!(before.status, Status::Draft | Status::Active)
                && before.terms == after.terms
                && before.spent.iter().zip(&after.spent).all(|(before, after)| before.total <= after.total)
                && is_within_terms(after)
        }
        (None, Some(State::Contract(after))) => is_within_terms(after),
        (Some(State::Contract(_) | State::Code(..)), _) => false,
        _ => true,
    })
}

#[derive(Default)]
pub(crate) struct Auditor;

impl Audit for Auditor {
    fn reserved(value: &StateValue, each: &mut impl FnMut(AccountId, AssetCode, Amount)) {
        let Some(State::Contract(state)) = state_of(Some(value)) else { return };
        for (cap, spent) in state
            .terms
            .caps
            .iter()
            .zip(&state.spent)
            .filter(|(cap, _)| cap.is_reserved && state.status == Status::Active)
        {
            each(cap.party, cap.asset, cap.total.saturating_sub(spent.total.get()));
        }
        state.deposits.iter().for_each(|(owner, deposit)| each(*owner, deposit.asset, deposit.amount));
    }

    fn take(&mut self, key: &StateKey, value: &StateValue, found: &mut Vec<Violation>) {
        let fault = match (key, state_of(Some(value))) {
            (StateKey::Contract(Key::Contract(id)), Some(State::Contract(state)))
                if state.terms.id() != *id || !is_within_terms(state) =>
            {
                format!("contract {id} does not match its terms and signatures")
            }
            (StateKey::Contract(Key::Code(hash)), Some(State::Code(_, code))) if code_hash(code) != *hash => {
                format!("module {hash} does not match its hash")
            }
            _ => return,
        };
        found.push(Violation::Family(fault));
    }

    fn finish(self) -> Vec<Violation> {
        Vec::new()
    }
}
