//! `key_cache`: the memory for finding used order keys and idempotency keys.

use crate::config::{Config, ConfigError};

impl Config {
    /// The memory for finding used keys, in bytes. Internal to Syndic's crates.
    ///
    /// # Errors
    /// The setting is no valid size.
    #[doc(hidden)]
    pub fn key_cache(&self) -> Result<usize, ConfigError> {
        match self.setting("key_cache").parse::<usize>() {
            Ok(mebibytes @ 1..=1_073_741_824) => Ok(mebibytes * 1024 * 1024),
            _ => Err(self.bad_setting("key_cache", "expected a size in MiB from 1 to 1073741824")),
        }
    }
}

pub(super) fn check(config: &Config) -> Result<(), ConfigError> {
    config.key_cache().map(drop)
}
