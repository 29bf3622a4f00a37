//! How decisions are recorded: as idempotency keys of the account, so that they last as long as order keys do, and every node
//! has them.
//!
//! "This row is payment X" is two keys in one transaction. The first follows from the row, and from whether X had paid it by
//! then, so the state alone can answer. The second is the first, a colon and the identity of X.

use syndic_api_schema::duplicates::spelling::fold;
use syndic_api_schema::duplicates::{ExistingPayment, IntendedPayment};
use syndic_types::codec::{Encode, Text};
use syndic_types::families::idempotency::{DECISION_PREFIX, IDEMPOTENCY_KEY_BYTES_MAX};
use syndic_types::hash::{self, Context};
use syndic_types::instruction::{Instruction, Order, PaymentId};
use syndic_types::transaction::TransactionId;

/// The text of an idempotency key.
pub type KeyText = Text<IDEMPOTENCY_KEY_BYTES_MAX>;

/// A recorded decision that a row is another payment.
#[derive(Debug, Clone)]
pub struct Decision {
    /// The transaction that recorded it.
    pub transaction: TransactionId,
    /// When that was.
    pub time: u64,
    /// Whether the other payment had been made by then, with the row's parties and amount.
    pub was_paid: bool,
    /// The [`identities`] entry of the other payment; none if the node lacks the history to find that payment.
    pub target: Option<String>,
}

/// The first 13 bytes of a hash, in hexadecimal.
fn short(of: impl Encode) -> String {
    format!("{:.26}", hash::hash_of(Context::Name, &of).to_string())
}

/// The first key of a decision about an undeclared row; none without an order key. It covers the row's parties and amount,
/// so that it does not apply to another payment that gets the same id later.
pub fn row_key(row: &IntendedPayment, was_paid: bool) -> Option<KeyText> {
    let parties = (row.payer.0, row.payee.as_ref().map(|payee| payee.0));
    let details = (parties, row.asset.0, row.amount.map(|amount| amount.0), row.end_to_end_id.as_deref());
    format!("{DECISION_PREFIX}{}", short(("same payment", was_paid, row.key()?, details))).parse().ok()
}

/// The first keys that a decision about a row can have. A new decision uses the first, which for a declared row follows from its
/// identity, and so holds in any run and for any account.
pub fn row_keys(row: &IntendedPayment, was_paid: bool) -> impl Iterator<Item = KeyText> {
    let of_identity = row.declared_identity().and_then(|identity| {
        let details = (row.asset.0, row.amount.map(|amount| amount.0));
        format!("{DECISION_PREFIX}{}", short(("same identity", was_paid, identity, details))).parse().ok()
    });
    of_identity.into_iter().chain(row_key(row, was_paid))
}

/// The key that records when rows of a run were first refused. A node's refusal at submission leaves no other trace.
pub fn refusal_key(run: &str) -> KeyText {
    format!("{DECISION_PREFIX}refused:{}", short(fold(run).as_str())).parse().unwrap_or_default()
}

/// The same for one order that was sent by itself.
pub fn single_refusal_key(order: &Order) -> KeyText {
    format!("{DECISION_PREFIX}refused:{}", short(order)).parse().unwrap_or_default()
}

/// The key that the transaction claims which cancels a stored file to replace it.
pub fn replacement_key(file: PaymentId) -> KeyText {
    format!("{DECISION_PREFIX}replaced:{file}")
        .chars()
        .take(IDEMPOTENCY_KEY_BYTES_MAX)
        .collect::<String>()
        .parse()
        .unwrap_or_default()
}

/// The names of a payment: by its instruction once it is paid, and by what it is known by while it is pending.
pub fn identities(payment: &ExistingPayment) -> impl Iterator<Item = String> {
    let payee = payment.payee.as_ref().map(|payee| payee.0);
    let paid = payment.payment.as_ref().map(|id| short(("paid", id.0, payee)));
    let references = (payment.run.as_deref(), payment.order.as_deref(), payment.end_to_end_id.as_deref());
    paid.into_iter().chain([short(("pending", payment.payer.0, payee, references))])
}

pub(super) fn pays_in_full(payment: &ExistingPayment, row: &IntendedPayment) -> bool {
    payment.was_paid()
        && (&payment.payer, &payment.payee, &payment.asset, payment.amount)
            == (&row.payer, &row.payee, &row.asset, row.amount)
}

/// Both keys of the decision that a row is a payment.
pub(super) fn keys(row: &IntendedPayment, payment: &ExistingPayment) -> Option<[KeyText; 2]> {
    let first = row_keys(row, pays_in_full(payment, row)).next()?;
    let second = format!("{first}:{}", identities(payment).next()?).parse().ok()?;
    Some([first, second])
}

/// The identity that a transaction recorded with a row's key. It is empty if there is none, and then names no payment.
pub fn target(first: &KeyText, instructions: &[Instruction]) -> String {
    let mut all = instructions.iter().filter_map(second_key);
    all.find(|(row, _)| *row == first.as_str()).map(|(_, target)| target.to_owned()).unwrap_or_default()
}

/// The row's key and the payment's identity, if an instruction claims the second key of a decision.
pub fn second_key(instruction: &Instruction) -> Option<(&str, &str)> {
    let Instruction::Idempotency(claim) = instruction else { return None };
    claim.undated_text()?.as_str().rsplit_once(':').filter(|(row, _)| row.starts_with(DECISION_PREFIX))
}
