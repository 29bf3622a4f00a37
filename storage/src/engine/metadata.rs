//! What an instance notes about itself, by name.

use crate::engine::options::Reads;
use crate::engine::table;
use crate::engine::table::Table;
use syndic_types::codec;
use syndic_types::genesis::ChainId;

pub(crate) struct Metadata;

/// The format of all that an instance stores; written last at its creation.
pub(crate) const FORMAT: &str = "format";
pub(crate) const FORMAT_TEXT: &str = "7";
pub(crate) const FORMAT_VALUE: &[u8] = FORMAT_TEXT.as_bytes();
/// The chain that it belongs to.
pub(crate) const CHAIN: &str = "chain";
/// The last executed block.
pub(crate) const HEAD: &str = "head";
/// Present if the last process closed the instance.
pub(crate) const CLEAN: &str = "clean";
/// The secret half of the vote key.
pub(crate) const VOTE_KEY: &str = "vote_key";
/// How often the journal was opened.
pub(crate) const STARTS: &str = "starts";
/// Below what the journal was pruned, and its first group.
pub(crate) const FLOOR: &str = "floor";
/// The newest recovery that the node of a vote key follows.
pub(crate) const FOLLOWED: &str = "followed";
/// The snapshot with which the chain began, if it was not the genesis.
pub(crate) const ORIGIN: &str = "origin";
/// The newest block that may lack a batch.
pub(crate) const LOST_BATCHES: &str = "lost_batches";
/// How far the batches were looked through for abandoned ones.
pub(crate) const LOOKED_THROUGH: &str = "looked_through";

pub(crate) fn encode_chain(chain: ChainId) -> Vec<u8> {
    codec::encode(&chain)
}

pub(crate) fn decode_chain(bytes: Vec<u8>) -> Option<ChainId> {
    table::decode(&bytes).ok()
}

impl Table for Metadata {
    const NAME: &'static str = "metadata";
    const READS: Reads = Reads::Ranges;
    type Key = &'static str;
    type Value = Vec<u8>;

    fn encode_key(key: &&'static str) -> Vec<u8> {
        key.as_bytes().to_vec()
    }

    fn decode_key(bytes: &[u8]) -> Option<&'static str> {
        [FORMAT, CHAIN, HEAD, CLEAN, VOTE_KEY, STARTS, FLOOR, FOLLOWED, ORIGIN, LOST_BATCHES, LOOKED_THROUGH]
            .into_iter()
            .find(|name| name.as_bytes() == bytes)
    }

    fn encode_value(value: &Vec<u8>) -> Vec<u8> {
        value.clone()
    }

    fn decode_value(bytes: &[u8]) -> Result<Vec<u8>, String> {
        Ok(bytes.to_vec())
    }
}
