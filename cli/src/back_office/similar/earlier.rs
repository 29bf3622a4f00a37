//! Reading the earlier payments that a new one may duplicate: the orders of its run, and all payments of the last five days.
//!
//! A few requests cover any number of payers. Only keys older than protocol 4, and nodes of older releases, need the
//! history of each account.

use super::spelling::fold;
use crate::back_office::{bookings, statuses};
use crate::clock::now;
use crate::context::AssetBook;
use crate::coverage;
pub(crate) use crate::submission::retrying::is_unavailable;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::output;
use futures::StreamExt;
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::time::{Duration, Instant};
use syndic_client::api::booking::{Booking, BookingKind, BookingsQuery};
use syndic_client::api::coverage::NO_INDEXES_STATUS;
use syndic_client::api::number::Whole;
use syndic_client::api::order::PaidOrder;
use syndic_client::api::page::{BeforeQuery, PAGE_LIMIT_MAX};
use syndic_client::api::payment_check::{KnownPayment, RECENT_PERIOD};
use syndic_client::api::payment_record::PaymentRecordKind;
use syndic_client::api::problem::ProblemKind;
use syndic_client::api::text::AccountText;
use syndic_client::api::transaction::Direction;
use syndic_client::client::{Client, ClientError};
use syndic_client::time_text::utc;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::codec::Text;
use syndic_types::families::payment_order::remittance_digest;
use syndic_types::hash::Digest;
use syndic_types::instruction::{PaymentId, RUN_LABEL_BYTES_MAX};
use syndic_types::numbers::Timestamp;
use syndic_types::transaction::TransactionId;

/// The end of the gap of a node without indexes.
pub(super) const NO_INDEXES: &str = "runs with `indexes = false`, so it cannot list earlier payments";
/// How many accounts' histories are read at once.
const ACCOUNTS_AT_ONCE: usize = 16;
/// The pause between two questions for a node that is up to date.
const PAUSE: Duration = Duration::from_millis(250);
/// A key counts as expired this many milliseconds early, or after half of a shorter retention: sending takes time.
const EXPIRY_MARGIN: u64 = 60 * 60 * 1000;

/// Counterparty, asset and amount: the details that a spreadsheet leaves alone.
pub(super) type Money = (AccountId, AssetCode, u64);

/// A payment that was made, or one that a stored file, an approval request or a standing order may still make.
#[derive(Debug, Clone)]
pub(super) struct Earlier {
    /// The payer, or the creditor of a collection.
    pub(super) account: AccountId,
    pub(super) counterparty: AccountId,
    pub(super) asset: AssetCode,
    pub(super) amount: u64,
    pub(super) run: Option<String>,
    pub(super) id: Option<String>,
    /// Whether `run` is the run in question, in any spelling.
    pub(super) is_of_run: bool,
    /// For an order of the run: whether the ledger has forgotten its key, or is about to, and would then pay it again.
    pub(super) is_key_expired: bool,
    pub(super) end_to_end_id: Option<String>,
    pub(super) remittance: Option<Digest>,
    pub(super) transaction: TransactionId,
    /// Its place in that transaction, if the list has it.
    pub(super) instruction: Option<u8>,
    /// When it was paid; none if it is pending.
    pub(super) time: Option<Timestamp>,
    /// The reference of the approval request in which it waits.
    pub(super) approval: Option<String>,
    /// Whether it is known to be a part of a split, which has no references.
    pub(super) is_split: bool,
}

impl Earlier {
    pub(super) const fn money(&self) -> Money {
        (self.counterparty, self.asset, self.amount)
    }

    /// Its order id, if it has exactly this run label.
    pub(super) fn id_in(&self, run: &str) -> Option<&str> {
        self.id.as_deref().filter(|_| self.run.as_deref() == Some(run))
    }

    /// The instruction that paid it, if it is paid and the list has that.
    pub(super) fn payment(&self) -> Option<PaymentId> {
        let instruction = self.instruction.filter(|_| self.time.is_some())?;
        Some(PaymentId { transaction: self.transaction, instruction })
    }

    /// Whether it is a pending line of a stored file.
    pub(super) const fn is_stored(&self) -> bool {
        self.time.is_none() && self.approval.is_none() && self.id.is_some()
    }

