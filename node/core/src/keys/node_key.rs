//! The node's identity keys in their file. Only its owner can read the file, and with `key_wrap` the keys in it are
//! wrapped by a PKCS#11 key.
//!
//! - a key a line, the newest last: one that is to replace another is there before the members decide about it;
//! - whichever of them others know a node by, it has it at hand, also one that was made since it started;
//! - a key is on the disk before anybody is told its public half.

use super::key_wrap::KeyWrap;
use crate::config::Config;
use crate::process::file_error::cure;
use crate::process::run_error::{RunError, said};
use rustix::fs::{FlockOperation, flock};
use std::fs::File;
use std::io::{ErrorKind, Write};
use std::os::unix::fs::{MetadataExt, OpenOptionsExt, PermissionsExt, chown};
use std::path::{Path, PathBuf};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use syndic_types::hash::parse_hex;
use syndic_types::signature::{PublicKey, SecretKey};
use tokio::time::Instant;

const HEADER: &str = "syndic node key v1 (secret: whoever has it can speak for this node)";
const WRAPPED_HEADER: &str = "syndic node key v1 (wrapped by a PKCS#11 key)";

/// What the file does not have is looked for again after this: somebody may have brought it back.
const LOOK_AGAIN: Duration = Duration::from_secs(10);

const BRING_BACK: &str = "restore the node key from your key backup; the genesis lists its public key";

/// Why the node key can't be used.
#[derive(Debug, thiserror::Error)]
pub enum NodeKeyError {
    /// The file can't be read or written.
    #[error("{path}: {reason}; {}", advice(reason), path = .path.display())]
    File {
        /// The file.
        path: PathBuf,
        /// What the system said.
        reason: std::io::Error,
    },
    /// The file holds something else.
    #[error("{path}: not a node key file; {BRING_BACK}", path = .path.display())]
    NotAKey {
        /// The file.
        path: PathBuf,
    },
    /// Others can read it.
    #[error("{path}: other users can read this file (mode {mode:o}); run chmod 600 on it", path = .path.display())]
    Readable {
        /// The file.
        path: PathBuf,
        /// Its mode.
        mode: u32,
    },
}

fn advice(reason: &std::io::Error) -> &'static str {
    match reason.kind() {
        ErrorKind::StorageFull | ErrorKind::QuotaExceeded => {
            "no key was changed: free some disk space and run this command again"
        }
        ErrorKind::ReadOnlyFilesystem => {
            "no key was changed: run this command with a writable copy of the file, and then put that in its place"
        }
        _ => cure(reason, BRING_BACK),
    }
}

/// Writes a new file with a plain key; never over an existing one.
///
/// # Errors
/// The file exists or can't be written.
pub fn write(path: &Path, key: &SecretKey) -> Result<(), NodeKeyError> {
    create(path, &plain_text(std::slice::from_ref(key)))
}

/// Adds a key to a file of plain keys, whole or not at all.
///
/// # Errors
/// The file can't be read or written, or is no key file.
pub fn add(path: &Path, key: SecretKey) -> Result<(), NodeKeyError> {
    let _lock = lock_directory(path)?;
    let mut keys = read_all(path)?;
    keys.push(key);
    replace(path, &plain_text(&keys))
}

/// Reads the newest key of a file of plain keys.
///
/// # Errors
/// The file can't be read, is no key file, or can be read by others.
pub fn read(path: &Path) -> Result<SecretKey, NodeKeyError> {
    read_all(path)?.pop().ok_or_else(|| NodeKeyError::NotAKey { path: path.to_owned() })
}

fn read_all(path: &Path) -> Result<Vec<SecretKey>, NodeKeyError> {
    parse(&read_text(path)?).ok_or_else(|| NodeKeyError::NotAKey { path: path.to_owned() })
}

fn read_text(path: &Path) -> Result<String, NodeKeyError> {
    let mode = std::fs::metadata(path).map_err(at(path))?.permissions().mode() & 0o777;
    // Its group may read it: that is how containers get a mounted secret.
    if mode & 0o037 != 0 {
        return Err(NodeKeyError::Readable { path: path.to_owned(), mode });
    }
    std::fs::read_to_string(path).map_err(at(path))
}

fn plain_text(keys: &[SecretKey]) -> String {
    let lines: String = keys.iter().map(|key| hex::encode(key.seed()) + "\n").collect();
    format!("{HEADER}\n{lines}")
}

