//! Matching the records of one asset: by reference, then by amount and date, then one to many.
//!
//! - every record ends in exactly one group;
//! - once the books are seen to use the ledger's references, two records with different references are never matched by their
//!   amounts: equal amounts are common, and such a match would hide two breaks;
//! - a sum of several records matches only if no other choice of them gives it.

use super::{Key, Origin, Record, key};
use jiff::civil::Date;
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet, HashSet};
use syndic_iso20022::Decimal;

/// How many near candidates are looked at for one record.
const CANDIDATES_MAX: usize = 200;
/// Sums are searched among at most so many records, for at most so many parts and for at most so many records.
const PARTS_AMONG_MAX: usize = 24;
const PARTS_MAX: usize = 4;
const SUMS_SEARCHED_MAX: usize = 2_000;

/// What became of a group.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Kind {
    DifferentAmount,
    Duplicate,
    OnlyInBooks,
    OnlyOnLedger,
    Matched,
}

/// What brought a group together.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum By {
    Reference,
    AmountAndDate,
    Sum,
    Nothing,
}

/// How far records may differ and still match.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Tolerance {
    pub(crate) amount: Decimal,
    pub(crate) days: i32,
}

/// The groups, and for each side, books first, each record's group.
pub(crate) struct Matching {
    pub(crate) groups: Vec<(Kind, By)>,
    pub(crate) of_records: [Vec<Option<u32>>; 2],
}

const BOOKS: usize = 0;
const LEDGER: usize = 1;

struct Matcher<'a> {
    books: &'a [Record],
    ledger: &'a [Record],
    tolerance: Tolerance,
    found: Matching,
    shares_references: bool,
}

fn day(date: Option<Date>) -> Option<i32> {
    i32::try_from(date?.duration_since(Date::ZERO).as_hours() / 24).ok()
}

fn sum<'a>(records: impl IntoIterator<Item = &'a Record>) -> Decimal {
    records.into_iter().fold(Decimal::ZERO, |sum, record| sum + record.amount)
}

/// Records with their places.
type Placed<'a> = Vec<(u32, &'a Record)>;

pub(crate) fn reconcile(books: &[Record], ledger: &[Record], tolerance: Tolerance) -> Matching {
    let found = Matching { groups: Vec::new(), of_records: [vec![None; books.len()], vec![None; ledger.len()]] };
    let mut matcher = Matcher { books, ledger, tolerance, found, shares_references: false };
    let payment = |record: &Record| if let Origin::Payment(id) = record.origin { Some(id.to_string()) } else { None };
    // The most specific references first: end-to-end ids, order ids, the ledger's own ids, and runs.
    let keys: [KeyOf<'_>; 5] = [
        &|record| record.references[0],
        &|record| record.references[1],
        &|record| key(&short_reference(&payment(record)?)),
        &|record| key(&payment(record)?),
        &|record| record.run,
    ];
    for ledger_key in keys {
        (0..2).for_each(|place| {
            matcher.by_reference(&|record| record.references.get(place).copied().flatten(), ledger_key)
        });
    }
    matcher.by_amount();
    matcher.by_sum(BOOKS);
    matcher.by_sum(LEDGER);
    matcher.leftovers();
    matcher.found
}

impl<'a> Matcher<'a> {
    fn open(&self, side: usize) -> impl Iterator<Item = (u32, &'a Record)> {
        let groups = self.found.of_records.get(side).into_iter().flatten();
        let records = (0..).zip(if side == BOOKS { self.books } else { self.ledger });
        records.zip(groups).filter(|(_, group)| group.is_none()).map(|(record, _)| record)
    }

    fn group(&mut self, kind: Kind, by: By, members: [&[(u32, &Record)]; 2]) {
        let number = u32::try_from(self.found.groups.len()).ok();
        self.found.groups.push((kind, by));
        for (groups, members) in self.found.of_records.iter_mut().zip(members) {
            for (place, _) in members {
                groups.get_mut(*place as usize).into_iter().for_each(|group| *group = number);
            }
        }
    }

    fn is_near(&self, one: Decimal, other: Decimal) -> bool {
        (one + -other).abs() <= self.tolerance.amount
    }

