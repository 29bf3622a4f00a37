//! Finding bundles in the history of a settlement account, and decrypting them. A closed bundle is nowhere else.

use crate::coverage::{missing_through, not_in_history};
use crate::failure::Failure;
use std::collections::VecDeque;
use syndic_client::api::account::HistoryEntry;
use syndic_client::api::families::settlement::views::{Clearing, SETTLEMENT, SettlementQuery};
use syndic_client::api::page::{BeforeQuery, PAGE_LIMIT_MAX};
use syndic_client::api::text::AssetText;
use syndic_client::client::Client;
use syndic_client::interbank::{BundleId, LineOutcome, OpenError, Opened, Sealed};
use syndic_client::sealing::Opener;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::interbank::{Channel, Closing, Event, Mode};
use syndic_types::hash::Digest;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::PaymentId;
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::transaction::TransactionId;

/// A bundle as one of its events shows it.
#[derive(Debug, Clone)]
pub struct Bundle {
    pub channel: Channel,
    pub sequence: u64,
    /// The `interbank-send`.
    pub sent: PaymentId,
    /// The time of the event.
    pub time: Timestamp,
    pub total: Amount,
    pub root: Digest,
    pub mode: Mode,
    pub closed: Option<Closed>,
}

/// How a bundle closed.
#[derive(Debug, Clone)]
pub struct Closed {
    pub by: PaymentId,
    pub closing: Closing,
    pub settled: Amount,
    pub rejected: Vec<u8>,
    /// The reason code of a whole rejection.
    pub code: Option<String>,
    /// How many bundles of its channel were accepted until then.
    pub accepted: u64,
}

impl Bundle {
    /// The bundles that a transaction sent or closed, the last event first.
    pub fn all_of(client: &Client, entry: &HistoryEntry) -> Result<Vec<Self>, Failure> {
        let transaction = transaction_of(entry)?;
        let time = Timestamp::new(entry.time.0);
        let of_event = |(instruction, event): (u8, Event)| {
            let own = PaymentId { transaction, instruction };
            match event {
                Event::Sent { channel, sequence, total, root, mode, .. } => {
                    Self { channel, sequence, sent: own, time, total, root, mode, closed: None }
                }
                Event::Closed {
                    channel,
                    sequence,
                    sent,
                    total,
                    root,
                    mode,
                    closing,
                    settled,
                    rejected,
                    code,
                    accepted,
                    ..
                } => {
                    let rejected = rejected.into_vec();
                    let code = code.map(|code| code.to_string());
                    let closed = Some(Closed { by: own, closing, settled, rejected, code, accepted });
                    Self { channel, sequence, sent, time, total, root, mode, closed }
                }
            }
        };
        Ok(client.interbank_events(&entry.events)?.into_iter().rev().map(of_event).collect())
    }

    /// As in `bundle 7 of EUR/AB/CD/0`.
    pub fn name(&self) -> String {
        format!("bundle {} of {}", self.sequence, self.channel)
    }

    /// How it closed; none while it is open.
    pub fn closing(&self) -> Option<Closing> {
        self.closed.as_ref().map(|closed| closed.closing)
    }

    /// What became of the line at an index; none while the bundle is open.
    pub fn outcome(&self, index: u8) -> Option<LineOutcome> {
        let closed = self.closed.as_ref()?;
        LineOutcome::of(closed.closing, self.mode, closed.rejected.contains(&index))
    }

    /// Fetches and decrypts it; none if it is empty.
    pub async fn open(&self, client: &Client, keys: &[Opener]) -> Result<Option<Result<Opened, OpenError>>, Failure> {
        if self.closing() == Some(Closing::Empty) {
            return Ok(None);
        }
        let send = client.interbank_instruction(self.sent).await?;
        let sealed = send.as_ref().and_then(Sealed::of).filter(|sealed| sealed.root == self.root).ok_or_else(|| {
            Failure::usage(format!("the node does not show transaction {}, which sent {}", self.sent, self.name()))
                .hint("use a node with the full history, and a credential whose scope includes the bank")
        })?;
        let id = BundleId { chain: client.chain().await?, channel: self.channel, sequence: self.sequence };
        Ok(Some(sealed.open(id, keys)))
    }
}

/// The transactions of an account, newest first.
pub struct History<'a> {
    client: &'a Client,
    account: AccountId,
    /// None after the last page.
    query: Option<BeforeQuery>,
    entries: VecDeque<HistoryEntry>,
    missing_through: Option<u64>,
    since: Timestamp,
}

impl<'a> History<'a> {
    pub fn of(client: &'a Client, account: AccountId) -> Self {
        Self::since(client, account, Timestamp::ZERO)
    }

    /// The same, as far back as a time.
    pub fn since(client: &'a Client, account: AccountId, since: Timestamp) -> Self {
        let query = Some(BeforeQuery { before: None, limit: Some(PAGE_LIMIT_MAX) });
        Self { client, account, query, entries: VecDeque::new(), missing_through: None, since }
    }

    /// The next older entry; none after the first one. It fails where the node's history ends before that,
    /// saying that `wanted` is not in it.
    pub async fn older(&mut self, wanted: &str) -> Result<Option<HistoryEntry>, Failure> {
        while self.entries.is_empty() {
            let Some(query) = self.query.take() else {
                let missing = self.missing_through.map(|height| missing_through(self.client, height));
                let missing = missing.filter(|missing| missing.time.is_none_or(|time| time >= self.since));
                return missing.map_or(Ok(None), |missing| Err(not_in_history(wanted, missing)));
            };
            let page = self.client.history(&self.account.to_string(), &query).await?;
            self.query = page.next.map(|before| BeforeQuery { before: Some(before), ..query });
            self.missing_through = page.missing_through.map(|height| height.0);
            self.entries = page.entries.into();
        }
        Ok(self.entries.pop_front().filter(|entry| entry.time.0 >= self.since.get()))
    }
}

pub(crate) fn transaction_of(entry: &HistoryEntry) -> Result<TransactionId, Failure> {
    entry.transaction.parse().map_err(|_| Failure::usage("the node answered with a malformed transaction id"))
}

pub async fn clearing(client: &Client, currency: AssetCode) -> Result<Clearing, Failure> {
    Ok(client.fetch(SETTLEMENT, &SettlementQuery { currency: AssetText(currency) }).await?)
}

/// The account that was given, or else the settlement account of the first of two banks that the credential may see.
pub async fn settlement_account(
    client: &Client,
    given: Option<AccountId>,
    currency: AssetCode,
    [from, to]: [InstitutionCode; 2],
) -> Result<AccountId, Failure> {
    if let Some(account) = given {
        return Ok(account);
    }
    let members = clearing(client, currency).await?.members;
    let member = [from, to].into_iter().find_map(|bank| members.iter().find(|member| member.institution.0 == bank));
    member.map(|member| member.forecast.account.0).ok_or_else(|| {
        Failure::usage(format!("neither {from} nor {to} is a visible member of the clearing of {currency}"))
            .hint("name a former settlement account with --settlement-account")
    })
}
