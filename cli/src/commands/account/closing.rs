//! `syndic account close`, and abandoning what the account still holds.

use super::consents::tell;
use crate::context::{GlobalArguments, has_protocol_4, needs_protocol_4};
use crate::submission::acting::{SigningArguments, act};
use crate::terminal::output;
use crate::terms::signed_terms::confirm;
use clap::Args;
use std::io::IsTerminal;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::parse;
use syndic_back_office::failure::{Exit, Failure};
use syndic_client::api::asset::AssetKind;
use syndic_client::api::booking::BookingsQuery;
use syndic_client::api::families::entitlement::{CLAIMS, ClaimPage, ClaimsQuery};
use syndic_client::api::families::mandate::{MANDATES, MandatePage, MandateStatus, MandatesQuery};
use syndic_client::api::families::settlement::views::{Clearing, SETTLEMENT, SettlementQuery};
use syndic_client::api::gateway::GatewayInfo;
use syndic_client::api::outstanding::{OutstandingPayment, OutstandingQuery};
use syndic_client::api::payment_status::PaymentStatus;
use syndic_client::api::text::{AccountText, AssetText};
use syndic_client::client::Client;
use syndic_rules::outgoing;
use syndic_rules::outstanding::{groups, is_authorised};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::policy;
use syndic_types::instruction::{Actor, Instruction};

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

/// The ids of the account's payments to other banks that are pending.
async fn pending(client: &Client, gateway: &GatewayInfo, account: AccountId) -> Result<Vec<String>, Failure> {
    let query = BookingsQuery { account: Some(AccountText(account)), ..BookingsQuery::default() };
    let all =
        outgoing::search(&syndic_back_office::download::Download(client), gateway, query, |payer| payer == account)
            .await?
            .payments;
    Ok(all.into_iter().filter(|each| each.status == PaymentStatus::Pending).filter_map(|each| each.id).collect())
}

/// A closed account cannot take back a payment that another bank returns.
async fn warn_of_pending(client: &Client, account: AccountId) {
    let Ok(Some(gateway)) = client.gateway().await else { return };
    let risk = "a payment that is returned after the account is closed goes to the bank's suspense account";
    match pending(client, &gateway, account).await {
        Ok(records) => {
            if let Some(first) = records.first() {
                output::note(format_args!(
                    "warning: {account} has {} pending payment(s) to other banks, such as {first}; {risk}",
                    records.len()
                ));
            }
        }
        Err(failure) => output::note(format_args!(
            "warning: cannot tell whether {account} has pending payments to other banks ({}); {risk}",
            failure.error
        )),
    }
}

/// The unexpired vouchers in other hands that the account funds, or that only it redeems.
async fn dependent_vouchers(client: &Client, book: &AssetBook, account: AccountId) -> Result<Vec<String>, Failure> {
    let (id, now, mut found) = (account.to_string(), client.status().await?.block_time.0, Vec::new());
    let balances = client.balances(&id).await?.balances;
    for voucher in client.vouchers().await?.vouchers {
        let own = balances.iter().find(|each| each.asset == voucher.asset).map_or(0, |each| each.available.0);
        let (terms, issued) = (&voucher.terms, voucher.supply.0.saturating_sub(own));
        if issued > 0 && now < terms.until.0 && (terms.fund == id || terms.redeemers == [id.as_str()]) {
            found.push(book.text(issued, &voucher.asset));
        }
    }
    Ok(found)
}

/// What its bank owes and is owed in the clearings in which the account is a settlement account.
async fn queued_debts(client: &Client, book: &AssetBook, account: AccountId) -> Result<Vec<String>, Failure> {
    let mut found = Vec::new();
    for currency in client.assets().await?.assets.iter().filter(|each| matches!(each.kind, AssetKind::Currency)) {
        let query = SettlementQuery { currency: AssetText(parse("asset", &currency.asset)?) };
        let clearing: Clearing = match client.fetch(SETTLEMENT, &query).await {
            Err(error) if error.problem().is_some_and(|problem| problem.status == 404) => continue,
            answer => answer?,
        };
        if clearing.members.iter().all(|member| member.forecast.account.0 != account) {
            continue;
        }
        for member in &clearing.members {
            for debt in member.bilaterals.iter().filter(|debt| debt.owed.0 > 0) {
                let (debtor, creditor) = (member.institution.0, debt.counterparty.0);
                if [debtor, creditor].contains(&account.institution) {
                    found.push(format!("{debtor} owes {creditor} {}", book.text(debt.owed.0, &currency.asset)));
                }
            }
        }
    }
    Ok(found)
}

/// Lists the account's outstanding payments and mandates, and fails if its closure would leave a payment unpaid.
async fn check_outstanding(client: &Client, account: AccountId) -> Result<(), Failure> {
    let (what, fate) = ("payments from and to the account", "are outstanding");
    let Some(all) = client.outstanding_payments(&OutstandingQuery::of(Actor::Account(account))).await? else {
        tell(what, fate, Err("the node is of an earlier release".to_owned()));
        return Ok(());
    };
    let (book, own, mut mandates) = (AssetBook::load(client).await?, Some(AccountText(account)), Vec::new());
    tell(what, fate, Ok(groups(&all).iter().map(|group| group.text(&book.decimals)).collect()));
    for (payer, creditor) in [(own.clone(), None), (None, own)] {
        let query = MandatesQuery { payer, creditor, reference: None, after: None };
        let found = client.pages::<MandatePage>(MANDATES, &query).all().await?.mandates;
        let active = found.iter().filter(|each| each.status == MandateStatus::Active);
        mandates
            .extend(active.map(|each| format!("{} from {} to {}", each.reference.0, each.payer.0, each.creditor.0)));
    }
    tell("mandates", "cannot be used once the account is closed", Ok(mandates));
    // The ledger itself refuses a closure under a hold or the account's own reservations, and a claim survives it.
    let is_lost = |each: &OutstandingPayment| match each.source.as_str() {
        "hold" | "auction" | "offer" | "claim" => false,
        source if each.payer.0 == account => !each.is_reserved && !matches!(source, "standing-order" | "contract"),
        source => source != "distribution",
    };
    let vouchers = dependent_vouchers(client, &book, account).await?;
    let strands_vouchers = tell("vouchers", "cannot be redeemed once the account is closed", Ok(vouchers));
    let debts = queued_debts(client, &book, account).await?;
    let blocks_debts = tell("obligations", "wait until the bank joins the clearing with another account", Ok(debts));
    if strands_vouchers || blocks_debts || all.iter().any(|each| is_authorised(each) && is_lost(each)) {
        let error = format!("closing {account} would leave outstanding payments unpaid; nothing was sent");
        return Err(Failure::new(Exit::Refused, error).code("payments_outstanding"));
    }
    Ok(())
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
        warn_of_pending(client, account).await;
        match check_outstanding(client, account).await {
            Err(failure) if !self.allow_unpaid && !signing.is_repeat() => {
                return Err(failure.hint("have its outstanding payments made, or cancelled and set up for another account; or add --allow-unpaid"));
            }
            _ => {}
        }
        if self.abandon {
            if !has_protocol_4(client).await? {
                return Err(needs_protocol_4("--abandon"));
            }
            book = AssetBook::load(client).await?;
            instructions = self.abandoning(client, &book, account).await?;
            if !instructions.is_empty() && !self.yes && signing.unsigned.is_none() && std::io::stdin().is_terminal() {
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
