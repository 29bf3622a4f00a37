//! Every route at nodes that are new, behind, cut off, restored and pruned, and on a halted network. Each answer equals a
//! current archive's, is marked, or is refused.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

mod questions;

use questions::Question;
use std::process::Command;
use std::time::Duration;
use syndic_client::api::event::EventsQuery;
use syndic_client::client::Client;
use syndic_client::genesis_file;
use syndic_storage::{BatchStore, ChainStore};
use syndic_tests::network::cluster::Cluster;
use syndic_tests::network::http::CLIENT;
use syndic_tests::network::processes::{Network, Node, Said, programs, text};
use syndic_tests::network::time::{block_on, sleep};

/// Routes whose bodies have a node's own connections, clock or choice of signatures. Only their statuses are compared.
const OWN_BODIES: [&str; 5] = ["/v1/proofs/", "/v1/validators", "/v1/audit", "/v1/standbys", "/v1/blocks"];
/// Routes that depend on which validators a node hears.
const OWN_VERDICTS: [&str; 2] = ["/v1/election", "/v1/proposals/trial"];

#[derive(Debug)]
struct Answer {
    status: u16,
    body: String,
    is_stale: bool,
    lacks_history: bool,
}

fn ask(node: &Node, question: &Question, requires_current: bool) -> Answer {
    let url = format!("{}{}", node.url(), question.path);
    let request = match &question.body {
        Some(body) => CLIENT.post(url).header("content-type", "application/json").body(body.clone()),
        None => CLIENT.get(url),
    };
    block_on(async {
        let response = request.header("syndic-require-current", requires_current.to_string()).send().await.unwrap();
        let [is_stale, lacks_history] =
            ["syndic-stale", "syndic-history-missing"].map(|name| response.headers().contains_key(name));
        let status = response.status().as_u16();
        let body = if question.need == "stream" { String::new() } else { response.text().await.unwrap() };
        Answer { status, body, is_stale, lacks_history }
    })
}

fn syndic(nodes: &str, line: &str) -> Said {
    Said::of(Command::new(programs().join("syndic")).args(["--node", nodes]).args(line.split(' '))).done()
}

fn wait_current(network: &Network, place: usize) {
    network.wait("the node is ready", || network.nodes[place].passes_readiness_probe().then_some(()));
}

/// Fills the ledger, and returns questions about its objects.
fn populate(network: &Network) -> Vec<Question> {
    let (holder, archive) = (network.new_key("holder.key"), &network.nodes[0]);
    let (payer, payee) = (network.open("AB", 1, &holder), network.open("AB", 2, &holder));
    let height = network.height();
    network.wait("the archive has the accounts", || (archive.height() >= height).then_some(()));
    let run = |key: &str, line: &str| {
        let words = line.split(' ').map(|word| word.replace('_', " "));
        let mut command = Command::new(programs().join("syndic"));
        command.args(["--node", &archive.url(), "--json"]).args(words).arg("--key").arg(network.path(key));
        Said::of(&mut command).done();
    };
    let create = |line: &str| {
        run("holder.key", line);
        let history = archive.get(&format!("/v1/accounts/{payer}/history")).unwrap().1;
        text(&serde_json::from_str::<serde_json::Value>(&history).unwrap()["entries"][0], "transaction")
    };
    run("AB.key", "asset create PTS --issuer AB --name Points --decimals 0");
    run("AB.key", "asset create BOND --issuer AB --name Bond --decimals 0");
    run("AB.key", &format!("asset mint PTS 100 --to {payer}"));
    let parties = format!("--from {payer} --to {payee}");
    run("holder.key", &format!("hold reserve rent 2 PTS {parties}"));
    run("holder.key", &format!("mandate grant rent --payer {payer} --creditor {payee} --asset PTS --max-each 3"));
    let objects = [
        ("$OFFER", create(&format!("offer create --from {payer} --give 4_PTS --want 1_BOND"))),
        ("$REQUEST", create(&format!("request create PTS 5 --to {payer}"))),
        ("$TRANSACTION", create(&format!("transfer 1 PTS {parties} --run rent --order 1"))),
        ("$PAYER", payer.clone()),
        ("$PAYEE", payee),
        ("$KEY", holder),
    ];
    questions::all(&serde_json::from_str(&archive.get("/openapi.json").unwrap().1).unwrap(), &objects)
}

fn check_stale(network: &Network, place: usize, case: &str, questions: &[Question]) {
    let node = &network.nodes[place];
    network.wait(case, || node.status()?.get("problem").map(drop));
    for question in questions {
        let answer = ask(node, question, false);
        let is_right = match question.need.as_str() {
            "nothing" => true,
            "current" => answer.status == 503,
            _ => answer.status != 404 && !answer.body.contains("\"is_paid\":false"),
        };
        let claims_completeness = answer.body.contains("\"is_complete\":true");
        assert!(answer.is_stale && is_right && !claims_completeness, "{case}: {question:?}: {answer:?}");
        assert_eq!(ask(node, question, true).status, 503, "{case}: {question:?}");
    }
    assert_eq!(node.get("/v1/assets").unwrap().0, 200, "{case}");
}

