//! `syndic auction`: sell to whoever bids most.

use crate::commands::offer::leg;
use crate::context::{GlobalArguments, amount_text};
use crate::submission::acting::{
    Secret, Signed, SigningArguments, act, act_for_id, act_signed, may_take_effect, with_reference,
};
use crate::submission::retrying::place_in;
use crate::terminal::output;
use clap::{Args, Subcommand, ValueEnum};
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::Failure;
use syndic_back_office::failure::parse;
use syndic_back_office::tables::text::{table, text};
use syndic_client::api::auction::{Auction, AuctionKind as ListedKind, AuctionStatus};
use syndic_client::api::number::Whole;
use syndic_client::api::offer::parse_id;
use syndic_client::client::Client;
use syndic_client::time_text::{self, duration};
use syndic_rules::quoting;
use syndic_types::auction::{self as types, AuctionKind};
use syndic_types::hash::{self, parse_hex};
use syndic_types::instruction::{Instruction, PaymentId};
use syndic_types::numbers::{Amount, Timestamp};

/// Sell assets by auction, and place bids
#[derive(Debug, Subcommand)]
pub(crate) enum AuctionCommand {
    /// Create an auction; the lot is reserved until the auction ends
    Create(Create),
    /// List open auctions, ending soonest first
    List,
    /// Show an auction
    Show {
        /// Auction id
        auction: String,
    },
    /// Place a bid; the amount is reserved until you are outbid. In a Dutch auction, buy the lot at the current price
    Bid(Bid),
    /// Place a sealed bid, which stays hidden until bidding closes
    Seal(Seal),
    /// Reveal a sealed bid after bidding has closed
    Reveal(Reveal),
    /// Cancel an auction that has no bids, and take back its lot
    #[command(visible_alias = "return")]
    Cancel {
        /// Auction id
        auction: String,
        #[command(flatten)]
        signing: SigningArguments,
    },
}

/// Auction type
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(crate) enum Kind {
    /// Ascending price: the highest bid is public and anyone can outbid it
    English,
    /// Descending price: the first bidder buys the lot
    Dutch,
    /// Bids stay hidden until bidding closes
    Sealed,
}

/// Create an auction; the lot is reserved until the auction ends
#[derive(Debug, Args)]
pub(crate) struct Create {
    /// Seller's account
    #[arg(long, value_name = "ACCOUNT")]
    from: String,
    /// Lot to sell, such as '1 PAINTING'
    #[arg(long, value_name = "AMOUNT ASSET")]
    lot: String,
    /// Minimum (reserve) price, such as '100 EUR'
    #[arg(visible_alias = "reserve-price")]
    #[arg(long, value_name = "AMOUNT ASSET")]
    least: String,
    /// Auction type
    #[arg(long, value_enum, default_value = "english")]
    kind: Kind,
    /// English: minimum bid increment. Dutch: size of each price drop
    #[arg(long, value_name = "AMOUNT", value_parser = amount_text, required_if_eq_any([("kind", "english"), ("kind", "dutch")]))]
    step: Option<String>,
    /// Bidding period, such as 30m, 12h or 7d
    #[arg(long = "for", default_value = "1d", value_name = "TIME", value_parser = duration)]
    lasts: u64,
    /// English: a late bid extends the auction so that others have this long to respond, at most 1h
    #[arg(long, default_value = "5m", value_name = "TIME", value_parser = duration)]
    extension: u64,
    /// Dutch: starting price
    #[arg(long, value_name = "AMOUNT", value_parser = amount_text, required_if_eq("kind", "dutch"))]
    start: Option<String>,
    /// Dutch: interval between price drops
    #[arg(long, default_value = "1m", value_name = "TIME", value_parser = duration)]
    every: u64,
    /// Sealed: deposit reserved from each bidder, forfeited if the bid is not revealed
    #[arg(long, value_name = "AMOUNT", value_parser = amount_text, required_if_eq("kind", "sealed"))]
    deposit: Option<String>,
    /// Sealed: reveal period after bidding closes; at least 1h or the bidding period, whichever is shorter
    #[arg(long, default_value = "1h", value_name = "TIME", value_parser = duration)]
    reveal: u64,
    /// Sealed: the winner pays the second-highest bid
    #[arg(long)]
    second_price: bool,
    /// Note shown to bidders
    #[arg(long, default_value = "", hide_default_value = true)]
    note: String,
    #[command(flatten)]
    signing: SigningArguments,
}

/// Place a bid; the amount is reserved until you are outbid. In a Dutch auction, buy the lot at the current price
#[derive(Debug, Args)]
pub(crate) struct Bid {
    /// Auction id
    auction: String,
    /// Bid amount; in a Dutch auction, the maximum price to pay
    #[arg(value_parser = amount_text)]
    amount: String,
    /// Bidder's account
    #[arg(long, value_name = "ACCOUNT")]
    by: String,
    #[command(flatten)]
    signing: SigningArguments,
}

