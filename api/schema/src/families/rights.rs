//! Shops' grants and the terms of key recovery, as JSON.

use super::FamilyJson;
use super::idempotency::ActorText;
use super::restricted_key::AssetPrefixText;
use crate::keys::{WeightedKey, weighted_keys};
use crate::lookup::{Details, Lookup};
use crate::mirror::{mirror, mirrored_family};
use crate::number::Whole;
use crate::text::{AccountText, Format, PublicKeyText, texts};
use syndic_api_schema_derive::json;
use syndic_types::account::{AccountId, LABEL_BYTES_MAX, Label};
use syndic_types::calendar::DAY;
use syndic_types::families::refusal::Money;
use syndic_types::families::restricted_key::Terms;
use syndic_types::families::rights::{
    CONSENT_NOTICE, DISPUTE_DELAY, Event, Instruction, Recovery, Refusal, Shop, Stage,
};
use syndic_types::instruction::Actor;
use syndic_types::numbers::Timestamp;
use syndic_types::signature::PublicKey;
use syndic_types::time_text::utc;

/// The grants of a bank, or of one account ([`ShopGrantsQuery`], [`ShopGrantPage`]).
pub const SHOP_GRANTS: &str = "/v1/shop-grants";
/// An account's consent to recoveries, and its last recovery ([`RecoveryTerms`]).
pub const RECOVERY_TERMS: &str = "/v1/accounts/{account}/recovery-terms";
/// An account's last recovery, for a caller who knows one of its new keys ([`RecoveryQuery`], [`RecoveryProgress`]).
pub const RECOVERY_PROGRESS: &str = "/v1/key-recoveries";

texts! {
    /// The public name of a shop.
    ShopNameText(Label) as Format::Text(LABEL_BYTES_MAX);
}

mirror! {
    /// The instructions. They need protocol 5.
    enum InstructionJson = Instruction {
        /// Gives an account a public name, and lets its current keys issue vouchers and points. It replaces the account's
        /// earlier grant. The account's institution signs. Needs protocol 5.
        #[schema(examples(json!({
            "kind": "rights-grant", "account": "AB11-1001", "asset_prefix": "CAFE", "name": "Lotus", "until": "1830000000000"
        })))]
        "rights-grant" Grant {
            /// The shop's account.
            account: AccountText,
            /// How the codes of its assets must begin.
            asset_prefix: AssetPrefixText,
            /// Its public name; empty for none.
            name: ShopNameText,
            /// When the grant expires, in milliseconds since 1970.
            until: Whole,
        }
        /// Ends an account's grant. The account's institution signs. Needs protocol 5.
        #[schema(examples(json!({"kind": "rights-revoke", "account": "AB11-1001"})))]
        "rights-revoke" Revoke {
            /// The shop's account.
            account: AccountText,
        }
        /// Agrees that a key recovery of the frozen account prevails 30 days after an objection. The account's keys sign.
        /// Needs protocol 5.
        #[schema(examples(json!({"kind": "rights-consent", "account": "AB11-1001", "is_given": true})))]
        "rights-consent" Consent {
            /// The account.
            account: AccountText,
            /// False withdraws the consent, which then ends after 90 days.
            is_given: bool,
        }
    }
}

/// There are no events.
#[json]
#[serde(tag = "kind")]
pub enum EventJson {}

impl FamilyJson for InstructionJson {
    mirrored_family!(without events);

    fn describe(instruction: &Instruction, _: &Money<'_>) -> String {
        match instruction {
            Instruction::Grant { account, asset_prefix, name, until } => format!(
                "{account} gets the public name {:?}, and may issue vouchers and points whose codes begin with \
                 {asset_prefix}, until {}",
                name.as_str(),
                utc(*until)
            ),
            Instruction::Revoke { account } => format!("{account} loses its public name and its right to issue"),
            Instruction::Consent { account, is_given: true } => format!(
                "{account} agrees that, while it is frozen, a key recovery prevails {} days after an objection",
                DISPUTE_DELAY / DAY
            ),
            Instruction::Consent { account, is_given: false } => {
                format!("{account} withdraws its recovery consent, which ends in {} days", CONSENT_NOTICE / DAY)
            }
        }
    }

    fn details(_: &Instruction, _: Lookup<'_>) -> Details {
        Details::default()
    }
}

/// Whose grants to list.
#[json(query)]
#[non_exhaustive]
pub struct ShopGrantsQuery {
    /// A bank, or one of its accounts.
    pub owner: ActorText,
    /// The `next` of the previous page.
    pub after: Option<String>,
}

impl ShopGrantsQuery {
    /// Asks for the first page.
    pub fn of(owner: Actor) -> Self {
        Self { owner: owner.into(), after: None }
    }
}

