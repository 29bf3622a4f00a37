//! The shared ledger, as the engine sees it. It alone decides what becomes of a payment.

pub mod node;

use crate::books::{Closing, Cursor};
use crate::fault::Fault;
use async_trait::async_trait;
use std::sync::Arc;
use syndic_client::interbank::Reason;
use syndic_types::families::directory::Directory;
use syndic_types::families::interbank::{self, Channel, Event};
use syndic_types::families::sealed::SealingKey;
use syndic_types::genesis::ChainId;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::{Instruction, PaymentId};
use syndic_types::numbers::{Amount, Timestamp};

/// A bank's sealing key and that of its auditor; none if it has published no key.
pub type PublishedKeys = Option<(SealingKey, Option<SealingKey>)>;

/// One bank's access to the shared ledger.
#[async_trait]
pub trait SharedLedger: Send + Sync {
    /// The chain id.
    async fn chain(&self) -> Result<ChainId, Fault>;

    /// The bank's channels and open bundles, at this height or later.
    async fn snapshot(&self, min_height: u64) -> Result<Snapshot, Fault>;

    /// The next events of the bank's channels after a cursor, without a gap. It waits briefly if there are none.
    ///
    /// # Errors
    /// [`Fault::Stopped`] if no node has the history after the cursor.
    async fn changes(&self, after: Cursor) -> Result<Changes, Fault>;

    /// An instruction that was applied.
    async fn instruction(&self, id: PaymentId) -> Result<interbank::Instruction, Fault>;

    /// The banks' profiles, which may be a second old.
    async fn directory(&self) -> Result<Arc<Directory>, Fault> {
        Ok(Arc::default())
    }

    /// A bank's published sealing key and that of its auditor.
    async fn keys(&self, bank: InstitutionCode) -> Result<PublishedKeys, Fault>;

    /// The keys of two banks, in the same order.
    async fn keys_of_both(&self, banks: [InstitutionCode; 2]) -> Result<[PublishedKeys; 2], Fault> {
        let [first, second] = banks;
        let (first, second) = futures::join!(self.keys(first), self.keys(second));
        Ok([first?, second?])
    }

    /// Signs an instruction for the settlement account, and submits it.
    ///
    /// # Errors
    /// [`Fault::Unavailable`] if the outcome is unknown. The instruction may still be applied, until `valid_until`.
    async fn submit(&self, instruction: Instruction, valid_until: Timestamp) -> Result<Submitted, Fault>;
}

/// The state of a bank's channels. Each part is at least as new as the cursor.
#[derive(Debug, Clone)]
pub struct Snapshot {
    /// The end of a block.
    pub cursor: Cursor,
    /// The channels on which the bank has sent.
    pub channels: Vec<ChannelHead>,
    /// The open bundles that were sent to the bank.
    pub open: Vec<OpenBundle>,
}

/// Where a channel continues.
#[derive(Debug, Clone)]
pub struct ChannelHead {
    /// The channel.
    pub channel: Channel,
    /// The sequence number of its next bundle.
    pub next_sequence: u64,
    /// The bookmark of its last bundle.
    pub bookmark: Vec<u8>,
}

/// A bundle that waits for its answer.
#[derive(Debug, Clone, Copy)]
pub struct OpenBundle {
    /// Its channel.
    pub channel: Channel,
    /// Its sequence number.
    pub sequence: u64,
    /// The instruction that sent it.
    pub sent: PaymentId,
}

/// A bundle that has closed.
#[derive(Debug, Clone)]
pub struct ClosedBundle {
    /// Which bundle, and when.
    pub closing: Closing,
    /// The instruction that sent it.
    pub sent: PaymentId,
    /// The instruction that closed it.
    pub closed: PaymentId,
    /// How it closed.
    pub ending: Ending,
    /// The amount that was paid.
    pub settled: Amount,
    /// How many bundles of its channel have been accepted, including this one.
    pub accepted: u64,
}

/// How a bundle closed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Ending {
    /// The receiver accepted all lines but those with these indexes.
    Accepted(Vec<u8>),
    /// The receiver rejected the whole bundle.
    Rejected(Reason),
    /// The receiver did not answer in time.
    Expired,
    /// The currency's issuer ended its reservation.
    Cancelled,
    /// It had no lines.
    Empty,
}

impl Ending {
    /// Its value of the metrics' label `outcome`.
    pub const fn label(&self) -> &'static str {
        match self {
            Self::Accepted(_) => "accepted",
            Self::Rejected(_) => "rejected",
            Self::Expired => "expired",
            Self::Cancelled => "cancelled",
            Self::Empty => "empty",
        }
    }
}

/// A final event of a channel.
#[derive(Debug, Clone)]
pub enum Change {
    /// A bundle was sent.
    Sent {
        /// The bundle.
        bundle: OpenBundle,
        /// The bookmark of the channel's previous bundle; empty for the first.
        previous: Vec<u8>,
        /// Its own bookmark.
        bookmark: Vec<u8>,
    },
    /// A bundle closed.
    Closed(ClosedBundle),
}

impl Change {
    /// The event of an instruction that was executed at some time.
    pub fn of(event: Event, instruction: PaymentId, time: Timestamp) -> Self {
        match event {
            Event::Sent { channel, sequence, previous_bookmark, bookmark, .. } => Self::Sent {
                bundle: OpenBundle { channel, sequence, sent: instruction },
                previous: previous_bookmark.into_vec(),
                bookmark: bookmark.into_vec(),
            },
            Event::Closed { channel, sequence, sent, closing, settled, rejected, code, accepted, .. } => {
                let reason: Option<Reason> = code.and_then(|code| code.as_str().parse().ok());
                let ending = match closing {
                    interbank::Closing::Accepted => Ending::Accepted(rejected.into_vec()),
                    interbank::Closing::Rejected => Ending::Rejected(reason.unwrap_or(Reason::MS03)),
                    interbank::Closing::Expired => Ending::Expired,
                    interbank::Closing::Cancelled => Ending::Cancelled,
                    interbank::Closing::Empty => Ending::Empty,
                };
                let closing = Closing { channel, sequence, transaction: instruction.transaction, time };
                Self::Closed(ClosedBundle { closing, sent, closed: instruction, ending, settled, accepted })
            }
        }
    }

    /// The channel.
    pub const fn channel(&self) -> Channel {
        match self {
            Self::Sent { bundle, .. } => bundle.channel,
            Self::Closed(bundle) => bundle.closing.channel,
        }
    }
}

/// The events between two cursors.
#[derive(Debug, Clone)]
pub struct Changes {
    /// The events, in order. Those of other banks' channels are ignored.
    pub changes: Vec<Change>,
    /// The cursor after them.
    pub cursor: Cursor,
}

/// The outcome of a submission.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Submitted {
    /// The instruction is final.
    Applied,
    /// The ledger, or a node's dry run, refused it.
    Refused {
        /// The refusal code.
        code: String,
        /// The explanation.
        message: String,
    },
}

/// The reason with which payments fail when the ledger refuses their bundle with this code.
pub fn reason_of_refusal(code: &str) -> Reason {
    if matches!(code, "short" | "credit_line_exceeded" | "key_daily_limit") { Reason::AM04 } else { Reason::AG01 }
}
