//! Institutions: the members of the consortium, named by a short code.

use crate::codec::{self, Decode, Encode, RawDecodeError, RawEncodeError};
use crate::schema::{Schema, Shape};
use bincode::de::Decoder;
use bincode::de::read::Reader;
use bincode::enc::Encoder;
use bincode::enc::write::Writer;
use std::fmt;

/// The shortest code, in letters.
pub const CODE_LETTERS_MIN: usize = 2;
/// The longest code, in letters.
pub const CODE_LETTERS_MAX: usize = 8;
/// The most institutions a consortium can have.
pub const INSTITUTIONS_MAX: usize = 256;

/// The code of an institution: 2 to 8 capital letters, such as `YZ`.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub struct InstitutionCode([u8; CODE_LETTERS_MAX]);

impl Ord for InstitutionCode {
    /// The order of the letters, compared as one number. Every comparison of two accounts begins with it.
    #[inline]
    fn cmp(&self, other: &Self) -> std::cmp::Ordering {
        u64::from_be_bytes(self.0).cmp(&u64::from_be_bytes(other.0))
    }
}

impl PartialOrd for InstitutionCode {
    #[inline]
    fn partial_cmp(&self, other: &Self) -> Option<std::cmp::Ordering> {
        Some(self.cmp(other))
    }
}

/// A text is no institution code.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("an institution code is 2 to 8 capital letters, such as YZ")]
pub struct NotACode;

impl InstitutionCode {
    /// The letters.
    pub fn as_str(&self) -> &str {
        std::str::from_utf8(self.letters()).unwrap_or_default()
    }

    #[inline]
    fn letters(&self) -> &[u8] {
        unpadded(&self.0)
    }

    fn from_letters(letters: &[u8]) -> Result<Self, NotACode> {
        let length_fits = (CODE_LETTERS_MIN..=CODE_LETTERS_MAX).contains(&letters.len());
        if !length_fits || !letters.iter().all(u8::is_ascii_uppercase) {
            return Err(NotACode);
        }
        let mut code = [0; CODE_LETTERS_MAX];
        code.iter_mut().zip(letters).for_each(|(place, letter)| *place = *letter);
        Ok(Self(code))
    }
}

impl std::str::FromStr for InstitutionCode {
    type Err = NotACode;

    fn from_str(text: &str) -> Result<Self, NotACode> {
        Self::from_letters(text.as_bytes())
    }
}

impl fmt::Display for InstitutionCode {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.pad(self.as_str())
    }
}

impl fmt::Debug for InstitutionCode {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(self.as_str())
    }
}

/// One byte of length, then the letters.
impl Encode for InstitutionCode {
    fn encode<E: Encoder>(&self, encoder: &mut E) -> Result<(), RawEncodeError> {
        encode_short(self.letters(), encoder)
    }
}

impl<C> Decode<C> for InstitutionCode {
    fn decode<D: Decoder<Context = C>>(decoder: &mut D) -> Result<Self, RawDecodeError> {
        let (letters, length) = decode_short::<CODE_LETTERS_MAX, D>(decoder)?;
        Self::from_letters(letters.get(..length).unwrap_or_default()).map_err(codec::refused)
    }
}

bincode::impl_borrow_decode!(InstitutionCode);

impl Schema for InstitutionCode {
    const SHAPE: Shape = Shape::Institution;
}

/// A code of at most 16 bytes without the zeros that follow it.
#[inline]
pub(crate) fn unpadded<const MAX: usize>(code: &[u8; MAX]) -> &[u8] {
    let mut wide = [0; 16];
    wide.split_at_mut(MAX).0.copy_from_slice(code);
    let zeros = u128::from_le_bytes(wide).leading_zeros() as usize / 8;
    code.get(..wide.len().saturating_sub(zeros)).unwrap_or_default()
}

/// Encodes a short text as one byte of length and its bytes.
pub(crate) fn encode_short<E: Encoder>(bytes: &[u8], encoder: &mut E) -> Result<(), RawEncodeError> {
    let length = u8::try_from(bytes.len()).map_err(|_| RawEncodeError::Other("a short text has at most 255 bytes"))?;
    length.encode(encoder)?;
    encoder.writer().write(bytes)
}

/// Decodes what [`encode_short`] encodes: the bytes, and how many of them count.
pub(crate) fn decode_short<const MAX: usize, D: Decoder>(
    decoder: &mut D,
) -> Result<([u8; MAX], usize), RawDecodeError> {
    let length = usize::from(u8::decode(decoder)?);
    let mut bytes = [0; MAX];
    let place = bytes
        .get_mut(..length)
        .ok_or_else(|| codec::refused(format_args!("{length} bytes, at most {MAX} are accepted")))?;
    decoder.claim_bytes_read(length)?;
    decoder.reader().read(place)?;
    Ok((bytes, length))
}
