//! The rows of a payment file that are not paid now: when each is due, and whether it waits for approval.

use super::{PayFile, Purpose};
use crate::calendar::{self, CalendarArguments, local_text};
use crate::clock::now;
use crate::failure::Failure;
use crate::failure::needs_protocol_4;
use crate::feedback;
use crate::pay_file::columns::Fault;
use crate::pay_file::input::Input;
use crate::pay_file::orders::{Execution, Order};
use crate::pay_file::outcome::Outcome;
use crate::pay_file::sending::Placed;
use jiff::civil::{Date, DateTime};
use jiff::tz::TimeZone;
use std::collections::BTreeMap;
use syndic_types::families::payout::Mode;
use syndic_types::instruction::PaymentId;
use syndic_types::numbers::Timestamp;

/// The first protocol version with stored files.
const STORED_FILES_SINCE: u32 = 4;
/// The first with stored files of direct debits.
const STORED_DEBITS_SINCE: u32 = 6;
/// How many dates a dry run lists.
const DATES_SHOWN: usize = 20;

/// The settings for approval and for future dates.
#[derive(Debug)]
pub struct StoredArguments {
    pub for_approval: bool,
    pub schedule: bool,
    pub replace: Vec<PaymentId>,
    pub date: Option<Execution>,
    pub timezone: Option<TimeZone>,
    pub business_days: CalendarArguments,
}

/// Reads an execution date or time.
pub fn execution(text: &str) -> Result<Execution, &'static str> {
    // A date and a local time would ignore whatever follows them.
    let read = match text.parse() {
        Ok(time) => Some(Execution::Instant(time)),
        Err(_) if text.len() <= 10 => text.parse().ok().map(Execution::Date),
        Err(_) if text.contains('[') => None,
        Err(_) => text.parse().ok().map(Execution::Local),
    };
    read.ok_or("expected a date or a time, such as 2027-01-29, 2027-01-29T09:00 or 2027-01-29T09:00+01:00")
}

/// When the rows of a file are paid.
#[derive(Debug)]
pub(super) struct Timing {
    /// The time of each order that is due later, by its place.
    pub(super) later: BTreeMap<usize, Timestamp>,
    pub(super) zone: TimeZone,
    pub(super) is_for_approval: bool,
    is_scheduled: bool,
    pub(super) mode: Mode,
    /// The waiting files that this one replaces.
    pub(super) replaced: Vec<PaymentId>,
    /// The waiting files that still pay their lines which this one lacks, because the clerk has said so.
    pub(super) kept: Vec<PaymentId>,
    /// The rows that are due later although the command does not schedule, and its refusal of them.
    too_early: Option<(Vec<usize>, Failure)>,
}

impl Timing {
    /// Refuses rows that are due later, unless they are paid already.
    pub(super) fn check_dates(&self, outcomes: &BTreeMap<usize, Outcome>) -> Result<(), Failure> {
        let is_unpaid = |place: &usize| outcomes.get(place).and_then(Outcome::paid).is_none();
        let refused = self.too_early.as_ref().filter(|(places, _)| places.iter().any(is_unpaid));
        refused.map_or(Ok(()), |(_, failure)| Err(failure.clone()))
    }

    fn local_day(&self, execution: Execution) -> Date {
        if let Execution::Instant(time) = execution { self.zone.to_datetime(time).date() } else { execution.day() }
    }

    /// Whether the command looks for stored files, and may store rows.
    pub(super) const fn stores_any(&self) -> bool {
        self.is_for_approval || self.is_scheduled
    }

    /// Whether the command itself pays the order at this place.
    fn is_due_now(&self, place: usize) -> bool {
        !self.is_for_approval && !self.is_later(place)
    }

