//! Long runs: memory, open files, logs and data of four nodes under load, and of four idle ones.
//!
//! - under a load that leaves the ledger's state as large as it was, a node's memory does not grow beside the stores' buffers
//!   and caches, which fill up to their bounds; its open files and write-ahead logs stay within what the stores may take;
//! - an idle node's data grows by less than [`IDLE_GROWTH_MAX`] in ten minutes, also if an epoch ends in them.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "what this can't do ends the measurement")]

use super::payer::{Load, Payer};
use super::rounds::CODES;
use super::usage::{Usage, median, store_memory};
use crate::network::processes::Network;
use std::fmt::Write;
use std::time::{Duration, Instant, SystemTime, UNIX_EPOCH};
use syndic_storage::{LOGS_BYTES_MAX, OPEN_FILES_MAX};

/// The most by which an idle node's data may grow in ten minutes, in bytes.
pub const IDLE_GROWTH_MAX: i64 = 140_000;
/// What memory may differ between the third and the last quarter of a run, in percent.
const MEMORY_GROWTH_MAX: u64 = 10;
/// Open files of a node under load: those of its stores, and connections.
const HANDLES_MAX: u64 = OPEN_FILES_MAX + 64;
/// How many times a run under load is looked at.
const LOOKS: u32 = 60;
/// The least length of an epoch of idle nodes. One is as long as a longer run, so that one ends in it.
const EPOCH_MIN: Duration = Duration::from_secs(600);
/// So long after a start, or after something of an epoch's end, idle nodes may still write more than at rest: the next
/// block takes fifteen seconds.
const SETTLING: Duration = Duration::from_secs(30);
/// What belongs to a block is written this long after it was executed.
const WRITTEN_AFTER: Duration = Duration::from_secs(1);

/// The moments of a run, one after another, and what each node takes at each.
struct Watched {
    moments: Vec<Vec<Usage>>,
}

impl Watched {
    fn over(network: &Network, time: Duration, looks: u32, mut tell: impl FnMut(u32, &[Usage])) -> Self {
        let begun = Instant::now();
        let mut moments = Vec::new();
        for look in 0..=looks {
            std::thread::sleep((time * look / looks).saturating_sub(begun.elapsed()));
            let usages: Vec<Usage> = network.nodes.iter().map(Usage::of).collect();
            tell(look, &usages);
            moments.push(usages);
        }
        Self { moments }
    }

    /// A number of one node, over time.
    fn each(&self, node: usize, number: impl Fn(&Usage) -> u64) -> Vec<u64> {
        self.moments.iter().map(|usages| number(&usages[node])).collect()
    }

    /// By how much a number of one node grew from the first moment to the last.
    fn growth(&self, node: usize, number: impl Fn(&Usage) -> u64) -> u64 {
        let all = self.each(node, number);
        all[all.len() - 1].saturating_sub(all[0])
    }
}

/// How long a node that was killed after the load may take until it is ready.
const RESTART_MAX: Duration = Duration::from_secs(10);

/// The median in the third quarter of a run, and in the last. Until then caches fill, and in two hours what is remembered
/// for one: the batches that were ordered.
fn quarters(numbers: &[u64]) -> (u64, u64) {
    let quarter = numbers.len() / 4;
    (median(numbers[2 * quarter..3 * quarter].to_vec()), median(numbers[3 * quarter..].to_vec()))
}

