//! IBANs that end in the account number.

use crate::account::{AccountNumber, NUMBER_DIGITS_MAX, mod_97};
use crate::families::alias::{ALIAS_BYTES_MAX, Alias, bank_codes};

/// The IBANs of a bank whose account numbers are their last digits. It is written like `DEkk37040044nnnnnnnnnn`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct IbanPattern {
    country: String,
    /// The characters between the check digits and the account number.
    bank: String,
    digits: usize,
}

impl IbanPattern {
    /// Reads a pattern.
    pub fn parse(text: &str) -> Option<Self> {
        let (country, rest) = text.split_once("kk")?;
        let bank = rest.trim_end_matches('n');
        let digits = rest.len().saturating_sub(bank.len());
        let is_valid = text.len() <= ALIAS_BYTES_MAX
            && matches!(country.as_bytes(), [b'A'..=b'Z', b'A'..=b'Z'])
            && !bank.is_empty()
            && bank.bytes().all(|byte| byte.is_ascii_uppercase() || byte.is_ascii_digit())
            && (1..=NUMBER_DIGITS_MAX).contains(&digits);
        is_valid.then(|| Self { country: country.to_owned(), bank: bank.to_owned(), digits })
    }

    /// The IBAN of a number, unless the number is too long.
    pub fn iban(&self, number: AccountNumber) -> Option<String> {
        let Self { country, bank, digits } = self;
        let number = Some(format!("{:0>width$}", number.to_string(), width = *digits));
        let number = number.filter(|number| number.len() == *digits)?;
        let check = 98u32.checked_sub(mod_97(&format!("{bank}{number}{country}00"))?)?;
        Some(format!("{country}{check:02}{bank}{number}"))
    }

    /// The account number in an IBAN that has this pattern and the right check digits.
    pub fn number(&self, iban: &str) -> Option<AccountNumber> {
        let digits = iban.get(4..)?.strip_prefix(&self.bank)?.trim_start_matches('0');
        let number = AccountNumber::parse(if digits.is_empty() { "0" } else { digits }).ok()?;
        (self.iban(number)? == iban).then_some(number)
    }

    /// Whether both begin alike.
    pub fn overlaps(&self, other: &Self) -> bool {
        self.country == other.country && (self.bank.starts_with(&other.bank) || other.bank.starts_with(&self.bank))
    }

    /// One of its IBANs, without valid check digits.
    pub fn example(&self) -> Option<Alias> {
        self.filled_with("1")
    }

    /// The bank codes of [`Self::example`]; none in a country whose format is unknown.
    pub fn bank_codes(&self) -> Vec<Vec<Alias>> {
        self.example().as_ref().map(bank_codes).unwrap_or_default()
    }

    /// Whether the account number leaves the bank code alone.
    pub(super) fn has_one_bank_code(&self) -> bool {
        self.filled_with("2").is_some_and(|other| bank_codes(&other) == self.bank_codes())
    }

    fn filled_with(&self, digit: &str) -> Option<Alias> {
        format!("{}00{}{}", self.country, self.bank, digit.repeat(self.digits)).parse().ok()
    }
}
