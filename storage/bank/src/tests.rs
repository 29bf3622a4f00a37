//! One suite for both databases.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that cannot use its store has failed")]

mod rig;
mod trust;

use crate::session::{Row, place, values};
use crate::*;
use rig::Database;
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use syndic_api_schema::bank_records::{BankCase, TillRecord, TillRecordsQuery};
use syndic_types::account::AccountId;

const OWNER: &str = "AB";
const SUITE: [fn(&Store); 7] = [
    names_are_found,
    a_file_replaces_only_its_own_names,
    cases_end_once,
    requests_are_kept,
    tills_keep_versions,
    merging_keeps_erasures,
    writers_take_turns,
];

#[test]
fn the_suite_passes_on_sqlite() {
    for check in SUITE {
        check(&Store::new(None, tempfile::tempdir().unwrap().path(), OWNER));
    }
}

#[test]
fn the_suite_passes_on_postgresql_with_tls_and_survives_its_crash() {
    let database = Database::start();
    for (index, check) in SUITE.iter().enumerate() {
        check(&database.store(index, "require-tls.crt", OWNER));
    }
    trust::check(&database);
    let store = database.store(0, "require-tls.crt", OWNER);
    let probe = |store: &Store| store.read(|session| session.setting("probe"));
    store.write(|session| session.set("probe", "kept")).unwrap();
    assert_eq!(
        store.read(|session| session.count("pg_stat_ssl WHERE ssl AND pid = pg_backend_pid()", values![])).unwrap(),
        1
    );
    assert!(probe(&database.store(0, "other.crt", OWNER)).unwrap_err().0.contains("certificate"));
    assert!(probe(&database.store(0, "require-tls.crt", "CD")).unwrap_err().0.contains("belongs to AB"));
    database.service("postgres-kill");
    assert!(probe(&database.store(0, "require-tls.crt", OWNER)).is_err());
    database.service("postgres-start");
    assert_eq!(probe(&store).unwrap(), "kept");
}

fn is_in_files(directory: &std::path::Path, name: &str) -> bool {
    let files = std::fs::read_dir(directory.join(DIRECTORY)).unwrap();
    let bytes = Vec::from_iter(files.flat_map(|file| std::fs::read(file.unwrap().path()).unwrap()));
    bytes.windows(name.len()).any(|text| text == name.as_bytes())
}

#[test]
fn an_erasure_beside_a_reader_fails_and_is_finished_after_it() {
    let data = tempfile::tempdir().unwrap();
    let store = Store::new(None, data.path(), OWNER);
    name(&store, 1, "zyzzyva");
    let erase_beside = |reader: &Session| {
        reader.script("BEGIN")?;
        reader.setting("version")?;
        store.write(|session| session.erase(&account(1), 5))?;
        assert!(store.purge().unwrap_err().0.contains("another reader"));
        store.probe()?;
        reader.script("COMMIT")
    };
    Store::found_in(data.path()).unwrap().read(erase_beside).unwrap();
    assert!(is_in_files(data.path(), "zyzzyva"));
    store.probe().unwrap();
    assert!(!is_in_files(data.path(), "zyzzyva"));
}

#[test]
fn erased_names_leave_the_files_and_a_copy_is_whole() {
    let [data, backup] = [(); 2].map(|()| tempfile::tempdir().unwrap());
    let store = Store::new(None, data.path(), OWNER);
    name(&store, 1, "zyzzyva");
    Store::found_in(data.path()).unwrap().copy_to(backup.path()).unwrap();
    store.write(|session| session.erase(&account(1), 5)).unwrap();
    store.purge().unwrap();
    assert_eq!([&data, &backup].map(|directory| is_in_files(directory.path(), "zyzzyva")), [false, true]);
    let copy = Store::found_in(backup.path()).unwrap();
    copy.verify().unwrap();
    let tables =
        copy.read(|session| session.all("SELECT name FROM sqlite_schema WHERE type = 'table'", values![], Row::text));
    let unmerged = tables.unwrap().into_iter().filter(|name| !merge::TABLES.contains(&name.as_str()));
    assert!(unmerged.eq(["settings", "name_terms"]));
}

