//! `syndic-node recover`: follow a recovery, by which the consortium goes on though a quorum of its validators is lost for good.

use crate::output::say;
use crate::sync::state_sync;
use std::path::Path;
use syndic_api_schema::recovery_file::RecoveryFile;
use syndic_client::checkpoint::Checkpoint;
use syndic_consensus::recovery::RecoveryError;
use syndic_node_core::chain::disaster_recovery::{self, LostQuorumError, Recoveries};
use syndic_node_core::chain::epochs::EpochInForce;
use syndic_node_core::config::Config;
use syndic_node_core::keys::journal;
use syndic_node_core::process::run_error::RunError;
use syndic_node_core::process::run_error::said;
use syndic_storage::{ChainStart, ChainStore, VoteJournal};
use syndic_types::hash::Digest;
use syndic_types::recovery::{Recovery, SignedRecovery};

/// Checks a recovery against the chain of a node that does not run, and has the node follow it from its next start on.
///
/// # Errors
/// It does not hold, this node has final blocks that it leaves out, or follows another one of the same number.
pub fn execute(config: &Config, file: &Path) -> Result<(), RunError> {
    let fault = |reason: String| said(format!("{}: {reason}", file.display()));
    let text = std::fs::read_to_string(file).map_err(|error| fault(error.to_string()))?;
    let recovery = RecoveryFile::parse(&text).map_err(|error| fault(error.to_string()))?;
    let genesis = syndic_node_core::keys::identity::read_genesis(config)?;
    if recovery.content.chain != genesis.chain() {
        return Err(fault("the recovery belongs to a different chain".to_owned()));
    }
    state_sync::end_aside(config)?;
    let (store, start) = ChainStore::open(&config.data, &genesis).map_err(said)?;
    let result = if is_earlier_and_missing(config, &recovery)? {
        put_back(config, &store, &recovery).map(|()| say!("restored the file of recovery {}", recovery.content.number))
    } else {
        open_journal(config, &recovery).and_then(|journal| {
            let is_checked = follow(config, &store, &recovery)?;
            let Some(journal) = journal else { return Ok(()) };
            if is_checked {
                journal.follow(recovery.content.number, recovery.content.digest()).map_err(said)?;
            }
            journal.close().map_err(said)
        })
    };
    // It is left as it was found: the next start must still see whether the last node had crashed.
    if matches!(start, ChainStart::Resumed { clean: true, .. }) {
        store.close().map_err(said)?;
    }
    result.and_then(|()| state_sync::abandon(config))
}

/// Whether a node follows a later recovery, and lacks the file of this one, without which it can't execute what came
/// between.
fn is_earlier_and_missing(config: &Config, recovery: &SignedRecovery) -> Result<bool, RunError> {
    let known = Recoveries::read(&config.data, recovery.content.chain).map_err(said)?;
    let is_earlier = known.newest().is_some_and(|newest| recovery.content.number < newest.content.number);
    let epoch = recovery.content.epoch();
    Ok(is_earlier && known.of_epoch(epoch).is_none() && !known.has_replaced(epoch))
}

/// The vote journal, if this node has one and the recovery leaves out nothing of it. A power cut can take blocks from
/// the chain that the journal proves final: at the next start they are executed again.
fn open_journal(config: &Config, recovery: &SignedRecovery) -> Result<Option<VoteJournal>, RunError> {
    if !config.observe {
        journal::check_place(config)?;
    }
    if !VoteJournal::is_expected(&config.journal_directory()) {
        return Ok(None);
    }
    let content = &recovery.content;
    let (journal, promises) = journal::open(config, content.chain)?;
    if let Some(followed) = journal.followed().map_err(said)? {
        check_number(content, followed)?;
    }
    match promises.final_above((content.block_epoch, content.height), content.epoch()) {
        Some(found) => Err(said(LostQuorumError::LeavesOut {
            number: content.number,
            height: content.height.get(),
            found: found.get(),
        })),
        None => Ok(Some(journal)),
    }
}

/// Refuses what is older than the recovery that a node follows, or another one of the same number.
fn check_number(content: &Recovery, (number, digest): (u32, Digest)) -> Result<(), RunError> {
    if content.number > number || content.number == number && content.digest() == digest {
        return Ok(());
    }
    Err(said(format!(
        "this node has already applied recovery {number}; a new recovery needs a higher number (`syndic recovery new \
         --number`) and the operators' signatures"
    )))
}

