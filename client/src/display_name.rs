//! The normal form of a new name that people compare by eye. Internal to Syndic's crates.

use icu_normalizer::ComposingNormalizerBorrowed;
use icu_properties::props::{DefaultIgnorableCodePoint, Script};
use icu_properties::{CodePointMapData, CodePointSetData};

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

/// The name in Unicode normalisation form C, with single plain spaces. `place` says where it was given.
///
/// # Errors
/// It has an invisible or bidirectional character, a space at either end, or a word that mixes similar alphabets.
pub fn normalised(place: &str, name: &str) -> Result<String, String> {
    if let Some(fault) = fault_of(name) {
        return Err(format!("{place} {name:?}: {fault}"));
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
