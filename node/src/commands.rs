//! The commands of `syndic-node`, one a file.

#[doc(hidden)]
pub mod accept_store;
pub mod backup;
pub mod certificate;
pub mod check_backup;
pub mod check_config;
#[doc(hidden)]
pub mod configure;
#[doc(hidden)]
pub mod dev;
pub mod doctor;
#[doc(hidden)]
pub mod incremental;
pub mod init;
#[doc(hidden)]
pub mod key_backup;
#[doc(hidden)]
pub mod move_journal;
#[doc(hidden)]
pub mod move_records;
pub mod new_node_key;
pub mod new_vote_key;
#[doc(hidden)]
pub mod promote;
pub mod recover;
pub mod restore;
pub mod run;
#[doc(hidden)]
pub mod take_over;
pub mod token;
pub mod verify;
#[doc(hidden)]
pub mod wrap_keys;

mod backup_records;
mod backup_source;
mod copying;
pub(crate) mod encrypted_backup;

use std::os::unix::fs::MetadataExt;
use syndic_node_core::config::Config;
use syndic_node_core::process::run_error::RunError;

/// Reads a configuration file, with the overrides of the environment and of `--set`. Internal to Syndic's crates.
///
/// # Errors
/// It cannot be read, or is invalid.
#[doc(hidden)]
pub fn load(file: &std::path::Path, set: &[(String, String)]) -> Result<Config, RunError> {
    // Other programs' variables need not be UTF-8.
    let text = |text: std::ffi::OsString| text.to_string_lossy().into_owned();
    let environment = std::env::vars_os().map(|(name, value)| (text(name), text(value)));
    Config::load(file, environment, set).map_err(|error| RunError::Said(error.to_string()))
}

/// The configuration file, for a hint. The default name might lead to another node in the working directory.
fn file_of(config: &Config) -> &std::path::Path {
    config.file.as_deref().unwrap_or(std::path::Path::new("node.toml"))
}

/// Refuses to write as root into the stores of a node that another user runs: it could not read them any more.
///
/// # Errors
/// That is the case.
pub fn check_user(config: &Config) -> Result<(), RunError> {
    let stores = [config.data.join("chain"), config.data.join("batches"), config.journal_directory().join("journal")];
    let other = stores.iter().filter_map(|store| Some(std::fs::metadata(store).ok()?.uid())).find(|user| *user != 0);
    match other {
        Some(user) if rustix::process::geteuid().is_root() => Err(RunError::Said(format!(
            "{}: the data belongs to another user, whose node could not read files created by root; run this command \
             as that user with sudo -u '#{user}'",
            config.data.display()
        ))),
        _ => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_node_core::testing::{config, found};

    #[test]
    fn root_leaves_nothing_in_the_stores_of_another_user() {
        let directory = tempfile::tempdir().unwrap();
        found(directory.path());
        let config = config(directory.path());
        check_user(&config).unwrap();
        // Nobody else can give a file away, or write into one of somebody else.
        if rustix::process::geteuid().is_root() {
            std::os::unix::fs::chown(config.data.join("journal"), Some(65_534), None).unwrap();
            assert!(check_user(&config).unwrap_err().to_string().contains("sudo -u '#65534'"));
        }
    }
}
