//! The deterministic state machine: a block's transactions in, effects and receipts out.
//!
//! This crate is pure: time comes with the block, the state through [`StateRead`], and what is to be stored goes
//! out as [`Effects`]. The same block on the same state gives the same effects on every machine.
//! `docs/reference/ledger/` is its specification, instruction by instruction.
#![cfg_attr(
    not(test),
    warn(clippy::arithmetic_side_effects, clippy::float_arithmetic, clippy::wildcard_enum_match_arm)
)]

// Each group imports only from those below it.
#[doc(hidden)]
pub mod outstanding;
mod sandbox;

mod admission;
mod audit;
mod block;
mod genesis;
mod preview;
mod queries;

mod transaction;

mod invariants;
mod quota;

mod families;

mod checks;
mod execution;

mod context;
mod growth;
pub mod netting;
mod partition;
mod state;

mod index_map;

#[cfg(test)]
mod combinations;
#[cfg(test)]
mod testing;

#[doc(hidden)]
pub use admission::is_acceptable_chunk;
pub use audit::{AssetAudit, AuditReport, HistoryAudit, VIOLATIONS_LISTED_MAX, audit};
#[doc(hidden)]
pub use audit::{BalanceSum, Redemptions, StateAudit};
#[doc(hidden)]
pub use block::execute_counting;
pub use block::{
    Effects, Executed, SkipReason, Skipped, dry_run, execute, governs, is_share_used_up, is_share_used_up_under,
    skip_reason,
};
pub use checks::{HistoryViolation, Violation};
pub use context::BlockContext;
/// The name up to release 0.2.0.
#[doc(hidden)]
pub use context::BlockContext as Moment;
pub use execution::expiry::Reservation;
#[doc(hidden)]
pub use execution::orders::{line_details, order_record};
#[doc(hidden)]
pub use families::idempotency::{is_repeat, is_repeat_with_moved_key};
pub use families::settlement::cycle::{Forecast, settlement_preview};
#[doc(hidden)]
pub use families::standing_order::standing_order_of;
#[doc(hidden)]
pub use families::voucher::availability::{Availability, Obstacle, voucher_availability};
pub use families::{reservation, reservation_prefixes};
pub use genesis::{found, genesis_state};
#[doc(hidden)]
pub use partition::Partition;
pub use preview::{is_void, preview};
#[doc(hidden)]
pub use queries::{
    administrator, consent_until, distribution_need, foreign_bank_code, is_dismissed, is_suspended, keys_digest,
    last_recovery, officers_can_approve, reserved_by, valid_shop, was_banks_own,
};
pub use quota::quota_used;
pub use sandbox::Sandbox;
#[doc(hidden)]
pub use state::KeyGroup;
pub use state::{StateRead, Unreadable};
#[doc(hidden)]
pub use syndic_types::split::divide as split_amounts;
pub use transaction::actors;
