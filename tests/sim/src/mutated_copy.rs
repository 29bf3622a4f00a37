//! The copy of the pure crates and the simulation with all deliberate faults in it: one build, and the environment says
//! which fault is on, if any.
//!
//! - a fault stands beside the text that it replaces, `if is_on(7) { fault } else { text }`, so that both are compiled;
//! - faults that replace the same text follow each other in one such chain; no other two overlap;
//! - the lowest crate reads the environment, once; all others ask there.

use crate::mutations::{MUTATIONS, Mutation};
use crate::pure_copy::{Speed, prepare_rewritten};
use std::collections::BTreeMap;
use std::io;
use std::path::Path;

/// The environment variable that names the fault which is on.
pub const VARIABLE: &str = "SYNDIC_MUTATION";

/// The crate that all others import.
const LOWEST: &str = "types/src/lib.rs";

/// What that crate gets besides. It names itself, so that the path is the same everywhere.
const SWITCHES: &str = r#"
extern crate self as syndic_types;

/// The deliberate fault that is on.
pub mod mutation {
    use std::sync::LazyLock;

    const NAMES: &[&str] = &ALL_NAMES;

    static ON: LazyLock<Option<usize>> = LazyLock::new(|| {
        let name = std::env::var("VARIABLE").ok()?;
        let place = NAMES.iter().position(|known| *known == name);
        Some(place.unwrap_or_else(|| panic!("there is no fault {name}")))
    });

    /// Whether it is this one.
    pub fn is_on(place: usize) -> bool {
        *ON == Some(place)
    }
}
"#;

/// Makes the copy, ready to be built.
///
/// # Errors
/// A file can't be read or written, or has changed and the list of faults has not.
pub fn prepare(root: &Path, dir: &Path) -> io::Result<()> {
    prepare_rewritten(root, dir, Speed::OfRuns, |file, text| {
        let text = with_faults(file, text)?;
        Ok(if file == Path::new(LOWEST) { text + &switches() } else { text })
    })
}

fn switches() -> String {
    let names: Vec<&str> = MUTATIONS.iter().map(|mutation| mutation.name).collect();
    SWITCHES.replace("VARIABLE", VARIABLE).replace("ALL_NAMES", &format!("{names:?}"))
}

/// A source file, named by its path below the root, with its faults beside what they replace.
///
/// # Errors
/// The fault whose text is not there once, or overlaps another one's.
pub fn with_faults(file: &Path, text: String) -> Result<String, String> {
    with_switches(MUTATIONS, is_on, file, text)
}

fn is_on(number: usize) -> String {
    format!("syndic_types::mutation::is_on({number})")
}

/// Writes the files of `root` that have some of `mutations` to the same paths below `copy`. Each fault there reads the environment
/// itself, so it can be in any crate.
///
/// # Errors
/// As [`prepare`], or the two directories are the same.
pub fn plant(mutations: &[Mutation], root: &Path, copy: &Path) -> io::Result<()> {
    if copy.canonicalize()? == root.canonicalize()? {
        return Err(io::Error::other("faults belong in a copy"));
    }
    let is_on = |index: usize| {
        let name = mutations.get(index).map_or("", |mutation| mutation.name);
        format!("std::env::var({VARIABLE:?}).is_ok_and(|on| on == {name:?})")
    };
    for (file, _, _) in mutations.iter().flat_map(|mutation| mutation.changes) {
        let (text, path) = (std::fs::read_to_string(root.join(file))?, copy.join(file));
        std::fs::create_dir_all(path.parent().unwrap_or(copy))?;
        std::fs::write(path, with_switches(mutations, is_on, Path::new(file), text).map_err(io::Error::other)?)?;
    }
    Ok(())
}

/// [`with_faults`] for any list of faults. `condition` gives the expression that tells whether the fault with an index is on.
fn with_switches(
    mutations: &[Mutation],
    condition: impl Fn(usize) -> String,
    file: &Path,
    mut text: String,
) -> Result<String, String> {
    // By what is replaced, and where it begins: the faults that do so.
    let mut replaced: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for (number, mutation) in mutations.iter().enumerate() {
        for (_, from, to) in mutation.changes.iter().filter(|(of, _, _)| file == Path::new(of)) {
            let found: Vec<usize> = text.match_indices(*from).map(|(begin, _)| begin).collect();
            let [begin] = found.as_slice() else {
                let (name, count) = (mutation.name, found.len());
                return Err(format!("{name}: its text occurs {count} times in {}, not once: {from}", file.display()));
            };
            replaced.entry((*begin, *from)).or_default().push((number, *to));
        }
    }
    // From the end, so that what comes before stays where it is.
    let mut next = text.len();
    for ((begin, from), faults) in replaced.into_iter().rev() {
        let end = begin + from.len();
        if end > next {
            return Err(format!("the texts of two faults overlap in {}: {from}", file.display()));
        }
        text.replace_range(begin..end, &switch(from, &faults, &condition));
        next = begin;
    }
    Ok(text)
}

/// What stands in the place of a text: the faults, each if it is on, else the text.
fn switch(text: &str, faults: &[(usize, &str)], condition: impl Fn(usize) -> String) -> String {
    let fault = |(number, to): &(usize, &str)| format!("if {} {{ {to} }} else ", condition(*number));
    let chain: String = faults.iter().map(fault).collect();
    // An expression may be a part of a longer one; statements are not.
    if text.ends_with([';', '}']) { format!("{chain}{{ {text} }}") } else { format!("({chain}{{ {text} }})") }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_expression_keeps_its_place_in_a_longer_one_and_faults_of_one_text_make_a_chain() {
        let on = "syndic_types::mutation::is_on";
        let two = switch("a < b", &[(3, "a <= b"), (5, "true")], is_on);
        assert_eq!(two, format!("(if {on}(3) {{ a <= b }} else if {on}(5) {{ true }} else {{ a < b }})"));
        assert_eq!(switch("keep();", &[(0, "")], is_on), format!("if {on}(0) {{  }} else {{ keep(); }}"));
    }
}
