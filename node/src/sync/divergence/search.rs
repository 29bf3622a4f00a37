//! Where two trees part, found with a few proofs of one of them.
//!
//! - a proof has the digests of all that lies beside its way to the root: what has the same digest here does not differ. So each
//!   proof at least halves what is left to look at;
//! - whoever asks for the proofs checks them before they come here.

use syndic_types::hash::Digest;
use syndic_types::proof::{StateProof, key_digest, prefix_of};
use syndic_types::receipt_tree::ReceiptPath;
use syndic_types::state::StateKey;

/// Looks for the first receipt of a block that differs.
pub(super) struct ReceiptSearch {
    /// Those of this node.
    leaves: Vec<Digest>,
    /// All before it are the same.
    position: u32,
}

impl ReceiptSearch {
    /// Begins with the leaves of this node's receipts.
    pub(super) const fn new(leaves: Vec<Digest>) -> Self {
        Self { leaves, position: 0 }
    }

    /// The receipt whose proof is needed next.
    pub(super) const fn position(&self) -> u32 {
        self.position
    }

    /// Takes its leaf and the way to the root; gives the place of the first receipt that differs, once it is known.
    pub(super) fn compare(&mut self, leaf: Digest, path: &ReceiptPath) -> Option<u32> {
        if self.leaves.get(self.position as usize) != Some(&leaf) {
            return Some(self.position);
        }
        // In a tree of the same shape; what is missing here differs from whatever is there.
        let mut leaves = self.leaves.clone();
        leaves.resize(path.count as usize, Digest::ZERO);
        let own = ReceiptPath::new(&leaves, self.position)?;
        let level = own.siblings.iter().zip(&path.siblings).position(|(here, there)| here != there);
        // All others are the same, and this node has more of them.
        let Some(level) = level else { return Some(path.count) };
        // The position is the first of a subtree in which something differs: what lies beside its way there begins one, two, four
        // places further on, and so forth.
        self.position = self.position.saturating_add(1u32.checked_shl(level as u32).unwrap_or(u32::MAX));
        None
    }
}

/// The deepest level of the state tree that is searched, enough for 500 million entries. Finding a key for a given place at
/// this depth takes a few seconds.
pub(super) const SEARCH_DEPTH: u32 = 24;

/// Looks for the first entry of the state that differs.
#[derive(Default)]
pub(super) struct StateSearch {
    /// The depth and the prefix of the subtree in which it is.
    subtree: (u32, u64),
}

impl StateSearch {
    /// The key about which a proof of both states is needed next. It need not be in any of them: that it lies in the subtree in
    /// question is what matters, and is found by trying.
    pub(super) fn key(&self) -> StateKey {
        let (depth, prefix) = self.subtree;
        let is_among = |key: &StateKey| prefix_of(&key_digest(key), depth) == prefix;
        (0..).map(StateKey::TransactionIds).find(is_among).unwrap_or(StateKey::Chain)
    }

    /// Takes the two proofs; gives the digest of a key that differs, once it is known: the first, unless only one of the two
    /// trees has split its bucket.
    pub(super) fn compare(&mut self, here: &StateProof, there: &StateProof) -> Option<Digest> {
        let key = key_digest(&here.key);
        let levels = (1..=SEARCH_DEPTH).zip(here.siblings.iter().rev().zip(there.siblings.iter().rev()));
        let differing = levels.filter(|(_, (here, there))| here != there);
        let start = |(depth, prefix): &(u32, u64)| prefix << (SEARCH_DEPTH - depth);
        let first = differing.map(|(depth, _)| (depth, prefix_of(&key, depth) ^ 1)).min_by_key(start);
        // What both buckets cover.
        let depth = here.siblings.len().max(there.siblings.len()) as u32;
        let shared = |bucket: &[(Digest, Digest)]| -> Vec<_> {
            bucket.iter().filter(|(entry, _)| prefix_of(entry, depth) == prefix_of(&key, depth)).copied().collect()
        };
        let own = first_of_bucket(&shared(&here.bucket), &shared(&there.bucket));
        if own.is_some() && first.as_ref().is_none_or(|first| start(first) > prefix_of(&key, SEARCH_DEPTH)) {
            return own;
        }
        self.subtree = first.unwrap_or(self.subtree);
        None
    }
}

