//! A validator signs nothing in a process before a quorum, itself included, has recorded the start of this very
//! process; and nobody records a start that is older than one it has recorded.

use super::Broken;
use super::ballots::{Ballots, Mask, bit, place};
use std::collections::BTreeMap;
use syndic_consensus::agreement::Promise;
use syndic_types::numbers::{Epoch, View};
use syndic_types::vote::{Start, StartRecord};

/// Epoch, counter and nonce.
type Place = (u64, u64, [u8; 16]);

/// The present start of each node and who has told it that it is recorded; the newest start that each has recorded.
#[derive(Debug, Default)]
pub(super) struct StartsChecker {
    present: BTreeMap<usize, (Place, Mask)>,
    /// By node, starter and epoch.
    recorded: BTreeMap<(usize, u16, u64), Place>,
}

impl StartsChecker {
    /// A record arrived at a node.
    pub(super) fn heard(&mut self, node: usize, validator: usize, record: &StartRecord, ballots: &Ballots) {
        if let Some((place, heard)) = self.present.get_mut(&node)
            && ballots.who(record.epoch, record.starter) == validator
            && *place == (record.epoch.get(), record.counter, record.nonce)
        {
            *heard |= bit(ballots.who(record.epoch, record.validator));
        }
    }

    /// A node has another disk.
    pub(super) fn forget(&mut self, node: usize) {
        self.recorded.retain(|(other, _, _), _| *other != node);
    }

    fn starts(&mut self, node: usize, start: &Start, ballots: &Ballots) {
        let place = (start.epoch.get(), start.counter, start.nonce);
        self.present.insert(node, (place, bit(ballots.who(start.epoch, start.validator))));
    }

    /// A node signs something.
    pub(super) fn signs(&mut self, node: usize, ballots: &Ballots, promise: &Promise) -> Result<(), Broken> {
        match promise {
            Promise::Start(start) => self.starts(node, start, ballots),
            Promise::StartRecord(_) => {}
            Promise::Proposal(_) | Promise::Vote(_) | Promise::Attestation(_) => {
                let ((epoch, ..), heard) = self.present.get(&node).copied().unwrap_or_default();
                if !ballots.is_quorum(place(Epoch::new(epoch), View::ZERO), heard) {
                    return Err(format!("node {node} signs before a quorum has recorded its start: {heard:#b}"));
                }
            }
        }
        Ok(())
    }

    /// A node tells others that it has recorded a start.
    pub(super) fn tells(&mut self, node: usize, record: &StartRecord) -> Result<(), Broken> {
        let place = (record.epoch.get(), record.counter, record.nonce);
        let newest = self.recorded.entry((node, record.starter.0, record.epoch.get())).or_insert(place);
        if place != *newest && place.1 <= newest.1 {
            return Err(format!("node {node} records start {place:?} after {newest:?}"));
        }
        *newest = place;
        Ok(())
    }
}
