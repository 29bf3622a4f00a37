//! `syndic billing settle`.

use super::collecting::claim;
use super::tariffs::offers;
use super::{bills_of, start_of};
use crate::context::GlobalArguments;
use crate::submission::acting::{SigningArguments, act, act_for_id};
use clap::Args;
use jiff::civil::Date;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::calendar::date;
use syndic_back_office::failure::Failure;
use syndic_back_office::failure::parse;
use syndic_client::api::fees::{FeeBillStatus, FeeSettlement};
use syndic_client::client::Client;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::instruction::{Actor, Instruction};
use syndic_types::numbers::Timestamp;

#[derive(Debug, Args)]
pub(crate) struct Settle {
    /// Asset code
    asset: AssetCode,
    /// Billing day, such as 2027-01-31
    #[arg(value_parser = date)]
    date: Date,
    /// The shop's account
    #[arg(long, value_name = "ACCOUNT")]
    shop: AccountId,
    /// The bill was paid in another way, such as by transfer
    #[arg(long, required_unless_present = "write_off", conflicts_with = "write_off")]
    paid: bool,
    /// The bank gives up the bill. Its amount is deducted from credits for that day's sales
    #[arg(long)]
    write_off: bool,
    #[command(flatten)]
    signing: SigningArguments,
}

impl Settle {
    pub(super) async fn run(&self, global: &GlobalArguments, client: &Client, book: &AssetBook) -> Result<(), Failure> {
        let (shop, asset, date) = (self.shop, self.asset, self.date);
        let manual = if self.paid && !self.write_off { FeeSettlement::Paid } else { FeeSettlement::WrittenOff };
        let none = || Failure::usage(format!("{shop} has no bill in {asset} that is due for {date}"));
        let known = offers(client, shop.to_string()).await?;
        let offer = known.offers.iter().find(|each| each.asset.0 == asset).ok_or_else(none)?;
        let from = start_of(date, offer)?;
        let mut bills = bills_of(client, shop, asset, from, true).await?;
        let bill = bills.pop().filter(|last| last.from.0 == from).ok_or_else(none)?;
        let size = bill.fees.0.abs_diff(bill.credits.0);
        let is_difference =
            self.paid && bill.status == FeeBillStatus::Differs && bill.manual.is_none() && bill.set_off.is_none();
        let transaction = if bill.manual == Some(manual) {
            None
        } else if bill.status != FeeBillStatus::Due && !is_difference {
            return Err(none().hint(format!("see `syndic billing {date} --shop {shop}`")));
        } else if self.write_off && bill.owed() < 0 {
            return Err(Failure::usage(format!("the bank owes the bill of {date}, and cannot write it off")));
        } else if let Some(earlier) = bills.iter().find(|each| each.status == FeeBillStatus::Due) {
            return Err(
                Failure::usage(format!("the bill of {} must be settled first", earlier.date)).code("earlier_bill_due")
            );
        } else {
            let record = Instruction::RecordPut {
                by: Actor::Account(offer.fee_account.0),
                document: FeeSettlement::document(shop, asset, Timestamp::new(bill.from.0)),
                topic: parse("topic", &manual.write(size))?,
                supersedes: None,
            };
            let mut instructions = vec![record];
            // The payment that left a difference may have claimed the key.
            if !is_difference {
                instructions.push(claim(offer.fee_account.0, shop, asset, &bill.date)?);
            }
            // The ledger refuses a second settlement of the bill.
            let signing = SigningArguments { is_idempotent: true, ..self.signing.clone() };
            if signing.is_deferred() {
                return act(global, client, &signing, book, instructions).await;
            }
            Some(act_for_id(&global.quiet(), client, &signing, book, instructions).await?)
        };
        let amount = book.text(size, asset.as_str());
        let already = if transaction.is_none() { "already " } else { "" };
        let answer = serde_json::json!({ "state": manual, "transaction": transaction });
        global.answer_done(&answer, || format!("{already}{}: {amount}, the bill of {shop} for {date}", manual.topic()));
        Ok(())
    }
}
