//! Finding payments to other banks, with the statuses that the node gives them.

use crate::failure::Failure;
use crate::search_index::when_indexed;
use crate::statuses::{self, Statuses};
use syndic_client::api::booking::{BOOKINGS_LIMIT_MAX, BookingsQuery};
use syndic_client::api::gateway::GatewayInfo;
use syndic_client::api::payment_record::{PAYMENTS, PaymentPage};
use syndic_client::api::text::AccountText;
use syndic_client::client::Client;
use syndic_client::interbank::private_ledger::position_account;
use syndic_types::account::AccountId;

/// Whether a payment between these accounts goes to another bank. The gateway's own bookings do not.
fn leaves(gateway: &GatewayInfo, payer: AccountId, payee: AccountId) -> bool {
    gateway.is_proxy(payee) && !gateway.is_proxy(payer) && payer != position_account(gateway.bank.0)
}

/// The payments of a query that go from a wanted payer to another bank.
pub async fn search(
    client: &Client,
    gateway: &GatewayInfo,
    query: BookingsQuery,
    is_wanted: impl Fn(AccountId) -> bool,
) -> Result<Statuses, Failure> {
    let is_outgoing = |payer: Option<&AccountText>, payee: Option<&AccountText>| {
        payer.zip(payee).is_some_and(|(payer, payee)| is_wanted(payer.0) && leaves(gateway, payer.0, payee.0))
    };
    let (mut query, mut ids) = (BookingsQuery { limit: Some(BOOKINGS_LIMIT_MAX), ..query }, Vec::new());
    loop {
        let page = when_indexed(|| client.fetch::<PaymentPage>(PAYMENTS, &query)).await?;
        let own = page.payments.iter().filter(|each| is_outgoing(each.originator.as_ref(), each.beneficiary.as_ref()));
        ids.extend(own.filter_map(|record| Some(record.record_id()?.instruction)));
        query.after = page.next;
        if query.after.is_none() {
            break;
        }
    }
    let mut found = statuses::of(client, ids, false).await?;
    found.payments.retain(|each| is_outgoing(each.originator.as_ref(), each.beneficiary.as_ref()));
    Ok(found)
}

/// The deposits of wanted payers that await a bank's answer on the shared ledger.
pub(crate) async fn open_deposits(client: &Client, is_wanted: impl Fn(AccountId) -> bool) -> Result<Statuses, Failure> {
    let mut ids = Vec::new();
    for bank in client.banks().await?.banks {
        if bank.profile.is_some() {
            let open = client.open_deposits(bank.institution.0).await?;
            ids.extend(open.iter().filter(|each| !each.amount.is_zero() && is_wanted(each.payer)).map(|each| each.id));
        }
    }
    statuses::of(client, ids, false).await
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_client::interbank::private_ledger::suspense_account;

    #[test]
    fn only_a_credit_to_a_proxy_account_from_a_customer_or_suspense_leaves_the_bank() {
        let [alice, bob] = ["AB11-1001", "CD23-2002"].map(|text| text.parse::<AccountId>().unwrap());
        let (bank, gateway) = (alice.institution, GatewayInfo::new(alice.institution, [bob.institution]));
        let pairs =
            [(alice, bob), (suspense_account(bank), bob), (position_account(bank), bob), (bob, alice), (alice, alice)];
        assert_eq!(pairs.map(|(payer, payee)| leaves(&gateway, payer, payee)), [true, true, false, false, false]);
    }
}
