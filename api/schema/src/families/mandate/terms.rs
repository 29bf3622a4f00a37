//! The terms and limits of a mandate as JSON.

use crate::field_error::FieldError;
use crate::number::Whole;
use crate::text::{AccountText, AssetText, PeriodText, ReasonText, given, listed};
use syndic_api_schema_derive::json;
use syndic_types::calendar::DAY;
use syndic_types::families::mandate::{Limit, Limits, Scheme, Terms};
use syndic_types::numbers::{Amount, Timestamp};

/// After how long without a collection a mandate lapses unless it says otherwise: 36 months, as in SEPA.
pub const DORMANT_AFTER_DEFAULT: u64 = 1_096 * DAY;

/// How often the creditor may collect, and whether the payer can take a collection back.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
pub enum MandateScheme {
    /// Recurring, with a refund for eight weeks.
    Core,
    /// Recurring, without a refund.
    B2b,
    /// One collection, with a refund for eight weeks.
    Once,
}

/// What is fixed when a mandate is granted. Times and durations are in milliseconds.
#[json]
#[serde(deny_unknown_fields)]
pub struct MandateTerms {
    /// The asset.
    pub asset: AssetText,
    /// The scheme.
    pub scheme: MandateScheme,
    /// Up to 32 sub-merchants. If there are any, only they are paid; otherwise only the creditor is.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub payees: Vec<AccountText>,
    /// What it is for.
    pub purpose: Option<ReasonText>,
    /// From when it is valid.
    pub from: Whole,
    /// Until when; absent for no end.
    pub until: Option<Whole>,
    /// The offset from UTC at which days and months are counted, in minutes.
    #[serde(default)]
    pub utc_offset: i16,
    /// How long before it is due a collection must be announced; absent if it need not be.
    pub notice: Option<Whole>,
    /// The least time between two collections.
    pub interval: Option<Whole>,
    /// After how long without a collection it lapses; absent for 36 months.
    pub dormant_after: Option<Whole>,
    /// The level of customer check that the payer needs at each collection; absent for none.
    pub kyc_level: Option<u8>,
}

impl MandateTerms {
    pub(super) fn read(&self) -> Result<Terms, FieldError> {
        Ok(Terms {
            asset: self.asset.0,
            payees: listed("payees", self.payees.iter().map(|payee| payee.0))?,
            purpose: self.purpose.clone().map(|text| text.0).unwrap_or_default(),
            scheme: match self.scheme {
                MandateScheme::Core => Scheme::Core,
                MandateScheme::B2b => Scheme::Business,
                MandateScheme::Once => Scheme::Once,
            },
            from: Timestamp::new(self.from.0),
            until: self.until.map_or(Timestamp::MAX, |until| Timestamp::new(until.0)),
            utc_offset: self.utc_offset,
            notice: self.notice.unwrap_or_default().0,
            interval: self.interval.unwrap_or_default().0,
            dormant_after: self.dormant_after.map_or(DORMANT_AFTER_DEFAULT, |time| time.0),
            kyc_level: self.kyc_level.unwrap_or(0),
        })
    }
}

impl From<&Terms> for MandateTerms {
    fn from(terms: &Terms) -> Self {
        let unless = |default: u64, value: u64| (value != default).then_some(Whole(value));
        Self {
            asset: AssetText(terms.asset),
            scheme: match terms.scheme {
                Scheme::Core => MandateScheme::Core,
                Scheme::Business => MandateScheme::B2b,
                Scheme::Once => MandateScheme::Once,
            },
            payees: terms.payees.iter().copied().map(AccountText).collect(),
            purpose: given(&terms.purpose).map(ReasonText),
            from: Whole(terms.from.get()),
            until: unless(u64::MAX, terms.until.get()),
            utc_offset: terms.utc_offset,
            notice: unless(0, terms.notice),
            interval: unless(0, terms.interval),
            dormant_after: unless(DORMANT_AFTER_DEFAULT, terms.dormant_after),
            kyc_level: Some(terms.kyc_level).filter(|level| *level > 0),
        }
    }
}

/// A limit for each period: an amount, a number of collections, or both.
#[json]
#[serde(deny_unknown_fields)]
pub struct PeriodicLimit {
    /// The period.
    pub period: PeriodText,
    /// Whether periods count from the start of the mandate, rather than by the calendar.
    #[serde(default)]
    pub is_anchored: bool,
    /// The most that is collected in one, in minor units.
    pub amount: Option<Whole>,
    /// The most collections in one.
    pub count: Option<u32>,
}

impl From<&Limit> for PeriodicLimit {
    fn from(&Limit { period, is_anchored, amount, count }: &Limit) -> Self {
        Self { period: PeriodText(period), is_anchored, amount: amount.map(|amount| Whole(amount.get())), count }
    }
}

/// The limits of a mandate.
#[json]
#[serde(deny_unknown_fields)]
pub struct MandateLimits {
    /// The most of one collection, in minor units.
    pub each: Whole,
    /// Up to 4 limits per period.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub periodic: Vec<PeriodicLimit>,
}

impl MandateLimits {
    pub(super) fn read(&self) -> Result<Limits, FieldError> {
        let periodic = self.periodic.iter().map(|limit| Limit {
            period: limit.period.0,
            is_anchored: limit.is_anchored,
            amount: limit.amount.map(|amount| Amount::new(amount.0)),
            count: limit.count,
        });
        Ok(Limits { each: Amount::new(self.each.0), periodic: listed("periodic", periodic)? })
    }
}

impl From<&Limits> for MandateLimits {
    fn from(limits: &Limits) -> Self {
        Self { each: Whole(limits.each.get()), periodic: limits.periodic.iter().map(Into::into).collect() }
    }
}
