//! The answers about approval requests. They contain instructions of every family.

use crate::families::approvals::{ApprovalStatus, ApprovalTerms, Obstacle};
use crate::instruction::InstructionFields;
use crate::keys::WeightedKey;
use crate::number::Whole;
use crate::text::{DigestText, PublicKeyText};
use syndic_api_schema_derive::json;

/// An approval request.
#[json]
pub struct ApprovalRequest {
    /// The terms to approve. An approval repeats it.
    pub terms: ApprovalTerms,
    /// Its status.
    pub status: ApprovalStatus,
    /// Its instructions, decoded from `terms`.
    pub instructions: Vec<InstructionFields>,
    /// Each of its instructions in words.
    pub meaning: Vec<String>,
    /// The key that submitted it.
    pub submitted_by: PublicKeyText,
    /// When, in milliseconds since 1970.
    pub submitted: Whole,
    /// The transaction that submitted it.
    pub transaction: DigestText,
    /// The keys that have approved.
    pub approved_by: Vec<PublicKeyText>,
    /// While it is pending: the owner's keys that have not approved, or the officers if staff submitted it.
    pub awaited: Vec<WeightedKey>,
    /// While it is pending: the weight of the approvals that are still needed. Otherwise 0.
    pub weight_missing: u32,
    /// The transaction that executed it.
    pub executed_in: Option<DigestText>,
    /// The key that rejected it.
    pub rejected_by: Option<PublicKeyText>,
    /// Why an approved request cannot execute now.
    pub blocked: Option<Obstacle>,
}

/// A page of approval requests, in no particular order. An empty page can have a successor.
#[json]
pub struct ApprovalPage {
    /// The requests.
    pub requests: Vec<ApprovalRequest>,
    /// Pass it as `after` for the next page. Absent on the last page.
    pub next: Option<String>,
}
