//! From rows to orders. Every row is either one order, or a fault with line, column and reason.
//!
//! No two orders of a file have the same payer and id: the ledger would pay the first only.

use super::columns::{Columns, Fault};
use super::input::Reading;
use super::layout::{ColumnLayout, Party};
use super::naming::{Directory, Part};
use crate::back_office::tables::rows::Row;
use std::cell::RefCell;
use std::collections::HashMap;
use syndic_iso20022::initiation::electronic_reference;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::codec::{self, Text};
use syndic_types::families::mandate::{self, Collect, MANDATE_REFERENCE_BYTES_MAX, MandateId};
use syndic_types::families::payout::Line;
use syndic_types::hash::{self, Context, Digest};
use syndic_types::instruction::{
    Instruction, ORDER_ID_BYTES_MAX, Order as OrderKey, REMITTANCE_BYTES_MAX, RUN_LABEL_BYTES_MAX, Transfer,
    TransferAmount,
};
use syndic_types::numbers::{Amount, DecimalError};

pub(crate) use super::execution::Execution;

/// One order: a credit transfer, or a direct debit.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Order {
    /// The line on which its row begins.
    pub(crate) line: usize,
    pub(crate) id: Text<ORDER_ID_BYTES_MAX>,
    /// The account that signs, and owns the order key. For a direct debit that is the creditor.
    pub(crate) payer: AccountId,
    /// The other side. For a direct debit that is the debtor.
    pub(crate) payee: AccountId,
    pub(crate) asset: AssetCode,
    pub(crate) amount: Amount,
    pub(crate) remittance: Option<Text<REMITTANCE_BYTES_MAX>>,
    pub(crate) end_to_end_id: Option<Text<ORDER_ID_BYTES_MAX>>,
    pub(crate) debit: Option<Box<Debit>>,
    /// When the file wants it executed. `None` is as soon as possible.
    pub(crate) execution: Option<Execution>,
    /// The name that the file gives for `payee`. It never goes on the chain.
    pub(crate) payee_name: Option<Box<str>>,
}

/// What only a direct debit has.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Debit {
    pub(crate) mandate: Text<MANDATE_REFERENCE_BYTES_MAX>,
    /// Who receives the money: the creditor, or its sub-merchant.
    pub(crate) to: AccountId,
}

/// What a file says.
#[derive(Debug, Default)]
pub(crate) struct OrderFile {
    pub(crate) orders: Vec<Order>,
    pub(crate) faults: Vec<Fault>,
    /// Columns that the layout does not use.
    pub(crate) unused_columns: Vec<String>,
}

impl Order {
    /// The account that is debited, and the one that is credited.
    pub(crate) fn parties(&self) -> (AccountId, AccountId) {
        self.debit.as_ref().map_or((self.payer, self.payee), |debit| (self.payee, debit.to))
    }

    /// The mandate of a direct debit.
    pub(crate) fn mandate(&self) -> Option<MandateId> {
        Some(MandateId { payer: self.payee, creditor: self.payer, reference: self.debit.as_ref()?.mandate.clone() })
    }

    /// The order as a line of a payout.
    pub(crate) fn payout_line(&self, run: &Text<RUN_LABEL_BYTES_MAX>) -> Line {
        let (payer, payee) = self.parties();
        let (end_to_end_id, remittance) = (self.end_to_end_id.clone(), self.remittance.clone());
        let order = OrderKey { run: run.clone(), id: self.id.clone() };
        Line { payer, payee, asset: self.asset, amount: self.amount, order, end_to_end_id, remittance }
    }

    /// The payment by itself, which the ledger makes once per run and id.
    pub(crate) fn instruction(&self, run: &Text<RUN_LABEL_BYTES_MAX>) -> Instruction {
        let Line { payer, payee, asset, amount, order, end_to_end_id, remittance } = self.payout_line(run);
        if let Some(id) = self.mandate() {
            let collect = Collect { payee, asset, amount, order, end_to_end_id, remittance };
            return mandate::Instruction::Mandate(id, mandate::Action::Collect(collect)).into();
        }
        let (amount, order) = (TransferAmount::Exact(amount), Some(order));
        Instruction::Transfer(Transfer {
            from: payer,
            to: payee,
            asset,
            amount,
            order,
            end_to_end_id,
            remittance,
            refundable_until: None,
        })
    }

