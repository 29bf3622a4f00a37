//! An exchange delivers what its receiver can use, and a firm quote keeps its funds.

use super::{V3, V4};
use crate::testing::amount;
use syndic_types::state::StateValue;

/// A has two vouchers that expire at +20000.
fn vouchers(worth: &str) -> String {
    format!("create TEA BK 0 voucher; terms TEA {worth} from C at C until 20000; mint 2 TEA A")
}

/// Each way to open a sale of a voucher for 5 CZK, and B's step that buys it.
const SALES: [(&str, &str); 3] = [
    ("offer A 1TEA for 5CZK until 50000", "take B"),
    ("offer B 5CZK for 1TEA until 50000", "take A"),
    ("quote A 5CZK 1TEA", "send B B 5CZK 1TEA A:TEA"),
];

#[test]
fn an_expired_voucher_is_not_delivered() {
    V3.play(&vouchers("5")).play(&format!("{} | at +20000 take B", SALES[0].0));
    for (open, buy) in SALES {
        V4.play(&vouchers("5")).play(&format!("{open} | at +19999 {buy} | show TEA of B => 1"));
        V4.play(&vouchers("5")).play(&format!(
            "{open} | at +20000 {buy} => delivery_expired | wait 50000 | nodes | show CZK of A B => 100 100"
        ));
    }
    V4.play(&vouchers("5")).play(
        "sign A of A,B when after:20000 pays A>B:1TEA,B>A:5CZK; sign B | at +20000 run ~ Blocked | wait 50000 | nodes
         show CZK of A B => 100 100 | show TEA of A => 2",
    );
}

#[test]
fn a_voucher_is_not_sold_to_an_account_that_could_not_redeem_it() {
    let auction = ("auction A 1TEA for 5CZK until 15000", "bid B 5");
    for limit in ["5#1", "5$5"] {
        for (open, buy) in SALES.into_iter().chain([auction]) {
            V4.play(&vouchers(limit)).play(&format!(
                "mint 1 TEA B | {open} | present B TEA code1 until 15000 | accept code1 C 20
                 {buy} => delivery_unusable"
            ));
        }
    }
}

/// They expire after two days.
const POINTS: &str = "create GEM BK 0; declare GEM expiring; mint 10 GEM A";

#[test]
fn no_reservation_delivers_expired_points() {
    for (reserve, deliver) in [
        ("hold A B 5GEM", "charge A B 5"),
        ("offer A 5GEM for 1CZK until 259200000", "take B"),
        ("give A 5 GEM for 1 until 259200000", "claim B"),
    ] {
        V3.play(POINTS).play(&format!("{reserve} | at +2d {deliver}"));
        V4.play(POINTS)
            .play(&format!("{reserve} | at +2d {deliver} => delivery_expired | wait 30d | nodes | show GEM => 0"));
    }
}

#[test]
fn an_auction_does_not_sell_what_expires_before_its_end() {
    V4.play(POINTS).play("auction A 5GEM for 1CZK until 259200000 => delivery_expired");
    V4.play(&vouchers("5")).play("auction A 1TEA for 1CZK until 30000 => delivery_expired");
    V3.play(POINTS).play(
        "auction A 5GEM for 7CZK until 259200000 | bid B 7 | protocol 4 | at +3d settle | show CZK of A B => 100 100",
    );
    V4.play(POINTS)
        .play("auction B 7CZK for 5GEM until 259200000 | bid A 5 | at +3d settle | show CZK of A B => 100 100");
}

const FIRM: &str = "mint 9 PTS A | quote B 1PTS 10CZK limit 30 firm";

#[test]
fn a_firm_quote_reserves_its_limit_and_stays_until_it_expires() {
    V4.play("by A quote B 1PTS 10CZK limit 30 firm => unauthorised | quote B 1PTS 10CZK limit 101 firm => short");
    V4.play("lapse B PTS CZK => no_firm_quote | quote B 1CZK 1CZK limit 5 firm => fx_malformed");
    V4.play(FIRM).play(
        "show CZK of B => 70+30 | unquote B PTS CZK => quote_is_firm | quote B 1PTS 1CZK => quote_is_firm
         quote B 1PTS 1CZK limit 5 firm => quote_is_firm | lapse B PTS CZK => quote_is_firm | pay B A 70 CZK
         suspend B | send A C 2PTS 20CZK B:CZK | send A C 2PTS 20CZK B:CZK => quote_limit_exceeded
         show CZK of B C => 0+10 120 | show due => 50000 | at +50000 send A C 1PTS 10CZK B:CZK => no_quote
         by D lapse B PTS CZK | show CZK of B => 10 | show due => none",
    );
}

#[test]
fn a_firm_quote_can_be_replaced_once_it_is_used_up_or_has_expired() {
    V4.play(FIRM).play("send A C 3PTS 30CZK B:CZK | show due => none | quote B 1PTS 1CZK | show CZK of B => 70");
    V4.play(FIRM).play("at +50000 quote B 1PTS 1CZK limit 5 until 90000 firm | show CZK of B => 95+5");
}

#[test]
fn a_route_takes_each_firm_leg_from_its_reservation() {
    V4.play(FIRM).play(
        "currency EUR BK; mint 9 EUR C | quote C 10CZK 1EUR limit 9 firm | send A A 2PTS 2EUR B:CZK C:EUR
         show CZK of B C => 70+10 120 | show EUR of A C => 2 0+7",
    );
    V4.play(FIRM).play(
        "currency EUR BK; mint 9 EUR B | quote B 10CZK 1EUR limit 9 firm | send A A 2PTS 2EUR B:CZK B:EUR
         show EUR of A B => 2 0+7 | wait 50000 | nodes | show CZK of B => 100",
    );
}

#[test]
fn the_audit_notices_a_firm_quote_that_differs_from_its_reservation() {
    let found = V4.play(FIRM).audit_after(|value| {
        if let StateValue::FirmQuote(state) = value {
            state.reserved = amount("31");
        }
    });
    assert_ne!(found, "");
}
