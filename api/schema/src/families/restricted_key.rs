//! Restricted keys as JSON.

use super::FamilyJson;
use super::idempotency::ActorText;
use crate::extended::extended;
use crate::field_error::FieldError;
use crate::lookup::{Details, Lookup};
use crate::number::Whole;
use crate::text::{AssetText, Format, PublicKeyText, texts};
use serde::{Serialize, Serializer};
use syndic_api_schema_derive::json;
use syndic_types::asset::ASSET_CODE_LENGTH_MAX;
use syndic_types::codec::{List, Text};
use syndic_types::families::refusal::Money;
use syndic_types::families::restricted_key::{self as types, Event, Instruction, Key, LABEL_BYTES_MAX, Refusal, State};
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::time_text::utc;
use syndic_types::transaction::TransactionId;

/// The restricted keys of an account or institution ([`RestrictedKeyPage`]).
pub const RESTRICTED_KEYS: &str = "/v1/restricted-keys";

texts! {
    /// The owner's name for a restricted key, such as `till 3`.
    KeyLabelText(Text<LABEL_BYTES_MAX>) as Format::Text(LABEL_BYTES_MAX);
    /// The first characters of asset codes, such as `CAFE`.
    AssetPrefixText(Text<ASSET_CODE_LENGTH_MAX>) as Format::Named("asset-prefix", "^[A-Z][A-Z0-9]{0,11}$");
}

