//! The accounts in ascending order. The state keeps them in the order of their encoding, so the order is made once
//! for many pages.
//!
//! - an index is made anew when the chain has moved on, but never for more than a twentieth of the time: a list
//!   of very many accounts may lag a little behind;
//! - it is never older than a private ledger's number ranges, because a gateway relies on it to find every account outside them.

use crate::failure::Failure;
use std::sync::{Arc, Mutex};
use std::time::Duration;
use syndic_storage::{ChainStore, StatePrefix};
use syndic_types::account::AccountId;
use syndic_types::families::directory::Home;
use syndic_types::numbers::Height;
use syndic_types::state::{KeyPrefix, StateKey, StateValue};
use tokio::time::Instant;

/// The share of the time that may go into making indexes, as a divisor.
const REST_FACTOR: u32 = 20;

/// The newest index.
#[derive(Default)]
pub struct AccountIndex(Mutex<Option<Made>>);

struct Made {
    accounts: Arc<Vec<AccountId>>,
    height: Height,
    homes: Vec<Home>,
    at: Instant,
    took: Duration,
}

impl AccountIndex {
    /// The accounts in ascending order. Reads all of them if there is no index that is fresh enough, and then
    /// takes its time.
    pub fn accounts(&self, store: &ChainStore) -> Result<Arc<Vec<AccountId>>, Failure> {
        let failed = || Failure::failed("failed to build the account list");
        // Held while the index is made: whoever asks meanwhile waits for it instead of making another.
        let mut made = self.0.lock().map_err(|_| failed())?;
        let (snapshot, mut homes) = (store.snapshot()?, Vec::new());
        for entry in snapshot.scan(StatePrefix::Of(KeyPrefix::Directory), None)? {
            if let (_, StateValue::Directory(state)) = entry? {
                homes.extend(state.home);
            }
        }
        if let Some(made) = made.as_ref().filter(|made| made.homes == homes) {
            let rests = made.at.elapsed() < made.took.saturating_mul(REST_FACTOR);
            if rests || made.height == store.head().height {
                return Ok(Arc::clone(&made.accounts));
            }
        }
        let start = Instant::now();
        let mut accounts = Vec::new();
        for entry in snapshot.scan(StatePrefix::Accounts, None)? {
            if let (StateKey::Account(account), _) = entry? {
                accounts.push(account);
            }
        }
        accounts.sort_unstable();
        let accounts = Arc::new(accounts);
        let (height, took) = (snapshot.head().height, start.elapsed());
        *made = Some(Made { accounts: Arc::clone(&accounts), height, homes, at: Instant::now(), took });
        Ok(accounts)
    }
}

/// Up to `limit` accounts above `after`, all or those of one institution; and whether more follow.
pub fn page_of(
    accounts: &[AccountId],
    institution: Option<syndic_types::institution::InstitutionCode>,
    after: Option<AccountId>,
    limit: usize,
) -> (&[AccountId], bool) {
    let is_before = |account: &AccountId| {
        after.is_some_and(|after| *account <= after) || institution.is_some_and(|code| account.institution < code)
    };
    let start = accounts.partition_point(is_before);
    let rest = accounts.get(start..).unwrap_or_default();
    let wanted = rest.partition_point(|account| institution.is_none_or(|code| account.institution == code));
    (rest.get(..wanted.min(limit)).unwrap_or_default(), wanted > limit)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn account(code: &str, number: u64) -> AccountId {
        AccountId { institution: code.parse().unwrap(), number: number.into() }
    }

    #[test]
    fn pages_give_every_account_once_and_in_order() {
        let accounts: Vec<AccountId> = ["AB", "YZ", "YZX"]
            .iter()
            .flat_map(|code| [1, 2, 300, 70_000].map(|number| account(code, number)))
            .collect();
        assert!(accounts.is_sorted());
        for (institution, expected) in [(None, 12), (Some("YZ"), 4), (Some("QQ"), 0)] {
            for limit in 1..14 {
                let (mut after, mut seen) = (None, Vec::new());
                loop {
                    let code = institution.map(|code: &str| code.parse().unwrap());
                    let (page, more) = page_of(&accounts, code, after, limit);
                    seen.extend_from_slice(page);
                    after = page.last().copied().or(after);
                    if !more {
                        break;
                    }
                }
                assert_eq!(seen.len(), expected, "{institution:?} by {limit}");
                assert!(seen.is_sorted_by(|left, right| left < right));
            }
        }
    }
}
