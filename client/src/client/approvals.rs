//! Approval requests, and the payment files that are stored in the ledger.

use super::{Client, ClientError};
use syndic_api_schema::approval_request::{ApprovalPage, ApprovalRequest};
use syndic_api_schema::families::approvals::{
    APPROVAL, APPROVALS, ApprovalQuery, ApprovalReferenceText, ApprovalsQuery,
};
use syndic_api_schema::families::payout::stored::{
    DirectedFile, DirectedFilePage, IdentifiedLinePage, STORED_FILES, STORED_LINES, StoredFile, StoredFilesQuery,
    StoredLine, StoredLinesQuery,
};
use syndic_api_schema::file_review::{FileReview, FileReviewQuery, STORED_REVIEW};
use syndic_api_schema::outstanding::{OUTSTANDING_PAYMENTS, OutstandingPage, OutstandingPayment, OutstandingQuery};
use syndic_api_schema::text::{AccountText, PaymentText, RunText};
use syndic_types::account::AccountId;
use syndic_types::families::approvals::Reference;
use syndic_types::families::payout::PayoutId;
use syndic_types::instruction::Actor;

impl Client {
    /// All outstanding payments that match a query; none if the node is of release 0.3.0 or older.
    ///
    /// # Errors
    /// No answer, or an account outside the credential's scope.
    pub async fn outstanding_payments(
        &self,
        query: &OutstandingQuery,
    ) -> Result<Option<Vec<OutstandingPayment>>, ClientError> {
        match self.pages::<OutstandingPage>(OUTSTANDING_PAYMENTS, query).all().await {
            Err(error) if error.problem().is_some_and(|problem| problem.status == 404) => Ok(None),
            page => Ok(Some(page?.payments)),
        }
    }

    /// One approval request.
    ///
    /// # Errors
    /// No answer, or no such request.
    pub async fn approval(&self, owner: Actor, reference: &Reference) -> Result<ApprovalRequest, ClientError> {
        let query = ApprovalQuery { owner: owner.into(), reference: ApprovalReferenceText(reference.clone()) };
        self.fetch(APPROVAL, &query).await
    }

    /// All approval requests that match a query, oldest first.
    ///
    /// # Errors
    /// No answer.
    pub async fn approvals(&self, query: &ApprovalsQuery) -> Result<Vec<ApprovalRequest>, ClientError> {
        let mut all = self.pages::<ApprovalPage>(APPROVALS, query).all().await?.requests;
        all.sort_by_key(|request| request.submitted.0);
        Ok(all)
    }

    /// All stored files of a payer, or those of one run, by their due time.
    ///
    /// # Errors
    /// No answer.
    pub async fn stored_files(&self, payer: AccountId, run: Option<RunText>) -> Result<Vec<StoredFile>, ClientError> {
        Ok(self.directed_files(payer, run).await?.into_iter().map(|own| own.file).collect())
    }

    /// The same, each with whether it pays or collects.
    ///
    /// # Errors
    /// No answer.
    pub async fn directed_files(
        &self,
        owner: AccountId,
        run: Option<RunText>,
    ) -> Result<Vec<DirectedFile>, ClientError> {
        let query = StoredFilesQuery { payer: AccountText(owner), run, payout: None, after: None };
        let mut all = self.pages::<DirectedFilePage>(STORED_FILES, &query).all().await?.into_files();
        all.sort_by_key(|file| (file.header.from.0, file.prepared.0));
        Ok(all)
    }

    /// One stored file, if the ledger has it.
    ///
    /// # Errors
    /// No answer.
    pub async fn stored_file(&self, id: PayoutId) -> Result<Option<StoredFile>, ClientError> {
        Ok(self.directed_file(id).await?.map(|own| own.file))
    }

    /// The same, with whether it pays or collects.
    ///
    /// # Errors
    /// No answer.
    pub async fn directed_file(&self, id: PayoutId) -> Result<Option<DirectedFile>, ClientError> {
        let payout = Some(PaymentText(id.opened));
        let query = StoredFilesQuery { payer: AccountText(id.payer), run: None, payout, after: None };
        Ok(self.fetch::<DirectedFilePage>(STORED_FILES, &query).await?.into_files().pop())
    }

    /// The review of a stored file's lines that have not run, for the approvers of a request; none if the node is of release 0.4.0 or older.
    ///
    /// # Errors
    /// No answer, or the node cannot make the duplicate check.
    pub async fn file_review(
        &self,
        id: PayoutId,
        request: Option<&Reference>,
    ) -> Result<Option<FileReview>, ClientError> {
        let query = FileReviewQuery::new(id, request.cloned().map(ApprovalReferenceText));
        match self.pages(STORED_REVIEW, &query).all().await {
            Err(error) if error.problem().is_some_and(|problem| problem.status == 404) => Ok(None),
            review => review.map(Some),
        }
    }

    /// All stored lines of a file, in their order.
    ///
    /// # Errors
    /// No answer, or no such file.
    pub async fn stored_lines(&self, id: PayoutId) -> Result<Vec<StoredLine>, ClientError> {
        Ok(self.identified_lines(id).await?.lines)
    }

    /// The same with their identities, if they have any.
    ///
    /// # Errors
    /// No answer, or there is no such file.
    pub async fn identified_lines(&self, id: PayoutId) -> Result<IdentifiedLinePage, ClientError> {
        let query = StoredLinesQuery { payer: AccountText(id.payer), payout: PaymentText(id.opened), after: None };
        self.pages(STORED_LINES, &query).all().await
    }
}
