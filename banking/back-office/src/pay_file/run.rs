//! A run of `syndic pay-file`: pay a file of orders, each exactly once. `docs/integrate/payment-files.md` says all about it.
//!
//! A run passes through five stages, and each imports only from earlier ones:
//!
//! 1. [`read`]: the file's orders, their accounts and their dates;
//! 2. [`decide`]: which rows were paid before, and the clerk's answers about those in question;
//! 3. [`plan`]: whether the other rows may be paid;
//! 4. [`send`]: storing and paying them;
//! 5. [`report`]: the result file and the summary. A dry run comes here from the plan.

mod decide;
mod notes;
mod plan;
mod read;
pub mod rejection;
mod report;
mod rows;
mod sealed;
mod send;
pub mod stored;
mod written;

use crate::assets::AssetBook;
use crate::failure::Failure;
use crate::pay_file::input::{FileArguments, Reading};
use crate::pay_file::payees::PayeeCheckArguments;
use crate::pay_file::questions::Question;
use crate::pay_file::report::{HEADINGS, Summary};
use crate::signing_key::SigningKey;
use crate::tables::selection::ColumnArguments;
use futures::future::LocalBoxFuture;
use std::path::PathBuf;
use std::sync::OnceLock;
use std::time::Instant;
use syndic_client::api::review::Finding;
use syndic_client::client::Client;
use syndic_types::account::AccountId;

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
    command.run.as_deref().map(written::run_label).transpose()?;
    let columns = command.columns.select(&HEADINGS)?;
    let (client, input) = (connect()?, command.input.open()?);
    let book = AssetBook::load(&client).await?;
    let (job, mut work) = read::read(command, (&client, &book), input, purpose).await?;
    let mut judged = decide::decide(&job, &mut work).await?;
    let planned = plan::plan(&job, &mut work, &mut judged).await?;
    if command.dry_run {
        return report::predict(&job, work, judged, planned).await;
    }
    let files = send::send(&job, &mut work, &mut judged, &planned).await?;
    report::report(&job, work, judged, planned, (files, columns, started)).await
}
