//! One `syndic-node` process: starting and ending it, and asking its API.

use super::process::Process;
use super::{PATIENCE, number, programs, text, until};
use crate::network::cluster::Cluster;
use crate::network::http;
use rustix::process::Signal;
use serde_json::Value;
use std::io::{Read, Write};
use std::net::TcpStream;
use std::path::PathBuf;
use std::process::{Command, ExitStatus, Stdio};
use syndic_cli::testnet::NodePlan;

/// One institution's node.
#[derive(Debug)]
pub struct Node {
    /// Its institution.
    pub code: String,
    /// Where its configuration, keys and data are.
    pub directory: PathBuf,
    /// The port for other nodes.
    pub listen: u16,
    /// The port of its API.
    pub api: u16,
    /// What stands before its command, such as `env NAME=VALUE`: programs that become what they run.
    pub launcher: Vec<String>,
    pub(super) process: Option<Process>,
}

impl From<NodePlan> for Node {
    fn from(NodePlan { code, directory, listen, api, .. }: NodePlan) -> Self {
        Self { code, directory, listen, api, launcher: Vec::new(), process: None }
    }
}

impl Node {
    /// The address of its API.
    pub fn url(&self) -> String {
        format!("http://127.0.0.1:{}", self.api)
    }

    /// The id of its process, if it runs.
    pub fn process_id(&self) -> Option<u32> {
        if let Some(Process::Real(child)) = &self.process { Some(child.id()) } else { None }
    }

    /// Whether the test has started it, and not ended it since.
    pub const fn is_started(&self) -> bool {
        self.process.is_some()
    }

    /// Its log so far.
    pub fn log(&self) -> String {
        let bytes = std::fs::read(self.directory.join("node.log")).unwrap_or_default();
        String::from_utf8_lossy(&bytes).into_owned()
    }

    /// Sets a key of its configuration, for its next start.
    ///
    /// # Panics
    /// The file can't be written.
    pub fn configure(&self, line: &str) {
        let path = self.directory.join("node.toml");
        let name = line.split(' ').next().unwrap();
        let text = std::fs::read_to_string(&path).unwrap();
        let lines: Vec<&str> =
            text.lines().filter(|other| other.split(' ').next() != Some(name)).chain([line]).collect();
        std::fs::write(&path, lines.join("\n") + "\n").unwrap();
    }

    /// From its next start on, it fetches no blocks that it lacks unless `backfill` is changed.
    pub fn forgo_history(&self) {
        self.configure("recent_history_days = 0");
        self.configure("backfill = \"off\"");
    }

    /// The command that runs it.
    pub fn command(&self) -> Command {
        let mut command = Command::new("env");
        command.args(&self.launcher).arg(programs().join("syndic-node"));
        command.arg("run").arg("--config").arg(self.directory.join("node.toml"));
        command
    }

    /// Runs a maintenance command of `syndic-node` on it.
    pub fn maintain(&self, arguments: &[&str]) -> super::Said {
        super::Said::of(Command::new(programs().join("syndic-node")).args(arguments).current_dir(&self.directory))
    }

    /// Gives it a certificate and, from its next start, an API with TLS beside the plain one. Returns the URL of that.
    ///
    /// # Panics
    /// The certificate can't be made.
    pub fn add_tls(&self) -> String {
        let url = format!("https://127.0.0.1:{}", crate::network::ports::lease());
        self.configure(&format!("api = \"127.0.0.1:{},{url}\"", self.api));
        self.maintain(&["certificate", "new", "--host", "127.0.0.1,localhost"]).done();
        url
    }

    /// Creates a token with these options.
    ///
    /// # Panics
    /// The command refuses.
    pub fn token(&self, name: &str, options: &[&str]) -> String {
        self.maintain(&[&["token", "create", name], options].concat()).done().out.trim().to_owned()
    }

    /// Tells it to reload (SIGHUP), and waits until its log says how that went.
    ///
    /// # Panics
    /// It does not run, or says nothing.
    pub fn reload(&self) {
        let reloads = || self.log().matches("reloaded the").count() + self.log().matches("reload failed").count();
        let before = reloads();
        self.process.as_ref().unwrap().signal(Signal::HUP);
        until(PATIENCE, || (reloads() > before).then_some(())).unwrap();
    }

    /// Starts it; does not wait until it is ready.
    ///
    /// # Panics
    /// It runs, or can't be started.
    pub fn start(&mut self) {
        assert!(self.process.is_none(), "{} runs already", self.code);
        if let Some(cluster) = Cluster::current() {
            assert!(self.launcher.is_empty(), "a launcher needs a real process");
            cluster.machine(self.listen).start(&cluster, &self.directory);
            self.process = Some(Process::Virtual(self.listen));
            return;
        }
        let log = std::fs::OpenOptions::new().create(true).append(true).open(self.directory.join("node.log")).unwrap();
        let mut command = self.command();
        command.stdin(Stdio::null()).stdout(log.try_clone().unwrap()).stderr(log);
        self.process = Some(Process::Real(command.spawn().unwrap()));
    }

    /// Kills it as a power cut would: SIGKILL.
    ///
    /// # Panics
    /// It does not run.
    pub fn kill(&mut self) {
        self.process.take().unwrap().kill();
    }

