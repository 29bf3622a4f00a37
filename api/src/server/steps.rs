//! Lets several middleware functions share one of axum's layers. Each layer clones all inner ones for every request, so the cost
//! of a request grows with the square of their number.

use axum::extract::Request;
use axum::middleware::Next;
use axum::response::Response;

/// What follows a middleware function: the inner layers, or a closure that calls a further function first.
pub(crate) trait Rest: Clone + Send + 'static {
    fn run(self, request: Request) -> impl Future<Output = Response> + Send;
}

impl Rest for Next {
    fn run(self, request: Request) -> impl Future<Output = Response> + Send {
        Self::run(self, request)
    }
}

impl<F, Answering> Rest for F
where
    F: FnOnce(Request) -> Answering + Clone + Send + 'static,
    Answering: Future<Output = Response> + Send,
{
    fn run(self, request: Request) -> impl Future<Output = Response> + Send {
        self(request)
    }
}
