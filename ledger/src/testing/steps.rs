//! The steps of a program: naming their times and transactions, and what they print.

use super::START;
use crate::Effects;
use syndic_types::calendar::DAY;
use syndic_types::families::payout;
use syndic_types::instruction::PaymentId;
use syndic_types::numbers::Timestamp;
use syndic_types::receipt::{EventKind, Outcome};
use syndic_types::transaction::TransactionId;

thread_local! {
    /// The ids of the transactions of the program that runs on this thread.
    pub(super) static SENT: std::cell::RefCell<Vec<TransactionId>> = const { std::cell::RefCell::new(Vec::new()) };
}

/// The first instruction of an earlier transaction of the running program, counted from 1.
pub(crate) fn payment_of_step(step: &str) -> PaymentId {
    let transaction = SENT.with_borrow(|sent| sent[step.parse::<usize>().unwrap() - 1]);
    PaymentId { transaction, instruction: 0 }
}

/// A time such as `2027-01-31T09:00`, in UTC.
pub(crate) fn time(text: &str) -> Timestamp {
    syndic_types::time_text::parse_utc(&format!("{text}:00Z")).unwrap()
}

/// A time after the start: `5000` in milliseconds, `3d` in days, or `3d-1` for so many milliseconds less.
pub(crate) fn after(text: &str) -> Timestamp {
    let number = |text: &str| text.parse::<u64>().unwrap();
    let (offset, less) = text.split_once('-').unwrap_or((text, "0"));
    let offset = offset.strip_suffix('d').map_or_else(|| number(offset), |days| number(days) * DAY);
    Timestamp::new(START + offset - number(less))
}

/// The words that place a step at such a time.
pub(crate) fn at(text: &str) -> String {
    format!("at +{}", time(text).get() - START)
}

/// What a step prints: `applied`, with each refused line of a payout; or why it was refused or skipped.
pub(super) fn describe(effects: &Effects) -> String {
    match (&effects.receipts[..], &effects.skipped[..]) {
        ([receipt], []) => match &receipt.outcome {
            Outcome::Applied { .. } => receipt.events.iter().fold("applied".into(), |text, event| match &event.kind {
                EventKind::Payout(payout::Event { change: payout::Change::LineRefused(reason), .. }) => {
                    format!("{text} but {} {}", event.instruction, reason.code())
                }
                _ => text,
            }),
            Outcome::Refused(refusal) => format!("refused {} {}", refusal.instruction, refusal.reason.code()),
        },
        ([], [skipped]) => format!("skipped {:?}", skipped.reason),
        (receipts, skipped) => panic!("{receipts:?} {skipped:?}"),
    }
}