    fn by_reference(
        &mut self,
        books_key: &dyn Fn(&Record) -> Option<Key>,
        ledger_key: &dyn Fn(&Record) -> Option<Key>,
    ) {
        let keyed = |side, key: &dyn Fn(&Record) -> Option<Key>| {
            let mut all: Vec<(Key, u32)> =
                self.open(side).filter_map(|(place, record)| Some((key(record)?, place))).collect();
            all.sort_unstable();
            all
        };
        let own = keyed(BOOKS, books_key);
        let theirs = if own.is_empty() { Vec::new() } else { keyed(LEDGER, ledger_key) };
        let placed = |records: &'a [Record], (_, place): &(Key, u32)| Some((*place, records.get(*place as usize)?));
        for same in own.chunk_by(|one, next| one.0 == next.0) {
            let Some(&(key, _)) = same.first() else { continue };
            let others = theirs
                .iter()
                .skip(theirs.partition_point(|(other, _)| *other < key))
                .take_while(|(other, _)| *other == key);
            let ledger: Placed<'a> = others.filter_map(|each| placed(self.ledger, each)).collect();
            if !ledger.is_empty() {
                self.shares_references = true;
                self.with_one_reference(same.iter().filter_map(|each| placed(self.books, each)).collect(), ledger);
            }
        }
    }

