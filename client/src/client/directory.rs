//! The bank directory.

use super::{Client, ClientError};
use crate::api::account::AccountsQuery;
use crate::api::families::directory::{BANKS, BankList};
use syndic_types::account::AccountId;
use syndic_types::families::directory::{Directory, NumberRange};
use syndic_types::institution::InstitutionCode;

impl Client {
    /// `GET /v1/banks`; empty if the node is of a release without it. Internal to Syndic's crates.
    ///
    /// # Errors
    /// The request failed.
    #[doc(hidden)]
    pub async fn banks(&self) -> Result<BankList, ClientError> {
        match self.fetch(BANKS, &()).await {
            Err(ClientError::Problem(problem)) if problem.status == 404 => Ok(BankList::default()),
            answer => answer,
        }
    }

    /// A bank's first account in a range, open or closed. Internal to Syndic's crates.
    ///
    /// # Errors
    /// The request failed.
    #[doc(hidden)]
    pub async fn first_account(
        &self,
        institution: InstitutionCode,
        range: NumberRange,
    ) -> Result<Option<AccountId>, ClientError> {
        let after = range.before().map(|number| AccountId { institution, number }.to_string());
        let query = AccountsQuery { institution: Some(institution.to_string()), after, limit: Some(1), label: None };
        let first = self.accounts(&query).await?.accounts.first().map(|first| first.account.parse::<AccountId>());
        let first = first
            .transpose()
            .map_err(|error| ClientError::Answer { url: self.node().to_owned(), reason: error.to_string() })?;
        Ok(first.filter(|account| account.number <= range.last))
    }

    /// The banks' profiles. Internal to Syndic's crates.
    ///
    /// # Errors
    /// The request failed.
    #[doc(hidden)]
    pub async fn directory(&self) -> Result<Directory, ClientError> {
        let directory = self.banks().await?.directory();
        directory.map_err(|error| ClientError::Answer { url: self.node().to_owned(), reason: error.to_string() })
    }
}
