//! What the clients asked and were told. With the blocks, it is all that the checker reads. Times are the run's milliseconds.

use serde_json::Value;
use std::collections::BTreeSet;
use std::ops::Range;
use syndic_types::calendar::DAY;
use syndic_types::dated_keys::KeyDate;
use syndic_types::numbers::Timestamp;

/// How many accounts there are, and what each begins with. A few large payments exhaust one.
pub(super) const ACCOUNTS: usize = 6;
pub(super) const FUNDS: u64 = 1_000;

/// A transaction with one transfer.
#[derive(Debug, Clone)]
pub(super) struct Payment {
    pub(super) id: String,
    pub(super) from: usize,
    pub(super) to: usize,
    pub(super) amount: u64,
    /// Several payments may have the same order, which must be paid once.
    pub(super) order: usize,
    /// With a date, the order is a dated key. Otherwise it is an order key.
    pub(super) date: Option<KeyDate>,
    pub(super) valid_until: Timestamp,
}

impl Payment {
    /// Whether its key can be used at a time, in milliseconds since 1970.
    pub(super) fn is_in_window(&self, time: u64) -> bool {
        self.date.is_none_or(|date| (time / DAY - 7..=time / DAY + 1).contains(&date.get().into()))
    }
}

/// The numbers are those of payments, but for a balance, where it is an account's.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Question {
    Submit(usize),
    Outcome(usize),
    IsOrderPaid(usize),
    Balance(usize),
    Status,
}

#[derive(Debug, Clone)]
pub(super) struct Reply {
    pub(super) status: u16,
    pub(super) is_stale: bool,
    pub(super) body: Value,
}

#[derive(Debug, Clone)]
pub(super) struct Call {
    pub(super) question: Question,
    pub(super) machine: String,
    pub(super) sent: u64,
    /// How long the node was asked to wait for an outcome.
    pub(super) wait: u64,
    pub(super) answered: u64,
    /// `None` if the node did not run, or ended meanwhile.
    pub(super) reply: Option<Reply>,
}

/// A time in which a machine may lose the transactions that it accepts: shortly before it ends, or before it loses its batches.
#[derive(Debug, Clone)]
pub(super) struct Loss {
    pub(super) machine: String,
    pub(super) times: Range<u64>,
}

/// A period without faults.
#[derive(Debug, Clone)]
pub(super) struct Calm {
    pub(super) times: Range<u64>,
    pub(super) heights: Range<u64>,
    /// The machines in service.
    pub(super) machines: Vec<String>,
    /// The list of institutions at its start and its end.
    pub(super) members: [Value; 2],
    /// The longest delay of a message, and the largest difference between two clocks.
    pub(super) delay: u64,
    pub(super) clock_spread: u64,
}

#[derive(Debug, Default)]
pub(super) struct History {
    pub(super) payments: Vec<Payment>,
    /// In the order of their answers.
    pub(super) calls: Vec<Call>,
    /// The requests that still wait: when each was sent, and what it asks whom.
    pub(super) unanswered: BTreeSet<(u64, String)>,
    pub(super) losses: Vec<Loss>,
    pub(super) calms: Vec<Calm>,
}

impl History {
    /// Whether the machine had an occasion to lose what it accepted in a call that found no outcome.
    pub(super) fn may_be_lost(&self, call: &Call) -> bool {
        let accepted_by = call.answered.saturating_sub(call.wait).max(call.sent);
        let overlaps = |loss: &Loss| loss.times.start <= accepted_by && call.sent < loss.times.end;
        self.losses.iter().any(|loss| loss.machine == call.machine && overlaps(loss))
    }
}

/// The amount in a list of an account's balances.
pub(super) fn available(answer: &Value) -> u64 {
    answer["balances"].get(0).map_or(0, |balance| number(balance, "available"))
}

/// A 64-bit number that a JSON object must have.
#[track_caller]
pub(super) fn number(object: &Value, name: &str) -> u64 {
    crate::network::processes::number(object, name).unwrap_or_else(|| panic!("{name} is missing: {object}"))
}
