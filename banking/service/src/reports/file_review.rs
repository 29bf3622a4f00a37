//! The review of a stored file for its approvers.
//!
//! Rows are compared only with files that the payer's keys have released, and not cancelled. Otherwise a clerk could make any row "unchanged" by
//! storing it twice.

use crate::Service;
use crate::access::caller::Scope;
use crate::failure::{Failure, parsed};
use crate::objects::payouts;
use crate::statuses::outstanding::Filter;
use crate::statuses::stored_files;
use std::collections::BTreeSet;
use syndic_api_schema::duplicates::{
    DOUBTS_SINCE, IntendedPayment, PAYMENT_CHECKS_MAX, PaymentCheck, PaymentCheckReason as Reason,
    PaymentCheckStatus as Status, PaymentChecksAnswer, PaymentChecksRequest,
};
use syndic_api_schema::file_review::{FileReview, FileReviewQuery, RowState};
use syndic_api_schema::number::Whole;
use syndic_api_schema::text::{IdentityText, PaymentText};
use syndic_ledger::outstanding::Stage;
use syndic_rules::duplicates::have_one_origin;
use syndic_rules::duplicates::periods::Marks;
use syndic_rules::file_review::{Line, Reviewer};
use syndic_storage::StateSnapshot;
use syndic_types::families::approvals::{self, Reference};
use syndic_types::families::payout::{CHUNK_LINES, File, FileStatus, Instruction, PayoutId, Progress};
use syndic_types::instruction::Actor;
use syndic_types::intended::Intended;
use syndic_types::numbers::Timestamp;
use syndic_types::state::{StateKey, StateValue};

type Files = Vec<(PayoutId, File)>;

/// The released files that an approval request cancels to release a file, and the other files that it releases.
fn replaced_by(snapshot: &StateSnapshot<'_>, id: PayoutId, request: &Reference) -> Result<(Files, Files), Failure> {
    let key = StateKey::Approvals(approvals::Key::of(Actor::Account(id.payer), request));
    let instructions = match snapshot.get(&key)? {
        Some(StateValue::Approvals(found)) => found.terms.decoded().unwrap_or_default(),
        _ => Vec::new(),
    };
    let own = || instructions.iter().filter_map(payouts::own);
    if !own().any(|each| matches!(each, Instruction::Release { payout, .. } if *payout == id)) {
        return Err(Failure::malformed("request: no such approval request releases this file").with_field("request"));
    }
    let (mut found, mut siblings) = (Vec::new(), Vec::new());
    for instruction in own() {
        if let Instruction::Release { payout, .. } = instruction
            && payout.payer == id.payer
            && *payout != id
        {
            siblings.extend(stored_files::file(snapshot, *payout)?.map(|file| (*payout, file)));
        }
        if let Instruction::Cancel(old) = instruction
            && old.payer == id.payer
        {
            let released = stored_files::file(snapshot, *old)?.filter(|file| file.status == FileStatus::Released);
            found.extend(released.map(|file| (*old, file)));
        }
    }
    Ok((found, siblings))
}

/// Whether a line is in question only because its clerk has made it an additional payment. It is then new, with that finding.
fn is_additional(line: &IntendedPayment, check: &PaymentCheck, prepared: Timestamp) -> bool {
    let other = check.payment.as_ref().filter(|other| other.time.is_some_and(|time| time.0 < prepared.get()));
    let identities = line.identity.as_ref().zip(other.and_then(|other| other.identity.as_ref()));
    match check.reason {
        Some(Reason::MangledId) => check.payment.is_none() && check.additional.is_some(),
        Some(Reason::Correction | Reason::Reference) => {
            check.status == Status::Resembles
                && identities.is_some_and(|(own, other)| own != other && have_one_origin(own.0, other.0))
        }
        _ => false,
    }
}

impl Service {
    /// The lines of a file that have not run, by their positions, as the duplicate check takes them.
    fn open_lines(snapshot: &StateSnapshot<'_>, id: PayoutId, file: &File) -> Result<Vec<(u32, Line)>, Failure> {
        let identities = stored_files::all_identities(snapshot, id)?;
        let mut lines = Vec::new();
        for index in 0..file.header.chunks() {
            let chunk = stored_files::chunk(snapshot, id, index)?;
            let Some((stored, mandates)) = chunk.filter(|(stored, _)| !matches!(stored.progress, Progress::Ran { .. }))
            else {
                continue;
            };
            for (position, (place, line)) in (index * CHUNK_LINES as u32..).zip(stored.chunk.lines.iter().enumerate()) {
                let mut row = IntendedPayment::from(&Intended::of_file_line(id.payer, line).due_at(file.header.from));
                row.identity = identities.get(&position).copied().map(IdentityText);
                lines.push((position, (row, mandates.get(place).map(ToString::to_string))));
            }
        }
        Ok(lines)
    }