    /// Decides records that all have the same reference.
    fn with_one_reference(&mut self, mut books: Placed<'a>, mut ledger: Placed<'a>) {
        // Popped from the end: the smallest amount and the earliest record first.
        for side in [&mut books, &mut ledger] {
            side.sort_by_key(|(place, record)| std::cmp::Reverse((record.amount, record.date, *place)));
        }
        let (mut left, mut paired): ([Placed<'a>; 2], _) = (Default::default(), BTreeSet::new());
        while let (Some(&own), Some(&theirs)) = (books.last(), ledger.last()) {
            if self.is_near(own.1.amount, theirs.1.amount) {
                self.group(Kind::Matched, By::Reference, [&[own], &[theirs]]);
                paired.extend(books.pop().into_iter().chain(ledger.pop()).map(|(_, record)| record.amount));
            } else if own.1.amount < theirs.1.amount {
                left[BOOKS].extend(books.pop());
            } else {
                left[LEDGER].extend(ledger.pop());
            }
        }
        let [books, ledger] = [[&left[BOOKS][..], &books].concat(), [&left[LEDGER][..], &ledger].concat()];
        let total = |side: &Placed<'a>| sum(side.iter().map(|(_, record)| *record));
        if !books.is_empty() && !ledger.is_empty() && self.is_near(total(&books), total(&ledger)) {
            return self.group(Kind::Matched, By::Sum, [&books, &ledger]);
        }
        let is_repeat = |(_, record): &(u32, &Record)| paired.contains(&record.amount);
        let [(own_repeats, books), (their_repeats, ledger)]: [(Placed<'a>, Placed<'a>); 2] =
            [books, ledger].map(|side| side.into_iter().partition(is_repeat));
        own_repeats.into_iter().for_each(|record| self.group(Kind::Duplicate, By::Reference, [&[record], &[]]));
        their_repeats.into_iter().for_each(|record| self.group(Kind::Duplicate, By::Reference, [&[], &[record]]));
        if !books.is_empty() && !ledger.is_empty() {
            self.group(Kind::DifferentAmount, By::Reference, [&books, &ledger]);
        }
    }

    /// Whether a record has a reference that the other side would have too.
    fn is_named(&self, record: &Record) -> bool {
        self.shares_references && record.references != [None; 2]
    }

    /// Whether nothing but their amounts could keep two records apart.
    fn may_match(&self, one: &Record, other: &Record) -> bool {
        !(self.is_named(one) && self.is_named(other))
            && one.counterparty.zip(other.counterparty).is_none_or(|(one, other)| one == other)
            && day(one.date).zip(day(other.date)).is_none_or(|(one, other)| (one - other).abs() <= self.tolerance.days)
    }

    /// Exact amounts on the same day first, so that a near match takes no record from an exact one.
    fn by_amount(&mut self) {
        let key = |(place, record): (u32, &Record)| {
            (self.is_named(record), record.amount, day(record.date).unwrap_or(0), place)
        };
        let mut open: BTreeSet<_> = self.open(LEDGER).map(key).collect();
        let Tolerance { amount, days } = self.tolerance;
        for (amount, days) in [(Decimal::ZERO, 0), (Decimal::ZERO, days), (amount, days)] {
            let mut records: Placed<'a> = self.open(BOOKS).collect();
            records.sort_by_key(|(_, record)| record.date);
            for own in records {
                let (first, last) = day(own.1.date).map_or((i32::MIN, i32::MAX), |day| (day - days, day + days));
                let near = |is_named| {
                    open.range(
                        (is_named, own.1.amount + -amount, first, 0)
                            ..=(is_named, own.1.amount + amount, last, u32::MAX),
                    )
                    .take(CANDIDATES_MAX)
                };
                let candidates = near(false).chain(near(true).filter(|_| !self.is_named(own.1)));
                let mut candidates = candidates.filter_map(|found| Some((*found, self.ledger.get(found.3 as usize)?)));
                if let Some((found, theirs)) = candidates.find(|(_, theirs)| self.may_match(own.1, theirs)) {
                    open.remove(&found);
                    self.group(Kind::Matched, By::AmountAndDate, [&[own], &[(found.3, theirs)]]);
                }
            }
        }
    }

    /// Matches single records of one side with several of the other: a whole run, a whole day, or a few near ones.
    fn by_sum(&mut self, side: usize) {
        let other = if side == BOOKS { LEDGER } else { BOOKS };
        let mut wholes: BTreeMap<_, Placed<'a>> = BTreeMap::new();
        for (place, record) in self.open(other) {
            let is_credit = record.amount > Decimal::ZERO;
            let names = record.run.map(|run| (Some(run), None)).into_iter().chain([(None, record.date)]);
            names.for_each(|name| wholes.entry((name, is_credit)).or_default().push((place, record)));
        }
        let by_total: BTreeMap<Decimal, Placed<'a>> = wholes
            .into_values()
            .filter(|parts| parts.len() > 1)
            .map(|parts| (sum(parts.iter().map(|(_, record)| *record)), parts))
            .collect();
        let (mut taken, few): (HashSet<u32>, Placed<'a>) =
            (HashSet::new(), self.open(other).take(SUMS_SEARCHED_MAX).collect());
        for (number, one) in self.open(side).collect::<Placed<'a>>().into_iter().enumerate() {
            let fits = |(place, part): &(u32, &Record)| !taken.contains(place) && self.may_match(one.1, part);
            // The books give a whole run a reference of their own.
            let unnamed = Record { references: [None; 2], ..one.1.clone() };
            let is_whole = |parts: &&Placed<'a>| {
                let is_one_run = parts.iter().all(|(_, part)| {
                    part.run.is_some() && parts.first().is_some_and(|(_, first)| first.run == part.run)
                });
                parts.iter().all(|(place, part)| {
                    !taken.contains(place) && self.may_match(if is_one_run { &unnamed } else { one.1 }, part)
                })
            };
            let whole = by_total.get(&one.1.amount).filter(is_whole).cloned();
            let searched = || {
                (number < SUMS_SEARCHED_MAX)
                    .then(|| only_sum(&few.iter().copied().filter(fits).collect::<Placed<'a>>(), one.1.amount))?
            };
            let Some(parts) = whole.or_else(searched) else { continue };
            taken.extend(parts.iter().map(|(place, _)| *place));
            let one = std::slice::from_ref(&one);
            self.group(Kind::Matched, By::Sum, if side == BOOKS { [one, &parts] } else { [&parts, one] });
        }
    }

    /// A line of the books that equals an earlier one is a duplicate; whatever else is left has no partner.
    fn leftovers(&mut self) {
        let content = |record: &Record| (record.amount, record.date, record.references, record.counterparty);
        let left: HashSet<_> = self.open(BOOKS).map(|(_, record)| content(record)).collect();
        let decided = self.books.iter().zip(&self.found.of_records[BOOKS]).filter(|(_, group)| group.is_some());
        let mut seen: HashSet<_> =
            decided.map(|(record, _)| content(record)).filter(|content| left.contains(content)).collect();
        for one in self.open(BOOKS).collect::<Placed<'a>>() {
            let kind = if seen.insert(content(one.1)) { Kind::OnlyInBooks } else { Kind::Duplicate };
            self.group(kind, By::Nothing, [&[one], &[]]);
        }
        for one in self.open(LEDGER).collect::<Placed<'a>>() {
            self.group(Kind::OnlyOnLedger, By::Nothing, [&[], &[one]]);
        }
    }
}

/// The only choice of two to [`PARTS_MAX`] records, all with the total's sign, that adds up to it.
fn only_sum<'a>(among: &[(u32, &'a Record)], total: Decimal) -> Option<Placed<'a>> {
    fn search<'a>(among: &[(u32, &'a Record)], left: Decimal, chosen: &mut Placed<'a>, found: &mut Vec<Placed<'a>>) {
        if left == Decimal::ZERO {
            return found.extend((chosen.len() > 1).then(|| chosen.clone()));
        }
        for (place, part) in among.iter().enumerate().filter(|(_, (_, part))| part.amount.abs() <= left) {
            if chosen.len() < PARTS_MAX && found.len() < 2 {
                chosen.push(*part);
                search(among.get(place + 1..).unwrap_or_default(), left + -part.1.amount.abs(), chosen, found);
                chosen.pop();
            }
        }
    }
    let is_part = |(_, part): &(u32, &Record)| {
        (part.amount > Decimal::ZERO) == (total > Decimal::ZERO) && part.amount.abs() < total.abs()
    };
    let (parts, mut found): (Placed<'a>, _) = (among.iter().copied().filter(is_part).collect(), Vec::new());
    if parts.len() <= PARTS_AMONG_MAX {
        search(&parts, total.abs(), &mut Vec::new(), &mut found);
    }
    found.pop().filter(|_| found.is_empty())
}

