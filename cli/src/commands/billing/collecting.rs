//! Paying a shop's bills, oldest first, up to the first that fails.
//!
//! The order matters twice: the node looks for arrears only after the last paid bill, and the bank must not credit a fee that
//! the shop has not paid.

use super::report::Bill;
use super::{Shop, fees_of};
use crate::clock::valid_for;
use crate::signing::signing_key::SigningKey;
use crate::submission::acting::parse;
use crate::terminal::failure::Failure;
use std::time::Duration;
use syndic_client::api::fees::{FeeBillStatus, FeesQuery, bill_order};
use syndic_client::api::number::Whole;
use syndic_client::api::refusal::ORDER_REPEATED;
use syndic_client::api::text::{DigestText, IdText};
use syndic_client::client::Client;
use syndic_client::signer::Signer;
use syndic_client::submission::fresh_reference;
use syndic_client::tasks::keys;
use syndic_types::account::AccountId;
use syndic_types::families::mandate::{self, Action, Collect, MandateId};
use syndic_types::instruction::{Instruction, Transfer, TransferAmount};
use syndic_types::numbers::Amount;

const VALIDITY: Duration = Duration::from_secs(300);

pub(super) struct Collector<'a> {
    pub(super) client: &'a Client,
    pub(super) keys: &'a [SigningKey],
    pub(super) timeout: Duration,
}

impl Collector<'_> {
    pub(super) async fn collect(&self, shop: &mut Shop) {
        let Shop { fee_account, mandate, bills } = shop;
        let mut unpaid: Option<String> = None;
        for bill in bills.iter_mut().filter(|bill| bill.day.status == FeeBillStatus::Due) {
            if let Some(date) = &unpaid {
                bill.fail(Failure::usage(format!("the bill of {date} must be paid first")).code("earlier_bill_due"));
            } else if let Err(failure) = Box::pin(self.pay(*fee_account, mandate.as_ref(), bill)).await {
                unpaid = Some(bill.day.date.clone());
                bill.fail(failure);
            }
        }
    }

    async fn pay(&self, fee_account: AccountId, mandate: Option<&IdText>, bill: &mut Bill) -> Result<(), Failure> {
        let amount = bill.day.fees.0.abs_diff(bill.day.credits.0);
        let instructions = vec![instruction(fee_account, mandate, bill, Amount::new(amount))?];
        let signers: Vec<&dyn Signer> = self.keys.iter().map(|key| key as &dyn Signer).collect();
        let until = valid_for(VALIDITY);
        let signed = self.client.build_and_sign(instructions, &signers, fresh_reference(until), until).await?;
        match keys::submit(self.client, &signed, self.timeout, false).await.map_err(Failure::from) {
            Ok(_) => {
                let paid = if bill.day.owed() > 0 { &mut bill.day.collected } else { &mut bill.day.credited };
                *paid = Some(Whole(amount));
                bill.day.transaction = Some(DigestText(signed.content.id().0));
                bill.day.status = FeeBillStatus::Settled;
                bill.is_new = true;
            }
            // Another run was faster, or the key was used for something else. The node tells which.
            Err(failure) if failure.has_code(ORDER_REPEATED) => {
                let query = FeesQuery {
                    account: bill.shop.clone(),
                    asset: bill.asset.clone(),
                    from: Some(bill.day.from),
                    until: Some(Whole(bill.day.from.0.saturating_add(1))),
                    arrears: None,
                    after: None,
                };
                let again = fees_of(self.client, query, false).await?.bills.pop();
                bill.day = again.filter(|day| day.transaction.is_some()).ok_or(failure)?;
            }
            Err(failure) => return Err(failure),
        }
        Ok(())
    }
}

fn instruction(bank: AccountId, mandate: Option<&IdText>, bill: &Bill, amount: Amount) -> Result<Instruction, Failure> {
    let (shop, asset, date) = (bill.shop.0, bill.asset.0, &bill.day.date);
    let order = bill_order(shop, asset, date).ok_or_else(|| Failure::usage(format!("{date} is no billing day")))?;
    if bill.day.owed() < 0 {
        return Ok(Instruction::Transfer(Transfer {
            from: bank,
            to: shop,
            asset,
            amount: TransferAmount::Exact(amount),
            order: Some(order),
            end_to_end_id: None,
            remittance: Some(parse("remittance", &format!("Fee credit {date}"))?),
            refundable_until: None,
        }));
    }
    let ended = || Failure::usage("the shop has no mandate: it must accept the tariff again").code("no_mandate");
    let id = MandateId { payer: shop, creditor: bank, reference: mandate.ok_or_else(ended)?.0.clone() };
    let remittance = Some(parse("remittance", &format!("Fees {date}"))?);
    let collect = Collect { payee: bank, asset, amount, order, end_to_end_id: None, remittance };
    Ok(mandate::Instruction::Mandate(id, Action::Collect(collect)).into())
}
