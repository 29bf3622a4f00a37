//! The groups of records of the vote journal, numbered without gaps in the order in which they were written.

use crate::engine::options::Reads;
use crate::engine::table::Table;
use crate::tables;

pub(crate) struct JournalGroups;

impl Table for JournalGroups {
    const NAME: &'static str = "journal_groups";
    const READS: Reads = Reads::Ranges;
    const DELETES_RANGES: bool = true;
    type Key = u64;
    type Value = Vec<u8>;

    fn encode_key(key: &u64) -> Vec<u8> {
        key.to_be_bytes().to_vec()
    }

    fn decode_key(bytes: &[u8]) -> Option<u64> {
        tables::decode_number(bytes)
    }

    fn encode_value(value: &Vec<u8>) -> Vec<u8> {
        value.clone()
    }

    fn decode_value(bytes: &[u8]) -> Result<Vec<u8>, String> {
        Ok(bytes.to_vec())
    }
}
