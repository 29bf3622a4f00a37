//! The steps of the pipeline, one per file. `pipeline` lists them in order.

pub mod consensus;
pub mod execute;
pub mod fetch;
pub mod inbound;
pub mod persist;
pub mod resend;
pub mod seal;
pub mod serve;

// The names of release 0.1.0.
pub use self::{consensus as agree, inbound as listen, persist as keep, resend as greet};
pub use syndic_node_core::mempool::submit;
