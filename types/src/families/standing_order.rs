//! Standing orders: a payment that the payer signs once, and that nodes submit on each of its dates.

use super::Described;
use super::declared::{Declared, PaymentKind, Purpose, Visibility, given};
use super::payment::{Failure, ORDER_ID_BYTES_MAX, REMITTANCE_BYTES_MAX};
use crate::account::AccountId;
use crate::asset::AssetCode;
use crate::calendar::{Period, Series};
use crate::codec::{Decode, Encode, Text, Version};
use crate::families::refusal::refusals;
use crate::hash::{self, Context, Digest};
use crate::numbers::{Amount, Timestamp};
use crate::schema::Schema;
use crate::time_text::utc;

/// The name of a standing order.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct StandingOrderId {
    /// The account that pays.
    pub payer: AccountId,
    /// The payer's reference, which each payment carries as its end-to-end id.
    pub reference: Text<ORDER_ID_BYTES_MAX>,
}

impl StandingOrderId {
    /// Its state key.
    pub fn key(&self) -> Key {
        Key(self.payer, hash::hash_of(Context::Name, &("standing order", self)))
    }
}

/// What is paid, and when.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Terms {
    /// The payee.
    pub payee: AccountId,
    /// What is paid.
    pub asset: AssetCode,
    /// How much each time.
    pub amount: Amount,
    /// When the first payment is due.
    pub first: Timestamp,
    /// How far apart the payments are.
    pub period: Period,
    /// The offset from UTC at which months are counted, in minutes.
    pub utc_offset: i16,
    /// The number of dates; none for no end.
    pub count: Option<u32>,
    /// A text for the payee; empty for none.
    pub remittance: Text<REMITTANCE_BYTES_MAX>,
}

impl Terms {
    /// When a payment, numbered from 1, is due.
    pub fn due(&self, number: u32) -> Timestamp {
        let series = Series { anchor: self.first, period: self.period, utc_offset: self.utc_offset };
        series.start(u64::from(number.saturating_sub(1)))
    }
}

/// An instruction.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Instruction {
    /// The standing order.
    pub order: StandingOrderId,
    /// What to do.
    pub action: Action,
}

/// What to do with a standing order.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Action {
    /// The payer sets it up.
    Create(Terms),
    /// The payer ends it.
    Cancel,
    /// Makes the payment with this number, which is due. No party signs: nodes send it. It repeats the terms, so that the
    /// history explains the payment after the order has ended.
    Run(u32, Terms),
    /// The payer confirms an order that it has suspended. Dates that passed meanwhile are not made up for.
    Resume,
}

impl Described for Instruction {
    fn since(&self) -> u32 {
        if let Action::Resume = self.action { 4 } else { 3 }
    }

    fn steps(&self) -> usize {
        2
    }
}

impl<'a> Declared<'a> for &'a Instruction {
    fn visibility(self) -> Visibility {
        Visibility::Bilateral
    }

    fn purpose(self) -> Option<Purpose<'a>> {
        match &self.action {
            Action::Run(_, terms) => Some(Purpose {
                end_to_end_id: given(&self.order.reference),
                remittance: given(&terms.remittance),
                ..Purpose::of(PaymentKind::StandingOrder)
            }),
            Action::Create(_) | Action::Cancel | Action::Resume => None,
        }
    }
}

/// The state key of a standing order: its payer, and the hash of its id.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub struct Key(pub AccountId, pub Digest);

/// A standing order. It is deleted when it ends.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct State {
    /// The format.
    pub version: Version<1>,
    /// Its name.
    pub id: StandingOrderId,
    /// Its terms.
    pub terms: Terms,
    /// The number of the next payment, from 1.
    pub next: u32,
    /// How many payments failed.
    pub failed: u32,
}

/// Why an instruction about a standing order is refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Refusal {
    /// The reference is empty, the count is zero, the offset is out of range, or the first date is more than a day ago.
    Malformed,
    /// The payer has one with this reference.
    Exists,
    /// There is no such standing order.
    Unknown,
    /// The next payment has this number, and is due at this time.
    NotDue(u32, Timestamp),
}

refusals! { Refusal, _money;
    Malformed => "standing_order_malformed", Permanent, Public,
        "a standing order needs a reference, at least one date, a first date at most a day ago, and a UTC offset within 14 hours";
    Exists => "standing_order_exists", Transient, Public, "the payer already has a standing order with this reference";
    Unknown => "no_standing_order", Transient, Public, "the payer has no such standing order, or it has ended";
    NotDue(number, at) => "standing_order_not_due", Transient, Public,
        "the next payment of the standing order is number {number}, due at {at}", at = utc(*at);
}

/// What happened to a standing order.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Event {
    /// The standing order.
    pub order: StandingOrderId,
    /// What happened.
    pub change: Change,
}

/// What happened.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Change {
    /// It was set up.
    Created,
    /// The payment with this number was made.
    Paid(u32),
    /// The payment with this number failed, and is not tried again.
    Failed(u32, Failure),
    /// It was cancelled, had its last date, or one of its accounts is closed.
    Ended,
}
