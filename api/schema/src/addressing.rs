//! Which ledger has an account, and which bank has an IBAN. Internal to Syndic's crates.
//!
//! A bank with line version 3 finds the account of an IBAN itself. Everybody else knows that account by its *IBAN id*: the
//! bank's code with a number that is derived from the IBAN. So order keys, proxy accounts and the duplicate check can tell
//! two such payees apart. `docs/reference/ledger/directory.md` has the formats.

use crate::account::{Account, AccountStatus};
use crate::families::directory::BankList;
use crate::field_error::FieldError;
use crate::gateway::fact;
use std::collections::{BTreeMap, BTreeSet};
use syndic_types::account::{AccountId, AccountNumber, mod_97};
use syndic_types::families::alias::{self, Alias};
use syndic_types::families::directory::{BooksKind, Directory, Location, contains, is_on_any_ledger};
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::DocumentHash;
use syndic_types::numbers::Timestamp;

/// The label of a closed shared account whose holder has moved to its bank's own books.
pub const MOVED_LABEL: &str = "moved to the bank's own books";
/// The first number of an IBAN id. The first 8 bytes of the IBAN's alias digest are added to it.
const IBAN_NUMBERS: u128 = 10_000_000_000_000_000_000;
/// The possible lengths of a bank code in a country whose format the protocol does not know.
const UNKNOWN_CODE_LENGTHS: std::ops::RangeInclusive<usize> = 2..=9;

/// The record with which a settlement account says that all of its bank's gateways read line version 3.
pub fn line_version_3_record() -> DocumentHash {
    fact("line version 3")
}

/// The record with which an institution claims a bank code, such as `DE-37040044`.
pub fn bank_code_record(code: &Alias) -> DocumentHash {
    fact(&format!("bank code {code}"))
}

/// The records, numbered from 0, with which an institution says that its private ledger has none of the wallets that it has
/// opened on the shared ledger so far.
pub fn shared_wallets_record(number: u32) -> DocumentHash {
    fact(&format!("shared wallets {number}"))
}

/// The alias by which a private ledger names the account that replaces a shared one, such as `EX.AB11-1001`. The ledger
/// refuses an alias that is itself an account id.
pub fn moved_alias(former: AccountId) -> Alias {
    format!("EX.{former}").parse().unwrap_or_default()
}

/// An IBAN without spaces and in capitals, if a text is one with the right check digits.
pub fn iban(text: &str) -> Option<Alias> {
    let alias = alias::normalised(text)?;
    let (start, rest) = alias.as_str().split_at_checked(4)?;
    let has_form = matches!(start.as_bytes(), [b'A'..=b'Z', b'A'..=b'Z', b'0'..=b'9', b'0'..=b'9'])
        && rest.len() >= 11
        && rest.bytes().all(|byte| byte.is_ascii_alphanumeric());
    (has_form && mod_97(&format!("{rest}{start}")) == Some(1)).then_some(alias)
}

/// The bank codes under which an IBAN may lie, each with its country.
pub fn routing_codes(iban: &Alias) -> Vec<Alias> {
    let known: Vec<Alias> = alias::bank_codes(iban).into_iter().filter_map(|forms| forms.into_iter().next()).collect();
    if !known.is_empty() {
        return known;
    }
    let text = iban.as_str();
    let code = |length: usize| format!("{}-{}", text.get(..2)?, text.get(4..4 + length)?).parse().ok();
    UNKNOWN_CODE_LENGTHS.filter_map(code).collect()
}

/// The IBAN id of an IBAN at a bank.
pub fn iban_id(institution: InstitutionCode, iban: &Alias) -> AccountId {
    let start = alias::digest(iban).as_bytes().first_chunk().copied().unwrap_or_default();
    let digits = (IBAN_NUMBERS + u128::from(u64::from_be_bytes(start))).to_string();
    AccountId { institution, number: AccountNumber::parse(&digits).unwrap_or_else(|_| AccountNumber::from(0)) }
}

