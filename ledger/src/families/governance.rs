//! Proposals: institutions change the consortium together.
//!
//! - a proposal takes effect as soon as those who approve it have more than the set share of all stake that takes part;
//! - stakes count as they are when a vote comes, and only those of institutions that take part;
//! - all of its changes take effect or none: a vote that would decide what can't take effect is refused.

mod change;
mod conflict;
mod delegate;
mod history;
mod institutions_are_governed;

use crate::checks::Rule;
use crate::execution::expiry::Reservation;
use crate::execution::expiry::{self, is_over};
use crate::execution::restricted::Need;
use crate::execution::signers::Signers;
use crate::execution::{Execution, Stop};
use crate::families::{Class, Expiry, Family, HoldingKey, Nothing, Profile};
use crate::state::{Overlay, Unreadable};
use syndic_types::account::AccountId;
use syndic_types::codec::{List, Text, Version};
use syndic_types::governance::{CHANGES_MAX, Change, ProposalNumber, stake_needed};
use syndic_types::institution::{INSTITUTIONS_MAX, InstitutionCode};
use syndic_types::instruction::Actor;
use syndic_types::instruction::GovernanceInstruction;
use syndic_types::instruction::REASON_BYTES_MAX;
use syndic_types::numbers::Timestamp;
use syndic_types::receipt::Invariant;
use syndic_types::receipt::RefusalReason;
use syndic_types::state::KeyPrefix;
use syndic_types::state::{
    EndingKey, InstitutionState, InstitutionStatus, ProposalOutcome, ProposalState, RosterState, StateKey, StateValue,
};

pub(crate) struct Rules;

impl Family for Rules {
    type Instruction<'a> = GovernanceInstruction<'a>;
    type Expiry = Self;
    type Audit = Nothing;
    type History = history::Replay;
    const INVARIANTS: &'static [(Invariant, Rule)] =
        &[(Invariant::InstitutionsAreGoverned, institutions_are_governed::holds)];
    const USES_WORK_BUDGET: bool = false;

    fn profile(instruction: GovernanceInstruction<'_>) -> Profile {
        let long_entry = match instruction {
            GovernanceInstruction::Vote { proposal, .. } => Some(StateKey::Proposal(*proposal)),
            GovernanceInstruction::Delegate { .. } | GovernanceInstruction::Propose { .. } => None,
        };
        Profile { class: Class::Governance, long_entry }
    }

    fn permission(_: GovernanceInstruction<'_>) -> Need {
        Need::OwnKeys
    }

    fn authorise(instruction: GovernanceInstruction<'_>, signers: &mut Signers<'_, '_>) -> Result<(), Unreadable> {
        match instruction {
            GovernanceInstruction::Delegate { by, .. }
            | GovernanceInstruction::Propose { by, .. }
            | GovernanceInstruction::Vote { by, .. } => signers.institution(*by),
        }
    }

    fn apply(instruction: GovernanceInstruction<'_>, execution: &mut Execution<'_, '_>) -> Result<(), Stop> {
        match instruction {
            GovernanceInstruction::Delegate { by, approvals } => execution.delegate(*by, approvals),
            GovernanceInstruction::Propose { by, changes, reason } => execution.propose(*by, changes, reason),
            GovernanceInstruction::Vote { by, proposal, approves } => execution.vote(*by, *proposal, *approves),
        }
    }
}

impl Expiry for Rules {
    const RESERVATIONS: &'static [KeyPrefix] = &[];

    fn reservation(_: &StateKey, _: &StateValue) -> Option<Reservation> {
        None
    }

    fn can_forget(_: &mut Overlay<'_>, key: StateKey, _: Timestamp) -> Result<bool, Unreadable> {
        // It was queued for the end of its retention.
        Ok(matches!(key, StateKey::Proposal(_)))
    }

    fn check_closing(_: &mut Overlay<'_>, _: AccountId) -> Result<(), Stop> {
        Ok(())
    }

    fn end_reservation(_: &mut Execution<'_, '_>, _: StateKey, _: HoldingKey) -> Result<(), Stop> {
        Ok(())
    }
}

impl Execution<'_, '_> {
    pub(crate) fn propose(
        &mut self,
        by: InstitutionCode,
        changes: &List<Change, CHANGES_MAX>,
        reason: &Text<REASON_BYTES_MAX>,
    ) -> Result<(), Stop> {
        if changes.is_empty() {
            return Err(RefusalReason::NoChange.into());
        }
        for (place, change) in changes.iter().enumerate() {
            if let Change::Succeed { institution, .. } = *change
                && !changes.iter().take(place).any(|earlier| *earlier == Change::Remove { institution })
            {
                self.check_removed(institution)?;
            }
            self.writes_of(change)?;
        }
        let is_full = !self.config.state_quotas && self.overlay.count() >= self.parameters.state_entries_max;
        if is_full && self.has_proposed_lately(by)? {
            return Err(RefusalReason::StateFull.into());
        }
        let mut roster = self.roster()?;
        // There are fewer than 2^64 proposals.
        roster.proposals = roster.proposals.saturating_add(1);
        let number = ProposalNumber(roster.proposals);
        self.overlay.set(StateKey::Roster, Some(StateValue::Roster(roster)))?;
        let proposal = ProposalState {
            version: Version,
            by,
            transaction: self.transaction,
            proposed: self.now,
            until: self.now.saturating_add(self.parameters.proposal_lifetime),
            reason: reason.clone(),
            changes: self.with_bases(changes)?,
            votes: List::new(),
            outcome: ProposalOutcome::Open,
        };
        if let Some(retention) = self.config.proposal_retention {
            let forgotten = proposal.until.saturating_add(retention);
            expiry::note(self.overlay, forgotten, EndingKey::Proposal(number))?;
        }
        self.count(by, number, proposal, true)
    }

