//! Voters see who would decide proposals afterwards.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use super::one_key::Scene;
use serde_json::Value;

fn codes(answer: &Value) -> Vec<&str> {
    answer["findings"].as_array().into_iter().flatten().map(|finding| finding["code"].as_str().unwrap()).collect()
}

#[test]
fn a_member_that_would_decide_alone_is_named_at_every_step() {
    let scene = Scene::start("6");
    let propose = |changes: &str| scene.done(&format!("proposal create --by AB --key net/keys/AB.key {changes}"));
    assert_eq!(codes(&propose("--stake GH=1000")), ["stake_shares", "passes_proposals_alone"]);
    let cases: [(&str, &[&str]); 5] = [
        ("--stake EF=110", &["stake_shares"]),
        ("--stake CD=200", &["stake_shares", "blocks_proposals_alone"]),
        ("--set approval_share=7000 --stake CD=150", &["stake_shares", "blocks_proposals_alone"]),
        ("--set idle_interval=5000", &[]),
        // Three candidates are too few, so it can take effect only after an admission.
        ("--suspend EF --stake CD=900 --force", &["stake_shares", "passes_proposals_alone"]),
    ];
    for (changes, expected) in cases {
        assert_eq!(codes(&propose(changes)), expected, "{changes}");
    }
    let shown = scene.done("proposal show 1");
    assert_eq!(
        shown["findings"][0]["values"]["shares"],
        "AB 25.0% → 7.6%, CD 25.0% → 7.6%, EF 25.0% → 7.6%, GH 25.0% → 76.9%"
    );
    assert_eq!(shown["differences"][0]["undo"], "only with the vote of GH: a proposal with --stake GH=100");

    let node = scene.network.client().node().to_owned();
    let vote = |by: &str| format!("proposal vote 1 --approve --by {by} --key net/keys/{by}.key");
    let at_terminal = |typed: &str| {
        let line = format!("no_proxy='*' syndic --node {node} {}", vote("CD"));
        scene.shell.run(&format!("echo {typed} | script -qec \"{line}\" /dev/null"))
    };
    let declined = at_terminal("no");
    assert!(declined.status == 2 && declined.out.contains("GH could pass any proposal alone"), "{declined:?}");
    assert_eq!(scene.done("proposal show 1")["stake_in_favour"], "100");
    at_terminal("yes").done();
    let unattended = scene.done(&vote("EF"));
    assert!(unattended["warnings"][0].as_str().unwrap().contains("GH could pass any proposal alone"), "{unattended}");
    assert_eq!(scene.done("proposal show 1")["status"], "enacted");
}
