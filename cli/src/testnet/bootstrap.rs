//! Makes the keys, the node directories and the genesis of a network on loopback. Starts nothing.

use super::programs::{ProgramError, Programs, run};
use std::fmt::Write;
use std::path::{Path, PathBuf};

/// A node to be made.
#[derive(Debug, Clone)]
pub struct NodePlan {
    /// The code of its institution.
    pub code: String,
    /// The name of its institution.
    pub name: String,
    /// The directory for its configuration, keys and data.
    pub directory: PathBuf,
    /// Its port for other nodes.
    pub listen: u16,
    /// The port of its HTTP API.
    pub api: u16,
}

impl NodePlan {
    /// The node as an entry of another node's `peers`.
    pub fn as_peer(&self) -> String {
        format!("{}=127.0.0.1:{}", self.code, self.listen)
    }
}

/// Where and how a network is made.
#[derive(Debug)]
pub struct Bootstrap<'a> {
    /// The programs that make it.
    pub programs: &'a Programs,
    /// The directory for `genesis.toml` and `genesis.json`.
    pub directory: &'a Path,
    /// The directory for the operator keys: `CODE.key` and `CODE.public`.
    pub keys: &'a Path,
    /// The length of each validator's reveal chain, if not the node's default. A short one is made faster.
    pub reveal_links: Option<u32>,
}

impl Bootstrap<'_> {
    /// Makes a network of `nodes`, and of the institutions `accounts_only` that have no node. `settings` is the start of
    /// `genesis.toml`: the name and the parameters.
    ///
    /// # Errors
    /// A program refuses its arguments, or a file cannot be written.
    pub fn network(&self, settings: &str, nodes: &[NodePlan], accounts_only: &[String]) -> Result<(), ProgramError> {
        for node in nodes {
            let peers: Vec<String> =
                nodes.iter().filter(|peer| peer.code != node.code).map(NodePlan::as_peer).collect();
            self.node(node, &peers, None)?;
        }
        let mut text = format!("{settings}\n");
        for code in accounts_only {
            let key = self.key(code)?;
            let entry = format_args!("code = \"{code}\"\nname = \"Bank {code}\"\noperator_keys = [\"{key}\"]");
            let _ = writeln!(text, "\n[[institutions]]\n{entry}");
        }
        let (source, genesis) = (self.directory.join("genesis.toml"), self.directory.join("genesis.json"));
        std::fs::write(&source, text).map_err(ProgramError::at(&source))?;
        let mut command = self.programs.syndic();
        command.args(["genesis", "new"]).arg(&source).arg("--out").arg(&genesis);
        for node in nodes {
            command.arg("--founder").arg(node.directory.join("institution.json"));
        }
        run(&mut command)?;
        for node in nodes {
            let copy = node.directory.join("genesis.json");
            std::fs::copy(&genesis, &copy).map_err(ProgramError::at(&copy))?;
        }
        Ok(())
    }

    /// Makes the node of an institution that wants to join the network.
    ///
    /// # Errors
    /// A program refuses its arguments, or a file cannot be written.
    pub fn newcomer(&self, node: &NodePlan, peers: &[String]) -> Result<(), ProgramError> {
        self.node(node, peers, Some(&self.directory.join("genesis.json")))
    }

    /// Makes the key files `NAME.key` and `NAME.public`, and returns the public key.
    pub(super) fn key(&self, name: &str) -> Result<String, ProgramError> {
        let public = self.programs.new_key(&self.keys.join(format!("{name}.key")))?;
        let path = self.keys.join(format!("{name}.public"));
        std::fs::write(&path, format!("{public}\n")).map_err(ProgramError::at(&path))?;
        Ok(public)
    }

    fn node(&self, node: &NodePlan, peers: &[String], genesis: Option<&Path>) -> Result<(), ProgramError> {
        let operator = self.key(&node.code)?;
        let mut command = self.programs.node();
        command.args(["init", "--institution", &node.code, "--name", &node.name, "--operator-key", &operator]);
        command.arg("--dir").arg(&node.directory).args(["--peers", &peers.join(",")]);
        command.args(["--listen", &format!("127.0.0.1:{}", node.listen)]);
        command.args(["--api", &format!("127.0.0.1:{}", node.api)]);
        if let Some(links) = self.reveal_links {
            command.args(["--reveal-links", &links.to_string()]);
        }
        if let Some(genesis) = genesis {
            command.arg("--join").arg(genesis);
        }
        run(&mut command).map(drop)
    }
}
