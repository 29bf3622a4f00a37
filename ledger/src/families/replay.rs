//! What the replays of the families share: the rebuilt entries, when they are forgotten, and their comparison with a state.
//!
//! A family reduces an entry to its facts, and gets them in two ways: from the applied instructions and their events, and from
//! the stored entry. Both must agree. Neither way calls anything that execution uses.

use super::{Clock, History};
use crate::checks::HistoryViolation;
use crate::partition::Partition;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Debug;
use syndic_types::account::AccountId;
use syndic_types::codec::{self, Encode};
use syndic_types::families::{direct, fx, mandate, policy};
use syndic_types::hash::{self, Context, Digest};
use syndic_types::instruction::{Instruction, PaymentId};
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::receipt::{Event, EventKind};
use syndic_types::state::{StateKey, StateValue};

/// The least retention of holds, mandates and payouts, in milliseconds.
pub(crate) const TWO_HOURS: u64 = 2 * 60 * 60 * 1000;

/// The facts of a family's entries.
pub(crate) trait Rebuild: Debug + PartialEq + Sized {
    /// Takes the next applied instruction, of any family.
    fn replay(entries: &mut Entries<Self>, applied: Applied<'_>);

    /// The facts of a stored entry, of any family; none if this family does not rebuild it.
    fn stored(key: &StateKey, value: &StateValue) -> Option<Self>;

    /// When the state may forget the entry, given the chain's `order_retention`. From then on the replay does not know it.
    fn until(&self, _retention: u64) -> Timestamp {
        Timestamp::MAX
    }

    /// Whether the history shows for certain that the state has the entry until then.
    fn is_required(&self) -> bool {
        true
    }

    /// Whether a partition of the audit has the entry. An entry that is rebuilt from another must be in the same partition.
    fn is_in(&self, key: &StateKey, partition: Partition) -> bool {
        partition.contains(key)
    }

    /// Whether every partition needs the entry.
    fn is_shared(&self) -> bool {
        false
    }

    /// What a finding calls the entry.
    fn name(&self, key: &StateKey) -> String {
        format!("the entry {key:?}")
    }
}

/// An instruction that was applied.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Applied<'a> {
    pub(crate) id: PaymentId,
    pub(crate) instruction: &'a Instruction,
    /// The time of its block, unless the audit was not told.
    pub(crate) now: Fact<Timestamp>,
    /// The chain's `order_retention`, in milliseconds.
    pub(crate) retention: u64,
    events: &'a [Event],
}

impl<'a> Applied<'a> {
    /// Its events, of any family.
    pub(crate) fn events(self) -> impl Iterator<Item = &'a EventKind> {
        self.events.iter().map(|event| &event.kind)
    }

    /// The collection that it made. A direct debit that its payout refused has made none.
    pub(crate) fn collection(self) -> Option<(mandate::MandateId, mandate::Collect)> {
        self.instruction.collection().filter(|_| self.events().any(|event| matches!(event, EventKind::Mandate(_))))
    }

    /// The entry whose reservation it ends for a claw-back.
    pub(crate) fn ended_reservation(self) -> Option<StateKey> {
        let Instruction::Policy(instruction) = self.instruction else { return None };
        let policy::Instruction::EndReservation { entry, .. } = &**instruction else { return None };
        codec::decode(entry, policy::ENTRY_BYTES_MAX).ok()
    }

    /// The quotes through which it pays, each with what its provider gives. The event says that only of the last.
    pub(crate) fn conversions(self) -> Vec<(fx::Key, Fact<Amount>)> {
        let Instruction::Fx(instruction) = self.instruction else { return Vec::new() };
        let fx::Instruction::Pay { asset, route, .. } = &**instruction else { return Vec::new() };
        let assets = std::iter::once(*asset).chain(route.iter().map(|hop| hop.asset));
        let mut all: Vec<_> =
            assets.zip(route).map(|(from, hop)| (fx::Key(from, hop.asset, hop.provider), Fact::Unknown)).collect();
        for event in self.events() {
            if let (EventKind::Fx(fx::Event::Paid { received, .. }), Some((_, given))) = (event, all.last_mut()) {
                *given = Fact::Known(*received);
            }
        }
        all
    }
}

/// The request that a direct credit paid, and the account that paid it.
pub(crate) fn credited_request<'a>(
    instruction: &direct::Instruction,
    mut events: impl Iterator<Item = &'a EventKind>,
) -> Option<(PaymentId, AccountId)> {
    let direct::Instruction::Credit { request: Some(request), payer, .. } = *instruction else { return None };
    events
        .any(|event| matches!(event, EventKind::Direct(direct::Event::Credited { code: None, .. })))
        .then_some((request, payer))
}

/// A fact that the history does not always give. One that is unknown agrees with any other.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Fact<T> {
    Known(T),
    Unknown,
}

impl<T: PartialEq> PartialEq for Fact<T> {
    fn eq(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Known(own), Self::Known(other)) => own == other,
            _ => true,
        }
    }
}

impl<T> Fact<T> {
    pub(crate) fn map<U>(self, change: impl FnOnce(T) -> U) -> Fact<U> {
        match self {
            Self::Known(value) => Fact::Known(change(value)),
            Self::Unknown => Fact::Unknown,
        }
    }

    pub(crate) const fn is_known(&self) -> bool {
        matches!(self, Self::Known(_))
    }
}

