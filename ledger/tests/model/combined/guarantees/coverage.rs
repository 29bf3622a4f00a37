//! What a run must apply, derived from the wire schema: every variant of every enum that an instruction can contain.
//! Each permission must also sign in place of its owner's keys.

use super::*;
use std::fmt;
use syndic_types::codec;
use syndic_types::schema::{Body, Definition, Schema, Shape, Variant};

/// The enums whose variants matter only to consensus or to a contract's own code.
const OPAQUE: [&str; 4] = ["ElectionMethod", "Testimony", "vote::Subject", "contract::Parameter"];

fn kind(definition: &Definition, variant: &Variant) -> Option<String> {
    let name = format!("{}::{}", definition.module.rsplit("::").next().unwrap(), definition.name);
    (!OPAQUE.iter().any(|each| name.ends_with(each))).then(|| format!("{name}::{}", variant.name))
}

fn signature_with(permission: Permission) -> String {
    format!("a signature with {permission:?}")
}

/// Collects the kinds that a value of this shape can have.
fn collect(shape: &Shape, kinds: &mut BTreeSet<String>) {
    match *shape {
        Shape::List(_, item) | Shape::Option(item) => collect(item, kinds),
        Shape::Tuple(items) => items.iter().for_each(|item| collect(item, kinds)),
        Shape::Named(definition) => match definition().body {
            Body::Alias(fields) | Body::Struct(fields) => fields.iter().for_each(|field| collect(&field.shape, kinds)),
            Body::Enum(variants) => {
                for variant in variants {
                    if kind(definition(), variant).is_some_and(|kind| kinds.insert(kind)) {
                        variant.fields.iter().for_each(|field| collect(&field.shape, kinds));
                    }
                }
            }
        },
        _ => {}
    }
}

/// The kinds of which some instructions are.
pub(super) fn kinds_of(all: &[Any]) -> Vec<String> {
    let mut kinds = Vec::new();
    for any in all {
        let encoded = codec::encode(any);
        let mut bytes = encoded.as_slice();
        read(&Any::SHAPE, &mut bytes, &mut kinds);
        assert!(bytes.is_empty(), "the schema does not describe {any:?}");
        kinds.extend(bundle_cases(Some(any)).into_iter().filter(|each| each.1).map(|each| each.0.to_owned()));
    }
    kinds
}

/// Reads one encoded value, and collects its variants.
fn read(shape: &Shape, bytes: &mut &[u8], kinds: &mut Vec<String>) {
    match *shape {
        Shape::Bool | Shape::Unsigned(8) | Shape::Version(_) => _ = take(bytes, 1),
        Shape::Unsigned(_) | Shape::Signed16 | Shape::AccountNumber => _ = varint(bytes),
        Shape::Fixed(length) => _ = take(bytes, length as u128),
        Shape::Bytes(_) | Shape::Text(_) | Shape::Institution | Shape::Asset => {
            let length = varint(bytes);
            take(bytes, length);
        }
        Shape::List(_, item) | Shape::Option(item) => (0..varint(bytes)).for_each(|_| read(item, bytes, kinds)),
        Shape::Tuple(items) => items.iter().for_each(|item| read(item, bytes, kinds)),
        Shape::Named(definition) => {
            let fields = match definition().body {
                Body::Alias(fields) | Body::Struct(fields) => fields,
                Body::Enum(variants) => {
                    let tag = varint(bytes);
                    let variant = variants.iter().find(|each| u128::from(each.tag) == tag).unwrap();
                    kinds.extend(kind(definition(), variant));
                    variant.fields
                }
            };
            fields.iter().for_each(|field| read(&field.shape, bytes, kinds));
        }
    }
}

fn take<'a>(bytes: &mut &'a [u8], length: u128) -> &'a [u8] {
    let (taken, rest) = bytes.split_at(length as usize);
    *bytes = rest;
    taken
}

fn varint(bytes: &mut &[u8]) -> u128 {
    match take(bytes, 1)[0] {
        small @ 0..=250 => small.into(),
        marker => take(bytes, 2 << (marker - 251)).iter().rev().fold(0, |sum, byte| sum * 256 + u128::from(*byte)),
    }
}

/// The cases of interbank bundles that differ by a field, not by a variant, and whether an instruction is of each.
fn bundle_cases(any: Option<&Any>) -> [(&'static str, bool); 4] {
    use interbank::Instruction::{Accept, Send};
    let own = if let Some(Any::Interbank(own)) = any { Some(&**own) } else { None };
    [
        ("a bundle accepted in part", matches!(own, Some(Accept { rejected, .. }) if !rejected.is_empty())),
        ("an empty bundle", matches!(own, Some(Send { note: None, .. }))),
        ("a gross bundle", matches!(own, Some(Send { note: Some(_), mode: interbank::Mode::Gross, .. }))),
        ("a net bundle", matches!(own, Some(Send { note: Some(_), mode: interbank::Mode::Net, .. }))),
    ]
}

/// How often each required kind was applied.
pub(super) struct Coverage(BTreeMap<String, u64>);

impl Default for Coverage {
    fn default() -> Self {
        let mut kinds = BTreeSet::new();
        collect(&Any::SHAPE, &mut kinds);
        // These permissions sign no instruction.
        kinds.extend(
            permissions::all()
                .into_iter()
                .filter(|each| !matches!(each, Permission::Read | Permission::Capped))
                .map(signature_with),
        );
        kinds.extend(bundle_cases(None).map(|(case, _)| case.to_owned()));
        kinds.extend(
            [signatures::BY_OFFICERS, signatures::BY_SHOP, payouts::FILE_PAID, schedules::DATE_PAID].map(String::from),
        );
        Self(kinds.into_iter().map(|kind| (kind, 0)).collect())
    }
}

impl Coverage {
    pub(super) fn count_signature(&mut self, permission: Permission) {
        self.add(&signature_with(permission));
    }

    pub(super) fn add(&mut self, kind: &str) {
        *self.0.entry(kind.to_owned()).or_default() += 1;
    }

    pub(super) fn gaps(&self) -> Vec<&str> {
        self.0.iter().filter(|(_, count)| **count == 0).map(|(kind, _)| kind.as_str()).collect()
    }
}

impl fmt::Display for Coverage {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.iter().try_for_each(|(kind, count)| writeln!(formatter, "{kind:48} {count:8}"))
    }
}

#[test]
fn an_instruction_closes_only_the_gaps_of_its_own_variants() {
    let (empty, mut coverage) = (Coverage::default(), Coverage::default());
    for kind in kinds_of(&[decide(vec![Change::Suspend { institution: institution(1) }]), pause(asset(EUR), true)]) {
        coverage.add(&kind);
    }
    let (mut closed, left) = (empty.gaps(), coverage.gaps());
    closed.retain(|kind| !left.contains(kind));
    let expected = [
        "governance::Change::Suspend",
        "instruction::Instruction::Policy",
        "instruction::Instruction::Propose",
        "policy::Instruction::Pause",
    ];
    assert_eq!(closed, expected);
    for kind in ["hold::Action::Defer", "restricted_key::Permission::Read", "a signature with PayOnce"] {
        assert!(left.contains(&kind), "{kind} is not required");
    }
}
