//! Names that people compare by eye: of a network, an institution, an asset, an account or a key.
//!
//! - a new name is stored in Unicode normalisation form C, with single plain spaces;
//! - invisible and bidirectional characters, and words that mix similar alphabets, are refused;
//! - a name that looks like another one (Unicode Technical Standard 39) gets a note;
//! - names that a chain already has are never checked, so every chain keeps opening.

use super::failure::Failure;
use super::output;
use icu_normalizer::ComposingNormalizerBorrowed;
use icu_properties::props::{DefaultIgnorableCodePoint, Script};
use icu_properties::{CodePointMapData, CodePointSetData};
use std::collections::BTreeMap;
use syndic_client::api::asset::Asset;

/// Alphabets that share the shapes of many letters.
const SIMILAR_SCRIPTS: [(Script, &str); 5] = [
    (Script::Latin, "Latin"),
    (Script::Cyrillic, "Cyrillic"),
    (Script::Greek, "Greek"),
    (Script::Armenian, "Armenian"),
    (Script::Cherokee, "Cherokee"),
];
/// It shows as a space, but Unicode counts it as a symbol.
const BRAILLE_BLANK: char = '\u{2800}';

/// The normal form of a new name. `place` says where it was given.
pub(crate) fn normalised(place: &str, name: &str) -> Result<String, Failure> {
    if let Some(fault) = fault_of(name) {
        return Err(Failure::usage(format!("{place} {name:?}: {fault}")));
    }
    // Control characters stay, for the ledger's own check to refuse.
    let is_space = |character: char| character.is_whitespace() && !character.is_control();
    let words: Vec<&str> = name.split(is_space).filter(|word| !word.is_empty()).collect();
    Ok(ComposingNormalizerBorrowed::new_nfc().normalize(&words.join(" ")).into_owned())
}

fn fault_of(name: &str) -> Option<String> {
    let ignorable = CodePointSetData::new::<DefaultIgnorableCodePoint>();
    if let Some(hidden) = name.chars().find(|character| ignorable.contains(*character) || *character == BRAILLE_BLANK) {
        let code = u32::from(hidden);
        return Some(format!(
            "it contains U+{code:04X}, which is invisible or reorders text; type the name without it"
        ));
    }
    if name.trim() != name {
        return Some("it begins or ends with a space; remove the space".to_owned());
    }
    let scripts = CodePointMapData::<Script>::new();
    name.split(|character: char| !character.is_alphabetic()).find_map(|word| {
        let mut found = SIMILAR_SCRIPTS.iter().filter_map(|(script, alphabet)| {
            word.chars().find(|letter| scripts.get(*letter) == *script).map(|letter| (alphabet, u32::from(letter)))
        });
        let ((first, _), (second, code)) = (found.next()?, found.next()?);
        Some(format!("the word {word:?} mixes {first} and {second} letters (U+{code:04X}); type it in one alphabet"))
    })
}

/// Equal for names that are easily mistaken for each other.
fn skeleton(name: &str) -> String {
    let shapes: String = unicode_security::skeleton(name).filter(|shape| !shape.is_whitespace()).collect();
    shapes.to_lowercase()
}

/// Notes each of the `new` names that looks like a `known` one or an earlier new one. Both are pairs of owner and name.
pub(crate) fn note_look_alikes<'a>(
    known: impl IntoIterator<Item = (&'a str, &'a str)>,
    new: impl IntoIterator<Item = (&'a str, &'a str)>,
) {
    look_alikes(known, new).into_iter().for_each(output::note);
}

/// Notes the assets whose code or name looks like that of a new one.
pub(crate) fn note_similar_assets(known: &[Asset], code: &str, name: &str) {
    note_look_alikes(known.iter().map(|asset| (asset.asset.as_str(), asset.asset.as_str())), [(code, code)]);
    note_look_alikes(known.iter().map(|asset| (asset.asset.as_str(), asset.name.as_str())), [(code, name)]);
}

fn look_alikes<'a>(
    known: impl IntoIterator<Item = (&'a str, &'a str)>,
    new: impl IntoIterator<Item = (&'a str, &'a str)>,
) -> Vec<String> {
    let mut seen: BTreeMap<String, (&str, &str)> =
        known.into_iter().map(|(owner, name)| (skeleton(name), (owner, name))).collect();
    let note = |(owner, name): (&'a str, &'a str)| {
        let (other_owner, other) = *seen.entry(skeleton(name)).or_insert((owner, name));
        (other_owner != owner && !name.is_empty()).then(|| {
            format!("note:  {name:?} of {owner} looks like {other:?} of {other_owner}; people may confuse the two")
        })
    };
    new.into_iter().filter_map(note).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_is_normalised_and_keeps_its_language() {
        for (given, expected) in [
            ("Zu\u{308}rcher\u{a0} Bank", "Z\u{fc}rcher Bank"),
            ("ABC银行", "ABC银行"),
            ("Банк Alfa-Россия", "Банк Alfa-Россия"),
            ("بنك دبي", "بنك دبي"),
            ("", ""),
        ] {
            assert_eq!(normalised("name", given).unwrap(), expected);
        }
    }

    #[test]
    fn a_name_that_hides_something_is_refused_with_the_character() {
        for (given, expected) in [
            ("Bank Net ", "ends with a space"),
            ("Bank\u{200b} Net", "U+200B"),
            ("Bank \u{202e}teN", "U+202E"),
            ("Bank\u{3164}", "U+3164"),
            ("B\u{430}nk Net", "mixes Latin and Cyrillic letters (U+0430)"),
        ] {
            let error = normalised("name", given).unwrap_err().error;
            assert!(error.contains(expected), "{error}");
        }
    }

    #[test]
    fn names_that_look_alike_are_pointed_out() {
        let known = [("AB", "Alpha Bank"), ("CD", "ABC")];
        for name in ["AIpha Bank", "alpha bank", "\u{410}\u{412}\u{421}"] {
            assert_eq!(look_alikes(known, [("EF", name)]).len(), 1, "{name}");
        }
        assert!(look_alikes(known, [("EF", "Beta Bank"), ("AB", "Alpha Bank")]).is_empty());
        assert_eq!(look_alikes([], [("USDO", "USDO"), ("USD0", "USD0")]).len(), 1);
    }
}
