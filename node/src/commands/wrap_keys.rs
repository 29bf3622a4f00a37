//! `syndic-node wrap-keys`: converts the node's keys to the form that `key_wrap` asks for, or back.
//!
//! Each file is converted atomically, and running the command again completes an interrupted conversion.

use super::copying::at;
use crate::output::say;
use std::path::{Path, PathBuf};
use syndic_node_core::config::Config;
use syndic_node_core::keys::journal;
use syndic_node_core::keys::key_wrap::KeyWrap;
use syndic_node_core::keys::node_key::KeyFile;
use syndic_node_core::process::run_error::{RunError, said};
use syndic_storage::{VoteJournal, next_journal_directory};

/// Wraps the vote keys, the node keys and the link key; or unwraps them.
///
/// # Errors
/// `key_wrap` is not set, the node runs, a retired journal is left, or a file or the token can't be used.
pub fn execute(config: &Config, to_wrapped: bool) -> Result<(), RunError> {
    let wrap = KeyWrap::of(config).ok_or_else(|| said("set `key_wrap` and `key_wrap_pin` in node.toml first"))?;
    journal::check_place(config)?;
    let directory = config.journal_directory();
    if !VoteJournal::is_expected(&directory) {
        VoteJournal::finish_succession(&directory).map_err(said)?;
    }
    if to_wrapped {
        refuse_leftovers(&directory)?;
        refuse_leftovers(&config.data)?;
        // Once keys are wrapped, a missing wrapping key is a fault that a new one would only hide.
        if !KeyFile::new(config, &config.node_key).is_wrapped()? && wrap.generate_if_absent().map_err(said)? {
            say!("generated the wrapping key in the token; without it, the node's keys are lost");
        }
    }
    let done = if to_wrapped { "wrapped" } else { "unwrapped" };
    // The journal comes first: its lock shows a running node before anything has changed.
    for place in [directory.clone(), next_journal_directory(&directory)] {
        if VoteJournal::is_expected(&place) {
            journal::convert(&place, &wrap, to_wrapped)?;
            say!("{done} the vote key in {}", place.display());
        }
    }
    for path in [Some(config.node_key.clone()), config.link_key()].into_iter().flatten() {
        KeyFile::new(config, &path).convert(to_wrapped)?;
        say!("{done} the keys in {}", path.display());
    }
    if to_wrapped {
        say!(
            "backups, snapshots and free disk blocks may still contain the plain keys: rotate the keys to retire them"
        );
    } else {
        say!("remove `key_wrap` from node.toml, or set it to another key and run `syndic-node wrap-keys`");
    }
    Ok(())
}

/// Refuses journals that no longer vote, and would keep a plain key on the disk.
fn refuse_leftovers(directory: &Path) -> Result<(), RunError> {
    if !directory.exists() {
        return Ok(());
    }
    let next = next_journal_directory(directory);
    let unfinished = [directory, next.as_path()].into_iter().filter(|place| !VoteJournal::is_expected(place));
    let mut found: Vec<PathBuf> = unfinished.map(|place| place.join("journal.new")).collect();
    found.push(next.join("retired"));
    for entry in std::fs::read_dir(directory).map_err(at(directory))? {
        let entry = entry.map_err(at(directory))?;
        if entry.file_name().to_string_lossy().starts_with("retired-journal-") {
            found.push(entry.path());
        }
    }
    match found.iter().find(|path| path.exists()) {
        Some(path) => Err(said(format!(
            "{} contains a vote key that is no longer used: delete it, and run this command again",
            path.display()
        ))),
        None => Ok(()),
    }
}
