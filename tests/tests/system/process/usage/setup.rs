//! The set-up logic of `scripts/environment.sh`, in each situation that `tests/setup/run` stages.

use std::process::Command;
use syndic_tests::network::processes::Said;
use syndic_tests::network::shell::checkout;

#[test]
fn the_set_up_does_the_right_thing_on_every_kind_of_machine() {
    Said::of(&mut Command::new(checkout().join("tests/setup/run"))).done();
}
