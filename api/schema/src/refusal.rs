//! Receipts' refusals and postings, as the API writes them.

use crate::families;
use crate::number::Whole;
use crate::order::PaidOrder;
use syndic_api_schema_derive::json;
use syndic_types::receipt::{self, Change, Place, RefusalReason};
#[cfg(any(test, feature = "openapi"))]
use utoipa::ToSchema;
#[cfg(any(test, feature = "openapi"))]
use utoipa::openapi::schema::{ObjectBuilder, Type};
#[cfg(any(test, feature = "openapi"))]
use utoipa::openapi::{RefOr, Schema};

/// The name of the reason that an order was paid before.
pub const ORDER_REPEATED: &str = "order_repeated";
/// The name of the reason that the same signers used a reference for another transaction. Nodes give it, not the ledger.
pub const REFERENCE_REUSED: &str = "reference_reused";

/// Why the ledger refused a transaction.
#[json]
pub struct Refusal {
    /// The stable code of the reason, such as `short`; see `docs/reference/refusal-codes.md`.
    #[schema(value_type = RefusalCode)]
    pub code: String,
    /// The zero-based index of the refused instruction.
    pub instruction: u8,
    /// A human-readable reason, with the values involved.
    pub message: String,
    /// For the refusal of a repeat (`order_repeated`, `reference_reused`, `hold_exists`, `idempotency_key_repeated` and
    /// `idempotency_key_conflict`): the earlier transaction.
    pub payment_transaction: Option<String>,
    /// For `order_repeated` in response to a submission: the original payment, if the node still has that transaction.
    pub first_payment: Option<Box<PaidOrder>>,
    /// With `first_payment`, and for any key of protocol 4: which of `payee`, `asset`, `amount`, `end_to_end_id` and
    /// `remittance` differ from the original payment. Empty if the order was repeated unchanged.
    pub differs: Option<Vec<String>>,
}

/// Credit or debit.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
pub enum Direction {
    /// The balance increased.
    Credit,
    /// The balance decreased.
    Debit,
}

/// One debit or credit.
#[json]
pub struct Posting {
    /// The zero-based index of the instruction that caused the posting.
    pub instruction: u8,
    /// The account; absent for the issuer's side of a mint or burn.
    pub account: Option<String>,
    /// The asset.
    pub asset: String,
    /// The amount, in minor units.
    pub amount: Whole,
    /// Credit or debit.
    pub direction: Direction,
    /// The account's balance after the posting, in minor units. For the issuer's side, the asset's supply.
    pub after: Whole,
}

/// The schema of [`Refusal::code`]: an enum of all codes.
#[derive(Debug)]
pub struct RefusalCode;

#[cfg(any(test, feature = "openapi"))]
impl utoipa::PartialSchema for RefusalCode {
    fn schema() -> RefOr<Schema> {
        let codes = RefusalReason::codes().into_iter().map(|kind| kind.code).chain([REFERENCE_REUSED]);
        let description = "Why the ledger refused a transaction. Later versions add codes.";
        ObjectBuilder::new().schema_type(Type::String).enum_values(Some(codes)).description(Some(description)).into()
    }
}

#[cfg(any(test, feature = "openapi"))]
impl ToSchema for RefusalCode {}

impl From<&receipt::Refusal> for Refusal {
    fn from(refusal: &receipt::Refusal) -> Self {
        let payment = match &refusal.reason {
            RefusalReason::OrderRepeated(payment) => Some(payment.transaction.to_string()),
            other => families::first_transaction(other).map(|first| first.to_string()),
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
