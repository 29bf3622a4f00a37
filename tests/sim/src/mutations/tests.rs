//! The deliberate faults fit the agreement core as it is: each has its place in the one build that has them all.
#![allow(clippy::unwrap_used, reason = "a test that can't read the tree has failed")]

use crate::mutated_copy::with_faults;
use crate::mutations::MUTATIONS;
use crate::pure_copy::{PARTS, Speed, prepare};
use crate::quick_signatures;
use std::collections::BTreeSet;
use std::path::Path;

#[test]
fn signatures_can_be_replaced_by_hashes() {
    let file = std::env::current_dir().unwrap().join("../..").join(quick_signatures::FILE);
    quick_signatures::replaced(&std::fs::read_to_string(file).unwrap()).unwrap();
}

#[test]
fn the_copy_is_a_workspace_that_cargo_accepts() {
    let copy = tempfile::tempdir().unwrap();
    prepare(&std::env::current_dir().unwrap().join("../.."), copy.path(), Speed::OfBuilds).unwrap();
    let mut tree = std::process::Command::new(env!("CARGO"));
    let tree = tree.current_dir(copy.path()).args(["tree", "--offline", "-p", "syndic-sim"]).output().unwrap();
    assert!(tree.status.success(), "{}", String::from_utf8_lossy(&tree.stderr));
}

#[test]
fn every_mutation_has_its_place_in_the_copy() {
    let root = std::env::current_dir().unwrap().join("../..");
    let files: BTreeSet<&str> = MUTATIONS.iter().flat_map(|fault| fault.changes).map(|(file, _, _)| *file).collect();
    for file in files {
        assert!(PARTS.iter().any(|part| file.starts_with(part)), "{file} is not in the copy");
        let text = std::fs::read_to_string(root.join(file)).unwrap();
        let changed = with_faults(Path::new(file), text).unwrap();
        for (number, fault) in MUTATIONS.iter().enumerate() {
            let count = fault.changes.iter().filter(|(of, _, _)| *of == file).count();
            assert_eq!(changed.matches(&format!("is_on({number})")).count(), count, "{} in {file}", fault.name);
        }
    }
}

#[test]
fn every_mutation_has_a_name_and_changes_something_whole() {
    let names: BTreeSet<&str> = MUTATIONS.iter().map(|fault| fault.name).collect();
    assert_eq!(names.len(), MUTATIONS.len(), "two mutations have one name");
    let is_whole = |text: &str| {
        let pairs = [('(', ')'), ('[', ']'), ('{', '}')];
        pairs.iter().all(|(begin, end)| text.matches(*begin).count() == text.matches(*end).count())
    };
    for fault in MUTATIONS {
        assert!(!fault.changes.is_empty(), "{} changes nothing", fault.name);
        for (_, from, to) in fault.changes {
            assert!(from != to && is_whole(from) && is_whole(to), "{}: {from} becomes {to}", fault.name);
        }
    }
}
