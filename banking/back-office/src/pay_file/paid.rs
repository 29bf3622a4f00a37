//! What the ledger has paid for the orders of a run, and whether that is what the file says.
//!
//! From protocol 4 on, the ledger keeps the details of each payment with its key, so any node can compare a whole file.
//! For an older key, the journal knows which row the paying transaction was to pay, or else a node with history has the
//! postings. So no row is ever reported as paid before that was paid otherwise.

use super::journal::Noted;
use super::orders::Order;
use super::outcome::{Id, Outcome};
use crate::assets::AssetBook;
use crate::failure::Failure;
use crate::ordering::Payment;
use futures::StreamExt;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;
use syndic_client::api::duplicates::spelling::text_digests;
use syndic_client::api::order::{ORDERS_QUERY_MAX, OrderQuery, OrderState};
use syndic_client::api::payment_check::{KEY_CHECKS_MAX, KeyCheck, KeyStatus, KeyToCheck, KnownPayment};
use syndic_client::api::transaction::{Direction, TransactionStatus};
use syndic_client::client::{Client, ClientError};
use syndic_client::tasks::keys::is_unavailable;
use syndic_client::tasks::keys::{order_key, order_states};
use syndic_types::codec::Text;
use syndic_types::instruction::{PaymentId, RUN_LABEL_BYTES_MAX};
use syndic_types::numbers::Amount;

/// How many transactions are asked for at once.
const QUESTIONS_AT_ONCE: usize = 32;
/// How many requests for order keys are open at once.
const LOOKUPS_AT_ONCE: usize = 3;
/// How often what is not known is asked for once more at the end.
const LAST_QUESTIONS: usize = 5;
const PAUSE: Duration = Duration::from_secs(1);
const TEXTS_DIFFER: &str = "the payment's remittance text or end-to-end id differs from the file";

/// Everything that asking for payments needs.
pub struct Payments<'a> {
    pub client: &'a Client,
    pub run: &'a Text<RUN_LABEL_BYTES_MAX>,
    pub noted: &'a Noted,
    pub assets: &'a AssetBook,
}

/// What the ledger knows about the keys of some orders, by the orders' places.
#[derive(Debug, Default)]
pub struct Found {
    /// Those that were paid, as the file says or otherwise, or that a stored file has.
    pub outcomes: BTreeMap<usize, Outcome>,
    /// The payments of those that were paid as the file says.
    pub payments: Vec<(usize, PaymentId)>,
    /// The payments of those that were paid otherwise.
    pub otherwise: BTreeMap<usize, PaymentId>,
    /// Those that a stored file has with other details.
    pub pending_otherwise: BTreeSet<usize>,
}

/// Whether a payment has a row's remittance text in another Unicode form.
fn has_other_form(order: &Order, paid: &KnownPayment) -> bool {
    let mut forms = order.remittance.iter().flat_map(|text| text_digests(text.as_str()));
    forms.any(|form| paid.remittance_digest.as_ref().is_some_and(|digest| digest.0 == form))
}

/// Whether a row and its payment differ only in texts that one of them lacks or has in another Unicode form, as after a
/// change of the file's format.
fn only_lacks_texts(order: &Order, paid: &KnownPayment, differs: &[String]) -> bool {
    let is_lacking = |name: &String| match name.as_str() {
        "end_to_end_id" => order.end_to_end_id.is_none() || paid.end_to_end_id.is_none(),
        // A deposit's text stands for its payee too.
        "remittance" if order.is_deposit() => order.secret().is_none(),
        "remittance" => order.remittance.is_none() || paid.remittance_digest.is_none() || has_other_form(order, paid),
        _ => false,
    };
    !differs.is_empty() && differs.iter().all(is_lacking)
}

