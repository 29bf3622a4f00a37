//! Where a sink stands in a chain, and the files in which webhook and Kafka sinks keep that.

use crate::error::{Context, Error};
use serde::{Deserialize, Serialize};
use std::fs::{File, TryLockError};
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::str::FromStr;
use std::sync::{Arc, Mutex, PoisonError};
use syndic_client::client::Client;

/// A position after every event of a block.
const END_OF_BLOCK: u32 = u32::MAX - 1;

/// Where a sink begins.
#[derive(Debug, Clone, Deserialize)]
#[serde(try_from = "String")]
pub(crate) enum Start {
    After(u64, u32),
    Now,
}

impl Default for Start {
    fn default() -> Self {
        Self::After(0, 0)
    }
}

impl Start {
    /// The start whose first event is the one at this place.
    pub(crate) const fn before(height: u64, position: u32) -> Self {
        match position.checked_sub(1) {
            Some(previous) => Self::After(height, previous),
            None => Self::After(height.saturating_sub(1), END_OF_BLOCK),
        }
    }
}

impl FromStr for Start {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let cursor = text.split_once(':').and_then(|(height, position)| {
            Some(Self::After(height.parse().ok()?, position.parse().ok().filter(|at| *at <= END_OF_BLOCK)?))
        });
        cursor.or((text == "now").then_some(Self::Now)).ok_or("expected HEIGHT:POSITION, such as 1207:0, or `now`")
    }
}

impl TryFrom<String> for Start {
    type Error = &'static str;

    fn try_from(text: String) -> Result<Self, Self::Error> {
        text.parse()
    }
}

/// The last event that a sink has delivered.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Position {
    pub(crate) chain: String,
    pub(crate) cursor: String,
}

impl Position {
    /// Resolves a start on a node's chain.
    pub(crate) async fn at(start: &Start, client: &Client) -> Result<Self, Error> {
        let status = client.status().await?;
        Ok(Self::on(status.chain, status.height.0, start))
    }

    /// The same, but refuses a start after the node's latest block, which would skip events that do not exist yet.
    pub(crate) async fn reached(start: &Start, client: &Client) -> Result<Self, Error> {
        let status = client.status().await?;
        let latest = status.height.0;
        match start {
            Start::After(height, _) if *height > latest => Err(Error::new(format!(
                "the cursor is in block {height}, but the latest block is {latest}; give an earlier cursor or `now`, \
                 or wait if the node is behind"
            ))),
            _ => Ok(Self::on(status.chain, latest, start)),
        }
    }

    fn on(chain: String, latest_height: u64, start: &Start) -> Self {
        let cursor = match start {
            Start::After(height, position) => format!("{height}:{position}"),
            Start::Now => format!("{latest_height}:{END_OF_BLOCK}"),
        };
        Self { chain, cursor }
    }

    /// Whether this is an earlier place on the same chain.
    pub(crate) fn is_before(&self, other: &Self) -> bool {
        match (self.cursor.parse::<Start>(), other.cursor.parse::<Start>()) {
            (Ok(Start::After(height, position)), Ok(Start::After(other_height, other_position))) => {
                self.chain == other.chain && (height, position) < (other_height, other_position)
            }
            _ => false,
        }
    }

    pub(crate) fn height(&self) -> i64 {
        self.cursor.split(':').next().and_then(|height| height.parse().ok()).unwrap_or_default()
    }
}

/// The data directory. Only the process that holds its lock moves the cursors, and it keeps the lock until it ends.
#[derive(Clone)]
pub(crate) struct CursorFiles(Arc<Directory>);

struct Directory {
    path: PathBuf,
    lock: File,
    is_locked: Mutex<bool>,
}

fn cannot_use(directory: &Path) -> String {
    format!("cannot use the data directory {}", directory.display())
}

impl CursorFiles {
    /// Opens the directory without taking its lock.
    pub(crate) fn open(directory: &Path) -> Result<Self, Error> {
        let lock = std::fs::create_dir_all(directory).and_then(|()| File::create(directory.join("lock")));
        let lock = lock.context(cannot_use(directory))?;
        Ok(Self(Arc::new(Directory { path: directory.to_owned(), lock, is_locked: Mutex::new(false) })))
    }

