//! Warns of agreements that name a settlement account.

use crate::context::GlobalArguments;
use std::collections::BTreeSet;
use syndic_back_office::failure::Failure;
use syndic_back_office::sending::visible;
use syndic_client::client::Client;
use syndic_types::families::agreement::{Condition, Terms};
use syndic_types::protocol::ProtocolConfig;

/// Warns of `paid` conditions that a payment of a bank's customer would meet under the protocol in force.
pub(crate) async fn warn_of_conditions(
    global: &GlobalArguments,
    client: &Client,
    terms: &Terms,
) -> Result<(), Failure> {
    let mut parties = BTreeSet::new();
    for condition in terms.clauses.iter().flat_map(|clause| clause.conditions()) {
        if let Condition::Paid { payment, .. } = condition {
            parties.extend([payment.from, payment.to].map(|account| (account, payment.asset)));
        }
    }
    let is_safe = |config: &ProtocolConfig| config.customer_payments_are_not_the_banks;
    if parties.is_empty() || is_safe(ProtocolConfig::for_version(client.status().await?.protocol.in_force)) {
        return Ok(());
    }
    for (account, asset) in parties {
        let address = visible(client.deposit_address(account.institution, asset).await)?;
        if address.is_some_and(|(settlement, _)| settlement == account) {
            global.warn(format!(
                "a `paid` condition names {account}, the settlement account of {bank}. Before protocol {needed}, a payment \
                 to or from a customer of {bank} meets that condition too, even if it is returned; name another account",
                bank = account.institution,
                needed = ProtocolConfig::first_with(is_safe),
            ));
        }
    }
    Ok(())
}
