//! Screening: the bank's own service sees each payment before it is sent or accepted.
//!
//! Only an explicit `accept` for exactly this payment, or a person's release after a `hold`, lets it pass.

use crate::books::is_status_code;
use crate::connection::read_text;
use crate::fault::Fault;
use async_trait::async_trait;
use reqwest::header::{AUTHORIZATION, HeaderMap, HeaderValue};
use reqwest::{Certificate, Url};
use serde::{Deserialize, Serialize};
use std::net::IpAddr;
use std::path::PathBuf;
use std::time::Duration;
use syndic_client::interbank::{Line, LineDocument, LineKind, Reason, Text140, Uetr, clean_text};
use syndic_types::asset::AssetCode;
use syndic_types::institution::InstitutionCode;

/// The largest answer of a hook.
const ANSWER_BYTES_MAX: usize = 1024 * 1024;

/// Whether a payment leaves the bank or arrives.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Direction {
    /// The payer is a customer.
    Outgoing,
    /// The payee is a customer.
    Incoming,
}

impl Direction {
    /// Its name in requests and metrics.
    pub const fn label(self) -> &'static str {
        match self {
            Self::Outgoing => "outgoing",
            Self::Incoming => "incoming",
        }
    }
}

/// Why screening gave no result. The messages repeat nothing of the answer, which may name customers.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ScreeningError {
    /// The time was up.
    #[error("the hook did not answer in time")]
    Timeout,
    /// The request failed for this cause.
    #[error("cannot reach the hook: {0}")]
    Unreachable(String),
    /// The answer has this status.
    #[error("the hook answered with status {0}")]
    Status(u16),
    /// The answer is too long, or is not one result for each payment.
    #[error("the hook's answer is not one valid result for each payment, in order")]
    Invalid,
}

/// What screening says about a line.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Screened {
    /// It may pass.
    Accept,
    /// It is returned for this reason.
    Reject(Reason),
    /// A person decides, who sees this note.
    Hold(Text140),
    /// There is no valid decision.
    Unknown,
}

/// A bank's screening.
#[async_trait]
pub trait Screening: Send + Sync {
    /// The decision about each line. The same line may be screened more than once.
    ///
    /// # Errors
    /// There is no result, so the engine rejects all lines.
    async fn screen(
        &self,
        direction: Direction,
        currency: AssetCode,
        lines: &[Line],
    ) -> Result<Vec<Screened>, ScreeningError>;
}

/// The table `[screening]`.
#[derive(Debug, Clone, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct ScreeningConfig {
    pub(crate) outgoing_url: Option<String>,
    pub(crate) incoming_url: Option<String>,
    pub(crate) timeout_milliseconds: u64,
    pub(crate) ca: Option<PathBuf>,
    pub(crate) token_file: Option<PathBuf>,
}

impl Default for ScreeningConfig {
    fn default() -> Self {
        Self { outgoing_url: None, incoming_url: None, timeout_milliseconds: 2000, ca: None, token_file: None }
    }
}

/// Screening by HTTP. Payments in a direction without a URL are not screened.
pub struct Hooks {
    bank: InstitutionCode,
    http: reqwest::Client,
    outgoing: Option<Url>,
    incoming: Option<Url>,
}

#[derive(Serialize)]
struct Request {
    direction: &'static str,
    bank: String,
    payments: Vec<Payment>,
}

#[derive(Serialize)]
struct Payment {
    #[serde(flatten)]
    line: LineDocument,
    /// A list of names finds nothing for such a payer, which must not pass for a clean result.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    payer_has_no_name: bool,
}

/// Whether a line is a payment whose payer has no name.
pub(crate) fn lacks_payers_name(line: &Line) -> bool {
    line.kind == LineKind::Payment && line.payer.name.as_str().trim().is_empty()
}

#[derive(Deserialize)]
struct Answer {
    results: Vec<HookResult>,
}

#[derive(Deserialize)]
struct HookResult {
    uetr: Uetr,
    /// These three are read leniently, so that a mistake affects only its own payment.
    #[serde(default)]
    decision: serde_json::Value,
    #[serde(default)]
    reason_code: serde_json::Value,
    #[serde(default)]
    note: serde_json::Value,
}

impl HookResult {
    fn screened(self) -> Screened {
        match self.decision.as_str() {
            Some("accept") => Screened::Accept,
            Some("reject") => Screened::Reject(rejection_reason(serde_json::from_value(self.reason_code).ok())),
            Some("hold") => Screened::Hold(clean_text(self.note.as_str().unwrap_or_default())),
            _ => Screened::Unknown,
        }
    }
}

