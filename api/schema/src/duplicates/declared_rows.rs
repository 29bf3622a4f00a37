//! The identities and order ids of all rows of a declared source. The command line calls [`identify`], and pages ask a node.

use super::DOUBTS_SINCE;
use super::identities::{Namespace, Party, check_invoice, check_number};
use crate::text::{AccountText, IdText, IdentityText};
use jiff::civil::{Date, ISOWeekDate, Weekday};
use std::collections::HashMap;
use syndic_api_schema_derive::json;
use syndic_types::account::AccountId;
use syndic_types::families::payment_order::OrderKind;
use syndic_types::hash::{self, Context, Digest};
use syndic_types::identity::Identity;

/// `POST`: derives the identities of a file's rows ([`IdentitiesRequest`], [`IdentitiesAnswer`]).
pub const PAYMENT_IDENTITIES: &str = "/v1/payment-identities";
/// The most rows of a request.
pub const IDENTITY_ROWS_MAX: usize = 100_000;

/// One row of a declared source.
#[json]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct DeclaredRow {
    /// The account of the supplier, employee or debtor.
    pub account: AccountText,
    /// The invoice number, or the period in its ISO 8601 form, such as `2027-01` or `2027-W05`.
    pub subject: String,
    /// The number of the supplier or employee. Without it, the account stands for that party.
    pub party: Option<String>,
    /// The number of the instalment or part; 1 by default.
    pub part: Option<u16>,
    /// The source's own id of the row.
    pub order: Option<IdText>,
}

/// All rows of one payer's file.
#[json]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct IdentitiesRequest {
    /// The name of a source that pays periods. Absent if it pays invoices.
    pub source: Option<String>,
    /// Whether an employee's rows for different accounts are the shares of a split salary. Each then has its own identity.
    #[serde(default)]
    pub split_by_account: bool,
    /// Whether the rows are direct debits.
    #[serde(default)]
    pub collections: bool,
    /// The version of the source's layout. From 3, an invalid row gets an identity too, for which the duplicate check asks.
    pub layout_version: Option<u32>,
    /// Whether each `subject` is a whole cell under an invoice heading. From layout version 3, any such text is a number.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub whole_cells: bool,
    /// Up to 100000 rows.
    pub rows: Vec<DeclaredRow>,
}

/// The result for one row.
#[json]
#[derive(Default)]
#[non_exhaustive]
pub struct IdentifiedRow {
    /// Its identity. Below layout version 3, an invalid row has none.
    pub identity: Option<IdentityText>,
    /// The order id to use instead of a missing or repeated one.
    pub order: Option<IdText>,
    /// The field that is invalid: `subject`, `party` or `part`.
    pub invalid: Option<String>,
    /// The reason for that.
    pub reason: Option<String>,
    /// The index of an earlier row that has the same identity. Below layout version 3, only one of them can be paid.
    pub repeats: Option<u32>,
}

/// The result for each row, in request order.
#[json]
#[derive(Default)]
#[non_exhaustive]
pub struct IdentitiesAnswer {
    /// The results.
    pub rows: Vec<IdentifiedRow>,
}

/// A declaration, as far as identities depend on it. Internal to Syndic's crates.
#[doc(hidden)]
#[derive(Clone, Copy)]
pub struct Source<'a> {
    /// None for invoices.
    pub name: Option<&'a str>,
    pub split_by_account: bool,
    pub kind: OrderKind,
    /// Whether its layout has version 3 or later.
    pub has_doubts: bool,
    pub has_whole_cells: bool,
}

/// A row, as far as its identity depends on it. Internal to Syndic's crates.
#[doc(hidden)]
#[derive(Clone, Copy)]
pub struct Row<'a> {
    pub account: AccountId,
    pub subject: &'a str,
    pub party: Option<&'a str>,
    pub part: u16,
    /// Empty if it has none.
    pub order: &'a str,
    /// Empty unless the payee is sealed.
    pub secret: &'a str,
}

impl Row<'_> {
    fn identity(&self, source: Source<'_>) -> Result<Identity, (&'static str, &'static str)> {
        let names = Namespace { kind: source.kind, secret: self.secret };
        let part = self.part;
        let party = self.party.map_or(Party::Account(self.account), Party::Number);
        self.party.map_or(Ok(()), check_number).map_err(|reason| ("party", reason))?;
        match source.name {
            _ if part == 0 => Err(("part", "parts are numbered from 1")),
            Some(name) if period_start(self.subject).is_some() => {
                let whole = names.period(name, self.subject, party, part);
                Ok(if source.split_by_account { names.share(whole, self.account) } else { whole })
            }
            Some(_) => Err(("subject", "expected a period such as 2027-01 or 2027-W05")),
            None => {
                // The node does not learn a sealed invoice, so it could not look for the numbers within the cell.
                let is_whole = source.has_doubts && source.has_whole_cells && self.secret.is_empty();
                let checked = if is_whole { check_number(self.subject) } else { check_invoice(self.subject) };
                checked.map(|()| names.invoice(party, self.subject, part)).map_err(|reason| ("subject", reason))
            }
        }
    }
}