    /// In a full state each institution proposes once in a while: enough to make room, too little to take it.
    fn has_proposed_lately(&mut self, by: InstitutionCode) -> Result<bool, Stop> {
        let newest = self.roster()?.proposals;
        for number in (0..=newest).rev().take(INSTITUTIONS_MAX) {
            let Some(proposal) = self.overlay.proposal(ProposalNumber(number))? else { continue };
            if self.now.since(proposal.proposed) >= self.config.proposal_pause {
                return Ok(false);
            }
            if proposal.by == by {
                return Ok(true);
            }
        }
        Ok(false)
    }

    pub(crate) fn vote(&mut self, by: InstitutionCode, number: ProposalNumber, approves: bool) -> Result<(), Stop> {
        let proposal = self.overlay.proposal(number)?.ok_or(RefusalReason::NoProposal(number))?.clone();
        if proposal.outcome != ProposalOutcome::Open || is_over(proposal.until, self.now) {
            return Err(RefusalReason::ProposalOver(number).into());
        }
        if self.is_void(number, &proposal.changes)? {
            let void = ProposalState { outcome: ProposalOutcome::Void(self.now), ..proposal };
            return Ok(self.overlay.set(StateKey::Proposal(number), Some(StateValue::Proposal(void)))?);
        }
        self.count(by, number, proposal, approves)
    }

    /// Takes in a vote, and does what it decides.
    fn count(
        &mut self,
        by: InstitutionCode,
        number: ProposalNumber,
        mut proposal: ProposalState,
        approves: bool,
    ) -> Result<(), Stop> {
        let mut votes = proposal.votes.into_vec();
        // A removed institution may have left the roster since it voted.
        let members = self.roster()?.institutions;
        votes.retain(|(code, _)| *code != by && members.binary_search(code).is_ok());
        votes.push((by, approves));
        votes.sort_unstable();
        // No more than there are institutions.
        proposal.votes = List::try_from(votes).unwrap_or_default();
        let (mut all, mut in_favour, mut against) = (0u128, 0u128, 0u128);
        for code in &self.roster()?.institutions {
            // Read in place: a transaction can hold many votes, and a consortium many institutions.
            let member = self.overlay.institution(*code)?.ok_or(Stop::Unreadable)?;
            if member.status != InstitutionStatus::Active {
                continue;
            }
            let stake = u128::from(member.stake.get());
            all = all.saturating_add(stake);
            match proposal.votes.iter().find(|(voter, _)| voter == code) {
                Some((_, true)) => in_favour = in_favour.saturating_add(stake),
                Some((_, false)) => against = against.saturating_add(stake),
                None => {}
            }
        }
        let needed = stake_needed(all, self.parameters.approval_share);
        if in_favour >= needed {
            self.enact(&proposal.changes)?;
            proposal.outcome = ProposalOutcome::Enacted(self.now);
        } else if all.saturating_sub(against) < needed {
            proposal.outcome = ProposalOutcome::Rejected(self.now);
        }
        Ok(self.overlay.set(StateKey::Proposal(number), Some(StateValue::Proposal(proposal)))?)
    }

    /// Lets changes take effect.
    pub(crate) fn enact(&mut self, changes: &[Change]) -> Result<(), Stop> {
        let before = self.candidates()?;
        let needed_before = self.validators_min()?;
        for change in changes {
            if let Change::SetOperatorKeys { institution, operator } = change {
                self.note_key_change(Actor::Institution(*institution))?;
                self.hand_over_cash(*institution, operator)?;
            }
            for (key, value) in self.writes_of(change)? {
                self.overlay.set(key, Some(value))?;
            }
            if let Some(setting) = conflict::setting_of(change) {
                self.record_change(setting)?;
            }
        }
        let left = self.candidates()?;
        let needed = self.validators_min()?;
        if left < needed && (left < before || needed > needed_before) {
            return Err(RefusalReason::TooFewCandidates { left, needed }.into());
        }
        // Without any stake nobody could be elected, and nothing decided, for ever.
        let has_stake =
            |member: &InstitutionState| member.status == InstitutionStatus::Active && member.stake.get() > 0;
        if !self.members()?.iter().any(|(_, member)| has_stake(member)) {
            return Err(RefusalReason::TooFewCandidates { left: 0, needed }.into());
        }
        Ok(())
    }

    fn validators_min(&mut self) -> Result<u16, Stop> {
        Ok(self.overlay.parameters()?.map_or(0, |state| state.parameters.validators_min))
    }

    /// How many could be elected if their nodes are ready.
    fn candidates(&mut self) -> Result<u16, Stop> {
        let members = self.members()?;
        let can_be_elected = |member: &InstitutionState| {
            member.status == InstitutionStatus::Active && member.candidate.is_some() && member.offence.is_none()
        };
        let count = members.iter().filter(|(_, member)| can_be_elected(member)).count();
        Ok(u16::try_from(count).unwrap_or(u16::MAX))
    }

    pub(crate) fn roster(&mut self) -> Result<RosterState, Stop> {
        Ok(self.overlay.roster()?.ok_or(Stop::Unreadable)?.clone())
    }

    /// The institutions of the roster.
    pub(crate) fn members(&mut self) -> Result<Vec<(InstitutionCode, InstitutionState)>, Stop> {
        let codes = self.roster()?.institutions;
        let mut members = Vec::new();
        for code in &codes {
            members.push((*code, self.overlay.institution(*code)?.ok_or(Stop::Unreadable)?.clone()));
        }
        Ok(members)
    }
}
