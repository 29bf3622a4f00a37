//! From rows to orders. Every row is either one order, or a fault with line, column and reason.
//!
//! No two orders of a file have the same payer and id: the ledger would pay the first only.

use super::layout::{Layout, Party};
use super::rows::Row;
use std::collections::BTreeMap;
use std::fmt::Display;
use std::str::FromStr;
use syndic_types::account::{AccountId, AccountNumber};
use syndic_types::asset::AssetCode;
use syndic_types::codec::{self, Text};
use syndic_types::hash::{self, Context, Digest};
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::{
    Instruction, ORDER_ID_BYTES_MAX, Order as OrderKey, REMITTANCE_BYTES_MAX, RUN_LABEL_BYTES_MAX, Transfer,
    TransferAmount,
};
use syndic_types::numbers::{Amount, DecimalError};

/// One order.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Order {
    /// The line on which its row begins.
    pub(crate) line: usize,
    pub(crate) id: Text<ORDER_ID_BYTES_MAX>,
    pub(crate) payer: AccountId,
    pub(crate) payee: AccountId,
    pub(crate) asset: AssetCode,
    pub(crate) amount: Amount,
    pub(crate) remittance: Option<Text<REMITTANCE_BYTES_MAX>>,
    pub(crate) end_to_end_id: Option<Text<ORDER_ID_BYTES_MAX>>,
}

/// A row that is no order.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Fault {
    pub(crate) line: usize,
    /// The heading of the column at fault, or empty for the whole row.
    pub(crate) column: String,
    pub(crate) reason: String,
}

impl Display for Fault {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        if self.column.is_empty() {
            return write!(formatter, "line {}: {}", self.line, self.reason);
        }
        write!(formatter, "line {}, column {}: {}", self.line, self.column.replace('\n', " "), self.reason)
    }
}

/// What a file says.
#[derive(Debug, Default)]
pub(crate) struct OrderFile {
    pub(crate) orders: Vec<Order>,
    pub(crate) faults: Vec<Fault>,
    /// Columns that the layout does not use.
    pub(crate) unused_columns: Vec<String>,
}

/// What is wrong with the headings.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
pub(crate) enum HeadingError {
    #[error("the file is empty: the first line must be a header row")]
    Empty,
    #[error("there is no column {wanted:?}; the file has {found}{}", hint(.delimiter))]
    Missing { wanted: String, found: String, delimiter: Option<char> },
    #[error("the column {0:?} occurs twice")]
    Doubled(String),
}

fn hint(delimiter: &Option<char>) -> String {
    delimiter.map_or_else(String::new, |found| {
        format!("; the file appears to use {found:?} as its delimiter, so check the layout")
    })
}

impl Order {
    /// The payment, which the ledger makes once per run and id.
    pub(crate) fn instruction(&self, run: &Text<RUN_LABEL_BYTES_MAX>) -> Instruction {
        Instruction::Transfer(Transfer {
            from: self.payer,
            to: self.payee,
            asset: self.asset,
            amount: TransferAmount::Exact(self.amount),
            order: Some(OrderKey { run: run.clone(), id: self.id.clone() }),
            end_to_end_id: self.end_to_end_id.clone(),
            remittance: self.remittance.clone(),
            refundable_until: None,
        })
    }

    /// A digest of all that the order says: if it differs, the row was edited.
    pub(crate) fn digest(&self) -> Digest {
        let content = (
            self.id.clone(),
            self.payer,
            self.payee,
            self.asset,
            self.amount,
            self.remittance.clone(),
            self.end_to_end_id.clone(),
        );
        hash::hash(Context::Document, &codec::encode(&content))
    }
}

/// What the ledger has that a row may name.
pub(crate) struct Known<'a> {
    /// The decimals of an asset, if there is one.
    pub(crate) decimals_of: &'a dyn Fn(&str) -> Option<u8>,
    pub(crate) has_institution: &'a dyn Fn(&str) -> bool,
}

/// Where the columns are.
struct Columns<'a> {
    layout: &'a Layout,
    headings: &'a [String],
    places: BTreeMap<&'a str, usize>,
}

/// Reads all rows.
pub(crate) fn read(rows: &[Row], layout: &Layout, known: &Known<'_>) -> Result<OrderFile, HeadingError> {
    let (headings, rows) = rows.split_first().ok_or(HeadingError::Empty)?;
    let columns = Columns::find(&headings.cells, layout)?;
    let mut file = OrderFile { unused_columns: columns.unused(), ..OrderFile::default() };
    let mut seen = BTreeMap::new();
    for row in rows {
        match columns.order(row, known) {
            Err(fault) => file.faults.push(fault),
            Ok(order) => {
                let first = *seen.entry((order.payer, order.id.clone())).or_insert(order.line);
                if first == order.line {
                    file.orders.push(order);
                } else {
                    let reason = format!(
                        "duplicate order id: {} already has an order {} on line {first}",
                        order.payer, order.id
                    );
                    file.faults.push(Fault { line: order.line, column: layout.order.column.clone(), reason });
                }
            }
        }
    }
    Ok(file)
}

