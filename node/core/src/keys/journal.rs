//! The vote journal as the `journal` and `key_wrap` settings describe it.
//!
//! A journal is created only together with a new key, and is never copied except by a move. So an empty or missing volume
//! stops the node, and never gives a key a second journal.

use super::identity::Identity;
use super::key_wrap::{KeyWrap, NOT_WRAPPED, WRAPPED};
use crate::config::Config;
use crate::process::run_error::{RunError, said};
use std::path::Path;
use syndic_storage::{JournalContent, VoteJournal, next_journal_directory};
use syndic_types::genesis::ChainId;
use syndic_types::signature::SecretKey;

type AnyError = Box<dyn std::error::Error + Send + Sync>;

/// Refuses a `journal` setting whose directory is missing, or that leaves a journal behind in the data directory.
///
/// # Errors
/// That is the case.
pub fn check_place(config: &Config) -> Result<(), RunError> {
    let (directory, data) = (config.journal_directory(), &config.data);
    if directory == *data || is_same_directory(&directory, data)? {
        return Ok(());
    }
    if !VoteJournal::is_expected(data) && !VoteJournal::is_expected(&next_journal_directory(data)) {
        return Ok(());
    }
    let (directory_text, data_text) = (directory.display(), data.display());
    Err(said(if VoteJournal::is_expected(&directory) {
        format!(
            "both {data_text} and {directory_text} contain a vote journal, and a key must have only one. If a move was \
             interrupted, run `syndic-node move-journal` again. If {data_text} was restored from a copy, delete \
             journal, vote-journal.mark and next-vote-key in it"
        )
    } else {
        format!(
            "`journal` is {directory_text}, but the vote journal is in {data_text}: stop the node and run `syndic-node \
             move-journal`. If {data_text} was restored from a copy, its journal must never vote: delete journal, \
             vote-journal.mark and next-vote-key in it, and mount the journal's volume"
        )
    }))
}

/// Whether a founding validator has no journal, so that it cannot start. An interrupted change of the key leaves the next one.
fn is_missing(config: &Config, identity: &Identity) -> bool {
    let directory = config.journal_directory();
    identity.me.is_some()
        && !VoteJournal::is_expected(&directory)
        && !VoteJournal::is_expected(&next_journal_directory(&directory))
}

/// Refuses the files of a replica that has lost its `upstream` setting. Internal to Syndic's crates.
///
/// # Errors
/// The node would be a validator, but has neither a journal nor the node key that the genesis lists.
#[doc(hidden)]
pub fn check_role(config: &Config, identity: &Identity) -> Result<(), RunError> {
    let listed = identity.genesis.institution(config.institution).and_then(|own| own.node_key);
    if !is_missing(config, identity) || listed.is_some_and(|key| identity.node_keys.secret_of(key).is_some()) {
        return Ok(());
    }
    Err(said(format!(
        "{} has no vote journal, and {} is not the node key that the genesis lists for {}: if this node is a replica, \
         set `upstream`; if it is the validator, mount the journal's volume, or run `syndic-node new-vote-key`",
        config.journal_directory().display(),
        config.node_key.display(),
        config.institution
    )))
}

/// Checks, without opening it, that a node has the journal that its start needs. Internal to Syndic's crates.
///
/// # Errors
/// It has not.
#[doc(hidden)]
pub fn check_present(config: &Config, identity: &Identity) -> Result<(), RunError> {
    check_role(config, identity)?;
    if !is_missing(config, identity) {
        return Ok(());
    }
    Err(said(format!(
        "{} has no vote journal, so the node cannot start: check `data` and `journal`, and that their volumes are \
         mounted; if the journal is lost, run `syndic-node new-vote-key`",
        config.journal_directory().display()
    )))
}

/// Whether another path leads to the directory of the `journal` setting.
///
/// # Errors
/// That directory does not exist.
pub fn is_same_directory(directory: &Path, other: &Path) -> Result<bool, RunError> {
    use std::os::unix::fs::MetadataExt;
    let found = std::fs::metadata(directory).map_err(|error| {
        said(format!("`journal` is {}: {error}; mount its volume, or create the directory", directory.display()))
    })?;
    Ok(std::fs::metadata(other).is_ok_and(|other| (other.dev(), other.ino()) == (found.dev(), found.ino())))
}

/// Checks the journal's place at the start of a node, and completes an interrupted change of the vote key.
///
/// # Errors
/// As for [`check_place`], or the disk fails.
pub fn prepare(config: &Config) -> Result<(), RunError> {
    // An observer opens no journal, and is how a node goes on whose journal volume is lost.
    if !config.observe {
        check_place(config)?;
    }
    VoteJournal::finish_succession(&config.journal_directory()).map_err(said)
}

