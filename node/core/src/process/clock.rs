//! The only clock of the node: everything below it is told the time.
//!
//! Block times never go back, so a wall clock that jumps ahead at most validators would make every payment expire until
//! real time has caught up. A running node therefore compares the wall clock with the time since boot, and ignores a jump.

use super::host::VirtualHost;
use std::sync::OnceLock;
use std::sync::atomic::{AtomicI64, AtomicU64, Ordering};
use std::time::{Duration, SystemTime, UNIX_EPOCH};
use syndic_api_schema::time_text::ChainTime;
use syndic_types::numbers::Timestamp;

/// A step of the wall clock up to this many milliseconds is a correction, and is followed.
pub const STEP_MAX: i64 = 5_000;
const UNGUARDED: i64 = i64::MIN;
const HANDOVER: &str = "SYNDIC_TRUSTED_CLOCK";

/// How a node's time differs from its machine's wall clock.
pub(super) struct Adjustments {
    /// The wall clock minus the time since boot, as far as it is trusted, in milliseconds.
    trusted: AtomicI64,
    chain_time: OnceLock<ChainTime>,
}

impl Adjustments {
    pub(super) const fn new() -> Self {
        Self { trusted: AtomicI64::new(UNGUARDED), chain_time: OnceLock::new() }
    }
}

/// How far `syndic-node dev` has advanced the clock, in milliseconds. It is zero in every other process.
static AHEAD: AtomicU64 = AtomicU64::new(0);

fn adjustments<T>(access: impl FnOnce(&Adjustments) -> T) -> T {
    static OF_PROCESS: Adjustments = Adjustments::new();
    access(VirtualHost::current().as_ref().map_or(&OF_PROCESS, |host| &host.adjustments))
}

fn trusted() -> i64 {
    adjustments(|own| own.trusted.load(Ordering::Relaxed))
}

fn set_trusted(offset: i64) {
    adjustments(|own| own.trusted.store(offset, Ordering::Relaxed));
}

/// A clock before 1970 reads as 1970.
fn wall() -> i64 {
    i64::try_from(system().duration_since(UNIX_EPOCH).unwrap_or_default().as_millis()).unwrap_or(i64::MAX)
}

/// The machine's wall clock as it reads, including any jump. Internal to Syndic's crates.
#[doc(hidden)]
pub fn system() -> SystemTime {
    VirtualHost::current()
        .map_or_else(SystemTime::now, |host| UNIX_EPOCH + Duration::from_millis(host.wall().unsigned_abs()))
}

/// Unlike `Instant`, it goes on while the machine is suspended.
fn since_boot() -> i64 {
    if let Some(host) = VirtualHost::current() {
        return host.since_boot();
    }
    let time = rustix::time::clock_gettime(rustix::time::ClockId::Boottime);
    time.tv_sec.saturating_mul(1000).saturating_add(time.tv_nsec / 1_000_000)
}

/// The wall clock, and the jump in it that is not trusted.
fn read() -> (i64, Option<i64>) {
    let (trusted, wall) = (trusted(), wall());
    let jump = (trusted != UNGUARDED).then(|| wall.saturating_sub(since_boot()).saturating_sub(trusted));
    (wall, jump.filter(|jump| jump.saturating_abs() > STEP_MAX))
}

/// Now on the chain, in milliseconds since 1970: the real time, unless the configuration has a `chain_time`.
pub fn now() -> Timestamp {
    let real = real();
    adjustments(|own| own.chain_time.get().copied()).map_or(real, |chain| chain.at(real)).saturating_add(ahead())
}

/// Moves [`now`] forward, for `syndic-node dev`. Internal to Syndic's crates.
#[doc(hidden)]
pub fn advance(milliseconds: u64) {
    AHEAD.fetch_add(milliseconds, Ordering::Relaxed);
}

/// The sum of all calls of [`advance`], in milliseconds. Internal to Syndic's crates.
#[doc(hidden)]
pub fn ahead() -> u64 {
    AHEAD.load(Ordering::Relaxed)
}

/// Runs on the chain's time from now on.
pub fn follow(chain_time: ChainTime) {
    adjustments(|own| *own.chain_time.get_or_init(|| chain_time));
}

/// The `chain_time` of the configuration, as long as it is ahead of real time.
pub fn chain_time() -> Option<ChainTime> {
    adjustments(|own| own.chain_time.get().copied()).filter(|chain| real() < chain.ends())
}

/// The real time, in milliseconds since 1970.
pub fn real() -> Timestamp {
    let (wall, jump) = read();
    Timestamp::new(u64::try_from(wall.saturating_sub(jump.unwrap_or_default())).unwrap_or_default())
}

/// Trusts the wall clock as it reads now, and no later jump of it. A node that restarted itself trusts what it did before.
pub fn trust() {
    let inherited = std::env::var(HANDOVER).ok().and_then(|offset| offset.parse().ok());
    set_trusted(inherited.unwrap_or_else(|| wall().saturating_sub(since_boot())));
}

/// The environment variable with which a node restarts itself.
pub fn handover() -> (&'static str, String) {
    (HANDOVER, trusted().to_string())
}

/// Follows small steps, and a jump that brings the clock to the peers' time; gives a jump that is being ignored.
/// `ahead_of_peers` is how far [`now`] is ahead of their median.
pub fn review(ahead_of_peers: Option<i64>) -> Option<i64> {
    let (trusted, offset) = (trusted(), wall().saturating_sub(since_boot()));
    if trusted == UNGUARDED {
        return None;
    }
    let jump = offset.saturating_sub(trusted);
    let is_small = |step: i64| step.saturating_abs() <= STEP_MAX;
    if is_small(jump) || ahead_of_peers.is_some_and(|ahead| !is_small(ahead) && is_small(ahead.saturating_add(jump))) {
        set_trusted(offset);
        return None;
    }
    Some(jump)
}

/// Whether a pause of so many milliseconds since a moment is over; a clock that was set back ends it.
pub fn is_over(since: Timestamp, pause: u64, now: Timestamp) -> bool {
    since > now || now.since(since) >= pause
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_clock_that_is_set_back_ends_a_pause() {
        let over = |now: u64| is_over(Timestamp::new(28_800_000), 5_000, Timestamp::new(now));
        assert_eq!([28_800_000, 28_804_999, 28_805_000, 1].map(over), [false, false, true, true]);
    }
}
