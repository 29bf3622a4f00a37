//! Nodes that are killed, stopped, started twice or told nonsense: no order is lost or paid twice, and the chain goes on.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use std::fmt::Write;
use std::process::{Child, Stdio};
use std::time::Duration;
use syndic_client::submission::VALIDITY_DEFAULT;
use syndic_tests::network::processes::{Network, Node, Said, number, text};

const CODES: [&str; 4] = ["AB", "CD", "EF", "GH"];
const ORDERS: u64 = 4_000;
/// The same where the client is killed so often that more must be left.
const ORDERS_KILLED: u64 = 8_000;
const KILLS: u64 = 10;
const PAYEES: u64 = 8;
/// What the payer begins with, in minor units.
const FUNDS: u64 = 10_000_000_000;
const JOURNAL: &str = "orders.csv.2026-11.result.csv.journal";

/// A currency, a payer with enough of it, a payee at each of two institutions, and a file of orders.
struct Filed {
    network: Network,
    orders: u64,
    payer: String,
    payees: Vec<String>,
}

impl Filed {
    fn new(count: u64) -> Self {
        let network = Network::running(&CODES);
        let holder = network.new_key("payer.key");
        let operator = network.argument("AB.key");
        network.syndic(&["asset", "create", "CZK", "--issuer", "AB", "--name", "Koruna", "--key", &operator]).done();
        let payer = network.open("AB", 1, &holder);
        let payees = (0..PAYEES).map(|place| network.open(CODES[place as usize % 4], 100 + place, &holder)).collect();
        let funds = (FUNDS / 100).to_string();
        network.syndic(&["asset", "mint", "CZK", &funds, "--to", &payer, "--key", &operator]).done();
        let filed = Self { network, orders: count, payer, payees };
        let mut orders = "id,payer,payee,amount\n".to_owned();
        for id in 1..=count {
            let payee = &filed.payees[(id % PAYEES) as usize];
            writeln!(orders, "{id},{},{payee},{}.{:02}", filed.payer, id / 100, id % 100).unwrap();
        }
        std::fs::write(filed.network.path("orders.csv"), orders).unwrap();
        let layout = "[payer]\naccount_column = \"payer\"\n[payee]\naccount_column = \"payee\"\n\
                      [amount]\ncolumn = \"amount\"\nasset = \"CZK\"\n[order]\ncolumn = \"id\"\n";
        std::fs::write(filed.network.path("layout.toml"), layout).unwrap();
        filed
    }

    /// Begins to pay the file, a few orders at a time, so that something can happen meanwhile.
    fn begin(&self) -> Child {
        let (orders, layout, key) = (
            self.network.argument("orders.csv"),
            self.network.argument("layout.toml"),
            self.network.argument("payer.key"),
        );
        let arguments = [
            "--json",
            "pay-file",
            &orders,
            "--layout",
            &layout,
            "--run",
            "2026-11",
            "--payer-key",
            &key,
            "--in-flight",
            "100",
        ];
        let mut command = self.network.command(&arguments);
        command.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap()
    }

    /// What the first payee has, as the second node says.
    fn paid(&self) -> u64 {
        self.network.available(&self.network.nodes[1], &self.payees[0], "CZK")
    }

    /// How long the journal is in which a client notes orders before it sends them, in bytes.
    fn noted(&self) -> u64 {
        std::fs::metadata(self.network.path(JOURNAL)).map_or(0, |file| file.len())
    }

    fn wait_paid(&self, least: u64) {
        self.network.wait("some orders are paid", || (self.paid() >= least).then_some(()));
    }

    /// Every payee has exactly the sum of its orders, on every node.
    fn check_each_paid_once(&self) {
        self.network.wait_height(self.network.height());
        let total: u64 = (1..=self.orders).sum();
        for node in &self.network.nodes {
            for (place, payee) in (0..PAYEES).zip(&self.payees) {
                let expected: u64 = (1..=self.orders).filter(|id| id % PAYEES == place).sum();
                assert_eq!(self.network.available(node, payee, "CZK"), expected, "{payee} at {}", node.code);
            }
            assert_eq!(self.network.available(node, &self.payer, "CZK"), FUNDS - total);
        }
        let audit = self.network.syndic(&["--json", "audit"]).done().json();
        assert_eq!(audit["is_sound"], true, "{audit}");
    }
}

fn end(child: Child) -> Said {
    let output = child.wait_with_output().unwrap();
    Said {
        status: output.status.code().unwrap_or(-1),
        out: String::from_utf8_lossy(&output.stdout).into_owned(),
        err: String::from_utf8_lossy(&output.stderr).into_owned(),
    }
}

#[test]
fn a_node_killed_while_a_file_is_paid_catches_up_and_every_order_is_paid_once() {
    let mut filed = Filed::new(ORDERS);
    let mut paying = filed.begin();
    // The node that the client asks first.
    filed.wait_paid(1);
    filed.network.nodes[0].kill();
    assert!(paying.try_wait().unwrap().is_none(), "the file was paid before the node could be killed");
    // The rest is paid through the others.
    let summary = end(paying).done().json();
    filed.network.nodes[0].start();
    assert_eq!((&summary["orders"], &summary["refused"], &summary["unknown"]), (&ORDERS.into(), &0.into(), &0.into()));
    filed.network.wait_ready();
    filed.check_each_paid_once();
    filed.network.check_same_chain();
    assert!(filed.network.nodes[0].log().contains("was killed or crashed"));
    // The same run again, from a machine that knows nothing of the first: nothing is paid.
    std::fs::remove_file(filed.network.path(JOURNAL)).unwrap();
    let again = end(filed.begin()).done().json();
    assert_eq!((&again["paid"], &again["paid_before"]), (&0.into(), &ORDERS.into()), "{again}");
    // Where the result can't be written, what is paid is told all the same, and never by the status of wrong usage.
    std::fs::create_dir(filed.network.path("orders.csv.2026-11.result.csv.partial")).unwrap();
    let unwritten = end(filed.begin());
    assert_eq!((unwritten.status, &unwritten.json()["paid_before"]), (4, &ORDERS.into()), "{unwritten:?}");
    filed.check_each_paid_once();
    filed.network.check_logs();
}

