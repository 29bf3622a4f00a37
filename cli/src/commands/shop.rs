//! `syndic shop`: a bank's grants of public names, and of rights to issue vouchers and points.

use crate::context::{GlobalArguments, require_protocol_5};
use crate::submission::acting::{SigningArguments, act, with_reference};
use crate::submission::approving::owner;
use crate::terminal::display_names::normalised;
use crate::terminal::output;
use crate::terminal::showing::key_text;
use clap::{Args, Subcommand};
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::Failure;
use syndic_back_office::failure::parse;
use syndic_back_office::tables::text::{table, text};
use syndic_client::api::families::campaign::{CAMPAIGNS, Campaigns, CampaignsQuery};
use syndic_client::api::families::rights::{SHOP_GRANTS, ShopGrant, ShopGrantPage, ShopGrantsQuery};
use syndic_client::api::text::AccountText;
use syndic_client::client::{Client, ClientError};
use syndic_client::tasks::keys::is_unavailable;
use syndic_client::time_text::{duration, utc};
use syndic_types::account::AccountId;
use syndic_types::families::staff::shop_prefix;
use syndic_types::families::{restricted_key, rights};
use syndic_types::instruction::{Actor, Instruction};
use syndic_types::numbers::Timestamp;
use syndic_types::signature::PublicKey;

/// Grant, list, convert and revoke shops' public names and rights to issue
#[derive(Debug, Subcommand)]
pub(crate) enum ShopCommand {
    /// Give an account a public name and the right to issue vouchers and points, or renew them; the operator signs. Needs
    /// protocol 5
    Grant {
        #[command(flatten)]
        shop: Shop,
        /// The public name [default: that of its grant, or the account's label]
        #[arg(long)]
        name: Option<String>,
        /// How its asset codes must begin, such as CAFE [default: that of its grant, or that of a 7-digit account number]
        #[arg(long, value_name = "PREFIX")]
        asset_prefix: Option<String>,
        /// How long the grant is valid, such as 90d
        #[arg(long = "for", default_value = "365d", value_name = "TIME", value_parser = duration)]
        lasts: u64,
    },
    /// List the grants of a bank or an account
    List {
        /// Institution code or account id
        #[arg(value_parser = owner)]
        owner: Actor,
    },
    /// Move a grant from a shop's key to its account, with the same terms; the operator signs. Needs protocol 5
    Convert(Shop),
    /// Revoke the grants to a shop's account and to its keys; the operator signs
    Revoke(Shop),
}

#[derive(Debug, Args)]
pub(crate) struct Shop {
    /// The shop's account
    account: AccountId,
    #[command(flatten)]
    signing: SigningArguments,
}

pub(crate) async fn run(global: &GlobalArguments, command: &ShopCommand) -> Result<(), Failure> {
    let client = global.client()?;
    let shop = match command {
        ShopCommand::List { owner } => return list(global, &client, *owner).await,
        ShopCommand::Revoke(shop) => shop,
        ShopCommand::Grant { shop, .. } | ShopCommand::Convert(shop) => {
            require_protocol_5(&client, "a grant to an account").await?;
            shop
        }
    };
    let (account, signing) = (shop.account, with_reference(&client, &shop.signing).await?);
    let held = grants(&client, Actor::Account(account)).await?.grants;
    let others = other_grants(&client, account).await?;
    let instructions: Vec<Instruction> = match command {
        ShopCommand::Grant { name, asset_prefix, lasts, .. } => {
            let earlier = held.iter().find(|grant| grant.account.is_some());
            let prefix = asset_prefix.clone().or_else(|| earlier.map(|grant| grant.asset_prefix.0.to_string()));
            let prefix = prefix.or_else(|| shop_prefix(account)).ok_or_else(|| {
                Failure::usage(format!("{account} has no standard asset prefix")).hint("add --asset-prefix")
            })?;
            let overlaps = |other: &&str| other.starts_with(&prefix) || prefix.starts_with(other);
            let mut taken =
                others.iter().filter(|grant| grant.account.is_some()).map(|grant| grant.asset_prefix.0.as_str());
            if let Some(other) =
                taken.find(overlaps).filter(|_| earlier.is_none_or(|own| own.asset_prefix.0.as_str() != prefix))
            {
                let error = format!("the prefix {prefix} overlaps {other}, which another shop has; nothing was sent");
                return Err(Failure::usage(error).hint("choose another --asset-prefix").code("asset_prefix_taken"));
            }
            let name = match name.as_ref().or(earlier.map(|grant| &grant.name)) {
                Some(name) => name.clone(),
                None => client.account(&account.to_string()).await?.label,
            };
            let (asset_prefix, name) =
                (parse("--asset-prefix", &prefix)?, parse("--name", &normalised("--name", &name)?)?);
            let until = signing.begun().saturating_add(*lasts);
            vec![rights::Instruction::Grant { account, asset_prefix, name, until }.into()]
        }
        ShopCommand::Convert(_) => conversion(account, &held)?,
        ShopCommand::Revoke(_) | ShopCommand::List { .. } => {
            held.iter().map(|grant| revocation(account, grant.key.as_ref().map(|key| key.0))).collect()
        }
    };
    if instructions.is_empty() {
        return Err(Failure::usage(format!("{account} has no such grant; nothing was sent"))
            .hint(format!("`syndic shop list {account}` shows whether an earlier attempt succeeded")));
    }
    act(global, &client, &signing, &AssetBook::default(), instructions).await
}

