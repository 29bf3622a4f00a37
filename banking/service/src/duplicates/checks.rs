//! Checks before paying, each for many payers at once: keys, the orders of a run, recent payments, and the payers' funds.

use crate::Service;
use crate::access::caller::{Caller, Scope};
use crate::duplicates::key_checks::Question;
use crate::duplicates::recent_payments::Cursor;
use crate::failure::{Failure, parsed};
use std::collections::BTreeSet;
use std::sync::Arc;
use syndic_api_schema::account::{Balance, FreezeGrade};
use syndic_api_schema::instruction::InstructionFields;
use syndic_api_schema::number::Whole;
use syndic_api_schema::payment_check::{
    CHECK_ACCOUNTS_MAX, CheckedKeyKind, KEY_CHECKS_MAX, KeyCheck, KeyChecksAnswer, KeyChecksRequest, KeyFields,
    OrderCheckQuery, OrderDetails, PayerQuery, PayerState, PayersAnswer, PayersRequest, RecentPaymentPage,
    RecentPaymentsQuery, RecentPaymentsRequest, RunOrderPage, RunOrdersQuery, RunOrdersRequest,
};
use syndic_api_schema::problem::ProblemKind;
use syndic_api_schema::text::AccountText;
use syndic_storage::StateSnapshot;
use syndic_types::account::AccountId;
use syndic_types::families::hold::HoldId;
use syndic_types::families::idempotency;
use syndic_types::families::payment_order::{Dates, Details, OrderKind, remittance_digest};
use syndic_types::families::standing_order::{StandingOrderId, Terms};
use syndic_types::hash::Digest;
use syndic_types::instruction::{Actor, Instruction, Order};
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::state::{StateKey, StateValue};

/// Checks many keys against the payments for which they are meant.
pub async fn check_keys(
    service: Arc<Service>,
    caller: Caller,
    request: KeyChecksRequest,
) -> Result<KeyChecksAnswer, Failure> {
    check_count("keys", request.keys.len(), KEY_CHECKS_MAX)?;
    let read = move |service: &Service| {
        let question = |(index, key)| question_of(key, &caller.scope).map_err(|failure| of_key(index, failure));
        let questions: Vec<Question> = request.keys.into_iter().enumerate().map(question).collect::<Result<_, _>>()?;
        service.check_keys(&questions, request.with_spellings)
    };
    service.long_read(read).await
}

/// Checks one order key against the payment for which it is meant.
pub async fn check_order(service: Arc<Service>, query: OrderCheckQuery) -> Result<KeyCheck, Failure> {
    let OrderCheckQuery { payer, run, id, payee, asset, amount, end_to_end_id, remittance } = query;
    let details = details_of(OrderDetails { counterparty: payee, asset, amount, end_to_end_id, remittance }, None);
    let question =
        Question::Order { kind: OrderKind::Payment, owner: payer.0, order: Order { run: run.0, id: id.0 }, details };
    let mut answer = service.long_read(move |service| service.check_keys(&[question], true)).await?;
    answer.checks.pop().ok_or_else(|| Failure::failed("the check produced no result"))
}

/// Lists the paid orders of a run, for many accounts.
pub async fn query_run_orders(
    service: Arc<Service>,
    caller: Caller,
    request: RunOrdersRequest,
) -> Result<RunOrderPage, Failure> {
    let accounts = distinct_accounts(&request.accounts, &caller.scope)?;
    let parse = |text: &str| -> Option<(usize, Option<Digest>)> {
        let (index, digest) = text.split_once('.')?;
        Some((index.parse().ok()?, Some(digest.parse().ok()?)))
    };
    let cursor = request.after.as_deref().map_or(Some((0, None)), parse).ok_or_else(bad_cursor)?;
    let kind = if request.collections { OrderKind::Collection } else { OrderKind::Payment };
    let run_prefix = kind.run_prefix(request.run.0.as_str());
    service.scan(move |service| service.run_orders(&accounts, run_prefix, cursor)).await
}

/// Lists the paid orders of a run, for one account.
pub async fn list_run_orders(
    service: Arc<Service>,
    caller: Caller,
    RunOrdersQuery { account, run, after }: RunOrdersQuery,
) -> Result<RunOrderPage, Failure> {
    let request = RunOrdersRequest { accounts: vec![account], run, collections: false, after };
    query_run_orders(service, caller, request).await
}

