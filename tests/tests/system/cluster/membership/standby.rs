//! An institution with two machines: the standby takes the seat when the validator fails, and a mere copy never does.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use syndic_tests::byzantine::payments::Payments;
use syndic_tests::network::cluster::Cluster;
use syndic_tests::network::members::{epoch, vote_key_of};
use syndic_tests::network::processes::Network;

const CODES: [&str; 4] = ["AB", "CD", "EF", "GH"];
/// The places of CD's machines among the nodes.
const FIRST: usize = 1;
const SECOND: usize = 4;

/// Waits until a node has caught up with the others' present height, and follows without voting.
#[track_caller]
fn wait_following(network: &Network, place: usize) {
    let (node, height) = (&network.nodes[place], network.height());
    network.wait("the standby follows", || {
        let status = node.status()?;
        let follows = status["is_synced"] == true && status["voting"]["state"] == "observer";
        (follows && node.height() >= height).then_some(())
    });
}

#[track_caller]
fn wait_voting(network: &Network, place: usize) {
    network.wait("the machine votes", || network.nodes[place].is_ready().then_some(()));
}

#[test]
fn the_standby_takes_the_seat_and_the_former_validator_returns_as_the_standby() {
    let mut network = Cluster::found_with(&CODES, "idle_interval = 500\nepoch_length = 4000");
    network.start_all();
    let mut payments = Payments::prepare(&network);
    let first_key = vote_key_of(&network.nodes[0], "CD").unwrap();
    network.add_standby(FIRST);
    // On a busy machine a false alarm can swap the two at any time, so nothing here depends on which one votes.
    let height = network.height();
    network.wait("the standby is synced", || {
        let node = &network.nodes[SECOND];
        (node.height() >= height && node.status()?["is_synced"] == true).then_some(())
    });
    payments.pay(&network.nodes[FIRST]);
    payments.pay(&network.nodes[SECOND]);
    let status = network.nodes[0].status().unwrap();
    assert_eq!(status["peers"].as_array().unwrap().len(), 3, "{status}");

    network.nodes[FIRST].kill();
    payments.pay(&network.nodes[SECOND]);
    wait_voting(&network, SECOND);
    let second_key = vote_key_of(&network.nodes[SECOND], "CD").unwrap();
    assert_ne!(second_key, first_key);

    network.nodes[FIRST].start();
    wait_following(&network, FIRST);
    let (returned, logged) = (epoch(&network.nodes[FIRST]), network.nodes[FIRST].log().len());
    payments.pay(&network.nodes[FIRST]);
    network.wait("a whole epoch passes", || (epoch(&network.nodes[FIRST]) >= returned + 2).then_some(()));
    let log = network.nodes[FIRST].log();
    assert!(log[logged..].contains("votes=false") && !log[logged..].contains("votes=true"), "{log}");
    assert_eq!(vote_key_of(&network.nodes[FIRST], "CD"), Some(second_key));

    // It refuses for as long as it lags.
    network.wait("it takes the candidacy back on request", || {
        let said = network.nodes[FIRST].maintain(&["take-over"]);
        (said.status == 0 && said.out.contains("this machine is the candidate of CD")).then_some(())
    });
    wait_voting(&network, FIRST);
    assert_eq!(vote_key_of(&network.nodes[FIRST], "CD"), Some(first_key));
    assert!(network.nodes.iter().all(|node| !node.log().contains("equivocated")), "{}", network.logs());
    network.check_logs();
}

#[test]
fn a_standby_and_a_replica_take_the_seats_of_their_lost_validators_in_a_recovery() {
    let mut network = Cluster::found_with(&CODES, "idle_interval = 500\nepoch_length = 600000");
    network.start_all();
    network.add_standby(FIRST);
    let upstreams = [network.as_upstream(0)];
    let replica = network.add_replica(&upstreams);
    network.nodes[0].serve_replicas(&[&replica]);
    network.nodes[replica.place].start();
    for place in [SECOND, replica.place] {
        wait_following(&network, place);
    }
    assert!(network.nodes[replica.place].stop().success());
    network.nodes[0].kill();
    network.nodes[FIRST].kill();

    let file_of = |place: usize, name: &str| network.nodes[place].directory.join(name).display().to_string();
    let (own_key, other_key) = (file_of(0, "node.key"), file_of(2, "node.key"));
    let survivors = [replica.place, SECOND, 2, 3];
    let files =
        survivors.map(|place| file_of(place, if place == SECOND { "standby.json" } else { "institution.json" }));
    let peers = format!("EF=127.0.0.1:{},GH=127.0.0.1:{}", network.nodes[2].listen, network.nodes[3].listen);
    let promoted = &network.nodes[replica.place];
    let refused = promoted.maintain(&["promote", "--node-key", &other_key, "--peers", &peers]);
    assert!(refused.status == 1 && refused.err.contains("not the registered node key of AB"), "{refused:?}");
    let listen = format!("127.0.0.1:{}", network.nodes[0].listen);
    promoted.maintain(&["promote", "--node-key", &own_key, "--peers", &peers, "--listen", &listen]).done();
    assert!(network.nodes[SECOND].stop().success());
    network.nodes[SECOND].maintain(&["new-vote-key"]).done();
    network.nodes[SECOND].start();
    network.nodes[replica.place].start();
    network.wait("all have the same last block", || {
        survivors.iter().all(|place| network.nodes[*place].height() == network.nodes[2].height()).then_some(())
    });

    let (recovery, url) = (network.argument("recovery.json"), network.nodes[2].url());
    let keys = CODES.map(|code| network.argument(&format!("{code}.key")));
    let mut new = vec!["recovery", "new", "--out", &recovery, "--node", &url];
    files.iter().for_each(|file| new.extend(["--validator", file]));
    network.syndic(&new).done();
    network.syndic(&["recovery", "sign", &recovery, "--key", &keys.join(","), "--node", &url]).done();
    for place in survivors {
        assert!(network.nodes[place].stop().success());
        network.nodes[place].maintain(&["recover", &recovery]).done();
        network.nodes[place].start();
    }
    for place in survivors {
        wait_voting(&network, place);
    }
    for ((code, file), key) in CODES.into_iter().zip(&files).zip(&keys).take(2) {
        network.syndic(&["institution", "stand", code, "--file", file, "--key", key, "--node", &url]).done();
    }
    network.check_logs();
}
