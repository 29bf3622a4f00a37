//! Epochs of a few seconds: institutions delegate their stake, others validate from the next epoch
//! on, a node is away meanwhile, and no payment is lost or late. Who misses its turns is jailed, and comes back when asked.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use std::process::Command;
use std::time::Duration;
use syndic_tests::faults::crashes::journals::Journals;
use syndic_tests::faults::crashes::payer::{Load, Payer};
use syndic_tests::faults::links::Links;
use syndic_tests::network::cluster::Cluster;
use syndic_tests::network::processes::{Network, Node, Said, number, programs, text};

/// So many votes at least must be found in journals: those of a few blocks, whenever they were pruned last.
const VOTES_MIN: usize = 50;
/// One more than there are seats.
const CODES: [&str; 5] = ["AB", "CD", "EF", "GH", "JK"];
const EPOCH: Duration = Duration::from_secs(4);

/// The epoch and the validators that a node names.
fn validators(network: &Network, node: usize) -> (u64, Vec<String>) {
    let (_, body) = network.nodes[node].get("/v1/validators").unwrap();
    let list: serde_json::Value = serde_json::from_str(&body).unwrap();
    let codes = list["validators"].as_array().unwrap().iter().map(|validator| text(validator, "institution"));
    (number(&list, "epoch").unwrap(), codes.collect())
}

fn wait_for_validators(network: &Network, expected: &[&str]) {
    for node in 0..network.nodes.len() {
        network.wait(&format!("{expected:?} validate"), || (validators(network, node).1 == expected).then_some(()));
    }
}

#[test]
fn validators_change_with_the_delegations_while_payments_go_on() {
    let parameters = format!("idle_interval = 1000\nvalidators_max = 4\nepoch_length = {}", EPOCH.as_millis());
    let mut network = Cluster::found_with(&CODES, &parameters);
    network.nodes.iter_mut().for_each(Node::start);
    let all_vote = || network.nodes[..4].iter().all(Node::is_ready).then_some(());
    network.wait("the first four vote", all_vote);
    let payer = Payer::begin(&network, &Load::in_background(7));
    assert_eq!(validators(&network, 0).1, CODES[..4]);

    // GH gives its stake to JK, and its seat with it.
    let key = network.argument("GH.key");
    network.syndic(&["delegate", "GH", "--to", "JK", "--key", &key]).done();
    wait_for_validators(&network, &["AB", "CD", "EF", "JK"]);
    network.wait("JK votes", || {
        let voting = network.nodes[4].status()?["voting"].clone();
        (text(&voting, "state") == "voting").then_some(())
    });
    let listed = network.syndic(&["candidates"]).done().out;
    assert!(listed.contains("GH, JK"), "{listed}");
    let refused = network.syndic(&["delegate", "GH", "--to", "ZZ", "--key", &key]);
    assert!(refused.status != 0 && refused.err.contains("ZZ is not a candidate"), "{refused:?}");

    // Two epochs pass without CD; it comes back into the present one.
    let (before, _) = validators(&network, 0);
    network.nodes[1].kill();
    let mut journals = Journals::new(&network);
    journals.read(&network.nodes[1..2]);
    network.wait("two epochs pass", || (validators(&network, 0).0 >= before + 2).then_some(()));
    network.nodes[1].start();
    network.wait("CD votes", || network.nodes[1].is_ready().then_some(()));
    network.wait("CD is in the present epoch", || (validators(&network, 1).0 >= before + 2).then_some(()));

    // A proof of a late epoch holds for whoever has the genesis.
    let account = payer.payer().to_string();
    let proof = network.syndic(&["proof", "balance", &account, "CZK"]).done().out;
    std::fs::write(network.path("proof.json"), proof).unwrap();
    let genesis = network.argument("genesis.json");
    let (file, checkpoint) = (network.argument("proof.json"), network.argument("checkpoint.json"));
    network.syndic(&["verify", &file, "--genesis", &genesis, "--save-checkpoint", &checkpoint]).done();
    // And one of a later epoch for whoever trusts the validators of this one; not for who trusts others.
    let (epoch, _) = validators(&network, 0);
    network.wait("two more epochs pass", || (validators(&network, 0).0 >= epoch + 2).then_some(()));
    let proof = network.syndic(&["proof", "balance", &account, "CZK"]).done().out;
    std::fs::write(network.path("proof.json"), proof).unwrap();
    network.syndic(&["verify", &file, "--checkpoint", &checkpoint]).done();
    // Or the validators are followed first, and the proof begins with the present ones.
    let present = network.argument("present.json");
    let followed = network.syndic(&["checkpoint", &present, "--checkpoint", &checkpoint, "--json"]).done().json();
    assert!(number(&followed, "epoch") >= Some(epoch + 1), "{followed}");
    let proof = network.syndic(&["proof", "balance", &account, "CZK", "--checkpoint", &present]).done().out;
    std::fs::write(network.path("proof.json"), proof).unwrap();
    network.syndic(&["verify", &file, "--checkpoint", &present]).done();
    let text = std::fs::read_to_string(&checkpoint).unwrap();
    std::fs::write(&checkpoint, text.replacen("\"weight\": \"", "\"weight\": \"1", 1)).unwrap();
    let refused = network.syndic(&["verify", &file, "--checkpoint", &checkpoint]);
    assert!(refused.status != 0 && refused.err.contains("the file was changed"), "{refused:?}");

    assert!(payer.finish(&network) > 0);
    network.check_same_chain();
    network.check_logs();
    for node in &mut network.nodes {
        assert!(node.stop().success(), "{}", node.log());
        let mut verify = Command::new(programs().join("syndic-node"));
        verify.arg("verify").arg("--config").arg(node.directory.join("node.toml"));
        assert!(Said::of(&mut verify).done().out.starts_with("verified "));
    }

    // In no epoch did anybody contradict itself, or send what its journal does not have.
    journals.read(&network.nodes);
    let compared = journals.compared();
    println!("votes compared, by epoch: {compared:?}");
    assert!(compared.len() > 1 && compared.values().sum::<usize>() >= VOTES_MIN, "{compared:?}");
}

