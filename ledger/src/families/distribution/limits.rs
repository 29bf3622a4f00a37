//! What a distribution's payer has signed for, and the delay between record date and payment date.
//!
//! A distribution without stored limits has not seen the supply change, so no date can need more than at its announcement.

use super::refused;
use crate::execution::signers::Signers;
use crate::execution::{Execution, Stop};
use crate::state::Unreadable;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::codec::Version;
use syndic_types::families::distribution::{self, Instruction, Refusal, Terms};
use syndic_types::families::entitlement::{Key, Limits, State};
use syndic_types::instruction::Instruction as AnyInstruction;
use syndic_types::numbers::Amount;

/// The lengths of calendar periods repeat within so many dates, apart from leap days.
const DATES_COMPARED: u16 = 12;

fn announced(instruction: &AnyInstruction, wanted: AssetCode) -> Option<&Terms> {
    let AnyInstruction::Distribution(own) = instruction else { return None };
    if let Instruction::Announce { asset, terms } = &**own
        && *asset == wanted
    {
        Some(terms)
    } else {
        None
    }
}

/// The payer of a security's distribution, which an earlier instruction of the transaction may announce.
pub(super) fn payer(signers: &mut Signers<'_, '_>, asset: AssetCode) -> Result<Option<AccountId>, Unreadable> {
    let stored = signers.overlay.distribution(distribution::Key(asset))?.map(|state| state.terms.payer);
    Ok(signers
        .earlier()
        .filter_map(|instruction| announced(instruction, asset))
        .last()
        .map(|terms| terms.payer)
        .or(stored))
}

impl Execution<'_, '_> {
    /// The limit of the next date, if limits are stored.
    fn limit_of(&mut self, asset: AssetCode, state: &distribution::State) -> Result<Option<Amount>, Unreadable> {
        let Some(State::Limits(limits)) = self.overlay.entitlement(Key::Limits(asset))? else { return Ok(None) };
        Ok(Some(if state.number == state.terms.count { limits.last_date } else { limits.per_date }))
    }

    /// Refuses a date that needs more than the payer has signed for.
    pub(super) fn check_limit(
        &mut self,
        asset: AssetCode,
        state: &distribution::State,
        total: Amount,
    ) -> Result<(), Stop> {
        let is_over = self.limit_of(asset, state)?.is_some_and(|limit| total > limit);
        if is_over { Err(refused(Refusal::OverLimit(state.terms.currency, total))) } else { Ok(()) }
    }

    pub(super) fn set_limits(
        &mut self,
        asset: AssetCode,
        state: &distribution::State,
        limits: Limits,
    ) -> Result<(), Stop> {
        self.standing(state.terms.payer)?.not_closed()?.may_act()?;
        self.put_entitlement(Key::Limits(asset), Some(State::Limits(limits)))?;
        // A date that is being paid has its funds.
        if state.progress.is_some() {
            return Ok(());
        }
        let (_, total) = self.rate(asset, &state.terms)?;
        self.check_limit(asset, state, total)
    }

    /// Stores the limits that the present supply needs, unless some are stored. The supply is about to change.
    pub(crate) fn fix_distribution_limits(&mut self, asset: AssetCode) -> Result<(), Stop> {
        let stored = self.overlay.distribution(distribution::Key(asset))?.map(|state| state.terms.clone());
        let (Some(terms), None) = (stored, self.overlay.entitlement(Key::Limits(asset))?) else { return Ok(()) };
        let (supply, decimals) = self.existing_asset(asset).map(|state| (state.supply, state.decimals))?;
        let total = |rate: Amount| {
            let total = u128::from(rate.get())
                .saturating_mul(supply.get().into())
                .checked_div(10u128.saturating_pow(decimals.into()));
            if terms.is_total {
                rate
            } else {
                total.and_then(|total| total.try_into().ok()).map_or(Amount::MAX, Amount::new)
            }
        };
        let last = terms.amount.saturating_add(terms.principal.unwrap_or_default().get());
        let limits = Limits { version: Version, per_date: total(terms.amount), last_date: total(last) };
        self.put_entitlement(Key::Limits(asset), Some(State::Limits(limits)))
    }

    /// How long after its record date each date is paid, in milliseconds.
    pub(super) fn delay(&mut self, asset: AssetCode) -> Result<u64, Unreadable> {
        Ok(if let Some(State::Delay(delay)) = self.overlay.entitlement(Key::Delay(asset))? { *delay } else { 0 })
    }

    pub(super) fn defer(
        &mut self,
        asset: AssetCode,
        state: distribution::State,
        delay: u64,
    ) -> Result<distribution::State, Stop> {
        let terms = &state.terms;
        // A security has one record date at a time.
        let ends_in_time =
            |number: u16| terms.date(number).saturating_add(delay) < terms.date(number.saturating_add(1));
        let follows = self.previous().is_some_and(|previous| announced(previous, asset).is_some());
        if !follows || delay == 0 || !(1..terms.count).take(DATES_COMPARED.into()).all(ends_in_time) {
            return Err(refused(Refusal::BadDelay));
        }
        let due = state.due.saturating_add(delay);
        self.check_deadline(due)?;
        self.put_entitlement(Key::Delay(asset), Some(State::Delay(delay)))?;
        Ok(distribution::State { due, ..state })
    }

    /// Deletes the limits and the delay of a distribution that has ended.
    pub(super) fn forget_limits(&mut self, asset: AssetCode) -> Result<(), Stop> {
        self.put_entitlement(Key::Limits(asset), None)?;
        self.put_entitlement(Key::Delay(asset), None)
    }

    /// What the next date needs now, and its limit if one is stored. A need beyond 64 bits is the largest amount.
    pub(crate) fn distribution_need(
        &mut self,
        asset: AssetCode,
    ) -> Result<Option<(Amount, Option<Amount>)>, Unreadable> {
        let Some(state) = self.overlay.distribution(distribution::Key(asset))?.cloned() else { return Ok(None) };
        let needed = match (state.progress, self.rate(asset, &state.terms)) {
            (Some(_), _) => state.reserved,
            (None, Ok((_, total))) => total,
            (None, Err(Stop::Refused(_))) => Amount::MAX,
            (None, Err(Stop::Unreadable)) => return Err(Unreadable),
        };
        Ok(Some((needed, self.limit_of(asset, &state)?)))
    }
}
