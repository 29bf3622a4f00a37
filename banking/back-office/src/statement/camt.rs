//! A statement as an ISO 20022 message: camt.053 or camt.054.

use super::presenting::{Exchange, Line, Presented};
use std::io::{self, Write};
use syndic_client::api::booking::BookingKind;
use syndic_iso20022::report::{self, Conversion, EntryDetails, Family, Kind, Period, PeriodDetails, Report};

const fn family(kind: BookingKind) -> Family {
    match kind {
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
    }
}

fn conversion(exchange: &Exchange) -> Conversion<'_> {
    let [sent, received] = [&exchange.sent, &exchange.received].map(|side| side.each_ref().map(String::as_str));
    Conversion { sent, received, rate: &exchange.rate }
}

fn iso_entry<'a>(line: &'a Line<'_>) -> (report::Entry<'a>, EntryDetails<'a>) {
    let entry = line.entry;
    let [run, order, end_to_end_id, remittance] = line.references();
    let written = report::Entry {
        payment: &entry.payment,
        reference: &line.id.long,
        amount: &entry.amount,
        is_credit: line.is_credit(),
        time: &entry.time,
        family: family(line.kind()),
        counterparty: &line.counterparty,
        run,
        order,
        end_to_end_id,
        mandate: &entry.mandate,
        remittance,
        reason_code: &entry.reason_code,
    };
    let [uetr, ultimate_debtor, ultimate_creditor, structured, further] = line.carried();
    let details = EntryDetails {
        address: line.address(),
        uetr,
        ultimate_debtor,
        ultimate_creditor,
        structured,
        further,
        name: line.name,
        is_iban: line.is_iban,
        returns: &entry.returns,
        reason: if entry.returns.is_empty() { "" } else { &entry.remittance },
        conversion: line.exchange.as_ref().map(conversion),
    };
    (written, details)
}

impl Presented<'_> {
    pub fn write_message(&self, output: &mut dyn Write, kind: Kind) -> io::Result<()> {
        let zone = self.zone;
        let background = self.background;
        let statement = self.statement;
        let made = crate::clock::now().get();
        let created = zone.text(made);
        let now = zone.text(background.now);
        let account = statement.account.0.to_string();
        let end = zone.end(self.last_day).0.saturating_sub(1).min(background.now);
        let times = [zone.start(self.first_day).0, end].map(|time| zone.text(time));
        // The year makes the numbers ascend.
        let year = u32::from(self.last_day.year().unsigned_abs());
        let sequence = background.sequence.unwrap_or_else(|| year * 1_000 + self.sequence());
        let digest = self.parts.first().map(|part| part.digest.as_str()).unwrap_or_default();
        let mut report = Report::begin(output, kind, &format!("SYNDIC-{made}-{digest:.12}"), &created)?;
        for part in &self.parts {
            let section = part.section;
            let credits = part.lines.iter().filter(|line| line.is_credit()).count();
            let [from, to] = [&statement.from, &statement.to].map(|day| day.replace('-', ""));
            let period = Period {
                id: &format!("{from}-{to}-{}-{:.13}", section.asset.0, part.digest),
                account: &account,
                iban: &background.iban,
                currency: section.asset.0.as_str(),
                times: times.each_ref().map(String::as_str),
                balances: [&section.opening_balance, &section.closing_balance],
                credits: (credits, &section.credits),
                debits: (part.lines.len() - credits, &section.debits),
            };
            let details = PeriodDetails {
                sequence: Some(sequence),
                owner: self.holder(),
                is_interim: !background.is_final,
                // It is the present one, which is no balance of a period that is over.
                available: (!background.is_final).then_some([part.available.as_str(), now.as_str()]),
            };
            report.detailed_period(&period, &details, part.lines.iter().map(iso_entry))?;
        }
        report.end()
    }
}
