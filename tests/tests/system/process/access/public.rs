//! The public listener with TLS of its own: a gift is claimed there, and a flood of it starves nothing else.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't run a command has failed")]

use super::tls::{bash, curl};
use std::io::{Read, Write};
use std::net::TcpStream;
use syndic_tests::network::meters::peak_memory;
use syndic_tests::network::ports;
use syndic_tests::network::processes::{Network, PATIENCE, text};

/// A network whose first node has a public listener under a path prefix, and an account with 100.00 EUR.
fn open() -> (Network, u16, String) {
    let (mut network, port) = (Network::found(&["AB", "CD", "EF", "GH"]), ports::lease());
    let node = &network.nodes[0];
    node.maintain(&["certificate", "new", "--host", "127.0.0.1"]).done();
    node.configure(&format!("public = 'https://127.0.0.1:{port}'"));
    node.configure(&format!("public_url = 'https://127.0.0.1:{port}/pay'"));
    network.start_all();
    let operator = network.argument("AB.key");
    network.syndic(&["asset", "create", "EUR", "--issuer", "AB", "--name", "Euro", "--key", &operator]).done();
    let payer = network.open("AB", 1, &network.new_key("payer.key"));
    network.syndic(&["asset", "mint", "EUR", "100", "--to", &payer, "--key", &operator]).done();
    (network, port, payer)
}

#[test]
fn a_visitor_claims_a_gift_and_reads_only_the_own_account() {
    let (network, port, payer) = open();
    let (node, url) = (&network.nodes[0], format!("https://127.0.0.1:{port}/pay"));
    let created = network.syndic(&[
        "--json",
        "gift",
        "create",
        "5",
        "EUR",
        "--from",
        &payer,
        "--key",
        &network.argument("payer.key"),
    ]);
    let link = text(&created.done().json(), "link");
    assert!(link.starts_with(&format!("{url}/gift#")), "{link}");
    let friend = network.open("CD", 2, &network.new_key("friend.key"));
    let visit = |command: &str| bash(node, &format!("syndic --node {url} --ca tls/ca.pem {command}"));
    let claimed = visit(&format!("--json --min-height {} gift claim '{link}' --to {friend}", network.height())).done();
    assert_eq!(claimed.json()["postings"], serde_json::json!([]));

    let reader = format!("--read-as {friend}=../friend.key");
    let balance = network.wait("signed reads are accepted", || {
        Some(visit(&format!("{reader} balance {friend}"))).filter(|said| said.status == 0)
    });
    assert!(balance.out.contains("5.00"), "{balance:?}");
    assert!(!visit(&format!("{reader} --json history {friend}")).done().out.contains("\"9500\""));
    for command in [
        format!("balance {friend}"),
        format!("{reader} balance {payer}"),
        format!("{reader} account list"),
        "audit".to_owned(),
    ] {
        let said = visit(&format!("--json {command}"));
        assert_eq!((said.status, text(&said.json(), "code").as_str()), (2, "not-allowed"), "{command}");
    }
    assert_eq!(curl(node, &format!("{url}/metrics")).0, 403);
    assert!(!curl(node, &format!("{url}/v1/status")).1.contains(&network.nodes[1].listen.to_string()));
}

#[test]
fn slow_huge_and_endless_visitors_are_cut_off_and_starve_nobody() {
    let (network, port, payer) = open();
    let (node, url) = (&network.nodes[0], format!("https://127.0.0.1:{port}"));
    let limit = rustix::process::getrlimit(rustix::process::Resource::Nofile);
    rustix::process::setrlimit(
        rustix::process::Resource::Nofile,
        rustix::process::Rlimit { current: limit.maximum, ..limit },
    )
    .unwrap();
    let memory = peak_memory(&network.nodes[..1]);
    // More than the listener has room for: silent ones, and ones that stop in the middle of a handshake of the greatest length.
    let begun = [&[22, 3, 1, 0x40, 0, 1, 0, 0xff, 0xff][..], &[0; 16_000]].concat();
    let connect = |number: usize| {
        let mut stream = TcpStream::connect(("127.0.0.1", port)).unwrap();
        let _ = stream.write_all(if number.is_multiple_of(2) { &begun } else { &[] });
        stream
    };
    let flood: Vec<TcpStream> = (0..1500).map(connect).collect();
    let payee = network.open("CD", 2, &network.new_key("payee.key"));
    let pay = format!("syndic --node {} transfer 1 EUR --from {payer} --to {payee} --key ../payer.key", node.url());
    bash(node, &pay).done();
    assert_eq!(curl(node, &format!("{url}/v1/assets")).0, 200, "an honest visitor gets in");

    let post = format!("-H 'content-type: application/json' {url}/v1/transactions");
    bash(node, "head -c 600000 /dev/zero > large").done();
    // The node answers the announced length and closes. A curl that is still sending may fail before it reads the answer.
    let large = format!("-H 'expect: 100-continue' --expect100-timeout 60 --data-binary @large {post}");
    assert_eq!(curl(node, &large).0, 413);
    let endless =
        bash(node, &format!("curl -s --noproxy '*' --cacert tls/ca.pem -m 60 -X POST -T - {post} < /dev/zero"));
    assert!(endless.status != 28, "an endless body is cut off: {endless:?}");
    let long_head = bash(
        node,
        &format!(
            "curl -sf --noproxy '*' --cacert tls/ca.pem -H \"x: $(head -c 60000 /dev/zero | tr '\\0' x)\" {url}/v1/assets"
        ),
    );
    assert!(long_head.status != 0 && long_head.out.is_empty(), "{long_head:?}");

    for mut stream in flood {
        stream.set_read_timeout(Some(PATIENCE)).unwrap();
        let ended = stream.read_to_end(&mut Vec::new());
        assert!(!ended.is_err_and(|error| error.kind() == std::io::ErrorKind::WouldBlock), "a handshake has no end");
    }
    assert!(peak_memory(&network.nodes[..1]) < memory + 150, "from {memory} MB");
    assert!(node.is_ready());
    network.check_logs();
}
