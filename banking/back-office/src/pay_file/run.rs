//! A run of `syndic pay-file`: pay a file of orders, each exactly once. `docs/integrate/payment-files.md` says all about it.

mod answering;
mod checking;
mod comparing;
mod deciding;
mod identities;
mod judging;
mod pulling;
pub mod rejection;
mod reviewing;
mod sealed;
pub mod stored;

use crate::assets::AssetBook;
use crate::failure::{Exit, Failure, NEW_ID_HINT};
use crate::feedback::{self, Progress};
use crate::pay_file::accounts::{Accounts, no_operator, payers_of};
use crate::pay_file::columns::Fault;
use crate::pay_file::forecast::{Forecast, funding_stages, lacking_funds};
use crate::pay_file::input::FileArguments;
use crate::pay_file::input::{Input, Reading};
use crate::pay_file::journal::{Journal, Noted};
use crate::pay_file::orders::Order;
use crate::pay_file::outcome::Outcome;
use crate::pay_file::paid::Payments;
use crate::pay_file::payees::PayeeCheckArguments;
use crate::pay_file::payees::check_payees;
use crate::pay_file::pulls::{self, Pulls, moved};
use crate::pay_file::questions::Question;
use crate::pay_file::report::{self, ResultFile, Summary, beside};
use crate::pay_file::sending::{CHUNK_ORDERS, Placed, Sender};
use crate::pay_file::status_report::Results;
use crate::pay_file::{other_banks, outputs, payouts};
use crate::signing_key::SigningKey;
use crate::tables::selection::ColumnArguments;
use checking::Checked;
use futures::future::LocalBoxFuture;
use judging::{EarlierRows, Judged};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, OnceLock};
use std::time::{Duration, Instant};
use syndic_client::api::review::Finding;
use syndic_client::client::Client;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::codec::Text;
use syndic_types::families::payout::Mode;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::RUN_LABEL_BYTES_MAX;

/// How many faults are shown; the rest are counted.
const FAULTS_SHOWN: usize = 20;

/// The settings of a run. Each field is the option of `syndic pay-file` with that name.
#[derive(Debug)]
pub struct PayFile {
    pub input: FileArguments,
    pub run: Option<String>,
    pub payer_key: Vec<PathBuf>,
    pub key_directory: Option<PathBuf>,
    pub dry_run: bool,
    pub skip_bad: Option<PathBuf>,
    pub open_accounts: bool,
    pub operator_key: Vec<String>,
    pub result: Option<PathBuf>,
    pub columns: ColumnArguments,
    pub accept_changes: bool,
    pub decisions: Option<PathBuf>,
    pub revive: bool,
    pub only_new: bool,
    pub allow_similar: bool,
    /// For a layout without a `secret`.
    pub identity_secret: Option<String>,
    pub all_or_nothing: bool,
    pub early: bool,
    pub status_report: Option<PathBuf>,
    pub in_flight: Option<u32>,
    pub timeout: u64,
    pub payee_check: PayeeCheckArguments,
    pub rejection: rejection::Rejection,
    pub stored: stored::StoredArguments,
    /// What the review of the file has found.
    pub findings: OnceLock<Vec<Finding>>,
    pub clerk: &'static dyn Clerk,
}

/// The person who runs the file.
pub trait Clerk: std::fmt::Debug + Sync {
    /// Loads key files, which may need passphrases.
    fn load_keys(&self, paths: &[PathBuf]) -> Result<Vec<SigningKey>, Failure>;

    /// Adds to a recognised layout what its source pays, if the person says so.
    fn declare(&self, reading: &mut Reading<'_>) -> Result<(), String>;

    /// Answers some or all of the open questions about rows.
    fn ask(&self, questions: &mut [Question<'_>], assets: &AssetBook);
}

/// A run that came as far as a summary.
#[derive(Debug)]
pub struct Finished {
    pub summary: Summary,
    /// An error if an order is not paid.
    pub verdict: Result<(), Failure>,
}

/// Which way the money of a file goes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Purpose {
    Pay,
    /// Direct debits, which each payee collects unless a platform does.
    Collect(Option<AccountId>),
}

/// The files that a run writes.
struct Written {
    result: PathBuf,
    journal: PathBuf,
    questions: PathBuf,
    status_report: Option<PathBuf>,
}

/// Connects to a node. It is called once the settings are checked.
pub type Connect<'a> = &'a (dyn Fn() -> Result<Client, Failure> + Sync);

/// Pays or collects the file. The future is boxed, so that the caller's crate does not compile it again.
pub fn run<'a>(
    connect: Connect<'a>,
    command: &'a PayFile,
    purpose: Purpose,
) -> LocalBoxFuture<'a, Result<Finished, Failure>> {
    Box::pin(async move { pay(connect, command, purpose).await.map_err(|failure| command.reject(failure)) })
}

