//! Sending orders, many at once, until the outcome of each is known.
//!
//! - what was sent is sent again unchanged, to the next node if need be, until it is final;
//! - within one command an order is signed anew only when its transaction has provably expired;
//! - no order is called refused while something that an earlier command sent for it may be executed;
//! - the ledger refuses an order that was paid, by whatever transaction: this is an outcome, not an error. Whether it was
//!   paid as the file says, [`super::paid`] finds out.

use super::journal::{Journal, Noted};
use super::orders::Order;
use crate::clock::{now, valid_for};
use crate::failure::Failure;
use crate::ordering::Payment;
use crate::progress::Progress;
use crate::signing_key::SigningKey;
use futures::StreamExt;
use std::cell::Cell;
use std::collections::BTreeMap;
use std::sync::Mutex;
use std::time::{Duration, Instant};
use syndic_client::api::problem::{Problem, ProblemKind};
use syndic_client::api::refusal::ORDER_REPEATED;
use syndic_client::api::transaction::{Refusal, TransactionState, TransactionStatus};
use syndic_client::client::{Client, ClientError};
use syndic_client::signer::{Signer, sign};
use syndic_client::submission::{VALIDITY_DEFAULT, build, fresh_reference};
use syndic_client::time_text::utc;
use syndic_types::account::AccountId;
use syndic_types::codec::{self, Text};
use syndic_types::genesis::ChainId;
use syndic_types::instruction::RUN_LABEL_BYTES_MAX;
use syndic_types::numbers::Timestamp;
use syndic_types::signature::PublicKey;

/// How many orders go in one request.
pub(crate) const CHUNK_ORDERS: usize = 200;
/// How long one question for outcomes waits.
const WAIT: Duration = Duration::from_secs(2);
/// After so long without an outcome the same transactions are sent again, to the next node.
const RESEND_AFTER: Duration = Duration::from_secs(10);
/// The first pause after a failed request; it doubles up to [`PAUSE_MAX`].
const PAUSE_MIN: Duration = Duration::from_millis(100);
/// The longest pause after a failed request.
const PAUSE_MAX: Duration = Duration::from_secs(3);
/// A block may be dated back, and this machine's clock be ahead: a transaction counts as open for so many milliseconds longer.
const LATE_MAX: u64 = 60_000;

/// What became of an order.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Outcome {
    /// Paid now.
    Paid { transaction: String, height: Option<u64> },
    /// Paid before, by an earlier attempt.
    PaidBefore { transaction: String, height: Option<u64> },
    /// Paid before, but not as the file says now.
    PaidOtherwise { transaction: String, height: Option<u64>, payment: Payment, detail: String },
    /// Not paid.
    Refused { transaction: Option<String>, detail: String },
    /// Not known; giving the command again is safe.
    Unknown { transaction: Option<String>, detail: String },
}

/// Everything that sending needs.
pub(crate) struct Sender<'a> {
    pub(crate) client: &'a Client,
    pub(crate) chain: ChainId,
    pub(crate) run: &'a Text<RUN_LABEL_BYTES_MAX>,
    pub(crate) signers: &'a BTreeMap<AccountId, Vec<SigningKey>>,
    pub(crate) journal: &'a Mutex<Journal>,
    /// What earlier commands sent.
    pub(crate) noted: &'a Noted,
    pub(crate) progress: &'a Progress,
    /// How long may pass without any outcome.
    pub(crate) patience: Duration,
    /// How many orders may be on their way at once.
    pub(crate) in_flight: usize,
}

/// An order on its way.
struct Item<'a> {
    place: usize,
    order: &'a Order,
    /// The signed transaction and its id; none if it has to be signed.
    signed: Option<(Vec<u8>, String)>,
    /// All ids that were sent for it.
    own: Vec<String>,
    /// Since when the node has it.
    accepted: Option<Instant>,
    /// Whether some node may have it: it took it, or its answer was lost.
    may_be_queued: bool,
    outcome: Option<Outcome>,
}

