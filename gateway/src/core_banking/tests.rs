//! The back end against a real PostgreSQL server, through its HTTPS routes and the trait `Books`.

mod attachments;
mod batches;
mod ibans;
mod log;
mod others;
mod r_transactions;
mod recalls;
mod rejections;
mod requests;
mod rig;
mod upgrade;

use super::messages::return_of;
use super::routes::BODY_BYTES_MAX;
use crate::books::{Books, Cursor, Outcome, Position, Progress, Queue, lane_of};
use crate::fault::Fault;
use futures::future::join_all;
use reqwest::Method;
use rig::{Database, MARKUP, account, channel, closing, incoming, order, pacs_002, pacs_004, pacs_008, uetr};
use serde_json::json;
use syndic_client::api::name::NameMatch;
use syndic_client::interbank::{Line, LineKind, Party, Reason};
use syndic_iso20022::interbank::{self as iso, Kind};
use syndic_types::genesis::ChainId;
use syndic_types::hash::Digest;
use syndic_types::numbers::Amount;

#[tokio::test]
async fn two_gateways_queue_and_report_each_payment_once() {
    let database = Database::new();
    let (one, other) = (database.gateway("ab", "").await, database.gateway("ab", "").await);
    let copies = (1..=20).flat_map(|number| [&one, &other].map(|gateway| gateway.submit(pacs_008(&order(number)))));
    let mut answers = join_all(copies).await;
    answers.sort();
    assert_eq!(answers, [["200 ACTC"; 20], ["200 ACTC AM05"; 20]].concat());
    let queued = one.queued().await;
    assert_eq!((queued.len(), &queued), (20, &other.queued().await));
    let line = &queued[0].line;
    assert_eq!((line.amount.get(), line.payee.name.as_str(), line.remittance.as_str()), (1_250, MARKUP, MARKUP));

    // The pages of all lanes divide the queue.
    let mut paged = Vec::new();
    for lane in 0..3 {
        let mut queue = Queue { channel: channel("AB", "CD"), lanes: 3 };
        queue.channel.lane = lane;
        let mut after = Position(0);
        while after < queued[19].mark.position {
            let page = one.books.outgoing(queue, after, None, 2).await.unwrap();
            assert!(page.payments.iter().all(|payment| lane_of(payment.line.payer.account, 3) == lane));
            after = page.end.position;
            paged.extend(page.payments);
        }
    }
    paged.sort_by_key(|payment| payment.mark);
    assert_eq!(paged, queued);

    let outcome = |line: &Line| if line.uetr == uetr(1) { Outcome::Returned(Reason::AC04) } else { Outcome::Settled };
    let outcomes: Vec<_> = queued.iter().map(|payment| (payment.clone(), outcome(&payment.line))).collect();
    let closing = closing("AB", "CD", 1);
    let (first, second) =
        tokio::join!(one.books.conclude(&closing, &outcomes), other.books.conclude(&closing, &outcomes));
    assert_eq!(first.unwrap(), second.unwrap());
    let reported: Vec<_> = one.outbox().await.into_iter().map(|(_, report)| (report.uetr, report.status)).collect();
    let status = |line: &Line| if line.uetr == uetr(1) { "RJCT".to_owned() } else { "ACSC".to_owned() };
    let expected: Vec<_> =
        queued.iter().map(|payment| (payment.line.uetr.to_string(), status(&payment.line))).collect();
    assert_eq!(reported, expected);
    assert_eq!(one.submit(pacs_008(&order(1))).await, "200 RJCT AC04 AM05");
    assert_eq!(one.submit(pacs_008(&order(2))).await, "200 ACSC AM05");

    let settled = outcomes.iter().find(|(_, outcome)| *outcome == Outcome::Settled).unwrap().0.clone();
    let contradiction = one.books.conclude(&closing, &[(settled, Outcome::Returned(Reason::AB05))]).await;
    assert!(matches!(contradiction, Err(Fault::Stopped(_))), "{contradiction:?}");
    assert_eq!(one.outbox().await.len(), 20);
}

