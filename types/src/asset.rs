//! Assets: what accounts hold. An asset belongs to the institution that created it.

use crate::codec::{self, Decode, Encode, RawDecodeError, RawEncodeError, Text};
use crate::institution::{decode_short, encode_short, unpadded};
use crate::schema::{Schema, Shape};
use bincode::de::Decoder;
use bincode::enc::Encoder;
use std::fmt;

/// The longest asset code, in characters.
pub const ASSET_CODE_LENGTH_MAX: usize = 12;
/// The most decimals an asset can have.
pub const DECIMALS_MAX: u8 = 12;
/// The longest name of an asset, in bytes of UTF-8.
pub const ASSET_NAME_BYTES_MAX: usize = 64;

/// The code of an asset, unique on the chain: 2 to 12 capital letters or digits, a letter first, such as `CZK`.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub struct AssetCode([u8; ASSET_CODE_LENGTH_MAX]);

impl Ord for AssetCode {
    /// The order of the characters, compared as two numbers.
    #[inline]
    fn cmp(&self, other: &Self) -> std::cmp::Ordering {
        let numbers =
            |&Self([first @ .., a, b, c, d]): &Self| (u64::from_be_bytes(first), u32::from_be_bytes([a, b, c, d]));
        numbers(self).cmp(&numbers(other))
    }
}

impl PartialOrd for AssetCode {
    #[inline]
    fn partial_cmp(&self, other: &Self) -> Option<std::cmp::Ordering> {
        Some(self.cmp(other))
    }
}

/// A text is no asset code.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("an asset code is 2 to 12 capital letters or digits, a letter first, such as CZK")]
pub struct NotAnAssetCode;

/// A name for people.
pub type AssetName = Text<ASSET_NAME_BYTES_MAX>;

impl AssetCode {
    /// The characters.
    pub fn as_str(&self) -> &str {
        std::str::from_utf8(self.characters()).unwrap_or_default()
    }

    #[inline]
    fn characters(&self) -> &[u8] {
        unpadded(&self.0)
    }

    fn from_characters(characters: &[u8]) -> Result<Self, NotAnAssetCode> {
        let length_fits = (2..=ASSET_CODE_LENGTH_MAX).contains(&characters.len());
        let letter_first = characters.first().is_some_and(u8::is_ascii_uppercase);
        let all_fit = characters.iter().all(|byte| byte.is_ascii_uppercase() || byte.is_ascii_digit());
        if !(length_fits && letter_first && all_fit) {
            return Err(NotAnAssetCode);
        }
        let mut code = [0; ASSET_CODE_LENGTH_MAX];
        code.iter_mut().zip(characters).for_each(|(place, character)| *place = *character);
        Ok(Self(code))
    }
}

impl std::str::FromStr for AssetCode {
    type Err = NotAnAssetCode;

    fn from_str(text: &str) -> Result<Self, NotAnAssetCode> {
        Self::from_characters(text.as_bytes())
    }
}

impl fmt::Display for AssetCode {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.pad(self.as_str())
    }
}

impl fmt::Debug for AssetCode {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(self.as_str())
    }
}

/// One byte of length, then the characters.
impl Encode for AssetCode {
    fn encode<E: Encoder>(&self, encoder: &mut E) -> Result<(), RawEncodeError> {
        encode_short(self.characters(), encoder)
    }
}

impl<C> Decode<C> for AssetCode {
    fn decode<D: Decoder<Context = C>>(decoder: &mut D) -> Result<Self, RawDecodeError> {
        let (characters, length) = decode_short::<ASSET_CODE_LENGTH_MAX, D>(decoder)?;
        Self::from_characters(characters.get(..length).unwrap_or_default()).map_err(codec::refused)
    }
}

bincode::impl_borrow_decode!(AssetCode);

impl Schema for AssetCode {
    const SHAPE: Shape = Shape::Asset;
}

/// What kind of thing an asset is.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub enum AssetKind {
    /// Money.
    Currency,
    /// Loyalty points.
    Points,
    /// Vouchers and coupons, with terms.
    Voucher,
}

impl fmt::Display for AssetKind {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(match self {
            Self::Currency => "currency",
            Self::Points => "points",
            Self::Voucher => "voucher",
        })
    }
}

/// Whether the issuer has a power over its asset. Powers are fixed at creation and never gained silently.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub enum Power {
    /// Never, whatever happens.
    Never,
    /// From the start.
    Now,
}

/// The issuer's powers over an asset and its holders.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Powers {
    /// May freeze a holder's holding.
    pub freeze: Power,
}
