//! The API under attack: what is malformed, forged, late or endless is refused with a problem that says what and where,
//! and the payments of others go on in their time.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use std::time::Duration;
use syndic_testkit::assert_timing;
use syndic_tests::byzantine::flood::{Background, Held, allow_many_files, head, reading};
use syndic_tests::byzantine::measure::{Watch, metric, open_handles, process_of};
use syndic_tests::byzantine::payments::Payments;
use syndic_tests::network::processes::{Network, Node, text};
use syndic_types::codec::{List, encode};
use syndic_types::numbers::Timestamp;
use syndic_types::signature::{SecretKey, Signature};
use syndic_types::transaction::{SignedTransaction, Transaction, signers_of};

const CODES: [&str; 4] = ["AB", "CD", "EF", "GH"];
const BYTES: &str = "application/octet-stream";
const JSON: &str = "application/json";
/// What a node may take here, whatever anybody does to its API: it takes about 60 MiB when it is quiet, and 64 MiB of
/// bodies may be under way.
const RESIDENT_MAX: u64 = 300 * 1024 * 1024;

/// The handles that a node may have open beyond those of a quiet one: its API's connections, with a seat, waiting for one and
/// just taken, and the files that its stores open meanwhile. Some 2,200 are tried.
const HANDLES_MORE_MAX: usize = 1024 + 128 + 384 + 128;

/// The API has one worker less than there are processors: an attack leaves most of one to agreement and execution.
#[track_caller]
fn check_processors(what: &str, taken: f64) {
    let workers = std::thread::available_parallelism().map_or(1, |all| usize::max(all.get() - 1, 1));
    assert_timing!(taken <= workers as f64 + 0.4, "{what}: it takes {taken:.2} processors");
}

/// Expects a problem with an HTTP status and a code, in whose detail or field the place of the fault is named.
#[track_caller]
fn check_refused(what: &str, (status, answer): (u16, String), expected: u16, code: &str, says: &str) {
    assert_eq!(status, expected, "{what}: {answer}");
    let problem: serde_json::Value =
        serde_json::from_str(&answer).unwrap_or_else(|error| panic!("{what}: {error}: {answer}"));
    assert_eq!(text(&problem, "code"), code, "{what}: {answer}");
    let field = problem.get("field").and_then(serde_json::Value::as_str).unwrap_or_default();
    let detail = text(&problem, "detail");
    assert!(detail.contains(says) || field.contains(says), "{what}: no {says:?} in {answer}");
}

#[test]
fn bodies_that_are_no_requests_are_refused_and_the_problem_says_where() {
    let network = Network::running(&CODES[..4]);
    let node = &network.nodes[0];
    let post = |path: &str, kind: &str, body: &[u8]| node.post(path, kind, body).unwrap();
    let (one, many) = ("/v1/transactions", "/v1/transactions/batch");
    let deep = [vec![b'['; 200_000], vec![b']'; 200_000]].concat();
    let deep_field = [b"{\"ids\":".to_vec(), deep.clone(), b"}".to_vec()].concat();
    check_refused("deep", post("/v1/transactions/query", JSON, &deep), 400, "malformed", "line 1 column");
    check_refused("deep in a field", post("/v1/transactions/query", JSON, &deep_field), 400, "malformed", "column 8");
    check_refused("cut", post(one, JSON, b"{\"transaction\":\"00"), 400, "malformed", "line 1 column 18");
    check_refused("unknown", post(one, JSON, b"{\"transfer\":1}"), 400, "malformed", "transfer");
    check_refused("nothing", post(one, BYTES, b""), 400, "malformed", "decode");
    check_refused("plain text", post(one, "text/plain", b"{}"), 415, "malformed", "application/json");
    check_refused("a form", post(one, "application/x-www-form-urlencoded", b"a=b"), 415, "malformed", "Content-Type");
    // The node answers and closes while the body is still being sent, which an HTTP client reports as an error.
    let oversized = |path: &str, length: usize| {
        let head = format!("POST {path} HTTP/1.1\r\nhost: localhost\r\nconnection: close\r\ncontent-type: {BYTES}\r\n");
        let answer =
            node.raw(&[format!("{head}content-length: {length}\r\n\r\n").into_bytes(), vec![1; length]].concat());
        let answer = answer.unwrap();
        let (head, body) = answer.split_once("\r\n\r\n").unwrap();
        (head.split(' ').nth(1).unwrap().parse().unwrap(), body.to_owned())
    };
    check_refused("large", oversized(one, 600 * 1024), 413, "malformed", "524288");
    check_refused("larger", oversized(many, 9 * 1024 * 1024), 413, "malformed", "8388608");
    let lie = [&u32::MAX.to_le_bytes()[..], b"short"].concat();
    check_refused("a lie about a length", post(many, BYTES, &lie), 400, "malformed", "transaction 0");
    check_refused("within a length", post(many, BYTES, &[0, 0, 0, 0, 0, 0]), 400, "malformed", "transaction 1");
    let numbers = post("/v1/transactions/prepare", JSON, b"{\"signers\":[],\"instructions\":[],\"reference\":\"0\"}");
    check_refused("a short reference", numbers, 400, "malformed", "reference");
    check_raw(node);
    network.check_logs();
}

