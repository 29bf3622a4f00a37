//! A statement as a table, CSV, a workbook, or an ISO 20022 message.

use super::{Section, Statement};
use crate::back_office::bookings::{Entry, Zone};
use crate::back_office::tables::workbook::{self, Cell, SheetWriter};
use crate::terminal::failure::Failure;
use crate::terminal::showing::{table, text};
use std::io::{self, Write};
use syndic_client::api::booking::BookingKind;
use syndic_client::api::transaction::Direction;
use syndic_iso20022::report::{self, Family, Kind, Period, Report};

/// The most decimals and digits of an ISO 20022 amount.
const ISO_DECIMALS_MAX: u8 = 5;
const ISO_DIGITS_MAX: usize = 18;

/// The payment's id in the 35 characters that ISO 20022 has for a reference.
pub(crate) fn short_reference(payment: &str) -> String {
    let (transaction, instruction) = payment.split_once(':').unwrap_or_default();
    format!("{transaction:.32}-{instruction}")
}

fn iso_entry<'a>(entry: &'a Entry, reference: &'a str) -> report::Entry<'a> {
    let family = match entry.kind {
        BookingKind::Transfer | BookingKind::Payout => Family::Transfer,
        BookingKind::StandingOrder => Family::StandingOrder,
        BookingKind::DirectDebit => Family::DirectDebit,
        BookingKind::Return => Family::Return,
        BookingKind::DirectDebitRefund => Family::DirectDebitRefund,
        BookingKind::Issuance
        | BookingKind::Agreement
        | BookingKind::Contract
        | BookingKind::Fx
        | BookingKind::Settlement
        | BookingKind::Distribution
        | BookingKind::Other
        | BookingKind::Unknown => Family::Other,
    };
    let Entry {
        payment, amount, time, counterparty, run, order, end_to_end_id, mandate, remittance, reason_code, ..
    } = entry;
    let is_credit = entry.direction == Direction::Credit;
    report::Entry {
        payment,
        reference,
        amount,
        is_credit,
        time,
        family,
        counterparty,
        run,
        order,
        end_to_end_id,
        mandate,
        remittance,
        reason_code,
    }
}

impl Section {
    fn is_currency(&self) -> bool {
        let code = self.asset.0.as_str();
        code.len() == 3 && code.bytes().all(|byte| byte.is_ascii_uppercase()) && self.decimals <= ISO_DECIMALS_MAX
    }
}

impl Statement {
    fn entries(&self) -> impl Iterator<Item = &Entry> {
        self.assets.iter().flat_map(|section| &section.entries)
    }

    pub(crate) fn table(&self) -> String {
        let mut parts =
            vec![format!("statement of {} from {} to {} ({})", self.account.0, self.from, self.to, self.timezone)];
        for section in &self.assets {
            let mut rows = table(["time", "amount", "balance", "kind", "counterparty", "reference", "text"]);
            for entry in &section.entries {
                rows.add_row([
                    &entry.moment(),
                    &entry.signed(),
                    &entry.balance,
                    entry.kind_name(),
                    &entry.counterparty,
                    entry.reference(),
                    &entry.remittance,
                ]);
            }
            let entries = if section.entries.is_empty() { " no entries".to_owned() } else { text(&rows) };
            parts.push(format!(
                "{} through block {}\n{entries}\n{}",
                section.asset.0,
                section.through_block,
                section.equation()
            ));
        }
        parts.extend(
            self.assets.is_empty().then(|| "the account holds nothing, and has no entries in this period".to_owned()),
        );
        parts.join("\n\n")
    }

    pub(crate) fn write_csv(&self, output: &mut dyn Write) -> io::Result<()> {
        let mut writer = csv::Writer::from_writer(output);
        writer.write_record(Entry::HEADINGS)?;
        self.entries().try_for_each(|entry| entry.write_to(&mut writer)).and_then(|()| writer.flush())
    }

    pub(crate) fn write_workbook(&self, output: &mut dyn Write) -> io::Result<()> {
        let sheets =
            || {
                let mut entries = SheetWriter::new("Entries", &Entry::HEADINGS)?;
                self.entries().try_for_each(|entry| entries.add(entry.cells()))?;
                let headings = [
                    "account",
                    "from",
                    "to",
                    "time zone",
                    "asset",
                    "opening balance",
                    "credits",
                    "debits",
                    "closing balance",
                ];
                let (mut balances, account) = (SheetWriter::new("Balances", &headings)?, self.account.0.to_string());
                for Section { asset, opening_balance, credits, debits, closing_balance, .. } in &self.assets {
                    let texts = [&account, &self.from, &self.to, &self.timezone, asset.0.as_str()].map(Cell::Text);
                    balances.add(texts.into_iter().chain(
                        [opening_balance, credits, debits, closing_balance].map(|amount| Cell::Amount(amount)),
                    ))?;
                }
                workbook::bytes_of([entries, balances])
            };
        output.write_all(&sheets().map_err(io::Error::other)?)
    }

    /// Leaves out the assets that ISO 20022 can't express, and gives their codes.
    pub(crate) fn keep_currencies(&mut self) -> Result<Vec<String>, Failure> {
        let others: Vec<String> = self
            .assets
            .extract_if(.., |section| !section.is_currency())
            .map(|section| section.asset.0.to_string())
            .collect();
        let sums = self
            .assets
            .iter()
            .flat_map(|each| [&each.opening_balance, &each.credits, &each.debits, &each.closing_balance]);
        if self.assets.is_empty()
            || sums.into_iter().any(|sum| sum.bytes().filter(u8::is_ascii_digit).count() > ISO_DIGITS_MAX)
        {
            return Err(Failure::usage("an ISO 20022 message needs an asset with a code of three letters, at most 5 decimals and amounts of at most 18 digits")
                .hint("name such an asset with --asset, or use --format csv"));
        }
        Ok(others)
    }

    pub(crate) fn write_message(&self, output: &mut dyn Write, kind: Kind, zone: &Zone, iban: &str) -> io::Result<()> {
        let now = crate::clock::now().get();
        let (created, account) = (zone.text(now), self.account.0.to_string());
        let [from, to] = [&self.from, &self.to].map(|day| day.parse().unwrap_or_default());
        let times = [zone.start(from).0, zone.end(to).0.saturating_sub(1)].map(|time| zone.text(time));
        let mut report = Report::begin(output, kind, &format!("SYNDIC-{now}"), &created)?;
        for section in &self.assets {
            let credits = section.entries.iter().filter(|entry| entry.direction == Direction::Credit).count();
            let period = Period {
                id: &format!("{}-{}-{}", self.from.replace('-', ""), self.to.replace('-', ""), section.asset.0),
                account: &account,
                iban,
                currency: section.asset.0.as_str(),
                times: times.each_ref().map(String::as_str),
                balances: [&section.opening_balance, &section.closing_balance],
                credits: (credits, &section.credits),
                debits: (section.entries.len() - credits, &section.debits),
            };
            let references: Vec<String> = section.entries.iter().map(|entry| short_reference(&entry.payment)).collect();
            report.period(
                &period,
                section.entries.iter().zip(&references).map(|(entry, reference)| iso_entry(entry, reference)),
            )?;
        }
        report.end()
    }
}
