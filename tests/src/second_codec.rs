//! A second implementation of the wire format, which knows nothing but `docs/reference/wire-format.md`: it reads the page's
//! block of types and follows the page's rules.
//!
//! - it shares no code with `syndic_types::codec` and names none of its types;
//! - what it decodes, it encodes to the same bytes, or it has refused them;
//! - it also makes values by the page, good ones and, when asked, ones that break a rule.

mod made;
mod page;

use page::{Definition, Type};
use std::collections::BTreeMap;
use std::sync::OnceLock;

/// The most characters in any text.
const CHARACTERS_MAX: usize = 140;

/// A decoded value.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Value {
    /// A single byte: `byte` and `version`.
    Byte(u8),
    /// An integer of more than a byte.
    Integer(u128),
    /// Bytes whose number the type fixes.
    Fixed(Vec<u8>),
    /// Bytes behind their number, written as an integer.
    Counted(Vec<u8>),
    /// Characters behind their number, written as one byte.
    Code(Vec<u8>),
    /// The elements of a list.
    List(Vec<Self>),
    /// What there is, if there is something.
    Option(Option<Box<Self>>),
    /// The fields of a record.
    Record(Vec<Self>),
    /// The tag of a kind, and its fields.
    Kind(u32, Vec<Self>),
}

/// Bytes that break a rule of the page: which, and where.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Fault {
    /// The rule.
    pub rule: &'static str,
    /// How many bytes were left.
    pub left: usize,
}

/// The types of the page.
#[derive(Debug)]
pub struct Schema {
    places: BTreeMap<String, usize>,
    definitions: Vec<Definition>,
}

impl Schema {
    /// The page's.
    ///
    /// # Panics
    /// The page does not hold together.
    pub fn of_the_page() -> &'static Self {
        static SCHEMA: OnceLock<Schema> = OnceLock::new();
        SCHEMA.get_or_init(|| {
            let (places, definitions) = page::read(include_str!("../../docs/reference/wire-format.md"));
            Self { places, definitions }
        })
    }

    /// The names of all types.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.places.keys().map(String::as_str)
    }

    fn definition(&self, name: &str) -> &Definition {
        let found = self.places.get(name).and_then(|place| self.definitions.get(*place));
        found.unwrap_or_else(|| panic!("the page has no type {name}"))
    }

    /// Decodes a value from exactly these bytes.
    ///
    /// # Errors
    /// They break a rule.
    ///
    /// # Panics
    /// The page has no such type.
    pub fn decode(&self, name: &str, bytes: &[u8]) -> Result<Value, Fault> {
        let mut reader = Reader { schema: self, rest: bytes };
        let value = reader.defined(self.definition(name))?;
        if reader.rest.is_empty() { Ok(value) } else { Err(reader.fault("no bytes after the value")) }
    }
}

/// Encodes a value; its type is in its shape.
pub fn encode(value: &Value) -> Vec<u8> {
    let mut bytes = Vec::new();
    write(value, &mut bytes);
    bytes
}

fn write(value: &Value, bytes: &mut Vec<u8>) {
    match value {
        Value::Byte(byte) => bytes.push(*byte),
        Value::Integer(integer) => write_integer(*integer, bytes),
        Value::Fixed(fixed) => bytes.extend(fixed),
        Value::Counted(counted) => {
            write_integer(counted.len() as u128, bytes);
            bytes.extend(counted);
        }
        Value::Code(code) => {
            bytes.push(code.len() as u8);
            bytes.extend(code);
        }
        Value::List(elements) => {
            write_integer(elements.len() as u128, bytes);
            elements.iter().for_each(|element| write(element, bytes));
        }
        Value::Option(None) => bytes.push(0),
        Value::Option(Some(value)) => {
            bytes.push(1);
            write(value, bytes);
        }
        Value::Record(fields) => fields.iter().for_each(|field| write(field, bytes)),
        Value::Kind(tag, fields) => {
            write_integer(u128::from(*tag), bytes);
            fields.iter().for_each(|field| write(field, bytes));
        }
    }
}

fn write_integer(integer: u128, bytes: &mut Vec<u8>) {
    let (mark, width) = match integer {
        0..=250 => return bytes.push(integer as u8),
        251..=0xffff => (251, 2),
        0x1_0000..=0xffff_ffff => (252, 4),
        0x1_0000_0000..=0xffff_ffff_ffff_ffff => (253, 8),
        _ => (254, 16),
    };
    bytes.push(mark);
    bytes.extend(integer.to_le_bytes().iter().take(width));
}

struct Reader<'a> {
    schema: &'a Schema,
    rest: &'a [u8],
}

