//! `syndic testnet`: creates and controls a network of real nodes on this machine.
//!
//! Progress goes to standard error; the table of nodes and what to type next go to standard output.

use crate::commands::status::if_stopped;
use crate::context::GlobalArguments;
use crate::terminal::output;
use crate::testnet::directory::{DEFAULT_DIRECTORY, Members, Node, Testnet, default_codes};
use crate::testnet::first_payment::{self, FirstPayment};
use crate::testnet::membership::Change;
use crate::testnet::private::{self, PrivateLedger};
use crate::testnet::status::{self, Table};
use crate::testnet::{Programs, bank_database, failed, file_error, process};
use clap::{Args, Subcommand, ValueEnum};
use rustix::process::Signal;
use std::collections::BTreeSet;
use std::io::IsTerminal;
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use syndic_back_office::failure::Failure;
use syndic_back_office::failure::parse;
use syndic_client::api::test_network::start_line;
use syndic_rules::quoting;
use syndic_types::institution::InstitutionCode;

/// Fewer nodes tolerate no fault.
const NODES_MIN: usize = 4;
const NEW_NETWORK: &str = "Options for a new network";

/// Run a test network of real nodes on this machine
#[derive(Debug, Args)]
#[command(args_override_self = true, after_help = "Exit status: 0 success, 1 failure, 2 usage error.")]
pub(crate) struct TestnetCommand {
    #[command(subcommand)]
    action: Action,

    /// Directory of the network
    #[arg(long, global = true, value_name = "DIR", default_value = DEFAULT_DIRECTORY)]
    dir: PathBuf,
    /// With `up`: skip the demo payment
    #[arg(long, global = true)]
    no_payment: bool,
    /// With `up`: keep the banks' records in this PostgreSQL database, on every node that starts from now on
    #[arg(long, global = true, value_name = "CONNECTION", value_parser = clap::builder::NonEmptyStringValueParser::new())]
    bank_database: Option<String>,
    /// With `logs`: print this many lines and exit; +N prints from line N on
    #[arg(long, global = true, value_name = "COUNT", value_parser = line_count)]
    lines: Option<String>,
    /// With `reset`: do not ask for confirmation
    #[arg(long, global = true)]
    yes: bool,

    /// Number of institutions that run a node, at least 4 [default: 4]
    #[arg(long, global = true, value_name = "COUNT", help_heading = NEW_NETWORK)]
    nodes: Option<usize>,
    /// Institution codes, in node order [default: AB,CD,EF,GH,...]
    #[arg(long, global = true, value_name = "CODES", help_heading = NEW_NETWORK)]
    institutions: Vec<String>,
    /// Additional institutions that have accounts but no node
    #[arg(long, global = true, value_name = "CODES", help_heading = NEW_NETWORK)]
    accounts_only: Vec<String>,
    /// Banks that keep their customers on a private ledger of four more nodes, with a gateway
    #[arg(long, global = true, value_name = "CODES", help_heading = NEW_NETWORK)]
    private: Vec<String>,
    /// Node N listens for peers on PORT+N-1, and serves its API 100 ports above that
    #[arg(long, global = true, value_name = "PORT", env = "SYNDIC_TESTNET_BASE_PORT", default_value_t = 7000)]
    #[arg(value_parser = clap::value_parser!(u16).range(1024..=65_000), help_heading = NEW_NETWORK)]
    base_port: u16,
    /// Epoch length; 0 for a single epoch without elections
    #[arg(long, global = true, value_name = "SECONDS", env = "SYNDIC_TESTNET_EPOCH", default_value_t = 60)]
    #[arg(help_heading = NEW_NETWORK)]
    epoch: u32,
}

#[derive(Debug, Subcommand)]
enum Action {
    /// Create the network if it does not exist, start all nodes, and make a demo payment
    Up,
    /// Show the table of nodes
    Status,
    /// Stop all nodes cleanly; `up` starts them again
    Down,
    /// Start one node
    Start(NodeNumber),
    /// Report whether the other nodes keep a quorum, then stop one node cleanly (SIGTERM)
    Stop(NodeNumber),
    /// Kill one node (SIGKILL)
    Kill(NodeNumber),
    /// Admit a new institution by vote and wait until its node is elected, under payment load
    Add {
        /// Institution code [default: the next unused one of AB,CD,EF,GH,...]
        code: Option<InstitutionCode>,
    },
    /// Remove an institution by vote and stop its node when the epoch ends, under payment load
    Remove(NodeNumber),
    /// Rotate a running node's vote key and node key, under payment load
    Rotate(NodeNumber),
    /// Start, stop or kill a gateway of a private ledger
    Gateway {
        /// What to do
        verb: GatewayVerb,
        /// The bank that owns the private ledger
        bank: InstitutionCode,
        /// Gateway number; `up` starts only the first
        #[arg(id = "N", default_value_t = 1)]
        number: u16,
    },
    /// Show the end of a node's log and follow it
    Logs(NodeNumber),
    /// Stop all nodes and delete the network with its keys and its chain
    Reset,
}

