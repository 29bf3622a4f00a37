//! Networks of real `syndic-node` processes on loopback, and the command line that acts on them.
//!
//! - every wait is a condition with a deadline, which says what it waited for and shows the end of each log;
//! - a process that was started here ends here: stopped or killed by its own handle, at the latest when the network
//!   is dropped.
#![allow(clippy::unwrap_used, reason = "what this can't do ends the test that asked for it")]

mod node;

pub use node::Node;

use serde_json::Value;
use std::net::TcpListener;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::atomic::{AtomicU16, Ordering};
use std::time::{Duration, Instant};
use syndic_types::hash::parse_hex;
use syndic_types::signature::SecretKey;

/// How long anything that a healthy network does at once may take on a busy machine.
pub const PATIENCE: Duration = Duration::from_secs(60);
/// Between two looks at a condition.
const LOOK_AGAIN: Duration = Duration::from_millis(50);
/// Ports below the range from which the system takes those of outgoing connections, so that a node that was stopped
/// finds its own free again.
const PORTS: std::ops::Range<u16> = 10_000..30_000;

/// The directory of the built programs: `SYNDIC_BIN`, else the one in which this test was built.
///
/// # Panics
/// They were not built.
pub fn programs() -> PathBuf {
    let beside = || std::env::current_exe().ok()?.parent()?.parent().map(Path::to_owned);
    let directory = std::env::var_os("SYNDIC_BIN").map(PathBuf::from).or_else(beside).unwrap();
    for program in ["syndic", "syndic-node"] {
        let path = directory.join(program);
        assert!(path.exists(), "{} is missing: cargo build --release --workspace", path.display());
    }
    directory
}

/// What a command said, and its exit status.
#[derive(Debug)]
pub struct Said {
    /// The exit status.
    pub status: i32,
    /// Its standard output.
    pub out: String,
    /// Its standard error.
    pub err: String,
}

impl Said {
    /// Runs a command to its end.
    ///
    /// # Panics
    /// It can't be run.
    pub fn of(command: &mut Command) -> Self {
        let output = command.stdin(Stdio::null()).output().unwrap();
        Self {
            status: output.status.code().unwrap_or(-1),
            out: String::from_utf8_lossy(&output.stdout).into_owned(),
            err: String::from_utf8_lossy(&output.stderr).into_owned(),
        }
    }

    /// The same, if it succeeded.
    ///
    /// # Panics
    /// It did not.
    #[track_caller]
    pub fn done(self) -> Self {
        assert_eq!(self.status, 0, "{}{}", self.out, self.err);
        self
    }

    /// The one object of JSON on its standard output.
    ///
    /// # Panics
    /// There is none.
    #[track_caller]
    pub fn json(&self) -> Value {
        serde_json::from_str(&self.out).unwrap_or_else(|error| panic!("{error}: {}{}", self.out, self.err))
    }
}

/// A text in a JSON object.
///
/// # Panics
/// There is none.
#[track_caller]
pub fn text(object: &Value, name: &str) -> String {
    object.get(name).and_then(Value::as_str).unwrap_or_else(|| panic!("{name} is missing: {object}")).to_owned()
}

/// A 64-bit number in a JSON object, which is written as a string.
pub fn number(object: &Value, name: &str) -> Option<u64> {
    object.get(name)?.as_str()?.parse().ok()
}

/// Looks until there is something or the time is over.
pub fn until<T>(patience: Duration, mut look: impl FnMut() -> Option<T>) -> Option<T> {
    let deadline = Instant::now() + patience;
    loop {
        if let Some(found) = look() {
            return Some(found);
        }
        if Instant::now() >= deadline {
            return None;
        }
        std::thread::sleep(LOOK_AGAIN);
    }
}

/// A network of institutions that each run a node.
#[derive(Debug)]
pub struct Network {
    directory: tempfile::TempDir,
    /// Its nodes.
    pub nodes: Vec<Node>,
}