impl Reader<'_> {
    const fn fault(&self, rule: &'static str) -> Fault {
        Fault { rule, left: self.rest.len() }
    }

    fn take(&mut self, count: usize) -> Result<&[u8], Fault> {
        let Some((taken, rest)) = self.rest.split_at_checked(count) else {
            return Err(self.fault("the bytes are there"));
        };
        self.rest = rest;
        Ok(taken)
    }

    fn byte(&mut self) -> Result<u8, Fault> {
        let Some((byte, rest)) = self.rest.split_first() else { return Err(self.fault("the bytes are there")) };
        self.rest = rest;
        Ok(*byte)
    }

    fn integer(&mut self, bits: u32) -> Result<u128, Fault> {
        let (width, least) = match self.byte()? {
            small @ 0..=250 => return Ok(u128::from(small)),
            251 => (2, 251),
            252 => (4, 1 << 16),
            253 => (8, 1 << 32),
            254 => (16, 1 << 64),
            255 => return Err(self.fault("255 begins no integer")),
        };
        let mut bytes = [0; 16];
        bytes.iter_mut().zip(self.take(width)?).for_each(|(place, byte)| *place = *byte);
        let integer = u128::from_le_bytes(bytes);
        if integer < least {
            return Err(self.fault("the shortest form"));
        }
        if bits < 128 && integer >> bits != 0 {
            return Err(self.fault("an integer fits its width"));
        }
        Ok(integer)
    }

    fn count(&mut self, max: usize) -> Result<usize, Fault> {
        let count = self.integer(64)?;
        let fits = usize::try_from(count).ok().filter(|count| *count <= max);
        fits.ok_or_else(|| self.fault("no more than the bound"))
    }

    fn code(&mut self, max: usize, is_allowed: fn(u8) -> bool) -> Result<Value, Fault> {
        let length = usize::from(self.byte()?);
        if !(2..=max).contains(&length) {
            return Err(self.fault("a code has its length"));
        }
        let code = self.take(length)?.to_vec();
        let begins = code.first().is_some_and(u8::is_ascii_uppercase);
        if begins && code.iter().all(|character| is_allowed(*character)) {
            Ok(Value::Code(code))
        } else {
            Err(self.fault("a code has its characters"))
        }
    }

    fn defined(&mut self, definition: &Definition) -> Result<Value, Fault> {
        match definition {
            Definition::Record(fields) => Ok(Value::Record(self.fields(fields)?)),
            Definition::Kinds(kinds) => {
                let tag = self.integer(32)? as u32;
                let fields = kinds.get(tag as usize).ok_or_else(|| self.fault("a known tag"))?;
                Ok(Value::Kind(tag, self.fields(fields)?))
            }
        }
    }

    fn fields(&mut self, fields: &[Type]) -> Result<Vec<Value>, Fault> {
        fields.iter().map(|field| self.value(field)).collect()
    }

    fn value(&mut self, kind: &Type) -> Result<Value, Fault> {
        match kind {
            Type::Byte => self.byte().map(Value::Byte),
            Type::Version => match self.byte()? {
                1 => Ok(Value::Byte(1)),
                _ => Err(self.fault("a known version")),
            },
            Type::Integer(bits) => self.integer(*bits).map(Value::Integer),
            Type::Number => {
                let number = self.integer(128)?;
                if number < 10u128.pow(20) { Ok(Value::Integer(number)) } else { Err(self.fault("at most 20 digits")) }
            }
            Type::Bytes(count) => self.take(*count).map(|bytes| Value::Fixed(bytes.to_vec())),
            Type::Blob(max) => {
                let count = self.count(*max)?;
                self.take(count).map(|bytes| Value::Counted(bytes.to_vec()))
            }
            Type::Text(max) => {
                let count = self.count(*max)?;
                let bytes = self.take(count)?.to_vec();
                let is_text = std::str::from_utf8(&bytes).is_ok_and(|text| !text.chars().any(is_control));
                if is_text && String::from_utf8_lossy(&bytes).chars().count() > CHARACTERS_MAX {
                    return Err(self.fault("at most 140 characters"));
                }
                if is_text { Ok(Value::Counted(bytes)) } else { Err(self.fault("text without control characters")) }
            }
            Type::Unused => Err(self.fault("a known tag")),
            Type::List(min, max, element) => {
                let count = self.count(*max)?;
                if count < *min {
                    return Err(self.fault("the list is not empty"));
                }
                let mut elements = Vec::new();
                for _ in 0..count {
                    elements.push(self.value(element)?);
                }
                Ok(Value::List(elements))
            }
            Type::Option(inner) => match self.byte()? {
                0 => Ok(Value::Option(None)),
                1 => Ok(Value::Option(Some(Box::new(self.value(inner)?)))),
                _ => Err(self.fault("an option begins with 0 or 1")),
            },
            Type::Institution => self.code(8, |character| character.is_ascii_uppercase()),
            Type::Asset => self.code(12, |character| character.is_ascii_uppercase() || character.is_ascii_digit()),
            Type::Named(place) => {
                let schema = self.schema;
                let definition = schema.definitions.get(*place);
                self.defined(definition.unwrap_or_else(|| panic!("the page names type {place}, which it lacks")))
            }
        }
    }
}

/// The control characters of Unicode: U+0000 to U+001F and U+007F to U+009F.
fn is_control(character: char) -> bool {
    matches!(u32::from(character), 0..=0x1f | 0x7f..=0x9f)
}