/// The epoch for which JK was jailed shows its missed slots, and every other slot of that epoch is a block.
fn check_record(network: &Network) {
    let get = |path: &str| serde_json::from_str::<serde_json::Value>(&network.nodes[0].get(path).unwrap().1).unwrap();
    let newest = get("/v1/epochs?limit=1");
    let jailed = &newest["epochs"][0]["jailed"][0];
    assert!(jailed["institution"] == "JK" && newest["next"] == newest["epochs"][0]["epoch"], "{newest}");
    let epoch = &get(&format!("/v1/epochs?limit=1&before={}", number(jailed, "since").unwrap() + 1))["epochs"][0];
    let seats = epoch["validators"].as_array().unwrap();
    let sum = |field: &str| seats.iter().map(|seat| number(seat, field).unwrap()).sum::<u64>();
    let blocks = number(epoch, "last_height").unwrap() + 1 - number(epoch, "first_height").unwrap();
    assert_eq!(sum("views_led") - sum("views_missed"), blocks, "{epoch}");
    assert!(2 * number(&seats[4], "views_missed").unwrap() > number(&seats[4], "views_led").unwrap(), "{epoch}");

    let report = network.wait("one of four may fail, and JK is far", || {
        let report = get("/v1/network");
        let is_far = number(&report["members"][4], "round_trip_microseconds") >= Some(1_500_000);
        (report["failures_tolerated"] == 1 && is_far).then_some(report)
    });
    assert!(report["members"][4]["weight"].is_null() && report["members"][0]["is_own"] == true, "{report}");
}

/// It hears the others at once and is heard after their patience: so it is ready in every epoch, and its turns come to nothing.
#[test]
fn who_misses_its_turns_is_jailed_until_its_operator_asks_it_back() {
    // Without a payment a block comes every 100 ms, so that each validator has many turns in an epoch.
    let mut network = Cluster::found_with(&CODES, "idle_interval = 100\nleader_timeout = 500\nepoch_length = 8000");
    let links = Links::between(&network);
    network.start_all();
    let is_heard_after = |delay: Duration| (0..4).for_each(|other| links.set(4, other, |link| link.delay = delay));
    is_heard_after(Duration::from_millis(1_500));
    network.wait("somebody is jailed", || {
        let (_, institutions) = network.nodes[0].get("/v1/institutions").unwrap();
        institutions.contains("jailed_since").then_some(())
    });
    wait_for_validators(&network, &CODES[..4]);
    let listed = network.syndic(&["candidates"]).done().out;
    assert!(listed.contains("JK would not be elected now: it has been jailed since epoch"), "{listed}");
    let told = "is jailed for missing too many leader slots and cannot be elected";
    network.wait("JK's operator is told", || network.nodes[4].log().contains(told).then_some(()));

    check_record(&network);

    is_heard_after(Duration::ZERO);
    network.syndic(&["institution", "unjail", "JK", "--key", &network.argument("JK.key")]).done();
    wait_for_validators(&network, &CODES);
    network.wait("JK votes", || network.nodes[4].is_ready().then_some(()));
    network.check_same_chain();
    network.check_logs();
}
