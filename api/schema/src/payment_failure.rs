//! Why a payout line or a standing order's payment was not made. Proofs hold this JSON, so it has codes and no message.

use crate::mirror::Written;
use crate::text::DigestText;
use syndic_api_schema_derive::json;
use syndic_types::families::payment::Failure;

/// Why a payment was not made.
#[json]
pub struct PaymentFailure {
    /// `no_account`, `account_closed`, `account_frozen`, `short`, `order_repeated`, `order_pending`, `identity_paid` or
    /// `payment_not_allowed`. A direct debit can also have the code with which its mandate refuses a collection.
    pub code: String,
    /// The account that is missing, closed or frozen.
    pub cause: Option<String>,
    /// The transaction that paid the order, or that opened the payout which may still pay it.
    pub payment_transaction: Option<DigestText>,
}

impl Written<Failure> for PaymentFailure {
    fn of(own: &Failure) -> Self {
        Self::from(*own)
    }
}

impl From<Failure> for PaymentFailure {
    fn from(failure: Failure) -> Self {
        let (cause, transaction) = match failure {
            Failure::NoAccount(account) | Failure::Closed(account) | Failure::Frozen(account) => (Some(account), None),
            Failure::OrderRepeated(first) | Failure::OrderPending(first) | Failure::IdentityPaid(first) => {
                (None, Some(DigestText(first.0)))
            }
            Failure::InsufficientFunds | Failure::NotAllowed | Failure::Mandate(_) => (None, None),
        };
        Self {
            code: failure.code().to_owned(),
            cause: cause.map(|account| account.to_string()),
            payment_transaction: transaction,
        }
    }
}

impl PaymentFailure {
    /// The reason in words.
    pub fn message(&self) -> String {
        let account = self.cause.as_deref().unwrap_or_default();
        let transaction = self.payment_transaction.as_ref().map(|id| id.0.to_string()).unwrap_or_default();
        match self.code.as_str() {
            "no_account" => format!("there is no account {account}"),
            "account_closed" => format!("account {account} is closed"),
            "account_frozen" => format!("account {account}, or its balance of the asset, is frozen"),
            "short" => "insufficient funds".to_owned(),
            "order_repeated" => format!("the order was already paid, in transaction {transaction}"),
            "identity_paid" => format!("its invoice or pay period was already paid, in transaction {transaction}"),
            "order_pending" => {
                format!("the order is part of the unfinished all-or-nothing payout of transaction {transaction}")
            }
            "payment_not_allowed" => {
                "the ledger's rules do not allow the payment, for example because of a pause, an ineligible account, expired \
                 units, a suspended consent, a claw-back or a voucher's transfer limit"
                    .to_owned()
            }
            "no_mandate" => "no mandate has this payer, creditor and reference".to_owned(),
            code if code.starts_with("mandate_") || code.starts_with("collection_") => {
                format!("the mandate does not allow the collection ({code})")
            }
            code => code.to_owned(),
        }
    }
}
