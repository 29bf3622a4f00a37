//! One idempotency key means one request, whether a task, a command or a plain transaction uses it.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use serde_json::Value;
use std::time::Duration;
use syndic_client::signer::Signer;
use syndic_client::submission::{SubmitError, fresh_reference};
use syndic_client::tasks::TaskOutcome::{AlreadyDone, Done, KeyConflict};
use syndic_client::tasks::{
    Call, Capture, Collect, GrantMandate, Hold, OpenAccount, Pay, PayOut, PayoutLine, Release, ReturnPayment,
    TaskResult,
};
use syndic_client::test_network::{TestAccount, TestNetwork};
use syndic_tests::network::processes::{Said, programs, text};
use syndic_tests::network::shell::Shell;
use syndic_types::account::AccountId;
use syndic_types::families::idempotency;
use syndic_types::families::mandate::{self, MandateId};
use syndic_types::families::request::PaymentRequest;
use syndic_types::instruction::{Actor, Instruction, Order};
use syndic_types::numbers::{Amount, Timestamp};

/// Each task with its command. `$R` names the round, `$N` is the detail that can differ, and `$P` is the round's payment.
const COMMANDS: [(&str, &str); 8] = [
    ("pay", "transfer $N DEM --from $A --to $B $ALICE --idempotency-key $A"),
    ("return", "return $P 0.$N $BOB --idempotency-key $B"),
    ("hold", "hold reserve $R $N DEM --from $A --to $B $ALICE --idempotency-key $A"),
    ("capture", "hold capture $R 0.$N --from $A --to $B $BOB --idempotency-key $B"),
    ("release", "hold release $R$N --from $A --to $B $BOB --idempotency-key $B"),
    ("grant", "mandate grant $R --payer $A --creditor $B --asset DEM --max-each $N $ALICE --idempotency-key $A"),
    ("collect", "mandate collect $R 1.$N --payer $A --creditor $B --run june $BOB --idempotency-key $B"),
    ("open", "account open AB-$R$N --holder $HOLDER --key net/keys/AB.key --idempotency-key AB"),
];

pub(super) struct Scene {
    pub(super) network: TestNetwork,
    pub(super) shell: Shell,
    pub(super) alice: TestAccount,
    pub(super) bob: TestAccount,
}

impl Scene {
    pub(super) fn start(protocol: &str) -> Self {
        let shell = Shell::installed();
        let directory = shell.path("net");
        let arguments = ["--dir", directory.to_str().unwrap(), "--protocol", protocol];
        let network = TestNetwork::start_with(programs().join("syndic-node"), &arguments).unwrap();
        Self { alice: network.account("alice").unwrap(), bob: network.account("bob").unwrap(), network, shell }
    }

    pub(super) fn run(&self, variables: &str, command: &str) -> Said {
        self.shell.run(&format!(
            "export SYNDIC_NODE={} no_proxy='*'; A={} B={} HOLDER={} ALICE='--key net/keys/alice.key' \
             BOB='--key net/keys/bob.key' {variables}; syndic {command} --json",
            self.network.client().node(),
            self.alice.account,
            self.bob.account,
            self.bob.key.public()
        ))
    }

    #[track_caller]
    pub(super) fn done(&self, command: &str) -> Value {
        self.run("", command).done().json()
    }

    async fn task(&self, name: &str, round: u64, detail: u64, payment: &str) -> TaskResult {
        let (client, payer, payee) = (self.network.client(), self.alice.account, self.bob.account);
        let (asset, operator) = ("DEM".parse().unwrap(), self.network.operator("AB").unwrap());
        let signers: [&dyn Signer; 3] = [&self.alice.key, &self.bob.key, &operator];
        let (key, reference, both) = (format!("{name}{round}"), round.to_string(), format!("{round}{detail}"));
        let (whole, part, debit) = (detail.to_string(), format!("0.{detail}"), format!("1.{detail}"));
        let call = Call::new(&key, &signers);
        let opened = AccountId { number: (round * 10 + detail).into(), ..payer };
        let result = match name {
            "pay" => client.pay(Pay::new(payer, payee, asset, &whole), call).await,
            "return" => client.return_payment(ReturnPayment::new(payee, payment).amount(&part), call).await,
            "hold" => client.hold(Hold::new(payer, payee, &reference, asset, &whole), call).await,
            "capture" => client.capture(Capture::new(payer, payee, &reference, &part), call).await,
            "release" => client.release(Release::new(payer, payee, &both), call).await,
            "grant" => client.grant_mandate(GrantMandate::new(payer, payee, &reference, asset, &whole), call).await,
            "collect" => client.collect(Collect::new(payer, payee, &reference, asset, &debit), call).await,
            _ => client.open_account(OpenAccount::new(opened, self.bob.key.public()), call).await,
        };
        result.unwrap()
    }

