//! What the ledger has paid for the orders of a run, and whether that is what the file says.
//!
//! The order key alone says that an order was paid, not how much and to whom. The journal knows which row the paying
//! transaction was to pay; where it does not, what moved is read from the ledger. So no row is ever reported as paid
//! before that was paid otherwise.

use super::journal::Noted;
use super::orders::Order;
use super::outcome::{Id, Outcome};
use crate::context::AssetBook;
use crate::submission::ordering::Payment;
use crate::terminal::failure::{Exit, Failure};
use futures::StreamExt;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;
use syndic_client::api::families::mandate::COLLECTIONS_QUERY;
use syndic_client::api::order::{ORDERS_QUERY_MAX, OrderQuery, OrderState, OrdersAnswer, OrdersRequest};
use syndic_client::api::routes::ORDERS_QUERY;
use syndic_client::api::transaction::{Direction, TransactionStatus};
use syndic_client::client::Client;
use syndic_types::codec::Text;
use syndic_types::instruction::RUN_LABEL_BYTES_MAX;

/// How many transactions are asked for at once.
const QUESTIONS_AT_ONCE: usize = 32;
/// How many requests for order keys are open at once.
const LOOKUPS_AT_ONCE: usize = 3;
/// How often what is not known is asked for once more at the end.
const LAST_QUESTIONS: usize = 5;
const PAUSE: Duration = Duration::from_secs(1);

/// Everything that asking for payments needs.
pub(crate) struct Payments<'a> {
    pub(crate) client: &'a Client,
    pub(crate) run: &'a Text<RUN_LABEL_BYTES_MAX>,
    pub(crate) noted: &'a Noted,
    pub(crate) assets: &'a AssetBook,
}

impl Payments<'_> {
    /// Those of some orders that were paid, by their place: as the file says, or otherwise.
    pub(crate) async fn find(&self, orders: &[(usize, &Order)]) -> Result<BTreeMap<usize, Outcome>, Failure> {
        let ask = async |chunk: &[(usize, &Order)]| {
            let queries = chunk.iter().map(|(_, order)| OrderQuery {
                payer: order.payer.to_string(),
                run: self.run.to_string(),
                id: order.id.to_string(),
            });
            let route =
                if chunk.iter().any(|(_, order)| order.debit.is_some()) { COLLECTIONS_QUERY } else { ORDERS_QUERY };
            self.client.query(route, &OrdersRequest { orders: queries.collect() }).await
        };
        let mut answers = futures::stream::iter(orders.chunks(ORDERS_QUERY_MAX)).map(ask).buffered(LOOKUPS_AT_ONCE);
        let mut found = BTreeMap::new();
        for chunk in orders.chunks(ORDERS_QUERY_MAX) {
            let Some(answer): Option<OrdersAnswer> = answers.next().await.transpose()? else { break };
            if answer.orders.len() != chunk.len() {
                return Err(Failure::new(Exit::Unreachable, "the node's response does not match the orders requested"));
            }
            let mut by_transaction: BTreeMap<Id, Vec<_>> = BTreeMap::new();
            for (order, state) in chunk.iter().zip(answer.orders).filter(|(_, state)| state.is_paid) {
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
                "already paid in transaction {transaction}, but no node can confirm that the payment matches the file"
            );
            return Outcome::Unknown { transaction: None, detail };
        };
        let wanted = Payment { payee: order.payee, asset: order.asset, amount: order.amount };
        let detail = if payment != wanted {
            let [wanted, paid] = [&wanted, &payment].map(|each| match order.debit {
                Some(_) => each.text(self.assets).replace(" to ", " from "),
                None => each.text(self.assets),
            });
            format!("the file specifies {wanted}, but {paid} was paid")
        } else if is_unchanged == Some(false) {
            "the payment's remittance text or end-to-end id differs from the file".to_owned()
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
    pub(crate) async fn settle(&self, orders: &[Order], outcomes: &mut BTreeMap<usize, Outcome>) {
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
            for (place, found) in answer.unwrap_or_default() {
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
            let detail = "already paid, but no node can confirm that the payment matches the file".to_owned();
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