/// Pays for a while; gives a table of what each node took.
///
/// # Panics
/// Memory grew, open files or write-ahead logs took more than they may, or payments stopped.
pub fn load(time: Duration, pause: Duration, seed: u64) -> String {
    let mut network = Network::running(&CODES);
    let payer = Payer::begin(&network, &Load::of_transfers(seed, pause));
    let (begun, mut before) = (Instant::now(), 0);
    let watched = Watched::over(&network, time, LOOKS, |look, usages| {
        let answered = payer.answered();
        assert!(look == 0 || answered > before, "payments stopped:\n{}", network.logs());
        before = answered;
        let memory: Vec<u64> = usages.iter().map(|usage| usage.memory / 1024).collect();
        println!("{} s: {answered} transfers, memory {memory:?} MB", begun.elapsed().as_secs());
        if look.is_multiple_of(10) {
            let parts = store_memory(&network.nodes[0]);
            let parts: Vec<String> =
                parts.iter().map(|(name, bytes)| format!("{name} {} MB", bytes / 1_000_000)).collect();
            println!("  of {}: {}", network.nodes[0].code, parts.join(", "));
        }
    });
    let (answered, seconds) = (payer.answered().max(1), begun.elapsed().as_secs().max(1));
    let mut table = format!(
        "{answered} transfers in {seconds} s, {} per second\n\n\
         | node | memory, most, MB | beside the stores' buffers and caches in the third quarter | in the last | open files, most | write-ahead logs, most, MB | \
         data, bytes per transfer | written to the device, bytes per transfer |\n\
         | --- | --- | --- | --- | --- | --- | --- | --- |\n",
        answered / seconds
    );
    let mut faults = Vec::new();
    for (place, node) in network.nodes.iter().enumerate() {
        let (third, last) = quarters(&watched.each(place, |usage| usage.memory.saturating_sub(usage.stores)));
        let most = |number: fn(&Usage) -> u64| watched.each(place, number).into_iter().max().unwrap();
        let (handles, logs) = (most(|usage| usage.handles), most(|usage| usage.data.logs));
        let data = watched.growth(place, |usage| usage.data.held);
        let written = watched.growth(place, |usage| usage.written);
        let (third_mb, last_mb) = (third / 1024, last / 1024);
        writeln!(
            table,
            "| {} | {} | {third_mb} | {last_mb} | {handles} | {} | {} | {} |",
            node.code,
            most(|usage| usage.memory) / 1024,
            logs / 1_000_000,
            data / answered,
            written / answered
        )
        .unwrap();
        let bounds = [
            (last * 100 <= third * (100 + MEMORY_GROWTH_MAX), "memory grows"),
            (handles <= HANDLES_MAX, "open files are too many"),
            (logs <= LOGS_BYTES_MAX, "write-ahead logs are too long"),
        ];
        faults.extend(bounds.iter().filter(|(holds, _)| !holds).map(|(_, fault)| format!("{}: {fault}", node.code)));
    }
    network.nodes[0].kill();
    let killed = Instant::now();
    network.nodes[0].start();
    network.wait_ready();
    let restart = killed.elapsed();
    writeln!(table, "\nkilled then, a node is ready again after {restart:.1?}").unwrap();
    faults.extend((restart > RESTART_MAX).then(|| "the restart is slow".to_owned()));
    assert!(faults.is_empty(), "{}\n{table}", faults.join(", "));
    network.check_logs();
    table
}

/// What idle nodes take, and when that was, by the clock.
type Look = (Duration, Vec<Usage>);

fn clock() -> Duration {
    SystemTime::now().duration_since(UNIX_EPOCH).unwrap()
}

/// Looks after each block, so that as many blocks lie between two looks as time does.
fn after_each_block(network: &Network, time: Duration) -> Vec<Look> {
    let begun = Instant::now();
    let mut looks = Vec::new();
    while looks.len() < 2 || begun.elapsed() < time {
        network.wait_height(network.height() + 1);
        std::thread::sleep(WRITTEN_AFTER);
        looks.push((clock(), network.nodes.iter().map(Usage::of).collect()));
    }
    looks
}

/// Whether nothing of an epoch's end is written between two times of the clock. Epochs end at multiples of their length; in
/// the middle of each the nodes say on the ledger that they are ready for the next.
fn are_at_rest(from: Duration, to: Duration, epoch: Duration) -> bool {
    let half = epoch.as_millis() / 2;
    from.saturating_sub(SETTLING).as_millis() / half == to.as_millis() / half
}

