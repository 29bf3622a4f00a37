//! What the bridge refuses to do: follow a redirect, skip events, or end on a stray signal.
//! `scripts/demo integration` has its outages.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use rustix::process::{Pid, Signal, kill_process};
use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpListener;
use std::os::unix::process::ExitStatusExt;
use std::process::{Command, Stdio};
use syndic_client::genesis_file;
use syndic_storage::{BatchStore, ChainStore};
use syndic_tests::network::members::epoch;
use syndic_tests::network::processes::{Network, Said, programs};

const CODES: [&str; 4] = ["AB", "CD", "EF", "GH"];

/// The bridge, with one webhook sink that follows some nodes.
fn bridge(network: &Network, nodes: &[usize], receiver: &TcpListener, arguments: &[&str]) -> Command {
    let nodes: Vec<String> = nodes.iter().map(|node| network.nodes[*node].url()).collect();
    let url = format!("http://{}/hook", receiver.local_addr().unwrap());
    let config = format!("nodes = {nodes:?}\n[[webhook]]\nname = 'shop'\nurl = '{url}'\nsecret_file = 'secret'");
    std::fs::write(network.path("bridge.toml"), config).unwrap();
    let command = || Command::new(programs().join("syndic-bridge"));
    std::fs::write(network.path("secret"), Said::of(command().arg("secret")).done().out).unwrap();
    let mut command = command();
    command.args(arguments).args(["--config", &network.argument("bridge.toml")]);
    command
}

/// Answers one request, and returns its first line and its event id.
fn answer(network: &Network, receiver: &TcpListener, head: &str) -> (String, String) {
    receiver.set_nonblocking(true).unwrap();
    let (stream, _) = network.wait("the bridge calls", || receiver.accept().ok());
    let mut reader = BufReader::new(&stream);
    let lines: Vec<String> = (&mut reader).lines().map(Result::unwrap).take_while(|line| !line.is_empty()).collect();
    let header = |name: &str| lines.iter().find_map(|line| line.strip_prefix(name)).unwrap().to_owned();
    reader.read_exact(&mut vec![0; header("content-length: ").parse().unwrap()]).unwrap();
    write!(&stream, "HTTP/1.1 {head}\r\ncontent-length: 0\r\nconnection: close\r\n\r\n").unwrap();
    (lines[0].clone(), header("webhook-id: "))
}

#[test]
fn a_redirect_is_not_followed_and_a_pruned_cursor_is_an_error_unless_another_node_has_the_blocks() {
    let mut network = Network::found_with(&CODES, "idle_interval = 100\nepoch_length = 2000");
    network.nodes[0].configure("snapshot_every = \"1\"");
    network.start_all();
    let account = network.open("AB", 1, &network.new_key("alice.key"));
    let later = epoch(&network.nodes[0]) + 4;
    network.wait("epochs pass", || (epoch(&network.nodes[0]) >= later).then_some(()));
    // A node prunes only what is hours old, so the test does it while the node is stopped.
    assert!(network.nodes[0].stop().success());
    let genesis = genesis_file::parse(&std::fs::read_to_string(network.path("genesis.json")).unwrap()).unwrap();
    let data = network.nodes[0].directory.join("data");
    let (store, _) = ChainStore::open(&data, &genesis).unwrap();
    store.prune(&BatchStore::open(&data, genesis.chain()).unwrap(), 2_000, || true).unwrap().unwrap();
    store.close().unwrap();
    drop(store);
    network.nodes[0].forgo_history();
    network.nodes[0].start();
    network.wait_ready();

    let receiver = TcpListener::bind("127.0.0.1:0").unwrap();
    Said::of(&mut bridge(&network, &[1], &receiver, &["replay", "--sink", "shop", "--after", "0:0"])).done();
    let stopped = Said::of(&mut bridge(&network, &[0], &receiver, &["run"]));
    assert_eq!(stopped.status, 1);
    assert!(
        stopped.err.contains("cannot resume after the cursor 0:0") && stopped.err.contains("Nothing was skipped"),
        "{}",
        stopped.err
    );

    let mut running = bridge(&network, &[0, 1], &receiver, &["run"]).stderr(Stdio::null()).spawn().unwrap();
    let calls = std::panic::catch_unwind(std::panic::AssertUnwindSafe(|| {
        let first = answer(&network, &receiver, "307 Temporary Redirect\r\nlocation: /elsewhere");
        // None of these may end the bridge.
        for signal in [Signal::HUP, Signal::USR1, Signal::USR2, Signal::ALARM, Signal::IO] {
            kill_process(Pid::from_child(&running), signal).unwrap();
        }
        [first, answer(&network, &receiver, "200 OK")]
    }));
    let ended = running.kill().and_then(|()| running.wait()).unwrap();
    assert_eq!(ended.signal(), Some(Signal::KILL.as_raw()), "a stray signal ended the bridge");
    let [first, second] = calls.unwrap();
    assert!(first.0.starts_with("POST /hook ") && first.1.ends_with(&account), "{first:?}");
    assert_eq!(first, second);
}
