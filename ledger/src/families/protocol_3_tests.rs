//! The rules that protocol 3 corrects, each beside what protocol 2 keeps doing.

use crate::testing::{Script, check_in, check_recorded};

fn check_both(program: &str, in_2: &str, in_3: &str) {
    check_in(2, program, in_2);
    check_in(3, program, in_3);
}

/// Two proposals are opened, and then approved in turn.
fn both_approved(first: &str, second: &str) -> String {
    format!("propose YZ {first}; propose YZ {second} | vote BK 1 yes | vote BK 2 yes | show proposal 2")
}

#[test]
fn a_proposal_changes_only_the_parameters_that_it_names() {
    check_both(
        &format!("{} | show parameters", both_approved("proportional", "most:4")),
        "applied | applied | applied | enacted | validators_max=4",
        "applied | applied | applied | enacted | election=proportional validators_max=4",
    );
}

#[test]
fn a_proposal_is_void_once_another_has_changed_what_it_names() {
    for (first, second) in [
        ("idle:9000", "idle:8000"),
        ("most:5", "most:5"),
        ("stake:YZ:2 stake:BK:2", "stake:YZ:3"),
        ("node:BK:one", "node:BK:other"),
        ("keys:YZ:A", "keys:YZ:B"),
        ("bare:NEW", "admit:NEW:1"),
        ("reserve:USD:YZ", "reserve:USD:BK"),
    ] {
        check_in(3, &both_approved(first, second), "applied | applied | applied | void");
    }
    for (first, second) in
        [("stake:YZ:2", "node:YZ:one"), ("node:YZ:one", "node:BK:other"), ("reserve:USD:YZ", "reserve:EUR:YZ")]
    {
        check_in(3, &both_approved(first, second), "applied | applied | applied | enacted");
    }
    check_in(2, &both_approved("node:BK:one", "node:BK:other"), "applied | applied | applied | enacted");
}

#[test]
fn a_void_proposal_changes_nothing_and_can_be_made_again() {
    check_in(
        3,
        "propose YZ idle:9000; propose YZ stake:BK:7 idle:8000 | vote BK 1 yes | vote BK 2 yes | vote YZ 2 yes | show BK \
         | propose YZ idle:8000; vote BK 3 yes | show parameters",
        "applied | applied | applied | refused 0 proposal_over | Active 1 | applied | idle_interval=8000",
    );
}

#[test]
fn a_whole_parameter_set_from_protocol_2_is_void_in_protocol_3() {
    check_in(
        2,
        "propose YZ idle:9000; propose YZ stake:BK:2 | protocol 3 | vote BK 1 yes; vote BK 2 yes | show proposal 1 | show proposal 2",
        "applied |  | applied | void | enacted",
    );
}

#[test]
fn evidence_does_not_void_a_proposal_to_remove_the_offender() {
    check_in(
        3,
        "propose YZ admit:NEW:0; vote BK 1 yes | propose YZ remove:NEW | accuse NEW notarize:1 notarize:2 | vote BK 2 yes | propose YZ remove:NEW",
        "applied | applied | applied | applied | refused 0 institution_inactive",
    );
}

#[test]
fn a_required_time_that_has_not_come_is_told_from_one_that_has_passed() {
    check_both(
        "at +4999 require time 5000 5001 | at +5000 require time 5000 5001 | at +5001 require time 5000 5001",
        "refused 0 required_time | applied | refused 0 required_time",
        "refused 0 not_yet_valid | applied | refused 0 expired",
    );
}

#[test]
fn a_reinstatement_does_not_settle_evidence_that_came_after_it_was_proposed() {
    let open = "propose YZ admit:NEW:0; vote BK 1 yes | accuse NEW notarize:1 notarize:2 | propose YZ reinstate:NEW; propose BK reinstate:NEW";
    check_both(
        &format!("{open} | vote BK 2 yes | accuse NEW notarize:1 notarize:2 in 1 | vote YZ 3 yes | show NEW"),
        "applied | applied | applied | applied | applied | applied | Active 0 stands",
        "applied | applied | applied | applied | applied | applied | Active 0 stands barred",
    );
}

