//! The bank directory as JSON. The Rust items are internal to Syndic's crates.

use super::FamilyJson;
use super::alias::AliasText;
use crate::field_error::FieldError;
use crate::lookup::{Details, Lookup};
use crate::mirror::{Read, mirror, mirrored_family};
use crate::number::Whole;
use crate::text::{AccountText, AssetText, Format, InstitutionText, texts};
use syndic_api_schema_derive::json;
use syndic_types::account::{LABEL_BYTES_MAX, Label};
use syndic_types::families::alias::{ALIAS_BYTES_MAX, Alias};
use syndic_types::families::directory::{
    BooksKind, Directory, Event, Home, Instruction, NumberRange, Profile, Refusal, URL_BYTES_MAX, Url,
};
use syndic_types::families::refusal::Money;

/// Lists the banks and their profiles ([`BankList`]).
pub const BANKS: &str = "/v1/banks";

texts! {
    /// Account numbers from the first to the last, such as `1000-4999`.
    NumberRangeText(NumberRange) as Format::Named("number-range", "^[0-9]{1,20}-[0-9]{1,20}$");
    /// IBANs that end in the account number, such as `DEkk37040044nnnnnnnnnn`.
    IbanPatternText(Alias) as Format::Text(ALIAS_BYTES_MAX);
    /// The HTTPS URL of a public listener, without a slash at the end.
    PublicUrlText(Url) as Format::Text(URL_BYTES_MAX);
    /// The label of a proxy account.
    ProxyLabelText(Label) as Format::Text(LABEL_BYTES_MAX);
}

mirror! {
    /// Where a bank keeps customers besides the shared ledger.
    names BankBooks = BooksKind {
        /// Nowhere, so it has no gateway.
        None,
        /// On a private ledger.
        PrivateLedger,
        /// In a core banking system.
        Core,
    }
}

mirror! {
    /// A bank's profile in an instruction.
    struct NewBankProfile = Profile {
        /// Its own books.
        books: BankBooks,
        /// The newest line format that all its gateways read: 1 or 2. It never decreases.
        line_version: u8,
        /// The numbers of the accounts in its own books, in at most 32 ranges. No number can be taken out again.
        private_numbers: Vec<NumberRangeText>,
        /// Its BIC.
        bic: Option<AliasText>,
        /// Its IBAN patterns, at most 8.
        ibans: Vec<IbanPatternText>,
        /// The public listener at which its customers have their wallets.
        public_url: Option<PublicUrlText>,
        /// Its public listener on the shared ledger, if that is another.
        shared_url: Option<PublicUrlText>,
    }
}

mirror! {
    out
    /// A bank's published profile.
    struct BankProfile = Profile {
        /// Its own books.
        books: BankBooks,
        /// The newest line format that all its gateways read: 1 or 2. It never decreases.
        line_version: u8,
        /// The numbers of the accounts in its own books, in at most 32 ranges. No number can be taken out again.
        private_numbers: Vec<NumberRangeText>,
        /// Its BIC.
        bic: Option<AliasText>,
        /// Its IBAN patterns, at most 8.
        ibans: Vec<IbanPatternText>,
        /// The public listener at which its customers have their wallets.
        public_url: Option<PublicUrlText>,
        /// Its public listener on the shared ledger, if that is another.
        shared_url: Option<PublicUrlText>,
    }
}

impl Read<Profile> for BankProfile {
    fn read_as(&self, field: &'static str) -> Result<Profile, FieldError> {
        let Self { books, line_version, private_numbers, bic, ibans, public_url, shared_url } = self.clone();
        NewBankProfile { books, line_version, private_numbers, bic, ibans, public_url, shared_url }.read_as(field)
    }
}

mirror! {
    out
    /// The numbers of a private ledger's customers.
    struct HomeNumbers = Home {
        /// The ranges in which accounts are opened; empty for no limit.
        numbers: Vec<NumberRangeText>,
        /// Whether the bank's other numbers are proxy accounts.
        is_final: bool,
    }
}

impl Read<Home> for HomeNumbers {
    fn read_as(&self, _: &'static str) -> Result<Home, FieldError> {
        Ok(Home { numbers: self.numbers.read_as("numbers")?, is_final: self.is_final })
    }
}

