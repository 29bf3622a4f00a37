//! The tasks that read: an account's statement, and its events.

use super::error::TaskError;
use crate::client::{Client, ClientError};
use crate::events::Events;
use std::time::{Duration, Instant};
use syndic_api_schema::booking::{
    BOOKINGS, Booking, BookingKind, BookingPage, BookingsQuery, UnsealedBooking, UnsealedBookingPage,
};
use syndic_api_schema::event::{AccountAction, EventKind, EventWithActions, EventsQuery};
use syndic_api_schema::number::Whole;
use syndic_api_schema::payment_details::UnsealedLine;
use syndic_api_schema::problem::ProblemKind;
use syndic_api_schema::refusal::Direction;
use syndic_api_schema::text::{AccountText, AssetText};
use syndic_api_schema::transaction::TransactionState;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::instruction::PaymentId;
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::transaction::TransactionId;

const PAGE_BOOKINGS: u32 = 1_000;
/// The cursor before the first event of a chain.
const CHAIN_START: &str = "0:0";
/// How long a stream tries to reconnect, and its pause between two attempts.
const RECONNECT_FOR: Duration = Duration::from_secs(300);
const RECONNECT_PAUSE: Duration = Duration::from_millis(500);

/// One debit or credit of an account.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Entry {
    /// The instruction that made it.
    pub payment: PaymentId,
    /// That instruction's transaction.
    pub transaction: TransactionId,
    /// The time of its block.
    pub time: Timestamp,
    /// The asset.
    pub asset: AssetCode,
    /// The amount as a decimal, negative for a debit.
    pub amount: String,
    /// The balance afterwards as a decimal, including what is reserved.
    pub balance: String,
    /// What made it.
    pub kind: BookingKind,
    /// The other account.
    pub counterparty: Option<AccountId>,
    /// The end-to-end id, or the reference of a hold.
    pub end_to_end_id: Option<String>,
    /// The remittance information.
    pub remittance: Option<String>,
    /// The payment that it returns or refunds.
    pub returns: Option<PaymentId>,
    /// The customer behind the settlement account in `counterparty`, if the node opens the payment's sealed line.
    pub unsealed: Option<UnsealedLine>,
}

impl Entry {
    fn of(UnsealedBooking { booking, unsealed }: UnsealedBooking, decimals: u8) -> Self {
        let sign = if booking.direction == Direction::Debit { "-" } else { "" };
        Self {
            payment: booking.payment.0,
            transaction: booking.payment.0.transaction,
            time: Timestamp::new(booking.time.0),
            asset: booking.asset.0,
            amount: format!("{sign}{}", Amount::new(booking.amount.0).to_decimal(decimals)),
            balance: Amount::new(booking.balance.0).to_decimal(decimals),
            kind: booking.kind,
            counterparty: booking.counterparty.as_ref().map(|account| account.0),
            end_to_end_id: booking.end_to_end_id.clone(),
            remittance: booking.remittance.clone(),
            returns: booking.returns.as_ref().map(|payment| payment.0),
            unsealed,
        }
    }
}

/// An account's entries in one asset and period.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Statement {
    /// The account.
    pub account: AccountId,
    /// The asset.
    pub asset: AssetCode,
    /// The balance at the start, as a decimal.
    pub opening: String,
    /// The balance at the end, as a decimal.
    pub closing: String,
    /// The entries, oldest first.
    pub entries: Vec<Entry>,
}

/// An applied transaction that concerns an account.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct AccountEvent {
    /// Store it with the result of processing this event, and pass it as `after` to resume.
    pub cursor: String,
    /// The transaction.
    pub transaction: TransactionId,
    /// The height of its block.
    pub height: u64,
    /// The time of its block.
    pub time: Timestamp,
    /// The account's debits and credits; none if nothing moved, as for a hold.
    pub entries: Vec<Entry>,
    /// What happened, such as the grant of a mandate. A node of release 0.3.0 or older gives only the kinds.
    pub actions: Vec<AccountAction>,
    /// The sealed lines that the node has opened, also those of recalls and refusals, which have no entry.
    pub unsealed: Vec<UnsealedLine>,
}

