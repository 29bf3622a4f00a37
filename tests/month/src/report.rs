//! What happened in a run, and what failed.

use serde_json::{Value, json};
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::fmt::Debug;
use std::time::Instant;

/// The result of a step; the error is for a person.
pub(crate) type Outcome<T = ()> = Result<T, String>;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Check {
    /// Honest work was refused, or got a false answer.
    Work,
    Balance,
    Statement,
    WorkList,
    Audit,
    Coverage,
}

pub(crate) struct Report {
    seed: u64,
    days: u64,
    began: Instant,
    /// The present day. The set-up is on day 0.
    pub(crate) day: Cell<u64>,
    counts: RefCell<BTreeMap<String, usize>>,
    failures: RefCell<Vec<(Check, String)>>,
}

impl Report {
    pub(crate) fn new(seed: u64, days: u64) -> Self {
        Self {
            seed,
            days,
            began: Instant::now(),
            day: Cell::new(0),
            counts: RefCell::default(),
            failures: RefCell::default(),
        }
    }

    pub(crate) fn count(&self, name: &str, more: usize) {
        *self.counts.borrow_mut().entry(name.to_owned()).or_default() += more;
    }

    /// Counts a step under its kind if it succeeded.
    pub(crate) fn step(&self, kind: impl Debug, outcome: Outcome) {
        match outcome {
            Ok(()) => self.count(&format!("{kind:?}"), 1),
            Err(error) => self.fail(Check::Work, &format!("{kind:?}: {error}")),
        }
    }

    pub(crate) fn require_all(&self, kinds: &[impl Debug]) {
        for name in kinds.iter().map(|kind| format!("{kind:?}")).filter(|name| !self.counts.borrow().contains_key(name))
        {
            self.fail(Check::Coverage, &format!("{name} never happened"));
        }
    }

    pub(crate) fn fail(&self, check: Check, text: &str) {
        let text = format!("day {}, {check:?}: {text}", self.day.get());
        eprintln!("{text}");
        self.failures.borrow_mut().push((check, text));
    }

    pub(crate) fn has_passed(&self) -> bool {
        self.failures.borrow().is_empty()
    }

    pub(crate) fn has_failed(&self, check: Check) -> bool {
        self.failures.borrow().iter().any(|(failed, _)| *failed == check)
    }

    pub(crate) fn json(&self) -> Value {
        let failures: Vec<String> = self.failures.borrow().iter().map(|(_, text)| text.clone()).collect();
        json!({
            "seed": self.seed, "days": self.days, "passed": self.has_passed(), "seconds": self.began.elapsed().as_secs(),
            "counts": *self.counts.borrow(), "failures": failures,
        })
    }

    pub(crate) fn summary(&self) -> String {
        let (failures, seconds) = (self.failures.borrow().len(), self.began.elapsed().as_secs());
        format!("{} days of seed {}: {failures} failures in {seconds} s", self.days, self.seed)
    }
}
