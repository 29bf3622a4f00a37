//! The state: what every state root commits to. Keys are ordered by their encodings.

use crate::engine::options::Reads;
use crate::engine::table::Table;
use crate::tables;
use syndic_types::codec;
use syndic_types::state::{StateKey, StateValue};

pub(crate) struct State;

impl Table for State {
    const NAME: &'static str = "state";
    const READS: Reads = Reads::Seldom;
    type Key = StateKey;
    type Value = StateValue;

    fn encode_key(key: &StateKey) -> Vec<u8> {
        codec::encode(key)
    }

    fn decode_key(bytes: &[u8]) -> Option<StateKey> {
        tables::decode(bytes).ok()
    }

    fn encode_value(value: &StateValue) -> Vec<u8> {
        codec::encode(value)
    }

    fn decode_value(bytes: &[u8]) -> Result<StateValue, String> {
        tables::decode(bytes)
    }
}
