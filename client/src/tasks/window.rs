//! Dated keys: a task never says that a key is free unless the ledger still remembers its date.

use super::checkout::RequestResult;
use super::error::TaskError;
use super::result::{TaskOutcome, TaskResult};
use super::run::Call;
use crate::client::deadline::within;
use crate::client::{Client, ClientError};
use syndic_api_schema::families::idempotency::{KEY_WINDOW, KeyDateText, KeyWindow, KeyWindowQuery, is_outside_window};
use syndic_api_schema::problem::ProblemKind;
use syndic_types::dated_keys::KeyDate;

/// What a task returns.
pub(super) trait HasResult {
    fn result(&self) -> &TaskResult;
}

impl HasResult for TaskResult {
    fn result(&self) -> &TaskResult {
        self
    }
}

impl HasResult for RequestResult {
    fn result(&self) -> &TaskResult {
        &self.result
    }
}

impl Client {
    /// The dates of the keys that the ledger takes and remembers now.
    ///
    /// # Errors
    /// The read fails, or protocol 7 is not in force.
    pub async fn key_window(&self) -> Result<KeyWindow, ClientError> {
        self.fetch(KEY_WINDOW, &KeyWindowQuery::default()).await
    }

    /// Checks that the ledger takes and remembers the keys of a date.
    ///
    /// # Errors
    /// [`TaskError::KeyOutsideWindow`] if it does not, [`TaskError::Input`] before protocol 7, or the read fails.
    pub async fn check_key_date(&self, date: KeyDate) -> Result<(), TaskError> {
        let mut query = KeyWindowQuery::default();
        query.date = Some(KeyDateText(date));
        let Err(error) = self.fetch::<KeyWindow>(KEY_WINDOW, &query).await else { return Ok(()) };
        Err(match error.problem().map(|problem| (problem.code, problem.refusal.clone())) {
            Some((_, Some(refusal))) if is_outside_window(&refusal.code) => {
                TaskError::KeyOutsideWindow { code: refusal.code, message: refusal.message }
            }
            Some((_, Some(refusal))) => TaskError::input("key_date", refusal.message),
            Some((ProblemKind::NotFound, None)) => {
                TaskError::input("key_date", "dated keys need protocol 7, which this node does not know")
            }
            _ => error.into(),
        })
    }

    /// Runs a task within its timeout. If it ends in a way that says that its dated key is free, checks the key's date.
    pub(super) async fn task<R: HasResult>(
        &self,
        call: &Call<'_>,
        task: impl Future<Output = Result<R, TaskError>>,
    ) -> Result<R, TaskError> {
        let ended = within(call.timeout, task).await;
        let Some(date) = call.key_date else { return ended };
        let says_free = match ended.as_ref().map(HasResult::result) {
            Ok(TaskResult { code: Some(code), message, .. }) if is_outside_window(code) => {
                return Err(TaskError::KeyOutsideWindow { code: code.clone(), message: message.clone() });
            }
            Ok(result) => matches!(result.outcome, TaskOutcome::Refused | TaskOutcome::Expired),
            Err(TaskError::Client(error)) => error.problem().is_some(),
            Err(error) => matches!(error, TaskError::Input { .. } | TaskError::MissingHistory { .. }),
        };
        if says_free {
            within(call.timeout, self.check_key_date(date)).await?;
        }
        ended
    }
}
