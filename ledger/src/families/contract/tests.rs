use super::*;
use crate::SkipReason;
use crate::testing::families::contract::{input, verbs};
use crate::testing::{Script, World, amount, check_recorded};

const SCRIPT: Script = Script { protocol: 3, verbs };

#[test]
fn an_institution_uploads_a_valid_module_once() {
    SCRIPT.play(
        "upload truncated => contract_code_invalid | upload floats => contract_code_invalid
         by YZ,A upload nothing nothing nothing => unauthorised | sign A of A => no_contract_code
         by BK upload nothing nothing nothing | upload nothing nothing nothing => contract_code_exists
         sign A of A,A => contract_malformed | sign A of A fuel=0 => contract_malformed
         sign A of A fuel=1000001 => contract_malformed | sign A of A cap=B:1:1 => contract_malformed
         sign A of A cap=A:1:1 cap=A:2:2 => contract_malformed | sign A of A reads=B => contract_malformed
         sign A of A until 29999 => contract_malformed | sign A of A fuel=1000 => contract_failed ~ OutOfFuel
         sign A of A :count=1 :count=2 => contract_malformed | sign A of A",
    );
    Script { protocol: 2, ..SCRIPT }.play("upload nothing nothing nothing => protocol_not_active");
}

#[test]
fn a_contract_runs_from_the_last_signature_until_its_end() {
    let draft = "upload pay:A:B:1 pay:A:B:2 nothing | sign A of A,B cap=A:30:30:reserved | show CZK of A => 100";
    SCRIPT.play(draft).play(
        "sign A => contract_step_repeated | sign C => contract_no_party | by A sign B => unauthorised
         call A go => contract_not_signed | at +29999 by B sign B | show CZK of A B => 70+29 101
         retract A => contract_already_signed | call C go => contract_no_party | by A call B go => unauthorised
         at +49999 by B call B go | at +49999 run => contract_not_due | at +50000 call B go => contract_ended
         show due => 50000 | at +50000 by D run | show CZK of A B => 97 103 | run => contract_ended | show due => none",
    );
    SCRIPT.play(draft).play("at +30000 sign B => contract_ended");
    SCRIPT.play(draft).play("retract C => contract_no_party | by B retract B | sign B => contract_ended");
}

#[test]
fn all_parties_together_or_one_of_their_institutions_end_a_contract() {
    let active = "upload nothing nothing nothing | sign A of A,B public cap=A:30:30:reserved; sign B
                  call C go deposit 7CZK | show CZK of A C => 70+30 93+7";
    for steps in [
        "cancel C => contract_no_party | by A cancel B => unauthorised | by A cancel A
         cancel A => contract_step_repeated | call C go | by B cancel B",
        "stop BK => contract_no_party | by A,B stop YZ => unauthorised | freeze A all; freeze C all | by YZ stop YZ",
    ] {
        SCRIPT.play(active).play(steps).play("show CZK of A C => 100 100 | call B go => contract_ended");
    }
}

