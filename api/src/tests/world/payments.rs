//! The payment record, the returns that are checked against it, and the statuses that follow.

use super::access::{Doors, ask};
use super::*;
use crate::access::Role;
use syndic_api_schema::booking::{BookingKind, BookingPage};
use syndic_api_schema::payment_record::{PaymentPage, PaymentRecord, PaymentRecordKind};
use syndic_api_schema::payment_status::{PaymentStatus, TrackedPaymentPage};
use syndic_api_schema::text::{AccountText, DigestText};
use syndic_types::asset::AssetCode;
use syndic_types::families::fx::{self, Hop, Quote};
use syndic_types::families::payment_return::{self, Action, Original};
use syndic_types::genesis::GenesisAccount;
use syndic_types::instruction::{Share, SplitPart};

const PAYER: u64 = 1;
const PROVIDER: u64 = 2;
const PAYEE: u64 = 3;
const STRANGER: u64 = 4;

fn asset(code: &str) -> AssetCode {
    code.parse().unwrap()
}

/// Four accounts with the same key. The provider has 1000 USD, and each of the others 1000 CZK.
fn two_currencies() -> Genesis {
    let mut genesis = genesis();
    let (koruna, first) = (genesis.assets[0].clone(), genesis.accounts[0].clone());
    let holder = |number: u64| GenesisAccount {
        account: account(number),
        holdings: List::try_from(vec![(asset(if number == PROVIDER { "USD" } else { "CZK" }), Amount::new(1000))])
            .unwrap(),
        ..first.clone()
    };
    genesis.assets = List::try_from(vec![koruna.clone(), GenesisAsset { asset: asset("USD"), ..koruna }]).unwrap();
    genesis.accounts = List::try_from([PAYER, PROVIDER, PAYEE, STRANGER].map(holder).to_vec()).unwrap();
    genesis.parameters.protocol = PROTOCOL_NEWEST;
    genesis
}

fn signed(world: &World, instruction: Instruction) -> SignedTransaction {
    world.sign(instruction, clock::now().saturating_add(60_000))
}

/// Applies an instruction, and gives the id of its transaction.
async fn apply(world: &mut World, instruction: Instruction) -> String {
    let (status, queued): (_, serde_json::Value) = world.submit(&signed(world, instruction)).await;
    assert_eq!(status, 202, "{queued}");
    world.step();
    let id = queued["id"].as_str().unwrap().to_owned();
    assert_eq!(world.state_of(&id).await, TransactionState::Applied);
    id
}

/// Why the node refuses a return.
async fn refusal(world: &World, instruction: Instruction) -> String {
    let (status, problem): (_, Problem) = world.submit(&signed(world, instruction)).await;
    assert_eq!(status, 400, "{}", problem.detail);
    problem.detail
}

async fn payments(world: &World, query: &str) -> Vec<PaymentRecord> {
    world.get::<PaymentPage>(&format!("/v1/payments?{query}")).await.payments
}

/// The return of a whole payment, which may name its part.
fn back(original: &Original, part: Option<u16>) -> Instruction {
    let (amount, sequence) = (original.amount, 1);
    let action = part.map_or(Action::Return { amount, sequence }, |part| Action::ReturnPart { part, amount, sequence });
    let (code, reason) = ("AM05".parse().unwrap(), "paid twice".parse().unwrap());
    payment_return::Instruction { original: original.clone(), action, code, reason }.into()
}

fn split(parts: &[(u64, u64)]) -> Instruction {
    let part = |&(to, amount): &(u64, u64)| SplitPart { to: account(to), share: Share::Exact(Amount::new(amount)) };
    Instruction::Split {
        from: account(PAYER),
        asset: asset("CZK"),
        amount: Amount::new(parts.iter().map(|(_, amount)| amount).sum()),
        parts: List::try_from(parts.iter().map(part).collect::<Vec<_>>()).unwrap(),
    }
}

