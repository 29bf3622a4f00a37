//! The directory of a test network: its files, its members, and the lock that lets one command at a time change it.
//!
//! - `members` has a line `number code listen api` for each institution, with `-` where it has no node;
//! - `members` is written last and atomically, so a directory without it holds no node that ever ran;
//! - only a directory with the marker file `.syndic-testnet` is ever emptied or deleted.

use super::programs::Programs;
use super::{Bootstrap, NodePlan, failed, file_error};
use crate::terminal::output;
use std::fs::{File, TryLockError};
use std::net::SocketAddr;
use std::os::unix::fs::MetadataExt;
use std::path::{Path, PathBuf};
use syndic_back_office::failure::Failure;
use syndic_client::api::test_network::NAME;
use syndic_rules::quoting;

const MARKER: &str = ".syndic-testnet";
/// The directory of a network unless `--dir` names another.
pub(crate) const DEFAULT_DIRECTORY: &str = "./testnet";
/// A node's API port is this far above its peer port.
pub(crate) const API_PORT_OFFSET: u16 = 100;

/// A member with a node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Node {
    pub(crate) number: u16,
    pub(crate) code: String,
    pub(crate) listen: SocketAddr,
    pub(crate) api: SocketAddr,
}

impl Node {
    /// Node `number` of a network whose first node listens on `base_port`.
    pub(crate) fn new(number: u16, code: &str, base_port: u16) -> Result<Self, Failure> {
        let listen = base_port.checked_add(number.saturating_sub(1)).filter(|_| number <= API_PORT_OFFSET);
        let ports = listen.and_then(|listen| Some((listen, listen.checked_add(API_PORT_OFFSET)?)));
        let too_many = || Failure::usage(format!("a test network has at most {API_PORT_OFFSET} nodes"));
        let (listen, api) = ports.ok_or_else(too_many)?;
        let address = |port| SocketAddr::from(([127, 0, 0, 1], port));
        Ok(Self { number, code: code.to_owned(), listen: address(listen), api: address(api) })
    }

    pub(crate) fn url(&self) -> String {
        format!("http://{}", self.api)
    }
}

/// The institutions of a network. There are at least two nodes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Members {
    pub(crate) nodes: Vec<Node>,
    pub(crate) accounts_only: Vec<String>,
}

impl Members {
    fn parse(text: &str) -> Option<Self> {
        let mut members = Self { nodes: Vec::new(), accounts_only: Vec::new() };
        for line in text.lines() {
            match line.split_whitespace().collect::<Vec<_>>().as_slice() {
                [] => {}
                ["-", code, "-", "-"] => members.accounts_only.push((*code).to_owned()),
                [number, code, listen, api] => members.nodes.push(Node {
                    number: number.parse().ok()?,
                    code: (*code).to_owned(),
                    listen: listen.parse().ok()?,
                    api: api.parse().ok()?,
                }),
                _ => return None,
            }
        }
        (members.nodes.len() >= 2).then_some(members)
    }

    fn text(&self) -> String {
        let nodes =
            self.nodes.iter().map(|Node { number, code, listen, api }| format!("{number} {code} {listen} {api}\n"));
        nodes.chain(self.accounts_only.iter().map(|code| format!("- {code} - -\n"))).collect()
    }

    /// The node through which commands act.
    #[expect(clippy::indexing_slicing, reason = "there are at least two nodes")]
    pub(crate) fn first(&self) -> &Node {
        &self.nodes[0]
    }

    #[expect(clippy::indexing_slicing, reason = "there are at least two nodes")]
    pub(crate) fn second(&self) -> &Node {
        &self.nodes[1]
    }
}

/// A test network's directory, which may not exist yet.
#[derive(Debug)]
pub(crate) struct Testnet {
    /// As the user named it, for messages.
    pub(crate) shown: PathBuf,
    root: PathBuf,
    keys: PathBuf,
}

/// Held while a command changes a network.
#[derive(Debug)]
pub(crate) struct Lock {
    _directory: File,
    path: PathBuf,
}

impl Drop for Lock {
    fn drop(&mut self) {
        // A command that made nothing leaves nothing: this succeeds only if the directory is empty.
        let _ = std::fs::remove_dir(&self.path);
    }
}

