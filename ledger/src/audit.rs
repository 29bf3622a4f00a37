//! The audit: reads a whole state and proves conservation, with arithmetic of its own.
//!
//! - it calls nothing that execution uses;
//! - every asset's supply is the sum of its holdings, every account's count that of its holdings;
//! - what is set aside, asked for and redeemed keeps to its terms.

mod balance_sum;
mod history;

pub use balance_sum::BalanceSum;
pub use history::{HistoryAudit, Redemptions};

use crate::checks::Violation;
use crate::families::{self, Audits};
use crate::partition::Partition;
use std::collections::BTreeMap;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::numbers::Amount;
use syndic_types::state::{AccountStatus, AssetState, HoldingState, StateKey, StateValue};

/// The most violations that a report lists; further ones are only counted.
pub const VIOLATIONS_LISTED_MAX: usize = 1000;

/// What an audit found.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct AuditReport {
    /// Every asset, in ascending order of codes.
    pub assets: Vec<AssetAudit>,
    /// How many accounts there are.
    pub accounts: u64,
    /// How many holdings there are.
    pub holdings: u64,
    /// What is wrong, at most [`VIOLATIONS_LISTED_MAX`] of it.
    pub violations: Vec<Violation>,
    /// How much more is wrong.
    pub violations_omitted: u64,
}

/// One asset in an audit.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AssetAudit {
    /// The asset.
    pub asset: AssetCode,
    /// Digits after the decimal sign.
    pub decimals: u8,
    /// What was minted less what was burned, in minor units.
    pub supply: Amount,
    /// What the holdings sum to, in minor units.
    pub held: u128,
    /// How many accounts hold some.
    pub holders: u64,
}

/// Audits a state, given as all its entries in any order, each once.
pub fn audit(entries: impl Iterator<Item = (StateKey, StateValue)>) -> AuditReport {
    let mut audit = StateAudit::default();
    for (key, value) in entries {
        audit.take(key, &value);
    }
    audit.finish()
}

/// Internal: an [`audit`] that takes one entry at a time.
#[derive(Default)]
pub struct StateAudit {
    partition: Partition,
    report: AuditReport,
    assets: BTreeMap<AssetCode, AssetFinding>,
    accounts: BTreeMap<AccountId, AccountFinding>,
    reserved: BTreeMap<(AccountId, AssetCode), i128>,
    families: Audits,
}

#[derive(Default)]
struct AssetFinding {
    state: Option<AssetState>,
    held: u128,
    holders: u64,
}

#[derive(Default)]
struct AccountFinding {
    /// Its own count, and whether it is closed.
    recorded: Option<(u64, bool)>,
    found: u64,
}

impl StateAudit {
    /// An audit that matches entries with each other only within a partition. Its totals are those of the whole state.
    pub fn of_partition(partition: Partition) -> Self {
        Self { partition, families: Audits::of_partition(partition), ..Self::default() }
    }

    /// Takes the next entry. Each account must come after all its holdings, and then needs no memory.
    pub fn take_in_order(&mut self, key: StateKey, value: &StateValue) {
        self.take(key, value);
        if matches!(key, StateKey::Account(_)) {
            self.finish_accounts();
        }
    }

    /// How many items of its partition it holds in memory.
    pub fn items(&self) -> usize {
        self.reserved.len().saturating_add(self.families.items())
    }

    fn violation(&mut self, violation: Violation) {
        if self.report.violations.len() < VIOLATIONS_LISTED_MAX {
            self.report.violations.push(violation);
        } else {
            self.report.violations_omitted = self.report.violations_omitted.saturating_add(1);
        }
    }

    fn take(&mut self, key: StateKey, value: &StateValue) {
        if !key.holds_kind_of(value) {
            return self.violation(Violation::WrongKind(key));
        }
        if let (StateKey::Asset(asset), StateValue::Asset(state)) = (key, value) {
            self.assets.entry(asset).or_default().state = Some(state.clone());
        } else if let (StateKey::Account(account), StateValue::Account(state)) = (key, value) {
            let is_closed = state.status == AccountStatus::Closed;
            self.accounts.entry(account).or_default().recorded = Some((u64::from(state.holdings), is_closed));
        } else if let (StateKey::Holding(account, asset), StateValue::Holding(state)) = (key, value) {
            self.take_holding(account, asset, state);
        }
        families::reserved(value, &mut |account, asset, units| {
            self.reserve(account, asset, i128::from(units.get()).saturating_neg());
        });
        let mut found = Vec::new();
        self.families.take(&key, value, &mut found);
        found.into_iter().for_each(|violation| self.violation(violation));
    }

    /// What a holding has reserved counts up, what its open entries reserve counts down: in the end nothing may remain.
    fn reserve(&mut self, account: AccountId, asset: AssetCode, units: i128) {
        if units != 0 && self.partition.contains(&account) {
            let sum = self.reserved.entry((account, asset)).or_default();
            *sum = sum.saturating_add(units);
            if *sum == 0 {
                self.reserved.remove(&(account, asset));
            }
        }
    }

    fn take_holding(&mut self, account: AccountId, asset: AssetCode, state: &HoldingState) {
        self.reserve(account, asset, i128::from(state.held.get()));
        let total = u128::from(state.available.get()).saturating_add(u128::from(state.held.get()));
        self.report.holdings = self.report.holdings.saturating_add(1);
        if total == 0 && state.frozen.is_none() {
            self.violation(Violation::EmptyHolding { account, asset });
        }
        let one = u64::from(total > 0);
        let of_asset = self.assets.entry(asset).or_default();
        // 2^64 holdings of 2^65 units do not fill 129 bits; saturation would show as a difference.
        of_asset.held = of_asset.held.saturating_add(total);
        of_asset.holders = of_asset.holders.saturating_add(one);
        let of_account = self.accounts.entry(account).or_default();
        of_account.found = of_account.found.saturating_add(one);
    }

    /// The result, after the last entry.
    pub fn finish(mut self) -> AuditReport {
        for (account, asset) in std::mem::take(&mut self.reserved).into_keys() {
            self.violation(Violation::ReservedDiffers { account, asset });
        }
        for (asset, finding) in std::mem::take(&mut self.assets) {
            let Some(state) = finding.state else {
                self.violation(Violation::UnknownAsset(asset));
                continue;
            };
            let (supply, held) = (state.supply, finding.held);
            if u128::from(supply.get()) != held {
                self.violation(Violation::SupplyDiffers { asset, supply, held });
            }
            if let Some(max) = state.supply_max.filter(|max| supply > *max) {
                self.violation(Violation::SupplyAboveBound { asset, supply, max });
            }
            let holders = finding.holders;
            self.report.assets.push(AssetAudit { asset, decimals: state.decimals, supply, held, holders });
        }
        self.finish_accounts();
        for violation in std::mem::take(&mut self.families).finish() {
            self.violation(violation);
        }
        self.report
    }

    fn finish_accounts(&mut self) {
        while let Some((account, finding)) = self.accounts.pop_first() {
            let Some((recorded, is_closed)) = finding.recorded else {
                self.violation(Violation::UnknownAccount(account));
                continue;
            };
            self.report.accounts = self.report.accounts.saturating_add(1);
            if recorded != finding.found {
                self.violation(Violation::HoldingsMiscounted { account, recorded, found: finding.found });
            }
            if is_closed && finding.found > 0 {
                self.violation(Violation::ClosedAccountHolds(account));
            }
        }
    }
}

#[cfg(test)]
mod tests;
