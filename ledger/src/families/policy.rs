//! What an issuer does with the policy of its asset. `execution/policy.rs` applies the policy to payments.

mod checks;
mod history;

use super::{Class, Expiry, Family, HoldingKey, Profile};
use crate::checks::Rule;
use crate::execution::expiry::Reservation;
use crate::execution::restricted::Need;
use crate::execution::signers::Signers;
use crate::execution::{Execution, Stop, not_zero};
use crate::state::{Overlay, Unreadable};
use syndic_types::account::AccountId;
use syndic_types::asset::{AssetCode, AssetKind};
use syndic_types::calendar::UTC_OFFSET_MAX;
use syndic_types::codec::Version;
use syndic_types::codec::{self, List};
use syndic_types::families::policy::{ATTESTERS_MAX, ENTRY_BYTES_MAX};
use syndic_types::families::policy::{
    Event, Holder, Instruction, Key, PERIODS_MAX, Policy, Power, Refusal, State, Terms,
};
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::Instruction as Any;
use syndic_types::numbers::Timestamp;
use syndic_types::receipt::{EventKind, Invariant, RefusalReason};
use syndic_types::state::{KeyPrefix, StateKey, StateValue};

pub(crate) struct Rules;

impl Family for Rules {
    type Instruction<'a> = &'a Instruction;
    type Expiry = Self;
    type Audit = checks::Auditor;
    type History = history::Replay;
    const INVARIANTS: &'static [(Invariant, Rule)] = &[(Invariant::FamilyRulesHold, checks::powers_are_never_gained)];
    const USES_WORK_BUDGET: bool = false;

    fn profile(instruction: &Instruction) -> Profile {
        let class = if matches!(
            instruction,
            Instruction::Expire { .. } | Instruction::EndReservation { .. } | Instruction::Abandon { .. }
        ) {
            Class::Releases
        } else {
            Class::Ordinary
        };
        Profile { class, long_entry: None }
    }

    fn permission(_: &Instruction) -> Need {
        Need::OwnKeys
    }

    fn authorise(instruction: &Instruction, signers: &mut Signers<'_, '_>) -> Result<(), Unreadable> {
        match instruction {
            Instruction::Declare { asset, .. }
            | Instruction::Allow { asset, .. }
            | Instruction::Pause { asset, .. }
            | Instruction::ClawBack { asset, .. }
            | Instruction::EndReservation { asset, .. }
            | Instruction::Trust { asset, .. }
            | Instruction::Renounce { asset, .. } => signers.issuer_of(*asset),
            Instruction::Abandon { account, .. } => signers.account(*account),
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
            Instruction::ClawBack { asset, from, to, amount, .. } => {
                let policy = execution.with_power(asset, Power::ClawBack)?;
                execution.claw_back((asset, &policy), (from, to), amount)?;
                Event::ClawedBack { asset, account: from, amount }
            }
            Instruction::EndReservation { asset, account, ref entry } => {
                return execution.end_for_claw_back((account, asset), entry);
            }
            Instruction::Abandon { asset, account } => return execution.abandon(asset, account),
            Instruction::Trust { asset, ref attesters } => return execution.trust(asset, attesters),
            Instruction::Renounce { asset, power } => {
                let mut policy = execution.with_power(asset, power)?;
                *flag(&mut policy.terms, power) = false;
                policy.is_paused &= policy.terms.can_pause;
                execution.put_policy(asset, policy)?;
                Event::Set { asset, issuer: execution.existing_asset(asset)?.issuer, rules: policy.terms }
            }
            Instruction::Expire { asset, account } => {
                Event::Expired { asset, account, amount: execution.burn_expired(asset, account)? }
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

    /// The instructions after the present one.
    fn later(&self) -> impl Iterator<Item = &Any> {
        self.instructions.iter().skip(usize::from(self.instruction).saturating_add(1))
    }

    fn end_for_claw_back(&mut self, holding @ (account, asset): HoldingKey, entry: &[u8]) -> Result<(), Stop> {
        self.with_power(asset, Power::ClawBack)?;
        let claws_back = |later: &Any| matches!(later, Any::Policy(own) if matches!(**own, Instruction::ClawBack { from, asset, .. } if (from, asset) == holding));
        if !self.later().any(claws_back) {
            return Err(refused(Refusal::Misplaced));
        }
        let key = codec::decode(entry, ENTRY_BYTES_MAX).map_err(|_| refused(Refusal::NoReservation))?;
        let mut reserves = false;
        if let Some(value) = self.overlay.get(key)? {
            super::reserved(value, &mut |owner, own, amount| reserves |= (owner, own) == holding && !amount.is_zero());
        }
        if !reserves {
            return Err(refused(Refusal::NoReservation));
        }
        self.concerned.push(account);
        super::end_reservation(self, key, holding)
    }

    /// An issuer can send units to any account and freeze them there. That must not keep the account open for ever.
    fn abandon(&mut self, asset: AssetCode, account: AccountId) -> Result<(), Stop> {
        self.existing_asset(asset)?;
        if !self.later().any(|later| *later == Any::AccountClose { account }) {
            return Err(refused(Refusal::Misplaced));
        }
        let units = self.burn_available(asset, account)?;
        not_zero(units)?;
        self.waive_principal(asset, account, units)
    }

    fn trust(&mut self, asset: AssetCode, attesters: &List<InstitutionCode, ATTESTERS_MAX>) -> Result<(), Stop> {
        let terms = self.policy(asset)?.map(|policy| policy.terms).filter(|terms| terms.kyc_level > 0);
        // A first list is a new power over holders, unless there are none yet or the issuer chooses them anyway.
        let is_declared = matches!(self.previous(), Some(Any::Policy(own)) if matches!(**own, Instruction::Declare { asset: declared, .. } if declared == asset));
        let has_power = is_declared || self.overlay.policy(Key::Attesters(asset))?.is_some();
        if attesters.is_empty() || !terms.is_some_and(|terms| has_power || terms.has_allow_list) {
            return Err(refused(Refusal::BadAttesters));
        }
        for code in attesters {
            self.overlay.institution(*code)?.ok_or(RefusalReason::NoInstitution(*code))?;
        }
        self.put_policy_entry(Key::Attesters(asset), Some(State::Attesters(attesters.clone())))
    }

    fn with_power(&mut self, asset: AssetCode, power: Power) -> Result<Policy, Stop> {
        self.policy(asset)?
            .filter(|policy| *flag(&mut { policy.terms }, power))
            .ok_or(refused(Refusal::NoPower(asset, power)))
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

    fn end_reservation(_: &mut Execution<'_, '_>, _: StateKey, _: HoldingKey) -> Result<(), Stop> {
        Ok(())
    }
}

#[cfg(test)]
mod tests;
