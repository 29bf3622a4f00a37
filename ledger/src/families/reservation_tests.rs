//! What is set aside for others: gifts, offers, auctions and vouchers; and what is asked for.

use crate::testing::check_in;
use crate::testing::{check, history_of};
use syndic_types::state::StateValue;

#[test]
fn a_gift_is_set_aside_and_goes_to_whoever_has_the_link_once() {
    check(
        "give A 10 CZK for 3 until 60000 | show A CZK | show gift | claim B | claim B | claim C | show gift | show B CZK",
        "applied | 90 | left 4+3+3 claimed  returned 0 | applied | refused 0 gift_claimed | applied | left 3 claimed 4+3 returned 0 | 104",
    );
    check(
        "give A 101 CZK for 1 until 60000 | give A 5 CZK for 6 until 60000",
        "refused 0 short | refused 0 shares_malformed",
    );
    check(
        "give A 5 CZK for 0 until 60000 | give A 500 CZK for 101 until 60000 | give A 0 CZK for 1 until 60000",
        "refused 0 shares_malformed | refused 0 shares_malformed | refused 0 amount_zero",
    );
    check(
        "give A 5 CZK for 1 until 60000 | give B 5 CZK for 1 until 60000 | claim B | claim C | claim A",
        "applied | refused 0 gift_exists | applied | refused 0 gift_empty | refused 0 gift_empty",
    );
    check(
        "give A 5 CZK for 1 until 1000 | give A 5 CZK for 1 until 99000",
        "refused 0 time_passed | refused 0 time_too_far",
    );
    check(
        "claim B | return | give A 5 CZK for 2 until 60000 | claim A",
        "refused 0 no_gift | refused 0 no_gift | applied | refused 0 self_transfer",
    );
}

#[test]
fn only_the_link_claims_and_only_the_giver_takes_back_before_the_end() {
    check("give A 5 CZK for 1 until 50000 | by A,B claim B | by link claim B", "applied | refused 0 no_link | applied");
    check(
        "give A 5 CZK for 1 until 50000 | by B return | by A return | show A CZK | claim B | return",
        "applied | refused 0 unauthorised | applied | 100 | refused 0 gift_over | refused 0 gift_over",
    );
    check(
        "give A 5 CZK for 1 until 50000 | at +49999 by B return | at +50000 claim B | at +50001 by B return | show A CZK | show history A",
        "applied | refused 0 unauthorised | refused 0 gift_over | applied | 100 | [1, 4]",
    );
}

#[test]
fn a_red_packet_is_drawn_to_the_last_unit() {
    check("give A 3 CZK for ~3 until 50000 | show gift", "applied | left 1+1+1 claimed  returned 0");
    for shares in [1, 2, 7, 50, 100] {
        let world = history_of(&format!("give A 100 CZK for ~{shares} until 50000 | claim B | claim C"));
        let Some(StateValue::Gift(gift)) = world.1.values().find(|value| matches!(value, StateValue::Gift(_))) else {
            panic!("no gift")
        };
        let claimed = gift.claimed.iter().map(|share| share.amount.get());
        let all: Vec<u64> = gift.left.iter().map(|share| share.get()).chain(claimed).collect();
        assert_eq!((all.len(), all.iter().sum::<u64>()), (shares, 100));
        assert!(all.iter().all(|share| *share >= 1), "{all:?}");
    }
}

/// Else whoever claims could refuse a small share, and draw again.
#[test]
fn nothing_follows_a_draw() {
    check(
        "give A 9 CZK for ~3 until 50000 | claim B ; mint 1 PTS B | mint 1 PTS B ; claim B",
        "applied | refused 0 claim_not_last | applied",
    );
    check("give A 9 CZK for 3 until 50000 | claim B ; mint 1 PTS B", "applied | applied");
}

