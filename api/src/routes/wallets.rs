//! Finding a wallet's accounts and its open reservations.

use super::openapi::Problems;
use crate::query::Api;
use crate::query::account_opening::was_opened_for;
use crate::query::cursor::ScanCursor;
use crate::query::ledger_view::LedgerView;
use crate::query::pagination::{key_cursor, read_key_cursor};
use crate::server::error::{Failure, parsed};
use crate::server::extract::{Arguments, Segment};
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::number::Whole;
use syndic_api_schema::page::PAGE_LIMIT_MAX;
use syndic_api_schema::text::AccountText;
use syndic_api_schema::wallet::{AllReservationsQuery, RESERVATIONS, Reservation, ReservationPage, WALLET, Wallet};
use syndic_types::account::KeySet;
use syndic_types::families::{hold, payout};
use syndic_types::gift::Receiver;
use syndic_types::state::{StateKey, StateValue};

/// Finds the accounts of a wallet's key.
///
/// These are the accounts that gift claims opened for this one key, so a wallet can be restored from its key alone. An
/// account whose number an institution chose is not found, nor is one that was opened for other keys.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = WALLET,
    tag = "accounts",
    params(("key" = String, Path, description = "The public key.")),
    responses((status = 200, description = "The accounts, if any.", body = Wallet), Problems)
))]
pub(crate) async fn get_wallet(State(api): State<Arc<Api>>, Segment(key): Segment) -> Result<Json<Wallet>, Failure> {
    let keys = KeySet::single(parsed("key", &key)?);
    let read = move |api: &Api| {
        let (view, mut accounts) = (LedgerView::of(api)?, Vec::new());
        for institution in api.shared.members.present().keys() {
            let account = Receiver::New { institution: *institution, keys: keys.clone() }.account();
            if matches!(view.snapshot.get(&StateKey::Account(account))?, Some(StateValue::Account(state)) if state.keys == keys)
                && was_opened_for(api, &view, account, &keys)? == Some(true)
            {
                accounts.push(AccountText(account));
            }
        }
        Ok(Wallet { accounts })
    };
    api.long_read(read).await.map(Json)
}

/// Approved requests and stored files reserve nothing, and have routes of their own.
const fn is_waiting_work(key: &StateKey) -> bool {
    matches!(key, StateKey::Approvals(_) | StateKey::Payout(payout::Key::File(_) | payout::Key::Stored(..)))
}

/// Lists an account's open gifts, offers, auctions, presented vouchers, holds and other reservations.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = RESERVATIONS,
    tag = "accounts",
    params(AllReservationsQuery),
    responses((status = 200, description = "A page of reservations.", body = ReservationPage), Problems)
))]
pub(crate) async fn list_reservations(
    State(api): State<Arc<Api>>,
    Arguments(query): Arguments<AllReservationsQuery>,
) -> Result<Json<ReservationPage>, Failure> {
    let cursor = ScanCursor::read(query.after.as_deref());
    let (after, limit) = (cursor.position().map(read_key_cursor).transpose()?, PAGE_LIMIT_MAX as usize);
    let read = move |api: &Api| {
        let (keys, next) = api.shared.reservations.of_account(&api.shared.store, query.account.0, after, limit)?;
        let (mut reservations, mut last) = (Vec::new(), None);
        // Clients of release 0.3.0 cannot read the expiry of a deposit, and deposits have a list of their own.
        for key in keys.iter().filter(|key| !is_waiting_work(key) && !matches!(key, StateKey::Direct(_))) {
            let open = api.shared.store.state(key)?.and_then(|value| syndic_ledger::reservation(key, &value));
            // Clients of release 0.2.0 cannot read the instructions of protocol 4. A deferred capture repeats its hold.
            // A gift card would pass for a gift that can be taken back.
            let is_optional = matches!(key, StateKey::Hold(hold::Key::Deferred(..)) | StateKey::Card(_));
            let open = open.filter(|open| query.all == Some(true) || (open.release.since() < 4 && !is_optional));
            last = open.is_some().then_some(key).or(last);
            reservations.extend(open.map(|open| Reservation {
                until: Whole(open.until.get()),
                release: (&open.release).into(),
                name: open.name,
            }));
        }
        Ok(ReservationPage { reservations, next: cursor.next(last.map(key_cursor), next.as_ref().map(key_cursor))? })
    };
    api.long_read(read).await.map(Json)
}
