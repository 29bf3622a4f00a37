//! From the way a file names an account to the account: its id, its number at a bank, an IBAN, or a domestic number.
//!
//! An alias that several institutions have registered, that contradicts the row's bank, or that is also the number of another
//! account at that bank, names nobody.

use crate::failure::Failure;
use crate::sending::visible;
use iban::Iban;
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet, HashMap};
use syndic_client::api::account::{AccountsAnswer, AccountsRequest};
use syndic_client::api::addressing::is_iban_id_of;
use syndic_client::api::families::alias::{ALIASES_QUERY_MAX, Aliases};
use syndic_client::api::instruction::parse_actor;
use syndic_client::api::page::PAGE_LIMIT_MAX;
use syndic_client::api::routes::ACCOUNTS_QUERY;
use syndic_client::api::text::AccountText;
use syndic_client::client::Client;
use syndic_payment_files::tables::unused::is_same_account;
use syndic_payment_files::tables::workbook::DIGITS_KEPT;
use syndic_types::account::{AccountId, AccountIdError, AccountNumber};
use syndic_types::families::alias::{Alias, is_bic, normalised};
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::Actor;

/// The reasons for which an IBAN names no account, each with its remedy.
pub const UNKNOWN_IBAN_HINT: &str = "check it with its holder. If it is right, either no bank has claimed its bank \
    code (its bank uses `syndic directory publish` or `syndic alias add`), or that bank's gateway is older and cannot \
    tell its branches apart (it must be upgraded), or your own bank's gateway does not answer (try again later)";

/// Which cell is at fault.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Part {
    Bank,
    Account,
}

/// The institutions and the aliases that are known. It notes the aliases that it is asked for, so that they can be fetched.
#[derive(Debug, Default)]
pub struct Directory {
    institutions: BTreeSet<InstitutionCode>,
    owners: HashMap<Alias, Vec<Actor>>,
    /// Existing accounts whose number is an alias of another account at the same institution.
    namesakes: BTreeSet<AccountId>,
    wanted: RefCell<BTreeSet<Alias>>,
}

/// Whether a text begins like an IBAN.
pub fn is_like_iban(text: &str) -> bool {
    let is_start = |start: &[u8]| {
        start.iter().take(2).all(u8::is_ascii_alphabetic) && start.iter().skip(2).all(u8::is_ascii_digit)
    };
    text.len() >= 15 && !text.contains('-') && text.as_bytes().get(..4).is_some_and(is_start)
}

/// Whether a number has more digits than a spreadsheet keeps, and only zeros after those.
pub fn is_rounded(number: &str) -> bool {
    number.len() > DIGITS_KEPT
        && number.bytes().all(|byte| byte.is_ascii_digit())
        && number.bytes().skip(DIGITS_KEPT).all(|digit| digit == b'0')
}

/// Refuses what can't be an account's name: a number with an exponent, or an IBAN with a typing error.
pub fn check_spelling(text: &str) -> Result<(), String> {
    if text.contains(['E', 'e']) && text.contains(['+', '.', ',']) && text.replace(',', ".").parse::<f64>().is_ok() {
        return Err(format!(
            "a spreadsheet has rounded the account number {text:?}: format the column as text, and enter the numbers again"
        ));
    }
    match normalised(text).filter(|_| is_like_iban(text)).map(|alias| alias.as_str().parse::<Iban>()) {
        Some(Err(error)) if !matches!(error, iban::ParseIbanError::UnknownCountry(_)) => {
            Err(format!("invalid IBAN {text:?}: check its digits and its length"))
        }
        _ => Ok(()),
    }
}

/// Those of some aliases that are registered, each with its owners, as far as the node tells this credential.
pub(crate) async fn alias_owners<'a, T: ToString>(
    client: &Client,
    aliases: &'a [T],
) -> Result<Vec<(&'a T, Vec<String>)>, Failure> {
    let mut found = Vec::new();
    for some in aliases.chunks(ALIASES_QUERY_MAX) {
        let request = Aliases { aliases: some.iter().map(T::to_string).collect() };
        let Some(answer) = visible(client.alias_owners(&request).await)? else { break };
        found.extend(some.iter().zip(answer.owners).filter(|(_, owners)| !owners.is_empty()));
    }
    Ok(found)
}

