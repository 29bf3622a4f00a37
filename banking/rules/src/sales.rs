//! The period of a shop's report, and the totals of its lines.

use crate::period::Zone;
use jiff::civil::Date;
use std::collections::BTreeMap;
use std::ops::Range;
use syndic_api_schema::number::Whole;
use syndic_api_schema::shop_report::{REPORT_DAYS_MAX, ReportStep, SalesShare, SalesTotals, ShopLine, ShopLineKind};
use syndic_types::calendar::DAY;

const HOUR: u64 = DAY / 24;
/// The longest period whose steps are days.
const DAILY_MAX: u64 = 62 * DAY + HOUR;

/// A parameter that gives no period.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
#[error("{field}: {reason}")]
pub struct PeriodError {
    pub field: &'static str,
    pub reason: String,
}

/// The times from the start of one day to the end of another. Either can be a time instead, and is today by default.
pub fn period(from: Option<&str>, to: Option<&str>, zone: &Zone, now: u64) -> Result<Range<u64>, PeriodError> {
    let read = |field: &'static str, text: Option<&str>, of_day: fn(&Zone, Date) -> Whole| match text {
        None => Ok(of_day(zone, zone.date(now)).0),
        Some(text) if text.len() > 8 && text.bytes().all(|byte| byte.is_ascii_digit()) => {
            text.parse().map_err(|_| PeriodError { field, reason: "the time is out of range".to_owned() })
        }
        Some(text) => Date::strptime("%Y-%m-%d", text).map(|date| of_day(zone, date).0).map_err(|_| PeriodError {
            field,
            reason: "expected a day such as 2027-01-31, or milliseconds since 1970".to_owned(),
        }),
    };
    let times = read("from", from, Zone::start)?..read("to", to, Zone::end)?;
    let reason = match times.end.checked_sub(times.start) {
        None | Some(0) => "the period ends before it begins".to_owned(),
        Some(length) if length > REPORT_DAYS_MAX * DAY + HOUR => format!("a period has at most {REPORT_DAYS_MAX} days"),
        Some(_) => return Ok(times),
    };
    Err(PeriodError { field: "to", reason })
}

/// The length of a period's steps, and when each begins.
pub fn steps(period: &Range<u64>, zone: &Zone) -> (ReportStep, Vec<u64>) {
    let step = match period.end - period.start {
        length if length <= DAY + HOUR => ReportStep::Hour,
        length if length <= DAILY_MAX => ReportStep::Day,
        _ => ReportStep::Month,
    };
    let next = |start: &u64| {
        let next = match step {
            ReportStep::Hour => start.saturating_add(HOUR),
            ReportStep::Day => zone.end(zone.date(*start)).0,
            _ => zone.end(zone.date(*start).last_of_month()).0,
        };
        (*start < next && next < period.end).then_some(next)
    };
    (step, std::iter::successors(Some(period.start), next).collect())
}

/// What a line adds to sales.
pub fn gross_of(line: &ShopLine) -> Option<i128> {
    match line.kind {
        ShopLineKind::Sale | ShopLineKind::RefundReturned => Some(line.amount.0.into()),
        ShopLineKind::Refund => Some(-i128::from(line.amount.0)),
        _ => None,
    }
}

/// The sum of the lines of some kinds, less those of another.
fn balance<'a>(lines: impl Iterator<Item = &'a ShopLine>, plus: &[ShopLineKind], minus: Option<ShopLineKind>) -> i128 {
    let sign = |kind: ShopLineKind| i128::from(plus.contains(&kind)) - i128::from(Some(kind) == minus);
    lines.map(|line| sign(line.kind) * i128::from(line.amount.0)).sum()
}

/// The gift cards that some lines sold, less those that they took back.
pub fn cards_sold<'a>(lines: impl Iterator<Item = &'a ShopLine>) -> i128 {
    balance(lines, &[ShopLineKind::CardSold, ShopLineKind::CardUnrecorded], Some(ShopLineKind::CardCancelled))
}

