//! The one place where requests are admitted: authentication, rate limit, the route's rule, then the wait for a height.
//!
//! An event stream ends within [`RECHECK`] once its credential is revoked or has expired.

use super::allowances::Visitor;
use super::author::{Signer, takes_signed_body};
use super::credentials::{Proof, TOKEN_PREFIX};
use super::observe::{Identified, client_of};
use super::policy::{Data, Right, Rule, Visitors};
use super::rate_limit::{OpenRequest, OpenRequests};
use super::{Access, Listener, real_time, signed_read};
use crate::server::answers::respond;
use crate::server::connection_limit::is_endless;
use crate::server::guard;
use crate::server::steps::Rest;
use axum::body::Body;
use axum::extract::{MatchedPath, Query, Request};
use axum::http::{HeaderMap, HeaderValue, Method, StatusCode, Uri, header};
use axum::response::Response;
use axum_server::tls::TlsInfo;
use futures::future::BoxFuture;
use futures::{FutureExt, StreamExt};
use std::net::{IpAddr, Ipv6Addr};
use std::sync::Arc;
use std::time::Duration;
use syndic_api_schema::access::{FullSignedRead, MIN_HEIGHT_HEADER, SIGNED_READ_SCHEME, StaffRead};
use syndic_api_schema::duplicates::PAYMENT_CHECKS;
use syndic_api_schema::duplicates::declared_rows::PAYMENT_IDENTITIES;
use syndic_api_schema::instruction::{actor_text, parse_actor};
use syndic_api_schema::number::Whole;
use syndic_api_schema::problem::ProblemKind;
use syndic_api_schema::routes;
use syndic_node_core::context::NodeContext;
use syndic_node_core::context::freshness::Stale;
use syndic_service::access::caller::{Caller, Role, Scope, forbidden, unauthenticated};
use syndic_service::failure::{Failure, parsed};
use syndic_service::limits::recovery::{admits_keys, recovered};
use syndic_types::instruction::Actor;
use tokio::sync::Semaphore;

const RECHECK: Duration = Duration::from_secs(1);
const RATE_LIMIT_PAUSE: Duration = Duration::from_millis(20);
/// How long a request waits for the height that it names.
const HEIGHT_PATIENCE: Duration = Duration::from_secs(10);
/// Requests that wait for a height at a time, so that they never take all connections; a further one is refused at once.
const HEIGHT_WAITS_MAX: usize = 256;
/// The event streams and waiting reads of one credential and of one visitor: half and a sixteenth of what a listener has.
const OPEN_PER_CREDENTIAL_MAX: usize = 128;
const OPEN_PER_VISITOR_MAX: usize = 16;

/// The rule of a method and route; none if nobody but the local operator may call it.
pub(crate) type Rules = fn(&Method, &str) -> Option<Rule>;

/// What a listener admits requests by.
pub(crate) struct Gate {
    access: Arc<Access>,
    listener: Listener,
    shared: Arc<NodeContext>,
    rules: Rules,
    height_waits: Semaphore,
    open: OpenRequests,
}

/// What a request presents.
#[derive(Clone)]
enum Presented {
    Nothing,
    Bearer(String),
    Certificate(Vec<Vec<u8>>),
    Signed(Box<FullSignedRead>),
    Staff(Box<StaffRead>),
}

/// What an admitted request presented, and its place among its caller's long requests.
type Admitted = (Presented, Option<OpenRequest>);

/// The name of a request's credential, for handlers with a limit of their own. Only the protected API sets it.
#[derive(Clone)]
pub(crate) struct CredentialName(pub(crate) String);

/// A credential that is valid now.
struct Verified {
    name: String,
    role: Role,
    scope: Scope,
    rate_limit: Option<u32>,
}

pub(crate) async fn enforce(gate: Arc<Gate>, mut request: Request, next: impl Rest) -> Response {
    let mut identified = Identified::default();
    let mut response = match gate.admit(&mut request, &mut identified).await {
        Ok(admitted) if is_grpc_stream(request.uri().path()) => {
            request.extensions_mut().insert(gate.clone().lease(admitted));
            next.run(request).await
        }
        Ok(admitted) => gate.clone().while_valid(admitted, next.run(request).await),
        Err(failure) => respond(failure),
    };
    if response.status() == StatusCode::UNAUTHORIZED {
        let scheme = if gate.listener == Listener::Public { SIGNED_READ_SCHEME } else { "Bearer" };
        response.headers_mut().insert(header::WWW_AUTHENTICATE, HeaderValue::from_static(scheme));
    }
    response.extensions_mut().insert(identified);
    response
}

