//! Passing on: the terms of a voucher may say how often one can go from holder to holder.
//!
//! - every unit counts how often it was passed on; what goes on is what was passed on least, what is used up was passed on most;
//! - what the fund hands out or gets back does not count; a refund gives back what was passed on most, and each counts once less;
//! - who sets vouchers aside for others keeps as many that can still be passed on: what was promised is kept. What is
//!   shown to a cashier is promised to nobody else: it is used up, or free again;
//! - once the terms are over nothing is counted any more: what is worth nothing goes anywhere.

use crate::execution::expiry::{self, is_over};
use crate::execution::holding::Holding;
use crate::execution::{Execution, Stop};
use syndic_types::account::AccountId;
use syndic_types::asset::{AssetCode, AssetKind};
use syndic_types::codec::{List, Version};
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::receipt::RefusalReason;
use syndic_types::state::{EndingKey, StateKey, StateValue};
use syndic_types::voucher::{PASSES_MAX, VoucherHolderState};

/// What limits a voucher.
#[derive(Clone, Copy)]
struct Limit {
    passes: u8,
    fund: AccountId,
    until: Timestamp,
}

/// How many units of a holding were passed on never, once, twice, and so on.
type Counts = [u64; PASSES_MAX + 1];

impl Execution<'_, '_> {
    fn limit(&mut self, asset: AssetCode) -> Result<Option<Limit>, Stop> {
        if self.existing_asset(asset)?.kind != AssetKind::Voucher {
            return Ok(None);
        }
        let now = self.now;
        let terms = self.overlay.voucher_terms(asset)?.map(|state| &state.terms);
        let terms = terms.filter(|terms| !is_over(terms.until, now));
        Ok(terms.and_then(|terms| Some(Limit { passes: terms.passes?, fund: terms.fund, until: terms.until })))
    }

    /// Refuses to promise what could not be passed on.
    pub(crate) fn may_pass_on(&mut self, source: Holding, amount: Amount) -> Result<(), Stop> {
        match self.limit(source.asset)? {
            Some(limit) if limit.fund != source.account => {
                let (counts, promised) = (self.counts(source)?, self.promised(source)?);
                Ok(check_passable(source, limit, &counts, promised, amount)?)
            }
            Some(_) | None => Ok(()),
        }
    }

    /// Counts that units go to another holder, before they do. What was not promised leaves enough for what was.
    pub(crate) fn pass_on(
        &mut self,
        source: Holding,
        to: AccountId,
        amount: Amount,
        was_promised: bool,
    ) -> Result<(), Stop> {
        let Some(limit) = self.limit(source.asset)? else { return Ok(()) };
        if source.account == limit.fund {
            return Ok(());
        }
        let mut left = self.counts(source)?;
        if to == limit.fund {
            take(left.iter_mut().rev(), amount);
            return self.put_counts(source.account, source.asset, &left, limit.until);
        }
        if !was_promised {
            check_passable(source, limit, &left, self.promised(source)?, amount)?;
        }
        let taken = take(left.iter_mut(), amount);
        self.put_counts(source.account, source.asset, &left, limit.until)?;
        self.arrive(to, source.asset, limit, (1..).zip(taken))
    }

    /// Counts that units go back to whom they came from.
    pub(crate) fn pass_back(&mut self, source: Holding, to: AccountId, amount: Amount) -> Result<(), Stop> {
        let Some(limit) = self.limit(source.asset)? else { return Ok(()) };
        let mut left = self.counts(source)?;
        // What can still be passed on stays: others may have been promised it.
        let taken = take(left.iter_mut().rev(), amount);
        self.put_counts(source.account, source.asset, &left, limit.until)?;
        if to == limit.fund {
            return Ok(());
        }
        // The last are those that never were.
        self.arrive(to, source.asset, limit, (0..PASSES_MAX).rev().chain([0]).zip(taken))
    }

    /// Counts units that come to a holder, each with how often they were passed on now.
    fn arrive(
        &mut self,
        to: AccountId,
        asset: AssetCode,
        limit: Limit,
        units: impl Iterator<Item = (usize, u64)>,
    ) -> Result<(), Stop> {
        let target = self.holding(to, asset)?;
        let mut counts = self.counts(target)?;
        for (passes, more) in units {
            if let Some(count) = counts.get_mut(passes.min(PASSES_MAX)) {
                *count = count.saturating_add(more);
            }
        }
        self.put_counts(to, asset, &counts, limit.until)
    }

