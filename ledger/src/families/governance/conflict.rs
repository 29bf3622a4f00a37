//! Conflicts between proposals: a proposal changes only what it names, and is void if that has changed since it was made.
//!
//! Parameters are compared with the values that the proposal stores. Every other setting records its last change.

use crate::execution::{Execution, Stop};
use syndic_types::codec::{List, Version};
use syndic_types::families::alias;
use syndic_types::governance::{CHANGES_MAX, Change, LastChangeState, ProposalNumber, Setting};
use syndic_types::state::{StateKey, StateValue};

/// What a change names, unless that is the parameters.
pub(super) fn setting_of(change: &Change) -> Option<Setting> {
    match change {
        Change::Admit(admission) => Some(Setting::Status(admission.institution)),
        Change::Suspend { institution } | Change::Reinstate { institution } | Change::Remove { institution } => {
            Some(Setting::Status(*institution))
        }
        Change::SetStake { institution, .. } => Some(Setting::Stake(*institution)),
        Change::SetNodeKey { institution, .. } => Some(Setting::NodeKey(*institution)),
        Change::SetOperatorKeys { institution, .. } => Some(Setting::OperatorKeys(*institution)),
        Change::ReserveAssetCode { asset, .. } => Some(Setting::AssetCode(*asset)),
        Change::Succeed { institution, .. } => Some(Setting::Successor(*institution)),
        Change::AssignBankCode { code, .. } => Some(Setting::BankCode(alias::digest(code))),
        Change::SetKeyWindow { .. } => Some(Setting::KeyWindow),
        Change::SetParameters(_) | Change::UpdateParameters { .. } => None,
    }
}

impl Execution<'_, '_> {
    /// The changes as a new proposal stores them: a whole parameter set names the parameters in which it differs from the
    /// present one, or from the set before it in the same proposal.
    pub(super) fn with_bases(
        &mut self,
        changes: &List<Change, CHANGES_MAX>,
    ) -> Result<List<Change, CHANGES_MAX>, Stop> {
        let mut stored = changes.to_vec();
        let mut base = self.overlay.parameters()?.ok_or(Stop::Unreadable)?.parameters;
        for change in stored.iter_mut().filter(|_| self.config.proposals_detect_conflicts) {
            if let Change::SetParameters(to) = change {
                *change = Change::UpdateParameters { from: Box::new(base), to: to.clone() };
            }
            if let Change::UpdateParameters { from, to } = change {
                base = base.updated(from, to, |_, _, _| {}).unwrap_or(base);
            }
        }
        // As many as there were.
        Ok(List::try_from(stored).unwrap_or_default())
    }

    /// Whether something that an open proposal names has changed since it was made.
    pub(crate) fn is_void(&mut self, number: ProposalNumber, changes: &[Change]) -> Result<bool, Stop> {
        if !self.config.proposals_detect_conflicts {
            return Ok(false);
        }
        let mut parameters = self.overlay.parameters()?.ok_or(Stop::Unreadable)?.parameters;
        for change in changes {
            let is_outdated = match (change, setting_of(change)) {
                (Change::Reinstate { institution }, Some(status)) => {
                    self.has_changed(status, number)? || self.has_changed(Setting::Offence(*institution), number)?
                }
                (_, Some(setting)) => self.has_changed(setting, number)?,
                (Change::UpdateParameters { from, to }, None) => {
                    parameters.updated(from, to, |_, _, _| {}).map(|updated| parameters = updated).is_none()
                }
                // A whole set from an earlier protocol: it does not say which parameters it meant.
                (_, None) => true,
            };
            if is_outdated {
                return Ok(true);
            }
        }
        Ok(false)
    }

    fn has_changed(&mut self, setting: Setting, since: ProposalNumber) -> Result<bool, Stop> {
        Ok(self.overlay.last_change(setting)?.is_some_and(|last| last.newest_proposal >= since))
    }

    /// Voids the open proposals that name a setting.
    pub(crate) fn record_change(&mut self, setting: Setting) -> Result<(), Stop> {
        if self.config.proposals_detect_conflicts {
            let newest_proposal = ProposalNumber(self.roster()?.proposals);
            let last = LastChangeState { version: Version, newest_proposal, at: self.now };
            self.overlay.set(StateKey::LastChange(setting), Some(StateValue::LastChange(last)))?;
        }
        Ok(())
    }
}
