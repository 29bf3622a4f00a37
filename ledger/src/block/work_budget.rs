//! The work budget: a few bytes can ask a contract or a cycle for much computation, so each institution's batches get only so
//! much of it in one block. Ordinary payments never wait for it.

use crate::families;
use std::collections::BTreeMap;
use syndic_types::institution::InstitutionCode;
use syndic_types::transaction::Transaction;

/// The work of a block's transactions so far.
#[derive(Debug)]
pub(crate) struct Work {
    budget: u64,
    done: BTreeMap<InstitutionCode, u64>,
}

impl Work {
    pub(crate) const fn new(budget: u64) -> Self {
        Self { budget, done: BTreeMap::new() }
    }

    /// Whether a transaction of an institution's batch has to wait for another block.
    pub(crate) fn must_wait(&self, author: InstitutionCode, transaction: &Transaction) -> bool {
        self.done.get(&author).is_some_and(|done| *done >= self.budget)
            && transaction.instructions.iter().any(families::uses_work_budget)
    }

    pub(crate) fn add(&mut self, author: InstitutionCode, steps: u64) {
        if steps > 0 {
            let done = self.done.entry(author).or_default();
            *done = done.saturating_add(steps);
        }
    }
}
