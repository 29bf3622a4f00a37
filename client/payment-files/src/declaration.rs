//! What a source pays: the `[pays]` section of a layout.

mod periods;
pub mod proposing;

pub use periods::{Length, period_of};

use crate::tables::dictionary::{CREDITOR_REFERENCE, INVOICE, STRUCTURED};
use crate::tables::headings::is_among;
use serde::{Deserialize, Serialize};

/// Stands for the wanted part in a pattern.
const WANTED: &str = "{}";

/// What identifies a payment of a source.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Pays {
    /// The supplier and the invoice number.
    Invoices,
    /// The source's name, the period and the employee or contract.
    Periods,
    /// The run and the order id.
    Ids,
}

/// The `[pays]` section.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Declaration {
    pub kind: Pays,
    /// For periods: the name of the source, such as `wages`.
    pub source: Option<String>,
    /// For periods: whether an employee's rows for different accounts are the shares of a split salary.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub split_by_account: bool,
    /// For periods: their length.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub length: Option<Length>,
    /// Keeps the identities of payments to sealed payees from being guessed.
    pub secret: Option<String>,
    pub invoice: Option<Field>,
    /// Without it, the account stands for the supplier.
    pub supplier: Option<Field>,
    /// The invoice's own date. Without it, a column with a heading such as `Invoice date`. It is no part of the identity.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub date: Option<Field>,
    /// Without it, each command names the period.
    pub period: Option<Field>,
    /// Without it, the account stands for the employee.
    pub employee: Option<Field>,
    /// The number of an instalment, or of a part of a salary.
    pub part: Option<Field>,
}

/// A column or an element, or a part of its text.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Field {
    pub column: String,
    /// The whole text, with `{}` for the wanted part, and optionally `*` at its start or end for any text.
    pub pattern: Option<String>,
    /// Whether the text before `{}` may recur, and its last occurrence counts.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub last: bool,
}

impl Declaration {
    /// A declaration that names no field yet.
    pub const fn new(kind: Pays) -> Self {
        Self {
            kind,
            source: None,
            split_by_account: false,
            length: None,
            secret: None,
            invoice: None,
            supplier: None,
            date: None,
            period: None,
            employee: None,
            part: None,
        }
    }

    /// Whether its payments have identities.
    pub fn has_identities(&self) -> bool {
        self.kind != Pays::Ids
    }

    /// Whether its invoice numbers are the whole cells of a column that is headed as such.
    pub fn has_whole_cells(&self) -> bool {
        let is_headed =
            |column: &str| column == STRUCTURED || is_among(column, INVOICE) || is_among(column, CREDITOR_REFERENCE);
        self.invoice.as_ref().is_some_and(|field| field.pattern.is_none() && is_headed(&field.column))
    }

    /// Each field that it names.
    pub fn fields(&self) -> impl Iterator<Item = (&'static str, &Field)> {
        let all = [
            ("invoice", &self.invoice),
            ("supplier", &self.supplier),
            ("date", &self.date),
            ("period", &self.period),
            ("employee", &self.employee),
            ("part", &self.part),
        ];
        all.into_iter().filter_map(|(name, field)| Some((name, field.as_ref()?)))
    }

    /// Refuses a declaration that lacks something, or has what its kind would ignore.
    pub fn check(&self) -> Result<(), String> {
        let (kind, allowed): (_, &[&str]) = match self.kind {
            Pays::Invoices => ("invoices", &["invoice", "supplier", "date", "part"]),
            Pays::Periods => ("periods", &["source", "split_by_account", "length", "period", "employee", "part"]),
            Pays::Ids => ("ids", &[]),
        };
        let settings = [
            ("source", self.source.is_some()),
            ("split_by_account", self.split_by_account),
            ("length", self.length.is_some()),
        ];
        let settings = settings.into_iter().filter_map(|(name, is_set)| is_set.then_some(name));
        if let Some(name) = self.fields().map(|(name, _)| name).chain(settings).find(|name| !allowed.contains(name)) {
            return Err(format!("`{name}` does not apply to {kind}"));
        }
        let is_malformed = |field: &Field| field.pattern.is_some() && field.parts().is_none();
        if let Some((name, _)) = self.fields().find(|(_, field)| is_malformed(field)) {
            return Err(format!(
                "the pattern of `{name}` needs one {WANTED}, and can have * only at its start and its end"
            ));
        }
        let has_name = self.source.as_ref().is_some_and(|name| name.contains(char::is_alphanumeric));
        match self.kind {
            Pays::Invoices if self.invoice.is_none() => {
                Err("invoices need [pays.invoice] with its `column`".to_owned())
            }
            Pays::Periods if !has_name => Err("periods need a `source`, such as \"wages\"".to_owned()),
            _ if self.split_by_account && (self.part.is_some() || self.employee.is_none()) => {
                Err("`split_by_account` needs `employee`, and excludes `part`".to_owned())
            }
            _ if self.secret.as_ref().is_some_and(|secret| secret.len() < SECRET_BYTES_MIN) => {
                Err(format!("`secret` needs at least {SECRET_BYTES_MIN} random characters"))
            }
            _ => Ok(()),
        }
    }

