//! `syndic restricted-key`: further keys that may do only some things, such as a till's.

use super::offer::leg;
use crate::context::GlobalArguments;
use crate::signing::key_file;
use crate::submission::acting::{SigningArguments, act, with_reference};
use crate::terminal::display_names::normalised;
use crate::terminal::showing::key_text;
use clap::builder::{PossibleValue, PossibleValuesParser};
use clap::{Args, Subcommand};
use std::path::PathBuf;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::Failure;
use syndic_back_office::failure::parse;
use syndic_back_office::tables::text::{table, text};
use syndic_client::api::families::restricted_key::{
    AssetPrefixText, DailyAmount, KeyLabelText, KeyPermission, KeyTerms, RESTRICTED_KEYS, RestrictedKey,
    RestrictedKeyPage, RestrictedKeysQuery,
};
use syndic_client::api::instruction::parse_actor;
use syndic_client::api::number::Whole;
use syndic_client::api::text::AssetText;
use syndic_client::client::Client;
use syndic_client::time_text::{duration, utc};
use syndic_types::families::restricted_key::{Instruction, Key};
use syndic_types::instruction::Actor;
use syndic_types::numbers::Timestamp;

/// Grant and revoke keys that may sign only some instructions, such as a till's
#[derive(Debug, Subcommand)]
pub(crate) enum RestrictedKeyCommand {
    /// Grant a restricted key, or replace its terms; the owner's own keys sign
    Grant(Grant),
    /// Revoke a restricted key at once; the owner's own keys sign
    Revoke {
        #[command(flatten)]
        name: Name,
        #[command(flatten)]
        signing: SigningArguments,
    },
    /// List the restricted keys of an account or institution
    List {
        /// Account id or institution code
        #[arg(value_parser = owner)]
        owner: Actor,
    },
}

#[derive(Debug, Args)]
pub(crate) struct Name {
    /// Account id or institution code
    #[arg(value_parser = owner)]
    owner: Actor,
    /// The restricted key: its public key, or its key file
    #[arg(value_name = "KEY")]
    restricted: PathBuf,
}

/// Grant a restricted key, or replace its terms; the owner's own keys sign
#[derive(Debug, Args)]
pub(crate) struct Grant {
    #[command(flatten)]
    name: Name,
    /// What the key may sign, separated by commas
    #[arg(long, required = true, value_name = "PERMISSIONS", value_delimiter = ',', value_parser = permissions())]
    allow: Vec<String>,
    /// What it may pay or reserve per day (UTC), such as '200 EUR'; repeat for other assets. It can spend nothing else
    #[arg(long, value_name = "AMOUNT ASSET")]
    daily_limit: Vec<String>,
    /// With `campaign`: how the codes of its vouchers and points must begin, such as CAFE
    #[arg(long, value_name = "PREFIX")]
    asset_prefix: Option<String>,
    /// How long the key is valid, such as 12h or 90d
    #[arg(long = "for", default_value = "90d", value_name = "TIME", value_parser = duration)]
    lasts: u64,
    /// Your name for the key, such as 'till 3'
    #[arg(long)]
    label: Option<String>,
    #[command(flatten)]
    signing: SigningArguments,
}

fn permissions() -> PossibleValuesParser {
    PossibleValuesParser::new(
        KeyPermission::ALL.iter().map(|(_, name, meaning)| PossibleValue::new(*name).help(meaning.trim())),
    )
}

fn owner(text: &str) -> Result<Actor, String> {
    parse_actor(text).map_err(|_| "expected an account id with its check digits, or an institution code".to_owned())
}

impl Name {
    fn key(&self) -> Result<Key, Failure> {
        Ok(Key { owner: self.owner, key: key_file::public_key(&self.restricted)? })
    }
}

pub(crate) async fn run(global: &GlobalArguments, command: &RestrictedKeyCommand) -> Result<(), Failure> {
    let client = global.client()?;
    let book = AssetBook::load(&client).await?;
    match command {
        RestrictedKeyCommand::Grant(grant) => {
            let signing = with_reference(&client, &grant.signing).await?;
            let terms = grant.terms(&book, signing.begun())?.read().map_err(Failure::usage)?;
            act(global, &client, &signing, &book, vec![Instruction::Grant(grant.name.key()?, terms).into()]).await
        }
        RestrictedKeyCommand::Revoke { name, signing } => {
            act(global, &client, signing, &book, vec![Instruction::Revoke(name.key()?).into()]).await
        }
        RestrictedKeyCommand::List { owner } => list(global, &client, &book, *owner).await,
    }
}

