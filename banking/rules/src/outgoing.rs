//! Finding payments to other banks, with the statuses that the node gives them.

use crate::source::{Result, Source, all_pages};
use crate::statuses::{self, Statuses};
use syndic_api_schema::booking::{BOOKINGS_LIMIT_MAX, BookingsQuery};
use syndic_api_schema::families::direct::views::DepositsQuery;
use syndic_api_schema::gateway::GatewayInfo;
use syndic_api_schema::text::AccountText;
use syndic_types::account::AccountId;
use syndic_types::families::staff::position_account;

/// Whether a payment between these accounts goes to another bank. The gateway's own bookings do not.
fn leaves(gateway: &GatewayInfo, payer: AccountId, payee: AccountId) -> bool {
    gateway.is_proxy(payee) && !gateway.is_proxy(payer) && payer != position_account(gateway.bank.0)
}

/// The payments of a query that go from a wanted payer to another bank.
pub async fn search(
    source: &dyn Source,
    gateway: &GatewayInfo,
    query: BookingsQuery,
    is_wanted: impl Fn(AccountId) -> bool,
) -> Result<Statuses> {
    let is_outgoing = |payer: Option<&AccountText>, payee: Option<&AccountText>| {
        payer.zip(payee).is_some_and(|(payer, payee)| is_wanted(payer.0) && leaves(gateway, payer.0, payee.0))
    };
    let mut query = BookingsQuery { limit: Some(BOOKINGS_LIMIT_MAX), ..query };
    let mut ids = Vec::new();
    loop {
        let page = source.payments(query.clone()).await?;
        let own = page.payments.iter().filter(|each| is_outgoing(each.originator.as_ref(), each.beneficiary.as_ref()));
        ids.extend(own.filter_map(|record| Some(record.record_id()?.instruction)));
        query.after = page.next;
        if query.after.is_none() {
            break;
        }
    }
    let mut found = statuses::of(source, ids, false).await?;
    found.payments.retain(|each| is_outgoing(each.originator.as_ref(), each.beneficiary.as_ref()));
    Ok(found)
}

/// The deposits of wanted payers that await a bank's answer on the shared ledger.
pub(crate) async fn open_deposits(source: &dyn Source, is_wanted: impl Fn(AccountId) -> bool) -> Result<Statuses> {
    let mut ids = Vec::new();
    for bank in source.banks().await?.banks {
        if bank.profile.is_some() {
            let query = DepositsQuery::new(bank.institution);
            let open = all_pages!(source.deposits(query).deposits)?;
            ids.extend(
                open.iter()
                    .filter(|deposit| deposit.amount.0 > 0 && is_wanted(deposit.payer.0))
                    .map(|deposit| deposit.id.0),
            );
        }
    }
    statuses::of(source, ids, false).await
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_api_schema::bank::suspense_account;

    #[test]
    fn only_a_credit_to_a_proxy_account_from_a_customer_or_suspense_leaves_the_bank() {
        let [alice, bob] = ["AB11-1001", "CD23-2002"].map(|text| text.parse::<AccountId>().unwrap());
        let bank = alice.institution;
        let gateway = GatewayInfo::new(alice.institution, [bob.institution]);
        let pairs =
            [(alice, bob), (suspense_account(bank), bob), (position_account(bank), bob), (bob, alice), (alice, alice)];
        assert_eq!(pairs.map(|(payer, payee)| leaves(&gateway, payer, payee)), [true, true, false, false, false]);
    }
}
