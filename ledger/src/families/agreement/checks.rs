//! The invariant and the audit of agreements. They call nothing that execution uses.

use crate::checks::{TransactionChange, Violation};
use crate::families::Audit;
use crate::partition::Partition;
use std::collections::{BTreeMap, BTreeSet};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::agreement::{Agreement, Key, Outcome, Payment, State};
use syndic_types::families::approval::Status;
use syndic_types::numbers::Amount;
use syndic_types::state::{StateKey, StateValue};

fn agreement_of(value: Option<&StateValue>) -> Option<&Agreement> {
    let Some(StateValue::Agreement(state)) = value else { return None };
    if let State::Agreement(agreement) = &**state { Some(agreement) } else { None }
}

const fn is_undecided(outcome: Outcome) -> bool {
    matches!(outcome, Outcome::Open | Outcome::Blocked)
}

/// Nothing is decided without a signature of each party, and an agreement is active exactly while a clause is open.
fn is_consistent(state: &Agreement) -> bool {
    let is_signed =
        state.terms.parties.iter().all(|party| state.signatures.iter().any(|signed| signed.party == *party));
    let is_untouched = state.clauses.iter().all(|progress| progress.outcome == Outcome::Open);
    let has_open = state.clauses.iter().any(|progress| is_undecided(progress.outcome));
    state.clauses.len() == state.terms.clauses.len()
        && match state.status {
            Status::Draft => is_untouched,
            Status::Active => is_signed && has_open,
            Status::Completed => is_signed && !has_open,
            Status::Cancelled => is_untouched || is_signed && !has_open,
        }
}

/// The terms and each decision stay. A clause is performed only on a condition that held before its deadline, and lapses only
/// at its deadline.
pub(super) fn clauses_are_decided_once(change: &TransactionChange<'_>) -> bool {
    change.touched.iter().all(|touched| {
        let (before, Some(after)) = (agreement_of(touched.before), agreement_of(touched.after)) else {
            return agreement_of(touched.before).is_none();
        };
        let stays = before.is_none_or(|before| {
            let mut clauses = before.clauses.iter().zip(&after.clauses);
            before.terms == after.terms
                && clauses.all(|(before, after)| is_undecided(before.outcome) || before == after)
        });
        let is_timely =
            after.terms.clauses.iter().zip(&after.clauses).all(|(clause, progress)| match progress.outcome {
                Outcome::Blocked if progress.met.is_none() => clause.deadline <= change.now,
                Outcome::Performed | Outcome::Blocked => {
                    progress.met.is_some_and(|met| met < clause.deadline && met <= change.now)
                }
                Outcome::Lapsed => clause.deadline <= change.now,
                Outcome::Open | Outcome::Divided | Outcome::Returned => true,
            });
        stays && is_timely && is_consistent(after)
    })
}

#[derive(Default)]
pub(crate) struct Auditor {
    partition: Partition,
    /// For each account, its stored count less the agreements and contracts that count it.
    parties: BTreeMap<AccountId, i128>,
}

impl Audit for Auditor {
    fn of_partition(partition: Partition) -> Self {
        Self { partition, ..Self::default() }
    }

    fn items(&self) -> usize {
        self.parties.len()
    }

    fn reserved(value: &StateValue, each: &mut impl FnMut(AccountId, AssetCode, Amount)) {
        let Some(state) = agreement_of(Some(value)).filter(|state| state.status == Status::Active) else { return };
        for (clause, _) in
            state.terms.clauses.iter().zip(&state.clauses).filter(|(_, progress)| is_undecided(progress.outcome))
        {
            let holdings: BTreeSet<_> =
                clause.then.iter().chain(&clause.otherwise).map(|payment| (payment.from, payment.asset)).collect();
            for (payer, asset) in holdings {
                let sum = |payments: &[Payment]| {
                    let own = payments.iter().filter(|payment| (payment.from, payment.asset) == (payer, asset));
                    own.fold(0u64, |sum, payment| sum.saturating_add(payment.amount.get()))
                };
                each(payer, asset, Amount::new(sum(&clause.then).max(sum(&clause.otherwise))));
            }
        }
    }

    fn take(&mut self, key: &StateKey, value: &StateValue, found: &mut Vec<Violation>) {
        let mut add = |party: &AccountId, count: i128| {
            if self.partition.contains(party) {
                let surplus = self.parties.entry(*party).or_default();
                *surplus = surplus.saturating_add(count);
            }
        };
        if let (StateKey::Agreement(key), StateValue::Agreement(state)) = (key, value) {
            match (key, &**state) {
                (Key::Party(party), State::Party(count)) => add(party, i128::from(*count)),
                (_, State::Counted(parties)) => parties.iter().for_each(|party| add(party, -1)),
                _ => {}
            }
        }
        if let (StateKey::Agreement(Key::Agreement(id)), Some(state)) = (key, agreement_of(Some(value)))
            && (state.terms.id() != *id || !is_consistent(state))
        {
            found.push(Violation::Family(format!("agreement {id} does not match its terms and signatures")));
        }
    }

    fn finish(self) -> Vec<Violation> {
        let wrong = self.parties.into_iter().filter(|(_, surplus)| *surplus != 0);
        wrong.map(|(party, _)| Violation::Family(format!("the count of agreements of {party} is wrong"))).collect()
    }
}
