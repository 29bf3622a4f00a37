//! Each way in which a private ledger can differ from its bundles is a finding, and no way in which a gateway books is.

use super::books::Books;
use super::matching::{Key, Matching, Period, Step};
use super::report::{Report, add};
use crate::assets::AssetBook;
use serde_json::json;
use syndic_client::api::addressing::{iban, iban_id, moved_alias};
use syndic_client::api::held::{HeldPayment, HeldStatus};
use syndic_client::api::number::Whole;
use syndic_client::api::payment_record::PaymentRecord;
use syndic_client::interbank::private_ledger::{ReturnOrder, position_account, suspense_account};
use syndic_client::interbank::{LineKind, Reason, Uetr};
use syndic_types::account::AccountId;
use syndic_types::genesis::ChainId;
use syndic_types::hash::Digest;
use syndic_types::numbers::{Amount, Timestamp};

const CHAIN: ChainId = ChainId(Digest::ZERO);
const ALICES_IBAN: &str = "DE89370400440532013000";

fn account(name: &str) -> AccountId {
    let numbered = |bank: &str, number: u64| AccountId { institution: bank.parse().unwrap(), number: number.into() };
    match name {
        "position" => position_account("AB".parse().unwrap()),
        "suspense" => suspense_account("AB".parse().unwrap()),
        "alice" => numbered("AB", 1),
        "alice-by-iban" => iban_id("AB".parse().unwrap(), &iban(ALICES_IBAN).unwrap()),
        "alice-before" => numbered("AB", 5001),
        "erin" => numbered("EF", 1),
        "carol" => numbered("AB", 2),
        "bob" => numbered("CD", 1),
        "dave" => numbered("CD", 2),
        _ => panic!("no account {name}"),
    }
}

fn instruction(transaction: usize, index: usize) -> String {
    format!("{transaction:064x}:{index}")
}

/// `out` is the first payment of the books, `in` comes from CD, and `back` returns that.
fn uetr(name: &str) -> Uetr {
    match name {
        "out" => Uetr::of_payment(CHAIN, format!("{}.0", instruction(0, 0)).parse().unwrap()),
        "in" => Uetr::derive(CHAIN, b"in"),
        "back" => Uetr::of_return(uetr("in")),
        _ => panic!("no UETR {name}"),
    }
}

/// A payment of 1.00 EUR: `FROM TO`, then a UETR's name, `return` for a return of `out`, or `send-back` for a return order.
fn payment(id: &str, words: &str) -> PaymentRecord {
    let words: Vec<&str> = words.split_whitespace().collect();
    let from = account(words[0]).to_string();
    let to = account(words[1]).to_string();
    let mut record = json!({
        "id": format!("{id}.0"), "height": "1", "time": "1000", "kind": "transfer", "originator": from, "beneficiary": to,
        "asset": "EUR", "amount": "100", "legs": [], "is_returnable": true, "is_repeat": false,
    });
    match words.get(2).copied() {
        None => {}
        Some("return") => record["returns"] = json!(instruction(0, 0)),
        Some("send-back") => {
            let order = ReturnOrder { reason: Reason::AC04, original: uetr("in"), payee: account("alice") };
            record["remittance"] = json!(order.to_string());
        }
        Some(name) => record["end_to_end_id"] = json!(uetr(name)),
    }
    serde_json::from_value(record).unwrap()
}

