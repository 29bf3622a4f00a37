//! Accounts: numbered like bank accounts, controlled by keys with weights.

use crate::codec::{self, Decode, Encode, List, RawDecodeError, RawEncodeError, Text};
use crate::institution::InstitutionCode;
use crate::protocol::{PROTOCOL_NEWEST, ProtocolConfig};
use crate::schema::{Schema, Shape};
use crate::signature::scheme::Scheme;
use crate::signature::{PublicKey, UnusableKey};
use bincode::de::Decoder;
use bincode::enc::Encoder;
use std::collections::BTreeSet;
use std::fmt::{self, Write};

/// The most digits of an account number.
pub const NUMBER_DIGITS_MAX: usize = 20;
/// The most keys of an account.
pub const KEYS_MAX: usize = 16;
/// The longest label of an account, in bytes of UTF-8.
pub const LABEL_BYTES_MAX: usize = 70;

/// A name that an account's institution or holder gave it.
pub type Label = Text<LABEL_BYTES_MAX>;

/// The number of an account within its institution: 1 to 20 digits, without leading zeros.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct AccountNumber(u128);

/// An account: institution code, two check digits (ISO 7064 mod 97-10, as in an IBAN), number, such as
/// `YZ17-87144583`. The check digits are derived, never stored.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
#[parties(by_hand)]
pub struct AccountId {
    /// The institution that opened the account.
    pub institution: InstitutionCode,
    /// Its number there.
    pub number: AccountNumber,
}

/// Why a text is no account.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum AccountIdError {
    /// The shape is wrong.
    #[error(
        "an account is written as 2 to 8 capital letters, 2 check digits, a hyphen and 1 to 20 digits, such as YZ17-87144583"
    )]
    Shape,
    /// Numbers have no leading zeros.
    #[error("the account number {number} has leading zeros: write it without")]
    LeadingZeros {
        /// The digits as given.
        number: String,
    },
    /// Somebody mistyped.
    #[error(
        "the check digits {found} do not fit this code and number: a character is mistyped, so check the account with its holder"
    )]
    CheckDigits {
        /// As written.
        found: String,
        /// What they would have to be.
        expected: String,
    },
}

impl AccountNumber {
    pub(crate) const MAX: Self = Self(99_999_999_999_999_999_999);

    /// Reads 1 to 20 digits.
    ///
    /// # Errors
    /// Anything else, and leading zeros.
    pub fn parse(digits: &str) -> Result<Self, AccountIdError> {
        let length_fits = (1..=NUMBER_DIGITS_MAX).contains(&digits.len());
        if !length_fits || !digits.bytes().all(|byte| byte.is_ascii_digit()) {
            return Err(AccountIdError::Shape);
        }
        if digits.len() > 1 && digits.starts_with('0') {
            return Err(AccountIdError::LeadingZeros { number: digits.to_owned() });
        }
        digits.parse().map(Self).map_err(|_| AccountIdError::Shape)
    }

    pub(crate) fn offset(self, by: i128) -> Option<Self> {
        self.0.checked_add_signed(by).filter(|value| Self::fits(*value)).map(Self)
    }

    const fn fits(value: u128) -> bool {
        value <= Self::MAX.0
    }
}

impl From<u64> for AccountNumber {
    /// Every 64-bit number has at most 20 digits.
    fn from(number: u64) -> Self {
        Self(u128::from(number))
    }
}

impl fmt::Display for AccountNumber {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(formatter)
    }
}

impl Encode for AccountNumber {
    fn encode<E: Encoder>(&self, encoder: &mut E) -> Result<(), RawEncodeError> {
        self.0.encode(encoder)
    }
}

impl<C> Decode<C> for AccountNumber {
    fn decode<D: Decoder<Context = C>>(decoder: &mut D) -> Result<Self, RawDecodeError> {
        let value = u128::decode(decoder)?;
        if !Self::fits(value) {
            return Err(codec::refused("an account number has at most 20 digits"));
        }
        Ok(Self(value))
    }
}

bincode::impl_borrow_decode!(AccountNumber);

impl Schema for AccountNumber {
    const SHAPE: Shape = Shape::AccountNumber;
}

impl AccountId {
    /// The two check digits, 02 to 98.
    pub fn check_digits(&self) -> String {
        format!("{:02}", self.check_number())
    }

    fn check_number(&self) -> u32 {
        let remainder =
            [self.institution.as_str(), "00"].into_iter().try_fold((self.number.0 % 97) as u32, continue_mod_97);
        98u32.saturating_sub(remainder.unwrap_or_default())
    }
}

/// The remainder by 97 of a text read as ISO 7064 mod 97-10 reads it: digits as they are, letters A to Z as 10
/// to 35. An IBAN, with its first four characters moved to the end, gives 1. `None` if another character
/// occurs.
pub fn mod_97(text: &str) -> Option<u32> {
    continue_mod_97(0, text)
}

