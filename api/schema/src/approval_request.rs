//! The answers about approval requests. They contain instructions of every family.

use crate::extended::extended;
use crate::families::approvals::{ApprovalStatus, ApprovalTerms, Obstacle};
use crate::instruction::InstructionFields;
use crate::keys::WeightedKey;
use crate::number::Whole;
use crate::text::{DigestText, PublicKeyText};
use crate::transaction::need_protocol;
use serde::{Serialize, Serializer};
use syndic_api_schema_derive::json;

extended! {
    /// An approval request.
    pub struct ApprovalRequest {
        /// The terms to approve. An approval repeats it.
        pub terms: ApprovalTerms,
        /// Its status.
        pub status: ApprovalStatus,
        /// Its instructions, decoded from `terms`. In JSON it is empty if one of `instructions_v5` to `instructions_v7` is present.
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
    struct RequestJson = "RequestJson" {
        /// The instructions, if one of them needs protocol 5, which clients of release 0.3.0 cannot read.
        instructions_v5: Option<Vec<InstructionFields>>,
        /// The instructions, if one of them needs protocol 6, which clients of release 0.4.0 cannot read.
        instructions_v6: Option<Vec<InstructionFields>>,
        /// The instructions, if one of them needs protocol 7, which clients of release 0.5.0 cannot read.
        instructions_v7: Option<Vec<InstructionFields>>,
    }
    struct RequestView;
}

impl Serialize for ApprovalRequest {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let (none, mut view) = (Vec::new(), RequestView::of(self));
        if need_protocol(7, &self.instructions) {
            (view.instructions, view.instructions_v7) = (&none, Some(&self.instructions));
        } else if need_protocol(6, &self.instructions) {
            (view.instructions, view.instructions_v6) = (&none, Some(&self.instructions));
        } else if need_protocol(5, &self.instructions) {
            (view.instructions, view.instructions_v5) = (&none, Some(&self.instructions));
        }
        view.serialize(serializer)
    }
}

impl From<RequestJson> for ApprovalRequest {
    fn from(mut json: RequestJson) -> Self {
        let newer = json.instructions_v7.take().or(json.instructions_v6.take()).or(json.instructions_v5.take());
        json.instructions = newer.unwrap_or(json.instructions);
        json.released()
    }
}

/// A page of approval requests, in no particular order. An empty page can have a successor.
#[json]
pub struct ApprovalPage {
    /// The requests.
    pub requests: Vec<ApprovalRequest>,
    /// Pass it as `after` for the next page. Absent on the last page.
    pub next: Option<String>,
}
