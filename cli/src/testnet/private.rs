//! The private ledgers of a test network.
//!
//! - the file `private` lists their banks, and each one is an ordinary test network in `private-CODE/`;
//! - every member with a node can take part: it has a settlement account, a place in the clearing and a sealing key;
//! - configuration files are written once, so that edits last.

mod profiles;

use super::directory::{API_PORT_OFFSET, Members, Node, Testnet};
use super::first_payment::{FirstPayment, Steps, account, public_key};
use super::gateway::{self, Gateway};
use super::programs::{Programs, run};
use super::{bank_database, failed, file_error, process, status};
use crate::terminal::output;
use rustix::process::Signal;
use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::fs::File;
use std::io::Write as _;
use std::os::unix::fs::OpenOptionsExt;
use std::path::Path;
use syndic_back_office::failure::Failure;
use syndic_client::interbank::private_ledger::{position_account, suspense_account};
use syndic_client::test_network::first_payment::{PAYEE, PAYER};
use syndic_types::families::mandate::guarantee_account;

const DIRECTORY_PREFIX: &str = "private-";
/// The first private ledger's ports begin this far above those of the shared network.
const FIRST_PORT_OFFSET: u16 = 20;
const PORTS_PER_LEDGER: u16 = 10;
/// So many fit below the shared network's API ports.
const LEDGERS_MAX: usize = 8;
const NODES_PER_LEDGER: usize = 4;
const SETTLEMENT_NUMBER: u64 = 9000;
/// What each settlement account and each position account gets, in DEM.
const SETTLEMENT_FUNDS: &str = "100000000";
const POSITION_FUNDS: &str = "10000000000";
/// The amount that a bank reserves for the refunds of creditors at other banks, in DEM.
const GUARANTEE_FUNDS: &str = "100000";

/// A bank's private ledger, which may not exist yet.
#[derive(Debug)]
pub(crate) struct PrivateLedger {
    pub(crate) bank: String,
    pub(crate) network: Testnet,
    pub(crate) gateways: [Gateway; 2],
    base_port: u16,
}

/// The private ledgers of a network, in the order of `--private`.
pub(crate) fn ledgers(testnet: &Testnet) -> Result<Vec<PrivateLedger>, Failure> {
    let path = testnet.path("private");
    if !path.is_file() {
        return Ok(Vec::new());
    }
    let text = std::fs::read_to_string(&path).map_err(file_error(&path))?;
    let ledger = |line: &str| {
        let fields = line.split_once(' ').and_then(|(bank, port)| Some((bank, port.parse::<u16>().ok()?)));
        let damaged = || failed(format!("{} is damaged", path.display())).hint("each line must be: CODE FIRST-PORT");
        let (bank, port) = fields.ok_or_else(damaged)?;
        PrivateLedger::at(testnet, bank, port)
    };
    text.lines().map(ledger).collect()
}

/// Checks that some members can have private ledgers.
pub(crate) fn check_new(programs: &Programs, members: &Members, banks: &[String]) -> Result<(), Failure> {
    if banks.is_empty() {
        return Ok(());
    }
    check_banks(members, banks).map_err(|reason| Failure::usage(format!("--private: {reason}")))?;
    gateway::program(programs).map(drop)
}

fn check_banks(members: &Members, banks: &[String]) -> Result<(), String> {
    let mut seen = BTreeSet::new();
    if let Some(bank) = banks.iter().find(|bank| !members.nodes.iter().any(|node| node.code == **bank)) {
        Err(format!("{bank} is not an institution with a node"))
    } else if let Some(bank) = banks.iter().find(|bank| !seen.insert(*bank)) {
        Err(format!("{bank} is given twice"))
    } else if banks.len() > LEDGERS_MAX || members.nodes.iter().any(|node| node.number > FIRST_PORT_OFFSET) {
        Err(format!(
            "a test network has at most {LEDGERS_MAX} private ledgers, and then at most {FIRST_PORT_OFFSET} nodes"
        ))
    } else {
        Ok(())
    }
}

