//! Quotes, and payments through them.
//!
//! A quote reserves nothing, unless it is firm (see `firm_quote`). The payment is refused as a whole if a provider can't pay.

mod history;

use super::{Class, Expiry, Family, HoldingKey, Nothing, Profile};
use crate::checks::{Rule, TransactionChange};
use crate::execution::authority::forget_consent;
use crate::execution::expiry::{self, Reservation, is_over};
use crate::execution::restricted::Need;
use crate::execution::signers::Signers;
use crate::execution::{Execution, Stop, not_zero};
use crate::state::{Overlay, Unreadable};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::codec::Version;
use syndic_types::families::fx::{self, Event, Hop, Instruction, Key, Quote, Refusal, State, WHOLE};
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::receipt::{EventKind, Invariant, RefusalReason};
use syndic_types::state::{EndingKey, KeyPrefix, StateKey, StateValue};

pub(crate) struct Rules;

impl Family for Rules {
    type Instruction<'a> = &'a Instruction;
    type Expiry = Self;
    type Audit = Nothing;
    type History = history::Replay;
    const INVARIANTS: &'static [(Invariant, Rule)] = &[(Invariant::FamilyRulesHold, quotes_are_usable)];
    const USES_WORK_BUDGET: bool = false;

    fn profile(instruction: &Instruction) -> Profile {
        let class = if matches!(instruction, Instruction::Withdraw { .. }) { Class::Releases } else { Class::Ordinary };
        Profile { class, long_entry: None }
    }

    fn permission(_: &Instruction) -> Need {
        Need::OwnKeys
    }

    fn authorise(instruction: &Instruction, signers: &mut Signers<'_, '_>) -> Result<(), Unreadable> {
        let (Instruction::Quote { provider: account, .. }
        | Instruction::Withdraw { provider: account, .. }
        | Instruction::Pay { from: account, .. }) = instruction;
        signers.account(*account)
    }

    fn apply(instruction: &Instruction, execution: &mut Execution<'_, '_>) -> Result<(), Stop> {
        match *instruction {
            Instruction::Quote { provider, from_asset, to_asset, quote } => {
                let key = Key(from_asset, to_asset, provider);
                execution.publish_quote(key, quote)
            }
            Instruction::Withdraw { provider, from_asset, to_asset } => {
                let key = Key(from_asset, to_asset, provider);
                execution.quote(key)?;
                execution.end_firm_quote(key)?;
                execution.withdraw_quote(key)
            }
            Instruction::Pay { from, to, asset, ref route, pay, receive, is_receive_exact, .. } => {
                execution.exchange((from, to), asset, route, (pay, receive), is_receive_exact)
            }
        }
    }
}

const fn refused(refusal: Refusal) -> Stop {
    Stop::Refused(RefusalReason::Fx(refusal))
}

impl Execution<'_, '_> {
    fn quote(&mut self, key: Key) -> Result<Quote, Stop> {
        let quote = self.overlay.fx(key)?.map(|state| state.quote).filter(|quote| !is_over(quote.expires, self.now));
        quote.ok_or(refused(Refusal::NoQuote(key.2, key.0, key.1)))
    }

    fn put_quote(&mut self, key: Key, quote: Option<Quote>) -> Result<(), Stop> {
        let value = quote.map(|quote| StateValue::Fx(Box::new(State { version: Version, quote })));
        Ok(self.overlay.set(StateKey::Fx(key), value)?)
    }

    pub(super) fn publish_quote(
        &mut self,
        key @ Key(from_asset, to_asset, provider): Key,
        quote: Quote,
    ) -> Result<(), Stop> {
        self.existing_asset(from_asset)?;
        self.existing_asset(to_asset)?;
        self.standing(provider)?.not_closed()?.may_act()?;
        let has_rate = quote.takes > 0 && quote.gives > 0 && quote.fee_basis_points < WHOLE;
        if from_asset == to_asset || !has_rate || quote.limit.is_zero() {
            return Err(refused(Refusal::Malformed));
        }
        self.check_deadline(quote.expires)?;
        // A provider may quote every second, and once an hour is enough to queue the deletion.
        let earlier = self.overlay.fx(key)?.map(|state| expiry::hour_of(state.quote.expires));
        if earlier != Some(expiry::hour_of(quote.expires)) {
            expiry::note(self.overlay, quote.expires, EndingKey::Entry(StateKey::Fx(key)))?;
        }
        self.end_firm_quote(key)?;
        self.confirm_consent(provider, StateKey::Fx(key))?;
        self.emit(EventKind::Fx(Event::Quoted { provider, from_asset, to_asset, expires: Some(quote.expires) }));
        self.put_quote(key, Some(quote))
    }

