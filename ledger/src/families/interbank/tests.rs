//! The verbs are in `testing/families/interbank.rs`.

mod model;

use super::checks::bundles_close_once;
use crate::execution::listed;
use crate::state::StateRead;
use crate::testing::{COMBINED, Script, World, asset, check_recorded, invariant_holds};
use syndic_types::families::interbank::{Channel, ChannelState, Key, State};
use syndic_types::families::settlement;
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::state::{StateKey, StateValue};

/// YZ settles through A, which has 100 CZK, and BK through E, which has 50. It takes four steps.
const BANKS: &str = "open E; mint 50 CZK E | clearing 100000 | join A; join E | sealing YZ; sealing BK";
/// NEW is a member too. It settles through N, which has 40 CZK.
const THIRD: &str = "propose YZ bare:NEW; vote BK 1 yes | also NEW,N | open N; mint 40 CZK N | join N; sealing NEW";

fn banks() -> World {
    COMBINED.play(BANKS)
}

fn channel() -> Channel {
    Channel { currency: asset("CZK"), from: "YZ".parse().unwrap(), to: "BK".parse().unwrap(), lane: 0 }
}

/// The number and amount of each obligation that a member has queued.
fn queue(world: &World, debtor: &str) -> Vec<(u64, u64)> {
    let page = |page: u32| {
        let key = StateKey::Settlement(settlement::Key::Page(asset("CZK"), debtor.parse().unwrap(), page));
        let StateValue::Settlement(state) = world.get(&key).unwrap()? else { return None };
        if let settlement::State::Page(queued) = *state { Some(queued.into_vec()) } else { None }
    };
    (0..).map_while(page).flatten().map(|each| (each.number, each.obligation.amount.get())).collect()
}

#[test]
fn a_gross_bundle_reserves_its_total_and_pays_the_lines_that_are_not_rejected() {
    banks().play(
        "by A bundle YZ BK 1 send 10,20,5 | show CZK of A E => 65+35 50
         by E bundle YZ BK 1 accept 10,20,5 except 0,2 ~ closing: Accepted | show CZK of A E => 80 70
         bundle YZ BK 2 send 7,8 | bundle YZ BK 2 accept 7,8 except 0,1 ~ rejected: [0, 1] | show CZK of A E => 80 70
         bundle YZ BK 3 send 80 | bundle YZ BK 3 accept ~ accepted: 3 | show CZK of A E => 0 150 | show due => none
         bundle YZ BK 4 send 1 => short",
    );
}

#[test]
fn a_bundle_closes_once_however_it_ends() {
    for end in ["bundle YZ BK 1 accept", "bundle YZ BK 1 reject FF01", "at +9000 bundle YZ BK 1 expire"] {
        banks().play("bundle YZ BK 1 send 10 until 9000 | bundle YZ BK 2 send 10").play(end).play(
            "bundle YZ BK 1 accept => interbank_bundle_closed | bundle YZ BK 1 reject FF01 => interbank_bundle_closed
             at +20000 bundle YZ BK 1 expire => interbank_bundle_closed | bundle YZ BK 1 send 10 => interbank_wrong_sequence
             bundle YZ BK 0 accept => interbank_no_bundle | bundle YZ BK 3 reject FF01 => interbank_no_bundle
             bundle YZ BK 2 accept lane 1 => interbank_no_bundle | bundle BK YZ 2 accept => interbank_no_bundle",
        );
    }
}

#[test]
fn a_channel_takes_its_sequence_numbers_in_order_and_sixteen_open_bundles() {
    let mut world = banks();
    world.play("bundle YZ BK 0 send 1 => interbank_wrong_sequence | bundle YZ BK 2 empty => interbank_wrong_sequence");
    for sequence in 1..=16 {
        world.play(&format!("bundle YZ BK {sequence} send 1"));
    }
    world.play(
        "bundle YZ BK 17 send 1 => interbank_channel_full | bundle YZ BK 17 empty | bundle YZ BK 1 send 1 lane 15
         bundle YZ BK 9 reject AC04 | bundle YZ BK 18 send 1 | show CZK of A => 83+17",
    );
}

