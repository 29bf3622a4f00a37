//! A statement as people and accounting systems get it: with ids, names, the references of returned payments, exchange rates
//! and the available balance. The JSON form has none of these, because its evidence does not prove them.

use super::ids::{EntryId, EntryIds};
use super::{Section, Statement};
use crate::assets::AssetBook;
use crate::bookings::Entry;
use crate::failure::Failure;
use crate::names::Names;
use jiff::civil::Date;
use std::collections::{BTreeMap, BTreeSet};
use syndic_client::api::addressing::{self, is_iban_id_of};
use syndic_client::api::booking::BookingKind;
use syndic_client::api::number::Whole;
use syndic_client::api::payment_details::{PaymentDetails, SEALED_TEXT};
use syndic_client::api::payment_status::TrackedPayment;
use syndic_client::api::text::AssetText;
use syndic_client::api::transaction::Direction;
use syndic_rules::period::Zone;
use syndic_types::asset::AssetCode;
use syndic_types::instruction::PaymentId;
use syndic_types::numbers::Amount;

/// The details of a statement that its JSON form lacks.
#[derive(Debug, Default)]
pub struct Background {
    /// The ledger's time when the statement was made.
    pub now: u64,
    /// Whether the ledger had passed the end of the period before the bookings were read.
    pub is_final: bool,
    /// The available balances at that time.
    pub available: BTreeMap<AssetCode, u64>,
    /// The counterparties' names in the sealed notes that were opened, by payment.
    pub(crate) sealed_names: BTreeMap<String, String>,
    /// The details of payments to and from other banks, by payment.
    pub details: BTreeMap<String, PaymentDetails>,
    pub names: Names,
    /// The payments that entries return, and the conversions.
    pub payments: BTreeMap<PaymentId, TrackedPayment>,
    /// The payments that capture a hold.
    pub captures: BTreeSet<String>,
    pub book: AssetBook,
    /// The account's IBAN, or empty.
    pub iban: String,
    /// The sequence number that the user gave.
    pub sequence: Option<u32>,
}

/// Both sides of a conversion, each as an amount and an asset.
#[derive(Debug)]
pub struct Exchange {
    pub sent: [String; 2],
    pub received: [String; 2],
    /// Received units for one sent unit after fees, in at most 11 digits; empty if these cannot express it.
    pub rate: String,
}

impl Exchange {
    fn of(entry: &Entry, payment: &TrackedPayment, book: &AssetBook) -> Option<Self> {
        let party = if entry.direction == Direction::Debit { &payment.originator } else { &payment.beneficiary };
        party.as_ref().filter(|party| party.0.to_string() == entry.account)?;
        let side = |amount: Whole, asset: &AssetText| {
            Some([Amount::new(amount.0).to_decimal(book.known_decimals(asset.0.as_str())?), asset.0.to_string()])
        };
        let sent = side(payment.sent_amount?, payment.sent_asset.as_ref()?)?;
        let received = side(payment.amount, &payment.asset)?;
        let rate = received[0].parse::<f64>().ok()? / sent[0].parse::<f64>().ok()?;
        let decimals = 11usize.checked_sub(format!("{rate:.0}").len()).filter(|_| rate.is_finite() && rate >= 1e-10);
        let rate = decimals.map(|decimals| format!("{rate:.decimals$}")).unwrap_or_default();
        let rate = if rate.contains('.') { rate.trim_end_matches('0').trim_end_matches('.') } else { &rate }.to_owned();
        Some(Self { sent, received, rate })
    }

    /// The side that is not the entry's own.
    pub(crate) fn other_side(&self, entry: &Entry) -> &[String; 2] {
        if entry.direction == Direction::Debit { &self.received } else { &self.sent }
    }

    pub(crate) fn in_words(&self) -> String {
        format!("{} converted to {}", self.sent.join(" "), self.received.join(" "))
    }
}

