//! Finding a wallet's accounts and its open reservations.

use crate::Service;
use crate::failure::{Failure, parsed};
use crate::history::account_opening::was_opened_for;
use crate::state::cursor::ScanCursor;
use crate::state::ledger_view::LedgerView;
use crate::state::pagination::{key_cursor, read_key_cursor};
use std::sync::Arc;
use syndic_api_schema::number::Whole;
use syndic_api_schema::page::PAGE_LIMIT_MAX;
use syndic_api_schema::text::AccountText;
use syndic_api_schema::wallet::{AllReservationsQuery, Reservation, ReservationPage, Wallet};
use syndic_types::account::KeySet;
use syndic_types::families::{hold, payout};
use syndic_types::gift::Receiver;
use syndic_types::state::{StateKey, StateValue};

/// Finds the accounts of a wallet's key.
pub async fn get_wallet(service: Arc<Service>, key: String) -> Result<Wallet, Failure> {
    let keys = KeySet::single(parsed("key", &key)?);
    let read = move |service: &Service| {
        let view = LedgerView::of(service)?;
        let mut accounts = Vec::new();
        for institution in service.shared.members.present().keys() {
            let account = Receiver::New { institution: *institution, keys: keys.clone() }.account();
            if matches!(view.snapshot.get(&StateKey::Account(account))?, Some(StateValue::Account(state)) if state.keys == keys)
                && was_opened_for(service, &view, account, &keys)? == Some(true)
            {
                accounts.push(AccountText(account));
            }
        }
        Ok(Wallet { accounts })
    };
    service.long_read(read).await
}

/// Approved requests and stored files reserve nothing, and have routes of their own.
const fn is_waiting_work(key: &StateKey) -> bool {
    matches!(key, StateKey::Approvals(_) | StateKey::Payout(payout::Key::File(_) | payout::Key::Stored(..)))
}

/// Lists an account's open gifts, offers, auctions, presented vouchers, holds and other reservations.
pub async fn list_reservations(service: Arc<Service>, query: AllReservationsQuery) -> Result<ReservationPage, Failure> {
    let cursor = ScanCursor::read(query.after.as_deref());
    let after = cursor.position().map(read_key_cursor).transpose()?;
    let limit = PAGE_LIMIT_MAX as usize;
    let read = move |service: &Service| {
        let (keys, next) =
            service.shared.reservations.of_account(&service.shared.store, query.account.0, after, limit)?;
        let mut reservations = Vec::new();
        let mut last = None;
        // Clients of release 0.3.0 cannot read the expiry of a deposit, and deposits have a list of their own.
        for key in keys.iter().filter(|key| !is_waiting_work(key) && !matches!(key, StateKey::Direct(_))) {
            let open = service.shared.store.state(key)?.and_then(|value| syndic_ledger::reservation(key, &value));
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
    service.long_read(read).await
}
