//! A shop's report, its customers' points, and payments with vouchers.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't run a command has failed")]

use super::office::{EMPLOYER, Office, STAFF};
use serde_json::{Value, json};
use syndic_tests::network::processes::text;

/// Has Bob's key. The employer is its customer.
const SHOP: &str = STAFF[0];
/// Another shop, with the same key.
const MALL: &str = STAFF[1];

fn get(office: &Office, path: &str) -> Value {
    office.ask(path, None)
}

fn report(office: &Office, query: &str) -> Value {
    get(office, &format!("/v1/shop-report?account={SHOP}&{query}"))
}

fn figures<const N: usize>(object: &Value, names: [&str; N]) -> String {
    names.map(|name| object[name].as_str().unwrap_or("-")).join(" ")
}

/// Gives the customer some units of a voucher that the shop accepts.
fn campaign(office: &Office, asset: &str, fund: &str, terms: &str, units: &str) {
    let parties = format!("--redeemers {SHOP} --fund {fund} --reversible 14d");
    let create =
        format!("syndic voucher create {asset} --issuer CD --name {asset} {terms} --for 90d {parties} $CD $BOB");
    office.run(&format!("{create}; syndic asset mint {asset} {units} --to $EMPLOYER $CD")).done();
}

fn balance(office: &Office, asset: &str) -> String {
    let all = office.json("syndic balance $EMPLOYER --json");
    let own = all["balances"].as_array().unwrap().iter().find(|balance| balance["asset"] == asset);
    own.map_or_else(|| "0".to_owned(), |balance| text(balance, "available"))
}

fn now(office: &Office) -> u64 {
    text(&get(office, "/v1/status"), "node_time").parse().unwrap()
}

/// Stores a record of one of the employer's tills.
fn store(office: &Office, (kind, id, version): (&str, &str, u32), time: u64, body: &Value) {
    let till = office.read("net/keys/alice.public");
    let record = json!({
        "account": EMPLOYER, "till": till.trim(), "kind": kind, "id": id, "version": version, "time": time.to_string(),
        "body": body.to_string(),
    });
    assert_eq!(office.ask("/v1/till-records", Some(&record))["id"], id);
}

fn cash_sale(id: &str, time: u64, cents: &str, refunds: &Value) -> Value {
    let sale = json!({
        "id": id, "number": "0102-9F3A-K7M2QX", "unit": {"asset": "EUR", "decimals": 2}, "step": {"name": "paid"},
        "payments": [{"tender": "cash", "amount": cents}], "cards": [], "customer": SHOP,
    });
    json!({"sale": sale, "at": time, "refunds": refunds, "tillName": "Front"})
}

#[test]
fn a_checkout_is_paid_with_a_voucher_a_card_and_money_and_refunded_to_each() {
    let office = Office::open();
    campaign(&office, "TEA", SHOP, "--worth '5 EUR'", "1");
    campaign(&office, "CARD", SHOP, "--balance EUR", "30");
    let ask = |options: &str| {
        let create =
            format!("syndic request create EUR 48 --to {SHOP} --invoice CAKE-1 --note Cake {options} $BOB --json");
        text(&office.json(&create), "request")
    };
    let pay =
        |request: &str| format!("syndic request pay {request} --by $EMPLOYER --voucher CARD --voucher TEA $ALICE");
    office.refused(&pay(&ask("")), "accepts only money");
    let request = ask("--accept-vouchers");
    assert_eq!(office.json(&format!("syndic request show {request} --json"))["status"], "open");
    let once = format!("{} --idempotency-key $EMPLOYER/cake --json", pay(&request));
    assert_eq!(text(&office.json(&once), "transaction"), text(&office.json(&once), "transaction"));
    office.refused(&pay(&request), "has been paid by");
    let held = || ["EUR", "CARD", "TEA"].map(|asset| balance(&office, asset)).join(" ");
    assert_eq!(held(), "98700 0 0");
    let totals = || report(&office, "")["totals"][0].clone();
    let names = ["gross", "refunds", "discounts", "cards_spent", "cards_owed"];
    assert_eq!(figures(&totals(), names), "1300 0 500 3000 0");
    assert_eq!(figures(&totals()["by_channel"][0], ["channel", "gross"]), "online 1300");
    assert_eq!(figures(&report(&office, "lines=1")["lines"][0], ["sale", "text"]), "CAKE-1 Cake");

    let refund = |rest: &str| format!("syndic request refund {request} {rest} $BOB");
    office.run(&format!("{first}; {first}", first = refund("35 --name note-1"))).done();
    assert_eq!(held(), "99200 3000 0");
    office.refused(&refund("1 --name note-1"), "for another request");
    office.refused(&refund("10 --name note-2"), "only whole");
    office.refused(&refund("14 --name note-2"), "13.00 EUR can still be refunded");
    office.run(&refund("--name note-2")).done();
    assert_eq!(held(), "100000 3000 1");
    assert_eq!(figures(&totals(), names), "1300 1300 0 0 3000");

    // Another request with the same number is a sale of its own.
    office.run(&pay(&ask("--accept-vouchers"))).done();
    assert_eq!(held(), "98700 0 0");
}

