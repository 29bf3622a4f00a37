//! Values made by the page from a seed: good ones, or ones of which now and then a part breaks a rule.

use super::page::{Definition, Type};
use super::{CHARACTERS_MAX, Schema, Value};
use syndic_sim::simulation::random::Random;

/// The longest list of a value that is made, except those of a bound and one more.
const ELEMENTS_COMMON: usize = 4;
/// Lists with a larger bound are never filled to it.
const FILLED_MAX: usize = 300;

/// How values are made.
struct Maker<'a> {
    schema: &'a Schema,
    random: &'a mut Random,
    /// In so many of a thousand parts a rule is broken.
    broken_permille: u64,
    /// How many elements may still be made beyond the common number.
    spare: usize,
}

impl Schema {
    /// A value of a type of the page.
    ///
    /// # Panics
    /// The page has no such type.
    pub fn made(&self, name: &str, random: &mut Random) -> Value {
        self.with_breaches(name, random, 0)
    }

    /// A value of which in so many of a thousand parts a rule is broken.
    ///
    /// # Panics
    /// The page has no such type.
    pub fn with_breaches(&self, name: &str, random: &mut Random, broken_permille: u64) -> Value {
        let spare = FILLED_MAX + 1;
        Maker { schema: self, random, broken_permille, spare }.defined(self.definition(name))
    }
}

impl Maker<'_> {
    fn breaks(&mut self) -> bool {
        self.broken_permille > 0 && self.random.permille(self.broken_permille)
    }

    fn defined(&mut self, definition: &Definition) -> Value {
        match definition {
            Definition::Record(fields) => Value::Record(fields.iter().map(|field| self.value(field)).collect()),
            Definition::Kinds(kinds) => {
                if self.breaks() {
                    return Value::Kind(kinds.len() as u32, Vec::new());
                }
                let is_used = |fields: &[Type]| !matches!(fields, [Type::Unused]);
                let used: Vec<_> = kinds.iter().enumerate().filter(|(_, fields)| is_used(fields)).collect();
                let Some(&(tag, fields)) = used.get(self.random.below(used.len())) else {
                    return Value::Kind(0, Vec::new());
                };
                Value::Kind(tag as u32, fields.iter().map(|field| self.value(field)).collect())
            }
        }
    }

    fn value(&mut self, kind: &Type) -> Value {
        match kind {
            Type::Byte => Value::Byte(self.random.next() as u8),
            Type::Version => Value::Byte(if self.breaks() { 2 } else { 1 }),
            Type::Integer(bits) => self.integer(*bits),
            Type::Number => {
                let most = 10u128.pow(20) - 1;
                if self.breaks() {
                    return Value::Integer(most + 1);
                }
                let any = u128::from(self.random.next()) << 3;
                Value::Integer(if self.random.permille(100) { most } else { any.min(most) >> self.random.below(64) })
            }
            Type::Bytes(count) => Value::Fixed(self.bytes(*count)),
            Type::Blob(max) => {
                let count = self.random.below(40.min(*max) + 1);
                Value::Counted(self.bytes(count))
            }
            Type::Text(max) => self.text(*max),
            Type::Unused => Value::Record(Vec::new()),
            Type::List(min, max, element) => {
                let count = if *min > 0 && self.breaks() { 0 } else { self.elements(*max).max(*min) };
                Value::List((0..count).map(|_| self.value(element)).collect())
            }
            Type::Option(inner) => Value::Option(self.random.permille(500).then(|| Box::new(self.value(inner)))),
            Type::Institution => self.code(8, b"ABCXYZ"),
            Type::Asset => self.code(12, b"ABCXYZ019"),
            Type::Named(place) => {
                let schema = self.schema;
                schema.definitions.get(*place).map_or(Value::Record(Vec::new()), |definition| self.defined(definition))
            }
        }
    }

    /// Every length of encoding occurs, and both ends of each.
    fn integer(&mut self, bits: u32) -> Value {
        if self.breaks() {
            return Value::Integer(1 << bits);
        }
        let most = (1u128 << bits) - 1;
        let edges = [0, 1, 250, 251, 0xffff, 0x1_0000, 0xffff_ffff, 0x1_0000_0000, most];
        let edge = edges.get(self.random.below(edges.len())).copied().unwrap_or_default();
        let any = u128::from(self.random.next()) >> self.random.below(64);
        Value::Integer(if self.random.permille(500) { edge.min(most) } else { any & most })
    }

    fn elements(&mut self, max: usize) -> usize {
        if max <= FILLED_MAX && self.spare > max {
            let wanted = if self.breaks() { Some(max + 1) } else { self.random.permille(20).then_some(max) };
            if let Some(count) = wanted {
                self.spare -= count;
                return count;
            }
        }
        self.random.below(ELEMENTS_COMMON.min(max) + 1)
    }

    fn text(&mut self, max: usize) -> Value {
        let characters = ['a', 'Z', '0', ' ', '\u{e9}', '\u{20ac}', '\u{1f600}', '\u{202e}'];
        let forbidden = ['\n', '\0', '\u{7f}', '\u{9f}'];
        let length = if self.random.permille(50) { max } else { self.random.below(max.min(12) + 1) };
        let mut text = String::new();
        let characters_max = if max > CHARACTERS_MAX && self.breaks() { CHARACTERS_MAX + 1 } else { CHARACTERS_MAX };
        for _ in 0..characters_max {
            let from: &[char] = if self.breaks() { &forbidden } else { &characters };
            let character = from.get(self.random.below(from.len())).copied().unwrap_or('x');
            if text.len() + character.len_utf8() > length {
                break;
            }
            text.push(character);
        }
        let mut bytes = text.into_bytes();
        if self.breaks() {
            bytes.resize(max + 1, b'x');
        } else if self.breaks() && max > 0 {
            bytes.push(0xff);
        }
        Value::Counted(bytes)
    }

    fn code(&mut self, max: usize, characters: &[u8]) -> Value {
        let length = if self.breaks() { [0, 1, max + 1].get(self.random.below(3)).copied() } else { None };
        let length = length.unwrap_or_else(|| 2 + self.random.below(max - 1));
        let mut code = Vec::new();
        for place in 0..length {
            let count = if place == 0 { 6 } else { characters.len() };
            code.push(characters.get(self.random.below(count)).copied().unwrap_or(b'A'));
        }
        if self.breaks() {
            code.pop();
            code.push(b'a');
        }
        Value::Code(code)
    }

    fn bytes(&mut self, count: usize) -> Vec<u8> {
        let fill = self.random.next();
        (0..count)
            .map(
                |place| if fill.is_multiple_of(3) { fill as u8 } else { (fill >> (place % 8 * 8)) as u8 ^ place as u8 },
            )
            .collect()
    }
}
