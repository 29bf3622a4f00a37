//! Agreements, contracts and attestations.

use crate::Service;
use crate::access::caller::Caller;
use crate::failure::Failure;
use crate::state::pagination::{PageLimit, scan_page};
use std::sync::Arc;
use syndic_api_schema::families::agreement::{Agreement, AgreementPage, Award, Awards, AwardsQuery};
use syndic_api_schema::families::approval::SignedTermsQuery;
use syndic_api_schema::families::attestation::{Attestation, AttestationQuery};
use syndic_api_schema::families::contract::{
    Contract, ContractModule, ContractPage, ContractRecord, ModuleQuery, RecordQuery,
};
use syndic_api_schema::mirror::Written;
use syndic_api_schema::text::{DigestText, Hex, HexText, InstitutionText};
use syndic_node_core::process::clock;
use syndic_types::account::AccountId;
use syndic_types::families::{agreement, attestation, contract};
use syndic_types::hash::Digest;
use syndic_types::instruction::Actor;
use syndic_types::state::{KeyPrefix, StateKey, StateValue};

/// Terms are large, so a page is small.
const PAGE_LIMIT: PageLimit = PageLimit { listed: 100, read: 10_000 };
/// The tag of the keys of agreements and of contracts within their families.
const FIRST_TAG: u8 = 0;

/// Reads the entry that a query names, or a page of all. `shown` gives an entry's id, and its JSON if it is wanted.
fn page<T>(
    service: &Service,
    caller: &Caller,
    query: &SignedTermsQuery,
    (kind, key): (KeyPrefix, fn(Digest) -> StateKey),
    shown: impl Fn(StateValue) -> Option<(Digest, Option<T>)>,
) -> Result<(Vec<T>, Option<DigestText>), Failure> {
    query.account.iter().try_for_each(|account| caller.scope.check(Actor::Account(account.0)))?;
    let snapshot = service.shared.store.snapshot()?;
    if let Some(id) = &query.id {
        return Ok((snapshot.get(&key(id.0))?.and_then(shown).and_then(|(_, json)| json).into_iter().collect(), None));
    }
    let after = query.after.as_ref().map(|after| key(after.0));
    let visit = |_, value| shown(value).map(|(id, json)| (id, json.map(|json| (id, json))));
    let (found, stopped) = scan_page(&snapshot, kind.then(&FIRST_TAG), after, PAGE_LIMIT, visit)?;
    let start = query.after.as_ref().map(|after| after.0);
    let listed = found.last().map(|(id, _)| *id);
    let next = stopped.and_then(|stopped| Some(round_position(start, stopped)).max(listed));
    Ok((found.into_iter().map(|(_, json)| json).collect(), next.map(DigestText)))
}

/// The roundest position after `start` and not after `stopped`, which is an id that the caller may not learn. These cursors are
/// digests, so there is no room to encrypt one; the next page passes over some entries again instead.
fn round_position(start: Option<Digest>, stopped: Digest) -> Digest {
    let cut = |length| {
        let mut bytes = *stopped.as_bytes();
        bytes.iter_mut().skip(length).for_each(|byte| *byte = 0);
        Digest::from_bytes(bytes)
    };
    (1..32).map(cut).find(|position| Some(*position) > start).unwrap_or(stopped)
}

fn is_wanted(caller: &Caller, query: &SignedTermsQuery, account: AccountId) -> bool {
    query.account.as_ref().map_or_else(|| caller.scope.has(account), |wanted| wanted.0 == account)
}

/// Lists agreements and escrows, or returns one by its id.
pub async fn list_agreements(
    service: Arc<Service>,
    caller: Caller,
    query: SignedTermsQuery,
) -> Result<AgreementPage, Failure> {
    let read = move |service: &Service| {
        let shown = |value| {
            let StateValue::Agreement(state) = value else { return None };
            let agreement::State::Agreement(found) = *state else { return None };
            let is_shown = found.terms.accounts().into_iter().any(|account| is_wanted(&caller, &query, account));
            Some((found.terms.id(), is_shown.then(|| Agreement::of(&found, clock::now()))))
        };
        let (agreements, next) = page(
            service,
            &caller,
            &query,
            (KeyPrefix::Agreement, |id| StateKey::Agreement(agreement::Key::Agreement(id))),
            shown,
        )?;
        Ok(AgreementPage { agreements, next })
    };
    service.scan(read).await
}