/// The payer pays 100 CZK, and the payee gets 50 USD.
async fn convert(world: &mut World) -> String {
    let (provider, from_asset, to_asset) = (account(PROVIDER), asset("CZK"), asset("USD"));
    let expires = clock::now().saturating_add(600_000);
    let quote = Quote { takes: 2, gives: 1, fee_basis_points: 0, fee: Amount::ZERO, limit: Amount::new(1000), expires };
    apply(world, fx::Instruction::Quote { provider, from_asset, to_asset, quote }.into()).await;
    let pay = fx::Instruction::Pay {
        from: account(PAYER),
        to: account(PAYEE),
        asset: from_asset,
        route: List::try_from(vec![Hop { provider, asset: to_asset }]).unwrap(),
        pay: Amount::new(100),
        receive: Amount::new(50),
        is_receive_exact: false,
        end_to_end_id: Some("invoice-17".parse().unwrap()),
        remittance: None,
    };
    apply(world, pay.into()).await
}

#[tokio::test]
async fn each_part_of_a_split_has_its_own_id_and_its_own_returns() {
    let mut world = World::of(two_currencies()).await;
    let id = apply(&mut world, split(&[(PAYEE, 90), (STRANGER, 7), (PAYEE, 5)])).await;
    let found = payments(&world, &format!("transaction={id}")).await;
    let listed: Vec<_> = found.iter().map(|each| (each.id.clone(), each.amount.0, each.is_repeat)).collect();
    assert_eq!(
        listed,
        [(format!("{id}:0.0"), 90, false), (format!("{id}:0.1"), 7, false), (format!("{id}:0.2"), 5, true)]
    );
    assert!(found.iter().all(|each| each.kind == PaymentRecordKind::Split));
    assert_eq!(payments(&world, "amount=5").await, found[2..]);

    let [rent, other, fee] = [0, 1, 2].map(|part: usize| found[part].original().unwrap());
    assert!(refusal(&world, back(&other, Some(1))).await.contains("is returned without its part"));
    assert!(refusal(&world, back(&fee, Some(0))).await.contains("has no payment"));
    // Before any return is final, so that two pending ones cannot both pass.
    assert!(refusal(&world, back(&fee, None)).await.contains("is returned with its part"));
    assert!(refusal(&world, back(&rent, Some(0))).await.contains("is returned without its part"));
    let returned = apply(&mut world, back(&fee, Some(2))).await;
    assert_eq!(payments(&world, &format!("transaction={returned}")).await[0].returns, Some(format!("{id}:0.2")));
    assert!(refusal(&world, back(&fee, None)).await.contains("is returned with its part"));
    apply(&mut world, back(&rent, None)).await;
    assert!(refusal(&world, back(&rent, Some(0))).await.contains("is returned without its part"));
}

#[tokio::test]
async fn a_conversion_is_one_payment_and_is_returned_to_its_originator() {
    let mut world = World::of(two_currencies()).await;
    let id = convert(&mut world).await;
    let found = payments(&world, &format!("account={}&counterparty={}", account(PAYEE), account(PAYER))).await;
    let [payment] = found.as_slice() else { panic!("{found:?}") };
    assert_eq!((payment.id.clone(), payment.kind), (format!("{id}:0.0"), PaymentRecordKind::Conversion));
    assert_eq!(payment.legs.iter().map(|leg| leg.amount.0).collect::<Vec<_>>(), [100, 50]);
    assert_eq!(payments(&world, "end_to_end_id=invoice-17").await, found);
    let original = payment.original().unwrap();
    assert_eq!((original.payer, original.payee, original.asset), (account(PAYER), account(PAYEE), asset("USD")));

    let page: BookingPage = world.get(&format!("/v1/bookings?account={}", account(PAYEE))).await;
    let credit = &page.bookings[0];
    assert_eq!((credit.kind, credit.counterparty.clone()), (BookingKind::Fx, Some(AccountText(account(PAYER)))));

    let to_provider = Original { payer: account(PROVIDER), ..original.clone() };
    assert!(refusal(&world, back(&to_provider, None)).await.contains("to its originator"));
    let returned = apply(&mut world, back(&original, None)).await;
    let returned = payments(&world, &format!("transaction={returned}")).await.remove(0);
    assert_eq!((returned.beneficiary, returned.amount), (Some(AccountText(account(PAYER))), Whole(50)));
}

