//! The invariant and the audit of asset policies. They call nothing that execution uses.
#![allow(clippy::arithmetic_side_effects, reason = "128 bits hold the sum of far more amounts than a state has")]

use crate::checks::{TransactionChange, Violation};
use crate::families::Audit;
use crate::partition::Partition;
use std::collections::{BTreeMap, BTreeSet};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::policy::{Key, Policy, State, Terms};
use syndic_types::numbers::Amount;
use syndic_types::state::{StateKey, StateValue};

fn state_of(value: Option<&StateValue>) -> Option<&State> {
    if let Some(StateValue::Policy(state)) = value { Some(state) } else { None }
}

fn lots(value: Option<&StateValue>) -> i128 {
    let Some(State::Holder(holder)) = state_of(value) else { return 0 };
    holder.lots.iter().map(|(_, units)| i128::from(units.get())).sum()
}

fn units(value: Option<&StateValue>) -> i128 {
    let Some(StateValue::Holding(holding)) = value else { return 0 };
    i128::from(holding.available.get()) + i128::from(holding.held.get())
}

/// A policy appears only with its asset, and then only loses powers. A holder's lots change by what its holding does.
pub(super) fn powers_are_never_gained(change: &TransactionChange<'_>) -> bool {
    let find = |key: StateKey| change.touched.iter().find(|touched| *touched.key == key);
    change.touched.iter().all(|touched| match (touched.key, state_of(touched.before), state_of(touched.after)) {
        (StateKey::Policy(Key::Policy(asset)), None, _) => {
            find(StateKey::Asset(*asset)).is_some_and(|asset| asset.before.is_none())
        }
        (_, Some(State::Policy(Policy { terms: before, .. })), Some(State::Policy(Policy { terms: after, .. }))) => {
            let kept = Terms {
                has_allow_list: before.has_allow_list && after.has_allow_list,
                can_pause: before.can_pause && after.can_pause,
                can_claw_back: before.can_claw_back && after.can_claw_back,
                ..*before
            };
            kept == *after
        }
        (_, Some(State::Policy(_)), _) => false,
        (StateKey::Policy(Key::Holder(asset, account)), ..) => {
            let added = lots(touched.after) - lots(touched.before);
            added == 0
                || find(StateKey::Holding(*account, *asset))
                    .is_some_and(|own| units(own.after) - units(own.before) == added)
        }
        _ => true,
    })
}

/// A security's register lists each registered holder once, and the lots of expiring points add up to their holdings.
#[derive(Default)]
pub(crate) struct Auditor {
    partition: Partition,
    policies: BTreeMap<AssetCode, Policy>,
    /// What each asset's holdings add up to, less its lots.
    unexplained: BTreeMap<AssetCode, i128>,
    /// For each holder, whether it counts as registered, less how often the register lists it.
    registered: BTreeMap<(AssetCode, AccountId), i128>,
    /// The length of each register.
    listed: BTreeMap<AssetCode, usize>,
}

impl Audit for Auditor {
    fn of_partition(partition: Partition) -> Self {
        Self { partition, ..Self::default() }
    }

    fn items(&self) -> usize {
        self.registered.len()
    }

    fn reserved(_: &StateValue, _: &mut impl FnMut(AccountId, AssetCode, Amount)) {}

    fn take(&mut self, key: &StateKey, value: &StateValue, _: &mut Vec<Violation>) {
        match (*key, state_of(Some(value))) {
            (StateKey::Holding(_, asset), _) => *self.unexplained.entry(asset).or_default() += units(Some(value)),
            (StateKey::Policy(Key::Policy(asset)), Some(State::Policy(policy))) => {
                self.policies.insert(asset, *policy);
            }
            (StateKey::Policy(Key::Holder(asset, account)), Some(State::Holder(holder))) => {
                *self.unexplained.entry(asset).or_default() -= lots(Some(value));
                if holder.is_registered && self.partition.contains(&account) {
                    *self.registered.entry((asset, account)).or_default() += 1;
                }
            }
            (StateKey::Policy(Key::Page(asset, _)), Some(State::Page(accounts))) => {
                *self.listed.entry(asset).or_default() += accounts.len();
                for account in accounts.iter().filter(|account| self.partition.contains(*account)) {
                    *self.registered.entry((asset, *account)).or_default() -= 1;
                }
            }
            _ => {}
        }
    }

    fn finish(self) -> Vec<Violation> {
        let wrong = self.registered.iter().filter(|(_, surplus)| **surplus != 0);
        let wrong: BTreeSet<_> = wrong.map(|((asset, _), _)| *asset).collect();
        let mut found = Vec::new();
        for (asset, policy) in self.policies {
            if policy.terms.validity.is_some() && self.unexplained.get(&asset).is_some_and(|units| *units != 0) {
                found.push(Violation::Family(format!("the expiry dates of {asset} do not add up to its balances")));
            }
            if self.listed.get(&asset).copied().unwrap_or_default() != policy.registered as usize
                || wrong.contains(&asset)
            {
                found.push(Violation::Family(format!("the register of {asset} does not list each holder once")));
            }
        }
        found
    }
}
