//! Listening: what peers send is verified here and goes on to the core, the keeper or the board. Nothing that is
//! not verified gets further.

mod replays;

use super::consensus::Event;
use super::fetch::Wanted;
use super::persist::{Keep, Origin};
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
use syndic_node_core::process::status::{PeerReport, add};
use syndic_types::batch::Batch;
use syndic_types::hash::Digest;
use syndic_types::message::Message;
use syndic_types::numbers::{Epoch, Timestamp};
use syndic_types::recovery::Recovery;
use syndic_types::signature::PublicKey;
use syndic_types::vote::Attestation;
use tokio::sync::{Semaphore, mpsc};

/// Bulk verifications at once: as many as there are processors to spare. Of one peer's batches one at a time, so that
/// others wait for at most one of them.
const VERIFICATIONS_MAX: usize = 2;
/// A peer in an epoch that is over hears so at most once in so many milliseconds.
const TELL_END_EVERY: u64 = 100;
/// A vote so many views behind the final one may just be late.
const LATE_VIEWS: u64 = 16;

/// While so many final blocks wait for this node's executor it takes nothing that makes more of them final; later it catches up
/// like a node that was away. Far more than a node that catches up lets wait.
pub const WAITING_TO_EXECUTE_MAX: u64 = 8_192;

/// Verifies agreement messages until the network ends. Runs on a thread of its own: it verifies and may wait.
pub fn messages(
    shared: &NodeContext,
    mut incoming: mpsc::Receiver<InboundMessage>,
    agreement: &SyncSender<Event>,
    fetcher: &mpsc::Sender<Wanted>,
) {
    let (mut told, mut has_warned) = (BTreeMap::new(), false);
    let (mut votes, mut attestations) = (Replays::default(), Replays::default());
    while let Some(InboundMessage { from, message }) = incoming.blocking_recv() {
        let epoch = shared.epoch();
        let set = &epoch.set;
        match message.epoch() {
            Some(other) if other < set.epoch() => {
                tell_end(shared, &mut told, from, other);
                continue;
            }
            // It is ahead; what this node lacks is fetched when nothing moves here.
            Some(other) if other > set.epoch() => continue,
            Some(_) | None => {}
        }
        if moves_the_chain(&message)
            && shared.board.waiting_to_execute.load(Ordering::Relaxed) >= WAITING_TO_EXECUTE_MAX
        {
            add(&shared.board.tallies.messages_passed_over, 1);
            continue;
        }
        let input = match message {
            Message::Proposal(mut proposal) => {
                if shared.known.is_view_over(proposal.block.epoch, proposal.block.view) {
                    continue;
                }
                // Whoever passes a proposal on can attach any certificate, and each costs a quorum of signatures.
                proposal.attested = proposal.attested.filter(|attested| !is_known(shared, &attested.attestation));
                let attested = proposal.attested.as_ref().map(|attested| attested.attestation);
                let verified = proposal.verify(set).inspect(|_| {
                    attested.iter().for_each(|statement| shared.known.add(statement));
                });
                verified.map(Input::Proposal).map_err(|error| error.is_forgery())
            }
            Message::Vote(vote) => {
                let is_old = shared.known.is_view_over(vote.epoch, vote.view.saturating_add(LATE_VIEWS));
                let Some(verified) = votes.verify(from, vote, is_old, |vote| counted(shared, vote.verify(set))) else {
                    continue;
                };
                verified.map(Input::Vote).map_err(|error| error.is_forgery())
            }
            Message::Certificate(certificate) => {
                let statement = (certificate.epoch, certificate.view, certificate.subject);
                let is_over = shared.known.is_view_over(certificate.epoch, certificate.view);
                if is_over || shared.known.contains(&statement) {
                    continue;
                }
                let verified = certificate.verify(set).inspect(|_| shared.known.add(&statement));
                verified.map(Input::Certificate).map_err(|error| error.is_forgery())
            }
            Message::Attestation(vote) => {
                let is_old = shared.known.is_height_over(vote.attestation.height);
                let Some(verified) = attestations.verify(from, vote, is_old, |vote| counted(shared, vote.verify(set)))
                else {
                    continue;
                };
                verified.map(Input::Attestation).map_err(|error| error.is_forgery())
            }
            Message::Attested(certificate) => {
                let statement = certificate.attestation;
                if is_known(shared, &statement) {
                    continue;
                }
                let verified = certificate.verify(set).inspect(|_| shared.known.add(&statement));
                verified.map(Input::Attested).map_err(|error| error.is_forgery())
            }
            Message::Start(start) => start.verify(set).map(Input::Start).map_err(|error| error.is_forgery()),
            Message::StartRecord(record) => {
                record.verify(set).map(Input::StartRecord).map_err(|error| error.is_forgery())
            }
            Message::Announce { batches, .. } => {
                let Some(institution) = shared.institution_of(&from) else { continue };
                let batches = batches.into_vec();
                // If the fetcher is busy, the batch comes by gossip, by the next announcement, or when a block lists it.
                let _ = fetcher.try_send(Wanted::Announced { from, batches: batches.clone() });
                // A member that is no validator has no other way to repeat a batch; its word counts for no quorum.
                let Some(validator) = set.index_of(institution) else { continue };
                Ok(Input::Announced { epoch: set.epoch(), from: validator, batches })
            }
            Message::Status(status) => {
                // Who has no seat in its epoch may say nothing else, and be needed in the next.
                if status.epoch < set.epoch() {
                    tell_end(shared, &mut told, from, status.epoch);
                }
                if Recovery::count_until(status.epoch) > Recovery::count_until(epoch.terms.epoch()) && !has_warned {
                    has_warned = true;
                    tracing::warn!(
                        "peers have applied a recovery that this node does not have: get the recovery file from their \
                         operators, stop this node, and run `syndic-node recover FILE`"
                    );
                }
                shared.board.post_peer(shared.present_key_of(from), PeerReport { status, heard: clock::now() });
                continue;
            }
        };
        match input {
            Ok(input) => {
                if agreement.send(Event::Input(Box::new(input))).is_err() {
                    return;
                }
            }
            Err(is_forgery) => {
                add(&shared.board.tallies.messages_invalid, 1);
                if is_forgery {
                    shared.network.report_forgery(&from);
                }
            }
        }
    }
}

