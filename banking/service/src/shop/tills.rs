//! Which of a shop's tills did something. A till's tag is the end of its key, and is part of its sale numbers.

use crate::Service;
use crate::failure::Failure;
use crate::history::content::BatchReader;
use std::collections::{BTreeMap, BTreeSet};
use syndic_storage::StatePrefix;
use syndic_types::account::AccountId;
use syndic_types::families::restricted_key::Permission;
use syndic_types::instruction::{Actor, Instruction};
use syndic_types::signature::PublicKey;
use syndic_types::state::{KeyPrefix, StateKey, StateValue};
use syndic_types::transaction::TransactionId;

/// The most restricted keys of a shop that are read.
const KEYS_MAX: usize = 10_000;

pub(super) fn tag_of(key: &str) -> String {
    key.get(key.len().saturating_sub(4)..).unwrap_or_default().to_uppercase()
}

/// The sale number with which a till begins the note of a card or a link.
pub(super) fn sale_in_note(note: &str) -> &str {
    note.split_once(" · ").map_or(note, |(sale, _)| sale)
}

/// A shop's present keys.
pub(super) struct Tills {
    /// The keys that can redeem, with their labels.
    pub(super) names: BTreeMap<PublicKey, String>,
    others: BTreeSet<PublicKey>,
}

impl Tills {
    pub(super) fn of(service: &Service, shop: AccountId) -> Result<Self, Failure> {
        let others = service.account_state(shop)?.keys.keys.iter().map(|own| own.key).collect();
        let mut tills = Self { names: BTreeMap::new(), others };
        let snapshot = service.shared.store.snapshot()?;
        let prefix = StatePrefix::Of(KeyPrefix::RestrictedKey.then(&Actor::Account(shop)));
        for entry in snapshot.scan(prefix, None)?.take(KEYS_MAX) {
            let (StateKey::RestrictedKey(key), StateValue::RestrictedKey(state)) = entry? else { continue };
            if state.terms.permissions.contains(&Permission::Redeem) {
                tills.names.insert(key.key, state.terms.label.as_str().to_owned());
            } else {
                tills.others.insert(key.key);
            }
        }
        Ok(tills)
    }

    /// The tag of the till that signed one of the shop's transactions. An unknown key is that of a revoked till, unless a
    /// known one has signed too, or the transaction has an idempotency key, as every task of an SDK has.
    pub(super) fn signer_of(&self, service: &Service, id: TransactionId) -> Result<Option<String>, Failure> {
        let Some((signers, has_claim)) = signing_of(service, id)? else { return Ok(None) };
        let revoked = signers.first().filter(|_| !has_claim && signers.iter().all(|key| !self.others.contains(key)));
        Ok(signers.iter().find(|key| self.names.contains_key(key)).or(revoked).map(|key| tag_of(&key.to_string())))
    }
}

/// A transaction's signers, and whether it claims an idempotency key.
fn signing_of(service: &Service, id: TransactionId) -> Result<Option<(Vec<PublicKey>, bool)>, Failure> {
    let mut batches = BatchReader::new(service);
    let Some(signed) = service.locate(&id)?.and_then(|at| batches.transaction(&id, &at)) else { return Ok(None) };
    let has_claim = signed.content.instructions.iter().any(|each| matches!(each, Instruction::Idempotency(_)));
    Ok(Some((signed.content.signers.to_vec(), has_claim)))
}
