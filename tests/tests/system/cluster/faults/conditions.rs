//! A node in each health condition gives one verdict, wherever it is shown. The alert rules select the metric that is compared
//! here, and the browser tests compare the explorer with the API.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use std::collections::BTreeSet;
use std::time::Duration;
use syndic_tests::faults::links::Links;
use syndic_tests::faults::wrong_clock::Clock;
use syndic_tests::network::cluster::Cluster;
use syndic_tests::network::conditions::{doctor, wait_for_verdicts};
use syndic_tests::network::members::{decide, replace_node_key};
use syndic_tests::network::processes::{Network, Node};
use syndic_tests::network::shell::checkout;
use syndic_tests::network::{ports, time};

const CODES: [&str; 4] = ["AB", "CD", "EF", "GH"];
const PARAMETERS: &str = "idle_interval = 2000\nepoch_length = 3600000";
/// The place of a standby or a replica of AB.
const OTHER: usize = 4;

/// What is done to the network, the node that is asked, and its verdicts. Each step builds on the ones before it.
type Step = (fn(&mut Network), usize, &'static [(&'static str, &'static str)]);

const STOPPED_PEERS: &[Step] = &[
    (
        |_| {},
        0,
        &[("node", "ok"), ("seat", "ok"), ("membership", "ok"), ("quorum", "ok"), ("clock", "ok"), ("history", "ok")],
    ),
    (|network| cut(network, 1, 2), 0, &[("relaying", "warning"), ("node", "ok")]),
    (|network| cut(network, 0, 3), 0, &[("link", "failed")]),
    (|network| network.nodes[3].kill(), 0, &[("link", "failed"), ("quorum", "warning"), ("node", "ok")]),
    (|network| network.nodes[2].kill(), 0, &[("node", "failed"), ("quorum", "failed"), ("seat", "failed")]),
    (|network| network.nodes[1].kill(), 0, &[("clock", "unknown")]),
];

const MISTAKES: &[Step] = &[
    (|network| Clock::distrusted(&mut network.nodes[1]).set_milliseconds_ahead(400), 1, &[("clock", "warning")]),
    (|network| Clock::distrusted(&mut network.nodes[1]).set_ahead(2), 1, &[("clock", "failed")]),
    (|network| Clock::distrusted(&mut network.nodes[1]).set_ahead(0), 1, &[("clock", "ok")]),
    (|network| reload(&network.nodes[0], "ready_late = 6"), 0, &[("restart", "warning")]),
    (register_a_key_that_no_machine_has, 2, &[("seat", "warning"), ("node", "ok")]),
    (reload_a_broken_file, 0, &[("reload", "warning")]),
    (
        |network| restart(network, 3, |node| drop(node.maintain(&["new-vote-key"]).done())),
        3,
        &[("seat", "failed"), ("node", "ok")],
    ),
    (|network| decide(network, &["--suspend", "GH"], &["CD", "EF", "IJ"]), 3, &[("membership", "failed")]),
];

const ACCESS: &[Step] = &[
    (serve_tls_briefly, 0, &[("certificate", "warning"), ("authority", "ok"), ("credential", "warning")]),
    (
        |network| {
            restart(network, 1, |node| {
                node.configure(&format!("bank_database = \"host=127.0.0.1 port={} user=a\"", ports::lease()))
            })
        },
        1,
        &[("bank-store", "failed"), ("node", "ok")],
    ),
    (|_| Cluster::skip(Duration::from_secs(3 * 86_400)), 0, &[("certificate", "failed")]),
    (
        |network| std::fs::write(network.nodes[0].directory.join("credentials.json"), "{").unwrap(),
        0,
        &[("credentials-file", "warning")],
    ),
];

const DAMAGE: &[Step] = &[
    (damage_a_table_that_only_a_backup_reads, 3, &[("damage", "failed")]),
    (move_the_stores_aside, 3, &[("node", "ok"), ("history", "ok")]),
];

const TIME: &[Step] = &[
    (|_| {}, 0, &[("reveal-chain", "warning")]),
    (|network| Clock::distrusted(&mut network.nodes[1]).set_ahead(86_400), 1, &[("clock-jump", "warning")]),
    (follow_chain_time, 2, &[("chain-time", "warning")]),
];

const TWO_MACHINES: &[Step] = &[
    (|network| network.add_standby(0), OTHER, &[("seat", "ok"), ("partner", "ok"), ("node", "ok")]),
    (|network| cut(network, OTHER, 1), OTHER, &[("standby-links", "warning")]),
    (|network| cut(network, OTHER, 0), OTHER, &[("seat", "unknown"), ("partner", "warning"), ("failover", "failed")]),
    (|network| Links::between(network).mend(), OTHER, &[("partner", "ok")]),
    (
        |network| drop(replace_node_key(network, &network.nodes[0], &["CD", "EF"])),
        OTHER,
        &[("node-key", "failed"), ("node", "failed")],
    ),
];

const REPLICA: &[Step] = &[
    (add_replica, OTHER, &[("upstream", "ok"), ("seat", "ok"), ("node", "ok")]),
    (
        |network| restart(network, 0, |node| node.configure("observe = true")),
        OTHER,
        &[("seat", "failed"), ("node", "ok")],
    ),
    (|network| assert!(network.nodes[OTHER].stop().success()), 0, &[("replica", "warning")]),
    (
        lose_batches_without_an_upstream,
        OTHER,
        &[("upstream", "failed"), ("history", "warning"), ("backfill", "warning")],
    ),
];

/// The conditions that need real processes or other servers. Their tests call `wait_for_verdicts`.
const ELSEWHERE: [&str; 3] = ["duplicate", "evidence", "disk"];
/// No system test brings these about.
const UNTESTED: [&str; 3] = ["signature-backend", "gateway", "oidc"];

fn cut(network: &Network, one: usize, other: usize) {
    let links = Links::between(network);
    for (from, to) in [(one, other), (other, one)] {
        links.set(from, to, |link| link.is_cut = true);
    }
}

fn reload(node: &Node, setting: &str) {
    node.configure(setting);
    node.reload();
}

fn restart(network: &mut Network, place: usize, meanwhile: impl Fn(&Node)) {
    assert!(network.nodes[place].stop().success());
    meanwhile(&network.nodes[place]);
    network.nodes[place].start();
}

fn reload_a_broken_file(network: &mut Network) {
    let file = network.nodes[0].directory.join("node.toml");
    let valid = std::fs::read(&file).unwrap();
    reload(&network.nodes[0], "peerz = 1");
    std::fs::write(file, valid).unwrap();
}

fn register_a_key_that_no_machine_has(network: &mut Network) {
    let (directory, key) = (network.argument("elsewhere"), network.new_key("elsewhere.key"));
    let init = ["init", "--institution", "EF", "--dir", &directory, "--operator-key", &key, "--reveal-links", "1024"];
    network.nodes[2].maintain(&init).done();
    let (file, operator) = (network.argument("elsewhere/institution.json"), network.argument("EF.key"));
    network.syndic(&["institution", "stand", "EF", "--file", &file, "--key", &operator, "--force"]).done();
}

fn serve_tls_briefly(network: &mut Network) {
    restart(network, 0, |node| {
        node.configure(&format!("api = \"127.0.0.1:{},https://127.0.0.1:{}\"", node.api, ports::lease()));
        node.maintain(&["certificate", "new", "--host", "localhost", "--expires", "2d"]).done();
        node.token("brief", &["--role", "reader", "--expires", "10d"]);
    });
}

fn damage_a_table_that_only_a_backup_reads(network: &mut Network) {
    network.open("AB", 1, &network.new_key("holder.key"));
    network.wait_height(network.height());
    // The first start checks the batches, and later ones trust that.
    restart(network, 3, |_| {});
    network.wait_ready();
    time::sleep(Duration::from_secs(2));
    restart(network, 3, |node| {
        let files = std::fs::read_dir(node.directory.join("data/batches")).unwrap().map(|file| file.unwrap().path());
        let tables = files.filter(|path| path.extension().is_some_and(|ending| ending == "sst"));
        let largest = tables.max_by_key(|path| path.metadata().unwrap().len()).unwrap();
        let mut bytes = std::fs::read(&largest).unwrap();
        bytes[2] ^= 1;
        std::fs::write(largest, bytes).unwrap();
        let refused = node.maintain(&["backup", "refused"]);
        assert!(refused.err.contains("is damaged"), "{refused:?}");
    });
}

fn move_the_stores_aside(network: &mut Network) {
    restart(network, 3, |node| {
        for store in ["chain", "batches"] {
            std::fs::rename(node.directory.join("data").join(store), node.directory.join(store)).unwrap();
        }
    });
    network.wait_ready();
    assert!(!network.nodes[3].get("/v1/health").unwrap().1.contains("damage"));
}

fn follow_chain_time(network: &mut Network) {
    let at = |ahead: u64| syndic_types::time_text::utc(time::now().saturating_add(ahead));
    restart(network, 2, |node| node.configure(&format!("chain_time = \"{}@{}\"", at(3_600_000), at(0))));
}

fn add_replica(network: &mut Network) {
    network.open("AB", 1, &network.new_key("holder.key"));
    let replica = network.add_replica(&[network.as_upstream(0)]);
    network.nodes[0].serve_replicas(&[&replica]);
    network.nodes[OTHER].start();
}

fn lose_batches_without_an_upstream(network: &mut Network) {
    network.nodes[0].kill();
    std::fs::remove_dir_all(network.nodes[OTHER].directory.join("data/batches")).unwrap();
    network.nodes[OTHER].start();
}

/// The exit status of `doctor` on the stopped node of CD, while something listens at its peers' addresses.
fn status_while_stopped(network: &Network, options: &[&str]) -> i32 {
    let _peers = [0, 2, 3].map(|place| std::net::TcpListener::bind(("127.0.0.1", network.nodes[place].listen)));
    network.nodes[1].maintain(&[&["doctor"], options].concat()).status
}

fn check(mut network: Network, steps: &[Step]) {
    network.start_all();
    for (act, place, expected) in steps {
        act(&mut network);
        wait_for_verdicts(&network, &network.nodes[*place], expected);
    }
}

#[test]
fn while_peers_are_cut_off_or_stop() {
    check(Cluster::always_virtual(&CODES, PARAMETERS), STOPPED_PEERS);
}

#[test]
fn after_an_operators_mistakes() {
    check(Cluster::always_virtual(&["AB", "CD", "EF", "GH", "IJ"], PARAMETERS), MISTAKES);
}

#[test]
fn while_certificates_credentials_and_the_bank_store_fail() {
    check(Cluster::always_virtual(&CODES, PARAMETERS), ACCESS);
}

#[test]
fn while_time_or_reveal_chains_run_out() {
    check(Cluster::found_with_reveal_links(&CODES, "idle_interval = 2000", 1024), TIME);
}

#[test]
fn after_a_backup_has_found_damage() {
    check(Cluster::always_virtual(&CODES, PARAMETERS), DAMAGE);
}

#[test]
fn on_a_standby() {
    check(Cluster::always_virtual(&CODES, PARAMETERS), TWO_MACHINES);
}

#[test]
fn on_a_replica() {
    check(Cluster::always_virtual(&CODES, PARAMETERS), REPLICA);
}

#[test]
fn the_tables_the_reference_and_the_node_have_the_same_conditions() {
    let read = |path: &str| std::fs::read_to_string(checkout().join(path)).unwrap();
    let page = read("docs/reference/health-conditions.md");
    let tables = page.split("\n## ").filter(|section| section.starts_with("Conditions"));
    let listed =
        BTreeSet::from_iter(tables.flat_map(str::lines).filter_map(|line| line.strip_prefix("| `")?.split('`').next()));
    let steps = [STOPPED_PEERS, MISTAKES, ACCESS, DAMAGE, TIME, TWO_MACHINES, REPLICA].concat();
    let tested = steps.iter().flat_map(|(.., expected)| expected.iter().map(|(name, _)| *name));
    assert_eq!(BTreeSet::from_iter(tested.chain(ELSEWHERE).chain(UNTESTED)), listed);
    let files =
        [".rs", "/links.rs", "/upkeep.rs", "/voting.rs"].map(|end| read(&format!("api/src/routes/conditions{end}")));
    let source: String = files.concat().split_whitespace().collect();
    let names = ["HealthCondition::new(\"", "=>(\"", "judge(\"", "expiry(\""]
        .into_iter()
        .flat_map(|start| source.split(start).skip(1));
    assert_eq!(BTreeSet::from_iter(names.filter_map(|rest| rest.split('"').next())), listed);
}

#[test]
fn doctor_judges_a_node_with_only_tls_and_answers_for_the_machine_on_which_it_runs() {
    let mut network = Cluster::always_virtual(&CODES, PARAMETERS);
    let (node, metrics) = (&network.nodes[0], ports::lease());
    node.maintain(&["certificate", "new", "--host", "localhost"]).done();
    node.token("operator", &["--role", "operator"]);
    node.configure(&format!("api = \"https://127.0.0.1:{}\"", node.api));
    node.configure(&format!("metrics = \"127.0.0.1:{metrics}\""));
    let stopped = node.maintain(&["doctor", "--json"]).json();
    assert_eq!(stopped["is_healthy"], false, "{stopped}");
    assert!(node.maintain(&["doctor", "--if-stopped"]).err.contains("cannot tell"));
    network.nodes.iter_mut().for_each(Node::start);
    let wait_doctor = |network: &Network, options: &[&str], status: i32, part: &str| {
        network.wait(part, || {
            let said = doctor(&network.nodes[0], options);
            (said.status == status && said.out.contains(part)).then_some(())
        });
    };
    wait_doctor(&network, &["--json"], 0, "\"is_healthy\":true");
    wait_doctor(&network, &["--if-stopped"], 0, "3 of 4");
    assert!(network.nodes[1].stop().success());
    assert_eq!([&[][..], &["--strict"]].map(|options| status_while_stopped(&network, options)), [0, 1]);
    network.nodes[1].start();
    network.nodes[3].kill();
    wait_doctor(&network, &["--if-stopped"], 1, "already unavailable: GH");
    network.nodes[2].kill();
    wait_doctor(&network, &[], 1, "cannot reach a quorum");
}
