//! The bank directory: where each bank keeps its customers, and how they are addressed. Internal to Syndic's crates.
//!
//! A bank publishes its profile on the shared ledger. Gateways copy all profiles to their private ledgers.

mod iban;
mod numbers;

pub use iban::IbanPattern;
pub use numbers::{NumberRange, Ranges, common, contains, covers, is_on_any_ledger, shared_numbers};

use super::Described;
use super::alias::{ALIAS_BYTES_MAX, Alias, bank_codes, is_bic};
use super::declared::{Declared, Purpose, Visibility};
use crate::account::{AccountId, KeySet, Label};
use crate::asset::AssetCode;
use crate::codec::{Decode, Encode, List, Text, Version};
use crate::families::refusal::refusals;
use crate::ids::Actor;
use crate::institution::InstitutionCode;
use crate::schema::Schema;
use std::collections::BTreeMap;

/// The newest format of the lines in bundles.
pub const LINE_VERSION_NEWEST: u8 = 2;
/// The most IBAN patterns of a bank.
pub const IBANS_MAX: usize = 8;
/// The longest URL, in bytes.
pub const URL_BYTES_MAX: usize = 140;

/// The URL of a public listener, without a slash at the end.
pub type Url = Text<URL_BYTES_MAX>;

/// Where a bank keeps customers besides the shared ledger.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum BooksKind {
    /// Nowhere, so it has no gateway.
    None,
    /// On a private ledger.
    PrivateLedger,
    /// In a core banking system.
    Core,
}

/// What a bank publishes about itself.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Profile {
    /// Its own books.
    pub books: BooksKind,
    /// The newest line format that all its gateways read.
    pub line_version: u8,
    /// The numbers of the accounts in its own books.
    pub private_numbers: Ranges,
    /// Its BIC.
    pub bic: Option<Alias>,
    /// Its [`IbanPattern`]s.
    pub ibans: List<Text<ALIAS_BYTES_MAX>, IBANS_MAX>,
    /// The public listener at which its customers have their wallets.
    pub public_url: Option<Url>,
    /// Its public listener on the shared ledger, if that is another.
    pub shared_url: Option<Url>,
}

impl Profile {
    /// A profile without numbers, names or URLs.
    pub fn new(books: BooksKind, line_version: u8) -> Self {
        let (private_numbers, ibans) = (List::new(), List::new());
        Self { books, line_version, private_numbers, bic: None, ibans, public_url: None, shared_url: None }
    }

    /// Whether the bank has gateways, all of which read lines of version 2.
    pub fn reads_v2(&self) -> bool {
        self.books != BooksKind::None && self.line_version >= 2
    }

    /// Its IBAN patterns.
    pub fn patterns(&self) -> impl Iterator<Item = IbanPattern> {
        self.ibans.iter().filter_map(|text| IbanPattern::parse(text.as_str()))
    }

    /// Its BIC, and one IBAN of each pattern. The bank claims their bank codes.
    pub fn names(&self) -> impl Iterator<Item = Alias> {
        self.bic.clone().into_iter().chain(self.patterns().filter_map(|pattern| pattern.example()))
    }

    /// Whether it claims a bank code, with or without its country.
    pub fn claims(&self, code: &Alias) -> bool {
        self.names().any(|name| bank_codes(&name).iter().any(|forms| forms.contains(code)))
    }

    /// Checks the form of each field.
    ///
    /// # Errors
    /// The first fault.
    pub fn check(&self) -> Result<(), Refusal> {
        let patterns: Vec<IbanPattern> = self.patterns().filter(IbanPattern::has_one_bank_code).collect();
        let is_alone = |one: &IbanPattern| patterns.iter().filter(|other| other.overlaps(one)).count() == 1;
        if !(1..=LINE_VERSION_NEWEST).contains(&self.line_version) {
            Err(Refusal::LineVersion)
        } else if self.private_numbers.iter().any(|range| range.first > range.last) {
            Err(Refusal::Numbers)
        } else if self.bic.as_ref().is_some_and(|bic| !is_bic(bic.as_str()))
            || patterns.len() != self.ibans.len()
            || !patterns.iter().all(is_alone)
        {
            Err(Refusal::Name)
        } else if !self.public_url.iter().chain(&self.shared_url).all(|url| is_public_url(url.as_str())) {
            Err(Refusal::Url)
        } else {
            Ok(())
        }
    }
}