    pub(super) async fn now(&self) -> Timestamp {
        Timestamp::new(self.network.client().status().await.unwrap().node_time.0)
    }

    fn claim(&self, key: &str) -> Instruction {
        idempotency::Instruction::Claim { by: Actor::Account(self.bob.account), key: key.parse().unwrap() }.into()
    }

    /// Submits a transaction that Bob signs, and gives `applied` or the code of its refusal.
    async fn send(&self, instructions: Vec<Instruction>) -> String {
        let (client, until) = (self.network.client(), self.now().await.saturating_add(300_000));
        let signed =
            client.build_and_sign(instructions, &[&self.bob.key], fresh_reference(until), until).await.unwrap();
        match client.submit(&signed, Duration::from_secs(30)).await {
            Ok(_) => "applied".to_owned(),
            Err(SubmitError::RefusedBeforeSending(problem)) => problem.refusal.unwrap().code,
            Err(other) => other.to_string(),
        }
    }
}

#[tokio::test]
async fn a_task_and_its_command_recognise_each_other_in_both_orders() {
    for protocol in ["3", "4", "5"] {
        let scene = Scene::start(protocol);
        for (round, same, is_task_first) in [(71, 2, true), (72, 4, false)] {
            let mut payment = String::new();
            for (name, command) in COMMANDS {
                let case = format!("{name}, protocol {protocol}, task first: {is_task_first}");
                let run = |detail: u64| {
                    scene.run(&format!("R={round} N={detail} P={payment}"), &format!("{command}/{name}{round}"))
                };
                let first = if is_task_first {
                    let result = scene.task(name, round, same, &payment).await;
                    assert_eq!(result.outcome, Done, "{case}: {result:?}");
                    result.transaction.unwrap().to_string()
                } else {
                    text(&run(same).done().json(), "transaction")
                };
                let again = scene.task(name, round, same, &payment).await;
                assert_eq!((again.outcome, again.transaction), (AlreadyDone, first.parse().ok()), "{case}");
                assert_eq!(again.code.as_deref(), (name == "release").then_some("no_hold"), "{case}");
                assert!(run(same).done().json()["code"].is_string(), "{case}");
                assert_eq!(scene.task(name, round, same + 1, &payment).await.outcome, KeyConflict, "{case}");
                let other = run(same + 1);
                assert!(other.status != 0 && other.json()["payment_transaction"] == first, "{case}: {other:?}");
                if name == "pay" {
                    payment = first;
                }
            }
        }
    }
}

#[tokio::test]
async fn a_later_attempt_may_move_its_deadline_but_not_change_its_lifetime() {
    const HOUR: u64 = 3_600_000;
    let scene = Scene::start("4");
    let request = |until: Timestamp| {
        let (to, asset) = (scene.bob.account, "DEM".parse().unwrap());
        let (reference, note) = ("cart-9".parse().unwrap(), "Tea".parse().unwrap());
        Instruction::RequestCreate(Box::new(PaymentRequest {
            to,
            asset,
            amount: None,
            from: None,
            times: None,
            until,
            reference,
            note,
        }))
    };
    assert_eq!(
        scene.send(vec![scene.claim("k"), request(scene.now().await.saturating_add(5 * HOUR))]).await,
        "applied"
    );
    scene.network.advance(Duration::from_millis(HOUR)).await.unwrap();
    for (hours, expected) in [(5, "idempotency_key_repeated"), (6, "idempotency_key_conflict")] {
        let again = request(scene.now().await.saturating_add(hours * HOUR));
        assert_eq!(scene.send(vec![again, scene.claim("k")]).await, expected);
    }
}

