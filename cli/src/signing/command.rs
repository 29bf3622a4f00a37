//! External signing commands, for key services and devices without PKCS#11.
//!
//! - the program runs without a shell, in the directory of its key file, and its arguments are always the same;
//! - it reads the message from standard input and writes the signature to standard output;
//! - its running time and its output are bounded.

use serde::{Deserialize, Serialize};
use std::io::{self, Read, Write};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, ExitStatus, Stdio};
use std::sync::mpsc;
use std::time::{Duration, Instant};

/// The longest time that a command may be given.
pub(crate) const TIMEOUT_SECONDS_MAX: u64 = 600;
/// A signature in hexadecimal digits with spaces has at most 220 bytes.
const OUTPUT_BYTES_MAX: usize = 4096;
const POLL_INTERVAL: Duration = Duration::from_millis(2);

/// A program and its arguments. A key file holds it as one line of JSON.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct SigningCommand {
    pub(crate) command: Vec<String>,
    pub(crate) timeout_seconds: u64,
}

/// The directory in which the command of a key file runs.
pub(crate) fn directory_of(key_file: &Path) -> io::Result<PathBuf> {
    let mut path = std::path::absolute(key_file)?;
    path.pop();
    Ok(path)
}

impl SigningCommand {
    /// Runs the command, and returns its standard output. Its standard error is the user's.
    pub(crate) fn run(&self, directory: &Path, message: &[u8]) -> Result<Vec<u8>, String> {
        let (program, arguments) = self.command.split_first().ok_or("the signing command is empty")?;
        let seconds = self.timeout_seconds;
        if !(1..=TIMEOUT_SECONDS_MAX).contains(&seconds) {
            return Err(format!("`timeout_seconds` is {seconds}, but must be from 1 to {TIMEOUT_SECONDS_MAX}"));
        }
        let path = if program.contains('/') { directory.join(program) } else { PathBuf::from(program) };
        // It stays in this process group, so that it can ask for a PIN on the terminal and ends with Ctrl-C.
        let mut command = Command::new(path);
        command.args(arguments).current_dir(directory).stdin(Stdio::piped()).stdout(Stdio::piped());
        let mut child = command.spawn().map_err(|error| {
            format!(
                "cannot run {program:?} in {}: {error}; give the program and each argument as separate words",
                directory.display()
            )
        })?;
        match exchange(&mut child, message, Instant::now() + Duration::from_secs(seconds)) {
            Ok((status, output)) if status.success() => Ok(output),
            Ok((status, _)) => Err(format!("{program:?} failed in {} ({status})", directory.display())),
            Err(error) => {
                let _ = child.kill();
                let _ = child.wait();
                Err(match error.kind() {
                    io::ErrorKind::TimedOut => format!(
                        "{program:?} did not finish within {seconds} s: check that it can reach its key, or allow more \
                         time with --command-timeout or `timeout_seconds` in the key file"
                    ),
                    _ => format!("{program:?} was stopped: {error}"),
                })
            }
        }
    }
}

fn exchange(child: &mut Child, message: &[u8], deadline: Instant) -> io::Result<(ExitStatus, Vec<u8>)> {
    let (mut input, output) = child.stdin.take().zip(child.stdout.take()).ok_or(io::ErrorKind::BrokenPipe)?;
    // A message fits into the pipe's buffer. If the command has ended already, its status or its output shows why.
    let _ = input.write_all(message);
    drop(input);
    let (sender, receiver) = mpsc::sync_channel(1);
    std::thread::Builder::new().spawn(move || {
        let mut bytes = Vec::new();
        let read = output.take(OUTPUT_BYTES_MAX as u64 + 1).read_to_end(&mut bytes);
        let _ = sender.send(read.map(|_| bytes));
    })?;
    let received = receiver.recv_timeout(deadline.saturating_duration_since(Instant::now()));
    let bytes = received.unwrap_or_else(|_| Err(io::ErrorKind::TimedOut.into()))?;
    if bytes.len() > OUTPUT_BYTES_MAX {
        return Err(io::Error::other(format!("it wrote more than {OUTPUT_BYTES_MAX} bytes instead of a signature")));
    }
    loop {
        match child.try_wait()? {
            Some(status) => return Ok((status, bytes)),
            None if Instant::now() >= deadline => return Err(io::ErrorKind::TimedOut.into()),
            None => std::thread::sleep(POLL_INTERVAL),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn run(words: &[&str], timeout_seconds: u64) -> Result<Vec<u8>, String> {
        let command = SigningCommand { command: words.iter().map(ToString::to_string).collect(), timeout_seconds };
        command.run(Path::new("/"), b"\0message\n")
    }

    #[test]
    fn a_command_gets_its_arguments_verbatim_and_the_message_on_standard_input() {
        let argument = "$(echo a); `echo b` * 'c' $HOME";
        assert_eq!(run(&["printf", "%s", argument], 60).unwrap(), argument.as_bytes());
        assert_eq!(run(&["cat"], 60).unwrap(), b"\0message\n");
        assert_eq!(run(&["bin/sh", "-c", "pwd"], 60).unwrap(), b"/\n");
    }

    #[test]
    fn a_command_that_fails_hangs_or_never_stops_writing_is_an_error() {
        let check = |words: &[&str], seconds: u64, expected: &str| {
            let error = run(words, seconds).unwrap_err();
            assert!(error.contains(expected), "{words:?}: {error}");
        };
        check(&[], 60, "is empty");
        check(&["cat"], u64::MAX, "from 1 to 600");
        check(&["echo signature"], 60, "separate words");
        check(&["sh", "-c", "echo signature; exit 3"], 60, "exit status: 3");
        check(&["cat", "/dev/zero"], 60, "more than 4096 bytes");
        check(&["sleep", "600"], 1, "did not finish within 1 s");
        check(&["sh", "-c", "exec sleep 600 >&-"], 1, "did not finish within 1 s");
    }
}