#[test]
fn a_partners_card_is_a_sale_and_a_suppliers_refund_is_none() {
    let office = Office::open();
    campaign(&office, "MALL", MALL, "--balance EUR", "60");
    let script = format!(
        "syndic asset mint EUR 500 --to {MALL} $AB
        syndic voucher redeem MALL --from $EMPLOYER --by {SHOP} --spend 60 $ALICE $BOB
        syndic transfer 7 EUR --from $EMPLOYER --to {SHOP} --end-to-end-id SALE $ALICE
        syndic transfer 20 EUR --from {SHOP} --to {MALL} --end-to-end-id RENT $BOB"
    );
    office.run(&script).done();
    office.run(&format!("syndic return {} $BOB", office.payment("RENT"))).done();
    let today = report(&office, "lines=9");
    // The mall's money for its card must not pass for the customer's.
    let card = today["lines"].as_array().unwrap().iter().find(|line| line["tender"] == "partner").unwrap();
    assert_eq!(get(&office, &format!("/v1/refund?account={SHOP}&payment={}", &text(card, "id")[..64]))["status"], 404);
    assert_eq!(figures(&today["totals"][0], ["gross", "refunds", "net"]), "6700 0 6700");
    let tenders = today["totals"][0]["by_tender"].as_array().unwrap().iter();
    assert_eq!(Vec::from_iter(tenders.map(|each| figures(each, ["tender", "gross"]))), ["wallet 700", "partner 6000"]);
    let mall = get(&office, &format!("/v1/shop-report?account={MALL}"));
    assert_eq!(figures(&mall["totals"][0], ["paid_to_partners", "cards_owed"]), "6000 0");

    // A refund counts on its own day.
    office.advance_days(2);
    office.run(&format!("syndic return {} $BOB", office.payment("SALE"))).done();
    let earlier = report(&office, &format!("from={}&to={}", text(&today, "from"), text(&today, "until")));
    assert_eq!(figures(&earlier["totals"][0], ["gross", "refunds"]), "6700 0");
    assert_eq!(figures(&report(&office, "")["totals"][0], ["gross", "refunds", "net"]), "0 700 -700");
    for (query, field) in [("from=2020-01-01", "to"), ("from=yesterday", "from"), ("time_zone=Berlin", "time_zone")] {
        assert_eq!(report(&office, query)["field"], field);
    }
}

