use super::*;
use crate::checks::TransactionChange;
use crate::state::Touched;
use crate::testing::{START, Script, account, amount, check_recorded};
use syndic_types::instruction::Instruction as Any;

/// All holds are of CZK from A to B, or to another account that is named, with the reference `r`. `reserve 30` expires at
/// +60000 and takes the words `many`, `grow` and `revocable`; `capture 1 10` takes `final`.
const SCRIPT: Script = Script { protocol: 3, verbs };

fn verbs(words: &[&str]) -> Option<Any> {
    let has = |word| words.contains(&word);
    let action = match *words {
        ["reserve", units, ..] => Action::Reserve {
            amount: amount(units),
            terms: Terms {
                asset: "CZK".parse().unwrap(),
                expires: Timestamp::new(START + 60_000),
                multiple_captures: has("many"),
                allow_increase: has("grow"),
                payer_may_release: has("revocable"),
                remittance: "room 12".parse().unwrap(),
            },
        },
        ["increase", total, ..] => Action::Increase { total: amount(total) },
        ["capture", sequence, units, ..] => {
            Action::Capture { sequence: sequence.parse().unwrap(), amount: amount(units), is_final: has("final") }
        }
        ["release", ..] => Action::Release { by: if has("payer") { Party::Payer } else { Party::Payee } },
        ["expire", ..] => Action::Expire,
        _ => return None,
    };
    let payee = account(["A", "C", "D"].into_iter().find(|name| has(name)).unwrap_or("B"));
    let reference = if has("unnamed") { "" } else { "r" }.parse().unwrap();
    Some(Instruction { hold: HoldId { payer: account("A"), payee, reference }, action }.into())
}

fn check(program: &str, expected: &str) {
    SCRIPT.check(program, expected);
}

#[test]
fn a_capture_pays_its_amount_once_and_the_rest_returns() {
    check(
        "reserve 30 | show A CZK | pay A C 71 CZK | capture 1 31 | capture 1 20 | capture 1 20 | capture 2 10 | release | show A CZK | show B CZK",
        "applied | 70 | refused 0 short | refused 0 capture_exceeds_hold | applied | refused 0 capture_repeated | refused 0 hold_captured \
         | refused 0 hold_captured | 80 | 120",
    );
}

#[test]
fn several_captures_come_in_order_and_stay_within_the_total() {
    check(
        "reserve 30 many | capture 2 5 | capture 0 5 | capture 1 0 | capture 1 10 | capture 2 21 | capture 2 5 final | capture 3 1 | show A CZK",
        "applied | refused 0 capture_out_of_order | refused 0 capture_out_of_order | refused 0 amount_zero | applied \
         | refused 0 capture_exceeds_hold | applied | refused 0 hold_captured | 85",
    );
    check("reserve 30 many | capture 1 10 | release | show A CZK", "applied | applied | applied | 90");
    check("reserve 30 many | capture 1 30 | release", "applied | applied | refused 0 hold_captured");
}

#[test]
fn an_increase_names_the_new_total_so_a_repeat_adds_nothing() {
    check(
        "reserve 30 many grow | capture 1 30 | increase 50 | increase 50 | increase 101 | show A CZK | capture 2 20 final",
        "applied | applied | applied | refused 0 hold_total_not_higher | refused 0 short | 50 | applied",
    );
    check("reserve 30 | increase 50", "applied | refused 0 hold_not_increasable");
}

#[test]
fn a_release_before_its_reserve_refuses_the_reserve_for_two_hours() {
    check(
        "release | reserve 30 | capture 1 1 | release payer | reserve 30 to C | at +7200999 reserve 0 | at +7201000 reserve 0",
        "applied | refused 0 released_before | refused 0 released_before | refused 0 released_before | applied \
         | refused 0 released_before | refused 0 amount_zero",
    );
    check(
        "reserve 30 | release | reserve 30 | release",
        "applied | applied | refused 0 hold_exists | refused 0 hold_released",
    );
}

#[test]
fn a_hold_is_over_exactly_when_it_expires() {
    check("reserve 30 | at +59998 expire | at +59999 capture 1 30", "applied | refused 0 hold_not_expired | applied");
    check(
        "reserve 30 grow | at +60000 capture 1 30 | increase 40 | show A CZK | by C expire | show A CZK | expire",
        "applied | refused 0 hold_expired | refused 0 hold_expired | 70 | applied | 100 | refused 0 hold_expired",
    );
}

#[test]
fn each_action_needs_the_keys_of_its_party() {
    let refused = "refused 0 unauthorised";
    check(
        "by B reserve 30 | by A reserve 30 grow | by B increase 40 | by A capture 1 1 | by A release | by C release payer \
         | by A release payer | by B release",
        &format!(
            "{refused} | applied | {refused} | {refused} | {refused} | {refused} | refused 0 hold_payee_releases | applied"
        ),
    );
    check("reserve 30 revocable | by A release payer | show A CZK", "applied | applied | 100");
    check("reserve 30 | at +60000 by A release payer | show A CZK", "applied | applied | 100");
}

#[test]
fn only_a_full_freeze_stops_a_capture_and_none_stops_a_release() {
    for (freeze, code) in
        [("freeze A", "account"), ("freeze B", "account"), ("freeze A CZK", "holding"), ("freeze B CZK", "holding")]
    {
        check(&format!("reserve 30 | {freeze} new | capture 1 30"), "applied | applied | applied");
        check(
            &format!("reserve 30 | {freeze} all | capture 1 30 | release"),
            &format!("applied | applied | refused 0 {code}_frozen | applied"),
        );
        check(&format!("{freeze} all | reserve 30"), &format!("applied | refused 0 {code}_frozen"));
    }
}