impl Drop for Network {
    fn drop(&mut self) {
        for process in self.nodes.iter_mut().filter_map(|node| node.process.as_mut()) {
            let _ = process.kill();
            let _ = process.wait();
        }
    }
}

impl Network {
    /// Makes keys, configurations and a genesis; starts nothing. It has one epoch, or epochs of `SYNDIC_EPOCH_SECONDS`.
    /// Stakes are equal, or as in `SYNDIC_STAKES`, such as `AB=2,CD=3`.
    ///
    /// # Panics
    /// Something can't be made.
    pub fn found(codes: &[&str]) -> Self {
        Self::found_with(codes, &usual_parameters())
    }

    /// The same, with these parameters of the consortium, and a single epoch if they say nothing of epochs.
    ///
    /// # Panics
    /// Something can't be made.
    pub fn found_with(codes: &[&str], parameters: &str) -> Self {
        let directory = tempfile::tempdir().unwrap();
        let at = |name: &str| directory.path().join(name);
        let ports: Vec<(u16, u16)> = codes.iter().map(|_| (free_port(), free_port())).collect();
        let address_of = |(code, (listen, _)): (&&str, &(u16, u16))| format!("{code}=127.0.0.1:{listen}");
        let addresses: Vec<String> = codes.iter().zip(&ports).map(address_of).collect();
        let mut nodes = Vec::new();
        for (code, (listen, api)) in codes.iter().zip(&ports) {
            let public = new_key(&at(&format!("{code}.key")));
            let others = addresses.iter().filter(|address| !address.starts_with(&format!("{code}=")));
            let others: Vec<&str> = others.map(String::as_str).collect();
            let home = at(code);
            let mut command = Command::new(programs().join("syndic-node"));
            command.args(["init", "--institution", code, "--operator-key", &public, "--reveal-links", "65536"]);
            command.arg("--dir").arg(&home).args(["--peers", &others.join(",")]);
            command.args(["--listen", &format!("127.0.0.1:{listen}"), "--api", &format!("127.0.0.1:{api}")]);
            Said::of(&mut command).done();
            let (code, listen, api) = ((*code).to_owned(), *listen, *api);
            nodes.push(Node { code, directory: home, listen, api, launcher: Vec::new(), process: None });
        }
        // Tests that are not about epochs have one, whatever the clock shows.
        let epochs = if parameters.contains("epoch_length") { "" } else { "epoch_length = 0\n" };
        std::fs::write(at("genesis.toml"), format!("name = \"Test\"\n[parameters]\n{epochs}{parameters}\n")).unwrap();
        let mut command = Command::new(programs().join("syndic"));
        command.args(["genesis", "new"]).arg(at("genesis.toml")).arg("--out").arg(at("genesis.json"));
        for node in &nodes {
            command.arg("--founder").arg(node.directory.join("institution.json"));
        }
        Said::of(&mut command).done();
        for node in &nodes {
            std::fs::copy(at("genesis.json"), node.directory.join("genesis.json")).unwrap();
        }
        Self { directory, nodes }
    }

    /// Makes the node of an institution that wants to join; starts nothing. Gives its place among the nodes.
    ///
    /// # Panics
    /// Something can't be made.
    pub fn join(&mut self, code: &str) -> usize {
        let (listen, api, home) = (free_port(), free_port(), self.path(code));
        let others = self.nodes.iter().map(|node| format!("{}=127.0.0.1:{}", node.code, node.listen));
        let others = others.collect::<Vec<_>>().join(",");
        let public = self.new_key(&format!("{code}.key"));
        let mut command = Command::new(programs().join("syndic-node"));
        command.args(["init", "--institution", code, "--operator-key", &public, "--join"]);
        command.arg(self.path("genesis.json")).arg("--dir").arg(&home).args(["--peers", &others]);
        command.args(["--listen", &format!("127.0.0.1:{listen}"), "--api", &format!("127.0.0.1:{api}")]);
        Said::of(&mut command).done();
        self.nodes.push(Node {
            code: code.to_owned(),
            directory: home,
            listen,
            api,
            launcher: Vec::new(),
            process: None,
        });
        self.nodes.len() - 1
    }

