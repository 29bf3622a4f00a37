//! The one codec: bincode 2.0.1's standard configuration (little endian, variable-length integers), used so
//! that a value has exactly one encoding.
//!
//! - a decode has a size limit, consumes all its input, and refuses bytes that the value would not encode to;
//!   [`decode_trusted`], for what this program encoded, does not look for those;
//! - a length prefix is believed only as far as bytes for it are there (every element takes at least one), so
//!   hostile lengths allocate no more than a small multiple of what was received;
//! - only this module names bincode; the format is written down in `docs/reference/wire-format.md`.

mod buffered;
mod encodings;

#[doc(hidden)]
pub use encodings::Encodings;

pub(crate) use bincode::de::Decoder;
use bincode::de::read::Reader;
pub(crate) use bincode::enc::Encoder;
use bincode::enc::EncoderImpl;
use bincode::enc::write::{SizeWriter, Writer};
use bincode::error::{DecodeError as BincodeDecodeError, EncodeError};
use buffered::{Appending, Buffered, PIECE_BYTES};
use std::fmt;
use std::ops::Deref;

pub(crate) use bincode::de::BorrowDecoder;
pub use bincode::{BorrowDecode, Decode, Encode};

/// The largest encoding that anything may have, in bytes. Every other size limit derives from it.
pub const ENCODED_BYTES_MAX: usize = 16 * 1024 * 1024;

/// The largest encoded answer to a peer, in bytes (8 MiB).
pub const ANSWER_BYTES_MAX: usize = ENCODED_BYTES_MAX / 2;

/// The library counts an integer at its full width, 16 bytes at most, even where it is encoded as one: its limit is
/// not to refuse what the limit on encoded bytes allows.
const COUNTED_BYTES_MAX: usize = 16 * ENCODED_BYTES_MAX;

/// A list reserves room for at most so many elements before it has decoded them.
const RESERVED_ELEMENTS_MAX: usize = 64;

const CONFIGURATION: bincode::config::Configuration<
    bincode::config::LittleEndian,
    bincode::config::Varint,
    bincode::config::Limit<COUNTED_BYTES_MAX>,
> = bincode::config::standard().with_limit::<COUNTED_BYTES_MAX>();

/// Why bytes are not the encoding of a value.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum DecodeError {
    /// More bytes than the limit for this kind of value.
    #[error("{bytes} bytes, at most {limit} are accepted")]
    TooLong {
        /// How many bytes there were.
        bytes: usize,
        /// The limit.
        limit: usize,
    },
    /// The value ended before the bytes did.
    #[error("{bytes} bytes follow the value: send exactly one encoded value")]
    Trailing {
        /// How many bytes were left over.
        bytes: usize,
    },
    /// The bytes decode, but the value has another, canonical encoding.
    #[error("not the canonical encoding of the value: integers must be encoded in their shortest form")]
    NotCanonical,
    /// The bytes are no encoding of a value of this type.
    #[error("not a valid encoding: {reason}")]
    Malformed {
        /// What the decoder said.
        reason: String,
    },
}

/// Encodes a value.
///
/// # Panics
/// Never for the types of this crate: none of them has an encoding that can fail.
pub fn encode<T: Encode + ?Sized>(value: &T) -> Vec<u8> {
    let mut bytes = Vec::new();
    append(value, &mut bytes);
    bytes
}

/// Appends the encoding of a value.
///
/// # Panics
/// Never, as [`encode`].
#[expect(clippy::expect_used, reason = "encoding into memory has no failing case for our types")]
pub fn append<T: Encode + ?Sized>(value: &T, bytes: &mut Vec<u8>) {
    value.encode(&mut EncoderImpl::new(Appending(bytes), bincode::config::standard())).expect("encoding cannot fail");
}

/// Encodes a value into `room`; `None` if that is too little.
pub(crate) fn encode_short<'a, T: Encode + ?Sized>(value: &T, room: &'a mut [u8]) -> Option<&'a [u8]> {
    let length = Buffered::encode(value, room, None)?;
    room.get(..length)
}

/// Decodes a value from exactly `bytes`, of which there may be at most `bytes_max`.
///
/// # Errors
/// Bytes that are too many, malformed, followed by others, or not the canonical encoding.
pub fn decode<T: Decode<()> + Encode>(bytes: &[u8], bytes_max: usize) -> Result<T, DecodeError> {
    let limit = bytes_max.min(ENCODED_BYTES_MAX);
    if bytes.len() > limit {
        return Err(DecodeError::TooLong { bytes: bytes.len(), limit });
    }
    let value: T = decode_trusted(bytes)?;
    let mut rest = Some(bytes);
    encode_into(&value, &mut |written| rest = rest.and_then(|rest| rest.strip_prefix(written)));
    if rest != Some(&[]) {
        return Err(DecodeError::NotCanonical);
    }
    Ok(value)
}