/// Opens the journal.
///
/// # Errors
/// It is in the wrong place, missing, corrupt or in use, or its key can't be unwrapped.
pub fn open(config: &Config, chain: ChainId) -> Result<(VoteJournal, JournalContent), RunError> {
    check_place(config)?;
    open_in(&config.journal_directory(), chain, KeyWrap::of(config).as_ref())
}

pub(super) fn open_in(
    directory: &Path,
    chain: ChainId,
    wrap: Option<&KeyWrap>,
) -> Result<(VoteJournal, JournalContent), RunError> {
    let opened = VoteJournal::open_with::<AnyError>(directory, chain, |stored| {
        if wrap.is_some() && <[u8; 32]>::try_from(stored).is_ok() {
            return Err(fault(directory, &NOT_WRAPPED));
        }
        key_of(directory, stored, wrap)
    });
    opened.map_err(said)
}

/// Creates a directory, and in it the journal of a new vote key.
///
/// # Errors
/// The directory has or had a journal, or the disk or the token fails.
pub fn create(config: &Config, directory: &Path, vote_key: &SecretKey) -> Result<(), RunError> {
    let stored = stored_form(config, vote_key)?;
    std::fs::create_dir_all(directory).map_err(|error| said(format!("{}: {error}", directory.display())))?;
    VoteJournal::create_with(directory, vote_key.public(), &stored).map_err(said)
}

/// A vote key as a journal stores it.
///
/// # Errors
/// The token fails.
pub fn stored_form(config: &Config, vote_key: &SecretKey) -> Result<Vec<u8>, RunError> {
    KeyWrap::of(config).map_or_else(|| Ok(vote_key.seed().to_vec()), |wrap| wrap.wrap_key(vote_key).map_err(said))
}

/// Stores the key of the journal in a directory wrapped or plain, in whichever form it is.
///
/// # Errors
/// The journal is missing, corrupt or in use, or the token fails.
pub fn convert(directory: &Path, wrap: &KeyWrap, to_wrapped: bool) -> Result<(), RunError> {
    let converted = VoteJournal::convert_key::<AnyError>(directory, |stored| {
        let key = key_of(directory, stored, Some(wrap))?;
        let form = if to_wrapped { wrap.wrap_key(&key)? } else { key.seed().to_vec() };
        Ok((key, form))
    });
    converted.map_err(said)
}

fn key_of(directory: &Path, stored: &[u8], wrap: Option<&KeyWrap>) -> Result<SecretKey, AnyError> {
    match (<[u8; 32]>::try_from(stored), wrap) {
        (Ok(seed), _) => Ok(SecretKey::from_seed(&seed)),
        (Err(_), Some(wrap)) => wrap.unwrap_key(stored).map_err(|error| fault(directory, &error)),
        (Err(_), None) => Err(fault(directory, &WRAPPED)),
    }
}

fn fault(directory: &Path, reason: &dyn std::fmt::Display) -> AnyError {
    format!("the vote journal in {}: {reason}", directory.display()).into()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::keys::identity::read_chain;
    use crate::testing::found;

    #[test]
    fn a_changed_setting_or_an_empty_volume_stops_the_node_and_creates_no_journal() {
        let directory = tempfile::tempdir().unwrap();
        found(directory.path());
        let load = |journal: &str| {
            let flags = [("journal".to_owned(), journal.to_owned())];
            Config::load(&directory.path().join("AB/node.toml"), std::iter::empty(), &flags).unwrap()
        };
        let start = |config: &Config| prepare(config).and_then(|()| open(config, read_chain(config)?)).map(drop);
        let refusal = |config: &Config| start(config).unwrap_err().to_string();
        start(&load("../AB/data")).unwrap();
        let (moved, empty) = (load("votes"), load("empty"));
        assert!(refusal(&moved).contains("mount its volume"));
        std::fs::create_dir(moved.journal_directory()).unwrap();
        assert!(refusal(&moved).contains("move-journal"));
        VoteJournal::relocate(&moved.data, &moved.journal_directory()).unwrap();
        start(&moved).unwrap();

        std::fs::create_dir(empty.journal_directory()).unwrap();
        for config in [&empty, &load("")] {
            assert!(refusal(config).contains("has no vote journal"));
            assert!(!VoteJournal::is_expected(&config.journal_directory()));
        }
        VoteJournal::create(&moved.data, &SecretKey::from_seed(&[1; 32])).unwrap();
        assert!(refusal(&moved).contains("a key must have only one"));
    }
}
