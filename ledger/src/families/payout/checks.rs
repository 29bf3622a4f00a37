//! The invariant and the audit of payouts. They call nothing that execution uses.
#![allow(clippy::arithmetic_side_effects, reason = "128 bits hold the sum of far more amounts than a state has")]

use crate::checks::{TransactionChange, Violation};
use crate::families::Audit;
use crate::partition::Partition;
use std::collections::{BTreeMap, BTreeSet};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::payout::{FileStatus, Key, Mode, Payout, Progress, State, Status, Totals};
use syndic_types::instruction::PaymentId;
use syndic_types::numbers::Amount;
use syndic_types::receipt::{Change, Place};
use syndic_types::state::{StateKey, StateValue};

fn state_of(value: Option<&StateValue>) -> Option<&State> {
    if let Some(StateValue::Payout(state)) = value { Some(state) } else { None }
}

fn units(totals: &Totals, wanted: AssetCode) -> i128 {
    totals.iter().filter(|(asset, _)| *asset == wanted).map(|(_, amount)| i128::from(amount.get())).sum()
}

/// A header and a chunk that was run never change. A chunk is run only together with its payout, and debits the payer by no
/// more than that gives up: of its totals line by line, and of its reserve, once committed, all or nothing.
pub(super) fn payouts_keep_their_totals(change: &TransactionChange<'_>) -> bool {
    let (mut runs_chunk, mut payouts) = (false, Vec::new());
    for touched in change.touched {
        match (state_of(touched.before), state_of(touched.after)) {
            (Some(State::Payout(before)), Some(State::Payout(after))) if before.header == after.header => {
                payouts.push((before, after));
            }
            (Some(State::Payout(_) | State::Done(_)), _) => return false,
            (_, Some(State::Done(_))) => runs_chunk = true,
            _ => {}
        }
    }
    match payouts[..] {
        _ if !runs_chunk => true,
        [(before, after)] => debits_are_covered(change, before, after),
        _ => false,
    }
}

/// A stored file keeps its header and its lines, is released at most once, and runs only when it is whole. A chunk that has run
/// never changes.
pub(super) fn files_keep_their_lines(change: &TransactionChange<'_>) -> bool {
    change.touched.iter().all(|touched| match (state_of(touched.before), state_of(touched.after)) {
        (Some(State::File(before)), Some(State::File(after))) => {
            let advances = match before.status {
                FileStatus::Prepared => true,
                FileStatus::Released => after.status != FileStatus::Prepared,
                FileStatus::Committed => matches!(after.status, FileStatus::Committed | FileStatus::Completed),
                FileStatus::Completed | FileStatus::Cancelled | FileStatus::Expired | FileStatus::Void => false,
            };
            let is_whole = after.stored == after.header.chunks() && after.left.is_empty();
            advances && (&before.header, before.keys) == (&after.header, after.keys) && (after.next == 0 || is_whole)
        }
        (Some(before @ (State::Stored(_) | State::StoredDebits(..))), Some(after)) => {
            before.stored().zip(after.stored()).is_some_and(|((before, earlier), (after, mandates))| {
                (&before.chunk, earlier) == (&after.chunk, mandates) && !matches!(before.progress, Progress::Ran { .. })
            })
        }
        (Some(State::File(_) | State::Stored(_) | State::StoredDebits(..)), _)
        | (Some(State::Identities(_)), Some(_)) => false,
        _ => true,
    })
}

fn debits_are_covered(change: &TransactionChange<'_>, before: &Payout, after: &Payout) -> bool {
    let mut debits: BTreeMap<AssetCode, i128> = BTreeMap::new();
    for posting in change.postings {
        if let Change::Debit(amount) = posting.change {
            // Direct debits take only from other accounts.
            if (posting.place == Place::Account(before.header.payer)) == (before.header.mode == Mode::Collect) {
                return false;
            }
            *debits.entry(posting.asset).or_default() += i128::from(amount.get());
        }
    }
    debits.into_iter().all(|(asset, debited)| match before.header.mode {
        Mode::LineByLine | Mode::Collect => debited <= units(&before.left, asset) - units(&after.left, asset),
        Mode::AllOrNothing => {
            before.status == Status::Committed
                && debited == units(&before.reserved, asset) - units(&after.reserved, asset)
        }
    })
}