#[tokio::test]
async fn bad_requests_get_their_code_and_queue_nothing() {
    let database = Database::new();
    let gateway = database.gateway("ab", "").await;
    assert_eq!(gateway.submit(pacs_008(&order(1))).await, "200 ACTC");
    let (payee, elsewhere) = (account("CD", 2).to_string(), account("EF", 2).to_string());
    let cases = [
        (">12.5<", ">0<", "200 RJCT AM01"),
        (">12.5<", ">12.505<", "200 RJCT CH20"),
        (">12.5<", ">999999999999999999<", "200 RJCT AM02"),
        ("EUR", "USD", "200 RJCT AM03"),
        (payee.as_str(), "CD00-2", "200 RJCT AC03"),
        (payee.as_str(), elsewhere.as_str(), "200 RJCT CNOR"),
        ("<DbtrAcct><Id><Othr><Id>AB", "<DbtrAcct><Id><Othr><Id>ab", "200 RJCT AC02"),
        ("<Nm>Alice Novak</Nm>", "", "200 RJCT RR02"),
        ("<ChrgBr>", "<IntrBkSttlmDt>2999-01-01</IntrBkSttlmDt><ChrgBr>", "200 RJCT DT04"),
        ("<ChrgBr>", "<A\0/><ChrgBr>", "200 RJCT CH17"),
        ("<NbOfTxs>1<", "<NbOfTxs>2<", "400 RJCT AM18"),
        ("</Document>", "", "400 RJCT FF01"),
    ];
    for (number, (from, to, expected)) in (2..).zip(cases) {
        assert_eq!(gateway.submit(pacs_008(&order(number)).replace(from, to)).await, expected, "{to}");
    }
    // A UETR keeps its first answer, whatever is sent under it later.
    assert_eq!(gateway.submit(pacs_008(&order(1)).replace(">12.5<", ">13<")).await, "200 RJCT AM05");
    assert_eq!(gateway.submit(pacs_008(&order(1)).replace("<Nm>Alice Novak</Nm>", "")).await, "200 ACTC AM05");
    assert_eq!(gateway.submit(pacs_008(&order(9))).await, "200 RJCT RR02 AM05");

    let oversized = pacs_008(&order(30)) + &"<!-- padding -->".repeat(BODY_BYTES_MAX / 16);
    assert_eq!(gateway.submit(oversized).await, "413 RJCT FF01");
    assert_eq!(gateway.submit(vec![0xff_u8; 100]).await, "400 RJCT FF01");
    let guessed = gateway.http.post(format!("{}/inbox", gateway.url)).bearer_auth("wrong").body(pacs_008(&order(31)));
    assert_eq!(guessed.send().await.unwrap().status(), 401);
    assert_eq!(gateway.http.get(format!("{}/outbox", gateway.url)).send().await.unwrap().status(), 401);
    assert_eq!(gateway.request(Method::GET, "outbox?after=7", "").await.0, 400);
    let strict = database.gateway("ab", "client_ca = 'tls.crt'").await;
    assert!(strict.http.get(format!("{}/outbox", strict.url)).send().await.is_err());
    assert_eq!((gateway.queued().await.len(), gateway.outbox().await.len()), (1, 0));
}

