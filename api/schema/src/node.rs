//! The role of a node in its institution, and the institution's standing in the consortium.

use crate::number::Whole;
use syndic_api_schema_derive::json;

/// The route of [`NodeInfo`].
pub const NODE: &str = "/v1/node";

/// A response header: the age of the newest block that the node had executed when it began to answer, in milliseconds.
pub const BLOCK_AGE_HEADER: &str = "syndic-block-age";

/// A response header of a replica that is not connected to any upstream, so that its answer may be out of date.
pub const CUT_OFF_HEADER: &str = "syndic-cut-off";

/// A response header of a node that is not current: the reason, in words.
pub const STALE_HEADER: &str = "syndic-stale";

/// A request header. With the value `true`, a node that is not current answers 503 and does nothing.
pub const REQUIRE_CURRENT_HEADER: &str = "syndic-require-current";

/// The role of a node, and its links to the other machines of its institution.
#[json]
pub struct NodeInfo {
    /// The role of this node.
    pub role: NodeRole,
    /// The standing of the node's institution.
    pub membership: Membership,
    /// The reason for this standing, how long it lasts, and any action that the operator should take.
    pub explanation: String,
    /// The nodes that this replica follows.
    pub upstreams: Vec<LinkedMachine>,
    /// The replicas that may follow this node.
    pub replicas: Vec<LinkedMachine>,
    /// The standby of this validator, or the validator of this standby; absent if no standby is registered.
    pub partner: Option<LinkedMachine>,
}

/// The role of a node.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
pub enum NodeRole {
    /// The node's vote key is in the validator set of this epoch.
    Validator,
    /// The node can take over from its institution's validator.
    Standby,
    /// The node follows other nodes of its institution.
    Replica,
    /// The node follows the other members without voting.
    Observer,
}

impl NodeRole {
    /// The name, as in JSON.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Validator => "validator",
            Self::Standby => "standby",
            Self::Replica => "replica",
            Self::Observer => "observer",
        }
    }
}

/// The standing of an institution.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
pub enum Membership {
    /// The chain, as far as this node has executed it, does not list the institution.
    NotAdmitted,
    /// It is in the validator set, and a candidate for the next one.
    Elected,
    /// It is a candidate, but not in the validator set.
    Candidate,
    /// It has withdrawn its candidacy, or never registered one.
    NotCandidate,
    /// It cannot be elected, because its validator missed too many leader slots.
    Jailed,
    /// It cannot be elected, because its validator signed conflicting messages.
    Banned,
    /// Governance has suspended it.
    Suspended,
    /// Governance has removed it permanently.
    Removed,
}

/// Another machine of the node's institution.
#[json]
pub struct LinkedMachine {
    /// The key under which the machine connects.
    pub key: String,
    /// Whether it is connected.
    pub is_connected: bool,
    /// Its address, if known.
    pub address: Option<String>,
    /// The number of final blocks by which it is behind this node; absent if it is disconnected or has not reported.
    pub blocks_behind: Option<Whole>,
}

impl LinkedMachine {
    /// The link in words.
    pub fn summary(&self) -> String {
        let address = self.address.as_ref().map(|address| format!(" at {address}")).unwrap_or_default();
        // A machine that is ahead is also 0 blocks behind.
        let lag = self.blocks_behind.filter(|blocks| blocks.0 > 0);
        let lag = lag.map(|blocks| format!(", {blocks} block(s) behind this node")).unwrap_or_default();
        format!("{}{address}: {}{lag}", self.key, if self.is_connected { "connected" } else { "NOT connected" })
    }
}

impl NodeInfo {
    /// Every link, with the role of the machine at its other end.
    pub fn links(&self) -> Vec<(&'static str, &LinkedMachine)> {
        let partner = match self.role {
            NodeRole::Standby => "validator",
            NodeRole::Validator => "standby",
            NodeRole::Replica | NodeRole::Observer => "partner",
        };
        let upstreams = self.upstreams.iter().map(|link| ("upstream", link));
        let replicas = self.replicas.iter().map(|link| ("replica", link));
        upstreams.chain(self.partner.iter().map(|link| (partner, link))).chain(replicas).collect()
    }
}
