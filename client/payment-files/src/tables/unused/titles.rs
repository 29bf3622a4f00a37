//! What the rows above a header claim about the file's payments.

use super::words::*;
use super::{Claim, Contradiction, Hint, Understood, is_number};
use crate::tables::denomination::{currency_named, has};
use crate::tables::headings::{folded, is_among};
use crate::tables::rows::Row;
use crate::tables::{dictionary, excerpt, has_digit};

/// So much of each title is judged.
const TITLE_CHARACTERS_MAX: usize = 1_000;

/// The claims of the rows above a header, each with its line and text.
pub(crate) struct Titles(Vec<(usize, String, Claim)>);

impl Titles {
    pub(crate) fn of(rows: &[Row]) -> Self {
        let mut claims = Vec::new();
        for row in rows {
            for (label, value) in labelled(row) {
                let hint = Hint::of(&label, false);
                let is_draft = mentions(&value, RUNS) && affirms(&value, DRAFTS);
                let claim = if is_draft { Some(Claim::Stopped { only_orders: false }) } else { hint.claim(&value) };
                let claim = claim.filter(|claim| match claim {
                    // A report's filters and totals say nothing about a row.
                    _ if value.eq_ignore_ascii_case("all") || mentions(&label, "except exclude excludes excluding") => {
                        false
                    }
                    Claim::Paid => false,
                    Claim::Stopped { only_orders: true } if is_only_undone(&value) => false,
                    // Most dates in a title name a period.
                    Claim::Date { is_of_payment } => *is_of_payment || is_among(&label, dictionary::BOOKING_DATE),
                    Claim::Denomination { .. } => currency_named(&value.to_lowercase()).is_some(),
                    Claim::Method => mentions(&value, OTHER_METHODS) || mentions(&value, DEBITS),
                    Claim::Direction(_) => hint == Hint::Direction,
                    _ => true,
                });
                claims.extend(claim.map(|claim| (row.line, value, claim)));
            }
        }
        Self(claims)
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// In the order of their lines.
    pub(crate) fn contradictions(&self, read: &Understood<'_>) -> Vec<Contradiction> {
        self.0.iter().filter_map(|(line, value, claim)| claim.against(*line, value, read)).collect()
    }
}

/// What may be a value in a title, after the text that labels it: each cell, each part after a colon or a dash, and each word
/// with a digit, alone and with the words that would complete a date or an IBAN.
fn labelled(row: &Row) -> Vec<(String, String)> {
    let text: String = row.cells.join(":").replace(" - ", ":").chars().take(TITLE_CHARACTERS_MAX).collect();
    let parts = text.split([':', '：', ';', '|', '–', '—', '(', ')', '（', '）']).map(str::trim);
    let (mut pairs, mut label) = (Vec::<(String, String)>::new(), String::new());
    for part in parts.filter(|part| !part.is_empty()) {
        // In `Voided: No`, the first part is only a label.
        if has(NO, &folded(part)) || has("none 000", &folded(part)) {
            pairs.pop_if(|(outer, value)| *value == label && !mentions(outer, STATUSES));
        }
        pairs.push((label.clone(), part.to_owned()));
        let words: Vec<&str> = part.split_whitespace().map(|word| word.trim_end_matches([',', '.'])).collect();
        if !has_digit(part) {
            label = excerpt(part);
            continue;
        }
        for (place, word) in words.iter().enumerate() {
            let values = (1..=8).filter_map(|count| Some(words.get(place..place + count)?.join(" ")));
            pairs.extend(values.filter(|value| has_digit(value)).map(|value| (label.clone(), value)));
            label = if has_digit(word) { String::new() } else { excerpt(format!("{label} {word}").trim()) };
        }
    }
    // The groups of an account number are no accounts by themselves.
    pairs.retain(|(_, value)| {
        !value.starts_with(|first: char| first.is_ascii_digit()) || !is_start_of_number(&text, value)
    });
    pairs
}

fn is_start_of_number(text: &str, value: &str) -> bool {
    let rest = text.split_once(value).and_then(|(_, rest)| rest.strip_prefix(' '));
    is_number(value)
        && !value.contains('-')
        && rest.is_some_and(|rest| rest.starts_with(|next: char| next.is_ascii_digit()))
}
