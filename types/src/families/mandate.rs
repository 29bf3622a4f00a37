//! Mandates (direct debits): a payer lets a creditor collect from its account, within limits that the ledger enforces.

mod arrears;
mod refusal;

#[doc(hidden)]
pub use arrears::Arrears;
pub use refusal::Refusal;

use super::Described;
use super::declared::{Declared, PaymentKind, Purpose, Visibility, optional};
use super::payment::{ORDER_ID_BYTES_MAX, Order, REASON_BYTES_MAX, REMITTANCE_BYTES_MAX};
use crate::account::AccountId;
use crate::asset::AssetCode;
use crate::calendar::{DAY, Period, Series};
use crate::codec::{Decode, Encode, List, Text, Version};
use crate::hash::{self, Context, Digest};
use crate::ids::Actor;
use crate::ids::PaymentId;
use crate::institution::InstitutionCode;
use crate::numbers::{Amount, Timestamp};
use crate::schema::Schema;

/// The longest reference, in bytes of UTF-8.
pub const MANDATE_REFERENCE_BYTES_MAX: usize = 36;
/// The most sub-merchants of a mandate.
pub const PAYEES_MAX: usize = 32;
/// The most periodic limits of a mandate.
pub const LIMITS_MAX: usize = 4;
/// The most announcements that a mandate has at a time.
pub const ANNOUNCEMENTS_MAX: usize = 4;
/// The most earlier periods for which a subscription can be collected late.
pub const ARREARS_MAX: usize = 12;
/// For how long the payer can take a collection back, in milliseconds: eight weeks.
pub const REFUND_WINDOW: u64 = 56 * DAY;
/// How far beyond the notice period a collection can be announced, in milliseconds.
pub const ANNOUNCEMENT_HORIZON: u64 = 366 * DAY;
/// For how long an announced collection can be made once it is due, in milliseconds.
pub const COLLECTION_WINDOW: u64 = 3 * DAY;

/// The account of a private ledger that refunds the collections of creditors at other banks.
pub fn guarantee_account(bank: InstitutionCode) -> AccountId {
    AccountId { institution: bank, number: 9_999_999_999_999_999_904_u64.into() }
}

/// The name of a mandate.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub struct MandateId {
    /// The account that is debited.
    pub payer: AccountId,
    /// The account that collects.
    pub creditor: AccountId,
    /// Their reference for it, such as a contract number.
    pub reference: Text<MANDATE_REFERENCE_BYTES_MAX>,
}

impl MandateId {
    /// The hash under which the state keeps it.
    pub fn digest(&self) -> Digest {
        hash::hash_of(Context::Name, &("mandate", self))
    }

    /// Its state key.
    pub fn key(&self) -> Key {
        Key::Mandate(self.payer, self.digest())
    }

    /// The state key of its arrears.
    pub fn arrears_key(&self) -> Key {
        Key::Arrears(self.payer, self.digest())
    }
}

/// The digest under which the ledger remembers a creditor's order key for a collection. It never equals that of a payment.
pub fn order_digest(order: &Order) -> Digest {
    hash::hash_of(Context::Name, &("collection", order))
}

/// How often the creditor may collect, and whether the payer can take a collection back.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Scheme {
    /// Recurring, with a refund for eight weeks.
    Core,
    /// Recurring, without a refund.
    Business,
    /// One collection, with a refund for eight weeks.
    Once,
}

/// A limit for each period.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Limit {
    /// The period.
    pub period: Period,
    /// Whether periods count from the start of the mandate, rather than by the calendar.
    pub is_anchored: bool,
    /// The most that is collected in one.
    pub amount: Option<Amount>,
    /// The most collections in one.
    pub count: Option<u32>,
}

/// A limit, and what counts against it. Usage of an earlier period counts as none.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Meter {
    /// The limit.
    pub limit: Limit,
    /// The number of the period of the last collection.
    pub index: u64,
    /// What was collected in that period.
    pub amount: Amount,
    /// In how many collections.
    pub count: u32,
}

impl Meter {
    /// Its periods.
    pub fn series(&self, anchor: Timestamp, utc_offset: i16) -> Series {
        match self.limit.is_anchored {
            true => Series { anchor, period: self.limit.period, utc_offset },
            false => Series::of_calendar(self.limit.period, utc_offset),
        }
    }