impl Payments<'_> {
    /// Looks the keys of some orders up.
    pub async fn find(&self, orders: &[(usize, &Order)]) -> Result<Found, Failure> {
        // The node reads the stored files and approval requests of each payer once for each request that names it.
        let mut orders = orders.to_vec();
        orders.sort_unstable_by_key(|(place, order)| (order.payer, *place));
        let ask = async |chunk: &[(usize, &Order)]| {
            let keys: Vec<KeyToCheck> = chunk.iter().map(|(_, order)| self.key_of(order)).collect();
            self.client.check_keys(&keys, false).await
        };
        let mut answers = futures::stream::iter(orders.chunks(KEY_CHECKS_MAX)).map(ask).buffered(LOOKUPS_AT_ONCE);
        let (mut found, mut undecided, mut last) = (Found::default(), Vec::new(), Id::default());
        for chunk in orders.chunks(KEY_CHECKS_MAX) {
            match answers.next().await {
                Some(Ok(checks)) => {
                    for (placed, check) in chunk.iter().zip(checks) {
                        if !self.take(*placed, &check, &mut last, &mut found) {
                            undecided.push(*placed);
                        }
                    }
                }
                Some(Err(error)) if !is_unavailable(&error) => return Err(error.into()),
                _ => undecided.extend_from_slice(chunk),
            }
        }
        found.payments.sort_unstable();
        undecided.sort_unstable_by_key(|(place, _)| *place);
        found.outcomes.append(&mut self.find_in_history(&undecided).await?);
        Ok(found)
    }

    fn key_of(&self, order: &Order) -> KeyToCheck {
        order_key(order.public_line(self.run), order.debit.is_some().then_some(order.payer))
    }

    /// Notes the check of an order's key, and says whether that decides it. `last` is the transaction id of the order
    /// before, which the lines of a chunk share.
    fn take(&self, (place, order): (usize, &Order), check: &KeyCheck, last: &mut Id, found: &mut Found) -> bool {
        if let Some(id) = check.transaction.as_ref().map(|id| id.0.to_string()).filter(|id| id.as_str() != &**last) {
            *last = id.into();
        }
        let (transaction, height) = (last.clone(), check.height.map(|height| height.0));
        let outcome = match (check.status, &check.first) {
            // The ledger answers for the line of an unfinished all-or-nothing payout when it is sent again.
            (KeyStatus::New, _) | (KeyStatus::Pending, None) => return true,
            (KeyStatus::Same, first) => {
                found.payments.extend(first.as_ref().map(|first| (place, first.payment.0)));
                Outcome::PaidBefore { transaction, height }
            }
            (KeyStatus::Different, Some(first)) if only_lacks_texts(order, first, &check.differs) => {
                found.payments.push((place, first.payment.0));
                Outcome::PaidBefore { transaction, height }
            }
            (KeyStatus::Different, Some(first)) => {
                found.otherwise.insert(place, first.payment.0);
                let payment =
                    Payment { payee: first.counterparty.0, asset: first.asset.0, amount: Amount::new(first.amount.0) };
                let detail = self.difference(order, &payment).unwrap_or_else(|| {
                    let is_payee = check.differs.iter().any(|name| name == "payee");
                    String::from(match is_payee {
                        true => "the collection was credited to another account",
                        false if order.is_deposit() => {
                            "the payment's sealed payee or one of its texts differs from the file"
                        }
                        false => TEXTS_DIFFER,
                    })
                });
                Outcome::PaidOtherwise { transaction, height, payment: Box::new(payment), detail }
            }
            (KeyStatus::Pending, Some(first)) => {
                let (holder, awaited) = match &first.approval {
                    Some(request) => (format!("the approval request {request:?}"), "approval or execution"),
                    None => (format!("the stored file {transaction}"), "approval or its date"),
                };
                let detail = if check.differs.is_empty() || only_lacks_texts(order, first, &check.differs) {
                    format!("in {holder}, which awaits {awaited}")
                } else {
                    found.pending_otherwise.insert(place);
                    format!("{holder} has this order with another {}", check.differs.join(", "))
                };
                Outcome::Pending { detail }
            }
            (KeyStatus::Different, None) | (KeyStatus::DetailsUnknown, _) => return false,
        };
        found.outcomes.insert(place, outcome);
        true
    }

    /// How the parties or the amount of a payment differ from an order's.
    fn difference(&self, order: &Order, payment: &Payment) -> Option<String> {
        let wanted = Payment { payee: order.shown(order.payee), asset: order.asset, amount: order.amount };
        let specified = Payment { payee: order.payee, ..wanted };
        (*payment != wanted).then(|| {
            if order.is_deposit() && payment.payee == wanted.payee {
                let (bank, paid) =
                    (order.payee.institution, self.assets.text(payment.amount.get(), payment.asset.as_str()));
                let wanted = specified.text(self.assets);
                return format!(
                    "the file specifies {wanted}, but {paid} was paid to bank {bank} or one of its customers"
                );
            }
            let [wanted, paid] = [&specified, payment].map(|each| match order.debit {
                Some(_) => each.text(self.assets).replace(" to ", " from "),
                None => each.text(self.assets),
            });
            format!("the file specifies {wanted}, but {paid} was paid")
        })
    }

    /// Those of some order ids and payers that are not paid, by their places in the list.
    pub async fn unpaid(&self, keys: &[(&str, &str)], are_collections: bool) -> Result<Vec<usize>, Failure> {
        let queries: Vec<OrderQuery> = keys.iter().map(|&(id, payer)| self.query(id, payer.to_owned())).collect();
        let states = order_states(self.client, &queries, are_collections).await?;
        Ok(states.iter().enumerate().filter(|(_, state)| !state.is_paid).map(|(place, _)| place).collect())
    }

    /// The state of each order's key.
    pub(super) async fn states(&self, orders: &[(usize, &Order)]) -> Result<Vec<OrderState>, ClientError> {
        let queries: Vec<_> = orders.iter().map(|(_, own)| self.query(own.key_id(), own.payer.to_string())).collect();
        order_states(self.client, &queries, orders.iter().any(|(_, order)| order.debit.is_some())).await
    }

    fn query(&self, id: &str, payer: String) -> OrderQuery {
        OrderQuery { payer, run: self.run.to_string(), id: id.to_owned() }
    }

    /// Those of some orders that were paid, compared with the journal or with the postings of their transactions.
    async fn find_in_history(&self, orders: &[(usize, &Order)]) -> Result<BTreeMap<usize, Outcome>, Failure> {
        let ask = async |chunk: &[(usize, &Order)]| self.states(chunk).await;
        let mut answers = futures::stream::iter(orders.chunks(ORDERS_QUERY_MAX)).map(ask).buffered(LOOKUPS_AT_ONCE);
        let mut found = BTreeMap::new();
        for chunk in orders.chunks(ORDERS_QUERY_MAX) {
            let Some(states) = answers.next().await.transpose()? else { break };
            let mut by_transaction: BTreeMap<Id, Vec<_>> = BTreeMap::new();
            for (order, state) in chunk.iter().zip(states).filter(|(_, state)| state.is_paid) {
                by_transaction
                    .entry(state.transaction.as_deref().unwrap_or_default().into())
                    .or_default()
                    .push((*order, state));
            }
            let judged =
                futures::stream::iter(by_transaction).map(|(transaction, paid)| self.judge_all(transaction, paid));
            let mut judged = judged.buffer_unordered(QUESTIONS_AT_ONCE);
            while let Some(outcomes) = judged.next().await {
                found.extend(outcomes);
            }
        }
        Ok(found)
    }

    /// Compares the orders that one transaction paid. The ledger is asked only if the journal does not vouch for them all.
    async fn judge_all(&self, transaction: Id, paid: Vec<((usize, &Order), OrderState)>) -> Vec<(usize, Outcome)> {
        let is_noted = paid.iter().all(|((_, order), _)| self.noted.is_unchanged(order, &transaction) == Some(true));
        let status = if is_noted { None } else { self.status(&transaction).await };
        let judge = |((place, order), state): ((usize, &Order), OrderState)| {
            (place, self.judge(order, transaction.clone(), &state, status.as_ref()))
        };
        paid.into_iter().map(judge).collect()
    }

    fn judge(&self, order: &Order, transaction: Id, state: &OrderState, status: Option<&TransactionStatus>) -> Outcome {
        let (height, instruction) = (state.height.map(|height| height.0), state.instruction.unwrap_or_default());
        let is_unchanged = self.noted.is_unchanged(order, &transaction);
        if is_unchanged == Some(true) {
            return Outcome::PaidBefore { transaction, height };
        }
        let other_side = if order.debit.is_some() { Direction::Debit } else { Direction::Credit };
        let Some(payment) = status.and_then(|status| Payment::of_side(status, instruction, other_side)) else {
            let detail = format!(
                "already sent in transaction {transaction}, but no node can confirm that the payment matches the file"
            );
            return Outcome::Unknown { transaction: None, detail };
        };
        let detail = if let Some(difference) = self.difference(order, &payment) {
            difference
        } else if order.is_deposit() {
            let detail = format!("already sent in transaction {transaction}, but its sealed payee cannot be compared");
            return Outcome::Unknown { transaction: None, detail };
        } else if is_unchanged == Some(false) {
            TEXTS_DIFFER.to_owned()
        } else {
            return Outcome::PaidBefore { transaction, height };
        };
        Outcome::PaidOtherwise { transaction, height, payment: Box::new(payment), detail }
    }

    /// A transaction's postings, by the first node that has them: one that keeps less has only the order.
    async fn status(&self, transaction: &str) -> Option<TransactionStatus> {
        let present = self.client.node();
        let others = self.client.nodes().iter().map(String::as_str).filter(|node| *node != present);
        for node in std::iter::once(present).chain(others) {
            let answer = self.client.transactions_of(node, vec![transaction.to_owned()], Duration::ZERO).await;
            if let Some(status) =
                answer.into_iter().flat_map(|answer| answer.transactions).find(|status| !status.postings.is_empty())
            {
                return Some(status);
            }
        }
        None
    }

    /// Asks once more for orders whose outcome is not known, and for what was paid where another transaction did it.
    /// What nobody tells is not known in the end. A refusal is one transaction's: that of another machine, or of an
    /// earlier command, may have paid the order since.
    pub async fn settle(&self, orders: &[Order], outcomes: &mut BTreeMap<usize, Outcome>) {
        let is_open = |outcome: &Outcome| !matches!(outcome, Outcome::Paid { .. });
        let mut open: BTreeSet<usize> =
            outcomes.iter().filter(|(_, outcome)| is_open(outcome)).map(|(place, _)| *place).collect();
        for question in 0..LAST_QUESTIONS {
            if open.is_empty() {
                return;
            }
            if question > 0 {
                tokio::time::sleep(PAUSE).await;
            }
            let asked: Vec<(usize, &Order)> =
                open.iter().filter_map(|place| Some((*place, orders.get(*place)?))).collect();
            let answer = self.find(&asked).await;
            if answer.is_ok() {
                // One answer is enough for these.
                open.retain(|place| !matches!(outcomes.get(place), Some(Outcome::Refused { .. })));
            }
            for (place, found) in answer.unwrap_or_default().outcomes {
                let outcome = match outcomes.get(&place) {
                    Some(before) => own(before, found),
                    None => found,
                };
                if !matches!(outcome, Outcome::Unknown { .. }) {
                    open.remove(&place);
                }
                outcomes.insert(place, outcome);
            }
            // This one does not answer, or is behind.
            self.client.use_next_node();
        }
        for place in open {
            let Some(Outcome::PaidBefore { transaction, .. }) = outcomes.get(&place) else { continue };
            let detail = "already sent, but no node can confirm that the payment matches the file".to_owned();
            outcomes.insert(place, Outcome::Unknown { transaction: Some(transaction.clone()), detail });
        }
    }
}

/// What this very command sent is paid now, not before.
fn own(before: &Outcome, found: Outcome) -> Outcome {
    match (before, found) {
        (Outcome::Unknown { transaction: Some(sent), .. }, Outcome::PaidBefore { transaction, height })
            if *sent == transaction =>
        {
            Outcome::Paid { transaction, height }
        }
        (Outcome::Unknown { transaction, .. }, Outcome::Unknown { detail, .. }) => {
            Outcome::Unknown { transaction: transaction.clone(), detail }
        }
        (_, found) => found,
    }
}