impl Testnet {
    pub(crate) fn at(directory: &Path) -> Result<Self, Failure> {
        let root = std::path::absolute(directory).map_err(file_error(directory))?;
        if root.parent().is_none() || std::env::home_dir().is_some_and(|home| home == root) {
            let error = format!("--dir {}: a test network needs a directory of its own", directory.display());
            return Err(Failure::usage(error));
        }
        Ok(Self { shown: directory.to_owned(), keys: root.join("keys"), root })
    }

    pub(crate) fn path(&self, name: &str) -> PathBuf {
        self.root.join(name)
    }

    pub(crate) fn key(&self, name: &str) -> PathBuf {
        self.keys.join(format!("{name}.key"))
    }

    pub(crate) fn node_directory(&self, number: u16) -> PathBuf {
        self.root.join(format!("node-{number}"))
    }

    pub(crate) fn node_file(&self, node: &Node, name: &str) -> PathBuf {
        self.node_directory(node.number).join(name)
    }

    /// The command line that runs `command` on this network, for hints.
    pub(crate) fn command(&self, command: &str) -> String {
        // A wrapper sets this to its own name: its user may not have `syndic` on the PATH.
        let name = std::env::var("SYNDIC_TESTNET_COMMAND").unwrap_or_else(|_| "syndic testnet".to_owned());
        if self.shown == Path::new(DEFAULT_DIRECTORY) {
            return format!("{name} {command}");
        }
        format!("{name} {command} --dir {}", quoting::path(&self.shown))
    }

    pub(crate) fn exists(&self) -> bool {
        self.path("members").is_file()
    }

    pub(crate) fn members(&self) -> Result<Members, Failure> {
        if !self.exists() {
            return Err(failed(format!("there is no network in {}", self.shown.display())).hint(self.command("up")));
        }
        let path = self.path("members");
        let text = std::fs::read_to_string(&path).map_err(file_error(&path))?;
        Members::parse(&text).ok_or_else(|| {
            failed(format!("{} is damaged", path.display()))
                .hint("each line must be: NUMBER CODE LISTEN-ADDRESS API-ADDRESS")
        })
    }

    /// Every node that has a directory, so that all can be stopped even if `members` is damaged. Only the numbers are real.
    pub(crate) fn nodes_to_stop(&self) -> Result<Vec<Node>, Failure> {
        let numbers = (1..=API_PORT_OFFSET).filter(|number| self.node_directory(*number).exists());
        numbers.map(|number| Node::new(number, "", 0)).collect()
    }

    pub(crate) fn node(&self, number: u16) -> Result<Node, Failure> {
        let nodes = self.members()?.nodes;
        nodes.iter().find(|node| node.number == number).cloned().ok_or_else(|| {
            let numbers: Vec<String> = nodes.iter().map(|node| node.number.to_string()).collect();
            failed(format!("there is no node {number} in {}", self.shown.display()))
                .hint(format!("its nodes are: {}", numbers.join(" ")))
        })
    }

    pub(crate) fn save(&self, members: &Members) -> Result<(), Failure> {
        let (new, path) = (self.path("members.new"), self.path("members"));
        std::fs::write(&new, members.text()).and_then(|()| std::fs::rename(&new, &path)).map_err(file_error(&path))
    }

    /// Waits until no other command changes this network. Creates the directory.
    pub(crate) fn lock(&self) -> Result<Lock, Failure> {
        loop {
            if let Some(directory) = self.lock_directory().map_err(file_error(&self.shown))? {
                return Ok(Lock { _directory: directory, path: self.root.clone() });
            }
        }
    }

    /// Returns nothing if the command that held the lock deleted the directory.
    fn lock_directory(&self) -> std::io::Result<Option<File>> {
        std::fs::create_dir_all(&self.root)?;
        let directory = File::open(&self.root)?;
        match directory.try_lock() {
            Ok(()) => {}
            Err(TryLockError::Error(error)) => return Err(error),
            Err(TryLockError::WouldBlock) => {
                output::note(format_args!("waiting for another command that is changing {}", self.shown.display()));
                directory.lock()?;
            }
        }
        let locked = directory.metadata()?.ino();
        Ok(self.root.metadata().is_ok_and(|present| present.ino() == locked).then_some(directory))
    }

