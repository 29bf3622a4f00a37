//! Rate limits for each credential and visitor. A caller may use up one second's requests at once.

use governor::middleware::NoOpMiddleware;
use governor::state::keyed::HashMapStateStore;
use governor::{Quota, RateLimiter};
use std::collections::HashMap;
use std::num::NonZeroU32;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;
use syndic_api_schema::problem::ProblemKind;
use syndic_service::failure::Failure;
use tokio::time::Instant;

/// After so many requests, the callers are forgotten that have been idle long enough: that bounds the memory.
const SWEEP_EVERY: u32 = 4096;

type Limiter = RateLimiter<String, HashMapStateStore<String>, TokioClock, NoOpMiddleware<std::time::Instant>>;

struct TokioClock;

impl governor::clock::Clock for TokioClock {
    type Instant = std::time::Instant;

    fn now(&self) -> Self::Instant {
        Instant::now().into_std()
    }
}

/// A limiter for each rate that is in use, and the requests since its last sweep.
#[derive(Default)]
pub(super) struct Limits(Mutex<HashMap<NonZeroU32, (Limiter, u32)>>);

impl Limits {
    /// Counts a request of a caller who may make so many a second; 0 means any number.
    pub(super) fn check(&self, caller: String, per_second: u32) -> Result<(), Failure> {
        let Some(rate) = NonZeroU32::new(per_second) else { return Ok(()) };
        let mut limiters = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let (limiter, requests) = limiters
            .entry(rate)
            .or_insert_with(|| (Limiter::hashmap_with_clock(Quota::per_second(rate), TokioClock), 0));
        *requests = (*requests + 1) % SWEEP_EVERY;
        if *requests == 0 {
            limiter.retain_recent();
        }
        // The wait is never longer than the second that `Retry-After` names.
        limiter.check_key(&caller).map_err(|_| {
            Failure::new(ProblemKind::TryLater, format!("rate limit exceeded: at most {rate} requests per second"))
                .with_hint("nothing was done; send the same request again after a second")
        })
    }
}

/// The transactions that visitors got into the mempool in the present second. Refused ones do not count, so a flood of them keeps
/// nobody out.
#[derive(Default)]
pub(crate) struct Accepted(Mutex<(Option<Instant>, u32)>);

impl Accepted {
    /// Refuses a further one if there were so many; 0 means any number.
    pub(crate) fn check(&self, per_second: u32) -> Result<(), Failure> {
        let mut second = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if second.0.is_none_or(|begun| begun.elapsed() >= Duration::from_secs(1)) {
            *second = (Some(Instant::now()), 0);
        }
        if per_second == 0 || second.1 < per_second {
            return Ok(());
        }
        Err(Failure::new(
            ProblemKind::TryLater,
            format!("the public listener accepts {per_second} transactions per second"),
        )
        .with_hint("nothing was queued; send the same transaction again after a second"))
    }

    pub(crate) fn count(&self) {
        let mut second = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        second.1 = second.1.saturating_add(1);
    }
}

/// The event streams and waiting reads of each caller, so that none takes all that a listener has.
#[derive(Clone, Default)]
pub(super) struct OpenRequests(Arc<Mutex<HashMap<String, usize>>>);

/// Counts as open until it is dropped.
pub(super) struct OpenRequest(OpenRequests, String);

impl OpenRequests {
    pub(super) fn open(&self, caller: String, limit: usize) -> Result<OpenRequest, Failure> {
        let mut callers = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let open = callers.entry(caller.clone()).or_default();
        if *open >= limit {
            return Err(Failure::new(
                ProblemKind::TryLater,
                format!("this client already has {limit} event streams or waiting reads open"),
            ));
        }
        *open += 1;
        Ok(OpenRequest(self.clone(), caller))
    }
}

impl Drop for OpenRequest {
    fn drop(&mut self) {
        let mut callers = (self.0).0.lock().unwrap_or_else(PoisonError::into_inner);
        match callers.get_mut(&self.1) {
            Some(open) if *open > 1 => *open -= 1,
            _ => drop(callers.remove(&self.1)),
        }
    }
}