impl Directory {
    pub fn of(institutions: impl IntoIterator<Item = InstitutionCode>) -> Self {
        Self { institutions: institutions.into_iter().collect(), ..Self::default() }
    }

    /// Fetches the aliases that were asked for; says whether any exists. A node of release 0.1.0 has none.
    pub async fn fetch(&mut self, client: &Client) -> Result<bool, Failure> {
        let wanted: Vec<Alias> = self.wanted.take().into_iter().collect();
        for (alias, owners) in alias_owners(client, &wanted).await? {
            self.add(alias.clone(), owners.iter().filter_map(|owner| parse_actor(owner).ok()));
        }
        self.fetch_namesakes(client).await?;
        Ok(!self.owners.is_empty())
    }

    /// Finds the accounts that an alias would shadow. One outside the credential's scope is not known to exist.
    async fn fetch_namesakes(&mut self, client: &Client) -> Result<(), Failure> {
        let registered = self.owners.iter().flat_map(|(alias, owners)| owners.iter().map(move |owner| (alias, owner)));
        let possible: Vec<AccountId> = registered
            .filter_map(
                |(alias, owner)| if let Actor::Account(account) = owner { namesake(alias, *account) } else { None },
            )
            .collect();
        for some in possible.chunks(PAGE_LIMIT_MAX as usize) {
            let request = AccountsRequest { accounts: some.iter().copied().map(AccountText).collect() };
            let answer: AccountsAnswer = client.query(ACCOUNTS_QUERY, &request).await?;
            let unknown: BTreeSet<AccountId> = answer.missing.iter().chain(&answer.hidden).map(|each| each.0).collect();
            self.namesakes.extend(some.iter().copied().filter(|account| !unknown.contains(account)));
        }
        Ok(())
    }

    pub fn add(&mut self, alias: Alias, owners: impl IntoIterator<Item = Actor>) {
        self.owners.entry(alias).or_default().extend(owners);
    }

    /// The IBAN from which each IBAN id among the owners is derived.
    pub fn ibans(&self) -> BTreeMap<AccountId, String> {
        let mut ibans = BTreeMap::new();
        for (alias, owners) in &self.owners {
            for owner in owners {
                if let Actor::Account(account) = owner
                    && is_iban_id_of(*account, alias.as_str())
                {
                    ibans.insert(*account, alias.to_string());
                }
            }
        }
        ibans
    }

    fn owners(&self, text: &str) -> &[Actor] {
        let Some(alias) = normalised(text) else { return &[] };
        self.owners.get(&alias).map(Vec::as_slice).unwrap_or_else(|| {
            self.wanted.borrow_mut().insert(alias);
            &[]
        })
    }

    /// The institution that a code, a BIC or a bank code names; none if it is well-formed, but nobody has registered it.
    fn institution(&self, text: &str) -> Result<Option<InstitutionCode>, String> {
        let code = text.parse::<InstitutionCode>();
        if let Some(code) = code.as_ref().ok().filter(|code| self.institutions.contains(code)) {
            return Ok(Some(*code));
        }
        // A branch belongs to the institution of its head office.
        let head_office = text.get(..8).filter(|_| is_bic(text)).unwrap_or_default();
        let registered = |text| {
            self.owners(text)
                .iter()
                .filter_map(|owner| if let Actor::Institution(code) = owner { Some(*code) } else { None })
        };
        let found: Vec<InstitutionCode> = [text, head_office]
            .map(|text| registered(text).collect::<Vec<_>>())
            .into_iter()
            .find(|found| !found.is_empty())
            .unwrap_or_default();
        match (found.as_slice(), code) {
            ([one], _) => Ok(Some(*one)),
            ([first, second, ..], _) => {
                Err(format!("both {first} and {second} have registered {text:?}, so it is ambiguous"))
            }
            _ if is_bic(text)
                || text.contains(|character: char| {
                    character.is_ascii_digit() || character == ' ' || !character.is_ascii()
                }) =>
            {
                Ok(None)
            }
            (_, Ok(code)) => Err(format!("there is no institution {code}")),
            (_, Err(reason)) => Err(format!("{text:?}: {reason}")),
        }
    }

