//! What a bank did about a bill besides collecting it: returns of its payment, and a manual settlement.
//!
//! A return lowers only the credits of later refunds. A write-off lowers all that wait for its bill, of which none is paid yet.

use super::advance::kept;
use super::lines::{Itemiser, reversals_of};
use super::offers::{fee_accounts, offers_of};
use super::tariffs::{Tariffs, no_content};
use super::terms::BillPayment;
use super::{Cursor, date_of};
use crate::Service;
use crate::failure::Failure;
use crate::history::bookings::BookingReader;
use crate::statuses::incidents::Reversal;
use crate::statuses::tracking::Place;
use syndic_api_schema::fees::FeeSettlement;
use syndic_api_schema::instruction::amount_text;
use syndic_types::families::payment_return::Original;
use syndic_types::instruction::{Actor, PaymentId};
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::state::{StateKey, StateValue};

/// The most transactions that are read to check a waiver.
const READS_MAX: usize = 200_000;

/// A manual settlement.
#[derive(Clone, Copy)]
pub(super) struct Manual {
    pub(super) kind: FeeSettlement,
    /// The size of the bill.
    amount: u64,
    time: Timestamp,
}

impl Manual {
    /// Whether it settles the difference that these payments left.
    pub(super) fn follows(self, payments: &[BillPayment]) -> bool {
        self.kind == FeeSettlement::Paid && payments.iter().all(|each| each.time < self.time)
    }
}

/// What the bank has given up of a day's bill, each amount with the place from which it counts.
pub(super) fn waivers(service: &Service, tariffs: &Tariffs, day: u64) -> Result<Vec<(Place, u64)>, Failure> {
    if let Some(Manual { kind: FeeSettlement::WrittenOff, amount, .. }) = settlement(service, tariffs, day)? {
        return Ok(vec![((service.first_height_from(tariffs.start_of(day + 1), &tariffs.heights)?, 0), amount)]);
    }
    let payments = service.bill_payments(tariffs, Some(day))?;
    let all = returns(service, tariffs, &payments)?;
    Ok(if all.is_empty() || is_paid_twice(service, tariffs, day, &payments)? { Vec::new() } else { all })
}

/// Whether the bill was also settled in another way. Returning its payment then waives nothing.
fn is_paid_twice(service: &Service, tariffs: &Tariffs, day: u64, payments: &[BillPayment]) -> Result<bool, Failure> {
    Ok(settlement(service, tariffs, day)?.is_some_and(|manual| !manual.follows(payments))
        || service.set_offs(tariffs)?.iter().any(|each| each.sets_off(day) && each.day != day))
}

impl Service {
    /// Refuses to return fees of a collected bill that refunds have already credited.
    pub(crate) fn check_waiver(&self, original: &Original, amount: Amount, sequence: u32) -> Result<(), Failure> {
        let Some(bill) = self.collected_bill(original.id)? else {
            return self.check_separate_payment(original);
        };
        let Some(tariffs) = Tariffs::read(self, original.payer, original.asset)? else { return Ok(()) };
        let day = bill.day;
        let payments = self.bill_payments(&tariffs, Some(bill.day))?;
        let earlier = returns(self, &tariffs, &payments)?;
        // The ledger answers a repeat.
        if usize::try_from(sequence).is_ok_and(|number| number <= earlier.len())
            || !tariffs.accounts.contains(&original.payee)
            || is_paid_twice(self, &tariffs, day, &payments)?
        {
            return Ok(());
        }
        let left = self.waivable(&tariffs, day, &earlier, (tariffs.heights.end, 0))?;
        if amount.get() > left {
            let left = amount_text(Amount::new(left), original.asset, self.decimals_of(original.asset));
            return Err(Failure::malformed(format!(
                "refunds have already credited fees of this bill: at most {left} can still be waived"
            )));
        }
        Ok(())
    }

    /// By how much a transaction's returns of a bill exceed what could be waived. That happens if a refund is committed
    /// between [`Self::check_waiver`] and the waiver.
    pub(super) fn excess_waiver(&self, tariffs: &Tariffs, waiver: &Reversal, place: Place) -> Result<u64, Failure> {
        let is_past = |bill: &BillPayment| bill.day < tariffs.day_of(waiver.time);
        let Some(BillPayment { day, .. }) = self.collected_bill(waiver.original)?.filter(is_past) else { return Ok(0) };
        let (own, earlier): (Vec<_>, Vec<_>) =
            waivers(self, tariffs, day)?.into_iter().filter(|each| each.0 <= place).partition(|each| each.0 == place);
        let waived = own.iter().map(|each| each.1).fold(0, u64::saturating_add);
        Ok(if waived == 0 { 0 } else { waived.saturating_sub(self.waivable(tariffs, day, &earlier, place)?) })
    }