mirror! {
    /// The instructions. They need protocol 5.
    enum InstructionJson = Instruction {
        /// Replaces an institution's profile. Its operator keys sign.
        #[schema(examples(json!({"kind": "directory-publish", "institution": "AB", "profile": {
            "books": "core", "line_version": 2, "private_numbers": ["1000-4999"], "ibans": ["DEkk37040044nnnnnnnnnn"]
        }})))]
        "directory-publish" Publish {
            /// The institution.
            institution: InstitutionText,
            /// Its profile.
            profile: NewBankProfile,
        }
        /// Publishes what a bank's gateways read. Its settlement account signs.
        #[schema(examples(json!({
            "kind": "directory-announce", "institution": "AB", "currency": "EUR", "books": "core", "line_version": 2
        })))]
        "directory-announce" Announce {
            /// The bank.
            institution: InstitutionText,
            /// The currency of the settlement account.
            currency: AssetText,
            /// The gateways' kind of books.
            books: BankBooks,
            /// The newest line format that all of them read.
            line_version: u8,
            /// The bank's BIC. It is ignored if the profile has one.
            bic: Option<AliasText>,
            /// An IBAN pattern to add. It is ignored if it overlaps one of the profile.
            iban: Option<IbanPatternText>,
        }
        /// Copies a bank's profile to its own private ledger. Its position account signs.
        #[schema(examples(json!({"kind": "directory-adopt", "institution": "AB", "is_final": false, "profile": {
            "books": "private-ledger", "line_version": 2, "private_numbers": ["1000-4999"], "ibans": []
        }})))]
        "directory-adopt" Adopt {
            /// The bank.
            institution: InstitutionText,
            /// Its profile.
            profile: NewBankProfile,
            /// Whether its other numbers become proxy accounts.
            is_final: bool,
        }
        /// Opens a proxy account, which has no keys. Its institution signs, or the position account of the ledger's own bank.
        #[schema(examples(json!({"kind": "directory-open-proxy", "account": "CD23-2002", "label": "Bob"})))]
        "directory-open-proxy" OpenProxy {
            /// The account.
            account: AccountText,
            /// Its label.
            label: ProxyLabelText,
        }
    }
}

/// There are no events.
#[json]
#[serde(tag = "kind")]
pub enum EventJson {}

/// A profile in words.
pub fn describe_profile(profile: &Profile) -> String {
    let mut parts = vec![match profile.books {
        BooksKind::None => "only shared accounts".to_owned(),
        BooksKind::PrivateLedger => format!("private ledger, line version {}", profile.line_version),
        BooksKind::Core => format!("core banking system, line version {}", profile.line_version),
    }];
    let numbers: Vec<String> = profile.private_numbers.iter().map(ToString::to_string).collect();
    parts.extend((!numbers.is_empty()).then(|| format!("private numbers {}", numbers.join(","))));
    parts.extend(profile.bic.iter().map(|bic| format!("BIC {bic}")));
    parts.extend(profile.ibans.iter().map(|pattern| format!("IBANs {pattern}")));
    parts.extend(profile.public_url.iter().map(|url| format!("wallets at {url}")));
    parts.extend(profile.shared_url.iter().map(|url| format!("shared ledger at {url}")));
    parts.join("; ")
}

impl FamilyJson for InstructionJson {
    mirrored_family!(without events);

    fn describe(instruction: &Instruction, _: &Money<'_>) -> String {
        match instruction {
            Instruction::Publish { institution, profile } => {
                format!("{institution} publishes its profile: {}", describe_profile(profile))
            }
            Instruction::Announce { institution, books, line_version, bic, iban, .. } => {
                let ibans = Vec::from_iter(iban.clone()).try_into().unwrap_or_default();
                let profile = Profile { bic: bic.clone(), ibans, ..Profile::new(*books, *line_version) };
                format!("the gateway of {institution} announces: {}", describe_profile(&profile))
            }
            Instruction::Adopt { institution, profile, is_final } => {
                let end = if *is_final { "; all other numbers become proxy accounts" } else { "" };
                format!("the private ledger of {institution} adopts its profile: {}{end}", describe_profile(profile))
            }
            Instruction::OpenProxy { account, .. } => format!("open the proxy account {account}"),
        }
    }

    fn details(_: &Instruction, _: Lookup<'_>) -> Details {
        Details::default()
    }
}

/// A bank in the directory.
#[json]
pub struct ListedBank {
    /// Its institution code.
    pub institution: InstitutionText,
    /// Its name.
    pub name: String,
    /// Its profile. It is absent if the bank may have a gateway, but has published nothing.
    pub profile: Option<BankProfile>,
    /// Present if this ledger is the bank's private ledger.
    pub home: Option<HomeNumbers>,
    /// On the shared ledger: whether its gateways read line version 3, and so find the accounts of its IBANs themselves.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub resolves_ibans: bool,
    /// On the shared ledger: the wallets that it opened there up to this time, in milliseconds since 1970, are not on its
    /// private ledger, and so can be paid from other ledgers.
    pub shared_wallets_until: Option<Whole>,
}

/// The bank directory. A private ledger answers with its gateway's copy.
#[json]
#[derive(Default)]
pub struct BankList {
    /// The banks.
    pub banks: Vec<ListedBank>,
}

impl BankList {
    /// The profiles.
    ///
    /// # Errors
    /// One is beyond a bound of the ledger.
    pub fn directory(&self) -> Result<Directory, FieldError> {
        let published = self.banks.iter().filter_map(|bank| Some((bank.institution.0, bank.profile.as_ref()?)));
        published.map(|(bank, profile)| Ok((bank, profile.read_as("profile")?))).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::{BankProfile, NewBankProfile};

    #[test]
    fn only_an_answer_may_have_unknown_fields() {
        let text = r#"{"books": "core", "line_version": 2, "private_numbers": [], "ibans": [], "later": 1}"#;
        assert_eq!(serde_json::from_str::<BankProfile>(text).unwrap().line_version, 2);
        assert!(serde_json::from_str::<NewBankProfile>(text).unwrap_err().to_string().contains("later"));
    }
}