/// Lists the pending payments and those of the last five days, for many accounts.
pub async fn query_recent_payments(
    service: Arc<Service>,
    caller: Caller,
    request: RecentPaymentsRequest,
) -> Result<RecentPaymentPage, Failure> {
    let accounts = distinct_accounts(&request.accounts, &caller.scope)?;
    let cursor = recent_cursor(request.after.as_deref())?;
    service.scan(move |service| service.recent_payments(&accounts, request.collections, cursor)).await
}

/// Lists an account's pending payments and its outgoing ones of the last five days.
pub async fn list_recent_payments(
    service: Arc<Service>,
    query: RecentPaymentsQuery,
) -> Result<RecentPaymentPage, Failure> {
    let account = query.account.0;
    let cursor = recent_cursor(query.after.as_deref())?;
    service.scan(move |service| service.recent_payments(&[account], false, cursor)).await
}

/// Returns the keys, the status and chosen balances of many accounts.
pub async fn query_payers(
    service: Arc<Service>,
    caller: Caller,
    request: PayersRequest,
) -> Result<PayersAnswer, Failure> {
    check_count("payers", request.payers.len(), CHECK_ACCOUNTS_MAX)?;
    check_count("assets", request.payers.iter().map(|payer| payer.assets.len()).sum(), CHECK_ACCOUNTS_MAX)?;
    request.payers.iter().try_for_each(|payer| caller.scope.check(Actor::Account(payer.account.0)))?;
    let read = move |service: &Service| {
        let snapshot = service.shared.store.snapshot()?;
        let payers = request.payers.iter().map(|payer| payer_state(service, &snapshot, payer));
        let payers = payers.collect::<Result<Vec<PayerState>, Failure>>()?;
        Ok(PayersAnswer { height: Whole(snapshot.head().height.get()), payers })
    };
    service.long_read(read).await
}

fn payer_state(service: &Service, snapshot: &StateSnapshot<'_>, payer: &PayerQuery) -> Result<PayerState, Failure> {
    let account = match service.account(payer.account.0) {
        Err(failure) if failure.0.code == ProblemKind::NotFound => None,
        found => Some(found?),
    };
    let mut balances = Vec::new();
    for asset in &payer.assets {
        let Some(decimals) = service.decimals_of(asset.0) else { continue };
        let (available, held, frozen) = match snapshot.get(&StateKey::Holding(payer.account.0, asset.0))? {
            Some(StateValue::Holding(own)) => (own.available.get(), own.held.get(), own.frozen.map(FreezeGrade::from)),
            _ => (0, 0, None),
        };
        let available = Whole(available);
        let held = Whole(held);
        balances.push(Balance { asset: asset.0.to_string(), decimals, available, held, frozen });
    }
    Ok(PayerState { account, balances })
}

pub fn check_count(field: &str, count: usize, most: usize) -> Result<(), Failure> {
    if count > most {
        let detail = format!("{field}: at most {most} are allowed per request, but it has {count}");
        return Err(Failure::malformed(detail).with_field(field));
    }
    Ok(())
}

fn distinct_accounts(accounts: &[AccountText], scope: &Scope) -> Result<Vec<AccountId>, Failure> {
    check_count("accounts", accounts.len(), CHECK_ACCOUNTS_MAX)?;
    accounts.iter().try_for_each(|account| scope.check(Actor::Account(account.0)))?;
    Ok(accounts.iter().map(|account| account.0).collect::<BTreeSet<_>>().into_iter().collect())
}

fn bad_cursor() -> Failure {
    Failure::malformed("after: expected the `next` of a page").with_field("after")
}

fn recent_cursor(after: Option<&str>) -> Result<Cursor, Failure> {
    after.map_or(Some(Cursor::Pending(0)), Cursor::parse).ok_or_else(bad_cursor)
}

/// Adds the place of a key in its request to a problem.
pub fn of_key(index: usize, mut failure: Failure) -> Failure {
    failure.0.detail = format!("key {index}: {}", failure.0.detail);
    failure.0.field = failure.0.field.take().map(|field| format!("keys[{index}].{field}"));
    failure
}

