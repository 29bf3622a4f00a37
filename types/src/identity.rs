//! Payment identities: an account pays each invoice, or each employee's period, once, under whatever order keys.
//!
//! The ledger sees only these bytes. `docs/reference/ledger/payment-identities.md` says how clients derive them.

use crate::codec::{Decode, Encode};
use crate::hash::{Digest, parse_hex};
use crate::schema::Schema;

/// The beginning of an idempotency key that claims an identity.
const KEY_PREFIX: &str = "identity:";
/// The first bytes of the slot of every identity. Those of an order's slot are a hash.
pub const SLOT_PREFIX: [u8; 8] = *b"identity";

/// What a payment pays.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
#[non_exhaustive]
pub struct Identity {
    /// A hash of the invoice number, or of the source, the period and the employee.
    pub subject: [u8; 12],
    /// A hash of the supplier.
    pub party: [u8; 8],
    /// The number of the instalment, from 1.
    pub part: u16,
    /// How many earlier payments of it were returned.
    pub attempt: u16,
}

impl Identity {
    /// The first attempt to pay a part.
    pub const fn new(subject: [u8; 12], party: [u8; 8], part: u16) -> Self {
        Self { subject, party, part, attempt: 0 }
    }

    /// The same for another attempt.
    #[must_use]
    pub const fn with_attempt(self, attempt: u16) -> Self {
        Self { attempt, ..self }
    }

    fn bytes(self) -> [u8; 24] {
        let mut bytes = [0; 24];
        bytes[..12].copy_from_slice(&self.subject);
        bytes[12..20].copy_from_slice(&self.party);
        bytes[20..22].copy_from_slice(&self.part.to_be_bytes());
        bytes[22..].copy_from_slice(&self.attempt.to_be_bytes());
        bytes
    }

    /// The digest under which its payment is stored among the account's paid orders. A prefix scan lists a subject.
    pub fn slot(self) -> Digest {
        let mut slot = [0; 32];
        slot[..8].copy_from_slice(&SLOT_PREFIX);
        slot[8..].copy_from_slice(&self.bytes());
        Digest::from_bytes(slot)
    }
}

impl std::fmt::Display for Identity {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.write_str(KEY_PREFIX)?;
        self.bytes().iter().try_for_each(|byte| write!(formatter, "{byte:02x}"))
    }
}

impl std::str::FromStr for Identity {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let parse = || {
            let digits = text.strip_prefix(KEY_PREFIX).filter(|digits| !digits.contains(char::is_uppercase))?;
            let bytes: [u8; 24] = parse_hex(digits)?;
            let (subject, rest) = bytes.split_first_chunk()?;
            let (party, rest) = rest.split_first_chunk()?;
            let (part, attempt) = (u16::from_be_bytes(*rest.first_chunk()?), u16::from_be_bytes(*rest.last_chunk()?));
            Some(Self { subject: *subject, party: *party, part, attempt })
        };
        parse().ok_or("expected `identity:` and 48 lower-case hexadecimal digits")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_identity_has_one_spelling_as_a_key() {
        let identity = Identity::new([0xab; 12], [0xcd; 8], 2).with_attempt(1);
        let text = format!("identity:{}{}00020001", "ab".repeat(12), "cd".repeat(8));
        assert_eq!((identity.to_string(), text.parse()), (text.clone(), Ok(identity)));
        for other in [text.replace("ab", "AB"), text.replace("0001", "01"), text.replace("identity", "Identity")] {
            assert!(other.parse::<Identity>().is_err(), "{other}");
        }
    }
}
