//! The levels of the state tree from the buckets up to the root. They are always in memory, and take at most 16 MiB.

use std::hint::select_unpredictable;
use syndic_types::hash::Digest;
use syndic_types::proof::node_hashes;

/// Nodes are allocated in chunks of this many, the first time one of them differs from empty.
const CHUNK: usize = 64;

/// The nodes of one level of the tree, of which most may be those of an empty tree.
#[derive(Debug, Clone)]
pub(super) struct Level {
    empty: Digest,
    chunks: Vec<Option<Box<[Digest; CHUNK]>>>,
}

impl Level {
    pub(super) fn new(empty: Digest, nodes: usize) -> Self {
        Self { empty, chunks: vec![None; nodes.div_ceil(CHUNK)] }
    }

    #[inline]
    pub(super) fn get(&self, index: u32) -> &Digest {
        let (chunk, place) = chunk_and_place(index);
        let chunk = self.chunks.get(chunk).and_then(Option::as_ref);
        chunk.and_then(|chunk| chunk.get(place)).unwrap_or(&self.empty)
    }

    pub(super) fn set(&mut self, index: u32, digest: Digest) {
        let (chunk, place) = chunk_and_place(index);
        let empty = self.empty;
        if let Some(chunk) = self.chunks.get_mut(chunk) {
            let chunk = chunk.get_or_insert_with(|| Box::new([empty; CHUNK]));
            if let Some(node) = chunk.get_mut(place) {
                *node = digest;
            }
        }
    }
}

#[inline]
fn chunk_and_place(index: u32) -> (usize, usize) {
    let index = index as usize;
    (index / CHUNK, index % CHUNK)
}

/// The nodes above changed ones (ascending by index), each computed once; a sibling that did not change is read
/// from the level as it is.
pub(super) fn parents(level: &Level, changed: &[(u32, Digest)]) -> Vec<(u32, Digest)> {
    let (mut above, mut children) = (Vec::with_capacity(changed.len()), Vec::with_capacity(changed.len()));
    for pair in changed.chunk_by(|left, right| left.0 >> 1 == right.0 >> 1) {
        let Some(((first, one), (last, other))) = pair.first().zip(pair.last()) else { continue };
        // Without branches on the indexes, which are random, the processor fetches several siblings at once.
        let sibling = level.get(first ^ 1);
        children.push((
            *select_unpredictable(first & 1 == 0, one, sibling),
            *select_unpredictable(last & 1 == 1, other, sibling),
        ));
        above.push(first >> 1);
    }
    above.into_iter().zip(node_hashes(&children)).collect()
}
