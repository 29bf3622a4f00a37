//! Every order of events of four validators, one of which lies, as far as a few seconds go; `explore` goes farther.

use std::time::Duration;
use syndic_sim::exhaustive::search::{Bounds, Found, search};

const TIME: Duration = Duration::from_secs(300);

fn found(liars: &[u16], views: u64, restarts: bool) -> Found {
    search(Bounds { liars: liars.to_vec(), views, restarts, is_plain: false, time: TIME })
}

#[test]
#[ignore = "soak"]
fn the_search_by_groups_finds_all_that_is_found_state_by_state_and_no_more() {
    for (liar, views, restarts) in [(0, 1, true), (1, 1, true), (3, 2, false)] {
        let plain = search(Bounds { liars: vec![liar], views, restarts, is_plain: true, time: TIME });
        let found = found(&[liar], views, restarts);
        assert!(plain.is_complete && found.is_complete && plain.states > 10_000, "liar {liar}: {plain}\n{found}");
        assert_eq!((found.histories, found.locals), (plain.histories, plain.locals), "liar {liar}");
    }
}

#[test]
fn no_order_of_events_in_two_views_breaks_a_rule() {
    for liar in 0..4 {
        let found = found(&[liar], 2, false);
        assert!(found.is_complete, "liar {liar}: {found}");
    }
}

#[test]
fn the_search_finds_the_fork_that_two_liars_of_four_make() {
    let broken = found(&[0, 1], 2, false).broken.unwrap_or_default();
    assert!(broken.contains("both have a quorum"), "{broken:?}");
}
