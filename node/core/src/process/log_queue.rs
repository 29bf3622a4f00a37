//! The log of a running node. A thread of its own writes it, so a reader that stalls never blocks a validator: lines
//! that find no room are dropped and counted.

use std::io::{self, Write};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::mpsc::{SyncSender, sync_channel};
use std::time::{Duration, Instant};

/// Lines that may wait: a few megabytes.
const LINES_MAX: usize = 8192;
/// How long the end of the process waits for them.
const FLUSH_PATIENCE: Duration = Duration::from_secs(2);

static WAITING: AtomicU64 = AtomicU64::new(0);
static DROPPED: AtomicU64 = AtomicU64::new(0);

/// Takes one line for each write, as `tracing` makes them.
#[derive(Clone)]
pub struct LogQueue(SyncSender<Vec<u8>>);

impl LogQueue {
    /// Starts the thread that writes to standard output.
    pub fn start() -> io::Result<Self> {
        let (queue, lines) = sync_channel::<Vec<u8>>(LINES_MAX);
        std::thread::Builder::new().name("log".to_owned()).spawn(move || {
            for line in lines {
                if io::stdout().write_all(&line).is_err() {
                    DROPPED.fetch_add(1, Ordering::Relaxed);
                }
                WAITING.fetch_sub(1, Ordering::Relaxed);
            }
        })?;
        Ok(Self(queue))
    }
}

impl Write for LogQueue {
    fn write(&mut self, line: &[u8]) -> io::Result<usize> {
        WAITING.fetch_add(1, Ordering::Relaxed);
        if self.0.try_send(line.to_vec()).is_err() {
            WAITING.fetch_sub(1, Ordering::Relaxed);
            DROPPED.fetch_add(1, Ordering::Relaxed);
        }
        Ok(line.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

/// How many lines were lost since the start.
pub fn dropped() -> u64 {
    DROPPED.load(Ordering::Relaxed)
}

/// Waits a moment until all lines are written.
pub fn flush() {
    let begun = Instant::now();
    while WAITING.load(Ordering::Relaxed) > 0 && begun.elapsed() < FLUSH_PATIENCE {
        std::thread::sleep(Duration::from_millis(2));
    }
}
