//! Nodes that found another result than others. One of four stops with a report that names block, transaction and entry of the
//! state, promises nothing when it is started again, and the other three go on. With two against two all stand still, until the
//! operators do what `docs/operate/troubleshooting.md` says under "Diverging results".
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use serde_json::Value;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::process::Command;
use syndic_ledger::{StateRead, Unreadable};
use syndic_storage::{BatchStore, ChainStore, Commit, VoteJournal};
use syndic_tests::network::cluster::Cluster;
use syndic_tests::network::processes::{Network, Node, Said, number, programs, text};
use syndic_types::batch::CheckedBatch;
use syndic_types::genesis::Genesis;
use syndic_types::numbers::Timestamp;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::transaction::TransactionId;

const CODES: [&str; 4] = ["AB", "CD", "EF", "GH"];
/// Whose program has another rule.
const ODD: usize = 3;
/// Whose chains are executed anew where two are against two.
const WRONG: [usize; 2] = [2, 3];
/// So far above the newest result of a quorum a block may list payments: the least that a genesis can say.
const LAG_MAX: u32 = 2;
/// In so many looks nothing has changed: nothing is left to order.
const STILL_LOOKS: u32 = 8;

/// What the other program does.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Rule {
    /// It reads a unit more of a holding than there is, and its receipts say so.
    ReadsMore(StateKey),
    /// It leaves a unit more of a holding than its receipts say.
    LeavesMore(StateKey),
    /// It forgets which transactions were executed. That shows when one of them comes again, and not before.
    Forgets,
}

fn add_unit(value: &mut Option<StateValue>) {
    if let Some(StateValue::Holding(holding)) = value {
        holding.available = holding.available.saturating_add(1);
    }
}

/// The state as the other program reads it.
struct Read<'a, S> {
    state: &'a S,
    rule: Rule,
}

impl<S: StateRead> StateRead for Read<'_, S> {
    fn get(&self, key: &StateKey) -> Result<Option<StateValue>, Unreadable> {
        let mut value = self.state.get(key)?;
        if self.rule == Rule::ReadsMore(*key) {
            add_unit(&mut value);
        }
        Ok(value)
    }

    fn entries(&self) -> u64 {
        self.state.entries()
    }

    fn is_executed(&self, id: &TransactionId, valid_until: Timestamp) -> Result<bool, Unreadable> {
        self.state.is_executed(id, valid_until)
    }
}

/// Has a chain catch up with the others' by another rule; `is_attested` also gives it what a quorum attested of the last block.
fn catch_up(data: &Path, others: &Path, genesis: &Genesis, rule: Rule, is_attested: bool) {
    let (own, _) = ChainStore::open(data, genesis).unwrap();
    let (chain, _) = ChainStore::open(others, genesis).unwrap();
    let batches = BatchStore::open(others, genesis.chain()).unwrap();
    let last = chain.head().height;
    while let Some(height) = own.head().height.next().filter(|height| *height <= last) {
        let block = chain.block(height).unwrap().unwrap();
        let finalization = chain.finalization(height).unwrap();
        let read = |digest| CheckedBatch::clone(&batches.get(digest).unwrap().unwrap());
        let listed: Vec<CheckedBatch> = block.batches.iter().map(read).collect();
        let listed: Vec<&CheckedBatch> = listed.iter().collect();
        let protocol = genesis.parameters.protocol;
        let effects = own.with_state(|state| syndic_ledger::execute(&Read { state, rule }, &block, protocol, &listed));
        let mut effects = effects.unwrap();
        match rule {
            Rule::ReadsMore(_) => {}
            Rule::LeavesMore(holding) => effects.changes.get_mut(&holding).into_iter().for_each(add_unit),
            Rule::Forgets => effects.entries.clear(),
        }
        own.commit(&Commit { block: &block, finalization: finalization.as_ref(), effects: &effects }).unwrap();
    }
    if is_attested {
        own.save_attested(&chain.attested(last).unwrap().unwrap()).unwrap();
    }
    own.close().unwrap();
}