#[test]
fn only_the_settlement_account_of_each_bank_signs_for_it() {
    banks().play(
        "by YZ,B,E bundle YZ BK 1 send 10 => unauthorised | by YZ,B,E bundle YZ BK 1 empty => unauthorised
         by A bundle YZ BK 1 send 10 | by A,BK bundle YZ BK 1 accept => unauthorised
         by A,BK bundle YZ BK 1 reject FF01 => unauthorised | bundle NEW BK 1 empty => no_clearing_member
         bundle YZ NEW 1 send 1 => no_clearing_member | bundle YZ BK 1 send 1 in PTS => no_clearing",
    );
    Script { protocol: 3, ..COMBINED }.play(BANKS).play(
        "bundle YZ BK 1 send 10 => protocol_not_active | bundle YZ BK 1 expire => protocol_not_active
         permit A gate interbank 5CZK => protocol_not_active | permit A till transfer 5CZK",
    );
}

#[test]
fn a_malformed_instruction_is_refused() {
    banks().play(
        "bundle YZ YZ 1 send 1 => interbank_malformed | bundle YZ BK 1 send 1 lane 16 => interbank_malformed
         bundle YZ BK 1 send 1 unsealed => interbank_malformed | bundle YZ BK 1 empty total 1 => interbank_malformed
         bundle YZ BK 1 send 1 | bundle YZ BK 1 reject ff01 => interbank_malformed
         bundle YZ BK 1 reject FF1 => interbank_malformed",
    );
}

#[test]
fn a_bundle_can_be_accepted_until_the_millisecond_at_which_it_can_be_released() {
    banks().play(
        "at +10000 bundle YZ BK 1 send 1 until 10000 => time_passed
         at +11000 bundle YZ BK 1 send 1 until 3611001 => time_too_far | at +12000 bundle YZ BK 1 send 1 until 3612000
         bundle YZ BK 2 send 10 until 20000; bundle YZ BK 3 send 20 until 20000 | show due => 20000
         at +19998 bundle YZ BK 2 accept | at +19999 bundle YZ BK 3 expire => interbank_bundle_not_expired
         at +20000 bundle YZ BK 3 accept => interbank_bundle_expired | show CZK of A E => 69+21 60
         nodes ~ closing: Expired | show CZK of A E => 89+1 60",
    );
    banks().play("bundle YZ BK 1 send 1 until 9000 | at +9000 bundle YZ BK 1 expire");
    banks().play("bundle YZ BK 1 send 1 until 9001 | at +9000 bundle YZ BK 1 accept");
}

#[test]
fn a_rejected_line_is_proved_once_and_within_the_total() {
    banks().play(
        "bundle YZ BK 1 send 10,20 | bundle YZ BK 1 accept 10,20 except 0 forged => interbank_line_not_proved
         bundle YZ BK 1 accept 20,10 except 0 => interbank_line_not_proved
         bundle YZ BK 1 accept 10,20 except 128 => interbank_line_not_proved
         bundle YZ BK 1 accept 10,20 except 0,0 => interbank_line_repeated
         bundle YZ BK 1 accept 10,20 except 1,0 => interbank_line_repeated
         bundle YZ BK 2 send 10,max total 15 | bundle YZ BK 2 accept 10,max except 1 => interbank_rejected_above_total
         bundle YZ BK 2 reject AM10 ~ AM10 | show CZK of A E => 70+30 50",
    );
}

#[test]
fn all_lines_of_a_full_bundle_can_be_rejected_in_one_transaction() {
    let (lines, all) = (["1"; 128].join(","), (0..128).map(|index| index.to_string()).collect::<Vec<_>>().join(","));
    banks().play(&format!(
        "mint 28 CZK A | bundle YZ BK 1 send {lines} | bundle YZ BK 1 accept {lines} except {all} readers YZ,BK
         show CZK of A E => 128 50"
    ));
}

#[test]
fn a_note_is_sealed_to_the_present_keys_of_both_banks_and_their_auditors() {
    COMBINED.play("open E | clearing 100000 | join A; join E; sealing YZ").play(
        "bundle YZ BK 1 send 1 => interbank_no_sealing_key | sealing BK BK watch
         bundle YZ BK 1 send 1 => interbank_wrong_readers | bundle YZ BK 1 send 1 readers YZ,BK,BK => interbank_wrong_readers
         bundle YZ BK 1 send 1 readers YZ,BK,watch,other => interbank_wrong_readers
         bundle YZ BK 1 send 1 readers watch,BK,YZ | sealing YZ YZ watch | bundle YZ BK 2 send 1 readers YZ,watch,BK
         sealing YZ rotated | bundle YZ BK 1 accept readers YZ,BK,watch => interbank_wrong_readers
         bundle YZ BK 1 accept readers rotated,BK,watch | bundle YZ BK 2 accept | show CZK of A E => 98 2",
    );
}

