//! `syndic standing-order create`: the dates of a new standing order, and whether it repeats an earlier one.

use super::Name;
use crate::context::{GlobalArguments, amount_text, has_protocol_4};
use crate::options::{CalendarOptions, Parsed};
use crate::submission::acting::{act, with_reference};
use crate::submission::similar::is_submitted;
use crate::terminal::output;
use clap::Args;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::calendar::{self, CalendarArguments};
use syndic_back_office::failure::needs_protocol_4;
use syndic_back_office::failure::parse;
use syndic_back_office::failure::{Exit, Failure};
use syndic_client::api::families::payment_order::{CONFLICT, REPEATED};
use syndic_client::api::families::standing_order::{
    STANDING_ORDERS, StandingOrder, StandingOrderPage, StandingOrdersQuery,
};
use syndic_client::api::number::Whole;
use syndic_client::api::payment_check::KeyToCheck;
use syndic_client::api::text::{AccountText, IdText};
use syndic_client::client::Client;
use syndic_client::tasks::keys;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::calendar::{DAY, Period};
use syndic_types::families::payment_order::{self, DATES_MAX};
use syndic_types::families::standing_order::{Action, Instruction, StandingOrderId, Terms};
use syndic_types::numbers::Timestamp;

/// How many of the next dates a changed order shows.
const DATES_SHOWN: u32 = 3;
const EXISTS: &str = "standing_order_exists";
const CONFLICT_HINT: &str =
    "the earlier order's payments stand; only if these are further payments, choose a --first date after its last one";

#[derive(Debug, Args)]
pub(crate) struct Create {
    #[command(flatten)]
    name: Name,
    /// Amount of each payment, such as 900.00
    #[arg(allow_negative_numbers = true, value_parser = amount_text)]
    amount: String,
    /// Asset code
    asset: AssetCode,
    /// Payee's account
    #[arg(long, value_name = "ACCOUNT")]
    to: AccountId,
    /// Interval: day, week, fortnight, month, quarter, half-year or year
    #[arg(long, value_name = "PERIOD", default_value = "month")]
    every: Period,
    /// Date or time of the first payment, such as 2027-01-31, 2027-01-31T09:00 or 2027-01-31T09:00Z [default: now]
    #[arg(long, value_name = "DATE")]
    first: Option<String>,
    /// Number of payments [default: until it is cancelled]
    #[arg(long, value_parser = clap::value_parser!(u32).range(1..))]
    count: Option<u32>,
    /// Leave out the payment of this day, which still counts towards --count; repeat for several
    #[arg(long, value_name = "DATE", value_parser = calendar::date)]
    skip: Vec<Date>,
    /// Replace the live order with this reference from its next payment on. Repeat all the options that set its
    /// dates. Needs protocol 4
    #[arg(long, requires = "first")]
    replace: bool,
    /// With --replace, give the order other dates: --first is its next payment, and --count the number that remain
    #[arg(long, requires = "replace")]
    reschedule: bool,
    /// Time zone of the dates. From protocol 4, payments follow its daylight saving time
    #[arg(long, visible_alias = "time-zone", value_name = "ZONE", default_value = "UTC")]
    #[arg(env = calendar::ZONE_VARIABLE, allow_hyphen_values = true, value_parser = calendar::time_zone)]
    timezone: TimeZone,
    #[command(flatten)]
    business_days: Parsed<CalendarOptions>,
    /// Text for the payee; --replace keeps the old one by default
    #[arg(long)]
    remittance: Option<String>,
}

