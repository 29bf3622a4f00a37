//! Payee enquiries and their limits, which keep customers and banks from guessing names.
//!
//! A name that matches is not counted. At the limit it is refused like any other, or the refusal would answer the guess.
//!
//! An enquiry moves no money, so it lives in memory only. After a restart, the customer's repeated request sends it again.

use std::collections::BTreeMap;
use syndic_client::api::name::NameMatch;
use syndic_client::interbank::{Line, LineKind, Reason, Uetr};
use syndic_types::account::AccountId;
use syndic_types::families::interbank::Channel;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::Actor;
use syndic_types::numbers::Timestamp;

/// The most enquiries that are remembered.
const ENQUIRIES_MAX: usize = 10_000;
/// The most customers that are counted in one window.
const ASKERS_MAX: usize = 100_000;
/// The most enquiries in one bundle, so that they leave room for payments.
const PER_BUNDLE_MAX: usize = 32;
/// The window of the limits.
const WINDOW_MILLISECONDS: u64 = 60 * 60 * 1000;
/// How long an enquiry waits for its answer, and how long a result is repeated.
const MEMORY_MILLISECONDS: u64 = 5 * 60 * 1000;
/// How long "not available" is repeated. The other bank may be back soon.
const FAILURE_MEMORY_MILLISECONDS: u64 = 15 * 1000;

type Answer = (NameMatch, Option<Reason>);

/// Why an enquiry is not sent.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum EnquiryRefused {
    /// The customer has made too many.
    #[error("rate limit: the payer has made {0} payee enquiries without a match within an hour; try again later")]
    Limit(u32),
    /// The gateway is starting, or has too many.
    #[error("the gateway cannot take a payee enquiry now; try again later")]
    Busy,
    /// The accounts are not those of a payment through this gateway.
    #[error("the payer must be a customer of this bank, and the payee of a bank that this gateway pays")]
    Invalid,
}

#[derive(Debug)]
struct Entry {
    channel: Channel,
    line: Line,
    /// The window in which it counts against its payer; none once it has matched.
    counted_in: Option<u64>,
    is_sent: bool,
    answer: Option<Answer>,
    forget_at: Timestamp,
}

#[derive(Debug, Default)]
pub(super) struct Enquiries {
    entries: BTreeMap<Uetr, Entry>,
    window: u64,
    counts: BTreeMap<Actor, u32>,
}

impl Enquiries {
    /// The answer to an enquiry. A new one is counted and queued.
    pub(super) fn ask(
        &mut self,
        channel: Channel,
        line: Line,
        limit: u32,
        now: Timestamp,
    ) -> Result<Option<Answer>, EnquiryRefused> {
        if let Some(entry) = self.entries.get(&line.uetr).filter(|entry| now < entry.forget_at) {
            return Ok(entry.answer);
        }
        self.entries.retain(|_, entry| now < entry.forget_at);
        if self.entries.len() >= ENQUIRIES_MAX {
            // Matches have no limit, so they must not crowd out other customers.
            self.entries.retain(|_, entry| entry.counted_in.is_some());
        }
        self.open_window(now);
        if self.entries.len() >= ENQUIRIES_MAX || self.counts.len() >= ASKERS_MAX {
            return Err(EnquiryRefused::Busy);
        }
        if !self.count(Actor::Account(line.payer.account), 1, limit) {
            return Err(EnquiryRefused::Limit(limit));
        }
        let (counted_in, forget_at) = (Some(self.window), now.saturating_add(MEMORY_MILLISECONDS));
        self.entries.insert(line.uetr, Entry { channel, line, counted_in, is_sent: false, answer: None, forget_at });
        Ok(None)
    }

    /// Counts an enquiry of another bank, and says whether it is within the limit.
    pub(super) fn admit(&mut self, bank: InstitutionCode, result: NameMatch, limit: u32, now: Timestamp) -> bool {
        self.open_window(now);
        self.count(Actor::Institution(bank), u32::from(result != NameMatch::Match), limit)
    }

    /// The same for an account of the shared ledger.
    pub(super) fn admit_account(&mut self, account: AccountId, result: NameMatch, limit: u32, now: Timestamp) -> bool {
        self.open_window(now);
        // The other half is kept for the bank's own customers.
        self.counts.len() < ASKERS_MAX / 2
            && self.count(Actor::Account(account), u32::from(result != NameMatch::Match), limit)
    }

