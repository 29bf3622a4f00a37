//! All nodes killed at once, one killed while it starts, power cuts, and disks that fail: what was final stays, what was
//! signed is not contradicted, every order is paid once. The long versions are in `scripts/soak`.

use syndic_tests::faults::crashes::faults;
use syndic_tests::faults::crashes::faults::Fault;
use syndic_tests::faults::crashes::rounds;

const KILLED: u64 = 2;
const POWER_CUTS: u64 = 2;
const SEED: u64 = 0x5eed_0c4a;

fn check(fault: Fault) {
    faults::one_node_fails(fault, SEED);
}

#[test]
fn all_nodes_killed_at_once_under_load_lose_and_contradict_nothing() {
    println!("{}", rounds::all_killed(KILLED, SEED));
}

#[test]
fn a_node_killed_while_it_starts_comes_back_and_the_chain_goes_on() {
    println!("{}", rounds::killed_starting(KILLED, SEED));
}

#[test]
#[ignore = "needs root"]
fn power_cuts_of_all_nodes_lose_and_contradict_nothing() {
    println!("{}", rounds::power_cuts(POWER_CUTS, SEED));
}

#[test]
#[ignore = "needs root"]
fn a_node_whose_syncs_fail_stops_voting_and_serves() {
    check(Fault::Syncs);
}

#[test]
#[ignore = "needs root"]
fn a_node_whose_writes_fail_stops_voting_and_serves() {
    check(Fault::Writes);
}

#[test]
#[ignore = "needs root"]
fn a_node_whose_disk_is_full_stops_voting_and_serves() {
    check(Fault::Full);
}

#[test]
#[ignore = "needs root"]
fn a_node_whose_disk_turns_read_only_stops_voting_and_serves() {
    check(Fault::ReadOnly);
}
