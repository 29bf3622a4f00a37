//! A bank's own books, as the engine sees them: a private ledger or a core banking system.
//!
//! - the books are an append-only history, and every gateway of the bank reads the same payments at the same positions;
//! - every write is idempotent, atomic per line, and durable when it returns;
//! - any call can be cancelled at any point, repeated, and run at the same time as the same call of another gateway.

use crate::fault::Fault;
use async_trait::async_trait;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::str::FromStr;
use syndic_client::api::addressing::Banks;
use syndic_client::api::gateway::OutboundId;
use syndic_client::api::name::NameMatch;
use syndic_client::interbank::{Line, Reason, Uetr};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::codec;
use syndic_types::families::interbank::Channel;
use syndic_types::genesis::ChainId;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::Instruction;
use syndic_types::numbers::Timestamp;
use syndic_types::transaction::TransactionId;

/// The longest entry of the books' log. It fits into one transaction of a private ledger.
pub const LOG_ENTRY_BYTES_MAX: usize = 3200;
/// The reason of a line that is held for review or lets others pass, and that its sender repeats. It is never an outcome.
pub const PENDING: Reason = Reason::PDNG;
/// The reason of a payment that a recall stopped before it left, and of a recall whose payment was never paid.
pub const CANCELLED: Reason = Reason::CUST;
/// The lane under which the books see what an account of the shared ledger sends. No bundle has it. The sequence number is
/// that of the ledger's delivery, and the sender may be the bank itself.
pub const DEPOSIT_LANE: u8 = u8::MAX;

/// The books that a gateway joins to the shared ledger.
#[async_trait]
pub trait Books: Send + Sync {
    /// The end of the history. If that is not beyond `known`, it first waits up to about a second for a new outgoing
    /// payment.
    async fn head(&self, known: Position) -> Result<Mark, Fault>;

    /// Checks that the history still contains a mark that these books gave out. It is never [`Mark::START`].
    ///
    /// # Errors
    /// [`Fault::Stopped`] with the difference if the books were restored to an earlier state; [`Fault::Unavailable`] if
    /// the server that was asked may only be lagging.
    async fn verify(&self, mark: Mark) -> Result<(), Fault>;

    /// A queue's payments after a position and up to `until` inclusive (or the head), in order, and at most `limit`.
    ///
    /// The result includes payments that already have an outcome. It never depends on when it is read, except for names and
    /// addresses. A payment that cannot be sent is included too, so that the engine returns it.
    async fn outgoing(
        &self,
        queue: Queue,
        after: Position,
        until: Option<Position>,
        limit: usize,
    ) -> Result<Page, Fault>;

    /// Books the outcomes of outgoing payments. The idempotency key is the payment's, and is the same for both outcomes.
    ///
    /// A returned line of the kind `Return` has no customer to go back to: queue it again if [`is_temporary`] holds for
    /// the reason, and otherwise park it in suspense. The mark in the result covers these writes. Books may instead record
    /// an outcome that they cannot book yet, for [`Self::sweep`].
    ///
    /// # Errors
    /// [`Fault::Stopped`] if a payment already has the other outcome, or if the closing is so old that the books may have
    /// forgotten its idempotency keys.
    async fn conclude(&self, closing: &Closing, outcomes: &[(Outgoing, Outcome)]) -> Result<Mark, Fault>;

    /// For each incoming payment or return, the reason to reject it, if any. It changes nothing.
    ///
    /// The state of the payee's account is no reason to reject a return.
    async fn check(&self, channel: Channel, lines: &[Line]) -> Result<Vec<Option<Reason>>, Fault>;

    /// For each enquiry, how the payee's name compares with the bank's records, and the reason for `NotAvailable`.
    async fn confirm(&self, lines: &[Line]) -> Result<Vec<(NameMatch, Option<Reason>)>, Fault>;

    /// Credits accepted lines, each with its index in the bundle. The idempotency key is the channel, the sequence number and
    /// that index; the UETR will not do, because the sender chooses it.
    ///
    /// The money has arrived, so no line can be refused. A payment that cannot be delivered becomes an outgoing line of the
    /// kind `Return`, under the same key, and such a return is parked in suspense. The mark in the result covers these writes.
    ///
    /// # Errors
    /// [`Fault::Stopped`] if the closing is so old that the books may have forgotten its idempotency keys.
    async fn credit(&self, closing: &Closing, lines: &[(u8, Line)]) -> Result<Mark, Fault>;

