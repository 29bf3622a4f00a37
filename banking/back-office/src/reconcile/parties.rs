//! The accounts that records name: by id, by IBAN or another alias, or by number.
//!
//! A text that identifies no account is not compared, because it may be a name or the books' own number. Once most IBANs
//! or most numbers of a column do identify accounts, the others count as different accounts.

use crate::failure::Failure;
use crate::naming::alias_owners;
use crate::sending::visible;
use std::collections::{BTreeSet, HashMap, HashSet};
use std::num::NonZeroU32;
use syndic_client::api::families::alias::{ALIASES, Aliases, AliasesQuery};
use syndic_client::client::Client;
use syndic_types::account::AccountId;
use syndic_types::families::alias::normalised;

/// A longer text names no account.
const TEXT_BYTES_MAX: usize = 64;

/// A text that names an account or a person. Equal texts are one party.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Party(NonZeroU32);

/// The texts of all parties.
#[derive(Debug, Default)]
pub struct Parties {
    texts: Vec<Box<str>>,
    by_text: HashMap<Box<str>, Party>,
    /// The accounts that the ledger's side names.
    seen: HashMap<AccountId, Party>,
}

/// For some parties, the accounts that have registered their text as an alias.
pub(crate) type Owners = HashMap<Party, Vec<AccountId>>;

/// The outcome for the parties of one column.
#[derive(Debug, Default)]
pub(crate) struct Identified {
    /// The party to compare in place of each one that can be compared.
    pub parties: HashMap<Party, Party>,
    /// Those that look like accounts, but cannot be compared.
    pub unknown: Vec<Party>,
}

pub(super) fn is_like_iban(text: &str) -> bool {
    let start = text.as_bytes().first_chunk::<4>();
    let begins_right = start.is_some_and(|[a, b, c, d]| {
        a.is_ascii_alphabetic() && b.is_ascii_alphabetic() && c.is_ascii_digit() && d.is_ascii_digit()
    });
    begins_right && text.len() >= 15 && text.bytes().all(|byte| byte.is_ascii_alphanumeric())
}

/// The institution code, check digits and number of a text that has the form of an account id, with or without its hyphen.
fn id_parts(text: &str) -> Option<(&str, &str, &str)> {
    let (code, rest) = text.split_at_checked(text.find(|character: char| !character.is_ascii_uppercase())?)?;
    let (check, number) = rest.split_at_checked(2)?;
    let number = number.strip_prefix('-').unwrap_or(number);
    let are_digits = !number.is_empty() && check.bytes().chain(number.bytes()).all(|byte| byte.is_ascii_digit());
    (are_digits && !code.is_empty() && !is_like_iban(text)).then_some((code, check, number.trim_start_matches('0')))
}

/// Whether an account has registered an IBAN.
pub async fn has_iban(client: &Client, account: AccountId) -> Result<bool, Failure> {
    let answer = visible(client.fetch::<Aliases>(ALIASES, &AliasesQuery { owner: account.to_string() }).await)?;
    Ok(answer.is_some_and(|all| all.aliases.iter().any(|alias| is_like_iban(alias))))
}

impl Parties {
    fn intern(&mut self, text: &str) -> Party {
        if let Some(party) = self.by_text.get(text) {
            return *party;
        }
        let party = Party(NonZeroU32::MIN.saturating_add(u32::try_from(self.texts.len()).unwrap_or(u32::MAX)));
        self.texts.push(text.into());
        self.by_text.insert(text.into(), party);
        party
    }

    /// The party that a cell or a field of the books names, if any.
    pub fn named(&mut self, text: &str) -> Option<Party> {
        let text = text.trim().trim_start_matches('\'');
        (text.len() <= TEXT_BYTES_MAX && text.contains(char::is_alphanumeric)).then(|| self.intern(text))
    }

    /// The party of an account that the ledger's side names.
    pub(crate) fn of_account(&mut self, account: AccountId) -> Party {
        if let Some(party) = self.seen.get(&account) {
            return *party;
        }
        let party = self.intern(&account.to_string());
        self.seen.insert(account, party);
        party
    }

    pub fn text(&self, party: Party) -> &str {
        self.texts.get(party.0.get() as usize - 1).map_or("", |text| text)
    }

    /// The account of a party whose text is an account id.
    pub fn account(&self, party: Party) -> Option<AccountId> {
        self.text(party).parse().ok()
    }

    /// A party's text as an alias. Several words without a digit are a name, which is not sent to the node.
    fn alias(&self, party: Party) -> Option<String> {
        let text = self.text(party);
        let is_name = text.contains(' ') && !text.contains(|character: char| character.is_ascii_digit());
        normalised(text).filter(|_| !is_name).map(|alias| alias.to_string())
    }

