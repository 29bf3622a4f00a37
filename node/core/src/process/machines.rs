//! This node's links to the other machines of its institution, for its status and its metrics. Internal to Syndic's crates.

use syndic_types::numbers::Height;
use syndic_types::signature::PublicKey;

/// The link to one machine.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MachineLink {
    /// The key under which the machine connects.
    pub key: PublicKey,
    /// Whether it is connected now.
    pub is_connected: bool,
    /// Its address, if known.
    pub address: Option<String>,
    /// The final height that it reported last.
    pub height: Option<Height>,
}

/// Which of its institution's two registered vote keys a machine has. The numbers are sent to peers.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Holding {
    /// It can neither be elected nor take over.
    #[default]
    Neither = 0,
    /// The standby's.
    Standby = 1,
    /// The candidate's.
    Candidate = 2,
}

/// All such links, connected or not.
#[derive(Debug, Clone, Default)]
pub struct Machines {
    /// The nodes that this one follows. A node is a replica if it has any.
    pub upstreams: Vec<MachineLink>,
    /// Whether no connected upstream says that it is current.
    pub are_upstreams_stale: bool,
    /// The replicas that may follow this node.
    pub replicas: Vec<MachineLink>,
    /// The other machine of a validator and its standby.
    pub partner: Option<MachineLink>,
    /// Whether this machine holds the registered standby's vote key.
    pub is_standby: bool,
    /// The registered vote key that this machine has, while its institution has a standby.
    pub holding: Holding,
    /// The institution's registered node key, if this machine's key file lacks it.
    pub lacked_node_key: Option<PublicKey>,
    /// Whether this machine has a vote key, but not that of its institution's candidacy.
    pub has_other_vote_key: bool,
}