    /// Opens the directory and takes its lock. `advice` applies if another process has it.
    pub(crate) fn lock(directory: &Path, advice: &str) -> Result<Self, Error> {
        let files = Self::open(directory)?;
        if !files.try_lock()? {
            return Err(Error::new(format!("{}: another bridge is using it; {advice}", cannot_use(directory))));
        }
        Ok(files)
    }

    fn try_lock(&self) -> Result<bool, Error> {
        let mut is_locked = self.0.is_locked.lock().unwrap_or_else(PoisonError::into_inner);
        if !*is_locked {
            *is_locked = match self.0.lock.try_lock() {
                Ok(()) => true,
                Err(TryLockError::WouldBlock) => false,
                Err(TryLockError::Error(error)) => return Err(error).context(cannot_use(&self.0.path)),
            };
        }
        Ok(*is_locked)
    }

    pub(crate) fn of(&self, sink: &str) -> CursorFile {
        CursorFile { path: self.0.path.join(format!("{sink}.cursor")), files: self.clone() }
    }
}

#[derive(Clone)]
pub(crate) struct CursorFile {
    path: PathBuf,
    files: CursorFiles,
}

impl CursorFile {
    /// Takes the directory's lock; false if another process has it.
    pub(crate) fn try_lock(&self) -> Result<bool, Error> {
        self.files.try_lock()
    }

    /// None if the sink has never run. A damaged file is an error, because any guess could skip events.
    pub(crate) fn load(&self) -> Result<Option<Position>, Error> {
        let path = self.path.display();
        match std::fs::read(&self.path) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
            read => serde_json::from_slice(&read.context(format_args!("cannot read {path}"))?)
                .map(Some)
                .context(format_args!("{path} is damaged; set the cursor with `syndic-bridge replay`")),
        }
    }

    pub(crate) async fn store(&self, position: &Position) -> Result<(), Error> {
        let json = serde_json::to_vec(position).context("cannot encode the cursor")?;
        replace_file(&self.path, json).await
    }
}

/// Replaces a file atomically and durably.
pub(crate) async fn replace_file(path: &Path, content: Vec<u8>) -> Result<(), Error> {
    let target = path.to_owned();
    let write = move || -> io::Result<()> {
        let new = target.with_extension("new");
        let mut file = File::create(&new)?;
        file.write_all(&content)?;
        file.sync_data()?;
        std::fs::rename(new, &target)?;
        target.parent().map_or(Ok(()), |directory| File::open(directory)?.sync_all())
    };
    let written = tokio::task::spawn_blocking(write).await.unwrap_or_else(|error| Err(io::Error::other(error)));
    written.context(format!("cannot write {}", path.display()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn a_cursor_is_kept_for_one_process_and_a_damaged_one_is_never_guessed() {
        let directory = tempfile::tempdir().unwrap();
        let files = CursorFiles::lock(directory.path(), "").unwrap();
        assert!(CursorFiles::lock(directory.path(), "").err().unwrap().to_string().contains("another bridge"));
        let position = Position { chain: "ab".into(), cursor: "7:2".into() };
        assert_eq!(files.of("shop").load().unwrap(), None);
        files.of("shop").store(&position).await.unwrap();
        assert_eq!(files.of("shop").load().unwrap(), Some(position));
        std::fs::write(directory.path().join("shop.cursor"), "").unwrap();
        assert!(files.of("shop").load().unwrap_err().to_string().contains("is damaged"));
    }

    #[test]
    fn a_standby_gets_the_lock_when_the_active_bridge_ends() {
        let directory = tempfile::tempdir().unwrap();
        let active = CursorFiles::lock(directory.path(), "").unwrap();
        let standby = CursorFiles::open(directory.path()).unwrap();
        assert!(!standby.of("shop").try_lock().unwrap());
        drop(active);
        assert!(standby.of("shop").try_lock().unwrap() && standby.of("bus").try_lock().unwrap());
    }
}
