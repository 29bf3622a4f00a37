//! The ledger's side of a reconciliation: the bookings of a period, and the balances at the end of its days.

use super::balances::{History, Holding};
use super::parties::Parties;
use super::references::{References, Texts, key};
use super::{Origin, Record};
use crate::assets::AssetBook;
use crate::bookings::{self, Period};
use crate::failure::Failure;
use crate::statuses;
use std::collections::{BTreeMap, HashMap, HashSet};
use syndic_client::api::booking::{Booking, BookingKind, BookingsQuery, UnsealedBooking};
use syndic_client::api::payment_details::SEALED_TEXT;
use syndic_client::api::text::{AccountText, AssetText};
use syndic_client::api::transaction::Direction;
use syndic_client::client::Client;
use syndic_client::routing::{PayerSecret, is_blinded};
use syndic_iso20022::Decimal;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::instruction::{Actor, PaymentId};

/// One side of an account.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Side {
    Debits,
    Credits,
}

/// The bookings that are wanted.
pub struct Request<'a> {
    pub client: &'a Client,
    pub assets: &'a AssetBook,
    pub scope: Actor,
    pub asset: Option<AssetCode>,
    pub only: Option<Side>,
    /// With the days around the books' period.
    pub period: Period,
    /// Whether the books' amounts have signs, and whether the books have balances.
    pub has_signs: bool,
    pub has_balances: bool,
}

/// The bookings by asset, and the balances if the books have any.
#[derive(Default)]
pub struct Ledger {
    pub records: BTreeMap<AssetCode, Vec<Record>>,
    /// The side of each record, whose amount may have lost its sign.
    pub sides: BTreeMap<AssetCode, Vec<Side>>,
    pub histories: HashMap<Holding, History>,
    /// The payments that return another one.
    pub returns: HashSet<PaymentId>,
    /// The conversions that debit an account.
    conversions: Vec<PaymentId>,
    /// The customers behind settlement accounts, by payment and account, as far as the node has opened their lines.
    customers: Vec<(PaymentId, AccountId, AccountId)>,
    /// The blinded ids, by the account and the run of their bookings.
    blinded: BTreeMap<(AccountId, String), HashSet<String>>,
}

impl Ledger {
    /// Whether a booking has a blinded id.
    pub fn has_blinded_ids(&self) -> bool {
        !self.blinded.is_empty()
    }

    /// Gives the records with blinded ids the references of the books from which those ids follow.
    pub fn unblind(&mut self, books: &[Record], secret: &str) {
        let (secret, mut own) = (PayerSecret::of_account(secret), HashMap::new());
        for ((payer, run), ids) in &self.blinded {
            for references in books.iter().map(|record| &record.references).filter(|each| each.has_id()) {
                let id = secret.blind(*payer, run, &references.shown);
                own.extend(key(id.as_str()).filter(|_| ids.contains(id.as_str())).map(|blinded| (blinded, references)));
            }
        }
        for references in self.records.values_mut().flatten().map(|record| &mut record.references) {
            let found = references.ids.map(|id| own.get(&id?).copied());
            if let Some(first) = found.into_iter().flatten().next() {
                references.ids = found.map(|each| key(&each?.shown));
                references.shown.clone_from(&first.shown);
                references.series = first.series;
            }
        }
    }
}