#[test]
fn a_call_that_fails_changes_nothing() {
    for (behaviour, failure) in [
        ("loop", "OutOfFuel, 1000000"),
        ("recurse", "OutOfSpace"),
        ("grow", "OutOfSpace"),
        ("trap", "Trapped"),
        ("pay:A:B:1+garbage", "BadOutput"),
        ("pay:A:B:20+pay:A:B:11", "OverCap"),
        ("pay:A:B:1+pay:A:B:max", "OverCap"),
        ("pay:A:C:1", "OverCap"),
        ("pay:B:A:1", "OverCap"),
        ("pay:C:A:1", "OverCap"),
        ("collect:B:A:8", "OverCap"),
        ("collect:B:C:7", "OverCap"),
        ("collect:B:A:4+refund:B:4", "OverCap"),
        ("refund:A:1", "OverCap"),
        ("finish+pay:A:B:0", "Payment"),
    ] {
        SCRIPT.play(&format!(
            "upload nothing {behaviour} nothing | sign A of A,B cap=A:30:30:reserved:B; sign B
             call B go deposit 7CZK => contract_failed ~ Failed({failure} | show CZK of A B C => 70+30 100 100
             at +50000 run | show CZK of A => 100"
        ));
    }
}

#[test]
fn a_cap_binds_each_utc_day_and_in_all() {
    SCRIPT.play(
        "upload nothing pay:A:B:10 nothing | sign A of A until 9d cap=A:30:20 | call A go; call A go
         at +1d-1 call A go => contract_failed ~ OverCap | at +1d call A go
         at +2d call A go => contract_failed ~ OverCap | show CZK of A B => 70 130",
    );
}

#[test]
fn records_are_bounded_by_the_terms() {
    SCRIPT.play(
        "upload nothing record nothing | sign A of A | call A go; call A go for B; call A go for B
         call A go for C => contract_failed ~ BadOutput",
    );
}

#[test]
fn a_freeze_stops_new_payments_and_only_a_full_one_stops_reserved_ones() {
    for (cap, freeze, result) in [
        ("", "A new", "contract_failed"),
        ("", "B new", "applied"),
        ("", "B all", "contract_failed"),
        (":reserved", "A new", "applied"),
        (":reserved", "A all", "contract_failed"),
        (":reserved", "A CZK all", "contract_failed"),
        (":reserved", "B all", "contract_failed"),
        (":reserved", "C new", "account_frozen"),
    ] {
        SCRIPT.play(&format!(
            "upload nothing pay:A:B:10 nothing | sign A of A public cap=A:10:10{cap} | freeze {freeze}
             call C go => {result} | at +50000 run | show CZK of A => {}",
            if result == "applied" { 90 } else { 100 }
        ));
    }
}

#[test]
fn a_timer_fires_once_and_no_sooner_than_a_second_after_it_is_set() {
    SCRIPT.play(
        "upload timer:20000 timer:1 pay:A:B:10 | sign A of A cap=A:30:30 | show due => 20000
         at +19999 run => contract_not_due | at +20000 by D run | run => contract_not_due | show CZK of B => 110
         at +30000 call A go | at +30999 run => contract_not_due | at +31000 run | show CZK of B => 120",
    );
}

#[test]
fn a_failing_timer_backs_off_and_stalls_and_the_end_needs_no_code() {
    let stalled = "upload timer:20000 nothing trap | sign A of A until 1d public cap=A:30:30:reserved
                   call B go deposit 7CZK | at +20000 run ~ Trapped | show due => 21000 | at +21000 run
                   show due => 25000 | at +24999 run => contract_not_due | at +25000 run | show due => 41000
                   at +41000 run | show due => 105000 | at +105000 run ~ Stalled | show due => 86400000";
    SCRIPT.play(stalled).play(
        "at +1d-1 run => contract_not_due | show CZK of A B => 70+30 93+7 | at +1d run ~ Completed
         show CZK of A B => 100 100",
    );
    SCRIPT.play(stalled).play("call B go | at +200000 run ~ Trapped | show due => 201000");
}

#[test]
fn a_change_of_an_input_runs_the_code_once_and_its_own_payments_do_not() {
    let mut world = SCRIPT.play("upload nothing nothing pay:A:C:1 | sign A of A cap=A:30:30 reads=A reads=BK");
    assert_eq!(world.reservations()[0].watches, ["A", "BK"].map(|text| key_of(&input(text))));
    world.play(
        "run => contract_not_due | pay B A 5 CZK | run | run => contract_not_due | show CZK of A C => 104 101
         attest YZ rate 0; hold A B 5CZK | run => contract_not_due | attest BK rate 0 | run
         run => contract_not_due | show CZK of C => 102",
    );
}

#[test]
fn inputs_run_the_code_720_times_a_day_and_cannot_use_up_the_runs_of_its_timer() {
    let mut world = SCRIPT.play(
        "upload timer:100000 nothing pay:A:C:1 | sign A of A,B until 2d cap=A:900:900 reads=B; sign B
         mint 700 CZK A",
    );
    for _ in 0..45 {
        world.play(&["pay C B 1 CZK; run; pay B C 1 CZK; run"; 8].join("; "));
    }
    world.play(
        "show CZK of A => 80 | pay C B 1 CZK | run => contract_not_due | show due => 100000 | at +100000 run
         show CZK of A => 79 | show due => 86400000 | at +1d run | show CZK of A => 78",
    );
}

#[test]
fn beyond_the_work_budget_a_contract_waits_for_the_next_block_and_a_transfer_does_not() {
    let mut world = SCRIPT.play("upload nothing loop nothing | sign A of A");
    // A run with all its fuel is 500 of a block's 20,000 steps.
    let effects = world.block_of(&[vec!["call A go"; 42], vec!["pay A B 1 CZK"]].concat());
    let skipped: Vec<_> = effects.skipped.iter().map(|skipped| (skipped.place, skipped.reason)).collect();
    assert_eq!(skipped, [(40, SkipReason::BlockFull), (41, SkipReason::BlockFull)]);
    world.play("show CZK of B => 101 | call A go => contract_failed");
}

#[test]
fn one_transaction_cannot_go_on_beyond_the_work_budget() {
    // Each call takes about 800,000 units of fuel, or 400 steps.
    let calls = |count| vec!["call A go"; count].join("; ");
    SCRIPT.play(&format!(
        "upload nothing work nothing | sign A of A | {} | {} => too_many_postings",
        calls(45),
        calls(55)
    ));
}

#[test]
fn the_stamp_card_shares_the_reward_among_the_merchants_that_stamped() {
    SCRIPT.play(
        "open D | upload stamp-card | sign A of A :stamps=3 => contract_failed ~ Rejected(1000)
         sign A of A,B public :stamps=3 :reward=10CZK cap=A:10:10 cap=B:10:10; sign B
         call D stamp for C => contract_failed ~ Rejected(1) | call A stamp for B => contract_failed ~ Rejected(2)
         call A punch for C => contract_failed ~ Rejected(1002) | call A stamp for C; call A stamp for D
         call B stamp for C ~ value: 2 | show CZK of C => 100 | call A stamp for C | show CZK of A B C => 94 96 110
         call A stamp for C ~ value: 1 | call A stamp for D | call A stamp for D => contract_failed ~ OverCap",
    );
}

/// A sells at 10.00 EUR if so many items are ordered within a day.
fn group_purchase(threshold: u32) -> World {
    SCRIPT.play(&format!(
        "currency EUR YZ; mint 5000 EUR B; mint 5000 EUR C | upload group-purchase
         sign A of A until 2d public :price=1000EUR :threshold={threshold} :closes=+1d"
    ))
}

#[test]
fn the_group_purchase_pays_the_seller_at_its_threshold_and_refunds_below_it() {
    for (threshold, balances) in [(3, "3000 3000 4000"), (4, "0 5000 5000")] {
        group_purchase(threshold).play(&format!(
            "call B join deposit 1500EUR => contract_failed ~ Rejected(3) | call B join deposit 1000EUR
             call B join deposit 1000EUR; call C join deposit 4000EUR | call C leave | show EUR of B C => 3000+2000 5000
             at +1d-1 call C join deposit 1000EUR | at +1d call C leave => contract_failed ~ Rejected(2)
             run ~ Completed | show EUR of A B C => {balances}"
        ));
    }
}

#[test]
fn the_group_purchase_serves_128_buyers_within_its_fuel() {
    for (threshold, balances) in [(128, "128000 0 0"), (129, "0 1000 1000")] {
        let mut world = group_purchase(threshold);
        for buyer in (1..=128).map(|number| format!("D{number}")) {
            world.play(&format!("account {buyer}; mint 1000 EUR {buyer}; call {buyer} join deposit 1000EUR"));
        }
        world.play(&format!(
            "call B join deposit 1000EUR => contract_deposits_full | at +1d run ~ Completed
             show EUR of A D1 D128 => {balances}"
        ));
    }
}

#[test]
fn the_audit_notices_a_payment_beyond_a_cap_and_changed_code() {
    let found = SCRIPT.play("upload nothing nothing nothing | sign A of A cap=A:30:30").audit_after(|value| {
        let StateValue::Contract(state) = value else { return };
        match &mut **state {
            State::Contract(state) => state.spent = listed([Spent { total: amount("31"), today: Default::default() }]),
            State::Code(_, code) => *code = Bytes::default(),
            State::Record(..) => {}
        }
    });
    assert!(found.contains("does not match its terms") && found.contains("does not match its hash"), "{found}");
}

#[test]
fn the_effects_are_the_recorded_ones() {
    let page = include_str!("../../../../docs/reference/ledger/effect-digests.md");
    check_recorded(
        SCRIPT,
        page,
        &[
            (
                "contract",
                "upload timer:9000 record+collect:B:A:2 pay:A:B:5 | sign A of A,B cap=A:8:8:reserved reads=BK | \
                 sign B | call B go deposit 7CZK | at +9000 run | attest BK rate 1 | run | at +50000 run",
            ),
            (
                "contract ended early",
                "upload nothing loop nothing | sign A of A | call A go | cancel A | sign B of B | stop YZ | \
                 sign A of A,B | retract B",
            ),
        ],
    );
}
