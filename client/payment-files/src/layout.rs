//! The layout of a file of orders, in TOML: where in it is what. `docs/reference/payment-file-formats.md` has the whole description.

use crate::declaration::Declaration;
use crate::tables::denomination::unit_text;
use crate::tables::excerpt;
use crate::tables::numbers::NumberFormat;
use serde::{Deserialize, Serialize};

pub use crate::versions::{DECLARED_VERSION, DOUBTING_VERSION, LAYOUT_VERSION};

/// The layout of a file of orders.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Layout {
    /// The version of the rules by which it is read. Without one, an order id that is headed as an invoice or a reference is
    /// also the end-to-end id, as in release 0.4.0.
    pub version: Option<u32>,
    /// What stands between two cells: one character. Without it, the one with which the columns are found.
    pub delimiter: Option<String>,
    /// What encloses a cell that holds delimiters or line ends; empty for none.
    pub quote: Option<String>,
    /// The encoding of the file. Without it, UTF-8 or what a byte order mark says.
    pub encoding: Option<String>,
    /// The sheet of a workbook.
    pub sheet: Option<String>,
    /// The decimal sign of amounts.
    pub decimal: Option<String>,
    /// Their thousands separator.
    pub thousands: Option<String>,
    /// `dmy` or `mdy`, for dates that end with the year.
    pub date_order: Option<String>,
    /// Columns that are neither read nor checked.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub ignore: Vec<String>,
    /// Whether the rows above the header may contradict the orders, except in currency and unit.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub ignore_titles: bool,
    /// Whether a payee is never paid twice with one end-to-end id, however long ago the first payment was.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub unique_references: bool,
    /// Who pays.
    #[serde(default, skip_serializing_if = "Party::is_empty")]
    pub payer: Party,
    /// Who is paid.
    #[serde(default, skip_serializing_if = "Party::is_empty")]
    pub payee: Party,
    /// How much of what.
    #[serde(default, skip_serializing_if = "AmountLayout::is_empty")]
    pub amount: AmountLayout,
    /// The order's id.
    pub order: Option<ColumnLayout>,
    /// A text for the payee.
    pub remittance: Option<ColumnLayout>,
    /// The payer's own id of the payment.
    pub end_to_end_id: Option<ColumnLayout>,
    /// For direct debits: the reference of the mandate.
    pub mandate: Option<ColumnLayout>,
    /// The requested execution date, with or without a time.
    pub execution: Option<ColumnLayout>,
    /// The time of day, if it has a column of its own.
    pub execution_time: Option<ColumnLayout>,
    /// The creditor's structured reference.
    pub creditor_reference: Option<ColumnLayout>,
    /// The name of the payee, or of the debtor of a direct debit.
    pub payee_name: Option<ColumnLayout>,
    /// What the source pays. The layout of an ISO 20022 file has nothing else.
    pub pays: Option<Declaration>,
}

/// Where an account stands.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Party {
    /// The same account in every row.
    pub account: Option<String>,
    /// The same institution in every row.
    pub institution: Option<String>,
    /// The column of the institution's code.
    pub institution_column: Option<String>,
    /// The column of the account's number, or of the whole account.
    pub account_column: Option<String>,
}

/// Where the amount and the asset stand.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AmountLayout {
    /// The column of the amount.
    pub column: String,
    /// The same asset in every row.
    pub asset: Option<String>,
    /// The column of the asset's code.
    pub asset_column: Option<String>,
    /// What 1 in the column is worth, such as `0.01` for cents. Without it, one whole unit of the asset.
    pub unit: Option<String>,
}

impl AmountLayout {
    const fn is_empty(&self) -> bool {
        self.column.is_empty()
    }

    /// The unit as a power of ten; none if it is not stated, or no such power.
    pub fn power(&self) -> Option<i8> {
        let unit = self.unit.as_deref()?;
        (-12..=12).find(|power| unit_text(*power) == unit)
    }
}

/// One column.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ColumnLayout {
    /// Its heading.
    pub column: String,
}

/// What is wrong with a layout.
#[derive(Debug, thiserror::Error)]
pub enum LayoutError {
    #[error("{0}")]
    Toml(String),
    #[error(
        "the layout has version {0}, but this release knows versions up to {DOUBTING_VERSION}: use the release that saved it"
    )]
    Version(u32),
    #[error("{field} is {found:?}: it must be {expected}")]
    Sign { field: &'static str, found: String, expected: &'static str },
    #[error("the delimiter and the {field} are the same character")]
    SameSign { field: &'static str },
    #[error("[{party}] needs either account, or account_column with institution or institution_column")]
    Party { party: &'static str },
    #[error("[amount] needs either asset or asset_column")]
    Asset,
    #[error("[amount] needs its `column`")]
    Amount,
    #[error("[pays]: {0}")]
    Declaration(String),
    #[error(
        "each row needs an id, so that it is never paid twice: name the column with a unique id, such as an invoice or staff \
         number, as `column` under [order], and add such a column if the file has none"
    )]
    NoId,
}