fn details_of(details: OrderDetails, collected_for: Option<AccountId>) -> Details {
    Details {
        counterparty: details.counterparty.0,
        collected_for,
        asset: details.asset.0,
        amount: Amount::new(details.amount.0),
        end_to_end_id: details.end_to_end_id.map(|id| id.0).unwrap_or_default(),
        remittance: remittance_digest(details.remittance.as_ref().map(|text| text.0.as_str())),
    }
}

fn invalid(field: &str, reason: impl std::fmt::Display) -> Failure {
    Failure::malformed(format!("{field}: {reason}")).with_field(field)
}

fn required<T>(field: &str, value: &mut Option<T>) -> Result<T, Failure> {
    value.take().ok_or_else(|| invalid(field, "this kind of key needs it"))
}

/// Reads a key that is in the scope. A field that its kind does not take is refused, because it would not be compared.
fn question_of(mut key: KeyFields, scope: &Scope) -> Result<Question, Failure> {
    let question = match key.kind {
        CheckedKeyKind::Order | CheckedKeyKind::Collection => {
            let owner: AccountId = parsed("owner", &key.owner.0)?;
            scope.check(Actor::Account(owner))?;
            let (kind, collected_for) = match key.kind {
                CheckedKeyKind::Order => (OrderKind::Payment, None),
                _ => (OrderKind::Collection, Some(key.payee.take().map_or(owner, |payee| payee.0))),
            };
            let order = Order { run: required("run", &mut key.run)?.0, id: parsed("id", &key.id)? };
            Question::Order {
                kind,
                owner,
                order,
                details: details_of(required("details", &mut key.details)?, collected_for),
            }
        }
        CheckedKeyKind::StandingOrder => {
            let id = StandingOrderId { payer: parsed("owner", &key.owner.0)?, reference: parsed("id", &key.id)? };
            scope.check(Actor::Account(id.payer))?;
            let dates: Vec<_> = key.dates.take().into_iter().flatten().map(|date| Timestamp::new(date.0)).collect();
            let dates = Dates::try_from(dates).map_err(|error| invalid("dates", error))?;
            Question::StandingOrder { id, terms: Terms::from(&required("terms", &mut key.terms)?), dates }
        }
        CheckedKeyKind::Hold => {
            let details = details_of(required("details", &mut key.details)?, None);
            let payer = parsed("owner", &key.owner.0)?;
            let payee = details.counterparty;
            scope.check(Actor::Account(if scope.has(payee) { payee } else { payer }))?;
            if !details.end_to_end_id.as_str().is_empty() {
                return Err(invalid("details.end_to_end_id", "a hold has none"));
            }
            Question::Hold { id: HoldId { payer, payee, reference: parsed("id", &key.id)? }, details }
        }
        CheckedKeyKind::IdempotencyKey => {
            let owner =
                key.owner.read("owner").map_err(|error| Failure::malformed(error.to_string()).with_field("owner"))?;
            scope.check(owner)?;
            let read = |(place, fields): (usize, &InstructionFields)| {
                Instruction::try_from(fields).map_err(|error| invalid(&format!("instructions[{place}]"), error))
            };
            let given = required("instructions", &mut key.instructions)?;
            let instructions = given.iter().enumerate().map(read).collect::<Result<Vec<Instruction>, Failure>>()?;
            let text = parsed("id", &key.id)?;
            let claims = instructions
                .iter()
                .filter_map(|each| if let Instruction::Idempotency(own) = each { Some(own) } else { None });
            let mut dates = claims.filter(|own| own.owner() == owner && *own.text() == text).map(|own| own.date());
            let date = dates.next().flatten();
            if dates.any(|other| other != date) {
                return Err(invalid("instructions", "they must give this key one date, or none"));
            }
            Question::IdempotencyKey { claim: idempotency::Instruction::new(owner, date, text), instructions }
        }
    };
    let unused = [
        ("run", key.run.is_some()),
        ("details", key.details.is_some()),
        ("payee", key.payee.is_some()),
        ("terms", key.terms.is_some()),
        ("dates", key.dates.is_some()),
        ("instructions", key.instructions.is_some()),
    ];
    match unused.into_iter().find(|(_, is_given)| *is_given) {
        Some((field, _)) => Err(invalid(field, "this kind of key does not take it")),
        None => Ok(question),
    }
}
