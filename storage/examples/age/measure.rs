//! The figures of one age.

use crate::fixture::account;
use crate::meters::{self, Traffic};
use crate::node::{DEFAULT_KEY_CACHE, IDLE_ACCOUNTS, Node, SIZED_KEY_CACHE, Spent};
use std::collections::BTreeMap;
use std::path::Path;
use std::time::Instant;
use syndic_storage::{check_table_file, inspect_backup};

/// The idle accounts have their history by then.
pub(crate) const AGE_MIN: u64 = 10;
const STORES: [&str; 3] = ["chain", "batches", "search"];
const RETENTION_DAYS: u64 = 400;
/// A date and the seven days after it.
const WINDOW_DAYS: u64 = 8;
const LOOKUPS: u64 = 200;

/// Unless a row says otherwise, a figure is for each payment.
#[derive(Debug, Default)]
pub(crate) struct Figures {
    pub(crate) cpu_microseconds: f64,
    pub(crate) execution_reads: f64,
    pub(crate) uncached_reads: f64,
    pub(crate) written_bytes: f64,
    pub(crate) history_bytes: f64,
    pub(crate) search_bytes: f64,
    /// For each retained key.
    pub(crate) key_bytes: f64,
    pub(crate) all_key_bytes: f64,
    pub(crate) stored_bytes: f64,
    /// For each of [`STORES`].
    pub(crate) files: [f64; 3],
    pub(crate) commit_milliseconds: f64,
    pub(crate) transaction_reads: f64,
    pub(crate) history_reads: f64,
    pub(crate) backup_bytes: f64,
    pub(crate) check_bytes: f64,
    pub(crate) pruning_bytes: f64,
    pub(crate) start_milliseconds: f64,
    pub(crate) memory_bytes: f64,
}

