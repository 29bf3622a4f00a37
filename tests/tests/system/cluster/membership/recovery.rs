//! Half of the validators lose disks and keys, so no quorum will ever meet again: the operators agree on a recovery, and the
//! consortium goes on from its last final block.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use serde_json::Value;
use std::process::Command;
use std::time::Duration;
use syndic_tests::faults::crashes::payer::{Load, Payer};
use syndic_tests::network::cluster::Cluster;
use syndic_tests::network::processes::{Network, Node, Said, number, programs};

const CODES: [&str; 4] = ["AB", "CD", "EF", "GH"];
/// Whose disks are gone.
const LOST: [usize; 2] = [1, 2];

fn run(node: &Node, arguments: &[&str]) -> Said {
    let mut command = Command::new(programs().join("syndic-node"));
    Said::of(command.args(arguments).arg("--config").arg(node.directory.join("node.toml")))
}

fn epoch(node: &Node) -> u64 {
    node.status().and_then(|status| number(&status, "epoch")).unwrap_or_default()
}

/// Leaves a chain as the loss of a quorum can at the end of an epoch: no certificate proves its last block.
fn drop_proofs(node: &Node, height: u64) {
    let (path, options) = (node.directory.join("data/chain"), rocksdb::Options::default());
    let database = rocksdb::DB::open_cf(&options, &path, rocksdb::DB::list_cf(&options, &path).unwrap()).unwrap();
    for table in ["finalizations", "attestations"].map(|name| database.cf_handle(name).unwrap()) {
        database.delete_cf(&table, height.to_be_bytes()).unwrap();
        database.flush_cf(&table).unwrap();
    }
}

