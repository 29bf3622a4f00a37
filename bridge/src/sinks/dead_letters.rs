//! A sink's dead-letter queue: one file for each refused event, so that other processes can work on it.
//!
//! - an event enters only if the operator has set `dead_letter_after`, and only after the destination has refused it;
//! - it is on disk before the cursor passes it; if the queue is full or cannot be written, the sink keeps retrying.

use crate::cloud_event::CloudEvent;
use crate::cursor::replace_file;
use crate::error::{Context, Error};
use crate::metrics::Progress;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::io::ErrorKind;
use std::num::NonZeroU16;
use std::path::{Path, PathBuf};
use std::time::SystemTime;

/// A receiver that refuses this many events is broken, and the chain is the better queue for it.
const LETTERS_MAX: usize = 10_000;

pub(crate) struct DeadLetters {
    directory: PathBuf,
    /// The number of refusals after which an event is dead-lettered; none for never.
    after: Option<NonZeroU16>,
    letters_max: usize,
}

#[derive(Serialize, Deserialize)]
pub(crate) struct DeadLetter {
    time: String,
    reason: String,
    event: Value,
}

/// The present time in RFC 3339.
pub(super) fn now() -> String {
    let milliseconds = i64::try_from(SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default().as_millis());
    let time = jiff::Timestamp::from_millisecond(milliseconds.unwrap_or_default()).unwrap_or_default();
    format!("{time:.3}")
}

impl DeadLetter {
    fn text(&self, attribute: &str) -> &str {
        self.event.get(attribute).and_then(Value::as_str).unwrap_or_default()
    }

    pub(crate) fn id(&self) -> &str {
        self.text("id")
    }

    pub(crate) fn event(&self) -> Result<CloudEvent, Error> {
        let damaged = |_| Error::new(format!("the dead letter {} has no valid `subject`", self.id()));
        let account = self.text("subject").parse().map_err(damaged)?;
        Ok(CloudEvent { id: self.id().to_owned(), account, json: self.event.to_string() })
    }

    /// The height, the position in the block, and the number of the booking. An account's other event comes last.
    fn place(&self) -> [u64; 3] {
        let number = |text: &str, index: usize| text.split(':').nth(index).and_then(|part| part.parse::<u64>().ok());
        [number(self.text("cursor"), 0), number(self.text("cursor"), 1), number(self.id(), 2)]
            .map(|number| number.unwrap_or(u64::MAX))
    }
}

impl DeadLetters {
    pub(crate) fn new(data: &Path, sink: &str, after: Option<NonZeroU16>) -> Self {
        Self { directory: data.join(format!("{sink}.dead-letters")), after, letters_max: LETTERS_MAX }
    }

    fn path(&self, id: &str) -> PathBuf {
        let name = id.replace(|letter: char| !letter.is_ascii_alphanumeric() && letter != '-', "_");
        self.directory.join(format!("{name}.json"))
    }

    fn files(&self) -> Result<Vec<PathBuf>, Error> {
        let doing = format!("cannot read {}", self.directory.display());
        let entries = match std::fs::read_dir(&self.directory) {
            Err(error) if error.kind() == ErrorKind::NotFound => return Ok(Vec::new()),
            entries => entries.context(&doing)?,
        };
        let paths: std::io::Result<Vec<PathBuf>> = entries.map(|entry| entry.map(|entry| entry.path())).collect();
        let mut paths = paths.context(&doing)?;
        paths.retain(|path| path.extension().is_some_and(|extension| extension == "json"));
        Ok(paths)
    }

    /// Updates the metric. Other processes remove letters, so they are counted again.
    pub(super) fn measure(&self, progress: &Progress) {
        if let Ok(files) = self.files() {
            progress.dead_letters.set(i64::try_from(files.len()).unwrap_or(i64::MAX));
        }
    }

    /// Dead-letters an event if it has been refused often enough. Returns whether the sink may go on without it.
    pub(super) async fn takes(&self, event: &CloudEvent, refusals: u16, reason: &Error, progress: &Progress) -> bool {
        if self.after.is_none_or(|after| refusals < after.get()) {
            return false;
        }
        let added = self.add(event, reason).await;
        match &added {
            Ok(()) => tracing::warn!("{}: event {} is now a dead letter: {reason}", progress.name, event.id),
            Err(error) => progress.failed(error),
        }
        self.measure(progress);
        added.is_ok()
    }