/// Here the employer is the shop, because the node is its bank's.
#[test]
fn cash_earns_points_once_and_a_close_shows_its_difference() {
    let office = Office::open();
    let points = |query: &str| get(&office, &format!("/v1/shop-points?account={EMPLOYER}&{query}"));
    let due = || Vec::from_iter(points("from=0")["awards"].as_array().unwrap().iter().map(|each| text(each, "due")));
    let document = text(&points(""), "next_record");
    let script = format!(
        "syndic asset create STARS --issuer AB --name Stars --kind points --decimals 0 $AB
        syndic asset mint STARS 1000 --to $EMPLOYER $AB
        syndic notarise --hash blake3:{document} --by $EMPLOYER --topic 'earn 1 STARS per 100 EUR' $ALICE"
    );
    office.run(&script).done();
    assert_eq!(figures(&points("")["rule"], ["points", "asset", "per"]), "1 STARS 100");
    let time = now(&office);
    store(&office, ("sale", "a", 1), time, &cash_sale("a", time, "9050", &json!([])));
    let order = text(&points(&format!("customer={SHOP}"))["awards"][0], "order");
    assert_eq!(due(), ["90"]);
    office
        .run(&format!("syndic transfer 90 STARS --from $EMPLOYER --to {SHOP} --run points --order {order} $ALICE"))
        .done();
    assert_eq!(due(), [""; 0]);

    office.advance_days(2);
    let later = now(&office);
    let refunds = json!([{"tender": "cash", "amount": "1000", "at": later}]);
    store(&office, ("sale", "a", 2), time, &cash_sale("a", time, "9050", &refunds));
    store(&office, ("sale", "b", 1), later, &cash_sale("b", later, "2500", &json!([])));
    assert_eq!(due(), ["15"]);
    let unit = json!({"asset": "EUR", "decimals": 2});
    let totals = [("cash", "2500"), ("cashRefund", "1000")]
        .map(|(kind, amount)| json!({"kind": kind, "unit": unit, "amount": amount}));
    let close = json!({
        "from": {"journal": time}, "until": {"journal": later}, "totals": totals,
        "cash": [{"unit": unit, "float": "5000", "counted": "2760"}],
    });
    store(&office, ("close", "c", 1), later, &close);
    let today = || get(&office, &format!("/v1/shop-report?account={EMPLOYER}&from={}", later - 1));
    assert_eq!(figures(&today()["totals"][0], ["gross", "refunds"]), "2500 1000");
    assert_eq!(figures(&today()["closes"][0]["drawers"][0], ["expected", "difference"]), "6500 -3740");
    assert_eq!(today()["gaps"], json!([]));

    // Another till takes the sale over for a second refund. The first stays with the till that paid it out.
    let refund_tills = || {
        let report = get(&office, &format!("/v1/shop-report?account={EMPLOYER}&from={}&lines=100", later - 1));
        let refunds = report["lines"].as_array().unwrap().iter().filter(|line| line["kind"] == "refund");
        std::collections::BTreeMap::from_iter(refunds.map(|line| (text(line, "amount"), text(line, "till"))))
    };
    let (first, till) = (refund_tills()["1000"].clone(), office.read("net/keys/bob.public"));
    let mut taken = cash_sale("a", time, "9050", &json!([refunds[0], {"tender": "cash", "amount": "1", "at": later}]));
    taken["inheritedAt"] = json!(later);
    let copy = json!({
        "account": EMPLOYER, "till": till.trim(), "kind": "sale", "id": "a", "version": 1, "time": time.to_string(),
        "body": taken.to_string(),
    });
    assert_eq!(office.ask("/v1/till-records", Some(&copy))["id"], "a");
    assert!(refund_tills()["1000"] == first && refund_tills()["1"] != first, "{:?}", refund_tills());
    store(&office, ("sale", "d", 1), later, &json!("damaged"));
    assert_eq!((&today()["gaps"], &today()["totals"][0]["gross"]), (&json!(["unreadable-record"]), &json!("2500")));
    assert_eq!(report(&office, "")["gaps"], json!(["till-records"]));
}

#[test]
fn a_buyer_is_warned_of_a_voucher_whose_fund_is_empty() {
    let office = Office::open();
    campaign(&office, "MALL", MALL, "--worth '5 EUR'", "1");
    let offer = "syndic offer create --from $EMPLOYER --give '1 MALL' --want '4 EUR' $ALICE";
    office.run(&format!("{offer}; syndic asset mint EUR 4 --to {SHOP} $AB")).done();
    let offer = text(&get(&office, "/v1/catalogue?section=offers")["items"][0]["offer"], "offer");
    let said = office.run(&format!("syndic offer take {offer} --by {SHOP} $BOB")).done();
    assert!(said.err.contains("MALL cannot be used now: its funding account cannot pay"), "{said:?}");
}

#[test]
fn a_buyer_is_warned_of_more_vouchers_than_one_holder_may_use() {
    let office = Office::open();
    campaign(&office, "BUN", SHOP, "--worth '5 EUR' --per-holder 3", "2");
    let script = format!(
        "syndic voucher redeem BUN --from $EMPLOYER --by {SHOP} --spend 5 $ALICE $BOB
        syndic asset mint BUN 2 --to {SHOP} $CD"
    );
    office.run(&script).done();
    for (price, is_warned) in [(3, false), (4, true)] {
        office.run(&format!("syndic offer create --from {SHOP} --give '1 BUN' --want '{price} EUR' $BOB")).done();
        let offer = text(&get(&office, "/v1/catalogue?section=offers")["items"][0]["offer"], "offer");
        let card = get(&office, &format!("/v1/vouchers/BUN/availability?holder={EMPLOYER}&sale={offer}"));
        assert_eq!(figures(&card, ["status", "obstacle"]), if is_warned { "now holder-limit" } else { "now -" });
        let said = office.run(&format!("syndic offer take {offer} --by $EMPLOYER $ALICE")).done();
        assert_eq!(said.err.contains("BUN can be used only in part"), is_warned, "{said:?}");
    }
}