fn check_current(network: &Network, place: usize, case: &str, questions: &[Question]) {
    wait_current(network, place);
    let (nodes, mut wrong) = ([&network.nodes[place], &network.nodes[0]], Vec::new());
    for question in questions {
        let [own, archive] = network.wait("both nodes answer at one height", || {
            let before = nodes.map(Node::height);
            let answers = nodes.map(|node| ask(node, question, true));
            (before[0] == before[1] && before == nodes.map(Node::height)).then_some(answers)
        });
        let is_among = |routes: &[&str]| routes.iter().any(|route| question.path.starts_with(route));
        let is_equal = own.status == archive.status && (own.body == archive.body || is_among(&OWN_BODIES));
        // Missing history is no excuse for a route that claims to need only the state.
        let is_marked = own.lacks_history && matches!(question.need.as_str(), "history" | "orders" | "current");
        let is_about_node = question.need == "nothing" || is_among(&OWN_VERDICTS);
        if own.is_stale || archive.is_stale || !(is_equal || is_marked || is_about_node) {
            wrong.push(format!("{question:?}: {own:?}, but the archive: {archive:?}"));
        }
    }
    assert!(wrong.is_empty(), "{case}: {wrong:#?}");
}

fn prune(network: &mut Network, place: usize) {
    assert!(network.nodes[place].stop().success());
    let genesis = genesis_file::parse(&std::fs::read_to_string(network.path("genesis.json")).unwrap()).unwrap();
    let data = network.nodes[place].directory.join("data");
    let (store, _) = ChainStore::open(&data, &genesis).unwrap();
    store.prune(&BatchStore::open(&data, genesis.chain()).unwrap(), 2_000, || true).unwrap().unwrap();
    store.close().unwrap();
    drop(store);
    network.nodes[place].forgo_history();
    network.nodes[place].start();
}

#[test]
fn every_answer_equals_that_of_a_current_archive_or_is_marked_or_refused() {
    let mut network = Cluster::always_virtual(&["AB", "CD", "EF", "GH"], "idle_interval = 5000\nepoch_length = 40000");
    network.start_all();
    let replica = network.add_replica(&[network.as_upstream(0)]);
    let chained = network.add_replica(std::slice::from_ref(&replica.as_upstream));
    let (near, far, backup) = (replica.place, chained.place, network.argument("backup"));
    network.nodes[0].serve_replicas(&[&replica]);
    network.nodes[near].serve_replicas(&[&chained]);
    network.nodes[near].start();
    wait_current(&network, near);
    network.wait("the replica has blocks", || (network.nodes[near].height() >= 2).then_some(()));
    network.nodes[near].maintain(&["backup", &backup]).done();
    let questions = populate(&network);
    network.nodes[far].start();
    check_current(&network, far, "new", &questions);

    network.nodes[0].serve_replicas(&[]);
    check_stale(&network, near, "cut off", &questions);
    check_stale(&network, far, "behind a replica that is cut off", &questions);
    assert_eq!(network.nodes[near].get("/health/serving").unwrap().0, 503);

    assert!(network.nodes[near].stop().success());
    for store in ["data/chain", "data/batches"] {
        std::fs::remove_dir_all(network.nodes[near].directory.join(store)).unwrap();
    }
    network.nodes[near].maintain(&["restore", &backup]).done();
    network.nodes[near].start();
    check_stale(&network, near, "restored", &questions);
    network.nodes[0].serve_replicas(&[&replica]);
    check_current(&network, near, "restored and caught up", &questions);

    wait_current(&network, far);
    prune(&mut network, far);
    check_current(&network, far, "pruned", &questions);
    assert!(network.nodes[far].first_height() > 1);

    Node::kill_all(&mut network.nodes[2..4]);
    check_stale(&network, 0, "halted", &questions);
    check_stale(&network, near, "replica of a halted validator", &questions);
    let paid = questions.iter().find(|question| question.path.starts_with("/v1/orders?")).unwrap();
    for node in [&network.nodes[0], &network.nodes[near]] {
        assert_eq!([node.get("/health/serving").unwrap().0, ask(node, paid, false).status], [200, 200]);
    }
}

#[test]
fn clients_leave_a_replica_that_is_cut_off_or_else_say_that_it_is_stale() {
    let mut network = Cluster::found_with(&["AB", "CD", "EF", "GH"], "idle_interval = 1000");
    network.start_all();
    let replica = network.add_replica(&[network.as_upstream(0)]);
    network.nodes[0].serve_replicas(&[&replica]);
    network.nodes[replica.place].start();
    wait_current(&network, replica.place);
    let urls = [replica.place, 0].map(|place| network.nodes[place].url());
    let client = Client::of_nodes(&urls).unwrap();
    let mut events = client.events(&EventsQuery::default());
    let mut last = block_on(events.next()).unwrap().height.0;

    network.nodes[0].serve_replicas(&[]);
    sleep(Duration::from_secs(15));
    let ended = loop {
        match block_on(events.next()) {
            Ok(event) => last = event.height.0,
            Err(error) => break error,
        }
    };
    assert!(ended.to_string().contains("the stream ended"), "{ended}");
    assert_eq!(block_on(events.next()).unwrap().height.0, last + 1);

    let search = |nodes: &str| syndic(nodes, "payments --end-to-end-id INV-1 --json").json();
    let current = search(&urls.join(","));
    assert!(current["is_complete"] == true && current.get("is_stale").is_none(), "{current}");
    for nodes in [urls[0].clone(), format!("{0},{0}", urls[0])] {
        let stale = search(&nodes);
        assert!(stale["is_complete"] == false && stale["is_stale"] == true, "{stale}");
    }
    assert!(syndic(&urls.join(","), "status").out.contains("not connected to any upstream"));
}
