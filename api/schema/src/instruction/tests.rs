use super::*;
use syndic_types::instruction::Instruction;

const DIGEST: &str = "aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa";

fn account(number: u64) -> String {
    syndic_types::account::AccountId { institution: "YZ".parse().unwrap(), number: number.into() }.to_string()
}

fn key(seed: u8) -> String {
    syndic_types::signature::SecretKey::from_seed(&[seed; 32]).public().to_string()
}

fn samples() -> Vec<String> {
    let (one, two, key_one, key_two) = (account(1), account(2), key(1), key(2));
    vec![
        format!(r#"{{"kind":"account-open","account":"{one}","keys":[{{"key":"{key_one}","weight":1}}],"threshold":1,"label":"Rent"}}"#),
        format!(
            r#"{{"kind":"account-set-keys","account":"{one}","keys":[{{"key":"{key_one}","weight":1}},{{"key":"{key_two}","weight":2}}],"threshold":3}}"#
        ),
        format!(r#"{{"kind":"account-freeze","account":"{one}","grade":"hold-all","reason":"court order"}}"#),
        format!(r#"{{"kind":"account-unfreeze","account":"{one}"}}"#),
        format!(r#"{{"kind":"account-close","account":"{one}"}}"#),
        format!(r#"{{"kind":"account-label","account":"{one}","label":""}}"#),
        r#"{"kind":"asset-create","asset":"CZK","issuer":"YZ","asset_kind":"currency","decimals":2,"name":"Koruna","supply_max":"18446744073709551615","can_freeze":true}"#
            .to_owned(),
        format!(r#"{{"kind":"asset-mint","asset":"CZK","to":"{one}","amount":"9007199254740993"}}"#),
        format!(r#"{{"kind":"asset-burn","asset":"CZK","from":"{one}","amount":"1"}}"#),
        format!(r#"{{"kind":"asset-freeze-holder","account":"{one}","grade":"hold-new","asset":"CZK"}}"#),
        format!(r#"{{"kind":"asset-freeze-holder","account":"{one}","asset":"CZK"}}"#),
        format!(
            r#"{{"kind":"transfer","asset":"CZK","from":"{one}","to":"{two}","amount":"245200","run":"2026-11","order":"29401","end_to_end_id":"E1","remittance":"rent","refundable_until":"5"}}"#
        ),
        format!(r#"{{"kind":"transfer","asset":"CZK","from":"{one}","to":"{two}","amount_min":"1","amount_max":"2"}}"#),
        format!(r#"{{"kind":"transfer","asset":"CZK","from":"{one}","to":"{two}","keep":"0"}}"#),
        format!(
            r#"{{"kind":"split","asset":"CZK","from":"{one}","amount":"100","parts":[{{"to":"{two}","amount":"1"}},{{"to":"{two}","basis_points":5000}},{{"to":"{two}","rest":true}}]}}"#
        ),
        format!(r#"{{"kind":"refund","amount":"1","payment":"{DIGEST}","payment_instruction":0,"sequence":1,"reason":"damaged"}}"#),
        format!(
            r#"{{"kind":"require","account":"{one}","asset":"CZK","amount":"1","requirement":"balance-at-least"}}"#
        ),
        format!(r#"{{"kind":"require","account":"{one}","asset":"CZK","amount":"1","requirement":"balance-at-most"}}"#),
        format!(r#"{{"kind":"require","account":"{one}","requirement":"account-active"}}"#),
        r#"{"kind":"require","asset":"CZK","amount":"1","requirement":"supply-is"}"#.to_owned(),
        r#"{"kind":"require","requirement":"time","time_from":"1","time_until":"2"}"#.to_owned(),
        format!(r#"{{"kind":"record-put","by":"{one}","document":"sha256:{DIGEST}","topic":"deed","supersedes":"blake3:{DIGEST}"}}"#),
        r#"{"kind":"delegate","by":"YZ","approvals":["AB","CD"]}"#.to_owned(),
        format!(
            r#"{{"kind":"auction-create","from":"{one}","give":[{{"asset":"TEA","amount":"1"}}],"want":[{{"asset":"CZK","amount":"5"}}],"step":"2","time_until":"9"}}"#
        ),
        format!(
            r#"{{"kind":"auction-create","from":"{one}","give":[{{"asset":"TEA","amount":"1"}}],"want":[{{"asset":"CZK","amount":"5"}}],"start":"9","step":"2","every":"60000","time_until":"9"}}"#
        ),
        format!(
            r#"{{"kind":"auction-create","from":"{one}","give":[{{"asset":"TEA","amount":"1"}}],"want":[{{"asset":"CZK","amount":"5"}}],"deposit":"2","reveal_until":"10","is_second_price":true,"time_until":"9"}}"#
        ),
        format!(r#"{{"kind":"auction-seal","auction":"{DIGEST}:0","by":"{one}","seal":"{DIGEST}"}}"#),
        format!(r#"{{"kind":"auction-reveal","auction":"{DIGEST}:0","by":"{one}","amount":"7","salt":"{DIGEST}"}}"#),
        format!(
            r#"{{"kind":"request-create","to":"{one}","asset":"CZK","amount":"5","from":"{two}","count":"1","time_until":"9","reference":"17","note":"rent"}}"#
        ),
        format!(r#"{{"kind":"request-create","to":"{one}","asset":"CZK","time_until":"9"}}"#),
        format!(r#"{{"kind":"request-pay","request":"{DIGEST}:0","by":"{one}","amount":"7"}}"#),
        format!(r#"{{"kind":"request-cancel","request":"{DIGEST}:3"}}"#),
        format!(r#"{{"kind":"voucher-show","from":"{one}","asset":"TEA","amount":"1","code":"{key_one}","time_until":"9"}}"#),
        format!(r#"{{"kind":"record-batch","by":"YZ","document":"blake3:{DIGEST}","count":"3"}}"#),
    ]
}

#[test]
fn every_kind_of_instruction_reads_and_writes_to_the_same_text() {
    for sample in samples() {
        let fields: InstructionFields = serde_json::from_str(&sample).unwrap();
        let instruction = Instruction::try_from(&fields).unwrap_or_else(|error| panic!("{sample}: {error}"));
        let before: serde_json::Value = serde_json::from_str(&sample).unwrap();
        let after = serde_json::to_value(InstructionFields::from(&instruction)).unwrap();
        assert_eq!(before, after);
        assert!(!meaning(&instruction, &|_| Some(2)).is_empty());
    }
}

#[test]
fn every_field_that_a_kind_does_not_use_is_refused() {
    let samples = samples();
    for sample in &samples {
        let own: InstructionFields = serde_json::from_str(sample).unwrap();
        for other in &samples {
            let mut mixed: serde_json::Value = serde_json::from_str(sample).unwrap();
            let foreign: serde_json::Value = serde_json::from_str(other).unwrap();
            let missing: Vec<_> =
                foreign.as_object().unwrap().iter().filter(|(name, _)| mixed.get(name.as_str()).is_none()).collect();
            let Some((name, value)) = missing.first() else { continue };
            mixed[name.as_str()] = (*value).clone();
            let mixed: InstructionFields = serde_json::from_value(mixed).unwrap();
            match Instruction::try_from(&mixed) {
                // The field is an optional one of this kind.
                Ok(instruction) => assert_ne!(instruction, Instruction::try_from(&own).unwrap(), "{name} of {mixed:?}"),
                Err(error) => assert!(!error.to_string().is_empty()),
            }
        }
    }
}

#[test]
fn faults_name_their_field() {
    let check = |text: &str, expected: &str| {
        let fields: InstructionFields = serde_json::from_str(text).unwrap();
        assert_eq!(Instruction::try_from(&fields).unwrap_err().field(), expected, "{text}");
    };
    let one = account(1);
    check(r#"{"kind":"account-close"}"#, "account");
    check(r#"{"kind":"account-close","account":"YZ00-1"}"#, "account");
    check(&format!(r#"{{"kind":"account-close","account":"{one}","amount":"1"}}"#), "amount");
    check(
        &format!(r#"{{"kind":"transfer","from":"{one}","to":"{one}","asset":"CZK","amount":"1","keep":"1"}}"#),
        "keep",
    );
    check(
        &format!(r#"{{"kind":"transfer","from":"{one}","to":"{one}","asset":"CZK","amount_min":"1"}}"#),
        "amount_max",
    );
    check(
        &format!(r#"{{"kind":"transfer","from":"{one}","to":"{one}","asset":"CZK","amount":"1","run":"x"}}"#),
        "order",
    );
    check(
        &format!(r#"{{"kind":"split","from":"{one}","asset":"CZK","amount":"1","parts":[{{"to":"{one}"}}]}}"#),
        "parts",
    );
    check(&format!(r#"{{"kind":"record-put","by":"{one}","document":"md5:00"}}"#), "document");
    check(r#"{"kind":"record-put","by":"yz","document":"x"}"#, "by");
    check(&format!(r#"{{"kind":"account-open","account":"{one}","keys":[]}}"#), "keys");
}

#[test]
fn a_transfer_reads_as_a_sentence() {
    let fields: InstructionFields = serde_json::from_str(&samples()[11]).unwrap();
    let instruction = Instruction::try_from(&fields).unwrap();
    let expected = format!(
        "{} pays 2452.00 CZK to {}, order 29401 of run 2026-11, end-to-end id E1: rent",
        account(1),
        account(2)
    );
    assert_eq!(meaning(&instruction, &|_| Some(2)), expected);
}

#[test]
fn a_proposal_names_every_operator_key_with_its_weight() {
    use syndic_types::account::{KeySet, WeightedKey};
    let keys = [1, 2].map(|seed| WeightedKey { key: key(seed).parse().unwrap(), weight: seed.into() });
    let operator = KeySet { threshold: 3, keys: keys.to_vec().try_into().unwrap() };
    let change = syndic_types::governance::Change::SetOperatorKeys { institution: "YZ".parse().unwrap(), operator };
    let (one, two) = (key(1), key(2));
    assert_eq!(
        change_meaning(&change),
        format!("set the operator keys of YZ to {one} (weight 1), {two} (weight 2), with threshold 3")
    );
}
