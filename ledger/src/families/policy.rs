//! What an issuer does with the policy of its asset. `execution/policy.rs` applies the policy to payments.

mod checks;

use super::{Class, Expiry, Family, Nothing, Profile};
use crate::checks::Rule;
use crate::execution::expiry::Reservation;
use crate::execution::policy::expired;
use crate::execution::signers::Signers;
use crate::execution::{Execution, Stop, not_zero};
use crate::state::{Overlay, Unreadable};
use syndic_types::account::AccountId;
use syndic_types::asset::{AssetCode, AssetKind};
use syndic_types::calendar::UTC_OFFSET_MAX;
use syndic_types::codec::Version;
use syndic_types::families::policy::{
    Event, Holder, Instruction, Key, PERIODS_MAX, Policy, Power, Refusal, State, Terms,
};
use syndic_types::instruction::Instruction as Any;
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::receipt::{EventKind, Invariant, RefusalReason};
use syndic_types::state::{KeyPrefix, StateKey, StateValue};

pub(crate) struct Rules;

impl Family for Rules {
    type Instruction<'a> = &'a Instruction;
    type Expiry = Self;
    type Audit = checks::Auditor;
    type History = Nothing;
    const INVARIANTS: &'static [(Invariant, Rule)] = &[(Invariant::FamilyRulesHold, checks::powers_are_never_gained)];

    fn profile(instruction: &Instruction) -> Profile {
        let class = if matches!(instruction, Instruction::Expire { .. }) { Class::Releases } else { Class::Ordinary };
        Profile { class, long_entry: None }
    }

    fn authorise(instruction: &Instruction, signers: &mut Signers<'_, '_>) -> Result<(), Unreadable> {
        match instruction {
            Instruction::Declare { asset, .. }
            | Instruction::Allow { asset, .. }
            | Instruction::Pause { asset, .. }
            | Instruction::ClawBack { asset, .. }
            | Instruction::Renounce { asset, .. } => signers.issuer_of(*asset),
            Instruction::Expire { .. } => Ok(()),
        }
    }

    fn apply(instruction: &Instruction, execution: &mut Execution<'_, '_>) -> Result<(), Stop> {
        let event = match *instruction {
            Instruction::Declare { asset, terms } => execution.declare(asset, terms)?,
            Instruction::Allow { asset, account, is_allowed } => {
                execution.with_power(asset, Power::AllowList)?;
                execution.standing(account)?;
                let holder = execution.holder(asset, account)?;
                execution.put_holder(asset, account, Holder { is_allowed, ..holder })?;
                execution.concerned.push(account);
                Event::Allowed { asset, account, is_allowed }
            }
            Instruction::Pause { asset, is_paused } => {
                let policy = execution.with_power(asset, Power::Pause)?;
                execution.put_policy(asset, Policy { is_paused, ..policy })?;
                Event::Paused { asset, issuer: execution.existing_asset(asset)?.issuer, is_paused }
            }
            Instruction::ClawBack { asset, from, to, amount, .. } => execution.claw_back(asset, (from, to), amount)?,
            Instruction::Renounce { asset, power } => {
                let mut policy = execution.with_power(asset, power)?;
                *flag(&mut policy.terms, power) = false;
                policy.is_paused &= policy.terms.can_pause;
                execution.put_policy(asset, policy)?;
                Event::Set { asset, issuer: execution.existing_asset(asset)?.issuer, rules: policy.terms }
            }
            Instruction::Expire { asset, account } => {
                let holding = execution.holding(account, asset)?;
                let amount =
                    expired(&execution.holder(asset, account)?, execution.now).saturating_sub(holding.state.held.get());
                not_zero(amount).map_err(|_| refused(Refusal::NothingExpired))?;
                execution.debit_expired(holding, amount)?;
                execution.retire(asset, amount)?;
                Event::Expired { asset, account, amount }
            }
        };
        execution.emit(EventKind::Policy(event));
        Ok(())
    }
}

