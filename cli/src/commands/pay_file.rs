//! `syndic pay-file`: pay a file of orders, each exactly once. `docs/integrate/payment-files.md` says all about it.

use crate::context::{AssetBook, GlobalArguments};
use crate::failure::NEW_ID_HINT;
use crate::failure::{Exit, Failure, Report};
use crate::key_file;
use crate::output;
use crate::pay_file::accounts::{Accounts, no_operator};
use crate::pay_file::decoding::{decode, may_be_utf_8};
use crate::pay_file::forecast::Forecast;
use crate::pay_file::journal::{Journal, Noted};
use crate::pay_file::layout::Layout;
use crate::pay_file::left_out;
use crate::pay_file::orders::{self, Fault, Known, Order, OrderFile};
use crate::pay_file::outputs;
use crate::pay_file::paid::Payments;
use crate::pay_file::report::{self, Summary, beside};
use crate::pay_file::rows::{self, Row};
use crate::pay_file::sending::{Outcome, Sender};
use crate::progress::Progress;
use crate::signing_key::SigningKey;
use crate::similar::{self, Findings};
use clap::Args;
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::Mutex;
use std::time::{Duration, Instant};
use syndic_client::client::Client;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::codec::Text;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::RUN_LABEL_BYTES_MAX;
use syndic_types::protocol::ProtocolConfig;

/// How many faults are shown; the rest are counted.
const FAULTS_SHOWN: usize = 20;

/// Pay the orders in a payment file, each exactly once
#[derive(Debug, Args)]
pub(crate) struct PayFile {
    /// Payment file with one order per row; see docs/integrate/payment-files.md
    file: PathBuf,
    /// TOML file that describes the layout of the payment file
    #[arg(long, value_name = "FILE")]
    layout: PathBuf,
    /// Label of the payment run, such as 2026-11. The label and each order id form an idempotency key, so repeating a
    /// run never pays an order twice
    #[arg(long, value_name = "LABEL")]
    run: String,
    /// Key file that signs for payers; repeat for several keys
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
    /// Continue even if rows were edited after they were sent; completed payments are not changed
    #[arg(long)]
    accept_changes: bool,
    /// Pay orders even if their run and id resemble those of paid orders, or look mangled by a spreadsheet
    #[arg(long)]
    allow_similar: bool,
    /// Override the layout's delimiter
    #[arg(long, value_name = "CHARACTER")]
    delimiter: Option<String>,
    /// Maximum number of orders in flight
    #[arg(long, value_name = "COUNT", default_value_t = 2000, value_parser = clap::value_parser!(u32).range(1..=100_000))]
    in_flight: u32,
    /// Give up after this many seconds without progress; the command can safely be run again
    #[arg(long, value_name = "SECONDS", default_value_t = 120)]
    timeout: u64,
}

/// A file that was read, checked, and compared with the ledger.
struct Checked {
    orders: Vec<Order>,
    faults: Vec<Fault>,
    accounts: Accounts,
    keys: Vec<SigningKey>,
    warnings: Vec<String>,
}

/// What is decided before anything is sent.
struct Judged {
    /// By place in the orders.
    outcomes: BTreeMap<usize, Outcome>,
    /// How many rows say something else than when they were sent or paid.
    edited: usize,
}

/// Refuses a file with ids or texts that are longer than the chain's protocol takes, before any of it is paid.
async fn check_protocol(client: &Client, run: &Text<RUN_LABEL_BYTES_MAX>, orders: &[Order]) -> Result<(), Failure> {
    let newer: Vec<_> = orders
        .iter()
        .map(|order| (order.instruction(run).since(), order.line))
        .filter(|(since, _)| *since > 1)
        .collect();
    if newer.is_empty() {
        return Ok(());
    }
    let in_force = ProtocolConfig::for_version(client.status().await?.protocol.in_force);
    let Some((needed, line)) = newer.into_iter().find(|(since, _)| *since > in_force.version) else { return Ok(()) };
    let ProtocolConfig { version, order_id_bytes_max, remittance_bytes_max, .. } = in_force;
    let failure = Failure::usage(format!(
        "line {line}: protocol {version} takes ids of at most {order_id_bytes_max} bytes and remittance texts of at most \
         {remittance_bytes_max} bytes; nothing was sent"
    ));
    Err(failure.hint(format!("shorten them, or have the consortium activate protocol {needed}")))
}

