//! The settings `backfill` and `recent_history_days`.

use crate::config::{Config, ConfigError};
use crate::process::backfill::Target;

impl Config {
    /// The history that the node fetches in the background. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn backfill(&self) -> Target {
        Target::parse(self.setting("backfill")).unwrap_or_default()
    }

    /// The age up to which readiness waits for history, within `keep`. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn recent_history_milliseconds(&self) -> u64 {
        let seconds = self.setting("recent_history_days").parse::<u64>().unwrap_or(0).saturating_mul(24 * 60 * 60);
        let kept = if self.keep == 0 { seconds } else { seconds.min(self.keep) };
        kept.saturating_mul(1000)
    }
}

pub(super) fn check(config: &Config) -> Result<(), ConfigError> {
    if config.setting("recent_history_days").parse::<u64>().is_err() {
        return Err(config.bad_setting("recent_history_days", "expected a number of days"));
    }
    match Target::parse(config.setting("backfill")) {
        Some(_) => Ok(()),
        None => Err(config.bad_setting("backfill", "expected \"off\", \"genesis\" or a date such as \"2026-01-31\"")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::path::Path;
    use syndic_types::numbers::Timestamp;

    #[test]
    fn the_target_is_off_the_genesis_or_a_date() {
        let read = |line: &str| {
            let config = Config::parse(Path::new("node.toml"), &format!("institution = \"AA\"\n{line}"));
            config.map(|config| config.backfill()).map_err(|error| error.to_string())
        };
        assert_eq!(read(""), Ok(Target::Off));
        assert_eq!(read("backfill = \"genesis\""), Ok(Target::Genesis));
        assert_eq!(read("backfill = \"1970-01-02\""), Ok(Target::Since(Timestamp::new(86_400_000))));
        assert!(read("backfill = \"2026-02-30\"").unwrap_err().contains("or a date"));
    }
}
