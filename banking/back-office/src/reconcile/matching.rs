//! Matching the records of one asset: by reference, then by amount and date, then one to many.
//!
//! - every record ends in exactly one group;
//! - a match agrees in account, counterparty, date and references, as far as both sides state them;
//! - records with conflicting references are never matched by their amounts: such a match would hide two breaks;
//! - a match without a common reference is a guess, and a guess with an unmatched rival is reported as ambiguous;
//! - each step sorts or hashes the records, so the time is O(n log n) whatever the amounts are.

mod by_reference;
mod pairing;
mod sums;
#[cfg(test)]
mod tests;

use super::Record;
use super::parties::Party;
use super::references::{Key, References};
use jiff::civil::Date;
use serde::Serialize;
use std::collections::{HashMap, HashSet};
use syndic_iso20022::Decimal;

const BOOKS: usize = 0;
const LEDGER: usize = 1;

/// The result for a group.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Kind {
    DifferentAmount,
    DifferentAccount,
    DifferentCounterparty,
    DifferentDate,
    DifferentReference,
    DifferentBalance,
    Ambiguous,
    Duplicate,
    OnlyInBooks,
    OnlyOnLedger,
    Matched,
}

/// The evidence that brought a group together.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum By {
    Reference,
    /// A reference inside a remittance text.
    Text,
    AmountAndDate,
    Sum,
    Nothing,
}

impl By {
    pub const fn is_guess(self) -> bool {
        matches!(self, Self::AmountAndDate | Self::Sum)
    }
}

/// How records are compared.
#[derive(Debug, Clone, Copy)]
pub struct Rules {
    /// By how much amounts and dates may differ.
    pub amount: Decimal,
    pub days: i32,
    /// Whether the books' first reference is known to be the end-to-end id.
    pub has_end_to_end_ids: bool,
    /// The books' first and last day. The ledger's records also have the days around them.
    pub period: (Option<Date>, Option<Date>),
}

/// The groups, and for each side, books first, each record's group. A group may have no records.
pub struct Matching {
    pub groups: Vec<(Kind, By)>,
    pub of_records: [Vec<Option<u32>>; 2],
}

/// A record with its side and its place there.
#[derive(Clone, Copy)]
struct Member<'a> {
    side: usize,
    place: u32,
    /// Whether it has a reference that its partner would have too.
    is_named: bool,
    record: &'a Record,
}

/// Guessed groups, and other records that would have fitted them as well.
struct Contest<'a> {
    groups: Vec<u32>,
    rivals: Vec<Member<'a>>,
}

struct Matcher<'a> {
    books: &'a [Record],
    ledger: &'a [Record],
    rules: Rules,
    found: Matching,
    /// Whether the books are seen to use the ledger's references.
    shares_references: bool,
    /// The series of references that both sides use.
    shared_series: HashSet<Key>,
    contests: Vec<Contest<'a>>,
}

pub fn reconcile(books: &[Record], ledger: &[Record], rules: Rules) -> Matching {
    let found = Matching { groups: Vec::new(), of_records: [vec![None; books.len()], vec![None; ledger.len()]] };
    let shared_series = shared_series(books, ledger);
    let mut matcher =
        Matcher { books, ledger, rules, found, shares_references: false, shared_series, contests: Vec::new() };
    let paired = matcher.pair_by_references();
    matcher.compare_references();
    matcher.sum_by_text(BOOKS);
    matcher.sum_by_text(LEDGER);
    matcher.decide_by_references(By::Reference, &paired);
    let [own, theirs] = [BOOKS, LEDGER].map(|side| matcher.open(side).map(|member| (None, member)).collect());
    matcher.pair(own, theirs, By::AmountAndDate);
    matcher.by_sum(BOOKS);
    matcher.by_sum(LEDGER);
    // A word of a text is weak evidence against a match, so it only explains the records that are left.
    matcher.decide_by_references(By::Text, &paired);
    matcher.mark_ambiguities();
    matcher.leftovers();
    matcher.found
}

/// The series that occur on both sides, and as an id on at least one.
fn shared_series(books: &[Record], ledger: &[Record]) -> HashSet<Key> {
    let [own, theirs] = [books, ledger].map(|records| {
        let mut is_id: HashMap<Key, bool> = HashMap::new();
        for Record { references, .. } in records {
            if let Some(series) = references.series {
                *is_id.entry(series).or_default() |= references.has_id();
            }
        }
        is_id
    });
    let shared = own.into_iter().filter(|(series, is_id)| theirs.get(series).is_some_and(|other| *is_id || *other));
    shared.map(|(series, _)| series).collect()
}

fn day(date: Option<Date>) -> Option<i32> {
    i32::try_from(date?.duration_since(Date::ZERO).as_hours() / 24).ok()
}

fn total(members: &[Member<'_>]) -> Decimal {
    members.iter().fold(Decimal::ZERO, |sum, member| sum + member.record.amount)
}

/// Everything that a record says: records with equal contents cannot be told apart.
fn content(record: &Record) -> (Decimal, Option<Date>, &References, [Option<Party>; 2]) {
    (record.amount, record.date, &record.references, [record.account, record.counterparty])
}

/// The parties that some records name in one role.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Stated {
    Nothing,
    One(Party),
    Several,
}

