//! Payments without a UETR, cover and instant payments, and the questions that a core system asks.

use super::rig::{Database, account, channel, closing, incoming, joined, order, pacs_004, pacs_008, uetr};
use crate::books::{Books, Outcome, Position};
use crate::core_banking::messages::{now, time_text};
use reqwest::Method;
use serde_json::{Value, json};
use syndic_client::interbank::{Reason, Uetr};
use syndic_types::genesis::ChainId;
use syndic_types::hash::Digest;

fn without_uetr(number: u8) -> String {
    pacs_008(&order(number)).replace(&format!("<UETR>{}</UETR>", uetr(number)), "")
}

fn pacs_028(group: &str, references: &str) -> String {
    format!(
        "<Document xmlns='urn:iso:std:iso:20022:tech:xsd:pacs.028.001.03'><FIToFIPmtStsReq>
         <GrpHdr><MsgId>Q1</MsgId></GrpHdr>{group}<TxInf>{references}</TxInf></FIToFIPmtStsReq></Document>"
    )
}

fn group(name: &str) -> String {
    format!("<OrgnlGrpInf><OrgnlMsgId>M1</OrgnlMsgId><OrgnlMsgNmId>{name}</OrgnlMsgNmId></OrgnlGrpInf>")
}

#[tokio::test]
async fn a_missing_uetr_is_the_same_on_every_gateway_and_after_a_restore() {
    let database = Database::new();
    let (one, other) =
        (database.gateway("ab", "derive_uetrs = true").await, database.gateway("ab", "derive_uetrs = true").await);
    let derived = Uetr::derive(ChainId(Digest::ZERO), b"message\nAB\nM1\n\n\nE1").to_string();
    let (_, answer) = one.request(Method::POST, "inbox", without_uetr(1)).await;
    assert!(answer.contains(&format!("<OrgnlUETR>{derived}<")), "{answer}");
    assert_eq!(other.submit(without_uetr(1)).await, "200 ACTC AM05");
    let paid = other.conclude_last(Outcome::Settled).await.line;
    assert_eq!(one.outbox().await[0].1.uetr, derived);

    let restored = database.gateway("restored", "derive_uetrs = true").await;
    restored.books.readmit(channel("AB", "CD"), &[paid]).await.unwrap();
    restored.conclude_last(Outcome::Settled).await;
    assert_eq!(restored.submit(without_uetr(1)).await, "200 ACSC AM05");
    let by_ids = pacs_028(&group("pacs.008.001.08"), "<OrgnlEndToEndId>E1</OrgnlEndToEndId>");
    assert_eq!(restored.submit(by_ids).await, "200 ACSC");

    assert_eq!(one.submit(without_uetr(1).replace(">M1<", ">M2<")).await, "200 ACTC");
    let twins = joined("CdtTrfTxInf", [2, 3, 2].map(without_uetr));
    assert_eq!(one.submit(twins).await, "200 RJCT AM05 ACTC RJCT AM05 AM05");
    let malformed = pacs_008(&order(1)).replace("<UETR>", "<UETR>x");
    assert_eq!(one.submit(malformed).await, "200 RJCT CH16");
    assert_eq!(one.queued().await.len(), 3);
}

#[tokio::test]
async fn a_status_request_stores_nothing_and_rejects_only_what_is_rejected() {
    let database = Database::new();
    let gateway = database.gateway("ab", "derive_uetrs = true").await;
    let ask = |number: u8, more: &str| pacs_028("", &format!("{more}<OrgnlUETR>{}</OrgnlUETR>", uetr(number)));
    for (number, outcome, expected) in
        [(1, Outcome::Settled, "200 ACSC"), (2, Outcome::Returned(Reason::AC04), "200 RJCT AC04")]
    {
        assert_eq!(gateway.submit(ask(number, "")).await, "200 PDNG NOOR");
        assert_eq!(gateway.submit(pacs_008(&order(number))).await, "200 ACTC");
        assert_eq!(gateway.submit(ask(number, "")).await, "200 ACTC");
        gateway.conclude_last(outcome).await;
        assert_eq!(gateway.submit(ask(number, "")).await, expected);
    }
    assert_eq!(gateway.books.awaited_bookmark(), gateway.books.head(Position(0)).await.unwrap().position);
    assert_eq!(gateway.submit(ask(1, "<OrgnlEndToEndId>E9</OrgnlEndToEndId>")).await, "200 PDNG NOOR");
    assert_eq!(gateway.submit(ask(1, "<OrgnlTxId/>")).await, "400 RJCT CH16");
    assert_eq!(gateway.submit(pacs_028("", "")).await, "400 RJCT CH21");

    gateway.books.credit(&closing("CD", "AB", 1), &[(0, incoming(3, 1))]).await.unwrap();
    let about_return = ask(3, &group("pacs.004.001.09"));
    assert_eq!(gateway.submit(about_return.clone()).await, "200 PDNG NOOR");
    assert_eq!(gateway.submit(pacs_004(3, "7")).await, "200 ACTC");
    assert_eq!(gateway.submit(about_return).await, "200 ACTC");
}

