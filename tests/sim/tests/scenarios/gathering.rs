//! The leader's wait for the next batches of busy authors.
#![allow(clippy::unwrap_used, reason = "tests stop where an expectation breaks")]

use syndic_consensus::agreement::{BatchInfo, Input, Output, Promise};
use syndic_sim::simulation::members::PARAMETERS;
use syndic_sim::simulation::stage::{Stage, genesis};
use syndic_types::block::Block;
use syndic_types::codec::List;
use syndic_types::hash::Digest;
use syndic_types::message::Message;
use syndic_types::numbers::Epoch;
use syndic_types::vote::Subject;

/// The leader of view 2, after view 1 has finalized a batch of each of some authors in so many milliseconds.
fn after_block(authors: u8, bytes: u64, took: u64) -> Stage {
    let mut stage = Stage::voting(Stage::voting(0).leader(2).0);
    let batch =
        |author: u8| BatchInfo { bytes, ..stage.batch(author.into(), Digest::from_bytes([author; 32]), stage.now) };
    let batches: Vec<_> = (0..authors).map(batch).collect();
    batches.iter().for_each(|batch| drop(stage.step(Input::BatchHeld(*batch))));
    let batches = List::try_from(batches.iter().map(|batch| batch.digest).collect::<Vec<_>>()).unwrap();
    stage.wait(20);
    let block = Block { batches, ..stage.block(1, &genesis()) };
    stage.step(Input::Proposal(stage.proposal(block.clone())));
    stage.wait(took);
    for subject in [Subject::Notarize(block.digest()), Subject::Finalize(block.digest())] {
        stage.step(Input::Certificate(stage.certificate(1, subject)));
    }
    stage
}

/// An author's next batch reaches everybody. Returns how many batches the leader announces then.
fn arrives(stage: &mut Stage, author: u8) -> usize {
    let digest = Digest::from_bytes([0x80 | author; 32]);
    let outputs = stage.step(Input::BatchHeld(stage.batch(author.into(), digest, stage.now)));
    for from in stage.set.indices().filter(|index| *index != stage.leader(2)).collect::<Vec<_>>() {
        stage.step(Input::Announced { epoch: Epoch::ZERO, from, batches: vec![digest] });
    }
    let count =
        |output| if let Output::Send(_, Message::Announce { batches, .. }) = output { batches.len() } else { 0 };
    outputs.into_iter().map(count).sum()
}

/// How many batches the leader has proposed.
fn proposed(stage: &Stage) -> Option<usize> {
    stage.promised.iter().find_map(|promise| match promise {
        Promise::Proposal(proposal) => Some(proposal.block.batches.len()),
        _ => None,
    })
}

#[test]
fn busy_authors_share_the_next_block_and_one_announcement() {
    // The size of a batch of two plain transfers.
    let mut stage = after_block(3, 479, 10);
    stage.wait(15);
    assert!(stage.core.expects_proposal(stage.now));
    assert_eq!((arrives(&mut stage, 0), arrives(&mut stage, 2), proposed(&stage)), (0, 0, None));
    assert_eq!((arrives(&mut stage, 1), proposed(&stage)), (3, Some(3)));
}

#[test]
fn an_author_that_stays_away_costs_a_bounded_wait() {
    let longest = (PARAMETERS.leader_timeout_short * 3 / 4).min(200);
    for (took, wait) in [(5, 30), (40, longest - 40)] {
        let mut stage = after_block(2, 1_000, took);
        arrives(&mut stage, 0);
        stage.wait(wait - 1);
        assert_eq!(proposed(&stage), None, "{took}");
        stage.wait(1);
        assert_eq!(proposed(&stage), Some(1), "{took}");
        assert!(!stage.core.expects_proposal(stage.now));
    }
}

#[test]
fn nobody_waits_for_a_lone_author_for_lone_payments_for_bulk_traffic_or_on_slow_links() {
    for (authors, bytes, took) in [(1, 1_000, 10), (2, 400, 10), (2, 50_000, 10), (2, 1_000, 80)] {
        let mut stage = after_block(authors, bytes, took);
        stage.wait(10);
        assert_eq!((arrives(&mut stage, 3), proposed(&stage)), (1, Some(1)), "{authors} {bytes} {took}");
    }
}
