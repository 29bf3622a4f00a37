//! Every reader of what clients send, without the connection around it, for tests that feed them garbage.

use crate::routes::events::read_cursor;
use crate::routes::preparing::{read_instructions, read_signers};
use crate::routes::proposals::read_trial;
use crate::routes::transactions::{OutcomeQuery, read_batch, read_submission};
use crate::server::extract::{MediaType, read_json};
use axum::extract::Query;
use axum::http::Uri;
use serde::de::DeserializeOwned;
use syndic_api_schema::account::AccountsQuery;
use syndic_api_schema::audit::AuditQuery;
use syndic_api_schema::block::BlockQuery;
use syndic_api_schema::election::ElectionQuery;
use syndic_api_schema::event::EventsQuery;
use syndic_api_schema::order::{OrderQuery, OrdersRequest};
use syndic_api_schema::page::{AfterQuery, BeforeQuery, WaitQuery};
use syndic_api_schema::proof::{BalanceProofQuery, ReceiptProofQuery, StepsQuery};
use syndic_api_schema::record::RecordQuery;
use syndic_api_schema::request::RequestsQuery;
use syndic_api_schema::transaction::StatusesRequest;
use syndic_service::objects::accounts::read_place;
use syndic_types::instruction::Instruction;
use syndic_types::signature::PublicKey;
use syndic_types::transaction::SignedTransaction;

/// The transaction of a submission in JSON.
pub fn submission(body: &[u8]) -> Option<SignedTransaction> {
    read_submission(&read_json(body).ok()?).ok()
}

/// The transactions of a submission of many, in JSON or as bytes; those that do not decode are none.
pub fn batch(body: &[u8], is_json: bool) -> Option<Vec<Option<SignedTransaction>>> {
    let media_type = if is_json { MediaType::Json } else { MediaType::Bytes };
    Some(read_batch(media_type, body).ok()?.into_iter().map(|(_, signed)| signed.ok()).collect())
}

/// The instructions and keys of a request to prepare a transaction.
pub fn preparation(body: &[u8]) -> Option<(Vec<Instruction>, Vec<PublicKey>)> {
    let request = read_json(body).ok()?;
    Some((read_instructions(&request).ok()?, read_signers(&request.signers).ok()?.into_vec()))
}

/// How many changes a proposal has that is to be tried.
pub fn trial(body: &[u8]) -> Option<usize> {
    read_trial(&read_json(body).ok()?).ok().map(|(_, changes)| changes.len())
}

/// How many ids or orders a question in JSON asks for.
pub fn question(body: &[u8]) -> Option<usize> {
    let ids = read_json::<StatusesRequest>(body).map(|request| request.ids.len());
    ids.or_else(|_| read_json::<OrdersRequest>(body).map(|request| request.orders.len())).ok()
}

/// The place after a cursor of the events.
pub fn cursor(text: &str) -> Option<(u64, u32)> {
    read_cursor(text).ok()
}

/// The height and, if it names one, the position before which a page of an account's history ends.
pub fn place(text: &str) -> Option<(u64, Option<u32>)> {
    read_place(text).ok().map(|(height, position)| (height.get(), position))
}

/// How many of the API's queries a request's target is one of.
pub fn queries(target: &str) -> usize {
    let Ok(target) = target.parse::<Uri>() else { return 0 };
    let is_one = [
        is_query::<AccountsQuery>,
        is_query::<AfterQuery>,
        is_query::<AuditQuery>,
        is_query::<BalanceProofQuery>,
        is_query::<BeforeQuery>,
        is_query::<BlockQuery>,
        is_query::<ElectionQuery>,
        is_query::<EventsQuery>,
        is_query::<OrderQuery>,
        is_query::<OutcomeQuery>,
        is_query::<ReceiptProofQuery>,
        is_query::<RecordQuery>,
        is_query::<RequestsQuery>,
        is_query::<StepsQuery>,
        is_query::<WaitQuery>,
    ];
    is_one.iter().filter(|is_one| is_one(&target)).count()
}

fn is_query<T: DeserializeOwned>(target: &Uri) -> bool {
    Query::<T>::try_from_uri(target).is_ok()
}

/// Whether a Host header names this machine's loopback.
pub fn host(text: &str) -> bool {
    crate::server::guard::Hosts::loopback().allows(text)
}
