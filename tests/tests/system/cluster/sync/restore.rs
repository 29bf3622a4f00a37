//! What `docs/operate/backup-and-restore.md` says, on a running network: a copy of a node's data that is put back does not vote,
//! and says why; a node whose vote journal is lost does not start; and a new vote key brings it back with an election.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use std::path::Path;
use std::process::Command;
use syndic_tests::network::cluster::Cluster;
use syndic_tests::network::members::{epoch, replace_vote_key, vote_key_of, wait_for_validators};
use syndic_tests::network::processes::{Network, Said, text};

const CODES: [&str; 5] = ["AB", "CD", "EF", "GH", "JK"];
/// Whose data is copied.
const PLACE: usize = 4;

fn copy(from: &Path, to: &Path) {
    Said::of(Command::new("cp").arg("-a").arg(from).arg(to)).done();
}

/// Puts a copy in the place of the node's data, as an epoch in which it votes has just begun. Gives the reason for which the node
/// does not vote then, if that is so.
fn put_back(network: &mut Network, kept: &Path) -> Option<String> {
    network.wait("JK votes", || network.nodes[PLACE].is_ready().then_some(()));
    let before = epoch(&network.nodes[PLACE]);
    network.wait("JK votes in a new epoch", || {
        let node = &network.nodes[PLACE];
        (epoch(node) > before && node.is_ready()).then_some(())
    });
    assert!(network.nodes[PLACE].stop().success());
    let data = network.nodes[PLACE].directory.join("data");
    std::fs::remove_dir_all(&data).unwrap();
    copy(kept, &data);
    network.nodes[PLACE].start();
    network.wait("JK votes, or is told not to", || {
        let voting = network.nodes[PLACE].status()?["voting"].clone();
        let reason = text(&voting, "reason");
        if voting["state"] == "voting" { Some(None) } else { reason.contains("new-vote-key").then_some(Some(reason)) }
    })
}

#[test]
fn a_copy_of_the_data_does_not_vote_and_a_new_vote_key_does() {
    let mut network = Cluster::always_virtual(&CODES, "idle_interval = 1000\nepoch_length = 10000");
    network.start_all();
    let kept = network.path("kept");
    assert!(network.nodes[PLACE].stop().success());
    copy(&network.nodes[PLACE].directory.join("data"), &kept);
    network.nodes[PLACE].start();

    // It runs on, and votes what the copy does not know.
    let reason = put_back(&mut network, &kept).expect("an old copy votes");
    assert!(reason.contains("rolled back") || reason.contains("that is not in this node's vote journal"), "{reason}");
    assert!(network.nodes[PLACE].log().contains("this node stops voting"));
    let old = vote_key_of(&network.nodes[0], "JK");
    // It does not say that it is ready, so that it has no seat to miss turns with.
    wait_for_validators(&network, &network.nodes[..PLACE], &["AB", "CD", "EF", "GH"]);

    // The journal is lost altogether.
    assert!(network.nodes[PLACE].stop().success());
    std::fs::remove_dir_all(network.nodes[PLACE].directory.join("data/journal")).unwrap();
    let refused = Said::of(&mut network.nodes[PLACE].command());
    assert_eq!(refused.status, 1, "{refused:?}");
    assert!(refused.err.contains("vote journal of this data directory is missing"), "{refused:?}");
    assert!(refused.err.contains("syndic-node new-vote-key"), "{refused:?}");

    // A new key, registered, and an election.
    let said = replace_vote_key(&network, &network.nodes[PLACE], &[]);
    assert!(said.contains("must never be used again"), "{said}");
    network.nodes[PLACE].start();
    network.wait("JK votes with its new key", || {
        let now = vote_key_of(&network.nodes[0], "JK");
        (now.is_some() && now != old && network.nodes[PLACE].is_ready()).then_some(())
    });
    network.check_same_chain();
    network.check_logs();
}