#[test]
fn an_empty_bundle_moves_the_bookmark_whatever_blocks_the_others() {
    let mut world = banks();
    world.play(
        "freeze A all; freeze E all | bundle YZ BK 1 send 0 => account_frozen
         bundle YZ BK 1 empty mark one until 0 ~ closing: Empty | bundle YZ NEW 1 empty ~ payee: None
         bundle YZ BK 2 empty mark three ~ previous_bookmark: 3 bytes, bookmark: 5 bytes
         bundle YZ BK 2 accept => interbank_bundle_closed | show due => none",
    );
    let state =
        ChannelState { next_sequence: 3, bookmark: b"three".to_vec().try_into().unwrap(), ..Default::default() };
    let stored = world.get(&StateKey::Interbank(Key::Channel(channel()))).unwrap();
    assert_eq!(stored, Some(StateValue::Interbank(Box::new(State::Channel(state)))));
}

#[test]
fn a_bundle_of_enquiries_stays_open_and_needs_no_funds_or_credit() {
    banks().play(
        "pay A B 100 CZK | bundle YZ BK 1 send 0; bundle YZ BK 2 send 0,0 net | freeze A all
         bundle YZ BK 1 accept readers YZ,BK | bundle YZ BK 2 accept 0,0 except 1 ~ obligation: None",
    );
}

#[test]
fn every_event_is_in_the_history_of_both_settlement_accounts() {
    let mut world = banks();
    let before = ["A", "E"].map(|name| world.history_length(name));
    world.play(
        "by A bundle YZ BK 1 empty | by A bundle YZ BK 2 send 0 | by E bundle YZ BK 2 accept
         by A bundle YZ BK 3 send 5 | by E bundle YZ BK 3 reject AC04 | by A bundle YZ BK 4 send 5 | wait 1d | nodes",
    );
    assert_eq!(["A", "E"].map(|name| world.history_length(name)), before.map(|count| count + 7));
}

#[test]
fn net_bundles_of_a_channel_share_one_obligation_within_the_credit_line() {
    let mut world = banks();
    world.play(
        "bundle YZ BK 1 send 1 net => credit_line_exceeded | limit BK YZ none 50
         bundle YZ BK 1 send 10,5 net; bundle YZ BK 2 send 20 net; bundle YZ BK 3 send 30 net | show CZK of A => 100
         bundle YZ BK 1 accept 10,5 except 1 ~ obligation: Some(1) | bundle YZ BK 2 accept ~ obligation: Some(1)
         bundle YZ BK 3 accept => credit_line_exceeded | bundle YZ BK 4 send 21 net => credit_line_exceeded
         bundle YZ BK 1 send 4 net lane 1; bundle YZ BK 1 accept lane 1 ~ obligation: Some(2)",
    );
    assert_eq!(queue(&world, "YZ"), [(1, 30), (2, 4)]);
    world.play("at +100000 cycle 1 | show CZK of A E => 66 84 | bundle YZ BK 3 accept ~ obligation: Some(3)");
    assert_eq!(queue(&world, "YZ"), [(3, 30)]);
}

#[test]
fn a_channel_finds_its_obligation_on_any_page() {
    for (before, after) in [(1, 200), (63, 1), (64, 1), (127, 130), (200, 1)] {
        let mut world = banks();
        world.play(&format!(
            "limit BK YZ none 900 | owe YZ BK:1*{before} | bundle YZ BK 1 send 10 net; bundle YZ BK 1 accept
             owe YZ BK:1*{after} | bundle YZ BK 2 send 7 net; bundle YZ BK 2 accept"
        ));
        let queued = queue(&world, "YZ");
        assert_eq!((queued.len(), queued[before]), (before + after + 1, (before as u64 + 1, 17)));
    }
}

#[test]
fn a_net_bundle_is_not_added_to_another_debt_that_took_the_same_number() {
    let mut world = banks();
    world.play(
        "limit BK YZ none 50 | bundle YZ BK 1 send 10 net; bundle YZ BK 1 accept | waive YZ 1 BK | leave YZ | join A
         limit BK YZ none 50 | owe YZ BK:3@255 | bundle YZ BK 2 send 7 net; bundle YZ BK 2 accept",
    );
    assert_eq!(queue(&world, "YZ"), [(1, 3), (2, 7)]);
}