    /// A digest of all that the order says: if it differs, the row was edited.
    pub(crate) fn digest(&self) -> Digest {
        let content =
            (&self.id, self.payer, self.payee, self.asset, self.amount, &self.remittance, &self.end_to_end_id);
        let mut bytes = codec::encode(&content);
        bytes.extend(self.debit.iter().flat_map(|debit| codec::encode(&(&debit.mandate, debit.to))));
        hash::hash(Context::Document, &bytes)
    }
}

/// What the ledger has that a row may name.
pub(crate) struct Known<'a> {
    /// The decimals of an asset, if there is one.
    pub(crate) decimals_of: &'a dyn Fn(&str) -> Option<u8>,
    pub(crate) directory: &'a Directory,
    /// The platform that collects direct debits for the payees.
    pub(crate) creditor: Option<AccountId>,
}

/// Reads all rows; `progress` is told of each.
pub(crate) fn read(reading: &Reading<'_>, known: &Known<'_>, progress: impl Fn()) -> Result<OrderFile, String> {
    let columns = Columns::find(&reading.headed, &reading.layout, reading.numbers)?;
    let mut file = OrderFile { unused_columns: columns.unused(), ..OrderFile::default() };
    let resolved = RefCell::default();
    columns.each_order(|row, amount| {
        progress();
        match amount.and_then(|amount| Cells { columns: &columns, row, known, resolved: &resolved }.order(&amount)) {
            Ok(order) => file.orders.push(order),
            Err(fault) => file.faults.push(fault),
        }
    })?;
    file.orders.shrink_to_fit();
    let mut sorted: Vec<&Order> = file.orders.iter().collect();
    sorted.sort_unstable_by(|one, other| (&one.id, one.payer, one.line).cmp(&(&other.id, other.payer, other.line)));
    let column = reading.layout.order.as_ref().map(|order| order.column.clone()).unwrap_or_default();
    let faults = file.faults.len();
    for same in sorted.chunk_by(|one, next| (&one.id, one.payer) == (&next.id, next.payer)) {
        let Some((first, repeats)) = same.split_first() else { continue };
        file.faults.extend(repeats.iter().map(|order| {
            let reason =
                format!("duplicate order id: {} already has an order {} on line {}", order.payer, order.id, first.line);
            Fault { line: order.line, column: column.clone(), reason }
        }));
    }
    if file.faults.len() > faults {
        file.faults.sort_by_key(|fault| fault.line);
        file.orders.retain(|order| file.faults.binary_search_by_key(&order.line, |fault| fault.line).is_err());
    }
    Ok(file)
}

/// One row while it is read.
struct Cells<'a> {
    columns: &'a Columns<'a>,
    row: &'a Row,
    known: &'a Known<'a>,
    resolved: &'a RefCell<Resolved>,
}

/// The accounts that earlier rows named, by their text and their bank's.
type Resolved = HashMap<String, Vec<(String, AccountId)>>;
const RESOLVED_MAX: usize = 20_000;

