//! Payments: transfers with their order keys, splits, refunds and requirements.

use crate::account::AccountId;
use crate::asset::AssetCode;
use crate::codec::{Decode, Encode, TEXT_CHARACTERS_MAX, Text};
use crate::hash::{self, Context, Digest};
use crate::ids::TransactionId;
use crate::numbers::{Amount, Timestamp};
use crate::schema::Schema;

/// The longest remittance text, in bytes of UTF-8: 140 characters of any script (ISO 20022: Max140Text). Protocols 1 and 2
/// take 140 bytes.
pub const REMITTANCE_BYTES_MAX: usize = 4 * TEXT_CHARACTERS_MAX;
/// The longest end-to-end id and order id, in bytes of UTF-8: a UUID fits. Protocols 1 and 2 take 35 bytes.
pub const ORDER_ID_BYTES_MAX: usize = 36;

/// The longest label of a run of orders, in bytes of UTF-8.
pub const RUN_LABEL_BYTES_MAX: usize = 35;

/// The longest reason for a freeze or a refund, in bytes of UTF-8.
pub const REASON_BYTES_MAX: usize = 140;

/// The most parts of a split.
pub const SPLIT_PARTS_MAX: usize = 64;

/// A key of the business that makes a payment happen once: the label of a run and the order's id in it, unique
/// per payer for the retention set in genesis.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub struct Order {
    /// The run, such as `2026-11`.
    pub run: Text<RUN_LABEL_BYTES_MAX>,
    /// The order within the run.
    pub id: Text<ORDER_ID_BYTES_MAX>,
}

impl Order {
    /// The digest under which the ledger remembers the order of one payer.
    pub fn digest(&self) -> Digest {
        hash::hash_of(Context::Order, self)
    }
}

/// How much a transfer moves.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum TransferAmount {
    /// Exactly this much, or nothing.
    Exact(Amount),
    /// As much as is free, at most `max`; refused below `min`.
    UpTo {
        /// The least that is worth moving; at least 1.
        min: Amount,
        /// The most to move.
        max: Amount,
    },
    /// All that is free but this much, which stays.
    AllBut(Amount),
}

/// What a part of a split receives.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Share {
    /// A fixed amount.
    Exact(Amount),
    /// A part of the whole in hundredths of a per cent, rounded down; the units that rounding leaves go one
    /// each to the parts with a ratio, in their order.
    BasisPoints(u16),
    /// What the others leave; at most one part has it.
    Rest,
}

/// One part of a split.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct SplitPart {
    /// Who receives it.
    pub to: AccountId,
    /// How much.
    pub share: Share,
}

/// A fact of the state that a transaction asserts: if it does not hold, the transaction is refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Requirement {
    /// The account has at least this much free.
    BalanceAtLeast {
        /// Whose balance.
        account: AccountId,
        /// Of what.
        asset: AssetCode,
        /// The bound, inclusive.
        amount: Amount,
    },
    /// The account has at most this much free.
    BalanceAtMost {
        /// Whose balance.
        account: AccountId,
        /// Of what.
        asset: AssetCode,
        /// The bound, inclusive.
        amount: Amount,
    },
    /// The account is open and not frozen.
    AccountActive {
        /// Which account.
        account: AccountId,
    },
    /// There is exactly this much of the asset.
    SupplyIs {
        /// Which asset.
        asset: AssetCode,
        /// The supply.
        amount: Amount,
    },
    /// The block's time lies in `from <= t < until`.
    Time {
        /// Inclusive.
        from: Timestamp,
        /// Exclusive.
        until: Timestamp,
    },
}

/// A transfer's fields.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Transfer {
    /// The payer.
    pub from: AccountId,
    /// The payee.
    pub to: AccountId,
    /// What is paid.
    pub asset: AssetCode,
    /// How much.
    pub amount: TransferAmount,
    /// Makes the payment happen once in the retention, whoever repeats it.
    pub order: Option<Order>,
    /// The payer's reference, carried to the payee unchanged.
    pub end_to_end_id: Option<Text<ORDER_ID_BYTES_MAX>>,
    /// A text for the payee.
    pub remittance: Option<Text<REMITTANCE_BYTES_MAX>>,
    /// Until when the payee may refund it by `Refund`; no record is kept without it.
    pub refundable_until: Option<Timestamp>,
}

/// Why a payment failed in a transaction that was applied all the same: a line of a payout, or a date of a standing order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
#[parties(by_hand)]
pub enum Failure {
    /// This account does not exist.
    NoAccount(AccountId),
    /// This account is closed.
    Closed(AccountId),
    /// This account, or its holding of the asset, is frozen.
    Frozen(AccountId),
    /// The payer has insufficient funds.
    InsufficientFunds,
    /// This transaction paid the order.
    OrderRepeated(TransactionId),
    /// The all-or-nothing payout of this transaction may still pay the order.
    OrderPending(TransactionId),
    /// Another rule forbids it, such as a pause, an allow-list, an expiry, a suspended consent or a voucher's transfer limit.
    NotAllowed,
    /// This transaction paid the line's identity.
    IdentityPaid(TransactionId),
    /// The mandate of a direct debit does not allow it.
    Mandate(super::mandate::Refusal),
}

impl Failure {
    /// The stable code, which is that of the like refusal of a transfer where there is one.
    pub const fn code(&self) -> &'static str {
        match self {
            Self::NoAccount(_) => "no_account",
            Self::Closed(_) => "account_closed",
            Self::Frozen(_) => "account_frozen",
            Self::InsufficientFunds => "short",
            Self::OrderRepeated(_) => "order_repeated",
            Self::OrderPending(_) => "order_pending",
            Self::NotAllowed => "payment_not_allowed",
            Self::IdentityPaid(_) => "identity_paid",
            Self::Mandate(refusal) => refusal.code(),
        }
    }
}