#[tokio::test]
async fn only_the_statement_request_of_release_0_2_0_gets_the_provider_of_a_conversion() {
    let mut world = World::of(two_currencies()).await;
    let id = convert(&mut world).await;
    let period = format!("/v1/bookings?account={}&from=0&until=4102444800000", account(PAYEE));
    for (rest, agent, counterparty) in [
        ("limit=5000".to_owned(), None, PROVIDER),
        ("limit=5000&asset=USD".to_owned(), None, PROVIDER),
        ("limit=5000".to_owned(), Some("syndic-client/0.3.0"), PAYER),
        ("limit=1000".to_owned(), None, PAYER),
        ("limit=5000&newest_first=false".to_owned(), None, PAYER),
        (format!("limit=5000&transaction={id}"), None, PAYER),
    ] {
        let mut request =
            Request::builder().uri(format!("{period}&{rest}")).header("host", "localhost").header("accept", "*/*");
        if let Some(agent) = agent {
            request = request.header("user-agent", agent);
        }
        let (_, bytes) = world.answer(request.body(Body::empty()).unwrap()).await;
        let page: BookingPage = serde_json::from_slice(&bytes).unwrap();
        assert_eq!(page.bookings[0].counterparty, Some(AccountText(account(counterparty))), "{rest} {agent:?}");
    }
    // Python's `http.client` and Node's `http` send neither header.
    let bare = Request::builder().uri(format!("{period}&limit=5000")).header("host", "localhost");
    let (_, bytes) = world.answer(bare.body(Body::empty()).unwrap()).await;
    let page: BookingPage = serde_json::from_slice(&bytes).unwrap();
    assert_eq!(page.bookings[0].counterparty, Some(AccountText(account(PAYER))));
}

#[tokio::test]
async fn a_node_without_the_content_still_returns_a_conversion_only_to_its_originator() {
    let mut world = World::of(two_currencies()).await;
    world.loses_batches = true;
    let id = convert(&mut world).await;
    let page: PaymentPage = world.get(&format!("/v1/payments?transaction={id}")).await;
    assert_eq!((page.payments.len(), page.incomplete), (0, vec![DigestText(id.parse().unwrap())]));
    let page: BookingPage = world.get(&format!("/v1/bookings?account={}", account(PAYEE))).await;
    let original = page.bookings[0].original().unwrap();
    assert_eq!(original.payer, account(PAYER));
    let to_provider = Original { payer: account(PROVIDER), ..original.clone() };
    assert!(refusal(&world, back(&to_provider, None)).await.contains("to its originator"));
    apply(&mut world, back(&original, None)).await;
}

#[tokio::test]
async fn a_scope_sees_only_its_own_payments_and_legs() {
    let mut doors = Doors::of(two_currencies(), "").await;
    convert(&mut doors.world).await;
    apply(&mut doors.world, split(&[(PAYEE, 90), (STRANGER, 7)])).await;
    let expected: [(u64, Vec<Vec<u64>>); 4] = [
        (PAYER, vec![vec![100], vec![90], vec![7]]),
        (PROVIDER, vec![vec![100, 50]]),
        (PAYEE, vec![vec![50], vec![90]]),
        (STRANGER, vec![vec![7]]),
    ];
    for (number, legs) in expected {
        let token = doors.token(Role::Reader, &account(number).to_string(), |_| {});
        let (status, text) = ask(&doors.api, &token, "/v1/payments", None).await;
        assert_eq!(status, 200, "{text}");
        let page: PaymentPage = serde_json::from_str(&text).unwrap();
        let seen: Vec<Vec<u64>> =
            page.payments.iter().map(|each| each.legs.iter().map(|leg| leg.amount.0).collect()).collect();
        assert_eq!(seen, legs, "account {number}");
        let of_another = format!("/v1/payments?account={}", account(number % 4 + 1));
        assert_eq!(ask(&doors.api, &token, &of_another, None).await.0, 403);
    }
}