#[derive(Debug, Clone, Copy, ValueEnum)]
enum GatewayVerb {
    Start,
    Stop,
    Kill,
}

#[derive(Debug, Args)]
struct NodeNumber {
    /// Node number, as shown by `syndic testnet status`
    #[arg(id = "N")]
    number: u16,
}

pub(crate) fn run(global: &GlobalArguments, command: &TestnetCommand) -> Result<(), Failure> {
    // All of it runs programs and waits for them.
    tokio::task::block_in_place(|| {
        let testnet = Testnet::at(&command.dir)?;
        match &command.action {
            Action::Up => up(global, command, &testnet),
            Action::Status => show_table(global, &testnet),
            Action::Logs(node) => logs(&testnet, &testnet.node(node.number)?, command.lines.as_deref()),
            Action::Reset => reset(global, &testnet, command.yes),
            action => change(global, action, &testnet),
        }
    })
}

/// The actions that change a network that exists.
fn change(global: &GlobalArguments, action: &Action, testnet: &Testnet) -> Result<(), Failure> {
    if !(testnet.exists() && matches!(action, Action::Down)) {
        testnet.members()?;
    }
    let _lock = testnet.lock()?;
    let mut text = String::new();
    match action {
        Action::Down => {
            private::stop_all(testnet)?;
            process::end(testnet, &testnet.nodes_to_stop()?, Signal::TERM)?;
            output::note(format_args!("all nodes of {} are stopped", testnet.shown.display()));
        }
        Action::Stop(NodeNumber { number }) => {
            let node = testnet.node(*number)?;
            text = quorum_without(testnet, &node).unwrap_or_default();
            process::end(testnet, &[node], Signal::TERM)?;
            output::note(format_args!("node {number} is stopped"));
        }
        Action::Kill(NodeNumber { number }) => {
            let node = testnet.node(*number)?;
            process::id(testnet, &node).ok_or_else(|| failed(format!("node {number} is not running")))?;
            process::end(testnet, &[node], Signal::KILL)?;
            output::note(format_args!("node {number} was killed"));
        }
        Action::Rotate(NodeNumber { number }) => {
            text = Change::begin(testnet, global.json)?.rotate(&testnet.node(*number)?)?
        }
        Action::Start(NodeNumber { number }) => {
            let node = testnet.node(*number)?;
            process::start(testnet, &Programs::find()?, &node)?;
            status::wait_ready(testnet, &[node])?;
            return show_table(global, testnet);
        }
        Action::Add { code } => {
            Change::begin(testnet, global.json)?.add(code.map(|code| code.to_string()))?;
            return show_table(global, testnet);
        }
        Action::Remove(NodeNumber { number }) => {
            Change::begin(testnet, global.json)?.remove(&testnet.node(*number)?)?;
            return show_table(global, testnet);
        }
        Action::Gateway { verb, bank, number } => control_gateway(testnet, *verb, *bank, *number)?,
        Action::Up | Action::Status | Action::Logs(_) | Action::Reset => {}
    }
    if global.json || !text.is_empty() {
        global.answer_done(&Table::of(testnet)?, || text);
    }
    Ok(())
}

fn control_gateway(testnet: &Testnet, verb: GatewayVerb, bank: InstitutionCode, number: u16) -> Result<(), Failure> {
    let ledgers = private::ledgers(testnet)?;
    let own = ledgers.iter().filter(|ledger| ledger.bank == bank.as_str() && ledger.network.exists());
    let gateway = own.flat_map(|ledger| &ledger.gateways).find(|gateway| gateway.number == number);
    let gateway = gateway.ok_or_else(|| {
        failed(format!("{bank} has no gateway {number} in {}", testnet.shown.display())).hint(testnet.command("status"))
    })?;
    let (result, state) = match verb {
        GatewayVerb::Start => (gateway.start(&Programs::find()?), "is started"),
        GatewayVerb::Stop => (gateway.end(Signal::TERM), "is stopped"),
        GatewayVerb::Kill if gateway.process.id().is_some() => (gateway.end(Signal::KILL), "was killed"),
        GatewayVerb::Kill => return Err(failed(format!("gateway {number} of {bank} is not running"))),
    };
    result.map(|()| output::note(format_args!("gateway {number} of {bank} {state}")))
}

