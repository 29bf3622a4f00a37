//! What became of an order.

use crate::ordering::Payment;
use std::rc::Rc;
use syndic_client::api::payment_failure::PaymentFailure;
use syndic_client::api::refusal::ORDER_REPEATED;

/// The code of the refusal of an order that an all-or-nothing payout may still pay.
pub(crate) const ORDER_PENDING: &str = "order_pending";

/// The code of the command's own refusal of a row that a person has cancelled.
pub const CANCELLED: &str = "order_cancelled";

/// A transaction id, which all lines of a chunk share.
pub type Id = Rc<str>;

/// What became of an order.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Outcome {
    /// Paid now.
    Paid { transaction: Id, height: Option<u64> },
    /// Paid before, by an earlier attempt.
    PaidBefore { transaction: Id, height: Option<u64> },
    /// Paid before, but not as the file says now.
    PaidOtherwise { transaction: Id, height: Option<u64>, payment: Box<Payment>, detail: String },
    /// Not paid yet: it is in a stored file that awaits approval or its date.
    Pending { detail: String },
    /// Debited on a private ledger, and not yet settled with the payee's bank or returned.
    InTransit { transaction: Id, height: Option<u64>, detail: String },
    /// Debited on a private ledger, and returned with this ISO 20022 reason code instead of being settled.
    Returned { transaction: Id, height: Option<u64>, detail: String, code: Box<str> },
    /// Not paid, with the ledger's code if the ledger refused it.
    Refused { transaction: Option<Id>, detail: String, code: Option<Box<str>> },
    /// Not known; giving the command again is safe.
    Unknown { transaction: Option<Id>, detail: String },
}

impl Outcome {
    /// That of a payout line that its transaction did not pay.
    pub fn of_line(failure: &PaymentFailure, transaction: Option<Id>) -> Self {
        match (failure.code.as_str(), &failure.payment_transaction) {
            (ORDER_REPEATED, Some(first)) => Self::PaidBefore { transaction: first.0.to_string().into(), height: None },
            (ORDER_PENDING, _) => Self::Unknown { transaction: None, detail: failure.message() },
            (code, _) => Self::Refused { transaction, detail: failure.message(), code: Some(code.into()) },
        }
    }

    /// The transaction and its height, if the order was paid as the file says.
    pub fn paid(&self) -> Option<(Id, Option<u64>)> {
        match self {
            Self::Paid { transaction, height } | Self::PaidBefore { transaction, height } => {
                Some((transaction.clone(), *height))
            }
            _ => None,
        }
    }

    /// A refusal that is the command's own.
    pub const fn not_sent(detail: String) -> Self {
        Self::Refused { transaction: None, detail, code: None }
    }
}