fn copy(from: &Path, to: &Path) {
    Said::of(Command::new("cp").arg("-a").arg(from).arg(to)).done();
}

/// Waits until nodes have executed and attested all that there is, and nothing is left to order: then no block comes before the
/// idle interval is over.
fn wait_still(network: &Network, nodes: &[Node]) {
    let heights = |node: &Node| {
        let status = node.status()?;
        Some([number(&status, "height")?, number(&status, "attested_height")?])
    };
    let (mut last, mut looks) = (Vec::new(), 0);
    network.wait("the chain stands still", || {
        let now = nodes.iter().map(heights).collect::<Option<Vec<_>>>()?.concat();
        let is_same = now == last && now.iter().all(|height| *height == now[0]);
        looks = if is_same { looks + 1 } else { 0 };
        last = now;
        (looks >= STILL_LOOKS).then_some(())
    });
}

/// A network that stands still since the first of two accounts got 1000.00 DEM.
fn with_money(parameters: &str) -> (Network, Genesis, [String; 2]) {
    let mut network = Cluster::found_with(&CODES, &format!("idle_interval = 60000\n{parameters}"));
    let text_of_genesis = std::fs::read_to_string(network.path("genesis.json")).unwrap();
    let genesis = syndic_client::genesis_file::parse(&text_of_genesis).unwrap();
    network.start_all();
    let (holder, operator) = (network.new_key("holder.key"), network.argument("AB.key"));
    network.syndic(&["asset", "create", "DEM", "--issuer", "AB", "--name", "Mark", "--key", &operator]).done();
    let (alice, bob) = (network.open("AB", 1, &holder), network.open("CD", 2, &holder));
    network.syndic(&["asset", "mint", "DEM", "1000", "--to", &alice, "--key", &operator]).done();
    wait_still(&network, &network.nodes);
    (network, genesis, [alice, bob])
}

/// Pays 12.50 DEM through the first of some nodes that answers.
fn transfer(network: &Network, nodes: &str, (from, to): (&str, &str), options: &[&str]) -> Said {
    let key = network.argument("holder.key");
    let mut command = Command::new(programs().join("syndic"));
    command.args(["--node", nodes, "--json", "transfer", "12.50", "DEM", "--from", from, "--to", to, "--key", &key]);
    Said::of(command.args(options))
}

fn pay(network: &Network, from: &str, to: &str) -> Value {
    transfer(network, &network.urls(), (from, to), &[]).done().json()
}

/// The same for an order, which is paid once however often this is said.
fn pay_order(network: &Network, accounts: (&str, &str), order: u32) -> Said {
    let order = order.to_string();
    transfer(network, &network.urls(), accounts, &["--run", "2026-11", "--order", &order, "--timeout", "3"])
}

/// What `syndic-node` says of a node.
fn run(node: &Node, arguments: &[&str]) -> Said {
    let mut command = Command::new(programs().join("syndic-node"));
    Said::of(command.args(arguments).arg("--config").arg(node.directory.join("node.toml")))
}

/// A copy of the first node's chain and batches.
fn back_up(network: &Network) -> PathBuf {
    run(&network.nodes[0], &["backup", &network.argument("others")]).done();
    network.path("others")
}

/// What a node says last when it ends by itself.
fn report(node: &mut Node) -> String {
    let status = node.wait_end();
    let log = node.log();
    assert_eq!(status.code(), Some(1), "{log}");
    log.rsplit_once("\nerror: ").unwrap_or_else(|| panic!("no error at the end:\n{log}")).1.to_owned()
}

#[track_caller]
fn check(report: &str, expected: &[String]) {
    let missing: Vec<&String> = expected.iter().filter(|part| !report.contains(part.as_str())).collect();
    assert!(missing.is_empty(), "{missing:?} is missing:\n{report}");
}