/// What breaks the rules of HTTP itself.
fn check_raw(node: &Node) {
    let begins = |what: &str, bytes: &[u8], expected: &str| {
        let answer = node.raw(bytes).unwrap();
        assert!(answer.starts_with(expected), "{what}: {answer}");
    };
    let of = |lines: &str| format!("POST /v1/transactions HTTP/1.1\r\nhost: localhost\r\n{lines}\r\n").into_bytes();
    let huge = of("content-type: application/octet-stream\r\ncontent-length: 99999999999\r\n");
    begins("a body of 100 GB", &huge, "HTTP/1.1 413 ");
    begins("no number", &of("content-length: 1e3\r\n"), "HTTP/1.1 400 ");
    let twice = of("content-length: 2\r\ncontent-length: 3\r\n\r\n{}");
    begins("two lengths", &twice, "HTTP/1.1 400 ");
    begins("a header of a megabyte", &of(&format!("x: {}\r\n", "y".repeat(1 << 20))), "HTTP/1.1 431 ");
    let many: String = (0..2000).map(|number| format!("x{number}: y\r\n")).collect();
    begins("2000 headers", &of(&many), "HTTP/1.1 431 ");
    // A chunked body that never ends is cut off at the limit.
    let chunk = [b"10000\r\n".to_vec(), vec![7; 0x10000], b"\r\n".to_vec()].concat();
    let endless = of("content-type: application/octet-stream\r\ntransfer-encoding: chunked\r\n");
    begins("chunks without end", &[endless, chunk.repeat(20)].concat(), "HTTP/1.1 413 ");
    // Requests on top of each other are answered one by one, in order.
    let last = "GET /v1/blocks/0 HTTP/1.1\r\nhost: localhost\r\nconnection: close\r\n\r\n";
    let pipelined = [reading("/health/live").repeat(500), last.into()].concat();
    let answer = node.raw(&pipelined).unwrap();
    assert_eq!(answer.matches("HTTP/1.1 200 OK").count(), 501);
    assert!(answer.rfind("live\n").unwrap() < answer.rfind("state_root").unwrap());
}

