//! Proposals and elections say what happened, and warn of what would.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use syndic_tests::network::cluster::Cluster;
use syndic_tests::network::members::decide;

#[test]
fn history_stays_true_and_a_revert_or_a_failing_election_is_announced() {
    let mut network =
        Cluster::found_with(&["AB", "CD", "EF", "GH"], "idle_interval = 1000\nepoch_length = 4000\nprotocol = 2");
    network.start_all();
    let by = |code: &str, arguments: &[&str]| {
        network.syndic(&[arguments, &["--key", &network.argument(&format!("{code}.key"))]].concat())
    };
    by("AB", &["proposal", "new", "--by", "AB", "--set", "leader_timeout=1500"]).done();
    decide(&network, &["--set", "idle_interval=900"], &["CD", "EF"]);
    let vote = by("CD", &["proposal", "vote", "1", "--approve", "--by", "CD"]);
    assert!(vote.status == 2 && vote.err.contains("idle_interval from 900 back to 1000"), "{vote:?}");
    decide(&network, &["--set", "idle_interval=800", "--stake", "AB=2"], &["CD", "EF"]);
    let listed = network.syndic(&["proposal", "list"]).done().out;
    assert!(["from 1000 to 900", "from 900 to 800"].iter().all(|change| listed.contains(change)), "{listed}");
    assert_eq!(
        network.syndic(&["proposal", "show", "2", "--json"]).done().json()["final_tally"]["stake_in_favour"],
        "3"
    );

    let delegated = by("GH", &["delegate", "GH", "--to", "AB"]).done();
    assert!(delegated.err.contains("warning: with this delegation, elections will fail"), "{delegated:?}");
    let reason = "only 3 candidates are ready and have stake";
    network.wait("candidates says why", || network.syndic(&["candidates"]).done().out.contains(reason).then_some(()));
    network.wait("the log says why", || network.nodes[0].log().contains(reason).then_some(()));
    let epochs = network.wait("the list of epochs says why", || {
        let page: serde_json::Value = serde_json::from_str(&network.nodes[0].get("/v1/epochs").unwrap().1).unwrap();
        let is_noted = page["epochs"][0]["election_failure"].as_str().is_some_and(|own| own.starts_with(reason));
        is_noted.then(|| page["epochs"].as_array().unwrap().clone())
    });
    assert!(epochs.last().unwrap()["election_failure"].is_null(), "{epochs:?}");
}
