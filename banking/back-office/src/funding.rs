//! Tells a bank's own payments from those that its settlement account carries for its customers.
//!
//! The counterparty of a direct credit is a settlement account, and a transfer back to that account reaches no customer.

use crate::download::Download;
use crate::failure::Failure;
use crate::search_index::when_indexed;
use crate::sending::visible;
use std::collections::BTreeSet;
use syndic_client::api::booking::{BOOKINGS, BookingPage, BookingsQuery};
use syndic_client::api::text::{AccountText, AssetText};
use syndic_client::api::transaction::Direction;
use syndic_client::client::Client;
use syndic_rules::direct::is_direct_credit;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::instruction::Instruction as Any;
use syndic_types::payment_record::PaymentKind;

/// How many of the latest credits from a settlement account are examined.
const CREDITS_MAX: usize = 32;

/// A payer, a payee and an asset.
type Payment = (AccountId, AccountId, AssetCode);

/// Why a payment to a settlement account is refused, and what to do.
pub fn explanation(payee: AccountId) -> String {
    format!(
        "{payee} is a bank's settlement account, so a transfer to it reaches none of the customers who paid through it: \
         refund with `syndic return PAYMENT`, or pay the bank itself with `syndic transfer --to-bank`"
    )
}

/// Stops a transaction with a transfer, split or standing order that looks like a refund to a bank's customer.
pub async fn check(client: &Client, instructions: &[Any]) -> Result<(), Failure> {
    let payments: BTreeSet<Payment> = instructions
        .iter()
        .flat_map(Any::intended)
        .filter(|own| matches!(own.kind, PaymentKind::Transfer | PaymentKind::Split | PaymentKind::StandingOrder))
        .filter_map(|own| Some((own.payer, own.payee?, own.asset)))
        .collect();
    // A deposit's transfer does reach a customer.
    if payments.is_empty() || instructions.iter().any(|each| matches!(each, Any::Direct(_))) {
        return Ok(());
    }
    let mistaken = mistaken_refunds(client, payments).await?;
    mistaken.first().map_or(Ok(()), |(_, payee, _)| Err(Failure::usage(explanation(*payee))))
}

/// The payments to a settlement account from which their payer has received direct credits.
pub(crate) async fn mistaken_refunds(
    client: &Client,
    payments: BTreeSet<Payment>,
) -> Result<BTreeSet<Payment>, Failure> {
    let (directory, mut found) = (client.directory().await?, BTreeSet::new());
    let banks: BTreeSet<_> = payments.iter().map(|(_, payee, asset)| (payee.institution, *asset)).collect();
    for (bank, asset) in banks {
        if directory.reads_v2(bank)
            && let Some((account, _)) = visible(client.deposit_address(bank, asset).await)?
        {
            for &payment in &payments {
                if (payment.1, payment.2) == (account, asset) && has_direct_credit(client, payment).await? {
                    found.insert(payment);
                }
            }
        }
    }
    Ok(found)
}

async fn has_direct_credit(client: &Client, (payer, payee, asset): Payment) -> Result<bool, Failure> {
    let mut query = BookingsQuery {
        account: Some(AccountText(payer)),
        counterparty: Some(AccountText(payee)),
        asset: Some(AssetText(asset)),
        newest_first: Some(true),
        ..BookingsQuery::default()
    };
    let mut credits = Vec::new();
    loop {
        let page = when_indexed(|| client.fetch::<BookingPage>(BOOKINGS, &query)).await;
        let Some(page) = visible(page)? else { break };
        credits.extend(page.bookings.iter().filter(|own| own.direction == Direction::Credit).map(|own| own.payment.0));
        query.after = page.next;
        if query.after.is_none() || credits.len() >= CREDITS_MAX {
            break;
        }
    }
    for id in credits.into_iter().take(CREDITS_MAX) {
        if is_direct_credit(&Download(client), id).await? {
            return Ok(true);
        }
    }
    Ok(false)
}
