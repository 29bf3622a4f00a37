//! What a peer is penalised for.

/// What no honest peer does.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub(crate) enum Violation {
    #[error("the peer sent a malformed or oversized message")]
    Undecodable,
    #[error("the peer sent an incomplete message")]
    HalfFrame,
    #[error("the peer far exceeded its rate limit")]
    Flood,
    #[error("the peer forwarded an invalid batch")]
    InvalidBatch,
    #[error("the peer sent an invalid signature")]
    Forgery,
    #[error("the peer repeatedly violated the gossip protocol")]
    Gossip,
    #[error("a replica opened a stream for consensus messages")]
    ReplicaVotes,
}
