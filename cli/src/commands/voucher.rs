//! `syndic voucher`: issue vouchers, and redeem them.

mod availability;

use crate::commands::offer::leg;
use crate::context::{GlobalArguments, amount_text};
use crate::submission::acting::{Secret, Signed, SigningArguments, act, act_signed, with_reference};
use crate::terminal::display_names::{normalised, note_similar_assets};
use crate::terminal::output;
use clap::{Args, Subcommand};
use qrcode::QrCode;
use qrcode::render::unicode::Dense1x2;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::coverage;
use syndic_back_office::failure::Failure;
use syndic_back_office::failure::parse;
use syndic_back_office::tables::text::{table, text};
use syndic_client::api::voucher::{ShownStatus, ShownVoucher, VoucherTerms};
use syndic_client::client::Client;
use syndic_client::time_text::{self, duration, time};
use syndic_types::account::AccountId;
use syndic_types::asset::{AssetKind, Power, Powers};
use syndic_types::codec::List;
use syndic_types::hash::parse_hex;
use syndic_types::instruction::Instruction;
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::signature::{PublicKey, SecretKey};
use syndic_types::voucher::{self as types, SHOWN_MILLISECONDS_MAX, Worth};

/// Issue and redeem vouchers and coupons
#[derive(Debug, Subcommand)]
pub(crate) enum VoucherCommand {
    /// Create a voucher type; its vouchers are then minted and transferred like any other asset
    Create(Box<Create>),
    /// List all voucher types with their redemption totals
    List,
    /// Show a voucher type's value, merchants, validity period and redemption totals
    Terms {
        /// Asset code of the voucher type
        asset: String,
    },
    /// Say whether a voucher can be used now, at which shops, and why not
    Check(availability::Check),
    /// As a shop, agree to accept another's voucher, so that its card names the shop
    Agree(availability::Agree),
    /// Present a voucher to a cashier: print a redemption code that is valid for a few minutes
    #[command(visible_alias = "show")]
    Present(Present),
    /// Accept a presented voucher as a merchant
    Accept(Accept),
    /// Present and accept a voucher in one step, with both the holder's and the merchant's keys
    Redeem(Redeem),
    /// Show the status of a presented voucher
    #[command(visible_alias = "look")]
    Status {
        /// Redemption code
        code: String,
    },
    /// Reverse a redemption, for example when goods are returned
    Reverse {
        /// Redemption code
        code: String,
        #[command(flatten)]
        signing: SigningArguments,
    },
    /// Withdraw a presented voucher that has not been accepted
    #[command(visible_alias = "cancel")]
    Withdraw {
        /// Redemption code
        code: String,
        #[command(flatten)]
        signing: SigningArguments,
    },
}

