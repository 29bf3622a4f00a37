//! What is known of a batch by its digest: when it was made, author, epoch, size.

use crate::engine::options::Reads;
use crate::engine::table::Table;
use crate::tables;
use syndic_types::codec;
use syndic_types::hash::Digest;
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::{Epoch, Timestamp};

pub(crate) struct BatchIndex;

impl Table for BatchIndex {
    const NAME: &'static str = "batch_index";
    const READS: Reads = Reads::Points;
    type Key = Digest;
    type Value = (Timestamp, InstitutionCode, Epoch, u64);

    fn encode_key(key: &Digest) -> Vec<u8> {
        key.as_bytes().to_vec()
    }

    fn decode_key(bytes: &[u8]) -> Option<Digest> {
        bytes.try_into().ok().map(Digest::from_bytes)
    }

    fn encode_value(value: &(Timestamp, InstitutionCode, Epoch, u64)) -> Vec<u8> {
        codec::encode(value)
    }

    fn decode_value(bytes: &[u8]) -> Result<(Timestamp, InstitutionCode, Epoch, u64), String> {
        tables::decode(bytes)
    }
}
