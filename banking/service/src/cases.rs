//! Customers' requests to the bank, and the cases that follow from them. Both are kept in the bank store.
//!
//! Only the store's own routes and tasks wait for it, with their own permits, so its outage delays no payment.

pub mod checks;
pub mod entry;
pub mod follow;
pub mod listing;
pub mod outcome;
pub mod requests;
pub mod status;
pub mod steps;

use self::requests::import_files;
use crate::Service;
use crate::failure::Failure;
use crate::limits::read_queue::read_holding;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;
use syndic_api_schema::problem::ProblemKind;
use syndic_bank_store::{Error, Page, Store};

/// How long a request waits for its turn at the store.
const TURN_PATIENCE: Duration = Duration::from_secs(10);

fn unavailable() -> Failure {
    Failure::new(ProblemKind::NotReady, "the bank store is not available")
        .with_hint("send the same request again later; `syndic-node doctor` and this node's log have the cause")
}

impl From<Error> for Failure {
    fn from(error: Error) -> Self {
        static LOGGED: Mutex<String> = Mutex::new(String::new());
        if std::mem::replace(&mut *LOGGED.lock().unwrap_or_else(PoisonError::into_inner), error.0.clone()) != error.0 {
            tracing::warn!("cannot use the bank store: {error}");
        }
        unavailable()
    }
}

/// The rows of all pages of a list.
pub fn all_pages<T>(page: impl Fn(Option<&str>) -> Result<Page<T>, Error>) -> Result<Vec<T>, Error> {
    let (mut all, mut next) = page(None)?;
    while let Some(after) = next {
        let (more, rest) = page(Some(&after))?;
        all.extend(more);
        next = rest;
    }
    Ok(all)
}

impl Service {
    /// Runs a request that uses the bank store.
    pub async fn with_bank_store<T: Send + 'static>(
        self: &Arc<Self>,
        work: impl FnOnce(&Self, &Store) -> Result<T, Failure> + Send + 'static,
    ) -> Result<T, Failure> {
        let turn = tokio::time::timeout(TURN_PATIENCE, self.bank_turns.clone().acquire_owned()).await;
        let service = self.clone();
        read_holding(turn.map_err(|_| unavailable())?, move || {
            import_files(&service.bank_store, &service.shared.data, true)?;
            work(&service, &service.bank_store)
        })
        .await
    }
}
