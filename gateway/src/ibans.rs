//! Asking a ledger whom IBANs name.
//!
//! A bank's pattern may give an IBAN to one account, and an older alias to another. A line to the pattern's account does not say
//! whether its payer named that IBAN, so the account gets no payment while the alias exists.

use crate::fault::Fault;
use std::collections::BTreeSet;
use syndic_client::api::booked::ReturnText;
use syndic_client::api::families::alias::{ALIASES_QUERY, ALIASES_QUERY_MAX, AliasOwners, Aliases};
use syndic_client::client::Client;
use syndic_client::interbank::{Line, LineKind};
use syndic_types::account::AccountId;
use syndic_types::families::directory::Directory;

/// An account, and an IBAN that its bank's pattern gives to it.
pub(crate) type Iban = (AccountId, String);

/// Returns, requests and pulls name their payee by its id.
pub(crate) fn may_name_iban(line: &Line) -> bool {
    line.kind == LineKind::Payment
        && line.details.request.is_none()
        && line.details.answers.is_none()
        && ReturnText::read(line.remittance.as_str()).is_none()
}

pub(crate) fn of(directory: &Directory, accounts: &BTreeSet<AccountId>) -> Vec<Iban> {
    let mut ibans = Vec::new();
    for account in accounts {
        let Some(profile) = directory.get(account.institution) else { continue };
        ibans.extend(profile.patterns().filter_map(|pattern| Some((*account, pattern.iban(account.number)?))));
    }
    ibans
}

/// The accounts whose IBAN is, on a client's ledger, the alias of another account at their bank.
pub(crate) async fn contested(client: &Client, ibans: &[Iban]) -> Result<BTreeSet<AccountId>, Fault> {
    let mut found = BTreeSet::new();
    for some in ibans.chunks(ALIASES_QUERY_MAX) {
        let request = Aliases { aliases: some.iter().map(|(_, iban)| iban.clone()).collect() };
        let answer: AliasOwners = client
            .query(ALIASES_QUERY, &request)
            .await
            .map_err(|error| Fault::unavailable(format!("cannot look up the payees' IBANs: {error}")))?;
        for ((account, iban), owners) in some.iter().zip(answer.owners) {
            let mut owners = owners.iter().filter_map(|owner| owner.parse::<AccountId>().ok());
            if let Some(other) = owners.find(|owner| owner.institution == account.institution && owner != account) {
                tracing::warn!(
                    "payments to {account} get AC01, because its IBAN {iban} is an alias of {other}: their bank must \
                     remove the alias or change its pattern"
                );
                found.insert(*account);
            }
        }
    }
    Ok(found)
}

/// For each alias, the account that it names on a client's ledger, if there is exactly one.
pub(crate) async fn owners(client: &Client, aliases: &[String]) -> Result<Vec<Option<AccountId>>, Fault> {
    let mut found = Vec::new();
    for some in aliases.chunks(ALIASES_QUERY_MAX) {
        let answer = client.alias_owners(&Aliases { aliases: some.to_vec() }).await;
        let answer = answer.map_err(|error| Fault::unavailable(format!("cannot look up IBANs: {error}")))?;
        if answer.owners.len() != some.len() {
            return Err(Fault::unavailable("the node did not answer for each IBAN"));
        }
        found.extend(answer.owners.iter().map(|owners| if let [one] = &owners[..] { one.parse().ok() } else { None }));
    }
    Ok(found)
}

/// [`contested`] for a ledger in memory.
#[cfg(test)]
pub(crate) fn contested_in(
    state: impl Fn(syndic_types::state::StateKey) -> Option<syndic_types::state::StateValue>,
    ibans: &[Iban],
) -> BTreeSet<AccountId> {
    use syndic_types::families::alias::{Key, State, digest, normalised};
    use syndic_types::instruction::Actor;
    use syndic_types::state::{StateKey, StateValue};
    let mut found = BTreeSet::new();
    for (account, iban) in ibans {
        let key = Key::Alias(digest(&normalised(iban).unwrap()), account.institution);
        if let Some(StateValue::Alias(owner)) = state(StateKey::Alias(key))
            && *owner != State::Alias(Actor::Account(*account))
        {
            found.insert(*account);
        }
    }
    found
}
