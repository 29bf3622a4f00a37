//! What the handlers for a private ledger's nodes and for a core system share.

use crate::engine::{Engine, EnquiryRefused};
use std::time::Duration;
use syndic_client::api::gateway::GATEWAY_WAIT_MILLISECONDS_MAX;
use syndic_client::api::name::NAME_CHARACTERS_MAX;
use syndic_client::api::problem::ProblemKind;
use tokio::sync::watch;
use tokio::time::Instant;

/// How soon a waiting request notices what another gateway has booked.
const RECHECK_INTERVAL: Duration = Duration::from_secs(1);

pub(crate) const fn problem_of(refused: EnquiryRefused) -> ProblemKind {
    match refused {
        EnquiryRefused::Limit(_) => ProblemKind::TryLater,
        EnquiryRefused::Busy => ProblemKind::NotReady,
        EnquiryRefused::Invalid => ProblemKind::Malformed,
    }
}

/// Checks the name in a payee enquiry.
pub(crate) fn check_name(name: &str) -> Result<(), String> {
    if name.trim().is_empty() || name.chars().count() > NAME_CHARACTERS_MAX {
        return Err(format!("name: expected 1 to {NAME_CHARACTERS_MAX} characters"));
    }
    Ok(())
}

/// A request's wait for the engine to book something.
pub(crate) struct Wait {
    booked: watch::Receiver<()>,
    deadline: Instant,
}

impl Wait {
    pub(crate) fn new(engine: &Engine, milliseconds: Option<u32>) -> Self {
        let wait = Duration::from_millis(milliseconds.unwrap_or_default().min(GATEWAY_WAIT_MILLISECONDS_MAX).into());
        Self { booked: engine.subscribe(), deadline: Instant::now() + wait }
    }

    /// Waits until something may have changed. Returns false at once if the time is up.
    pub(crate) async fn next(&mut self) -> bool {
        let now = Instant::now();
        if now >= self.deadline {
            return false;
        }
        let _ = tokio::time::timeout_at(self.deadline.min(now + RECHECK_INTERVAL), self.booked.changed()).await;
        true
    }
}
