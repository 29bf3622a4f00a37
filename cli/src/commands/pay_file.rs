//! `syndic pay-file`: its options, its questions and its answer. The back office runs the file.

use crate::context::GlobalArguments;
use crate::options::{CalendarOptions, ColumnOptions, FileOptions, Options, Parsed, PayeeCheckOptions};
use crate::signing::key_file;
use crate::terminal::output;
use clap::Args;
use jiff::tz::TimeZone;
use serde::Serialize;
use std::io::IsTerminal;
use std::path::PathBuf;
use std::sync::OnceLock;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::calendar;
use syndic_back_office::failure::{Failure, Report};
use syndic_back_office::pay_file::input::Reading;
use syndic_back_office::pay_file::orders::Execution;
use syndic_back_office::pay_file::questions::Question;
use syndic_back_office::pay_file::report::Summary;
pub(crate) use syndic_back_office::pay_file::run::Purpose;
use syndic_back_office::pay_file::run::rejection::Rejection;
use syndic_back_office::pay_file::run::stored::{StoredArguments, execution};
use syndic_back_office::pay_file::run::{self, Clerk, Finished};
use syndic_back_office::signing_key::SigningKey;
use syndic_types::instruction::PaymentId;

pub(crate) type PayFile = Parsed<PayFileOptions>;

/// Pay the orders in a payment file, each exactly once
#[derive(Debug, Args)]
pub(crate) struct PayFileOptions {
    #[command(flatten)]
    input: Parsed<FileOptions>,
    /// Label of the payment run, such as 2026-11. The label and each order id form an idempotency key, so repeating a
    /// run never pays an order twice [default for ISO 20022: the message id; for a declared source: its name and period]
    #[arg(long, value_name = "LABEL")]
    run: Option<String>,
    /// Key file that signs for the payers (for direct debits, the creditors), or a restricted key of theirs; repeat for several keys
    #[arg(long, visible_alias = "key", env = "SYNDIC_KEY", value_name = "FILE", value_delimiter = ',')]
    payer_key: Vec<PathBuf>,
    /// Directory whose *.key files sign for payers
    #[arg(long, value_name = "DIRECTORY")]
    key_directory: Option<PathBuf>,
    /// Validate the file and show which orders would be paid or refused, without paying
    #[arg(long)]
    dry_run: bool,
    /// Skip invalid rows and write them, with the reasons, to this file for correction
    #[arg(long, value_name = "FILE")]
    skip_bad: Option<PathBuf>,
    /// Open missing accounts. This includes mistyped ones, so review the list with --dry-run first
    #[arg(long)]
    open_accounts: bool,
    /// Operator key for opening accounts at an institution; repeat for several institutions
    #[arg(long, value_name = "CODE=FILE")]
    operator_key: Vec<String>,
    /// Result file with the outcome of each order [default: FILE.RUN.result.csv]
    #[arg(long, value_name = "FILE")]
    result: Option<PathBuf>,
    #[command(flatten)]
    columns: Parsed<ColumnOptions>,
    /// Continue even if rows were edited after they were sent; completed payments are not changed
    #[arg(long)]
    accept_changes: bool,
    /// File with your answer for each row in question, such as `same` or `pay`. A stopped command writes it for you to fill in
    #[arg(long, value_name = "FILE")]
    decisions: Option<PathBuf>,
    /// Pay or store the rows of a cancelled or rejected file again, although they are unchanged
    #[arg(long)]
    revive: bool,
    /// Take the rows that match payments under another id or run for those payments, record that, and pay the others
    #[arg(long)]
    only_new: bool,
    /// Pay orders even if they look like earlier payments or have mangled ids, or if the node cannot check that
    #[arg(long)]
    allow_similar: bool,
    /// For payees that are sealed, if the layout has no `secret`: the account's secret, which blinds invoices and ids
    #[arg(long, env = "SYNDIC_IDENTITY_SECRET", hide_env_values = true, value_name = "TEXT")]
    identity_secret: Option<String>,
    /// Pay every order or none. The file must have one payer; needs protocol 3
    #[arg(long, conflicts_with = "skip_bad")]
    all_or_nothing: bool,
    /// Pay now although the file requests a later date
    #[arg(long)]
    early: bool,
    /// Write the outcomes as a pain.002 status report [default for ISO 20022: FILE.RUN.pain.002.xml]
    #[arg(long, visible_alias = "pain002", value_name = "FILE")]
    status_report: Option<PathBuf>,
    /// Maximum number of orders in flight [default: 2000, and 20000 for the lines of payouts]
    #[arg(long, value_name = "COUNT", value_parser = clap::value_parser!(u32).range(1..=100_000))]
    in_flight: Option<u32>,
    /// Give up after this many seconds without progress; the command can safely be run again
    #[arg(long, value_name = "SECONDS", default_value_t = 120)]
    timeout: u64,
    #[command(flatten)]
    payee_check: Parsed<PayeeCheckOptions>,
    #[command(flatten)]
    stored: Parsed<StoredOptions>,
}

impl Options for PayFileOptions {
    type Settings = run::PayFile;

    fn settings(self) -> run::PayFile {
        run::PayFile {
            input: self.input.0,
            run: self.run,
            payer_key: self.payer_key,
            key_directory: self.key_directory,
            dry_run: self.dry_run,
            skip_bad: self.skip_bad,
            open_accounts: self.open_accounts,
            operator_key: self.operator_key,
            result: self.result,
            columns: self.columns.0,
            accept_changes: self.accept_changes,
            decisions: self.decisions,
            revive: self.revive,
            only_new: self.only_new,
            allow_similar: self.allow_similar,
            identity_secret: self.identity_secret,
            all_or_nothing: self.all_or_nothing,
            early: self.early,
            status_report: self.status_report,
            in_flight: self.in_flight,
            timeout: self.timeout,
            payee_check: self.payee_check.0,
            rejection: Rejection::default(),
            stored: self.stored.0,
            findings: OnceLock::new(),
            clerk: &Terminal,
        }
    }
}