impl Request<'_> {
    fn decimal(&self, units: i128, asset: AssetCode) -> Decimal {
        Decimal::of_units(units, self.assets.known_decimals(asset.as_str()).unwrap_or_default())
    }

    fn balance_before(&self, booking: &Booking) -> Decimal {
        self.decimal(i128::from(booking.balance.0) - booking.signed(), booking.asset.0)
    }

    pub async fn fetch(&self, parties: &mut Parties) -> Result<Ledger, Failure> {
        let mut query = BookingsQuery { asset: self.asset.map(AssetText), ..self.period.query()? };
        match self.scope {
            Actor::Account(account) => query.account = Some(AccountText(account)),
            Actor::Institution(code) => query.institution = Some(code.to_string()),
        }
        let mut ledger = Ledger::default();
        let take = |UnsealedBooking { mut booking, unsealed }| {
            if let Some(line) = unsealed {
                booking.end_to_end_id = booking.end_to_end_id.take().or(line.end_to_end_id);
                booking.remittance.take_if(|text| text.starts_with(SEALED_TEXT));
                booking.remittance = line.remittance.or(booking.remittance.take());
                ledger.customers.push((line.payment.0, line.account.0, line.counterparty.0));
            }
            let asset = booking.asset.0;
            let account = parties.of_account(booking.account.0);
            if self.has_balances {
                let history = ledger.histories.entry((account, asset));
                history.or_insert_with(|| History::starting_at(self.balance_before(&booking))).note(
                    self.period.timezone.date(booking.time.0),
                    self.decimal(i128::from(booking.balance.0), asset),
                );
            }
            if booking.kind == BookingKind::Fx && booking.direction == Direction::Debit {
                ledger.conversions.push(booking.payment.0);
            }
            let is_own = booking.direction == Direction::Debit;
            for id in booking.end_to_end_id.iter().chain(&booking.order).filter(|id| is_own && is_blinded(id)) {
                let run = booking.run.clone().unwrap_or_default();
                ledger.blinded.entry((booking.account.0, run)).or_default().insert(id.clone());
            }
            if booking.returns.is_some() {
                ledger.returns.insert(booking.payment.0);
            }
            let side = if booking.direction == Direction::Debit { Side::Debits } else { Side::Credits };
            if self.only.is_none_or(|only| only == side) {
                ledger.sides.entry(asset).or_default().push(side);
                ledger.records.entry(asset).or_default().push(self.record(&booking, parties));
            }
            true
        };
        bookings::all_unsealed(self.client, query, take).await?;
        ledger.records.values_mut().for_each(Vec::shrink_to_fit);
        Ok(ledger)
    }

    /// The payer's booking of a conversion names the provider. Replaces it by the beneficiary, as a statement does, unless the
    /// books have that amount with the provider, as a journal does. The same goes for a settlement account and its customer.
    pub async fn name_beneficiaries(
        &self,
        ledger: &mut Ledger,
        books: &[Record],
        parties: &mut Parties,
    ) -> Result<(), Failure> {
        if ledger.conversions.is_empty() && ledger.customers.is_empty() {
            return Ok(());
        }
        let payments =
            statuses::of(self.client, std::mem::take(&mut ledger.conversions), false).await?.by_instruction();
        let stated: HashSet<_> = books.iter().map(|record| (record.counterparty, record.amount.abs())).collect();
        let customers = std::mem::take(&mut ledger.customers).into_iter();
        let customers: HashMap<_, _> =
            customers.map(|(id, account, customer)| ((id, Some(parties.of_account(account))), customer)).collect();
        for record in ledger.records.values_mut().flatten() {
            let Origin::Payment(id) = record.origin else { continue };
            if let Some(customer) = customers.get(&(id, record.account))
                && !stated.contains(&(record.counterparty, record.amount.abs()))
            {
                record.counterparty = Some(parties.of_account(*customer));
            }
            let Some(payment) = payments.get(&id) else { continue };
            let Some((payer, payee)) = payment.originator.as_ref().zip(payment.beneficiary.as_ref()) else { continue };
            let is_payer = payer.0 != payee.0 && record.account == Some(parties.of_account(payer.0));
            if is_payer && !stated.contains(&(record.counterparty, record.amount.abs())) {
                record.counterparty = Some(parties.of_account(payee.0));
            }
        }
        Ok(())
    }

    fn record(&self, booking: &Booking, parties: &mut Parties) -> Record {
        let amount = self.decimal(booking.signed(), booking.asset.0);
        Record {
            origin: Origin::Payment(booking.payment.0),
            asset: booking.asset.0,
            // Without signs, a return must still not pass for the payment that it reverses.
            amount: if self.has_signs {
                amount
            } else if booking.returns.is_some() && self.only.is_none() {
                -amount.abs()
            } else {
                amount.abs()
            },
            date: Some(self.period.timezone.date(booking.time.0)),
            references: References::of(Texts {
                reference: booking.end_to_end_id.as_deref().unwrap_or_default(),
                order: booking.order.as_deref().unwrap_or_default(),
                run: booking.run.as_deref().unwrap_or_default(),
                entry: &booking.payment.0.to_string(),
                remittance: booking.remittance.as_deref().unwrap_or_default(),
            }),
            account: Some(parties.of_account(booking.account.0)),
            counterparty: booking.counterparty.as_ref().map(|account| parties.of_account(account.0)),
        }
    }

    /// The balance of an account that has no booking in the period: that before its next booking, or else the present one.
    pub async fn resting_balance(&self, account: AccountId, asset: AssetCode) -> Result<Decimal, Failure> {
        if self.assets.known_decimals(asset.as_str()).is_none() {
            return Ok(Decimal::ZERO);
        }
        // Read first, so that a booking that changes it meanwhile is found below.
        let present = self.client.balances(&account.to_string()).await?.balances;
        let held = present.iter().find(|each| each.asset == asset.as_str());
        let mut balance =
            self.decimal(held.map_or(0, |each| i128::from(each.available.0) + i128::from(each.held.0)), asset);
        let query = BookingsQuery {
            account: Some(AccountText(account)),
            asset: Some(AssetText(asset)),
            until: None,
            limit: Some(1),
            ..self.period.query()?
        };
        let take = |booking: Booking| {
            balance = self.balance_before(&booking);
            false
        };
        bookings::all(self.client, query, take).await?;
        Ok(balance)
    }
}
