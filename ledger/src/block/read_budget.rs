//! Long entries: an instruction of a few bytes can name an auction, a gift or a proposal of many kilobytes, which a node then has in
//! memory until the block is stored. So each institution's batches name only so many bytes of them in one block.
//!
//! - it is counted what instructions name, not what their execution reads: the rule does not depend on how that is written;
//! - an entry counts once in a block, for who names it first: however many bid in one auction, none of them waits;
//! - whatever names none of the three is never held up.

use crate::families;
use crate::state::{Overlay, Unreadable};
use std::collections::{BTreeMap, BTreeSet};
use syndic_types::codec;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::Instruction;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::transaction::Transaction;

/// The auctions, gifts and proposals that a block's transactions have named so far.
#[derive(Debug)]
pub(crate) struct LongEntries {
    /// The bytes of them that an institution's batches may name.
    budget: u64,
    counted: BTreeSet<StateKey>,
    bytes: BTreeMap<InstitutionCode, u64>,
}

impl LongEntries {
    pub(crate) const fn new(budget: u64) -> Self {
        Self { budget, counted: BTreeSet::new(), bytes: BTreeMap::new() }
    }

    /// Whether a transaction of an institution's batch has to wait for another block. One that only governs has as much again:
    /// customers can't keep their institution from voting.
    pub(crate) fn must_wait(&self, author: InstitutionCode, transaction: &Transaction, governs: bool) -> bool {
        let most = if governs { self.budget.saturating_mul(2) } else { self.budget };
        self.bytes.get(&author).is_some_and(|bytes| *bytes >= most)
            && transaction.instructions.iter().filter_map(named).any(|key| !self.counted.contains(&key))
    }

    /// Counts what a transaction names, before it runs.
    pub(crate) fn count(
        &mut self,
        overlay: &mut Overlay<'_>,
        author: InstitutionCode,
        transaction: &Transaction,
    ) -> Result<(), Unreadable> {
        for key in transaction.instructions.iter().filter_map(named) {
            if !self.counted.contains(&key)
                && let Some(length) = overlay.get(key)?.map(codec::encoded_length)
            {
                self.counted.insert(key);
                let bytes = self.bytes.entry(author).or_default();
                *bytes = bytes.saturating_add(length as u64);
            }
        }
        Ok(())
    }
}

fn named(instruction: &Instruction) -> Option<StateKey> {
    families::profile(instruction).long_entry
}

/// How many whole kibibytes a value's encoding has.
pub(crate) fn kibibytes(value: &StateValue) -> u32 {
    // An entry has at most 64 of them.
    u32::try_from(codec::encoded_length(value) >> 10).unwrap_or(u32::MAX)
}

#[cfg(test)]
mod tests;