    /// Founds a network and starts it.
    pub fn running(codes: &[&str]) -> Self {
        let mut network = Self::found(codes);
        network.start_all();
        network
    }

    /// Starts all nodes and waits until they vote.
    pub fn start_all(&mut self) {
        self.nodes.iter_mut().for_each(Node::start);
        self.wait_ready();
    }

    /// Waits until all nodes vote and are synced.
    pub fn wait_ready(&self) {
        self.wait("all nodes vote", || self.nodes.iter().all(Node::is_ready).then_some(()));
    }

    /// Waits until all nodes have executed a height.
    pub fn wait_height(&self, height: u64) {
        self.wait(&format!("all nodes reach height {height}"), || {
            self.nodes.iter().all(|node| node.height() >= height).then_some(())
        });
    }

    /// Waits for something.
    ///
    /// # Panics
    /// It does not come.
    #[track_caller]
    pub fn wait<T>(&self, what: &str, look: impl FnMut() -> Option<T>) -> T {
        until(PATIENCE, look).unwrap_or_else(|| panic!("waited in vain until {what}\n{}", self.logs()))
    }

    /// The highest height that any node has executed.
    pub fn height(&self) -> u64 {
        self.nodes.iter().map(Node::height).max().unwrap_or_default()
    }

    /// Waits until all nodes have what any of them has now; compares every block and receipts root, each state root
    /// that two nodes know (a node knows that of a height which it executed as its newest, or that was attested), and
    /// the state roots of all nodes at one height.
    ///
    /// # Panics
    /// They differ.
    pub fn check_same_chain(&self) -> u64 {
        let height = self.height();
        self.wait_height(height);
        let mut all = self.nodes.iter().map(|node| (node, node.roots(height)));
        let (_, first) = all.next().unwrap();
        for (node, roots) in all {
            for (place, ([block, state, receipts], [other_block, other_state, other_receipts])) in
                first.iter().zip(&roots).enumerate()
            {
                let both_known = !state.is_empty() && !other_state.is_empty();
                let is_same =
                    block == other_block && receipts == other_receipts && (!both_known || state == other_state);
                assert!(is_same, "{} differs at height {}: {:?}", node.code, place + 1, roots.get(place));
            }
        }
        let states = self.wait("all nodes are at one height", || {
            let states: Option<Vec<Value>> = self.nodes.iter().map(Node::status).collect();
            let states = states?;
            let one = states.first().and_then(|status| number(status, "height"));
            states.iter().all(|status| number(status, "height") == one).then_some(states)
        });
        let roots: std::collections::BTreeSet<String> =
            states.iter().map(|status| text(status, "state_root")).collect();
        assert_eq!(roots.len(), 1, "the state roots differ at one height: {roots:?}");
        height
    }

    /// Checks that no node met a fault of its own.
    ///
    /// # Panics
    /// One did.
    pub fn check_logs(&self) {
        for node in &self.nodes {
            let log = node.log();
            assert!(!log.contains("panicked"), "{}:\n{log}", node.code);
        }
    }

    /// The end of each log.
    pub fn logs(&self) -> String {
        let end = |node: &Node| {
            let log = node.log();
            let lines: Vec<&str> = log.lines().collect();
            let last = lines.iter().skip(lines.len().saturating_sub(15)).copied().collect::<Vec<_>>().join("\n");
            format!("---- {}\n{last}\n", node.code)
        };
        self.nodes.iter().map(end).collect()
    }

    /// A file in the network's directory.
    pub fn path(&self, name: &str) -> PathBuf {
        self.directory.path().join(name)
    }

    /// The same, as an argument.
    pub fn argument(&self, name: &str) -> String {
        self.path(name).display().to_string()
    }