fn at(path: &Path) -> impl Fn(std::io::Error) -> NodeKeyError + '_ {
    move |reason| NodeKeyError::File { path: path.to_owned(), reason }
}

fn directory_of(path: &Path) -> std::io::Result<File> {
    let directory = path.parent().filter(|directory| !directory.as_os_str().is_empty());
    File::open(directory.unwrap_or(Path::new(".")))
}

/// Held from reading a file to replacing it, so that no concurrent change is lost.
fn lock_directory(path: &Path) -> Result<File, NodeKeyError> {
    let directory = directory_of(path).map_err(at(path))?;
    flock(&directory, FlockOperation::LockExclusive).map_err(std::io::Error::from).map_err(at(path))?;
    Ok(directory)
}

fn write_new(path: &Path, text: &str) -> std::io::Result<()> {
    let mut file = std::fs::OpenOptions::new().write(true).create_new(true).mode(0o600).open(path)?;
    file.write_all(text.as_bytes()).and_then(|()| file.sync_all()).inspect_err(|_| drop(std::fs::remove_file(path)))
}

fn create(path: &Path, text: &str) -> Result<(), NodeKeyError> {
    write_new(path, text).and_then(|()| directory_of(path)?.sync_all()).map_err(at(path))
}

fn replace(path: &Path, text: &str) -> Result<(), NodeKeyError> {
    // Through a symbolic link, the file that it names would keep the earlier content.
    let target = path.canonicalize().map_err(at(path))?;
    let mut new = target.as_os_str().to_owned();
    new.push(".new");
    let new = PathBuf::from(new);
    // An attempt that was killed may have left it.
    let _ = std::fs::remove_file(&new);
    write_new(&new, text).map_err(at(path))?;
    // The node must be able to read it, also if root runs the command.
    let owner = std::fs::metadata(path).map_err(at(path))?;
    chown(&new, Some(owner.uid()), Some(owner.gid())).map_err(at(path))?;
    std::fs::rename(&new, &target).map_err(at(path))?;
    directory_of(&target).and_then(|parent| parent.sync_all()).map_err(at(path))
}

/// A key file in the form that the configuration asks for: plain, or wrapped by `key_wrap`. Internal to Syndic's crates.
#[doc(hidden)]
#[derive(Clone)]
pub struct KeyFile {
    path: PathBuf,
    wrap: Option<KeyWrap>,
}

impl KeyFile {
    /// Reads nothing yet.
    pub fn new(config: &Config, path: &Path) -> Self {
        Self { path: path.to_owned(), wrap: KeyWrap::of(config) }
    }

    /// Writes a new file; never over an existing one.
    ///
    /// # Errors
    /// The file exists or can't be written, or the token fails.
    pub fn create(&self, key: &SecretKey) -> Result<(), RunError> {
        create(&self.path, &self.text(std::slice::from_ref(key))?).map_err(said)
    }

    /// Adds a key, whole or not at all.
    ///
    /// # Errors
    /// As for [`Self::read`], or the file can't be written.
    pub fn add(&self, key: SecretKey) -> Result<(), RunError> {
        let _lock = lock_directory(&self.path).map_err(said)?;
        let mut keys = self.read_all()?;
        keys.push(key);
        replace(&self.path, &self.text(&keys)?).map_err(said)
    }

    /// The newest key.
    ///
    /// # Errors
    /// The file can't be read, is no key file or in the other form, or the token fails.
    pub fn read(&self) -> Result<SecretKey, RunError> {
        self.read_all()?.pop().ok_or_else(|| self.not_a_key())
    }

    /// Whether the keys in the file are wrapped.
    ///
    /// # Errors
    /// The file can't be read.
    pub fn is_wrapped(&self) -> Result<bool, RunError> {
        Ok(read_text(&self.path).map_err(said)?.starts_with(WRAPPED_HEADER))
    }

    /// Rewrites the file, in whichever form it is, with wrapped or with plain keys.
    ///
    /// # Errors
    /// The file can't be read or written, or the token fails.
    pub fn convert(&self, to_wrapped: bool) -> Result<(), RunError> {
        let _lock = lock_directory(&self.path).map_err(said)?;
        let text = read_text(&self.path).map_err(said)?;
        let keys = self.keys_in(&text)?;
        if text.starts_with(WRAPPED_HEADER) == to_wrapped {
            return Ok(());
        }
        replace(&self.path, &if to_wrapped { self.text(&keys)? } else { plain_text(&keys) }).map_err(said)
    }

