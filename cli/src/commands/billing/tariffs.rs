//! `syndic billing offer` and `syndic billing accept`.

use super::settling::Settle;
use crate::context::{GlobalArguments, amount_text};
use crate::submission::acting::{SigningArguments, act, act_for_id};
use crate::terminal::output;
use clap::{Args, Subcommand};
use syndic_back_office::assets::AssetBook;
use syndic_back_office::clock::now;
use syndic_back_office::failure::Failure;
use syndic_client::api::account::AccountStatus;
use syndic_client::api::fees::{FEE_TARIFFS, FeeOffer, FeeOffers, FeeTariff, FeeTariffsQuery, OFFERS_MAX, Offer};
use syndic_client::client::Client;
use syndic_rules::period::Zone;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::staff::is_internal;
use syndic_types::instruction::Instruction;
use syndic_types::numbers::Amount;

const KEYS_HINT: &str = "a fee account is an ordinary account with exactly the bank's operator keys and threshold. After \
                         those change, the bank runs `syndic account set-keys` on it, or `syndic key-recovery start` \
                         if the old keys are lost";

/// The commands.
#[derive(Debug, Subcommand)]
pub(crate) enum TariffCommand {
    /// Offer a tariff to the bank's shops, in place of the last offer; the operator signs
    Offer(Box<NewOffer>),
    /// Accept the bank's offer, in place of the present tariff; the shop signs
    Accept(Box<Accept>),
    /// Record that a due bill was paid in another way, or write it off. This is final; the fee account signs
    Settle(Box<Settle>),
}

#[derive(Debug, Args)]
pub(crate) struct NewOffer {
    /// Asset code
    asset: AssetCode,
    /// Fee account, which has the bank's operator keys. To change it, close it first
    #[arg(long, value_name = "ACCOUNT")]
    account: AccountId,
    /// Percentage of each payment, such as 0.6
    #[arg(long, value_name = "PERCENT", allow_negative_numbers = true)]
    rate: String,
    /// Fixed part of each fee
    #[arg(long, value_name = "AMOUNT", default_value = "0", allow_negative_numbers = true)]
    fixed: String,
    /// Largest fee for one payment
    #[arg(long, value_name = "AMOUNT", allow_negative_numbers = true)]
    max: Option<String>,
    /// The most that the bank can collect from a shop in a calendar month
    #[arg(long, value_name = "AMOUNT", allow_negative_numbers = true, value_parser = amount_text)]
    limit: String,
    /// Time zone in which billing days begin. The first offer in an asset fixes its present offset [default: UTC]
    #[arg(long, value_name = "ZONE", allow_hyphen_values = true)]
    timezone: Option<Zone>,
    #[command(flatten)]
    signing: SigningArguments,
}

#[derive(Debug, Args)]
pub(crate) struct Accept {
    /// Asset code
    asset: AssetCode,
    /// The shop's account
    #[arg(long, value_name = "ACCOUNT")]
    shop: AccountId,
    #[command(flatten)]
    signing: SigningArguments,
}

/// The offers of a bank, or those to one of its accounts.
pub(super) async fn offers(client: &Client, account: String) -> Result<FeeOffers, Failure> {
    Ok(client.fetch::<FeeOffers>(FEE_TARIFFS, &FeeTariffsQuery { account }).await?)
}

/// Fails if the fee account is frozen or closed.
pub(super) async fn require_active(client: &Client, account: AccountId) -> Result<(), Failure> {
    let (state, remedy) = match client.account(&account.to_string()).await?.status {
        AccountStatus::Active => return Ok(()),
        AccountStatus::Frozen => ("frozen", "run `syndic account unfreeze`"),
        AccountStatus::Closed => ("closed", "open another, and name it in `syndic billing offer`"),
    };
    Err(Failure::usage(format!("the fee account {account} is {state}; nothing was sent"))
        .hint(format!("the bank must {remedy}; unpaid bills wait until then"))
        .code(format!("account_{state}")))
}

fn offer_of(json: &FeeOffer) -> Offer {
    Offer {
        account: json.fee_account.0,
        asset: json.asset.0,
        tariff: json.tariff.text.clone(),
        monthly_limit: Amount::new(json.monthly_limit.0),
        utc_offset: json.utc_offset,
    }
}

