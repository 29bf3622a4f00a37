//! Bodies, queries and path segments, each with bounds and with problems of its own.

use super::answers::Rejection;
use super::body_budget::{Bodies, Charge};
use super::connection_limit::Seat;
use axum::body::Body;
use axum::extract::rejection::QueryRejection;
use axum::extract::{FromRequest, FromRequestParts, Path, Query, Request};
use axum::http::request::Parts;
use axum::http::{HeaderMap, StatusCode, header};
use futures::StreamExt;
use serde::de::DeserializeOwned;
use std::sync::Arc;
use std::time::Duration;
use syndic_api_schema::problem::ProblemKind;
use syndic_service::failure::Failure;

/// The largest body of a request, in bytes: the largest transaction in JSON, or a thousand ids or orders.
pub(crate) const BODY_BYTES_MAX: usize = 512 * 1024;
/// The largest body with many transactions, in bytes: a thousand of common size several times over.
pub(crate) const BATCH_BODY_BYTES_MAX: usize = 8 * 1024 * 1024;
/// How long a body may take to arrive.
const BODY_DEADLINE: Duration = Duration::from_secs(20);

/// How a body is written.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum MediaType {
    /// `application/json`.
    Json,
    /// `application/octet-stream`.
    Bytes,
}

impl MediaType {
    /// What the Content-Type header says; a web form's or a plain text's is refused, since pages of other origins
    /// may send those unasked.
    pub(crate) fn of(headers: &HeaderMap) -> Result<Self, Failure> {
        let text = headers.get(header::CONTENT_TYPE).and_then(|value| value.to_str().ok()).unwrap_or_default();
        match text.split(';').next().unwrap_or_default().trim().to_ascii_lowercase().as_str() {
            "application/json" => Ok(Self::Json),
            "application/octet-stream" => Ok(Self::Bytes),
            _ => Err(unsupported(
                "the Content-Type must be application/json, or application/octet-stream for binary \
                 transactions",
            )),
        }
    }
}

fn unsupported(detail: &str) -> Failure {
    Failure::malformed(detail).with_status(StatusCode::UNSUPPORTED_MEDIA_TYPE)
}

/// A body that has arrived, and counts among all bodies until it is dropped.
pub(crate) struct Arrived {
    pub(crate) bytes: Vec<u8>,
    _charge: Charge,
}

/// Reads a whole body.
pub(crate) async fn read_body(parts: &Parts, body: Body, bytes_max: usize) -> Result<Arrived, Failure> {
    let announced =
        parts.headers.get(header::CONTENT_LENGTH).and_then(|value| value.to_str().ok()?.parse::<usize>().ok());
    if announced.is_some_and(|bytes| bytes > bytes_max) {
        return Err(too_large(bytes_max));
    }
    let mut arriving = parts.extensions.get::<Bodies>().cloned().unwrap_or_default().begin();
    let mut bytes = Vec::new();
    let mut stream = body.into_data_stream();
    let deadline = tokio::time::sleep(BODY_DEADLINE);
    tokio::pin!(deadline);
    loop {
        let chunk = tokio::select! {
            chunk = stream.next() => chunk,
            () = arriving.refused() => return Err(no_room()),
            () = &mut deadline => {
                let detail = format!("the body did not arrive within {} seconds", BODY_DEADLINE.as_secs());
                return Err(Failure::malformed(detail).with_status(StatusCode::REQUEST_TIMEOUT));
            }
        };
        let Some(chunk) = chunk else { break };
        let chunk = chunk.map_err(|_| Failure::malformed("the body ended before it was complete"))?;
        if bytes.len().saturating_add(chunk.len()) > bytes_max {
            return Err(too_large(bytes_max));
        }
        if !arriving.charge(chunk.len()) {
            return Err(no_room());
        }
        bytes.extend_from_slice(&chunk);
    }
    if let Some(seat) = parts.extensions.get::<Arc<Seat>>() {
        seat.has_asked();
    }
    Ok(Arrived { bytes, _charge: arriving.end() })
}