/// The options for approval and for future dates.
#[derive(Debug, Args)]
struct StoredOptions {
    /// Pay nothing, but store the file for `syndic approval approve`. One key of the payer, or a restricted key that may
    /// transfer, is enough. For a declared source, it implies --schedule. Needs protocol 4, and 6 for direct debits
    #[arg(long)]
    for_approval: bool,
    /// Store rows with a later execution date, which the nodes then pay on that date. Needs protocol 4, and 6 for direct debits
    #[arg(long, conflicts_with = "early")]
    schedule: bool,
    /// Cancel this waiting stored file, and use the given file instead. `syndic scheduled list` shows the ids
    #[arg(long, value_name = "STORED_FILE", value_parser = |text: &str| text.parse::<PaymentId>().map_err(|reason| reason.to_string()))]
    replace: Vec<PaymentId>,
    /// Execution date or time of all rows, such as 2027-01-29 or 2027-01-29T09:00, in place of the file's
    #[arg(long, value_name = "DATE", value_parser = execution, conflicts_with = "early")]
    date: Option<Execution>,
    /// Time zone of execution dates, such as Europe/Berlin or +08:00 [default: this machine's]
    #[arg(long, visible_alias = "time-zone", value_name = "ZONE")]
    #[arg(env = calendar::ZONE_VARIABLE, allow_hyphen_values = true, value_parser = calendar::time_zone)]
    timezone: Option<TimeZone>,
    #[command(flatten)]
    business_days: Parsed<CalendarOptions>,
}

impl Options for StoredOptions {
    type Settings = StoredArguments;

    fn settings(self) -> StoredArguments {
        StoredArguments {
            for_approval: self.for_approval,
            schedule: self.schedule,
            replace: self.replace,
            date: self.date,
            timezone: self.timezone,
            business_days: self.business_days.0,
        }
    }
}

#[derive(Debug)]
struct Terminal;

impl Clerk for Terminal {
    fn load_keys(&self, paths: &[PathBuf]) -> Result<Vec<SigningKey>, Failure> {
        key_file::load_all(paths)
    }

    fn declare(&self, reading: &mut Reading<'_>) -> Result<(), String> {
        super::file::declaring::ask(reading).map(drop)
    }

    /// Asks the open questions, if a person is at a terminal, until the person stops.
    fn ask(&self, questions: &mut [Question<'_>], assets: &AssetBook) {
        if !std::io::stdin().is_terminal() || !std::io::stdout().is_terminal() || !std::io::stderr().is_terminal() {
            return;
        }
        let mut for_all = None;
        for Question { order, text, topic, answer, check, .. } in
            questions.iter_mut().filter(|each| each.answer.is_none())
        {
            let kind = (*topic, check.additional.is_some());
            *answer = for_all.filter(|(own, _)| *own == kind).map(|(_, given)| given);
            let (mut line, amount) = (String::new(), assets.text(order.amount.get(), order.asset.as_str()));
            // The clerk sees each payment beside its row before it is made a second time.
            if answer.is_none() || check.additional.is_some() {
                let place = if order.line == 0 { String::new() } else { format!("line {}, ", order.line) };
                output::note(format_args!("{place}{amount}, {}: {text}", order.payee));
            }
            if answer.is_some() {
                continue;
            }
            output::note(format_args!(
                "Type {}, or nothing to stop. Add `all` for the remaining rows too:",
                topic.choices()
            ));
            let is_read = std::io::stdin().read_line(&mut line).is_ok();
            let word = line.trim().strip_suffix(" all");
            *answer = topic.answer_of(word.unwrap_or(&line)).filter(|_| is_read);
            for_all = word.and(*answer).map(|given| (kind, given));
            if answer.is_none() {
                return;
            }
        }
    }
}

/// The summary, and what is wrong, in one object.
#[derive(Serialize)]
struct Answer<'a> {
    #[serde(flatten)]
    summary: &'a Summary,
    #[serde(flatten)]
    failure: Option<Report<'a>>,
}

pub(crate) async fn run(global: &GlobalArguments, command: &PayFile, purpose: Purpose) -> Result<(), Failure> {
    let Finished { summary, verdict } = run::run(&|| global.client(), command, purpose).await?;
    if verdict.as_ref().err().is_none_or(|failure| failure.findings.is_empty()) {
        global.list_findings(command.findings.get().cloned().unwrap_or_default());
    }
    let answer = Answer { summary: &summary, failure: verdict.as_ref().err().map(Failure::object) };
    global.answer_done(&answer, || summary.text());
    verdict.map_err(Failure::answered)
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_back_office::failure::Exit;

    #[test]
    fn what_went_wrong_is_in_the_one_object_of_the_summary() {
        let summary = Summary { orders: 2, paid: 1, paid_otherwise: 1, ..Summary::default() };
        let failure = Failure::new(Exit::Refused, "an order differs").hint("use a new id");
        let object = serde_json::to_value(Answer { summary: &summary, failure: Some(failure.object()) }).unwrap();
        assert_eq!((&object["paid_otherwise"], &object["exit_status"]), (&1.into(), &1.into()), "{object}");
        assert_eq!(object["hint"], "use a new id");
    }
}
