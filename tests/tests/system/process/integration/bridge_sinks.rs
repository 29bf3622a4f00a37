//! The bridge against a real receiver, database and broker: refusals, TLS, and a standby.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use super::bridge_rig::{AWKWARD, CODES, Ledger, Receiver, Service, program};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::path::Path;
use std::process::Command;
use syndic_client::test_network::TestNetwork;
use syndic_tests::network::ports;
use syndic_tests::network::processes::{Network, Said, programs, text};

fn network() -> Network {
    Network::found_with(&CODES, "idle_interval = 100")
}

fn json_lines(said: Said) -> Vec<Value> {
    said.done().out.lines().map(|line| serde_json::from_str(line).unwrap()).collect()
}

#[test]
fn a_webhook_sets_a_refused_event_aside_only_by_choice_and_replays_it_while_a_standby_waits() {
    let network = network();
    let (tls_url, token) =
        (network.nodes[0].add_tls(), network.nodes[0].token("cd", &["--role", "reader", "--scope", "CD"]));
    let (ledger, shop, strict) = (Ledger::start(network), Receiver::start(), Receiver::start());
    let (refused, later) = (ledger.pay("1", AWKWARD), ledger.pay("2", "rent"));
    let credits = format!("accounts = ['{}']\n", ledger.payee);
    let sinks = format!("{}{credits}dead_letter_after = 2\n{}{credits}", shop.sink("shop"), strict.sink("strict"));
    let active = ledger.bridge("active", "data", &sinks);
    active.wait_past("shop", ledger.network.height());
    active.wait("the strict sink retries", || active.metric("failures_total", "strict") > Some(2));
    assert_eq!([shop.copies(&refused).len(), shop.copies(&later).len(), strict.copies(&later).len()], [0, 1, 0]);
    assert_eq!(["shop", "strict"].map(|sink| active.metric("dead_letters", sink)), [Some(1), Some(0)]);

    let letters = json_lines(active.command(&["dead-letters", "--sink", "shop"]));
    assert!(letters.len() == 1 && letters[0]["event"]["id"] == refused.as_str(), "{letters:?}");
    assert_eq!(active.command(&["replay", "--sink", "shop", "--dead-letters"]).status, 1);
    shop.accept_all();
    strict.accept_all();
    active.command(&["replay", "--sink", "shop", "--dead-letters"]).done();
    assert_eq!(shop.copies(&refused), [letters[0]["event"].clone()]);
    active.wait("the queue is empty", || active.metric("dead_letters", "shop") == Some(0));
    let attempts = json_lines(active.command(&["deliveries", "--sink", "shop", "--event", &refused]));
    let attempts: Vec<_> =
        attempts.iter().map(|line| (line["status"].as_u64().unwrap(), line["replay"] == true)).collect();
    assert_eq!(attempts, [(422, false), (422, false), (422, true), (200, true)]);

    // This one comes from the node.
    active.command(&["replay", "--sink", "shop", "--event", &later]).done();
    let copies = shop.copies(&later);
    assert!(copies.len() == 2 && copies[0] == copies[1], "{copies:?}");
    let debit = active.command(&["replay", "--sink", "shop", "--event", &later.replace(&ledger.payee, &ledger.payer)]);
    assert!(debit.status == 1 && debit.err.contains("has no event"), "{debit:?}");

    let standby = ledger.bridge("standby", "data", &sinks);
    standby.wait("it stands by", || ["standby", "up"].map(|name| standby.metric(name, "shop")) == [Some(1); 2]);
    drop(active);
    let last = ledger.pay("3", "after the takeover");
    standby.wait("it delivers", || !shop.copies(&last).is_empty() && !strict.copies(&last).is_empty());
    assert!(!strict.copies(&refused).is_empty() && !strict.copies(&later).is_empty());
    assert_eq!(standby.metric("failures_total", "shop"), Some(0));

    std::fs::write(ledger.network.path("token"), token).unwrap();
    let (config, ca) = (ledger.network.path("blind.toml"), ledger.network.nodes[0].directory.join("tls/ca.pem"));
    let head = format!("nodes = ['{tls_url}']\ntoken_file = 'token'\nca = '{}'\n{}", ca.display(), shop.sink("blind"));
    std::fs::write(&config, format!("{head}institutions = ['AB', 'ZZ']\naccounts = ['{}']", ledger.payer)).unwrap();
    let blind = Said::of(program().args(["run", "--config"]).arg(&config));
    let reasons = ["AB is outside", "no institution ZZ", &format!("{} is outside", ledger.payer)];
    assert!(blind.status == 1 && reasons.iter().all(|reason| blind.err.contains(reason)), "{blind:?}");
}

