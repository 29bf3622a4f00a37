//! Asset policies as JSON.

use super::approval::joined;
use crate::families::FamilyJson;
use crate::lookup::{Details, Lookup};
use crate::mirror::{mirror, mirrored_family};
use crate::number::Whole;
use crate::text::{AccountText, AssetText, HexText, InstitutionText, PeriodText, ReasonText};
use syndic_api_schema_derive::json;
use syndic_types::codec;
use syndic_types::families::policy::{
    ENTRY_BYTES_MAX, Event, Instruction, Policy, Power, Redemption, Refusal, Terms, Validity,
};
use syndic_types::families::refusal::Money;
use syndic_types::families::{agreement, contract, distribution, entitlement, firm_quote, hold, payout};
use syndic_types::state::StateKey;

/// Returns what an asset's policy records of one account ([`HolderQuery`], [`Holder`]).
pub const HOLDERS: &str = "/v1/holders";
/// Lists the entries that reserve an account's units of an asset ([`ReservationsQuery`], [`ReservationPage`]).
pub const RESERVATIONS: &str = "/v1/reserved-units";
/// Returns the institutions whose customer checks count for an asset ([`AttestersQuery`], [`Attesters`]).
pub const ATTESTERS: &str = "/v1/attesters";

mirror! {
    /// When points expire.
    struct PointValidity = Validity {
        /// The calendar period.
        period: PeriodText,
        /// For how many whole periods after the one in which they are minted, at most 36.
        periods: u8,
        /// The offset from UTC at which periods are counted, in minutes.
        utc_offset: i16,
    }
}

mirror! {
    /// The issuer's right to redeem a security.
    struct RedemptionRight = Redemption {
        /// The currency in which it must pay.
        currency: AssetText,
        /// The least that it pays for each whole unit, in minor units.
        price: Whole,
        /// The earliest record date, in milliseconds since 1970.
        from: Whole,
    }
}

mirror! {
    /// The rules of an asset.
    struct PolicyTerms = Terms {
        /// Whether it is a security. Its `kind` is then `points`.
        is_security: bool,
        /// Whether only accounts that the issuer has allowed can receive it.
        has_allow_list: bool,
        /// Whether the issuer can stop all transfers.
        can_pause: bool,
        /// Whether the issuer can take units from a holder.
        can_claw_back: bool,
        /// The level of customer check that an account needs to receive it; 0 for none.
        kyc_level: u8,
        /// For points that expire.
        validity: Option<PointValidity>,
        /// For a security that its issuer can redeem.
        redemption: Option<RedemptionRight>,
    }
}

mirror! {
    /// A power of an issuer.
    names IssuerPower = Power {
        /// Deciding who may receive the asset.
        AllowList,
        /// Stopping all transfers.
        Pause,
        /// Taking units from a holder.
        ClawBack,
    }
}

mirror! {
    /// The instructions. They need protocol 3, except where noted.
    enum InstructionJson = Instruction {
        /// Sets the rules of the asset that the instruction before it creates. The issuer signs.
        #[schema(examples(json!({
            "kind": "policy-declare", "asset": "BOND30", "terms": {"is_security": true, "has_allow_list": true,
            "can_pause": false, "can_claw_back": false, "kyc_level": 0}
        })))]
        "policy-declare" Declare {
            /// The asset.
            asset: AssetText,
            /// The rules.
            terms: PolicyTerms,
        }
        /// Changes the allow-list. The issuer signs.
        #[schema(examples(json!({
            "kind": "policy-allow", "asset": "BOND30", "account": "AB11-1001", "is_allowed": true
        })))]
        "policy-allow" Allow {
            /// The asset.
            asset: AssetText,
            /// The account.
            account: AccountText,
            /// Whether the account may receive the asset.
            is_allowed: bool,
        }
        /// Stops all transfers, or lets them go on. The issuer signs.
        #[schema(examples(json!({
            "kind": "policy-pause", "asset": "BOND30", "is_paused": true
        })))]
        "policy-pause" Pause {
            /// The asset.
            asset: AssetText,
            /// Whether transfers are stopped.
            is_paused: bool,
        }
        /// Moves available units without their holder. The issuer signs.
        #[schema(examples(json!({
            "kind": "policy-claw-back", "asset": "BOND30", "from": "AB11-1001", "to": "CD23-2002", "amount": "5",
            "reason": "court order"
        })))]
        "policy-claw-back" ClawBack {
            /// The asset.
            asset: AssetText,
            /// The account that pays.
            from: AccountText,
            /// The account that is paid.
            to: AccountText,
            /// The amount, in minor units.
            amount: Whole,
            /// Why.
            reason: ReasonText,
        }
        /// Gives up a power for good. The issuer signs.
        #[schema(examples(json!({
            "kind": "policy-renounce", "asset": "BOND30", "power": "pause"
        })))]
        "policy-renounce" Renounce {
            /// The asset.
            asset: AssetText,
            /// The power.
            power: IssuerPower,
        }
        /// Burns a holder's expired points. Any key may sign; nodes send it by themselves.
        #[schema(examples(json!({
            "kind": "policy-expire", "asset": "MILES", "account": "AB11-1001"
        })))]
        "policy-expire" Expire {
            /// The asset.
            asset: AssetText,
            /// The account.
            account: AccountText,
        }
        /// Ends a reservation of an account's units. A claw-back from that account must follow in the same transaction. The
        /// issuer signs. Needs protocol 4.
        #[schema(examples(json!({
            "kind": "policy-end-reservation", "asset": "BOND30", "account": "AB11-1001", "entry": "a1a1a1a1"
        })))]
        "policy-end-reservation" EndReservation {
            /// The asset.
            asset: AssetText,
            /// The account.
            account: AccountText,
            /// The entry that reserves the units, as `GET /v1/reserved-units` gives it.
            entry: HexText,
        }
        /// Burns all available units of an account, even frozen ones, without payment. The account must be closed later in the
        /// same transaction. The holder signs. Needs protocol 4.
        #[schema(examples(json!({
            "kind": "policy-abandon", "asset": "MILES", "account": "AB11-1001"
        })))]
        "policy-abandon" Abandon {
            /// The asset.
            asset: AssetText,
            /// The account.
            account: AccountText,
        }
        /// Sets the institutions whose customer checks count for the asset. The issuer signs. Needs protocol 4.
        #[schema(examples(json!({
            "kind": "policy-trust", "asset": "BOND30", "attesters": ["AB", "CD"]
        })))]
        "policy-trust" Trust {
            /// The asset.
            asset: AssetText,
            /// From 1 to 64 institutions.
            attesters: Vec<InstitutionText>,
        }
    }
}

