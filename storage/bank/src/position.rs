//! Which store this is, and how far it has come.
//!
//! The position is a version vector: a count of changes for each machine. Only changes that cannot be made again count, so a
//! restored database that lacks only health writes and copies from the chain has lost nothing.

use crate::session::{Error, Session};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The setting that has it. Release 0.4.0 ignores it.
const SETTING: &str = "position";

/// The identity of a store, and the changes that it has.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Position {
    pub(crate) identity: String,
    /// When an operator last accepted the store, in milliseconds since 1970; zero if never.
    pub(crate) accepted: u64,
    /// The identity of the store in whose place it was accepted.
    pub(crate) replaces: String,
    /// The number of changes, by the id of the machine that made them. A machine takes a new id after each acceptance, so an
    /// id and a number name one change in all copies of all stores.
    pub(crate) changes: BTreeMap<String, u64>,
}

/// How a store differs from the one that a machine knows.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Mismatch {
    /// It lacks so many changes.
    Older(u64),
    /// It lacks so many changes, and has others.
    Diverged(u64),
    /// An operator has accepted a later copy of it, or another store in its place.
    Replaced,
    Other,
}

pub(crate) fn random_id() -> Result<String, Error> {
    Ok(format!("{:016x}", getrandom::u64().map_err(|error| Error(format!("no random numbers: {error}")))?))
}

impl Position {
    pub(crate) fn new() -> Result<Self, Error> {
        Ok(Self { identity: random_id()?, accepted: 0, replaces: String::new(), changes: BTreeMap::new() })
    }

    pub(crate) fn count_of(&self, machine: &str) -> u64 {
        self.changes.get(machine).copied().unwrap_or_default()
    }

    /// Whether anything was recorded in the store, or it was accepted.
    pub(crate) fn has_history(&self) -> bool {
        !self.changes.is_empty() || self.accepted > 0
    }

    /// Counts a change, and returns its number.
    pub(crate) fn advance(&mut self, machine: &str) -> u64 {
        let count = self.changes.entry(machine.to_owned()).or_default();
        *count = count.saturating_add(1);
        *count
    }

    /// Whether both are of one store, with no acceptance between them.
    pub(crate) fn continues(&self, known: &Self) -> bool {
        (&self.identity, self.accepted) == (&known.identity, known.accepted)
    }

    /// Whether an operator has accepted this store in place of the known one.
    pub(crate) fn supersedes(&self, known: &Self) -> bool {
        self.accepted > known.accepted && (self.identity == known.identity || self.replaces == known.identity)
    }

    /// How many of the known changes this store lacks.
    pub(crate) fn lacks(&self, known: &Self) -> u64 {
        known
            .changes
            .iter()
            .fold(0, |sum, (machine, count)| sum.saturating_add(count.saturating_sub(self.count_of(machine))))
    }

    /// Adds the changes of another position of the same store.
    pub(crate) fn join(&mut self, other: &Self) {
        for (machine, count) in &other.changes {
            self.changes.insert(machine.clone(), self.count_of(machine).max(*count));
        }
    }

    /// [`Self::mismatch`] for a store that may have no position.
    pub(crate) fn mismatch_of(found: Option<&Self>, known: &Self) -> Option<Mismatch> {
        found.map_or(known.has_history().then_some(Mismatch::Other), |found| found.mismatch(known))
    }

    /// Why a machine that knows a position must not write into this store. It can leave a store that never had a change.
    pub(crate) fn mismatch(&self, known: &Self) -> Option<Mismatch> {
        if self.continues(known) {
            let lacking = Some(self.lacks(known)).filter(|count| *count > 0)?;
            Some(if known.lacks(self) > 0 { Mismatch::Diverged(lacking) } else { Mismatch::Older(lacking) })
        } else if self.supersedes(known) {
            None
        } else if self.identity == known.identity || known.supersedes(self) {
            Some(Mismatch::Replaced)
        } else {
            known.has_history().then_some(Mismatch::Other)
        }
    }
}

impl Session {
    /// None if release 0.4.0 created the store, and no later one has written to it.
    pub(crate) fn position(&self) -> Result<Option<Position>, Error> {
        let text = self.setting(SETTING)?;
        Ok((!text.is_empty()).then(|| serde_json::from_str(&text)).transpose()?)
    }

    pub(crate) fn set_position(&self, position: &Position) -> Result<(), Error> {
        self.set(SETTING, &serde_json::to_string(position)?)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Such as `X 0 aab`: the identity, the time of its acceptance, and a letter for each change by a machine.
    /// `Y<X` was accepted in place of X.
    fn position(text: &str) -> Position {
        let [identity, accepted, changes] = <[&str; 3]>::try_from(Vec::from_iter(text.split(' '))).unwrap();
        let (identity, replaces) = identity.split_once('<').unwrap_or((identity, ""));
        let mut position = Position {
            identity: identity.to_owned(),
            accepted: accepted.parse().unwrap(),
            replaces: replaces.to_owned(),
            changes: BTreeMap::new(),
        };
        for machine in changes.chars() {
            position.advance(&machine.to_string());
        }
        position
    }

    #[test]
    fn a_store_must_have_every_known_change_unless_an_operator_has_accepted_it() {
        for (found, known, expected) in [
            ("X 0 aab", "X 0 aab", None),
            ("X 0 aabc", "X 0 ab", None),
            ("X 0 a", "X 0 aab", Some(Mismatch::Older(2))),
            ("X 0 abb", "X 0 aab", Some(Mismatch::Diverged(1))),
            ("Y 0 aab", "X 0 aab", Some(Mismatch::Other)),
            ("Y 0 a", "X 0 ", None),
            ("X 5 a", "X 0 aab", None),
            ("Y<X 5 ", "X 0 aab", None),
            ("Y<Z 5 a", "X 0 a", Some(Mismatch::Other)),
            ("X 0 aabb", "X 5 a", Some(Mismatch::Replaced)),
            ("X 0 aab", "Y<X 5 ", Some(Mismatch::Replaced)),
        ] {
            assert_eq!(position(found).mismatch(&position(known)), expected, "{found} against {known}");
        }
    }
}
