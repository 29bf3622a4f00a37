//! `paid` conditions, returns, holds and the quota.

use super::{V3, V4};

/// A forfeits 30 to B, unless it pays 10 with the end-to-end id in time.
fn rent(id: &str) -> String {
    format!("sign A of A when paid:{id}:A>B:10CZK else A>B:30CZK")
}

/// The ways in which A pays B 10 CZK with the end-to-end id `r`, other than a transfer.
const WAYS: [&str; 8] = [
    "schedule A B 10CZK 20000 | wait 20000 | nodes",
    "payout A B 10CZK each | chunk A B 10CZK pay; line A B 10CZK",
    "payout A B 10CZK all until 1d | chunk A B 10CZK stage; line A B 10CZK | chunk A B 10CZK settle; line A B 10CZK",
    "mandate A B 10CZK grant | mandate A B 10CZK collect 1",
    "hold A B 10CZK | charge A B 10",
    "sign A of A when secret:1 pays A>B:10CZK | reveal 1",
    "contract upload pay:A:B:10+finish nothing nothing | contract sign A of A cap=A:10:10",
    "create SHR BK 0; declare SHR security; mint 1 SHR B | announce 10CZK 0 from A | distribute",
];

#[test]
fn every_payment_with_the_end_to_end_id_counts_as_paid() {
    for way in WAYS {
        for (script, balances) in [(V3, "60 140"), (V4, "90 110")] {
            script.play(&format!("{} | {way} | wait 50000 | nodes | show CZK of A B => {balances}", rent("r")));
        }
    }
    V4.play(&rent("r")).play("remit A B 10 CZK r | wait 50000 | nodes | show CZK of A B => 90 110");
    V4.play(&rent("17"))
        .play("ask B 10CZK of A times 1 until 50000 | answer A 10 | wait 50000 | nodes | show CZK of A B => 90 110");
}

#[test]
fn a_direct_debit_that_an_agreement_expected_cannot_be_refunded() {
    let refund = "mandate A B 10CZK reclaim";
    V4.play(&rent("r"))
        .play(WAYS[3])
        .play(&format!("wait 50000 | nodes | {refund} => collection_not_refundable | show CZK of A B => 90 110"));
    V4.play(&rent("other")).play(WAYS[3]).play(&format!("{refund} | show CZK of B => 100"));
}

#[test]
fn a_direct_debit_is_refundable_if_it_did_not_count_or_its_clause_lapsed() {
    let refund = "mandate A B 10CZK reclaim";
    V4.play("sign A of A when paid:r:A>B:10CZK pays A>C:30CZK")
        .play("remit A B 1 CZK r")
        .play(WAYS[3])
        .play(&format!("{refund} | wait 50000 | nodes | show CZK of A B C => 99 101 100"));
    V4.play("sign A of A when paid:r:A>B:20CZK pays A>C:30CZK").play(WAYS[3]).play(&format!(
        "{refund} => collection_not_refundable | wait 50000 | nodes | {refund} | show CZK of A B C => 100 100 100"
    ));
}

#[test]
fn a_conversion_counts_for_its_originator_in_the_asset_received() {
    let convert = "mint 1 PTS A | quote C 1PTS 10CZK | send A B 1PTS 10CZK C:CZK referenced | wait 50000 | nodes";
    V4.play(&rent("r")).play(convert).play("show CZK of A B C => 100 110 90");
    V4.play("sign C of C when paid:r:C>B:10CZK else C>B:30CZK").play(convert).play("show CZK of B C => 140 60");
}

#[test]
fn a_return_or_a_payment_with_another_id_does_not_count_as_paid() {
    V4.play(&rent("r")).play("pay B A 10 CZK | return A B 10CZK | wait 50000 | nodes | show CZK of A B => 70 130");
    V4.play(&rent("other")).play(WAYS[0]).play("wait 50000 | nodes | show CZK of A B => 60 140");
}

#[test]
fn an_agreement_of_protocol_3_counts_a_standing_order_after_the_upgrade() {
    V3.play(&rent("r")).play(
        "schedule A B 10CZK 20000 | protocol 4 | wait 20000 | nodes | wait 50000 | nodes | show CZK of A B => 90 110",
    );
}

