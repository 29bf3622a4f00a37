//! What one change of a proposal writes, or why it can't take effect. Nothing is written here: a proposal is judged by this when
//! it is made, and again when it takes effect.

use crate::execution::{Execution, Stop};
use crate::families::alias::assigned;
use crate::families::idempotency::window;
use syndic_types::asset::AssetCode;
use syndic_types::codec::{List, Version};
use syndic_types::dated_keys::WINDOW_DAYS_MAX;
use syndic_types::families::alias::{self, Alias};
use syndic_types::families::{authority, payment_order, standby};
use syndic_types::genesis::Parameters;
use syndic_types::governance::{Admission, Change};
use syndic_types::governance::{AssetCodeState, Setting};
use syndic_types::hash::Digest;
use syndic_types::institution::INSTITUTIONS_MAX;
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::Timestamp;
use syndic_types::receipt::{KeyFault, RefusalReason};
use syndic_types::signature::PublicKey;
use syndic_types::state::{
    InstitutionState, InstitutionStatus, OFFENCES_SETTLED_MAX, ParametersState, StateKey, StateValue,
};
use syndic_types::used_keys::WINDOW;

/// Below these, in milliseconds, a network of usual links may never agree on a block again.
const LEADER_TIMEOUT_MAX_LEAST: u64 = 5_000;
const CLOCK_LAG_MAX_LEAST: u64 = 2_000;

type Writes = Vec<(StateKey, StateValue)>;

impl Execution<'_, '_> {
    pub(super) fn writes_of(&mut self, change: &Change) -> Result<Writes, Stop> {
        match change {
            Change::Admit(admission) => self.admission(admission),
            Change::SetParameters(parameters) => self.other_parameters(parameters),
            Change::UpdateParameters { from, to } => {
                let present = self.overlay.parameters()?.ok_or(Stop::Unreadable)?.parameters;
                self.other_parameters(&present.updated(from, to, |_, _, _| {}).ok_or(RefusalReason::ParameterRefused)?)
            }
            Change::ReserveAssetCode { asset, issuer } => self.reserve_asset_code(*asset, *issuer),
            Change::Succeed { institution, successor } => self.succession(*institution, *successor),
            Change::AssignBankCode { code, institution } => self.assign_bank_code(code, *institution),
            Change::SetKeyWindow { days } => self.key_window(*days),
            Change::Suspend { institution } => self.member(*institution, |member| {
                if member.status != InstitutionStatus::Active {
                    return Err(RefusalReason::InstitutionInactive(*institution));
                }
                member.status = InstitutionStatus::Suspended;
                Ok(())
            }),
            Change::Reinstate { institution } => self.member(*institution, |member| {
                member.status = InstitutionStatus::Active;
                if let Some(offence) = member.offence.take() {
                    member.settled = with_settled(&member.settled, offence.set);
                }
                Ok(())
            }),
            Change::Remove { institution } => self.member(*institution, |member| {
                member.status = InstitutionStatus::Removed;
                member.candidate = None;
                Ok(())
            }),
            Change::SetStake { institution, stake } => self.member(*institution, |member| {
                member.stake = *stake;
                Ok(())
            }),
            Change::SetOperatorKeys { institution, operator } => {
                self.check_keys(operator)?;
                self.member(*institution, |member| {
                    member.operator = operator.clone();
                    Ok(())
                })
            }
            Change::SetNodeKey { institution, node_key } => {
                if let Some(key) = node_key {
                    self.check_unused(*key, None)?;
                }
                let has_standby = self.overlay.standby(standby::Key(*institution))?.is_some();
                self.member(*institution, |member| {
                    if node_key.is_none() && (member.candidate.is_some() || has_standby) {
                        return Err(RefusalReason::CandidateWithoutNode(*institution));
                    }
                    member.node_key = *node_key;
                    Ok(())
                })
            }
        }
    }

    fn check_member_is_active(&mut self, code: InstitutionCode) -> Result<(), Stop> {
        match self.overlay.institution(code)?.ok_or(RefusalReason::NoInstitution(code))?.status {
            InstitutionStatus::Active => Ok(()),
            InstitutionStatus::Suspended | InstitutionStatus::Removed => {
                Err(RefusalReason::InstitutionInactive(code).into())
            }
        }
    }