/// Empty if the account has no grant to a key.
fn conversion(account: AccountId, held: &[ShopGrant]) -> Result<Vec<Instruction>, Failure> {
    let keys = held.iter().filter_map(|grant| grant.key.as_ref());
    let mut instructions: Vec<_> = keys.map(|key| revocation(account, Some(key.0))).collect();
    let valid = || held.iter().filter(|grant| grant.is_valid);
    let Some(latest) = valid().max_by_key(|grant| grant.until.0).filter(|_| !instructions.is_empty()) else {
        return Ok(Vec::new());
    };
    if valid().any(|grant| grant.account.is_none() || grant.asset_prefix != latest.asset_prefix) {
        let message =
            format!("the grants of {account} have different prefixes, or may be another account's; nothing was sent");
        return Err(Failure::usage(message).hint("use `syndic shop grant` and `syndic restricted-key revoke`"));
    }
    let (asset_prefix, name) = (latest.asset_prefix.0.clone(), parse("name", &latest.name)?);
    instructions
        .push(rights::Instruction::Grant { account, asset_prefix, name, until: Timestamp::new(latest.until.0) }.into());
    Ok(instructions)
}

/// Revokes the grant to a shop's key, or else to its account.
pub(super) fn revocation(account: AccountId, key: Option<PublicKey>) -> Instruction {
    let owner = Actor::Institution(account.institution);
    match key {
        Some(key) => restricted_key::Instruction::Revoke(restricted_key::Key { owner, key }).into(),
        None => rights::Instruction::Revoke { account }.into(),
    }
}

async fn grants(client: &Client, owner: Actor) -> Result<ShopGrantPage, ClientError> {
    client.pages(SHOP_GRANTS, &ShopGrantsQuery::of(owner)).all().await
}

/// The bank's grants that are not known to be an account's, if the caller may read them. Warns of those that may be.
pub(super) async fn other_grants(client: &Client, account: AccountId) -> Result<Vec<ShopGrant>, ClientError> {
    let bank = account.institution;
    let mut all = match grants(client, Actor::Institution(bank)).await {
        Err(error) if is_unavailable(&error) => Vec::new(),
        page => page?.grants,
    };
    all.retain(|grant| grant.account != Some(AccountText(account)));
    for (grant, key) in
        all.iter().filter(|grant| grant.account.is_none()).filter_map(|grant| Some((grant, grant.key.as_ref()?.0)))
    {
        output::note(format_args!(
            "warning: a key of an unknown shop can issue assets that begin with {}; if it was a key of {account}, run \
             `syndic restricted-key revoke {bank} {key}`",
            grant.asset_prefix.0
        ));
    }
    Ok(all)
}

/// The keys that can issue for an account whatever its own keys are, each with its asset prefix.
pub(super) async fn granted_keys(client: &Client, account: AccountId) -> Result<Vec<(PublicKey, String)>, ClientError> {
    let is_absent = |error: &ClientError| error.problem().is_some_and(|problem| problem.status == 404);
    match grants(client, Actor::Account(account)).await {
        Ok(page) => Ok(page
            .grants
            .into_iter()
            .filter_map(|grant| Some((grant.key?.0, grant.asset_prefix.0.to_string())))
            .collect()),
        // A node of an earlier release knows only the grant to a current key.
        Err(error) if is_absent(&error) => {
            match client.fetch::<Campaigns>(CAMPAIGNS, &CampaignsQuery { account: AccountText(account) }).await {
                Err(error) if is_absent(&error) => Ok(Vec::new()),
                answer => Ok(answer?.grant.into_iter().map(|grant| (grant.key.0, grant.asset_prefix)).collect()),
            }
        }
        Err(error) => Err(error),
    }
}

async fn list(global: &GlobalArguments, client: &Client, owner: Actor) -> Result<(), Failure> {
    let page = grants(client, owner).await?;
    if let Actor::Account(account) = owner {
        other_grants(client, account).await?;
    }
    global.answer(&page, || {
        let mut rows = table(["account", "name", "prefix", "granted to", "expires"]);
        for grant in &page.grants {
            rows.add_row([
                grant.account.as_ref().map_or_else(|| "unknown".to_owned(), |account| account.0.to_string()),
                grant.name.clone(),
                grant.asset_prefix.0.to_string(),
                grant.key.as_ref().map_or_else(|| "the account".to_owned(), |key| key_text(&key.0.to_string())),
                if grant.is_valid { utc(Timestamp::new(grant.until.0)) } else { "needs renewal".to_owned() },
            ]);
        }
        if page.grants.is_empty() { format!("{owner} has no shop grants") } else { text(&rows) }
    });
    Ok(())
}
