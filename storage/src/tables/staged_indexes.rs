//! The account histories and transaction locations that each block adds, by height. Only the temporary chain of a backfill
//! has them. They share the metadata family, so that every chain store has the same families.

use crate::engine::metadata::Metadata;
use crate::engine::options::Reads;
use crate::engine::sorted_run::Run;
use crate::engine::table::Table;
use crate::tables;
use crate::tables::runs::Runs;
use syndic_types::numbers::Height;

pub(crate) struct StagedIndexes;

const PREFIX: &[u8] = b"staged/";

impl Table for StagedIndexes {
    const NAME: &'static str = Metadata::NAME;
    const READS: Reads = Metadata::READS;
    type Key = Height;
    type Value = Run;

    fn encode_key(key: &Height) -> Vec<u8> {
        [PREFIX, tables::encode_height(key).as_slice()].concat()
    }

    fn decode_key(bytes: &[u8]) -> Option<Height> {
        tables::decode_height(bytes.strip_prefix(PREFIX)?)
    }

    fn encode_value(value: &Run) -> Vec<u8> {
        Runs::encode_value(value)
    }

    fn decode_value(bytes: &[u8]) -> Result<Run, String> {
        Runs::decode_value(bytes)
    }
}
