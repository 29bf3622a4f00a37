//! Where a sink stands in a chain, and the files in which webhook and Kafka sinks keep that.

use crate::error::{Context, Error};
use serde::{Deserialize, Serialize};
use std::fs::{File, TryLockError};
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::str::FromStr;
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
        let cursor = match start {
            Start::After(height, position) => format!("{height}:{position}"),
            Start::Now => format!("{}:{END_OF_BLOCK}", status.height),
        };
        Ok(Self { chain: status.chain, cursor })
    }

    pub(crate) fn height(&self) -> i64 {
        self.cursor.split(':').next().and_then(|height| height.parse().ok()).unwrap_or_default()
    }
}

/// The data directory, which one process uses at a time.
pub(crate) struct CursorFiles {
    directory: PathBuf,
    _lock: File,
}

impl CursorFiles {
    pub(crate) fn lock(directory: &Path) -> Result<Self, Error> {
        let doing = format!("cannot use the data directory {}", directory.display());
        let lock =
            std::fs::create_dir_all(directory).and_then(|()| File::create(directory.join("lock"))).context(&doing)?;
        match lock.try_lock() {
            Ok(()) => Ok(Self { directory: directory.to_owned(), _lock: lock }),
            Err(TryLockError::WouldBlock) => {
                Err(Error::new(format!("{doing}: another bridge is using it; stop that first")))
            }
            Err(TryLockError::Error(error)) => Err(error).context(&doing),
        }
    }

    pub(crate) fn of(&self, sink: &str) -> CursorFile {
        CursorFile(self.directory.join(format!("{sink}.cursor")))
    }
}

#[derive(Clone)]
pub(crate) struct CursorFile(PathBuf);

impl CursorFile {
    /// None if the sink has never run. A damaged file is an error, because any guess could skip events.
    pub(crate) fn load(&self) -> Result<Option<Position>, Error> {
        let path = self.0.display();
        match std::fs::read(&self.0) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
            read => serde_json::from_slice(&read.context(format_args!("cannot read {path}"))?)
                .map(Some)
                .context(format_args!("{path} is damaged; set the cursor with `syndic-bridge replay`")),
        }
    }

    /// Replaces the file atomically and durably.
    pub(crate) async fn store(&self, position: &Position) -> Result<(), Error> {
        let (path, position) = (self.0.clone(), position.clone());
        let write = move || {
            let new = path.with_extension("new");
            let mut file = File::create(&new)?;
            file.write_all(&serde_json::to_vec(&position)?)?;
            file.sync_data()?;
            std::fs::rename(new, &path)?;
            path.parent().map_or(Ok(()), |directory| File::open(directory)?.sync_all())
        };
        let written = tokio::task::spawn_blocking(write).await.unwrap_or_else(|error| Err(io::Error::other(error)));
        written.context(format!("cannot write {}", self.0.display()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn a_cursor_is_kept_for_one_process_and_a_damaged_one_is_never_guessed() {
        let directory = tempfile::tempdir().unwrap();
        let files = CursorFiles::lock(directory.path()).unwrap();
        assert!(CursorFiles::lock(directory.path()).err().unwrap().to_string().contains("another bridge"));
        let position = Position { chain: "ab".into(), cursor: "7:2".into() };
        assert_eq!(files.of("shop").load().unwrap(), None);
        files.of("shop").store(&position).await.unwrap();
        assert_eq!(files.of("shop").load().unwrap(), Some(position));
        std::fs::write(directory.path().join("shop.cursor"), "").unwrap();
        assert!(files.of("shop").load().unwrap_err().to_string().contains("is damaged"));
    }
}
