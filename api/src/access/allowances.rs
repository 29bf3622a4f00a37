//! The public listener's rate limits for actions that cost more than a read: requests to the bank, and payment codes.

use std::collections::HashMap;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;
use syndic_api_schema::problem::ProblemKind;
use syndic_service::failure::Failure;
use tokio::time::Instant;

/// The callers that one limit remembers.
const CALLERS_MAX: usize = 50_000;

/// The name by which a visitor is limited. Only a public listener with a rate limit sets it.
#[derive(Clone)]
pub(crate) struct Visitor(pub(crate) String);

pub(crate) struct Allowances {
    /// For each visitor: requests that any new key can sign.
    pub(crate) sign_ups: Allowance,
    /// For each visitor: requests that an account's key has signed.
    pub(crate) account_requests: Allowance,
    /// For each account.
    pub(crate) code_grants: Allowance,
    /// For each visitor, whether or not the code is valid.
    pub(crate) code_payments: Allowance,
    /// For each account.
    pub(crate) till_kilobytes: Allowance,
}

impl Default for Allowances {
    fn default() -> Self {
        Self {
            sign_ups: Allowance::new("sign-ups and recoveries from this address", 30, Duration::from_secs(600)),
            account_requests: Allowance::new("requests to the bank from this address", 60, Duration::from_secs(10)),
            till_kilobytes: Allowance::new("till records for this account", 20_000, Duration::from_secs(1)),
            code_grants: Allowance::new("payment codes for this account", 30, Duration::from_secs(5)),
            code_payments: Allowance::new("payments with codes from this address", 60, Duration::from_millis(500)),
        }
    }
}

/// A token bucket for each caller.
pub(crate) struct Allowance {
    what: &'static str,
    burst: u32,
    /// How long it takes to regain one action.
    interval: Duration,
    /// When each caller's bucket is full again.
    full_at: Mutex<HashMap<String, Instant>>,
}

impl Allowance {
    fn new(what: &'static str, burst: u32, interval: Duration) -> Self {
        Self { what, burst, interval, full_at: Mutex::default() }
    }

    /// Refuses a caller who has no action left, and counts the action otherwise.
    pub(crate) fn take(&self, caller: &str, now: Instant) -> Result<(), Failure> {
        self.check(caller, now).map(|()| self.count(caller, now))
    }

    pub(crate) fn check(&self, caller: &str, now: Instant) -> Result<(), Failure> {
        let full_at = self.full_at.lock().unwrap_or_else(PoisonError::into_inner).get(caller).copied();
        let used = full_at.unwrap_or(now).saturating_duration_since(now);
        let wait = used.saturating_sub(self.interval.saturating_mul(self.burst.saturating_sub(1)));
        if wait.is_zero() {
            return Ok(());
        }
        Err(Failure::new(ProblemKind::TryLater, format!("rate limit exceeded: too many {}", self.what))
            .with_hint(format!("nothing was done; send it again after {} s", wait.as_millis().div_ceil(1000))))
    }

    pub(crate) fn count(&self, caller: &str, now: Instant) {
        let mut callers = self.full_at.lock().unwrap_or_else(PoisonError::into_inner);
        if callers.len() >= CALLERS_MAX {
            callers.retain(|_, full_at| *full_at > now);
            // Refusing everybody else would serve the flood better than forgetting it does.
            if callers.len() >= CALLERS_MAX / 2 {
                callers.clear();
            }
        }
        let full_at = callers.entry(caller.to_owned()).or_insert(now);
        *full_at = now.max(*full_at) + self.interval;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_caller_gets_its_burst_and_then_one_action_for_each_interval() {
        let (allowance, start) = (Allowance::new("tries", 3, Duration::from_secs(10)), Instant::now());
        let taken = |caller, second| {
            (0..9).filter(|_| allowance.take(caller, start + Duration::from_secs(second)).is_ok()).count()
        };
        assert_eq!([taken("a", 0), taken("b", 0), taken("a", 9), taken("a", 10), taken("a", 999)], [3, 3, 0, 1, 3]);
    }

    #[test]
    fn a_flood_of_callers_does_not_grow_the_table() {
        let (allowance, now) = (Allowance::new("tries", 1, Duration::from_secs(10)), Instant::now());
        (0..=CALLERS_MAX).for_each(|caller| allowance.count(&caller.to_string(), now));
        assert!(allowance.full_at.lock().unwrap().len() < CALLERS_MAX);
    }
}