/// Runs `replay` for the webhook `shop`, whose data is in `directory/bridge-data`.
fn replay(directory: &Path, nodes: &[&str], shop: &Receiver, arguments: &[&str]) -> Said {
    std::fs::write(directory.join("secret"), Said::of(program().arg("secret")).done().out).unwrap();
    let config = directory.join("bridge.toml");
    std::fs::write(&config, format!("nodes = {nodes:?}\n{}", shop.sink("shop"))).unwrap();
    Said::of(program().args(["replay", "--sink", "shop", "--config"]).arg(&config).args(arguments))
}

#[test]
fn replay_sends_the_dead_letters_behind_one_that_is_refused_again() {
    let (directory, shop) = (tempfile::tempdir().unwrap(), Receiver::start());
    let queue = directory.path().join("bridge-data/shop.dead-letters");
    std::fs::create_dir_all(&queue).unwrap();
    for (id, cursor, remittance) in [("a", "1:0", AWKWARD), ("b", "2:0", "rent"), ("c", "3:0", "rent")] {
        let event = json!({"id": id, "subject": "AB11-1001", "cursor": cursor, "data": {"remittance": remittance}});
        let letter = json!({"time": "2026-01-01T00:00:00.000Z", "reason": "refused", "event": event});
        std::fs::write(queue.join(format!("{id}.json")), letter.to_string()).unwrap();
    }
    // Dead letters are sent without a node.
    let node = format!("http://127.0.0.1:{}", ports::lease());
    let said = replay(directory.path(), &[node.as_str()], &shop, &["--dead-letters"]);
    assert!(said.status == 1 && said.err.contains("1 of 3 dead letters remain"), "{said:?}");
    assert_eq!(shop.accepted().iter().map(|event| event["id"].clone()).collect::<Vec<_>>(), ["b", "c"]);
    assert_eq!(["a.json", "b.json", "c.json"].map(|name| queue.join(name).exists()), [true, false, false]);
}

#[test]
fn replay_refuses_a_cursor_beyond_the_chain_and_warns_when_it_skips_events() {
    let network = TestNetwork::start_with(programs().join("syndic-node"), &[]).unwrap();
    let (directory, shop) = (tempfile::tempdir().unwrap(), Receiver::start());
    let move_to = |cursor: &str| replay(directory.path(), &[network.client().node()], &shop, &["--after", cursor]);
    let stored = || std::fs::read_to_string(directory.path().join("bridge-data/shop.cursor")).unwrap();
    move_to("0:0").done();
    let before = stored();

    let beyond = move_to("999999:0");
    assert!(beyond.status == 1 && beyond.err.contains("the cursor is in block 999999"), "{beyond:?}");
    assert_eq!(stored(), before);

    let (forward, back) = (move_to("now").done(), move_to("0:0").done());
    assert!(forward.err.contains("shop skips any events after 0:0"), "{forward:?}");
    assert!(!back.err.contains("skips"), "{back:?}");
}

/// Makes the server accept only TLS, and the role `certified` only with its certificate.
const REQUIRE_TLS: &str = r"
cp server.key server.crt root.crt data/
chmod 600 data/server.key
chown --reference=data/PG_VERSION data/server.key data/server.crt data/root.crt
printf '%s\n' 'ssl = on' ssl_ca_file=\'root.crt\' 'fsync = off' >> data/postgresql.conf
printf '%s\n' 'hostssl all certified 127.0.0.1/32 cert' 'hostssl all all 127.0.0.1/32 scram-sha-256' > data/pg_hba.conf
";