impl Create {
    pub(super) async fn run(&self, global: &GlobalArguments, client: &Client, book: &AssetBook) -> Result<(), Failure> {
        let (order, has_dates) = (self.name.id()?, has_protocol_4(client).await?);
        let signing = with_reference(client, &self.name.signing).await?;
        let first = self.first(signing.begun())?;
        let mut terms = Terms {
            payee: self.to,
            asset: self.asset,
            amount: book.amount(&self.amount, self.asset.as_str())?,
            first,
            period: self.every,
            utc_offset: offset(first, &self.timezone),
            count: self.count,
            remittance: parse("--remittance", self.remittance.as_deref().unwrap_or_default())?,
        };
        let mut omitted = Omitted { before: None, days: &self.skip };
        if let Some(live) = self.replaced(client, &order, has_dates).await? {
            if self.remittance.is_none() {
                terms.remittance = Terms::from(&live.terms).remittance;
            }
            if !self.reschedule {
                self.check_same_dates(client, &order, &live, first, signing.begun()).await?;
                omitted.before = Some(calendar::local(Timestamp::new(live.next_due.0), &self.timezone).date());
            }
        }
        let dates = dates(&mut terms, &self.timezone, &self.business_days, omitted, has_dates)?;
        if let Some(first) = dates.first() {
            (terms.first, terms.count) = (*first, u32::try_from(dates.len()).ok());
        }
        let differs = if self.replace { None } else { differences(client, &order, &terms, &dates).await? };
        if let Some(differs) = differs.as_deref().filter(|_| !signing.is_repeat())
            && !is_submitted(client, order.payer, &signing).await?
        {
            let is_live = live_order(client, &order).await?.is_some();
            if !is_live && differs.is_empty() {
                answer_ended(global, &order);
                return Ok(());
            }
            // The ledger accepts such a request, and would execute it once the live order has ended.
            if is_live && signing.for_approval.is_some() {
                return Err(exists(Exit::Usage, &order, Some(differs), has_dates));
            }
        }
        // The ledger pays no date twice under a reference that is in use.
        let signing = signing.unchecked_if(self.replace || differs.is_some());
        if let (None, Some(last), None) = (self.count, dates.last(), &differs) {
            let last = calendar::local(*last, &self.timezone).date();
            output::note(format_args!("note:  the standing order ends after {} payments, on {last}", dates.len()));
            output::note(
                "hint:  an order without an end needs a fixed offset, such as --timezone +01:00, and regular dates",
            );
        }
        calendar::note_zone(&self.timezone, dates.iter().copied().chain([terms.first]));
        if self.replace || !self.skip.is_empty() {
            let due = |number| calendar::local_text(payment_order::due(&terms, &dates, number), &self.timezone);
            let next: Vec<String> = (1..=terms.count.unwrap_or(DATES_SHOWN).min(DATES_SHOWN)).map(due).collect();
            output::note(format_args!("note:  the next payments are due at {}", next.join(", ")));
        }
        let instruction = if dates.is_empty() {
            Instruction { order: order.clone(), action: Action::Create(terms) }.into()
        } else {
            let dates = payment_order::Dates::try_from(dates).map_err(Failure::usage)?;
            payment_order::Instruction::CreateDated { order: order.clone(), terms, dates }.into()
        };
        let cancel = Instruction { order: order.clone(), action: Action::Cancel };
        let instructions = if self.replace { vec![cancel.into(), instruction] } else { vec![instruction] };
        match act(global, client, &signing, book, instructions).await {
            Err(failure) if self.replace && matches!(failure.code.as_deref(), Some(REPEATED | CONFLICT)) => {
                Err(failure.hint(if self.reschedule {
                    "the order is unchanged: choose a --first date after its last payment"
                } else {
                    "the order made a payment meanwhile, and is unchanged: run the command again"
                }))
            }
            Err(failure) if failure.code.as_deref() == Some(REPEATED) => {
                answer_ended(global, &order);
                Ok(())
            }
            Err(failure) if failure.code.as_deref() == Some(EXISTS) => {
                Err(exists(failure.exit, &order, differs.as_deref(), has_dates))
            }
            Err(failure) => Err(failure.hint_for(CONFLICT, CONFLICT_HINT)),
            Ok(()) => Ok(()),
        }
    }

