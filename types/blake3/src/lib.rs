//! BLAKE3 for short messages, several at a time. Internal to Syndic's crates.
//!
//! A payment needs dozens of hashes of under 200 bytes. The library uses SIMD lanes only within a message of several
//! kilobytes. The results here are those of the library, with which the tests compare every length.
//!
//! Only this crate names `blake3::platform`, which any version may change. It is a crate of its own so that test builds can
//! optimise it fully.
#![allow(clippy::indexing_slicing, clippy::needless_range_loop, reason = "indexes are lanes and words")]

mod compress;

use blake3::hazmat::{HasherExt, hash_derive_key_context};
use blake3::platform::{Platform, le_bytes_from_words_32, words_from_le_bytes_32, words_from_le_bytes_64};
use blake3::{BLOCK_LEN, CHUNK_LEN, Hasher};
use compress::{IV, Inputs, LANES, Words, compress};

const CHUNK_START: u8 = 1;
const CHUNK_END: u8 = 2;
const ROOT: u8 = 8;
const DERIVE_KEY_MATERIAL: u8 = 64;

/// Fewer messages are hashed faster one by one.
const MESSAGES_MIN: usize = 3;

/// The length of an extended output.
pub const EXTENDED_WORDS: usize = 512;

/// Where [`Mode::extend`] puts a word of the output. A sum of outputs needs to be put in order only once.
#[inline]
pub const fn interleaved(index: usize) -> usize {
    let (block, word) = (index / 16, index % 16);
    (block / LANES * 16 + word) * LANES + block % LANES
}

/// Moves each word to its place by [`interleaved`], in loops that the compiler vectorizes.
#[multiversion::multiversion(targets("x86_64+avx512f+avx512vl"))]
fn interleave(plain: &[[u8; 4]; EXTENDED_WORDS], words: &mut [[u8; 4]; EXTENDED_WORDS]) {
    for group in 0..EXTENDED_WORDS / (16 * LANES) {
        for word in 0..16 {
            for lane in 0..LANES {
                words[(group * 16 + word) * LANES + lane] = plain[(group * LANES + lane) * 16 + word];
            }
        }
    }
}

/// The plain hash, or key derivation under one context.
#[derive(Debug, Clone, Copy)]
#[non_exhaustive]
pub struct Mode {
    key: [u32; 8],
    flags: u8,
}

/// The last block of a message, before it is compressed.
struct LastBlock {
    chaining: [u32; 8],
    block: [u8; BLOCK_LEN],
    length: u8,
    flags: u8,
}

#[inline(always)]
fn padded(bytes: &[u8]) -> [u8; BLOCK_LEN] {
    let mut block = [0; BLOCK_LEN];
    block[..bytes.len()].copy_from_slice(bytes);
    block
}

#[inline(always)]
fn hash_in(output: &[Words; 16], lane: usize) -> [u8; 32] {
    le_bytes_from_words_32(&std::array::from_fn(|word| output[word][lane]))
}

impl Mode {
    /// As [`blake3::hash`].
    pub const PLAIN: Self = Self { key: IV, flags: 0 };

    /// As [`blake3::derive_key`].
    pub fn derive_key(context: &str) -> Self {
        Self { key: words_from_le_bytes_32(&hash_derive_key_context(context)), flags: DERIVE_KEY_MATERIAL }
    }

    /// The library's hasher in this mode.
    pub fn hasher(&self) -> Hasher {
        if self.flags == 0 { Hasher::new() } else { Hasher::new_from_context_key(&le_bytes_from_words_32(&self.key)) }
    }

    /// For a message of one chunk.
    #[inline(always)]
    fn last_block(&self, mut message: &[u8]) -> LastBlock {
        let (mut chaining, mut flags) = (self.key, self.flags | CHUNK_START);
        while let Some((block, rest @ [_, ..])) = message.split_first_chunk() {
            Platform::detect().compress_in_place(&mut chaining, block, BLOCK_LEN as u8, 0, flags);
            (message, flags) = (rest, self.flags);
        }
        LastBlock { chaining, block: padded(message), length: message.len() as u8, flags: flags | CHUNK_END | ROOT }
    }

