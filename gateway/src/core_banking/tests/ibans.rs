//! A core system whose branches have customers with the same account number.

use super::rig::{Database, Gateway, account, banks, closing, order, pacs_004, pacs_008, uetr};
use crate::books::Books;
use reqwest::Method;
use serde_json::json;
use syndic_client::api::addressing::{iban, iban_id};
use syndic_client::interbank::{Line, LineKind, Party, Reason};
use syndic_iso20022::interbank as iso;
use syndic_types::account::AccountId;
use syndic_types::families::directory::IbanPattern;
use syndic_types::numbers::Amount;

const PATTERNS: [&str; 2] = ["GBkkTEST601613nnnnnnnn", "GBkkTEST601614nnnnnnnn"];
const ITALIAN: &str = "IT60X0542811101000000123456";

fn ibans_of(number: u64) -> [String; 2] {
    PATTERNS.map(|text| IbanPattern::parse(text).unwrap().iban(number.into()).unwrap())
}

fn id_of(text: &str) -> AccountId {
    iban_id(account("CD", 1).institution, &iban(text).unwrap())
}

async fn report(gateway: &Gateway, text: &str, status: &str, name: &str) {
    let accounts = json!({ "accounts": [{ "account": text, "status": status, "names": [name] }] });
    assert_eq!(gateway.request(Method::PUT, "accounts", accounts.to_string()).await, (204, String::new()));
}

/// The IBAN that a payment from a ledger is credited to, or the reason why it is rejected.
async fn credited(gateway: &Gateway, number: u8, payee: AccountId) -> String {
    let (payer, payee) = (Party::new(account("AB", 1), "Alice"), Party::new(payee, ""));
    let line = Line::new(uetr(number), LineKind::Payment, Amount::new(700), payer, payee);
    if let Some(reason) = gateway.check(&line).await {
        return reason.to_string();
    }
    gateway.books.credit(&closing("AB", "CD", number), &[(0, line)]).await.unwrap();
    gateway.outbox().await.pop().unwrap().1.creditor.iban
}

#[tokio::test]
async fn the_payees_bank_credits_the_iban_that_was_paid_or_rejects_the_payment() {
    let database = Database::new();
    let (sender, receiver) = database.newest_pair("first", &PATTERNS).await;
    let ([north, south], [merged, _], [_, by_number]) = (ibans_of(7), ibans_of(8), ibans_of(9));
    report(&receiver, &south, "open", "South").await;
    assert_eq!(credited(&receiver, 101, account("CD", 7)).await, south);
    for (text, status, name) in [
        (north.as_str(), "closed", "North"),
        (&merged, "open", "Merged"),
        (&account("CD", 9).to_string(), "open", "Numbered"),
        (ITALIAN, "open", "Mario"),
    ] {
        report(&receiver, text, status, name).await;
    }
    for (number, (payee, expected)) in (102..).zip([
        (id_of(&south), south.as_str()),
        (id_of(&north), "AC04"),
        (account("CD", 7), "AC01"),
        (account("CD", 8), &merged),
        (id_of(&ibans_of(8)[1]), "AC01"),
        (id_of(&by_number), &by_number),
        (id_of(ITALIAN), ITALIAN),
    ]) {
        assert_eq!(credited(&receiver, number, payee).await, expected, "{payee}");
    }

    let to = |number: u8, iban: &str| {
        let creditor = iso::Party { name: "Payee".to_owned(), iban: iban.to_owned(), ..iso::Party::default() };
        pacs_008(&iso::Transaction { creditor, ..order(number) })
    };
    assert_eq!(sender.submit(to(1, &south)).await, "200 ACTC");
    assert_eq!(sender.queued().await[0].line.payee.account, id_of(&south));
    assert!(sender.send_last(&receiver).await.contains(&south));
    assert_eq!(receiver.submit(pacs_004(1, "12.5")).await, "200 ACTC");
    assert!(receiver.send_last(&sender).await.contains(&south));

    // A gateway of release 0.4.0 sends the number, and the IBAN only in the attachment.
    sender.books.note_directory(&banks(&PATTERNS, &["AB"])).await.unwrap();
    for (number, iban, expected) in [(2, &south, None), (3, &north, Some(Reason::AC04))] {
        assert_eq!(sender.submit(to(number, iban)).await, "200 ACTC");
        let line = sender.queued().await.pop().unwrap().line;
        assert_eq!((line.payee.account, receiver.check(&line).await), (account("CD", 7), expected));
    }
}

#[tokio::test]
async fn a_second_pattern_gives_no_account_a_second_iban() {
    let database = Database::new();
    let (_sender, receiver) = database.newest_pair("first", &PATTERNS[..1]).await;
    let [north, south] = ibans_of(7);
    report(&receiver, &north, "open", "North").await;
    assert_eq!(credited(&receiver, 100, account("CD", 7)).await, north);
    receiver.books.note_directory(&banks(&PATTERNS, &["AB", "CD"])).await.unwrap();
    let payees = [id_of(&north), account("CD", 7), id_of(&south)];
    for (number, (payee, expected)) in (101..).zip(payees.into_iter().zip([north.as_str(), &north, "AC01"])) {
        assert_eq!(credited(&receiver, number, payee).await, expected, "{payee}");
    }
    report(&receiver, &north, "closed", "North").await;
    for (number, (payee, expected)) in (111..).zip(payees.into_iter().zip(["AC04", "AC04", "AC01"])) {
        assert_eq!(credited(&receiver, number, payee).await, expected, "{payee}");
    }
}
