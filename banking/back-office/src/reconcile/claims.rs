//! The accounts, directions and dates in the books' unused columns. A match that one of them contradicts stops the command.

use super::Record;
use super::ledger::Side;
use super::matching::{Kind, Matching};
use super::parties::{Parties, Party};
use jiff::ToSpan;
use jiff::civil::Date;
use std::collections::BTreeSet;
use std::sync::Arc;

/// A fact about a payment.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Fact {
    Account(Party),
    IsDebit(bool),
    Date(Date),
}

/// A fact that an unused cell states.
#[derive(Debug)]
pub struct Claim {
    pub line: u32,
    pub heading: Arc<str>,
    pub(crate) fact: Fact,
}

impl Claim {
    pub const fn account(&self) -> Option<Party> {
        if let Fact::Account(party) = self.fact { Some(party) } else { None }
    }

    /// Why it stops the command.
    pub fn refusal(&self, parties: &Parties) -> String {
        let (name, reason) = match self.fact {
            Fact::Account(party) => ("counterparty", format!("{} is no party to", parties.text(party))),
            Fact::IsDebit(true) => ("direction", "a debit is the opposite of".to_owned()),
            Fact::IsDebit(false) => ("direction", "a credit is the opposite of".to_owned()),
            Fact::Date(date) => ("date", format!("{date} is not within --date-tolerance of")),
        };
        let line = self.line;
        let heading = &self.heading;
        format!("line {line}, column {heading}: {reason} the matching booking: {}", options(name, heading))
    }
}

/// The options that settle a contradiction in a column. `name` is its meaning in `--column`.
pub(super) fn options(name: &str, heading: &str) -> String {
    format!("read the column with --column {name}={heading:?}, or pass --ignore-column {heading:?}")
}

/// The first claim that no booking of its match confirms. The books' records must be in the order of their lines, and
/// `sides` has the side of each booking.
pub fn contradicted<'a>(
    claims: &'a [Claim],
    [books, ledger]: [&[Record]; 2],
    sides: &[Side],
    matching: &Matching,
    days: i32,
) -> Option<&'a Claim> {
    if claims.is_empty() {
        return None;
    }
    let [of_books, of_ledger] = &matching.of_records;
    let mut facts = BTreeSet::new();
    for ((booking, side), group) in ledger.iter().zip(sides).zip(of_ledger) {
        let [account, other] = [booking.account, booking.counterparty].map(|party| party.map(Fact::Account));
        let known = [account, other, Some(Fact::IsDebit(*side == Side::Debits)), booking.date.map(Fact::Date)];
        facts.extend(known.into_iter().filter_map(|fact| group.zip(fact)));
    }
    let match_of = |line: u32| {
        let group = (*of_books.get(books.binary_search_by_key(&Some(line), Record::line).ok()?)?)?;
        (matching.groups.get(group as usize)?.0 == Kind::Matched).then_some(group)
    };
    claims.iter().find(|claim| {
        let [first, last] = match claim.fact {
            Fact::Date(date) => [date.saturating_sub(days.days()), date.saturating_add(days.days())].map(Fact::Date),
            fact => [fact; 2],
        };
        match_of(claim.line).is_some_and(|group| facts.range((group, first)..=(group, last)).next().is_none())
    })
}
