//! Where the vote journal is, and which PKCS#11 key wraps the node's keys.

use crate::config::{Config, ConfigError};
use std::path::PathBuf;
use syndic_pkcs11::{Purpose, Uri};

impl Config {
    /// The directory with the vote journal, its mark and the next vote key. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn journal_directory(&self) -> PathBuf {
        self.setting_path("journal").unwrap_or_else(|| self.data.clone())
    }

    /// The wrapping key and the file with its PIN, if keys are wrapped.
    pub(crate) fn key_wrap(&self) -> Option<(Uri, PathBuf)> {
        Uri::read(self.setting("key_wrap"), Purpose::Wrapping).ok().zip(self.setting_path("key_wrap_pin"))
    }
}

pub(super) fn check(config: &Config) -> Result<(), ConfigError> {
    let directory = config.journal_directory();
    if ["journal", "next-vote-key"].iter().any(|name| directory.starts_with(config.data.join(name))) {
        return Err(config.bad_setting("journal", "the node uses this path itself: choose a directory outside `data`"));
    }
    let uri = config.setting("key_wrap");
    if uri.is_empty() {
        return Ok(());
    }
    Uri::read(uri, Purpose::Wrapping).map_err(|reason| config.bad_setting("key_wrap", reason))?;
    if config.setting("key_wrap_pin").is_empty() {
        return Err(config.bad_setting("key_wrap_pin", "it is required when `key_wrap` is set"));
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::path::Path;

    #[test]
    fn incomplete_settings_never_leave_keys_unwrapped() {
        let read = |lines: &str| Config::parse(Path::new("/n/node.toml"), &format!("institution = 'YZ'\n{lines}"));
        let uri = "key_wrap = 'pkcs11:token=Bank%20AB;serial=7;object=k;id=%01%ff?module-path=/p.so'";
        let (found, _) = read(&format!("{uri}\nkey_wrap_pin = 'pin'")).unwrap().key_wrap().unwrap();
        assert_eq!(
            (found.token.as_str(), found.selectors, found.id),
            ("Bank AB", vec![("serial", "7".to_owned())], Some(vec![1, 255]))
        );
        for (lines, expected) in [
            (uri, "required when `key_wrap` is set"),
            ("key_wrap = 'pkcs11:token=a;object=b'", "`module-path` is missing"),
            ("key_wrap = 'pkcs11:token=%;object=b?module-path=p'", "`token` is missing or invalid"),
            ("key_wrap = 'pkcs11:token=a;object=b?module-path=p&pin-source=x'", "leave the PIN out"),
            ("key_wrap = 'pkcs11:token=a;slot=1;object=b?module-path=p'", "`slot` is not supported"),
            ("journal = '/n/data/journal'", "outside `data`"),
        ] {
            let error = read(lines).unwrap_err().to_string();
            assert!(error.contains(expected), "{error}");
        }
    }
}
