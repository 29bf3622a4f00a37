//! `syndic-node dev`, through the Rust fixture, the CLI and both APIs.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use serde_json::{Value, json};
use std::path::Path;
use std::time::Duration;
use syndic_client::api::problem::ProblemKind;
use syndic_client::api::transaction::TransactionState;
use syndic_client::client::ClientError;
use syndic_client::submission::fresh_reference;
use syndic_client::test_network::{TestAccount, TestNetwork};
use syndic_grpc::GetBalancesRequest;
use syndic_grpc::ledger_client::LedgerClient;
use syndic_tests::network::processes::{PATIENCE, Said, number, programs, text, until};
use syndic_tests::network::shell::Shell;
use syndic_types::instruction::{Instruction, Transfer, TransferAmount};
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::transaction::SignedTransaction;

const WAIT: Duration = Duration::from_secs(30);
const HOUR: Duration = Duration::from_secs(3600);
/// The starting balance of an account, in cents of DEM.
const FUNDS: u64 = 100_000_000;

struct Scene {
    network: TestNetwork,
    shell: Shell,
}

impl Scene {
    fn start(shell: Shell) -> Self {
        let directory = shell.path("net");
        let arguments = ["--dir", directory.to_str().unwrap()];
        Self { network: TestNetwork::start_with(programs().join("syndic-node"), &arguments).unwrap(), shell }
    }

    fn run(&self, script: &str) -> Said {
        self.shell.run(&format!("export SYNDIC_NODE={} no_proxy='*'; {script}", self.network.client().node()))
    }

    fn get(&self, path: &str) -> Value {
        self.run(&format!("curl -sSf $SYNDIC_NODE{path}")).done().json()
    }

    fn available(&self, holder: &TestAccount) -> u64 {
        let answer = self.get(&format!("/v1/accounts/{}/balances", holder.account));
        let found = answer["balances"].as_array().unwrap().iter().find(|balance| balance["asset"] == "DEM");
        number(found.unwrap(), "available").unwrap()
    }

    fn now(&self) -> Timestamp {
        Timestamp::new(number(&self.get("/dev/clock"), "now").unwrap())
    }

    async fn control(&self, route: &str, body: Value) -> Value {
        self.network.control(route, &body).await.unwrap()
    }