impl Grant {
    fn terms(&self, book: &AssetBook, now: Timestamp) -> Result<KeyTerms, Failure> {
        let allowed = KeyPermission::ALL.iter().filter(|(_, name, _)| self.allow.iter().any(|given| given == name));
        let permissions: Vec<KeyPermission> = allowed.map(|(permission, ..)| *permission).collect();
        let spends = |each: &&KeyPermission| {
            matches!(
                each,
                KeyPermission::Transfer
                    | KeyPermission::Refund
                    | KeyPermission::Gift
                    | KeyPermission::Collect
                    | KeyPermission::Payout
                    | KeyPermission::Direct
            )
        };
        if let (Some(permission), []) = (permissions.iter().find(spends), &self.daily_limit[..]) {
            return Err(Failure::usage(format!("`{}` is of no use without a daily limit", permission.name())).hint(
                "add --daily-limit, such as --daily-limit '200 EUR'; with '0 EUR' the key can only use --for-approval",
            ));
        }
        let is_code = |prefix: &str| prefix.bytes().all(|byte| byte.is_ascii_uppercase() || byte.is_ascii_digit());
        if let Some(prefix) = self.asset_prefix.as_deref().filter(|prefix| !is_code(prefix)) {
            return Err(Failure::usage(format!(
                "--asset-prefix {prefix:?}: expected capital letters and digits, such as CAFE"
            )));
        }
        Ok(KeyTerms {
            permissions,
            daily_limits: daily_limits(&self.daily_limit, book)?,
            asset_prefix: self
                .asset_prefix
                .as_ref()
                .map(|prefix| parse("--asset-prefix", prefix).map(AssetPrefixText))
                .transpose()?,
            until: Whole(now.saturating_add(self.lasts).get()),
            label: self
                .label
                .as_ref()
                .map(|label| parse("--label", &normalised("--label", label)?).map(KeyLabelText))
                .transpose()?,
        })
    }
}

/// Reads the values of `--daily-limit`.
pub(super) fn daily_limits(texts: &[String], book: &AssetBook) -> Result<Vec<DailyAmount>, Failure> {
    let limit = |text: &String| {
        leg("--daily-limit", text, book)
            .map(|leg| DailyAmount { asset: AssetText(leg.asset), amount: Whole(leg.amount.get()) })
    };
    texts.iter().map(limit).collect()
}

/// What a key has used of each of its limits today.
pub(super) fn spent_text(key: &RestrictedKey, book: &AssetBook) -> String {
    let money = |daily: &DailyAmount| book.text(daily.amount.0, daily.asset.0.as_str());
    let pairs = key.spent_today.iter().zip(&key.terms.daily_limits);
    pairs.map(|(spent, limit)| format!("{} of {}", money(spent), money(limit))).collect::<Vec<_>>().join(", ")
}

async fn list(global: &GlobalArguments, client: &Client, book: &AssetBook, owner: Actor) -> Result<(), Failure> {
    let query = RestrictedKeysQuery { owner: owner.into(), after: None };
    let RestrictedKeyPage { keys, .. } = client.pages(RESTRICTED_KEYS, &query).all().await?;
    let mut rows = table(["key", "label", "permissions", "spent today", "expires"]);
    for key in &keys {
        let KeyTerms { permissions, asset_prefix, until, label, .. } = &key.terms;
        let names = permissions.iter().map(|permission| permission.name()).collect::<Vec<_>>().join(",");
        rows.add_row([
            key_text(&key.key.0.to_string()),
            label.as_ref().map(|label| label.0.to_string()).unwrap_or_default(),
            asset_prefix.as_ref().map_or(names.clone(), |prefix| format!("{names} ({}*)", prefix.0)),
            spent_text(key, book),
            utc(Timestamp::new(until.0)),
        ]);
    }
    let shown = if keys.is_empty() { format!("{owner} has no restricted keys") } else { text(&rows) };
    global.answer(&RestrictedKeyPage { keys, next: None }, || shown);
    Ok(())
}
