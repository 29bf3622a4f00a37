//! Dated keys, as the command line, the tasks and the routes take them.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use super::one_key::Scene;
use serde_json::json;
use std::time::Duration;
use syndic_client::signer::Signer;
use syndic_client::tasks::TaskOutcome::{AlreadyDone, Done, KeyConflict, Refused};
use syndic_client::tasks::{Call, Collect, Hold, Pay, ReturnPayment, TaskError, TaskResult};
use syndic_tests::network::processes::{Said, text};
use syndic_types::dated_keys::KeyDate;

const DAY: Duration = Duration::from_secs(24 * 60 * 60);
const PAY: &str = "transfer $N DEM --from $A --to $B $ALICE --idempotency-key $A/k --key-date $D";

/// The tasks with the key `k` of a date, or for a hold `h`. A return gives a part of `payment` back.
async fn task(scene: &Scene, name: &str, amount: &str, date: KeyDate) -> Result<TaskResult, TaskError> {
    let (client, payer, payee) = (scene.network.client(), scene.alice.account, scene.bob.account);
    let (asset, signers): (_, [&dyn Signer; 2]) = ("DEM".parse().unwrap(), [&scene.alice.key, &scene.bob.key]);
    let call = Call::new(if name == "hold" { "h" } else { "k" }, &signers).dated(date);
    match name {
        "pay" => client.pay(Pay::new(payer, payee, asset, amount), call).await,
        "invoice" => client.pay(Pay::new(payer, payee, asset, amount).invoice("INV-7"), call).await,
        "hold" => client.hold(Hold::new(payer, payee, "room", asset, amount), call).await,
        "collect" => client.collect(Collect::new(payer, payee, "rent", asset, amount), call).await,
        payment => client.return_payment(ReturnPayment::new(payee, payment).amount(amount), call).await,
    }
}

/// Advances the clock, and gives the shell command with which `syndic` follows it.
async fn advance(scene: &Scene, by: Duration) -> String {
    let clock = scene.network.control("/dev/clock/advance", &json!({ "milliseconds": by.as_millis() })).await.unwrap();
    format!("; export SYNDIC_CHAIN_TIME={}", text(&clock, "chain_time"))
}

#[track_caller]
fn check_failure(said: &Said, status: i32, code: &str) {
    assert_eq!((said.status, text(&said.json(), "code").as_str()), (status, code), "{said:?}");
}

