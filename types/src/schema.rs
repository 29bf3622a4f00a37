//! The schema of the wire format, derived from the types themselves. The SDKs' codecs are generated from it, by way of
//! `sdk/schema.json`.

use crate::codec::{Bytes, List, Text, Version};

pub(crate) use syndic_types_derive::Schema;

/// A type that describes its encoding.
pub trait Schema {
    /// How it is encoded.
    const SHAPE: Shape;
}

/// An encoding. `docs/reference/wire-format.md` has the rules for each.
#[derive(Debug, Clone, Copy)]
pub enum Shape {
    /// One byte, 0 or 1.
    Bool,
    /// An unsigned integer of this many bits.
    Unsigned(u32),
    /// A signed integer of 16 bits, in zigzag encoding.
    Signed16,
    /// Exactly this many bytes.
    Fixed(usize),
    /// At most this many bytes.
    Bytes(usize),
    /// A text of at most this many bytes.
    Text(usize),
    /// At most this many elements.
    List(usize, &'static Shape),
    /// An optional value.
    Option(&'static Shape),
    /// Several values in order.
    Tuple(&'static [Shape]),
    /// One byte with this value.
    Version(u8),
    /// An institution code.
    Institution,
    /// An asset code.
    Asset,
    /// An account number of at most 20 digits.
    AccountNumber,
    /// A struct or an enum. It is behind a function because a type can contain itself.
    Named(fn() -> &'static Definition),
}

/// A struct or an enum.
#[derive(Debug)]
pub struct Definition {
    /// The path of its module.
    pub module: &'static str,
    /// Its name in that module.
    pub name: &'static str,
    /// Its doc comment.
    pub doc: &'static str,
    /// Its fields or variants.
    pub body: Body,
}

/// The content of a definition.
#[derive(Debug)]
pub enum Body {
    /// A newtype, with its one field.
    Alias(&'static [Field]),
    /// Fields in order.
    Struct(&'static [Field]),
    /// A tag, and then the fields of that variant.
    Enum(&'static [Variant]),
}

/// A field of a struct or a variant.
#[derive(Debug)]
pub struct Field {
    /// Its name; empty in a tuple.
    pub name: &'static str,
    /// Its doc comment.
    pub doc: &'static str,
    /// Its encoding.
    pub shape: Shape,
}

/// A variant of an enum.
#[derive(Debug)]
pub struct Variant {
    /// Its name.
    pub name: &'static str,
    /// Its doc comment.
    pub doc: &'static str,
    /// Its tag on the wire.
    pub tag: u32,
    /// Its fields.
    pub fields: &'static [Field],
}

macro_rules! shapes {
    ($([$($generics:tt)*] $Type:ty => $shape:expr;)*) => {
        $(impl<$($generics)*> Schema for $Type {
            const SHAPE: Shape = $shape;
        })*
    };
}

shapes! {
    [] bool => Shape::Bool;
    [] u8 => Shape::Unsigned(8);
    [] u16 => Shape::Unsigned(16);
    [] u32 => Shape::Unsigned(32);
    [] u64 => Shape::Unsigned(64);
    [] i16 => Shape::Signed16;
    [const N: usize] [u8; N] => Shape::Fixed(N);
    [const MAX: usize] Bytes<MAX> => Shape::Bytes(MAX);
    [const MAX: usize] Text<MAX> => Shape::Text(MAX);
    [const N: u8] Version<N> => Shape::Version(N);
    [T: Schema, const MAX: usize] List<T, MAX> => Shape::List(MAX, &T::SHAPE);
    [T: Schema] Option<T> => Shape::Option(&T::SHAPE);
    [T: Schema] Box<T> => T::SHAPE;
    [A: Schema, B: Schema] (A, B) => Shape::Tuple(&[A::SHAPE, B::SHAPE]);
}