    /// It in words, as the object of a sentence.
    pub(super) fn text(&self, assets: &AssetBook) -> String {
        let name = match (&self.run, &self.id, &self.end_to_end_id) {
            (Some(run), Some(id), _) => format!("order {id:?} of run {run:?}"),
            (_, _, Some(id)) => format!("the payment with end-to-end id {id:?}"),
            _ => "a payment".to_owned(),
        };
        let (amount, transaction) = (assets.text(self.amount, self.asset.as_str()), self.transaction);
        let state = match (self.time, &self.approval) {
            (Some(time), _) => format!("paid at {}", utc(time)),
            (None, Some(request)) => format!("pending in approval request {request:?}"),
            (None, None) if self.is_stored() => "pending in a stored file".to_owned(),
            (None, None) => {
                return format!("{name} ({amount}, {}, which a standing order is due to pay)", self.counterparty);
            }
        };
        format!("{name} ({amount}, {}, {state}, transaction {transaction})", self.counterparty)
    }

    fn of_known(known: KnownPayment) -> Self {
        Self {
            account: known.account.0,
            counterparty: known.counterparty.0,
            asset: known.asset.0,
            amount: known.amount.0,
            run: known.run,
            id: known.id,
            is_of_run: false,
            is_key_expired: false,
            end_to_end_id: known.end_to_end_id,
            remittance: known.remittance_digest.map(|digest| digest.0),
            transaction: known.payment.0.transaction,
            instruction: Some(known.payment.0.instruction),
            time: known.time.map(|time| Timestamp::new(time.0)),
            approval: known.approval,
            is_split: known.kind == Some(PaymentRecordKind::Split),
        }
    }

    fn of_order(account: AccountId, paid: PaidOrder) -> Option<Self> {
        Some(Self {
            account,
            counterparty: paid.payee.parse().ok()?,
            asset: paid.asset.parse().ok()?,
            amount: paid.amount.0,
            run: Some(paid.run),
            id: Some(paid.id),
            is_of_run: false,
            is_key_expired: false,
            end_to_end_id: paid.end_to_end_id,
            remittance: remittance_digest(paid.remittance.as_deref()),
            transaction: paid.transaction.parse().ok()?,
            instruction: None,
            time: Some(Timestamp::new(paid.time.0)),
            approval: None,
            is_split: false,
        })
    }

    fn of_booking(booking: Booking) -> Option<Self> {
        Some(Self {
            account: booking.account.0,
            counterparty: booking.counterparty?.0,
            asset: booking.asset.0,
            amount: booking.amount.0,
            run: booking.run,
            id: booking.order,
            is_of_run: false,
            is_key_expired: false,
            end_to_end_id: booking.end_to_end_id,
            remittance: remittance_digest(booking.remittance.as_deref()),
            transaction: booking.payment.0.transaction,
            instruction: Some(booking.payment.0.instruction),
            time: Some(Timestamp::new(booking.time.0)),
            approval: None,
            is_split: false,
        })
    }
}

/// The earlier payments of some accounts.
#[derive(Debug, Default)]
pub(super) struct History {
    /// Those that are relevant, each once.
    pub(super) payments: Vec<Earlier>,
    /// How many recent payments each other run has, relevant or not.
    pub(super) run_sizes: HashMap<(AccountId, String), usize>,
    /// Why payments may be missing.
    pub(super) gap: Option<String>,
}

impl History {
    pub(super) fn mark_expired_keys(&mut self, retention: u64, now: Timestamp) {
        let protected = retention - EXPIRY_MARGIN.min(retention / 2);
        for payment in &mut self.payments {
            payment.is_key_expired = payment.time.is_some_and(|time| now.since(time) >= protected);
        }
    }

    /// Takes out those of some payments that were returned in full, because paying them again is no duplicate. If the
    /// node cannot tell, they all stay.
    pub(super) async fn take_returned(&mut self, client: &Client, payments: Vec<PaymentId>) -> Vec<Earlier> {
        let tracked = statuses::of(client, payments, true).await.unwrap_or_default().payments;
        let mut returned: BTreeMap<PaymentId, Vec<_>> = BTreeMap::new();
        for each in tracked.into_iter().filter(|each| each.returned.is_some_and(|sum| sum.0 >= each.amount.0)) {
            if let Some(id) = each.instruction() {
                returned.entry(id).or_default().push(each);
            }
        }
        let mut taken = Vec::new();
        // One instruction can make several payments, and each return accounts for one of them.
        self.payments.retain(|earlier| {
            let Some(parts) = earlier.payment().and_then(|id| returned.get_mut(&id)) else { return true };
            let other = Some(AccountText(earlier.counterparty));
            let found = parts.iter().position(|part| {
                (part.asset.0, part.amount.0) == (earlier.asset, earlier.amount)
                    && (part.beneficiary == other || part.originator == other)
            });
            if let Some(place) = found {
                parts.swap_remove(place);
                taken.push(earlier.clone());
            }
            found.is_none()
        });
        taken
    }
}

