//! `syndic asset`: create, mint, burn and look at assets.

mod claw_back;
mod policy;

use super::account::Grade;
use crate::context::{GlobalArguments, amount_text, has_protocol_4};
use crate::submission::acting::{SigningArguments, act};
use crate::terminal::display_names::{normalised, note_similar_assets};
use clap::{Subcommand, ValueEnum};
use serde::Serialize;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::Failure;
use syndic_back_office::failure::parse;
use syndic_back_office::tables::text::{table, text};
use syndic_client::api::asset;
use syndic_client::api::families::policy::{ATTESTERS, Attesters, AttestersQuery, rules};
use syndic_client::api::mirror::Read;
use syndic_client::api::text::AssetText;
use syndic_types::asset::{AssetKind, DECIMALS_MAX, Power, Powers};
use syndic_types::instruction::Instruction;
use syndic_types::numbers::Amount;

/// Create, mint, burn and inspect assets.
#[derive(Debug, Subcommand)]
pub(crate) enum Asset {
    /// Create an asset; the issuer's operator key signs
    Create {
        /// Asset code, such as CZK
        asset: String,
        /// Issuing institution
        #[arg(long, value_name = "CODE")]
        issuer: String,
        /// Kind of asset
        #[arg(long, value_enum, default_value_t = Kind::Currency)]
        kind: Kind,
        /// Number of decimal places
        #[arg(long, default_value_t = 2, value_parser = clap::value_parser!(u8).range(..=i64::from(DECIMALS_MAX)))]
        decimals: u8,
        /// Display name
        #[arg(long)]
        name: String,
        /// Maximum supply in circulation at any time
        #[arg(long, value_name = "AMOUNT")]
        supply_max: Option<String>,
        /// Allow the issuer to freeze a holder's balance
        #[arg(long)]
        can_freeze: bool,
        #[command(flatten)]
        rules: policy::Rules,
        #[command(flatten)]
        signing: SigningArguments,
    },
    /// Mint new units; the issuer's operator key signs
    Mint {
        /// Asset code
        asset: String,
        /// Amount to mint
        #[arg(allow_negative_numbers = true, value_parser = amount_text)]
        amount: String,
        /// Account to credit
        #[arg(long, value_name = "ACCOUNT")]
        to: String,
        #[command(flatten)]
        signing: SigningArguments,
    },
    /// Burn units; the holder's keys sign
    Burn {
        /// Asset code
        asset: String,
        /// Amount to burn
        #[arg(allow_negative_numbers = true, value_parser = amount_text)]
        amount: String,
        /// Account to debit
        #[arg(long, value_name = "ACCOUNT")]
        from: String,
        #[command(flatten)]
        signing: SigningArguments,
    },
    /// Freeze or unfreeze one holder's balance of an asset; the issuer's operator key signs
    FreezeHolder {
        /// Asset code
        asset: String,
        /// Holder's account
        account: String,
        /// Which movements the freeze blocks
        #[arg(long, value_enum, default_value_t = Grade::HoldNew, conflicts_with = "lift")]
        grade: Grade,
        /// Lift the freeze
        #[arg(long)]
        lift: bool,
        #[command(flatten)]
        signing: SigningArguments,
    },
    #[command(flatten)]
    Policy(policy::PolicyCommand),
    /// Show an asset and its rules
    Show {
        /// Asset code
        asset: String,
    },
    /// List all assets
    List,
}

/// What kind of thing an asset is.
#[derive(Debug, Clone, Copy, ValueEnum)]
pub(crate) enum Kind {
    /// Money
    Currency,
    /// Loyalty points
    Points,
    /// Shares or bonds, whose holders can be paid at a record date
    Security,
}

/// An asset, with the institutions whose customer checks count for it if its issuer has chosen them.
#[derive(Serialize)]
struct Shown<'a> {
    #[serde(flatten)]
    asset: &'a asset::Asset,
    #[serde(skip_serializing_if = "Option::is_none")]
    attesters: Option<Vec<String>>,
}

