//! `syndic balance`: what an account holds.

use super::account::status_text;
use crate::context::GlobalArguments;
use clap::Args;
use serde::Serialize;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::Failure;
use syndic_back_office::failure::parse;
use syndic_back_office::tables::text::{table, text};
use syndic_client::api::account::{Account, AccountStatus, Balances, FreezeGrade};
use syndic_types::account::AccountId;
use syndic_types::numbers::Amount;

/// Show an account's balances
#[derive(Debug, Args)]
pub(crate) struct Balance {
    /// Account id
    account: String,
    /// Show only this asset
    asset: Option<String>,
}

/// What an account holds, and whether it can use it.
#[derive(Serialize)]
struct Answer {
    #[serde(flatten)]
    balances: Balances,
    status: AccountStatus,
    #[serde(skip_serializing_if = "Option::is_none")]
    freeze_grade: Option<FreezeGrade>,
    #[serde(skip_serializing_if = "Option::is_none")]
    freeze_reason: Option<String>,
}

pub(crate) async fn run(global: &GlobalArguments, balance: &Balance) -> Result<(), Failure> {
    parse::<AccountId>("account", &balance.account)?;
    let client = global.client()?;
    let mut balances = client.balances(&balance.account).await?;
    if let Some(asset) = &balance.asset {
        balances.balances.retain(|holding| holding.asset == *asset);
        if balances.balances.is_empty() {
            AssetBook::load(&client).await?.decimals(asset)?;
        }
    }
    let account = client.account(&balance.account).await?;
    let state = (account.status != AccountStatus::Active).then(|| status_text(&account));
    let Account { status, freeze_grade, freeze_reason, .. } = account;
    let answer = Answer { balances, status, freeze_grade, freeze_reason };
    global.answer(&answer, || describe(&answer.balances, balance.asset.as_deref(), state.as_deref()));
    Ok(())
}

fn describe(balances: &Balances, asset: Option<&str>, state: Option<&str>) -> String {
    let state = state.map(|state| format!("; the account is {state}")).unwrap_or_default();
    if balances.balances.is_empty() {
        let what = asset.map_or_else(|| "nothing".to_owned(), |asset| format!("no {asset}"));
        return format!("{} holds {what} at height {}{state}", balances.account, balances.height);
    }
    let mut rows = table(["asset", "available", "held", "frozen"]);
    for holding in &balances.balances {
        let amount = |units: u64| Amount::new(units).to_decimal(holding.decimals);
        let frozen = match holding.frozen {
            None => "no",
            Some(FreezeGrade::HoldNew) => "hold-new",
            Some(FreezeGrade::HoldAll) => "hold-all",
        };
        rows.add_row([holding.asset.clone(), amount(holding.available.0), amount(holding.held.0), frozen.to_owned()]);
    }
    format!("{} at height {}{state}\n{}", balances.account, balances.height, text(&rows))
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_client::api::account::Balance as Holding;
    use syndic_client::api::number::Whole;

    #[test]
    fn an_asset_that_is_not_held_is_not_nothing_and_a_frozen_account_says_so() {
        let mut balances =
            Balances { account: "AB11-1".to_owned(), height: Whole(7), balances: Vec::new(), next: None };
        assert_eq!(describe(&balances, None, None), "AB11-1 holds nothing at height 7");
        assert_eq!(describe(&balances, Some("DEM"), None), "AB11-1 holds no DEM at height 7");
        let (asset, whole) = ("DEM".to_owned(), Whole(150));
        balances.balances = vec![Holding { asset, decimals: 2, available: whole, held: Whole(0), frozen: None }];
        let said = describe(&balances, None, Some("frozen (hold-all) court order"));
        assert!(said.starts_with("AB11-1 at height 7; the account is frozen (hold-all) court order\n"), "{said}");
        assert!(said.contains("1.50"), "{said}");
    }
}