macro_rules! permissions {
    ($($(#[doc = $doc:literal])+ $Name:ident $text:literal,)*) => {
        /// A kind of instructions that a restricted key may sign.
        #[json]
        #[derive(Copy)]
        #[serde(rename_all = "lowercase")]
        pub enum KeyPermission {
            $($(#[doc = $doc])+ $Name,)*
        }

        impl KeyPermission {
            /// Every permission, with its name and meaning.
            pub const ALL: &[(Self, &str, &str)] = &[$((Self::$Name, $text, concat!($($doc),+)),)*];

            /// Its name.
            pub const fn name(self) -> &'static str {
                match self {
                    $(Self::$Name => $text,)*
                }
            }
        }

        impl From<KeyPermission> for types::Permission {
            fn from(permission: KeyPermission) -> Self {
                match permission {
                    $(KeyPermission::$Name => Self::$Name,)*
                }
            }
        }

        impl From<types::Permission> for KeyPermission {
            fn from(permission: types::Permission) -> Self {
                match permission {
                    $(types::Permission::$Name => Self::$Name,)*
                }
            }
        }
    };
}

permissions! {
    /// Read the account's data at a public listener.
    Read "read",
    /// Make transfers and splits, and pay payment requests.
    Transfer "transfer",
    /// Refund payments that the account received.
    Refund "refund",
    /// Reserve, capture and release holds. Only a daily limit for the asset bounds how much a payee's key releases.
    Hold "hold",
    /// Create and return gifts.
    Gift "gift",
    /// Create, take and return offers.
    Offer "offer",
    /// Create auctions and place open bids.
    Auction "auction",
    /// Create and cancel payment requests.
    Request "request",
    /// Present and withdraw the account's vouchers.
    Present "present",
    /// Redeem vouchers as a merchant.
    Redeem "redeem",
    /// Reverse the account's redemptions.
    Reverse "reverse",
    /// Notarise documents.
    Record "record",
    /// For an institution: create and mint vouchers and points under an asset prefix.
    Campaign "campaign",
    /// For a settlement account: send, accept and reject interbank bundles. Needs protocol 4.
    Interbank "interbank",
    /// As a payment code: make one transfer within the key's only limit, for at most 15 minutes. Needs protocol 4.
    PayOnce "payonce",
    /// For an institution: open and freeze accounts, and sign up shops. Needs protocol 4.
    Teller "teller",
    /// Approve requests together with a second officer. Needs protocol 4.
    Officer "officer",
    /// Beside `officer`: what the approved requests mint or pay counts against the daily limits. Needs protocol 5.
    Capped "capped",
    /// Announce and collect direct debits within the daily limits, and surrender mandates. Needs protocol 5.
    Collect "collect",
    /// Pay out a list line by line, within two hours and the daily limits. Needs protocol 5.
    Payout "payout",
    /// Beside `interbank`: pay accounts of this ledger for the bank's customers, within the daily limits. Needs protocol 5.
    Direct "direct",
}

/// An amount of an asset per day.
#[json]
#[serde(deny_unknown_fields)]
pub struct DailyAmount {
    /// The asset.
    pub asset: AssetText,
    /// The amount, in minor units.
    pub amount: Whole,
}

/// What a restricted key may do.
#[json]
#[serde(deny_unknown_fields)]
pub struct KeyTerms {
    /// The kinds of instructions that it may sign.
    pub permissions: Vec<KeyPermission>,
    /// What it may pay or reserve per day (UTC), for at most 8 assets. It cannot spend any other asset.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub daily_limits: Vec<DailyAmount>,
    /// For `campaign`: how the codes of its assets must begin.
    pub asset_prefix: Option<AssetPrefixText>,
    /// When it expires, in milliseconds since 1970.
    pub until: Whole,
    /// The owner's name for it.
    pub label: Option<KeyLabelText>,
}

impl KeyTerms {
    /// The terms in the ledger's order.
    ///
    /// # Errors
    /// There are too many permissions or limits.
    pub fn read(&self) -> Result<types::Terms, FieldError> {
        let invalid = |reason: String| FieldError::Invalid { field: "terms", reason };
        let mut permissions: Vec<types::Permission> = self.permissions.iter().map(|each| (*each).into()).collect();
        let limit = |limit: &DailyAmount| types::Limit { asset: limit.asset.0, amount: Amount::new(limit.amount.0) };
        let mut limits: Vec<_> = self.daily_limits.iter().map(limit).collect();
        permissions.sort();
        limits.sort_by_key(|limit| limit.asset);
        Ok(types::Terms {
            permissions: List::try_from(permissions).map_err(|error| invalid(format!("permissions: {error}")))?,
            daily_limits: List::try_from(limits).map_err(|error| invalid(format!("daily_limits: {error}")))?,
            asset_prefix: self.asset_prefix.clone().map(|prefix| prefix.0).unwrap_or_default(),
            until: Timestamp::new(self.until.0),
            label: self.label.clone().map(|label| label.0).unwrap_or_default(),
        })
    }
}

impl From<&types::Terms> for KeyTerms {
    fn from(terms: &types::Terms) -> Self {
        let limit =
            |limit: &types::Limit| DailyAmount { asset: AssetText(limit.asset), amount: Whole(limit.amount.get()) };
        Self {
            permissions: terms.permissions.iter().map(|each| (*each).into()).collect(),
            daily_limits: terms.daily_limits.iter().map(limit).collect(),
            asset_prefix: (!terms.asset_prefix.as_str().is_empty())
                .then(|| AssetPrefixText(terms.asset_prefix.clone())),
            until: Whole(terms.until.get()),
            label: (!terms.label.as_str().is_empty()).then(|| KeyLabelText(terms.label.clone())),
        }
    }
}

/// The instructions.
#[json]
#[serde(tag = "kind", deny_unknown_fields)]
pub enum InstructionJson {
    /// Lets a further key sign some kinds of instructions for its owner, or replaces that key's terms. Needs protocol 3.
    #[serde(rename = "restricted-key-grant")]
    #[schema(examples(json!({
        "kind": "restricted-key-grant", "owner": "AB11-1001",
        "key": "ed25519:3b6a27bcceb6a42d62a3a8d02a6f0d73653215771de243a63ac048a18b59da29",
        "terms": {"permissions": ["transfer"], "daily_limits": [{"asset": "EUR", "amount": "5000"}], "until": "1830000000000"}
    })))]
    Grant {
        /// The account or institution, whose own keys must sign.
        owner: ActorText,
        /// The restricted key.
        key: PublicKeyText,
        /// What it may do.
        terms: KeyTerms,
    },
    /// Revokes a restricted key. Needs protocol 3.
    #[serde(rename = "restricted-key-revoke")]
    #[schema(examples(json!({
        "kind": "restricted-key-revoke", "owner": "AB11-1001",
        "key": "ed25519:3b6a27bcceb6a42d62a3a8d02a6f0d73653215771de243a63ac048a18b59da29"
    })))]
    Revoke {
        /// The account or institution, whose own keys must sign.
        owner: ActorText,
        /// The restricted key.
        key: PublicKeyText,
    },
}

/// There are no events.
#[json]
#[serde(tag = "kind")]
pub enum EventJson {}

impl FamilyJson for InstructionJson {
    type Instruction = Instruction;
    type Refusal = Refusal;
    type Event = Event;
    type EventJson = EventJson;

    fn read(&self) -> Result<Instruction, FieldError> {
        let (Self::Grant { owner, key, .. } | Self::Revoke { owner, key }) = self;
        let key = Key { owner: owner.read("owner")?, key: key.0 };
        Ok(match self {
            Self::Grant { terms, .. } => Instruction::Grant(key, terms.read()?),
            Self::Revoke { .. } => Instruction::Revoke(key),
        })
    }

    fn write(instruction: &Instruction) -> Self {
        match instruction {
            Instruction::Grant(Key { owner, key }, terms) => {
                Self::Grant { owner: (*owner).into(), key: PublicKeyText(*key), terms: terms.into() }
            }
            Instruction::Revoke(Key { owner, key }) => {
                Self::Revoke { owner: (*owner).into(), key: PublicKeyText(*key) }
            }
        }
    }

    fn event(_: &Event) -> Option<EventJson> {
        None
    }