#[test]
fn a_set_off_is_final_and_a_card_that_is_paid_out_loses_its_points() {
    let office = Office::open();
    let points = || get(&office, &format!("/v1/shop-points?account={EMPLOYER}&from=0"));
    let document = text(&points(), "next_record");
    let script = format!(
        "syndic asset create STARS --issuer AB --name Stars --kind points --decimals 0 $AB
        syndic asset mint STARS 1000 --to $EMPLOYER $AB
        syndic notarise --hash blake3:{document} --by $EMPLOYER --topic 'earn 1 STARS per 100 EUR' $ALICE
        syndic voucher create CARD --issuer AB --name Card --balance EUR --for 300d --redeemers $EMPLOYER \
            --fund $EMPLOYER $AB $ALICE
        syndic asset mint CARD 50 --to $EMPLOYER $AB"
    );
    office.run(&script).done();
    let card = office.json("syndic card issue 50 CARD --from $EMPLOYER --sale 0102-9F3A-K7M2QX $ALICE --json");
    let card = text(&office.json(&format!("syndic card show '{}' --json", text(&card, "link"))), "card");
    let time = now(&office);
    store(&office, ("sale", "a", 1), time, &cash_sale("a", time, "5000", &json!([])));
    let order = text(&points()["awards"][0], "order");
    let script = format!(
        "syndic transfer 50 STARS --from $EMPLOYER --to {SHOP} --run points --order {order} $ALICE
        syndic card cancel {card} --left 50 --idempotency-key $EMPLOYER/card-cash:{} $ALICE",
        &card[card.len() - 24..]
    );
    office.run(&script).done();

    let sell = |id: &str| {
        let time = now(&office);
        let mut sale = cash_sale(id, time, "5000", &json!([]));
        sale["sale"]["number"] = json!(id);
        store(&office, ("sale", id, 1), time, &sale);
    };
    office.advance_days(175);
    sell("b");
    assert_eq!(points()["awards"], json!([]));
    office.advance_days(6);
    sell("c");
    let due =
        points()["awards"].as_array().unwrap().iter().map(|each| figures(each, ["sale", "due"])).collect::<Vec<_>>();
    assert_eq!(due, ["c 50"]);
}

#[test]
fn the_books_do_not_judge_by_the_form_of_an_id_and_do_not_change_with_age() {
    let office = Office::open();
    let id = "9f2b8c1d9e4a4b7c8d6e5f4a3b2c1d0f";
    let newest = |names| figures(&report(&office, "lines=1")["lines"][0], names);
    let transfer = format!("syndic transfer 2 EUR --from $EMPLOYER --to {SHOP} --end-to-end-id {id}");
    office.run(&format!("{transfer} --remittance Catering $ALICE")).done();
    assert_eq!(newest(["channel", "sale", "text"]), format!("transfer {id} Catering"));

    office.run(&format!("{transfer} --remittance A17~9F3A-K7M2QX --allow-similar $ALICE")).done();
    assert_eq!(newest(["channel", "sale", "till"]), "till A17~9F3A-K7M2QX 9F3A");

    for invoice in ["INV/2027-000123", "INV~2027-000123", "2027-0001-00012A", "0101-2027-000123"] {
        let pay =
            format!("syndic transfer 3 EUR --from $EMPLOYER --to {SHOP} --end-to-end-id {invoice} --allow-similar");
        office.run(&format!("{pay} $ALICE")).done();
        assert_eq!(newest(["channel", "sale", "till"]), format!("transfer {invoice} -"));
    }

    campaign(&office, "TEA", SHOP, "--worth '5 EUR'", "2");
    campaign(&office, "CARD", SHOP, "--balance EUR", "30");
    let create = format!("syndic request create EUR 8 --to {SHOP} --invoice {id} --note Sencha --accept-vouchers");
    let request = text(&office.json(&format!("{create} $BOB --json")), "request");
    office.run(&format!("syndic request pay {request} --by $EMPLOYER --voucher TEA --voucher TEA $ALICE")).done();
    assert_eq!(newest(["channel", "sale", "amount"]), format!("online {id} 300"));

    office.run(&format!("syndic asset mint CARD 50 --to {SHOP} $CD")).done();
    let card = text(&office.json(&format!("syndic card issue 50 CARD --from {SHOP} --sale G1 $BOB --json")), "link");
    office.run(&format!("syndic card cancel '{card}' --left 50 $BOB")).done();
    let today = report(&office, "");
    assert_eq!(figures(&today["totals"][0], ["discounts", "cards_sold"]), "800 0");
    for _ in 0..3 {
        office.advance_days(150);
    }
    let later = report(&office, &format!("from={}&to={}", text(&today, "from"), text(&today, "until")));
    assert_eq!(figures(&later["totals"][0], ["discounts", "cards_sold"]), "800 0");
}