    async fn add(&self, event: &CloudEvent, reason: &Error) -> Result<(), Error> {
        let (path, doing) = (self.path(&event.id), format!("cannot write to {}", self.directory.display()));
        if !path.exists() && self.files()?.len() >= self.letters_max {
            return Err(Error::new(format!(
                "the dead-letter queue is full with {} events: deliver them with `syndic-bridge replay \
                 --dead-letters`, or discard some with `syndic-bridge dead-letters --discard`",
                self.letters_max
            )));
        }
        // Storing the cursor syncs the data directory, and with it this new entry.
        std::fs::create_dir_all(&self.directory).context(&doing)?;
        let event: Value = serde_json::from_str(&event.json).context(&doing)?;
        let json =
            serde_json::to_vec(&DeadLetter { time: now(), reason: reason.to_string(), event }).context(&doing)?;
        replace_file(&path, json).await
    }

    fn read(path: &Path) -> Result<Option<DeadLetter>, Error> {
        let doing = format!("cannot read {}", path.display());
        match std::fs::read(path) {
            Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
            read => serde_json::from_slice(&read.context(&doing)?).map(Some).context(&doing),
        }
    }

    pub(crate) fn get(&self, id: &str) -> Result<Option<DeadLetter>, Error> {
        Self::read(&self.path(id))
    }

    /// All letters, in ledger order.
    pub(crate) fn list(&self) -> Result<Vec<DeadLetter>, Error> {
        let mut letters = Vec::new();
        for path in self.files()? {
            letters.extend(Self::read(&path)?);
        }
        letters.sort_by_cached_key(DeadLetter::place);
        Ok(letters)
    }

    /// Returns whether the queue had the event.
    pub(crate) fn remove(&self, id: &str) -> Result<bool, Error> {
        let path = self.path(id);
        match std::fs::remove_file(&path) {
            Err(error) if error.kind() == ErrorKind::NotFound => Ok(false),
            removed => removed.map(|()| true).context(format!("cannot remove {}", path.display())),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::metrics::Metrics;
    use serde_json::json;

    fn event(cursor: &str, id: &str) -> CloudEvent {
        let json = json!({"id": id, "subject": "AB11-1001", "cursor": cursor, "data": "房租 €"}).to_string();
        CloudEvent { id: id.to_owned(), account: "AB11-1001".parse().unwrap(), json }
    }

    #[tokio::test]
    async fn an_event_is_set_aside_only_by_choice_and_while_there_is_room() {
        let data = tempfile::tempdir().unwrap();
        let (progress, reason) = (Metrics::new().unwrap().of("shop"), Error::new("refused"));
        let events = [event("9:0", "t:A:2"), event("9:0", "t:A:10"), event("9:0", "t:A"), event("10:0", "s:A:0")];
        assert!(!DeadLetters::new(data.path(), "shop", None).takes(&events[0], u16::MAX, &reason, &progress).await);

        let queue = DeadLetters { letters_max: 4, ..DeadLetters::new(data.path(), "shop", NonZeroU16::new(2)) };
        assert!(!queue.takes(&events[0], 1, &reason, &progress).await);
        assert!(queue.list().unwrap().is_empty());
        for event in events.iter().rev() {
            assert!(queue.takes(event, 2, &reason, &progress).await);
        }
        assert!(!queue.takes(&event("11:0", "u:A:0"), 2, &reason, &progress).await);
        assert_eq!(progress.dead_letters.get(), 4);
        let listed: Vec<String> = queue.list().unwrap().iter().map(|letter| letter.event().unwrap().json).collect();
        assert_eq!(listed, events.map(|event| event.json));

        assert!(queue.remove("t:A").unwrap() && !queue.remove("t:A").unwrap());
        assert!(queue.get("t:A").unwrap().is_none() && queue.get("t:A:2").unwrap().is_some());
    }
}