/// Gives one kind of reference of a record.
type KeyOf<'a> = &'a dyn Fn(&Record) -> Option<Key>;

/// The reference by which a statement names a payment.
fn short_reference(payment: &str) -> String {
    let (transaction, instruction) = payment.split_once(':').unwrap_or_default();
    format!("{transaction:.32}-{instruction}")
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Records such as `A 10 3 run`: reference (`-` for none), amount, day of the month, and run.
    fn records(text: &str) -> Vec<Record> {
        let record = |text: &str| {
            let words: Vec<&str> = text.split_whitespace().collect();
            Record {
                origin: Origin::Line(0),
                asset: "EUR".parse().unwrap(),
                amount: words[1].parse().unwrap(),
                date: Date::new(2026, 12, words.get(2).map_or(1, |day| day.parse().unwrap())).ok(),
                reference: words[0].into(),
                references: [key(words[0]).filter(|_| words[0] != "-"), None],
                run: words.get(3).and_then(|run| key(run)),
                counterparty: None,
            }
        };
        text.split(',').map(record).collect()
    }

    /// One letter for each record of the books, and then of the ledger.
    fn check(books: &str, ledger: &str, expected: &str) {
        let found =
            reconcile(&records(books), &records(ledger), Tolerance { amount: "0.01".parse().unwrap(), days: 2 });
        let letter = |group: &Option<u32>| match found.groups[group.unwrap() as usize] {
            (Kind::Matched, By::Reference) => 'R',
            (Kind::Matched, By::AmountAndDate) => 'A',
            (Kind::Matched, _) => 'S',
            (Kind::DifferentAmount, _) => '≠',
            (Kind::Duplicate, _) => '2',
            (Kind::OnlyInBooks | Kind::OnlyOnLedger, _) => '?',
        };
        assert_eq!(
            found.of_records.each_ref().map(|side| side.iter().map(letter).collect::<String>()).join(" "),
            expected,
            "{books} | {ledger}"
        );
    }

    #[test]
    fn references_decide_first_and_show_each_kind_of_break() {
        check(
            "a 10, b 20, c 30, c 30, d 40, 007 5, f 9",
            "A 10 28, b 21, c 30, e 50, 7 5, f 9, f 9",
            "R≠R2?RR R≠R?RR2",
        );
        check("a -10, a 10", "a 10, a -10", "RR RR");
        check("a -10", "a 10", "≠ ≠");
    }

    #[test]
    fn equal_amounts_do_not_hide_a_missing_and_an_extra_payment() {
        check("a 10, b 20", "a 10, c 20", "R? R?");
        check("a 10, - 20", "a 10, c 20", "RA RA");
        check("doc1 10, doc2 20", "a 10, c 20", "AA AA");
    }

    #[test]
    fn without_references_amounts_and_dates_match_within_their_tolerances() {
        check("- 10 1, - 20 1, - 30.01 1, - 40.02 1", "- 10 3, - 20 4, - 30 1, - 40 1", "A?A? A?A?");
        check("- 10 1, - 10 3", "- 10 3", "?A A");
        check("- 10, - 10", "- 10", "A2 A");
    }

    #[test]
    fn one_record_matches_several_only_where_their_choice_is_certain() {
        check("a 30", "a 10, a 20", "S SS");
        check("dec 60", "a 10 1 dec, b 20 1 dec, c 30 1 dec", "S SSS");
        check("x 1, payroll 30", "x 1, a 10 1 dec, b 20 1 dec", "RS RSS");
        check("dec 61", "a 10 1 dec, b 51.5 1 dec", "≠ ≠≠");
        check("- 10, - 25, - 7", "- 35", "SS? S");
        check("- 50", "- 10, - 40, - 20, - 30", "? ????");
    }
}