/// An entry with its details.
#[derive(Debug)]
pub struct Line<'a> {
    pub entry: &'a Entry,
    pub id: EntryId,
    /// The other account. For the payer of a conversion to a third party, that is the beneficiary and not the provider.
    pub counterparty: String,
    /// Whether that is its IBAN, which stands in place of an id that is derived from it.
    pub(crate) is_iban: bool,
    is_capture: bool,
    /// The counterparty's name, or empty.
    pub name: &'a str,
    details: Option<&'a PaymentDetails>,
    /// The payment that it returns.
    pub original: Option<&'a TrackedPayment>,
    pub exchange: Option<Exchange>,
}

impl Line<'_> {
    /// The kind that decides its transaction code. For a bank, the capture of a hold is a transfer.
    pub const fn kind(&self) -> BookingKind {
        if self.is_capture { BookingKind::Transfer } else { self.entry.kind }
    }

    pub const fn kind_name(&self) -> &'static str {
        if self.is_capture { "hold" } else { self.entry.kind_name() }
    }

    /// The run, order id, end-to-end id and remittance information. Those of a return are the original payment's.
    pub fn references(&self) -> [&str; 4] {
        let Entry { run, order, end_to_end_id, remittance, .. } = self.entry;
        match self.original {
            None => [run, order, end_to_end_id, remittance].map(String::as_str),
            Some(original) => [
                original.run.as_ref().unwrap_or(run),
                original.order.as_ref().unwrap_or(order),
                original.end_to_end_id.as_ref().unwrap_or(end_to_end_id),
                original.remittance.as_ref().filter(|text| !text.starts_with(SEALED_TEXT)).unwrap_or(remittance),
            ]
            .map(String::as_str),
        }
    }

    /// The UETR, the ultimate payer, the ultimate payee, the structured remittance information and the further elements.
    pub fn carried(&self) -> [&str; 5] {
        self.details.map_or([""; 5], |own| {
            [&own.uetr, &own.ultimate_payer, &own.ultimate_payee, &own.structured_remittance, &own.further_elements]
                .map(String::as_str)
        })
    }

    /// The counterparty's street, building, post code, town and country, and the rest of its address.
    pub fn address(&self) -> [&str; 6] {
        self.details.map_or([""; 6], |details| {
            let own = if self.is_credit() { &details.payer_address } else { &details.payee_address };
            [&own.street, &own.building, &own.post_code, &own.town, &own.country, &own.other].map(String::as_str)
        })
    }

    /// The end-to-end id, or else the order id.
    pub fn reference(&self) -> &str {
        let [_, order, end_to_end_id, _] = self.references();
        if end_to_end_id.is_empty() { order } else { end_to_end_id }
    }

    pub fn is_credit(&self) -> bool {
        self.entry.direction == Direction::Credit
    }
}

/// The part of a statement that is about one asset.
#[derive(Debug)]
pub struct Part<'a> {
    pub section: &'a Section,
    /// A hash in hexadecimal digits, which differs between statements unless their content is the same.
    pub digest: String,
    /// The available balance when the statement was made.
    pub available: String,
    pub lines: Vec<Line<'a>>,
}

/// A statement with its details.
#[derive(Debug)]
pub struct Presented<'a> {
    pub statement: &'a Statement,
    pub background: &'a Background,
    pub zone: &'a Zone,
    pub(crate) first_day: Date,
    /// The last day of the period, or today if that is earlier.
    pub last_day: Date,
    pub parts: Vec<Part<'a>>,
}

impl Background {
    fn line<'a>(&'a self, entry: &'a Entry, id: EntryId) -> Line<'a> {
        let payment = |id: &str| self.payments.get(&id.parse::<PaymentId>().ok()?);
        let conversion = payment(&entry.payment).filter(|_| entry.kind == BookingKind::Fx);
        let beneficiary = conversion.and_then(|payment| {
            let payer = payment.originator.as_ref()?.0;
            let payee = payment.beneficiary.as_ref()?.0;
            let is_payer = entry.direction == Direction::Debit && payer.to_string() == entry.account;
            (is_payer && payer != payee).then(|| payee.to_string())
        });
        let counterparty = beneficiary.unwrap_or_else(|| entry.counterparty.clone());
        let details = self.details.get(&entry.payment);
        let sent =
            details.map(|own| if entry.direction == Direction::Debit { &*own.payee_name } else { &*own.payer_name });
        let named = sent.filter(|name| !name.is_empty()).or_else(|| self.names.of(counterparty.parse().ok()?));
        let iban = self.iban_of(entry, &counterparty);
        Line {
            details,
            entry,
            id,
            is_iban: iban.is_some(),
            counterparty: iban.unwrap_or(counterparty),
            is_capture: entry.kind == BookingKind::Other && self.captures.contains(&entry.payment),
            name: named.or_else(|| self.sealed_names.get(&entry.payment).map(String::as_str)).unwrap_or_default(),
            original: payment(&entry.returns),
            exchange: conversion.and_then(|payment| Exchange::of(entry, payment, &self.book)),
        }
    }

