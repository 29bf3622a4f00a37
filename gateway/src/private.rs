//! The books of a bank that keeps its customers on a private ledger.
//!
//! - a customer pays a customer of another bank by paying its proxy account, and the ledger's history is the queue;
//! - every booking is one transaction that claims the idempotency key of its line, whatever the outcome;
//! - everything in memory is a cache of final blocks, so any number of gateways can share the ledger.
//!
//! `syndic_client::interbank::private_ledger` has the accounts and references on which auditors rely.

mod answers;
mod banks;
mod booking;
mod cancellations;
mod config;
mod currencies;
mod customer_returns;
mod deferred;
mod details;
mod directory;
mod history;
mod incoming;
mod keys;
mod ledger;
mod log;
mod lost;
mod node;
mod notices;
mod outcomes;
mod payees;
mod progress;
mod records;
mod retail;
mod setup;
#[cfg(test)]
mod tests;
mod voids;

pub use config::PrivateConfig;
pub use keys::replace_key;
pub use setup::setup;

use crate::books::{
    Books, Closing, Customers, Mark, Membership, Outcome, Outgoing, Page, Position, Progress, Queue, Route, Tracked,
    Unsettled,
};
use crate::fault::Fault;
use async_trait::async_trait;
use ledger::Ledger;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::sync::atomic::AtomicBool;
use syndic_client::api::account::AccountStatus;
use syndic_client::api::addressing::Banks;
use syndic_client::api::gateway::OutboundId;
use syndic_client::api::name::NameMatch;
use syndic_client::interbank::private_ledger::{Anchor, position_account, suspense_account};
use syndic_client::interbank::{Line, Party, Reason, Uetr};
use syndic_types::account::AccountId;
use syndic_types::families::interbank::Channel;
use syndic_types::instruction::Instruction;

/// A bank's private ledger.
pub struct PrivateBooks {
    ledger: Arc<dyn Ledger>,
    membership: Membership,
    position: AccountId,
    suspense: AccountId,
    records: records::CustomerRecords,
    are_banks_recorded: AtomicBool,
    currencies: currencies::Known,
    deferred: deferred::Blocks,
    directory: directory::Known,
    recent: history::Recent,
    older_recalls: cancellations::Older,
    outcomes: outcomes::Known,
}

impl PrivateBooks {
    /// Reads the files that the configuration names. It does not contact a node.
    ///
    /// # Errors
    /// A file or an address cannot be used.
    pub fn new(config: &PrivateConfig, membership: &Membership) -> Result<Self, Fault> {
        let records = records::CustomerRecords::open(config.customers_file.as_deref(), membership.bank)?;
        Ok(Self::on(Arc::new(node::Nodes::new(config)?), membership, records))
    }

    fn on(ledger: Arc<dyn Ledger>, membership: &Membership, records: records::CustomerRecords) -> Self {
        booking::register_metrics();
        Self {
            ledger,
            membership: membership.clone(),
            position: position_account(membership.bank),
            suspense: suspense_account(membership.bank),
            records,
            are_banks_recorded: AtomicBool::new(false),
            currencies: currencies::Known::default(),
            deferred: deferred::Blocks::default(),
            directory: directory::Known::default(),
            recent: history::Recent::default(),
            older_recalls: cancellations::Older::default(),
            outcomes: outcomes::Known::default(),
        }
    }

    /// Records the configured banks and currencies on the ledger.
    async fn set_up(&self) -> Result<(), Fault> {
        self.enable_banks().await?;
        self.enable_currencies().await?;
        self.check_setup().await
    }

    async fn check_setup(&self) -> Result<(), Fault> {
        self.check_banks().await?;
        self.check_currencies().await
    }

    /// Whether a customer of this bank could hold the account.
    fn is_customer(&self, account: AccountId) -> bool {
        account.institution == self.membership.bank
            && account != self.position
            && account != self.suspense
            && !self.is_own_proxy(account)
    }

    fn is_proxy(&self, account: AccountId) -> bool {
        self.membership.other_banks.contains(&account.institution) || self.is_own_proxy(account)
    }

