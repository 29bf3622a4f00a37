//! The calls that apply the banking rules: reviews, payees and work lists.

use crate::Service;
use crate::access::caller::{Caller, forbidden};
use crate::banks::aliases;
use crate::banks::reliances;
use crate::duplicates::checks::check_count;
use crate::failure::{Failure, parsed};
use crate::source::NodeSource;
use std::sync::Arc;
use syndic_api_schema::location::{LOCATIONS_QUERY_MAX, PayeeLocation, PayeeLocations, PayeeLocationsRequest};
use syndic_api_schema::review::{ALLOW_UNPAID, REVIEW_PAYMENTS_MAX, Review, TO_BANK};
use syndic_api_schema::work_list::{ExceptionList, ExceptionsQuery, RecourseClaims};
use syndic_node_core::process::clock;
use syndic_rules::exceptions::{self, Wanted};
use syndic_rules::reach::Resolver;
pub use syndic_rules::review::Plan;
use syndic_rules::{findings, recourse};
use syndic_types::account::AccountId;
use syndic_types::families::direct;
use syndic_types::families::mandate::guarantee_account;
use syndic_types::instruction::{Actor, PaymentId};
use syndic_types::transaction::INSTRUCTIONS_MAX;

fn invalid(field: &str, reason: impl std::fmt::Display) -> Failure {
    Failure::malformed(format!("{field}: {reason}")).with_field(field)
}

/// Reviews what a caller is about to sign.
pub async fn review(service: Arc<Service>, caller: Caller, plan: Plan) -> Result<Review, Failure> {
    check_count("instructions", plan.instructions.len(), INSTRUCTIONS_MAX)?;
    check_count("payments", plan.payments.len(), REVIEW_PAYMENTS_MAX)?;
    if plan.instructions.is_empty() && plan.payments.is_empty() {
        return Err(invalid("instructions", "give instructions, payments, or both"));
    }
    if let Some(unknown) = plan.overrides.iter().find(|name| ![TO_BANK, ALLOW_UNPAID].contains(&name.as_str())) {
        return Err(invalid("overrides", format!("{unknown:?} is neither {TO_BANK} nor {ALLOW_UNPAID}")));
    }
    Ok(syndic_rules::review::review(&NodeSource::new(service, caller), &plan).await?)
}

/// The same for a call that must not fail because of it.
pub async fn review_if_possible(service: Arc<Service>, caller: Caller, plan: Plan) -> Review {
    review(service, caller, plan).await.unwrap_or_else(|failure| syndic_rules::review::unreviewed(failure.0.detail))
}

/// Says where each payee's account is kept, and how to pay it.
pub async fn locate_payees(
    service: Arc<Service>,
    caller: Caller,
    request: PayeeLocationsRequest,
) -> Result<PayeeLocations, Failure> {
    check_count("payees", request.payees.len(), LOCATIONS_QUERY_MAX)?;
    let mut aliases = request.payees.clone();
    aliases.retain(|payee| payee.parse::<AccountId>().is_err());
    let mut owners = Vec::new().into_iter();
    if !aliases.is_empty() {
        if caller.is_anonymous() {
            return Err(forbidden("resolving an alias needs a credential or a signed request").with_field("payees"));
        }
        owners = aliases::query_payees(service.clone(), aliases).await?.owners.into_iter();
    }
    let source = NodeSource::new(service, caller);
    let mut resolver = Resolver::new(&source).await?;
    let mut answer = PayeeLocations::default();
    for payee in request.payees {
        let accounts: Vec<AccountId> = match payee.parse() {
            Ok(account) => vec![account],
            Err(_) => owners.next().unwrap_or_default().iter().filter_map(|owner| owner.parse().ok()).collect(),
        };
        let mut location = PayeeLocation::default();
        match accounts[..] {
            [account] => location = resolver.locate(&source, account, request.asset.0).await?,
            _ => location.finding = Some(findings::payee_unknown(&payee, accounts.len())),
        }
        location.payee = payee;
        answer.payees.push(location);
    }
    Ok(answer)
}

/// Lists what about an account's or an institution's payments needs a person.
pub async fn list_exceptions(
    service: Arc<Service>,
    caller: Caller,
    query: ExceptionsQuery,
) -> Result<ExceptionList, Failure> {
    let owner = match (query.account, query.institution) {
        (Some(account), None) => Actor::Account(account.0),
        (None, Some(code)) => Actor::Institution(parsed("institution", &code)?),
        _ => return Err(invalid("account", "give either `account` or `institution`")),
    };
    caller.scope.check(owner)?;
    match owner {
        Actor::Account(account) => _ = service.account_state(account)?,
        Actor::Institution(code) if service.shared.members.present().contains_key(&code) => {}
        Actor::Institution(code) => return Err(Failure::not_found(format!("there is no institution {code}"))),
    }
    let first = query.from.map(|day| parsed("from", &day)).transpose()?;
    let last = query.to.map(|day| parsed("to", &day)).transpose()?;
    if last.is_some() && first > last {
        return Err(invalid("from", "it is after `to`"));
    }
    let zone = parsed("time_zone", query.time_zone.as_deref().unwrap_or("UTC"))?;
    let _turn = service.work_lists.acquire().await;
    let scope = caller.scope.clone();
    let unseal = |(id, _): (PaymentId, AccountId), direct: &direct::Instruction| service.unseal(&scope, id, direct);
    let unseal = service.unsealer.is_some().then_some::<exceptions::Unseal<'_>>(&unseal);
    let wanted = Wanted { owner, first, last, zone, unseal };
    let checks = reliances::list(&service, owner, wanted.period(clock::now().get())).await?;
    if query.only_checks == Some(true) {
        return Ok(checks);
    }
    let list = exceptions::list(&NodeSource::new(service.clone(), caller), wanted).await?;
    Ok(exceptions::joined(list, checks))
}

/// Lists the refunds of direct debits that the bank has paid and not got back.
pub async fn list_recourse_claims(service: Arc<Service>, caller: Caller) -> Result<RecourseClaims, Failure> {
    caller.scope.check(Actor::Account(guarantee_account(service.bank()?)))?;
    let _turn = service.work_lists.acquire().await;
    Ok(recourse::claims(&NodeSource::new(service.clone(), caller)).await?)
}
