//! Which periods overlap, and which period an identity names.

use jiff::ToSpan;
use jiff::civil::{Date, date};
use std::collections::{BTreeMap, BTreeSet};
use syndic_api_schema::duplicates::IntendedPayment;
use syndic_api_schema::duplicates::declared_rows::period_start;
use syndic_api_schema::duplicates::identities::{Namespace, Party, source_and_period};
use syndic_types::account::AccountId;
use syndic_types::calendar::DAY;
use syndic_types::families::payment_order::OrderKind;
use syndic_types::identity::Identity;

/// A period's mark is the same for payments and collections.
const PUBLIC: Namespace<'static> = Namespace { kind: OrderKind::Payment, secret: "" };

fn day_of(time: u64) -> Option<Date> {
    date(1970, 1, 1).checked_add(jiff::Span::new().try_days(i64::try_from(time / DAY).ok()?).ok()?).ok()
}

/// The month, week, quarter, year and day that have a day.
fn containing(day: Date) -> [String; 5] {
    let (year, month, week) = (day.year(), day.month(), day.iso_week_date());
    [
        format!("{year:04}-{month:02}"),
        format!("{:04}-W{:02}", week.year(), week.week()),
        format!("{year:04}-Q{}", (month + 2) / 3),
        format!("{year:04}"),
        day.to_string(),
    ]
}

/// The most days that the different periods of one request can have together. Each costs a lookup for each new row.
pub const DAYS_MAX: usize = 20_000;

/// Whether the periods of some rows stay within that.
pub fn are_few(rows: &[IntendedPayment]) -> bool {
    let days = |period: &str| match period.len() {
        4 => 366,
        7 if period.contains('Q') => 92,
        7 => 31,
        8 => 7,
        _ => 1,
    };
    BTreeSet::from_iter(rows.iter().filter_map(|row| row.period.as_deref())).into_iter().map(days).sum::<usize>()
        <= DAYS_MAX
}

/// The other periods that share a day with each period, with their marks. They are worked out once for each request.
#[derive(Default)]
pub struct Overlaps(BTreeMap<String, Vec<(String, [u8; 2])>>);

impl Overlaps {
    pub fn of(&mut self, period: &str) -> &[(String, [u8; 2])] {
        self.0.entry(period.to_owned()).or_insert_with(|| {
            let days = period_start(period).and_then(day_of).into_iter().flat_map(|first| first.series(1.day()));
            let own = days.map(containing).take_while(|all| all.iter().any(|each| each == period));
            let others: BTreeSet<String> = own.flatten().filter(|each| each != period).collect();
            others.into_iter().map(|each| (each.clone(), PUBLIC.mark(&each))).collect()
        })
    }

    /// The identities that a row's employee has for those periods; none unless the row names its source.
    pub fn identities(&mut self, row: &IntendedPayment) -> Vec<Identity> {
        let account = if row.creditor.is_some() { Some(&row.payer) } else { row.payee.as_ref() };
        let (Some(source), Some(period), Some(own), Some(account)) = (&row.source, &row.period, &row.identity, account)
        else {
            return Vec::new();
        };
        let names = Namespace { kind: row.owner().1, secret: "" };
        self.beside(own.0, names, (source, period), (row.employee.as_deref(), account.0))
    }

    /// The same for an identity that may need a secret. The employee is named by a number, or else by an account.
    pub fn beside(
        &mut self,
        own: Identity,
        names: Namespace<'_>,
        (source, period): (&str, &str),
        (number, account): (Option<&str>, AccountId),
    ) -> Vec<Identity> {
        let employee = number.map_or(Party::Account(account), Party::Number);
        let (of_period, is_share) = (names.periods(source, employee, own.part), !own.party.ends_with(&[0; 4]));
        let mark = |period: &str, public: [u8; 2]| if names.secret.is_empty() { public } else { names.mark(period) };
        let all = self.of(period).iter().map(|(period, public)| of_period(period, mark(period, *public)));
        all.map(|whole| if is_share { names.share(whole, account) } else { whole }).collect()
    }
}

/// The periods from a year before a time to a month after it, by their marks. A stored line has only the mark of its period.
pub struct Marks(BTreeMap<[u8; 2], String>);

impl Marks {
    pub fn around(time: u64) -> Self {
        let days = (0..400).filter_map(|back| day_of(time.saturating_add(31 * DAY).saturating_sub(back * DAY)));
        // Of two periods with one mark, the more usual length wins, and then the later period.
        let all: BTreeSet<_> = days.flat_map(|day| (0..5u8).rev().zip(containing(day))).collect();
        Self(all.into_iter().map(|(_, period)| (PUBLIC.mark(&period), period)).collect())
    }

    pub fn period_of(&self, identity: Identity) -> Option<&String> {
        self.0.get(&source_and_period(identity)?.1)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_period_overlaps_every_other_one_that_has_one_of_its_days() {
        let mut overlaps = Overlaps::default();
        let mut of = |period| Vec::from_iter(overlaps.of(period).iter().map(|(own, _)| own.clone()));
        assert_eq!(of("2027-01-01"), ["2026-W53", "2027", "2027-01", "2027-Q1"]);
        assert_eq!(of("2027-01").len(), 31 + 5 + 2);
        assert!(
            ["2026", "2026-12", "2027-01-03", "2027-Q1"]
                .iter()
                .all(|own| of("2026-W53").iter().any(|other| other == own))
        );
        assert_eq!((of("9999").len(), of("January").len()), (365 + 53 + 12 + 4, 0));
    }

    #[test]
    fn the_period_of_a_recent_identity_is_found() {
        let marks = Marks::around(period_start("2027-01-25").unwrap());
        for period in ["2027-01", "2027-02", "2026-06", "2027-W04", "2026-Q4", "2027", "2027-01-25"] {
            assert_eq!(marks.period_of(PUBLIC.period("wages", period, Party::Number("1"), 1)).unwrap(), period);
        }
    }
}
