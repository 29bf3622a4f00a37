//! A copy of the pure crates and the simulation as a workspace of its own: it builds in seconds, whatever is done to it, and
//! a signature in it is a hash (`quick_signatures.rs`), so that schedules take half of their time.

use crate::quick_signatures;
use std::fs;
use std::io;
use std::path::Path;
use std::process::Command;

/// The line of the release profile that the copy replaces.
const ONE_UNIT: &str = "\ncodegen-units = 1\n";

/// What the copy is for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Speed {
    /// It is built again and again.
    OfBuilds,
    /// It runs for long.
    OfRuns,
}

/// What changes is built quickly; what it rests on runs fast.
const PROFILES: &str = "
[profile.release.package.syndic-consensus]
opt-level = 1
[profile.release.package.syndic-sim]
opt-level = 1
";

/// Gives what a source file, named by its path below the root, says in the copy.
pub type Rewrite = fn(&Path, String) -> Result<String, String>;

/// The folders that are copied as a whole.
pub const PARTS: [&str; 5] = ["types", "consensus", "ledger", "tests/sim", "tests/testkit"];

fn copy(root: &Path, dir: &Path, part: &Path, rewrite: Rewrite) -> io::Result<()> {
    let (from, to) = (root.join(part), dir.join(part));
    if from.is_dir() {
        fs::create_dir_all(&to)?;
        for entry in fs::read_dir(from)? {
            copy(root, dir, &part.join(entry?.file_name()), rewrite)?;
        }
        return Ok(());
    }
    let mut content = fs::read(from)?;
    if part.extension().is_some_and(|extension| extension == "rs") {
        let mut text = String::from_utf8(content).map_err(io::Error::other)?;
        if part == Path::new(quick_signatures::FILE) {
            text = quick_signatures::replaced(&text).map_err(io::Error::other)?;
        }
        content = rewrite(part, text).map_err(io::Error::other)?.into_bytes();
    }
    // What did not change keeps its time, so that it is not built again.
    if fs::read(&to).ok().as_ref() == Some(&content) { Ok(()) } else { fs::write(to, content) }
}

/// A workspace of the pure crates and the simulation, which builds in seconds.
///
/// # Errors
/// A file can't be read or written.
pub fn prepare(root: &Path, dir: &Path, speed: Speed) -> io::Result<()> {
    prepare_rewritten(root, dir, speed, |_, text| Ok(text))
}

/// The same with sources that are rewritten on the way.
///
/// # Errors
/// A file can't be read, rewritten or written.
pub fn prepare_rewritten(root: &Path, dir: &Path, speed: Speed, rewrite: Rewrite) -> io::Result<()> {
    for part in PARTS {
        copy(root, dir, Path::new(part), rewrite)?;
    }
    copy(root, dir, Path::new("Cargo.lock"), rewrite)?;
    let manifest = fs::read_to_string(root.join("Cargo.toml"))?;
    let members = manifest.find("members = [").and_then(|start| manifest.get(start..)?.split_inclusive(']').next());
    let members = members.ok_or_else(|| io::Error::other("the workspace's manifest has no list of members"))?;
    let manifest = manifest.replace(members, &format!("members = {PARTS:?}"));
    let manifest = match speed {
        Speed::OfBuilds => manifest.replace(ONE_UNIT, "\nincremental = true\n") + PROFILES,
        // A tenth less time for each schedule.
        Speed::OfRuns => manifest.replace(ONE_UNIT, &format!("{ONE_UNIT}lto = \"fat\"\n")),
    };
    fs::write(dir.join("Cargo.toml"), manifest)
}

/// Cargo for the copy, which has a target directory of its own.
pub fn cargo(dir: &Path, arguments: &[&str]) -> Command {
    let mut command = Command::new("cargo");
    command.current_dir(dir).env("CARGO_TARGET_DIR", dir.join("target")).args(arguments);
    command.args(["--release", "--offline", "--quiet", "-p", "syndic-sim"]);
    command
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cargo_reads_the_manifests_of_each_copy() {
        let root = std::env::current_dir().unwrap().join("../..");
        let dir = std::env::temp_dir().join(format!("syndic-pure-copy-{}", std::process::id()));
        for speed in [Speed::OfBuilds, Speed::OfRuns] {
            prepare(&root, &dir, speed).unwrap();
            let read = Command::new(env!("CARGO")).current_dir(&dir).args(["metadata", "--no-deps"]).output().unwrap();
            fs::remove_dir_all(&dir).unwrap();
            assert!(read.status.success(), "{}", String::from_utf8_lossy(&read.stderr));
        }
    }
}
