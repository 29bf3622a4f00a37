//! The node's identity: its genesis and its keys, read and checked against each other before any store is opened.

use crate::config::Config;
use crate::keys::node_key::{KeyFile, NodeKeys};
use crate::process::file_error::cure;
use crate::process::run_error::{RunError, said};
use std::sync::Arc;
use syndic_api_schema::genesis_file::{self, GenesisFileError};
use syndic_types::epoch::EpochTerms;
use syndic_types::genesis::{ChainId, Genesis};
use syndic_types::signature::SecretKey;
use syndic_types::validator_set::{ValidatorIndex, ValidatorSet};

/// Reads the genesis file of a configuration.
///
/// # Errors
/// It can't be read, or founds no chain.
pub fn read_genesis(config: &Config) -> Result<Genesis, RunError> {
    read_genesis_by(config, genesis_file::read)
}

/// The chain that the genesis file of a configuration founds.
///
/// # Errors
/// The file can't be read, or founds no chain.
pub fn read_chain(config: &Config) -> Result<ChainId, RunError> {
    read_genesis_by(config, genesis_file::read_founders).map(|(_, chain)| chain)
}

/// Opens the genesis file of a configuration.
pub fn open_genesis(config: &Config) -> Result<std::fs::File, RunError> {
    let path = config.genesis.display();
    std::fs::File::open(&config.genesis).map_err(|error| {
        said(format!("{path}: {error}; {}", cure(&error, "get the network's genesis file from a member")))
    })
}

fn read_genesis_by<T>(
    config: &Config,
    read: impl FnOnce(std::fs::File) -> Result<T, GenesisFileError>,
) -> Result<T, RunError> {
    let path = config.genesis.display();
    read(open_genesis(config)?)
        .map_err(|error| said(format!("{path}: {error}; get the network's genesis file from a member")))
}

/// What is known before anything is opened.
pub struct Identity {
    /// Without its accounts: their state is in the chain store, and there may be millions.
    pub genesis: Genesis,
    /// The terms of the first epoch.
    pub terms: EpochTerms,
    pub set: ValidatorSet,
    /// The newest of its node keys.
    pub node_key: SecretKey,
    pub node_keys: Arc<NodeKeys>,
    /// Its place among the validators, if it is to vote.
    pub me: Option<ValidatorIndex>,
}

impl Identity {
    pub fn read(config: &Config) -> Result<Self, RunError> {
        let (genesis, chain) = read_genesis_by(config, genesis_file::read_founders)?;
        let terms = syndic_consensus::election::founders_terms(chain, &genesis).map_err(said)?;
        let set = terms.set().map_err(said)?;
        let key_file = KeyFile::new(config, &config.node_key);
        let node_key = key_file.read()?;
        let node_keys = Arc::new(NodeKeys::of_file(key_file, node_key.clone()));
        // A replica has a key of its own, and never votes.
        let is_replica = !config.setting("upstream").is_empty();
        if config.founder && !is_replica {
            check_founder(config, &genesis, &node_key, &node_keys)?;
        }
        let me = set.index_of(config.institution).filter(|_| !config.observe && !is_replica);
        Ok(Self { genesis, terms, set, node_key, node_keys, me })
    }
}

/// A founder's node has the keys of the genesis, also where governance replaced them: its key file keeps the old ones.
fn check_founder(config: &Config, genesis: &Genesis, newest: &SecretKey, all: &NodeKeys) -> Result<(), RunError> {
    let institution = genesis.institution(config.institution).ok_or_else(|| {
        RunError::Contradiction(format!(
            "{} is not in the genesis: check `institution`, or set `founder = false` if the institution joined later",
            config.institution
        ))
    })?;
    if institution.node_key.is_some_and(|key| all.secret_of(key).is_some()) {
        return Ok(());
    }
    Err(RunError::Contradiction(format!(
        "{}: the public key is {}, but the genesis lists a different node key for {}. Use the key file and the genesis \
         file of the same network; do not create new keys. If governance replaced the key, set `founder = false`",
        config.node_key.display(),
        newest.public(),
        config.institution,
    )))
}
