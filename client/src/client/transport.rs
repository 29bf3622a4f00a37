//! One request to one node, and what its answer or its absence means.

use super::coverage::is_stale;
use super::{Body, Client, ClientError, TIMED_OUT, chain_of, timed_out};
use crate::proof_file::PROOF_FILE_BYTES_MAX;
use serde::de::DeserializeOwned;
use std::sync::atomic::Ordering;
use std::time::Duration;
use syndic_api_schema::access::MIN_HEIGHT_HEADER;
use syndic_api_schema::duplicates::PAYMENT_CHECKS;
use syndic_api_schema::node::REQUIRE_CURRENT_HEADER;
use syndic_api_schema::problem::Problem;
use syndic_api_schema::routes;

/// How long an answer may take, beyond what was asked to be waited.
const ANSWER_TIMEOUT: Duration = Duration::from_secs(20);
/// The largest answer that is read, in bytes: a page of a block with the largest transactions.
const ANSWER_BYTES_MAX: usize = 256 * 1024 * 1024;
/// The same for a genesis, which can have millions of accounts.
const GENESIS_BYTES_MAX: usize = 2 * 1024 * 1024 * 1024;
/// What is asked of a node that is not believed: its answer gets no more memory than a proof may have.
const CHECKED: [&str; 4] = [routes::STATUS, routes::PROOF_BALANCE, routes::PROOF_RECEIPT, routes::PROOF_STEPS];

/// The body of a successful response. It is parsed afterwards, so that the code for requests and retries is compiled once
/// rather than for every type of answer.
pub(super) struct Answer {
    node: String,
    bytes: Vec<u8>,
}

impl Answer {
    pub(super) fn parse<T: DeserializeOwned>(&self) -> Result<T, ClientError> {
        serde_json::from_slice(&self.bytes)
            .map_err(|error| ClientError::Answer { url: self.node.clone(), reason: error.to_string() })
    }
}

impl Client {
    fn begin_request(&self, node: &str, method: &str, url: &str) -> Result<reqwest::RequestBuilder, ClientError> {
        let (address, is_get) = (self.credentials.target(node, url), method == "GET");
        let mut request = if is_get { self.http.get(&address) } else { self.http.post(&address) };
        if let height @ 1.. = self.min_height.load(Ordering::Relaxed) {
            request = request.header(MIN_HEIGHT_HEADER, height);
        }
        self.options.authorize(request, node, (is_get || url == PAYMENT_CHECKS).then_some(url))
    }

    pub(super) async fn ask(
        &self,
        node: &str,
        method: &str,
        url: &str,
        body: Body,
        wait: Duration,
    ) -> Result<Answer, ClientError> {
        let response = send(node, self.begin_request(node, method, url)?, body, wait).await?;
        self.answer_of(node, url, response).await
    }

    /// The same, but `None` if the node is not current.
    pub(super) async fn ask_if_current(
        &self,
        node: &str,
        method: &str,
        url: &str,
        body: Body,
        wait: Duration,
    ) -> Result<Option<Answer>, ClientError> {
        let request = self.begin_request(node, method, url)?.header(REQUIRE_CURRENT_HEADER, "true");
        let response = send(node, request, body, wait).await?;
        if is_stale(response.headers()) {
            return Ok(None);
        }
        self.answer_of(node, url, response).await.map(Some)
    }

    async fn answer_of(&self, node: &str, url: &str, response: reqwest::Response) -> Result<Answer, ClientError> {
        let status = response.status();
        if status != reqwest::StatusCode::SERVICE_UNAVAILABLE {
            self.options.coverage.record(response.headers());
        }
        let bytes = limited_body(node, response, answer_bytes_max(url)).await?;
        if status.is_success() {
            return Ok(Answer { node: node.to_owned(), bytes });
        }
        let problem = serde_json::from_slice::<Problem>(&bytes).map_err(|_| {
            let text: String = String::from_utf8_lossy(&bytes).chars().filter(|c| !c.is_control()).take(200).collect();
            let (url, reason) = (node.to_owned(), format!("{status}: {text}"));
            // A proxy says so when it lost the node's answer.
            let is_lost = (502..=504).contains(&status.as_u16());
            if is_lost { ClientError::Interrupted { url, reason } } else { ClientError::Answer { url, reason } }
        })?;
        Err(ClientError::Problem(Box::new(problem)))
    }

    /// Opens a stream of server-sent events.
    pub(crate) async fn open_stream(
        &self,
        node: &str,
        url: &str,
        last: Option<&str>,
        requires_current: bool,
    ) -> Result<reqwest::Response, ClientError> {
        let mut request = self.begin_request(node, "GET", url)?.header("accept", "text/event-stream");
        if let Some(last) = last {
            request = request.header("last-event-id", last);
        }
        if requires_current {
            request = request.header(REQUIRE_CURRENT_HEADER, "true");
        }
        // For the head alone: the body has no end.
        let sent = tokio::time::timeout(ANSWER_TIMEOUT, request.send()).await.map_err(|_| timed_out(node))?;
        let response = sent.map_err(|error| not_answered(node, &error))?;
        if requires_current && is_stale(response.headers()) {
            return Err(ClientError::Interrupted { url: node.to_owned(), reason: "it is not current".to_owned() });
        }
        if response.status().is_success() {
            return Ok(response);
        }
        let bytes = limited_body(node, response, answer_bytes_max(url)).await?;
        match serde_json::from_slice::<Problem>(&bytes) {
            Ok(problem) => Err(ClientError::Problem(Box::new(problem))),
            Err(error) => Err(ClientError::Answer { url: node.to_owned(), reason: error.to_string() }),
        }
    }
}

async fn send(
    node: &str,
    request: reqwest::RequestBuilder,
    body: Body,
    wait: Duration,
) -> Result<reqwest::Response, ClientError> {
    let request = match body {
        Body::Nothing => request,
        Body::Json(bytes) => request.header("content-type", "application/json").body(bytes),
        Body::Bytes(bytes) => request.header("content-type", "application/octet-stream").body(bytes),
    };
    request.timeout(ANSWER_TIMEOUT.saturating_add(wait)).send().await.map_err(|error| not_answered(node, &error))
}

fn answer_bytes_max(url: &str) -> usize {
    if CHECKED.iter().any(|route| url.starts_with(route)) {
        PROOF_FILE_BYTES_MAX
    } else if url == routes::GENESIS {
        GENESIS_BYTES_MAX
    } else {
        ANSWER_BYTES_MAX
    }
}

async fn limited_body(node: &str, mut response: reqwest::Response, bytes_max: usize) -> Result<Vec<u8>, ClientError> {
    let mut bytes = Vec::new();
    loop {
        match response.chunk().await {
            Ok(Some(chunk)) if bytes.len().saturating_add(chunk.len()) <= bytes_max => {
                bytes.extend_from_slice(&chunk);
            }
            Ok(Some(_)) => {
                return Err(ClientError::Answer {
                    url: node.to_owned(),
                    reason: format!("the response is too large: it has more than {bytes_max} bytes"),
                });
            }
            Ok(None) => return Ok(bytes),
            Err(error) => {
                return Err(ClientError::Interrupted { url: node.to_owned(), reason: chain_of(&error) });
            }
        }
    }
}

fn not_answered(node: &str, error: &reqwest::Error) -> ClientError {
    let (url, reason) = (node.to_owned(), chain_of(error));
    if error.is_connect() || error.is_builder() {
        ClientError::Unreachable { url, reason }
    } else if error.is_timeout() {
        ClientError::Interrupted { url, reason: TIMED_OUT.to_owned() }
    } else {
        ClientError::Interrupted { url, reason }
    }
}