/// Waits until all nodes say the same of themselves.
fn wait_same(network: &Network, names: &[&str]) {
    let said = |node: &Node| {
        let status = node.status()?;
        Some(names.iter().map(|name| text(&status, name)).collect::<Vec<String>>())
    };
    network.wait(&format!("all nodes have the same {names:?}"), || {
        let all: Option<BTreeSet<_>> = network.nodes.iter().map(said).collect();
        (all?.len() == 1).then_some(())
    });
}

/// Has the nodes of the wrong side execute the chain anew, one after the other, with new vote keys.
fn begin_anew(network: &mut Network, block: u64) {
    for place in WRONG {
        let node = &mut network.nodes[place];
        assert!(node.stop().success(), "{}", node.log());
        let found = run(node, &["verify"]);
        let expected = format!("block {block}: the stored receipts do not match re-execution");
        assert!(found.status == 1 && found.err.contains(&expected), "{found:?}");
        std::fs::rename(node.directory.join("data/chain"), node.directory.join("chain.old")).unwrap();
        run(node, &["new-vote-key"]).done();
        node.start();
        wait_same(network, &["block"]);
    }
    wait_same(network, &["block", "state_root"]);
}

/// The steps by which operators let a consortium go on that has no quorum.
fn go_on(network: &mut Network) {
    let file = network.argument("recovery.json");
    let entry = |node: &Node| node.directory.join("institution.json").display().to_string();
    let entries: Vec<String> = network.nodes.iter().map(entry).collect();
    let mut new = vec!["recovery", "new", "--out", &file];
    entries.iter().for_each(|entry| new.extend(["--validator", entry]));
    network.syndic(&new).done();
    let keys = CODES.map(|code| network.argument(&format!("{code}.key")));
    for key in &keys {
        network.syndic(&["recovery", "sign", &file, "--key", key]).done();
    }
    for node in &mut network.nodes {
        assert!(node.stop().success(), "{}", node.log());
        run(node, &["recover", &file]).done();
        node.start();
    }
    network.wait_ready();
    // Who gives up a vote key is refused where the others are not heard.
    network.wait("the first node hears all others", || {
        let status = network.nodes[0].status()?;
        status["peers"].as_array()?.iter().all(|peer| peer["is_connected"] == Value::Bool(true)).then_some(())
    });
    for place in WRONG {
        let (code, entry, key) = (CODES[place], &entries[place], &keys[place]);
        network.syndic(&["institution", "stand", code, "--file", entry, "--key", key]).done();
    }
}

#[test]
fn a_node_with_another_rule_stops_and_names_what_differs_and_the_others_go_on() {
    let (mut network, genesis, [alice, bob]) = with_money("");
    assert!(network.nodes[ODD].stop().success());

    // What the others make of a payment, and a copy of it.
    let paid = pay(&network, &alice, &bob);
    let block = format!("first block with a different result: {}, ", number(&paid, "height").unwrap());
    wait_still(&network, &network.nodes[..ODD]);
    let others = back_up(&network);
    let (data, kept) = (network.nodes[ODD].directory.join("data"), network.path("kept"));
    copy(&data.join("chain"), &kept);
    let holding = StateKey::Holding(alice.parse().unwrap(), "DEM".parse().unwrap());

    // Receipts say nothing, and the quorum's result is there when the node starts: it does not even begin to vote.
    let promised = || VoteJournal::open(&data, genesis.chain()).unwrap().1.len();
    let before = promised();
    catch_up(&data, &others, &genesis, Rule::LeavesMore(holding), true);
    network.nodes[ODD].start();
    let said = report(&mut network.nodes[ODD]);
    let available = |amount: u64| format!("available: Amount({amount})");
    let entry = format!("first state entry that differs: {holding:?}: Holding(");
    check(
        &said,
        &[block.clone(), "receipt that differs: none".to_owned(), entry, available(98_751), available(98_750)],
    );
    assert_eq!(promised(), before, "it promised something");

    // Receipts tell, and the node votes until it hears of the quorum's result, with the next payment.
    std::fs::remove_dir_all(data.join("chain")).unwrap();
    copy(&kept, &data.join("chain"));
    catch_up(&data, &others, &genesis, Rule::ReadsMore(holding), false);
    let past = network.nodes[ODD].log().len();
    network.nodes[ODD].start();
    network.wait("GH votes, or has heard of it", || {
        let node = &network.nodes[ODD];
        (node.is_ready() || node.log()[past..].contains("a different result")).then_some(())
    });
    pay(&network, &alice, &bob);
    let said = report(&mut network.nodes[ODD]);
    let transaction = format!("0: transaction {0} applied here, transaction {0} applied", text(&paid, "transaction"));
    let entry = format!("first state entry that differs: {holding:?}: 98751 here, 98750 for the quorum");
    check(&said, &[block, transaction, entry]);

    // The others have noticed nothing but that it is gone.
    network.nodes.truncate(ODD);
    pay(&network, &alice, &bob);
    network.check_same_chain();
    assert_eq!(network.available(&network.nodes[0], &alice, "DEM"), 96_250);
    network.check_logs();
}

