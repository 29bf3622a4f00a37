//! Bundles of payments between banks: their lines, encryption, answers and payment proofs.
//! `docs/reference/interbank-formats.md` has the formats. Internal: shared with the command line and the gateway.
//!
//! - sealing and opening use no clock and no randomness: equal arguments give equal bytes;
//! - only the shared ledger's events say whether money moved; the sealed parts add who was paid, and why not.

pub mod direct;
pub mod private_ledger;
pub mod words;

mod answer;
mod bundle;
mod described;
mod details;
mod document;
mod envelopes;
mod line;
mod proof;
#[cfg(test)]
mod samples;
mod uetr;
mod unsealing;

pub use answer::{Answer, AnswerError, Verdict};
pub use bundle::{BundleId, LinesError, OpenError, Opened, SealError, Sealed, fitting, seal};
pub use details::{ATTACHMENT_BYTES_MAX, Details, OBJECT_BYTES_MAX};
pub use document::{LineDocument, PartyDocument};
pub use envelopes::ReadersError;
pub use line::{Address, EndToEndId, Line, LineFault, LineKind, Party, Text35, Text140, clean_text};
pub use proof::{LineOutcome, PAYMENT_PROOF_FORMAT, PaymentProof, PaymentProofError};
pub use syndic_api_schema::reason::{NotAReason, Reason};
pub use uetr::{NotAUetr, Uetr};
pub use unsealing::unseal;
