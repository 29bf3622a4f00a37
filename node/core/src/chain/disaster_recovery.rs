//! Going on after a quorum was lost for good: the recoveries that this node was told to follow, and the epoch that begins with
//! each.
//!
//! - a recovery lies beside the stores, one file each, and is durable before it is followed; no later start forgets it:
//!   the vote journal notes the newest one, and without its file the node does not start;
//! - the node switches as soon as its chain has the block from which the recovery goes on, be that at once or after it has caught up;
//! - one by which no block was made can be replaced by a later one, and counts no more then;
//! - a node with other final blocks there says so and follows nothing.

use crate::chain::epochs::{self, EpochInForce};
use std::cmp::Ordering;
use std::fs;
use std::path::{Path, PathBuf};
use syndic_api_schema::recovery_file::RecoveryFile;
use syndic_consensus::recovery::{self, RecoveryError, Vouched};
use syndic_storage::{ChainStore, JournalError, StorageError, VoteJournal};
use syndic_types::block::Block;
use syndic_types::epoch::EpochTerms;
use syndic_types::genesis::ChainId;
use syndic_types::hash::Digest;
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::{Epoch, Height};
use syndic_types::recovery::{Recovery, SignedRecovery};
use syndic_types::state::InstitutionState;
use syndic_types::validator_set::Validator;

/// Where they lie in a data directory.
pub const RECOVERIES: &str = "recoveries";
/// Where a recovery that is not here can be had.
const CURE: &str = "get the recovery file from another member and run `syndic-node recover FILE`";

/// What to do where too few have signed one.
const SIGN_MORE: &str =
    "; collect more operator signatures (`syndic recovery sign FILE`) and run `syndic-node recover FILE` again";

/// Why a recovery can't be followed.
#[derive(Debug, thiserror::Error)]
pub enum LostQuorumError {
    /// The disk fails.
    #[error(transparent)]
    Storage(#[from] StorageError),
    /// The vote journal can't be read or written.
    #[error(transparent)]
    Journal(#[from] JournalError),
    /// It does not hold here.
    #[error("{0}{advice}", advice = if matches!(.0, RecoveryError::FewSigned { .. }) { SIGN_MORE } else { "" })]
    Recovery(#[from] RecoveryError),
    /// A file of it can't be used.
    #[error("{path}: {reason}")]
    File {
        /// Which.
        path: PathBuf,
        /// Why.
        reason: String,
    },
    /// The newest one that this node follows is not here.
    #[error("{path}: {cause}; {CURE}")]
    Forgotten {
        /// Where it should be.
        path: PathBuf,
        /// What is there instead.
        cause: &'static str,
    },
    /// There are final blocks that it leaves out.
    #[error(
        "recovery {number} continues after block {height}, but this node has finalized block {found}, which the \
         recovery would discard. Do not apply it. Send this node's last block (`syndic block`) to the other members \
         and agree on a recovery that continues from that block, with a higher --number"
    )]
    LeavesOut {
        /// The recovery.
        number: u32,
        /// The height from which it goes on.
        height: u64,
        /// A final block of this node that does not belong to its chain.
        found: u64,
    },
}

/// The recoveries that this node follows, in ascending order of their numbers.
#[derive(Debug, Default, Clone)]
pub struct Recoveries(Vec<SignedRecovery>);

impl Recoveries {
    /// Reads those of a data directory.
    ///
    /// # Errors
    /// The disk fails, or a file was changed.
    pub fn read(data: &Path, chain: ChainId) -> Result<Self, LostQuorumError> {
        let directory = data.join(RECOVERIES);
        let file = |path: &Path, reason: String| LostQuorumError::File { path: path.to_owned(), reason };
        let entries = match fs::read_dir(&directory) {
            Ok(entries) => entries,
            Err(error) if error.kind() == std::io::ErrorKind::NotFound => return Ok(Self::default()),
            Err(error) => return Err(file(&directory, error.to_string())),
        };
        let mut found = Vec::new();
        for entry in entries {
            let path = entry.map_err(|error| file(&directory, error.to_string()))?.path();
            if path.extension().is_none_or(|extension| extension != "json") {
                // What a process left that was killed while it wrote.
                continue;
            }
            let text = fs::read_to_string(&path).map_err(|error| file(&path, error.to_string()))?;
            let recovery = RecoveryFile::parse(&text)
                .map_err(|error| file(&path, format!("the file is damaged ({error}); delete it, {CURE}")))?;
            if recovery.content.chain != chain {
                return Err(file(&path, "the recovery belongs to a different chain".to_owned()));
            }
            found.push(recovery);
        }
        found.sort_by_key(|recovery| recovery.content.number);
        // From the newest down: one that was replaced itself replaces nothing.
        let mut counting = Self::default();
        for recovery in found.into_iter().rev() {
            if !counting.has_replaced(recovery.content.epoch()) {
                counting.0.insert(0, recovery);
            }
        }
        Ok(counting)
    }

