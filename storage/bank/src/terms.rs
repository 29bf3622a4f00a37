//! The terms under which names are indexed.
//!
//! The index has pairs of words, so a common first name with a common surname is one range, however many customers have either.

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

pub(crate) fn spellings(name: &str) -> impl Iterator<Item = Vec<String>> {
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

pub(crate) fn spellings_of(customer: &Customer) -> impl Iterator<Item = Vec<String>> {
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