fn counted<T>(shared: &NodeContext, verdict: T) -> T {
    add(&shared.board.tallies.votes_verified, 1);
    verdict
}

/// Whether a message can bring the executor a block or a certificate.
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

/// Whether an attested result says nothing new.
fn is_known(shared: &NodeContext, statement: &Attestation) -> bool {
    shared.known.is_height_over(statement.height) || shared.known.contains(statement)
}

/// Who is still in an epoch that is over here is sent the certificate that ended it, now and then.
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

/// Verifies batches until the network ends.
pub async fn batches(shared: Arc<NodeContext>, mut incoming: mpsc::Receiver<InboundBatch>, keep: mpsc::Sender<Keep>) {
    let permits = Arc::new(Semaphore::new(VERIFICATIONS_MAX));
    // One for each peer of the genesis; the network bounds how many batches of each are under way.
    let mut lanes: BTreeMap<PublicKey, Lane> = BTreeMap::new();
    while let Some(InboundBatch { token, from, bytes }) = incoming.recv().await {
        let lane = lanes.entry(from).or_default().clone();
        let (shared, keep, permits) = (shared.clone(), keep.clone(), permits.clone());
        tokio::spawn(async move {
            let verdict = judge(&shared, bytes, &keep, &lane, &permits).await;
            shared.network.report_batch(token, verdict);
        });
    }
}

/// Of one peer's batches one is decoded and one is verified at a time.
#[derive(Clone)]
struct Lane {
    looking: Arc<Semaphore>,
    verifying: Arc<Semaphore>,
}

impl Default for Lane {
    fn default() -> Self {
        Self { looking: Arc::new(Semaphore::new(1)), verifying: Arc::new(Semaphore::new(1)) }
    }
}

async fn judge(
    shared: &Arc<NodeContext>,
    bytes: Vec<u8>,
    keep: &mpsc::Sender<Keep>,
    lane: &Lane,
    permits: &Semaphore,
) -> Verdict {
    let looking = shared.clone();
    let looked = {
        let Ok(_own) = lane.looking.acquire().await else { return Verdict::Ignore };
        tokio::task::spawn_blocking(move || look_at(&looking, &bytes)).await
    };
    let (digest, batch) = match looked {
        Ok(Ok(new)) => new,
        Ok(Err(verdict)) => return verdict,
        Err(_) => return Verdict::Ignore,
    };
    let Ok(_own) = lane.verifying.acquire().await else { return Verdict::Ignore };
    let Ok(_permit) = permits.acquire().await else { return Verdict::Ignore };
    let verifying = shared.clone();
    let Ok(Some(verified)) = tokio::task::spawn_blocking(move || verifying.verify(batch)).await else {
        // Of an epoch that this node does not know yet: it is fetched when somebody announces it.
        shared.arriving.end(&digest);
        return Verdict::Ignore;
    };
    match verified {
        // While the node rests nobody keeps it, and what is not kept is not passed on.
        Ok(batch) => match keep.send(Keep { batch, origin: Origin::Peer }).await {
            Ok(()) => Verdict::Accept,
            Err(_) => Verdict::Ignore,
        },
        Err(invalid) => {
            shared.arriving.end(&digest);
            tracing::warn!("a peer sent an invalid batch: {invalid}");
            Verdict::Reject
        }
    }
}

/// Decodes a batch and gives it if it has to be verified; it arrives from then on.
fn look_at(shared: &NodeContext, bytes: &[u8]) -> Result<(Digest, Batch), Verdict> {
    let Ok(batch) = Batch::decode(bytes) else {
        add(&shared.board.tallies.batches_invalid, 1);
        return Err(Verdict::Reject);
    };
    let now = clock::now();
    if !can_be_ordered(&batch.content, now, shared.epoch().terms.epoch()) {
        return Err(Verdict::Ignore);
    }
    // What blocks list of it is fetched all the same.
    if !shared.members.takes_part(&batch.content.author) {
        return Err(Verdict::Ignore);
    }
    let digest = batch.content.digest();
    if !shared.arriving.begin(&digest) {
        return Err(Verdict::Ignore);
    }
    // A disk that can't be read says nothing about the batch.
    let is_held = shared.batches.contains(&digest).unwrap_or(true);
    // If its author has no room here, it offers the batch again.
    let has_room = is_held || shared.outstanding.has_room(&batch.content.author, now);
    if is_held || !has_room {
        shared.arriving.end(&digest);
        add(&shared.board.tallies.batches_over_quota, u64::from(!has_room));
        return Err(Verdict::Ignore);
    }
    Ok((digest, batch))
}

#[cfg(test)]
mod tests;
