//! Settings that are no fields of [`Config`]. Each feature reads its own through methods that its module defines.

mod advertising;
mod backfill;
mod indexes;
mod key_cache;
mod member_urls;
pub(crate) mod secrets;
mod signature_backend;
mod standby;

pub mod gateways;
pub mod replicas;

use super::{Config, ConfigError, Source};
use std::path::{Path, PathBuf};

/// A feature's validation of its settings.
type Check = fn(&Config) -> Result<(), ConfigError>;

/// These run whenever a configuration is loaded or reloaded.
const CHECKS: &[Check] = &[
    replicas::check,
    backfill::check,
    indexes::check,
    key_cache::check,
    secrets::check,
    signature_backend::check,
    standby::check,
    advertising::check,
    check_retention,
    gateways::check,
    member_urls::check,
];

fn check_retention(config: &Config) -> Result<(), ConfigError> {
    const KEY: &str = "bank_retention_confirmed";
    config.setting(KEY).parse::<bool>().map(drop).map_err(|_| config.bad_setting(KEY, "expected true or false"))
}

impl Config {
    /// The effective value of a key; empty if it is not set. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn setting(&self, key: &str) -> &str {
        self.effective.iter().find(|(name, ..)| *name == key).map_or("", |(_, value, _)| value.as_str())
    }

    /// The path that a key names, relative to the configuration file; none if it is not set. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn setting_path(&self, key: &str) -> Option<PathBuf> {
        let directory = self.file.as_deref().and_then(Path::parent).unwrap_or(Path::new("."));
        Some(self.setting(key)).filter(|path| !path.is_empty()).map(|path| directory.join(path))
    }

    /// The error for a key with an unusable value, which names the value and its source. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn bad_setting(&self, key: &'static str, reason: impl Into<String>) -> ConfigError {
        let found = self.effective.iter().find(|(name, ..)| *name == key);
        let origin = found.map_or(Source::Default, |(.., source)| source.clone());
        ConfigError::BadValue { key, value: self.setting(key).to_owned(), origin, reason: reason.into() }
    }

    pub(super) fn check_features(self) -> Result<Self, ConfigError> {
        CHECKS.iter().try_for_each(|check| check(&self))?;
        Ok(self.with_replica_role())
    }
}
