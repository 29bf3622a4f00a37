//! Delegation: an institution says which candidates its stake elects.
//!
//! - only candidates are approved, each once, in ascending order of their codes; nobody at all is a choice too;
//! - it counts from the next election on: those who validate now stay until their epoch ends.

use crate::execution::{Execution, Stop};
use syndic_types::codec::List;
use syndic_types::institution::{INSTITUTIONS_MAX, InstitutionCode};
use syndic_types::receipt::RefusalReason;

impl Execution<'_, '_> {
    pub(crate) fn delegate(
        &mut self,
        by: InstitutionCode,
        approvals: &List<InstitutionCode, INSTITUTIONS_MAX>,
    ) -> Result<(), Stop> {
        if !approvals.is_sorted_by(|left, right| left < right) {
            return Err(RefusalReason::ApprovalsMalformed.into());
        }
        for approved in approvals {
            let is_candidate = self.overlay.institution(*approved)?.is_some_and(|other| other.candidate.is_some());
            if !is_candidate {
                return Err(RefusalReason::NoCandidate(*approved).into());
            }
        }
        self.change_institution(by, |member| {
            member.approvals = approvals.clone();
            Ok(())
        })
    }
}
