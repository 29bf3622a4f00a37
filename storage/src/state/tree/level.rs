//! The levels of the state tree from the buckets up to the root. They are always in memory, and take at most 16 MiB.

use std::hint::select_unpredictable;
use syndic_types::hash::Digest;
use syndic_types::proof::node_hashes;

const CHUNK: usize = u64::BITS as usize;

/// The nodes of one level of the tree, of which most may be those of an empty tree.
#[derive(Debug, Clone)]
pub(super) struct Level {
    empty: Digest,
    chunks: Vec<Chunk>,
}

/// Consecutive nodes. Only those that were set take memory, so a small tree fits in the processor's cache.
#[derive(Debug, Clone, Default)]
struct Chunk {
    /// A bit for each node that is in `nodes`.
    present: u64,
    nodes: Vec<Digest>,
}

impl Chunk {
    /// Where a node is in `nodes`, or would be inserted.
    #[inline]
    const fn find(&self, place: usize) -> Result<usize, usize> {
        let rank = (self.present & !(u64::MAX << place)).count_ones() as usize;
        if self.present >> place & 1 == 1 { Ok(rank) } else { Err(rank) }
    }
}

impl Level {
    pub(super) fn new(empty: Digest, nodes: usize) -> Self {
        Self { empty, chunks: vec![Chunk::default(); nodes.div_ceil(CHUNK)] }
    }

    #[inline]
    pub(super) fn get(&self, index: u32) -> &Digest {
        let (chunk, place) = chunk_and_place(index);
        self.chunks.get(chunk).and_then(|chunk| chunk.nodes.get(chunk.find(place).ok()?)).unwrap_or(&self.empty)
    }

    #[inline]
    pub(super) fn set(&mut self, index: u32, digest: Digest) {
        let (chunk, place) = chunk_and_place(index);
        let Some(chunk) = self.chunks.get_mut(chunk) else { return };
        match chunk.find(place) {
            Ok(rank) => chunk.nodes.get_mut(rank).into_iter().for_each(|node| *node = digest),
            Err(rank) => {
                chunk.present |= 1 << place;
                chunk.nodes.insert(rank, digest);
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
        children.push(match (first != last, first & 1 == 0) {
            (true, _) => (one, other),
            (false, is_left) => {
                let sibling = level.get(first ^ 1);
                select_unpredictable(is_left, (one, sibling), (sibling, one))
            }
        });
        above.push(first >> 1);
    }
    // Siblings lie far apart. In a loop of its own, the processor fetches several at once.
    let children: Vec<_> = children.into_iter().map(|(left, right)| (*left, *right)).collect();
    above.into_iter().zip(node_hashes(&children)).collect()
}
