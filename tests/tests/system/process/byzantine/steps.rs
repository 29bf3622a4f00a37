//! A member whose few bytes ask for much: blocks take its batches by what they ask for, so that no node has all of that in memory at
//! once.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use serde_json::Value;
use std::sync::Arc;
use std::time::Duration;
use syndic_client::submission::{build, valid_for};
use syndic_tests::byzantine::gossip;
use syndic_tests::byzantine::lies::keep_gossiping;
use syndic_tests::byzantine::measure::metric;
use syndic_tests::byzantine::scene::Scene;
use syndic_types::batch::STEP_BYTES;
use syndic_types::codec::{List, encode};
use syndic_types::governance::Change;
use syndic_types::instruction::Instruction;
use syndic_types::transaction::INSTRUCTIONS_MAX;

const BATCHES: u64 = 16;
const IN_BATCH: u64 = 250;
/// Nodes take up to 300 MiB, with what the state grows by; 600 and more where batches count for their bytes only.
const RESIDENT_MAX: u64 = 450 * 1024 * 1024;

/// A proposal takes ten bytes of a transaction, and two entries of the state.
#[test]
fn a_quarter_of_a_million_proposals_in_three_megabytes_fill_no_nodes_memory() {
    let mut scene = Scene::set();
    scene.resident_max = RESIDENT_MAX;
    let (liar, keys) = (scene.liar.clone(), [scene.network.operator_key("GH")]);
    let changes = List::try_from(vec![Change::Suspend { institution: "AB".parse().unwrap() }]).unwrap();
    let propose = Instruction::Propose { by: liar.code, changes, reason: "".parse().unwrap() };
    let valid_until = valid_for(Duration::from_secs(600));
    let transaction = |number: u64| {
        let (instructions, reference) = (vec![propose.clone(); INSTRUCTIONS_MAX], u128::from(number).to_be_bytes());
        build(liar.chain, instructions, &[keys[0].public()], reference, valid_until).unwrap().sign(&keys)
    };
    let frame = |batch: u64| {
        let transactions = (0..IN_BATCH).map(|place| transaction(batch * IN_BATCH + place)).collect();
        gossip::publish(&gossip::topic(liar.chain), &encode(&liar.batch(batch, transactions)))
    };
    let frames: Arc<Vec<Vec<u8>>> = Arc::new((0..BATCHES).map(frame).collect());
    let next = move |round: u64| frames.get(round as usize).cloned().unwrap_or_default();
    let flood = keep_gossiping(&scene.runtime, &liar, Duration::from_millis(30), next);
    let Scene { network, watch, .. } = &mut scene;
    // What a member may have outstanding is taken, however busy the machine is; more as execution goes on.
    network.wait("its share is executed, and nothing waits any more", || {
        watch.look();
        let of = |name: &str| metric(&network.nodes[0], name);
        (of("transactions_applied_total") >= 4 * IN_BATCH && of("height") == of("final_height")).then_some(())
    });
    drop(flood);

    // The others can still read what they need to suspend it.
    let key = scene.network.argument("AB.key");
    let made = scene.network.syndic(&["proposal", "new", "--by", "AB", "--key", &key, "--stake", "GH=0", "--force"]);
    assert!(made.err.contains("created proposal "), "{}", made.err);

    let node = &scene.honest()[0];
    let transactions = |height: u64| {
        let block: Value = serde_json::from_str(&node.get(&format!("/v1/blocks/{height}")).unwrap().1).unwrap();
        block["block"]["transactions"].as_u64().unwrap()
    };
    let most = (1..=node.height()).map(transactions).max().unwrap();
    println!("a block has {most} of its transactions at most; a node {} MiB", scene.watch.look().resident >> 20);
    assert!(most * (INSTRUCTIONS_MAX * STEP_BYTES) as u64 <= liar.genesis.parameters.block_bytes_max, "{most}");
    scene.check_end();
}
