//! The `backfill` setting.

use crate::config::{Config, ConfigError};
use crate::process::backfill::Target;

impl Config {
    /// The history that the node fetches in the background. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn backfill(&self) -> Target {
        Target::parse(self.setting("backfill")).unwrap_or_default()
    }
}

pub(super) fn check(config: &Config) -> Result<(), ConfigError> {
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
