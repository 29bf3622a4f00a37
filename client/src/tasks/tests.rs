//! What needs no ledger. The conformance scenario in `sdk/conformance` runs every task on a real node.

use super::payout::line_result;
use super::values::amount;
use super::*;
use crate::client::test_server::serving;
use crate::submission::SubmitError;
use serde_json::{Value, json};
use syndic_api_schema::problem::{Problem, ProblemKind};
use syndic_api_schema::transaction::TransactionStatus;
use syndic_types::account::AccountId;
use syndic_types::codec::Text;
use syndic_types::families::{hold, idempotency};
use syndic_types::instruction::{Actor, Instruction};
use syndic_types::numbers::{Amount, Timestamp};

fn accounts() -> (AccountId, AccountId) {
    ("AB11-1001".parse().unwrap(), "CD23-2002".parse().unwrap())
}

fn status(fields: &Value) -> TransactionStatus {
    let mut status =
        json!({"id": "11".repeat(32), "state": "applied", "is_safe_to_repeat": true, "height": "7", "postings": []});
    status.as_object_mut().unwrap().extend(fields.as_object().unwrap().clone());
    serde_json::from_value(status).unwrap()
}

#[test]
fn keys_are_derived_as_in_the_other_sdks() {
    let short = |key: &str| Call::new(key, &[]).short_key::<35>().map(|short| short.to_string());
    assert_eq!(short("123e4567-e89b-12d3-a456-426614174000").unwrap(), "9c2815b3ccba36daaacfcd2c0a1d5e7f");
    assert_eq!(short(&"k".repeat(35)).unwrap(), "k".repeat(35));
    assert!(short("").is_err() && short(&"k".repeat(65)).is_err());
    assert!(Call::for_order(&[]).claim(Actor::Account(accounts().0)).is_err());

    let (payer, payee) = accounts();
    let terms = hold::Terms {
        asset: "DEM".parse().unwrap(),
        expires: Timestamp::new(7 * 86_400_000),
        multiple_captures: false,
        allow_increase: false,
        payer_may_release: false,
        remittance: Text::default(),
    };
    let hold = hold::HoldId { payer, payee, reference: "R-7".parse().unwrap() };
    let reserve = hold::Instruction { hold, action: hold::Action::Reserve { amount: Amount::new(900), terms } };
    let by = Actor::Account(payer);
    let expected = ["order-7", "e544eec3e6767e0f0474fb0f8fb64ee531e17ec2ee8d91086690214acf2a3af7"]
        .map(|key| Instruction::from(idempotency::Instruction::Claim { by, key: key.parse().unwrap() }));
    assert_eq!(Call::new("order-7", &[]).claims(by, vec![reserve.clone().into()]).unwrap(), expected);
    let date = "2027-01-05".parse().unwrap();
    let expected = ["order-7", "4cc6df494de05c79dcd81289ff4524cf84a24cdb7826e69052b1e8e126e539ea"]
        .map(|key| Instruction::from(idempotency::Instruction::new(by, Some(date), key.parse().unwrap())));
    assert_eq!(Call::new("order-7", &[]).dated(date).claims(by, vec![reserve.into()]).unwrap(), expected);
}

#[test]
fn an_amount_is_exact_and_positive() {
    for (text, decimals, units) in [("12.5", 2, 1250), ("12.5000", 2, 1250), ("10.00", 0, 10), ("100", 0, 100)] {
        assert_eq!(amount("amount", text, decimals).unwrap().get(), units, "{text}");
    }
    for text in ["12.505", "0", "0.000", "-1", "+1", "1e2", "1.", "", "1,50", "184467440737095516.16"] {
        assert!(amount("amount", text, 2).unwrap_err().to_string().starts_with("amount: "), "{text}");
    }
}

