use super::*;
use crate::testing::{Script, account, actor, after, amount, asset, check_recorded, invariant_holds, key};
use syndic_types::account::{KeySet, WeightedKey};
use syndic_types::codec;
use syndic_types::families::restricted_key;
use syndic_types::instruction::{Transfer, TransferAmount};

/// `officers` gives A the keys x, y and z, of which two must sign. `submit NAME KEY`, `approve NAME KEYS`, `reject NAME KEY`
/// and `execute NAME` are about the requests of [`terms`]. `dismiss KEY` revokes a restricted key of A.
const SCRIPT: Script = Script { protocol: 4, verbs };
const APPROVED: &str = "officers | by x submit rent x | by x approve rent x | by y approve rent y";

fn pay(from: &str, to: &str, units: &str) -> AnyInstruction {
    AnyInstruction::Transfer(Transfer {
        from: account(from),
        to: account(to),
        asset: asset("CZK"),
        amount: TransferAmount::Exact(amount(units)),
        order: None,
        end_to_end_id: None,
        remittance: None,
        refundable_until: None,
    })
}

/// The reference is the name up to its colon. Each expires at +50000, except for `rent:later`.
fn terms(name: &str) -> Terms {
    let (owner, instructions) = match name {
        "rent" | "rent:later" | ":unnamed" => ("A", vec![pay("A", "B", "30")]),
        "rent:more" => ("A", vec![pay("A", "B", "31")]),
        "theft" => ("A", vec![pay("B", "A", "5")]),
        "issue" => {
            ("YZ", vec![AnyInstruction::AssetMint { asset: asset("CZK"), to: account("C"), amount: amount("7") }])
        }
        "nested" => ("A", vec![terms("rent").execute().into()]),
        _ => ("A", Vec::new()),
    };
    let instructions: List<AnyInstruction, 63> = listed(instructions);
    Terms {
        owner: actor(owner),
        reference: name.split(':').next().unwrap().parse().unwrap(),
        note: "".parse().unwrap(),
        instructions: codec::encode(&instructions).try_into().unwrap(),
        expires: after(if name == "rent:later" { "55000" } else { "50000" }),
    }
}

fn verbs(words: &[&str]) -> Option<AnyInstruction> {
    let instruction = match *words {
        ["officers"] => {
            let mut keys = ["x", "y", "z"].map(|name| WeightedKey { key: key(name), weight: 1 });
            keys.sort_by_key(|each| each.key);
            let keys = KeySet { threshold: 2, keys: listed(keys) };
            return Some(AnyInstruction::AccountSetKeys { account: account("A"), keys });
        }
        ["dismiss", name] => {
            let clerk = restricted_key::Key { owner: actor("A"), key: key(name) };
            return Some(restricted_key::Instruction::Revoke(clerk).into());
        }
        ["submit", name, by] => Instruction::Submit { terms: terms(name), by: key(by) },
        ["approve", name, keys] => Instruction::Approve { terms: terms(name), keys: listed(keys.split(',').map(key)) },
        ["reject", name, by] => {
            let Terms { owner, reference, .. } = terms(name);
            Instruction::Reject { owner, reference, by: key(by) }
        }
        ["execute", name] => terms(name).execute(),
        _ => return None,
    };
    Some(instruction.into())
}

#[test]
fn nodes_execute_a_request_once_when_its_approvals_reach_the_threshold() {
    SCRIPT.play(
        "officers | by x submit rent x | show due => none | by x approve rent x | by x approve rent x => approval_already_given
         by E execute rent; pay A B 30 CZK => approval_incomplete | show due => none
         by z approve rent z | nodes | show CZK of A B => 70 130 | show due => none
         by E execute rent; pay A B 30 CZK => approval_executed | by y approve rent y => approval_executed
         by x submit rent:later x => approval_executed | by x reject rent x => approval_executed
         wait 300d | by x submit rent x => approval_executed",
    );
    Script { protocol: 3, ..SCRIPT }.check("submit rent A", "refused 0 protocol_not_active");
}

#[test]
fn an_execution_has_exactly_the_approved_instructions() {
    SCRIPT.play(APPROVED).play(
        "by E execute rent => approval_instructions_differ
         by E execute rent; pay A B 31 CZK => approval_instructions_differ
         by E execute rent; pay A B 30 CZK; pay A B 30 CZK => approval_instructions_differ
         by E execute rent; execute rent; pay A B 30 CZK => approval_instructions_differ
         by B label B shop; execute rent; pay A B 30 CZK => approval_instructions_differ
         by E pay A B 30 CZK; execute rent => unauthorised | by E pay A B 30 CZK => unauthorised
         show CZK of A => 100 | by E execute rent; pay A B 30 CZK | show CZK of A => 70",
    );
}

#[test]
fn the_signatures_of_an_execution_authorise_nothing() {
    SCRIPT.play(
        "submit theft A; approve theft A | by B execute theft; pay B A 5 CZK => unauthorised
         by B permit B till transfer 5CZK | by till execute theft; pay B A 5 CZK => unauthorised | show CZK of B => 100",
    );
}

