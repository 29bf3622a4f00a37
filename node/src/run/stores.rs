//! Opens a node's stores and checks them against each other.

use crate::tasks::disk_monitor;
use std::sync::Arc;
use syndic_node_core::chain::disaster_recovery::Recoveries;
use syndic_node_core::chain::epochs::{self, Epochs};
use syndic_node_core::chain::members::Members;
use syndic_node_core::config::Config;
use syndic_node_core::context::protocol;
use syndic_node_core::keys::identity::Identity;
use syndic_node_core::keys::identity::read_genesis;
use syndic_node_core::keys::journal;
use syndic_node_core::keys::next_vote_key::NextKey;
use syndic_node_core::process::entropy;
use syndic_node_core::process::run_error::RunError;
use syndic_node_core::process::run_error::said;
use syndic_storage::{BatchStore, ChainStart, ChainStore, JournalContent, SearchIndex, StorageError, VoteJournal};
use syndic_types::genesis::ChainId;

/// The stores of a node.
pub(super) struct Stores {
    pub(super) chain: Arc<ChainStore>,
    pub(super) batches: Arc<BatchStore>,
    pub(super) journal: Option<(VoteJournal, JournalContent)>,
    pub(super) next_key: Arc<NextKey>,
    pub(super) epochs: Arc<Epochs>,
    /// How the consortium went on where a quorum was lost.
    pub(super) recoveries: Recoveries,
    pub(super) members: Arc<Members>,
    /// Whether the last process ended without closing the chain.
    pub(super) has_crashed: bool,
}

/// Switches the chain's indexes off if the configuration says so. They cannot be switched on again.
fn apply_indexes(config: &Config, chain: ChainId) -> Result<(), RunError> {
    match (config.has_indexes(), ChainStore::lacks_indexes(&config.data)?) {
        (true, true) => Err(said(format!(
            "{} has no indexes, because it was written with `indexes = false`: set that again, or move the directory \
             aside and restart the node, which will fetch the chain from its peers; leave the vote journal in place",
            config.data.join("chain").display()
        ))),
        (false, false) => {
            ChainStore::switch_off_indexes(&config.data, chain)?;
            tracing::info!("the indexes are now off: clients need another node for histories and old transactions");
            Ok(())
        }
        _ => Ok(()),
    }
}

/// Notes lost batches before the API answers. Older blocks are checked in the background, which also reports a failure.
fn check_newest_batches(config: &Config, chain: &ChainStore, batches: &BatchStore) -> Result<(), StorageError> {
    let known = chain.lost_batches()?;
    chain.check_batches(batches, chain.head().height)?;
    // An earlier release may have indexed those blocks without their transactions.
    if chain.lost_batches()? > known { SearchIndex::delete(&config.data) } else { Ok(()) }
}

impl Stores {
    pub(super) fn open(config: &Config, identity: &Identity) -> Result<Self, RunError> {
        let chain_id = identity.set.chain();
        // Where there is no room even opening fails, half way.
        disk_monitor::check_room(&config.data).map_err(said)?;
        // Checked before anything is bound to its chain for good.
        let founding = if ChainStore::is_there(&config.data)? { None } else { Some(read_genesis(config)?) };
        // Read the journal first, so that nothing below contradicts it. A node outside the set may be elected later.
        journal::prepare(config)?;
        journal::check_role(config, identity)?;
        let may_vote = identity.me.is_some() || VoteJournal::is_expected(&config.journal_directory());
        let journal = if may_vote && !config.observe { Some(journal::open(config, chain_id)?) } else { None };
        apply_indexes(config, chain_id)?;
        let (chain, start) = ChainStore::open_with_cache(&config.data, chain_id, config.state_cache, || {
            founding.map_or_else(|| read_genesis(config), Ok)
        })?;
        // A program may have built a configuration without this setting.
        if let Ok(bytes) = config.key_cache() {
            chain.set_key_cache(bytes);
        }
        // Up to a quarter less, so that the nodes do not all write their tables after the same block.
        let [jitter] = entropy::bytes().unwrap_or([0_u8]);
        let chain = chain.with_runs_of(config.table_every - config.table_every / 1024 * usize::from(jitter));
        let has_executed = super::startup_log::report(&chain, &start)?;
        let (batches, is_new) = BatchStore::open_or_begin(&config.data, chain_id).map_err(said)?;
        if is_new && has_executed {
            tracing::warn!("the batches of earlier blocks are missing: this node will fetch them from its peers");
        }
        if let Err(error) = check_newest_batches(config, &chain, &batches) {
            tracing::warn!("{error}");
        }
        let has_crashed = matches!(start, ChainStart::Resumed { clean: false, .. });
        let recoveries = Recoveries::read(&config.data, chain_id).map_err(said)?;
        let hold_to_recoveries = || match &journal {
            Some((journal, _)) => {
                recoveries.hold_to(&config.data, journal, |epoch| Ok(chain.epoch(epoch)?.is_some())).map_err(said)
            }
            None => Ok(()),
        };
        hold_to_recoveries()?;
        let recovered = recoveries.in_force(&chain).map_err(said)?;
        // One may have come into force just now.
        hold_to_recoveries()?;
        let in_force = recovered.map_or_else(|| epochs::resume(&chain, &identity.terms), Ok)?;
        let next_key = Arc::new(NextKey::of(config, chain_id));
        let journal = match journal {
            Some((present, content)) => {
                // The process may have ended between the election and the epoch.
                let (journal, next) = next_key.take_over(present, &in_force.set, &chain, None).map_err(said)?;
                Some((journal, next.unwrap_or(content)))
            }
            None => None,
        };
        let epochs = Arc::new(Epochs::new(in_force));
        protocol::check(&epochs.present().terms, config.protocol).map_err(said)?;
        let members = Arc::new(Members::read(&chain)?);
        members.check_journal(config, journal.is_some()).map_err(said)?;
        let (chain, batches) = (Arc::new(chain), Arc::new(batches));
        Ok(Self { chain, batches, journal, next_key, epochs, recoveries, members, has_crashed })
    }

    /// Nothing was done with them: the next start must not take this for a crash, unless the last one was.
    pub(super) fn close_unused(&self) {
        if !self.has_crashed
            && let Err(error) = self.chain.close()
        {
            tracing::warn!("{error}");
        }
    }
}
