//! Where P-256 and SM2 keys can be registered, for every place in which the wire schema has a key.

use crate::testing::{Script, genesis, key};
use std::collections::BTreeSet;
use syndic_types::account::KeySet;
use syndic_types::codec::List;
use syndic_types::families::standby::{self, Registration};
use syndic_types::genesis::{Candidate, Genesis};
use syndic_types::hash::{self, Context, Digest};
use syndic_types::instruction::Instruction;
use syndic_types::numbers::Epoch;
use syndic_types::reveal::RevealAnchor;
use syndic_types::schema::{Body, Field, Schema, Shape};
use syndic_types::scheme::{AnySecretKey, Scheme};
use syndic_types::signature::{PublicKey, SecretKey};

/// A place, a program whose last step registers a key there, and the name of that key.
type Place = (&'static str, &'static str, &'static str);

const CARDS: &str = "create TEA BK 2 voucher; terms TEA balance from C at B until 60000; mint 5 TEA C | ";
const ADMIT: &str = "propose YZ admit:NEW:1";

/// The keys of accounts and operators, and restricted keys.
const ANY_SCHEME: &[Place] = &[
    ("AccountOpen.keys.keys.key", "open D", "D"),
    ("AccountSetKeys.keys.keys.key", "keys A new", "new"),
    ("GiftClaim.to.New.keys.keys.key", "sponsor YZ 1 | give A 9 CZK for 3 until 50000 | claim new X", "X"),
    ("KeyRecovery.action.Start.keys.keys.key", "recover A new", "new"),
    ("Propose.changes.Admit.operator.keys.key", ADMIT, "NEW"),
    ("Propose.changes.SetOperatorKeys.operator.keys.key", "propose YZ keys:BK:new", "new"),
    ("RestrictedKey.Grant.key", "permit A till transfer 50CZK", "till"),
];

const ED25519_ONLY: &[Place] = &[
    ("Card.Issue.card", "card code1 issue C 5", "code1"),
    ("Card.Pay.code", "card code1 issue C 5 | card code1 pay B 5 of 5 new", "new"),
    ("Card.Reissue.replacement", "card code1 issue C 5 | card code1 reissue 5 new", "new"),
    ("GiftCreate.key", "give A 9 CZK for 3 until 50000", "link"),
    ("Propose.changes.Admit.candidate.vote_key", ADMIT, "vote of NEW"),
    ("Propose.changes.Admit.node_key", ADMIT, "node of NEW"),
    ("Propose.changes.SetNodeKey.node_key", "propose YZ node:BK:new", "new"),
    ("Stand.candidate.vote_key", "stand YZ as NEW", "vote of NEW"),
    ("Standby.Set.standby.candidate.vote_key", "standby", "standby vote"),
    ("Standby.Set.standby.link_key", "standby", "standby link"),
    (
        "VoucherShow.code",
        "create TEA BK 0 voucher | terms TEA 5 from C at B until 60000 | mint 2 TEA A | present A TEA code1 until 60000",
        "code1",
    ),
];

/// These places only name a key that is registered already.
const REFERENCES: &[&str] = &[
    "Agreement.Sign.keys",
    "Approvals.Approve.keys",
    "Approvals.Reject.by",
    "Approvals.Submit.by",
    "Direct.Claim.gift",
    "Card.Cancel.card",
    "Card.Convert.card",
    "Card.Issue.till",
    "Card.Pay.card",
    "Card.Refund.code",
    "Card.Reissue.card",
    "Contract.Sign.keys",
    "GiftClaim.gift",
    "GiftReturn.gift",
    "Payout.Prepare.by",
    "RestrictedKey.Revoke.key",
    "VoucherAccept.code",
    "VoucherReverse.code",
    "VoucherWithdraw.code",
];

fn verbs(words: &[&str]) -> Option<Instruction> {
    let ["standby"] = words else { return crate::testing::families::card::verbs(words) };
    let by = "YZ".parse().unwrap();
    let link = SecretKey::from_seed(hash::hash(Context::Document, b"standby link").as_bytes());
    let reveal = RevealAnchor { anchor: Digest::ZERO, links: 1, epoch: Epoch::ZERO };
    let registration = Registration::new(by, &link, Candidate { vote_key: key("standby vote"), reveal });
    Some(standby::Instruction::Set { by, standby: Some(registration) }.into())
}

fn fingerprints() -> [PublicKey; 2] {
    [Scheme::P256, Scheme::Sm2].map(|scheme| AnySecretKey::from_bytes(scheme, &[1; 32]).unwrap().public())
}

/// Collects the paths of variant and field names that lead to a key. `within` stops the search at recursive types.
fn find_keys(shape: &Shape, path: &[&str], within: &[(&str, &str)], found: &mut BTreeSet<String>) {
    let definition = match *shape {
        Shape::List(_, item) | Shape::Option(item) => return find_keys(item, path, within, found),
        Shape::Tuple(items) => return items.iter().for_each(|item| find_keys(item, path, within, found)),
        Shape::Named(definition) => definition(),
        _ => return,
    };
    if definition.name == "PublicKey" {
        found.insert(path.iter().copied().filter(|name| !name.is_empty()).collect::<Vec<_>>().join("."));
        return;
    }
    if within.contains(&(definition.module, definition.name)) {
        return;
    }
    let mut within = within.to_vec();
    within.push((definition.module, definition.name));
    let variants: Vec<(&str, &[Field])> = match definition.body {
        Body::Alias(fields) | Body::Struct(fields) => vec![("", fields)],
        Body::Enum(variants) => variants.iter().map(|variant| (variant.name, variant.fields)).collect(),
    };
    for (variant, fields) in variants {
        for field in fields {
            let mut path = path.to_vec();
            path.extend([variant, field.name]);
            find_keys(&field.shape, &path, &within, found);
        }
    }
}

#[test]
fn every_key_in_the_schema_of_instructions_is_covered_here() {
    let mut found = BTreeSet::new();
    find_keys(&Instruction::SHAPE, &[], &[], &mut found);
    let listed = ANY_SCHEME.iter().chain(ED25519_ONLY).map(|place| place.0).chain(REFERENCES.iter().copied());
    assert_eq!(found, listed.map(str::to_owned).collect::<BTreeSet<String>>());
}

#[test]
fn only_protocol_4_registers_fingerprints_and_only_for_accounts_and_operators() {
    for (places, allows) in [(ANY_SCHEME, true), (ED25519_ONLY, false)] {
        for &(place, program, name) in places {
            let (protocols, setup) = match program {
                "standby" => (4..=4, ""),
                _ if place.starts_with("Card.") => (5..=5, CARDS),
                _ => (3..=4, ""),
            };
            let program = &format!("{setup}{program}");
            for protocol in protocols {
                let outcome = |new| Script { protocol, verbs }.outcome_with_key(program, key(name), new);
                assert_eq!(outcome(key(name)), "applied", "{place}, protocol {protocol}");
                let expected = if allows && protocol == 4 { "applied" } else { "refused 0 bad_keys" };
                assert_eq!(fingerprints().map(outcome), [expected; 2], "{place}, protocol {protocol}");
            }
        }
    }
}

#[test]
fn a_genesis_has_fingerprints_only_under_protocol_4_and_never_for_nodes() {
    let [fingerprint, _] = fingerprints();
    let is_valid = |protocol: u32, change: &dyn Fn(&mut Genesis)| {
        let mut genesis = genesis();
        genesis.parameters.protocol = protocol;
        change(&mut genesis);
        genesis.check().is_ok()
    };
    let account = |genesis: &mut Genesis| {
        let mut accounts = genesis.accounts.to_vec();
        accounts[0].keys = KeySet::single(fingerprint);
        genesis.accounts = List::try_from(accounts).unwrap();
    };
    let operator = |genesis: &mut Genesis| {
        let mut institutions = genesis.institutions.to_vec();
        institutions[0].operator = KeySet::single(fingerprint);
        genesis.institutions = List::try_from(institutions).unwrap();
    };
    let node = |genesis: &mut Genesis| {
        let mut institutions = genesis.institutions.to_vec();
        institutions[0].node_key = Some(fingerprint);
        genesis.institutions = List::try_from(institutions).unwrap();
    };
    assert!(is_valid(3, &|_| {}) && is_valid(4, &account) && is_valid(4, &operator));
    assert!(!is_valid(3, &account) && !is_valid(3, &operator) && !is_valid(4, &node));
}
