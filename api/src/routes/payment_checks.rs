//! Checks before paying, each for many payers at once: keys, the orders of a run, recent payments, and the payers' funds.

use super::openapi::Problems;
use crate::access::caller::{Caller, Scope};
use crate::query::Api;
use crate::query::key_checks::Question;
use crate::query::recent_payments::Cursor;
use crate::server::error::{Failure, parsed};
use crate::server::extract::{Arguments, JsonBody};
use axum::Json;
use axum::extract::State;
use std::collections::BTreeSet;
use std::sync::Arc;
use syndic_api_schema::account::{Balance, FreezeGrade};
use syndic_api_schema::instruction::InstructionFields;
use syndic_api_schema::number::Whole;
use syndic_api_schema::payment_check::{
    CHECK_ACCOUNTS_MAX, CheckedKeyKind, KEY_CHECKS, KEY_CHECKS_MAX, KeyCheck, KeyChecksAnswer, KeyChecksRequest,
    KeyFields, ORDER_CHECK, OrderCheckQuery, OrderDetails, PAYERS, PayerQuery, PayerState, PayersAnswer, PayersRequest,
    RECENT_PAYMENTS, RECENT_PAYMENTS_QUERY, RUN_ORDERS, RecentPaymentPage, RecentPaymentsQuery, RecentPaymentsRequest,
    RunOrderPage, RunOrdersQuery, RunOrdersRequest,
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
///
/// The state has the details of every key of protocol 4, so a node without history can answer. Those of an older order key
/// come from the history, if this node has it.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = KEY_CHECKS,
    tag = "orders",
    request_body = KeyChecksRequest,
    responses((status = 200, description = "The result for each key, in request order.", body = KeyChecksAnswer), Problems)
))]
pub(crate) async fn check_keys(
    State(api): State<Arc<Api>>,
    caller: Caller,
    JsonBody(request): JsonBody<KeyChecksRequest>,
) -> Result<Json<KeyChecksAnswer>, Failure> {
    check_count("keys", request.keys.len(), KEY_CHECKS_MAX)?;
    let read = move |api: &Api| {
        let question = |(index, key)| question_of(key, &caller.scope).map_err(|failure| of_key(index, failure));
        let questions: Vec<Question> = request.keys.into_iter().enumerate().map(question).collect::<Result<_, _>>()?;
        api.check_keys(&questions, request.with_spellings)
    };
    api.long_read(read).await.map(Json)
}

/// Checks one order key against the payment for which it is meant.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = ORDER_CHECK,
    tag = "orders",
    params(OrderCheckQuery),
    responses((status = 200, description = "The result, with other spellings of the key.", body = KeyCheck), Problems)
))]
pub(crate) async fn check_order(
    State(api): State<Arc<Api>>,
    Arguments(query): Arguments<OrderCheckQuery>,
) -> Result<Json<KeyCheck>, Failure> {
    let OrderCheckQuery { payer, run, id, payee, asset, amount, end_to_end_id, remittance } = query;
    let details = details_of(OrderDetails { counterparty: payee, asset, amount, end_to_end_id, remittance }, None);
    let question =
        Question::Order { kind: OrderKind::Payment, owner: payer.0, order: Order { run: run.0, id: id.0 }, details };
    let mut answer = api.long_read(move |api| api.check_keys(&[question], true)).await?;
    answer.checks.pop().map(Json).ok_or_else(|| Failure::failed("the check produced no result"))
}

/// Lists the paid orders of a run, for many accounts.
///
/// The list comes from the state, so a node without history can answer.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = RUN_ORDERS,
    tag = "orders",
    request_body = RunOrdersRequest,
    responses((status = 200, description = "A page of orders.", body = RunOrderPage), Problems)
))]
pub(crate) async fn query_run_orders(
    State(api): State<Arc<Api>>,
    caller: Caller,
    JsonBody(request): JsonBody<RunOrdersRequest>,
) -> Result<Json<RunOrderPage>, Failure> {
    let accounts = distinct_accounts(&request.accounts, &caller.scope)?;
    let parse = |text: &str| -> Option<(usize, Option<Digest>)> {
        let (index, digest) = text.split_once('.')?;
        Some((index.parse().ok()?, Some(digest.parse().ok()?)))
    };
    let cursor = request.after.as_deref().map_or(Some((0, None)), parse).ok_or_else(bad_cursor)?;
    let kind = if request.collections { OrderKind::Collection } else { OrderKind::Payment };
    let run_prefix = kind.run_prefix(request.run.0.as_str());
    api.scan(move |api| api.run_orders(&accounts, run_prefix, cursor)).await.map(Json)
}