fn show_table(global: &GlobalArguments, testnet: &Testnet) -> Result<(), Failure> {
    let table = Table::of(testnet)?;
    global.answer(&table, || table.to_string());
    Ok(())
}

/// What `syndic status --if-stopped` says, if the node answers.
fn quorum_without(testnet: &Testnet, node: &Node) -> Option<String> {
    process::id(testnet, node)?;
    status::query(node, async |client| Ok(if_stopped(client, &client.status().await?).await?.text()))
}

fn up(global: &GlobalArguments, command: &TestnetCommand, testnet: &Testnet) -> Result<(), Failure> {
    let programs = Programs::find()?;
    let _lock = testnet.lock()?;
    let is_new = !testnet.exists();
    let banks = read_codes("--private", &command.private)?;
    if is_new {
        let members = new_members(command)?;
        private::check_new(&programs, &members, &banks)?;
        members.nodes.iter().try_for_each(process::check_ports)?;
        testnet.create(&programs, &members, command.epoch)?;
    }
    let members = testnet.members()?;
    if let Some(wanted) = command.nodes.filter(|wanted| *wanted != members.nodes.len()) {
        let (shown, count) = (testnet.shown.display(), members.nodes.len());
        return Err(failed(format!("the network in {shown} has {count} nodes, not {wanted}"))
            .hint(format!("choose another --dir, or delete this network: {}", testnet.command("reset"))));
    }
    let ledgers = private::choose(testnet, &programs, &members, &banks)?;
    if let Some(connection) = &command.bank_database {
        bank_database::record(testnet, connection)?;
        if members.nodes.iter().any(|node| process::id(testnet, node).is_some()) {
            output::note("running nodes keep their present database until they are restarted");
        }
    }
    members.nodes.iter().try_for_each(|node| process::start(testnet, &programs, node))?;
    status::wait_ready(testnet, &members.nodes)?;
    private::start_all(testnet, &programs, &members, &ledgers, command.epoch)?;
    let payment = match ledgers.as_slice() {
        _ if command.no_payment => None,
        [] => Some(first_payment::make(testnet, &programs, &members)?),
        [_] => None,
        [payer, payee, ..] => Some(private::first_payment(testnet, &programs, [payer, payee])?),
    };
    let wait = if is_new { status::wait_connected } else { status::wait_in_sync };
    wait(testnet, &members.nodes)?;
    if is_new {
        output::note("the network is up: every node votes");
    }
    let table = Table::of(testnet)?;
    global.answer_done(&table, || {
        let paid = payment.as_ref().map(|payment| format!("payment: {}\n", payment.description)).unwrap_or_default();
        let next = match ledgers.first() {
            Some(ledger) => private_steps(testnet, &programs, ledger, payment.as_ref()),
            None => next_steps(testnet, &programs, members.first(), payment.as_ref()),
        };
        format!("{paid}{table}\n{next}")
    });
    Ok(())
}

/// Institution codes, separated by commas or spaces.
fn read_codes(option: &str, lists: &[String]) -> Result<Vec<String>, Failure> {
    let words = lists.iter().flat_map(|list| list.split([',', ' '])).filter(|word| !word.is_empty());
    words.map(|word| Ok(parse::<InstitutionCode>(option, word)?.to_string())).collect()
}

fn new_members(command: &TestnetCommand) -> Result<Members, Failure> {
    let mut codes = read_codes("--institutions", &command.institutions)?;
    let accounts_only = read_codes("--accounts-only", &command.accounts_only)?;
    let count = command.nodes.unwrap_or(if codes.is_empty() { NODES_MIN } else { codes.len() });
    if codes.is_empty() {
        codes = default_codes().filter(|code| !accounts_only.contains(code)).take(count).collect();
    }
    if count < NODES_MIN {
        return Err(Failure::usage(format!(
            "a network needs at least {NODES_MIN} nodes to tolerate a fault, not {count}"
        )));
    }
    if codes.len() != count {
        let error = format!("--nodes is {count}, but {} institution codes are available", codes.len());
        return Err(Failure::usage(error).hint("give one code per node with --institutions"));
    }
    let mut seen = BTreeSet::new();
    if let Some(code) = codes.iter().chain(&accounts_only).find(|code| !seen.insert(*code)) {
        return Err(Failure::usage(format!("institution {code} is given twice")));
    }
    let nodes = (1..).zip(&codes).map(|(number, code)| Node::new(number, code, command.base_port));
    Ok(Members { nodes: nodes.collect::<Result<_, _>>()?, accounts_only })
}

