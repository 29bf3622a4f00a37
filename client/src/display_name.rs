//! The normal form of a new name that people compare by eye. Internal to Syndic's crates.

use icu_normalizer::ComposingNormalizerBorrowed;
use icu_properties::props::{
    CanonicalCombiningClass, DefaultIgnorableCodePoint, EmojiModifier, ExtendedPictographic, JoiningType, Script,
};
use icu_properties::{CodePointMapData, CodePointSetData};

/// Alphabets that share the shapes of many letters.
const SIMILAR_SCRIPTS: [(Script, &str); 5] = [
    (Script::Latin, "Latin"),
    (Script::Cyrillic, "Cyrillic"),
    (Script::Greek, "Greek"),
    (Script::Armenian, "Armenian"),
    (Script::Cherokee, "Cherokee"),
];
/// For Greek and Cyrillic: the letters that resemble no Latin one, and the Latin letters that resemble one of theirs.
const BESIDE_LATIN: [(&str, &str); 2] = [
    ("ΓΔΘΛΞΠΣΦΨΩ\u{2126}δζθλμξπφψ", "ABEHIKMNOPTXYZaiov"),
    ("БГДЖИЙЛПФЦЧШЩЪЭЮЯджзийлфцчщъэюя", "ABCEHIJKMOPSTXYaceijkopsxy"),
];
/// Telugu, Kannada and Malayalam are commonly typed with a non-joiner after a virama that ends a word.
const FINAL_VIRAMAS: [char; 3] = ['\u{c4d}', '\u{ccd}', '\u{d4d}'];
const NON_JOINER: char = '\u{200c}';
const JOINER: char = '\u{200d}';
const EMOJI_PRESENTATION: char = '\u{fe0f}';
/// It shows as a space, but Unicode counts it as a symbol.
const BRAILLE_BLANK: char = '\u{2800}';

/// The name in Unicode normalisation form C, with single plain spaces. `place` says where it was given.
///
/// # Errors
/// It has an invisible or bidirectional character, a space at either end, or a word that mixes look-alike letters of
/// several alphabets. A joiner that shapes the letters around it is not invisible.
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
    let is_hidden = |&(place, character): &(usize, char)| {
        character == BRAILLE_BLANK || (ignorable.contains(character) && !shapes_neighbours(name, place))
    };
    if let Some((_, hidden)) = name.char_indices().find(is_hidden) {
        let code = u32::from(hidden);
        return Some(format!(
            "it contains U+{code:04X}, which is invisible or reorders text; type the name without it"
        ));
    }
    if name.trim() != name {
        return Some("it begins or ends with a space; remove the space".to_owned());
    }
    let scripts = CodePointMapData::<Script>::new();
    name.split(|character: char| !character.is_alphabetic()).filter(|word| !is_visibly_mixed(word)).find_map(|word| {
        let mut found = SIMILAR_SCRIPTS.iter().filter_map(|(script, alphabet)| {
            word.chars().find(|letter| scripts.get(*letter) == *script).map(|letter| (alphabet, u32::from(letter)))
        });
        let ((first, _), (second, code)) = (found.next()?, found.next()?);
        Some(format!("the word {word:?} mixes {first} and {second} letters (U+{code:04X}); type it in one alphabet"))
    })
}

/// Whether the character at a byte offset changes how its neighbours are drawn: in a cursive script such as Persian, at
/// the virama of a script such as Sinhala, or in an emoji.
fn shapes_neighbours(name: &str, place: usize) -> bool {
    let (before, rest) = name.split_at(place);
    let mut after = rest.chars();
    let (own, previous, next) = (after.next(), before.chars().next_back(), after.clone().next());
    let is_virama = |character: char| {
        CodePointMapData::<CanonicalCombiningClass>::new().get(character) == CanonicalCombiningClass::Virama
    };
    let is_emoji = |character: char| {
        CodePointSetData::new::<ExtendedPictographic>().contains(character)
            || CodePointSetData::new::<EmojiModifier>().contains(character)
    };
    let previous_joins = joins(before.chars().rev(), JoiningType::LeftJoining);
    let next_joins = joins(after, JoiningType::RightJoining);
    match own {
        Some(NON_JOINER) => {
            previous.is_some_and(|mark| {
                is_virama(mark) && (next.is_some_and(char::is_alphabetic) || FINAL_VIRAMAS.contains(&mark))
            }) || (previous_joins && next_joins)
        }
        Some(JOINER) => {
            let follows_emoji = before.trim_end_matches(EMOJI_PRESENTATION).ends_with(is_emoji);
            previous.into_iter().chain(next).any(is_virama)
                || (previous_joins && !next_joins)
                || (follows_emoji && next.is_some_and(is_emoji))
        }
        Some(EMOJI_PRESENTATION) => previous.is_some_and(is_emoji),
        _ => false,
    }
}

/// Whether the first character that is no vowel mark is a letter that joins on this side.
fn joins(characters: impl Iterator<Item = char>, side: JoiningType) -> bool {
    let types = CodePointMapData::<JoiningType>::new();
    let first = characters.map(|character| types.get(character)).find(|kind| *kind != JoiningType::Transparent);
    first.is_some_and(|kind| kind == side || kind == JoiningType::DualJoining)
}

/// Whether a word, such as "μTech", can pass neither for a Latin word nor for one of its other alphabet.
fn is_visibly_mixed(word: &str) -> bool {
    let scripts = CodePointMapData::<Script>::new();
    let similar =
        word.chars().filter(|letter| SIMILAR_SCRIPTS.iter().any(|(script, _)| scripts.get(*letter) == *script));
    let (latin, others): (Vec<char>, Vec<char>) = similar.partition(|letter| scripts.get(*letter) == Script::Latin);
    // An accent does not tell the alphabets apart.
    let base = |letter: char| {
        icu_normalizer::DecomposingNormalizerBorrowed::new_nfd()
            .normalize_iter(std::iter::once(letter))
            .next()
            .unwrap_or(letter)
    };
    BESIDE_LATIN.iter().any(|(distinct, shared)| {
        others.iter().all(|letter| distinct.contains(*letter))
            && latin.iter().any(|letter| !shared.contains(base(*letter)))
    })
}
