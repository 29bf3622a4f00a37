//! One node whose disk fails while the others pay: it stops voting, serves what it has, says why, and goes on when its
//! disk was mended, by itself where that needs no other mount.
//!
//! - what a disk does is never held against a block, a batch or a peer;
//! - writes that come short are no fault: the node writes the rest, and nobody notices. A tracer can make them only as
//!   short as can be, which is nothing: to let a call report a part that it did not write would be a lie. Parts are
//!   taken by the last room of a disk, which `tests/tests/system/process/faults/full_disk.rs` fills under a store.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "what this can't do ends the test that asked for it")]

use super::disks::{self, Disk};
use super::journals::Journals;
use super::payer::{Load, Payer};
use super::rounds::CODES;
use crate::network::members::{decide, epoch};
use crate::network::processes::{Network, Node, text};
use serde_json::Value;
use std::process::{Child, Command, Stdio};
use std::time::Duration;
use syndic_testkit::suite_or_soak;

/// What happens to the disk.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Fault {
    /// Every sync fails.
    Syncs,
    /// Every write to the node's data fails.
    Writes,
    /// The disk is full.
    Full,
    /// The file system refuses all writes, as after an error of the device.
    ReadOnly,
}

impl Fault {
    /// All of them.
    pub const ALL: [Self; 4] = [Self::Syncs, Self::Writes, Self::Full, Self::ReadOnly];
}

/// The node that it happens to: neither the one that pays nor the one that the client asks first.
const PLACE: usize = 2;
const DISK_MEGABYTES: u64 = 384;
/// Blocks that the node executes while its writes come short; each takes several writes.
const BLOCKS_SHORT: u64 = 10;
const PAUSE: Duration = Duration::from_millis(50);

/// Whether the fault can be made on this machine.
///
/// # Errors
/// What is missing.
pub fn can_make(fault: Fault) -> Result<(), String> {
    match fault {
        Fault::Syncs | Fault::Writes => {
            disks::need("strace", "strace")?;
            let mut sleeper = Command::new("sleep").arg("60").spawn().map_err(|error| error.to_string())?;
            let traced = inject(sleeper.id(), "/dev/null", &["-e", "inject=fsync:error=EIO"]);
            std::thread::sleep(Duration::from_millis(300));
            let ended = traced.map_err(|error| error.to_string()).and_then(|mut tracer| {
                let ended = tracer.0.try_wait().map_err(|error| error.to_string())?;
                if ended.is_some() {
                    Err("strace can't attach to a process: ptrace is forbidden".to_owned())
                } else {
                    Ok(())
                }
            });
            let _ = sleeper.kill();
            let _ = sleeper.wait();
            ended
        }
        Fault::Full | Fault::ReadOnly => disks::can_mount(),
    }
}

/// A tracer that makes calls of a process fail for as long as it lives.
struct Tracer(Child);

impl Drop for Tracer {
    fn drop(&mut self) {
        // Asked to end, it lets the process go first.
        let _ = rustix::process::kill_process(rustix::process::Pid::from_child(&self.0), rustix::process::Signal::TERM);
        let _ = self.0.wait();
    }
}

/// What the tracer does is written to `log`.
fn inject(process: u32, log: &str, what: &[&str]) -> std::io::Result<Tracer> {
    let mut command = Command::new("strace");
    command.args(["-f", "-qq", "-o", log, "-p", &process.to_string()]).args(what);
    command.stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null()).spawn().map(Tracer)
}

/// The files below the node's data directory that it has open.
fn open_files(node: &Node) -> Vec<String> {
    let handles = std::fs::read_dir(format!("/proc/{}/fd", node.process_id().unwrap())).unwrap();
    let data = node.directory.join("data");
    let paths = handles.flatten().filter_map(|handle| std::fs::read_link(handle.path()).ok());
    paths.filter(|path| path.starts_with(&data)).map(|path| path.display().to_string()).collect()
}

/// Has all writes to the node's data end in another way.
fn tamper_with_writes(node: &Node, files: &[String], log: &str, how: &str) -> Tracer {
    let injected = format!("inject=write,writev,pwrite64,pwritev:{how}");
    let mut what: Vec<&str> = files.iter().flat_map(|file| ["-P", file.as_str()]).collect();
    what.extend(["-e", injected.as_str()]);
    inject(node.process_id().unwrap(), log, &what).unwrap()
}

