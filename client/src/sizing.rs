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
/// What a used key takes on the disk and in a Bloom filter, and a payment in the history and the search index. They are the figures
/// of `scripts/soak-age`, rounded up. Its payments have no texts, so the history has 90 bytes more.
const KEY_BYTES: u64 = 120;
const FILTER_BYTES: u64 = 2;
const HISTORY_BYTES: u64 = 300;
const SEARCH_BYTES: u64 = 100;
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
    search_gb_per_day: u64,
    /// Used keys, and the history and the search index of a year.
    disk_gb_with_one_year: u64,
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
        // As much again for compaction and snapshots.
        let key_disk_gb = keys.saturating_mul(2 * KEY_BYTES).div_ceil(GB);
        Self {
            payments_per_second: rate,
            state_entries_max: rate * DAY_SECONDS * PEAK_DAY,
            ids_per_institution_max: rate * HOUR_SECONDS * PEAK_HOUR,
            key_disk_gb,
            key_cache_mib: keys.saturating_mul(FILTER_BYTES).div_ceil(1 << 20).max(KEY_CACHE_MIB_MIN),
            history_gb_per_day: (rate * DAY_SECONDS * HISTORY_BYTES).div_ceil(GB),
            search_gb_per_day: (rate * DAY_SECONDS * SEARCH_BYTES).div_ceil(GB),
            disk_gb_with_one_year: key_disk_gb.saturating_add(history_gb(rate, 365)),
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

/// The history and the search index of some days.
const fn history_gb(rate: u64, days: u64) -> u64 {
    (rate * DAY_SECONDS * days * (HISTORY_BYTES + SEARCH_BYTES)).div_ceil(GB)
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
        writeln!(formatter, "  disk for searches        {} GB a day", self.search_gb_per_day)?;
        writeln!(formatter, "  disk in all              {} GB with one year of history", self.disk_gb_with_one_year)?;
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
    fn the_manuals_table_of_hardware_has_the_same_figures() {
        let check = |name: &str, cell: &dyn Fn(&Sizes) -> String| {
            let cells =
                [100, 1000, 2000, 10_000].map(|rate| cell(&Sizes::of(rate, Parameters::DEFAULT.order_retention)));
            let row = format!("{name} | {} |\n", cells.join(" | "));
            assert!(include_str!("../../docs/operate/capacity.md").contains(&row), "{row}");
        };
        let terabytes = |gb: u64| format!("{:.1} TB", gb as f64 / 1000.0);
        check("`key_cache`", &|sizes| format!("{} GiB", sizes.key_cache_mib.div_ceil(1024)));
        check("Disk for used keys", &|sizes| terabytes(sizes.key_disk_gb));
        for (name, days) in [("90 days", 90), ("one year", 365), ("three years", 3 * 365)] {
            check(name, &|sizes| terabytes(sizes.key_disk_gb + history_gb(sizes.payments_per_second, days)));
        }
    }

    #[test]
    fn the_sizes_cover_those_of_the_benchmark() {
        let first_figure = |row: &str| {
            let (_, rest) = include_str!("../../docs/reference/performance.md").split_once(row).unwrap();
            rest.split('|').nth(1).unwrap().trim().parse::<u64>().unwrap()
        };
        assert!(first_figure("bytes for each retained key") <= KEY_BYTES);
        assert!(first_figure("bytes of history for each payment") <= HISTORY_BYTES);
        assert!(first_figure("bytes of the search index for each payment") <= SEARCH_BYTES);
    }

    #[test]
    fn a_joining_member_gets_the_figures_from_the_genesis() {
        let sizes = Sizes::of(1000, Parameters::DEFAULT.order_retention);
        let raised = Parameters { state_entries_max: sizes.state_entries_max, ..Parameters::DEFAULT };
        assert_eq!(Sizes::implied_by(&raised).unwrap().to_string(), sizes.to_string());
        assert!(Sizes::implied_by(&Parameters::DEFAULT).is_none());
    }
}
