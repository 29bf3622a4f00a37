//! Paying a shop's bills, oldest first, up to the first that fails.
//!
//! The order matters twice: the node looks for arrears only after the last paid bill, and the bank must not credit a fee that
//! the shop has not paid. Once a later bill outweighs the unpaid ones, they are set off, and only the balance is paid.
//!
//! Every settlement begins at the oldest due bill and claims its idempotency key, so the ledger applies only one of two that
//! overlap. Order keys cannot ensure that: collections and transfers have separate ones.

use super::report::Bill;
use super::{Shop, bills_of};
use std::time::{Duration, Instant};
use syndic_back_office::clock::valid_for;
use syndic_back_office::failure::parse;
use syndic_back_office::failure::{Exit, Failure};
use syndic_back_office::signing_key::SigningKey;
use syndic_client::api::families::idempotency::{CONFLICT, REPEATED};
use syndic_client::api::fees::{FeeBillStatus, SET_OFF_PREFIX, bill_order};
use syndic_client::api::number::Whole;
use syndic_client::api::refusal::ORDER_REPEATED;
use syndic_client::api::text::{DigestText, IdText};
use syndic_client::client::Client;
use syndic_client::signer::Signer;
use syndic_client::submission::fresh_reference;
use syndic_client::tasks::keys;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::idempotency;
use syndic_types::families::mandate::{self, Action, Collect, MandateId};
use syndic_types::hash::Digest;
use syndic_types::instruction::{Actor, Instruction, Transfer, TransferAmount};
use syndic_types::numbers::Amount;

const VALIDITY: Duration = Duration::from_secs(300);
const READ_AGAIN: Duration = Duration::from_millis(200);

pub(super) struct Collector<'a> {
    pub(super) client: &'a Client,
    pub(super) keys: &'a [SigningKey],
    pub(super) timeout: Duration,
}

/// What a shop owes for a bill and the unpaid ones before it.
struct Balance {
    owed: i128,
    /// The first day of those.
    since: Option<String>,
}

