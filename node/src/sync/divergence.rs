//! A quorum found another result than this node: the node rests at once, finds out where the two part, and ends with a report.
//!
//! - what peers say counts as far as it leads to roots that a quorum attested;
//! - it takes no longer than a bound, and holds up nothing: nothing is promised any more. What could not be found out is said;
//! - the quorum's word is kept, so that whoever starts the node again gets the same report, and no vote.

mod answers;
mod search;

use search::{ReceiptSearch, StateSearch};
use std::sync::Arc;
use std::time::Duration;
use syndic_node_core::context::NodeContext;
use syndic_node_core::process::alarm::{OTHER_RESULT, roots_of};
use syndic_node_core::process::host;
use syndic_node_core::process::supervisor::Supervisor;
use syndic_storage::StatePrefix;
use syndic_types::certificate::AttestationCertificate;
use syndic_types::hash::Digest;
use syndic_types::message::{Request, Response};
use syndic_types::numbers::Height;
use syndic_types::proof::{StateProof, key_digest};
use syndic_types::receipt::{Outcome, Place, Receipt};
use syndic_types::receipt_tree::{ReceiptPath, receipts_root};
use syndic_types::signature::PublicKey;
use syndic_types::state::StateKey;
use syndic_types::vote::Attestation;
use tokio::sync::mpsc;
use tokio::time::Instant;

/// How long the node looks for where the two part.
const INQUIRY_MAX: Duration = Duration::from_secs(10);
/// How long one peer is waited for.
const ANSWER_MAX: Duration = Duration::from_secs(2);
/// How often a node that just started looks whether it has peers.
const LOOK_AGAIN: Duration = Duration::from_millis(50);
/// How much of a value is shown at most, in characters, and of this how much from before the first difference.
const SHOWN_MAX: usize = 240;
const SHOWN_BEFORE: usize = 80;

/// Waits for the alarm, finds out what there is to report, and ends the node with it.
pub(crate) async fn report(
    shared: Arc<NodeContext>,
    stopper: Supervisor,
    mut heard: mpsc::Receiver<AttestationCertificate>,
) {
    let Some(quorum) = heard.recv().await else { return };
    if let Err(error) = shared.store.save_attested(&quorum) {
        tracing::warn!(
            "failed to store the quorum's conflicting attestation; after a restart the divergence will not be detected \
             immediately: {error}"
        );
    }
    let inquiry = Inquiry { shared, until: Instant::now() + INQUIRY_MAX };
    stopper.rest_to_end(inquiry.report(&quorum.attestation).await);
    stopper.stop();
}

/// Finds out where the results part. Nobody writes to the chain meanwhile.
struct Inquiry {
    shared: Arc<NodeContext>,
    /// Nobody is asked after this.
    until: Instant,
}

impl Inquiry {
    /// The report, from what a quorum found where the difference was noticed.
    async fn report(&self, noticed: &Attestation) -> String {
        let (first, same) = self.first_block(*noticed).await;
        let own = self.shared.store.roots(first.height).ok().flatten().unwrap_or_default();
        let (mut receipt, mut entry) = ("none".to_owned(), None);
        if own == roots_of(&first) {
            entry = Some(
                "none: the state is the same, but this node elected a different validator set for the next epoch"
                    .to_owned(),
            );
        } else if own.1 != first.receipts_root {
            (receipt, entry) = match self.first_receipt(&first).await {
                Some((position, here, there)) => (
                    format!("{position}: {} here, {} for the quorum", told(here.as_ref()), told(there.as_ref())),
                    here.zip(there).and_then(|(here, there)| other_rest(&here, &there)),
                ),
                None => ("unknown: no peer provided the quorum's receipts".to_owned(), None),
            };
        }
        let entry = match entry {
            Some(entry) => entry,
            None if self.shared.store.head().state_root == noticed.state_root => "none".to_owned(),
            None => self.first_entry(noticed).await.unwrap_or_else(|| {
                let height = noticed.height;
                format!(
                    "unknown: the comparison needs this node and a peer to both have block {height} as their last block"
                )
            }),
        };
        let (height, block, chain) = (first.height, first.block, self.shared.data.join("chain"));
        [
            format!("{OTHER_RESULT}, so the node stopped: its software or its data is faulty"),
            format!(
                "first block with a different result: {height}, {block}; results are known to match up to block {same}"
            ),
            format!("state root: {} here, {} for the quorum", own.0, first.state_root),
            format!("first receipt that differs: {receipt}"),
            format!("first state entry that differs: {entry}"),
            format!(
                "what to do: install the release that the other members run (compare `syndic-node version`); move {} \
                 aside so that the node fetches and re-executes the chain; leave the vote journal in place",
                chain.display()
            ),
        ]
        .join("\n  ")
    }

