//! Batches, whole, in the order in which they were made: so old ones lie together, are never rewritten beside new
//! ones, and go together.

use crate::engine::options::Reads;
use crate::engine::table::Table;
use syndic_types::hash::Digest;
use syndic_types::numbers::Timestamp;

pub(crate) struct BatchBodies;

pub(crate) fn encode_time_and_digest((created, digest): &(Timestamp, Digest)) -> Vec<u8> {
    let mut key = created.get().to_be_bytes().to_vec();
    key.extend_from_slice(digest.as_bytes());
    key
}

pub(crate) fn decode_time_and_digest(bytes: &[u8]) -> Option<(Timestamp, Digest)> {
    let (created, digest) = bytes.split_first_chunk::<8>()?;
    Some((Timestamp::new(u64::from_be_bytes(*created)), Digest::from_bytes(digest.try_into().ok()?)))
}

impl Table for BatchBodies {
    const NAME: &'static str = "batch_bodies";
    const READS: Reads = Reads::Points;
    type Key = (Timestamp, Digest);
    type Value = Vec<u8>;

    fn encode_key(key: &(Timestamp, Digest)) -> Vec<u8> {
        encode_time_and_digest(key)
    }

    fn decode_key(bytes: &[u8]) -> Option<(Timestamp, Digest)> {
        decode_time_and_digest(bytes)
    }

    fn encode_value(value: &Vec<u8>) -> Vec<u8> {
        value.clone()
    }

    fn decode_value(bytes: &[u8]) -> Result<Vec<u8>, String> {
        Ok(bytes.to_vec())
    }
}
