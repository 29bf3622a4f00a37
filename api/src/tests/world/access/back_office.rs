//! Keys of holds and collections, payments that await approval, long listings, awards, offers and failed standing orders.

use super::*;
use syndic_api_schema::payment_check::{
    KEY_CHECKS, KeyChecksAnswer, RECENT_PAYMENTS_QUERY, RUN_ORDERS, RecentPaymentPage, RunOrderPage,
};
use syndic_types::families::{agreement, approvals};
use syndic_types::instruction::Actor;

/// The seeds of the customers' key and of institution AA's.
const CUSTOMER: u8 = 9;
const ISSUER: u8 = 100 + b'A';
const HOUR: u64 = 3_600_000;

fn name(number: u64) -> String {
    account(number).to_string()
}

fn later(milliseconds: u64) -> Whole {
    Whole(clock::now().get() + milliseconds)
}

pub(super) fn next_time(world: &World) -> Timestamp {
    clock::now().max(world.shared.store.head().timestamp.saturating_add(1))
}

pub(super) fn read(instructions: &Value) -> Vec<Instruction> {
    let fields: Vec<InstructionFields> = serde_json::from_str(&instructions.to_string()).unwrap();
    fields.iter().map(|fields| Instruction::try_from(fields).unwrap()).collect()
}

fn signed(world: &World, instructions: Vec<Instruction>, seeds: &[u8], time: Timestamp) -> SignedTransaction {
    let keys: Vec<_> = seeds.iter().copied().map(key).collect();
    let (instructions, valid_until) = (List::try_from(instructions).unwrap(), time.saturating_add(60_000));
    Transaction { instructions, valid_until, signers: signers_of(&keys), ..world.pay(1, None).content }.sign(&keys)
}

/// Executes a transaction in a block of a time. It must be applied.
pub(super) async fn apply_at(world: &World, instructions: Vec<Instruction>, seeds: &[u8], time: Timestamp) {
    let transaction = signed(world, instructions, seeds, time);
    let id = transaction.content.id().to_string();
    world.execute(vec![transaction.verify(world.shared.chain).unwrap()], time);
    let status: TransactionStatus = world.get(&routes::path(routes::TRANSACTION, &id)).await;
    assert_eq!(status.state, TransactionState::Applied, "{status:?}");
}

pub(super) async fn apply(world: &World, instructions: Value, seeds: &[u8]) {
    apply_at(world, read(&instructions), seeds, next_time(world)).await;
}

async fn verdicts(world: &World, keys: Value) -> Vec<String> {
    let (_, answer): (_, KeyChecksAnswer) = world.post(KEY_CHECKS, &json!({"keys": keys})).await;
    let verdicts = answer.checks.iter().map(|check| format!("{:?} {}", check.status, check.differs.join(",")));
    verdicts.map(|verdict| verdict.trim().to_owned()).collect()
}

fn details(counterparty: u64, amount: &str) -> Value {
    json!({"counterparty": name(counterparty), "asset": "CZK", "amount": amount})
}

fn hold(reference: &str) -> Value {
    json!({"kind": "hold-reserve", "payer": name(1), "payee": name(2), "reference": reference, "asset": "CZK",
        "amount": "25", "expires": later(HOUR)})
}

/// Creates the security BOND, and gives an account ten units.
pub(super) async fn issue_bond(world: &World, holder: u64) {
    let terms = json!({"is_security": true, "has_allow_list": false, "can_pause": true, "can_claw_back": false,
        "kyc_level": 0, "redemption": {"currency": "CZK", "price": "1", "from": "0"}});
    let instructions = json!([
        {"kind": "asset-create", "asset": "BOND", "issuer": "AA", "asset_kind": "points", "decimals": 0, "name": "Bond"},
        {"kind": "policy-declare", "asset": "BOND", "terms": terms},
    ]);
    apply(world, instructions, &[ISSUER]).await;
    apply(world, json!([{"kind": "asset-mint", "asset": "BOND", "to": name(holder), "amount": "10"}]), &[ISSUER]).await;
}

#[tokio::test]
async fn holds_and_collections_are_compared_by_their_details() {
    let world = World::new().await;
    let grant = json!({"kind": "mandate-grant", "payer": name(1), "creditor": name(2), "reference": "gym",
        "terms": {"asset": "CZK", "scheme": "core", "from": later(0)}, "limits": {"each": "40"}});
    apply(&world, json!([hold("room"), grant]), &[CUSTOMER]).await;
    let collect = json!({"kind": "mandate-collect", "payer": name(1), "creditor": name(2), "reference": "gym",
        "payee": name(2), "asset": "CZK", "amount": "35", "run": "May", "order": "17"});
    apply(&world, json!([collect]), &[CUSTOMER]).await;
    let keys = json!([
        {"kind": "hold", "owner": name(1), "id": "room", "details": details(2, "25")},
        {"kind": "hold", "owner": name(1), "id": "room", "details": details(2, "26")},
        {"kind": "hold", "owner": name(1), "id": "car", "details": details(2, "25")},
        {"kind": "collection", "owner": name(2), "run": "May", "id": "17", "details": details(1, "35")},
        {"kind": "collection", "owner": name(2), "run": "May", "id": "17", "details": details(1, "36")},
        {"kind": "order", "owner": name(2), "run": "May", "id": "17", "details": details(1, "35")},
    ]);
    assert_eq!(verdicts(&world, keys).await, ["Same", "Different amount", "New", "Same", "Different amount", "New"]);
}

