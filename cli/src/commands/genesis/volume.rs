//! Sizes a network's quotas, disks and memory from its expected volume. `docs/operate/capacity.md` explains the figures.
//!
//! - Without a volume, no parameter changes.
//! - A quota is never lowered, and one that the description sets is never changed.

use super::{Description, changed_parameters};
use crate::context::GlobalArguments;
use crate::terminal::output;
use clap::Args;
use std::io::{IsTerminal, stderr, stdin, stdout};
use syndic_back_office::failure::Failure;
use syndic_client::genesis_file::ParametersEntry;
use syndic_client::sizing::{PROTOCOL_MIN, RATE_MAX, Sizes};
use syndic_types::genesis::Parameters;

#[derive(Debug, Args)]
pub(crate) struct Volume {
    /// Expected payments a second in the whole network, as a daily average; sizes the quotas, and prints the disk and memory
    /// needed. Without it, a terminal is asked, and a script keeps the default quotas
    #[arg(long, value_name = "RATE", value_parser = rate)]
    payments_per_second: Option<u64>,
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn bad_rates_and_contradicting_descriptions_are_refused() {
        assert!(["", "0", "-1", "1.5", "1,000", "100001"].iter().all(|text| rate(text).is_err()));
        let error = |line: &str| sized(&format!("name = 'x'\n[parameters]\n{line}"), 10).unwrap_err().error;
        assert_eq!(error("state_entries_max = 5"), "state_entries_max is 5, but 10 payments a second need 1728000");
        assert!(error("protocol = 3").contains("needs protocol 4"));
    }
}
