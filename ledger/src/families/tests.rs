use crate::testing::{Script, check, check_in, check_recorded};
use syndic_types::state::OFFENCES_SETTLED_MAX;

#[test]
fn an_account_acts_as_soon_as_its_institution_has_opened_it_even_in_the_same_transaction() {
    check("open D ; pay A D 5 CZK ; pay D B 2 CZK | show D CZK", "applied | 3");
    check("open E ; label E shop | open E", "applied | refused 0 account_exists");
    check("by A open D", "refused 0 unauthorised");
    check("by YZ,A open D ; pay A D 5 CZK ; pay D B 2 CZK", "refused 2 unauthorised");
    check("pay D B 2 CZK ; open D", "refused 0 no_account");
}

#[test]
fn keys_are_replaced_by_the_present_ones_and_count_from_the_next_transaction() {
    check("by A keys A A2 | by A label A x | by A2 label A x", "applied | refused 0 unauthorised | applied");
    check("by A keys A A2 ; label A x", "applied");
    check("by A2,B keys A A2 ; label A x", "refused 0 unauthorised");
    check("nokeys A", "refused 0 bad_keys");
}

#[test]
fn a_frozen_account_pays_nothing_and_receives_by_its_grade() {
    check(
        "freeze A new | pay A B 1 CZK | pay B A 1 CZK | show A CZK",
        "applied | refused 0 account_frozen | applied | 101",
    );
    check(
        "freeze A all | pay A B 1 CZK | pay B A 1 CZK",
        "applied | refused 0 account_frozen | refused 0 account_frozen",
    );
    check(
        "freeze A all | mint 1 CZK A | burn 1 CZK A",
        "applied | refused 0 account_frozen | refused 0 account_frozen",
    );
    check("freeze A new | split A 10 CZK B:10 | split B 10 CZK A:10", "applied | refused 0 account_frozen | applied");
    check(
        "freeze A all | freeze A new | unfreeze A | unfreeze A",
        "applied | applied | applied | refused 0 not_frozen",
    );
    check(
        "freeze A new | keys A A2 | label A x | record A doc",
        "applied | refused 0 account_frozen | refused 0 account_frozen | refused 0 account_frozen",
    );
    // Against a thief who has the key too: the institution and the holder lift the freeze and replace the keys at once.
    check("freeze A all | unfreeze A ; keys A A2 | by A2 label A x", "applied | applied | applied");
}

#[test]
fn an_account_is_closed_empty_and_for_good() {
    check("close A", "refused 0 account_not_empty");
    let after = "pay B A 1 CZK | label A x | open A | freeze A new | close A | keys A A2";
    let refusals = ["refused 0 account_closed"; 6].join(" | ");
    check(&format!("pay A B 100 CZK ; close A | {after}"), &format!("applied | {refusals}"));
    check("pay A B 100 CZK ; freeze A all ; close A", "applied");
}

#[test]
fn supply_is_what_was_minted_less_what_was_burned_up_to_its_bound() {
    check(
        "mint 700 CZK A | mint 1 CZK A | burn 1 CZK B | mint 1 CZK A | show CZK",
        "applied | refused 0 supply_exceeded | applied | applied | 1000",
    );
    check("mint max PTS A | mint 1 PTS B | show PTS", "applied | refused 0 supply_exceeded | 18446744073709551615");
    check(
        "mint 0 CZK A | burn 0 CZK A | burn 101 CZK A",
        "refused 0 amount_zero | refused 0 amount_zero | refused 0 short",
    );
    check("burn 1 PTS A | show PTS", "refused 0 short | 0");
    check(
        "create GEM BK 3 ; mint 5 GEM A | create GEM BK 3 | create GOLD BK 13",
        "applied | refused 0 asset_exists | refused 0 too_many_decimals",
    );
    check("mint 5 NONE A | by BK mint 5 CZK A", "refused 0 no_asset | refused 0 unauthorised");
}

