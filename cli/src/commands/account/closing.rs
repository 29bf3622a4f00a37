//! `syndic account close`, and abandoning what the account still holds.

use crate::context::{GlobalArguments, has_protocol_4};
use crate::submission::acting::{SigningArguments, act};
use crate::submission::review;
use crate::terminal::output;
use crate::terms::signed_terms::confirm;
use clap::Args;
use std::io::IsTerminal;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::Failure;
use syndic_back_office::failure::needs_protocol_4;
use syndic_back_office::failure::parse;
use syndic_client::api::asset::AssetKind;
use syndic_client::api::families::entitlement::{CLAIMS, ClaimPage, ClaimsQuery};
use syndic_client::api::review::ALLOW_UNPAID;
use syndic_client::api::text::AccountText;
use syndic_client::client::Client;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::policy;
use syndic_types::instruction::Instruction;

/// What becomes of the units that an account still holds.
#[derive(Debug, Args)]
pub(crate) struct Remainder {
    /// Burn the units that the account still holds, without compensation; the account's keys sign too. Needs protocol 4
    #[arg(long)]
    abandon: bool,
    /// Also burn this currency, although its issuer has not frozen it; repeat for several
    #[arg(long, value_name = "ASSET", value_delimiter = ',', requires = "abandon")]
    abandon_currency: Vec<AssetCode>,
    /// Abandon without asking for confirmation at a terminal
    #[arg(long, short, requires = "abandon")]
    yes: bool,
    /// Close the account even if escrows, scheduled files or other payments from or to it can then never be paid
    #[arg(long)]
    allow_unpaid: bool,
}

impl Remainder {
    pub(super) async fn close(
        &self,
        global: &GlobalArguments,
        client: &Client,
        account: AccountId,
        signing: &SigningArguments,
    ) -> Result<(), Failure> {
        let (mut book, mut instructions) = (AssetBook::default(), Vec::new());
        let signing = &SigningArguments { confirmed: self.allow_unpaid.then_some(ALLOW_UNPAID), ..signing.clone() };
        if self.abandon {
            if !has_protocol_4(client).await? {
                return Err(needs_protocol_4("--abandon"));
            }
            book = AssetBook::load(client).await?;
            instructions = self.abandoning(client, &book, account).await?;
            if !instructions.is_empty() && !self.yes && signing.unsigned.is_none() && std::io::stdin().is_terminal() {
                review::show(global, client, vec![Instruction::AccountClose { account }]).await?;
                confirm("Burn these units and close the account? Type yes:")?;
            }
        }
        instructions.push(Instruction::AccountClose { account });
        act(global, client, signing, &book, instructions).await
    }

    /// The instructions that burn the account's available units. Lists them, and what becomes of its claims.
    async fn abandoning(
        &self,
        client: &Client,
        book: &AssetBook,
        account: AccountId,
    ) -> Result<Vec<Instruction>, Failure> {
        let balances = client.balances(&account.to_string()).await?.balances;
        let query = ClaimsQuery { account: AccountText(account), after: None, limit: None };
        let claims = client.pages::<ClaimPage>(CLAIMS, &query).all().await?.claims;
        let mut instructions = Vec::new();
        for holding in balances.iter().filter(|holding| holding.available.0 > 0) {
            let asset: AssetCode = parse("asset", &holding.asset)?;
            let units = book.text(holding.available.0, &holding.asset);
            if holding.frozen.is_none()
                && !self.abandon_currency.contains(&asset)
                && matches!(client.asset(&holding.asset).await?.kind, AssetKind::Currency)
            {
                return Err(Failure::usage(format!("{account} still has {units}, which is money; nothing was sent"))
                    .hint(format!("transfer it to another account, or add --abandon-currency {asset} to burn it")));
            }
            if let Some(claim) = claims.iter().find(|claim| claim.asset.0 == asset && claim.principal.0 > 0) {
                let principal = book.text(claim.principal.0, claim.currency.0.as_str());
                // The principal of frozen units cannot be claimed, so giving it up is the only way to close the account.
                if holding.frozen.is_none() {
                    let error =
                        format!("{account} can claim {principal} as the principal of its {units}; nothing was sent");
                    return Err(Failure::usage(error).hint(format!(
                        "first run `syndic distribution claim {asset} {account}`, with --to if another account is to be paid"
                    )));
                }
                output::note(format_args!(
                    "warning: closing the account gives up {principal}, the principal of its frozen {units}"
                ));
            }
            output::note(format_args!("note:  closing the account burns its {units}"));
            instructions.push(policy::Instruction::Abandon { asset, account }.into());
        }
        for claim in claims.iter().filter(|claim| claim.coupons.0 > 0) {
            output::note(format_args!(
                "note:  unpaid coupons of {} can still be claimed, with `syndic distribution claim {} {account} --to ACCOUNT`",
                book.text(claim.coupons.0, claim.currency.0.as_str()),
                claim.asset.0
            ));
        }
        Ok(instructions)
    }
}
