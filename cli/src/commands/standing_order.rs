//! `syndic standing-order`: payments that the nodes make by themselves on their dates.

use super::account::consents::note_suspended;
use crate::back_office::bookings::Zone;
use crate::context::{AssetBook, GlobalArguments, amount_text};
use crate::submission::acting::{SigningArguments, act, parse, with_reference};
use crate::terminal::failure::Failure;
use crate::terminal::showing::{table, text};
use clap::{Args, Subcommand};
use syndic_client::api::families::authority::ConsentKind;
use syndic_client::api::families::standing_order::{STANDING_ORDERS, StandingOrderPage, StandingOrdersQuery};
use syndic_client::api::text::AccountText;
use syndic_client::client::Client;
use syndic_client::time_text::{self, utc};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::calendar::Period;
use syndic_types::families::standing_order::{Action, Instruction, StandingOrderId, Terms};
use syndic_types::numbers::Timestamp;

/// The commands.
#[derive(Debug, Subcommand)]
pub(crate) enum StandingOrderCommand {
    /// Set up a standing order; the payer signs
    Create(Box<Create>),
    /// End a standing order; the payer signs
    Cancel(Box<Name>),
    /// Confirm a suspended standing order, without making up for missed dates; the payer signs. Needs protocol 4
    Resume(Box<Name>),
    /// List an account's standing orders
    List {
        /// Payer's account
        account: AccountId,
    },
}

#[derive(Debug, Args)]
pub(crate) struct Name {
    /// The payer's reference for the standing order, which each payment carries as its end-to-end id
    name: String,
    /// Payer's account
    #[arg(long, value_name = "ACCOUNT")]
    from: AccountId,
    #[command(flatten)]
    signing: SigningArguments,
}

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
    /// Time zone of the dates. Its offset at the first payment holds for all, without daylight saving time
    #[arg(long, value_name = "ZONE", default_value = "UTC", allow_hyphen_values = true)]
    timezone: Zone,
    /// Text for the payee
    #[arg(long, default_value = "", hide_default_value = true)]
    remittance: String,
}

/// The start of a day in a time zone, or a time with its offset.
pub(super) fn moment(option: &str, text: &str, zone: &Zone) -> Result<Timestamp, Failure> {
    match text.parse().ok().filter(|_| text.len() <= 10) {
        Some(day) => Ok(Timestamp::new(zone.start(day).0)),
        None => time_text::time(text).map_err(|reason| Failure::usage(format!("{option} {text:?}: {reason}"))),
    }
}

pub(crate) async fn run(global: &GlobalArguments, command: &StandingOrderCommand) -> Result<(), Failure> {
    let client = global.client()?;
    let book = AssetBook::load(&client).await?;
    let (name, signing, action) = match command {
        StandingOrderCommand::List { account } => return list(global, &client, &book, *account).await,
        StandingOrderCommand::Cancel(name) => (&**name, name.signing.clone(), Action::Cancel),
        StandingOrderCommand::Resume(name) => (&**name, name.signing.clone(), Action::Resume),
        StandingOrderCommand::Create(create) => {
            let signing = with_reference(&create.name.signing)?;
            let first = create
                .first
                .as_deref()
                .map_or_else(|| Ok(signing.begun()), |text| moment("--first", text, &create.timezone))?;
            let terms = Terms {
                payee: create.to,
                asset: create.asset,
                amount: book.amount(&create.amount, create.asset.as_str())?,
                first,
                period: create.every,
                utc_offset: create.timezone.offset(first.get()),
                count: create.count,
                remittance: parse("--remittance", &create.remittance)?,
            };
            (&create.name, signing, Action::Create(terms))
        }
    };
    let order = StandingOrderId { payer: name.from, reference: parse("reference", &name.name)? };
    act(global, &client, &signing, &book, vec![Instruction { order, action }.into()]).await
}

async fn list(global: &GlobalArguments, client: &Client, book: &AssetBook, payer: AccountId) -> Result<(), Failure> {
    let query = StandingOrdersQuery { payer: AccountText(payer), after: None };
    let mut all: StandingOrderPage = client.pages(STANDING_ORDERS, &query).all().await?;
    all.standing_orders.sort_by_key(|order| order.next_due.0);
    global.answer(&all, || {
        let mut rows = table(["reference", "payee", "amount", "every", "next payment", "due", "failed"]);
        for order in &all.standing_orders {
            let terms = &order.terms;
            rows.add_row([
                order.reference.0.to_string(),
                terms.payee.0.to_string(),
                book.text(terms.amount.0, terms.asset.0.as_str()),
                terms.period.0.to_string(),
                format!(
                    "{}{}",
                    order.next_sequence,
                    terms.count.map(|count| format!(" of {count}")).unwrap_or_default()
                ),
                utc(Timestamp::new(order.next_due.0)),
                order.failed.to_string(),
            ]);
        }
        if all.standing_orders.is_empty() { format!("{payer} has no standing orders") } else { text(&rows) }
    });
    if !all.standing_orders.is_empty() {
        note_suspended(client, payer, ConsentKind::StandingOrder, "standing-order resume").await;
    }
    Ok(())
}
