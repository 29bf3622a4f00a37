//! `syndic gift`: give to whoever has a link.

use super::other_ledger;
use crate::context::{GlobalArguments, amount_text, pages_url};
use crate::submission::acting::{Secret, Signed, SigningArguments, act, act_signed, may_take_effect, with_reference};
use crate::terminal::output;
use clap::{Args, Subcommand};
use qrcode::QrCode;
use qrcode::render::unicode::Dense1x2;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::Failure;
use syndic_back_office::failure::parse;
use syndic_client::api::gift::{Gift, GiftStatus};
use syndic_client::client::Client;
use syndic_client::time_text::{self, duration};
use syndic_types::account::{AccountId, KeySet};
use syndic_types::asset::AssetCode;
use syndic_types::families::campaign;
use syndic_types::gift::{self as types, GiftDivision, Receiver};
use syndic_types::hash::parse_hex;
use syndic_types::instruction::Instruction;
use syndic_types::numbers::Timestamp;
use syndic_types::signature::{PublicKey, SecretKey};

/// Send a gift that one or more recipients claim through a link
#[derive(Debug, Subcommand)]
pub(crate) enum GiftCommand {
    /// Reserve an amount as a gift and print its link; anyone who has the link can claim it
    Create(Create),
    /// Show a gift and its claims
    Show {
        /// Gift link, or the gift's public key
        link: String,
    },
    /// Claim a share of a gift
    Claim(Claim),
    /// Cancel a gift, and return its unclaimed remainder to the sender
    #[command(visible_alias = "return")]
    Cancel {
        /// Gift link, or the gift's public key
        link: String,
        #[command(flatten)]
        signing: SigningArguments,
    },
    /// Stop the claims of all of an account's gifts in one asset; the links stay valid
    Pause(Campaign),
    /// Allow those claims again
    Resume(Campaign),
}

#[derive(Debug, Args)]
pub(crate) struct Campaign {
    /// Asset code
    asset: AssetCode,
    /// Sender's account
    #[arg(long, value_name = "ACCOUNT")]
    from: AccountId,
    #[command(flatten)]
    signing: SigningArguments,
}

/// Reserve an amount as a gift and print its link; anyone who has the link can claim it
#[derive(Debug, Args)]
pub(crate) struct Create {
    /// Total amount, such as 12.50
    #[arg(allow_negative_numbers = true, value_parser = amount_text)]
    amount: String,
    /// Asset code
    asset: String,
    /// Sender's account
    #[arg(long, value_name = "ACCOUNT")]
    from: String,
    /// Number of shares, up to 100; each account can claim one
    #[arg(long, default_value_t = 1, value_name = "NUMBER")]
    shares: u16,
    /// Split the amount into random shares (a red packet)
    #[arg(long)]
    random: bool,
    /// Validity period, such as 30m, 12h or 7d; the remainder is then returned automatically
    #[arg(long = "for", default_value = "3d", value_name = "TIME", value_parser = duration)]
    lasts: u64,
    /// Note shown to recipients
    #[arg(long, default_value = "", hide_default_value = true)]
    note: String,
    /// Base URL of the web pages used in the link; defaults to the node's public URL, or else to the node's URL
    #[arg(long, env = "SYNDIC_PAGES", value_name = "URL")]
    pages: Option<String>,
    #[command(flatten)]
    signing: SigningArguments,
}

/// Claim a share of a gift
#[derive(Debug, Args)]
pub(crate) struct Claim {
    /// Gift link
    link: String,
    /// Account to credit
    #[arg(long, value_name = "ACCOUNT", required_unless_present = "open_for")]
    to: Option<String>,
    /// Instead of --to, open a new account for this public key at the sender's institution
    #[arg(long, value_name = "PUBLIC KEY", conflicts_with = "to")]
    open_for: Option<String>,
    /// Seconds to wait for the outcome
    #[arg(long, value_name = "SECONDS", default_value_t = 30)]
    timeout: u64,
}

pub(crate) async fn run(global: &GlobalArguments, command: &GiftCommand) -> Result<(), Failure> {
    let client = global.client()?;
    match command {
        GiftCommand::Create(create) => make(global, &client, create).await,
        GiftCommand::Show { link } => {
            let client = ledger_of(client, link).await?;
            let (gift, book) = (client.gift(&key_of(link)?).await?, AssetBook::load(&client).await?);
            global.answer(&gift, || describe(&gift, &book));
            Ok(())
        }
        GiftCommand::Claim(arguments) => claim(global, &ledger_of(client, &arguments.link).await?, arguments).await,
        GiftCommand::Cancel { link, signing } => {
            let instruction = Instruction::GiftReturn { gift: key_of(link)? };
            act(global, &client, signing, &AssetBook::load(&client).await?, vec![instruction]).await
        }
        GiftCommand::Pause(Campaign { asset, from, signing }) => {
            let pause = campaign::Instruction::Pause { by: *from, asset: *asset };
            act(global, &client, signing, &AssetBook::default(), vec![pause.into()]).await
        }
        GiftCommand::Resume(Campaign { asset, from, signing }) => {
            let resume = campaign::Instruction::Resume { by: *from, asset: *asset };
            act(global, &client, signing, &AssetBook::default(), vec![resume.into()]).await
        }
    }
}

