//! The height of a block by its digest.

use crate::engine::options::Reads;
use crate::engine::table::Table;
use crate::tables;
use syndic_types::codec;
use syndic_types::hash::Digest;
use syndic_types::numbers::Height;

pub(crate) struct BlockHeights;

impl Table for BlockHeights {
    const NAME: &'static str = "block_heights";
    const READS: Reads = Reads::Points;
    type Key = Digest;
    type Value = Height;

    fn encode_key(key: &Digest) -> Vec<u8> {
        key.as_bytes().to_vec()
    }

    fn decode_key(bytes: &[u8]) -> Option<Digest> {
        bytes.try_into().ok().map(Digest::from_bytes)
    }

    fn encode_value(value: &Height) -> Vec<u8> {
        codec::encode(value)
    }

    fn decode_value(bytes: &[u8]) -> Result<Height, String> {
        tables::decode(bytes)
    }
}
