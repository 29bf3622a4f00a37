//! `syndic offer`: swap assets, or exchange them at a rate.

use crate::context::{GlobalArguments, amount_text};
use crate::submission::acting::{SigningArguments, act, act_for_id, with_reference};
use crate::submission::retrying::place_in;
use crate::terminal::output;
use clap::{Args, Subcommand};
use syndic_back_office::assets::AssetBook;
use syndic_back_office::coverage;
use syndic_back_office::failure::Failure;
use syndic_back_office::failure::parse;
use syndic_back_office::tables::text::{table, text};
use syndic_client::api::offer::{Leg, Offer, OfferStatus, parse_id};
use syndic_client::client::Client;
use syndic_client::time_text::{self, duration};
use syndic_types::codec::List;
use syndic_types::instruction::{Instruction, PaymentId};
use syndic_types::numbers::Timestamp;
use syndic_types::offer as types;

/// Swap assets, or exchange them at a fixed rate
#[derive(Debug, Subcommand)]
pub(crate) enum OfferCommand {
    /// Create an offer; the offered assets are reserved until it is taken or expires
    Create(Create),
    /// List open offers, newest first
    List,
    /// Show an offer
    Show {
        /// Offer id
        offer: String,
    },
    /// Take an offer in full or in part
    Take(Take),
    /// Cancel an offer and release its remaining assets
    #[command(visible_alias = "return")]
    Cancel {
        /// Offer id
        offer: String,
        #[command(flatten)]
        signing: SigningArguments,
    },
}

/// Create an offer; the offered assets are reserved until it is taken or expires
#[derive(Debug, Args)]
pub(crate) struct Create {
    /// Account that makes the offer
    #[arg(long, value_name = "ACCOUNT")]
    from: String,
    /// Amount offered, such as '10 PTS'; repeat for several assets
    #[arg(long, value_name = "AMOUNT ASSET", required = true)]
    give: Vec<String>,
    /// Amount wanted in return; repeat for several assets
    #[arg(long, value_name = "AMOUNT ASSET", required = true)]
    want: Vec<String>,
    /// Allow partial fills at the rate implied by the two amounts
    #[arg(long)]
    parts: bool,
    /// Allow only this account to take the offer
    #[arg(long, value_name = "ACCOUNT")]
    to: Option<String>,
    /// Validity period, such as 30m, 12h or 7d; the remainder is then released automatically
    #[arg(long = "for", default_value = "7d", value_name = "TIME", value_parser = duration)]
    lasts: u64,
    /// Note shown with the offer
    #[arg(long, default_value = "", hide_default_value = true)]
    note: String,
    #[command(flatten)]
    signing: SigningArguments,
}

/// Take an offer in full or in part
#[derive(Debug, Args)]
pub(crate) struct Take {
    /// Offer id
    offer: String,
    /// Account that takes the offer
    #[arg(long, value_name = "ACCOUNT")]
    by: String,
    /// Amount to pay for a partial fill; the amount you receive is rounded down
    #[arg(long, value_name = "AMOUNT", value_parser = amount_text)]
    pay: Option<String>,
    #[command(flatten)]
    signing: SigningArguments,
}

pub(crate) async fn run(global: &GlobalArguments, command: &OfferCommand) -> Result<(), Failure> {
    let client = global.client()?;
    let book = AssetBook::load(&client).await?;
    match command {
        OfferCommand::Create(create) => make(global, &client, &book, create).await,
        OfferCommand::List => {
            let list = client.offers().await?;
            global.answer(&list, || {
                let mut rows = table(["offer", "from", "gives", "wants", "expires"]);
                for offer in &list.offers {
                    let until = time_text::utc(Timestamp::new(offer.until.0));
                    let parts = if offer.is_divisible { " (partial fills allowed)" } else { "" };
                    let (left, want) = (legs_text(&offer.left, &book), legs_text(&rest_wanted(offer), &book));
                    rows.add_row([offer.offer.clone(), offer.from.clone(), format!("{left}{parts}"), want, until]);
                }
                if list.offers.is_empty() { coverage::none_visible(&client, "no open offers") } else { text(&rows) }
            });
            Ok(())
        }
        OfferCommand::Show { offer } => {
            let offer = client.offer(&id_of(offer)?).await?;
            global.answer(&offer, || describe(&offer, &book));
            Ok(())
        }
        OfferCommand::Take(take) => {
            let id = id_of(&take.offer)?;
            let (pay, book) = match &take.pay {
                None => (None, book),
                Some(pay) => {
                    let offer = client.offer(&id).await?;
                    let wanted = offer.want.first().map(|leg| leg.asset.clone()).unwrap_or_default();
                    (Some(book.amount(pay, &wanted)?), book.paying_in(&wanted))
                }
            };
            let instruction = Instruction::OfferTake { offer: id, by: parse("--by", &take.by)?, pay };
            act(global, &client, &take.signing, &book, vec![instruction]).await
        }
        OfferCommand::Cancel { offer, signing } => {
            let instruction = Instruction::OfferReturn { offer: id_of(offer)? };
            act(global, &client, signing, &book, vec![instruction]).await
        }
    }
}