impl Gate {
    pub(crate) fn new(access: Arc<Access>, listener: Listener, shared: Arc<NodeContext>, rules: Rules) -> Self {
        Self {
            access,
            listener,
            shared,
            rules,
            height_waits: Semaphore::new(HEIGHT_WAITS_MAX),
            open: OpenRequests::default(),
        }
    }

    async fn admit(&self, request: &mut Request, identified: &mut Identified) -> Result<Admitted, Failure> {
        let route = request.extensions().get::<MatchedPath>().cloned();
        let rule = route.as_ref().and_then(|route| (self.rules)(request.method(), route.as_str()));
        let is_long =
            route.as_ref().is_some_and(|route| route.as_str() == routes::EVENTS || is_grpc_stream(route.as_str()))
                || matches!(self.awaited_height(request.headers()), Ok(Some(_)));
        let enter = |caller: &String, limit| is_long.then(|| self.open.open(caller.clone(), limit)).transpose();
        let ((presented, caller), open) = match self.listener {
            Listener::Metrics if !rule.is_some_and(|Rule(right, ..)| right == Right::Monitor) => {
                return Err(Failure::not_found("the metrics listener serves only /metrics and /health/*"));
            }
            Listener::Local | Listener::Metrics => {
                self.await_height(request.headers()).await?;
                request.extensions_mut().insert(Caller { role: Some(Role::Operator), scope: Scope::All });
                return Ok((Presented::Nothing, None));
            }
            Listener::Protected => {
                let presented = credential_of(request)?;
                let Verified { name, role, scope, rate_limit } = self.verify(&presented).await?;
                identified.credential = Some(name.clone());
                request.extensions_mut().insert(CredentialName(name.clone()));
                self.access.limits.check(name.clone(), rate_limit.unwrap_or(self.access.config.rate_limit))?;
                ((presented, Caller { role: Some(role), scope }), enter(&name, OPEN_PER_CREDENTIAL_MAX)?)
            }
            Listener::Public => {
                let open = enter(&self.limit_visitor(request)?, OPEN_PER_VISITOR_MAX)?;
                // The wait comes first: the account or its key may be new in that block.
                self.await_height(request.headers()).await?;
                (self.visitor_by_recent_state(request, rule, identified).await?, open)
            }
        };
        let Some(route) = route else { return Err(guard::no_such_path(request.uri().clone()).await) };
        let rule = rule.ok_or_else(|| forbidden("this method is not allowed on this route"))?;
        let subjects = subjects(rule, route.as_str(), request.uri());
        identified.subject = subjects.first().map(actor_text);
        rule.check(&caller, matches!(presented, Presented::Signed(_)), &subjects)?;
        self.await_height(request.headers()).await?;
        request.extensions_mut().insert(caller);
        match &presented {
            Presented::Signed(read) => request.extensions_mut().insert(Signer(read.signature.key().public())),
            Presented::Staff(read) => request.extensions_mut().insert(Signer(read.signature.key().public())),
            _ => None,
        };
        Ok((presented, open))
    }

    async fn verify(&self, presented: &Presented) -> Result<Verified, Failure> {
        let access = &self.access;
        let credential = match (presented, &access.oidc) {
            (Presented::Bearer(token), Some(provider)) if !token.starts_with(TOKEN_PREFIX) => {
                let (subject, role, scope) = provider.verify(token).await?;
                let name = format!("oidc:{}", subject.chars().take(255).collect::<String>());
                return Ok(Verified { name, role, scope, rate_limit: None });
            }
            (Presented::Bearer(token), _) => {
                let found = access.credential(&Proof::of_token(token));
                found.ok_or_else(|| unauthenticated("the token is unknown or was revoked"))?
            }
            (Presented::Certificate(chain), _) => {
                let tls = access.tls_of(self.listener).ok_or_else(no_credential)?;
                let invalid = |reason| unauthenticated(format!("the client certificate is not accepted: {reason}"));
                let names = tls.verify_client(chain).map_err(invalid)?;
                let found = names.into_iter().find_map(|name| access.credential(&Proof::CertificateName(name)));
                found.ok_or_else(|| invalid("its name has no role on this node, or was revoked".to_owned()))?
            }
            (Presented::Nothing | Presented::Signed(_) | Presented::Staff(_), _) => return Err(no_credential()),
        };
        access.revocations.check_known()?;
        if real_time().get() >= credential.expires.0 {
            return Err(
                unauthenticated("the credential has expired").with_hint("ask the node's operator for a new one")
            );
        }
        let (name, scope) = (credential.name.clone(), credential.scope.clone());
        Ok(Verified { name, role: credential.role, scope, rate_limit: credential.rate_limit })
    }

