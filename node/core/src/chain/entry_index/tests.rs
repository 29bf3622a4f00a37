use super::table::RETIRED_FOR;
use super::*;
use crate::testing::{config, found};
use syndic_storage::ChainStore;

fn account(code: &str, number: u64) -> AccountId {
    AccountId { institution: code.parse().unwrap(), number: number.into() }
}

fn opened(account: AccountId) -> (StateKey, Terms) {
    (StateKey::Account(account), vec![(account, Term::LiveUntil(Timestamp::MAX))])
}

fn store(directory: &std::path::Path) -> ChainStore {
    found(directory);
    let genesis = crate::keys::identity::read_genesis(&config(directory)).unwrap();
    ChainStore::open(directory, &genesis).unwrap().0
}

#[test]
fn pages_give_every_account_once_and_in_order() {
    let directory = tempfile::tempdir().unwrap();
    let (store, index) = (store(directory.path()), EntryIndex::of_accounts());
    let snapshot = store.snapshot().unwrap();
    let mut all = index.accounts(&snapshot, Bound::Unbounded, usize::MAX, Some).unwrap();
    let numbers = [0, 9, 10, 250, 251, 300, 512, 70_000, u64::MAX];
    let new = ["QQ", "QQA", "QR"].iter().flat_map(|code| numbers.map(|number| account(code, number)));
    index.enqueue(Height::new(1), new.clone().rev().map(opened).collect());
    all.extend(new);
    all.sort_unstable();
    for limit in [1, 4, 100] {
        let mut seen: Vec<AccountId> = Vec::new();
        while seen.len() < all.len() {
            let start = seen.last().map_or(Bound::Unbounded, |last| Bound::Excluded(*last));
            let page = index.accounts(&snapshot, start, limit, Some).unwrap();
            assert_eq!(page.len(), limit.min(all.len() - seen.len()));
            seen.extend(page);
        }
        assert_eq!(seen, all);
    }
}

#[tokio::test(start_paused = true)]
async fn a_removed_entry_serves_older_snapshots_for_a_while_and_a_gap_stops_the_table() {
    let directory = tempfile::tempdir().unwrap();
    let (store, index) = (store(directory.path()), EntryIndex::of_accounts());
    index.accounts(&store.snapshot().unwrap(), Bound::Unbounded, 1, Some).unwrap();
    let [gone, back] = [1, 2].map(|number| account("QQ", number));
    let block = |height: u64, changes| {
        index.enqueue(Height::new(height), changes);
        assert!(index.is_behind());
        index.catch_up();
    };
    let is_listed = |account, height: u64| {
        let live = Term::LiveUntil(Timestamp::ZERO)..=Term::LiveUntil(Timestamp::MAX);
        let found = lock(&index.table).as_ref().unwrap().entries(account, &live, Height::new(height)).unwrap();
        found == [StateKey::Account(account)]
    };
    block(1, vec![opened(gone), opened(back)]);
    block(2, [gone, back].map(|account| (StateKey::Account(account), Terms::new())).into());
    block(3, vec![opened(back)]);
    assert_eq!([is_listed(gone, 1), is_listed(gone, 2), is_listed(back, 3)], [true, false, true]);
    tokio::time::advance(RETIRED_FOR * 2).await;
    block(4, Vec::new());
    assert_eq!([is_listed(gone, 1), is_listed(back, 4)], [false, true]);
    assert_eq!(lock(&index.table).as_ref().unwrap().oldest, Height::new(2));
    block(6, Vec::new());
    assert_eq!(lock(&index.table).as_ref().unwrap().newest, Height::new(4));
    assert!(!index.is_behind());
    assert_eq!(lock(&index.queue).blocks.len(), 1, "the next table needs block 6");
}

#[test]
fn an_index_that_nobody_reads_queues_little() {
    let index = EntryIndex::of_accounts();
    (1..3 * QUEUED_UNUSED_MAX as u64).for_each(|height| index.enqueue(Height::new(height), Vec::new()));
    assert!(!index.is_behind());
    assert_eq!(lock(&index.queue).blocks.len(), QUEUED_UNUSED_MAX);
}