#[test]
fn an_issuer_freezes_a_holding_only_if_it_always_had_that_power() {
    check("freeze A CZK new | pay A B 1 CZK | pay B A 1 CZK", "applied | refused 0 holding_frozen | applied");
    check(
        "freeze A CZK all | pay B A 1 CZK | unfreeze A CZK | pay B A 1 CZK",
        "applied | refused 0 holding_frozen | applied | applied",
    );
    check("freeze A PTS new | unfreeze A CZK", "refused 0 no_power | refused 0 holding_not_frozen");
    check("pay A B 100 CZK ; freeze A CZK new ; close A", "applied");
}

#[test]
fn a_transfer_moves_exactly_up_to_or_all_but() {
    check("pay A B 100 CZK | pay A B 1 CZK | show B CZK", "applied | refused 0 short | 200");
    check("pay A B 1..150 CZK | pay A B 1..150 CZK | show B CZK", "applied | refused 0 short | 200");
    check("pay A B all-30 CZK | pay A B all-30 CZK | show A CZK", "applied | refused 0 short | 30");
    check(
        "pay A B all-max CZK | pay A B 0 CZK | pay A B 0..3 CZK | pay A B 4..3 CZK",
        "refused 0 short | refused 0 amount_zero | refused 0 amount_zero | refused 0 amount_bounds",
    );
}

#[test]
fn nobody_pays_itself() {
    check(
        "pay A A 5 CZK | split A 5 CZK B:2 A:3 | show A CZK",
        "refused 0 self_transfer | refused 0 self_transfer | 100",
    );
    check("pay A B 5 CZK ; pay B A 5 CZK | show A CZK", "applied | 100");
}

#[test]
fn an_order_is_paid_once_while_it_is_remembered_and_that_comes_before_what_changed_since() {
    check(
        "pay A B 5 CZK order run 1 | pay A B 5 CZK order run 1 | pay A B 5 CZK order run 2",
        "applied | refused 0 order_repeated | applied",
    );
    check("pay A B 5 CZK order run 1 | pay B A 5 CZK order run 1", "applied | applied");
    check("pay A B 100 CZK order run 1 | pay A B 5 CZK order run 1", "applied | refused 0 order_repeated");
    check(
        "open D ; pay A D 5 CZK order run 1 | pay D B 5 CZK ; close D | pay A D 5 CZK order run 1",
        "applied | applied | refused 0 order_repeated",
    );
    check(
        "at +1000 pay A B 5 CZK order run 1 | at +60999 pay A B 5 CZK order run 1 | at +61000 pay A B 5 CZK order run 1",
        "applied | refused 0 order_repeated | applied",
    );
    check("pay A B 500 CZK order run 1 | pay A B 5 CZK order run 1", "refused 0 short | applied");
}

#[test]
fn an_order_used_again_after_its_time_outlives_the_clearing_of_the_first() {
    let hour = 3_600_000;
    let (first, second, third) = (hour - 60_001, hour - 1, hour + 1000);
    check(
        &format!(
            "at +{first} pay A B 1 CZK order r 1 | at +{second} pay A B 1 CZK order r 1 | at +{third} pay A B 1 CZK order r 1"
        ),
        "applied | applied | refused 0 order_repeated",
    );
}

#[test]
fn a_split_is_exact_to_the_unit() {
    check("open D ; split A 100 CZK B:33% C:33% D:34% | show D CZK", "applied | 34");
    check("open D ; split A 1 CZK B:50% C:50% | show B CZK", "refused 1 part_zero | 100");
    check("split A 3 CZK B:50% C:50% | show B CZK | show C CZK", "applied | 102 | 101");
    check("split A 99 CZK B:50% C:rest | show B CZK | show C CZK", "applied | 149 | 150");
    check("split A 10 CZK B:4 B:6 | show B CZK", "applied | 110");
    check("split A 10 CZK B:4 C:5 | split A 10 CZK B:4 C:7", "refused 0 parts_differ | refused 0 parts_differ");
    check(
        "split A 10 CZK | split A 10 CZK B:rest C:rest | split A 10 CZK B:60% C:41%",
        "refused 0 parts_malformed | refused 0 parts_malformed | refused 0 parts_malformed",
    );
    check("split A 10 CZK B:10 C:rest | split A 101 CZK B:rest", "refused 0 part_zero | refused 0 short");
}

