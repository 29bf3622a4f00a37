//! Receipts' refusals and postings, as the API writes them.

use super::number::Whole;
use super::transaction::{Direction, Posting, Refusal};
use syndic_types::receipt::{self, Change, Place, RefusalReason};

/// The name of the reason that an order was paid before.
pub const ORDER_REPEATED: &str = "order_repeated";
/// The name of the reason that the same signers used a reference for another transaction. Nodes give it, not the ledger.
pub const REFERENCE_REUSED: &str = "reference_reused";

impl From<&receipt::Refusal> for Refusal {
    fn from(refusal: &receipt::Refusal) -> Self {
        let payment = match &refusal.reason {
            RefusalReason::OrderRepeated(payment) => Some(payment.transaction.to_string()),
            _ => None,
        };
        Self {
            code: refusal.reason.code().to_owned(),
            instruction: refusal.instruction,
            message: refusal.reason.to_string(),
            payment_transaction: payment,
            first_payment: None,
            differs: None,
        }
    }
}

impl Refusal {
    /// A refusal in words that were chosen by whoever knows the decimals of the assets.
    pub fn in_words(refusal: &receipt::Refusal, message: String) -> Self {
        Self { message, ..Self::from(refusal) }
    }
}

impl From<&receipt::Posting> for Posting {
    fn from(posting: &receipt::Posting) -> Self {
        let (direction, amount) = match posting.change {
            Change::Credit(amount) => (Direction::Credit, amount),
            Change::Debit(amount) => (Direction::Debit, amount),
        };
        Self {
            instruction: posting.instruction,
            account: match posting.place {
                Place::Account(account) => Some(account.to_string()),
                Place::Issue => None,
            },
            asset: posting.asset.to_string(),
            amount: Whole(amount.get()),
            direction,
            after: Whole(posting.after.get()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::instruction::PaymentId;
    use syndic_types::transaction::TransactionId;

    #[test]
    fn an_order_that_was_paid_before_names_the_transaction_that_paid_it() {
        let payment = PaymentId { transaction: TransactionId(syndic_types::hash::Digest::ZERO), instruction: 1 };
        let refusal = receipt::Refusal { instruction: 0, reason: RefusalReason::OrderRepeated(payment) };
        let written = Refusal::from(&refusal);
        assert_eq!(written.code, ORDER_REPEATED);
        assert_eq!(written.payment_transaction, Some("0".repeat(64)));
    }
}
