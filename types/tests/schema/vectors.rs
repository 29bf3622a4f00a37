//! `sdk/vectors.json`: encodings that are made from the schema alone, with the real codec's verdict on each. They include
//! every variant of every enum, which also shows that the schema describes the codec.

use serde_json::json;
use std::collections::BTreeMap;
use syndic_types::codec::{self, Decode, ENCODED_BYTES_MAX, Encode};
use syndic_types::genesis::Genesis;
use syndic_types::instruction::Instruction;
use syndic_types::proof::Proof;
use syndic_types::receipt::Receipt;
use syndic_types::schema::{Body, Definition, Field, Schema, Shape, Variant};
use syndic_types::state::{StateKey, StateValue};
use syndic_types::transaction::SignedTransaction;

/// Damaged encodings of each type.
const INVALID: usize = 40;

struct Maker {
    random: blake3::OutputReader,
    /// How often each variant was made, by module, enum and tag.
    made: BTreeMap<(&'static str, &'static str, u32), u32>,
}

/// Whether a value of this shape exists: an enum without variants has none.
fn is_inhabited(shape: &Shape) -> bool {
    !matches!(shape, Shape::Named(definition) if matches!(definition().body, Body::Enum([])))
}

fn possible(variants: &'static [Variant]) -> impl Iterator<Item = &'static Variant> {
    variants.iter().filter(|variant| variant.fields.iter().all(|field| is_inhabited(&field.shape)))
}

impl Maker {
    fn below(&mut self, bound: u64) -> u64 {
        let mut bytes = [0; 8];
        self.random.fill(&mut bytes);
        u64::from_le_bytes(bytes) % bound
    }

    fn pick<T: Copy>(&mut self, choices: &[T]) -> T {
        choices[self.below(choices.len() as u64) as usize]
    }

    fn bytes(&mut self, length: usize) -> Vec<u8> {
        (0..length).map(|_| self.below(256) as u8).collect()
    }

    /// Whether a variant that was never made can be reached from a shape. `path` stops the search at recursive types.
    fn reaches_new(&self, shape: &Shape, path: &mut Vec<(&'static str, &'static str)>) -> bool {
        let definition = match *shape {
            Shape::List(_, item) | Shape::Option(item) => return self.reaches_new(item, path),
            Shape::Tuple(items) => return items.iter().any(|item| self.reaches_new(item, path)),
            Shape::Named(definition) if !path.contains(&(definition().module, definition().name)) => definition(),
            _ => return false,
        };
        path.push((definition.module, definition.name));
        let found = match definition.body {
            Body::Alias(fields) | Body::Struct(fields) => fields.iter().any(|each| self.reaches_new(&each.shape, path)),
            Body::Enum(variants) => possible(variants).any(|variant| self.is_new(definition, variant, path)),
        };
        path.pop();
        found
    }

    fn is_new(&self, of: &Definition, variant: &Variant, path: &mut Vec<(&'static str, &'static str)>) -> bool {
        !self.made.contains_key(&(of.module, of.name, variant.tag))
            || variant.fields.iter().any(|field| self.reaches_new(&field.shape, path))
    }

    fn fields(&mut self, fields: &[Field]) -> Vec<u8> {
        fields.iter().flat_map(|field| self.value(&field.shape)).collect()
    }

    fn value(&mut self, shape: &Shape) -> Vec<u8> {
        let counted = |bytes: &[u8]| [&codec::encode(&(bytes.len() as u64)), bytes].concat();
        match *shape {
            Shape::Bool => vec![self.pick(&[0, 1])],
            Shape::Unsigned(8) => self.bytes(1),
            Shape::Unsigned(bits) => {
                let edge =
                    self.pick(&[0, 7, 250, 251, 65_535, 65_536, (1 << 32) - 1, 1 << 32, (1 << 53) + 1, u64::MAX]);
                codec::encode(&(edge & (u64::MAX >> (64 - bits))))
            }
            Shape::Signed16 => codec::encode(&self.pick(&[0, -1, 480, -720, i16::MIN, i16::MAX])),
            Shape::Fixed(length) => self.bytes(length),
            Shape::Bytes(max) => {
                let length = self.pick(&[0, 3, 40]).min(max);
                counted(&self.bytes(length))
            }
            Shape::Text(max) => {
                let text = self.pick(&["", "rent", "Příliš 红包 🧧 <b>'\"", "\u{feff}a\u{2028}"]);
                counted(
                    text.char_indices()
                        .take_while(|(at, letter)| at + letter.len_utf8() <= max)
                        .map(|(_, letter)| letter)
                        .collect::<String>()
                        .as_bytes(),
                )
            }
            Shape::List(max, item) => {
                // A receipt of version 2 has at least one event.
                let is_event = matches!(item, Shape::Named(definition) if definition().name == "Event");
                let least = usize::from(is_event || self.reaches_new(item, &mut Vec::new()));
                let length = self.pick(&[0, 1, 1, 2]).clamp(least, max);
                [vec![length as u8], (0..length).flat_map(|_| self.value(item)).collect()].concat()
            }
            Shape::Option(item) if self.reaches_new(item, &mut Vec::new()) || self.pick(&[false, true]) => {
                [vec![1], self.value(item)].concat()
            }
            Shape::Option(_) => vec![0],
            Shape::Tuple(items) => items.iter().flat_map(|item| self.value(item)).collect(),
            Shape::Version(number) => vec![number],
            Shape::Institution => counted(self.pick(&["AB", "ABCDEFGH"]).as_bytes()),
            Shape::Asset => counted(self.pick(&["CZK", "A1", "ABCDEFGHIJ12"]).as_bytes()),
            Shape::AccountNumber => codec::encode(&self.pick(&[0, 4711, u128::from(u64::MAX), 10u128.pow(20) - 1])),
            Shape::Named(definition) => match definition().body {
                Body::Alias(fields) | Body::Struct(fields) => self.fields(fields),
                Body::Enum(variants) => self.variant(definition(), variants),
            },
        }
    }

    /// A variant that leads to something new, or else the least used one.
    fn variant(&mut self, of: &'static Definition, variants: &'static [Variant]) -> Vec<u8> {
        let key = |variant: &Variant| (of.module, of.name, variant.tag);
        let new = possible(variants).find(|variant| self.is_new(of, variant, &mut vec![(of.module, of.name)]));
        let variant = new.or_else(|| possible(variants).min_by_key(|variant| self.made.get(&key(variant)))).unwrap();
        *self.made.entry(key(variant)).or_default() += 1;
        [codec::encode(&variant.tag), self.fields(variant.fields)].concat()
    }

    fn damaged(&mut self, mut bytes: Vec<u8>) -> Vec<u8> {
        let place = self.below(bytes.len() as u64) as usize;
        match self.below(8) {
            0 => bytes.truncate(place),
            1 => bytes.push(0),
            // The same integer, in a longer form than necessary.
            2..5 => drop(bytes.splice(place..=place, [251, bytes[place], 0])),
            _ => bytes[place] = self.pick(&[2, 10, 0x61, 0xc0, 250, 255]),
        }
        bytes
    }

    /// Valid encodings until every variant has occurred, and invalid ones.
    fn lines<T: Schema + Encode + Decode<()>>(&mut self, name: &str) -> [Vec<String>; 2] {
        let decode = |bytes: &[u8]| codec::decode::<T>(bytes, ENCODED_BYTES_MAX).map(drop);
        let mut valid = Vec::new();
        while valid.len() < 3 || self.reaches_new(&T::SHAPE, &mut Vec::new()) {
            let bytes = self.value(&T::SHAPE);
            assert_eq!(decode(&bytes), Ok(()), "the schema of {name} allows {}", hex::encode(&bytes));
            valid.push(bytes);
        }
        let short: Vec<&Vec<u8>> = valid.iter().filter(|bytes| bytes.len() < 200).collect();
        let mut invalid = Vec::new();
        while invalid.len() < INVALID && !short.is_empty() {
            let original = self.pick(&short).clone();
            invalid.extend(Some(self.damaged(original)).filter(|bytes| decode(bytes).is_err()));
        }
        let line = |bytes: &Vec<u8>| json!({"type": name, "bytes": hex::encode(bytes)}).to_string();
        [&valid, &invalid].map(|all| all.iter().map(line).collect())
    }
}

#[test]
fn the_codec_reads_every_variant_that_the_schema_describes_and_the_vectors_are_current() {
    let mut maker = Maker { random: blake3::Hasher::new().finalize_xof(), made: BTreeMap::new() };
    let all = [
        maker.lines::<Instruction>("Instruction"),
        maker.lines::<SignedTransaction>("SignedTransaction"),
        maker.lines::<Receipt>("Receipt"),
        maker.lines::<StateKey>("StateKey"),
        maker.lines::<StateValue>("StateValue"),
        maker.lines::<Proof>("Proof"),
        maker.lines::<Genesis>("Genesis"),
    ];
    let [valid, invalid] =
        [0, 1].map(|part| all.iter().flat_map(|lines| lines[part].clone()).collect::<Vec<_>>().join(",\n"));
    super::check_recorded("vectors.json", &format!("{{\"vectors\":[\n{valid}\n],\"invalid\":[\n{invalid}\n]}}\n"));
}