pub(crate) async fn run(global: &GlobalArguments, command: &PayFile) -> Result<(), Failure> {
    let started = Instant::now();
    let run = run_label(&command.run)?;
    let result = command.result.clone().unwrap_or_else(|| beside(&command.file, &format!(".{run}.result.csv")));
    let journal = beside(&result, ".journal");
    command.check_outputs(&result, &journal)?;
    let client = global.client()?;
    let book = AssetBook::load(&client).await?;
    let decimals_of = |asset: AssetCode| book.known_decimals(asset.as_str()).unwrap_or_default();
    let Checked { orders, faults, mut accounts, keys, mut warnings } = command.check(&client, &book).await?;
    check_protocol(&client, &run, &orders).await?;
    let chain = client.chain().await?;
    let noted = Noted::load(&journal, &chain.to_string(), run.as_str())?;
    let payments = Payments { client: &client, run: &run, noted: &noted, assets: &book };
    let Judged { mut outcomes, edited } = command.judge(&payments, &orders).await?;
    let to_send: Vec<(usize, &Order)> =
        orders.iter().enumerate().filter(|(place, _)| !outcomes.contains_key(place)).collect();
    accounts.keep_missing_of(to_send.iter().map(|(_, order)| *order));
    let to_pay: Vec<&Order> = to_send.iter().map(|(_, order)| *order).collect();
    let findings = Findings::of(&client, &book, run.as_str(), &orders, &to_pay).await?;
    warnings.extend(command.show_findings(&findings));
    let opened: Vec<String> = accounts.missing.iter().map(ToString::to_string).collect();
    let sum_up = |outcomes: &BTreeMap<usize, Outcome>| Summary {
        run: run.to_string(),
        skipped: faults.len(),
        edited,
        similar: findings.stops.len(),
        warnings: warnings.clone(),
        opened: opened.clone(),
        ..report::sum_up(&orders, outcomes, &decimals_of)
    };
    let stopped =
        command.stop(&faults, edited, findings.stops.len()).and_then(|()| command.check_operators(&accounts, &keys));
    if command.dry_run {
        let Forecast { refused, shortfalls } = Forecast::of(&client, &book, &accounts, &to_send).await?;
        let line = |place: &usize| orders.get(*place).map_or(0, |order| order.line);
        command.show(refused.iter().map(|(place, reason)| format!("line {}: would be refused: {reason}", line(place))));
        let predicted = match refused.len() {
            0 => Ok(()),
            count => Err(Failure::new(Exit::Refused, format!("{count} of the orders would be refused"))),
        };
        outcomes
            .extend(refused.into_iter().map(|(place, detail)| (place, Outcome::Refused { transaction: None, detail })));
        note_opened(&opened, "would be opened first");
        let summary = Summary { is_dry_run: true, shortfalls, ..sum_up(&outcomes) };
        return answer(global, &summary, stopped.and(predicted));
    }
    stopped?;
    note_opened(&opened, "will be opened first");
    command.open_accounts(&client, &to_send, &mut accounts, &keys).await?;
    let progress = Progress::start(u64::try_from(to_send.len()).unwrap_or(u64::MAX), "orders");
    let sender = Sender {
        client: &client,
        chain,
        run: &run,
        signers: &accounts.signers(&orders, &keys),
        journal: &Mutex::new(Journal::open(&journal, &chain.to_string(), run.as_str())?),
        noted: &noted,
        progress: &progress,
        patience: Duration::from_secs(command.timeout),
        in_flight: usize::try_from(command.in_flight).unwrap_or(usize::MAX),
    };
    let mut sent = sender.send(&to_send).await?;
    progress.finish();
    payments.settle(&orders, &mut sent).await;
    outcomes.extend(sent);
    let written = report::write_result(&result, &orders, &outcomes, &decimals_of);
    let summary = Summary {
        result: written.is_ok().then(|| result.display().to_string()),
        milliseconds: u64::try_from(started.elapsed().as_millis()).ok(),
        ..sum_up(&outcomes)
    };
    answer(global, &summary, written.and_then(|()| verdict(&summary, &result)))
}

