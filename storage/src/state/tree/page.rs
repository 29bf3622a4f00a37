//! Pages: the parts of the state tree at and below the depth of the buckets.
//!
//! A page holds the entries whose key digests share a prefix. While they are few it is a *leaf*, with the entries themselves
//! (`leaf.rs`). Otherwise it is a *branch*, with the hash and the number of entries of each of its eight children. The number
//! of entries alone decides, so the same state always has the same pages.

use super::leaf;
use std::sync::Arc;
use syndic_types::hash::Digest;
use syndic_types::proof::{BRANCH_BITS, BUCKET_BITS, DEPTH_MAX, LEAF_ENTRIES_MAX, bucket_hash, node_hash, prefix_of};

/// The children of a branch.
pub(super) const CHILDREN: usize = 1 << BRANCH_BITS;
/// An encoded [`Node`].
pub(crate) const NODE_BYTES: usize = 36;
/// The length of every branch, and by chance of a few leaves.
pub(crate) const BRANCH_BYTES: usize = CHILDREN * NODE_BYTES;
/// What a page takes in memory beside its bytes: its place in a hash map, and its allocation.
const OVERHEAD_BYTES: usize = 80;

/// The bytes of a page. A page without entries is empty, and is not stored.
pub(crate) type Page = Arc<[u8]>;

/// Pages by their ids.
pub(crate) type PageMap = std::collections::HashMap<PageId, Page, foldhash::fast::RandomState>;

/// The memory that a page takes.
pub(crate) fn weight(page: &[u8]) -> usize {
    page.len() + OVERHEAD_BYTES
}

/// The prefix of a page, then a one bit, then zeros. All pages below a prefix therefore have consecutive ids.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct PageId(pub(crate) u64);

impl PageId {
    const fn new(prefix: u64, depth: u32) -> Self {
        Self((prefix << 1 | 1) << (63 - depth))
    }

    pub(super) const fn of_bucket(index: u32) -> Self {
        Self::new(index as u64, BUCKET_BITS)
    }

    const fn depth(self) -> u32 {
        63 - self.0.trailing_zeros()
    }

    const fn prefix(self) -> u64 {
        self.0 >> (64 - self.depth())
    }

    /// The index of the bucket, if this is a bucket's own page.
    pub(crate) fn bucket(self) -> Option<u32> {
        (self.depth() == BUCKET_BITS).then(|| self.prefix() as u32)
    }

    /// The index of the bucket that it belongs to.
    pub(crate) const fn in_bucket(self) -> usize {
        (self.0 >> (64 - BUCKET_BITS)) as usize
    }

    /// Whether it is a branch when it has so many entries.
    pub(super) const fn is_branch(self, entries: u32) -> bool {
        entries > LEAF_ENTRIES_MAX && self.depth() < DEPTH_MAX
    }

    pub(super) const fn child(self, place: usize) -> Self {
        Self::new(self.prefix() << BRANCH_BITS | place as u64, self.depth() + BRANCH_BITS)
    }

    /// Which of a branch's children holds a key.
    pub(super) fn place_of(self, key: &Digest) -> usize {
        prefix_of(key, self.depth() + BRANCH_BITS) as usize % CHILDREN
    }
}

/// What a parent knows of a page.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Node {
    pub(crate) hash: Digest,
    pub(crate) entries: u32,
}

impl Node {
    pub(crate) fn encode(&self) -> Vec<u8> {
        [self.hash.as_bytes().as_slice(), &self.entries.to_le_bytes()].concat()
    }

    pub(crate) fn decode(bytes: &[u8]) -> Option<Self> {
        let (hash, entries) = bytes.split_first_chunk()?;
        Some(Self { hash: Digest::from_bytes(*hash), entries: u32::from_le_bytes(entries.try_into().ok()?) })
    }
}

/// The children of a branch, in the order of their keys.
pub(super) fn children(branch: &[u8]) -> impl Iterator<Item = Node> {
    branch.as_chunks::<NODE_BYTES>().0.iter().filter_map(|bytes| Node::decode(bytes))
}

/// The hashes one level above.
fn pair_up(hashes: &[Digest]) -> Vec<Digest> {
    hashes.as_chunks().0.iter().map(|[left, right]| node_hash(left, right)).collect()
}

/// The hash of a branch, and the siblings on the way up from one of its children.
pub(super) fn hash_and_siblings(children: impl Iterator<Item = Node>, place: usize) -> (Digest, Vec<Digest>) {
    let (mut hashes, mut siblings): (Vec<Digest>, _) = (children.map(|child| child.hash).collect(), Vec::new());
    for level in 0..BRANCH_BITS {
        siblings.extend(hashes.get((place >> level) ^ 1));
        hashes = pair_up(&hashes);
    }
    (hashes.first().copied().unwrap_or_default(), siblings)
}

/// Gives `put` the branch with these children.
pub(super) fn put_branch(id: PageId, children: &[Node], put: &mut impl FnMut(PageId, &[u8])) -> Node {
    put(id, &children.iter().flat_map(Node::encode).collect::<Vec<u8>>());
    Node { hash: hash_and_siblings(children.iter().copied(), 0).0, entries: entries_of(children) }
}

pub(super) fn entries_of(children: &[Node]) -> u32 {
    children.iter().fold(0, |sum, child| sum.saturating_add(child.entries))
}

/// Gives `put` the page that has these packed entries, and all pages below it that have any.
pub(super) fn put_entries(id: PageId, packed: &[u8], put: &mut impl FnMut(PageId, &[u8])) -> Node {
    let entries = u32::try_from(leaf::entries(packed).count()).unwrap_or(u32::MAX);
    if !id.is_branch(entries) {
        put(id, packed);
        return Node { hash: bucket_hash(&leaf::digests(packed)), entries };
    }
    let (mut rest, mut children) = (packed, Vec::with_capacity(CHILDREN));
    for place in 0..CHILDREN {
        let own = leaf::entries(rest).take_while(|(key, _, _)| id.place_of(key) == place);
        let (own, later) = rest.split_at(own.map(|(_, _, raw)| raw.len()).sum());
        children.push(match own {
            [] => Node { hash: bucket_hash(&[]), entries: 0 },
            _ => put_entries(id.child(place), own, put),
        });
        rest = later;
    }
    put_branch(id, &children, put)
}

/// The same for a whole bucket. Until the tree is deep, its hash is that of the list of all its entries.
pub(super) fn put_bucket(index: u32, packed: &[u8], is_deep: bool, put: &mut impl FnMut(PageId, &[u8])) -> Node {
    let id = PageId::of_bucket(index);
    let node = put_entries(id, packed, put);
    if is_deep || !id.is_branch(node.entries) {
        node
    } else {
        Node { hash: bucket_hash(&leaf::digests(packed)), ..node }
    }
}
