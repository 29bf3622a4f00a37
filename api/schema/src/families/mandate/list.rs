//! The routes about mandates, and their answers.

use super::terms::{MandateTerms, PeriodicLimit};
use crate::number::Whole;
use crate::text::{AccountText, AssetText, IdText, RunText};
use syndic_api_schema_derive::json;
use syndic_types::calendar::Series;
use syndic_types::families::mandate::{self, COLLECTION_WINDOW, Meter, Scheme, Status};
use syndic_types::numbers::Timestamp;

/// Lists mandates ([`MandatesQuery`], [`MandatePage`]).
pub const MANDATES: &str = "/v1/mandates";
/// Whether collections were made, by their creditors' order keys.
pub const COLLECTIONS_QUERY: &str = "/v1/collections/query";

/// Which mandates to list.
#[json(query)]
pub struct MandatesQuery {
    /// Only those that debit this account.
    pub payer: Option<AccountText>,
    /// Only those of this creditor.
    pub creditor: Option<AccountText>,
    /// Only those with this reference.
    pub reference: Option<IdText>,
    /// The `next` of the page before.
    pub after: Option<String>,
}

/// Whether a mandate can be used.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
pub enum MandateStatus {
    /// It can, within its terms.
    Active,
    /// The payer has paused it, or has suspended all its consents and not confirmed this one.
    Paused,
    /// The payer or the creditor ended it.
    Revoked,
    /// Its validity is over.
    Expired,
    /// It lapsed because it was not used.
    Dormant,
    /// Its one collection was made.
    Used,
}

/// A limit, and how much of it the present period has used.
#[json]
pub struct LimitUsage {
    /// The limit.
    pub limit: PeriodicLimit,
    /// What was collected, in minor units.
    pub used: Whole,
    /// In how many collections.
    pub collections: u32,
    /// When the period ends, in milliseconds since 1970.
    pub ends: Whole,
}

impl LimitUsage {
    /// A meter at a time.
    pub fn of(meter: &Meter, series: Series, now: Timestamp) -> Self {
        let meter = meter.in_period(series.index_at(now));
        let ends = Whole(series.start(meter.index.saturating_add(1)).get());
        Self { limit: (&meter.limit).into(), used: Whole(meter.amount.get()), collections: meter.count, ends }
    }
}

/// An announced collection.
#[json]
pub struct AnnouncedCollection {
    /// The run of its order key.
    pub run: RunText,
    /// Its order id.
    pub order: IdText,
    /// Its amount, in minor units.
    pub amount: Whole,
    /// When it is due, in milliseconds since 1970.
    pub due: Whole,
    /// Whether the payer has refused it.
    pub is_refused: bool,
}

/// A mandate.
#[json]
pub struct Mandate {
    /// The account that is debited.
    pub payer: AccountText,
    /// The account that collects.
    pub creditor: AccountText,
    /// The reference that names it between these two.
    pub reference: IdText,
    /// Whether it can be used.
    pub status: MandateStatus,
    /// Its terms.
    pub terms: MandateTerms,
    /// The most of one collection, in minor units.
    pub each: Whole,
    /// Its limits per period.
    pub usage: Vec<LimitUsage>,
    /// The collections that are announced.
    pub announced: Vec<AnnouncedCollection>,
    /// When the last collection was made, in milliseconds since 1970.
    pub last_collected: Option<Whole>,
}

impl Mandate {
    /// A state entry as it stands at a time.
    pub fn of(state: &mandate::Mandate, now: Timestamp) -> Self {
        let terms = &state.terms;
        let status = match state.status {
            Status::Revoked(_) => MandateStatus::Revoked,
            _ if now >= terms.until => MandateStatus::Expired,
            Status::Paused => MandateStatus::Paused,
            _ if terms.scheme == Scheme::Once && state.collected.is_some() => MandateStatus::Used,
            _ if now >= state.dormant_from() => MandateStatus::Dormant,
            Status::Active => MandateStatus::Active,
        };
        let announced = state.announcements.iter().filter(|each| now < each.due.saturating_add(COLLECTION_WINDOW));
        let announced = announced.map(|each| AnnouncedCollection {
            run: RunText(each.order.run.clone()),
            order: IdText(each.order.id.clone()),
            amount: Whole(each.amount.get()),
            due: Whole(each.due.get()),
            is_refused: each.is_refused,
        });
        let usage = |meter: &Meter| LimitUsage::of(meter, meter.series(terms.from, terms.utc_offset), now);
        Self {
            payer: AccountText(state.id.payer),
            creditor: AccountText(state.id.creditor),
            reference: IdText(state.id.reference.clone()),
            status,
            terms: terms.into(),
            each: Whole(state.each.get()),
            usage: state.meters.iter().map(usage).collect(),
            announced: announced.collect(),
            last_collected: state.collected.map(|time| Whole(time.get())),
        }
    }
}

/// A payer's ceiling over all of its mandates.
#[json]
pub struct Ceiling {
    /// The asset.
    pub asset: AssetText,
    /// The limit, and its usage.
    pub usage: LimitUsage,
}

/// A page of mandates, in no particular order. It can be empty even if more pages follow.
#[json]
pub struct MandatePage {
    /// The mandates.
    pub mandates: Vec<Mandate>,
    /// On the first page of a query by `payer` alone: its ceilings.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub ceilings: Vec<Ceiling>,
    /// Pass it as `after` for the next page. Absent on the last page.
    pub next: Option<String>,
}
