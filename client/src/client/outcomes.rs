//! Asking one node for the outcomes of many transactions.

use super::{Client, ClientError, json};
use std::time::Duration;
use syndic_api_schema::routes;
use syndic_api_schema::transaction::{StatusesAnswer, StatusesRequest};

impl Client {
    /// The same, of a node of the list by its address.
    ///
    /// # Errors
    /// No answer.
    pub async fn transactions_of(
        &self,
        node: &str,
        ids: Vec<String>,
        wait: Duration,
    ) -> Result<StatusesAnswer, ClientError> {
        self.query_transactions(node, routes::TRANSACTIONS_QUERY, ids, wait).await
    }

    /// The same without postings, which is faster. A node of release 0.4.0 or earlier sends them all the same.
    ///
    /// # Errors
    /// No answer.
    pub async fn outcomes_of(
        &self,
        node: &str,
        ids: Vec<String>,
        wait: Duration,
    ) -> Result<StatusesAnswer, ClientError> {
        self.query_transactions(node, &format!("{}?postings=false", routes::TRANSACTIONS_QUERY), ids, wait).await
    }

    async fn query_transactions(
        &self,
        node: &str,
        url: &str,
        ids: Vec<String>,
        wait: Duration,
    ) -> Result<StatusesAnswer, ClientError> {
        let wait_milliseconds = u32::try_from(wait.as_millis()).unwrap_or(u32::MAX);
        let request = StatusesRequest { ids, wait: Some(wait_milliseconds) };
        self.read_from(node, url, json(&request), wait).await?.parse()
    }
}
