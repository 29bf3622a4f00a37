//! The suite's share of the month.

use std::process::Command;

const MONTH: &str = env!("CARGO_BIN_EXE_month");

#[test]
fn after_six_days_with_every_use_and_disruption_the_books_agree() {
    assert!(Command::new(MONTH).args(["--days", "6"]).status().unwrap().success());
}

#[test]
fn the_planted_faults_still_fit_the_source() {
    let copy = tempfile::tempdir().unwrap();
    assert!(Command::new(MONTH).arg("--plant").arg(copy.path()).status().unwrap().success());
}