    /// The IBAN from which an account id is derived, if an entry or the payment that it returns came with it.
    fn iban_of(&self, entry: &Entry, account: &str) -> Option<String> {
        let account = account.parse().ok()?;
        let details = [&entry.payment, &entry.returns].into_iter().filter_map(|id| self.details.get(id));
        let mut ibans = details.flat_map(|own| [&own.payer_iban, &own.payee_iban]);
        Some(addressing::iban(ibans.find(|iban| is_iban_id_of(account, iban))?)?.to_string())
    }

    fn part<'a>(&'a self, statement: &Statement, section: &'a Section) -> Part<'a> {
        let mut ids = EntryIds::default();
        let lines: Vec<Line<'a>> = section.entries.iter().map(|entry| self.line(entry, ids.next(entry))).collect();
        let Statement { chain, account, from, to, timezone, .. } = statement;
        let mut hasher = blake3::Hasher::new();
        let head = format!("{chain} {} {from} {to} {timezone} {} {}", account.0, self.is_final, section.equation());
        hasher.update(head.as_bytes());
        for line in &lines {
            hasher.update(line.id.long.as_bytes());
        }
        let available = Amount::new(self.available.get(&section.asset.0).copied().unwrap_or(0));
        Part {
            section,
            digest: hasher.finalize().to_string(),
            available: available.to_decimal(section.decimals),
            lines,
        }
    }
}

impl<'a> Presented<'a> {
    pub fn of(statement: &'a Statement, background: &'a Background, zone: &'a Zone) -> Self {
        let [first_day, to] = [&statement.from, &statement.to].map(|day| day.parse::<Date>().unwrap_or_default());
        let parts = statement.assets.iter().map(|section| background.part(statement, section)).collect();
        Self { statement, background, zone, first_day, last_day: to.min(zone.date(background.now)), parts }
    }

    /// Refuses a period that has not begun, for formats that would date its opening balance.
    pub fn check_begun(&self) -> Result<(), Failure> {
        if self.first_day <= self.last_day {
            return Ok(());
        }
        let first = self.first_day;
        let now = self.zone.text(self.background.now);
        Err(Failure::usage(format!("the period begins on {first}, but the ledger's last block is of {now}"))
            .hint("choose an earlier --from date, or repeat the command when the period has begun"))
    }

    /// The IBAN, or else the account id.
    pub fn account(&self) -> String {
        if self.background.iban.is_empty() {
            self.statement.account.0.to_string()
        } else {
            self.background.iban.clone()
        }
    }

    /// The account holder's name, or empty.
    pub fn holder(&self) -> &str {
        self.background.names.of(self.statement.account.0).unwrap_or_default()
    }

    /// The statement's number within its year: the month for a calendar month, and otherwise the day of the year on which it
    /// ends. Daily and monthly statements are thus numbered without gaps, on any machine.
    pub fn sequence(&self) -> u32 {
        let first = self.first_day;
        let last = self.last_day;
        let is_month = first == first.first_of_month() && self.statement.to == first.last_of_month().to_string();
        let number = if is_month { i16::from(last.month()) } else { last.day_of_year() };
        self.background.sequence.unwrap_or_else(|| u32::from(number.unsigned_abs()))
    }

    /// A section's sum in one line.
    pub fn equation(&self, section: &Section) -> String {
        section.equation_with(if self.background.is_final { "closing" } else { "interim" })
    }
}