    /// The meter as it stands in a period.
    #[must_use]
    pub const fn in_period(self, index: u64) -> Self {
        if self.index == index { self } else { Self { limit: self.limit, index, amount: Amount::ZERO, count: 0 } }
    }
}

/// The limits of a mandate, which the payer can change.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Limits {
    /// The most of one collection.
    pub each: Amount,
    /// The limits per period.
    pub periodic: List<Limit, LIMITS_MAX>,
}

/// What is fixed when a mandate is granted.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Terms {
    /// What is collected.
    pub asset: AssetCode,
    /// The sub-merchants for which a platform collects. If there are any, only they are paid; otherwise only the creditor is.
    pub payees: List<AccountId, PAYEES_MAX>,
    /// What it is for; empty for nothing.
    pub purpose: Text<REASON_BYTES_MAX>,
    /// The scheme.
    pub scheme: Scheme,
    /// From when it is valid.
    pub from: Timestamp,
    /// Until when (exclusive); the end of time for no end.
    pub until: Timestamp,
    /// The offset from UTC at which days and months are counted, in minutes.
    pub utc_offset: i16,
    /// How long before it is due a collection must be announced, in milliseconds; 0 if it need not be.
    pub notice: u64,
    /// The least time between two collections, in milliseconds.
    pub interval: u64,
    /// After how long without a collection it lapses, in milliseconds.
    pub dormant_after: u64,
    /// The level of customer check that the payer needs at each collection; 0 for none.
    pub kyc_level: u8,
}

/// A collection.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Collect {
    /// Who is paid: the creditor, or one of the mandate's sub-merchants.
    pub payee: AccountId,
    /// What is collected.
    pub asset: AssetCode,
    /// How much.
    pub amount: Amount,
    /// Makes it happen once for this creditor, whoever repeats it.
    pub order: Order,
    /// The creditor's reference.
    pub end_to_end_id: Option<Text<ORDER_ID_BYTES_MAX>>,
    /// A text for the payer.
    pub remittance: Option<Text<REMITTANCE_BYTES_MAX>>,
}

/// What to do with a mandate.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Action {
    /// The payer grants it.
    Grant(Terms, Limits),
    /// The payer changes its limits. What was collected in the present periods still counts.
    Amend(Limits),
    /// The creditor announces the collection of an order: its amount, and when it is due.
    Announce(Order, Amount, Timestamp),
    /// The payer refuses an announced collection.
    Refuse(Order),
    /// The creditor collects.
    Collect(Collect),
    /// The payer stops collections for now.
    Pause,
    /// The payer allows them again.
    Resume,
    /// The payer ends it.
    Revoke,
    /// The creditor ends it.
    Surrender,
    /// The payer takes a collection back.
    Refund(PaymentId),
}

/// The instructions.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Instruction {
    /// Acts on one mandate.
    Mandate(MandateId, Action),
    /// A payer limits what all of its mandates together collect of an asset per calendar period.
    Ceiling {
        /// The payer; its keys sign.
        account: AccountId,
        /// The asset.
        asset: AssetCode,
        /// The period, and the most in it; none removes the ceiling.
        limit: Option<(Period, Amount)>,
        /// The offset from UTC at which periods are counted, in minutes.
        utc_offset: i16,
    },
    /// An institution guarantees the refunds that one of its creditors can't pay, up to an amount.
    Guarantee {
        /// The creditor. Its institution's operator keys sign.
        creditor: AccountId,
        /// The account that pays. Its keys sign unless the guarantee is withdrawn.
        account: AccountId,
        /// The asset.
        asset: AssetCode,
        /// The most that it pays from now on, in total; zero withdraws the guarantee.
        amount: Amount,
    },
}

impl Described for Instruction {
    fn since(&self) -> u32 {
        3
    }

    fn steps(&self) -> usize {
        match self {
            Self::Mandate(_, Action::Grant(terms, _)) => terms.payees.len().saturating_add(2),
            Self::Mandate(..) => 3,
            Self::Ceiling { .. } | Self::Guarantee { .. } => 1,
        }
    }
}

