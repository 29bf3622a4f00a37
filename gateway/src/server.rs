//! The gateway's API, to which the nodes of a private ledger forward their customers' requests, and its health checks.
//!
//! The API trusts any caller with its token: the nodes check each caller's scope.

mod held;

use crate::books::{Customers, Outcome, Tracked};
use crate::config::ApiConfig;
use crate::connection::read_text;
use crate::engine::{Engine, EnquiryRefused};
use crate::fault::Fault;
use crate::handlers::{Wait, check_name, problem_of};
use crate::metrics::Metrics;
use crate::shared::node::SharedNodes;
use axum::extract::rejection::{JsonRejection, QueryRejection};
use axum::extract::{DefaultBodyLimit, Path, Query, Request, State};
use axum::http::{StatusCode, header};
use axum::middleware::{self, Next};
use axum::response::{IntoResponse, Response};
use axum::routing::{get, post};
use axum::{Json, Router};
use axum_server::tls_rustls::{RustlsAcceptor, RustlsConfig};
use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;
use syndic_client::api::access::MIN_HEIGHT_HEADER;
use syndic_client::api::addressing::is_iban_id_of;
use syndic_client::api::families::alias::{ALIASES_QUERY, ALIASES_QUERY_MAX, AliasOwners};
use syndic_client::api::gateway::{
    GATEWAY, GatewayInfo, OUTBOUND, OUTBOUND_PER_REQUEST_MAX, OUTBOUND_PROOF, OUTBOUND_QUERY, OutboundAnswer,
    OutboundId, OutboundPayment, OutboundProof, OutboundQuery, OutboundRequest, OutboundState, PAYEES, PayeeAnswer,
    PayeeRequest,
};
use syndic_client::api::name::NameMatch;
use syndic_client::api::problem::{PROBLEM_MEDIA_TYPE, Problem, ProblemKind};
use syndic_client::api::text::DigestText;
use syndic_client::sealing::Opener;
use tokio::net::TcpListener;
use tokio::sync::Semaphore;

/// The most requests at a time, including those that wait.
const REQUESTS_MAX: usize = 4096;
/// Enough for the most payments in one request.
const BODY_BYTES_MAX: usize = 256 * 1024;
/// The longest that a request takes, including its wait.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(60);
/// The shortest token.
const TOKEN_BYTES_MIN: usize = 16;

/// What the API answers from.
pub(crate) struct Api {
    pub(crate) engine: Arc<Engine>,
    pub(crate) customers: Arc<dyn Customers>,
    pub(crate) shared: Arc<SharedNodes>,
    pub(crate) keys: Vec<Opener>,
}

struct Gate {
    /// Hashes compare in constant time.
    authorization: blake3::Hash,
    requests: Semaphore,
    customers: Option<Arc<dyn Customers>>,
}

struct Failure(Box<Problem>);

impl Failure {
    fn new(kind: ProblemKind, detail: impl Into<String>) -> Self {
        Self(Box::new(Problem::new(kind, detail)))
    }

    fn malformed(detail: impl Into<String>) -> Self {
        Self::new(ProblemKind::Malformed, detail)
    }
}

impl From<Fault> for Failure {
    fn from(fault: Fault) -> Self {
        // The report is the operator's: it can name servers and other customers' payments.
        tracing::warn!("a request failed: {}", fault.to_string().replace(char::is_control, " "));
        Self::new(ProblemKind::NotReady, "the bank's gateway cannot answer now; try again later")
    }
}

impl From<EnquiryRefused> for Failure {
    fn from(refused: EnquiryRefused) -> Self {
        Self::new(problem_of(refused), refused.to_string())
    }
}

impl IntoResponse for Failure {
    fn into_response(self) -> Response {
        let status = StatusCode::from_u16(self.0.status).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR);
        (status, [(header::CONTENT_TYPE, PROBLEM_MEDIA_TYPE)], Json(*self.0)).into_response()
    }
}

/// The API's listener, with its files read.
pub(crate) struct ApiListener {
    address: SocketAddr,
    token: String,
    tls: Option<RustlsConfig>,
}