#[test]
fn operators_bring_back_a_consortium_that_lost_its_quorum_for_good() {
    let mut network = Cluster::found_with(&CODES, "idle_interval = 500\nepoch_length = 4000");
    network.start_all();
    let payer = Payer::begin(&network, &Load::of_orders(7, Duration::from_millis(20)));
    network.wait("some orders are paid", || (payer.answered() > 300).then_some(()));
    let holder = payer.payer().to_string();
    assert!(payer.finish(&network) > 300);
    let before = network.available(&network.nodes[0], &holder, "CZK");
    network.wait("two epochs are over", || (epoch(&network.nodes[0]) >= 2).then_some(()));
    // The quorum is lost in the middle of an epoch.
    network.wait_height(network.height() + 2);
    network.nodes.iter_mut().for_each(Node::kill);
    for lost in LOST {
        std::fs::remove_dir_all(network.nodes[lost].directory.join("data")).unwrap();
        run(&network.nodes[lost], &["new-vote-key"]).done();
    }

    // They follow, and nothing becomes final any more.
    network.nodes.iter_mut().for_each(Node::start);
    let height = network.wait("all have the same last block", || {
        let heights: Vec<u64> = network.nodes.iter().map(Node::height).collect();
        (heights[0] > 0 && heights.iter().all(|height| *height == heights[0])).then(|| heights[0])
    });

    let file = network.argument("recovery.json");
    let entries: Vec<String> =
        network.nodes.iter().map(|node| node.directory.join("institution.json").display().to_string()).collect();
    let mut new = vec!["recovery", "new", "--out", &file];
    entries.iter().for_each(|entry| new.extend(["--validator", entry]));
    let said = network.syndic(&new).done();
    assert!(said.out.contains(&format!("restarts after block {height}")), "{said:?}");
    let sign = |code: &str| {
        let key = network.argument(&format!("{code}.key"));
        network.syndic(&["recovery", "sign", &file, "--key", &key]).done().out
    };
    let unsigned = std::fs::read_to_string(&file).unwrap();
    assert!(sign("AB").contains("more than two thirds are required"));
    assert!(sign("CD").contains("more than two thirds are required"));
    let few = std::fs::read_to_string(&file).unwrap();
    assert!(sign("GH").contains("the threshold is reached"));
    let enough = std::fs::read_to_string(&file).unwrap();

    for node in &mut network.nodes {
        assert!(node.stop().success(), "{}", node.log());
    }
    std::fs::write(&file, &few).unwrap();
    let refused = run(&network.nodes[0], &["recover", &file]);
    assert!(refused.status == 1 && refused.err.contains("more than two thirds are needed"), "{refused:?}");
    std::fs::write(&file, enough.replace(&format!("\"height\": \"{height}\""), "\"height\": \"1\"")).unwrap();
    let refused = run(&network.nodes[0], &["recover", &file]);
    assert!(refused.err.contains("which the recovery would discard"), "{refused:?}");
    // Of a block that is not here nothing is kept that nobody signed: it would silence the node.
    std::fs::write(&file, unsigned.replace(&format!("\"height\": \"{height}\""), "\"height\": \"9999\"")).unwrap();
    let refused = run(&network.nodes[0], &["recover", &file]);
    assert!(refused.status == 1 && refused.err.contains("the recovery has no signatures"), "{refused:?}");
    std::fs::write(&file, &enough).unwrap();
    for node in &network.nodes {
        let said = run(node, &["recover", &file]).done().out;
        assert!(said.contains("with this validator set") && said.contains("EF"), "{said}");
    }

    network.start_all();
    for _ in 0..20 {
        network.syndic(&["asset", "mint", "CZK", "1", "--to", &holder, "--key", &network.argument("AB.key")]).done();
    }
    assert!(epoch(&network.nodes[0]) >= 1 << 40);
    network.wait_height(network.height());
    for node in &network.nodes {
        assert_eq!(network.available(node, &holder, "CZK"), before + 2_000, "{}", node.code);
    }

    // A proof made now is checked from the validators of the recovery, and from nothing older.
    let proof = network.argument("proof.json");
    std::fs::write(&proof, network.syndic(&["proof", "balance", &holder, "CZK"]).done().out).unwrap();
    let checkpoint = network.nodes[0].directory.join("checkpoint.json").display().to_string();
    assert!(network.syndic(&["verify", &proof, "--checkpoint", &checkpoint]).done().out.starts_with("true: "));
    let from_genesis = network.syndic(&["verify", &proof, "--genesis", &network.argument("genesis.json")]);
    assert!(from_genesis.status == 4 && from_genesis.out.starts_with("cannot tell: "), "{from_genesis:?}");
    network
        .syndic(&["verify", &proof, "--genesis", &network.argument("genesis.json"), "--checkpoint", &checkpoint])
        .done();

    // One that has to fetch the whole chain again finds the same way through it, also where only the recovery says that its
    // last block is final.
    for node in &mut network.nodes {
        assert!(node.stop().success(), "{}", node.log());
        drop_proofs(node, height);
    }
    let behind = &network.nodes[LOST[0]];
    std::fs::remove_dir_all(behind.directory.join("data/chain")).unwrap();
    // With a copy that too few have signed it is told so, and goes on when it has the other.
    std::fs::write(&file, &few).unwrap();
    let warned = run(behind, &["recover", &file]).done().err;
    assert!(warned.contains("run this command again with a file that has enough signatures"), "{warned}");
    network.nodes.iter_mut().for_each(Node::start);
    let behind = &network.nodes[LOST[0]];
    network.wait("it says what it lacks", || behind.log().contains("collect more operator signatures").then_some(()));
    // It waits below the block, or has ended there.
    network.nodes[LOST[0]].end();
    std::fs::write(&file, &enough).unwrap();
    run(&network.nodes[LOST[0]], &["recover", &file]).done();
    network.nodes[LOST[0]].start();
    network.wait_ready();
    network.check_same_chain();
    network.check_logs();
    for node in &mut network.nodes {
        assert!(node.stop().success(), "{}", node.log());
        assert!(run(node, &["verify"]).done().out.starts_with("verified "));
    }
    std::fs::write(&file, enough.replace("\"made\": \"1", "\"made\": \"2")).unwrap();
    let refused = run(&network.nodes[0], &["recover", &file]);
    assert!(refused.err.contains("has already applied recovery 1"), "{refused:?}");

    // No node starts without it, and whoever has the file puts it back.
    let kept = network.nodes[0].directory.join("data/recoveries/1.json");
    std::fs::remove_file(&kept).unwrap();
    let refused = run(&network.nodes[0], &["run"]);
    assert!(refused.status == 1 && refused.err.contains("data/recoveries/1.json"), "{refused:?}");
    std::fs::write(&file, &enough).unwrap();
    run(&network.nodes[0], &["recover", &file]).done();
    assert!(kept.exists());
}

