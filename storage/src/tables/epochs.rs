//! The terms of every epoch that has been elected.

use crate::engine::options::Reads;
use crate::engine::table::Table;
use crate::tables;
use syndic_types::codec;
use syndic_types::epoch::EpochTerms;
use syndic_types::numbers::Epoch;

pub(crate) struct Epochs;

impl Table for Epochs {
    const NAME: &'static str = "epochs";
    const READS: Reads = Reads::Points;
    type Key = Epoch;
    type Value = EpochTerms;

    fn encode_key(key: &Epoch) -> Vec<u8> {
        key.get().to_be_bytes().to_vec()
    }

    fn decode_key(bytes: &[u8]) -> Option<Epoch> {
        tables::decode_number(bytes).map(Epoch::new)
    }

    fn encode_value(value: &EpochTerms) -> Vec<u8> {
        codec::encode(value)
    }

    fn decode_value(bytes: &[u8]) -> Result<EpochTerms, String> {
        tables::decode(bytes)
    }
}