/// Transactions that must not be executed: what is wrong, the transaction, and the status, code and words expected.
fn forged(payments: &Payments) -> Vec<(&'static str, Vec<u8>, u16, &'static str, &'static str)> {
    let other = SecretKey::from_seed(&[9; 32]);
    let key = || payments.key.clone();
    let signed = |content: Transaction| content.sign(&[key()]);
    let changed = |change: &dyn Fn(&mut Transaction)| {
        let mut content = payments.unsigned();
        change(&mut content);
        content
    };
    let good = signed(payments.unsigned());
    let mut foreign = payments.chain;
    foreign.0 = syndic_types::hash::Digest::from_bytes([3; 32]);
    let both = [key(), other.clone()];
    let two = changed(&|content| content.signers = signers_of(&both)).sign(&both);
    let mut stripped = two.clone();
    stripped.signatures = List::try_from(vec![two.signatures[0]]).unwrap();
    let mut swapped = two.clone();
    swapped.signatures = List::try_from(vec![two.signatures[1], two.signatures[0]]).unwrap();
    let mut unsigned = good.clone();
    unsigned.signatures = List::new();
    let mut wrong_key = good.clone();
    wrong_key.signatures = List::try_from(vec![other.sign_digest(&good.content.id().0)]).unwrap();
    let mut changed_after = good.clone();
    changed_after.content.valid_until = changed_after.content.valid_until.saturating_add(1);
    let twice = changed(&|content| content.signers = vec![payments.key.public(); 2].try_into().unwrap());
    let signature = payments.key.sign_digest(&twice.id().0);
    let twice = SignedTransaction { content: twice, signatures: vec![signature; 2].try_into().unwrap() };
    let strangers = changed(&|content| content.signers = signers_of(std::slice::from_ref(&other))).sign(&[other]);
    let at = |index: usize, byte: u8| {
        let mut bytes = encode(&good);
        bytes[index] = byte;
        bytes
    };
    let tag = encode(&good).len() - encode(&good.signatures).len() + 1;
    let instruction = encode(&good.content).len() - encode(&payments.transfer(1)).len();
    let overflow = |amounts: [u64; 2]| {
        let both: Vec<_> = amounts.map(|amount| payments.transfer(amount)).into();
        encode(&signed(changed(&|content| content.instructions = both.clone().try_into().unwrap())))
    };
    vec![
        ("wrong chain", encode(&signed(changed(&|content| content.chain = foreign))), 400, "malformed", "chain"),
        ("expired", encode(&signed(changed(&|c| c.valid_until = payments.long_ago()))), 410, "expired", ""),
        ("far ahead", encode(&signed(changed(&|c| c.valid_until = Timestamp::MAX))), 422, "too-far-ahead", ""),
        ("unsigned", encode(&unsigned), 400, "malformed", "1 signers, but 0 signatures"),
        ("signed by another key", encode(&wrong_key), 400, "malformed", "signature of"),
        ("changed after signing", encode(&changed_after), 400, "malformed", "signature of"),
        ("stripped of a signature", encode(&stripped), 400, "malformed", "2 signers, but 1 signatures"),
        ("signatures in another order", encode(&swapped), 400, "malformed", "signature of"),
        ("a signer twice", encode(&twice), 400, "malformed", "ascending"),
        ("signed by who has no say", encode(&strangers), 422, "refused-dry-run", "instruction 0"),
        ("unknown version", at(0, 2), 400, "malformed", "decode"),
        ("unknown signature scheme", at(tag, 9), 400, "malformed", "decode"),
        ("unknown instruction", at(instruction, 250), 400, "malformed", "decode"),
        ("one byte too many", [encode(&good), vec![0]].concat(), 400, "malformed", "1 bytes follow"),
        ("cut off", encode(&good)[..90].to_vec(), 400, "malformed", "decode"),
        ("more than there is", overflow([1, u64::MAX]), 422, "refused-dry-run", "instruction 1"),
        ("a sum that overflows", overflow([u64::MAX, u64::MAX]), 422, "refused-dry-run", "instruction 0"),
        ("nothing", overflow([1, 0]), 422, "refused-dry-run", "instruction 1"),
    ]
}

