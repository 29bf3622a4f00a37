//! Waiting for the node to become current, and the bounds on what it does while it is not.

use super::Api;
use crate::server::error::Failure;
use std::time::Duration;
use syndic_api_schema::problem::ProblemKind;
use syndic_node_core::context::NodeContext;
use syndic_node_core::context::freshness::{self, Stale};
use syndic_node_core::context::sync_status::Standing;
use syndic_node_core::mempool::submit::SubmitError;
use syndic_node_core::process::clock;
use tokio::sync::Semaphore;
use tokio::time::Instant;

/// The oldest state by which a stale node admits keys, and the longest outage during which it opens event streams.
const GRACE: Duration = Duration::from_secs(60);
/// How long a request or an open stream waits for the node to become current.
pub(crate) const PATIENCE: Duration = Duration::from_secs(5);
const LOOK_EVERY: Duration = Duration::from_millis(50);
/// Requests that wait for that at a time; a further one is refused at once.
pub(super) const WAITS_MAX: usize = 128;

impl From<Stale> for Failure {
    fn from(stale: Stale) -> Self {
        Self::new(ProblemKind::NotReady, stale.to_string()).with_hint("retry, or use another node")
    }
}

/// Whether the state of a stale node is recent enough to say who holds a key.
pub(crate) fn admits_keys(shared: &NodeContext) -> bool {
    freshness::state_age(shared) < GRACE
}

/// Whether a stale node has only just started, or was current a moment ago.
pub(crate) fn is_outage_short(shared: &NodeContext) -> bool {
    freshness::outage(shared).is_some_and(|outage| outage < GRACE)
}

/// Fails unless the node is current. During a short outage it waits first, so that a restart refuses few requests.
pub(crate) async fn recovered(shared: &NodeContext, waits: &Semaphore) -> Result<(), Stale> {
    let (begun, place) = (Instant::now(), waits.try_acquire());
    while let Some(stale) = Stale::of(shared) {
        if place.is_err() || begun.elapsed() >= PATIENCE || !is_outage_short(shared) || *shared.stopping.borrow() {
            return Err(stale);
        }
        tokio::time::sleep(LOOK_EVERY).await;
    }
    Ok(())
}

impl Api {
    /// Fails unless the node is current, and waits for the blocks that are known to be final. For decisions about money.
    pub(crate) async fn await_current(&self) -> Result<(), Failure> {
        recovered(&self.shared, &self.recovery_waits).await?;
        let (standing, mut executed) = (Standing::of(&self.shared, clock::now()), self.shared.executed.clone());
        let wanted = standing.head.height.saturating_add(standing.blocks_behind).get();
        match tokio::time::timeout(PATIENCE, executed.wait_for(|height| *height >= wanted)).await {
            Ok(Ok(_)) => Ok(()),
            _ => Err(Stale::Behind(standing.blocks_behind).into()),
        }
    }

    /// The answer for a transaction that the mempool rejected. Old state proves no lack of funds, accounts or rights.
    pub(crate) fn rejection(&self, error: SubmitError) -> Failure {
        if let SubmitError::DryRun { refusal, message, .. } = &error
            && refusal.reason.is_transient()
            && let Some(stale) = Stale::of(&self.shared)
        {
            return Failure::new(ProblemKind::NotReady, format!("{stale}; by its old state: {message}"))
                .with_hint("nothing was queued; send the same transaction to another node");
        }
        error.into()
    }
}
