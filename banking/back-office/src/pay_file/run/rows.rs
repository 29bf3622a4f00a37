//! Between the rows of a file and the duplicate check: a row as the check takes it, and the outcome that a finding gives it.

use crate::assets::AssetBook;
use crate::duplicates::{finding, payment_text};
use crate::ordering::Payment;
use crate::pay_file::orders::Order;
use crate::pay_file::outcome::Outcome;
use crate::pay_file::pulls::moved;
use std::collections::BTreeMap;
use syndic_client::api::duplicates::{IntendedPayment, PaymentCheck, PaymentCheckStatus as Status};
use syndic_client::api::text::{AccountText, IdentityText};
use syndic_types::codec::Text;
use syndic_types::instruction::{PaymentId, RUN_LABEL_BYTES_MAX};
use syndic_types::intended::Intended;
use syndic_types::numbers::Amount;

/// The payments of the rows that were paid before, and their details for the result file.
#[derive(Default)]
pub(super) struct EarlierRows {
    pub(super) payments: Vec<(usize, PaymentId)>,
    pub(super) remarks: BTreeMap<usize, String>,
    /// The rows whose payment was returned in full, each with that in words.
    pub(super) undone: BTreeMap<usize, String>,
    pub(super) returned: usize,
    pub(super) recalled: usize,
}

impl EarlierRows {
    /// Adds the rows that were pulled, and moves all rows to their places in the whole file.
    pub(super) fn merge(&mut self, places: &[usize], pulled: Self, pull_places: &[usize]) {
        self.remarks = moved(std::mem::take(&mut self.remarks), places);
        self.remarks.extend(moved(pulled.remarks, pull_places));
        self.undone = moved(std::mem::take(&mut self.undone), places);
        self.undone.extend(moved(pulled.undone, pull_places));
        self.returned += pulled.returned;
        self.recalled += pulled.recalled;
    }
}

/// A row as the duplicate check takes it, without its date.
pub(super) fn row_of(order: &Order, run: &Text<RUN_LABEL_BYTES_MAX>) -> IntendedPayment {
    let mut row = IntendedPayment::from(&Intended::of_line(&order.public_line(run)));
    row.creditor = order.debit.as_ref().map(|_| AccountText(order.payer));
    if let Some(own) = order.declared.as_ref().filter(|own| own.identity.is_some()) {
        row.identity = own.identity.map(IdentityText);
        row.period = own.period().map(str::to_owned);
        // The node must not learn what is sealed.
        row.invoice = own.invoice().filter(|_| !order.is_deposit()).map(str::to_owned);
    }
    row
}

/// The outcome of a row for which another payment stands. It counts as paid only if the parties and the amount are the same.
pub(super) fn outcome_of(order: &Order, check: &PaymentCheck, assets: &AssetBook) -> (Outcome, String) {
    let Some(other) = &check.payment else {
        return (Outcome::PaidBefore { transaction: "".into(), height: None }, finding("it", check, "", assets));
    };
    let text = payment_text(other, assets);
    let outcome = match other.payment.as_ref().map(|id| id.0.transaction.to_string().into()) {
        None => Outcome::Pending { detail: format!("matches {text}") },
        Some(transaction) if !has_other_money(check) && check.status != Status::KeyConflict => {
            Outcome::PaidBefore { transaction, height: None }
        }
        Some(transaction) => {
            let payee = other.payee.as_ref().filter(|_| order.debit.is_none()).unwrap_or(&other.payer).0;
            let payment = Box::new(Payment {
                payee,
                asset: other.asset.0,
                amount: Amount::new(other.amount.unwrap_or_default().0),
            });
            let detail = format!("not paid as the file specifies, because it may be a correction of {text}");
            Outcome::PaidOtherwise { transaction, height: None, payment, detail }
        }
    };
    (outcome, format!("matches {text}"))
}

pub(super) fn has_other_money(check: &PaymentCheck) -> bool {
    check.differs.iter().any(|name| !matches!(name.as_str(), "remittance" | "due"))
}