/// Place a sealed bid, which stays hidden until bidding closes
#[derive(Debug, Args)]
pub(crate) struct Seal {
    /// Auction id
    auction: String,
    /// Bid amount
    #[arg(value_parser = amount_text)]
    amount: String,
    /// Bidder's account
    #[arg(long, value_name = "ACCOUNT")]
    by: String,
    /// Secret salt of 64 hexadecimal digits; derived from the key and the reference by default
    #[arg(long, value_name = "HEX")]
    salt: Option<String>,
    #[command(flatten)]
    signing: SigningArguments,
}

/// Reveal a sealed bid after bidding has closed
#[derive(Debug, Args)]
pub(crate) struct Reveal {
    /// Auction id
    auction: String,
    /// Amount of the sealed bid
    #[arg(value_parser = amount_text)]
    amount: String,
    /// Bidder's account; anyone who has the salt can reveal the bid
    #[arg(long, value_name = "ACCOUNT")]
    by: String,
    /// Salt printed by `syndic auction seal`
    #[arg(long, value_name = "HEX")]
    salt: String,
    #[command(flatten)]
    signing: SigningArguments,
}

pub(crate) async fn run(global: &GlobalArguments, command: &AuctionCommand) -> Result<(), Failure> {
    let client = global.client()?;
    let book = AssetBook::load(&client).await?;
    match command {
        AuctionCommand::Create(create) => make(global, &client, &book, create).await,
        AuctionCommand::List => {
            let list = client.auctions().await?;
            global.answer(&list, || {
                let mut rows = table(["auction", "seller", "lot", "price", "ends"]);
                for auction in &list.auctions {
                    let lot = book.text(auction.lot.amount.0, &auction.lot.asset);
                    let least = book.text(auction.least.amount.0, &auction.least.asset);
                    let until = time_text::utc(Timestamp::new(auction.until.0));
                    rows.add_row([auction.auction.clone(), auction.from.clone(), lot, least, until]);
                }
                if list.auctions.is_empty() { "no open auctions".to_owned() } else { text(&rows) }
            });
            Ok(())
        }
        AuctionCommand::Show { auction } => {
            let auction = client.auction(&id_of(auction)?).await?;
            global.answer(&auction, || describe(&auction, &book));
            Ok(())
        }
        AuctionCommand::Bid(bid) => {
            let (id, amount, book) = bid_in(&client, &book, &bid.auction, &bid.amount).await?;
            let instruction = Instruction::AuctionBid { auction: id, by: parse("--by", &bid.by)?, amount };
            act(global, &client, &bid.signing, &book, vec![instruction]).await
        }
        AuctionCommand::Seal(bid) => seal(global, &client, &book, bid).await,
        AuctionCommand::Reveal(bid) => {
            let (id, amount, book) = bid_in(&client, &book, &bid.auction, &bid.amount).await?;
            let (by, salt) = (parse("--by", &bid.by)?, salt_of(&bid.salt)?);
            let instruction = Instruction::AuctionReveal { auction: id, by, amount, salt };
            act(global, &client, &bid.signing, &book, vec![instruction]).await
        }
        AuctionCommand::Cancel { auction, signing } => {
            let instruction = Instruction::AuctionSettle { auction: id_of(auction)? };
            act(global, &client, signing, &book, vec![instruction]).await
        }
    }
}

fn id_of(text: &str) -> Result<PaymentId, Failure> {
    parse_id(text).map_err(|reason| Failure::usage(reason).hint("`syndic auction list` lists the open auctions"))
}

/// The auction, an amount of its currency, and the assets with that currency named.
async fn bid_in(
    client: &Client,
    book: &AssetBook,
    auction: &str,
    amount: &str,
) -> Result<(PaymentId, Amount, AssetBook), Failure> {
    let id = id_of(auction)?;
    let currency = client.auction(&id).await?.least.asset;
    Ok((id, book.amount(amount, &currency)?, book.paying_in(&currency)))
}

fn salt_of(text: &str) -> Result<[u8; 32], Failure> {
    parse_hex(text).ok_or_else(|| {
        Failure::usage("--salt: invalid salt").hint("copy all 64 hexadecimal digits printed by `syndic auction seal`")
    })
}