fn continue_mod_97(remainder: u32, text: &str) -> Option<u32> {
    text.chars().try_fold(remainder, |remainder, character| {
        let value = character.to_digit(36).filter(|_| !character.is_ascii_lowercase())?;
        let shift = if value < 10 { 10 } else { 100 };
        remainder.checked_mul(shift)?.checked_add(value)?.checked_rem(97)
    })
}

impl fmt::Display for AccountId {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut text = String::with_capacity(32);
        write!(text, "{}{:02}-{}", self.institution, self.check_number(), self.number)?;
        formatter.pad(&text)
    }
}

impl fmt::Debug for AccountId {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, formatter)
    }
}

impl std::str::FromStr for AccountId {
    type Err = AccountIdError;

    fn from_str(text: &str) -> Result<Self, AccountIdError> {
        let (head, digits) = text.split_once('-').ok_or(AccountIdError::Shape)?;
        let letters = head.len().checked_sub(2).ok_or(AccountIdError::Shape)?;
        let (code, found) = head.split_at_checked(letters).ok_or(AccountIdError::Shape)?;
        if !found.bytes().all(|byte| byte.is_ascii_digit()) {
            return Err(AccountIdError::Shape);
        }
        let account = Self {
            institution: code.parse().map_err(|_| AccountIdError::Shape)?,
            number: AccountNumber::parse(digits)?,
        };
        let expected = account.check_digits();
        if found != expected {
            return Err(AccountIdError::CheckDigits { found: found.to_owned(), expected });
        }
        Ok(account)
    }
}

/// A key and how much it counts.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct WeightedKey {
    /// The key.
    pub key: PublicKey,
    /// How much its signature counts towards the threshold.
    pub weight: u32,
}

/// The keys that act for an account or an institution: signatures of keys whose weights reach the threshold.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct KeySet {
    /// The weight that has to sign.
    pub threshold: u32,
    /// The keys; each once.
    pub keys: List<WeightedKey, KEYS_MAX>,
}

/// Why a key set can't control anything.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum KeySetError {
    /// The threshold is zero: anybody could act.
    #[error("the threshold is 0: at least 1 is needed")]
    ThresholdZero,
    /// All keys together do not reach the threshold.
    #[error("the threshold is {threshold}, but all keys together weigh {total}")]
    Unreachable {
        /// The threshold.
        threshold: u32,
        /// The sum of the weights.
        total: u64,
    },
    /// A key occurs twice.
    #[error("{key} occurs twice")]
    Duplicate {
        /// The key.
        key: PublicKey,
    },
    /// A key has no weight.
    #[error("{key} has weight 0: leave it out")]
    WeightZero {
        /// The key.
        key: PublicKey,
    },
    /// A key that can't be entrusted with anything.
    #[error("{key}: {reason}")]
    Unusable {
        /// The key.
        key: PublicKey,
        /// What is wrong with it.
        reason: UnusableKey,
    },
    /// The threshold needs more signatures than a transaction can hold.
    #[error(
        "the threshold is {threshold}, but the keys that can sign one transaction together weigh {reachable}: it has \
         room for {KEYS_MAX} Ed25519 signatures, and a P-256 or SM2 signature takes the room of two"
    )]
    TooManySignatures {
        /// The threshold.
        threshold: u32,
        /// The largest sum of the weights of keys whose signatures fit.
        reachable: u64,
    },
}

impl KeySet {
    /// The hash of this key set. An entry such as a restricted key stores the hash of its owner's key set, and is valid
    /// only while the owner's keys still match it.
    pub fn digest(&self) -> crate::hash::Digest {
        crate::hash::hash_of(crate::hash::Context::KeySet, self)
    }

    /// One key that decides alone.
    pub fn single(key: PublicKey) -> Self {
        let keys = List::try_from(vec![WeightedKey { key, weight: 1 }]).unwrap_or_default();
        Self { threshold: 1, keys }
    }

    /// [`Self::check_in`] the newest protocol version.
    ///
    /// # Errors
    /// The first fault.
    pub fn check(&self) -> Result<(), KeySetError> {
        self.check_in(ProtocolConfig::for_version(PROTOCOL_NEWEST))
    }