/// A right to issue vouchers and points.
#[json]
#[non_exhaustive]
pub struct ShopGrant {
    /// The shop's account. For a grant to a key the node infers it, and leaves it out unless one account fits best.
    pub account: Option<AccountText>,
    /// Present if the grant is a restricted key of the bank, which does not follow the account's keys.
    pub key: Option<PublicKeyText>,
    /// How the codes of its assets begin.
    pub asset_prefix: AssetPrefixText,
    /// The public name, or the key's label.
    pub name: String,
    /// When it expires, in milliseconds since 1970.
    pub until: Whole,
    /// False if it has expired or the bank's operator keys have changed. Such a grant to a key is not listed.
    pub is_valid: bool,
}

impl ShopGrant {
    /// A grant to an account. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn of_account(account: AccountId, shop: Shop, is_valid: bool) -> Self {
        let (name, until) = (shop.name.to_string(), Whole(shop.until.get()));
        Self {
            account: Some(AccountText(account)),
            key: None,
            asset_prefix: AssetPrefixText(shop.asset_prefix),
            name,
            until,
            is_valid,
        }
    }

    /// A valid grant to a key. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn of_key(key: PublicKey, terms: Terms) -> Self {
        let (name, until) = (terms.label.to_string(), Whole(terms.until.get()));
        Self {
            account: None,
            key: Some(PublicKeyText(key)),
            asset_prefix: AssetPrefixText(terms.asset_prefix),
            name,
            until,
            is_valid: true,
        }
    }
}

/// A page of grants. An empty page can have a successor.
#[json]
#[non_exhaustive]
pub struct ShopGrantPage {
    /// The grants to accounts, and then those to keys.
    pub grants: Vec<ShopGrant>,
    /// Pass it as `after` for the next page. Absent on the last page.
    pub next: Option<String>,
}

impl ShopGrantPage {
    /// Internal to Syndic's crates.
    #[doc(hidden)]
    pub const fn new(grants: Vec<ShopGrant>, next: Option<String>) -> Self {
        Self { grants, next }
    }
}

/// Names a recovery.
#[json(query)]
#[non_exhaustive]
pub struct RecoveryQuery {
    /// The account.
    pub account: AccountText,
    /// One of the new keys.
    pub key: PublicKeyText,
}

impl RecoveryQuery {
    /// The recovery of an account to a key.
    pub const fn of(account: AccountId, key: PublicKey) -> Self {
        Self { account: AccountText(account), key: PublicKeyText(key) }
    }
}

/// How far a recovery has come.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum RecoveryStatus {
    /// Nobody has objected.
    Pending,
    /// The account's keys objected. It prevails from `effective` if the account is frozen.
    Disputed,
    /// The account's keys ended it, by an objection or a change of keys.
    Stopped,
    /// The institution ended it.
    Withdrawn,
    /// The new keys took over.
    Completed,
    /// It was not completed in time.
    Lapsed,
}

/// An account's last key recovery.
#[json]
#[non_exhaustive]
pub struct RecoveryProgress {
    /// Its status.
    pub status: RecoveryStatus,
    /// The new keys.
    pub keys: Vec<WeightedKey>,
    /// Whether the holder's consent was in force at its start.
    pub has_consent: bool,
    /// When it was disputed or stopped, in milliseconds since 1970.
    pub objected: Option<Whole>,
    /// From when a pending or disputed one can be completed, in milliseconds since 1970.
    pub effective: Whole,
    /// When it lapses, in milliseconds since 1970.
    pub until: Whole,
}

impl RecoveryProgress {
    /// A stored recovery, at a time. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn of(recovery: &Recovery, now: Timestamp) -> Self {
        let unless_lapsed = |status| if recovery.is_pending(now) { status } else { RecoveryStatus::Lapsed };
        let (status, objected) = match recovery.stage {
            Stage::Started => (unless_lapsed(RecoveryStatus::Pending), None),
            Stage::Disputed(at) => (unless_lapsed(RecoveryStatus::Disputed), Some(Whole(at.get()))),
            Stage::Stopped(at) => (RecoveryStatus::Stopped, Some(Whole(at.get()))),
            Stage::Withdrawn => (RecoveryStatus::Withdrawn, None),
            Stage::Completed => (RecoveryStatus::Completed, None),
        };
        let (effective, until) = (Whole(recovery.effective.get()), Whole(recovery.until().get()));
        Self {
            status,
            keys: weighted_keys(&recovery.keys),
            has_consent: recovery.has_consent,
            objected,
            effective,
            until,
        }
    }
}

/// An account's consent to recoveries, and its last recovery.
#[json]
#[non_exhaustive]
pub struct RecoveryTerms {
    /// Whether a recovery that starts now prevails over an objection while the account is frozen.
    pub has_consent: bool,
    /// When a withdrawn consent ends, in milliseconds since 1970.
    pub consent_until: Option<Whole>,
    /// The last recovery. Before protocol 5, one that has ended leaves no trace.
    pub recovery: Option<RecoveryProgress>,
}

impl RecoveryTerms {
    /// From the end of the consent that is in force, if any. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn of(consent: Option<Timestamp>, recovery: Option<RecoveryProgress>) -> Self {
        let consent_until = consent.filter(|end| *end != Timestamp::MAX).map(|end| Whole(end.get()));
        Self { has_consent: consent.is_some(), consent_until, recovery }
    }
}