    /// The caller checks that the institution is removed, which an earlier change of the proposal may do.
    fn succession(&mut self, institution: InstitutionCode, successor: InstitutionCode) -> Result<Writes, Stop> {
        self.check_member_is_active(successor)?;
        let (key, state) = (authority::Key::Successor(institution), authority::State::Successor(successor));
        if institution == successor || self.overlay.authority(key)? == Some(&state) {
            return Err(RefusalReason::NoChange.into());
        }
        Ok(vec![(StateKey::Authority(key), StateValue::Authority(Box::new(state)))])
    }

    fn assign_bank_code(&mut self, code: &Alias, institution: InstitutionCode) -> Result<Writes, Stop> {
        if alias::normalised(code.as_str()).as_ref() != Some(code) {
            return Err(RefusalReason::Alias(alias::Refusal::Malformed).into());
        }
        self.check_member_is_active(institution)?;
        if assigned(self.overlay, code)? == Some(institution) {
            return Err(RefusalReason::NoChange.into());
        }
        let (key, state) = (alias::Key::BankCode(alias::digest(code)), alias::State::BankCode(institution));
        Ok(vec![(StateKey::Alias(key), StateValue::Alias(Box::new(state)))])
    }

    fn key_window(&mut self, days: u16) -> Result<Writes, Stop> {
        let present = window(self.overlay)?;
        if !(1..=WINDOW_DAYS_MAX).contains(&days) {
            return Err(RefusalReason::ParameterRefused.into());
        }
        if days == present.days {
            return Err(RefusalReason::NoChange.into());
        }
        let state = payment_order::State::Window(present.changed(days, self.now));
        Ok(vec![(WINDOW, StateValue::PaymentOrder(Box::new(state)))])
    }

    fn reserve_asset_code(&mut self, asset: AssetCode, issuer: Option<InstitutionCode>) -> Result<Writes, Stop> {
        if self.overlay.asset(asset)?.is_some() {
            return Err(RefusalReason::AssetExists(asset).into());
        }
        if let Some(code) = issuer {
            let member = self.overlay.institution(code)?.ok_or(RefusalReason::NoInstitution(code))?;
            if member.status == InstitutionStatus::Removed {
                return Err(RefusalReason::InstitutionInactive(code).into());
            }
        }
        if self.overlay.asset_code(asset)?.and_then(|present| present.issuer) == issuer {
            return Err(RefusalReason::NoChange.into());
        }
        Ok(vec![(StateKey::AssetCode(asset), StateValue::AssetCode(AssetCodeState { version: Version, issuer }))])
    }

    /// An institution that was removed so long ago that another can have its place in the roster.
    fn long_removed(&mut self) -> Result<Option<InstitutionCode>, Stop> {
        let Some(retention) = self.config.removed_institution_retention else { return Ok(None) };
        for (code, member) in self.members()? {
            // A removal under an earlier protocol left no time.
            let removed = self.overlay.last_change(Setting::Status(code))?.map_or(Timestamp::ZERO, |last| last.at);
            if member.status == InstitutionStatus::Removed && self.now.since(removed) >= retention {
                return Ok(Some(code));
            }
        }
        Ok(None)
    }

    /// A change of an institution that has not left; one that changes nothing is refused.
    fn member(
        &mut self,
        code: InstitutionCode,
        change: impl FnOnce(&mut InstitutionState) -> Result<(), RefusalReason>,
    ) -> Result<Writes, Stop> {
        let before = self.overlay.institution(code)?.ok_or(RefusalReason::NoInstitution(code))?.clone();
        if before.status == InstitutionStatus::Removed {
            return Err(RefusalReason::InstitutionInactive(code).into());
        }
        let mut after = before.clone();
        change(&mut after)?;
        if after == before {
            return Err(RefusalReason::NoChange.into());
        }
        Ok(vec![(StateKey::Institution(code), StateValue::Institution(Box::new(after)))])
    }

