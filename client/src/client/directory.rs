//! The bank directory.

use super::{Client, ClientError};
use crate::api::families::directory::{BANKS, BankList};
use syndic_types::families::directory::Directory;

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
