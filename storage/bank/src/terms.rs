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
    // A payee check drops titles, and joins initials and `O'Brien`. A search also takes each part as a word.
    let fold = |part: &str| {
        let words = name_matching::spellings(part).into_iter().next().filter(|words| !words.is_empty());
        words.map_or_else(|| part.to_lowercase(), |words| words.join(" "))
    };
    let parts = name.split(|each: char| each.is_whitespace() || each.is_ascii_punctuation() || each == '’');
    name_matching::spellings(name).into_iter().chain([parts.map(fold).collect()]).map(|words| {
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
