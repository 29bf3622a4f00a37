//! Comparing the balances that the books state with those of the ledger.
//!
//! A balance agrees if the ledger has it at the same date. It also agrees if the ledger's balance at the start of the period
//! and the books' own records add up to it: the difference is then a matter of timing, or is already reported as a break.

use super::Record;
use super::matching::{Kind, Matching};
use super::parties::Party;
use jiff::civil::Date;
use std::collections::{HashMap, HashSet};
use syndic_iso20022::Decimal;
use syndic_types::asset::AssetCode;

/// An account and an asset.
pub type Holding = (Party, AssetCode);

/// The moment for which a balance is stated.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Moment {
    /// The start of its day.
    Opening,
    /// The end of its day, according to a column of running balances.
    Running,
    /// The end of its day, according to one running balance and the day's later records.
    Carried,
    /// Some time during its day.
    Interim,
    /// The end of its day.
    Closing,
}

/// A balance that the books state.
#[derive(Debug, Clone, Copy)]
pub struct Balance {
    pub line: u32,
    pub moment: Moment,
    pub account: Option<Party>,
    pub asset: AssetCode,
    pub date: Option<Date>,
    pub amount: Decimal,
}

impl Balance {
    pub fn holding(&self) -> Option<Holding> {
        Some((self.account?, self.asset))
    }

    pub const fn name(&self) -> &'static str {
        match self.moment {
            Moment::Opening => "opening balance",
            Moment::Running => "running balance",
            Moment::Carried => "running balance, carried to the end of its day",
            Moment::Interim => "interim balance",
            Moment::Closing => "closing balance",
        }
    }

    /// The last day that the books cover, according to it. An interim balance covers its day too.
    pub fn last_day(&self) -> Option<Date> {
        match self.moment {
            Moment::Opening => None,
            Moment::Running | Moment::Carried | Moment::Interim | Moment::Closing => self.date,
        }
    }
}

/// An amount over time: its first value, and its value at the end of each day on which it changed.
#[derive(Debug, Default)]
pub struct History {
    start: Decimal,
    days: Vec<(Date, Decimal)>,
}

impl History {
    pub const fn starting_at(start: Decimal) -> Self {
        Self { start, days: Vec::new() }
    }

    /// Notes a change. Changes come in the order of their dates.
    pub fn note(&mut self, date: Date, value: Decimal) {
        self.days.pop_if(|(last, _)| *last == date);
        self.days.push((date, value));
    }

    fn after_days(&self, count: usize) -> Decimal {
        count.checked_sub(1).and_then(|last| self.days.get(last)).map_or(self.start, |(_, value)| *value)
    }

    fn at_start_of(&self, date: Date) -> Decimal {
        self.after_days(self.days.partition_point(|(day, _)| *day < date))
    }

    fn at_end_of(&self, date: Date) -> Decimal {
        self.after_days(self.days.partition_point(|(day, _)| *day <= date))
    }
}

/// Drops the balances between the pages of a statement, or between the statements of one day. The ledger has no such moment.
pub fn keep_comparable(balances: &mut Vec<Balance>) {
    balances.sort_by_key(|balance| balance.date);
    let mut opened = HashSet::new();
    balances.retain(|balance| balance.moment != Moment::Opening || opened.insert((balance.account, balance.asset)));
    balances.reverse();
    let mut later: HashMap<(Option<Party>, AssetCode), Option<Date>> = HashMap::new();
    balances.retain(|balance| match balance.moment {
        Moment::Opening | Moment::Running | Moment::Carried => true,
        Moment::Interim => later.insert((balance.account, balance.asset), balance.date).is_none(),
        Moment::Closing => later.insert((balance.account, balance.asset), balance.date) != Some(balance.date),
    });
    balances.reverse();
}

/// Dates each opening balance at the first day that it opens: many banks date it at the day before.
pub fn align_openings(balances: &mut [Balance], records: &[Record], ledger: &HashMap<Holding, History>) {
    let mut first_days: HashMap<Holding, Date> = HashMap::new();
    for record in records {
        if let Some((account, date)) = record.account.zip(record.date) {
            let first = first_days.entry((account, record.asset)).or_insert(date);
            *first = date.min(*first);
        }
    }
    for balance in balances.iter_mut().filter(|balance| balance.moment == Moment::Opening) {
        let Some((holding, date)) = balance.holding().zip(balance.date) else { continue };
        if let Some(first) = first_days.get(&holding).filter(|first| **first <= date) {
            balance.date = Some(*first);
        } else if ledger.get(&holding).is_some_and(|history| history.at_end_of(date) == balance.amount) {
            balance.date = date.tomorrow().ok();
        }
    }
}

/// The comparison of the balances of one period.
pub struct Comparison<'a> {
    ledger: &'a HashMap<Holding, History>,
    from: Date,
    /// The sums of the bookings before the period that the books record within it.
    early: HashMap<Holding, Decimal>,
}

impl<'a> Comparison<'a> {
    pub fn new(ledger: &'a HashMap<Holding, History>, from: Option<Date>) -> Self {
        Self { ledger, from: from.unwrap_or(Date::MIN), early: HashMap::new() }
    }

