//! The other members' public URLs, at which a page offers to continue in a customer's existing wallet.

use crate::config::{Config, ConfigError, is_secure_url};
use syndic_types::institution::InstitutionCode;

impl Config {
    /// Each member's public URL, without a slash at the end. Internal to Syndic's crates.
    ///
    /// # Errors
    /// An item is malformed, or a member is named twice.
    #[doc(hidden)]
    pub fn member_urls(&self) -> Result<Vec<(InstitutionCode, String)>, ConfigError> {
        let mut urls: Vec<(InstitutionCode, String)> = Vec::new();
        for item in self.setting("member_urls").split(',').map(str::trim).filter(|item| !item.is_empty()) {
            let expected = || self.bad_setting("member_urls", format!("{item:?}: expected CODE=https://HOST"));
            let (code, url) = member_url(item).ok_or_else(expected)?;
            if urls.iter().any(|(known, _)| *known == code) {
                return Err(self.bad_setting("member_urls", format!("{code} is named twice")));
            }
            urls.push((code, url.to_owned()));
        }
        Ok(urls)
    }
}

/// A gift's secret is sent to this URL, so it must be encrypted and show its real host.
fn member_url(item: &str) -> Option<(InstitutionCode, &str)> {
    let (code, url) = item.split_once('=')?;
    let (code, url) = (code.trim().parse().ok()?, url.trim().trim_end_matches('/'));
    (is_secure_url(url) && !url.contains(['@', '?', '#', '\\', ' '])).then_some((code, url))
}

pub(super) fn check(config: &Config) -> Result<(), ConfigError> {
    config.member_urls().map(drop)
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::path::Path;

    #[test]
    fn each_member_has_one_encrypted_url() {
        let read = |urls: &str| {
            Config::parse(Path::new("/n/node.toml"), &format!("institution = 'AB'\nmember_urls = '{urls}'"))
        };
        let urls = read("CD=https://cd.example/pay/, EF=http://127.0.0.1:7200").unwrap().member_urls().unwrap();
        let urls: Vec<String> = urls.iter().map(|(code, url)| format!("{code} {url}")).collect();
        assert_eq!(urls, ["CD https://cd.example/pay", "EF http://127.0.0.1:7200"]);
        for (urls, expected) in [
            ("https://cd.example", "expected CODE="),
            ("CD=http://cd.example", "expected CODE="),
            ("CD=https://", "expected CODE="),
            ("CD=https://cd.example@other.example", "expected CODE="),
            ("CD=https://a.example,CD=https://b.example", "named twice"),
        ] {
            let error = read(urls).unwrap_err().to_string();
            assert!(error.contains(expected), "{error}");
        }
    }
}
