//! Asset policies: who may hold an asset, what its issuer may do to holders, and when points expire.
//!
//! A policy is declared in the transaction that creates its asset. A power can be given up later, but never gained.

use super::Described;
use super::declared::{Declared, PaymentKind, Purpose, Visibility};
use super::payment::REASON_BYTES_MAX;
use crate::account::AccountId;
use crate::asset::AssetCode;
use crate::calendar::{Period, Series};
use crate::codec::{Bytes, Decode, Encode, List, Text, Version};
use crate::families::refusal::refusals;
use crate::institution::InstitutionCode;
use crate::numbers::{Amount, Timestamp};
use crate::schema::Schema;

/// The most periods for which points are valid.
pub const PERIODS_MAX: u8 = 36;
/// The most lots of a holder: one for each period and the present one, and one that has expired.
pub const LOTS_MAX: usize = PERIODS_MAX as usize + 2;
/// The holders on one page of a security's register.
pub const PAGE_HOLDERS: usize = 64;

/// The most attesters that an issuer can trust.
pub const ATTESTERS_MAX: usize = 64;
/// The longest encoded state key of a reservation, in bytes.
pub const ENTRY_BYTES_MAX: usize = 128;

/// When points expire.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Validity {
    /// The calendar period.
    pub period: Period,
    /// For how many whole periods after the one in which they were minted.
    pub periods: u8,
    /// The offset from UTC at which periods are counted, in minutes.
    pub utc_offset: i16,
}

impl Validity {
    /// When points expire that are minted at a time.
    pub fn expiry_of(&self, minted: Timestamp) -> Timestamp {
        let series = Series::of_calendar(self.period, self.utc_offset);
        series.start(series.index_at(minted).saturating_add(u64::from(self.periods)).saturating_add(1))
    }
}

/// The issuer's right to redeem a security.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Redemption {
    /// The currency in which it must pay.
    pub currency: AssetCode,
    /// The least that it pays for each whole unit.
    pub price: Amount,
    /// The earliest record date.
    pub from: Timestamp,
}

/// The rules of an asset.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Terms {
    /// Whether it is a security: the ledger keeps a register of its holders, and can pay all of them.
    pub is_security: bool,
    /// Whether only accounts that the issuer has allowed can receive it.
    pub has_allow_list: bool,
    /// Whether the issuer can stop all transfers.
    pub can_pause: bool,
    /// Whether the issuer can take units from a holder.
    pub can_claw_back: bool,
    /// The level of customer check that an account needs to receive it; 0 for none.
    pub kyc_level: u8,
    /// For points that expire.
    pub validity: Option<Validity>,
    /// For a security that its issuer can redeem.
    pub redemption: Option<Redemption>,
}

/// A power of the issuer.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Power {
    /// [`Terms::has_allow_list`].
    AllowList,
    /// [`Terms::can_pause`].
    Pause,
    /// [`Terms::can_claw_back`].
    ClawBack,
}

impl std::fmt::Display for Power {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.write_str(match self {
            Self::AllowList => "allow-list",
            Self::Pause => "pause",
            Self::ClawBack => "claw-back",
        })
    }
}

/// An instruction. The issuer's operator keys sign, except where noted.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Instruction {
    /// Sets the rules of the asset that the instruction before it creates.
    Declare { asset: AssetCode, terms: Terms },
    /// Adds an account to the allow-list, or removes it.
    Allow { asset: AssetCode, account: AccountId, is_allowed: bool },
    /// Stops all transfers, or lets them go on.
    Pause { asset: AssetCode, is_paused: bool },
    /// Moves available units without their holder's signature.
    ClawBack { asset: AssetCode, from: AccountId, to: AccountId, amount: Amount, reason: Text<REASON_BYTES_MAX> },
    /// Gives up a power for good.
    Renounce { asset: AssetCode, power: Power },
    /// Burns a holder's expired points. No party signs: nodes send it.
    Expire { asset: AssetCode, account: AccountId },
    /// Ends a reservation of an account's units, so that a claw-back later in the transaction reaches them. `entry` is the
    /// encoded state key of the hold, offer, agreement or other entry that reserves them.
    EndReservation { asset: AssetCode, account: AccountId, entry: Bytes<ENTRY_BYTES_MAX> },
    /// Burns an account's available units, even frozen ones, so that the account can be closed later in the transaction. The
    /// account's keys sign.
    Abandon { asset: AssetCode, account: AccountId },
    /// Sets the institutions whose customer checks count for the asset. The first list must be set together with the policy,
    /// unless the asset has an allow-list.
    Trust { asset: AssetCode, attesters: List<InstitutionCode, ATTESTERS_MAX> },
}