/// The secret half of the key in a link, which stands behind `#`.
pub(crate) fn secret_of(link: &str) -> Result<SecretKey, Failure> {
    let secret = link.rsplit_once('#').map_or(link, |(_, secret)| secret);
    // A wallet appends the sender's nickname.
    let secret = secret.split_once("&n=").map_or(secret, |(secret, _)| secret);
    let seed = parse_hex::<32>(secret).ok_or_else(|| {
        Failure::usage("invalid gift link: it must end in # followed by 64 hexadecimal digits")
            .hint("copy the whole link; some applications cut it off at the #")
    })?;
    Ok(SecretKey::from_seed(&seed))
}

pub(super) fn key_of(link: &str) -> Result<PublicKey, Failure> {
    if link.starts_with("ed25519:") { parse("the gift", link) } else { secret_of(link).map(|secret| secret.public()) }
}

/// A client of the ledger that has a gift.
async fn ledger_of(own: Client, link: &str) -> Result<Client, Failure> {
    if !other_ledger::is_missing(&own.gift(&key_of(link)?).await) {
        return Ok(own);
    }
    Ok(other_ledger::of_link(&own, link).await?.unwrap_or(own))
}

async fn make(global: &GlobalArguments, client: &Client, create: &Create) -> Result<(), Failure> {
    let book = AssetBook::load(client).await?;
    let signing = with_reference(client, &create.signing).await?;
    let keys = signing.keys()?;
    let seed = signing.secret(&keys)?;
    let secret = SecretKey::from_seed(&seed);
    let gift = types::Gift {
        from: parse("--from", &create.from)?,
        asset: parse("asset", &create.asset)?,
        amount: book.amount(&create.amount, &create.asset)?,
        shares: create.shares,
        division: if create.random { GiftDivision::Random } else { GiftDivision::Equal },
        key: secret.public(),
        until: signing.begun().saturating_add(create.lasts),
        note: parse("--note", &create.note)?,
    };
    let pages = pages_url(client, create.pages.as_deref()).await;
    let link = format!("{pages}/gift#{}", hex::encode(seed));
    let signed = Signed { signing: &signing, keys, secret: Some(Secret::Link(&link)) };
    let outcome = act_signed(global, client, &signed, &book, vec![Instruction::GiftCreate(Box::new(gift))]).await;
    if !global.json && may_take_effect(&signing, &outcome) {
        output::note(format_args!("link:  {link}"));
    }
    outcome?;
    if !global.json {
        if let Ok(code) = QrCode::new(link.as_bytes()) {
            output::note(format_args!("{}", code.render::<Dense1x2>().build()));
        }
        output::note(format_args!(
            "Send the link only to the intended recipients: anyone who has it can claim the gift until it expires."
        ));
    }
    Ok(())
}

async fn claim(global: &GlobalArguments, client: &Client, claim: &Claim) -> Result<(), Failure> {
    let (secret, book) = (secret_of(&claim.link)?, AssetBook::load(client).await?);
    let to = match (&claim.to, &claim.open_for) {
        (Some(account), _) => Receiver::Account(parse("--to", account)?),
        (None, Some(key)) => {
            let giver: AccountId = parse("from", &client.gift(&secret.public()).await?.from)?;
            let keys = KeySet::single(parse("--open-for", key)?);
            Receiver::New { institution: giver.institution, keys }
        }
        (None, None) => return Err(Failure::usage("specify the receiving account with --to or --open-for")),
    };
    let account = to.account();
    let instruction = match to {
        Receiver::Account(account) => other_ledger::claim_for(client, &secret, account, claim.timeout).await?,
        Receiver::New { .. } => Instruction::GiftClaim { gift: secret.public(), to },
    };
    let signing =
        SigningArguments { timeout: claim.timeout, valid_for: 300, is_idempotent: true, ..SigningArguments::default() };
    let signed = Signed { signing: &signing, keys: vec![secret.into()], secret: None };
    let is_deposit = matches!(instruction, Instruction::Direct(_));
    let advise = |failure: Failure| {
        if failure.has_code("payment_pending") {
            failure.hint("check the account later; if its bank rejects the share, it goes back to the sender")
        } else if failure.has_code("payment_returned") {
            failure.hint("the share goes back to the sender; ask for a new gift")
        } else {
            failure
        }
    };
    let id = act_signed(global, client, &signed, &book, vec![instruction]).await.map_err(advise)?;
    if is_deposit {
        other_ledger::await_claim(client, parse("claim", &format!("{id}:0"))?, claim.timeout).await?;
    }
    if claim.open_for.is_some() && !global.json {
        output::note(format_args!("note:  the gift was credited to the new account {account}"));
    }
    Ok(())
}

fn describe(gift: &Gift, book: &AssetBook) -> String {
    let until = time_text::utc(Timestamp::new(gift.until.0));
    let status = match gift.status {
        GiftStatus::Open => format!("{} of {} shares left, expires {until}", gift.shares_left, gift.shares),
        GiftStatus::Claimed => "fully claimed".to_owned(),
        GiftStatus::Over if gift.returned.0 > 0 => {
            format!("ended; {} returned to the sender", book.text(gift.returned.0, &gift.asset))
        }
        GiftStatus::Over => format!("ended (expiry time {until}); any remainder is returned to the sender"),
    };
    let by = gift.from_label.as_ref().map(|label| format!(" \"{label}\"")).unwrap_or_default();
    let mut lines = vec![format!("{} from {}{by}: {status}", book.text(gift.amount.0, &gift.asset), gift.from)];
    lines.extend(gift.note.iter().map(|note| format!("  {note}")));
    lines.extend(gift.claimed.iter().map(|share| {
        let at = time_text::utc(Timestamp::new(share.at.0));
        format!("  {} to {} at {at}", book.text(share.amount.0, &gift.asset), share.by)
    }));
    lines.join("\n")
}