impl Layout {
    /// Reads a layout. Non-breaking spaces, which come with pasted text, count as spaces if it is invalid otherwise.
    pub fn parse(text: &str) -> Result<Self, LayoutError> {
        #[derive(Deserialize)]
        struct Versioned {
            version: u32,
        }
        // First, because a later version may have keys that this one refuses.
        if let Ok(Versioned { version }) = toml::from_str(&text.replace(['\u{a0}', '\u{202f}'], " "))
            && !(1..=DOUBTING_VERSION).contains(&version)
        {
            return Err(LayoutError::Version(version));
        }
        let layout: Self = toml::from_str(text)
            .or_else(|_| toml::from_str(&text.replace(['\u{a0}', '\u{202f}'], " ")))
            .map_err(|error| {
                // The parser quotes the line at fault, however long it is.
                let lines: Vec<String> =
                    error.to_string().lines().take(20).map(|line| line.chars().take(400).collect()).collect();
                LayoutError::Toml(lines.join("\n").trim_end().to_owned())
            })?;
        match &layout.pays {
            Some(declaration) if layout.only_declares() => declaration.check().map_err(LayoutError::Declaration)?,
            _ => layout.check()?,
        }
        Ok(layout)
    }

    /// Whether it has a declaration and no columns, as that of an ISO 20022 file does.
    pub const fn only_declares(&self) -> bool {
        self.pays.is_some() && self.amount.is_empty() && self.payer.is_empty() && self.payee.is_empty()
    }

    /// Its declaration, if that gives the payments identities.
    pub fn identities(&self) -> Option<&Declaration> {
        self.pays.as_ref().filter(|declaration| declaration.has_identities())
    }

    /// The same with another delimiter.
    pub fn with_delimiter(mut self, delimiter: &str) -> Result<Self, LayoutError> {
        self.delimiter = Some(if delimiter == "\\t" { "\t".to_owned() } else { delimiter.to_owned() });
        self.check_signs()?;
        Ok(self)
    }

    fn check_signs(&self) -> Result<(), LayoutError> {
        let quote = self.quote.as_ref().filter(|quote| !quote.is_empty());
        for (field, sign) in
            [("delimiter", self.delimiter.as_ref()), ("quote", quote), ("thousands", self.thousands.as_ref())]
        {
            sign.map_or(Ok(()), |sign| single(field, sign))?;
        }
        if let Some(found) = self.decimal.clone().filter(|sign| sign != "." && sign != ",") {
            return Err(LayoutError::Sign { field: "decimal", found, expected: "\".\" or \",\"" });
        }
        if let Some(found) = self.thousands.clone().filter(|sign| self.decimal.as_ref() == Some(sign)) {
            return Err(LayoutError::Sign {
                field: "thousands",
                found,
                expected: "another character than the decimal sign",
            });
        }
        if self.delimiter().is_some() && self.delimiter() == self.quote() {
            Err(LayoutError::SameSign { field: "quote" })
        } else {
            Ok(())
        }
    }

    /// Refuses a layout that does not say all that paying needs.
    pub fn check(&self) -> Result<(), LayoutError> {
        self.check_signs()?;
        if let Some(found) = self.amount.unit.clone().filter(|_| self.amount.power().is_none()) {
            return Err(LayoutError::Sign {
                field: "unit",
                found,
                expected: "a power of ten, such as \"0.01\" or \"10000\"",
            });
        }
        if let Some(found) = self.date_order.clone().filter(|order| order != "dmy" && order != "mdy") {
            return Err(LayoutError::Sign { field: "date_order", found, expected: "\"dmy\" or \"mdy\"" });
        }
        self.pays.as_ref().map_or(Ok(()), Declaration::check).map_err(LayoutError::Declaration)?;
        if self.amount.is_empty() {
            return Err(LayoutError::Amount);
        }
        if self.order.is_none() && self.identities().is_none() {
            return Err(LayoutError::NoId);
        }
        self.payer.check("payer")?;
        self.payee.check("payee")?;
        match (&self.amount.asset, &self.amount.asset_column) {
            (Some(_), None) | (None, Some(_)) => Ok(()),
            _ => Err(LayoutError::Asset),
        }
    }

    pub fn delimiter(&self) -> Option<char> {
        self.delimiter.as_ref()?.chars().next()
    }

    /// The quotation mark, if there is one.
    pub fn quote(&self) -> Option<char> {
        self.quote.as_deref().unwrap_or("\"").chars().next()
    }