    /// Notes how the bookings of one asset were matched.
    pub fn note(&mut self, bookings: &[Record], matching: &Matching) {
        let [_, groups] = &matching.of_records;
        for (booking, group) in bookings.iter().zip(groups) {
            let kind = group.and_then(|group| matching.groups.get(group as usize)).map(|(kind, _)| *kind);
            let is_early = kind == Some(Kind::Matched) && booking.date < Some(self.from);
            if let Some(account) = booking.account.filter(|_| is_early) {
                *self.early.entry((account, booking.asset)).or_default() += booking.amount;
            }
        }
    }

    /// The balances that do not agree, each with the ledger's. A difference that carries over from day to day is given once.
    pub fn differences(&self, balances: &[Balance], records: &[Record]) -> Vec<(Balance, Decimal)> {
        if balances.is_empty() {
            return Vec::new();
        }
        let mut dated: Vec<&Record> = records.iter().collect();
        dated.sort_by_key(|record| record.date);
        let mut sums: HashMap<Holding, History> = HashMap::new();
        for record in dated {
            let Some(account) = record.account else { continue };
            let history = sums.entry((account, record.asset)).or_default();
            let sum = history.at_end_of(Date::MAX) + record.amount;
            history.note(record.date.unwrap_or(Date::MIN), sum);
        }
        let mut sorted = balances.to_vec();
        sorted.sort_by_key(|balance| (balance.date, balance.moment));
        let mut found = Vec::new();
        let mut carried = HashMap::new();
        for balance in sorted {
            let Some(holding) = balance.holding() else { continue };
            let Some(history) = self.ledger.get(&holding) else { continue };
            let at = |history: &History| match balance.moment {
                Moment::Opening => history.at_start_of(balance.date.unwrap_or(self.from)),
                _ => history.at_end_of(balance.date.unwrap_or(Date::MAX)),
            };
            let start = history.at_start_of(self.from) + -self.early.get(&holding).copied().unwrap_or_default();
            let on_ledger = at(history);
            let explained = start + sums.get(&holding).map(at).unwrap_or_default();
            let difference = if balance.amount == on_ledger { Decimal::ZERO } else { balance.amount + -explained };
            if carried.insert(holding, difference) != Some(difference) && difference != Decimal::ZERO {
                found.push((balance, on_ledger));
            }
        }
        found
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::reconcile::Origin;
    use crate::reconcile::parties::Parties;
    use crate::reconcile::references::{References, Texts};

    /// The lines of the balances that differ from a ledger with 100 until day 4, and 130 from day 5 on.
    fn differing(records: &[(i8, i128)], balances: &[(Moment, i8, i128)]) -> Vec<u32> {
        let account = Parties::default().named("A");
        let asset = "EUR".parse().unwrap();
        let day = |day: i8| Date::new(2026, 12, day).ok();
        let whole = |units: i128| Decimal::of_units(units, 0);
        let mut history = History::starting_at(whole(100));
        history.note(day(5).unwrap(), whole(130));
        let ledger = HashMap::from([((account.unwrap(), asset), history)]);
        let records = Vec::from_iter(records.iter().map(|&(date, amount)| Record {
            origin: Origin::Line(0),
            asset,
            amount: whole(amount),
            date: day(date),
            references: References::of(Texts::default()),
            account,
            counterparty: None,
        }));
        let mut balances = Vec::from_iter((1..).zip(balances).map(|(line, &(moment, date, amount))| Balance {
            line,
            moment,
            account,
            asset,
            date: day(date),
            amount: whole(amount),
        }));
        keep_comparable(&mut balances);
        align_openings(&mut balances, &records, &ledger);
        let found = Comparison::new(&ledger, day(1)).differences(&balances, &records);
        found.iter().map(|(balance, _)| balance.line).collect()
    }

    #[test]
    fn a_wrong_balance_is_found_once() {
        assert_eq!(differing(&[(5, 30)], &[(Moment::Opening, 1, 100), (Moment::Closing, 9, 131)]), [2]);
        assert_eq!(differing(&[(5, 30)], &[(Moment::Opening, 1, 90), (Moment::Closing, 9, 120)]), [1]);
        assert_eq!(differing(&[], &[(Moment::Opening, 1, 100), (Moment::Closing, 3, 130)]), [2]);
    }

    #[test]
    fn timing_and_page_breaks_make_no_difference() {
        assert!(differing(&[(4, 30)], &[(Moment::Opening, 1, 100), (Moment::Closing, 4, 130)]).is_empty());
        assert!(differing(&[], &[(Moment::Opening, 5, 130), (Moment::Closing, 6, 130)]).is_empty());
        assert!(differing(&[(5, 10), (5, 20)], &[(Moment::Interim, 5, 110), (Moment::Closing, 5, 130)]).is_empty());
    }

    #[test]
    fn a_slip_that_carries_on_is_blamed_on_its_first_row() {
        let rows = [(Moment::Carried, 5, 130), (Moment::Carried, 5, 131), (Moment::Running, 6, 131)];
        assert_eq!(differing(&[(5, 30)], &rows), [2]);
    }
}
