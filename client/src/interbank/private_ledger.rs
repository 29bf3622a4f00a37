//! How a gateway keeps its books on a private ledger, so that an auditor can read them from `GET /v1/payments`.
//!
//! - the position account holds what was minted to it, plus every settled outgoing line, minus every accepted incoming one;
//! - each of those lines is one payment to or from the position account, whose end-to-end id is the line's UETR;
//! - a proxy account holds exactly the payments to it that are not settled or returned yet.

use syndic_types::account::AccountId;
use syndic_types::hash::Digest;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::{Actor, DocumentHash, Instruction};

pub use syndic_api_schema::booked::{PositionEntry, ReturnOrder, position_account};

const ANCHOR_TOPIC: &str = "private ledger block ";

/// The account that holds money which could not be delivered.
pub fn suspense_account(bank: InstitutionCode) -> AccountId {
    syndic_api_schema::bank::suspense_account(bank)
}

/// An attested block of a private ledger, as the bank's settlement account records it on the shared ledger.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Anchor {
    /// The block's height.
    pub height: u64,
    /// The block's digest, which covers all earlier blocks.
    pub block: Digest,
}

impl Anchor {
    /// The `record-put` that anchors it.
    pub fn instruction(self, settlement_account: AccountId) -> Instruction {
        Instruction::RecordPut {
            by: Actor::Account(settlement_account),
            document: DocumentHash::Blake3(*self.block.as_bytes()),
            // At most 41 of the 70 bytes.
            topic: format!("{ANCHOR_TOPIC}{}", self.height).parse().unwrap_or_default(),
            supersedes: None,
        }
    }

    /// The anchor of an instruction, and its author.
    pub fn of(instruction: &Instruction) -> Option<(Actor, Self)> {
        let Instruction::RecordPut { by, document: DocumentHash::Blake3(block), topic, .. } = instruction else {
            return None;
        };
        let height = topic.as_str().strip_prefix(ANCHOR_TOPIC)?.parse().ok()?;
        Some((*by, Self { height, block: Digest::from_bytes(*block) }))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::interbank::Reason;

    #[test]
    fn an_anchor_and_a_return_order_are_read_back() {
        let account = position_account("ABCDEFGH".parse().unwrap());
        let anchor = Anchor { height: u64::MAX, block: Digest::from_bytes([7; 32]) };
        assert_eq!(Anchor::of(&anchor.instruction(account)), Some((Actor::Account(account), anchor)));
        let original = "8a562c67-ca16-48ba-b074-65581be6f011".parse().unwrap();
        let order = ReturnOrder { reason: Reason::AC04, original, payee: account };
        assert_eq!(order.to_string().parse(), Ok(order));
        assert!(format!("{order} and more").parse::<ReturnOrder>().is_err());
    }
}
