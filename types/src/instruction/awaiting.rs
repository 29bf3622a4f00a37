//! The instructions inside an approval request. They are stored encoded, so that the type of an instruction is not recursive.

use super::Instruction;
use crate::codec::{self, Bytes, List};
use crate::families::approvals::{INSTRUCTIONS_BYTES_MAX, INSTRUCTIONS_MAX, Terms};

fn can_wait(instructions: &[Instruction]) -> bool {
    !instructions.is_empty() && !instructions.iter().any(|instruction| matches!(instruction, Instruction::Approvals(_)))
}

impl Terms {
    /// Encodes instructions for [`Self::instructions`]; none if there are none, too many or too long, or one concerns an approval
    /// request.
    pub fn encode_instructions(instructions: &[Instruction]) -> Option<Bytes<INSTRUCTIONS_BYTES_MAX>> {
        let list = List::<Instruction, INSTRUCTIONS_MAX>::try_from(instructions.to_vec()).ok()?;
        Bytes::try_from(codec::encode(&list)).ok().filter(|_| can_wait(instructions))
    }

    /// The instructions; none if they are malformed.
    pub fn decoded(&self) -> Option<Vec<Instruction>> {
        let list: List<Instruction, INSTRUCTIONS_MAX> =
            codec::decode(&self.instructions, INSTRUCTIONS_BYTES_MAX).ok()?;
        can_wait(&list).then(|| list.into_vec())
    }
}