mirror! { out
    /// The events.
    enum EventJson = Event {
        /// A policy was declared, or a power was given up.
        "policy-set" Set {
            /// The asset.
            asset: AssetText,
            /// The issuer.
            issuer: InstitutionText,
            /// The rules from now on.
            rules: PolicyTerms,
        }
        /// An allow-list changed.
        "policy-allowed" Allowed {
            /// The asset.
            asset: AssetText,
            /// The account.
            account: AccountText,
            /// Whether the account may receive the asset.
            is_allowed: bool,
        }
        /// An asset was paused or resumed.
        "policy-paused" Paused {
            /// The asset.
            asset: AssetText,
            /// The issuer.
            issuer: InstitutionText,
            /// Whether transfers are stopped.
            is_paused: bool,
        }
        /// The issuer took units from the account.
        "policy-clawed-back" ClawedBack {
            /// The asset.
            asset: AssetText,
            /// The account.
            account: AccountText,
            /// The amount, in minor units.
            amount: Whole,
        }
        /// Points expired and were burned.
        "policy-expired" Expired {
            /// The asset.
            asset: AssetText,
            /// The account.
            account: AccountText,
            /// The amount, in minor units.
            amount: Whole,
        }
    }
}

/// The rules of an asset in words.
pub fn rules(terms: &Terms, money: &Money<'_>) -> Vec<String> {
    let flags = [
        (terms.is_security, "it is a security"),
        (terms.has_allow_list, "only accounts that the issuer allows can receive it"),
        (terms.can_pause, "the issuer can pause all transfers"),
        (terms.can_claw_back, "the issuer can take units from any holder"),
    ];
    let mut all: Vec<String> =
        flags.into_iter().filter(|(is_set, _)| *is_set).map(|(_, words)| words.to_owned()).collect();
    all.extend((terms.kyc_level > 0).then(|| format!("receivers need a customer check of level {}", terms.kyc_level)));
    all.extend(terms.validity.map(|Validity { period, periods, .. }| {
        format!("points expire {periods} {period}(s) after the end of the {period} in which they are minted")
    }));
    all.extend(terms.redemption.map(|Redemption { currency, price, from }| {
        let from = if from.get() == 0 {
            "at any time".to_owned()
        } else {
            format!("from {}", syndic_types::time_text::utc(from))
        };
        format!("the issuer can redeem all units {from} for at least {} each", money.of(price, currency))
    }));
    all
}

