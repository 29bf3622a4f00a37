//! The house rules that no lint can say. A failure names the place and the cure.
#![allow(clippy::unwrap_used, reason = "a test that can't read the tree has failed")]

use super::layers::product_code;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

/// Which crate may import which: `docs/internals/architecture.md` has the same table. An exception is a decision with a page
/// in `docs/decisions/`.
const IMPORTS: &[(&str, &[&str])] = &[
    ("types/derive", &[]),
    ("types/zip215", &[]),
    ("types/blake3", &[]),
    ("types", &["types-derive", "blake3", "zip215"]),
    ("consensus", &["types"]),
    ("ledger/engine", &["types"]),
    ("ledger", &["types", "contract"]),
    ("storage", &["types", "ledger", "consensus"]),
    ("network", &["types"]),
    ("api/schema/derive", &[]),
    ("api/schema", &["types", "consensus", "api-schema-derive"]),
    ("client", &["types", "consensus", "api-schema"]),
    ("node/pkcs11", &[]),
    ("node/core", &["pkcs11", "types", "consensus", "ledger", "storage", "network", "api-schema"]),
    ("web", &[]),
    ("api/grpc", &[]),
    ("banking/rules", &["types", "api-schema"]),
    ("banking/service", &["types", "rules", "consensus", "ledger", "storage", "api-schema", "node-core", "bank-store"]),
    ("banking/back-office", &["types", "rules", "client", "iso20022", "payment-files"]),
    (
        "api",
        &[
            "types",
            "consensus",
            "ledger",
            "storage",
            "network",
            "api-schema",
            "node-core",
            "bank-store",
            "service",
            "web",
            "grpc",
        ],
    ),
    (
        "node",
        &[
            "types",
            "consensus",
            "ledger",
            "storage",
            "network",
            "api-schema",
            "client",
            "iso20022",
            "node-core",
            "bank-store",
            "api",
        ],
    ),
    ("storage/postgres", &[]),
    ("storage/bank", &["types", "api-schema", "postgres"]),
    ("bridge", &["types", "client", "postgres"]),
    ("gateway", &["types", "client", "iso20022", "postgres"]),
    ("cli/iso20022", &[]),
    ("client/payment-files", &["iso20022"]),
    ("client/payment-files/wasm", &["payment-files"]),
    ("cli", &["pkcs11", "types", "client", "rules", "back-office", "iso20022", "payment-files", "ledger", "contract"]),
    ("tests/sim", &["types", "consensus", "ledger"]),
    ("tests/stages", &["types", "ledger", "storage"]),
    ("tests/month", &["types", "sim", "tests"]),
    ("tests/testkit", &[]),
    ("api/grpc/generate", &[]),
    ("tests/bench", &["types", "consensus", "ledger", "storage", "client", "grpc", "tests"]),
    (
        "tests",
        &[
            "types",
            "consensus",
            "ledger",
            "storage",
            "network",
            "client",
            "node",
            "node-core",
            "iso20022",
            "cli",
            "sim",
            "testkit",
            "grpc",
        ],
    ),
];

/// The libraries that a banking crate must not depend on.
const FOREIGN_LIBRARIES: &[(&str, &[&str])] = &[
    ("banking/rules", &["tokio", "reqwest", "rocksdb", "axum", "tonic", "clap"]),
    ("banking/service", &["axum", "tonic", "tower", "hyper", "clap"]),
    ("banking/back-office", &["clap", "indicatif", "console", "rpassword", "axum", "tonic"]),
];

/// The route files of release 0.1.0 that read the state themselves. The list only shrinks.
const HANDLERS_WITH_STATE_KEYS: &[&str] = &[
    "accounts",
    "assets",
    "auctions",
    "audit",
    "audit_history",
    "elections",
    "gifts",
    "institutions",
    "offers",
    "payment_requests",
    "proofs",
    "proposals",
    "records",
    "vouchers",
];

/// Files longer than this have a second subject. The list only shrinks.
const LINES_MAX: usize = 600;
const LONG_FILES: &[&str] = &[];

/// What the pure crates must not name outside their tests: modules of `std`, and types wherever they come from.
const IMPURE_MODULES: &[&str] = &["env", "fs", "io", "net", "os", "process", "thread", "time"];
const IMPURE_TYPES: &[&str] = &["Instant", "SystemTime", "HashMap", "HashSet", "RandomState", "f32", "f64"];

