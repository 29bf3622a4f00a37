//! Quorums of attestations by height; a light client needs no other.

use crate::engine::options::Reads;
use crate::engine::table::Table;
use crate::tables;
use syndic_types::certificate::AttestationCertificate;
use syndic_types::codec;
use syndic_types::numbers::Height;

pub(crate) struct Attestations;

impl Table for Attestations {
    const NAME: &'static str = "attestations";
    const READS: Reads = Reads::Points;
    type Key = Height;
    type Value = AttestationCertificate;

    fn encode_key(key: &Height) -> Vec<u8> {
        tables::encode_height(key)
    }

    fn decode_key(bytes: &[u8]) -> Option<Height> {
        tables::decode_height(bytes)
    }

    fn encode_value(value: &AttestationCertificate) -> Vec<u8> {
        codec::encode(value)
    }

    fn decode_value(bytes: &[u8]) -> Result<AttestationCertificate, String> {
        tables::decode(bytes)
    }
}
