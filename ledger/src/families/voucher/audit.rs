//! The audit of vouchers: they keep to their terms, and what is counted of them covers every code that the state
//! remembers.
//!
//! - codes are forgotten a while after their end, and still count: so there may be fewer than were counted, never more;
//! - once the terms are over nothing is counted of a holder any more.

use crate::checks::Violation;
use crate::families::Audit;
use crate::partition::Partition;
use std::collections::BTreeMap;
use std::collections::BTreeSet;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::asset::AssetKind;
use syndic_types::codec::{List, Version};
use syndic_types::hash::Digest;
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::state::{StateKey, StateValue};
use syndic_types::voucher::{
    SALE_MILLISECONDS, SaleState, Shown, ShownState, VoucherHolderState, VoucherTerms, VoucherTermsState, sale_digest,
};

/// What was found of vouchers so far.
#[derive(Default)]
pub(crate) struct Vouchers {
    partition: Partition,
    /// The time of the last block.
    now: Timestamp,
    /// The assets that are known to be no vouchers.
    others: BTreeSet<AssetCode>,
    kinds: BTreeMap<AssetCode, Kind>,
    holders: BTreeMap<(AccountId, AssetCode), Holder>,
    sales: BTreeMap<(AccountId, Digest), Sale>,
    /// What accounts have of what may be vouchers.
    units: BTreeMap<(AccountId, AssetCode), u128>,
}

/// The terms of a kind, and what its codes say.
#[derive(Default)]
struct Kind {
    state: Option<VoucherTermsState>,
    redeemed: u64,
    paid: u128,
}

/// What is noted of a holder, and what its codes say.
#[derive(Default)]
struct Holder {
    state: Option<VoucherHolderState>,
    redeemed: u64,
    shown: u128,
}

/// A sale, and what was accepted with its number: when, and for how much.
#[derive(Default)]
struct Sale {
    state: Option<SaleState>,
    accepted: Vec<(Timestamp, Amount)>,
}

impl Audit for Vouchers {
    fn of_partition(partition: Partition) -> Self {
        Self { partition, ..Self::default() }
    }

    fn items(&self) -> usize {
        [self.holders.len(), self.sales.len(), self.units.len()].iter().sum()
    }

    fn reserved(value: &StateValue, each: &mut impl FnMut(AccountId, AssetCode, Amount)) {
        if let StateValue::Shown(state @ ShownState { shown: Shown::Open, .. }) = value {
            each(state.from, state.asset, state.amount);
        }
    }

    fn take(&mut self, key: &StateKey, value: &StateValue, _: &mut Vec<Violation>) {
        match (*key, value) {
            (StateKey::Chain, StateValue::Chain(state)) => self.now = state.timestamp,
            (StateKey::Asset(asset), StateValue::Asset(state)) if state.kind != AssetKind::Voucher => {
                self.others.insert(asset);
            }
            // Entries may come in any order: what is not known yet may be a voucher.
            (StateKey::Holding(account, asset), StateValue::Holding(state))
                if !self.others.contains(&asset) && self.partition.contains(&account) =>
            {
                self.take_units(
                    account,
                    asset,
                    u128::from(state.available.get()).saturating_add(state.held.get().into()),
                );
            }
            (StateKey::VoucherTerms(asset), StateValue::VoucherTerms(state)) => self.take_terms(asset, state),
            (StateKey::VoucherHolder(account, asset), StateValue::VoucherHolder(state))
                if self.partition.contains(&account) =>
            {
                self.take_holder(account, asset, state)
            }
            (StateKey::Sale(by, number), StateValue::Sale(state)) if self.partition.contains(&(by, number)) => {
                self.take_sale(by, number, state)
            }
            (StateKey::Shown(_), StateValue::Shown(state)) => self.take_code(state),
            _ => {}
        }
    }

    /// What does not fit.
    fn finish(self) -> Vec<Violation> {
        let mut violations = Vec::new();
        for (asset, kind) in &self.kinds {
            match &kind.state {
                None => violations.push(Violation::NoTerms(*asset)),
                Some(state) => violations.extend(kind_violations(*asset, kind, state)),
            }
        }
        for ((account, asset), holder) in &self.holders {
            let terms = self.kinds.get(asset).and_then(|kind| kind.state.as_ref()).map(|state| &state.terms);
            if let Some(terms) = terms.filter(|terms| self.now < terms.until) {
                violations.extend(self.holder_violations(*account, *asset, holder, terms));
            }
        }
        let wrong = self.sales.iter().filter(|(_, sale)| !sale.is_right());
        violations.extend(wrong.map(|((by, _), _)| Violation::SaleMiscounted(*by)));
        violations
    }
}

