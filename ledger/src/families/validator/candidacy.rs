//! Candidacy: with which key an institution's validator votes, whether its node is ready, and how it comes back after it was
//! jailed.
//!
//! - elections are decided elsewhere, from what stands here at an epoch's end;
//! - a vote key that is given up is remembered for a while: it may go on voting until the epoch ends;
//! - a node registers a new reveal chain each time that it says it is ready, so no chain is ever used up.

use crate::execution::{Execution, Stop};
use syndic_types::codec::{List, Version};
use syndic_types::families::standby;
use syndic_types::genesis::Candidate;
use syndic_types::institution::InstitutionCode;
use syndic_types::receipt::RefusalReason;
use syndic_types::reveal::{REVEAL_LINKS_MAX, RevealAnchor};
use syndic_types::signature::PublicKey;
use syndic_types::state::{FormerVoteKeysState, InstitutionState, Readiness, StateKey, StateValue};

impl Execution<'_, '_> {
    pub(crate) fn stand(&mut self, by: InstitutionCode, candidate: Option<Candidate>) -> Result<(), Stop> {
        let standby = self.overlay.standby(standby::Key(by))?;
        if standby.zip(candidate).is_some_and(|(standby, new)| standby.candidate.vote_key == new.vote_key) {
            return Err(RefusalReason::KeyInUse(by).into());
        }
        self.replace_candidate(by, candidate)
    }

    /// The effects that `stand` and a take-over share.
    pub(crate) fn replace_candidate(&mut self, by: InstitutionCode, candidate: Option<Candidate>) -> Result<(), Stop> {
        if let Some(candidate) = candidate {
            self.check_unused(candidate.vote_key, Some(by))?;
            check_reveal(&candidate.reveal)?;
        }
        let mut before = None;
        self.change_institution(by, |member| {
            if candidate.is_some() && member.node_key.is_none() {
                return Err(RefusalReason::CandidateWithoutNode(by));
            }
            before = member.candidate.map(|before| before.vote_key);
            (member.candidate, member.ready) = (candidate, None);
            Ok(())
        })?;
        match before.filter(|key| candidate.is_none_or(|candidate| candidate.vote_key != *key)) {
            Some(key) => self.give_up(by, key),
            None => Ok(()),
        }
    }

    fn give_up(&mut self, by: InstitutionCode, key: PublicKey) -> Result<(), Stop> {
        let epoch = self.moment.epoch;
        let last = self.overlay.former_vote_keys(by)?.and_then(|former| former.keys.last().copied());
        if last.is_some_and(|(given_up, _)| given_up == epoch) {
            return Ok(());
        }
        // Two at most.
        let keys = List::try_from(last.into_iter().chain([(epoch, key)]).collect::<Vec<_>>()).unwrap_or_default();
        let former = StateValue::FormerVoteKeys(FormerVoteKeysState { version: Version, keys });
        Ok(self.overlay.set(StateKey::FormerVoteKeys(by), Some(former))?)
    }

    pub(crate) fn ready(&mut self, by: InstitutionCode, protocol: u32, reveal: RevealAnchor) -> Result<(), Stop> {
        check_reveal(&if self.config.validators_can_decline_to_lead { reveal.declining(false) } else { reveal })?;
        let epoch = self.moment.epoch;
        if reveal.epoch != epoch {
            return Err(RefusalReason::RevealMalformed.into());
        }
        if self.config.vote_keys_need_proof
            && let Some(member) = self.overlay.institution(by)?
            && let (Some(candidate), None) = (member.candidate, member.ready)
        {
            // The key counts from now on, and another institution may have proved it first.
            self.check_unused(candidate.vote_key, Some(by))?;
        }
        self.change_institution(by, |member| {
            let candidate = member.candidate.as_mut().ok_or(RefusalReason::NoCandidate(by))?;
            candidate.reveal = reveal;
            member.ready = Some(Readiness { epoch, protocol });
            Ok(())
        })
    }

    pub(crate) fn unjail(&mut self, by: InstitutionCode) -> Result<(), Stop> {
        let epoch = self.moment.epoch;
        self.change_institution(by, |member| {
            member.candidate.ok_or(RefusalReason::NoCandidate(by))?;
            member.unjailed = Some(epoch);
            Ok(())
        })
    }

    pub(crate) fn change_institution(
        &mut self,
        code: InstitutionCode,
        change: impl FnOnce(&mut InstitutionState) -> Result<(), RefusalReason>,
    ) -> Result<(), Stop> {
        let mut member = self.overlay.institution(code)?.ok_or(RefusalReason::NoInstitution(code))?.clone();
        change(&mut member)?;
        Ok(self.overlay.set(StateKey::Institution(code), Some(StateValue::Institution(Box::new(member))))?)
    }
}

pub(crate) fn check_reveal(reveal: &RevealAnchor) -> Result<(), RefusalReason> {
    if (1..=REVEAL_LINKS_MAX).contains(&reveal.links) { Ok(()) } else { Err(RefusalReason::RevealMalformed) }
}