impl Stated {
    fn with(self, party: Option<Party>) -> Self {
        match (self, party) {
            (Self::Nothing, Some(party)) => Self::One(party),
            (Self::One(known), Some(party)) if known != party => Self::Several,
            _ => self,
        }
    }

    fn conflicts_with(self, other: Self) -> bool {
        self != Self::Nothing && other != Self::Nothing && (self != other || self == Self::Several)
    }
}

/// The accounts, counterparties and first and last day of some records.
#[derive(Clone, Copy)]
struct Extent {
    accounts: Stated,
    counterparties: Stated,
    days: Option<(i32, i32)>,
}

impl Extent {
    fn of(members: &[Member<'_>]) -> Self {
        let mut extent = Self { accounts: Stated::Nothing, counterparties: Stated::Nothing, days: None };
        for Member { record, .. } in members {
            extent.accounts = extent.accounts.with(record.account);
            extent.counterparties = extent.counterparties.with(record.counterparty);
            if let Some(day) = day(record.date) {
                extent.days = Some(extent.days.map_or((day, day), |(first, last)| (first.min(day), last.max(day))));
            }
        }
        extent
    }

    /// The first respect in which the two sides contradict each other.
    fn difference(self, other: Self, days: i32) -> Option<Kind> {
        if self.accounts.conflicts_with(other.accounts) {
            return Some(Kind::DifferentAccount);
        }
        if self.counterparties.conflicts_with(other.counterparties) {
            return Some(Kind::DifferentCounterparty);
        }
        let (own, theirs) = self.days.zip(other.days)?;
        (own.1 - theirs.0 > days || theirs.1 - own.0 > days).then_some(Kind::DifferentDate)
    }
}

impl<'a> Matcher<'a> {
    fn group_of(&self, side: usize, place: u32) -> Option<u32> {
        *self.found.of_records.get(side)?.get(place as usize)?
    }

    fn is_open(&self, member: Member<'_>) -> bool {
        self.group_of(member.side, member.place).is_none()
    }

    /// The records of a side that are in no group yet.
    fn open(&self, side: usize) -> impl Iterator<Item = Member<'a>> {
        let records: &'a [Record] = if side == BOOKS { self.books } else { self.ledger };
        (0u32..).zip(records).filter(move |(place, _)| self.group_of(side, *place).is_none()).map(
            move |(place, record)| {
                let is_named = (self.shares_references && record.references.has_id())
                    || record.references.series.is_some_and(|series| self.shared_series.contains(&series));
                Member { side, place, is_named, record }
            },
        )
    }

    fn assign(&mut self, number: u32, members: &[Member<'_>]) {
        for Member { side, place, .. } in members {
            if let Some(group) = self.found.of_records.get_mut(*side).and_then(|all| all.get_mut(*place as usize)) {
                *group = Some(number);
            }
        }
    }

    /// Makes a group, and gives its number.
    fn group(&mut self, kind: Kind, by: By, members: &[Member<'_>]) -> u32 {
        let number = u32::try_from(self.found.groups.len()).unwrap_or(u32::MAX);
        self.found.groups.push((kind, by));
        self.assign(number, members);
        number
    }

    fn set_kind(&mut self, number: u32, kind: Kind) {
        if let Some(group) = self.found.groups.get_mut(number as usize) {
            group.0 = kind;
        }
    }

    fn is_near(&self, one: Decimal, other: Decimal) -> bool {
        (one + -other).abs() <= self.rules.amount
    }

    fn difference(&self, one: &[Member<'_>], other: &[Member<'_>]) -> Option<Kind> {
        Extent::of(one).difference(Extent::of(other), self.rules.days)
    }

    /// Merges each guess with its rivals, if one of them has found no other partner.
    fn mark_ambiguities(&mut self) {
        let mut merged: HashMap<u32, u32> = HashMap::new();
        for Contest { groups, mut rivals } in std::mem::take(&mut self.contests) {
            rivals.retain(|rival| self.is_open(*rival));
            let Some(&first) = groups.first().filter(|_| !rivals.is_empty()) else { continue };
            self.assign(first, &rivals);
            for &number in &groups {
                self.set_kind(number, Kind::Ambiguous);
                merged.insert(number, first);
            }
        }
        for number in self.found.of_records.iter_mut().flatten().flatten() {
            *number = merged.get(&*number).copied().unwrap_or(*number);
        }
    }

    /// A line of the books that equals an earlier one is a duplicate; any other record that is left has no partner.
    fn leftovers(&mut self) {
        let (books, own): (&'a [Record], Vec<Member<'a>>) = (self.books, self.open(BOOKS).collect());
        let left: HashSet<_> = own.iter().map(|member| content(member.record)).collect();
        let decided = (0u32..).zip(books).filter(|(place, _)| self.group_of(BOOKS, *place).is_some());
        let mut seen: HashSet<_> =
            decided.map(|(_, record)| content(record)).filter(|all| left.contains(all)).collect();
        for one in own {
            let kind = if seen.insert(content(one.record)) { Kind::OnlyInBooks } else { Kind::Duplicate };
            self.group(kind, By::Nothing, &[one]);
        }
        let theirs: Vec<Member<'a>> = self.open(LEDGER).collect();
        for one in theirs {
            self.group(Kind::OnlyOnLedger, By::Nothing, &[one]);
        }
    }
}
