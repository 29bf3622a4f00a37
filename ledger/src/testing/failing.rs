//! Execution on a state that cannot be read, which must give no verdict.

use super::World;
use crate::{StateRead, Unreadable, execute};
use std::cell::Cell;
use syndic_types::batch::CheckedBatch;
use syndic_types::numbers::Timestamp;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::transaction::TransactionId;

/// The state of a world, with one read that fails.
struct Failing<'a> {
    world: &'a World,
    /// Which, from 0.
    fails: usize,
    reads: Cell<usize>,
}

impl Failing<'_> {
    fn read(&self) -> Result<(), Unreadable> {
        let read = self.reads.replace(self.reads.get() + 1);
        if read == self.fails { Err(Unreadable) } else { Ok(()) }
    }
}

impl StateRead for Failing<'_> {
    fn get(&self, key: &StateKey) -> Result<Option<StateValue>, Unreadable> {
        self.read().and_then(|()| self.world.get(key))
    }

    fn entries(&self) -> u64 {
        self.world.entries()
    }

    fn is_executed(&self, id: &TransactionId, valid_until: Timestamp) -> Result<bool, Unreadable> {
        self.read().and_then(|()| self.world.is_executed(id, valid_until))
    }
}

impl World {
    pub(super) fn check_failures(&self, batch: &CheckedBatch) {
        for fails in 0.. {
            let state = Failing { world: self, fails, reads: Cell::new(0) };
            let result = execute(&state, &self.block, self.protocol, &[batch]);
            if state.reads.get() <= fails {
                // It reads less than that.
                assert!(fails > 0 && result.is_ok());
                return;
            }
            assert_eq!(result, Err(Unreadable), "after {fails} reads");
        }
    }
}
