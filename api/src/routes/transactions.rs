//! The routes that submit transactions and query their outcomes.
#![expect(clippy::result_large_err, reason = "the fields of `SubmitError` are public, so its refusal cannot be boxed")]

pub(crate) mod answer;
mod payment_codes;

use self::answer::StatusAnswer;
#[cfg(feature = "openapi")]
use super::description::{EncodedTransaction, EncodedTransactions};
use super::openapi::Problems;
use crate::access::allowances::Visitor;
use crate::context::Api;
use crate::server::connection_limit::Connection;
use crate::server::extract::{
    Arguments, BATCH_BODY_BYTES_MAX, BODY_BYTES_MAX, JsonBody, MediaType, Segment, read_body, read_json,
};
use axum::extract::{Request, State};
use axum::http::StatusCode;
use axum::{Extension, Json};
use serde::Deserialize;
use std::sync::Arc;
use std::time::Duration;
use syndic_api_schema::number::Whole;
use syndic_api_schema::page::WaitQuery;
use syndic_api_schema::routes;
use syndic_api_schema::transaction::{
    BATCH_SUBMIT_MAX, BatchAnswer, BatchItem, BatchRequest, StatusesAnswer, StatusesRequest, SubmitRequest,
    TransactionState, TransactionStatus,
};
use syndic_ledger::SkipReason;
use syndic_node_core::mempool::submit::SubmitError;
use syndic_node_core::process::host;
use syndic_service::access::caller::{Caller, Scope};
use syndic_service::admission::paid_orders::authority::lacks_authority;
use syndic_service::admission::paid_orders::{OrderReader, Orders};
use syndic_service::admission::{Candidate, NotAdmitted, needs_history};
use syndic_service::failure::{Failure, parsed};
use syndic_service::history::content::BatchReader;
use syndic_service::history::outcome::Postings;
use syndic_service::history::outcome::{Asked, Found, wait_of};
use syndic_service::limits::waiting::Wait;
use syndic_types::codec::{self, DecodeError};
use syndic_types::numbers::{Height, Timestamp};
use syndic_types::scheme::{FullKey, FullSignature};
use syndic_types::transaction::{SignedTransaction, TRANSACTION_BYTES_MAX, Transaction, TransactionId};

/// A batch request of at most this size is decoded on the spot.
const LONE_BYTES_MAX: usize = 1024;
/// A query of more ids gets no reserved place for its wait, which bounds the memory of those places.
const RESERVED_IDS_MAX: usize = 4;
/// Nor does a submission with a longer body.
const RESERVED_BYTES_MAX: usize = 8 * 1024;