    /// How amounts are written.
    pub fn numbers(&self) -> NumberFormat {
        let [decimal, thousands] = [&self.decimal, &self.thousands].map(|sign| sign.as_ref()?.chars().next());
        NumberFormat { decimal: decimal.or(Some(if thousands == Some('.') { ',' } else { '.' })), thousands }
    }

    /// Whether it neither uses nor ignores the column with this heading.
    pub fn leaves_open(&self, heading: &str) -> bool {
        let name = heading.trim().to_lowercase();
        !self.ignores(heading) && self.columns().iter().all(|(_, used)| used.to_lowercase() != name)
    }

    /// A heading may be given as messages show it: on one line, and shortened.
    pub fn ignores(&self, heading: &str) -> bool {
        let shown = |name: &str| excerpt(name.trim()).replace('\n', " ").to_lowercase();
        self.ignore.iter().any(|ignored| shown(ignored) == shown(heading))
    }

    /// Each column that it uses: what is in it, and its heading.
    pub fn columns(&self) -> Vec<(&'static str, &str)> {
        let single = [
            ("order id", &self.order),
            ("remittance", &self.remittance),
            ("end-to-end id", &self.end_to_end_id),
            ("mandate", &self.mandate),
            ("execution date", &self.execution),
            ("execution time", &self.execution_time),
            ("creditor ref.", &self.creditor_reference),
            ("name", &self.payee_name),
        ];
        let parties = [
            ("payer's bank", &self.payer.institution_column),
            ("payer", &self.payer.account_column),
            ("payee's bank", &self.payee.institution_column),
            ("payee", &self.payee.account_column),
            ("asset", &self.amount.asset_column),
        ];
        let parties = parties.into_iter().filter_map(|(name, column)| Some((name, column.as_deref()?)));
        let single = single.into_iter().filter_map(|(name, column)| Some((name, column.as_ref()?.column.as_str())));
        let declared =
            self.pays.iter().flat_map(Declaration::fields).map(|(name, field)| (name, field.column.as_str()));
        parties.chain([("amount", self.amount.column.as_str())]).chain(single).chain(declared).collect()
    }
}

impl Party {
    const fn is_empty(&self) -> bool {
        self.account.is_none()
            && self.account_column.is_none()
            && self.institution.is_none()
            && self.institution_column.is_none()
    }

    fn check(&self, party: &'static str) -> Result<(), LayoutError> {
        let one_institution = self.institution.is_some() && self.institution_column.is_some();
        match (&self.account, &self.account_column) {
            (Some(_), None) if self.institution.is_none() && self.institution_column.is_none() => Ok(()),
            (None, Some(_)) if !one_institution => Ok(()),
            _ => Err(LayoutError::Party { party }),
        }
    }
}

fn single(field: &'static str, text: &str) -> Result<(), LayoutError> {
    let mut characters = text.chars();
    match (characters.next(), characters.next()) {
        (Some(character), None) if character != '\n' && character != '\r' => Ok(()),
        _ => Err(LayoutError::Sign { field, found: text.to_owned(), expected: "one character" }),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const BERKA: &str = r#"
delimiter = ";"
[payer]
institution = "KA"
account_column = "account_id"
[payee]
institution_column = "bank_to"
account_column = "account_to"
[amount]
column = "amount"
asset = "CZK"
[order]
column = "order_id"
[remittance]
column = "k_symbol"
"#;

    #[test]
    fn a_layout_says_only_what_differs() {
        let layout = Layout::parse(BERKA).unwrap();
        assert_eq!((layout.delimiter(), layout.quote(), layout.numbers()), (Some(';'), Some('"'), NumberFormat::PLAIN));
        assert_eq!(layout.with_delimiter("\\t").unwrap().delimiter(), Some('\t'));
    }

    #[test]
    fn faults_of_a_layout_are_named() {
        let check = |from: &str, to: &str, expected: &str| {
            assert!(BERKA.contains(from), "{from}");
            let error = Layout::parse(&BERKA.replacen(from, to, 1)).unwrap_err().to_string();
            assert!(error.contains(expected), "{error}");
        };
        check("delimiter = \";\"", "delimiter = \";;\"", "one character");
        check("delimiter = \";\"", "delimiter = '\"'", "same character");
        check("delimiter = \";\"", "delimeter = \";\"", "delimeter");
        check("delimiter = \";\"", "decimal = \"x\"", "decimal");
        check("institution = \"KA\"", "account = \"KA12-1\"", "[payer]");
        check("asset = \"CZK\"", "", "[amount]");
        check("asset = \"CZK\"", "asset = \"CZK\"\nunit = \"0.05\"", "a power of ten");
        check("delimiter = \";\"", "version = 4\nfuture_key = true", "has version 4");
        check("delimiter = \";\"", "version = 0", "has version 0");
        check("delimiter = \";\"", "date_order = \"ymd\"", "date_order");
        check("[order]\ncolumn = \"order_id\"", "", "each row needs an id");
    }
}
