//! How a gateway keeps its books on a private ledger, so that an auditor can read them from `GET /v1/payments`.
//!
//! - the position account holds what was minted to it, plus every settled outgoing line, minus every accepted incoming one;
//! - each of those lines is one payment to or from the position account, whose end-to-end id is the line's UETR;
//! - a proxy account holds exactly the payments to it that are not settled or returned yet.

use super::reason::Reason;
use super::uetr::Uetr;
use std::fmt;
use std::str::FromStr;
use syndic_api_schema::payment_record::PaymentRecord;
use syndic_types::account::AccountId;
use syndic_types::hash::Digest;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::{Actor, DocumentHash, Instruction};

const POSITION_NUMBER: u64 = 9_999_999_999_999_999_901;
const ANCHOR_TOPIC: &str = "private ledger block ";

/// The account that mirrors a bank's interbank position on its private ledger.
pub fn position_account(bank: InstitutionCode) -> AccountId {
    AccountId { institution: bank, number: POSITION_NUMBER.into() }
}

/// The account that holds money which could not be delivered.
pub fn suspense_account(bank: InstitutionCode) -> AccountId {
    syndic_api_schema::bank::suspense_account(bank)
}

/// What a payment means for a bank's position account.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum PositionEntry {
    /// A mint, which adds to the opening balance.
    Funded,
    /// The other bank accepted this outgoing line.
    Settled(Uetr),
    /// This bank accepted this incoming line.
    Received(Uetr),
    /// No gateway made it: for example, a customer paid the account.
    Other,
}

impl PositionEntry {
    /// Classifies a payment of the bank's private ledger; none if it neither debits nor credits the position account.
    pub fn of(bank: InstitutionCode, payment: &PaymentRecord) -> Option<Self> {
        let position = position_account(bank);
        let [from, to] = [&payment.originator, &payment.beneficiary].map(|party| party.as_ref().map(|party| party.0));
        let uetr: Option<Uetr> = payment.end_to_end_id.as_deref().and_then(|id| id.parse().ok());
        match from {
            Some(from) if from == position => Some(uetr.filter(|_| to.is_some()).map_or(Self::Other, Self::Received)),
            _ if to != Some(position) => None,
            None => Some(Self::Funded),
            Some(from) => Some(uetr.filter(|_| from.institution != bank).map_or(Self::Other, Self::Settled)),
        }
    }
}

/// The remittance text of a payment from the suspense account to a proxy account, which makes it a return line:
/// `return REASON UETR PAYEE`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ReturnOrder {
    /// Why the payment goes back.
    pub reason: Reason,
    /// The incoming line that could not be credited.
    pub original: Uetr,
    /// The account for which it was meant.
    pub payee: AccountId,
}

impl fmt::Display for ReturnOrder {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "return {} {} {}", self.reason, self.original, self.payee)
    }
}

impl FromStr for ReturnOrder {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let read = || match *text.split(' ').collect::<Vec<_>>().as_slice() {
            ["return", reason, original, payee] => Some(Self {
                reason: reason.parse().ok()?,
                original: original.parse().ok()?,
                payee: payee.parse().ok()?,
            }),
            _ => None,
        };
        read().ok_or("expected `return REASON UETR PAYEE`")
    }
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
