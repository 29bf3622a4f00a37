//! Which open reservations stay in memory when there are too many.
//!
//! The largest group gives up its latest deadline, so an institution with very many reservations displaces only its own.

use super::Held;
use std::collections::{BTreeMap, BTreeSet};
use syndic_ledger::Reservation;
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::Timestamp;

/// The owner's institution, and whether a reservation watches other entries.
pub(super) type Group = (InstitutionCode, bool);

pub(super) fn group_of(reservation: &Reservation) -> Group {
    (reservation.owner.institution, !reservation.watches.is_empty())
}

pub(super) struct Window {
    groups: BTreeMap<Group, BTreeSet<(Timestamp, Held)>>,
    len: usize,
    capacity: usize,
}

impl Default for Window {
    fn default() -> Self {
        Self::of(usize::MAX)
    }
}

impl Window {
    pub(super) const fn of(capacity: usize) -> Self {
        Self { groups: BTreeMap::new(), len: 0, capacity }
    }

    pub(super) fn insert(&mut self, group: Group, until: Timestamp, held: Held) {
        self.len += usize::from(self.groups.entry(group).or_default().insert((until, held)));
    }

    pub(super) fn remove(&mut self, group: Group, until: Timestamp, held: Held) {
        self.len -= usize::from(self.groups.get_mut(&group).is_some_and(|all| all.remove(&(until, held))));
    }

    fn largest(&self) -> Option<&BTreeSet<(Timestamp, Held)>> {
        self.groups.values().max_by_key(|all| all.len())
    }

    /// Whether another reservation would stay. One that would only swap the sizes of two groups does not.
    pub(super) fn has_place(&self, group: Group, until: Timestamp) -> bool {
        let own = self.groups.get(&group);
        self.len < self.capacity
            || own.and_then(BTreeSet::last).is_some_and(|(latest, _)| until < *latest)
            || own.map_or(0, BTreeSet::len) + 1 < self.largest().map_or(0, BTreeSet::len)
    }

    /// The reservation to drop, if there is one too many.
    pub(super) fn surplus(&self) -> Option<Held> {
        (self.len > self.capacity).then(|| self.largest()?.last().map(|(_, held)| *held))?
    }
}
