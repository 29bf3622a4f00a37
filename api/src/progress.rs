//! The progress of state sync, as the node's log, its listeners and `syndic-node doctor` show it.

use std::sync::{Mutex, PoisonError};
use std::time::Duration;
use tokio::time::Instant;

/// What a node that joins does, or waits for.
pub struct Progress(Mutex<Said>);

struct Said {
    text: String,
    logged: Instant,
}

impl Progress {
    /// Begins with a text, which is not logged.
    pub fn new(text: String) -> Self {
        Self(Mutex::new(Said { text, logged: Instant::now() }))
    }

    /// What was said last.
    pub fn text(&self) -> String {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).text.clone()
    }

    /// Says something new; logs it if nothing was logged for so long.
    pub fn say(&self, every: Duration, text: String) {
        let mut said = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if said.logged.elapsed() >= every {
            tracing::info!("{text}");
            said.logged = Instant::now();
        }
        said.text = text;
    }
}