    /// Books returns that screening did not accept, under the keys of [`Self::credit`]. A private ledger parks them in
    /// suspense. A core system gets the usual message with a flag: it keeps its credits when the gateway's database is
    /// restored, so another message after another screening result would credit it twice.
    async fn credit_flagged(&self, closing: &Closing, lines: &[(u8, Line)]) -> Result<Mark, Fault> {
        self.credit(closing, lines).await
    }

    /// How the lines with this UETR and payer arrived that were credited to a customer.
    async fn arrivals(&self, uetr: Uetr, payer: AccountId) -> Result<Vec<Route>, Fault>;

    /// The progress that was recorded, if any. An older record than the latest is harmless, but `None` must be certain.
    async fn progress(&self) -> Result<Option<Progress>, Fault>;

    /// Records progress: about every 10 seconds while bundles close, and otherwise every 10 minutes.
    async fn record_progress(&self, progress: Progress) -> Result<(), Fault>;

    /// An entry of the engine's log of waiting payments, with its places in the history. The answer is no older than any
    /// page that these books have given out.
    async fn read_log(&self, number: u64) -> Result<Option<(Vec<u8>, Vec<Mark>)>, Fault>;

    /// Adds an entry that takes so many positions, if `number` is the log's length. Otherwise it changes nothing.
    async fn append_log(&self, number: u64, content: &[u8], places: u8) -> Result<(), Fault>;

    /// The positions of those payments that were ordered in a file. The answer for a payment never changes.
    async fn filed(&self, payments: &[Outgoing]) -> Result<BTreeSet<Position>, Fault>;

    /// Notes lines that the shared ledger paid and that restored books have lost, so that none of them is sent again. Books
    /// that can receive a line a second time put it back into its queue, where the engine then books it as settled.
    ///
    /// # Errors
    /// [`Fault::Stopped`] if the books cannot prevent a second payment.
    async fn readmit(&self, channel: Channel, lines: &[Line]) -> Result<(), Fault> {
        Err(Fault::stopped(format!(
            "the books have lost {} paid lines of {channel}, and would pay them again if they were submitted again: \
             recover the books to their last commit",
            lines.len()
        )))
    }

    /// Gives the lines that lost bundles rejected their outcome again, unless the books have them. Only books that can
    /// receive a UETR a second time need this.
    async fn restore_rejections(&self, _lines: &[(Closing, Line, Reason)]) -> Result<(), Fault> {
        Ok(())
    }

    /// Takes no new payment until the rejections that are in no bundle are reported again. Only books whose payers are
    /// refunded elsewhere need this: other books lose a refund together with its debit.
    async fn require_rejections(&self) -> Result<(), Fault> {
        Ok(())
    }

    /// Learns the banks' profiles: at the start, after each change, and again after an error.
    async fn note_directory(&self, _banks: &Banks) -> Result<(), Fault> {
        Ok(())
    }

    /// Learns that the engine's checks have passed, before the gateway reports that it is ready.
    fn note_start(&self) {}

    /// Learns the furthest end of a bookmark. A restore to an earlier position stops the gateways.
    fn note_bookmark(&self, _end: Position) {}

    /// A position that a bookmark should reach soon, because an answer of the books waits for it.
    fn awaited_bookmark(&self) -> Position {
        Position::default()
    }

    /// Stops using a restored copy of account records that are kept elsewhere, until each is reported again.
    async fn expire_directory(&self) -> Result<(), Fault> {
        Ok(())
    }

    /// Whether a core banking system keeps the balances. A restore of these books then undoes no debit.
    fn has_core_system(&self) -> bool {
        false
    }

    /// The positions of the waiting payments that repeat a line given to [`Self::readmit`] under a new UETR. The engine
    /// returns them with `AM05`.
    async fn repeats(&self, _channel: Channel, _payments: &[Outgoing]) -> Result<BTreeSet<Position>, Fault> {
        Ok(BTreeSet::new())
    }

