//! The tree against a naive recomputation over all buckets.

use super::leaf::is_kept;
use super::*;
use proptest::prelude::*;
use std::collections::BTreeMap;
use std::time::{Duration, Instant};
use syndic_testkit::assert_timing;
use syndic_types::hash::{self, Context};

fn digest(number: u64) -> Digest {
    let mut bytes = [0; 32];
    bytes[24..].copy_from_slice(&number.to_be_bytes());
    // Spread over few buckets, so that they collide, share parents and lie at both ends.
    bytes[..4].copy_from_slice(&match number % 5 {
        0 => [0, 0, 0x40 * (number % 3) as u8, 0],
        1 => [0xff, 0xff, 0xc0, 0],
        2 => [0x80, 0, 0, 0],
        3 => [0x7f, 0xff, 0xc0, 0],
        _ => [number as u8, (number >> 8) as u8, 0, 0],
    });
    // And over the children of each.
    bytes[2] |= (number % 8) as u8 * 8;
    Digest::from_bytes(bytes)
}

/// The hash of the entries below a prefix, by the rule in `syndic_types::proof` and without pages.
fn naive_hash(entries: &[Entry], depth: u32, empty: &[Digest], is_deep: bool) -> Digest {
    let may_end = depth >= BUCKET_BITS && (depth - BUCKET_BITS).is_multiple_of(3);
    if may_end && (!is_deep || entries.len() <= 32 || depth == 63) {
        return bucket_hash(entries);
    }
    if entries.is_empty() && depth < BUCKET_BITS {
        return empty[(BUCKET_BITS - depth) as usize];
    }
    let is_left = |(key, _): &Entry| key.as_bytes()[depth as usize / 8] & (0x80 >> (depth % 8)) == 0;
    let (left, right) = entries.split_at(entries.partition_point(is_left));
    node_hash(&naive_hash(left, depth + 1, empty, is_deep), &naive_hash(right, depth + 1, empty, is_deep))
}

fn naive_root(entries: &BTreeMap<Digest, Digest>) -> Digest {
    let empty: Vec<_> =
        std::iter::successors(Some(bucket_hash(&[])), |hash| Some(node_hash(hash, hash))).take(19).collect();
    naive_hash(&entries.clone().into_iter().collect::<Vec<_>>(), 0, &empty, entries.contains_key(&DEEP_TREE))
}

/// Keys in two buckets that spread evenly below them, and the one that makes a tree deep.
fn crowded(number: u64) -> Digest {
    let mut bytes = *hash::hash(Context::StateKey, &number.to_be_bytes()).as_bytes();
    (bytes[0], bytes[1], bytes[2]) = (7, 7, bytes[2] & 0x7f);
    if number == 0 { *DEEP_TREE } else { Digest::from_bytes(bytes) }
}

fn set_values<'a>(tree: &mut StateTree, values: impl Iterator<Item = (Digest, Option<&'a [u8]>)>) {
    let changes = values.map(|(key, value)| Change { key, value: value.map(Kept::of) }).collect();
    let Ok(update) = tree.update_in(&InMemory, changes);
    tree.install(update);
}

fn keeps(tree: &StateTree, key: &Digest, expected: Option<Kept<'_>>) -> bool {
    tree.read(&InMemory, key, |kept| kept == expected) == Ok(true)
}

fn root_of_path(tree: &StateTree, key: &Digest) -> Digest {
    let (bucket, siblings) = tree.path(key);
    assert_eq!(bucket.iter().find(|(entry, _)| entry == key).map(|(_, value)| *value), tree.get(key));
    let index = syndic_types::proof::prefix_of(key, siblings.len() as u32);
    (0..).zip(&siblings).fold(bucket_hash(&bucket), |hash, (level, sibling)| match index >> level & 1 {
        0 => node_hash(&hash, sibling),
        _ => node_hash(sibling, &hash),
    })
}

fn apply(tree: &mut StateTree, changes: &[(u64, Option<u64>)]) -> Digest {
    let update = tree.update(changes.iter().map(|(key, value)| (digest(*key), value.map(digest))));
    let root = update.root();
    tree.install(update);
    root
}

#[test]
fn an_empty_tree_has_the_naive_root_and_no_pages() {
    let tree = StateTree::new();
    assert_eq!(tree.root(), naive_root(&BTreeMap::new()));
    assert_eq!(tree.page_bytes(), 0);
}