/// Blanks around a label, which nobody sees, would make it that of another run, and pay everything again.
fn run_label(text: &str) -> Result<Text<RUN_LABEL_BYTES_MAX>, Failure> {
    if text.is_empty() || text.trim() != text {
        let needed = "expected a label such as 2026-11, without leading or trailing spaces";
        return Err(Failure::usage(format!("--run {text:?}: {needed}")));
    }
    crate::acting::parse("--run", text)
}

/// The summary, and what is wrong, in one object.
#[derive(Serialize)]
struct Answer<'a> {
    #[serde(flatten)]
    summary: &'a Summary,
    #[serde(flatten)]
    failure: Option<Report<'a>>,
}

fn answer(global: &GlobalArguments, summary: &Summary, verdict: Result<(), Failure>) -> Result<(), Failure> {
    let answer = Answer { summary, failure: verdict.as_ref().err().map(Failure::object) };
    global.answer_done(&answer, || summary.text());
    verdict.map_err(Failure::answered)
}

fn verdict(summary: &Summary, result: &Path) -> Result<(), Failure> {
    if summary.unknown > 0 {
        return Err(Failure::new(Exit::Unknown, format!("the outcome of {} orders is unknown", summary.unknown))
            .hint("run the same command again; no order is paid twice"));
    }
    let refused = (summary.refused > 0).then(|| format!("{} orders were refused", summary.refused));
    let otherwise = (summary.paid_otherwise > 0)
        .then(|| format!("{} orders were already paid with details that differ from the file", summary.paid_otherwise));
    let left_out = (summary.skipped > 0)
        .then(|| format!("{} invalid rows were skipped; the --skip-bad file gives the reasons", summary.skipped));
    let wrong: Vec<String> = refused.into_iter().chain(otherwise).chain(left_out).collect();
    if wrong.is_empty() {
        return Ok(());
    }
    Err(Failure::new(Exit::Refused, wrong.join("; "))
        .hint(format!("{} gives the reason for each order; {NEW_ID_HINT}", result.display())))
}

impl PayFile {
    fn check_outputs(&self, result: &Path, journal: &Path) -> Result<(), Failure> {
        let keys = self.payer_key.iter().map(PathBuf::as_path);
        let operators = self.operator_key.iter().filter_map(|text| Some(Path::new(text.split_once('=')?.1)));
        let inputs: Vec<outputs::Named<'_>> =
            [("the payment file", self.file.as_path()), ("the layout", self.layout.as_path())]
                .into_iter()
                .chain(keys.chain(operators).map(|path| ("a key file", path)))
                .collect();
        let partial = report::partial(result);
        let written = [("--result", result), ("the journal", journal), ("--result", &partial)];
        let skipped = self.skip_bad.as_deref().map(|path| ("--skip-bad", path));
        outputs::check(&inputs, &written.into_iter().chain(skipped).collect::<Vec<_>>())
    }