/// Submits one transaction.
///
/// Submission is idempotent: the same signed transaction can be resubmitted to any node. It is executed at most once,
/// and a resubmission returns the original outcome. The status is 200 if the outcome is known, and 202 if it is not. A
/// 202 is possible even after `valid_until`, because an earlier submission may still be included in a block. The status
/// is 410 only if the transaction was not executed and never will be. After a 202, resubmit until the outcome is known:
/// a full block may have skipped the transaction, and nodes do not resubmit it for you.
///
/// If the transaction is past its `valid_until` and may be in a block that this node lacks, the 202 also has
/// `missing_through`, the last missing height as a string, and a `hint`. Resubmit it to an archive node then.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = routes::TRANSACTIONS,
    tag = "transactions",
    params(WaitQuery),
    request_body(content((SubmitRequest = "application/json"), (EncodedTransaction = "application/octet-stream"))),
    responses(
        (status = 200, description = "The outcome is known.", body = TransactionStatus),
        (status = 202, description = "The outcome is not known yet; it is safe to resubmit.", body = TransactionStatus),
        Problems,
    )
))]
pub(crate) async fn submit_transaction(
    State(api): State<Arc<Api>>,
    caller: Caller,
    Arguments(query): Arguments<WaitQuery>,
    request: Request,
) -> Result<(StatusCode, Json<StatusAnswer>), Failure> {
    let (parts, body) = request.into_parts();
    let media_type = MediaType::of(&parts.headers)?;
    let body = read_body(&parts, body, BODY_BYTES_MAX).await?;
    let signed = match media_type {
        MediaType::Bytes => SignedTransaction::decode(&body.bytes).map_err(undecodable)?,
        MediaType::Json => read_submission(&read_json(&body.bytes)?)?,
    };
    let (time, is_small) = (wait_of(query.wait), body.bytes.len() <= RESERVED_BYTES_MAX);
    drop(body);
    let wait = if is_small { seated(api.reserve_wait(time)?, parts.extensions.get()) } else { time.into() };
    let visitor = parts.extensions.get::<Visitor>().cloned();
    visitor.as_ref().map_or(Ok(()), |visitor| api.limit_payment_codes(visitor, &signed.content))?;
    if needs_history(&signed) {
        let (caller, signed) = (caller.clone(), signed.clone());
        api.long_read(move |api| Ok(api.admit(&caller, Candidate::Signed(&signed))?)).await?;
    } else {
        api.admit(&caller, Candidate::Signed(&signed))?;
    }
    let (id, content) = (signed.content.id(), signed.content.clone());
    let asked = (id, Some(content.valid_until));
    api.note_validity(id, &content);
    let visitors = api.access.config.public.as_ref().filter(|_| caller.role.is_none());
    let admit = || visitors.map_or(Ok(()), |public| api.access.public_transactions.check(public.transaction_limit));
    let verdict = api.submit_single(id, signed, admit).await?;
    if visitors.is_some() && verdict.is_ok() {
        api.access.public_transactions.count();
        api.count_payment_codes(&content);
    }
    let answer = match verdict {
        Ok(_) => api.await_outcome(&caller.scope, asked, wait).await,
        Err(mut error) => {
            if caller.role.is_some() && lacks_authority(&error) {
                let (scope, orders) = (caller.scope.clone(), Orders::signed(&content));
                error = api.long_read(move |api| Ok(api.explain_authority(&scope, error, &orders))).await?;
            }
            api.known_already(&caller.scope, asked, caller.scope.refusal(error), wait).await
        }
    };
    // Show the first payment only to a caller with a credential, whose scope covers the payer. An anonymous caller
    // could be anyone who obtained the signed transaction.
    let answer =
        if caller.role.is_some() { api.with_first_payment(&caller.scope, answer, &content).await } else { answer };
    let mut status = answer?;
    status.content = Some(api.content_of(&content));
    let is_known = status.state != TransactionState::Unknown;
    Ok((if is_known { StatusCode::OK } else { StatusCode::ACCEPTED }, Json(StatusAnswer::of(&api, asked, status)?)))
}

/// A wait keeps its place only if its connection gets a further seat. Otherwise waits could take all ordinary seats.
fn seated(wait: Wait, connection: Option<&Connection>) -> Wait {
    if wait.is_reserved() && connection.is_none_or(Connection::waits) { wait } else { wait.unreserved() }
}

impl Api {
    /// The response for a transaction that the mempool rejected. If it was executed before, this is a harmless
    /// resubmission, and the original receipt takes precedence over the error. A transaction past its `valid_until` can
    /// still be executed in a block with an earlier timestamp, so it is reported as expired only once that is
    /// impossible.
    async fn known_already(
        self: &Arc<Self>,
        scope: &Scope,
        asked: Asked,
        error: SubmitError,
        wait: Wait,
    ) -> Result<TransactionStatus, Failure> {
        let failure = |error: SubmitError| self.rejection(error).with_instance(asked.0);
        if matches!(error, SubmitError::Malformed(_)) {
            return Err(failure(error));
        }
        let may_be_under_way = matches!(error, SubmitError::Skipped(SkipReason::Duplicate | SkipReason::Expired));
        let wait = if may_be_under_way { wait } else { Duration::ZERO.into() };
        let Ok(status) = self.await_outcome(scope, asked, wait).await else { return Err(failure(error)) };
        match status.state {
            TransactionState::Applied | TransactionState::Refused => Ok(status),
            TransactionState::Expired if matches!(error, SubmitError::ReferenceReused(_)) => Err(failure(error)),
            TransactionState::Expired => Err(Failure::expired(asked.0)),
            TransactionState::Unknown if may_be_under_way => Ok(status),
            TransactionState::Unknown => Err(failure(error)),
        }
    }
}

