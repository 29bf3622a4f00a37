//! Searching customers by name.
//!
//! The index has pairs of words, so a common first name with a common surname is one range, however many customers have either.

use crate::customers;
use crate::session::{Error, LAST, Page, Session, values};
use std::collections::BTreeSet;
use syndic_api_schema::bank_records::Customer;
use syndic_api_schema::name_matching;

/// How far apart two words of a name can be to be found together.
const DISTANCE_MAX: usize = 6;
/// A term has at most so many characters of a word. Normalisation can make a word too long for an index.
const WORD_CHARACTERS_MAX: usize = 64;

/// Chinese, Japanese and Korean names have no spaces, so each such character is a word.
fn is_word(character: char) -> bool {
    character >= '\u{2e80}' || ('\u{1100}'..='\u{11ff}').contains(&character)
}

fn spellings(name: &str) -> impl Iterator<Item = Vec<String>> {
    // A title is ignored only before a name: alone, `her` and `herr` both begin `Herrmann`.
    let all = Some(name_matching::spellings(name)).filter(|all| all.iter().any(|words| !words.is_empty()));
    all.unwrap_or_else(|| vec![vec![name.to_lowercase()]]).into_iter().map(|words| {
        let mut spaced = String::new();
        // A search may ignore more than a payee check: any accent, and the Greek final sigma.
        for character in
            words.join(" ").replace('ς', "σ").chars().filter(|each| !('\u{300}'..='\u{36f}').contains(each))
        {
            if is_word(character) { spaced.extend([' ', character, ' ']) } else { spaced.push(character) }
        }
        spaced.split_whitespace().map(|word| word.chars().take(WORD_CHARACTERS_MAX).collect()).collect()
    })
}

fn spellings_of(customer: &Customer) -> impl Iterator<Item = Vec<String>> {
    customer.names.iter().chain(&customer.listed_names).flat_map(|name| spellings(name))
}

pub(crate) fn terms_of(customer: &Customer) -> BTreeSet<String> {
    let mut terms = BTreeSet::new();
    for words in spellings_of(customer) {
        terms.extend(words.first().filter(|_| words.len() == 1).cloned());
        for (index, word) in words.iter().enumerate() {
            for other in words.iter().skip(index + 1).take(DISTANCE_MAX) {
                terms.extend([format!("{word} {other}"), format!("{other} {word}")]);
            }
        }
    }
    terms
}

impl Session {
    /// The customers with a name that has all of these words. The last one may be the beginning of a word.
    pub fn search(&self, name: &str, after: Option<&str>) -> Result<Page<Customer>, Error> {
        // `Müller` also finds `Mueller`, so there can be two ranges. The cursor orders them too.
        let wanted = spellings(name).filter(|words| !words.is_empty());
        let wanted = BTreeSet::from_iter(wanted.map(|words| (words.get(..2).unwrap_or(&words).join(" "), words)));
        let is_wanted = |own: Vec<String>| {
            wanted.iter().filter_map(|(_, words)| words.split_last()).any(|(last, whole)| {
                whole.iter().all(|word| own.contains(word)) && own.iter().any(|word| word.starts_with(last))
            })
        };
        let (mut found, mut covered) = (Vec::new(), None::<&String>);
        for (prefix, _) in &wanted {
            if covered.is_some_and(|shorter| prefix.starts_with(shorter)) {
                continue;
            }
            covered = Some(prefix);
            let start = after.and_then(|cursor| cursor.rsplit_once('/')).unwrap_or_default().max((prefix, ""));
            let (rows, next) = self.page(
                "SELECT c.*, t.term, t.term || '/' || t.account FROM name_terms t JOIN customers c ON c.account = t.account
                 WHERE (t.term, t.account) > ($1, $2) AND t.term < $3 ORDER BY t.term, t.account",
                values![start.0, start.1, &format!("{prefix}{LAST}")],
                |row| Ok((customers::read(row)?, row.text()?)),
            )?;
            for (customer, term) in rows {
                // A customer with several matching terms is listed under the first.
                let first = terms_of(&customer)
                    .into_iter()
                    .find(|own| wanted.iter().any(|(prefix, _)| own.starts_with(prefix)));
                if first == Some(term) && spellings_of(&customer).any(is_wanted) {
                    found.push(customer);
                }
            }
            if next.is_some() {
                return Ok((found, next));
            }
        }
        Ok((found, None))
    }
}
