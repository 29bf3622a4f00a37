//! Who is no member, at the port for members; and a member whose clock is wrong.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use std::io::{Read, Write};
use std::net::{Ipv4Addr, SocketAddr, TcpStream};
use std::process::{Child, Command, Stdio};
use std::sync::Arc;
use std::time::Duration;
use syndic_tests::byzantine::flood::{Background, allow_many_files};
use syndic_tests::byzantine::liar::Answers;
use syndic_tests::byzantine::measure::{metric, open_handles, process_of};
use syndic_tests::byzantine::payments::Payments;
use syndic_tests::byzantine::scene::{CODES, LIAR, Scene, wait_voting};
use syndic_tests::faults::wrong_clock::Clock;
use syndic_tests::network::processes::{Network, Node, Said, number, programs};
use syndic_types::hash::Digest;
use syndic_types::signature::SecretKey;

/// Connections from an address of its own, which say these bytes and then nothing.
fn connect_from(last: u8, to: u16, bytes: &[u8]) -> std::io::Result<TcpStream> {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    let stream = runtime.block_on(async {
        let socket = tokio::net::TcpSocket::new_v4()?;
        socket.bind(SocketAddr::from((Ipv4Addr::new(127, 0, 1, last), 0)))?;
        socket.connect(SocketAddr::from((Ipv4Addr::LOCALHOST, to))).await?.into_std()
    })?;
    stream.set_nonblocking(false)?;
    stream.set_read_timeout(Some(Duration::from_secs(10)))?;
    (&stream).write_all(bytes)?;
    Ok(stream)
}

#[test]
fn strangers_at_the_door_are_refused_and_counted_and_members_come_in() {
    allow_many_files(4_000);
    let mut scene = Scene::set();
    let ports: Vec<u16> = scene.honest().iter().map(|node| node.listen).collect();
    // Another key of this chain, and a member's key on another chain.
    let mut strange = scene.liar.clone();
    strange.node_key = SecretKey::from_seed(&[42; 32]);
    let mut foreign = scene.liar.clone();
    foreign.chain.0 = Digest::from_bytes([7; 32]);
    for (liar, counter) in [(strange, "network_refused_unknown_total"), (foreign, "network_handshakes_failed_total")] {
        let before = scene.metric(counter);
        let came_in = scene.runtime.block_on(async {
            let link = liar.dial(0, Answers::Never).await;
            link.is_up_within(Duration::from_secs(2)).await && link.open("agreement").await.is_some()
        });
        assert!(!came_in, "a stranger speaks");
        scene.network.wait("it is counted", || (scene.metric(counter) > before).then_some(()));
    }
    // Garbage of many kinds, again and again.
    let garbage: Arc<Vec<Vec<u8>>> = Arc::new(vec![
        b"GET / HTTP/1.1\r\n\r\n".to_vec(),
        vec![0; 1 << 20],
        vec![255; 1 << 20],
        b"\x13/multistream/1.0.0\n\x07/noise\n".to_vec(),
        [b"\x13/multistream/1.0.0\n\x07/noise\n".to_vec(), vec![0xff; 70_000]].concat(),
    ]);
    let targets = ports.clone();
    let knock = move || {
        for (place, bytes) in garbage.iter().enumerate() {
            let last = u8::try_from(place).unwrap() + 10;
            if let Ok(mut stream) = connect_from(last, targets[place % targets.len()], bytes) {
                let _ = stream.set_read_timeout(Some(Duration::from_millis(200)));
                let _ = stream.read(&mut [0; 64]);
            }
        }
    };
    let failed = scene.metric("network_handshakes_failed_total");
    scene.check_attack("garbage at the door", |_| Background::of(3, &knock));
    assert!(scene.metric("network_handshakes_failed_total") > failed, "nobody minded the garbage");
    // Hundreds of connections that never say who they are, from several addresses.
    let process = process_of(&scene.honest()[0]);
    let handles = open_handles(process);
    let open = || -> Vec<TcpStream> {
        (0..600).filter_map(|place: u16| connect_from((place % 6) as u8 + 20, ports[0], b"").ok()).collect()
    };
    scene.check_attack("half-open connections", |_| open());
    let half_open = open();
    assert!(open_handles(process) < handles + 300, "{} handles, {handles} before", open_handles(process));
    assert!(metric(&scene.honest()[0], "network_refused_limit_total") > 0);
    // A member that restarts meanwhile is connected with all again.
    scene.restart(0);
    drop(half_open);
    scene.check_payments("after all that");
    scene.check_end();
}

