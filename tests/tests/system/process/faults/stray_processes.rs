//! Signals, a blocked log and second processes with a validator's key.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use std::io::Write;
use std::process::{Child, Command, Stdio};
use syndic_tests::network::conditions::wait_for_verdicts;
use syndic_tests::network::processes::{Network, Node, Said, number, programs};

const CODES: [&str; 4] = ["AB", "CD", "EF", "GH"];

/// A process that ends with the test.
struct Extra(Child);

impl Drop for Extra {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

#[test]
fn a_log_that_nobody_reads_and_stray_signals_stop_no_validator() {
    let mut network = Network::found_with(&CODES, "idle_interval = 500\nepoch_length = 2000");
    network.nodes[..2].iter_mut().for_each(Node::start);
    let (_reader, mut writer) = std::io::pipe().unwrap();
    writer.write_all(&vec![b'x'; 65_536]).unwrap();
    let mut command = network.nodes[2].command();
    let node = Extra(command.stdout(writer.try_clone().unwrap()).stderr(writer).spawn().unwrap());
    // The chain needs it for a quorum, and it logs every epoch.
    let wait_epoch =
        |epoch| network.wait("epochs pass", || (number(&network.nodes[2].status()?, "epoch")? >= epoch).then_some(()));
    wait_epoch(2);
    Said::of(Command::new("sh").args(["-c", &format!("kill -HUP {0} && kill -USR1 {0}", node.0.id())])).done();
    wait_epoch(number(&network.nodes[2].status().unwrap(), "epoch").unwrap() + 2);
}

#[test]
fn sigterm_stops_a_replica_that_waits_for_a_snapshot() {
    let mut network = Network::found_with(&CODES, "idle_interval = 1000\nepoch_length = 4000");
    let place = network.add_replica(&[network.as_upstream(0)]).place;
    network.nodes[place].start();
    network.wait("the replica begins state sync", || {
        let (_, body) = network.nodes[place].get("/health/ready").ok()?;
        body.contains("the node is joining").then_some(())
    });
    // Without a handler the signal would kill it, or be ignored in process 1 of a container.
    assert!(network.nodes[place].stop().success());
}

#[test]
fn a_second_process_takes_neither_a_validators_port_nor_its_connections() {
    let network = Network::running(&CODES);
    let (real, copy) = (&network.nodes[1], network.path("copy"));
    let second = |listen: u16| {
        let mut command = Command::new(programs().join("syndic-node"));
        command.args(["run", "--config"]).arg(real.directory.join("node.toml"));
        let data = format!("data={}", copy.display());
        for setting in
            ["observe=true", "begin=genesis", "api=127.0.0.1:0", &data, &format!("listen=127.0.0.1:{listen}")]
        {
            command.args(["--set", setting]);
        }
        command
    };
    let refused = Said::of(&mut second(real.listen));
    assert!(refused.status == 1 && refused.err.contains("the port is taken"), "{refused:?}");
    // Connections that both sides dialled at once are settled by then.
    std::thread::sleep(std::time::Duration::from_secs(5));
    let before = real.log().matches("disconnected").count();
    let _second = Extra(second(0).stdout(Stdio::null()).spawn().unwrap());
    network.wait_log(&network.nodes[0], "a second process that uses this peer's node key");
    network.wait_log(real, "reports a second process with this node's key");
    wait_for_verdicts(&network, real, &[("duplicate", "warning"), ("node", "ok")]);
    assert_eq!(real.log().matches("disconnected").count(), before, "{}", real.log());
}

#[test]
fn an_observer_with_the_node_key_is_told_why_it_is_refused_and_gives_way_to_the_validator() {
    const FIRST: usize = 1;
    const SECOND: usize = 4;
    let mut network = Network::running(&CODES);
    let copy = network.second_machine("CD");
    std::fs::create_dir(&copy.directory).unwrap();
    for name in ["node.toml", "node.key", "genesis.json"] {
        std::fs::copy(network.nodes[FIRST].directory.join(name), copy.directory.join(name)).unwrap();
    }
    copy.configure("observe = true");
    copy.configure("begin = \"genesis\"");
    copy.configure(&format!("listen = \"127.0.0.1:{}\"", copy.listen));
    copy.configure(&format!("api = \"127.0.0.1:{}\"", copy.api));
    network.nodes.push(copy);
    let has_logged = |network: &Network, words: &str| network.nodes[SECOND].log().contains(words);
    let (refused, left) = ("a second process with the same node key is already connected", "has left its peers");

    // A copy that dials within seconds of the validator is taken for the validator's own second connection.
    let height = network.height();
    network.wait("the validator's connections are settled", || (network.height() >= height + 7).then_some(()));
    network.nodes[SECOND].start();
    network.wait("the copy is told", || has_logged(&network, refused).then_some(()));

    network.nodes[FIRST].kill();
    network
        .wait("the copy gets in", || (has_logged(&network, left) || network.nodes[SECOND].height() > 0).then_some(()));
    network.nodes[FIRST].start();
    network.wait("the validator votes", || network.nodes[FIRST].is_ready().then_some(()));
    network.wait("the copy names the cause", || has_logged(&network, left).then_some(()));
    assert!(has_logged(&network, "syndic-node init --replica"));
}