/// Whose payments to read.
#[derive(Debug, Default)]
pub(super) struct Question<'a> {
    /// The payers, or the creditors of collections.
    pub(super) accounts: BTreeSet<AccountId>,
    /// For collections: the accounts that are credited, each with its creditor.
    pub(super) credited: BTreeMap<AccountId, AccountId>,
    /// The run whose orders are wanted at any age.
    pub(super) run: Option<&'a Text<RUN_LABEL_BYTES_MAX>>,
}

/// Waits for a node that reports no problem. Any other may not know the latest payments.
pub(crate) async fn wait_until_current(client: &Client, patience: Duration) -> Result<(), Failure> {
    let (started, mut asked) = (Instant::now(), 0);
    while let Some(problem) = client.status().await?.problem {
        asked += 1;
        if asked >= client.nodes().len() {
            if started.elapsed() >= patience {
                let error = format!("the check for duplicate payments cannot be made: {problem}; nothing was sent");
                return Err(Failure::new(Exit::Unreachable, error)
                    .hint("run the same command again later, or choose another node with --node"));
            }
            if asked == client.nodes().len() {
                output::note(format_args!("note:  waiting for a node that is up to date: {problem}"));
            }
            tokio::time::sleep(PAUSE).await;
        }
        client.use_next_node();
    }
    Ok(())
}

impl Question<'_> {
    /// Reads the payments from the first node that has them all, and keeps the relevant ones.
    pub(super) async fn read(
        &self,
        client: &Client,
        is_relevant: &dyn Fn(&Earlier) -> bool,
    ) -> Result<History, Failure> {
        let mut nodes_left = client.nodes().len();
        loop {
            let folded_run = self.run.map(|run| fold(run.as_str()));
            let reader = Reader { client, question: self, folded_run, is_relevant, history: RefCell::default() };
            reader.read().await?;
            let mut history = reader.history.into_inner();
            nodes_left = nodes_left.saturating_sub(1);
            if history.gap.is_none() || nodes_left == 0 {
                // Several lists have the orders of the run. A paid one goes before a pending line with its key.
                history.payments.sort_by(|one, other| {
                    (one.account, &one.run, &one.id, one.time.is_none()).cmp(&(
                        other.account,
                        &other.run,
                        &other.id,
                        other.time.is_none(),
                    ))
                });
                history.payments.dedup_by(|next, one| {
                    one.id.is_some() && (one.account, &one.run, &one.id) == (next.account, &next.run, &next.id)
                });
                if history.payments.iter().any(|payment| payment.is_of_run && payment.time.is_some()) {
                    history.mark_expired_keys(client.parameters().await?.order_retention.0, now());
                }
                return Ok(history);
            }
            client.use_next_node();
        }
    }
}

/// One attempt to answer a question.
struct Reader<'a> {
    client: &'a Client,
    question: &'a Question<'a>,
    folded_run: Option<String>,
    is_relevant: &'a dyn Fn(&Earlier) -> bool,
    history: RefCell<History>,
}

