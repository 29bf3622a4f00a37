//! The release gate, `scripts/gate`: these programs keep everything that a release offered or stored.

use std::process::Command;
use syndic_tests::network::ports;
use syndic_tests::network::processes::{Said, programs};
use syndic_tests::network::shell::checkout;

fn gate(checks: &[&str]) {
    let mut command = Command::new(checkout().join("scripts/gate"));
    command.args(checks).args(["--base-port", &ports::lease_block().to_string()]);
    Said::of(command.env("SYNDIC_BIN", programs())).done();
}

#[test]
#[ignore = "needs python"]
fn the_gate_fails_when_something_released_is_gone() {
    gate(&["selftest"]);
}

#[test]
#[ignore = "needs python"]
fn released_effect_digests_and_wire_vectors_are_unchanged() {
    gate(&["digests"]);
}

#[test]
#[ignore = "needs python"]
fn no_released_route_field_command_flag_metric_or_setting_is_gone() {
    gate(&["surface"]);
}

#[test]
#[ignore = "needs python"]
fn a_client_written_for_a_release_still_works() {
    gate(&["client"]);
}

#[test]
#[ignore = "needs python"]
fn a_released_network_replays_from_genesis_and_takes_payments() {
    gate(&["data"]);
}

#[test]
#[ignore = "needs python"]
fn the_bridge_resumes_a_released_cursor_and_mirror() {
    gate(&["bridge"]);
}

#[test]
#[ignore = "needs python"]
fn the_gateways_continue_released_payments_between_banks() {
    gate(&["gateway"]);
}

#[test]
#[ignore = "needs python"]
fn commands_exit_with_their_released_statuses() {
    gate(&["statuses"]);
}

#[test]
#[ignore = "needs python"]
fn back_office_jobs_give_their_released_results() {
    gate(&["jobs"]);
}

#[test]
#[ignore = "needs python"]
fn a_saved_layout_keeps_its_released_verdicts() {
    gate(&["verdicts"]);
}

#[test]
#[ignore = "needs python"]
fn keys_that_a_release_wrapped_are_unwrapped() {
    gate(&["wrapped-keys"]);
}