    /// Those of some orders.
    pub(super) fn due_now<'a>(&self, orders: &[Placed<'a>]) -> Vec<Placed<'a>> {
        orders.iter().copied().filter(|(place, _)| self.is_due_now(*place)).collect()
    }

    /// The orders that are stored instead, each with the time from which it can be paid.
    pub(super) fn stored<'a>(&self, orders: &[Placed<'a>]) -> Vec<(usize, &'a Order, Timestamp)> {
        let now = now();
        let waiting = orders.iter().filter(|(place, _)| !self.is_due_now(*place));
        waiting.map(|&(place, order)| (place, order, self.later.get(&place).copied().unwrap_or(now))).collect()
    }

    /// Whether the order at this place waits for its date.
    pub(super) fn is_later(&self, place: usize) -> bool {
        self.later.contains_key(&place)
    }

    /// Says which rows would not be paid now.
    pub(super) fn note_dry_run(&self) {
        let mut counts: BTreeMap<Timestamp, usize> = BTreeMap::new();
        self.later.values().for_each(|due| *counts.entry(*due).or_default() += 1);
        for (due, count) in counts.iter().take(DATES_SHOWN) {
            feedback::note(format_args!("note:  {count} orders would wait until {}", local_text(*due, &self.zone)));
        }
        if counts.len() > DATES_SHOWN {
            feedback::note(format_args!("and {} more dates", counts.len() - DATES_SHOWN));
        }
        if self.is_for_approval {
            feedback::note("note:  no order would be paid before the payer's keys have approved it");
        }
    }
}

/// The execution dates of a file.
#[derive(Debug, Default)]
struct Dates {
    later: BTreeMap<usize, Timestamp>,
    warnings: Vec<String>,
}

impl StoredArguments {
    /// The date that a declared row states, with the offset at which that day begins.
    pub(super) fn date_of(&self, order: &Order, timing: &Timing) -> Option<String> {
        let declared = order.declared.as_ref()?;
        let execution = || order.execution.or(self.date).filter(|_| declared.invoice().is_none());
        let day = declared.paid.date.or_else(|| Some(timing.local_day(execution()?)))?;
        let start = local_text(calendar::instant(day.into(), &timing.zone).ok()?, &timing.zone);
        let offset = start.get("2027-01-25T00:00:00".len()..).filter(|offset| offset.len() == "+01:00".len())?;
        Some(format!("{day}{offset}"))
    }

    /// The start of the business day that is stated for an order.
    pub(super) fn day_of(&self, order: &Order, timing: &Timing) -> Option<Timestamp> {
        let day = timing.local_day(self.date.or(order.execution)?);
        calendar::instant(self.business_days.adjust(day).unwrap_or(day).into(), &timing.zone).ok()
    }

    /// When a requested date or time is, on a business day.
    fn due(&self, requested: Execution, zone: &TimeZone, now: Timestamp) -> Result<Timestamp, String> {
        let (local, exact): (DateTime, Option<Timestamp>) = match requested {
            Execution::Date(day) => (day.into(), None),
            Execution::Local(time) => (time, None),
            Execution::Instant(time) => (zone.to_datetime(time), Some(calendar::ledger_time(time))),
        };
        let today = calendar::local(now, zone).date();
        let day = match self.business_days.adjust(local.date()) {
            // A calendar need not cover the past.
            Err(_) if local.date() < today => local.date(),
            adjusted => adjusted?,
        };
        if day < today {
            // A late row is paid now, but not on a closed day.
            let open =
                CalendarArguments { roll: calendar::Roll::Following, ..self.business_days.clone() }.adjust(today)?;
            if open > today {
                return calendar::instant(open.into(), zone);
            }
        }
        match exact.filter(|_| day == local.date()) {
            Some(time) => Ok(time),
            None => calendar::instant(day.to_datetime(local.time()), zone),
        }
    }