impl Reader<'_> {
    /// Takes a payment in. From a list that is not `is_recent`, only the orders of the run count.
    fn add(&self, mut payment: Earlier, is_recent: bool) {
        let Question { accounts, credited, run } = self.question;
        if !accounts.contains(&payment.account) {
            payment.account = credited.get(&payment.account).copied().unwrap_or(payment.account);
        }
        payment.is_of_run = payment.run.as_deref().zip(*run).is_some_and(|(own, wanted)| {
            own == wanted.as_str() || self.folded_run.as_deref() == Some(fold(own).as_str())
        });
        if !payment.is_of_run && !is_recent {
            return;
        }
        let mut history = self.history.borrow_mut();
        if let Some(other) = payment.run.clone().filter(|_| !payment.is_of_run) {
            *history.run_sizes.entry((payment.account, other)).or_default() += 1;
        }
        if (self.is_relevant)(&payment) {
            history.payments.push(payment);
        }
    }

    /// The same for a recent payment. The order key of a direct debit is the creditor's, and any other is the payer's.
    fn add_recent(&self, payment: Earlier, is_direct_debit: bool) {
        let is_foreign = is_direct_debit == self.question.credited.is_empty();
        self.add(if is_foreign { Earlier { run: None, id: None, ..payment } } else { payment }, true);
    }

    fn note_gap(&self, gap: String) {
        self.history.borrow_mut().gap = Some(gap);
    }

    fn note_missing(&self, through: Option<u64>) {
        if let Some(height) = through {
            self.note_gap(format!("{}: {}", self.client.node(), coverage::missing_through(self.client, height)));
        }
    }

    async fn read(&self) -> Result<(), Failure> {
        let Question { accounts, credited, run } = self.question;
        let (owners, is_collection) = (Vec::from_iter(accounts.iter().copied()), !credited.is_empty());
        let credited_by = |owners: &[AccountId]| -> Vec<AccountId> {
            let own = credited.iter().filter(|(_, creditor)| owners.binary_search(creditor).is_ok());
            own.map(|(account, _)| *account).collect()
        };
        if let Some(run) = run {
            let add = |known: KnownPayment| self.add(Earlier::of_known(known), false);
            let with_old_keys = match self.client.run_orders(&owners, run, is_collection, add).await {
                Err(error) if is_unavailable(&error) => owners.clone(),
                listed => listed?,
            };
            let accounts = if is_collection { credited_by(&with_old_keys) } else { with_old_keys };
            self.read_each(accounts, None).await?;
        }
        // A collection is booked at the credited account, but waits for approval at its creditor's.
        let accounts = Vec::from_iter(accounts.iter().chain(credited.keys()).copied().collect::<BTreeSet<_>>());
        let add = |known: KnownPayment| {
            let is_debit = known.kind == Some(PaymentRecordKind::DirectDebit);
            self.add_recent(Earlier::of_known(known), is_debit);
        };
        match self.client.recent_payments(&accounts, is_collection, add).await {
            Err(error) if is_unavailable(&error) => {
                self.read_each(accounts, Some(Whole(now().get().saturating_sub(RECENT_PERIOD)))).await?;
            }
            Err(ClientError::Problem(problem)) if problem.status == NO_INDEXES_STATUS => {
                self.note_gap(format!("{} {NO_INDEXES}", self.client.node()))
            }
            listed => self.note_missing(listed?),
        }
        Ok(())
    }

    /// Reads the history of each account: all payments since a time, or else the orders of the run.
    async fn read_each(&self, accounts: Vec<AccountId>, since: Option<Whole>) -> Result<(), Failure> {
        let read = async |account: AccountId| match since.is_none() && self.question.credited.is_empty() {
            true => self.read_orders(account).await,
            false => self.read_bookings(account, since).await,
        };
        let mut results = futures::stream::iter(accounts).map(read).buffer_unordered(ACCOUNTS_AT_ONCE);
        while let Some(result) = results.next().await {
            match result {
                // The node has answered, and refuses.
                Err(failure) if failure.exit == Exit::Usage => self.note_gap(failure.error),
                other => other?,
            }
        }
        Ok(())
    }

    async fn read_orders(&self, payer: AccountId) -> Result<(), Failure> {
        let (name, mut query) = (payer.to_string(), BeforeQuery { before: None, limit: Some(PAGE_LIMIT_MAX) });
        loop {
            let page = match self.client.paid_orders(&name, &query).await {
                Err(error) if is_missing(&error, &name) => return Ok(()),
                page => page?,
            };
            for paid in page.orders.into_iter().filter_map(|paid| Earlier::of_order(payer, paid)) {
                self.add(paid, false);
            }
            self.note_missing(page.missing_through.map(|height| height.0));
            query.before = page.next;
            if query.before.is_none() {
                return Ok(());
            }
        }
    }

    async fn read_bookings(&self, account: AccountId, since: Option<Whole>) -> Result<(), Failure> {
        let name = account.to_string();
        if self.client.account(&name).await.is_err_and(|error| is_missing(&error, &name)) {
            return Ok(());
        }
        let is_recent = since.is_some();
        let query = BookingsQuery { account: Some(AccountText(account)), from: since, ..BookingsQuery::default() };
        let add = |booking: Booking| {
            let is_wanted = match (self.question.credited.is_empty(), booking.kind) {
                (_, BookingKind::Return | BookingKind::DirectDebitRefund) => false,
                (true, _) => booking.direction == Direction::Debit,
                (false, kind) => {
                    (is_recent || kind == BookingKind::DirectDebit) && booking.direction == Direction::Credit
                }
            };
            let is_direct_debit = booking.kind == BookingKind::DirectDebit;
            if booking.kind == BookingKind::Unknown {
                self.note_missing(Some(booking.height.0));
            } else if is_wanted && let Some(payment) = Earlier::of_booking(booking) {
                if is_recent { self.add_recent(payment, is_direct_debit) } else { self.add(payment, false) }
            }
            true
        };
        let missing_through = bookings::each(self.client, query, add).await?;
        self.note_missing(missing_through);
        Ok(())
    }
}

/// Whether it is the account that does not exist, and not the route.
fn is_missing(error: &ClientError, account: &str) -> bool {
    error
        .problem()
        .is_some_and(|problem| problem.code == ProblemKind::NotFound && problem.instance.as_deref() == Some(account))
}
