use super::*;
use crate::testing::families::distribution::verbs;
use crate::testing::{Script, World, amount, check_recorded};

const SCRIPT: Script = Script { protocol: 3, verbs };
const SHARES: &str = "create SHR BK 0; declare SHR security redeemable; mint 3 SHR A; mint 4 SHR B";

#[test]
fn a_dividend_goes_to_those_who_hold_just_before_the_record_date() {
    SCRIPT.play(SHARES).play(
        "mint 9 SHR C | by BK announce 5CZK 20000 => unauthorised | by C,YZ announce 5CZK 20000 => unauthorised
         by BK,C announce 5CZK 20000 | show CZK of C => 65+35 | announce 1CZK 20000 => distribution_exists
         hold A B 1SHR | show due => 20000 | at +19999 distribute => distribution_not_due | at +19999 pay B A 1 SHR
         at +20000 pay B A 3 SHR; pay C A 9 SHR | distribute other => no_distribution
         distribute; pay A B 1 CZK => distribution_not_last | by D distribute | show CZK of A B C => 120 115 65
         distribute => no_distribution | announce 1CZK 0 | distribute | show CZK of A B C => 136 115 49",
    );
    Script { protocol: 2, ..SCRIPT }.play("distribute => protocol_not_active");
}

#[test]
fn terms_that_cannot_work_are_refused() {
    SCRIPT.play("create SHR BK 0 | announce 1CZK 20000 => no_security");
    SCRIPT.play(SHARES).play(
        "announce 0CZK 1d => distribution_malformed | announce 1SHR 1d => distribution_malformed
         announce 1CZK 1d dates 0 => distribution_malformed | announce maxCZK 1d => distribution_malformed
         announce 1CZK 1d total principal 1 => distribution_malformed | announce 15CZK 1d => short
         announce 1CZK 401d => time_too_far | freeze C new | announce 1CZK 1d => account_frozen",
    );
}

#[test]
fn the_issuer_can_cancel_until_payment_begins() {
    SCRIPT.play(SHARES).play(
        "announce 5CZK 20000 | by C call off => unauthorised | by BK call off | show CZK of C => 100
         at +20000 distribute => no_distribution | show due => none",
    );
}

/// Opens accounts from D1 on with these units of SHR.
fn with_holders(units: &[u64]) -> World {
    let mut world =
        SCRIPT.play("create SHR BK 0; declare SHR security; currency EUR YZ; mint 9000000000000000000 EUR C");
    let open = |(number, units)| format!("account D{number}; mint {units} SHR D{number}");
    for some in (1..).zip(units).map(open).collect::<Vec<_>>().chunks(32) {
        world.play(&some.join("; "));
    }
    world
}

#[test]
fn a_total_is_paid_to_the_last_unit_whatever_moves_after_the_record_date() {
    let units: Vec<u64> = (1..=2_100).map(|number| number * 7_919 % 97 + 3).collect();
    let supply: u128 = units.iter().copied().map(u128::from).sum();
    for total in [1, 2_099, 1_000_003, 8_999_999_999_999_999_999] {
        let mut world = with_holders(&units);
        world.play(&format!(
            "announce {total}EUR 1d total | at +1d mint 500 SHR A; pay D1 D2100 all-0 SHR; burn 2 SHR D2099
             distribute | pay D2 D2000 all-0 SHR; pay D1500 D3 all-0 SHR; mint 77 SHR D1501; burn 3 SHR D1502
             call off => distribution_in_progress | distribute | pay D2100 B all-0 SHR | distribute
             distribute => no_distribution | show EUR of A B C => 0 0 {}",
            9_000_000_000_000_000_000u128 - total
        ));
        let paid: Vec<u128> = (1..=units.len()).map(|number| world.held(&format!("D{number}"), "EUR").into()).collect();
        assert_eq!(paid.iter().sum::<u128>(), total);
        for (paid, units) in paid.iter().zip(&units) {
            assert!((paid * supply).abs_diff(total * u128::from(*units)) < supply, "{paid} of {total} for {units}");
        }
    }
}

#[test]
fn fractions_of_a_unit_are_paid_their_share() {
    SCRIPT.play(
        "create SHR BK 2; declare SHR security; mint 150 SHR A; mint 275 SHR B | announce 10CZK 0 | distribute
         show CZK of A B C => 115 127 58",
    );
}