impl Cells<'_> {
    fn order(&self, amount: &str) -> Result<Order, Fault> {
        let (layout, row) = (self.columns.layout, self.row);
        let (code, column) =
            (self.columns.asset(row).unwrap_or_default(), layout.amount.asset_column.as_deref().unwrap_or_default());
        let asset: AssetCode =
            code.parse().map_err(|reason| Fault::at(row, column, format!("the asset {code:?}: {reason}")))?;
        let decimals =
            (self.known.decimals_of)(code).ok_or_else(|| Fault::at(row, "", format!("there is no asset {asset}")))?;
        let (column, written) = (&layout.amount.column, self.columns.cell(row, &layout.amount.column));
        let amount = match Amount::from_decimal(amount, decimals, '.') {
            Ok(amount) if amount.is_zero() => return Err(Fault::at(row, column, "the amount is zero")),
            Ok(amount) => amount,
            Err(DecimalError::NotANumber) => {
                return Err(Fault::at(row, column, format!("invalid amount {written:?}: it is negative")));
            }
            Err(reason) => return Err(Fault::at(row, column, format!("{written:?}: {reason}"))),
        };
        let id = self.required(layout.order.as_ref(), "the order has no id")?;
        // Both are looked up before either fails, so that the first reading collects every alias.
        let (from, to) = (self.account(&layout.payer), self.account(&layout.payee));
        let (from, to) = (from?, to?);
        if from == to {
            return Err(Fault::at(row, "", format!("payer and payee are the same account, {from}")));
        }
        let order = Order {
            line: row.line,
            id,
            payer: from,
            payee: to,
            asset,
            amount,
            remittance: self.remittance()?,
            end_to_end_id: self.text(layout.end_to_end_id.as_ref(), "")?,
            debit: None,
            execution: self.columns.execution(row)?,
            payee_name: Some(self.cell(layout.payee_name.as_ref()))
                .filter(|name| !name.is_empty())
                .map(String::into_boxed_str),
        };
        let Some(column) = &layout.mandate else { return Ok(order) };
        let debit = Debit { mandate: self.required(Some(column), "the direct debit names no mandate")?, to };
        Ok(Order { payer: self.known.creditor.unwrap_or(to), payee: from, debit: Some(Box::new(debit)), ..order })
    }

    /// An account that exists or could be opened.
    fn account(&self, party: &Party) -> Result<AccountId, Fault> {
        let [bank, account] =
            [(&party.institution, &party.institution_column), (&party.account, &party.account_column)].map(
                |(fixed, column)| {
                    fixed
                        .as_deref()
                        .unwrap_or_else(|| self.columns.cell(self.row, column.as_deref().unwrap_or_default()))
                },
            );
        self.resolved(bank, account).map_err(|(part, reason)| {
            match if part == Part::Bank { &party.institution_column } else { &party.account_column } {
                Some(column) => Fault::at(self.row, column, reason),
                None => Fault::at(self.row, "", format!("in the layout: {reason}")),
            }
        })
    }

    fn resolved(&self, bank: &str, text: &str) -> Result<AccountId, (Part, String)> {
        let mut resolved = self.resolved.borrow_mut();
        if let Some((_, account)) = resolved.get(text).and_then(|banks| banks.iter().find(|(known, _)| known == bank)) {
            return Ok(*account);
        }
        let account = self.known.directory.account(bank, text)?;
        if resolved.len() < RESOLVED_MAX {
            resolved.entry(text.to_owned()).or_default().push((bank.to_owned(), account));
        }
        Ok(account)
    }

    fn required<const MAX: usize>(&self, column: Option<&ColumnLayout>, missing: &str) -> Result<Text<MAX>, Fault> {
        let column = column.map_or("", |column| &column.column);
        match self.columns.cell(self.row, column) {
            "" => Err(Fault::at(self.row, column, missing)),
            text => text.parse().map_err(|reason| Fault::at(self.row, column, format!("{text:?}: {reason}"))),
        }
    }

    /// A text for people: line ends and tabs within a quoted cell become blanks, and nothing else is changed.
    fn cell(&self, column: Option<&ColumnLayout>) -> String {
        column.map_or("", |column| self.columns.cell(self.row, &column.column)).replace(['\n', '\t'], " ")
    }

    /// The creditor's reference, and then the remittance text.
    fn remittance(&self) -> Result<Option<Text<REMITTANCE_BYTES_MAX>>, Fault> {
        let layout = self.columns.layout;
        let reference = electronic_reference(&self.cell(layout.creditor_reference.as_ref()));
        self.text(layout.remittance.as_ref(), &reference)
    }

    /// A cell after another text, which may be empty.
    fn text<const MAX: usize>(&self, column: Option<&ColumnLayout>, before: &str) -> Result<Option<Text<MAX>>, Fault> {
        let cell = self.cell(column);
        let text = if before.is_empty() { cell } else { format!("{before} {cell}").trim_end().to_owned() };
        let parsed = Some(text).filter(|text| !text.is_empty()).map(Text::try_from).transpose();
        parsed.map_err(|reason| Fault::at(self.row, column.map_or("", |column| column.column.as_str()), reason))
    }
}

#[cfg(test)]
pub(crate) mod tests;
