//! The guides describe the newest release only.
#![allow(clippy::unwrap_used, reason = "a test that can't read the checkout has failed")]

use super::links::pages;
use super::tidy::root;

const FOLDERS: [&str; 6] = ["concepts", "tutorials", "guides", "integrate", "operate", "zh"];

/// The protocols and releases that a page names outside its code blocks.
fn versions_in(page: &str) -> Vec<String> {
    let prose = page.split("```").step_by(2).collect::<String>().to_lowercase();
    // An anchor joins its words with hyphens.
    let words = prose.split(|letter: char| !letter.is_ascii_alphanumeric() && !matches!(letter, '.' | '-'));
    let words: Vec<&str> = words.map(|word| word.trim_end_matches('.')).filter(|word| !word.is_empty()).collect();
    let is_release = |word: &&&str| matches!(word.as_bytes(), [b'0', b'.', b'1'..=b'9', b'.', b'0'..=b'9']);
    let is_protocol =
        |pair: &&[&str]| matches!(pair, ["protocol" | "protocols", number] if number.parse::<u8>().is_ok());
    let protocols = words.windows(2).filter(is_protocol).map(|pair| pair.join(" "));
    protocols.chain(words.iter().filter(is_release).map(ToString::to_string)).collect()
}

#[test]
fn a_version_is_found_in_prose_and_not_in_code() {
    let page = "It [needs](a.md#protocol-4) Protocol\n5, as in 0.4.0.\n```\nprotocol 6\n```\nThe protocol listens on 0.0.0.0 for 0.5 s.";
    assert_eq!(versions_in(page), ["protocol 5", "0.4.0"]);
}

#[test]
fn no_guide_names_a_protocol_or_a_release() {
    let guides = FOLDERS.iter().flat_map(|folder| pages(&root().join("docs").join(folder)));
    for page in guides.filter(|page| !page.ends_with("operate/upgrade.md")) {
        let found = versions_in(&std::fs::read_to_string(&page).unwrap());
        let homes = "docs/reference/protocol-versions.md or docs/operate/upgrade.md";
        assert!(found.is_empty(), "{} names {found:?}: move the remark to {homes}", page.display());
    }
}