#[tokio::test]
async fn the_payments_of_a_request_are_pending_until_it_is_rejected_expires_or_becomes_void() {
    let instructions = read(&json!([
        {"kind": "transfer", "from": name(1), "to": name(2), "asset": "CZK", "amount": "7", "run": "May", "order": "1"},
        {"kind": "fx-pay", "from": name(1), "to": name(2), "asset": "CZK", "route": [{"provider": name(3), "asset": "EUR"}],
            "pay": "90", "receive": "3", "is_receive_exact": true, "end_to_end_id": "INV-2"},
        hold("INV-3"),
    ]));
    let (owner, by) = (Actor::Account(account(1)), key(CUSTOMER).public());
    let order =
        |amount| json!({"kind": "order", "owner": name(1), "run": "May", "id": "1", "details": details(2, amount)});
    let pending = async |world: &World| {
        let (_, page): (_, RecentPaymentPage) =
            world.post(RECENT_PAYMENTS_QUERY, &json!({"accounts": [name(1)]})).await;
        assert!(page.payments.iter().all(|each| each.is_pending() && each.approval.as_deref() == Some("invoices")));
        let listed = page
            .payments
            .into_iter()
            .map(|each| format!("{} {} {}", each.end_to_end_id.or(each.id).unwrap(), each.amount.0, each.asset.0));
        listed.collect::<Vec<_>>()
    };
    for end in ["rejected", "expired", "void"] {
        let world = World::new().await;
        let terms = approvals::Terms {
            owner,
            reference: "invoices".parse().unwrap(),
            note: "".parse().unwrap(),
            instructions: approvals::Terms::encode_instructions(&instructions).unwrap(),
            expires: Timestamp::new(later(HOUR).0),
        };
        let submit = approvals::Instruction::Submit { terms: terms.clone(), by };
        apply_at(&world, vec![submit.into()], &[CUSTOMER], next_time(&world)).await;
        assert_eq!(pending(&world).await, ["1 7 CZK", "INV-2 3 EUR", "INV-3 25 CZK"]);
        assert_eq!(verdicts(&world, json!([order("7"), order("8")])).await, ["Pending", "Pending amount"]);
        match end {
            "rejected" => {
                let reject = approvals::Instruction::Reject { owner, reference: terms.reference, by };
                apply_at(&world, vec![reject.into()], &[CUSTOMER], next_time(&world)).await;
            }
            "expired" => world.execute(Vec::new(), terms.expires),
            _ => {
                let keys = [json!({"key": key(8).public().to_string(), "weight": 1})];
                let change = json!({"kind": "account-set-keys", "account": name(1), "keys": keys, "threshold": 1});
                apply(&world, json!([change]), &[CUSTOMER]).await;
            }
        }
        assert!(pending(&world).await.is_empty(), "{end}");
        assert_eq!(verdicts(&world, json!([order("7")])).await, ["New"], "{end}");
    }
}

#[tokio::test]
async fn the_pages_of_a_long_run_and_of_many_recent_payments_have_each_order_once() {
    let (world, mut count) = (World::new().await, 0_usize);
    let first = json!([{"kind": "transfer", "from": name(2), "to": name(1), "asset": "CZK", "amount": "1", "run": "May",
        "order": "0"}]);
    let Instruction::Transfer(template) = read(&first).remove(0) else { unreachable!() };
    let mut payment = || {
        let mut transfer = template.clone();
        count += 1;
        transfer.order.as_mut().unwrap().id = count.to_string().parse().unwrap();
        Instruction::Transfer(transfer)
    };
    for _ in 0..21 {
        let time = next_time(&world);
        let block = (0..15).map(|_| signed(&world, (0..64).map(|_| payment()).collect(), &[CUSTOMER], time));
        world.execute(block.map(|each| each.verify(world.shared.chain).unwrap()).collect(), time);
    }
    for (route, mut request) in [(RUN_ORDERS, json!({"run": "May"})), (RECENT_PAYMENTS_QUERY, json!({}))] {
        request["accounts"] = json!([name(1), name(2)]);
        let (mut ids, mut pages) = (Vec::new(), 0);
        loop {
            let (listed, next) = if route == RUN_ORDERS {
                let (_, page): (_, RunOrderPage) = world.post(route, &request).await;
                (page.orders, page.next)
            } else {
                let (_, page): (_, RecentPaymentPage) = world.post(route, &request).await;
                (page.payments, page.next)
            };
            ids.extend(listed.into_iter().map(|each| each.id.unwrap()));
            pages += 1;
            let Some(next) = next else { break };
            request["after"] = json!(next);
        }
        assert!(pages > 1, "{route}");
        assert_eq!((ids.len(), BTreeSet::from_iter(ids).len()), (count, count), "{route}");
    }
}

