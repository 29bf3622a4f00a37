//! The connection from a private ledger's node to the bank's gateways.
//!
//! - a gateway gets the node's own token and a request that the node has rebuilt, never a caller's headers or body;
//! - every request may be repeated, so the next gateway is tried whenever one gives no usable answer;
//! - if none does, the problem is `not-ready`. It is never `not-found`, which would deny that the payment exists.

use crate::failure::Failure;
use reqwest::header::{AUTHORIZATION, HeaderValue};
use serde::de::DeserializeOwned;
use serde_json::Value;
use std::error::Error;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Mutex, PoisonError};
use std::time::Duration;
use syndic_api_schema::access::MIN_HEIGHT_HEADER;
use syndic_api_schema::problem::{Problem, ProblemKind};
use syndic_node_core::config::Config;
use syndic_node_core::config::features::gateways::GatewaySettings;
use tokio::sync::Semaphore;
use tokio::time::Instant;

const CONNECT_TIMEOUT: Duration = Duration::from_secs(2);
/// How long a gateway may take beyond the wait that it was asked for.
const ANSWER_TIMEOUT: Duration = Duration::from_secs(8);
/// The largest answer: a proof with the validator changes of many epochs.
const ANSWER_BYTES_MAX: usize = 64 * 1024 * 1024;
/// Requests at the gateways at a time: the waits of two listeners, and as many others. A further one is told to try later.
const REQUESTS_MAX: usize = 2_048;

/// A request to a gateway.
pub struct Forwarded {
    pub path: String,
    /// The JSON object of a `POST`.
    pub body: Option<Value>,
    /// The height that the node has executed. The gateway must not answer from an older state.
    pub height: u64,
}

pub struct Gateways {
    urls: Vec<String>,
    authorization: HeaderValue,
    http: reqwest::Client,
    /// The index of the gateway that answered last.
    current: AtomicUsize,
    requests: Semaphore,
    /// Why the last request reached no gateway, if it did not.
    fault: Mutex<Option<String>>,
}

impl Gateways {
    /// The gateways of a configuration, if it has any.
    pub fn of(config: &Config) -> Result<Option<Self>, String> {
        config.gateways().map_err(|error| error.to_string())?.map(Self::new).transpose()
    }

    /// The same for the gateways of a core system.
    pub fn of_core(config: &Config) -> Result<Option<Self>, String> {
        config.core_gateways().map_err(|error| error.to_string())?.map(Self::new).transpose()
    }

    fn new(GatewaySettings { urls, token, ca }: GatewaySettings) -> Result<Self, String> {
        let unusable = |reason: &dyn std::fmt::Display| format!("gateway_token {}: {reason}", token.display());
        let text = std::fs::read_to_string(&token).map_err(|error| unusable(&error))?;
        let value = HeaderValue::try_from(format!("Bearer {}", text.trim())).ok().filter(|_| !text.trim().is_empty());
        let mut authorization = value.ok_or_else(|| unusable(&"expected one line with the token"))?;
        authorization.set_sensitive(true);
        crate::tls::install_provider();
        let mut http = reqwest::Client::builder()
            .connect_timeout(CONNECT_TIMEOUT)
            .no_proxy()
            .redirect(reqwest::redirect::Policy::none());
        if let Some(path) = &ca {
            let pem = std::fs::read(path).map_err(|error| format!("gateway_ca {}: {error}", path.display()))?;
            let found = reqwest::Certificate::from_pem_bundle(&pem).ok().filter(|found| !found.is_empty());
            let missing = || format!("gateway_ca {}: the file has no certificate in PEM form", path.display());
            http = http.tls_certs_only(found.ok_or_else(missing)?);
        } else if !urls.iter().any(|url| url.starts_with("https://")) {
            // The system may have no CA certificates.
            http = http.tls_certs_only([]);
        }
        let http = http.build().map_err(|error| format!("cannot create the client for `gateways`: {error}"))?;
        let current = AtomicUsize::new(0);
        let requests = Semaphore::new(REQUESTS_MAX);
        Ok(Self { urls, authorization, http, current, requests, fault: Mutex::default() })
    }