    /// Kills all before any is waited for: no quorum outlives the first.
    ///
    /// # Panics
    /// One does not run.
    pub fn kill_all(nodes: &mut [Self]) {
        nodes.iter_mut().for_each(|node| node.process.as_mut().unwrap().send_kill());
        nodes.iter_mut().for_each(Self::kill);
    }

    /// Kills it if it was started, whether or not it has ended by itself.
    ///
    /// # Panics
    /// It can't be killed.
    pub fn end(&mut self) {
        if self.process.is_some() {
            self.kill();
        }
    }

    /// Waits until its process ends by itself.
    ///
    /// # Panics
    /// It does not run, or does not end.
    pub fn wait_end(&mut self) -> ExitStatus {
        let mut process = self.process.take().unwrap();
        let ended = until(PATIENCE, || process.status());
        process.kill();
        ended.unwrap_or_else(|| panic!("{} did not end:\n{}", self.code, self.log()))
    }

    /// Tells it to stop (SIGTERM) and waits for its end.
    ///
    /// # Panics
    /// It does not run, or does not end.
    pub fn stop(&mut self) -> ExitStatus {
        self.process.as_ref().unwrap().signal(Signal::TERM);
        let ended = self.wait_end();
        if !ended.success() {
            // Shown where the test fails for it.
            eprintln!("{} stopped with {ended}:\n{}", self.code, self.log());
        }
        ended
    }

    /// Stops its process where it is (SIGSTOP), or lets it go on (SIGCONT).
    ///
    /// # Panics
    /// It does not run.
    pub fn freeze(&self, is_frozen: bool) {
        let signal = if is_frozen { Signal::STOP } else { Signal::CONT };
        self.process.as_ref().unwrap().signal(signal);
    }

    /// Whether its process runs.
    ///
    /// # Panics
    /// The system does not tell.
    pub fn is_running(&mut self) -> bool {
        self.process.as_mut().is_some_and(|process| process.status().is_none())
    }

    /// What its API answers at a path: the HTTP status and the body.
    ///
    /// # Errors
    /// No connection, or no answer.
    pub fn get(&self, path: &str) -> std::io::Result<(u16, String)> {
        http::call(|client| client.get(format!("{}{path}", self.url())))
    }

    /// The first height whose blocks and receipts it has: 1, but for a node that joined with a snapshot.
    ///
    /// # Panics
    /// It does not say.
    pub fn first_height(&self) -> u64 {
        match self.get("/v1/blocks/1").unwrap() {
            (200, _) => 1,
            (404, body) => {
                let height = body.split("has the blocks from ").nth(1).and_then(|rest| rest.split(' ').next());
                height.and_then(|height| height.parse().ok()).unwrap_or_else(|| panic!("{}: {body}", self.code))
            }
            (status, body) => panic!("{}: {status} {body}", self.code),
        }
    }

    /// What its API answers to a body posted to a path.
    ///
    /// # Errors
    /// No connection, or no answer.
    pub fn post(&self, path: &str, kind: &str, body: &[u8]) -> std::io::Result<(u16, String)> {
        let url = format!("{}{path}", self.url());
        http::call(|client| client.post(url).header("content-type", kind).body(body.to_vec()))
    }

    /// What its API answers to these bytes, which need not be valid HTTP.
    ///
    /// # Errors
    /// No connection, or none that ends in time.
    pub fn raw(&self, bytes: &[u8]) -> std::io::Result<String> {
        let mut stream = TcpStream::connect(("127.0.0.1", self.api))?;
        stream.set_read_timeout(Some(PATIENCE))?;
        stream.set_write_timeout(Some(PATIENCE))?;
        // A server that has heard enough may close while it is still being told more.
        let _ = stream.write_all(bytes);
        let mut answer = Vec::new();
        match stream.read_to_end(&mut answer) {
            Err(error) if answer.is_empty() && error.kind() != std::io::ErrorKind::ConnectionReset => Err(error),
            _ => Ok(String::from_utf8_lossy(&answer).into_owned()),
        }
    }

    /// Its state, if it answers.
    pub fn status(&self) -> Option<Value> {
        let (status, body) = self.get("/v1/status").ok()?;
        if status == 200 { serde_json::from_str(&body).ok() } else { None }
    }

    /// Whether it votes and is synced.
    pub fn is_ready(&self) -> bool {
        self.status().is_some_and(|status| {
            let voting = status.get("voting").and_then(|voting| voting.get("state")).and_then(Value::as_str);
            voting == Some("voting") && status.get("is_synced").and_then(Value::as_bool) == Some(true)
        })
    }

    /// The newest height that it executed; 0 if it does not answer.
    pub fn height(&self) -> u64 {
        self.status().and_then(|status| number(&status, "height")).unwrap_or_default()
    }

    /// For each height from 1 to `last`: block, state root and receipts root.
    ///
    /// # Panics
    /// It does not know them all.
    pub fn roots(&self, last: u64) -> Vec<[String; 3]> {
        let read = |height: u64| {
            let (status, body) = self.get(&format!("/v1/blocks/{height}")).unwrap();
            assert_eq!(status, 200, "{} block {height}: {body}", self.code);
            let detail: Value = serde_json::from_str(&body).unwrap();
            ["digest", "state_root", "receipts_root"].map(|name| text(detail.get("block").unwrap(), name))
        };
        (1..=last).map(read).collect()
    }
}