fn undecodable(error: DecodeError) -> Failure {
    Failure::malformed(format!("cannot decode the transaction: {error}"))
}

/// Decodes a JSON submission: either a signed transaction, or its content and signatures separately.
pub(crate) fn read_submission(request: &SubmitRequest) -> Result<SignedTransaction, Failure> {
    match (&request.transaction, &request.content, &request.signatures) {
        (Some(transaction), None, None) => {
            let bytes = read_hex("transaction", transaction)?;
            SignedTransaction::decode(&bytes).map_err(|error| undecodable(error).with_field("transaction"))
        }
        (None, Some(content), Some(_)) => {
            let bytes = read_hex("content", content)?;
            let content: Transaction = codec::decode(&bytes, TRANSACTION_BYTES_MAX)
                .map_err(|error| undecodable(error).with_field("content"))?;
            let signed = with_signatures(content, request)?;
            // The content may fit alone but not with its signatures, and would then invalidate any batch that held it.
            let bytes = codec::encode(&signed).len();
            if bytes > TRANSACTION_BYTES_MAX {
                return Err(
                    undecodable(DecodeError::TooLong { bytes, limit: TRANSACTION_BYTES_MAX }).with_field("content")
                );
            }
            Ok(signed)
        }
        _ => Err(Failure::malformed("provide either transaction, or both content and signatures")),
    }
}

/// Attaches the request's signatures to the content.
fn with_signatures(content: Transaction, request: &SubmitRequest) -> Result<SignedTransaction, Failure> {
    let fault = |detail: String| Failure::malformed(detail).with_field("signatures");
    let mut given: Vec<FullSignature> = Vec::new();
    for signature in request.signatures.iter().flatten() {
        let key: FullKey = parsed("signatures", &signature.key)?;
        if !content.signers.contains(&key.public()) || given.iter().any(|other| other.key() == key) {
            return Err(fault(format!("key {key} is not a signer of the transaction, or has more than one signature")));
        }
        let read = FullSignature::from_text(key, &signature.signature);
        given.push(read.map_err(|error| fault(format!("the signature of {key}: {error}")))?);
    }
    content.with_signatures(&given).map_err(|error| fault(error.to_string()))
}

fn read_hex(field: &str, text: &str) -> Result<Vec<u8>, Failure> {
    hex::decode(text).map_err(|reason| Failure::malformed(format!("{field}: {reason}")).with_field(field))
}

