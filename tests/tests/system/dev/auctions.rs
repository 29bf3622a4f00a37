//! Open, Dutch and sealed auctions on a network, at the command line.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use syndic_tests::network::dev;
use syndic_tests::network::market::Market;
use syndic_tests::network::processes::{Said, text};

fn key(market: &Market, name: &str) -> String {
    market.network.argument(&format!("{name}.key"))
}

/// A market on which the shop has money of its own: 40 of the fund's 100 EUR.
fn with_two_buyers() -> Market {
    let market = Market::on(dev::network(&[]), "10");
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
        ["--lot", "1 TEA", "--least", "5 EUR", "--kind", "dutch", "--start", "20", "--step", "5", "--every", "10m"];
    let dutch = auction(&market, &fell);
    assert!(bid(&market, &["bid", &dutch, "4"], fund, "fund").err.contains("the current price is"));
    dev::advance(network, "31m");
    let shown = network.syndic(&["auction", "show", &dutch]).done().out;
    assert!(shown.contains("TEA: current price 5.00 EUR"), "{shown}");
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
        "1h",
        "--reveal",
        "1h",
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
    dev::advance(network, "61m");
    assert!(network.syndic(&["auction", "show", &id]).done().out.contains("sealed bids revealed"));
    let reveal = |amount: &str, salt: &str, by: &str, name: &str| {
        bid(&market, &["reveal", &id, amount, "--salt", salt], by, name)
    };
    let wrong = reveal("31", &salts[0], fund, "fund").err;
    assert!(wrong.contains("no unrevealed bid with this amount"), "{wrong}");
    reveal("30", &salts[0], fund, "fund").done();
    // Whoever has the salt can do it.
    reveal("12.50", &salts[1], shop, "fund").done();
    dev::advance(network, "1h");
    assert_eq!(has(fund, "TEA"), 3, "the lot is the fund's");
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
    dev::advance(&market.network, "1m");
    let shown = market.network.syndic(&["auction", "show", &id, "--json"]).done().json();
    assert!(shown["price"].is_string() && shown["least"]["amount"] == shown["price"], "{shown}");
}

#[test]
fn the_highest_bid_has_the_lot_when_the_time_is_over_and_nobody_has_to_ask_for_it() {
    let market = Market::on(dev::network(&[]), "10");
    let (network, alice, fund, shop) = (&market.network, &market.alice, &market.fund, &market.shop);
    let key = |name: &str| network.argument(&format!("{name}.key"));
    network.syndic(&["transfer", "40", "EUR", "--from", fund, "--to", shop, "--key", &key("fund")]).done();
    let create = ["auction", "create", "--from", alice, "--lot", "4 TEA", "--least", "10 EUR", "--step", "0.50"];
    let lasts = ["--for", "1h", "--extension", "2m", "--key", &key("alice"), "--json"];
    let id = text(&network.syndic(&[&create[..], &lasts].concat()).done().json(), "transaction");
    let bid = |by: &str, name: &str, amount: &str| {
        network.syndic(&["auction", "bid", &id, amount, "--by", by, "--key", &key(name)])
    };
    assert!(network.syndic(&["auction", "list"]).done().out.contains("10.00 EUR"));
    bid(fund, "fund", "10").done();
    assert!(bid(shop, "shop", "10.49").err.contains("the minimum is 10.50 EUR"));
    bid(shop, "shop", "10.50").done();
    // An outbid bidder is refunded in full at once.
    assert_eq!((market.has(fund, "EUR"), market.has(shop, "EUR"), market.has(alice, "TEA")), (6_000, 2_950, 6));
    dev::advance(network, "61m");
    assert_eq!(market.has(shop, "TEA"), 4, "the lot is the shop's");
    assert_eq!((market.has(alice, "EUR"), market.has(shop, "EUR")), (1_050, 2_950));
    assert!(network.syndic(&["auction", "show", &id]).done().out.contains("sold for 10.50 EUR"));
    assert!(bid(fund, "fund", "20").err.contains("takes no more bids"));
    network.syndic(&["audit"]).done();
}
