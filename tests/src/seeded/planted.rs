//! Faults that the seeds must find. They exist only in a copy of the source, behind one environment variable.

use crate::network::shell::checkout;
use std::path::Path;
use syndic_sim::mutated_copy;
use syndic_sim::mutations::{Change, Mutation};

const fn fault(name: &'static str, why: &'static str, changes: &'static [Change]) -> Mutation {
    Mutation { name, why, changes }
}

/// Each with the rule that it breaks.
pub const FAULTS: &[Mutation] = &[
    fault(
        "no-timer-for-a-dated-batch",
        "a leader whose clock is behind wakes when a batch can be listed",
        &[
            ("consensus/src/agreement/timing.rs", "self.wake_at(now, created);", ""),
            ("consensus/src/agreement/proposing.rs", "!batches.is_empty() || self.won_previous_slot(branch)", "true"),
        ],
    ),
    fault(
        "arrival-taken-for-age",
        "a report is as old as the probe before it",
        &[(
            "node/src/steps/inbound.rs",
            "shared.network.status_age_max(&from, &status)",
            "Some(std::time::Duration::ZERO)",
        )],
    ),
    fault(
        "a-third-bounds-the-height",
        "a node is current only if a quorum reports nothing newer",
        &[("node/core/src/context/freshness.rs", "reported.max(known)", "known")],
    ),
    fault(
        "connection-dates-a-report",
        "the first reports on a new connection can be late too",
        &[(
            "network/src/peers.rs",
            "link.statuses.push_front((status.clock, earliest));",
            "let earliest = link.connected.map_or(earliest, |at| at.max(earliest)); \
             link.statuses.push_front((status.clock, earliest));",
        )],
    ),
    fault(
        "empty-node-waits-for-an-archive",
        "a node without blocks takes a snapshot at once",
        &[("node/src/sync/resync/stalled.rs", "self.height == Height::ZERO", "false")],
    ),
    fault(
        "no-rebatching",
        "the transactions of an expired batch get a new one",
        &[(
            "node/src/tasks/rebatching.rs",
            "valid.retain(|waiting| !live.contains(&waiting.transaction.id));",
            "valid.clear();",
        )],
    ),
    fault(
        "restart-forgets-batches",
        "a node offers its stored batches again after a restart",
        &[("node/src/steps/consensus/restart.rs", "batches.recent(since)?", "Vec::new()")],
    ),
    fault(
        "restart-forgets-votes",
        "a node continues from its vote journal",
        &[("node/src/steps/consensus/restart.rs", "recall(&mut recovered, journal.verify(set)?);", "")],
    ),
    fault(
        "restart-forgets-results",
        "a node attests the blocks that it executed before a restart",
        &[("node/src/steps/execute.rs", "self.tell_agreement(&block, (state_root, receipts_root), next);", "")],
    ),
    fault(
        "replica-never-resends",
        "a replica keeps what it has forwarded until a block has it",
        &[("node/src/replica/forward.rs", "forwarding.keep(offer.transaction, Instant::now().into_std());", "")],
    ),
    fault(
        "replica-trusts-a-stale-upstream",
        "a replica is only as current as its upstream",
        &[("node/core/src/context/freshness.rs", "Err(Stale::Upstream)", "Ok(known)")],
    ),
    fault(
        "behind-but-current",
        "a node that has not executed final blocks is stale",
        &[("node/core/src/context/freshness.rs", "keeps_up || newest <= standing.head.height", "true")],
    ),
    fault(
        "eager-standby",
        "a standby takes over only after missed slots",
        &[("node/src/tasks/duties/take_over/trigger.rs", "self.missed_in_a_row >= MISSED_IN_A_ROW", "true")],
    ),
    fault(
        "never-catches-up",
        "a node that has stalled behind its peers fetches their blocks",
        &[("node/src/steps/fetch.rs", "now_final == final_before && self.is_behind()", "false")],
    ),
    fault(
        "never-fetches-blocks",
        "a node that was away fetches the blocks that it missed",
        &[("node/src/steps/fetch.rs", "this.final_blocks().await;", "")],
    ),
    fault(
        "batches-out-of-order",
        "a block that was not executed ahead of time gives the same result",
        &[(
            "node/src/steps/execute.rs",
            "self.execute(&block, &batches)?",
            "self.execute(&block, &Vec::from_iter(batches.iter().rev().cloned()))?",
        )],
    ),
    fault(
        "clients-not-woken",
        "a waiting client is answered as soon as its block is stored",
        &[("node/src/steps/execute.rs", "self.waiters.wake(ids());", "")],
    ),
    fault(
        "snapshot-beside-the-old-chain",
        "a node that rejoins from a snapshot replaces its chain",
        &[("node/src/sync/state_sync.rs", "ChainStore::set_aside(&data)?;", "")],
    ),
];

/// The seed that found each fault last. It is tried first.
pub const FOUND_BY: &[(&str, u64)] = &[
    ("no-timer-for-a-dated-batch", 11),
    ("arrival-taken-for-age", 4),
    ("a-third-bounds-the-height", 1007),
    ("connection-dates-a-report", 1173),
    ("empty-node-waits-for-an-archive", 1059),
    ("no-rebatching", 2),
    ("restart-forgets-batches", 5),
    ("restart-forgets-votes", 2),
    ("replica-never-resends", 23),
    ("replica-trusts-a-stale-upstream", 8),
    ("behind-but-current", 5),
    ("eager-standby", 4),
    ("never-fetches-blocks", 1),
    ("batches-out-of-order", 1),
    ("clients-not-woken", 1),
    ("snapshot-beside-the-old-chain", 12),
];

/// Writes the checkout's files that have faults to the same paths below `copy`.
///
/// # Panics
/// A text that a fault replaces is not in its file exactly once, or `copy` is the checkout.
pub fn plant(copy: &Path) {
    mutated_copy::plant(FAULTS, checkout(), copy).unwrap();
}