    /// With `--replace`, the live order.
    async fn replaced(
        &self,
        client: &Client,
        order: &StandingOrderId,
        has_dates: bool,
    ) -> Result<Option<StandingOrder>, Failure> {
        if !self.replace {
            return Ok(None);
        }
        // Earlier protocols would pay a date again if the old order paid it just before its replacement.
        if !has_dates {
            return Err(needs_protocol_4("--replace"));
        }
        let live = live_order(client, order).await?.ok_or_else(|| {
            Failure::usage(format!("{} has no live standing order {}; nothing was sent", order.payer, order.reference))
                .hint(format!("`syndic standing-order list {}` shows the references", order.payer))
        })?;
        Ok(Some(live))
    }

    /// Stops unless the options give the live order's dates, apart from further skipped ones at the end of `--skip`.
    async fn check_same_dates(
        &self,
        client: &Client,
        order: &StandingOrderId,
        live: &StandingOrder,
        first: Timestamp,
        now: Timestamp,
    ) -> Result<(), Failure> {
        let (old, zone, next) = (Terms::from(&live.terms), &self.timezone, Timestamp::new(live.next_due.0));
        let day = |time: Timestamp| calendar::local(time, zone).date();
        // A node compares explicit dates, but does not list them.
        let is_regular = differences(client, order, &old, &[]).await? == Some(Vec::new());
        let (start, today) = (day(if is_regular { next } else { old.first }), day(now));
        let old_zone =
            TimeZone::fixed(jiff::tz::Offset::from_seconds(i32::from(old.utc_offset) * 60).map_err(Failure::usage)?);
        let numbers = (live.next_sequence..=old.count.unwrap_or(u32::MAX)).take(DATES_MAX);
        let old_days: Vec<Date> = numbers.map(|number| calendar::local(old.due(number), &old_zone).date()).collect();
        let is_same_zone = [first, old.first].iter().any(|time| offset(*time, zone) == old.utc_offset);
        let (anchor, count) =
            (calendar::local(first, zone).datetime(), self.count.map_or(usize::MAX, |count| count as usize));
        for skipped in (0..=self.skip.len()).filter_map(|length| self.skip.get(..length)) {
            let is_kept = |own: Date| (own >= start || own > today) && !skipped.contains(&own);
            let dates =
                self.business_days.series((anchor, zone), self.every, count, is_kept).map_err(Failure::usage)?;
            let is_same = if is_regular {
                is_same_zone && dates.iter().copied().map(day).eq(old_days.iter().copied())
            } else {
                differences(client, order, &old, &dates).await? == Some(Vec::new())
            };
            if is_same {
                return Ok(());
            }
        }
        let left = old.count.map_or_else(
            || "no end".to_owned(),
            |count| format!("{} payment(s) left", count.saturating_sub(live.next_sequence) + 1),
        );
        let change = if is_same_zone { "dates" } else { "time zone" };
        let irregular = if is_regular { "" } else { ", with skipped or moved dates" };
        Err(Failure::usage(format!(
            "this would change the {change} of standing order {}, which pays next at {} and has {left}{irregular}; nothing was sent",
            order.reference,
            calendar::local_text(next, &old_zone)
        ))
        .hint(
            "to keep its dates, repeat its --first, --every, --count, --timezone, --calendar, --roll and --skip, with any new \
             --skip last. To change them, add --reschedule, with the next payment as --first and those that remain as --count",
        ))
    }

    /// When the first payment is requested for.
    fn first(&self, now: Timestamp) -> Result<Timestamp, Failure> {
        let Some(text) = &self.first else {
            if self.name.signing.for_approval.is_some() {
                return Err(Failure::usage("a standing order that waits for approval cannot start now")
                    .hint("add --first DATE, with a date by which it will be approved"));
            }
            return Ok(now);
        };
        calendar::moment(text, &self.timezone).map_err(|reason| Failure::usage(format!("--first {text:?}: {reason}")))
    }
}

/// Says that an order with these terms has made its payments.
fn answer_ended(global: &GlobalArguments, order: &StandingOrderId) {
    let object = serde_json::json!({
        "code": REPEATED,
        "payer": AccountText(order.payer),
        "reference": order.reference.as_str(),
        "has_ended": true,
    });
    global.answer_done(&object, || {
        format!(
            "already paid, not set up again: standing order {} of {} ran with these terms, and has ended",
            order.reference, order.payer
        )
    });
}

