//! `syndic interbank audit`: match a bank's bundles with its settlement account and its private ledger.
//!
//! - it reads the shared ledger first, so every line that it sees has its order on a private node that is up to date;
//! - if it cannot read everything in its period, it fails instead of reporting on a part.

use crate::connection::private_client;
use crate::context::GlobalArguments;
use crate::signing::sealing::load_keys;
use clap::Args;
use std::path::PathBuf;
use std::time::Duration;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::clock;
use syndic_back_office::failure::{Exit, Failure};
use syndic_back_office::interbank::matching::check_since;
use syndic_back_office::interbank::matching::{Matching, Period};
use syndic_back_office::interbank::report::Report;
use syndic_back_office::interbank::{books, shared};
use syndic_client::api::number::Whole;
use syndic_client::time_text;
use syndic_types::account::AccountId;
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::Timestamp;

/// How long the audit waits for the list of held payments.
const HOLDS_PATIENCE: Duration = Duration::from_secs(5);

#[derive(Debug, Args)]
pub(crate) struct Audit {
    /// The bank's code. --node is a node of the shared ledger
    bank: InstitutionCode,
    /// Key file of a sealing key of the bank or of its auditor; repeat for earlier keys
    #[arg(long, value_name = "FILE", required = true)]
    sealing_key: Vec<PathBuf>,
    /// A node or replica of the bank's private ledger. Without one, only the shared ledger is checked
    #[arg(long, value_name = "URL", group = "private")]
    private_node: Option<String>,
    /// The same as a profile of `syndic profile set`, for a node that needs credentials
    #[arg(long, value_name = "NAME", group = "private")]
    private_profile: Option<String>,
    /// Check only the payments from this day or time on, such as 2026-11-25; the default is all history
    #[arg(long, value_name = "TIME", value_parser = time_text::time)]
    since: Option<Timestamp>,
    /// How long a payment may be in transit between the ledgers before that is a finding
    #[arg(long, value_name = "SECONDS", default_value_t = 300)]
    grace: u32,
    /// Also read the history of this former settlement account; repeat for each
    #[arg(long, value_name = "ACCOUNT")]
    settlement_account: Vec<AccountId>,
    /// Require the settlement balance, less the bank's net obligations, to cover all customers' balances
    #[arg(long, requires = "private")]
    full_backing: bool,
}

pub(super) async fn run(global: &GlobalArguments, command: &Audit) -> Result<(), Failure> {
    let private = private_client(command.private_profile.as_deref(), command.private_node.as_deref())?;
    let (client, keys) = (global.client()?, load_keys(&command.sealing_key)?);
    let (status, book) = (client.status().await?, AssetBook::load(&client).await?);
    let (grace, since) = (u64::from(command.grace) * 1_000, command.since.unwrap_or_default());
    // A payment that began just before the period is read whole, and then left out.
    let (start, head) = (since.saturating_sub(grace), Timestamp::new(status.block_time.0));
    check_since(since, head.max(clock::now()))?;
    let (mut report, mut matching) = (Report::new(command.bank, status.height), Matching::default());
    let reader = shared::Reader::new(&client, &keys, command.bank, &mut report, &mut matching);
    let anchors = reader.read(&command.settlement_account, start).await?;
    if let Some(private) = &private {
        if private.chain().await? == client.chain().await? {
            return Err(Failure::usage("the private node serves the shared ledger, not the bank's private ledger"));
        }
        let books = books::Books::of(private, command.bank).await?;
        books.read(private, start, &mut report, &mut matching).await?;
        books.read_balances(private, &mut report).await?;
        let period = Period { since, recent: head.saturating_sub(grace)..=clock::now().saturating_add(grace) };
        anchors.check(private, &period, &mut report).await?;
        // Holds only explain findings, so the audit does not need a gateway that answers.
        if !matching.differences(&period, &book).0.is_empty()
            && let Ok(Ok(held)) = tokio::time::timeout(HOLDS_PATIENCE, private.held_payments()).await
        {
            for payment in &held.payments {
                matching.name_hold(payment);
            }
        }
        let (findings, in_transit) = matching.differences(&period, &book);
        report.findings.extend(findings);
        report.in_transit = Some(Whole(in_transit));
    }
    if command.full_backing {
        report.check_backing(&book);
    }
    report.conclude(&book);
    global.answer(&report, || report.describe(&book));
    if report.is_sound { Ok(()) } else { Err(Failure::reported(Exit::Refused)) }
}
