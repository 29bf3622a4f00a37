//! What attacks a network of real processes, and what tells whether it minds: honest payments and their latency, and
//! the memory and handles of its nodes.

pub mod measure;
pub mod payments;

pub mod flood;
pub mod gossip;
pub mod liar;
pub mod lies;
pub mod scene;
pub mod two_faced;
