//! The checks before paying: keys of every kind, the orders of a run, recent payments, and their scopes.

use super::*;
use syndic_api_schema::duplicates::PAYMENT_CHECKS;
use syndic_api_schema::families::standing_order::StandingOrderPage;
use syndic_api_schema::payment_check::{
    KEY_CHECKS, KeyCheck, KeyChecksAnswer, KeyStatus, ORDER_CHECK, PAYERS, PayersAnswer, RECENT_PAYMENTS,
    RECENT_PAYMENTS_QUERY, RECENT_PERIOD, RUN_ORDERS, RecentPaymentPage, RunOrderPage,
};
use syndic_grpc::payment_checks_client::PaymentChecksClient;

fn name(number: u64) -> String {
    account(number).to_string()
}

/// Executes instructions, given as JSON, in a block of a time.
fn apply_at(world: &World, instructions: &Value, time: Timestamp) {
    let fields: Vec<InstructionFields> = serde_json::from_str(&instructions.to_string()).unwrap();
    let all: Vec<_> = fields.iter().map(|fields| Instruction::try_from(fields).unwrap()).collect();
    let (instructions, valid_until) = (List::try_from(all).unwrap(), time.saturating_add(60_000));
    let signed = Transaction { instructions, valid_until, ..world.pay(1, None).content }.sign(&[key(9)]);
    world.execute(vec![signed.verify(world.shared.chain).unwrap()], time);
}

fn apply(world: &World, instructions: &Value) {
    apply_at(world, instructions, clock::now().max(world.shared.store.head().timestamp.saturating_add(1)));
}

fn order(run: &str, id: &str) -> Value {
    json!({"kind": "transfer", "from": name(1), "to": name(2), "asset": "CZK", "amount": "7", "run": run, "order": id,
        "remittance": "rent"})
}

fn order_key(id: &str, amount: &str, remittance: &str) -> Value {
    let details = json!({"counterparty": name(2), "asset": "CZK", "amount": amount, "remittance": remittance});
    json!({"kind": "order", "owner": name(1), "run": "May", "id": id, "details": details})
}

async fn checks(world: &World, keys: Value) -> Vec<KeyCheck> {
    world.post::<KeyChecksAnswer>(KEY_CHECKS, &json!({"keys": keys, "with_spellings": true})).await.1.checks
}

async fn verdicts(world: &World, keys: Value) -> Vec<String> {
    let verdict = |check: KeyCheck| format!("{:?} {}", check.status, check.differs.join(",")).trim().to_owned();
    checks(world, keys).await.into_iter().map(verdict).collect()
}

async fn run_of(world: &World, run: &str) -> RunOrderPage {
    world.post(RUN_ORDERS, &json!({"accounts": [name(2), name(1)], "run": run})).await.1
}

fn three_keys() -> Value {
    json!([order_key("007", "7", "rent"), order_key("007", "8", "other"), order_key("7", "7", "rent")])
}

#[tokio::test]
async fn a_node_without_the_history_describes_keys_of_protocol_4_and_their_spellings() {
    let mut world = World::new().await;
    world.loses_batches = true;
    apply(&world, &json!([order("May", "007"), order("may", "8"), order("June", "007")]));
    assert_eq!(verdicts(&world, three_keys()).await, ["Same", "Different amount,remittance", "New"]);
    let found = checks(&world, three_keys()).await;
    let first = found[1].first.clone().unwrap();
    assert!(first.amount == Whole(7) && first.has_remittance(Some("rent")) && found[1].spellings.is_empty());
    assert_eq!(found[2].spellings, [first]);

    let page = run_of(&world, "MAY").await;
    let ids: BTreeSet<_> = page.orders.iter().filter_map(|order| order.id.as_deref()).collect();
    assert_eq!((ids, page.accounts_with_old_keys.len()), (BTreeSet::from(["007", "8"]), 0));
    let query = format!("payer={}&run=May&id=007&payee={}&asset=CZK&amount=7", name(1), name(2));
    assert_eq!(world.get::<KeyCheck>(&format!("{ORDER_CHECK}?{query}")).await.differs, ["remittance"]);
    let recent: RecentPaymentPage = world.get(&format!("{RECENT_PAYMENTS}?account={}", name(1))).await;
    assert_eq!((recent.payments.len(), recent.missing_through), (0, Some(Whole(1))));
}

#[tokio::test]
async fn the_details_of_an_older_key_come_from_the_history_or_are_unknown() {
    for (loses_batches, expected) in
        [(false, ["Same", "Different amount,remittance", "New"]), (true, ["DetailsUnknown", "DetailsUnknown", "New"])]
    {
        let mut genesis = genesis();
        genesis.parameters.protocol = 3;
        let mut world = World::of(genesis).await;
        world.loses_batches = loses_batches;
        apply(&world, &json!([order("May", "8"), order("May", "007")]));
        assert_eq!(verdicts(&world, three_keys()).await, expected);
        let page = run_of(&world, "May").await;
        assert_eq!((page.orders.len(), json!(page.accounts_with_old_keys)), (0, json!([name(1)])));
    }
}

