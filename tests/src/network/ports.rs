//! Loopback ports for tests that run in parallel, in one process or in several.
//!
//! - a process leases whole blocks of ports by locking a file for each, and keeps them until it ends, so a stopped node
//!   finds its ports free when it starts again;
//! - the blocks lie below the range from which the system takes the ports of outgoing connections;
//! - a block in which something else listens, such as a node that a killed test left behind, is not used.

use std::fs::File;
use std::net::TcpListener;
use std::ops::Range;
use std::sync::{Mutex, PoisonError};

const PORTS: Range<u16> = 10_000..30_000;
/// Room for a network of `syndic testnet`, whose API ports are 100 above its peer ports.
const BLOCK: u16 = 200;

/// A port of this process's own.
pub fn lease() -> u16 {
    static UNUSED: Mutex<Range<u16>> = Mutex::new(0..0);
    let mut unused = UNUSED.lock().unwrap_or_else(PoisonError::into_inner);
    unused.next().unwrap_or_else(|| {
        let first = lease_block();
        *unused = first + 1..first + BLOCK;
        first
    })
}

/// The first of 200 ports of this process's own, for `--base-port`.
///
/// # Panics
/// All blocks are in use.
pub fn lease_block() -> u16 {
    let (first, lock) = PORTS.step_by(BLOCK.into()).find_map(try_lease).expect("no block of ports is free");
    // The system releases the lock when the process ends.
    std::mem::forget(lock);
    first
}

fn try_lease(first: u16) -> Option<(u16, File)> {
    // Not below TMPDIR: ports belong to the whole machine. Another user's file can be locked when it is open for reading.
    let path = format!("/tmp/syndic-test-ports-{first}.lock");
    let lock = File::open(&path).or_else(|_| File::create(&path)).ok()?;
    lock.try_lock().ok()?;
    (first..first + BLOCK).all(|port| TcpListener::bind(("127.0.0.1", port)).is_ok()).then_some((first, lock))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_leased_block_is_not_leased_again_although_nothing_listens_in_it() {
        let first = lease_block();
        assert!(try_lease(first).is_none());
        let singles: Vec<u16> = (0..=BLOCK).map(|_| lease()).collect();
        assert!(singles.iter().all(|port| !(first..first + BLOCK).contains(port)));
        assert_eq!(singles.iter().collect::<std::collections::BTreeSet<_>>().len(), singles.len());
    }
}