#[test]
fn each_payment_of_a_split_is_returned_by_itself_and_once() {
    V4.play(
        "split A 30 CZK B:10 B:10 B:10 | return B A 10CZK | return B A 10CZK => already_returned
         by A return B A 10CZK part 1 => unauthorised | by B return B A 10CZK part 1
         return B A 10CZK part 1 => already_returned | return B A 10CZK part 2 | show CZK of A B => 100 100",
    );
}

#[test]
fn a_return_reaches_a_frozen_originator() {
    for (freeze, code) in [("A all", "account_frozen"), ("A CZK all", "holding_frozen")] {
        let start = format!("pay A B 10 CZK | freeze {freeze}");
        V3.play(&start).play(&format!("return B A 10CZK => {code}"));
        V4.play(&start).play("return B A 10CZK | show CZK of A B => 100 100");
    }
}

#[test]
fn a_return_undoes_the_passing_of_a_voucher() {
    V4.play(
        "create TEA BK 0 voucher; terms TEA 5^1 from C at C until 300000; mint 1 TEA A | pay A B 1 TEA
         return B A 1TEA | pay A B 1 TEA | show TEA of A B => 0 1",
    );
}

const PAUSABLE: &str = "currency EUR BK; declare EUR pause; mint 50 EUR A";

#[test]
fn a_hold_is_refused_if_its_payee_could_not_receive_the_asset() {
    let start = "create GEM BK 0; declare GEM list; allow GEM A; mint 20 GEM A";
    V3.play(start).play("hold A B 5GEM");
    V4.play(start).play(
        "hold A B 5GEM => holder_not_allowed | allow GEM B | hold A B 5GEM grow | disallow GEM B
         raise A B 9 => holder_not_allowed | allow GEM B | raise A B 9 | show GEM of A => 11+9",
    );
}

#[test]
fn a_capture_deferred_during_a_pause_is_made_even_after_the_expiry() {
    for script in [V3, V4] {
        script.play(PAUSABLE).play(
            "hold A B 30EUR revocable | protocol 4 | defer A B 20 => hold_asset_not_paused | pause EUR
             charge A B 20 => asset_paused | by A defer A B 20 => unauthorised | defer A B 31 => capture_exceeds_hold
             defer A B 0 => amount_zero | by B defer A B 20 | defer A B 20 => capture_deferred
             defer A B 3 => capture_deferred | charge A B 3 => capture_deferred | unhold A B payer => capture_deferred
             wait 31d | nodes | show EUR of A B => 20+30 0 | resume EUR | nodes | show EUR of A B => 30 20
             show due => none",
        );
    }
}

#[test]
fn a_capture_is_not_deferred_after_the_expiry_and_its_payee_can_still_release() {
    V4.play(PAUSABLE)
        .play("hold A B 30EUR | pause EUR | at +30d defer A B 20 => hold_expired | nodes | show EUR of A B => 50 0");
    V4.play(PAUSABLE).play(
        "hold A B 30EUR | pause EUR | defer A B 20 | unhold A B | resume EUR | nodes | show EUR of A B => 50 0
         show due => none",
    );
}

#[test]
fn what_a_restricted_key_gives_up_of_a_hold_counts_against_its_limit() {
    let start = "hold A B 50CZK | permit B till hold 20CZK";
    V3.play(start).play("by till charge A B 1");
    V4.play(start).play(
        "by till charge A B 1 => key_daily_limit | by till unhold A B => key_daily_limit | by till charge A B 40
         show CZK of A B => 60 140",
    );
    V4.play("hold A B 50CZK | permit B till hold 20PTS | by till unhold A B");
}

#[test]
fn returns_and_releases_have_room_when_customers_have_used_up_the_quota() {
    for (script, result) in [(V3, "state_full"), (V4, "applied")] {
        let mut world = script.play("pay A B 10 CZK | room 640");
        // Customers may use 600 entries, and corrections 20 more.
        for round in 0..10 {
            let records: Vec<_> = (0..60).map(|number| format!("record YZ {round}-{number}")).collect();
            world.play(&records.join("; "));
        }
        world.play(&format!("record B doc => state_full | return B A 10CZK => {result} | unhold A B => {result}"));
    }
}