/// A node that was started in an unusual way; it ends with this.
struct Unusual(Child);

impl Drop for Unusual {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

#[test]
fn a_member_whose_clock_is_wrong_hurts_only_itself_and_is_told_so() {
    let mut network = Network::found(&CODES);
    network.nodes.iter_mut().take(LIAR).for_each(Node::start);
    wait_voting(&network, &[0, 1, 2]);
    let mut payments = Payments::prepare(&network);
    let clock = Clock::of(&mut network.nodes[LIAR]);
    for ahead in [30, -30] {
        clock.set_ahead(ahead);
        network.nodes[LIAR].start();
        let told = network.wait("the node is told of its clock", || {
            let status = network.nodes[LIAR].status()?;
            let told = status["clock_offset_milliseconds"].as_i64()?;
            (told - 1_000 * ahead).abs().lt(&5_000).then_some(status)
        });
        println!("{ahead} s ahead: {}", told["clock_offset_milliseconds"]);
        for place in 0..12 {
            payments.pay(&network.nodes[place % LIAR]);
        }
        for node in &network.nodes[..LIAR] {
            let status = node.status().unwrap();
            let drift = number(&status, "block_time").unwrap().abs_diff(number(&status, "node_time").unwrap());
            assert!(drift < 5_000, "the chain's time is {drift} ms off at {}", node.code);
            let own = status["clock_offset_milliseconds"].as_i64().unwrap();
            assert!(own.abs() < 1_000, "{} believes the wrong clock: {own}", node.code);
        }
        network.nodes[LIAR].kill();
    }
    payments.check(&network, &network.nodes[..LIAR]);
    network.check_logs();
}

/// The command that runs a node under a limit of open files.
fn under_limit(node: &Node, limit: &str) -> Command {
    let mut command = Command::new("sh");
    command.args(["-c", &format!("ulimit {limit} && exec \"$0\" run --config \"$1\"")]);
    command.arg(programs().join("syndic-node")).arg(node.directory.join("node.toml"));
    command
}

#[test]
fn a_node_that_may_open_too_few_files_says_so_and_does_not_start() {
    let network = Network::found(&CODES);
    let node = &network.nodes[0];
    let said = Said::of(&mut under_limit(node, "-n 256"));
    assert_eq!(said.status, 1, "{said:?}");
    assert!(said.err.contains("the open file limit is") && said.err.contains("ulimit -n"), "{said:?}");
    assert!(!node.directory.join("data/chain").exists(), "it made something before it looked");
}

#[test]
fn a_log_that_is_full_or_closed_stops_nobody() {
    let mut network = Network::found(&CODES);
    network.nodes.iter_mut().take(2).for_each(Node::start);
    // A device that is always full; and a pipe that nobody reads any more, with a limit that the node has to raise.
    let full = std::fs::OpenOptions::new().write(true).open("/dev/full").unwrap();
    let mut unlogged = network.nodes[2].command();
    let unlogged = unlogged.stdin(Stdio::null()).stdout(full.try_clone().unwrap()).stderr(full);
    let _unlogged = Unusual(unlogged.spawn().unwrap());
    let mut closed = under_limit(&network.nodes[3], "-S -n 256");
    let mut closed = Unusual(closed.stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::piped()).spawn().unwrap());
    drop(closed.0.stderr.take());
    wait_voting(&network, &[0, 1, 2, 3]);
    let mut payments = Payments::prepare(&network);
    for place in 0..8 {
        payments.pay(&network.nodes[place % 4]);
    }
    payments.check(&network, &network.nodes);
    network.check_logs();
}
