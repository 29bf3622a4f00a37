//! Holds (two-phase payments, TCC): the payer reserves an amount, and the payee captures or releases it.
//!
//! A hold is named by its payer, its payee and a reference that the two choose, so either of them can name it before it exists.

use super::Described;
use super::declared::{Declared, PaymentKind, Purpose, Referenced, Visibility, given};
use super::payment::REMITTANCE_BYTES_MAX;
use crate::account::AccountId;
use crate::asset::AssetCode;
use crate::codec::{Decode, Encode, Text, Version};
use crate::families::refusal::refusals;
use crate::hash::{self, Context, Digest};
use crate::ids::TransactionId;
use crate::numbers::{Amount, Timestamp};
use crate::schema::Schema;
use crate::time_text::utc;

/// The longest reference, in bytes of UTF-8.
pub const HOLD_REFERENCE_BYTES_MAX: usize = 128;

/// The name of a hold.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub struct HoldId {
    /// The account whose funds are reserved.
    pub payer: AccountId,
    /// The account that can capture them.
    pub payee: AccountId,
    /// Their reference for it, such as an order number or a transaction and branch id.
    pub reference: Text<HOLD_REFERENCE_BYTES_MAX>,
}

impl HoldId {
    /// Its state key.
    pub fn key(&self) -> Key {
        Key::Hold(self.payer, hash::hash_of(Context::Name, &("hold", self)))
    }

    /// The state key of its deferred capture.
    pub fn deferred_key(&self) -> Key {
        Key::Deferred(self.payer, hash::hash_of(Context::Name, &("hold", self)))
    }
}

/// What is fixed when a hold is made.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Terms {
    /// What is reserved.
    pub asset: AssetCode,
    /// Until when it can be captured (exclusive).
    pub expires: Timestamp,
    /// Whether it can be captured more than once.
    pub multiple_captures: bool,
    /// Whether the payer can raise the amount.
    pub allow_increase: bool,
    /// Whether the payer can release it before it expires.
    pub payer_may_release: bool,
    /// What it is for; empty for nothing.
    pub remittance: Text<REMITTANCE_BYTES_MAX>,
}

/// One of the two parties.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Party {
    /// The payer.
    Payer,
    /// The payee.
    Payee,
}

/// An instruction: which hold, and what to do with it.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Instruction {
    /// The hold.
    pub hold: HoldId,
    /// What to do.
    pub action: Action,
}

/// What to do with a hold.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Action {
    /// Try: the payer reserves an amount.
    Reserve {
        /// How much.
        amount: Amount,
        /// On which terms.
        terms: Terms,
    },
    /// The payer raises the amount. It names the new total, so a repeat adds nothing.
    Increase {
        /// The total, with what was captured already.
        total: Amount,
    },
    /// Confirm: the payee takes some or all of what is left.
    Capture {
        /// The captures of a hold are numbered from 1, so that a repeat is recognised.
        sequence: u32,
        /// How much.
        amount: Amount,
        /// Whether the rest returns to the payer. It always does if the hold allows one capture.
        is_final: bool,
    },
    /// Cancel: what is left returns to the payer. For an unknown hold it leaves a fence that refuses a late reserve.
    Release {
        /// Whose keys sign.
        by: Party,
    },
    /// Makes a deferred capture, or returns what is left of an expired hold to the payer. No party signs: nodes send it.
    Expire,
    /// While the asset is paused, the payee asks for a final capture. Nodes make it when the pause ends, even after the expiry.
    Defer {
        /// Its number among the captures of the hold, so that a repeat is recognised.
        sequence: u32,
        /// How much.
        amount: Amount,
    },
}

impl Described for Instruction {
    fn since(&self) -> u32 {
        if let Action::Defer { .. } = self.action { 4 } else { 3 }
    }

    fn steps(&self) -> usize {
        match self.action {
            // Beside the holdings: the hold, its expiry, and the payee's count.
            Action::Reserve { .. } | Action::Capture { .. } | Action::Release { .. } | Action::Expire => 2,
            Action::Increase { .. } | Action::Defer { .. } => 1,
        }
    }
}

impl<'a> Declared<'a> for &'a Instruction {
    fn visibility(self) -> Visibility {
        Visibility::Bilateral
    }

    fn purpose(self) -> Option<Purpose<'a>> {
        match self.action {
            Action::Capture { .. } | Action::Expire => Some(Purpose {
                end_to_end_id: given(&self.hold.reference),
                ..Purpose::stored(PaymentKind::Hold, Referenced::Hold(self.hold.key()))
            }),
            Action::Reserve { .. } | Action::Increase { .. } | Action::Release { .. } | Action::Defer { .. } => None,
        }
    }
}

/// The state keys.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub enum Key {
    /// A hold or a fence, by its payer and the hash of its id.
    Hold(AccountId, Digest),
    /// The number of open holds in favour of an account.
    Incoming(AccountId),
    /// The deferred capture of a hold, with the same fields as [`Key::Hold`].
    Deferred(AccountId, Digest),
}

/// The state values. A later format is a further variant.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub enum State {
    /// A hold.
    Hold(Hold),
    /// A release that came before any reserve.
    Fence(Fence),
    /// The number of open holds in favour of an account; zero is not stored.
    Incoming(u64),
    /// A final capture that waits for the end of a pause: the hold, its asset, and the amount.
    Deferred(HoldId, AssetCode, Amount),
}

