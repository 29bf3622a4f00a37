//! The invariant and the audit of payouts. They call nothing that execution uses.
#![allow(clippy::arithmetic_side_effects, reason = "128 bits hold the sum of far more amounts than a state has")]

use crate::checks::{TransactionChange, Violation};
use crate::families::Audit;
use std::collections::BTreeMap;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::payout::{Key, Mode, Payout, State, Status, Totals};
use syndic_types::instruction::PaymentId;
use syndic_types::numbers::Amount;
use syndic_types::receipt::{Change, Place};
use syndic_types::state::{StateKey, StateValue};

fn state_of(value: Option<&StateValue>) -> Option<&State> {
    if let Some(StateValue::Payout(state)) = value { Some(state) } else { None }
}

fn units(totals: &Totals, wanted: AssetCode) -> i128 {
    totals.iter().filter(|(asset, _)| *asset == wanted).map(|(_, amount)| i128::from(amount.get())).sum()
}

/// A header and a chunk that was run never change. A chunk is run only together with its payout, and debits the payer by no
/// more than that gives up: of its totals line by line, and of its reserve, once committed, all or nothing.
pub(super) fn payouts_keep_their_totals(change: &TransactionChange<'_>) -> bool {
    let (mut runs_chunk, mut payouts) = (false, Vec::new());
    for touched in change.touched {
        match (state_of(touched.before), state_of(touched.after)) {
            (Some(State::Payout(before)), Some(State::Payout(after))) if before.header == after.header => {
                payouts.push((before, after));
            }
            (Some(State::Payout(_) | State::Done(_)), _) => return false,
            (_, Some(State::Done(_))) => runs_chunk = true,
            _ => {}
        }
    }
    match payouts[..] {
        _ if !runs_chunk => true,
        [(before, after)] => debits_are_covered(change, before, after),
        _ => false,
    }
}

fn debits_are_covered(change: &TransactionChange<'_>, before: &Payout, after: &Payout) -> bool {
    let mut debits: BTreeMap<AssetCode, i128> = BTreeMap::new();
    for posting in change.postings {
        if let Change::Debit(amount) = posting.change {
            if posting.place != Place::Account(before.header.payer) {
                return false;
            }
            *debits.entry(posting.asset).or_default() += i128::from(amount.get());
        }
    }
    debits.into_iter().all(|(asset, debited)| match before.header.mode {
        Mode::LineByLine => debited <= units(&before.left, asset) - units(&after.left, asset),
        Mode::AllOrNothing => {
            before.status == Status::Committed
                && debited == units(&before.reserved, asset) - units(&after.reserved, asset)
        }
    })
}

/// The audit of a state.
#[derive(Default)]
pub(crate) struct Auditor {
    /// For each payee, its stored count less its staged lines.
    payees: BTreeMap<AccountId, i128>,
    /// For each payout and asset, what its staged lines add up to.
    staged: BTreeMap<(PaymentId, AssetCode), i128>,
    committed: Vec<(PaymentId, Totals)>,
}

impl Audit for Auditor {
    fn reserved(value: &StateValue, each: &mut impl FnMut(AccountId, AssetCode, Amount)) {
        if let Some(State::Payout(payout)) = state_of(Some(value)) {
            payout.reserved.iter().for_each(|(asset, amount)| each(payout.header.payer, *asset, *amount));
        }
    }

    fn take(&mut self, key: &StateKey, value: &StateValue, _: &mut Vec<Violation>) {
        match (key, state_of(Some(value))) {
            (StateKey::Payout(Key::Incoming(payee)), Some(State::Incoming(count))) => {
                *self.payees.entry(*payee).or_default() += i128::from(*count);
            }
            (StateKey::Payout(Key::Payout(id)), Some(State::Payout(payout))) if payout.status == Status::Committed => {
                self.committed.push((id.opened, payout.reserved.clone()));
            }
            (_, Some(State::Staged(staged))) => {
                for line in &staged.lines {
                    *self.payees.entry(line.payee).or_default() -= 1;
                    *self.staged.entry((staged.chunk.payout.opened, line.asset)).or_default() +=
                        i128::from(line.amount.get());
                }
            }
            _ => {}
        }
    }

    fn finish(self) -> Vec<Violation> {
        let miscounted = self.payees.iter().filter(|(_, surplus)| **surplus != 0);
        let miscounted =
            miscounted.map(|(payee, _)| format!("the count of staged lines in favour of {payee} is wrong"));
        let uncovered = self.committed.iter().filter(|(id, reserved)| {
            reserved.iter().any(|(asset, amount)| self.staged.get(&(*id, *asset)) != Some(&i128::from(amount.get())))
        });
        let uncovered =
            uncovered.map(|(id, _)| format!("payout {} reserves other amounts than its staged lines", id.transaction));
        miscounted.chain(uncovered).map(Violation::Family).collect()
    }
}