impl Vouchers {
    fn take_terms(&mut self, asset: AssetCode, state: &VoucherTermsState) {
        self.kinds.entry(asset).or_default().state = Some(state.clone());
    }

    fn take_holder(&mut self, account: AccountId, asset: AssetCode, state: &VoucherHolderState) {
        self.kinds.entry(asset).or_default();
        self.holders.entry((account, asset)).or_default().state = Some(state.clone());
    }

    fn take_units(&mut self, account: AccountId, asset: AssetCode, units: u128) {
        self.units.insert((account, asset), units);
    }

    fn take_sale(&mut self, by: AccountId, number: Digest, state: &SaleState) {
        self.sales.entry((by, number)).or_default().state = Some(state.clone());
    }

    fn take_code(&mut self, code: &ShownState) {
        let kind = self.kinds.entry(code.asset).or_default();
        let mut ignored = Holder::default();
        let holder = if self.partition.contains(&code.from) {
            self.holders.entry((code.from, code.asset)).or_default()
        } else {
            &mut ignored
        };
        match &code.shown {
            Shown::Open => holder.shown = holder.shown.saturating_add(u128::from(code.amount.get())),
            Shown::Redeemed(redemption) => {
                kind.redeemed = kind.redeemed.saturating_add(1);
                kind.paid = kind.paid.saturating_add(u128::from(redemption.paid.get()));
                holder.redeemed = holder.redeemed.saturating_add(1);
                let key = (redemption.by, sale_digest(&redemption.sale));
                if !redemption.sale.as_str().is_empty() && self.partition.contains(&key) {
                    let sale = self.sales.entry(key).or_default();
                    sale.accepted.push((redemption.at, redemption.paid));
                }
            }
            Shown::Reversed(_) | Shown::Withdrawn => {}
        }
    }

    fn holder_violations(
        &self,
        account: AccountId,
        asset: AssetCode,
        holder: &Holder,
        terms: &VoucherTerms,
    ) -> Vec<Violation> {
        let nothing = VoucherHolderState { version: Version, passed: List::new(), redeemed: 0, shown: Amount::ZERO };
        let state = holder.state.as_ref().unwrap_or(&nothing);
        let mut violations = Vec::new();
        let redeemed = state.redeemed;
        if let Some(most) = terms.per_holder.filter(|most| redeemed > *most) {
            violations.push(Violation::RedeemedTooOften { account, asset, redeemed, most });
        }
        let units = self.units.get(&(account, asset)).copied().unwrap_or_default();
        let passed = state.passed.iter().fold(0u128, |sum, units| sum.saturating_add(u128::from(units.get())));
        // Both are only counted where the terms limit how often a voucher is passed on.
        let (passes, shown) = terms.passes.map_or((0, 0), |passes| (usize::from(passes), holder.shown));
        let is_right = passed <= units
            && state.passed.len() <= passes
            && u128::from(state.shown.get()) == shown
            && u64::from(redeemed) >= holder.redeemed;
        if !is_right {
            violations.push(Violation::VouchersMiscounted { account, asset });
        }
        violations
    }
}

fn kind_violations(asset: AssetCode, kind: &Kind, state: &VoucherTermsState) -> Vec<Violation> {
    let mut violations = Vec::new();
    let paid = state.paid;
    if let Some(budget) = state.terms.budget.filter(|budget| paid > *budget) {
        violations.push(Violation::BudgetExceeded { asset, budget, paid });
    }
    // Without a budget the sum is only told, and stays at the largest number.
    let is_counted = state.terms.budget.is_none() || u128::from(paid.get()) >= kind.paid;
    if state.redeemed < kind.redeemed || !is_counted {
        violations.push(Violation::RedemptionsMissing(asset));
    }
    violations
}

impl Sale {
    /// Whether it counts what its vouchers were worth, and has no group twice. An earlier sale may have had its number.
    fn is_right(&self) -> bool {
        let Some(state) = &self.state else { return true };
        let own = self.accepted.iter().filter(|(at, _)| state.until <= at.saturating_add(SALE_MILLISECONDS));
        let worth = own.fold(0u128, |sum, (_, paid)| sum.saturating_add(u128::from(paid.get())));
        let mut groups = state.groups.iter().enumerate();
        let is_one_each = groups.all(|(place, group)| !state.groups.iter().take(place).any(|earlier| earlier == group));
        worth <= u128::from(state.paid.get()) && is_one_each
    }
}
