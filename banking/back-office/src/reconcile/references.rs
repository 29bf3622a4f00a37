//! The references of a record as hashes, including those inside its remittance text.

use jiff::civil::Date;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::num::NonZeroU64;
use syndic_rules::sale_numbers::{sale_number, typed_number};

/// The most references that are taken from one text, and the most characters of a reference that are shown.
const WORDS_MAX: usize = 24;
const SHOWN_CHARACTERS_MAX: usize = 100;
/// Every entry id in a statement of this ledger begins with at least so many hexadecimal digits of its transaction's id.
const TRANSACTION_DIGITS: usize = 10;

/// The hash of a reference.
pub type Key = NonZeroU64;

fn hash(characters: impl Iterator<Item = char>) -> Option<Key> {
    let mut hasher = DefaultHasher::new();
    characters.flat_map(char::to_lowercase).for_each(|character| character.hash(&mut hasher));
    Key::new(hasher.finish())
}

/// The key of a reference, unless it is empty or a placeholder. Case, spaces, hyphens and leading zeros do not count.
pub fn key(text: &str) -> Option<Key> {
    let text = text.trim().trim_start_matches('\'');
    let is_placeholder = ["NOTPROVIDED", "NONREF", "N/A"].iter().any(|word| text.eq_ignore_ascii_case(word));
    if is_placeholder || !text.contains(char::is_alphanumeric) {
        return None;
    }
    hash(text.trim_start_matches('0').chars().filter(|character| *character != '-' && !character.is_whitespace()))
}

/// The key of a reference that counts only on one day.
pub(super) fn on_day(key: Key, day: Date) -> Option<Key> {
    let mut hasher = DefaultHasher::new();
    (key, day).hash(&mut hasher);
    Key::new(hasher.finish())
}

/// The letters of a numbered reference: `INV-7` and `INV-12` are of one series.
fn series(text: &str) -> Option<Key> {
    let is_numbered = text.contains(char::is_alphabetic) && text.contains(|character: char| character.is_ascii_digit());
    if is_numbered { hash(text.chars().filter(|character| character.is_alphabetic())) } else { None }
}

/// Whether a word of a text may be a reference: it has a digit, and is not a short number, an amount, a year or a date.
fn may_be_reference(word: &str) -> bool {
    let digits = word.bytes().filter(u8::is_ascii_digit).count();
    if word.contains(char::is_alphabetic) {
        return digits > 0;
    }
    let is_year_first = word.starts_with("20") && (word.len() == 4 || word.get(4..5) == Some("-"));
    let is_date = is_year_first && matches!(word.len(), 4 | 7 | 10);
    digits >= 4 && !word.contains('.') && !is_date
}

/// The words of a text that may be references.
fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|character: char| !character.is_ascii_alphanumeric() && !"-/._".contains(character))
        .map(|word| word.trim_matches(|character: char| !character.is_ascii_alphanumeric()))
        // An abbreviation may stand directly before a number, as in `No.4711`.
        .map(|word| match word.split_once('.') {
            Some((label, rest)) if label.chars().all(char::is_alphabetic) => rest,
            _ => word,
        })
        .filter(|word| may_be_reference(word))
        .take(WORDS_MAX)
}

/// The references of a record as its source writes them. Those that it does not have are empty.
#[derive(Debug, Clone, Copy, Default)]
pub struct Texts<'a> {
    /// The end-to-end id, or the books' main reference.
    pub reference: &'a str,
    pub order: &'a str,
    pub run: &'a str,
    /// The payment's id on the ledger, or the bank's reference in a statement.
    pub entry: &'a str,
    pub remittance: &'a str,
}

/// The references by which a record can be matched.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct References {
    /// The reference that is shown.
    pub shown: Box<str>,
    /// The end-to-end id and the order id, or the books' two references.
    pub ids: [Option<Key>; 2],
    /// Whether a code word such as `/EREF/` declares the first id to be the end-to-end id.
    pub(crate) is_declared: bool,
    /// For a till's sale: the number that the cashier typed.
    pub typed: Option<Key>,
    /// With `typed`: the sale's whole number, which tells it from other sales with that one.
    pub sale: Option<Key>,
    pub run: Option<Key>,
    /// The ledger transaction.
    pub transaction: Option<Key>,
    /// The possible references in its text, and a bank's own reference.
    pub words: Box<[Key]>,
    /// The series of its first id, or else of the first reference in its text.
    pub series: Option<Key>,
}

impl References {
    pub fn of(texts: Texts<'_>) -> Self {
        let ids = [key(texts.reference), key(texts.order)];
        let id = match ids {
            [Some(_), _] => texts.reference,
            [None, Some(_)] => texts.order,
            [None, None] => "",
        };
        let digits = texts.entry.get(..TRANSACTION_DIGITS);
        let transaction = digits.filter(|digits| digits.bytes().all(|byte| byte.is_ascii_hexdigit()));
        let bank_reference = Some(texts.entry).filter(|entry| !entry.contains(':'));
        let mut keys: Vec<Key> = words(texts.remittance).chain(bank_reference).filter_map(key).collect();
        keys.sort_unstable();
        keys.dedup();
        let shown = if id.is_empty() { words(texts.remittance).next().or(bank_reference).unwrap_or("") } else { id };
        let typed = typed_number(Some(texts.reference), Some(texts.remittance));
        Self {
            shown: shown.chars().take(SHOWN_CHARACTERS_MAX).collect::<String>().into(),
            ids,
            is_declared: false,
            typed: typed.and_then(key),
            sale: typed.and_then(|_| key(sale_number(Some(texts.reference), Some(texts.remittance))?)),
            run: key(texts.run),
            transaction: transaction.and_then(|digits| hash(digits.chars())),
            words: keys.into(),
            series: if id.is_empty() { words(texts.remittance).find_map(series) } else { series(typed.unwrap_or(id)) },
        }
    }

    pub(crate) fn has_id(&self) -> bool {
        self.ids != [None; 2]
    }

    /// Whether a key is one of its ids, its typed number, its run, or in its text.
    pub fn contains(&self, key: Key) -> bool {
        self.ids.contains(&Some(key)) || [self.typed, self.run].contains(&Some(key)) || self.words.contains(&key)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn spellings_of_a_reference_have_one_key_and_placeholders_have_none() {
        assert_eq!([key("inv-7"), key("'007"), key("RF18 5390")], [key("INV7"), key("7"), key("rf185390")]);
        assert_ne!(key("INV-7"), key("INV-8"));
        assert_eq!(["", "/", "--", "NONREF", "NOTPROVIDED"].map(key), [None; 5]);
        assert!(key("0").is_some());
    }

    #[test]
    fn references_are_found_in_a_text_but_dates_and_amounts_are_not() {
        let text = "Invoice INV-7, No.4711 and 2026-0042 of 2026-12-01 (1250.50 in 2026, 3 items), 发票A12号";
        assert_eq!(words(text).collect::<Vec<_>>(), ["INV-7", "4711", "2026-0042", "A12"]);
    }
}
