//! The unique end-to-end transaction reference (UETR) of ISO 20022: a version 4 UUID in lower case.

use serde::{Deserialize, Serialize};
use std::fmt;
use std::str::FromStr;
use syndic_types::codec;
use syndic_types::genesis::ChainId;
use syndic_types::hash::parse_hex;
use syndic_types::payment_record::PaymentRecordId;

/// The reference by which both banks know a payment.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct Uetr(pub [u8; 16]);

/// A text is no UETR.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("a UETR is a version 4 UUID in lower case, such as 8a562c67-ca16-48ba-b074-65581be6f011")]
pub struct NotAUetr;

impl Uetr {
    /// The UETR of the booking at a position of a private ledger. Every gateway derives the same one.
    pub fn derive(chain: ChainId, position: &[u8]) -> Self {
        let hash = blake3::derive_key("syndic 2026 interbank uetr v1", &codec::encode(&(chain, position)));
        Self::version_4(hash.first_chunk().copied().unwrap_or_default())
    }

    /// The UETR of a customer's payment on a private ledger.
    pub fn of_payment(chain: ChainId, payment: PaymentRecordId) -> Self {
        Self::derive(chain, &codec::encode(&(payment.instruction, payment.part)))
    }

    /// The UETR of the line that returns a payment. A payment is returned at most once.
    pub fn of_return(original: Self) -> Self {
        let hash = blake3::derive_key("syndic 2026 interbank return uetr v1", &original.0);
        Self::version_4(hash.first_chunk().copied().unwrap_or_default())
    }

    /// Whether it has the version and variant bits that the ISO 20022 schemas require.
    pub fn is_valid(self) -> bool {
        self == Self::version_4(self.0)
    }

    fn version_4(bytes: [u8; 16]) -> Self {
        Self(syndic_types::families::direct::version_4(bytes))
    }
}

impl FromStr for Uetr {
    type Err = NotAUetr;

    fn from_str(text: &str) -> Result<Self, NotAUetr> {
        let uetr = parse_hex(&text.replace('-', "")).map(Self);
        uetr.filter(|uetr| uetr.is_valid() && uetr.to_string() == text).ok_or(NotAUetr)
    }
}

impl TryFrom<String> for Uetr {
    type Error = NotAUetr;

    fn try_from(text: String) -> Result<Self, NotAUetr> {
        text.parse()
    }
}

impl From<Uetr> for String {
    fn from(uetr: Uetr) -> Self {
        uetr.to_string()
    }
}

impl fmt::Display for Uetr {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.iter().enumerate().try_for_each(|(index, byte)| {
            let hyphen = if matches!(index, 4 | 6 | 8 | 10) { "-" } else { "" };
            write!(formatter, "{hyphen}{byte:02x}")
        })
    }
}

impl fmt::Debug for Uetr {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, formatter)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::hash::Digest;

    #[test]
    fn only_a_lower_case_version_4_uuid_is_a_uetr() {
        let text = "8a562c67-ca16-48ba-b074-65581be6f011";
        assert_eq!(text.parse::<Uetr>().unwrap().to_string(), text);
        let others = [
            text.to_uppercase(),
            text.replace('-', ""),
            text.replace("-48ba", "-18ba"),
            text.replace("-b074", "-c074"),
            text.replace("7-c", "-7c"),
        ];
        for other in others {
            assert_eq!(other.parse::<Uetr>(), Err(NotAUetr), "{other}");
        }
    }

    #[test]
    fn a_derived_uetr_is_valid_and_depends_on_chain_and_position() {
        let derive = |chain: u8, position: u8| Uetr::derive(ChainId(Digest::from_bytes([chain; 32])), &[position]);
        assert!((0..=255).all(|position| derive(1, position).to_string().parse() == Ok(derive(1, position))));
        assert_ne!(derive(1, 1), derive(1, 2));
        assert_ne!(derive(1, 1), derive(2, 1));
    }
}
