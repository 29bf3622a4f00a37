//! The node process: its commands, background tasks and state sync. Start reading at [`pipeline`].

pub mod commands;
pub mod decoders;

pub mod run;

pub mod pipeline;

mod address_book;
mod replica;

mod tasks;

mod sync;

pub mod steps;

mod inspection;
mod logging;
mod output;
mod sealing_keys;
mod systemd;

// The paths of release 0.1.0.
pub use steps::consensus::restart as recover;
pub use syndic_api::{self as api, metrics};
pub use syndic_node_core::chain::epochs;
pub use syndic_node_core::keys::node_key;
pub use syndic_node_core::process::supervisor as stopper;
pub use syndic_node_core::{config, context as shared};
