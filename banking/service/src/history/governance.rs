//! Parameters and stakes as they were at an earlier time, worked out from the proposals that were enacted.
//!
//! The ledger forgets old proposals. A value that a forgotten one may have set is unknown.

use crate::failure::Failure;
use crate::state::parameters::parameters;
use std::collections::BTreeMap;
use std::sync::Arc;
use syndic_node_core::chain::members::MemberList;
use syndic_node_core::context::NodeContext;
use syndic_storage::StateSnapshot;
use syndic_types::genesis::Parameters;
use syndic_types::governance::{Change, ProposalNumber};
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::{Timestamp, Weight};
use syndic_types::state::{InstitutionState, InstitutionStatus, ProposalOutcome, ProposalState, StateKey, StateValue};

/// So many numbers are looked at for a page: old proposals are forgotten, and a member can make millions.
pub const NUMBERS_PER_PAGE_MAX: usize = 10_000;

pub fn newest_number(snapshot: &StateSnapshot<'_>) -> Result<u64, Failure> {
    match snapshot.get(&StateKey::Roster)? {
        Some(StateValue::Roster(roster)) => Ok(roster.proposals),
        _ => Err(Failure::failed("the member roster is missing from the state")),
    }
}

pub fn stake_that_counts(member: &InstitutionState) -> Weight {
    if member.status == InstitutionStatus::Active { member.stake } else { Weight::ZERO }
}

/// A point in the history: a block's time, and within a block the number of a proposal.
pub type When = (Timestamp, u64);

/// The value just before a point: `present` if it was never changed, and `first` if it was changed only later.
fn before<T: Copy>(
    changes: &BTreeMap<When, T>,
    when: When,
    present: T,
    first: impl FnOnce() -> Option<T>,
) -> Option<T> {
    match changes.range(..when).next_back() {
        Some((_, value)) => Some(*value),
        None if changes.is_empty() => Some(present),
        None => first(),
    }
}

pub struct History<'a> {
    shared: &'a NodeContext,
    pub members: Arc<MemberList>,
    pub present: Parameters,
    parameters: BTreeMap<When, Parameters>,
    stakes: BTreeMap<InstitutionCode, BTreeMap<When, Weight>>,
    active: BTreeMap<InstitutionCode, BTreeMap<When, bool>>,
    admitted: BTreeMap<InstitutionCode, When>,
    is_complete: bool,
}

impl<'a> History<'a> {
    pub fn read(shared: &'a NodeContext, snapshot: &StateSnapshot<'_>) -> Result<Self, Failure> {
        let newest = newest_number(snapshot)?;
        let members = shared.members.present();
        let present = parameters(shared);
        let (parameters, stakes, active, admitted) = Default::default();
        let mut history = Self { shared, members, present, parameters, stakes, active, admitted, is_complete: false };
        let mut found = 0;
        let mut enacted = BTreeMap::new();
        for number in (1..=newest).rev().take(NUMBERS_PER_PAGE_MAX) {
            let Some(StateValue::Proposal(state)) = snapshot.get(&StateKey::Proposal(ProposalNumber(number)))? else {
                continue;
            };
            found += 1;
            if let ProposalOutcome::Enacted(at) = state.outcome {
                enacted.insert((at, number), state.changes);
            }
        }
        for (when, changes) in enacted {
            changes.iter().for_each(|change| history.add(when, change));
        }
        history.is_complete = found == newest;
        Ok(history)
    }

    fn add(&mut self, when: When, change: &Change) {
        let (stake, is_active) = match change {
            Change::SetParameters(parameters) => {
                self.parameters.insert(when, **parameters);
                return;
            }
            Change::UpdateParameters { from, to } => {
                let earlier =
                    self.parameters.values().next_back().and_then(|earlier| earlier.updated(from, to, |_, _, _| {}));
                self.parameters.insert(when, earlier.unwrap_or(**to));
                return;
            }
            Change::Admit(admission) => (Some(admission.stake), Some(true)),
            Change::SetStake { stake, .. } => (Some(*stake), None),
            Change::Reinstate { .. } => (None, Some(true)),
            Change::Suspend { .. } | Change::Remove { .. } => (None, Some(false)),
            Change::SetNodeKey { .. }
            | Change::SetOperatorKeys { .. }
            | Change::ReserveAssetCode { .. }
            | Change::Succeed { .. }
            | Change::SetKeyWindow { .. }
            | Change::AssignBankCode { .. } => return,
        };
        let Some(code) = change.institution() else { return };
        if matches!(change, Change::Admit(_)) {
            self.admitted.insert(code, when);
        }
        self.stakes.entry(code).or_default().extend(stake.map(|stake| (when, stake)));
        self.active.entry(code).or_default().extend(is_active.map(|is_active| (when, is_active)));
    }

    /// The parameters just before a point in the life of a proposal, if they are known.
    pub fn parameters(&self, when: When, proposal: &ProposalState) -> Option<Parameters> {
        let first =
            || if self.is_complete { Some(self.shared.genesis.parameters) } else { self.epoch_parameters(proposal) };
        before(&self.parameters, when, self.present, first)
    }

    fn epoch_parameters(&self, proposal: &ProposalState) -> Option<Parameters> {
        let store = &self.shared.store;
        let block = store.block(store.transaction_location(&proposal.transaction).ok()??.height).ok()??;
        Some(store.epoch(block.epoch).ok()??.parameters)
    }

    /// The stake that counted for an institution's vote just before a point, if it is known.
    pub fn stake(&self, when: When, code: &InstitutionCode) -> Option<Weight> {
        let was_member = self.admitted.get(code).is_none_or(|admitted| *admitted < when);
        let Some(member) = self.members.get(code).filter(|_| was_member) else { return Some(Weight::ZERO) };
        let (Some(stakes), Some(active)) = (self.stakes.get(code), self.active.get(code)) else {
            return Some(stake_that_counts(member));
        };
        let founder = self.shared.genesis.institution(*code).filter(|_| self.is_complete);
        if !before(active, when, member.status == InstitutionStatus::Active, || founder.map(|_| true))? {
            return Some(Weight::ZERO);
        }
        before(stakes, when, member.stake, || founder.map(|founder| founder.stake))
    }

    /// Whether an open proposal can no longer take effect, because what it names has changed.
    pub fn is_void(&self, number: ProposalNumber, proposal: &ProposalState) -> bool {
        let moment = self.shared.epoch().moment(self.shared.store.head().timestamp);
        self.shared
            .store
            .with_state(|state| syndic_ledger::is_void(state, moment, number, &proposal.changes))
            .unwrap_or(false)
    }

    /// The last proposal that changed the parameters.
    pub fn last_parameter_change(&self) -> Option<u64> {
        self.parameters.keys().next_back().map(|(_, number)| *number)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_value_from_before_the_oldest_known_change_can_be_unknown() {
        let at = |number: u64| (Timestamp::MAX, number);
        let changes = BTreeMap::from([(at(5), 50), (at(7), 70)]);
        assert_eq!(before(&changes, at(7), 70, || None), Some(50));
        assert_eq!(before(&changes, at(5), 70, || Some(10)), Some(10));
        assert_eq!(before(&changes, at(5), 70, || None), None);
        assert_eq!(before(&BTreeMap::new(), at(5), 70, || None), Some(70));
    }
}