impl ApiListener {
    pub(crate) async fn new(config: &ApiConfig) -> Result<Self, Fault> {
        let token = read_text(&config.token_file)?;
        if token.len() < TOKEN_BYTES_MIN {
            return Err(Fault::stopped(format!("`api.token_file` must hold at least {TOKEN_BYTES_MIN} characters")));
        }
        let mut tls = None;
        if let (Some(certificate), Some(key)) = (&config.certificate, &config.certificate_key) {
            let read = RustlsConfig::from_pem(read_text(certificate)?.into_bytes(), read_text(key)?.into_bytes()).await;
            tls = Some(read.map_err(|error| Fault::stopped(format!("`api.certificate` or its key: {error}")))?);
        }
        Ok(Self { address: config.listen, token, tls })
    }

    pub(crate) async fn serve(self, api: Api) -> Result<(), Fault> {
        let router = router(api, &self.token);
        self.serve_router(router).await
    }

    /// Serves only the routes for held payments.
    pub(crate) async fn serve_reviews(self, engine: Arc<Engine>) -> Result<(), Fault> {
        let router = guarded(held::routes(engine), &self.token, None);
        self.serve_router(router).await
    }

    async fn serve_router(self, router: Router) -> Result<(), Fault> {
        let socket = bind(self.address).await?;
        let served = match self.tls {
            Some(tls) => {
                let server = axum_server::Server::<SocketAddr>::from_listener(socket);
                server.acceptor(RustlsAcceptor::new(tls)).serve(router.into_make_service()).await
            }
            None => axum::serve(socket, router).await,
        };
        served.map_err(|error| Fault::stopped(format!("the listener on {} failed: {error}", self.address)))
    }
}

/// Serves `/metrics`, `/health/live` and `/health/ready`, which need no token.
pub(crate) async fn serve_monitoring(address: SocketAddr, engine: Arc<Engine>, metrics: Metrics) -> Result<(), Fault> {
    let text = move || std::future::ready(([(header::CONTENT_TYPE, prometheus::TEXT_FORMAT)], metrics.text()));
    let ready = move || {
        std::future::ready(match engine.problem() {
            Some(problem) => (StatusCode::SERVICE_UNAVAILABLE, format!("{problem}\n")),
            None => (StatusCode::OK, format!("ready\n{}", engine.delays())),
        })
    };
    let router = Router::new()
        .route("/metrics", get(text))
        .route("/health/live", get(|| async { "live\n" }))
        .route("/health/ready", get(ready));
    let served = axum::serve(bind(address).await?, router).await;
    served.map_err(|error| Fault::stopped(format!("the listener on {address} failed: {error}")))
}

async fn bind(address: SocketAddr) -> Result<TcpListener, Fault> {
    TcpListener::bind(address).await.map_err(|error| Fault::stopped(format!("cannot listen on {address}: {error}")))
}

pub(crate) fn router(api: Api, token: &str) -> Router {
    let (held, customers) = (held::routes(api.engine.clone()), api.customers.clone());
    let routes = Router::new()
        .route(GATEWAY, get(describe))
        .route(PAYEES, post(add_payee))
        .route(ALIASES_QUERY, post(resolve_ibans))
        .route(OUTBOUND, get(get_outbound))
        .route(OUTBOUND_QUERY, post(query_outbound))
        .route(OUTBOUND_PROOF, get(prove_outbound))
        .with_state(Arc::new(api));
    guarded(held.merge::<Router>(routes), token, Some(customers))
}

fn guarded(routes: Router, token: &str, customers: Option<Arc<dyn Customers>>) -> Router {
    let authorization = blake3::hash(format!("Bearer {token}").as_bytes());
    let gate = Gate { authorization, requests: Semaphore::new(REQUESTS_MAX), customers };
    routes
        .fallback(|| async { Failure::new(ProblemKind::NotFound, "there is no such route") })
        .layer(DefaultBodyLimit::max(BODY_BYTES_MAX))
        .layer(middleware::from_fn_with_state(Arc::new(gate), admit))
}

