//! How the service's results travel over HTTP: a failure is a problem document (RFC 9457).
//!
//! [`Failure`] cannot implement axum's traits, because the service does not depend on axum. [`answering`] adapts the
//! handlers that return it, and extractors and middleware return a [`Rejection`].

use axum::http::{HeaderValue, StatusCode, header};
use axum::response::{IntoResponse, Response};
use futures::future::BoxFuture;
use syndic_api_schema::problem::{PROBLEM_MEDIA_TYPE, ProblemKind};
use syndic_service::failure::Failure;

pub(crate) fn respond(Failure(problem): Failure) -> Response {
    let status = StatusCode::from_u16(problem.status).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR);
    let body = serde_json::to_vec(&*problem).unwrap_or_default();
    let mut response = (status, body).into_response();
    let headers = response.headers_mut();
    headers.insert(header::CONTENT_TYPE, HeaderValue::from_static(PROBLEM_MEDIA_TYPE));
    if matches!(problem.code, ProblemKind::TryLater | ProblemKind::NotReady) {
        headers.insert(header::RETRY_AFTER, HeaderValue::from_static("1"));
    }
    response
}

/// The failure of an extractor or a middleware.
#[derive(Debug)]
pub(crate) struct Rejection(Failure);

impl<T: Into<Failure>> From<T> for Rejection {
    fn from(failure: T) -> Self {
        Self(failure.into())
    }
}

impl IntoResponse for Rejection {
    fn into_response(self) -> Response {
        respond(self.0)
    }
}

/// What a handler returns. `Kind` only keeps the implementations from overlapping.
pub(crate) trait Answer<Kind> {
    fn respond(self) -> Response;
}

impl<T: IntoResponse> Answer<()> for T {
    fn respond(self) -> Response {
        self.into_response()
    }
}

impl Answer<Failure> for Failure {
    fn respond(self) -> Response {
        respond(self)
    }
}

impl<T: IntoResponse> Answer<Failure> for Result<T, Failure> {
    fn respond(self) -> Response {
        self.map_or_else(respond, IntoResponse::into_response)
    }
}

/// An asynchronous function, called with its arguments as one tuple, which axum can extract.
pub(crate) trait Handler<Arguments, Kind>: Clone + Send + Sync + 'static {
    fn answer(self, arguments: Arguments) -> BoxFuture<'static, Response>;
}

macro_rules! handler {
    ($($argument:ident: $Type:ident),*) => {
        impl<F, Answering, Kind, $($Type: Send + 'static),*> Handler<($($Type,)*), Kind> for F
        where
            F: FnOnce($($Type),*) -> Answering + Clone + Send + Sync + 'static,
            Answering: Future<Output: Answer<Kind>> + Send,
        {
            fn answer(self, ($($argument,)*): ($($Type,)*)) -> BoxFuture<'static, Response> {
                Box::pin(async move { self($($argument),*).await.respond() })
            }
        }
    };
}

handler!();
handler!(a: A);
handler!(a: A, b: B);
handler!(a: A, b: B, c: C);
handler!(a: A, b: B, c: C, d: D);
handler!(a: A, b: B, c: C, d: D, e: E);

/// A handler as axum takes it.
pub(crate) fn answering<Arguments: 'static, Kind: 'static>(
    handler: impl Handler<Arguments, Kind>,
) -> impl FnOnce(Arguments) -> BoxFuture<'static, Response> + Clone + Send + Sync + 'static {
    move |arguments| handler.answer(arguments)
}
