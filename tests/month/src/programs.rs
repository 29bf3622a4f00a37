//! Real programs that run side by side in one directory, while the cluster's time waits for them.

use crate::report::Outcome;
use std::cell::{Cell, RefCell};
use std::collections::BTreeSet;
use std::fs::File;
use std::io::Write;
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};
use std::rc::Rc;
use std::time::{Duration, Instant};
use syndic_sim::mutated_copy::VARIABLE;
use syndic_tests::network::cluster::{Cluster, is_waiting};
use syndic_tests::network::processes::{Said, programs};
use syndic_tests::network::time;

/// A wait fails once this has passed in both virtual and real time.
pub(crate) const PATIENCE: Duration = Duration::from_secs(45);
const PAUSE: Duration = Duration::from_millis(1);
/// A gateway's timers wake it so often that a busy machine may never show all programs asleep.
const PAUSES_PER_TICK_MAX: u32 = 5;

pub(crate) async fn sleep(milliseconds: u64) {
    tokio::time::sleep(Duration::from_millis(milliseconds)).await;
}

/// Repeats an attempt until it succeeds, and otherwise returns its last error.
pub(crate) async fn until<T>(attempt: impl AsyncFnMut() -> Outcome<T>) -> Outcome<T> {
    within(PATIENCE, attempt).await
}

pub(crate) async fn within<T>(patience: Duration, mut attempt: impl AsyncFnMut() -> Outcome<T>) -> Outcome<T> {
    let (real, simulated) = (Instant::now(), tokio::time::Instant::now());
    loop {
        let outcome = attempt().await;
        if outcome.is_ok() || real.elapsed().min(simulated.elapsed()) > patience {
            return outcome;
        }
        tokio::time::sleep((simulated.elapsed() / 4).max(Duration::from_millis(100))).await;
    }
}

pub(crate) struct Programs {
    pub(crate) directory: tempfile::TempDir,
    fault: Option<&'static str>,
    running: Rc<RefCell<BTreeSet<u32>>>,
    started: Cell<u64>,
    began: Instant,
}

/// A process, which is killed when this is dropped.
pub(crate) struct Running {
    child: Child,
    all: Rc<RefCell<BTreeSet<u32>>>,
}

impl Drop for Running {
    fn drop(&mut self) {
        let _ = self.child.kill().and_then(|()| self.child.wait());
        self.all.borrow_mut().remove(&self.child.id());
    }
}

impl Programs {
    pub(crate) fn new(fault: Option<&'static str>) -> Self {
        let directory = tempfile::Builder::new().prefix("syndic-month-").tempdir().unwrap();
        Self { directory, fault, running: Rc::default(), started: Cell::new(0), began: Instant::now() }
    }

    pub(crate) const fn has_fault(&self) -> bool {
        self.fault.is_some()
    }

    pub(crate) fn pace_cluster(&self) {
        let (running, pauses) = (self.running.clone(), Cell::new(0));
        Cluster::pace(move || {
            std::thread::sleep(PAUSE * (1 + 3 * pauses.get()));
            let may_tick =
                pauses.get() == PAUSES_PER_TICK_MAX || running.borrow().iter().rev().all(|id| is_waiting(*id));
            pauses.set(if may_tick { 0 } else { pauses.get() + 1 });
            may_tick
        });
    }

    pub(crate) fn path(&self, name: &str) -> PathBuf {
        self.directory.path().join(name)
    }

    pub(crate) fn read(&self, name: &str) -> String {
        std::fs::read_to_string(self.path(name)).unwrap()
    }

    pub(crate) fn write(&self, name: &str, content: &str) {
        std::fs::write(self.path(name), content).unwrap();
    }

    fn append(&self, name: &str) -> File {
        File::options().create(true).append(true).open(self.path(name)).unwrap()
    }

    pub(crate) fn log(&self, text: &str) {
        let (date, seconds) = (syndic_types::time_text::utc(time::now()), self.began.elapsed().as_secs());
        writeln!(self.append("month.log"), "{date} ({seconds} s) {text}").unwrap();
    }

    /// Spaces separate the words of a line, except between single quotes.
    fn command(&self, line: &str) -> Command {
        let parts = line.split('\'').enumerate();
        let mut words =
            parts.flat_map(|(index, part)| if index % 2 == 0 { part.split_whitespace().collect() } else { vec![part] });
        let mut command = Command::new(programs().join(words.next().unwrap()));
        command.args(words).current_dir(self.directory.path()).stdin(Stdio::null());
        command.env_clear().env("HOME", self.directory.path()).env("TZ", "UTC").env("TOKIO_WORKER_THREADS", "1");
        command.envs(self.fault.map(|fault| (VARIABLE, fault)));
        command
    }

    /// Runs a command that needs no node.
    pub(crate) fn offline(&self, line: &str) -> String {
        let output = self.command(line).output().unwrap();
        assert!(output.status.success(), "{line}: {output:?}");
        String::from_utf8(output.stdout).unwrap().trim().to_owned()
    }

    /// Creates a key file, and returns its public key. An earlier file gets the suffix `.old`.
    pub(crate) fn new_key(&self, file: &str) -> String {
        let _ = std::fs::rename(self.path(file), self.path(&format!("{file}.old")));
        self.offline(&format!("syndic keys new --unprotected --out {file}"));
        self.public_key(file)
    }

    pub(crate) fn public_key(&self, file: &str) -> String {
        self.read(file).split_whitespace().find(|word| word.starts_with("ed25519:")).unwrap().to_owned()
    }

    /// Its output goes to `NAME.out` and `NAME.err`.
    pub(crate) fn start(&self, name: &str, line: &str) -> Running {
        self.log(&format!("{name}: {line}"));
        let (out, err) = (self.append(&format!("{name}.out")), self.append(&format!("{name}.err")));
        let child = Cluster::spawn(self.command(line).stdout(out).stderr(err));
        self.running.borrow_mut().insert(child.id());
        Running { child, all: self.running.clone() }
    }

    pub(crate) async fn run(&self, line: &str) -> Said {
        let name = self.started.replace(self.started.get() + 1).to_string();
        let mut running = self.start(&name, line);
        loop {
            sleep(10).await;
            if let Some(status) = running.child.try_wait().unwrap() {
                self.log(&format!("{name}: {status}"));
                let (out, err) = (self.read(&format!("{name}.out")), self.read(&format!("{name}.err")));
                return Said { status: status.code().unwrap_or(-1), out, err };
            }
        }
    }
}