    /// Fills in the parties' names and addresses. An account's label stands in for a missing record, or for a name
    /// that the payer did not give.
    async fn name_parties(&self, payments: &mut [Outgoing]) -> Result<(), Fault> {
        let records = self.records.current().await;
        let mut unnamed = Vec::new();
        for payment in payments.iter_mut() {
            match records.party(payment.line.payer.account) {
                Some(party) => payment.line.payer = party,
                None => unnamed.push(payment.line.payer.account),
            }
            unnamed.extend(payment.line.payee.name.as_str().is_empty().then_some(payment.line.payee.account));
        }
        let accounts = self.ledger.accounts(&unnamed, None).await?;
        for party in payments.iter_mut().flat_map(|payment| [&mut payment.line.payer, &mut payment.line.payee]) {
            if let Some(found) = accounts.get(&party.account).filter(|_| party.name.as_str().is_empty()) {
                party.name = Party::new(party.account, &found.label).name;
            }
        }
        Ok(())
    }
}

#[async_trait]
impl Books for PrivateBooks {
    async fn head(&self, known: Position) -> Result<Mark, Fault> {
        self.check_setup().await?;
        if self.recent.end().is_some_and(|end| end.position == known) {
            self.ledger.await_block_after(history::height_of(known)).await;
        }
        self.refresh().await
    }

    async fn verify(&self, mark: Mark) -> Result<(), Fault> {
        self.check_mark(mark).await
    }

    async fn outgoing(
        &self,
        queue: Queue,
        after: Position,
        until: Option<Position>,
        limit: usize,
    ) -> Result<Page, Fault> {
        let mut page = self.page(queue, after, until, limit.max(1)).await?;
        if !page.payments.is_empty() {
            self.name_parties(&mut page.payments).await?;
        }
        Ok(page)
    }

    async fn conclude(&self, closing: &Closing, outcomes: &[(Outgoing, Outcome)]) -> Result<Mark, Fault> {
        self.check_age(closing).await?;
        self.conclude_lines(closing, outcomes).await
    }

    async fn check(&self, channel: Channel, lines: &[Line]) -> Result<Vec<Option<Reason>>, Fault> {
        self.check_setup().await?;
        let mut lines = lines.to_vec();
        self.localise(lines.iter_mut().collect()).await?;
        self.check_lines(channel.currency, &lines).await
    }

    async fn confirm(&self, lines: &[Line]) -> Result<Vec<(NameMatch, Option<Reason>)>, Fault> {
        let mut lines = lines.to_vec();
        self.localise(lines.iter_mut().collect()).await?;
        let payees: Vec<AccountId> = lines.iter().map(|line| line.payee.account).collect();
        let accounts = self.ledger.accounts(&payees, None).await?;
        let records = self.records.current().await;
        let answer = |payee: &Party| match accounts.get(&payee.account).filter(|_| self.is_customer(payee.account)) {
            None => (NameMatch::NotAvailable, Some(Reason::AC01)),
            Some(found) if found.status == AccountStatus::Closed => (NameMatch::NotAvailable, Some(Reason::AC04)),
            // Never the label, which the holder can set to any name.
            Some(_) => (records.compare(payee.account, payee.name.as_str()), None),
        };
        Ok(lines.iter().map(|line| answer(&line.payee)).collect())
    }

    async fn credit(&self, closing: &Closing, lines: &[(u8, Line)]) -> Result<Mark, Fault> {
        self.check_age(closing).await?;
        let mut lines = lines.to_vec();
        let moved = self.localise(lines.iter_mut().map(|(_, line)| line).collect()).await?;
        self.credit_lines(closing, &lines, &moved).await
    }

    async fn credit_flagged(&self, closing: &Closing, lines: &[(u8, Line)]) -> Result<Mark, Fault> {
        self.check_age(closing).await?;
        let mut lines = lines.to_vec();
        self.localise(lines.iter_mut().map(|(_, line)| line).collect()).await?;
        self.book_credits(closing, &lines, true).await
    }

    async fn progress(&self) -> Result<Option<Progress>, Fault> {
        self.read_progress().await
    }

