//! The roots that this node found after each block, by height: so that two nodes can be compared at any height.

use crate::engine::options::Reads;
use crate::engine::table::Table;
use crate::tables;
use syndic_types::codec;
use syndic_types::hash::Digest;
use syndic_types::numbers::Height;

pub(crate) struct Roots;

impl Table for Roots {
    const NAME: &'static str = "roots";
    const READS: Reads = Reads::Points;
    type Key = Height;
    /// State root, receipts root.
    type Value = (Digest, Digest);

    fn encode_key(key: &Height) -> Vec<u8> {
        tables::encode_height(key)
    }

    fn decode_key(bytes: &[u8]) -> Option<Height> {
        tables::decode_height(bytes)
    }

    fn encode_value(value: &(Digest, Digest)) -> Vec<u8> {
        codec::encode(value)
    }

    fn decode_value(bytes: &[u8]) -> Result<(Digest, Digest), String> {
        tables::decode(bytes)
    }
}