/// By how much a number of a node grew between looks at rest, or between the others.
fn grown(looks: &[Look], place: usize, epoch: Duration, at_rest: bool, number: fn(&Usage) -> u64) -> i64 {
    let pairs = looks.windows(2).filter(|pair| are_at_rest(pair[0].0, pair[1].0, epoch) == at_rest);
    pairs.map(|pair| number(&pair[1].1[place]) as i64 - number(&pair[0].1[place]) as i64).sum()
}

/// Watches idle nodes for a while, in which an epoch ends if it is ten minutes; gives a table of what each wrote at rest, and
/// what the end of the epoch added.
///
/// # Panics
/// Their data grew too much.
pub fn idle(time: Duration) -> String {
    let epoch = time.max(EPOCH_MIN);
    // The end shall lie in the run, and not in the start-up: only the first one is sure to have a snapshot.
    let left = epoch.as_secs() - clock().as_secs() % epoch.as_secs();
    if left < 3 * SETTLING.as_secs() {
        std::thread::sleep(Duration::from_secs(left));
    }
    let mut network = Network::found_with(&CODES, &format!("epoch_length = {}", epoch.as_millis()));
    network.start_all();
    std::thread::sleep(SETTLING);
    let height = network.height();
    let looks = after_each_block(&network, time);
    let (first, last) = (looks[0].0, looks[looks.len() - 1].0);
    let rests = looks.windows(2).filter(|pair| are_at_rest(pair[0].0, pair[1].0, epoch));
    let rested = rests.map(|pair| pair[1].0 - pair[0].0).sum::<Duration>().as_millis() as i64;
    let others = (last - first).as_millis() as i64 - rested;
    assert!(rested > 0, "the nodes were never at rest");
    let mut table = format!(
        "{} s idle, {} blocks, {} ends of epochs\n\n\
         | node | data at rest, bytes in ten minutes | added by an epoch's end, bytes | its snapshot, files | bytes | \
         space taken, bytes | written to the device in all, bytes |\n| --- | --- | --- | --- | --- | --- | --- |\n",
        (last - first).as_secs(),
        network.height() - height,
        last.as_millis() / epoch.as_millis() - first.as_millis() / epoch.as_millis()
    );
    let mut most = 0;
    for (place, node) in network.nodes.iter().enumerate() {
        let grown = |at_rest: bool, number: fn(&Usage) -> u64| grown(&looks, place, epoch, at_rest, number);
        let in_all = |number: fn(&Usage) -> u64| grown(true, number) + grown(false, number);
        let stores: fn(&Usage) -> u64 = |usage| usage.data.held - usage.snapshots.held;
        let at_rest = grown(true, stores) * 600_000 / rested;
        let added = grown(false, stores) - at_rest * others / 600_000;
        let (files, bytes) = (in_all(|usage| usage.snapshots.count), in_all(|usage| usage.snapshots.held));
        let (space, written) = (in_all(|usage| usage.snapshots.allocated), in_all(|usage| usage.written));
        writeln!(table, "| {} | {at_rest} | {added} | {files} | {bytes} | {space} | {written} |", node.code).unwrap();
        most = most.max(at_rest + added + bytes);
    }
    assert!(most < IDLE_GROWTH_MAX, "data may grow by {IDLE_GROWTH_MAX} bytes in ten minutes:\n{table}");
    network.check_logs();
    table
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn growth_after_the_caches_are_full_is_seen() {
        let full = |place: u64| place.min(20);
        assert_eq!(quarters(&(0..80).map(full).collect::<Vec<_>>()), (20, 20));
        assert_eq!(quarters(&(0..80).collect::<Vec<_>>()), (50, 70));
    }

    #[test]
    fn what_follows_the_middle_or_the_end_of_an_epoch_is_no_rest() {
        let epoch = Duration::from_secs(600);
        for (from, to, at_rest) in [
            (1_195, 1_205, false),
            (1_205, 1_215, false),
            (1_230, 1_240, true),
            (1_489, 1_499, true),
            (1_499, 1_509, false),
            (1_529, 1_539, false),
            (1_530, 1_540, true),
        ] {
            assert_eq!(are_at_rest(Duration::from_secs(from), Duration::from_secs(to), epoch), at_rest, "{from}");
        }
    }
}
