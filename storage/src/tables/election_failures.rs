//! Why the election of an epoch failed, for the elections that this node has executed. They share the metadata family, so that
//! every chain store has the same families.

use crate::engine::metadata::Metadata;
use crate::engine::options::Reads;
use crate::engine::table::Table;
use crate::tables;
use syndic_types::numbers::Epoch;

pub(crate) struct ElectionFailures;

const PREFIX: &[u8] = b"election/";

impl Table for ElectionFailures {
    const NAME: &'static str = Metadata::NAME;
    const READS: Reads = Metadata::READS;
    type Key = Epoch;
    type Value = String;

    fn encode_key(key: &Epoch) -> Vec<u8> {
        [PREFIX, &key.get().to_be_bytes()].concat()
    }

    fn decode_key(bytes: &[u8]) -> Option<Epoch> {
        tables::decode_number(bytes.strip_prefix(PREFIX)?).map(Epoch::new)
    }

    fn encode_value(value: &String) -> Vec<u8> {
        value.as_bytes().to_vec()
    }

    fn decode_value(bytes: &[u8]) -> Result<String, String> {
        String::from_utf8(bytes.to_vec()).map_err(|error| error.to_string())
    }
}