    pub fn fault(&self) -> Option<String> {
        self.fault.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// Asks the gateways in turn. Together they wait at most `wait` for an outcome.
    pub async fn ask<T: DeserializeOwned>(&self, request: &Forwarded, wait: Duration) -> Result<T, Failure> {
        let busy = |_| Failure::new(ProblemKind::TryLater, "too many requests are waiting for the bank's gateway");
        let _permit = self.requests.try_acquire().map_err(busy)?;
        let started = Instant::now();
        let first = self.current.load(Ordering::Relaxed);
        let mut faults = Vec::new();
        let mut not_ready = None;
        for (index, url) in self.urls.iter().enumerate().cycle().skip(first).take(self.urls.len()) {
            match self.ask_one(url, request, wait.saturating_sub(started.elapsed())).await {
                Ok(Err(problem)) if problem.code == ProblemKind::NotReady => not_ready = Some(problem),
                Ok(answer) => {
                    self.current.store(index, Ordering::Relaxed);
                    self.note(None);
                    return answer.map_err(Failure);
                }
                Err(reason) => faults.push(format!("{url}: {reason}")),
            }
        }
        self.note(not_ready.is_none().then(|| format!("no gateway answered the last request: {}", faults.join("; "))));
        Err(not_ready.map(Failure).unwrap_or_else(|| {
            Failure::new(ProblemKind::NotReady, "the bank's gateway to other banks does not answer")
                .with_hint("try again later; a payment that was already made is pending, so do not make it again")
        }))
    }

    fn note(&self, fault: Option<String>) {
        let mut last = self.fault.lock().unwrap_or_else(PoisonError::into_inner);
        if let (None, Some(fault)) = (&*last, &fault) {
            tracing::warn!("{fault}");
        }
        *last = fault;
    }

    /// One gateway's answer or problem; otherwise why it gave neither.
    async fn ask_one<T: DeserializeOwned>(
        &self,
        url: &str,
        Forwarded { path, body, height }: &Forwarded,
        wait: Duration,
    ) -> Result<Result<T, Box<Problem>>, String> {
        let milliseconds = u32::try_from(wait.as_millis()).unwrap_or(u32::MAX);
        let request = match body.clone() {
            Some(mut body) => {
                if let Some(fields) = body.as_object_mut() {
                    fields.insert("wait".to_owned(), Value::from(milliseconds));
                }
                self.http.post(format!("{url}{path}")).json(&body)
            }
            None if milliseconds == 0 => self.http.get(format!("{url}{path}")),
            None => self.http.get(format!("{url}{path}?wait={milliseconds}")),
        };
        let request = request.header(AUTHORIZATION, self.authorization.clone()).header(MIN_HEIGHT_HEADER, *height);
        let mut response = request.timeout(wait.saturating_add(ANSWER_TIMEOUT)).send().await.map_err(cause)?;
        let status = response.status();
        let mut bytes = Vec::new();
        while let Some(chunk) = response.chunk().await.map_err(cause)? {
            bytes.extend_from_slice(&chunk);
            if bytes.len() > ANSWER_BYTES_MAX {
                return Err(format!("the answer exceeds {ANSWER_BYTES_MAX} bytes"));
            }
        }
        if status.is_success() {
            return serde_json::from_slice(&bytes).map(Ok).map_err(|error| format!("invalid answer: {error}"));
        }
        match serde_json::from_slice::<Problem>(&bytes) {
            _ if status == reqwest::StatusCode::UNAUTHORIZED => Err("it refuses `gateway_token`".to_owned()),
            Ok(problem) if problem.code != ProblemKind::Failed => Ok(Err(Box::new(problem))),
            _ => Err(format!("it answered with status {status}")),
        }
    }
}

/// The innermost cause of an error. It has no URL, which would name a payment.
fn cause(error: reqwest::Error) -> String {
    let error = error.without_url();
    let causes = std::iter::successors(Some(&error as &dyn Error), |error| (*error).source());
    causes.last().unwrap_or(&error).to_string()
}
