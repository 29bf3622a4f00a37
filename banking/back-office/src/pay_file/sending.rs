//! Sending orders, many at once, until the outcome of each is known.
//!
//! - what was sent is sent again unchanged, to the next node if need be, until it is final;
//! - within one command an order is signed anew only when its transaction has provably expired;
//! - no order is called refused while something that an earlier command sent for it may be executed;
//! - the ledger refuses an order that was paid, by whatever transaction: this is an outcome, not an error. Whether it was
//!   paid as the file says, [`super::paid`] finds out.

use super::journal::{Journal, Noted};
use super::orders::Order;
use super::outcome::{Id, ORDER_PENDING, Outcome};
use crate::clock::{now, valid_for};
use crate::failure::Failure;
use crate::feedback::Progress;
use crate::signing_key::SigningKey;
use futures::StreamExt;
use std::cell::Cell;
use std::collections::BTreeMap;
use std::sync::Mutex;
use std::time::{Duration, Instant};
use syndic_client::api::families::EventDetail;
use syndic_client::api::families::payout::EventJson;
use syndic_client::api::payment_failure::PaymentFailure;
use syndic_client::api::problem::{Problem, ProblemKind};
use syndic_client::api::refusal::ORDER_REPEATED;
use syndic_client::api::transaction::{Refusal, TransactionState, TransactionStatus};
use syndic_client::client::{Client, ClientError};
use syndic_client::signer::{Signer, sign};
use syndic_client::submission::{VALIDITY_DEFAULT, build, fresh_reference};
use syndic_client::time_text::utc;
use syndic_types::account::AccountId;
use syndic_types::codec::{self, Text};
use syndic_types::families::payout;
use syndic_types::genesis::ChainId;
use syndic_types::instruction::{Instruction, RUN_LABEL_BYTES_MAX};
use syndic_types::numbers::Timestamp;
use syndic_types::signature::PublicKey;

/// How many orders go in one request.
pub const CHUNK_ORDERS: usize = 200;
/// The code of the refusal of a chunk that was accepted before.
const CHUNK_REPEATED: &str = "payout_chunk_repeated";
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

/// Everything that sending needs.
#[derive(Clone, Copy)]
pub struct Sender<'a> {
    pub client: &'a Client,
    pub chain: ChainId,
    pub run: &'a Text<RUN_LABEL_BYTES_MAX>,
    pub signers: &'a BTreeMap<AccountId, Vec<SigningKey>>,
    pub journal: &'a Mutex<Journal>,
    /// What earlier commands sent.
    pub noted: &'a Noted,
    pub progress: &'a Progress,
    /// How long may pass without any outcome.
    pub patience: Duration,
    /// How many orders may be on their way at once.
    pub in_flight: usize,
}

/// An order with its place in the file's orders.
pub type Placed<'a> = (usize, &'a Order);

/// What one transaction carries.
pub(crate) enum Parcel<'a> {
    /// One order, signed by its payer.
    Single(&'a Placed<'a>),
    /// Instructions about a payout, signed by this payer.
    Control(AccountId, Vec<Instruction>),
    /// The lines of a payout's chunk, signed by a key that has no rights.
    Chunk(payout::Chunk, &'a [Placed<'a>], &'a SigningKey),
}

impl<'a> Parcel<'a> {
    /// The orders that are paid if it is applied.
    fn orders(&self) -> &'a [Placed<'a>] {
        match *self {
            Self::Single(order) => std::slice::from_ref(order),
            Self::Chunk(payout::Chunk { step: payout::Step::Stage, .. }, ..) | Self::Control(..) => &[],
            Self::Chunk(_, orders, _) => orders,
        }
    }

    /// How many orders it counts as, for progress.
    const fn size(&self) -> usize {
        match self {
            Self::Single(_) => 1,
            Self::Control(..) => 0,
            Self::Chunk(_, orders, _) => orders.len(),
        }
    }
}

/// What became of a parcel.
pub(crate) struct Delivered {
    pub outcome: Outcome,
    /// The instruction at fault, if the ledger refused it.
    pub(crate) refused_at: Option<u8>,
    /// What became of each order that it was to pay, by its place.
    pub orders: Vec<(usize, Outcome)>,
}

