//! `syndic-node move-journal`: moves the vote journal to the directory that the `journal` setting names.

use crate::output::say;
use std::path::Path;
use syndic_node_core::config::Config;
use syndic_node_core::keys::journal;
use syndic_node_core::process::run_error::{RunError, said};
use syndic_storage::{JournalError, VoteJournal};

/// Moves it from a directory, by default the data directory.
///
/// # Errors
/// The node runs, the source has no journal, the destination has one already, or a disk fails.
pub fn execute(config: &Config, from: Option<&Path>) -> Result<(), RunError> {
    let (from, to) = (from.unwrap_or(&config.data), config.journal_directory());
    let (from_text, to_text) = (from.display(), to.display());
    if journal::is_same_directory(&to, from)? {
        return Err(said(format!(
            "the source and the destination are both {to_text}: set `journal` to the new directory, or name the \
             present one with --from"
        )));
    }
    let is_below = |name: &str| match (to.canonicalize(), from.join(name).canonicalize()) {
        (Ok(to), Ok(source)) => to.starts_with(source),
        _ => false,
    };
    if is_below("journal") || is_below("next-vote-key") {
        return Err(said(format!("{to_text} is inside the journal in {from_text}: choose another directory")));
    }
    match VoteJournal::relocate(from, &to) {
        Ok(true) => {
            say!("moved the vote journal from {from_text} to {to_text}");
            say!(
                "earlier snapshots of {from_text} still contain the vote key: delete them, or start the node and rotate \
                 the key with `syndic-node new-vote-key --while-running`"
            );
        }
        Ok(false) if VoteJournal::is_expected(&to) => say!("the vote journal is already in {to_text}"),
        Ok(false) => return Err(said(format!("{from_text} has no vote journal: name its directory with --from"))),
        Err(JournalError::Exists { path }) => {
            return Err(said(format!(
                "{} exists, and a move never replaces a journal. Keep the one with which the node last voted, and \
                 delete the other; if in doubt, delete both and run `syndic-node new-vote-key`",
                path.display()
            )));
        }
        Err(error) => return Err(said(error)),
    }
    Ok(())
}