    /// Whether a cell names the account that a row names; none for an IBAN that the ledger does not know. A row that names no
    /// account has a fault of its own.
    pub fn is_same(&self, cell: &str, bank: &str, text: &str) -> Option<bool> {
        // In any case, so that the first reading asks for the alias.
        let is_registered = !self.owners(cell).is_empty();
        let Ok(own) = self.account(bank, text) else { return Some(true) };
        match self.account(own.institution.as_str(), cell).or_else(|_| self.account("", cell)) {
            Ok(other) => Some(other == own),
            Err(_) => is_same_account(cell, &own.to_string())
                .or_else(|| is_same_account(cell, text))
                .or(is_registered.then_some(false)),
        }
    }

    /// The account that a row names, which need not exist. `bank` may be empty.
    pub fn account(&self, bank: &str, text: &str) -> Result<AccountId, (Part, String)> {
        let fault = |reason: String| (Part::Account, reason);
        let text = text.trim_start_matches('\'');
        let institution = if bank.is_empty() { Ok(None) } else { self.institution(bank) };
        let is_id = text.split_once('-').is_some_and(|(code, _)| code.starts_with(char::is_alphabetic));
        let owners = if is_id { &[] } else { self.owners(text) };
        let registered =
            owners.iter().filter_map(|owner| if let Actor::Account(account) = owner { Some(*account) } else { None });
        let institution = institution.map_err(|reason| (Part::Bank, reason))?;
        let unknown_bank = || {
            (
                Part::Bank,
                format!(
                    "no institution has registered the BIC or bank code {bank:?}; its operator can do so with `syndic alias add`"
                ),
            )
        };
        // Only an id or an IBAN means the same at every bank.
        if institution.is_none() && !bank.is_empty() && !is_id && !is_like_iban(text) {
            return Err(unknown_bank());
        }
        check_spelling(text).map_err(fault)?;
        let fitting: Vec<AccountId> =
            registered.clone().filter(|account| institution.is_none_or(|code| code == account.institution)).collect();
        let account = match (fitting.as_slice(), registered.clone().next()) {
            ([one], _) => {
                let other = normalised(text).and_then(|alias| namesake(&alias, *one));
                if let Some(other) = other.filter(|other| self.namesakes.contains(other)) {
                    return Err(fault(format!(
                        "{text:?} is both the number of {other} and an alias of {one}, so it is ambiguous: write the full account id"
                    )));
                }
                *one
            }
            ([first, second, ..], _) => {
                return Err(fault(format!("{text:?} is registered for both {first} and {second}: name the bank too")));
            }
            ([], Some(elsewhere)) if is_like_iban(text) => elsewhere,
            ([], _) if is_like_iban(text) => {
                return Err(fault(format!("no account has registered the IBAN {text:?}; {UNKNOWN_IBAN_HINT}")));
            }
            ([], _) if is_id => {
                without_padding(text).parse().map_err(|reason: AccountIdError| fault(format!("{text:?}: {reason}")))?
            }
            ([], _) => {
                let digits = normalised(text).map_or_else(|| text.to_owned(), |alias| alias.to_string());
                let number = AccountNumber::parse(&digits).map_err(|_| {
                    fault(format!("invalid account number {text:?}: expected 1 to 20 digits, or a registered alias"))
                })?;
                let unplaced = || {
                    fault(format!(
                        "{text:?} is not a full account id or a registered alias, and the layout specifies no institution"
                    ))
                };
                AccountId { institution: institution.ok_or_else(unplaced)?, number }
            }
        };
        match institution {
            Some(code) if code != account.institution => Err(fault(format!("{account} is not an account of {code}"))),
            _ if !self.institutions.contains(&account.institution) => {
                Err(fault(format!("there is no institution {}", account.institution)))
            }
            _ => Ok(account),
        }
    }
}

