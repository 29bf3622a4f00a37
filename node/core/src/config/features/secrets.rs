//! Where the vote journal is, and which PKCS#11 key wraps the node's keys.

use crate::config::{Config, ConfigError};
use std::path::PathBuf;
use std::str::FromStr;

/// The attributes that a URI may have. `type` selects nothing, because only secret keys are searched for.
const ATTRIBUTES: [&str; 8] = ["token", "serial", "model", "manufacturer", "object", "id", "type", "module-path"];

/// The parts of a PKCS#11 URI (RFC 7512) that select a library, a token and a key.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct KeyUri {
    pub(crate) module: String,
    pub(crate) token: String,
    pub(crate) serial: Option<String>,
    pub(crate) model: Option<String>,
    pub(crate) manufacturer: Option<String>,
    pub(crate) object: String,
    pub(crate) id: Option<Vec<u8>>,
}

impl FromStr for KeyUri {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let expected = "expected pkcs11:token=LABEL;object=LABEL?module-path=/path/to/library.so";
        let attributes = text.strip_prefix("pkcs11:").ok_or(expected)?.split([';', '?', '&']);
        let pairs: Vec<(&str, &str)> = attributes.filter_map(|pair| pair.split_once('=')).collect();
        if pairs.iter().any(|(name, _)| name.starts_with("pin-")) {
            return Err("leave the PIN out of the URI, and set `key_wrap_pin` to a file that holds it".to_owned());
        }
        // A selector that was ignored could send the PIN to another token.
        if let Some((name, _)) = pairs.iter().find(|(name, _)| !ATTRIBUTES.contains(name)) {
            return Err(format!("the URI attribute `{name}` is not supported: use only {}", ATTRIBUTES.join(", ")));
        }
        let invalid = |name: &str| format!("`{name}` is missing or invalid; {expected}");
        let bytes = |name: &str| {
            let value = pairs.iter().find(|(found, value)| *found == name && !value.is_empty());
            value.map(|(_, value)| percent_decoded(value).ok_or_else(|| invalid(name))).transpose()
        };
        let optional = |name: &str| -> Result<Option<String>, String> {
            bytes(name)?.map(String::from_utf8).transpose().map_err(|_| invalid(name))
        };
        let required = |name: &str| -> Result<String, String> { optional(name)?.ok_or_else(|| invalid(name)) };
        Ok(Self {
            module: required("module-path")?,
            token: required("token")?,
            serial: optional("serial")?,
            model: optional("model")?,
            manufacturer: optional("manufacturer")?,
            object: required("object")?,
            id: bytes("id")?,
        })
    }
}

fn percent_decoded(text: &str) -> Option<Vec<u8>> {
    let mut pieces = text.split('%');
    let mut bytes = pieces.next()?.as_bytes().to_vec();
    for piece in pieces {
        bytes.extend(hex::decode(piece.get(..2)?).ok()?);
        bytes.extend(piece.get(2..)?.bytes());
    }
    Some(bytes)
}

impl Config {
    /// The directory with the vote journal, its mark and the next vote key. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn journal_directory(&self) -> PathBuf {
        self.setting_path("journal").unwrap_or_else(|| self.data.clone())
    }

    /// The wrapping key and the file with its PIN, if keys are wrapped.
    pub(crate) fn key_wrap(&self) -> Option<(KeyUri, PathBuf)> {
        self.setting("key_wrap").parse().ok().zip(self.setting_path("key_wrap_pin"))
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
    uri.parse::<KeyUri>().map_err(|reason| config.bad_setting("key_wrap", reason))?;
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
            (found.token.as_str(), found.serial.as_deref(), found.id),
            ("Bank AB", Some("7"), Some(vec![1, 255]))
        );
        for (lines, expected) in [
            (uri, "required when `key_wrap` is set"),
            ("key_wrap = 'pkcs11:token=a;object=b'", "`module-path` is missing"),
            ("key_wrap = 'pkcs11:token=%;object=b?module-path=p'", "`token` is missing or invalid"),
            ("key_wrap = 'pkcs11:token=a;object=b?module-path=p&pin-source=x'", "leave the PIN out"),
            ("key_wrap = 'pkcs11:token=a;slot-id=1;object=b?module-path=p'", "`slot-id` is not supported"),
            ("journal = '/n/data/journal'", "outside `data`"),
        ] {
            let error = read(lines).unwrap_err().to_string();
            assert!(error.contains(expected), "{error}");
        }
    }
}