#[tokio::test]
async fn a_dated_key_pays_once_and_is_never_called_free_outside_its_window() {
    let scene = Scene::start("7");
    // So that no midnight comes between the steps.
    let now = scene.now().await;
    let clock = advance(&scene, Duration::from_millis(KeyDate::of(now).end_after(0).since(now)) + DAY / 2).await;
    let date = KeyDate::of(scene.now().await);
    let later = |days| KeyDate::new(date.get() + days);
    let run = |amount: &str, date: KeyDate, command: &str| scene.run(&format!("N={amount} D={date} {clock}"), command);
    let payment = text(&run("2", date, PAY).done().json(), "transaction");
    assert_eq!(text(&run("2", date, PAY).done().json(), "payment_transaction"), payment);
    let steps = [
        ("pay", "2", date, AlreadyDone),
        ("pay", "3", date, KeyConflict),
        ("invoice", "4", later(1), Done),
        ("invoice", "4", later(1), AlreadyDone),
        ("hold", "99999999", date, Refused),
        ("hold", "1", date, Done),
        ("hold", "1", date, AlreadyDone),
        (&payment, "1", date, Done),
        (&payment, "1", date, AlreadyDone),
    ];
    for (name, amount, date, expected) in steps {
        assert_eq!(task(&scene, name, amount, date).await.unwrap().outcome, expected, "{name} {amount}");
    }
    let refused = task(&scene, "collect", "1", date).await.unwrap_err();
    assert!(matches!(&refused, TaskError::Input { argument, .. } if argument == "key_date"), "{refused}");
    check_failure(&run("2", later(2), PAY), 6, "idempotency_key_too_new");
    check_failure(
        &run("5", date, &format!("{}2 --key-date $D --for-approval rent", PAY.replace(" --key-date $D", ""))),
        2,
        "dated_key_not_allowed",
    );
    let collect =
        "mandate collect rent 1 --payer $A --creditor $B --run r --order 1 $BOB --idempotency-key $B/c --key-date $D";
    check_failure(&run("1", date, collect), 2, "dated_key_not_allowed");
    let invoice = "settlement owe 1 DEM --from AB --to CD --invoice 17 $ALICE --key-date $D";
    assert!(run("1", date, invoice).err.contains("cannot be used with"));
    run("6", date, &format!("{} --unsigned late.json --allow-similar", PAY.replace("/k", "/late")));
    scene.run(&clock, "sign late.json $ALICE --yes").done();

    let clock = advance(&scene, 8 * DAY).await;
    let unknown_payment = "0".repeat(64);
    for (name, amount) in
        [("pay", "2"), ("pay", "99999999"), ("invoice", "4"), ("hold", "1"), (&payment, "1"), (&unknown_payment, "1")]
    {
        let error = task(&scene, name, amount, date).await.unwrap_err();
        assert!(
            matches!(&error, TaskError::KeyOutsideWindow { code, .. } if code == "idempotency_key_too_old"),
            "{name}: {error}"
        );
    }
    assert_eq!(task(&scene, "invoice", "4", later(1)).await.unwrap().outcome, AlreadyDone);
    for command in [PAY, &PAY.replace("$B", "AB-404"), "submit late.json"] {
        let said = scene.run(&format!("N=2 D={date} {clock}"), command);
        check_failure(&said, 6, "idempotency_key_too_old");
        assert!(text(&said.json(), "error").contains("whether this one was used is unknown"), "{said:?}");
    }
    let window = scene.network.client().key_window().await.unwrap();
    assert_eq!((window.days, window.oldest.0, window.newest.0), (7, later(1), later(9)));
    let bench = "bench --institution AB --operator-key net/keys/AB.key --accounts 2 --transfers 10 --keys dated";
    let report = scene.run(&clock, &format!("{bench} --rate 5")).done().json();
    assert_eq!((&report["final"], &report["keys"]), (&10.into(), &"dated".into()));
    assert!(report["transfers_per_second"].as_u64().unwrap() <= 5, "{report}");
    let fault = json!({"kind": "overloaded", "times": 100_000, "path": "/v1/transactions/batch"});
    scene.network.control("/dev/faults", &fault).await.unwrap();
    let report = scene.run(&clock, &format!("{bench} --timeout 1")).json();
    assert_eq!((&report["accepted"], &report["rejected"]), (&0.into(), &10.into()), "{report}");
}

#[tokio::test]
async fn every_client_refuses_a_dated_key_before_protocol_7() {
    let scene = Scene::start("6");
    let date = KeyDate::of(scene.now().await);
    check_failure(&scene.run(&format!("N=2 D={date}"), PAY), 2, "protocol_not_active");
    let refused = task(&scene, "pay", "2", date).await.unwrap_err();
    assert!(matches!(refused, TaskError::Input { .. }) && refused.to_string().contains("protocol 7"), "{refused}");
}

#[test]
fn a_step_of_a_hold_counts_as_done_only_under_the_key_that_did_it() {
    let scene = Scene::start("7");
    let reserve = "hold reserve m 30 DEM --multiple-captures --from $A --to $B $ALICE --idempotency-key $A/$K";
    let capture = "hold capture m 10 --from $A --to $B $BOB --idempotency-key $B/$K";
    scene.done("transfer 1 DEM --from $A --to $B $ALICE --idempotency-key $A/used");
    scene.done("transfer 1 DEM --from $B --to $A $BOB --idempotency-key $B/used");
    for (command, code) in [(reserve, "hold_exists"), (capture, "capture_repeated")] {
        scene.run("K=first", command).done();
        assert_eq!(text(&scene.run("K=first", command).done().json(), "code"), code);
        for (key, code) in [("K=second", code), ("K=used", "idempotency_key_conflict")] {
            let said = scene.run(key, command);
            assert_eq!((said.status != 0, text(&said.json(), "code").as_str()), (true, code), "{said:?}");
        }
    }
}
