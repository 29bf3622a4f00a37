//! `syndic card`: gift cards that pay without an account.

use super::gift::{key_of, secret_of};
use crate::context::{GlobalArguments, amount_text, pages_url, require_protocol_5};
use crate::submission::acting::{Secret, Signed, SigningArguments, act, act_signed, may_take_effect, with_reference};
use crate::terminal::output;
use clap::{Args, Subcommand};
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::Failure;
use syndic_back_office::failure::parse;
use syndic_back_office::tables::text::{table, text};
use syndic_client::api::families::card::{CARD, CARDS, Card, CardPage, CardStatus, CardsQuery};
use syndic_client::client::Client;
use syndic_client::time_text::utc;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::card::Instruction;
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::signature::{PublicKey, SecretKey};

/// Issue, accept and replace gift cards, which pay without an account
#[derive(Debug, Subcommand)]
pub(crate) enum CardCommand {
    /// Put an amount of a stored-balance voucher on a new card, and print its link
    Issue(Issue),
    /// Show a card's balance and status
    Show {
        /// The card's link or public key
        card: String,
    },
    /// List the cards that a shop issued
    List {
        /// The shop's account
        account: AccountId,
    },
    /// Take a payment from a card
    Pay(Pay),
    /// Refund a part of a payment by a card, on paper or in a wallet
    Refund(Refund),
    /// End a card, and return its balance to the shop
    Cancel(Balance),
    /// Move a card's balance to a new card, and print its link
    Reissue(Balance),
    /// Turn a gift link of one share into a card
    Convert {
        /// Gift link
        link: String,
    },
}

#[derive(Debug, Args)]
pub(crate) struct Issue {
    /// Value, such as 50.00
    #[arg(allow_negative_numbers = true, value_parser = amount_text)]
    amount: String,
    /// The voucher's asset code
    asset: AssetCode,
    /// The voucher's fund
    #[arg(long, value_name = "ACCOUNT")]
    from: AccountId,
    /// Sale number
    #[arg(long, default_value = "", hide_default_value = true)]
    sale: String,
    /// The restricted key that signs, if one does
    #[arg(long, value_name = "PUBLIC KEY")]
    till: Option<String>,
    #[command(flatten)]
    signing: SigningArguments,
}

#[derive(Debug, Args)]
pub(crate) struct Pay {
    /// The card's link
    link: String,
    /// Amount, such as 12.50
    #[arg(allow_negative_numbers = true, value_parser = amount_text)]
    amount: String,
    /// Merchant's account
    #[arg(long, value_name = "ACCOUNT")]
    by: AccountId,
    /// Purchase amount, if the card pays only a part of it
    #[arg(long, value_name = "AMOUNT", allow_negative_numbers = true, value_parser = amount_text)]
    spend: Option<String>,
    /// Sale number
    #[arg(long, default_value = "", hide_default_value = true)]
    sale: String,
    #[command(flatten)]
    signing: SigningArguments,
}

#[derive(Debug, Args)]
pub(crate) struct Refund {
    /// The public key that names the redemption
    code: String,
    /// Amount, such as 2.50
    #[arg(allow_negative_numbers = true, value_parser = amount_text)]
    amount: String,
    /// The payment less its earlier refunds; this keeps a repeat from refunding twice
    #[arg(long, value_name = "AMOUNT", allow_negative_numbers = true, value_parser = amount_text)]
    of: String,
    #[command(flatten)]
    signing: SigningArguments,
}

#[derive(Debug, Args)]
pub(crate) struct Balance {
    /// The card's link or public key
    card: String,
    /// Its balance; nothing happens if it has another
    #[arg(long, value_name = "AMOUNT", allow_negative_numbers = true, value_parser = amount_text)]
    left: String,
    #[command(flatten)]
    signing: SigningArguments,
}

impl Balance {
    async fn read(&self, client: &Client, book: &AssetBook) -> Result<(PublicKey, Amount, AssetBook), Failure> {
        let card = fetch(client, &self.card).await?;
        if card.is_link {
            return Err(
                Failure::usage("this card is still a gift link; nothing was sent").hint("use `syndic gift cancel`")
            );
        }
        let currency = card.currency.0.as_str();
        Ok((card.card.0, book.amount(&self.left, currency)?, book.paying_in(currency)))
    }
}