/// A hold.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Hold {
    /// The format.
    pub version: Version<1>,
    /// Its name.
    pub id: HoldId,
    /// Its terms.
    pub terms: Terms,
    /// The transaction that made it.
    pub transaction: TransactionId,
    /// When.
    pub created: Timestamp,
    /// How much was reserved in all.
    pub total: Amount,
    /// How much of that was captured.
    pub captured: Amount,
    /// The number of the last capture.
    pub captures: u32,
    /// The transaction that made the last capture, and its amount.
    pub last_capture: Option<(TransactionId, Amount)>,
    /// Whether it is open, or how it ended.
    pub status: Status,
}

impl Hold {
    /// What it still reserves.
    pub fn left(&self) -> Amount {
        if self.status == Status::Open { self.total.saturating_sub(self.captured.get()) } else { Amount::ZERO }
    }
}

/// Whether a hold is open, or how it ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Status {
    /// It reserves what was not captured.
    Open,
    /// Its final capture was made.
    Captured,
    /// A party released it.
    Released,
    /// It was released because it had expired.
    Expired,
}

/// A release that came before any reserve.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Fence {
    /// The format.
    pub version: Version<1>,
    /// The hold that can't be made.
    pub id: HoldId,
    /// When it was released.
    pub created: Timestamp,
}

/// Why an instruction about a hold is refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Refusal {
    /// The reference is empty.
    NoReference,
    /// There is no such hold.
    Unknown,
    /// This transaction made the hold already.
    Exists(TransactionId),
    /// A release came first, at this time.
    ReleasedBefore(Timestamp),
    /// Its final capture was made.
    Captured,
    /// A party released it.
    Released,
    /// It expired at this time.
    Expired(Timestamp),
    /// It expires only at this time.
    NotExpired(Timestamp),
    /// The payer can release it only from this time on.
    PayeeReleases(Timestamp),
    /// A capture with this number was made already.
    CaptureRepeated(u32),
    /// The capture with this number has not been made yet.
    CaptureMissing(u32),
    /// Only this much is left to capture.
    CaptureExceeds(AssetCode, Amount),
    /// Its terms allow no increase.
    FixedAmount,
    /// Its total is this much already.
    TotalNotHigher(AssetCode, Amount),
    /// An account can't be closed with this many open holds in its favour.
    Incoming(u64),
    /// The asset is not paused, so there is no reason to defer a capture.
    NotPaused,
    /// The payee has deferred a capture.
    CaptureDeferred,
}

refusals! { Refusal, money;
    NoReference => "hold_reference_empty", Permanent, Public, "a hold needs a reference";
    Unknown => "no_hold", Transient, Public, "no hold has this payer, payee and reference";
    Exists(first) => "hold_exists", Permanent, Public, "the hold was already reserved, by transaction {first}";
    ReleasedBefore(at) => "released_before", Permanent, Public,
        "the hold was released at {at}, before it was reserved: use a new reference", at = utc(*at);
    Captured => "hold_captured", Permanent, Public, "the hold is closed: its final capture was made";
    Released => "hold_released", Permanent, Public, "the hold was already released";
    Expired(at) => "hold_expired", Permanent, Public, "the hold expired at {at}", at = utc(*at);
    NotExpired(at) => "hold_not_expired", Transient, Public, "the hold does not expire until {at}", at = utc(*at);
    PayeeReleases(at) => "hold_payee_releases", Transient, Public,
        "only the payee can release this hold before it expires at {at}", at = utc(*at);
    CaptureRepeated(sequence) => "capture_repeated", Permanent, Public, "capture {sequence} of the hold was already made";
    CaptureMissing(sequence) => "capture_out_of_order", Transient, Public, "the next capture of the hold must be number {sequence}";
    CaptureExceeds(asset, left) => "capture_exceeds_hold", Transient, Public,
        "the capture exceeds the {left} that the hold still reserves", left = money.of(*left, *asset);
    FixedAmount => "hold_not_increasable", Permanent, Public, "the terms of the hold allow no increase";
    TotalNotHigher(asset, total) => "hold_total_not_higher", Permanent, Public,
        "the total of the hold is already {total}", total = money.of(*total, *asset);
    Incoming(count) => "account_has_incoming_holds", Transient,
        Unscoped("the account cannot be closed: holds in its favour are open"),
        "the account cannot be closed: it is the payee of {count} open hold(s)";
    NotPaused => "hold_asset_not_paused", Transient, Public, "the asset is not paused: capture the hold now";
    CaptureDeferred => "capture_deferred", Transient, Public,
        "the payee has already asked for a final capture, which is made when the pause of the asset ends";
}

/// What happened to a hold.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Event {
    /// The hold.
    pub hold: HoldId,
    /// What happened.
    pub change: Change,
}

/// What happened to a hold, with the asset and the amount concerned.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Change {
    /// It was made, for this much, to expire at this time.
    Reserved(AssetCode, Amount, Timestamp),
    /// It grew by this much.
    Increased(AssetCode, Amount),
    /// The capture with this number paid this much.
    Captured(AssetCode, Amount, u32),
    /// This much returned to the payer, by a release or a final capture.
    Released(AssetCode, Amount),
    /// This much returned to the payer, because it had expired.
    Expired(AssetCode, Amount),
    /// It was released before any reserve.
    Fenced,
}