    pub(crate) fn bootstrap<'a>(&'a self, programs: &'a Programs) -> Bootstrap<'a> {
        Bootstrap { programs, directory: &self.root, keys: &self.keys, reveal_links: None }
    }

    pub(crate) fn plan(&self, node: &Node) -> NodePlan {
        NodePlan {
            code: node.code.clone(),
            name: format!("Bank {}", node.code),
            directory: self.node_directory(node.number),
            listen: node.listen.port(),
            api: node.api.port(),
        }
    }

    /// Empties and marks the locked directory, which is empty or holds an interrupted attempt.
    pub(super) fn prepare(&self) -> Result<(), Failure> {
        let entries = std::fs::read_dir(&self.root).map_err(file_error(&self.shown))?;
        let entries: Vec<PathBuf> = entries.flatten().map(|entry| entry.path()).collect();
        if !entries.is_empty() && !self.is_marked() {
            let error = format!("{} is not empty and is not a test network", self.shown.display());
            return Err(failed(error).hint("choose another directory with --dir"));
        }
        let marker = self.path(MARKER);
        for path in entries.iter().filter(|path| **path != marker) {
            let removed = if path.is_dir() { std::fs::remove_dir_all(path) } else { std::fs::remove_file(path) };
            removed.map_err(file_error(path))?;
        }
        let note = "A test network. `syndic testnet reset` deletes it.\n";
        std::fs::write(&marker, note).and_then(|()| std::fs::create_dir(&self.keys)).map_err(file_error(&self.shown))
    }

    /// Makes a new network in the locked directory.
    pub(crate) fn create(&self, programs: &Programs, members: &Members, epoch_seconds: u32) -> Result<(), Failure> {
        self.prepare()?;
        let others = match members.accounts_only.len() {
            0 => String::new(),
            count => format!(" and {count} institutions without a node"),
        };
        let (count, shown) = (members.nodes.len(), self.shown.display());
        output::note(format_args!("creating a network of {count} nodes{others} in {shown}"));
        let epoch_length = u64::from(epoch_seconds) * 1000;
        let settings = format!("name = \"{NAME}\"\n[parameters]\nepoch_length = {epoch_length}");
        let plans: Vec<NodePlan> = members.nodes.iter().map(|node| self.plan(node)).collect();
        self.bootstrap(programs).network(&settings, &plans, &members.accounts_only)?;
        self.save(members)
    }

    pub(crate) fn is_marked(&self) -> bool {
        self.path(MARKER).is_file()
    }

    /// Deletes the directory with all keys and data, if it is a test network's.
    pub(crate) fn delete(&self) -> Result<(), Failure> {
        if !self.is_marked() {
            return Ok(());
        }
        std::fs::remove_dir_all(&self.root).map_err(file_error(&self.shown))
    }
}

/// The codes of institutions that the user did not name: AB, CD, ... YZ.
pub(crate) fn default_codes() -> impl Iterator<Item = String> {
    (b'A'..=b'Y').step_by(2).map(|first| format!("{}{}", char::from(first), char::from(first + 1)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_members_file_keeps_its_format() {
        let text = "1 AB 127.0.0.1:7000 127.0.0.1:7100\n3 EF 127.0.0.1:7002 127.0.0.1:7102\n- XY - -\n";
        let members = Members::parse(text).unwrap();
        assert_eq!(members.second(), &Node::new(3, "EF", 7000).unwrap());
        assert_eq!(members.accounts_only, ["XY"]);
        assert_eq!(members.text(), text);
        for damaged in ["", "- XY - -\n", &text.replace("7102", "x"), &text.replace(" AB", "")] {
            assert_eq!(Members::parse(damaged), None, "{damaged}");
        }
    }

    #[test]
    fn peer_ports_never_run_into_api_ports() {
        assert_eq!(Node::new(100, "AB", 65_000).unwrap().api.port(), 65_199);
        assert!(Node::new(101, "AB", 7000).is_err());
    }
}