impl Fact<Amount> {
    pub(crate) const fn less(self, taken: Self) -> Self {
        match (self, taken) {
            (Self::Known(amount), Self::Known(taken)) => Self::Known(amount.saturating_sub(taken.get())),
            _ => Self::Unknown,
        }
    }
}

impl Fact<Timestamp> {
    /// The time so many milliseconds later. Times are unknown only in an audit without a clock, which forgets nothing.
    pub(crate) const fn after(self, milliseconds: u64) -> Timestamp {
        match self {
            Self::Known(time) => time.saturating_add(milliseconds),
            Self::Unknown => Timestamp::ZERO,
        }
    }
}

/// What a replay keeps for its own use. It is not compared.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Note<T>(pub(crate) T);

impl<T> PartialEq for Note<T> {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

/// Stands for terms that are only compared.
pub(crate) fn digest(terms: &impl Encode) -> Digest {
    hash::hash_of(Context::Document, terms)
}

/// The entries of a family, as the history made them.
#[derive(Debug)]
pub(crate) struct Entries<F> {
    entries: BTreeMap<StateKey, F>,
    /// When each is forgotten, if ever.
    ends: BTreeSet<(Timestamp, StateKey)>,
    clock: Clock,
    partition: Partition,
    /// How many entries are not shared.
    items: usize,
}

impl<F> Default for Entries<F> {
    fn default() -> Self {
        Self {
            entries: BTreeMap::new(),
            ends: BTreeSet::new(),
            clock: Clock { now: Timestamp::ZERO, retention: 0 },
            partition: Partition::default(),
            items: 0,
        }
    }
}

impl<F: Rebuild> Entries<F> {
    pub(crate) fn get(&self, key: StateKey) -> Option<&F> {
        self.entries.get(&key)
    }

    fn covers(&self, key: &StateKey, facts: &F) -> bool {
        facts.is_shared() || facts.is_in(key, self.partition)
    }

    /// Adds an entry, or replaces it.
    pub(crate) fn put(&mut self, key: StateKey, facts: F) {
        self.remove(key);
        if !self.covers(&key, &facts) {
            return;
        }
        self.items = self.items.saturating_add(usize::from(!facts.is_shared()));
        let until = facts.until(self.clock.retention);
        if until < Timestamp::MAX {
            self.ends.insert((until, key));
        }
        self.entries.insert(key, facts);
    }

    /// Adds an entry, unless it is there.
    pub(crate) fn put_new(&mut self, key: StateKey, facts: impl FnOnce() -> F) {
        if !self.entries.contains_key(&key) {
            self.put(key, facts());
        }
    }

    /// Adds, replaces or removes an entry.
    pub(crate) fn set(&mut self, key: StateKey, facts: Option<F>) {
        self.remove(key);
        if let Some(facts) = facts {
            self.put(key, facts);
        }
    }

    /// Changes an entry, if it is there.
    pub(crate) fn change(&mut self, key: StateKey, change: impl FnOnce(&mut F)) {
        if let Some(mut facts) = self.remove(key) {
            change(&mut facts);
            self.put(key, facts);
        }
    }

    pub(crate) fn remove(&mut self, key: StateKey) -> Option<F> {
        let facts = self.entries.remove(&key)?;
        self.items = self.items.saturating_sub(usize::from(!facts.is_shared()));
        self.ends.remove(&(facts.until(self.clock.retention), key));
        Some(facts)
    }
}

impl<F: Rebuild> History for Entries<F> {
    fn of_partition(partition: Partition) -> Self {
        Self { partition, ..Self::default() }
    }

    fn items(&self) -> usize {
        self.items
    }

    fn begin_block(&mut self, clock: Clock) {
        self.clock = clock;
        while self.ends.first().is_some_and(|(end, _)| *end <= clock.now)
            && let Some((_, key)) = self.ends.pop_first()
        {
            self.remove(key);
        }
    }

    fn replay(&mut self, id: PaymentId, instruction: &Instruction, events: &[Event], clock: Clock) {
        self.clock = clock;
        let now = if clock.now == Timestamp::ZERO { Fact::Unknown } else { Fact::Known(clock.now) };
        F::replay(self, Applied { id, instruction, now, retention: clock.retention, events });
    }

    fn compare(&mut self, key: &StateKey, value: &StateValue, clock: Clock) -> Option<HistoryViolation> {
        let stored = F::stored(key, value)?;
        let is_right = match self.remove(*key) {
            Some(replayed) => replayed == stored,
            // The state deletes an entry a while after it is forgotten.
            None => stored.until(clock.retention) <= clock.now || !self.covers(key, &stored),
        };
        (!is_right).then(|| HistoryViolation::EntryDiffers(stored.name(key)))
    }

    fn missing(self) -> Vec<HistoryViolation> {
        let Clock { now, retention } = self.clock;
        // Without a clock, only an entry that never ends is sure to be there.
        let is_kept = |until: Timestamp| until == Timestamp::MAX || (now != Timestamp::ZERO && now < until);
        let lost = self.entries.iter().filter(|(_, facts)| facts.is_required() && is_kept(facts.until(retention)));
        lost.map(|(key, facts)| HistoryViolation::EntryDiffers(facts.name(key))).collect()
    }
}

#[cfg(test)]
mod tests;