async fn admit(State(gate): State<Arc<Gate>>, request: Request, next: Next) -> Response {
    let given = request.headers().get(header::AUTHORIZATION).map(|value| blake3::hash(value.as_bytes()));
    if given != Some(gate.authorization) {
        let mut failure = Failure::new(ProblemKind::NotAllowed, "the bearer token is missing or wrong");
        failure.0.status = StatusCode::UNAUTHORIZED.as_u16();
        return ([(header::WWW_AUTHENTICATE, "Bearer")], failure).into_response();
    }
    let Ok(_permit) = gate.requests.try_acquire() else {
        return Failure::new(ProblemKind::NotReady, "the gateway has too many requests").into_response();
    };
    let height = request.headers().get(MIN_HEIGHT_HEADER).and_then(|value| value.to_str().ok()?.parse::<u64>().ok());
    if let Some((customers, height)) = gate.customers.as_ref().zip(height) {
        customers.require_height(height);
    }
    match tokio::time::timeout(REQUEST_TIMEOUT, next.run(request)).await {
        Ok(response) => response,
        Err(_) => Failure::new(ProblemKind::NotReady, "the request timed out; repeating it is safe").into_response(),
    }
}

async fn describe(State(api): State<Arc<Api>>) -> Json<GatewayInfo> {
    let membership = api.engine.membership();
    Json(GatewayInfo::new(membership.bank, membership.other_banks.iter().copied()))
}

/// The IBANs that a node's own ledger does not know.
#[derive(serde::Deserialize)]
struct UnknownIbans {
    aliases: Vec<String>,
}

async fn resolve_ibans(
    State(api): State<Arc<Api>>,
    request: Result<Json<UnknownIbans>, JsonRejection>,
) -> Result<Json<AliasOwners>, Failure> {
    let Json(UnknownIbans { aliases }) = request.map_err(|rejection| Failure::malformed(rejection.body_text()))?;
    if aliases.len() > ALIASES_QUERY_MAX {
        return Err(Failure::malformed(format!("aliases: at most {ALIASES_QUERY_MAX} are allowed per request")));
    }
    let bank = api.engine.membership().bank;
    let owners = api.engine.resolve(&aliases).await?.into_iter().zip(&aliases).map(|(account, iban)| {
        // The bank's own IBAN id would lead back to the ledger that has just not found it.
        let account = account.filter(|account| account.institution != bank || !is_iban_id_of(*account, iban));
        account.iter().map(ToString::to_string).collect()
    });
    Ok(Json(AliasOwners { owners: owners.collect() }))
}

async fn add_payee(
    State(api): State<Arc<Api>>,
    request: Result<Json<PayeeRequest>, JsonRejection>,
) -> Result<Json<PayeeAnswer>, Failure> {
    let Json(request) = request.map_err(|rejection| Failure::malformed(rejection.body_text()))?;
    let (payer, payee, membership) = (request.payer.0, request.payee.0, api.engine.membership());
    let is_own = payee.institution == membership.bank;
    if payer.institution != membership.bank || !(is_own || membership.other_banks.contains(&payee.institution)) {
        return Err(EnquiryRefused::Invalid.into());
    }
    request.name.as_deref().map_or(Ok(()), check_name).map_err(Failure::malformed)?;
    let mut wait = Wait::new(&api.engine, request.wait);
    let height = api.customers.open_payee(payer, payee).await?;
    if height.is_none() && is_own {
        return Err(EnquiryRefused::Invalid.into());
    }
    let height = height.ok_or_else(|| Failure::malformed(format!("{payer} is not a customer's account")))?;
    let mut answer = PayeeAnswer::new(payee, height);
    let Some(name) = &request.name else { return Ok(Json(answer)) };
    loop {
        api.check_running()?;
        if let Some((result, reason)) = api.engine.enquire(payer, payee, name)? {
            if result == NameMatch::Match {
                api.customers.name_payee(payee, name).await?;
            }
            (answer.result, answer.reason_code) = (Some(result), reason.map(String::from));
            return Ok(Json(answer));
        }
        if !wait.next().await {
            return Ok(Json(answer));
        }
    }
}

async fn get_outbound(
    State(api): State<Arc<Api>>,
    Path(id): Path<String>,
    query: Result<Query<OutboundQuery>, QueryRejection>,
) -> Result<Json<OutboundPayment>, Failure> {
    let Query(query) = query.map_err(|rejection| Failure::malformed(rejection.body_text()))?;
    let id = id.parse::<OutboundId>().map_err(Failure::malformed)?;
    api.states(&[id], query.wait).await?.pop().map(Json).ok_or_else(|| no_payment(id))
}

