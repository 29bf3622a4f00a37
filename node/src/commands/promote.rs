//! `syndic-node promote`: turns a stopped replica or observer into its institution's voting node, after that one was lost.
//! Internal to Syndic's crates.
//!
//! Everything is checked before a file changes, and the configuration changes last, so an interrupted run can be repeated.

use super::copying::at;
use super::new_vote_key;
use crate::output::say;
use std::io::Write;
use std::os::unix::fs::OpenOptionsExt;
use std::path::{Path, PathBuf};
use syndic_node_core::chain::members;
use syndic_node_core::config::Config;
use syndic_node_core::keys::identity::read_chain;
use syndic_node_core::keys::node_key::{KeyFile, NodeKeys};
use syndic_node_core::process::run_error::{RunError, said};
use syndic_storage::{ChainStart, ChainStore};

/// The options of `syndic-node promote`.
#[derive(Debug, clap::Args)]
pub struct Promotion {
    /// The institution's node key file, from the backup of its keys. Required for a replica.
    #[arg(long, value_name = "FILE")]
    node_key: Option<PathBuf>,
    /// Comma-separated addresses of the other members, as CODE=host:port. Required for a replica.
    #[arg(long)]
    peers: Option<String>,
    /// Address and port on which the node accepts connections from peers. Defaults to the present one.
    #[arg(long)]
    listen: Option<String>,
}

/// Installs the node key, creates a vote key and rewrites the configuration.
///
/// # Errors
/// The node runs or can already vote, the key is not its institution's, or the disk fails.
pub fn execute(config: &Config, options: &Promotion) -> Result<(), RunError> {
    if !config.observe {
        return Err(said("this node needs no promotion: to give it a vote key, run `syndic-node new-vote-key`"));
    }
    if config.is_replica() && (options.node_key.is_none() || options.peers.is_none()) {
        return Err(said("a replica needs --node-key and --peers to connect to the other members"));
    }
    let file = config.file.as_deref().ok_or_else(|| said("this command needs a configuration file: add --config"))?;
    let text = rewritten(&std::fs::read_to_string(file).map_err(at(file))?, options);
    Config::parse(file, &text).map_err(said)?;
    check_node_key(config, options.node_key.as_deref().unwrap_or(&config.node_key))?;
    if let Some(source) = &options.node_key {
        replace(&config.node_key, &std::fs::read(source).map_err(at(source))?)?;
    }
    new_vote_key::execute(config, false)?;
    replace(file, text.as_bytes())?;
    say!(
        "{} now configures the voting node of {}; the machine that it replaces must stay off",
        file.display(),
        config.institution
    );
    Ok(())
}

fn rewritten(text: &str, options: &Promotion) -> String {
    let given = [("peers", &options.peers), ("listen", &options.listen)];
    let given: Vec<(&str, &str)> =
        given.into_iter().filter_map(|(key, value)| Some((key, value.as_deref()?))).collect();
    let stays = |line: &&str| {
        let key = line.split('=').next().unwrap_or_default().trim();
        !["upstream", "observe", "founder"].contains(&key) && given.iter().all(|(name, _)| *name != key)
    };
    let mut lines: Vec<String> = text.lines().filter(stays).map(str::to_owned).collect();
    lines.extend(given.iter().map(|(key, value)| format!("{key} = {}", toml::Value::from(*value))));
    lines.join("\n") + "\nfounder = false\n"
}

fn check_node_key(config: &Config, source: &Path) -> Result<(), RunError> {
    let key_file = KeyFile::new(config, source);
    let newest = key_file.read()?;
    let keys = NodeKeys::of_file(key_file, newest);
    let no_chain = || said("this node has no chain: restore a backup first");
    if !ChainStore::is_there(&config.data)? {
        return Err(no_chain());
    }
    let (store, start) = ChainStore::open_or_found(&config.data, read_chain(config)?, || Err(no_chain()))?;
    let registered = members::list(&store)?.get(&config.institution).and_then(|member| member.node_key);
    // The next start must still see whether the last node had crashed.
    if matches!(start, ChainStart::Resumed { clean: true, .. }) {
        store.close()?;
    }
    if registered.is_some_and(|key| keys.secret_of(key).is_some()) {
        return Ok(());
    }
    Err(said(format!(
        "{} is not the registered node key of {}; nothing was changed",
        source.display(),
        config.institution
    )))
}

/// Replaces a file atomically, and keeps its first content beside it.
fn replace(path: &Path, bytes: &[u8]) -> Result<(), RunError> {
    let [former, new] = ["before-promotion", "new"].map(|suffix| PathBuf::from(format!("{}.{suffix}", path.display())));
    let write = || -> std::io::Result<()> {
        if !former.exists() {
            std::fs::copy(path, &former)?;
        }
        let mut file = std::fs::File::options().write(true).create(true).truncate(true).mode(0o600).open(&new)?;
        file.write_all(bytes)?;
        file.sync_all()?;
        std::fs::rename(&new, path)
    };
    write().map_err(at(path))
}
