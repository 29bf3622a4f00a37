//! The invariant and the audits of payment requests.
#![allow(clippy::arithmetic_side_effects, reason = "128 bits hold the sum of far more amounts than a receipt has")]

use crate::checks::{HistoryViolation, TransactionChange, Violation};
use crate::families::replay::credited_request;
use crate::families::{Audit, Clock, History};
use crate::partition::Partition;
use std::collections::{BTreeMap, BTreeSet};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::checkout;
use syndic_types::instruction::{Instruction, PaymentId};
use syndic_types::numbers::Amount;
use syndic_types::numbers::Timestamp;
use syndic_types::receipt::Event;
use syndic_types::request::{PaymentRequest, RequestState};
use syndic_types::state::{StateKey, StateValue};

/// What a request asks for never changes. It is paid as often as it says at most, by whom it says, and once it is
/// cancelled, paid or over nothing happens to it any more.
pub(super) fn requests_are_kept(change: &TransactionChange<'_>) -> bool {
    change.touched.iter().all(|touched| match (touched.before, touched.after) {
        (None, Some(StateValue::Request(after))) => {
            let is_untouched = after.paid == 0 && after.last.is_none() && !after.is_cancelled;
            is_untouched && after.created == change.now && change.now < after.request.until
        }
        (Some(StateValue::Request(before)), Some(StateValue::Request(after))) => goes_on(before, after, change.now),
        (Some(StateValue::Request(_)), _) => false,
        _ => true,
    })
}

fn goes_on(before: &RequestState, after: &RequestState, now: Timestamp) -> bool {
    let times = before.request.times.unwrap_or(u32::MAX);
    let is_open = !before.is_cancelled && now < before.request.until && (before.paid < times || times == u32::MAX);
    let same = before.request == after.request && before.created == after.created;
    let is_paid = before.paid < after.paid && after.paid <= times;
    let by_whom = after.last.is_some_and(|(by, at)| at == now && before.request.from.is_none_or(|from| from == by));
    is_open && same && (before.paid == after.paid || (is_paid && by_whom))
}

#[derive(Default)]
pub(crate) struct Auditor;

impl Audit for Auditor {
    fn reserved(_: &StateValue, _: &mut impl FnMut(AccountId, AssetCode, Amount)) {}

    fn take(&mut self, key: &StateKey, value: &StateValue, found: &mut Vec<Violation>) {
        if let (StateKey::Request(request), StateValue::Request(state)) = (key, value)
            && let Some(times) = state.request.times.filter(|times| state.paid > *times)
        {
            found.push(Violation::RequestPaidTooOften { request: *request, times, paid: state.paid });
        }
    }

    fn finish(self) -> Vec<Violation> {
        Vec::new()
    }
}

/// The requests that the ledger still knows, as the instructions made them.
#[derive(Debug, Default)]
pub(crate) struct Replay {
    partition: Partition,
    /// What was asked for, how often it was paid, and whether it was cancelled.
    requests: BTreeMap<PaymentId, (PaymentRequest, u32, bool)>,
    /// When each is forgotten.
    ends: BTreeSet<(Timestamp, PaymentId)>,
}

impl History for Replay {
    fn of_partition(partition: Partition) -> Self {
        Self { partition, ..Self::default() }
    }

    fn items(&self) -> usize {
        self.requests.len()
    }

    fn begin_block(&mut self, clock: Clock) {
        while let Some((end, id)) = self.ends.first().copied()
            && end <= clock.now
        {
            self.ends.pop_first();
            self.requests.remove(&id);
        }
    }

    fn replay(&mut self, id: PaymentId, instruction: &Instruction, events: &[Event], clock: Clock) {
        match instruction {
            Instruction::RequestCreate(request) if self.partition.contains(&id) => {
                self.requests.insert(id, (PaymentRequest::clone(request), 0, false));
                self.ends.insert((request.until.saturating_add(clock.retention), id));
            }
            Instruction::RequestPay { request, .. } => {
                self.requests.entry(*request).and_modify(|(_, paid, _)| *paid = paid.saturating_add(1));
            }
            Instruction::Direct(own) => {
                if let Some((request, _)) = credited_request(own, events.iter().map(|event| &event.kind)) {
                    self.requests.entry(request).and_modify(|(_, paid, _)| *paid = paid.saturating_add(1));
                }
            }
            Instruction::RequestCancel { request } => {
                self.requests.entry(*request).and_modify(|(_, _, is_cancelled)| *is_cancelled = true);
            }
            Instruction::Checkout(own) => {
                if let checkout::Instruction::Accept { request, .. } = **own {
                    self.requests.entry(request).and_modify(|(_, _, is_cancelled)| *is_cancelled = true);
                }
            }
            _ => {}
        }
    }

    fn compare(&mut self, key: &StateKey, value: &StateValue, clock: Clock) -> Option<HistoryViolation> {
        let (StateKey::Request(id), StateValue::Request(state)) = (key, value) else { return None };
        if !self.partition.contains(id) {
            return None;
        }
        // The state deletes it a while after it is forgotten.
        let is_forgotten = state.request.until.saturating_add(clock.retention) <= clock.now;
        let is_same = |replayed| replayed == (state.request.clone(), state.paid, state.is_cancelled);
        (!self.requests.remove(id).map_or(is_forgotten, is_same)).then_some(HistoryViolation::RequestDiffers(*id))
    }

    fn missing(self) -> Vec<HistoryViolation> {
        self.requests.into_keys().map(HistoryViolation::RequestDiffers).collect()
    }
}
