//! The third stage of a run: whether the rows that are left may be paid, and what the ledger would refuse on their dates.

use super::PayFile;
use super::decide::Judged;
use super::notes::note_warnings;
use super::read::{Job, Work};
use super::stored::Timing;
use crate::clock::now;
use crate::failure::Failure;
use crate::pay_file::accounts::{Accounts, no_operator};
use crate::pay_file::columns::Fault;
use crate::pay_file::forecast::Forecast;
use crate::pay_file::orders::Order;
use crate::pay_file::other_banks;
use crate::pay_file::outcome::Outcome;
use crate::pay_file::paid::Payments;
use crate::pay_file::payees::check_payees;
use crate::pay_file::sending::Placed;
use crate::pay_file::stored_files::comparing::{Row, Wanted};
use crate::signing_key::SigningKey;
use std::collections::BTreeMap;
use syndic_client::api::families::payout::stored::{StoredFileStatus, StoredLineStatus};
use syndic_client::api::text::RunText;
use syndic_types::account::AccountId;
use syndic_types::families::payout::Mode;
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::Timestamp;

pub(super) struct Planned {
    /// Whether anything may be sent.
    pub(super) verdict: Result<(), Failure>,
    /// The accounts that have to be opened first.
    pub(super) opened: Vec<String>,
    /// The forecast for the rows that will be stored.
    pub(super) later: Forecast,
}

/// The orders that have no outcome yet.
pub(super) fn unsent<'a>(orders: &'a [Order], outcomes: &BTreeMap<usize, Outcome>) -> Vec<Placed<'a>> {
    orders.iter().enumerate().filter(|(place, _)| !outcomes.contains_key(place)).collect()
}

pub(super) async fn plan(job: &Job<'_>, work: &mut Work, judged: &mut Judged) -> Result<Planned, Failure> {
    let (Job { command, client, book, .. }, Work { orders, timing, accounts, warnings, .. }) = (job, work);
    timing.check_dates(&judged.outcomes)?;
    let verdict = match judged.verdict.clone() {
        Ok(()) => command.check_waiting(timing, &job.payments(), orders, &judged.outcomes).await,
        stopped => stopped,
    };
    let to_send = unsent(orders, &judged.outcomes);
    accounts.keep_missing_of(to_send.iter().map(|(_, order)| *order));
    let to_pay: Vec<&Order> = to_send.iter().map(|(_, order)| *order).collect();
    other_banks::check_internal_payees(client, &to_pay).await?;
    let payees = check_payees(&command.payee_check, client, accounts.gateway.as_ref(), &to_pay).await?;
    drop(to_pay);
    command.show(&job.input, payees.stops.iter().cloned());
    warnings.extend(judged.decided.warnings.drain(..).chain(payees.warnings.iter().cloned()));
    let verdict = command.check_faults(&job.faults).and(verdict).and_then(|()| payees.verdict());
    let verdict = verdict.and_then(|()| command.check_operators(accounts, &job.keys));
    let opened = accounts.missing.iter().map(ToString::to_string).collect();
    let later =
        Forecast::of_stored(client, book, accounts, &timing.stored(&to_send), &timing.replaced, job.run.as_str())
            .await?;
    note_warnings(&later.shortfalls);
    warnings.extend(later.shortfalls.iter().cloned());
    Ok(Planned { verdict, opened, later })
}

impl PayFile {
    /// Fails if invalid rows keep the command from paying anything.
    fn check_faults(&self, faults: &[Fault]) -> Result<(), Failure> {
        if faults.is_empty() || self.skip_bad.is_some() {
            return Ok(());
        }
        let mut failure =
            Failure::usage(format!("{}: {} invalid rows; nothing was paid", self.input.file.display(), faults.len()))
                .hint("correct the rows, or add --skip-bad FILE to skip them and write them to FILE");
        failure.findings = self.findings.get().cloned().unwrap_or_default().into();
        failure.code =
            failure.findings.iter().find(|finding| finding.stops()).map(|stop| stop.refusal_code().to_owned());
        Err(failure)
    }

    /// Fails if an account is to be opened and no operator key is named for it. A dry run without any key only looks.
    fn check_operators(&self, accounts: &Accounts, keys: &[SigningKey]) -> Result<(), Failure> {
        let is_named = |code: InstitutionCode| {
            self.operator_key.iter().any(|text| text.split_once('=').is_none_or(|(named, _)| named == code.as_str()))
        };
        match accounts.missing.iter().find(|account| !keys.is_empty() && !is_named(account.institution)) {
            Some(account) => Err(no_operator(*account)),
            None => Ok(()),
        }
    }

    /// For a command that would pay every row now: fails if a row waits in a stored file for a later date, or with other
    /// details. A command that stores rows compares them as it does so.
    async fn check_waiting(
        &self,
        timing: &Timing,
        payments: &Payments<'_>,
        orders: &[Order],
        outcomes: &BTreeMap<usize, Outcome>,
    ) -> Result<(), Failure> {
        // A plain dry run also accepts rows with later dates.
        if timing.stores_any() || (self.dry_run && !self.early) {
            return Ok(());
        }
        let mut pending: BTreeMap<AccountId, BTreeMap<&str, Row<'_>>> = BTreeMap::new();
        for (&place, outcome) in outcomes {
            if let (Outcome::Pending { .. }, Some(order)) = (outcome, orders.get(place)) {
                let row = Row { place, order, due: Timestamp::ZERO, local_day: None };
                pending.entry(order.payer).or_default().insert(order.id.as_str(), row);
            }
        }
        let client = payments.client;
        let run = payments.run;
        let wanted = Wanted { run, mode: Mode::LineByLine, is_for_approval: false, kept: &timing.kept, now: now() };
        for (payer, rows) in pending {
            let mut files = client.directed_files(payer, Some(RunText(run.clone()))).await?;
            files.retain(|file| file.collects == (timing.mode == Mode::Collect));
            for file in files.iter().filter(|file| {
                crate::pay_file::stored_files::may_pay(file) && file.status != StoredFileStatus::Preparing
            }) {
                let lines = client.stored_lines(file.id()).await?;
                for line in lines.iter().filter(|line| line.status == StoredLineStatus::Pending) {
                    if let Some(row) = rows.get(line.line.order.0.as_str()) {
                        wanted.check_row(file, line, row)?;
                    }
                }
            }
        }
        Ok(())
    }
}
