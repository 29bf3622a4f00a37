//! Gifts on a network, claimed by many at a time. The pages have their tests in `web/e2e`.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use syndic_tests::network::processes::{Network, Said, text};

const CODES: [&str; 4] = ["AB", "CD", "EF", "GH"];

/// A network in which Alice has 100 points; her account.
fn with_points() -> (Network, String) {
    let network = Network::running(&CODES);
    let operator = network.argument("AB.key");
    let create =
        ["asset", "create", "PTS", "--issuer", "AB", "--name", "Points", "--kind", "points", "--decimals", "0"];
    network.syndic(&[&create[..], &["--key", &operator]].concat()).done();
    let alice = network.open("AB", 1, &network.new_key("alice.key"));
    network.syndic(&["asset", "mint", "PTS", "100", "--to", &alice, "--key", &operator]).done();
    (network, alice)
}

fn give(network: &Network, alice: &str, options: &[&str]) -> String {
    let key = network.argument("alice.key");
    let create = ["gift", "create", "30", "PTS", "--from", alice, "--key", &key, "--json"];
    text(&network.syndic(&[&create[..], options].concat()).done().json(), "link")
}

#[test]
fn of_two_hundred_who_claim_at_a_time_through_four_nodes_exactly_as_many_win_as_there_are_shares() {
    let (network, alice) = with_points();
    let link = give(&network, &alice, &["--shares", "20", "--random"]);
    let holder = network.new_key("racers.key");
    let accounts: Vec<String> =
        (0..200).map(|number| network.open(CODES[number % 4], 1_000 + number as u64, &holder)).collect();
    let race = |place: usize| {
        let own = accounts.iter().skip(place).step_by(8);
        own.map(|account| {
            let node = network.nodes[place % 4].url();
            (account.clone(), network.syndic(&["gift", "claim", &link, "--to", account, "--node", &node]))
        })
        .collect::<Vec<(String, Said)>>()
    };
    let ends: Vec<(String, Said)> = std::thread::scope(|scope| {
        let racers: Vec<_> = (0..8).map(|place| scope.spawn(move || race(place))).collect();
        racers.into_iter().flat_map(|racer| racer.join().unwrap()).collect()
    });
    let (won, lost): (Vec<_>, Vec<_>) = ends.into_iter().partition(|(_, said)| said.status == 0);
    assert_eq!((won.len(), lost.len()), (20, 180));
    assert!(lost.iter().all(|(_, said)| said.err.contains("the gift is fully claimed")), "{:?}", lost[0]);
    network.wait_height(network.height());
    for node in &network.nodes {
        let shares: Vec<u64> = won.iter().map(|(account, _)| network.available(node, account, "PTS")).collect();
        assert!(shares.iter().all(|share| *share > 0) && shares.iter().sum::<u64>() == 30, "{shares:?}");
    }
    network.check_same_chain();
}
