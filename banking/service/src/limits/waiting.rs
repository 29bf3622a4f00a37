//! Places for requests that wait for the outcome of a payment. A request gets its place before anything is queued, and keeps it.

use crate::Service;
use crate::failure::Failure;
use std::sync::Arc;
use std::time::Duration;
use syndic_api_schema::problem::ProblemKind;
use tokio::sync::OwnedSemaphorePermit;

/// The places of the institution's own listeners together: a second of payments at the peak.
pub const PLACES: usize = 20_000;

/// How long a request waits, and its place if it has one.
pub struct Wait {
    pub(crate) time: Duration,
    pub(crate) place: Option<OwnedSemaphorePermit>,
}

impl Wait {
    /// Whether it has a place.
    pub const fn is_reserved(&self) -> bool {
        self.place.is_some()
    }

    /// The same wait without its place, so that later ones can displace it.
    #[must_use]
    pub fn unreserved(self) -> Self {
        self.time.into()
    }
}

impl From<Duration> for Wait {
    fn from(time: Duration) -> Self {
        Self { time, place: None }
    }
}

impl Service {
    /// Reserves a place for a query's wait while half of them are free, so that queries never keep a payment out.
    pub fn reserve_spare_wait(&self, time: Duration) -> Wait {
        let is_spare = self.wait_places.as_ref().is_some_and(|places| places.available_permits() > PLACES / 2);
        is_spare.then(|| self.reserve_wait(time).ok()).flatten().unwrap_or_else(|| time.into())
    }

    /// Reserves a place for a submission's wait, or refuses the request. Visitors get none, so that they can only displace each other.
    pub fn reserve_wait(&self, time: Duration) -> Result<Wait, Failure> {
        let places = self.wait_places.as_ref().filter(|_| !time.is_zero());
        let place = places.map(|places| Arc::clone(places).try_acquire_owned()).transpose().map_err(|_| {
            Failure::new(ProblemKind::TryLater, format!("{PLACES} requests are already waiting for an outcome"))
                .with_hint("this request did nothing; send it again in a second, or without `wait`")
        })?;
        Ok(Wait { time, place })
    }
}
