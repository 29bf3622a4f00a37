//! `syndic standing-order create`: the dates of a new standing order, and whether it repeats an earlier one.

use super::Name;
use crate::back_office::calendar::{self, CalendarArguments};
use crate::back_office::similar::is_unavailable;
use crate::back_office::similar::single::{check_standing_order, is_submitted};
use crate::context::{AssetBook, GlobalArguments, amount_text, has_protocol_4, needs_protocol_4};
use crate::submission::acting::{act, parse, with_reference};
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::output;
use clap::Args;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use syndic_client::api::families::payment_order::{CONFLICT, REPEATED};
use syndic_client::api::families::standing_order::{STANDING_ORDERS, StandingOrderPage, StandingOrdersQuery};
use syndic_client::api::number::Whole;
use syndic_client::api::payment_check::{KeyStatus, KeyToCheck};
use syndic_client::api::text::{AccountText, IdText};
use syndic_client::client::Client;
use syndic_client::time_text;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::calendar::Period;
use syndic_types::families::payment_order::{self, DATES_MAX};
use syndic_types::families::standing_order::{Action, Instruction, StandingOrderId, Terms};
use syndic_types::numbers::Timestamp;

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
    /// Date or time of the first payment, such as 2027-01-31 or 2027-01-31T09:00Z [default: now]
    #[arg(long, value_name = "DATE")]
    first: Option<String>,
    /// Number of payments [default: until it is cancelled]
    #[arg(long, value_parser = clap::value_parser!(u32).range(1..))]
    count: Option<u32>,
    /// Time zone of the dates. From protocol 4, payments follow its daylight saving time
    #[arg(long, visible_alias = "time-zone", value_name = "ZONE", default_value = "UTC")]
    #[arg(allow_hyphen_values = true, value_parser = calendar::time_zone)]
    timezone: TimeZone,
    #[command(flatten)]
    business_days: CalendarArguments,
    /// Text for the payee
    #[arg(long, default_value = "", hide_default_value = true)]
    remittance: String,
    /// Create it even if a payment of the last five days has the same payee, amount and end-to-end id
    #[arg(long)]
    allow_similar: bool,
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
            utc_offset: i16::try_from(calendar::local(first, &self.timezone).offset().seconds() / 60)
                .unwrap_or_default(),
            count: self.count,
            remittance: parse("--remittance", &self.remittance)?,
        };
        let dates = dates(&terms, &self.timezone, &self.business_days, has_dates)?;
        if let Some(first) = dates.first() {
            (terms.first, terms.count) = (*first, u32::try_from(dates.len()).ok());
        }
        let differs = differences(client, &order, &terms, &dates).await?;
        if let Some(differs) = differs.as_deref().filter(|_| !signing.is_repeat())
            && !is_submitted(client, order.payer, &signing).await?
        {
            let is_live = is_live(client, &order).await?;
            if !is_live && differs.is_empty() {
                answer_ended(global, &order);
                return Ok(());
            }
            // The ledger accepts such a request, and would execute it once the live order has ended.
            if is_live && signing.for_approval.is_some() {
                return Err(exists(Exit::Usage, &order, Some(differs)));
            }
        }
        check_standing_order(client, book, &self.name.signing, (&order, &terms), self.allow_similar).await?;
        if let (None, Some(last), None) = (self.count, dates.last(), &differs) {
            let last = calendar::local(*last, &self.timezone).date();
            output::note(format_args!("note:  the standing order ends after {} payments, on {last}", dates.len()));
            output::note(
                "hint:  an order without an end needs a fixed offset, such as --timezone +01:00, and no --calendar",
            );
        }
        let instruction = if dates.is_empty() {
            Instruction { order: order.clone(), action: Action::Create(terms) }.into()
        } else {
            let dates = payment_order::Dates::try_from(dates).map_err(Failure::usage)?;
            payment_order::Instruction::CreateDated { order: order.clone(), terms, dates }.into()
        };
        match act(global, client, &signing, book, vec![instruction]).await {
            Err(failure) if failure.code.as_deref() == Some(REPEATED) => {
                answer_ended(global, &order);
                Ok(())
            }
            Err(failure) if failure.code.as_deref() == Some(EXISTS) => {
                Err(exists(failure.exit, &order, differs.as_deref()))
            }
            Err(failure) => Err(failure.hint_for(CONFLICT, CONFLICT_HINT)),
            Ok(()) => Ok(()),
        }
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
        let time = match text.parse::<Date>().ok().filter(|_| text.len() <= 10) {
            Some(day) => calendar::instant(day.into(), &self.timezone),
            None => time_text::time(text),
        };
        time.map_err(|reason| Failure::usage(format!("--first {text:?}: {reason}")))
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