#[tokio::test]
async fn incoming_lines_are_checked_against_the_directory_and_delivered_once() {
    let database = Database::new();
    let gateway = database.gateway("ab", "").await;
    let id = |number: u64| account("AB", number).to_string();
    let accounts = json!({ "accounts": [
        { "account": id(1), "status": "open", "names": [MARKUP, "Novak, Alice"] },
        { "account": id(2), "status": "closed", "names": ["Alice Novak"] },
        { "account": id(3), "status": "blocked", "names": ["Carol Smith"] },
        { "account": id(4), "status": "open", "currencies": ["USD"] },
    ] });
    assert_eq!(gateway.request(Method::PUT, "accounts", accounts.to_string()).await.0, 204);
    let partly_wrong = accounts.to_string().replace("closed", "open").replace("blocked", "frozen");
    assert_eq!(gateway.request(Method::PUT, "accounts", partly_wrong).await.0, 400);
    let open = json!({ "account": id(2), "status": "open" });
    for doubtful in [json!([open, open]), json!([{ "account": id(2), "status": "open", "currencies": [] }])] {
        assert_eq!(gateway.request(Method::PUT, "accounts", json!({ "accounts": doubtful }).to_string()).await.0, 400);
    }

    let mut lines: Vec<Line> = (1..=5).map(|number: u8| incoming(number, number.into())).collect();
    let (absent, names) = (NameMatch::NotAvailable, gateway.books.confirm(&lines).await.unwrap());
    let (closed, unknown) = ((absent, Some(Reason::AC04)), (absent, Some(Reason::AC01)));
    assert_eq!(names, [(NameMatch::Match, None), closed, (NameMatch::NoMatch, None), (absent, None), unknown]);
    lines.push(Line { amount: Amount::MAX, ..incoming(6, 1) });
    let reasons = gateway.books.check(channel("CD", "AB"), &lines).await.unwrap();
    assert_eq!(reasons[0], None);
    assert_eq!(reasons[1..], [Reason::AC04, Reason::AC06, Reason::AM03, Reason::AC01, Reason::AM02].map(Some));

    let (first, accepted) = (closing("CD", "AB", 1), [(0, incoming(1, 1))]);
    let (page, one, other) = tokio::join!(
        gateway.page("wait=30000"),
        gateway.books.credit(&first, &accepted),
        gateway.books.credit(&first, &accepted)
    );
    assert_eq!((one.unwrap(), page["messages"][0]["uetr"].clone()), (other.unwrap(), json!(uetr(1).to_string())));
    assert_eq!(gateway.page(&format!("after={}", page["next"].as_str().unwrap())).await["messages"], json!([]));
    let outbox = gateway.outbox().await;
    let [(Kind::Transfer, credit)] = &outbox[..] else { panic!("{outbox:?}") };
    assert_eq!(
        format!("{} {} {}", credit.amount, credit.creditor.account, credit.debtor.name),
        format!("7 {} {MARKUP}", id(1))
    );

    // The core system would take a second payment with this UETR for a repetition, so that one goes back.
    assert_eq!(gateway.books.check(channel("CD", "AB"), &lines[..1]).await.unwrap(), [Some(Reason::AM05)]);
    gateway.books.credit(&closing("CD", "AB", 2), &accepted).await.unwrap();
    assert_eq!(gateway.outbox().await.len(), 1);
    let returned = gateway.conclude_last(Outcome::Returned(Reason::NOOR)).await.line;
    assert_eq!(returned.kind, LineKind::Return { original: uetr(1), reason: Reason::AM05 });
    let outbox = gateway.outbox().await;
    let [_, (Kind::Transfer, parked)] = &outbox[..] else { panic!("{outbox:?}") };
    assert_eq!((parked.amount, &parked.creditor.account), (credit.amount, &id(999)));
    assert_ne!(parked.uetr, credit.uetr);
}

