//! The tables: one file for each column family, with the form of its keys and values.
//!
//! - keys that are scanned in order are big-endian; all else is in the one codec;
//! - a value that does not decode is damage, never absence.

pub(crate) use crate::engine::table::decode;
use syndic_types::numbers::Height;

pub(crate) mod attestations;
pub(crate) mod batch_bodies;
pub(crate) mod batch_index;
pub(crate) mod batch_times;
pub(crate) mod block_heights;
pub(crate) mod blocks;
pub(crate) mod election_failures;
pub(crate) mod epochs;
pub(crate) mod executed_ids;
pub(crate) mod finalizations;
pub(crate) mod histories;
pub(crate) mod journal_groups;
pub(crate) mod receipts;
pub(crate) mod roots;
pub(crate) mod runs;
pub(crate) mod staged_indexes;
pub(crate) mod state;
pub(crate) mod transactions;

pub(crate) fn encode_height(height: &Height) -> Vec<u8> {
    height.get().to_be_bytes().to_vec()
}

pub(crate) fn decode_height(bytes: &[u8]) -> Option<Height> {
    decode_number(bytes).map(Height::new)
}

pub(crate) fn decode_number(bytes: &[u8]) -> Option<u64> {
    bytes.try_into().ok().map(u64::from_be_bytes)
}

/// Whether a key ends with a height below a floor.
pub(crate) fn ends_with_height_below(key: &[u8], _value: &[u8], floor: u64) -> bool {
    key.last_chunk().is_some_and(|height| u64::from_be_bytes(*height) < floor)
}