/// Decodes bytes that are known to come from [`encode`], such as those under a state root: it is not checked that they are
/// canonical, which takes as long as decoding. Never for what others send.
///
/// # Errors
/// Bytes that are malformed, or followed by others.
pub fn decode_trusted<T: Decode<()>>(bytes: &[u8]) -> Result<T, DecodeError> {
    let (value, read): (T, usize) = bincode::decode_from_slice(bytes, CONFIGURATION).map_err(in_words)?;
    if read != bytes.len() {
        return Err(DecodeError::Trailing { bytes: bytes.len().saturating_sub(read) });
    }
    Ok(value)
}

/// The decoder's error in words. Its own `Display` prints the Rust value.
#[allow(clippy::wildcard_enum_match_arm, reason = "most of the library's errors are of types that we do not encode")]
fn in_words(error: BincodeDecodeError) -> DecodeError {
    let reason = match error {
        BincodeDecodeError::OtherString(reason) => reason,
        BincodeDecodeError::Other(reason) => reason.to_owned(),
        BincodeDecodeError::UnexpectedEnd { .. } => "the bytes end inside a value".to_owned(),
        BincodeDecodeError::UnexpectedVariant { type_name, found, .. } => format!("{type_name} has no variant {found}"),
        BincodeDecodeError::Utf8 { .. } => "a text is not valid UTF-8".to_owned(),
        _ => "a number, flag or length is out of range".to_owned(),
    };
    DecodeError::Malformed { reason }
}

/// Encodes a value piece by piece, for whoever does not need all of it at once.
///
/// # Panics
/// Never, as [`encode`].
#[expect(clippy::expect_used, reason = "encoding has no failing case for our types, and this writer has none")]
pub(crate) fn encode_into<T: Encode + ?Sized>(value: &T, write: &mut dyn FnMut(&[u8])) {
    let mut room = [0; PIECE_BYTES];
    let rest = Buffered::encode(value, &mut room, Some(write)).and_then(|length| room.get(..length));
    write(rest.expect("encoding cannot fail"));
}

/// How many bytes a value's encoding has.
///
/// # Panics
/// Never, as [`encode`].
#[expect(clippy::expect_used, reason = "encoding has no failing case for our types, and this writer has none")]
pub fn encoded_length<T: Encode + ?Sized>(value: &T) -> usize {
    let mut counter = EncoderImpl::new(SizeWriter::default(), bincode::config::standard());
    value.encode(&mut counter).expect("encoding cannot fail");
    counter.into_writer().bytes_written
}

fn decode_length<D: Decoder>(decoder: &mut D, max: usize) -> Result<usize, BincodeDecodeError> {
    let length = u64::decode(decoder)?;
    let length = usize::try_from(length).unwrap_or(usize::MAX);
    if length > max {
        return Err(BincodeDecodeError::OtherString(format!(
            "a list of {length} elements, at most {max} are accepted"
        )));
    }
    if length > 0 && decoder.reader().peek_read(length).is_none() {
        return Err(BincodeDecodeError::UnexpectedEnd { additional: length });
    }
    Ok(length)
}

/// A value holds more elements or bytes than its type allows.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("{length} elements, at most {max} are accepted")]
pub struct TooMany {
    /// How many there were.
    pub length: usize,
    /// The bound of the type.
    pub max: usize,
}

/// A list of at most `MAX` elements, so that every list in a format has its bound beside it.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct List<T, const MAX: usize>(Vec<T>);

impl<T, const MAX: usize> List<T, MAX> {
    /// The empty list.
    pub const fn new() -> Self {
        Self(Vec::new())
    }

    /// The elements, for whoever takes them over.
    pub fn into_vec(self) -> Vec<T> {
        self.0
    }

    /// Adds an element.
    ///
    /// # Errors
    /// The list is full; the element is not added.
    pub fn push(&mut self, element: T) -> Result<(), TooMany> {
        if self.0.len() >= MAX {
            return Err(TooMany { length: self.0.len().saturating_add(1), max: MAX });
        }
        self.0.push(element);
        Ok(())
    }
}

impl<T, const MAX: usize> Default for List<T, MAX> {
    fn default() -> Self {
        Self::new()
    }
}

impl<T, const MAX: usize> TryFrom<Vec<T>> for List<T, MAX> {
    type Error = TooMany;