#[test]
fn the_payee_of_an_open_hold_cannot_be_closed() {
    check(
        "reserve 30 to D | open D | reserve 30 to D | close D | release D | close D",
        "refused 0 no_account | applied | applied | refused 0 account_has_incoming_holds | applied | applied",
    );
    check(
        "reserve 30 to A | reserve 30 unnamed | capture 1 1",
        "refused 0 self_transfer | refused 0 hold_reference_empty | refused 0 no_hold",
    );
}

#[test]
fn a_full_state_refuses_a_reserve_and_a_fence_but_no_confirm_or_cancel() {
    let full = "open D; reserve 30 to D; reserve 30 | propose YZ room:1; vote BK 1 yes";
    check(
        &format!("{full} | reserve 1 to C | release C | capture 1 10 D | release"),
        "applied | applied | refused 0 state_full | refused 0 state_full | applied | applied",
    );
}

#[test]
fn an_open_hold_is_never_deleted_and_a_closed_one_is() {
    let holds = |program| SCRIPT.history(program).1.into_keys().filter(|key| matches!(key, StateKey::Hold(_))).count();
    assert_eq!(holds("reserve 30 | at +20000000 pay A B 1 CZK"), 2, "the hold and its payee's count");
    assert_eq!(holds("reserve 30 | at +20000000 expire | at +30000000 pay A B 1 CZK"), 0);
    assert_eq!(holds("reserve 30 | capture 1 1; release C | at +20000000 pay A B 1 CZK"), 0);
}

#[test]
fn receipts_have_an_event_for_each_change_and_both_histories_show_them() {
    let (receipts, _) = SCRIPT.history("reserve 30 grow | increase 40 | capture 1 25 | release C | capture 1 25");
    let changes = |events: &[syndic_types::receipt::Event]| -> Vec<Change> {
        events
            .iter()
            .map(|event| if let EventKind::Hold(event) = &event.kind { event.change } else { panic!() })
            .collect()
    };
    let (czk, units) = ("CZK".parse().unwrap(), Amount::new);
    let expected = [
        vec![Change::Reserved(czk, units(30), Timestamp::new(START + 60_000))],
        vec![Change::Increased(czk, units(10))],
        vec![Change::Captured(czk, units(25), 1), Change::Released(czk, units(15))],
        vec![Change::Fenced],
        vec![],
    ];
    assert_eq!(receipts.iter().map(|receipt| changes(&receipt.events)).collect::<Vec<_>>(), expected);
    check(
        "reserve 30 | at +60000 by C expire | show history A | show history B",
        "applied | applied | [1, 2] | [1, 2]",
    );
}

fn change_hold(value: &mut StateValue, change: impl Fn(&mut Hold)) {
    if let StateValue::Hold(state) = value
        && let State::Hold(hold) = &mut **state
    {
        change(hold);
    }
}

#[test]
fn the_invariant_and_both_audits_find_a_hold_that_was_tampered_with() {
    let program = "reserve 30 many | capture 1 10";
    let (_, state) = SCRIPT.history(program);
    let (key, before) = state.iter().find(|(key, _)| matches!(key, StateKey::Hold(Key::Hold(..)))).unwrap();
    let tamperings: [fn(&mut Hold); 5] = [
        |_| {},
        |hold| hold.total = Amount::new(31),
        |hold| hold.captured = Amount::new(9),
        |hold| hold.captured = Amount::new(11),
        |hold| hold.status = Status::Released,
    ];
    for (number, tamper) in tamperings.into_iter().enumerate() {
        let mut changed = state.clone();
        changed.values_mut().for_each(|value| change_hold(value, tamper));
        let touched = [Touched { key, before: Some(before), after: changed.get(key) }];
        let change = TransactionChange {
            now: Timestamp::new(START + 3000),
            order_retention: 60_000,
            touched: &touched,
            postings: &[],
        };
        let verdicts = [
            checks::holds_keep_their_terms(&change),
            crate::audit(changed.clone().into_iter()).violations.is_empty(),
            SCRIPT.audit_history(program, |value| change_hold(value, tamper)).is_empty(),
        ];
        assert_eq!(verdicts, [number == 0; 3], "tampering {number}");
    }
}

#[test]
fn holds_need_protocol_3_and_their_effects_are_the_recorded_ones() {
    Script { protocol: 2, ..SCRIPT }.check("reserve 30", "refused 0 protocol_not_active");
    let programs = [
        ("reserve, increase, capture", "reserve 30 many grow | increase 40 | capture 1 5 | capture 2 5 final"),
        ("release, fence", "reserve 30 | release | release C"),
        ("expire", "reserve 30 | at +60000 expire"),
    ];
    check_recorded(SCRIPT, include_str!("../../../../docs/reference/ledger/holds.md"), &programs);
}

#[test]
fn a_full_quota_does_not_refuse_a_late_release_but_a_fence() {
    check(
        "reserve 30 | propose YZ room:1 ; vote BK 1 yes | at +40000000000 release | show A CZK | release C",
        "applied | applied | applied | 100 | refused 0 state_full",
    );
}
