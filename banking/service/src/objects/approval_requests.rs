//! Approval requests: one by its reference, those of an owner, and those that await a key.

mod officers;

use crate::Service;
use crate::access::caller::{Caller, Scope};
use crate::failure::{Failure, unreadable};
use crate::state::due_work::obstacle;
use crate::state::ledger_view::LedgerView;
use crate::state::pagination::{PageLimit, scan_prefixes};
use crate::statuses::stored_files::ledger_time;
use std::sync::Arc;
use syndic_api_schema::account::WeightedKey;
use syndic_api_schema::approval_request::{ApprovalPage, ApprovalRequest};
use syndic_api_schema::families::approvals::{ApprovalQuery, ApprovalStatus, ApprovalsQuery};
use syndic_api_schema::families::idempotency::ActorText;
use syndic_api_schema::instruction::{InstructionFields, summary};
use syndic_api_schema::lookup::Lookup;
use syndic_api_schema::number::Whole;
use syndic_api_schema::text::{DigestText, PublicKeyText};
use syndic_types::account::KeySet;
use syndic_types::families::approvals::{self, Key, Status};
use syndic_types::instruction::Actor;
use syndic_types::state::{KeyPrefix, StateKey, StateValue};

/// A request can be long, and an approved one costs a dry run.
const PAGE: PageLimit = PageLimit { listed: 100, read: 5_000 };
/// The tag of `Actor::Account`.
const ACCOUNT_TAG: u8 = 0;

/// Returns an approval request, with the reason why an approved one has not executed.
pub async fn get_approval(
    service: Arc<Service>,
    caller: Caller,
    query: ApprovalQuery,
) -> Result<ApprovalRequest, Failure> {
    let owner = owner_of(&query.owner)?;
    let reference = query.reference.0;
    let read = move |service: &Service| {
        let view = LedgerView::of(service)?;
        match view.snapshot.get(&StateKey::Approvals(Key::of(owner, &reference)))? {
            Some(StateValue::Approvals(state)) => request_of(service, &view, &caller.scope, &state),
            _ => Err(Failure::not_found(format!("{owner} has no approval request {reference:?}"))),
        }
    };
    service.long_read(read).await
}

/// Lists the approval requests in the credential's scope: all, those of an owner, or those that await a key.
pub async fn list_approvals(
    service: Arc<Service>,
    caller: Caller,
    query: ApprovalsQuery,
) -> Result<ApprovalPage, Failure> {
    let prefixes = match query.owner.as_ref().map(owner_of).transpose()? {
        Some(owner) => {
            caller.scope.check(owner)?;
            vec![KeyPrefix::Approvals.then(&owner)]
        }
        None => prefixes_of(&caller.scope),
    };
    let awaiting = query.key.as_ref().map(|key| key.0.to_string());
    let is_open_only = query.open == Some(true) || awaiting.is_some();
    let read = move |service: &Service| {
        let view = LedgerView::of(service)?;
        let now = ledger_time(&view.snapshot)?;
        let (found, next) = scan_prefixes(&view.snapshot, &prefixes, query.after.as_deref(), PAGE, |_, value| {
            let StateValue::Approvals(state) = value else { return None };
            let is_open = matches!(state.status, Status::Pending | Status::Approved(_)) && now < state.terms.expires;
            (caller.scope.covers(state.terms.owner) && (is_open || !is_open_only)).then_some(state)
        })?;
        let mut requests = Vec::new();
        for state in &found {
            let request = request_of(service, &view, &caller.scope, state)?;
            let is_wanted = match &awaiting {
                Some(key) => request.awaited.iter().any(|awaited| awaited.key == *key),
                None => !is_open_only || request.status != ApprovalStatus::Void,
            };
            requests.extend(is_wanted.then_some(request));
        }
        Ok(ApprovalPage { requests, next })
    };
    service.scan(read).await
}

fn owner_of(text: &ActorText) -> Result<Actor, Failure> {
    text.read("owner").map_err(|error| Failure::malformed(error.to_string()).with_field("owner"))
}

/// The prefixes of the requests in a scope.
fn prefixes_of(scope: &Scope) -> Vec<KeyPrefix> {
    let all = KeyPrefix::Approvals;
    match scope {
        Scope::All => vec![all],
        Scope::Institution(code) => vec![all.then(&ACCOUNT_TAG).then(code), all.then(&Actor::Institution(*code))],
        Scope::Accounts(accounts) => accounts.iter().map(|account| all.then(&Actor::Account(*account))).collect(),
    }
}

