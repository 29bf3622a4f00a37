//! Points that wait and have a value, and what they and the vouchers would cost a shop.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't run a command has failed")]

use super::office::{EMPLOYER, Office, STAFF};
use serde_json::{Value, json};
use syndic_tests::network::processes::text;

/// Has Bob's key. The employer is its customer.
const SHOP: &str = STAFF[0];
/// The end-to-end id of a payment code's transfer.
const CODE: &str = "9f2b8c1d9e4a4b7c8d6e5f4a3b2c1d0f";

fn points(office: &Office) -> Value {
    office.ask(&format!("/v1/shop-points?account={SHOP}&from=0"), None)
}

fn record(office: &Office, series: &str, topic: &str) {
    let document = text(&points(office), series);
    office.run(&format!("syndic notarise --hash blake3:{document} --by {SHOP} --topic '{topic}' $BOB")).done();
}

fn open() -> Office {
    let office = Office::open();
    let script = format!(
        "syndic shop grant {SHOP} --name Cafe --asset-prefix CAFE $CD
        syndic asset create CAFEP --issuer CD --name Beans --kind points --decimals 0 $CD
        syndic asset mint CAFEP 1000 --to {SHOP} $CD"
    );
    office.run(&script).done();
    office
}

#[test]
fn an_award_waits_in_every_channel_and_a_refund_within_the_wait_cancels_it() {
    let office = open();
    record(&office, "next_record", "earn 1 CAFEP per 100 EUR after 86400");
    for (id, amount) in [("TYPO", "480"), ("MEANT", "4.80")] {
        office
            .run(&format!("syndic transfer {amount} EUR --from $EMPLOYER --to {SHOP} --end-to-end-id {id} $ALICE"))
            .done();
    }
    let seen = || {
        let own = office.ask(&format!("/v1/customer-points?account={EMPLOYER}"), None);
        assert_eq!(own["shops"][0]["shop_name"], "Cafe");
        let awards = own["shops"][0]["awards"].as_array().unwrap().iter();
        Vec::from_iter(awards.map(|each| ["sale", "pending", "due"].map(|name| text(each, name)).join(" ")))
    };
    assert_eq!(seen(), ["TYPO 480 0", "MEANT 4 0"]);
    assert_eq!(points(&office)["awards"], json!([]));

    office.run(&format!("syndic return {} $BOB", office.payment("TYPO"))).done();
    assert_eq!(seen(), ["TYPO 0 0", "MEANT 4 0"]);
    office.advance_days(2);
    assert_eq!(seen(), ["MEANT 0 4"]);
    let due = points(&office)["awards"].clone();
    assert_eq!((due.as_array().unwrap().len(), text(&due[0], "due")), (1, "4".to_owned()));
}

#[test]
fn a_customer_who_has_only_paid_cash_sees_her_first_points_while_they_wait() {
    // A node has only the tills' records of its own bank, so here the employer is the shop.
    let (office, customer) = (Office::open(), "AB11-1001");
    let document = text(&office.ask(&format!("/v1/shop-points?account={EMPLOYER}"), None), "next_record");
    let script = format!(
        "syndic asset create STARS --issuer AB --name Stars --kind points --decimals 0 $AB
        syndic notarise --hash blake3:{document} --by $EMPLOYER --topic 'earn 1 STARS per 100 EUR after 86400' $ALICE"
    );
    office.run(&script).done();
    let shops = || office.ask(&format!("/v1/customer-points?account={customer}"), None)["shops"].clone();
    assert_eq!(shops(), json!([]));
    let time: u64 = text(&office.ask("/v1/status", None), "node_time").parse().unwrap();
    let sale = json!({
        "id": "s1", "number": "0102-9F3A-K7M2QX", "unit": {"asset": "EUR", "decimals": 2}, "step": {"name": "paid"},
        "payments": [{"tender": "cash", "amount": "700"}], "cards": [], "customer": customer,
    });
    let till = office.read("net/keys/alice.public");
    let stored = json!({
        "account": EMPLOYER, "till": till.trim(), "kind": "sale", "id": "s1", "version": 1, "time": time.to_string(),
        "body": json!({"sale": sale, "at": time, "refunds": []}).to_string(),
    });
    assert_eq!(office.ask("/v1/till-records", Some(&stored))["id"], "s1");
    assert_eq!([&shops()[0]["shop"], &shops()[0]["awards"][0]["pending"]], [EMPLOYER, "7"]);
    assert_eq!(office.ask(&format!("/v1/till-records?account={customer}"), None)["records"], json!([]));
}

#[test]
fn points_go_back_at_the_value_at_which_they_paid_and_the_books_show_what_the_rest_would_cost() {
    let office = open();
    record(&office, "next_value_record", "worth 100 CAFEP 500 EUR");
    let script = format!(
        "syndic transfer 300 CAFEP --from {SHOP} --to $EMPLOYER $BOB
        syndic transfer 90 CAFEP --from $EMPLOYER --to {SHOP} --end-to-end-id {CODE} --remittance 0102-9F3A-K7M2QX $ALICE
        syndic voucher create CAFEV --issuer CD --name Tea --worth '5 EUR' --for 90d --redeemers {SHOP} --fund {SHOP} $CD $BOB
        syndic asset mint CAFEV 3 --to $EMPLOYER $CD
        syndic asset mint CAFEV 10 --to {SHOP} $CD"
    );
    office.run(&script).done();
    record(&office, "next_value_record", "worth 100 CAFEP 100 EUR");

    let plan = office.ask(&format!("/v1/refund?account={SHOP}&payment={}&amount=200", office.payment(CODE)), None);
    assert_eq!([&plan["status"], &plan["asset"], &plan["refundable"]], ["ready", "EUR", "450"]);
    assert_eq!([&plan["parts"][0]["points"]["amount"], &plan["instructions"][0]["amount"]], ["40", "40"]);

    let report = office.ask(&format!("/v1/shop-report?account={SHOP}&lines=1"), None);
    assert_eq!(report["lines"][0]["worth"], json!({"currency": "EUR", "amount": "450"}));
    assert_eq!([&report["points"][0]["outstanding"], &report["points"][0]["cost"]], ["210", "210"]);
    assert_eq!([&report["vouchers"][0]["outstanding"], &report["vouchers"][0]["cost"]], ["3", "1500"]);
}
