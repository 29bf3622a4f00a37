//! Holds: one by its name, and lists by payer or payee.

use super::openapi::Problems;
use crate::query::Api;
use crate::server::error::Failure;
use crate::server::extract::{Arguments, page_limit};
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::families::hold::{HOLD, HOLDS, Hold, HoldPage, HoldQuery, HoldStatus, HoldsQuery};
use syndic_storage::StatePrefix;
use syndic_types::families::hold::{HoldId, Key};
use syndic_types::state::{KeyPrefix, StateKey, StateValue};

/// The most entries that one page reads: a filter may match few of them.
const READ_MAX: usize = 50_000;
/// The tag of `Key::Hold`.
const HOLDS_TAG: u8 = 0;

/// Lists holds.
///
/// With `payer` only that account's holds are read; any other filter reads through all holds, page by page.
#[utoipa::path(
    get,
    path = HOLDS,
    tag = "holds",
    params(HoldsQuery),
    responses((status = 200, description = "A page of holds.", body = HoldPage), Problems)
)]
pub(crate) async fn list_holds(
    State(api): State<Arc<Api>>,
    Arguments(query): Arguments<HoldsQuery>,
) -> Result<Json<HoldPage>, Failure> {
    let after = query.after.as_deref().map(read_cursor).transpose()?;
    let read = move |api: &Api| {
        let all = KeyPrefix::Hold.then(&HOLDS_TAG);
        let prefix = query.payer.as_ref().map_or(all, |payer| all.then(&payer.0));
        let is_wanted = |hold: &Hold| {
            (query.closed == Some(true) || hold.status == HoldStatus::Open)
                && query.payee.as_ref().is_none_or(|payee| *payee == hold.payee)
        };
        let (snapshot, mut holds) = (api.shared.store.snapshot()?, Vec::new());
        for (read, entry) in (1..).zip(snapshot.scan(StatePrefix::Of(prefix), after.as_ref())?) {
            let (StateKey::Hold(Key::Hold(payer, digest)), StateValue::Hold(state)) = entry? else { continue };
            holds.extend(Hold::of(&state).filter(is_wanted));
            if holds.len() >= page_limit(query.limit) || read >= READ_MAX {
                return Ok(HoldPage { holds, next: Some(format!("{payer}.{digest}")) });
            }
        }
        Ok(HoldPage { holds, next: None })
    };
    api.scan(read).await.map(Json)
}

fn read_cursor(text: &str) -> Result<StateKey, Failure> {
    let key =
        text.split_once('.').and_then(|(payer, digest)| Some(Key::Hold(payer.parse().ok()?, digest.parse().ok()?)));
    key.map(StateKey::Hold)
        .ok_or_else(|| Failure::malformed("after: expected the `next` of a page").with_field("after"))
}

/// Returns a hold, or the fence in its place.
#[utoipa::path(
    get,
    path = HOLD,
    tag = "holds",
    params(HoldQuery),
    responses((status = 200, description = "The hold.", body = Hold), Problems)
)]
pub(crate) async fn get_hold(
    State(api): State<Arc<Api>>,
    Arguments(query): Arguments<HoldQuery>,
) -> Result<Json<Hold>, Failure> {
    let id = HoldId { payer: query.payer.0, payee: query.payee.0, reference: query.reference.0 };
    let read = move |api: &Api| {
        let found = match api.shared.store.state(&StateKey::Hold(id.key()))? {
            Some(StateValue::Hold(state)) => Hold::of(&state),
            _ => None,
        };
        found.ok_or_else(|| {
            Failure::not_found(format!("there is no hold {:?} from {} to {}", id.reference, id.payer, id.payee))
        })
    };
    api.long_read(read).await.map(Json)
}
