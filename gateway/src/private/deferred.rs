//! Outcomes that the ledger refused to book: those from a frozen proxy account, and the returns of assets that do not travel,
//! which may be paused, restricted or expired.
//!
//! - such a booking must not hold up its channel, so the ledger keeps a numbered list of the blocks that have its payment;
//! - the outcome of a payment in a currency is a record, because the gateways do not read its closing again;
//! - every gateway tries them again under the payment's own idempotency key, for as long as the ledger remembers that key;
//! - if points have expired in the proxy account, what is left of them goes to suspense, and the payment counts as returned.

use super::PrivateBooks;
use super::booking::fitted;
use super::history::height_of;
use super::ledger::{Verdict, fact};
use crate::books::{Outcome, Position};
use crate::fault::Fault;
use std::collections::VecDeque;
use syndic_client::api::booking::BookingsQuery;
use syndic_client::api::number::Whole;
use syndic_client::interbank::Uetr;
use syndic_types::instruction::{Actor, DocumentHash, Instruction};
use syndic_types::transaction::TransactionId;

/// The most blocks that one sweep tries. The next sweep continues with the others.
const BLOCKS_PER_SWEEP_MAX: usize = 64;

#[derive(Default)]
pub(super) struct Blocks(tokio::sync::Mutex<List>);

#[derive(Default)]
struct List {
    /// The number of records that were read.
    length: u64,
    /// The heights that may still have a booking to make. Each is a record, so the ledger's state quota bounds them.
    heights: VecDeque<u64>,
}

fn entry(number: u64) -> DocumentHash {
    fact(&format!("deferred return {number}"))
}

/// Stands for a settlement where a recorded outcome otherwise has a reason code.
const SETTLED: &str = "paid";

fn outcome_of(payment: Uetr) -> DocumentHash {
    fact(&format!("deferred outcome {payment}"))
}

impl PrivateBooks {
    /// Makes sure that the ledger has a record of a payment's outcome.
    pub(super) async fn record_outcome(
        &self,
        payment: Uetr,
        outcome: Outcome,
        shared: TransactionId,
    ) -> Result<(), Fault> {
        // 69 of a topic's 70 bytes.
        let topic = fitted(&match outcome {
            Outcome::Settled => format!("{SETTLED} {shared}"),
            Outcome::Returned(reason) => format!("{reason} {shared}"),
        });
        let (by, document) = (Actor::Account(self.position), outcome_of(payment));
        // Another gateway may have been faster, so only the state tells whether a refusal matters.
        self.ledger.submit(vec![vec![Instruction::RecordPut { by, document, topic, supersedes: None }]]).await?;
        let missing = || Fault::unavailable(format!("the private ledger has not recorded the outcome of {payment}"));
        let (first, _) = self.recorded_outcome(payment).await?.ok_or_else(missing)?;
        if (first == Outcome::Settled) != (outcome == Outcome::Settled) {
            return Err(Fault::stopped(format!(
                "payment {payment} was recorded as {first:?}, but the shared ledger has it as {outcome:?}"
            )));
        }
        Ok(())
    }

    /// A payment's deferred outcome, and the shared transaction that decided it.
    pub(super) async fn recorded_outcome(&self, payment: Uetr) -> Result<Option<(Outcome, TransactionId)>, Fault> {
        let record = self.ledger.record(Actor::Account(self.position), outcome_of(payment)).await?;
        Ok(record.and_then(|(_, topic)| {
            let (code, shared) = topic.split_once(' ')?;
            let outcome = if code == SETTLED { Outcome::Settled } else { Outcome::Returned(code.parse().ok()?) };
            Some((outcome, shared.parse::<TransactionId>().ok()?))
        }))
    }

    /// Makes sure that the list has the block of a payment.
    pub(super) async fn defer(&self, payment: Position) -> Result<(), Fault> {
        let (mut list, height) = (self.deferred.0.lock().await, height_of(payment));
        self.read_deferred(&mut list).await?;
        if list.heights.contains(&height) {
            return Ok(());
        }
        let (by, topic) = (Actor::Account(self.position), fitted(&height.to_string()));
        let record = Instruction::RecordPut { by, document: entry(list.length), topic, supersedes: None };
        let verdict = self.ledger.submit(vec![vec![record]]).await?.pop();
        // Another gateway may have written this entry first.
        self.read_deferred(&mut list).await?;
        match verdict {
            Some(Verdict::Refused { message, .. }) if !list.heights.contains(&height) => {
                Err(Fault::unavailable(format!("the private ledger refused to record a deferred booking: {message}")))
            }
            _ => Ok(()),
        }
    }

    pub(super) async fn retry_deferred(&self) -> Result<(), Fault> {
        let count = {
            let mut list = self.deferred.0.lock().await;
            self.read_deferred(&mut list).await?;
            list.heights.len().min(BLOCKS_PER_SWEEP_MAX)
        };
        for _ in 0..count {
            // Moved to the end first, so that a block that fails does not keep the others from their turn.
            let height = {
                let mut list = self.deferred.0.lock().await;
                let Some(height) = list.heights.pop_front() else { break };
                list.heights.push_back(height);
                height
            };
            if self.retry_block(height).await? {
                self.deferred.0.lock().await.heights.retain(|other| *other != height);
            }
        }
        Ok(())
    }

    async fn read_deferred(&self, list: &mut List) -> Result<(), Fault> {
        while let Some((_, topic)) = self.ledger.record(Actor::Account(self.position), entry(list.length)).await? {
            list.heights.extend(topic.parse::<u64>().ok());
            list.length += 1;
        }
        Ok(())
    }

    /// Tries the deferred bookings of a block, and says whether none is left to try. A payment that is still on its way keeps
    /// the block on the list, because its booking may yet be deferred.
    async fn retry_block(&self, height: u64) -> Result<bool, Fault> {
        let behind = || Fault::unavailable(format!("the private ledger's node has not reached block {height}"));
        let time = self.ledger.block(height).await?.ok_or_else(behind)?.time;
        // The same limit as for a closing: later, the ledger may have forgotten a booking that was made.
        let limit = self.ledger.retention().await? / 2;
        if self.ledger.now().since(time) > limit {
            return Ok(true);
        }
        self.ledger.require_height(height);
        let filter = BookingsQuery { until: Some(Whole(time.get().saturating_add(1))), ..BookingsQuery::default() };
        let (records, _) = self.read_blocks(height.saturating_sub(1), height, filter).await?;
        let (chain, credits) = (self.ledger.chain().await?, self.credits_of(records.clone()).await?);
        let mut is_done = true;
        let payments: Vec<Uetr> = credits.iter().map(|credit| Uetr::of_payment(chain, credit.id.0)).collect();
        let concluded = self.concluded(&payments).await?;
        for (credit, payment) in credits.iter().zip(payments) {
            if concluded.contains_key(&payment) {
                continue;
            }
            let Some(record) = records.iter().find(|record| record.record_id() == Some(credit.id.0)) else { continue };
            is_done &= if credit.outgoing.line.amount.is_zero() {
                self.return_again(payment, record, &credit.outgoing).await?
            } else {
                self.conclude_again(payment, record, &credit.outgoing).await?
            };
        }
        Ok(is_done)
    }
}
