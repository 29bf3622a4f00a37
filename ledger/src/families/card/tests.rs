//! Tests of gift cards. C is the shop, B another of the voucher's merchants, and A a customer.

use super::checks::cards_go_on;
use crate::families::restricted_key;
use crate::testing::families::card::verbs;
use crate::testing::{Script, World, account, after, amount, asset, check_recorded, invariant_holds, key};
use syndic_types::codec::{self, Version};
use syndic_types::families::card::{Ending, Key, LISTED_TAG, Paper, State};
use syndic_types::receipt::Outcome;
use syndic_types::state::{StateKey, StateValue};

const SCRIPT: Script =
    Script { protocol: 5, verbs: |words| verbs(words).or_else(|| (restricted_key::tests::SCRIPT.verbs)(words)) };
/// The voucher is valid for 1,000 days, and a redemption is reversible for 10 seconds.
const SHOP: &str = "create TEA BK 2 voucher; terms TEA balance$100 from C at B,C until 86400000000; mint 90 TEA C";

fn shop() -> World {
    SCRIPT.play(&format!("{SHOP} | also link,second,third"))
}

#[test]
fn a_card_pays_in_several_purchases_until_its_voucher_expires_whatever_is_paused() {
    shop().play(
        "card link issue C 50 | campaign C pause TEA | show TEA of C => 40+50
         by B card link pay B 9 of 60 x => no_link | by link card link pay B 9 of 60 x => unauthorised
         card link pay A 9 of 60 x => no_redeemer | card link pay B 9 of 8 x => sale_covered
         by B,link card link pay B 30 of 60 x | card link pay B 30 of 60 x => code_used | show CZK of B C => 130 70
         card link pay C 21 of 60 y => card_short | card second pay C 1 of 60 y => card_unknown | return => card_changed
         at +1000d-1 card link pay C 5 of 60 y | show TEA of C => 40+15
         at +1000d card link pay C 5 of 60 z => card_ended | card y refund 1 of 5 => card_ended | claim A => card_ended
         nodes | show TEA of C => 55 | show due => none",
    );
}

#[test]
fn only_the_fund_issues_a_card_with_a_new_key_and_from_protocol_5() {
    shop().play(
        "mint 5 TEA A | card link issue A 5 => card_unsuitable | card link issue C 0 => amount_zero
         card link issue C 91 => short | card link issue C 5 | card link issue C 5 => gift_exists
         give A 5 CZK for 1 until 60000 => gift_exists",
    );
    SCRIPT.play(&SHOP.replace("$100", "#1")).play("card link issue C 5 => card_unsuitable");
    Script { protocol: 4, ..SCRIPT }.play(SHOP).play("card link issue C 5 => protocol_not_active");
}

#[test]
fn a_redemption_is_refunded_in_parts_once_and_never_beyond_what_it_paid() {
    for (paid, holder, partly, fully) in [
        ("card link issue C 30 | card link pay B 30 of 40 code1", "C", "60+10", "60+30"),
        ("pay C A 30 TEA; present A 30 TEA code1 until 60000 | accept code1 B 40", "A", "10", "30"),
    ] {
        for rest in ["card code1 refund 20 of 20", "card code1 refund 5 of 20; reverse code1"] {
            shop().play(paid).play(&format!(
                "by C card code1 refund 10 of 30 => unauthorised | by B card code1 refund 10 of 30
                 show TEA of {holder} => {partly} | show CZK of B C => 120 80
                 card code1 refund 10 of 30 => card_changed | card code1 refund 21 of 20 => card_refund_exceeded
                 {rest} | card code1 refund 20 of 20 => not_redeemed
                 show TEA of {holder} => {fully} | show CZK of B C => 100 100"
            ));
        }
    }
    shop().play(
        "card link issue C 30 | at +20000 card link pay B 30 of 40 x
         at +29999 card x refund 1 of 30 | at +30000 card x refund 1 of 29 => time_passed",
    );
}

#[test]
fn a_refund_follows_the_balance_through_replacements_into_a_wallet_where_the_shop_cannot_take_it() {
    shop().play(
        "card third issue C 50 | card third pay B 30 of 60 x | card third reissue 50 second => card_changed
         card third reissue 20 second | card second reissue 20 link | card x refund 4 of 30
         campaign C pause TEA; claim A | show TEA of A C => 24 40 | reverse x | show TEA of A C => 50 40
         card third pay B 1 of 60 y => card_ended | card link pay B 1 of 60 y => card_ended
         claim A => gift_claimed | claim B => gift_empty
         card link cancel 24 => card_ended | card link reissue 24 new => card_ended | return => card_ended",
    );
}

