//! The tree over a block's receipts: one receipt proves itself against the attested root. Payouts use the same tree
//! for their lines.

use crate::codec::{Decode, Encode, List};
use crate::hash::{self, Context, Digest};
use crate::schema::Schema;

/// The root over a block's receipts: their count, and a binary tree in the shape of RFC 6962 (section 2.1).
pub fn receipts_root(leaves: &[Digest]) -> Digest {
    hash::hash_of(Context::ReceiptRoot, &(leaves.len() as u64, tree_root(leaves)))
}

fn node(left: &Digest, right: &Digest) -> Digest {
    hash::hash_of(Context::ReceiptNode, &(*left, *right))
}

/// The largest power of two below `count`, which must be at least 2.
fn split_point(count: usize) -> usize {
    count.next_power_of_two().checked_div(2).unwrap_or(1)
}

/// Pairing neighbours level by level, while an odd last node moves up unchanged, gives the tree of [`split_point`].
fn tree_root(leaves: &[Digest]) -> Digest {
    let (pairs @ [_, ..], odd) = leaves.as_chunks() else { return leaves.first().copied().unwrap_or(Digest::ZERO) };
    let pairs: Vec<_> = pairs.iter().map(|[left, right]| [*left.as_bytes(), *right.as_bytes()]).collect();
    let mut parents =
        Vec::from_iter(hash::mode(Context::ReceiptNode).hash_pairs(&[], &pairs).into_iter().map(Digest::from_bytes));
    parents.extend(odd);
    tree_root(&parents)
}

/// The way from one receipt to the root of its block's receipts.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct ReceiptPath {
    /// The receipt's place in the block, from 0.
    pub position: u32,
    /// How many receipts the block has.
    pub count: u32,
    /// The siblings from the leaf upwards.
    pub siblings: List<Digest, 32>,
}

impl ReceiptPath {
    /// The way from the leaf at `position`; `None` if there is none.
    pub fn new(leaves: &[Digest], position: u32) -> Option<Self> {
        let mut siblings = Vec::new();
        collect_siblings(leaves, usize::try_from(position).ok()?, &mut siblings)?;
        let count = u32::try_from(leaves.len()).ok()?;
        Some(Self { position, count, siblings: List::try_from(siblings).ok()? })
    }

    /// The way from every leaf, in far less time than one by one.
    pub fn all(leaves: &[Digest]) -> Vec<Self> {
        let count = u32::try_from(leaves.len()).unwrap_or(u32::MAX);
        let mut paths: Vec<Self> = (0..count).map(|position| Self { position, count, siblings: List::new() }).collect();
        extend_paths(leaves, &mut paths);
        paths
    }

    /// The root to which this path leads from a leaf; `None` if its shape does not fit position and count.
    pub fn root(&self, leaf: Digest) -> Option<Digest> {
        let mut siblings = self.siblings.iter().rev();
        let root = root_along(self.position, self.count, leaf, &mut siblings)?;
        siblings.next().is_none().then(|| hash::hash_of(Context::ReceiptRoot, &(u64::from(self.count), root)))
    }
}

/// Adds the siblings within a subtree to the paths of its leaves; gives its root.
fn extend_paths(leaves: &[Digest], paths: &mut [ReceiptPath]) -> Digest {
    if leaves.len() < 2 {
        return tree_root(leaves);
    }
    let (left, right) = leaves.split_at(split_point(leaves.len()));
    let (left_paths, right_paths) = paths.split_at_mut(left.len().min(paths.len()));
    let (left, right) = (extend_paths(left, left_paths), extend_paths(right, right_paths));
    for (paths, sibling) in [(left_paths, right), (right_paths, left)] {
        // A tree of fewer than 2^32 leaves is at most 32 deep.
        paths.iter_mut().for_each(|path| path.siblings.push(sibling).unwrap_or_default());
    }
    node(&left, &right)
}

fn collect_siblings(leaves: &[Digest], position: usize, siblings: &mut Vec<Digest>) -> Option<()> {
    if leaves.len() < 2 {
        return (position < leaves.len()).then_some(());
    }
    let split = split_point(leaves.len());
    let (left, right) = leaves.split_at_checked(split)?;
    if position < split {
        collect_siblings(left, position, siblings)?;
        siblings.push(tree_root(right));
    } else {
        collect_siblings(right, position.checked_sub(split)?, siblings)?;
        siblings.push(tree_root(left));
    }
    Some(())
}

/// Recomputes a root; `siblings` come from the root downwards.
fn root_along<'a>(
    position: u32,
    count: u32,
    leaf: Digest,
    siblings: &mut impl Iterator<Item = &'a Digest>,
) -> Option<Digest> {
    if count <= 1 {
        return (count == 1 && position == 0).then_some(leaf);
    }
    let split = u32::try_from(split_point(usize::try_from(count).ok()?)).ok()?;
    let sibling = siblings.next()?;
    if position < split {
        Some(node(&root_along(position, split, leaf, siblings)?, sibling))
    } else {
        let (position, count) = (position.checked_sub(split)?, count.checked_sub(split)?);
        Some(node(sibling, &root_along(position, count, leaf, siblings)?))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_leaf_of_every_small_tree_proves_itself_and_nothing_else() {
        for count in 1u8..20 {
            let leaves: Vec<Digest> = (0..count).map(|byte| Digest::from_bytes([byte; 32])).collect();
            let root = receipts_root(&leaves);
            for position in 0..u32::from(count) {
                let path = ReceiptPath::new(&leaves, position).unwrap();
                assert_eq!(ReceiptPath::all(&leaves)[position as usize], path);
                let leaf = leaves[position as usize];
                assert_eq!(path.root(leaf), Some(root), "{position} of {count}");
                assert_ne!(path.root(Digest::from_bytes([99; 32])), Some(root));
                let mut longer = path.clone();
                longer.siblings.push(Digest::ZERO).unwrap();
                assert_eq!(longer.root(leaf), None);
                let moved = ReceiptPath { position: (position + 1) % u32::from(count), ..path };
                assert!(count == 1 || moved.root(leaf) != Some(root));
            }
            assert_eq!(ReceiptPath::new(&leaves, u32::from(count)), None);
        }
        assert_eq!(ReceiptPath::new(&[], 0), None);
    }

    #[test]
    fn the_count_is_part_of_the_root() {
        let leaf = Digest::from_bytes([1; 32]);
        let twin = node(&leaf, &leaf);
        assert_ne!(receipts_root(&[leaf, leaf]), receipts_root(&[twin]));
    }
}
