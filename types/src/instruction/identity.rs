//! How a single payment claims its identity: with an idempotency key in that form, as its last instruction.

use super::Instruction;
use crate::account::AccountId;
use crate::families::idempotency;
use crate::identity::Identity;
use crate::ids::Actor;

impl Identity {
    /// The instruction that claims it for the payment of the same transaction.
    pub fn claim(self, owner: AccountId) -> Instruction {
        // It has 57 bytes.
        let key = self.to_string().parse().unwrap_or_default();
        idempotency::Instruction::Claim { by: Actor::Account(owner), key }.into()
    }

    /// The owner and the identity that an idempotency key claims from protocol 6 on, if it has that form.
    pub fn of_claim(claim: &idempotency::Instruction) -> Option<(AccountId, Self)> {
        let idempotency::Instruction::Claim { by: Actor::Account(owner), key } = claim else { return None };
        Some((*owner, key.as_str().parse().ok()?))
    }

    /// The same for any instruction.
    pub fn claimed_by(instruction: &Instruction) -> Option<(AccountId, Self)> {
        if let Instruction::Idempotency(claim) = instruction { Self::of_claim(claim) } else { None }
    }

    /// The identity that a transaction claims for an account. The claim is its last instruction.
    pub fn of_transaction(owner: AccountId, instructions: &[Instruction]) -> Option<Self> {
        Self::claimed_by(instructions.last()?).filter(|(claimant, _)| *claimant == owner).map(|(_, identity)| identity)
    }

    /// A transaction's instructions without its claim of an identity.
    pub fn strip(instructions: &[Instruction]) -> &[Instruction] {
        match instructions.split_last() {
            Some((last, rest)) if Self::claimed_by(last).is_some() => rest,
            _ => instructions,
        }
    }
}