#[test]
fn a_refund_is_numbered_capped_and_in_time() {
    let paid = "at +1000 pay A B 10 CZK refundable 61000";
    check(
        &format!(
            "{paid} | refund 4 number 1 | refund 4 number 1 | refund 7 number 2 | refund 6 number 2 | refund 1 number 3 | show A CZK"
        ),
        "applied | applied | refused 0 refund_sequence | refused 0 refund_exceeds | applied | refused 0 refund_exceeds | 100",
    );
    check(
        &format!("{paid} | at +60999 refund 1 number 1 | at +61000 refund 1 number 2"),
        "applied | applied | refused 0 no_payment",
    );
    check(&format!("{paid} | by A refund 1 number 1"), "applied | refused 0 unauthorised");
    check(
        &format!("{paid} | freeze A all | refund 1 number 1 | freeze B new | refund 1 number 2"),
        "applied | applied | applied | applied | refused 0 account_frozen",
    );
    check(
        "at +1000 pay A B 1 CZK refundable 1000 | at +2000 pay A B 1 CZK refundable 62001",
        "refused 0 time_passed | refused 0 time_too_far",
    );
}

#[test]
fn a_required_fact_that_does_not_hold_refuses_the_whole_transaction() {
    check("pay A B 5 CZK ; require A CZK >= 96 | show A CZK", "refused 1 required_balance | 100");
    check(
        "pay A B 5 CZK ; require A CZK >= 95 ; require A CZK <= 95 ; require A active ; require supply CZK 300",
        "applied",
    );
    check(
        "require A CZK <= 99 | require supply CZK 1 | require D active",
        "refused 0 required_balance | refused 0 required_supply | refused 0 no_account",
    );
    check_in(
        2,
        "at +5000 require time 5000 5001 | at +5001 require time 5000 5001",
        "applied | refused 0 required_time",
    );
}

#[test]
fn a_document_is_recorded_once_per_author() {
    check(
        "record A doc | record A doc | record B doc | record YZ doc",
        "applied | refused 0 record_exists | applied | applied",
    );
    check(
        "record A new supersedes old | record A old | record A new supersedes old",
        "refused 0 no_record | applied | applied",
    );
    check(
        "records A root 0 | records A root 3 | records A root 3",
        "refused 0 record_count_zero | applied | refused 0 record_exists",
    );
    check("by B record A doc", "refused 0 unauthorised");
}

#[test]
fn an_institution_approves_candidates_and_nobody_else() {
    check(
        "delegate BK YZ | delegate BK | delegate BK BK | delegate BK YZ YZ | delegate BK YZ BK | delegate BK ZZ",
        "applied | applied | refused 0 no_candidate | refused 0 approvals_malformed | refused 0 approvals_malformed | refused 0 no_candidate",
    );
    check("by A delegate BK YZ", "refused 0 unauthorised");
}

#[test]
fn a_proposal_takes_effect_when_enough_stake_approves_it() {
    check(
        "propose YZ stake:YZ:5 | show proposal 1 | vote BK 1 yes | show proposal 1 | show YZ | vote BK 1 yes",
        "applied | open | applied | enacted | Active 5 stands | refused 0 proposal_over",
    );
    // With five of six YZ decides alone.
    check(
        "propose YZ stake:YZ:5 | vote BK 1 yes | propose YZ suspend:BK | show BK | mint 1 PTS A | vote BK 2 no",
        "applied | applied | applied | Suspended 1 | refused 0 institution_inactive | refused 0 institution_inactive",
    );
    check(
        "propose YZ stake:YZ:5 | vote BK 1 no | show proposal 1 | vote BK 1 yes | vote BK 9 yes",
        "applied | applied | rejected | refused 0 proposal_over | refused 0 no_proposal",
    );
    check(
        "at +1000 propose YZ stake:YZ:5 | at +604801000 vote BK 1 yes | show proposal 1",
        "applied | refused 0 proposal_over | open",
    );
    check("by BK propose YZ stake:YZ:5 | propose YZ", "refused 0 unauthorised | refused 0 no_change");
}