impl<'a> Columns<'a> {
    fn find(headings: &'a [String], layout: &'a Layout) -> Result<Self, HeadingError> {
        let wanted = [&layout.payer, &layout.payee]
            .into_iter()
            .flat_map(|party| [&party.institution_column, &party.account_column])
            .flatten()
            .chain([&layout.amount.column, &layout.order.column])
            .chain(&layout.amount.asset_column)
            .chain(layout.remittance.iter().chain(&layout.end_to_end_id).map(|column| &column.column));
        let mut places = BTreeMap::new();
        for name in wanted {
            places.insert(name.as_str(), place_of(name, headings)?);
        }
        Ok(Self { layout, headings, places })
    }

    fn unused(&self) -> Vec<String> {
        let is_unused = |place: &usize| !self.places.values().any(|used| used == place);
        self.headings
            .iter()
            .enumerate()
            .filter(|(place, _)| is_unused(place))
            .map(|(_, name)| name.replace('\n', " "))
            .collect()
    }

    fn order(&self, row: &Row, known: &Known<'_>) -> Result<Order, Fault> {
        let whole = |reason: String| Fault { line: row.line, column: String::new(), reason };
        if row.cells.len() != self.headings.len() {
            return Err(whole(format!(
                "the row has {} cells, but the header has {}",
                row.cells.len(),
                self.headings.len()
            )));
        }
        if let Some((cell, heading)) = row.cells.iter().zip(self.headings).find(|(cell, _)| cell.contains('\0')) {
            let place = cell.chars().position(|character| character == '\0').unwrap_or_default();
            let reason = format!("character {} is a NUL byte", place.saturating_add(1));
            return Err(Fault { line: row.line, column: heading.clone(), reason });
        }
        if let Some((cell, heading)) = row.cells.iter().zip(self.headings).find(|(cell, _)| self.holds_rows(cell)) {
            let last = row.line.saturating_add(cell.matches('\n').count());
            let reason = format!("a quotation mark joins lines {} to {last}, which look like separate rows", row.line);
            return Err(Fault { line: row.line, column: heading.clone(), reason });
        }
        let amount_layout = &self.layout.amount;
        let asset: AssetCode = match (&amount_layout.asset, &amount_layout.asset_column) {
            (Some(asset), _) => {
                asset.parse().map_err(|reason| whole(format!("the layout's asset {asset:?}: {reason}")))?
            }
            (None, column) => self.parse(row, column.as_deref().unwrap_or_default())?,
        };
        let decimals =
            (known.decimals_of)(asset.as_str()).ok_or_else(|| whole(format!("there is no asset {asset}")))?;
        let sign = self.layout.decimal();
        let amount = Amount::from_decimal(self.cell(row, &amount_layout.column), decimals, sign).map_err(|reason| {
            let reason = match reason {
                DecimalError::NotANumber => {
                    format!("invalid amount: expected digits with at most one decimal separator, such as 12{sign}50")
                }
                DecimalError::TooManyDecimals { .. } | DecimalError::TooLarge => reason.to_string(),
            };
            self.fault(row, &amount_layout.column, reason)
        })?;
        if amount.is_zero() {
            return Err(self.fault(row, &amount_layout.column, "the amount is zero"));
        }
        let id: Text<ORDER_ID_BYTES_MAX> = self.parse(row, &self.layout.order.column)?;
        if id.as_str().is_empty() {
            return Err(self.fault(row, &self.layout.order.column, "the order has no id"));
        }
        let optional =
            |column: &'a Option<super::layout::ColumnLayout>| column.as_ref().map(|column| column.column.as_str());
        let order = Order {
            line: row.line,
            id,
            payer: self.known_account(row, &self.layout.payer, known)?,
            payee: self.known_account(row, &self.layout.payee, known)?,
            asset,
            amount,
            remittance: self.optional_text(row, optional(&self.layout.remittance))?,
            end_to_end_id: self.optional_text(row, optional(&self.layout.end_to_end_id))?,
        };
        if order.payer == order.payee {
            return Err(whole(format!("payer and payee are the same account, {}", order.payer)));
        }
        Ok(order)
    }

