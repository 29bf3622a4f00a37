//! A shop's fees, calculated from the payment record. Nothing is stored.
//!
//! - a payment has the tariff that was in force at the time of its block;
//! - whether a bill is paid is read from the history, which outlasts its order key;
//! - bills are paid in order, so arrears begin after the last paid one;
//! - a set-off pays the balance of several bills under the key of the last;
//! - a day of which this node may lack anything is an error, never a smaller bill.

mod advance;
mod lines;
pub mod offers;
mod tariffs;
pub mod terms;
mod waivers;

use self::lines::Itemiser;
use self::tariffs::Tariffs;
use self::terms::{BillPayment, bill_term, set_off_term};
use crate::Service;
use crate::failure::Failure;
use crate::history::bookings::BookingReader;
use crate::history::terms::reversed_term;
use crate::statuses::tracking::Place;
use std::collections::BTreeSet;
use syndic_api_schema::fees::{FeeBill, FeeBillStatus, FeeLine, FeePage, FeesQuery};
use syndic_api_schema::number::Whole;
use syndic_api_schema::text::DigestText;
use syndic_types::calendar::DAY;
use syndic_types::instruction::Actor;
use syndic_types::numbers::{Height, Timestamp};
use syndic_types::time_text::utc;

/// A page ends with the block in which it has read so many transactions.
const READ_MAX: usize = 2_000;
/// The most days of a page.
const DAYS_MAX: usize = 100;
/// The most payments of one bill that are read. Its key allows two within the retention.
const BILL_PAYMENTS_MAX: usize = 100;

/// Where a page begins: in a day, counted from 1970, with what earlier pages have added up of it.
#[derive(Default)]
struct Cursor {
    day: u64,
    height: u64,
    /// Gross, fees, refunds and credits.
    sums: [u64; 4],
}

impl Cursor {
    fn read(text: &str) -> Result<Self, Failure> {
        let numbers: Option<Vec<u64>> = text.split('.').map(|number| number.parse().ok()).collect();
        match numbers.as_deref() {
            Some(&[day, height, gross, fees, refunds, credits]) => {
                Ok(Self { day, height, sums: [gross, fees, refunds, credits] })
            }
            _ => Err(Failure::malformed("after: expected the `next` of a page").with_field("after")),
        }
    }

    fn text(&self) -> String {
        format!("{}.{}.{}", self.day, self.height, self.sums.map(|sum| sum.to_string()).join("."))
    }

    fn add(&mut self, line: &FeeLine) -> Result<(), Failure> {
        let sums = self.sums.iter_mut().skip(if line.returns.is_some() { 2 } else { 0 });
        for (sum, more) in sums.zip([line.amount.0, line.fee.0]) {
            *sum = sum.checked_add(more).ok_or_else(|| Failure::malformed("the day's total exceeds 64 bits"))?;
        }
        Ok(())
    }
}

fn date_of(day: u64) -> String {
    utc(Timestamp::new(day.saturating_mul(DAY))).chars().take_while(|each| *each != 'T').collect()
}

impl Service {
    /// A page of a shop's fees and bills.
    pub fn fees(&self, query: &FeesQuery) -> Result<FeePage, Failure> {
        let cursor = query.after.as_deref().map(Cursor::read).transpose()?;
        self.account_state(query.account.0)?;
        let Some(tariffs) = Tariffs::read(self, query.account.0, query.asset.0)? else { return Ok(FeePage::default()) };
        let Some(begun) = tariffs.begun() else { return Ok(FeePage::default()) };
        let mut first = tariffs.day_of(query.from.map_or(tariffs.now, |from| Timestamp::new(from.0)));
        if query.arrears == Some(true) {
            first = first.min(self.bill_payments(&tariffs, None)?.iter().map(|paid| paid.day + 1).max().unwrap_or(0));
        }
        let mut cursor = cursor.unwrap_or(Cursor { day: first.max(tariffs.day_of(begun)), ..Cursor::default() });
        let until = query.until.map_or(Timestamp::MAX, |until| Timestamp::new(until.0));
        let is_wanted = |day: u64| tariffs.start_of(day) < until && tariffs.start_of(day) <= tariffs.now;
        let first = cursor.day;
        let mut itemiser = Itemiser::new(self, &tariffs);
        let mut page = FeePage { mandate: tariffs.mandate(), ..FeePage::default() };
        if !is_wanted(first) {
            return Ok(page);
        }
        tariffs.check_known(self, first)?;
        let set_offs = self.set_offs(&tariffs)?;
        for _ in 0..DAYS_MAX {
            if !is_wanted(cursor.day) || !self.itemise_day(&tariffs, &mut itemiser, &mut cursor, &mut page.lines)? {
                break;
            }
            page.bills.extend(self.fee_bill(&tariffs, &cursor, &set_offs)?);
            cursor = Cursor { day: cursor.day + 1, ..Cursor::default() };
        }
        // Pruning may have taken blocks meanwhile.
        tariffs.check_known(self, first.min(itemiser.oldest_day))?;
        Ok(FeePage { next: is_wanted(cursor.day).then(|| cursor.text()), ..page })
    }