#[test]
fn what_a_fully_frozen_holder_cannot_receive_stays_with_the_payer() {
    for (freeze, balances) in [("A new", "115 120 65"), ("A all", "100 120 80"), ("A CZK all", "100 120 80")] {
        let event = if freeze == "A new" { "holders: 2" } else { "Unpaid" };
        SCRIPT.play(SHARES).play(&format!(
            "announce 5CZK 0 | freeze {freeze} | distribute ~ {event} | show CZK of A B C => {balances}"
        ));
    }
}

#[test]
fn only_a_full_freeze_of_the_payer_delays_a_funded_date() {
    SCRIPT.play(SHARES).play("announce 5CZK 0 | freeze C new | distribute | show CZK of A B C => 115 120 65");
    SCRIPT.play(SHARES).play(
        "announce 5CZK 0 | freeze C all | distribute => account_frozen | unfreeze C | distribute
         show CZK of A B C => 115 120 65",
    );
}

#[test]
fn a_pause_of_the_currency_delays_a_date_and_forfeits_nothing() {
    SCRIPT.play(SHARES).play(
        "currency EUR YZ; declare EUR pause; mint 35 EUR C | announce 5EUR 0 | pause EUR | distribute => asset_paused
         resume EUR | distribute | show EUR of A B C => 15 20 0",
    );
}

#[test]
fn an_unfunded_date_is_paid_later_to_the_holders_of_that_date() {
    SCRIPT.play(SHARES).play(
        "announce 10CZK 1d | mint 4 SHR A | at +1d distribute ~ Unfunded | show CZK of A B C => 100 100 100
         distribute => short | pay A B 7 SHR | at +5d mint 10 CZK C | distribute | show CZK of A B C => 170 140 0",
    );
}

#[test]
fn a_bond_pays_its_coupons_and_is_burned_for_its_principal() {
    SCRIPT.play(SHARES).play(
        "announce 1CZK 1d dates 3 principal 10 | at +1d distribute | show CZK of A B C => 103 104 93
         pay B A 2 SHR | at +2d-1 distribute => distribution_not_due | at +2d distribute
         show CZK of A B C => 108 106 86 | at +3d-1 pay A B 1 SHR | at +3d pay A B 1 SHR => asset_redeemed
         distribute | show CZK of A B C => 152 139 9 | show SHR => 0 | mint 1 SHR A => asset_redeemed
         show due => none",
    );
}

#[test]
fn a_redemption_needs_the_right_that_was_declared_with_the_security() {
    SCRIPT.play("create SHR BK 0; declare SHR security | announce 0CZK 1d principal 10 => security_not_redeemable");
    SCRIPT.play(SHARES).play(
        "announce 5CZK 1d principal 9 => security_not_redeemable
         announce 0PTS 1d principal 10 => security_not_redeemable
         announce 0CZK 1d-1 principal 10 => security_not_redeemable | announce 0CZK 1d principal 10",
    );
}

#[test]
fn a_redemption_pays_each_unit_once_and_a_frozen_holder_keeps_the_claim() {
    SCRIPT.play(SHARES).play(
        "hold B A 1SHR | announce 0CZK 1d principal 10 | freeze A all | at +1d distribute ~ Unpaid
         show CZK of A B C => 100 140 60 | show SHR of A B => 3 0+1 | unfreeze A | unhold B A
         announce 0CZK 0 principal 10 | distribute | show CZK of A B C => 130 140 30 | show SHR => 0",
    );
}

#[test]
fn the_audit_notices_payments_that_differ_from_the_shares() {
    let mut world = with_holders(&[1; 1_025]);
    let found = world.play("announce 3EUR 0 | distribute").audit_after(|value| {
        if let StateValue::Distribution(state) = value {
            state.progress.as_mut().unwrap().paid = amount("3071");
        }
    });
    assert!(found.contains("distribution of SHR"), "{found}");
}

#[test]
fn the_effects_are_the_recorded_ones() {
    let page = include_str!("../../../../docs/reference/ledger/effect-digests.md");
    check_recorded(
        SCRIPT,
        page,
        &[
            (
                "distribution",
                "create SHR BK 0; declare SHR security; mint 3 SHR A; mint 4 SHR B | announce 10CZK 0 total | \
                 pay A B 1 SHR | distribute | announce 1CZK 30000 | call off",
            ),
            (
                "redemption",
                "create SHR BK 0; declare SHR security redeemable; mint 3 SHR A | \
                 announce 1CZK 0 dates 2 principal 10 | distribute | at +2d distribute",
            ),
        ],
    );
}