/// Create a voucher type; its vouchers are then minted and transferred like any other asset
#[derive(Debug, Args)]
pub(crate) struct Create {
    /// Asset code of the voucher type, such as SPRING
    asset: String,
    /// Issuing institution
    #[arg(long, value_name = "CODE")]
    issuer: String,
    /// Display name
    #[arg(long)]
    name: String,
    /// Maximum supply in circulation at any time; unlimited by default
    #[arg(long, value_name = "NUMBER")]
    supply_max: Option<String>,
    /// Face value of one voucher, such as '5 EUR'; with --percent, the maximum discount
    #[arg(long, value_name = "AMOUNT ASSET", required_unless_present = "balance")]
    worth: Option<String>,
    /// Create a gift card instead: it holds a balance in this asset that purchases draw down
    #[arg(long, value_name = "ASSET", conflicts_with_all = ["worth", "percent"])]
    balance: Option<String>,
    /// Discount as a percentage of the purchase
    #[arg(long, value_name = "PERCENT", value_parser = clap::value_parser!(u16).range(1..=100))]
    percent: Option<u16>,
    /// Minimum purchase amount
    #[arg(long, value_name = "AMOUNT", default_value = "0", value_parser = amount_text)]
    spend_min: String,
    /// Start of the redemption period, such as 2027-03-01 or 2027-03-01T08:00Z; defaults to now
    #[arg(long, value_name = "TIME", value_parser = time)]
    starts: Option<Timestamp>,
    /// Length of the redemption period, such as 90d
    #[arg(long = "for", value_name = "TIME", value_parser = duration)]
    lasts: u64,
    /// Accounts of the merchants that accept the voucher
    #[arg(long, value_name = "ACCOUNTS", value_delimiter = ',', required = true)]
    redeemers: Vec<String>,
    /// Funding account that reimburses the merchants; its keys must also sign
    #[arg(long, value_name = "ACCOUNT")]
    fund: String,
    /// Period during which a redemption can be reversed
    #[arg(long, value_name = "TIME", default_value = "14d", value_parser = duration)]
    reversible: u64,
    /// Maximum number of times a voucher can be transferred between holders, up to 8; unlimited by default
    #[arg(visible_alias = "transfer-limit")]
    #[arg(long, value_name = "NUMBER", value_parser = clap::value_parser!(u8).range(0..=8))]
    passes: Option<u8>,
    /// Maximum number of redemptions per holder; unlimited by default
    #[arg(long, value_name = "NUMBER", value_parser = clap::value_parser!(u32).range(1..))]
    per_holder: Option<u32>,
    /// Exclusivity group: only one voucher of a group can be used per sale
    #[arg(long, value_name = "NAME", default_value = "", hide_default_value = true)]
    group: String,
    /// Maximum total that the funding account pays out
    #[arg(long, value_name = "AMOUNT", value_parser = amount_text)]
    budget: Option<String>,
    #[command(flatten)]
    signing: SigningArguments,
}

/// Present a voucher to a cashier: print a redemption code that is valid for a few minutes
#[derive(Debug, Args)]
pub(crate) struct Present {
    /// Asset code of the voucher type
    asset: String,
    /// Holder's account
    #[arg(long, value_name = "ACCOUNT")]
    from: String,
    /// Validity period of the code, at most 15m; the voucher is then released automatically
    #[arg(long = "for", default_value = "5m", value_name = "TIME", value_parser = duration)]
    lasts: u64,
    /// For a gift card: maximum amount that the merchant can redeem; defaults to the whole balance
    #[arg(long, value_name = "AMOUNT", value_parser = amount_text)]
    amount: Option<String>,
    #[command(flatten)]
    signing: SigningArguments,
}

/// Accept a presented voucher as a merchant
#[derive(Debug, Args)]
pub(crate) struct Accept {
    /// Redemption code
    code: String,
    /// Merchant's account
    #[arg(long, value_name = "ACCOUNT")]
    by: String,
    /// Purchase amount
    #[arg(long, value_name = "AMOUNT", value_parser = amount_text)]
    spend: String,
    /// Sale or receipt number
    #[arg(long, default_value = "", hide_default_value = true)]
    sale: String,
    #[command(flatten)]
    signing: SigningArguments,
}

/// Present and accept a voucher in one step, with both the holder's and the merchant's keys
#[derive(Debug, Args)]
pub(crate) struct Redeem {
    /// Asset code of the voucher type
    asset: String,
    /// Holder's account
    #[arg(long, value_name = "ACCOUNT")]
    from: String,
    /// Merchant's account
    #[arg(long, value_name = "ACCOUNT")]
    by: String,
    /// Purchase amount
    #[arg(long, value_name = "AMOUNT", value_parser = amount_text)]
    spend: String,
    /// Sale or receipt number
    #[arg(long, default_value = "", hide_default_value = true)]
    sale: String,
    #[command(flatten)]
    signing: SigningArguments,
}

