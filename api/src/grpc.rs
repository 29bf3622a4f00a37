//! The gRPC listener. Its calls pass the same admission as HTTP requests, and its methods use the same queries.

mod checks;
mod messages;
mod results;
mod service;
mod submit;

pub(crate) use messages::status_of;

use crate::access::Listener;
use crate::access::enforce::Gate;
use crate::access::observe::observe;
use crate::access::policy::Data::{Open, Scoped};
use crate::access::policy::Right::{Read, Submit};
use crate::access::policy::Rule;
use crate::access::policy::Visitors::Private;
use crate::context::Api;
use crate::routes::freshness::{self, Declarations, Need};
use crate::routes::health::get_ready;
use crate::server::answers::Rejection;
use crate::server::connection_limit::Seat;
use crate::server::extract::BODY_BYTES_MAX;
use crate::server::guard;
use axum::Router;
use axum::body::Body;
use axum::extract::{Request, State};
use axum::http::{Method, Uri, header};
use axum::middleware::{Next, from_fn, from_fn_with_state, map_request, map_response};
use axum::response::Response;
use axum::routing::post_service;
use std::io;
use std::sync::Arc;
use std::time::Duration;
use syndic_api_schema::node::STALE_HEADER;
use syndic_api_schema::problem::{PROBLEM_MEDIA_TYPE, Problem, ProblemKind};
use syndic_grpc::ledger_server::{LedgerServer, SERVICE_NAME};
use syndic_grpc::payment_checks_server::PaymentChecksServer;
use syndic_grpc::submissions_server::SubmissionsServer;
use syndic_service::failure::Failure;
use syndic_types::transaction::TRANSACTION_BYTES_MAX;
use tokio::sync::Semaphore;
use tonic::Status;
use tonic_health::ServingStatus;
use tonic_health::server::HealthReporter;

/// The largest request message: a transaction and its framing.
const MESSAGE_BYTES_MAX: usize = TRANSACTION_BYTES_MAX + 1024;
const SMALL_MESSAGE_BYTES_MAX: usize = 1024;
/// The health checks that are answered at a time, and how long one may take to arrive.
const PROBES_MAX: usize = 64;
const PROBE_DEADLINE: Duration = Duration::from_secs(5);
const HEALTH_INTERVAL: Duration = Duration::from_secs(1);

const CHECK_KEYS: &str = "/syndic.v1.PaymentChecks/CheckKeys";
const SUBMISSIONS_SUBMIT: &str = "/syndic.v1.Submissions/Submit";
const HEALTH_WATCH: &str = "/grpc.health.v1.Health/Watch";
const REFLECTION: &str = "/grpc.reflection.v1.ServerReflection/ServerReflectionInfo";
const REFLECTION_ALPHA: &str = "/grpc.reflection.v1alpha.ServerReflection/ServerReflectionInfo";

/// The access rule and the need of each method of the service `Ledger`. A method that is not listed is not served.
pub(crate) const METHODS: &[(&str, Rule, Need)] = &[
    ("/syndic.v1.Ledger/Submit", Rule(Submit, Scoped, Private), Need::State),
    (syndic_grpc::SUBMIT_STREAM, Rule(Submit, Scoped, Private), Need::State),
    ("/syndic.v1.Ledger/GetOutcome", Rule(Read, Scoped, Private), Need::History),
    ("/syndic.v1.Ledger/GetBalances", Rule(Read, Scoped, Private), Need::State),
    ("/syndic.v1.Ledger/GetHistory", Rule(Read, Scoped, Private), Need::History),
    (syndic_grpc::STREAM_EVENTS, Rule(Read, Scoped, Private), Need::Stream),
];

/// The same for the other services.
const OTHER_METHODS: &[(&str, Rule, Need)] = &[
    (CHECK_KEYS, Rule(Read, Scoped, Private), Need::Current),
    (SUBMISSIONS_SUBMIT, Rule(Submit, Scoped, Private), Need::State),
    (syndic_grpc::SUBMISSIONS_STREAM, Rule(Submit, Scoped, Private), Need::State),
    (REFLECTION, Rule(Read, Open, Private), Need::Nothing),
    (REFLECTION_ALPHA, Rule(Read, Open, Private), Need::Nothing),
    (HEALTH_WATCH, Rule(Read, Open, Private), Need::Nothing),
];

fn rule_of(method: &Method, route: &str) -> Option<Rule> {
    declaration_of(method, route).map(|(rule, _)| rule)
}

fn declaration_of(_: &Method, route: &str) -> Option<(Rule, Need)> {
    METHODS.iter().chain(OTHER_METHODS).find(|(path, ..)| *path == route).map(|(_, rule, need)| (*rule, *need))
}