#[test]
fn the_offers_and_gifts_of_a_frozen_account_or_holding_cannot_be_taken() {
    let taken = [
        ("mint 5 PTS B; offer A 10CZK for 5PTS until 60000", "take B"),
        ("give A 10 CZK for 1 until 60000", "claim B"),
    ];
    for (open, take) in taken {
        for (freeze, code) in [("freeze A new", "account_frozen"), ("freeze A CZK new", "holding_frozen")] {
            let program = format!("{open} | {freeze} | {take}");
            check_both(&program, "applied | applied | applied", &format!("applied | applied | refused 0 {code}"));
        }
        check_in(3, &format!("{open} | freeze A new | unfreeze A | {take}"), "applied | applied | applied | applied");
    }
}

#[test]
fn registering_the_key_of_a_newcomer_does_not_block_its_admission() {
    check_both(
        "stand BK as NEW | propose YZ admit:NEW:1; vote BK 1 yes | show NEW",
        "applied | refused 0 key_in_use | none",
        "applied | applied | Active 1 stands",
    );
}

#[test]
fn a_vote_key_counts_for_the_first_institution_for_which_it_signs() {
    check_in(
        3,
        "ready YZ | propose YZ node:BK:vote_of_YZ | stand BK as YZ",
        "applied | refused 0 key_in_use | refused 0 key_in_use",
    );
    check_in(
        3,
        "stand BK as YZ | by BK ready BK | ready YZ | ready BK | stand BK as YZ",
        "applied | refused 0 unauthorised | applied | refused 0 key_in_use | refused 0 key_in_use",
    );
}

#[test]
fn a_voucher_that_is_not_yet_valid_is_told_from_one_that_has_expired() {
    check_both(
        "create TEA BK 0 voucher | terms TEA 5 from C at B until 60000 | mint 2 TEA A | at +60000 present A TEA code1 until 70000",
        "applied | applied | applied | refused 0 required_time",
        "applied | applied | applied | refused 0 expired",
    );
}

#[test]
fn only_the_issuer_for_which_a_code_is_reserved_can_create_the_asset() {
    check_in(2, "propose YZ reserve:USD:YZ", "refused 0 protocol_not_active");
    check_in(
        3,
        "propose YZ reserve:USD:YZ reserve:EUR:YZ; vote BK 1 yes | create USD BK 2 | create USD YZ 2 | create GBP BK 2 \
         | propose YZ reserve:GBP:YZ | propose YZ reserve:JPY:ZZ | propose YZ reserve:EUR:YZ \
         | propose YZ reserve:EUR:none; vote BK 2 yes | create EUR BK 2",
        "applied | refused 0 asset_code_reserved | applied | applied | refused 0 asset_exists | refused 0 no_institution \
         | refused 0 no_change | applied | applied",
    );
}

#[test]
fn a_removed_institution_makes_room_for_another_after_a_day() {
    let codes: Vec<String> =
        (0..254u8).map(|n| format!("bare:N{}{}", char::from(b'A' + n / 26), char::from(b'A' + n % 26))).collect();
    let admit = |(changes, number): (&[String], u32)| format!("propose YZ {}; vote BK {number} yes", changes.join(" "));
    let full: Vec<String> = codes.chunks(16).zip(1..).map(admit).collect();
    let program = format!(
        "{} | at +30000000 propose YZ remove:NAA; vote BK 17 yes | propose YZ bare:ZZA | at +116400000 propose YZ bare:ZZA; vote BK 18 yes \
         | propose YZ bare:NAA | propose YZ bare:OLD",
        full.join("; ")
    );
    let (start, end) = (
        "applied | applied | refused 0 too_many_institutions",
        "refused 0 institution_exists | refused 0 too_many_institutions",
    );
    check_both(
        &program,
        &format!("{start} | refused 0 too_many_institutions | {end}"),
        &format!("{start} | applied | {end}"),
    );
}

#[test]
fn the_effects_of_the_new_proposals_are_the_recorded_ones() {
    let programs = [
        ("asset code reservation", "propose YZ reserve:USD:YZ; vote BK 1 yes | create USD BK 2"),
        ("void proposal", "propose YZ idle:9000; propose YZ idle:8000 | vote BK 1 yes | vote BK 2 yes"),
    ];
    check_recorded(Script::of(3), include_str!("../../../docs/reference/ledger/effect-digests.md"), &programs);
}
