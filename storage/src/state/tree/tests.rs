//! The tree against a naive recomputation over all buckets.

use super::bucket::is_kept;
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
    // And over the eighths of each.
    bytes[2] |= (number % 8) as u8 * 8;
    Digest::from_bytes(bytes)
}

/// All 2^18 buckets, level by level, from the entries alone.
fn naive_root(entries: &BTreeMap<Digest, Digest>) -> Digest {
    let mut buckets = vec![Vec::new(); 1 << BUCKET_BITS];
    for (key, value) in entries {
        buckets[bucket_of(key) as usize].push((*key, *value));
    }
    let empty = bucket_hash(&[]);
    let hash = |bucket: &Vec<Entry>| if bucket.is_empty() { empty } else { bucket_hash(bucket) };
    let mut level: Vec<Digest> = buckets.iter().map(hash).collect();
    while level.len() > 1 {
        level = level.chunks(2).map(|pair| node_hash(&pair[0], &pair[1])).collect();
    }
    level[0]
}

fn apply(tree: &mut StateTree, changes: &[(u64, Option<u64>)]) -> Digest {
    let update = tree.update(changes.iter().map(|(key, value)| (digest(*key), value.map(digest))));
    let root = update.root();
    tree.install(update);
    root
}

#[test]
fn an_empty_tree_has_the_naive_root_and_almost_no_memory() {
    let tree = StateTree::new();
    assert_eq!(tree.root(), naive_root(&BTreeMap::new()));
    assert!(tree.levels.iter().all(|level| level.pages.iter().all(Option::is_none)));
}

#[test]
fn short_values_can_be_read_and_no_value_changes_the_root() {
    let values: Vec<Vec<u8>> = (0..40u8).map(|number| vec![number; usize::from(number) * 5 + 1]).collect();
    let change = |(number, value): (u64, &'static [u8])| Change {
        key: digest(number),
        value: Some(NewValue { digest: hash::hash(Context::StateValue, value), bytes: Some(value) }),
    };
    let values: Vec<&'static [u8]> = values.into_iter().map(|value| &*value.leak()).collect();
    let (mut with_values, mut without) = (StateTree::new(), StateTree::new());
    for values in values.chunks(7) {
        let first = u64::from(values[0][0]);
        let changes: Vec<Change<'_>> = (first..).zip(values.iter().copied()).map(change).collect();
        let digests = changes.iter().map(|change| (change.key, change.value.map(|value| value.digest)));
        without.install(without.update(digests));
        with_values.install(with_values.update_values(changes));
        assert_eq!((with_values.root(), with_values.entries()), (without.root(), without.entries()));
    }
    for (number, value) in (0..).zip(&values) {
        let (key, expected) = (digest(number), hash::hash(Context::StateValue, value));
        let is_readable = with_values.kept(&key) == Some(Kept::Value(value));
        assert_eq!((is_readable, with_values.get(&key)), (is_kept(value), Some(expected)), "{number}");
        assert_eq!(with_values.path(&key), without.path(&key));
    }
    assert!(is_kept(values[0]) && !is_kept(values[39]));
}

/// Whoever chooses keys can have all of them in one bucket; reading it for each takes half a minute here.
#[test]
fn a_key_is_found_soon_however_many_there_are_in_its_bucket() {
    let key = |number: u64| {
        let mut bytes = [0; 32];
        bytes[24..].copy_from_slice(&number.to_be_bytes());
        Digest::from_bytes(bytes)
    };
    let (mut tree, mut digests) = (StateTree::new(), StateTree::new());
    // The first ones have room with their values; the last ones are there already.
    for numbers in [0..100, 100..99_000, 98_000..100_000, 5..9u64] {
        let values: Vec<(Digest, [u8; 8])> = numbers.map(|number| (key(2 * number), number.to_be_bytes())).collect();
        let new = |(key, bytes): &(Digest, [u8; 8])| (*key, hash::hash(Context::StateValue, bytes));
        digests.install(digests.update(values.iter().map(new).map(|(key, digest)| (key, Some(digest)))));
        let changes = values.iter().map(|entry| {
            let (key, digest) = new(entry);
            Change { key, value: Some(NewValue { digest, bytes: Some(entry.1.as_slice()) }) }
        });
        tree.install(tree.update_values(changes));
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
            prop_assert_eq!(subtree_root(number, entries.clone()), Some(root));
            if let Some(&first) = entries.first() {
                prop_assert_eq!(subtree_root(number + 1, entries.clone()), None);
                entries.push(first);
                prop_assert_eq!(subtree_root(number, entries), None);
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
            tree.install(tree.update_values(values.iter().map(|(key, value)| Change {
                key: *key,
                value: value.as_deref().map(|bytes| NewValue { digest: Kept::of(bytes).digest(), bytes: Some(bytes) }),
            })));
            model.extend(values);
            for (key, value) in &model {
                prop_assert_eq!(tree.kept(key), value.as_deref().map(Kept::of));
            }
        }
        let digests = model.iter().filter_map(|(key, value)| Some((*key, Kept::of(value.as_ref()?).digest())));
        prop_assert_eq!(tree.root(), naive_root(&digests.collect()));
    }

    /// With thousands of these keys a part has several pieces, and some buckets are too large for their values.
    #[test]
    fn a_tree_that_is_built_is_the_one_that_changes_make(
        entries in prop::collection::hash_map(0u64..20_000, 1usize..130, 0..6_000)
    ) {
        let values: Vec<_> = entries.into_iter().map(|(key, length)| (digest(key), vec![key as u8; length])).collect();
        let (mut builder, mut changed) = (TreeBuilder::default(), StateTree::new());
        values.iter().for_each(|(key, value)| builder.add_hashed(key, value));
        changed.install(changed.update_values(values.iter().map(|(key, value)| Change {
            key: *key,
            value: Some(NewValue { digest: hash::hash(Context::StateValue, value), bytes: Some(value) }),
        })));
        let built = builder.finish();
        prop_assert_eq!((built.root(), built.entries()), (changed.root(), changed.entries()));
        prop_assert!(values.iter().all(|(key, _)| built.kept(key).is_some() && built.kept(key) == changed.kept(key)));
    }

    #[test]
    fn every_path_leads_to_the_root_for_present_and_absent_keys(
        entries in prop::collection::btree_map(0u64..200, 0u64..9, 0..100), asked in 0u64..300
    ) {
        let mut tree = StateTree::new();
        apply(&mut tree, &entries.iter().map(|(key, value)| (*key, Some(*value))).collect::<Vec<_>>());
        let key = digest(asked);
        let (bucket, siblings) = tree.path(&key);
        let found = bucket.iter().find(|(entry, _)| *entry == key).map(|(_, value)| *value);
        prop_assert_eq!(found, entries.get(&asked).map(|value| digest(*value)));
        prop_assert_eq!(found, tree.get(&key));
        let mut index = bucket_of(&key);
        let mut root = bucket_hash(&bucket);
        for sibling in &siblings {
            root = if index & 1 == 0 { node_hash(&root, sibling) } else { node_hash(sibling, &root) };
            index >>= 1;
        }
        prop_assert_eq!(root, tree.root());
    }
}
