//! Recalls, their refusals and partial returns between two core systems, also across a restore.

use super::rig::{
    Database, MARKUP, account, camt_029, camt_056, channel, closing, incoming, joined, order, pacs_002,
    pacs_004_with_id, pacs_008, uetr,
};
use crate::books::{Books, DEPOSIT_LANE, Outcome, Route};
use crate::core_banking::messages::return_of;
use reqwest::Method;
use serde_json::json;
use syndic_client::interbank::{Line, LineKind, Party, Reason};
use syndic_iso20022::interbank::Kind;

#[tokio::test]
async fn a_recall_reaches_the_other_core_system_once_and_never_changes_its_payments_status() {
    let database = Database::new();
    let (sender, receiver) = database.pair("first", "").await;
    assert_eq!(sender.submit(camt_056(1, "C1")).await, "200 RJCT NOOR");
    assert_eq!(sender.submit(pacs_008(&order(1))).await, "200 ACTC");
    assert_eq!(sender.submit(camt_056(1, "C1")).await, "200 PDNG NARR");
    sender.send_last(&receiver).await;
    assert_eq!(sender.submit(camt_056(1, "C1").replace("DROP", &"x".repeat(100))).await, "200 RJCT CH15");
    assert_eq!(sender.submit(camt_056(1, "C1")).await, "200 ACTC");
    let recall = sender.conclude_last(Outcome::Returned(Reason::AB05)).await.line;
    sender.send_last(&receiver).await;
    assert_eq!(sender.submit(camt_056(1, "C1")).await, "200 ACSC AM05");
    let outbox = receiver.outbox().await;
    let [_, (Kind::Recall, asked)] = &outbox[..] else { panic!("{outbox:?}") };
    assert_eq!(format!("{} {} {}", asked.uetr, asked.reason, asked.explanation), format!("{} FRAD {MARKUP}", uetr(1)));

    assert_eq!(receiver.submit(camt_029(2)).await, "200 RJCT NOOR");
    assert_eq!(receiver.submit(camt_029(1).replace("RJCR", "PDCR")).await, "200 RCVD NARR");
    assert_eq!(receiver.submit(camt_029(1)).await, "200 ACTC");
    receiver.send_last(&sender).await;
    assert_eq!(sender.submit(camt_056(1, "C2")).await, "200 ACTC");
    sender.conclude_last(Outcome::Returned(Reason::AG03)).await;
    let said: Vec<String> =
        sender.outbox().await.iter().map(|(kind, own)| format!("{kind:?} {}{}", own.status, own.reason)).collect();
    assert_eq!(said, ["Status ACSC", "Resolution RJCRLEGL", "Resolution RJCRAG03"]);

    // The gateway refuses a recall by anybody but the payer, and the core system sees nothing of it.
    let before = receiver.documents().await;
    let foreign = Line { payer: Party::new(account("AB", 66), "Eve"), ..recall };
    receiver.books.credit(&closing("AB", "CD", 99), &[(0, foreign)]).await.unwrap();
    let refusal = receiver.conclude_last(Outcome::Returned(Reason::NOOR)).await.line;
    assert_eq!(refusal.kind, LineKind::Refusal { original: uetr(1), reason: Reason::NOOR });
    assert_eq!((sender.check(&refusal).await, receiver.documents().await), (Some(Reason::NOOR), before));
}