    /// Whether one of them takes the place of the recovery with which an epoch begins.
    pub fn has_replaced(&self, epoch: Epoch) -> bool {
        self.0.iter().any(|later| later.content.replaces(epoch))
    }

    /// Compares them with the newest one that the vote journal of a data directory notes. One that is newer is noted
    /// there if its epoch has begun, for only then it is known that enough operators signed it: from then on no start
    /// goes without it.
    ///
    /// # Errors
    /// The noted one is missing or was changed, or the disk fails.
    pub fn hold_to(
        &self,
        data: &Path,
        journal: &VoteJournal,
        has_begun: impl Fn(Epoch) -> Result<bool, StorageError>,
    ) -> Result<(), LostQuorumError> {
        let noted = journal.followed()?;
        let newest = self.newest().map(|newest| (newest.content.number, newest.content.digest()));
        if noted == newest {
            return Ok(());
        }
        // They are counted from 1.
        let number = |recovery: Option<(u32, Digest)>| recovery.map_or(0, |(number, _)| number);
        let cause = match number(newest).cmp(&number(noted)) {
            Ordering::Less => {
                "the file of the recovery that this node applied is missing; without it the node would sign messages \
                 for an abandoned epoch"
            }
            Ordering::Equal => "this is not the recovery that this node applied; delete the file",
            Ordering::Greater => {
                if let Some(newest) = self.newest()
                    && has_begun(newest.content.epoch())?
                {
                    journal.follow(newest.content.number, newest.content.digest())?;
                }
                return Ok(());
            }
        };
        Err(LostQuorumError::Forgotten { path: path_of(data, number(noted)), cause })
    }

    /// The newest one.
    pub fn newest(&self) -> Option<&SignedRecovery> {
        self.0.last()
    }

    /// This node signs nothing of an older epoch.
    pub fn signs_from(&self) -> Epoch {
        self.newest().map_or(Epoch::ZERO, |newest| newest.content.epoch())
    }

    /// Writes one to the data directory, so that no later start forgets it.
    ///
    /// # Errors
    /// The disk fails.
    pub fn keep(data: &Path, recovery: &SignedRecovery) -> Result<(), LostQuorumError> {
        let (directory, path) = (data.join(RECOVERIES), path_of(data, recovery.content.number));
        let write = || {
            fs::create_dir_all(&directory)?;
            let part = path.with_extension("part");
            fs::write(&part, RecoveryFile::of(recovery).to_text())?;
            fs::File::open(&part)?.sync_all()?;
            fs::rename(&part, &path)?;
            fs::File::open(&directory)?.sync_all()?;
            fs::File::open(data)?.sync_all()
        };
        write().map_err(|error| LostQuorumError::File { path: path.clone(), reason: error.to_string() })
    }

    /// The one that goes on from a block.
    pub fn of(&self, block: &Digest) -> Option<&SignedRecovery> {
        self.0.iter().rev().find(|recovery| recovery.content.block == *block)
    }

    /// The next one that a chain of some height comes to.
    pub fn first_above(&self, height: Height) -> Option<&SignedRecovery> {
        self.0.iter().find(|recovery| recovery.content.height > height)
    }