/// The order with this reference, unless it has ended.
async fn live_order(client: &Client, order: &StandingOrderId) -> Result<Option<StandingOrder>, Failure> {
    let query = StandingOrdersQuery { payer: AccountText(order.payer), after: None };
    let all: StandingOrderPage = client.pages(STANDING_ORDERS, &query).all().await?;
    Ok(all.standing_orders.into_iter().find(|live| live.reference.0 == order.reference))
}

/// How these terms differ from those of the order that has, or had, the reference. None if there is no such order, or
/// the node cannot compare them.
async fn differences(
    client: &Client,
    order: &StandingOrderId,
    terms: &Terms,
    dates: &[Timestamp],
) -> Result<Option<Vec<String>>, Failure> {
    let key = KeyToCheck::StandingOrder {
        payer: AccountText(order.payer),
        reference: IdText(order.reference.clone()),
        terms: terms.into(),
        dates: (!dates.is_empty()).then(|| dates.iter().map(|date| Whole(date.get())).collect()),
    };
    Ok(keys::used(client, key).await?.map(|check| check.differs))
}

/// The failure for a reference that is in use. Its hint never suggests another reference, which would pay twice.
fn exists(exit: Exit, order: &StandingOrderId, differs: Option<&[String]>, can_replace: bool) -> Failure {
    let how = if can_replace {
        "add --replace, and repeat the options that set its dates: dates that have passed are not paid again"
    } else {
        "cancel it, and create it with its next due date as --first and the remaining payments in --count. That date sets the \
         day of all later payments, so choose a month that has the order's day"
    };
    let change = format!("that order goes on paying. To change it, {how}");
    let (terms, hint) = match differs {
        Some([]) => ("the same terms".to_owned(), "nothing is left to do: that order makes these payments".to_owned()),
        Some(fields) => (format!("other terms ({})", fields.join(", ")), change),
        None => ("terms that the node could not compare".to_owned(), change),
    };
    let (payer, reference) = (order.payer, order.reference.as_str());
    Failure::new(
        exit,
        format!("{payer} already has the standing order {reference:?}, with {terms}; nothing was set up"),
    )
    .hint(hint)
    .code(EXISTS)
}

/// The dates of a series that are not paid.
#[derive(Clone, Copy, Default)]
struct Omitted<'a> {
    /// Earlier ones belong to the order that is replaced.
    before: Option<Date>,
    days: &'a [Date],
}

fn offset(time: Timestamp, zone: &TimeZone) -> i16 {
    i16::try_from(calendar::local(time, zone).offset().seconds() / 60).unwrap_or_default()
}