impl TariffCommand {
    pub(super) async fn run(&self, global: &GlobalArguments, client: &Client, book: &AssetBook) -> Result<(), Failure> {
        let (signing, done, (offer, instructions)) = match self {
            Self::Offer(command) => (&command.signing, "offered", command.plan(client, book).await?),
            Self::Accept(command) => (&command.signing, "accepted", command.plan(client).await?),
            Self::Settle(command) => return Box::pin(command.run(global, client, book)).await,
        };
        let limit = book.text(offer.monthly_limit.get(), offer.asset.as_str());
        let terms = format!("{} per payment; at most {limit} a month", offer.tariff);
        // The ledger refuses a second offer or mandate with the same number.
        let signing = SigningArguments { is_idempotent: true, ..signing.clone() };
        let transaction = if instructions.is_empty() {
            None
        } else if signing.is_deferred() {
            output::note(format_args!("note:  the tariff is {terms}"));
            return act(global, client, &signing, book, instructions).await;
        } else {
            Some(act_for_id(&global.quiet(), client, &signing, book, instructions).await?)
        };
        let answer = serde_json::json!({ "state": done, "tariff": offer.tariff, "transaction": transaction });
        global
            .answer_done(&answer, || format!("{}{done}: {terms}", if transaction.is_none() { "already " } else { "" }));
        Ok(())
    }
}

impl NewOffer {
    /// The offer, and its instructions unless it is the present one.
    async fn plan(&self, client: &Client, book: &AssetBook) -> Result<(Offer, Vec<Instruction>), Failure> {
        let (account, asset, decimals) = (self.account, self.asset, book.decimals(self.asset.as_str())?);
        let rate = self.rate.strip_suffix('%').unwrap_or(&self.rate);
        let tariff = FeeTariff::new(rate, &self.fixed, self.max.as_deref(), asset, decimals).map_err(Failure::usage)?;
        let known = offers(client, account.to_string()).await?;
        if !known.has_operator_keys || is_internal(account) {
            require_active(client, account).await?;
            return Err(Failure::usage(format!("{account} cannot be the fee account")).hint(KEYS_HINT));
        }
        let last = known.offers.iter().find(|each| each.asset.0 == asset).map(offer_of);
        if let Some(old) = last.as_ref().map(|last| last.account).filter(|old| *old != account)
            && client.account(&old.to_string()).await?.status != AccountStatus::Closed
        {
            return Err(Failure::usage(format!("the fee account cannot change while {old} is open"))
                .hint(format!("use --account {old}, or empty it and run `syndic account close`")));
        }
        let given = self.timezone.as_ref().map(|zone| zone.offset(now().get()));
        let utc_offset = given.or(last.as_ref().map(|last| last.utc_offset)).unwrap_or(0);
        let monthly_limit = book.amount(&self.limit, asset.as_str())?;
        let offer = Offer { account, asset, tariff: tariff.text, monthly_limit, utc_offset };
        let instructions = match last {
            Some(last) if last == offer => Vec::new(),
            Some(last) if last.utc_offset != utc_offset => {
                return Err(Failure::usage("the time zone cannot change after the first offer")
                    .hint("run the command without --timezone"));
            }
            _ => offer.publish(known.next_offer).ok_or_else(|| {
                Failure::usage(format!(
                    "an amount or the time zone is out of range, or the bank has made {OFFERS_MAX} offers"
                ))
            })?,
        };
        Ok((offer, instructions))
    }
}

impl Accept {
    /// The offer, and the instructions that accept it unless the shop has done so.
    async fn plan(&self, client: &Client) -> Result<(Offer, Vec<Instruction>), Failure> {
        let (shop, asset) = (self.shop, self.asset);
        let none = || Failure::usage(format!("{} offers {shop} no tariff in {asset}", shop.institution));
        let known = offers(client, shop.to_string()).await?;
        let json = known.offers.iter().find(|each| each.asset.0 == asset).ok_or_else(none)?;
        let offer = offer_of(json);
        if json.is_accepted {
            return Ok((offer, Vec::new()));
        }
        if json.accept.is_empty() {
            require_active(client, offer.account).await?;
            return Err(none().hint(KEYS_HINT));
        }
        if json.next_mandate > 1 {
            output::note(format_args!("note:  the monthly limit starts again: earlier debits do not count"));
        }
        let instructions = offer.accept(shop, json.next_mandate, &json.mandates).ok_or_else(none)?;
        Ok((offer, instructions))
    }
}
