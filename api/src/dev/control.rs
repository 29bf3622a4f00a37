//! The routes under `/dev`. Those that change the chain or the clock send a [`Command`] to the block thread.

use super::faults::{Fault, Faults, Report};
use crate::server::answers::answering;
use crate::server::extract::JsonBody;
use crate::server::guard;
use axum::extract::State;
use axum::routing::{get, post};
use axum::{Json, Router};
use serde::Deserialize;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::sync::Arc;
use syndic_api_schema::problem::{Problem, ProblemKind};
use syndic_api_schema::time_text::{ChainTime, duration};
use syndic_node_core::process::clock;
use syndic_service::failure::Failure;
use tokio::sync::{mpsc, oneshot};

/// Receives the result of a command.
type Reply<T> = oneshot::Sender<Result<T, Box<Problem>>>;

/// A request to the thread that makes blocks.
pub enum Command {
    /// Moves the clock forward by so many milliseconds, and executes the work that becomes due.
    Advance(u64, Reply<()>),
    /// Stops making blocks.
    Pause(Reply<()>),
    /// Makes blocks again, beginning with one now.
    Resume(Reply<()>),
    /// Opens and funds an account, and replies with its description.
    Open(NewAccount, Reply<Value>),
}

/// The body of `POST /dev/accounts`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct NewAccount {
    /// The code of its institution.
    pub institution: Option<String>,
    /// Its label.
    pub label: Option<String>,
    /// A decimal amount for each asset.
    pub balances: Option<BTreeMap<String, String>>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Advance {
    milliseconds: Option<u64>,
    by: Option<String>,
}

pub(super) struct Control {
    pub(super) description: Value,
    pub(super) commands: mpsc::Sender<Command>,
    pub(super) faults: Arc<Faults>,
}

impl Control {
    async fn ask<T>(&self, command: impl FnOnce(Reply<T>) -> Command) -> Result<T, Failure> {
        let stopped = || Failure::new(ProblemKind::NotReady, "the test network is shutting down");
        let (reply, answer) = oneshot::channel();
        let command = command(reply);
        self.commands.send(command).await.map_err(|_| stopped())?;
        answer.await.map_err(|_| stopped())?.map_err(Failure)
    }
}

pub(super) fn router(control: Control) -> Router {
    Router::new()
        .route("/dev", get(describe))
        .route("/dev/accounts", post(answering(open_account)))
        .route("/dev/clock", get(read_clock))
        .route("/dev/clock/advance", post(answering(advance)))
        .route("/dev/faults", get(list_faults).post(answering(add_fault)).delete(clear_faults))
        .route("/dev/blocks/pause", post(answering(pause)))
        .route("/dev/blocks/resume", post(answering(resume)))
        .route("/dev/streams/cut", post(cut_streams))
        .method_not_allowed_fallback(answering(guard::no_such_method))
        .with_state(Arc::new(control))
}

async fn describe(State(control): State<Arc<Control>>) -> Json<Value> {
    Json(control.description.clone())
}

async fn open_account(
    State(control): State<Arc<Control>>,
    JsonBody(account): JsonBody<NewAccount>,
) -> Result<Json<Value>, Failure> {
    control.ask(|reply| Command::Open(account, reply)).await.map(Json)
}

async fn read_clock() -> Json<Value> {
    let (now, ahead) = (clock::now(), clock::ahead());
    // The value of `SYNDIC_CHAIN_TIME`, with which `syndic` follows the advanced clock.
    let chain_time = (ahead > 0).then(|| ChainTime { chain: now, real: now.saturating_sub(ahead) }.to_string());
    Json(json!({ "now": now.get().to_string(), "ahead": ahead.to_string(), "chain_time": chain_time }))
}

async fn advance(
    State(control): State<Arc<Control>>,
    JsonBody(body): JsonBody<Advance>,
) -> Result<Json<Value>, Failure> {
    let milliseconds = match (body.milliseconds, body.by) {
        (Some(milliseconds), None) => milliseconds,
        (None, Some(text)) => {
            duration(&text).map_err(|reason| Failure::malformed(format!("by: {reason}")).with_field("by"))?
        }
        _ => return Err(Failure::malformed("give either `milliseconds` or `by`, such as {\"by\":\"3d\"}")),
    };
    control.ask(|reply| Command::Advance(milliseconds, reply)).await?;
    Ok(read_clock().await)
}

async fn pause(State(control): State<Arc<Control>>) -> Result<Json<Value>, Failure> {
    control.ask(Command::Pause).await.map(|()| Json(json!({ "paused": true })))
}

async fn resume(State(control): State<Arc<Control>>) -> Result<Json<Value>, Failure> {
    control.ask(Command::Resume).await.map(|()| Json(json!({ "paused": false })))
}

async fn list_faults(State(control): State<Arc<Control>>) -> Json<Report> {
    Json(control.faults.report())
}

async fn add_fault(
    State(control): State<Arc<Control>>,
    JsonBody(fault): JsonBody<Fault>,
) -> Result<Json<Report>, Failure> {
    control.faults.add(fault).map(Json)
}

async fn clear_faults(State(control): State<Arc<Control>>) -> Json<Report> {
    control.faults.clear();
    Json(control.faults.report())
}

async fn cut_streams(State(control): State<Arc<Control>>) -> Json<Value> {
    control.faults.cut_streams();
    Json(json!({}))
}