#[tokio::test]
async fn a_payment_is_returned_at_most_once_in_each_direction() {
    let database = Database::new();
    let gateway = database.gateway("ab", "").await;
    gateway.books.credit(&closing("CD", "AB", 1), &[(0, incoming(1, 1))]).await.unwrap();
    for (message, expected) in [
        (pacs_004(2, "7"), "200 RJCT NOOR"),
        (pacs_004(1, "7.01"), "200 RJCT AM09"),
        (pacs_002(1, "ACCC"), "200 RCVD"),
        (pacs_002(1, "rjct"), "200 RJCT CH16"),
        (pacs_004(1, "7"), "200 ACTC"),
        (pacs_004(1, "7"), "200 ACTC AM05"),
        (pacs_002(1, "RJCT"), "200 ACTC AM05"),
    ] {
        assert_eq!(gateway.submit(message).await, expected);
    }
    let expired = gateway.conclude_last(Outcome::Returned(Reason::AB05)).await;
    gateway
        .books
        .conclude(&closing("AB", "CD", 1), &[(expired.clone(), Outcome::Returned(Reason::AB05))])
        .await
        .unwrap();
    assert_eq!(gateway.conclude_last(Outcome::Settled).await.line, expired.line);
    assert_eq!(expired.line.kind, LineKind::Return { original: uetr(1), reason: Reason::AC04 });
    assert_eq!((expired.line.check(channel("AB", "CD")), gateway.queued().await.len()), (Ok(()), 2));

    assert_eq!(gateway.submit(pacs_008(&order(5))).await, "200 ACTC");
    let right = return_of(&gateway.queued().await[2].line, uetr(6), Reason::AC06);
    let early = [(0, right.clone())];
    let reasons = gateway.books.check(channel("CD", "AB"), std::slice::from_ref(&right)).await.unwrap();
    assert_eq!(reasons, [Some(Reason::AB06)]);
    assert!(matches!(gateway.books.credit(&closing("CD", "AB", 2), &early).await, Err(Fault::Unavailable(_))));
    gateway.conclude_last(Outcome::Settled).await;
    let short = Line { amount: Amount::new(1), ..right.clone() };
    assert_eq!(gateway.books.check(channel("CD", "AB"), &[short]).await.unwrap(), [Some(Reason::NOOR)]);
    let excessive = Line { amount: Amount::new(1_251), ..right.clone() };
    let diverted = Line { payee: Party::new(account("AB", 66), "Eve"), ..right.clone() };
    let lines = [excessive, diverted, right.clone(), right];
    let reasons = gateway.books.check(channel("CD", "AB"), &lines).await.unwrap();
    assert_eq!(reasons, [Some(Reason::NOOR), Some(Reason::NOOR), None, Some(Reason::AM05)]);
    gateway.books.credit(&closing("CD", "AB", 2), &(0..).zip(lines.clone()).collect::<Vec<_>>()).await.unwrap();
    assert_eq!(gateway.books.check(channel("CD", "AB"), &lines[3..]).await.unwrap(), [Some(Reason::AM05)]);

    let suspense = account("AB", 999).to_string();
    let summary = |(kind, entry): (Kind, iso::Transaction)| match kind {
        Kind::Transfer if entry.creditor.account == suspense => format!("suspense {}", entry.amount),
        Kind::Transfer => format!("credit {}", entry.uetr),
        Kind::Status => format!("{} {}", entry.status, entry.uetr),
        Kind::Return => format!("return {} {} {}", entry.uetr, entry.amount, entry.reason),
        _ => panic!("the outbox has a {kind:?}"),
    };
    let found = gateway.outbox().await.into_iter().map(summary).collect::<Vec<_>>().join(", ");
    let (first, fifth) = (uetr(1), uetr(5));
    let returns = format!("suspense 12.51, suspense 12.5, return {fifth} 12.5 AC06, suspense 12.5");
    assert_eq!(found, format!("credit {first}, ACSC {first}, ACSC {fifth}, {returns}"));
    assert_eq!(gateway.books.0.suspense_credits.get(), 3);
}