/// 30 days after its time is over, from version 2 of the protocol on.
#[test]
fn a_proposal_is_forgotten() {
    let steps = "propose YZ stake:YZ:5 | at +3196700000 label A one | show proposal 1 | at +3204000000 label A two | show proposal 1";
    check(steps, "applied | applied | open | applied | none");
    check(&format!("protocol 1 | {steps}"), " | applied | applied | open | applied | open");
}

#[test]
fn all_changes_of_a_proposal_take_effect_or_none() {
    check(
        "propose YZ stake:YZ:5 idle:9000 admit:NEW:3 | vote BK 1 yes | show YZ | show NEW",
        "applied | applied | Active 5 stands | Active 3 stands",
    );
    check(
        "propose YZ stake:BK:5 remove:YZ | vote BK 1 yes | show proposal 1 | show BK",
        "applied | refused 0 too_few_candidates | open | Active 1",
    );
    check(
        "propose YZ stake:YZ:1 | propose YZ idle:10000 | propose YZ idle:1 | propose YZ stake:ZZ:1",
        "refused 0 no_change | refused 0 no_change | refused 0 parameter_refused | refused 0 no_institution",
    );
    // Neither could be taken back.
    check(
        "propose YZ epochs:0 | propose YZ epochs:60000 | propose YZ seats:60 | vote BK 2 yes",
        "refused 0 parameter_refused | applied | applied | refused 0 too_few_candidates",
    );
}

#[test]
fn a_key_has_one_owner_and_a_code_one_institution() {
    check_in(
        2,
        "propose YZ node:BK:node_of_YZ | propose YZ node:BK:vote_of_YZ | propose YZ node:YZ:none | propose YZ admit:BK:1",
        "refused 0 key_in_use | refused 0 key_in_use | refused 0 candidate_without_node | refused 0 institution_exists",
    );
    check(
        "propose YZ node:BK:other ; vote BK 1 yes | propose YZ keys:BK:A ; vote BK 2 yes | by A delegate BK",
        "applied | applied | applied",
    );
}

#[test]
fn a_node_says_with_its_vote_key_that_it_is_ready() {
    check("ready YZ | show YZ | by YZ ready YZ", "applied | Active 1 stands ready | refused 0 unauthorised");
    check("ready BK | stand BK | show BK", "refused 0 no_candidate | applied | Active 1 stands");
    check(
        "ready YZ | stand YZ no longer | show YZ | unjail YZ",
        "applied | applied | Active 1 | refused 0 no_candidate",
    );
    check("unjail YZ | by BK unjail YZ", "applied | refused 0 unauthorised");
}

#[test]
fn who_contradicts_itself_is_barred_until_governance_reinstates_it() {
    check(
        "accuse YZ notarize:1 notarize:2 | show YZ | accuse YZ finalize:1 nullify | propose YZ reinstate:YZ ; vote BK 1 yes | show YZ",
        "applied | Active 1 stands barred | refused 0 barred_already | applied | Active 1 stands",
    );
    check(
        "accuse YZ notarize:1 nullify | accuse YZ notarize:1 notarize:1 | accuse BK notarize:1 notarize:2",
        "refused 0 no_offence | refused 0 no_offence | refused 0 no_offence",
    );
    // Evidence counts once: neither the same again nor other of the epoch bars it anew, that of another epoch does.
    check(
        "accuse YZ notarize:1 notarize:2 | propose YZ reinstate:YZ ; vote BK 1 yes | accuse YZ notarize:1 notarize:2 | accuse YZ finalize:1 nullify | accuse YZ notarize:1 notarize:2 in 1 | show YZ",
        "applied | applied | refused 0 no_offence | refused 0 no_offence | applied | Active 1 stands barred",
    );
}

