//! An entry's details as one text with SWIFT code words, such as `/EREF/INV-17/REMI/Rent`, and the other
//! notations that MT940 and BAI2 share.

use super::presenting::Line;
use jiff::civil::Date;

/// The code words that are written, and others that importers read.
const CODE_WORDS: [&str; 15] = [
    "EREF", "MREF", "PREF", "IREF", "RTRN", "CNTP", "NAME", "OCMT", "EXCH", "REMI", "ORDP", "BENM", "IBAN", "ACCW",
    "KREF",
];
/// SWIFT has two lines of 35 characters for a name.
const NAME_CHARACTERS_MAX: usize = 70;

/// A value on one line. A code word within it is put in lower case, so that a payer's text cannot pose as a reference.
fn harmless(value: &str) -> String {
    let is_break = |character: char| character.is_control() || matches!(character, '\u{2028}' | '\u{2029}');
    let part = |part: &str| if CODE_WORDS.contains(&part) { part.to_ascii_lowercase() } else { part.to_owned() };
    value.replace(is_break, " ").split('/').map(part).collect::<Vec<_>>().join("/")
}

impl Line<'_> {
    /// The references come first, so that a format that must cut the text loses only the end of the remittance information.
    pub(super) fn narrative(&self) -> String {
        let entry = self.entry;
        let [run, order, end_to_end_id, remittance] = self.references();
        let name: String = self.name.chars().take(NAME_CHARACTERS_MAX).collect();
        let [other_amount, rate] = self.exchange.as_ref().map_or_else(Default::default, |exchange| {
            let [amount, asset] = exchange.other_side(entry);
            [format!("{asset}{}", swift_number(amount)), swift_number(&exchange.rate)]
        });
        let fields = [
            ("EREF", end_to_end_id),
            ("MREF", entry.mandate.as_str()),
            ("PREF", run),
            ("IREF", if order == end_to_end_id { "" } else { order }),
            ("RTRN", entry.reason_code.as_str()),
            ("CNTP", self.counterparty.as_str()),
            ("NAME", name.as_str()),
            ("OCMT", other_amount.as_str()),
            ("EXCH", rate.as_str()),
            ("REMI", remittance),
        ];
        let given = fields.into_iter().filter(|(_, value)| !value.is_empty());
        given.flat_map(|(code, value)| [format!("/{code}/"), harmless(value)]).collect()
    }
}

/// A decimal number with the comma that SWIFT requires even without decimals; empty stays empty.
pub(super) fn swift_number(number: &str) -> String {
    if number.is_empty() || number.contains('.') { number.replace('.', ",") } else { format!("{number},") }
}

/// A date as `YYMMDD`.
pub(super) fn short_date(day: Date) -> String {
    format!("{:02}{:02}{:02}", day.year().rem_euclid(100), day.month(), day.day())
}