#[tokio::test]
async fn standing_orders_and_idempotency_keys_are_compared_by_their_details() {
    let world = World::new().await;
    let dates = [3_600_000, 7_200_000].map(|later| Whole(clock::now().get() + later));
    let terms = |amount: &str| json!({"payee": name(2), "asset": "CZK", "amount": amount, "first": dates[0], "period": "month", "count": 2});
    let claim = json!({"kind": "idempotency-key", "by": name(1), "key": "k"});
    let dated = json!({"kind": "payment-order-create-dated", "payer": name(1), "reference": "rent", "terms": terms("5"),
        "dates": dates});
    let instructions = json!([claim, dated]);
    apply(&world, &instructions);
    let keys = json!([
        {"kind": "standing-order", "owner": name(1), "id": "rent", "terms": terms("5"), "dates": dates},
        {"kind": "standing-order", "owner": name(1), "id": "rent", "terms": terms("6")},
        {"kind": "standing-order", "owner": name(1), "id": "tax", "terms": terms("5")},
        {"kind": "idempotency-key", "owner": name(1), "id": "k", "instructions": instructions},
        {"kind": "idempotency-key", "owner": name(1), "id": "k", "instructions": [claim]},
    ]);
    let expected = ["Same", "Different amount,schedule", "New", "Same", "Different instructions"];
    assert_eq!(verdicts(&world, keys).await, expected);

    let run = json!({"kind": "standing-order-run", "payer": name(1), "reference": "rent", "sequence": 1, "terms": terms("5")});
    apply_at(&world, &json!([run]), Timestamp::new(dates[0].0));
    let listed: StandingOrderPage = world.get(&format!("/v1/standing-orders?payer={}", name(1))).await;
    assert_eq!(listed.standing_orders[0].next_due, dates[1]);
    let audit: Audit = world.get("/v1/audit?history=true").await;
    assert!(audit.is_sound, "{audit:?}");
}

#[tokio::test]
async fn recent_payments_are_the_outgoing_ones_of_five_days_each_listed_once() {
    let world = World::new().await;
    apply(&world, &json!([order("May", "1")]));
    let later = world.shared.store.head().timestamp.saturating_add(RECENT_PERIOD + 1);
    let back = json!({"kind": "transfer", "from": name(2), "to": name(1), "asset": "CZK", "amount": "3"});
    apply_at(&world, &json!([order("May", "2"), back]), later);
    let listed = async |accounts: Value| {
        let (_, page): (_, RecentPaymentPage) = world.post(RECENT_PAYMENTS_QUERY, &json!({"accounts": accounts})).await;
        assert_eq!((&page.next, page.missing_through), (&None, None));
        page.payments.into_iter().map(|each| (each.account.0, each.id)).collect::<Vec<_>>()
    };
    let own = (account(1), Some("2".to_owned()));
    assert_eq!(listed(json!([name(1), name(2), name(1)])).await, [own.clone(), (account(2), None)]);
    assert_eq!(listed(json!([name(1)])).await, [own]);
    let audit: Audit = world.get("/v1/audit?history=true").await;
    assert!(audit.is_sound, "{audit:?}");
}

#[tokio::test]
async fn a_field_that_would_not_be_compared_is_refused_with_its_place() {
    let world = World::new().await;
    let mut with_payee = order_key("1", "7", "");
    with_payee["payee"] = json!(name(2));
    let without_terms = json!({"kind": "standing-order", "owner": name(1), "id": "rent"});
    for (wrong, field) in [(with_payee, "keys[1].payee"), (without_terms, "keys[1].terms")] {
        let request = json!({"keys": [order_key("1", "7", ""), wrong]});
        let (status, problem): (_, Problem) = world.post(KEY_CHECKS, &request).await;
        assert_eq!((status, problem.field.as_deref()), (400, Some(field)));
    }
}