/// Lines are `STATE UETR PAYER PAYEE`, between commas. Transactions are between bars, and their payments between commas.
fn audit(lines: &str, transactions: &str, since: u64, recent: (u64, u64)) -> (Vec<String>, u64) {
    let bank = "AB".parse().unwrap();
    let mut report = Report::new(bank, Whole(1));
    let mut matching = Matching::default();
    for line in lines.split_terminator(',') {
        let words: Vec<&str> = line.split_whitespace().collect();
        let key = Key { uetr: uetr(words[1]), asset: "EUR".parse().unwrap(), amount: Amount::new(100) };
        let payer = account(words[2]);
        let payee = account(words[3]);
        let time = Timestamp::new(1000);
        match words[0] {
            "accepted" => matching.accepted(key, time, (payer, payee), LineKind::Payment),
            "given-back" => {
                let kind = LineKind::Return { original: uetr("out"), reason: Reason::AC04 };
                matching.accepted(key, time, (payer, payee), kind);
            }
            "open" => matching.outgoing(key, time, Step::Open, Some(payer), payee),
            "paid" => matching.outgoing(key, time, Step::Paid, Some(payer), payee),
            _ => matching.outgoing(key, time, Step::Unpaid, Some(payer), payee),
        }
    }
    let mut payments = Vec::new();
    for (number, transaction) in transactions.split_terminator('|').enumerate() {
        payments.extend(
            transaction.split(',').enumerate().map(|(index, words)| payment(&instruction(number, index), words)),
        );
    }
    let books = Books { chain: CHAIN, bank, gateway: None, other_banks: ["CD".parse().unwrap()].into() };
    books.pass(&mut report, &mut matching).add(&payments).unwrap();
    if matching.accounts_in_doubt().contains(&account("alice")) {
        let aliases = vec![ALICES_IBAN.to_owned(), moved_alias(account("alice-before")).to_string()];
        matching.name_aliases(account("alice"), aliases);
    }
    let period = Period { since: Timestamp::new(since), recent: Timestamp::new(recent.0)..=Timestamp::new(recent.1) };
    let (findings, in_transit) = matching.differences(&period, &AssetBook::default());
    ([report.findings, findings].concat(), in_transit)
}

#[track_caller]
fn check(lines: &str, transactions: &str, finding: &str) {
    let (findings, _) = audit(lines, transactions, 0, (2000, 3000));
    let is_expected = if finding.is_empty() { findings.is_empty() } else { findings.concat().contains(finding) };
    assert!(is_expected, "{findings:?}");
}

#[test]
fn every_booking_of_a_gateway_is_sound() {
    check("paid out alice bob", "alice bob | bob position out", "");
    check("open out alice bob", "alice bob", "");
    for refund in ["bob alice return", "bob alice out", "bob suspense out"] {
        check("unpaid out alice bob", &format!("alice bob | {refund}"), "");
        check("", &format!("alice bob | {refund}"), "");
    }
    check("accepted in bob alice", "position bob in, bob alice", "");
    check("accepted in bob alice", "position suspense in", "");
    check("accepted in bob alice, accepted in dave carol", "position dave in, dave carol | position suspense in", "");
    check("", "alice carol | alice position", "");
}

#[test]
fn a_return_line_and_an_incoming_return_are_sound() {
    let sent_back = "position suspense in, suspense bob send-back";
    check("accepted in bob alice, paid back alice bob", &format!("{sent_back} | bob position back"), "");
    check(
        "accepted in bob alice, unpaid back alice bob, paid back alice bob",
        &format!("{sent_back} | bob suspense back, suspense bob send-back | bob position back"),
        "",
    );
    check(
        "paid out alice bob, accepted in bob alice",
        "alice bob | bob position out | position bob in, bob alice return",
        "",
    );
}

#[test]
fn a_line_may_name_its_customer_by_an_alias() {
    for id in ["alice-by-iban", "alice-before"] {
        check(&format!("accepted in bob {id}"), "position bob in, bob alice", "");
        check(&format!("accepted in bob {id}"), "position bob in, bob carol", "another payee");
        check(&format!("paid out {id} bob"), "alice bob | bob position out", "");
        check(&format!("paid out {id} bob"), "carol bob | bob position out", "different payers");
    }
}

#[test]
fn only_a_return_may_come_from_another_account_of_the_bank_that_was_paid() {
    let books = "alice bob | bob position out | position bob in, bob alice return";
    check("paid out alice bob, given-back in dave alice", books, "");
    check("paid out alice bob, given-back in erin alice", books, "another payer");
    check("paid out alice bob, accepted in dave alice", books, "another payer");
}

#[test]
fn an_outgoing_payment_must_be_paid_or_returned_exactly_once() {
    check("paid out alice bob", "alice bob | bob alice return", "both paid and returned");
    check("paid out alice bob, paid out alice bob", "alice bob | bob position out", "one of these twice");
    check("paid out alice bob", "", "no customer ordered it");
    check("paid out alice bob", "alice bob", "is not booked as settled");
    check("unpaid out alice bob", "alice bob | bob position out", "no bundle paid it");
    check("unpaid out alice bob", "alice bob", "neither paid nor returned");
    check("open out alice bob", "alice bob | bob alice return", "while its bundle is open");
    check("paid out alice dave", "alice bob | bob position out", "different payers or payees");
    check("", "alice bob | bob carol out", "different payers or payees");
}

