//! Networks of real `syndic-node` processes on loopback, and the command line that acts on them. A [`Cluster`] founds
//! the same [`Network`] in virtual time.
//!
//! - every wait is a condition with a deadline, which says what it waited for and shows the end of each log;
//! - a process that was started here ends here: stopped or killed by its own handle, at the latest when the network
//!   is dropped.
#![allow(clippy::unwrap_used, reason = "what this can't do ends the test that asked for it")]

mod node;
mod process;

pub use node::Node;

use crate::network::cluster::Cluster;
use crate::network::{ports, time};
use serde_json::Value;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;
use syndic_cli::testnet::{Bootstrap, NodePlan, ProgramError, Programs};
use syndic_types::hash::parse_hex;
use syndic_types::signature::SecretKey;

/// After this, a test takes what it waits for to be stuck. It is no bound on speed: a slow machine runs four tests at once.
pub const PATIENCE: Duration = Duration::from_secs(150);
/// Between two looks at a condition.
const LOOK_AGAIN: Duration = Duration::from_millis(50);
/// The length of a validator's reveal chain: enough for any test, and made in an instant.
pub(super) const REVEAL_LINKS: u32 = 65_536;

/// The directory of the built programs: `SYNDIC_BIN`, else the one in which this test was built.
///
/// # Panics
/// They were not built.
pub fn programs() -> PathBuf {
    // Cargo puts a test below the folder `build` of that directory.
    let beside = || {
        let test = std::env::current_exe().ok()?;
        test.ancestors().find(|folder| folder.ends_with("build"))?.parent().map(Path::to_owned)
    };
    let directory = std::env::var_os("SYNDIC_BIN").map(PathBuf::from).or_else(beside).unwrap();
    for program in ["syndic", "syndic-node"] {
        let path = directory.join(program);
        assert!(path.exists(), "{} is missing: run the tests with scripts/test", path.display());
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
        let output = output(command.stdin(Stdio::null()));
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

/// Runs a command to its end, while the nodes go on.
///
/// # Panics
/// It can't be run.
pub fn output(command: &mut Command) -> std::process::Output {
    match Cluster::current() {
        Some(cluster) => cluster.output(command),
        None => command.output().unwrap(),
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
    let deadline = time::instant() + patience;
    loop {
        if let Some(found) = look() {
            return Some(found);
        }
        if time::instant() >= deadline {
            return None;
        }
        time::sleep(LOOK_AGAIN);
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
        if std::thread::panicking() {
            eprintln!("{}", self.logs());
        }
        self.nodes.iter_mut().for_each(Node::end);
        Cluster::end(self.directory.path());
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
        Self::found_with_reveal_links(codes, parameters, REVEAL_LINKS)
    }

    /// The same, where each validator can lead so many views.
    ///
    /// # Panics
    /// The programs refuse.
    pub fn found_with_reveal_links(codes: &[&str], parameters: &str, links: u32) -> Self {
        Self::found_in(tempfile::tempdir().unwrap(), codes, parameters, links)
    }

    pub(super) fn found_in(directory: tempfile::TempDir, codes: &[&str], parameters: &str, links: u32) -> Self {
        let plans: Vec<NodePlan> = codes.iter().map(|code| plan(directory.path(), code)).collect();
        // Tests that are not about epochs have one, whatever the clock shows.
        let epochs = if parameters.contains("epoch_length") {
            ""
        } else {
            "epoch_length = 0
"
        };
        let settings = format!(
            "name = \"Test\"
[parameters]
{epochs}{parameters}"
        );
        bootstrap(directory.path(), |bootstrap| {
            Bootstrap { reveal_links: Some(links), ..bootstrap }.network(&settings, &plans, &[])
        });
        Self { directory, nodes: plans.into_iter().map(Node::from).collect() }
    }

    /// Makes the node of an institution that wants to join; starts nothing. Gives its place among the nodes.
    ///
    /// # Panics
    /// Something can't be made.
    pub fn join(&mut self, code: &str) -> usize {
        let plan = plan(self.directory.path(), code);
        let peers: Vec<String> =
            self.nodes.iter().map(|node| format!("{}=127.0.0.1:{}", node.code, node.listen)).collect();
        bootstrap(self.directory.path(), |bootstrap| bootstrap.newcomer(&plan, &peers));
        self.nodes.push(plan.into());
        self.nodes.len() - 1
    }

    /// A second machine of an institution, whose directory is still to be made.
    pub fn second_machine(&self, code: &str) -> Node {
        NodePlan { directory: self.path(&format!("{code}-2")), ..plan(self.directory.path(), code) }.into()
    }

    /// A network of one process that runs already.
    pub(super) fn of_process(directory: tempfile::TempDir, plan: NodePlan, process: std::process::Child) -> Self {
        Self { directory, nodes: vec![Node { process: Some(process::Process::Real(process)), ..Node::from(plan) }] }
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

    /// Waits until a node has logged a text.
    #[track_caller]
    pub fn wait_log(&self, node: &Node, part: &str) {
        self.wait(part, || node.log().contains(part).then_some(()));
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
        command.envs(super::dev::chain_time(self));
        command
    }

    /// Runs a command of `syndic`.
    pub fn syndic(&self, arguments: &[&str]) -> Said {
        Said::of(&mut self.command(arguments))
    }

    /// Runs a command that depends on earlier ones. Those may have been committed through another node, so a node that
    /// lags must not answer.
    pub fn syndic_at_head(&self, arguments: &[&str]) -> Said {
        self.syndic(&[&["--min-height", &self.height().to_string()], arguments].concat())
    }

    /// Makes a key file; gives the public key.
    ///
    /// # Panics
    /// It exists.
    pub fn new_key(&self, name: &str) -> String {
        Programs::in_directory(&programs()).new_key(&self.path(name)).unwrap()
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

fn plan(directory: &Path, code: &str) -> NodePlan {
    let (listen, api) = (ports::lease(), ports::lease());
    NodePlan { code: code.to_owned(), name: code.to_owned(), directory: directory.join(code), listen, api }
}

/// Makes nodes as `syndic testnet` does.
fn bootstrap(directory: &Path, make: impl FnOnce(Bootstrap<'_>) -> Result<(), ProgramError>) {
    let programs = &Programs::in_directory(&programs());
    let made = make(Bootstrap { programs, directory, keys: directory, reveal_links: Some(REVEAL_LINKS) });
    made.unwrap_or_else(|error| panic!("{error}"));
}

/// The parameters of a consortium whose test chooses none.
pub fn usual_parameters() -> String {
    let seconds: u64 = std::env::var("SYNDIC_EPOCH_SECONDS").map_or(0, |seconds| seconds.parse().unwrap());
    let stakes = std::env::var("SYNDIC_STAKES").unwrap_or_default().replace(',', "\n");
    format!("idle_interval = 1000\nepoch_length = {}\n[stakes]\n{stakes}", seconds * 1_000)
}
