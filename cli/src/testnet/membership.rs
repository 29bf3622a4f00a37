//! Changes of a running test network, each decided by a vote while payments go on: an institution joins, leaves, or
//! rotates its keys.

use super::directory::{Members, Node, Testnet, default_codes};
use super::programs::{Programs, run};
use super::traffic::Traffic;
use super::{failed, process, status};
use crate::terminal::output;
use rustix::process::Signal;
use std::ffi::OsStr;
use std::process::Command;
use std::time::Duration;
use syndic_back_office::failure::Failure;
use syndic_client::api::governance::ProposalStatus;
use syndic_client::api::status::VotingState;
use syndic_client::client::{Client, ClientError};
use syndic_types::signature::PublicKey;

/// A running network that is about to change. Its directory is locked.
#[derive(Debug)]
pub(crate) struct Change<'a> {
    testnet: &'a Testnet,
    programs: Programs,
    members: Members,
    epoch: Duration,
    is_json: bool,
}

impl<'a> Change<'a> {
    pub(crate) fn begin(testnet: &'a Testnet, is_json: bool) -> Result<Self, Failure> {
        let mut change =
            Self { testnet, programs: Programs::find()?, members: testnet.members()?, epoch: Duration::ZERO, is_json };
        let parameters = change.query(async |client| client.parameters().await)?;
        change.epoch = Duration::from_millis(parameters.epoch_length.0);
        if change.epoch.is_zero() {
            let error =
                "this network has a single epoch, but validators and keys can only change at the end of an epoch";
            return Err(failed(error).hint("create another network with --epoch SECONDS"));
        }
        Ok(change)
    }

    /// A new institution makes its node, is admitted by vote, and is elected.
    pub(crate) fn add(&self, code: Option<String>) -> Result<(), Failure> {
        let (testnet, node) = (self.testnet, self.newcomer(code)?);
        let (number, code) = (node.number, &node.code);
        // With their present node keys: a rotation may have replaced those of the genesis.
        let institutions = self.query(async |client| client.institutions().await)?.institutions;
        let peer = |peer: &Node| {
            let key = institutions.iter().find(|institution| institution.code == peer.code)?.node_key.as_ref()?;
            Some(format!("{}={key}@{}", peer.code, peer.listen))
        };
        let peers: Vec<String> = self.members.nodes.iter().filter_map(peer).collect();
        testnet.bootstrap(&self.programs).newcomer(&testnet.plan(&node), &peers)?;
        output::note(format_args!("created the node of {code}; the members are voting on its admission"));
        let (traffic, application) = (self.traffic(None), testnet.node_file(&node, "institution.json"));
        let reason = format!("{code} joins the test network");
        traffic.during(|| self.decide("--admit", application.as_os_str(), &reason, None))?;
        let mut members = self.members.clone();
        members.nodes.push(node.clone());
        testnet.save(&members)?;
        process::start(testnet, &self.programs, &node)?;
        traffic.during(|| status::wait_ready(testnet, std::slice::from_ref(&node)))?;
        let seconds = self.epoch.as_secs();
        output::note(format_args!(
            "node {number} is in sync and can be elected in two epochs (an epoch lasts {seconds} s)"
        ));
        let is_voting = || status::of(&node).is_some_and(|status| status.voting.state == VotingState::Voting);
        if !traffic.until(self.timeout(3), is_voting)? {
            return Err(process::failure_with_log(testnet, &node, "was not elected").hint(self.hint("candidates")));
        }
        output::note(format_args!("node {number} is a validator"));
        Ok(())
    }

    /// The members vote an institution out. Its node is stopped once it is no longer a validator.
    pub(crate) fn remove(&self, node: &Node) -> Result<(), Failure> {
        if node == self.members.first() {
            return Err(
                failed("node 1 cannot be removed: the testnet commands depend on it").hint("remove another node")
            );
        }
        let (code, traffic) = (&node.code, self.traffic(Some(node.number)));
        let reason = format!("{code} leaves the test network");
        traffic.during(|| self.decide("--remove", code.as_ref(), &reason, Some(node)))?;
        output::note(format_args!(
            "{code} is out of the consortium: its new transactions are refused, but it remains a validator until the \
             epoch ends"
        ));
        let is_out = || {
            let list = self.query(async |client| client.validators().await);
            list.is_ok_and(|list| list.validators.iter().all(|validator| validator.institution != *code))
        };
        if !traffic.until(self.timeout(1), is_out)? {
            return Err(failed(format!("{code} is still a validator")).hint(self.hint("validators")));
        }
        traffic.during(|| process::end(self.testnet, std::slice::from_ref(node), Signal::TERM))?;
        let mut members = self.members.clone();
        members.nodes.retain(|member| member != node);
        self.testnet.save(&members)?;
        let kept = self.testnet.shown.join(format!("node-{}", node.number));
        output::note(format_args!("the node is stopped; its keys and data remain in {}", kept.display()));
        Ok(())
    }

