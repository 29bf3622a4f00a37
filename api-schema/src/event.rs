//! Events, as server-sent events. The SSE id of an event is its cursor, `height:position`: a client that comes
//! back with `Last-Event-ID` or `after` gets everything after it, once and in order. Keep-alives are SSE comments
//! and carry no id. A stream that was given no cursor begins with an id without data: the cursor to come back with until the first event.
//!
//! A block's event comes after those of its transactions, and its position is their number.

use crate::number::Whole;
use crate::transaction::TransactionState;
use serde::{Deserialize, Serialize};
use utoipa::{IntoParams, ToSchema};

/// Which events.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct EventsQuery {
    /// Only what comes after this cursor; without it, what happens from now on. A `Last-Event-ID` header wins.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(nullable = false)]
    pub after: Option<String>,
    /// Whether to send an event for each transaction too; false if missing.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(nullable = false)]
    pub transactions: Option<bool>,
    /// Only transactions that touched this account; implies `transactions`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(nullable = false)]
    pub account: Option<String>,
    /// The chain id that the cursor belongs to. A node of another chain refuses the stream.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(nullable = false)]
    pub chain: Option<String>,
}

/// The response header that names the chain of a stream.
pub const CHAIN_HEADER: &str = "syndic-chain";
/// The response header with the cursor after which a stream begins.
pub const CURSOR_HEADER: &str = "syndic-cursor";

/// What an event is about; also its SSE `event` name.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "kebab-case")]
pub enum EventKind {
    /// A block was executed.
    Block,
    /// A transaction was executed.
    Transaction,
}

/// An event.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Event {
    /// `height:position`; also the SSE id.
    pub cursor: String,
    /// What it is about.
    pub kind: EventKind,
    /// The height of the block.
    pub height: Whole,
    /// The time of the block, in milliseconds since 1970.
    pub time: Whole,
    /// At a block: its digest.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub block: Option<String>,
    /// At a block: the institution that led its view.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub leader: Option<String>,
    /// At a block: how many transactions it executed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub transactions: Option<u32>,
    /// At a block: how many of them were applied.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub applied: Option<u32>,
    /// At a transaction: its id.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub transaction: Option<String>,
    /// At a transaction: what became of it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub state: Option<TransactionState>,
    /// At a transaction: its instructions in words.
    #[serde(default)]
    pub meaning: Vec<String>,
}
