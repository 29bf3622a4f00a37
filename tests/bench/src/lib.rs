//! Measurements of networks of real processes on this machine: how many signed transfers a second are final on all
//! nodes, how soon, what they cost, and what the machine could do at most.
//!
//! - transfers are signed before the clock starts, and submitted through the HTTP API of all nodes in turn;
//! - a transfer is final when the last of the running nodes has executed its block, which each node's events tell;
//! - a measurement in which a transfer is missing, doubled or refused is no measurement: it fails.

pub mod bulk;
pub mod cases;
pub mod ceiling;
pub mod contracts;
pub mod curve;
pub mod distance;
pub mod file;
pub mod goals;
pub mod grpc;
mod grpc_load;
pub mod headline;
pub mod interbank;
pub mod join;
pub mod lean;
pub mod links;
pub mod load;
pub mod market;
pub mod members;
pub mod mirror;
pub mod replica;
pub mod report;
pub mod scale;
pub mod sustained;
pub mod tls;
pub mod watch;

use syndic_tests::network::{accounts, meters};
