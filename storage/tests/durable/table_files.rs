//! What keeps every table of every store in shape for years: few files, enough levels, and no rewriting by age.

use crate::backups::pay;
use crate::fixture::*;
use std::collections::BTreeMap;
use std::path::Path;
use std::time::{Duration, Instant};
use syndic_consensus::agreement::Promise;
use syndic_storage::{BatchStore, ChainStore, JournalRecord, SearchIndex, VoteJournal};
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

/// Rewrites tables of a closed store as one file for every two entries. Release 0.5.0 takes days of full load to leave as many.
fn scatter(store: &Path, tables: &[&str]) {
    let (mut options, mut blocks) = (rocksdb::Options::default(), rocksdb::BlockBasedOptions::default());
    blocks.set_block_size(1);
    options.set_block_based_table_factory(&blocks);
    options.set_target_file_size_base(1);
    options.set_max_open_files(256);
    options.set_level_compaction_dynamic_level_bytes(true);
    options.set_disable_auto_compactions(true);
    let families = rocksdb::DB::list_cf(&options, store).unwrap().into_iter().map(|name| (name, options.clone()));
    let database = rocksdb::DB::open_cf_with_opts(&options, store, families).unwrap();
    let mut forced = rocksdb::CompactOptions::default();
    forced.set_bottommost_level_compaction(rocksdb::BottommostLevelCompaction::Force);
    for table in tables {
        database.compact_range_cf_opt(&database.cf_handle(table).unwrap(), None::<&[u8]>, None::<&[u8]>, &forced);
    }
}

#[test]
#[ignore = "soak"]
fn a_chain_of_200_000_small_files_is_merged_beside_commits() {
    const BLOCKS: u64 = 134_000;
    let (directory, genesis) = (tempfile::tempdir().unwrap(), genesis(10));
    let data = directory.path();
    let stores = || (open(data, &genesis).0, BatchStore::open(data, genesis.chain()).unwrap());
    let history = |store: &ChainStore| -> Vec<_> {
        let heights = (1..=BLOCKS).map(Height::new);
        heights
            .map(|height| (store.block(height).unwrap().unwrap(), store.receipts(height).unwrap().unwrap()))
            .collect()
    };
    let files = || std::fs::read_dir(data.join("chain")).unwrap().count();
    let (store, batches) = stores();
    (1..=BLOCKS).for_each(|number| pay(&store, &batches, &genesis, number));
    let before = history(&store);
    store.close().and_then(|()| batches.close()).unwrap();
    drop((store, batches));
    scatter(&data.join("chain"), &["blocks", "roots", "receipts"]);
    assert!(files() > 200_000, "{} files", files());

    let begun = Instant::now();
    let (store, batches) = stores();
    let (opened, mut longest_commit) = (begun.elapsed(), Duration::ZERO);
    std::thread::scope(|scope| {
        let merging = scope.spawn(|| store.merge_small_files(&batches, || true).unwrap());
        for number in (BLOCKS + 1..).take_while(|_| !merging.is_finished()) {
            let begun = Instant::now();
            pay(&store, &batches, &genesis, number);
            longest_commit = longest_commit.max(begun.elapsed());
            std::thread::sleep(Duration::from_millis(20));
        }
    });
    println!("opened in {opened:?}, {} files after {:?}, longest commit {longest_commit:?}", files(), begun.elapsed());
    assert!(files() < 200, "{} files", files());
    assert!(history(&store) == before, "the history has changed");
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
