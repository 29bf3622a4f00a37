//! The stored form of the log. New events go at the end, and a gateway stops at one that it cannot read.

use super::HoldId;
use crate::books::Position;
use syndic_types::codec::{Decode, Encode};
use syndic_types::families::interbank::Channel;
use syndic_types::numbers::Timestamp;

#[derive(Debug, Encode, Decode)]
pub(crate) struct Entry {
    pub(crate) time: Timestamp,
    /// The time before which finished payments are forgotten, and the first entry that a starting gateway reads.
    pub(crate) checkpoint: Option<(Timestamp, u64)>,
    pub(crate) events: Vec<Event>,
}

#[derive(Debug, Clone, Encode, Decode)]
pub(crate) enum Event {
    /// Later payments can wait, and those of a file do so for this many milliseconds.
    Policy { file_wait: u64 },
    /// An attempt of these payments failed. `first_on` is their channel if it was their first.
    Failed { first_on: Option<Channel>, origins: Positions, is_held: bool, until: Timestamp },
    /// These payments are in their queues again.
    Repeated(Positions),
    /// Their outcomes are booked.
    Finished(Positions),
    /// Screening holds a line. Only an outgoing one has an origin.
    Held { key: HoldId, id: HoldId, origin: Option<u128>, expires: Timestamp, sealed: Vec<u8> },
    /// A person has decided about it.
    Decided { key: HoldId, release: bool, by: String },
    /// It has its outcome.
    Ended { key: HoldId, is_settled: bool },
}

impl Entry {
    /// The positions that it needs in the books' history.
    pub(crate) fn places(&self) -> u8 {
        let attempts = |event: &Event| if let Event::Repeated(origins) = event { origins.0.len() } else { 0 };
        u8::try_from(self.events.iter().map(attempts).sum::<usize>().max(1)).unwrap_or(u8::MAX)
    }
}

/// Ascending positions, stored as their differences, which are short.
#[derive(Debug, Clone, Encode, Decode)]
pub(crate) struct Positions(Vec<u128>);

impl Positions {
    /// None for an empty list.
    pub(crate) fn of(mut positions: Vec<Position>) -> Option<Self> {
        positions.sort_unstable();
        let mut last = 0;
        let differences = positions.iter().map(|position| position.0 - std::mem::replace(&mut last, position.0));
        (!positions.is_empty()).then(|| Self(differences.collect()))
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = Position> {
        self.0.iter().scan(0u128, |sum, difference| {
            *sum = sum.saturating_add(*difference);
            Some(Position(*sum))
        })
    }
}
