//! Why an instruction about a mandate is refused.

use crate::account::AccountId;
use crate::asset::AssetCode;
use crate::calendar::Period;
use crate::codec::{Decode, Encode};
use crate::families::refusal::refusals;
use crate::numbers::{Amount, Timestamp};
use crate::schema::Schema;
use crate::time_text::utc;

/// Why an instruction about a mandate is refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Refusal {
    /// The terms or limits can't be meant.
    Malformed,
    /// It was granted before.
    Exists,
    /// There is no such mandate.
    Unknown,
    /// It was ended at this time.
    Revoked(Timestamp),
    /// It is paused.
    Paused,
    /// It is valid from this time.
    NotYet(Timestamp),
    /// It expired at this time.
    Expired(Timestamp),
    /// It lapsed at this time.
    Dormant(Timestamp),
    /// Its one collection was made.
    Used,
    /// It is for this asset.
    OtherAsset(AssetCode),
    /// It does not name this payee.
    OtherPayee(AccountId),
    /// A collection can be due at this time at the earliest.
    NoticeTooShort(Timestamp),
    /// The order is announced already, or four others are.
    Announced,
    /// No collection of this order and amount is announced, or its window is over.
    NotAnnounced,
    /// The collection is due at this time.
    NotDue(Timestamp),
    /// The payer refused the collection.
    CollectionRefused,
    /// One collection is at most this much.
    OverEach(AssetCode, Amount),
    /// The next collection can be made at this time.
    TooSoon(Timestamp),
    /// Only this much is left in the period, which ends at this time.
    OverAmount(AssetCode, Amount, Period, Timestamp),
    /// The period has had its collections, and ends at this time.
    OverCount(Period, Timestamp),
    /// The payer's ceiling allows no more before this time.
    OverCeiling(Timestamp),
    /// No such collection can be refunded.
    NoRefund,
    /// Neither this creditor nor a guarantee account can pay the refund.
    RefundUnfunded(AccountId),
    /// A collection can be due at this time at the latest.
    DueTooLate(Timestamp),
    /// A transaction changes a limit and collects.
    LimitsWithCollection,
}

refusals! { Refusal, money;
    Malformed => "mandate_malformed", Permanent, Public,
        "a mandate needs a reference, a validity that is not empty, limits above zero with one per kind of period, and a UTC offset within 14 hours";
    Exists => "mandate_exists", Permanent, Public, "this payer and creditor already have a mandate with this reference";
    Unknown => "no_mandate", Transient, Public, "no mandate has this payer, creditor and reference";
    Revoked(at) => "mandate_revoked", Permanent, Public, "the mandate was revoked at {at}", at = utc(*at);
    Paused => "mandate_paused", Transient, Public, "the payer has paused the mandate";
    NotYet(from) => "mandate_not_yet_valid", Transient, Public, "the mandate is not valid before {from}", from = utc(*from);
    Expired(at) => "mandate_expired", Permanent, Public, "the mandate expired at {at}", at = utc(*at);
    Dormant(at) => "mandate_dormant", Permanent, Public, "the mandate lapsed at {at}, because it was not used", at = utc(*at);
    Used => "mandate_used", Permanent, Public, "the mandate allows one collection, which was made";
    OtherAsset(asset) => "mandate_other_asset", Permanent, Public, "the mandate is for {asset}";
    OtherPayee(payee) => "mandate_other_payee", Permanent, Public, "the mandate does not allow collections for {payee}";
    NoticeTooShort(earliest) => "notice_too_short", Permanent, Public,
        "the mandate's notice period allows a due time from {earliest} on", earliest = utc(*earliest);
    Announced => "collection_announced", Transient, Public, "this collection is already announced, or four others are";
    NotAnnounced => "collection_not_announced", Transient, Public,
        "no collection with this order and amount is announced, or it was due more than three days ago";
    NotDue(due) => "collection_not_due", Transient, Public, "the collection is not due before {due}", due = utc(*due);
    CollectionRefused => "collection_refused", Permanent, Public, "the payer has refused this collection";
    OverEach(asset, most) => "mandate_collection_limit", Transient, Public,
        "the mandate allows at most {most} per collection", most = money.of(*most, *asset);
    TooSoon(next) => "collection_too_soon", Transient, Public, "the mandate allows the next collection at {next}", next = utc(*next);
    OverAmount(asset, left, period, ends) => "mandate_period_limit", Transient, Public,
        "the mandate allows {left} more in this {period}, which ends at {ends}",
        left = money.of(*left, *asset), ends = utc(*ends);
    OverCount(period, ends) => "mandate_count_limit", Transient, Public,
        "the mandate allows no further collection in this {period}, which ends at {ends}", ends = utc(*ends);
    OverCeiling(ends) => "mandate_ceiling", Transient, Public,
        "the collection exceeds the payer's ceiling for all mandates in the period that ends at {ends}", ends = utc(*ends);
    NoRefund => "collection_not_refundable", Permanent, Public,
        "the mandate has no such refundable collection: its scheme has no refunds, eight weeks have passed, an agreement expected it, or it was refunded";
    RefundUnfunded(creditor) => "refund_unfunded", Transient, Public,
        "neither {creditor} nor a guarantee of its institution can pay the refund now";
    DueTooLate(latest) => "collection_due_too_late", Permanent, Public,
        "a collection can be announced for {latest} at the latest", latest = utc(*latest);
    LimitsWithCollection => "mandate_change_with_collection", Permanent, Public,
        "a transaction cannot both change a limit or ceiling and collect";
}
