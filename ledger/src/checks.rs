//! What the invariants and the audits work with and what they find. Families and the drivers both use it.

use crate::state::Touched;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::instruction::PaymentId;
use syndic_types::numbers::{Amount, Height, Timestamp};
use syndic_types::receipt::{Place, Posting};
use syndic_types::state::StateKey;

/// What a transaction did, for the check.
pub(crate) struct TransactionChange<'a> {
    pub(crate) now: Timestamp,
    /// For how long what is over is remembered, in milliseconds.
    pub(crate) order_retention: u64,
    /// Every key that it wrote, once.
    pub(crate) touched: &'a [Touched<'a>],
    /// The postings of its receipt.
    pub(crate) postings: &'a [Posting],
}

/// Whether an invariant holds.
pub(crate) type Rule = fn(&TransactionChange<'_>) -> bool;

/// A rule that a state breaks.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum Violation {
    /// A supply is not what the holdings sum to.
    #[error("{asset}: the supply is {supply} minor units, but the balances add up to {held}")]
    SupplyDiffers {
        /// Which asset.
        asset: AssetCode,
        /// The supply.
        supply: Amount,
        /// The sum.
        held: u128,
    },
    /// A supply is above its bound.
    #[error("{asset}: the supply is {supply} minor units, above its limit of {max}")]
    SupplyAboveBound {
        /// Which asset.
        asset: AssetCode,
        /// The supply.
        supply: Amount,
        /// The bound.
        max: Amount,
    },
    /// A holding of an asset that does not exist.
    #[error("a balance refers to {0}, which does not exist")]
    UnknownAsset(AssetCode),
    /// A holding of an account that does not exist.
    #[error("a balance refers to {0}, which does not exist")]
    UnknownAccount(AccountId),
    /// A holding of nothing that is not frozen is stored.
    #[error("{account} has an empty {asset} balance in the state")]
    EmptyHolding {
        /// Whose.
        account: AccountId,
        /// Of what.
        asset: AssetCode,
    },
    /// An account's count of holdings is wrong.
    #[error("{account} records {recorded} balances, but has {found}")]
    HoldingsMiscounted {
        /// Which account.
        account: AccountId,
        /// What it counts.
        recorded: u64,
        /// What there is.
        found: u64,
    },
    /// A closed account holds something.
    #[error("{0} is closed but has a balance")]
    ClosedAccountHolds(AccountId),
    /// More was refunded than paid.
    #[error("{refunded} of {amount} minor units were refunded of the payment by instruction {} of transaction {}", .payment.instruction, .payment.transaction)]
    RefundedTooMuch {
        /// Which payment.
        payment: PaymentId,
        /// How much was paid.
        amount: Amount,
        /// How much was given back.
        refunded: Amount,
    },
    /// What a holding has reserved is not what is left of its holder's gifts and offers.
    #[error("the reserved {asset} of {account} does not match its open holds, gifts, offers, auctions and vouchers")]
    ReservedDiffers {
        /// Whose.
        account: AccountId,
        /// Of what.
        asset: AssetCode,
    },
    /// There are codes or redemptions of an asset that is no voucher.
    #[error("{0} was presented or redeemed as a voucher, but has no voucher terms")]
    NoTerms(AssetCode),
    /// A fund has paid more for vouchers than their terms say.
    #[error("{paid} minor units were paid for {asset}, the budget is {budget}")]
    BudgetExceeded {
        /// Which vouchers.
        asset: AssetCode,
        /// The most that is paid for them in all.
        budget: Amount,
        /// What was paid.
        paid: Amount,
    },
    /// The terms count fewer redemptions, or less paid for them, than their codes say.
    #[error("the redemption totals of {0} are lower than its recorded redemptions")]
    RedemptionsMissing(AssetCode),
    /// An account has redeemed more vouchers than their terms say.
    #[error("{account} has redeemed {redeemed} {asset}, {most} are allowed")]
    RedeemedTooOften {
        /// Whose.
        account: AccountId,
        /// Which vouchers.
        asset: AssetCode,
        /// How many it redeemed.
        redeemed: u32,
        /// How many the terms allow.
        most: u32,
    },
    /// What is noted of an account's vouchers is not what it has, shows and redeemed.
    #[error("the {asset} voucher counters of {account} do not match its balance and redemptions")]
    VouchersMiscounted {
        /// Whose.
        account: AccountId,
        /// Which vouchers.
        asset: AssetCode,
    },
    /// A sale counts less than its vouchers were worth, or a group twice.
    #[error("a sale of {0} records less than its vouchers were worth, or has two vouchers of one group")]
    SaleMiscounted(AccountId),
    /// A request was paid more often than it says.
    #[error("{paid} payments of the request by instruction {} of transaction {}, which allows {times}", .request.instruction, .request.transaction)]
    RequestPaidTooOften {
        /// Which request.
        request: PaymentId,
        /// How often it can be paid.
        times: u32,
        /// How often it was.
        paid: u32,
    },
    /// An entry of an added family breaks a rule of that family.
    #[error("{0}")]
    Family(String),
    /// A key holds a value of another kind.
    #[error("a key holds a value of another kind: {0:?}")]
    WrongKind(StateKey),
}

/// A rule that the history breaks.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum HistoryViolation {
    /// A receipt takes more of an asset than it gives, or less.
    #[error("receipt {position} of block {height}: credits and debits of {asset} differ")]
    Unbalanced {
        /// The block.
        height: Height,
        /// The receipt's place.
        position: u32,
        /// Of what.
        asset: AssetCode,
    },
    /// A posting does not end at what the postings before it give.
    #[error("receipt {position} of block {height} leaves {place} with {after} minor units of {asset}, but the earlier receipts add up to {replayed}", place = place_text(.place))]
    Discontinuous {
        /// The block.
        height: Height,
        /// The receipt's place.
        position: u32,
        /// Where.
        place: Place,
        /// Of what.
        asset: AssetCode,
        /// As the receipt says, in minor units.
        after: Amount,
        /// As the postings give, in minor units.
        replayed: i128,
    },
    /// A holding is not what all postings give.
    #[error("{account} holds {held} minor units of {asset}, but the receipts add up to {replayed}")]
    HoldingDiffers {
        /// Whose.
        account: AccountId,
        /// Of what.
        asset: AssetCode,
        /// As the state says.
        held: u128,
        /// As the postings give.
        replayed: i128,
    },
    /// A supply is not what was minted less what was burned.
    #[error("{asset}: the supply is {supply} minor units, but the receipts add up to {replayed}")]
    SupplyDiffers {
        /// Which asset.
        asset: AssetCode,
        /// As the state says.
        supply: Amount,
        /// As the postings give.
        replayed: i128,
    },
    /// A request does not match the transaction history.
    #[error("the request by instruction {} of transaction {} does not match the transaction history", .0.instruction, .0.transaction)]
    RequestDiffers(PaymentId),
    /// The terms of a voucher, or how many were redeemed, are not what the transactions say.
    #[error("the terms or the redemption count of {0} do not match the transaction history")]
    VouchersDiffer(AssetCode),
    /// An entry of an added family is not what the transactions made it.
    #[error("{0} does not match the transaction history")]
    EntryDiffers(String),
}

fn place_text(place: &Place) -> String {
    match place {
        Place::Account(account) => account.to_string(),
        Place::Issue => "the issuer".to_owned(),
    }
}