/// The explicit dates of a standing order; none if the ledger's own series, which has a fixed offset from UTC, serves. The terms
/// lose the omitted dates.
fn dates(
    terms: &mut Terms,
    zone: &TimeZone,
    business_days: &CalendarArguments,
    omitted: Omitted<'_>,
    has_dates: bool,
) -> Result<Vec<Timestamp>, Failure> {
    let (first, mut dropped) = (calendar::local(terms.first, zone).datetime(), Vec::new());
    let is_kept = |day: Date| {
        let is_omitted = Some(day) < omitted.before || omitted.days.contains(&day);
        dropped.extend(is_omitted.then_some(day));
        !is_omitted
    };
    let count = terms.count.map_or(usize::MAX, |count| count as usize);
    let dates = business_days.series((first, zone), terms.period, count, is_kept).map_err(|reason| {
        Failure::usage(format!("{reason}; nothing was sent"))
            .hint("lower --count, or add the missing years to the calendar")
    })?;
    if let Some(day) = omitted.days.iter().find(|day| !dropped.contains(*day)) {
        return Err(Failure::usage(format!("--skip {day}: the order has no payment on that day; nothing was sent"))
            .hint("give the day on which the payment would be made, after any move to a business day"));
    }
    if !dropped.is_empty() {
        terms.first = *dates.first().ok_or_else(|| {
            Failure::usage("the order would have no payment left; nothing was sent")
                .hint("--count includes past and skipped dates; to end an order, use `syndic standing-order cancel`")
        })?;
        terms.utc_offset = offset(terms.first, zone);
        terms.count = terms.count.and_then(|_| u32::try_from(count - dropped.len()).ok());
    }
    let shifts = (1u32..).zip(&dates).map(|(number, date)| terms.due(number).get().abs_diff(date.get()));
    let shift = shifts.max().unwrap_or(0);
    let cause = match business_days.calendar {
        Some(_) => Some("--calendar"),
        // More than daylight saving time explains.
        None => (shift > DAY / 2).then_some("a skipped date or a start in a shorter month"),
    };
    // Without an end, the dates must last for about ten years.
    let fits = terms.count.map_or(terms.period != Period::Day, |count| count as usize <= DATES_MAX);
    match cause {
        Some(cause) if !has_dates => return Err(needs_protocol_4(cause)),
        Some(cause) if !fits => {
            return Err(Failure::usage(format!("a standing order with {cause} has at most {DATES_MAX} payments"))
                .hint(format!("add --count with at most {DATES_MAX} remaining payments")));
        }
        _ => {}
    }
    if cause.is_some() || (shift > 0 && fits && has_dates) {
        return Ok(dates);
    }
    if shift > 0 {
        output::note(format_args!(
            "warning: every payment keeps the first one's offset from UTC, so it moves by an hour, perhaps to another day, when \
             daylight saving time begins or ends. Following the time zone needs protocol 4 and a --count of at most {DATES_MAX}"
        ));
    }
    Ok(Vec::new())
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_back_office::calendar::{Calendar, Roll};
    use syndic_types::numbers::Amount;

    /// The number of explicit dates of an order that starts on 1 July 2027.
    fn check(zone: &str, period: Period, count: Option<u32>, calendar: Option<&str>, has_dates: bool) -> Option<usize> {
        let zone = calendar::time_zone(zone).unwrap();
        let first = calendar::instant("2027-07-01T00:00".parse().unwrap(), &zone).unwrap();
        let mut terms = Terms {
            payee: "CD23-2002".parse().unwrap(),
            asset: "EUR".parse().unwrap(),
            amount: Amount::new(1),
            first,
            period,
            utc_offset: offset(first, &zone),
            count,
            remittance: Default::default(),
        };
        let calendar = calendar.map(|name| Calendar::named(name).unwrap());
        dates(&mut terms, &zone, &CalendarArguments { calendar, roll: Roll::Following }, Omitted::default(), has_dates)
            .ok()
            .map(|all| all.len())
    }

    #[test]
    fn only_daylight_saving_time_or_a_calendar_needs_explicit_dates() {
        assert_eq!(check("UTC", Period::Month, None, None, true), Some(0));
        assert_eq!(check("Asia/Shanghai", Period::Year, None, None, true), Some(0));
        assert_eq!(check("Europe/Berlin", Period::Month, Some(3), None, true), Some(0));
        assert_eq!(check("Europe/Berlin", Period::Month, Some(12), None, true), Some(12));
        assert_eq!(check("Europe/Berlin", Period::Month, None, None, true), Some(DATES_MAX));
        assert_eq!(check("UTC", Period::Month, Some(12), Some("TARGET"), true), Some(12));
    }

    #[test]
    fn an_order_that_cannot_have_dates_keeps_its_offset_and_refuses_a_calendar() {
        for (period, count, has_dates) in
            [(Period::Month, None, false), (Period::Day, None, true), (Period::Week, Some(521), true)]
        {
            assert_eq!(check("Europe/Berlin", period, count, None, has_dates), Some(0));
            assert_eq!(check("Europe/Berlin", period, count, Some("weekdays"), has_dates), None);
        }
    }
}
