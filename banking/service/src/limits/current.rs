//! Answers about money that only a current node may give.

use crate::Service;
use crate::failure::Failure;
use crate::limits::recovery::{PATIENCE, recovered};
use syndic_api_schema::problem::ProblemKind;
use syndic_node_core::context::freshness::Stale;
use syndic_node_core::context::sync_status::Standing;
use syndic_node_core::mempool::submit::SubmitError;
use syndic_node_core::process::clock;

impl Service {
    /// Fails unless the node is current, and waits for the blocks that are known to be final. For decisions about money.
    pub async fn await_current(&self) -> Result<(), Failure> {
        recovered(&self.shared, &self.recovery_waits).await?;
        let standing = Standing::of(&self.shared, clock::now());
        let mut executed = self.shared.executed.clone();
        let wanted = standing.head.height.saturating_add(standing.blocks_behind).get();
        match tokio::time::timeout(PATIENCE, executed.wait_for(|height| *height >= wanted)).await {
            Ok(Ok(_)) => Ok(()),
            _ => Err(Stale::Behind(standing.blocks_behind).into()),
        }
    }

    /// The answer for a transaction that the mempool rejected. Old state proves no lack of funds, accounts or rights.
    pub fn rejection(&self, error: SubmitError) -> Failure {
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