#[test]
fn a_refusal_has_the_same_outcome_from_a_receipt_and_from_a_dry_run() {
    use TaskOutcome::{AlreadyDone, KeyConflict, Refused};
    let first = "22".repeat(32);
    for (code, instruction, differs, has_fingerprint, expected) in [
        ("idempotency_key_repeated", 0, Value::Null, false, (AlreadyDone, true)),
        ("idempotency_key_conflict", 1, Value::Null, true, (AlreadyDone, true)),
        ("idempotency_key_conflict", 0, Value::Null, true, (KeyConflict, true)),
        ("idempotency_key_conflict", 1, Value::Null, false, (KeyConflict, true)),
        ("order_repeated", 0, json!([]), false, (AlreadyDone, true)),
        ("order_repeated", 0, Value::Null, false, (AlreadyDone, false)),
        ("order_repeated", 0, json!(["amount"]), false, (KeyConflict, true)),
        ("hold_exists", 2, Value::Null, true, (Refused, true)),
    ] {
        let refusal = json!({"code": code, "instruction": instruction, "message": "", "payment_transaction": first,
            "differs": differs});
        let receipt = status(&json!({"state": "refused", "refusal": refusal}));
        let dry_run = Problem { refusal: receipt.refusal.clone(), ..Problem::new(ProblemKind::RefusedDryRun, "") };
        for error in [SubmitError::Refused(Box::new(receipt)), SubmitError::RefusedBeforeSending(Box::new(dry_run))] {
            let result = TaskResult::not_applied(error, has_fingerprint).unwrap();
            assert_eq!((result.outcome, result.details_known), expected, "{code} at {instruction}");
            assert_eq!(result.transaction == first.parse().ok(), expected.0 != Refused, "{code}");
            assert_eq!(result.require_done().is_ok(), expected.0 == AlreadyDone);
        }
    }
    let forbidden = SubmitError::RefusedBeforeSending(Box::new(Problem::new(ProblemKind::NotAllowed, "")));
    assert!(matches!(TaskResult::not_applied(forbidden, false), Err(TaskError::Client(_))));
}

#[test]
fn each_line_of_an_applied_chunk_has_its_own_outcome() {
    let failed = |instruction: u8, code: &str| {
        let payout = format!("{}:0", "33".repeat(32));
        let detail =
            json!({"kind": "payout-line-refused", "payer": "AB11-1001", "payout": payout, "failure": {"code": code}});
        json!({"instruction": instruction, "detail": detail})
    };
    let chunk =
        status(&json!({"events": [failed(2, "short"), failed(3, "order_repeated"), failed(4, "order_pending")]}));
    let outcomes = [1, 2, 3, 4].map(|index| line_result(&chunk, index).outcome.to_string());
    assert_eq!(outcomes, ["done", "refused", "already_done", "unknown"]);
}

#[tokio::test]
async fn a_payment_to_another_bank_is_done_only_once_it_is_settled() {
    let (alice, bob) = accounts();
    let call = Call::new("k", &[]).timeout(std::time::Duration::ZERO);
    for (state, expected) in
        [("settled", "done "), ("returned", "returned AC04"), ("sent", "pending "), ("queued", "pending ")]
    {
        let payment = json!({"payment": format!("{}:1.0", "11".repeat(32)), "state": state, "payer": alice.to_string(),
            "payee": bob.to_string(), "asset": "DEM", "amount": "5", "reason_code": "AC04"});
        let (client, _) = serving(vec![json!({"payments": [payment]}).to_string()]);
        let result = client.delivered(&call, TaskResult::done(&status(&json!({}))), (1, bob)).await;
        assert_eq!(format!("{} {}", result.outcome, result.code.as_deref().unwrap_or_default()), expected);
        assert_eq!(result.require_done().is_ok(), state == "settled");
    }
    let (client, _) = serving(Vec::new());
    let unnamed = client.delivered(&call, TaskResult::already_done(None, true), (1, bob)).await;
    assert_eq!(unnamed.outcome, TaskOutcome::Pending);
}