/// The shares of many packets, by the place in which they are claimed: no place gets more than another.
#[test]
fn no_place_in_the_row_is_better_than_another() {
    use syndic_types::gift::draw;
    use syndic_types::hash::{Context, Digest, hash};
    let key = syndic_types::signature::SecretKey::from_seed(&[1; 32]).public();
    let mut sums = [0u64; 5];
    for packet in 0u32..4_000 {
        let of =
            |claim: u32| -> Digest { hash(Context::Document, &[packet.to_le_bytes(), claim.to_le_bytes()].concat()) };
        let mut left: Vec<u64> = super::gift::divided_for_tests(1_000, 5, &of(0), &key);
        for (place, sum) in sums.iter_mut().enumerate() {
            let claim = u32::try_from(place).unwrap();
            *sum += left.remove(usize::try_from(draw(&of(claim + 1), &key, 1_000 + claim, left.len() as u64)).unwrap());
        }
    }
    assert_eq!(sums.iter().sum::<u64>(), 4_000_000);
    // 200 on average, with a spread of about 110: a sum of 4,000 is off by 7,000.
    assert!(sums.iter().all(|sum| sum.abs_diff(800_000) < 35_000), "{sums:?}");
}

#[test]
fn a_friend_without_an_account_gets_one_where_the_institution_sponsors_it() {
    check("give A 5 CZK for 1 until 50000 | claim new X", "applied | refused 0 not_sponsored");
    check(
        "sponsor YZ 1 | give A 9 CZK for 3 until 50000 | claim new X | claim new X | claim new Y | by A sponsor YZ 5",
        "applied | applied | applied | refused 0 gift_claimed | refused 0 not_sponsored | refused 0 unauthorised",
    );
}

#[test]
fn a_gift_outlives_a_freeze_of_new_business_and_waits_where_nothing_moves() {
    check_in(
        2,
        "give A 6 CZK for 3 until 50000 | freeze A new | claim B | freeze A all | claim C | unfreeze A | claim C | show gift",
        "applied | applied | applied | applied | refused 0 account_frozen | applied | applied | left 2 claimed 2+2 returned 0",
    );
    check(
        "give A 6 CZK for 3 until 50000 | freeze A CZK all | claim B | freeze A all | at +50000 by B return | show A CZK",
        "applied | applied | refused 0 holding_frozen | applied | applied | 100",
    );
    check(
        "freeze A new | give A 6 CZK for 3 until 50000 | freeze B all | unfreeze A | give A 6 CZK for 3 until 50000 | claim B",
        "applied | refused 0 account_frozen | applied | applied | applied | refused 0 account_frozen",
    );
    check(
        "give A 100 CZK for 1 until 50000 | close A | return | pay A B 100 CZK | close A",
        "applied | refused 0 account_not_empty | applied | applied | applied",
    );
}

#[test]
fn a_gift_is_remembered_until_long_after_its_end_and_never_forgotten_with_value_in_it() {
    let hour = 3_600_000;
    check(
        &format!(
            "give A 5 CZK for 1 until 50000 | claim B | at +{} require A active | show gift | at +{} require A active | show gift",
            110_000,
            2 * hour
        ),
        "applied | applied | applied | left  claimed 5 returned 0 | applied | none",
    );
    check(
        &format!(
            "give A 5 CZK for 1 until 50000 | at +{} require A active | show gift | return | show A CZK",
            2 * hour
        ),
        "applied | applied | left 5 claimed  returned 0 | applied | 100",
    );
}

#[test]
fn a_swap_happens_whole_or_not_at_all() {
    check(
        "mint 9 PTS B | offer A 10CZK for 5PTS until 60000 | show A CZK | take C | take B | show B CZK | show A PTS | take C",
        "applied | applied | 90 | refused 0 short | applied | 110 | 5 | refused 0 offer_taken",
    );
    check(
        "create GEM BK 0 | mint 4 GEM A | mint 9 PTS B | offer A 1CZK+4GEM for 9PTS until 60000 | take B | show B GEM | show A PTS",
        "applied | applied | applied | applied | applied | 4 | 9",
    );
    check(
        "offer A 5CZK for 5CZK until 60000 | offer A 0CZK for 5PTS until 60000 | offer A 5CZK for 5PTS>A until 60000 | offer A 101CZK for 5PTS until 60000",
        "refused 0 offer_malformed | refused 0 offer_malformed | refused 0 offer_malformed | refused 0 short",
    );
    check(
        "mint 9 PTS B ; mint 9 PTS C | offer A 5CZK for 5PTS>B until 60000 | take C | take A | take B for 5 | take B",
        "applied | applied | refused 0 offer_for_another | refused 0 self_transfer | refused 0 offer_malformed | applied",
    );
}

