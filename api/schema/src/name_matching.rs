//! Whether two spellings are the same name, nearly the same, or different. Internal: shared by the node and the gateway.

use crate::name::NameMatch;
use icu_normalizer::DecomposingNormalizerBorrowed;

const TITLES: [&str; 8] = ["mr", "mrs", "ms", "miss", "dr", "prof", "herr", "frau"];
const LEGAL_FORMS: &str =
    "ag bv co company corp corporation gmbh inc incorporated kg limited llc llp ltd nv oy plc sa sarl sas spa sro srl";
/// Legal forms in full, each with its abbreviation. Longer ones come first.
const ABBREVIATIONS: [(&str, &str); 19] = [
    ("gesellschaft mit beschrankter haftung", "gmbh"),
    ("gesellschaft mit beschraenkter haftung", "gmbh"),
    ("societe a responsabilite limitee", "sarl"),
    ("societe par actions simplifiee", "sas"),
    ("societa a responsabilita limitata", "srl"),
    ("societa per azioni", "spa"),
    ("limited liability company", "llc"),
    ("limited liability partnership", "llp"),
    ("public limited company", "plc"),
    ("besloten vennootschap", "bv"),
    ("naamloze vennootschap", "nv"),
    ("societe anonyme", "sa"),
    ("aktiengesellschaft", "ag"),
    ("kommanditgesellschaft", "kg"),
    ("osakeyhtio", "oy"),
    ("company", "co"),
    ("corporation", "corp"),
    ("incorporated", "inc"),
    ("limited", "ltd"),
];
/// Chinese legal forms follow the name without a space. Longer ones come first.
const LEGAL_SUFFIXES: [&str; 3] = ["股份有限公司", "有限责任公司", "有限公司"];

/// The best result of a name against the recorded names of an account.
pub fn best(given: &str, recorded: &[Box<str>]) -> NameMatch {
    let (given, mut best) = (spellings(given), NameMatch::NoMatch);
    for recorded in recorded.iter().flat_map(|name| spellings(name)) {
        for given in given.iter().filter(|words| !words.is_empty()) {
            let short = (abbreviated(given), abbreviated(&recorded));
            if is_same(given, &recorded) || is_same(&short.0, &short.1) {
                return NameMatch::Match;
            }
            if is_close(given, &recorded) || is_close(&short.0, &short.1) {
                best = NameMatch::CloseMatch;
            }
        }
    }
    best
}

/// The words of a name, once with `ü` as `u` and, if that differs, once as `ue`.
pub fn spellings(name: &str) -> Vec<Vec<String>> {
    let text = DecomposingNormalizerBorrowed::new_nfkd().normalize(name).to_lowercase();
    let mut both = vec![words(&text, false), words(&text, true)];
    both.dedup();
    both
}

fn words(decomposed: &str, expands_umlauts: bool) -> Vec<String> {
    let mut folded = String::new();
    for character in decomposed.chars() {
        match character {
            '\u{308}' if expands_umlauts && folded.ends_with(['a', 'o', 'u']) => folded.push('e'),
            // Other scripts keep their marks, which tell letters apart.
            '\u{300}'..='\u{36f}' if folded.ends_with(|last: char| last.is_ascii()) => {}
            '\'' | '’' | '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{feff}' => {}
            'ß' => folded.push_str("ss"),
            'æ' => folded.push_str("ae"),
            'œ' => folded.push_str("oe"),
            'ø' => folded.push_str(if expands_umlauts { "oe" } else { "o" }),
            'ł' => folded.push('l'),
            'đ' => folded.push('d'),
            'ı' => folded.push('i'),
            '&' => folded.push_str(" and "),
            '·' | '・' | '、' | '。' | '\u{2010}'..='\u{201f}' => folded.push(' '),
            other if other.is_ascii_punctuation() => folded.push(' '),
            other => folded.push(other),
        }
    }
    let (mut words, mut follows_letter) = (Vec::<String>::new(), false);
    for word in folded.split_whitespace().skip_while(|word| TITLES.contains(word)) {
        // `S.A.` is `SA`.
        let is_letter = word.len() == 1 && word.starts_with(char::is_alphabetic);
        match words.last_mut() {
            Some(last) if is_letter && follows_letter => last.push_str(word),
            _ => words.push(word.to_owned()),
        }
        follows_letter = is_letter;
    }
    words
}

/// A name with the legal forms at its end abbreviated. Elsewhere, a word such as `company` is part of the name.
fn abbreviated(words: &[String]) -> Vec<String> {
    // Chinese company law has two spellings of the limited liability company.
    let name = words.join(" ").replace("有限责任公司", "有限公司");
    let (mut stem, mut forms) = (name.as_str(), Vec::new());
    while let Some((rest, form)) = ABBREVIATIONS.into_iter().find_map(|(full, short)| {
        let rest = [full, short].into_iter().find_map(|form| stem.strip_suffix(form)?.strip_suffix(' '))?;
        Some((rest, short))
    }) {
        stem = rest;
        forms.push(form);
    }
    stem.split_whitespace().chain(forms.into_iter().rev()).map(str::to_owned).collect()
}

fn sorted(words: &[String]) -> Vec<&str> {
    let mut words: Vec<&str> = words.iter().map(String::as_str).collect();
    words.sort_unstable();
    words
}