/// The reasons for which a test may be ignored. `scripts/test` knows each of them, and runs the test where it can.
const IGNORE_REASONS: &[&str] =
    &["needs chromium", "needs data", "needs nginx", "needs python", "needs root", "needs softhsm", "soak"];

pub(super) fn root() -> PathBuf {
    syndic_testkit::checkout().to_owned()
}

fn files(folder: &Path, found: &mut Vec<PathBuf>) {
    for entry in std::fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() {
            files(&path, found);
        } else if path.extension().is_some_and(|extension| extension == "rs") {
            found.push(path);
        }
    }
}

pub(super) fn sources() -> BTreeMap<String, String> {
    let mut found = Vec::new();
    for (folder, _) in IMPORTS {
        for part in ["src", "tests", "benches", "examples"] {
            let folder = root().join(folder).join(part);
            if folder.is_dir() {
                files(&folder, &mut found);
            }
        }
    }
    let name = |path: &Path| path.strip_prefix(root()).unwrap().display().to_string();
    found.iter().map(|path| (name(path), std::fs::read_to_string(path).unwrap())).collect()
}

fn dependencies(manifest: &str, table: &str) -> Vec<String> {
    let manifest: toml::Table = manifest.parse().unwrap();
    let names = manifest.get(table).and_then(toml::Value::as_table).into_iter().flat_map(toml::Table::keys);
    names.filter_map(|name| name.strip_prefix("syndic-")).map(str::to_owned).collect()
}

#[test]
fn a_crate_imports_only_what_the_table_allows() {
    for (folder, allowed) in IMPORTS {
        let manifest = std::fs::read_to_string(root().join(folder).join("Cargo.toml")).unwrap();
        for import in dependencies(&manifest, "dependencies") {
            assert!(
                allowed.contains(&import.as_str()),
                "{folder}/Cargo.toml imports syndic-{import}: move the code to where it may stand, or decide (docs/decisions/) and change the table here"
            );
        }
    }
}

#[test]
fn a_banking_crate_depends_on_no_library_of_another_layer() {
    for (folder, foreign) in FOREIGN_LIBRARIES {
        let manifest: toml::Table =
            std::fs::read_to_string(root().join(folder).join("Cargo.toml")).unwrap().parse().unwrap();
        for name in manifest["dependencies"].as_table().unwrap().keys() {
            let family = name.split(['-', '_']).next().unwrap();
            assert!(!foreign.contains(&family), "{folder} depends on {name}: move that code to api or cli");
        }
    }
}

/// The product code of the files in a folder: no tests and no comments.
fn product_files(folder: &str) -> Vec<(String, String)> {
    let is_product = |name: &str| name.starts_with(folder) && !name.ends_with("tests.rs") && !name.contains("/tests/");
    let files = sources().into_iter().filter(|(name, _)| is_product(name));
    let files: Vec<_> = files.map(|(name, text)| (name, product_code(&text))).collect();
    assert!(!files.is_empty(), "{folder} has no files");
    files
}

#[test]
fn the_banking_crates_do_not_use_the_terminal() {
    for (name, code) in product_files("banking/") {
        for word in ["print!(", "println!(", "stdout()", "stderr()", "stdin()", "process::exit"] {
            assert!(!code.contains(word), "{name} has {word}: return a value, or use the back office's `feedback`");
        }
    }
}

#[test]
fn handlers_read_the_state_through_the_service() {
    let handlers = product_files("api/src/routes/").into_iter().chain(product_files("api/src/grpc/"));
    let readers = handlers.filter(|(_, code)| code.contains("StateKey") || code.contains("StatePrefix"));
    let found: Vec<String> = readers.map(|(name, _)| name).collect();
    let expected: Vec<String> =
        HANDLERS_WITH_STATE_KEYS.iter().map(|name| format!("api/src/routes/{name}.rs")).collect();
    assert_eq!(found, expected, "read the state in banking/service, and call that from the handler");
}

#[test]
fn a_file_begins_with_its_subject() {
    for (name, text) in sources() {
        let is_test_module =
            name.ends_with("/tests.rs") || name.contains("/tests/") && !name.starts_with("tests/tests/");
        assert!(
            is_test_module || text.starts_with("//!"),
            "{name} does not begin with its subject: write `//! Subject: what always holds.` at its top"
        );
    }
}

