//! How ISO 20022 messages name banks and accounts: by their Syndic ids, or by the BICs and IBAN patterns that are configured.

use super::config::BankConfig;
use std::collections::BTreeMap;
use syndic_iso20022::interbank::{self as iso, is_valid_bic};
use syndic_types::account::{AccountId, AccountNumber, NUMBER_DIGITS_MAX, mod_97};
use syndic_types::institution::InstitutionCode;

/// The IBANs of a bank whose account numbers are their last digits. It is written like `DEkk37040044nnnnnnnnnn`.
struct IbanPattern {
    country: String,
    /// The characters between the check digits and the account number.
    bank: String,
    digits: usize,
}

impl IbanPattern {
    fn parse(text: &str) -> Option<Self> {
        let (country, rest) = text.split_once("kk")?;
        let bank = rest.trim_end_matches('n');
        let digits = rest.len() - bank.len();
        let is_valid = text.len() <= 34
            && matches!(country.as_bytes(), [b'A'..=b'Z', b'A'..=b'Z'])
            && !bank.is_empty()
            && bank.bytes().all(|byte| byte.is_ascii_uppercase() || byte.is_ascii_digit())
            && (1..=NUMBER_DIGITS_MAX).contains(&digits);
        is_valid.then(|| Self { country: country.to_owned(), bank: bank.to_owned(), digits })
    }

    fn iban(&self, number: AccountNumber) -> Option<String> {
        let Self { country, bank, digits } = self;
        let number = Some(format!("{:0>width$}", number.to_string(), width = *digits));
        let number = number.filter(|number| number.len() == *digits)?;
        let check = 98 - mod_97(&format!("{bank}{number}{country}00"))?;
        Some(format!("{country}{check:02}{bank}{number}"))
    }

    /// The account number in an IBAN that has this pattern and the right check digits.
    fn number(&self, iban: &str) -> Option<AccountNumber> {
        let digits = iban.get(4 + self.bank.len()..)?.trim_start_matches('0');
        let number = AccountNumber::parse(if digits.is_empty() { "0" } else { digits }).ok()?;
        (self.iban(number)? == iban).then_some(number)
    }

    fn overlaps(&self, other: &Self) -> bool {
        self.country == other.country && (self.bank.starts_with(&other.bank) || other.bank.starts_with(&self.bank))
    }
}

#[derive(Default)]
pub(super) struct Naming {
    bics: BTreeMap<InstitutionCode, String>,
    ibans: BTreeMap<InstitutionCode, IbanPattern>,
}

/// Whether two BICs name the same bank, whatever the branch.
fn is_same_bank(one: &str, other: &str) -> bool {
    one.get(..8) == other.get(..8)
}

impl Naming {
    pub(super) fn new(banks: &BTreeMap<String, BankConfig>) -> Result<Self, String> {
        let mut naming = Self::default();
        for (name, bank) in banks {
            let code = name.parse::<InstitutionCode>().map_err(|error| format!("`banks.{name}`: {error}"))?;
            if let Some(bic) = &bank.bic {
                if !is_valid_bic(bic) {
                    return Err(format!("`banks.{name}.bic`: {bic:?} is not a BIC of 8 or 11 characters"));
                }
                naming.bics.insert(code, bic.clone());
            }
            if let Some(text) = &bank.iban {
                let invalid = || format!("`banks.{name}.iban`: expected a pattern such as DEkk37040044nnnnnnnnnn");
                let pattern = IbanPattern::parse(text).ok_or_else(invalid)?;
                if let Some((other, _)) = naming.ibans.iter().find(|(_, other)| other.overlaps(&pattern)) {
                    return Err(format!("`banks.{name}.iban` overlaps the IBANs of {other}"));
                }
                naming.ibans.insert(code, pattern);
            }
        }
        Ok(naming)
    }

    /// The account with an id or an IBAN.
    pub(super) fn account(&self, text: &str) -> Option<AccountId> {
        let by_iban = |(bank, pattern): (&InstitutionCode, &IbanPattern)| {
            pattern.number(text).map(|number| AccountId { institution: *bank, number })
        };
        text.parse().ok().or_else(|| self.ibans.iter().find_map(by_iban))
    }

    /// Whether a party's agent is known to be another bank than the one that keeps its account.
    pub(super) fn contradicts(&self, party: &iso::Party, bank: InstitutionCode) -> bool {
        let has_other_bic = match self.bics.get(&bank) {
            _ if party.bic.is_empty() => false,
            Some(bic) => !is_same_bank(bic, &party.bic),
            None => self.bics.values().any(|bic| is_same_bank(bic, &party.bic)),
        };
        has_other_bic || party.member.parse::<InstitutionCode>().is_ok_and(|member| member != bank)
    }

    /// An account and its bank, without a name or an address.
    pub(super) fn party(&self, account: AccountId) -> iso::Party {
        let bank = account.institution;
        iso::Party {
            iban: self.ibans.get(&bank).and_then(|pattern| pattern.iban(account.number)).unwrap_or_default(),
            account: account.to_string(),
            bic: self.bics.get(&bank).cloned().unwrap_or_default(),
            member: bank.to_string(),
            ..iso::Party::default()
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const BANKS: &str =
        "AB = { bic = 'COBADEFF123', iban = 'DEkk37040044nnnnnnnnnn' }\nCD = { iban = 'GBkkNWBK601613nnnnnnnn' }";

    fn naming(banks: &str) -> Result<Naming, String> {
        Naming::new(&toml::from_str(banks).unwrap())
    }

    fn account(bank: &str, number: u64) -> AccountId {
        AccountId { institution: bank.parse().unwrap(), number: number.into() }
    }

    #[test]
    fn an_iban_names_an_account_only_with_its_pattern_and_check_digits() {
        let naming = naming(BANKS).unwrap();
        for (iban, account) in [
            ("DE89370400440532013000", account("AB", 532_013_000)),
            ("GB29NWBK60161331926819", account("CD", 31_926_819)),
        ] {
            assert_eq!((naming.account(iban), naming.party(account).iban.as_str()), (Some(account), iban));
            assert_eq!(naming.account(&account.to_string()), Some(account));
        }
        for text in ["DE88370400440532013000", "DE8937040044532013000", "DE02120300000000202051", "DE8937040044é", ""]
        {
            assert_eq!(naming.account(text), None, "{text}");
        }
        assert_eq!(naming.party(account("CD", 123_456_789)).iban, "");
    }

    #[test]
    fn an_agent_must_not_name_another_bank() {
        let naming = naming(BANKS).unwrap();
        let contradicts = |bic: &str, member: &str, bank: &str| {
            let party = iso::Party { bic: bic.to_owned(), member: member.to_owned(), ..iso::Party::default() };
            naming.contradicts(&party, bank.parse().unwrap())
        };
        assert!(!contradicts("COBADEFF", "AB", "AB") && !contradicts("NWBKGB2L", "601613", "CD"));
        assert!(
            contradicts("NWBKGB2L", "", "AB") && contradicts("COBADEFF370", "", "CD") && contradicts("", "EF", "CD")
        );
    }

    #[test]
    fn patterns_that_are_malformed_or_overlap_are_refused() {
        for (pattern, expected) in
            [("DEkk3704nnnnnnnnnnnnnn", "overlaps"), ("DEkknnnn", "expected"), ("DEkk12", "expected")]
        {
            let error = naming(&format!("{BANKS}\nEF = {{ iban = '{pattern}' }}")).err().unwrap();
            assert!(error.contains(expected), "{error}");
        }
    }
}
