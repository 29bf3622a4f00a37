//! Files and connections that this process may have open: the limit is checked at the start, so that one that is too low
//! shows then, and not under load.

use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};
use std::sync::atomic::{AtomicU64, Ordering};
use syndic_storage::{OPEN_FILES_MAX, OPEN_FILES_WANTED, SNAPSHOT_FILES_MAX};

/// Connections of other nodes in their handshake, and the most with each peer: the bounds of the network.
const HANDSHAKES_MAX: u64 = 256;
const CONNECTIONS_PER_PEER_MAX: u64 = 4;
/// The standard streams, the runtime's own, the listeners, the mark of the vote journal, directories that are listed.
const OTHERS_MAX: u64 = 64;
/// The snapshots that a node keeps, and so may have open.
pub(crate) const SNAPSHOTS_MAX: usize = 2;

/// How many the stores, the peers and the listeners have been promised.
static RESERVED: AtomicU64 = AtomicU64::new(OPEN_FILES_WANTED);

/// Why the node does not start.
#[derive(Debug, thiserror::Error)]
#[error(
    "the open file limit is {limit}, but the node needs {needed}: raise the limit (LimitNOFILE= in systemd, \
     `ulimit -n` in a shell) and start the node again"
)]
pub struct LimitTooLow {
    limit: u64,
    needed: u64,
}

/// How many may be open at a time.
const fn needed(api_handles: u64, peers: u64) -> u64 {
    OPEN_FILES_MAX + api_handles + HANDSHAKES_MAX + CONNECTIONS_PER_PEER_MAX * peers + OTHERS_MAX
}

/// Raises this process's own limit as far as is needed and permitted.
///
/// # Errors
/// It stays too low.
pub fn prepare(api_handles: u64, peers: usize) -> Result<(), LimitTooLow> {
    let needed = needed(api_handles, peers as u64);
    // A chain with many used keys is faster with more, but the node starts without them.
    let wanted = needed.saturating_add(OPEN_FILES_WANTED + SNAPSHOTS_MAX as u64 * SNAPSHOT_FILES_MAX);
    let limit = raise(wanted);
    if limit < needed {
        return Err(LimitTooLow { limit, needed });
    }
    RESERVED.store(wanted, Ordering::Relaxed);
    Ok(())
}

/// Internal: reserves up to so many more than [`prepare`] did, and gives their number.
#[doc(hidden)]
pub fn reserve_more(wanted: u64) -> u64 {
    let reserved = RESERVED.fetch_add(wanted, Ordering::Relaxed);
    raise(reserved.saturating_add(wanted)).saturating_sub(reserved).min(wanted)
}

/// Raises the limit towards `wanted`, and gives it.
fn raise(wanted: u64) -> u64 {
    let Rlimit { current, maximum } = getrlimit(Resource::Nofile);
    let (current, wanted) = (current.unwrap_or(u64::MAX), wanted.min(maximum.unwrap_or(u64::MAX)));
    if wanted > current && setrlimit(Resource::Nofile, Rlimit { current: Some(wanted), maximum }).is_ok() {
        wanted
    } else {
        current
    }
}

/// How many are open, and how many may be; none where the system does not tell.
pub fn count() -> Option<(u64, u64)> {
    let open = std::fs::read_dir("/proc/self/fd").ok()?.count() as u64;
    let limit = getrlimit(Resource::Nofile).current.unwrap_or(u64::MAX);
    Some((open, limit))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_limit_too_low_is_raised_as_far_as_is_permitted_and_said_where_it_is_not() {
        prepare(1024, 3).unwrap();
        let limits = getrlimit(Resource::Nofile);
        assert!(limits.current.is_none_or(|current| current >= needed(1024, 3)), "{limits:?}");
        let (open, limit) = count().unwrap();
        assert!(open >= 3 && open < limit, "{open} of {limit}");
        // More than any system permits.
        let error = prepare(1024, usize::MAX / 8).unwrap_err().to_string();
        assert!(error.contains("raise the limit"), "{error}");
    }
}