#[test]
fn two_against_two_go_on_once_one_side_has_executed_the_chain_anew() {
    let (mut network, genesis, [alice, bob]) = with_money(&format!("execution_lag_max = {LAG_MAX}"));
    let paid = pay(&network, &alice, &bob);
    wait_still(&network, &network.nodes);
    let others = back_up(&network);
    for place in WRONG {
        let node = &mut network.nodes[place];
        assert!(node.stop().success(), "{}", node.log());
        let data = node.directory.join("data");
        std::fs::remove_dir_all(data.join("chain")).unwrap();
        catch_up(&data, &others, &genesis, Rule::Forgets, true);
        node.start();
    }
    network.wait_ready();

    // The same payment comes again, through a node that forgot it: two pay it twice, two pass it over.
    let (accounts, reference) = ((alice.as_str(), bob.as_str()), text(&paid, "reference"));
    let forgetful = network.nodes[WRONG[0]].url();
    let again = transfer(&network, &forgetful, accounts, &["--reference", &reference]).done().json();
    let block = number(&again, "height").unwrap();
    let told = format!("different results for block {block}, and no result has a quorum: AB, CD against EF, GH");
    for node in &network.nodes {
        let mut status = Command::new(programs().join("syndic"));
        status.args(["status", "--node", &node.url()]);
        network.wait("each says who found what", || Said::of(&mut status).out.contains(&told).then_some(()));
        let (ready, body) = node.get("/health/ready").unwrap();
        assert!(ready == 503 && body.contains(&told) && node.log().contains(&told), "{}: {body}", node.code);
    }

    // There is room for a few more payments, and then for none.
    let mut reported = vec![paid];
    let open = (0..=LAG_MAX).find(|order| {
        let said = pay_order(&network, accounts, *order);
        let is_open = said.status == 4;
        if !is_open {
            reported.push(said.done().json());
        }
        is_open
    });
    let open = open.expect("payments go on without a result that a quorum found");

    wait_same(&network, &["block"]);
    begin_anew(&mut network, block);
    go_on(&mut network);

    // Whoever got no answer says the same again.
    let last = network.wait("the open order is paid", || {
        let said = pay_order(&network, accounts, open);
        (said.status == 0).then(|| said.json())
    });
    reported.push(last);
    network.check_same_chain();
    for node in &network.nodes {
        for payment in &reported {
            let (_, body) = node.get(&format!("/v1/transactions/{}", text(payment, "transaction"))).unwrap();
            let found: Value = serde_json::from_str(&body).unwrap();
            let is_there = text(&found, "state") == "applied" && found["height"] == payment["height"];
            assert!(is_there, "{}: {payment} became {body}", node.code);
        }
        assert_eq!(network.available(node, &alice, "DEM"), 100_000 - 1_250 * reported.len() as u64, "{}", node.code);
        assert_eq!(node.get("/health/ready").unwrap().0, 200, "{}", node.code);
    }
    network.check_logs();
}