async fn pay(connect: Connect<'_>, command: &PayFile, purpose: Purpose) -> Result<Finished, Failure> {
    let started = Instant::now();
    command.run.as_deref().map(run_label).transpose()?;
    let columns = command.columns.select(&report::HEADINGS)?;
    let (client, mut input) = (connect()?, command.input.open()?);
    let book = AssetBook::load(&client).await?;
    let decimals_of = |asset: AssetCode| book.known_decimals(asset.as_str()).unwrap_or_default();
    let Checked {
        run,
        written,
        mut orders,
        faults,
        doubts,
        mut accounts,
        keys,
        mut warnings,
        protocol,
        traits,
        secret_claims,
    } = command.check(&client, &book, &input, purpose).await?;
    let distant: Vec<Order> = orders.extract_if(.., |order| order.is_pull()).collect();
    let creditors = accounts.signers(&distant, &keys);
    let pulls = Pulls::new(&client, &run, &distant, &creditors, Duration::from_secs(command.timeout))?;
    let (mut pulled, mut pulled_before) =
        command.check_pulls(&pulls, (&input, &distant), (purpose, protocol), &mut warnings).await?;
    let plan = command.plan(&input, &orders, purpose, protocol, &mut warnings)?;
    input.forget_rows();
    let chain = client.chain().await?;
    let noted = Noted::load(&written.journal, &chain.to_string(), run.as_str())?;
    let open_journal = || Journal::open(&written.journal, &chain.to_string(), run.as_str()).map(Mutex::new);
    let sender = |signers, journal, progress| Sender {
        client: &client,
        chain,
        run: &run,
        signers,
        journal,
        noted: &noted,
        progress,
        patience: Duration::from_secs(command.timeout),
        in_flight: command.in_flight.map_or(2_000, |count| count as usize),
    };
    let interrupted;
    if command.all_or_nothing && !command.dry_run && !plan.stores_any() {
        if let Some(payer) = accounts.delegated.keys().next() {
            return Err(Failure::usage(format!(
                "--all-or-nothing needs the own keys of {payer}, not a restricted key"
            ))
            .hint("add --for-approval, so that its keys can approve the file"));
        }
        interrupted = (accounts.signers(&orders, &keys), open_journal()?, Progress::start(0, "orders"));
        for payer in interrupted.0.keys() {
            sender(&interrupted.0, &interrupted.1, &interrupted.2).end_interrupted(*payer).await?;
        }
    }
    let payments = Payments { client: &client, run: &run, noted: &noted, assets: &book };
    sealed::keep_public_keys(&payments, &mut orders).await?;
    warnings.extend(command.track(&payments, &distant, &input, &mut pulled_before).await);
    let Judged { mut outcomes, mut earlier, edited, mut decided, review, verdict: judged } =
        command.judge(&payments, &mut orders, (&input, &plan, &written.questions), traits).await?;
    decided.claims.retain(|_, claims| !claims.is_empty());
    plan.check_dates(&outcomes)?;
    let judged = match judged {
        Ok(()) => command.check_waiting(&plan, &payments, &orders, &outcomes).await,
        stopped => stopped,
    };
    let mut to_send: Vec<Placed<'_>> =
        orders.iter().enumerate().filter(|(place, _)| !outcomes.contains_key(place)).collect();
    accounts.keep_missing_of(to_send.iter().map(|(_, order)| *order));
    let to_pay: Vec<&Order> = to_send.iter().map(|(_, order)| *order).collect();
    other_banks::check_internal_payees(&client, &to_pay).await?;
    let payees = check_payees(&command.payee_check, &client, accounts.gateway.as_ref(), &to_pay).await?;
    drop(to_pay);
    command.show(&input, payees.stops.iter().cloned());
    warnings.extend(decided.warnings.into_iter().chain(payees.warnings.iter().cloned()));
    let stopped = command.check_faults(&faults).and(judged).and_then(|()| payees.verdict());
    let stopped = stopped.and_then(|()| command.check_operators(&accounts, &keys));
    let opened: Vec<String> = accounts.missing.iter().map(ToString::to_string).collect();
    let sum_up =
        |orders: &[Order], outcomes: &BTreeMap<usize, Outcome>, earlier: &EarlierRows, warnings: Vec<String>| Summary {
            run: run.to_string(),
            skipped: faults.len(),
            edited,
            similar: decided.questions.len(),
            returned: earlier.returned,
            recalled: earlier.recalled,
            warnings,
            opened: opened.clone(),
            review: review.clone(),
            returned_totals: report::totals(earlier.undone.keys().filter_map(|place| orders.get(*place)), &decimals_of),
            ..report::sum_up(orders, outcomes, &decimals_of)
        };
    let mut later =
        Forecast::of_stored(&client, &book, &accounts, &plan.stored(&to_send), &command.stored.replace, run.as_str())
            .await?;
    note_warnings(&later.shortfalls);
    warnings.extend(later.shortfalls.iter().cloned());
    let due: Vec<Placed<'_>> = to_send.iter().copied().filter(|(place, _)| plan.is_due_now(*place)).collect();
    if command.dry_run {
        plan.note_dry_run();
        let stopped = stopped
            .and(command.store(&plan, &payments, (&accounts, keys.as_slice()), &mut to_send.clone()).await.map(drop));
        let Forecast { mut refused, mut shortfalls } = Forecast::of(&client, &book, &accounts, &due).await?;
        refused.append(&mut later.refused);
        shortfalls.append(&mut later.shortfalls);
        let predicted = command.predict(&input, &orders, &refused);
        outcomes.extend(refused.into_iter().map(|(place, detail)| (place, Outcome::not_sent(detail))));
        command
            .follow((&payments, &accounts), (orders.as_slice(), written.result.as_path()), &mut outcomes, &mut earlier)
            .await;
        warnings.extend(command.track(&payments, &orders, &input, &mut earlier).await);
        note_opened(&opened, "would be opened first");
        let (places, pull_places) = pulls::merge(&mut orders, distant.clone());
        earlier.merge(&places, pulled_before, &pull_places);
        let outcomes = moved(outcomes, &places).into_iter().chain(moved(pulled, &pull_places)).collect();
        let summary = Summary { is_dry_run: true, shortfalls, ..sum_up(&orders, &outcomes, &earlier, warnings) };
        let verdict = stopped
            .and(predicted)
            .and(verdict(&Summary { cancelled: summary.cancelled, ..Summary::default() }, &written.result));
        return Ok(Finished { summary, verdict });
    }
    stopped?;
    let mut lacking = lacking_funds(&client, &book, &accounts, &due).await?;
    drop(due);
    let doomed = later.refused.iter().filter_map(|(place, reason)| Some((orders.get(*place)?.line, reason)));
    lacking.extend(
        doomed.map(|(line, reason)| format!("{}: would be refused if it were due now: {reason}", input.place(line))),
    );
    note_warnings(&lacking);
    warnings.extend(lacking);
    note_opened(&opened, "will be opened first");
    command.rejection.rule_out();
    let unrecorded = command
        .record(&client, [&secret_claims, &decided.claims], (&accounts.signers(&orders, &keys), &keys), protocol)
        .await?;
    note_warnings(unrecorded.as_slice());
    warnings.extend(unrecorded);
    command.open_accounts(&client, &to_send, &mut accounts, &keys).await?;
    let stored::Stored { files, outcomes: mut pending } =
        command.store(&plan, &payments, (&accounts, keys.as_slice()), &mut to_send).await?;
    outcomes.append(&mut pending);
    let (signers, journal) = (accounts.signers(&orders, &keys), open_journal()?);
    let progress = Progress::start(u64::try_from(to_send.len()).unwrap_or(u64::MAX), "orders");
    let mut sent = command.send(sender(&signers, &journal, &progress), &mut to_send, &accounts, protocol).await?;
    progress.finish();
    payments.settle(&orders, &mut sent).await;
    command.settle_identities(&payments, &orders, &mut sent).await;
    if protocol >= checking::PAYOUTS_SINCE {
        let unrecorded = command.record_refusals(&payments, (&orders, &sent), &signers).await;
        note_warnings(unrecorded.as_slice());
        warnings.extend(unrecorded);
    }
    outcomes.append(&mut sent);
    command
        .follow((&payments, &accounts), (orders.as_slice(), written.result.as_path()), &mut outcomes, &mut earlier)
        .await;
    warnings.extend(command.track(&payments, &orders, &input, &mut earlier).await);
    let mut resemblances = decided.resemblances;
    if !distant.is_empty() {
        pulled = pulls.collect().await;
        let (places, pull_places) = pulls::merge(&mut orders, distant.clone());
        outcomes = moved(outcomes, &places).into_iter().chain(moved(pulled, &pull_places)).collect();
        resemblances = moved(resemblances, &places);
        earlier.merge(&places, pulled_before, &pull_places);
    }
    let file = ResultFile { columns, remarks: std::mem::take(&mut earlier.remarks), resemblances, doubts };
    let result = report::write_result(&written.result, &orders, &outcomes, &file, &decimals_of);
    let results =
        Results { run: run.as_str(), orders: &orders, outcomes: &outcomes, returned: &earlier.undone, faults: &faults };
    let reported = written.status_report.as_deref().map_or(Ok(()), |path| results.write(path, input.message()));
    let summary = Summary {
        result: result.is_ok().then(|| written.result.display().to_string()),
        status_report: written.status_report.filter(|_| reported.is_ok()).map(|path| path.display().to_string()),
        milliseconds: u64::try_from(started.elapsed().as_millis()).ok(),
        stored_files: files,
        ..sum_up(&orders, &outcomes, &earlier, warnings)
    };
    let verdict = result.and(reported).and_then(|()| verdict(&summary, &written.result));
    Ok(Finished { summary, verdict })
}

