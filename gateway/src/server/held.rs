//! The routes for held payments, which a gateway serves for both kinds of books.

use super::Failure;
use crate::engine::Engine;
use axum::extract::State;
use axum::extract::rejection::JsonRejection;
use axum::http::StatusCode;
use axum::routing::{get, post};
use axum::{Json, Router};
use serde::Deserialize;
use std::sync::Arc;
use syndic_client::api::held::{HELD_DECISION, HELD_PAYMENTS, HeldPayment, HeldPayments, HeldStatus};
use syndic_client::api::problem::ProblemKind;

/// Room for the longest name of a credential.
const AUTHOR_BYTES_MAX: usize = 1100;

#[derive(Deserialize)]
struct Decision {
    id: String,
    release: bool,
    /// The key or credential that the node has checked.
    by: String,
}

pub(super) fn routes(engine: Arc<Engine>) -> Router {
    Router::new().route(HELD_PAYMENTS, get(list)).route(HELD_DECISION, post(decide)).with_state(engine)
}

async fn list(State(engine): State<Arc<Engine>>) -> Result<Json<HeldPayments>, Failure> {
    Ok(Json(engine.held_payments().await?))
}

async fn decide(
    State(engine): State<Arc<Engine>>,
    request: Result<Json<Decision>, JsonRejection>,
) -> Result<Json<HeldPayment>, Failure> {
    let Json(Decision { id, release, by }) = request.map_err(|rejection| Failure::malformed(rejection.body_text()))?;
    if by.is_empty() || by.len() > AUTHOR_BYTES_MAX {
        return Err(Failure::malformed(format!("by: expected 1 to {AUTHOR_BYTES_MAX} bytes")));
    }
    let unknown = || Failure::new(ProblemKind::NotFound, "no held payment has this id");
    let payment = engine.decide_held(&id, release, &by).await?.ok_or_else(unknown)?;
    let obstacle = match (payment.status, release) {
        (HeldStatus::Released, true) | (HeldStatus::Rejected, false) => return Ok(Json(payment)),
        (HeldStatus::Released, false) => "was already released",
        (HeldStatus::Rejected, true) => "was already rejected",
        _ => "no longer waits for a decision",
    };
    let mut failure = Failure::malformed(format!("nothing was changed: payment {} {obstacle}", payment.uetr));
    failure.0.status = StatusCode::CONFLICT.as_u16();
    Err(failure)
}