/// The private ledgers that `up` starts: the recorded ones, or else those of `banks`, which are then recorded.
pub(crate) fn choose(
    testnet: &Testnet,
    programs: &Programs,
    members: &Members,
    banks: &[String],
) -> Result<Vec<PrivateLedger>, Failure> {
    let recorded = ledgers(testnet)?;
    let codes: Vec<String> = recorded.iter().map(|ledger| ledger.bank.clone()).collect();
    if banks.is_empty() || codes == banks {
        return Ok(recorded);
    }
    if !codes.is_empty() {
        let error = format!("the network in {} has private ledgers for {}", testnet.shown.display(), codes.join(","));
        return Err(
            failed(error).hint(format!("choose another --dir, or delete this network: {}", testnet.command("reset")))
        );
    }
    check_new(programs, members, banks)?;
    let first = members.first();
    let (base_port, mut text) = (first.listen.port().saturating_sub(first.number.saturating_sub(1)), String::new());
    for (index, bank) in (0u16..).zip(banks) {
        let _ = writeln!(text, "{bank} {}", base_port.saturating_add(FIRST_PORT_OFFSET + index * PORTS_PER_LEDGER));
    }
    profiles::listen_on_shared(testnet, members, base_port.saturating_add(FIRST_PORT_OFFSET))?;
    let (new, path) = (testnet.path("private.new"), testnet.path("private"));
    std::fs::write(&new, text).and_then(|()| std::fs::rename(&new, &path)).map_err(file_error(&path))?;
    ledgers(testnet)
}

/// Creates what is missing, and starts the private ledgers and their first gateways. The shared network is ready.
pub(crate) fn start_all(
    testnet: &Testnet,
    programs: &Programs,
    members: &Members,
    ledgers: &[PrivateLedger],
    epoch_seconds: u32,
) -> Result<(), Failure> {
    if ledgers.is_empty() {
        return Ok(());
    }
    for ledger in ledgers {
        let _lock = ledger.network.lock()?;
        if !ledger.network.exists() {
            ledger.create(programs, members, epoch_seconds)?;
        }
        if let Some(connection) = bank_database::recorded(testnet)? {
            bank_database::record(&ledger.network, &connection)?;
        }
        ledger.network.members()?.nodes.iter().try_for_each(|node| process::start(&ledger.network, programs, node))?;
    }
    prepare_shared(testnet, programs, members)?;
    for ledger in ledgers {
        let own = ledger.network.members()?;
        status::wait_ready(&ledger.network, &own.nodes)?;
        ledger.prepare(programs, &own)?;
    }
    profiles::publish(testnet, programs, members, ledgers)?;
    ledgers.iter().try_for_each(|ledger| ledger.first_gateway().start(programs))?;
    ledgers.iter().try_for_each(|ledger| ledger.first_gateway().wait_ready())
}

/// Stops every gateway and node that has a directory, even if the file `private` is damaged.
pub(crate) fn stop_all(testnet: &Testnet) -> Result<(), Failure> {
    let entries = std::fs::read_dir(testnet.path("")).map_err(file_error(&testnet.shown))?;
    for entry in entries.flatten() {
        let name = entry.file_name();
        let Some(bank) = name.to_str().and_then(|name| name.strip_prefix(DIRECTORY_PREFIX)) else { continue };
        let PrivateLedger { network, gateways, .. } = PrivateLedger::at(testnet, bank, 0)?;
        gateways.iter().try_for_each(|gateway| gateway.end(Signal::TERM))?;
        process::end(&network, &network.nodes_to_stop()?, Signal::TERM)?;
    }
    Ok(())
}

/// Alice at one bank pays Bob at another.
pub(crate) fn first_payment(
    testnet: &Testnet,
    programs: &Programs,
    [payer, payee]: [&PrivateLedger; 2],
) -> Result<FirstPayment, Failure> {
    // A network that began without private ledgers has the usual ids on the shared ledger.
    let are_taken = testnet.path("payment").join(PAYER.0).exists() && profiles::url_of(&payer.network).is_some();
    let offset = if are_taken { 10_000 } else { 0 };
    let (alice, bob) = (account(&payer.bank, PAYER.2 + offset)?, account(&payee.bank, PAYEE.2 + offset)?);
    for ((name, label, _), account, ledger) in [(PAYER, alice, payer), (PAYEE, bob, payee)] {
        let (network, holder) = (&ledger.network, public_key(testnet, programs, name)?);
        let steps = Steps::of(network, programs, &network.members()?)?;
        steps.open(name, &network.key(&ledger.bank), [&account.to_string(), &holder, label])?;
        let path = network.path("customers.csv");
        if !std::fs::read_to_string(&path).map_err(file_error(&path))?.contains(&format!("\n{account},")) {
            append(&path, &format!("{account},{label},,,,,\n"))?;
        }
    }
    let steps = Steps::of(&payer.network, programs, &payer.network.members()?)?;
    steps.pay([&payer.network.key(&payer.bank), &testnet.key(PAYER.0)], alice, bob)
}

