//! The verbs are in `testing/families/direct.rs`.

use super::checks::deposits_close_once;
use crate::state::StateRead;
use crate::testing::{COMBINED, Script, World, after, check_recorded, invariant_holds, payment_of_step};
use syndic_types::families::direct::{Deposit, Key, State, Status, uetr_of};
use syndic_types::numbers::Amount;
use syndic_types::state::{StateKey, StateValue};

const SCRIPT: Script = Script { protocol: 5, ..COMBINED };
/// YZ settles through A. BK is in no clearing and has no sealing key; its account E has 50 CZK. It takes three steps.
const BANK: &str = "open E; mint 50 CZK E | clearing 100000 | join A; sealing YZ";

fn bank() -> World {
    SCRIPT.play(BANK)
}

#[test]
fn a_payee_that_cannot_be_paid_fails_only_its_own_credit() {
    for (cause, code) in
        [("label E x", "AC01"), ("open E1 | also E1 | close E1", "AC04"), ("open E1; freeze E1 all", "AC06")]
    {
        bank().play(cause).play(&format!(
            "by A bundle YZ BK 1 empty; direct credit A E1 7 uetr 1; direct credit A E 5 uetr 2 ~ {code}
             show CZK of A E => 95 55 | bundle YZ BK 2 empty; direct credit A E 7 uetr 1 | show CZK of A E => 88 62"
        ));
    }
}

#[test]
fn a_credit_is_paid_once_by_its_sequence_number_and_by_its_uetr() {
    bank().play(
        "bundle YZ YZ 1 empty; direct credit A B 5 | bundle YZ YZ 1 empty; direct credit A B 5 uetr 1 => interbank_wrong_sequence
         bundle YZ YZ 2 empty; direct credit A B 5 ~ AM05 | show CZK of A B => 95 105
         direct credit A B 5 uetr 1 => direct_malformed | bundle YZ BK 1 empty; direct credit A B 5 uetr 1 => direct_malformed
         bundle YZ YZ 3 send 5 readers YZ => interbank_malformed",
    );
}

#[test]
fn a_fault_of_the_bank_refuses_all_credits() {
    bank().play(
        "bundle YZ BK 1 empty; direct credit A E 60; direct credit A E 41 uetr 1 => short
         bundle YZ BK 1 empty; direct credit B E 5 => direct_not_settlement_account
         bundle YZ BK 1 empty; direct credit A E 0 => direct_malformed
         bundle YZ BK 1 empty; direct credit A E 5 recalls 1 => direct_malformed
         sealing YZ YZ auditor | bundle YZ BK 1 empty; direct credit A E 5 => direct_wrong_readers
         freeze A new | bundle YZ BK 1 empty; direct credit A E 5 readers YZ,auditor => account_frozen
         show CZK of A E => 100 50",
    );
}

#[test]
fn credits_need_their_own_permission_and_only_paid_ones_use_the_limit() {
    bank().play(
        "permit A gateway interbank 99CZK; permit A payer direct 10CZK
         by gateway bundle YZ BK 1 empty; direct credit A E 5 => key_not_permitted
         by gateway,payer bundle YZ BK 1 empty; direct credit A E1 9; direct credit A E 10
         by gateway,payer bundle YZ BK 2 empty; direct credit A E 1 uetr 1 => key_daily_limit",
    );
}

#[test]
fn a_credit_pays_a_checkout_once_and_only_as_it_asks() {
    bank().play(
        "ask E 5CZK of anybody times 1 until 50000; checkout E payment
         bundle YZ BK 1 empty; direct credit A E 4 request ~ AM09 | bundle YZ YZ 1 empty; direct credit A B 5 request ~ AG01
         bundle YZ BK 2 empty; direct credit A E 5 request; direct credit A E 5 request uetr 1 ~ TM01
         show CZK of A B E => 95 100 55 | answer B 5 => request_paid",
    );
}

/// Plays a program under protocols 5 and 6, each with its own ending.
fn before_and_from_protocol_6(program: &str, endings: [&str; 2]) {
    for (protocol, ending) in [5, 6].into_iter().zip(endings) {
        Script { protocol, ..COMBINED }.play(BANK).play(&format!("{program} {ending}"));
    }
}

#[test]
fn a_deposit_for_a_customer_meets_no_condition_of_the_bank() {
    let terms = "sign E of A,E when paid:r:E>A:10CZK pays A>C:30CZK | sign A";
    for end in ["direct accept", "direct reject AC04"] {
        before_and_from_protocol_6(
            &format!(
                "{terms} | remit E A 10 CZK r; direct deposit E A | {end} | wait 50000 | nodes | show CZK of C =>"
            ),
            ["130", "100"],
        );
    }
    before_and_from_protocol_6(
        &format!(
            "{terms} | remit E A 10 CZK r; pay E A 1 CZK; direct deposit E A | wait 50000 | nodes | show CZK of C =>"
        ),
        ["130", "130"],
    );
}

