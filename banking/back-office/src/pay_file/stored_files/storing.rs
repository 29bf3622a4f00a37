//! Storing rows in the ledger: prepare a file, store its chunks, and release it or submit its release for approval.
//!
//! - every check comes before the first transaction;
//! - a file authorises nothing until it is released, and a repeated command continues after the last step that was done;
//! - each line keeps its order key, so it is paid at most once, by whichever file or transfer.

use super::comparing::{Division, Group, Row, Wanted, check_mandates};
use super::replacing::{cancellation, is_released};
use super::{FileSummary, approval_reference, by_chunk, cancel_command};
use crate::approvals;
use crate::approvals::{LIFETIME_DEFAULT, Request};
use crate::assets::AssetBook;
use crate::calendar::local_text;
use crate::failure::parse;
use crate::failure::{Exit, Failure};
use crate::feedback;
use crate::feedback::Progress;
use crate::pay_file::outcome::Outcome;
use crate::pay_file::routes::publish;
use crate::sending::{send, send_all, unless_done};
use crate::signing_key::{SigningKey, random};
use futures::{StreamExt, TryStreamExt, stream};
use jiff::tz::TimeZone;
use std::collections::BTreeMap;
use std::time::Duration;
use syndic_client::api::families::payout::stored::{DirectedFile, StoredFile, StoredFileStatus};
use syndic_client::api::text::RunText;
use syndic_client::client::Client;
use syndic_client::tasks::payout_totals;
use syndic_types::account::{AccountId, KeySet};
use syndic_types::calendar::DAY;
use syndic_types::codec::List;
use syndic_types::families::payout::{
    CHUNK_LINES, FileChunk, Header, Instruction, Mode, PayoutId, TOTALS_MAX, stored_lines_max,
};
use syndic_types::instruction::{Actor, Instruction as AnyInstruction, PaymentId};
use syndic_types::numbers::Timestamp;
use syndic_types::receipt_tree::{ReceiptPath, receipts_root};
use syndic_types::signature::{PublicKey, SecretKey};

/// How many questions or transactions are on their way at once.
const AT_ONCE: usize = 32;
/// For how long after its date a file can still be approved and run, in milliseconds.
const LATE_MAX: u64 = 7 * DAY;

/// Everything that storing needs.
pub struct Storer<'a> {
    pub client: &'a Client,
    pub book: &'a AssetBook,
    pub wanted: Wanted<'a>,
    pub zone: &'a TimeZone,
    pub keys: &'a [SigningKey],
    /// The keys of the payers.
    pub payers: &'a BTreeMap<AccountId, KeySet>,
    /// How long one transaction may take.
    pub patience: Duration,
    /// The waiting files that the rows replace.
    pub replaced: &'a [PaymentId],
    /// Whether to make the checks only.
    pub is_dry_run: bool,
}

/// The files that have some of the rows, and the outcomes of those rows by their places.
#[derive(Debug, Default)]
pub struct Stored {
    pub files: Vec<FileSummary>,
    pub outcomes: BTreeMap<usize, Outcome>,
}

/// A file that has passed the checks.
struct Job<'a> {
    group: &'a Group<'a>,
    header: Header,
    /// The key that prepares it, and submits it for approval.
    preparer: SigningKey,
    /// The given keys that are the payer's own.
    own: Vec<SigningKey>,
    /// The scheduled files that are cancelled in the transaction that releases it.
    replaces: Vec<StoredFile>,
}

