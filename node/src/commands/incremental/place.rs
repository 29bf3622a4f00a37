//! Where a repository is: in a directory, or on a remote of rclone.

use crate::commands::copying::{self, at};
use std::collections::BTreeMap;
use std::fs::File;
use std::io::{self, BufWriter, ErrorKind, Read, Write};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use syndic_node_core::process::run_error::{RunError, said};

/// Precedes a remote on the command line.
pub(in crate::commands) const RCLONE: &str = "rclone:";
/// The ending of a file while it is written.
const PARTIAL: &str = ".partial";
/// The exit status of rclone for a directory that does not exist.
const NO_DIRECTORY: i32 = 3;

pub(super) enum Place {
    Directory(PathBuf),
    /// `REMOTE:PATH`
    Remote(String),
}

impl std::fmt::Display for Place {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::Directory(path) => write!(formatter, "{}", path.display()),
            Self::Remote(remote) => write!(formatter, "{RCLONE}{remote}"),
        }
    }
}

/// Its messages go to this process's standard error.
fn rclone(words: &[&str], paths: &[&str]) -> Command {
    let mut command = Command::new("rclone");
    command.args(words).arg("--").args(paths).stdin(Stdio::null()).stdout(Stdio::null());
    // Otherwise it first tries to create the bucket, which the credentials need not allow.
    if std::env::var_os("RCLONE_S3_NO_CHECK_BUCKET").is_none() {
        command.env("RCLONE_S3_NO_CHECK_BUCKET", "true");
    }
    command
}

fn start(command: &mut Command) -> io::Result<Child> {
    command.spawn().map_err(|error| io::Error::other(format!("cannot run rclone: {error}; install it")))
}

fn finish(mut child: Child) -> io::Result<()> {
    let status = child.wait()?;
    if status.success() { Ok(()) } else { Err(io::Error::other(format!("rclone failed ({status})"))) }
}

fn join(remote: &str, path: &str) -> String {
    format!("{remote}{}{path}", if remote.ends_with(':') { "" } else { "/" })
}

impl Place {
    pub(super) fn of(path: &Path) -> Self {
        match path.to_str().and_then(|text| text.strip_prefix(RCLONE)) {
            Some(remote) => Self::Remote(remote.trim_end_matches('/').to_owned()),
            None => Self::Directory(path.components().collect()),
        }
    }

    fn failed(&self, path: &str) -> impl Fn(io::Error) -> RunError {
        move |error| said(format!("{self}/{path}: {error}"))
    }

    /// The names and sizes of a folder's files. A folder that does not exist has none.
    pub(super) fn list(&self, folder: &str) -> Result<BTreeMap<String, u64>, RunError> {
        let list = || match self {
            Self::Directory(root) => match std::fs::read_dir(root.join(folder)) {
                Err(error) if error.kind() == ErrorKind::NotFound => Ok(BTreeMap::new()),
                entries => entries?
                    .map(|entry| {
                        let entry = entry?;
                        Ok((entry.file_name().to_string_lossy().into_owned(), entry.metadata()?.len()))
                    })
                    .collect(),
            },
            Self::Remote(remote) => {
                let mut command = rclone(&["lsf", "--files-only", "--format=sp"], &[&join(remote, folder)]);
                let output = start(command.stdout(Stdio::piped()).stderr(Stdio::piped()))?.wait_with_output()?;
                if !matches!(output.status.code(), Some(0 | NO_DIRECTORY)) {
                    let text = String::from_utf8_lossy(&output.stderr);
                    return Err(io::Error::other(format!(
                        "rclone failed: {}",
                        text.lines().last().unwrap_or_default()
                    )));
                }
                let file =
                    |line: &str| line.split_once(';').and_then(|(size, name)| Some((name.into(), size.parse().ok()?)));
                let lines = String::from_utf8_lossy(&output.stdout).lines().map(file).collect::<Option<_>>();
                lines.ok_or_else(|| io::Error::other("rclone does not give the size of each file"))
            }
        };
        list().map_err(self.failed(folder))
    }

    /// Writes a file, which gets its name only if `fill` succeeds.
    pub(super) fn write(
        &self,
        path: &str,
        fill: impl FnOnce(&mut dyn Write) -> io::Result<()>,
    ) -> Result<(), RunError> {
        let partial = format!("{path}{PARTIAL}");
        let fill = |output: &mut dyn Write| {
            let mut output = BufWriter::new(output);
            fill(&mut output).and_then(|()| output.flush())
        };
        let written = match self {
            Self::Directory(root) => {
                let (path, partial) = (root.join(path), root.join(&partial));
                let folder = path.parent().unwrap_or(root);
                copying::create(folder)?;
                File::create(&partial).and_then(|mut file| {
                    fill(&mut file).and_then(|()| file.sync_all()).and_then(|()| std::fs::rename(&partial, &path))?;
                    [folder, root].into_iter().try_for_each(|directory| File::open(directory)?.sync_all())
                })
            }
            Self::Remote(remote) => {
                let (path, partial) = (join(remote, path), join(remote, &partial));
                // `rcat` stores whatever has arrived when its input ends.
                start(rclone(&["rcat"], &[&partial]).stdin(Stdio::piped())).and_then(|mut child| {
                    let filled = child.stdin.take().map_or(Ok(()), |mut input| fill(&mut input));
                    finish(child).and(filled)?;
                    finish(start(&mut rclone(&["moveto", "--no-check-dest"], &[&partial, &path]))?)
                })
            }
        };
        written.map_err(self.failed(path))
    }

    /// Reads a file.
    pub(super) fn read<T>(&self, path: &str, take: impl FnOnce(&mut dyn Read) -> io::Result<T>) -> Result<T, RunError> {
        let read = match self {
            Self::Directory(root) => File::open(root.join(path)).and_then(|mut file| take(&mut file)),
            Self::Remote(remote) => {
                start(rclone(&["cat"], &[&join(remote, path)]).stdout(Stdio::piped())).and_then(|mut child| {
                    let mut output = child.stdout.take().ok_or(ErrorKind::BrokenPipe)?;
                    let taken =
                        take(&mut output).and_then(|taken| io::copy(&mut output, &mut io::sink()).map(|_| taken));
                    // A download that failed looks like damage to `take`.
                    if taken.is_ok() { finish(child).and(taken) } else { child.kill().and(child.wait()).and(taken) }
                })
            }
        };
        read.map_err(self.failed(path))
    }

    pub(super) fn delete(&self, path: &str) -> Result<(), RunError> {
        match self {
            Self::Directory(root) => std::fs::remove_file(root.join(path)).map_err(at(&root.join(path))),
            Self::Remote(remote) => {
                start(&mut rclone(&["deletefile"], &[&join(remote, path)])).and_then(finish).map_err(self.failed(path))
            }
        }
    }
}