    /// Adds lines of the cursor's day, and returns whether they were its last.
    fn itemise_day(
        &self,
        tariffs: &Tariffs,
        itemiser: &mut Itemiser<'_>,
        cursor: &mut Cursor,
        lines: &mut Vec<FeeLine>,
    ) -> Result<bool, Failure> {
        let height_of = |day: u64| self.first_height_from(tariffs.start_of(day), &tariffs.heights);
        let heights = height_of(cursor.day)?.max(Height::new(cursor.height))..height_of(cursor.day + 1)?;
        if heights.is_empty() {
            return Ok(true);
        }
        // A refund that a guarantee pays is not in the shop's history.
        let refunds = reversed_term(Some(Actor::Account(tariffs.shop)));
        let mut places = tariffs.index.find(refunds, heights.clone(), false, READ_MAX)?;
        if tariffs.apply_on(cursor.day) {
            // Each place costs a read, so the page ends before it passes the end of a truncated list.
            places.extend(self.indexed_store()?.history_from(&tariffs.shop, heights.start, READ_MAX)?);
            places.sort_unstable();
            places.dedup();
        }
        places.retain(|(height, _)| heights.contains(height));
        for block in places.chunk_by(|one, next| one.0 == next.0) {
            if itemiser.reads >= READ_MAX {
                return Ok(false);
            }
            for place in block {
                for line in itemiser.lines_at(*place)? {
                    cursor.add(&line)?;
                    lines.push(line);
                }
                cursor.height = place.0.get() + 1;
            }
        }
        Ok(places.len() < READ_MAX)
    }

    fn fee_bill(
        &self,
        tariffs: &Tariffs,
        cursor: &Cursor,
        set_offs: &[BillPayment],
    ) -> Result<Option<FeeBill>, Failure> {
        let day = cursor.day;
        let payments = self.bill_payments(tariffs, Some(cursor.day))?;
        if cursor.sums == [0; 4] && payments.is_empty() {
            return Ok(None);
        }
        let paid = |is_credit: bool| {
            let amounts = payments.iter().filter(|each| each.is_credit == is_credit).map(|each| each.amount);
            amounts.reduce(u64::saturating_add).map(Whole)
        };
        let [gross, fees, refunds, credits] = cursor.sums.map(Whole);
        let manual = waivers::settlement(self, tariffs, day)?;
        let returned =
            waivers::returns(self, tariffs, &payments)?.iter().map(|each| each.1).fold(0, u64::saturating_add);
        let set_off = set_offs.iter().find(|each| manual.is_none() && each.sets_off(day));
        let mut bill = FeeBill {
            date: date_of(day),
            from: Whole(tariffs.start_of(day).get()),
            gross,
            refunds,
            fees,
            credits,
            status: FeeBillStatus::Open,
            fault: tariffs.fault_on(day),
            collected: paid(false),
            credited: paid(true),
            returned: (returned > 0).then_some(Whole(returned)),
            manual: manual.map(|manual| manual.kind),
            set_off: set_off.map(|payment| date_of(payment.day)),
            transaction: payments.first().or(set_off).map(|payment| DigestText(payment.id.transaction.0)),
        };
        if manual.is_some() || set_off.is_some() {
            let is_paid_once = bill.paid() == i128::from(returned)
                || manual.is_some_and(|manual| manual.follows(&payments))
                || set_off.is_some_and(|set_off| payments.iter().all(|each| each.id == set_off.id));
            bill.status = if is_paid_once { FeeBillStatus::Settled } else { FeeBillStatus::Differs };
        } else if tariffs.start_of(day + 1) <= tariffs.now {
            bill.status = match (bill.paid() == bill.owed(), payments.is_empty()) {
                (true, _) => FeeBillStatus::Settled,
                (false, true) => FeeBillStatus::Due,
                (false, false) => FeeBillStatus::Differs,
            };
        }
        Ok(Some(bill))
    }

    /// The payments of a day's bill; without a day, those of the last block that paid any bill.
    fn bill_payments(&self, tariffs: &Tariffs, day: Option<u64>) -> Result<Vec<BillPayment>, Failure> {
        let limit = day.map_or(1, |_| BILL_PAYMENTS_MAX);
        let mut found = self.bill_payments_at(tariffs, tariffs.places(|parties| bill_term(parties, day), limit)?)?;
        found.retain(|each| day.is_none_or(|day| day == each.day));
        Ok(found)
    }

    fn set_offs(&self, tariffs: &Tariffs) -> Result<Vec<BillPayment>, Failure> {
        let places = tariffs.places(set_off_term, READ_MAX)?;
        if places.len() >= READ_MAX {
            return Err(Failure::malformed(format!("the bills of {} have too many set-offs", tariffs.shop)));
        }
        self.bill_payments_at(tariffs, places)
    }

    /// Newest first.
    fn bill_payments_at(&self, tariffs: &Tariffs, places: BTreeSet<Place>) -> Result<Vec<BillPayment>, Failure> {
        let mut reader = BookingReader::new(self);
        let mut found = Vec::new();
        for place in places.into_iter().rev() {
            found.extend(reader.any_at(place, BillPayment::all_of)?.flatten().ok_or_else(tariffs::no_content)?);
        }
        found.retain(|each: &BillPayment| tariffs.parties().any(|parties| parties == each.parties));
        Ok(found)
    }
}
