//! The fee of each sale, and the credit of each refund.
//!
//! The ledger does not check which payment a return names, so a credit is calculated from the payment in the history.

use super::advance::deduct;
use super::date_of;
use super::tariffs::{Tariffs, no_content};
use super::waivers::waivers;
use crate::Service;
use crate::failure::{Failure, unreadable};
use crate::history::bookings::{BookingReader, Posted};
use crate::history::terms::{reversal_term, reversed_term};
use crate::statuses::incidents::Reversal;
use crate::statuses::tracking::Place;
use std::collections::{BTreeMap, BTreeSet};
use syndic_api_schema::fees::FeeLine;
use syndic_api_schema::number::Whole;
use syndic_rules::fees::{self, credit};
use syndic_types::account::AccountId;
use syndic_types::instruction::Actor;
use syndic_types::numbers::{Epoch, Timestamp};
use syndic_types::payment_record::{Payment, PaymentKind, PaymentRecordId};
use syndic_types::protocol::ProtocolConfig;
use syndic_types::transaction::TransactionId;

/// The most transactions that are read for the refunds of one transaction's payments.
const REVERSALS_MAX: usize = 10_000;
/// The most refunds of a shop that are searched for those of a day with a waiver.
const REFUNDS_MAX: usize = 200_000;

/// A refund, with its place and its credit before waivers.
type Refunded = (PaymentRecordId, (Place, u64));

/// What a refund gives back.
#[derive(Clone, Copy)]
struct Credit {
    sale: PaymentRecordId,
    sold: Timestamp,
    fee: u64,
}

/// The credits for one transaction's sales, by refund.
type Credits = BTreeMap<PaymentRecordId, Credit>;

/// A transaction that posts to the shop, or in which a guarantee pays its refund.
struct Content {
    time: Timestamp,
    epoch: Epoch,
    payments: Vec<Payment>,
    /// The shop's refunds in the tariff's asset.
    refunds: Vec<Reversal>,
    /// A fee account's returns to the shop, one for each returned payment.
    waivers: Vec<Reversal>,
}

pub(super) struct Itemiser<'a> {
    service: &'a Service,
    tariffs: &'a Tariffs,
    reader: BookingReader<'a>,
    credits: BTreeMap<TransactionId, Credits>,
    /// The credits after waivers, by the day of the sale and by refund. Empty for a day without waivers.
    lowered: BTreeMap<u64, BTreeMap<PaymentRecordId, u64>>,
    /// How many transactions it has read.
    pub(super) reads: usize,
    /// The day of the oldest refunded sale. The lines are right only if the history is complete from then on.
    pub(super) oldest_day: u64,
    /// Off while a waiver is checked, which would otherwise read a chain of earlier days.
    pub(super) bills_excess_waivers: bool,
}

impl<'a> Itemiser<'a> {
    pub(super) const fn new(service: &'a Service, tariffs: &'a Tariffs) -> Self {
        Self {
            service,
            tariffs,
            reader: BookingReader::new(service),
            credits: BTreeMap::new(),
            lowered: BTreeMap::new(),
            reads: 0,
            oldest_day: u64::MAX,
            bills_excess_waivers: true,
        }
    }

    /// The lines of one transaction.
    pub(super) fn lines_at(&mut self, place: Place) -> Result<Vec<FeeLine>, Failure> {
        let tariffs = self.tariffs;
        let mut lines = Vec::new();
        let Some(Content { time, epoch, payments, refunds, waivers }) = self.read(place)? else { return Ok(lines) };
        for payment in payments {
            let refund = refunds.iter().find(|refund| refund.by == Some(payment.id));
            let waiver = waivers.iter().find(|waiver| self.bills_excess_waivers && waiver.by == Some(payment.id));
            let (sold, fee, returns) = if let Some(refund) = refund {
                let Some(Credit { sale, sold, fee }) = self.credit_for(refund, payment.id)? else { continue };
                (sold, self.after_waivers(tariffs.day_of(sold), payment.id)?.unwrap_or(fee), Some(sale.to_string()))
            } else if let Some(waiver) = waiver {
                let excess @ 1.. = self.service.excess_waiver(tariffs, waiver, place)? else { continue };
                (time, excess, None)
            } else {
                let Some(fee) = self.fee(&payment, time, epoch)? else { continue };
                (time, fee, None)
            };
            lines.push(FeeLine {
                payment: payment.id.to_string(),
                time: Whole(time.get()),
                date: date_of(tariffs.day_of(time)),
                amount: Whole(waiver.map_or(payment.amount.get(), |_| 0)),
                fee: Whole(fee),
                tariff: tariffs.at(sold).map(|tariff| tariff.text.clone()),
                returns,
                end_to_end_id: payment.references.end_to_end_id,
            });
        }
        Ok(lines)
    }

