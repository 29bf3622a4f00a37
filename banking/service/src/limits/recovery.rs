//! Waiting for the node to become current, and the bounds on what it does while it is not.

use crate::failure::Failure;
use std::time::Duration;
use syndic_api_schema::problem::ProblemKind;
use syndic_node_core::context::NodeContext;
use syndic_node_core::context::freshness::{self, Stale};
use tokio::sync::Semaphore;
use tokio::time::Instant;

/// The oldest state by which a stale node admits keys, and the longest outage during which it opens event streams.
const GRACE: Duration = Duration::from_secs(60);
/// How long a request or an open stream waits for the node to become current.
pub const PATIENCE: Duration = Duration::from_secs(5);
const LOOK_EVERY: Duration = Duration::from_millis(50);
/// Requests that wait for that at a time; a further one is refused at once.
pub(crate) const WAITS_MAX: usize = 128;

impl From<Stale> for Failure {
    fn from(stale: Stale) -> Self {
        Self::new(ProblemKind::NotReady, stale.to_string()).with_hint("retry, or use another node")
    }
}

/// Whether the state of a stale node is recent enough to say who holds a key.
pub fn admits_keys(shared: &NodeContext) -> bool {
    freshness::state_age(shared) < GRACE
}

/// Whether a stale node has only just started, or was current a moment ago.
pub fn is_outage_short(shared: &NodeContext) -> bool {
    freshness::outage(shared).is_some_and(|outage| outage < GRACE)
}

/// Fails unless the node is current. During a short outage it waits first, so that a restart refuses few requests.
pub async fn recovered(shared: &NodeContext, waits: &Semaphore) -> Result<(), Stale> {
    let begun = Instant::now();
    let place = waits.try_acquire();
    while let Some(stale) = Stale::of(shared) {
        if place.is_err() || begun.elapsed() >= PATIENCE || !is_outage_short(shared) || *shared.stopping.borrow() {
            return Err(stale);
        }
        tokio::time::sleep(LOOK_EVERY).await;
    }
    Ok(())
}
