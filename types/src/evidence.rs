//! Evidence: two signed messages of one validator that contradict each other; and the accusation, by which anybody who knows
//! the validator's key can check them.

use crate::block::{self, Block, Proposal};
use crate::codec::{Decode, Encode};
use crate::families::standby;
use crate::hash::Digest;
use crate::institution::InstitutionCode;
use crate::numbers::{Epoch, View};
use crate::schema::Schema;
use crate::signature::{self, PublicKey, Signature};
use crate::state::{FormerVoteKeysState, InstitutionState, InstitutionStatus};
use crate::validator_set::{ValidatorIndex, ValidatorSet};
use crate::vote::{self, Subject, Vote};

/// Two messages of one validator in one view that no honest one signs both.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Evidence {
    /// Two proposals of different blocks.
    Proposals {
        /// The one seen first.
        first: Box<Proposal>,
        /// The one that contradicts it.
        second: Box<Proposal>,
    },
    /// Two notarizations of different blocks, two finalizations of different blocks, or a finalization with a
    /// nullification.
    Votes {
        /// The one seen first.
        first: Box<Vote>,
        /// The one that contradicts it.
        second: Box<Vote>,
    },
}

impl Evidence {
    /// Who contradicted itself, and where; `None` if the two do not contradict each other.
    pub fn offence(&self) -> Option<(ValidatorIndex, Epoch, View)> {
        match self {
            Self::Proposals { first, second } => {
                let same_view = (first.leader, first.block.epoch, first.block.view)
                    == (second.leader, second.block.epoch, second.block.view);
                let differ = first.block.digest() != second.block.digest();
                (same_view && differ).then_some((first.leader, first.block.epoch, first.block.view))
            }
            Self::Votes { first, second } => {
                let same_view =
                    (first.validator, first.epoch, first.view) == (second.validator, second.epoch, second.view);
                let contradict = subjects_contradict(&first.subject, &second.subject);
                (same_view && contradict).then_some((first.validator, first.epoch, first.view))
            }
        }
    }
}

/// Whether no honest validator says both in one view. A notarization and a nullification do not contradict each
/// other.
pub fn subjects_contradict(first: &Subject, second: &Subject) -> bool {
    match (first, second) {
        (Subject::Notarize(first), Subject::Notarize(second))
        | (Subject::Finalize(first), Subject::Finalize(second)) => first != second,
        (Subject::Finalize(_), Subject::Nullify) | (Subject::Nullify, Subject::Finalize(_)) => true,
        (Subject::Notarize(_) | Subject::Nullify, _) | (Subject::Finalize(_), Subject::Notarize(_)) => false,
    }
}

/// One of two messages that contradict each other.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Testimony {
    /// A proposal of this block.
    Proposal {
        /// The block.
        block: Block,
        /// The leader's signature.
        signature: Signature,
    },
    /// A vote.
    Vote {
        /// What it says of the view.
        subject: Subject,
        /// The voter's signature.
        signature: Signature,
    },
}

/// Evidence as it stands by itself: every signature is bound to the digest of the epoch's set, so the set is not needed.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Accusation {
    /// Whose validator contradicted itself.
    pub accused: InstitutionCode,
    /// The digest of the set of the epoch in which it did.
    pub set: Digest,
    /// The view.
    pub view: View,
    /// The one message.
    pub first: Testimony,
    /// The other.
    pub second: Testimony,
}

impl Testimony {
    fn of_proposal(proposal: &Proposal) -> Self {
        Self::Proposal { block: proposal.block.clone(), signature: proposal.signature }
    }

    const fn of_vote(vote: &Vote) -> Self {
        Self::Vote { subject: vote.subject, signature: vote.signature }
    }

    /// Whether the holder of a key signed this in a view.
    fn is_signed_by(&self, key: PublicKey, set: &Digest, view: View) -> bool {
        let (digest, signature) = match self {
            Self::Proposal { block, .. } if block.view != view => return false,
            Self::Proposal { block, signature } => (block::signed_digest(set, &block.digest()), signature),
            Self::Vote { subject, signature } => (vote::vote_digest(set, view, subject), signature),
        };
        signature::verify_digest(key, &digest, *signature).is_ok()
    }
}

impl Accusation {
    /// What a validator's evidence comes to; `None` if it names nobody of the set, or proves nothing.
    pub fn of(evidence: &Evidence, set: &ValidatorSet) -> Option<Self> {
        let (index, epoch, view) = evidence.offence()?;
        let validator = set.get(index).filter(|_| epoch == set.epoch())?;
        let (first, second) = match evidence {
            Evidence::Proposals { first, second } => (Testimony::of_proposal(first), Testimony::of_proposal(second)),
            Evidence::Votes { first, second } => (Testimony::of_vote(first), Testimony::of_vote(second)),
        };
        Some(Self { accused: validator.institution, set: *set.digest(), view, first, second })
    }