#[test]
fn only_own_keys_that_sign_approve_and_only_the_stored_terms() {
    SCRIPT.play(
        "officers | by B submit rent B => unauthorised | by B submit rent x => unauthorised
         by x approve rent x => no_approval_request | by x submit rent x
         by x approve rent x,y => unauthorised | by B approve rent B => unauthorised
         by x approve rent x,x | show due => none
         by y approve rent:more y => approval_conflict | by y approve rent:later y => approval_conflict
         by x submit rent:more x => approval_conflict | by y submit rent:later y => approval_repeated",
    );
}

#[test]
fn a_restricted_key_submits_and_withdraws_its_own_request_but_approves_nothing() {
    SCRIPT.play(
        "officers | by x,y permit A clerk transfer 5CZK; permit A other transfer 5CZK
         by clerk submit rent clerk; submit theft clerk | by clerk approve rent clerk => key_not_permitted
         by other reject rent other => key_not_permitted | by clerk reject rent clerk
         by x,y dismiss clerk | by clerk reject theft clerk => unauthorised",
    );
}

#[test]
fn one_key_rejects_for_good() {
    SCRIPT.play(APPROVED).play(
        "by B reject rent B => unauthorised | by z reject rent z | show due => none
         by E execute rent; pay A B 30 CZK => approval_rejected | by z approve rent z => approval_rejected
         by x submit rent:later x => approval_rejected",
    );
}

#[test]
fn a_request_stays_void_when_earlier_keys_return() {
    SCRIPT.play(APPROVED).play(
        "by x,y keys A A2 | by E execute rent; pay A B 30 CZK => approval_void
         by A2 officers | by E execute rent; pay A B 30 CZK => approval_void | by z approve rent z => approval_void",
    );
    SCRIPT.play("officers | by x,y keys A A2; submit rent x; approve rent x,y => unauthorised");
}

#[test]
fn a_refused_execution_is_tried_again_until_the_request_expires() {
    let short =
        format!("{APPROVED} | by x,y burn 71 CZK A | by E execute rent; pay A B 30 CZK => short | mint 1 CZK A");
    SCRIPT.play(&short).play("at +49999 by E execute rent; pay A B 30 CZK | show CZK of B => 130");
    SCRIPT.play(&short).play(
        "at +50000 by E execute rent; pay A B 30 CZK => approval_expired | show due => 4000
         at +3600000 pay B C 1 CZK | show due => none | by x submit rent:later x => approval_expired",
    );
    let (_, state) = SCRIPT.history(&format!("{APPROVED} | at +10800000 pay B C 1 CZK"));
    assert!(!state.keys().any(|key| matches!(key, StateKey::Approvals(_))), "it is deleted");
}

#[test]
fn an_institution_approves_with_its_operator_keys() {
    SCRIPT.play(
        "by BK submit issue BK => unauthorised | by YZ submit issue YZ | nodes | show CZK of C => 100
         by YZ approve issue YZ | nodes | show CZK of C => 107",
    );
}

#[test]
fn malformed_and_late_requests_and_those_of_a_frozen_account_are_refused() {
    SCRIPT.play(
        "submit nested A => approval_malformed | submit empty A => approval_malformed
         submit :unnamed A => approval_malformed | freeze A new; submit rent A => account_frozen
         at +50000 submit rent A => time_passed",
    );
}

#[test]
fn the_invariant_and_both_audits_notice_tampering() {
    let forged = |value: &mut StateValue| {
        if let StateValue::Approvals(state) = value {
            state.approvals = listed([key("z"), key("z")]);
        }
    };
    assert!(SCRIPT.play(APPROVED).audit_after(forged).contains("is inconsistent"));
    let executed = format!("{APPROVED} | by E execute rent; pay A B 30 CZK");
    assert_eq!(SCRIPT.audit_history(&executed, |_| {}), Vec::<String>::new());
    assert_eq!(SCRIPT.audit_history(&executed, forged).len(), 1);

    let entry = StateKey::Approvals(terms("rent").key());
    let value = |program: &str| SCRIPT.history(program).1.remove(&entry).unwrap();
    let (pending, approved, executed) = (value("officers | by x submit rent x"), value(APPROVED), value(&executed));
    let holds = |before: &StateValue, changed: &StateValue| {
        invariant_holds(checks::requests_only_advance, after("9000"), entry, (Some(before), Some(changed)))
    };
    assert!(holds(&pending, &approved) && holds(&approved, &executed));
    assert!(!holds(&pending, &executed) && !holds(&executed, &approved) && !holds(&approved, &pending));
}

#[test]
fn the_effects_are_the_recorded_ones() {
    let page = include_str!("../../../../docs/reference/ledger/effect-digests.md");
    let (executed, rejected) =
        (format!("{APPROVED} | by E execute rent; pay A B 30 CZK"), format!("{APPROVED} | by z reject rent z"));
    check_recorded(SCRIPT, page, &[("approval executed", &executed), ("approval rejected", &rejected)]);
}
