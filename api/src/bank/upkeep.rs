//! The bank store's background work: migration, following the chain, retention, its health, and sharing credentials.

use super::{machines, notes, retention};
use crate::access::shared_credentials;
use crate::context::Api;
use std::path::Path;
use std::sync::Weak;
use std::time::Duration;
use syndic_bank_store::{DIRECTORY, Error, Store};
use syndic_node_core::context::freshness::Stale;
use syndic_node_core::process::clock;
use syndic_node_core::process::host;
use syndic_service::cases::follow::{self, Coverage};
use syndic_service::cases::requests::{self, FILES};
use syndic_service::failure::Failure;

const INTERVAL: Duration = Duration::from_secs(1);
/// How often all undecided requests are compared with the state, and old records are deleted, in milliseconds.
const REVIEW_INTERVAL: u64 = 60_000;
/// A store that works is probed with a write in every so many rounds.
const ROUNDS_PER_PROBE: u32 = 5;
/// The setting that has the digest of the `customer_names` that were imported last.
const NAMES: &str = "names";
const IMPORTING: &str = "importing";

/// Does the work for as long as the API exists. Revocations have their own loop, so that no import delays them.
pub(crate) async fn run(api: Weak<Api>) {
    let mut reviewed = 0;
    // The conversion of an error logs it.
    let upkeep = move |api: &Api| drop(keep_up(api, &mut reviewed));
    let mut good_rounds = 0u32;
    let revocations = move |api: &Api| {
        let store = &api.bank_store;
        let mut result = check_in(api, good_rounds.is_multiple_of(ROUNDS_PER_PROBE));
        good_rounds = if result.is_ok() { good_rounds.wrapping_add(1) } else { 0 };
        if result.is_err() {
            store.disconnect();
        }
        if store.is_shared() {
            store.save_claims(result.is_ok(), clock::now());
            let told = notes::tell(api, result.is_ok());
            result = result.and(told);
        }
        api.access.bank_store.note_fault(result.as_ref().err());
    };
    tokio::join!(repeat(&api, upkeep), repeat(&api, revocations));
}

/// Compares the store with what the bank's machines know of it, and exchanges revocations and settings through it.
fn check_in(api: &Api, should_probe: bool) -> Result<(), Error> {
    let (store, revocations) = (&api.bank_store, &api.access.revocations);
    let vouched = store.is_shared().then(|| notes::listen(api)).transpose()?;
    revocations.exchange(store)?;
    if let Some(doubt) = store.doubt()? {
        return Err(Error(doubt));
    }
    if let Some(vouched) = vouched {
        retention::announce(api)?;
        machines::announce(api)?;
        shared_credentials::copy(store, &api.shared.data, &vouched, revocations)?;
    }
    // A node whose disk is full writes nothing to it, and reports that by itself.
    if should_probe && (store.is_shared() || !api.shared.board.is_resting()) { store.probe() } else { Ok(()) }
}

async fn repeat(api: &Weak<Api>, mut work: impl FnMut(&Api) + Send + 'static) {
    while let Some(api) = api.upgrade().filter(|api| !*api.shared.stopping.borrow()) {
        if is_in_use(&api) {
            let step = host::blocking(move || {
                work(&api);
                work
            });
            let Ok(returned) = step.await else { return };
            work = returned;
        } else {
            drop(api);
        }
        tokio::time::sleep(INTERVAL).await;
    }
}

/// A node whose bank has no records creates no store.
fn is_in_use(api: &Api) -> bool {
    api.bank_store.is_shared()
        || [DIRECTORY, FILES].iter().any(|name| api.shared.data.join(name).exists())
        || api.access.revocations.exist()
        || api.access.names.records().is_some()
        || matches!(follow::staffed_since(api), Ok(Some(_)))
}

fn unless_stopping(api: &Api) -> Result<(), Error> {
    if *api.shared.stopping.borrow() { Err(Error("the node is stopping".to_owned())) } else { Ok(()) }
}

fn keep_up(api: &Api, reviewed: &mut u64) -> Result<(), Failure> {
    let (store, data, now) = (&api.bank_store, &api.shared.data, clock::now().get());
    if api.shared.board.is_resting() {
        return Ok(());
    }
    requests::import_files(store, data, true)?;
    let moved = move_embedded(store, data, &mut |_| unless_stopping(api))?;
    if moved > 0 {
        tracing::info!("moved {moved} records from the embedded bank store to PostgreSQL");
    }
    import_names(api)?;
    let is_due = now.saturating_sub(*reviewed) >= REVIEW_INTERVAL;
    if Stale::of(&api.shared).is_some() || !(is_due || follow::staffed_since(api)?.is_some()) {
        return Ok(());
    }
    follow::check_chain(api, now)?;
    let coverage = follow::catch_up(api)?;
    if is_due && coverage != Coverage::Reading {
        if matches!(coverage, Coverage::Lacking(_)) {
            follow::bridge_gap(api)?;
        }
        requests::conclude_all(api)?;
        // By the chain's time, so that one machine's wrong clock deletes nothing.
        let time = api.shared.store.head().timestamp.get().min(now);
        let age = api.deletes_after()?;
        store.write(|session| {
            session.sweep_requests(time)?;
            age.map_or(Ok(()), |age| session.sweep_till_records(time.saturating_sub(age)))
        })?;
        *reviewed = now;
    }
    Ok(())
}

/// Merges a data directory's embedded store into PostgreSQL, and deletes it. Returns the number of records.
///
/// # Errors
/// A disk or the database fails, or `progress` does. It can be repeated.
pub fn move_embedded(
    store: &Store,
    data: &Path,
    progress: &mut dyn FnMut(usize) -> Result<(), Error>,
) -> Result<usize, Error> {
    let Some(embedded) = Store::found_in(data).filter(|_| store.is_shared()) else { return Ok(0) };
    let count = store.merge(&embedded, progress)?;
    drop(embedded);
    std::fs::remove_dir_all(data.join(DIRECTORY))?;
    Ok(count)
}

/// Makes the names of the `customer_names` file searchable, after each start, reload and restore.
fn import_names(api: &Api) -> Result<(), Error> {
    let (store, names) = (&api.bank_store, &api.access.names);
    let load = names.unimported();
    let records = names.records();
    let digest = records.as_ref().map_or("", |records| records.digest());
    // A restored database lacks the mark. Comparing the digests would make two machines with different files take turns.
    let mark = format!("{NAMES} {digest}");
    if load.is_none() && (records.is_none() || !store.read(|session| session.setting(&mark))?.is_empty()) {
        return Ok(());
    }
    // Names in a shared store may be from another machine's file.
    if (records.is_some() || !store.is_shared()) && store.read(|session| session.setting(NAMES))? != digest {
        let file = records.as_ref().map(|records| records.by_account()).unwrap_or_default();
        store.write(|session| session.set(NAMES, IMPORTING))?;
        let mut after = Some(String::new());
        while let Some(last) = after {
            unless_stopping(api)?;
            after = store.import_names(&file, &last)?;
        }
        store.write(|session| session.set(NAMES, digest).and_then(|()| session.set(&mark, "imported")))?;
    }
    load.into_iter().for_each(|load| names.note_imported(load));
    Ok(())
}

/// Whether a search may miss names of a `customer_names` file.
pub(crate) fn is_importing(api: &Api) -> Result<bool, Error> {
    let names = &api.access.names;
    Ok((names.records().is_some() && names.unimported().is_some())
        || api.bank_store.read(|session| session.setting(NAMES))? == IMPORTING)
}