/// How many orders there are, and how long the last client waits. `SYNDIC_ORDERS` asks for more of them, and then it waits
/// until all has expired that was sent before.
fn orders_and_rest() -> (u64, Duration) {
    let said = std::env::var("SYNDIC_ORDERS").map(|text| text.parse::<u64>().unwrap());
    said.map_or((ORDERS_KILLED, Duration::ZERO), |orders| (orders.max(ORDERS_KILLED), VALIDITY_DEFAULT))
}

#[test]
fn a_client_killed_ten_times_and_all_nodes_at_once_go_on_where_they_were() {
    let (orders, rest) = orders_and_rest();
    let mut filed = Filed::new(orders);
    for kill in 1..=KILLS {
        // What the client before had handed in may be paid only now: so some are killed before they send anything.
        let (paid, noted) = (filed.paid(), filed.noted());
        let mut paying = filed.begin();
        filed.wait_paid(paid + 1);
        let are_nodes_killed = kill == KILLS / 2;
        if are_nodes_killed {
            // A client that finds no node before it has sent anything ends at once; one that is sending waits for them.
            filed.network.wait("the client is sending", || (filed.noted() > noted).then_some(()));
            Node::kill_all(&mut filed.network.nodes);
        }
        assert!(paying.try_wait().unwrap().is_none(), "client {kill} ended before it was killed: {:?}", end(paying));
        paying.kill().unwrap();
        paying.wait().unwrap();
        if are_nodes_killed {
            filed.network.start_all();
        }
    }
    std::thread::sleep(rest);
    let summary = end(filed.begin()).done().json();
    assert_eq!((&summary["orders"], &summary["refused"], &summary["unknown"]), (&orders.into(), &0.into(), &0.into()));
    assert!(summary["paid"].as_u64().unwrap() > 0 && summary["paid_before"].as_u64().unwrap() > 0, "{summary}");
    filed.check_each_paid_once();
    filed.network.check_same_chain();
    filed.network.check_logs();
}

#[test]
fn a_second_process_on_the_same_data_is_refused_and_the_first_goes_on() {
    let mut network = Network::running(&CODES);
    let mut second = network.nodes[1].command();
    let said = Said::of(second.args(["--set", "api=127.0.0.1:0", "--set", "listen=127.0.0.1:0"]));
    assert_eq!(said.status, 1, "{said:?}");
    assert!(said.err.starts_with("error:") || said.err.contains("\nerror:"), "{said:?}");
    assert!(said.err.contains("another process"), "{said:?}");
    assert!(network.nodes[1].is_running());
    network.wait_height(network.height() + 2);
}

#[test]
fn an_api_that_is_told_nonsense_says_so_and_goes_on() {
    let mut network = Network::running(&CODES);
    let node = &network.nodes[0];
    let binary: Vec<u8> = (0..2_000u32).map(|place| (place.wrapping_mul(2_654_435_761) >> 13) as u8).collect();
    let lie = [&u32::MAX.to_le_bytes()[..], b"short"].concat();
    let posts: [(&str, &str, &[u8]); 7] = [
        ("/v1/transactions", "application/octet-stream", &binary),
        ("/v1/transactions", "application/octet-stream", b""),
        ("/v1/transactions", "application/json", b"{\"transaction\":"),
        ("/v1/transactions", "text/plain", b"pay me"),
        ("/v1/transactions/batch", "application/octet-stream", &lie),
        ("/v1/transactions/query", "application/json", b"{\"ids\":[\"xyz\"],\"surprise\":1}"),
        ("/v1/transactions/prepare", "application/json", b"[[[[[[[[[[[[[[[[[[[[[[[[[[[["),
    ];
    for (path, kind, body) in posts {
        let (status, answer) = node.post(path, kind, body).unwrap();
        assert!((400..500).contains(&status), "{path}: {status} {answer}");
        check_problem(path, &answer);
    }
    for path in [
        "/v1/blocks/-1",
        "/v1/blocks/99999999999999999999",
        "/v1/accounts/AB00-1",
        "/v1/accounts?limit=x",
        "/v1/nothing",
        "/v1/transactions/00",
    ] {
        let (status, answer) = node.get(path).unwrap();
        assert!((400..500).contains(&status), "{path}: {status} {answer}");
        check_problem(path, &answer);
    }
    // What is no HTTP at all is not answered as if it were.
    for bytes in [&binary[..], b"\0\0\0\0\r\n\r\n", b"GET / HTTP/9.9\r\n\r\n", b"SSH-2.0-x\r\n\r\n"] {
        let answer = node.raw(bytes).unwrap();
        assert!(!answer.starts_with("HTTP/1.1 200"), "{answer}");
    }
    assert!(network.nodes[0].is_running());
    network.wait_height(network.height() + 2);
    network.check_logs();
}

fn check_problem(path: &str, answer: &str) {
    let problem: serde_json::Value =
        serde_json::from_str(answer).unwrap_or_else(|error| panic!("{path}: {error}: {answer}"));
    assert!(!text(&problem, "detail").is_empty(), "{path}: {answer}");
    assert!(number(&problem, "status").is_none() && problem["status"].is_u64(), "{path}: {answer}");
}
