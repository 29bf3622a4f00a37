//! `syndic distribution claims` and `claim`: coupons and principal that a holder has not been paid.

use crate::context::GlobalArguments;
use crate::submission::acting::{SigningArguments, act};
use clap::Args;
use serde::Serialize;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::Failure;
use syndic_back_office::tables::text::{table, text};
use syndic_client::api::families::entitlement::{CLAIMS, ClaimName, ClaimPage, ClaimsQuery, UnpaidClaim};
use syndic_client::api::mirror::Written;
use syndic_client::api::text::AccountText;
use syndic_client::api::wallet::{AllReservationsQuery, RESERVATIONS, ReservationPage};
use syndic_client::client::Client;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::entitlement::{ClaimId, Instruction};
use syndic_types::instruction::Instruction as AnyInstruction;

/// The refusals that say that the holder cannot receive the payment itself.
const CANNOT_RECEIVE: [&str; 5] =
    ["account_closed", "holder_not_allowed", "kyc_level_too_low", "no_kyc_check", "attester_not_trusted"];

/// What an account can claim, and what others can claim from it.
#[derive(Serialize)]
struct Listed {
    claims: Vec<UnpaidClaim>,
    owed: Vec<ClaimName>,
}

#[derive(Debug, Args)]
pub(crate) struct Claim {
    /// The security
    asset: AssetCode,
    /// The holder's account
    account: AccountId,
    /// Pay this account instead of the holder's, which may be closed but not frozen
    #[arg(long, value_name = "ACCOUNT")]
    to: Option<AccountId>,
    /// Only what this payer owes
    #[arg(long, value_name = "ACCOUNT")]
    from: Option<AccountId>,
    /// Only what is owed in this currency
    #[arg(long, value_name = "ASSET")]
    currency: Option<AssetCode>,
    #[command(flatten)]
    signing: SigningArguments,
}

async fn all(client: &Client, account: AccountId) -> Result<Vec<UnpaidClaim>, Failure> {
    let query = ClaimsQuery { account: AccountText(account), after: None, limit: None };
    Ok(client.pages::<ClaimPage>(CLAIMS, &query).all().await?.claims)
}

/// The claims of other accounts that a payer owes.
async fn owed_by(client: &Client, payer: AccountId) -> Result<Vec<ClaimName>, Failure> {
    let mut query = AllReservationsQuery { account: AccountText(payer), all: Some(true), after: None };
    let mut owed: Vec<ClaimName> = Vec::new();
    loop {
        let page: ReservationPage = client.fetch(RESERVATIONS, &query).await?;
        for open in &page.reservations {
            let Ok(AnyInstruction::Entitlement(own)) = AnyInstruction::try_from(&open.release) else { continue };
            let Instruction::Claim { claim, .. } = *own;
            if claim.payer == payer && claim.account != payer {
                owed.push(<ClaimName as Written<ClaimId>>::of(&claim));
            }
        }
        query.after = page.next;
        if query.after.is_none() {
            return Ok(owed);
        }
    }
}

pub(super) async fn list(
    global: &GlobalArguments,
    client: &Client,
    book: &AssetBook,
    account: AccountId,
) -> Result<(), Failure> {
    let page = Listed { claims: all(client, account).await?, owed: owed_by(client, account).await? };
    global.answer(&page, || {
        let mut rows = table(["security", "payer", "coupons", "units", "principal"]);
        for claim in &page.claims {
            rows.add_row([
                claim.asset.0.to_string(),
                claim.payer.0.to_string(),
                book.text(claim.coupons.0, claim.currency.0.as_str()),
                book.text(claim.units.0, claim.asset.0.as_str()),
                book.text(claim.principal.0, claim.currency.0.as_str()),
            ]);
        }
        let own =
            if page.claims.is_empty() { format!("{account} can claim no coupons or principal") } else { text(&rows) };
        if page.owed.is_empty() {
            return own;
        }
        let mut debts = table(["security", "holder", "currency"]);
        for claim in &page.owed {
            debts.add_row([claim.asset.0.to_string(), claim.account.0.to_string(), claim.currency.0.to_string()]);
        }
        format!(
            "{own}\n{account} owes these claims, whose amounts `syndic distribution claims HOLDER` prints:\n{}",
            text(&debts)
        )
    });
    Ok(())
}

impl Claim {
    pub(super) async fn run(&self, global: &GlobalArguments, client: &Client, book: &AssetBook) -> Result<(), Failure> {
        let &Self { asset, account, to, .. } = self;
        let mut claims = all(client, account).await?;
        claims.retain(|claim| {
            claim.asset.0 == asset
                && self.from.is_none_or(|payer| payer == claim.payer.0)
                && self.currency.is_none_or(|currency| currency == claim.currency.0)
        });
        if claims.is_empty() {
            return Err(Failure::usage(format!("{account} has no such unpaid coupon or principal of {asset}"))
                .code("no_claim")
                .hint(format!("nodes pay a claim as soon as they can: see `syndic history {account}`")));
        }
        let ids =
            claims.iter().map(|claim| ClaimId { asset, account, payer: claim.payer.0, currency: claim.currency.0 });
        let instructions = ids.map(|claim| Instruction::Claim { claim, to }.into()).collect();
        let signing = SigningArguments { is_idempotent: true, ..self.signing.clone() };
        act(global, client, &signing, book, instructions).await.map_err(|failure| {
            if to.is_none() && failure.code.as_deref().is_some_and(|code| CANNOT_RECEIVE.contains(&code)) {
                failure
                    .hint(format!("to have another account paid, add --to ACCOUNT and sign with the keys of {account}"))
            } else {
                failure
            }
        })
    }
}
