//! The replica's side: forwards clients' transactions, and sends them again until this replica has executed them.
//!
//! - A refusal reaches the client only if no upstream can have taken the transaction.
//! - Sending a transaction twice is harmless, because the ledger executes an id once.

use super::links::Links;
use super::wire;
use futures::StreamExt;
use std::collections::VecDeque;
use std::sync::Arc;
use std::time::Duration;
use syndic_ledger::SkipReason;
use syndic_network::Service;
use syndic_node_core::mempool::forwarding::{Answer, Encoded, Forwarding, Offer};
use syndic_node_core::process::host;
use syndic_types::signature::PublicKey;
use tokio::sync::mpsc;
use tokio::time::Instant;

/// The most requests under way, besides one that resends.
const REQUESTS_MAX: usize = 8;
/// The most transactions taken from a queue at once.
const GROUP_MAX: usize = 1000;
/// The least time between two requests. With the next constant, it keeps a replica well within its quota.
const REQUEST_PAUSE: Duration = Duration::from_millis(2);
/// The time between two requests for each byte of the first: 4 MB a second.
const PAUSE_PER_BYTE: Duration = Duration::from_nanos(250);
/// How often the unconfirmed transactions are looked up, and the overdue ones sent again.
const RESEND_EVERY: Duration = Duration::from_millis(250);

/// Forwards and resends, for ever.
pub(super) async fn run(links: Arc<Links>, forwarding: Arc<Forwarding>, offers: mpsc::Receiver<Offer>) {
    tokio::join!(forward_all(&links, &forwarding, offers), resend(&links, &forwarding));
}

async fn forward_all(links: &Links, forwarding: &Forwarding, offers: mpsc::Receiver<Offer>) {
    let groups = Groups { offers, waiting: VecDeque::new(), next_at: Instant::now() };
    let groups = futures::stream::unfold(groups, Groups::next);
    groups.for_each_concurrent(REQUESTS_MAX, |group| forward(links, forwarding, group)).await;
}

/// Collects the offers that arrive between two requests.
struct Groups {
    offers: mpsc::Receiver<Offer>,
    waiting: VecDeque<Offer>,
    next_at: Instant,
}

impl Groups {
    async fn next(mut self) -> Option<(Vec<Offer>, Self)> {
        if self.waiting.is_empty() {
            self.waiting.push_back(self.offers.recv().await?);
        }
        if Instant::now() < self.next_at {
            tokio::time::sleep_until(self.next_at).await;
        }
        while self.waiting.len() < GROUP_MAX {
            let Ok(offer) = self.offers.try_recv() else { break };
            self.waiting.push_back(offer);
        }
        let count = wire::fitting(self.waiting.iter().map(|offer| &offer.transaction));
        let group: Vec<Offer> = self.waiting.drain(..count).collect();
        let bytes: usize = group.iter().map(|offer| offer.transaction.bytes.len()).sum();
        self.next_at = Instant::now() + REQUEST_PAUSE.max(PAUSE_PER_BYTE * u32::try_from(bytes).unwrap_or(u32::MAX));
        Some((group, self))
    }
}

/// Asks the upstream nodes in turn, each for the transactions that those before it could not take.
async fn forward(links: &Links, forwarding: &Forwarding, group: Vec<Offer>) {
    let mut open: Vec<(Offer, Answer)> = group.into_iter().map(|offer| (offer, Answer::Unavailable)).collect();
    let mut may_be_taken = false;
    for key in links.available() {
        let transactions: Vec<Encoded> = open.iter().map(|(offer, _)| offer.transaction.clone()).collect();
        let Some(request) = wire::encode_transactions(transactions.iter()).filter(|_| !open.is_empty()) else { break };
        let Some(answers) = send(links, &key, request, open.len()).await else {
            may_be_taken = true;
            continue;
        };
        for ((offer, _), answer) in std::mem::take(&mut open).into_iter().zip(answers) {
            if answer.invites_another() {
                open.push((offer, answer));
            } else {
                settle(forwarding, offer, answer, may_be_taken);
            }
        }
    }
    for (offer, answer) in open {
        settle(forwarding, offer, answer, may_be_taken);
    }
}

/// Gives the client its answer. If an upstream that did not reply may have the transaction, only the chain can tell.
fn settle(forwarding: &Forwarding, offer: Offer, answer: Answer, may_be_taken: bool) {
    let is_executed = answer == Answer::Skipped(SkipReason::Duplicate);
    let answer = if may_be_taken && !is_executed { Answer::Accepted } else { answer };
    if answer == Answer::Accepted {
        forwarding.keep(offer.transaction, Instant::now().into_std());
    }
    // The client may be gone.
    let _ = offer.done.send(answer);
}

/// The answers of one upstream; `None` if it gave none.
async fn send(links: &Links, key: &PublicKey, request: Vec<u8>, count: usize) -> Option<Vec<Answer>> {
    let network = &links.shared.network;
    let reply = network.call(key, Service::Forward, request).await.ok()?;
    let answers = wire::decode_answers(&reply).filter(|answers| answers.len() == count);
    if answers.is_none() {
        network.report_undecodable(key);
    }
    answers
}

/// The upstream nodes take turns, because one may accept transactions and yet be unable to get them ordered.
async fn resend(links: &Links, forwarding: &Arc<Forwarding>) {
    let (mut turn, mut has_warned) = (0usize, false);
    loop {
        tokio::time::sleep(RESEND_EVERY).await;
        if forwarding.unconfirmed() == 0 {
            continue;
        }
        let (kept, store) = (forwarding.clone(), links.shared.store.clone());
        if let Ok(Err(error)) = host::blocking(move || kept.confirm(&store)).await
            && !std::mem::replace(&mut has_warned, true)
        {
            tracing::warn!("failed to look up the forwarded transactions: {error}");
        }
        let available = links.available();
        let Some(key) = available.get(turn % available.len().max(1)) else { continue };
        let overdue = forwarding.overdue(Instant::now().into_std(), GROUP_MAX);
        turn = turn.wrapping_add(usize::from(!overdue.is_empty()));
        let mut rest = overdue.as_slice();
        while let Some((some, others)) = rest.split_at_checked(wire::fitting(rest.iter())) {
            let Some(request) = wire::encode_transactions(some.iter()) else { break };
            // A refusal changes nothing: the first copy may still be ordered.
            if send(links, key, request, some.len()).await.is_none() || others.is_empty() {
                break;
            }
            rest = others;
            tokio::time::sleep(RESEND_EVERY).await;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::hash::Digest;
    use syndic_types::numbers::Timestamp;
    use syndic_types::transaction::TransactionId;

    #[test]
    fn a_transaction_that_a_silent_upstream_may_have_is_kept_and_not_refused() {
        let duplicate = Answer::Skipped(SkipReason::Duplicate);
        for (answer, may_be_taken, expected) in [
            (Answer::Accepted, false, Answer::Accepted),
            (Answer::QueueFull, false, Answer::QueueFull),
            (Answer::QueueFull, true, Answer::Accepted),
            (Answer::Unavailable, true, Answer::Accepted),
            (duplicate.clone(), true, duplicate),
        ] {
            let (id, (forwarding, _offers)) = (TransactionId(Digest::ZERO), Forwarding::new());
            let (done, mut told) = tokio::sync::oneshot::channel();
            let transaction = Encoded { id, valid_until: Timestamp::MAX, bytes: vec![1u8].into() };
            settle(&forwarding, Offer { transaction, done }, answer, may_be_taken);
            assert_eq!(forwarding.contains(&id), expected == Answer::Accepted);
            assert_eq!(told.try_recv().unwrap(), expected);
        }
    }
}