#[test]
fn a_mirror_connects_in_each_tls_mode_refuses_an_unsuitable_database_and_has_a_standby() {
    let (postgres, port) = (Service::new("postgres"), ports::lease());
    let url = postgres.control("start", Some(port)).done().out.trim().to_owned();
    let psql = format!("{}/psql", postgres.control("install", None).done().out.trim());
    let sql = |query: &str| {
        let mut command = Command::new(&psql);
        Said::of(command.args(["-XAtq", &url, "-c", query]).env("PGCLIENTENCODING", "UTF8"))
            .done()
            .out
            .trim()
            .to_owned()
    };
    sql("CREATE ROLE certified SUPERUSER LOGIN");
    sql("CREATE DATABASE legacy ENCODING 'LATIN1' TEMPLATE template0");
    postgres.shell(REQUIRE_TLS);
    postgres.control("stop", None).done();
    postgres.control("start", Some(port)).done();
    let ledger = Ledger::start(network());
    ledger.pay("1", AWKWARD);

    let (files, server) =
        (postgres.path().display(), format!("hostaddr=127.0.0.1 port={port} user=syndic dbname=postgres"));
    let sink = |name: &str, url: &str, rest: &str| {
        format!(
            "[[postgres]]\nname = '{name}'\nschema = '{name}'\nurl = '{url}'\npassword_file = '{files}/password'\n{rest}\n"
        )
    };
    let (ca, root) = (format!("ca = '{files}/root.crt'"), format!("sslrootcert={files}/root.crt"));
    let as_url = format!("postgresql://syndic@localhost:{port}/postgres?hostaddr=127.0.0.1&sslmode=verify-full&{root}");
    let identity = format!("user=certified sslcert={files}/client.crt sslkey={files}/client.key");
    let sinks = [
        ("with_ca", format!("{server} host=localhost"), ca.as_str(), None),
        ("as_url", as_url, "", None),
        ("any_name", format!("{server} host=other sslmode=verify-ca {root}"), "", None),
        ("required", format!("{server} sslmode=require channel_binding=require"), "", None),
        ("allowed", format!("{server} sslmode=allow"), "", None),
        ("preferred", server.clone(), "", None),
        ("certified", format!("{server} sslmode=require {identity}"), "", None),
        ("wrong_name", format!("{server} host=other sslmode=require"), ca.as_str(), Some("mismatch")),
        ("wrong_ca", format!("{server} sslmode=require sslrootcert={files}/stranger.crt"), "", Some("verify failed")),
        ("anonymous", format!("{server} sslmode=require user=certified"), "", Some("client certificate")),
        ("plain", format!("{server} sslmode=disable"), "", Some("pg_hba.conf")),
        (
            "latin",
            format!("{server} dbname=legacy"),
            "",
            Some("has stopped: the database legacy has the encoding LATIN1"),
        ),
    ];
    let tables: String = sinks.iter().map(|(name, url, rest, _)| sink(name, url, rest)).collect();
    let (modes, height) = (ledger.bridge("modes", "modes", &tables), ledger.network.height());
    for (name, _, _, failure) in &sinks {
        if let Some(reason) = failure {
            modes.wait_for_line(&format!(" {name}"), reason);
            assert_eq!(modes.metric("up", name), Some(0), "{name}");
        } else {
            modes.wait_past(name, height);
            assert_eq!(sql(&format!("SELECT remittance FROM {name}.postings WHERE amount = 100")), AWKWARD);
        }
    }
    drop(modes);

    let mut pair = Vec::from(["one", "two"].map(|name| ledger.bridge(name, name, &sink("pair", &server, ""))));
    let place = ledger.network.wait("a bridge stands by", || {
        pair.iter().position(|own| ["standby", "up"].map(|name| own.metric(name, "pair")) == [Some(1); 2])
    });
    let standby = pair.swap_remove(place);
    standby.wait_past("pair", height);
    drop(pair);
    let operator = ledger.network.argument("AB.key");
    ledger
        .network
        .syndic(&["asset", "create", "NEW", "--issuer", "AB", "--name", "Unminted", "--key", &operator])
        .done();
    ledger.pay("2", "after the takeover");
    standby.wait_past("pair", ledger.network.height());
    assert_eq!(sql("SELECT array_agg(amount ORDER BY amount) FROM pair.postings"), "{-200,-100,100,200,10000}");
    assert_eq!(sql("SELECT name FROM pair.assets WHERE asset = 'NEW'"), "Unminted");
    assert_eq!(standby.metric("failures_total", "pair"), Some(0), "{}", standby.log());
}

