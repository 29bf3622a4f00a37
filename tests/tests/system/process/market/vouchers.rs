//! Vouchers on a network, at the command line: redeemed at one of several tills, reversed and expired.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use syndic_tests::network::market::Market;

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