/// A parcel on its way.
struct Item<'a> {
    parcel: &'a Parcel<'a>,
    /// The signed transaction and its id; none if it has to be signed.
    signed: Option<(Vec<u8>, String)>,
    /// All ids that were sent for it.
    own: Vec<String>,
    /// Since when the node has it.
    accepted: Option<Instant>,
    /// Whether some node may have it: it took it, or its answer was lost.
    may_be_queued: bool,
    outcome: Option<Outcome>,
    refused_at: Option<u8>,
    /// The lines that were not paid though the transaction was applied, by their instruction.
    failed_lines: Vec<(u8, PaymentFailure)>,
}

impl Sender<'_> {
    /// Sends orders, a transaction each; gives the outcome of each by its place.
    pub async fn send(&self, orders: &[Placed<'_>]) -> Result<BTreeMap<usize, Outcome>, Failure> {
        let (parcels, mut outcomes): (Vec<_>, _) = (orders.iter().map(Parcel::Single).collect(), BTreeMap::new());
        self.deliver(&parcels, CHUNK_ORDERS, |_, delivered| outcomes.extend(delivered.orders)).await?;
        Ok(outcomes)
    }

    /// Sends each stage when the one before it is final. Stops at an unknown outcome, on which later orders may depend.
    pub async fn send_stages(&self, stages: &[&[Placed<'_>]]) -> Result<BTreeMap<usize, Outcome>, Failure> {
        let (mut outcomes, mut stages) = (BTreeMap::new(), stages.iter());
        for stage in stages.by_ref() {
            let own = self.send(stage).await?;
            let is_open = own.values().any(|outcome| matches!(outcome, Outcome::Unknown { .. }));
            outcomes.extend(own);
            if is_open {
                break;
            }
        }
        let detail = "not sent: the outcome of an earlier order is unknown".to_owned();
        let unsent = Outcome::Unknown { transaction: None, detail };
        outcomes.extend(stages.copied().flatten().map(|(place, _)| (*place, unsent.clone())));
        Ok(outcomes)
    }

    /// Sends parcels, so many in one request, and gives `take` what became of each, with its place among them.
    pub(crate) async fn deliver(
        &self,
        parcels: &[Parcel<'_>],
        per_request: usize,
        mut take: impl FnMut(usize, Delivered),
    ) -> Result<(), Failure> {
        let size = parcels.first().map_or(1, Parcel::size).max(1);
        let per_request = per_request.min(self.in_flight / size).max(1);
        let (workers, any_progress) = (self.in_flight.div_ceil(per_request * size).max(1), Cell::new(Instant::now()));
        let send = async |(number, some)| (number, self.send_chunk((number, workers), some, &any_progress).await);
        let mut answers =
            futures::stream::iter(parcels.chunks(per_request).enumerate()).map(send).buffer_unordered(workers);
        while let Some((number, delivered)) = answers.next().await {
            (number * per_request..).zip(delivered?).for_each(|(place, delivered)| take(place, delivered));
        }
        Ok(())
    }

    /// `any_progress` is when an order of any chunk last had its outcome.
    async fn send_chunk(
        &self,
        (number, workers): (usize, usize),
        parcels: &[Parcel<'_>],
        any_progress: &Cell<Instant>,
    ) -> Result<Vec<Delivered>, Failure> {
        let mut items: Vec<Item<'_>> = parcels.iter().map(Item::new).collect();
        let mut node = number;
        let mut pause = PAUSE_MIN;
        let mut last_progress = Instant::now();
        let mut last_trouble = String::from("timed out waiting for the outcome");
        if number >= workers && any_progress.get().elapsed() > self.patience {
            give_up(&mut items, "not sent: earlier orders timed out");
        }
        while undecided(&items) > 0 {
            let (before, orders_before) = (undecided(&items), undecided_orders(&items));
            let result = match self.sign_missing(&mut items) {
                Ok(()) => self.exchange(self.client.node_at(node), &mut items).await,
                Err(failure) => return Err(failure),
            };
            let decided = before.saturating_sub(undecided(&items));
            self.progress.advance(orders_before.saturating_sub(undecided_orders(&items)) as u64);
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
        self.close(items)
    }

    /// Notes what was refused, so that the next command does not wait for it. What an earlier one sent may still pay the order.
    fn close(&self, items: Vec<Item<'_>>) -> Result<Vec<Delivered>, Failure> {
        let (mut refused, mut delivered) = (Vec::new(), Vec::new());
        for item in items {
            let outcome = item.outcome.clone().unwrap_or(Outcome::Unknown { transaction: None, detail: String::new() });
            let mut orders = Vec::new();
            for (instruction, (place, order)) in (1..u8::MAX).zip(item.parcel.orders()) {
                let failure = item.failed_lines.iter().find(|(line, _)| *line == instruction);
                let mut own =
                    failure.map_or_else(|| outcome.clone(), |(_, failure)| Outcome::of_line(failure, item.id()));
                if let Outcome::Refused { detail, .. } = &own {
                    refused.extend(item.id().map(|id| (*order, id.to_string())));
                    let until = self.noted.open_until(order).saturating_add(LATE_MAX);
                    if now() < until {
                        let detail = format!(
                            "{detail}; however, a transaction sent by an earlier attempt may still pay this order until {}",
                            utc(until)
                        );
                        own = Outcome::Unknown { transaction: None, detail };
                    }
                }
                orders.push((*place, own));
            }
            delivered.push(Delivered { outcome, refused_at: item.refused_at, orders });
        }
        self.note(&refused, Timestamp::ZERO).map(|()| delivered)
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
            let keys_of = |payer| self.signers.get(payer).map(Vec::as_slice).unwrap_or_default();
            let (keys, instructions) = match item.parcel {
                Parcel::Single((_, order)) => (keys_of(&order.payer), order.instructions(self.run)?),
                Parcel::Control(payer, instructions) => (keys_of(payer), instructions.clone()),
                Parcel::Chunk(chunk, orders, key) => {
                    let lines = orders.iter().map(|(_, order)| payout::Instruction::Line(order.payout_line(self.run)));
                    let identities = Vec::from_iter(orders.iter().filter_map(|(_, order)| order.identity()));
                    let first =
                        payout::Instruction::running(chunk.clone(), identities.try_into().map_err(Failure::usage)?);
                    let all = std::iter::once(first).chain(lines);
                    (std::slice::from_ref(*key), all.map(Instruction::from).collect())
                }
            };
            let signers: Vec<&dyn Signer> = keys.iter().map(|key| key as &dyn Signer).collect();
            let public: Vec<PublicKey> = keys.iter().map(SigningKey::public).collect();
            let content = build(self.chain, instructions, &public, fresh_reference(valid_until), valid_until)
                .map_err(Failure::usage)?;
            let signed = sign(content, &signers).map_err(Failure::usage)?;
            let id = signed.content.id().to_string();
            item.own.push(id.clone());
            item.signed = Some((codec::encode(&signed), id.clone()));
            item.accepted = None;
            noted.extend(item.parcel.orders().iter().map(|(_, order)| (*order, id.clone())));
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
            let answer = self.client.outcomes_of(node, ids, WAIT).await?;
            let mut by_id: BTreeMap<String, TransactionStatus> =
                answer.transactions.into_iter().map(|status| (status.id.clone(), status)).collect();
            for place in asked {
                let Some(item) = items.get_mut(place) else { continue };
                let status = item.signed.as_ref().and_then(|(_, id)| by_id.remove(id));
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

impl<'a> Item<'a> {
    fn new(parcel: &'a Parcel<'a>) -> Self {
        let (own, failed_lines) = (Vec::new(), Vec::new());
        Self {
            parcel,
            signed: None,
            own,
            accepted: None,
            may_be_queued: false,
            outcome: None,
            refused_at: None,
            failed_lines,
        }
    }

    fn accept(&mut self) {
        self.accepted = Some(Instant::now());
        self.may_be_queued = true;
    }

    fn id(&self) -> Option<Id> {
        self.own.last().map(|id| id.as_str().into())
    }

    /// Takes in why the node did not take it.
    fn judge(&mut self, problem: Problem) -> Option<Trouble> {
        match (problem.code, problem.refusal) {
            (ProblemKind::TryLater | ProblemKind::NotReady | ProblemKind::Failed, _) => {
                return Some(Trouble { is_nodes: problem.code != ProblemKind::TryLater, reason: problem.detail });
            }
            // This node has not executed the step before yet.
            (_, Some(refusal)) if ["no_payout", "payout_not_committed"].contains(&refusal.code.as_str()) => {
                return Some(Trouble { is_nodes: false, reason: problem.detail });
            }
            // The node knows the id, or its time is over: the outcome can be asked for.
            (ProblemKind::Duplicate | ProblemKind::Expired, _) => self.accepted = Some(Instant::now()),
            (ProblemKind::RefusedDryRun, Some(refusal)) if self.is_repeat(&refusal) => self.repeated(&refusal, None),
            // An earlier sending may be on its way into a block, and be the reason of this refusal.
            // Nor is another refusal an outcome: it is one node's word against what another may have taken.
            (_, _) if self.may_be_queued => self.accepted = Some(Instant::now()),
            (_, refusal) => self.refused(None, refusal, problem.detail),
        }
        None
    }

    /// Takes in what became of it.
    fn learn(&mut self, status: TransactionStatus) {
        let (height, transaction) = (status.height.map(|height| height.0), Id::from(status.id));
        match (status.state, status.refusal) {
            (TransactionState::Applied, _) => {
                self.failed_lines.extend(status.events.into_iter().filter_map(|event| match event.detail {
                    EventDetail::Payout(EventJson::PayoutLineRefused { failure, .. }) => {
                        Some((event.instruction, failure))
                    }
                    _ => None,
                }));
                self.outcome = Some(Outcome::Paid { transaction, height });
            }
            (TransactionState::Refused, Some(refusal)) if self.is_repeat(&refusal) => self.repeated(&refusal, height),
            (TransactionState::Refused, refusal) => {
                let detail = refusal.as_ref().map_or("refused by the ledger", |refusal| &refusal.message).to_owned();
                self.refused(Some(transaction), refusal, detail);
            }
            // Provably never executed: what is signed next, nobody has yet.
            (TransactionState::Expired, _) => (self.signed, self.may_be_queued) = (None, false),
            (TransactionState::Unknown, _) => {}
        }
    }

    fn refused(&mut self, transaction: Option<Id>, refusal: Option<Refusal>, detail: String) {
        self.refused_at = refusal.as_ref().map(|refusal| refusal.instruction);
        // The number of an instruction within a chunk means nothing to the reader of a result file.
        let in_chunk = refusal.as_ref().filter(|_| matches!(self.parcel, Parcel::Chunk(..)));
        let detail = in_chunk.map_or(detail, |refusal| refusal.message.clone());
        let code = refusal.map(|refusal| refusal.code);
        // The lines of a committed payout will be paid, and those of a chunk that somebody else ran may have been.
        let is_open = matches!(self.parcel, Parcel::Chunk(payout::Chunk { step: payout::Step::Settle, .. }, ..))
            || matches!(code.as_deref(), Some(ORDER_PENDING | CHUNK_REPEATED));
        self.outcome = Some(match is_open {
            true => Outcome::Unknown { transaction: None, detail },
            false => Outcome::Refused { transaction, detail, code: code.map(Into::into) },
        });
    }

    /// Whether a refusal says that another transaction has done all that this one was to do.
    fn is_repeat(&self, refusal: &Refusal) -> bool {
        match self.parcel {
            Parcel::Single(_) => refusal.code == ORDER_REPEATED,
            Parcel::Chunk(chunk, ..) => refusal.code == CHUNK_REPEATED && chunk.step != payout::Step::Pay,
            Parcel::Control(..) => false,
        }
    }

    /// It was done by an earlier transaction of this very command, by a node that finished a payout, or before this command.
    fn repeated(&mut self, refusal: &Refusal, height: Option<u64>) {
        let first = refusal.payment_transaction.clone().unwrap_or_default();
        self.outcome = Some(match (self.parcel, self.own.contains(&first)) {
            (Parcel::Single(_), false) => Outcome::PaidBefore { transaction: first.into(), height: None },
            (_, is_own) => Outcome::Paid { transaction: first.into(), height: height.filter(|_| is_own) },
        });
    }
}

fn undecided_orders(items: &[Item<'_>]) -> usize {
    items.iter().filter(|item| item.outcome.is_none()).map(|item| item.parcel.size()).sum()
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
