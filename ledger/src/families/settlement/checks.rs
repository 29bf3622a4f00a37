//! The invariant and the audit of settlement. They call nothing that execution uses.
#![allow(clippy::arithmetic_side_effects, reason = "128 bits hold the sum of far more amounts than a state has")]

use crate::checks::{TransactionChange, Violation};
use crate::families::Audit;
use std::collections::{BTreeMap, BTreeSet};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::settlement::{Key, Report, State};
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::Amount;
use syndic_types::receipt::{Change, Place};
use syndic_types::state::{StateKey, StateValue};

/// For each currency and debtor: the sum to each creditor, and under `None` the count. Queues add, and members subtract.
type Surplus = BTreeMap<(AssetCode, InstitutionCode, Option<InstitutionCode>), i128>;

fn entry_of<'a>(key: &StateKey, value: Option<&'a StateValue>) -> Option<(Key, &'a State)> {
    if let (StateKey::Settlement(key), Some(StateValue::Settlement(state))) = (key, value) {
        Some((*key, state))
    } else {
        None
    }
}

fn count(surplus: &mut Surplus, entry: Option<(Key, &State)>, sign: i128) {
    let mut add = |currency, debtor, creditor, units: i128| {
        *surplus.entry((currency, debtor, creditor)).or_default() += sign * units
    };
    match entry {
        Some((Key::Page(currency, debtor, _), State::Page(queued))) => {
            add(currency, debtor, None, queued.len() as i128);
            queued.iter().for_each(|each| {
                add(currency, debtor, Some(each.obligation.creditor), each.obligation.amount.get().into())
            });
        }
        Some((Key::Member(currency, debtor), State::Member(member))) => {
            add(currency, debtor, None, -i128::from(member.queued));
            member
                .bilaterals
                .iter()
                .for_each(|each| add(currency, debtor, Some(each.counterparty), -i128::from(each.owed.get())));
        }
        _ => {}
    }
}

fn nets(report: &Report) -> impl Iterator<Item = (AccountId, i128)> {
    report.positions.iter().map(|own| (own.account, i128::from(own.received.get()) - i128::from(own.paid.get())))
}

/// The members' totals follow their queues, and a cycle moves exactly the net positions of its report.
pub(super) fn cycles_balance(change: &TransactionChange<'_>) -> bool {
    let mut surplus = Surplus::new();
    for touched in change.touched.iter().filter(|touched| matches!(touched.key, StateKey::Settlement(_))) {
        count(&mut surplus, entry_of(touched.key, touched.before), -1);
        count(&mut surplus, entry_of(touched.key, touched.after), 1);
        let Some((Key::Report(currency, _), State::Report(report))) = entry_of(touched.key, touched.after) else {
            continue;
        };
        // A close is the last instruction, and has postings unless every net position is zero.
        let last =
            change.postings.last().map(|posting| posting.instruction).filter(|_| nets(report).any(|(_, net)| net != 0));
        let moved = |account| -> i128 {
            let own = change.postings.iter().filter(|each| {
                (Some(each.instruction), each.place, each.asset) == (last, Place::Account(account), currency)
            });
            own.map(|each| match each.change {
                Change::Credit(amount) => i128::from(amount.get()),
                Change::Debit(amount) => -i128::from(amount.get()),
            })
            .sum()
        };
        if touched.before.is_some() || nets(report).any(|(account, net)| moved(account) != net) {
            return false;
        }
    }
    surplus.values().all(|units| *units == 0)
}

#[derive(Default)]
pub(crate) struct Auditor {
    surplus: Surplus,
}

impl Audit for Auditor {
    fn reserved(_: &StateValue, _: &mut impl FnMut(AccountId, AssetCode, Amount)) {}

    fn take(&mut self, key: &StateKey, value: &StateValue, found: &mut Vec<Violation>) {
        let entry = entry_of(key, Some(value));
        count(&mut self.surplus, entry, 1);
        if let Some((Key::Report(currency, cycle), State::Report(report))) = entry
            && nets(report).map(|(_, net)| net).sum::<i128>() != 0
        {
            found
                .push(Violation::Family(format!("the positions of cycle {cycle} of {currency} do not add up to zero")));
        }
    }

    fn finish(self) -> Vec<Violation> {
        let wrong: BTreeSet<_> = self
            .surplus
            .into_iter()
            .filter(|(_, units)| *units != 0)
            .map(|((currency, debtor, _), _)| (currency, debtor))
            .collect();
        let violation = |(currency, debtor)| {
            Violation::Family(format!("what {debtor} owes in {currency} does not match its queue"))
        };
        wrong.into_iter().map(violation).collect()
    }
}
