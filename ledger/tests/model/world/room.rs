//! The two bounds of protocol 2, under "State quota" in `docs/reference/ledger/README.md`, on top of the model. How many entries a transaction adds is found by comparing
//! the keys of two whole states, of a ledger that has all the room it wants.

use super::*;
use std::collections::BTreeSet;

const MINUTE: u64 = 60_000;
const HOUR: u64 = 60 * MINUTE;
const RESERVE: u64 = 256;

/// The bounds, and what counts against those of the one author of all batches.
#[derive(Debug, Default)]
pub(crate) struct Room {
    share: u64,
    entries_max: u64,
    /// The end of validity of each id that was consumed.
    ids: Vec<u64>,
    /// Entries that were added, times the milliseconds of an hour, as of `counted_at`.
    counted: u64,
    counted_at: u64,
}

fn ends_something(instruction: &Instruction) -> bool {
    use Instruction::{AuctionSettle, GiftReturn, OfferReturn, Refund, VoucherReverse, VoucherWithdraw};
    match instruction {
        Refund { sequence, .. } => *sequence == 1,
        GiftReturn { .. } | OfferReturn { .. } | AuctionSettle { .. } => true,
        other => matches!(other, VoucherWithdraw { .. } | VoucherReverse { .. }),
    }
}

fn governs(instruction: &Instruction) -> bool {
    use Instruction::{Accuse, Delegate, Ready, Stand, Unjail, Vote};
    matches!(instruction, Vote { .. } | Delegate { .. } | Stand { .. } | Ready { .. } | Unjail { .. } | Accuse(_))
}

impl Room {
    /// What becomes of a transaction that would add so many entries to so many.
    fn judge(&mut self, model: &mut Model, now: u64, transaction: &Transaction, (added, to): (u64, u64)) -> Verdict {
        self.counted = self.counted.min(2 * self.share * HOUR).saturating_sub((now - self.counted_at) * self.share);
        self.counted_at = now;
        let (id, instructions, mut unbounded) = (transaction.id(), &transaction.instructions, model.clone());
        let verdict = unbounded.judge(now, id, transaction);
        if matches!(verdict, Verdict::Skipped(_)) {
            return verdict;
        }
        let share = self.share + if instructions.iter().all(governs) { RESERVE } else { 0 };
        let ids = self.ids.iter().filter(|until| **until / MINUTE >= now / MINUTE).count() as u64;
        if ids >= share || self.counted >= share * HOUR {
            return Verdict::Skipped("IdTableFull");
        }
        self.ids.push(transaction.valid_until.get());
        let always_has_room = instructions.iter().all(|one| ends_something(one) || governs(one));
        if added > 0 && to + added > self.entries_max && !always_has_room {
            model.seen.insert(id);
            return Verdict::Refused(instructions.len() as u8 - 1, "state_full");
        }
        if !instructions.iter().all(ends_something) {
            self.counted += added * HOUR;
        }
        *model = unbounded;
        verdict
    }
}

impl World {
    /// Runs a program, a block a transaction, with this share and room for so many entries beyond those of the genesis. Proposals
    /// are left out: they could change the bounds.
    pub(crate) fn within(share: u64, more: u64, program: &Program) -> Self {
        let mut world = Self::new(START);
        world.model.protocol = 2;
        let mut room = Room { share, entries_max: world.store.entries() + more, counted_at: START, ..Room::default() };
        world.bound(room.share, room.entries_max);
        for (advance, submissions) in program {
            world.advance(advance);
            for submission in submissions {
                let transaction = world.transaction(submission);
                if transaction.instructions.iter().any(|one| matches!(one, Instruction::Propose { .. })) {
                    continue;
                }
                world.bound(Parameters::DEFAULT.ids_per_institution_max, Parameters::DEFAULT.state_entries_max);
                let growth = world.growth(&transaction);
                world.bound(room.share, room.entries_max);
                let verdicts = [(transaction.id(), room.judge(&mut world.model, world.now, &transaction, growth))];
                world.follow(&verdicts, &[transaction], 1);
            }
        }
        world
    }

    fn bound(&mut self, ids_per_institution_max: u64, state_entries_max: u64) {
        self.model.parameters = Parameters { ids_per_institution_max, state_entries_max, ..self.model.parameters };
        let Some(StateValue::Parameters(state)) = self.store.values.get_mut(&StateKey::Parameters) else {
            panic!("the state has no parameters")
        };
        state.parameters = self.model.parameters;
    }

    /// How many entries a transaction would add now, and to how many.
    fn growth(&mut self, transaction: &Transaction) -> (u64, u64) {
        let (without, with) = (self.keys_after(&[]), self.keys_after(std::slice::from_ref(transaction)));
        let is_holding = |key: &&StateKey| matches!(key, StateKey::Holding(..));
        let is_slot = |key: &&StateKey| matches!(key, StateKey::TransactionIds(_) | StateKey::OrderedBatches(_));
        let made = with.difference(&without).filter(|key| !is_slot(key)).count();
        let holdings = with.difference(&without).filter(is_holding).count();
        let emptied = without.difference(&with).filter(is_holding).count();
        ((made - emptied.min(holdings)) as u64, without.len() as u64)
    }

    /// The keys that a block would leave.
    fn keys_after(&mut self, transactions: &[Transaction]) -> BTreeSet<StateKey> {
        let block = self.block.clone();
        let changes = self.execute(transactions, 1).changes;
        self.block = block;
        let keys = self.store.values.keys().chain(changes.keys());
        keys.filter(|key| changes.get(key).is_none_or(Option::is_some)).copied().collect()
    }
}
