//! What goes into the agreement core and what comes out of it.

use crate::recovery::Vouched;
use syndic_types::block::{Block, Proposal};
use syndic_types::certificate::{AttestationCertificate, Certificate, CertificateError, Finality};
use syndic_types::evidence::Evidence;
use syndic_types::genesis::{ChainId, Parameters};
use syndic_types::hash::Digest;
use syndic_types::institution::InstitutionCode;
use syndic_types::message::Message;
use syndic_types::numbers::{Epoch, Height, Timestamp, View};
use syndic_types::reveal::RevealChain;
use syndic_types::signature::SecretKey;
use syndic_types::validator_set::{ValidatorIndex, ValidatorSet};
use syndic_types::verified::Verified;
use syndic_types::vote::{Attestation, AttestationVote, Start, StartRecord, Subject, Vote};

/// What a validator signs with.
#[derive(Clone)]
pub struct Me {
    /// The place in the set.
    pub index: ValidatorIndex,
    /// The vote key; it must be the set's at `index`.
    pub vote_key: SecretKey,
    /// The reveal chain; its anchor must be the set's at `index`.
    pub reveal: RevealChain,
}

/// What does not change while the core runs.
#[derive(Clone)]
pub struct Config {
    /// The validators of the epoch.
    pub set: ValidatorSet,
    /// The consortium's parameters.
    pub parameters: Parameters,
    /// The height of the last block of the epoch before; zero for the first epoch.
    pub after: Height,
    /// The first block at or after this time is the epoch's last.
    pub ends: Timestamp,
    /// The keys of this validator; `None` for an observer, which follows and never signs.
    pub me: Option<Me>,
    /// One more than at the last start from this disk. Ignored for an observer.
    pub start_counter: u64,
    /// Random bytes drawn for this start. Ignored for an observer.
    pub start_nonce: [u8; 16],
}

/// A batch that this node holds durably, as far as agreement is concerned.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct BatchInfo {
    /// Its digest.
    pub digest: Digest,
    /// Its author.
    pub author: InstitutionCode,
    /// Its author's clock when it was sealed.
    pub created: Timestamp,
    /// The epoch that it names.
    pub epoch: Epoch,
    /// What it counts for in a block, in bytes: see [`syndic_types::batch::CheckedBatch::counted_bytes`].
    pub bytes: u64,
}

/// What the host found on its disk.
#[derive(Debug, Clone)]
pub struct Recovered {
    /// Own votes and proposals from `forgotten_below` on, in the order in which they were made. More
    /// does no harm. Attestations are those above `attested`.
    pub promises: Vec<Promise>,
    /// The certificates that were kept, of views at or above the last final block's.
    pub certificates: Vec<Verified<Certificate>>,
    /// The blocks that were kept and are not final.
    pub blocks: Vec<Block>,
    /// The last final block that the host has taken over.
    pub last_final: Block,
    /// Its digest.
    pub last_final_digest: Digest,
    /// Batches that final blocks listed, each with the time until which it must be remembered: the timestamp of
    /// its block and [`syndic_types::batch::BATCH_WINDOW_MILLISECONDS`].
    pub ordered: Vec<(Digest, Timestamp)>,
    /// The newest attestation certificate of the epoch.
    pub attested: Option<Verified<AttestationCertificate>>,
    /// The newest start of each other validator that was recorded.
    pub starts: Vec<Verified<Start>>,
    /// Below this view the journal no longer has what was signed: nothing is signed there again.
    pub forgotten_below: View,
    /// Why this validator stopped for good before, if it did.
    pub stopped: Option<StopReason>,
    /// The batches that are held.
    pub batches: Vec<BatchInfo>,
}

impl Recovered {
    /// What a node has that starts for the first time.
    pub fn genesis(chain: ChainId, created: Timestamp) -> Self {
        let last_final = Block::genesis(chain, created);
        let last_final_digest = last_final.digest();
        Self::new(last_final, last_final_digest)
    }

    /// What a node has that knows a final block and nothing else.
    pub const fn new(last_final: Block, last_final_digest: Digest) -> Self {
        Self {
            promises: Vec::new(),
            certificates: Vec::new(),
            blocks: Vec::new(),
            last_final,
            last_final_digest,
            ordered: Vec::new(),
            attested: None,
            starts: Vec::new(),
            forgotten_below: View::ZERO,
            stopped: None,
            batches: Vec::new(),
        }
    }
}

