//! Whole numbers of 64 bits, which JSON readers of other languages would round if they were bare numbers.

use serde::de::Error;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::borrow::Cow;
use std::fmt;
#[cfg(any(test, feature = "openapi"))]
use utoipa::openapi::schema::{ObjectBuilder, SchemaType, Type};
#[cfg(any(test, feature = "openapi"))]
use utoipa::openapi::{RefOr, Schema};

/// A whole number from 0 to 18446744073709551615, written as a string of decimal digits without leading zeros.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Whole(pub u64);

/// A text is no [`Whole`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("expected a string of decimal digits without a sign, spaces or leading zeros, such as \"12500\"")]
pub struct NotWhole;

impl fmt::Display for Whole {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(formatter)
    }
}

impl std::str::FromStr for Whole {
    type Err = NotWhole;

    fn from_str(text: &str) -> Result<Self, NotWhole> {
        let digits_only = !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
        if !digits_only || (text.len() > 1 && text.starts_with('0')) {
            return Err(NotWhole);
        }
        text.parse().map(Self).map_err(|_| NotWhole)
    }
}

impl From<u64> for Whole {
    fn from(value: u64) -> Self {
        Self(value)
    }
}

impl Serialize for Whole {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(&self.0)
    }
}

/// Takes the string only: a bare number may have lost digits on its way here.
impl<'de> Deserialize<'de> for Whole {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct Visitor;
        impl serde::de::Visitor<'_> for Visitor {
            type Value = Whole;

            fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
                formatter.write_str("a whole number written as a string of decimal digits, such as \"12500\"")
            }

            fn visit_str<E: Error>(self, text: &str) -> Result<Whole, E> {
                text.parse().map_err(E::custom)
            }
        }
        deserializer.deserialize_str(Visitor)
    }
}

#[cfg(any(test, feature = "openapi"))]
impl utoipa::PartialSchema for Whole {
    fn schema() -> RefOr<Schema> {
        ObjectBuilder::new()
            .schema_type(SchemaType::Type(Type::String))
            .pattern(Some("^(0|[1-9][0-9]{0,19})$"))
            .description(Some("An unsigned 64-bit integer, encoded as a string of decimal digits."))
            .into()
    }
}

#[cfg(any(test, feature = "openapi"))]
impl utoipa::ToSchema for Whole {
    fn name() -> Cow<'static, str> {
        Cow::Borrowed("Whole")
    }
}