impl Described for Instruction {
    fn since(&self) -> u32 {
        if let Self::EndReservation { .. } | Self::Abandon { .. } | Self::Trust { .. } = self { 4 } else { 3 }
    }

    fn steps(&self) -> usize {
        // Ending an agreement or a contract releases all that it reserves.
        if let Self::EndReservation { .. } = self { 128 } else { 2 }
    }
}

impl<'a> Declared<'a> for &'a Instruction {
    fn visibility(self) -> Visibility {
        Visibility::Bilateral
    }

    fn purpose(self) -> Option<Purpose<'a>> {
        let (kind, remittance) = match self {
            Instruction::ClawBack { reason, .. } => (PaymentKind::ClawBack, format!("claw-back: {reason}").into()),
            Instruction::Expire { .. } => (PaymentKind::Burn, "expired".into()),
            Instruction::Abandon { .. } => (PaymentKind::Burn, "abandoned".into()),
            Instruction::Declare { .. }
            | Instruction::Allow { .. }
            | Instruction::Pause { .. }
            | Instruction::Renounce { .. }
            | Instruction::EndReservation { .. }
            | Instruction::Trust { .. } => return None,
        };
        Some(Purpose { remittance: Some(remittance), ..Purpose::of(kind) })
    }
}

/// A state key.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub enum Key {
    /// The policy of an asset.
    Policy(AssetCode),
    /// What is recorded of one holder.
    Holder(AssetCode, AccountId),
    /// A page of a security's register, from 0.
    Page(AssetCode, u32),
    /// The institutions whose customer checks count for an asset.
    Attesters(AssetCode),
}

/// The record date of a distribution that is announced or being paid.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Record {
    /// Its number, which is unique for the asset.
    pub number: u64,
    /// Holdings count as they were just before this time.
    pub time: Timestamp,
    /// The supply at that time, once it has changed since.
    pub supply: Option<Amount>,
    /// Whether the units are redeemed, so that they can't move from that time on.
    pub redeems: bool,
}

/// The policy of an asset.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Policy {
    /// The format.
    pub version: Version<1>,
    /// Its rules, less the powers that were given up.
    pub terms: Terms,
    /// Whether transfers are stopped.
    pub is_paused: bool,
    /// Whether its redemption has begun.
    pub is_redeemed: bool,
    /// How many accounts have ever held the security.
    pub registered: u32,
    /// How many record dates were set.
    pub records: u64,
    /// The present one.
    pub record: Option<Record>,
}

/// What is recorded of one holder. An entry that says nothing is not stored.
#[derive(Debug, Clone, Default, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Holder {
    /// The format.
    pub version: Version<1>,
    /// Whether it is on the allow-list.
    pub is_allowed: bool,
    /// Whether it is in the register.
    pub is_registered: bool,
    /// Whether its units were paid for at redemption.
    pub is_redeemed: bool,
    /// Its holding at the record date with this number, if that has changed since.
    pub recorded: Option<(u64, Amount)>,
    /// Its points by their expiry, in ascending order. They add up to its holding.
    pub lots: List<(Timestamp, Amount), LOTS_MAX>,
}

/// A state entry.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub enum State {
    /// Of [`Key::Policy`].
    Policy(Policy),
    /// Of [`Key::Holder`].
    Holder(Holder),
    /// Of [`Key::Page`].
    Page(List<AccountId, PAGE_HOLDERS>),
    /// Of [`Key::Attesters`].
    Attesters(List<InstitutionCode, ATTESTERS_MAX>),
}

