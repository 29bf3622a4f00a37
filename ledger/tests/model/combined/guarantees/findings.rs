//! The violations of a run: the first example of each kind, with the transactions that led to it.

use super::*;
use std::cell::{Cell, RefCell};

/// How many transactions an example lists, and how many characters of each.
const LISTED: usize = 10;
const WIDTH: usize = 420;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Guarantee {
    /// The invariants, the audits and the payment record, which hold under every protocol.
    SoundBooks,
    BoundedAuthority,
    RestrictionsFollowValue,
    NothingIsStranded,
    AnExchangeDelivers,
    WhatWasAcceptedCanComplete,
    AReturnPaysTheOriginator,
    ANameMeansOneAccount,
}

impl Guarantee {
    pub(super) const SEVEN: [Self; 7] = [
        Self::BoundedAuthority,
        Self::RestrictionsFollowValue,
        Self::NothingIsStranded,
        Self::AnExchangeDelivers,
        Self::WhatWasAcceptedCanComplete,
        Self::AReturnPaysTheOriginator,
        Self::ANameMeansOneAccount,
    ];
}

#[derive(Default)]
pub(super) struct Findings {
    examples: RefCell<BTreeMap<(Guarantee, String), String>>,
    seed: Cell<u64>,
    /// The applied transactions of the present program, with their times.
    log: RefCell<Vec<(u64, Vec<Any>)>>,
}

fn short(text: &str) -> String {
    text.replace("Amount", "").replace("Timestamp", "").replace("Instruction ", "").chars().take(WIDTH).collect()
}

impl Findings {
    pub(super) fn begin_program(&self, seed: u64) {
        self.seed.set(seed);
        self.log.borrow_mut().clear();
    }

    pub(super) fn note(&self, now: u64, all: &[Any]) {
        self.log.borrow_mut().push((now, all.to_vec()));
    }

    pub(super) fn add(&self, guarantee: Guarantee, kind: &str, detail: &str) {
        self.examples.borrow_mut().entry((guarantee, kind.to_owned())).or_insert_with(|| {
            let (log, seed) = (self.log.borrow(), self.seed.get());
            let line = |(time, all): &(u64, Vec<Any>)| short(&format!("    {time} {all:?}"));
            let lines: Vec<_> = log[log.len().saturating_sub(LISTED)..].iter().map(line).collect();
            format!("{guarantee:?}: {kind}\n  {detail}\n  in the program of seed {seed}, after\n{}", lines.join("\n"))
        });
    }

    pub(super) fn example(&self, wanted: Guarantee) -> Option<String> {
        self.examples.borrow().iter().find(|(key, _)| key.0 == wanted).map(|(_, example)| example.clone())
    }

    pub(super) fn kinds(&self) -> Vec<String> {
        self.examples.borrow().keys().map(|key| key.1.clone()).collect()
    }

    /// Fails with all kinds of violations of some guarantees at once.
    pub(super) fn assert_none(&self, counts: impl Fn(Guarantee) -> bool) {
        let examples = self.examples.borrow();
        let found: Vec<_> = examples.iter().filter(|(key, _)| counts(key.0)).map(|(_, text)| text.as_str()).collect();
        assert!(found.is_empty(), "{} kinds of violations:\n\n{}", found.len(), found.join("\n\n"));
    }
}
