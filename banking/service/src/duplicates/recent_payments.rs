//! The payments that a new one may duplicate: the pending payments of some accounts, and those of the last five days.
//!
//! The accounts' histories are merged, so a block that pays for thousands of them is decoded once.

use crate::Service;
use crate::failure::Failure;
use crate::history::bookings::BookingReader;
use crate::history::merged_history::MergedHistory;
use crate::history::outcome::postings_of;
use crate::statuses::outstanding::known;
use std::collections::BTreeSet;
use syndic_api_schema::number::Whole;
use syndic_api_schema::payment_check::{KnownPayment, RECENT_PERIOD, RecentPaymentPage};
use syndic_api_schema::payment_record::PaymentRecordKind;
use syndic_api_schema::text::{AccountText, AssetText, DigestText, PaymentText};
use syndic_types::account::AccountId;
use syndic_types::families::payment_order::{OrderKind, remittance_digest};
use syndic_types::numbers::{Height, Timestamp};
use syndic_types::payment_record::Payment;
use syndic_types::receipt::{Change, Place, Posting};
use syndic_types::state::{StateKey, StateValue};

/// A page ends after about so many payments, transactions or history entries.
const PAGE_PAYMENTS: usize = 20_000;
const PAGE_TRANSACTIONS: usize = 20_000;
const PAGE_ENTRIES: usize = 200_000;

/// Where a page begins.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Cursor {
    /// With the pending lines of the account that has this index. They come first, so that a line which is paid between two
    /// pages is not missed.
    Pending(usize),
    History(Position),
}

/// A place in the accounts' history.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Position {
    /// The start of the period, and the height before which it ends. Both are fixed on the first page of the history.
    since: Timestamp,
    end: Height,
    /// The height and position of the first transaction that no earlier page has read.
    next: (Height, u32),
}

impl Cursor {
    pub(crate) fn parse(text: &str) -> Option<Self> {
        let numbers: Vec<u64> = text.split('.').map(|number| number.parse().ok()).collect::<Option<_>>()?;
        match numbers[..] {
            [account] => Some(Self::Pending(account.try_into().ok()?)),
            [since, end, height, position] => Some(Self::History(Position {
                since: Timestamp::new(since),
                end: Height::new(end),
                next: (Height::new(height), position.try_into().ok()?),
            })),
            _ => None,
        }
    }

    fn text(self) -> String {
        match self {
            Self::Pending(account) => account.to_string(),
            Self::History(Position { since, end, next: (height, position) }) => {
                format!("{}.{}.{}.{position}", since.get(), end.get(), height.get())
            }
        }
    }
}

impl Service {
    /// A page of the recent payments of accounts, which must be distinct and in the same order for each page.
    pub(crate) fn recent_payments(
        &self,
        accounts: &[AccountId],
        collections: bool,
        cursor: Cursor,
    ) -> Result<RecentPaymentPage, Failure> {
        self.indexed_store()?;
        let mut page = RecentPaymentPage::default();
        let position = match cursor {
            Cursor::History(position) => position,
            Cursor::Pending(first) => {
                let snapshot = self.shared.store.snapshot()?;
                let kind = if collections { OrderKind::Collection } else { OrderKind::Payment };
                for (index, &payer) in accounts.iter().enumerate().skip(first) {
                    if page.payments.len() >= PAGE_PAYMENTS {
                        return Ok(RecentPaymentPage { next: Some(Cursor::Pending(index).text()), ..page });
                    }
                    let mut pending = self.pending(&snapshot, payer, kind)?;
                    pending.sort_by_key(|each| each.approval.is_none());
                    page.payments.extend(pending.iter().filter_map(known));
                }
                let head = snapshot.head();
                let since = head.timestamp.saturating_sub(RECENT_PERIOD);
                let end = head.height.saturating_add(1);
                Position { since, end, next: (Height::ZERO, 0) }
            }
        };
        // A backfill may close the gap while the page is read.
        let gap = self.recent_gap(accounts, position.since)?;
        let next = self.read_recent(accounts, collections, position, &mut page)?;
        page.next = next.map(|position| Cursor::History(position).text());
        // Last, because the node may have pruned its history meanwhile.
        page.missing_through = page.missing_through.max(gap).max(self.recent_gap(accounts, position.since)?);
        Ok(page)
    }

