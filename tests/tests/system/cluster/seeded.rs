//! A fixed set of seeded runs. `scripts/soak-seeds` tries fresh seeds, and the planted faults.

use syndic_tests::seeded::{Report, Runner, planted};

fn pass(seed: u64) -> Report {
    let report = Runner::compile().run(seed, None, None);
    assert!(report.failure.is_none(), "seed {seed}: {}", report.failure.unwrap_or_default());
    report
}

#[test]
fn the_same_seed_gives_the_same_packets_and_journal_writes() {
    let [first, second] = [5, 5].map(pass);
    assert_eq!((first.fingerprint, first.requests), (second.fingerprint, second.requests));
}

#[test]
fn every_planted_fault_has_its_place_in_the_source() {
    let copy = tempfile::tempdir().unwrap();
    planted::plant(copy.path());
    for fault in planted::FAULTS {
        for (file, _, _) in fault.changes {
            assert!(std::fs::read_to_string(copy.path().join(file)).unwrap().contains(fault.name), "{}", fault.name);
        }
    }
}

/// One test for each seed, so that they run in parallel.
macro_rules! seeds {
    ($($name:ident: $seed:literal,)*) => {
        $(#[test]
        fn $name() {
            pass($seed);
        })*
    };
}

seeds! {
    seed_1_passes_all_checks: 1,
    seed_2_passes_all_checks: 2,
    seed_11_passes_all_checks: 11,
    a_peer_that_lost_its_chain_too_does_not_make_a_node_current: 1007,
    a_new_replica_does_not_wait_for_the_blocks_that_its_upstream_pruned: 1059,
    late_reports_on_a_new_connection_do_not_make_a_node_current: 1173,
}
