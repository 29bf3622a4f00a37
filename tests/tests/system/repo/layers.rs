//! No crate has an import cycle between its top-level modules. Tests may import anything.
#![allow(clippy::unwrap_used, reason = "a test that can't read the tree has failed")]

use super::tidy::sources;
use std::collections::{BTreeMap, BTreeSet};

/// For each top-level module, the others that it names.
type Graph = BTreeMap<String, BTreeSet<String>>;

/// A file without its comments and its inline tests.
pub(super) fn product_code(source: &str) -> String {
    let product = source.split("#[cfg(test)]\nmod tests {").next().unwrap();
    product.lines().filter(|line| !line.trim_start().starts_with("//")).collect::<Vec<_>>().join("\n")
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|letter: char| !letter.is_alphanumeric() && letter != '_').filter(|word| !word.is_empty())
}

/// The first name of each path that begins with `root`, also of those in a list such as `root{a::b, c}`.
fn names_after<'a>(code: &'a str, root: &str) -> Vec<&'a str> {
    let mut names = Vec::new();
    for rest in code.split(root).skip(1) {
        let Some(list) = rest.strip_prefix('{') else {
            names.extend(words(rest).next());
            continue;
        };
        let (mut depth, mut start) = (0, 0);
        for (place, letter) in list.char_indices() {
            if depth == 0 && matches!(letter, ',' | '}') {
                names.extend(words(&list[start..place]).next());
                start = place + 1;
            }
            depth += i32::from(letter == '{') - i32::from(letter == '}');
            if depth < 0 {
                break;
            }
        }
    }
    names
}

/// The graph of a crate, from its files by their paths under `src/`.
fn graph(files: &BTreeMap<&str, &str>) -> Graph {
    let top = |path: &str| path.split(['/', '.']).next().unwrap().to_owned();
    let is_product = |path: &&str| !path.ends_with("tests.rs") && !path.contains("tests/") && !path.starts_with("bin/");
    let mut graph: Graph = files.keys().copied().filter(is_product).map(|path| (top(path), BTreeSet::new())).collect();
    // What the root re-exports belongs to the module that it comes from.
    let root = product_code(files.get("lib.rs").or(files.get("main.rs")).unwrap());
    let mut owners: BTreeMap<String, String> = BTreeMap::new();
    for export in root.split("pub use ").skip(1).map(|rest| rest.split(';').next().unwrap()) {
        let mut names = words(export).filter(|word| *word != "crate");
        let module = names.next().unwrap();
        owners.extend(names.map(|name| (name.to_owned(), module.to_owned())));
    }
    owners.extend(graph.keys().map(|module| (module.clone(), module.clone())));
    for (path, source) in files.iter().filter(|(path, _)| is_product(path) && !["lib.rs", "main.rs"].contains(path)) {
        let code = product_code(source);
        let to_root = "super::".repeat(path.matches('/').count() + 1);
        let names = names_after(&code, "crate::").into_iter().chain(names_after(&code, &to_root));
        let others = names.filter_map(|name| owners.get(name)).filter(|module| **module != top(path));
        graph.entry(top(path)).or_default().extend(others.cloned());
    }
    graph
}

/// The modules that lie on a cycle or between two cycles.
fn cyclic(mut graph: Graph) -> Graph {
    loop {
        let before = graph.clone();
        let is_imported = |module: &String| before.values().any(|imports| imports.contains(module));
        graph.retain(|module, imports| {
            imports.retain(|import| before.contains_key(import));
            !imports.is_empty() && is_imported(module)
        });
        if graph == before {
            return graph;
        }
    }
}

#[test]
fn no_crate_has_an_import_cycle_between_its_top_level_modules() {
    let sources = sources();
    let mut crates: BTreeMap<&str, BTreeMap<&str, &str>> = BTreeMap::new();
    for (name, text) in &sources {
        if let Some((folder, path)) = name.split_once("/src/") {
            crates.entry(folder).or_default().insert(path, text);
        }
    }
    assert!(crates.len() >= 15, "only {} crates were read", crates.len());
    for (folder, files) in crates {
        assert_eq!(cyclic(graph(&files)), Graph::new(), "{folder}: move what both sides need into a module below them");
    }
}

#[test]
fn a_cycle_is_found_however_its_imports_are_written() {
    let check = |low: &str, expected: &[&str]| {
        let files = [
            ("lib.rs", "pub use high::Thing;"),
            ("high.rs", "use crate::low::Part;"),
            ("low.rs", ""),
            ("low/part.rs", low),
        ];
        assert_eq!(cyclic(graph(&files.into())).into_keys().collect::<Vec<_>>(), expected, "{low}");
    };
    for import in
        ["use crate::high::Thing;", "use crate::{low::{a, b}, high};", "crate::Thing::new()", "use super::super::high;"]
    {
        check(import, &["high", "low"]);
    }
    check("// crate::high\nuse super::Part;\n#[cfg(test)]\nmod tests {\nuse crate::high; }", &[]);
}
