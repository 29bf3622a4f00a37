//! `syndic-node verify`: whether what a node has is what was written, agreed on and executed.
//!
//! - every table of chain and batches is read whole: a changed bit anywhere is found, and its file named;
//! - a chain that begins with the genesis is executed again, in a temporary store, and every root and Ed25519 signature checked;
//! - of one that begins later all parts are compared with each other and with the validators to whom the genesis leads;
//!   it is executed again from the oldest snapshot that the node has, and what could not be looked at is said.

mod kept;
mod replay;
mod snapshot;

use crate::output::say;
use crate::sync::state_sync;
use kept::Kept;
use replay::{Replay, Scratch};
use std::io::IsTerminal;
use std::time::{Duration, Instant};
use syndic_consensus::election;
use syndic_node_core::chain::disaster_recovery::{self, Recoveries};
use syndic_node_core::chain::epochs::EpochInForce;
use syndic_node_core::config::Config;
use syndic_node_core::process::run_error::RunError;
use syndic_node_core::process::run_error::said;
use syndic_storage::{BatchStore, ChainStart, ChainStore, InspectedBlock, Origin};
use syndic_types::batch::CheckedBatch;
use syndic_types::genesis::Genesis;
use syndic_types::hash::Digest;
use syndic_types::numbers::{Epoch, Height};
use syndic_types::recovery::Recovery;
use syndic_types::validator_set::ValidatorSet;
use syndic_types::vote::{Attestation, Subject};

/// So many entries are read between two looks at the clock.
const ENTRIES_BETWEEN_LOOKS: u64 = 1024;

/// Verifies the chain of a node that is not running, and prints what was verified.
///
/// # Errors
/// The first difference, or why it can't be looked for.
pub fn execute(config: &Config) -> Result<(), RunError> {
    say!("{}", verify(config)?);
    Ok(())
}

fn verify(config: &Config) -> Result<String, RunError> {
    let genesis = syndic_node_core::keys::identity::read_genesis(config)?;
    state_sync::end_aside(config)?;
    // Opening would found one, and a node that has a chain does not join with a snapshot any more.
    if !ChainStore::is_there(&config.data)? {
        return Err(said(format!("{} has no chain yet: start the node first", config.data.display())));
    }
    let first = EpochInForce::of(election::genesis_terms(&genesis).map_err(said)?).map_err(said)?;
    let (store, start) = ChainStore::open(&config.data, &genesis).map_err(said)?;
    let batches = BatchStore::open(&config.data, genesis.chain()).map_err(said)?;
    let recoveries = Recoveries::read(&config.data, genesis.chain()).map_err(said)?;
    let stored = Stored { config, genesis, store, batches, recoveries };
    let mut progress = Progress::new();
    stored.read_tables(&mut progress)?;
    let found = match stored.store.origin().map_err(said)? {
        None => {
            let replay = Replay::new(Scratch::new(&stored)?, &stored.genesis, first)?;
            let (transactions, attested) = replay.run(&stored, &mut progress)?;
            let head = stored.store.head();
            let (blocks, root) = (head.height, head.state_root);
            // Anybody can make a chain that executes well, and leave out of it what he likes.
            let agreed = match attested {
                Some(height) => format!("a quorum attested the result of block {height}"),
                None => "no quorum attestation is stored for any of these blocks".to_owned(),
            };
            format!("verified {blocks} blocks and {transactions} transactions; state root {root}\n{agreed}")
        }
        Some(origin) => verify_since(&stored, &first.set, &origin, &mut progress)?,
    };
    // Last: where a block was executed otherwise, that block says more.
    stored.store.inspect_notes().map_err(said)?;
    // It is left as it was found: the next start must still see whether the last node had crashed.
    if matches!(start, ChainStart::Resumed { clean: true, .. }) {
        stored.store.close().and_then(|()| stored.batches.close()).map_err(said)?;
    }
    Ok(found)
}

/// The same for a chain that begins after a block whose state is not here.
fn verify_since(
    stored: &Stored<'_>,
    genesis: &ValidatorSet,
    origin: &Origin,
    progress: &mut Progress,
) -> Result<String, RunError> {
    let kept = kept::check(stored, genesis, origin, progress)?;
    let replayed = match snapshot::oldest(stored, origin.height)? {
        Some((height, replay)) => Some((height, replay.run(stored, progress)?.0)),
        None => None,
    };
    Ok(report(stored, origin, &kept, replayed))
}

