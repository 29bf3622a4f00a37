//! Tests which peer messages and batches a node accepts under load.

use super::*;
use syndic_node_core::testing::{TestNode, key, vote_keys};
use syndic_types::batch::BatchContent;
use syndic_types::codec::{List, Version, encode};
use syndic_types::numbers::View;
use syndic_types::scheme::{AnySecretKey, Scheme};
use syndic_types::transaction::SignedTransaction;
use syndic_types::validator_set::ValidatorIndex;
use syndic_types::vote::{Start, Subject, Vote};

/// Sends a peer's vote and start announcement while `waiting` blocks are unexecuted; returns the core's inputs.
async fn taken(world: &TestNode, waiting: u64) -> Vec<Input> {
    let (shared, by) = (world.shared.clone(), ValidatorIndex(1));
    shared.board.waiting_to_execute.store(waiting, Ordering::Relaxed);
    let (set, vote_key) = (shared.epoch().set.clone(), &vote_keys()[1]);
    let vote = Vote::sign(View::new(1), Subject::Nullify, by, &set, vote_key);
    let start = Start::sign(1, [0; 16], by, &set, vote_key);
    let ((peer, incoming), (fetcher, _wanted)) = (mpsc::channel(2), mpsc::channel(1));
    for message in [Message::Vote(*vote), Message::Start(*start)] {
        peer.send(InboundMessage { from: vote_key.public(), message }).await.unwrap();
    }
    drop(peer);
    let (agreement, events) = std::sync::mpsc::sync_channel(2);
    tokio::task::spawn_blocking(move || messages(&shared, incoming, &agreement, &fetcher)).await.unwrap();
    events.iter().filter_map(|event| if let Event::Input(input) = event { Some(*input) } else { None }).collect()
}

#[tokio::test]
async fn nothing_more_becomes_final_at_a_node_while_too_many_blocks_wait_to_be_executed() {
    let world = TestNode::new().await;
    assert!(matches!(taken(&world, WAITING_TO_EXECUTE_MAX).await[..], [Input::Start(_)]));
    assert!(matches!(taken(&world, WAITING_TO_EXECUTE_MAX - 1).await[..], [Input::Vote(_), Input::Start(_)]));
    assert_eq!(world.shared.board.tallies.messages_passed_over.load(Ordering::Relaxed), 1);
}

#[tokio::test]
async fn a_batch_with_slow_signatures_is_verified_only_within_the_rate_limit_of_its_sender() {
    let world = TestNode::new().await;
    // A key that is not a peer's has no rate limit to charge.
    let stranger = key(200).public();
    let look = |transaction: SignedTransaction| {
        let content = BatchContent {
            version: Version,
            chain: world.shared.chain,
            epoch: Epoch::ZERO,
            author: "BB".parse().unwrap(),
            created: clock::now(),
            sequence: 0,
            transactions: List::try_from(vec![transaction]).unwrap(),
        };
        let digest = content.digest();
        (look_at(&world.shared, &stranger, &encode(&content.sign(&key(50 + b'B')))).map(drop), digest)
    };
    let mut payment = world.pay(1, None);
    assert_eq!(look(payment.clone()).0, Ok(()));
    let signer = AnySecretKey::from_bytes(Scheme::Sm2, &[1; 32]).unwrap().public();
    payment.content.signers = List::try_from(vec![signer]).unwrap();
    let (verdict, digest) = look(payment);
    assert_eq!(verdict, Err(Verdict::Ignore));
    assert!(world.shared.arriving.begin(&digest), "the batch can still arrive from another peer");
}