#[tokio::test]
async fn a_cover_payment_and_a_stale_instant_payment_are_rejected_unless_they_were_accepted_before() {
    let database = Database::new();
    let (gateway, restored) = (
        database.gateway("ab", "derive_uetrs = true").await,
        database.gateway("restored", "derive_uetrs = true").await,
    );
    let (instant, old) = ("<PmtTpInf><LclInstrm><Cd>INST</Cd></LclInstrm></PmtTpInf>", "2020-01-01T00:00:00Z");
    let accepted = |number: u8, time: &str| {
        pacs_008(&order(number)).replace("<ChrgBr>", &format!("<AccptncDtTm>{time}</AccptncDtTm><ChrgBr>"))
    };
    let marked = |message: String, after: &str| message.replace(after, &format!("{after}{instant}"));
    let cover = |number: u8| pacs_008(&order(number)).replace("CLRG", "COVE");
    for (message, expected) in [
        (marked(accepted(1, &time_text(now())), "</PmtId>"), "200 ACTC"),
        (marked(accepted(2, old), "</PmtId>"), "200 RJCT AB06"),
        (marked(accepted(3, old), "</SttlmInf>"), "200 RJCT AB06"),
        (accepted(4, old), "200 ACTC"),
        (cover(5), "200 RJCT AG03"),
        (pacs_008(&order(5)), "200 RJCT AG03 AM05"),
    ] {
        assert_eq!(gateway.submit(message).await, expected);
    }
    let paid = gateway.queued().await.remove(0).line;
    restored.books.readmit(channel("AB", "CD"), &[paid]).await.unwrap();
    for own in [&gateway, &restored] {
        assert_eq!(own.submit(marked(accepted(1, old), "</PmtId>")).await, "200 ACTC AM05");
        assert_eq!(own.submit(cover(1)).await, "200 ACTC AM05");
    }
}

#[tokio::test]
async fn a_core_system_checks_a_payee_by_account_id_or_iban() {
    let database = Database::new();
    let mut gateway = database.gateway("ab", "banks.CD.iban = 'GBkkNWBK601613nnnnnnnn'").await;
    gateway.simulation.run_for(1000);
    let (payer, bob) = (account("AB", 1001).to_string(), account("CD", 2002).to_string());
    let body = |payer: &str, payee: &str, name: &str| {
        json!({ "payer": payer, "payee": payee, "name": name, "wait": 0 }).to_string()
    };
    for (payee, name, result, reason) in [
        (bob.as_str(), "Bob Smith", "match", None),
        (bob.as_str(), "Carol Jones", "no-match", None),
        ("GB29NWBK60161331926819", "Bob Smith", "not-available", Some("AC01")),
    ] {
        for expected in [json!({ "result": null, "reason": null }), json!({ "result": result, "reason": reason })] {
            let (status, text) = gateway.request(Method::POST, "payees", body(&payer, payee, name)).await;
            assert_eq!((status, serde_json::from_str::<Value>(&text).unwrap()), (200, expected));
            gateway.simulation.run_for(2000);
        }
    }
    for malformed in
        [body(&bob, &bob, "Bob"), body(&payer, &payer, "Bob"), body(&payer, "2", "Bob"), body(&payer, &bob, " ")]
    {
        assert_eq!(gateway.request(Method::POST, "payees", malformed).await.0, 400);
    }
}

#[tokio::test]
async fn a_uetr_is_required_by_default() {
    let database = Database::new();
    assert_eq!(database.gateway("ab", "").await.submit(without_uetr(1)).await, "200 RJCT CH21");
}
