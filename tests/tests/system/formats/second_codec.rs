//! The wire format has two implementations that share nothing but `docs/reference/wire-format.md`, and they agree: on fixed
//! values, on values made at random by the page, and on bytes that break a rule of it.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't read the page has failed")]

use std::collections::BTreeMap;
use syndic_sim::simulation::random::Random;
use syndic_tests::fuzz::codec::{Agreement, TYPES};
use syndic_tests::second_codec;
use syndic_tests::second_codec::Schema;

/// How many values of each type are made.
const VALUES: u32 = 3_000;

#[test]
fn the_codec_and_the_page_encode_every_value_to_the_same_bytes() {
    let schema = Schema::of_the_page();
    let mut random = Random::new(0x0dd_c0de);
    for (name, agreement) in TYPES {
        for _ in 0..syndic_testkit::suite_or_soak(VALUES / 4, VALUES) {
            let value = schema.made(name, &mut random);
            let bytes = second_codec::encode(&value);
            assert_eq!(schema.decode(name, &bytes), Ok(value), "the page does not read what it writes");
            assert!(agreement(&bytes), "{name}: a value made by the page is refused: {}", hex::encode(&bytes));
        }
    }
}

#[test]
fn what_breaks_a_rule_of_the_page_is_refused_by_both() {
    let schema = Schema::of_the_page();
    let mut random = Random::new(0xbad_c0de);
    let mut refused: BTreeMap<&str, u32> = BTreeMap::new();
    for (name, agreement) in TYPES {
        for _ in 0..VALUES {
            let bytes = second_codec::encode(&schema.with_breaches(name, &mut random, 30));
            if let Err(fault) = schema.decode(name, &bytes) {
                *refused.entry(fault.rule).or_default() += 1;
            }
            // Both see the same, whatever it is.
            agreement(&bytes);
        }
    }
    let rules = [
        "a code has its characters",
        "a code has its length",
        "a known tag",
        "a known version",
        "an integer fits its width",
        "at most 20 digits",
        "no more than the bound",
        "text without control characters",
    ];
    for rule in rules {
        assert!(refused.get(rule).is_some_and(|count| *count > 20), "{rule}: {refused:?}");
    }
}

#[test]
fn every_single_byte_of_a_value_can_be_changed_cut_or_doubled_and_both_say_the_same() {
    let schema = Schema::of_the_page();
    let mut random = Random::new(0xb17e);
    for (name, agreement) in TYPES {
        for _ in 0..syndic_testkit::suite_or_soak(2, 8) {
            let bytes = second_codec::encode(&schema.made(name, &mut random));
            for place in 0..bytes.len().min(400) {
                for change in [0x01, 0x80, 0xff] {
                    let mut changed = bytes.clone();
                    changed[place] ^= change;
                    agreement(&changed);
                }
                let mut longer = bytes.clone();
                longer.insert(place, bytes[place]);
                agreement(&longer);
                assert!(!agreement(&bytes[..place]), "{name}: the beginning of a value is a value");
            }
        }
    }
}

/// The types whose encodings the page's vectors are.
#[test]
fn both_implementations_read_every_vector_of_the_page() {
    let page = include_str!("../../../../docs/reference/wire-format.md").split("\n## Vectors\n").nth(1).unwrap();
    let types: BTreeMap<&str, Agreement> = TYPES.iter().copied().collect();
    let mut read = 0;
    for line in page.lines().filter(|line| line.starts_with("| ") && line.contains(" | `")) {
        let cells: Vec<&str> = line.split('|').map(|cell| cell.trim().trim_matches('`')).collect();
        let kind = match cells[1] {
            "transaction" | "transaction of two instructions" => "signed_transaction",
            "receipt applied" | "receipt refused" => "receipt",
            "state key of a holding" => "state_key",
            "state value of a holding" => "state_value",
            "vote message" => "message",
            "finalization" => "certificate",
            "attestation certificate" => "attestation_certificate",
            name @ ("block" | "proposal" | "vote") => name,
            _ => continue,
        };
        assert!(types[kind](&hex::decode(cells[2]).unwrap()), "{}", cells[1]);
        read += 1;
    }
    assert_eq!(read, 12, "the page's vectors");
}

#[test]
fn every_type_of_the_page_is_compared_or_part_of_one_that_is() {
    let schema = Schema::of_the_page();
    let page = include_str!("../../../../docs/reference/wire-format.md");
    let block = page.split("```text\n").nth(1).unwrap().split("```").next().unwrap();
    let words: Vec<&str> = block.split(|letter: char| !letter.is_alphanumeric() && letter != '_').collect();
    for name in schema.names() {
        let times = words.iter().filter(|word| **word == name).count();
        assert!(TYPES.iter().any(|(known, _)| *known == name) || times > 1, "nothing on the page uses {name}");
    }
}