fn account(number: u64) -> String {
    AccountId { institution: "AB".parse().unwrap(), number: number.into() }.to_string()
}

fn name(store: &Store, number: u64, name: &str) {
    store
        .write(|session| session.change_customers(&[account(number)], &|_, own| own.names = vec![name.to_owned()]))
        .unwrap();
}

fn search(store: &Store, name: &str) -> Vec<u64> {
    let (mut found, mut after) = (Vec::new(), Some(String::new()));
    while after.is_some() {
        let page = store.read(|session| session.search(name, after.as_deref())).unwrap();
        found.extend(page.0.iter().map(|own| own.account.0.to_string()[5..].parse::<u64>().unwrap()));
        after = page.1;
    }
    found.sort_unstable();
    found
}

fn names_are_found(store: &Store) {
    let names = [
        "Dr. Anna Maria Müller",
        "Anna Mueller-Roth",
        "张小明",
        "O'Brien'); DROP TABLE customers; --",
        "Νίκος",
        "김민수",
    ];
    (1..).zip(names).for_each(|(number, text)| name(store, number, text));
    let expected: [(&str, &[u64]); 16] = [
        ("anna", &[1, 2]),
        ("MÜLLER, An", &[1, 2]),
        ("mü", &[1, 2]),
        ("muller", &[1]),
        ("anna müller r", &[2]),
        ("maria roth", &[]),
        ("小明", &[3]),
        ("张 小明", &[3]),
        ("obrien", &[4]),
        ("ΝΙΚΟΣ", &[5]),
        ("민수", &[6]),
        ("%", &[]),
        ("a\0", &[]),
        ("dr", &[1, 4]),
        ("Müller Dr. Anna", &[1]),
        ("brien", &[4]),
    ];
    for (text, accounts) in expected {
        assert_eq!(search(store, text), accounts, "{text}");
    }
    name(store, 1, "Anna Weber");
    assert_eq!([search(store, "maria"), search(store, "web")], [vec![], vec![1]]);
}

fn a_file_replaces_only_its_own_names(store: &Store) {
    name(store, 1, "Anna");
    for numbers in [1..700, 600..1200] {
        let file = BTreeMap::from_iter(numbers.clone().map(|number| (account(number), vec!["Jan Jansen".to_owned()])));
        let mut after = Some(String::new());
        while let Some(last) = after {
            after = store.import_names(&file, &last).unwrap();
        }
        assert_eq!([search(store, "jan"), search(store, "anna")], [numbers.collect(), vec![1]]);
    }
}

fn debit(store: &Store, id: &str) {
    let case = json!({"id": id, "kind": "pay-out", "status": "", "is_open": true, "account": account(1), "transaction": "t",
        "opened": "1", "asset": "EUR", "amount": u64::MAX.to_string(), "reference": id, "steps": []});
    store.write(|session| session.open_case(&serde_json::from_value(case).unwrap(), 1, &format!("{id}:0"))).unwrap();
}

fn step(store: &Store, id: &str, kind: &str, height: u64, credited: u64) -> Option<BankCase> {
    let step = json!({"kind": kind, "time": height.to_string(), "by": "key", "transaction": height.to_string()});
    let credits = format!("{} EUR {credited}", account(1));
    store.write(|session| session.add_step(id, &serde_json::from_value(step).unwrap(), height, &credits)).unwrap();
    store.read(|session| session.case(id)).unwrap()
}

fn work_list(store: &Store) -> Vec<String> {
    store.read(|session| session.cases(None, true, None)).unwrap().0.into_iter().map(|case| case.id).collect()
}

