//! The two programs that make a network, `syndic` and `syndic-node`, and running them.

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

/// Where the two programs are.
#[derive(Debug, Clone)]
pub struct Programs {
    cli: PathBuf,
    node: PathBuf,
}

/// Why a step of setting up a network failed.
#[derive(Debug, thiserror::Error)]
pub enum ProgramError {
    /// The node's program was not found.
    #[error("syndic-node was not found in {} or on the PATH: install it the same way as syndic", .0.display())]
    NodeMissing(PathBuf),
    /// A program could not be started, or a file could not be written.
    #[error("{}: {error}", path.display())]
    Io {
        /// The program or file.
        path: PathBuf,
        /// The system's error.
        error: std::io::Error,
    },
    /// A program ended with an error.
    #[error("`{command}` failed:\n{output}")]
    Failed {
        /// The command line.
        command: String,
        /// Its standard error.
        output: String,
    },
}

impl ProgramError {
    pub(super) fn at(path: &Path) -> impl FnOnce(std::io::Error) -> Self {
        move |error| Self::Io { path: path.to_owned(), error }
    }
}

impl Programs {
    /// The programs in one directory.
    pub fn in_directory(directory: &Path) -> Self {
        Self { cli: directory.join("syndic"), node: directory.join("syndic-node") }
    }

    /// This program, and the `syndic-node` beside it or else on the `PATH`.
    pub(crate) fn find() -> Result<Self, ProgramError> {
        let cli = std::env::current_exe().map_err(ProgramError::at(Path::new("syndic")))?;
        let beside = cli.parent().map(Path::to_owned).unwrap_or_default();
        let node = find_file("syndic-node", std::iter::once(beside.clone()).chain(search_path()));
        Ok(Self { cli, node: node.ok_or(ProgramError::NodeMissing(beside))? })
    }

    /// The directory to add to the `PATH`, if typing `syndic` does not run this program.
    pub(crate) fn missing_from_path(&self) -> Option<&Path> {
        let typed = find_file("syndic", search_path()).and_then(|path| path.canonicalize().ok());
        self.cli.parent().filter(|_| typed.as_ref() != Some(&self.cli))
    }

    /// A `syndic` command that signs only with the keys that its arguments name.
    pub fn syndic(&self) -> Command {
        let mut command = Command::new(&self.cli);
        command.env_remove("SYNDIC_KEY");
        command
    }

    /// A `syndic-node` command.
    pub fn node(&self) -> Command {
        Command::new(&self.node)
    }

    /// A command of the `syndic-gateway` beside `syndic` or else on the `PATH`, if there is one.
    pub(super) fn gateway(&self) -> Option<Command> {
        let beside = self.cli.parent().map(Path::to_owned);
        find_file("syndic-gateway", beside.into_iter().chain(search_path())).map(Command::new)
    }

    /// Writes an unprotected key file, and returns its public key.
    ///
    /// # Errors
    /// The file exists or cannot be written.
    pub fn new_key(&self, path: &Path) -> Result<String, ProgramError> {
        run(self.syndic().args(["keys", "new", "--unprotected", "--out"]).arg(path))
    }
}

fn search_path() -> impl Iterator<Item = PathBuf> {
    std::env::split_paths(&std::env::var_os("PATH").unwrap_or_default()).collect::<Vec<_>>().into_iter()
}

fn find_file(name: &str, directories: impl Iterator<Item = PathBuf>) -> Option<PathBuf> {
    directories.filter_map(|directory| std::path::absolute(directory.join(name)).ok()).find(|path| path.is_file())
}

/// Runs a command to its end, and returns its standard output without the final newline.
pub(super) fn run(command: &mut Command) -> Result<String, ProgramError> {
    let program = PathBuf::from(command.get_program());
    let output = command.stdin(Stdio::null()).output().map_err(ProgramError::at(&program))?;
    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).trim_end().to_owned();
    if output.status.success() {
        return Ok(text(&output.stdout));
    }
    let words = program.file_name().into_iter().chain(command.get_args());
    let command = words.map(|word| word.to_string_lossy()).collect::<Vec<_>>().join(" ");
    let output = text(if output.stderr.is_empty() { &output.stdout } else { &output.stderr });
    Err(ProgramError::Failed { command, output })
}