    /// Asks the node which accounts have the parties' texts as aliases.
    pub async fn owners(&self, client: &Client, parties: &BTreeSet<Party>) -> Result<Owners, Failure> {
        let unidentified = parties.iter().filter(|party| self.account(**party).is_none());
        let wanted: Vec<(Party, String)> =
            unidentified.filter_map(|party| Some((*party, self.alias(*party)?))).collect();
        let aliases: Vec<String> = wanted.iter().map(|(_, alias)| alias.clone()).collect();
        let found: HashMap<_, _> = alias_owners(client, &aliases).await?.into_iter().collect();
        let accounts = |alias: &String| {
            found.get(alias).into_iter().flatten().filter_map(|owner| owner.parse().ok()).collect::<Vec<AccountId>>()
        };
        Ok(wanted.iter().map(|(party, alias)| (*party, accounts(alias))).collect())
    }

    /// Identifies the parties of one column. Where a text fits several accounts, `is_likely` narrows the choice.
    /// `expects_ibans` makes every IBAN that no account has registered a different account.
    pub(crate) fn identify(
        &mut self,
        column: &BTreeSet<Party>,
        owners: &Owners,
        expects_ibans: bool,
        is_likely: impl Fn(AccountId) -> bool,
    ) -> Identified {
        let mut by_number: HashMap<String, Vec<AccountId>> = HashMap::new();
        self.seen.keys().for_each(|account| by_number.entry(account.number.to_string()).or_default().push(*account));
        let institutions: HashSet<String> = self.seen.keys().map(|account| account.institution.to_string()).collect();
        let mut identified = Identified::default();
        let mut ibans = Tally::default();
        let mut numbers = Tally::default();
        for &party in column {
            let Some(alias) = self.alias(party) else { continue };
            let parts = id_parts(&alias);
            let id =
                parts.and_then(|(code, check, number)| format!("{code}{check}-{number}").parse::<AccountId>().ok());
            let mut accounts: BTreeSet<AccountId> = match id {
                Some(account) => BTreeSet::from([account]),
                None => owners.get(&party).into_iter().chain(by_number.get(&alias)).flatten().copied().collect(),
            };
            if accounts.iter().any(|account| is_likely(*account)) {
                accounts.retain(|account| is_likely(*account));
            }
            let tally = if is_like_iban(&alias) { &mut ibans } else { &mut numbers };
            match accounts.first() {
                Some(account) if accounts.len() == 1 => {
                    tally.identified += usize::from(id.is_none());
                    identified.parties.insert(party, self.intern(&account.to_string()));
                }
                Some(_) => identified.unknown.push(party),
                // An id with wrong check digits is not the account that was paid.
                None if alias.contains('-') && parts.is_some_and(|(code, ..)| institutions.contains(code)) => {
                    identified.parties.insert(party, party);
                }
                None if is_like_iban(&alias) || !alias.contains(char::is_alphabetic) => tally.others.push(party),
                None => {}
            }
        }
        for (tally, is_expected) in [(ibans, expects_ibans), (numbers, false)] {
            if is_expected || tally.identified >= tally.others.len() {
                identified.parties.extend(tally.others.iter().map(|party| (*party, *party)));
            } else {
                identified.unknown.extend(tally.others);
            }
        }
        identified
    }
}

/// How many texts of one form identify an account, and the ones that do not.
#[derive(Default)]
struct Tally {
    identified: usize,
    others: Vec<Party>,
}

#[cfg(test)]
mod tests {
    use super::*;

    const IBANS: [&str; 2] = ["DE89 3704 0044 0532 0130 00", "NL91ABNA0417164300"];

    /// The text that is compared for each one, on a ledger that names CD37-101 and where CD10-102 has the first IBAN.
    fn compared(texts: &[&str], expects_ibans: bool) -> Vec<String> {
        let mut parties = Parties::default();
        parties.of_account("CD37-101".parse().unwrap());
        let named: Vec<Party> = texts.iter().map(|text| parties.named(text).unwrap()).collect();
        let owners = Owners::from([(parties.named(IBANS[0]).unwrap(), vec!["CD10-102".parse().unwrap()])]);
        let found = parties.identify(&named.iter().copied().collect(), &owners, expects_ibans, |_| true);
        named.iter().map(|party| found.parties.get(party).map_or("", |party| parties.text(*party)).to_owned()).collect()
    }

    #[test]
    fn an_account_is_identified_by_its_id_its_number_or_an_alias() {
        assert_eq!(compared(&["CD37-101", "cd37-00101", "CD37101", "000101"], false), ["CD37-101"; 4]);
        assert_eq!(compared(&[IBANS[0], "Ann Smith", "CD38-101"], false), ["CD10-102", "", "CD38-101"]);
    }

    #[test]
    fn an_unknown_iban_or_number_is_a_different_account_only_where_others_are_known() {
        assert_eq!(compared(&IBANS, false), ["CD10-102", IBANS[1]]);
        assert_eq!(compared(&[IBANS[1], "555"], false), ["", ""]);
        assert_eq!(compared(&[IBANS[1]], true), [IBANS[1]]);
        assert_eq!(compared(&["101", "555"], false), ["CD37-101", "555"]);
    }
}