async fn seal(global: &GlobalArguments, client: &Client, book: &AssetBook, bid: &Seal) -> Result<(), Failure> {
    let (id, amount, _) = bid_in(client, book, &bid.auction, &bid.amount).await?;
    let (signing, keys) = (&with_reference(client, &bid.signing).await?, bid.signing.keys()?);
    // The same one when the command is repeated: a later seal takes the place of an earlier one.
    // Hashed, since it is revealed: a gift that was made with the same reference has that secret for its link.
    let derived = || Ok(*hash::hash(hash::Context::Document, &signing.secret(&keys)?).as_bytes());
    let salt = bid.salt.as_deref().map_or_else(derived, salt_of)?;
    let (by, written) = (parse("--by", &bid.by)?, hex::encode(salt));
    let instruction = Instruction::AuctionSeal { auction: id, by, seal: types::sealed(&id, &by, amount, &salt) };
    let signed = Signed { signing, keys, secret: Some(Secret::Salt(&written)) };
    let outcome = act_signed(global, client, &signed, book, vec![instruction]).await;
    if !global.json && may_take_effect(signing, &outcome) {
        output::note(format_args!(
            "salt:  {written}\nnote:  reveal your bid during the reveal period, or you forfeit the deposit:\n       \
             syndic auction reveal {} {} --by {by} --salt {written} --key FILE",
            quoting::word(&bid.auction),
            quoting::word(&bid.amount)
        ));
    }
    outcome.map(drop)
}

async fn make(global: &GlobalArguments, client: &Client, book: &AssetBook, create: &Create) -> Result<(), Failure> {
    let least = leg("--least", &create.least, book)?;
    // What the kind needs is there: the command line was refused otherwise.
    let amount = |text: &Option<String>| book.amount(text.as_deref().unwrap_or_default(), least.asset.as_str());
    let signing = with_reference(client, &create.signing).await?;
    let until = signing.begun().saturating_add(create.lasts);
    let kind = match create.kind {
        // The parser does not count the default kind as given.
        Kind::English if create.step.is_none() => {
            return Err(Failure::usage("an English auction needs --step, the minimum bid increment"));
        }
        Kind::English => AuctionKind::English { step: amount(&create.step)?, extension: create.extension },
        Kind::Dutch => {
            AuctionKind::Dutch { start: amount(&create.start)?, drop: amount(&create.step)?, every: create.every }
        }
        Kind::Sealed => AuctionKind::Sealed {
            deposit: amount(&create.deposit)?,
            reveal_until: until.saturating_add(create.reveal),
            is_second_price: create.second_price,
        },
    };
    let auction = types::Auction {
        from: parse("--from", &create.from)?,
        lot: leg("--lot", &create.lot, book)?,
        least,
        kind,
        until,
        note: parse("--note", &create.note)?,
    };
    let instruction = Instruction::AuctionCreate(Box::new(auction));
    let id = act_for_id(global, client, &signing, book, vec![instruction]).await?;
    if !global.json {
        let place = place_in(client, &signing, &id).await?;
        let id = if place == 0 { id } else { format!("{id}:{place}") };
        let how = if create.kind == Kind::Sealed { "seal" } else { "bid" };
        output::note(format_args!("note:  to bid, run: syndic auction {how} {id} AMOUNT --by ACCOUNT --key FILE"));
    }
    Ok(())
}

fn describe(auction: &Auction, book: &AssetBook) -> String {
    let time = |time: Whole| time_text::utc(Timestamp::new(time.0));
    let money = |units: Whole| book.text(units.0, &auction.least.asset);
    let (least, until) = (money(auction.least.amount), time(auction.until));
    let by = auction.best_by.as_deref().unwrap_or_default();
    let status = match (auction.status, auction.kind, auction.best) {
        (AuctionStatus::Open, ListedKind::Dutch, _) => {
            let falls = auction.falls_at.map(|at| format!(", next price drop at {}", time(at))).unwrap_or_default();
            format!("current price {least}{falls}, ends {until}")
        }
        (AuctionStatus::Open, ListedKind::Sealed | ListedKind::SealedSecondPrice, _) => format!(
            "{} sealed bids, minimum bid {least}, deposit {}; bidding ends {until}, reveal period ends {}",
            auction.sealed.unwrap_or_default(),
            money(auction.deposit.unwrap_or_default()),
            time(auction.reveal_until.unwrap_or_default())
        ),
        (AuctionStatus::Open, ListedKind::English, Some(best)) => {
            format!("highest bid {} by {by}, minimum next bid {least}, ends {until}", money(best))
        }
        (AuctionStatus::Open, ListedKind::English, None) => format!("no bids yet, minimum bid {least}, ends {until}"),
        (AuctionStatus::Revealing, _, _) => format!(
            "{} of {} sealed bids revealed, {}, reveal period ends {}",
            auction.revealed.unwrap_or_default(),
            auction.sealed.unwrap_or_default(),
            auction
                .best
                .map_or_else(|| "no valid bid yet".to_owned(), |best| format!("highest bid {} by {by}", money(best))),
            time(auction.reveal_until.unwrap_or_default())
        ),
        (AuctionStatus::Sold, _, _) => format!("sold for {} to {by}", money(auction.price.unwrap_or_default())),
        (AuctionStatus::Unsold, _, _) => "ended without a sale".to_owned(),
    };
    let note = auction.note.as_ref().map(|note| format!("\n  {note}")).unwrap_or_default();
    format!("{} sells {}: {status}{note}", auction.from, book.text(auction.lot.amount.0, &auction.lot.asset))
}
