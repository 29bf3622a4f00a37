//! What members and merchants do with each other on a network: auctions of every kind, payment requests, campaigns printed on
//! paper; in browsers and at the command line.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use syndic_tests::network::browser::Browser;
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
#[ignore = "needs browser"]
fn what_is_asked_for_by_a_link_is_paid_once_in_a_browser_which_swaps_and_bids_too() {
    let market = with_two_buyers();
    let network = &market.network;
    let ask = ["request", "create", "EUR", "12.50", "--to", &market.shop, "--note", "Two cups", "--invoice", "R-17"];
    let said = network.syndic(&[&ask[..], &["--key", &key(&market, "shop")]].concat()).done();
    let link = said.err.lines().find_map(|line| line.strip_prefix("link:  ")).unwrap().to_owned();

    let browser = Browser::start("en-US");
    browser.open(&link);
    browser.act_when("#keyfile", Some(&key(&market, "fund")));
    browser.act("#account", Some(&market.fund));
    browser.act("#enter", None);
    browser.wait_text("Two cups");
    assert!(browser.text().contains("12.50 EUR") && browser.text().contains("R-17"), "{}", browser.text());
    browser.act_when("#payRequest", None);
    browser.wait_text("Paid.");
    assert_eq!(market.has(&market.shop, "EUR"), 5_250);
    browser.open("about:blank");
    browser.open(&link);
    browser.wait_text("It was paid already");
    let shown = network.syndic(&["request", "show", &link]).done().out;
    assert!(shown.contains(&format!("most recently by {}", market.fund)), "{shown}");
    assert!(network.syndic(&["request", "list", &market.shop]).done().out.contains("no open payment requests"));

    // A swap and an auction of Alice's, in the same wallet.
    let alice = key(&market, "alice");
    let offer = ["offer", "create", "--from", &market.alice, "--give", "2 TEA", "--want", "3 EUR", "--key", &alice];
    network.syndic(&offer).done();
    browser.act_when("#things button", None);
    browser.wait_text("Done.");
    assert_eq!(market.has(&market.fund, "TEA"), 2);
    auction(&market, &["--lot", "1 TEA", "--least", "4 EUR", "--step", "1", "--for", "8s", "--extension", "1s"]);
    browser.act_when("[data-amount]", Some("4"));
    browser.act("#things button", None);
    browser.wait_text("Your bid is the highest.");
    network.wait("the lot is the bidder's", || (market.has(&market.fund, "TEA") == 3).then_some(()));
    // Offering one in exchange, and asking for one.
    browser.act_when("[data-asset=TEA]", None);
    browser.wait_text("A cup of tea");
    browser.act("#amount", Some("1"));
    browser.act("#want", Some("2 EUR"));
    browser.act("#swap", None);
    browser.wait_text("Offered.");
    assert!(network.syndic(&["offer", "list"]).done().out.contains("2.00 EUR"));
    browser.act("#ask", None);
    browser.wait_text("Whoever opens this link can pay it");
    let asked = browser.run("return document.getElementById('secret').textContent").as_str().unwrap().to_owned();
    network.syndic(&["request", "pay", &asked, "--by", &market.alice, "--key", &alice]).done();
    browser.wait_text("3 TEA");
    // Who presses twice pays once.
    browser.act("#to", Some(&market.shop));
    browser.run("for (let times = 0; times < 3; times += 1) document.getElementById('pay').click()");
    browser.wait_text("Paid.");
    browser.wait_text("2 TEA");
    assert_eq!((market.has(&market.fund, "TEA"), market.has(&market.shop, "TEA")), (2, 1));
    let errors = browser.log("browser").into_iter().filter(|line| !line.contains("Failed to load resource"));
    assert_eq!(errors.collect::<Vec<_>>(), Vec::<String>::new());
    network.syndic(&["audit"]).done();
}

#[test]
#[ignore = "needs browser"]
fn a_merchant_begins_a_campaign_and_prints_its_codes_and_everybody_can_follow_it_in_the_explorer() {
    let market = Market::new("1");
    let network = &market.network;
    let desk = Browser::start("en-US");
    desk.open(&format!("{}/merchant", network.nodes[0].url()));
    desk.act_when("#keyfile", Some(&key(&market, "fund")));
    desk.act("#account", Some(&market.fund));
    desk.act("#enter", None);
    desk.wait_text("A cup of tea (TEA)");
    desk.act("#more summary", None);
    for (field, typed) in [("#code", "cake"), ("#name", "A piece of cake"), ("#worth", "4 EUR"), ("#percent", "50")] {
        desk.act_when(field, Some(typed));
    }
    let merchants = format!("{}, {}", market.shop, market.alice);
    desk.act("#merchants", Some(&merchants));
    desk.act("#operator", Some(&network.argument("AB.key")));
    desk.act("#create", None);
    desk.wait_text("The campaign has begun.");
    desk.wait_text("0 redeemed, 100 CAKE in circulation");
    desk.run("document.getElementById('which').value = 'CAKE'; document.getElementById('cards').value = '55'");
    desk.act("#make", None);
    desk.wait_text("Print the sheet now");
    assert_eq!(desk.run("return document.querySelectorAll('#codes .qr').length"), 55);
    // What the pictures say is nowhere in the page's text; the gifts are on the ledger.
    assert_eq!((market.has(&market.fund, "CAKE"), desk.text().contains("/gift#")), (45, false));
    let listed = network.syndic(&["voucher", "list"]).done().out;
    assert!(listed.contains("A piece of cake"), "{listed}");

    let markup = "<img src=x onerror=alert(1)>";
    network.syndic(&["account", "label", &market.fund, markup, "--key", &key(&market, "fund")]).done();
    let explorer = Browser::start("en-US");
    explorer.open(&format!("{}/", network.nodes[1].url()));
    explorer.wait_text("Blocks");
    explorer.act("#wanted", Some(&market.fund));
    explorer.act("#go", None);
    explorer.wait_text("What it has");
    explorer.wait_text("45 CAKE");
    assert!(explorer.text().contains(markup), "{}", explorer.text());
    assert_eq!(explorer.run("return document.images.length"), 0);
    explorer.run("[...document.links].find((link) => link.textContent.includes('gives 1 CAKE')).click()");
    explorer.wait_text("What it asked for");
    let shown = explorer.text();
    assert!(shown.contains("gives 1 CAKE to the holder of the link") && !shown.contains("[object"), "{shown}");
    for (place, expected) in [
        ("validators", "Weight"),
        ("vouchers", "A piece of cake"),
        ("assets", "Euro"),
        ("market", "Lot"),
        ("accounts", &market.shop),
    ] {
        explorer.run(&format!("location.hash = '{place}'"));
        explorer.wait_text(expected);
    }
    explorer.act("#wanted", Some("?"));
    explorer.act("#go", None);
    explorer.wait_text("Nothing here has this name.");
    for browser in [&desk, &explorer] {
        let errors = browser.log("browser").into_iter().filter(|line| !line.contains("Failed to load resource"));
        assert_eq!(errors.collect::<Vec<_>>(), Vec::<String>::new());
    }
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
