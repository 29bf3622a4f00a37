//! Rate limits for each credential and visitor. A caller may use up one second's requests at once.

use crate::server::error::Failure;
use governor::{DefaultKeyedRateLimiter, Quota};
use std::collections::HashMap;
use std::num::NonZeroU32;
use std::sync::{Mutex, PoisonError};
use syndic_api_schema::problem::ProblemKind;

/// After so many requests, the callers are forgotten that have been idle long enough: that bounds the memory.
const SWEEP_EVERY: u32 = 4096;

/// A limiter for each rate that is in use, and the requests since its last sweep.
#[derive(Default)]
pub(super) struct Limits(Mutex<HashMap<NonZeroU32, (DefaultKeyedRateLimiter<String>, u32)>>);

impl Limits {
    /// Counts a request of a caller who may make so many a second; 0 means any number.
    pub(super) fn check(&self, caller: String, per_second: u32) -> Result<(), Failure> {
        let Some(rate) = NonZeroU32::new(per_second) else { return Ok(()) };
        let mut limiters = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let (limiter, requests) =
            limiters.entry(rate).or_insert_with(|| (DefaultKeyedRateLimiter::keyed(Quota::per_second(rate)), 0));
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