    /// A running node gets a new vote key and a new node key. Returns the table of validators afterwards.
    pub(crate) fn rotate(&self, node: &Node) -> Result<String, Failure> {
        let (testnet, number, code, traffic) = (self.testnet, node.number, &node.code, self.traffic(None));
        if process::id(testnet, node).is_none() {
            return Err(
                failed(format!("node {number} is not running")).hint(testnet.command(&format!("start {number}")))
            );
        }
        let (configuration, next_key) =
            (testnet.node_file(node, "node.toml"), testnet.node_file(node, "data/next-vote-key"));
        // An interrupted rotation continues with the key that it made.
        if !next_key.exists() {
            run(self.programs.node().args(["new-vote-key", "--while-running", "--config"]).arg(&configuration))?;
        }
        let mut register = self.signed_by(node, &["institution", "stand", code]);
        register.arg("--file").arg(testnet.node_file(node, "institution.json"));
        traffic.during(|| Ok(run(&mut register).map(|text| self.show(&text))?))?;
        let made = run(self.programs.node().args(["new-node-key", "--config"]).arg(&configuration))?;
        let key = made.split([' ', ',']).find_map(|word| word.parse::<PublicKey>().ok());
        let key = key.ok_or_else(|| failed(format!("`syndic-node new-node-key` printed no key: {made}")))?;
        let (change, reason) = (format!("{code}={key}"), format!("{code} replaces its keys"));
        traffic.during(|| self.decide("--node-key", change.as_ref(), &reason, None))?;
        let seconds = self.epoch.as_secs();
        output::note(format_args!(
            "the new keys of node {number} take effect after one or two elections (an epoch lasts {seconds} s)"
        ));
        let switched = format!("another key from now on node_key={key}");
        if !traffic.until(self.timeout(4), || !next_key.exists() && process::log(testnet, node).contains(&switched))? {
            return Err(process::failure_with_log(testnet, node, "still uses an old key").hint(self.hint("candidates")));
        }
        output::note(format_args!("node {number} votes with its new vote key, and its peers know its new node key"));
        Ok(run(&mut self.syndic(&["validators"]))?)
    }

    /// The next unused node number and its ports, for `code` or the next unused default code.
    fn newcomer(&self, code: Option<String>) -> Result<Node, Failure> {
        let is_used = |code: &str| self.testnet.key(code).exists();
        let code = code.or_else(|| default_codes().find(|code| !is_used(code)));
        let code = code.ok_or_else(|| failed("all default codes are in use").hint(self.testnet.command("add CODE")))?;
        if is_used(&code) {
            let error = format!("{code} is or was a member of the network in {}", self.testnet.shown.display());
            return Err(failed(error).hint("choose another code"));
        }
        let number = (1..u16::MAX).find(|number| !self.testnet.node_directory(*number).exists()).unwrap_or(u16::MAX);
        let node = Node::new(number, &code, self.members.first().listen.port())?;
        process::check_ports(&node)?;
        Ok(node)
    }

    /// The first member proposes a change, and the others but `leaving` approve until it is enacted.
    fn decide(&self, option: &str, value: &OsStr, reason: &str, leaving: Option<&Node>) -> Result<(), Failure> {
        let first = self.members.first();
        let mut propose =
            self.signed_by(first, &["proposal", "new", "--json", "--by", &first.code, "--reason", reason]);
        let answer: serde_json::Value = serde_json::from_str(&run(propose.arg(option).arg(value))?).map_err(failed)?;
        let transaction = answer.get("transaction").and_then(serde_json::Value::as_str).unwrap_or_default();
        let proposal = self.query(async |client| client.proposal_of(transaction).await)?;
        let number = proposal.ok_or_else(|| failed(format!("the proposal was not found: {answer}")))?.number;
        let name = number.to_string();
        self.show(&run(&mut self.syndic(&["proposal", "show", &name]))?);
        let mut voters = self.members.nodes.iter().skip(1).filter(|node| Some(*node) != leaving);
        while self.query(async |client| client.proposal(number.0).await)?.status != ProposalStatus::Enacted {
            let Some(voter) = voters.next() else {
                let error = format!("proposal {number} was not approved by enough stake");
                return Err(failed(error).hint(self.hint(&format!("proposal show {number}"))));
            };
            self.show(
                &run(&mut self.signed_by(voter, &["proposal", "vote", &name, "--approve", "--by", &voter.code]))?,
            );
        }
        Ok(())
    }

    /// Passes on what a command printed. With `--json` it goes to standard error, since standard output is one object.
    fn show(&self, text: &str) {
        if self.is_json {
            output::note(text);
        } else {
            // The change goes on whether or not anybody reads.
            let _ = output::print(&format!("{text}\n"));
        }
    }

    /// Time for some epochs to end, and a minute to spare.
    fn timeout(&self, epochs: u32) -> Duration {
        self.epoch * epochs + Duration::from_secs(60)
    }

    fn traffic(&self, without: Option<u16>) -> Traffic<'_> {
        Traffic { testnet: self.testnet, programs: &self.programs, members: &self.members, without }
    }

    fn query<T>(&self, ask: impl AsyncFnOnce(&Client) -> Result<T, ClientError>) -> Result<T, Failure> {
        let first = self.members.first();
        let silent = || failed(format!("node {} does not respond at {}", first.number, first.url()));
        status::query(first, ask).ok_or_else(|| silent().hint(self.testnet.command("up")))
    }

    fn syndic(&self, arguments: &[&str]) -> Command {
        let mut command = self.programs.syndic();
        command.args(["--node", &self.members.first().url()]).args(arguments);
        command
    }

    fn signed_by(&self, operator: &Node, arguments: &[&str]) -> Command {
        let mut command = self.syndic(arguments);
        command.arg("--key").arg(self.testnet.key(&operator.code));
        command
    }

    fn hint(&self, command: &str) -> String {
        format!("syndic {command} --node {}", self.members.first().url())
    }
}