    /// Whether a recovery names these validators. If enough operators signed it only the state tells from which it went on.
    /// Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn appoints(&self, next: &EpochTerms) -> bool {
        let Some(recovery) = self.of_epoch(next.epoch()) else { return false };
        let content = &recovery.content;
        let is_listed = |validator: &Validator| {
            let listed = content.validators.iter().find(|(code, _)| *code == validator.institution);
            listed.is_some_and(|(_, candidate)| candidate.vote_key == validator.vote_key)
        };
        content.height == next.after && next.validators.validators.iter().all(is_listed) && recovery.signers().is_ok()
    }

    /// The one with which an epoch begins.
    pub fn of_epoch(&self, epoch: Epoch) -> Option<&SignedRecovery> {
        self.0.iter().find(|recovery| recovery.content.epoch() == epoch)
    }

    /// The epoch with which the chain goes on after its last executed block, if a recovery says so. Its terms are stored.
    ///
    /// # Errors
    /// The disk fails, or the recovery does not hold by the state here.
    pub fn after(&self, store: &ChainStore, last: &Block) -> Result<Option<EpochInForce>, LostQuorumError> {
        let Some(recovery) = self.of(&last.digest()) else { return Ok(None) };
        let next = follow(store, recovery, last)?;
        store.save_epoch(&next.terms)?;
        Ok(Some(next))
    }

    /// The epoch in force at a start, if the chain stands where a recovery goes on.
    ///
    /// # Errors
    /// The same, or this node has final blocks that the newest recovery leaves out.
    pub fn in_force(&self, store: &ChainStore) -> Result<Option<EpochInForce>, LostQuorumError> {
        if let Some(newest) = self.newest() {
            check_chain(store, newest)?;
        }
        self.0.iter().try_for_each(|recovery| forget_replaced(store, &recovery.content))?;
        match store.block(store.head().height)? {
            Some(last) => self.after(store, &last),
            None => Ok(None),
        }
    }
}

/// Deletes the terms of the recoveries that one replaces: by them the epoch before would end too early.
fn forget_replaced(store: &ChainStore, recovery: &Recovery) -> Result<(), StorageError> {
    let mut epoch = recovery.block_epoch;
    while let Some(next) = store.epoch_after(epoch)?.map(|terms| terms.epoch()).filter(|next| *next < recovery.epoch())
    {
        if recovery.replaces(next) {
            store.forget_epoch(next)?;
        }
        epoch = next;
    }
    Ok(())
}

/// Where the recovery of a number is kept.
pub fn path_of(data: &Path, number: u32) -> PathBuf {
    data.join(RECOVERIES).join(format!("{number}.json"))
}

/// Why the chain can't be followed into an epoch that begins with a recovery.
pub fn missing(data: &Path, epoch: Epoch) -> LostQuorumError {
    let path = path_of(data, Recovery::count_until(epoch));
    LostQuorumError::File {
        path,
        reason: format!("the chain continues with this recovery, but its file is missing; {CURE}"),
    }
}

/// Whether this node has final blocks that a recovery leaves out.
///
/// # Errors
/// It has, or the disk fails.
pub fn check_chain(store: &ChainStore, recovery: &SignedRecovery) -> Result<(), LostQuorumError> {
    let (head, content) = (store.head(), &recovery.content);
    let (number, height) = (content.number, content.height.get());
    let leaves_out = |found: u64| LostQuorumError::LeavesOut { number, height, found };
    if head.height > content.height && head.epoch < content.epoch() {
        return Err(leaves_out(height.saturating_add(1)));
    }
    if head.epoch > content.block_epoch && head.epoch < content.epoch() {
        return Err(leaves_out(head.height.get()));
    }
    match store.block(content.height)? {
        Some(block) if block.digest() != content.block => Err(leaves_out(height)),
        Some(_) | None => Ok(()),
    }
}

/// The epoch that begins with a recovery after the last executed block.
///
/// # Errors
/// It does not hold by the state here, or the disk fails.
pub fn follow(store: &ChainStore, recovery: &SignedRecovery, last: &Block) -> Result<EpochInForce, LostQuorumError> {
    let missing = || StorageError::defect(format!("the configuration of epoch {} is missing", last.epoch));
    let before = store.epoch(last.epoch)?.ok_or_else(missing)?;
    let institutions = institutions(store)?;
    let state = (&epochs::parameters(store)?, institutions.as_slice());
    let terms = recovery::terms(recovery, &before, last, state)?;
    Ok(EpochInForce::of(terms)?)
}

