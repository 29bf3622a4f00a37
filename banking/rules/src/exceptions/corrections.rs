//! Corrections of a scheduled file that were rejected, or not approved in time. The old file then pays the same identities, so no
//! later payment can settle them.

use super::Inquiry;
use crate::source::{Result, all_pages};
use syndic_api_schema::families::approvals::ApprovalsQuery;
use syndic_api_schema::families::payout::stored::{StoredFile, StoredFileStatus, StoredFilesQuery};
use syndic_api_schema::text::{AccountText, PaymentText};
use syndic_types::account::AccountId;
use syndic_types::families::payout;
use syndic_types::instruction::{Actor, FamilyInstruction, Instruction};

/// Whether the request to approve a file has expired or was rejected.
pub fn is_unapproved(file: &StoredFile) -> bool {
    file.status == StoredFileStatus::AwaitingApproval && file.blocked.is_some()
}

/// What became of the files that a request was to replace.
pub(super) enum Replaced {
    /// A later correction has replaced them, or a person has cancelled them.
    Cancelled,
    /// This one waits, or has run.
    Stands(Box<StoredFile>),
}

impl Inquiry<'_> {
    /// None if the request replaces no file, or that file has itself ended unpaid.
    pub(super) async fn replaced_by(&self, owner: AccountId, reference: &str) -> Result<Option<Replaced>> {
        let source = self.source;
        let query = ApprovalsQuery { owner: Some(Actor::Account(owner).into()), key: None, open: None, after: None };
        let requests = all_pages!(source.approvals(query).requests)?;
        let request = requests.iter().find(|request| request.terms.reference.0.as_str() == reference);
        let instructions = request.and_then(|request| request.terms.read().ok()?.decoded()).unwrap_or_default();
        let cancelled = |instruction: &Instruction| match instruction.family() {
            FamilyInstruction::Payout(payout::Instruction::Cancel(file)) => Some(PaymentText(file.opened)),
            _ => None,
        };
        let mut files = Vec::new();
        for payout in Vec::from_iter(instructions.iter().filter_map(cancelled)) {
            let query = StoredFilesQuery { payer: AccountText(owner), run: None, payout: Some(payout), after: None };
            files.extend(source.stored_files(query).await?.files);
        }
        if !files.is_empty() && files.iter().all(|file| file.status == StoredFileStatus::Cancelled && file.paid == 0) {
            return Ok(Some(Replaced::Cancelled));
        }
        let standing = files.into_iter().find(|file| file.status.is_live() || file.paid > 0);
        Ok(standing.map(|file| Replaced::Stands(Box::new(file))))
    }
}

/// What to do about a correction that leaves a file as it was.
pub(super) fn action(old: &StoredFile) -> String {
    let name = old.payout.0;
    if old.paid == 0 {
        format!(
            "stored file {name} will pay without this correction; to correct it, submit a file with `--replace {name}`"
        )
    } else {
        format!(
            "stored file {name} has paid without this correction; compare the two, and settle what differs unless you already have"
        )
    }
}
