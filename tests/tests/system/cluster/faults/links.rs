//! Cut links, and nodes that are killed or frozen, while orders are paid and epochs end.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "tests stop where an expectation breaks")]

use std::time::Duration;
use syndic_tests::faults::links::{Condition, Links};
use syndic_tests::network::cluster::Cluster;

use crate::bad_links::{CODES, PARAMETERS, Scene, with_epochs};
use syndic_tests::network::time;

/// While three are away that lead one after the other, nothing is final for no longer than this, by the same reckoning: four capped
/// timeouts (`docs/internals/consensus.md`, "The liveness bound").
const FINAL_WITHOUT_THREE_WITHIN: Duration = Duration::from_secs(4 * 2 + 4 + 1);

fn scene(nodes: usize, parameters: &str, condition: Condition) -> Scene {
    let network = Cluster::found_with(&CODES[..nodes], parameters);
    let links = Links::between(&network);
    Scene::start(network, links, condition)
}

#[test]
fn halves_that_cannot_hear_each_other_stand_still_and_go_on_together() {
    let scene = scene(4, &with_epochs(4), Condition::default());
    for halves in [[0, 0, 1, 1], [0, 1, 1, 0]] {
        scene.links.part(|node| halves[node]);
        scene.stands_still(Duration::from_secs(3));
        scene.links.mend();
        scene.pays("payments go on after the halves have met");
    }
    scene.ends("2 and 2");
}

#[test]
fn three_go_on_without_the_one_that_is_cut_off_or_only_speaks_or_only_hears() {
    let scene = scene(4, &with_epochs(4), Condition::default());
    for (speaks, hears) in [(false, false), (true, false), (false, true)] {
        for other in 1..4 {
            scene.links.set(0, other, |link| link.is_cut = !speaks);
            scene.links.set(other, 0, |link| link.is_cut = !hears);
        }
        scene.pays("payments go on without one");
        scene.links.mend();
        scene.network.wait_ready();
    }
    scene.ends("3 and 1");
}

/// Three of ten are less than a third. There is one epoch: a new one would restart the leader schedule.
#[test]
fn ten_go_on_with_three_of_them_gone_in_three_ways() {
    let mut scene = scene(10, PARAMETERS, Condition { delay: Duration::from_millis(5), ..Condition::default() });
    // Equal weights lead in the order of their places: each of the three costs a longer timeout than the one before.
    scene.links.set_of(4, |link| link.is_cut = true);
    scene.network.nodes[5].kill();
    scene.network.nodes[6].freeze(true);
    let pause = scene.longest_pause();
    let allowed = FINAL_WITHOUT_THREE_WITHIN;
    assert!(
        !time::is_reliable() || pause < allowed,
        "without three nothing became final for {pause:?}, not within {allowed:?}"
    );
    scene.pays("payments go on without three");
    scene.network.nodes[5].start();
    scene.network.nodes[6].freeze(false);
    scene.ends("10 without 3");
}
