//! Offers at the command line: swapped, exchanged in parts, and returned when they expire.

use syndic_tests::network::dev;
use syndic_tests::network::market::Market;
use syndic_tests::network::processes::text;

#[test]
fn offers_are_swapped_whole_and_exchanged_in_parts_and_come_back_by_themselves() {
    let market = Market::on(dev::network(&[]), "10");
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

    offer(&["--give", "6 TEA", "--want", "10 EUR", "--for", "1h"]);
    assert_eq!(market.has(alice, "TEA"), 0);
    dev::advance(network, "61m");
    assert_eq!(market.has(alice, "TEA"), 6, "the offer is back");
    assert!(network.syndic(&["offer", "list"]).done().out.contains("no open offers"));
    network.syndic(&["audit"]).done();
}
