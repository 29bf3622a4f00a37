//! Licences and sources of everything that is linked, from the lock file and the registry's own manifests. Security advisories
//! need the RustSec database: `scripts/soak --only advisories`.
#![allow(clippy::unwrap_used, reason = "a test that can't read the lock file has failed")]

use serde_json::Value;
use std::process::Command;

/// A licence expression is fine if one of its alternatives consists of these.
const LICENCES: &[&str] = &[
    "MIT",
    "Apache-2.0",
    "Apache-2.0 WITH LLVM-exception",
    "BSD-2-Clause",
    "BSD-3-Clause",
    "ISC",
    "Zlib",
    "Unicode-3.0",
    "CC0-1.0",
    "MIT-0",
    "BSL-1.0",
    "Unlicense",
    "CDLA-Permissive-2.0",
    "0BSD",
];

/// Crates in the lock file of which no code is linked on any platform that we build for.
const NOT_LINKED: &[&str] = &["attohttpc"];

fn metadata() -> Value {
    let output = Command::new(env!("CARGO"))
        .args(["metadata", "--format-version", "1", "--locked", "--manifest-path"])
        .arg(syndic_testkit::checkout().join("Cargo.toml"))
        .output()
        .unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    serde_json::from_slice(&output.stdout).unwrap()
}

fn packages(metadata: &Value) -> Vec<&Value> {
    let packages: Vec<&Value> = metadata["packages"].as_array().unwrap().iter().collect();
    assert!(packages.len() > 200, "only {} packages: the lock file was not read", packages.len());
    packages
}

/// Whether an SPDX expression allows a choice of listed licences. `/` is the old way to write OR.
fn is_allowed(expression: &str) -> bool {
    let flat = expression.replace(['(', ')'], " ").replace('/', " OR ");
    // Parentheses occur only as `(A OR B) AND C`; each part joined by AND must have an allowed alternative.
    let conjunctions: Vec<&str> =
        if expression.contains('(') { flat.split(" AND ").collect() } else { vec![flat.as_str()] };
    conjunctions.iter().all(|part| {
        part.split(" OR ")
            .any(|alternative| alternative.split(" AND ").all(|licence| LICENCES.contains(&licence.trim())))
    })
}

#[test]
fn the_node_links_no_kafka_client_and_the_command_line_no_client_of_an_outside_system() {
    check_links_none("syndic-node", &["rdkafka-sys"]);
    check_links_none("syndic-cli", &["rdkafka-sys", "openssl-sys", "tokio-postgres"]);
}

fn check_links_none(package: &str, unwanted: &[&str]) {
    let tree = Command::new(env!("CARGO"))
        .args(["tree", "--locked", "--prefix", "none", "-e", "normal", "-p", package])
        .current_dir(syndic_testkit::checkout().join("tests"))
        .output()
        .unwrap();
    let tree = String::from_utf8_lossy(&tree.stdout);
    let names: Vec<&str> = tree.lines().filter_map(|line| line.split(' ').next()).collect();
    assert!(names.contains(&"tokio") && !names.iter().any(|name| unwanted.contains(name)), "{tree}");
}

#[test]
fn every_licence_is_on_the_list() {
    let metadata = metadata();
    for package in packages(&metadata) {
        let name = package["name"].as_str().unwrap();
        let licence = package["license"].as_str().unwrap_or("none");
        assert!(
            is_allowed(licence) || NOT_LINKED.contains(&name),
            "{name} has the licence {licence:?}: replace the crate, or decide and extend the list"
        );
    }
}

#[test]
fn the_licence_reader_refuses_what_is_not_listed() {
    for allowed in
        ["MIT", "MIT OR GPL-3.0", "MIT/Apache-2.0", "(MIT OR Apache-2.0) AND BSD-3-Clause", "Apache-2.0 AND ISC"]
    {
        assert!(is_allowed(allowed), "{allowed}");
    }
    for refused in ["none", "GPL-3.0", "MIT AND GPL-3.0", "(MIT OR Apache-2.0) AND GPL-3.0"] {
        assert!(!is_allowed(refused), "{refused}");
    }
}

#[test]
fn everything_comes_from_the_registry() {
    let metadata = metadata();
    for package in packages(&metadata) {
        let source = package["source"].as_str();
        let is_ours = package["name"].as_str().unwrap().starts_with("syndic-");
        let is_registry = source.is_some_and(|source| source.contains("github.com/rust-lang/crates.io-index"));
        assert!(is_ours || is_registry, "{} comes from {source:?}", package["name"]);
    }
}