pub(crate) async fn run(global: &GlobalArguments, command: &VoucherCommand) -> Result<(), Failure> {
    let client = global.client()?;
    let book = AssetBook::load(&client).await?;
    match command {
        VoucherCommand::Create(create) => make(global, &client, &book, create).await,
        VoucherCommand::List => {
            let list = client.vouchers().await?;
            global.answer(&list, || {
                let mut rows = table(["voucher", "name", "supply", "redeemed", "paid to merchants", "expires"]);
                for voucher in &list.vouchers {
                    let (supply, paid) = (voucher.supply.0, book.text(voucher.paid.0, &voucher.terms.currency));
                    let supply = Amount::new(supply).to_decimal(voucher.decimals);
                    let until = time_text::utc(Timestamp::new(voucher.terms.until.0));
                    let (asset, name) = (voucher.asset.clone(), voucher.name.clone());
                    rows.add_row([asset, name, supply, voucher.redeemed.to_string(), paid, until]);
                }
                if list.vouchers.is_empty() { coverage::none_visible(&client, "no voucher types") } else { text(&rows) }
            });
            Ok(())
        }
        VoucherCommand::Terms { asset } => {
            let voucher = client.voucher(&parse("the voucher", asset)?).await?;
            global.answer(&voucher, || {
                let (count, paid) = (voucher.redeemed, book.text(voucher.paid.0, &voucher.terms.currency));
                format!("{}\n{count} redeemed, {paid} paid to merchants", describe(&voucher.terms, &book))
            });
            Ok(())
        }
        VoucherCommand::Check(check) => check.run(global, &client).await,
        VoucherCommand::Agree(agree) => agree.run(global, &client, &book).await,
        VoucherCommand::Present(show) => present(global, &client, &book, show).await,
        VoucherCommand::Accept(accept) => {
            let code = secret_of(&accept.code)?;
            let shown = client.shown(&code.public()).await?;
            let instruction = Instruction::VoucherAccept {
                code: code.public(),
                by: parse("--by", &accept.by)?,
                spend: book.amount(&accept.spend, &shown.terms.currency)?,
                sale: parse("--sale", &accept.sale)?,
            };
            let mut keys = accept.signing.keys()?;
            keys.push(code.into());
            let signed = Signed { signing: &accept.signing, keys, secret: None };
            act_signed(global, &client, &signed, &book, vec![instruction]).await.map(drop)
        }
        VoucherCommand::Redeem(redeem) => at_once(global, &client, &book, redeem).await,
        VoucherCommand::Status { code } => {
            let shown = client.shown(&public_of(code)?).await?;
            global.answer(&shown, || describe_shown(&shown, &book));
            Ok(())
        }
        VoucherCommand::Reverse { code, signing } => {
            let instruction = Instruction::VoucherReverse { code: public_of(code)? };
            act(global, &client, signing, &book, vec![instruction]).await
        }
        VoucherCommand::Withdraw { code, signing } => {
            let instruction = Instruction::VoucherWithdraw { code: public_of(code)? };
            act(global, &client, signing, &book, vec![instruction]).await
        }
    }
}

fn secret_of(code: &str) -> Result<SecretKey, Failure> {
    let seed = parse_hex::<32>(code.trim()).ok_or_else(|| {
        Failure::usage("invalid redemption code: expected 64 hexadecimal digits").hint("scan or copy the whole code")
    })?;
    Ok(SecretKey::from_seed(&seed))
}

fn public_of(code: &str) -> Result<PublicKey, Failure> {
    if code.starts_with("ed25519:") { parse("the code", code) } else { secret_of(code).map(|code| code.public()) }
}

