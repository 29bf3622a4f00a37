//! Which lines of the agreement core simulation, scenarios and its own tests take: each rule, each refusal and each way back
//! must be among them.

use clap::Parser;
use std::collections::BTreeMap;
use std::fs;
use std::io;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::process::{Command, ExitCode};
use syndic_sim::pure_copy::{Speed, cargo, prepare};

/// Runs schedules and scenarios on a copy of the core that counts what is executed, and lists what never was.
#[derive(Parser)]
struct Arguments {
    /// Where the copy and its build go; kept, so that the next run builds less.
    #[arg(long)]
    dir: PathBuf,
    /// How many schedules.
    #[arg(long, default_value_t = 1000)]
    schedules: u64,
    /// The seed of the schedules.
    #[arg(long, default_value_t = 1)]
    seed: u64,
}

/// Stands at the end of a line that the simulation does not take, with the reason: a scenario does, or nothing should.
const EXCUSE: &str = "// not simulated: ";

const WRAPPER: &str = r#"#!/bin/sh
case "$*" in *"--crate-name syndic_consensus "* | *"--crate-name simulate "* | *"--crate-name scenarios "*) exec "$@" -C instrument-coverage ;; *) exec "$@" ;; esac
"#;

fn succeed(command: &mut Command) -> io::Result<Vec<u8>> {
    let output = command.output().map_err(|error| io::Error::other(format!("{command:?}: {error}")))?;
    if output.status.success() {
        return Ok(output.stdout);
    }
    Err(io::Error::other(format!("{command:?}: {}", String::from_utf8_lossy(&output.stderr))))
}

/// The tools that read what the compiler's counters wrote; they must be of its version.
fn tool(name: &str) -> io::Result<PathBuf> {
    let root = succeed(Command::new("rustc").args(["--print", "sysroot"]))?;
    let libraries = Path::new(String::from_utf8_lossy(&root).trim()).join("lib/rustlib");
    let found = fs::read_dir(libraries)?.flatten().map(|target| target.path().join("bin").join(name));
    let missing = || io::Error::other(format!("there is no {name}: rustup component add llvm-tools"));
    found.into_iter().find(|path| path.is_file()).ok_or_else(missing)
}

/// The test programs of the scenarios and of the core itself, built anew.
fn scenarios(dir: &Path, wrapper: &Path) -> io::Result<Vec<PathBuf>> {
    let built = || -> Vec<PathBuf> {
        let inside = |folder: PathBuf| fs::read_dir(folder).into_iter().flatten().flatten().map(|entry| entry.path());
        let builds = inside(dir.join("target/release/build")).flat_map(inside);
        let paths = builds.flat_map(|build| inside(build.join("out")));
        let is_one = |path: &PathBuf| {
            let name = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
            ["scenarios", "syndic_consensus"].iter().any(|of| name.starts_with(of)) && !name.contains('.')
        };
        paths.filter(is_one).collect()
    };
    for old in built() {
        fs::remove_file(old)?;
    }
    succeed(
        cargo(dir, &["test", "--tests", "--no-run", "-p", "syndic-consensus"]).env("RUSTC_WORKSPACE_WRAPPER", wrapper),
    )?;
    Ok(built())
}

/// The lines of the core that were never executed, by file.
fn untaken(arguments: &Arguments) -> io::Result<BTreeMap<PathBuf, Vec<usize>>> {
    let root = Path::new(concat!(env!("CARGO_MANIFEST_DIR"), "/../.."));
    let dir = &arguments.dir;
    prepare(root, dir, Speed::OfBuilds)?;
    // The core alone counts, and the programs, which write it down: cryptography that does takes a hundred times as long.
    let wrapper = dir.join("rustc");
    fs::write(&wrapper, WRAPPER)?;
    fs::set_permissions(&wrapper, fs::Permissions::from_mode(0o755))?;
    let (dir, wrapper) = (fs::canonicalize(dir)?, fs::canonicalize(wrapper)?);
    succeed(cargo(&dir, &["build", "--bin", "simulate"]).env("RUSTC_WORKSPACE_WRAPPER", &wrapper))?;
    let (schedules, seed) = (arguments.schedules.to_string(), arguments.seed.to_string());
    let simulate = dir.join("target/release/simulate");
    let mut schedules_run = Command::new(&simulate);
    schedules_run.args(["--schedules", &schedules, "--seed", &seed]);
    let mut programs = vec![schedules_run];
    programs.extend(scenarios(&dir, &wrapper)?.into_iter().map(Command::new));
    let mut merge = Command::new(tool("llvm-profdata")?);
    merge.args(["merge", "-sparse"]);
    let mut export = Command::new(tool("llvm-cov")?);
    export.args(["export", "--format=lcov"]).arg(&simulate);
    for (place, program) in programs.iter_mut().enumerate() {
        let counts = dir.join(format!("{place}.profraw"));
        succeed(program.env("LLVM_PROFILE_FILE", &counts))?;
        merge.arg(counts);
        export.arg("--object").arg(program.get_program());
    }
    let merged = dir.join("merged.profdata");
    succeed(merge.arg("-o").arg(&merged))?;
    export.arg(format!("--instr-profile={}", merged.display()));
    let report = succeed(export.arg("--sources").arg(dir.join("consensus/src")))?;
    let (mut lines, mut file) = (BTreeMap::<PathBuf, Vec<usize>>::new(), PathBuf::new());
    for line in String::from_utf8_lossy(&report).lines() {
        if let Some(path) = line.strip_prefix("SF:") {
            file = PathBuf::from(path);
        } else if let Some(number) = line.strip_prefix("DA:").and_then(|count| count.strip_suffix(",0")) {
            lines.entry(file.clone()).or_default().extend(number.parse::<usize>().ok());
        }
    }
    Ok(lines)
}

fn report(lines: &BTreeMap<PathBuf, Vec<usize>>) -> io::Result<usize> {
    let mut count = 0;
    for (path, numbers) in lines {
        let text = fs::read_to_string(path)?;
        let all: Vec<&str> = text.lines().collect();
        for number in numbers {
            let line = all.get(number - 1).copied().unwrap_or_default();
            // What only closes a block that was taken elsewhere says nothing.
            let is_bracket = line.chars().all(|letter| " })];,".contains(letter));
            if !is_bracket && !line.contains(EXCUSE) {
                count += 1;
                println!("{}:{number}: {}", path.file_name().unwrap_or_default().display(), line.trim());
            }
        }
    }
    Ok(count)
}

fn main() -> ExitCode {
    let arguments = Arguments::parse();
    match untaken(&arguments).and_then(|lines| report(&lines)) {
        Ok(0) => {
            println!("{} schedules, the scenarios and its own tests took every line of the core", arguments.schedules);
            ExitCode::SUCCESS
        }
        Ok(count) => {
            eprintln!("{count} lines were never taken in {} schedules", arguments.schedules);
            ExitCode::FAILURE
        }
        Err(error) => {
            eprintln!("error: {error}");
            ExitCode::FAILURE
        }
    }
}
