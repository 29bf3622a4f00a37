//! A shop's agreement to accept another's voucher. Anybody's terms can name any shop, so only this shows that it does.
//!
//! The shop claims an idempotency key, which every node can read, and which lasts for `order_retention`. The newest key counts.
//! Each statement has two keys, so that it can be renewed before it ends.

use crate::failure::Failure;
use syndic_rules::duplicates::decisions::KeyText;
use syndic_storage::StateSnapshot;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::idempotency::{DECISION_PREFIX, Key};
use syndic_types::instruction::Actor;
use syndic_types::numbers::Timestamp;
use syndic_types::state::StateValue;
use syndic_types::used_keys::find_claim;

/// What a shop has said about a voucher.
pub(super) struct Consent {
    /// Until when its agreement lasts, if that is in force.
    pub(super) until: Option<Timestamp>,
    /// The unused keys with which it can agree, and withdraw.
    pub(super) agreement_key: Option<KeyText>,
    pub(super) withdrawal_key: Option<KeyText>,
}

pub(super) fn consent(snapshot: &StateSnapshot<'_>, shop: AccountId, asset: AssetCode) -> Result<Consent, Failure> {
    let now = snapshot.head().timestamp;
    let read = |word: &str| -> Result<(Option<Timestamp>, Option<KeyText>), Failure> {
        let (mut last, mut unused) = (None, None);
        for number in 1..=2 {
            let key: KeyText = format!("{DECISION_PREFIX}{word}:{asset}:{number}").parse().unwrap_or_default();
            match find_claim(Key::of(Actor::Account(shop), &key), |key| snapshot.get(key))? {
                Some(StateValue::Idempotency(claim)) if now < claim.until => last = last.max(Some(claim.until)),
                _ => unused = unused.or(Some(key)),
            }
        }
        Ok((last, unused))
    };
    let (agreed, agreement_key) = read("accepts")?;
    let (withdrawn, withdrawal_key) = read("declines")?;
    Ok(Consent { until: agreed.filter(|_| agreed > withdrawn), agreement_key, withdrawal_key })
}
