//! The consortium: who belongs to it, who validates now and next, and what is proposed.

use super::{Client, ClientError, json, with_query};
use std::time::Duration;
use syndic_api_schema::election::{ElectionQuery, TrialElection};
use syndic_api_schema::genesis_file::ParametersEntry;
use syndic_api_schema::governance::{Proposal, TrialAnswer, TrialRequest};
use syndic_api_schema::institution::InstitutionList;
use syndic_api_schema::routes::{self, path};
use syndic_api_schema::validator::{Seats, ValidatorList};

impl Client {
    /// All institutions.
    ///
    /// # Errors
    /// No answer.
    pub async fn institutions(&self) -> Result<InstitutionList, ClientError> {
        self.get(routes::INSTITUTIONS).await
    }

    /// What a proposal would do, before it is made.
    ///
    /// # Errors
    /// No answer.
    pub async fn try_proposal(&self, request: &TrialRequest) -> Result<TrialAnswer, ClientError> {
        self.read(routes::PROPOSALS_TRIAL, json(request), Duration::ZERO).await?.parse()
    }

    /// One proposal by its number.
    ///
    /// # Errors
    /// No answer, or no such proposal.
    pub async fn proposal(&self, number: u64) -> Result<Proposal, ClientError> {
        self.get(&path(routes::PROPOSAL, &number.to_string())).await
    }

    /// The parameters that the newest state has.
    ///
    /// # Errors
    /// No answer.
    pub async fn parameters(&self) -> Result<ParametersEntry, ClientError> {
        self.get(routes::PARAMETERS).await
    }

    /// The present validators.
    ///
    /// # Errors
    /// No answer.
    pub async fn validators(&self) -> Result<ValidatorList, ClientError> {
        self.get(routes::VALIDATORS).await
    }

    /// The same, and which of them have declined to lead.
    ///
    /// # Errors
    /// No answer.
    pub async fn seats(&self) -> Result<Seats, ClientError> {
        self.get(routes::VALIDATORS).await
    }

    /// Who would validate if the epoch ended now.
    ///
    /// # Errors
    /// No answer, or no such institution.
    pub async fn trial_election(&self, query: &ElectionQuery) -> Result<TrialElection, ClientError> {
        let pairs = [
            ("withdraws", query.withdraws.as_deref()),
            ("renews", query.renews.as_deref()),
            ("delegates", query.delegates.as_deref()),
            ("to", query.to.as_deref()),
        ];
        self.get(&with_query(routes::ELECTION, &pairs)).await
    }
}