    /// Checks that the set can act under a protocol version, and that nobody else can.
    ///
    /// # Errors
    /// The first fault, in the order of [`KeySetError`]'s variants for each key.
    pub fn check_in(&self, config: &ProtocolConfig) -> Result<(), KeySetError> {
        if self.threshold == 0 {
            return Err(KeySetError::ThresholdZero);
        }
        let mut seen = BTreeSet::new();
        let mut total = 0u64;
        for WeightedKey { key, weight } in &self.keys {
            if *weight == 0 {
                return Err(KeySetError::WeightZero { key: *key });
            }
            if !seen.insert(*key) {
                return Err(KeySetError::Duplicate { key: *key });
            }
            let usable = match key.scheme() {
                Scheme::Ed25519 => key.check_registrable(),
                scheme @ (Scheme::P256 | Scheme::Sm2) => {
                    scheme.is_active_in(config).then_some(()).ok_or(UnusableKey::NotActive(scheme))
                }
            };
            usable.map_err(|reason| KeySetError::Unusable { key: *key, reason })?;
            total = total.saturating_add(u64::from(*weight));
        }
        if total < u64::from(self.threshold) {
            return Err(KeySetError::Unreachable { threshold: self.threshold, total });
        }
        let reachable = self.reachable();
        if reachable < u64::from(self.threshold) {
            return Err(KeySetError::TooManySignatures { threshold: self.threshold, reachable });
        }
        Ok(())
    }

    /// The most weight that can sign one transaction, in which a fingerprint takes two of [`KEYS_MAX`] entries.
    fn reachable(&self) -> u64 {
        let mut keys: Vec<WeightedKey> = self.keys.to_vec();
        keys.sort_unstable_by_key(|each| std::cmp::Reverse(each.weight));
        let (double, single): (Vec<WeightedKey>, Vec<WeightedKey>) =
            keys.into_iter().partition(|each| each.key.is_fingerprint());
        let with = |doubles: usize| {
            let singles = KEYS_MAX.checked_sub(doubles.saturating_mul(2))?;
            let chosen = double.iter().take(doubles).chain(single.iter().take(singles));
            Some(chosen.map(|each| u64::from(each.weight)).fold(0, u64::saturating_add))
        };
        (0..=double.len()).filter_map(with).max().unwrap_or_default()
    }

    /// Whether signatures of `signers` reach the threshold.
    pub fn is_met_by(&self, signers: &[PublicKey]) -> bool {
        let signed: u64 = self
            .keys
            .iter()
            .filter(|key| signers.contains(&key.key))
            .fold(0, |sum: u64, key| sum.saturating_add(u64::from(key.weight)));
        signed >= u64::from(self.threshold)
    }
}

/// How far a freeze goes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub enum FreezeGrade {
    /// No new business of the holder's: nothing leaves, credits arrive and stay frozen.
    HoldNew,
    /// Nothing moves, in neither direction.
    HoldAll,
}

impl fmt::Display for FreezeGrade {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(match self {
            Self::HoldNew => "hold-new",
            Self::HoldAll => "hold-all",
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_account_prints_and_parses_to_itself() {
        let account =
            AccountId { institution: "YZ".parse().unwrap(), number: AccountNumber::parse("87144583").unwrap() };
        let text = account.to_string();
        assert_eq!(text.parse(), Ok(account));
        assert_eq!(mod_97(&format!("87144583YZ{}", account.check_digits())), Some(1));
    }

    #[test]
    fn each_kind_of_fault_in_an_account_is_named() {
        let check = |text: &str, expected: &str| {
            let error = text.parse::<AccountId>().unwrap_err().to_string();
            assert!(error.contains(expected), "{text}: {error}");
        };
        check("YZ00-87144583", "the check digits 00 do not fit");
        assert!(
            !"YZ00-87144583".parse::<AccountId>().unwrap_err().to_string().contains("17"),
            "it names the right ones"
        );
        check("YZ17-087144583", "leading zeros");
        for text in
            ["", "YZ17", "Y17-1", "yz17-1", "YZ17-", "YZ17-123456789012345678901", "YZ1x-1", "YZ17-1a", "\u{e9}17-1"]
        {
            check(text, "2 to 8 capital letters");
        }
    }

    #[test]
    fn twenty_digits_fit_and_twenty_one_do_not() {
        assert!(AccountNumber::parse("99999999999999999999").is_ok());
        let encoded = codec::encode(&100_000_000_000_000_000_000u128);
        assert!(codec::decode::<AccountNumber>(&encoded, 64).is_err());
    }

    #[test]
    #[ignore = "needs data"]
    fn the_check_digits_are_those_of_ibans() {
        let path = syndic_testkit::data("vectors/iban/iban.csv");
        let table = std::fs::read_to_string(path).unwrap();
        let mut counted = [0; 2];
        for line in table.lines().skip(1) {
            let fields: Vec<&str> = line.split(',').collect();
            let compact: String = fields[0].chars().filter(|character| !character.is_whitespace()).collect();
            let holds =
                compact.split_at_checked(4).is_some_and(|(head, rest)| mod_97(&format!("{rest}{head}")) == Some(1));
            match fields[2] {
                "ok" => assert!(holds, "{line}"),
                "bad" => assert!(!holds, "{line}"),
                _ => continue,
            }
            counted[usize::from(holds)] += 1;
        }
        assert!(counted[0] >= 5 && counted[1] >= 70, "{counted:?}");
    }
}