    async fn arrivals(&self, uetr: Uetr, payer: AccountId) -> Result<Vec<Route>, Fault> {
        self.routes_of(uetr, payer).await
    }

    async fn read_log(&self, number: u64) -> Result<Option<(Vec<u8>, Vec<Mark>)>, Fault> {
        self.read_entry(number).await
    }

    async fn append_log(&self, number: u64, content: &[u8], places: u8) -> Result<(), Fault> {
        self.append_entry(number, content, places).await
    }

    async fn cancelled(&self, payments: &[(Position, &Line)]) -> Result<BTreeSet<Uetr>, Fault> {
        self.find_cancelled(payments).await
    }

    async fn unsettled_recalls(&self, lines: &[Outgoing]) -> Result<BTreeMap<Position, Unsettled>, Fault> {
        self.find_unsettled_recalls(lines).await
    }

    async fn filed(&self, payments: &[Outgoing]) -> Result<BTreeSet<Position>, Fault> {
        self.find_filed(payments).await
    }

    async fn record_progress(&self, progress: Progress) -> Result<(), Fault> {
        self.write_progress(progress).await
    }

    /// A payment that is made again has a new id, and only its payer can be debited. So the lines stay out of the queue.
    async fn readmit(&self, channel: Channel, lines: &[Line]) -> Result<(), Fault> {
        self.record_lost(channel.currency, lines).await
    }

    async fn repeats(&self, channel: Channel, payments: &[Outgoing]) -> Result<BTreeSet<Position>, Fault> {
        self.find_repeats(channel.currency, payments).await
    }

    async fn voided(&self, payments: &[Outgoing]) -> Result<Vec<Position>, Fault> {
        self.find_voided(payments).await
    }

    async fn blocked(&self, channel: Channel, payments: &[Outgoing]) -> Result<BTreeSet<Position>, Fault> {
        let orders: Vec<&Outgoing> =
            payments.iter().filter(|payment| customer_returns::is_customer_order(&payment.line)).collect();
        let payers: Vec<AccountId> = orders.iter().map(|order| order.line.payer.account).collect();
        let accounts = self.ledger.accounts(&payers, Some(channel.currency)).await?;
        let is_blocked = |payer: AccountId| accounts.get(&payer).is_some_and(|found| found.is_blocked);
        Ok(orders
            .iter()
            .filter(|order| is_blocked(order.line.payer.account))
            .map(|order| order.mark.position)
            .collect())
    }

    async fn sweep(&self) -> Result<(), Fault> {
        self.retry_deferred().await?;
        self.copy_directory().await
    }

    async fn note_directory(&self, banks: &Banks) -> Result<(), Fault> {
        self.follow_directory(&banks.profiles).await
    }

    async fn anchor(&self, settlement_account: AccountId) -> Result<Option<Instruction>, Fault> {
        let block = self.ledger.attested().await?;
        Ok(block.map(|block| Anchor { height: block.height, block: block.digest }.instruction(settlement_account)))
    }
}

#[async_trait]
impl Customers for PrivateBooks {
    async fn open_payee(&self, payer: AccountId, payee: AccountId) -> Result<Option<u64>, Fault> {
        let accounts = self.ledger.accounts(&[payer], None).await?;
        self.learn_numbers(&[payer, payee]).await?;
        let is_open = accounts.get(&payer).is_some_and(|found| found.status != AccountStatus::Closed);
        if !is_open || !self.is_customer(payer) || !self.is_proxy(payee) {
            return Ok(None);
        }
        // Without a name until the other bank confirms one: the label travels with other customers' payments too.
        self.open_proxies(&[Party::new(payee, "")]).await?;
        Ok(Some(self.ledger.required_height()))
    }

    fn require_height(&self, height: u64) {
        self.ledger.require_height(height);
    }

    async fn name_payee(&self, payee: AccountId, name: &str) -> Result<(), Fault> {
        self.open_proxies(&[Party::new(payee, name)]).await
    }

    async fn payments(&self, ids: &[OutboundId]) -> Result<Vec<Tracked>, Fault> {
        self.track_lines(ids).await
    }
}
