//! What ends at one instant: much of it comes back soon, in blocks that hold up nobody.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use std::time::{Duration, Instant};
use syndic_client::api::problem::ProblemKind;
use syndic_client::client::Client;
use syndic_client::signer::{Signer, sign};
use syndic_client::submission::{build, fresh_reference};
use syndic_testkit::suite_or_soak;
use syndic_tests::network::cluster::Cluster;
use syndic_tests::network::processes::number;
use syndic_tests::network::time::{self, now, valid_for};
use syndic_types::codec::{self, List, Text};
use syndic_types::instruction::Instruction;
use syndic_types::numbers::Amount;
use syndic_types::offer::{Leg, Offer};
use syndic_types::signature::SecretKey;
use syndic_types::transaction::INSTRUCTIONS_MAX;

/// All have come back so soon after their end.
const BACK_WITHIN: Duration = Duration::from_secs(60);
/// A payment meanwhile is final within this.
const PAID_WITHIN: Duration = Duration::from_secs(5);

#[test]
fn many_offers_that_end_at_one_instant_come_back_and_hold_up_nobody() {
    // Making them takes a few seconds. They stay open much longer, so a busy machine has time.
    let (offers, open_milliseconds): (usize, u64) = suite_or_soak((4_000, 35_000), (100_000, 60_000));
    let network = Cluster::running(&["AB", "CD", "EF", "GH"]);
    let operator = network.argument("AB.key");
    for asset in ["PTS", "GEM"] {
        let create =
            ["asset", "create", asset, "--issuer", "AB", "--name", asset, "--decimals", "0", "--key", &operator];
        network.syndic(&create).done();
    }
    let key = SecretKey::from_seed(&[5; 32]);
    let alice = network.open("AB", 1, &key.public().to_string());
    let bob = network.open("CD", 2, &network.new_key("bob.key"));
    for account in [&alice, &bob] {
        network.syndic(&["asset", "mint", "PTS", &offers.to_string(), "--to", account, "--key", &operator]).done();
    }

    let until = now().saturating_add(open_milliseconds);
    let leg =
        |asset: &str| List::try_from(vec![Leg { asset: asset.parse().unwrap(), amount: Amount::new(1) }]).unwrap();
    let offer = Offer {
        from: alice.parse().unwrap(),
        give: leg("PTS"),
        want: leg("GEM"),
        to: None,
        is_divisible: false,
        until,
        note: Text::default(),
    };
    let client = Client::of_nodes(&network.nodes.iter().map(|node| node.url()).collect::<Vec<_>>()).unwrap();
    let chain = time::block_on(client.chain()).unwrap();
    let made: Vec<Vec<u8>> = (0..offers.div_ceil(INSTRUCTIONS_MAX))
        .map(|place| {
            let count = (offers - place * INSTRUCTIONS_MAX).min(INSTRUCTIONS_MAX);
            let instructions = vec![Instruction::OfferCreate(Box::new(offer.clone())); count];
            let valid_until = valid_for(Duration::from_secs(600));
            let content =
                build(chain, instructions, &[key.public()], fresh_reference(valid_until), valid_until).unwrap();
            let signers: [&dyn Signer; 1] = [&key];
            codec::encode(&sign(content, &signers).unwrap())
        })
        .collect();
    let begun = Instant::now();
    for (place, some) in made.chunks(16).enumerate() {
        let (node, mut left) = (network.nodes[place % 4].url(), some.to_vec());
        while !left.is_empty() {
            let answer = time::block_on(client.send_batch_to(&node, &left)).unwrap();
            let is_busy = answer.items.iter().map(|item| match &item.problem {
                None => false,
                Some(problem) if matches!(problem.code, ProblemKind::TryLater | ProblemKind::NotReady) => true,
                Some(problem) => panic!("{}", problem.detail),
            });
            left = left.into_iter().zip(is_busy).filter(|(_, is_busy)| *is_busy).map(|(bytes, _)| bytes).collect();
            if !left.is_empty() {
                time::sleep(Duration::from_millis(50));
            }
        }
    }
    let balances = |place: usize| {
        let (_, body) = network.nodes[place].get(&format!("/v1/accounts/{alice}/balances")).unwrap();
        let body: serde_json::Value = serde_json::from_str(&body).unwrap();
        (number(&body["balances"][0], "available").unwrap(), number(&body["balances"][0], "held").unwrap())
    };
    network.wait("all offers are open", || (balances(0) == (0, offers as u64)).then_some(()));
    println!("{offers} offers were made in {:?}", begun.elapsed());
    assert!(now() < until, "the machine is too slow to make them in time");

    // Somebody else pays all the while.
    time::sleep(Duration::from_millis(until.since(now()).saturating_sub(1_000)));
    let (key, mut slowest) = (network.argument("bob.key"), Duration::ZERO);
    let since_end = || Duration::from_millis(now().since(until));
    while (0..4).any(|place| balances(place).1 > 0) {
        assert!(since_end() < BACK_WITHIN, "{:?} after {BACK_WITHIN:?}", balances(0));
        let begun = time::instant();
        network.syndic(&["transfer", "1", "PTS", "--from", &bob, "--to", &alice, "--key", &key]).done();
        slowest = slowest.max(time::instant() - begun);
    }
    let took = since_end();
    println!("all came back in {took:?}; the slowest payment meanwhile took {slowest:?}");
    assert!(!time::is_reliable() || slowest < PAID_WITHIN, "a payment took {slowest:?}");
    network.wait_height(network.height());
    network.check_same_chain();
    network.syndic(&["audit", "--state-only"]).done();
}
