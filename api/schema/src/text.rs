//! Ids and texts as JSON strings, each with its format and bounds in the OpenAPI description.

use crate::field_error::FieldError;
use crate::mirror::{Read, Written};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::codec::{Bytes, List, TEXT_CHARACTERS_MAX, Text};
use syndic_types::identity::Identity;
use syndic_types::instruction::{
    ORDER_ID_BYTES_MAX, PaymentId, REASON_BYTES_MAX, REMITTANCE_BYTES_MAX, RUN_LABEL_BYTES_MAX, TOPIC_BYTES_MAX,
};
#[cfg(any(test, feature = "openapi"))]
use utoipa::openapi::schema::{ObjectBuilder, SchemaFormat, Type};
#[cfg(any(test, feature = "openapi"))]
use utoipa::openapi::{RefOr, Schema};

/// What a string must look like.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Format {
    /// The name of a format, and its pattern.
    Named(&'static str, &'static str),
    /// Any text without control characters, of at most so many bytes of UTF-8.
    Text(usize),
}

impl Format {
    pub(crate) const ACCOUNT: Self = Self::Named("account", "^[A-Z]{2,8}[0-9]{2}-[0-9]{1,20}$");
    pub(crate) const INSTITUTION: Self = Self::Named("institution", "^[A-Z]{2,8}$");
    pub(crate) const ACTOR: Self = Self::Named("account-or-institution", "^[A-Z]{2,8}([0-9]{2}-[0-9]{1,20})?$");
    pub(crate) const PUBLIC_KEY: Self = Self::Named("public-key", "^ed25519:[0-9a-f]{64}$");
    pub(crate) const ASSET: Self = Self::Named("asset", "^[A-Z][A-Z0-9]{1,11}$");

    #[cfg(any(test, feature = "openapi"))]
    pub(crate) fn schema(self, description: Option<&str>) -> RefOr<Schema> {
        let string = ObjectBuilder::new().schema_type(Type::String);
        match self {
            Self::Named(name, pattern) => string
                .format(Some(SchemaFormat::Custom(name.to_owned())))
                .pattern(Some(pattern))
                .description(description)
                .into(),
            Self::Text(bytes) if bytes > TEXT_CHARACTERS_MAX => {
                string.max_length(Some(TEXT_CHARACTERS_MAX)).description(description).into()
            }
            Self::Text(bytes) => {
                let limit = format!("{} At most {bytes} bytes of UTF-8.", description.unwrap_or_default());
                string.max_length(Some(bytes)).description(Some(limit.trim())).into()
            }
        }
    }
}

/// Declares a JSON string that is parsed into a type of `syndic-types`.
macro_rules! texts {
    ($(#[doc = $doc:literal] $Name:ident($Inner:ty) as $format:expr;)*) => {$(
        #[doc = $doc]
        #[derive(Debug, Clone, PartialEq, Eq)]
        pub struct $Name(pub $Inner);

        impl serde::Serialize for $Name {
            fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                serializer.collect_str(&self.0)
            }
        }

        impl<'de> serde::Deserialize<'de> for $Name {
            fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
                let text = <String as serde::Deserialize>::deserialize(deserializer)?;
                text.parse().map(Self).map_err(serde::de::Error::custom)
            }
        }

        #[cfg(any(test, feature = "openapi"))]
        impl utoipa::PartialSchema for $Name {
            fn schema() -> utoipa::openapi::RefOr<utoipa::openapi::Schema> {
                $format.schema(Some($doc.trim()))
            }
        }

        #[cfg(any(test, feature = "openapi"))]
        impl utoipa::ToSchema for $Name {}

        impl $crate::mirror::Written<$Inner> for $Name {
            fn of(own: &$Inner) -> Self {
                Self(own.clone())
            }
        }

        impl $crate::mirror::Read<$Inner> for $Name {
            fn read_as(&self, _: &'static str) -> Result<$Inner, $crate::field_error::FieldError> {
                Ok(self.0.clone())
            }
        }
    )*};
}
pub(crate) use texts;

