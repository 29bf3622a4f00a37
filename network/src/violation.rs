//! What a peer is penalised for.

/// What no honest peer does.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub(crate) enum Violation {
    #[error("it sent something that does not decode, or that is too large")]
    Undecodable,
    #[error("it began a message and did not end it")]
    HalfFrame,
    #[error("it sent a multiple of its quota")]
    Flood,
    #[error("it forwarded an invalid batch")]
    InvalidBatch,
    #[error("it sent a signature that does not hold")]
    Forgery,
    #[error("it broke the rules of the gossip protocol again and again")]
    Gossip,
}
