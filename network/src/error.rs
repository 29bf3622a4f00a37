//! What can go wrong, one enum an operation.

use std::net::SocketAddr;

/// Why a network does not start.
#[derive(Debug, thiserror::Error)]
pub enum NetworkError {
    /// The address can't be listened on.
    #[error("cannot listen on {address}: {reason}; choose another address or stop the process that uses it")]
    Listen {
        /// The address.
        address: SocketAddr,
        /// What the system said.
        reason: String,
    },
    /// A key that can't be a libp2p identity.
    #[error("the node key cannot be used: {reason}")]
    Identity {
        /// What is wrong.
        reason: String,
    },
    /// More peers than a consortium can have.
    #[error("{count} peers are configured, but at most {max} are supported")]
    TooManyPeers {
        /// How many.
        count: usize,
        /// The bound.
        max: usize,
    },
    /// Our own parameters do not fit together.
    #[error("the transport cannot be set up: {reason}")]
    Setup {
        /// What the library said.
        reason: String,
    },
}

/// Why a batch was not published. Nobody got it from us then; publishing the same bytes again is safe.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum PublishError {
    /// Larger than `BATCH_BYTES_MAX`.
    #[error("the batch has {bytes} bytes, but at most {max} bytes can be published")]
    TooLarge {
        /// Its size.
        bytes: usize,
        /// The bound.
        max: usize,
    },
    /// Nobody is connected who would take it.
    #[error("no peer is connected: retry once a peer connects")]
    NoPeers,
    /// The queues to all peers are full.
    #[error("the send queues to all peers are full: retry shortly")]
    Busy,
    /// The network was shut down.
    #[error("the network was shut down")]
    Stopped,
}

/// Why there is no answer to a request.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum RequestError {
    /// The key is not on the list.
    #[error("the peer is not on the allowlist")]
    UnknownPeer,
    /// The peer is on the list, but not connected.
    #[error("the peer is not connected")]
    NotConnected,
    /// Too many requests to this peer are unanswered.
    #[error("too many requests to this peer are pending: retry later or ask another peer")]
    Busy,
    /// No whole answer came in time.
    #[error("the peer did not answer in time")]
    TimedOut,
    /// The peer ended the stream without an answer.
    #[error("the peer closed the stream without a response")]
    Refused,
    /// The answer was too large or no encoding of one; the peer was disconnected for it.
    #[error("the peer's response cannot be decoded")]
    Undecodable,
    /// The network was shut down.
    #[error("the network was shut down")]
    Stopped,
}

/// Why a response was not handed on.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum RespondError {
    /// Larger than `ANSWER_BYTES_MAX`: answer with less.
    #[error("the response has {bytes} bytes, but at most {max} bytes can be sent")]
    TooLarge {
        /// Its size.
        bytes: usize,
        /// The bound.
        max: usize,
    },
    /// The queue to the network is full, or the network was shut down; the asker will see no answer.
    #[error("cannot send the response: the network queue is full or the network was shut down")]
    Stopped,
}