#[test]
fn a_restricted_key_signs_bundles_within_one_daily_limit_for_both_modes() {
    banks().play(
        "limit BK YZ none 90 | permit A gate interbank 30CZK; permit A till transfer 30CZK; permit E door interbank 0CZK
         by till bundle YZ BK 1 send 1 => key_not_permitted | by gate pay A B 1 CZK => key_not_permitted
         by gate bundle YZ BK 1 send 31 net => key_daily_limit | by gate bundle YZ BK 1 send 12
         by gate bundle YZ BK 2 send 9 net; bundle YZ BK 3 send 10 net => key_daily_limit
         by gate bundle YZ BK 2 send 18 net | by gate bundle YZ BK 3 send 1 => key_daily_limit | by gate bundle YZ BK 3 empty
         by door bundle YZ BK 1 accept; bundle YZ BK 2 reject AC04 | by door bundle BK YZ 1 send 1 => key_daily_limit
         currency EUR YZ | clearing 100000 in EUR | join A in EUR; join E in EUR | limit BK YZ none 90 in EUR
         by gate bundle YZ BK 1 send 1 net in EUR => key_daily_limit",
    );
}

/// The key `gate` may send 30 CZK a day for YZ.
fn limited(protocol: u32) -> World {
    Script { protocol, ..COMBINED }.play(&format!("{BANKS} | limit BK YZ none 90 | permit A gate interbank 30CZK"))
}

/// Checks that `gate` can send exactly so much more today.
#[track_caller]
fn check_left(world: &mut World, left: u64) {
    let more = left + 1;
    world.play(&format!(
        "by gate bundle YZ BK 1 send {more} lane 9 => key_daily_limit | by gate bundle YZ BK 1 send {left} lane 9"
    ));
}

#[test]
fn from_protocol_5_only_settled_and_open_amounts_count_against_the_daily_limit() {
    for (end, left) in [
        ("by E bundle YZ BK 1 accept", 2),
        ("by E bundle YZ BK 1 accept 10,15 except 1", 17),
        ("by E bundle YZ BK 1 reject AC04", 27),
        ("at +20000 bundle YZ BK 1 expire", 27),
    ] {
        for (protocol, mode, left) in [(5, "", left), (5, " net", left), (4, "", 2), (4, " net", 2)] {
            let mut world = limited(protocol);
            world.play(&format!("by gate bundle YZ BK 1 send 10,15{mode} until 20000; bundle YZ BK 2 send 3 | {end}"));
            check_left(&mut world, left);
        }
    }
}

#[test]
fn a_bundle_restores_nothing_to_another_key_grant_or_day() {
    for first in [
        "by A bundle YZ BK 1 send 20",
        "permit A door interbank 30CZK | by door bundle YZ BK 1 send 20",
        "by gate bundle YZ BK 1 send 20 | permit A gate interbank 30CZK",
    ] {
        let mut world = limited(5);
        world.play(first).play(
            "by gate bundle YZ BK 2 send 22; bundle YZ BK 3 send 5 | bundle YZ BK 1 reject AC04 | bundle YZ BK 3 reject AC04",
        );
        check_left(&mut world, 8);
    }
    limited(5).play(
        "by gate bundle YZ BK 1 send 20 | wait 1d | by gate bundle YZ BK 2 send 30 until 87000000
         bundle YZ BK 1 expire | by gate bundle YZ BK 3 send 1 until 87000000 => key_daily_limit",
    );
}

#[test]
fn charges_need_no_state_quota_are_audited_and_end_with_their_bundles() {
    let mut world = limited(5);
    world.play("bundle YZ BK 1 empty | room 0 | by gate bundle YZ BK 2 send 5; bundle YZ BK 3 send 5");
    let miscounts = |value: &mut StateValue| {
        if let StateValue::Interbank(state) = value
            && let State::Spender { open, .. } = &mut **state
        {
            *open = 1;
        }
    };
    assert!(world.audit_after(miscounts).contains("miscounts its open bundles"));
    world.play("bundle YZ BK 2 accept | bundle YZ BK 3 reject AC04");
    assert!(!world.audit_after(miscounts).contains("miscounts"));
    assert_eq!(world.get(&StateKey::Interbank(Key::Charge(channel(), 2))).unwrap(), None);
}

