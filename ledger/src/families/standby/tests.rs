mod model;

use super::checks::keys_stay_apart;
use crate::testing::{Script, check_recorded, invariant_holds, key};
use syndic_types::codec::Version;
use syndic_types::families::standby::{Instruction as Own, Key, Registration, State};
use syndic_types::genesis::Candidate;
use syndic_types::hash::{self, Context, Digest};
use syndic_types::instruction::Instruction;
use syndic_types::numbers::{Epoch, Timestamp};
use syndic_types::reveal::RevealAnchor;
use syndic_types::signature::SecretKey;
use syndic_types::state::{StateKey, StateValue};

/// `standby YZ LINK VOTE` registers these keys, and takes `unproved`, `for BK` (the proof is for another institution) or `empty`
/// (a reveal chain without links). `unstandby YZ` removes the standby, `takeover YZ EPOCH` takes over, `candidate YZ VOTE` stands
/// with a key, and `ready YZ in EPOCH` declares readiness. `_` in the name of a key is a space.
const SCRIPT: Script = Script { protocol: 4, verbs };
/// YZ's candidate has the vote key `one`, and its standby has `two`.
const PAIR: &str = "candidate YZ one | standby YZ link two";

fn secret(name: &str) -> SecretKey {
    SecretKey::from_seed(hash::hash(Context::Document, name.replace('_', " ").as_bytes()).as_bytes())
}

fn candidate(name: &str) -> Candidate {
    let reveal = RevealAnchor { anchor: Digest::ZERO, links: 1, epoch: Epoch::ZERO };
    Candidate { vote_key: secret(name).public(), reveal }
}

fn verbs(words: &[&str]) -> Option<Instruction> {
    let epoch = |number: &str| Epoch::new(number.parse().unwrap());
    Some(match *words {
        ["standby", by, link, vote, ref options @ ..] => {
            let proved_for = if let ["for", other] = *options { other } else { by };
            let mut registration = Registration::new(proved_for.parse().unwrap(), &secret(link), candidate(vote));
            match *options {
                ["unproved"] => registration.link_proof = None,
                ["empty"] => registration.candidate.reveal.links = 0,
                ["declining"] => registration.candidate.reveal = registration.candidate.reveal.declining(true),
                _ => {}
            }
            Own::Set { by: by.parse().unwrap(), standby: Some(registration) }.into()
        }
        ["unstandby", by] => Own::Set { by: by.parse().unwrap(), standby: None }.into(),
        ["takeover", by, number] => Own::TakeOver { by: by.parse().unwrap(), epoch: epoch(number) }.into(),
        ["candidate", by, vote] => Instruction::Stand { by: by.parse().unwrap(), candidate: Some(candidate(vote)) },
        ["ready", by, "in", number, ref options @ ..] => {
            let links = u32::from(!options.contains(&"empty"));
            let reveal = RevealAnchor { epoch: epoch(number), links, ..candidate("any").reveal };
            let reveal = reveal.declining(options.contains(&"declining"));
            Instruction::Ready { by: by.parse().unwrap(), protocol: 4, reveal }
        }
        _ => return None,
    })
}

#[test]
fn the_machines_swap_at_most_once_in_an_epoch_and_only_the_candidate_declares_readiness() {
    SCRIPT.play(PAIR).play(
        "by one ready YZ in 0 | show YZ => Active 1 stands ready | by two ready YZ in 0 => unauthorised
         by one,YZ,link takeover YZ 0 => unauthorised | by two takeover YZ 0 | show YZ => Active 1 stands
         by one ready YZ in 0 => unauthorised | by two ready YZ in 0
         by two takeover YZ 0 => unauthorised | by one takeover YZ 0 => take_over_repeated
         standby YZ link three | by three takeover YZ 0 => take_over_repeated
         epoch 1 => begun | by three takeover YZ 1 | epoch 2 => begun | by two takeover YZ 2",
    );
    Script { protocol: 3, verbs }
        .play("standby YZ link two => protocol_not_active | takeover YZ 0 => protocol_not_active");
}

#[test]
fn only_a_readiness_declaration_of_protocol_6_declines_to_lead_and_its_machine_can_take_over_again() {
    Script { protocol: 5, verbs }.play(PAIR).play("by one ready YZ in 0 declining => reveal_malformed");
    Script { protocol: 6, verbs }.play(PAIR).play(
        "standby YZ link three declining => reveal_malformed | by one ready YZ in 0 declining empty => reveal_malformed
         by one ready YZ in 0 declining | show YZ => Active 1 stands ready
         by two takeover YZ 0 | epoch 1 => begun | by one takeover YZ 1",
    );
}

#[test]
fn a_take_over_that_arrives_in_another_epoch_is_refused() {
    SCRIPT.play(PAIR).play(
        "by two takeover YZ 1 => take_over_wrong_epoch | epoch 1 => begun | by two takeover YZ 0 => take_over_wrong_epoch",
    );
}

#[test]
fn the_standby_alone_signs_a_take_over_with_readiness() {
    SCRIPT.play(PAIR).play(
        "by two ready YZ in 0; takeover YZ 0 => unauthorised | by one takeover YZ 0; ready YZ in 0 => unauthorised
         by two,YZ standby YZ link three; takeover YZ 0; ready YZ in 0 => unauthorised
         by two takeover YZ 0; ready YZ in 0 | show YZ => Active 1 stands ready",
    );
}

