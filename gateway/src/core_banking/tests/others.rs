//! Messages that others wrote, and our messages as other programs read them.

use super::rig::{Database, MARKUP, closing, codes, incoming, order, output_of, pacs_008, script, uetr};
use crate::books::{Books, Outcome};
use crate::core_banking::messages::return_of;
use reqwest::Method;
use serde_json::Value;
use syndic_client::interbank::{Reason, clean_text};
use syndic_testkit::data;

/// The banks of the sample in `2025-CBPR2025.PACS008-MinMax-0023.xml`.
const BANKS: &str = "banks.AB = { bic = 'BBBABEBB', iban = 'BEkk290nnnnnnnnn' }
    banks.CD = { bic = 'NNNDSESS', iban = 'SEkk500nnnnnnnnnnnnnnnnn' }";

#[tokio::test]
#[ignore = "needs data"]
async fn real_messages_are_answered_and_ours_pass_xmllint_and_prowide() {
    let database = Database::new();
    let gateway = database.gateway("ab", BANKS).await;
    let sample = |file: &str| std::fs::read(data(&format!("iso20022/messages/{file}"))).unwrap();
    assert_eq!(gateway.submit(sample("cbpr/2025-CBPR2025.PACS008-MinMax-0023.xml")).await, "200 ACTC");
    let paid = gateway.conclude_last(Outcome::Settled).await.line;
    let accounts = format!("{} {}", paid.payer.account.number, paid.payee.account.number);
    assert_eq!((paid.amount.get(), paid.payer.name.as_str(), accounts.as_str()), (234, "Dave", "35852938 52504012345"));

    // Every sample gets a pacs.002, also those of other types.
    let mut documents = Vec::new();
    for row in std::fs::read_to_string(data("iso20022/index.csv")).unwrap().lines().skip(1) {
        let (file, rest) = row.split_once(',').unwrap();
        let (status, answer) = gateway.request(Method::POST, "inbox", sample(file)).await;
        let is_ours = ["pacs.008", "pacs.002", "pacs.004"].iter().any(|name| rest.starts_with(name));
        // This sample states a total of 10000 for its one transaction of 5000.
        let is_readable = is_ours && file != "prowide/pacs.008.001.07.xml";
        assert_eq!(status, if is_readable { 200 } else { 400 }, "{file}: {answer}");
        assert!(!codes(&answer).is_empty(), "{file}: {answer}");
        documents.push(answer);
    }
    assert!(documents.len() > 100);

    let mut credit = incoming(1, 1);
    (credit.end_to_end_id, credit.remittance) = (clean_text(&uetr(2).to_string()), clean_text(&MARKUP.repeat(4)));
    (credit.payer.address.country, credit.payer.address.other) = (clean_text("CZ"), credit.remittance.clone());
    let lines =
        [(0, credit), (1, return_of(&paid, uetr(3), Reason::AC04)), (2, return_of(&paid, uetr(4), Reason::AC04))];
    gateway.books.credit(&closing("CD", "AB", 1), &lines).await.unwrap();
    assert_eq!(gateway.submit(pacs_008(&order(5))).await, "200 ACTC");
    gateway.conclude_last(Outcome::Returned(Reason::RR04)).await;
    documents.extend(gateway.documents().await);

    let directory = database.directory.path().join("messages");
    std::fs::create_dir(&directory).unwrap();
    for (number, document) in documents.iter().enumerate() {
        std::fs::write(directory.join(format!("{number:04}.xml")), document).unwrap();
    }
    let read = output_of(script("check-pacs").arg(&directory).arg(data("iso20022/schemas")));
    let rows: Vec<Value> = read.lines().map(|row| serde_json::from_str(row).unwrap()).collect();
    let [.., settled, credit, returned, parked, rejected] = &rows[..] else { panic!("{read}") };
    let fields = |row: &Value, names: [&str; 2]| names.map(|name| row[name].as_str().unwrap_or_default().to_owned());
    assert_eq!(fields(settled, ["uetr", "status"]), [paid.uetr.to_string().as_str(), "ACSC"]);
    assert_eq!(fields(credit, ["amount", "debtor"]), ["7", MARKUP]);
    assert_eq!(fields(returned, ["amount", "reason"]), ["2.34", "AC04"]);
    assert_eq!(fields(parked, ["amount", "creditor"]), ["2.34", "Suspense account"]);
    assert_eq!(fields(rejected, ["status", "reason"]), ["RJCT", "RR04"]);
}
