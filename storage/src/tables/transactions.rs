//! Where each executed transaction is, by its id: height, position of the receipt, batch within the block, place
//! within the batch. What is derived from these (the batch's digest) is read from the block.

use crate::engine::options::Reads;
use crate::engine::table::{Expiry, Table};
use crate::tables;
use syndic_types::codec;
use syndic_types::hash::Digest;
use syndic_types::numbers::Height;
use syndic_types::transaction::TransactionId;

pub(crate) struct Transactions;

/// The place of a transaction that was executed before this chain began with a snapshot: it must not be executed again, and
/// more is not known of it here.
pub(crate) const ELSEWHERE: (Height, u32, u16, u16) = (Height::ZERO, u32::MAX, u16::MAX, u16::MAX);

impl Table for Transactions {
    const NAME: &'static str = "transactions";
    const READS: Reads = Reads::Points;
    const IS_INDEX: bool = true;
    // The age of an id from a snapshot is not known, so it stays.
    const EXPIRY: Expiry = Expiry::IfLean(|_, value, floor| {
        floor > 0 && Self::decode_value(value).is_ok_and(|place| place != ELSEWHERE && place.0.get() < floor)
    });
    type Key = TransactionId;
    type Value = (Height, u32, u16, u16);

    fn encode_key(key: &TransactionId) -> Vec<u8> {
        key.0.as_bytes().to_vec()
    }

    fn decode_key(bytes: &[u8]) -> Option<TransactionId> {
        bytes.try_into().ok().map(|bytes| TransactionId(Digest::from_bytes(bytes)))
    }

    fn encode_value(value: &Self::Value) -> Vec<u8> {
        codec::encode(value)
    }

    fn decode_value(bytes: &[u8]) -> Result<Self::Value, String> {
        tables::decode(bytes)
    }
}