fn path_export(programs: &Programs) -> Option<String> {
    programs.missing_from_path().map(|directory| format!("export PATH={}:\"$PATH\"", quoting::path(directory)))
}

fn next_steps(testnet: &Testnet, programs: &Programs, first: &Node, payment: Option<&FirstPayment>) -> String {
    let (url, file) = (first.url(), |name: &str| quoting::path(&testnet.shown.join(name)));
    let mut lines = Vec::from_iter(path_export(programs));
    if std::env::var("SYNDIC_NODE").unwrap_or_else(|_| crate::context::DEFAULT_NODE.to_owned()) != url {
        lines.push(format!("export SYNDIC_NODE={url}"));
    }
    lines.push("syndic status".to_owned());
    if let Some(FirstPayment { alice, bob, .. }) = payment {
        lines.extend([
            format!("syndic balance {bob}"),
            format!("syndic transfer 5 DEM --from {alice} --to {bob} --key {}", file("keys/alice.key")),
            format!("syndic proof balance {bob} DEM > proof.json"),
            format!("syndic verify proof.json --genesis {}", file("genesis.json")),
        ]);
    }
    lines.extend(["kill 2", "start 2", "add", "down"].map(|command| testnet.command(command)));
    format!("What to type next:\n  {}\n\n{}", lines.join("\n  "), start_line(&url))
}

fn private_steps(
    testnet: &Testnet,
    programs: &Programs,
    ledger: &PrivateLedger,
    payment: Option<&FirstPayment>,
) -> String {
    let (url, key) = (ledger.url(), quoting::path(&testnet.shown.join("keys/alice.key")));
    let mut lines = Vec::from_iter(path_export(programs));
    lines.extend([format!("export SYNDIC_NODE={url}"), "syndic status".to_owned()]);
    if let Some(FirstPayment { alice, bob, .. }) = payment {
        lines.extend([
            format!("syndic payee add {bob} --from {alice} --name Bob"),
            format!("syndic transfer 5 DEM --from {alice} --to {bob} --key {key}"),
        ]);
    }
    lines.extend(["kill", "start"].map(|verb| testnet.command(&format!("gateway {verb} {}", ledger.bank))));
    lines.push(testnet.command("down"));
    format!(
        "What to type next:\n  {}\n\nThe private ledger of {} in a browser: {url}/",
        lines.join("\n  "),
        ledger.bank
    )
}

fn line_count(text: &str) -> Result<String, std::num::ParseIntError> {
    text.parse::<u64>().map(|_| text.to_owned())
}

fn logs(testnet: &Testnet, node: &Node, lines: Option<&str>) -> Result<(), Failure> {
    let mut tail = std::process::Command::new("tail");
    match lines {
        Some(lines) => tail.args(["-n", lines]),
        None => tail.args(["-n", "40", "-F"]),
    };
    Err(file_error(Path::new("tail"))(tail.arg(testnet.node_file(node, "node.log")).exec()))
}

fn reset(global: &GlobalArguments, testnet: &Testnet, is_confirmed: bool) -> Result<(), Failure> {
    let (shown, is_there) = (testnet.shown.display(), testnet.shown.exists());
    if !is_there {
        output::note(format_args!("there is no network in {shown}"));
    } else if !testnet.is_marked() {
        return Err(failed(format!("{shown} is not a test network; nothing was deleted")));
    } else {
        if !is_confirmed {
            confirm(testnet)?;
        }
        let _lock = testnet.lock()?;
        private::stop_all(testnet)?;
        process::end(testnet, &testnet.nodes_to_stop()?, Signal::TERM)?;
        testnet.delete()?;
        output::note(format_args!("deleted {shown}"));
    }
    if global.json {
        global.answer_done(&serde_json::json!({ "deleted": is_there }), String::new);
    }
    Ok(())
}

fn confirm(testnet: &Testnet) -> Result<(), Failure> {
    let (shown, input) = (testnet.shown.display(), std::io::stdin());
    if !input.is_terminal() {
        return Err(failed(format!("reset deletes {shown} with all keys and the chain")).hint("confirm with --yes"));
    }
    output::note(format_args!("Stop all nodes and delete {shown} with all keys and the chain? [y/N]"));
    let mut answer = String::new();
    let is_yes = input.read_line(&mut answer).is_ok() && answer.starts_with(['y', 'Y']);
    if is_yes { Ok(()) } else { Err(failed("nothing was deleted")) }
}