/// Blanks around a label, which nobody sees, would make it that of another run, and pay everything again.
fn run_label(text: &str) -> Result<Text<RUN_LABEL_BYTES_MAX>, Failure> {
    if text.is_empty() || text.trim() != text {
        let needed = "expected a label such as 2026-11, without leading or trailing spaces";
        return Err(Failure::usage(format!("--run {text:?}: {needed}")));
    }
    crate::failure::parse("--run", text)
}

fn verdict(summary: &Summary, result: &Path) -> Result<(), Failure> {
    if summary.unknown > 0 {
        return Err(Failure::new(Exit::Unknown, format!("the outcome of {} orders is unknown", summary.unknown)).hint(
            "run the same command again; no order is paid twice. If this node lacks history, use an archive node",
        ));
    }
    if summary.in_transit > 0 {
        return Err(Failure::new(
            Exit::Unknown,
            format!("{} orders to other banks are debited, and still pending", summary.in_transit),
        )
        .hint("run the same command again to wait for their outcomes; no order is paid twice")
        .code("payment_pending"));
    }
    let returned =
        (summary.undelivered > 0).then(|| format!("{} orders to other banks were returned", summary.undelivered));
    let refused = (summary.refused > 0).then(|| format!("{} orders were refused", summary.refused));
    let cancelled =
        (summary.cancelled > 0).then(|| format!("{} orders were cancelled, and are not paid", summary.cancelled));
    let otherwise = (summary.paid_otherwise > 0)
        .then(|| format!("{} orders were already sent with details that differ from the file", summary.paid_otherwise));
    let left_out = (summary.skipped > 0)
        .then(|| format!("{} invalid rows were skipped; the --skip-bad file gives the reasons", summary.skipped));
    let wrong: Vec<String> =
        refused.into_iter().chain(cancelled).chain(returned).chain(otherwise).chain(left_out).collect();
    if wrong.is_empty() {
        return Ok(());
    }
    let advice = if summary.undelivered > 0 {
        "an order returned with AM05 was paid before; to pay any other returned order again, correct the cause and \
         give it a new order id; keep the ids of all other rows"
    } else if summary.cancelled > 0 {
        "answer `pay`, or add --revive for all, only if the cancelled orders are to be paid after all"
    } else {
        NEW_ID_HINT
    };
    Err(Failure::new(Exit::Refused, wrong.join("; "))
        .hint(format!("{} gives the reason for each order; {advice}", result.display())))
}