    /// The hash of one message.
    pub fn hash(&self, message: &[u8]) -> [u8; 32] {
        if message.len() > CHUNK_LEN {
            return self.hasher().update(message).finalize().into();
        }
        let LastBlock { mut chaining, block, length, flags } = self.last_block(message);
        Platform::detect().compress_in_place(&mut chaining, &block, length, 0, flags);
        le_bytes_from_words_32(&chaining)
    }

    /// The hash of each message.
    pub fn hash_each(&self, messages: &[&[u8]]) -> Vec<[u8; 32]> {
        let is_alone = |message: &[u8]| messages.len() < MESSAGES_MIN || message.len() > CHUNK_LEN;
        let mut hashes: Vec<_> =
            messages.iter().map(|message| if is_alone(message) { self.hash(message) } else { [0; 32] }).collect();
        let mut waiting = messages.iter().copied().enumerate().filter(|(_, message)| !is_alone(message));
        // The index of each lane's message, and what is left of it. A lane that is done takes the next message.
        let mut lanes: [Option<(usize, &[u8])>; LANES] = [None; LANES];
        let (mut inputs, mut output, mut blocks) = (Inputs::default(), [[0; LANES]; 16], [[0; BLOCK_LEN]; LANES]);
        loop {
            for lane in 0..LANES {
                let start = if lanes[lane].is_none() { CHUNK_START } else { 0 };
                lanes[lane] = lanes[lane].or_else(|| waiting.next());
                let Some((_, rest)) = &mut lanes[lane] else { continue };
                let length = rest.len().min(BLOCK_LEN);
                if let Some(whole) = rest.first_chunk() {
                    blocks[lane] = *whole;
                } else {
                    blocks[lane] = [0; BLOCK_LEN];
                    blocks[lane][..length].copy_from_slice(rest);
                }
                *rest = &rest[length..];
                let end = if rest.is_empty() { CHUNK_END | ROOT } else { 0 };
                (inputs.length[lane], inputs.flags[lane]) = (length as u32, u32::from(self.flags | start | end));
            }
            if lanes.iter().all(Option::is_none) {
                return hashes;
            }
            inputs.load(|lane| &blocks[lane]);
            let starts = inputs.flags.map(|flags| (flags & u32::from(CHUNK_START)).wrapping_neg());
            for word in 0..8 {
                inputs.chaining[word] =
                    std::array::from_fn(|lane| self.key[word] & starts[lane] | output[word][lane] & !starts[lane]);
            }
            compress(&inputs, &mut output);
            for lane in 0..LANES {
                if let Some((index, _)) = lanes[lane].take_if(|(_, rest)| rest.is_empty()) {
                    hashes[index] = hash_in(&output, lane);
                }
            }
        }
    }

    /// The hash of a prefix of at most 64 bytes followed by each pair, as for the nodes of a tree.
    pub fn hash_pairs(&self, prefix: &[u8], pairs: &[[[u8; 32]; 2]]) -> Vec<[u8; 32]> {
        let (length, mut hashes) = (prefix.len() + BLOCK_LEN, Vec::with_capacity(pairs.len()));
        let mut messages = [[padded(prefix), [0; BLOCK_LEN]]; LANES];
        let (mut inputs, mut output) = (Inputs::default(), [[0; LANES]; 16]);
        for group in pairs.chunks(LANES) {
            for (message, pair) in messages.iter_mut().zip(group) {
                message.as_flattened_mut()[prefix.len()..][..BLOCK_LEN].copy_from_slice(pair.as_flattened());
            }
            inputs.chaining = self.key.map(|word| [word; LANES]);
            for block in 0..length.div_ceil(BLOCK_LEN) {
                let rest = length - block * BLOCK_LEN;
                let flags =
                    if block == 0 { CHUNK_START } else { 0 } | if rest <= BLOCK_LEN { CHUNK_END | ROOT } else { 0 };
                (inputs.length, inputs.flags) =
                    ([rest.min(BLOCK_LEN) as u32; LANES], [u32::from(self.flags | flags); LANES]);
                inputs.load(|lane| &messages[lane][block]);
                compress(&inputs, &mut output);
                inputs.chaining.copy_from_slice(&output[..8]);
            }
            hashes.extend((0..group.len()).map(|lane| hash_in(&output, lane)));
        }
        hashes
    }

