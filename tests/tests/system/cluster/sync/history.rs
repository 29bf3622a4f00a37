//! A node that has lost batches says so until it has fetched them again, and a backup is as complete and as old as its content.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use serde_json::{Value, json};
use std::process::Command;
use syndic_tests::network::cluster::Cluster;
use syndic_tests::network::processes::{Node, Said, number, programs};

fn history(node: &Node) -> Option<Value> {
    let (_, body) = node.get("/v1/history").ok().filter(|(status, _)| *status == 200)?;
    serde_json::from_str(&body).ok()
}

#[test]
fn lost_batches_are_reported_by_the_node_and_its_backup_until_they_are_fetched_again() {
    let mut network = Cluster::found_with(&["AB", "CD", "EF", "GH"], "idle_interval = 1000");
    let upstreams = [network.as_upstream(0)];
    let replica = network.add_replica(&upstreams);
    let place = replica.place;
    network.nodes[0].serve_replicas(&[&replica]);
    network.nodes.iter_mut().for_each(Node::start);
    network.wait("all are ready", || network.nodes.iter().all(Node::passes_readiness_probe).then_some(()));
    let (holder, operator, key) =
        (network.new_key("holder.key"), network.argument("AB.key"), network.argument("holder.key"));
    let (from, to) = (network.open("AB", 1, &holder), network.open("AB", 2, &holder));
    network
        .syndic_at_head(&["asset", "create", "PTS", "--issuer", "AB", "--name", "Points", "--key", &operator])
        .done();
    network.syndic_at_head(&["asset", "mint", "PTS", "9", "--to", &from, "--key", &operator]).done();
    let invoice = ["transfer", "3", "PTS", "--from", &from, "--to", &to, "--end-to-end-id", "RENT-7", "--key", &key];
    network.syndic_at_head(&invoice).done();
    network.wait_height(network.height());

    network.nodes[0].serve_replicas(&[]);
    assert!(network.nodes[place].stop().success());
    let data = network.nodes[place].directory.join("data");
    std::fs::remove_dir_all(data.join("batches")).unwrap();
    network.nodes[place].start();
    let node = &network.nodes[place];
    assert_eq!(network.wait("it answers", || history(node))["is_complete"], false);
    let stuck = network.wait("it gives up", || history(node).filter(|range| range["backfill"]["state"] == "stuck"));

    let backup = network.argument("backup");
    let made = node.maintain(&["backup", &backup, "--no-record"]).done().out;
    assert!(made.contains("history: partial") && made.contains("batches are missing"), "{made}");
    node.maintain(&["record-backup"]).done();
    assert_eq!(Some(syndic_storage::last_backup(&data).unwrap().get()), number(&stuck["head"], "time"));
    // Release 0.3.0 called such a backup complete.
    let file = network.path("backup/backup.json");
    let mut manifest: Value = serde_json::from_slice(&std::fs::read(&file).unwrap()).unwrap();
    assert_eq!(manifest["history"]["after_height"], stuck["missing_through"]["height"]);
    manifest["history"] = json!({"complete": true});
    std::fs::write(&file, manifest.to_string()).unwrap();
    let checked = Said::of(Command::new(programs().join("syndic-node")).args(["check-backup", &backup])).done();
    assert!(checked.out.contains("history: partial"), "{checked:?}");

    network.nodes[0].serve_replicas(&[&replica]);
    network.wait("it has them again", || history(node).filter(|range| range["is_complete"] == true));
    network.wait("it is ready", || node.passes_readiness_probe().then_some(()));
    let search = ["--node", &node.url(), "payments", "--end-to-end-id", "RENT-7", "--json"];
    let found = Said::of(Command::new(programs().join("syndic")).args(search)).done();
    assert!(found.out.contains("RENT-7"), "{found:?}");
    network.check_logs();
}
