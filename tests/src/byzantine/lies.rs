//! What a validator may sign that is not so, again and again: votes, proposals and results that contradict each other or that
//! nobody found. All of it is signed with its own key, so it costs nobody the connection.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a lie that can't be told ends the test")]

use crate::byzantine::liar::{Liar, Link, Voice, frame};
use crate::byzantine::scene::{Attack, LIAR};
use std::sync::Arc;
use std::time::Duration;
use syndic_consensus::leader_schedule::LeaderSchedule;
use syndic_types::block::Proposal;
use syndic_types::codec::Version;
use syndic_types::hash::Digest;
use syndic_types::message::{Message, NodeStatus};
use syndic_types::numbers::{Height, Timestamp, View};
use syndic_types::validator_set::ValidatorIndex;
use syndic_types::vote::{Attestation, AttestationVote, Start, StartRecord, Subject};
use tokio::runtime::Runtime;

/// The digest of nothing that there is, another one for each mark.
pub fn digest(mark: u64) -> Digest {
    let mut bytes = [0x5a; 32];
    bytes[..8].copy_from_slice(&mark.to_be_bytes());
    Digest::from_bytes(bytes)
}

/// Says something to each honest node for as long as the streams stand, with a pause between.
pub fn keep_saying(
    runtime: &Runtime,
    links: &Arc<Vec<Link>>,
    pause: Duration,
    make: impl Fn(&Link, u64) -> Vec<Message> + Send + 'static,
) -> Attack {
    let links = Arc::clone(links);
    let saying = runtime.spawn(async move {
        let mut voices: Vec<Option<Voice>> = Vec::new();
        for link in links.iter() {
            voices.push(link.agreement().await);
        }
        for round in 0..u64::MAX {
            for (link, voice) in links.iter().zip(&mut voices) {
                let bytes: Vec<u8> = make(link, round).iter().flat_map(frame).collect();
                let Some(stands) = voice else { continue };
                if !stands.say_bytes(&bytes).await {
                    *voice = None;
                }
            }
            tokio::time::sleep(pause).await;
        }
    });
    Attack::of([saying])
}

/// What a liar signs about the views near and far, and claims of itself.
pub fn lies(liar: &Liar, schedule: &LeaderSchedule, link: &Link, round: u64) -> Vec<Message> {
    let view = link.view();
    let mut messages = Vec::new();
    // Votes for this view and for views that are far ahead, for what does not exist.
    for ahead in [0, 1, 100, 1_000_000, u64::MAX] {
        let far = view.saturating_add(ahead);
        messages.push(liar.vote(far, Subject::Notarize(digest(round))));
        messages.push(liar.vote(far, Subject::Nullify));
        messages.push(liar.vote(far, Subject::Finalize(digest(round + 1))));
    }
    // Two blocks in each view that it leads.
    for (genuine, ahead) in link.proposal().iter().flat_map(|genuine| (0..4).map(move |ahead| (genuine, ahead))) {
        let turn = View::new(view.saturating_add(ahead));
        if schedule.leader(turn) == liar.index {
            for mark in [1, 2] {
                let mut block = genuine.block.clone();
                block.view = turn;
                block.timestamp = block.timestamp.saturating_add(mark);
                let two = Proposal::sign(block, None, liar.index, &liar.set(), &liar.vote_key).into_inner();
                messages.push(Message::Proposal(two));
            }
        }
    }
    let (epoch, view, height) = (liar.set().epoch(), View::MAX, Height::MAX);
    messages.push(Message::Status(NodeStatus { epoch, view, height, clock: Timestamp::MAX }));
    messages
}

/// A result that nobody found, of a block that nobody proposed.
pub fn false_result(liar: &Liar, height: u64, next_terms: Option<Digest>) -> Attestation {
    Attestation {
        version: Version,
        chain: liar.chain,
        epoch: liar.set().epoch(),
        height: Height::new(height),
        block: digest(height),
        state_root: digest(height + 1),
        receipts_root: digest(height + 2),
        next_terms,
    }
}

/// What the liar signs about results and starts: false roots of heights near and far, and of an epoch that is over; starts of
/// its own, one after the other; and that it recorded a start of another's which never was.
pub fn false_results(liar: &Liar, link: &Link, round: u64) -> Vec<Message> {
    let height = link.proposal().map_or(0, |proposal| proposal.block.height.get());
    let attest = |ahead: u64, next_terms| {
        let found = false_result(liar, height + ahead, next_terms);
        Message::Attestation(AttestationVote::sign(found, liar.index, &liar.set(), &liar.vote_key).into_inner())
    };
    let start = |counter, index| Start::sign(counter, [7; 16], index, &liar.set(), &liar.vote_key);
    let never = start(round, ValidatorIndex(0));
    vec![
        attest(0, None),
        attest(1, None),
        attest(2, Some(digest(round))),
        attest(1_000, None),
        attest(1_000_000, None),
        Message::Start(start(round, liar.index).into_inner()),
        Message::StartRecord(StartRecord::sign(&never, liar.index, &liar.set(), &liar.vote_key).into_inner()),
    ]
}

/// Writes the same frames again and again on a gossip stream of each link, for as long as they stand.
pub fn keep_gossiping(
    runtime: &Runtime,
    liar: &Liar,
    pause: Duration,
    make: impl Fn(u64) -> Vec<u8> + Clone + Send + Sync + 'static,
) -> Attack {
    let liar = liar.clone();
    let writing = runtime.spawn(async move {
        use futures::AsyncWriteExt;
        // Anew for each attack: a node reads only the first few streams that a connection opens for gossip.
        let links = futures::future::join_all((0..LIAR).map(|place| liar.connect(place))).await;
        let writing = links.iter().map(async |link| {
            let Some(mut stream) = link.open_gossip().await else { return };
            for round in 0u64.. {
                if stream.write_all(&make(round)).await.is_err() || stream.flush().await.is_err() {
                    return;
                }
                tokio::time::sleep(pause).await;
            }
        });
        futures::future::join_all(writing).await;
    });
    Attack::of([writing])
}
