//! A statement as a table, CSV or a workbook.

use super::presenting::{Exchange, Line, Presented};
use crate::bookings::Entry;
use crate::tables::formulas::guard;
use crate::tables::selection::Selection;
use crate::tables::text::{table, text};
use crate::tables::workbook::{self, Cell, SheetWriter};
use std::io::{self, Write};

/// The columns that follow those of the journal.
const FURTHER_HEADINGS: [&str; 14] = [
    "entry_id",
    "counterparty_name",
    "original_run",
    "original_order",
    "sent_amount",
    "sent_asset",
    "received_amount",
    "received_asset",
    "exchange_rate",
    "uetr",
    "ultimate_payer",
    "ultimate_payee",
    "structured_remittance",
    "further_elements",
];

/// The columns of CSV and xlsx. A new one goes at the end.
pub fn headings() -> Vec<&'static str> {
    Entry::HEADINGS.into_iter().chain(FURTHER_HEADINGS).collect()
}

impl Line<'_> {
    fn cells(&self) -> impl Iterator<Item = Cell<'_>> {
        let [run, order, ..] = if self.original.is_some() { self.references() } else { [""; 4] };
        let [sent, sent_asset, received, received_asset, rate] = self.exchange.as_ref().map_or([""; 5], |exchange| {
            let [sent, sent_asset] = &exchange.sent;
            let [received, received_asset] = &exchange.received;
            [sent, sent_asset, received, received_asset, &exchange.rate].map(String::as_str)
        });
        let texts = [self.id.long.as_str(), self.name, run, order].map(Cell::Text);
        let exchange = [
            Cell::Amount(sent),
            Cell::Text(sent_asset),
            Cell::Amount(received),
            Cell::Text(received_asset),
            Cell::Text(rate),
        ];
        let booked = Entry::HEADINGS.into_iter().zip(self.entry.cells()).map(move |(heading, cell)| match heading {
            "kind" => Cell::Text(self.kind_name()),
            "counterparty" => Cell::Text(&self.counterparty),
            _ => cell,
        });
        booked.chain(texts).chain(exchange).chain(self.carried().map(Cell::Text))
    }

    /// The entry's text for people.
    fn text(&self) -> String {
        let exchange = self.exchange.as_ref().map(Exchange::in_words).unwrap_or_default();
        let parts = [&self.entry.reason_code, &self.entry.remittance, &exchange].map(String::as_str);
        parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join("; ")
    }
}

impl Presented<'_> {
    pub fn table(&self) -> String {
        let statement = self.statement;
        let holder = format!("{} {}", statement.account.0, self.holder());
        let mut heading = format!(
            "statement of {} from {} to {} ({})",
            holder.trim_end(),
            statement.from,
            statement.to,
            statement.timezone
        );
        if !self.background.is_final {
            heading +=
                &format!("\nthe period is not over: it is covered up to {}", self.zone.text(self.background.now));
        }
        let mut parts = vec![heading];
        for part in &self.parts {
            let mut rows = table(["time", "amount", "balance", "kind", "counterparty", "reference", "text"]);
            for line in &part.lines {
                let entry = line.entry;
                rows.add_row([
                    entry.moment(),
                    entry.signed(),
                    entry.balance.clone(),
                    line.kind_name().to_owned(),
                    format!("{} {}", line.counterparty, line.name).trim_end().to_owned(),
                    line.reference().to_owned(),
                    line.text(),
                ]);
            }
            let entries = if part.lines.is_empty() { " no entries".to_owned() } else { text(&rows) };
            let section = part.section;
            let available = &part.available;
            let asset = section.asset.0;
            let block = section.through_block;
            let equation = self.equation(section);
            parts.push(format!(
                "{asset} through block {block}\n{entries}\n{equation}\navailable now: {available} {asset}"
            ));
        }
        parts.extend(
            self.parts.is_empty().then(|| "the account holds nothing, and has no entries in this period".to_owned()),
        );
        parts.join("\n\n")
    }

    pub fn write_csv(&self, output: &mut dyn Write, columns: &Selection) -> io::Result<()> {
        let mut writer = csv::Writer::from_writer(output);
        writer.write_record(columns.headings())?;
        for line in self.parts.iter().flat_map(|part| &part.lines) {
            writer.write_record(
                columns.pick(line.cells()).into_iter().map(|(Cell::Text(text) | Cell::Amount(text))| guard(text)),
            )?;
        }
        writer.flush()
    }

    pub fn write_workbook(&self, output: &mut dyn Write, columns: &Selection) -> io::Result<()> {
        let sheets = || {
            let mut entries = SheetWriter::new("Entries", columns.headings())?;
            self.parts
                .iter()
                .flat_map(|part| &part.lines)
                .try_for_each(|line| entries.add(columns.pick(line.cells())))?;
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
                "available now",
                "period",
            ];
            let mut balances = SheetWriter::new("Balances", &headings)?;
            let statement = self.statement;
            let account = statement.account.0.to_string();
            let period = if self.background.is_final { "over" } else { "not over" };
            for part in &self.parts {
                let section = part.section;
                let texts =
                    [account.as_str(), &statement.from, &statement.to, &statement.timezone, section.asset.0.as_str()];
                let amounts = [
                    &section.opening_balance,
                    &section.credits,
                    &section.debits,
                    &section.closing_balance,
                    &part.available,
                ];
                let cells = texts.map(Cell::Text).into_iter().chain(amounts.map(|amount| Cell::Amount(amount)));
                balances.add(cells.chain([Cell::Text(period)]))?;
            }
            workbook::bytes_of([entries, balances])
        };
        output.write_all(&sheets().map_err(io::Error::other)?)
    }
}
