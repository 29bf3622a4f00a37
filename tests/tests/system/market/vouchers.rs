//! Vouchers on a network, at the command line: redeemed at one of several tills, swapped, exchanged and auctioned.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use syndic_tests::network::market::Market;
use syndic_tests::network::processes::text;

#[test]
fn a_voucher_is_redeemed_at_one_till_and_the_merchant_is_paid_at_once() {
    let market = Market::new("3");
    let network = &market.network;
    let terms = network.syndic(&["voucher", "terms", "TEA"]).done().out;
    assert!(terms.contains("worth 5.00 EUR, minimum purchase 3.00 EUR") && terms.contains(&market.shop), "{terms}");

    let code = market.show("5m");
    assert!(market.accept(&code, "2.99", 1).err.contains("a purchase of at least 3.00 EUR"));
    // Two tills at a time, at two nodes.
    let (first, second) = std::thread::scope(|scope| {
        let other = scope.spawn(|| market.accept(&code, "4", 2));
        (market.accept(&code, "4", 1), other.join().unwrap())
    });
    let (won, lost) = if first.status == 0 { (first, second) } else { (second, first) };
    assert_eq!(won.status, 0, "{}", won.err);
    assert!(lost.err.contains(&format!("{} already redeemed the voucher, at ", market.shop)), "{}", lost.err);
    // Never more than the purchase.
    assert_eq!((market.has(&market.shop, "EUR"), market.has(&market.fund, "EUR")), (400, 9_600));
    let look = network.syndic(&["voucher", "look", &code]).done().out;
    assert!(look.contains("for 4.00 EUR, sale 17"), "{look}");

    // Returned goods: the voucher is Alice's again, the money the fund's.
    let key = network.argument("shop.key");
    network.syndic(&["voucher", "reverse", &code, "--key", &key]).done();
    assert_eq!((market.has(&market.shop, "EUR"), market.has(&market.alice, "TEA")), (0, 3));
    assert!(network.syndic(&["voucher", "look", &code]).done().out.contains("later reversed"));

    // What nobody accepts is free again by itself.
    let late = market.show("2s");
    assert_eq!(market.has(&market.alice, "TEA"), 2);
    network.wait("the voucher is free", || (market.has(&market.alice, "TEA") == 3).then_some(()));
    assert!(market.accept(&late, "4", 0).err.contains("present the voucher again"));
    network.wait_height(network.height());
    network.check_same_chain();
    network.check_logs();
}

#[test]
fn offers_are_swapped_whole_and_exchanged_in_parts_and_come_back_by_themselves() {
    let market = Market::new("10");
    let (network, alice, fund) = (&market.network, &market.alice, &market.fund);
    let offer = |options: &[&str]| {
        let (from, key) = (["--from", alice.as_str()], network.argument("alice.key"));
        let said = network.syndic(&[&["offer", "create"], &from[..], options, &["--key", &key, "--json"]].concat());
        text(&said.done().json(), "transaction")
    };
    let take = |id: &str, options: &[&str]| {
        let key = network.argument("fund.key");
        network.syndic(&[&["offer", "take", id, "--by", fund], options, &["--key", &key]].concat())
    };
    let swap = offer(&["--give", "2 TEA", "--want", "9 EUR"]);
    assert_eq!(market.has(alice, "TEA"), 8);
    take(&swap, &[]).done();
    assert_eq!((market.has(alice, "EUR"), market.has(fund, "TEA")), (900, 2));
    assert!(take(&swap, &[]).err.contains("took the offer"), "{}", take(&swap, &[]).err);

    // Six for 10 EUR: 3.34 EUR are worth two, with a rest that the taker loses.
    let exchange = offer(&["--give", "6 TEA", "--want", "10 EUR", "--parts"]);
    take(&exchange, &["--pay", "3.34"]).done();
    assert_eq!((market.has(alice, "EUR"), market.has(fund, "TEA")), (1_234, 4));
    network.syndic(&["offer", "return", &exchange, "--key", &network.argument("alice.key")]).done();
    assert_eq!(market.has(alice, "TEA"), 6);

    offer(&["--give", "6 TEA", "--want", "10 EUR", "--for", "2s"]);
    network.wait("the offer is back", || (market.has(alice, "TEA") == 6).then_some(()));
    assert!(network.syndic(&["offer", "list"]).done().out.contains("no open offers"));
    network.syndic(&["audit"]).done();
}

#[test]
fn the_highest_bid_has_the_lot_when_the_time_is_over_and_nobody_has_to_ask_for_it() {
    let market = Market::new("10");
    let (network, alice, fund, shop) = (&market.network, &market.alice, &market.fund, &market.shop);
    let key = |name: &str| network.argument(&format!("{name}.key"));
    network.syndic(&["transfer", "40", "EUR", "--from", fund, "--to", shop, "--key", &key("fund")]).done();
    let create = ["auction", "create", "--from", alice, "--lot", "4 TEA", "--least", "10 EUR", "--step", "0.50"];
    let lasts = ["--for", "6s", "--extension", "2s", "--key", &key("alice"), "--json"];
    let id = text(&network.syndic(&[&create[..], &lasts].concat()).done().json(), "transaction");
    let bid = |by: &str, name: &str, amount: &str| {
        network.syndic(&["auction", "bid", &id, amount, "--by", by, "--key", &key(name)])
    };
    assert!(network.syndic(&["auction", "list"]).done().out.contains("10.00 EUR"));
    bid(fund, "fund", "10").done();
    assert!(bid(shop, "shop", "10.49").err.contains("the minimum is 10.50 EUR"));
    bid(shop, "shop", "10.50").done();
    // Whoever is outbid has everything back at once.
    assert_eq!((market.has(fund, "EUR"), market.has(shop, "EUR"), market.has(alice, "TEA")), (6_000, 2_950, 6));
    network.wait("the lot is the shop's", || (market.has(shop, "TEA") == 4).then_some(()));
    assert_eq!((market.has(alice, "EUR"), market.has(shop, "EUR")), (1_050, 2_950));
    assert!(network.syndic(&["auction", "show", &id]).done().out.contains("sold for 10.50 EUR"));
    assert!(bid(fund, "fund", "20").err.contains("takes no more bids"));
    network.syndic(&["audit"]).done();
}
