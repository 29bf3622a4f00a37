//! `docs/internals/field-cases.md`: each case is there once, and each test that it names exists.
#![allow(clippy::unwrap_used, reason = "a test that can't read the tree has failed")]

use std::collections::BTreeSet;
use std::path::PathBuf;

fn root() -> PathBuf {
    syndic_testkit::checkout().to_owned()
}

/// The number and the last cell of each row.
fn rows() -> Vec<(u32, String)> {
    let text = std::fs::read_to_string(root().join("docs/internals/field-cases.md")).unwrap();
    let cells = |line: &str| -> Option<(u32, String)> {
        let cells: Vec<&str> = line.strip_prefix("| ")?.strip_suffix(" |")?.split(" | ").collect();
        let [number, what, here] = cells[..] else { panic!("not three cells: {line}") };
        assert!(!what.is_empty() && !here.is_empty(), "an empty cell: {line}");
        Some((number.parse().ok()?, here.to_owned()))
    };
    text.lines().filter_map(cells).collect()
}

/// The tests that a cell names: `file::test` in backquotes.
fn named(cell: &str) -> Vec<(&str, &str)> {
    cell.split('`').skip(1).step_by(2).filter_map(|code| code.split_once("::")).filter(is_file).collect()
}

fn is_file((file, _): &(&str, &str)) -> bool {
    file.ends_with(".rs") || file.ends_with(".test.ts")
}

#[test]
fn every_case_is_there_once() {
    let numbers: Vec<u32> = rows().into_iter().map(|(number, _)| number).collect();
    assert_eq!(numbers, (0..83).map(|place| 2 * place + 1).collect::<Vec<_>>());
}

#[test]
fn every_test_that_is_named_exists() {
    let mut count = 0;
    for (number, cell) in rows() {
        for (file, test) in named(&cell) {
            let text = std::fs::read_to_string(root().join(file));
            let text = text.unwrap_or_else(|error| panic!("case {number}: {file}: {error}"));
            if file.ends_with(".ts") {
                assert!(text.contains(&format!("browserTest('{test}'")), "case {number}: {file} has no test {test}");
                continue;
            }
            let begin = format!("fn {test}(");
            let before = text.split(&begin).next().filter(|before| before.len() < text.len());
            let before = before.unwrap_or_else(|| panic!("case {number}: {file} has no test {test}"));
            let attributes = before.rsplit("\n\n").next().unwrap();
            assert!(attributes.contains("test"), "case {number}: {file}::{test} is no test");
            count += 1;
        }
    }
    assert!(count > 80, "only {count} tests are named");
}

/// Also where something can't happen a test shows why.
#[test]
fn every_case_names_a_test() {
    for (number, cell) in rows() {
        assert!(!named(&cell).is_empty(), "case {number} names no test: {cell}");
    }
}

#[test]
fn nobody_calls_the_repair_of_the_database() {
    let mut seen = BTreeSet::new();
    let mut folders: Vec<PathBuf> =
        ["storage", "banking", "api", "node", "cli", "client"].map(|name| root().join(name)).into();
    while let Some(folder) = folders.pop() {
        for entry in std::fs::read_dir(folder).unwrap() {
            let path = entry.unwrap().path();
            if path.is_dir() {
                folders.push(path);
            } else if path.extension().is_some_and(|extension| extension == "rs") {
                let text = std::fs::read_to_string(&path).unwrap();
                assert!(
                    !text.contains("::repair("),
                    "{} repairs a database: it may drop what was whole",
                    path.display()
                );
                seen.insert(path);
            }
        }
    }
    assert!(seen.len() > 100, "only {} files were read", seen.len());
}
