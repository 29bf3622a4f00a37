//! Lets funded payments pass one that exceeds the bank's liquidity.
//!
//! - the unfunded payment steps aside like a held one: it is withheld as pending, and the log puts it into the queue again;
//! - other payers pass it until together they have paid its amount, which is more than the bank had when it first failed. It then
//!   keeps its place, so that new funds reach it. Only instant payments always pass;
//! - that count is a cache of one gateway. Losing it changes an order, never an outcome.

use super::Engine;
use super::wait::WAITING_MAX;
use crate::attachment::is_instant;
use crate::books::{Outgoing, Position, Queue};
use crate::fault::Fault;
use crate::waiting::Log;
use std::collections::{BTreeMap, BTreeSet};
use syndic_client::interbank::{Line, Uetr};
use syndic_types::account::AccountId;
use syndic_types::families::interbank::Channel;
use syndic_types::numbers::{Amount, Timestamp};

/// How many pages are searched at a time for a payment that could pass.
const PAGES_AHEAD_MAX: usize = 32;
/// How long a payment is remembered after its wait has ended: longer than the pause between two attempts.
const MEMORY_MILLISECONDS: u64 = 60 * 60 * 1000;

/// What decides whether a payment waits, passes or lets others pass.
#[derive(Debug, Clone, Copy)]
pub(super) struct Turn {
    /// Since when it has waited for liquidity.
    pub(super) since: Timestamp,
    /// How much other payers may still pay before it; none if it cannot step aside.
    pub(super) allowance: Option<Amount>,
}

/// The payments that have stepped aside in one plan.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Stalled {
    payers: BTreeSet<AccountId>,
    allowance: Amount,
}

impl Default for Stalled {
    fn default() -> Self {
        Self { payers: BTreeSet::new(), allowance: Amount::MAX }
    }
}

impl Stalled {
    /// Adds a payment. Its payer's later ones stay behind it.
    pub(super) fn add(&mut self, payer: AccountId, allowance: Amount) {
        self.payers.insert(payer);
        self.allowance = self.allowance.min(allowance);
    }

    pub(super) fn lets_pass(&self, line: &Line) -> bool {
        self.payers.is_empty()
            || line.amount.is_zero()
            || (!self.payers.contains(&line.payer.account) && line.amount <= self.allowance)
            || is_instant(line)
    }

    pub(super) fn count(&mut self, passing: &Line) {
        if !self.payers.is_empty() {
            self.allowance = self.allowance.saturating_sub(passing.amount.get());
        }
    }
}

#[derive(Debug)]
struct Entry {
    origin: Position,
    since: Timestamp,
    allowance: Amount,
}

/// The payments of a lane that the ledger has refused for lack of liquidity.
#[derive(Debug, Default)]
pub(super) struct Unfunded {
    entries: BTreeMap<Uetr, Entry>,
    /// No payment that could pass lies between the next page and this position.
    pub(super) searched: Position,
}

impl Unfunded {
    /// Whether one of them has stepped aside, and has no outcome yet.
    pub(super) fn is_waiting(&self, log: &Log) -> bool {
        self.entries.values().any(|entry| log.open.contains(&entry.origin))
    }

    /// Counts the lines of a bundle that the ledger took.
    pub(super) fn note_sent(&mut self, lines: &[Line], total: Amount) {
        if self.entries.is_empty() {
            return;
        }
        lines.iter().for_each(|line| _ = self.entries.remove(&line.uetr));
        self.entries.values_mut().for_each(|entry| entry.allowance = entry.allowance.saturating_sub(total.get()));
    }
}

impl Engine {
    pub(super) fn turns(&self, channel: Channel, payments: &[Outgoing]) -> Vec<Turn> {
        self.with(|state| {
            let log = &state.waits.log;
            let turn = |payment: &Outgoing| {
                let known = state.lanes.get(&channel).and_then(|lane| lane.unfunded.entries.get(&payment.line.uetr));
                let origin = log.origin_of(payment.mark.position);
                let has_room = log.open.len() < WAITING_MAX || log.open.contains(&origin);
                let can_wait = state.is_version_2 && has_room && log.policy_at(origin).is_some();
                Turn {
                    since: known.map_or(payment.time, |entry| entry.since),
                    allowance: can_wait.then(|| known.map_or(payment.line.amount, |entry| entry.allowance)),
                }
            };
            payments.iter().map(turn).collect()
        })
    }

    /// Remembers since when some payments have waited, because each further attempt has a time of its own.
    pub(super) fn note_unfunded<'a>(&self, channel: Channel, payments: impl Iterator<Item = &'a Outgoing>) {
        let limit = self.now().saturating_sub(self.settings.max_wait_milliseconds + MEMORY_MILLISECONDS);
        self.with(|state| {
            let Some(lane) = state.lanes.get_mut(&channel) else { return };
            lane.unfunded.entries.retain(|_, entry| entry.since >= limit);
            for Outgoing { mark, time, line, .. } in payments {
                let entry =
                    Entry { origin: state.waits.log.origin_of(mark.position), since: *time, allowance: line.amount };
                lane.unfunded.entries.entry(line.uetr).or_insert(entry);
            }
        });
    }

    /// Whether a payment after a position could pass. A file that only waits for itself stays in its place.
    pub(super) async fn can_be_passed(
        &self,
        channel: Channel,
        after: Position,
        stalled: &Stalled,
    ) -> Result<bool, Fault> {
        let searched = self.with(|state| state.lanes.get(&channel).map_or(after, |lane| lane.unfunded.searched));
        let (queue, mut after) = (Queue { channel, lanes: self.settings.lanes }, after.max(searched));
        for _ in 0..PAGES_AHEAD_MAX {
            let page = self.read_queue(queue, after, None).await?;
            if page.payments.iter().any(|payment| stalled.lets_pass(&payment.line)) {
                return Ok(true);
            }
            if page.end.position <= after {
                break;
            }
            after = page.end.position;
        }
        self.with(|state| state.update(channel, |lane| lane.unfunded.searched = after));
        Ok(false)
    }
}