    /// What a quorum found after the first block whose result is another one here, as far as there are certificates, and the
    /// height up to which the results are known to be the same.
    async fn first_block(&self, noticed: Attestation) -> (Attestation, Height) {
        let (mut first, mut same) = (noticed, Height::ZERO);
        // Mostly it was noticed at once: what lies near is looked at first, and then the middle.
        let (mut below, mut reach) = (noticed.height, 1u64);
        while below.since(same) > 1 {
            let from = below.saturating_sub(reach.min(below.since(same) / 2));
            reach = reach.saturating_mul(2);
            let Some(found) = self.attested(from).await else { break };
            let own = self.shared.store.roots(found.height).ok().flatten();
            if found.height >= first.height {
                below = from;
            } else if own.is_some_and(|own| own != roots_of(&found)) {
                (first, below) = (found, from);
            } else {
                same = found.height;
            }
        }
        (first, same)
    }

    /// The first receipt of a block that differs: its place, what is there here, and what the quorum has there.
    async fn first_receipt(&self, of: &Attestation) -> Option<(u32, Option<Receipt>, Option<Receipt>)> {
        let own = self.shared.store.receipts(of.height).ok()??;
        let at = |position: u32| own.get(position as usize).cloned();
        // Of no receipts there is nothing to be proven.
        if of.receipts_root == receipts_root(&[]) {
            return Some((0, at(0), None));
        }
        let mut search = ReceiptSearch::new(own.iter().map(Receipt::leaf).collect());
        loop {
            let asked = search.position();
            let (there, path) = self.receipt(of, asked).await?;
            if let Some(position) = search.compare(there.leaf(), &path) {
                return Some((position, at(position), (position == asked).then_some(there)));
            }
        }
    }

    /// The first entry that the state after a block has differently, in the order of the state tree, with both values.
    async fn first_entry(&self, after: &Attestation) -> Option<String> {
        let mut search = StateSearch::default();
        // Each proof at least halves what is left.
        for _ in 0..=search::SEARCH_DEPTH {
            let key = search.key();
            let here = self.own_proof(after, &key)?;
            let there = self.proof(after, key).await?;
            let Some(digest) = search.compare(&here, &there) else { continue };
            if !here.bucket.iter().any(|(known, _)| *known == digest) {
                return Some(format!("an entry that is missing on this node; the digest of its key is {digest}"));
            }
            let key = self.key_of(digest).await?;
            let here = value(&self.own_proof(after, &key)?);
            let there =
                self.proof(after, key).await.map_or_else(|| "a different value".to_owned(), |proof| value(&proof));
            let [here, there] = from_difference(&here, &there);
            return Some(format!("{key:?}: {here} here, {there} for the quorum"));
        }
        None
    }

    /// What this node's state says about a key, if it is that after a block.
    fn own_proof(&self, after: &Attestation, key: &StateKey) -> Option<StateProof> {
        let (head, proof) = self.shared.store.prove(key).ok()?;
        (head.height == after.height).then_some(proof)
    }

    /// The key of a digest, if the state has it: that takes reading all of it.
    async fn key_of(&self, digest: Digest) -> Option<StateKey> {
        let (store, until) = (Arc::clone(&self.shared.store), self.until);
        let look = move || -> Option<StateKey> {
            let snapshot = store.snapshot().ok()?;
            for entry in snapshot.scan(StatePrefix::All, None).ok()? {
                let (key, _) = entry.ok()?;
                if key_digest(&key) == digest {
                    return Some(key);
                }
                if Instant::now() >= until {
                    break;
                }
            }
            None
        };
        host::blocking(look).await.ok()?
    }