#[test]
fn an_exchange_rounds_against_who_takes_by_less_than_a_unit() {
    // 10 CZK for 3 PTS: 1 PTS is worth 3.33.
    check(
        "mint 9 PTS B | offer A ~10CZK for 3PTS until 60000 | take B for 1 | show B CZK | take B for 1 | take B for 2 | take B for 1 | show B CZK | take B for 1",
        "applied | applied | applied | 103 | applied | refused 0 offer_short | applied | 109 | refused 0 offer_short",
    );
    // What does not buy a whole unit more stays with who pays.
    check(
        "mint 29 PTS B | offer A ~2CZK for 20PTS until 60000 | take B for 19 | show B PTS | take B for 10 | show B CZK",
        "applied | applied | applied | 19 | applied | 102",
    );
    check(
        "mint 9 PTS B | offer A ~1CZK for 3PTS until 60000 | take B for 2 | take B | take B for 3",
        "applied | applied | refused 0 amount_zero | refused 0 offer_malformed | applied",
    );
}

#[test]
fn an_offer_ends_by_its_time_and_inherits_every_freeze() {
    check(
        "mint 9 PTS B | offer A 5CZK for 5PTS until 50000 | at +49999 by B return offer | at +50000 take B | at +50001 by B return offer | show A CZK | return offer",
        "applied | applied | refused 0 unauthorised | refused 0 offer_over | applied | 100 | refused 0 offer_over",
    );
    check_in(
        2,
        "mint 9 PTS B | offer A 5CZK for 5PTS until 50000 | freeze A CZK all | take B | unfreeze A CZK | freeze A new | take B",
        "applied | applied | applied | refused 0 holding_frozen | applied | applied | applied",
    );
    check(
        "mint 9 PTS B | offer A 5CZK for 5PTS until 50000 | freeze B new | take B",
        "applied | applied | applied | refused 0 account_frozen",
    );
}

#[test]
fn the_highest_bid_has_the_lot_and_all_others_their_money_at_once() {
    check(
        "mint 4 PTS A | auction A 4PTS for 10CZK until 50000 | bid B 9 | bid B 10 | show B CZK | bid C 11 | bid C 12 | show B CZK | show C CZK | bid C 14 | show C CZK | settle | at +50000 bid B 20 | by B settle | show A CZK | show C PTS | settle",
        "applied | applied | refused 0 bid_too_low | applied | 90 | refused 0 bid_too_low | applied | 100 | 88 | applied | 86 | refused 0 auction_running | refused 0 auction_over | applied | 114 | 4 | refused 0 auction_over",
    );
    check(
        "mint 4 PTS A | auction A 4PTS for 10CZK until 50000 | bid A 10 | bid B 101 | by B settle | by A settle | show A PTS",
        "applied | applied | refused 0 self_transfer | refused 0 short | refused 0 unauthorised | applied | 4",
    );
    check(
        "auction A 4CZK for 10CZK until 50000 | auction A 0CZK for 10PTS until 50000 | auction A 101CZK for 10PTS until 50000",
        "refused 0 auction_malformed | refused 0 auction_malformed | refused 0 short",
    );
}

#[test]
fn a_late_bid_leaves_the_others_time_to_answer() {
    check(
        "mint 4 PTS A | auction A 4PTS for 10CZK until 50000 | at +49999 bid B 10 | at +50000 bid C 12 | at +54999 by A settle | at +55000 by C settle | show C PTS",
        "applied | applied | applied | applied | refused 0 auction_running | applied | 4",
    );
}