    fn try_from(elements: Vec<T>) -> Result<Self, TooMany> {
        if elements.len() > MAX {
            return Err(TooMany { length: elements.len(), max: MAX });
        }
        Ok(Self(elements))
    }
}

impl<T, const MAX: usize> Deref for List<T, MAX> {
    type Target = [T];

    fn deref(&self) -> &[T] {
        &self.0
    }
}

impl<'a, T, const MAX: usize> IntoIterator for &'a List<T, MAX> {
    type Item = &'a T;
    type IntoIter = std::slice::Iter<'a, T>;

    fn into_iter(self) -> Self::IntoIter {
        self.0.iter()
    }
}

impl<T: fmt::Debug, const MAX: usize> fmt::Debug for List<T, MAX> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(formatter)
    }
}

impl<T: Encode, const MAX: usize> Encode for List<T, MAX> {
    fn encode<E: Encoder>(&self, encoder: &mut E) -> Result<(), EncodeError> {
        (self.0.len() as u64).encode(encoder)?;
        self.0.iter().try_for_each(|element| element.encode(encoder))
    }
}

impl<C, T: Decode<C>, const MAX: usize> Decode<C> for List<T, MAX> {
    fn decode<D: Decoder<Context = C>>(decoder: &mut D) -> Result<Self, BincodeDecodeError> {
        let length = decode_length(decoder, MAX)?;
        let mut elements = Vec::with_capacity(length.min(RESERVED_ELEMENTS_MAX));
        for _ in 0..length {
            elements.push(T::decode(decoder)?);
        }
        Ok(Self(elements))
    }
}

/// Bytes, at most `MAX` of them.
#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Bytes<const MAX: usize>(Vec<u8>);

impl<const MAX: usize> Bytes<MAX> {
    /// The bytes, for whoever takes them over.
    pub fn into_vec(self) -> Vec<u8> {
        self.0
    }
}

impl<const MAX: usize> TryFrom<Vec<u8>> for Bytes<MAX> {
    type Error = TooMany;

    fn try_from(bytes: Vec<u8>) -> Result<Self, TooMany> {
        if bytes.len() > MAX {
            return Err(TooMany { length: bytes.len(), max: MAX });
        }
        Ok(Self(bytes))
    }
}

impl<const MAX: usize> Deref for Bytes<MAX> {
    type Target = [u8];

    fn deref(&self) -> &[u8] {
        &self.0
    }
}

impl<const MAX: usize> fmt::Debug for Bytes<MAX> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{} bytes", self.0.len())
    }
}

impl<const MAX: usize> Encode for Bytes<MAX> {
    fn encode<E: Encoder>(&self, encoder: &mut E) -> Result<(), EncodeError> {
        (self.0.len() as u64).encode(encoder)?;
        encoder.writer().write(&self.0)
    }
}

impl<C, const MAX: usize> Decode<C> for Bytes<MAX> {
    fn decode<D: Decoder<Context = C>>(decoder: &mut D) -> Result<Self, BincodeDecodeError> {
        Ok(Self(decode_bytes(decoder, MAX)?))
    }
}

fn decode_bytes<D: Decoder>(decoder: &mut D, max: usize) -> Result<Vec<u8>, BincodeDecodeError> {
    let length = decode_length(decoder, max)?;
    decoder.claim_bytes_read(length)?;
    let mut bytes = vec![0; length];
    decoder.reader().read(&mut bytes)?;
    Ok(bytes)
}

/// No text has more characters than this, whatever its limit in bytes (ISO 20022: Max140Text).
pub const TEXT_CHARACTERS_MAX: usize = 140;

/// A text is longer than its type allows, or has characters that do not belong in it.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum TextError {
    /// Too many bytes of UTF-8.
    #[error("{bytes} bytes of text, at most {max} are accepted")]
    TooLong {
        /// How many bytes there were.
        bytes: usize,
        /// The bound of the type.
        max: usize,
    },
    /// Too many characters.
    #[error("{characters} characters of text, at most {TEXT_CHARACTERS_MAX} are accepted")]
    TooManyCharacters {
        /// How many there were.
        characters: usize,
    },
    /// Line breaks, tabs and other control characters would let a text forge what is shown around it.
    #[error("the text holds the control character U+{code:04X}: remove it")]
    Control {
        /// The character's code point.
        code: u32,
    },
}

/// A text without control characters, of at most `MAX` bytes of UTF-8 and [`TEXT_CHARACTERS_MAX`] characters.
#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Text<const MAX: usize>(String);