    fn describe(instruction: &Instruction, money: &Money<'_>) -> String {
        let (Key { owner, key }, terms) = match instruction {
            Instruction::Revoke(Key { owner, key }) => return format!("{owner} revokes the restricted key {key}"),
            Instruction::Grant(key, terms) => (key, terms),
        };
        let names: Vec<&str> = terms.permissions.iter().map(|each| KeyPermission::from(*each).name()).collect();
        let limits: Vec<String> = terms.daily_limits.iter().map(|limit| money.of(limit.amount, limit.asset)).collect();
        let limits = match (&limits[..], terms.asset_prefix.as_str()) {
            ([], "") if names.contains(&"officer") && !terms.permissions.contains(&types::Permission::Capped) => {
                "approvals without a limit".to_owned()
            }
            ([], "") => "no spending".to_owned(),
            ([], prefix) => format!("asset codes that begin with {prefix}"),
            _ if terms.permissions.contains(&types::Permission::PayOnce) => {
                format!("one payment of at most {}", limits.join(" and "))
            }
            _ => format!("at most {} a day", limits.join(" and ")),
        };
        let key = crate::keys::key_text(*key);
        format!("{owner} permits key {key}: {}; {limits}; until {}", names.join(", "), utc(terms.until))
    }

    fn details(_: &Instruction, _: Lookup<'_>) -> Details {
        Details::default()
    }

    fn first_transaction(_: &Refusal) -> Option<TransactionId> {
        None
    }
}

/// Selects restricted keys.
#[json(query)]
pub struct RestrictedKeysQuery {
    /// The account or institution.
    pub owner: ActorText,
    /// The `next` of the previous page.
    pub after: Option<PublicKeyText>,
}

extended! {
    /// A restricted key that can sign now.
    pub struct RestrictedKey {
        /// The public key.
        pub key: PublicKeyText,
        /// What it may do. In JSON its `permissions` lack those of protocol 4.
        pub terms: KeyTerms,
        /// What it has spent today (UTC), for each of its limits.
        pub spent_today: Vec<DailyAmount>,
    }
    struct RestrictedKeyJson = "RestrictedKeyJson" {
        /// The permissions up to protocol 4, if any permission needs protocol 4 or later, which clients of release 0.2.0 cannot read.
        all_permissions: Option<Vec<KeyPermission>>,
        /// All permissions, if one of them needs protocol 5, which clients of release 0.3.0 cannot read.
        permissions_v5: Option<Vec<KeyPermission>>,
    }
    struct RestrictedKeyView;
}

impl Serialize for RestrictedKey {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let (view, all) = (RestrictedKeyView::of(self), &self.terms.permissions);
        let is_released = |permission: &KeyPermission| types::Permission::from(*permission).since() <= 3;
        if all.iter().all(is_released) {
            return view.serialize(serializer);
        }
        let mut terms = self.terms.clone();
        terms.permissions.retain(is_released);
        let others: Vec<_> = all.iter().copied().filter(|each| types::Permission::from(*each).since() <= 4).collect();
        let permissions_v5 = (others.len() < all.len()).then_some(all);
        RestrictedKeyView { terms: &terms, all_permissions: Some(&others), permissions_v5, ..view }
            .serialize(serializer)
    }
}

impl From<RestrictedKeyJson> for RestrictedKey {
    fn from(mut json: RestrictedKeyJson) -> Self {
        json.terms.permissions =
            json.permissions_v5.take().or(json.all_permissions.take()).unwrap_or(json.terms.permissions);
        json.released()
    }
}

impl RestrictedKey {
    /// A stored key, at a time.
    pub fn of(key: Key, state: &State, now: Timestamp) -> Self {
        let spent = |limit: &types::Limit| DailyAmount {
            asset: AssetText(limit.asset),
            amount: Whole(state.spent_on(now, limit.asset).get()),
        };
        let spent_today = state.terms.daily_limits.iter().map(spent).collect();
        Self { key: PublicKeyText(key.key), terms: (&state.terms).into(), spent_today }
    }
}

/// A page of restricted keys.
#[json]
pub struct RestrictedKeyPage {
    /// The keys, in ascending order.
    pub keys: Vec<RestrictedKey>,
    /// The `after` for the next page, if there is one.
    pub next: Option<PublicKeyText>,
}

#[cfg(test)]
mod tests {
    use super::{KeyPermission, RestrictedKey};
    use serde_json::json;

    #[test]
    fn each_list_of_permissions_has_only_those_that_its_readers_know() {
        let sent = json!({
            "key": "ed25519:3b6a27bcceb6a42d62a3a8d02a6f0d73653215771de243a63ac048a18b59da29", "spent_today": [],
            "terms": {"permissions": ["read"], "until": "1"}, "all_permissions": ["read", "officer"],
            "permissions_v5": ["read", "officer", "capped", "collect", "payout"],
        });
        let key: RestrictedKey = serde_json::from_str(&sent.to_string()).unwrap();
        assert_eq!(key.terms.permissions.last(), Some(&KeyPermission::Payout));
        assert_eq!(json!(key), sent);
    }
}