#[test]
fn a_frozen_winner_waits_for_the_lot_as_the_seller_for_the_money() {
    check(
        "mint 4 PTS A | auction A 4PTS for 10CZK until 50000 | bid B 10 | close B | freeze B all | at +50000 settle | unfreeze B | freeze B new | settle | show B PTS",
        "applied | applied | applied | refused 0 account_not_empty | applied | refused 0 account_frozen | applied | applied | applied | 4",
    );
}

/// Ten vouchers of A's, worth what is said, paid by C at B.
fn vouchers(worth: &str) -> String {
    format!("create TEA BK 0 voucher ; terms TEA {worth} from C at B until 300000 ; mint 10 TEA A")
}

#[test]
fn a_frozen_account_promises_to_pay_for_no_vouchers() {
    check(
        "create TEA BK 0 voucher | freeze C new | terms TEA 5 from C at B until 300000",
        "applied | applied | refused 0 account_frozen",
    );
}

#[test]
fn a_voucher_is_redeemed_once_and_the_merchant_is_paid_in_the_same_moment() {
    check(
        &format!(
            "{} | present A TEA code1 until 50000 | show A TEA | accept code1 B 80 | show B CZK | show C CZK | show TEA | accept code1 B 80 | present A TEA code1 until 50000",
            vouchers("5")
        ),
        "applied | applied | 9 | applied | 105 | 95 | 9 | refused 0 voucher_redeemed | refused 0 code_used",
    );
    check(
        &format!(
            "{} | present A TEA code1 until 50000 | by B accept code1 B 80 | by A,code1 accept code1 B 80 | accept code1 A 80 | by B,code1 accept code1 B 80",
            vouchers("5")
        ),
        "applied | applied | refused 0 no_link | refused 0 unauthorised | refused 0 no_redeemer | applied",
    );
}

#[test]
fn a_voucher_is_never_worth_more_than_the_purchase_or_the_terms() {
    let worth = |terms: &str, spend: u32, expected: &str| {
        check(
            &format!("{} | present A TEA code1 until 50000 | accept code1 B {spend} | show B CZK", vouchers(terms)),
            &format!("applied | applied | {expected}"),
        );
    };
    worth("5", 3, "applied | 103");
    worth("25%9", 18, "applied | 104");
    worth("25%9", 100, "applied | 109");
    worth("25%9", 3, "refused 0 amount_zero | 100");
    worth("5>=20", 19, "refused 0 spend_too_little | 100");
    worth("5>=20", 20, "applied | 105");
    worth("200", 200, "refused 0 short | 100");
}

#[test]
fn returned_goods_give_the_voucher_back_and_only_for_a_while() {
    check(
        &format!(
            "{} | present A TEA code1 until 50000 | reverse code1 | at +5000 accept code1 B 80 | by A reverse code1 | at +14999 by B reverse code1 | show A TEA | show B CZK | show C CZK | show TEA | reverse code1",
            vouchers("5")
        ),
        "applied | applied | refused 0 not_redeemed | applied | refused 0 unauthorised | applied | 10 | 100 | 100 | 10 | refused 0 not_redeemed",
    );
    check(
        &format!(
            "{} | present A TEA code1 until 50000 | at +5000 accept code1 B 80 | at +15000 reverse code1",
            vouchers("5")
        ),
        "applied | applied | applied | refused 0 time_passed",
    );
}