    /// Whether a quoted cell has as many delimiters as the rows that a stray quotation mark would have swallowed.
    fn holds_rows(&self, cell: &str) -> bool {
        let further_rows = cell.lines().filter(|line| !line.trim().is_empty()).count().saturating_sub(1);
        let delimiters = further_rows.saturating_mul(self.headings.len().saturating_sub(1));
        further_rows > 0 && cell.matches(self.layout.delimiter()).count() >= delimiters
    }

    /// An account that exists or could be opened.
    fn known_account(&self, row: &Row, party: &'a Party, known: &Known<'_>) -> Result<AccountId, Fault> {
        let account = self.account(row, party)?;
        if (known.has_institution)(account.institution.as_str()) {
            return Ok(account);
        }
        let column = party.institution_column.as_ref().or(party.account_column.as_ref());
        let reason = format!("there is no institution {}", account.institution);
        Err(self.fault(row, column.map_or("", String::as_str), reason))
    }

    fn account(&self, row: &Row, party: &'a Party) -> Result<AccountId, Fault> {
        let Some(column) = party.account_column.as_deref() else {
            let fixed = party.account.as_deref().unwrap_or_default();
            let fault = |reason| Fault {
                line: row.line,
                column: String::new(),
                reason: format!("the layout's account {fixed:?}: {reason}"),
            };
            return fixed.parse().map_err(|reason: syndic_types::account::AccountIdError| fault(reason.to_string()));
        };
        let institution: Option<InstitutionCode> =
            match (&party.institution, &party.institution_column) {
                (Some(code), _) => Some(code.parse().map_err(|reason| {
                    self.fault(row, column, format!("the layout's institution {code:?}: {reason}"))
                })?),
                (None, Some(column)) => Some(self.parse(row, column)?),
                (None, None) => None,
            };
        let text = self.cell(row, column);
        if text.contains('-') {
            let account: AccountId = self.parse(row, column)?;
            return match institution {
                Some(code) if code != account.institution => {
                    Err(self.fault(row, column, format!("{account} is not an account of {code}")))
                }
                _ => Ok(account),
            };
        }
        let institution = institution.ok_or_else(|| {
            self.fault(
                row,
                column,
                format!("{text:?} is not a full account id, and the layout specifies no institution"),
            )
        })?;
        let number = AccountNumber::parse(text).map_err(|reason| match reason {
            syndic_types::account::AccountIdError::LeadingZeros { .. } => self.fault(row, column, reason),
            _ => self.fault(row, column, format!("invalid account number {text:?}: expected 1 to 20 digits")),
        })?;
        Ok(AccountId { institution, number })
    }

    /// A text for people: line ends and tabs within a quoted cell become blanks, and nothing else is changed.
    fn optional_text<const MAX: usize>(&self, row: &Row, column: Option<&str>) -> Result<Option<Text<MAX>>, Fault> {
        let Some(column) = column else { return Ok(None) };
        let text = self.cell(row, column).replace(['\n', '\t'], " ");
        if text.is_empty() {
            return Ok(None);
        }
        Text::try_from(text).map(Some).map_err(|reason| self.fault(row, column, reason))
    }

    fn parse<T: FromStr<Err: Display>>(&self, row: &Row, column: &str) -> Result<T, Fault> {
        let text = self.cell(row, column);
        text.parse().map_err(|reason| self.fault(row, column, format!("{text:?}: {reason}")))
    }

    /// The cell without blanks around it.
    fn cell<'r>(&self, row: &'r Row, column: &str) -> &'r str {
        self.places.get(column).and_then(|place| row.cells.get(*place)).map_or("", |cell| cell.trim())
    }

    fn fault(&self, row: &Row, column: &str, reason: impl Display) -> Fault {
        Fault { line: row.line, column: column.to_owned(), reason: reason.to_string() }
    }
}

/// The place of a heading: the same text, or, if there is none, the only one that differs in case alone.
fn place_of(wanted: &str, headings: &[String]) -> Result<usize, HeadingError> {
    let places = |is_it: &dyn Fn(&str) -> bool| -> Vec<usize> {
        headings.iter().enumerate().filter(|(_, name)| is_it(name.trim())).map(|(place, _)| place).collect()
    };
    let exact = places(&|name| name == wanted);
    let found = if exact.is_empty() { places(&|name| name.to_lowercase() == wanted.to_lowercase()) } else { exact };
    match found.as_slice() {
        [place] => Ok(*place),
        [] => {
            let likely = |sign: &char| headings.len() == 1 && headings.iter().any(|name| name.contains(*sign));
            Err(HeadingError::Missing {
                wanted: wanted.to_owned(),
                found: headings.join(", ").replace('\n', " "),
                delimiter: [';', ',', '\t', '|'].into_iter().find(likely),
            })
        }
        _ => Err(HeadingError::Doubled(wanted.to_owned())),
    }
}

#[cfg(test)]
mod tests;