fn no_room() -> Failure {
    Failure::new(ProblemKind::TryLater, "the node is overloaded and dropped this request, the oldest incomplete upload")
        .with_hint("nothing was queued; send the same request again, without pausing the upload")
}

fn too_large(bytes_max: usize) -> Failure {
    Failure::malformed(format!("the body exceeds the limit of {bytes_max} bytes"))
        .with_status(StatusCode::PAYLOAD_TOO_LARGE)
}

/// Reads JSON of one shape; a field that is not known is refused by the shape.
pub(crate) fn read_json<T: DeserializeOwned>(bytes: &[u8]) -> Result<T, Failure> {
    let invalid = |reason: &serde_json::Error| Failure::malformed(format!("invalid request body: {reason}"));
    let mut json = serde_json::Deserializer::from_slice(bytes);
    let read = serde_path_to_error::deserialize(&mut json).map_err(|error| match error.inner().is_data() {
        true => naming_field(invalid(error.inner()), &error),
        false => invalid(error.inner()),
    })?;
    json.end().map(|()| read).map_err(|error| invalid(&error))
}

/// Adds the path of the value that could not be read, such as `instructions[0].amount`.
fn naming_field(failure: Failure, error: &serde_path_to_error::Error<impl std::fmt::Display>) -> Failure {
    let path = Some(error.path().to_string()).filter(|path| path != ".");
    // Serde reports a missing field at its object, and names it only in its message.
    let message = error.inner().to_string();
    let named = ["missing field `", "unknown field `"]
        .into_iter()
        .find_map(|start| message.strip_prefix(start)?.split('`').next());
    let field = match (path, named) {
        (Some(path), Some(name)) if path.rsplit('.').next() != Some(name) => format!("{path}.{name}"),
        (Some(path), _) => path,
        (None, Some(name)) => name.to_owned(),
        (None, None) => return failure,
    };
    failure.with_field(field.chars().take(200).collect::<String>())
}

/// A JSON body.
pub(crate) struct JsonBody<T>(pub(crate) T);

impl<T: DeserializeOwned, S: Send + Sync> FromRequest<S> for JsonBody<T> {
    type Rejection = Rejection;

    async fn from_request(request: Request, _: &S) -> Result<Self, Rejection> {
        let (parts, body) = request.into_parts();
        Ok(Self(read_json(&json_bytes(&parts, body).await?.bytes)?))
    }
}

pub(crate) async fn json_bytes(parts: &Parts, body: Body) -> Result<Arrived, Failure> {
    if MediaType::of(&parts.headers)? != MediaType::Json {
        return Err(unsupported("the Content-Type must be application/json"));
    }
    read_body(parts, body, BODY_BYTES_MAX).await
}

/// The query; a parameter that is not known is refused by its shape.
pub(crate) struct Arguments<T>(pub(crate) T);

impl<T: DeserializeOwned, S: Send + Sync> FromRequestParts<S> for Arguments<T> {
    type Rejection = Rejection;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, Rejection> {
        match Query::<T>::try_from_uri(&parts.uri) {
            Ok(Query(arguments)) => Ok(Self(arguments)),
            Err(rejection) => Err(invalid_query(&rejection).into()),
        }
    }
}

fn invalid_query(rejection: &QueryRejection) -> Failure {
    let failure = Failure::malformed(format!("invalid query string: {}", rejection.body_text()));
    let mut causes = std::iter::successors(Some(rejection as &dyn std::error::Error), |error| error.source());
    match causes.find_map(|cause| cause.downcast_ref::<serde_path_to_error::Error<serde_urlencoded::de::Error>>()) {
        Some(error) => naming_field(failure, error),
        None => failure,
    }
}

/// The one variable segment of the path.
pub(crate) struct Segment(pub(crate) String);

impl<S: Send + Sync> FromRequestParts<S> for Segment {
    type Rejection = Rejection;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, Rejection> {
        match Path::<String>::from_request_parts(parts, state).await {
            Ok(Path(segment)) => Ok(Self(segment)),
            Err(rejection) => Err(Failure::malformed(format!("invalid path: {}", rejection.body_text())).into()),
        }
    }
}