    /// Counts a visitor's request, and returns the name by which the visitor is limited.
    fn limit_visitor(&self, request: &mut Request) -> Result<String, Failure> {
        // One subscriber has a whole /64.
        let network = client_of(&self.access, self.listener, request).map(|client| match client {
            IpAddr::V6(address) => IpAddr::V6(Ipv6Addr::from_bits(address.to_bits() >> 64 << 64)),
            IpAddr::V4(_) => client,
        });
        let rate = self.access.config.public.as_ref().map_or(0, |public| public.rate_limit);
        let name = format!("visitor {network:?}");
        if rate > 0 {
            request.extensions_mut().insert(Visitor(name.clone()));
        }
        self.access.limits.check(name.clone(), rate).map(|()| name)
    }

    /// A stale node admits keys for a bounded time, and calls none unknown: the key may be newer than its state.
    async fn visitor_by_recent_state(
        &self,
        request: &mut Request,
        rule: Option<Rule>,
        identified: &mut Identified,
    ) -> Result<(Presented, Caller), Failure> {
        if request.extensions().get::<Stale>().is_none()
            || authorization(request.headers(), SIGNED_READ_SCHEME).is_none()
        {
            return self.visitor(request, identified);
        }
        if admits_keys(&self.shared) {
            let admitted = self.visitor(request, identified);
            if !admitted.as_ref().is_err_and(|failure| failure.0.code == ProblemKind::NotAllowed) {
                return admitted;
            }
        }
        if matches!(rule, Some(Rule(.., Visitors::Public))) {
            // Clients sign all their reads, also those that need no key.
            request.headers_mut().remove(header::AUTHORIZATION);
        } else {
            recovered(&self.shared, &self.height_waits).await?;
        }
        self.visitor(request, identified)
    }

    fn visitor(&self, request: &Request, identified: &mut Identified) -> Result<(Presented, Caller), Failure> {
        // The duplicate check and its identities only read, but their questions are too long for a URL.
        let is_read = request.method() == Method::GET
            || [PAYMENT_CHECKS, PAYMENT_IDENTITIES].contains(&request.uri().path())
            || takes_signed_body(request.uri().path());
        let signed = authorization(request.headers(), SIGNED_READ_SCHEME).filter(|_| is_read);
        let (Some(signed), Some(public)) = (signed, &self.access.config.public) else {
            return Ok((Presented::Nothing, Caller { role: None, scope: Scope::of_accounts([]) }));
        };
        let url = format!("{}{}", public.url, request.uri().path_and_query().map_or("", |rest| rest.as_str()));
        if let Ok(read) = signed.parse::<StaffRead>() {
            self.access.verify_staff(&self.shared, &read, &url, real_time())?;
            identified.credential = Some(format!("staff:{}", read.signature.key().public()));
            let caller = Caller { role: Some(Role::Reader), scope: Scope::Institution(read.institution) };
            return Ok((Presented::Staff(Box::new(read)), caller));
        }
        let read: FullSignedRead = signed.parse().map_err(|error| unauthenticated(format!("{error}")))?;
        self.access.signed_reads.verify(&self.shared, &read, &url, real_time())?;
        identified.credential = Some(format!("account:{}", read.claim.account));
        Ok((Presented::Signed(Box::new(read)), Caller { role: None, scope: Scope::of_accounts([read.claim.account]) }))
    }

    /// The height that a request names, unless the node has reached it.
    fn awaited_height(&self, headers: &HeaderMap) -> Result<Option<u64>, Failure> {
        let Some(text) = headers.get(MIN_HEIGHT_HEADER) else { return Ok(None) };
        let Whole(wanted) = parsed(MIN_HEIGHT_HEADER, text.to_str().unwrap_or_default())?;
        Ok(Some(wanted).filter(|wanted| *wanted > *self.shared.executed.borrow()))
    }

    async fn await_height(&self, headers: &HeaderMap) -> Result<(), Failure> {
        let Some(wanted) = self.awaited_height(headers)? else { return Ok(()) };
        let mut executed = self.shared.executed.clone();
        if let Ok(_waiting) = self.height_waits.try_acquire() {
            let _ = tokio::time::timeout(HEIGHT_PATIENCE, executed.wait_for(|height| *height >= wanted)).await;
        }
        let height = *executed.borrow();
        if height >= wanted {
            return Ok(());
        }
        Err(Failure::new(
            ProblemKind::NotReady,
            format!("this node has not reached block {wanted}; it is at block {height}"),
        )
        .with_hint("retry, or use another node"))
    }

    /// Ends an event stream when its credential no longer holds.
    fn while_valid(self: Arc<Self>, admitted: Admitted, response: Response) -> Response {
        if !is_endless(&response) || matches!(admitted.0, Presented::Nothing) {
            return response;
        }
        response.map(|body| Body::from_stream(body.into_data_stream().take_until(self.invalidated(admitted))))
    }