impl Collector<'_> {
    pub(super) async fn collect(&self, shop: &mut Shop) {
        let Shop { fee_account, mandate, bills } = shop;
        let mut unpaid: Vec<&mut Bill> = Vec::new();
        // After an unknown outcome, a bill may be paid after all.
        let mut is_certain = true;
        for bill in bills.iter_mut().filter(|bill| bill.day.status == FeeBillStatus::Due) {
            let owed = bill.day.owed() + unpaid.iter().map(|each| each.day.owed()).sum::<i128>();
            let outweighs = if bill.day.owed() < 0 { owed < 0 } else { (1..=bill.day.owed()).contains(&owed) };
            let outcome = match unpaid.first().map(|first| first.day.date.clone()) {
                // The ledger has no payment of zero that could record this set-off.
                Some(date) if owed == 0 && is_certain => Err(Failure::usage(format!(
                    "the bills since {date} cancel out; record each with `syndic billing settle --paid`"
                ))
                .code("earlier_bill_due")),
                Some(date) if !outweighs || !is_certain => {
                    Err(Failure::usage(format!("the bill of {date} must be paid first")).code("earlier_bill_due"))
                }
                since => Box::pin(self.pay(*fee_account, mandate.as_ref(), bill, &Balance { owed, since })).await,
            };
            match outcome {
                Ok(Some(transaction)) => {
                    let set_off = (!unpaid.is_empty()).then(|| bill.day.date.clone());
                    for each in std::mem::take(&mut unpaid).into_iter().chain([bill]) {
                        each.settle(DigestText(transaction), set_off.clone());
                    }
                }
                Ok(None) if unpaid.is_empty() && bill.day.set_off.is_none() => {}
                // Another run has settled more than this bill.
                Ok(None) => return,
                Err(failure) => {
                    is_certain &= matches!(failure.exit, Exit::Usage | Exit::Refused) && !is_key_used(&failure);
                    bill.fail(failure);
                    unpaid.push(bill);
                }
            }
        }
    }

    /// Returns the transaction, unless another run has paid the bill.
    async fn pay(
        &self,
        fee_account: AccountId,
        mandate: Option<&IdText>,
        bill: &mut Bill,
        balance: &Balance,
    ) -> Result<Option<Digest>, Failure> {
        let amount = u64::try_from(balance.owed.unsigned_abs()).map_err(Failure::usage)?;
        let oldest = claim(fee_account, bill.shop.0, bill.asset.0, balance.since.as_ref().unwrap_or(&bill.day.date))?;
        let instructions =
            vec![instruction(fee_account, mandate, bill, Amount::new(amount), balance.since.as_deref())?, oldest];
        let signers: Vec<&dyn Signer> = self.keys.iter().map(|key| key as &dyn Signer).collect();
        let until = valid_for(VALIDITY);
        let signed = self.client.build_and_sign(instructions, &signers, fresh_reference(until), until).await?;
        match keys::submit(self.client, &signed, self.timeout, false).await.map_err(Failure::from) {
            Ok(_) => {
                let paid = if bill.day.owed() > 0 { &mut bill.day.collected } else { &mut bill.day.credited };
                *paid = Some(Whole(amount));
                Ok(Some(signed.content.id().0))
            }
            // Another run was faster, or the key was used for something else. The node tells which.
            Err(failure) if is_key_used(&failure) => {
                let began = Instant::now();
                loop {
                    let again = bills_of(self.client, bill.shop.0, bill.asset.0, bill.day.from.0, false).await?.pop();
                    if let Some(day) = again.filter(|day| day.transaction.is_some() || day.manual.is_some()) {
                        bill.day = day;
                        return Ok(None);
                    }
                    if !failure.has_code(REPEATED) {
                        return Err(failure);
                    }
                    // This very payment was made, in a block that the answering node does not show yet.
                    if began.elapsed() >= self.timeout {
                        return Err(Failure::new(Exit::Unknown, failure.error));
                    }
                    tokio::time::sleep(READ_AGAIN).await;
                }
            }
            Err(failure) => Err(failure),
        }
    }
}

fn is_key_used(failure: &Failure) -> bool {
    [ORDER_REPEATED, REPEATED, CONFLICT].into_iter().any(|code| failure.has_code(code))
}

/// Claims the idempotency key of a bill.
pub(super) fn claim(bank: AccountId, shop: AccountId, asset: AssetCode, date: &str) -> Result<Instruction, Failure> {
    let key = parse("idempotency key", &format!("fees-{asset}-{date}-{shop}"))?;
    Ok(idempotency::Instruction::Claim { by: Actor::Account(bank), key }.into())
}

fn instruction(
    bank: AccountId,
    mandate: Option<&IdText>,
    bill: &Bill,
    amount: Amount,
    since: Option<&str>,
) -> Result<Instruction, Failure> {
    let (shop, asset, date) = (bill.shop.0, bill.asset.0, &bill.day.date);
    let order = bill_order(shop, asset, date).ok_or_else(|| Failure::usage(format!("{date} is no billing day")))?;
    let end_to_end_id = since.map(|date| parse("end-to-end id", &format!("{SET_OFF_PREFIX}{date}"))).transpose()?;
    if bill.day.owed() < 0 {
        return Ok(Instruction::Transfer(Transfer {
            from: bank,
            to: shop,
            asset,
            amount: TransferAmount::Exact(amount),
            order: Some(order),
            end_to_end_id,
            remittance: Some(parse("remittance", &format!("Fee credit {date}"))?),
            refundable_until: None,
        }));
    }
    let ended = || Failure::usage("the shop has no mandate: it must accept the tariff again").code("no_mandate");
    let id = MandateId { payer: shop, creditor: bank, reference: mandate.ok_or_else(ended)?.0.clone() };
    let remittance = Some(parse("remittance", &format!("Fees {date}"))?);
    let collect = Collect { payee: bank, asset, amount, order, end_to_end_id, remittance };
    Ok(mandate::Instruction::Mandate(id, Action::Collect(collect)).into())
}
