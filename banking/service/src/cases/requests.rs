//! Requests to the bank, in the bank store.
//!
//! - a request is stored before it is acknowledged. Its status is the ledger's, of which the store keeps a copy;
//! - an approved request stays with the customer's record. Any other is deleted at `kept_until`;
//! - account holders' requests, sign-ups and recoveries each have their own limit, so a flood of one blocks no other.

use super::all_pages;
use super::entry::{Document, Entry, FORMAT};
use super::status::{self, Progress};
use crate::Service;
use crate::failure::Failure;
use crate::state::ledger_view::LedgerView;
use std::fs::{self, File};
use std::io::ErrorKind;
use std::path::Path;
use syndic_api_schema::bank::{BankRequest, BankRequestContent, BankRequestKind, BankRequestStatus};
use syndic_api_schema::problem::ProblemKind;
use syndic_bank_store::{Error, PAGE_LENGTH, Request, RequestState, Session, Store};
use syndic_node_core::process::clock;
use syndic_types::families::staff::OFFICER_PREFIX;
use syndic_types::instruction::Actor;

/// The directory in which release 0.3.0 kept a file for each request.
pub const FILES: &str = "bank-requests";
const DEFERRED_KEPT: u64 = 30 * syndic_types::calendar::DAY;

#[derive(Clone, Copy)]
struct Bounds {
    /// The open requests of one key or account.
    open_per_sender: u64,
    /// The open requests from account holders, and as many sign-ups and as many recoveries.
    open: u64,
    /// The requests that were not approved. The oldest closed one makes room for a new one.
    kept: u64,
}

const BOUNDS: Bounds = Bounds { open_per_sender: 5, open: 5_000, kept: 20_000 };

/// The stored request with a reference of either form.
pub fn named(session: &Session, reference: &str) -> Result<Option<Request>, Error> {
    session.request(&reference.replacen(OFFICER_PREFIX, "request-", 1))
}

pub fn is_approved_pay_out(row: &Request) -> bool {
    row.state == RequestState::Kept && Entry::of(row).is_ok_and(|entry| entry.content.kind == BankRequestKind::PayOut)
}

/// Stores a new request, or says which limit on open requests it would exceed.
pub(super) fn add(service: &Service, row: &Request) -> Result<Result<(), Failure>, Error> {
    add_within(&service.bank_store, row, BOUNDS, clock::now().get())
}

fn add_within(store: &Store, row: &Request, bounds: Bounds, now: u64) -> Result<Result<(), Failure>, Error> {
    store.write(|session| {
        let [of_sender, of_class, all] = session.count_like(row, now)?;
        Ok(if session.request(&row.reference)?.is_some() {
            Ok(())
        } else if of_sender >= bounds.open_per_sender {
            let detail = format!("key: this key or account already has {} open requests", bounds.open_per_sender);
            Err(Failure::malformed(detail).with_field("key").with_hint("wait until the bank has decided one"))
        } else if of_class >= bounds.open || (all >= bounds.kept && !session.evict_request(now)?) {
            Err(Failure::new(ProblemKind::TryLater, "the bank has too many open requests")
                .with_hint("nothing was stored; try again later, or contact the bank"))
        } else {
            let account = if row.account.is_empty() { "a new customer" } else { &row.account };
            session.note_change(format!("request {} ({}) of {account}", row.reference, row.class));
            Ok(session.put_request(row)?)
        })
    })
}

/// A request as the API shows it; none if it was decided by a transaction that this node lacks.
pub fn describe(
    service: &Service,
    view: &LedgerView<'_>,
    row: &Request,
    is_for_staff: bool,
) -> Result<Option<BankRequest>, Failure> {
    let entry = Entry::of(row)?;
    let request = match status::progress(service, view, &entry)? {
        // An approval request that claims no key can still execute after a decline.
        Progress::Approved(other)
            if row.state == RequestState::Declined && !row.outcome.contains(&other.to_string()) =>
        {
            status::describe(service, view, &entry, Progress::Approved(other))?
        }
        _ if !row.outcome.is_empty() => serde_json::from_str(&row.outcome).map_err(Error::from)?,
        Progress::Undecided if row.state != RequestState::Undecided => None,
        progress => status::describe(service, view, &entry, progress)?,
    };
    let BankRequestContent { name, contact, note, .. } = entry.content;
    Ok(request.map(|request| if is_for_staff { BankRequest { name, contact, note, ..request } } else { request }))
}

