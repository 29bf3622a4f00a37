//! The first stage of a run: reading the file, and finding out what the ledger says about its accounts and dates.

mod checking;
mod pulling;

pub(super) use checking::{PAYOUTS_SINCE, Traits};

use super::rows::EarlierRows;
use super::stored::Timing;
use super::written::Written;
use super::{PayFile, Purpose, sealed};
use crate::assets::AssetBook;
use crate::failure::Failure;
use crate::feedback::Progress;
use crate::pay_file::accounts::Accounts;
use crate::pay_file::columns::{Doubts, Fault};
use crate::pay_file::input::Input;
use crate::pay_file::journal::{Journal, Noted};
use crate::pay_file::orders::Order;
use crate::pay_file::outcome::Outcome;
use crate::pay_file::paid::Payments;
use crate::pay_file::pulls::Pulls;
use crate::pay_file::sending::Sender;
use crate::signing_key::SigningKey;
use checking::Checked;
use std::collections::BTreeMap;
use std::sync::Mutex;
use std::time::Duration;
use syndic_client::client::Client;
use syndic_types::account::AccountId;
use syndic_types::codec::Text;
use syndic_types::genesis::ChainId;
use syndic_types::instruction::{Instruction, RUN_LABEL_BYTES_MAX};

pub(super) type Signers = BTreeMap<AccountId, Vec<SigningKey>>;

/// What no later stage changes.
pub(super) struct Job<'a> {
    pub(super) command: &'a PayFile,
    pub(super) client: &'a Client,
    pub(super) book: &'a AssetBook,
    pub(super) input: Input<'a>,
    pub(super) run: Text<RUN_LABEL_BYTES_MAX>,
    pub(super) written: Written,
    pub(super) faults: Vec<Fault>,
    pub(super) keys: Vec<SigningKey>,
    /// The protocol version in force.
    pub(super) protocol: u32,
    pub(super) traits: Traits,
    /// The claims that record the secret of the source's identities, by their owner.
    pub(super) secret_claims: BTreeMap<AccountId, Vec<Instruction>>,
    /// The direct debits from other ledgers. They are not among the other orders.
    pub(super) distant: Vec<Order>,
    creditors: Signers,
    chain: ChainId,
    noted: Noted,
}

/// What the later stages work on. Rows are named by their places in `orders`.
pub(super) struct Work {
    pub(super) orders: Vec<Order>,
    pub(super) timing: Timing,
    pub(super) accounts: Accounts,
    pub(super) doubts: Doubts,
    pub(super) warnings: Vec<String>,
    /// The outcomes of the job's `distant` orders, and the payments of those that were collected before.
    pub(super) pulled: BTreeMap<usize, Outcome>,
    pub(super) pulled_before: EarlierRows,
}

impl Job<'_> {
    pub(super) const fn payments(&self) -> Payments<'_> {
        Payments { client: self.client, run: &self.run, noted: &self.noted, assets: self.book }
    }

    pub(super) fn pulls(&self) -> Result<Pulls<'_>, Failure> {
        Pulls::new(self.client, &self.run, &self.distant, &self.creditors, Duration::from_secs(self.command.timeout))
    }

    pub(super) fn open_journal(&self) -> Result<Mutex<Journal>, Failure> {
        Journal::open(&self.written.journal, &self.chain.to_string(), self.run.as_str()).map(Mutex::new)
    }

    pub(super) fn sender<'s>(
        &'s self,
        signers: &'s Signers,
        journal: &'s Mutex<Journal>,
        progress: &'s Progress,
    ) -> Sender<'s> {
        Sender {
            client: self.client,
            chain: self.chain,
            run: &self.run,
            signers,
            journal,
            noted: &self.noted,
            progress,
            patience: Duration::from_secs(self.command.timeout),
            in_flight: self.command.in_flight.map_or(2_000, |count| count as usize),
        }
    }

    /// Ends the all-or-nothing payouts that an interrupted command has left open, because their lines would count as pending.
    async fn end_interrupted(&self, accounts: &Accounts, orders: &[Order]) -> Result<(), Failure> {
        if let Some(payer) = accounts.delegated.keys().next() {
            return Err(Failure::usage(format!(
                "--all-or-nothing needs the own keys of {payer}, not a restricted key"
            ))
            .hint("add --for-approval, so that its keys can approve the file"));
        }
        let (signers, journal) = (accounts.signers(orders, &self.keys), self.open_journal()?);
        let progress = Progress::start(0, "orders");
        for payer in signers.keys() {
            self.sender(&signers, &journal, &progress).end_interrupted(*payer).await?;
        }
        Ok(())
    }
}

pub(super) async fn read<'a>(
    command: &'a PayFile,
    (client, book): (&'a Client, &'a AssetBook),
    mut input: Input<'a>,
    purpose: Purpose,
) -> Result<(Job<'a>, Work), Failure> {
    let Checked {
        run,
        written,
        mut orders,
        faults,
        doubts,
        accounts,
        keys,
        mut warnings,
        protocol,
        traits,
        secret_claims,
    } = command.check(client, book, &input, purpose).await?;
    let distant: Vec<Order> = orders.extract_if(.., |order| order.is_pull()).collect();
    let creditors = accounts.signers(&distant, &keys);
    let pulls = Pulls::new(client, &run, &distant, &creditors, Duration::from_secs(command.timeout))?;
    let (pulled, pulled_before) =
        command.check_pulls(&pulls, (&input, &distant), (purpose, protocol), &mut warnings).await?;
    let timing = command.timing(&input, &orders, purpose, protocol, &mut warnings)?;
    input.forget_rows();
    let chain = client.chain().await?;
    let noted = Noted::load(&written.journal, &chain.to_string(), run.as_str())?;
    let job = Job {
        command,
        client,
        book,
        input,
        run,
        written,
        faults,
        keys,
        protocol,
        traits,
        secret_claims,
        distant,
        creditors,
        chain,
        noted,
    };
    if command.all_or_nothing && !command.dry_run && !timing.stores_any() {
        job.end_interrupted(&accounts, &orders).await?;
    }
    sealed::keep_public_keys(&job.payments(), &mut orders).await?;
    Ok((job, Work { orders, timing, accounts, doubts, warnings, pulled, pulled_before }))
}
