//! The API of a node that joins: it has no chain to answer from, so whoever asks for anything is told how far it is.
//!
//! - no connection outlives its answer: the API of the running node takes the address over.

use crate::progress::Progress;
use crate::routes::{guarded, health};
use crate::server::answers::respond;
use crate::server::guard::Hosts;
use axum::Router;
use axum::body::Bytes;
use axum::extract::rejection::BytesRejection;
use axum::http::header;
use axum::response::IntoResponse;
use axum::routing::get;
use std::sync::Arc;
use syndic_api_schema::problem::ProblemKind;
use syndic_service::failure::Failure;

pub(super) fn router(progress: Option<Arc<Progress>>, hosts: Hosts) -> Router {
    // The body is read: who is still sending might not hear the answer.
    let tell = move |_: Result<Bytes, BytesRejection>| std::future::ready(last(respond(how_far(progress.as_deref()))));
    guarded(Router::new().route(health::LIVE, get(async || last("live\n"))).fallback(tell), hosts)
}

fn how_far(progress: Option<&Progress>) -> Failure {
    let text = progress.map_or_else(|| "state sync is running".to_owned(), Progress::text);
    Failure::new(ProblemKind::NotReady, format!("the node is joining: {text}"))
        .with_hint("state sync continues automatically, and resumes after a restart")
}

/// An answer after which the connection ends.
fn last(answer: impl IntoResponse) -> impl IntoResponse {
    ([(header::CONNECTION, "close")], answer)
}

#[cfg(test)]
mod tests {
    use super::*;
    use axum::body::Body;
    use axum::http::Request;
    use syndic_api_schema::problem::Problem;
    use syndic_api_schema::routes;
    use tower::ServiceExt;

    #[tokio::test]
    async fn whatever_is_asked_of_a_node_that_joins_is_answered_by_how_far_it_is() {
        let progress = Arc::new(Progress::new("no peer has let it in so far".to_owned()));
        let router = router(Some(progress.clone()), Hosts::loopback());
        let ask = async |method: &str, path: &str| {
            let request = Request::builder().method(method).uri(path).header("host", "localhost");
            let response = router.clone().oneshot(request.body(Body::from("{}")).unwrap()).await.unwrap();
            assert_eq!(response.headers()["connection"], "close", "{method} {path}");
            let status = response.status().as_u16();
            (status, axum::body::to_bytes(response.into_body(), 1 << 20).await.unwrap())
        };
        assert_eq!(ask("GET", health::LIVE).await, (200, Bytes::from_static(b"live\n")));
        progress.say(std::time::Duration::MAX, "fetched 16 of 1030 parts".to_owned());
        for (method, path) in [("GET", routes::STATUS), ("GET", health::READY), ("POST", routes::TRANSACTIONS)] {
            let (status, body) = ask(method, path).await;
            let problem: Problem = serde_json::from_slice(&body).unwrap();
            assert_eq!((status, problem.code), (503, ProblemKind::NotReady), "{method} {path}");
            assert_eq!(problem.detail, "the node is joining: fetched 16 of 1030 parts");
        }
    }

    #[test]
    fn what_is_said_last_can_be_asked_for_whether_it_was_logged_or_not() {
        let progress = Progress::new("it begins".to_owned());
        assert_eq!(progress.text(), "it begins");
        progress.say(std::time::Duration::MAX, "it goes on".to_owned());
        assert_eq!(progress.text(), "it goes on");
    }
}