#[test]
fn a_file_has_one_subject() {
    for (name, text) in sources() {
        let lines = text.lines().count();
        if !LONG_FILES.contains(&name.as_str()) {
            assert!(lines <= LINES_MAX, "{name} has {lines} lines: look for its second subject and move it out");
        }
    }
}

/// The first impure name in a source file, leaving out comments and its module of tests.
fn impurity(source: &str) -> Option<String> {
    let code = product_code(source);
    let words = |text: &str| -> Vec<String> {
        text.split(|letter: char| !letter.is_alphanumeric() && letter != '_').map(str::to_owned).collect()
    };
    // After `std::` stands one module, or a list in braces that ends with the `use` declaration.
    let modules = code.split("std::").skip(1).flat_map(|rest| match rest.strip_prefix('{') {
        Some(list) => words(list.split(';').next().unwrap_or_default()),
        None => words(rest).into_iter().take(1).collect(),
    });
    let mut modules = modules.filter(|module| IMPURE_MODULES.contains(&module.as_str()));
    modules.next().or_else(|| words(&code).into_iter().find(|word| IMPURE_TYPES.contains(&word.as_str())))
}

#[test]
fn the_pure_crates_use_no_clock_file_socket_float_or_hash_map() {
    for (name, text) in sources() {
        let is_pure = ["types/src", "consensus/src", "ledger/engine/src", "ledger/src", "banking/rules/src"]
            .iter()
            .any(|folder| name.starts_with(folder));
        if is_pure && !name.ends_with("tests.rs") {
            assert_eq!(impurity(&text), None, "{name}: pass time, randomness and input as arguments; use BTreeMap");
        }
    }
}

#[test]
fn impurity_is_found_however_it_is_written() {
    for (source, expected) in [
        ("let text = std::fs::read(path);", Some("fs")),
        ("let now = SystemTime::now();", Some("SystemTime")),
        ("use std::collections::{BTreeMap, HashMap};", Some("HashMap")),
        ("use std::{\n    fmt,\n    net::TcpStream,\n};", Some("net")),
        ("#[cfg(test)]\nmod script;\nfn half(x: f64) {}", Some("f64")),
        ("// No HashMap here.\nuse std::fmt;\nlet time = 1;\n#[cfg(test)]\nmod tests {\n use std::fs; }", None),
    ] {
        assert_eq!(impurity(source).as_deref(), expected, "{source}");
    }
}

/// The files of a node that may use real time or plain threads.
const REAL_TIME: &[&str] = &[
    // They implement both kinds of time.
    "node/core/src/process/clock.rs",
    "node/core/src/process/host.rs",
    // Commands, and their side of a request to a running node.
    "node/src/commands",
    "node/src/tasks/backup.rs",
    "node/src/tasks/duties/take_over/request.rs",
    // Production's driver, log writers, and work whose duration has no effect.
    "node/src/steps/execute.rs",
    "node/src/steps/execute/pipelined.rs",
    "node/core/src/process/log_queue.rs",
    "api/src/access/log.rs",
    "banking/service/src/search_index.rs",
];

#[test]
fn a_running_node_uses_only_clocks_and_threads_that_work_in_virtual_time() {
    for (name, text) in sources() {
        let is_node = ["node/", "api/src/", "banking/service/"].iter().any(|folder| name.starts_with(folder))
            && !name.contains("/test");
        if is_node && !REAL_TIME.iter().any(|exempt| name.starts_with(exempt)) {
            let code = text.split("#[cfg(test)]\nmod tests {").next().unwrap();
            let is_real = code.contains("Instant::now")
                && !code.lines().any(|line| line.contains("tokio::time::") && line.contains("Instant"));
            assert!(!is_real, "{name} reads std's Instant: use tokio::time::Instant");
            // `Fetcher::tell` waits for the consensus thread.
            let may_block = usize::from(name == "node/src/steps/fetch.rs");
            assert!(
                code.matches("spawn_blocking(").count() <= may_block,
                "{name} has spawn_blocking: use `host::blocking`"
            );
            for word in
                ["SystemTime::now", "thread::sleep", "thread::spawn", "thread::Builder", ".block_on(", "Network::start"]
            {
                assert!(
                    !code.contains(word),
                    "{name} has {word}: use `process::clock` or `process::host` of node/core"
                );
            }
        }
    }
}

