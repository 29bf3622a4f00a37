//! Returns and recalls: a payee gives any payment back, and a payer asks for that.
//!
//! The state keeps nothing about most payments, so the instruction restates the payment. Nodes compare that with their history
//! before they accept it; the ledger bounds the sum of the returns.

use super::Described;
use super::declared::{Declared, PaymentKind, Purpose, Visibility, given, optional};
use super::payment::{ORDER_ID_BYTES_MAX, REASON_BYTES_MAX};
use crate::account::AccountId;
use crate::asset::AssetCode;
use crate::codec::{Decode, Encode, Text, Version};
use crate::families::refusal::refusals;
use crate::hash::{self, Context, Digest};
use crate::ids::PaymentId;
use crate::numbers::{Amount, Timestamp};
use crate::schema::Schema;
use crate::time_text::utc;

/// The length of an ISO 20022 reason code, such as `AC04`.
pub const REASON_CODE_BYTES_MAX: usize = 4;

/// A payment that was made.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Original {
    /// The instruction that made it.
    pub id: PaymentId,
    /// Who paid.
    pub payer: AccountId,
    /// Who was paid.
    pub payee: AccountId,
    /// In what.
    pub asset: AssetCode,
    /// How much.
    pub amount: Amount,
    /// The time of its block.
    pub time: Timestamp,
    /// Its end-to-end id.
    pub end_to_end_id: Option<Text<ORDER_ID_BYTES_MAX>>,
}

impl Original {
    /// The state key of its returns.
    pub fn key(&self) -> Key {
        Key::of(self.id, self.payer, self.payee, self.asset)
    }
}

/// An instruction.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Instruction {
    /// The payment.
    pub original: Original,
    /// What to do.
    pub action: Action,
    /// Why, as an ISO 20022 code; empty for none.
    pub code: Text<REASON_CODE_BYTES_MAX>,
    /// Why, in words; empty for none.
    pub reason: Text<REASON_BYTES_MAX>,
}

/// What to do with a payment.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Action {
    /// The payee gives back some or all of it.
    Return {
        /// How much.
        amount: Amount,
        /// The refunds and returns of a payment are numbered together from 1, so that a repeat is recognised.
        sequence: u32,
    },
    /// The payer asks the payee to return it. Nothing moves.
    Recall,
    /// The same as `Return`, for one of several payments that an instruction made between the same accounts in the same asset.
    ReturnPart {
        /// The payment's index among those of its instruction, from 0.
        part: u16,
        /// How much.
        amount: Amount,
        /// The returns of a payment are numbered from 1, so that a repeat is recognised.
        sequence: u32,
    },
}

impl Described for Instruction {
    fn since(&self) -> u32 {
        if let Action::ReturnPart { .. } = self.action { 4 } else { 3 }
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
        let part = match self.action {
            Action::Return { .. } => None,
            Action::ReturnPart { part, .. } => Some(part),
            Action::Recall => return None,
        };
        Some(Purpose {
            end_to_end_id: optional(&self.original.end_to_end_id),
            remittance: given(&self.reason),
            original: Some((self.original.id, part)),
            reason_code: Some(self.code.as_str()).filter(|code| !code.is_empty()),
            ..Purpose::of(PaymentKind::Return)
        })
    }
}

/// The state key of a payment's returns. One instruction can make several payments, so it covers the parties and the asset.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub struct Key(pub Digest);

impl Key {
    /// That of a payment.
    pub fn of(id: PaymentId, payer: AccountId, payee: AccountId, asset: AssetCode) -> Self {
        Self(hash::hash_of(Context::Name, &("return", id, payer, payee, asset)))
    }

    /// That of a payment whose returns name its part.
    pub fn of_part(original: &Original, part: u16) -> Self {
        Self(hash::hash_of(Context::Name, &("return of a part", original.key(), part)))
    }
}

/// What was given back of a payment, by returns and refunds.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub struct State {
    /// The format.
    pub version: Version<1>,
    /// The payment's amount.
    pub amount: Amount,
    /// How much was given back.
    pub returned: Amount,
    /// The number of the last return.
    pub sequence: u32,
    /// Until when this is kept (exclusive): for at least as long as the payment can be returned.
    pub until: Timestamp,
}

/// Why a return or a recall is refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Refusal {
    /// The payment could be returned until this time.
    TooLate(Timestamp),
    /// The ledger knows the payment with other details, or its time lies ahead.
    Differs,
    /// All of it was given back.
    Returned,
    /// The next return has this number.
    Sequence(u32),
    /// Only this much is left to return.
    Exceeds(AssetCode, Amount),
    /// The return with this number was made.
    Repeated(u32),
}

refusals! { Refusal, money;
    TooLate(until) => "return_too_late", Permanent, Public, "the payment could be returned until {until}", until = utc(*until);
    Differs => "return_original_differs", Transient, Public, "the payment is not as the instruction describes it";
    Returned => "already_returned", Permanent, Public, "the payment was already returned in full";
    Sequence(next) => "return_sequence", Transient, Public,
        "a return is missing before this one: the next return of the payment is number {next}";
    Repeated(number) => "return_repeated", Permanent, Public, "return {number} of this payment was already made";
    Exceeds(asset, left) => "return_exceeds_payment", Permanent, Public,
        "the return exceeds the {left} that is left of the payment", left = money.of(*left, *asset);
}

/// A payment was returned or recalled.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Event {
    /// The payment.
    pub payment: PaymentId,
    /// Who paid.
    pub payer: AccountId,
    /// Who was paid.
    pub payee: AccountId,
    /// What was done.
    pub action: Action,
}