fn cases_end_once(store: &Store) {
    assert_eq!(step(store, "early", "closed", 2, 0), None);
    ["early", "paid", "back"].iter().for_each(|id| debit(store, id));
    assert_eq!(work_list(store), ["back", "paid"]);
    for (id, kind, height, credited, status) in [
        ("paid", "claimed", 2, 0, "claimed"),
        ("paid", "closed", 3, 0, "paid"),
        ("paid", "return", 4, 0, "paid"),
        ("back", "return", 4, 0, "open"),
        ("back", "closed", 4, 0, "returning"),
        ("back", "returned", 5, 0, "returning"),
        ("back", "returned", 6, u64::MAX, "returned"),
    ] {
        let case = step(store, id, kind, height, credited).unwrap();
        assert_eq!(case.status, status, "{id} {kind}");
    }
    assert!(work_list(store).is_empty());
    debit(store, "parts");
    let guess = json!({"kind": "unverified", "time": "2", "by": "", "transaction": "2"});
    store.write(|session| session.add_step("parts", &serde_json::from_value(guess).unwrap(), 0, "")).unwrap();
    assert_eq!(store.read(|session| session.case("parts")).unwrap().unwrap().status, "returning");
    let rest = step(store, "parts", "returned", 2, u64::MAX - 5).unwrap();
    assert_eq!((rest.status.as_str(), rest.amount.unwrap().0, rest.steps.len()), ("open", 5, 1));
    assert_eq!(step(store, "parts:0", "returned", 3, 5).unwrap().status, "returned");
    store.write(|session| [5..9, 1..2, 4..5].into_iter().try_for_each(|heights| session.cover(heights))).unwrap();
    store.write(|session| session.rewind(6, 0)).unwrap();
    assert_eq!(work_list(store), ["back"]);
    assert_eq!(store.read(|session| session.gaps(1..12)).unwrap(), [2..4, 6..12]);

    let closed = Some(syndic_api_schema::number::Whole(8));
    store.write(|session| session.change_customers(&[account(1)], &|_, own| own.closed = closed)).unwrap();
    for (time, open) in [("7", 1), ("8", 0)] {
        let step = serde_json::from_value(json!({"kind": "returned", "time": time, "by": ""})).unwrap();
        store.write(|session| session.add_step("back", &step, 7, &format!("{} EUR {}", account(2), u64::MAX))).unwrap();
        assert_eq!(work_list(store).len(), open, "another account counts only after the closing");
    }
}

fn request(store: &Store, reference: &str, number: u64, state: RequestState) -> Request {
    let (class, sender, document, outcome) = Default::default();
    let (place, reference, account) = (place(number, reference), reference.to_owned(), account(number));
    let request =
        Request { reference, place, account, class, sender, expires: 10, kept_until: 20, state, document, outcome };
    store.write(|session| session.put_request(&request)).unwrap();
    request
}

fn references(store: &Store, open_at: Option<u64>) -> Vec<String> {
    store
        .read(|session| session.requests(None, open_at, None))
        .unwrap()
        .0
        .into_iter()
        .map(|own| own.reference)
        .collect()
}

fn requests_are_kept(store: &Store) {
    request(store, "debited", 1, RequestState::Declined);
    debit(store, "debited");
    request(store, "approved", 2, RequestState::Kept);
    request(store, "approved", 2, RequestState::Undecided);
    let open = request(store, "open", 3, RequestState::Undecided);
    request(store, "declined", 4, RequestState::Declined);
    assert_eq!(store.read(|session| session.count_like(&open, 9)).unwrap(), [1, 1, 3]);
    assert_eq!([(); 2].map(|()| store.write(|session| session.evict_request(9)).unwrap()), [true, false]);
    assert_eq!([references(store, Some(9)), references(store, Some(10))], [vec!["open"], vec![]]);
    store.write(|session| session.sweep_requests(20)).unwrap();
    assert_eq!(references(store, None), ["approved", "debited"]);
}

fn sell(store: &Store, kind: &str, version: u32, body: &str) -> String {
    let record = json!({"account": account(1), "till": "t", "kind": kind, "id": "1", "version": version, "time": "7", "body": body});
    store.write(|session| session.put_till_record(&serde_json::from_value::<TillRecord>(record).unwrap())).unwrap().body
}

