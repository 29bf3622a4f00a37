//! Verifies the messages and batches that peers send, and passes them to the consensus thread, the `BatchWriter` or the
//! `StatusBoard`. Nothing unverified gets past this step.

mod relay;
mod replays;

use super::consensus::Event;
use super::fetch::Wanted;
use super::persist::{Keep, Origin};
use relay::Relay;
use replays::Replays;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::sync::mpsc::SyncSender;
use syndic_consensus::agreement::Input;
use syndic_consensus::received::can_be_ordered;
use syndic_network::{InboundBatch, InboundMessage, Verdict};
use syndic_node_core::context::NodeContext;
use syndic_node_core::process::clock;
use syndic_node_core::process::host;
use syndic_node_core::process::status::add;
use syndic_types::batch::Batch;
use syndic_types::hash::Digest;
use syndic_types::institution::InstitutionCode;
use syndic_types::message::Message;
use syndic_types::numbers::{Epoch, Timestamp};
use syndic_types::recovery::Recovery;
use syndic_types::signature::PublicKey;
use syndic_types::validator_set::{ValidatorIndex, ValidatorSet};
use syndic_types::vote::{Attestation, AttestationVote, Vote};
use tokio::sync::{Semaphore, mpsc};

/// The minimum interval between sending one peer the certificate that ended its epoch, in milliseconds.
const TELL_END_EVERY: u64 = 100;
/// A vote up to this many views behind the finalized view may merely be late, and is not rate-limited as a replay.
const LATE_VIEWS: u64 = 16;

/// Backpressure: while this many finalized blocks are waiting to be executed, messages that could finalize more are
/// dropped, and the node catches up later as if it had been offline. Far above the backlog that catch-up allows.
pub const WAITING_TO_EXECUTE_MAX: u64 = 8_192;

/// Verifies consensus messages until the network shuts down. Runs on its own thread, because it is CPU-bound and blocks
/// while the consensus queue is full.
pub fn messages(
    shared: &NodeContext,
    mut incoming: mpsc::Receiver<InboundMessage>,
    agreement: &SyncSender<Event>,
    fetcher: &mpsc::Sender<Wanted>,
) {
    let mut verifier = Verifier::default();
    while let Some(message) = incoming.blocking_recv() {
        if let Some(input) = verifier.step(shared, message, fetcher)
            && agreement.send(Event::Input(Box::new(input))).is_err()
        {
            return;
        }
    }
}

/// Verifies consensus messages one at a time.
#[derive(Default)]
pub(crate) struct Verifier {
    /// When each peer was last sent the certificate that ended its epoch.
    told: BTreeMap<PublicKey, Timestamp>,
    /// Whether the log has a warning about a missing recovery.
    has_warned: bool,
    votes: Replays<Vote>,
    attestations: Replays<AttestationVote>,
    relay: Relay,
}

