//! What a chain that begins later than with the genesis shows without being executed: all that is kept of it belongs
//! together, and was proven by validators to whom the genesis leads.

use super::{Progress, Stored, said};
use syndic_node_core::chain::epochs::EpochInForce;
use syndic_node_core::process::run_error::RunError;
use syndic_storage::{InspectedBlock, Origin};
use syndic_types::block::Block;
use syndic_types::epoch::EpochTerms;
use syndic_types::hash::Digest;
use syndic_types::numbers::Height;
use syndic_types::recovery::Recovery;
use syndic_types::validator_set::ValidatorSet;

/// What was found whole.
#[derive(Debug, Default, Clone, PartialEq, Eq)]
pub(super) struct Kept {
    /// The blocks, with those before the beginning that are still here.
    pub(super) blocks: u64,
    /// Their receipts.
    pub(super) receipts: u64,
    /// Their batches.
    pub(super) batches: u64,
    /// How many batches of executed blocks are not here.
    pub(super) batches_missing: u64,
    /// The newest block whose result a quorum attested.
    pub(super) attested: Height,
    /// The blocks after which nothing but a recovery file leads on, each with the digest of the validators that follow.
    pub(super) recovered: Vec<(Height, Digest)>,
}

/// Compares all that is kept. `genesis` are the validators of the first epoch.
///
/// # Errors
/// The first thing that is not as it was, or the disk fails.
pub(super) fn check(
    stored: &Stored<'_>,
    genesis: &ValidatorSet,
    origin: &Origin,
    progress: &mut Progress,
) -> Result<Kept, RunError> {
    let head = stored.store.head().height;
    let first = stored.store.first_block_above(Height::ZERO).map_err(said)?.unwrap_or(origin.height);
    let mut epoch = led_to(stored, genesis, origin)?;
    let (mut kept, mut parent) = (Kept::default(), None);
    for height in (first.get()..=head.get()).map(Height::new) {
        let found = stored.block(height, parent)?;
        parent = Some(found.digest);
        kept.blocks += 1;
        // Blocks before the beginning are here for the batches that they listed, which must not be ordered again.
        if height >= origin.height {
            epoch = kept.reach(stored, epoch, &found.block)?;
            kept.take(stored, &found, &epoch.set, height > origin.height)?;
        }
        progress.show(|| format!("checked block {height} of {head}"));
    }
    Ok(kept)
}

impl Kept {
    /// The epoch of a block, if that of an earlier one leads there.
    fn reach(&mut self, stored: &Stored<'_>, mut epoch: EpochInForce, block: &Block) -> Result<EpochInForce, RunError> {
        while epoch.terms.epoch() < block.epoch {
            epoch = follower(stored, &epoch)?.ok_or_else(|| stored.unreached(block.height, block.epoch))?;
            // Also before the beginning: who invents a chain says where it begins.
            if Recovery::first_epoch_of(epoch.terms.epoch()) == epoch.terms.epoch() {
                self.recovered.push((epoch.terms.after, *epoch.set.digest()));
            }
        }
        if epoch.terms.epoch() == block.epoch { Ok(epoch) } else { Err(stored.unreached(block.height, block.epoch)) }
    }

    fn take(
        &mut self,
        stored: &Stored<'_>,
        found: &InspectedBlock,
        set: &ValidatorSet,
        is_executed: bool,
    ) -> Result<(), RunError> {
        let height = found.block.height;
        let missing = |what: &str| stored.damaged(format!("the {what} of block {height} are missing"));
        let roots = found.roots.ok_or_else(|| missing("roots"))?;
        if stored.attested(found, set, roots)?.is_some() {
            self.attested = height;
        }
        // The last block before the beginning may have been executed by others.
        if is_executed && found.receipts.is_none() {
            return Err(missing("receipts"));
        }
        self.receipts += found.receipts.unwrap_or_default();
        for digest in &found.block.batches {
            match stored.batch(digest)? {
                Some(_) => self.batches += 1,
                None => self.batches_missing += u64::from(is_executed),
            }
        }
        Ok(())
    }
}

/// The epoch to which the steps lead that the chain notes of its beginning; the first one if there are none.
fn led_to(stored: &Stored<'_>, genesis: &ValidatorSet, origin: &Origin) -> Result<EpochInForce, RunError> {
    let mut set = genesis.clone();
    for step in &origin.steps {
        let next = step.follow(&set);
        set = next.map_err(|error| {
            stored.damaged(format!(
                "the epoch-change proof from the genesis to the first stored block is invalid: {error}"
            ))
        })?;
    }
    let terms = stored.store.epoch(set.epoch()).map_err(said)?;
    let epoch = terms.filter(|terms| terms.validators == *set.content()).map(EpochInForce::of);
    let missing = || {
        stored.damaged(format!(
            "the validator set of epoch {} does not match the stored epoch configuration",
            set.epoch()
        ))
    };
    epoch.ok_or_else(missing)?.map_err(said)
}

/// The epoch that followed one: its validators named it, or the operators did.
fn follower(stored: &Stored<'_>, before: &EpochInForce) -> Result<Option<EpochInForce>, RunError> {
    let mut epoch = before.terms.epoch();
    while let Some(next) = stored.store.epoch_after(epoch).map_err(said)? {
        if is_named(stored, before, &next)? || stored.recoveries.appoints(&next) {
            return EpochInForce::of(next).map(Some).map_err(said);
        }
        // It was elected and never began: a recovery came between.
        epoch = next.epoch();
    }
    Ok(None)
}

fn is_named(stored: &Stored<'_>, before: &EpochInForce, next: &EpochTerms) -> Result<bool, RunError> {
    let last = stored.store.attested(next.after).map_err(said)?;
    let last = last.filter(|last| last.attestation.next_terms == Some(next.digest()));
    Ok(last.is_some_and(|last| last.verify(&before.set).is_ok()))
}