texts! {
    /// The identity of a payment, in the form of an idempotency key.
    IdentityText(Identity) as Format::Named("payment-identity", "^identity:[0-9a-f]{48}$");
    /// An account id with its check digits, such as `AB11-1001`.
    AccountText(AccountId) as Format::ACCOUNT;
    /// An asset code, such as `EUR`.
    AssetText(AssetCode) as Format::ASSET;
    /// A public key: `ed25519:` and 64 hexadecimal digits.
    PublicKeyText(syndic_types::signature::PublicKey) as Format::PUBLIC_KEY;
    /// A transaction id or another hash: 64 hexadecimal digits.
    DigestText(syndic_types::hash::Digest) as Format::Named("digest", "^[0-9a-f]{64}$");
    /// An instruction: its transaction id, a colon, and its index.
    PaymentText(PaymentId) as Format::Named("payment", "^[0-9a-f]{64}:[0-9]{1,2}$");
    /// The run label of an order key.
    RunText(Text<RUN_LABEL_BYTES_MAX>) as Format::Text(RUN_LABEL_BYTES_MAX);
    /// An order id, an end-to-end id or a reference.
    IdText(Text<ORDER_ID_BYTES_MAX>) as Format::Text(ORDER_ID_BYTES_MAX);
    /// A reason or a purpose.
    ReasonText(Text<REASON_BYTES_MAX>) as Format::Text(REASON_BYTES_MAX);
    /// `day`, `week`, `fortnight`, `month`, `quarter`, `half-year` or `year`.
    PeriodText(syndic_types::calendar::Period) as Format::Named("period", "^(day|week|fortnight|month|quarter|half-year|year)$");
    /// An institution code, such as `AB`.
    InstitutionText(syndic_types::institution::InstitutionCode) as Format::INSTITUTION;
    /// What an attestation is about.
    TopicText(Text<TOPIC_BYTES_MAX>) as Format::Text(TOPIC_BYTES_MAX);
    /// Bytes, as pairs of hexadecimal digits.
    HexText(Hex) as Format::Named("hex", "^([0-9a-f]{2})*$");
    /// Remittance information for the payee.
    RemittanceText(Text<REMITTANCE_BYTES_MAX>) as Format::Text(REMITTANCE_BYTES_MAX);
    /// A unique end-to-end transaction reference: a UUID in lower case.
    UetrText(Uuid) as Format::Named("uetr", "^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$");
}

/// Any 16 bytes, written as a UUID. The ledger does not check a UETR's version bits. Internal to Syndic's crates.
#[doc(hidden)]
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Uuid(pub [u8; 16]);

impl std::fmt::Display for Uuid {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(formatter, "{}", crate::uetr::Uetr(self.0))
    }
}

impl std::str::FromStr for Uuid {
    type Err = crate::uetr::NotAUetr;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let read = syndic_types::hash::parse_hex(&text.replace('-', "")).map(Self);
        read.filter(|own| own.to_string() == text).ok_or(crate::uetr::NotAUetr)
    }
}

impl Written<[u8; 16]> for UetrText {
    fn of(own: &[u8; 16]) -> Self {
        Self(Uuid(*own))
    }
}

impl Read<[u8; 16]> for UetrText {
    fn read_as(&self, _: &'static str) -> Result<[u8; 16], FieldError> {
        Ok(self.0.0)
    }
}

/// A text, unless it is empty.
pub(crate) fn given<const MAX: usize>(text: &Text<MAX>) -> Option<Text<MAX>> {
    (!text.as_str().is_empty()).then(|| text.clone())
}

/// A JSON array as a bounded list.
pub(crate) fn listed<T, const MAX: usize>(
    field: &'static str,
    items: impl IntoIterator<Item = T>,
) -> Result<List<T, MAX>, FieldError> {
    List::try_from(Vec::from_iter(items)).map_err(|reason| FieldError::Invalid { field, reason: reason.to_string() })
}

/// Bytes that are written as hexadecimal digits.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Hex(pub Vec<u8>);

impl std::fmt::Display for Hex {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.write_str(&hex::encode(&self.0))
    }
}

impl std::str::FromStr for Hex {
    type Err = hex::FromHexError;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        hex::decode(text).map(Self)
    }
}

impl<const MAX: usize> Written<Bytes<MAX>> for HexText {
    fn of(own: &Bytes<MAX>) -> Self {
        Self(Hex(own.to_vec()))
    }
}

impl<const MAX: usize> Read<Bytes<MAX>> for HexText {
    fn read_as(&self, field: &'static str) -> Result<Bytes<MAX>, FieldError> {
        Bytes::try_from(self.0.0.clone()).map_err(|reason| FieldError::Invalid { field, reason: reason.to_string() })
    }
}

impl Written<[u8; 32]> for HexText {
    fn of(own: &[u8; 32]) -> Self {
        Self(Hex(own.to_vec()))
    }
}

impl Read<[u8; 32]> for HexText {
    fn read_as(&self, field: &'static str) -> Result<[u8; 32], FieldError> {
        self.0
            .0
            .as_slice()
            .try_into()
            .map_err(|_| FieldError::Invalid { field, reason: "expected 32 bytes".to_owned() })
    }
}