#[test]
fn a_voucher_that_nobody_accepts_is_free_again() {
    check(
        &format!(
            "{} | present A TEA code1 until 50000 | by B withdraw code1 | at +49999 by A withdraw code1 | accept code1 B 80 | present A TEA code2 until 60000 | at +60000 accept code2 B 80 | by B withdraw code2 | show A TEA",
            vouchers("5")
        ),
        "applied | applied | refused 0 unauthorised | applied | refused 0 code_over | applied | refused 0 code_over | applied | 10",
    );
    check_in(
        2,
        &format!("{} | present A TEA code1 until 999999 | at +300000 present A TEA code1 until 310000", vouchers("5")),
        "applied | refused 0 time_too_far | refused 0 required_time",
    );
    // It was shown in time, and is accepted as the terms are over.
    let late =
        format!("{} | at +299000 present A TEA code1 until 310000 | at +300000 accept code1 B 80", vouchers("5"));
    check_in(2, &late, "applied | applied | refused 0 required_time");
    check_in(3, &late, "applied | applied | refused 0 expired");
}

#[test]
fn terms_are_fixed_before_the_first_unit() {
    check(
        "create TEA BK 0 voucher | mint 1 TEA A | terms TEA 5 from C at B until 60000 | burn 1 TEA A | terms TEA 5 from C at B until 60000 | terms TEA 9 from C at B until 60000",
        "applied | applied | refused 0 terms_fixed | applied | applied | refused 0 terms_fixed",
    );
    check(
        "create TEA BK 0 voucher | terms TEA 0 from C at B until 60000 | terms TEA 5 from B at B,B until 60000 | terms TEA 5 from C at B,A until 60000 | terms TEA 5 from C at B until 0",
        "applied | refused 0 terms_malformed | refused 0 terms_malformed | refused 0 terms_malformed | refused 0 terms_malformed",
    );
    check(
        "create TEA BK 0 voucher | by BK terms TEA 5 from C at B until 60000 | by C terms TEA 5 from C at B until 60000 | by C,BK terms TEA 5 from C at B until 60000 | present A CZK code1 until 50000",
        "applied | refused 0 unauthorised | refused 0 unauthorised | applied | refused 0 no_voucher",
    );
}

#[test]
fn the_price_of_a_dutch_auction_falls_until_somebody_takes_the_lot() {
    check(
        "mint 4 PTS A | auction A 4PTS from 12 down to 5CZK until 50000 | bid B 11 | at +12001 bid B 11 | show B CZK | show A CZK | show B PTS | bid C 20 | settle",
        "applied | applied | refused 0 price_higher | applied | 91 | 109 | 4 | refused 0 auction_over | refused 0 auction_over",
    );
    check(
        "mint 4 PTS A | auction A 4PTS from 12 down to 5CZK until 50000 | at +45000 bid B 4 | bid B 5 ; bid C 5 | at +50000 by B settle | show A PTS",
        "applied | applied | refused 0 price_higher | refused 1 auction_over | applied | 4",
    );
    check(
        "auction A 4CZK from 5 down to 5PTS until 50000 | freeze A all | mint 4 PTS A",
        "refused 0 auction_malformed | applied | refused 0 account_frozen",
    );
}