/// The other account at the owner's institution that an alias would name if it were read as an account number.
fn namesake(alias: &Alias, owner: AccountId) -> Option<AccountId> {
    let number = AccountNumber::parse(alias.as_str()).ok()?;
    Some(AccountId { institution: owner.institution, number }).filter(|other| *other != owner)
}

/// An account id whose number has no leading zeros.
fn without_padding(id: &str) -> String {
    let (code, number) = id.split_once('-').unwrap_or_default();
    format!("{code}-{}", Some(number.trim_start_matches('0')).filter(|digits| !digits.is_empty()).unwrap_or(number))
}

#[cfg(test)]
mod tests {
    use super::*;

    const IBAN: &str = "DE89 3704 0044 0532 0130 00";

    #[test]
    fn an_alias_never_shadows_the_number_of_an_existing_account() {
        let account = |number: u64| AccountId { institution: "CD".parse().unwrap(), number: number.into() };
        let mut directory = Directory::of(["CD".parse().unwrap()]);
        directory.add(normalised("7").unwrap(), [Actor::Account(account(9))]);
        assert_eq!(directory.account("CD", "7"), Ok(account(9)));
        directory.namesakes.insert(account(7));
        assert!(directory.account("CD", "007").unwrap_err().1.contains("ambiguous"));
        assert_eq!(directory.account("CD", &account(7).to_string()), Ok(account(7)));
    }

    #[test]
    fn only_an_iban_id_travels_with_its_iban() {
        let (bank, iban) = ("CD".parse().unwrap(), normalised(IBAN).unwrap());
        let derived = syndic_client::api::addressing::iban_id(bank, &iban);
        let mut directory = Directory::of([bank]);
        directory.add(iban.clone(), [Actor::Account(derived)]);
        let registered = AccountId { institution: bank, number: 7_u64.into() };
        directory.add(normalised("GB82WEST12345698765432").unwrap(), [Actor::Account(registered)]);
        assert_eq!(directory.ibans(), BTreeMap::from([(derived, iban.to_string())]));
    }

    #[test]
    fn an_alias_resolves_only_where_it_can_mean_one_account() {
        let account = |code: &str, number: u64| AccountId { institution: code.parse().unwrap(), number: number.into() };
        let mut directory = Directory::of(["AB", "CD"].map(|code| code.parse().unwrap()));
        directory.add(normalised("COBADEFF").unwrap(), [Actor::Institution("CD".parse().unwrap())]);
        directory.add(normalised(IBAN).unwrap(), [Actor::Account(account("CD", 7))]);
        directory
            .add(normalised("19-2000").unwrap(), [Actor::Account(account("AB", 1)), Actor::Account(account("CD", 7))]);
        let padded = account("CD", 7).to_string().replace('-', "-00");
        for (bank, text) in [
            ("", IBAN),
            ("COBADEFF370", IBAN),
            ("OTHRDEFF", IBAN),
            ("COBADEFF", "0007"),
            ("CD", "19-2000"),
            ("", &padded),
        ] {
            assert_eq!(directory.account(bank, text), Ok(account("CD", 7)), "{bank} {text}");
        }
        for (bank, text, expected) in [
            ("AB", IBAN, "is not an account of AB"),
            ("", "19-2000", "registered for both"),
            ("OTHRDEFF", "7", "no institution has registered the BIC"),
            ("", "DE88 3704 0044 0532 0130 00", "invalid IBAN"),
            ("", "GB82WEST12345698765432", "no account has registered the IBAN"),
            ("CD", "6,22202E+18", "a spreadsheet has rounded"),
            ("", "7", "specifies no institution"),
        ] {
            let (_, reason) = directory.account(bank, text).unwrap_err();
            assert!(reason.contains(expected), "{bank} {text}: {reason}");
        }
    }
}
