//! The arrears of a subscription: what its earlier periods have left uncollected.

use super::{ARREARS_MAX, Mandate, Status};
use crate::codec::{Decode, Encode, List, Version};
use crate::numbers::{Amount, Timestamp};
use crate::schema::Schema;

/// What a mandate with one periodic limit may collect beyond that limit. Internal to Syndic's crates.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Arrears {
    /// The format.
    pub version: Version<1>,
    /// For how many periods after its own an amount can be collected.
    pub periods: u8,
    /// The first period that `owed` does not cover.
    pub next: u64,
    /// The periods with something left, oldest first, and how much.
    pub owed: List<(u64, Amount), ARREARS_MAX>,
}

impl Arrears {
    /// The arrears at a time, if the mandate has not changed since they were stored. None accrue while it is paused.
    #[must_use]
    pub fn at(&self, mandate: &Mandate, now: Timestamp) -> Self {
        let Some(meter) = mandate.meters.first() else { return self.clone() };
        let present = meter.series(mandate.terms.from, mandate.terms.utc_offset).index_at(now);
        let oldest = present.saturating_sub(self.periods.into());
        let limit = meter.limit.amount.filter(|_| mandate.status == Status::Active).unwrap_or_default();
        let ended = (self.next.max(oldest)..present)
            .map(|period| (period, limit.saturating_sub(meter.in_period(period).amount.get())));
        let owed = self.owed.iter().copied().chain(ended).filter(|(period, left)| *period >= oldest && !left.is_zero());
        // There are at most `periods` of them.
        let owed = List::try_from(owed.collect::<Vec<_>>()).unwrap_or_default();
        Self { next: present.max(self.next), owed, ..*self }
    }

    /// Their sum.
    pub fn total(&self) -> Amount {
        self.owed.iter().fold(Amount::ZERO, |sum, (_, left)| sum.saturating_add(left.get()))
    }

    /// The arrears after a collection, which pays the oldest first.
    #[must_use]
    pub fn after(&self, mut collected: Amount) -> Self {
        let reduce = |&(period, left): &(u64, Amount)| {
            let rest = left.saturating_sub(collected.get());
            collected = collected.saturating_sub(left.get());
            (!rest.is_zero()).then_some((period, rest))
        };
        let owed = List::try_from(self.owed.iter().filter_map(reduce).collect::<Vec<_>>()).unwrap_or_default();
        Self { owed, ..*self }
    }
}