impl<const MAX: usize> Text<MAX> {
    /// The text.
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl<const MAX: usize> TryFrom<String> for Text<MAX> {
    type Error = TextError;

    fn try_from(text: String) -> Result<Self, TextError> {
        if MAX > TEXT_CHARACTERS_MAX && text.chars().nth(TEXT_CHARACTERS_MAX).is_some() {
            return Err(TextError::TooManyCharacters { characters: text.chars().count() });
        }
        if text.len() > MAX {
            return Err(TextError::TooLong { bytes: text.len(), max: MAX });
        }
        match text.chars().find(|character| character.is_control()) {
            Some(character) => Err(TextError::Control { code: u32::from(character) }),
            None => Ok(Self(text)),
        }
    }
}

impl<const MAX: usize> std::str::FromStr for Text<MAX> {
    type Err = TextError;

    fn from_str(text: &str) -> Result<Self, TextError> {
        Self::try_from(text.to_owned())
    }
}

impl<const MAX: usize> fmt::Debug for Text<MAX> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(formatter)
    }
}

impl<const MAX: usize> fmt::Display for Text<MAX> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(formatter)
    }
}

impl<const MAX: usize> Encode for Text<MAX> {
    fn encode<E: Encoder>(&self, encoder: &mut E) -> Result<(), EncodeError> {
        (self.0.len() as u64).encode(encoder)?;
        encoder.writer().write(self.0.as_bytes())
    }
}

impl<C, const MAX: usize> Decode<C> for Text<MAX> {
    fn decode<D: Decoder<Context = C>>(decoder: &mut D) -> Result<Self, BincodeDecodeError> {
        let bytes = decode_bytes(decoder, MAX)?;
        let text = String::from_utf8(bytes).map_err(|error| BincodeDecodeError::Utf8 { inner: error.utf8_error() })?;
        Self::try_from(text).map_err(|error| BincodeDecodeError::OtherString(error.to_string()))
    }
}

/// The version of a format, one byte in front of what it describes: `N` and nothing else is accepted.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Version<const N: u8>;

impl<const N: u8> Encode for Version<N> {
    fn encode<E: Encoder>(&self, encoder: &mut E) -> Result<(), EncodeError> {
        N.encode(encoder)
    }
}

impl<C, const N: u8> Decode<C> for Version<N> {
    fn decode<D: Decoder<Context = C>>(decoder: &mut D) -> Result<Self, BincodeDecodeError> {
        let found = u8::decode(decoder)?;
        if found == N {
            return Ok(Self);
        }
        Err(BincodeDecodeError::OtherString(format!("format version {found}, this software knows version {N}")))
    }
}

/// What is borrowed is decoded as what is owned.
impl<'de, C, T: Decode<C>, const MAX: usize> BorrowDecode<'de, C> for List<T, MAX> {
    fn borrow_decode<D: BorrowDecoder<'de, Context = C>>(decoder: &mut D) -> Result<Self, BincodeDecodeError> {
        Self::decode(decoder)
    }
}

/// What is borrowed is decoded as what is owned.
impl<'de, C, const MAX: usize> BorrowDecode<'de, C> for Bytes<MAX> {
    fn borrow_decode<D: BorrowDecoder<'de, Context = C>>(decoder: &mut D) -> Result<Self, BincodeDecodeError> {
        Self::decode(decoder)
    }
}

/// What is borrowed is decoded as what is owned.
impl<'de, C, const MAX: usize> BorrowDecode<'de, C> for Text<MAX> {
    fn borrow_decode<D: BorrowDecoder<'de, Context = C>>(decoder: &mut D) -> Result<Self, BincodeDecodeError> {
        Self::decode(decoder)
    }
}

/// What is borrowed is decoded as what is owned.
impl<'de, C, const N: u8> BorrowDecode<'de, C> for Version<N> {
    fn borrow_decode<D: BorrowDecoder<'de, Context = C>>(decoder: &mut D) -> Result<Self, BincodeDecodeError> {
        Self::decode(decoder)
    }
}

/// Makes a decoder's error for a value that is encoded well but not allowed.
pub(crate) fn refused(reason: impl fmt::Display) -> BincodeDecodeError {
    BincodeDecodeError::OtherString(reason.to_string())
}

/// Whether the variant of an enum's value is declared before that of another. Both must have a tag of one byte.
pub(crate) fn is_declared_before<T: Encode>(value: &T, other: &T) -> bool {
    encode(value).first() < encode(other).first()
}

pub(crate) use bincode::error::DecodeError as RawDecodeError;
pub(crate) use bincode::error::EncodeError as RawEncodeError;

#[cfg(test)]
mod tests;
