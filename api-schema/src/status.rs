//! The state of a node, and why it votes or does not.

use crate::number::Whole;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The state of a node.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Status {
    /// The chain id.
    pub chain: String,
    /// The name of the consortium.
    pub name: String,
    /// The institution whose node this is.
    pub institution: String,
    /// The version of the software.
    pub version: String,
    /// The newest executed height.
    pub height: Whole,
    /// The digest of the block there.
    pub block: String,
    /// The state root after it.
    pub state_root: String,
    /// The time of that block, in milliseconds since 1970.
    pub block_time: Whole,
    /// The epoch of that block.
    pub block_epoch: Whole,
    /// The newest final height, which may be a little above the executed one.
    pub final_height: Whole,
    /// The newest attested height.
    pub attested_height: Whole,
    /// The present epoch.
    pub epoch: Whole,
    /// The version of the protocol, and the one to come.
    pub protocol: ProtocolReport,
    /// The present view.
    pub view: Whole,
    /// The node's own clock, in milliseconds since 1970.
    pub node_time: Whole,
    /// Whether the node has executed all that it knows to be final, and there is no `problem`.
    pub is_synced: bool,
    /// Why the node does not follow a living chain: it has no peers or hears no quorum, the chain is halted or ahead of its
    /// clock, or its threads are stalled.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub problem: Option<String>,
    /// What stops nothing now, but needs an operator.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub warnings: Vec<String>,
    /// What a node that is behind lacks to catch up, or what all validators lack to go on, and what to do; missing if they go on by
    /// themselves.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub lacks: Option<String>,
    /// Whether the node votes, and if not, why.
    pub voting: Voting,
    /// How far the node's clock is ahead of the median of its peers', in milliseconds; behind is negative.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub clock_offset_milliseconds: Option<i32>,
    /// Institutions whose nodes signed invalid batches: one of each is in `invalid-batches` of the data directory, as evidence.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub invalid_batches_of: Vec<String>,
    /// The other nodes of the consortium.
    pub peers: Vec<Peer>,
    /// The last views, newest first.
    pub views: Vec<ViewReport>,
    /// What waits.
    pub queues: Vec<Queue>,
    /// What the data directory takes, by part.
    pub disk: Vec<DiskPart>,
    /// Bytes free on the disk of the data directory.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub disk_free_bytes: Option<Whole>,
    /// How many entries the state has; each takes about 100 bytes of the node's memory.
    pub state_entries: Whole,
    /// How many it may have before nothing can be added: `state_entries_max` of the parameters.
    pub state_entries_max: Whole,
}

/// Versions of the protocol.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ProtocolReport {
    /// The one that is in force.
    pub in_force: u32,
    /// The newest one that this node's program knows.
    pub known: u32,
    /// The one that governance wants and that is not in force yet.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub wanted: Option<u32>,
    /// The first epoch in which that one can be in force. It waits for the epoch that governance names, and until
    /// enough validators know it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub wanted_from: Option<Whole>,
    /// When that epoch begins at the earliest, in milliseconds since 1970.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub wanted_time: Option<Whole>,
    /// The candidates whose nodes have not said that they know it.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub lacking: Vec<String>,
}

/// Whether a node votes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "kebab-case")]
pub enum VotingState {
    /// It votes.
    Voting,
    /// It is a validator, but does not vote now.
    NotVoting,
    /// It is no validator of this epoch.
    Observer,
}

/// Whether a node votes, and why not.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Voting {
    /// Whether it does.
    pub state: VotingState,
    /// Why, in one sentence that says what to do if something is to be done.
    pub reason: String,
    /// The vote key that the node holds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub vote_key: Option<String>,
    /// The newest view in which it voted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub last_vote_view: Option<Whole>,
    /// The weight of the validators that this node hears, itself included.
    pub weight_heard: Whole,
    /// The weight of all validators; more than two thirds must be heard.
    pub weight_total: Whole,
}

/// Another node of the consortium.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Peer {
    /// Its institution.
    pub institution: String,
    /// Whether there is a connection.
    pub is_connected: bool,
    /// Whether it is a validator of this epoch.
    pub is_validator: bool,
    /// Whether it votes, by its own word; missing if it is not connected or does not say.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub is_voting: Option<bool>,
    /// The validators that it is connected with, by its own word; missing likewise.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub linked_to: Option<Vec<String>>,
    /// Its address, if known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub address: Option<String>,
    /// The newest height that it reported.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub height: Option<Whole>,
    /// How far its clock is ahead of this node's, in milliseconds; behind is negative.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub clock_offset_milliseconds: Option<i32>,
    /// When it was last heard, in milliseconds since 1970.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub last_heard: Option<Whole>,
}

/// How a view ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "kebab-case")]
pub enum ViewOutcome {
    /// It goes on.
    Open,
    /// A block was notarized.
    Notarized,
    /// A block was finalized.
    Finalized,
    /// It ended without a block.
    Nullified,
}

/// One of the last views.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ViewReport {
    /// The view.
    pub view: Whole,
    /// The institution that led it.
    pub leader: String,
    /// How it ended.
    pub outcome: ViewOutcome,
    /// The validators whose votes did not come.
    pub missing: Vec<String>,
}

/// A queue and its bound.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Queue {
    /// Its name.
    pub name: String,
    /// How much waits in it.
    pub length: Whole,
    /// The most that may.
    pub limit: Whole,
}

/// A part of the data directory.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct DiskPart {
    /// Its name.
    pub part: String,
    /// What it takes, in bytes.
    pub bytes: Whole,
}