#[test]
fn a_sale_on_the_market_offers_no_refund() {
    let office = Office::open();
    campaign(&office, "CARD", SHOP, "--balance EUR", "1");
    let offer = format!("syndic offer create --from {SHOP} --give '30 CARD' --want '27 EUR' $BOB");
    office.run(&format!("syndic asset mint CARD 30 --to {SHOP} $CD; {offer}")).done();
    let offer = text(&get(&office, "/v1/catalogue?section=offers")["items"][0]["offer"], "offer");
    office.run(&format!("syndic offer take {offer} --by $EMPLOYER $ALICE")).done();
    let lines = report(&office, "lines=9")["lines"].clone();
    let sale = lines.as_array().unwrap().iter().find(|line| line["kind"] == "sale").unwrap();
    assert_eq!(figures(sale, ["channel", "amount", "refundable"]), "market 2700 -");
}

#[test]
fn a_sale_keeps_its_channel_after_the_ledger_has_deleted_its_request() {
    let office = Office::open();
    for (invoice, note) in [("9f2b8c1d9e4a4b7c8d6e5f4a3b2c1d0f", "A-17~9F3A-K7M2QX"), ("A-17", "Books")] {
        let create = format!("syndic request create EUR 3 --to {SHOP} --invoice {invoice} --note '{note}' --for 5m");
        let request = text(&office.json(&format!("{create} $BOB --json")), "request");
        office.run(&format!("syndic request pay {request} --by $EMPLOYER $ALICE")).done();
    }
    let today = report(&office, "");
    let sales = || {
        let period = format!("lines=9&from={}&to={}", text(&today, "from"), text(&today, "until"));
        let lines = report(&office, &period)["lines"].clone();
        Vec::from_iter(lines.as_array().unwrap().iter().map(|line| figures(line, ["channel", "sale", "till", "text"])))
    };
    let expected = ["online A-17 - Books", "till A-17~9F3A-K7M2QX 9F3A -"];
    assert_eq!(sales(), expected);
    for _ in 0..3 {
        office.advance_days(150);
    }
    assert_eq!(sales(), expected);
}

#[test]
fn an_old_discount_keeps_its_amount_in_a_period_that_has_only_a_part_of_its_sale() {
    let office = Office::open();
    campaign(&office, "TEA", SHOP, "--worth '5 EUR'", "2");
    let redeem = format!("syndic voucher redeem TEA --from $EMPLOYER --by {SHOP} --spend 8 --sale A17 $ALICE $BOB");
    office.run(&redeem).done();
    let between = now(&office) + 1;
    office.run(&redeem).done();
    let discounts =
        || text(&report(&office, &format!("from={between}&to={}", between + 3_600_000))["totals"][0], "discounts");
    assert_eq!(discounts(), "300");
    for _ in 0..3 {
        office.advance_days(150);
    }
    assert_eq!(discounts(), "300");
}

#[test]
fn a_full_refund_stops_if_a_part_can_no_longer_be_refunded() {
    let office = Office::open();
    campaign(&office, "CARD", SHOP, "--balance EUR", "30");
    let create = format!("syndic request create EUR 48 --to {SHOP} --accept-vouchers $BOB --json");
    let request = text(&office.json(&create), "request");
    office.run(&format!("syndic request pay {request} --by $EMPLOYER --voucher CARD $ALICE")).done();
    office.advance_days(15);
    let refund = |amount: &str| format!("syndic request refund {request} {amount} --name note-1 $BOB");
    office.refused(&refund(""), "has ended for 30.00 EUR");
    assert_eq!(balance(&office, "EUR"), "98200");
    office.run(&refund("18")).done();
    assert_eq!(balance(&office, "EUR"), "100000");
}
