//! The limits and payment dates of distributions, and the claims of holders.

use super::{V3, V4};
use crate::testing::amount;
use syndic_types::families::entitlement::State;
use syndic_types::state::StateValue;

/// C pays the holders.
const SHARES: &str = "create SHR BK 0; declare SHR security redeemable claw; mint 3 SHR A; mint 4 SHR B";
const REDEEM: &str = "announce 0CZK 1d principal 10 | wait 1d | nodes";

#[test]
fn units_minted_after_the_announcement_do_not_raise_what_the_payer_pays() {
    let start = "announce 5CZK 1d | mint 13 SHR A | wait 1d | nodes";
    V3.play(SHARES).play(start).play("show CZK of C => 0");
    let waiting = || {
        let mut world = V4.play(SHARES);
        world.play(start).play("show CZK of A B => 100 100 | distribute => distribution_over_limit");
        world
    };
    waiting().play(
        "limit 99 99 => distribution_over_limit | by BK limit 100 100 => unauthorised | by C limit 100 100
         distribute | show CZK of A B C => 180 120 0",
    );
    waiting().play("by A,YZ call off => unauthorised | by C call off | show CZK of C => 100 | show due => none");
}

#[test]
fn a_distribution_of_protocol_3_is_limited_from_the_upgrade_on() {
    V3.play(SHARES).play(
        "announce 5CZK 1d | by C call off => unauthorised | protocol 4 | mint 13 SHR A | at +1d distribute ~ Unfunded
         by C call off | show CZK of A B C => 100 100 100",
    );
    V3.play(SHARES).play("announce 5CZK 1d | protocol 4 | wait 1d | nodes | show CZK of A B C => 115 120 65");
}

#[test]
fn a_signed_limit_binds_the_announcement_and_each_date() {
    V4.play(SHARES).play(
        "limit 35 35 => no_distribution | announce 5CZK 1d; limit 34 34 => distribution_over_limit
         announce 1CZK 1d dates 3; limit 10 10 | mint 3 SHR A | at +1d distribute | show CZK of C => 90
         mint 1 SHR A | at +2d distribute ~ Unfunded | show CZK of A B => 106 104 | by BK call off
         show CZK of C => 90",
    );
}

#[test]
fn a_deferred_date_pays_those_who_held_at_the_record_date() {
    V4.play(SHARES).play(
        "announce 1CZK 1d dates 2; delay 86400000 => distribution_delay_malformed
         announce 5CZK 20000; delay 10000 | delay 5000 => distribution_delay_malformed | show due => 30000
         at +20000 pay A B 3 SHR | at +29999 distribute => distribution_not_due | at +30000 distribute
         show CZK of A B C => 115 120 65 | announce 1CZK 40000 | show due => 40000",
    );
}

/// A's coupon of 15 is not paid.
const UNPAID: &str = "announce 5CZK 0 | freeze A all | distribute ~ Unpaid";

#[test]
fn an_unpaid_coupon_stays_reserved_until_it_can_be_paid() {
    V3.play(SHARES).play(UNPAID).play("show CZK of C => 80");
    V4.play(SHARES).play(UNPAID).play(
        "show CZK of A B C => 100 120 65+15 | redeem SHR A C CZK => account_frozen | redeem SHR B C CZK => no_claim
         redeem SHR A C CZK to B => account_frozen | announce 1CZK 0 | distribute | wait 500d | nodes
         show CZK of C => 58+18 | unfreeze A | by D redeem SHR A C CZK | show CZK of A C => 118 58
         redeem SHR A C CZK => no_claim",
    );
    V4.play(SHARES).play(UNPAID).play("nodes | unfreeze A | nodes | show CZK of A C => 115 65");
}

#[test]
fn only_the_holder_has_a_claim_paid_to_another_account_even_after_its_closure() {
    V4.play(SHARES).play(UNPAID).play(
        "unfreeze A | quit A | redeem SHR A C CZK => account_closed
         by B,C,BK,YZ redeem SHR A C CZK to B => unauthorised | by A redeem SHR A C CZK to B
         show CZK of B C => 135 65",
    );
}