    /// Deletes a quote, and reports that.
    pub(super) fn withdraw_quote(&mut self, key @ Key(from_asset, to_asset, provider): Key) -> Result<(), Stop> {
        forget_consent(self.overlay, provider, StateKey::Fx(key))?;
        self.emit(EventKind::Fx(Event::Quoted { provider, from_asset, to_asset, expires: None }));
        self.put_quote(key, None)
    }

    /// Pays one leg, from what was reserved if the payer pays under a firm quote.
    fn pay_leg(
        &mut self,
        quote: Option<Key>,
        (from, to): (AccountId, AccountId),
        asset: AssetCode,
        amount: Amount,
    ) -> Result<(), Stop> {
        self.check_usable(to, asset, amount)?;
        match quote.map_or(Ok(false), |key| self.use_firm_quote(key, amount))? {
            true => self.pay_reserved((from, to), asset, amount),
            false => self.pay((from, to), asset, amount),
        }
    }

    fn exchange(
        &mut self,
        (payer, payee): (AccountId, AccountId),
        from_asset: AssetCode,
        route: &[Hop],
        (most, least): (Amount, Amount),
        is_receive_exact: bool,
    ) -> Result<(), Stop> {
        let last = route.last().filter(|last| last.asset != from_asset).ok_or(refused(Refusal::Malformed))?;
        not_zero(most)?;
        not_zero(least)?;
        let assets = std::iter::once(from_asset).chain(route.iter().map(|hop| hop.asset));
        let keys: Vec<Key> = assets.zip(route).map(|(before, hop)| Key(before, hop.asset, hop.provider)).collect();
        let quotes = keys.iter().map(|key| self.quote(*key)).collect::<Result<Vec<_>, _>>()?;
        let amounts = fx::amounts(&quotes, if is_receive_exact { least } else { most }, is_receive_exact);
        let Some(amounts @ &[paid, .., received]) = amounts.as_deref() else { return Err(refused(Refusal::NoAmount)) };
        if paid > most || received < least {
            return Err(refused(Refusal::RateWorse(from_asset, paid, last.asset, received)));
        }
        let (mut from, mut earlier) = (payer, None);
        for ((key, quote), (input, output)) in
            keys.into_iter().zip(quotes).zip(amounts.iter().zip(amounts.iter().skip(1)))
        {
            let Key(asset, to_asset, provider) = key;
            match self.firm_quote(key)? {
                // Like an offer, it is open to anybody, so any freeze stops it.
                Some(_) => {
                    self.standing(provider)?.may_act()?;
                    self.holding(provider, to_asset)?.may_pay()?;
                    self.check_still_offered(provider, to_asset)?;
                }
                None => self.check_not_suspended(provider, StateKey::Fx(key))?,
            }
            let limit =
                quote.limit.minus(*output).ok_or(refused(Refusal::OverLimit(provider, to_asset, quote.limit)))?;
            self.put_quote(key, Some(Quote { limit, ..quote }))?;
            match earlier.filter(|_| from == provider) {
                None => self.pay_leg(earlier, (from, provider), asset, *input)?,
                // One provider of both exchanges keeps the intermediate currency.
                Some(first) if self.use_firm_quote(first, *input)? => self.release_to(provider, asset, *input)?,
                Some(_) => {}
            }
            (from, earlier) = (provider, Some(key));
        }
        self.pay_leg(earlier, (from, payee), last.asset, received)?;
        self.emit(EventKind::Fx(Event::Paid { payer, payee, from_asset, paid, to_asset: last.asset, received }));
        Ok(())
    }
}

impl Expiry for Rules {
    const RESERVATIONS: &'static [KeyPrefix] = &[];

    fn reservation(_: &StateKey, _: &StateValue) -> Option<Reservation> {
        None
    }

    fn can_forget(overlay: &mut Overlay<'_>, key: StateKey, now: Timestamp) -> Result<bool, Unreadable> {
        let StateKey::Fx(key) = key else { return Ok(false) };
        let has_expired = overlay.fx(key)?.is_some_and(|state| is_over(state.quote.expires, now));
        if has_expired {
            forget_consent(overlay, key.2, StateKey::Fx(key))?;
        }
        Ok(has_expired)
    }

    fn check_closing(_: &mut Overlay<'_>, _: AccountId) -> Result<(), Stop> {
        Ok(())
    }

    fn end_reservation(_: &mut Execution<'_, '_>, _: StateKey, _: HoldingKey) -> Result<(), Stop> {
        Ok(())
    }
}

/// A quote is published or used only before it expires, and has a rate.
fn quotes_are_usable(change: &TransactionChange<'_>) -> bool {
    change.touched.iter().all(|touched| {
        let Some(StateValue::Fx(state)) = touched.after else { return true };
        change.now < state.quote.expires && state.quote.takes > 0 && state.quote.gives > 0
    })
}

#[cfg(test)]
mod tests;
