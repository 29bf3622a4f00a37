//! Named profiles: the nodes and credentials of a connection, in one TOML file with a table for each name.

use crate::client::{Client, ClientOptions, OptionsError};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::fmt;
use std::io::{ErrorKind, Read, Write};
use std::os::unix::fs::{DirBuilderExt, OpenOptionsExt};
use std::path::{Path, PathBuf};

/// How to reach some nodes of one chain.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Profile {
    /// Their URLs.
    pub nodes: Vec<String>,
    /// A token for each node, in the same order; or none at all.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub tokens: Vec<String>,
    /// Instead of `tokens`: a file for each node that holds its token, and is read at each use.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub token_files: Vec<PathBuf>,
    /// The CA certificates to trust instead of the system's.
    pub ca: Option<PathBuf>,
    /// A client certificate, with its private key unless that is in `client_key`.
    pub client_certificate: Option<PathBuf>,
    /// The private key of the client certificate.
    pub client_key: Option<PathBuf>,
}

impl fmt::Debug for Profile {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Profile").field("nodes", &self.nodes).finish_non_exhaustive()
    }
}

/// Why a profile can't be used.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum ProfileError {
    /// A file can't be read or written.
    #[error("{}: {reason}", path.display())]
    File {
        /// The file.
        path: PathBuf,
        /// Why.
        reason: String,
    },
    /// No profile has this name.
    #[error("there is no profile {0:?}")]
    Unknown(String),
    /// Neither `SYNDIC_PROFILES` nor a home directory is set.
    #[error("cannot locate the profiles: set SYNDIC_PROFILES to the path of their file")]
    NoHome,
    /// One institution's token would be shown to the node of another.
    #[error("{tokens} token(s) for {nodes} node(s): give one token for each node, in the same order")]
    Tokens {
        /// How many tokens there are.
        tokens: usize,
        /// How many nodes there are.
        nodes: usize,
    },
    /// A token, certificate or address is invalid.
    #[error(transparent)]
    Options(#[from] OptionsError),
}

/// Reads profiles, a token or certificates. The limit leaves room for a system's whole bundle of CA certificates.
fn read_bytes(path: &Path) -> std::io::Result<Vec<u8>> {
    const BYTES_MAX: u64 = 4 * 1024 * 1024;
    let mut bytes = Vec::new();
    std::fs::File::open(path)?.take(BYTES_MAX + 1).read_to_end(&mut bytes)?;
    if bytes.len() as u64 > BYTES_MAX {
        return Err(std::io::Error::other(format!("the file is larger than the limit of {} MiB", BYTES_MAX >> 20)));
    }
    Ok(bytes)
}

fn fault(path: &Path, reason: impl ToString) -> ProfileError {
    ProfileError::File { path: path.to_owned(), reason: reason.to_string() }
}

impl Profile {
    /// The profile of this name in the user's file.
    ///
    /// # Errors
    /// There is none, or the file can't be read.
    pub fn named(name: &str) -> Result<Self, ProfileError> {
        read(&default_path()?)?.remove(name).ok_or_else(|| ProfileError::Unknown(name.to_owned()))
    }

    /// Its credentials, with its files read.
    ///
    /// # Errors
    /// A file can't be read, or the tokens do not fit the nodes.
    pub fn options(&self) -> Result<ClientOptions, ProfileError> {
        let bytes = |path: &PathBuf| read_bytes(path).map_err(|error| fault(path, error));
        let mut tokens = self.tokens.clone();
        for path in &self.token_files {
            tokens.push(String::from_utf8_lossy(&bytes(path)?).into_owned());
        }
        if !tokens.is_empty() && tokens.len() != self.nodes.len() {
            return Err(ProfileError::Tokens { tokens: tokens.len(), nodes: self.nodes.len() });
        }
        let mut options = ClientOptions::default();
        for (node, token) in self.nodes.iter().zip(&tokens) {
            options = options.token(node, token)?;
        }
        if let Some(path) = &self.ca {
            options = options.ca(bytes(path)?);
        }
        if let Some(path) = &self.client_certificate {
            let key = self.client_key.as_ref().map(bytes).transpose()?.unwrap_or_default();
            options = options.client_certificate([bytes(path)?, key].join(&b'\n'));
        }
        Ok(options)
    }

    /// A client of its nodes.
    ///
    /// # Errors
    /// As for [`Self::options`], or a node's URL is invalid.
    pub fn client(&self) -> Result<Client, ProfileError> {
        Ok(Client::with_options(&self.nodes, self.options()?)?)
    }

