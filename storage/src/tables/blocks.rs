//! Blocks by height.

use crate::engine::options::Reads;
use crate::engine::table::Table;
use crate::tables;
use syndic_types::block::Block;
use syndic_types::codec;
use syndic_types::numbers::Height;

pub(crate) struct Blocks;

impl Table for Blocks {
    const NAME: &'static str = "blocks";
    const READS: Reads = Reads::Points;
    type Key = Height;
    type Value = Block;

    fn encode_key(key: &Height) -> Vec<u8> {
        tables::encode_height(key)
    }

    fn decode_key(bytes: &[u8]) -> Option<Height> {
        tables::decode_height(bytes)
    }

    fn encode_value(value: &Block) -> Vec<u8> {
        codec::encode(value)
    }

    fn decode_value(bytes: &[u8]) -> Result<Block, String> {
        tables::decode(bytes)
    }
}
