//! The `indexes` setting.

use crate::config::{Config, ConfigError};

impl Config {
    /// Whether the node writes account histories and finds old transactions. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn has_indexes(&self) -> bool {
        self.setting("indexes") != "false"
    }
}

pub(super) fn check(config: &Config) -> Result<(), ConfigError> {
    match config.setting("indexes") {
        "true" | "false" => Ok(()),
        _ => Err(config.bad_setting("indexes", "expected true or false")),
    }
}
