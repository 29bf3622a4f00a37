//! Injected faults: requests and answers that are lost, refused or delayed, and event streams that break.

use crate::server::answers::respond;
use crate::server::connection_limit::Connection;
use axum::extract::{Request, State};
use axum::http::{StatusCode, Version};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use serde::{Deserialize, Serialize};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use syndic_api_schema::problem::ProblemKind;
use syndic_api_schema::routes;
use syndic_service::failure::Failure;

/// The most faults that can wait.
const PENDING_MAX: usize = 256;
/// The longest delay, in milliseconds.
const DELAY_MAX: u64 = 600_000;
/// The longest path of a fault, in bytes.
const PATH_BYTES_MAX: usize = 1024;
/// The requests that a fault without a path hits. A gRPC stream is not among them, because its response begins
/// before its transactions are handled.
const SUBMISSIONS: [&str; 4] =
    [routes::TRANSACTIONS, routes::TRANSACTIONS_BATCH, "/syndic.v1.Ledger/Submit", "/syndic.v1.Submissions/Submit"];

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Kind {
    LoseAnswer,
    LoseRequest,
    Unavailable,
    Overloaded,
    Delay,
}

/// The body of `POST /dev/faults`. `skip` and `times` count down.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Fault {
    kind: Kind,
    #[serde(default = "once")]
    times: u32,
    #[serde(default)]
    skip: u32,
    path: Option<String>,
    milliseconds: Option<u64>,
}

const fn once() -> u32 {
    1
}

impl Fault {
    fn check(&self) -> Result<(), Failure> {
        let wrong = |field: &str, reason: String| Failure::malformed(format!("{field}: {reason}")).with_field(field);
        if self.times == 0 {
            return Err(wrong("times", "expected at least 1".to_owned()));
        }
        let is_usable = |path: &String| path.starts_with('/') && !is_control(path) && path.len() <= PATH_BYTES_MAX;
        if !self.path.as_ref().is_none_or(is_usable) {
            return Err(wrong("path", "expected the start of a path outside /dev, such as /v1/accounts".to_owned()));
        }
        match (self.kind == Kind::Delay, self.milliseconds) {
            (true, Some(..=DELAY_MAX)) | (false, None) => Ok(()),
            (true, _) => Err(wrong("milliseconds", format!("a delay needs a number of at most {DELAY_MAX}"))),
            (false, Some(_)) => Err(wrong("milliseconds", "only the kind `delay` has a duration".to_owned())),
        }
    }

    fn matches(&self, path: &str) -> bool {
        match &self.path {
            Some(start) => path.starts_with(start.as_str()) && !is_control(path),
            None => SUBMISSIONS.contains(&path),
        }
    }
}

fn is_control(path: &str) -> bool {
    path == "/dev" || path.starts_with("/dev/")
}

/// The faults that wait, oldest first, and how many requests were hit.
#[derive(Debug, Clone, Default, Serialize)]
pub(super) struct Report {
    pending: Vec<Fault>,
    triggered: u64,
}

#[derive(Default)]
pub(super) struct Faults {
    report: Mutex<Report>,
    /// The connections that have carried an event stream. The connection limit bounds them.
    streams: Mutex<Vec<Connection>>,
}

fn lock<T>(place: &Mutex<T>) -> MutexGuard<'_, T> {
    place.lock().unwrap_or_else(PoisonError::into_inner)
}

impl Faults {
    pub(super) fn report(&self) -> Report {
        lock(&self.report).clone()
    }

    pub(super) fn add(&self, fault: Fault) -> Result<Report, Failure> {
        fault.check()?;
        let mut report = lock(&self.report);
        if report.pending.len() >= PENDING_MAX {
            return Err(Failure::malformed(format!("{PENDING_MAX} faults are pending, which is the limit"))
                .with_hint("repeat a fault with `times`, or remove all with DELETE /dev/faults"));
        }
        report.pending.push(fault);
        Ok(report.clone())
    }

    pub(super) fn clear(&self) {
        *lock(&self.report) = Report::default();
    }

    pub(super) fn cut_streams(&self) {
        lock(&self.streams).drain(..).for_each(|connection| connection.close());
    }

    fn note_stream(&self, connection: &Connection) {
        let mut streams = lock(&self.streams);
        streams.retain(|known| known.is_open() && !known.is_same(connection));
        streams.push(connection.clone());
    }