fn share(lines: &[&ShopLine]) -> SalesShare {
    let mut share = SalesShare::default();
    let count = lines.iter().filter(|line| line.kind == ShopLineKind::Sale).count();
    share.count = u32::try_from(count).unwrap_or(u32::MAX);
    share.gross = balance(lines.iter().copied(), &[ShopLineKind::Sale], None).to_string();
    share.refunds =
        balance(lines.iter().copied(), &[ShopLineKind::Refund], Some(ShopLineKind::RefundReturned)).to_string();
    share
}

fn grouped<'a, K: Ord>(lines: &[&'a ShopLine], key: impl Fn(&ShopLine) -> K) -> BTreeMap<K, Vec<&'a ShopLine>> {
    let mut groups: BTreeMap<K, Vec<&ShopLine>> = BTreeMap::new();
    for line in lines.iter().filter(|line| gross_of(line).is_some()) {
        groups.entry(key(line)).or_default().push(line);
    }
    groups
}

/// The totals of the lines in one asset. `fees` is none if they are unknown.
pub fn totals(lines: &[&ShopLine], fees: Option<i128>, steps: &[u64]) -> SalesTotals {
    use ShopLineKind::{CardRefund, CardSpent, Discount, DiscountReturned, PaidToPartner, ReturnedByPartner};
    let sum = |plus, minus| balance(lines.iter().copied(), &[plus], minus).to_string();
    let mut totals = SalesTotals::default();
    let all = share(lines);
    totals.gross = all.gross;
    totals.refunds = all.refunds;
    totals.fees = fees.map(|fees| fees.to_string());
    totals.net = fees.map(|fees| (lines.iter().filter_map(|line| gross_of(line)).sum::<i128>() - fees).to_string());
    totals.discounts = sum(Discount, Some(DiscountReturned));
    totals.cards_sold = cards_sold(lines.iter().copied()).to_string();
    totals.cards_spent = sum(CardSpent, Some(CardRefund));
    totals.paid_to_partners = sum(PaidToPartner, Some(ReturnedByPartner));
    totals.points_awarded = sum(ShopLineKind::PointsAwarded, None);
    for (tender, own) in grouped(lines, |line| line.tender) {
        let mut share = share(&own);
        share.tender = tender;
        totals.by_tender.push(share);
    }
    for (channel, own) in grouped(lines, |line| line.channel) {
        let mut share = share(&own);
        share.channel = channel;
        totals.by_channel.push(share);
    }
    let by_step = grouped(lines, |line| steps.partition_point(|start| *start <= line.time.0));
    for (number, start) in (1..).zip(steps) {
        let mut share = share(by_step.get(&number).map_or(&[], Vec::as_slice));
        share.from = Some(Whole(*start));
        totals.by_time.push(share);
    }
    totals
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_period_has_the_days_of_its_time_zone() {
        let zone: Zone = "Europe/Berlin".parse().unwrap();
        let days = |from, to| period(Some(from), Some(to), &zone, 0);
        let count = |from, to| days(from, to).map(|period| steps(&period, &zone)).map(|(step, all)| (step, all.len()));
        assert_eq!(zone.text(days("2027-01-02", "2027-01-02").unwrap().start), "2027-01-02T00:00:00.000+01:00");
        assert_eq!(count("2027-10-31", "2027-10-31"), Ok((ReportStep::Hour, 25)));
        assert_eq!(count("2027-03-01", "2027-03-31"), Ok((ReportStep::Day, 31)));
        assert_eq!(count("2026-01-01", "2026-12-31"), Ok((ReportStep::Month, 12)));
        for (from, to, field) in
            [("2026-01-01", "2027-03-01", "to"), ("2027-01-02", "2027-01-01", "to"), ("20270101", "2027-01-02", "from")]
        {
            assert_eq!(days(from, to).unwrap_err().field, field);
        }
    }
}
