//! Tests of notices.

use crate::testing::{Script, check_recorded};

const SCRIPT: Script = Script::of(5);
const ASK: &str = "ask A 5CZK of anybody times 1 until 50000";

#[test]
fn a_pull_needs_its_senders_request_for_one_payment_of_its_amount() {
    SCRIPT.play(&format!(
        "pull A B 5 => no_request | {ASK} | by A pull A B 5 | by B pull A B 5 => unauthorised
         pull A B 6 => pull_request_differs | pull C B 5 => pull_request_differs
         freeze A new | pull A B 5 => account_frozen | show CZK of B => 100"
    ));
    for terms in ["5CZK of anybody times 2", "5CZK of C times 1", "anyCZK of B times 1"] {
        SCRIPT.play(&format!("ask A {terms} until 50000 | pull A B 5 => pull_request_differs"));
    }
    Script::of(4).play(&format!("{ASK} | pull A B 5 => protocol_not_active"));
}

#[test]
fn a_tills_key_pulls_on_a_code_but_not_on_a_mandate() {
    SCRIPT.play(&format!(
        "{ASK} | permit A till request 8CZK | by till pull A B 5 | by till pull A B 5 mandate => key_not_permitted
         permit A other collect 8CZK | by other pull A B 5 mandate | by other pull A B 5 mandate => key_daily_limit"
    ));
}

#[test]
fn the_effects_are_the_recorded_ones() {
    let page = include_str!("../../../../docs/reference/ledger/effect-digests.md");
    let program = format!("{ASK} | pull A B 5 | pull A B 5 mandate | pull A B 6 | refuse-pull B A");
    check_recorded(SCRIPT, page, &[("notices", &program)]);
}