#[tokio::test]
async fn the_ledger_collects_once_under_both_forms_of_a_key_and_keeps_other_requests_apart() {
    let scene = Scene::start("5");
    scene.done("mandate grant m --payer $A --creditor $B --asset DEM --max-each 9 $ALICE");
    let debit = |run: &str, id: &str, units: u64| {
        let (payee, asset, amount) = (scene.bob.account, "DEM".parse().unwrap(), Amount::new(units));
        let order = Order { run: run.parse().unwrap(), id: id.parse().unwrap() };
        let collect = mandate::Collect { payee, asset, amount, order, end_to_end_id: None, remittance: None };
        let id = MandateId { payer: scene.alice.account, creditor: payee, reference: "m".parse().unwrap() };
        Instruction::from(mandate::Instruction::Mandate(id, mandate::Action::Collect(collect)))
    };
    let uuid = "123e4567-e89b-12d3-a456-426614174000";
    for (instructions, expected) in [
        (vec![debit("may", "0", 1), scene.claim(uuid)], "applied"),
        (vec![debit("tasks", &idempotency::short_key(&uuid.parse().unwrap()), 1)], "idempotency_key_repeated"),
        (vec![debit("tasks", "a", 1)], "applied"),
        (vec![debit("may", "1", 1), scene.claim("a")], "idempotency_key_repeated"),
        (vec![debit("may", "1", 2), scene.claim("a")], "idempotency_key_conflict"),
        (vec![scene.claim("a")], "applied"),
        (vec![scene.claim("b"), debit("may", "2", 1)], "applied"),
        (vec![debit("tasks", "b", 1)], "idempotency_key_repeated"),
        (vec![debit("june", "2", 1), scene.claim("b")], "idempotency_key_conflict"),
        (vec![scene.claim("c")], "applied"),
        (vec![debit("tasks", "c", 1)], "applied"),
    ] {
        assert_eq!(scene.send(instructions.clone()).await, expected, "{instructions:?}");
    }
    for (amount, is_same) in [("0.01", true), ("0.02", false)] {
        let said =
            scene.run("", &format!("mandate collect m {amount} --payer $A --creditor $B --run may --order 2 $BOB"));
        assert!(said.status == 1 && said.json()["already_done"] == is_same, "{said:?}");
    }
    scene.done("audit");
}

#[tokio::test]
async fn a_line_under_a_new_id_is_paid_only_after_its_return() {
    for protocol in ["3", "5"] {
        let scene = Scene::start(protocol);
        let signers: [&dyn Signer; 1] = [&scene.alice.key];
        let pay = async |id: &str, invoice: &str| {
            let lines = [PayoutLine::new(id, scene.bob.account, "3").end_to_end_id(invoice)];
            let list = PayOut::new(scene.alice.account, "DEM".parse().unwrap(), &lines);
            scene.network.client().pay_out(list, Call::new("week", &signers)).await.unwrap().lines.remove(0).result
        };
        let first = pay("a", "INV-1").await.transaction.unwrap();
        assert_eq!(pay("b", "INV-1").await.outcome, KeyConflict);
        assert_eq!(pay("c", "INV-2").await.outcome, Done);
        scene.done(&format!("return {first} $BOB"));
        assert_eq!(pay("b", "INV-1").await.outcome, Done);
    }
}

#[tokio::test]
async fn from_protocol_5_one_of_two_keys_records_a_decision_and_claims_no_other_key() {
    for (protocol, expected) in [("4", "unauthorised"), ("5", "applied")] {
        let scene = Scene::start(protocol);
        scene.done(&format!(
            "account set-keys $B --threshold 2 --holder $HOLDER --holder {} $BOB",
            scene.alice.key.public()
        ));
        assert_eq!(scene.send(vec![scene.claim("decision:1")]).await, expected);
        assert_eq!(scene.send(vec![scene.claim("decision:2"), scene.claim("invoice")]).await, "unauthorised");
    }
}

#[test]
fn staff_changes_can_be_repeated() {
    let scene = Scene::start("5");
    for (key, change) in ["add AB $HOLDER --role officer", "add AB $HOLDER", "remove AB $HOLDER"].iter().enumerate() {
        let command = format!("staff {change} --key net/keys/AB.key --idempotency-key AB/{key}");
        assert_eq!(scene.done(&command)["transaction"], scene.done(&command)["payment_transaction"], "{change}");
    }
}
