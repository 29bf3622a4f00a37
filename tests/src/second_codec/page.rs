//! The block of types in `docs/reference/wire-format.md`, read into definitions.
#![allow(clippy::unwrap_used, reason = "a page that can't be read ends the test that reads it")]

use std::collections::BTreeMap;

/// A type of the page.
#[derive(Debug, Clone)]
pub(super) enum Type {
    Byte,
    Version,
    /// An integer of so many bits.
    Integer(u32),
    Number,
    Bytes(usize),
    Blob(usize),
    Text(usize),
    /// A list with a least and a greatest length.
    List(usize, usize, Box<Self>),
    Option(Box<Self>),
    Institution,
    Asset,
    /// No value is valid.
    Unused,
    /// The definition at this place.
    Named(usize),
}

/// What a name stands for.
#[derive(Debug, Clone)]
pub(super) enum Definition {
    Record(Vec<Type>),
    Kinds(Vec<Vec<Type>>),
}

/// The names with their places, and the definitions.
pub(super) fn read(page: &str) -> (BTreeMap<String, usize>, Vec<Definition>) {
    let section = page.split("\n## Types\n").nth(1).expect("the page has a section Types");
    let block = section.split("```text\n").nth(1).and_then(|rest| rest.split("```").next()).unwrap();
    // A line that begins with a space goes on with the definition before it.
    let joined = block.replace("\n ", " ");
    let lines: Vec<(&str, &str)> = joined.lines().filter_map(|line| line.split_once(" = ")).collect();
    let mut places = BTreeMap::new();
    for (place, (name, _)) in lines.iter().enumerate() {
        let before = places.insert((*name).to_owned(), place);
        assert!(before.is_none(), "the page defines {name} twice");
    }
    let definitions = lines.iter().map(|(_, text)| definition(text, &places)).collect();
    (places, definitions)
}

fn definition(text: &str, places: &BTreeMap<String, usize>) -> Definition {
    let Some(kinds) = text.strip_prefix('|') else {
        return Definition::Record(words(text).into_iter().map(|word| field(word, places)).collect());
    };
    let kind = |text: &str| words(text).into_iter().skip(1).map(|word| field(word, places)).collect();
    Definition::Kinds(kinds.split('|').map(kind).collect())
}

/// Words that spaces part, except within parentheses.
fn words(text: &str) -> Vec<&str> {
    let mut depth = 0;
    let is_gap = |character: char| {
        match character {
            '(' => depth += 1,
            ')' => depth -= 1,
            _ => {}
        }
        character == ' ' && depth == 0
    };
    text.split(is_gap).filter(|word| !word.is_empty()).collect()
}

fn field(word: &str, places: &BTreeMap<String, usize>) -> Type {
    let named = word.find(':').filter(|colon| word.find('(').is_none_or(|open| *colon < open));
    let name = named.map_or(word, |colon| word.split_at(colon + 1).1);
    let (name, inner) = match name.split_once('(') {
        Some((name, rest)) => (name, rest.strip_suffix(')').unwrap()),
        None => (name, ""),
    };
    match name {
        "byte" => Type::Byte,
        "version" => Type::Version,
        "u16" => Type::Integer(16),
        "u32" => Type::Integer(32),
        "u64" => Type::Integer(64),
        "number" => Type::Number,
        "bytes" => Type::Bytes(inner.parse().unwrap()),
        "blob" => Type::Blob(inner.parse().unwrap()),
        "text" => Type::Text(inner.parse().unwrap()),
        "list" | "nonempty" => {
            let (max, element) = inner.split_once(' ').unwrap();
            Type::List(usize::from(name == "nonempty"), max.parse().unwrap(), Box::new(field(element, places)))
        }
        "option" => Type::Option(Box::new(field(inner, places))),
        "institution" => Type::Institution,
        "asset" => Type::Asset,
        "unused" => Type::Unused,
        name => Type::Named(*places.get(name).unwrap_or_else(|| panic!("the page has no type {name}"))),
    }
}
