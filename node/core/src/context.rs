//! What every part of a running node may look at. Only the executor changes the chain; all else reads.

pub mod health;
pub mod protocol;
pub mod sync_status;

use crate::chain::certificate_cache::KnownCertificates;
use crate::chain::epochs::{EpochInForce, Epochs};
use crate::chain::expiry_index::ExpiryIndex;
use crate::chain::members::Members;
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

/// The parts of a running node.
pub struct NodeContext {
    /// The institution that runs the node.
    pub institution: InstitutionCode,
    /// The chain id.
    pub chain: ChainId,
    /// What the founders agreed on, without the accounts.
    pub genesis: Genesis,
    /// All of it.
    pub genesis_file: Arc<File>,
    /// Who validates.
    pub epochs: Arc<Epochs>,
    /// Who takes part.
    pub members: Arc<Members>,
    /// The key of the vote journal; none for one that only follows.
    pub vote_key: Option<PublicKey>,
    /// The newest version of the protocol that this node knows.
    pub protocol: u32,
    /// When it is ready.
    pub ready: ReadyBounds,
    /// The data directory.
    pub data: PathBuf,
    /// Chain and state.
    pub store: Arc<ChainStore>,
    /// For those who join.
    pub snapshots: Arc<Snapshots>,
    /// Batches.
    pub batches: Arc<BatchStore>,
    /// Batches of others that are not stored yet.
    pub arriving: Arc<InFlight>,
    /// Certificates that need not be verified again.
    pub known: Arc<KnownCertificates>,
    /// The other nodes.
    pub network: NetworkHandle,
    /// The way in for transactions.
    pub submitter: Submitter,
    /// Who waits for outcomes.
    pub waiters: Arc<Waiters>,
    /// The open reservations.
    pub reservations: Arc<ExpiryIndex>,
    /// The batches that are not executed yet.
    pub outstanding: Arc<AuthorQuota>,
    /// What the node's threads say of themselves, for status and metrics.
    pub board: Arc<StatusBoard>,
    /// The height of the last executed block; it changes after the block is stored.
    pub executed: watch::Receiver<u64>,
    /// Turns true when the node shuts down: long answers end.
    pub stopping: watch::Receiver<bool>,
}

/// The name up to release 0.2.0.
#[doc(hidden)]
pub use NodeContext as Shared;

/// Reads a file that others read too, each at a place of its own.
struct ReaderAt<'a>(&'a File, u64);

impl Read for ReaderAt<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> std::io::Result<usize> {
        self.0.read_at(buffer, self.1).inspect(|read| self.1 += *read as u64)
    }
}

impl NodeContext {
    /// The genesis with its accounts, read anew: there may be millions.
    ///
    /// # Errors
    /// The file can't be read, or is no longer that of this chain.
    pub fn whole_genesis(&self) -> Result<Genesis, String> {
        match genesis_file::read(ReaderAt(&self.genesis_file, 0)) {
            Ok(genesis) if genesis.chain() == self.chain => Ok(genesis),
            Ok(_) => Err("the genesis file was changed after the node started; restore the original file".to_owned()),
            Err(error) => Err(format!("cannot read the genesis file: {error}")),
        }
    }

    /// The institution whose node has this key in the epoch in force, or may connect with it: then it gets or had another one.
    pub fn institution_of(&self, node_key: &PublicKey) -> Option<InstitutionCode> {
        let author = self.epoch().terms.author_of(node_key);
        author.or_else(|| self.network.name_of(node_key)?.parse().ok())
    }

    /// The key by which a node is known now. For a while it may be connected with the one that it had before.
    pub fn present_key_of(&self, node_key: PublicKey) -> PublicKey {
        let present = self.institution_of(&node_key).and_then(|code| self.members.node_key_of(&code));
        present.unwrap_or(node_key)
    }

    /// The other nodes, by the keys by which they are known now.
    pub fn peers(&self) -> BTreeMap<PublicKey, PeerState> {
        let mut peers = self.network.peers();
        // Of the two keys of a node that with which it is connected counts.
        peers.sort_by_key(|peer| peer.connected);
        peers.into_iter().map(|peer| (self.present_key_of(peer.key), peer)).collect()
    }

    /// Checks a batch by the authors of the epoch that it names; nothing if this node does not know that epoch yet. One that accuses
    /// its author is kept.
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

    /// The epoch in force.
    pub fn epoch(&self) -> Arc<EpochInForce> {
        self.epochs.present()
    }
}
