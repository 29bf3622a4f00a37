//! The routes for the core system. A pacs.002 states what was stored; after any other answer the request must be repeated.

use super::messages::{Resolved, account_text, now, time_text};
use super::outbox::{cursor_text, parse_cursor};
use super::rejections::Report;
use super::{Backend, POLL_INTERVAL, journal};
use crate::books::Mark;
use crate::engine::Engine;
use crate::fault::Fault;
use crate::handlers::{Wait, check_name, problem_of};
use axum::body::{Body, Bytes};
use axum::extract::rejection::QueryRejection;
use axum::extract::{ConnectInfo, Query, Request, State};
use axum::http::{HeaderValue, StatusCode, header};
use axum::middleware::{self, Next};
use axum::response::{IntoResponse, Response};
use axum::routing::{get, post, put};
use axum::{Extension, Router};
use futures::StreamExt;
use serde::Deserialize;
use std::io;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;
use syndic_client::api::problem::{PROBLEM_MEDIA_TYPE, Problem, ProblemKind};
use syndic_iso20022::interbank::{self as iso, Header, Refusal};
use tokio::sync::Semaphore;
use tokio::time::Instant;

/// The largest request body.
pub(super) const BODY_BYTES_MAX: usize = 4 * 1024 * 1024;
/// How long a client may take to send a body.
const BODY_TIMEOUT: Duration = Duration::from_secs(30);
/// The most requests at a time, including those that wait for the outbox.
const REQUESTS_MAX: usize = 64;
/// The most messages in one answer.
const MESSAGES_MAX: u16 = 1_000;
const WAIT_MILLISECONDS_MAX: u64 = 30_000;

/// An answer with problem details.
struct Failure(Box<Problem>);

impl Failure {
    fn new(kind: ProblemKind, detail: impl Into<String>) -> Self {
        Self(Box::new(Problem::new(kind, detail)))
    }

    fn with_status(mut self, status: StatusCode) -> Self {
        self.0.status = status.as_u16();
        self
    }
}

impl From<Fault> for Failure {
    fn from(fault: Fault) -> Self {
        tracing::warn!(%fault, "a request of the core banking system failed");
        Self::new(ProblemKind::NotReady, format!("{fault}. The request may have taken effect: repeat it"))
    }
}

impl IntoResponse for Failure {
    fn into_response(self) -> Response {
        let status = StatusCode::from_u16(self.0.status).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR);
        (status, [(header::CONTENT_TYPE, PROBLEM_MEDIA_TYPE)], axum::Json(*self.0)).into_response()
    }
}

pub(super) fn router(backend: Arc<Backend>, engine: Arc<Engine>) -> Router {
    let gate = (backend.clone(), Arc::new(Semaphore::new(REQUESTS_MAX)));
    Router::new()
        .route("/v1/core/inbox", post(submit))
        .route("/v1/core/outbox", get(read_outbox))
        .route("/v1/core/accounts", put(store_accounts))
        .route("/v1/core/rejections", put(store_rejections))
        .route("/v1/core/payees", post(check_payee))
        .fallback(|| async { Failure::new(ProblemKind::NotFound, "there is no such route") })
        .layer(Extension(engine))
        .layer(middleware::from_fn_with_state(gate, admit))
        .with_state(backend)
}

async fn admit(
    State((backend, permits)): State<(Arc<Backend>, Arc<Semaphore>)>,
    ConnectInfo(peer): ConnectInfo<SocketAddr>,
    request: Request,
    next: Next,
) -> Response {
    if !backend.listener.authorise(peer, request.headers()) {
        let failure = Failure::new(ProblemKind::NotAllowed, "the bearer token is missing or wrong");
        let mut response = failure.with_status(StatusCode::UNAUTHORIZED).into_response();
        response.headers_mut().insert(header::WWW_AUTHENTICATE, HeaderValue::from_static("Bearer"));
        return response;
    }
    if let Some(report) = backend.loss.get() {
        return Failure::new(ProblemKind::NotReady, report.as_str()).into_response();
    }
    let Ok(_permit) = permits.try_acquire() else {
        let detail = format!("the gateway is already serving {REQUESTS_MAX} requests");
        return Failure::new(ProblemKind::TryLater, detail).into_response();
    };
    next.run(request).await
}

