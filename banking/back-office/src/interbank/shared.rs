//! The audit's reading of the shared ledger: every bundle, posting and anchor in the history of a bank's settlement accounts.

use super::matching::{Key, Matching, Period, Step};
use super::report::{Report, add};
use crate::failure::Failure;
use crate::interbank::history::{Bundle, History, clearing, transaction_of};
use crate::statuses::is_unknown_route;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;
use syndic_client::api::account::HistoryEntry;
use syndic_client::api::asset::AssetKind;
use syndic_client::api::families::direct::views::{DEPOSITS, DepositPage};
use syndic_client::api::families::interbank::views::{ChannelStatus, InterbankQuery};
use syndic_client::api::number::Whole;
use syndic_client::api::text::InstitutionText;
use syndic_client::api::transaction::{Direction, TransactionState};
use syndic_client::client::Client;
use syndic_client::interbank::private_ledger::Anchor;
use syndic_client::interbank::{LineKind, LineOutcome, OpenError, Opened, Uetr};
use syndic_client::sealing::Opener;
use syndic_client::time_text::utc;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::interbank::{Channel, Closing, Mode};
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::{Actor, Instruction};
use syndic_types::numbers::{Amount, Timestamp};

/// A gateway anchors every 10 minutes. A bank that goes on paying for this long after an anchor is a finding.
const UNANCHORED_MILLISECONDS_MAX: u64 = 60 * 60 * 1_000;

pub struct Reader<'a> {
    client: &'a Client,
    keys: &'a [Opener],
    bank: InstitutionCode,
    report: &'a mut Report,
    matching: &'a mut Matching,
    /// Several of the bank's accounts can show the same bundle.
    closed: BTreeSet<(Channel, u64)>,
    open: BTreeMap<(Channel, u64), Bundle>,
    /// For each channel, the ordinal numbers of the acceptances that were found.
    acceptances: BTreeMap<Channel, BTreeSet<u64>>,
    /// The payments that were accepted, by their sender.
    paid: BTreeSet<(InstitutionCode, Uetr)>,
    /// The numbers of the deliveries that were found.
    deliveries: BTreeSet<u64>,
    anchors: Anchors,
}

/// What a bank has recorded about its private ledger.
#[derive(Default)]
pub struct Anchors {
    all: Vec<(Timestamp, Anchor)>,
    /// The times of the bank's first and last acceptances that were read.
    active: Option<(Timestamp, Timestamp)>,
}

impl<'a> Reader<'a> {
    pub fn new(
        client: &'a Client,
        keys: &'a [Opener],
        bank: InstitutionCode,
        report: &'a mut Report,
        matching: &'a mut Matching,
    ) -> Self {
        let (closed, open, acceptances, paid, deliveries, anchors) = Default::default();
        Self { client, keys, bank, report, matching, closed, open, acceptances, paid, deliveries, anchors }
    }

    /// Reads the present settlement accounts and the former ones, from a time on.
    pub async fn read(mut self, former: &[AccountId], start: Timestamp) -> Result<Anchors, Failure> {
        let query = InterbankQuery { institution: Some(InstitutionText(self.bank)), ..InterbankQuery::default() };
        let channels = self.client.interbank_channels(&query).await?.channels;
        let mut accounts: BTreeSet<AccountId> = former.iter().copied().collect();
        let mut currencies: BTreeSet<AssetCode> = channels.iter().map(|status| status.channel.currency.0).collect();
        let delivered = self.last_delivery().await?;
        if delivered > 0 {
            currencies.extend(self.deposit_currencies().await?);
        }
        for currency in currencies {
            accounts.extend(self.read_member(currency).await?);
        }
        if accounts.is_empty() {
            return Err(Failure::usage(format!("{} has no visible channel or settlement account", self.bank)).hint(
                "check that --node is a node of the shared ledger, and that the credential's scope includes the bank",
            ));
        }
        for account in accounts {
            let mut history = History::since(self.client, account, start);
            while let Some(entry) = history.older("the beginning of the audited period").await? {
                self.read_entry(account, &entry).await?;
            }
        }
        for (place, bundle) in std::mem::take(&mut self.open) {
            if !self.closed.contains(&place) {
                self.read_bundle(&bundle).await?;
            }
        }
        channels.iter().try_for_each(|status| self.check_complete(status, start == Timestamp::ZERO))?;
        let first = if start == Timestamp::ZERO { Some(1) } else { self.deliveries.first().copied() };
        if let Some(number) =
            first.and_then(|first| (first..=delivered).find(|number| !self.deliveries.contains(number)))
        {
            return Err(Failure::usage(format!("delivery number {number} is in none of the accounts' histories"))
                .hint("name the bank's former settlement accounts with --settlement-account"));
        }
        Ok(self.anchors)
    }