    fn dates(&self, orders: &[Order], zone: &TimeZone, now: Timestamp) -> Result<Dates, Fault> {
        let today = calendar::local(now, zone).date();
        let by_default = self.business_days.calendar.as_ref().map(|_| Execution::Date(today));
        let mut dates = Dates::default();
        let mut earliest = now;
        let mut previous: Option<(Execution, Timestamp)> = None;
        for (place, order) in orders.iter().enumerate() {
            let Some(requested) = self.date.or(order.execution).or(by_default) else { continue };
            let due = match previous {
                Some((same, due)) if same == requested => due,
                _ => self.due(requested, zone, now).map_err(|reason| Fault::on_line(order.line, "", reason))?,
            };
            previous = Some((requested, due));
            earliest = earliest.min(due);
            dates.later.extend((due > now).then_some((place, due)));
        }
        calendar::note_zone(zone, dates.later.values().copied().chain(previous.map(|(_, due)| due)));
        let passed = calendar::local(earliest, zone).date();
        if passed < today {
            let when = if self.for_approval { "on approval" } else { "now" };
            dates
                .warnings
                .push(format!("the file requests execution on {passed}, which has passed: it is executed {when}"));
        }
        let is_replaced = |order: &&Order| self.date.zip(order.execution).is_some_and(|(given, own)| given != own);
        let replaced = orders.iter().filter(is_replaced).count();
        dates
            .warnings
            .extend((replaced > 0).then(|| format!("--date replaces the execution date of {replaced} orders")));
        Ok(dates)
    }
}

