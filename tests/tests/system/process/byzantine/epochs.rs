//! A member that lies while epochs end and institutions decide; and one that was removed and goes on as if it had not been.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use futures::AsyncWriteExt;
use std::sync::Arc;
use std::time::Duration;
use syndic_consensus::leader_schedule::LeaderSchedule;
use syndic_tests::byzantine::gossip;
use syndic_tests::byzantine::liar::{Liar, Link};
use syndic_tests::byzantine::lies::{false_results, keep_saying, lies};
use syndic_tests::byzantine::measure::metric;
use syndic_tests::byzantine::payments::Payments;
use syndic_tests::byzantine::scene::wait_voting;
use syndic_tests::faults::crashes::payer::{Load, Payer};
use syndic_tests::faults::crashes::sets;
use syndic_tests::network::members::{decide, epoch, vote_key_of, wait_for_validators};
use syndic_tests::network::processes::{Network, Node};
use syndic_types::codec::encode;
use syndic_types::numbers::Epoch;
use syndic_types::transaction::TransactionId;
use tokio::runtime::Runtime;

const CODES: [&str; 5] = ["AB", "CD", "EF", "GH", "JK"];
/// Who lies.
const LIAR: usize = 4;
/// Between two rounds of lies.
const PAUSE: Duration = Duration::from_millis(100);

/// The liar, connected with each of the others.
fn links(runtime: &Runtime, liar: &Liar) -> Vec<Link> {
    runtime.block_on(async {
        let mut links = Vec::new();
        for place in 0..LIAR {
            links.push(liar.connect(place).await);
        }
        links
    })
}

#[test]
fn a_validator_that_lies_through_the_end_of_an_epoch_bends_no_election_and_is_barred() {
    let mut network = Network::found_with(&CODES, "idle_interval = 1000\nepoch_length = 10000");
    let mut liar = Liar::of(&network, LIAR);
    network.start_all();
    let payer = Payer::begin(&network, &Load::in_background(7));

    // As soon as an epoch has begun JK's node ends, and the liar has its keys.
    let before = epoch(&network.nodes[LIAR]);
    let present = network.wait("an epoch begins in which JK validates", || {
        let (node, now) = (&network.nodes[LIAR], epoch(&network.nodes[LIAR]));
        (now > before && vote_key_of(node, "JK").is_some()).then_some(now)
    });
    network.nodes[LIAR].kill();
    let mut known = sets::of(&network.nodes[LIAR].directory, &liar.genesis);
    liar.enter(known.remove(&Epoch::new(present)).unwrap());

    // It lies until the epoch is over, about that too. The others decide, elect and pay meanwhile.
    let runtime = Runtime::new().unwrap();
    let (all, teller, schedule) = (Arc::new(links(&runtime, &liar)), liar.clone(), LeaderSchedule::new(&liar.set()));
    let lying = keep_saying(&runtime, &all, PAUSE, move |link, round| {
        [lies(&teller, &schedule, link, round), false_results(&teller, link, round)].concat()
    });
    let paid = payer.answered();
    decide(&network, &["--stake", "AB=2", "--reason", "it grew"], &["CD", "EF", "GH"]);
    wait_for_validators(&network, &network.nodes[..LIAR], &CODES[..LIAR]);
    assert!(payer.answered() > paid, "no order was paid while JK lied");
    drop(lying);
    drop(all);
    for node in &network.nodes[..LIAR] {
        assert!(metric(node, "evidence_seen_total") > 0, "{} saw no contradiction", node.code);
    }
    network.wait("JK is barred", || {
        network.syndic(&["evidence", "show"]).done().out.contains("JK's validator").then_some(())
    });

    // Its own node follows the chain that the others agreed on.
    network.nodes[LIAR].start();
    assert!(payer.finish(&network) > 0);
    network.check_same_chain();
    network.check_logs();
}

/// Gives all nodes a batch of the liar's with an honest payment.
fn hand_in(runtime: &Runtime, links: &[Link], liar: &Liar, payments: &Payments, sequence: u64) -> TransactionId {
    let signed = payments.unsigned().sign(std::slice::from_ref(&payments.key));
    let id = signed.content.id();
    let frame = gossip::publish(&gossip::topic(liar.chain), &encode(&liar.batch(sequence, vec![signed])));
    runtime.block_on(async {
        for link in links {
            let mut stream = link.open_gossip().await.unwrap();
            stream.write_all(&frame).await.unwrap();
            stream.close().await.unwrap();
        }
    });
    id
}

#[test]
fn nobody_takes_the_batches_of_an_institution_that_was_removed() {
    let mut network = Network::found(&CODES);
    let liar = Liar::of(&network, LIAR);
    network.nodes.iter_mut().take(LIAR).for_each(Node::start);
    wait_voting(&network, &[0, 1, 2, 3]);
    let mut payments = Payments::prepare(&network);
    let runtime = Runtime::new().unwrap();
    let links = links(&runtime, &liar);

    // As long as it takes part its batches are ordered like anybody's.
    let id = hand_in(&runtime, &links, &liar, &payments, 1);
    let (status, outcome) = network.nodes[0].get(&format!("/v1/transactions/{id}?wait=20000")).unwrap();
    assert!(status == 200 && outcome.contains("\"applied\""), "{outcome}");
    payments.note_paid();

    decide(&network, &["--remove", "JK"], &["CD", "EF", "GH"]);
    let (others, height) = (&network.nodes[..LIAR], network.height());
    network
        .wait("all have the block that removed it", || others.iter().all(|node| node.height() >= height).then_some(()));
    let id = hand_in(&runtime, &links, &liar, &payments, 2);
    for node in others {
        payments.pay(node);
    }
    for node in others {
        let (status, answer) = node.get(&format!("/v1/transactions/{id}")).unwrap();
        assert!(status == 200 && answer.contains("\"unknown\""), "{}: {answer}", node.code);
    }
    payments.check(&network, others);
    network.check_logs();
}
