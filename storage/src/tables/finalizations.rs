//! Finalizations by the height of the block that they name; not every block has one of its own.

use crate::engine::options::Reads;
use crate::engine::table::Table;
use crate::tables;
use syndic_types::certificate::Certificate;
use syndic_types::codec;
use syndic_types::numbers::Height;

pub(crate) struct Finalizations;

impl Table for Finalizations {
    const NAME: &'static str = "finalizations";
    const READS: Reads = Reads::Points;
    type Key = Height;
    type Value = Certificate;

    fn encode_key(key: &Height) -> Vec<u8> {
        tables::encode_height(key)
    }

    fn decode_key(bytes: &[u8]) -> Option<Height> {
        tables::decode_height(bytes)
    }

    fn encode_value(value: &Certificate) -> Vec<u8> {
        codec::encode(value)
    }

    fn decode_value(bytes: &[u8]) -> Result<Certificate, String> {
        tables::decode(bytes)
    }
}
