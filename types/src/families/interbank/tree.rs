//! The Merkle tree over a bundle's lines. It always has 128 leaves, so a path does not show how many lines there are.
//!
//! A leaf hashes a line's amount apart from the rest, so a rejection proves the amount and reveals nothing else.

use super::{LINES_MAX, PATH_LENGTH, RejectedLine};
use crate::codec::List;
use crate::hash::{self, Context, Digest};
use crate::numbers::Amount;

const _: () = assert!(LINES_MAX == 1 << PATH_LENGTH);

/// The siblings from a leaf upwards.
pub type Path = List<Digest, PATH_LENGTH>;

/// The inner hash of a line, from the encoding of everything but its amount. That must include a random salt.
pub fn inner(details: &[u8]) -> Digest {
    hash::hash(Context::InterbankLine, details)
}

/// The leaf of a line.
pub fn leaf(amount: Amount, inner: Digest) -> Digest {
    hash::hash_of(Context::InterbankLeaf, &(amount, inner))
}

fn node(left: Digest, right: Digest) -> Digest {
    hash::hash_of(Context::InterbankNode, &(left, right))
}

/// The root to which a path leads from the leaf at an index; none if the index or the path's length is impossible.
pub fn root_along(index: u8, leaf: Digest, path: &[Digest]) -> Option<Digest> {
    if usize::from(index) >= LINES_MAX || path.len() != PATH_LENGTH {
        return None;
    }
    let climb = |(position, hash): (u8, Digest), sibling: &Digest| {
        (position / 2, if position.is_multiple_of(2) { node(hash, *sibling) } else { node(*sibling, hash) })
    };
    Some(path.iter().fold((index, leaf), climb).1)
}

/// A whole tree.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Tree {
    /// The levels below the root, from the leaves upwards.
    levels: Vec<Vec<Digest>>,
    root: Digest,
}

impl Tree {
    /// The tree over these leaves.
    pub fn new(leaves: &[Digest; LINES_MAX]) -> Self {
        let (mut levels, mut level) = (Vec::with_capacity(PATH_LENGTH), leaves.to_vec());
        while level.len() > 1 {
            let above = level.as_chunks::<2>().0.iter().map(|[left, right]| node(*left, *right)).collect();
            levels.push(std::mem::replace(&mut level, above));
        }
        Self { levels, root: level.first().copied().unwrap_or_default() }
    }

    /// The root.
    pub const fn root(&self) -> Digest {
        self.root
    }

    /// The path from the leaf at an index; none from index 128 on.
    pub fn path(&self, index: u8) -> Option<Path> {
        let (mut path, mut position) = (Path::new(), usize::from(index));
        for level in &self.levels {
            path.push(*level.get(position ^ 1)?).ok()?;
            position /= 2;
        }
        Some(path)
    }
}

impl RejectedLine {
    /// Whether the tree with this root has a line of this amount at this index.
    pub fn is_proved_by(&self, root: Digest) -> bool {
        root_along(self.index, leaf(self.amount, self.inner), &self.path) == Some(root)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn line(index: u8) -> (Amount, Digest) {
        (Amount::new(u64::from(index) * 10), inner(&[index]))
    }

    fn tree() -> Tree {
        Tree::new(&std::array::from_fn(|index| {
            let (amount, inner) = line(index as u8);
            leaf(amount, inner)
        }))
    }

    #[test]
    fn every_line_proves_its_own_amount_at_its_own_index_only() {
        let tree = tree();
        for index in 0..128u8 {
            let (amount, inner) = line(index);
            let proved = RejectedLine { index, amount, inner, path: tree.path(index).unwrap() };
            assert!(proved.is_proved_by(tree.root()));
            assert!(!RejectedLine { amount: amount.saturating_add(1), ..proved.clone() }.is_proved_by(tree.root()));
            assert!(!RejectedLine { inner: Digest::ZERO, ..proved.clone() }.is_proved_by(tree.root()));
            for bit in 0..8 {
                assert!(!RejectedLine { index: index ^ (1 << bit), ..proved.clone() }.is_proved_by(tree.root()));
            }
        }
        assert_eq!(tree.path(128), None);
    }

    #[test]
    fn an_inner_node_does_not_pass_for_a_leaf() {
        let tree = tree();
        let path = tree.path(0).unwrap();
        assert_eq!(root_along(0, tree.levels[0][0], &path), Some(tree.root()));
        assert_eq!(root_along(0, tree.levels[1][0], &path[1..]), None);
    }
}
