//! What keeps every table of every store in shape for years: few files, enough levels, and no rewriting by age.

use crate::backups::pay;
use crate::fixture::*;
use std::collections::BTreeMap;
use std::path::Path;
use syndic_consensus::agreement::Promise;
use syndic_storage::{BatchStore, JournalRecord, SearchIndex, VoteJournal};
use syndic_types::numbers::Height;
use syndic_types::vote::Subject;

const STORES: [&str; 4] = ["chain", "batches", "search", "journal"];

/// The tables of closed stores that have eight or more files below level 0, which RocksDB itself bounds.
fn scattered_tables(directory: &Path) -> Vec<String> {
    let (options, mut counts) = (rocksdb::Options::default(), BTreeMap::<String, usize>::new());
    for path in STORES.map(|store| directory.join(store)) {
        let names = rocksdb::DB::list_cf(&options, &path).unwrap();
        let files = rocksdb::DB::open_cf_for_read_only(&options, &path, names, false).unwrap().live_files().unwrap();
        for file in files.into_iter().filter(|file| file.level > 0) {
            *counts.entry(file.column_family_name).or_default() += 1;
        }
    }
    counts.into_iter().filter(|(_, files)| *files >= 8).map(|(name, _)| name).collect()
}

/// Each restart flushes every table.
#[test]
fn no_table_keeps_a_file_for_each_flush() {
    const ROUNDS: u64 = 26;
    let (directory, genesis) = (tempfile::tempdir().unwrap(), genesis(10));
    let (data, chain, set) = (directory.path(), genesis.chain(), set(&genesis));
    VoteJournal::create(data, &vote_key(0)).unwrap();
    for round in 1..=ROUNDS {
        let (store, batches) = (open(data, &genesis).0.with_runs_of(1), BatchStore::open(data, chain).unwrap());
        pay(&store, &batches, &genesis, round);
        let head = store.head();
        store.save_attested(&attested(&set, head.height, head.state_root)).unwrap();
        SearchIndex::open(data, chain).unwrap().add(head.height, head.block, vec![([0; 12], 0), ([9; 12], 0)]).unwrap();
        let (mut journal, _) = VoteJournal::open(data, chain).unwrap();
        journal
            .append(vec![JournalRecord::Promise(Promise::Vote(vote(&set, 0, round, Subject::Finalize(head.block))))])
            .unwrap();
        journal.prune(&store.sync().unwrap()).unwrap();
        store.close().and_then(|()| batches.close()).unwrap();
    }
    assert!(scattered_tables(data).contains(&"receipts".to_owned()));
    let (store, batches) = (open(data, &genesis).0, BatchStore::open(data, chain).unwrap());
    store.merge_small_files(&batches, || true).unwrap();
    for height in (1..=ROUNDS).map(Height::new) {
        assert!(batches.get(&store.block(height).unwrap().unwrap().batches[0]).unwrap().is_some());
        assert!(store.receipts(height).unwrap().is_some() && store.attested(height).unwrap().is_some());
    }
    drop((store, batches));
    assert_eq!(scattered_tables(data), [""; 0]);
}

/// The numbers in a store's newest file of options, by section and name.
fn options(store: &Path) -> BTreeMap<(String, String), f64> {
    let paths = std::fs::read_dir(store).unwrap().map(|entry| entry.unwrap().path());
    let newest =
        paths.filter(|path| path.file_name().unwrap().to_string_lossy().starts_with("OPTIONS-")).max().unwrap();
    let (mut found, mut section) = (BTreeMap::new(), String::new());
    for line in std::fs::read_to_string(newest).unwrap().lines() {
        if line.starts_with('[') {
            section = line.split('"').nth(1).unwrap_or(line).to_owned();
        } else if let Some((name, value)) = line.trim().split_once('=') {
            let number = value.parse().ok().or(value.parse::<bool>().ok().map(f64::from));
            found.extend(number.map(|number| ((section.clone(), name.to_owned()), number)));
        }
    }
    found
}

#[test]
fn the_large_tables_have_room_for_years_and_are_not_rewritten_by_age() {
    let (directory, genesis) = (tempfile::tempdir().unwrap(), crate::used_keys::founded());
    let data = directory.path();
    // The first start creates a generation of used keys, and the second one opens it.
    for first in [0, 10] {
        let store = open(data, &genesis).0.with_runs_of(1);
        crate::used_keys::pay(&store, &genesis, first..first + 10, 1);
        store.close().unwrap();
        drop((store, BatchStore::open(data, genesis.chain()), SearchIndex::open(data, genesis.chain())));
        let keys = crate::used_keys::generations(data).pop().unwrap();
        for (store, table) in [("chain", "transactions"), ("chain", "histories"), ("search", "terms"), ("chain", &keys)]
        {
            let all = options(&data.join(store));
            let of = |name: &str| all[&(table.to_owned(), name.to_owned())];
            assert_eq!(["ttl", "periodic_compaction_seconds", "disable_auto_compactions"].map(of), [0.0; 3], "{table}");
            let levels =
                of("max_bytes_for_level_base") * of("max_bytes_for_level_multiplier").powf(of("num_levels") - 2.0);
            assert!(levels >= 1e13, "the levels of {table} hold {levels} bytes");
        }
    }
    for store in ["chain", "batches", "search"] {
        let manifest = options(&data.join(store))[&("[DBOptions]".to_owned(), "max_manifest_file_size".to_owned())];
        assert!(manifest / 100.0 > 2e6, "the manifest of {store} is rewritten at every flush beyond {manifest} bytes");
    }
}
