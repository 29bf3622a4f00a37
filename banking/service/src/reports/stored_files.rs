//! Stored payment files: a payer's list, and the lines of one.

use crate::Service;
use crate::access::caller::{Caller, Scope};
use crate::failure::{Failure, parsed, unreadable};
use crate::state::due_work::obstacle;
use crate::state::ledger_view::LedgerView;
use crate::state::pagination::{PageLimit, scan_page};
use crate::statuses::outstanding::Filter;
use crate::statuses::stored_files::{self, as_file, files_of, status_of};
use std::sync::Arc;
use syndic_api_schema::families::approvals::Obstacle;
use syndic_api_schema::families::payout::stored::{
    DirectedFilePage, IdentifiedLinePage, StoredFile, StoredFilePage, StoredFileStatus, StoredFilesQuery, StoredLine,
    StoredLinePage, StoredLineStatus, StoredLinesQuery,
};
use syndic_api_schema::instruction::explain;
use syndic_api_schema::lookup::Lookup;
use syndic_api_schema::number::Whole;
use syndic_api_schema::text::{IdText, IdentityText, PaymentText, PublicKeyText};
use syndic_ledger::outstanding::{Stage, release_request};
use syndic_types::families::approvals;
use syndic_types::families::payout::{CHUNK_LINES, File, Key, Line, Mode, PayoutId, Progress, Stored};
use syndic_types::instruction::PaymentId;
use syndic_types::receipt::RefusalReason;
use syndic_types::state::StateKey;

/// A running file costs a dry run.
const FILES_PAGE: PageLimit = PageLimit { listed: 100, ..PageLimit::DENSE };
/// The chunks of one page of lines.
const CHUNKS_PER_PAGE: u32 = 15;

/// Lists an account's stored files: payouts whose lines are kept in the ledger while they wait for approval or for their date.
pub async fn list_stored_files(
    service: Arc<Service>,
    caller: Caller,
    query: StoredFilesQuery,
) -> Result<DirectedFilePage, Failure> {
    let payer = query.payer.0;
    let read = move |service: &Service| {
        let view = LedgerView::of(service)?;
        let named = |text: &PaymentText| PayoutId { payer, opened: text.0 };
        let is_wanted = |(_, file): &(PayoutId, File)| query.run.as_ref().is_none_or(|run| run.0 == file.header.run);
        let (found, next) = match query.payout.as_ref().map(named) {
            Some(id) => {
                let one = stored_files::file(&view.snapshot, id)?.map(|file| (id, file));
                (Vec::from_iter(one.filter(is_wanted)), None)
            }
            None => {
                let after = query.after.as_ref().map(|after| StateKey::Payout(Key::File(named(after))));
                scan_page(&view.snapshot, files_of(payer), after, FILES_PAGE, |key, value| {
                    let (id, file) = as_file(key, value)?;
                    Some((PaymentText(id.opened), Some((id, file)).filter(is_wanted)))
                })?
            }
        };
        let files = found.iter().map(|(id, file)| file_json(service, &view, &caller.scope, *id, file));
        let page = StoredFilePage { files: files.collect::<Result<_, Failure>>()?, next };
        let debit_files = found.iter().filter(|(_, file)| file.header.mode == Mode::Collect);
        Ok(DirectedFilePage::new(page, debit_files.map(|(id, _)| PaymentText(id.opened)).collect()))
    };
    service.scan(read).await
}

fn file_json(
    service: &Service,
    view: &LedgerView<'_>,
    scope: &Scope,
    id: PayoutId,
    file: &File,
) -> Result<StoredFile, Failure> {
    let status = status_of(&view.snapshot, file)?;
    let blocked = match file.due.first() {
        Some(index) if status == StoredFileStatus::Running => {
            obstacle(service, view, scope, StateKey::Payout(Key::Stored(id.opened, *index)))?
        }
        _ if status == StoredFileStatus::AwaitingApproval => ended_request(service, view, id, file)?,
        _ => None,
    };
    Ok(StoredFile {
        payout: PaymentText(id.opened),
        header: (&file.header).into(),
        status,
        prepared_by: PublicKeyText(file.prepared_by),
        prepared: Whole(file.prepared.get()),
        chunks_stored: file.stored,
        paid: file.paid,
        refused: file.refused,
        blocked,
    })
}

