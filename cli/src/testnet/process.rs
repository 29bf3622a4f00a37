//! The processes of a test network's nodes and gateways. They outlive the command that starts them, so each is
//! found again by its `pid` file and recognised by the configuration file in its command line (Linux's `/proc`).

use super::directory::{Node, Testnet};
use super::programs::Programs;
use super::{bank_database, failed, file_error, poll};
use rustix::process::{Pid, Signal};
use std::ffi::OsStr;
use std::fs::File;
use std::io::Write;
use std::net::{SocketAddr, TcpListener};
use std::os::unix::ffi::OsStrExt;
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;
use syndic_back_office::failure::Failure;
use syndic_client::api::test_network::START_KEY_VARIABLE;

/// How long a node may take to exit after a signal.
const EXIT_TIMEOUT: Duration = Duration::from_secs(40);
/// How many lines of a node's log an error shows.
const LOG_LINES_SHOWN: usize = 15;

/// A node or a gateway, by its files.
#[derive(Debug)]
pub(crate) struct Process {
    /// Such as `node 2`.
    pub(super) name: String,
    pub(super) configuration: PathBuf,
    pub(super) log: PathBuf,
    /// The command line that kills it.
    pub(super) kill: String,
}

impl Process {
    fn of(testnet: &Testnet, node: &Node) -> Self {
        Self {
            name: format!("node {}", node.number),
            configuration: testnet.node_file(node, "node.toml"),
            log: testnet.node_file(node, "node.log"),
            kill: testnet.command(&format!("kill {}", node.number)),
        }
    }

    fn pid_file(&self) -> PathBuf {
        self.configuration.with_file_name("pid")
    }

    /// Its id, if it is running.
    pub(crate) fn id(&self) -> Option<i32> {
        let id: i32 = std::fs::read_to_string(self.pid_file()).ok()?.trim().parse().ok()?;
        let configuration = self.configuration.canonicalize().ok()?;
        let arguments = std::fs::read(format!("/proc/{id}/cmdline")).ok()?;
        let mut paths = arguments.split(|byte| *byte == 0).map(|argument| Path::new(OsStr::from_bytes(argument)));
        paths
            .any(|path| path.is_absolute() && path.canonicalize().is_ok_and(|path| path == configuration))
            .then_some(id)
    }

    /// Runs a program with this configuration. Does not wait until it is ready.
    pub(super) fn spawn(&self, mut command: Command, directory: &Path) -> Result<(), Failure> {
        let (log, pid) = (&self.log, self.pid_file());
        let open_log = || File::options().create(true).append(true).open(log).map_err(file_error(log));
        let now = syndic_client::time_text::utc(syndic_client::submission::now());
        writeln!(open_log()?, "---- started {now}").map_err(file_error(log))?;
        command.args(["run", "--config"]).arg(&self.configuration).current_dir(directory);
        // In a process group of its own, Ctrl-C and a closing terminal do not reach it.
        command.stdin(Stdio::null()).stdout(open_log()?).stderr(open_log()?).process_group(0);
        let mut child = command.spawn().map_err(file_error(Path::new(command.get_program())))?;
        if let Err(error) = std::fs::write(&pid, format!("{}\n", child.id())) {
            let _ = child.kill();
            return Err(file_error(&pid)(error));
        }
        // Its command line appears in /proc a moment after the spawn.
        poll(EXIT_TIMEOUT, || Ok(self.id().is_some() || !matches!(child.try_wait(), Ok(None))))?;
        Ok(())
    }

    /// A failure, with the end of the log.
    pub(super) fn failure(&self, what: &str) -> Failure {
        let log = self.log_text();
        let lines: Vec<&str> = log.lines().collect();
        let end = lines.get(lines.len().saturating_sub(LOG_LINES_SHOWN)..).unwrap_or_default().join("\n");
        failed(format!("{} {what}; the end of {}:\n{end}", self.name, self.log.display()))
    }

    fn log_text(&self) -> String {
        String::from_utf8_lossy(&std::fs::read(&self.log).unwrap_or_default()).into_owned()
    }
}

/// The id of the node's process, if it is running.
pub(crate) fn id(testnet: &Testnet, node: &Node) -> Option<i32> {
    Process::of(testnet, node).id()
}