#[tokio::test]
async fn only_the_paid_lines_to_other_banks_take_the_outcome_of_their_own_payment() {
    let (alice, bob) = accounts();
    let lines = [("a", alice), ("b", bob), ("c", bob), ("d", bob)].map(|(id, payee)| PayoutLine::new(id, payee, "1"));
    let done = TaskResult::done(&status(&json!({})));
    let paid = [done.clone(), done.clone(), TaskResult::refused("short", String::new()), done];
    let mut results: Vec<LineResult> =
        lines.iter().zip(paid).map(|(line, result)| LineResult { id: line.id.to_owned(), result }).collect();
    let order = |id: &str, instruction: u8| {
        json!({"payer": alice.to_string(), "run": "k", "id": id, "is_paid": true, "transaction": "11".repeat(32),
            "instruction": instruction})
    };
    let payment = |instruction: u8, state: &str| {
        json!({"payment": format!("{}:{instruction}.0", "11".repeat(32)), "state": state, "payer": alice.to_string(),
            "payee": bob.to_string(), "asset": "DEM", "amount": "100"})
    };
    let answers = [
        json!({"height": "7", "orders": [order("b", 2), order("d", 4)]}),
        json!({"payments": [payment(2, "returned"), payment(4, "settled")]}),
    ];
    let (client, _) = serving(answers.iter().map(Value::to_string).collect());
    let routes = [((bob, "DEM".parse().unwrap()), crate::routing::Route::Proxy { has_details: false })].into();
    let request = PayOut::new(alice, "DEM".parse().unwrap(), &lines);
    client.deliver_lines(&routes, (request, Call::new("k", &[])), &mut results).await;
    let outcomes: Vec<String> = results.iter().map(|line| line.result.outcome.to_string()).collect();
    assert_eq!(outcomes, ["done", "returned", "refused", "done"]);
    assert_eq!(results[1].result.code.as_deref(), Some("MS03"));
}

#[tokio::test]
async fn a_statement_needs_the_whole_history_of_the_right_account() {
    let (alice, bob) = accounts();
    let asset = json!({"asset": "DEM", "issuer": "AB", "kind": "currency", "decimals": 2, "name": "Demo", "supply": "1",
        "can_freeze": false});
    let page = |account: AccountId| {
        let booking = json!({"payment": format!("{}:1", "11".repeat(32)), "height": "7", "time": "1", "asset": "DEM",
            "account": account.to_string(), "direction": "debit", "amount": "1250", "balance": "5", "kind": "transfer"});
        json!({"bookings": [booking]})
    };
    let answers = [asset, page(alice), page(bob), json!({"bookings": [], "missing_through": "3"})];
    let (client, _) = serving(answers.iter().map(Value::to_string).collect());
    let read = async || client.statement(alice, "DEM".parse().unwrap(), None, None).await;
    let statement = read().await.unwrap();
    assert_eq!([&*statement.opening, &*statement.entries[0].amount, &*statement.closing], ["12.55", "-12.50", "0.05"]);
    assert!(read().await.unwrap_err().to_string().contains("CD23-2002"));
    assert!(matches!(read().await, Err(TaskError::MissingHistory { through: 3 })));
}

#[tokio::test]
async fn a_silent_node_holds_up_no_task_beyond_its_timeout() {
    let silent = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let client = crate::client::Client::new(&format!("http://{}", silent.local_addr().unwrap())).unwrap();
    let ((alice, bob), asset) = (accounts(), "DEM".parse().unwrap());
    let (call, lines) = (Call::new("k", &[]).timeout(std::time::Duration::ZERO), [PayoutLine::new("1", bob, "1")]);
    let both = futures::future::join(
        client.pay(Pay::new(alice, bob, asset, "1"), call),
        client.pay_out(PayOut::new(alice, asset, &lines), call),
    );
    // A read outside a task waits twice for 20 seconds.
    let ends = tokio::time::timeout(std::time::Duration::from_secs(15), both).await.unwrap();
    assert!(matches!(ends, (Err(TaskError::Client(_)), Err(TaskError::Client(_)))), "{ends:?}");
}
