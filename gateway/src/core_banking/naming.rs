//! How ISO 20022 messages name banks and accounts: by their Syndic ids, or by BICs and IBAN patterns.
//!
//! The configuration overrides what the banks have published.

use super::config::BankConfig;
use std::collections::BTreeMap;
use std::sync::{Arc, PoisonError, RwLock, RwLockReadGuard};
use syndic_client::api::addressing::{Banks, digest_start};
use syndic_iso20022::interbank::{self as iso, is_valid_bic};
use syndic_types::account::AccountId;
use syndic_types::families::directory::IbanPattern;
use syndic_types::institution::InstitutionCode;

#[derive(Default)]
pub(super) struct Naming {
    bics: BTreeMap<InstitutionCode, String>,
    ibans: BTreeMap<InstitutionCode, IbanPattern>,
    published: RwLock<Published>,
}

/// The names in the bank directory that the configuration does not contradict.
#[derive(Default)]
struct Published {
    bics: BTreeMap<InstitutionCode, String>,
    ibans: Vec<(InstitutionCode, IbanPattern)>,
    banks: Arc<Banks>,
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

    pub(super) fn note(&self, banks: &Banks) {
        let mut published = Published { banks: Arc::new(banks.clone()), ..Published::default() };
        for (bank, profile) in banks.profiles.iter() {
            let is_free = |bic: &String| self.bics.iter().all(|(own, set)| *own != bank && !is_same_bank(set, bic));
            published.bics.extend(profile.bic.iter().map(ToString::to_string).filter(is_free).map(|bic| (bank, bic)));
            let is_free = |pattern: &IbanPattern| self.ibans.values().all(|set| !set.overlaps(pattern));
            published.ibans.extend(profile.patterns().filter(is_free).map(|pattern| (bank, pattern)));
        }
        *self.published.write().unwrap_or_else(PoisonError::into_inner) = published;
    }

    fn published(&self) -> RwLockReadGuard<'_, Published> {
        self.published.read().unwrap_or_else(PoisonError::into_inner)
    }

    pub(super) fn banks(&self) -> Arc<Banks> {
        self.published().banks.clone()
    }

    /// Whether a core system may know an account only by its IBAN: its digits may recur at another branch.
    pub(super) fn needs_iban(&self, account: AccountId) -> bool {
        let (published, bank) = (self.published(), account.institution);
        let banks = &published.banks;
        digest_start(account).is_some()
            || banks.has_several_ibans(account)
            || (banks.reads_v3(bank) && banks.has_core_system(bank))
    }

    /// The account with an id, or with an IBAN that fits a pattern.
    pub(super) fn account(&self, text: &str) -> Option<AccountId> {
        let by_iban = |(bank, pattern): (&InstitutionCode, &IbanPattern)| {
            pattern.number(text).map(|number| AccountId { institution: *bank, number })
        };
        let published = || self.published().ibans.iter().find_map(|(bank, pattern)| by_iban((bank, pattern)));
        text.parse().ok().or_else(|| self.ibans.iter().find_map(by_iban)).or_else(published)
    }

    /// Whether a party's agent is known to be another bank than the one that keeps its account.
    pub(super) fn contradicts(&self, party: &iso::Party, bank: InstitutionCode) -> bool {
        let published = self.published();
        let has_other_bic = match self.bics.get(&bank).or_else(|| published.bics.get(&bank)) {
            _ if party.bic.is_empty() => false,
            Some(bic) => !is_same_bank(bic, &party.bic),
            None => self.bics.values().chain(published.bics.values()).any(|bic| is_same_bank(bic, &party.bic)),
        };
        has_other_bic || party.member.parse::<InstitutionCode>().is_ok_and(|member| member != bank)
    }

    /// An account and its bank, without a name or an address. An IBAN takes the place of the id in a message, so a core
    /// system gets published ones only if a configured pattern shows that it reads IBANs.
    pub(super) fn party(&self, account: AccountId) -> iso::Party {
        let (bank, published) = (account.institution, self.published());
        let others = published.ibans.iter().filter(|(own, _)| *own == bank && !self.ibans.is_empty());
        let mut patterns = self.ibans.get(&bank).into_iter().chain(others.map(|(_, pattern)| pattern));
        iso::Party {
            iban: patterns.find_map(|pattern| pattern.iban(account.number)).unwrap_or_default(),
            account: account.to_string(),
            bic: self.bics.get(&bank).or_else(|| published.bics.get(&bank)).cloned().unwrap_or_default(),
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
    fn published_names_are_read_unless_the_configuration_overrides_them() {
        use syndic_types::families::directory::{BooksKind, Directory, Profile};
        let (iban, published) = ("DE89370400440532013000", account("EF", 532_013_000));
        let ibans = vec!["DEkk37040044nnnnnnnnnn".parse().unwrap()].try_into().unwrap();
        let profile = Profile { ibans, bic: "COBADEFF".parse().ok(), ..Profile::new(BooksKind::Core, 2) };
        for (banks, holder, written) in [
            ("", "EF", ["", "COBADEFF"]),
            ("CD = { iban = 'GBkkNWBK601613nnnnnnnn' }", "EF", [iban, "COBADEFF"]),
            (BANKS, "AB", ["", ""]),
        ] {
            let naming = naming(banks).unwrap();
            naming.note(&Directory::from_iter([(published.institution, profile.clone())]).into());
            assert_eq!(naming.account(iban), Some(account(holder, 532_013_000)));
            let party = naming.party(published);
            assert_eq!([party.iban, party.bic], written);
        }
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
