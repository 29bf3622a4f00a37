//! Entitlements under a distribution: the limits that its payer signed, and what holders can still claim.
//!
//! A coupon that its holder can't receive, and the principal of units that are reserved or frozen at their redemption, stay
//! reserved in the payer's account. The principal goes to whoever has the units when they are free.

use super::Described;
use super::declared::{Declared, PaymentKind, Purpose, Visibility};
use crate::account::AccountId;
use crate::asset::AssetCode;
use crate::codec::{Decode, Encode, Version};
use crate::families::refusal::refusals;
use crate::hash::{self, Context, Digest};
use crate::numbers::Amount;
use crate::schema::Schema;

/// Names a claim.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub struct ClaimId {
    /// The security.
    pub asset: AssetCode,
    /// Its holder.
    pub account: AccountId,
    /// The account that owes the payment.
    pub payer: AccountId,
    /// The currency.
    pub currency: AssetCode,
}

impl ClaimId {
    /// Its state key.
    pub fn key(&self) -> Key {
        Key::Claim(self.account, hash::hash_of(Context::Name, &("claim", self)))
    }
}

/// An instruction.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Instruction {
    /// Pays a holder its unpaid coupons, and the principal of its available units, which are burned. Nodes send it when it can
    /// be paid. The holder signs only to have it paid `to` another account.
    Claim { claim: ClaimId, to: Option<AccountId> },
}

impl Described for Instruction {
    fn since(&self) -> u32 {
        4
    }

    fn steps(&self) -> usize {
        4
    }
}

impl<'a> Declared<'a> for &'a Instruction {
    fn visibility(self) -> Visibility {
        Visibility::AllParties
    }

    fn purpose(self) -> Option<Purpose<'a>> {
        let Instruction::Claim { claim, .. } = self;
        let remittance = Some(format!("distribution of {}", claim.asset).into());
        Some(Purpose { remittance, ..Purpose::of(PaymentKind::Distribution) })
    }
}

/// A state key.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub enum Key {
    /// The limits of a security's distribution.
    Limits(AssetCode),
    /// How long after each record date a security's distribution is paid.
    Delay(AssetCode),
    /// The principal of a redeemed security's units that are not burned yet.
    Principal(AssetCode),
    /// A claim, by its holder and the hash of its id.
    Claim(AccountId, Digest),
}

/// The most that the payer of a distribution pays.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Limits {
    /// The format.
    pub version: Version<1>,
    /// On each date but the last.
    pub per_date: Amount,
    /// On the last date, with the principal.
    pub last_date: Amount,
}

/// The principal that waits for the units of a redeemed security.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Principal {
    /// The format.
    pub version: Version<1>,
    /// The account that pays.
    pub payer: AccountId,
    /// The currency.
    pub currency: AssetCode,
    /// What is reserved, including the last coupon.
    pub reserved: Amount,
    /// The units that share it equally.
    pub units: Amount,
}

/// What a holder can claim. It is kept while it has coupons, or while the holder has units whose principal waits.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Claim {
    /// The format.
    pub version: Version<1>,
    /// Its name.
    pub id: ClaimId,
    /// The unpaid coupons and dividends, which are reserved in the payer's account.
    pub coupons: Amount,
}

/// A state entry.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub enum State {
    /// Of [`Key::Limits`].
    Limits(Limits),
    /// Of [`Key::Delay`], in milliseconds.
    Delay(u64),
    /// Of [`Key::Principal`].
    Principal(Principal),
    /// Of [`Key::Claim`].
    Claim(Claim),
}

/// Why a claim is refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Refusal {
    /// There is no such claim.
    Unknown,
    /// The holder's units are reserved or frozen.
    UnitsNotFree,
    /// The principal of these units can still be claimed, or is about to be paid.
    PrincipalDue(AssetCode),
}

refusals! { Refusal, _money;
    Unknown => "no_claim", Transient, Public, "the account has no such unpaid coupon or principal";
    UnitsNotFree => "claim_units_not_free", Transient, Public,
        "the units are reserved or frozen; their principal is paid to whoever has them when they are free";
    PrincipalDue(asset) => "principal_due", Transient, Public,
        "the principal of {asset} is due, so its units are burned only when it is paid";
}

/// There are none.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Event {}
