//! Which accounts a block debited. Every payee of a payout has its blocks in its history, and reading those whole for each of them
//! would take time in proportion to the square of the payout's size.

use crate::Service;
use crate::failure::Failure;
use crate::history::block_cache::ExecutedBlock;
use crate::history::outcome::postings_of;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};
use syndic_types::account::AccountId;
use syndic_types::numbers::{Height, Timestamp};
use syndic_types::receipt::{Change, Place};

/// How many accounts and blocks are kept together: about 20 MB.
const KEPT_MAX: usize = 200_000;

/// A block's time, and the accounts that it debited in ascending order.
type Debited = (Timestamp, Vec<AccountId>);

/// Those of the blocks that were asked for, and their size.
#[derive(Default)]
pub(crate) struct Debtors(Mutex<(BTreeMap<Height, Debited>, usize)>);

fn debited(executed: &ExecutedBlock) -> Debited {
    let postings = executed.receipts.iter().flat_map(postings_of);
    let mut accounts: Vec<AccountId> = postings
        .filter_map(|posting| match (posting.place, posting.change) {
            (Place::Account(account), Change::Debit(_)) => Some(account),
            _ => None,
        })
        .collect();
    accounts.sort_unstable();
    accounts.dedup();
    accounts.shrink_to_fit();
    (executed.block.timestamp, accounts)
}

impl Service {
    /// A block's time, and whether it debited an account. `last` is as for [`Api::executed_after`].
    pub(crate) fn was_debited(
        &self,
        account: AccountId,
        height: Height,
        last: &mut Option<Arc<ExecutedBlock>>,
    ) -> Result<(Timestamp, bool), Failure> {
        let lock = || self.debtors.0.lock().unwrap_or_else(PoisonError::into_inner);
        let answer = |(time, accounts): &Debited| (*time, accounts.binary_search(&account).is_ok());
        if let Some(known) = lock().0.get(&height) {
            return Ok(answer(known));
        }
        let read = debited(self.executed_after(last, height)?);
        let found = answer(&read);
        let mut kept = lock();
        if kept.1 > KEPT_MAX {
            *kept = Default::default();
        }
        kept.1 += read.1.len() + 1;
        kept.0.insert(height, read);
        Ok(found)
    }
}
