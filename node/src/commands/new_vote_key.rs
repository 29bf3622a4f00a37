//! `syndic-node new-vote-key`: a new vote journal with a new key, for a node whose journal is lost or damaged, was restored from a
//! copy, or whose key is to be replaced. The old journal is moved aside and never used again.

use super::doctor::asking;
use super::init;
use crate::output::say;
use std::path::{Path, PathBuf};
use syndic_api_schema::families::standby::StandbyFile;
use syndic_api_schema::genesis_file::{CandidateEntry, InstitutionEntry, KeysEntry};
use syndic_api_schema::node::NodeRole;
use syndic_api_schema::number::Whole;
use syndic_node_core::config::Config;
use syndic_node_core::keys::journal;
use syndic_node_core::process::entropy;
use syndic_node_core::process::run_error::RunError;
use syndic_node_core::process::run_error::said;
use syndic_storage::{ChainStore, VoteJournal, next_journal_directory};
use syndic_types::numbers::Epoch;
use syndic_types::reveal::RevealChain;
use syndic_types::signature::SecretKey;

/// Makes the journal, and the file by which the institution's operator registers the key. While the node runs, the present journal
/// stays, and the new one waits beside it.
///
/// # Errors
/// The node runs, or the disk fails.
pub fn execute(config: &Config, is_running: bool) -> Result<(), RunError> {
    journal::check_place(config)?;
    let directory = config.journal_directory();
    let next = next_journal_directory(&directory);
    let retired = if is_running {
        if VoteJournal::is_expected(&next) {
            return Err(said(format!(
                "{} already contains a next vote key: register that key. To create a different one, stop the node, \
                 delete that directory, run this command again and start the node",
                next.display()
            )));
        }
        None
    } else {
        // A token that can't be used must show before the present journal is given up.
        journal::stored_form(config, &SecretKey::from_seed(&[0; 32]))?;
        VoteJournal::retire(&directory).map_err(|error| {
            let cure = if ChainStore::is_in_use(&config.data) {
                "; to keep the node running, add --while-running"
            } else {
                ""
            };
            said(format!("{error}{cure}"))
        })?
    };
    let candidate = make_vote_key(config, if is_running { &next } else { &directory }, init::REVEAL_LINKS_DEFAULT)?;
    let vote_key = candidate.vote_key.clone();
    update_standby_file(config, &candidate)?;
    let file: PathBuf = config.data.with_file_name("institution.json");
    let known = std::fs::read(&file).ok().and_then(|bytes| serde_json::from_slice::<InstitutionEntry>(&bytes).ok());
    let code = config.institution.to_string();
    let operator = KeysEntry { threshold: 1, keys: Vec::new() };
    let (node_key, approvals, stake) = (None, Vec::new(), Whole(0));
    let new = InstitutionEntry { name: code.clone(), code, operator, node_key, candidate: None, stake, approvals };
    let entry = InstitutionEntry { candidate: Some(candidate), ..known.unwrap_or(new) };
    let text = serde_json::to_string_pretty(&entry).map_err(said)?;
    std::fs::write(&file, format!("{text}\n")).map_err(|error| said(format!("{}: {error}", file.display())))?;
    if let Some(retired) = retired {
        say!("the old vote journal was moved to {}: delete it, because it must never be used again", retired.display());
    }
    say!("created the vote key {vote_key}");
    let role = asking::ask(&config.data).and_then(|answer| answer.ok()?.node).map(|node| node.role);
    say!("{}", next_steps(&format!("{} --file {} --key FILE", config.institution, file.display()), is_running, role));
    if !is_running {
        say!(
            "registering needs a chain that makes blocks; if validators with a third or more of the weight lost their \
             vote keys, use disaster recovery instead: see docs/operate/disaster-recovery.md"
        );
    }
    Ok(())
}

/// A standby.json with the retired key would give a seat to a key that no machine has.
fn update_standby_file(config: &Config, candidate: &CandidateEntry) -> Result<(), RunError> {
    let file = config.data.with_file_name("standby.json");
    let known = std::fs::read(&file).ok().and_then(|bytes| serde_json::from_slice::<StandbyFile>(&bytes).ok());
    let Some(mut registration) = known.and_then(|known| known.registration().ok()) else { return Ok(()) };
    registration.candidate = candidate.read("candidate").map_err(said)?;
    let text = serde_json::to_string_pretty(&StandbyFile::new(config.institution, &registration)).map_err(said)?;
    std::fs::write(&file, format!("{text}\n")).map_err(|error| said(format!("{}: {error}", file.display())))
}

/// How to register the key. `role` is `None` if the node cannot be asked.
fn next_steps(arguments: &str, is_running: bool, role: Option<NodeRole>) -> String {
    let as_standby = format!("  syndic institution standby set {arguments}");
    let when = match role {
        Some(NodeRole::Standby) => return format!("this machine is the standby; register its new key:\n{as_standby}"),
        _ if is_running => {
            "the node keeps its current key; register the new key, which takes over after the next election \
             (if the bank has a standby, add --validator):"
        }
        _ => "start the node and register the key once the node is synced; it will vote one or two epochs later:",
    };
    let as_validator = format!("{when}\n  syndic institution stand {arguments}");
    if role == Some(NodeRole::Validator) {
        return as_validator;
    }
    format!(
        "{as_validator}\nif the institution's other machine is the validator, use this command instead:\n{as_standby}"
    )
}

/// Makes a vote key, and in a directory the journal that keeps it.
pub(super) fn make_vote_key(config: &Config, directory: &Path, reveal_links: u32) -> Result<CandidateEntry, RunError> {
    let vote_key = SecretKey::from_seed(&entropy::bytes().map_err(said)?);
    journal::create(config, directory, &vote_key)?;
    let anchor = RevealChain::of_vote_key(&vote_key, Epoch::ZERO, reveal_links).anchor();
    Ok(CandidateEntry {
        vote_key: vote_key.public().to_string(),
        reveal_anchor: anchor.anchor.to_string(),
        reveal_links: anchor.links,
        reveal_epoch: None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_standby_is_never_told_to_replace_the_validators_key() {
        let commands = |role| {
            let said = next_steps("AB", true, role);
            [said.contains("institution stand AB"), said.contains("standby set AB")]
        };
        assert_eq!(commands(Some(NodeRole::Standby)), [false, true]);
        assert_eq!(commands(Some(NodeRole::Validator)), [true, false]);
        assert_eq!(commands(None), [true, true]);
    }
}
