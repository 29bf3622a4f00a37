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
use syndic_client::api::families::payout::stored::{
    DirectedFile, StoredFile, StoredFileStatus, StoredLine, StoredLineStatus,
};
use syndic_client::api::number::Whole;
use syndic_client::api::text::{AccountText, PaymentText};
use syndic_client::client::Client;
use syndic_client::outbound::Delivery;
use syndic_client::tasks::chunk_roots;
use syndic_rules::exceptions::{approval_command, is_unapproved};
use syndic_types::families::approvals::{self, Reference};
use syndic_types::families::payout::{CHUNK_LINES, Header, Line, MandateReference, PayoutId, chunk_leaf, debits_root};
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
    /// Whether its lines are direct debits, which `payer` collects.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    collects: bool,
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
    is_unapproved: bool,
    #[serde(skip)]
    totals_text: String,
    #[serde(skip)]
    due_text: String,
}

impl FileSummary {
    pub fn of(file: &DirectedFile, book: &AssetBook, zone: &TimeZone) -> Self {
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
            collects: file.collects,
            due,
            valid_until: header.until,
            paid: file.paid,
            refused: file.refused,
            approval_reference: (file.status == StoredFileStatus::AwaitingApproval)
                .then(|| approval_reference(run, file.id())),
            blocked: file.blocked.as_ref().map(|refusal| refusal.message.clone()),
            is_unapproved: is_unapproved(file),
            totals_text: totals.join(" and "),
            due_text: due.map_or_else(|| "on approval".to_owned(), |due| local_text(Timestamp::new(due.0), zone)),
        }
    }

    pub fn status(&self) -> String {
        if self.is_unapproved { "not approved".to_owned() } else { word(&self.status).replace('-', " ") }
    }

    /// Its row in a [`list`].
    fn row(&self) -> [String; 8] {
        [
            self.due_text.clone(),
            self.run.clone(),
            self.status(),
            format!("{}{}", self.count, if self.collects { " direct debits" } else { "" }),
            self.totals_text.clone(),
            self.paid.to_string(),
            self.refused.to_string(),
            self.file.0.to_string(),
        ]
    }

    /// Its description, with the command that approves or removes it.
    pub fn text(&self) -> String {
        if self.is_unapproved {
            let cancel = cancel_command(PayoutId { payer: self.payer.0, opened: self.file.0 });
            return format!(
                "{}\n  it pays nothing and replaces nothing; remove it with: {cancel} --key FILE",
                self.description()
            );
        }
        let Some(reference) = &self.approval_reference else { return self.description() };
        let approve = approval_command("approve", Actor::Account(self.payer.0), reference);
        format!("{}\n  each approver runs: {approve} --key FILE", self.description())
    }

    /// A few lines for people.
    pub fn description(&self) -> String {
        let mode = if self.all_or_nothing { ", all or nothing" } else { "" };
        let kind = if self.collects { "direct debits" } else { "payments" };
        let kind = if self.collects && self.count == 1 { "direct debit" } else { kind };
        let mut lines = vec![
            format!("stored file {} of {}: {}", self.file.0, self.payer.0, self.status()),
            format!(
                "  run {}: {} {kind}, {} in total{mode}, due {}",
                self.run, self.count, self.totals_text, self.due_text
            ),
        ];
        if self.paid > 0 || self.refused > 0 {
            lines.push(format!("  {} paid, {} refused", self.paid, self.refused));
        }
        let cause = if self.is_unapproved { "" } else { "it cannot run now: " };
        lines.extend(self.blocked.iter().map(|reason| format!("  {cause}{reason}")));
        lines.join("\n")
    }
}

/// Whether a file is live, and no request to approve it has ended.
pub(crate) fn may_pay(file: &StoredFile) -> bool {
    file.status.is_live() && !is_unapproved(file)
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

/// All that the Merkle root of a header covers. Each line has a mandate or none has, and the same holds for identities.
pub(crate) struct Content {
    lines: Vec<Line>,
    mandates: Vec<MandateReference>,
    identities: Vec<Identity>,
}

/// The items of each chunk, without end.
fn by_chunk<T>(items: &[T]) -> impl Iterator<Item = &[T]> {
    items.chunks(CHUNK_LINES).chain(std::iter::repeat(&[][..]))
}

impl Content {
    fn leaves(&self, salt: &[u8; 16]) -> Vec<Digest> {
        let roots = chunk_roots(salt, &self.lines, Line::clone).into_iter().zip(by_chunk(&self.mandates));
        roots
            .zip(by_chunk(&self.identities))
            .map(|((root, mandates), own)| chunk_leaf(debits_root(root, mandates), own))
            .collect()
    }

    /// Whether a header commits to exactly this.
    fn is_of(&self, header: &Header) -> bool {
        self.lines.len() == header.count as usize && receipts_root(&self.leaves(&header.salt)) == header.root
    }
}

/// All lines of a file, checked against the Merkle root of its header.
pub async fn checked_lines(client: &Client, file: PayoutId, header: &Header) -> Result<Vec<StoredLine>, Failure> {
    let page = client.identified_lines(file).await?;
    let content = Content {
        lines: page.lines.iter().map(|each| Line::from(&each.line)).collect(),
        mandates: page.mandates.into_iter().map(|mandate| mandate.0).collect(),
        identities: page.identities.iter().map(|identity| identity.0).collect(),
    };
    let (stored, lines) = (page.lines, &content.lines);
    if content.is_of(header) {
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
pub fn lines_text(owner: Actor, lines: &[StoredLine], deliveries: &[Delivery], book: &AssetBook) -> String {
    let deliveries: BTreeMap<PaymentId, String> =
        deliveries.iter().map(|delivery| (delivery.payment.0.instruction, delivery.to_string())).collect();
    let collects = lines.iter().any(|each| Actor::Account(each.line.payer.0) != owner);
    let mut rows =
        table(["order", if collects { "debtor" } else { "payee" }, "amount", "end-to-end id", "remittance", "status"]);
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
            match collects {
                true if Actor::Account(line.payee.0) != owner => format!("{}, for {}", line.payer.0, line.payee.0),
                true => line.payer.0.to_string(),
                false => line.payee.0.to_string(),
            },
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
