//! `syndic contract new` and `build`: a Rust project with a copy of the SDK, its compilation, and whether its module is up to date.

use super::file::{File, read_module};
use crate::context::GlobalArguments;
use crate::terminal::output;
use clap::ValueEnum;
use serde_json::json;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::SystemTime;
use syndic_back_office::failure::Failure;
use syndic_back_office::terms::{self, fault};
use syndic_types::families::contract::{Code, code_hash};

const TARGET: &str = "wasm32-unknown-unknown";
/// A small stack keeps a module within one page of memory. `scripts/build-contracts` has the same flags.
const FLAGS: &str = "-C link-arg=-zstack-size=16384";
const MANIFEST: &str = r#"[package]
name = "contract"
version = "0.1.0"
edition = "2024"
publish = false

[lib]
crate-type = ["cdylib"]

[dependencies]
syndic-contract-sdk = { path = "sdk" }

[workspace]

[profile.release]
opt-level = "s"
lto = true
codegen-units = 1
panic = "abort"
overflow-checks = true
strip = true
"#;

#[derive(Debug, Clone, Copy, ValueEnum)]
pub(crate) enum Example {
    /// A stamp card across merchants
    StampCard,
    /// A group purchase that refunds itself below its threshold
    GroupPurchase,
}

macro_rules! example {
    ($name:literal) => {
        (
            $name,
            include_str!(concat!("../../../../sdk/contracts/", $name, "/src/lib.rs")),
            include_str!(concat!("../../../../sdk/contracts/", $name, "/contract.toml")),
            include_bytes!(concat!("../../../../sdk/contracts/compiled/", $name, ".wasm")).as_slice(),
        )
    };
}

impl Example {
    /// Its name, source, terms and module.
    fn files(self) -> (&'static str, &'static str, &'static str, &'static [u8]) {
        match self {
            Self::StampCard => example!("stamp-card"),
            Self::GroupPurchase => example!("group-purchase"),
        }
    }
}

/// When a file, or the newest Rust file under a directory, was last changed.
fn changed(path: &Path) -> Option<SystemTime> {
    let Ok(entries) = std::fs::read_dir(path) else { return path.metadata().ok()?.modified().ok() };
    let is_source = |entry: &std::fs::DirEntry| {
        entry.file_type().is_ok_and(|kind| kind.is_dir()) || entry.path().extension().is_some_and(|end| end == "rs")
    };
    entries.flatten().filter(is_source).filter_map(|entry| changed(&entry.path())).max()
}

/// Why a module may not be what the source in a project's directory compiles to.
fn staleness(directory: &Path, path: &Path, code: &[u8]) -> Option<&'static str> {
    let source = std::fs::read(directory.join("src/lib.rs")).ok()?;
    let mut examples = Example::value_variants().iter().map(|example| example.files());
    match examples.find(|(.., compiled)| *compiled == code).map(|(_, own, ..)| own.as_bytes() == source.as_slice()) {
        Some(true) => None,
        // Copying a project changes the times of its files, but one that was ever built has a lock file.
        Some(false) if !directory.join("Cargo.lock").exists() => {
            Some("is the prebuilt example, and the source has changed")
        }
        _ => (changed(&directory.join("src"))? > changed(path)?).then_some("is older than its source"),
    }
}

/// Reads a module, and warns if it is out of date. `beside` is a file in its project's directory.
pub(super) fn module(path: &Path, beside: &Path) -> Result<Code, Failure> {
    let code = read_module(path)?;
    if let Some(reason) = staleness(&beside.with_file_name(""), path, &code) {
        output::note(format_args!("warning: the module {} {reason}: run `syndic contract build`", path.display()));
    }
    Ok(code)
}

/// The same for the module that a file of terms names.
pub(super) fn module_of(file: &File, terms: &Path) -> Result<Code, Failure> {
    module(&file.module_path(terms), terms)
}

pub(super) fn new(global: &GlobalArguments, directory: &Path, example: Example) -> Result<(), Failure> {
    let (name, source, terms, compiled) = example.files();
    let terms = terms.replace(&format!("../compiled/{name}.wasm"), "contract.wasm");
    let files: [(&str, &[u8]); 7] = [
        ("Cargo.toml", MANIFEST.as_bytes()),
        (".gitignore", b"target/\n"),
        ("contract.toml", terms.as_bytes()),
        ("contract.wasm", compiled),
        ("src/lib.rs", source.as_bytes()),
        ("sdk/Cargo.toml", include_bytes!("../../../../sdk/contracts/sdk/Cargo.toml")),
        ("sdk/src/lib.rs", include_bytes!("../../../../sdk/contracts/sdk/src/lib.rs")),
    ];
    std::fs::create_dir(directory).map_err(|error| fault(directory, error))?;
    for (path, content) in files.map(|(name, content)| (directory.join(name), content)) {
        std::fs::create_dir_all(path.with_file_name(""))
            .and_then(|()| std::fs::write(&path, content))
            .map_err(|error| fault(&path, error))?;
    }
    let shown = syndic_rules::quoting::path(directory);
    global.answer(&json!({"directory": directory}), || {
        format!("wrote {shown}: the {name} example, with its code in src/lib.rs and its terms and tests in contract.toml\nnext: syndic contract test {shown}; after changing the code, syndic contract build {shown}")
    });
    Ok(())
}

pub(super) fn build(global: &GlobalArguments, terms: &Path) -> Result<(), Failure> {
    let (file, _): (File, _) = terms::read(terms)?;
    let needs = format!("building needs Rust with the target {TARGET}: `rustup target add {TARGET}`");
    let mut cargo = Command::new("cargo");
    cargo.args([
        "build",
        "--release",
        "--target",
        TARGET,
        "--message-format",
        "json-render-diagnostics",
        "--manifest-path",
    ]);
    cargo.arg(terms.with_file_name("Cargo.toml")).env("RUSTFLAGS", FLAGS).stderr(Stdio::inherit());
    let built = cargo.output().map_err(|error| Failure::usage(format!("cannot run cargo: {error}")).hint(&needs))?;
    let messages = serde_json::Deserializer::from_slice(&built.stdout).into_iter::<serde_json::Value>().flatten();
    let names = messages
        .filter_map(|message| serde_json::from_value::<Vec<PathBuf>>(message.get("filenames")?.clone()).ok())
        .flatten();
    let module = names
        .filter(|name| name.extension().is_some_and(|extension| extension == "wasm"))
        .last()
        .filter(|_| built.status.success());
    let code = read_module(&module.ok_or_else(|| Failure::usage("cargo built no module").hint(needs))?)?;
    let (out, hash) = (file.module_path(terms), code_hash(&code));
    std::fs::write(&out, &*code).map_err(|error| fault(&out, error))?;
    global.answer(&json!({"file": out, "bytes": code.len(), "module": hash.to_string()}), || {
        format!("wrote {}: {} bytes, module {hash}", out.display(), code.len())
    });
    Ok(())
}