pub(crate) async fn run(global: &GlobalArguments, command: &CardCommand) -> Result<(), Failure> {
    let client = &global.client()?;
    require_protocol_5(client, "a gift card").await?;
    let book = &AssetBook::load(client).await?;
    match command {
        CardCommand::Issue(Issue { amount, asset, from, sale, till, signing }) => {
            let (amount, sale) = (book.amount(amount, asset.as_str())?, parse("--sale", sale)?);
            let till = till.as_ref().map(|key| parse::<PublicKey>("--till", key)).transpose()?;
            let issue = |card| Instruction::Issue { card, from: *from, asset: *asset, amount, sale, till };
            let hint =
                "a restricted key needs the permission `gift`, and its public key as --till (see `syndic keys show`)";
            make(global, client, book, signing, issue)
                .await
                .map_err(|failure| failure.hint_for("key_not_permitted", hint))
        }
        CardCommand::Show { card } => {
            let card = fetch(client, card).await?;
            global.answer(&card, || describe(std::slice::from_ref(&card), book));
            Ok(())
        }
        CardCommand::List { account } => {
            let page = client.pages::<CardPage>(CARDS, &CardsQuery::of(*account)).all().await?;
            global.answer(&page, || describe(&page.cards, book));
            Ok(())
        }
        CardCommand::Pay(arguments) => pay(global, client, book, arguments).await,
        CardCommand::Refund(Refund { code, amount, of, signing }) => {
            let code: PublicKey = parse("the code", code)?;
            let currency = client.shown(&code).await?.terms.currency;
            let (amount, paid) = (book.amount(amount, &currency)?, book.amount(of, &currency)?);
            act(
                global,
                client,
                signing,
                &book.paying_in(&currency),
                vec![Instruction::Refund { code, amount, paid }.into()],
            )
            .await
        }
        CardCommand::Cancel(balance) => {
            let (card, left, book) = balance.read(client, book).await?;
            let mut signed = Signed { signing: &balance.signing, keys: balance.signing.keys()?, secret: None };
            // With the card's signature, a till can cancel a card that it did not sell.
            if let (Ok(secret), None) = (secret_of(&balance.card), &balance.signing.for_approval) {
                signed.keys.push(secret.into());
            }
            act_signed(global, client, &signed, &book, vec![Instruction::Cancel { card, left }.into()]).await.map(drop)
        }
        CardCommand::Reissue(balance) => {
            let (card, left, book) = balance.read(client, book).await?;
            make(global, client, &book, &balance.signing, |replacement| Instruction::Reissue {
                card,
                left,
                replacement,
            })
            .await
        }
        CardCommand::Convert { link } => {
            let (secret, gift) = (secret_of(link)?, fetch(client, link).await?);
            let amount = Amount::new(gift.amount.0);
            let convert =
                Instruction::Convert { card: secret.public(), from: gift.from.0, asset: gift.asset.0, amount };
            let signing = SigningArguments { timeout: 30, valid_for: 300, ..SigningArguments::default() };
            let signed = Signed { signing: &signing, keys: vec![secret.into()], secret: None };
            act_signed(global, client, &signed, book, vec![convert.into()]).await.map(drop)
        }
    }
}

async fn fetch(client: &Client, link: &str) -> Result<Card, Failure> {
    let key = key_of(link)?.to_string();
    Ok(client.fetch::<Card>(&CARD.replace("{card}", &key), &()).await?)
}

/// Sends an instruction that makes a card, and prints the card's link.
async fn make(
    global: &GlobalArguments,
    client: &Client,
    book: &AssetBook,
    signing: &SigningArguments,
    instruction: impl FnOnce(PublicKey) -> Instruction,
) -> Result<(), Failure> {
    let signing = with_reference(client, signing).await?;
    let keys = signing.keys()?;
    let seed = signing.secret(&keys)?;
    let pages = pages_url(client, None).await;
    let link = format!("{pages}/gift#{}", hex::encode(seed));
    let signed = Signed { signing: &signing, keys, secret: Some(Secret::Link(&link)) };
    let instructions = vec![instruction(SecretKey::from_seed(&seed).public()).into()];
    let outcome = act_signed(global, client, &signed, book, instructions).await;
    if !global.json && may_take_effect(&signing, &outcome) {
        output::note(format_args!("link:  {link}"));
    }
    outcome.map(drop)
}

async fn pay(global: &GlobalArguments, client: &Client, book: &AssetBook, pay: &Pay) -> Result<(), Failure> {
    let (secret, card) = (secret_of(&pay.link)?, fetch(client, &pay.link).await?);
    if card.is_link {
        return Err(
            Failure::usage("this card is still a gift link; nothing was sent").hint("run `syndic card convert` first")
        );
    }
    let signing = with_reference(client, &pay.signing).await?;
    let mut keys = signing.keys()?;
    let code = SecretKey::from_seed(&signing.secret(&keys)?).public();
    let instruction = Instruction::Pay {
        card: secret.public(),
        code,
        by: pay.by,
        amount: book.amount(&pay.amount, card.currency.0.as_str())?,
        spend: book.amount(pay.spend.as_ref().unwrap_or(&pay.amount), card.currency.0.as_str())?,
        sale: parse("--sale", &pay.sale)?,
    };
    keys.push(secret.into());
    let code = code.to_string();
    let signed = Signed { signing: &signing, keys, secret: Some(Secret::VoucherCode(&code)) };
    act_signed(global, client, &signed, &book.paying_in(card.currency.0.as_str()), vec![instruction.into()])
        .await
        .map_err(|failure| {
            failure.hint_for("short", "the card's issuer must fund the account that reimburses its cards")
        })?;
    if !global.json {
        output::note(format_args!("code:  {code}"));
    }
    Ok(())
}

fn describe(cards: &[Card], book: &AssetBook) -> String {
    let mut rows = table(["card", "sale", "value", "balance", "status", "expires"]);
    for card in cards {
        rows.add_row([
            card.card.0.to_string(),
            card.sale.clone().unwrap_or_default(),
            book.text(card.amount.0, card.currency.0.as_str()),
            book.text(if card.status == CardStatus::Active { card.left.0 } else { 0 }, card.currency.0.as_str()),
            format!("{:?}", card.status).to_lowercase(),
            utc(Timestamp::new(card.until.0)),
        ]);
    }
    if cards.is_empty() { "no gift cards".to_owned() } else { text(&rows) }
}