#[test]
fn freezes_and_a_pause_stop_a_payment_but_never_its_release() {
    banks().play(
        "bundle YZ BK 1 send 10; bundle YZ BK 2 send 10; bundle YZ BK 3 send 10 | freeze A new
         bundle YZ BK 4 send 1 => account_frozen | bundle YZ BK 1 accept | unfreeze A; freeze E all
         bundle YZ BK 4 send 1 => account_frozen | bundle YZ BK 2 accept => account_frozen | freeze A all
         bundle YZ BK 2 reject AC06 | wait 1d | nodes | show CZK of A E => 90 60",
    );
    banks().play(
        "currency GEM YZ; declare GEM pause | mint 30 GEM A | clearing 100000 in GEM | join A in GEM; join E in GEM
         limit BK YZ none 50 in GEM | bundle YZ BK 1 send 10 in GEM; bundle YZ BK 2 send 10 net in GEM | pause GEM
         bundle YZ BK 3 send 1 in GEM => asset_paused | bundle YZ BK 3 send 1 net in GEM => asset_paused
         bundle YZ BK 1 accept in GEM => asset_paused | bundle YZ BK 2 accept in GEM => asset_paused
         wait 1d | nodes | show GEM of A E => 30 0",
    );
}

#[test]
fn nothing_settles_with_a_suspended_or_removed_bank_and_its_bundles_are_released() {
    for change in ["suspend", "remove"] {
        banks().play(THIRD).play(&format!(
            "bundle NEW YZ 1 send 10; bundle NEW YZ 2 send 10; bundle YZ NEW 1 send 20
             propose YZ {change}:NEW; vote BK 2 yes
             bundle NEW YZ 3 send 1 => institution_inactive | bundle YZ NEW 2 send 1 => institution_inactive
             bundle NEW YZ 1 accept => institution_inactive | bundle YZ NEW 1 accept => institution_inactive
             bundle NEW YZ 3 empty; bundle YZ NEW 2 empty | bundle NEW YZ 1 reject RR04
             wait 1d | nodes | show CZK of A N => 100 40"
        ));
    }
}

#[test]
fn a_bundle_outlives_a_change_of_keys_or_of_settlement_accounts() {
    banks().play(
        "bundle YZ BK 1 send 10,5; bundle YZ BK 2 send 20 | keys A A2; keys E E2 | also A2,E2
         by E bundle YZ BK 1 accept => unauthorised | account E1 | join B; join E1
         by E2 bundle YZ BK 1 accept => unauthorised | by A bundle YZ BK 1 accept 10,5 except 1
         show CZK of A B E E1 => 70+20 100 50 10 | leave BK | bundle YZ BK 2 accept => no_clearing_member
         wait 1d | nodes | show CZK of A B => 90 100",
    );
}

#[test]
fn a_bank_that_left_the_clearing_still_gives_up_on_payments_but_moves_no_money() {
    let mut world = banks();
    world.play(
        "permit A gate interbank 30CZK | bundle YZ BK 1 send 10; bundle BK YZ 1 send 5; bundle BK YZ 2 send 6 | leave YZ",
    );
    let before = world.history_length("A");
    world.play("by gate bundle YZ BK 2 empty; bundle YZ BK 1 empty lane 1 | by E bundle BK YZ 3 empty ~ payee: None");
    assert_eq!(world.history_length("A"), before + 2);
    world.play(
        "by YZ,B,E bundle YZ BK 3 empty => unauthorised | bundle YZ BK 3 send 1 => no_clearing_member
         bundle YZ BK 3 send 0 => no_clearing_member | bundle BK YZ 1 accept => no_clearing_member
         by gate bundle BK YZ 1 reject AG01 | bundle YZ BK 1 accept | wait 1d | nodes | show CZK of A E => 90 60
         pay A B 90 CZK; close A | by gate bundle YZ BK 3 empty",
    );
}

#[test]
fn only_the_last_settlement_account_signs_for_a_bank_that_left() {
    let program = format!("{BANKS} | bundle YZ BK 1 empty | join B | leave YZ");
    COMBINED.play(&program).play(
        "by A bundle YZ BK 2 empty => unauthorised | by B bundle YZ BK 2 empty | join C
         by B bundle YZ BK 3 empty => unauthorised | by C bundle YZ BK 3 send 5 | show CZK of B C => 100 95+5",
    );
    assert_eq!(COMBINED.audit_history(&program, |_| {}), [""; 0]);
}

#[test]
fn a_removed_bank_gives_up_on_payments_after_it_was_closed_out() {
    banks().play(THIRD).play(
        "bundle NEW YZ 1 empty | owe NEW YZ:5 | propose YZ remove:NEW; vote BK 2 yes | closeout YZ NEW
         bundle NEW YZ 2 send 1 => no_clearing_member | by N bundle NEW YZ 2 empty",
    );
}

