//! Groups of keys that every payment must check, although most payers have none of them.

use syndic_types::account::AccountId;
use syndic_types::families::{agreement, payout};
use syndic_types::state::{KeyPrefix, StateKey};

/// Internal: a set of keys that a host can declare empty, which saves reading each. See [`crate::StateRead::may_have`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
pub enum KeyGroup {
    /// A payer's order keys from before protocol 4.
    Orders(AccountId),
    /// The order keys of a payer's staged payout lines.
    Claims(AccountId),
    /// The payments that agreements expect from a payer.
    Expected(AccountId),
    /// All idempotency keys from before protocol 4.
    IdempotencyKeys,
}

impl KeyGroup {
    /// The group of a key, if it has one.
    #[inline]
    #[expect(clippy::wildcard_enum_match_arm, reason = "a key without a group is always read")]
    pub const fn of(key: &StateKey) -> Option<Self> {
        match key {
            StateKey::Order(payer, _) => Some(Self::Orders(*payer)),
            StateKey::Payout(payout::Key::Claim(payer, _)) => Some(Self::Claims(*payer)),
            StateKey::Agreement(agreement::Key::Expected(payer, _)) => Some(Self::Expected(*payer)),
            StateKey::Idempotency(_) => Some(Self::IdempotencyKeys),
            _ => None,
        }
    }

    /// The prefixes of the encoded keys that have a group, one for each variant. A starting node finds the groups by them.
    pub fn prefixes() -> [KeyPrefix; 4] {
        [KeyPrefix::Order, KeyPrefix::Payout.then(&2u8), KeyPrefix::Agreement.then(&1u8), KeyPrefix::Idempotency]
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::account;
    use syndic_types::codec;
    use syndic_types::families::idempotency;
    use syndic_types::hash::Digest;

    /// A key of a group, and the next variant. A new variant does not compile until it is in this chain.
    fn example(group: KeyGroup) -> (StateKey, Option<KeyGroup>) {
        match group {
            KeyGroup::Orders(payer) => (StateKey::Order(payer, Digest::ZERO), Some(KeyGroup::Claims(payer))),
            KeyGroup::Claims(payer) => {
                (StateKey::Payout(payout::Key::Claim(payer, Digest::ZERO)), Some(KeyGroup::Expected(payer)))
            }
            KeyGroup::Expected(payer) => {
                (StateKey::Agreement(agreement::Key::Expected(payer, Digest::ZERO)), Some(KeyGroup::IdempotencyKeys))
            }
            KeyGroup::IdempotencyKeys => (StateKey::Idempotency(idempotency::Key(Digest::ZERO)), None),
        }
    }

    #[test]
    fn a_starting_node_finds_every_group_by_its_prefix() {
        let groups = std::iter::successors(Some(KeyGroup::Orders(account("A"))), |group| example(*group).1);
        let groups: Vec<KeyGroup> = groups.collect();
        assert_eq!(groups.len(), KeyGroup::prefixes().len());
        for (group, prefix) in groups.into_iter().zip(KeyGroup::prefixes()) {
            let (key, _) = example(group);
            assert_eq!(KeyGroup::of(&key), Some(group));
            assert!(codec::encode(&key).starts_with(prefix.as_bytes()), "{group:?}");
        }
    }
}