/// Lists the paid orders of a run, for one account.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = RUN_ORDERS,
    tag = "orders",
    params(RunOrdersQuery),
    responses((status = 200, description = "A page of orders.", body = RunOrderPage), Problems)
))]
pub(crate) async fn list_run_orders(
    api: State<Arc<Api>>,
    caller: Caller,
    Arguments(RunOrdersQuery { account, run, after }): Arguments<RunOrdersQuery>,
) -> Result<Json<RunOrderPage>, Failure> {
    let request = RunOrdersRequest { accounts: vec![account], run, collections: false, after };
    query_run_orders(api, caller, JsonBody(request)).await
}

/// Lists the pending payments and those of the last five days, for many accounts.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = RECENT_PAYMENTS_QUERY,
    tag = "orders",
    request_body = RecentPaymentsRequest,
    responses((status = 200, description = "A page of payments.", body = RecentPaymentPage), Problems)
))]
pub(crate) async fn query_recent_payments(
    State(api): State<Arc<Api>>,
    caller: Caller,
    JsonBody(request): JsonBody<RecentPaymentsRequest>,
) -> Result<Json<RecentPaymentPage>, Failure> {
    let accounts = distinct_accounts(&request.accounts, &caller.scope)?;
    let cursor = recent_cursor(request.after.as_deref())?;
    api.scan(move |api| api.recent_payments(&accounts, request.collections, cursor)).await.map(Json)
}

/// Lists an account's pending payments and its outgoing ones of the last five days.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = RECENT_PAYMENTS,
    tag = "orders",
    params(RecentPaymentsQuery),
    responses((status = 200, description = "A page of payments.", body = RecentPaymentPage), Problems)
))]
pub(crate) async fn list_recent_payments(
    State(api): State<Arc<Api>>,
    Arguments(query): Arguments<RecentPaymentsQuery>,
) -> Result<Json<RecentPaymentPage>, Failure> {
    let (account, cursor) = (query.account.0, recent_cursor(query.after.as_deref())?);
    api.scan(move |api| api.recent_payments(&[account], false, cursor)).await.map(Json)
}

/// Returns the keys, the status and chosen balances of many accounts.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = PAYERS,
    tag = "accounts",
    request_body = PayersRequest,
    responses((status = 200, description = "The state of each account, in request order.", body = PayersAnswer), Problems)
))]
pub(crate) async fn query_payers(
    State(api): State<Arc<Api>>,
    caller: Caller,
    JsonBody(request): JsonBody<PayersRequest>,
) -> Result<Json<PayersAnswer>, Failure> {
    check_count("payers", request.payers.len(), CHECK_ACCOUNTS_MAX)?;
    check_count("assets", request.payers.iter().map(|payer| payer.assets.len()).sum(), CHECK_ACCOUNTS_MAX)?;
    request.payers.iter().try_for_each(|payer| caller.scope.check(Actor::Account(payer.account.0)))?;
    let read = move |api: &Api| {
        let snapshot = api.shared.store.snapshot()?;
        let payers = request.payers.iter().map(|payer| payer_state(api, &snapshot, payer));
        let payers = payers.collect::<Result<Vec<PayerState>, Failure>>()?;
        Ok(PayersAnswer { height: Whole(snapshot.head().height.get()), payers })
    };
    api.long_read(read).await.map(Json)
}

fn payer_state(api: &Api, snapshot: &StateSnapshot<'_>, payer: &PayerQuery) -> Result<PayerState, Failure> {
    let account = match api.account(payer.account.0) {
        Err(failure) if failure.0.code == ProblemKind::NotFound => None,
        found => Some(found?),
    };
    let mut balances = Vec::new();
    for asset in &payer.assets {
        let Some(decimals) = api.decimals_of(asset.0) else { continue };
        let (available, held, frozen) = match snapshot.get(&StateKey::Holding(payer.account.0, asset.0))? {
            Some(StateValue::Holding(own)) => (own.available.get(), own.held.get(), own.frozen.map(FreezeGrade::from)),
            _ => (0, 0, None),
        };
        let (available, held) = (Whole(available), Whole(held));
        balances.push(Balance { asset: asset.0.to_string(), decimals, available, held, frozen });
    }
    Ok(PayerState { account, balances })
}

pub(super) fn check_count(field: &str, count: usize, most: usize) -> Result<(), Failure> {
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
pub(crate) fn of_key(index: usize, mut failure: Failure) -> Failure {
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
            let (payer, payee) = (parsed("owner", &key.owner.0)?, details.counterparty);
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
            Question::IdempotencyKey { key: idempotency::Key::of(owner, &parsed("id", &key.id)?), instructions }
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
