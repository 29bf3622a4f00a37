//! The tables of release 0.3.0, before and after the bank publishes line version 2.

use super::rig::{Database, account, camt_056, incoming, order, pacs_004, pacs_004_with_id, pacs_008, uetr};
use crate::core_banking::messages::return_of;
use syndic_client::interbank::{Line, Reason, Uetr};
use syndic_types::numbers::Amount;

/// The first statement of every write of release 0.3.0.
const OLD_WRITE: &str = "SELECT version FROM state FOR UPDATE";

#[tokio::test]
async fn old_tables_keep_their_returns_and_an_old_gateway_writes_until_the_upgrade() {
    let database = Database::new();
    let (old, driver) = tokio_postgres::connect(&database.url, tokio_postgres::NoTls).await.unwrap();
    tokio::spawn(driver);
    // Credit 1 is on its way back, and payment 2 has come back.
    let credit = incoming(1, 1);
    let back = return_of(&credit, Uetr::of_return(uetr(1)), Reason::AC04);
    let paid = Line { uetr: uetr(2), kind: credit.kind, ..back.clone() };
    let row = |line: &Line, rest: &str| {
        let (uetr, bytes) = (line.uetr, hex::encode(line.to_bytes()));
        format!("INSERT INTO inbox VALUES ('{uetr}', '', '', 'M0', '', '', 'EUR', 7, '\\x{bytes}', {rest});")
    };
    let statements = [
        format!("CREATE SCHEMA ab; SET search_path = ab; {}", include_str!("../schema.sql")),
        "INSERT INTO state (version, bank) VALUES (1, 'AB');".to_owned(),
        format!(
            "INSERT INTO credits VALUES ('EUR/CD/AB/0', 1, 0, '{}', 'EUR', 7, '\\x{}', 'delivered', '');",
            credit.uetr,
            hex::encode(credit.to_bytes())
        ),
        row(&paid, "'ACSC', '', '', true"),
    ];
    old.batch_execute(&statements.concat()).await.unwrap();
    let prepared = old.prepare(OLD_WRITE).await.unwrap();

    let (one, other) = (database.gateway("ab", "").await, database.gateway("ab", "").await);
    let to_own_bank =
        |number| pacs_008(&order(number)).replace(&account("CD", 2).to_string(), &account("AB", 4000).to_string());
    assert_eq!(one.submit(pacs_008(&order(3))).await, "200 ACTC");
    assert!(!one.queued().await[0].line.needs_v2());
    let salary = |number| pacs_008(&order(number)).replace("<RmtInf>", "<Purp><Cd>SALA</Cd></Purp><RmtInf>");
    let (_, answer) = one.request(reqwest::Method::POST, "inbox", salary(8)).await;
    assert!(super::rig::codes(&answer) == "ACTC NARR" && answer.contains(">Purp is left out"), "{answer}");
    assert_eq!(one.submit(salary(8)).await, "200 ACTC AM05");
    assert_eq!(one.submit(camt_056(2, "C")).await, "400 RJCT AG02");
    assert_eq!(one.submit(to_own_bank(4)).await, "200 RJCT CNOR");
    assert_eq!(other.submit(pacs_004_with_id(1, "1", "A")).await, "200 RJCT AM09");
    assert_eq!(old.query_one(&prepared, &[]).await.unwrap().get::<_, i32>(0), 1);
    old.batch_execute(&row(&back, "'ACTC'")).await.unwrap();

    tokio::join!(one.upgrade(), one.upgrade());
    assert!(old.query_one(&prepared, &[]).await.is_err() && old.query_one(OLD_WRITE, &[]).await.is_err());
    // The other gateway has not read the directory yet, and must not reject what the first has accepted.
    let without_uetr = pacs_008(&order(5)).replace(&format!("<UETR>{}</UETR>", uetr(5)), "");
    assert_eq!(one.submit(without_uetr.clone()).await, "200 ACTC");
    assert_eq!(other.submit(without_uetr).await, "200 ACTC AM05");
    assert_eq!(one.submit(pacs_008(&order(3))).await, "200 ACTC AM05");
    assert_eq!(one.submit(salary(9)).await, "200 ACTC");
    assert_eq!(one.submit(to_own_bank(6)).await, "200 ACTC");
    assert_eq!(one.submit(pacs_004(1, "7")).await, "200 ACTC AM05");
    assert_eq!(one.submit(pacs_004_with_id(1, "1", "B")).await, "200 RJCT AM09");
    let part = Line { amount: Amount::new(1), ..return_of(&paid, uetr(7), Reason::FOCR) };
    assert_eq!(one.check(&part).await, Some(Reason::AM05));
}
