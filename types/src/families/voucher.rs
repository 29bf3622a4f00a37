//! Vouchers: an asset whose units are worth something to merchants. Who issued them pays the merchant when one is redeemed.

use crate::account::AccountId;
use crate::asset::AssetCode;
use crate::codec::{Decode, Encode, List, Text, Version};
use crate::hash::{self, Context, Digest};
use crate::numbers::{Amount, Timestamp};
use crate::schema::Schema;
use crate::signature::PublicKey;

/// The most accounts at which the vouchers of one kind are redeemed.
pub const REDEEMERS_MAX: usize = 64;
/// How long a voucher can be shown to a cashier, in milliseconds: a quarter of an hour.
pub const SHOWN_MILLISECONDS_MAX: u64 = 15 * 60 * 1000;
/// The longest number of a sale, in bytes of UTF-8.
pub const SALE_BYTES_MAX: usize = 35;
/// How long the vouchers of one sale can be accepted after the first, in milliseconds: a day.
pub const SALE_MILLISECONDS: u64 = 24 * 60 * 60 * 1000;
/// The longest name of a group of vouchers, in bytes of UTF-8.
pub const GROUP_BYTES_MAX: usize = 16;
/// The most groups whose vouchers are accepted for one sale.
pub const SALE_GROUPS_MAX: usize = 16;
/// The most often that a voucher can be passed on, where that is limited.
pub const PASSES_MAX: usize = 8;

/// What a voucher is worth.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Worth {
    /// So much, at most what is bought for.
    Face(Amount),
    /// A part of what is bought for, rounded down, up to a bound.
    Share {
        /// In hundredths of a per cent.
        basis_points: u16,
        /// At most so much.
        most: Amount,
    },
    /// As much as is on it: a unit is worth a unit of the currency, and what a purchase leaves stays with the holder.
    Balance,
}

/// What holds for all units of a voucher's asset, for ever.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct VoucherTerms {
    /// What merchants are paid in.
    pub currency: AssetCode,
    /// How much for one voucher.
    pub worth: Worth,
    /// What has to be bought for at least.
    pub spend_min: Amount,
    /// From when it can be redeemed.
    pub from: Timestamp,
    /// Until when (exclusive).
    pub until: Timestamp,
    /// The accounts of the merchants who redeem it, in ascending order.
    pub redeemers: List<AccountId, REDEEMERS_MAX>,
    /// The account that pays them; its keys sign the terms.
    pub fund: AccountId,
    /// For how long a redemption can be reversed when goods are returned, in milliseconds.
    pub reversible: u64,
    /// How often one can be passed on from holder to holder; as often as anybody wants if there is none. What the fund hands
    /// out, or gets back, does not count.
    pub passes: Option<u8>,
    /// How often an account can redeem one; as often as it has one if there is none.
    pub per_holder: Option<u32>,
    /// Of the vouchers of one group, whatever their kind, a sale takes one; empty for no group.
    pub group: Text<GROUP_BYTES_MAX>,
    /// The most that the fund pays for them in all.
    pub budget: Option<Amount>,
}

impl VoucherTerms {
    /// The smallest purchase for which a voucher is worth something.
    pub fn smallest_purchase(&self) -> Amount {
        let least = match self.worth {
            Worth::Share { basis_points, .. } => 10_000_u64.div_ceil(basis_points.max(1).into()),
            Worth::Face(_) | Worth::Balance => 1,
        };
        self.spend_min.max(Amount::new(least))
    }

    /// What so many units are worth for a purchase, or for what is left of it: one unit, unless it has a balance.
    pub fn worth_of(&self, units: Amount, spend: Amount) -> Amount {
        match self.worth {
            Worth::Balance => units.min(spend),
            Worth::Face(face) => face.min(spend),
            Worth::Share { basis_points, most } => {
                // A 64-bit amount times 16 bits fits into 128.
                let part = u128::from(spend.get()).saturating_mul(u128::from(basis_points)).checked_div(10_000);
                Amount::new(part.and_then(|part| u64::try_from(part).ok()).unwrap_or(u64::MAX)).min(most).min(spend)
            }
        }
    }
}

/// The terms as the ledger keeps them.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct VoucherTermsState {
    /// The format.
    pub version: Version<1>,
    /// The terms.
    pub terms: VoucherTerms,
    /// How many redemptions there were, without those that were reversed.
    pub redeemed: u64,
    /// What the fund has paid for them, less what came back.
    pub paid: Amount,
}

impl VoucherTermsState {
    /// Whether the rest of the budget can pay so many units. A voucher for a share of the purchase has no value of its own, and
    /// counts with that for the smallest purchase.
    pub fn budget_covers(&self, units: Amount) -> bool {
        let each = match self.terms.worth {
            Worth::Face(face) => face.get(),
            Worth::Share { .. } => self.terms.worth_of(Amount::new(1), self.terms.smallest_purchase()).get(),
            Worth::Balance => 1,
        };
        let left = self.terms.budget.map(|budget| budget.saturating_sub(self.paid.get()));
        left.is_none_or(|left| each.checked_mul(units.get()).is_some_and(|value| value <= left.get()))
    }
}

/// What an account did with vouchers of a kind.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct VoucherHolderState {
    /// The format.
    pub version: Version<1>,
    /// How many of those that it has were passed on once, twice, and so on; all others never.
    pub passed: List<Amount, PASSES_MAX>,
    /// How often it redeemed one, less what was reversed.
    pub redeemed: u32,
    /// How many it shows to cashiers; only counted where the terms limit how often one is passed on.
    pub shown: Amount,
}

/// The vouchers that a merchant accepted for one sale.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct SaleState {
    /// The format.
    pub version: Version<1>,
    /// Until when others can be accepted for it (exclusive); then the number may serve another sale.
    pub until: Timestamp,
    /// What they are worth.
    pub currency: AssetCode,
    /// How much that was together.
    pub paid: Amount,
    /// Their groups.
    pub groups: List<Text<GROUP_BYTES_MAX>, SALE_GROUPS_MAX>,
}

/// The digest under which the ledger remembers a merchant's number of a sale.
pub fn sale_digest(sale: &Text<SALE_BYTES_MAX>) -> Digest {
    hash::hash_of(Context::Sale, sale)
}

/// A redemption.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Redemption {
    /// Into which merchant's account.
    pub by: AccountId,
    /// When.
    pub at: Timestamp,
    /// What was bought for.
    pub spend: Amount,
    /// What the merchant was paid.
    pub paid: Amount,
    /// How many units that took.
    pub units: Amount,
    /// The merchant's number of the sale; empty for none.
    pub sale: Text<SALE_BYTES_MAX>,
}

/// What became of a voucher that was shown.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Shown {
    /// It can be accepted; the holder's holding keeps it reserved.
    Open,
    /// It was redeemed.
    Redeemed(Redemption),
    /// The redemption was reversed: the holder has it again.
    Reversed(Redemption),
    /// It was taken back, or nobody accepted it in time.
    Withdrawn,
}

/// A voucher that its holder shows to a cashier.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct ShownState {
    /// The format.
    pub version: Version<1>,
    /// Of which kind.
    pub asset: AssetCode,
    /// How many units of it.
    pub amount: Amount,
    /// Whose.
    pub from: AccountId,
    /// Until when it can be accepted (exclusive).
    pub until: Timestamp,
    /// What became of it.
    pub shown: Shown,
}

/// The public half of the key in the code that a cashier scans: it names what is shown.
pub type ShownCode = PublicKey;
