//! Where the chain stands, by this node's own word and by that of its peers.

use crate::config::BLOCKS_BEHIND_SYNCED;
use crate::context::NodeContext;
use crate::context::health::presence::SILENCE_MAX;
use std::collections::BTreeSet;
use syndic_consensus::progress::reached_by_a_third;
use syndic_storage::Head;
use syndic_types::numbers::{Height, Timestamp, Weight};

/// How old a report of a peer may be to say where the chain is, in milliseconds.
const REPORT_AGE_MAX: u64 = 30_000;

/// Where the chain stands, as far as this node knows.
#[derive(Debug, Clone, Copy)]
pub struct Standing {
    /// The last executed block.
    pub head: Head,
    /// The newest height known here to be final.
    pub final_height: Height,
    /// How many blocks are final, here or by the word of more than a third of the weight, and not executed here.
    pub blocks_behind: u64,
}

impl Standing {
    pub fn of(shared: &NodeContext, now: Timestamp) -> Self {
        let head = shared.store.head();
        let final_here = shared.board.agreement().map_or(Height::ZERO, |report| report.final_height);
        let final_height = final_here.max(head.height);
        // A replica takes the word of its own institution's nodes.
        let upstreams = shared.board.machines().upstreams;
        let upstream = upstreams.iter().filter(|link| link.is_connected).filter_map(|link| link.height).max();
        let reached = upstream.unwrap_or_else(|| reported_height(shared, now)).max(final_height);
        Self { head, final_height, blocks_behind: reached.since(head.height) }
    }

    pub const fn is_synced(&self) -> bool {
        self.blocks_behind <= BLOCKS_BEHIND_SYNCED
    }
}

/// The height that validators of more than a third of the weight say they have reached: at least one of them is
/// honest.
fn reported_height(shared: &NodeContext, now: Timestamp) -> Height {
    let reports = shared.board.peers();
    let fresh = reports.iter().filter(|(_, report)| now.since(report.heard) < REPORT_AGE_MAX);
    let epoch = shared.epoch();
    let weight = |key| Some(epoch.set.weight(epoch.set.index_of(shared.institution_of(key)?)?));
    let said: Vec<(Height, Weight)> =
        fresh.filter_map(|(key, report)| Some((report.status.height, weight(key)?))).collect();
    reached_by_a_third(said, epoch.set.total())
}

/// The lowest height that a quorum of validators, by their recent reports, has not passed; `None` if no quorum has reported.
///
/// More than a third of the weight in that quorum would have voted for a later final block. The height that a third has reached
/// is no such bound: with a validator unheard, one that lags and one that lost its chain would hide the third one's report.
pub(super) fn reported_height_max(shared: &NodeContext, now: Timestamp) -> Option<Height> {
    let (reports, epoch) = (shared.board.peers(), shared.epoch());
    let fresh = reports.iter().filter(|(_, report)| now.since(report.heard) <= SILENCE_MAX);
    let said = fresh.filter_map(|(key, report)| Some((report.status.height, shared.institution_of(key)?)));
    let said: BTreeSet<_> = said.chain([(Height::ZERO, shared.institution)]).collect();
    let mut heard = BTreeSet::new();
    said.into_iter().find_map(|(height, code)| {
        heard.extend(epoch.set.index_of(code));
        epoch.set.is_quorum(heard.iter().copied()).then_some(height)
    })
}
