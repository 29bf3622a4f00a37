//! The estimate of how long state sync will still take.

use std::time::Duration;

/// How long the rest takes at the pace so far, once there is a pace.
pub(super) fn rest(done: u32, total: u32, elapsed: Duration) -> Option<Duration> {
    elapsed.saturating_mul(total.saturating_sub(done)).checked_div(done)
}

/// The same, to be said behind how much of something is done.
pub(super) fn left(done: u32, total: u32, elapsed: Duration) -> String {
    rest(done, total, elapsed)
        .map_or_else(String::new, |rest| format!(", about {} s left", rest.as_millis().div_ceil(1000)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_rest_takes_as_long_as_the_pace_so_far_says() {
        let check =
            |done, seconds, expected: &str| assert_eq!(left(done, 1030, Duration::from_secs(seconds)), expected);
        check(0, 5, "");
        check(103, 1, ", about 9 s left");
        check(1029, 60, ", about 1 s left");
        check(1030, 60, ", about 0 s left");
    }
}