/// The events of an account, each once and in order.
#[derive(Debug)]
pub struct AccountEvents<'a> {
    client: &'a Client,
    account: AccountId,
    /// The cursor of the last event that was received.
    after: String,
    stream: Option<Events<'a>>,
    /// An event that was received and not returned yet.
    received: Option<EventWithActions>,
}

impl AccountEvents<'_> {
    /// Waits for the next event. It reconnects and fails over by itself. No event is lost if this future is dropped or fails.
    ///
    /// # Errors
    /// The node lacks the cursor or refuses the credential, or no node has answered for five minutes.
    pub async fn next(&mut self) -> Result<AccountEvent, TaskError> {
        let event = match self.received.clone() {
            Some(event) => event,
            None => self.receive().await?,
        };
        self.received = Some(event.clone());
        let EventWithActions { event, actions, unsealed } = event;
        let actions = actions.unwrap_or_else(|| actions_of_kinds(&event.kinds));
        let mut entries = Vec::new();
        for booking in &event.bookings {
            if booking.account.0 == self.account {
                let decimals = self.client.decimals_of(booking.asset.0).await?;
                entries.push(Entry::of(UnsealedBooking::among(booking.clone(), &unsealed), decimals));
            }
        }
        let transaction = event.transaction.as_ref().and_then(|id| id.parse::<TransactionId>().ok());
        let transaction = transaction.ok_or_else(|| self.client.unreadable("an event has no transaction id"))?;
        self.received = None;
        let time = Timestamp::new(event.time.0);
        Ok(AccountEvent { cursor: event.cursor, transaction, height: event.height.0, time, entries, actions, unsealed })
    }

    /// The next event of an applied transaction.
    async fn receive(&mut self) -> Result<EventWithActions, ClientError> {
        let mut failing_since: Option<Instant> = None;
        loop {
            match self.receive_any().await {
                Ok(whole) => {
                    let event = &whole.event;
                    failing_since = None;
                    self.after.clone_from(&event.cursor);
                    if event.kind == EventKind::Transaction && event.state == Some(TransactionState::Applied) {
                        return Ok(whole);
                    }
                }
                Err(error) => {
                    self.stream = None;
                    if !is_transient(&error) || failing_since.get_or_insert_with(Instant::now).elapsed() > RECONNECT_FOR
                    {
                        return Err(error);
                    }
                    self.client.use_next_node();
                    tokio::time::sleep(RECONNECT_PAUSE).await;
                }
            }
        }
    }

    async fn receive_any(&mut self) -> Result<EventWithActions, ClientError> {
        if let Some(stream) = &mut self.stream {
            return stream.next_with_actions().await;
        }
        let client = self.client;
        let query = EventsQuery {
            after: Some(self.after.clone()),
            account: Some(self.account.to_string()),
            chain: Some(client.chain().await?.to_string()),
            details: Some(true),
            transactions: None,
        };
        self.stream.insert(client.events(&query)).next_with_actions().await
    }
}

fn actions_of_kinds(kinds: &[String]) -> Vec<AccountAction> {
    let action = |kind: &String| {
        let mut action = AccountAction::default();
        action.kind.clone_from(kind);
        action
    };
    kinds.iter().filter(|kind| !kind.starts_with("idempotency-")).map(action).collect()
}

fn is_transient(error: &ClientError) -> bool {
    match error {
        ClientError::Unreachable { .. } | ClientError::Interrupted { .. } | ClientError::Answer { .. } => true,
        ClientError::Problem(problem) => {
            matches!(problem.code, ProblemKind::NotReady | ProblemKind::TryLater | ProblemKind::Failed)
        }
        ClientError::Address { .. } => false,
    }
}