/// Has three operators sign a recovery from the last block of the one node that runs; gives the file.
fn signed_at(network: &Network, node: usize, number: &str) -> String {
    let (file, url) = (network.argument(&format!("recovery-{number}.json")), network.nodes[node].url());
    let entries: Vec<String> =
        network.nodes.iter().map(|node| node.directory.join("institution.json").display().to_string()).collect();
    let mut new = vec!["recovery", "new", "--number", number, "--out", &file, "--node", &url];
    entries.iter().for_each(|entry| new.extend(["--validator", entry]));
    network.syndic(&new).done();
    for code in &CODES[..3] {
        let key = network.argument(&format!("{code}.key"));
        network.syndic(&["recovery", "sign", &file, "--key", &key, "--node", &url]).done();
    }
    file
}

#[test]
fn a_recovery_that_leaves_out_final_blocks_is_replaced_by_one_that_has_them() {
    let mut network = Cluster::found_with(&CODES, "idle_interval = 300");
    network.start_all();
    let (ahead, behind) = (0, 3);
    network.wait_height(2);
    assert!(network.nodes[behind].stop().success());
    let height = network.nodes[ahead].height() + 3;
    network.wait("the others go on", || (network.nodes[ahead].height() >= height).then_some(()));
    // The one that goes on longest has whatever became final.
    for node in [1, 2, ahead] {
        assert!(network.nodes[node].stop().success());
    }
    for lost in LOST {
        std::fs::remove_dir_all(network.nodes[lost].directory.join("data")).unwrap();
        run(&network.nodes[lost], &["new-vote-key"]).done();
    }
    let mut made_at = |node: usize, count: &str| {
        network.nodes[node].start();
        // What its journal proves final is executed first.
        let is_still = |status: &Value| {
            status["voting"]["reason"] != "the node is starting"
                && number(status, "height") == number(status, "final_height")
        };
        network.wait("it answers", || network.nodes[node].status().filter(is_still));
        let file = signed_at(&network, node, count);
        assert!(network.nodes[node].stop().success());
        file
    };
    let (first, second) = (made_at(behind, "1"), made_at(ahead, "2"));

    let refused = run(&network.nodes[ahead], &["recover", &first]);
    assert!(refused.status == 1 && refused.err.contains("with a higher --number"), "{refused:?}");
    for node in [LOST[0], behind] {
        run(&network.nodes[node], &["recover", &first]).done();
    }
    network.nodes[behind].start();
    network.wait("it follows the first", || (epoch(&network.nodes[behind]) == 1 << 40).then_some(()));
    assert!(network.nodes[behind].stop().success());

    network.nodes.iter().for_each(|node| drop(run(node, &["recover", &second]).done()));
    let refused = run(&network.nodes[behind], &["recover", &first]);
    assert!(refused.status == 1 && refused.err.contains("has already applied recovery 2"), "{refused:?}");
    network.start_all();
    network.wait_height(network.height() + 2);
    network.check_same_chain();
    for node in &mut network.nodes {
        assert!(epoch(node) >= 2 << 40 && node.stop().success(), "{}", node.log());
        assert!(run(node, &["verify"]).done().out.starts_with("verified "));
    }
}