/// Gives every member with a node what a gateway needs on the shared ledger.
fn prepare_shared(testnet: &Testnet, programs: &Programs, members: &Members) -> Result<(), Failure> {
    let (steps, issuer) = (Steps::of(testnet, programs, members)?, &members.first().code);
    let issuer_key = testnet.key(issuer);
    steps.create_currency(issuer, &issuer_key)?;
    steps.once("clearing", &[&issuer_key], &["settlement", "open", "DEM", "--every", "1d"])?;
    let sealing_key = |name: &str| -> Result<String, Failure> {
        public_key(testnet, programs, name)?;
        Ok(run(programs.syndic().args(["sealing-key", "show"]).arg(testnet.key(name)))?)
    };
    let auditor = sealing_key("auditor")?;
    for Node { code, .. } in &members.nodes {
        let (name, own) = (format!("{code}-settlement"), account(code, SETTLEMENT_NUMBER)?.to_string());
        let (operator, holder) = (testnet.key(code), public_key(testnet, programs, &name)?);
        steps.open(&name, &operator, [&own, &holder, "Settlement"])?;
        steps.once(
            &format!("{code}-funds"),
            &[&issuer_key],
            &["asset", "mint", "DEM", SETTLEMENT_FUNDS, "--to", &own],
        )?;
        let join = ["settlement", "join", "DEM", "--account", &own];
        steps.once(&format!("{code}-clearing"), &[&operator, &testnet.key(&name)], &join)?;
        let name = format!("{code}-sealing");
        let public = sealing_key(&name)?;
        steps.once(
            &name,
            &[&operator],
            &["sealing-key", "publish", &public, "--institution", code, "--auditor", &auditor],
        )?;
    }
    Ok(())
}

/// The codes of a private ledger's nodes: the bank's own, and others that begin with it and are no member's.
fn node_codes(bank: &str, members: &Members) -> Vec<String> {
    let stem: String = bank.chars().take(7).collect();
    let others = ('A'..='Z').map(|letter| format!("{stem}{letter}"));
    let free = others.filter(|code| members.nodes.iter().all(|node| node.code != *code));
    std::iter::once(bank.to_owned()).chain(free).take(NODES_PER_LEDGER).collect()
}

fn append(path: &Path, text: &str) -> Result<(), Failure> {
    let file = File::options().create(true).append(true).mode(0o600).open(path);
    file.and_then(|mut file| file.write_all(text.as_bytes())).map_err(file_error(path))
}

/// A TOML array of texts that need no escapes.
fn array(items: impl IntoIterator<Item = String>) -> String {
    format!("[{}]", items.into_iter().map(|item| format!("\"{item}\"")).collect::<Vec<_>>().join(", "))
}

impl PrivateLedger {
    fn at(testnet: &Testnet, bank: &str, base_port: u16) -> Result<Self, Failure> {
        let network = Testnet::at(&testnet.shown.join(format!("{DIRECTORY_PREFIX}{bank}")))?;
        let gateways = gateway::NUMBERS.map(|number| Gateway::new(testnet, &network, bank, number, base_port));
        Ok(Self { bank: bank.to_owned(), network, gateways, base_port })
    }

    /// The API of its first node.
    pub(crate) fn url(&self) -> String {
        format!("http://127.0.0.1:{}", self.base_port.saturating_add(API_PORT_OFFSET))
    }

    const fn first_gateway(&self) -> &Gateway {
        &self.gateways[0]
    }

    /// Makes the keys, the genesis, and the configurations of the nodes and gateways.
    fn create(&self, programs: &Programs, shared: &Members, epoch_seconds: u32) -> Result<(), Failure> {
        let (bank, network) = (&self.bank, &self.network);
        let codes = node_codes(bank, shared);
        let nodes = (1..).zip(&codes).map(|(number, code)| Node::new(number, code, self.base_port));
        let other_banks = shared.nodes.iter().map(|node| node.code.clone()).filter(|code| code != bank);
        let members = Members { nodes: nodes.collect::<Result<_, _>>()?, accounts_only: other_banks.collect() };
        members.nodes.iter().try_for_each(process::check_ports)?;
        output::note(format_args!("creating the private ledger of {bank} in {}", network.shown.display()));
        network.prepare()?;
        let (bootstrap, epoch_length) = (network.bootstrap(programs), u64::from(epoch_seconds) * 1000);
        let key = bootstrap.key("gateway")?;
        let mut settings =
            format!("name = \"Private ledger of {bank}\"\n[parameters]\nepoch_length = {epoch_length}\n");
        for code in &members.accounts_only {
            let _ = write!(
                settings,
                "\n[[institutions]]\ncode = \"{code}\"\nname = \"Bank {code}\"\noperator_keys = [\"{key}\"]\n"
            );
        }
        bootstrap.network(&settings, &members.nodes.iter().map(|node| network.plan(node)).collect::<Vec<_>>(), &[])?;

        let mut token = [0; 32];
        getrandom::fill(&mut token).map_err(failed)?;
        append(&network.path("keys/gateway.token"), &format!("{}\n", hex::encode(token)))?;
        append(&network.path("customers.csv"), "account,name,street,building,post_code,town,country\n")?;
        let urls: Vec<String> = self.gateways.iter().map(|gateway| format!("http://{}", gateway.listen)).collect();
        let forwarding = format!("\ngateways = \"{}\"\ngateway_token = \"../keys/gateway.token\"\n", urls.join(","));
        members.nodes.iter().try_for_each(|node| append(&network.node_file(node, "node.toml"), &forwarding))?;
        for gateway in &self.gateways {
            gateway.write_configuration(&self.configuration(gateway, &members, shared)?)?;
        }
        profiles::listen_on_private(self, &members)?;
        network.save(&members)
    }

