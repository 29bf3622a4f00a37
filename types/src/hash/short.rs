//! BLAKE3 of messages of one chunk, by the library's compression functions without its hasher around them. The state tree hashes
//! dozens of these for one payment, and the hasher takes one block at a time where the processor could take eight.
//!
//! - the results are those of the library's hasher, with which the tests compare every length;
//! - only this file names `blake3::platform`, which its authors may change in any version: so the version is fixed.
//!
//! Source: BLAKE3 specification, sections 2.2 (constants and flags) and 2.4 (chunk chaining values).

use super::Digest;
use blake3::platform::{Platform, le_bytes_from_words_32, words_from_le_bytes_32};
use blake3::{BLOCK_LEN, IncrementCounter};

const IV: [u32; 8] =
    [0x6a09_e667, 0xbb67_ae85, 0x3c6e_f372, 0xa54f_f53a, 0x510e_527f, 0x9b05_688c, 0x1f83_d9ab, 0x5be0_cd19];
const CHUNK_START: u8 = 1;
const CHUNK_END: u8 = 2;
const ROOT: u8 = 8;
const DERIVE_KEY_MATERIAL: u8 = 64;

/// `derive_key` of a message under the key of a context; `None` if it has more than one block.
pub(super) fn derived(context: &[u8; 32], message: &[u8]) -> Option<Digest> {
    last_block(context, message, CHUNK_START | DERIVE_KEY_MATERIAL)
}

/// The plain hash of each of some messages, of any length.
pub(crate) fn plain_each(messages: &[&[u8]]) -> Vec<Digest> {
    let mut digests = vec![Digest::ZERO; messages.len()];
    let mut all: Vec<(&[u8], &mut Digest)> = messages.iter().copied().zip(&mut digests).collect();
    let before_last = |message: &[u8]| message.len().saturating_sub(1) / BLOCK_LEN;
    all.sort_unstable_by_key(|(message, _)| before_last(message));
    for alike in all.chunk_by_mut(|left, right| before_last(left.0) == before_last(right.0)) {
        // The library wants to know the number of blocks when it is compiled.
        macro_rules! by_blocks {
            ($($blocks:literal)*) => {
                match alike.first().map(|(message, _)| before_last(message)) {
                    $(Some($blocks) => side_by_side::<{ $blocks * BLOCK_LEN }>(alike),)*
                    _ => None,
                }
            };
        }
        if by_blocks!(1 2 3 4 5 6 7 8 9 10 11 12 13 14 15).is_none() {
            alike.iter_mut().for_each(|(message, digest)| **digest = Digest(*blake3::hash(message).as_bytes()));
        }
    }
    digests
}

/// Hashes messages that have so many bytes before their last block.
fn side_by_side<const BYTES: usize>(alike: &mut [(&[u8], &mut Digest)]) -> Option<()> {
    let firsts: Vec<&[u8; BYTES]> = alike.iter().map(|(message, _)| message.first_chunk()).collect::<Option<_>>()?;
    let mut chained = vec![[0; 32]; firsts.len()];
    Platform::detect().hash_many(&firsts, &IV, 0, IncrementCounter::No, 0, CHUNK_START, 0, chained.as_flattened_mut());
    for ((message, digest), chained) in alike.iter_mut().zip(&chained) {
        **digest = last_block(chained, message.get(BYTES..)?, 0)?;
    }
    Some(())
}

#[inline]
fn last_block(chained: &[u8; 32], bytes: &[u8], flags: u8) -> Option<Digest> {
    let (mut block, mut words) = ([0; BLOCK_LEN], words_from_le_bytes_32(chained));
    block.get_mut(..bytes.len())?.copy_from_slice(bytes);
    let length = u8::try_from(bytes.len()).ok()?;
    Platform::detect().compress_in_place(&mut words, &block, length, 0, flags | CHUNK_END | ROOT);
    Some(Digest(le_bytes_from_words_32(&words)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::hash::{Context, hash};

    fn bytes() -> Vec<u8> {
        let mut bytes = vec![0; 4096];
        blake3::Hasher::new().finalize_xof().fill(&mut bytes);
        bytes
    }

    #[test]
    fn messages_of_every_length_in_any_company_have_the_hashes_of_the_library() {
        let bytes = bytes();
        let ascending: Vec<&[u8]> = (0..2100).map(|length| &bytes[length % 997..][..length]).collect();
        let mixed: Vec<&[u8]> = (0..2100).map(|place| ascending[place * 601 % 2100]).collect();
        for together in (1..=33).chain([2100]) {
            for some in ascending.chunks(together).chain(mixed.chunks(together)) {
                let expected: Vec<_> = some.iter().map(|message| Digest(*blake3::hash(message).as_bytes())).collect();
                assert_eq!(plain_each(some), expected, "{together} together");
            }
        }
    }

    #[test]
    fn a_short_message_has_the_hash_of_the_library_in_every_context() {
        let bytes = bytes();
        for (context, length) in Context::ALL.iter().flat_map(|context| (0..130).map(move |length| (*context, length)))
        {
            let expected = blake3::derive_key(context.text(), &bytes[..length]);
            assert_eq!(hash(context, &bytes[..length]), Digest(expected), "{context:?} {length}");
        }
    }
}
