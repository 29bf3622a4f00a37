use super::*;
use crate::state::StateRead;
use crate::testing::{Script, after, check_recorded, invariant_holds};

const SCRIPT: Script = Script::of(3);

#[test]
fn an_institution_attests_each_topic_once() {
    SCRIPT.play(
        r#"by YZ,A attest BK delivery 7 => unauthorised | by BK attest BK delivery 7 ~ value: 7
           attest BK delivery 8 => attestation_exists ~ Exists(7) | attest BK delivery 7 => attestation_exists
           attest YZ delivery 8 | attest BK rate 0 | attest BK "" 1 => attestation_topic_empty
           propose YZ suspend:BK; vote BK 1 yes | attest BK other 1 => institution_inactive"#,
    );
    Script::of(2).play("attest BK delivery 7 => protocol_not_active");
}

#[test]
fn a_topic_is_free_again_after_the_retention() {
    SCRIPT.play(
        "at +1d attest BK rate 7 | at +401d-1 attest BK rate 8 => attestation_exists | at +401d attest BK rate 8",
    );
}

#[test]
fn the_invariant_notices_an_attestation_that_is_deleted_early() {
    let key = StateKey::Attestation(Key::of("BK".parse().unwrap(), &"rate".parse().unwrap()));
    let entry = SCRIPT.play("at +1d attest BK rate 7").get(&key).unwrap();
    let holds = |now| invariant_holds(attestations_stay, after(now), key, (entry.as_ref(), None));
    assert_eq!(["401d-1", "401d"].map(holds), [false, true]);
}

#[test]
fn the_effects_are_the_recorded_ones() {
    let page = include_str!("../../../../docs/reference/ledger/effect-digests.md");
    check_recorded(SCRIPT, page, &[("attestation", "attest BK rate 7 | attest BK rate 8")]);
}