/// Submits many transactions.
///
/// Each transaction is accepted or rejected individually, and the response does not wait for outcomes. A transaction
/// that was already executed is reported as `duplicate`: query its outcome. `expired` is reported only if the
/// transaction was not executed and never will be. In a binary body, each encoded transaction is prefixed with its
/// length as a 4-byte little-endian integer. If any transaction is outside the credential's scope, the whole request is
/// refused with 403; if any returns a payment that this node does not find, with 400.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = routes::TRANSACTIONS_BATCH,
    tag = "transactions",
    request_body(content((BatchRequest = "application/json"), (EncodedTransactions = "application/octet-stream"))),
    responses((status = 200, description = "One result per transaction, in request order.", body = BatchAnswer), Problems)
))]
pub(crate) async fn submit_batch(
    State(api): State<Arc<Api>>,
    caller: Caller,
    request: Request,
) -> Result<Json<BatchAnswer>, Failure> {
    let (parts, body) = request.into_parts();
    let media_type = MediaType::of(&parts.headers)?;
    let body = read_body(&parts, body, BATCH_BODY_BYTES_MAX).await?;
    let scope = caller.scope.clone();
    // A lone transaction is checked like a single submission. A return needs a long read.
    let is_lone = |all: &Vec<Decoded>| matches!(&all[..], [(_, Ok(signed))] if !needs_history(signed));
    let lone =
        (body.bytes.len() <= LONE_BYTES_MAX).then(|| read_batch(media_type, &body.bytes)).transpose()?.filter(is_lone);
    let (checked, place) = if let Some(lone) = lone {
        drop(body);
        (check_batch(&api, &caller, lone), None)
    } else {
        let (place, api) = (Arc::clone(&api.batches).acquire_owned().await.ok(), Arc::clone(&api));
        // Decoding up to 1,000 transactions is CPU-bound. The task continues if the client disconnects, so it owns the
        // permit until it finishes.
        let decode = host::blocking(move || {
            let checked = read_batch(media_type, &body.bytes).and_then(|all| check_batch(&api, &caller, all));
            drop(body);
            (checked, place)
        });
        decode.await.map_err(|_| Failure::failed("the node failed to decode the batch"))?
    };
    let (mut decoded, withheld) = checked?;
    let asked: Vec<Option<Asked>> = decoded
        .iter()
        .map(|(id, signed)| Some(((*id)?, signed.as_ref().ok().map(|signed| signed.content.valid_until))))
        .collect();
    for (id, signed) in &decoded {
        id.zip(signed.as_ref().ok()).inspect(|(id, signed)| api.note_validity(*id, &signed.content));
    }
    let orders: Vec<Orders> = decoded
        .iter()
        .map(|(_, signed)| signed.as_ref().map(|signed| Orders::signed(&signed.content)).unwrap_or_default())
        .collect();
    let results = match decoded.pop_if(|(_, signed)| place.is_none() && signed.is_ok()) {
        Some((Some(id), Ok(signed))) => vec![api.submit_single(id, signed, || Ok::<_, Failure>(())).await?],
        _ => api.shared.submitter.submit_all(decoded.into_iter().map(|(_, signed)| signed).collect(), place).await,
    };
    let results: Vec<_> =
        asked.into_iter().zip(results.into_iter().map(|result| result.map_err(|error| scope.refusal(error)))).collect();
    let mut items: Vec<BatchItem> = if results.iter().all(|(_, result)| result.is_ok()) {
        results.into_iter().map(|(asked, _)| accepted(asked)).collect()
    } else {
        let describe = move |api: &Api| {
            let (mut reader, mut items) = (OrderReader::new(api), Vec::new());
            for ((asked, result), orders) in results.into_iter().zip(&orders) {
                let mut item =
                    api.batch_item(asked, result.map_err(|error| api.explain_authority(&scope, error, orders)));
                if let Some(problem) = &mut item.problem {
                    reader.explain_problem(&scope, problem, orders);
                }
                items.push(item);
            }
            Ok(items)
        };
        api.long_read(describe).await?
    };
    for (index, failure) in withheld {
        if let Some(item) = items.get_mut(index) {
            item.problem = Some(*failure.0);
        }
    }
    Ok(Json(BatchAnswer { items }))
}

/// The index and problem of each transaction that is kept out of the mempool.
type Withheld = Vec<(usize, Failure)>;

/// Admits each transaction. One that is withheld is kept out of the mempool; any other refusal fails the whole request.
fn check_batch(api: &Api, caller: &Caller, mut decoded: Vec<Decoded>) -> Result<(Vec<Decoded>, Withheld), Failure> {
    let (mut withheld, mut unknown_payment) = (Vec::new(), None);
    for (index, (_, item)) in decoded.iter_mut().enumerate() {
        match item.as_ref().map(|signed| api.admit(caller, Candidate::Signed(signed))) {
            Ok(Ok(())) | Err(_) => {}
            Ok(Err(NotAdmitted::OutOfScope(failure))) => return Err(failure),
            Ok(Err(NotAdmitted::UnknownPayment(failure))) => unknown_payment = unknown_payment.or(Some(failure)),
            Ok(Err(NotAdmitted::Withheld(failure))) => {
                *item = Err(DecodeError::Malformed { reason: failure.0.detail.clone() });
                withheld.push((index, failure));
            }
        }
    }
    unknown_payment.map_or(Ok((decoded, withheld)), Err)
}

fn accepted(asked: Option<Asked>) -> BatchItem {
    BatchItem { id: asked.map(|(id, _)| id.to_string()), is_accepted: true, problem: None }
}