    /// Whether it counts against an institution in an epoch: it is not settled, and of a vote key for which that answers.
    pub fn bars(&self, member: &InstitutionState, former: Option<&FormerVoteKeysState>, epoch: Epoch) -> bool {
        let present = member.candidate.map(|candidate| candidate.vote_key);
        let mut keys = present.into_iter().chain(former.into_iter().flat_map(|former| former.answered_for(epoch)));
        member.status != InstitutionStatus::Removed
            && !member.settled.contains(&self.set)
            && keys.any(|key| self.proves(key))
    }

    /// Whether the holder of a vote key signed both messages, and no honest validator signs both.
    pub fn proves(&self, vote_key: PublicKey) -> bool {
        let contradict = match (&self.first, &self.second) {
            (Testimony::Proposal { block: first, .. }, Testimony::Proposal { block: second, .. }) => first != second,
            (Testimony::Vote { subject: first, .. }, Testimony::Vote { subject: second, .. }) => {
                subjects_contradict(first, second)
            }
            (Testimony::Proposal { .. }, Testimony::Vote { .. })
            | (Testimony::Vote { .. }, Testimony::Proposal { .. }) => false,
        };
        contradict
            && self.first.is_signed_by(vote_key, &self.set, self.view)
            && self.second.is_signed_by(vote_key, &self.set, self.view)
    }
}

impl standby::State {
    /// Whether evidence against the standby's vote key bans the institution. That key can still have a seat long after a take-over,
    /// if elections leave the sitting validators in place.
    pub fn answers_for(&self, accusation: &Accusation, member: &InstitutionState) -> bool {
        let as_candidate = InstitutionState { candidate: Some(self.candidate), ..member.clone() };
        // The epoch matters only for former keys.
        accusation.bars(&as_candidate, None, Epoch::ZERO)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::codec::{List, Version};
    use crate::genesis::ChainId;
    use crate::numbers::Weight;
    use crate::reveal::RevealAnchor;
    use crate::signature::SecretKey;
    use crate::validator_set::{Validator, ValidatorSetContent};

    fn key() -> SecretKey {
        SecretKey::from_seed(&[1; 32])
    }

    fn set() -> ValidatorSet {
        let validators = List::try_from(vec![Validator {
            institution: "AB".parse().unwrap(),
            vote_key: key().public(),
            weight: Weight::new(1),
            reveal: RevealAnchor { anchor: Digest::ZERO, links: 1, epoch: Epoch::ZERO },
            opened: 0,
        }]);
        let (chain, epoch) = (ChainId(Digest::ZERO), Epoch::new(7));
        ValidatorSet::new(ValidatorSetContent { version: Version, chain, epoch, validators: validators.unwrap() })
            .unwrap()
    }

    fn votes(first: Subject, second: Subject) -> Evidence {
        let sign =
            |subject| Box::new(Vote::sign(View::new(3), subject, ValidatorIndex(0), &set(), &key()).into_inner());
        Evidence::Votes { first: sign(first), second: sign(second) }
    }

    #[test]
    fn an_accusation_proves_itself_to_whoever_knows_the_key() {
        let [one, other] = [1, 2].map(|byte| Digest::from_bytes([byte; 32]));
        let accusation = Accusation::of(&votes(Subject::Notarize(one), Subject::Notarize(other)), &set()).unwrap();
        assert!(accusation.proves(key().public()));
        assert!(!accusation.proves(SecretKey::from_seed(&[2; 32]).public()));
        assert!(!Accusation { view: View::new(4), ..accusation.clone() }.proves(key().public()));
        assert!(!Accusation { set: one, ..accusation.clone() }.proves(key().public()));
        // The same message twice contradicts nothing, and an honest validator notarizes and then nullifies.
        assert!(!Accusation { second: accusation.first.clone(), ..accusation.clone() }.proves(key().public()));
        assert_eq!(Accusation::of(&votes(Subject::Notarize(one), Subject::Nullify), &set()), None);
        let exclusive = Accusation::of(&votes(Subject::Finalize(one), Subject::Nullify), &set()).unwrap();
        assert!(exclusive.proves(key().public()));
    }

    #[test]
    fn two_proposals_of_one_view_are_proof_and_of_two_views_are_not() {
        let propose = |view: u64, timestamp: u64| {
            let mut block = Block::genesis(set().chain(), crate::numbers::Timestamp::new(timestamp));
            (block.epoch, block.view) = (set().epoch(), View::new(view));
            Box::new(Proposal::sign(block, None, ValidatorIndex(0), &set(), &key()).into_inner())
        };
        let evidence = Evidence::Proposals { first: propose(3, 1), second: propose(3, 2) };
        let accusation = Accusation::of(&evidence, &set()).unwrap();
        assert!(accusation.proves(key().public()));
        let of_another_view = Testimony::of_proposal(&propose(4, 2));
        assert!(!Accusation { second: of_another_view, ..accusation }.proves(key().public()));
    }
}