#[test]
fn a_cancellation_and_its_refund_fail_together_if_the_card_was_used_meanwhile() {
    shop().play(
        "card link issue C 50 | card link pay C 30 of 60 x | pay C A 50 CZK; card link cancel 50 => card_changed
         by link card link cancel 20 => unauthorised | pay C A 20 CZK; card link cancel 20
         show TEA of C => 60 | show CZK of A => 120 | card link cancel 20 => card_ended | reverse x => card_ended",
    );
}

#[test]
fn a_till_sells_within_its_limit_and_cannot_take_other_cards() {
    shop().play(
        "permit C till gift 30TEA; grant C desk redeem,reverse - until 60000; card second issue C 9
         by till card link issue C 20 => key_not_permitted | by till card link issue C 20 till
         by desk,link card link pay C 5 of 9 x | by desk card x refund 5 of 5
         by till,link card link reissue 20 new => key_not_permitted | by desk card link cancel 20 => key_not_permitted
         by till card link cancel 20; card third issue C 20 till => key_daily_limit | by till card link cancel 20
         by till card second cancel 9 => key_not_permitted | by till,second card second cancel 9",
    );
}

#[test]
fn a_link_of_protocol_4_becomes_a_card_that_outlasts_its_deadline() {
    Script { protocol: 4, ..SCRIPT }.play(SHOP).play(
        "give C 50 TEA for 1 until 60000 | protocol 5 | card link convert C 50 => no_link | also link
         card link convert C 51 => card_unsuitable | campaign C pause TEA; card link convert C 50 => campaign_paused
         by B,link card link convert C 50; card link pay B 30 of 30 x | card link convert C 50 => gift_over
         return => card_changed | wait 9d | nodes | by A return => unauthorised | claim A | show TEA of A C => 20 40",
    );
    shop().play("give C 50 TEA for 2 until 60000 | card link convert C 50 => card_unsuitable");
}

#[test]
fn both_audits_notice_a_changed_balance() {
    let tamper = |value: &mut StateValue| {
        if let StateValue::Card(state) = value
            && let State::Card(paper) = &mut **state
        {
            paper.left = amount("1");
        }
    };
    for steps in [
        "card code1 issue C 50 | card code1 pay B 30 of 60 x | card code1 reissue 20 second \
         | card second reissue 20 third | card x refund 4 of 30 | reverse x",
        "give C 50 TEA for 1 until 60000 | by B,link card link convert C 50; card link pay B 30 of 30 x | claim A \
         | card x refund 30 of 30",
    ] {
        let program = format!("{SHOP} | {steps}");
        assert!(SCRIPT.history(&program).0.iter().all(|receipt| matches!(receipt.outcome, Outcome::Applied { .. })));
        assert_eq!(SCRIPT.audit_history(&program, |_| {}), Vec::<String>::new());
        assert!(!SCRIPT.audit_history(&program, tamper).is_empty());
    }
    assert_ne!(shop().play("card link issue C 50").audit_after(tamper), "");
}

fn paper() -> Paper {
    Paper {
        version: Version,
        first: key("link"),
        from: account("C"),
        asset: asset("TEA"),
        amount: amount("9"),
        left: amount("5"),
        created: after("0"),
        until: after("1d"),
        note: "".parse().unwrap(),
        till: None,
        ended: None,
    }
}

#[test]
fn the_invariant_refuses_a_card_that_grows_or_comes_back() {
    let holds = |before: Paper, later: Paper| {
        let [before, later] = [before, later].map(|paper| StateValue::Card(Box::new(State::Card(Box::new(paper)))));
        invariant_holds(cards_go_on, after("0"), StateKey::Card(Key::Card(key("link"))), (Some(&before), Some(&later)))
    };
    assert!(holds(paper(), Paper { left: amount("9"), ..paper() }));
    assert!(!holds(paper(), Paper { left: amount("10"), ..paper() }));
    assert!(!holds(Paper { ended: Some((after("0"), Ending::Cancelled)), ..paper() }, paper()));
}

#[test]
fn a_shops_list_begins_with_the_newest_card() {
    let keys =
        ["1d", "256", "1", "0"].map(|time| codec::encode(&Paper { created: after(time), ..paper() }.listed(key(time))));
    assert!(keys.is_sorted() && keys[0].starts_with(&codec::encode(&(LISTED_TAG, account("C")))));
}

#[test]
fn the_effects_are_the_recorded_ones() {
    let page = include_str!("../../../../docs/reference/ledger/effect-digests.md");
    let card = format!(
        "{SHOP} | card code1 issue C 50 | card code1 pay B 30 of 60 x | card code1 reissue 20 second \
         | card x refund 4 of 30 | card second cancel 24"
    );
    let link = format!(
        "{SHOP} | give C 50 TEA for 1 until 60000 | by B,link card link convert C 50; card link pay B 30 of 30 x \
         | claim A | reverse x"
    );
    check_recorded(SCRIPT, page, &[("gift card", &card), ("converted gift link", &link)]);
}