#[test]
fn a_customer_s_credit_or_bundle_meets_no_condition_of_the_bank() {
    before_and_from_protocol_6(
        "sign A of A,E when paid:17:A>E:5CZK pays E>C:30CZK | sign E | ask E 5CZK of anybody times 1 until 50000
         bundle YZ BK 1 empty; direct credit A E 5 request | wait 50000 | nodes | show CZK of C =>",
        ["130", "100"],
    );
    before_and_from_protocol_6(
        "join E; sealing BK | sign A of A,E when paid:YZ-BK-0-1:A>E:5CZK pays E>C:30CZK | sign E
         bundle YZ BK 1 send 5 | bundle YZ BK 1 accept | wait 50000 | nodes | show CZK of C =>",
        ["130", "100"],
    );
}

#[test]
fn a_customer_s_credit_does_not_pay_a_request_to_the_bank() {
    before_and_from_protocol_6(
        "ask E 5CZK of A times 1 until 50000 | bundle YZ BK 1 empty; direct credit A E 5 request",
        ["| show CZK of E => 55", "~ AG01 | answer A 5 | show CZK of E => 55"],
    );
}

#[test]
fn every_return_of_a_credit_is_delivered_with_the_next_number() {
    bank().play(
        "bundle YZ BK 1 empty; direct credit A E 10 | by E direct refund 3 1 ~ delivery: 1, subject: Return
         direct refund 3 1 => return_repeated | direct refund 7 part => return_original_differs
         direct refund 8 2 => return_exceeds_payment | direct refund 7 2 ~ delivery: 2, subject: Return
         bundle YZ BK 2 empty; direct credit A E 0 recalls 0 ~ ARDT | show CZK of A E => 100 50",
    );
}

#[test]
fn only_the_payee_declines_a_recall_and_only_once() {
    bank().play(
        "bundle YZ BK 1 empty; direct credit A E 10 | direct refuse E => direct_no_recall
         bundle YZ BK 2 empty; direct credit A E 0 recalls 1 ~ NOOR | bundle YZ YZ 1 empty; direct credit A B 0 recalls 0 ~ NOOR
         bundle YZ BK 3 empty; direct credit A E 0 recalls 0 ~ action: Recall | direct refuse B => direct_no_recall
         by E direct refuse E ~ delivery: 1, subject: Refusal | direct refuse E => direct_no_recall",
    );
}

#[test]
fn a_deposit_is_reserved_until_it_closes_and_closes_once() {
    for (end, balances) in [
        ("at +13999 by A direct accept ~ delivery: 1, subject: Payment", "120 30"),
        ("by A direct reject AC04", "100 50"),
        ("at +13999 direct expire => direct_deposit_open | at +14000 by anybody direct expire ~ AB05", "100 50"),
        ("at +14000 direct accept => direct_deposit_expired | nodes", "100 50"),
    ] {
        bank().play(&format!(
            "at +4000 by E pay E A 20 CZK; direct deposit E A lasts 10000 | show CZK of A E => 100+20 30
             by E direct reject AC04 => unauthorised | direct reject no => direct_malformed | direct repay => direct_deposit_open
             {end} | show CZK of A E => {balances} | show due => none
             direct accept => direct_deposit_closed | direct reject AC04 => direct_deposit_closed
             at +30000 direct expire => direct_deposit_closed"
        ));
    }
}

#[test]
fn a_deposit_needs_its_own_plain_transfer_to_a_settlement_account() {
    bank().play(
        "direct accept => direct_no_deposit | direct deposit E A => direct_malformed
         pay B A 5 CZK; direct deposit E A => direct_malformed | pay E A 1..5 CZK; direct deposit E A => direct_malformed
         pay E A 5 CZK refundable 90000; direct deposit E A => direct_malformed
         pay E A 5 CZK; direct deposit E A; direct deposit E A => direct_malformed
         pay E A 5 CZK; direct deposit E A lasts 604800001 => direct_malformed
         pay E B 5 CZK; direct deposit E B => direct_not_settlement_account
         pay E A 5 CZK; direct deposit E A readers BK => direct_wrong_readers | show CZK of A E => 100 50",
    );
}

#[test]
fn order_keys_limits_and_approvals_apply_to_a_deposit() {
    bank()
        .play(
            "permit E till transfer 8CZK | by till pay E A 5 CZK order may 1; direct deposit E A
             pay E A 5 CZK order may 1; direct deposit E A => order_repeated
             by till pay E A 4 CZK; direct deposit E A => key_daily_limit
             by till direct message E A | permit E other gift 8CZK | by other direct message E A => key_not_permitted",
        )
        .ask("E", "E", "pay E A 7 CZK; direct deposit E A", "applied")
        .play("show CZK of A E => 100+12 38");
}

#[test]
fn the_way_back_stays_open() {
    bank().play(
        "pay E A 50 CZK; direct deposit E A | close E => direct_deposits_open | freeze E all; freeze A new
         direct reject AC04 | show CZK of A E => 100 50 | unfreeze A; unfreeze E | direct repay => already_returned
         bundle YZ BK 1 empty; direct credit A E 50 returns ~ NOOR | pay E B 50 CZK; close E",
    );
}