impl Verifier {
    /// Handles a message. Returns the input for consensus, if it is one.
    pub(crate) fn step(
        &mut self,
        shared: &NodeContext,
        InboundMessage { from, message }: InboundMessage,
        fetcher: &mpsc::Sender<Wanted>,
    ) -> Option<Input> {
        let epoch = shared.epoch();
        let set = &epoch.set;
        match message.epoch() {
            Some(other) if other < set.epoch() => {
                tell_end(shared, &mut self.told, from, other);
                return None;
            }
            // The peer is in a later epoch. The fetcher catches up once it sees that this node has stalled.
            Some(other) if other > set.epoch() => return None,
            Some(_) | None => {}
        }
        if moves_the_chain(&message)
            && shared.board.waiting_to_execute.load(Ordering::Relaxed) >= WAITING_TO_EXECUTE_MAX
        {
            add(&shared.board.tallies.messages_passed_over, 1);
            return None;
        }
        let input = match message {
            Message::Proposal(mut proposal) => {
                if shared.known.is_view_over(proposal.block.epoch, proposal.block.view) {
                    return None;
                }
                // Drop a known certificate: any relayer can attach one, and verifying it costs a quorum of signatures.
                proposal.attested = proposal.attested.filter(|attested| !is_known(shared, &attested.attestation));
                let attested = proposal.attested.as_ref().map(|attested| attested.attestation);
                let verified = proposal.verify(set).inspect(|_| {
                    attested.iter().for_each(|statement| shared.known.add(statement));
                });
                verified.map(Input::Proposal).map_err(|error| error.is_forgery())
            }
            Message::Vote(vote) => {
                let is_old = shared.known.is_view_over(vote.epoch, vote.view.saturating_add(LATE_VIEWS));
                let verified = self.votes.verify(from, vote, is_old, |vote| counted(shared, vote.verify(set)))?;
                let verified = verified.inspect(|vote| note_signer(shared, set, &from, vote.validator));
                verified.map(Input::Vote).map_err(|error| error.is_forgery())
            }
            Message::Certificate(certificate) => {
                let statement = (certificate.epoch, certificate.view, certificate.subject);
                let is_over = shared.known.is_view_over(certificate.epoch, certificate.view);
                if is_over || shared.known.contains(&statement) {
                    return None;
                }
                let verified = certificate.verify(set).inspect(|_| shared.known.add(&statement));
                verified.map(Input::Certificate).map_err(|error| error.is_forgery())
            }
            Message::Attestation(vote) => {
                let is_old = shared.known.is_height_over(vote.attestation.height);
                let verified =
                    self.attestations.verify(from, vote, is_old, |vote| counted(shared, vote.verify(set)))?;
                verified.map(Input::Attestation).map_err(|error| error.is_forgery())
            }
            Message::Attested(certificate) => {
                let statement = certificate.attestation;
                if is_known(shared, &statement) {
                    return None;
                }
                let verified = certificate.verify(set).inspect(|_| shared.known.add(&statement));
                verified.map(Input::Attested).map_err(|error| error.is_forgery())
            }
            Message::Start(start) => start.verify(set).map(Input::Start).map_err(|error| error.is_forgery()),
            Message::StartRecord(record) => {
                let verified = record.verify(set).inspect(|record| note_signer(shared, set, &from, record.validator));
                verified.map(Input::StartRecord).map_err(|error| error.is_forgery())
            }
            Message::Announce { batches, .. } => {
                let machine = shared.machine_of(&from)?;
                let batches = batches.into_vec();
                // If the queue is full, the batch arrives by gossip, or is fetched when next announced or listed.
                let _ = fetcher.try_send(Wanted::Announced { from, batches: batches.clone() });
                // A non-validator announces batches too, as its only way to resend them, but counts towards no quorum.
                let validator = set.index_of(machine.institution)?;
                // Nor does a standby, whose announcements would also pass for a sign of life of its validator.
                if machine.institution == shared.institution || !shared.members.standbys().is_signer(machine) {
                    return None;
                }
                Ok(Input::Announced { epoch: set.epoch(), from: validator, batches })
            }
            Message::Status(status) => {
                // A non-validator may send nothing but its status, yet be needed as a validator in the next epoch.
                if status.epoch < set.epoch() {
                    tell_end(shared, &mut self.told, from, status.epoch);
                }
                if Recovery::count_until(status.epoch) > Recovery::count_until(epoch.terms.epoch()) && !self.has_warned
                {
                    self.has_warned = true;
                    tracing::warn!(
                        "peers have applied a recovery that this node does not have: get the recovery file from their \
                         operators, stop this node, and run `syndic-node recover FILE`"
                    );
                }
                if shared.stands_for_institution(&from)
                    && let Some(age_max) = shared.network.status_age_max(&from, &status)
                {
                    let delay = shared.network.shortest_round_trip(&from).unwrap_or_default() / 2;
                    shared.board.post_status(shared.present_key_of(from), status, delay, age_max);
                }
                return None;
            }
        };
        if let Err(is_forgery) = input {
            add(&shared.board.tallies.messages_invalid, 1);
            if is_forgery {
                shared.network.report_forgery(&from);
            }
        }
        input.ok().inspect(|input| self.relay.offer(shared, set, &from, input))
    }
}

/// Learns which of an institution's two machines votes, from a message that its sender signed itself.
fn note_signer(shared: &NodeContext, set: &ValidatorSet, from: &PublicKey, signer: ValidatorIndex) {
    let standbys = shared.members.standbys();
    if let Some(code) = set.get(signer).map(|seat| seat.institution).filter(|code| standbys.of(code).is_some())
        && let Some(machine) = shared.machine_of(from).filter(|machine| machine.institution == code)
    {
        standbys.note_signer(machine);
    }
}

fn counted<T>(shared: &NodeContext, verdict: T) -> T {
    add(&shared.board.tallies.votes_verified, 1);
    verdict
}

/// Whether a message can add a block or a certificate to the executor's queue.
const fn moves_the_chain(message: &Message) -> bool {
    match message {
        Message::Proposal(_)
        | Message::Vote(_)
        | Message::Certificate(_)
        | Message::Attestation(_)
        | Message::Attested(_) => true,
        Message::Start(_) | Message::StartRecord(_) | Message::Announce { .. } | Message::Status(_) => false,
    }
}

/// Whether an attestation is already certified here, or too old to matter.
fn is_known(shared: &NodeContext, statement: &Attestation) -> bool {
    shared.known.is_height_over(statement.height) || shared.known.contains(statement)
}

/// Sends a peer that is still in a finished epoch the certificate that ended it, rate-limited per peer.
fn tell_end(shared: &NodeContext, told: &mut BTreeMap<PublicKey, Timestamp>, to: PublicKey, epoch: Epoch) {
    let now = clock::now();
    if told.get(&to).is_some_and(|at| !clock::is_over(*at, TELL_END_EVERY, now)) {
        return;
    }
    told.insert(to, now);
    let next = shared.store.epoch(epoch.saturating_add(1)).ok().flatten();
    let certificate = next.and_then(|next| shared.store.attested(next.after).ok().flatten());
    if let Some(certificate) = certificate {
        shared.network.send(&to, &Message::Attested(certificate));
    }
}