    /// Reads and checks the whole file, and every account in it. Shows faults, and writes them down if they may be left
    /// out.
    async fn check(&self, client: &Client, book: &AssetBook) -> Result<Checked, Failure> {
        let institutions: BTreeSet<String> =
            client.institutions().await?.institutions.into_iter().map(|institution| institution.code).collect();
        let known = Known {
            decimals_of: &|asset| book.known_decimals(asset),
            has_institution: &|code| institutions.contains(code),
        };
        let mut warnings = Vec::new();
        let (layout, rows) = self.read(&mut warnings)?;
        let OrderFile { mut orders, mut faults, unused_columns } = orders::read(&rows, &layout, &known)
            .map_err(|error| Failure::usage(format!("{}: {error}", self.file.display())))?;
        if !unused_columns.is_empty() {
            output::note(format_args!("note:  columns that the layout does not use: {}", unused_columns.join(", ")));
        }
        if orders.is_empty() && faults.is_empty() {
            warnings.push(format!("{} has a header row but no orders", self.file.display()));
        }
        warnings.iter().for_each(|warning| output::note(format_args!("warning: {warning}")));
        let keys = self.keys()?;
        let accounts = Accounts::look_up(client, &orders).await?;
        let able: BTreeSet<AccountId> = accounts.signers(&orders, &keys).into_keys().collect();
        orders.retain(|order| match self.fault_of(order, &accounts, &keys, &able) {
            None => true,
            Some(reason) => {
                faults.push(Fault { line: order.line, column: String::new(), reason });
                false
            }
        });
        faults.sort_by_key(|fault| fault.line);
        self.show(faults.iter().map(ToString::to_string));
        if let Some(path) = &self.skip_bad {
            left_out::write(path, &rows, &layout, &faults)?;
        }
        Ok(Checked { orders, faults, accounts, keys, warnings })
    }

    fn fault_of(
        &self,
        order: &Order,
        accounts: &Accounts,
        keys: &[SigningKey],
        able: &BTreeSet<AccountId>,
    ) -> Option<String> {
        for account in [order.payer, order.payee].into_iter().filter(|account| accounts.missing.contains(account)) {
            if similar::is_rounded(&account.number.to_string()) {
                return Some(format!(
                    "there is no account {account}, and a spreadsheet may have rounded its number: compare it with \
                     the original and, if it is correct, open it with `syndic account open`"
                ));
            }
            if !self.open_accounts {
                return Some(format!("there is no account {account}: check the number with the account holder"));
            }
        }
        if accounts.missing.contains(&order.payer) || able.contains(&order.payer) {
            return None;
        }
        // Whoever only looks needs no key.
        if self.dry_run && keys.is_empty() {
            return None;
        }
        Some(format!("the given keys cannot sign for {}", order.payer))
    }

    fn read(&self, warnings: &mut Vec<String>) -> Result<(Layout, Vec<Row>), Failure> {
        let named =
            |path: &Path, reason: &dyn std::fmt::Display| Failure::usage(format!("{}: {reason}", path.display()));
        let text = std::fs::read_to_string(&self.layout).map_err(|error| named(&self.layout, &error))?;
        let mut layout = Layout::parse(&text).map_err(|error| named(&self.layout, &error))?;
        if let Some(delimiter) = &self.delimiter {
            layout = layout.with_delimiter(delimiter).map_err(|error| named(&self.layout, &error))?;
        }
        let bytes = std::fs::read(&self.file).map_err(|error| named(&self.file, &error))?;
        let text = decode(&bytes, &layout.encoding).map_err(|error| named(&self.file, &error))?;
        if may_be_utf_8(&bytes, &layout.encoding) {
            warnings.push(format!(
                "the layout specifies {:?}, but the file is also valid UTF-8: check that its text is decoded \
                 correctly",
                layout.encoding
            ));
        }
        let mut rows =
            rows::split(&text, layout.delimiter(), layout.quote()).map_err(|error| named(&self.file, &error))?;
        left_out::restore(&mut rows);
        Ok((layout, rows))
    }

    fn keys(&self) -> Result<Vec<SigningKey>, Failure> {
        let mut paths = self.payer_key.clone();
        if let Some(directory) = &self.key_directory {
            let fault = |error: std::io::Error| Failure::usage(format!("{}: {error}", directory.display()));
            for entry in std::fs::read_dir(directory).map_err(fault)? {
                let path = entry.map_err(fault)?.path();
                if path.extension().is_some_and(|extension| extension == "key") {
                    paths.push(path);
                }
            }
        }
        paths.sort();
        let keys = key_file::load_all(&paths)?;
        if keys.is_empty() && !self.dry_run {
            return Err(
                Failure::usage("no signing key was given").hint("add --payer-key FILE or --key-directory DIRECTORY")
            );
        }
        Ok(keys)
    }