    /// The positions of the waiting payments whose pull is refused. The engine returns them with `AG01`.
    async fn voided(&self, _payments: &[Outgoing]) -> Result<Vec<Position>, Fault> {
        Ok(Vec::new())
    }

    /// The positions of the waiting payments whose payer may now move nothing. The engine returns them with `AC06`.
    async fn blocked(&self, _channel: Channel, _payments: &[Outgoing]) -> Result<BTreeSet<Position>, Fault> {
        Ok(BTreeSet::new())
    }

    /// Those of some payments that their payer has recalled. Each is given with its position in the books' own queue. The engine
    /// withholds them with [`CANCELLED`], unless a bundle takes them first.
    async fn cancelled(&self, _payments: &[(Position, &Line)]) -> Result<BTreeSet<Uetr>, Fault> {
        Ok(BTreeSet::new())
    }

    /// The recalls whose payment is not settled, by their positions.
    async fn unsettled_recalls(&self, _lines: &[Outgoing]) -> Result<BTreeMap<Position, Unsettled>, Fault> {
        Ok(BTreeMap::new())
    }

    /// Tries again the bookings that the books had to put off. The engine calls it every minute.
    async fn sweep(&self) -> Result<(), Fault> {
        Ok(())
    }

    /// The instruction that anchors the books on the shared ledger. The engine signs and submits it every 10 minutes.
    async fn anchor(&self, _settlement_account: AccountId) -> Result<Option<Instruction>, Fault> {
        Ok(None)
    }
}

/// What the gateway's API needs from books whose customers ask about their payments.
#[async_trait]
pub trait Customers: Send + Sync {
    /// From now on, answers from a state that includes this height. The caller's node has executed it.
    fn require_height(&self, _height: u64) {}

    /// Opens a payee's proxy account unless it exists, and returns a height at which it does. The result is `None` if the
    /// payer is no customer.
    async fn open_payee(&self, payer: AccountId, payee: AccountId) -> Result<Option<u64>, Fault>;

    /// Remembers a name that the payee's bank has confirmed, for the lines of later payments.
    async fn name_payee(&self, _payee: AccountId, _name: &str) -> Result<(), Fault> {
        Ok(())
    }

    /// The outgoing payments with these ids, in request order. Other ids are left out.
    async fn payments(&self, ids: &[OutboundId]) -> Result<Vec<Tracked>, Fault>;
}

/// The bank that a gateway serves, and whom it pays in which currencies.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Membership {
    /// The bank that owns the books.
    pub bank: InstitutionCode,
    /// The banks that it exchanges payments with.
    pub other_banks: BTreeSet<InstitutionCode>,
    /// The currencies with their decimals. The engine checks them against the shared ledger.
    pub currencies: BTreeMap<AssetCode, u8>,
}

/// A place in the history of the books. Later entries have greater positions, and no two payments have the same one.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Position(pub u128);

/// A position, with enough of a digest of the history up to it to notice that the history was replaced.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Mark {
    /// The position.
    pub position: Position,
    /// Part of a block digest or of a hash chain.
    pub check: [u8; 8],
}

impl Mark {
    /// Before every payment.
    pub const START: Self = Self { position: Position(0), check: [0; 8] };
}

/// The outgoing payments that travel on one channel.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Queue {
    /// The channel, whose sender is this bank.
    pub channel: Channel,
    /// The number of lanes among which the payers are divided, from 1 to 16.
    pub lanes: u8,
}

impl Queue {
    /// Whether a payment belongs to this queue.
    pub fn holds(&self, asset: AssetCode, payer: AccountId, payee: AccountId) -> bool {
        let Channel { to, lane, .. } = self.channel;
        asset == self.channel.currency && payee.institution == to && lane_of(payer, self.lanes) == lane
    }
}

/// A number from 0 to 65535 that decides a payer's lane: the lane is this number modulo the number of lanes.
pub fn lane_key(payer: AccountId) -> u16 {
    let [high, low, ..] = blake3::derive_key("syndic 2026 interbank lane v1", &codec::encode(&payer));
    u16::from_be_bytes([high, low])
}

