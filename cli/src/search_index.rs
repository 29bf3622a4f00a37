//! Waiting for a node that is building its search index.

use crate::terminal::output;
use std::time::{Duration, Instant};
use syndic_client::api::problem::ProblemKind;
use syndic_client::client::ClientError;

/// For how long a node may say the same reason why it is not ready.
const PATIENCE: Duration = Duration::from_secs(30);

/// Repeats a request for as long as the node makes progress in building its search index.
pub(crate) async fn when_indexed<T, F: Future<Output = Result<T, ClientError>>>(
    ask: impl Fn() -> F,
) -> Result<T, ClientError> {
    let mut waiting = (String::new(), Instant::now());
    loop {
        match ask().await {
            Err(ClientError::Problem(problem))
                if problem.code == ProblemKind::NotReady && waiting.1.elapsed() < PATIENCE =>
            {
                if waiting.0 != problem.detail {
                    output::note(format_args!("note:  {}", problem.detail));
                    waiting = (problem.detail, Instant::now());
                }
            }
            answer => return answer,
        }
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
}