#[test]
fn an_incoming_payment_must_reach_its_payee_exactly_once() {
    check("accepted in bob alice", "", "is not credited");
    check("", "position bob in, bob alice", "more often than it was accepted");
    check("accepted in bob alice", "position bob in, bob alice | position suspense in", "more often");
    check("accepted in bob alice", "position bob in, bob carol", "another payee");
    check("accepted in bob alice", "position carol in", "another payee");
    check("accepted in bob alice", "position bob in | bob alice", "another payee");
}

#[test]
fn a_finding_names_the_parties_and_the_order() {
    let alice = account("alice");
    let bob = account("bob");
    check("", "alice bob", &format!("; payer {alice}; payee {bob}; payment id {}.0", instruction(0, 0)));
    check("accepted in bob alice", "", &format!("is not credited; payer {bob}; payee {alice}"));
}

#[test]
fn a_finding_names_the_hold_of_its_payment() {
    check("unpaid out alice bob", "alice bob", "may hold it for review");
    let alice = account("alice");
    let bob = account("bob");
    let key = Key { uetr: uetr("out"), asset: "EUR".parse().unwrap(), amount: Amount::new(100) };
    let period = Period { since: Timestamp::new(0), recent: Timestamp::new(2000)..=Timestamp::new(3000) };
    for (status, is_named) in [(HeldStatus::Held, true), (HeldStatus::Released, false)] {
        let mut held = HeldPayment::new("hold-1".to_owned(), [alice, bob], key.asset, 100);
        held.uetr = key.uetr.to_string();
        held.is_outgoing = true;
        held.status = status;
        let mut matching = Matching::default();
        matching.outgoing(key, Timestamp::new(1000), Step::Ordered, Some(alice), bob);
        matching.name_hold(&held);
        let (findings, _) = matching.differences(&period, &AssetBook::default());
        assert_eq!((findings.len(), findings.concat().contains("hold-1")), (1, is_named));
    }
}

#[test]
fn a_period_in_the_future_is_refused() {
    let is_accepted = |since: u64| super::matching::check_since(Timestamp::new(since), Timestamp::new(1000)).is_ok();
    assert_eq!([0, 1000, 1001].map(is_accepted), [true, true, false]);
}

#[test]
fn only_a_line_explains_a_debit_of_the_gateways_accounts() {
    for theft in ["position carol", "bob carol", "bob position"] {
        check("", theft, "books no line");
    }
}

#[test]
fn only_a_recent_difference_that_can_still_resolve_is_in_transit() {
    assert_eq!(audit("paid out alice bob", "alice bob", 0, (900, 3000)), (vec![], 1));
    assert_eq!(audit("paid out alice bob", "alice bob", 0, (0, 900)).0.len(), 1);
    assert_eq!(audit("paid out alice bob", "alice bob | bob alice out", 0, (900, 3000)).0.len(), 1);
    assert_eq!(audit("paid out alice bob", "", 1001, (2000, 3000)), (vec![], 0));
}

#[test]
fn the_lines_must_equal_the_postings_and_full_backing_counts_obligations() {
    let findings = |debited: u64, owed: u64| {
        let mut report = Report::new("AB".parse().unwrap(), Whole(1));
        let book = AssetBook::default();
        let totals = report.totals("EUR".parse().unwrap());
        add(&mut totals.sent_gross, Amount::new(100));
        totals.settlement_debits = Whole(debited);
        totals.settlement_balance = Whole(500);
        totals.owed = Whole(owed);
        totals.private.get_or_insert_default().customer_balances = Whole(400);
        report.check_backing(&book);
        report.conclude(&book);
        assert_eq!(report.describe(&book).starts_with("sound"), report.findings.is_empty());
        report.findings.concat()
    };
    assert_eq!(findings(100, 100), "");
    assert!(findings(99, 0).contains("settlement account was debited"));
    assert!(findings(100, 101).contains("backs only"));
}
