//! Quotas: how much one peer may send. A leaky bucket in integers; time is an argument.
//!
//! - below the burst everything passes; between one burst and two it is dropped; above two it is a flood
//! - a peer that keeps to the rate is never dropped, whatever it did before, once the bucket has drained

use crate::bounds::{
    ANSWER_RATE, BATCH_RATE, CALL_RATE, GOSSIP_RATE, MESSAGE_RATE, REPLY_RATE, REQUEST_RATE, Rate, STREAM_RATE,
};
use std::time::Instant;

/// What a charge came to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Charge {
    /// Take it.
    Within,
    /// Drop it and count it.
    Over,
    /// Drop it and disconnect the peer.
    Flood,
}

/// The quotas of one peer. They live as long as its place on the list, so reconnecting gains nothing.
#[derive(Debug)]
pub(crate) struct Quotas {
    pub(crate) messages: Quota,
    pub(crate) batches: Quota,
    pub(crate) gossip: Quota,
    pub(crate) requests: Quota,
    pub(crate) answers: Quota,
    pub(crate) streams: Quota,
    pub(crate) calls: Quota,
    pub(crate) replies: Quota,
}

impl Quotas {
    pub(crate) fn new(now: Instant) -> Self {
        Self {
            messages: Quota::new(MESSAGE_RATE, now),
            batches: Quota::new(BATCH_RATE, now),
            gossip: Quota::new(GOSSIP_RATE, now),
            requests: Quota::new(REQUEST_RATE, now),
            answers: Quota::new(ANSWER_RATE, now),
            streams: Quota::new(STREAM_RATE, now),
            calls: Quota::new(CALL_RATE, now),
            replies: Quota::new(REPLY_RATE, now),
        }
    }
}

/// A rate of things and bytes, and how far it is used up.
#[derive(Debug)]
pub(crate) struct Quota {
    rate: Rate,
    count: Bucket,
    bytes: Bucket,
}

impl Quota {
    pub(crate) const fn new(rate: Rate, now: Instant) -> Self {
        Self { rate, count: Bucket { level: 0, drained: now }, bytes: Bucket { level: 0, drained: now } }
    }

    /// Charges one thing of so many bytes.
    pub(crate) fn charge(&mut self, now: Instant, bytes: usize) -> Charge {
        let Rate { count, bytes: bytes_rate, burst_seconds } = self.rate;
        let by_count = self.count.add(now, 1, count, burst_seconds);
        let bytes = u64::try_from(bytes).unwrap_or(u64::MAX);
        let by_bytes = self.bytes.add(now, bytes, bytes_rate, burst_seconds);
        match (by_count, by_bytes) {
            (Charge::Flood, _) | (_, Charge::Flood) => Charge::Flood,
            (Charge::Over, _) | (_, Charge::Over) => Charge::Over,
            (Charge::Within, Charge::Within) => Charge::Within,
        }
    }
}

/// What was sent, in thousandths, less what has drained since.
#[derive(Debug)]
struct Bucket {
    level: u64,
    drained: Instant,
}

impl Bucket {
    fn add(&mut self, now: Instant, amount: u64, rate: u64, burst_seconds: u64) -> Charge {
        let elapsed = now.saturating_duration_since(self.drained);
        let drained = u64::try_from(elapsed.as_millis()).unwrap_or(u64::MAX).saturating_mul(rate);
        if drained > 0 {
            self.level = self.level.saturating_sub(drained);
            self.drained = now;
        }
        let burst = rate.saturating_mul(burst_seconds).saturating_mul(1000);
        self.level = self.level.saturating_add(amount.saturating_mul(1000)).min(burst.saturating_mul(3));
        if self.level <= burst {
            Charge::Within
        } else if self.level <= burst.saturating_mul(2) {
            Charge::Over
        } else {
            Charge::Flood
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::time::Duration;

    const RATE: Rate = Rate { count: 10, bytes: 1_000, burst_seconds: 2 };

    fn check(bytes: usize, every: Duration, times: usize, expected: &[(Charge, usize)]) {
        let start = Instant::now();
        let mut quota = Quota::new(RATE, start);
        let mut found = [(Charge::Within, 0), (Charge::Over, 0), (Charge::Flood, 0)];
        for time in 0..times {
            let charge = quota.charge(start + every * u32::try_from(time).unwrap(), bytes);
            found.iter_mut().filter(|(kind, _)| *kind == charge).for_each(|(_, count)| *count += 1);
        }
        assert_eq!(found.iter().copied().filter(|(_, count)| *count > 0).collect::<Vec<_>>(), expected);
    }

    #[test]
    fn who_keeps_to_the_rate_is_never_dropped() {
        check(100, Duration::from_millis(100), 10_000, &[(Charge::Within, 10_000)]);
    }

    #[test]
    fn a_burst_passes_then_is_dropped_then_is_a_flood() {
        check(1, Duration::ZERO, 60, &[(Charge::Within, 20), (Charge::Over, 20), (Charge::Flood, 20)]);
    }

    #[test]
    fn bytes_count_as_well_as_things() {
        check(1_000, Duration::ZERO, 5, &[(Charge::Within, 2), (Charge::Over, 2), (Charge::Flood, 1)]);
    }

    #[test]
    fn the_bucket_drains() {
        let start = Instant::now();
        let mut quota = Quota::new(RATE, start);
        while quota.charge(start, 0) != Charge::Flood {}
        assert_eq!(quota.charge(start + Duration::from_secs(10), 0), Charge::Within);
    }

    #[test]
    fn calls_within_a_millisecond_do_not_lose_the_time_between_them() {
        check(0, Duration::from_micros(100), 100, &[(Charge::Within, 20), (Charge::Over, 20), (Charge::Flood, 60)]);
        check(0, Duration::from_millis(101), 1_000, &[(Charge::Within, 1_000)]);
    }
}
