//! Which batches were made when, without their bodies; the value is author, epoch and size.

use crate::engine::options::Reads;
use crate::engine::table::Table;
use crate::tables;
use crate::tables::batch_bodies::{decode_time_and_digest, encode_time_and_digest};
use syndic_types::codec;
use syndic_types::hash::Digest;
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::{Epoch, Timestamp};

pub(crate) struct BatchTimes;

impl Table for BatchTimes {
    const NAME: &'static str = "batch_times";
    const READS: Reads = Reads::Ranges;
    type Key = (Timestamp, Digest);
    type Value = (InstitutionCode, Epoch, u64);

    fn encode_key(key: &(Timestamp, Digest)) -> Vec<u8> {
        encode_time_and_digest(key)
    }

    fn decode_key(bytes: &[u8]) -> Option<(Timestamp, Digest)> {
        decode_time_and_digest(bytes)
    }

    fn encode_value(value: &(InstitutionCode, Epoch, u64)) -> Vec<u8> {
        codec::encode(value)
    }

    fn decode_value(bytes: &[u8]) -> Result<(InstitutionCode, Epoch, u64), String> {
        tables::decode(bytes)
    }
}