#[tokio::test]
async fn a_crash_of_the_database_loses_nothing_and_a_restore_is_noticed() {
    let mut database = Database::new();
    let gateway = database.gateway("ab", "").await;
    let progress = Progress { chain: ChainId(Digest::from_bytes([1; 32])), cursor: Cursor { height: 5, position: 2 } };
    assert_eq!(gateway.books.progress().await, Ok(None));
    gateway.books.record_progress(progress).await.unwrap();
    assert_eq!(gateway.submit(pacs_008(&order(1))).await, "200 ACTC");
    database.kill();
    assert_eq!(gateway.submit(pacs_008(&order(2))).await, "503 ");
    assert!(matches!(gateway.books.head(Position(0)).await, Err(Fault::Unavailable(_))));
    database.start();
    assert_eq!(gateway.submit(pacs_008(&order(1))).await, "200 ACTC AM05");
    assert_eq!(gateway.books.progress().await, Ok(Some(progress)));

    let before = gateway.books.head(Position(0)).await.unwrap();
    let after = gateway.books.credit(&closing("CD", "AB", 1), &[(0, incoming(1, 1))]).await.unwrap();
    let cursor = format!("outbox?after={}", gateway.page("").await["next"].as_str().unwrap());
    assert_eq!(gateway.books.verify(after).await, Ok(()));
    for undo in ["DELETE FROM credits", "DELETE FROM outbox", "DELETE FROM journal WHERE position > 1"] {
        gateway.sql(undo).await;
    }
    let second = database.gateway("ab", "").await;
    assert_eq!(second.request(Method::GET, &cursor, "").await.0, 409);
    let report = gateway.books.verify(after).await;
    assert!(matches!(&report, Err(Fault::Stopped(text)) if text.contains("ends at entry 1")), "{report:?}");
    assert_eq!(gateway.submit(pacs_008(&order(3))).await, "503 ");

    // The history grows to its old length again, with other content.
    assert_eq!(second.submit(pacs_008(&order(3))).await, "200 ACTC");
    assert_eq!(second.request(Method::GET, &cursor, "").await.0, 409);
    assert_eq!(second.books.verify(before).await, Ok(()));
    let report = second.books.verify(after).await;
    assert!(matches!(&report, Err(Fault::Stopped(text)) if text.contains("has the digest")), "{report:?}");
}

#[tokio::test]
async fn a_restore_that_loses_a_waiting_payment_stops_every_gateway_that_has_seen_it() {
    let database = Database::new();
    let (writer, reader) = (database.gateway("ab", "").await, database.gateway("ab", "").await);
    assert_eq!(writer.submit(pacs_008(&order(1))).await, "200 ACTC");
    reader.books.head(Position(0)).await.unwrap();
    for undo in ["DELETE FROM queue", "DELETE FROM inbox", "DELETE FROM journal WHERE position > 0"] {
        writer.sql(undo).await;
    }
    assert_eq!(writer.submit(pacs_008(&order(2))).await, "503 ");

    // A new gateway cannot know, and makes the journal as long as it was.
    assert_eq!(database.gateway("ab", "").await.submit(pacs_008(&order(2))).await, "200 ACTC");
    for (gateway, expected) in [(writer, "ends at entry 0"), (reader, "has the digest")] {
        let report = gateway.books.head(Position(0)).await;
        assert!(matches!(&report, Err(Fault::Stopped(text)) if text.contains(expected)), "{report:?}");
    }
}

#[tokio::test]
async fn nothing_is_queued_or_left_waiting_that_no_engine_would_send() {
    let database = Database::new();
    let gateway = database.unstarted("ab", "", "CD").await;
    let accepted = [(0, incoming(1, 1)), (1, incoming(2, 1))];
    gateway.books.credit(&closing("CD", "AB", 1), &accepted).await.unwrap();
    assert_eq!(gateway.submit(pacs_004(1, "7")).await, "503 ");
    gateway.books.note_start();
    assert_eq!(gateway.submit(pacs_004(1, "7")).await, "200 ACTC");

    // CD was taken out of the configuration.
    let changed = database.unstarted("ab", "", "EF").await;
    let report = changed.books.progress().await;
    assert!(matches!(&report, Err(Fault::Stopped(text)) if text.contains("1 payment(s) in EUR to CD")), "{report:?}");
    gateway.conclude_last(Outcome::Settled).await;
    assert_eq!(changed.books.progress().await, Ok(None));
    changed.books.note_start();
    assert_eq!(changed.submit(pacs_004(1, "7")).await, "200 ACSC AM05");
    assert_eq!(changed.submit(pacs_004(2, "7")).await, "200 RJCT CNOR");
    assert_eq!(gateway.submit(pacs_004(2, "7")).await, "200 RJCT CNOR AM05");
    assert_eq!(gateway.queued().await.len(), 1);
}

