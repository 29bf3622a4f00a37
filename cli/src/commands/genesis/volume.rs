//! Sizes a network's quotas, disks and memory from its expected volume. `docs/operate/capacity.md` explains the figures.
//!
//! - Without a volume, no parameter changes.
//! - A quota is never lowered, and one that the description sets is never changed.

use super::{Description, changed_parameters};
use crate::context::GlobalArguments;
use crate::terminal::output;
use clap::Args;
use serde::Serialize;
use std::fmt;
use std::io::{IsTerminal, stderr, stdin, stdout};
use syndic_back_office::failure::Failure;
use syndic_client::genesis_file::ParametersEntry;
use syndic_types::genesis::Parameters;

const RATE_MAX: u64 = 100_000;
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
const PROTOCOL_MIN: u32 = 4;

#[derive(Debug, Args)]
pub(crate) struct Volume {
    /// Expected payments a second in the whole network, as a daily average; sizes the quotas, and prints the disk and memory
    /// needed. Without it, a terminal is asked, and a script keeps the default quotas
    #[arg(long, value_name = "RATE", value_parser = rate)]
    payments_per_second: Option<u64>,
}

/// What a volume needs.
#[derive(Debug, Serialize)]
pub(crate) struct Sizes {
    payments_per_second: u64,
    state_entries_max: u64,
    ids_per_institution_max: u64,
    key_disk_gb: u64,
    key_cache_mib: u64,
    history_gb_per_day: u64,
}

pub(super) fn rate(text: &str) -> Result<u64, String> {
    let rate = text.parse::<u64>().ok().filter(|rate| (1..=RATE_MAX).contains(rate));
    rate.ok_or_else(|| format!("expected a whole number of payments a second from 1 to {RATE_MAX}"))
}

impl Volume {
    /// A description with the quotas for the expected volume. Prints what each node needs.
    pub(crate) fn apply(&self, global: &GlobalArguments, description: String) -> Result<String, Failure> {
        let may_ask = !global.json && stdin().is_terminal() && stdout().is_terminal() && stderr().is_terminal();
        let rate = if self.payments_per_second.is_none() && may_ask { ask()? } else { self.payments_per_second };
        let Some(rate) = rate else { return Ok(description) };
        let (description, sizes) = sized(&description, rate)?;
        output::note(format_args!("{sizes}"));
        Ok(description)
    }
}

fn ask() -> Result<Option<u64>, Failure> {
    loop {
        output::note(format_args!(
            "How many payments a second do you expect in the whole network, as a daily average? Press Enter to leave the \
             quotas unchanged."
        ));
        let mut line = String::new();
        stdin().read_line(&mut line).map_err(Failure::usage)?;
        match rate(line.trim()) {
            Ok(rate) => return Ok(Some(rate)),
            Err(_) if line.trim().is_empty() => return Ok(None),
            Err(reason) => output::note(format_args!("{reason}")),
        }
    }
}

pub(super) fn sized(description: &str, rate: u64) -> Result<(String, Sizes), Failure> {
    let described: Description = toml::from_str(description).map_err(Failure::usage)?;
    let given = changed_parameters(&ParametersEntry::from(&Parameters::DEFAULT), &described.parameters)?;
    if given.protocol < PROTOCOL_MIN {
        return Err(Failure::usage(format!("sizing by volume needs protocol {PROTOCOL_MIN} or later"))
            .hint("set the quotas under [parameters] instead"));
    }
    let (sizes, mut parameters) = (Sizes::of(rate, given.order_retention.0), described.parameters);
    for (name, value, needed) in [
        ("state_entries_max", given.state_entries_max.0, sizes.state_entries_max),
        ("ids_per_institution_max", given.ids_per_institution_max.0, sizes.ids_per_institution_max),
    ] {
        if value < needed && parameters.insert(name.to_owned(), needed.to_string().into()).is_some() {
            return Err(Failure::usage(format!("{name} is {value}, but {rate} payments a second need {needed}"))
                .hint("raise it, or remove it from the description"));
        }
    }
    let mut table: toml::Table = toml::from_str(description).map_err(Failure::usage)?;
    table.insert("parameters".to_owned(), toml::Value::try_from(parameters).map_err(Failure::usage)?);
    Ok((toml::to_string(&table).map_err(Failure::usage)?, sizes))
}

impl Sizes {
    /// Those of the volume for which a genesis has raised the state quota, if it has.
    pub(crate) fn implied_by(parameters: &Parameters) -> Option<Self> {
        let rate = parameters.state_entries_max / (DAY_SECONDS * PEAK_DAY);
        let is_raised = parameters.state_entries_max > Parameters::DEFAULT.state_entries_max;
        (is_raised && rate <= RATE_MAX && parameters.protocol >= PROTOCOL_MIN)
            .then(|| Self::of(rate, parameters.order_retention))
    }

    /// Each payment has one key, and any institution may send all of them. The retention is in milliseconds.
    pub(super) fn of(rate: u64, retention: u64) -> Self {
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
        }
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
        write!(formatter, "Each operator sets `key_cache` in node.toml, within the machine's memory.")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_manual_has_the_same_figures() {
        let sizes = Sizes::of(1000, Parameters::DEFAULT.order_retention).to_string();
        assert!(include_str!("../../../../docs/operate/capacity.md").contains(&sizes), "{sizes}");
    }

    #[test]
    fn a_joining_member_gets_the_figures_from_the_genesis() {
        let sizes = Sizes::of(1000, Parameters::DEFAULT.order_retention);
        let raised = Parameters { state_entries_max: sizes.state_entries_max, ..Parameters::DEFAULT };
        assert_eq!(Sizes::implied_by(&raised).unwrap().to_string(), sizes.to_string());
        assert!(Sizes::implied_by(&Parameters::DEFAULT).is_none());
    }

    #[test]
    fn bad_rates_and_contradicting_descriptions_are_refused() {
        assert!(["", "0", "-1", "1.5", "1,000", "100001"].iter().all(|text| rate(text).is_err()));
        let error = |line: &str| sized(&format!("name = 'x'\n[parameters]\n{line}"), 10).unwrap_err().error;
        assert_eq!(error("state_entries_max = 5"), "state_entries_max is 5, but 10 payments a second need 1728000");
        assert!(error("protocol = 3").contains("needs protocol 4"));
    }
}
