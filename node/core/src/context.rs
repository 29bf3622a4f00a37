//! The state shared by all parts of a running node. Only the executor changes the chain; the other parts read it.

#[doc(hidden)]
pub mod freshness;
pub mod health;
pub mod protocol;
pub mod sync_status;
#[doc(hidden)]
pub mod two_machines;

use crate::chain::certificate_cache::KnownCertificates;
use crate::chain::epochs::{EpochInForce, Epochs};
use crate::chain::expiry_index::ExpiryIndex;
use crate::chain::members::Members;
use crate::chain::members::standbys::Machine;
use crate::chain::snapshots::Snapshots;
use crate::config::ReadyBounds;
use crate::mempool::author_quota::AuthorQuota;
use crate::mempool::in_flight::InFlight;
use crate::mempool::invalid_batches;
use crate::mempool::submit::Submitter;
use crate::mempool::waiters::Waiters;
use crate::process::status::{StatusBoard, add};
use std::collections::BTreeMap;
use std::fs::File;
use std::io::Read;
use std::os::unix::fs::FileExt;
use std::path::PathBuf;
use std::sync::Arc;
use syndic_api_schema::genesis_file;
use syndic_network::{NetworkHandle, PeerState};
use syndic_storage::{BatchStore, ChainStore};
use syndic_types::batch::{Batch, CheckedBatch, InvalidBatch};
use syndic_types::genesis::{ChainId, Genesis};
use syndic_types::institution::InstitutionCode;
use syndic_types::signature::PublicKey;
use syndic_types::verified::Verified;
use tokio::sync::watch;

/// Handles to the stores, the network, the mempool and the status of a running node.
pub struct NodeContext {
    /// The institution that runs the node.
    pub institution: InstitutionCode,
    /// The chain id.
    pub chain: ChainId,
    /// The genesis, without its accounts.
    pub genesis: Genesis,
    /// The complete genesis file, including the accounts.
    pub genesis_file: Arc<File>,
    /// The validator set and parameters of each epoch.
    pub epochs: Arc<Epochs>,
    /// The member institutions, with their status and node keys.
    pub members: Arc<Members>,
    /// The public vote key from the vote journal; `None` on an observer.
    pub vote_key: Option<PublicKey>,
    /// The newest protocol version that this node supports.
    pub protocol: u32,
    /// The thresholds of the readiness check.
    pub ready: ReadyBounds,
    /// The data directory.
    pub data: PathBuf,
    /// The blocks, receipts and ledger state.
    pub store: Arc<ChainStore>,
    /// The snapshots served to peers for state sync.
    pub snapshots: Arc<Snapshots>,
    /// The batches on disk.
    pub batches: Arc<BatchStore>,
    /// The batches that are being verified or stored.
    pub arriving: Arc<InFlight>,
    /// Certificates that need not be verified again.
    pub known: Arc<KnownCertificates>,
    /// The connections to peers.
    pub network: NetworkHandle,
    /// The entry point of the mempool.
    pub submitter: Submitter,
    /// The requests that are waiting for a transaction's outcome.
    pub waiters: Arc<Waiters>,
    /// The open reservations.
    pub reservations: Arc<ExpiryIndex>,
    /// The per-institution quota of unexecuted batches.
    pub outstanding: Arc<AuthorQuota>,
    /// The status and metrics that the node's threads publish.
    pub board: Arc<StatusBoard>,
    /// The height of the last executed block, updated after the block is stored.
    pub executed: watch::Receiver<u64>,
    /// Becomes true at shutdown, which ends long-running responses.
    pub stopping: watch::Receiver<bool>,
}

/// The name up to release 0.2.0.
#[doc(hidden)]
pub use NodeContext as Shared;

/// Reads a shared file with positional reads, so that concurrent readers do not share a cursor.
struct ReaderAt<'a>(&'a File, u64);

impl Read for ReaderAt<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> std::io::Result<usize> {
        self.0.read_at(buffer, self.1).inspect(|read| self.1 += *read as u64)
    }
}

impl NodeContext {
    /// Reads the genesis with its accounts from disk. It is not cached, because there may be millions of accounts.
    ///
    /// # Errors
    /// The file cannot be read, or no longer matches this chain's id.
    pub fn whole_genesis(&self) -> Result<Genesis, String> {
        match genesis_file::read(ReaderAt(&self.genesis_file, 0)) {
            Ok(genesis) if genesis.chain() == self.chain => Ok(genesis),
            Ok(_) => Err("the genesis file was changed after the node started; restore the original file".to_owned()),
            Err(error) => Err(format!("cannot read the genesis file: {error}")),
        }
    }

    /// The institution that a node key belongs to: by the current epoch's terms, or else by the network's list of
    /// allowed peers, which also has a node's previous or next key during a key rotation, and the link keys.
    pub fn institution_of(&self, node_key: &PublicKey) -> Option<InstitutionCode> {
        self.machine_of(node_key).map(|machine| machine.institution)
    }

    /// The current key of the node that uses `node_key`. After a key rotation, a node may stay connected with its
    /// previous key for a while. For a link key, this is the node key of its institution.
    pub fn present_key_of(&self, node_key: PublicKey) -> PublicKey {
        let present = self.institution_of(&node_key).and_then(|code| self.members.node_key_of(&code));
        present.unwrap_or(node_key)
    }

    /// The peers, one for each institution, by its current node key. Of two connected machines it is the one that votes.
    pub fn peers(&self) -> BTreeMap<PublicKey, PeerState> {
        let mut peers = self.network.peers();
        // Connected entries sort last, so that they win if a node appears under both its old and its new key.
        let signs = |name: &str| Machine::named(name).is_some_and(|machine| self.members.standbys().is_signer(machine));
        peers.sort_by_cached_key(|peer| (peer.connected, signs(&peer.name)));
        peers.into_iter().map(|peer| (self.present_key_of(peer.key), peer)).collect()
    }

    /// Verifies a batch against the node keys and protocol version of the epoch that it names. Returns `None` if this
    /// node does not know that epoch yet. An invalid batch that proves its author faulty is saved as evidence.
    pub fn verify(&self, batch: Batch) -> Option<Result<Verified<CheckedBatch>, Box<InvalidBatch>>> {
        let epoch = self.epochs.of(&self.store, batch.content.epoch).ok()?;
        let verified =
            batch.verify_in(self.chain, epoch.terms.parameters.protocol, |code| epoch.terms.node_key_of(code));
        if let Err(invalid) = &verified {
            add(&self.board.tallies.batches_invalid, 1);
            self.note_invalid(invalid);
        }
        Some(verified)
    }

    fn note_invalid(&self, invalid: &InvalidBatch) {
        if self.board.is_resting() {
            return;
        }
        match invalid_batches::keep(&self.data, invalid) {
            Ok(Some(path)) => tracing::warn!(
                "the node of {} signed an invalid batch, which all nodes reject: {invalid}; the evidence is in {} \
                 (verify it with `syndic evidence check`); contact that node's operator",
                invalid.batch.content.author,
                path.display()
            ),
            Ok(None) => {}
            Err(error) => tracing::warn!("failed to save an invalid batch as evidence: {error}"),
        }
    }

    /// The current epoch.
    pub fn epoch(&self) -> Arc<EpochInForce> {
        self.epochs.present()
    }
}