#[tokio::test]
async fn an_award_during_a_pause_is_listed_for_the_parties_until_it_is_paid() {
    let doors = Doors::new("").await;
    let world = &doors.world;
    issue_bond(world, 1).await;
    let clause = json!({"when": [[{"kind": "approved", "by": [name(1)], "at_least": 1}]], "deadline": later(2 * HOUR),
        "then": [{"from": name(1), "to": name(2), "asset": "BOND", "amount": "10"}], "otherwise": [], "arbiter": name(3)});
    let terms = json!({"title": "Sale", "reference": "sale", "parties": [name(1)], "sign_by": later(HOUR), "clauses": [clause]});
    let sign = json!([{"kind": "agreement-sign", "party": name(1), "keys": [key(CUSTOMER).public().to_string()], "terms": terms}]);
    let Instruction::Agreement(instruction) = read(&sign).remove(0) else { unreachable!() };
    let agreement::Instruction::Sign { terms, .. } = *instruction else { unreachable!() };
    let id = terms.id().to_string();
    let path = format!("/v1/agreements/awards?id={id}");
    let pause = |is_paused: bool| json!([{"kind": "policy-pause", "asset": "BOND", "is_paused": is_paused}]);
    apply(world, sign, &[CUSTOMER]).await;
    apply(world, pause(true), &[ISSUER]).await;
    assert_eq!(world.get::<Value>(&path).await["awards"], json!([]));

    let divide = json!({"kind": "agreement-divide", "agreement": id, "clause": 1, "by": name(3), "basis_points": 3000});
    apply(world, json!([divide]), &[CUSTOMER]).await;
    for (number, expected) in [(1, json!([{"clause": 1, "basis_points": 3000}])), (77, json!([]))] {
        let token = doors.token(Role::Reader, &name(number), |_| {});
        let answer: Value = serde_json::from_str(&ask(&doors.api, &token, &path, None).await.1).unwrap();
        assert_eq!(answer["awards"], expected, "account {number}");
    }

    apply(world, pause(false), &[ISSUER]).await;
    apply(world, json!([{"kind": "agreement-run", "agreement": id}]), &[CUSTOMER]).await;
    assert_eq!(world.get::<Value>(&path).await["awards"], json!([]));
    let received: Balances = world.get(&routes::path(routes::ACCOUNT_BALANCES, &name(2))).await;
    assert!(received.balances.iter().any(|each| each.asset == "BOND" && each.available == Whole(3)));
}

#[tokio::test]
async fn an_offer_leaves_the_list_when_its_security_is_redeemed() {
    let world = World::new().await;
    issue_bond(&world, 1).await;
    let offer = json!({"kind": "offer-create", "from": name(1), "give": [{"asset": "BOND", "amount": "2"}],
        "want": [{"asset": "CZK", "amount": "5"}], "time_until": later(HOUR)});
    apply(&world, json!([offer]), &[CUSTOMER]).await;
    let listed: Value = world.get(routes::OFFERS).await;
    assert_eq!(listed["offers"][0]["status"], "open");

    let terms = json!({"payer": name(2), "currency": "CZK", "amount": "1", "is_total": false, "first": later(0),
        "period": "year", "count": 1, "principal": "1", "reference": "final"});
    apply(&world, json!([{"kind": "distribution-announce", "asset": "BOND", "terms": terms}]), &[ISSUER, CUSTOMER])
        .await;
    apply(&world, json!([{"kind": "distribution-pay", "asset": "BOND", "reference": "final"}]), &[CUSTOMER]).await;
    assert_eq!(world.get::<Value>(routes::OFFERS).await["offers"], json!([]));
    let path = routes::path(routes::OFFER, listed["offers"][0]["offer"].as_str().unwrap());
    assert_eq!(world.get::<Value>(&path).await["status"], "over");
}

#[tokio::test]
async fn a_standing_order_that_lacks_funds_is_a_refused_payment_and_near_its_end_an_open_item() {
    let (world, first) = (World::new().await, later(HOUR));
    let terms =
        json!({"payee": name(2), "asset": "CZK", "amount": "5000", "first": first, "period": "month", "count": 3});
    let create = json!({"kind": "standing-order-create", "payer": name(1), "reference": "rent", "terms": terms});
    apply(&world, json!([create]), &[CUSTOMER]).await;
    let open = async || world.get::<Value>("/v1/open-items?institution=AA").await["items"].clone();
    assert_eq!(open().await, json!([]));

    let run =
        json!([{"kind": "standing-order-run", "payer": name(1), "reference": "rent", "sequence": 1, "terms": terms}]);
    apply_at(&world, read(&run), &[CUSTOMER], Timestamp::new(first.0)).await;
    let page: Value = world.get(&format!("/v1/refused-payments?account={}", name(1))).await;
    let [failed] = page["payments"].as_array().unwrap().as_slice() else { panic!("{page}") };
    assert_eq!([&failed["status"], &failed["kind"], &failed["end_to_end_id"]], ["refused", "standing-order", "rent"]);
    assert_eq!(open().await, json!([{"account": name(1), "kind": "standing-order"}]));
}
