//! The settings of a private ledger's node: the gateways to which it forwards requests about payments to other banks.

use crate::config::{Config, ConfigError, is_secure_url};
use std::path::PathBuf;

/// A request tries the gateways in turn, and must end within the API's deadline.
const GATEWAYS_MAX: usize = 4;

/// The gateways of a private ledger. Internal to Syndic's crates.
#[doc(hidden)]
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct GatewaySettings {
    /// The gateways' URLs, without a slash at the end; at least one.
    pub urls: Vec<String>,
    /// The file of the token that the gateways require.
    pub token: PathBuf,
    /// The certificates to trust instead of the system's.
    pub ca: Option<PathBuf>,
}

impl Config {
    /// The gateways, if the node belongs to a private ledger. Internal to Syndic's crates.
    ///
    /// # Errors
    /// The settings are incomplete or malformed.
    #[doc(hidden)]
    pub fn gateways(&self) -> Result<Option<GatewaySettings>, ConfigError> {
        self.gateways_in("gateways")
    }

    /// The gateways of the bank's core system, on a node of the shared ledger. Internal to Syndic's crates.
    ///
    /// # Errors
    /// The same.
    #[doc(hidden)]
    pub fn core_gateways(&self) -> Result<Option<GatewaySettings>, ConfigError> {
        self.gateways_in("core_gateways")
    }

    fn gateways_in(&self, key: &'static str) -> Result<Option<GatewaySettings>, ConfigError> {
        let items = self.setting(key).split(',').map(|url| url.trim().trim_end_matches('/'));
        let urls: Vec<String> = items.filter(|url| !url.is_empty()).map(str::to_owned).collect();
        if urls.is_empty() {
            return Ok(None);
        }
        if urls.len() > GATEWAYS_MAX {
            return Err(self.bad_setting(key, format!("at most {GATEWAYS_MAX} gateways are allowed")));
        }
        if !urls.iter().all(|url| is_secure_url(url) && !url.contains(['@', '?', '#'])) {
            let expected = "expected https://HOST:PORT, or http://ADDRESS:PORT with a loopback address";
            return Err(self.bad_setting(key, expected));
        }
        let token = self.setting_path("gateway_token");
        let token =
            token.ok_or_else(|| self.bad_setting("gateway_token", format!("it is required when `{key}` is set")))?;
        Ok(Some(GatewaySettings { urls, token, ca: self.setting_path("gateway_ca") }))
    }
}

pub(super) fn check(config: &Config) -> Result<(), ConfigError> {
    let has_details = ["gateway_token", "gateway_ca"].iter().any(|key| !config.setting(key).is_empty());
    match (config.gateways()?, config.core_gateways()?) {
        (Some(_), Some(_)) => Err(config.bad_setting("core_gateways", "it cannot be set together with `gateways`")),
        (None, None) if has_details => {
            Err(config.bad_setting("gateways", "it is required when another `gateway_` key is set"))
        }
        _ => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::path::Path;

    #[test]
    fn gateways_need_a_token_and_an_encrypted_or_local_connection() {
        let read = |lines: &str| Config::parse(Path::new("/n/node.toml"), &format!("institution = 'AB'\n{lines}"));
        let with = |urls: &str| format!("gateways = '{urls}'\ngateway_token = 'token'");
        assert_eq!(read("").unwrap().gateways().unwrap(), None);
        let settings = read(&with("https://one.example:7300/, http://127.0.0.1:7301")).unwrap().gateways().unwrap();
        assert_eq!(settings.unwrap().urls, ["https://one.example:7300", "http://127.0.0.1:7301"]);
        for (lines, expected) in [
            (with("http://one.example:7300"), "expected https://"),
            (with("https://name:password@one.example"), "expected https://"),
            (with(&["https://one.example"; 5].join(",")), "at most 4"),
            (with("https://one.example") + "\ncore_gateways = 'https://two.example'", "together with"),
            (with(""), "required when another"),
            ("gateways = 'https://one.example'".to_owned(), "`gateway_token`"),
        ] {
            let error = read(&lines).unwrap_err().to_string();
            assert!(error.contains(expected), "{error}");
        }
    }
}