/// The ids of the events in a partition's first segment, without repeats. Its records are not compressed.
fn ids_in(segment: &[u8]) -> Vec<String> {
    let (segment, mut seen) = (String::from_utf8_lossy(segment), BTreeSet::new());
    let events = segment.split("{\"cursor\":").skip(1).map(|rest| {
        let json = format!("{{\"cursor\":{rest}");
        serde_json::Deserializer::from_str(&json).into_iter::<Value>().next().unwrap().unwrap()
    });
    events.map(|event| text(&event, "id")).filter(|id| seen.insert(id.clone())).collect()
}

#[test]
#[ignore = "soak"]
fn a_broker_with_mutual_tls_and_a_small_limit_gets_every_event_in_order() {
    let (kafka, ledger, receiver) = (Service::new("kafka"), Ledger::start(network()), Receiver::start());
    let (port, files) = (ports::lease_block(), kafka.path().display());
    let (controller, secure) = (port + 1, port + 2);
    let settings = format!(
        "listeners=PLAINTEXT://127.0.0.1:{port},CONTROLLER://127.0.0.1:{controller},SSL://127.0.0.1:{secure}
         listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SSL:SSL
         ssl.keystore.type=PEM\nssl.keystore.location={files}/broker.pem
         ssl.truststore.type=PEM\nssl.truststore.location={files}/root.crt
         ssl.client.auth=required\nnum.partitions=1\nmessage.max.bytes=16384\n"
    );
    std::fs::write(kafka.path().join("extra.properties"), settings).unwrap();
    kafka.control("start", Some(port)).done();
    let operator = ledger.network.argument("AB.key");
    let bench = ["bench", "--institution", "AB", "--operator-key", &operator, "--accounts", "20", "--transfers", "500"];
    ledger.network.syndic(&bench).done();

    let sink = |name: &str, authority: &str, rest: &str| {
        format!(
            "[[kafka]]\nname = '{name}'\ntopic = '{name}'\n[kafka.properties]\n'bootstrap.servers' = '127.0.0.1:{secure}'
             'security.protocol' = 'ssl'\n'ssl.ca.location' = '{files}/{authority}.crt'
             'ssl.certificate.location' = '{files}/client.crt'\n'ssl.key.location' = '{files}/client.key'\n{rest}\n"
        )
    };
    // The batches of `refused` are above the broker's limit, and those of `fitting` are not.
    let sinks = [
        receiver.sink("shop"),
        sink("fitting", "root", "'batch.size' = '8192'"),
        sink("refused", "root", ""),
        sink("distrusting", "stranger", ""),
    ];
    let (bridge, height) = (ledger.bridge("bridge", "data", &sinks.concat()), ledger.network.height());
    ["shop", "fitting", "refused"].into_iter().for_each(|sink| bridge.wait_past(sink, height));
    bridge.wait_for_line("refused:", "fewer are sent at a time");
    bridge.wait_for_line("SSL handshake failed", "verify failed");
    assert_eq!(bridge.metric("delivered_total", "distrusting"), Some(0));
    let [fitting, refused] = ["fitting", "refused"]
        .map(|topic| ids_in(&std::fs::read(kafka.path().join(format!("data/{topic}-0/{:020}.log", 0))).unwrap()));
    let posted: BTreeSet<String> = receiver.accepted().iter().map(|event| text(event, "id")).collect();
    assert!(posted.len() > 1000 && posted == fitting.iter().cloned().collect::<BTreeSet<_>>());
    assert_eq!(refused, fitting);
}