    fn read_all(&self) -> Result<Vec<SecretKey>, RunError> {
        let text = read_text(&self.path).map_err(said)?;
        if self.wrap.is_some() && text.starts_with(HEADER) {
            return Err(said(format!("{}: {}", self.path.display(), super::key_wrap::NOT_WRAPPED)));
        }
        self.keys_in(&text)
    }

    fn keys_in(&self, text: &str) -> Result<Vec<SecretKey>, RunError> {
        if !text.starts_with(WRAPPED_HEADER) {
            return parse(text).ok_or_else(|| self.not_a_key());
        }
        let failed = |reason: &dyn std::fmt::Display| said(format!("{}: {reason}", self.path.display()));
        let wrap = self.wrap.as_ref().ok_or_else(|| failed(&super::key_wrap::WRAPPED))?;
        let key_in = |(public, wrapped): (&str, Vec<u8>)| -> Result<SecretKey, RunError> {
            let key = wrap.unwrap_key(&wrapped).map_err(|error| failed(&error))?;
            if key.public().to_string() == public { Ok(key) } else { Err(self.not_a_key()) }
        };
        parse_wrapped(text).ok_or_else(|| self.not_a_key())?.into_iter().map(key_in).collect()
    }

    /// A wrapped key follows its public key, by which an operator finds its line.
    fn text(&self, keys: &[SecretKey]) -> Result<String, RunError> {
        let Some(wrap) = &self.wrap else { return Ok(plain_text(keys)) };
        let mut lines = vec![WRAPPED_HEADER.to_owned()];
        for key in keys {
            lines.push(format!("{} {}", key.public(), hex::encode(wrap.wrap_key(key).map_err(said)?)));
        }
        Ok(lines.join("\n") + "\n")
    }

    fn not_a_key(&self) -> RunError {
        said(NodeKeyError::NotAKey { path: self.path.clone() })
    }
}

/// Each public key in the text of a wrapped key file, with its wrapped secret. Internal to Syndic's crates.
#[doc(hidden)]
pub fn parse_wrapped(text: &str) -> Option<Vec<(&str, Vec<u8>)>> {
    let lines = text.strip_prefix(WRAPPED_HEADER)?.lines().filter(|line| !line.is_empty());
    let entries = lines.map(|line| {
        let (public, wrapped) = line.split_once(' ')?;
        Some((public, hex::decode(wrapped).ok()?))
    });
    entries.collect()
}

/// Reads the text of a key file; none if it is no such text.
pub fn parse(text: &str) -> Option<Vec<SecretKey>> {
    let mut lines = text.lines();
    if lines.next() != Some(HEADER) {
        return None;
    }
    let seeds = lines.filter(|line| !line.is_empty()).map(parse_hex::<32>);
    let keys: Option<Vec<SecretKey>> = seeds.map(|seed| seed.map(|seed| SecretKey::from_seed(&seed))).collect();
    keys.filter(|keys| !keys.is_empty())
}

/// The keys of a running node: those that were read, and those that its file has by now.
pub struct NodeKeys {
    file: KeyFile,
    known: Mutex<Known>,
}

struct Known {
    keys: Vec<SecretKey>,
    /// What the file did not have when it was looked for last, and when that was.
    missing: Option<(PublicKey, Instant)>,
}

impl Known {
    fn find(&self, key: PublicKey) -> Option<SecretKey> {
        self.keys.iter().find(|known| known.public() == key).cloned()
    }

    fn read_again(&mut self, file: &KeyFile) {
        match file.read_all() {
            Ok(keys) => {
                let new: Vec<SecretKey> = keys.into_iter().filter(|key| self.find(key.public()).is_none()).collect();
                self.keys.extend(new);
            }
            Err(error) => tracing::warn!("{error}"),
        }
    }
}

impl NodeKeys {
    /// Begins with a key of a file.
    pub fn new(path: PathBuf, key: SecretKey) -> Self {
        Self::of_file(KeyFile { path, wrap: None }, key)
    }