    /// What it says, for people.
    pub fn description(&self) -> String {
        let of = |field: &Option<Field>, otherwise: &str| {
            field.as_ref().map_or_else(|| otherwise.to_owned(), Field::description)
        };
        let part = match (&self.part, self.split_by_account) {
            (Some(field), _) => format!("; part: {}", field.description()),
            (None, true) => "; one share for each account".to_owned(),
            (None, false) => String::new(),
        };
        match self.kind {
            Pays::Invoices => {
                format!(
                    "invoices; number: {}; supplier: {}{part}",
                    of(&self.invoice, ""),
                    of(&self.supplier, "its account")
                )
            }
            Pays::Periods => format!(
                "periods of {:?}; period: {}; employee or contract: {}{part}",
                self.source.as_deref().unwrap_or_default(),
                of(&self.period, "--period"),
                of(&self.employee, "its account")
            ),
            Pays::Ids => "its own unique ids".to_owned(),
        }
    }
}

/// A shorter secret could be guessed along with what it hides.
pub const SECRET_BYTES_MIN: usize = 16;

impl Field {
    pub(crate) fn whole(column: &str) -> Self {
        Self { column: column.to_owned(), pattern: None, last: false }
    }

    pub(crate) fn within(column: &str, pattern: String) -> Self {
        Self { pattern: Some(pattern), ..Self::whole(column) }
    }

    fn description(&self) -> String {
        let pattern = self.pattern.as_ref().map(|pattern| format!(" as {pattern:?}")).unwrap_or_default();
        format!("column {:?}{pattern}", self.column)
    }

    /// The texts before and after the wanted part, each with whether more may precede or follow it.
    fn parts(&self) -> Option<[(&str, bool); 2]> {
        let (before, after) = self.pattern.as_ref()?.split_once(WANTED)?;
        let parts = [
            before.strip_prefix('*').map_or((before, false), |rest| (rest, true)),
            after.strip_suffix('*').map_or((after, false), |rest| (rest, true)),
        ];
        let is_plain = |(text, is_open): &(&str, bool)| {
            !(text.contains('*') || text.contains(WANTED) || (*is_open && text.is_empty()))
        };
        parts.iter().all(is_plain).then_some(parts)
    }

    /// The wanted part of a cell. The case of ASCII letters does not matter.
    ///
    /// # Errors
    /// The cell does not have the pattern's form, or has it twice.
    pub fn read<'a>(&self, cell: &'a str) -> Result<&'a str, String> {
        let Some([(before, has_start), (after, has_end)]) = self.parts() else { return Ok(cell) };
        let [text, before, after] = [cell, before, after].map(str::to_ascii_lowercase);
        let find = || {
            let start = if self.last { text.rfind(&before) } else { text.find(&before) };
            let start = start.filter(|at| has_start || *at == 0)? + before.len();
            let rest = text.get(start..).filter(|rest| before.trim().is_empty() || !rest.contains(&before))?;
            let length = match has_end {
                true if after.trim().is_empty() => rest.find(&after).unwrap_or(rest.len()),
                true => rest.find(&after)?,
                false => rest.strip_suffix(&after)?.len(),
            };
            cell.get(start..start + length)
        };
        find().map(str::trim).ok_or_else(|| {
            format!("{cell:?} does not have the form {:?} exactly once", self.pattern.as_deref().unwrap_or_default())
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pattern_finds_its_part_once_or_not_at_all() {
        let read = |pattern: &str, cell| Field::within("", pattern.to_owned()).read(cell).ok();
        assert_eq!(read("Invoice {}", "INVOICE RE 2027 15"), Some("RE 2027 15"));
        assert_eq!(read("*Invoice {} *", "Müller invoice INV-7 of May"), Some("INV-7"));
        assert_eq!(read("*Invoice {} *", "Invoice INV-7"), Some("INV-7"));
        assert_eq!(read("{}, thanks", "17, thanks"), Some("17"));
        for cell in ["Rent", "An invoice 17", "Invoice 1 Invoice 2"] {
            assert_eq!(read("Invoice {} *", cell), None, "{cell}");
        }
    }

    #[test]
    fn a_declaration_that_lacks_or_ignores_something_is_refused() {
        for (text, expected) in [
            ("kind = 'invoices'", "need [pays.invoice]"),
            ("kind = 'periods'", "need a `source`"),
            ("kind = 'invoices'\ninvoice.column = 'A'\nperiod.column = 'B'", "`period` does not apply"),
            ("kind = 'invoices'\ninvoice = { column = 'A', pattern = '*{}' }", "needs one {}"),
            ("kind = 'periods'\nsource = 'wages'\nsplit_by_account = true", "needs `employee`"),
            ("kind = 'periods'\nsource = 'wages'\nsecret = 'abc'", "at least 16"),
        ] {
            let error = toml::from_str::<Declaration>(text).unwrap().check().unwrap_err();
            assert!(error.contains(expected), "{text}: {error}");
        }
    }
}