#[test]
fn transactions_that_must_not_be_executed_are_refused_alone_and_among_good_ones() {
    let network = Network::running(&CODES);
    let mut payments = Payments::prepare(&network);
    let node = &network.nodes[1];
    let accepted = metric(node, "transactions_accepted_total");
    let forged = forged(&payments);
    for (what, bytes, status, code, says) in &forged {
        check_refused(what, node.post("/v1/transactions", BYTES, bytes).unwrap(), *status, code, says);
        let body = format!("{{\"transaction\":\"{}\"}}", hex::encode(bytes));
        let (same, answer) = node.post("/v1/transactions", JSON, body.as_bytes()).unwrap();
        assert_eq!(same, *status, "{what} as JSON: {answer}");
    }
    assert_eq!(metric(node, "transactions_accepted_total"), accepted);
    // Each between two good ones: those are taken, it is not.
    let good: Vec<SignedTransaction> =
        (0..=forged.len()).map(|_| payments.unsigned().sign(std::slice::from_ref(&payments.key))).collect();
    let mut body = Vec::new();
    let mut put = |bytes: &[u8]| body.extend([&u32::try_from(bytes.len()).unwrap().to_le_bytes(), bytes].concat());
    for (good, (_, bytes, ..)) in good.iter().zip(&forged) {
        put(&encode(good));
        put(bytes);
    }
    put(&encode(good.last().unwrap()));
    let (status, answer) = node.post("/v1/transactions/batch", BYTES, &body).unwrap();
    assert_eq!(status, 200, "{answer}");
    let answer: serde_json::Value = serde_json::from_str(&answer).unwrap();
    let items = answer["items"].as_array().unwrap();
    assert_eq!(items.len(), 2 * forged.len() + 1);
    for (place, item) in items.iter().enumerate() {
        assert_eq!(item["is_accepted"], place % 2 == 0, "{place}: {item}");
    }
    for transaction in &good {
        let (status, outcome) = node.get(&format!("/v1/transactions/{}?wait=20000", transaction.content.id())).unwrap();
        assert!(status == 200 && outcome.contains("\"applied\""), "{outcome}");
        payments.note_paid();
    }
    check_replays(&network, &mut payments);
    payments.check(&network, &network.nodes);
    network.check_same_chain();
    network.check_logs();
}

/// The same signed transaction again and again, everywhere: one receipt, paid once.
fn check_replays(network: &Network, payments: &mut Payments) {
    let signed = payments.unsigned().sign(std::slice::from_ref(&payments.key));
    let bytes = encode(&signed);
    let mut receipts = std::collections::BTreeSet::new();
    for _ in 0..3 {
        for node in &network.nodes {
            let (status, answer) = node.post("/v1/transactions?wait=20000", BYTES, &bytes).unwrap();
            let answer: serde_json::Value = serde_json::from_str(&answer).unwrap();
            assert!(status == 200 && answer["state"] == "applied", "{status} {answer}");
            receipts.insert((text(&answer, "height"), answer["position"].to_string()));
        }
    }
    payments.note_paid();
    assert_eq!(receipts.len(), 1, "one id has several receipts: {receipts:?}");
}

/// Connections that hang in every state, hundreds at once.
fn hang(node: &Node) -> Vec<(&'static str, Held)> {
    let batch = head("/v1/transactions/batch", BYTES, 4 << 20);
    let unknown = format!("/v1/transactions/{}?wait=60000", "ab".repeat(32));
    let stopped = [batch.clone(), vec![0; 256 * 1024]].concat();
    vec![
        ("silent", Held::silent(node, 200, b"")),
        ("heads that drip", Held::dripping(node, 300, b"GET /v1/status HTTP/1.1\r\nhost: localhost\r\nx: ")),
        ("idle after a request", Held::silent(node, 300, &reading("/health/live"))),
        ("bodies that drip", Held::dripping(node, 200, &batch)),
        ("uploads that stop", Held::silent(node, 200, &stopped)),
        ("bodies that never begin", Held::silent(node, 200, &head("/v1/transactions", BYTES, 500_000))),
        ("waits for what never comes", Held::silent(node, 300, &reading(&unknown))),
        ("subscribers", Held::silent(node, 300, &reading("/v1/events?after=0:0"))),
        ("answers that nobody reads", Held::silent(node, 100, &reading("/v1/genesis").repeat(200))),
    ]
}

