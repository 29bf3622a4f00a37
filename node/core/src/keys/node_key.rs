//! The node's identity keys in their file. The node starts unattended, so they are not encrypted; the file can be read by its
//! owner only.
//!
//! - a key a line, the newest last: one that is to replace another is there before the members decide about it;
//! - whichever of them others know a node by, it has it at hand, also one that was made since it started;
//! - a key is on the disk before anybody is told its public half.

use crate::process::file_error::cure;
use rustix::fs::{FlockOperation, flock};
use std::fs::File;
use std::io::Write;
use std::os::unix::fs::{MetadataExt, OpenOptionsExt, PermissionsExt, chown};
use std::path::{Path, PathBuf};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};
use syndic_types::hash::parse_hex;
use syndic_types::signature::{PublicKey, SecretKey};

const HEADER: &str = "syndic node key v1 (secret: whoever has it can speak for this node)";

/// What the file does not have is looked for again after this: somebody may have brought it back.
const LOOK_AGAIN: Duration = Duration::from_secs(10);

const BRING_BACK: &str = "restore the node key from your key backup; the genesis lists its public key";

/// Why the node key can't be used.
#[derive(Debug, thiserror::Error)]
pub enum NodeKeyError {
    /// The file can't be read or written.
    #[error("{path}: {reason}; {}", cure(reason, BRING_BACK), path = .path.display())]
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

/// Writes a new key file; never over an existing one.
///
/// # Errors
/// The file exists or can't be written.
pub fn write(path: &Path, key: &SecretKey) -> Result<(), NodeKeyError> {
    write_all(path, std::slice::from_ref(key))?;
    let is_durable = directory_of(path).and_then(|directory| directory.sync_all());
    is_durable.map_err(|reason| NodeKeyError::File { path: path.to_owned(), reason })
}

fn directory_of(path: &Path) -> std::io::Result<File> {
    let directory = path.parent().filter(|directory| !directory.as_os_str().is_empty());
    File::open(directory.unwrap_or(Path::new(".")))
}

fn write_all(path: &Path, keys: &[SecretKey]) -> Result<(), NodeKeyError> {
    let failed = |reason| NodeKeyError::File { path: path.to_owned(), reason };
    let mut file = std::fs::OpenOptions::new().write(true).create_new(true).mode(0o600).open(path).map_err(failed)?;
    let lines: String = keys.iter().map(|key| hex::encode(key.seed()) + "\n").collect();
    write!(file, "{HEADER}\n{lines}").map_err(failed)?;
    file.sync_all().map_err(failed)
}

/// Adds a key to a file, whole or not at all.
///
/// # Errors
/// The file can't be read or written, or is no key file.
pub fn add(path: &Path, key: SecretKey) -> Result<(), NodeKeyError> {
    let failed = |reason| NodeKeyError::File { path: path.to_owned(), reason };
    // One at a time: nobody writes over what somebody else adds just now.
    let directory = directory_of(path).map_err(failed)?;
    flock(&directory, FlockOperation::LockExclusive).map_err(|error| failed(error.into()))?;
    let mut keys = read_all(path)?;
    keys.push(key);
    let mut new = path.as_os_str().to_owned();
    new.push(".new");
    let new = PathBuf::from(new);
    // What an attempt left that was killed.
    let _ = std::fs::remove_file(&new);
    write_all(&new, &keys)?;
    // The node must be able to read it, whoever says this.
    let owner = std::fs::metadata(path).map_err(failed)?;
    chown(&new, Some(owner.uid()), Some(owner.gid())).map_err(failed)?;
    std::fs::rename(&new, path).map_err(failed)?;
    directory.sync_all().map_err(failed)
}

/// Reads the newest key of a file.
///
/// # Errors
/// The file can't be read, is no key file, or can be read by others.
pub fn read(path: &Path) -> Result<SecretKey, NodeKeyError> {
    read_all(path)?.pop().ok_or_else(|| NodeKeyError::NotAKey { path: path.to_owned() })
}

fn read_all(path: &Path) -> Result<Vec<SecretKey>, NodeKeyError> {
    let failed = |reason| NodeKeyError::File { path: path.to_owned(), reason };
    let mode = std::fs::metadata(path).map_err(failed)?.permissions().mode() & 0o777;
    // Its group may read it: that is how containers get a mounted secret.
    if mode & 0o037 != 0 {
        return Err(NodeKeyError::Readable { path: path.to_owned(), mode });
    }
    let text = std::fs::read_to_string(path).map_err(failed)?;
    parse(&text).ok_or_else(|| NodeKeyError::NotAKey { path: path.to_owned() })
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
    path: PathBuf,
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

    fn read_again(&mut self, path: &Path) {
        match read_all(path) {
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
        Self { path, known: Mutex::new(Known { keys: vec![key], missing: None }) }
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
        known.read_again(&self.path);
        let found = known.find(key);
        known.missing = found.is_none().then(|| (key, Instant::now()));
        found
    }

    /// The key whose turn it is after another one, if there are others.
    pub fn after(&self, key: PublicKey) -> Option<SecretKey> {
        let mut known = self.lock();
        known.read_again(&self.path);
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
    fn a_key_that_others_can_read_is_refused() {
        let directory = tempfile::tempdir().unwrap();
        let path = directory.path().join("node.key");
        write(&path, &SecretKey::from_seed(&[5; 32])).unwrap();
        std::fs::set_permissions(&path, std::fs::Permissions::from_mode(0o644)).unwrap();
        assert!(matches!(read(&path), Err(NodeKeyError::Readable { mode: 0o644, .. })));
    }
}
