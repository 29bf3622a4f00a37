//! The settings for institutions with two machines: `link_key` and `standby_peers`.

use crate::config::{Config, ConfigError, Peers, read_peers};
use std::path::PathBuf;

impl Config {
    /// The file of the key under which this machine connects, if it is its institution's second machine. Internal to Syndic's
    /// crates.
    #[doc(hidden)]
    pub fn link_key(&self) -> Option<PathBuf> {
        self.setting_path("link_key")
    }

    /// The addresses of the second machines, and the link keys that are named with them.
    pub(crate) fn standby_peers(&self) -> Peers {
        read_peers(self.setting("standby_peers")).unwrap_or_default()
    }
}

pub(super) fn check(config: &Config) -> Result<(), ConfigError> {
    read_peers(config.setting("standby_peers")).map_err(|reason| config.bad_setting("standby_peers", reason))?;
    if config.link_key().is_some() && !config.setting("upstream").is_empty() {
        return Err(config.bad_setting("link_key", "a replica has no link key: remove `link_key` or `upstream`"));
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::path::Path;

    #[test]
    fn an_address_of_a_second_machine_needs_a_port() {
        let parse = |list: &str| {
            Config::parse(Path::new("node.toml"), &format!("institution = \"AB\"\nstandby_peers = \"{list}\"\n"))
        };
        assert_eq!(parse("CD=cd-2.example:7000").unwrap().standby_peers().0.len(), 1);
        let refused = parse("CD=cd-2.example").unwrap_err().to_string();
        assert!(refused.contains("`standby_peers`") && refused.contains("has no port"), "{refused}");
    }
}