#[test]
fn short_values_can_be_read_and_no_value_changes_the_root() {
    let values: Vec<Vec<u8>> = (0..40u8).map(|number| vec![number; usize::from(number) * 5 + 1]).collect();
    let (mut with_values, mut without) = (StateTree::new(), StateTree::new());
    for values in values.chunks(7) {
        let first = u64::from(values[0][0]);
        let changes = (first..).map(digest).zip(values.iter().map(|value| Some(value.as_slice())));
        let digests =
            changes.clone().map(|(key, value)| (key, value.map(|value| hash::hash(Context::StateValue, value))));
        without.install(without.update(digests));
        set_values(&mut with_values, changes);
        assert_eq!((with_values.root(), with_values.entries()), (without.root(), without.entries()));
    }
    for (number, value) in (0..).zip(&values) {
        let (key, expected) = (digest(number), hash::hash(Context::StateValue, value));
        let is_readable = keeps(&with_values, &key, Some(Kept::Value(value)));
        assert_eq!((is_readable, with_values.get(&key)), (is_kept(value), Some(expected)), "{number}");
        assert_eq!(with_values.path(&key), without.path(&key));
    }
    assert!(is_kept(&values[0]) && !is_kept(&values[39]));
}

/// Whoever chooses keys can have all of them in one bucket; reading it for each takes half a minute here.
#[test]
fn a_key_is_found_soon_however_many_there_are_in_its_bucket() {
    let key = |number: u64| {
        let mut bytes = *hash::hash(Context::StateKey, &number.to_be_bytes()).as_bytes();
        bytes[..3].fill(0);
        Digest::from_bytes(bytes)
    };
    let (mut tree, mut digests) = (StateTree::new(), StateTree::new());
    // The last ones are there already.
    for numbers in [0..100, 100..99_000, 98_000..100_000, 5..9u64] {
        let values: Vec<(Digest, [u8; 8])> = numbers.map(|number| (key(2 * number), number.to_be_bytes())).collect();
        let new = |(key, bytes): &(Digest, [u8; 8])| (*key, hash::hash(Context::StateValue, bytes));
        digests.install(digests.update(values.iter().map(new).map(|(key, digest)| (key, Some(digest)))));
        set_values(&mut tree, values.iter().map(|(key, bytes)| (*key, Some(bytes.as_slice()))));
        assert_eq!((tree.root(), tree.entries()), (digests.root(), digests.entries()));
    }
    let begun = Instant::now();
    for number in 0..100_000u64 {
        let digest = hash::hash(Context::StateValue, &number.to_be_bytes());
        assert_eq!((tree.get(&key(2 * number)), tree.get(&key(2 * number + 1))), (Some(digest), None));
    }
    assert_timing!(begun.elapsed() < Duration::from_secs(5), "{:?}", begun.elapsed());
}

#[test]
fn an_update_that_is_not_installed_changes_nothing() {
    let mut tree = StateTree::new();
    let before = apply(&mut tree, &[(1, Some(2)), (5, Some(9))]);
    assert_ne!(tree.update([(digest(7), Some(digest(7)))]).root(), before);
    assert_eq!((tree.root(), tree.entries()), (before, 2));
    assert_eq!(tree.update([]).root(), before);
}

