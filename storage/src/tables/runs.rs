//! What each block changed in the tables whose keys lie scattered, by height, until table files have it: see
//! `crate::chain::write_buffer`. In the family that every instance has, so that data of before needs no change.

use crate::engine::database::DEFAULT_FAMILY;
use crate::engine::options::Reads;
use crate::engine::sorted_run::Run;
use crate::engine::table::Table;
use crate::tables;
use syndic_types::numbers::Height;

pub(crate) struct Runs;

impl Table for Runs {
    const NAME: &'static str = DEFAULT_FAMILY;
    const READS: Reads = Reads::Ranges;
    const DELETES_RANGES: bool = true;
    type Key = Height;
    type Value = Run;

    fn encode_key(key: &Height) -> Vec<u8> {
        tables::encode_height(key)
    }

    fn decode_key(bytes: &[u8]) -> Option<Height> {
        tables::decode_height(bytes)
    }

    fn encode_value(value: &Run) -> Vec<u8> {
        value.bytes().to_vec()
    }

    fn decode_value(bytes: &[u8]) -> Result<Run, String> {
        Run::parse(bytes.to_vec()).ok_or_else(|| "a write buffer entry is truncated".to_owned())
    }
}
