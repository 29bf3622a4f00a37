//! Rejections that a restore could lose, and returns that are sent again after a rejection.

use super::rig::{Database, Gateway, closing, incoming, order, pacs_004, pacs_004_with_id, pacs_008, uetr};
use crate::books::{Books, Outcome, Position};
use reqwest::Method;
use serde_json::{Value, json};
use std::time::Duration;
use syndic_client::interbank::Reason;

async fn report(gateway: &Gateway, rejections: Value, is_complete: bool) -> u16 {
    let body = json!({ "rejections": rejections, "complete": is_complete });
    gateway.request(Method::PUT, "rejections", body.to_string()).await.0
}

async fn last_message_id(gateway: &Gateway) -> String {
    let page = gateway.page("").await;
    page["messages"].as_array().unwrap().last().unwrap()["message_id"].as_str().unwrap().to_owned()
}

#[tokio::test]
async fn a_rejection_waits_for_a_bookmark_and_a_resumed_inbox_for_the_lost_rejections() {
    let database = Database::new();
    let gateway = database.gateway("ab", "").await;
    gateway.books.note_bookmark(Position(0));
    assert_eq!(gateway.submit(pacs_008(&order(1))).await, "200 ACTC");
    let mut answer = Box::pin(gateway.submit(pacs_008(&order(2)).replace("EUR", "USD")));
    while gateway.books.awaited_bookmark() != Position(2) {
        assert!(tokio::time::timeout(Duration::from_millis(10), &mut answer).await.is_err());
    }
    gateway.books.note_bookmark(Position(1));
    assert!(tokio::time::timeout(Duration::from_millis(200), &mut answer).await.is_err());
    gateway.books.note_bookmark(Position(2));
    assert_eq!(answer.await, "200 RJCT AM03");

    // The restore has lost the rejections of payment 3 and of the return of credit 5.
    gateway.books.credit(&closing("CD", "AB", 1), &[(0, incoming(5, 1))]).await.unwrap();
    gateway.books.require_rejections().await.unwrap();
    let restarted = database.gateway("ab", "").await;
    assert_eq!(restarted.submit(pacs_008(&order(1))).await, "200 ACTC AM05");
    assert_eq!(restarted.submit(pacs_008(&order(3))).await, "503 ");
    assert_eq!(restarted.submit(pacs_004(5, "7")).await, "503 ");
    let entry = |number: u8| json!({ "uetr": uetr(number).to_string(), "reason": "RR04" });
    assert_eq!(report(&restarted, json!([{ "uetr": "3", "reason": "RR04" }]), true).await, 400);
    assert_eq!(report(&restarted, json!([entry(2), entry(3), entry(3)]), false).await, 204);
    assert_eq!(restarted.submit(pacs_008(&order(4))).await, "503 ");
    let returned = json!([{ "uetr": uetr(5).to_string(), "reason": "RR04", "return_id": "" }]);
    assert_eq!(report(&restarted, returned, true).await, 204);
    assert_eq!(restarted.submit(pacs_008(&order(2)).replace("EUR", "USD")).await, "200 RJCT AM03 AM05");
    assert_eq!(restarted.submit(pacs_008(&order(3))).await, "200 RJCT RR04 AM05");
    assert_eq!(restarted.submit(pacs_004(5, "7")).await, "200 RJCT RR04 AM05");
    assert_eq!(restarted.submit(pacs_008(&order(4))).await, "200 ACTC");
    assert_eq!(restarted.queued().await.len(), 2);
}

#[tokio::test]
async fn a_rejected_return_is_sent_again_once_for_each_rejection() {
    let database = Database::new();
    let (gateway, resumed) = (database.gateway("ab", "").await, database.gateway("resumed", "").await);
    for own in [&gateway, &resumed] {
        own.books.credit(&closing("CD", "AB", 1), &[(0, incoming(1, 1))]).await.unwrap();
    }
    let mut requests = vec![pacs_004(1, "7")];
    assert_eq!(gateway.submit(pacs_004(1, "7")).await, "200 ACTC");
    for _ in 0..2 {
        gateway.conclude_last(Outcome::Returned(Reason::RR04)).await;
        let id = last_message_id(&gateway).await;
        for request in &requests {
            assert_eq!(gateway.submit(request.clone()).await, "200 RJCT RR04 AM05");
        }
        assert!(gateway.request(Method::POST, "inbox", pacs_004(1, "7")).await.1.contains(&id));
        let again = pacs_004_with_id(1, "7", &id);
        let (one, other) = tokio::join!(gateway.submit(again.clone()), gateway.submit(again.clone()));
        let mut answers = [one, other];
        answers.sort();
        assert_eq!(answers, ["200 ACTC", "200 ACTC AM05"]);
        requests.push(again);
    }
    let paid = gateway.conclude_last(Outcome::Settled).await.line;

    // A restored database gets back only the attempt that was paid.
    resumed.books.readmit(closing("AB", "CD", 1).channel, &[paid]).await.unwrap();
    resumed.conclude_last(Outcome::Settled).await;
    for request in requests {
        assert_eq!(gateway.submit(request.clone()).await, "200 ACSC AM05");
        assert_eq!(resumed.submit(request).await, "200 ACSC AM05");
    }
    assert_eq!((gateway.queued().await.len(), resumed.queued().await.len()), (3, 1));
}
