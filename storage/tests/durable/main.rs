//! The three instances on a real disk: what they give back, and what they say when the disk is not as they left it.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a fixture that fails should panic")]

mod backfill;
mod backups;
mod batches;
mod chain;
mod dated_keys;
mod fixture;
mod inspection;
mod journal;
mod large_state;
mod lean;
mod pruning;
mod shortcuts;
mod snapshots;
mod table_files;
mod used_keys;
