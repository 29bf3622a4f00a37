//! What a bank did about a bill besides collecting it: returns of its payment, and a manual settlement.
//!
//! A waiver lowers the credits of earlier refunds too, or writing off a bill would release the credits that wait for it.

use super::lines::reversals_of;
use super::tariffs::{Tariffs, no_content};
use super::terms::BillPayment;
use crate::query::Api;
use crate::query::bookings::BookingReader;
use crate::query::incidents::Reversal;
use crate::server::error::Failure;
use syndic_api_schema::fees::{FeeSettlement, credit};
use syndic_types::instruction::Actor;
use syndic_types::state::{StateKey, StateValue};

/// The fraction of a day's bill that the bank has not waived.
#[derive(Clone, Copy)]
pub(super) struct Charged {
    part: u64,
    whole: u64,
}

impl Charged {
    pub(super) const ALL: Self = Self { part: 1, whole: 1 };

    /// That fraction of a fee, rounded down.
    pub(super) fn of(self, fee: u64) -> u64 {
        credit(fee, self.whole, 0, self.part)
    }
}

pub(super) fn charged(api: &Api, tariffs: &Tariffs, day: u64) -> Result<Charged, Failure> {
    if let Some(manual) = settlement(api, tariffs, day)? {
        return Ok(Charged { part: u64::from(manual == FeeSettlement::Paid), whole: 1 });
    }
    let payments = api.bill_payments(tariffs, Some(day))?;
    let returned = returned(api, tariffs, &payments)?;
    // Returning a second payment of a bill that was set off waives nothing.
    if returned == 0 || api.set_offs(tariffs)?.iter().any(|each| each.sets_off(day) && each.day != day) {
        return Ok(Charged::ALL);
    }
    let whole = payments.iter().filter(|each| !each.is_credit).map(|each| each.amount).fold(0, u64::saturating_add);
    Ok(Charged { part: whole.saturating_sub(returned), whole })
}

/// What a fee account has recorded about the bill of a day.
pub(super) fn settlement(api: &Api, tariffs: &Tariffs, day: u64) -> Result<Option<FeeSettlement>, Failure> {
    let snapshot = api.shared.store.snapshot()?;
    let document = FeeSettlement::document(tariffs.shop, tariffs.first.asset, tariffs.start_of(day));
    for account in &tariffs.accounts {
        if let Some(StateValue::Record(record)) = snapshot.get(&StateKey::Record(Actor::Account(*account), document))? {
            return Ok(FeeSettlement::read(record.topic.as_str()));
        }
    }
    Ok(None)
}

/// How much the bank has returned of the collections among a bill's payments.
pub(super) fn returned(api: &Api, tariffs: &Tariffs, payments: &[BillPayment]) -> Result<u64, Failure> {
    let (mut reader, mut sum) = (BookingReader::new(api), 0_u64);
    for payment in payments.iter().filter(|each| !each.is_credit) {
        for place in reversals_of(tariffs, payment.id.transaction)? {
            let all = reader.any_at(place, Reversal::all_of)?.ok_or_else(no_content)?;
            let own = all
                .iter()
                .filter(|each| each.original == payment.id && (each.payer, each.payee, each.asset) == payment.parties);
            sum = own.filter_map(|each| each.returned).fold(sum, |sum, amount| sum.saturating_add(amount.get()));
        }
    }
    Ok(sum)
}
