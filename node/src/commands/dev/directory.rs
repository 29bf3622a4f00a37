//! The directory of a test network, and its key files.
//!
//! - A directory with other content is refused, so the command never writes into the files of a real node.
//! - Only a directory that this process created under a random name is ever removed.

use std::fs::{DirBuilder, File, OpenOptions};
use std::io::{self, Write};
use std::os::unix::fs::{DirBuilderExt, OpenOptionsExt};
use std::path::{Path, PathBuf};
use syndic_node_core::process::entropy;
use syndic_node_core::process::run_error::{RunError, said};
use syndic_types::hash::parse_hex;
use syndic_types::signature::SecretKey;

/// Marks a directory as a test network's. The running process holds a lock on it.
const MARK: &str = "syndic-dev.lock";
/// The protection line of the unprotected key files of `syndic keys new`.
const UNPROTECTED: &str = "none, for test networks only: whoever reads this file can sign with its key";

/// Adds the path to an I/O error.
pub(super) fn at(path: &Path) -> impl Fn(io::Error) -> RunError {
    move |error| said(format!("{}: {error}", path.display()))
}

#[derive(Debug)]
pub(super) struct Directory {
    /// An absolute path.
    pub(super) path: PathBuf,
    is_temporary: bool,
    /// Held until the end.
    _lock: Option<File>,
}

impl Directory {
    /// Opens or creates the directory `kept`, or else creates a temporary one.
    pub(super) fn open(kept: Option<&Path>) -> Result<Self, RunError> {
        let path = match kept {
            Some(path) => path.to_owned(),
            None => {
                let name = hex::encode(entropy::bytes::<8>().map_err(said)?);
                std::env::temp_dir().join(format!("syndic-dev-{name}"))
            }
        };
        let path = std::path::absolute(&path).map_err(at(&path))?;
        if path.to_str().is_none() {
            return Err(said(format!("{}: the path is not UTF-8; pass another one with --dir", path.display())));
        }
        DirBuilder::new().recursive(kept.is_some()).mode(0o700).create(&path).map_err(at(&path))?;
        let mut directory = Self { path, is_temporary: kept.is_none(), _lock: None };
        directory._lock = Some(directory.claim()?);
        for name in ["keys", "data"] {
            let path = directory.path.join(name);
            DirBuilder::new().recursive(true).mode(0o700).create(&path).map_err(at(&path))?;
        }
        Ok(directory)
    }

    fn claim(&self) -> Result<File, RunError> {
        let (mark, shown) = (self.path.join(MARK), self.path.display());
        if !mark.exists() && self.path.read_dir().map_err(at(&self.path))?.next().is_some() {
            return Err(said(format!(
                "{shown} is not empty and was not created by `syndic-node dev`: pass a new or empty directory"
            )));
        }
        let file = OpenOptions::new().append(true).create(true).open(&mark).map_err(at(&mark))?;
        file.try_lock().map_err(|error| {
            said(format!("cannot lock {shown}: {error}; stop the test network that uses it, or pass another --dir"))
        })?;
        Ok(file)
    }

    pub(super) fn genesis_file(&self) -> PathBuf {
        self.path.join("genesis.json")
    }

    pub(super) fn keys(&self) -> Keys {
        Keys(self.path.join("keys"))
    }
}

impl Drop for Directory {
    fn drop(&mut self) {
        if self.is_temporary
            && let Err(error) = std::fs::remove_dir_all(&self.path)
        {
            tracing::warn!("cannot remove {}: {error}", self.path.display());
        }
    }
}

/// The key files, each `NAME.key` in the format of `syndic keys new`.
pub(super) struct Keys(PathBuf);

impl Keys {
    pub(super) fn path(&self, name: &str) -> PathBuf {
        self.0.join(format!("{name}.key"))
    }

    /// Writes a random key. It replaces a file that an interrupted start left behind.
    pub(super) fn create(&self, name: &str) -> Result<SecretKey, RunError> {
        let (path, seed) = (self.path(name), entropy::bytes::<32>().map_err(said)?);
        let key = SecretKey::from_seed(&seed);
        let (public, secret) = (key.public(), hex::encode(seed));
        let text = format!("syndic key 1\npublic: {public}\nprotection: {UNPROTECTED}\nsecret: {secret}\n");
        let file = OpenOptions::new().write(true).create(true).truncate(true).mode(0o600).open(&path);
        file.and_then(|mut file| file.write_all(text.as_bytes())).map_err(at(&path))?;
        Ok(key)
    }

    /// Writes `NAME.public` beside a key, as `syndic testnet up` does.
    pub(super) fn write_public(&self, name: &str) -> Result<(), RunError> {
        let (path, public) = (self.0.join(format!("{name}.public")), self.read(name)?.public());
        std::fs::write(&path, format!("{public}\n")).map_err(at(&path))
    }

    pub(super) fn read(&self, name: &str) -> Result<SecretKey, RunError> {
        let path = self.path(name);
        let lost = |reason: String| {
            said(format!("{}: {reason}; restore the file, or start a new network with another --dir", path.display()))
        };
        let text = std::fs::read_to_string(&path).map_err(|error| lost(error.to_string()))?;
        let seed = text.lines().find_map(|line| parse_hex::<32>(line.strip_prefix("secret: ")?));
        seed.map(|seed| SecretKey::from_seed(&seed)).ok_or_else(|| lost("not an unprotected key file".to_owned()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_temporary_directory_is_removed_and_a_named_one_keeps_its_keys() {
        let temporary = Directory::open(None).unwrap().path.clone();
        assert!(!temporary.exists());

        let parent = tempfile::tempdir().unwrap();
        let path = parent.path().join("new/network");
        let directory = Directory::open(Some(&path)).unwrap();
        let (keys, key) = (directory.keys(), directory.keys().create("alice").unwrap());
        assert!(Directory::open(Some(&path)).unwrap_err().to_string().contains("cannot lock"));
        drop(directory);
        assert_eq!(keys.read("alice").unwrap().public(), key.public());
    }

    #[test]
    fn a_directory_with_other_files_is_refused_and_left_as_it_is() {
        let directory = tempfile::tempdir().unwrap();
        std::fs::write(directory.path().join("genesis.json"), "a real one").unwrap();
        assert!(Directory::open(Some(directory.path())).unwrap_err().to_string().contains("is not empty"));
        assert_eq!(directory.path().read_dir().unwrap().count(), 1);
    }
}