    /// The same for a file whose keys may be wrapped. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn of_file(file: KeyFile, key: SecretKey) -> Self {
        Self { file, known: Mutex::new(Known { keys: vec![key], missing: None }) }
    }

    fn lock(&self) -> MutexGuard<'_, Known> {
        self.known.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// The secret half of a key, if this node has it.
    pub fn secret_of(&self, key: PublicKey) -> Option<SecretKey> {
        let mut known = self.lock();
        let found = known.find(key);
        let is_looked_for = known.missing.is_none_or(|(missing, at)| missing != key || at.elapsed() >= LOOK_AGAIN);
        if found.is_some() || !is_looked_for {
            return found;
        }
        known.read_again(&self.file);
        let found = known.find(key);
        known.missing = found.is_none().then(|| (key, Instant::now()));
        found
    }

    /// The key whose turn it is after another one, if there are others.
    pub fn after(&self, key: PublicKey) -> Option<SecretKey> {
        let mut known = self.lock();
        known.read_again(&self.file);
        known.missing = None;
        let place = known.keys.iter().position(|known| known.public() == key)?;
        let (before, rest) = known.keys.split_at_checked(place)?;
        rest.iter().skip(1).chain(before).next().cloned()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_written_key_is_read_back_and_never_overwritten() {
        let directory = tempfile::tempdir().unwrap();
        let path = directory.path().join("node.key");
        let key = SecretKey::from_seed(&[5; 32]);
        write(&path, &key).unwrap();
        assert_eq!(read(&path).unwrap().seed(), key.seed());
        assert!(matches!(write(&path, &key), Err(NodeKeyError::File { .. })));
    }

    #[test]
    fn a_key_that_is_added_while_the_node_runs_is_at_hand_and_the_old_one_stays() {
        let directory = tempfile::tempdir().unwrap();
        let path = directory.path().join("node.key");
        let [first, second, third] = [5, 6, 7].map(|seed| SecretKey::from_seed(&[seed; 32]));
        write(&path, &first).unwrap();
        let keys = NodeKeys::new(path.clone(), read(&path).unwrap());
        let has = |key: &SecretKey| keys.secret_of(key.public()).is_some();
        assert!(keys.after(first.public()).is_none());
        add(&path, second.clone()).unwrap();
        assert!(has(&second) && has(&first) && !has(&third));
        assert_eq!(read(&path).unwrap().public(), second.public());
        assert_eq!(std::fs::metadata(&path).unwrap().permissions().mode() & 0o777, 0o600);
        // What was looked for in vain is found when it has been brought back.
        add(&path, third.clone()).unwrap();
        if let Some((_, at)) = &mut keys.lock().missing {
            *at = at.checked_sub(LOOK_AGAIN).unwrap();
        }
        assert!(has(&third));
        let turns = [&first, &second, &third].map(|key| keys.after(key.public()).unwrap().public());
        assert_eq!(turns, [&second, &third, &first].map(SecretKey::public));
    }

    #[test]
    fn keys_that_are_added_at_the_same_time_are_all_there() {
        let directory = tempfile::tempdir().unwrap();
        // A name that a file beside it might have had too.
        let path = directory.path().join("node.new");
        write(&path, &SecretKey::from_seed(&[0; 32])).unwrap();
        std::thread::scope(|scope| {
            for seed in 1..=16 {
                let path = &path;
                scope.spawn(move || add(path, SecretKey::from_seed(&[seed; 32])).unwrap());
            }
        });
        assert_eq!(read_all(&path).unwrap().len(), 17);
        assert_eq!(std::fs::read_dir(&directory).unwrap().count(), 1);
    }

    #[test]
    fn a_full_disk_is_not_mistaken_for_a_lost_key() {
        let reason = std::fs::write("/dev/full", "x").unwrap_err();
        let error = at(Path::new("node.key"))(reason).to_string();
        assert!(error.contains("free some disk space") && !error.contains("restore"), "{error}");
    }

    #[test]
    fn a_key_that_others_can_read_is_refused() {
        let directory = tempfile::tempdir().unwrap();
        let path = directory.path().join("node.key");
        write(&path, &SecretKey::from_seed(&[5; 32])).unwrap();
        std::fs::set_permissions(&path, std::fs::Permissions::from_mode(0o644)).unwrap();
        assert!(matches!(read(&path), Err(NodeKeyError::Readable { mode: 0o644, .. })));
    }
}