/// The start of a body, up to the limit, and its whole length. The rest is read too, or the client would miss the answer.
async fn read_body(body: Body) -> Result<(Vec<u8>, usize), Failure> {
    let (mut stream, mut bytes, mut length) = (body.into_data_stream(), Vec::new(), 0usize);
    let deadline = Instant::now() + BODY_TIMEOUT;
    let incomplete = || Failure::new(ProblemKind::Malformed, "the body did not arrive in full within 30 seconds");
    while let Some(chunk) = tokio::time::timeout_at(deadline, stream.next()).await.map_err(|_| incomplete())? {
        let chunk = chunk.map_err(|_| incomplete())?;
        bytes.extend_from_slice(chunk.get(..BODY_BYTES_MAX - bytes.len()).unwrap_or(chunk.as_ref()));
        length = length.saturating_add(chunk.len());
    }
    Ok((bytes, length))
}

fn too_large(length: usize) -> String {
    format!("the request has {length} bytes, more than the limit of {BODY_BYTES_MAX}: split it")
}

fn status_report(
    status: StatusCode,
    compose: impl FnOnce(&mut Vec<u8>, &Header<'_>) -> io::Result<()>,
) -> Result<Response, Failure> {
    let (mut id, mut document) = ([0; 16], Vec::new());
    getrandom::fill(&mut id).map_err(Fault::unavailable)?;
    compose(&mut document, &Header { id: &hex::encode(id), created: &time_text(now()) }).map_err(Fault::unavailable)?;
    Ok((status, [(header::CONTENT_TYPE, "application/xml")], document).into_response())
}

/// Asks the shared ledger about the IBANs among some texts that fit no pattern.
async fn resolve(backend: &Backend, engine: &Engine, texts: Vec<&str>) -> Result<Resolved, Fault> {
    let ibans = backend.translator.unresolved(texts.into_iter());
    if ibans.is_empty() {
        return Ok(Resolved::new());
    }
    let accounts = engine.resolve(&ibans).await?;
    Ok(ibans.into_iter().zip(accounts).filter_map(|(iban, account)| Some((iban, account?))).collect())
}

async fn submit(
    State(backend): State<Arc<Backend>>,
    Extension(engine): Extension<Arc<Engine>>,
    body: Body,
) -> Result<Response, Failure> {
    let (bytes, length) = read_body(body).await?;
    let (bytes, is_upgraded) = (Bytes::from(bytes), backend.translator.is_upgraded());
    match answer_message(&backend, &engine, bytes.clone(), length, is_upgraded).await {
        // The database has just shown that the bank has line version 2, whose rules apply.
        Err(_) if is_upgraded != backend.translator.is_upgraded() => {
            answer_message(&backend, &engine, bytes, length, true).await
        }
        answer => answer,
    }
}

async fn answer_message(
    backend: &Backend,
    engine: &Engine,
    bytes: Bytes,
    length: usize,
    is_upgraded: bool,
) -> Result<Response, Failure> {
    let reader = if is_upgraded { iso::read_whole } else { iso::read };
    let reading = tokio::task::spawn_blocking(move || {
        let read = reader(&bytes);
        let omissions = if is_upgraded || read.is_err() { Vec::new() } else { iso::omissions(&bytes) };
        (read, omissions)
    });
    let (read, omissions) = reading.await.map_err(Fault::unavailable)?;
    let (status, original, fault) = match read {
        Ok(iso::Message { original, .. }) | Err(Refusal { original, .. }) if length > BODY_BYTES_MAX => {
            (StatusCode::PAYLOAD_TOO_LARGE, original, iso::Fault::new("FF01", too_large(length)))
        }
        Err(Refusal { original, fault }) => (StatusCode::BAD_REQUEST, original, fault),
        Ok(mut message) => {
            backend.translator.derive_uetrs(&mut message);
            backend.find_named(&mut message).await?;
            let parties = message.transactions.iter().flat_map(|own| [&own.debtor, &own.creditor]);
            let resolved = resolve(backend, engine, parties.map(account_text).collect()).await?;
            let mut statuses = backend.submit(&message, &resolved, is_upgraded).await?;
            // A rejection or a repetition keeps its reasons, by which core systems recognise it.
            for (own, names) in statuses.iter_mut().zip(omissions).filter(|(own, _)| own.reasons.is_empty()) {
                let text = |name| format!("{name} is left out or abridged until `syndic-gateway upgrade`");
                own.reasons.extend(names.into_iter().map(|name: String| iso::Fault::new("NARR", text(name))));
            }
            return status_report(StatusCode::OK, |output, header| {
                iso::write_statuses(output, header, &message.original, &statuses)
            });
        }
    };
    status_report(status, |output, header| iso::write_refusal(output, header, &original, &fault))
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct OutboxQuery {
    after: Option<String>,
    limit: Option<u16>,
    wait: Option<u64>,
}

async fn read_outbox(
    State(backend): State<Arc<Backend>>,
    query: Result<Query<OutboxQuery>, QueryRejection>,
) -> Result<Response, Failure> {
    let Query(query) = query.map_err(|error| Failure::new(ProblemKind::Malformed, error.body_text()))?;
    let after = query.after.as_deref().map_or(Some(Mark::START), parse_cursor);
    let after = after.ok_or_else(|| Failure::new(ProblemKind::Malformed, "`after` is not a cursor of the outbox"))?;
    let limit = query.limit.unwrap_or(100).clamp(1, MESSAGES_MAX);
    let deadline = Instant::now() + Duration::from_millis(query.wait.unwrap_or(0).min(WAIT_MILLISECONDS_MAX));
    let mut commits = backend.commits.subscribe();
    loop {
        let messages = backend.outbox(after.position, limit).await?;
        // Checked after the read, so that messages of a restored database are never taken for the cursor's successors.
        if let Some(difference) = journal::difference(&backend.for_requests, after).await? {
            let detail = format!("the database was restored or replaced since this cursor was issued: {difference}");
            return Err(Failure::new(ProblemKind::Malformed, detail).with_status(StatusCode::CONFLICT));
        }
        if !messages.is_empty() || Instant::now() >= deadline {
            let next = messages.last().map_or_else(|| cursor_text(after), |message| message.cursor.clone());
            return Ok(axum::Json(serde_json::json!({ "messages": messages, "next": next })).into_response());
        }
        let _ = tokio::time::timeout_at(deadline.min(Instant::now() + POLL_INTERVAL), commits.changed()).await;
    }
}

async fn read_whole(body: Body) -> Result<Vec<u8>, Failure> {
    let (bytes, length) = read_body(body).await?;
    if length > BODY_BYTES_MAX {
        return Err(Failure::new(ProblemKind::Malformed, too_large(length)).with_status(StatusCode::PAYLOAD_TOO_LARGE));
    }
    Ok(bytes)
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct PayeeCheck {
    payer: String,
    payee: String,
    name: String,
    wait: Option<u32>,
}

async fn check_payee(
    State(backend): State<Arc<Backend>>,
    Extension(engine): Extension<Arc<Engine>>,
    body: Body,
) -> Result<Response, Failure> {
    let bytes = read_whole(body).await?;
    let malformed = |detail: String| Failure::new(ProblemKind::Malformed, detail);
    let request = serde_json::from_slice::<PayeeCheck>(&bytes).map_err(|error| malformed(error.to_string()))?;
    check_name(&request.name).map_err(malformed)?;
    let unknown = |field: &str| malformed(format!("{field}: expected an account id, or an IBAN of a known bank"));
    let resolved = resolve(&backend, &engine, vec![&request.payer, &request.payee]).await?;
    let account = |text: &str| backend.translator.naming.account(text).or_else(|| resolved.get(text).copied());
    let payer = account(&request.payer).ok_or_else(|| unknown("payer"))?;
    let payee = account(&request.payee).ok_or_else(|| unknown("payee"))?;
    let payee = backend.translator.payee(payee, &request.payee).map_err(|rejection| malformed(rejection.text))?;
    let mut wait = Wait::new(&engine, request.wait.or(Some(u32::MAX)));
    loop {
        if engine.stopped().is_some() {
            return Err(Failure::new(ProblemKind::NotReady, "the gateway has stopped"));
        }
        let answer = engine.enquire(payer, payee, &request.name);
        let answer = answer.map_err(|refused| Failure::new(problem_of(refused), refused.to_string()))?;
        if answer.is_some() || !wait.next().await {
            let (result, reason) = answer.unzip();
            return Ok(axum::Json(serde_json::json!({ "result": result, "reason": reason.flatten() })).into_response());
        }
    }
}

async fn store_rejections(State(backend): State<Arc<Backend>>, body: Body) -> Result<StatusCode, Failure> {
    let bytes = read_whole(body).await?;
    let report = Report::read(&bytes).map_err(|detail| Failure::new(ProblemKind::Malformed, detail))?;
    backend.store_rejections(&report).await?;
    Ok(StatusCode::NO_CONTENT)
}

async fn store_accounts(State(backend): State<Arc<Backend>>, body: Body) -> Result<StatusCode, Failure> {
    let bytes = read_whole(body).await?;
    let records = backend.read_records(&bytes).map_err(|detail| Failure::new(ProblemKind::Malformed, detail))?;
    backend.store_records(&records).await?;
    Ok(StatusCode::NO_CONTENT)
}