/// Whether an account id is the IBAN id of a text.
pub fn is_iban_id_of(account: AccountId, text: &str) -> bool {
    iban(text).is_some_and(|iban| iban_id(account.institution, &iban) == account)
}

/// Whether payers reach the owner of an alias under an account id: that of an IBAN, or the one from which the owner has moved.
pub fn stands_for(alias: &str, account: AccountId) -> bool {
    is_iban_id_of(account, alias) || alias == moved_alias(account).as_str()
}

/// How the alias digest of an IBAN begins, if an account id can be its IBAN id.
pub fn digest_start(account: AccountId) -> Option<[u8; 8]> {
    let number: u128 = account.number.to_string().parse().ok()?;
    u64::try_from(number.checked_sub(IBAN_NUMBERS)?).ok().map(u64::to_be_bytes)
}

/// What the shared ledger says about an account that it has.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct SharedAccount {
    /// When it was opened.
    pub opened: Timestamp,
    /// Whether it is closed, and has the [`MOVED_LABEL`].
    pub has_moved: bool,
}

impl SharedAccount {
    /// From an account's state.
    pub fn new(opened: Timestamp, is_closed: bool, label: &str) -> Self {
        Self { opened, has_moved: is_closed && label == MOVED_LABEL }
    }
}

impl From<&Account> for SharedAccount {
    fn from(account: &Account) -> Self {
        Self::new(Timestamp::new(account.opened.0), account.status == AccountStatus::Closed, &account.label)
    }
}

/// The banks' profiles, and what they have recorded beside them on the shared ledger.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Banks {
    /// The profiles.
    pub profiles: Directory,
    /// The banks that have a [`line_version_3_record`].
    pub version_3: BTreeSet<InstitutionCode>,
    /// The time of each bank's last [`shared_wallets_record`].
    pub shared_wallets_until: BTreeMap<InstitutionCode, Timestamp>,
}

impl From<Directory> for Banks {
    fn from(profiles: Directory) -> Self {
        Self { profiles, ..Self::default() }
    }
}

impl Banks {
    /// Reads a node's list.
    ///
    /// # Errors
    /// A profile is beyond a bound of the ledger.
    pub fn of(list: &BankList) -> Result<Self, FieldError> {
        let mut banks = Self::from(list.directory()?);
        for bank in &list.banks {
            banks.version_3.extend(bank.resolves_ibans.then_some(bank.institution.0));
            let until = bank.shared_wallets_until.as_ref().map(|until| (bank.institution.0, Timestamp::new(until.0)));
            banks.shared_wallets_until.extend(until);
        }
        Ok(banks)
    }

    /// Whether a bank has gateways, all of which read lines of version 2.
    pub fn reads_v2(&self, bank: InstitutionCode) -> bool {
        self.profiles.reads_v2(bank)
    }

    /// The same for version 3.
    pub fn reads_v3(&self, bank: InstitutionCode) -> bool {
        self.reads_v2(bank) && self.version_3.contains(&bank)
    }

    /// Whether a core system keeps a bank's customers.
    pub fn has_core_system(&self, bank: InstitutionCode) -> bool {
        self.profiles.get(bank).is_some_and(|profile| profile.books == BooksKind::Core)
    }

    /// Whether several of its bank's patterns give an IBAN to this id, and a core system may have a customer for each. On a
    /// ledger, they all name the one account with that number.
    pub fn has_several_ibans(&self, account: AccountId) -> bool {
        self.profiles.get(account.institution).is_some_and(|profile| {
            profile.books == BooksKind::Core
                && (profile.private_numbers.is_empty() || contains(&profile.private_numbers, account.number))
                && profile.patterns().filter(|pattern| pattern.iban(account.number).is_some()).count() > 1
        })
    }

