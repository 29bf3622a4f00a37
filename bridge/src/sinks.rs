//! What a sink does, and how long it waits between attempts.

pub(crate) mod dead_letters;
pub(crate) mod kafka;
pub(crate) mod postgres;
pub(crate) mod webhook;

use crate::cursor::{CursorFile, Position};
use crate::error::Error;
use crate::metrics::Progress;
use std::time::Duration;
use syndic_client::api::event::EventWithActions;
use syndic_client::client::Client;

/// A destination of events. After any error the next calls are [`Sink::disconnect`] and [`Sink::resume`].
pub(crate) trait Sink: Send {
    /// About how many events and bookings are delivered at a time.
    const BATCH_MAX: usize;

    /// Connects, waits while another bridge is active, and returns the stored position; none at the first start.
    fn resume(&mut self, progress: &Progress) -> impl Future<Output = Result<Option<Position>, Error>> + Send;

    /// Releases anything that would keep another bridge from taking over.
    fn disconnect(&mut self) {}

    /// Stores the first position.
    fn begin(
        &mut self,
        at: &Position,
        node: &Client,
        progress: &Progress,
    ) -> impl Future<Output = Result<(), Error>> + Send;

    /// Delivers events, and stores their last position only once all have arrived.
    fn deliver(
        &mut self,
        events: &[EventWithActions],
        last: &Position,
        node: &Client,
        progress: &Progress,
    ) -> impl Future<Output = Result<(), Error>> + Send;
}

/// How often a standby looks at the active bridge's cursor.
const STANDBY_INTERVAL: Duration = Duration::from_secs(1);

/// Waits until no other bridge uses the data directory, and returns the stored position.
async fn resume_from_file(cursor: &CursorFile, progress: &Progress) -> Result<Option<Position>, Error> {
    while !cursor.try_lock()? {
        progress.stands_by(cursor.load()?.as_ref().map_or(0, Position::height));
        tokio::time::sleep(STANDBY_INTERVAL).await;
    }
    cursor.load()
}

const FIRST_WAIT: Duration = Duration::from_millis(200);
const LONGEST_WAIT: Duration = Duration::from_secs(30);

/// Exponential back-off with jitter.
pub(crate) struct Backoff(Duration);

impl Default for Backoff {
    fn default() -> Self {
        Self(FIRST_WAIT)
    }
}

impl Backoff {
    pub(crate) async fn wait(&mut self) {
        let percent = 50 + getrandom::u32().unwrap_or_default() % 51;
        tokio::time::sleep(self.0 * percent / 100).await;
        self.0 = (self.0 * 2).min(LONGEST_WAIT);
    }
}