async fn make(global: &GlobalArguments, client: &Client, book: &AssetBook, create: &Create) -> Result<(), Failure> {
    let (currency, worth) = match (&create.worth, &create.balance) {
        (Some(text), _) => {
            let worth = leg("--worth", text, book)?;
            let worth_of = match create.percent {
                None => Worth::Face(worth.amount),
                Some(percent) => Worth::Share { basis_points: percent.saturating_mul(100), most: worth.amount },
            };
            (worth.asset, worth_of)
        }
        (None, balance) => (parse("--balance", balance.as_deref().unwrap_or_default())?, Worth::Balance),
    };
    let money = |text: &String| book.amount(text, currency.as_str());
    let decimals = if worth == Worth::Balance { book.decimals(currency.as_str())? } else { 0 };
    let supply_max = create.supply_max.as_ref().map(|text| Amount::from_decimal(text, decimals, '.'));
    let accounts = create.redeemers.iter().map(|account| parse::<AccountId>("--redeemers", account));
    let mut redeemers = accounts.collect::<Result<Vec<_>, _>>()?;
    redeemers.sort();
    let signing = with_reference(client, &create.signing).await?;
    // The block's clock may be a little behind this one.
    let (starts, from) = match create.starts {
        Some(starts) => (starts, starts),
        None => (signing.begun(), signing.begun().saturating_sub(60_000)),
    };
    let terms = types::VoucherTerms {
        currency,
        worth,
        spend_min: money(&create.spend_min)?,
        from,
        until: starts.saturating_add(create.lasts),
        redeemers: List::try_from(redeemers).map_err(|error| Failure::usage(format!("--redeemers: {error}")))?,
        fund: parse("--fund", &create.fund)?,
        reversible: create.reversible,
        passes: create.passes,
        per_holder: create.per_holder,
        group: parse("--group", &create.group)?,
        budget: create.budget.as_ref().map(money).transpose()?,
    };
    let asset = parse("the voucher", &create.asset)?;
    let created = Instruction::AssetCreate {
        asset,
        issuer: parse("--issuer", &create.issuer)?,
        kind: AssetKind::Voucher,
        decimals,
        name: parse("--name", &normalised("--name", &create.name)?)?,
        supply_max: supply_max.transpose().map_err(|reason| Failure::usage(format!("--supply-max: {reason}")))?,
        powers: Powers { freeze: Power::Never },
    };
    let fixed = Instruction::VoucherTerms { asset, terms: Box::new(terms) };
    note_similar_assets(&client.assets().await?.assets, &create.asset, &create.name);
    act(global, client, &signing, book, vec![created, fixed]).await?;
    if !global.json {
        output::note(format_args!(
            "note:  to issue vouchers, run: syndic asset mint {asset} NUMBER --to ACCOUNT --key FILE"
        ));
    }
    Ok(())
}

async fn at_once(global: &GlobalArguments, client: &Client, book: &AssetBook, redeem: &Redeem) -> Result<(), Failure> {
    let asset = parse("the voucher", &redeem.asset)?;
    let terms = client.voucher(&asset).await?.terms;
    let spend = book.amount(&redeem.spend, &terms.currency)?;
    // What is worth nothing by itself has a balance.
    let amount = if terms.worth.is_some() { Amount::new(1) } else { spend };
    let signing = with_reference(client, &redeem.signing).await?;
    let mut keys = signing.keys()?;
    // The code follows from the reference, so that a repeated command is the same transaction.
    let key = SecretKey::from_seed(&signing.secret(&keys)?);
    // As long as the transaction is valid, but less than the ledger allows, whose clock may be a little behind.
    let shown_for = signing.valid_for.saturating_mul(1000).min(SHOWN_MILLISECONDS_MAX - 60_000);
    let until = signing.begun().saturating_add(shown_for);
    let (from, by, code) = (parse("--from", &redeem.from)?, parse("--by", &redeem.by)?, key.public());
    let shown = Instruction::VoucherShow { from, asset, amount, code, until };
    let accepted = Instruction::VoucherAccept { code, by, spend, sale: parse("--sale", &redeem.sale)? };
    keys.push(key.into());
    let signed = Signed { signing: &signing, keys, secret: None };
    act_signed(global, client, &signed, book, vec![shown, accepted]).await.map(drop)
}