/// When a period begins, in milliseconds since 1970; none unless it is in its ISO 8601 form. Another spelling would be another
/// identity.
#[doc(hidden)]
pub fn period_start(text: &str) -> Option<u64> {
    let shape: String = text.chars().map(|each| if each.is_ascii_digit() { '0' } else { each }).collect();
    let (year, last) = (text.get(..4)?.parse().ok()?, text.rsplit(['-', 'W', 'Q']).next()?.parse::<i8>().ok());
    let first_day = match shape.as_str() {
        "0000" => Date::new(year, 1, 1),
        "0000-Q0" => Date::new(year, last? * 3 - 2, 1),
        "0000-00" => Date::new(year, last?, 1),
        "0000-W00" => ISOWeekDate::new(year, last?, Weekday::Monday).map(ISOWeekDate::date),
        "0000-00-00" => text.parse(),
        _ => return None,
    };
    let since = first_day.ok()?.duration_since(Date::constant(1970, 1, 1));
    Some(u64::try_from(since.as_millis()).unwrap_or(0))
}

/// An order id with the beginning of another, and a digest. Internal to Syndic's crates.
#[doc(hidden)]
pub fn derived_order(id: &str, digest: Digest) -> Option<IdText> {
    /// How many bytes of a row's id begin its replacement, which then fits the 35 bytes of protocol 1.
    const ID_BYTES_KEPT: usize = 20;
    let kept = id.char_indices().take_while(|(at, next)| at + next.len_utf8() <= ID_BYTES_KEPT);
    let start: String = kept.map(|(_, character)| character).collect();
    let digest = digest.to_string();
    format!("{start}+{digest:.12}").parse().ok().map(IdText)
}

/// Identifies all rows of one payer. Internal to Syndic's crates.
#[doc(hidden)]
pub fn identify(source: Source<'_>, rows: &[Row<'_>]) -> Vec<IdentifiedRow> {
    let mut uses = HashMap::<&str, usize>::with_capacity(rows.len());
    rows.iter().for_each(|row| *uses.entry(row.order).or_default() += 1);
    let mut firsts = HashMap::with_capacity(rows.len());
    let identified = |(place, row): (u32, &Row<'_>)| {
        let mut result = IdentifiedRow::default();
        let identity = match row.identity(source) {
            Ok(identity) => {
                result.repeats = Some(*firsts.entry(identity).or_insert(place)).filter(|first| *first != place);
                identity
            }
            Err((field, reason)) => {
                (result.invalid, result.reason) = (Some(field.to_owned()), Some(reason.to_owned()));
                if !source.has_doubts {
                    return result;
                }
                Namespace { kind: source.kind, secret: row.secret }
                    .unnamed(row.account, (row.subject, row.party, row.part))
            }
        };
        let is_usable = !row.order.is_empty() && uses.get(row.order) == Some(&1);
        // Approvers see only the stored lines, so the id tells them the staff or invoice number.
        let number = if source.name.is_some() { row.party } else { Some(row.subject) };
        let number = number.filter(|own| {
            source.has_doubts && row.secret.is_empty() && result.invalid.is_none() && !own.contains(char::is_control)
        });
        let start = if row.order.is_empty() { number.unwrap_or("id") } else { row.order };
        result.order = (!is_usable).then(|| derived_order(start, hash::hash_of(Context::Name, &identity))).flatten();
        result.identity = Some(IdentityText(identity));
        result
    };
    (0..u32::MAX).zip(rows).map(identified).collect()
}

impl IdentitiesRequest {
    /// Its answer.
    pub fn answer(&self) -> IdentitiesAnswer {
        let kind = if self.collections { OrderKind::Collection } else { OrderKind::Payment };
        let source = Source {
            name: self.source.as_deref(),
            split_by_account: self.split_by_account,
            kind,
            has_doubts: self.layout_version >= Some(DOUBTS_SINCE),
            has_whole_cells: self.whole_cells,
        };
        let rows = self.rows.iter().map(|row| Row {
            account: row.account.0,
            subject: &row.subject,
            party: row.party.as_deref(),
            part: row.part.unwrap_or(1),
            order: row.order.as_ref().map_or("", |id| id.0.as_str()),
            secret: "",
        });
        IdentitiesAnswer { rows: identify(source, &rows.collect::<Vec<_>>()) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    fn answer(request: serde_json::Value) -> Vec<IdentifiedRow> {
        serde_json::from_value::<IdentitiesRequest>(request).unwrap().answer().rows
    }

    #[test]
    fn the_identity_of_a_share_does_not_depend_on_the_other_rows() {
        let row = |account: &str| json!({"account": account, "subject": "2027-01", "party": "101"});
        let of =
            |rows: &[serde_json::Value]| answer(json!({"source": "wages", "split_by_account": true, "rows": rows}));
        let both = of(&[row("AB11-1001"), row("CD23-2002")]);
        assert!(both[0].identity != both[1].identity && both[0].order != both[1].order);
        assert_eq!(both[1..], of(&[row("CD23-2002")]));
    }

    #[test]
    fn a_repeated_or_unreadable_row_is_named() {
        let row = |subject: &str| json!({"account": "CD23-2002", "subject": subject});
        let rows = answer(json!({"rows": [row("INV-7"), row("inv 007"), row("Rent")]}));
        assert_eq!((rows[0].repeats, rows[1].repeats), (None, Some(0)));
        assert_eq!((&rows[2].identity, rows[2].invalid.as_deref()), (&None, Some("subject")));
        for period in ["2027-1", "2027-13", "2027-W00", "2027-Q5", "2027-02-30"] {
            assert!(answer(json!({"source": "wages", "rows": [row(period)]}))[0].identity.is_none(), "{period}");
        }
    }
}