    /// Checks stored lines by all the rules that their clerk had. `due` tells which periods their identities name.
    fn check_as_clerk(
        &self,
        scope: &Scope,
        lines: &PaymentChecksRequest,
        due: Timestamp,
    ) -> Result<PaymentChecksAnswer, Failure> {
        let (mut request, marks) = (lines.clone(), Marks::around(due.get()));
        request.layout_version = Some(DOUBTS_SINCE);
        for row in &mut request.payments {
            row.period = row.identity.as_ref().and_then(|own| marks.period_of(own.0)).cloned();
        }
        self.check_payments(scope, &request, None)
    }

    /// Reviews a page of a file's lines. `stale` is the refusal of a node that is not current.
    pub fn review_file(
        &self,
        scope: &Scope,
        query: &FileReviewQuery,
        stale: Option<Failure>,
    ) -> Result<FileReview, Failure> {
        let id = PayoutId { payer: query.payer.0, opened: query.payout.0 };
        let first: u32 = query.after.as_deref().map(|after| parsed("after", after)).transpose()?.unwrap_or(0);
        let snapshot = self.shared.store.snapshot()?;
        let file = stored_files::file(&snapshot, id)?
            .ok_or_else(|| Failure::not_found(format!("account {} has no stored file {}", id.payer, id.opened)))?;
        // A draft pays nothing, and must not stand for a row.
        let waiting = self.outstanding(&snapshot, id.payer, Filter::sent(&[]))?;
        let drafts = waiting.into_iter().filter(|each| each.state == Stage::Draft).filter_map(|each| each.id);
        let mut ignored: BTreeSet<_> = drafts.chain([id.opened]).collect();
        let mut reviewer = Reviewer::default();
        let (replaced, siblings) =
            query.request.as_ref().map(|name| replaced_by(&snapshot, id, &name.0)).transpose()?.unwrap_or_default();
        for (old, earlier) in replaced {
            let lines = Self::open_lines(&snapshot, old, &earlier)?.into_iter().map(|(_, line)| line);
            reviewer.replace(PaymentText(old.opened), Whole(earlier.header.from.get()), lines);
            ignored.insert(old.opened);
        }
        // A row that has moved to another file of the request is not removed.
        for (other, own) in &siblings {
            let lines = Self::open_lines(&snapshot, *other, own)?;
            lines.iter().for_each(|(_, (row, _))| reviewer.skip(row));
        }
        let (lines, mut request) = (Self::open_lines(&snapshot, id, &file)?, PaymentChecksRequest::default());
        (request.file, request.ignore) = (true, ignored.iter().map(ToString::to_string).collect());
        request.ids_are_row_numbers = lines
            .iter()
            .all(|(position, (row, _))| row.end_to_end_id.as_ref().is_some_and(|id| id.parse() == Ok(position + 1)));
        let (before, rest) = lines.split_at(lines.partition_point(|(position, _)| *position < first));
        before.iter().for_each(|(_, (row, _))| reviewer.skip(row));
        request.payments = rest.iter().take(PAYMENT_CHECKS_MAX).map(|(_, (row, _))| row.clone()).collect();
        // The clerk's rules need more of the history than some nodes have.
        let due = file.header.from.max(file.prepared);
        let answer = stale.is_none().then(|| self.check_as_clerk(scope, &request, due).ok()).flatten();
        let answer = answer.map_or_else(|| self.check_payments(scope, &request, stale), Ok)?;
        for ((position, line), mut check) in rest.iter().zip(answer.checks) {
            check.row = check.row.and_then(|index| Some(rest.get(index as usize)?.0));
            // The ledger does not enforce a decision, so it would pay such a line.
            let state = match check.reason {
                Some(Reason::Decision) => RowState::InQuestion,
                _ if is_additional(&line.0, &check, file.prepared) => RowState::New,
                _ => RowState::of(&check),
            };
            reviewer.add(*position, (line, None), state, Some(&check));
        }
        Ok(reviewer.finish(rest.get(PAYMENT_CHECKS_MAX).map(|(position, _)| position.to_string())))
    }
}
