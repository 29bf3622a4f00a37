use super::*;
use crate::execution::listed;
use crate::state::StateRead;
use crate::testing::{Script, account, check_recorded};
use syndic_types::families::sealed::{Envelope, Note};
use syndic_types::hash::Digest;

/// `register YZ 1` publishes a key that is this byte throughout, and takes an auditor's. `attach A B 2` has two
/// readers.
const SCRIPT: Script = Script { protocol: 3, verbs };

fn verbs(words: &[&str]) -> Option<Any> {
    let key = |byte: &&str| [byte.parse().unwrap(); 32];
    let instruction = match *words {
        ["register", code, own, ref auditor @ ..] => Instruction::Register {
            institution: code.parse().unwrap(),
            key: key(&own),
            auditor: auditor.first().map(key),
        },
        ["attach", payer, payee, readers] => {
            let envelope = |reader| Envelope { reader: [reader; 32], ciphertext: vec![9; 80].try_into().unwrap() };
            let note =
                Note { commitment: Digest::ZERO, envelopes: listed((0..readers.parse().unwrap()).map(envelope)) };
            Instruction::Attach { payer: account(payer), payee: account(payee), note }
        }
        _ => return None,
    };
    Some(instruction.into())
}

#[test]
fn an_institution_publishes_and_replaces_its_own_keys() {
    let mut world = SCRIPT.play("by BK,A register YZ 1 2 => unauthorised");
    for (step, key, auditor) in [("by YZ register YZ 1 2", [1; 32], Some([2; 32])), ("register YZ 3", [3; 32], None)] {
        let stored = world.play(step).get(&StateKey::Sealed(Key("YZ".parse().unwrap()))).unwrap();
        assert_eq!(stored, Some(StateValue::Sealed(Box::new(State { version: Version, key, auditor }))));
    }
    Script { protocol: 2, ..SCRIPT }
        .play("register YZ 1 => protocol_not_active | pay A B 1 CZK; attach A B 1 => protocol_not_active");
}

#[test]
fn a_note_directly_follows_its_transfer_or_nothing_is_paid() {
    SCRIPT.play(
        "attach A B 1 => sealed_note_misplaced | attach A B 1; pay A B 1 CZK => sealed_note_misplaced
         pay A C 1 CZK; attach A B 1 => sealed_note_misplaced | pay B A 1 CZK; attach A B 1 => sealed_note_misplaced
         pay A B 1 CZK; attach A B 0 => sealed_note_misplaced
         pay A B 1 CZK; attach A B 1; attach A B 1 => sealed_note_misplaced
         by B pay A B 1 CZK; attach A B 1 => unauthorised | show CZK of A B => 100 100
         by A pay A B 1 CZK; attach A B 4; pay A C 2 CZK; attach A C 1 | show CZK of A B C => 97 101 102",
    );
}

#[test]
fn a_note_to_its_own_payer_stands_alone_from_protocol_5_on() {
    Script { protocol: 4, ..SCRIPT }.play("attach A A 1 => sealed_note_misplaced");
    Script { protocol: 5, ..SCRIPT }.play(
        "by A attach A A 1; attach A A 4 | by B attach A A 1 => unauthorised | attach A A 0 => sealed_note_misplaced
         attach A B 1 => sealed_note_misplaced",
    );
}

#[test]
fn a_sealed_transfer_is_frozen_like_any_other() {
    SCRIPT.play(
        "freeze B new | pay A B 1 CZK; attach A B 1 | pay B A 1 CZK; attach B A 1 => account_frozen
         freeze C all | pay A C 1 CZK; attach A C 1 => account_frozen",
    );
}

#[test]
fn the_effects_are_the_recorded_ones() {
    let page = include_str!("../../../../docs/reference/ledger/effect-digests.md");
    check_recorded(SCRIPT, page, &[("sealed note", "register YZ 1 2 | pay A B 5 CZK; attach A B 2 | attach A B 2")]);
}