/// The status and the returned amount of each payment of a transaction's first instruction.
async fn statuses(world: &World, id: &str) -> Vec<(PaymentStatus, Option<u64>)> {
    let request = serde_json::json!({"payments": [format!("{id}:0")]});
    let (_, page): (_, TrackedPaymentPage) = world.post("/v1/payment-statuses", &request).await;
    page.payments.iter().map(|each| (each.status, each.returned.map(|amount| amount.0))).collect()
}

#[tokio::test]
async fn a_recall_and_a_return_change_the_status_of_one_part_and_only_its_parties_see_that() {
    let mut doors = Doors::of(two_currencies(), "").await;
    let id = apply(&mut doors.world, split(&[(PAYEE, 90), (STRANGER, 7), (PAYEE, 5)])).await;
    let fee = payments(&doors.world, "amount=5").await[0].original().unwrap();
    let paid = (PaymentStatus::Paid, None);
    assert_eq!(statuses(&doors.world, &id).await, [paid; 3]);
    let (code, reason) = ("DUPL".parse().unwrap(), "sent twice".parse().unwrap());
    let recall = payment_return::Instruction { original: fee.clone(), action: Action::Recall, code, reason };
    apply(&mut doors.world, recall.into()).await;
    assert_eq!(statuses(&doors.world, &id).await, [paid, paid, (PaymentStatus::Recalled, None)]);
    apply(&mut doors.world, back(&fee, Some(2))).await;
    assert_eq!(statuses(&doors.world, &id).await, [paid, paid, (PaymentStatus::Returned, Some(5))]);

    // Closes the search index, which one API at a time can open.
    doors.world.router = axum::Router::new();
    for (number, returned, seen) in [(PAYER, 1, 3), (PAYEE, 1, 2), (STRANGER, 0, 1), (PROVIDER, 0, 0)] {
        let token = doors.token(Role::Reader, &account(number).to_string(), |_| {});
        let request = serde_json::json!({"payments": [format!("{id}:0")]});
        for (path, body, count) in
            [("/v1/returned-payments", None, returned), ("/v1/payment-statuses", Some(&request), seen)]
        {
            let page: TrackedPaymentPage = serde_json::from_str(&ask(&doors.api, &token, path, body).await.1).unwrap();
            assert_eq!((page.payments.len(), page.missing_through), (count, None), "{path} for account {number}");
        }
    }
}

#[tokio::test]
async fn a_refused_transfer_is_listed_only_for_its_payer_and_only_if_the_payer_signed() {
    let world = World::of(two_currencies()).await;
    let (short, keys) = (world.pay(5_000, Some("A-1")), [key(77)]);
    let forged = Transaction { signers: signers_of(&keys), ..world.pay(1, Some("A-2")).content }.sign(&keys);
    let id = short.content.id().to_string();
    let time = clock::now().max(world.shared.store.head().timestamp.saturating_add(1));
    world.execute([short, forged].map(|signed| signed.verify(world.shared.chain).unwrap()).into(), time);
    assert_eq!(statuses(&world, &id).await, [(PaymentStatus::Refused, None)]);
    for (query, count) in
        [("institution=AA".to_owned(), 1), ("order=A-1".to_owned(), 1), (format!("account={}", account(2)), 0)]
    {
        let page: TrackedPaymentPage = world.get(&format!("/v1/refused-payments?{query}")).await;
        let found: Vec<_> =
            page.payments.iter().map(|each| (each.order.as_deref(), each.reason_code.as_deref())).collect();
        assert_eq!(found, vec![(Some("A-1"), Some("short")); count], "{query}");
    }
}

#[tokio::test]
async fn a_node_without_the_content_says_that_returns_may_be_missing() {
    let mut world = World::of(two_currencies()).await;
    world.loses_batches = true;
    apply(&mut world, split(&[(PAYEE, 90), (STRANGER, 7)])).await;
    let page: TrackedPaymentPage = world.get("/v1/returned-payments").await;
    assert_eq!(page.missing_through, Some(Whole(1)));
}
