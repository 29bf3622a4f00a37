//! A state tree that is built of entries in any order.
//!
//! - entries wait packed as in their buckets, by the first byte of their key's digest, and each of these parts is freed as its
//!   buckets are made: the state is never in memory twice, and each bucket is allocated once;
//! - a key that is added twice is in its bucket twice, so the root is that of no state.

use super::{Entry, StateTree, bucket, parents};
use syndic_types::hash::{self, Context, Digest};
use syndic_types::proof::{bucket_hash, bucket_of};

/// A part grows by pieces of so many bytes, so that nothing is copied to make room.
const PIECE_BYTES: usize = 64 * 1024;

pub(crate) struct TreeBuilder {
    parts: [Vec<Vec<u8>>; 256],
}

impl Default for TreeBuilder {
    fn default() -> Self {
        Self { parts: std::array::from_fn(|_| Vec::new()) }
    }
}

impl TreeBuilder {
    /// Adds an entry, both encoded.
    pub(crate) fn add(&mut self, key: &[u8], value: &[u8]) {
        self.add_hashed(&hash::hash(Context::StateKey, key), value);
    }

    pub(super) fn add_hashed(&mut self, key: &Digest, value: &[u8]) {
        let [first, ..] = *key.as_bytes();
        let Some(pieces) = self.parts.get_mut(usize::from(first)) else { return };
        if pieces.last().is_none_or(|piece| piece.len() + bucket::ENTRY_BYTES_MAX > PIECE_BYTES) {
            pieces.push(Vec::with_capacity(PIECE_BYTES));
        }
        if let Some(piece) = pieces.last_mut() {
            bucket::pack(piece, key, bucket::Kept::of(value));
        }
    }

    pub(crate) fn finish(self) -> StateTree {
        let mut tree = StateTree::new();
        let (mut hashed, mut packed, mut digests) = (Vec::new(), Vec::new(), Vec::<Entry>::new());
        for pieces in self.parts {
            let mut entries: Vec<_> = pieces.iter().flat_map(|piece| bucket::entries(piece)).collect();
            entries.sort_unstable_by_key(|(key, _, _)| *key);
            tree.entries = tree.entries.saturating_add(entries.len() as u64);
            for group in entries.chunk_by(|left, right| bucket_of(&left.0) == bucket_of(&right.0)) {
                let Some(index) = group.first().map(|(key, _, _)| bucket_of(key)) else { continue };
                packed.clear();
                digests.clear();
                for (key, kept, raw) in group {
                    packed.extend_from_slice(raw);
                    digests.push((*key, kept.digest()));
                }
                tree.splice(index, 0..0, &packed);
                hashed.push((index, bucket_hash(&digests)));
            }
        }
        for level in &mut tree.levels {
            hashed.iter().for_each(|(index, digest)| level.set(*index, *digest));
            hashed = parents(level, &hashed);
        }
        tree
    }
}