    /// A payment of one cent to the shop.
    async fn payment(&self, payer: &TestAccount) -> SignedTransaction {
        let transfer = Transfer {
            from: payer.account,
            to: self.network.account("shop").unwrap().account,
            asset: "DEM".parse().unwrap(),
            amount: TransferAmount::Exact(Amount::new(1)),
            order: None,
            end_to_end_id: None,
            remittance: None,
            refundable_until: None,
        };
        let (instructions, until) = (vec![Instruction::Transfer(transfer)], self.now().saturating_add(600_000));
        self.network.client().build_and_sign(instructions, &[&payer.key], fresh_reference(until), until).await.unwrap()
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_test_network_pays_proves_injects_faults_runs_due_work_and_continues_after_a_restart() {
    let scene = Scene::start(Shell::installed());
    let pay = "syndic transfer 12.50 DEM --from AB11-1001 --to EF35-3003 --key net/keys/alice.key --json";
    let paid = text(&scene.run(pay).done().json(), "transaction");
    let prove =
        format!("syndic proof receipt {paid} > proof.json && syndic verify proof.json --genesis net/genesis.json");
    scene.run(&prove).done();
    scene.run("curl -sSf $SYNDIC_NODE/health/ready && curl -sSf $SYNDIC_NODE/ | grep -ci '<html'").done();
    let foreign = "curl -s -X POST -H 'Origin: https://example.com' $SYNDIC_NODE/dev/blocks/pause";
    assert_eq!(scene.run(foreign).done().json()["status"], 403);

    staff_are_enrolled_demoted_and_removed(&scene);
    faults_lose_and_refuse_requests(&scene).await;
    streams_are_cut(&scene).await;
    the_clock_makes_work_due(&scene).await;
    a_paused_payment_expires(&scene).await;

    let (before, alice) = (scene.now(), scene.network.account("alice").unwrap());
    let Scene { network, shell } = scene;
    drop(network);
    let scene = Scene::start(shell);
    // Only the time of the last block is stored.
    assert!(scene.now() > before.saturating_sub(3_600_000));
    scene.network.client().submit(&scene.payment(&alice).await, PATIENCE).await.unwrap();
    assert_eq!(scene.available(&alice), FUNDS - 1251);
    scene.run(&format!("{prove} && syndic audit")).done();
}

fn staff_are_enrolled_demoted_and_removed(scene: &Scene) {
    let operator = text(&scene.network.description()["institutions"]["AB"], "key_file");
    let staff = |arguments: &str| {
        scene.run(&format!("syndic staff {arguments} --key {operator}")).done();
        let cash = text(&scene.get("/v1/bank"), "cash_account");
        let of_bank = scene.run("syndic staff list AB --json").done().json();
        [of_bank, scene.get(&format!("/v1/restricted-keys?owner={cash}"))]
            .map(|page| page["keys"][0]["all_permissions"].clone())
    };
    scene.run("syndic keys new --unprotected --out staff.key").done();
    let (add, officer) =
        ("add AB staff.key --role officer", [json!(["teller", "officer"]), json!(["read", "officer"])]);
    assert_eq!(staff(add), officer);
    assert_eq!(staff("add AB staff.key"), [json!(["teller"]), Value::Null]);
    assert_eq!(staff(add), officer);
    assert_eq!(staff("remove AB staff.key"), [Value::Null, Value::Null]);
}

async fn faults_lose_and_refuse_requests(scene: &Scene) {
    let (client, payer) = (scene.network.client(), scene.network.new_account().await.unwrap());
    let payment = scene.payment(&payer).await;
    for kind in ["lose_request", "unavailable", "overloaded"] {
        scene.control("/dev/faults", json!({ "kind": kind })).await;
    }
    assert!(matches!(client.send(&payment, WAIT).await, Err(ClientError::Interrupted { .. })));
    for expected in [ProblemKind::NotReady, ProblemKind::TryLater] {
        assert_eq!(client.send(&payment, WAIT).await.unwrap_err().problem().unwrap().code, expected);
    }
    scene.network.advance(Duration::ZERO).await.unwrap();
    assert_eq!(scene.available(&payer), FUNDS);
    scene.network.lose_answers(1).await.unwrap();
    assert!(matches!(client.send(&payment, WAIT).await, Err(ClientError::Interrupted { .. })));
    scene.network.advance(Duration::ZERO).await.unwrap();
    assert_eq!(scene.available(&payer), FUNDS - 1);

    let channel = tonic::transport::Endpoint::from_shared(text(scene.network.description(), "grpc_url")).unwrap();
    let mut ledger = LedgerClient::new(channel.connect().await.unwrap());
    let request = || GetBalancesRequest { account: payer.account.to_string(), after: String::new() };
    scene.control("/dev/faults", json!({ "kind": "unavailable", "path": "/syndic.v1.Ledger/" })).await;
    assert_eq!(ledger.get_balances(request()).await.unwrap_err().code(), tonic::Code::Unavailable);
    assert_eq!(ledger.get_balances(request()).await.unwrap().into_inner().balances.len(), 2);
    assert_eq!(scene.get("/dev/faults"), json!({ "pending": [], "triggered": 5 }));
}

async fn streams_are_cut(scene: &Scene) {
    let http = reqwest::Client::builder().no_proxy().tls_certs_only([]).build().unwrap();
    let stream = http.get(format!("{}/v1/events", scene.network.client().node())).send().await.unwrap();
    assert_eq!(stream.status().as_u16(), 200);
    scene.control("/dev/streams/cut", json!({})).await;
    assert!(tokio::time::timeout(PATIENCE, stream.bytes()).await.unwrap().is_err());
}

/// Bob's institution is not the one that runs the node.
async fn the_clock_makes_work_due(scene: &Scene) {
    let (bob, parties) =
        (scene.network.account("bob").unwrap(), "--from CD23-2002 --to AB83-3003 --key net/keys/bob.key");
    scene.run(&format!("syndic hold reserve stay 7 DEM --for 2h {parties}")).done();
    let dates = "--every day --count 3 --first $(date -u -d '2 days' +%F)";
    scene.run(&format!("syndic standing-order create rent 1 DEM {dates} {parties}")).done();
    scene.network.advance(HOUR).await.unwrap();
    assert_eq!(scene.available(&bob), FUNDS - 700);
    let clock = scene.control("/dev/clock/advance", json!({ "by": "10d" })).await;
    assert_eq!(scene.available(&bob), FUNDS - 300);
    scene.run(&format!("SYNDIC_CHAIN_TIME={} syndic transfer 1 DEM {parties}", text(&clock, "chain_time"))).done();
    assert!(scene.network.advance(Duration::MAX).await.unwrap_err().to_string().contains("100 years"));
}

async fn a_paused_payment_expires(scene: &Scene) {
    let (client, payer) = (scene.network.client(), scene.network.new_account().await.unwrap());
    let payment = scene.payment(&payer).await;
    scene.control("/dev/blocks/pause", json!({})).await;
    assert_eq!(client.send(&payment, Duration::ZERO).await.unwrap().state, TransactionState::Unknown);
    scene.network.advance(2 * HOUR).await.unwrap();
    scene.control("/dev/blocks/resume", json!({})).await;
    let status = client.transaction(payment.content.id(), None, Duration::ZERO).await.unwrap();
    assert_eq!((status.state, scene.available(&payer)), (TransactionState::Expired, FUNDS));
}

#[test]
fn a_test_network_removes_its_directory_after_a_signal_and_after_the_end_of_its_parent() {
    let shell = Shell::installed();
    let start = |name: &str| {
        format!(
            "TMPDIR=$PWD syndic-node dev --port 0 > {name} 2> {name}.log & \
             until grep -q url {name}; do kill -0 $! || exit; sleep 0.1; done 2> /dev/null"
        )
    };
    let directory = |said: Said| text(&said.done().json(), "directory");
    let stopped = directory(shell.run(&format!("{}; kill -TERM $! && wait $! && cat first", start("first"))));
    assert!(!Path::new(&stopped).exists());
    let orphaned = directory(shell.run(&format!("{}; test -d syndic-dev-* && cat second", start("second"))));
    assert!(until(PATIENCE, || (!Path::new(&orphaned).exists()).then_some(())).is_some());
}

#[test]
fn no_command_reports_a_lost_quorum() {
    let scene = Scene::start(Shell::installed());
    let said = scene.run("set -e; syndic status; syndic status --if-stopped; syndic candidates").done().out;
    assert!(said.contains("this process signs for all validators") && !said.contains("NO"), "{said}");
    let status = scene.run("syndic status --json").done().json();
    assert_eq!(status["voting"]["weight_heard"], status["voting"]["weight_total"]);
    assert_eq!(status["network"]["is_quorum"], true);
}