#[test]
fn who_gives_up_its_vote_key_answers_for_it_in_that_epoch_and_the_next() {
    let accused = |before: &str, expected: &str| {
        let done: Vec<_> =
            before.split('|').map(|step| if step.contains("epoch") { "begun" } else { "applied" }).collect();
        check(&format!("{before} | accuse YZ notarize:1 notarize:2"), &format!("{} | {expected}", done.join(" | ")));
    };
    accused("stand YZ as NEW", "applied");
    accused("stand YZ no longer", "applied");
    accused("stand YZ as NEW | stand YZ as OTHER | stand YZ as THIRD", "applied");
    accused("stand YZ as NEW | epoch 1 | stand YZ as OTHER | stand YZ as THIRD", "applied");
    accused("stand YZ as NEW | epoch 2", "refused 0 no_offence");
}

#[test]
fn what_governance_settled_stays_so_whatever_the_vote_key_and_is_forgotten_after_many_epochs() {
    check(
        "accuse YZ notarize:1 notarize:2 | propose YZ reinstate:YZ ; vote BK 1 yes | stand YZ no longer | stand YZ | accuse YZ notarize:1 notarize:2 | stand YZ as NEW | stand YZ | accuse YZ notarize:1 notarize:2",
        "applied | applied | applied | applied | refused 0 no_offence | applied | applied | refused 0 no_offence",
    );
    let settle = |epoch: usize| {
        let vote = format!("vote BK {} yes", epoch + 1);
        format!("accuse YZ notarize:1 notarize:2 in {epoch} | propose YZ reinstate:YZ ; {vote} | ")
    };
    let (settled, applied): (String, String) =
        (0..=OFFENCES_SETTLED_MAX).map(|epoch| (settle(epoch), "applied | applied | ")).unzip();
    check(
        &format!("{settled}accuse YZ notarize:1 notarize:2 in 1 | accuse YZ notarize:1 notarize:2 in 0"),
        &format!("{applied}refused 0 no_offence | applied"),
    );
}

#[test]
fn a_missing_authority_comes_before_any_other_fault_of_any_instruction() {
    check("by A pay A A 0 CZK ; pay B A 5 CZK", "refused 1 unauthorised");
    check("by A pay A A 0 CZK", "refused 0 self_transfer");
}

#[test]
fn a_transaction_that_was_refused_never_executes_later() {
    check(
        "pay A B 500 CZK | mint 400 CZK A | at +3000 pay A B 500 CZK | again | show B CZK",
        "refused 0 short | applied | applied | skipped Duplicate | 600",
    );
    check("pay A B 500 CZK | again", "refused 0 short | skipped Duplicate");
}

#[test]
fn a_transaction_executes_before_its_end_of_validity_and_not_at_it() {
    // A step is valid for a minute; `again` keeps its end.
    check(
        "at +1000 pay A B 5 CZK | at +60999 again | at +61000 again | at +200000 again",
        "applied | skipped Duplicate | skipped Expired | skipped Expired",
    );
}

#[test]
fn an_institution_that_used_up_its_share_of_ids_waits_until_they_expire() {
    let fifty = vec!["at +1000 require A active"; 50].join(" | ");
    let applied = vec!["applied"; 50].join(" | ");
    check(
        &format!("{fifty} | at +2000 require A active | at +119999 require A active | at +120000 require A active"),
        &format!("{applied} | skipped IdTableFull | skipped IdTableFull | applied"),
    );
}

#[test]
fn an_institution_that_added_its_share_to_the_state_waits_until_less_of_it_counts() {
    let records: Vec<String> = (0..51).map(|number| format!("record A {number}")).collect();
    // One of 50 entries an hour is free after 72 seconds.
    check_in(
        2,
        &format!(
            "at +1000 {} | at +73000 require A active | at +73001 require A active | show history A",
            records.join(" ; ")
        ),
        "applied | skipped IdTableFull | applied | [1]",
    );
}