#[test]
fn payments_go_on_in_time_while_hundreds_of_connections_hang() {
    allow_many_files(8_000);
    let network = Network::running(&CODES);
    let mut payments = Payments::prepare(&network);
    let (node, process) = (&network.nodes[..1], process_of(&network.nodes[0]));
    let handles = open_handles(process);
    let mut watch = Watch::of(node);
    let taken = payments.check_attack("hanging connections", node, &mut watch, || hang(&node[0]));
    check_processors("hanging connections", taken);
    let held = hang(&node[0]);
    // The command line works too, and so does a file of many transactions at once.
    let balance = network.syndic(&["--node", &node[0].url(), "balance", &payments.payer.to_string()]);
    assert_eq!(balance.status, 0, "{balance:?}");
    let many: Vec<u8> = (0..500)
        .flat_map(|_| {
            let bytes = encode(&payments.unsigned().sign(std::slice::from_ref(&payments.key)));
            payments.note_paid();
            [u32::try_from(bytes.len()).unwrap().to_le_bytes().to_vec(), bytes].concat()
        })
        .collect();
    let start = std::time::Instant::now();
    let (status, answer) = node[0].post("/v1/transactions/batch", BYTES, &many).unwrap();
    assert!(status == 200 && answer.matches("\"is_accepted\":true").count() == 500, "{status}: {answer}");
    assert_timing!(start.elapsed() < Duration::from_secs(5), "a batch took {:?}", start.elapsed());
    let peak = watch.look();
    println!("at most {} MiB and {} handles", peak.resident >> 20, peak.handles);
    assert!(peak.resident < RESIDENT_MAX, "{} MiB", peak.resident >> 20);
    assert!(peak.handles < handles + HANDLES_MORE_MAX, "{} handles, {handles} before", peak.handles);
    assert!(metric(&node[0], "connections_dropped_total") > 0);
    drop(held);
    network.wait("the handles are given back", || (open_handles(process) < handles + 50).then_some(()));
    payments.check(&network, &network.nodes);
    network.check_logs();
}

#[test]
fn payments_go_on_in_time_while_nonsense_floods_in() {
    let network = Network::running(&CODES);
    let mut payments = Payments::prepare(&network);
    let node = &network.nodes[..1];
    let mut watch = Watch::of(node);
    let mut bad = payments.unsigned().sign(std::slice::from_ref(&payments.key));
    bad.signatures = List::try_from(vec![Signature::Ed25519([1; 64])]).unwrap();
    let bad = encode(&bad);
    let framed = [u32::try_from(bad.len()).unwrap().to_le_bytes().to_vec(), bad.clone()].concat().repeat(1000);
    let floods: [(&str, &str, &str, Vec<u8>, u16); 4] = [
        ("bad signatures one by one", "/v1/transactions", BYTES, bad, 400),
        ("bad signatures by the thousand", "/v1/transactions/batch", BYTES, framed, 200),
        ("JSON that is too deep", "/v1/transactions/query", JSON, vec![b'['; 500_000], 400),
        ("what is no transaction", "/v1/transactions", BYTES, vec![255; 500_000], 400),
    ];
    for (what, path, kind, body, expected) in floods {
        let url = format!("127.0.0.1:{}", node[0].api);
        let request = [head(path, kind, body.len()), body].concat();
        let once = move || flood_once(&url, &request, expected);
        assert!(once(), "{what}: it is not answered with {expected}");
        let flood = move || {
            once();
        };
        check_processors(what, payments.check_attack(what, node, &mut watch, || Background::of(4, &flood)));
    }
    let peak = watch.look();
    assert!(peak.resident < RESIDENT_MAX, "{} MiB", peak.resident >> 20);
    assert!(metric(&node[0], "transactions_refused_at_entry_total") > 1_000);
    let log = node[0].log();
    assert!(log.len() < 64 * 1024, "the flood wrote {} bytes into the log", log.len());
    payments.check(&network, &network.nodes);
    network.check_logs();
}