/// What an entry that reserves units is called, as far as its key tells. Internal to Syndic's crates.
#[doc(hidden)]
pub fn entry_name(key: &StateKey) -> String {
    match key {
        StateKey::Gift(gift) => format!("gift {gift}"),
        StateKey::Card(syndic_types::families::card::Key::Card(card)) => format!("gift card {card}"),
        StateKey::Offer(offer) => format!("offer {offer}"),
        StateKey::Auction(auction) => format!("auction {auction}"),
        StateKey::Hold(hold::Key::Hold(payer, digest)) => format!("hold {digest} of {payer}"),
        StateKey::Payout(payout::Key::Payout(id)) => format!("payout {}", id.opened),
        StateKey::Agreement(agreement::Key::Agreement(id)) => format!("agreement {id}"),
        StateKey::Contract(contract::Key::Contract(id)) => format!("contract {id}"),
        StateKey::Distribution(distribution::Key(asset)) => format!("the distribution of {asset}"),
        StateKey::Entitlement(entitlement::Key::Principal(asset)) => format!("the unpaid principal of {asset}"),
        StateKey::Entitlement(entitlement::Key::Claim(holder, digest)) => format!("claim {digest} of {holder}"),
        StateKey::FirmQuote(firm_quote::Key(from, to, provider)) => {
            format!("the firm quote of {provider} from {from} to {to}")
        }
        _ => format!("entry {}", hex::encode(codec::encode(key))),
    }
}

impl FamilyJson for InstructionJson {
    mirrored_family!();

    fn describe(instruction: &Instruction, money: &Money<'_>) -> String {
        match instruction {
            Instruction::Declare { asset, terms } if *terms == Terms::default() => {
                format!("{asset} has no special rules")
            }
            Instruction::Declare { asset, terms } => format!("rules of {asset}: {}", rules(terms, money).join(", ")),
            Instruction::Allow { asset, account, is_allowed: true } => format!("allow {account} to receive {asset}"),
            Instruction::Allow { asset, account, .. } => format!("remove {account} from the allow-list of {asset}"),
            Instruction::Pause { asset, is_paused } => {
                format!("{} all transfers of {asset}", if *is_paused { "pause" } else { "resume" })
            }
            Instruction::ClawBack { asset, from, to, amount, reason } => {
                format!("the issuer claws back {} from {from} to {to}: {reason:?}", money.of(*amount, *asset))
            }
            Instruction::Renounce { asset, power } => {
                format!("the issuer of {asset} gives up the {power} power for good")
            }
            Instruction::Expire { asset, account } => format!("burn the expired {asset} of {account}"),
            Instruction::EndReservation { asset, account, entry } => {
                let key = codec::decode::<StateKey>(entry, ENTRY_BYTES_MAX).ok();
                let name = key.map_or_else(|| format!("entry {}", hex::encode(&**entry)), |key| entry_name(&key));
                format!("the issuer ends {name}, which reserves {asset} of {account}, to claw the units back")
            }
            Instruction::Abandon { asset, account } => {
                format!("{account} gives up all its available {asset}, which is burned without payment")
            }
            Instruction::Trust { asset, attesters } => {
                format!("only customer checks by {} count for {asset}", joined(attesters.iter(), "and"))
            }
        }
    }

    fn details(_: &Instruction, _: Lookup<'_>) -> Details {
        Details::default()
    }
}

mirror! { out
    /// The policy of an asset.
    struct AssetPolicy = Policy {
        /// Its rules, less the powers that were given up.
        terms: PolicyTerms,
        /// Whether transfers are stopped.
        is_paused: bool,
        /// Whether the redemption of the security has begun.
        is_redeemed: bool,
    }
}

/// An account and an asset.
#[json(query)]
pub struct HolderQuery {
    /// The account.
    pub account: AccountText,
    /// The asset.
    pub asset: AssetText,
}

/// Points that expire together.
#[json]
pub struct PointLot {
    /// The amount, in minor units.
    pub amount: Whole,
    /// When they expire, in milliseconds since 1970.
    pub expires: Whole,
}

/// What an asset's policy records of an account.
#[json]
pub struct Holder {
    /// Whether it is on the allow-list.
    pub is_allowed: bool,
    /// Its points by their expiry, the earliest first.
    pub lots: Vec<PointLot>,
}

/// Whose reserved units to list.
#[json(query)]
pub struct ReservationsQuery {
    /// The account.
    pub account: AccountText,
    /// The asset.
    pub asset: AssetText,
    /// The `next` of the previous page.
    pub after: Option<String>,
    /// The page size.
    pub limit: Option<u32>,
}

/// Units that one entry reserves.
#[json]
pub struct ReservedUnits {
    /// The entry's encoded state key in hexadecimal digits, for `policy-end-reservation`.
    pub entry: String,
    /// A description for people, such as `offer ID`.
    pub name: String,
    /// The amount, in minor units.
    pub amount: Whole,
}

/// A page of reserved units.
#[json]
#[schema(as = ReservedUnitsPage)]
pub struct ReservationPage {
    /// The entries. A page can be empty although more follow.
    pub reservations: Vec<ReservedUnits>,
    /// Pass it as `after` for the next page. Absent on the last page.
    pub next: Option<String>,
}

/// The asset to ask about.
#[json(query)]
pub struct AttestersQuery {
    /// The asset.
    pub asset: AssetText,
}

/// Whose customer checks count for an asset.
#[json]
pub struct Attesters {
    /// The institutions that the issuer trusts. Absent if the checks of all institutions count.
    pub attesters: Option<Vec<String>>,
}