/// Whether the payer has a standing order with this reference that has not ended.
async fn is_live(client: &Client, order: &StandingOrderId) -> Result<bool, Failure> {
    let query = StandingOrdersQuery { payer: AccountText(order.payer), after: None };
    let all: StandingOrderPage = client.pages(STANDING_ORDERS, &query).all().await?;
    Ok(all.standing_orders.iter().any(|live| live.reference.0 == order.reference))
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
    match client.check_keys(&[key], false).await {
        Err(error) if is_unavailable(&error) => Ok(None),
        checks => Ok(checks?.pop().filter(|check| check.status != KeyStatus::New).map(|check| check.differs)),
    }
}

/// The failure for a reference that is in use. Its hint never suggests another reference, which would pay twice.
fn exists(exit: Exit, order: &StandingOrderId, differs: Option<&[String]>) -> Failure {
    let change = format!(
        "that order goes on paying. To change it, note its next due date in `syndic standing-order list {}`, cancel it, \
         and create it again with that date as --first and only the remaining payments in --count",
        order.payer
    );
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

/// The explicit dates of a standing order; none if the ledger's own series, which has a fixed offset from UTC, serves.
fn dates(
    terms: &Terms,
    zone: &TimeZone,
    business_days: &CalendarArguments,
    has_dates: bool,
) -> Result<Vec<Timestamp>, Failure> {
    let has_calendar = business_days.calendar.is_some();
    if has_calendar && !has_dates {
        return Err(needs_protocol_4("--calendar"));
    }
    let count = terms.count.map_or(DATES_MAX, |count| count as usize);
    // Without an end, the dates must last for about ten years.
    let fits = count <= DATES_MAX && (terms.count.is_some() || terms.period != Period::Day);
    if has_calendar && !fits {
        return Err(Failure::usage(format!("a standing order with --calendar has at most {DATES_MAX} payments"))
            .hint(format!("add --count with at most {DATES_MAX}")));
    }
    let first = calendar::local(terms.first, zone).datetime();
    let dates = business_days.series((first, zone), terms.period, count.min(DATES_MAX)).map_err(|reason| {
        Failure::usage(format!("{reason}; nothing was sent"))
            .hint("lower --count, or add the missing years to the calendar")
    })?;
    let differs = (1u32..).zip(&dates).any(|(number, date)| terms.due(number) != *date);
    if has_calendar || (differs && fits && has_dates) {
        return Ok(dates);
    }
    if differs {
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
    use crate::back_office::calendar::{Calendar, Roll};
    use syndic_types::numbers::Amount;

    /// The number of explicit dates of an order that starts on 1 July 2027.
    fn check(zone: &str, period: Period, count: Option<u32>, calendar: Option<&str>, has_dates: bool) -> Option<usize> {
        let zone = calendar::time_zone(zone).unwrap();
        let first = calendar::instant("2027-07-01T00:00".parse().unwrap(), &zone).unwrap();
        let terms = Terms {
            payee: "CD23-2002".parse().unwrap(),
            asset: "EUR".parse().unwrap(),
            amount: Amount::new(1),
            first,
            period,
            utc_offset: i16::try_from(calendar::local(first, &zone).offset().seconds() / 60).unwrap(),
            count,
            remittance: Default::default(),
        };
        let calendar = calendar.map(|name| Calendar::named(name).unwrap());
        dates(&terms, &zone, &CalendarArguments { calendar, roll: Roll::Following }, has_dates)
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
