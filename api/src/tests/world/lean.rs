//! What a node says whose indexes are switched off.

use super::*;
use syndic_api_schema::coverage::NO_INDEXES_STATUS;
use syndic_api_schema::order::OrderState;
use syndic_api_schema::{booking, payment_check, payment_record, payment_status};

const HOUR: u64 = 3_600_000;

/// A node that has just executed a payment.
async fn after_a_payment() -> (World, SignedTransaction) {
    let node = TestNode::without_indexes().await;
    let mut world = World { router: router(Arc::clone(&node.shared)), node };
    let payment = world.pay(10, Some("17"));
    world.submit::<TransactionStatus>(&payment).await;
    world.step();
    (world, payment)
}

async fn check_refused(world: &World, path: &str) {
    let problem = world.problem(path).await;
    assert_eq!(problem.status, NO_INDEXES_STATUS, "{path}: {problem:?}");
    assert!(problem.detail.contains("`indexes = false`") && problem.hint.is_some(), "{path}: {problem:?}");
}

#[tokio::test]
async fn it_refuses_what_needs_histories_instead_of_listing_nothing() {
    let ((world, _), payer) = (after_a_payment().await, account(1).to_string());
    for route in [routes::ACCOUNT_HISTORY, routes::ACCOUNT_ORDERS] {
        check_refused(&world, &routes::path(route, &payer)).await;
    }
    for route in [
        routes::EVENTS,
        booking::BOOKINGS,
        payment_record::PAYMENTS,
        payment_check::RECENT_PAYMENTS,
        payment_status::RETURNED_PAYMENTS,
        payment_status::REFUSED_PAYMENTS,
    ] {
        check_refused(&world, &format!("{route}?account={payer}")).await;
    }
    check_refused(&world, &format!("{}?amount=10", booking::BOOKINGS)).await;
    check_refused(&world, &format!("{}?history=true", routes::AUDIT)).await;
    world.get::<Audit>(routes::AUDIT).await;
}

#[tokio::test]
async fn an_old_payment_is_never_called_expired_absent_or_unpaid() {
    let (world, payment) = after_a_payment().await;
    let (id, paid) = (payment.content.id().to_string(), world.shared.store.head().timestamp);
    let outcome = |until: Timestamp| format!("{}?valid_until={}", routes::path(routes::TRANSACTION, &id), until.get());
    let lookups = [routes::PROOF_RECEIPT, booking::BOOKINGS].map(|route| format!("{route}?transaction={id}"));
    assert_eq!(world.state_of(&id).await, TransactionState::Applied);
    for path in &lookups {
        world.get::<serde_json::Value>(path).await;
    }

    world.execute(Vec::new(), paid.saturating_add(3 * HOUR));
    let answer: serde_json::Value = world.get(&outcome(payment.content.valid_until)).await;
    assert_eq!((answer["state"].as_str(), answer["missing_through"].as_str()), (Some("unknown"), Some("1")));
    assert!(answer["hint"].as_str().unwrap().contains("`indexes = false`"), "{answer}");
    let (status, repeated): (_, serde_json::Value) = world.submit(&payment).await;
    assert_eq!((status, repeated["state"].as_str()), (202, Some("unknown")));
    for path in &lookups {
        check_refused(&world, path).await;
    }
    check_refused(&world, booking::BOOKINGS).await;
    assert!(world.get::<OrderState>(&format!("/v1/orders?payer={}&run=2026-11&id=17", account(1))).await.is_paid);

    // Every block that could have executed this one is still indexed.
    let lost = routes::path(routes::TRANSACTION, &Digest::from_bytes([7; 32]).to_string());
    let found: TransactionStatus = world.get(&format!("{lost}?valid_until={}", paid.get() + HOUR + 1)).await;
    assert_eq!(found.state, TransactionState::Expired);
}