impl Api {
    /// The result for one transaction of a batch request. As for a single submission, a known outcome takes precedence
    /// over the mempool's error.
    fn batch_item(&self, asked: Option<Asked>, result: Result<TransactionId, SubmitError>) -> BatchItem {
        let Err(error) = result else { return accepted(asked) };
        let known = match (&error, asked) {
            (SubmitError::Malformed(_), _) | (_, None) => None,
            // A failed lookup says nothing about the transaction, so the mempool's error stands.
            (_, Some(asked)) => self.find(asked).ok(),
        };
        let failure = match (known, asked) {
            (Some(Found::Executed(_)), _) => Failure::from(SubmitError::Skipped(SkipReason::Duplicate)),
            (Some(Found::Expired), Some((id, _))) if !matches!(error, SubmitError::ReferenceReused(_)) => {
                Failure::expired(id)
            }
            _ => self.rejection(error),
        };
        let mut problem = *failure.0;
        problem.instance = asked.map(|(id, _)| id.to_string());
        BatchItem { id: problem.instance.clone(), is_accepted: false, problem: Some(problem) }
    }
}

pub(crate) type Decoded = (Option<TransactionId>, Result<SignedTransaction, DecodeError>);

pub(crate) fn read_batch(media_type: MediaType, bytes: &[u8]) -> Result<Vec<Decoded>, Failure> {
    let signed: Vec<Result<SignedTransaction, DecodeError>> = match media_type {
        MediaType::Json => {
            let request: BatchRequest = read_json(bytes)?;
            check_count("transactions", request.transactions.len())?;
            let malformed = |reason: hex::FromHexError| DecodeError::Malformed { reason: reason.to_string() };
            let decode = |text: &String| SignedTransaction::decode(&hex::decode(text).map_err(malformed)?);
            request.transactions.iter().map(decode).collect()
        }
        MediaType::Bytes => split_frames(bytes)?.into_iter().map(SignedTransaction::decode).collect(),
    };
    Ok(signed.into_iter().map(|signed| (signed.as_ref().ok().map(|signed| signed.content.id()), signed)).collect())
}

/// Splits a binary body into its length-prefixed transactions.
fn split_frames(mut bytes: &[u8]) -> Result<Vec<&[u8]>, Failure> {
    let mut frames = Vec::new();
    while let Some((length, rest)) = bytes.split_first_chunk::<4>() {
        let length = usize::try_from(u32::from_le_bytes(*length)).unwrap_or(usize::MAX);
        let (frame, rest) = rest.split_at_checked(length).ok_or_else(|| {
            Failure::malformed(format!("transaction {}: the body is truncated, expected {length} bytes", frames.len()))
        })?;
        frames.push(frame);
        check_count("transactions", frames.len())?;
        bytes = rest;
    }
    if bytes.is_empty() {
        return Ok(frames);
    }
    Err(Failure::malformed(format!("transaction {}: the body ends inside the length prefix", frames.len())))
}

fn check_count(field: &'static str, count: usize) -> Result<(), Failure> {
    if count <= BATCH_SUBMIT_MAX {
        return Ok(());
    }
    Err(Failure::malformed(format!("{field}: at most {BATCH_SUBMIT_MAX} are allowed per request")).with_field(field))
}

/// Options for a query of many outcomes. Other parameters are ignored, as they were before this route had any.
#[derive(Debug, Default, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::IntoParams), into_params(parameter_in = Query))]
pub(crate) struct OutcomesQuery {
    /// With `false`, the outcomes have no postings, which makes the response much shorter.
    #[cfg_attr(feature = "openapi", param(nullable = false))]
    postings: Option<bool>,
}

