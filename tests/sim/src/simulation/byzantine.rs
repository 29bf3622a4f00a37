//! Validators that lie. Each runs an honest core and changes what leaves it: one file a behaviour.

mod bad_proposals;
mod double_voter;
mod equivocating_leader;
mod false_answers;
mod fast_clock;
mod forgetful_leader;
mod garbage;
mod replayed;
mod silent;
mod stale_attestations;
mod withheld_batches;

pub use false_answers::Answer;
pub use replayed::Overheard;

use super::disk::Disk;
use super::members;
use super::random::Random;
use super::totals::{Fault, Totals};
use syndic_consensus::agreement::{Promise, To};
use syndic_types::genesis::Parameters;
use syndic_types::message::Message;
use syndic_types::numbers::Timestamp;
use syndic_types::validator_set::{ValidatorIndex, ValidatorSet};

/// How a validator lies.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    /// Proposes two blocks, one to each half.
    EquivocatingLeader,
    /// Votes for several things in a view.
    DoubleVoter,
    /// Announces and lists batches that nobody else has.
    WithheldBatches,
    /// Sends old certificates, votes of far views, broken signatures, wrong roots.
    Garbage,
    /// Says nothing.
    Silent,
    /// Proposes blocks that break a rule.
    BadProposals,
    /// Answers those who catch up with what is not true, or with little, late.
    FalseAnswers,
    /// Attests what ends no epoch, by the set of another one.
    StaleAttestations,
    /// Starts anew in the middle of its view, and proposes another block.
    ForgetfulLeader,
    /// Its clock is as fast as the others bear.
    FastClock,
    /// Sends the others what they said long ago.
    Replayed,
}

impl Kind {
    /// Every kind; the one that breaks most rules more often.
    pub const ALL: [Self; 13] = [
        Self::EquivocatingLeader,
        Self::DoubleVoter,
        Self::WithheldBatches,
        Self::Garbage,
        Self::Silent,
        Self::BadProposals,
        Self::BadProposals,
        Self::BadProposals,
        Self::FalseAnswers,
        Self::StaleAttestations,
        Self::ForgetfulLeader,
        Self::FastClock,
        Self::Replayed,
    ];
}

/// What a liar has at hand.
pub struct Liar<'a> {
    /// How it lies.
    pub kind: Kind,
    /// Who it is.
    pub validator: usize,
    /// Its place in the set.
    pub index: ValidatorIndex,
    /// The set.
    pub set: &'a ValidatorSet,
    /// The bounds that it breaks.
    pub parameters: &'a Parameters,
    /// Its clock.
    pub now: Timestamp,
    /// Its disk.
    pub disk: &'a Disk,
    /// Its luck.
    pub random: &'a mut Random,
    /// Where its deeds are counted.
    pub totals: &'a mut Totals,
}

impl Liar<'_> {
    fn key(&self) -> &'static syndic_types::signature::SecretKey {
        members::vote_key(&self.set.validators()[usize::from(self.index.0)])
    }

    fn others(&self) -> impl Iterator<Item = ValidatorIndex> + use<> {
        let own = self.index;
        self.set.indices().filter(move |index| *index != own)
    }

    fn count(&mut self, fault: Fault) {
        self.totals.count(fault);
    }

    /// What leaves in place of a promise.
    pub fn promise(&mut self, promise: &Promise) -> Vec<(To, Message)> {
        match self.kind {
            Kind::EquivocatingLeader => equivocating_leader::promise(self, promise),
            Kind::DoubleVoter => double_voter::promise(self, promise),
            Kind::WithheldBatches => withheld_batches::promise(self, promise),
            Kind::Garbage => garbage::promise(self, promise),
            Kind::Silent => silent::promise(self),
            Kind::BadProposals => bad_proposals::promise(self, promise),
            Kind::StaleAttestations => stale_attestations::promise(self, promise),
            Kind::ForgetfulLeader => forgetful_leader::promise(self, promise),
            Kind::FastClock => fast_clock::promise(self, promise),
            Kind::FalseAnswers | Kind::Replayed => vec![(To::All, promise.message())],
        }
    }

    /// What leaves in place of another message.
    pub fn message(&mut self, to: To, message: Message) -> Vec<(To, Message)> {
        match self.kind {
            Kind::WithheldBatches => withheld_batches::message(self, to, message),
            Kind::Garbage => garbage::message(self, to, message),
            Kind::Silent => silent::promise(self),
            Kind::ForgetfulLeader => forgetful_leader::message(self, to, message),
            Kind::EquivocatingLeader
            | Kind::DoubleVoter
            | Kind::BadProposals
            | Kind::FalseAnswers
            | Kind::StaleAttestations
            | Kind::FastClock
            | Kind::Replayed => vec![(to, message)],
        }
    }
}

impl Kind {
    /// Whether it answers questions.
    pub const fn answers(self) -> bool {
        !matches!(self, Self::Silent | Self::WithheldBatches)
    }

    /// How many heights above the newest attested one its blocks have content.
    pub const fn execution_lag(self, parameters: &Parameters) -> u64 {
        match self {
            Self::BadProposals => bad_proposals::execution_lag(parameters),
            _ => parameters.execution_lag_max,
        }
    }

    /// How far its clock is off, in milliseconds, where that is how it lies.
    pub const fn skew(self, parameters: &Parameters) -> Option<i64> {
        match self {
            Self::FastClock => Some(fast_clock::ahead(parameters)),
            _ => None,
        }
    }
}
