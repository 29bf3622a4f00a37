//! The time by which commands date their transactions and deadlines.

use std::sync::OnceLock;
use std::time::Duration;
use syndic_client::submission;
use syndic_client::time_text::ChainTime;
use syndic_types::numbers::Timestamp;

static CHAIN_TIME: OnceLock<ChainTime> = OnceLock::new();

/// Uses the chain's time from now on.
pub fn follow(chain_time: ChainTime) {
    CHAIN_TIME.get_or_init(|| chain_time);
}

/// This machine's time, or the chain's if `--chain-time` is given.
pub fn now() -> Timestamp {
    let real = submission::now();
    CHAIN_TIME.get().map_or(real, |chain| chain.at(real))
}

/// The time a while from now.
pub fn valid_for(validity: Duration) -> Timestamp {
    now().saturating_add(u64::try_from(validity.as_millis()).unwrap_or(u64::MAX))
}