/// Starts the node unless it is running. Does not wait until it is ready.
pub(crate) fn start(testnet: &Testnet, programs: &Programs, node: &Node) -> Result<(), Failure> {
    let process = Process::of(testnet, node);
    if process.id().is_some() {
        return Ok(());
    }
    check_ports(node)?;
    bank_database::configure(testnet, node)?;
    let mut command = programs.node();
    if testnet.members()?.first() == node {
        command.env(START_KEY_VARIABLE, testnet.key(&node.code));
    }
    process.spawn(command, &testnet.path(""))
}

/// Sends a signal to those of the nodes that are running, and waits until they have exited.
pub(crate) fn end(testnet: &Testnet, nodes: &[Node], signal: Signal) -> Result<(), Failure> {
    end_all(&nodes.iter().map(|node| Process::of(testnet, node)).collect::<Vec<_>>(), signal)
}

/// The same for any processes.
pub(crate) fn end_all(processes: &[Process], signal: Signal) -> Result<(), Failure> {
    let running: Vec<(&Process, i32)> = processes.iter().filter_map(|process| Some((process, process.id()?))).collect();
    for (Process { name, .. }, id) in &running {
        match Pid::from_raw(*id).map(|pid| rustix::process::kill_process(pid, signal)) {
            None | Some(Ok(()) | Err(rustix::io::Errno::SRCH)) => {}
            Some(Err(error)) => return Err(failed(format!("cannot stop {name} (process {id}): {error}"))),
        }
    }
    for (Process { name, kill, .. }, id) in running {
        if !poll(EXIT_TIMEOUT, || Ok(has_exited(id)))? {
            let error = format!("{name} (process {id}) did not stop within {} seconds", EXIT_TIMEOUT.as_secs());
            return Err(failed(error).hint(kill.clone()));
        }
    }
    for process in processes {
        let _ = std::fs::remove_file(process.pid_file());
    }
    Ok(())
}

/// Whether a process has released its ports and files: it is gone, or a zombie whose other threads have ended.
fn has_exited(id: i32) -> bool {
    let Ok(status) = std::fs::read_to_string(format!("/proc/{id}/status")) else { return true };
    status.contains("\nState:\tZ") && status.contains("\nThreads:\t1\n")
}

/// A failure of a node, with the end of its log.
pub(crate) fn failure_with_log(testnet: &Testnet, node: &Node, what: &str) -> Failure {
    Process::of(testnet, node).failure(what)
}

pub(crate) fn log(testnet: &Testnet, node: &Node) -> String {
    Process::of(testnet, node).log_text()
}

/// Fails, naming the listening process where the system tells it, if a port of the node is in use.
pub(crate) fn check_ports(node: &Node) -> Result<(), Failure> {
    [node.listen, node.api].into_iter().try_for_each(|address| check_port(address, &format!("node {}", node.number)))
}

pub(super) fn check_port(address: SocketAddr, user: &str) -> Result<(), Failure> {
    let is_in_use = || TcpListener::bind(address).is_err_and(|error| error.kind() == std::io::ErrorKind::AddrInUse);
    // A node that was just killed keeps its ports until it has exited.
    if !poll(Duration::from_secs(2), || Ok(!is_in_use()))? {
        let port = address.port();
        let owner = listener(port).unwrap_or_else(|| "another process".to_owned());
        let error = format!("port {port}, which {user} needs, is in use by {owner}");
        return Err(failed(error).hint("stop that process, or create a new network with another --base-port"));
    }
    Ok(())
}

/// The name and id of the process that listens on a TCP port (see `proc_net_tcp` in Linux's documentation).
fn listener(port: u16) -> Option<String> {
    const LISTENING: &str = "0A";
    let tables = ["/proc/net/tcp", "/proc/net/tcp6"].map(|path| std::fs::read_to_string(path).unwrap_or_default());
    let suffix = format!(":{port:04X}");
    let socket = tables.iter().flat_map(|table| table.lines()).find_map(|line| {
        match line.split_whitespace().collect::<Vec<_>>().as_slice() {
            [_, local, _, LISTENING, _, _, _, _, _, inode, ..] if local.ends_with(&suffix) => {
                Some(format!("socket:[{inode}]"))
            }
            _ => None,
        }
    })?;
    std::fs::read_dir("/proc").ok()?.flatten().find_map(|process| {
        let id: u32 = process.file_name().to_str()?.parse().ok()?;
        let mut files = std::fs::read_dir(process.path().join("fd")).ok()?.flatten();
        files.find(|file| file.path().read_link().is_ok_and(|target| target == Path::new(&socket)))?;
        let name = std::fs::read_to_string(process.path().join("comm")).ok()?;
        Some(format!("{} (process {id})", name.trim().escape_debug()))
    })
}
