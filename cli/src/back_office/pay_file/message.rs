//! A pain.001 or pain.008 message as a table with a fixed layout, so that its transactions are checked like any rows.
//!
//! A message may stand on one line, so the "line" of such a row is the transaction's number, from 1.

use super::layout::{AmountLayout, ColumnLayout, Layout, Party};
use crate::back_office::tables::Table;
use crate::back_office::tables::rows::Row;
use crate::back_office::tables::source::Xml;
use std::cell::RefCell;
use syndic_iso20022::initiation::{self, Initiation, Transaction};
use syndic_types::instruction::ORDER_ID_BYTES_MAX;

const HEADINGS: [&str; 10] =
    ["OrderId", "DbtrAcct", "DbtrAgt", "CdtrAcct", "CdtrAgt", "InstdAmt", "Ccy", "Ustrd", "EndToEndId", "MndtId"];
const AMOUNT: usize = 5;

/// A message.
pub(crate) struct Message {
    pub(crate) xml: Xml,
    /// Its name and version.
    pub(crate) name: String,
    /// What the last whole reading found.
    pub(crate) found: RefCell<Found>,
}

/// What a message says besides its rows.
#[derive(Debug, Default)]
pub(crate) struct Found {
    pub(crate) initiation: Initiation,
    /// The line on which each transaction begins.
    pub(crate) lines: Vec<usize>,
    /// The first transaction that asks for a currency conversion.
    pub(crate) conversion: Option<usize>,
}

/// The order id of a transaction: its end-to-end id, or else what names it within its block.
fn order_id(transaction: &Transaction) -> String {
    if !transaction.end_to_end_id.is_empty() {
        return transaction.end_to_end_id.clone();
    }
    let own = if transaction.instruction_id.is_empty() {
        transaction.number.to_string()
    } else {
        transaction.instruction_id.clone()
    };
    let id = format!("{}/{own}", transaction.batch);
    if id.len() <= ORDER_ID_BYTES_MAX { id } else { format!("h{:.31}", blake3::hash(id.as_bytes()).to_hex().as_str()) }
}

impl Message {
    pub(crate) fn open(xml: Xml) -> Result<Self, String> {
        let name = syndic_iso20022::message_of(xml.reader()?).map_err(|error| error.to_string())?;
        Ok(Self { xml, name, found: RefCell::default() })
    }

    pub(crate) fn headings() -> Row {
        Row { line: 0, cells: HEADINGS.map(str::to_owned).to_vec(), numbers: 0 }
    }

    pub(crate) fn layout(&self) -> Layout {
        let [order, payer, payer_bank, payee, payee_bank, amount, asset, remittance, end_to_end_id, mandate] =
            HEADINGS.map(str::to_owned);
        let party =
            |account, bank| Party { account_column: Some(account), institution_column: Some(bank), ..Party::default() };
        let column = |column| Some(ColumnLayout { column });
        Layout {
            payer: party(payer, payer_bank),
            payee: party(payee, payee_bank),
            amount: AmountLayout { column: amount, asset: None, asset_column: Some(asset) },
            order: column(order),
            remittance: column(remittance),
            end_to_end_id: column(end_to_end_id),
            mandate: column(mandate).filter(|_| self.name.starts_with("pain.008")),
            ..Layout::default()
        }
    }

    /// A text that begins with `line N`, with the real line of that transaction.
    pub(crate) fn placed(&self, text: &str) -> String {
        let text = text.replace(" on line ", " in transaction ");
        let Some(rest) = text.strip_prefix("line ") else { return text };
        let number = rest.split([':', ',']).next().and_then(|number| number.parse::<usize>().ok()?.checked_sub(1));
        match number.and_then(|place| self.found.borrow().lines.get(place).copied()) {
            Some(line) => format!("line {line}, transaction {}", rest.replacen(", column ", ", ", 1)),
            None => text,
        }
    }
}

impl Table for &Message {
    fn each_row(&self, each: &mut dyn FnMut(Row) -> bool) -> Result<(), String> {
        let mut found = Found::default();
        let row = |transaction: Transaction| {
            let id = order_id(&transaction);
            let Transaction { line, debtor, creditor, amount, currency, remittance, end_to_end_id, mandate, .. } =
                transaction;
            found.lines.push(line);
            found.conversion = found.conversion.or((!transaction.transfer_currency.is_empty()).then_some(line));
            let (amount, remittance) = (amount.to_string(), remittance.chars().take(140).collect());
            let cells = vec![
                id,
                debtor.account,
                debtor.bank,
                creditor.account,
                creditor.bank,
                amount,
                currency,
                remittance,
                end_to_end_id,
                mandate,
            ];
            each(Row { line: found.lines.len(), cells, numbers: 1 << AMOUNT })
        };
        let initiation = initiation::read(self.xml.reader()?, row).map_err(|error| error.to_string())?;
        self.found.replace(Found { initiation, ..found });
        Ok(())
    }
}
