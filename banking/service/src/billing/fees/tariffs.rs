//! Which tariff a shop had at which time. The history has the mandates that the state has forgotten, and the state those
//! whose grant was pruned.

use super::date_of;
use super::offers::{
    MANDATES_MAX, Published, end_of, fee_accounts, mandates_of, offers_of, tariff_of, too_many_mandates,
};
use super::terms::{Parties, is_for_fees, mandate_term};
use crate::Service;
use crate::failure::Failure;
use crate::history::bookings::BookingReader;
use crate::history::terms::lacking_term;
use crate::statuses::tracking::Place;
use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::Arc;
use syndic_api_schema::coverage::MISSING_HISTORY_HINT;
use syndic_api_schema::fees::{FeeFault, FeeTariff, Offer};
use syndic_api_schema::text::IdText;
use syndic_storage::{SearchIndex, Term};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::calendar::DAY;
use syndic_types::families::mandate::{self, Action, MandateId, Terms};
use syndic_types::instruction::Instruction;
use syndic_types::numbers::{Height, Timestamp};

/// A mandate, from its grant to its end.
struct Span {
    id: MandateId,
    asset: AssetCode,
    time: Range<Timestamp>,
    /// None if it is unreadable.
    tariff: Option<FeeTariff>,
}

impl Span {
    fn new(offers: &[Published], id: &MandateId, terms: &Terms, time: Range<Timestamp>) -> Self {
        Self { id: id.clone(), asset: terms.asset, tariff: tariff_of(offers, terms, time.start), time }
    }
}

/// A shop's tariffs in one asset, as of one block.
pub(super) struct Tariffs {
    pub(super) shop: AccountId,
    /// The bank's first offer, which fixes the billing days.
    pub(super) first: Offer,
    /// The fee accounts, oldest first.
    pub(super) accounts: Vec<AccountId>,
    pub(super) offered: Timestamp,
    pub(super) now: Timestamp,
    /// This node's blocks since the first offer, and an index that has them.
    pub(super) heights: Range<Height>,
    pub(super) index: Arc<SearchIndex>,
    /// In the order of their grants.
    spans: Vec<Span>,
    /// The last end of a mandate whose grant is unknown, or the last transaction without content.
    gap: Option<Timestamp>,
}

pub(super) fn no_content() -> Failure {
    Failure::malformed("incomplete history: this node lacks a transaction on which the fees depend")
        .with_hint(MISSING_HISTORY_HINT)
}

impl Tariffs {
    /// None if the shop's bank has made no offer in the asset.
    pub(super) fn read(service: &Service, shop: AccountId, asset: AssetCode) -> Result<Option<Self>, Failure> {
        let snapshot = service.shared.store.snapshot()?;
        let (offers, _) = offers_of(&snapshot, shop.institution)?;
        let Some(first) = offers.iter().find(|each| each.offer.asset == asset) else { return Ok(None) };
        let now = snapshot.head().timestamp;
        let end = snapshot.head().height.saturating_add(1);
        let heights = service.first_height_from(first.time, &(service.heights_kept()?.start..end))?..end;
        if heights.is_empty() {
            return Err(no_content());
        }
        let accounts = fee_accounts(&offers, asset);
        let spans = mandates_of(&snapshot, shop, &accounts)?
            .iter()
            .map(|each| Span::new(&offers, &each.id, &each.terms, each.granted..end_of(each)))
            .collect();
        let index = service.indexed(&heights)?;
        let mut tariffs = Self {
            shop,
            first: first.offer.clone(),
            accounts,
            offered: first.time,
            now,
            heights,
            index,
            spans,
            gap: None,
        };
        tariffs.add_history(service, &offers)?;
        tariffs.spans.retain(|span| span.asset == asset && !span.time.is_empty());
        tariffs.spans.sort_by_key(|span| span.time.start);
        Ok(Some(tariffs))
    }

    fn add_history(&mut self, service: &Service, offers: &[Published]) -> Result<(), Failure> {
        let mut reader = BookingReader::new(service);
        if let Some(&(height, _)) = self.index.find(lacking_term(), self.heights.clone(), true, 1)?.first() {
            self.gap = Some(reader.block(height)?.block.timestamp);
        }
        let places = self.places(|(shop, account, _)| mandate_term(shop, account), MANDATES_MAX + 1)?;
        if places.len() > MANDATES_MAX {
            return Err(too_many_mandates(self.shop));
        }
        for place in places {
            let read = reader.any_at(place, |posted| Some((posted.block.timestamp, posted.instructions?.to_vec())))?;
            let (time, instructions) = read.flatten().ok_or_else(no_content)?;
            for instruction in &instructions {
                if let Instruction::Mandate(own) = instruction
                    && let mandate::Instruction::Mandate(id, action) = &**own
                    && id.payer == self.shop
                    && self.accounts.contains(&id.creditor)
                    && is_for_fees(id)
                {
                    self.replay(offers, id, action, time);
                }
            }
        }
        Ok(())
    }