/// The least key whose value is not the same in both.
fn first_of_bucket(here: &[(Digest, Digest)], there: &[(Digest, Digest)]) -> Option<Digest> {
    let only = |some: &[(Digest, Digest)], others: &[(Digest, Digest)]| {
        some.iter().find(|entry| !others.contains(entry)).map(|(key, _)| *key)
    };
    only(here, there).into_iter().chain(only(there, here)).min()
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_storage::StateTree;
    use syndic_types::codec::List;
    use syndic_types::hash::{Context, hash_of};

    fn digest(number: u64) -> Digest {
        hash_of(Context::Document, &number)
    }

    /// The place found, and how many proofs that took.
    fn first_receipt(here: &[Digest], there: &[Digest]) -> (u32, usize) {
        let mut search = ReceiptSearch::new(here.to_vec());
        for proofs in 1..40 {
            let position = search.position();
            let path = ReceiptPath::new(there, position).unwrap();
            if let Some(found) = search.compare(there[position as usize], &path) {
                return (found, proofs);
            }
        }
        panic!("{} and {} receipts are compared without end", here.len(), there.len());
    }

    #[test]
    fn the_first_receipt_that_differs_is_found_in_blocks_of_every_size() {
        for count in 1..34u64 {
            let there: Vec<Digest> = (0..count).map(digest).collect();
            for place in 0..count as usize {
                // Another one there, and whatever comes after it.
                let mut here = there.clone();
                here[place] = digest(1000);
                assert_eq!(first_receipt(&here, &there).0 as usize, place, "{place} of {count}");
                here.truncate(place + 1);
                assert_eq!(first_receipt(&here, &there).0 as usize, place, "{place} is the last of {count}");
                // One that was passed over here, or there.
                assert_eq!(first_receipt(&there[..place], &there).0 as usize, place, "{place} here, {count} there");
                if place > 0 {
                    assert_eq!(first_receipt(&there, &there[..place]).0 as usize, place, "{count} here, {place} there");
                }
            }
        }
        let there: Vec<Digest> = (0..20_000).map(digest).collect();
        let mut here = there.clone();
        here[16_383] = digest(1 << 40);
        let (place, proofs) = first_receipt(&here, &there);
        assert!(place == 16_383 && proofs <= 16, "{place} after {proofs} proofs");
    }

    fn proof(tree: &StateTree, key: StateKey) -> StateProof {
        let (bucket, siblings) = tree.path(&key_digest(&key));
        let (bucket, siblings) = (List::try_from(bucket).unwrap(), List::try_from(siblings).unwrap());
        StateProof { key, value: None, bucket, siblings }
    }

    fn first_entry(here: &StateTree, there: &StateTree) -> Digest {
        let mut search = StateSearch::default();
        let found = (0..=SEARCH_DEPTH).find_map(|_| {
            let key = search.key();
            search.compare(&proof(here, key), &proof(there, key))
        });
        found.expect("each proof halves what is left")
    }

    #[test]
    fn the_first_entry_that_differs_is_found_whatever_else_does() {
        let mut there = StateTree::new();
        there.install(there.update((0..5000).map(|number| (digest(number), Some(digest(number + 1))))));
        for differing in [vec![7], vec![4000, 12], (100..140).collect(), vec![6000], vec![6001, 3]] {
            let mut here = there.clone();
            // Of those from 5000 on the other has none.
            here.install(here.update(differing.iter().map(|number| (digest(*number), Some(Digest::ZERO)))));
            let first = differing.iter().map(|number| digest(*number)).min().unwrap();
            assert_eq!(first_entry(&here, &there), first, "{differing:?}");
            assert_eq!(first_entry(&there, &here), first, "{differing:?}");
        }
    }

    #[test]
    fn an_entry_that_differs_in_a_split_bucket_is_found() {
        let key = |number: u8| {
            let mut bytes = [number; 32];
            bytes[..3].copy_from_slice(&[0, 0, number % 64]);
            Digest::from_bytes(bytes)
        };
        let mut there = StateTree::new();
        let keys = (0..100).map(key).chain([key_digest(&StateKey::DeepTree)]);
        there.install(there.update(keys.map(|key| (key, Some(key)))));
        assert_eq!(there.path(&key(0)).1.len(), 21);
        let mut here = there.clone();
        here.install(here.update([(key(45), None), (key(60), None)]));
        assert_eq!(first_entry(&here, &there), key(45));
    }
}