fn is_same(given: &[String], recorded: &[String]) -> bool {
    let joined = given.concat();
    // Spaces mean nothing in a Chinese name, but Ann Aberg is not Anna Berg.
    sorted(given) == sorted(recorded) || (!joined.is_ascii() && joined == recorded.concat())
}

fn is_close(given: &[String], recorded: &[String]) -> bool {
    let (given, recorded) = (without_legal_form(given), without_legal_form(recorded));
    if given.is_empty() || recorded.is_empty() {
        return false;
    }
    is_mistyped(&given.concat(), &recorded.concat())
        || is_mistyped(&sorted(&given).concat(), &sorted(&recorded).concat())
        || is_shortened(&given, &recorded)
        || is_shortened(&recorded, &given)
}

fn without_legal_form(words: &[String]) -> Vec<String> {
    let stem = |word: &String| {
        LEGAL_SUFFIXES.iter().find_map(|suffix| word.strip_suffix(*suffix)).unwrap_or(word.as_str()).to_owned()
    };
    words.iter().map(stem).filter(|word| !word.is_empty() && !LEGAL_FORMS.split(' ').any(|form| form == word)).collect()
}

/// Allows one typing error from five characters on, and two from ten. In a shorter name one character makes another name.
fn is_mistyped(left: &str, right: &str) -> bool {
    let (left_length, right_length) = (left.chars().count(), right.chars().count());
    let allowed = (left_length.min(right_length) / 5).min(2);
    left_length.abs_diff(right_length) <= allowed && strsim::osa_distance(left, right) <= allowed
}

/// Whether a name has initials for some words of another or lacks one of them, and keeps at least one word in full.
fn is_shortened(short: &[String], full: &[String]) -> bool {
    if short.len() < 2 || !(short.len()..=short.len() + 1).contains(&full.len()) {
        return false;
    }
    let (initials, whole): (Vec<&String>, Vec<&String>) = short.iter().partition(|word| word.len() == 1);
    let mut unused: Vec<&String> = full.iter().collect();
    !whole.is_empty()
        && whole.into_iter().chain(initials).all(|word| {
            let fits = |other: &&String| *other == word || (word.len() == 1 && other.starts_with(word.as_str()));
            unused.iter().position(fits).map(|place| unused.swap_remove(place)).is_some()
        })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(expected: NameMatch, pairs: &[(&str, &str)]) {
        for (left, right) in pairs.iter().copied() {
            assert_eq!(best(left, &[right.into()]), expected, "{left} against {right}");
            assert_eq!(best(right, &[left.into()]), expected, "{right} against {left}");
        }
    }

    #[test]
    fn case_accents_punctuation_titles_and_word_order_do_not_matter() {
        check(
            NameMatch::Match,
            &[
                ("MUELLER, JUERGEN", "Jürgen Müller"),
                ("Dr. Jurgen Muller", "Ju\u{308}rgen Müller"),
                ("Lukasz Dvorak-Strauss", "Łukasz Dvořák Strauß"),
                ("OBrien and Sons SA", "O’Brien & Sons S.A."),
                ("张 伟", "张伟"),
                ("华信（北京）有限公司", "华信(北京)有限公司"),
                ("ＡＣＭＥ Ltd.", "Acme Ltd"),
            ],
        );
    }

    #[test]
    fn a_legal_form_matches_its_own_abbreviation_and_no_other_form() {
        check(
            NameMatch::Match,
            &[
                ("Acme Limited", "Acme Ltd"),
                ("Acme Company Limited", "ACME CO., LTD."),
                ("Acme Company Ltd", "Acme Co Limited"),
                ("Acme Public Limited Company", "Acme p.l.c."),
                ("Müller Gesellschaft mit beschränkter Haftung", "Mueller GmbH"),
                ("Acme Société à responsabilité limitée", "Acme S.A.R.L."),
                ("华信科技有限责任公司", "华信科技有限公司"),
            ],
        );
        check(
            NameMatch::CloseMatch,
            &[
                ("Acme Limited", "Acme"),
                ("Acme Limited", "Acme LLC"),
                ("Acme Public Limited Company", "Acme Ltd"),
                ("Acme Limited Liability Company", "Acme Co Ltd"),
                ("Acme Corporation", "Acme Inc"),
                ("Acme Aktiengesellschaft", "Acme GmbH"),
                ("Limited Editions", "Ltd Editions"),
                ("华信科技股份有限公司", "华信科技有限责任公司"),
            ],
        );
    }

    #[test]
    fn typing_errors_initials_middle_names_and_legal_forms_are_close() {
        check(
            NameMatch::CloseMatch,
            &[
                ("Jonh Smith", "John Smith"),
                ("Smyth, John", "John Smith"),
                ("J. Smith", "John Smith"),
                ("John Smith", "John Paul Smith"),
                ("Acme", "Acme GmbH"),
                ("Acme Ltd", "Acme Inc."),
                ("华信科技", "华信科技有限公司"),
                ("Ann Aberg", "Anna Berg"),
            ],
        );
    }

    #[test]
    fn other_people_and_fragments_do_not_match() {
        check(
            NameMatch::NoMatch,
            &[
                ("Mary Smith", "John Smith"),
                ("Smith", "John Smith"),
                ("J. S.", "John Smith"),
                ("M. Smith", "John Smith"),
                ("张薇", "张伟"),
                ("伟张", "张伟"),
                ("カトウ", "ガトウ"),
                ("Ltd", "GmbH"),
                ("Mr", "-"),
                ("", "Acme"),
            ],
        );
    }
}