impl PayFile {
    /// Sends orders as payouts where the protocol has them and that is worth it, and otherwise one by one.
    async fn send(
        &self,
        sender: Sender<'_>,
        orders: &mut [Placed<'_>],
        accounts: &Accounts,
        protocol: u32,
    ) -> Result<BTreeMap<usize, Outcome>, Failure> {
        // A row may pass on what an earlier one received, and then the file's order matters.
        let payers = payers_of(orders.iter().map(|(_, order)| *order));
        if orders.iter().any(|(_, order)| payers.contains(&order.payee)) {
            match funding_stages(sender.client, accounts, orders).await {
                Ok(Some(stages)) => return sender.send_stages(&stages).await,
                // With one request at a time, transfers keep the file's order, which an asset's policy may need too.
                Ok(None) if orders.len().min(sender.in_flight) > CHUNK_ORDERS => {}
                _ => return sender.send(orders).await,
            }
        }
        if protocol < checking::PAYOUTS_SINCE {
            return sender.send(orders).await;
        }
        let mode = if self.all_or_nothing { Mode::AllOrNothing } else { Mode::LineByLine };
        orders.sort_unstable_by_key(|(place, order)| (order.payer, order.is_deposit(), *place));
        let (groups, mut singles) = payouts::divide(orders, mode, |payer| !accounts.delegated.contains_key(payer));
        if self.all_or_nothing && !singles.is_empty() {
            return Err(Failure::usage(
                "--all-or-nothing: a payout can have at most 8 assets, and the total of each must fit 64 bits",
            ));
        }
        singles.sort_unstable_by_key(|(place, _)| *place);
        let for_lines = Sender { in_flight: self.in_flight.map_or(20_000, |count| count as usize), ..sender };
        let (mut lines, mut outcomes) = futures::try_join!(for_lines.pay_out(&groups, mode), sender.send(&singles))?;
        lines.sort_unstable_by_key(|(place, _)| *place);
        // From the end, so that the list shrinks as the map grows.
        while let Some((place, outcome)) = lines.pop() {
            outcomes.insert(place, outcome);
            if lines.len().is_multiple_of(50_000) {
                lines.shrink_to_fit();
            }
        }
        Ok(outcomes)
    }

    /// Where the results of a run go, unless that would overwrite an input.
    fn written(&self, run: &str, is_message: bool) -> Result<Written, Failure> {
        let result = self.result.clone().unwrap_or_else(|| beside(&self.input.file, &format!(".{run}.result.csv")));
        let by_default = || is_message.then(|| beside(&self.input.file, &format!(".{run}.pain.002.xml")));
        let (journal, status_report) = (beside(&result, ".journal"), self.status_report.clone().or_else(by_default));
        let keys = self.payer_key.iter().map(PathBuf::as_path);
        let operators = self.operator_key.iter().filter_map(|text| Some(Path::new(text.split_once('=')?.1)));
        let inputs: Vec<outputs::Named<'_>> = std::iter::once(("the payment file", self.input.file.as_path()))
            .chain(self.input.layout.as_deref().map(|path| ("the layout", path)))
            .chain(keys.chain(operators).map(|path| ("a key file", path)))
            .collect();
        let partial = report::partial(&result);
        let questions = beside(self.result.as_ref().unwrap_or(&self.input.file), &format!(".{run}.questions.csv"));
        let always = [
            ("the questions", questions.as_path()),
            ("--result", result.as_path()),
            ("the journal", &journal),
            ("--result", &partial),
        ];
        let optional = [("--skip-bad", &self.skip_bad), ("--status-report", &status_report)];
        let optional = optional.into_iter().filter_map(|(name, path)| Some((name, path.as_deref()?)));
        outputs::check(&inputs, &always.into_iter().chain(optional).collect::<Vec<_>>())?;
        Ok(Written { result, journal, questions, status_report })
    }

    /// Shows what is wrong with rows; beyond some, only how many there are.
    fn show(&self, input: &Input<'_>, faults: impl ExactSizeIterator<Item = Fault>) {
        let more = faults.len().saturating_sub(FAULTS_SHOWN);
        for fault in faults.take(FAULTS_SHOWN) {
            let fault = input.describe(&fault);
            feedback::note(format_args!("{} {fault}", self.input.file.display()));
            self.rejection.note(fault);
        }
        if more > 0 {
            feedback::note(format_args!("and {more} more"));
        }
    }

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

    /// Shows the refusals that a dry run predicts, and fails if there are any.
    fn predict(&self, input: &Input<'_>, orders: &[Order], refused: &BTreeMap<usize, String>) -> Result<(), Failure> {
        let line = |place: &usize| orders.get(*place).map_or(0, |order| order.line);
        self.show(
            input,
            refused
                .iter()
                .map(|(place, reason)| Fault::on_line(line(place), "", format!("would be refused: {reason}"))),
        );
        let consequence = if self.all_or_nothing { ", so none would be paid" } else { "" };
        match refused.len() {
            0 => Ok(()),
            count => Err(Failure::new(Exit::Refused, format!("{count} of the orders would be refused{consequence}"))),
        }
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

    /// Opens the accounts that are missing for what will be sent: proxy accounts always, and others if that was asked for.
    async fn open_accounts(
        &self,
        client: &Client,
        to_send: &[(usize, &Order)],
        accounts: &mut Accounts,
        keys: &[SigningKey],
    ) -> Result<(), Failure> {
        let warning = other_banks::open_payees(client, accounts, to_send, Duration::from_secs(self.timeout)).await?;
        note_warnings(warning.as_slice());
        if accounts.missing.is_empty() || !self.open_accounts {
            return Ok(());
        }
        let mut codes: Vec<InstitutionCode> = Vec::new();
        let mut paths = Vec::new();
        for text in &self.operator_key {
            let (code, path) = text.split_once('=').ok_or_else(|| {
                Failure::usage(format!("--operator-key {text:?}: expected CODE=FILE, such as YZ=yz.key"))
            })?;
            codes.push(crate::failure::parse("--operator-key", code)?);
            paths.push(PathBuf::from(path));
        }
        let operators = codes.into_iter().zip(self.clerk.load_keys(&paths)?).collect();
        let payers = payers_of(to_send.iter().map(|(_, order)| *order));
        accounts.open_missing(client, &payers, keys.first(), &operators).await
    }
}

/// Shows warnings; beyond some, only how many there are.
fn note_warnings(warnings: &[String]) {
    warnings.iter().take(FAULTS_SHOWN).for_each(|warning| feedback::note(format_args!("warning: {warning}")));
    if warnings.len() > FAULTS_SHOWN {
        feedback::note(format_args!("and {} more warnings (--json lists all)", warnings.len() - FAULTS_SHOWN));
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
    feedback::note(format_args!("note:  {} account(s) {when}: {}{more}", accounts.len(), listed.join(", ")));
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_order_that_was_paid_with_other_details_needs_a_new_id() {
        let summary = Summary { orders: 2, paid: 1, paid_otherwise: 1, ..Summary::default() };
        let failure = verdict(&summary, Path::new("r.csv")).unwrap_err();
        assert_eq!(failure.exit, Exit::Refused);
        assert!(failure.hint.unwrap().contains(NEW_ID_HINT));
    }

    #[test]
    fn a_file_is_not_done_while_an_order_to_another_bank_is_pending_or_returned() {
        let exit = |summary: Summary| verdict(&summary, Path::new("r.csv")).err().map(|failure| failure.exit);
        assert_eq!(exit(Summary { pending: 1, ..Summary::default() }), None);
        assert_eq!(
            exit(Summary { pending: 1, in_transit: 1, undelivered: 1, ..Summary::default() }),
            Some(Exit::Unknown)
        );
        assert_eq!(exit(Summary { undelivered: 1, ..Summary::default() }), Some(Exit::Refused));
        let returned = verdict(&Summary { undelivered: 1, ..Summary::default() }, Path::new("r.csv")).unwrap_err();
        let object = serde_json::to_string(&returned.object()).unwrap();
        assert!(object.contains("give it a new order id") && !object.contains(NEW_ID_HINT), "{object}");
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