/// Copies a request's decision to the store, and records the customer of an approved sign-up. `seen` is the decision that a
/// block shows, for a request that the state has forgotten.
pub(crate) fn conclude(
    service: &Service,
    view: &LedgerView<'_>,
    row: Request,
    seen: Option<(Actor, &str, Progress)>,
) -> Result<(), Failure> {
    let entry = Entry::of(&row)?;
    let seen = seen
        .filter(|(owner, key, _)| *owner == status::decider(&entry) && *key == entry.reference())
        .map_or(Progress::Undecided, |(.., seen)| seen);
    let Some(progress) = [status::progress(service, view, &entry)?, seen].into_iter().find(Progress::is_decided) else {
        return Ok(());
    };
    let outcome = status::describe(service, view, &entry, progress)?;
    if outcome.as_ref().is_some_and(|request| request.status == BankRequestStatus::AwaitingApproval) {
        // Its capture is deferred, perhaps for longer than the request would be kept.
        return Ok(service
            .bank_store
            .write(|session| session.keep_request(&row.reference, clock::now().get() + DEFERRED_KEPT))?);
    }
    let is_declined = outcome.as_ref().is_some_and(|request| request.status == BankRequestStatus::Declined);
    let opened = match &outcome {
        Some(request) => (!is_declined).then_some(request.account.0),
        None => status::account_with_key(view, &entry)?,
    };
    let row = Request {
        account: opened.map_or(row.account, |account| account.to_string()),
        state: if is_declined { RequestState::Declined } else { RequestState::Kept },
        outcome: outcome.as_ref().map(serde_json::to_string).transpose().map_err(Error::from)?.unwrap_or_default(),
        ..row
    };
    let content = &entry.content;
    let holder = opened.filter(|_| matches!(content.kind, BankRequestKind::Account | BankRequestKind::Shop));
    Ok(service.bank_store.write(|session| {
        session.put_request(&row)?;
        session.change_customers(holder.map(|account| account.to_string()).as_slice(), &|_, customer| {
            // A later sign-up with the account's key, which may be stolen, does not replace the holder.
            if customer.changed.is_none() && customer.since.is_none_or(|since| entry.received < since) {
                customer.names = content.name.iter().chain(&content.shop_name).cloned().collect();
                customer.contact = content.contact.clone();
                customer.since = Some(entry.received);
            }
        })
    })?)
}

/// Concludes every request that the state shows as decided.
pub fn conclude_all(service: &Service) -> Result<(), Failure> {
    let undecided = service.bank_store.read(|session| all_pages(|after| session.requests(None, Some(0), after)))?;
    let view = LedgerView::of(service)?;
    undecided.into_iter().try_for_each(|row| conclude(service, &view, row, None))
}

