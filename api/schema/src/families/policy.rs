//! Asset policies as JSON.

use crate::families::FamilyJson;
use crate::lookup::{Details, Lookup};
use crate::mirror::{mirror, mirrored_family};
use crate::number::Whole;
use crate::text::{AccountText, AssetText, InstitutionText, PeriodText, ReasonText};
use syndic_api_schema_derive::json;
use syndic_types::families::policy::{Event, Instruction, Policy, Power, Redemption, Refusal, Terms, Validity};
use syndic_types::families::refusal::Money;

/// Returns what an asset's policy records of one account ([`HolderQuery`], [`Holder`]).
pub const HOLDERS: &str = "/v1/holders";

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
    /// The instructions. They need protocol 3.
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
        }
    }

    fn details(instruction: &Instruction, _: Lookup<'_>) -> Details {
        let remittance = match instruction {
            Instruction::ClawBack { reason, .. } => Some(format!("claw-back: {reason}")),
            Instruction::Expire { .. } => Some("expired".to_owned()),
            _ => None,
        };
        Details { remittance, ..Details::default() }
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
