//! The deterministic state machine: a block's transactions in, effects and receipts out.
//!
//! This crate is pure: time comes with the block, the state through [`StateRead`], and what is to be stored goes
//! out as [`Effects`]. The same block on the same state gives the same effects on every machine.
//! `docs/reference/ledger/README.md` is its specification, instruction by instruction.
#![cfg_attr(
    not(test),
    warn(clippy::arithmetic_side_effects, clippy::float_arithmetic, clippy::wildcard_enum_match_arm)
)]

mod execute;

mod authority;
mod ending;
mod growth;
mod holding;
mod instructions;
mod invariants;
mod long_entries;
mod moment;
mod passing;
mod replay;
mod state;

mod audit;
mod genesis;
mod preview;

#[cfg(test)]
mod program;

pub use audit::{AssetAudit, AuditReport, HistoryAudit, HistoryViolation, VIOLATIONS_LISTED_MAX, Violation, audit};
pub use execute::{Effects, Executed, SkipReason, Skipped, dry_run, execute, governs, is_share_used_up, skip_reason};
pub use genesis::{found, genesis_state};
pub use moment::Moment;
pub use preview::preview;
pub use state::{StateRead, Unreadable};