impl PayFile {
    /// Decides when each order is paid. Refuses a later date, unless the command says what to do about it.
    pub(super) fn timing(
        &self,
        input: &Input<'_>,
        orders: &[Order],
        purpose: Purpose,
        protocol: u32,
        warnings: &mut Vec<String>,
    ) -> Result<Timing, Failure> {
        let options = &self.stored;
        let can_store = protocol >= if purpose == Purpose::Pay { STORED_FILES_SINCE } else { STORED_DEBITS_SINCE };
        // The approvers of a declared source see the date, so it needs no further option.
        let is_declared = orders.iter().any(|order| order.declared.is_some());
        let is_scheduled = options.schedule || (options.for_approval && is_declared && !self.early);
        if (options.for_approval || options.schedule) && !can_store {
            let option = if options.for_approval { "--for-approval" } else { "--schedule" };
            return Err(match purpose {
                Purpose::Pay => needs_protocol_4(option).hint("the consortium has to activate protocol 4 first"),
                Purpose::Collect(_) => Failure::usage(format!(
                    "{option} needs protocol {STORED_DEBITS_SINCE} for direct debits, but protocol {protocol} is in force"
                ))
                .hint("run the command on the collection date"),
            });
        }
        let zone = options.timezone.clone().unwrap_or_else(TimeZone::system);
        let Dates { mut later, warnings: mut found } = options.dates(orders, &zone, now()).map_err(|fault| {
            let failure = self.input.fault(format!("{}; nothing was paid", input.describe(&fault)));
            failure.hint("correct the date, or add its year to the calendar")
        })?;
        let mut too_early = None;
        if let Some((place, due)) = later.first_key_value().filter(|_| !is_scheduled && !self.early) {
            let line = orders.get(*place).map_or(0, |order| order.line);
            let due = local_text(*due, &zone);
            let reason = format!("{}: the file requests execution on {due}", input.place(line));
            if !self.dry_run {
                let hint = match can_store {
                    true => "add --schedule to have each row paid on its date, or --early to pay all rows now",
                    false => "run the command on that day, or add --early to execute it now",
                };
                let failure = self.input.fault(format!("{reason}; nothing was paid"));
                too_early =
                    Some((later.keys().copied().collect(), failure.hint(hint).code("execution_date_in_future")));
            } else {
                let options = if can_store { "--schedule or --early" } else { "--early" };
                found.push(format!("{reason}, so it is refused before that day without {options}"));
            }
        }
        if !is_scheduled {
            later.clear();
        } else if options.schedule && options.date.is_none() && orders.iter().all(|order| order.execution.is_none()) {
            if (is_declared || purpose != Purpose::Pay)
                && !orders.is_empty()
                && options.business_days.calendar.is_none()
            {
                let failure = self.input.fault("--schedule needs a date, but no row has one; nothing was paid");
                return Err(failure.hint("add --date, or name the column of dates under [execution] in the layout"));
            }
            feedback::note("note:  no row has an execution date, so --schedule delays nothing; --date gives one");
        }
        let has_one_date = later.len() == orders.len() && later.values().min() == later.values().max();
        if self.all_or_nothing && !later.is_empty() && !has_one_date {
            return Err(self.input.fault("--all-or-nothing needs a file with one execution date; nothing was paid"));
        }
        found.iter().for_each(|warning| feedback::note(format_args!("warning: {warning}")));
        warnings.append(&mut found);
        let mode = match purpose {
            Purpose::Collect(_) => Mode::Collect,
            Purpose::Pay if self.all_or_nothing => Mode::AllOrNothing,
            Purpose::Pay => Mode::LineByLine,
        };
        Ok(Timing {
            later,
            zone,
            is_for_approval: options.for_approval,
            is_scheduled,
            mode,
            replaced: options.replace.clone(),
            kept: Vec::new(),
            too_early,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::calendar::{Calendar, Roll};

    /// When a request is due in Berlin, on Friday 1 January 2027 at noon.
    fn check(requested: &str, calendar: Option<&str>) -> String {
        let zone = calendar::time_zone("Europe/Berlin").unwrap();
        let business_days =
            CalendarArguments { calendar: calendar.map(|name| Calendar::named(name).unwrap()), roll: Roll::Following };
        let options = StoredArguments {
            for_approval: false,
            schedule: true,
            replace: Vec::new(),
            date: None,
            timezone: None,
            business_days,
        };
        let order = Order {
            line: 2,
            id: "1".parse().unwrap(),
            payer: "AB11-1001".parse().unwrap(),
            payee: "CD23-2002".parse().unwrap(),
            asset: "EUR".parse().unwrap(),
            amount: syndic_types::numbers::Amount::new(1),
            remittance: None,
            end_to_end_id: None,
            debit: None,
            execution: execution(requested).ok(),
            payee_name: None,
            routed: None,
            declared: None,
        };
        let now = calendar::instant("2027-01-01T12:00".parse().unwrap(), &zone).unwrap();
        let Dates { later, warnings } = options.dates(&[order], &zone, now).unwrap();
        let due = later.get(&0).map_or_else(|| "now".to_owned(), |due| local_text(*due, &zone));
        if warnings.is_empty() { due } else { format!("{due}, with a warning") }
    }

    #[test]
    fn an_order_for_tonight_or_for_a_later_day_is_not_due_now() {
        for (requested, expected) in [
            ("", "now"),
            ("2027-01-01", "now"),
            ("2027-01-01T11:59", "now"),
            ("2026-12-31", "now, with a warning"),
            ("2027-01-01T11:30:00Z", "2027-01-01T12:30:00+01:00"),
            ("2027-01-01T23:59:59", "2027-01-01T23:59:59+01:00"),
            ("2027-03-01", "2027-03-01T00:00:00+01:00"),
            ("2027-07-01", "2027-07-01T00:00:00+02:00"),
        ] {
            assert_eq!(check(requested, None), expected, "{requested}");
        }
    }

    #[test]
    fn on_a_holiday_even_an_order_without_a_date_waits_for_a_business_day() {
        assert_eq!(check("", Some("TARGET")), "2027-01-04T00:00:00+01:00");
        assert_eq!(check("2027-01-02T08:00:00Z", Some("TARGET")), "2027-01-04T09:00:00+01:00");
        assert_eq!(check("", Some("weekdays")), "now");
        assert_eq!(check("2026-12-31", Some("TARGET")), "2027-01-04T00:00:00+01:00");
        assert_eq!(check("2026-12-31", Some("weekdays")), "now, with a warning");
    }

    #[test]
    fn a_date_option_that_cannot_be_honoured_is_refused() {
        for text in ["29.01.2027", "2027-02-30", "tomorrow", "2027-01-29T09:00[Asia/Tokyo]"] {
            assert!(execution(text).is_err(), "{text}");
        }
    }
}
