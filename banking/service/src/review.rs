//! The calls that apply the banking rules: reviews, payees, returns and work lists.

use crate::Service;
use crate::access::caller::{Caller, forbidden};
use crate::banks::aliases;
use crate::banks::reliances;
use crate::duplicates::checks::check_count;
use crate::failure::{Failure, parsed};
use crate::source::NodeSource;
use std::sync::Arc;
use syndic_api_schema::families::idempotency::CONFLICT;
use syndic_api_schema::families::idempotency::IdempotencyKeyText;
use syndic_api_schema::instruction::InstructionFields;
use syndic_api_schema::location::{LOCATIONS_QUERY_MAX, PayeeLocation, PayeeLocations, PayeeLocationsRequest};
use syndic_api_schema::payment_check::{KeyChecksRequest, KeyStatus, KeyToCheck};
use syndic_api_schema::prepare::PrepareReturnRequest;
use syndic_api_schema::problem::ProblemKind;
use syndic_api_schema::refusal::Refusal;
use syndic_api_schema::review::{ALLOW_UNPAID, REVIEW_PAYMENTS_MAX, Review, TO_BANK};
use syndic_api_schema::text::AccountText;
use syndic_api_schema::work_list::{ExceptionList, ExceptionsQuery, RecourseClaims};
use syndic_node_core::process::clock;
use syndic_rules::exceptions::{self, Wanted};
use syndic_rules::reach::Resolver;
use syndic_rules::return_plan::{self, PlanError, ReturnPlan};
pub use syndic_rules::review::Plan;
use syndic_rules::{findings, recourse};
use syndic_types::account::AccountId;
use syndic_types::families::direct;
use syndic_types::families::mandate::guarantee_account;
use syndic_types::instruction::{Actor, Instruction, PaymentId};
use syndic_types::transaction::{INSTRUCTIONS_MAX, TransactionId};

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

/// The instructions that return a payment. It fails if the idempotency key is used, and says whether for this return.
pub async fn plan_return(
    service: Arc<Service>,
    caller: Caller,
    request: &PrepareReturnRequest,
) -> Result<Vec<Instruction>, Failure> {
    service.await_current().await?;
    let source = NodeSource::new(service.clone(), caller.clone());
    let may_sign = |payee: &AccountText| caller.scope.has(payee.0);
    let plan = return_plan::plan(&source, request, &may_sign).await.map_err(|error| match error {
        PlanError::Unread(error) => error.into(),
        PlanError::Unknown => Failure::not_found(format!("payment: {error}"))
            .with_field("payment")
            .with_hint("GET /v1/payments lists an account's payments with their ids"),
        other => invalid("payment", other),
    })?;
    if let Some(first) = service.first_use(&plan.key)? {
        return Err(key_is_used(service, caller.clone(), &plan, first).await?);
    }
    let decimals = service.decimals_of(plan.original.asset).unwrap_or_default();
    let left = format!("{} {}", plan.rest.to_decimal(decimals), plan.original.asset);
    let (field, reason) = match request.amount.map(|amount| amount.0) {
        Some(0) => return Err(invalid("amount", "it must be more than zero")),
        _ if plan.is_resent => return Ok(plan.instructions()),
        Some(amount) if amount > plan.rest.get() => ("amount", format!("only {left} of the payment is left to return")),
        None if plan.rest.is_zero() => ("payment", "all of it has been returned".to_owned()),
        _ => return Ok(plan.instructions()),
    };
    Err(match plan.failures.is_empty() {
        true => invalid(field, reason),
        false => invalid(field, format!("{reason}, counting the returns that came back from the other bank"))
            .with_hint("GET /v1/exceptions lists those that are still owed, and how to send them again"),
    })
}

/// The answer to a return whose idempotency key a transaction has used.
async fn key_is_used(
    service: Arc<Service>,
    caller: Caller,
    plan: &ReturnPlan,
    first: TransactionId,
) -> Result<Failure, Failure> {
    let (by, key) = (plan.key.owner(), plan.key.text());
    let instructions = plan.instructions().iter().map(InstructionFields::from).collect();
    let key = KeyToCheck::IdempotencyKey { by: by.into(), key: IdempotencyKeyText(key.clone()), instructions };
    let request = KeyChecksRequest { keys: vec![key.into()], with_spellings: false };
    // The command line claims no fingerprint, so its return is compared by its instruction.
    let is_repeat = service.first_use(&plan.fingerprint)? == Some(first)
        || crate::duplicates::checks::check_keys(service, caller, request)
            .await?
            .checks
            .iter()
            .all(|check| check.status == KeyStatus::Same);
    if let Some(failed) = plan.failures.iter().find(|failed| is_repeat && failed.transaction == first) {
        let finding = findings::after_failed_return(failed.reason_code.as_deref());
        let reason = format!("transaction {first} made this return under it, but {}", finding.message);
        let advice = finding.advice.unwrap_or_default();
        let hint = format!("the amount came back as the payment {}; {advice}", failed.refund);
        return Ok(invalid("idempotency_key", reason).with_instance(first).with_hint(hint));
    }
    if is_repeat {
        let failure = Failure::new(ProblemKind::Duplicate, format!("transaction {first} has made this return"));
        return Ok(failure.with_instance(first).with_hint("nothing is left to do; do not repeat it under another key"));
    }
    let message = format!("transaction {first} has used this idempotency key for another request");
    let mut failure = Failure::new(ProblemKind::RefusedDryRun, message.clone())
        .with_field("idempotency_key")
        .with_hint("check that transaction; use a new key only for a further return");
    failure.0.refusal = Some(Refusal {
        code: CONFLICT.to_owned(),
        instruction: 0,
        message,
        payment_transaction: Some(first.to_string()),
        first_payment: None,
        differs: None,
    });
    Ok(failure)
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