    async fn last_delivery(&self) -> Result<u64, Failure> {
        match self.client.fetch::<DepositPage>(DEPOSITS, &serde_json::json!({"bank": self.bank.to_string()})).await {
            Err(error) if is_unknown_route(&error) => Ok(0),
            page => Ok(page?.deliveries.0),
        }
    }

    /// The currencies in which the bank takes deposits. Those need no channel.
    async fn deposit_currencies(&self) -> Result<Vec<AssetCode>, Failure> {
        let assets = self.client.assets().await?.assets;
        let mut found = Vec::new();
        let currencies = assets.iter().filter(|asset| asset.kind == AssetKind::Currency);
        for currency in currencies.filter_map(|asset| asset.asset.parse().ok()) {
            match self.client.deposit_address(self.bank, currency).await {
                Err(error) if error.problem().is_some_and(|problem| problem.status == 404) => {}
                address => found.push(address.map(|_| currency)?),
            }
        }
        Ok(found)
    }

    /// Notes the bank's balance and debt in a clearing, and gives its settlement account.
    async fn read_member(&mut self, currency: AssetCode) -> Result<Option<AccountId>, Failure> {
        let members = clearing(self.client, currency).await?.members;
        let Some(member) = members.iter().find(|member| member.institution.0 == self.bank) else { return Ok(None) };
        let account = member.forecast.account.0;
        let balance = balance_of(self.client, account, currency.as_str()).await?;
        let totals = self.report.totals(currency);
        totals.settlement_balance = balance;
        for bilateral in &member.bilaterals {
            add(&mut totals.owed, Amount::new(bilateral.owed.0));
        }
        Ok(Some(account))
    }

    async fn read_entry(&mut self, account: AccountId, entry: &HistoryEntry) -> Result<(), Failure> {
        if entry.state == TransactionState::Applied && entry.events.is_empty() && entry.postings.is_empty() {
            return self.read_anchors(account, entry).await;
        }
        let Self { client, keys, report, matching, deliveries, .. } = self;
        let lines = (report.lines_sent, report.lines_received);
        super::direct::Reader { client, keys, report, matching, deliveries }.read(account, entry).await?;
        if lines != (self.report.lines_sent, self.report.lines_received) {
            self.anchors.note_activity(Timestamp::new(entry.time.0));
        }
        for bundle in Bundle::all_of(self.client, entry)? {
            let place = (bundle.channel, bundle.sequence);
            if ![bundle.channel.from, bundle.channel.to].contains(&self.bank) {
                continue;
            }
            let Some(closed) = &bundle.closed else {
                if !self.closed.contains(&place) {
                    self.open.insert(place, bundle);
                }
                continue;
            };
            if closed.closing == Closing::Accepted {
                self.acceptances.entry(bundle.channel).or_default().insert(closed.accepted);
                self.anchors.note_activity(bundle.time);
                let totals = self.report.totals(bundle.channel.currency);
                for posting in entry.postings.iter().filter(|posting| posting.instruction == closed.by.instruction) {
                    let total = match posting.direction {
                        Direction::Debit => &mut totals.settlement_debits,
                        Direction::Credit => &mut totals.settlement_credits,
                    };
                    add(total, Amount::new(posting.amount.0));
                }
            }
            if self.closed.insert(place) {
                self.read_bundle(&bundle).await?;
            }
        }
        Ok(())
    }

    async fn read_anchors(&mut self, account: AccountId, entry: &HistoryEntry) -> Result<(), Failure> {
        if entry.meaning.is_empty() {
            return Err(Failure::usage(format!("the node lacks the content of transaction {}", entry.transaction)));
        }
        let status = self.client.transaction(transaction_of(entry)?, None, Duration::ZERO).await?;
        // A transaction that the bank's own credential cannot see is not the bank's.
        let instructions = status.content.map(|content| content.instructions).unwrap_or_default();
        for instruction in instructions.iter().filter_map(|fields| Instruction::try_from(fields).ok()) {
            let own = Anchor::of(&instruction).filter(|(author, _)| *author == Actor::Account(account));
            self.anchors.all.extend(own.map(|(_, anchor)| (Timestamp::new(entry.time.0), anchor)));
        }
        Ok(())
    }

    async fn read_bundle(&mut self, bundle: &Bundle) -> Result<(), Failure> {
        match bundle.open(self.client, self.keys).await? {
            None => {}
            Some(Ok(opened)) => self.add_lines(bundle, &opened),
            Some(Err(OpenError::NoKey)) => {
                let error = format!("{} of {} is sealed to none of these keys", bundle.name(), utc(bundle.time));
                return Err(Failure::usage(error)
                    .hint("add the key that was published then with --sealing-key, or begin later with --since")
                    .code("not_a_reader"));
            }
            Some(Err(error)) => {
                let is_own_fault = bundle.channel.from == self.bank || bundle.closing() == Some(Closing::Accepted);
                let list = if is_own_fault { &mut self.report.findings } else { &mut self.report.notes };
                list.push(format!("{} is invalid: {error}", bundle.name()));
            }
        }
        Ok(())
    }