/// Has the node follow a recovery; tells whether it is known by now that enough operators signed it.
fn follow(config: &Config, store: &ChainStore, recovery: &SignedRecovery) -> Result<bool, RunError> {
    let (content, chain) = (&recovery.content, recovery.content.chain);
    let known = Recoveries::read(&config.data, chain).map_err(said)?;
    let newest = known.newest().map(|newest| (newest.content.number, newest.content.digest()));
    if let Some(newest) = newest {
        check_number(content, newest)?;
    }
    disaster_recovery::check_chain(store, recovery).map_err(said)?;
    let head = store.head();
    if head.height < content.height {
        check_ahead(config, store, recovery)?;
        Recoveries::keep(&config.data, recovery).map_err(said)?;
        say!(
            "saved recovery {}. This node's chain ends at block {}. Start the node: it will fetch the missing blocks \
             up to block {}, verify the recovery's signatures and continue from there",
            content.number,
            head.height,
            content.height
        );
        return Ok(false);
    }
    if head.height > content.height {
        if newest != Some((content.number, content.digest())) {
            put_back(config, store, recovery)?;
        }
        say!("this node has already applied recovery {}: its chain is at block {}", content.number, head.height);
        return Ok(true);
    }
    let last = store.block(head.height).map_err(said)?.ok_or_else(|| said("this chain has no blocks yet"))?;
    let next: EpochInForce =
        disaster_recovery::follow(store, recovery, &last).map_err(|error: LostQuorumError| said(error))?;
    Recoveries::keep(&config.data, recovery).map_err(said)?;
    say!("the chain continues after block {} in epoch {}, with this validator set:", head.height, next.terms.epoch());
    for validator in next.set.validators() {
        say!("  {:<8} weight {} of {}", validator.institution, validator.weight, next.set.total());
    }
    let checkpoint = config.data.with_file_name("checkpoint.json");
    std::fs::write(&checkpoint, Checkpoint::of(&next.set).to_text())
        .map_err(|error| said(format!("{}: {error}", checkpoint.display())))?;
    say!(
        "this validator set cannot be proven from the genesis: to verify proofs of later blocks, clients need the \
         checkpoint {} (fingerprint {})",
        checkpoint.display(),
        next.set.digest()
    );
    if config.keep > 0 {
        eprintln!(
            "warning: this node prunes old blocks (`keep`). After a recovery, new nodes must execute the whole chain \
             or restore a backup, so make sure that at least one member keeps the full history"
        );
    }
    say!(
        "start the node: it will vote if its vote key is in this set, and will no longer sign messages for earlier \
         epochs"
    );
    Ok(true)
}

/// Looks at who signed a recovery that the chain has not come to: once it is kept, the node signs nothing older. Stakes and
/// operator keys may change until there, so too few are no reason to refuse it.
fn check_ahead(config: &Config, store: &ChainStore, recovery: &SignedRecovery) -> Result<(), RunError> {
    if recovery.signatures.is_empty() {
        return Err(said(
            "the recovery has no signatures: the operators must sign it with `syndic recovery sign FILE`",
        ));
    }
    match disaster_recovery::vouched(store, recovery) {
        Err(LostQuorumError::Recovery(few @ RecoveryError::FewSigned { .. })) => eprintln!(
            "warning: according to the state at block {}, {few}. Unless stakes or operator keys have changed since \
             that block, run this command again with a file that has enough signatures. Until then this node does not \
             vote; to undo the recovery, delete {}",
            store.head().height,
            disaster_recovery::path_of(&config.data, recovery.content.number).display()
        ),
        Err(error) => return Err(said(error)),
        Ok(_) => {}
    }
    Ok(())
}

/// Keeps a recovery again whose file was lost after the chain had gone on by it.
fn put_back(config: &Config, store: &ChainStore, recovery: &SignedRecovery) -> Result<(), RunError> {
    let content = &recovery.content;
    recovery.signers().map_err(|key| said(RecoveryError::Signature(key)))?;
    // A chain that began later does not know the terms.
    let terms = store.epoch(content.epoch()).map_err(said)?;
    if terms.is_some_and(|terms| terms.after != content.height) {
        return Err(said(format!("the chain did not continue with this recovery after block {}", content.height)));
    }
    Recoveries::keep(&config.data, recovery).map_err(said)
}