async fn present(global: &GlobalArguments, client: &Client, book: &AssetBook, show: &Present) -> Result<(), Failure> {
    let signing = with_reference(client, &show.signing).await?;
    let keys = signing.keys()?;
    let seed = signing.secret(&keys)?;
    let (from, asset) = (parse("--from", &show.from)?, parse("the voucher", &show.asset)?);
    let public = SecretKey::from_seed(&seed).public();
    // What an earlier attempt has shown is no longer free.
    let is_repeat = signing.is_repeat() || signing.first_reference.is_some();
    let earlier = if is_repeat { client.shown(&public).await.ok() } else { None };
    let amount = match (&show.amount, earlier) {
        (Some(amount), _) => book.amount(amount, &show.asset)?,
        (None, Some(earlier)) => Amount::new(earlier.amount.0),
        (None, None) if client.voucher(&asset).await?.terms.worth.is_some() => Amount::new(1),
        (None, None) => {
            let balances = client.balances(&show.from).await?.balances;
            let own = balances.iter().find(|balance| balance.asset == show.asset);
            Amount::new(own.map_or(1, |balance| balance.available.0))
        }
    };
    let instruction = Instruction::VoucherShow {
        from,
        asset,
        amount,
        code: public,
        until: signing.begun().saturating_add(show.lasts),
    };
    let code = hex::encode(seed);
    let signed = Signed { signing: &signing, keys, secret: Some(Secret::VoucherCode(&code)) };
    act_signed(global, client, &signed, book, vec![instruction]).await?;
    if !global.json {
        if let Ok(picture) = QrCode::new(code.as_bytes()) {
            output::note(format_args!("{}", picture.render::<Dense1x2>().build()));
        }
        output::note(format_args!("code:  {code}"));
    }
    Ok(())
}

fn describe(terms: &VoucherTerms, book: &AssetBook) -> String {
    let most = terms.worth.map(|worth| book.text(worth.0, &terms.currency));
    let worth = match (most, terms.basis_points) {
        (None, _) => format!("its remaining balance in {}", terms.currency),
        (Some(most), None) => most,
        (Some(most), Some(points)) => {
            format!("{}% of the purchase, at most {most}", Amount::new(u64::from(points)).to_decimal(2))
        }
    };
    let least = match terms.spend_min.0 {
        0 => String::new(),
        least => format!(", minimum purchase {}", book.text(least, &terms.currency)),
    };
    let time = |time: u64| time_text::utc(Timestamp::new(time));
    let budget = terms.budget.map(|budget| format!(", total budget {}", book.text(budget.0, &terms.currency)));
    let mut lines = vec![
        format!("worth {worth}{least}, valid from {} until {}", time(terms.from.0), time(terms.until.0)),
        format!("accepted by {}", terms.redeemers.join(", ")),
        format!("funded by {}{}", terms.fund, budget.unwrap_or_default()),
    ];
    lines.extend(terms.passes.map(|passes| format!("transferable at most {passes} time(s)")));
    lines.extend(terms.per_holder.map(|most| format!("at most {most} redemption(s) per holder")));
    lines.extend(terms.group.as_ref().map(|group| format!("at most one voucher of group {group} per sale")));
    lines.join("\n")
}

fn describe_shown(shown: &ShownVoucher, book: &AssetBook) -> String {
    let time = |time: u64| time_text::utc(Timestamp::new(time));
    let redeemed = || {
        let paid = book.text(shown.paid.unwrap_or_default().0, &shown.terms.currency);
        let (by, at) = (shown.redeemed_by.as_deref().unwrap_or_default(), shown.redeemed_at.unwrap_or_default().0);
        let sale = shown.sale.as_ref().map(|sale| format!(", sale {sale}")).unwrap_or_default();
        format!("redeemed by {by} at {} for {paid}{sale}", time(at))
    };
    let status = match shown.status {
        ShownStatus::Open => format!("can be accepted until {}", time(shown.until.0)),
        ShownStatus::Redeemed => redeemed(),
        ShownStatus::Reversed => format!("{}, later reversed", redeemed()),
        ShownStatus::Withdrawn => "not accepted; released to the holder".to_owned(),
    };
    format!("{} voucher of {}: {status}", shown.asset, shown.from)
}