/// A gift's secret is sent to this URL, so it must be encrypted and show its real host.
fn is_public_url(url: &str) -> bool {
    let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || b"-._~:/[]".contains(&byte);
    let is_local = url.strip_prefix("http://127.0.0.1:").is_some_and(|port| port.parse::<u16>().is_ok());
    let is_encrypted = url.strip_prefix("https://").is_some_and(|rest| !rest.starts_with(['/', ':']));
    (is_local || is_encrypted) && url.bytes().all(is_plain) && !url.ends_with('/')
}

/// Where the account with an id is.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Location {
    /// On the shared ledger.
    Shared,
    /// In its bank's own books, if anywhere.
    Books,
    /// On the shared ledger, but the bank's own books may have another holder under this id.
    Ambiguous,
    /// Nowhere.
    Unknown,
}

/// Decides where a new payment between ledgers goes. A bank without a profile may have a gateway of release 0.3.0.
pub fn locate(profile: Option<&Profile>, account: AccountId, exists_on_shared: bool) -> Location {
    let has_books = profile.is_none_or(|profile| profile.books != BooksKind::None);
    // The first key of a private wallet can open its derived number on the shared ledger, even after a key recovery.
    let may_be_private = profile.is_none_or(|Profile { books, private_numbers, .. }| {
        private_numbers.is_empty()
            || contains(private_numbers, account.number)
            || (*books == BooksKind::PrivateLedger && is_on_any_ledger(account.number))
    });
    match (exists_on_shared, has_books) {
        (false, false) => Location::Unknown,
        (false, true) => Location::Books,
        (true, true) if may_be_private => Location::Ambiguous,
        (true, _) => Location::Shared,
    }
}

/// The profiles of all banks that have one.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Directory(BTreeMap<InstitutionCode, Profile>);

impl FromIterator<(InstitutionCode, Profile)> for Directory {
    fn from_iter<I: IntoIterator<Item = (InstitutionCode, Profile)>>(profiles: I) -> Self {
        Self(profiles.into_iter().collect())
    }
}

impl Directory {
    /// A bank's profile.
    pub fn get(&self, bank: InstitutionCode) -> Option<&Profile> {
        self.0.get(&bank)
    }

    /// The profiles, by code.
    pub fn iter(&self) -> impl Iterator<Item = (InstitutionCode, &Profile)> {
        self.0.iter().map(|(bank, profile)| (*bank, profile))
    }

    /// See [`Profile::reads_v2`].
    pub fn reads_v2(&self, bank: InstitutionCode) -> bool {
        self.get(bank).is_some_and(Profile::reads_v2)
    }

    /// Whether a bank has a gateway, or may have one.
    pub fn has_gateway(&self, bank: InstitutionCode) -> bool {
        self.get(bank).is_none_or(|profile| profile.books != BooksKind::None)
    }

    /// The accounts that an IBAN names, or the banks that a BIC or a bank code names.
    pub fn owners(&self, alias: &Alias) -> impl Iterator<Item = Actor> {
        self.iter().filter_map(move |(institution, profile)| {
            let number = profile.patterns().find_map(|pattern| pattern.number(alias.as_str()));
            let account = number.map(|number| Actor::Account(AccountId { institution, number }));
            account.or_else(|| profile.claims(alias).then_some(Actor::Institution(institution)))
        })
    }

    /// See [`locate`].
    pub fn locate(&self, account: AccountId, exists_on_shared: bool) -> Location {
        locate(self.get(account.institution), account, exists_on_shared)
    }
}

/// The keys of a proxy account: none. No other account can have these.
pub const fn proxy_keys() -> KeySet {
    KeySet { threshold: 1, keys: List::new() }
}

/// An instruction.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Instruction {
    /// An institution replaces its profile.
    Publish { institution: InstitutionCode, profile: Profile },
    /// A gateway, as the settlement account in a currency, sets its bank's kind of books and line version. It can also add
    /// a BIC and an IBAN pattern.
    Announce {
        institution: InstitutionCode,
        currency: AssetCode,
        books: BooksKind,
        line_version: u8,
        bic: Option<Alias>,
        iban: Option<Text<ALIAS_BYTES_MAX>>,
    },
    /// A gateway, as the position account, copies its own bank's profile to the bank's private ledger.
    Adopt { institution: InstitutionCode, profile: Profile, is_final: bool },
    /// A gateway opens an account without keys, which stands for an account elsewhere.
    OpenProxy { account: AccountId, label: Label },
}

