//! Events, as server-sent events. The SSE id of an event is its cursor, `height:position`: a client that comes
//! back with `Last-Event-ID` or `after` gets everything after it, once and in order. Keep-alives are SSE comments
//! and carry no id. A stream that was given no cursor begins with an id without data: the cursor to come back with until the first event.
//!
//! A block's event comes after those of its transactions, and its position is their number.

use crate::booking::Booking;
use crate::extended::{extended, with_whole_list};
use crate::families::ReceiptEvent;
use crate::number::Whole;
use crate::payment::Movement;
use crate::payment_details::UnsealedLine;
use crate::text::AccountText;
use crate::transaction::TransactionState;
use syndic_api_schema_derive::json;

/// Filters and the starting point of an event stream.
#[json(query)]
#[derive(Default)]
pub struct EventsQuery {
    /// Resume after this cursor. If omitted, the stream starts with the next block. A `Last-Event-ID` header takes
    /// precedence.
    pub after: Option<String>,
    /// Also send an event for each transaction (default false).
    pub transactions: Option<bool>,
    /// Send transaction events only for this account. Implies `transactions`.
    pub account: Option<String>,
    /// The chain id that the cursor belongs to. A node of another chain refuses the stream.
    pub chain: Option<String>,
    /// Give transaction events `kinds`, `accounts`, `bookings` and `refusal` instead of `meaning` and `payments`. Implies
    /// `transactions`.
    pub details: Option<bool>,
}

/// The response header that names the chain of a stream.
pub const CHAIN_HEADER: &str = "syndic-chain";
/// The response header with the cursor after which a stream begins.
pub const CURSOR_HEADER: &str = "syndic-cursor";

/// The event type, which is also the SSE `event` name.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
pub enum EventKind {
    /// A block was executed.
    Block,
    /// A transaction was executed.
    Transaction,
}

extended! {
    /// An event.
    pub struct Event {
        /// `height:position`; also the SSE id.
        pub cursor: String,
        /// The event type.
        pub kind: EventKind,
        /// The height of the block.
        pub height: Whole,
        /// The time of the block, in milliseconds since 1970.
        pub time: Whole,
        /// Block events: the block digest.
        pub block: Option<String>,
        /// Block events: the institution that proposed the block.
        pub leader: Option<String>,
        /// Block events: the number of transactions executed.
        pub transactions: Option<u32>,
        /// Block events: the number of transactions applied.
        pub applied: Option<u32>,
        /// Transaction events: the transaction id.
        pub transaction: Option<String>,
        /// Transaction events: the outcome.
        pub state: Option<TransactionState>,
        /// Transaction events: a human-readable description of each instruction.
        #[serde(default)]
        pub meaning: Vec<String>,
        /// For a transaction: its payments, with their references; only those of `account` if the stream has one.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        pub payments: Vec<Movement>,
        /// What its instructions did beyond postings, such as reserving a hold. In JSON it lacks the events of
        /// protocol 4.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        pub events: Vec<ReceiptEvent>,
        /// With `details`: the kind of each instruction that the credential may see.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        pub kinds: Vec<String>,
        /// With `details`: the accounts in the credential's scope that the transaction names or posts to.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        pub accounts: Vec<AccountText>,
        /// With `details`: the debits and credits of those accounts.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        pub bookings: Vec<Booking>,
        /// With `details`: the refusal code of a refused transaction.
        pub refusal: Option<String>,
    }
    struct EventMessageJson = "EventMessageJson" {
        /// All events, if one of them needs protocol 4 or later, which clients of release 0.2.0 cannot read.
        all_events: Option<Vec<ReceiptEvent>>,
        /// All events, if one of them needs protocol 5, which clients of release 0.3.0 cannot read. `all_events` lacks those.
        events_v5: Option<Vec<ReceiptEvent>>,
        /// With `account` and `details`: what each instruction that concerns the account asked for.
        actions: Option<Vec<AccountAction>>,
        /// The sealed lines that this node opens for the credential; only those of `account` if the stream has one. A
        /// line belongs to the booking with its `payment` and `account`. A recall or refusal has no booking.
        unsealed: Option<Vec<UnsealedLine>>,
    }
    struct EventView;
}

with_whole_list!(Event, EventMessageJson, EventView, events, all_events, events_v5 if needs_protocol_5);

/// An instruction that concerns an account, with the names of its subject.
#[json]
#[derive(Default)]
#[non_exhaustive]
pub struct AccountAction {
    /// The instruction's kind, such as `mandate-grant`, `hold-release` or `request-pay`.
    pub kind: String,
    /// The instruction in words.
    pub description: Option<String>,
    /// The account that pays, or would pay.
    pub payer: Option<AccountText>,
    /// The account that is paid, or the creditor of a mandate.
    pub payee: Option<AccountText>,
    /// The reference of a hold, a mandate or a payment request, or the end-to-end id of a payment.
    pub reference: Option<String>,
    /// The id of the payment request.
    pub request: Option<String>,
}

/// An event with the fields of its JSON that [`Event`] cannot hold. Internal to Syndic's crates.
#[doc(hidden)]
#[derive(Debug, Clone, serde::Serialize)]
pub struct EventWithActions {
    /// The event.
    #[serde(flatten)]
    pub event: Event,
    /// Absent unless the stream has an account and details.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub actions: Option<Vec<AccountAction>>,
    /// The sealed lines that the node has opened.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub unsealed: Vec<UnsealedLine>,
}

impl std::ops::Deref for EventWithActions {
    type Target = Event;

    fn deref(&self) -> &Event {
        &self.event
    }
}

impl std::str::FromStr for EventWithActions {
    type Err = serde_json::Error;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let mut json: EventMessageJson = serde_json::from_str(text)?;
        Ok(Self {
            actions: json.actions.take(),
            unsealed: json.unsealed.take().unwrap_or_default(),
            event: json.into(),
        })
    }
}