async fn query_outbound(
    State(api): State<Arc<Api>>,
    request: Result<Json<OutboundRequest>, JsonRejection>,
) -> Result<Json<OutboundAnswer>, Failure> {
    let Json(request) = request.map_err(|rejection| Failure::malformed(rejection.body_text()))?;
    if request.payments.len() > OUTBOUND_PER_REQUEST_MAX {
        return Err(Failure::malformed(format!(
            "payments: at most {OUTBOUND_PER_REQUEST_MAX} are allowed per request"
        )));
    }
    let ids: Vec<OutboundId> = request.payments.iter().map(|id| id.0).collect();
    Ok(Json(OutboundAnswer::new(api.states(&ids, request.wait).await?)))
}

async fn prove_outbound(State(api): State<Arc<Api>>, Path(id): Path<String>) -> Result<Json<OutboundProof>, Failure> {
    let id = id.parse::<OutboundId>().map_err(Failure::malformed)?;
    let tracked = api.customers.payments(&[id]).await?.pop().ok_or_else(|| no_payment(id))?;
    let Some((_, closed)) = tracked.outcome else {
        return Err(Failure::new(ProblemKind::NotReady, format!("payment {id} is pending, so it has no proof yet")));
    };
    let unsent = || {
        let detail = format!(
            "payment {id} was in no bundle, so it has no proof: its payee is on the shared ledger and sees it there, or it \
             was returned without leaving the bank"
        );
        Failure::new(ProblemKind::NotFound, detail)
    };
    let (line, closed) = (&tracked.payment.line, closed.ok_or_else(unsent)?);
    let file = api.shared.prove(api.engine.channel_of(tracked.asset, line), line.uetr, closed, &api.keys).await?;
    Ok(Json(OutboundProof::new(id, file.ok_or_else(unsent)?)))
}

fn no_payment(id: OutboundId) -> Failure {
    Failure::new(ProblemKind::NotFound, format!("there is no payment {id} to another bank"))
}

impl Api {
    /// The states of payments, once all are final or the wait is over.
    async fn states(&self, ids: &[OutboundId], wait: Option<u32>) -> Result<Vec<OutboundPayment>, Failure> {
        let mut wait = Wait::new(&self.engine, wait);
        let (mut states, mut pending) = (BTreeMap::new(), ids.to_vec());
        loop {
            self.check_running()?;
            let found = self.customers.payments(&pending).await?;
            pending = found.iter().filter(|own| own.outcome.is_none()).map(|own| own.id).collect();
            states.extend(found.iter().map(|own| (own.id, self.state_of(own))));
            if pending.is_empty() || !wait.next().await {
                return Ok(ids.iter().filter_map(|id| states.get(id).cloned()).collect());
            }
        }
    }

    fn state_of(&self, tracked: &Tracked) -> OutboundPayment {
        let Tracked { id, asset, payment, outcome } = tracked;
        let line = &payment.line;
        let mut state = OutboundPayment::queued(*id, line.payer.account, line.payee.account, *asset, line.amount);
        state.uetr = Some(line.uetr.to_string());
        state.shared_transaction = outcome.and_then(|(_, transaction)| transaction).map(|id| DigestText(id.0));
        match outcome {
            Some((Outcome::Settled, _)) => state.state = OutboundState::Settled,
            Some((Outcome::Returned(reason), _)) => {
                (state.state, state.reason_code) = (OutboundState::Returned, Some(reason.to_string()));
            }
            None if self.engine.is_sent(self.engine.channel_of(*asset, line), payment.mark.position) => {
                state.state = OutboundState::Sent;
            }
            None => {}
        }
        state
    }

    /// The books of a stopped gateway may be wrong, and the node then asks the bank's other gateway.
    fn check_running(&self) -> Result<(), Failure> {
        let stopped = || Failure::new(ProblemKind::NotReady, "the bank's gateway has stopped; payments stay pending");
        if self.engine.stopped().is_some() { Err(stopped()) } else { Ok(()) }
    }
}
