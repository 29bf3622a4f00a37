//! Distributions: dividends, coupons and the redemption of a security, paid to all who hold it at a record date.

use super::Described;
use super::declared::{Declared, PaymentKind, Purpose, Visibility, given};
use super::payment::{Failure, ORDER_ID_BYTES_MAX};
use crate::account::AccountId;
use crate::asset::AssetCode;
use crate::calendar::{Period, Series};
use crate::codec::{Decode, Encode, Text, Version};
use crate::families::refusal::refusals;
use crate::numbers::{Amount, Timestamp};
use crate::schema::Schema;
use crate::time_text::utc;

/// The pages of the register that one instruction pays.
pub const STEP_PAGES: u32 = 16;

/// What is paid, and when.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Terms {
    /// The account that pays. Its own units earn nothing.
    pub payer: AccountId,
    /// The currency.
    pub currency: AssetCode,
    /// What is paid on each date: for each whole unit of the security, or in all.
    pub amount: Amount,
    /// Whether `amount` is the total.
    pub is_total: bool,
    /// The first record date. One in the past means now.
    pub first: Timestamp,
    /// How far apart the dates are.
    pub period: Period,
    /// The number of dates.
    pub count: u16,
    /// What is also paid for each whole unit on the last date, when the units are burned.
    pub principal: Option<Amount>,
    /// The end-to-end id of the payments.
    pub reference: Text<ORDER_ID_BYTES_MAX>,
}

impl Terms {
    /// The record date with a number, from 1.
    pub fn date(&self, number: u16) -> Timestamp {
        Series { anchor: self.first, period: self.period, utc_offset: 0 }.start(u64::from(number.saturating_sub(1)))
    }
}

/// An instruction.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Instruction {
    /// Announces a distribution, and reserves what its first date needs. The issuer and the payer sign.
    Announce { asset: AssetCode, terms: Terms },
    /// The issuer or, from protocol 4 on, the payer cancels the dates whose payment has not begun.
    Cancel { asset: AssetCode },
    /// Pays the next holders. No party signs: nodes send it. It repeats the reference for the holders' statements.
    Pay { asset: AssetCode, reference: Text<ORDER_ID_BYTES_MAX> },
    /// The payer sets the most that it pays on each date, and on the last. Without this, the limits are what the supply at the
    /// announcement needs. It is refused if the next date needs more.
    Limit { asset: AssetCode, per_date: Amount, last_date: Amount },
    /// Has each date paid `delay` milliseconds after its record date. It directly follows the announcement.
    Defer { asset: AssetCode, delay: u64 },
}

impl Described for Instruction {
    fn since(&self) -> u32 {
        if let Self::Limit { .. } | Self::Defer { .. } = self { 4 } else { 3 }
    }

    fn steps(&self) -> usize {
        match self {
            Self::Announce { .. } | Self::Cancel { .. } | Self::Limit { .. } | Self::Defer { .. } => 2,
            Self::Pay { .. } => 1024,
        }
    }
}

impl<'a> Declared<'a> for &'a Instruction {
    fn visibility(self) -> Visibility {
        Visibility::Bilateral
    }

    fn purpose(self) -> Option<Purpose<'a>> {
        match self {
            Instruction::Pay { asset, reference } => Some(Purpose {
                end_to_end_id: given(reference),
                remittance: Some(format!("distribution of {asset}").into()),
                ..Purpose::of(PaymentKind::Distribution)
            }),
            Instruction::Announce { .. }
            | Instruction::Cancel { .. }
            | Instruction::Limit { .. }
            | Instruction::Defer { .. } => None,
        }
    }
}

/// A security has one distribution at a time.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub struct Key(pub AssetCode);

/// How far the payment of one date has come.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Progress {
    /// So many minor units of the currency are paid for `per` minor units of the security.
    pub pays: u64,
    /// See `pays`.
    pub per: u64,
    /// The next page of the register.
    pub page: u32,
    /// The units of the holders so far.
    pub units: Amount,
    /// What they were paid.
    pub paid: Amount,
    /// What could not be paid to them.
    pub unpaid: Amount,
    /// How many were paid.
    pub holders: u32,
}

/// A distribution. It is deleted after its last date.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct State {
    /// The format.
    pub version: Version<1>,
    /// Its terms.
    pub terms: Terms,
    /// The number of the next date, from 1.
    pub number: u16,
    /// When the next payments are due.
    pub due: Timestamp,
    /// What is reserved in the payer's account.
    pub reserved: Amount,
    /// Whether the payer could not pay at the record date. Nodes keep trying.
    pub is_unfunded: bool,
    /// Set while holders are being paid.
    pub progress: Option<Progress>,
}

/// Why an instruction is refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Refusal {
    /// The terms can't work.
    Malformed,
    /// This asset is no security.
    NoSecurity(AssetCode),
    /// The security has a distribution already.
    Exists,
    /// It has none.
    Unknown,
    /// Nothing is due before this time.
    NotDue(Timestamp),
    /// Holders are being paid.
    InProgress,
    /// Another instruction follows in the transaction.
    NotLast,
    /// The security's policy allows no such redemption.
    NotRedeemable(AssetCode),
    /// The next date needs this much, which is more than the payer has signed for.
    OverLimit(AssetCode, Amount),
    /// The delay does not follow the announcement, or reaches the next record date.
    BadDelay,
}

refusals! { Refusal, money;
    Malformed => "distribution_malformed", Permanent, Public,
        "a distribution needs a currency, at least one date, and an amount or a principal that fits 64 bits in all; a total cannot go with a principal";
    NoSecurity(asset) => "no_security", Permanent, Public, "{asset} is not a security";
    Exists => "distribution_exists", Transient, Public, "the security already has a distribution that has not ended";
    Unknown => "no_distribution", Transient, Public, "the security has no such distribution";
    NotDue(due) => "distribution_not_due", Transient, Public, "the next record date is {due}", due = utc(*due);
    InProgress => "distribution_in_progress", Transient, Public, "holders are being paid, so the distribution cannot be cancelled now";
    NotLast => "distribution_not_last", Permanent, Public, "the payment of a distribution must be the last instruction of its transaction";
    NotRedeemable(asset) => "security_not_redeemable", Permanent, Public,
        "the rules of {asset} allow no redemption in this currency, at this price and on this date";
    OverLimit(currency, needed) => "distribution_over_limit", Transient, Public,
        "the next date needs {needed}, which is more than the payer has signed for", needed = money.of(*needed, *currency);
    BadDelay => "distribution_delay_malformed", Permanent, Public,
        "a payment date must directly follow the announcement, and lie before the next record date";
}

/// An event.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Event {
    /// A distribution was announced.
    Announced { asset: AssetCode, payer: AccountId, record_date: Timestamp },
    /// The payer could not pay at the record date.
    Unfunded { asset: AssetCode, payer: AccountId, record_date: Timestamp },
    /// A holder could not be paid. From protocol 4 on, the amount stays reserved until it is claimed.
    Unpaid {
        asset: AssetCode,
        payer: AccountId,
        account: AccountId,
        currency: AssetCode,
        amount: Amount,
        failure: Failure,
    },
    /// All holders of a date were paid.
    Paid {
        asset: AssetCode,
        payer: AccountId,
        record_date: Timestamp,
        currency: AssetCode,
        amount: Amount,
        unpaid: Amount,
        holders: u32,
    },
    /// The remaining dates were cancelled.
    Cancelled { asset: AssetCode, payer: AccountId },
}