/// Why an instruction is refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Refusal {
    /// The rules do not fit the asset, or do not directly follow its creation.
    Malformed,
    /// The issuer lacks this power.
    NoPower(AssetCode, Power),
    /// This account is not on the allow-list.
    NotAllowed(AssetCode, AccountId),
    /// The asset is paused.
    Paused(AssetCode),
    /// The security is redeemed.
    Redeemed(AssetCode),
    /// The asset's policy could stop a payment that must not fail.
    Restricted(AssetCode),
    /// No available points have expired.
    NothingExpired,
    /// This account has expired points, which a new reservation would pass on.
    HoldsExpired(AssetCode, AccountId),
    /// The entry reserves none of the account's units.
    NoReservation,
    /// The claw-back or the closure that the instruction prepares does not follow it.
    Misplaced,
    /// The list of attesters is empty, or the asset can't have one.
    BadAttesters,
    /// The issuer does not trust the institution that checked this account.
    AttesterNotTrusted(AssetCode, AccountId),
    /// The units that would be delivered have expired.
    DeliveryExpired(AssetCode),
    /// This account could not redeem the voucher that it would receive.
    DeliveryUnusable(AssetCode, AccountId),
}

refusals! { Refusal, _money;
    Malformed => "policy_malformed", Permanent, Public,
        "a policy must directly follow the creation of its asset, which cannot be a voucher; only points can expire, within 36 periods, and only a security can be redeemed";
    NoPower(asset, power) => "policy_no_power", Permanent, Public, "the issuer of {asset} does not have the {power} power";
    NotAllowed(asset, account) => "holder_not_allowed", Transient, Public, "account {account} is not on the allow-list of {asset}";
    Paused(asset) => "asset_paused", Transient, Public, "the issuer has paused all transfers of {asset}";
    Redeemed(asset) => "asset_redeemed", Transient, Public, "{asset} has reached its redemption date and cannot be transferred";
    Restricted(asset) => "asset_restricted", Permanent, Public,
        "{asset} has transfer restrictions, so it cannot be used in an auction or an all-or-nothing payout";
    NothingExpired => "no_expired_points", Transient, Public, "the account has no expired points that are not reserved";
    HoldsExpired(asset, account) => "points_expired", Transient, Public,
        "account {account} cannot reserve {asset} until its expired points are released and burned";
    NoReservation => "no_reservation", Transient, Public, "this entry reserves none of the account's units of the asset";
    Misplaced => "policy_instruction_misplaced", Permanent, Public,
        "a reservation can be ended only before a claw-back from its account, and a holding abandoned only before its account is closed, in the same transaction";
    BadAttesters => "attesters_malformed", Permanent, Public,
        "trusted attesters need an asset that requires a customer check, and at least one institution; without an allow-list, the first ones must be set when the asset is created";
    AttesterNotTrusted(asset, account) => "attester_not_trusted", Transient, Public,
        "the issuer of {asset} does not accept the customer check of account {account}, which another institution made";
    DeliveryExpired(asset) => "delivery_expired", Transient, Public,
        "the units of {asset} have expired, or expire before they would be delivered";
    DeliveryUnusable(asset, account) => "delivery_unusable", Transient, Public,
        "account {account} could not redeem {asset}: the budget or the limit for one holder is used up";
}

/// An event.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Event {
    /// A policy was declared, or a power was given up. These are the rules now.
    Set { asset: AssetCode, issuer: InstitutionCode, rules: Terms },
    /// The allow-list changed.
    Allowed { asset: AssetCode, account: AccountId, is_allowed: bool },
    /// The asset was paused or resumed.
    Paused { asset: AssetCode, issuer: InstitutionCode, is_paused: bool },
    /// The issuer took units from this account.
    ClawedBack { asset: AssetCode, account: AccountId, amount: Amount },
    /// Points expired and were burned.
    Expired { asset: AssetCode, account: AccountId, amount: Amount },
}
