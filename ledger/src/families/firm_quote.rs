//! Firm quotes: publish and expire. Payments use them through `fx`.
//!
//! - what a firm quote reserves is exactly what is left of its limit;
//! - only a payment, its expiry or a claw-back takes from it.

mod history;

use super::{Audit, Class, Expiry, Family, HoldingKey, Profile};
use crate::checks::{Rule, TransactionChange, Violation};
use crate::execution::expiry::{Reservation, is_over};
use crate::execution::restricted::Need;
use crate::execution::signers::Signers;
use crate::execution::{Execution, Stop};
use crate::state::{Overlay, Unreadable};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::codec::Version;
use syndic_types::families::firm_quote::{Instruction, Key, Refusal, State};
use syndic_types::families::fx;
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::receipt::{Invariant, RefusalReason};
use syndic_types::state::{KeyPrefix, StateKey, StateValue};

pub(crate) struct Rules;

impl Family for Rules {
    type Instruction<'a> = &'a Instruction;
    type Expiry = Self;
    type Audit = Auditor;
    type History = history::Replay;
    const INVARIANTS: &'static [(Invariant, Rule)] = &[(Invariant::FamilyRulesHold, funds_follow_limits)];
    const USES_WORK_BUDGET: bool = false;

    fn profile(instruction: &Instruction) -> Profile {
        let class = if matches!(instruction, Instruction::Expire { .. }) { Class::Releases } else { Class::Ordinary };
        Profile { class, long_entry: None }
    }

    fn permission(_: &Instruction) -> Need {
        Need::OwnKeys
    }

    fn authorise(instruction: &Instruction, signers: &mut Signers<'_, '_>) -> Result<(), Unreadable> {
        match instruction {
            Instruction::Publish { provider, .. } => signers.account(*provider),
            Instruction::Expire { .. } => Ok(()),
        }
    }

    fn apply(instruction: &Instruction, execution: &mut Execution<'_, '_>) -> Result<(), Stop> {
        match *instruction {
            Instruction::Publish { provider, from_asset, to_asset, quote } => {
                let key = fx::Key(from_asset, to_asset, provider);
                execution.publish_quote(key, quote)?;
                execution.reserve_for_payment(provider, to_asset, quote.limit)?;
                execution.check_payee(provider, from_asset)?;
                let state = State {
                    version: Version,
                    provider,
                    asset: to_asset,
                    reserved: quote.limit,
                    expires: quote.expires,
                };
                execution.put_firm_quote(key, state)
            }
            Instruction::Expire { provider, from_asset, to_asset } => {
                let key = fx::Key(from_asset, to_asset, provider);
                execution.firm_quote(key)?.ok_or(RefusalReason::FirmQuote(Refusal::Unknown))?;
                execution.concerned.push(provider);
                execution.end_firm_quote(key)
            }
        }
    }
}

const fn key_of(fx::Key(from_asset, to_asset, provider): fx::Key) -> Key {
    Key(from_asset, to_asset, provider)
}

impl Execution<'_, '_> {
    /// The funds behind a quote, if it is firm.
    pub(super) fn firm_quote(&mut self, key: fx::Key) -> Result<Option<State>, Unreadable> {
        Ok(self.overlay.firm_quote(key_of(key))?.copied())
    }

    fn put_firm_quote(&mut self, key: fx::Key, state: State) -> Result<(), Stop> {
        let value = (!state.reserved.is_zero()).then(|| StateValue::FirmQuote(Box::new(state)));
        Ok(self.overlay.set(StateKey::FirmQuote(key_of(key)), value)?)
    }

    /// Counts a payment against a quote's funds, and says whether the quote is firm.
    pub(super) fn use_firm_quote(&mut self, key: fx::Key, amount: Amount) -> Result<bool, Stop> {
        let Some(state) = self.firm_quote(key)? else { return Ok(false) };
        // The payment is within the quote's limit.
        self.put_firm_quote(key, State { reserved: state.reserved.saturating_sub(amount.get()), ..state })
            .map(|()| true)
    }

    /// Releases the funds of a firm quote that has expired, and refuses while it has not.
    pub(super) fn end_firm_quote(&mut self, key: fx::Key) -> Result<(), Stop> {
        match self.firm_quote(key)? {
            Some(state) if is_over(state.expires, self.now) => self.release_firm_quote(key, state),
            Some(state) => Err(RefusalReason::FirmQuote(Refusal::Firm(state.expires)).into()),
            None => Ok(()),
        }
    }

    fn release_firm_quote(&mut self, key: fx::Key, state: State) -> Result<(), Stop> {
        self.release_to(state.provider, state.asset, state.reserved)?;
        self.put_firm_quote(key, State { reserved: Amount::ZERO, ..state })
    }
}

impl Expiry for Rules {
    const RESERVATIONS: &'static [KeyPrefix] = &[KeyPrefix::FirmQuote];

    fn reservation(key: &StateKey, value: &StateValue) -> Option<Reservation> {
        let (&StateKey::FirmQuote(Key(from_asset, to_asset, provider)), StateValue::FirmQuote(state)) = (key, value)
        else {
            return None;
        };
        let (name, expire) = (
            format!("firm quote from {from_asset} to {to_asset}"),
            Instruction::Expire { provider, from_asset, to_asset },
        );
        Some(Reservation::at(state.expires, provider, name, expire.into()))
    }

    fn can_forget(_: &mut Overlay<'_>, _: StateKey, _: Timestamp) -> Result<bool, Unreadable> {
        Ok(false)
    }

    fn check_closing(_: &mut Overlay<'_>, _: AccountId) -> Result<(), Stop> {
        Ok(())
    }

    fn end_reservation(execution: &mut Execution<'_, '_>, key: StateKey, _: HoldingKey) -> Result<(), Stop> {
        let StateKey::FirmQuote(Key(from_asset, to_asset, provider)) = key else { return Ok(()) };
        let key = fx::Key(from_asset, to_asset, provider);
        let state = execution.firm_quote(key)?.ok_or(Unreadable)?;
        execution.release_firm_quote(key, state)?;
        execution.withdraw_quote(key)
    }
}

/// The funds of a firm quote are written only together with the quote, and equal its limit.
fn funds_follow_limits(change: &TransactionChange<'_>) -> bool {
    change.touched.iter().all(|touched| {
        let (&StateKey::FirmQuote(Key(from_asset, to_asset, provider)), Some(StateValue::FirmQuote(funds))) =
            (touched.key, touched.after)
        else {
            return true;
        };
        let quote =
            change.touched.iter().find(|other| *other.key == StateKey::Fx(fx::Key(from_asset, to_asset, provider)));
        matches!(quote.and_then(|quote| quote.after), Some(StateValue::Fx(state))
            if (state.quote.limit, state.quote.expires) == (funds.reserved, funds.expires))
    })
}

#[derive(Default)]
pub(crate) struct Auditor;

impl Audit for Auditor {
    fn reserved(value: &StateValue, each: &mut impl FnMut(AccountId, AssetCode, Amount)) {
        if let StateValue::FirmQuote(state) = value {
            each(state.provider, state.asset, state.reserved);
        }
    }

    fn take(&mut self, _: &StateKey, _: &StateValue, _: &mut Vec<Violation>) {}

    fn finish(self) -> Vec<Violation> {
        Vec::new()
    }
}
