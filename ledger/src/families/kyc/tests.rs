use super::*;
use crate::state::StateRead;
use crate::testing::{Script, account, after, check_recorded, invariant_holds};
use syndic_types::hash::{self, Context};
use syndic_types::instruction::Instruction as Any;

/// `consent A E EXPIRY` and `unconsent A E` are A's, in favour of E's institution. `rely E A DOCUMENTS` adopts A's
/// check.
const SCRIPT: Script = Script { protocol: 3, verbs };
/// Only an account with a check of level 2 receives GEM.
const GEM: &str = "open E; create GEM BK 0; declare GEM kyc";

fn verbs(words: &[&str]) -> Option<Any> {
    let instruction = match *words {
        ["consent", name, to, expires] => {
            Instruction::Consent { account: account(name), to: account(to), expires: after(expires) }
        }
        ["unconsent", name, to] => Instruction::Withdraw { account: account(name), to: account(to) },
        ["rely", name, on, documents] => {
            let documents = hash::hash(Context::Document, documents.as_bytes());
            Instruction::Rely { account: account(name), on: account(on), documents }
        }
        _ => return None,
    };
    Some(instruction.into())
}

#[test]
fn only_the_accounts_institution_records_and_revokes_its_check() {
    SCRIPT.play(
        "by A,BK identify A 2 passport 1d => unauthorised | identify A 0 passport 1d => kyc_malformed
         at +5000 identify A 2 passport 5000 => time_passed | identify D 2 passport 1d => no_account
         identify A 2 passport 3654d => time_too_far | consent A B 3654d => time_too_far
         by YZ identify A 2 passport 1d | by A,BK unidentify A => unauthorised | by YZ unidentify A
         unidentify A => no_kyc_check",
    );
    Script { protocol: 2, ..SCRIPT }.play("identify A 2 passport 1d => protocol_not_active");
}

#[test]
fn an_asset_that_requires_a_level_reaches_only_accounts_with_a_valid_check() {
    SCRIPT.play(GEM).play(
        "mint 9 GEM A => kyc_level_too_low | identify A 3 passport 9d; mint 9 GEM A
         identify B 1 passport 1d | pay A B 1 GEM => kyc_level_too_low | identify B 2 passport 1d
         at +1d-1 pay A B 2 GEM | at +1d pay A B 1 GEM => kyc_level_too_low | pay B A 1 GEM
         unidentify A | pay B A 1 GEM => kyc_level_too_low | burn 8 GEM A | show GEM => 1",
    );
}

#[test]
fn reliance_needs_the_customers_consent_and_the_same_documents() {
    SCRIPT.play(GEM).play(
        "identify A 2 passport 9d | rely E A passport => no_kyc_consent | by YZ,BK,E consent A E 1d => unauthorised
         consent A A 1d => kyc_malformed | by A consent A E 1d | rely B A passport => no_kyc_consent
         by E unconsent A E => unauthorised | by A unconsent A E | rely E A passport => no_kyc_consent
         consent A E 1d | rely E A licence => kyc_documents_differ | by YZ,A,E rely E A passport => unauthorised
         mint 1 GEM E => kyc_level_too_low | at +1d-1 by BK rely E A passport
         at +1d rely E A passport => no_kyc_consent | at +9d-1 mint 1 GEM E | at +9d mint 1 GEM E => kyc_level_too_low",
    );
}

#[test]
fn reliance_is_one_link_long_and_falls_with_the_check_that_it_adopts() {
    for change in ["unidentify A", "identify A 1 passport 9d", "identify A 2 licence 9d", "unidentify E"] {
        let mut world = SCRIPT.play(GEM);
        world.play(
            "consent A E 1d; consent E B 1d | rely E A passport => no_kyc_check | identify A 2 passport 9d
             rely E A passport | rely B E passport => no_kyc_check | mint 1 GEM E",
        );
        world.play(change).play("mint 1 GEM E => kyc_level_too_low");
    }
}

#[test]
fn a_frozen_customer_can_withdraw_a_consent_but_not_give_one() {
    for grade in ["new", "all"] {
        SCRIPT.play(&format!(
            "consent A B 1d | freeze A {grade} | consent A C 1d => account_frozen | unconsent A B
             identify A 2 passport 1d | unidentify A"
        ));
    }
}

#[test]
fn the_invariant_notices_a_check_that_relies_on_itself() {
    let key = StateKey::Kyc(Key::Check(account("A")));
    let Ok(Some(StateValue::Kyc(state))) = SCRIPT.play("identify A 2 passport 1d").get(&key) else { panic!() };
    let State::Check(check) = *state else { panic!() };
    let holds = |relies_on| {
        let value = StateValue::Kyc(Box::new(State::Check(Check { relies_on, ..check })));
        invariant_holds(checks_are_valid, check.recorded, key, (None, Some(&value)))
    };
    assert_eq!([None, Some(account("A"))].map(holds), [true, false]);
}

#[test]
fn the_effects_are_the_recorded_ones() {
    let page = include_str!("../../../../docs/reference/ledger/effect-digests.md");
    check_recorded(
        SCRIPT,
        page,
        &[(
            "customer check",
            "open E; identify A 2 passport 9d | consent A E 1d | rely E A passport | unconsent A E; unidentify A",
        )],
    );
}
