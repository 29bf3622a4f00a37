//! The state of a node, and why it votes or does not.

use crate::number::Whole;
use syndic_api_schema_derive::json;

/// The status of a node.
#[json]
pub struct Status {
    /// The chain id.
    pub chain: String,
    /// The name of the consortium.
    pub name: String,
    /// The institution that runs this node.
    pub institution: String,
    /// The version of the software.
    pub version: String,
    /// The latest executed height.
    pub height: Whole,
    /// The digest of the block at that height.
    pub block: String,
    /// The state root after that block.
    pub state_root: String,
    /// The time of that block, in milliseconds since 1970.
    pub block_time: Whole,
    /// The epoch of that block.
    pub block_epoch: Whole,
    /// The latest final height, which may be slightly ahead of the executed height.
    pub final_height: Whole,
    /// The latest attested height.
    pub attested_height: Whole,
    /// The current epoch.
    pub epoch: Whole,
    /// The active protocol version and any pending upgrade.
    pub protocol: ProtocolReport,
    /// The current consensus view.
    pub view: Whole,
    /// The node's own clock, in milliseconds since 1970.
    pub node_time: Whole,
    /// Whether the node has executed every block that it knows to be final, and reports no `problem`.
    pub is_synced: bool,
    /// The reason why the node is not making progress: it has no peers or no connected quorum, the chain is halted or
    /// ahead of the node's clock, or the node's threads are stalled.
    pub problem: Option<String>,
    /// Conditions that need an operator's attention but do not stop the node yet.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub warnings: Vec<String>,
    /// The data that the node needs to catch up, or that all validators need to continue, and how to supply it. Absent
    /// if no intervention is needed.
    pub lacks: Option<String>,
    /// Whether the node votes, and if not, why.
    pub voting: Voting,
    /// The offset of the node's clock from the median of its peers' clocks, in milliseconds. Positive means ahead.
    pub clock_offset_milliseconds: Option<i32>,
    /// Institutions whose nodes have signed invalid batches. One batch from each is kept as evidence under
    /// `invalid-batches` in the data directory.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub invalid_batches_of: Vec<String>,
    /// The other nodes of the consortium.
    pub peers: Vec<Peer>,
    /// The most recent consensus views, newest first.
    pub views: Vec<ViewReport>,
    /// The node's internal queues.
    pub queues: Vec<Queue>,
    /// Disk usage of the data directory, by component.
    pub disk: Vec<DiskPart>,
    /// Free space on the disk of the data directory, in bytes.
    pub disk_free_bytes: Option<Whole>,
    /// The number of state entries. Each uses about 100 bytes of the node's memory.
    pub state_entries: Whole,
    /// The parameter `state_entries_max`: each institution's daily state quota, or before protocol 3 the maximum number of
    /// state entries.
    pub state_entries_max: Whole,
    /// The URL of the node's public listener, which links and QR codes begin with.
    pub public_url: Option<String>,
    /// The caller's role and scope; absent for a visitor of the public listener.
    pub credential: Option<CallerCredential>,
}

/// The active protocol version and any pending upgrade.
#[json]
pub struct ProtocolReport {
    /// The active version.
    pub in_force: u32,
    /// The latest version that this node's binary supports.
    pub known: u32,
    /// A version that governance has approved and that is not active yet.
    pub wanted: Option<u32>,
    /// The earliest epoch in which the pending version can activate. Activation waits for the epoch set by governance
    /// and for enough validators to support the version.
    pub wanted_from: Option<Whole>,
    /// The earliest start time of that epoch, in milliseconds since 1970.
    pub wanted_time: Option<Whole>,
    /// The candidates whose nodes have not reported support for the pending version.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub lacking: Vec<String>,
}

/// Whether a node votes.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
pub enum VotingState {
    /// The node is voting.
    Voting,
    /// The node is a validator but is not voting at the moment.
    NotVoting,
    /// The node is not a validator in this epoch.
    Observer,
}

/// The voting status of a node.
#[json]
pub struct Voting {
    /// Whether the node is voting.
    pub state: VotingState,
    /// The reason for this state, and any action that the operator should take.
    pub reason: String,
    /// The vote key that the node holds.
    pub vote_key: Option<String>,
    /// The latest view in which the node voted.
    pub last_vote_view: Option<Whole>,
    /// The voting weight of the validators connected to this node, including this node itself.
    pub weight_heard: Whole,
    /// The total voting weight. A quorum requires more than two thirds of it.
    pub weight_total: Whole,
}

/// Another node of the consortium.
#[json]
pub struct Peer {
    /// The institution code.
    pub institution: String,
    /// Whether the peer is connected.
    pub is_connected: bool,
    /// Whether the peer is a validator in this epoch.
    pub is_validator: bool,
    /// Whether the peer reports that it is voting; absent if it is disconnected or has not reported.
    pub is_voting: Option<bool>,
    /// The validators to which the peer reports a connection; absent if it is disconnected or has not reported.
    pub linked_to: Option<Vec<String>>,
    /// The peer's address, if known.
    pub address: Option<String>,
    /// The latest height that the peer reported.
    pub height: Option<Whole>,
    /// The offset of the peer's clock from this node's clock, in milliseconds. Positive means ahead.
    pub clock_offset_milliseconds: Option<i32>,
    /// When the peer last reported its status, in milliseconds since 1970.
    pub last_heard: Option<Whole>,
}

/// The outcome of a consensus view.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
pub enum ViewOutcome {
    /// The view is in progress.
    Open,
    /// A block was notarized.
    Notarized,
    /// A block was finalized.
    Finalized,
    /// The view ended without a block.
    Nullified,
}

/// A recent consensus view.
#[json]
pub struct ViewReport {
    /// The view.
    pub view: Whole,
    /// The leader of the view.
    pub leader: String,
    /// The outcome of the view.
    pub outcome: ViewOutcome,
    /// The validators whose votes were not received.
    pub missing: Vec<String>,
}

/// A queue and its capacity.
#[json]
pub struct Queue {
    /// The queue name.
    pub name: String,
    /// The number of queued items.
    pub length: Whole,
    /// The maximum number of queued items.
    pub limit: Whole,
}

/// A component of the data directory.
#[json]
pub struct DiskPart {
    /// The component name.
    pub part: String,
    /// The disk usage, in bytes.
    pub bytes: Whole,
}

/// The rights of the caller.
#[json]
pub struct CallerCredential {
    /// `reader`, `auditor`, `submitter` or `operator`.
    pub role: String,
    /// `all`, an institution code, or accounts separated by commas.
    pub scope: String,
}