    /// What a quorum attested at the lowest height, at or above one, of which a peer has a certificate.
    async fn attested(&self, from: Height) -> Option<Attestation> {
        let set_of = |epoch| Some(self.shared.epochs.of(&self.shared.store, epoch).ok()?.set.clone());
        self.ask(Request::Attested { from }, |answer| answers::attested(answer, from, set_of)).await
    }

    /// A receipt that is proven by what a quorum attested.
    async fn receipt(&self, of: &Attestation, position: u32) -> Option<(Receipt, ReceiptPath)> {
        let take = |answer| answers::receipt(answer, position, of.receipts_root);
        self.ask(Request::Receipt { height: of.height, position }, take).await
    }

    /// What the state says about a key by what a quorum attested, if a peer still has that state.
    async fn proof(&self, after: &Attestation, key: StateKey) -> Option<StateProof> {
        self.ask(Request::State { height: after.height, key }, |answer| answers::state(answer, key, after.state_root))
            .await
    }

    /// Asks one peer after the other, until the answer of one is of use.
    async fn ask<T>(&self, request: Request, take: impl Fn(Response) -> Option<T>) -> Option<T> {
        loop {
            let connected = self.shared.network.peers().into_iter().filter(|peer| peer.connected);
            let connected: Vec<PublicKey> = connected.map(|peer| peer.key).collect();
            for peer in &connected {
                let patience = ANSWER_MAX.min(self.until.saturating_duration_since(Instant::now()));
                let answer = self.shared.network.request(peer, request.clone());
                if let Ok(Ok(answer)) = tokio::time::timeout(patience, answer).await
                    && let Some(found) = take(answer)
                {
                    return Some(found);
                }
            }
            if !connected.is_empty() || Instant::now() >= self.until {
                return None;
            }
            tokio::time::sleep(LOOK_AGAIN).await;
        }
    }
}

/// What a receipt says of its transaction.
fn told(receipt: Option<&Receipt>) -> String {
    let Some(Receipt { transaction, outcome, .. }) = receipt else { return "none".to_owned() };
    match outcome {
        Outcome::Applied { .. } => format!("transaction {transaction} applied"),
        Outcome::Refused(refusal) => format!("transaction {transaction} refused ({refusal})"),
    }
}

/// The first holding or supply of which two receipts of a transaction say that something else was left.
fn other_rest(here: &Receipt, there: &Receipt) -> Option<String> {
    let (Outcome::Applied { postings: ours }, Outcome::Applied { postings: theirs }) = (&here.outcome, &there.outcome)
    else {
        return None;
    };
    let (ours, theirs) = ours.iter().zip(theirs).find(|(ours, theirs)| ours != theirs)?;
    let is_of_same = here.transaction == there.transaction && (ours.place, ours.asset) == (theirs.place, theirs.asset);
    let key = match ours.place {
        Place::Account(account) => StateKey::Holding(account, ours.asset),
        Place::Issue => StateKey::Asset(ours.asset),
    };
    let (ours, theirs) = (ours.after, theirs.after);
    (is_of_same && ours != theirs).then(|| format!("{key:?}: {ours} here, {theirs} for the quorum, in minor units"))
}

fn value(proof: &StateProof) -> String {
    let value = proof.decoded_value().ok().flatten();
    value.map_or_else(|| "nothing".to_owned(), |value| format!("{value:?}"))
}

/// Two texts; of long ones the part where they begin to differ.
fn from_difference(here: &str, there: &str) -> [String; 2] {
    let same = here.chars().zip(there.chars()).take_while(|(here, there)| here == there).count();
    let is_long = here.len().max(there.len()) > SHOWN_MAX;
    let skipped = if is_long { same.saturating_sub(SHOWN_BEFORE) } else { 0 };
    [here, there].map(|text| text.chars().skip(skipped).take(SHOWN_MAX).collect())
}

#[cfg(test)]
mod tests;
