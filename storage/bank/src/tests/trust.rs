//! A database that is restored, emptied or copied. Each schema stands for a database.

use super::OWNER;
use super::rig::Database;
use crate::{Missing, Store};

fn record(store: &Store, what: &str) -> Result<(), crate::Error> {
    store.write(|session| {
        session.note_change(what.to_owned());
        session.set(what, "recorded")
    })
}

/// Runs SQL as an administrator would, without the store's checks.
fn administer(store: &Store, sql: &str) {
    store.begin_unchecked().unwrap().script(&format!("{sql}; COMMIT")).unwrap();
}

fn tell(from: &Store, to: &Store) {
    to.hear(from.claim(from.doubt().is_ok_and(|doubt| doubt.is_none())).unwrap().into_iter().collect()).unwrap();
}

#[track_caller]
fn check_refuses(store: &Store, expected: &str) {
    let error = store.probe().unwrap_err().0;
    assert!(error.contains(expected), "{error}");
}

fn listed(missing: Option<Missing>) -> (u64, Vec<String>) {
    let Missing { count, own, .. } = missing.unwrap();
    (count, own.iter().map(|line| line.rsplit(' ').next().unwrap().to_owned()).collect())
}

pub(super) fn check(database: &Database) {
    let machine = |name: &str, schema| database.store_of_machine(name, schema, "require-tls.crt", OWNER);
    let restore = "DELETE FROM settings; INSERT INTO settings SELECT * FROM dump";
    let (first, second) = (machine("first", 100), machine("second", 100));
    record(&first, "kept").unwrap();
    administer(&first, "CREATE TABLE dump AS SELECT * FROM settings");

    // Lost health writes are no rollback, and a restore that is under way is left alone.
    first.probe().unwrap();
    administer(&first, &format!("{restore}; ALTER TABLE revocations DROP CONSTRAINT revocations_pkey"));
    check_refuses(&first, "until the restore has ended");
    administer(&first, "ALTER TABLE revocations ADD PRIMARY KEY (proof, time)");
    first.probe().unwrap();
    assert_eq!(first.accept(false).unwrap(), None);

    // An older copy is noticed after a restart, and by a new machine that hears of it. One acceptance serves all.
    record(&first, "one").and_then(|()| record(&second, "two")).unwrap();
    assert_eq!(first.doubt().unwrap(), None);
    administer(&first, &format!("CREATE TABLE newer AS SELECT * FROM settings; {restore}"));
    let (first, new) = (machine("first", 100), machine("new", 100));
    check_refuses(&first, "lacks 2 of the bank's changes");
    assert_eq!(first.read(|session| session.setting("kept")).unwrap(), "recorded");
    tell(&first, &new);
    check_refuses(&new, "older copy");
    assert_eq!(listed(first.accept(true).unwrap()), (2, vec!["one".to_owned()]));
    check_refuses(&second, "older copy");
    first.accept(false).unwrap();
    [&first, &second, &new].into_iter().for_each(|store| record(store, "after").unwrap());
    assert!(std::fs::read_to_string(second.missing_list().unwrap()).unwrap().ends_with("two\n"));

    // The newer dump turns up after all. It lacks the changes since the acceptance, although it has as many.
    administer(&first, "DELETE FROM settings; INSERT INTO settings SELECT * FROM newer");
    check_refuses(&second, "from before an operator accepted");
    assert_eq!(listed(new.accept(false).unwrap()), (3, vec!["after".to_owned()]));
    record(&first, "after").unwrap();

    // A machine that was given an empty database cannot take the bank off a store that works.
    let misled = machine("new", 102);
    let now = syndic_types::numbers::Timestamp::new(crate::memory::now());
    machine("new", 100).save_claims(true, now);
    assert!(misled.accept(true).unwrap_err().0.contains("is using a database"), "its own node uses the right one");
    tell(&first, &misled);
    misled.save_claims(false, now);
    assert!(misled.accept(false).unwrap_err().0.contains("another machine of the bank is using"));

    // A machine with a database of its own stops both, until it has the right one.
    let stray = machine("stray", 101);
    record(&stray, "astray").unwrap();
    tell(&stray, &first);
    check_refuses(&first, "in another database");
    let stray = machine("stray", 100);
    check_refuses(&stray, "is not the store");
    tell(&stray, &first);
    first.probe().unwrap();
    assert_eq!(listed(stray.accept(false).unwrap()), (1, vec!["astray".to_owned()]));
    [&first, &stray].into_iter().for_each(|store| record(store, "joined").unwrap());

    // An empty database stays empty until it is accepted.
    administer(&first, "DROP SCHEMA bank_100 CASCADE");
    let (first, second) = (machine("first", 100), machine("second", 100));
    check_refuses(&first, "the database is empty");
    assert!(first.is_empty(&first.begin_unchecked().unwrap()).unwrap());
    assert_eq!(listed(first.accept(false).unwrap()).1, ["kept", "one", "after", "joined"]);
    record(&second, "again").unwrap();

    // A store of release 0.4.0 gets its identity without a step, and a dump from before that is noticed.
    let upgraded = machine("upgraded", 100);
    for is_first in [true, false] {
        administer(&upgraded, "DELETE FROM settings WHERE name = 'position'");
        assert_eq!(record(&upgraded, "upgrade").is_ok(), is_first);
    }
}
