//! Replicas and standbys in a network of real nodes.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "what this can't do ends the test that asked for it")]

use crate::network::ports;
use crate::network::processes::{Network, Node, Said, programs, text};
use serde_json::Value;
use std::process::Command;
use syndic_cli::testnet::NodePlan;

/// A replica among a network's nodes.
#[derive(Debug, Clone)]
pub struct Replica {
    /// Its place among the nodes.
    pub place: usize,
    /// Its public key.
    pub key: String,
    /// It as an entry of another replica's `upstream`.
    pub as_upstream: String,
}

impl Network {
    /// A founder's node as an entry of a replica's `upstream`.
    ///
    /// # Panics
    /// The genesis has no node key for it.
    pub fn as_upstream(&self, place: usize) -> String {
        let genesis: Value = serde_json::from_slice(&std::fs::read(self.path("genesis.json")).unwrap()).unwrap();
        let node = &self.nodes[place];
        let founder = genesis["institutions"].as_array().unwrap().iter().find(|each| text(each, "code") == node.code);
        let key = text(founder.unwrap(), "node_key");
        format!("{key}@127.0.0.1:{}", node.listen)
    }

    /// Creates, registers and starts a standby for a node, as the last of the nodes. Call it before adding replicas.
    ///
    /// # Panics
    /// A command refuses.
    pub fn add_standby(&mut self, first: usize) {
        let (code, mut standby) = (self.nodes[first].code.clone(), self.init_standby(first));
        let (file, key) = (self.argument(&format!("{code}-2/standby.json")), self.argument(&format!("{code}.key")));
        self.syndic_at_head(&["institution", "standby", "set", &code, "--file", &file, "--key", &key]).done();
        standby.configure("begin = \"genesis\"");
        standby.start();
        self.nodes.push(standby);
    }

    /// Creates the keys and the configuration of a standby for a node.
    pub(crate) fn init_standby(&self, first: usize) -> Node {
        let code = self.nodes[first].code.clone();
        let standby = self.second_machine(&code);
        let address = |port: u16| format!("127.0.0.1:{port}");
        let peers: Vec<_> = self.nodes.iter().map(|node| format!("{}={}", node.code, address(node.listen))).collect();
        let mut init = Command::new(programs().join("syndic-node"));
        init.args([
            "init",
            "--standby",
            "--institution",
            &code,
            "--reveal-links",
            "65536",
            "--peers",
            &peers.join(","),
        ]);
        init.args(["--listen", &address(standby.listen), "--api", &address(standby.api)]);
        init.arg("--join").arg(self.path("genesis.json")).arg("--dir").arg(&standby.directory);
        Said::of(init.arg("--node-key").arg(self.nodes[first].directory.join("node.key"))).done();
        standby
    }

    /// Creates a replica of the first node's institution. It is not started, and no upstream lists it yet.
    ///
    /// # Panics
    /// `syndic-node init` refuses.
    pub fn add_replica(&mut self, upstreams: &[String]) -> Replica {
        self.add_replica_of(0, upstreams)
    }

    /// The same for the institution of any node.
    pub(crate) fn add_replica_of(&mut self, node: usize, upstreams: &[String]) -> Replica {
        let (place, listen, api) = (self.nodes.len(), ports::lease(), ports::lease());
        let (code, directory) = (format!("replica-{place}"), self.path(&format!("replica-{place}")));
        let mut init = Command::new(programs().join("syndic-node"));
        init.args(["init", "--replica", "--institution", &self.nodes[node].code, "--upstream", &upstreams.join(",")]);
        init.args(["--listen", &format!("127.0.0.1:{listen}"), "--api", &format!("127.0.0.1:{api}")]);
        let said = Said::of(init.arg("--join").arg(self.path("genesis.json")).arg("--dir").arg(&directory)).done();
        let printed = said.out + &said.err;
        let key = printed.split("replicas = \"").nth(1).and_then(|rest| rest.split('"').next()).unwrap().to_owned();
        self.nodes.push(NodePlan { name: code.clone(), code, directory, listen, api }.into());
        Replica { place, as_upstream: format!("{key}@127.0.0.1:{listen}"), key }
    }
}

impl Node {
    /// Sets its `replicas`, and reloads it if it runs.
    pub fn serve_replicas(&self, replicas: &[&Replica]) {
        let keys: Vec<&str> = replicas.iter().map(|replica| replica.key.as_str()).collect();
        self.configure(&format!("replicas = \"{}\"", keys.join(",")));
        if self.is_started() {
            self.reload();
        }
    }

    /// Whether a load balancer would send it requests.
    pub fn passes_readiness_probe(&self) -> bool {
        self.get("/health/ready").is_ok_and(|(status, _)| status == 200)
    }
}