pub(crate) async fn router(api: Arc<Api>, listener: Listener) -> io::Result<Router> {
    let (reporter, health) = tonic_health::server::health_reporter();
    report_health(&api, &reporter).await;
    tokio::spawn(keep_reporting_health(api.clone(), reporter));
    let reflection = || {
        tonic_reflection::server::Builder::configure()
            .register_encoded_file_descriptor_set(syndic_grpc::DESCRIPTORS)
            .register_encoded_file_descriptor_set(tonic_health::pb::FILE_DESCRIPTOR_SET)
    };
    let reflection_alpha = reflection().build_v1alpha().map_err(io::Error::other)?;
    let reflection = reflection().build_v1().map_err(io::Error::other)?;
    let health = health.max_decoding_message_size(SMALL_MESSAGE_BYTES_MAX);
    let probes = from_fn_with_state(Arc::new(Semaphore::new(PROBES_MAX)), bound_probes);
    let access = api.access.clone();
    let gate = Arc::new(Gate::new(access.clone(), listener, api.shared.clone(), rule_of));
    let checks = PaymentChecksServer::new(checks::Service(api.clone())).max_decoding_message_size(BODY_BYTES_MAX);
    let submissions =
        SubmissionsServer::new(service::Service(api.clone())).max_decoding_message_size(MESSAGE_BYTES_MAX);
    let ledger = LedgerServer::new(service::Service(api.clone())).max_decoding_message_size(MESSAGE_BYTES_MAX);
    let declarations: Declarations = declaration_of;
    let methods = METHODS.iter().fold(Router::new(), |router, (path, ..)| router.route_service(path, ledger.clone()));
    Ok(methods
        .route_service(CHECK_KEYS, checks)
        .route_service(SUBMISSIONS_SUBMIT, submissions.clone())
        .route_service(syndic_grpc::SUBMISSIONS_STREAM, submissions)
        .route_service(REFLECTION, reflection.max_decoding_message_size(SMALL_MESSAGE_BYTES_MAX))
        .route_service(REFLECTION_ALPHA, reflection_alpha.max_decoding_message_size(SMALL_MESSAGE_BYTES_MAX))
        .route_service(HEALTH_WATCH, health.clone())
        .layer(map_request(keep_seat))
        .layer(from_fn_with_state((api, gate, declarations), freshness::admit))
        // Load balancers and probes have no credential, and learn only whether the node is ready.
        .route("/grpc.health.v1.Health/Check", post_service(health).layer(probes))
        .fallback(async |uri: Uri| {
            Status::unimplemented(format!("unknown method {:.200}", uri.path())).into_http::<Body>()
        })
        .layer(from_fn(move |request: Request, next: Next| {
            observe(access.clone(), listener, request, move |request| guard::answer(request, next))
        }))
        .layer(map_response(problem_as_status)))
}

/// A connection carries many calls, so once one was admitted the connection never counts as idle.
async fn keep_seat(request: Request) -> Request {
    request.extensions().get::<Arc<Seat>>().inspect(|seat| seat.keep());
    request
}

async fn bound_probes(
    State(places): State<Arc<Semaphore>>,
    request: Request,
    next: Next,
) -> Result<Response, Rejection> {
    let busy = || Failure::new(ProblemKind::TryLater, "too many or too slow health checks");
    let _place = places.try_acquire().map_err(|_| busy())?;
    tokio::time::timeout(PROBE_DEADLINE, next.run(request)).await.map_err(|_| busy().into())
}

async fn report_health(api: &Arc<Api>, reporter: &HealthReporter) {
    let is_ready = get_ready(State(api.clone())).await.is_ok();
    for service in ["", SERVICE_NAME] {
        let status = if is_ready { ServingStatus::Serving } else { ServingStatus::NotServing };
        reporter.set_service_status(service, status).await;
    }
}

/// Reports each change of readiness until the node stops.
async fn keep_reporting_health(api: Arc<Api>, reporter: HealthReporter) {
    let mut reported = None;
    while !*api.shared.stopping.borrow() {
        tokio::time::sleep(HEALTH_INTERVAL).await;
        let is_ready = get_ready(State(api.clone())).await.is_ok();
        if reported.replace(is_ready) != Some(is_ready) {
            report_health(&api, &reporter).await;
        }
    }
}

/// Admission answers with problem documents, which gRPC clients cannot read.
async fn problem_as_status(response: Response) -> Response {
    if response.headers().get(header::CONTENT_TYPE).is_none_or(|kind| kind != PROBLEM_MEDIA_TYPE) {
        return response;
    }
    let stale = response.headers().get(STALE_HEADER).cloned();
    let body = axum::body::to_bytes(response.into_body(), usize::MAX).await.unwrap_or_default();
    let failure =
        serde_json::from_slice::<Box<Problem>>(&body).map_or_else(|_| Failure::failed("the call failed"), Failure);
    let mut response: Response = status_of(failure).into_http();
    if let Some(reason) = stale {
        response.headers_mut().insert(STALE_HEADER, reason);
    }
    response
}