pub(crate) async fn run(global: &GlobalArguments, command: &Asset) -> Result<(), Failure> {
    let client = global.client()?;
    let mut book = AssetBook::default();
    let (instruction, signing) = match command {
        Asset::Show { asset } => {
            let found = client.asset(asset).await?;
            let mut lines = vec![rows(std::slice::from_ref(&found))];
            if let Some(policy) = &found.policy {
                let (book, terms) =
                    (AssetBook::load(&client).await?, policy.terms.read_as("terms").map_err(Failure::usage)?);
                let states = [(policy.is_paused, "transfers are paused"), (policy.is_redeemed, "it has been redeemed")];
                let states = states.into_iter().filter(|(is_so, _)| *is_so).map(|(_, words)| words.to_owned());
                lines.extend(
                    book.writing(|money| rules(&terms, money))
                        .into_iter()
                        .chain(states)
                        .map(|rule| format!(" - {rule}")),
                );
            }
            let mut attesters = None;
            if found.policy.is_some() && has_protocol_4(&client).await? {
                let query = AttestersQuery { asset: AssetText(parse("asset", asset)?) };
                attesters = client.fetch::<Attesters>(ATTESTERS, &query).await?.attesters;
            }
            lines
                .extend(attesters.iter().map(|codes| format!(" - only customer checks by {} count", codes.join(", "))));
            global.answer(&Shown { asset: &found, attesters }, || lines.join("\n"));
            return Ok(());
        }
        Asset::List => {
            let list = client.assets().await?;
            global.answer(&list, || rows(&list.assets));
            return Ok(());
        }
        Asset::Policy(command) => return policy::run(global, &client, command).await,
        Asset::Create { asset, kind, name, rules, signing, .. } => {
            let (created, book) = (create(command)?, AssetBook::load(&client).await?);
            note_similar_assets(&client.assets().await?.assets, asset, name);
            let declared = rules.declare(parse("asset", asset)?, *kind, &book)?;
            return act(
                global,
                &client,
                signing,
                &book,
                std::iter::once(created).chain(declared.into_iter().map(Into::into)).collect(),
            )
            .await;
        }
        Asset::Mint { asset, amount, to, signing } => {
            book = AssetBook::load(&client).await?;
            let (amount, asset_code) = (book.amount(amount, asset)?, parse("asset", asset)?);
            (Instruction::AssetMint { asset: asset_code, to: parse("--to", to)?, amount }, signing)
        }
        Asset::Burn { asset, amount, from, signing } => {
            book = AssetBook::load(&client).await?;
            let (amount, asset_code) = (book.amount(amount, asset)?, parse("asset", asset)?);
            (Instruction::AssetBurn { asset: asset_code, from: parse("--from", from)?, amount }, signing)
        }
        Asset::FreezeHolder { asset, account, grade, lift, signing } => (
            Instruction::AssetFreezeHolder {
                asset: parse("asset", asset)?,
                account: parse("account", account)?,
                grade: (!lift).then(|| (*grade).into()),
            },
            signing,
        ),
    };
    act(global, &client, signing, &book, vec![instruction]).await
}

fn create(command: &Asset) -> Result<Instruction, Failure> {
    let Asset::Create { asset, issuer, kind, decimals, name, supply_max, can_freeze, .. } = command else {
        return Err(Failure::usage("this is not the command to create an asset"));
    };
    let bound = |text: &String| {
        Amount::from_decimal(text, *decimals, '.').map_err(|reason| Failure::usage(format!("--supply-max: {reason}")))
    };
    Ok(Instruction::AssetCreate {
        asset: parse("asset", asset)?,
        issuer: parse("--issuer", issuer)?,
        kind: match kind {
            Kind::Currency => AssetKind::Currency,
            Kind::Points | Kind::Security => AssetKind::Points,
        },
        decimals: *decimals,
        name: parse("--name", &normalised("--name", name)?)?,
        supply_max: supply_max.as_ref().map(bound).transpose()?,
        powers: Powers { freeze: if *can_freeze { Power::Now } else { Power::Never } },
    })
}

fn rows(assets: &[asset::Asset]) -> String {
    let mut rows = table(["asset", "issuer", "kind", "supply", "max supply", "can freeze", "name"]);
    for asset in assets {
        let amount = |units: u64| Amount::new(units).to_decimal(asset.decimals);
        let kind = match asset.kind {
            _ if asset.policy.as_ref().is_some_and(|policy| policy.terms.is_security) => "security",
            asset::AssetKind::Currency => "currency",
            asset::AssetKind::Points => "points",
            asset::AssetKind::Voucher => "voucher",
        };
        rows.add_row([
            asset.asset.clone(),
            asset.issuer.clone(),
            kind.to_owned(),
            amount(asset.supply.0),
            asset.supply_max.map_or_else(|| "-".to_owned(), |max| amount(max.0)),
            if asset.can_freeze { "yes" } else { "no" }.to_owned(),
            asset.name.clone(),
        ]);
    }
    text(&rows)
}