    fn lease(self: Arc<Self>, admitted: Admitted) -> Lease {
        let (gate, presented) = (self.clone(), Arc::new(admitted.0.clone()));
        Lease { gate, presented, ended: self.invalidated(admitted).boxed().shared() }
    }

    /// Completes when a credential is revoked, expires or gets another scope.
    async fn invalidated(self: Arc<Self>, (presented, _open): Admitted) {
        let mut first = None;
        loop {
            let granted = match &presented {
                Presented::Nothing => std::future::pending().await,
                Presented::Signed(read) => signed_read::check_key(&self.shared, read).map(|()| None),
                Presented::Staff(read) => self.access.check_staff(&self.shared, read).map(|()| None),
                other => self.verify(other).await.map(|verified| Some(verified.scope)),
            };
            match granted {
                Ok(scope) if *first.get_or_insert_with(|| scope.clone()) == scope => tokio::time::sleep(RECHECK).await,
                _ => return,
            }
        }
    }
}

/// The admission of a gRPC stream. Its handler ends the stream itself, so that the client gets a status.
#[derive(Clone)]
pub(crate) struct Lease {
    gate: Arc<Gate>,
    presented: Arc<Presented>,
    /// Completes when the credential no longer holds.
    pub(crate) ended: futures::future::Shared<BoxFuture<'static, ()>>,
}

impl Lease {
    /// Admits further work as one more request. Where a request would exceed the rate limit, this waits.
    pub(crate) async fn renew(&self) -> Result<Caller, Failure> {
        if self.gate.listener == Listener::Local {
            return Ok(Caller { role: Some(Role::Operator), scope: Scope::All });
        }
        loop {
            let (verified, access) = (self.gate.verify(&self.presented).await?, &self.gate.access);
            let rule = Rule(Right::Submit, Data::Scoped, Visitors::Private);
            let caller = Caller { role: Some(verified.role), scope: verified.scope };
            rule.check(&caller, false, &[])?;
            if access.limits.check(verified.name, verified.rate_limit.unwrap_or(access.config.rate_limit)).is_ok() {
                return Ok(caller);
            }
            tokio::time::sleep(RATE_LIMIT_PAUSE).await;
        }
    }
}

fn is_grpc_stream(path: &str) -> bool {
    matches!(path, syndic_grpc::SUBMIT_STREAM | syndic_grpc::SUBMISSIONS_STREAM | syndic_grpc::STREAM_EVENTS)
}

fn no_credential() -> Failure {
    unauthenticated("this API needs a token or a client certificate")
        .with_hint("send `Authorization: Bearer TOKEN`, or add --token; the node's operator creates one with `syndic-node token create`")
}

/// What follows a scheme in the `Authorization` header.
fn authorization<'a>(headers: &'a HeaderMap, scheme: &str) -> Option<&'a str> {
    let (found, rest) = headers.get(header::AUTHORIZATION)?.to_str().ok()?.split_once(' ')?;
    found.eq_ignore_ascii_case(scheme).then(|| rest.trim())
}

/// A token goes before the connection's certificate, which may be a gateway's.
fn credential_of(request: &Request) -> Result<Presented, Failure> {
    if request.headers().contains_key(header::AUTHORIZATION) {
        let token = authorization(request.headers(), "Bearer").ok_or_else(no_credential)?;
        return Ok(Presented::Bearer(token.to_owned()));
    }
    let chain = request.extensions().get::<Arc<TlsInfo>>().map(|tls| tls.peer_certificates.clone());
    chain.filter(|chain| !chain.is_empty()).map(Presented::Certificate).ok_or_else(no_credential)
}

/// Whom a request asks about. What is unreadable or given twice names nobody, so a scope refuses it.
fn subjects(Rule(_, data, _): Rule, route: &str, uri: &Uri) -> Vec<Actor> {
    match data {
        Data::OfPath => {
            let segment = route.split('/').zip(uri.path().split('/')).find(|(pattern, _)| *pattern == "{account}");
            segment.and_then(|(_, account)| account.parse().ok()).map(Actor::Account).into_iter().collect()
        }
        Data::OfQuery(names) => {
            let pairs = Query::<Vec<(String, String)>>::try_from_uri(uri).map(|query| query.0).unwrap_or_default();
            let only = |name: &&str| match pairs.iter().filter(|(key, _)| key == name).collect::<Vec<_>>()[..] {
                [(_, value)] => parse_actor(value).ok(),
                _ => None,
            };
            names.iter().filter_map(only).collect()
        }
        Data::Open | Data::Scoped | Data::Everybody => Vec::new(),
    }
}
