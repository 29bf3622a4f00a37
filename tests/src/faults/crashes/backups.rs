//! Incremental backups that a power cut interrupts. The repository is on the disk that loses its power.
#![allow(clippy::unwrap_used, reason = "what this can't do ends the test that asked for it")]

use crate::network::processes::{Node, programs};
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

const REPOSITORY: &str = "data/repository";
const BACK_UP: [&str; 3] = ["backup", "--incremental", REPOSITORY];

/// A backup that is running.
#[derive(Debug)]
pub(super) struct Backup(Child);

impl Backup {
    pub(super) fn begin(node: &Node) -> Self {
        let mut command = Command::new(programs().join("syndic-node"));
        command.args(BACK_UP).current_dir(&node.directory).stdout(Stdio::null()).stderr(Stdio::null());
        Self(command.spawn().unwrap())
    }

    /// Ends it as the power cut does. Returns whether it had reported success.
    pub(super) fn end(mut self) -> bool {
        self.0.kill().unwrap();
        self.0.wait().unwrap().success()
    }
}

fn lists(node: &Node) -> Vec<PathBuf> {
    let files = std::fs::read_dir(node.directory.join(REPOSITORY).join("backups")).into_iter().flatten();
    let mut lists: Vec<_> = files.map(|file| file.unwrap().path()).collect();
    lists.retain(|path| path.extension().is_some_and(|end| end == "json"));
    lists.sort_unstable();
    lists
}

/// After the restart: one more backup must succeed, and every one that is listed must be whole. Keeps only the newest.
/// Returns how long that backup took.
pub(super) fn check(node: &Node, listed_min: usize) -> Duration {
    assert!(lists(node).len() >= listed_min, "a backup that had succeeded is gone: {:?}", lists(node));
    let begun = Instant::now();
    node.maintain(&BACK_UP).done();
    let (took, mut lists) = (begun.elapsed(), lists(node));
    for list in &lists {
        node.maintain(&["check-backup", list.to_str().unwrap()]).done();
    }
    lists.pop().unwrap();
    lists.iter().for_each(|list| std::fs::remove_file(list).unwrap());
    took
}