    fn collected_bill(&self, id: PaymentId) -> Result<Option<BillPayment>, Failure> {
        let Some(at) = self.locate(&id.transaction)? else { return Ok(None) };
        let found = BookingReader::new(self).any_at((at.height, at.position), BillPayment::all_of)?.flatten();
        Ok(found.into_iter().flatten().find(|each| each.id == id && !each.is_credit))
    }

    /// The most of a day's bill that can be waived at a place. Without an earlier refund, only the ledger limits it.
    fn waivable(&self, tariffs: &Tariffs, day: u64, earlier: &[(Place, u64)], place: Place) -> Result<u64, Failure> {
        let mut itemiser = Itemiser::new(self, tariffs);
        let credits = itemiser.credits_of_day(day)?.into_iter().map(|(_, credit)| credit);
        let credits: Vec<_> = credits.filter(|credit| credit.0 < place).collect();
        if credits.is_empty() {
            return Ok(u64::MAX);
        }
        itemiser.bills_excess_waivers = false;
        let mut cursor = Cursor { day, ..Cursor::default() };
        let mut reads = 0;
        while !self.itemise_day(tariffs, &mut itemiser, &mut cursor, &mut Vec::new())? {
            reads += std::mem::take(&mut itemiser.reads);
            if reads > READS_MAX {
                return Err(Failure::malformed("the bill has too many payments to check a waiver"));
            }
        }
        tariffs.check_known(self, day)?;
        let [_, fees, ..] = cursor.sums;
        Ok(kept(fees, earlier, &credits))
    }

    /// Refuses to return what may have paid a bill separately. No record links the two, so no credit is lowered.
    fn check_separate_payment(&self, original: &Original) -> Result<(), Failure> {
        if original.payer.institution != original.payee.institution {
            return Ok(());
        }
        let (offers, _) = offers_of(&self.shared.store.snapshot()?, original.payee.institution)?;
        if !fee_accounts(&offers, original.asset).contains(&original.payee) {
            return Ok(());
        }
        let Some(tariffs) = Tariffs::read(self, original.payer, original.asset)? else { return Ok(()) };
        for day in (tariffs.day_of(tariffs.offered)..=tariffs.day_of(original.time)).rev() {
            if let Some(Manual { kind: FeeSettlement::Paid, amount, time }) = settlement(self, &tariffs, day)?
                && (original.time <= time || original.amount.get() == amount)
            {
                let detail = format!(
                    "the bill of {} was paid separately, possibly by this payment, and cannot be waived",
                    date_of(day)
                );
                return Err(Failure::malformed(detail)
                    .with_hint("repay a mistaken payment by transfer; refunds still credit the bill's fees"));
            }
        }
        Ok(())
    }
}

/// What a fee account has recorded about the bill of a day.
pub(super) fn settlement(service: &Service, tariffs: &Tariffs, day: u64) -> Result<Option<Manual>, Failure> {
    let snapshot = service.shared.store.snapshot()?;
    let document = FeeSettlement::document(tariffs.shop, tariffs.first.asset, tariffs.start_of(day));
    for account in &tariffs.accounts {
        if let Some(StateValue::Record(record)) = snapshot.get(&StateKey::Record(Actor::Account(*account), document))? {
            return Ok(FeeSettlement::read(record.topic.as_str()).map(|(kind, amount)| Manual {
                kind,
                amount,
                time: record.recorded,
            }));
        }
    }
    Ok(None)
}

/// The returns of the collections among a bill's payments, oldest first.
pub(super) fn returns(
    service: &Service,
    tariffs: &Tariffs,
    payments: &[BillPayment],
) -> Result<Vec<(Place, u64)>, Failure> {
    let mut reader = BookingReader::new(service);
    let mut found = Vec::new();
    for payment in payments.iter().filter(|each| !each.is_credit) {
        for place in reversals_of(tariffs, payment.id.transaction)? {
            let all = reader.any_at(place, Reversal::all_of)?.ok_or_else(no_content)?;
            let own = all
                .iter()
                .filter(|each| each.original == payment.id && (each.payer, each.payee, each.asset) == payment.parties);
            found.extend(own.filter_map(|each| each.returned).map(|amount| (place, amount.get())));
        }
    }
    found.sort_unstable();
    Ok(found)
}