type Row = (&'static str, fn(&Figures) -> f64);

pub(crate) const ROWS: [Row; 20] = [
    ("CPU time for each payment, µs", |all| all.cpu_microseconds),
    ("reads by the execution of each payment", |all| all.execution_reads),
    ("the same with the default `key_cache`", |all| all.uncached_reads),
    ("bytes written for each payment", |all| all.written_bytes),
    ("bytes of history for each payment", |all| all.history_bytes),
    ("bytes of the search index for each payment", |all| all.search_bytes),
    ("bytes for each retained key", |all| all.key_bytes),
    ("tables of used keys, MB", |all| all.all_key_bytes / 1e6),
    ("table files, MB", |all| all.stored_bytes / 1e6),
    ("table files of the chain", |Figures { files: [chain, ..], .. }| *chain),
    ("table files of the batches", |Figures { files: [_, batches, _], .. }| *batches),
    ("table files of the search index", |Figures { files: [.., search], .. }| *search),
    ("longest commit during a backup, a snapshot and pruning, ms", |all| all.commit_milliseconds),
    ("reads to find a transaction", |all| all.transaction_reads),
    ("reads for a page of an idle account's history", |all| all.history_reads),
    ("bytes that a daily backup adds, for each payment of the day", |all| all.backup_bytes),
    ("bytes that its check reads, for each payment of the day", |all| all.check_bytes),
    ("bytes that pruning a day reads, for each payment of the day", |all| all.pruning_bytes),
    ("opening the stores, ms", |all| all.start_milliseconds),
    ("memory of the open table files, kB", |all| all.memory_bytes / 1e3),
];

/// Runs a node up to an age and a little beyond it, and restarts it.
pub(crate) fn at_age(node: Node, age: u64) -> (Node, Figures) {
    let mut figures = Figures::default();
    payments(&node, age, &mut figures);
    let files = STORES.map(|store| meters::table_files(&node.directory.join(store)));
    figures.stored_bytes = files.iter().flat_map(BTreeMap::values).map(|(_, bytes)| bytes).sum::<u64>() as f64;
    sizes(&node, files.last().into_iter().flat_map(BTreeMap::values).map(|(_, bytes)| bytes).sum(), &mut figures);
    figures.files = files.map(|files| files.len() as f64);
    lookups(&node, &mut figures);
    upkeep(&node, &mut figures);
    let open_files = [node.chain.memory_usage(), node.batches.memory_usage()].map(|[.., (_, bytes)]| bytes);
    figures.memory_bytes = open_files.iter().sum::<u64>() as f64;
    let (directory, size) = (node.directory.clone(), node.size);
    node.chain.close().and_then(|()| node.batches.close()).unwrap();
    drop(node);
    let begun = Instant::now();
    let node = Node::open(&directory, size);
    figures.start_milliseconds = begun.elapsed().as_secs_f64() * 1e3;
    (node, figures)
}

/// Large compactions are rare, so this is the average of the last fifth of the node's life.
fn payments(node: &Node, age: u64, figures: &mut Figures) {
    node.run_until(age - age / 5);
    meters::settle();
    let (cpu, traffic) = (meters::cpu_seconds("self"), Traffic::of_process());
    let spent = node.run_until(age);
    meters::settle();
    let payments = spent.payments as f64;
    figures.cpu_microseconds = (meters::cpu_seconds("self") - cpu - spent.signing) / payments * 1e6;
    figures.execution_reads = spent.execution_reads / payments;
    figures.written_bytes = Traffic::of_process().since(traffic).written_bytes / payments;
}

/// Divides the stores' bytes by what they hold.
fn sizes(node: &Node, search_bytes: u64, figures: &mut Figures) {
    let tables = node.chain.disk_usage().unwrap().tables;
    let bytes_of = |name: &str| tables.iter().find(|table| table.name == name).unwrap().bytes as f64;
    let (keys, daily) = (bytes_of("used_keys") + bytes_of("dated_keys"), node.size.daily_payments());
    let payments = (node.age() * daily) as f64;
    figures.search_bytes = search_bytes as f64 / payments;
    figures.history_bytes = (figures.stored_bytes - keys - bytes_of("state") - search_bytes as f64) / payments;
    let days = if node.size.is_dated { WINDOW_DAYS } else { RETENTION_DAYS };
    (figures.all_key_bytes, figures.key_bytes) = (keys, keys / (node.age().min(days) * daily) as f64);
}

fn lookups(node: &Node, figures: &mut Figures) {
    let daily = node.size.daily_payments();
    let (first, end) = (node.age() / 2 * daily, node.age() * daily);
    let ids: Vec<_> = (0..LOOKUPS).map(|place| node.id_of(first + (end - first) * place / LOOKUPS)).collect();
    let (found, traffic) =
        Traffic::of(|| ids.iter().filter_map(|id| node.chain.transaction_location(id).unwrap()).count());
    assert_eq!(found, ids.len());
    figures.transaction_reads = traffic.reads / LOOKUPS as f64;
    let idle = (1..=IDLE_ACCOUNTS).map(|number| account(node.size.accounts() + number));
    let has_history = |account: &_| !node.chain.history(account, None, 100).unwrap().is_empty();
    let (found, traffic) = Traffic::of(|| idle.filter(has_history).count());
    assert!(found > 0);
    figures.history_reads = traffic.reads / IDLE_ACCOUNTS as f64;
}

/// Does some work while blocks are committed.
fn beside_blocks<T: Send>(node: &Node, spent: &mut Spent, work: impl FnOnce() -> T + Send) -> T {
    std::thread::scope(|scope| {
        let worker = scope.spawn(work);
        while !worker.is_finished() {
            node.add_block(spent);
        }
        worker.join().unwrap()
    })
}

/// Makes two backups a day apart and a snapshot, and prunes a day.
fn upkeep(node: &Node, figures: &mut Figures) {
    let (scratch, mut spent) = (tempfile::tempdir_in(&node.directory).unwrap(), Spent::default());
    let [first, second, third, snapshot] =
        ["first", "second", "third", "snapshot"].map(|name| scratch.path().join(name));
    let daily = node.size.daily_payments() as f64;
    let files = |backup: &Path| {
        ["chain", "batches"]
            .into_iter()
            .flat_map(|store| meters::table_files(&backup.join(store)))
            .collect::<BTreeMap<_, _>>()
    };
    let checked = node.chain.back_up(&node.batches, &first).unwrap();
    let set_key_cache = |bytes: u64| node.chain.set_key_cache((bytes / node.size.divisor) as usize);
    set_key_cache(DEFAULT_KEY_CACHE);
    let day = node.run_until(node.age() + 1);
    figures.uncached_reads = day.execution_reads / day.payments as f64;
    set_key_cache(SIZED_KEY_CACHE);
    meters::settle();
    node.chain.back_up(&node.batches, &second).unwrap();
    let known = files(&first);
    let new: Vec<_> =
        files(&second).into_iter().filter(|(inode, _)| !known.contains_key(inode)).map(|(_, file)| file).collect();
    figures.backup_bytes = new.iter().map(|(_, bytes)| *bytes as f64).sum::<f64>() / daily;
    let (_, traffic) = Traffic::of(|| {
        new.iter().for_each(|(path, _)| check_table_file(path, scratch.path()).unwrap());
        inspect_backup(&second, node.id, checked.height).unwrap()
    });
    figures.check_bytes = traffic.read_bytes / daily;
    beside_blocks(node, &mut spent, || node.chain.back_up(&node.batches, &third).unwrap());
    beside_blocks(node, &mut spent, || node.chain.export(&snapshot, || {}, || true).unwrap());
    let ((), traffic) = beside_blocks(node, &mut spent, || Traffic::of(|| node.prune_a_day()));
    figures.pruning_bytes = traffic.read_bytes / daily;
    figures.commit_milliseconds = spent.longest_commit.as_secs_f64() * 1e3;
}