    /// Decides where a new payment between ledgers goes.
    pub fn locate(&self, account: AccountId, on_shared: Option<SharedAccount>) -> Location {
        let bank = account.institution;
        let Some(shared) = on_shared else { return self.profiles.locate(account, false) };
        let is_vouched_for = is_on_any_ledger(account.number)
            && self.shared_wallets_until.get(&bank).is_some_and(|until| shared.opened <= *until);
        let location = match self.profiles.locate(account, true) {
            Location::Ambiguous if is_vouched_for && !self.has_core_system(bank) => Location::Shared,
            location => location,
        };
        // An ambiguous id may have another holder in the books.
        if location == Location::Shared && shared.has_moved && self.reads_v3(bank) { Location::Books } else { location }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::families::directory::Profile;

    fn account(number: u64) -> AccountId {
        AccountId { institution: "CD".parse().unwrap(), number: number.into() }
    }

    fn banks(books: BooksKind, patterns: &[&str]) -> Banks {
        let mut profile = Profile::new(books, 2);
        profile.private_numbers = vec!["1-3999".parse().unwrap()].try_into().unwrap();
        profile.ibans = patterns.iter().map(|text| text.parse().unwrap()).collect::<Vec<_>>().try_into().unwrap();
        Directory::from_iter([(account(1).institution, profile)]).into()
    }

    #[test]
    fn an_iban_of_any_country_has_routing_codes_and_an_id() {
        for (text, code) in [
            ("it60 x054 2811 1010 0000 0123 456", "IT-05428"),
            ("GB29NWBK60161331926819", "GB-NWBK"),
            ("GB29NWBK60161331926819", "GB-601613"),
            ("NO9386011117947", "NO-8601"),
            ("RU0304452522540817810538091310419", "RU-044525225"),
            ("SC18SSCB11010000000000001497USD", "SC-SSCB"),
        ] {
            let alias = iban(text).unwrap();
            assert!(routing_codes(&alias).contains(&code.parse().unwrap()), "{text}");
            let id = iban_id(account(1).institution, &alias);
            assert_eq!(digest_start(id).as_ref(), alias::digest(&alias).as_bytes().first_chunk());
            assert!(is_iban_id_of(id, text) && !is_iban_id_of(id, "DE89370400440532013000"));
        }
        assert_eq!([iban("GB28NWBK60161331926819"), iban("CD23-2002")], [None, None]);
        assert_eq!(digest_start(account(2002)), None);
    }

    #[test]
    fn only_a_core_system_can_have_two_customers_with_one_number() {
        let two = ["GBkkTEST601613nnnnnnnn", "GBkkTEST601614nnnnnnnn"];
        assert!(banks(BooksKind::Core, &two).has_several_ibans(account(7)));
        assert!(!banks(BooksKind::Core, &two).has_several_ibans(account(4000)));
        assert!(!banks(BooksKind::Core, &two[..1]).has_several_ibans(account(7)));
        assert!(!banks(BooksKind::PrivateLedger, &two).has_several_ibans(account(7)));
    }

    #[test]
    fn earlier_wallets_stay_shared_and_a_moved_customer_is_in_the_books() {
        let (mut banks, wallet) = (banks(BooksKind::PrivateLedger, &[]), account(100_000_000_000_000_007));
        let shared = |opened, is_closed, label| Some(SharedAccount::new(Timestamp::new(opened), is_closed, label));
        assert_eq!(banks.locate(wallet, shared(5, false, "")), Location::Ambiguous);
        assert_eq!(banks.locate(account(4000), shared(5, true, MOVED_LABEL)), Location::Shared);
        banks.shared_wallets_until.insert(wallet.institution, Timestamp::new(5));
        banks.version_3.insert(wallet.institution);
        for (id, found, expected) in [
            (wallet, shared(5, false, ""), Location::Shared),
            (wallet, shared(6, false, ""), Location::Ambiguous),
            (account(7), shared(5, false, ""), Location::Ambiguous),
            (account(4000), shared(5, true, MOVED_LABEL), Location::Books),
            (account(7), shared(5, true, MOVED_LABEL), Location::Ambiguous),
            (account(4000), shared(5, false, MOVED_LABEL), Location::Shared),
            (account(4000), shared(5, true, "Bob"), Location::Shared),
        ] {
            assert_eq!(banks.locate(id, found), expected, "{id} {found:?}");
        }
    }
}