    /// The credit for a refund, if the day of its sale has waivers.
    fn after_waivers(&mut self, day: u64, refund: PaymentRecordId) -> Result<Option<u64>, Failure> {
        if let Some(known) = self.lowered.get(&day) {
            return Ok(known.get(&refund).copied());
        }
        let waived = waivers(self.service, self.tariffs, day)?;
        let refunds = if waived.is_empty() { Vec::new() } else { self.credits_of_day(day)? };
        let (ids, credits): (Vec<_>, Vec<_>) = refunds.into_iter().unzip();
        let due = ids.into_iter().zip(deduct(&waived, &credits)).collect();
        Ok(self.lowered.entry(day).or_insert(due).get(&refund).copied())
    }

    /// The refunds of a day's sales, oldest first.
    pub(super) fn credits_of_day(&mut self, day: u64) -> Result<Vec<Refunded>, Failure> {
        let service = self.service;
        let tariffs = self.tariffs;
        let mut found = Vec::new();
        let height_of = |day: u64| service.first_height_from(tariffs.start_of(day), &tariffs.heights);
        let sales = height_of(day)?..height_of(day + 1)?;
        let term = reversed_term(Some(Actor::Account(tariffs.shop)));
        let places = tariffs.index.find(term, sales.start..tariffs.heights.end, false, REFUNDS_MAX)?;
        if places.len() >= REFUNDS_MAX {
            return Err(Failure::malformed(format!("{} has too many refunds since {}", tariffs.shop, date_of(day))));
        }
        // These reads do not shorten the page, because the next page would repeat them.
        let reads = self.reads;
        for place in places {
            for refund in self.read(place)?.map(|content| content.refunds).unwrap_or_default() {
                if let Some(id) = refund.by
                    && service.locate(&refund.original.transaction)?.is_some_and(|at| sales.contains(&at.height))
                    && let Some(Credit { fee, .. }) = self.credit_for(&refund, id)?
                {
                    found.push((id, (place, fee)));
                }
            }
        }
        self.reads = reads;
        Ok(found)
    }

