//! The ids that were executed and are not yet expired, by the minute of their end of validity and the block: one
//! value for each of these, so that a whole minute goes at once.

use crate::engine::options::Reads;
use crate::engine::table::Table;
use crate::tables;
use syndic_types::hash::Digest;
use syndic_types::numbers::{Height, Timestamp};
use syndic_types::transaction::TransactionId;

pub(crate) struct ExecutedIds;

const ID_BYTES: usize = 32;
const MINUTE_MILLISECONDS: u64 = 60_000;

/// The minute of an end of validity, as the ledger counts them.
pub(crate) const fn minute_of(valid_until: Timestamp) -> u64 {
    valid_until.get() / MINUTE_MILLISECONDS
}

/// The least key of a minute.
pub(crate) fn first_key_of(minute: u64) -> Vec<u8> {
    ExecutedIds::encode_key(&(minute, Height::ZERO))
}

impl Table for ExecutedIds {
    const NAME: &'static str = "executed_ids";
    const READS: Reads = Reads::Ranges;
    const DELETES_RANGES: bool = true;
    type Key = (u64, Height);
    type Value = Vec<TransactionId>;

    fn encode_key((minute, height): &(u64, Height)) -> Vec<u8> {
        [minute.to_be_bytes(), height.get().to_be_bytes()].concat()
    }

    fn decode_key(bytes: &[u8]) -> Option<(u64, Height)> {
        let (minute, height) = bytes.split_at_checked(8)?;
        Some((tables::decode_number(minute)?, tables::decode_height(height)?))
    }

    fn encode_value(value: &Vec<TransactionId>) -> Vec<u8> {
        value.iter().flat_map(|id| *id.0.as_bytes()).collect()
    }

    fn decode_value(bytes: &[u8]) -> Result<Vec<TransactionId>, String> {
        let (ids, rest) = bytes.as_chunks::<ID_BYTES>();
        if !rest.is_empty() {
            return Err(format!("{} bytes is not a whole number of ids", bytes.len()));
        }
        Ok(ids.iter().map(|id| TransactionId(Digest::from_bytes(*id))).collect())
    }
}