#[test]
fn the_principal_of_pledged_units_goes_to_whoever_gets_them() {
    let pledge = "sign A of A when secret:1 pays A>B:2SHR until 9d";
    V3.play(SHARES).play(pledge).play(REDEEM).play("show CZK of A => 130");
    for script in [V3, V4] {
        for (ending, balances) in [("reveal 1", "110 160 30"), ("wait 9d", "130 140 30")] {
            script.play(SHARES).play(pledge).play("protocol 4").play(REDEEM).play(&format!(
                "show CZK of A B C => 110 140 30+20 | show SHR of A => 0+2
                 redeem SHR A C CZK => claim_units_not_free | {ending} | nodes | show CZK of A B C => {balances}
                 show SHR => 0"
            ));
        }
    }
}

#[test]
fn a_hold_delivers_redeemed_units_and_an_offer_or_a_gift_does_not() {
    V4.play(SHARES).play("hold A B 2SHR").play(REDEEM).play("charge A B 2 | nodes | show CZK of A B => 110 160");
    for (reserve, take) in
        [("offer A 2SHR for 1CZK until 172800000", "take B"), ("give A 2 SHR for 1 until 172800000", "claim B")]
    {
        V4.play(SHARES).play(reserve).play(REDEEM).play(&format!(
            "{take} => asset_redeemed | wait 2d | nodes | show CZK of A B C => 130 140 30 | show SHR => 0"
        ));
    }
}

#[test]
fn the_principal_of_frozen_units_waits_and_follows_a_claw_back() {
    let frozen = || {
        let mut world = V4.play(SHARES);
        world.play("freeze A SHR new").play(REDEEM).play("show CZK of A B C => 100 140 30+30");
        world
    };
    frozen().play("claw A B 3SHR | nodes | show CZK of A B C => 100 170 30 | show SHR => 0");
    frozen().play(
        "redeem SHR A C CZK => claim_units_not_free | unfreeze A SHR | burn 3 SHR A => principal_due | nodes
         show CZK of A C => 130 30",
    );
}

#[test]
fn a_claw_back_before_a_late_redemption_moves_the_principal_too() {
    V4.play(SHARES).play(
        "announce 0CZK 1d principal 10 | freeze C all | wait 1d | nodes | claw A B 3SHR | unfreeze C | distribute
         nodes | show CZK of A B C => 100 170 30 | show SHR => 0",
    );
    V4.play(SHARES).play(
        "announce 1CZK 1d dates 2 principal 10 | at +1d distribute | pay C B 90 CZK | at +2d distribute ~ Unfunded
         claw A B 3SHR | pay B C 90 CZK | distribute | nodes | show CZK of A B C => 103 181 16 | show SHR => 0",
    );
}

#[test]
fn a_redemption_that_began_to_pay_under_protocol_3_pays_each_holder_once() {
    let mut world = V3.play("currency EUR YZ; create SHR BK 0; declare SHR security redeemable claw in EUR");
    let open: Vec<_> = (1..=1_030).map(|number| format!("account D{number}; mint 1 SHR D{number}")).collect();
    for some in open.chunks(32) {
        world.play(&some.join("; "));
    }
    world.play(
        "mint 10300 EUR C | announce 0EUR 1d principal 10 | at +1d distribute | show EUR of D1 D1030 => 10 0
         protocol 4 | claw D1030 A 1SHR => asset_redeemed | call off => distribution_in_progress | distribute | nodes
         show EUR of C => 0 | show SHR => 0 | show due => none",
    );
    assert!((1..=1_030).all(|number| world.held(&format!("D{number}"), "EUR") == 10));
}

#[test]
fn a_holder_left_unpaid_under_protocol_3_is_paid_by_a_second_redemption() {
    V3.play(SHARES).play("hold B A 1SHR | freeze A all").play(REDEEM).play(
        "protocol 4 | unfreeze A | unhold B A | announce 0CZK 0 principal 10 | distribute | nodes
         show CZK of A B C => 130 140 30 | show SHR of A B => 0 1 | burn 1 SHR B",
    );
}

#[test]
fn the_audit_notices_a_claim_or_a_principal_that_differs_from_its_reservation() {
    let tamper = |value: &mut StateValue| {
        let StateValue::Entitlement(state) = value else { return };
        match &mut **state {
            State::Claim(claim) if !claim.coupons.is_zero() => claim.coupons = amount("16"),
            State::Principal(principal) => principal.reserved = amount("31"),
            _ => {}
        }
    };
    assert_ne!(V4.play(SHARES).play(UNPAID).audit_after(tamper), "");
    assert_ne!(V4.play(SHARES).play("freeze A SHR new").play(REDEEM).audit_after(tamper), "");
}
