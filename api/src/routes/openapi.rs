//! Serves the recorded OpenAPI description and the genesis file.

use crate::context::Api;
use axum::body::Body;
use axum::extract::State;
use axum::http::header;
use axum::response::IntoResponse;
use futures::StreamExt;
use std::os::unix::fs::FileExt;
use std::sync::Arc;
use syndic_api_schema::genesis_file::GenesisFile;
use syndic_api_schema::routes;
use syndic_service::failure::Failure;

/// Where the description is.
pub(crate) const OPENAPI: &str = "/openapi.json";

/// The problems that any route can answer with, by HTTP status.
pub(crate) struct Problems;

/// Returns this OpenAPI document.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = OPENAPI,
    tag = "node",
    responses((status = 200, description = "An OpenAPI document.", body = Object, content_type = "application/json"), Problems)
))]
pub(crate) async fn get_openapi() -> impl IntoResponse {
    ([(header::CONTENT_TYPE, "application/json")], syndic_api_schema::OPENAPI_JSON)
}

/// Returns the genesis file.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = routes::GENESIS,
    tag = "node",
    responses((status = 200, description = "The genesis file.", body = GenesisFile), Problems)
))]
pub(crate) async fn get_genesis(State(api): State<Arc<Api>>) -> Result<impl IntoResponse, Failure> {
    let unreadable = |error: std::io::Error| Failure::failed(format!("cannot read the genesis file: {error}"));
    let length = api.shared.genesis_file.metadata().map_err(unreadable)?.len();
    // With millions of accounts it is large, so it is read as it is sent. It is open once, however many ask.
    let pieces = futures::stream::iter((0..length).step_by(PIECE_BYTES)).then(move |offset| {
        let (downloads, file) = (api.downloads.clone(), Arc::clone(&api.shared.genesis_file));
        async move {
            let read = downloads.read(move || {
                let mut piece = vec![0; PIECE_BYTES.min(usize::try_from(length - offset).unwrap_or(usize::MAX))];
                file.read_exact_at(&mut piece, offset).map_err(unreadable)?;
                Ok(piece)
            });
            read.await.map_err(|failure| std::io::Error::other(failure.0.detail))
        }
    });
    Ok(([(header::CONTENT_TYPE, "application/json")], Body::from_stream(pieces)))
}

/// So much of the genesis file is read at a time.
const PIECE_BYTES: usize = 64 * 1024;