/// Copies or moves the request files of release 0.3.0 from a data directory or a backup into a store. Returns their number.
///
/// # Errors
/// A disk or the store fails. It can be repeated.
pub fn import_files(store: &Store, data: &Path, is_move: bool) -> Result<usize, Error> {
    let directory = data.join(FILES);
    let opened =
        File::open(&directory).and_then(|lock| lock.lock().and(fs::read_dir(&directory)).map(|files| (lock, files)));
    let (_lock, files) = match opened {
        Err(error) if error.kind() == ErrorKind::NotFound => return Ok(0),
        opened => opened?,
    };
    let mut rows = Vec::new();
    let mut paths = Vec::new();
    for file in files {
        let path = file?.path();
        match serde_json::from_slice(&fs::read(&path)?) {
            // A crash interrupted its writing, so it was never acknowledged.
            _ if path.extension().is_some_and(|extension| extension == "new") => {}
            Ok(Document { format: FORMAT, request, signed }) => rows.push(request.into_row(signed)?),
            _ => continue,
        }
        paths.push(path);
    }
    for some in rows.chunks(PAGE_LENGTH) {
        store.write(|session| {
            session.note_change(format!("{} requests from the files of release 0.3.0", some.len()));
            some.iter().try_for_each(|row| session.put_request(row))
        })?;
    }
    if is_move {
        paths.iter().try_for_each(fs::remove_file)?;
        if fs::remove_dir(&directory).is_err() {
            let aside = data.join(format!("{FILES}-unreadable-{}", clock::now().get()));
            fs::rename(&directory, &aside)?;
            tracing::warn!(
                "the files in {} are not valid requests to the bank: look at them, and delete them",
                aside.display()
            );
        }
    }
    Ok(rows.len())
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::{Value, json};
    use syndic_node_core::testing::{account, key};

    /// The file of a request that arrives at the time `number`.
    fn file(kind: &str, number: u8, seed: u8, holder: Option<u64>) -> Value {
        let account = holder.map(|holder| account(holder).to_string());
        json!({"format": 1, "signed": {"content": "", "key": "", "signature": ""}, "request": {
            "id": hex::encode([number; 32]), "key": key(seed).public().to_string(), "is_for_cash_account": false,
            "content": {"kind": kind, "bank": "AA", "created": "0", "nonce": "", "account": account},
            "received": number.to_string(), "expires": "100", "kept_until": "200"}})
    }

    fn rows(store: &Store) -> Vec<Request> {
        store.read(|session| session.requests(None, None, None)).unwrap().0
    }

    fn received(store: &Store) -> Vec<u64> {
        rows(store).iter().map(|row| Entry::of(row).unwrap().received.0).collect()
    }

    #[test]
    fn a_flood_fills_only_the_places_of_its_own_class_and_decisions_make_room() {
        let data = tempfile::tempdir().unwrap();
        let store = Store::new(None, data.path(), "AA");
        let add = |kind, number, seed, holder| {
            let Document { request, signed, .. } = serde_json::from_value(file(kind, number, seed, holder)).unwrap();
            let bounds = Bounds { open_per_sender: 2, open: 3, kept: 8 };
            add_within(&store, &request.into_row(signed).unwrap(), bounds, 50)
                .unwrap()
                .map_or_else(|failure| failure.0.status, |()| 200)
        };
        let new_keys = [(1, 1), (2, 1), (2, 1), (3, 1), (4, 2), (5, 3)];
        assert_eq!(new_keys.map(|(number, seed)| add("shop", number, seed, None)), [200, 200, 200, 400, 200, 429]);
        assert_eq!([6, 7, 8, 9].map(|number| add("recovery", number, number, Some(1))), [200, 200, 200, 429]);
        assert_eq!([10, 11, 12].map(|number| add("shop", number, number, Some(1))), [200, 200, 400]);
        let declined = Request { state: RequestState::Declined, ..rows(&store).pop().unwrap() };
        store.write(|session| session.put_request(&declined)).unwrap();
        assert_eq!(add("shop", 13, 3, None), 200);
        assert_eq!(received(&store), [13, 11, 10, 8, 7, 6, 4, 2]);
    }

    #[test]
    fn the_files_of_the_earlier_release_move_once_and_a_damaged_one_is_set_aside() {
        let data = tempfile::tempdir().unwrap();
        let store = Store::new(None, data.path(), "AA");
        let directory = data.path().join(FILES);
        fs::create_dir(&directory).unwrap();
        for (name, number) in [("a.json", 1), ("b.json", 2), ("interrupted.new", 3)] {
            fs::write(directory.join(name), file("shop", number, 1, None).to_string()).unwrap();
        }
        fs::write(directory.join("damaged.json"), "{").unwrap();
        assert_eq!([false, true, true].map(|is_move| import_files(&store, data.path(), is_move).unwrap()), [2, 2, 0]);
        assert_eq!(received(&store), [2, 1]);
        assert!(fs::read_dir(data.path()).unwrap().any(|entry| entry.unwrap().path().join("damaged.json").exists()));
    }
}