    /// Shows what is wrong with rows; beyond some, only how many there are.
    fn show(&self, faults: impl ExactSizeIterator<Item = String>) {
        let more = faults.len().saturating_sub(FAULTS_SHOWN);
        for fault in faults.take(FAULTS_SHOWN) {
            output::note(format_args!("{} {fault}", self.file.display()));
        }
        if more > 0 {
            output::note(format_args!("and {more} more"));
        }
    }

    /// Shows similar orders, and returns the warnings among them.
    fn show_findings(&self, findings: &Findings) -> Vec<String> {
        let text = |(line, reason): &(usize, String)| format!("line {line}: {reason}");
        self.show(findings.stops.iter().map(text));
        let is_stopped: BTreeSet<usize> = findings.stops.iter().map(|(line, _)| *line).collect();
        let rows = findings.warnings.iter().filter(|(line, _)| !is_stopped.contains(line));
        let warnings: Vec<String> = findings.general_warnings().into_iter().chain(rows.map(text)).collect();
        warnings.iter().take(FAULTS_SHOWN).for_each(|warning| output::note(format_args!("warning: {warning}")));
        if warnings.len() > FAULTS_SHOWN {
            output::note(format_args!("and {} more warnings (--json lists all)", warnings.len() - FAULTS_SHOWN));
        }
        warnings
    }

    /// Whether bad, edited or similar rows keep the command from paying anything.
    fn stop(&self, faults: &[Fault], edited: usize, similar: usize) -> Result<(), Failure> {
        let file = self.file.display();
        if !faults.is_empty() && self.skip_bad.is_none() {
            return Err(Failure::usage(format!("{file}: {} invalid rows; nothing was paid", faults.len()))
                .hint("correct the rows, or add --skip-bad FILE to skip them and write them to FILE"));
        }
        if edited > 0 && !self.accept_changes {
            return Err(Failure::usage(format!(
                "{file}: {edited} rows were edited after they were sent; no new payment was made"
            ))
            .hint(format!(
                "restore the rows, or add --accept-changes to leave completed payments unchanged and pay the rest as \
                 the file now specifies; {NEW_ID_HINT}"
            )));
        }
        if similar > 0 && !self.allow_similar {
            return Err(similar::refusal(&format!(
                "{file}: {similar} order(s) may already have been paid under a differently spelled run or id"
            )));
        }
        Ok(())
    }