fn report(stored: &Stored<'_>, origin: &Origin, kept: &Kept, replayed: Option<(Height, u64)>) -> String {
    let (head, begins) = (stored.store.head(), origin.height);
    let Kept { blocks, receipts, batches, batches_missing, attested, ref recovered } = *kept;
    let mut lines = vec![
        format!("verified this node's part of the chain, which begins after block {begins}:"),
        format!(
            "{blocks} blocks up to block {} form an unbroken chain; their {receipts} receipts and {batches} batches \
             are intact, and their certificates are valid for the validator sets proven from the genesis",
            head.height
        ),
        format!(
            "the state root {} matches the recorded root; a quorum attested the state root of block {attested}",
            head.state_root
        ),
    ];
    if batches_missing > 0 {
        lines.push(format!("{batches_missing} batches of these blocks are not stored on this node"));
    }
    // Where that block was executed again, the stake of those who signed was counted.
    for (after, validators) in recovered.iter().filter(|(after, _)| replayed.is_none_or(|(from, _)| from >= *after)) {
        lines.push(format!(
            "after block {after} the validator set comes from a recovery file, and this node cannot check that enough \
             operators signed it: compare the file and the validator set fingerprint {validators} with other members"
        ));
    }
    lines.push(match replayed {
        Some((from, transactions)) => {
            format!("re-executed {transactions} transactions, starting from the snapshot of block {from}")
        }
        None => "not re-executed: this node has no earlier state to start from".to_owned(),
    });
    lines.push(format!("only a node with the full history can verify the chain before block {begins}"));
    lines.join("\n")
}

/// What a node has on its disk.
struct Stored<'a> {
    config: &'a Config,
    genesis: Genesis,
    store: ChainStore,
    batches: BatchStore,
    recoveries: Recoveries,
}

impl Stored<'_> {
    fn damaged(&self, cause: String) -> RunError {
        said(self.store.damaged(cause))
    }

    fn read_tables(&self, progress: &mut Progress) -> Result<(), RunError> {
        let mut tell = |entries: u64| {
            if entries.is_multiple_of(ENTRIES_BETWEEN_LOOKS) {
                progress.show(|| format!("read {entries} entries"));
            }
        };
        self.store.inspect_tables(&mut tell).map_err(said)?;
        self.batches.inspect_tables(&mut tell).map_err(said)?;
        Ok(())
    }

    /// The block at a height, which must follow the one below it, if that is here.
    fn block(&self, height: Height, parent: Option<Digest>) -> Result<InspectedBlock, RunError> {
        let found = self.store.inspect_block(height).map_err(said)?;
        let found = found.ok_or_else(|| self.damaged(format!("block {height} is missing")))?;
        if parent.is_some_and(|parent| found.block.parent != parent) {
            return Err(self.damaged(format!("block {height} does not link to the previous block")));
        }
        Ok(found)
    }

    /// A batch, if it is here.
    fn batch(&self, digest: &Digest) -> Result<Option<CheckedBatch>, RunError> {
        Ok(self.batches.get(digest).map_err(said)?.map(|stored| (*stored).clone()))
    }

    /// Checks the certificates that are kept of a block. Gives what a quorum found after it, which must be these roots.
    fn attested(
        &self,
        found: &InspectedBlock,
        set: &ValidatorSet,
        roots: (Digest, Digest),
    ) -> Result<Option<Attestation>, RunError> {
        let height = found.block.height;
        let wrong = |reason: String| self.damaged(format!("block {height}: {reason}"));
        if let Some(finalization) = self.store.finalization(height).map_err(said)? {
            let finalization = finalization
                .verify(set)
                .map_err(|error| wrong(format!("its finalization certificate is invalid: {error}")))?;
            if finalization.subject != Subject::Finalize(found.digest) {
                return Err(wrong("its finalization certificate is for a different block".to_owned()));
            }
        }
        let Some(certificate) = self.store.attested(height).map_err(said)? else { return Ok(None) };
        let certificate = certificate
            .verify(set)
            .map_err(|error| wrong(format!("its attestation certificate is invalid: {error}")))?;
        let attestation = certificate.attestation;
        if (attestation.height, attestation.block) != (height, found.digest) {
            return Err(wrong("its attestation certificate is for a different block".to_owned()));
        }
        if (attestation.state_root, attestation.receipts_root) != roots {
            let (own, attested) = (roots.0, attestation.state_root);
            return Err(wrong(format!("its stored state root is {own}, but a quorum attested {attested}")));
        }
        Ok(Some(attestation))
    }

    /// Why a block is of an epoch to which nothing leads.
    fn unreached(&self, height: Height, epoch: Epoch) -> RunError {
        let is_recovered = epoch > Epoch::ZERO && Recovery::first_epoch_of(epoch) == epoch;
        if is_recovered && self.recoveries.of_epoch(epoch).is_none() {
            return said(disaster_recovery::missing(&self.config.data, epoch));
        }
        self.damaged(format!(
            "block {height} belongs to epoch {epoch}, whose validator set cannot be proven from the stored data"
        ))
    }
}

/// A line a second.
struct Progress {
    begun: Instant,
    shown: Instant,
}

impl Progress {
    fn new() -> Self {
        Self { begun: Instant::now(), shown: Instant::now() }
    }

    fn show(&mut self, done: impl FnOnce() -> String) {
        if self.shown.elapsed() < Duration::from_secs(1) {
            return;
        }
        self.shown = Instant::now();
        let line = format!("{}, {} s", done(), self.begun.elapsed().as_secs());
        if std::io::stderr().is_terminal() { eprint!("{line:<60}\r") } else { eprintln!("{line}") }
    }
}

#[cfg(test)]
mod tests;