    /// The addresses of all nodes, as `--node` takes them.
    pub fn urls(&self) -> String {
        self.nodes.iter().map(Node::url).collect::<Vec<_>>().join(",")
    }

    /// A command of `syndic` that may ask all nodes.
    pub fn command(&self, arguments: &[&str]) -> Command {
        let mut command = Command::new(programs().join("syndic"));
        command.args(["--node", &self.urls()]).args(arguments).env_remove("SYNDIC_KEY");
        command
    }

    /// Runs a command of `syndic`.
    pub fn syndic(&self, arguments: &[&str]) -> Said {
        Said::of(&mut self.command(arguments))
    }

    /// Makes a key file; gives the public key.
    pub fn new_key(&self, name: &str) -> String {
        new_key(&self.path(name))
    }

    /// The secret half of an institution's operator key.
    ///
    /// # Panics
    /// It has none here.
    pub fn operator_key(&self, code: &str) -> SecretKey {
        let file = std::fs::read_to_string(self.path(&format!("{code}.key"))).unwrap();
        SecretKey::from_seed(&file.lines().find_map(|line| line.strip_prefix("secret: ")).and_then(parse_hex).unwrap())
    }

    /// Opens an account of an institution for a public key; gives it with its check digits.
    ///
    /// # Panics
    /// It can't be opened.
    pub fn open(&self, code: &str, number: u64, holder: &str) -> String {
        let (short, key) = (format!("{code}-{number}"), self.argument(&format!("{code}.key")));
        let said = self.syndic(&["--json", "account", "open", &short, "--holder", holder, "--key", &key]).done();
        let end = format!("-{number}");
        let words = said.out.split(|letter: char| !letter.is_ascii_alphanumeric() && letter != '-');
        words.into_iter().find(|word| word.starts_with(code) && word.ends_with(&end)).unwrap().to_owned()
    }

    /// What an account has available of an asset, in minor units, as one node says.
    ///
    /// # Panics
    /// The node does not answer.
    pub fn available(&self, node: &Node, account: &str, asset: &str) -> u64 {
        let (status, body) = node.get(&format!("/v1/accounts/{account}/balances")).unwrap();
        assert_eq!(status, 200, "{body}");
        let balances: Value = serde_json::from_str(&body).unwrap();
        let all = balances.get("balances").and_then(Value::as_array).unwrap();
        let held = all.iter().find(|balance| balance.get("asset").and_then(Value::as_str) == Some(asset));
        held.and_then(|balance| number(balance, "available")).unwrap_or_default()
    }
}

fn new_key(path: &Path) -> String {
    let mut command = Command::new(programs().join("syndic"));
    Said::of(command.args(["keys", "new", "--unprotected", "--out"]).arg(path)).done().out.trim().to_owned()
}

/// A port that nobody uses now and that no other test of this process gets.
pub(crate) fn free_port() -> u16 {
    static NEXT: AtomicU16 = AtomicU16::new(0);
    // Processes that run at once start far from each other.
    let start = std::process::id().wrapping_mul(97) % u32::from(PORTS.end - PORTS.start);
    let found = (0..PORTS.end - PORTS.start).find_map(|_| {
        let place = (start + u32::from(NEXT.fetch_add(1, Ordering::Relaxed))) % u32::from(PORTS.end - PORTS.start);
        let port = PORTS.start + u16::try_from(place).ok()?;
        TcpListener::bind(("127.0.0.1", port)).ok().map(|_| port)
    });
    found.expect("no port is free")
}

/// The parameters of a consortium whose test chooses none.
pub(crate) fn usual_parameters() -> String {
    let seconds: u64 = std::env::var("SYNDIC_EPOCH_SECONDS").map_or(0, |seconds| seconds.parse().unwrap());
    let stakes = std::env::var("SYNDIC_STAKES").unwrap_or_default().replace(',', "\n");
    format!("idle_interval = 1000\nepoch_length = {}\n[stakes]\n{stakes}", seconds * 1_000)
}