impl<'a> Declared<'a> for &'a Instruction {
    fn visibility(self) -> Visibility {
        match self {
            Instruction::Mandate(id, _) => {
                Visibility::Only(vec![Actor::Account(id.payer), Actor::Account(id.creditor)])
            }
            Instruction::Ceiling { .. } | Instruction::Guarantee { .. } => Visibility::Bilateral,
        }
    }

    fn purpose(self) -> Option<Purpose<'a>> {
        let Instruction::Mandate(id, action) = self else { return None };
        let of = |kind| Purpose { mandate: Some(id.reference.as_str()), ..Purpose::of(kind) };
        match action {
            Action::Collect(collect) => Some(Purpose {
                order: Some(&collect.order),
                end_to_end_id: optional(&collect.end_to_end_id),
                remittance: optional(&collect.remittance),
                ..of(PaymentKind::DirectDebit)
            }),
            Action::Refund(payment) => {
                Some(Purpose { original: Some((*payment, None)), ..of(PaymentKind::DirectDebitRefund) })
            }
            Action::Grant(..)
            | Action::Amend(_)
            | Action::Announce(..)
            | Action::Refuse(_)
            | Action::Pause
            | Action::Resume
            | Action::Revoke
            | Action::Surrender => None,
        }
    }
}

/// The state keys.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub enum Key {
    /// A mandate, by its payer and the hash of its id.
    Mandate(AccountId, Digest),
    /// A collection that can be refunded.
    Collection(PaymentId),
    /// A payer's ceiling for an asset.
    Ceiling(AccountId, AssetCode),
    /// The guarantee for a creditor's refunds in an asset.
    Guarantee(AccountId, AssetCode),
    /// The arrears of a subscription. It has the fields of its mandate's key.
    Arrears(AccountId, Digest),
}

/// The state values. A later format is a further variant.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub enum State {
    /// A mandate.
    Mandate(Box<Mandate>),
    /// A collection that can be refunded.
    Collection(Collection),
    /// A ceiling, and the offset of its calendar from UTC in minutes.
    Ceiling(Meter, i16),
    /// A guarantee: the account that pays, and how much is left.
    Guarantee(AccountId, Amount),
    /// The arrears of a subscription.
    Arrears(Arrears),
}

/// A mandate.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Mandate {
    /// The format.
    pub version: Version<1>,
    /// Its name.
    pub id: MandateId,
    /// Its terms.
    pub terms: Terms,
    /// The most of one collection.
    pub each: Amount,
    /// The limits per period, with their usage.
    pub meters: List<Meter, LIMITS_MAX>,
    /// When it was granted.
    pub granted: Timestamp,
    /// When the last collection was made.
    pub collected: Option<Timestamp>,
    /// The collections that are announced and not made yet.
    pub announcements: List<Announcement, ANNOUNCEMENTS_MAX>,
    /// Whether it can be used.
    pub status: Status,
}

impl Mandate {
    /// When it lapses unless there is a collection before.
    pub fn dormant_from(&self) -> Timestamp {
        self.collected.unwrap_or(self.granted.max(self.terms.from)).saturating_add(self.terms.dormant_after)
    }
}

/// Whether a mandate can be used.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Status {
    /// It can, within its terms.
    Active,
    /// The payer has paused it.
    Paused,
    /// A party ended it at this time.
    Revoked(Timestamp),
}

/// An announced collection.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Announcement {
    /// Its order key.
    pub order: Order,
    /// Its amount.
    pub amount: Amount,
    /// When it is due.
    pub due: Timestamp,
    /// Whether the payer has refused it.
    pub is_refused: bool,
}

/// A collection that can be refunded.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Collection {
    /// The hash of its mandate's id.
    pub mandate: Digest,
    /// Who was paid.
    pub payee: AccountId,
    /// In what.
    pub asset: AssetCode,
    /// How much.
    pub amount: Amount,
    /// Until when it can be refunded (exclusive).
    pub until: Timestamp,
}

/// What happened to a mandate.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Event {
    /// The mandate.
    pub mandate: MandateId,
    /// What happened.
    pub change: Change,
}

/// What happened.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Change {
    /// It was granted.
    Granted,
    /// Its limits changed.
    Amended,
    /// A collection of this much was announced for this time.
    Announced(AssetCode, Amount, Timestamp),
    /// The payer refused an announced collection.
    Refused,
    /// This much was collected.
    Collected(AssetCode, Amount),
    /// It was paused.
    Paused,
    /// It was resumed.
    Resumed,
    /// It was ended.
    Revoked,
    /// This much of a collection was refunded by the creditor.
    Refunded(AssetCode, Amount, PaymentId),
    /// The same by a guarantee account: the creditor owes the amount to this account.
    Guaranteed(AssetCode, Amount, PaymentId, AccountId),
}
