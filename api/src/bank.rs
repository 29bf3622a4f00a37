//! The node's use of the bank store. Internal to Syndic's crates.
//!
//! Only the store's own routes and tasks wait for it, with their own permits, so its outage delays no payment.

pub(crate) mod cases;
pub(crate) mod follow;
mod machines;
mod outcome;
pub(crate) mod requests;
pub(crate) mod status;
pub(crate) mod upkeep;

pub use machines::{NOT_SHARED, stray_machine};
pub use requests::{FILES, import_files};
pub use upkeep::move_embedded;

use crate::query::Api;
use crate::server::error::Failure;
use crate::server::read_queue::read_holding;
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
pub(crate) fn all_pages<T>(page: impl Fn(Option<&str>) -> Result<Page<T>, Error>) -> Result<Vec<T>, Error> {
    let (mut all, mut next) = page(None)?;
    while let Some(after) = next {
        let (more, rest) = page(Some(&after))?;
        all.extend(more);
        next = rest;
    }
    Ok(all)
}

impl Api {
    /// Runs a request that uses the bank store.
    pub(crate) async fn with_bank_store<T: Send + 'static>(
        self: &Arc<Self>,
        work: impl FnOnce(&Self, &Store) -> Result<T, Failure> + Send + 'static,
    ) -> Result<T, Failure> {
        let turn = tokio::time::timeout(TURN_PATIENCE, self.bank_turns.clone().acquire_owned()).await;
        let api = self.clone();
        read_holding(turn.map_err(|_| unavailable())?, move || {
            import_files(&api.bank_store, &api.shared.data, true)?;
            work(&api, &api.bank_store)
        })
        .await
    }
}
