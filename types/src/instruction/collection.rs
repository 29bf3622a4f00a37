//! The direct debit that an instruction makes.

use super::Instruction;
use crate::families::mandate::{self, Collect, MandateId};
use crate::families::payout;

impl Instruction {
    /// The collection that it asks for, by itself or as a line of a payout. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn collection(&self) -> Option<(MandateId, Collect)> {
        if let Self::Payout(own) = self {
            return if let payout::Instruction::Debit(debit) = &**own { Some(debit.collection()) } else { None };
        }
        let Self::Mandate(own) = self else { return None };
        let mandate::Instruction::Mandate(id, mandate::Action::Collect(collect)) = &**own else { return None };
        Some((id.clone(), collect.clone()))
    }
}