    /// Adds payments to a page, and gives the position of the next page.
    fn read_recent(
        &self,
        accounts: &[AccountId],
        collections: bool,
        position: Position,
        page: &mut RecentPaymentPage,
    ) -> Result<Option<Position>, Failure> {
        let first = position.next.max((self.first_height_from(position.since, &self.heights_kept()?)?, 0));
        let read = |account: &AccountId, from, limit| self.shared.store.history_from(account, from, limit);
        let mut history = MergedHistory::new(accounts, first.0, read)?;
        let mut reader = BookingReader::new(self);
        let wanted = accounts.iter().collect::<BTreeSet<_>>();
        let mut transactions = 0;
        let is_wanted = |account: AccountId| wanted.contains(&account);
        while let Some((height, place)) = history.next_place()?.filter(|(height, _)| *height < position.end) {
            // Earlier pages have read these, so they do not count against this one.
            if (height, place) < first {
                history.taken = 0;
                continue;
            }
            if page.payments.len() >= PAGE_PAYMENTS
                || transactions >= PAGE_TRANSACTIONS
                || history.taken >= PAGE_ENTRIES
            {
                return Ok(Some(Position { next: (height, place), ..position }));
            }
            transactions += 1;
            let is_own_side = |posting: &Posting| {
                matches!(posting.change, Change::Credit(_)) == collections
                    && matches!(posting.place, Place::Account(account) if is_wanted(account))
            };
            if !postings_of(reader.block(height)?.receipt(place)?).iter().any(is_own_side) {
                continue;
            }
            let read =
                reader.at((height, place), |_| true, |posted| Some((posted.payments()?, posted.block.timestamp)))?;
            let Some((payments, time)) = read.flatten() else {
                page.missing_through = Some(Whole(height.get()));
                continue;
            };
            let known = payments.into_iter().filter_map(|payment| known_payment(payment, collections, time));
            page.payments.extend(known.filter(|payment| is_wanted(payment.account.0)));
        }
        Ok(None)
    }

    /// The last block that this node lacks, if one of the accounts can have paid in it within the period.
    fn recent_gap(&self, accounts: &[AccountId], since: Timestamp) -> Result<Option<Whole>, Failure> {
        let Some(origin) = self.shared.store.history_start()?.filter(|origin| origin.timestamp >= since) else {
            return Ok(None);
        };
        for account in accounts {
            if let Some(StateValue::Account(state)) = self.shared.store.state(&StateKey::Account(*account))?
                && state.opened <= origin.timestamp
            {
                return Ok(Some(Whole(origin.height.get())));
            }
        }
        Ok(None)
    }
}

/// A payment from its payer's side, or for `collections` from its payee's; none if a new payment cannot duplicate it.
fn known_payment(payment: Payment, collections: bool, time: Timestamp) -> Option<KnownPayment> {
    let (payer, payee) = payment.originator.zip(payment.beneficiary).filter(|_| !payment.kind.is_reversal())?;
    let (account, counterparty) = if collections { (payee, payer) } else { (payer, payee) };
    let references = payment.references;
    let (run, id) = references.order.map(|order| (order.run.as_str().to_owned(), order.id.as_str().to_owned())).unzip();
    Some(KnownPayment {
        account: AccountText(account),
        counterparty: AccountText(counterparty),
        asset: AssetText(payment.asset),
        amount: Whole(payment.amount.get()),
        run,
        id,
        end_to_end_id: references.end_to_end_id.filter(|id| !id.is_empty()),
        remittance_digest: remittance_digest(references.remittance.as_deref()).map(DigestText),
        kind: PaymentRecordKind::of(payment.kind),
        payment: PaymentText(payment.id.instruction),
        time: Some(Whole(time.get())),
        approval: None,
    })
}
