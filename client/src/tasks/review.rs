//! Asking the node to review a task, so that its result carries the findings.

use super::error::TaskError;
use super::result::{TaskOutcome, TaskResult};
use super::run::{Call, Moment};
use crate::client::{Client, ClientError};
use std::time::Duration;
use syndic_api_schema::problem::{ProblemKind, SEARCH_INDEX};
use syndic_api_schema::review::{Finding, PlannedPayment, ReviewRequest, TO_BANK};
use syndic_api_schema::text::{AccountText, AssetText};
use syndic_types::families::payout::Line;
use syndic_types::instruction::Instruction;

const PAUSE: Duration = Duration::from_millis(100);

impl Call<'_> {
    /// Repeats a read while the node builds its search index.
    pub(super) async fn once_indexed<T, F>(&self, read: impl Fn() -> F) -> Result<T, ClientError>
    where
        F: Future<Output = Result<T, ClientError>>,
    {
        loop {
            match read().await {
                Err(ClientError::Problem(problem))
                    if problem.code == ProblemKind::NotReady
                        && problem.instance.as_deref() == Some(SEARCH_INDEX)
                        && self.left() > PAUSE => {}
                answer => return answer,
            }
            tokio::time::sleep(PAUSE).await;
        }
    }

    fn review_request(&self, to_bank: bool) -> ReviewRequest {
        let mut request = ReviewRequest::default();
        request.signers = self.signers.iter().map(|signer| signer.public().to_string()).collect();
        request.overrides = Vec::from_iter(to_bank.then(|| TO_BANK.to_owned()));
        request
    }
}

impl Client {
    /// The findings of a review; none from an older node.
    async fn findings(&self, call: &Call<'_>, request: &ReviewRequest) -> Result<Vec<Finding>, ClientError> {
        Ok(call.once_indexed(|| self.review(request)).await?.map(|review| review.findings).unwrap_or_default())
    }

    async fn review_instructions(
        &self,
        call: &Call<'_>,
        instructions: &[Instruction],
        to_bank: bool,
    ) -> Result<Vec<Finding>, ClientError> {
        let mut request = call.review_request(to_bank);
        request.instructions = instructions.iter().map(Into::into).collect();
        self.findings(call, &request).await
    }

    /// Sends a transaction that could pay the wrong party, unless its review stops it.
    pub(super) async fn perform_reviewed(
        &self,
        call: &Call<'_>,
        moment: Moment,
        instructions: Vec<Instruction>,
        (has_fingerprint, to_bank): (bool, bool),
    ) -> Result<TaskResult, TaskError> {
        let findings = self.review_instructions(call, &instructions, to_bank).await?;
        match TaskResult::stopped_by(&findings) {
            Some(stopped) => Ok(stopped),
            None => Ok(TaskResult {
                findings,
                ..self.perform_unreviewed(call, moment, instructions, has_fingerprint).await?
            }),
        }
    }

    /// Sends any other transaction, and has it reviewed only to explain a refusal.
    pub(super) async fn perform(
        &self,
        call: &Call<'_>,
        moment: Moment,
        instructions: Vec<Instruction>,
        has_fingerprint: bool,
    ) -> Result<TaskResult, TaskError> {
        let mut result = self.perform_unreviewed(call, moment, instructions.clone(), has_fingerprint).await?;
        if result.outcome == TaskOutcome::Refused {
            result.findings = self.review_instructions(call, &instructions, false).await.unwrap_or_default();
        }
        Ok(result)
    }

    /// The findings about each of some unpaid lines.
    pub(super) async fn review_lines(
        &self,
        call: &Call<'_>,
        lines: &[&Line],
        to_bank: bool,
    ) -> Result<Vec<Vec<Finding>>, ClientError> {
        let mut by_line = vec![Vec::new(); lines.len()];
        if lines.is_empty() {
            return Ok(by_line);
        }
        let mut request = call.review_request(to_bank);
        let planned =
            |line: &&Line| PlannedPayment::new(AccountText(line.payer), AccountText(line.payee), AssetText(line.asset));
        request.payments = lines.iter().map(planned).collect();
        for mut finding in self.findings(call, &request).await? {
            let line = finding.payment.take().and_then(|index| by_line.get_mut(index as usize));
            line.ok_or_else(|| self.unreadable("a finding is about no line"))?.push(finding);
        }
        Ok(by_line)
    }
}
