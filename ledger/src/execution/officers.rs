//! What bounds a request that officers approve in place of its owner: the accounts that it names, and their daily limits.
//!
//! - the accounts are checked at each approval, and again at the execution;
//! - all that a request mints or takes from its owner is charged, in full, to each of two officers.

use super::restricted::stored;
use super::rights::is_banks_own;
use super::staff::{officers_among, staff_key_among};
use super::{Execution, Stop};
use crate::state::Unreadable;
use std::collections::BTreeMap;
use syndic_types::asset::AssetCode;
use syndic_types::families::restricted_key::{Key, Permission, Refusal};
use syndic_types::families::staff::{OFFICERS_NEEDED, is_cash};
use syndic_types::families::{approvals, hold, key_recovery, settlement};
use syndic_types::instruction::{Actor, Instruction};
use syndic_types::numbers::Amount;
use syndic_types::receipt::{Change, Place, RefusalReason};

/// The officers on whose authority a transaction runs.
pub(super) struct Approvers {
    owner: Actor,
    /// In the order of their approvals.
    officers: Vec<Key>,
    /// What the instructions have minted or taken so far.
    taken: BTreeMap<AssetCode, Amount>,
}

impl Execution<'_, '_> {
    /// Refuses instructions that an officer may not approve in the present state.
    pub(crate) fn check_officer(&mut self, officer: Key, instructions: &[Instruction]) -> Result<(), Stop> {
        if self.config.staff_roles_are_enforced {
            instructions.iter().try_for_each(|instruction| self.check_officers_instruction(officer, instruction))?;
        }
        Ok(())
    }

    #[allow(clippy::wildcard_enum_match_arm, reason = "the other instructions of officers depend on no account")]
    fn check_officers_instruction(&mut self, officer: Key, instruction: &Instruction) -> Result<(), Stop> {
        let (is_forbidden, new_keys) = match instruction {
            Instruction::AccountOpen { account, keys, .. } => (is_banks_own(self.overlay, *account)?, Some(keys)),
            Instruction::AccountClose { account } => (is_banks_own(self.overlay, *account)?, None),
            Instruction::KeyRecovery(recovery) => {
                let key_recovery::Action::Start { keys, .. } = &recovery.action else { return Ok(()) };
                // The new keys would have no limit.
                (self.is_capped(officer)? && is_banks_own(self.overlay, recovery.account)?, Some(keys))
            }
            // No daily limit could count what conversions later owe or are owed.
            Instruction::Settlement(change) => {
                let only_ends = matches!(
                    **change,
                    settlement::Instruction::EndTariff { .. }
                        | settlement::Instruction::ProposeTariff { tariff: None, .. }
                );
                (!only_ends && self.is_capped(officer)?, None)
            }
            Instruction::Hold(step)
                if is_cash(step.hold.payee) && matches!(step.action, hold::Action::Capture { .. }) =>
            {
                self.standing(step.hold.payer)?.may_act()?;
                return Ok(());
            }
            _ => return Ok(()),
        };
        if is_forbidden {
            return Err(RefusalReason::RestrictedKey(Refusal::NotPermitted).into());
        }
        let Some(keys) = new_keys else { return Ok(()) };
        staff_key_among(self.overlay, officer.owner, keys, self.now)?.map_or(Ok(()), |reason| Err(reason.into()))
    }

    fn is_capped(&mut self, officer: Key) -> Result<bool, Unreadable> {
        Ok(stored(self.overlay, officer)?.is_some_and(|state| state.terms.permissions.contains(&Permission::Capped)))
    }

    /// Runs the rest of the transaction on the authority of the officers who approved a request.
    pub(crate) fn rely_on_officers(&mut self, request: &approvals::State) -> Result<(), Stop> {
        let (owner, instructions) = (request.terms.owner, self.instructions);
        let all = officers_among(self.overlay, owner, &request.approvals, self.now, self.config)?;
        let officers = passing(&all, all.len(), |officer| self.check_officer(officer, instructions))?;
        let mut is_limited = false;
        for officer in &officers {
            is_limited |= self.is_capped(*officer)?;
        }
        self.approvers = is_limited.then(|| Approvers { owner, officers, taken: BTreeMap::new() });
        Ok(())
    }

    /// Runs an instruction. If officers with limits approved it, the last one of the transaction charges them for all.
    #[inline]
    pub(crate) fn charged_to_officers(
        &mut self,
        instruction: &Instruction,
        run: impl FnOnce(&mut Self) -> Result<(), Stop>,
    ) -> Result<(), Stop> {
        let Some(mut approvers) = self.approvers.take() else { return run(self) };
        let mut taken = Vec::new();
        if let Actor::Account(account) = approvers.owner {
            let earlier = self.written_holdings(account);
            run(self)?;
            taken = self.decreases(account, &earlier);
        } else {
            run(self)?;
        }
        if let Instruction::AssetMint { asset, amount, .. } = instruction {
            taken.push((*asset, *amount));
        }
        for (asset, amount) in taken {
            let sum = approvers.taken.entry(asset).or_insert(Amount::ZERO);
            *sum = sum.saturating_add(amount.get());
        }
        if !self.is_last() {
            self.approvers = Some(approvers);
            return Ok(());
        }
        // The bank pays out what its cash account captures, whether or not the request also burns it.
        for (asset, amount) in self.cash_credits(approvers.owner) {
            approvers.taken.entry(asset).and_modify(|sum| *sum = amount.max(*sum)).or_insert(amount);
        }
        if !approvers.taken.is_empty() {
            passing(&approvers.officers, OFFICERS_NEEDED, |officer| self.charge_officer(officer, &approvers.taken))?;
        }
        Ok(())
    }

    fn cash_credits(&self, owner: Actor) -> BTreeMap<AssetCode, Amount> {
        let mut sums = BTreeMap::new();
        for posting in &self.postings {
            if let (Place::Account(account), Change::Credit(amount)) = (posting.place, posting.change)
                && owner == Actor::Account(account)
                && is_cash(account)
            {
                let sum = sums.entry(posting.asset).or_insert(Amount::ZERO);
                *sum = sum.saturating_add(amount.get());
            }
        }
        sums
    }

    /// Charges all amounts or none. A key that the request itself has revoked or replaced has no room.
    fn charge_officer(&mut self, officer: Key, taken: &BTreeMap<AssetCode, Amount>) -> Result<(), Stop> {
        let is_unlimited = stored(self.overlay, officer)?.is_some_and(|state| {
            state.terms.permissions.contains(&Permission::Officer)
                && !state.terms.permissions.contains(&Permission::Capped)
        });
        if is_unlimited {
            return Ok(());
        }
        self.attempt(|execution| {
            taken.iter().try_for_each(|(asset, amount)| execution.charge(officer, *asset, *amount))
        })
    }
}

/// The first `most` officers who pass a check; or the first refusal, if too few do.
fn passing(officers: &[Key], most: usize, mut check: impl FnMut(Key) -> Result<(), Stop>) -> Result<Vec<Key>, Stop> {
    let (mut passed, mut refusal) = (Vec::new(), None);
    for officer in officers {
        match check(*officer) {
            Ok(()) => passed.push(*officer),
            Err(Stop::Refused(reason)) => refusal = refusal.or(Some(reason)),
            Err(Stop::Unreadable) => return Err(Stop::Unreadable),
        }
        if passed.len() == most {
            break;
        }
    }
    if passed.len() < OFFICERS_NEEDED {
        return Err(refusal.unwrap_or(RefusalReason::Approvals(approvals::Refusal::Incomplete)).into());
    }
    Ok(passed)
}
