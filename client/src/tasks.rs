//! Tasks: one method of [`Client`](crate::client::Client) for each common job, safe to repeat with its idempotency key.
//!
//! `docs/integrate/tasks.md` describes the arguments, defaults and outcomes, which are the same in every SDK.
//!
//! - A task returns an error only if it sent nothing that can be applied. Every other end is a [`TaskResult`].
//! - Dropping a task's future leaves its outcome unknown: call it again with the same key.
//! - Times come from the node's clock, never from this machine's.

mod checkout;
mod error;
mod invoices;
#[doc(hidden)]
pub mod keys;
mod lists;
mod mandates;
mod orders;
mod other_banks;
mod payments;
mod payout;
#[doc(hidden)]
pub mod pull;
mod reading;
mod refunds;
mod requests;
mod result;
mod review;
mod run;
mod values;
mod vouchers;
mod window;

pub use checkout::{RequestOutcome, RequestResult};
pub use error::TaskError;
pub use mandates::MandateInfo;
pub use orders::OrderState;
pub use payout::{LineResult, PayoutResult};
#[doc(hidden)]
pub use payout::{bind_identities, chunk_roots, payout_header, payout_totals};
pub use reading::{AccountEvent, AccountEvents, Entry, Statement};
pub use requests::{
    Capture, Collect, GrantMandate, Hold, IssueVoucher, MandateName, OpenAccount, Pay, PayOut, PayoutLine,
    PresentVoucher, RedeemVoucher, RefundOrder, Release, Request, ReturnPayment, Split, SplitPart,
};
pub use result::{TaskOutcome, TaskResult};
pub use run::Call;
pub use vouchers::new_voucher_code;

#[cfg(test)]
mod tests;
