//! What executing and storing a block of transfers costs:
//! `cargo run --release -p syndic-storage --features jemalloc --example commit_cost [accounts] [transfers] [blocks]`.
//!
//! Prints the processor time that this thread takes for a transfer, and that of RocksDB's own threads, which have little to do
//! before a few hundred blocks.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a measurement that fails should panic")]

#[allow(dead_code, reason = "shared with the tests, which use all of it")]
#[path = "../tests/durable/fixture.rs"]
mod fixture;

use fixture::{genesis, unsigned_batch};
use std::fs;
use std::time::{Duration, Instant};
use syndic_storage::{ChainStore, Commit};
use syndic_types::block::Block;
use syndic_types::codec::{List, Version};
use syndic_types::genesis::PROTOCOL_NEWEST;
use syndic_types::hash::Digest;
use syndic_types::numbers::{Epoch, View};

/// The node's allocator.
#[cfg(feature = "jemalloc")]
#[global_allocator]
static ALLOCATOR: tikv_jemallocator::Jemalloc = tikv_jemallocator::Jemalloc;

/// The processor time of a thread of this process so far.
fn time_of(thread: &std::path::Path) -> Duration {
    let times = fs::read_to_string(thread.join("schedstat")).unwrap_or_default();
    Duration::from_nanos(times.split_whitespace().next().map_or(0, |time| time.parse().unwrap()))
}

fn own_time() -> Duration {
    time_of("/proc/thread-self".as_ref())
}

fn time_of_all() -> Duration {
    fs::read_dir("/proc/self/task").unwrap().map(|thread| time_of(&thread.unwrap().path())).sum()
}

fn main() {
    let mut arguments = std::env::args().skip(1).map(|argument| argument.parse::<u64>().unwrap());
    let mut argument = |default| arguments.next().unwrap_or(default);
    let (accounts, transfers, blocks) = (argument(100_000), argument(1000), argument(100));
    let directory = tempfile::tempdir().unwrap();
    let genesis = genesis(accounts);
    let chain = genesis.chain();
    let (store, start) = ChainStore::open(directory.path(), &genesis).unwrap();
    println!("founded: {start:?}");
    drop(genesis.accounts);
    // RocksDB puts what was founded in order first.
    let mut before = Duration::ZERO;
    while time_of_all() > before + Duration::from_millis(20) {
        before = time_of_all();
        std::thread::sleep(Duration::from_millis(500));
    }
    let (mut executing, mut committing, mut others, mut longest) =
        <(Duration, Duration, Duration, Duration)>::default();
    for number in 0..blocks {
        let head = store.head();
        let batch = unsigned_batch(chain, accounts, number * transfers..(number + 1) * transfers, head.timestamp);
        let height = head.height.next().unwrap();
        let block = Block {
            version: Version,
            chain,
            epoch: Epoch::ZERO,
            view: View::new(height.get()),
            height,
            parent: head.block,
            timestamp: head.timestamp.saturating_add(200),
            batches: List::try_from(vec![batch.digest]).unwrap(),
            reveal: Digest::ZERO,
        };
        let (all, begun) = (time_of_all(), own_time());
        let effects =
            store.with_state(|state| syndic_ledger::execute(state, &block, PROTOCOL_NEWEST, &[&batch])).unwrap();
        assert_eq!(effects.receipts.len() as u64, transfers);
        let (executed, clock) = (own_time(), Instant::now());
        store.commit(&Commit { block: &block, finalization: None, effects: &effects }).unwrap();
        longest = longest.max(clock.elapsed());
        let committed = own_time();
        drop(effects);
        executing += executed - begun + (own_time() - committed);
        committing += committed - executed;
        others += time_of_all().saturating_sub(all).saturating_sub(own_time() - begun);
    }
    let each = |time: Duration| time.as_secs_f64() * 1e6 / (transfers * blocks) as f64;
    println!("executing: {:.1} us a transfer", each(executing));
    println!("committing: {:.1} us a transfer, {longest:?} for the slowest block", each(committing));
    println!("RocksDB's threads: {:.1} us a transfer", each(others));
    drop(store);
    let (_, start) = ChainStore::open(directory.path(), &fixture::genesis(accounts)).unwrap();
    println!("started again: {start:?}");
}