/// Lists an agreement's awards that wait to be paid.
pub async fn list_awards(service: Arc<Service>, caller: Caller, query: AwardsQuery) -> Result<Awards, Failure> {
    let read = move |service: &Service| {
        let snapshot = service.shared.store.snapshot()?;
        let id = query.id.0;
        let mut awards = Vec::new();
        let entry = |key| -> Result<_, Failure> {
            let found = snapshot.get(&StateKey::Agreement(key))?;
            Ok(if let Some(StateValue::Agreement(state)) = found { Some(*state) } else { None })
        };
        if let Some(agreement::State::Agreement(found)) = entry(agreement::Key::Agreement(id))?
            && found.terms.accounts().into_iter().any(|account| caller.scope.has(account))
        {
            for clause in (1..u8::MAX).take(found.clauses.len()) {
                if let Some(agreement::State::Award(basis_points)) = entry(agreement::Key::Award(id, clause))? {
                    awards.push(Award { clause, basis_points });
                }
            }
        }
        Ok(Awards { awards })
    };
    service.long_read(read).await
}

/// Lists contracts, or returns one by its id.
pub async fn list_contracts(
    service: Arc<Service>,
    caller: Caller,
    query: SignedTermsQuery,
) -> Result<ContractPage, Failure> {
    let read = move |service: &Service| {
        let shown = |value| {
            let StateValue::Contract(state) = value else { return None };
            let contract::State::Contract(found) = *state else { return None };
            let mut accounts = found.terms.parties.iter().chain(found.deposits.iter().map(|(owner, _)| owner));
            let is_shown = accounts.any(|account| is_wanted(&caller, &query, *account))
                || query.id.is_some() && found.terms.is_public;
            let json = is_shown.then(|| {
                let mut json = Contract::of(&found, clock::now());
                let is_party = found.terms.parties.iter().any(|party| caller.scope.has(*party));
                json.deposits.retain(|deposit| is_party || caller.scope.has(deposit.account.0));
                json
            });
            Some((found.terms.id(), json))
        };
        let (contracts, next) = page(
            service,
            &caller,
            &query,
            (KeyPrefix::Contract, |id| StateKey::Contract(contract::Key::Contract(id))),
            shown,
        )?;
        Ok(ContractPage { contracts, next })
    };
    service.scan(read).await
}

fn contract_entry(service: &Service, key: contract::Key) -> Result<Option<contract::State>, Failure> {
    Ok(if let Some(StateValue::Contract(state)) = service.shared.store.state(&StateKey::Contract(key))? {
        Some(*state)
    } else {
        None
    })
}

/// Returns the WebAssembly module of a contract.
pub async fn get_module(service: Arc<Service>, query: ModuleQuery) -> Result<ContractModule, Failure> {
    let read = move |service: &Service| match contract_entry(service, contract::Key::Code(query.module.0))? {
        Some(contract::State::Code(by, code)) => {
            Ok(ContractModule { uploaded_by: InstitutionText(by), code: Written::of(&code) })
        }
        _ => Err(Failure::not_found(format!("there is no module {}", query.module.0))),
    };
    service.long_read(read).await
}

/// Returns what a contract stores about an account.
pub async fn get_contract_record(service: Arc<Service>, query: RecordQuery) -> Result<ContractRecord, Failure> {
    let read = move |service: &Service| {
        let record = match contract_entry(service, contract::Key::Record(query.contract.0, query.account.0))? {
            Some(contract::State::Record(_, record)) => record.into_vec(),
            _ => Vec::new(),
        };
        Ok(ContractRecord { record: HexText(Hex(record)) })
    };
    service.long_read(read).await
}

/// Returns an attestation.
pub async fn get_attestation(service: Arc<Service>, query: AttestationQuery) -> Result<Attestation, Failure> {
    let read = move |service: &Service| {
        let by = query.institution.0;
        let topic = &query.topic.0;
        match service.shared.store.state(&StateKey::Attestation(attestation::Key::of(by, topic)))? {
            Some(StateValue::Attestation(state)) => Ok(Written::of(&*state)),
            _ => Err(Failure::not_found(format!("{by} has not attested {topic:?}"))),
        }
    };
    service.long_read(read).await
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_cursor_advances_and_has_no_more_of_a_hidden_id_than_that_needs() {
        let digest = |digits: &str| format!("{digits:0<64}").parse::<Digest>().unwrap();
        for (start, expected) in [(None, "ab"), (Some("12ff"), "ab"), (Some("ab"), "abcd")] {
            assert_eq!(round_position(start.map(digest), digest("abcdef12")), digest(expected));
        }
    }
}
