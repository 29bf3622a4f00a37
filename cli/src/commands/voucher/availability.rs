//! `syndic voucher check` and `syndic voucher agree`: the node's card of a voucher, and a shop's place on it.

use crate::context::GlobalArguments;
use crate::submission::acting::{SigningArguments, act};
use clap::Args;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::{Failure, parse};
use syndic_back_office::tables::text::{table, text};
use syndic_client::api::catalogue::{AvailabilityQuery, VOUCHER_AVAILABILITY, VoucherCard, VoucherStatus};
use syndic_client::api::routes::path;
use syndic_client::api::text::AccountText;
use syndic_client::client::Client;
use syndic_rules::findings::obstacle_text;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::idempotency::Instruction::Claim;
use syndic_types::instruction::Actor;

#[derive(Debug, Args)]
pub(crate) struct Check {
    /// Asset code of the voucher type
    asset: String,
    /// The account that holds the voucher, or means to buy it [default: one that has redeemed none]
    #[arg(long, value_name = "ACCOUNT")]
    holder: Option<String>,
}

#[derive(Debug, Args)]
pub(crate) struct Agree {
    /// Asset code of the voucher type
    asset: String,
    /// The shop's account
    #[arg(long, value_name = "ACCOUNT")]
    by: String,
    /// Withdraw the agreement. The shop can still redeem the voucher, but its card no longer names the shop
    #[arg(long)]
    withdraw: bool,
    #[command(flatten)]
    signing: SigningArguments,
}

async fn card(client: &Client, asset: &str, holder: Option<AccountId>) -> Result<VoucherCard, Failure> {
    let asset: AssetCode = parse("the voucher", asset)?;
    let mut query = AvailabilityQuery::default();
    query.holder = holder.map(AccountText);
    Ok(client.fetch(&path(VOUCHER_AVAILABILITY, asset.as_str()), &query).await?)
}

fn describe(card: &VoucherCard) -> String {
    let when = match (card.status, card.obstacle) {
        (VoucherStatus::Now, None) => "can be used now",
        (VoucherStatus::Now, Some(_)) => "can be used only in part",
        (VoucherStatus::Never, _) => "can no longer be used",
        _ => "cannot be used at present",
    };
    let reason = card.obstacle.map(|obstacle| format!(": {}", obstacle_text(obstacle))).unwrap_or_default();
    let mut shops = table(["shop", "name", "has agreed", "obstacle"]);
    for shop in &card.shops {
        shops.add_row([
            shop.account.0.to_string(),
            shop.label.clone().unwrap_or_default(),
            if shop.has_agreed { "yes" } else { "no" }.to_owned(),
            shop.obstacle.map_or("", obstacle_text).to_owned(),
        ]);
    }
    format!("{}, owed by {}, {when}{reason}\n{}", card.asset.0, card.owed_by.account, text(&shops))
}

impl Check {
    pub(super) async fn run(&self, global: &GlobalArguments, client: &Client) -> Result<(), Failure> {
        let holder = self.holder.as_deref().map(|holder| parse("--holder", holder)).transpose()?;
        let card = card(client, &self.asset, holder).await?;
        global.answer(&card, || describe(&card));
        Ok(())
    }
}

impl Agree {
    pub(super) async fn run(&self, global: &GlobalArguments, client: &Client, book: &AssetBook) -> Result<(), Failure> {
        let by: AccountId = parse("--by", &self.by)?;
        let card = card(client, &self.asset, None).await?;
        let is_partner = card.owed_by.account != by.to_string();
        let Some(shop) = card.shops.into_iter().find(|shop| shop.account.0 == by && is_partner) else {
            return Err(Failure::usage(format!("the terms of {} do not name {by} as a partner's shop", card.asset.0)));
        };
        let Some(key) = (if self.withdraw { shop.withdrawal_key } else { shop.agreement_key }) else {
            return Err(Failure::usage(format!(
                "{by} has said so twice already, or is outside the credential's scope"
            ))
            .hint("a shop can agree twice, and withdraw twice, within the network's `order_retention`"));
        };
        act(global, client, &self.signing, book, vec![Claim { by: Actor::Account(by), key: key.0 }.into()]).await
    }
}