    fn read(&mut self, place: Place) -> Result<Option<Content>, Failure> {
        let shop = self.tariffs.shop;
        let asset = self.tariffs.first.asset;
        let accounts = &self.tariffs.accounts;
        self.reads += 1;
        let content_of = |posted: &Posted<'_>| {
            let mut refunds = Reversal::all_of(posted);
            refunds.retain(|refund| refund.asset == asset);
            let (refunds, mut waivers): (Vec<_>, Vec<_>) =
                refunds.into_iter().partition(|refund| refund.payee == shop || refund.creditor == Some(shop));
            let mut seen = BTreeSet::new();
            waivers.retain(|each| {
                each.by.is_some() && each.payer == shop && accounts.contains(&each.payee) && seen.insert(each.original)
            });
            Some(Content {
                time: posted.block.timestamp,
                epoch: posted.block.epoch,
                payments: posted.payments()?,
                refunds,
                waivers,
            })
        };
        let Some(content) = self.reader.at(place, |account| account == shop, content_of)? else {
            return Ok(self.reader.any_at(place, content_of)?.flatten().filter(|content| !content.refunds.is_empty()));
        };
        content.ok_or_else(no_content).map(Some)
    }

    /// None unless the payment is a sale under a mandate.
    fn fee(&self, payment: &Payment, time: Timestamp, epoch: Epoch) -> Result<Option<u64>, Failure> {
        use PaymentKind::{DirectDebit, Hold, Request, Split, Transfer};
        let shop = self.tariffs.shop;
        let asset = self.tariffs.first.asset;
        let is_sale = matches!(payment.kind, Transfer | Split | Request | Hold | DirectDebit)
            && (payment.beneficiary, payment.asset) == (Some(shop), asset)
            && self.tariffs.apply_at(time);
        let Some(payer) = payment.originator.filter(|_| is_sale) else { return Ok(None) };
        let fee = self.tariffs.at(time).map_or(0, |tariff| fees::fee(tariff, payment.amount.get()));
        if (payment.is_from_customer || payment.is_to_customer) && self.tells_customers_from_bank(epoch)? {
            return Ok((!payment.is_to_customer).then_some(fee));
        }
        if self.tariffs.accounts.contains(&payer) {
            return Ok(None);
        }
        let is_from_bank = payer.institution == shop.institution
            && self
                .service
                .shared
                .store
                .with_state(|all| syndic_ledger::was_banks_own(all, payer, time))
                .map_err(unreadable)?;
        Ok((!is_from_bank).then_some(fee))
    }

    /// Earlier days keep the rule under which they were billed, by which a settlement account's payments are all the bank's.
    fn tells_customers_from_bank(&self, epoch: Epoch) -> Result<bool, Failure> {
        let terms = self.service.shared.store.epoch(epoch)?.ok_or_else(no_content)?;
        Ok(ProtocolConfig::for_version(terms.parameters.protocol).customer_payments_are_not_the_banks)
    }

    fn credit_for(&mut self, refund: &Reversal, id: PaymentRecordId) -> Result<Option<Credit>, Failure> {
        let transaction = refund.original.transaction;
        if let Some(known) = self.credits.get(&transaction) {
            return Ok(known.get(&id).copied());
        }
        let kept = self.service.heights_kept()?;
        let Some(at) = self.service.locate(&transaction)?.filter(|at| kept.contains(&at.height)) else {
            self.needs_history_from(refund.stated.as_ref().map_or(self.tariffs.offered, |stated| stated.time));
            return Ok(None);
        };
        let credits = self.credits_for(transaction, (at.height, at.position))?;
        Ok(self.credits.entry(transaction).or_insert(credits).get(&id).copied())
    }

    fn needs_history_from(&mut self, time: Timestamp) {
        if time >= self.tariffs.offered {
            self.oldest_day = self.oldest_day.min(self.tariffs.day_of(time));
        }
    }

    /// Goes through all refunds of a transaction's sales, in order.
    fn credits_for(&mut self, transaction: TransactionId, place: Place) -> Result<Credits, Failure> {
        let tariffs = self.tariffs;
        let mut credits = Credits::new();
        let Some(Content { time: sold, epoch, payments, .. }) = self.read(place)? else { return Ok(credits) };
        self.needs_history_from(sold);
        let mut places = reversals_of(tariffs, transaction)?;
        places.retain(|later| *later > place);
        let mut returned: BTreeMap<PaymentRecordId, u64> = BTreeMap::new();
        for later in places {
            for refund in self.read(later)?.map(|content| content.refunds).unwrap_or_default() {
                if let Some((id, amount)) = refund.by.zip(refund.returned)
                    && let Some(sale) = payments.iter().find(|sale| gives_back(&refund, sale, tariffs.shop))
                    && let Some(fee) = self.fee(sale, sold, epoch)?
                {
                    let earlier = returned.entry(sale.id).or_default();
                    let fee = credit(fee, sale.amount.get(), *earlier, amount.get());
                    *earlier = earlier.saturating_add(amount.get());
                    credits.insert(id, Credit { sale: sale.id, sold, fee });
                }
            }
        }
        Ok(credits)
    }
}

/// The transactions that return or recall a payment of this one, oldest first.
pub(super) fn reversals_of(tariffs: &Tariffs, transaction: TransactionId) -> Result<Vec<Place>, Failure> {
    let places = tariffs.index.find(reversal_term(transaction), tariffs.heights.clone(), false, REVERSALS_MAX)?;
    if places.len() >= REVERSALS_MAX {
        return Err(Failure::malformed(format!("transaction {transaction} has too many refunds and recalls")));
    }
    Ok(places)
}

fn gives_back(refund: &Reversal, sale: &Payment, shop: AccountId) -> bool {
    (sale.id.instruction, sale.originator, sale.beneficiary) == (refund.original, Some(refund.payer), Some(shop))
        && refund.part.is_none_or(|part| part == sale.id.part)
        && refund.stated.as_ref().is_none_or(|stated| stated.amount == sale.amount)
}