#[test]
fn an_accepted_deposit_is_recalled_and_returned_up_to_its_amount() {
    bank().play(
        "pay E A 20 CZK; direct deposit E A | direct recall => direct_deposit_open | direct accept
         by E direct recall ~ delivery: 2, subject: Recall | direct recall
         bundle YZ BK 1 empty; direct credit A E 0 refuses | direct recall ~ delivery: 3, subject: Recall
         freeze E all | bundle YZ BK 2 empty; direct credit A E 15 returns ~ sequence: 1
         bundle YZ BK 3 empty; direct credit A E 6 returns uetr 1 ~ AM09
         bundle YZ YZ 1 empty; direct credit A B 5 returns uetr 1 ~ NOOR | show CZK of A E => 105 45",
    );
}

#[test]
fn a_new_settlement_account_sees_later_returns_and_can_only_reject_earlier_deposits() {
    let mut world = bank();
    world.play("bundle YZ BK 1 empty; direct credit A E 10 | pay E A 20 CZK; direct deposit E A | join B");
    let before = world.history_length("B");
    assert_eq!(world.play("by E direct refund 3 1 ~ delivery: 1").history_length("B"), before + 1);
    world.play(
        "by A direct accept => unauthorised | by B direct accept => direct_not_settlement_account
         by B direct reject AG01 | show CZK of A B E => 93 100 57",
    );
}

#[test]
fn several_customers_of_one_bank_claim_a_gift_each_once() {
    bank().play(
        "give E 9 CZK for 3 until 60000 | by E direct claim x A => no_link | by link direct claim x A | direct accept
         by link direct claim x A => gift_claimed | by link direct claim y A | direct reject AC01
         show CZK of A E => 103 44+3",
    );
}

#[test]
fn protocol_4_has_none_of_this() {
    COMBINED.play(BANK).play(
        "bundle YZ YZ 1 empty => interbank_malformed | bundle YZ BK 1 empty; direct credit A E 5 => protocol_not_active
         pay E A 5 CZK; direct deposit E A => protocol_not_active | permit A k direct 1CZK => protocol_not_active",
    );
}

#[test]
fn a_message_that_collects_needs_that_permission_and_counts_against_the_limit() {
    let pull = "direct message E A reference collect:5";
    bank().play(&format!(
        "permit E till request 8CZK | by till direct message E A | by till {pull} => key_not_permitted
         permit E clerk transfer 8CZK | by clerk {pull} => key_not_permitted
         permit E other collect 8CZK | by other {pull} | by other {pull} => key_daily_limit | {pull}"
    ));
}

fn history() -> String {
    format!(
        "{BANK} | pay E A 9 CZK; direct deposit E A | direct accept | bundle YZ BK 1 empty; direct credit A E 4 returns \
         | ask E 5CZK of anybody times 1 until 50000; checkout E payment \
         | bundle YZ BK 2 empty; direct credit A E 4 request uetr 1; direct credit A E 5 request uetr 1 | direct refund 2 1 \
         | give E 6 CZK for 2 until 50000 | by link direct claim x A | direct reject AC04 | direct message E A"
    )
}

#[test]
fn the_audits_notice_a_changed_entry() {
    let changed = |change: fn(&mut State)| {
        move |value: &mut StateValue| {
            if let StateValue::Direct(state) = value {
                change(state);
            }
        }
    };
    let reopens = changed(|state| {
        if let State::Deposit(own) = state {
            own.status = Status::Open;
        }
    });
    let miscounts = changed(|state| {
        if let State::Count(count) = state {
            *count = 9;
        }
    });
    let raises_credit = changed(|state| {
        if let State::Credit(own) = state {
            own.amount = Amount::new(99);
        }
    });
    let (program, world) = (history(), SCRIPT.play(&history()));
    assert_eq!(SCRIPT.audit_history(&program, |_| {}), [""; 0]);
    for change in [reopens, miscounts] {
        assert!(world.audit_after(change).contains("disagrees with the open deposits"));
    }
    for change in [reopens, miscounts, raises_credit] {
        assert_ne!(SCRIPT.audit_history(&program, change), [""; 0]);
    }
}

#[test]
fn the_invariant_keeps_a_closed_deposit_closed() {
    let world = SCRIPT.play(&history());
    let key = StateKey::Direct(Key::Deposit(uetr_of(payment_of_step("4"))));
    let before = world.get(&key).unwrap().unwrap();
    let StateValue::Direct(state) = &before else { panic!() };
    let State::Deposit(own) = &**state else { panic!() };
    let holds = |changed: Option<Deposit>| {
        let changed = changed.map(|each| StateValue::Direct(Box::new(State::Deposit(each))));
        invariant_holds(deposits_close_once, after("0"), key, (Some(&before), changed.as_ref()))
    };
    assert!(holds(Some(Deposit { returned: own.amount, ..own.clone() })));
    assert!(!holds(Some(Deposit { returned: Amount::new(10), ..own.clone() })));
    assert!(!holds(Some(Deposit { status: Status::Open, ..own.clone() })));
    assert!(!holds(None));
}

#[test]
fn the_effects_are_the_recorded_ones() {
    let page = include_str!("../../../../docs/reference/ledger/effect-digests.md");
    check_recorded(SCRIPT, page, &[("direct payments", &history())]);
}
