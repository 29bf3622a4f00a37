//! A validator with 33 of 100 of the stake leads with two faces: no fork, no long halt, and it is barred.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use serde_json::Value;
use std::sync::Arc;
use std::time::Duration;
use syndic_consensus::leader_schedule::LeaderSchedule;
use syndic_testkit::assert_timing;
use syndic_tests::byzantine::liar::Answers;
use syndic_tests::byzantine::lies::{false_results, keep_saying, lies};
use syndic_tests::byzantine::scene::{LIAR, Scene};
use syndic_tests::byzantine::two_faced::{keep_leading, keep_listing};
use syndic_tests::network::processes::number;
use syndic_types::batch::BatchContent;
use syndic_types::codec::encode;
use syndic_types::message::{Request, Response};
use syndic_types::numbers::View;
use syndic_types::vote::Subject;

const PARAMETERS: &str = "idle_interval = 1000\nleader_timeout = 500\nleader_timeout_max = 2000\n\
                          [stakes]\nAB = 23\nCD = 22\nEF = 22\nGH = 33";
/// Two capped timeouts: one faulty leader at a time (`docs/internals/consensus.md`, "The liveness bound").
const FINAL_WITHIN: Duration = Duration::from_secs(2 * 2);
/// So many of its blocks become final, each of which one honest node had not voted for.
const SPLITS: usize = 9;

/// How many of the newest final blocks are the liar's.
fn led_by_liar(scene: &Scene, schedule: &LeaderSchedule) -> usize {
    let page: Value = serde_json::from_str(&scene.honest()[0].get("/v1/blocks?limit=200").unwrap().1).unwrap();
    let views = page["blocks"].as_array().unwrap().iter().filter_map(|block| number(block, "view"));
    views.filter(|view| *view > 0 && schedule.leader(View::new(*view)) == scene.liar.index).count()
}

#[test]
fn a_third_less_one_that_splits_the_honest_between_valid_blocks_forks_nothing() {
    let mut scene = Scene::set_with(PARAMETERS);
    let (liar, set) = (scene.liar.clone(), scene.liar.set());
    assert_eq!((set.get(liar.index).unwrap().weight.get(), set.total().get()), (33, 100));
    let (links, schedule) = (Arc::new(scene.links()), LeaderSchedule::new(&set));
    let mut longest = Duration::ZERO;
    let mut pay = |scene: &mut Scene| {
        for node in &scene.network.nodes[..LIAR] {
            longest = longest.max(scene.payments.pay(node));
        }
    };

    let leading = keep_leading(&scene.runtime, &liar, &links);
    let has_split = (0..100).any(|_| {
        pay(&mut scene);
        led_by_liar(&scene, &schedule) >= SPLITS
    });
    assert!(has_split, "the liar's blocks do not become final:\n{}", scene.network.logs());
    drop(leading);

    // So far no node has seen both faces. Now all do.
    let _lying = keep_saying(&scene.runtime, &links, Duration::from_millis(100), move |link, round| {
        [lies(&liar, &schedule, link, round), false_results(&liar, link, round)].concat()
    });
    (0..3).for_each(|_| pay(&mut scene));
    println!("a leader with two faces: payments take at most {longest:.0?}");
    assert_timing!(longest < FINAL_WITHIN, "a payment took {longest:?}");
    scene.network.wait("GH is barred", || {
        scene.network.syndic(&["evidence", "show"]).done().out.contains("GH's validator").then_some(())
    });
    scene.check_end();
}

#[test]
fn a_leader_gets_no_batch_stored_that_is_dated_in_the_future() {
    let mut scene = Scene::set();
    let content =
        scene.liar.batch(1, vec![scene.payments.unsigned().sign(std::slice::from_ref(&scene.payments.key))]).content;
    let content = BatchContent { created: content.created.saturating_add(365 * 24 * 3_600_000), ..content };
    let (digest, batch) = (content.digest(), content.sign(&scene.liar.node_key));
    let answer = encode(&Response::Batches(vec![batch].try_into().unwrap()));
    let answers = Answers::With(Arc::new(move |_| answer.clone()));
    let links = (0..LIAR).map(|to| scene.runtime.block_on(scene.liar.connect_with(to, answers.clone())));
    let links = Arc::new(links.collect::<Vec<_>>());
    let leading = keep_listing(&scene.runtime, &scene.liar, &links, digest);
    let is_for_it = |request: &Request| matches!(request, Request::Batches(asked) if asked.contains(&digest));
    let was_asked = (0..100).any(|_| {
        scene.payments.pay(&scene.network.nodes[0]);
        links.iter().all(|link| link.was_asked(is_for_it))
    });
    for _ in 0..4 {
        scene.payments.pay(&scene.network.nodes[0]);
    }
    drop(leading);
    for node in &mut scene.network.nodes[..LIAR] {
        assert!(node.stop().success());
        let store = syndic_storage::BatchStore::open(&node.directory.join("data"), scene.liar.chain).unwrap();
        assert!(!store.contains(&digest).unwrap(), "{} has stored it", node.code);
    }
    assert!(was_asked, "{}", scene.network.logs());
}

#[test]
fn votes_that_are_replayed_are_not_verified_again() {
    const ROUNDS: u64 = 100;
    let scene = Scene::set();
    let (liar, links) = (scene.liar.clone(), Arc::new(scene.links()));
    let before = ["votes_verified_total", "network_messages_in_total"].map(|name| scene.metric(name));
    let votes = vec![liar.vote(1, Subject::Nullify); 50];
    let _saying = keep_saying(&scene.runtime, &links, Duration::from_millis(50), move |_, round| {
        if round < ROUNDS { votes.clone() } else { Vec::new() }
    });
    let sent = ROUNDS * 50 * LIAR as u64;
    scene
        .network
        .wait("the votes have come", || (scene.metric("network_messages_in_total") >= before[1] + sent).then_some(()));
    let verified = scene.metric("votes_verified_total") - before[0];
    assert!(verified < sent / 4, "{verified} votes were verified while {sent} replays came");
}