impl Sender<'_> {
    /// Sends the orders at the given places; gives the outcome of each by its place.
    pub(crate) async fn send(&self, orders: &[(usize, &Order)]) -> Result<BTreeMap<usize, Outcome>, Failure> {
        let chunks = orders.chunks(CHUNK_ORDERS).enumerate();
        let any_progress = Cell::new(Instant::now());
        let send = |(number, chunk)| self.send_chunk(number, chunk, &any_progress);
        let mut answers = futures::stream::iter(chunks).map(send).buffer_unordered(self.workers());
        let mut outcomes = BTreeMap::new();
        while let Some(chunk) = answers.next().await {
            outcomes.extend(chunk?);
        }
        Ok(outcomes)
    }

    /// `any_progress` is when an order of any chunk last had its outcome.
    async fn send_chunk(
        &self,
        number: usize,
        orders: &[(usize, &Order)],
        any_progress: &Cell<Instant>,
    ) -> Result<Vec<(usize, Outcome)>, Failure> {
        let mut items: Vec<Item<'_>> = orders
            .iter()
            .map(|(place, order)| Item {
                place: *place,
                order,
                signed: None,
                own: Vec::new(),
                accepted: None,
                may_be_queued: false,
                outcome: None,
            })
            .collect();
        let mut node = number;
        let mut pause = PAUSE_MIN;
        let mut last_progress = Instant::now();
        let mut last_trouble = String::from("timed out waiting for the outcome");
        if number >= self.workers() && any_progress.get().elapsed() > self.patience {
            give_up(&mut items, "not sent: earlier orders timed out");
        }
        while undecided(&items) > 0 {
            let before = undecided(&items);
            let result = match self.sign_missing(&mut items) {
                Ok(()) => self.exchange(self.client.node_at(node), &mut items).await,
                Err(failure) => return Err(failure),
            };
            let decided = before.saturating_sub(undecided(&items));
            self.progress.advance(u64::try_from(decided).unwrap_or_default());
            if decided > 0 {
                (pause, last_progress) = (PAUSE_MIN, Instant::now());
                any_progress.set(last_progress);
            }
            if undecided(&items) == 0 {
                break;
            }
            if last_progress.elapsed() > self.patience {
                give_up(&mut items, &last_trouble);
                break;
            }
            if let Err(trouble) = result {
                // One that says "try later" for long may be cut off from the others.
                if trouble.is_nodes || pause == PAUSE_MAX {
                    node = node.wrapping_add(1);
                    items.iter_mut().for_each(|item| item.accepted = None);
                }
                last_trouble = trouble.reason;
                tokio::time::sleep(pause).await;
                pause = pause.saturating_mul(2).min(PAUSE_MAX);
            } else if resend_overdue(&mut items) {
                node = node.wrapping_add(1);
            }
        }
        self.close_refused(&mut items)?;
        Ok(items.into_iter().filter_map(|item| Some((item.place, item.outcome?))).collect())
    }

    fn workers(&self) -> usize {
        self.in_flight.div_ceil(CHUNK_ORDERS).max(1)
    }

    /// Notes what was refused, so that the next command does not wait for it. What an earlier one sent may still pay the order.
    fn close_refused(&self, items: &mut [Item<'_>]) -> Result<(), Failure> {
        let mut refused = Vec::new();
        for item in items {
            let Some(Outcome::Refused { detail, .. }) = &item.outcome else { continue };
            refused.extend(item.id().map(|id| (item.order, id)));
            let until = self.noted.open_until(item.order).saturating_add(LATE_MAX);
            if now() < until {
                let detail = format!(
                    "{detail}; however, a transaction sent by an earlier attempt may still pay this order until {}",
                    utc(until)
                );
                item.outcome = Some(Outcome::Unknown { transaction: None, detail });
            }
        }
        self.note(&refused, Timestamp::ZERO)
    }

    fn note(&self, sendings: &[(&Order, String)], until: Timestamp) -> Result<(), Failure> {
        if sendings.is_empty() {
            return Ok(());
        }
        self.journal
            .lock()
            .map_err(|_| Failure::usage("the journal is unusable after an earlier failure"))?
            .note(sendings, until)
    }

    /// Signs what is to be sent, and notes it in the journal before it leaves.
    fn sign_missing(&self, items: &mut [Item<'_>]) -> Result<(), Failure> {
        let (mut noted, valid_until) = (Vec::new(), valid_for(VALIDITY_DEFAULT));
        for item in items.iter_mut().filter(|item| item.outcome.is_none() && item.signed.is_none()) {
            let keys = self.signers.get(&item.order.payer).map(Vec::as_slice).unwrap_or_default();
            let signers: Vec<&dyn Signer> = keys.iter().map(|key| key as &dyn Signer).collect();
            let public: Vec<PublicKey> = keys.iter().map(SigningKey::public).collect();
            let instructions = vec![item.order.instruction(self.run)];
            let content = build(self.chain, instructions, &public, fresh_reference(valid_until), valid_until)
                .map_err(|error| Failure::usage(format!("order {}: {error}", item.order.id)))?;
            let signed = sign(content, &signers).map_err(Failure::usage)?;
            let id = signed.content.id().to_string();
            item.own.push(id.clone());
            item.signed = Some((codec::encode(&signed), id.clone()));
            item.accepted = None;
            noted.push((item.order, id));
        }
        self.note(&noted, valid_until)
    }

    /// Hands in what the node does not have, and asks for what it has.
    async fn exchange(&self, node: &str, items: &mut [Item<'_>]) -> Result<(), Trouble> {
        let unsent: Vec<usize> = places(items, |item| item.accepted.is_none());
        let bodies: Vec<Vec<u8>> =
            unsent.iter().filter_map(|place| Some(items.get(*place)?.signed.as_ref()?.0.clone())).collect();
        let mut trouble = None;
        if !bodies.is_empty() {
            let answer = self.client.send_batch_to(node, &bodies).await;
            if answer.as_ref().is_err_and(|error| !matches!(error, ClientError::Unreachable { .. })) {
                for place in &unsent {
                    items.get_mut(*place).into_iter().for_each(|item| item.may_be_queued = true);
                }
            }
            let answer = answer?;
            if answer.items.len() != bodies.len() {
                return Err(Trouble {
                    is_nodes: true,
                    reason: "the node's response does not match the transactions sent".to_owned(),
                });
            }
            for (place, found) in unsent.iter().zip(answer.items) {
                let Some(item) = items.get_mut(*place) else { continue };
                match found.problem {
                    None => item.accept(),
                    Some(problem) => trouble = item.judge(problem).or(trouble),
                }
            }
        }
        let asked = places(items, |item| item.accepted.is_some());
        let ids: Vec<String> =
            asked.iter().filter_map(|place| Some(items.get(*place)?.signed.as_ref()?.1.clone())).collect();
        if !ids.is_empty() {
            let answer = self.client.transactions_of(node, ids, WAIT).await?;
            let by_id: BTreeMap<String, TransactionStatus> =
                answer.transactions.into_iter().map(|status| (status.id.clone(), status)).collect();
            for place in asked {
                let Some(item) = items.get_mut(place) else { continue };
                let status = item.signed.as_ref().and_then(|(_, id)| by_id.get(id)).cloned();
                status.into_iter().for_each(|status| item.learn(status));
            }
        }
        if trouble.is_none() && items.iter().any(|item| item.outcome.is_none() && item.signed.is_none()) {
            // What is signed anew without a pause expires again at once, where this machine's clock is behind.
            let reason = "a transaction expired before it was executed: check this machine's clock".to_owned();
            trouble = Some(Trouble { is_nodes: false, reason });
        }
        trouble.map_or(Ok(()), Err)
    }
}

/// Why an exchange has to be repeated.
struct Trouble {
    /// Whether another node may do better.
    is_nodes: bool,
    reason: String,
}

impl From<ClientError> for Trouble {
    fn from(error: ClientError) -> Self {
        Self { is_nodes: true, reason: error.to_string() }
    }
}

impl Item<'_> {
    fn accept(&mut self) {
        self.accepted = Some(Instant::now());
        self.may_be_queued = true;
    }

    fn id(&self) -> Option<String> {
        self.own.last().cloned()
    }

    /// Takes in why the node did not take it.
    fn judge(&mut self, problem: Problem) -> Option<Trouble> {
        match (problem.code, problem.refusal) {
            (ProblemKind::TryLater | ProblemKind::NotReady | ProblemKind::Failed, _) => {
                return Some(Trouble { is_nodes: problem.code != ProblemKind::TryLater, reason: problem.detail });
            }
            // The node knows the id, or its time is over: the outcome can be asked for.
            (ProblemKind::Duplicate | ProblemKind::Expired, _) => self.accepted = Some(Instant::now()),
            (ProblemKind::RefusedDryRun, Some(refusal)) if refusal.code == ORDER_REPEATED => {
                self.repeated(&refusal, None)
            }
            // An earlier sending may be on its way into a block, and be the reason of this refusal.
            // Nor is another refusal an outcome: it is one node's word against what another may have taken.
            (_, _) if self.may_be_queued => self.accepted = Some(Instant::now()),
            _ => self.outcome = Some(Outcome::Refused { transaction: None, detail: problem.detail }),
        }
        None
    }

    /// Takes in what became of it.
    fn learn(&mut self, status: TransactionStatus) {
        let height = status.height.map(|height| height.0);
        match (status.state, status.refusal) {
            (TransactionState::Applied, _) => self.outcome = Some(Outcome::Paid { transaction: status.id, height }),
            (TransactionState::Refused, Some(refusal)) if refusal.code == ORDER_REPEATED => {
                self.repeated(&refusal, height)
            }
            (TransactionState::Refused, refusal) => {
                let detail = refusal.map_or_else(|| "refused by the ledger".to_owned(), |refusal| refusal.message);
                self.outcome = Some(Outcome::Refused { transaction: Some(status.id), detail });
            }
            // Provably never executed: what is signed next, nobody has yet.
            (TransactionState::Expired, _) => (self.signed, self.may_be_queued) = (None, false),
            (TransactionState::Unknown, _) => {}
        }
    }

    /// The order was paid by another transaction: by an earlier one of this very command, or before it.
    fn repeated(&mut self, refusal: &Refusal, height: Option<u64>) {
        let transaction = refusal.payment_transaction.clone().unwrap_or_default();
        self.outcome = Some(if self.own.contains(&transaction) {
            Outcome::Paid { transaction, height }
        } else {
            Outcome::PaidBefore { transaction, height: None }
        });
    }
}

fn places(items: &[Item<'_>], is_wanted: impl Fn(&Item<'_>) -> bool) -> Vec<usize> {
    let open = items.iter().enumerate().filter(|(_, item)| item.outcome.is_none() && item.signed.is_some());
    open.filter(|(_, item)| is_wanted(item)).map(|(place, _)| place).collect()
}

fn undecided(items: &[Item<'_>]) -> usize {
    items.iter().filter(|item| item.outcome.is_none()).count()
}

/// Marks what the node has had for long to be sent again; says whether there was any.
fn resend_overdue(items: &mut [Item<'_>]) -> bool {
    let mut is_any = false;
    for item in items.iter_mut().filter(|item| item.outcome.is_none()) {
        if item.accepted.is_some_and(|since| since.elapsed() > RESEND_AFTER) {
            item.accepted = None;
            is_any = true;
        }
    }
    is_any
}

fn give_up(items: &mut [Item<'_>], reason: &str) {
    for item in items.iter_mut().filter(|item| item.outcome.is_none()) {
        item.outcome = Some(Outcome::Unknown { transaction: item.id(), detail: reason.to_owned() });
    }
}

#[cfg(test)]
mod tests;