    fn add_lines(&mut self, bundle: &Bundle, opened: &Opened) {
        let Channel { currency, from, .. } = bundle.channel;
        let mut accepted = Whole(0);
        let is_outgoing = from == self.bank;
        self.report.bundles.0 += 1;
        for (index, line) in (0..=u8::MAX).zip(opened.lines()).filter(|(_, line)| line.kind.moves_money()) {
            let key = Key { uetr: line.uetr, asset: currency, amount: line.amount };
            let payer = line.payer.account;
            let payee = line.payee.account;
            let step = match bundle.outcome(index).map(LineOutcome::is_paid) {
                None => Step::Open,
                Some(true) => Step::Paid,
                Some(false) => Step::Unpaid,
            };
            if is_outgoing {
                self.matching.outgoing(key, bundle.time, step, Some(payer), payee);
            }
            if step != Step::Paid {
                continue;
            }
            add(&mut accepted, line.amount);
            if is_outgoing {
                self.report.lines_sent.0 += 1;
            } else {
                self.report.lines_received.0 += 1;
                self.matching.accepted(key, bundle.time, (payer, payee), line.kind);
            }
            if line.kind == LineKind::Payment && !self.paid.insert((from, line.uetr)) {
                let list = if is_outgoing { &mut self.report.findings } else { &mut self.report.notes };
                list.push(format!("{from} paid {} more than once, also in {}", line.uetr, bundle.name()));
            }
        }
        if bundle.closed.as_ref().is_some_and(|closed| closed.settled.get() != accepted.0) {
            self.report.findings.push(format!("the accepted lines of {} are not what it settled", bundle.name()));
        }
        let totals = self.report.totals(currency);
        let total = match (is_outgoing, bundle.mode) {
            (true, Mode::Gross) => &mut totals.sent_gross,
            (true, Mode::Net) => &mut totals.sent_net,
            (false, Mode::Gross) => &mut totals.received_gross,
            (false, Mode::Net) => &mut totals.received_net,
        };
        add(total, Amount::new(accepted.0));
    }

    fn check_complete(&self, status: &ChannelStatus, is_from_genesis: bool) -> Result<(), Failure> {
        let channel = status.channel.channel();
        let none = BTreeSet::new();
        let found = self.acceptances.get(&channel).unwrap_or(&none);
        let first = if is_from_genesis { Some(1) } else { found.first().copied() };
        match first.and_then(|first| (first..=status.accepted.0).find(|number| !found.contains(number))) {
            None => Ok(()),
            Some(number) => Err(Failure::usage(format!(
                "acceptance number {number} of {channel} is in none of the accounts' histories"
            ))
            .hint("name the bank's former settlement accounts with --settlement-account")),
        }
    }
}

/// An account's whole holding, with what is reserved.
pub(crate) async fn balance_of(client: &Client, account: AccountId, asset: &str) -> Result<Whole, Failure> {
    let balances = client.balances(&account.to_string()).await?.balances;
    let own = balances.iter().find(|balance| balance.asset == asset);
    Ok(Whole(own.map_or(0, |own| own.available.0.saturating_add(own.held.0))))
}

impl Anchors {
    fn note_activity(&mut self, time: Timestamp) {
        let (first, last) = self.active.unwrap_or((time, time));
        self.active = Some((first.min(time), last.max(time)));
    }

    /// Compares each anchor with the private ledger's block.
    pub async fn check(&self, private: &Client, period: &Period, report: &mut Report) -> Result<(), Failure> {
        let head = private.status().await?.height;
        let mut matched = 0;
        for (time, Anchor { height, block }) in &self.all {
            let anchored = format!("block {height}, which the bank anchored at {}", utc(*time));
            if *height > head.0 {
                if !period.recent.contains(time) {
                    report.findings.push(format!("the private ledger ends at block {head}, before {anchored}"));
                }
            } else if private.block(&height.to_string()).await?.block.digest == block.to_string() {
                matched += 1;
            } else {
                report.findings.push(format!("the private ledger was rewritten: it has another {anchored}"));
            }
        }
        report.private_height = Some(head);
        report.anchors = Some(Whole(matched));
        if let Some((first, last)) = self.active {
            let newest = self.all.iter().map(|(time, _)| *time).max().unwrap_or(first);
            if last.since(newest) > UNANCHORED_MILLISECONDS_MAX {
                let newest = utc(newest);
                let last = utc(last);
                report
                    .findings
                    .push(format!("the bank has no anchor after {newest}, but exchanged payments until {last}"));
            }
        }
        Ok(())
    }
}
