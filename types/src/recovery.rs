//! A recovery: how the consortium goes on when so many validators are lost for good that no quorum will ever meet again.
//!
//! - institutions with more than two thirds of the stake sign, with their operator keys, from which final block the chain goes
//!   on, and who validates from there with which vote keys;
//! - its epoch has a number that no election gives, so no certificate of an ordinary epoch can be of the same one;
//! - who follows one signs nothing of an older epoch any more.

use crate::codec::{self, Encode, List, Version};
use crate::genesis::{Candidate, ChainId};
use crate::hash::{self, Context, Digest};
use crate::institution::{INSTITUTIONS_MAX, InstitutionCode};
use crate::numbers::{Epoch, Height, Timestamp};
use crate::signature::scheme::{FullKey, FullSignature, Scheme};
use crate::signature::{PublicKey, Signature};

/// So many epochs lie between the first ones of two recoveries: elections need longer than the sun has for as many.
const EPOCHS_EACH: u64 = 1 << 40;

/// What the operators sign.
#[derive(Debug, Clone, PartialEq, Eq, Encode)]
pub struct Recovery {
    /// The format.
    pub version: Version<2>,
    /// The chain.
    pub chain: ChainId,
    /// Counts the recoveries of the chain, from 1.
    pub number: u32,
    /// When it was made: its first epoch ends after that.
    pub made: Timestamp,
    /// The height of the newest final block that anybody can prove.
    pub height: Height,
    /// The digest of that block.
    pub block: Digest,
    /// The epoch of that block.
    pub block_epoch: Epoch,
    /// Who validates from there, in ascending order of the codes.
    pub validators: List<(InstitutionCode, Candidate), INSTITUTIONS_MAX>,
}

impl Recovery {
    /// What the signatures cover.
    pub fn digest(&self) -> Digest {
        hash::hash_of(Context::Recovery, self)
    }

    /// The 32 bytes that a key of a scheme signs: the digest, except for SM2.
    pub fn message(&self, scheme: Scheme) -> Digest {
        scheme.message(Context::Recovery, &codec::encode(self))
    }

    /// The epoch that begins with it.
    pub fn epoch(&self) -> Epoch {
        // What does not fit is refused before.
        Epoch::new(u64::from(self.number).saturating_mul(EPOCHS_EACH))
    }

    /// Whether it takes the place of an earlier recovery, or of an epoch since: its block was made before that one began.
    pub fn replaces(&self, epoch: Epoch) -> bool {
        self.block_epoch < Self::first_epoch_of(epoch) && epoch < self.epoch()
    }

    /// Whether its number gives an epoch that is no other's: it counts from 1, and the numbers of epochs have an end.
    pub fn has_epoch(&self) -> bool {
        self.number > 0 && u64::from(self.number).checked_mul(EPOCHS_EACH).is_some()
    }

    /// The epoch of the last recovery before another one; 0 if there was none.
    pub fn first_epoch_of(epoch: Epoch) -> Epoch {
        Epoch::new(u64::from(Self::count_until(epoch)).saturating_mul(EPOCHS_EACH))
    }

    /// How many recoveries there were before an epoch.
    pub fn count_until(epoch: Epoch) -> u32 {
        let count = epoch.get().checked_div(EPOCHS_EACH).unwrap_or_default();
        u32::try_from(count).unwrap_or(u32::MAX)
    }
}

/// A recovery and the operator keys that agreed to it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SignedRecovery {
    /// What they agreed to.
    pub content: Recovery,
    /// Keys and their signatures. A P-256 or SM2 signature is followed by a second pair with its key entry.
    pub signatures: Vec<(PublicKey, Signature)>,
}

impl SignedRecovery {
    /// Adds a signature, in place of an earlier one by the same key.
    pub fn add(&mut self, signature: FullSignature) {
        let key = signature.key().public();
        self.signatures.retain(|(signer, _)| *signer != key);
        self.signatures.extend(signature.entries());
    }

    /// The signatures with their full keys. It does not verify them.
    ///
    /// # Errors
    /// The first fingerprint that lacks its key entry.
    pub fn full_signatures(&self) -> Result<Vec<FullSignature>, PublicKey> {
        let (mut pairs, mut all) = (self.signatures.iter(), Vec::new());
        while let Some((signer, signature)) = pairs.next() {
            let key = FullKey::try_from(*signer).ok().or_else(|| FullKey::from_entry(&pairs.next()?.1, *signer));
            all.push(FullSignature::new(key.ok_or(*signer)?, *signature));
        }
        Ok(all)
    }

    /// The keys that signed.
    ///
    /// # Errors
    /// The first key whose signature does not hold.
    pub fn signers(&self) -> Result<Vec<PublicKey>, PublicKey> {
        let check = |signature: FullSignature| {
            let (key, message) = (signature.key().public(), self.content.message(signature.key().scheme()));
            signature.verify(message.as_bytes()).map(|()| key).map_err(|_| key)
        };
        self.full_signatures()?.into_iter().map(check).collect()
    }
}

/// Whether the operators of so much of the total stake can order a recovery: more than two thirds.
pub const fn is_enough_stake(signed: u128, total: u128) -> bool {
    signed.saturating_mul(3) > total.saturating_mul(2)
}