    /// Counts that units are redeemed or burned, before they are.
    pub(crate) fn use_up(&mut self, source: Holding, amount: Amount) -> Result<(), Stop> {
        let Some(limit) = self.limit(source.asset)? else { return Ok(()) };
        let mut left = self.counts(source)?;
        take(left.iter_mut().rev(), amount);
        self.put_counts(source.account, source.asset, &left, limit.until)
    }

    /// Changes how many units of a holder's count as shown to a cashier.
    pub(crate) fn change_shown(
        &mut self,
        account: AccountId,
        asset: AssetCode,
        change: impl FnOnce(Amount) -> Amount,
    ) -> Result<(), Stop> {
        let Some(limit) = self.limit(asset)? else { return Ok(()) };
        self.change_voucher_holder(account, asset, limit.until, |holder| holder.shown = change(holder.shown))
    }

    /// How many units are set aside for other holders: all that are, but those that are shown to a cashier.
    fn promised(&mut self, holding: Holding) -> Result<Amount, Stop> {
        let state = self.overlay.voucher_holder(holding.account, holding.asset)?;
        Ok(holding.state.held.saturating_sub(state.map_or(0, |state| state.shown.get())))
    }

    fn counts(&mut self, holding: Holding) -> Result<Counts, Stop> {
        let mut counts = [0; PASSES_MAX + 1];
        let passed = self.overlay.voucher_holder(holding.account, holding.asset)?.map(|state| &state.passed);
        let (never, passed_on) = counts.split_at_mut(1);
        let passed = passed.into_iter().flat_map(|passed| passed.iter().map(|units| units.get()));
        passed_on.iter_mut().zip(passed).for_each(|(count, units)| *count = units);
        let sum = passed_on.iter().fold(0u64, |sum, units| sum.saturating_add(*units));
        never.fill(holding.total()?.get().saturating_sub(sum));
        Ok(counts)
    }

    fn put_counts(
        &mut self,
        account: AccountId,
        asset: AssetCode,
        counts: &Counts,
        until: Timestamp,
    ) -> Result<(), Stop> {
        let mut passed: Vec<Amount> = counts.iter().skip(1).map(|units| Amount::new(*units)).collect();
        while passed.last().is_some_and(|units| units.is_zero()) {
            passed.pop();
        }
        let passed = List::try_from(passed).unwrap_or_default();
        self.change_voucher_holder(account, asset, until, |state| state.passed = passed)
    }

    /// Changes what is noted of a holder of vouchers; nothing is noted of who did nothing.
    pub(crate) fn change_voucher_holder(
        &mut self,
        account: AccountId,
        asset: AssetCode,
        until: Timestamp,
        change: impl FnOnce(&mut VoucherHolderState),
    ) -> Result<(), Stop> {
        let before = self.overlay.voucher_holder(account, asset)?.cloned();
        let nothing = VoucherHolderState { version: Version, passed: List::new(), redeemed: 0, shown: Amount::ZERO };
        let mut state = before.clone().unwrap_or_else(|| nothing.clone());
        change(&mut state);
        let after = (state != nothing).then_some(state);
        if before == after {
            return Ok(());
        }
        if before.is_none() {
            expiry::note(self.overlay, until, EndingKey::VoucherHolder(account, asset))?;
        }
        let value = after.map(StateValue::VoucherHolder);
        Ok(self.overlay.set(StateKey::VoucherHolder(account, asset), value)?)
    }
}

fn check_passable(
    source: Holding,
    limit: Limit,
    counts: &Counts,
    promised: Amount,
    wanted: Amount,
) -> Result<(), RefusalReason> {
    let passable = counts.iter().take(usize::from(limit.passes)).fold(0u64, |sum, units| sum.saturating_add(*units));
    if passable.saturating_sub(promised.get()) >= wanted.get() {
        return Ok(());
    }
    let Holding { account, asset, .. } = source;
    Err(RefusalReason::PassedEnough { account, asset, wanted, passes: limit.passes })
}

/// Takes units from one count after another; gives how many from each, in that order.
fn take<'a>(counts: impl Iterator<Item = &'a mut u64>, amount: Amount) -> Vec<u64> {
    let mut wanted = amount.get();
    let mut taken = Vec::new();
    for count in counts {
        let units = wanted.min(*count);
        *count = count.saturating_sub(units);
        wanted = wanted.saturating_sub(units);
        taken.push(units);
    }
    taken
}
