//! What a sink does, and how long it waits between attempts.

pub(crate) mod kafka;
pub(crate) mod postgres;
pub(crate) mod webhook;

use crate::cursor::Position;
use crate::error::Error;
use crate::metrics::Progress;
use std::time::Duration;
use syndic_client::api::event::Event;
use syndic_client::client::Client;

/// A destination of events. After any error the next call is [`Sink::resume`].
pub(crate) trait Sink: Send {
    /// About how many events and bookings are delivered at a time.
    const BATCH_MAX: usize;

    /// Connects, and returns the stored position; none at the first start.
    fn resume(&mut self) -> impl Future<Output = Result<Option<Position>, Error>> + Send;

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
        events: &[Event],
        last: &Position,
        node: &Client,
        progress: &Progress,
    ) -> impl Future<Output = Result<(), Error>> + Send;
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
