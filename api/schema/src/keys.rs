//! Public keys with their weights.

use crate::field_error::FieldError;
use syndic_api_schema_derive::json;
use syndic_types::account::{self, KeySet};
use syndic_types::codec::List;
use syndic_types::signature::PublicKey;

/// A public key and its signing weight.
#[json]
#[serde(deny_unknown_fields)]
pub struct WeightedKey {
    /// The public key: `ed25519:` and 64 hexadecimal digits. A request can also give a P-256 or SM2 key, as `p256:` or
    /// `sm2:` and 66 digits; answers show its fingerprint, which starts with `ed25519:70323536` or `ed25519:736d3200`.
    pub key: String,
    /// The weight that this key's signature contributes towards the threshold.
    pub weight: u32,
}

/// The keys of a set, as the API writes them.
pub fn weighted_keys(keys: &KeySet) -> Vec<WeightedKey> {
    keys.keys.iter().map(|key| WeightedKey { key: key.key.to_string(), weight: key.weight }).collect()
}

/// A key in words, with its type if its text does not show that.
pub(crate) fn key_text(key: PublicKey) -> String {
    if key.is_fingerprint() { format!("{key} ({})", key.scheme().title()) } else { key.to_string() }
}

/// The keys of a set in words.
pub(crate) fn keys_text(keys: &KeySet) -> String {
    match &*keys.keys {
        [key] => key_text(key.key),
        several => {
            let each: Vec<String> =
                several.iter().map(|key| format!("{} (weight {})", key_text(key.key), key.weight)).collect();
            format!("{}, with threshold {}", each.join(", "), keys.threshold)
        }
    }
}

/// The set that the API's keys stand for.
pub(crate) fn key_set(keys: &[WeightedKey], threshold: u32) -> Result<KeySet, FieldError> {
    let invalid = |reason: String| FieldError::Invalid { field: "keys", reason };
    let read = |key: &WeightedKey| {
        let parsed = key.key.parse().map_err(|reason| invalid(format!("{}: {reason}", key.key)))?;
        Ok(account::WeightedKey { key: parsed, weight: key.weight })
    };
    let keys = keys.iter().map(read).collect::<Result<Vec<_>, FieldError>>()?;
    let set = KeySet { threshold, keys: List::try_from(keys).map_err(|reason| invalid(reason.to_string()))? };
    set.check().map_err(|reason| invalid(reason.to_string()))?;
    Ok(set)
}