#[test]
fn a_claw_back_cancels_a_gross_bundle() {
    let program = format!(
        "{BANKS} | currency GEM YZ; declare GEM claw | mint 30 GEM A | clearing 100000 in GEM \
         | join A in GEM; join E in GEM | bundle YZ BK 1 send 20 in GEM | end GEM A; claw A C 25GEM"
    );
    let mut world = COMBINED.play(&program);
    assert!(format!("{:?}", world.receipt()).contains("closing: Cancelled"));
    world.play("bundle YZ BK 1 accept in GEM => interbank_bundle_closed | show GEM of A C E => 5 25 0");
    assert_eq!(COMBINED.audit_history(&program, |_| {}), [""; 0]);
}

#[test]
fn only_a_new_channel_counts_against_the_state_quota() {
    banks().play(
        "limit BK YZ none 50 | bundle YZ BK 1 empty | room 0 | bundle YZ BK 1 send 1 lane 1 => state_full
         bundle YZ BK 2 send 5; bundle YZ BK 3 send 5 net | bundle YZ BK 2 accept | bundle YZ BK 3 accept",
    );
}

/// Bundles that end in each way, and one that stays open.
fn history() -> String {
    format!(
        "{BANKS} | limit BK YZ none 50 | bundle YZ BK 1 send 10,20 mark a | bundle YZ BK 2 send 5 net | bundle YZ BK 3 empty \
         | bundle YZ BK 4 send 3 until 20000 | bundle YZ BK 5 send 4 | bundle YZ BK 6 send 6 mark b \
         | bundle YZ BK 1 accept 10,20 except 1 | bundle YZ BK 2 accept | bundle YZ BK 5 reject AC04 \
         | at +20000 bundle YZ BK 4 expire"
    )
}

#[test]
fn both_audits_notice_a_changed_entry() {
    let changed = |change: fn(&mut State)| {
        move |value: &mut StateValue| {
            if let StateValue::Interbank(state) = value {
                change(state);
            }
        }
    };
    let forgets_bundle = changed(|state| {
        if let State::Channel(own) = state {
            own.open = Default::default();
        }
    });
    let repeats_sequence = changed(|state| {
        if let State::Channel(own) = state {
            own.next_sequence = 6;
        }
    });
    let raises_total = changed(|state| {
        if let State::Bundle(own) = state {
            own.total = Amount::new(7);
        }
    });
    let loses_bookmark = changed(|state| {
        if let State::Channel(own) = state {
            own.bookmark = Default::default();
        }
    });
    let (program, world) = (history(), COMBINED.play(&history()));
    assert_eq!(COMBINED.audit_history(&program, |_| {}), [""; 0]);
    assert!(world.audit_after(forgets_bundle).contains("bundle 6 of CZK/YZ/BK/0"));
    assert!(world.audit_after(repeats_sequence).contains("sequence numbers of channel CZK/YZ/BK/0"));
    assert_ne!(world.audit_after(raises_total), "");
    for change in [forgets_bundle, repeats_sequence, raises_total, loses_bookmark] {
        assert_eq!(COMBINED.audit_history(&program, change).len(), 1);
    }
}

#[test]
fn the_invariant_lets_a_channel_only_move_on() {
    let state = ChannelState { next_sequence: 5, open: listed([3]), accepted: 1, ..Default::default() };
    let value = |state: &ChannelState| StateValue::Interbank(Box::new(State::Channel(state.clone())));
    let holds = |after: Option<ChannelState>| {
        let (key, before, after) =
            (StateKey::Interbank(Key::Channel(channel())), value(&state), after.as_ref().map(value));
        invariant_holds(bundles_close_once, Timestamp::ZERO, key, (Some(&before), after.as_ref()))
    };
    assert!(holds(Some(ChannelState { next_sequence: 6, ..state.clone() })));
    assert!(!holds(None));
    assert!(!holds(Some(ChannelState { next_sequence: 4, ..state.clone() })));
    assert!(!holds(Some(ChannelState { accepted: 2, ..state.clone() })), "an acceptance without a closing");
    assert!(!holds(Some(ChannelState { open: listed([]), ..state.clone() })), "the bundle is still stored");
    assert!(!holds(Some(ChannelState { bookmark: vec![1].try_into().unwrap(), ..state.clone() })));
}

#[test]
fn the_effects_are_the_recorded_ones() {
    let page = include_str!("../../../../docs/reference/ledger/effect-digests.md");
    check_recorded(COMBINED, page, &[("interbank bundles", &history())]);
}
