//! How a command asks the running node for its health: with files in the data directory, so that no listener or credential is
//! needed, and no other node can answer.
//!
//! - The node holds [`LOCK`] for as long as it answers, also during state sync.
//! - A command creates [`REQUEST`]. The node writes [`ANSWER`], and then deletes the request.

use std::fs::File;
use std::io::Write;
use std::os::unix::fs::OpenOptionsExt;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;
use syndic_api::inspection::Inspector;
use tokio::task::JoinHandle;

pub(crate) const LOCK: &str = "inspection.lock";
pub(crate) const REQUEST: &str = "inspection-request";
pub(crate) const ANSWER: &str = "inspection.json";
/// Each answer is padded, so that deleting it makes room for the next one on a full disk.
const ANSWER_BYTES_MIN: usize = 32 * 1024;
const LOOK_EVERY: Duration = Duration::from_millis(200);

/// Answers until it is dropped.
pub(crate) struct Answering(JoinHandle<()>);

impl Answering {
    pub(crate) fn start(data: &Path, inspector: Arc<Inspector>) -> Self {
        Self(tokio::spawn(answer(data.to_owned(), inspector)))
    }
}

impl Drop for Answering {
    fn drop(&mut self) {
        self.0.abort();
    }
}

async fn answer(data: PathBuf, inspector: Arc<Inspector>) {
    let mut lock = None;
    loop {
        // A command holds the lock for a moment when it looks, and a second process on this directory never gets it.
        lock = lock.or_else(|| take_lock(&data).ok());
        if lock.is_some() && data.join(REQUEST).exists() {
            if let Err(error) = write_answer(&data, serde_json::to_vec(&inspector.answer().await).unwrap_or_default()) {
                tracing::debug!("{}: cannot answer `syndic-node doctor`: {error}", data.display());
            }
            let _ = std::fs::remove_file(data.join(REQUEST));
        }
        tokio::time::sleep(LOOK_EVERY).await;
    }
}

/// A start that is then refused must leave the directory as it was, and must not create one where a volume is missing.
fn take_lock(data: &Path) -> std::io::Result<File> {
    let file = File::create(data.join(LOCK))?;
    file.try_lock()?;
    if !data.join(ANSWER).exists() {
        let _ = write_answer(data, Vec::new());
    }
    Ok(file)
}

fn write_answer(data: &Path, mut json: Vec<u8>) -> std::io::Result<()> {
    let (path, new) = (data.join(ANSWER), data.join(ANSWER).with_extension("new"));
    // An old answer must not pass for this one.
    let _ = std::fs::remove_file(&path);
    let mut file = File::options().write(true).create(true).truncate(true).mode(0o600).open(&new)?;
    json.resize(json.len().max(ANSWER_BYTES_MIN), b' ');
    file.write_all(&json)?;
    std::fs::rename(new, path)
}
