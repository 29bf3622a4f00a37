//! What is said, and to whom, when whoever reads leaves early, and when an argument can't be right.
#![allow(clippy::unwrap_used, reason = "a test that fails here fails rightly")]

use std::io::Read;
use std::process::{Command, Stdio};

fn syndic(arguments: &[&str]) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_syndic"));
    command.args(arguments).env_remove("SYNDIC_NODE").env_remove("SYNDIC_KEY").stdin(Stdio::null());
    command
}

/// The end of a pipe that nobody reads.
fn unread() -> std::io::PipeWriter {
    let (reader, writer) = std::io::pipe().unwrap();
    drop(reader);
    writer
}

#[test]
fn whoever_leaves_early_ends_a_command_quietly() {
    for arguments in [["completions", "bash"], ["completions", "zsh"]] {
        let output = syndic(&arguments).stdout(unread()).output().unwrap();
        let said = String::from_utf8_lossy(&output.stderr).into_owned();
        assert_eq!((output.status.code(), said.as_str()), (Some(0), ""), "{arguments:?}");
    }
}

#[test]
fn the_exit_status_is_the_same_whether_or_not_anybody_reads() {
    // Nobody listens on port 1: a failure that prints a report on both outputs.
    let arguments = ["--json", "--node", "http://127.0.0.1:1", "audit"];
    let read = syndic(&arguments).output().unwrap();
    assert_eq!(read.status.code(), Some(3), "{read:?}");
    let (mut errors, writer) = std::io::pipe().unwrap();
    let mut child = syndic(&arguments).stdout(unread()).stderr(writer).spawn().unwrap();
    let mut said = String::new();
    errors.read_to_string(&mut said).unwrap();
    assert_eq!(child.wait().unwrap().code(), Some(3), "{said}");
    assert!(said.starts_with("error: ") && !said.contains("panicked"), "{said}");
    let status = syndic(&arguments).stdout(unread()).stderr(unread()).status().unwrap();
    assert_eq!(status.code(), Some(3));
}

#[test]
fn an_answer_that_can_t_be_written_is_a_failure() {
    let path = std::env::temp_dir().join(format!("syndic-full-{}.key", std::process::id()));
    let path = path.to_str().unwrap();
    assert!(syndic(&["keys", "new", "--unprotected", "--out", path]).output().unwrap().status.success());
    let full = std::fs::File::options().write(true).open("/dev/full").unwrap();
    let output = syndic(&["keys", "show", path]).stdout(full).output().unwrap();
    std::fs::remove_file(path).unwrap();
    let said = String::from_utf8_lossy(&output.stderr).into_owned();
    assert_eq!(output.status.code(), Some(2), "{said}");
    assert!(said.contains("cannot write the output"), "{said}");
}

#[test]
fn a_negative_amount_is_named_as_such() {
    let commands: [&[&str]; 3] = [
        &["transfer", "-5", "DEM", "--from", "AB11-1", "--to", "CD22-2", "--key", "absent.key"],
        &["asset", "mint", "DEM", "-0.01", "--to", "AB11-1", "--key", "absent.key"],
        &["split", "-12.50", "DEM", "--from", "AB11-1", "--part", "CD22-2=rest", "--key", "absent.key"],
    ];
    for arguments in commands {
        let output = syndic(arguments).output().unwrap();
        let said = String::from_utf8_lossy(&output.stderr).into_owned();
        assert_eq!(output.status.code(), Some(2), "{said}");
        assert!(said.contains("an amount cannot be negative") && !said.contains("tip:"), "{said}");
    }
}