#[test]
fn a_sealed_bid_is_unseen_until_all_are_made_and_costs_the_deposit_if_it_is_not_revealed() {
    check(
        "mint 4 PTS A | auction A 4PTS sealed for 10CZK first until 20000 reveal until 40000 | seal B 30 | seal C 20 | seal C 50 | show C CZK | bid C 30 | reveal B 30 | at +20000 seal C 9 | reveal C 20 | reveal C 50 | show C CZK | settle | at +40000 reveal B 30 | by B settle | show A CZK | show B CZK | show C PTS",
        "applied | applied | applied | applied | applied | 93 | refused 0 other_bids | refused 0 auction_running | refused 0 auction_over | refused 0 no_sealed_bid | applied | 50 | refused 0 auction_running | refused 0 auction_over | applied | 157 | 93 | 4",
    );
    // The winner pays what the second bid was, and has the deposits that are lost; who can't pay a bid has made none.
    check(
        "mint 4 PTS A | auction A 4PTS sealed for 10CZK second until 20000 reveal until 40000 | seal B 30 | seal C 101 | at +20000 reveal C 101 | reveal B 30 | reveal B 30 | at +40000 settle | show B CZK | show A CZK | show C CZK",
        "applied | applied | applied | applied | refused 0 short | applied | refused 0 no_sealed_bid | applied | 97 | 110 | 93",
    );
    check(
        "mint 4 PTS A | auction A 4PTS sealed for 10CZK second until 20000 reveal until 40000 | seal B 30 | seal C 20 | at +20000 reveal C 20 | reveal B 30 | show C CZK | at +40000 settle | show B CZK",
        "applied | applied | applied | applied | applied | applied | 100 | applied | 80",
    );
    // Nobody loses a deposit because there was no time to reveal.
    check(
        "mint 4 PTS A | auction A 4PTS sealed for 10CZK second until 20000 reveal until 25000",
        "applied | refused 0 auction_malformed",
    );
    // Of two equal bids the first counts, in whichever order they are revealed; one below the least has no effect.
    check(
        "mint 4 PTS A | auction A 4PTS sealed for 10CZK first until 20000 reveal until 40000 | seal B 30 | seal C 30 | at +20000 reveal C 30 | reveal B 30 | at +40000 settle | show B PTS",
        "applied | applied | applied | applied | applied | applied | applied | 4",
    );
    check(
        "mint 4 PTS A | auction A 4PTS sealed for 10CZK first until 20000 reveal until 40000 | seal B 9 | at +20000 reveal B 9 | at +40000 settle | show A PTS | show B CZK",
        "applied | applied | applied | applied | applied | 4 | 100",
    );
}

/// Else a transaction of 2 kB, refused by its last instruction, could settle 63 auctions of 200 bids each, again and again.
#[test]
fn nothing_follows_that_could_refuse_the_work_of_many_bids() {
    check(
        "mint 4 PTS A | auction A 4PTS sealed for 10CZK first until 20000 reveal until 40000 | seal B 30 | at +40000 settle ; mint 1 PTS B | mint 1 PTS B ; settle",
        "applied | applied | applied | refused 0 settle_not_last | applied",
    );
    check(
        "mint 4 PTS A | auction A 4PTS for 10CZK until 40000 | bid B 10 | at +40000 settle ; mint 1 PTS B",
        "applied | applied | applied | applied",
    );
}

#[test]
fn no_institution_takes_all_places_of_a_sealed_auction() {
    let sealing = |numbers: std::ops::RangeInclusive<u32>| {
        let names: Vec<String> = numbers.map(|number| format!("D{number}")).collect();
        let bids = names.iter().map(|name| format!("open {name} ; mint 7 PTS {name} ; seal {name} 30"));
        format!("by YZ,BK,{} {}", names.join(","), bids.collect::<Vec<_>>().join(" ; "))
    };
    let hundred: Vec<String> = (0..10).map(|ten| sealing(10 * ten + 1..=10 * ten + 10)).collect();
    check(
        &format!(
            "propose YZ share:1000 ; vote BK 1 yes | open E ; mint 7 PTS E | auction A 4CZK sealed for 10PTS first until 20000 reveal until 40000 | {} | {} | by D1 seal D1 40 | seal E 30",
            hundred.join(" | "),
            sealing(101..=101)
        ),
        // Who has a place can still bid anew.
        &format!("{}refused 2 auction_full | applied | applied", "applied | ".repeat(13)),
    );
}

#[test]
fn who_may_not_have_the_lot_does_not_bid() {
    check(
        "mint 50 PTS B | freeze B CZK all | auction A 4CZK for 10PTS until 20000 | bid B 50 | freeze B CZK new | bid B 50 | at +20000 settle | show A PTS",
        "applied | applied | applied | refused 0 holding_frozen | applied | applied | applied | 50",
    );
    check(
        "mint 50 PTS B | freeze B CZK all | auction A 4CZK sealed for 10PTS first until 20000 reveal until 40000 | seal B 30",
        "applied | applied | applied | refused 0 holding_frozen",
    );
}