/// The lane of a payer's payments.
pub fn lane_of(payer: AccountId, lanes: u8) -> u8 {
    u8::try_from(lane_key(payer) % u16::from(lanes.max(1))).unwrap_or_default()
}

/// A payment or a return for another bank. Its payer is already debited.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Outgoing {
    /// Its place in the history.
    pub mark: Mark,
    /// When it entered the books. `linger` and `max_wait` count from this.
    pub time: Timestamp,
    /// What the other bank receives.
    pub line: Line,
    /// Its id on a private ledger.
    pub id: Option<OutboundId>,
}

/// The state of a recalled payment that the other bank does not have.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Unsettled {
    /// It has no outcome yet, and this position in the books' own queue. The recall waits for the outcome.
    Waiting(Position),
    /// It went back to its payer, so the recall is not sent.
    Returned,
}

/// How a line travels.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Route {
    /// Between the books of two banks.
    #[default]
    Bundle,
    /// To or from an account of the shared ledger.
    Direct,
}

/// A part of a queue.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Page {
    /// Every payment of the queue after the requested position and up to `end` inclusive.
    pub payments: Vec<Outgoing>,
    /// How far the history was read: the last payment if the limit was reached. It may be short of the head, if it is
    /// beyond the requested position. With `until`, only its position matters, which may be greater than `until`.
    pub end: Mark,
}

/// The final event on the shared ledger that decided the payments of a bundle.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Closing {
    /// The bundle's channel.
    pub channel: Channel,
    /// The bundle's sequence number.
    pub sequence: u64,
    /// The transaction that closed it.
    pub transaction: TransactionId,
    /// The time of that transaction's block.
    pub time: Timestamp,
}

/// What became of an outgoing payment.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Outcome {
    /// The other bank accepted it, and has the money.
    Settled,
    /// No money moved on the shared ledger, and the payer gets the amount back.
    Returned(Reason),
}

/// Whether a line that failed for this reason may succeed later: after a timeout or a review, or when there is liquidity.
pub fn is_temporary(reason: Reason) -> bool {
    [Reason::AB05, Reason::AB06, Reason::AM04, PENDING].contains(&reason)
}

/// Whether a text is in ISO 20022's list of transaction statuses.
pub(crate) fn is_status_code(text: &str) -> bool {
    let codes = "ACCC ACCP ACFC ACIS ACPD ACSC ACSP ACTC ACWC ACWP BLCK CANC CPUC PATC PDNG PRES RCVD RJCT";
    codes.split(' ').any(|code| code == text)
}

/// An outgoing payment, and its outcome if the books have it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Tracked {
    /// Its id on the private ledger.
    pub id: OutboundId,
    /// The currency.
    pub asset: AssetCode,
    /// The payment.
    pub payment: Outgoing,
    /// The outcome, and the [`Closing::transaction`] unless the payment's asset does not travel.
    pub outcome: Option<(Outcome, Option<TransactionId>)>,
}

/// A place in the shared ledger's events, written `HEIGHT:POSITION`.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Cursor {
    /// The block.
    pub height: u64,
    /// The event's index in the block.
    pub position: u32,
}

impl fmt::Display for Cursor {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}:{}", self.height, self.position)
    }
}

impl FromStr for Cursor {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let numbers =
            text.split_once(':').and_then(|(height, position)| height.parse().ok().zip(position.parse().ok()));
        numbers.map(|(height, position)| Self { height, position }).ok_or("expected a cursor: HEIGHT:POSITION")
    }
}

/// Every bundle that closed up to a cursor is booked. It is written `CHAIN:HEIGHT:POSITION`, in at most 96 characters.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Progress {
    /// The shared ledger.
    pub chain: ChainId,
    /// The last event that needs no further work.
    pub cursor: Cursor,
}

impl fmt::Display for Progress {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}:{}", self.chain.0, self.cursor)
    }
}

impl FromStr for Progress {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let expected = "expected a progress record: CHAIN:HEIGHT:POSITION";
        let (chain, cursor) = text.split_once(':').ok_or(expected)?;
        Ok(Self { chain: ChainId(chain.parse().map_err(|_| expected)?), cursor: cursor.parse()? })
    }
}