#[test]
fn removing_everything_leads_back_to_the_empty_root() {
    let mut tree = StateTree::new();
    apply(&mut tree, &[(1, Some(1)), (2, Some(2)), (6, Some(6)), (11, Some(1))]);
    let root = apply(&mut tree, &[(2, None), (6, None), (11, None), (1, None), (99, None)]);
    assert_eq!((root, tree.entries()), (StateTree::new().root(), 0));
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(24))]

    #[test]
    fn any_changes_in_any_grouping_give_the_naive_root(
        groups in prop::collection::vec(prop::collection::vec((0u64..60, prop::option::of(0u64..9)), 0..30), 1..5)
    ) {
        let mut tree = StateTree::new();
        let mut model = BTreeMap::new();
        for group in &groups {
            let root = apply(&mut tree, group);
            for (key, value) in group {
                match value {
                    Some(value) => model.insert(digest(*key), digest(*value)),
                    None => model.remove(&digest(*key)),
                };
            }
            prop_assert_eq!(root, tree.root());
        }
        prop_assert_eq!(tree.root(), naive_root(&model));
        prop_assert_eq!(tree.entries(), model.len() as u64);
        let mut at_once = StateTree::new();
        let update = at_once.update(model.iter().map(|(key, value)| (*key, Some(*value))));
        at_once.install(update);
        prop_assert_eq!(at_once.root(), tree.root());
        for (number, root) in tree.subtrees().into_iter().enumerate() {
            let mut entries: Vec<Entry> = model.clone().into_iter().filter(|(key, _)| subtree_of(key) == number).collect();
            prop_assert_eq!(subtree_root(number, &mut entries, false), Some(root));
            if let Some(&first) = entries.first() {
                prop_assert_eq!(subtree_root(number + 1, &mut entries, false), None);
                entries.push(first);
                prop_assert_eq!(subtree_root(number, &mut entries, false), None);
            }
        }
    }

    /// A value of 32 bytes takes as much room as the digest of a long one.
    #[test]
    fn values_that_grow_shrink_and_go_are_read_as_they_were_written(
        groups in prop::collection::vec(
            prop::collection::vec((0u64..30, prop::option::of(prop::sample::select(&[1usize, 31, 32, 33, 200][..]))), 0..12),
            1..60,
        )
    ) {
        let (mut tree, mut model) = (StateTree::new(), BTreeMap::new());
        for (round, group) in (0u8..).zip(groups) {
            let value = |(key, length): (u64, Option<usize>)| (digest(key), length.map(|length| vec![round; length]));
            let values: Vec<_> = group.into_iter().map(value).collect();
            set_values(&mut tree, values.iter().map(|(key, value)| (*key, value.as_deref())));
            model.extend(values);
            for (key, value) in &model {
                prop_assert!(keeps(&tree, key, value.as_deref().map(Kept::of)));
            }
        }
        let digests = model.iter().filter_map(|(key, value)| Some((*key, Kept::of(value.as_ref()?).digest())));
        prop_assert_eq!(tree.root(), naive_root(&digests.collect()));
    }

    /// Buckets are split twice over and merged again, before and after the tree becomes deep.
    #[test]
    fn a_tree_that_grows_and_shrinks_has_the_naive_root_and_only_the_pages_of_its_entries(
        rounds in prop::collection::vec((0u64..700, 0u64..700, prop::option::weighted(0.6, 0u64..9), any::<bool>()), 1..10)
    ) {
        let (mut tree, mut model) = (StateTree::new(), BTreeMap::new());
        for (first, count, value, marks) in rounds {
            let changes = (first..first + count).chain(marks.then_some(0)).map(|key| (crowded(key), value.map(digest)));
            tree.install(tree.update(changes.clone()));
            model.extend(changes);
            let present: BTreeMap<_, _> = model.iter().filter_map(|(key, value)| Some((*key, (*value)?))).collect();
            prop_assert_eq!((tree.root(), tree.entries()), (naive_root(&present), present.len() as u64));
            prop_assert!(model.iter().all(|(key, value)| tree.get(key) == *value));
            prop_assert!((0..1500).step_by(50).all(|key| root_of_path(&tree, &crowded(key)) == tree.root()));
            let number = subtree_of(&crowded(1));
            let mut subtree: Vec<_> = present.clone().into_iter().filter(|(key, _)| subtree_of(key) == number).collect();
            prop_assert_eq!(subtree_root(number, &mut subtree, tree.is_deep), Some(tree.subtrees()[number]));
            let mut at_once = StateTree::new();
            at_once.install(at_once.update(present.into_iter().map(|(key, value)| (key, Some(value)))));
            let stored = |tree: &StateTree| tree.pages.clone().into_iter().filter(|(_, page)| !page.is_empty()).collect::<BTreeMap<_, _>>();
            prop_assert_eq!(stored(&tree), stored(&at_once));
        }
    }

    /// With thousands of these keys a part has several pieces, and some buckets reach the greatest depth.
    #[test]
    fn a_tree_that_is_built_in_memory_or_through_a_file_is_the_one_that_changes_make(
        entries in prop::collection::hash_map(0u64..20_000, 1usize..130, 0..6_000),
        is_deep: bool,
        bytes_max in prop::sample::select(&[0, 100_000, usize::MAX][..]),
    ) {
        let values = entries.into_iter().map(|(key, length)| (digest(key), vec![key as u8; length]));
        let values: Vec<_> = values.chain(is_deep.then(|| (*DEEP_TREE, vec![1]))).collect();
        let directory = tempfile::tempdir().unwrap();
        let (mut builder, mut changed) = (TreeBuilder::new(directory.path(), bytes_max), StateTree::new());
        values.iter().for_each(|(key, value)| builder.add_hashed(key, value).unwrap());
        set_values(&mut changed, values.iter().map(|(key, value)| (*key, Some(value.as_slice()))));
        let built = builder.finish().unwrap();
        prop_assert_eq!((built.root(), built.entries()), (changed.root(), changed.entries()));
        prop_assert_eq!(built.root(), naive_root(&values.iter().map(|(key, value)| (*key, Kept::of(value).digest())).collect()));
        prop_assert!(values.iter().take(200).all(|(key, value)| keeps(&built, key, Some(Kept::of(value)))));
    }

    #[test]
    fn every_path_leads_to_the_root_for_present_and_absent_keys(
        entries in prop::collection::btree_map(0u64..200, 0u64..9, 0..100), asked in 0u64..300
    ) {
        let mut tree = StateTree::new();
        apply(&mut tree, &entries.iter().map(|(key, value)| (*key, Some(*value))).collect::<Vec<_>>());
        prop_assert_eq!(tree.get(&digest(asked)), entries.get(&asked).map(|value| digest(*value)));
        prop_assert_eq!(root_of_path(&tree, &digest(asked)), tree.root());
    }
}