fn sales(store: &Store, till: Option<&str>) -> usize {
    let query: TillRecordsQuery =
        serde_json::from_value(json!({"account": account(1), "till": till, "from": "7"})).unwrap();
    store.read(|session| session.till_records(&query)).unwrap().0.len()
}

fn tills_keep_versions(store: &Store) {
    let offered =
        [("sale", 1, "a"), ("sale", 1, "b"), ("sale", 3, "c"), ("sale", 2, "d"), ("close", 1, "e"), ("close", 2, "f")];
    assert_eq!(offered.map(|(kind, version, body)| sell(store, kind, version, body)).concat(), "aaccee");
    assert_eq!([None, Some("t"), Some("other")].map(|till| sales(store, till)), [2, 2, 0]);
    store.write(|session| session.sweep_till_records(8)).unwrap();
    assert_eq!(sales(store, None), 0);
}

fn merging_keeps_erasures(store: &Store) {
    let [data, foreign] = [(); 2].map(|()| tempfile::tempdir().unwrap());
    let other = Store::new(None, data.path(), OWNER);
    for (own, number) in [(&other, 1), (&other, 2), (store, 3), (store, 4)] {
        name(own, number, "Anna");
        request(own, &number.to_string(), number, RequestState::Kept);
    }
    // A second sign-up of customer 1, which names no account.
    let first = request(store, "1", 1, RequestState::Kept);
    let second =
        Request { reference: "again".to_owned(), account: String::new(), state: RequestState::Undecided, ..first };
    [store, &other].iter().for_each(|own| own.write(|session| session.put_request(&second)).unwrap());
    sell(&other, "sale", 1, "a");
    debit(store, "paid");
    step(&other, "paid", "closed", 2, 0);
    debit(&other, "owed");
    let action = Action { time: 3, by: "key".to_owned(), ..Action::default() };
    other.write(|session| session.log(&action, &[account(2)]).and(session.name_desk("key", 2, "Desk"))).unwrap();
    other.exchange_revocations(&BTreeSet::from([("token".to_owned(), 1)])).unwrap();
    store.write(|session| session.erase(&account(1), 5)).unwrap();
    other.write(|session| session.erase(&account(3), 5)).unwrap();
    let source = Store::found_in(data.path()).unwrap();
    assert!(store.merge(&source, &mut |_| Err(Error("interrupted".to_owned()))).is_err());
    for _ in 0..2 {
        store.merge(&source, &mut |_| Ok(())).unwrap();
        assert_eq!((search(store, "anna"), sales(store, None)), (vec![2, 4], 0));
        assert_eq!([references(store, None), work_list(store)], [vec!["4", "2"], vec!["owed"]]);
        for (subject, count) in [(None, 1), (Some("key"), 1), (Some(&*account(2)), 1), (Some(&*account(4)), 0)] {
            assert_eq!(store.read(|session| session.actions(subject, None)).unwrap().0, vec![action.clone(); count]);
        }
    }
    assert_eq!(store.read(|session| session.desk("key", 3)).unwrap().unwrap(), "Desk");
    assert_eq!(store.exchange_revocations(&BTreeSet::new()).unwrap(), [("token".to_owned(), 1)]);
    assert!(
        store.merge(&Store::new(None, foreign.path(), "CD"), &mut |_| Ok(())).unwrap_err().0.contains("belongs to CD")
    );
}

fn writers_take_turns(store: &Store) {
    let append = |session: &Session| session.set("count", &(session.setting("count")? + "x"));
    std::thread::scope(|scope| {
        for _ in 0..4 {
            scope.spawn(|| (0..10).for_each(|_| store.write(append).unwrap()));
        }
    });
    assert!(store.write(|session| append(session).and(session.script("NO SQL"))).is_err());
    assert_eq!(store.read(|session| session.setting("count")).unwrap().len(), 40);
}