/// The audit of a state.
#[derive(Default)]
pub(crate) struct Auditor {
    partition: Partition,
    /// For each payee, its stored count less its staged lines.
    payees: BTreeMap<AccountId, i128>,
    /// For each payout and asset, what its staged lines add up to.
    staged: BTreeMap<(PaymentId, AssetCode), i128>,
    committed: Vec<(PaymentId, Totals)>,
    /// What each stored file says of its chunks.
    files: Vec<(PaymentId, Chunks)>,
    /// The chunks that the state has of each file. They are deleted after their file.
    chunks: BTreeMap<PaymentId, Chunks>,
}

/// How many chunks of a file are stored, and which of them are due.
#[derive(Default, PartialEq)]
struct Chunks {
    count: u64,
    due: BTreeSet<u32>,
}

impl Audit for Auditor {
    fn of_partition(partition: Partition) -> Self {
        Self { partition, ..Self::default() }
    }

    fn items(&self) -> usize {
        [self.payees.len(), self.staged.len(), self.committed.len(), self.files.len(), self.chunks.len()].iter().sum()
    }

    fn reserved(value: &StateValue, each: &mut impl FnMut(AccountId, AssetCode, Amount)) {
        if let Some(State::Payout(payout)) = state_of(Some(value)) {
            payout.reserved.iter().for_each(|(asset, amount)| each(payout.header.payer, *asset, *amount));
        }
    }

    fn take(&mut self, key: &StateKey, value: &StateValue, _: &mut Vec<Violation>) {
        match (key, state_of(Some(value))) {
            (StateKey::Payout(Key::Incoming(payee)), Some(State::Incoming(count)))
                if self.partition.contains(payee) =>
            {
                *self.payees.entry(*payee).or_default() += i128::from(*count);
            }
            (StateKey::Payout(Key::Payout(id)), Some(State::Payout(payout)))
                if payout.status == Status::Committed && self.partition.contains(&id.opened) =>
            {
                self.committed.push((id.opened, payout.reserved.clone()));
            }
            (StateKey::Payout(Key::File(id)), Some(State::File(file))) if self.partition.contains(&id.opened) => {
                let chunks = Chunks { count: file.stored.into(), due: file.due.iter().copied().collect() };
                self.files.push((id.opened, chunks));
            }
            (
                StateKey::Payout(Key::Stored(opened, index)),
                Some(State::Stored(stored) | State::StoredDebits(stored, _)),
            ) if self.partition.contains(opened) => {
                let chunks = self.chunks.entry(*opened).or_default();
                chunks.count += 1;
                chunks.due.extend(matches!(stored.progress, Progress::Due { .. }).then_some(*index));
            }
            (_, Some(State::Staged(staged))) => {
                for line in staged.lines.iter().filter(|line| self.partition.contains(&line.payee)) {
                    *self.payees.entry(line.payee).or_default() -= 1;
                }
                for line in staged.lines.iter().filter(|_| self.partition.contains(&staged.chunk.payout.opened)) {
                    *self.staged.entry((staged.chunk.payout.opened, line.asset)).or_default() +=
                        i128::from(line.amount.get());
                }
            }
            _ => {}
        }
    }

    fn finish(self) -> Vec<Violation> {
        let miscounted = self.payees.iter().filter(|(_, surplus)| **surplus != 0);
        let miscounted =
            miscounted.map(|(payee, _)| format!("the count of staged lines in favour of {payee} is wrong"));
        let uncovered = self.committed.iter().filter(|(id, reserved)| {
            reserved.iter().any(|(asset, amount)| self.staged.get(&(*id, *asset)) != Some(&i128::from(amount.get())))
        });
        let uncovered =
            uncovered.map(|(id, _)| format!("payout {} reserves other amounts than its staged lines", id.transaction));
        let none = Chunks::default();
        let damaged = self.files.iter().filter(|(id, stated)| self.chunks.get(id).unwrap_or(&none) != stated);
        let damaged = damaged.map(|(id, _)| format!("the stored chunks of file {id} are not those that it records"));
        miscounted.chain(uncovered).chain(damaged).map(Violation::Family).collect()
    }
}