/// The block of a recovery that the chain has not come to, if enough operators signed it by the state here.
///
/// # Errors
/// They did not, or the disk fails.
pub fn vouched(store: &ChainStore, recovery: &SignedRecovery) -> Result<Vouched, LostQuorumError> {
    Ok(Vouched::by(recovery, &institutions(store)?)?)
}

fn institutions(store: &ChainStore) -> Result<Vec<(InstitutionCode, InstitutionState)>, StorageError> {
    Ok(crate::chain::members::list(store)?.into_iter().collect())
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::codec::{List, Version};
    use syndic_types::numbers::Timestamp;
    use syndic_types::signature::SecretKey;

    const CHAIN: ChainId = ChainId(Digest::from_bytes([7; 32]));

    fn recovery(number: u32, height: u64) -> SignedRecovery {
        let content = Recovery {
            version: Version,
            chain: CHAIN,
            number,
            made: Timestamp::new(5),
            height: Height::new(height),
            block: Digest::from_bytes([1; 32]),
            block_epoch: Epoch::ZERO,
            validators: List::new(),
        };
        SignedRecovery { content, signatures: Vec::new() }
    }

    /// What a start says of the recoveries of a data directory.
    fn start(data: &Path) -> Result<(), LostQuorumError> {
        let (journal, _) = VoteJournal::open(data, CHAIN)?;
        Recoveries::read(data, CHAIN)?.hold_to(data, &journal, |epoch| Ok(Recovery::count_until(epoch) < 4))
    }

    #[test]
    fn a_recovery_counts_unless_a_later_one_goes_on_from_a_block_before_its_epoch() {
        let directory = tempfile::tempdir().unwrap();
        let counting = |second: &SignedRecovery| {
            [&recovery(1, 9), second].iter().for_each(|recovery| Recoveries::keep(directory.path(), recovery).unwrap());
            Recoveries::read(directory.path(), CHAIN).unwrap().first_above(Height::ZERO).unwrap().content.number
        };
        let mut second = recovery(2, 10);
        assert_eq!(counting(&second), 2);
        second.content.block_epoch = recovery(1, 9).content.epoch();
        assert_eq!(counting(&second), 1);
        let mut third = recovery(3, 11);
        third.content.block_epoch = second.content.block_epoch;
        Recoveries::keep(directory.path(), &third).unwrap();
        assert_eq!(counting(&recovery(2, 10)), 1, "the second is replaced itself");
    }

    #[test]
    fn no_start_goes_without_the_newest_recovery_that_was_followed() {
        let directory = tempfile::tempdir().unwrap();
        let data = directory.path();
        VoteJournal::create(data, &SecretKey::from_seed(&[1; 32])).unwrap();
        let newest = path_of(data, 2);
        let refused = |cause: &str| {
            let said = start(data).unwrap_err().to_string();
            assert!(said.contains(&newest.display().to_string()) && said.contains(cause), "{said}");
            assert!(said.contains("syndic-node recover FILE") && !said.contains('\n'), "{said}");
        };
        start(data).unwrap();
        for number in 1..=2 {
            Recoveries::keep(data, &recovery(number, 9)).unwrap();
            start(data).unwrap();
        }
        fs::remove_file(&newest).unwrap();
        refused("is missing");
        refused("is missing");
        Recoveries::keep(data, &recovery(2, 8)).unwrap();
        refused("not the recovery that this node applied");
        fs::write(&newest, "{ \"format\"").unwrap();
        refused("is damaged");
        fs::remove_dir_all(data.join(RECOVERIES)).unwrap();
        refused("is missing");
        Recoveries::keep(data, &recovery(2, 9)).unwrap();
        start(data).unwrap();
        // A newer one takes its place.
        Recoveries::keep(data, &recovery(3, 12)).unwrap();
        start(data).unwrap();
        fs::remove_file(&newest).unwrap();
        start(data).unwrap();
        // One whose epoch has not begun binds nobody: too few may have signed it.
        Recoveries::keep(data, &recovery(4, 15)).unwrap();
        start(data).unwrap();
        fs::remove_file(path_of(data, 4)).unwrap();
        start(data).unwrap();
    }
}
