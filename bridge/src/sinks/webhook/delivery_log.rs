//! The log of a webhook's attempts, one JSON object on each line. It keeps two files of bounded size.

use crate::error::{Context, Error};
use serde::Serialize;
use std::fs::OpenOptions;
use std::io::{self, ErrorKind, Write};
use std::path::{Path, PathBuf};

/// About 80,000 attempts.
const FILE_BYTES_MAX: u64 = 16 * 1024 * 1024;

pub(crate) struct DeliveryLog {
    current: PathBuf,
    previous: PathBuf,
    file_bytes_max: u64,
}

#[derive(Serialize)]
pub(super) struct Attempt<'a> {
    pub(super) time: String,
    pub(super) event: &'a str,
    pub(super) delivered: bool,
    /// None if there was no answer.
    pub(super) status: Option<u16>,
    pub(super) error: Option<String>,
    pub(super) milliseconds: u64,
    /// Whether `syndic-bridge replay` made it.
    pub(super) replay: bool,
}

impl DeliveryLog {
    pub(crate) fn new(data: &Path, sink: &str) -> Self {
        let (current, previous) = (data.join(format!("{sink}.deliveries")), data.join(format!("{sink}.deliveries.1")));
        Self { current, previous, file_bytes_max: FILE_BYTES_MAX }
    }

    /// The file is opened for each line, because a replay may append to it or rotate it meanwhile.
    pub(super) fn append(&self, attempt: &Attempt<'_>) -> Result<(), Error> {
        let write = || -> io::Result<()> {
            let line = serde_json::to_string(attempt)? + "\n";
            let mut file = OpenOptions::new().create(true).append(true).open(&self.current)?;
            file.write_all(line.as_bytes())?;
            if file.metadata()?.len() >= self.file_bytes_max {
                std::fs::rename(&self.current, &self.previous)?;
            }
            Ok(())
        };
        write().context(format_args!("cannot write {}", self.current.display()))
    }

    /// The attempts of one event or of all, oldest first. A line that a crash has cut short is left out.
    pub(crate) fn lines(&self, event: Option<&str>) -> Result<Vec<String>, Error> {
        let is_wanted = |line: &&str| {
            let attempt = serde_json::from_str::<serde_json::Value>(line);
            attempt.is_ok_and(|attempt| event.is_none_or(|id| attempt.get("event").is_some_and(|own| own == id)))
        };
        let mut lines = Vec::new();
        for path in [&self.previous, &self.current] {
            let bytes = match std::fs::read(path) {
                Err(error) if error.kind() == ErrorKind::NotFound => continue,
                read => read.context(format!("cannot read {}", path.display()))?,
            };
            lines.extend(String::from_utf8_lossy(&bytes).lines().filter(is_wanted).map(str::to_owned));
        }
        Ok(lines)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_log_keeps_the_latest_attempts_in_order() {
        let data = tempfile::tempdir().unwrap();
        let log = DeliveryLog { file_bytes_max: 500, ..DeliveryLog::new(data.path(), "shop") };
        for milliseconds in 100..150 {
            let event = if milliseconds == 149 { "last" } else { "other" };
            let (time, status) = (String::new(), Some(200));
            log.append(&Attempt { time, event, delivered: true, status, error: None, milliseconds, replay: false })
                .unwrap();
        }
        let lines = log.lines(None).unwrap();
        assert!((5..=12).contains(&lines.len()), "{lines:?}");
        for (line, milliseconds) in lines.iter().rev().zip((100..150).rev()) {
            assert!(line.contains(&format!("\"milliseconds\":{milliseconds}")), "{line}");
        }
        assert_eq!(log.lines(Some("last")).unwrap(), lines[lines.len() - 1..]);
    }
}