/// What happened outside.
#[derive(Debug, Clone)]
pub enum Input {
    /// A leader's proposal arrived.
    Proposal(Verified<Proposal>),
    /// A vote arrived.
    Vote(Verified<Vote>),
    /// A certificate arrived.
    Certificate(Verified<Certificate>),
    /// An attestation arrived.
    Attestation(Verified<AttestationVote>),
    /// An attestation certificate arrived.
    Attested(Verified<AttestationCertificate>),
    /// A validator announced its start.
    Start(Verified<Start>),
    /// A validator recorded a start.
    StartRecord(Verified<StartRecord>),
    /// A validator announced, on its authenticated connection, that it holds batches durably.
    Announced {
        /// The epoch in whose set the validator has its index.
        epoch: Epoch,
        /// Who.
        from: ValidatorIndex,
        /// Which.
        batches: Vec<Digest>,
    },
    /// A batch is durable on this node; the host announces it to all by itself.
    BatchHeld(BatchInfo),
    /// A block was fetched; it is matched by its digest.
    Block(Block),
    /// Final blocks were fetched: consecutive, with the proof that the last one is final.
    FinalBlocks {
        /// The blocks, ascending by height.
        blocks: Vec<Block>,
        /// Of the last one.
        finality: Proven,
    },
    /// The ledger executed a final block.
    Executed {
        /// The height.
        height: Height,
        /// The block's digest.
        block: Digest,
        /// The root of the state after it.
        state_root: Digest,
        /// The root of its receipts.
        receipts_root: Digest,
        /// After the epoch's last block, the digest of the set that the state elects.
        next_terms: Option<Digest>,
    },
    /// A timer fired. One that fires early, late or twice does no harm.
    Timer(Timer),
}

impl Input {
    /// The epoch whose core it is meant for; none where it serves any.
    pub fn epoch(&self) -> Option<Epoch> {
        Some(match self {
            Self::Proposal(proposal) => proposal.block.epoch,
            Self::Vote(vote) => vote.epoch,
            Self::Certificate(certificate) => certificate.epoch,
            Self::Attestation(vote) => vote.attestation.epoch,
            Self::Attested(certificate) => certificate.attestation.epoch,
            Self::Start(start) => start.epoch,
            Self::StartRecord(record) => record.epoch,
            Self::Announced { epoch, .. } => *epoch,
            Self::FinalBlocks { finality, .. } => match finality {
                Proven::Finalization(certificate) => certificate.epoch,
                Proven::Attested(certificate) => certificate.attestation.epoch,
                Proven::Recovery(_) => return None,
            },
            Self::BatchHeld(_) | Self::Block(_) | Self::Executed { .. } | Self::Timer(_) => return None,
        })
    }
}

/// What proves a block final, checked.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Proven {
    /// A quorum voted to finalize it.
    Finalization(Verified<Certificate>),
    /// A quorum attested its result.
    Attested(Verified<AttestationCertificate>),
    /// The operators let the chain go on from it.
    Recovery(Vouched),
}

impl Proven {
    /// Checks what somebody says to be proven.
    ///
    /// # Errors
    /// The certificate does not hold.
    pub fn check(finality: Finality, set: &ValidatorSet) -> Result<Self, CertificateError> {
        Ok(match finality {
            Finality::Finalization(certificate) => Self::Finalization(certificate.verify(set)?),
            Finality::Attested(certificate) => Self::Attested(certificate.verify(set)?),
        })
    }

    /// Whether it is of a block, which was proposed in a view.
    pub(super) fn is_of(&self, block: Digest, view: View) -> bool {
        match self {
            Self::Finalization(certificate) => {
                certificate.subject == Subject::Finalize(block) && certificate.view == view
            }
            Self::Attested(certificate) => certificate.attestation.block == block,
            Self::Recovery(vouched) => vouched.block() == block,
        }
    }
}

/// The timers of the core; each is set to one moment at a time.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// The leader of the view had its time.
    Leader,
    /// The idle interval is over, or a batch that was dated ahead can be listed.
    Idle,
    /// A proposal that was early is due.
    Judge,
    /// Batches that are held are due to be announced.
    Announce,
    /// Nothing moved for a while. A host fires it early when a peer connects.
    Resend,
}

/// Something that binds this validator for ever: it is durable before anybody sees it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Promise {
    /// A block proposed.
    Proposal(Verified<Proposal>),
    /// A vote.
    Vote(Verified<Vote>),
    /// An attestation.
    Attestation(Verified<AttestationVote>),
    /// A start of our own.
    Start(Verified<Start>),
    /// The record of a start, another's or our own.
    StartRecord(Verified<StartRecord>),
}

