//! The catalogue, and the node's answer to whether a voucher can be used.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't run a command has failed")]

use super::office::{EMPLOYER, Office, STAFF};
use serde_json::{Value, json};

fn get(office: &Office, path: &str) -> Value {
    office.ask(path, None)
}

/// The employer owes the voucher, and its terms name the employer and the first member of staff as shops.
fn campaign(office: &Office, asset: &str, terms: &str) {
    let parties = format!("--redeemers $EMPLOYER,{} --fund $EMPLOYER", STAFF[0]);
    let create = format!("syndic voucher create {asset} --issuer AB {terms} --for 90d {parties} $AB $ALICE");
    office.run(&format!("{create}; syndic asset mint {asset} 3 --to {} $AB", STAFF[1])).done();
}

fn offer(office: &Office, asset: &str, price: u32, options: &str) {
    office
        .run(&format!("syndic offer create --from {} --give '1 {asset}' --want '{price} EUR' {options} $BOB", STAFF[1]))
        .done();
}

fn prices(page: &Value) -> Vec<&str> {
    page["items"].as_array().unwrap().iter().map(|item| item["offer"]["want"][0]["amount"].as_str().unwrap()).collect()
}

#[test]
fn the_market_is_searched_sorted_and_paged() {
    let office = Office::open();
    campaign(&office, "TEA", "--name 'Green tea 绿茶' --worth '5 EUR'");
    campaign(&office, "CAKE", "--name 'Café cake' --worth '9 EUR'");
    offer(&office, "TEA", 4, "");
    offer(&office, "CAKE", 7, "--note birthday");
    offer(&office, "TEA", 2, "");
    let offers = |query: &str| get(&office, &format!("/v1/catalogue?section=offers&{query}"));
    for (query, expected) in [
        ("", &["200", "700", "400"][..]),
        ("sort=price", &["200", "400", "700"]),
        ("sort=price&search=GREEN+voucher", &["200", "400"]),
        ("sort=price&search=%E7%BB%BF%E8%8C%B6", &["200", "400"]),
        ("search=birthday+cake", &["700"]),
        ("search=cafe", &["700"]),
        ("search=CAF%C3%89+b%C3%ADrthday", &["700"]),
        ("includes=CAKE", &["700"]),
        ("search=tea+cake", &[]),
        (&format!("shop={}", STAFF[0]), &[]),
    ] {
        assert_eq!(prices(&offers(query)), expected, "{query}");
    }
    let first = offers("sort=price&limit=2");
    let rest = offers(&format!("sort=price&limit=2&after={}", first["next"].as_str().unwrap()));
    assert_eq!((prices(&first), prices(&rest), &rest["next"]), (vec!["200", "400"], vec!["700"], &Value::Null));
    assert_eq!(first["items"][0]["assets"][0]["voucher"]["owed_by"]["account"], EMPLOYER);
    for (query, field) in
        [(format!("search={}", "a".repeat(101)), "search"), ("limit=101".into(), "limit"), ("after=x".into(), "after")]
    {
        assert_eq!(offers(&query)["field"], field);
    }
}

#[test]
fn a_voucher_whose_budget_is_spent_leaves_the_market_and_is_not_sold() {
    let office = Office::open();
    campaign(&office, "BRUNCH", "--name Brunch --worth '30 EUR' --spend-min 60 --budget 50");
    offer(&office, "BRUNCH", 25, "");
    let id = get(&office, "/v1/catalogue?section=offers")["items"][0]["offer"]["offer"].clone();
    office.run(&format!("syndic voucher redeem BRUNCH --from {} --by {} --spend 60 $BOB", STAFF[1], STAFF[0])).done();
    assert_eq!(get(&office, "/v1/catalogue?section=offers")["items"], json!([]));
    let listed = get(&office, "/v1/catalogue?section=offers&ended=true");
    let card = &listed["items"][0]["assets"][0]["voucher"];
    assert_eq!([&card["status"], &card["obstacle"]], ["never", "budget-spent"]);
    office.refused(&format!("syndic offer take {id} --by {} $BOB --json", STAFF[0]), "delivery_unusable");
}

#[test]
fn a_card_names_an_empty_fund_and_only_the_shops_that_have_agreed() {
    let office = Office::open();
    campaign(&office, "CARD", "--name Card --balance EUR");
    let partner = || {
        let card = get(&office, &format!("/v1/vouchers/CARD/availability?holder={}", STAFF[1]));
        card["shops"].as_array().unwrap().iter().find(|shop| shop["account"] == STAFF[0]).unwrap().clone()
    };
    let listed = || get(&office, &format!("/v1/catalogue?shop={}", STAFF[0]))["items"].as_array().unwrap().len();
    let say = |option: &str| office.run(&format!("syndic voucher agree CARD --by {} {option} $BOB", STAFF[0])).done();
    assert_eq!((&partner()["has_agreed"], listed()), (&json!(false), 0));
    for (option, has_agreed) in [("", true), ("--withdraw", false), ("", true)] {
        say(option);
        assert_eq!((&partner()["has_agreed"], listed()), (&json!(has_agreed), usize::from(has_agreed)));
    }
    assert_eq!(partner()["obstacle"], Value::Null);
    office.run(&format!("syndic transfer 1000 EUR --from $EMPLOYER --to {} $ALICE", STAFF[1])).done();
    assert_eq!(partner()["obstacle"], "fund-cannot-pay");
}
