//! Counts the CPU time, the allocations, the reads and the instructions of a stage.

use rustix::time::{ClockId, clock_gettime};
use stats_alloc::StatsAlloc;
use std::alloc::System;
use std::io::Read;
use std::process::{Command, Stdio};
use std::sync::atomic::{AtomicBool, Ordering};
// Linking it replaces the system's `malloc`.
#[cfg(feature = "jemalloc")]
use tikv_jemallocator as _;

#[global_allocator]
static ALLOCATOR: &StatsAlloc<System> = &stats_alloc::INSTRUMENTED_SYSTEM;

static UNDER_CALLGRIND: AtomicBool = AtomicBool::new(false);

/// The cost of one stage of one block.
pub(crate) struct Sample {
    pub(crate) stage: &'static str,
    pub(crate) microseconds: f64,
    pub(crate) allocations: f64,
    /// The system calls with which the thread read files.
    pub(crate) reads: f64,
}

fn microseconds(clock: ClockId) -> f64 {
    // There, rustix would look for the clock in a page that Valgrind has unmapped.
    if UNDER_CALLGRIND.load(Ordering::Relaxed) {
        return 0.0;
    }
    let time = clock_gettime(clock);
    time.tv_sec as f64 * 1e6 + time.tv_nsec as f64 / 1e3
}

/// The CPU time of the other threads so far, which write and compact table files.
pub(crate) fn background_microseconds() -> f64 {
    microseconds(ClockId::ProcessCPUTime) - microseconds(ClockId::ThreadCPUTime)
}

fn allocations() -> f64 {
    let stats = ALLOCATOR.stats();
    (stats.allocations + stats.reallocations) as f64
}

/// It is one read itself.
fn reads() -> f64 {
    let mut bytes = [0; 256];
    let length = std::fs::File::open("/proc/thread-self/io").and_then(|mut file| file.read(&mut bytes)).unwrap_or(0);
    let text = String::from_utf8_lossy(bytes.get(..length).unwrap_or_default());
    text.lines().find_map(|line| line.strip_prefix("syscr: ")?.parse().ok()).unwrap_or(f64::NAN)
}

/// Callgrind counts what runs inside this function, and writes a file after each call.
#[inline(never)]
fn counted(work: &mut dyn FnMut()) {
    work();
    // Prevents a tail call.
    std::hint::black_box(work);
}

pub(crate) fn measure<T>(samples: &mut Vec<Sample>, stage: &'static str, work: impl FnOnce() -> T) -> T {
    let (mut work, mut result) = (Some(work), None);
    let (read, allocated, started) = (reads(), allocations(), microseconds(ClockId::ThreadCPUTime));
    counted(&mut || result = work.take().map(|work| work()));
    let microseconds = microseconds(ClockId::ThreadCPUTime) - started;
    samples.push(Sample { stage, microseconds, allocations: allocations() - allocated, reads: reads() - read - 1.0 });
    result.unwrap()
}

/// Runs this program under Callgrind, and returns the instructions of each of its samples.
pub(crate) fn instructions(arguments: &[String]) -> Result<Vec<f64>, String> {
    let directory = tempfile::tempdir().unwrap();
    let output = Command::new("valgrind")
        .args(["--quiet", "--tool=callgrind", "--instr-atstart=no", "--callgrind-out-file=counts"])
        .args(["--toggle-collect", "--dump-after"].map(|option| format!("{option}={}::counted", module_path!())))
        .arg(std::env::current_exe().unwrap())
        .args(arguments)
        .current_dir(directory.path())
        .output()
        .map_err(|error| format!("cannot run valgrind: {error}; install it, or omit --instructions"))?;
    let files = (1..).map_while(|part| std::fs::read_to_string(directory.path().join(format!("counts.{part}"))).ok());
    let counts: Option<Vec<f64>> =
        files.map(|text| text.lines().find_map(|line| line.strip_prefix("totals: ")?.parse().ok())).collect();
    counts
        .filter(|counts| output.status.success() && !counts.is_empty())
        .ok_or_else(|| format!("Callgrind counted nothing: {}", String::from_utf8_lossy(&output.stderr)))
}

/// Makes the Callgrind that runs this process begin. Until then, the program runs several times faster.
pub(crate) fn start_callgrind() {
    UNDER_CALLGRIND.store(true, Ordering::Relaxed);
    let arguments = [&format!("--pid={}", std::process::id()), "instrumentation", "on"];
    let mut child =
        Command::new("vgdb").arg("--max-invoke-ms=0").args(arguments).stdout(Stdio::null()).spawn().unwrap();
    // Valgrind reads commands only while the program computes.
    while child.try_wait().unwrap().is_none() {}
    assert!(child.wait().unwrap().success(), "vgdb could not reach Callgrind");
}