    /// Counts a request against the oldest fault that matches it, and returns that fault unless it skips the request.
    fn take(&self, path: &str) -> Option<Fault> {
        let mut report = lock(&self.report);
        let fault = report.pending.iter_mut().find(|fault| fault.matches(path))?;
        if fault.skip > 0 {
            fault.skip -= 1;
            return None;
        }
        fault.times -= 1;
        let hit = fault.clone();
        report.pending.retain(|fault| fault.times > 0);
        report.triggered += 1;
        Some(hit)
    }
}

pub(super) async fn inject(State(faults): State<Arc<Faults>>, request: Request, next: Next) -> Response {
    let connection = request.extensions().get::<Connection>().cloned().unwrap_or_default();
    if [routes::EVENTS, syndic_grpc::STREAM_EVENTS].contains(&request.uri().path()) {
        faults.note_stream(&connection);
    }
    let fault = faults.take(request.uri().path());
    let Some(fault) = fault else { return next.run(request).await };
    match fault.kind {
        Kind::Unavailable => refusal(ProblemKind::NotReady, request.version()),
        Kind::Overloaded => refusal(ProblemKind::TryLater, request.version()),
        Kind::LoseRequest => hang_up(&connection),
        Kind::LoseAnswer => {
            drop(next.run(request).await);
            hang_up(&connection)
        }
        Kind::Delay => {
            let response = next.run(request).await;
            tokio::time::sleep(Duration::from_millis(fault.milliseconds.unwrap_or_default())).await;
            response
        }
    }
}

fn refusal(kind: ProblemKind, version: Version) -> Response {
    let failure = Failure::new(kind, "the test network refused this request because of an injected fault")
        .with_hint("the request was not handled; send it again");
    // Only the gRPC listener speaks HTTP/2.
    if version == Version::HTTP_2 { crate::grpc::status_of(failure).into_http() } else { respond(failure) }
}

/// Closes the connection. The response that it returns is never written.
fn hang_up(connection: &Connection) -> Response {
    connection.close();
    StatusCode::BAD_GATEWAY.into_response()
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::{Value, json};

    fn add(faults: &Faults, fault: Value) -> Result<Report, String> {
        let fault = serde_json::from_value(fault).map_err(|error| error.to_string())?;
        faults.add(fault).map_err(|failure| failure.0.detail.clone())
    }

    #[test]
    fn the_oldest_matching_fault_skips_and_then_hits_its_number_of_requests() {
        let faults = Faults::default();
        add(&faults, json!({"kind": "lose_answer", "skip": 1, "times": 2})).unwrap();
        add(&faults, json!({"kind": "unavailable", "path": "/"})).unwrap();
        let kind = |path: &str| faults.take(path).map(|fault| fault.kind);
        assert_eq!(kind("/dev/none"), None);
        assert_eq!(kind(routes::TRANSACTIONS), None);
        assert_eq!(kind(routes::TRANSACTIONS_QUERY), Some(Kind::Unavailable));
        assert_eq!(kind(routes::TRANSACTIONS_QUERY), None);
        assert_eq!(SUBMISSIONS.map(kind), [Some(Kind::LoseAnswer), Some(Kind::LoseAnswer), None, None]);
        assert_eq!((faults.report().pending.len(), faults.report().triggered), (0, 3));
    }

    #[test]
    fn a_fault_that_could_not_work_is_refused_and_the_queue_is_bounded() {
        let faults = Faults::default();
        for (fault, expected) in [
            (json!({"kind": "explode"}), "unknown variant"),
            (json!({"kind": "lose_answer", "count": 2}), "unknown field"),
            (json!({"kind": "lose_answer", "times": 0}), "times:"),
            (json!({"kind": "lose_answer", "path": "v1/accounts"}), "path:"),
            (json!({"kind": "lose_answer", "path": "/dev/clock"}), "path:"),
            (json!({"kind": "lose_answer", "milliseconds": 5}), "milliseconds:"),
            (json!({"kind": "delay"}), "milliseconds:"),
            (json!({"kind": "delay", "milliseconds": 600_001}), "milliseconds:"),
        ] {
            let error = add(&faults, fault).unwrap_err();
            assert!(error.contains(expected), "{error}");
        }
        let accepted = (0..=PENDING_MAX).filter(|_| add(&faults, json!({"kind": "overloaded"})).is_ok()).count();
        assert_eq!(accepted, PENDING_MAX);
    }
}
