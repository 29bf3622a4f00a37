//! Names that people compare by eye: of a network, an institution, an asset, an account or a key.
//!
//! - a new name is stored in Unicode normalisation form C, with single plain spaces;
//! - invisible and bidirectional characters, and words that mix look-alike letters of several alphabets, are refused;
//! - a name that looks like another one (Unicode Technical Standard 39) gets a note;
//! - names that a chain already has are never checked, so every chain keeps opening.

use super::output;
use std::collections::BTreeMap;
use syndic_back_office::failure::Failure;
use syndic_client::api::asset::Asset;
use syndic_client::display_name;

/// The normal form of a new name. `place` says where it was given.
pub(crate) fn normalised(place: &str, name: &str) -> Result<String, Failure> {
    display_name::normalised(place, name).map_err(Failure::usage)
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
    fn a_name_keeps_the_joiners_of_its_script_and_letters_that_resemble_no_latin_one() {
        for name in [
            "\u{6a9}\u{62a}\u{627}\u{628}\u{200c}\u{641}\u{631}\u{648}\u{634}\u{6cc}",
            "\u{628}\u{650}\u{200c}\u{627}",
            "\u{647}\u{200d}.\u{634}",
            "\u{dc1}\u{dca}\u{200d}\u{dbb}\u{dd3}",
            "\u{daf}\u{200d}\u{dca}\u{db0}",
            "\u{915}\u{94d}\u{200c}\u{937}",
            "Cafe \u{2615}\u{fe0f} \u{1f469}\u{1f3fd}\u{200d}\u{1f373}",
            "\u{3bc}Tech GmbH",
            "\u{3bc}Pay \u{3bc}Bank",
            "\u{c15}\u{c4d}\u{200c}",
            "\u{42f}ndex",
        ] {
            assert_eq!(normalised("name", name).unwrap(), name);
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
            ("\u{3a3}o\u{3c6}\u{ed}a", "mixes Latin and Greek"),
            ("\u{41b}\u{e1}\u{434}a", "mixes Latin and Cyrillic"),
            ("\u{dbd}\u{dca}\u{200c}", "U+200C"),
            ("Ba\u{200c}nk", "U+200C"),
            ("Ba\u{200d}nk", "U+200D"),
            ("Bank\u{fe0f}", "U+FE0F"),
            ("\u{628}\u{200c}", "U+200C"),
            ("\u{627}\u{200c}\u{628}", "U+200C"),
            ("\u{628}\u{200c}\u{200c}\u{628}", "U+200C"),
            ("\u{628}\u{200d}\u{628}", "U+200D"),
            ("\u{3bc}\u{3a4}ech", "mixes Latin and Greek"),
            ("\u{3bc}T\u{435}ch", "mixes Latin and Cyrillic"),
            ("\u{41b}a\u{434}a", "mixes Latin and Cyrillic"),
            ("\u{3a0}\u{43b}\u{44f}\u{436}", "mixes Cyrillic and Greek"),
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