#[test]
fn nothing_is_left_unfinished() {
    let words = ["todo!(", "unimplemented!(", "dbg!(", "FIXME", "XXX"];
    for (name, text) in sources() {
        if name == "tests/tests/system/repo/tidy.rs" {
            continue;
        }
        for word in words {
            assert!(!text.contains(word), "{name} has {word}: finish it, or take it out");
        }
        for line in text.lines().map(str::trim).filter(|line| line.starts_with("#[ignore")) {
            let is_known = IGNORE_REASONS.iter().any(|reason| line == format!("#[ignore = \"{reason}\"]"));
            assert!(is_known, "{name} has {line}: nothing would run this test; give one of {IGNORE_REASONS:?}");
        }
    }
}

/// The one exception serves `syndic statement` of release 0.2.0, which nothing else identifies.
#[test]
fn no_further_answer_depends_on_the_user_agent() {
    let mut found = Vec::new();
    for (name, text) in sources() {
        if name.split('/').any(|part| part == "tests" || part == "tests.rs") {
            continue;
        }
        for line in text.lines().map(str::trim).filter(|line| !line.starts_with("//")) {
            // This method of reqwest sets the header of an outgoing request.
            let letters = line.replace(".user_agent(", "").replace(['-', '_'], "").to_lowercase();
            if letters.contains("useragent") || line.contains("= is_released_statement(") {
                found.push(format!("{name}: {line}"));
            }
        }
    }
    let expected = [
        "api/src/routes/bookings.rs: let names_providers = is_released_statement(&headers, &query);",
        "api/src/routes/bookings.rs: !headers.contains_key(header::USER_AGENT)",
    ];
    assert_eq!(found, expected, "proxies change the User-Agent: let the client ask with a query parameter");
}

#[test]
fn every_test_file_beside_the_code_is_part_of_it() {
    let sources = sources();
    for name in sources.keys().filter(|name| name.ends_with("/tests.rs") && name.contains("/src/")) {
        let owner = name.trim_end_matches("/tests.rs");
        let candidates = [format!("{owner}.rs"), format!("{owner}/mod.rs"), format!("{owner}/lib.rs")];
        let is_named = candidates.iter().filter_map(|owner| sources.get(owner)).any(|text| text.contains("mod tests;"));
        assert!(is_named, "{name} is named by no module: add `#[cfg(test)] mod tests;` to {owner}.rs");
    }
}

#[test]
fn every_file_of_a_test_program_is_one_of_its_modules() {
    let sources = sources();
    for name in sources.keys().filter(|name| !name.ends_with("/main.rs")) {
        let Some(rest) = IMPORTS.iter().find_map(|(folder, _)| name.strip_prefix(&format!("{folder}/tests/"))) else {
            continue;
        };
        let program = name.trim_end_matches(rest).to_owned() + rest.split_inclusive('/').next().unwrap();
        assert!(program.ends_with('/'), "{name} would be linked as a program of its own: make it a module of one");
        let module = format!("mod {};", Path::new(name).file_stem().unwrap().display());
        let declared = |(other, text): (&String, &String)| {
            text.matches(&module).count() * usize::from(other.starts_with(&program))
        };
        let namesakes = sources
            .keys()
            .filter(|other| other.starts_with(&program) && Path::new(other).file_name() == Path::new(name).file_name());
        assert!(sources.iter().map(declared).sum::<usize>() >= namesakes.count(), "{name} never runs: add `{module}`");
    }
}

#[test]
fn every_decision_has_the_four_parts() {
    let folder = root().join("docs/decisions");
    let mut count = 0;
    for entry in std::fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        if path.ends_with("README.md") {
            continue;
        }
        let text = std::fs::read_to_string(&path).unwrap();
        for heading in ["## Context", "## Choice", "## Measured", "## Cost"] {
            assert!(
                text.lines().any(|line| line.starts_with(heading)),
                "{} has no heading {heading:?}",
                path.display()
            );
        }
        count += 1;
    }
    assert!(count >= 3, "docs/decisions has {count} pages");
}