    fn admission(&mut self, admission: &Admission) -> Result<Writes, Stop> {
        let Admission { institution, name, operator, node_key, candidate, stake } = admission;
        let code = *institution;
        if self.overlay.institution(code)?.is_some() {
            return Err(RefusalReason::InstitutionExists(code).into());
        }
        self.check_keys(operator)?;
        if candidate.is_some() && node_key.is_none() {
            return Err(RefusalReason::CandidateWithoutNode(code).into());
        }
        let vote_key = candidate.map(|candidate| candidate.vote_key);
        for key in node_key.iter().chain(vote_key.iter()) {
            self.check_unused(*key, None)?;
        }
        if vote_key.is_some() && vote_key == *node_key {
            return Err(RefusalReason::KeyInUse(code).into());
        }
        let mut roster = self.roster()?;
        let mut institutions = roster.institutions.into_vec();
        if institutions.len() >= INSTITUTIONS_MAX
            && let Some(removed) = self.long_removed()?
        {
            institutions.retain(|code| *code != removed);
        }
        institutions.push(code);
        institutions.sort_unstable();
        roster.institutions = List::try_from(institutions).map_err(|_| RefusalReason::TooManyInstitutions)?;
        // A candidate approves itself until it says otherwise, as founders do.
        let approvals = candidate.iter().map(|_| code).collect::<Vec<_>>();
        let member = InstitutionState {
            version: Version,
            name: name.clone(),
            operator: operator.clone(),
            node_key: *node_key,
            candidate: *candidate,
            stake: *stake,
            approvals: List::try_from(approvals).unwrap_or_default(),
            status: InstitutionStatus::Active,
            ready: None,
            unjailed: None,
            offence: None,
            settled: List::new(),
        };
        Ok(vec![
            (StateKey::Institution(code), StateValue::Institution(Box::new(member))),
            (StateKey::Roster, StateValue::Roster(roster)),
        ])
    }

    fn other_parameters(&mut self, parameters: &Parameters) -> Result<Writes, Stop> {
        // A change before this one may have set them too.
        let present = self.overlay.parameters()?.ok_or(Stop::Unreadable)?.parameters;
        // Audits look for repeated orders by the retention of the genesis.
        // What would stop the chain could not be taken back.
        let has_epochs = |of: &Parameters| of.epoch_length > 0;
        let is_final = has_epochs(parameters) != has_epochs(&present)
            || parameters.leader_timeout_max < present.leader_timeout_max.min(LEADER_TIMEOUT_MAX_LEAST)
            || parameters.clock_lag_max < present.clock_lag_max.min(CLOCK_LAG_MAX_LEAST);
        if parameters.check().is_err() || is_final || parameters.order_retention != present.order_retention {
            return Err(RefusalReason::ParameterRefused.into());
        }
        if *parameters == present {
            return Err(RefusalReason::NoChange.into());
        }
        let state = ParametersState { version: Version, parameters: *parameters };
        Ok(vec![(StateKey::Parameters, StateValue::Parameters(state))])
    }

    /// Refuses a node, link or vote key that can't be one, or that somebody uses; `own` is an institution that may go on using its
    /// vote key.
    pub(crate) fn check_unused(&mut self, key: PublicKey, own: Option<InstitutionCode>) -> Result<(), Stop> {
        key.check_registrable().map_err(|_| RefusalReason::BadKeys(KeyFault::Unusable))?;
        for (code, member) in self.members()? {
            // Anybody can register any key. A declaration of readiness is signed by it, and so proves possession.
            let counts = own != Some(code) && (member.ready.is_some() || !self.config.vote_keys_need_proof);
            let votes = counts && member.candidate.is_some_and(|candidate| candidate.vote_key == key);
            let links = self.overlay.standby(standby::Key(code))?.is_some_and(|standby| standby.link_key == key);
            if votes || links || member.node_key == Some(key) {
                return Err(RefusalReason::KeyInUse(code).into());
            }
        }
        Ok(())
    }
}

/// The settled sets with one more; if there are too many, the oldest is forgotten.
fn with_settled(settled: &List<Digest, OFFENCES_SETTLED_MAX>, set: Digest) -> List<Digest, OFFENCES_SETTLED_MAX> {
    let forgotten = settled.len().saturating_add(1).saturating_sub(OFFENCES_SETTLED_MAX);
    let newest = settled.iter().skip(forgotten).copied().chain([set]);
    // No more than there may be.
    List::try_from(newest.collect::<Vec<_>>()).unwrap_or_default()
}