impl Client {
    /// Follows the applied transactions of an account after a cursor, or else from the start of the chain.
    pub fn follow_account(&self, account: AccountId, after: Option<&str>) -> AccountEvents<'_> {
        let after = after.unwrap_or(CHAIN_START).to_owned();
        AccountEvents { client: self, account, after, stream: None, received: None }
    }

    /// The entries of an account from `since` and before `until`, with its opening and closing balance.
    ///
    /// # Errors
    /// A read fails, or the node lacks history in the period.
    pub async fn statement(
        &self,
        account: AccountId,
        asset: AssetCode,
        since: Option<Timestamp>,
        until: Option<Timestamp>,
    ) -> Result<Statement, TaskError> {
        if since.zip(until).is_some_and(|(since, until)| since >= until) {
            return Err(TaskError::input("until", "must be later than `since`"));
        }
        let decimals = self.decimals_of(asset).await?;
        let query = BookingsQuery {
            from: since.map(|time| Whole(time.get())),
            until: until.map(|time| Whole(time.get())),
            limit: Some(PAGE_BOOKINGS),
            ..bookings_of(account, asset)
        };
        let mut pages = self.pages::<UnsealedBookingPage>(BOOKINGS, &query);
        let mut bookings = Vec::<UnsealedBooking>::new();
        while let Some(page) = pages.next().await? {
            if let Some(through) = page.missing_through {
                return Err(TaskError::MissingHistory { through: through.0 });
            }
            for each in &page.bookings {
                self.check_bookings(account, asset, std::slice::from_ref(&each.booking))?;
            }
            bookings.extend(page.bookings);
        }
        let opening = match (bookings.first(), since) {
            (Some(first), _) => {
                balance_before(&first.booking).ok_or_else(|| self.unreadable("a booking's balance is impossible"))?
            }
            (None, Some(since)) => self.balance_at(account, asset, since).await?,
            (None, None) => self.initial_balance(account, asset).await?,
        };
        let closing = bookings.last().map_or(opening, |last| last.booking.balance.0);
        let [opening, closing] = [opening, closing].map(|units| Amount::new(units).to_decimal(decimals));
        let entries = bookings.into_iter().map(|booking| Entry::of(booking, decimals)).collect();
        Ok(Statement { account, asset, opening, closing, entries })
    }

    /// The balance after the last booking before a time.
    async fn balance_at(&self, account: AccountId, asset: AssetCode, time: Timestamp) -> Result<u64, TaskError> {
        let query = BookingsQuery {
            until: Some(Whole(time.get())),
            newest_first: Some(true),
            limit: Some(1),
            ..bookings_of(account, asset)
        };
        let (mut pages, mut missing) = (self.pages::<BookingPage>(BOOKINGS, &query), None);
        while let Some(page) = pages.next().await? {
            self.check_bookings(account, asset, &page.bookings)?;
            if let Some(last) = page.bookings.first() {
                return Ok(last.balance.0);
            }
            missing = missing.or(page.missing_through);
        }
        match missing {
            Some(Whole(through)) => Err(TaskError::MissingHistory { through }),
            None => self.initial_balance(account, asset).await,
        }
    }

    /// The balance from the genesis, which has no booking.
    async fn initial_balance(&self, account: AccountId, asset: AssetCode) -> Result<u64, TaskError> {
        // Read first: if no booking is found afterwards, it has never changed.
        let balances = self.balances(&account.to_string()).await?.balances;
        let query = BookingsQuery { limit: Some(1), ..bookings_of(account, asset) };
        let mut pages = self.pages::<BookingPage>(BOOKINGS, &query);
        while let Some(page) = pages.next().await? {
            if let Some(Whole(through)) = page.missing_through {
                return Err(TaskError::MissingHistory { through });
            }
            self.check_bookings(account, asset, &page.bookings)?;
            if let Some(first) = page.bookings.first() {
                return balance_before(first)
                    .ok_or_else(|| self.unreadable("a booking's balance is impossible").into());
            }
        }
        let current = balances.iter().find(|balance| balance.asset == asset.as_str());
        Ok(current.map_or(0, |balance| balance.available.0.saturating_add(balance.held.0)))
    }

    fn check_bookings(&self, account: AccountId, asset: AssetCode, bookings: &[Booking]) -> Result<(), ClientError> {
        let check =
            |booking: &Booking| self.check_subject("holding", &(account, asset), &(booking.account.0, booking.asset.0));
        bookings.iter().try_for_each(check)
    }
}

fn bookings_of(account: AccountId, asset: AssetCode) -> BookingsQuery {
    BookingsQuery { account: Some(AccountText(account)), asset: Some(AssetText(asset)), ..BookingsQuery::default() }
}

fn balance_before(booking: &Booking) -> Option<u64> {
    match booking.direction {
        Direction::Debit => booking.balance.0.checked_add(booking.amount.0),
        Direction::Credit => booking.balance.0.checked_sub(booking.amount.0),
    }
}