#[test]
fn an_institution_without_a_share_left_has_a_bounded_reserve_for_its_validator_and_its_votes() {
    let repeated = |step: &str, count: usize| vec![step; count].join(" | ");
    check(
        &format!(
            "{} | at +1000 ready YZ ; require A active | {}",
            repeated("at +1000 require A active", 50),
            repeated("at +1000 ready YZ", 257)
        ),
        &format!(
            "{} | skipped IdTableFull | {} | skipped IdTableFull",
            repeated("applied", 50),
            repeated("applied", 256)
        ),
    );
    let records: Vec<String> = (0..51).map(|number| format!("record A {number}")).collect();
    check_in(
        2,
        &format!("{} | require A active | propose YZ share:99 ; vote BK 1 yes | require A active", records.join(" ; ")),
        "applied | skipped IdTableFull | applied | applied",
    );
}

#[test]
fn in_a_full_state_nothing_is_added_but_what_ends_something_or_can_make_room() {
    let fill = "open D | propose YZ room:1 ; vote BK 1 yes";
    check_in(
        2,
        &format!("{fill} | pay A B 1 CZK order run 1 | pay A B 1 CZK | record A doc | pay A D 99 CZK | pay B A 1 CZK"),
        "applied | applied | refused 0 state_full | applied | refused 0 state_full | applied | refused 0 state_full",
    );
    check_in(
        2,
        &format!(
            "{fill} | record A doc | propose YZ room:1000 | propose BK room:1000 ; vote YZ 2 yes | record A doc | propose YZ room:2000"
        ),
        "applied | applied | refused 0 state_full | refused 0 state_full | applied | applied | applied",
    );
    check_in(
        2,
        &format!("pay A B 100 CZK refundable 60000 | {fill} | refund 7 number 1 | show A CZK"),
        "applied | applied | applied | applied | 7",
    );
    check_in(
        2,
        &format!(
            "mint 4 PTS A | auction A 4PTS for 10CZK until 50000 | bid B 10 | {fill} | at +50000 settle | show B PTS"
        ),
        "applied | applied | applied | applied | applied | applied | 4",
    );
}

#[test]
fn what_always_has_room_cannot_be_repeated_to_grow_a_full_state() {
    let fill = "open D | propose YZ room:1 ; vote BK 1 yes";
    // Each refund would make a holding, which then moves on for nothing.
    check_in(
        2,
        &format!("pay A B 100 CZK refundable 60000 | {fill} | refund 1 number 1 | pay A D 1 CZK | refund 1 number 2"),
        "applied | applied | applied | applied | applied | refused 0 state_full",
    );
    // An emptied holding would pay for a payment whose refund makes it again.
    check_in(
        2,
        &format!(
            "mint 1 PTS A ; mint 1 PTS B | pay A B 1 CZK refundable 60000 | {fill} \
             | pay A B 1 PTS ; pay A B 99 CZK refundable 60000"
        ),
        "applied | applied | applied | applied | refused 1 state_full",
    );
}

#[test]
fn a_receipt_shows_in_the_history_of_each_party_and_a_refused_one_only_in_its_signers() {
    check("pay A B 5 CZK | show history A | show history B | show history C", "applied | [1] | [1] | []");
    check(
        "by A pay A B 500 CZK | by C pay A B 1 CZK | show history A | show history B | show history C",
        "refused 0 short | refused 0 unauthorised | [1] | [] | []",
    );
    check(
        "freeze A new | freeze B CZK new | split B 1 CZK C:1 | show history A | show history B",
        "applied | applied | refused 0 holding_frozen | [1] | [2, 3]",
    );
}