#[test]
fn who_is_frozen_loses_no_deposit_and_what_waits_goes_home_in_the_end() {
    check(
        "mint 4 PTS A | auction A 4PTS sealed for 10CZK first until 20000 reveal until 40000 | seal B 30 | freeze B new | at +40000 settle | show B CZK | show A PTS",
        "applied | applied | applied | applied | applied | 100 | 4",
    );
    // Nor does who was frozen only while bids were revealed: it bids nothing, and has the deposit back at once.
    check(
        "mint 4 PTS A | auction A 4PTS sealed for 10CZK first until 20000 reveal until 40000 | seal B 30 | freeze B new | at +20000 reveal B 30 | show B CZK | unfreeze B | reveal B 30 | at +40000 settle | show B CZK | show A PTS",
        "applied | applied | applied | applied | applied | 100 | applied | refused 0 no_sealed_bid | applied | 100 | 4",
    );
    // Where nothing of a bidder's moves, the deposit goes home, and the sale does not wait.
    check(
        "mint 4 PTS A | auction A 4PTS sealed for 10CZK second until 20000 reveal until 40000 | seal B 30 | seal C 20 | at +20000 reveal C 20 | freeze B all | at +40000 settle | show B CZK | show C CZK | show C PTS",
        "applied | applied | applied | applied | applied | applied | applied | 100 | 90 | 4",
    );
    check(
        "mint 4 PTS A | auction A 4PTS for 10CZK until 20000 | bid B 10 | freeze B all | at +79999 settle | at +80000 settle | show B CZK | show A PTS",
        "applied | applied | applied | applied | refused 0 account_frozen | applied | 100 | 4",
    );
}

#[test]
fn a_voucher_with_a_balance_is_redeemed_in_parts() {
    check(
        "create CARD BK 2 voucher ; terms CARD balance from C at B until 300000 ; mint 50 CARD A | present A 40 CARD code1 until 50000 | show A CARD | accept code1 B 15 | show A CARD | show B CZK | show C CZK | show CARD | reverse code1 | show A CARD",
        "applied | applied | 10 | applied | 35 | 115 | 85 | 35 | applied | 50",
    );
    check(
        &format!("{} | present A 2 TEA code1 until 50000 | present A 0 TEA code1 until 50000", vouchers("5")),
        "applied | refused 0 one_at_a_time | refused 0 amount_zero",
    );
    check("create CARD BK 0 voucher ; terms CARD balance from C at B until 300000", "refused 1 terms_malformed");
}

#[test]
fn all_vouchers_of_a_sale_are_worth_at_most_the_purchase_and_one_of_a_group_is_enough() {
    let two = "present A TEA code1 until 50000 | present A TEA code2 until 50000";
    check(
        &format!("{} | {two} | accept code1 B 8 sale 1 | accept code2 B 8 sale 1 | show B CZK", vouchers("5")),
        "applied | applied | applied | applied | applied | 108",
    );
    check(
        &format!(
            "{} | {two} | accept code1 B 5 sale 1 | accept code2 B 5 sale 1 | accept code2 B 5 sale 2",
            vouchers("5")
        ),
        "applied | applied | applied | applied | refused 0 sale_covered | applied",
    );
    check(
        &format!(
            "{} | {two} | accept code1 B 50 sale none | accept code1 B 50 sale 1 | accept code2 B 50 sale 1 | reverse code1 | accept code2 B 50 sale 1 | show B CZK",
            vouchers("5@SPRING")
        ),
        "applied | applied | applied | refused 0 one_per_sale | applied | refused 0 one_per_sale | applied | applied | 105",
    );
}

#[test]
fn terms_bound_what_a_holder_redeems_and_what_the_fund_pays() {
    let two = "present A TEA code1 until 50000 | present A TEA code2 until 50000 | accept code1 B 50 sale 1";
    check(
        &format!("{} | {two} | accept code2 B 50 sale 2 | reverse code1 | accept code2 B 50 sale 2", vouchers("5#1")),
        "applied | applied | applied | applied | refused 0 redeemed_enough | applied | applied",
    );
    check(
        &format!("{} | {two} | accept code2 B 50 sale 2 | accept code2 B 4 sale 2", vouchers("5$9")),
        "applied | applied | applied | applied | refused 0 budget_spent | applied",
    );
}