/// Sends one request and reads the beginning of its answer.
fn flood_once(address: &str, request: &[u8], expected: u16) -> bool {
    use std::io::{Read, Write};
    let Ok(mut stream) = std::net::TcpStream::connect(address) else { return false };
    stream.set_read_timeout(Some(Duration::from_secs(20))).unwrap();
    if stream.write_all(request).is_err() {
        return false;
    }
    let mut begin = [0; 12];
    stream.read_exact(&mut begin).is_ok() && begin.ends_with(expected.to_string().as_bytes())
}

#[test]
fn what_was_refused_by_a_full_queue_is_never_paid() {
    let mut network = Network::running(&CODES);
    let mut payments = Payments::prepare(&network);
    // Without a quorum nothing becomes final, and what is taken in piles up.
    for node in &mut network.nodes[2..] {
        assert!(node.stop().success());
    }
    let node = &network.nodes[0];
    let (mut accepted, mut refused) = (0, Vec::new());
    loop {
        assert!(accepted < 100_000, "there is no bound");
        let signed: Vec<SignedTransaction> =
            (0..1000).map(|_| payments.unsigned().sign(std::slice::from_ref(&payments.key))).collect();
        let framed = |signed: &SignedTransaction| {
            let bytes = encode(signed);
            [u32::try_from(bytes.len()).unwrap().to_le_bytes().to_vec(), bytes].concat()
        };
        let body: Vec<u8> = signed.iter().flat_map(framed).collect();
        let (status, answer) = node.post("/v1/transactions/batch", BYTES, &body).unwrap();
        assert_eq!(status, 200, "{answer}");
        let answer: serde_json::Value = serde_json::from_str(&answer).unwrap();
        for (item, signed) in answer["items"].as_array().unwrap().iter().zip(signed) {
            if item["is_accepted"] == true {
                accepted += 1;
                payments.note_paid();
            } else {
                assert_eq!(item["problem"]["code"], "try-later", "{item}");
                refused.push(signed);
            }
        }
        // One alone: what waits to be sealed is counted by a common size, so there may be a little room again.
        let lone = payments.unsigned().sign(std::slice::from_ref(&payments.key));
        let (status, answer) = node.post("/v1/transactions", BYTES, &encode(&lone)).unwrap();
        if status != 202 {
            check_refused("alone", (status, answer), 429, "try-later", "final");
            refused.push(lone);
            break;
        }
        accepted += 1;
        payments.note_paid();
    }
    assert!(refused.len() > 1, "a full queue takes a batch");
    println!("{accepted} were taken before one alone was refused");
    // One institution's pile takes no room from another's.
    let other = payments.unsigned().sign(std::slice::from_ref(&payments.key));
    let (status, answer) = network.nodes[1].post("/v1/transactions", BYTES, &encode(&other)).unwrap();
    assert_eq!(status, 202, "{answer}");
    payments.note_paid();
    network.wait("all is sealed", || {
        let (_, text) = network.nodes[0].get("/metrics").unwrap();
        text.contains("\nsyndic_transactions_waiting_to_seal 0\n").then_some(())
    });
    assert!(network.nodes[0].stop().success());
    for place in [0, 2, 3] {
        network.nodes[place].start();
    }
    network.wait_ready();
    let node = &network.nodes[0];
    let payee = payments.payee.to_string();
    network.wait("what was accepted is paid", || (network.available(node, &payee, "CZK") > accepted).then_some(()));
    for signed in &refused {
        let (status, answer) = node.get(&format!("/v1/transactions/{}", signed.content.id())).unwrap();
        assert!(status == 200 && answer.contains("\"unknown\""), "{answer}");
    }
    payments.check(&network, &network.nodes);
    network.check_logs();
}
