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
/// The length of the end-to-end id of a payment by code.
const CODE_REFERENCE_LENGTH: usize = 32;

pub(super) fn tag_of(key: &str) -> String {
    key.get(key.len().saturating_sub(4)..).unwrap_or_default().to_uppercase()
}

/// The tag in a sale number that a till has made: `1227-9F3A-K7M2QX`, or `1001~9F3A-K7M2QX` with the shop's own number. Only such
/// a number is known to be unique.
pub(super) fn tag_in(number: &str) -> Option<String> {
    let has = |text: &str, length: usize, radix: u32| {
        text.len() == length && text.chars().all(|each| each.is_digit(radix) && !each.is_lowercase())
    };
    let is_date = |day: &str| has(day, 4, 10) && ("0101"..="1231").contains(&day);
    let own = number.rsplit_once('~').filter(|(own, _)| !own.is_empty());
    let (_, end) = own.or_else(|| number.split_once('-').filter(|(day, _)| is_date(day)))?;
    let (tag, random) = end.split_once('-')?;
    // Invoice numbers of this shape have only digits.
    let has_letter = end.contains(|each: char| each.is_ascii_uppercase());
    (has(tag, 4, 16) && has(random, 6, 36) && has_letter).then(|| tag.to_owned())
}

/// The sale number of a payment or a payment request. It is the end-to-end id, except with a payment code: there the id is the
/// code's reference, and the number is the text.
pub(super) fn sale_number(id: Option<&str>, text: Option<&str>) -> Option<String> {
    let is_by_code = id.is_some_and(|id| id.len() == CODE_REFERENCE_LENGTH && tag_in(id).is_none());
    text.filter(|text| is_by_code && tag_in(text).is_some())
        .or(id)
        .filter(|number| !number.is_empty())
        .map(str::to_owned)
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
