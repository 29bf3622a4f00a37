//! Proposes what breaks one rule each time: on an older block than it must, at a time out of bounds, with a reveal of
//! another turn, or with batches that must not be listed.

use super::Liar;
use crate::simulation::totals::Fault;
use std::collections::BTreeSet;
use syndic_consensus::agreement::{BatchInfo, Promise, To};
use syndic_types::batch::BATCH_WINDOW_MILLISECONDS;
use syndic_types::block::{Block, Proposal};
use syndic_types::codec::List;
use syndic_types::genesis::Parameters;
use syndic_types::hash::{self, Context, Digest};
use syndic_types::message::Message;
use syndic_types::numbers::Timestamp;

/// The heights above the newest attested one that it puts content on: one more than it may.
pub(super) const fn execution_lag(parameters: &Parameters) -> u64 {
    parameters.execution_lag_max + 1
}

pub(super) fn promise(liar: &mut Liar<'_>, promise: &Promise) -> Vec<(To, Message)> {
    let Promise::Proposal(first) = promise else { return vec![(To::All, promise.message())] };
    liar.count(Fault::BadProposal);
    let mut block = first.block.clone();
    match liar.random.between(0, 17) {
        // What few moments allow is done when it can be.
        _ if liar.random.permille(500) && build_beside(liar, &mut block) => {}
        _ if liar.random.permille(250) && repeat_open(liar, &mut block) => {}
        // As its core made it, perhaps with content where there must be none yet.
        15..=17 => {}
        0 => build_lower(liar, &mut block),
        1 => block.height = block.height.saturating_add(1),
        2..=4 => set_time(liar, &mut block),
        5 => block.reveal = Digest::from_bytes(liar.random.bytes()),
        6 => shift_reveal(liar, &mut block),
        7 => repeat(&mut block, final_batches(liar)),
        8 | 9 => {
            let twice = block.batches.first().copied();
            repeat(&mut block, twice.into_iter().collect());
        }
        10 | 11 => repeat(&mut block, odd_batches(liar, &first.block)),
        _ => {
            // Whatever it has, however far the ledger is behind, and perhaps too much.
            let held = orderable(liar, &block);
            repeat(&mut block, held);
        }
    }
    let lie = Proposal::sign(block, first.attested.clone(), liar.index, liar.set, liar.key());
    vec![(To::All, Message::Proposal(lie.into_inner()))]
}

/// On a block below the parent, as if those between had never been notarized.
fn build_lower(liar: &mut Liar<'_>, block: &mut Block) {
    let deeper = liar.random.between(2, 3);
    let place = block.height.get().checked_sub(deeper).and_then(|height| usize::try_from(height).ok());
    if let Some(lower) = place.and_then(|place| liar.disk.chain.get(place)) {
        (block.parent, block.height) = (lower.digest, lower.block.height.saturating_add(1));
    }
}

/// On a block that got votes and was passed over, if there is one.
fn build_beside(liar: &Liar<'_>, block: &mut Block) -> bool {
    let Some(parent) = liar.disk.block(&block.parent) else { return false };
    let is_beside = |other: &Block| other.view > parent.view && other.view < block.view;
    let Some((digest, beside)) = liar.disk.blocks().find(|(_, other)| is_beside(other)) else { return false };
    (block.parent, block.height) = (digest, beside.height.saturating_add(1));
    block.timestamp = block.timestamp.max(beside.timestamp.saturating_add(1));
    block.batches = List::new();
    true
}

/// Lists nothing but what the parent lists, if that is not final yet.
fn repeat_open(liar: &Liar<'_>, block: &mut Block) -> bool {
    let is_final = liar.disk.chain.last().is_some_and(|last| last.digest == block.parent);
    let Some(parent) = liar.disk.block(&block.parent).filter(|parent| !is_final && !parent.batches.is_empty()) else {
        return false;
    };
    block.batches = parent.batches.clone();
    true
}

/// Not after the parent, too far ahead, or as old as the parent allows.
fn set_time(liar: &mut Liar<'_>, block: &mut Block) {
    let parent = liar.disk.block(&block.parent).map_or(Timestamp::ZERO, |parent| parent.timestamp);
    let far = liar.random.between(1, 1_500);
    block.timestamp = match liar.random.between(0, 4) {
        0 => parent,
        1 => parent.saturating_sub(far),
        2 => liar.now.saturating_add(liar.parameters.clock_drift_max + far),
        _ => parent.saturating_add(1),
    };
}

/// The link of the turn before.
fn shift_reveal(liar: &Liar<'_>, block: &mut Block) {
    let next = hash::hash(Context::RevealLink, block.reveal.as_bytes());
    let anchor = liar.set.get(liar.index).map(|validator| validator.reveal.anchor);
    if Some(next) != anchor {
        block.reveal = next;
    }
}

fn repeat(block: &mut Block, batches: Vec<Digest>) {
    let listed = block.batches.iter().copied().chain(batches).collect::<Vec<_>>();
    block.batches = List::try_from(listed).unwrap_or_default();
}

fn final_batches(liar: &Liar<'_>) -> Vec<Digest> {
    liar.disk.chain.iter().rev().take(5).flat_map(|found| found.block.batches.iter().copied()).take(3).collect()
}

/// What must not be listed at the block's time.
fn odd_batches(liar: &Liar<'_>, block: &Block) -> Vec<Digest> {
    let is_odd = |batch: &&BatchInfo| {
        let end = batch.created.saturating_add(BATCH_WINDOW_MILLISECONDS);
        batch.epoch != block.epoch || block.timestamp < batch.created || block.timestamp >= end
    };
    liar.disk.batches.iter().rev().filter(is_odd).map(|batch| batch.digest).take(1).collect()
}

/// What it holds and has not seen ordered, oldest first.
fn orderable(liar: &Liar<'_>, block: &Block) -> Vec<Digest> {
    let mut ordered: BTreeSet<Digest> = block.batches.iter().copied().collect();
    let mut below = block.parent;
    for _ in 0..40 {
        let Some(ancestor) = liar.disk.block(&below) else { break };
        ordered.extend(ancestor.batches.iter().copied());
        below = ancestor.parent;
    }
    let recent = liar.disk.batches.iter().rev().take(40).rev();
    let digests = recent.filter(|batch| batch.epoch == block.epoch).map(|batch| batch.digest);
    digests.filter(|digest| !ordered.contains(digest)).take(12).collect()
}