impl Hooks {
    /// The hooks of a configuration.
    ///
    /// # Errors
    /// A URL or a file is unusable.
    pub fn new(config: &ScreeningConfig, bank: InstitutionCode) -> Result<Self, Fault> {
        let invalid = |reason: &str| Fault::stopped(format!("[screening]: {reason}"));
        let url = |text: &Option<String>| text.as_deref().map(checked_url).transpose().map_err(invalid);
        let (outgoing, incoming) = (url(&config.outgoing_url)?, url(&config.incoming_url)?);
        syndic_client::tls::install_provider();
        let mut http = reqwest::Client::builder()
            .redirect(reqwest::redirect::Policy::none())
            .no_proxy()
            .timeout(Duration::from_millis(config.timeout_milliseconds))
            .user_agent(concat!("syndic-gateway/", env!("CARGO_PKG_VERSION")));
        if let Some(path) = &config.ca {
            let found = Certificate::from_pem_bundle(read_text(path)?.as_bytes()).ok().filter(|all| !all.is_empty());
            http = http.tls_certs_only(found.ok_or_else(|| invalid("`ca` has no certificate in PEM form"))?);
        } else if outgoing.iter().chain(&incoming).all(|url| url.scheme() == "http") {
            // The system may have no CA certificates.
            http = http.tls_certs_only([]);
        }
        if let Some(path) = &config.token_file {
            let value = HeaderValue::try_from(format!("Bearer {}", read_text(path)?));
            let mut value = value.map_err(|_| invalid("`token_file` must hold one line of printable characters"))?;
            value.set_sensitive(true);
            http = http.default_headers(HeaderMap::from_iter([(AUTHORIZATION, value)]));
        }
        let http = http.build().map_err(|error| invalid(&format!("cannot set up TLS: {error}")))?;
        Ok(Self { bank, http, outgoing, incoming })
    }
}

#[async_trait]
impl Screening for Hooks {
    async fn screen(
        &self,
        direction: Direction,
        currency: AssetCode,
        lines: &[Line],
    ) -> Result<Vec<Screened>, ScreeningError> {
        let url = if direction == Direction::Outgoing { &self.outgoing } else { &self.incoming };
        let Some(url) = url else { return Ok(vec![Screened::Accept; lines.len()]) };
        let payment = |line| Payment {
            line: crate::attachment::document(line, currency),
            payer_has_no_name: lacks_payers_name(line),
        };
        let payments = lines.iter().map(payment).collect();
        let request = Request { direction: direction.label(), bank: self.bank.to_string(), payments };
        let mut response = self.http.post(url.clone()).json(&request).send().await.map_err(failure)?;
        if response.status() != reqwest::StatusCode::OK {
            return Err(ScreeningError::Status(response.status().as_u16()));
        }
        let mut bytes = Vec::new();
        while let Some(chunk) = response.chunk().await.map_err(failure)? {
            bytes.extend_from_slice(&chunk);
            if bytes.len() > ANSWER_BYTES_MAX {
                return Err(ScreeningError::Invalid);
            }
        }
        let Answer { results } = serde_json::from_slice(&bytes).map_err(|_| ScreeningError::Invalid)?;
        if !results.iter().map(|result| result.uetr).eq(lines.iter().map(|line| line.uetr)) {
            return Err(ScreeningError::Invalid);
        }
        Ok(results.into_iter().map(HookResult::screened).collect())
    }
}

/// A hook's code, unless the payer would take it for a status, or for the answer to a repeated payment.
fn rejection_reason(code: Option<Reason>) -> Reason {
    let is_misleading = |code: &str| matches!(code, "AM05" | "DUPL") || is_status_code(code);
    code.filter(|code| !is_misleading(code.as_str())).unwrap_or(Reason::RR04)
}

fn failure(error: reqwest::Error) -> ScreeningError {
    if error.is_timeout() {
        return ScreeningError::Timeout;
    }
    let error = error.without_url();
    let mut cause: &dyn std::error::Error = &error;
    while let Some(source) = cause.source() {
        cause = source;
    }
    ScreeningError::Unreachable(cause.to_string())
}