#[tokio::test]
async fn only_a_scope_with_the_payer_may_ask_over_http_or_grpc() {
    let doors = Doors::new("").await;
    apply(&doors.world, &json!([order("May", "007")]));
    let [own, payee] = ["AA".to_owned(), name(2)].map(|scope| doors.token(Role::Reader, &scope, |_| {}));
    let payers = json!({"payers": [{"account": name(1), "assets": ["CZK", "NOSUCH"]}, {"account": name(77)}]});
    for (route, body) in [
        (KEY_CHECKS, json!({"keys": three_keys()})),
        (RUN_ORDERS, json!({"accounts": [name(1)], "run": "May"})),
        (RECENT_PAYMENTS_QUERY, json!({"accounts": [name(1)]})),
        (PAYERS, payers.clone()),
        (PAYMENT_CHECKS, json!({"payments": [intended("007")]})),
    ] {
        assert_eq!(ask(&doors.api, &own, route, Some(&body)).await.0, 200, "{route}");
        assert_eq!(ask(&doors.api, &payee, route, Some(&body)).await.0, 403, "{route}");
    }
    let (_, answer): (_, PayersAnswer) = doors.world.post(PAYERS, &payers).await;
    let available: Vec<_> = answer.payers[0].balances.iter().map(|balance| balance.available).collect();
    assert_eq!((available, answer.payers[1].account.is_none()), (vec![Whole(993)], true));
    assert_eq!(checks(&doors.world, three_keys()).await[0].status, KeyStatus::Same);

    let details =
        syndic_grpc::PaymentDetails { counterparty: name(2), asset: "CZK".into(), amount: 7, ..Default::default() };
    let asked = syndic_grpc::PaymentKey {
        kind: syndic_grpc::KeyKind::Order.into(),
        owner: name(1),
        id: "007".into(),
        run: "May".into(),
        details: Some(details),
        ..Default::default()
    };
    let call = async |token: &str| {
        let mut request =
            tonic::Request::new(syndic_grpc::CheckKeysRequest { keys: vec![asked.clone()], with_spellings: false });
        request.metadata_mut().insert("authorization", token.parse().unwrap());
        PaymentChecksClient::new(doors.grpc.clone()).check_keys(request).await
    };
    let answer = call(&own).await.unwrap().into_inner();
    assert_eq!(answer.checks[0].status(), syndic_grpc::KeyStatus::Different);
    assert_eq!(answer.checks[0].differs, ["remittance"]);
    assert_eq!(call(&payee).await.unwrap_err().code(), tonic::Code::PermissionDenied);
    assert_eq!(call("Bearer syndic_00").await.unwrap_err().code(), tonic::Code::Unauthenticated);
}

fn intended(id: &str) -> Value {
    json!({"payer": name(1), "payee": name(2), "asset": "CZK", "amount": "7", "run": "May", "order": id})
}

#[tokio::test]
async fn a_node_without_the_history_confirms_a_paid_key_but_calls_nothing_new() {
    let mut world = World::new().await;
    world.loses_batches = true;
    apply(&world, &json!([order("May", "007")]));
    for (id, recorded_only, expected) in
        [("007", false, (200, json!("paid"))), ("8", false, (409, Value::Null)), ("8", true, (200, json!("new")))]
    {
        let (status, answer) = world
            .post::<Value>(PAYMENT_CHECKS, &json!({"payments": [intended(id)], "recorded_only": recorded_only}))
            .await;
        assert_eq!((status, answer["checks"][0]["status"].clone()), expected, "{answer}");
    }
}

#[tokio::test]
async fn posing_as_a_creditor_reveals_no_payment_between_two_other_accounts() {
    let doors = Doors::new("").await;
    apply(&doors.world, &json!([order("April", "INV-1")]));
    for (creditor, is_shown) in [(2, true), (3, false)] {
        let (token, mut payment) = (doors.token(Role::Reader, &name(creditor), |_| {}), intended("INV-1"));
        payment["creditor"] = json!(name(creditor));
        let (status, answer) = ask(&doors.api, &token, PAYMENT_CHECKS, Some(&json!({"payments": [payment]}))).await;
        assert!(status == 200 && answer.contains("April") == is_shown, "{answer}");
    }
}

#[tokio::test]
async fn an_invoice_that_is_refused_as_paid_is_listed_only_if_it_differs_from_the_payment() {
    let mut genesis = genesis();
    genesis.parameters.protocol = 6;
    let world = World::of(genesis).await;
    let key = "identity:e7a6086ee64e3d1992eccd1bb8528d90d059dc3000010000";
    for amount in ["7", "7", "8"] {
        let transfer = json!({"kind": "transfer", "from": name(1), "to": name(2), "asset": "CZK", "amount": amount});
        apply(&world, &json!([transfer, {"kind": "idempotency-key", "by": name(1), "key": key}]));
        world.execute(Vec::new(), world.shared.store.head().timestamp.saturating_add(1_000));
    }
    let page: Value = world.get(&format!("/v1/refused-payments?account={}", name(1))).await;
    let listed = page["payments"].as_array().unwrap().iter().map(|each| [&each["amount"], &each["reason_code"]]);
    assert_eq!(Vec::from_iter(listed), [["8", "identity_paid"]], "{page}");
}
