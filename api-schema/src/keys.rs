//! Public keys with their weights.

use serde::{Deserialize, Serialize};
use syndic_types::account::KeySet;
use utoipa::ToSchema;

/// A public key and its signing weight.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct WeightedKey {
    /// The public key: `ed25519:` and 64 hexadecimal digits.
    pub key: String,
    /// The weight that this key's signature contributes towards the threshold.
    pub weight: u32,
}

/// The keys of a set, as the API writes them.
pub fn weighted_keys(keys: &KeySet) -> Vec<WeightedKey> {
    keys.keys.iter().map(|key| WeightedKey { key: key.key.to_string(), weight: key.weight }).collect()
}