#[tokio::test]
async fn a_paid_line_that_a_restore_lost_is_readmitted_and_never_queued_again() {
    let database = Database::new();
    let lost = database.gateway("lost", "").await;
    assert_eq!(lost.submit(pacs_008(&order(1))).await, "200 ACTC");
    let paid = lost.conclude_last(Outcome::Settled).await;

    let resuming = database.gateway("ab", "").await;
    assert!(matches!(resuming.books.verify(paid.mark).await, Err(Fault::Stopped(_))));
    let lines = [paid.line];
    resuming.books.readmit(channel("AB", "CD"), &lines).await.unwrap();
    assert!(matches!(resuming.books.readmit(channel("AB", "CD"), &lines).await, Err(Fault::Stopped(_))));
    resuming.books.head(Position(0)).await.unwrap();
    resuming.conclude_last(Outcome::Settled).await;

    let restarted = database.gateway("ab", "").await;
    assert_eq!(restarted.submit(pacs_008(&order(1))).await, "200 ACSC AM05");
    assert_eq!(restarted.submit(pacs_008(&order(1)).replace(">12.5<", ">13<")).await, "200 RJCT AM05");
    assert_eq!(restarted.queued().await.len(), 1);
    let (before, after) = (lost.page("").await, restarted.page("").await);
    assert!(before["messages"][0]["message_id"].is_string(), "{before}");
    assert_eq!(after["messages"][0]["message_id"], before["messages"][0]["message_id"]);
}

#[tokio::test]
async fn a_rejection_that_a_restore_lost_keeps_its_answer_and_shares_no_message_id_with_a_settlement() {
    let database = Database::new();
    let (lost, resumed) = (database.gateway("lost", "").await, database.gateway("ab", "").await);
    assert_eq!(lost.submit(pacs_008(&order(1))).await, "200 ACTC");
    let line = lost.conclude_last(Outcome::Returned(Reason::AC01)).await.line;
    let rejections = [(closing("AB", "CD", 1), line, Reason::AC01)];
    for _ in 0..2 {
        resumed.books.restore_rejections(&rejections).await.unwrap();
    }
    assert_eq!(resumed.submit(pacs_008(&order(1))).await, "200 RJCT AC01 AM05");
    assert_eq!((resumed.queued().await.len(), resumed.outbox().await.len()), (0, 1));

    let paid = database.gateway("paid", "").await;
    assert_eq!(paid.submit(pacs_008(&order(1))).await, "200 ACTC");
    paid.conclude_last(Outcome::Settled).await;
    let id = |page: serde_json::Value| page["messages"][0]["message_id"].as_str().unwrap().to_owned();
    assert_eq!(id(resumed.page("").await), id(lost.page("").await));
    assert_ne!(id(paid.page("").await), id(lost.page("").await));
}

#[tokio::test]
async fn a_restored_account_is_paid_only_after_it_was_reported_again() {
    let database = Database::new();
    let gateway = database.gateway("ab", "").await;
    let record = |number: u64| json!({ "account": account("AB", number).to_string(), "status": "open" });
    let both = json!({ "accounts": [record(1), record(2)] });
    assert_eq!(gateway.request(Method::PUT, "accounts", both.to_string()).await.0, 204);
    gateway.books.expire_directory().await.unwrap();
    assert_eq!(gateway.request(Method::PUT, "accounts", json!({ "accounts": [record(1)] }).to_string()).await.0, 204);
    let reasons = gateway.books.check(channel("CD", "AB"), &[incoming(1, 1), incoming(2, 2)]).await.unwrap();
    assert_eq!(reasons, [None, Some(Reason::AB06)]);
}

#[tokio::test]
async fn a_gateway_takes_messages_as_soon_as_it_is_ready() {
    let database = Database::new();
    let gateway = database.unstarted("ab", "", "CD").await;
    assert_eq!(gateway.submit(pacs_008(&order(1))).await, "503 ");
    let engine = gateway.simulation.start_with(std::sync::Arc::new(gateway.books.clone())).await;
    assert_eq!(engine.problem(), None);
    assert_eq!(gateway.submit(pacs_008(&order(1))).await, "200 ACTC");
}