/// How many batches are verified at a time. A quarter of the cores is left to agreement and execution.
fn verifications_max() -> usize {
    (syndic_storage::cores() * 3 / 4).max(2)
}

/// Verifies gossiped batches until the network shuts down.
pub async fn batches(shared: Arc<NodeContext>, mut incoming: mpsc::Receiver<InboundBatch>, keep: mpsc::Sender<Keep>) {
    let permits = Arc::new(Semaphore::new(verifications_max()));
    // One lane per peer. The network bounds how many batches from each peer are in progress.
    let mut lanes: BTreeMap<PublicKey, Lane> = BTreeMap::new();
    while let Some(InboundBatch { token, from, bytes }) = incoming.recv().await {
        let lane = lanes.entry(from).or_default().clone();
        let (shared, keep, permits) = (shared.clone(), keep.clone(), permits.clone());
        tokio::spawn(async move {
            let verdict = judge(&shared, from, bytes, &keep, &lane, &permits).await;
            shared.network.report_batch(token, verdict);
        });
    }
}

/// Per-peer limits: one batch is decoded at a time, and a peer gets at most half of the verifications.
#[derive(Clone)]
struct Lane {
    looking: Arc<Semaphore>,
    verifying: Arc<Semaphore>,
}

impl Default for Lane {
    fn default() -> Self {
        Self { looking: Arc::new(Semaphore::new(1)), verifying: Arc::new(Semaphore::new(verifications_max() / 2)) }
    }
}

async fn judge(
    shared: &Arc<NodeContext>,
    from: PublicKey,
    bytes: Vec<u8>,
    keep: &mpsc::Sender<Keep>,
    lane: &Lane,
    permits: &Semaphore,
) -> Verdict {
    let looking = shared.clone();
    let looked = {
        let Ok(_own) = lane.looking.acquire().await else { return Verdict::Ignore };
        host::blocking(move || look_at(&looking, &from, &bytes)).await
    };
    let (digest, batch) = match looked {
        Ok(Ok(new)) => new,
        Ok(Err(verdict)) => return verdict,
        Err(_) => return Verdict::Ignore,
    };
    let Ok(_own) = lane.verifying.acquire().await else { return Verdict::Ignore };
    let Ok(_permit) = permits.acquire().await else { return Verdict::Ignore };
    let author = batch.content.author;
    let verifying = shared.clone();
    let Ok(Some(verified)) = host::blocking(move || verifying.verify(batch)).await else {
        // This node does not know the batch's epoch yet. The batch is fetched when a peer announces it.
        shared.arriving.end(&digest);
        return Verdict::Ignore;
    };
    match verified {
        // The send fails in read-only mode. A batch that is not stored is not relayed either.
        Ok(batch) => match keep.send(Keep { batch, origin: Origin::Peer }).await {
            Ok(()) if needs_forwarding(shared, &from, author) => Verdict::Accept,
            Ok(()) | Err(_) => Verdict::Ignore,
        },
        Err(invalid) => {
            shared.arriving.end(&digest);
            tracing::warn!("a peer sent an invalid batch: {invalid}");
            Verdict::Reject
        }
    }
}

/// Whether some peer may not get a batch from its author. One that misses it all the same fetches it when it is announced.
fn needs_forwarding(shared: &NodeContext, from: &PublicKey, author: InstitutionCode) -> bool {
    shared.institution_of(from) != Some(author) || shared.board.topology().forwards_batches_of(author)
}

/// Decodes a batch and runs the cheap checks. If it needs verifying, marks it as in flight and returns it.
fn look_at(shared: &NodeContext, from: &PublicKey, bytes: &[u8]) -> Result<(Digest, Batch), Verdict> {
    let Ok(batch) = Batch::decode(bytes) else {
        add(&shared.board.tallies.batches_invalid, 1);
        return Err(Verdict::Reject);
    };
    let now = clock::now();
    if !can_be_ordered(&batch.content, now, shared.epoch().terms.epoch()) {
        return Err(Verdict::Ignore);
    }
    // The author is not an active member. Its batches are still fetched if a block lists them.
    if !shared.members.takes_part(&batch.content.author) {
        return Err(Verdict::Ignore);
    }
    let digest = batch.content.digest();
    if !shared.arriving.begin(&digest) {
        return Err(Verdict::Ignore);
    }
    // A read error says nothing about the batch, so ignore the batch instead of rejecting it.
    let is_held = shared.batches.contains(&digest).unwrap_or(true);
    // An author that is over its quota here offers the batch again later.
    let has_room = is_held || shared.outstanding.has_room(&batch.content.author, now);
    if is_held || !has_room {
        shared.arriving.end(&digest);
        add(&shared.board.tallies.batches_over_quota, u64::from(!has_room));
        return Err(Verdict::Ignore);
    }
    // The network has charged the batch's size. The peer may only be relaying, so it is not blamed for an excess.
    let weight_bytes = batch.content.weight_bytes();
    if weight_bytes > 0 && !shared.network.charge_batch(from, weight_bytes) {
        shared.arriving.end(&digest);
        return Err(Verdict::Ignore);
    }
    Ok((digest, batch))
}

#[cfg(test)]
mod tests;
