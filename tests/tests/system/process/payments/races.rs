//! Two hundred who want the same at a time, through four nodes: as many have it as can, and each other one learns why not.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use syndic_tests::network::market::Market;
use syndic_tests::network::processes::{Said, text};

const RACERS: usize = 200;
const AT_ONCE: usize = 8;

/// Everybody tries, each at one of the nodes; gives those who won and those who did not.
fn race(run: impl Fn(usize) -> Said + Sync) -> (Vec<Said>, Vec<Said>) {
    let ends: Vec<Said> = std::thread::scope(|scope| {
        let own = |first: usize| (first..RACERS).step_by(AT_ONCE);
        let racers: Vec<_> = (0..AT_ONCE)
            .map(|first| {
                scope.spawn({
                    let run = &run;
                    move || own(first).map(run).collect::<Vec<_>>()
                })
            })
            .collect();
        racers.into_iter().flat_map(|racer| racer.join().unwrap()).collect()
    });
    ends.into_iter().partition(|said| said.status == 0)
}

#[test]
fn of_two_hundred_at_a_time_one_has_the_voucher_and_one_the_last_unit() {
    let market = Market::new("2");
    let network = &market.network;
    let code = market.show("5m");
    let (won, lost) = race(|racer| market.accept(&code, "4", racer % 4));
    assert_eq!((won.len(), lost.len()), (1, RACERS - 1));
    let reason = format!("{} already redeemed the voucher, at ", market.shop);
    assert!(
        lost.iter().all(|said| said.err.contains(&reason)),
        "{:?}",
        lost.iter().find(|said| !said.err.contains(&reason))
    );
    assert_eq!(market.has(&market.shop, "EUR"), 400);

    // An exchange of which one unit is left.
    let key = network.argument("alice.key");
    let offer =
        ["offer", "create", "--from", &market.alice, "--give", "1 TEA", "--want", "1 EUR", "--parts", "--key", &key];
    let id = text(&network.syndic(&[&offer[..], &["--json"]].concat()).done().json(), "transaction");
    let fund = network.argument("fund.key");
    let (won, lost) = race(|racer| {
        let node = network.nodes[racer % 4].url();
        network.syndic(&["offer", "take", &id, "--by", &market.fund, "--pay", "1", "--key", &fund, "--node", &node])
    });
    assert_eq!((won.len(), lost.len()), (1, RACERS - 1));
    assert!(lost.iter().all(|said| said.err.contains("took the offer, at")), "{:?}", lost[0]);
    assert_eq!((market.has(&market.fund, "TEA"), market.has(&market.alice, "EUR")), (1, 100));
    network.wait_height(network.height());
    network.check_same_chain();
}