fn id_of(text: &str) -> Result<PaymentId, Failure> {
    parse_id(text).map_err(|reason| Failure::usage(reason).hint("`syndic offer list` lists the open offers"))
}

/// An amount and an asset, such as `10 PTS`.
pub(crate) fn leg(option: &str, text: &str, book: &AssetBook) -> Result<types::Leg, Failure> {
    let fault = || Failure::usage(format!("{option} {text:?}: expected an amount and an asset, such as '10 PTS'"));
    let (amount, asset) = text.trim().split_once(' ').ok_or_else(fault)?;
    let asset = asset.trim();
    Ok(types::Leg { asset: parse(option, asset)?, amount: book.amount(amount, asset)? })
}

fn legs(option: &str, texts: &[String], book: &AssetBook) -> Result<List<types::Leg, { types::LEGS_MAX }>, Failure> {
    let legs = texts.iter().map(|text| leg(option, text, book)).collect::<Result<Vec<_>, Failure>>()?;
    List::try_from(legs).map_err(|error| Failure::usage(format!("{option}: {error}")))
}

async fn make(global: &GlobalArguments, client: &Client, book: &AssetBook, create: &Create) -> Result<(), Failure> {
    let signing = with_reference(client, &create.signing).await?;
    let offer = types::Offer {
        from: parse("--from", &create.from)?,
        give: legs("--give", &create.give, book)?,
        want: legs("--want", &create.want, book)?,
        to: create.to.as_ref().map(|to| parse("--to", to)).transpose()?,
        is_divisible: create.parts,
        until: signing.begun().saturating_add(create.lasts),
        note: parse("--note", &create.note)?,
    };
    let instruction = Instruction::OfferCreate(Box::new(offer));
    let id = act_for_id(global, client, &signing, book, vec![instruction]).await?;
    if !global.json {
        let place = place_in(client, &signing, &id).await?;
        let id = if place == 0 { id } else { format!("{id}:{place}") };
        output::note(format_args!("note:  to take the offer, run: syndic offer take {id} --by ACCOUNT --key FILE"));
    }
    Ok(())
}

fn legs_text(legs: &[Leg], book: &AssetBook) -> String {
    legs.iter().map(|leg| book.text(leg.amount.0, &leg.asset)).collect::<Vec<_>>().join(" and ")
}

/// What is wanted for what is left, rounded up.
fn rest_wanted(offer: &Offer) -> Vec<Leg> {
    match (&offer.want[..], &offer.give[..], &offer.left[..]) {
        ([want], [give], [left]) if offer.is_divisible && give.amount.0 > 0 => {
            let units = (u128::from(left.amount.0) * u128::from(want.amount.0)).div_ceil(u128::from(give.amount.0));
            let amount = u64::try_from(units).unwrap_or(u64::MAX).into();
            vec![Leg { amount, asset: want.asset.clone() }]
        }
        _ => offer.want.clone(),
    }
}

fn describe(offer: &Offer, book: &AssetBook) -> String {
    let until = time_text::utc(Timestamp::new(offer.until.0));
    let status = match offer.status {
        OfferStatus::Open if offer.is_divisible => format!("{} left, expires {until}", legs_text(&offer.left, book)),
        OfferStatus::Open => format!("open until {until}"),
        OfferStatus::Taken => format!("taken by {}", offer.taken_by.as_deref().unwrap_or_default()),
        OfferStatus::Over => "expired or cancelled".to_owned(),
    };
    let parts = if offer.is_divisible { ", partial fills allowed" } else { "" };
    let to = offer.to.as_ref().map(|to| format!(", for {to} only")).unwrap_or_default();
    let (give, want) = (legs_text(&offer.give, book), legs_text(&offer.want, book));
    let note = offer.note.as_ref().map(|note| format!("\n  {note}")).unwrap_or_default();
    format!("{} offers {give} for {want}{parts}{to}: {status}{note}", offer.from)
}