const fn refused(refusal: Refusal) -> Stop {
    Stop::Refused(RefusalReason::Policy(refusal))
}

const fn flag(terms: &mut Terms, power: Power) -> &mut bool {
    match power {
        Power::AllowList => &mut terms.has_allow_list,
        Power::Pause => &mut terms.can_pause,
        Power::ClawBack => &mut terms.can_claw_back,
    }
}

impl Execution<'_, '_> {
    fn declare(&mut self, asset: AssetCode, terms: Terms) -> Result<Event, Stop> {
        let Some(&Any::AssetCreate { asset: created, kind, issuer, .. }) = self.previous() else {
            return Err(refused(Refusal::Malformed));
        };
        let fits_kind = match (kind, terms.validity) {
            (AssetKind::Currency, None) => !terms.is_security,
            (AssetKind::Points, None) => true,
            (AssetKind::Points, Some(validity)) => {
                !terms.is_security
                    && validity.periods <= PERIODS_MAX
                    && validity.utc_offset.unsigned_abs() <= UTC_OFFSET_MAX.unsigned_abs()
            }
            (AssetKind::Currency, Some(_)) | (AssetKind::Voucher, _) => false,
        };
        if created != asset || !fits_kind || terms.redemption.is_some() && !terms.is_security {
            return Err(refused(Refusal::Malformed));
        }
        if let Some(redemption) = terms.redemption {
            self.existing_asset(redemption.currency)?;
        }
        self.put_policy(
            asset,
            Policy {
                version: Version,
                terms,
                is_paused: false,
                is_redeemed: false,
                registered: 0,
                records: 0,
                record: None,
            },
        )?;
        Ok(Event::Set { asset, issuer, rules: terms })
    }

    fn with_power(&mut self, asset: AssetCode, power: Power) -> Result<Policy, Stop> {
        self.policy(asset)?
            .filter(|policy| *flag(&mut { policy.terms }, power))
            .ok_or(refused(Refusal::NoPower(asset, power)))
    }

    /// No freeze and no pause stops it.
    fn claw_back(
        &mut self,
        asset: AssetCode,
        (from, to): (AccountId, AccountId),
        amount: Amount,
    ) -> Result<Event, Stop> {
        let policy = self.with_power(asset, Power::ClawBack)?;
        self.standing(from)?;
        self.standing(to)?.not_closed()?;
        if from == to {
            return Err(RefusalReason::SelfTransfer(from).into());
        }
        not_zero(amount)?;
        // Units that were paid for would be paid for again in other hands.
        if policy.is_redeemed {
            return Err(refused(Refusal::Redeemed(asset)));
        }
        let (source, target) = (self.holding(from, asset)?, self.holding(to, asset)?);
        self.check_eligible(target, &policy)?;
        self.debit(source, amount)?;
        self.credit_unchecked(target, amount)?;
        Ok(Event::ClawedBack { asset, account: from, amount })
    }
}

impl Expiry for Rules {
    const RESERVATIONS: &'static [KeyPrefix] = &[KeyPrefix::Policy];

    fn reservation(key: &StateKey, value: &StateValue) -> Option<Reservation> {
        let (&StateKey::Policy(Key::Holder(asset, account)), StateValue::Policy(state)) = (key, value) else {
            return None;
        };
        let State::Holder(holder) = &**state else { return None };
        let (until, _) = holder.lots.first()?;
        Some(Reservation::at(*until, account, format!("{asset} points"), Instruction::Expire { asset, account }.into()))
    }

    fn can_forget(_: &mut Overlay<'_>, _: StateKey, _: Timestamp) -> Result<bool, Unreadable> {
        Ok(false)
    }

    fn check_closing(_: &mut Overlay<'_>, _: AccountId) -> Result<(), Stop> {
        Ok(())
    }
}

#[cfg(test)]
mod tests;