#[test]
fn only_the_operator_registers_and_a_new_link_key_proves_possession() {
    SCRIPT.play(
        "by BK,link,two standby YZ link two => unauthorised | unstandby YZ => no_standby | by two takeover YZ 0 => no_standby
         standby YZ link two unproved => link_key_not_proved | standby YZ link two for BK => link_key_not_proved
         standby YZ link two empty => reveal_malformed | by YZ standby YZ link two | standby YZ link three unproved
         by two takeover YZ 0 => unauthorised | by three unstandby YZ => unauthorised | by YZ unstandby YZ
         by three takeover YZ 0 => no_standby | by two takeover NEW 0 => no_institution
         propose YZ bare:NEW; vote BK 1 yes | by NEW standby NEW link two => candidate_without_node",
    );
}

#[test]
fn no_key_has_two_uses() {
    SCRIPT.play(PAIR).play(
        "standby YZ link one => key_in_use | standby YZ one two => key_in_use | standby YZ other other => key_in_use
         standby YZ node_of_YZ two => key_in_use | standby YZ link node_of_BK => key_in_use
         standby BK link three => key_in_use | standby BK other link => key_in_use
         candidate YZ two => key_in_use | candidate YZ link => key_in_use | candidate BK link => key_in_use
         propose YZ node:BK:link => key_in_use | candidate YZ three | by two takeover YZ 0",
    );
}

#[test]
fn a_standby_cannot_reserve_the_vote_key_of_another_member() {
    SCRIPT.play(PAIR).play("candidate BK two | by two ready BK in 0 | by two takeover YZ 0 => key_in_use");
}

#[test]
fn a_take_over_ends_no_withdrawal_suspension_removal_or_ban() {
    SCRIPT.play(PAIR).play(
        "stand YZ no longer | by two takeover YZ 0 => no_candidate | propose YZ node:YZ:none => candidate_without_node
         stand YZ | accuse YZ notarize:1 notarize:2 | by two takeover YZ 0; ready YZ in 0
         show YZ => Active 1 stands ready barred",
    );
    SCRIPT.play(
        "propose YZ admit:NEW:0; vote BK 1 yes | by NEW standby NEW link two | by NEW stand NEW no longer
         propose YZ suspend:NEW; vote BK 2 yes | by two takeover NEW 0 => institution_inactive
         propose YZ reinstate:NEW; vote BK 3 yes | by NEW stand NEW | by two takeover NEW 0 | by NEW stand NEW no longer
         propose YZ remove:NEW; vote BK 4 yes | epoch 1 => begun | takeover NEW 1 => institution_inactive",
    );
}

#[test]
fn evidence_counts_against_the_key_of_either_machine() {
    let swapped = "standby YZ link two | by two takeover YZ 0";
    SCRIPT.play(swapped).play("epoch 5 => begun | accuse YZ notarize:1 notarize:2");
    // Removing the standby does not hide the key that has the seat.
    SCRIPT.play(swapped).play("unstandby YZ | candidate YZ three | accuse YZ notarize:1 notarize:2");
    SCRIPT.play(swapped).play("unstandby YZ | epoch 2 => begun | accuse YZ notarize:1 notarize:2 => no_offence");
}

#[test]
fn a_take_over_needs_no_quota() {
    SCRIPT.play("room 0 | standby YZ link two | by two takeover YZ 0; ready YZ in 0");
}

#[test]
fn the_invariant_and_both_audits_notice_a_changed_entry() {
    let program = format!("{PAIR} | by two takeover YZ 0 | standby BK other three");
    let changed = |change: fn(&mut State)| {
        move |value: &mut StateValue| {
            if let StateValue::Standby(state) = value {
                change(state);
            }
        }
    };
    let shares_link = changed(|state| state.link_key = key("link"));
    let shares_vote = changed(|state| state.candidate = candidate("two"));
    assert_eq!(SCRIPT.audit_history(&program, |_| {}), [""; 0]);
    for change in [shares_link, shares_vote] {
        assert!(SCRIPT.play(&program).audit_after(change).contains("the standby of YZ"));
        assert!(!SCRIPT.audit_history(&program, change).is_empty());
    }
    assert_eq!(SCRIPT.audit_history(&program, changed(|state| state.took_over = None)).len(), 1);

    let state = State {
        version: Version,
        link_key: key("link"),
        candidate: candidate("two"),
        is_swapped: false,
        took_over: None,
    };
    let holds = |after: State| {
        let [before, after] = [state, after].map(|state| StateValue::Standby(Box::new(state)));
        let entry = StateKey::Standby(Key("YZ".parse().unwrap()));
        invariant_holds(keys_stay_apart, Timestamp::ZERO, entry, (Some(&before), Some(&after)))
    };
    assert!(holds(State { candidate: candidate("three"), ..state }));
    assert!(!holds(State { candidate: candidate("link"), ..state }));
    assert!(!holds(State { took_over: Some(Epoch::ZERO), ..state }));
}

#[test]
fn the_effects_are_the_recorded_ones() {
    let page = include_str!("../../../../docs/reference/ledger/effect-digests.md");
    let program = "standby YZ link two | by two takeover YZ 0; ready YZ in 0 | unstandby YZ";
    check_recorded(SCRIPT, page, &[("standby", program)]);
}
