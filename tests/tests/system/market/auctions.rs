//! Dutch and sealed auctions on a network, at the command line.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use syndic_tests::network::market::Market;
use syndic_tests::network::processes::{Said, text};

fn key(market: &Market, name: &str) -> String {
    market.network.argument(&format!("{name}.key"))
}

/// A market on which the shop has money of its own: 40 of the fund's 100 EUR.
fn with_two_buyers() -> Market {
    let market = Market::new("10");
    let pay = ["transfer", "40", "EUR", "--from", &market.fund, "--to", &market.shop];
    market.network.syndic(&[&pay[..], &["--key", &key(&market, "fund")]].concat()).done();
    market
}

fn auction(market: &Market, options: &[&str]) -> String {
    let create = ["auction", "create", "--from", &market.alice, "--key", &key(market, "alice"), "--json"];
    text(&market.network.syndic(&[&create[..], options].concat()).done().json(), "transaction")
}

fn bid(market: &Market, how: &[&str], by: &str, name: &str) -> Said {
    let signed = ["--by", by, "--key", &key(market, name), "--json"];
    market.network.syndic(&[&["auction"], how, &signed[..]].concat())
}

#[test]
fn a_price_falls_until_somebody_buys_and_a_sealed_bid_pays_what_the_second_was() {
    let market = with_two_buyers();
    let (network, fund, shop) = (&market.network, &market.fund, &market.shop);
    let has = |account: &str, asset: &str| market.has(account, asset);
    let fell =
        ["--lot", "1 TEA", "--least", "5 EUR", "--kind", "dutch", "--start", "20", "--step", "5", "--every", "2s"];
    let dutch = auction(&market, &fell);
    assert!(bid(&market, &["bid", &dutch, "4"], fund, "fund").err.contains("the current price is"));
    network.wait("the price has fallen", || {
        let said = network.syndic(&["auction", "show", &dutch]).done().out;
        said.contains("TEA: current price 5.00 EUR").then_some(())
    });
    bid(&market, &["bid", &dutch, "20"], fund, "fund").done();
    assert_eq!((has(fund, "TEA"), has(fund, "EUR"), has(&market.alice, "EUR")), (1, 5_500, 500));

    let sealed = [
        "--lot",
        "2 TEA",
        "--least",
        "1 EUR",
        "--kind",
        "sealed",
        "--deposit",
        "2",
        "--second-price",
        "--for",
        "6s",
        "--reveal",
        "8s",
    ];
    let id = auction(&market, &sealed);
    let salts: Vec<String> = [(fund, "fund", "30"), (shop, "shop", "12.50")]
        .iter()
        .map(|(by, name, amount)| {
            let first = bid(&market, &["seal", &id, amount], by, name).done().json();
            // Repeated with its reference, it seals nothing else.
            let again = bid(&market, &["seal", &id, amount, "--reference", &text(&first, "reference")], by, name);
            assert_eq!(again.done().json()["transaction"], first["transaction"]);
            text(&first, "salt")
        })
        .collect();
    // Nobody sees more than the deposits.
    assert_eq!((has(fund, "EUR"), has(shop, "EUR")), (5_300, 3_800));
    assert!(bid(&market, &["bid", &id, "40"], shop, "shop").err.contains("sealed bids"));
    network.wait("bids are revealed", || {
        network.syndic(&["auction", "show", &id]).done().out.contains("sealed bids revealed").then_some(())
    });
    let reveal = |amount: &str, salt: &str, by: &str, name: &str| {
        bid(&market, &["reveal", &id, amount, "--salt", salt], by, name)
    };
    let wrong = reveal("31", &salts[0], fund, "fund").err;
    assert!(wrong.contains("no unrevealed bid with this amount"), "{wrong}");
    reveal("30", &salts[0], fund, "fund").done();
    // Whoever has the salt can do it.
    reveal("12.50", &salts[1], shop, "fund").done();
    network.wait("the lot is the fund's", || (has(fund, "TEA") == 3).then_some(()));
    assert_eq!((has(fund, "EUR"), has(shop, "EUR")), (4_250, 4_000));
    assert!(network.syndic(&["auction", "show", &id]).done().out.contains("sold for 12.50 EUR"));
    network.syndic(&["audit"]).done();
}

#[test]
fn the_price_of_a_dutch_auction_stops_falling_when_it_is_sold() {
    let market = with_two_buyers();
    let falling =
        ["--lot", "1 TEA", "--least", "1 EUR", "--kind", "dutch", "--start", "50", "--step", "0.01", "--every", "1s"];
    let id = auction(&market, &falling);
    bid(&market, &["bid", &id, "50"], &market.fund, "fund").done();
    std::thread::sleep(std::time::Duration::from_millis(2_500));
    let shown = market.network.syndic(&["auction", "show", &id, "--json"]).done().json();
    assert!(shown["price"].is_string() && shown["least"]["amount"] == shown["price"], "{shown}");
}