/// Returns the outcomes of many transactions.
///
/// A response holds about 20,000 postings at most. Outcomes that do not fit are reported as `unknown`, like those that
/// are not known yet. Repeat the query with only the `unknown` ids.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = routes::TRANSACTIONS_QUERY,
    tag = "transactions",
    params(OutcomesQuery),
    request_body = StatusesRequest,
    responses((status = 200, description = "The outcomes, in request order.", body = StatusesAnswer), Problems)
))]
pub(crate) async fn query_transactions(
    State(api): State<Arc<Api>>,
    caller: Caller,
    connection: Option<Extension<Connection>>,
    Arguments(query): Arguments<OutcomesQuery>,
    JsonBody(request): JsonBody<StatusesRequest>,
) -> Result<Json<StatusesAnswer>, Failure> {
    check_count("ids", request.ids.len())?;
    let ids: Result<Vec<TransactionId>, Failure> = request.ids.iter().map(|id| parsed("ids", id)).collect();
    let asked: Vec<_> = ids?.into_iter().map(|id| (id, None)).collect();
    let postings = if query.postings == Some(false) { Postings::Omitted } else { Postings::Listed };
    let wait = match asked.len() {
        ..=RESERVED_IDS_MAX => seated(api.reserve_spare_wait(wait_of(request.wait)), connection.as_deref()),
        _ => wait_of(request.wait).into(),
    };
    let transactions = api.await_outcomes(&caller.scope, asked, wait, postings).await?;
    Ok(Json(StatusesAnswer { transactions }))
}

/// Options for an outcome query.
#[derive(Debug, Default, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::IntoParams), into_params(parameter_in = Query))]
#[serde(deny_unknown_fields)]
pub(crate) struct OutcomeQuery {
    /// How long to wait for the outcome before returning `unknown`, in milliseconds. Capped at 60000.
    #[cfg_attr(feature = "openapi", param(nullable = false))]
    wait: Option<u32>,
    /// The transaction's `valid_until`, in milliseconds since 1970. It lets the node distinguish `expired` from
    /// `unknown` for a transaction that was submitted to another node.
    #[cfg_attr(feature = "openapi", param(nullable = false))]
    valid_until: Option<Whole>,
}

/// Returns the status of a transaction.
///
/// If the transaction is past its `valid_until` and may be in a block that this node lacks, the state is `unknown`, and the
/// answer also has `missing_through`, the last missing height as a string, and a `hint`. Ask an archive node then.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = routes::TRANSACTION,
    tag = "transactions",
    params(("transaction" = String, Path, description = "The transaction's id."), OutcomeQuery),
    responses((status = 200, description = "The transaction status.", body = TransactionStatus), Problems)
))]
pub(crate) async fn get_transaction(
    State(api): State<Arc<Api>>,
    caller: Caller,
    connection: Option<Extension<Connection>>,
    Segment(id): Segment,
    Arguments(query): Arguments<OutcomeQuery>,
) -> Result<Json<StatusAnswer>, Failure> {
    let id: TransactionId = parsed("transaction", &id)?;
    let valid_until = query.valid_until.map(|until| Timestamp::new(until.0));
    let wait = seated(api.reserve_spare_wait(wait_of(query.wait)), connection.as_deref());
    let mut status = api.await_outcome(&caller.scope, (id, valid_until), wait).await?;
    if status.height.is_some() {
        let read = move |api: &Api| {
            let Some(location) = api.shared.store.transaction_location(&id)? else { return Ok(None) };
            let mut batches = BatchReader::new(api);
            let Some(signed) = batches.transaction(&id, &location) else { return Ok(None) };
            let is_seen = caller.scope.is_all() || {
                let executed = api.executed_block(location.height)?;
                let receipt = executed.receipt(location.position)?;
                caller.scope.sees_content(&signed.content, receipt)
                    || (caller.scope.sees_applied_instructions(&signed.content, receipt)
                        && is_in_history(api, &caller.scope, location.height, location.position)?)
            };
            Ok(is_seen.then(|| api.content_of(&signed.content)))
        };
        status.content = api.long_read(read).await?;
    }
    Ok(Json(StatusAnswer::of(&api, (id, valid_until), status)?))
}

/// Whether an account of the scope has a transaction in its history. One that cancels a gift card, for example, names nobody.
fn is_in_history(api: &Api, scope: &Scope, height: Height, position: u32) -> Result<bool, Failure> {
    let store = &api.shared.store;
    if let Scope::Accounts(accounts) = scope
        && store.has_indexes()
    {
        for account in accounts.iter() {
            if store.positions(*account, height)?.contains(&position) {
                return Ok(true);
            }
        }
    }
    Ok(false)
}

#[cfg(test)]
mod tests;
