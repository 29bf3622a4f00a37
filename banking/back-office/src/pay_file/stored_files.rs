//! Stored files: payment files whose lines wait in the ledger for approval or for their date.
//!
//! This file shows one. [`comparing`] finds the rows that are stored already, and [`storing`] stores the others.

pub mod comparing;
mod replacing;
pub mod storing;

use crate::assets::AssetBook;
use crate::calendar::local_text;
use crate::failure::parse;
use crate::failure::{Exit, Failure};
use crate::feedback;
use crate::outcomes::word;
use crate::tables::text::{table, text};
use jiff::tz::TimeZone;
use serde::Serialize;
use std::collections::BTreeMap;
use std::time::Duration;
use syndic_client::api::families::approvals::ApprovalStatus;
use syndic_client::api::families::payout::PayoutTotal;
use syndic_client::api::families::payout::stored::{StoredFile, StoredFileStatus, StoredLine, StoredLineStatus};
use syndic_client::api::number::Whole;
use syndic_client::api::text::{AccountText, PaymentText};
use syndic_client::client::Client;
use syndic_client::outbound::Delivery;
use syndic_client::tasks::chunk_roots;
use syndic_rules::exceptions::approval_command;
use syndic_types::families::approvals::{self, Reference};
use syndic_types::families::payout::{CHUNK_LINES, chunk_leaf};
use syndic_types::families::payout::{Header, Line, PayoutId};
use syndic_types::hash::Digest;
use syndic_types::identity::Identity;
use syndic_types::instruction::Instruction;
use syndic_types::instruction::{Actor, PaymentId};
use syndic_types::numbers::Timestamp;
use syndic_types::receipt_tree::receipts_root;
use syndic_types::signature::PublicKey;

/// A stored file as the commands show it.
#[derive(Debug, Clone, Serialize)]
pub struct FileSummary {
    file: PaymentText,
    payer: AccountText,
    run: String,
    status: StoredFileStatus,
    count: u32,
    totals: Vec<PayoutTotal>,
    all_or_nothing: bool,
    /// Absent if it is paid as soon as it is approved.
    #[serde(skip_serializing_if = "Option::is_none")]
    due: Option<Whole>,
    valid_until: Whole,
    paid: u32,
    refused: u32,
    /// While it awaits approval: the reference under which `pay-file` submits it.
    #[serde(skip_serializing_if = "Option::is_none")]
    approval_reference: Option<String>,
    /// Why it cannot run now.
    #[serde(skip_serializing_if = "Option::is_none")]
    blocked: Option<String>,
    #[serde(skip)]
    totals_text: String,
    #[serde(skip)]
    due_text: String,
}

impl FileSummary {
    pub fn of(file: &StoredFile, book: &AssetBook, zone: &TimeZone) -> Self {
        let header = &file.header;
        let run = header.run.0.as_str();
        let due = Some(header.from).filter(|from| from.0 > 0);
        let totals: Vec<String> =
            header.totals.iter().map(|total| book.text(total.amount.0, total.asset.0.as_str())).collect();
        Self {
            file: file.payout.clone(),
            payer: header.payer.clone(),
            run: run.to_owned(),
            status: file.status,
            count: header.count,
            totals: header.totals.clone(),
            all_or_nothing: header.all_or_nothing,
            due,
            valid_until: header.until,
            paid: file.paid,
            refused: file.refused,
            approval_reference: (file.status == StoredFileStatus::AwaitingApproval)
                .then(|| approval_reference(run, file.id())),
            blocked: file.blocked.as_ref().map(|refusal| refusal.message.clone()),
            totals_text: totals.join(" and "),
            due_text: due.map_or_else(|| "on approval".to_owned(), |due| local_text(Timestamp::new(due.0), zone)),
        }
    }

    pub fn status(&self) -> String {
        word(&self.status).replace('-', " ")
    }

    /// Its row in a [`list`].
    fn row(&self) -> [String; 8] {
        [
            self.due_text.clone(),
            self.run.clone(),
            self.status(),
            self.count.to_string(),
            self.totals_text.clone(),
            self.paid.to_string(),
            self.refused.to_string(),
            self.file.0.to_string(),
        ]
    }

    /// Its description, with the command that approves it.
    pub fn text(&self) -> String {
        let Some(reference) = &self.approval_reference else { return self.description() };
        let approve = approval_command("approve", Actor::Account(self.payer.0), reference);
        format!("{}\n  each approver runs: {approve} --key FILE", self.description())
    }

    /// A few lines for people.
    pub fn description(&self) -> String {
        let mode = if self.all_or_nothing { ", all or nothing" } else { "" };
        let mut lines = vec![
            format!("stored file {} of {}: {}", self.file.0, self.payer.0, self.status()),
            format!(
                "  run {}: {} payments, {} in total{mode}, due {}",
                self.run, self.count, self.totals_text, self.due_text
            ),
        ];
        if self.paid > 0 || self.refused > 0 {
            lines.push(format!("  {} paid, {} refused", self.paid, self.refused));
        }
        lines.extend(self.blocked.iter().map(|reason| format!("  it cannot run now: {reason}")));
        lines.join("\n")
    }
}

/// A table of files.
pub fn list(files: &[FileSummary]) -> String {
    let mut rows = table(["due", "run", "status", "payments", "total", "paid", "refused", "file"]);
    for file in files {
        rows.add_row(file.row());
    }
    text(&rows)
}