/// Why the request for a file's release takes no more approvals. The request for a correction expires before its file does.
fn ended_request(
    service: &Service,
    view: &LedgerView<'_>,
    id: PayoutId,
    file: &File,
) -> Result<Option<Obstacle>, Failure> {
    let runs = [file.header.run.as_str()];
    let related = Vec::from_iter(service.outstanding_entries(&view.snapshot, id.payer, Filter::sent(&runs))?);
    let found = release_request(view, view.snapshot.head().timestamp, &related, id).map_err(unreadable)?;
    let Some((stage, request)) = found else { return Ok(None) };
    let reason = RefusalReason::Approvals(match (stage, request.status) {
        (_, approvals::Status::Rejected(key)) => approvals::Refusal::Rejected(key),
        (Stage::Expired, _) => approvals::Refusal::Expired(request.terms.expires),
        _ => return Ok(None),
    });
    let message = explain(&reason, None, Lookup(&|_| None));
    Ok(Some(Obstacle { code: reason.code().to_owned(), instruction: 0, message }))
}

/// Lists the lines of a stored file, each with its status.
pub async fn list_stored_lines(service: Arc<Service>, query: StoredLinesQuery) -> Result<IdentifiedLinePage, Failure> {
    let id = PayoutId { payer: query.payer.0, opened: query.payout.0 };
    let first: u32 = query.after.as_deref().map(|after| parsed("after", after)).transpose()?.unwrap_or(0);
    let read = move |service: &Service| {
        let snapshot = service.shared.store.snapshot()?;
        // Chunks are keyed without their payer, so this also confirms that they are in the caller's scope.
        let file = stored_files::file(&snapshot, id)?
            .ok_or_else(|| Failure::not_found(format!("account {} has no stored file {}", id.payer, id.opened)))?;
        let is_live = status_of(&snapshot, &file)?.is_live();
        let chunks = file.header.chunks();
        let end = first.saturating_add(CHUNKS_PER_PAGE).min(chunks);
        let (mut lines, mut identities, mut mandates) = (Vec::new(), Vec::new(), Vec::new());
        for index in first..end {
            if let Some((stored, own)) = stored_files::chunk(&snapshot, id, index)? {
                mandates.extend(own.iter().cloned().map(IdText));
                let placed = (0..u8::MAX).zip(&stored.chunk.lines);
                lines.extend(placed.map(|(place, line)| line_json(&stored, place, line, is_live)));
                identities.extend(stored_files::identities(&snapshot, id.opened, index)?.into_iter().map(IdentityText));
            }
        }
        Ok(IdentifiedLinePage::new(
            StoredLinePage { lines, next: (end < chunks).then(|| end.to_string()) },
            identities,
            mandates,
        ))
    };
    service.long_read(read).await
}

fn line_json(stored: &Stored, place: u8, line: &Line, is_live: bool) -> StoredLine {
    let (status, payment, failure) = match &stored.progress {
        Progress::Ran { transaction, refused } => {
            let failure = refused.iter().find(|(at, _)| *at == place).map(|(_, failure)| *failure);
            let status = if failure.is_some() { StoredLineStatus::Refused } else { StoredLineStatus::Paid };
            // The chunk's own instruction comes first.
            (status, Some(PaymentId { transaction: *transaction, instruction: place + 1 }), failure)
        }
        _ if is_live => (StoredLineStatus::Pending, None, None),
        _ => (StoredLineStatus::NotRun, None, None),
    };
    StoredLine {
        index: stored.chunk.path.position * CHUNK_LINES as u32 + u32::from(place),
        line: line.into(),
        status,
        payment: payment.map(PaymentText),
        failure: failure.map(Into::into),
    }
}
