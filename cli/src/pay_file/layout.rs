//! The layout of a file of orders, in TOML: where in it is what. `docs/integrate/payment-files.md` has the whole description.

use serde::Deserialize;

/// The layout of a file of orders.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Layout {
    /// What stands between two cells: one character.
    #[serde(default = "comma")]
    pub(crate) delimiter: String,
    /// What encloses a cell that holds delimiters or line ends; empty for none.
    #[serde(default = "quotation_mark")]
    pub(crate) quote: String,
    /// The encoding of the file.
    #[serde(default = "utf_8")]
    pub(crate) encoding: String,
    /// The decimal sign of amounts.
    #[serde(default = "point")]
    pub(crate) decimal: String,
    /// Who pays.
    pub(crate) payer: Party,
    /// Who is paid.
    pub(crate) payee: Party,
    /// How much of what.
    pub(crate) amount: AmountLayout,
    /// The order's id.
    pub(crate) order: ColumnLayout,
    /// A text for the payee.
    pub(crate) remittance: Option<ColumnLayout>,
    /// The payer's own id of the payment.
    pub(crate) end_to_end_id: Option<ColumnLayout>,
}

/// Where an account stands.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Party {
    /// The same account in every row.
    pub(crate) account: Option<String>,
    /// The same institution in every row.
    pub(crate) institution: Option<String>,
    /// The column of the institution's code.
    pub(crate) institution_column: Option<String>,
    /// The column of the account's number, or of the whole account.
    pub(crate) account_column: Option<String>,
}

/// Where the amount and the asset stand.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct AmountLayout {
    /// The column of the amount.
    pub(crate) column: String,
    /// The same asset in every row.
    pub(crate) asset: Option<String>,
    /// The column of the asset's code.
    pub(crate) asset_column: Option<String>,
}

/// One column.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct ColumnLayout {
    /// Its heading.
    pub(crate) column: String,
}

fn comma() -> String {
    ",".to_owned()
}

fn quotation_mark() -> String {
    "\"".to_owned()
}

fn utf_8() -> String {
    "utf-8".to_owned()
}

fn point() -> String {
    ".".to_owned()
}

/// What is wrong with a layout.
#[derive(Debug, thiserror::Error)]
pub(crate) enum LayoutError {
    #[error("{0}")]
    Toml(String),
    #[error("{field} is {found:?}: it must be {expected}")]
    Sign { field: &'static str, found: String, expected: &'static str },
    #[error("the delimiter and the {field} are the same character")]
    SameSign { field: &'static str },
    #[error("[{party}] needs either account, or account_column with institution or institution_column")]
    Party { party: &'static str },
    #[error("[amount] needs either asset or asset_column")]
    Asset,
}

impl Layout {
    /// Reads a layout.
    pub(crate) fn parse(text: &str) -> Result<Self, LayoutError> {
        let layout: Self =
            toml::from_str(text).map_err(|error| LayoutError::Toml(error.to_string().trim_end().to_owned()))?;
        layout.check()?;
        Ok(layout)
    }

    /// The same with another delimiter.
    pub(crate) fn with_delimiter(mut self, delimiter: &str) -> Result<Self, LayoutError> {
        self.delimiter = if delimiter == "\\t" { "\t".to_owned() } else { delimiter.to_owned() };
        self.check()?;
        Ok(self)
    }

    fn check(&self) -> Result<(), LayoutError> {
        single("delimiter", &self.delimiter)?;
        if !self.quote.is_empty() {
            single("quote", &self.quote)?;
        }
        if self.decimal != "." && self.decimal != "," {
            return Err(LayoutError::Sign {
                field: "decimal",
                found: self.decimal.clone(),
                expected: "\".\" or \",\"",
            });
        }
        if self.delimiter == self.quote {
            return Err(LayoutError::SameSign { field: "quote" });
        }
        self.payer.check("payer")?;
        self.payee.check("payee")?;
        match (&self.amount.asset, &self.amount.asset_column) {
            (Some(_), None) | (None, Some(_)) => Ok(()),
            _ => Err(LayoutError::Asset),
        }
    }

    /// The delimiter.
    pub(crate) fn delimiter(&self) -> char {
        self.delimiter.chars().next().unwrap_or(',')
    }

    /// The quotation mark, if there is one.
    pub(crate) fn quote(&self) -> Option<char> {
        self.quote.chars().next()
    }

    /// The decimal sign.
    pub(crate) fn decimal(&self) -> char {
        self.decimal.chars().next().unwrap_or('.')
    }
}

impl Party {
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
pub(crate) mod tests {
    use super::*;

    pub(crate) const BERKA: &str = r#"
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
        assert_eq!((layout.delimiter(), layout.quote(), layout.decimal()), (';', Some('"'), '.'));
        assert_eq!(layout.with_delimiter("\\t").unwrap().delimiter(), '\t');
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
        check("[order]\ncolumn = \"order_id\"", "", "order");
    }
}