/// The reference of a file's approval request. It follows from the file, so an interrupted command submits no second request.
pub(crate) fn approval_reference(run: &str, file: PayoutId) -> String {
    let start: String = file.opened.to_string().chars().take(8).collect();
    // A command line would take a leading hyphen for an option.
    format!("{}.{start}", run.trim_start_matches(['-', ' ']))
}

/// The command that cancels a file, without its keys.
pub fn cancel_command(file: PayoutId) -> String {
    format!("syndic scheduled cancel {} --payer {}", file.opened, file.payer)
}

/// The leaves of a header's Merkle tree. There is an identity for each line, or for none.
fn leaves_of(header: &Header, lines: &[Line], identities: &[Identity]) -> Vec<Digest> {
    let roots = chunk_roots(&header.salt, lines, Line::clone).into_iter();
    let of_chunks = identities.chunks(CHUNK_LINES).chain(std::iter::repeat(&[][..]));
    roots.zip(of_chunks).map(|(root, own)| chunk_leaf(root, own)).collect()
}

/// Whether these are exactly the lines that a header commits to.
fn are_lines_of(header: &Header, lines: &[Line], identities: &[Identity]) -> bool {
    lines.len() == header.count as usize && receipts_root(&leaves_of(header, lines, identities)) == header.root
}

/// All lines of a file, checked against the Merkle root of its header.
pub async fn checked_lines(client: &Client, file: PayoutId, header: &Header) -> Result<Vec<StoredLine>, Failure> {
    let page = client.identified_lines(file).await?;
    let (stored, identities) = (page.lines, Vec::from_iter(page.identities.iter().map(|identity| identity.0)));
    let lines: Vec<Line> = stored.iter().map(|each| Line::from(&each.line)).collect();
    if are_lines_of(header, &lines, &identities) {
        return Ok(stored);
    }
    if lines.len() < header.count as usize {
        let error = format!("the node has only {} of the {} lines of file {}", lines.len(), header.count, file.opened);
        return Err(Failure::usage(error).hint("if `syndic pay-file` was interrupted, run it again to store the rest"));
    }
    let error = format!("the lines that the node gave for file {} do not match its Merkle root", file.opened);
    Err(Failure::new(Exit::Unreachable, error).hint("do not rely on this node: choose another with --node"))
}

/// The present states of the lines that a private ledger has paid to other banks.
pub async fn deliveries(client: &Client, lines: &[StoredLine]) -> Result<Vec<Delivery>, Failure> {
    let paid = || lines.iter().filter(|line| line.status == StoredLineStatus::Paid);
    if paid().next().is_none() {
        return Ok(Vec::new());
    }
    let Some(gateway) = client.gateway().await? else { return Ok(Vec::new()) };
    let mut deliveries = Vec::new();
    for StoredLine { line, payment, .. } in paid().filter(|own| gateway.is_proxy(own.line.payee.0)) {
        let unnamed = || Failure::new(Exit::Unreachable, "the node does not name the payment of a paid line");
        deliveries.push(Delivery::new(payment.as_ref().ok_or_else(unnamed)?.0.into(), line.payee.0));
    }
    client.await_deliveries(&mut deliveries, Duration::ZERO).await;
    Ok(deliveries)
}

/// Says what the number of paid lines means on a private ledger.
pub async fn note_paid(client: &Client, files: &[FileSummary]) -> Result<(), Failure> {
    if files.iter().any(|file| file.paid > 0) && client.gateway().await?.is_some() {
        feedback::note(
            "note:  `paid` counts debited lines; one to another bank may be pending or returned, which `show --lines` tells",
        );
    }
    Ok(())
}

/// A table of a file's lines. One to another bank has the state of its delivery.
pub fn lines_text(lines: &[StoredLine], deliveries: &[Delivery], book: &AssetBook) -> String {
    let deliveries: BTreeMap<PaymentId, String> =
        deliveries.iter().map(|delivery| (delivery.payment.0.instruction, delivery.to_string())).collect();
    let mut rows = table(["order", "payee", "amount", "end-to-end id", "remittance", "status"]);
    for StoredLine { line, status, payment, failure, .. } in lines {
        let status = match status {
            StoredLineStatus::Pending => "pending",
            StoredLineStatus::Paid => {
                payment.as_ref().and_then(|id| deliveries.get(&id.0)).map_or("paid", String::as_str)
            }
            StoredLineStatus::Refused => "refused",
            StoredLineStatus::NotRun => "not run",
        };
        rows.add_row([
            line.order.0.to_string(),
            line.payee.0.to_string(),
            book.text(line.amount.0, line.asset.0.as_str()),
            line.end_to_end_id.as_ref().map(|id| id.0.to_string()).unwrap_or_default(),
            line.remittance.as_ref().map(|words| words.0.to_string()).unwrap_or_default(),
            failure.as_ref().map_or_else(|| status.to_owned(), |failure| format!("{status}: {}", failure.message())),
        ]);
    }
    text(&rows)
}

/// The instruction that ends a file's open approval request, so that the approvers are no longer asked for it.
pub async fn rejection(client: &Client, file: &StoredFile, by: PublicKey) -> Result<Option<Instruction>, Failure> {
    let owner = Actor::Account(file.header.payer.0);
    let reference: Reference = parse("reference", &approval_reference(file.header.run.0.as_str(), file.id()))?;
    let is_open = match client.approval(owner, &reference).await {
        Ok(request) => matches!(request.status, ApprovalStatus::Pending | ApprovalStatus::Approved),
        Err(error) if error.problem().is_some_and(|problem| problem.status == 404) => false,
        Err(error) => return Err(error.into()),
    };
    Ok(is_open.then(|| approvals::Instruction::Reject { owner, reference, by }.into()))
}
