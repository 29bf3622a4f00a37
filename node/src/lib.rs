//! The node: wiring, the only clock, the only randomness, every task and queue. Start reading at [`pipeline`].

pub mod pipeline;

pub mod steps;

pub mod run;

pub mod api;
pub mod commands;
pub mod config;
pub mod decoders;
pub mod metrics;
pub mod node_key;
pub mod recover;
pub mod shared;
pub mod stopper;

mod abandoned;
mod arriving;
mod backup;
mod board;
mod cache;
mod clock;
mod disk_watch;
mod divergence;
mod duties;
mod entropy;
mod epoch_path;
pub mod epochs;
mod health;
mod invalid_batches;
mod join;
mod known_certificates;
mod log_queue;
mod lost_quorum;
mod members;
mod next_key;
mod open_files;
mod outstanding;
mod overdue;
mod own_key;
mod pending;
mod protocol;
mod pruning;
mod references;
mod rejoin;
mod snapshots;
mod standing;
mod start_report;
mod unreadable;
mod voter;
mod waiters;
