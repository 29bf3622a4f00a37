//! The suite's share of the month.

use std::process::{Command, Stdio};

const MONTH: &str = env!("CARGO_BIN_EXE_month");

#[test]
fn after_six_days_with_every_use_and_disruption_the_books_agree() {
    // The report of a failed run shows only the panic's message.
    let run = Command::new(MONTH).args(["--days", "6", "--json"]).stderr(Stdio::inherit()).output().unwrap();
    assert!(run.status.success(), "{}", String::from_utf8_lossy(&run.stdout));
}

#[test]
fn the_planted_faults_still_fit_the_source() {
    let copy = tempfile::tempdir().unwrap();
    assert!(Command::new(MONTH).arg("--plant").arg(copy.path()).status().unwrap().success());
}