    /// The enquiries for a channel's next bundle.
    pub(super) fn waiting(&self, channel: Channel, now: Timestamp) -> Vec<Line> {
        let waiting = self.entries.values().filter(|own| !own.is_sent && own.channel == channel && now < own.forget_at);
        waiting.take(PER_BUNDLE_MAX).map(|own| own.line.clone()).collect()
    }

    pub(super) fn note_sent(&mut self, lines: &[Line]) {
        for line in lines.iter().filter(|line| line.kind == LineKind::Enquiry) {
            if let Some(entry) = self.entries.get_mut(&line.uetr) {
                entry.is_sent = true;
            }
        }
    }

    pub(super) fn answer(&mut self, uetr: Uetr, answer: Answer, now: Timestamp) {
        if let Some(entry) = self.entries.get_mut(&uetr) {
            let memory =
                if answer.0 == NameMatch::NotAvailable { FAILURE_MEMORY_MILLISECONDS } else { MEMORY_MILLISECONDS };
            (entry.is_sent, entry.answer, entry.forget_at) = (true, Some(answer), now.saturating_add(memory));
            if answer.0 == NameMatch::Match
                && entry.counted_in.take() == Some(self.window)
                && let Some(count) = self.counts.get_mut(&Actor::Account(entry.line.payer.account))
            {
                *count = count.saturating_sub(1);
            }
        }
    }

    fn open_window(&mut self, now: Timestamp) {
        let window = now.get() / WINDOW_MILLISECONDS;
        if window > self.window {
            self.window = window;
            self.counts.clear();
        }
    }

    fn count(&mut self, asker: Actor, cost: u32, limit: u32) -> bool {
        let count = self.counts.entry(asker).or_default();
        let is_allowed = *count < limit;
        if is_allowed {
            *count = count.saturating_add(cost);
        }
        is_allowed
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_client::interbank::Party;
    use syndic_types::genesis::ChainId;
    use syndic_types::hash::Digest;
    use syndic_types::numbers::Amount;

    #[test]
    fn a_customer_is_limited_by_the_hour_and_a_repeated_enquiry_counts_once() {
        let (from, to) = ("AB".parse().unwrap(), "CD".parse().unwrap());
        let channel = Channel { currency: "EUR".parse().unwrap(), from, to, lane: 0 };
        let party = |account: &str| Party::new(account.parse().unwrap(), "");
        let uetr = |number: u8| Uetr::derive(ChainId(Digest::ZERO), &[number]);
        let line =
            |number| Line::new(uetr(number), LineKind::Enquiry, Amount::ZERO, party("AB11-1001"), party("CD23-2002"));
        let (mut enquiries, now) = (Enquiries::default(), Timestamp::new(1));
        for number in [1, 1, 1, 2] {
            assert_eq!(enquiries.ask(channel, line(number), 2, now), Ok(None));
        }
        assert_eq!(enquiries.ask(channel, line(3), 2, now), Err(EnquiryRefused::Limit(2)));
        enquiries.answer(uetr(1), (NameMatch::CloseMatch, None), now);
        assert_eq!(enquiries.ask(channel, line(1), 2, now), Ok(Some((NameMatch::CloseMatch, None))));
        assert_eq!(enquiries.waiting(channel, now), [line(2)]);
        // A match is given back once, however often its answer is read.
        enquiries.answer(uetr(2), (NameMatch::Match, None), now);
        enquiries.answer(uetr(2), (NameMatch::Match, None), now);
        assert_eq!(enquiries.ask(channel, line(4), 2, now), Ok(None));
        assert_eq!(enquiries.ask(channel, line(5), 2, now), Err(EnquiryRefused::Limit(2)));
        assert_eq!(enquiries.ask(channel, line(3), 2, Timestamp::new(WINDOW_MILLISECONDS)), Ok(None));
    }

    #[test]
    fn a_banks_matches_are_free_until_its_misses_reach_the_limit() {
        use NameMatch::{CloseMatch, Match, NoMatch};
        let mut enquiries = Enquiries::default();
        let admitted = [Match, Match, NoMatch, Match, CloseMatch, Match]
            .map(|result| enquiries.admit("AB".parse().unwrap(), result, 2, Timestamp::new(1)));
        assert_eq!(admitted, [true, true, true, true, true, false]);
    }
}