fn keys_of(view: &LedgerView<'_>, owner: Actor) -> Result<Option<KeySet>, Failure> {
    let key = match owner {
        Actor::Account(account) => StateKey::Account(account),
        Actor::Institution(code) => StateKey::Institution(code),
    };
    Ok(match view.snapshot.get(&key)? {
        Some(StateValue::Account(state)) => Some(state.keys),
        Some(StateValue::Institution(state)) => Some(state.operator),
        _ => None,
    })
}

fn request_of(
    service: &Service,
    view: &LedgerView<'_>,
    scope: &Scope,
    state: &approvals::State,
) -> Result<ApprovalRequest, Failure> {
    let terms = &state.terms;
    let is_over = terms.expires <= ledger_time(&view.snapshot)?;
    let is_void = syndic_ledger::keys_digest(view, terms.owner).map_err(unreadable)? != Some(state.keys);
    let (status, executed_in, rejected_by) = match state.status {
        Status::Executed(transaction) => (ApprovalStatus::Executed, Some(DigestText(transaction.0)), None),
        Status::Rejected(key) => (ApprovalStatus::Rejected, None, Some(PublicKeyText(key))),
        Status::Expired => (ApprovalStatus::Expired, None, None),
        Status::Pending | Status::Approved(_) if is_over => (ApprovalStatus::Expired, None, None),
        Status::Pending | Status::Approved(_) if is_void => (ApprovalStatus::Void, None, None),
        Status::Pending => (ApprovalStatus::Pending, None, None),
        Status::Approved(_) => (ApprovalStatus::Approved, None, None),
    };
    let mut awaited = Vec::new();
    let mut weight_missing = 0;
    if status == ApprovalStatus::Pending
        && let Some(own) = keys_of(view, terms.owner)?
    {
        weight_missing = own.threshold;
        for each in &own.keys {
            if state.approvals.contains(&each.key) {
                weight_missing = weight_missing.saturating_sub(each.weight);
            } else {
                awaited.push(WeightedKey { key: each.key.to_string(), weight: each.weight });
            }
        }
        let moment = service.shared.epoch().moment(ledger_time(&view.snapshot)?);
        if let Some(of_officers) = officers::awaited(view, state, &own, moment)? {
            (awaited, weight_missing) = of_officers;
        }
    }
    let blocked = match status {
        ApprovalStatus::Approved => obstacle(service, view, scope, StateKey::Approvals(terms.key()))?,
        _ => None,
    };
    let get = |key: &StateKey| view.snapshot.get(key).ok().flatten();
    let instructions = terms.decoded().unwrap_or_default();
    Ok(ApprovalRequest {
        terms: terms.into(),
        status,
        instructions: instructions.iter().map(InstructionFields::from).collect(),
        meaning: instructions.iter().map(|each| summary(each, Lookup(&get))).collect(),
        submitted_by: PublicKeyText(state.submitted_by),
        submitted: Whole(state.submitted.get()),
        transaction: DigestText(state.transaction.0),
        approved_by: state.approvals.iter().copied().map(PublicKeyText).collect(),
        awaited,
        weight_missing,
        executed_in,
        rejected_by,
        blocked,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::account::{AccountId, AccountNumber};
    use syndic_types::codec;

    #[test]
    fn a_scope_scans_only_its_own_requests() {
        let account = |code: &str, number: &str| AccountId {
            institution: code.parse().unwrap(),
            number: AccountNumber::parse(number).unwrap(),
        };
        let owners = [
            Actor::Account(account("AB", "1")),
            Actor::Account(account("AB", "12")),
            Actor::Account(account("ABC", "1")),
            Actor::Institution("AB".parse().unwrap()),
            Actor::Institution("ABC".parse().unwrap()),
        ];
        for scope in [Scope::All, Scope::Institution("AB".parse().unwrap()), Scope::of_accounts([account("AB", "1")])] {
            for owner in owners {
                let key = codec::encode(&StateKey::Approvals(Key::of(owner, &"r".parse().unwrap())));
                let is_scanned = prefixes_of(&scope).iter().any(|prefix| key.starts_with(prefix.as_bytes()));
                assert_eq!(is_scanned, scope.covers(owner), "{scope}: {owner}");
            }
        }
    }
}