impl Storer<'_> {
    /// Stores the rows that have to wait. Those without an outcome are due now.
    pub async fn store(&self, rows: &BTreeMap<AccountId, Vec<Row<'_>>>) -> Result<Stored, Failure> {
        let asking = stream::iter(rows).map(|(payer, rows)| self.divide(*payer, rows));
        let divisions: Vec<Division<'_>> = asking.buffered(AT_ONCE).try_collect().await?;
        let parameters = self.client.parameters().await?;
        let mut jobs = Vec::new();
        let mut stored = Stored::default();
        let latest = self.wanted.now.saturating_add(approvals::horizon(parameters.order_retention.0));
        for division in &divisions {
            division.warnings.iter().for_each(|warning| feedback::note(format_args!("warning: {warning}")));
            stored.outcomes.extend(division.paid.iter().cloned());
            for group in &division.groups {
                if let Some(Row { order, .. }) = group.rows.iter().find(|row| row.order.is_deposit()) {
                    return Err(Failure::usage(format!(
                        "order {}: a stored file cannot pay {}, which is in its bank's own books; nothing was paid or stored",
                        order.id, order.payee
                    ))
                    .hint("put such rows into a file of their own, and pay it on its date with the payer's keys"));
                }
                let header = match &group.found {
                    Some(file) => self.wanted.header_of(file)?,
                    None => self.header(group, stored_lines_max(parameters.state_entries_max.0), latest)?,
                };
                if !self.is_dry_run || (!self.keys.is_empty() && self.payers.contains_key(&group.payer)) {
                    let (preparer, own) = self.signers(group.payer).await?;
                    jobs.push(Job { group, header, preparer, own, replaces: Vec::new() });
                }
            }
        }
        let mut cancelled_first = Vec::new();
        for old in self.files_to_replace(rows).await? {
            let payer = old.header.payer.0;
            let is_scheduled = |job: &Job<'_>| job.group.found.as_ref().is_some_and(is_released);
            let unchanged =
                jobs.iter().filter(|job| job.group.payer == payer && is_scheduled(job)).map(|job| job.group.rows.len());
            let rest = rows.get(&payer).map_or(0, Vec::len).saturating_sub(unchanged.sum());
            let is_whole =
                |job: &&mut Job<'_>| job.group.payer == payer && !is_scheduled(job) && job.group.rows.len() == rest;
            match jobs.iter_mut().find(is_whole).filter(|_| self.can_swap(&old)) {
                Some(job) => {
                    if self.wanted.is_for_approval {
                        feedback::note(
                            "note:  that file stays scheduled, and is paid unless this one is approved before its date",
                        );
                    }
                    job.replaces.push(old);
                }
                None => cancelled_first.push(old),
            }
        }
        if self.is_dry_run {
            let waiting = divisions.iter().flat_map(|division| &division.groups).filter(|group| group.found.is_some());
            let pending = |row: &Row<'_>| (row.place, Outcome::Pending { detail: "in a stored file".to_owned() });
            stored.outcomes.extend(waiting.flat_map(|group| &group.rows).map(pending));
            return Ok(stored);
        }
        for old in &cancelled_first {
            self.cancel_replaced(old).await?;
        }
        let progress = Progress::start(jobs.iter().map(|job| job.group.rows.len() as u64).sum(), "orders stored");
        let chunks_at_once = (AT_ONCE / jobs.len().max(1)).max(2);
        let storing = stream::iter(&jobs).map(|job| self.complete(job, chunks_at_once, &progress));
        let files: Result<Vec<DirectedFile>, Failure> = storing.buffered(AT_ONCE).try_collect().await;
        progress.finish();
        for (job, file) in jobs.iter().zip(files.map_err(interrupted)?) {
            let summary = FileSummary::of(&file, self.book, self.zone);
            let detail = format!("in stored file {}, due {}: {}", file.payout.0, summary.due_text, summary.status());
            let pending = |row: &Row<'_>| (row.place, Outcome::Pending { detail: detail.clone() });
            stored.outcomes.extend(job.group.rows.iter().map(pending));
            stored.files.push(summary);
        }
        Ok(stored)
    }

    pub(super) fn collects(&self) -> bool {
        self.wanted.mode == Mode::Collect
    }

    async fn divide<'a>(&self, payer: AccountId, rows: &[Row<'a>]) -> Result<Division<'a>, Failure> {
        let all = self.client.directed_files(payer, Some(RunText(self.wanted.run.clone()))).await?.into_iter();
        let files: Vec<StoredFile> = all.filter(|own| own.collects == self.collects()).map(|own| own.file).collect();
        let mut live = Vec::new();
        let is_wanted = |file: &&StoredFile| {
            super::may_pay(file)
                && !self.replaced.contains(&file.payout.0)
                && !syndic_rules::exceptions::is_abandoned(file, &files)
        };
        for file in files.iter().filter(is_wanted).cloned() {
            let mut lines = Vec::new();
            if file.status != StoredFileStatus::Preparing {
                let page = self.client.identified_lines(file.id()).await?;
                check_mandates(&file, &page, rows)?;
                lines = page.lines;
            }
            live.push((file, lines));
        }
        self.wanted.divide(payer, rows, &live)
    }

    /// The header of a new file, unless it exceeds a limit of the ledger.
    fn header(&self, group: &Group<'_>, lines_max: u32, latest: Timestamp) -> Result<Header, Failure> {
        let payer = group.payer;
        let from = group.due;
        let refused = |reason: String| Failure::usage(format!("{reason}; nothing was paid or stored"));
        let count = u32::try_from(group.rows.len()).unwrap_or(u32::MAX);
        if count > lines_max {
            return Err(refused(format!(
                "{payer} has {count} orders for one date, but a stored file has at most {lines_max}"
            ))
            .hint("split the rows into several files, each with a run of its own"));
        }
        if from >= latest {
            let due = local_text(from, self.zone);
            let latest = local_text(latest, self.zone);
            return Err(refused(format!(
                "orders of {payer} are due {due}, but the ledger takes dates before {latest}"
            ))
            .hint("check the date, or schedule those rows closer to it"));
        }
        let too_much = || {
            refused(format!("the orders of {payer} have more than {TOTALS_MAX} assets, or too large a total"))
                .hint("split the rows into several files, each with a run of its own")
        };
        let until = match from == Timestamp::ZERO {
            true => self.wanted.now.saturating_add(LIFETIME_DEFAULT),
            false => from.saturating_add(LATE_MAX),
        };
        let Wanted { run, mode, .. } = self.wanted;
        let (salt, content) = (random()?, self.wanted.content(&group.rows));
        let totals = payout_totals(content.lines.iter().map(|line| (line.asset, line.amount))).ok_or_else(too_much)?;
        let root = receipts_root(&content.leaves(&salt));
        Ok(Header { payer, run: run.clone(), root, salt, count, totals, from, until: until.min(latest), mode })
    }

    /// The key that prepares a payer's files, and the given keys that are its own.
    pub(super) async fn signers(&self, payer: AccountId) -> Result<(SigningKey, Vec<SigningKey>), Failure> {
        let set = self.payers.get(&payer);
        let is_own = |key: &&SigningKey| set.is_some_and(|set| set.keys.iter().any(|known| known.key == key.public()));
        let own: Vec<SigningKey> = self.keys.iter().filter(is_own).cloned().collect();
        let public: Vec<PublicKey> = own.iter().map(SigningKey::public).collect();
        if !self.wanted.is_for_approval && !set.is_some_and(|set| set.is_met_by(&public)) {
            let error = format!("only the own keys of {payer} can schedule its payments; nothing was paid or stored");
            return Err(Failure::usage(error).hint("add --for-approval, so that those keys approve the file"));
        }
        let preparer = match own.first() {
            Some(key) => Some(key.clone()),
            None => approvals::key_of(self.client, Actor::Account(payer), self.keys).await?,
        };
        Ok((preparer.ok_or_else(|| approvals::no_key_of(Actor::Account(payer)))?, own))
    }

    /// Takes the steps that a file still needs, and gives it as it is then.
    async fn complete(
        &self,
        job: &Job<'_>,
        chunks_at_once: usize,
        progress: &Progress,
    ) -> Result<DirectedFile, Failure> {
        let (id, status) = match &job.group.found {
            Some(file) => (file.id(), file.status),
            None => {
                let prepare = Instruction::Prepare { header: job.header.clone(), by: job.preparer.public() };
                let keys = std::slice::from_ref(&job.preparer);
                let orders = job.group.rows.iter().map(|row| row.order);
                let index = publish(self.client, (job.group.payer, keys), orders, self.patience).await?;
                let sent = send_all(self.client, keys, [vec![prepare.into()], index].concat(), self.patience).await?;
                (
                    PayoutId { payer: job.group.payer, opened: parse("transaction", &sent.id)? },
                    StoredFileStatus::Preparing,
                )
            }
        };
        if status == StoredFileStatus::Preparing {
            self.upload(job, id, chunks_at_once, progress).await?;
        }
        if matches!(status, StoredFileStatus::Preparing | StoredFileStatus::AwaitingApproval) {
            self.release(job, id).await?;
        }
        let missing = || Failure::new(Exit::Unknown, format!("the node does not list stored file {}", id.opened));
        self.client.directed_file(id).await?.ok_or_else(missing)
    }

    async fn upload(&self, job: &Job<'_>, id: PayoutId, at_once: usize, progress: &Progress) -> Result<(), Failure> {
        let content = self.wanted.content(&job.group.rows);
        let paths = ReceiptPath::all(&content.leaves(&job.header.salt));
        let extras = by_chunk(&content.mandates).zip(by_chunk(&content.identities));
        let mut chunks = Vec::new();
        for ((path, lines), (mandates, identities)) in
            paths.into_iter().zip(content.lines.chunks(CHUNK_LINES)).zip(extras)
        {
            let chunk = FileChunk { payout: id, path, lines: List::try_from(lines.to_vec()).map_err(Failure::usage)? };
            let identities = List::try_from(identities.to_vec()).map_err(Failure::usage)?;
            let mandates = List::try_from(mandates.to_vec()).map_err(Failure::usage)?;
            let store = match self.collects() {
                true => Instruction::StoreDebits { chunk, mandates, identities },
                false => Instruction::storing(chunk, identities),
            };
            chunks.push((lines.len() as u64, store));
        }
        // The Merkle proof authorises a chunk, so a hardware key need not sign each one.
        let courier = [SigningKey::from(SecretKey::from_seed(&random()?))];
        let sending = stream::iter(chunks).map(|chunk| self.store_chunk(&courier, chunk, progress));
        sending.buffer_unordered(at_once).try_collect::<Vec<()>>().await.map(drop)
    }

    async fn store_chunk(
        &self,
        courier: &[SigningKey],
        (count, store): (u64, Instruction),
        progress: &Progress,
    ) -> Result<(), Failure> {
        let sent = send(self.client, courier, store.into(), self.patience).await;
        progress.advance(count);
        unless_done(sent.map(drop), "payout_chunk_stored")
    }

    async fn release(&self, job: &Job<'_>, id: PayoutId) -> Result<(), Failure> {
        let release: AnyInstruction = Instruction::Release { payout: id, header: job.header.clone() }.into();
        let instructions: Vec<AnyInstruction> = job.replaces.iter().flat_map(cancellation).chain([release]).collect();
        // Once the old file has begun to run, its replacement must not.
        let until =
            job.replaces.iter().map(|old| Timestamp::new(old.header.from.0)).fold(job.header.until, Timestamp::min);
        if !job.replaces.iter().all(|old| self.can_swap(old)) {
            return Err(Failure::usage("the file to replace is about to run"));
        }
        if !self.wanted.is_for_approval {
            return unless_done(
                send_all(self.client, &job.own, instructions, self.patience).await.map(drop),
                "payout_released",
            );
        }
        let name = (Actor::Account(id.payer), parse("reference", &approval_reference(self.wanted.run.as_str(), id))?);
        let request = Request::new(name, &instructions, until, job.preparer.clone())?;
        request.submit(self.client, self.patience).await.map(drop).map_err(|failure| match failure.code.as_deref() {
            Some(code) if code.starts_with("approval_") => {
                let hint =
                    format!("cancel the file with `{} --key FILE`, and run the command again", cancel_command(id));
                failure.hint(hint)
            }
            _ => failure,
        })
    }
}

/// A failure of one step, after which others may have been done.
fn interrupted(failure: Failure) -> Failure {
    let cause = failure.error.trim_end_matches("; nothing was sent");
    let error = format!("storing the rows stopped: {cause}; rows that are due now were not paid");
    let is_of_request = failure.code.as_deref().is_some_and(|code| code.starts_with("approval_"));
    let again = "once the cause is fixed, run the same command again, which stores no row twice; `syndic scheduled list \
                 ACCOUNT` shows the files that are stored";
    let hint = failure.hint.clone().filter(|_| is_of_request).unwrap_or_else(|| again.to_owned());
    Failure { error, hint: Some(hint), ..failure }
}