#[tokio::test]
async fn partial_returns_never_add_up_to_more_than_the_payment_even_after_a_restore() {
    let database = Database::new();
    let ((sender, receiver), (replayed, restored)) =
        (database.pair("first", "").await, database.pair("restored", "").await);
    for (from, to) in [(&sender, &receiver), (&replayed, &restored)] {
        assert_eq!(from.submit(pacs_008(&order(1))).await, "200 ACTC");
        from.send_last(to).await;
    }
    let part = |amount, id| pacs_004_with_id(1, amount, id);
    for (message, expected) in [
        (part("7", ""), "200 RJCT CH21"),
        (part("0", "Z"), "200 RJCT AM01"),
        (joined("TxInf", [part("7", "A"), part("7", "A"), part("7", "B")]), "200 ACTC ACTC AM05 RJCT AM09"),
        (part("1", "A"), "200 RJCT AM05"),
        (pacs_002(1, "RJCT"), "200 RJCT AM09"),
    ] {
        assert_eq!(receiver.submit(message).await, expected);
    }
    let first = receiver.send_last(&sender).await;
    assert!(first.contains(">12.5</OrgnlIntrBkSttlmAmt>") && first.contains(">7</RtrdIntrBkSttlmAmt>"), "{first}");
    let paid = receiver.queued().await.remove(0).line;
    assert_eq!(sender.check(&paid).await, Some(Reason::AM09));

    // A rejected part is free to be returned again, under another id.
    assert_eq!(receiver.submit(part("5.5", "C")).await, "200 ACTC");
    receiver.conclude_last(Outcome::Returned(Reason::RR04)).await;
    assert_eq!(receiver.submit(part("5.5", "C")).await, "200 RJCT RR04 AM05");
    assert_eq!(
        receiver.submit(part("5.5", "D").replace("</Rsn>", "</Rsn><AddtlInf>the rest</AddtlInf>")).await,
        "200 ACTC"
    );
    assert!(receiver.send_last(&sender).await.contains("<AddtlInf>the rest<"));
    assert_eq!(receiver.submit(part("0.01", "E")).await, "200 RJCT AM09");
    assert_eq!(sender.submit(camt_056(1, "C1")).await, "200 RJCT ARDT");
    assert_eq!(sender.outbox().await.len(), 3);

    restored.books.readmit(channel("CD", "AB"), &[paid]).await.unwrap();
    assert_eq!(restored.send_last(&replayed).await, first);
    let lost = json!({ "uetr": uetr(1).to_string(), "reason": "RR04", "return_id": "C", "partial": true });
    let report = json!({ "rejections": [lost], "complete": true }).to_string();
    assert_eq!(restored.request(Method::PUT, "rejections", report).await.0, 204);
    let again = joined("TxInf", [part("7", "A"), part("5.5", "C"), part("6", "F"), part("12.5", "G")]);
    assert_eq!(restored.submit(again).await, "200 ACSC AM05 RJCT RR04 AM05 RJCT AM09 RJCT AM09");
}

#[tokio::test]
async fn a_deposit_without_a_name_says_so_and_the_books_remember_its_route() {
    let (database, payer) = (Database::new(), account("CD", 7));
    let gateway = database.gateway("first", "").await;
    for (lane, route) in [(0, Route::Bundle), (DEPOSIT_LANE, Route::Direct)] {
        let (line, mut closing) = (Line { payer: Party::new(payer, ""), ..incoming(lane, 1) }, closing("CD", "AB", 1));
        closing.channel.lane = lane;
        gateway.books.credit(&closing, &[(0, line.clone())]).await.unwrap();
        assert_eq!(gateway.books.arrivals(line.uetr, payer).await.unwrap(), [route]);
        assert_eq!(gateway.books.arrivals(line.uetr, account("CD", 8)).await.unwrap(), []);
    }
    assert_eq!(gateway.outbox().await[1].1.debtor.name, "NOTPROVIDED");
}

#[tokio::test]
async fn a_flagged_return_says_so_and_keeps_its_message_id_whatever_screening_says_later() {
    let (database, mut seen) = (Database::new(), Vec::new());
    for schema in ["flagged", "restored"] {
        let gateway = database.gateway(schema, "").await;
        assert_eq!(gateway.submit(pacs_008(&order(1))).await, "200 ACTC");
        let paid = gateway.conclude_last(Outcome::Settled).await.line;
        let (closing, lines) = (closing("CD", "AB", 1), [(0, return_of(&paid, uetr(2), Reason::AC04))]);
        if schema == "flagged" {
            gateway.books.credit_flagged(&closing, &lines).await.unwrap();
        }
        gateway.books.credit(&closing, &lines).await.unwrap();
        let outbox = gateway.outbox().await;
        let [_, (Kind::Return, returned)] = &outbox[..] else { panic!("{outbox:?}") };
        seen.push(returned.clone());
    }
    assert_eq!([&seen[0].explanation, &seen[1].explanation], ["/FLAGGED/", ""]);
    assert_eq!(seen[0].id, seen[1].id);
}