/// The fault, for as long as it lasts.
enum Failing {
    Traced(Tracer),
    Filled(std::path::PathBuf),
    ReadOnly,
}

fn begin(fault: Fault, node: &Node, disk: Option<&Disk>) -> Failing {
    let process = node.process_id().unwrap();
    match (fault, disk) {
        (Fault::Full, Some(disk)) => Failing::Filled(disk.fill()),
        (Fault::ReadOnly, Some(disk)) => {
            disk.turn_read_only();
            Failing::ReadOnly
        }
        (Fault::Writes, _) => {
            // The file by which the node tries the disk fails too, or it would start again while the fault lasts.
            let mut files = open_files(node);
            files.push(node.directory.join("data/disk-probe").display().to_string());
            Failing::Traced(tamper_with_writes(node, &files, "/dev/null", "error=EIO"))
        }
        _ => {
            // Not `sync_file_range`: whether there is one the library asks for each new file with a call that no disk makes fail.
            let syncs = ["-e", "inject=fsync,fdatasync:error=EIO"];
            Failing::Traced(inject(process, "/dev/null", &syncs).unwrap())
        }
    }
}

/// Makes the disk of one node fail under load, mends it, and checks what the node promises.
///
/// # Panics
/// Something does not hold.
pub fn one_node_fails(fault: Fault, seed: u64) {
    let mut network = Network::found_with(&CODES, "idle_interval = 1000\nepoch_length = 4000");
    // Faults come while epochs end, and while it makes table files.
    network.nodes[PLACE].configure("table_every = \"16\"");
    let data = network.nodes[PLACE].directory.join("data");
    let has_disk = matches!(fault, Fault::Full | Fault::ReadOnly);
    let disk = has_disk.then(|| Disk::make(&network.path(""), "failing", &data, DISK_MEGABYTES).unwrap());
    let mut failing = FailingNetwork { network: &mut network, disk };
    failing.check(fault, seed);
}

/// Ends its nodes before the disk goes.
struct FailingNetwork<'a> {
    network: &'a mut Network,
    disk: Option<Disk>,
}

impl Drop for FailingNetwork<'_> {
    fn drop(&mut self) {
        self.network.nodes.iter_mut().for_each(Node::end);
    }
}

impl FailingNetwork<'_> {
    fn check(&mut self, fault: Fault, seed: u64) {
        let network = &mut *self.network;
        network.start_all();
        let payer = Payer::begin(network, &suite_or_soak(Load::in_background(seed), Load::of_orders(seed, PAUSE)));
        // Orders that are paid before the fault, during it and after it: more than can be on their way at once.
        let more: u64 = suite_or_soak(100, 400);
        let paid = |network: &Network| {
            let before = payer.answered();
            network.wait("payments go on", || (payer.answered() >= before + more).then_some(()));
        };
        paid(network);
        if fault == Fault::Writes {
            check_short_writes(network, &network.nodes[PLACE]);
        }
        let failing = begin(fault, &network.nodes[PLACE], self.disk.as_ref());
        check_stopped_voting(network, &network.nodes[PLACE]);
        // The others decide without it, and it comes back to other terms.
        let stakes = CODES.map(|code| format!("--stake={code}=2"));
        decide(network, &stakes.each_ref().map(String::as_str), &["CD", "GH"]);
        let decided = epoch(&network.nodes[0]);
        network.wait("the next epoch begins", || (epoch(&network.nodes[0]) > decided).then_some(()));
        paid(network);
        check_serves(&network.nodes[PLACE]);
        check_blames_nobody(&network.nodes[PLACE]);
        match failing {
            Failing::Traced(tracer) => drop(tracer),
            Failing::Filled(filler) => std::fs::remove_file(filler).unwrap(),
            Failing::ReadOnly => {
                // Such a file system has to be mounted again, which no process that uses it survives.
                assert!(network.nodes[PLACE].stop().success(), "{}", network.nodes[PLACE].log());
                self.disk.as_ref().unwrap().start_again();
                network.nodes[PLACE].start();
            }
        }
        network.wait_ready();
        paid(network);
        payer.finish(network);
        network.check_same_chain();
        network.check_logs();
        let mut journals = Journals::new(network);
        for node in &mut network.nodes {
            assert!(node.stop().success(), "{}", node.log());
        }
        assert!(journals.read(&network.nodes) > 0);
    }
}