impl Promise {
    /// The message by which others learn of it.
    pub fn message(&self) -> Message {
        match self {
            Self::Proposal(proposal) => Message::Proposal((**proposal).clone()),
            Self::Vote(vote) => Message::Vote(**vote),
            Self::Attestation(vote) => Message::Attestation(**vote),
            Self::Start(start) => Message::Start(**start),
            Self::StartRecord(record) => Message::StartRecord(**record),
        }
    }
}

/// To whom a message goes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum To {
    /// Every peer.
    All,
    /// One validator.
    One(ValidatorIndex),
}

/// What this node lacks. The host asks one peer after the other until an input answers; the core names it again
/// while it is still lacking.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Fetch {
    /// A block.
    Block(Digest),
    /// Batches that a final block lists, or that an honest validator holds.
    Batches(Vec<Digest>),
    /// Batches for which there is only a leader's word. The host takes them within its bounds on dates and quotas.
    Proposed(Vec<Digest>),
    /// The final blocks above our last final one.
    FinalBlocks,
}

/// Why a validator stopped voting for good: its journal keeps it, so that restarting with the same key and disk does
/// not help.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum StopReason {
    /// Our key announced a start that is not older than ours.
    #[error(
        "incarnation {newer} of this vote key is known, but this process is incarnation {own}: another process is \
         using the key, or the disk was rolled back; stop any other process, then stop this node and create a new \
         vote key with `syndic-node new-vote-key`"
    )]
    NewerStart {
        /// Ours.
        own: u64,
        /// The one that was proven.
        newer: u64,
    },
    /// Our key signed something in a view that we did not sign.
    #[error(
        "this vote key signed a message in view {view} that is not in this node's vote journal: another process is \
         using the key, or the journal is an older copy; stop any other process, then stop this node and create a \
         new vote key with `syndic-node new-vote-key`"
    )]
    ForeignVote {
        /// The view.
        view: View,
    },
    /// Our key attested something that we did not attest.
    #[error(
        "this vote key attested a different result for height {height}: another process is using the key, or \
         re-executing the block gave a different result"
    )]
    ForeignAttestation {
        /// The height.
        height: Height,
    },
    /// A block was proven final that contradicts one that is final here: more than a third of the weight lied.
    #[error(
        "two different blocks are proven final at height {height}: more than a third of the voting weight is Byzantine"
    )]
    ConflictingFinalization {
        /// The height.
        height: Height,
    },
}

/// What the host does, in order.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Output {
    /// Journal durably, then send to all. Several in a row may share one sync.
    Promise(Promise),
    /// Journal before any later promise leaves.
    KeepBlock(Block),
    /// Journal before any later promise leaves.
    KeepCertificate(Verified<Certificate>),
    /// Journal before any later promise leaves: the newest start of another validator; it replaces older ones.
    KeepStart(Verified<Start>),
    /// Send.
    Send(To, Message),
    /// Get from peers.
    Fetch(Fetch),
    /// Fire a timer at a moment; replaces an earlier setting of the same timer.
    SetTimer(Timer, Timestamp),
    /// The block is final: in height order, each exactly once.
    Finalized {
        /// The block.
        block: Block,
        /// Its finalization, where one is known; a later block's makes it final too.
        finalization: Option<Verified<Certificate>>,
    },
    /// A quorum attested a height for which no certificate was known here.
    NewAttested(Verified<AttestationCertificate>),
    /// A validator contradicted itself.
    Evidence(Evidence),
    /// A quorum found another result than this node: stop with a report.
    Diverged {
        /// The height.
        height: Height,
        /// What this node found.
        own: Attestation,
        /// What the quorum found.
        quorum: Verified<AttestationCertificate>,
    },
    /// This validator signs nothing more; it goes on following. Journal the reason: it outlasts restarts.
    StopVoting {
        /// Why.
        reason: StopReason,
    },
}

/// Whether this node votes, and if not, why.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum VotingState {
    /// It does.
    Voting,
    /// It is no validator.
    Observer,
    /// A quorum has yet to record its start.
    WaitingForStartRecords {
        /// Who has recorded it.
        recorded: Vec<ValidatorIndex>,
    },
    /// It stopped.
    Stopped {
        /// Why.
        reason: StopReason,
    },
}

/// How a view ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ViewEnd {
    /// With a block.
    Notarized,
    /// Without one.
    Nullified,
}

/// A view that ended, for status pages.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RecentView {
    /// The view.
    pub view: View,
    /// Its leader.
    pub leader: ValidatorIndex,
    /// How it ended.
    pub end: ViewEnd,
    /// Validators of which no vote of this view was seen.
    pub missing: Vec<ValidatorIndex>,
}
