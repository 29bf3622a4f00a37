//! The replay of shops' grants and holders' consents.
//!
//! Other families write the remaining entries, only from protocol 5 on, and no receipt shows the protocol.

use crate::families::replay::{Applied, Entries, Fact, Rebuild, digest};
use crate::partition::Partition;
use syndic_types::account::AccountId;
use syndic_types::families::rights::{CONSENT_NOTICE, Instruction, Key, State};
use syndic_types::hash::Digest;
use syndic_types::instruction::Instruction as Any;
use syndic_types::numbers::Timestamp;
use syndic_types::state::{StateKey, StateValue};

pub(crate) type Replay = Entries<Facts>;

#[derive(Debug, PartialEq)]
pub(crate) enum Facts {
    Shop { prefix: Key, name: Digest, until: Timestamp },
    Prefix(AccountId),
    Consent(Option<Fact<Timestamp>>),
}

fn revoke(entries: &mut Replay, account: AccountId) {
    if let Some(Facts::Shop { prefix, .. }) = entries.remove(StateKey::Rights(Key::Shop(account))) {
        entries.remove(StateKey::Rights(prefix));
    }
}

impl Rebuild for Facts {
    fn replay(entries: &mut Replay, applied: Applied<'_>) {
        let Any::Rights(instruction) = applied.instruction else { return };
        match **instruction {
            Instruction::Grant { account, ref asset_prefix, ref name, until } => {
                revoke(entries, account);
                let prefix = Key::prefix(account.institution, asset_prefix.as_str());
                entries.put(StateKey::Rights(prefix), Self::Prefix(account));
                entries.put(StateKey::Rights(Key::Shop(account)), Self::Shop { prefix, name: digest(name), until });
            }
            Instruction::Revoke { account } => revoke(entries, account),
            Instruction::Consent { account, is_given } => {
                let end = applied.now.map(|now| now.saturating_add(CONSENT_NOTICE));
                entries.put(StateKey::Rights(Key::Consent(account)), Self::Consent((!is_given).then_some(end)));
            }
        }
    }

    fn stored(key: &StateKey, value: &StateValue) -> Option<Self> {
        let (StateKey::Rights(key), StateValue::Rights(state)) = (key, value) else { return None };
        match (key, &**state) {
            (Key::Shop(account), State::Shop(shop)) => {
                let prefix = Key::prefix(account.institution, shop.asset_prefix.as_str());
                Some(Self::Shop { prefix, name: digest(&shop.name), until: shop.until })
            }
            (_, State::Prefix(account)) => Some(Self::Prefix(*account)),
            (_, State::Consent(end)) => Some(Self::Consent(end.map(Fact::Known))),
            _ => None,
        }
    }

    fn is_in(&self, key: &StateKey, partition: Partition) -> bool {
        match self {
            Self::Prefix(account) => partition.contains(&StateKey::Rights(Key::Shop(*account))),
            Self::Shop { .. } | Self::Consent(_) => partition.contains(key),
        }
    }
}