#[test]
fn a_voucher_is_passed_on_as_often_as_its_terms_say() {
    check(
        &format!("{} | pay A B 2 TEA | pay B C 1 TEA | pay B A 1 TEA", vouchers("5^1")),
        // C is the fund: what goes home is not passed on.
        "applied | applied | applied | refused 0 passed_enough",
    );
    check(
        &format!("{} | pay A B 1 TEA | give A 1 TEA for 1 until 50000 | pay A C 1 TEA", vouchers("5^0")),
        "applied | refused 0 passed_enough | refused 0 passed_enough | applied",
    );
    // Somebody else's worn ones take nothing from what A can give; a refund brings back what it was.
    check(
        &format!(
            "{} | pay A B 3 TEA refundable 60000 | pay A B 7 TEA | refund 3 number 1 | pay A B 3 TEA | pay B A 1 TEA",
            vouchers("5^1")
        ),
        "applied | applied | applied | applied | applied | refused 0 passed_enough",
    );
    check(
        &format!(
            "{} | give A 10 TEA for 2 until 50000 | claim B | split B 5 TEA C:4 A:1 | claim C | pay C B 5 TEA | pay B A 1 TEA | at +300000 pay B A 1 TEA",
            vouchers("5^1")
        ),
        "applied | applied | applied | refused 0 passed_enough | applied | applied | applied | applied",
    );
}

/// D has one voucher that was passed on and, from the fund, one that can be.
#[test]
fn who_shows_a_voucher_can_pass_on_another() {
    let two = format!("{} | open D | pay A D 1 TEA ; pay A C 1 TEA ; pay C D 1 TEA", vouchers("5^1"));
    check(
        &format!("{two} | present D TEA code1 until 50000 | pay D A 1 TEA | accept code1 B 80 | show TEA"),
        "applied | applied | applied | applied | applied | applied | 9",
    );
    // What was promised to somebody is kept, also after a voucher was taken back.
    check(
        &format!(
            "{two} ; pay A D 1 TEA | give D 1 TEA for 1 until 50000 | present D TEA code1 until 50000 | pay D A 1 TEA | withdraw code1 | pay D A 1 TEA | claim B"
        ),
        "applied | applied | applied | applied | applied | refused 0 passed_enough | applied | refused 0 passed_enough | applied",
    );
}

#[test]
fn a_request_is_paid_by_whom_and_as_often_as_it_says() {
    check(
        "ask A 5CZK of anybody times 1 until 50000 | answer A 5 | answer B 4 | answer B 5 | show A CZK | answer C 5",
        "applied | refused 0 self_transfer | refused 0 request_amount | applied | 105 | refused 0 request_paid",
    );
    for protocol in 2..=6 {
        let code = if protocol < 6 { "request_over" } else { "request_paid" };
        let program = "ask A 5CZK of anybody times 1 until 50000 | answer B 5 | cancel";
        check_in(protocol, program, &format!("applied | applied | refused 0 {code}"));
    }
    check(
        "ask A anyCZK of B times any until 50000 | answer C 5 | answer B 0 | answer B 5 | answer B 6 | by B cancel | by A cancel | answer B 5 | show A CZK | show history B",
        "applied | refused 0 request_for_another | refused 0 amount_zero | applied | applied | refused 0 unauthorised | applied | refused 0 request_over | 111 | [1, 3, 4, 5, 7, 8]",
    );
    check(
        "answer B 5 | cancel | ask A 5CZK of A times 1 until 50000 | ask A 0CZK of B times 1 until 50000 | ask A 5CZK of B times 1 until 50000 | at +50000 answer B 5 | at +7200000 answer B 5",
        "refused 0 no_request | refused 0 no_request | refused 0 self_transfer | refused 0 amount_zero | applied | refused 0 request_over | refused 0 no_request",
    );
}
