//! Approval requests as JSON: their instructions, and the queries of their routes.

use super::FamilyJson;
use super::idempotency::ActorText;
use crate::field_error::FieldError;
use crate::lookup::{Details, Lookup};
use crate::mirror::{Read, Written, mirror, mirrored_family};
use crate::number::Whole;
use crate::text::{Format, HexText, PublicKeyText, ReasonText, texts};
use syndic_api_schema_derive::json;
use syndic_types::codec::Text;
use syndic_types::families::approvals::{Event, Instruction, REFERENCE_BYTES_MAX, Refusal, Terms};
use syndic_types::families::refusal::Money;
use syndic_types::time_text::utc;
use syndic_types::transaction::TransactionId;

/// Lists approval requests ([`ApprovalsQuery`], [`crate::approval_request::ApprovalPage`]).
pub const APPROVALS: &str = "/v1/approvals";
/// Returns one approval request ([`ApprovalQuery`], [`crate::approval_request::ApprovalRequest`]).
pub const APPROVAL: &str = "/v1/approval";

texts! {
    /// The owner's name for an approval request.
    ApprovalReferenceText(Text<REFERENCE_BYTES_MAX>) as Format::Text(REFERENCE_BYTES_MAX);
}

mirror! {
    /// The terms to approve.
    struct ApprovalTerms = Terms {
        /// The account or institution whose keys approve, and for which the instructions act.
        owner: ActorText,
        /// The owner's name for the request. It is not empty, and serves once.
        reference: ApprovalReferenceText,
        /// A text for the approvers; empty for none.
        note: ReasonText,
        /// The list of 1 to 63 instructions in the wire format, at most 16 KiB.
        instructions: HexText,
        /// Until when it can be approved and executed, in milliseconds since 1970.
        expires: Whole,
    }
}

impl ApprovalTerms {
    /// The terms as the ledger has them, which an approval repeats.
    ///
    /// # Errors
    /// A field is beyond a bound of the ledger.
    pub fn read(&self) -> Result<Terms, FieldError> {
        self.read_as("terms")
    }
}

impl From<&Terms> for ApprovalTerms {
    fn from(terms: &Terms) -> Self {
        Self::of(terms)
    }
}

mirror! {
    /// The instructions. They need protocol 4.
    enum InstructionJson = Instruction {
        /// Stores instructions that wait for the approval of the owner's keys. It approves nothing. Needs protocol 4.
        #[schema(examples(json!({
            "kind": "approvals-submit",
            "by": "ed25519:3b6a27bcceb6a42d62a3a8d02a6f0d73653215771de243a63ac048a18b59da29",
            "terms": {"owner": "AB11-1001", "reference": "2026-11", "note": "",
            "instructions": "010a024142fbe903024344fbd2070345555200fc90d0030000000000", "expires": "1798761600000"}
        })))]
        "approvals-submit" Submit {
            /// The request.
            terms: ApprovalTerms,
            /// The key that signs: any one key of the owner, or a restricted key of it.
            by: PublicKeyText,
        }
        /// Approves a request. Nodes execute it once the approvals reach the owner's threshold. Needs protocol 4.
        #[schema(examples(json!({
            "kind": "approvals-approve", "keys": ["ed25519:3b6a27bcceb6a42d62a3a8d02a6f0d73653215771de243a63ac048a18b59da29"],
            "terms": {"owner": "AB11-1001", "reference": "2026-11", "note": "",
            "instructions": "010a024142fbe903024344fbd2070345555200fc90d0030000000000", "expires": "1798761600000"}
        })))]
        "approvals-approve" Approve {
            /// The terms of the request, unchanged.
            terms: ApprovalTerms,
            /// The keys of the owner that approve. Each of them signs.
            keys: Vec<PublicKeyText>,
        }
        /// Ends a request that has not executed. Needs protocol 4.
        #[schema(examples(json!({
            "kind": "approvals-reject", "owner": "AB11-1001", "reference": "2026-11",
            "by": "ed25519:3b6a27bcceb6a42d62a3a8d02a6f0d73653215771de243a63ac048a18b59da29"
        })))]
        "approvals-reject" Reject {
            /// The owner of the request.
            owner: ActorText,
            /// Its reference.
            reference: ApprovalReferenceText,
            /// The key that signs: any one key of the owner, or the key that submitted the request.
            by: PublicKeyText,
        }
        /// Executes an approved request. It must be the first instruction, followed by exactly those of the request. Any key may
        /// sign; nodes send it by themselves. Needs protocol 4.
        #[schema(examples(json!({"kind": "approvals-execute", "owner": "AB11-1001", "reference": "2026-11"})))]
        "approvals-execute" Execute {
            /// The owner of the request.
            owner: ActorText,
            /// Its reference.
            reference: ApprovalReferenceText,
        }
    }
}

/// There are no events.
#[json]
#[serde(tag = "kind")]
pub enum EventJson {}

/// A request in words, without its instructions, which [`crate::instruction::describe`] adds.
fn terms_text(terms: &Terms) -> String {
    let Terms { owner, reference, note, expires, .. } = terms;
    let note = if note.as_str().is_empty() { String::new() } else { format!(" (note: {note:?})") };
    format!("request {reference:?} of {owner}, valid until {}{note}", utc(*expires))
}

impl FamilyJson for InstructionJson {
    mirrored_family!(without events, with repeats);

    fn describe(instruction: &Instruction, _: &Money<'_>) -> String {
        match instruction {
            Instruction::Submit { terms, .. } => format!("submit for approval {}", terms_text(terms)),
            Instruction::Approve { terms, .. } => format!("approve {}", terms_text(terms)),
            Instruction::Reject { owner, reference, .. } => format!("reject request {reference:?} of {owner}"),
            Instruction::Execute { owner, reference } => {
                format!("execute the approved request {reference:?} of {owner}")
            }
        }
    }

    fn details(_: &Instruction, _: Lookup<'_>) -> Details {
        Details::default()
    }

    fn first_transaction(refusal: &Refusal) -> Option<TransactionId> {
        match refusal {
            Refusal::Repeated(first) | Refusal::Conflict(first) | Refusal::Executed(first) => Some(*first),
            _ => None,
        }
    }
}

/// The status of an approval request.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
pub enum ApprovalStatus {
    /// Approvals are missing.
    Pending,
    /// It has enough approvals, and nodes try to execute it until it expires.
    Approved,
    /// Its instructions were applied.
    Executed,
    /// A key rejected it.
    Rejected,
    /// It expired before it executed.
    Expired,
    /// The owner's keys changed before it executed.
    Void,
}

/// Why the ledger refuses a transaction that nodes are trying to send.
#[json]
pub struct Obstacle {
    /// The refusal code, such as `short`.
    pub code: String,
    /// Which instruction of the request, or line of the chunk, is refused, counted from 1; 0 for the whole.
    pub instruction: u8,
    /// The reason in words.
    pub message: String,
}

/// The request to return.
#[json(query)]
pub struct ApprovalQuery {
    /// Its owner: an account or an institution.
    pub owner: ActorText,
    /// Its reference.
    pub reference: ApprovalReferenceText,
}

/// Which requests to list, of those in the credential's scope.
#[json(query)]
#[derive(Default)]
pub struct ApprovalsQuery {
    /// Only those of this account or institution.
    pub owner: Option<ActorText>,
    /// Only the pending ones that this key can approve and has not approved.
    pub key: Option<PublicKeyText>,
    /// If true, only those that are pending or approved.
    pub open: Option<bool>,
    /// The `next` of the page before.
    pub after: Option<String>,
}
