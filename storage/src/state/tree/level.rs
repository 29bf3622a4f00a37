//! The levels of the state tree from the buckets up to the root. They are always in memory, and take at most 16 MiB.

use syndic_types::hash::Digest;
use syndic_types::proof::node_hashes;

/// Nodes are allocated in chunks of this many, the first time one of them differs from empty.
const CHUNK: usize = 64;
/// So many nodes are fetched and hashed together: they fit into the processor's own cache.
const TOGETHER: usize = 128;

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
    let mut pairs = Vec::with_capacity(changed.len());
    pairs.extend(
        changed
            .chunk_by(|left, right| left.0 >> 1 == right.0 >> 1)
            .filter_map(|pair| Some((pair.first()?, pair.get(1)))),
    );
    let mut above = Vec::with_capacity(pairs.len());
    for some in pairs.chunks(TOGETHER) {
        // All siblings before anything else: they lie far apart in memory, and so the processor fetches several at once.
        let siblings: Vec<&Digest> = some.iter().map(|((index, _), _)| level.get(index ^ 1)).collect();
        let siblings: Vec<Digest> = siblings.iter().map(|sibling| **sibling).collect();
        let children = some.iter().zip(siblings).map(|(((index, digest), right), sibling)| match right {
            Some((_, right)) => (*digest, *right),
            None if index & 1 == 0 => (*digest, sibling),
            None => (sibling, *digest),
        });
        above.extend(some.iter().map(|((index, _), _)| index >> 1).zip(node_hashes(&children.collect::<Vec<_>>())));
    }
    above
}
