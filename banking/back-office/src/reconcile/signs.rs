//! Recognising books that have the opposite signs to the ledger's, as a general ledger has.

use super::Record;
use super::matching::{Kind, Matching};
use std::collections::HashMap;
use syndic_iso20022::Decimal;

/// How many unmatched records of the books have an unmatched booking of the opposite amount. Each booking counts once.
pub fn opposites([books, ledger]: [&[Record]; 2], matching: &Matching) -> usize {
    let [of_books, of_ledger] = &matching.of_records;
    let unmatched = |(record, group): (&Record, &Option<u32>)| {
        let found = group.and_then(|group| matching.groups.get(group as usize));
        found.is_none_or(|(kind, _)| *kind != Kind::Matched).then_some(record.amount)
    };
    let mut open: HashMap<Decimal, usize> = HashMap::new();
    for amount in ledger.iter().zip(of_ledger).filter_map(unmatched) {
        *open.entry(-amount).or_default() += 1;
    }
    let mut count = 0;
    for amount in books.iter().zip(of_books).filter_map(unmatched) {
        if let Some(left) = open.get_mut(&amount).filter(|left| **left > 0) {
            *left -= 1;
            count += 1;
        }
    }
    count
}

/// The advice for books in which more than half of the records are such opposites.
pub fn hint(opposites: usize, records: usize, is_inverted: bool) -> Option<String> {
    let cure = if is_inverted {
        "leave out --invert"
    } else {
        "add --invert if the books show money that leaves the account as a credit, as a general ledger does"
    };
    (2 * opposites > records).then(|| {
        format!("{opposites} of {records} records have the amount of a booking with the opposite sign: {cure}")
    })
}