/// Every other write of a thread writes nothing and says so.
fn check_short_writes(network: &Network, node: &Node) {
    let (log, height) = (network.argument("short-writes"), node.height());
    // Rust's library, which writes the journal's mark, goes on after a part, and takes nothing at all for a full disk.
    let files: Vec<String> = open_files(node).into_iter().filter(|file| !file.ends_with(".mark")).collect();
    let tracer = tamper_with_writes(node, &files, &log, "retval=0:when=1+2");
    network.wait("the node goes on though its writes come short", || {
        let short = std::fs::read_to_string(&log).ok()?.matches("(INJECTED)").count() as u64;
        (short >= BLOCKS_SHORT && node.height() >= height + BLOCKS_SHORT && node.is_ready()).then_some(())
    });
    detach_between_calls(network, node, tracer, &log);
    // Had a write failed, the node would say so before it stores further blocks.
    network.wait_height(node.height() + BLOCKS_SHORT);
    assert!(!node.log().contains("ERROR"), "{}", node.log());
}

/// Ends a tracer while no thread of the node is within a call. A tracer fakes a call in two steps: it puts one that does
/// not exist in its place, and then overwrites the result. If it leaves between them, the write fails with `ENOSYS`.
fn detach_between_calls(network: &Network, node: &Node, tracer: Tracer, log: &str) {
    node.freeze(true);
    network.wait("the tracer has seen every thread stop", || {
        let seen = std::fs::read_to_string(log).ok()?;
        let stopped = seen.lines().filter(|line| line.contains("stopped by SIGSTOP"));
        let stopped: Vec<&str> = stopped.filter_map(|line| line.split(' ').next()).collect();
        let mut threads = std::fs::read_dir(format!("/proc/{}/task", node.process_id()?)).ok()?.flatten();
        let is_safe = |thread: std::fs::DirEntry| {
            // One that began while the tracer attached may have escaped it.
            let status = std::fs::read_to_string(thread.path().join("status")).unwrap_or_default();
            status.contains("TracerPid:\t0\n") || stopped.iter().any(|id| thread.file_name() == *id)
        };
        threads.all(is_safe).then_some(())
    });
    drop(tracer);
    node.freeze(false);
}

fn check_stopped_voting(network: &Network, node: &Node) {
    // It may be behind for a moment before: that names nothing that can be mended.
    network.wait("the node is not ready and says that it is the disk", || {
        let (status, body) = node.get("/health/ready").ok()?;
        let problem: Value = serde_json::from_str(&body).ok()?;
        let reason = text(&problem, "detail");
        (status == 503 && ["disk", "data", "journal"].iter().any(|word| reason.contains(word))).then_some(())
    });
    let status = network.wait("the node votes no longer", || {
        let status = node.status()?;
        (status["voting"]["state"] != "voting").then_some(status)
    });
    assert!(!text(&status["voting"], "reason").is_empty(), "{status}");
}

fn check_serves(node: &Node) {
    for path in ["/v1/status", "/v1/accounts?limit=1", "/v1/blocks?limit=1", "/v1/assets", "/metrics"] {
        let (status, body) = node.get(path).unwrap_or_else(|error| panic!("{path}: {error}\n{}", node.log()));
        assert_eq!(status, 200, "{path}: {body}");
    }
}

fn check_blames_nobody(node: &Node) {
    let (_, metrics) = node.get("/metrics").unwrap();
    for name in ["batches_invalid", "messages_invalid", "evidence_seen"] {
        let line = metrics.lines().find(|line| !line.starts_with('#') && line.contains(name));
        let value = line.and_then(|line| line.rsplit(' ').next());
        assert_eq!(value, Some("0"), "{line:?}");
    }
}
