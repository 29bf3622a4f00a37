//! How a table writes its amounts: their currency, their unit and their signs.

use super::columns::Places;
use crate::pay_file::stated::stated_for;
use crate::tables::denomination::{Denomination, Unit};
use crate::tables::headings::Headed;
use std::collections::HashMap;

/// An amount without the `CR` or `DR` after it, and whether that says debit.
pub(super) fn without_mark(cell: &str) -> (&str, Option<bool>) {
    let marked = cell.len().checked_sub(2).and_then(|place| cell.split_at_checked(place));
    // `IDR` is a currency.
    match marked.filter(|(amount, _)| !amount.is_empty() && !amount.ends_with(char::is_alphabetic)) {
        Some((amount, mark)) if mark.eq_ignore_ascii_case("DR") => (amount.trim_end(), Some(true)),
        Some((amount, mark)) if mark.eq_ignore_ascii_case("CR") => (amount.trim_end(), Some(false)),
        _ => (cell, None),
    }
}

/// The currency that stands before or after an amount.
pub(super) fn currency_of(cell: &str) -> Option<Denomination> {
    let is_name = |character: &char| character.is_alphabetic() || "€£$¥￥".contains(*character);
    let name: String = without_mark(cell).0.chars().filter(is_name).collect();
    if name.is_empty() {
        return None;
    }
    let is_code = name.len() == 3 && name.bytes().all(|byte| byte.is_ascii_uppercase());
    let currency = if is_code { name } else { Denomination::of(&name).currency? };
    Some(Denomination { currency: Some(currency), unit: None })
}

pub(super) fn is_negative(cell: &str) -> bool {
    cell.contains(['-', '−', '(']) && !cell.contains("E-") && !cell.contains("e-")
}

/// How many amounts of one side have a minus sign, and how many have none.
#[derive(Default)]
pub(super) struct Signs {
    pub(super) negative: usize,
    positive: usize,
}

impl Signs {
    pub(super) fn learn(&mut self, cell: &str) {
        if cell.contains(|digit: char| matches!(digit, '1'..='9')) && without_mark(cell).1.is_none() {
            self.negative += usize::from(is_negative(cell));
            self.positive += usize::from(!is_negative(cell));
        }
    }

    /// Whether the side is written with a minus sign. An amount with the other sign is a reversal.
    pub(super) const fn are_negative(&self) -> bool {
        self.negative > self.positive
    }
}

/// The currencies and units that the headings and the titles state.
#[derive(Default)]
pub(super) struct Notation {
    /// Each with its place, for a message.
    pub(super) currencies: Vec<(String, Denomination)>,
    /// The unit of each column that has one, as a power of ten.
    pub(super) powers: HashMap<usize, i8>,
}

impl Notation {
    pub(super) fn of(headed: &Headed<'_>, places: &Places) -> Result<Self, String> {
        let mut notation = Self::default();
        for column in places.amounts().into_iter().chain(places.balance) {
            for (place, found) in stated_for(headed, headed.headings.cell(column))? {
                match found.unit {
                    Some(Unit::Smallest) => {
                        return Err(format!(
                            "{place} states amounts in the currency's smallest unit: name the unit, as in `Amount \
                             (cents)`, or export decimal amounts"
                        ));
                    }
                    Some(Unit::Power(power)) if *notation.powers.entry(column).or_insert(power) != power => {
                        return Err(format!(
                            "{place} states another unit than the heading or an earlier title: correct one of them"
                        ));
                    }
                    _ => {}
                }
                if found.currency.is_some()
                    && notation.currencies.iter().all(|(_, known)| known.currency != found.currency)
                {
                    notation.currencies.push((place, found));
                }
            }
        }
        Ok(notation)
    }
}