/// Requests carry customers' names, so they leave the machine only with TLS.
fn checked_url(text: &str) -> Result<Url, &'static str> {
    let url = Url::parse(text).map_err(|_| "a hook's URL is invalid")?;
    let host = url.host_str().unwrap_or_default().trim_matches(['[', ']']);
    let is_loopback = host == "localhost" || host.parse::<IpAddr>().is_ok_and(|address| address.is_loopback());
    if url.scheme() == "https" || (url.scheme() == "http" && is_loopback) {
        Ok(url)
    } else {
        Err("a hook's URL must start with https://, or with http:// for a loopback address")
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use axum::http::StatusCode;
    use axum::routing::post;
    use axum::{Json, Router};
    use serde_json::{Value, json};
    use syndic_client::interbank::{LineKind, Party};
    use syndic_types::genesis::ChainId;
    use syndic_types::hash::Digest;
    use syndic_types::numbers::Amount;

    /// A hook that does what each payee's name says.
    async fn hook(Json(request): Json<Value>) -> (StatusCode, Json<Value>) {
        let (mut status, mut results) = (StatusCode::OK, Vec::new());
        for payment in request["payments"].as_array().unwrap() {
            let uetr = &payment["uetr"];
            match payment["payee"]["name"].as_str().unwrap() {
                "slow" => std::future::pending::<()>().await,
                "broken" => status = StatusCode::INTERNAL_SERVER_ERROR,
                "omitted" => {}
                "first" => results.insert(0, json!({"uetr": uetr, "decision": "accept"})),
                "coded" => results.push(json!({"uetr": uetr, "decision": "reject", "reason_code": "AG01"})),
                code @ ("AM05" | "ACSC") => {
                    results.push(json!({"uetr": uetr, "decision": "reject", "reason_code": code}));
                }
                decision => results.push(json!({"uetr": uetr, "decision": decision, "note": "a match"})),
            }
        }
        (status, Json(json!({ "results": results })))
    }

    async fn screen(direction: Direction, names: &[&str]) -> Result<Vec<Screened>, ScreeningError> {
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let outgoing_url = Some(format!("http://{}/out", listener.local_addr().unwrap()));
        tokio::spawn(axum::serve(listener, Router::new().route("/out", post(hook))).into_future());
        let timeout_milliseconds = if names.contains(&"slow") { 50 } else { 30_000 };
        let config = ScreeningConfig { outgoing_url, timeout_milliseconds, ..ScreeningConfig::default() };
        let line = |(index, name): (u8, &&str)| {
            let (payer, payee) = ("AB11-1001".parse().unwrap(), "CD23-2002".parse().unwrap());
            let uetr = Uetr::derive(ChainId(Digest::ZERO), &[index]);
            Line::new(uetr, LineKind::Payment, Amount::new(1), Party::new(payer, "Alice"), Party::new(payee, name))
        };
        let lines: Vec<Line> = (0..=u8::MAX).zip(names).map(line).collect();
        Hooks::new(&config, "AB".parse().unwrap()).unwrap().screen(direction, "EUR".parse().unwrap(), &lines).await
    }

    #[tokio::test]
    async fn only_an_explicit_acceptance_of_each_payment_lets_it_pass() {
        let decided = screen(Direction::Outgoing, &["accept", "reject", "coded"]).await;
        let rejected = Screened::Reject(Reason::RR04);
        assert_eq!(decided, Ok(vec![Screened::Accept, rejected.clone(), Screened::Reject(Reason::AG01)]));
        assert_eq!(screen(Direction::Outgoing, &["AM05", "ACSC"]).await, Ok(vec![rejected; 2]));
        let mixed = screen(Direction::Outgoing, &["hold", "review", "accept"]).await;
        assert_eq!(mixed, Ok(vec![Screened::Hold(clean_text("a match")), Screened::Unknown, Screened::Accept]));
        for (name, expected) in [
            ("slow", ScreeningError::Timeout),
            ("broken", ScreeningError::Status(500)),
            ("omitted", ScreeningError::Invalid),
            ("first", ScreeningError::Invalid),
        ] {
            assert_eq!(screen(Direction::Outgoing, &["accept", name]).await, Err(expected), "{name}");
        }
        assert_eq!(screen(Direction::Incoming, &["reject"]).await, Ok(vec![Screened::Accept]));
    }

    #[test]
    fn plain_http_is_only_for_this_machine() {
        for (url, is_allowed) in [
            ("https://screening.example/out", true),
            ("http://[::1]:9000/", true),
            ("http://screening.example/out", false),
            ("http://localhost.example/", false),
            ("screening.example", false),
        ] {
            assert_eq!(checked_url(url).is_ok(), is_allowed, "{url}");
        }
    }
}
