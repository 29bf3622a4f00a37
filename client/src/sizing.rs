//! What a network needs for its volume, members and distances. `docs/operate/capacity.md` explains the figures. Internal to
//! Syndic's crates.

use serde::Serialize;
use std::fmt;
use syndic_consensus::distance::Distance;
use syndic_types::genesis::Parameters;

/// The highest rate that can be sized.
pub const RATE_MAX: u64 = 100_000;
const MEASURED_RATE_MAX: u64 = 10_000;
const HOUR_SECONDS: u64 = 60 * 60;
const DAY_SECONDS: u64 = 24 * HOUR_SECONDS;
/// The busiest day and the busiest hour, as multiples of the average.
const PEAK_DAY: u64 = 2;
const PEAK_HOUR: u64 = 4;
/// What a used key takes on the disk and in a Bloom filter, and a payment in the history.
const KEY_BYTES: u64 = 200;
const FILTER_BYTES: u64 = 2;
const HISTORY_BYTES: u64 = 300;
/// The default of the node's `key_cache`.
const KEY_CACHE_MIB_MIN: u64 = 256;
const GB: u64 = 1_000_000_000;
/// The first protocol whose used keys are outside the state tree.
pub const PROTOCOL_MIN: u32 = 4;

/// What a volume needs.
#[derive(Debug, Serialize)]
#[non_exhaustive]
pub struct Sizes {
    payments_per_second: u64,
    /// The parameter of that name.
    pub state_entries_max: u64,
    /// The parameter of that name.
    pub ids_per_institution_max: u64,
    key_disk_gb: u64,
    key_cache_mib: u64,
    history_gb_per_day: u64,
    #[serde(flatten)]
    consensus: Option<ConsensusSizes>,
}

#[derive(Debug, Serialize)]
struct ConsensusSizes {
    block_batches_max: u16,
    leader_timeout: u64,
    leader_timeout_short: u64,
}

impl Sizes {
    /// Those of the volume for which a genesis has raised the state quota, if it has.
    pub fn implied_by(parameters: &Parameters) -> Option<Self> {
        let rate = parameters.state_entries_max / (DAY_SECONDS * PEAK_DAY);
        let is_raised = parameters.state_entries_max > Parameters::DEFAULT.state_entries_max;
        (is_raised && rate <= RATE_MAX && parameters.protocol >= PROTOCOL_MIN)
            .then(|| Self::of(rate, parameters.order_retention))
    }

    /// Each payment has one key, and any institution may send all of them. The retention is in milliseconds.
    pub fn of(rate: u64, retention: u64) -> Self {
        // A generation is dropped whole, so keys are stored for up to 1.5 times their retention.
        let keys = rate.saturating_mul(retention / 1000 * 3 / 2);
        Self {
            payments_per_second: rate,
            state_entries_max: rate * DAY_SECONDS * PEAK_DAY,
            ids_per_institution_max: rate * HOUR_SECONDS * PEAK_HOUR,
            // As much again for compaction and snapshots.
            key_disk_gb: keys.saturating_mul(2 * KEY_BYTES).div_ceil(GB),
            key_cache_mib: keys.saturating_mul(FILTER_BYTES).div_ceil(1 << 20).max(KEY_CACHE_MIB_MIN),
            history_gb_per_day: (rate * DAY_SECONDS * HISTORY_BYTES).div_ceil(GB),
            consensus: None,
        }
    }

    /// Adds the parameters for so many submitting members, with a round trip in milliseconds between them.
    #[must_use]
    pub fn with_members(self, members: u16, round_trip: u16) -> Self {
        let Parameters { block_batches_max, leader_timeout, leader_timeout_short, .. } =
            Distance::direct(round_trip.into()).suitable_parameters(members.into());
        Self { consensus: Some(ConsensusSizes { block_batches_max, leader_timeout, leader_timeout_short }), ..self }
    }
}

impl fmt::Display for Sizes {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let plural = if self.payments_per_second == 1 { "" } else { "s" };
        writeln!(formatter, "For {} payment{plural} a second, the quotas must be at least:", self.payments_per_second)?;
        writeln!(formatter, "  state_entries_max        {}", self.state_entries_max)?;
        writeln!(formatter, "  ids_per_institution_max  {}", self.ids_per_institution_max)?;
        writeln!(formatter, "Each node grows to need about:")?;
        writeln!(formatter, "  disk for used keys       {} GB", self.key_disk_gb)?;
        writeln!(formatter, "  memory for `key_cache`   {} MiB", self.key_cache_mib)?;
        writeln!(formatter, "  disk for history         {} GB a day", self.history_gb_per_day)?;
        if self.payments_per_second > MEASURED_RATE_MAX {
            writeln!(formatter, "One ledger may not sustain this rate: see docs/operate/capacity.md.")?;
        }
        write!(formatter, "Each operator sets `key_cache` in node.toml, within the machine's memory.")?;
        let Some(consensus) = &self.consensus else { return Ok(()) };
        writeln!(formatter, "\nFor these members and their distance, set under [parameters]:")?;
        writeln!(formatter, "  block_batches_max        {}", consensus.block_batches_max)?;
        writeln!(formatter, "  leader_timeout           {}", consensus.leader_timeout)?;
        write!(formatter, "  leader_timeout_short     {}", consensus.leader_timeout_short)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_manual_has_the_same_figures() {
        let sizes = Sizes::of(1000, Parameters::DEFAULT.order_retention);
        let length = sizes.to_string().len();
        let text = sizes.with_members(50, 200).to_string();
        for part in <[&str; 2]>::from(text.split_at(length)) {
            assert!(!part.is_empty() && include_str!("../../docs/operate/capacity.md").contains(part), "{text}");
        }
    }

    #[test]
    fn a_joining_member_gets_the_figures_from_the_genesis() {
        let sizes = Sizes::of(1000, Parameters::DEFAULT.order_retention);
        let raised = Parameters { state_entries_max: sizes.state_entries_max, ..Parameters::DEFAULT };
        assert_eq!(Sizes::implied_by(&raised).unwrap().to_string(), sizes.to_string());
        assert!(Sizes::implied_by(&Parameters::DEFAULT).is_none());
    }
}