impl Instruction {
    /// Announces the newest line version.
    pub const fn announce(currency: AssetCode, institution: InstitutionCode, books: BooksKind) -> Self {
        Self::Announce { institution, currency, books, line_version: LINE_VERSION_NEWEST, bic: None, iban: None }
    }
}

impl Described for Instruction {
    fn since(&self) -> u32 {
        5
    }

    fn steps(&self) -> usize {
        match self {
            // Each name is compared with those of all institutions.
            Self::Publish { .. } | Self::Announce { .. } | Self::Adopt { .. } => 16,
            Self::OpenProxy { .. } => 1,
        }
    }
}

impl<'a> Declared<'a> for &'a Instruction {
    fn visibility(self) -> Visibility {
        Visibility::Bilateral
    }

    fn purpose(self) -> Option<Purpose<'a>> {
        None
    }
}

/// The state key of a bank's entry.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub struct Key(pub InstitutionCode);

/// The numbers of a private ledger's customers.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Home {
    /// The ranges in which accounts are opened; empty for no limit.
    pub numbers: Ranges,
    /// Whether the bank's other numbers are proxy accounts. The ranges then grow only by numbers without an account,
    /// so that no past payment changes between internal and outgoing.
    pub is_final: bool,
}

impl Home {
    /// The bank's numbers that are proxy accounts on its private ledger.
    pub fn proxy_numbers(&self) -> Vec<NumberRange> {
        if self.is_final { shared_numbers(&self.numbers) } else { Vec::new() }
    }
}

/// A bank's entry.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct State {
    /// The format.
    pub version: Version<1>,
    /// Its profile.
    pub profile: Profile,
    /// Present if this ledger is the bank's private ledger.
    pub home: Option<Home>,
}

impl State {
    /// Checks that the bank may open an account with keys on this ledger.
    ///
    /// # Errors
    /// The number belongs to the other ledger.
    pub fn admit(&self, account: AccountId) -> Result<(), Refusal> {
        match &self.home {
            _ if is_on_any_ledger(account.number) => Ok(()),
            None if contains(&self.profile.private_numbers, account.number) => Err(Refusal::PrivateNumber(account)),
            Some(Home { numbers, .. }) if !numbers.is_empty() && !contains(numbers, account.number) => {
                Err(Refusal::SharedNumber(account))
            }
            None | Some(_) => Ok(()),
        }
    }
}

/// Why an instruction is refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Refusal {
    /// The line version is unknown or lower than before, or a gateway says that there is none.
    LineVersion,
    /// A range is empty, or a number is no longer private.
    Numbers,
    /// The BIC or an IBAN pattern is malformed.
    Name,
    /// A URL is malformed.
    Url,
    /// An IBAN pattern overlaps one of this institution.
    IbansTaken(InstitutionCode),
    /// The number is reserved for the bank's own books.
    PrivateNumber(AccountId),
    /// The number is reserved for the shared ledger.
    SharedNumber(AccountId),
}

refusals! { Refusal, _money;
    LineVersion => "profile_line_version", Permanent, Public,
        "the line version is 1 or 2 and never decreases, and a gateway must name its kind of books";
    Numbers => "profile_numbers", Permanent, Public,
        "each range of private numbers must ascend, and the ranges must include all that were published before";
    Name => "profile_name_malformed", Permanent, Public,
        "a BIC has 8 or 11 characters, and a bank has up to 8 IBAN patterns such as DEkk37040044nnnnnnnnnn, which include \
         the whole bank code and do not overlap";
    Url => "profile_url_malformed", Permanent, Public,
        "a public URL begins with https://, and has no user name, query, fragment or final slash";
    IbansTaken(owner) => "ibans_taken", Transient, Public, "the IBAN pattern overlaps one of institution {owner}";
    PrivateNumber(account) => "number_is_private", Transient, Public,
        "the number of {account} is reserved for its bank's own books: choose one outside the bank's private numbers";
    SharedNumber(account) => "number_is_shared", Transient, Public,
        "the number of {account} is reserved for the shared ledger: choose one of the bank's private numbers";
}

/// There are none.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Event {}