    /// Finds the orders that were paid, and the rows that were edited since they were sent or paid. Only looks.
    async fn judge(&self, payments: &Payments<'_>, orders: &[Order]) -> Result<Judged, Failure> {
        let all: Vec<(usize, &Order)> = orders.iter().enumerate().collect();
        let mut outcomes = payments.find(&all).await?;
        // Rows may have moved to other ids since: then those that look new are the ones that were paid.
        let uncompared = outcomes.values().filter(|outcome| matches!(outcome, Outcome::Unknown { .. })).count();
        if uncompared > 0 && !self.accept_changes {
            let error = format!(
                "{uncompared} orders were already paid, but no node can confirm that the payments match the file; no \
                 new payment was made"
            );
            return Err(Failure::new(Exit::Unreachable, error).hint(
                "use --node to choose a node that retains the full history, or add --accept-changes to skip these \
                 orders and pay the rest",
            ));
        }
        let comparison = payments.noted.compare(orders);
        for (id, payer) in comparison.gone.iter().take(FAULTS_SHOWN) {
            output::note(format_args!("note:  order {id} of {payer} was sent earlier and is no longer in the file"));
        }
        let mut edited: BTreeMap<usize, String> = BTreeMap::new();
        for (place, outcome) in &outcomes {
            if let Outcome::PaidOtherwise { detail, .. } = outcome {
                edited.insert(*place, format!("the order was already paid: {detail}"));
            }
        }
        for (place, sent) in comparison.changed {
            // What was paid is compared with its payment, whatever else was sent for it.
            if outcomes.contains_key(&place) {
                continue;
            }
            let Some(sent) = sent else {
                edited.insert(
                    place,
                    "the order was sent earlier with different details, and that version may still be paid".to_owned(),
                );
                continue;
            };
            // The ledger knows an order by payer and id: under another of them it would pay the same row again.
            let detail = format!("not paid again: it was sent earlier as {sent}");
            edited.insert(place, detail.clone());
            outcomes.insert(place, Outcome::Refused { transaction: None, detail });
        }
        let line = |place: &usize| orders.get(*place).map_or(0, |order| order.line);
        self.show(edited.iter().map(|(place, reason)| format!("line {}: {reason}", line(place))));
        Ok(Judged { outcomes, edited: edited.len() })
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

    /// Opens the accounts that are missing for what will be sent, if that was asked for.
    async fn open_accounts(
        &self,
        client: &Client,
        to_send: &[(usize, &Order)],
        accounts: &mut Accounts,
        keys: &[SigningKey],
    ) -> Result<(), Failure> {
        if accounts.missing.is_empty() || !self.open_accounts {
            return Ok(());
        }
        let mut operators: BTreeMap<InstitutionCode, SigningKey> = BTreeMap::new();
        let mut unprotected = 0;
        for text in &self.operator_key {
            let (code, path) = text.split_once('=').ok_or_else(|| {
                Failure::usage(format!("--operator-key {text:?}: expected CODE=FILE, such as YZ=yz.key"))
            })?;
            let key = key_file::load(Path::new(path), &mut unprotected)?;
            operators.insert(crate::acting::parse("--operator-key", code)?, key);
        }
        key_file::note_unprotected(unprotected);
        let payers = to_send.iter().map(|(_, order)| order.payer).collect();
        accounts.open_missing(client, &payers, keys.first(), &operators).await
    }
}

/// Lists the accounts to open: a mistyped number is among them.
fn note_opened(accounts: &[String], when: &str) {
    if accounts.is_empty() {
        return;
    }
    let listed: Vec<&str> = accounts.iter().take(FAULTS_SHOWN).map(String::as_str).collect();
    let more = match accounts.len().saturating_sub(FAULTS_SHOWN) {
        0 => String::new(),
        more => format!(" and {more} more (--json lists all)"),
    };
    output::note(format_args!("note:  {} account(s) {when}: {}{more}", accounts.len(), listed.join(", ")));
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_went_wrong_is_in_the_one_object_of_the_summary() {
        let summary = Summary { orders: 2, paid: 1, paid_otherwise: 1, ..Summary::default() };
        let verdict = verdict(&summary, Path::new("r.csv")).unwrap_err();
        let object = serde_json::to_value(Answer { summary: &summary, failure: Some(verdict.object()) }).unwrap();
        assert_eq!((&object["paid_otherwise"], &object["exit_status"]), (&1.into(), &1.into()), "{object}");
        assert!(object["hint"].as_str().unwrap().contains(NEW_ID_HINT), "{object}");
    }

    #[test]
    fn a_label_with_blanks_around_it_is_not_taken_for_another_run() {
        for text in ["2026-11", "November 2026"] {
            assert_eq!(run_label(text).unwrap().as_str(), text);
        }
        for text in ["", " ", "2026-11 ", "\u{a0}2026-11"] {
            assert_eq!(run_label(text).unwrap_err().exit, Exit::Usage, "{text:?}");
        }
    }

    #[test]
    fn a_file_of_which_rows_were_left_out_is_not_done() {
        let summary = Summary { orders: 2, paid: 2, skipped: 1, ..Summary::default() };
        let failure = verdict(&summary, Path::new("r.csv")).unwrap_err();
        assert_eq!(failure.exit, Exit::Refused);
        assert!(failure.error.contains("1 invalid rows were skipped"), "{}", failure.error);
        assert!(verdict(&Summary { skipped: 0, ..summary }, Path::new("r.csv")).is_ok());
    }
}