    /// The first words of the extended output for a message, in the order in which the lanes produce them: see [`interleaved`].
    pub fn extend(&self, message: &[u8], words: &mut [[u8; 4]; EXTENDED_WORDS]) {
        let platform = Platform::detect();
        // With AVX-512 the library has 16 lanes, and is faster although its output must be reordered.
        if message.len() <= CHUNK_LEN && platform.simd_degree() <= LANES {
            return self.extend_in_lanes(message, words);
        }
        let mut plain = [[0; 4]; EXTENDED_WORDS];
        if message.len() > CHUNK_LEN {
            self.hasher().update(message).finalize_xof().fill(plain.as_flattened_mut());
        } else {
            let LastBlock { chaining, block, length, flags } = self.last_block(message);
            platform.xof_many(&chaining, &block, length, 0, flags, plain.as_flattened_mut());
        }
        interleave(&plain, words);
    }

    /// For a message of one chunk.
    fn extend_in_lanes(&self, message: &[u8], words: &mut [[u8; 4]; EXTENDED_WORDS]) {
        let LastBlock { chaining, block, length, flags } = self.last_block(message);
        let mut inputs = Inputs {
            chaining: chaining.map(|word| [word; LANES]),
            block: words_from_le_bytes_64(&block).map(|word| [word; LANES]),
            counter: std::array::from_fn(|lane| lane as u32),
            length: [length.into(); LANES],
            flags: [flags.into(); LANES],
        };
        let mut output = [[0; LANES]; 16];
        for words in words.as_chunks_mut::<{ 16 * LANES }>().0 {
            compress(&inputs, &mut output);
            words.iter_mut().zip(output.as_flattened()).for_each(|(bytes, word)| *bytes = word.to_le_bytes());
            inputs.counter = inputs.counter.map(|counter| counter.wrapping_add(LANES as u32));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn messages_of_every_length_in_any_group_have_the_hashes_of_the_library() {
        let mut bytes = [0; 4096];
        Hasher::new().finalize_xof().fill(&mut bytes);
        let ascending: Vec<&[u8]> = (0..2100).map(|length| &bytes[length % 997..][..length]).collect();
        let mixed: Vec<&[u8]> = (0..2100).map(|index| ascending[index * 601 % 2100]).collect();
        for (mode, library) in
            [(Mode::PLAIN, Hasher::new()), (Mode::derive_key("test"), Hasher::new_derive_key("test"))]
        {
            for count in (1..=33).chain([2100]) {
                for group in ascending.chunks(count).chain(mixed.chunks(count)) {
                    let expected = group.iter().map(|message| library.clone().update(message).finalize());
                    assert!(expected.eq(mode.hash_each(group)), "groups of {count}");
                }
            }
            for length in 0..=BLOCK_LEN {
                let (prefix, pairs) = (ascending[length], &bytes.as_chunks().0.as_chunks().0[..(length + 9) % 20]);
                let hash = |pair: &[[u8; 32]; 2]| library.clone().update(prefix).update(pair.as_flattened()).finalize();
                assert!(pairs.iter().map(hash).eq(mode.hash_pairs(prefix, pairs)), "a prefix of {length} bytes");
            }
            for message in &ascending {
                let [mut found, mut expected] = [[[0; 4]; EXTENDED_WORDS]; 2];
                mode.extend(message, &mut found);
                if message.len() <= CHUNK_LEN {
                    // On a processor with AVX-512, `extend` does not reach the lanes.
                    let mut in_lanes = [[0; 4]; EXTENDED_WORDS];
                    mode.extend_in_lanes(message, &mut in_lanes);
                    assert_eq!(in_lanes, found, "{} bytes", message.len());
                }
                library.clone().update(message).finalize_xof().fill(expected.as_flattened_mut());
                assert!(
                    (0..EXTENDED_WORDS).map(|index| found[interleaved(index)]).eq(expected),
                    "{} bytes",
                    message.len()
                );
            }
        }
    }
}