    /// Makes its relative paths relative to a directory.
    pub fn resolve_in(&mut self, directory: &Path) {
        let single = [&mut self.ca, &mut self.client_certificate, &mut self.client_key];
        single.into_iter().flatten().chain(&mut self.token_files).for_each(|path| *path = directory.join(&*path));
    }
}

/// `SYNDIC_PROFILES`, or `syndic/profiles.toml` in the user's configuration directory.
///
/// # Errors
/// The environment names neither.
pub fn default_path() -> Result<PathBuf, ProfileError> {
    let path = |name: &str| std::env::var_os(name).filter(|value| !value.is_empty()).map(PathBuf::from);
    let directory = || path("XDG_CONFIG_HOME").or_else(|| Some(path("HOME")?.join(".config")));
    path("SYNDIC_PROFILES").or_else(|| Some(directory()?.join("syndic/profiles.toml"))).ok_or(ProfileError::NoHome)
}

/// The profiles in a file; none if it does not exist. Their relative paths are relative to the file.
///
/// # Errors
/// It can't be read.
pub fn read(path: &Path) -> Result<BTreeMap<String, Profile>, ProfileError> {
    let text = match read_bytes(path).and_then(|bytes| String::from_utf8(bytes).map_err(std::io::Error::other)) {
        Err(error) if error.kind() == ErrorKind::NotFound => String::new(),
        other => other.map_err(|error| fault(path, error))?,
    };
    // The parser's own text would quote the line, which may hold a token.
    let mut profiles: BTreeMap<String, Profile> = toml::from_str(&text).map_err(|error| {
        let before = error.span().and_then(|span| text.get(..span.start)).unwrap_or_default();
        let reason = error.message().split('"').next().unwrap_or_default();
        fault(path, format!("line {}: {}", before.matches('\n').count() + 1, reason.trim_end()))
    })?;
    let file = std::path::absolute(path).map_err(|error| fault(path, error))?;
    profiles.values_mut().for_each(|profile| profile.resolve_in(file.parent().unwrap_or(&file)));
    Ok(profiles)
}

/// Replaces the file at once. Only its owner can read it.
///
/// # Errors
/// It can't be written.
pub fn write(path: &Path, profiles: &BTreeMap<String, Profile>) -> Result<(), ProfileError> {
    let text = toml::to_string(profiles).map_err(|error| fault(path, error))?;
    let next = path.with_extension(format!("new-{}", std::process::id()));
    let replace = || {
        std::fs::DirBuilder::new().recursive(true).mode(0o700).create(path.parent().unwrap_or(Path::new("")))?;
        let mut file = std::fs::OpenOptions::new().write(true).create_new(true).mode(0o600).open(&next)?;
        file.write_all(text.as_bytes()).and_then(|()| file.sync_all())?;
        std::fs::rename(&next, path)
    };
    replace().map_err(|error| fault(path, error))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_token_goes_to_one_node_and_never_in_clear_over_a_network() {
        let check = |nodes: &[&str], tokens: &[&str]| {
            let [nodes, tokens] = [nodes, tokens].map(|texts| texts.iter().map(|text| (*text).to_owned()).collect());
            Profile { nodes, tokens, ..Profile::default() }.options().map(drop).map_err(|error| error.to_string())
        };
        assert_eq!(check(&["https://a.example", "http://127.0.0.1:1", "http://[::1]:1"], &["a", "b\r\n", "c"]), Ok(()));
        assert!(check(&["https://a.example", "https://b.example"], &["a"]).unwrap_err().contains("one token for each"));
        assert!(check(&["http://a.example"], &["a"]).unwrap_err().contains("use https://"));
        assert!(check(&["https://a.example"], &["a b"]).unwrap_err().contains("invalid characters"));
    }

    #[test]
    fn a_file_is_read_as_editors_save_it_and_its_errors_quote_no_token() {
        let directory = tempfile::tempdir().unwrap();
        let path = directory.path().join("profiles.toml");
        std::fs::write(&path, "\u{feff}[bank]\r\nnodes = ['https://a.example']\r\nca = 'ca.pem'\r\n").unwrap();
        let profiles = read(&path).unwrap();
        assert_eq!(profiles["bank"].ca, Some(directory.path().join("ca.pem")));
        write(&path, &profiles).unwrap();
        assert_eq!(read(&path).unwrap(), profiles);
        for wrong in ["[bank]\ntokens = 'secret'", "[bank]\ntokens = [secret]"] {
            std::fs::write(&path, wrong).unwrap();
            let error = read(&path).unwrap_err().to_string();
            assert!(error.contains("line 2") && !error.contains("secret"), "{error}");
        }
    }
}