    fn configuration(&self, gateway: &Gateway, own: &Members, shared: &Members) -> Result<String, Failure> {
        let (bank, Gateway { listen, metrics, .. }) = (&self.bank, gateway);
        let other_banks = array(own.accounts_only.iter().cloned());
        let private_nodes = array(own.nodes.iter().map(Node::url));
        // A bank trusts only its own node of the shared ledger.
        let shared_nodes = array(shared.nodes.iter().filter(|node| node.code == *bank).map(Node::url));
        let settlement = account(bank, SETTLEMENT_NUMBER)?;
        Ok(format!(
            r#"bank = "{bank}"
other_banks = {other_banks}
currencies = {{ DEM = 2 }}
metrics = "{metrics}"

[shared]
nodes = {shared_nodes}
settlement_account = "{settlement}"
key_file = "../../keys/{bank}-settlement.key"
sealing_key_files = ["../../keys/{bank}-sealing.key"]

[api]
listen = "{listen}"
token_file = "../keys/gateway.token"

[private]
nodes = {private_nodes}
key_file = "../keys/gateway.key"
customers_file = "../customers.csv"
"#
        ))
    }

    /// Creates the currency and the gateway's accounts.
    fn prepare(&self, programs: &Programs, members: &Members) -> Result<(), Failure> {
        let (steps, operator) = (Steps::of(&self.network, programs, members)?, self.network.key(&self.bank));
        let (bank, holder) = (self.bank.parse().map_err(failed)?, public_key(&self.network, programs, "gateway")?);
        let (position, suspense) = (position_account(bank).to_string(), suspense_account(bank).to_string());
        steps.create_currency(&self.bank, &operator)?;
        steps.open("position", &operator, [&position, &holder, "Interbank position"])?;
        steps.open("suspense", &operator, [&suspense, &holder, "Interbank suspense"])?;
        steps.once("position-funds", &[&operator], &["asset", "mint", "DEM", POSITION_FUNDS, "--to", &position])?;
        let (guarantee, owner) =
            (guarantee_account(bank).to_string(), public_key(&self.network, programs, &self.bank)?);
        steps.open("guarantee", &operator, [&guarantee, &owner, "Direct debit guarantee"])?;
        steps.once("guarantee-funds", &[&operator], &["asset", "mint", "DEM", GUARANTEE_FUNDS, "--to", &guarantee])?;
        self.first_gateway().run_command(programs, "setup")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn members(codes: &[&str]) -> Members {
        let nodes = (1..).zip(codes).map(|(number, code)| Node::new(number, code, 7000).unwrap());
        Members { nodes: nodes.collect(), accounts_only: vec!["XY".to_owned()] }
    }

    #[test]
    fn the_nodes_of_a_private_ledger_never_have_the_code_of_another_bank() {
        assert_eq!(node_codes("AB", &members(&["AB", "ABB"])), ["AB", "ABA", "ABC", "ABD"]);
        assert_eq!(node_codes("ABCDEFGA", &members(&["ABCDEFGA"])), ["ABCDEFGA", "ABCDEFGB", "ABCDEFGC", "ABCDEFGD"]);
    }

    #[test]
    fn only_a_member_with_a_node_gets_a_private_ledger() {
        let check = |banks: [&str; 2]| check_banks(&members(&["AB", "CD"]), &banks.map(str::to_owned));
        assert_eq!(check(["CD", "AB"]), Ok(()));
        assert_eq!(check(["AB", "XY"]), Err("XY is not an institution with a node".to_owned()));
        assert_eq!(check(["AB", "AB"]), Err("AB is given twice".to_owned()));
    }
}