/// The recorded programs: each instruction's effects have a digest in `docs/reference/ledger/effect-digests.md`.
const RECORDED: [(&str, &str); 43] = [
    ("account open", "open D"),
    ("account set keys", "keys A A2"),
    ("account freeze", "freeze A all"),
    ("account unfreeze", "freeze A new | unfreeze A"),
    ("account close", "pay A B 100 CZK | close A"),
    ("account label", "label A savings"),
    ("asset create", "create GEM BK 3"),
    ("asset mint", "mint 7 PTS A"),
    ("asset burn", "burn 7 CZK A"),
    ("asset freeze holder", "freeze A CZK new | unfreeze A CZK"),
    ("transfer", "pay A B 5 CZK order run 1 | pay A B 1..9 CZK | pay A B all-9 CZK | pay A B 10 CZK"),
    ("split", "split A 10 CZK B:33% C:rest"),
    ("refund", "pay A B 10 CZK refundable 60000 | refund 4 number 1"),
    ("require", "require A active | require A CZK >= 101"),
    ("record put", "record A doc | record YZ new"),
    ("record batch", "records A root 12"),
    ("delegate", "delegate BK YZ"),
    ("propose", "propose YZ stake:YZ:5 admit:NEW:3"),
    ("vote", "propose YZ stake:YZ:5 idle:9000 | vote BK 1 yes"),
    ("stand", "stand BK | stand YZ no longer"),
    ("ready", "ready YZ"),
    ("unjail", "unjail YZ"),
    ("accuse", "accuse YZ notarize:1 notarize:2"),
    ("gift create", "give A 10 CZK for 3 until 60000"),
    ("gift claim", "sponsor YZ 1 | give A 10 CZK for ~3 until 60000 | claim B | claim new X"),
    ("gift return", "give A 10 CZK for 3 until 60000 | claim B | return"),
    ("sponsor", "sponsor YZ 5 | sponsor YZ 0"),
    ("offer create", "offer A 10CZK for 5PTS until 60000"),
    ("offer take", "mint 9 PTS B | offer A ~10CZK for 5PTS until 60000 | take B for 3"),
    ("offer return", "offer A 10CZK for 5PTS until 60000 | return offer"),
    ("auction create", "mint 4 PTS A | auction A 4PTS for 10CZK until 60000"),
    ("auction bid", "mint 4 PTS A | auction A 4PTS for 10CZK until 60000 | bid B 10 | bid C 12"),
    ("auction settle", "mint 4 PTS A | auction A 4PTS for 10CZK until 60000 | bid B 10 | at +60000 settle"),
    (
        "auction seal",
        "mint 4 PTS A | auction A 4PTS sealed for 10CZK second until 20000 reveal until 40000 | seal B 30 | seal B 20",
    ),
    (
        "auction reveal",
        "mint 4 PTS A | auction A 4PTS sealed for 10CZK second until 20000 reveal until 40000 | seal B 30 | seal C 20 | at +20000 reveal B 30 | at +40000 settle",
    ),
    ("request create", "ask A 5CZK of B times 1 until 50000"),
    ("request pay", "ask A 5CZK of anybody times 1 until 50000 | answer B 5"),
    ("request cancel", "ask A anyCZK of anybody times any until 50000 | cancel"),
    ("voucher terms", "create TEA BK 0 voucher | terms TEA 25%9>=20 from C at B until 60000"),
    (
        "voucher show",
        "create TEA BK 0 voucher | terms TEA 5 from C at B until 60000 | mint 2 TEA A | present A TEA code1 until 60000",
    ),
    (
        "voucher accept",
        "create TEA BK 0 voucher | terms TEA 25%9 from C at B until 60000 | mint 2 TEA A | present A TEA code1 until 60000 | accept code1 B 18",
    ),
    (
        "voucher reverse",
        "create TEA BK 0 voucher | terms TEA 5 from C at B until 60000 | mint 2 TEA A | present A TEA code1 until 60000 | accept code1 B 18 | reverse code1",
    ),
    (
        "voucher withdraw",
        "create TEA BK 0 voucher | terms TEA 5 from C at B until 60000 | mint 2 TEA A | present A TEA code1 until 60000 | withdraw code1",
    ),
];

#[test]
fn the_effects_of_every_instruction_are_the_recorded_ones() {
    check_recorded(Script::of(2), include_str!("../../../docs/reference/ledger/effect-digests.md"), &RECORDED);
}
