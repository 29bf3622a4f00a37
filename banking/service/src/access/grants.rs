//! The restricted keys that an account has granted.

use crate::failure::{Failure, unreadable};
use syndic_node_core::context::NodeContext;
use syndic_node_core::process::clock;
use syndic_types::account::AccountId;
use syndic_types::families::restricted_key::{self, Key, Permission};
use syndic_types::hash::Digest;
use syndic_types::instruction::{Actor, Instruction};
use syndic_types::numbers::Timestamp;
use syndic_types::signature::PublicKey;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::transaction::Transaction;

/// Whether a key is a valid restricted key of the account with this permission.
pub fn is_granted(
    shared: &NodeContext,
    account: AccountId,
    key: PublicKey,
    permission: Permission,
) -> Result<bool, Failure> {
    let owner = Actor::Account(account);
    let Some(StateValue::RestrictedKey(granted)) = shared.store.state(&StateKey::RestrictedKey(Key { owner, key }))?
    else {
        return Ok(false);
    };
    let moment = shared.epoch().moment(clock::now());
    Ok(Some(granted.granted_by) == keys_digest(shared, owner)?
        && moment.now < granted.terms.until
        && !shared
            .store
            .with_state(|state| syndic_ledger::is_dismissed(state, moment, Key { owner, key }))
            .map_err(unreadable)?
        && granted.terms.permissions.contains(&permission))
}

pub fn keys_digest(shared: &NodeContext, actor: Actor) -> Result<Option<Digest>, Failure> {
    shared.store.with_state(|state| syndic_ledger::keys_digest(state, actor)).map_err(unreadable)
}

/// The key that an instruction grants, with its expiry, or revokes.
pub(crate) fn grant_in(instruction: &Instruction) -> Option<(Key, Option<Timestamp>)> {
    let Instruction::RestrictedKey(change) = instruction else { return None };
    Some(match &**change {
        restricted_key::Instruction::Grant(key, terms) => (*key, Some(terms.until)),
        restricted_key::Instruction::Revoke(key) => (*key, None),
    })
}

/// Whether a signer is a key of the account other than a payment code. A guessed code is no key of it at all.
pub fn has_lasting_key(shared: &NodeContext, account: AccountId, content: &Transaction) -> Result<bool, Failure> {
    let store = &shared.store;
    if let Some(StateValue::Account(state)) = store.state(&StateKey::Account(account))?
        && state.keys.keys.iter().any(|own| content.signers.contains(&own.key))
    {
        return Ok(true);
    }
    for key in content.signers.iter().take(restricted_key::SIGNERS_MAX) {
        let granted = store.state(&StateKey::RestrictedKey(Key { owner: Actor::Account(account), key: *key }))?;
        if let Some(StateValue::RestrictedKey(granted)) = granted
            && !granted.terms.permissions.contains(&Permission::PayOnce)
        {
            return Ok(true);
        }
    }
    Ok(false)
}
