//! The node key and the vote key: reading, checking and rotating them.

pub mod identity;
#[doc(hidden)]
pub mod journal;
#[doc(hidden)]
pub mod key_wrap;
pub mod next_vote_key;
pub mod node_key;
pub mod node_key_rotation;
mod refusals;