    fn replay(&mut self, offers: &[Published], id: &MandateId, action: &Action, time: Timestamp) {
        let known =
            self.spans.iter_mut().find(|span| span.id == *id && span.time.start <= time && time <= span.time.end);
        match (action, known) {
            (Action::Grant(terms, _), None) => self.spans.push(Span::new(offers, id, terms, time..terms.until)),
            (Action::Revoke | Action::Surrender, Some(span)) => span.time.end = time,
            (Action::Revoke | Action::Surrender, None) => self.gap = self.gap.max(Some(time)),
            _ => {}
        }
    }

    /// The shop and the asset, with each fee account.
    pub(super) fn parties(&self) -> impl Iterator<Item = Parties> {
        self.accounts.iter().map(|account| (self.shop, *account, self.first.asset))
    }

    /// The newest transactions with the term of each fee account.
    pub(super) fn places(&self, term_of: impl Fn(Parties) -> Term, limit: usize) -> Result<BTreeSet<Place>, Failure> {
        let mut places = BTreeSet::new();
        for parties in self.parties() {
            places.extend(self.index.find(term_of(parties), self.heights.clone(), true, limit)?);
        }
        Ok(places)
    }

    /// The earliest time at which the shop had a mandate, or may have had one.
    pub(super) fn begun(&self) -> Option<Timestamp> {
        self.spans.first().map(|span| span.time.start).into_iter().chain(self.gap).min()
    }

    /// Fails unless this node has everything from the start of a day on.
    pub(super) fn check_known(&self, service: &Service, day: u64) -> Result<(), Failure> {
        let pruned = service.shared.store.history_start()?.map(|origin| origin.timestamp);
        if pruned.max(self.gap).is_some_and(|last| last >= self.start_of(day).max(self.offered)) {
            let detail = format!("incomplete history: this node cannot calculate the fees of {}", date_of(day));
            return Err(Failure::malformed(detail).with_hint(MISSING_HISTORY_HINT));
        }
        Ok(())
    }

    fn offset_milliseconds(&self) -> i64 {
        i64::from(self.first.utc_offset) * 60_000
    }

    pub(super) fn day_of(&self, time: Timestamp) -> u64 {
        time.get().saturating_add_signed(self.offset_milliseconds()) / DAY
    }

    pub(super) fn start_of(&self, day: u64) -> Timestamp {
        Timestamp::new(day.saturating_mul(DAY).saturating_add_signed(-self.offset_milliseconds()))
    }

    fn spans_on(&self, day: u64) -> impl Iterator<Item = &Span> {
        let start = self.start_of(day);
        let end = self.start_of(day + 1);
        self.spans.iter().filter(move |span| span.time.start < end && start < span.time.end)
    }

    pub(super) fn apply_on(&self, day: u64) -> bool {
        self.spans_on(day).next().is_some()
    }

    pub(super) fn fault_on(&self, day: u64) -> Option<FeeFault> {
        if self.spans_on(day).zip(self.spans_on(day).skip(1)).any(|(one, next)| next.time.start < one.time.end) {
            return Some(FeeFault::Overlapping);
        }
        self.spans_on(day).any(|span| span.tariff.is_none()).then_some(FeeFault::Unreadable)
    }

    pub(super) fn apply_at(&self, time: Timestamp) -> bool {
        self.spans.iter().any(|span| span.time.contains(&time))
    }

    /// The tariff of a payment; none on a day with a fault.
    pub(super) fn at(&self, time: Timestamp) -> Option<&FeeTariff> {
        let span = self.spans.iter().find(|span| span.time.contains(&time))?;
        span.tariff.as_ref().filter(|_| self.fault_on(self.day_of(time)).is_none())
    }

    /// The newest readable mandate that has not ended, if the present fee account has it.
    pub(super) fn mandate(&self) -> Option<IdText> {
        let span = self.spans.iter().rfind(|span| span.tariff.is_some() && self.now < span.time.end)?;
        (self.accounts.last() == Some(&span.id.creditor)).then(|| IdText(span.id.reference.clone()))
    }
}
