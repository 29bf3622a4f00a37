//! Every family that holds or moves value, against every event that can happen meanwhile.
//!
//! Each cell of `docs/reference/ledger/combinations.md` is a scenario, and the page describes its course.
//! If the page differs, the test prints the tables to paste into it.

mod cell;
mod events;
mod rows;

use events::{Event, GROUPS};
use rows::{Row, Value};

const PAGE: &str = include_str!("../../docs/reference/ledger/combinations.md");
/// The page is generated from this heading on.
const FIRST_HEADING: &str = "## Families that move no value\n";

/// The word for a cell. A scenario that breaks a guarantee is added to the faults.
fn word(row: Row, event: Event, faults: &mut Vec<String>) -> &'static str {
    // The audit panics, and the other cells should be computed all the same.
    let outcome = std::panic::catch_unwind(|| cell::outcome(row, event));
    outcome.unwrap_or_else(|_| Err("it panicked; see above".into())).unwrap_or_else(|fault| {
        faults.push(format!("{}, {}: {fault}", row.name, event.name));
        "FAULT"
    })
}

fn tables(faults: &mut Vec<String>) -> String {
    let (mut all, mut others) = (Vec::new(), Vec::new());
    for (family, value) in rows::families() {
        match value {
            Value::Moves(own) => all.extend(own),
            Value::MovesNone => others.push(format!("- `{family}`")),
        }
    }
    let mut lines = vec![FIRST_HEADING.to_owned(), others.join("\n")];
    for (title, events) in GROUPS {
        let names: Vec<_> = events.iter().map(|event| event.name).collect();
        lines.push(format!("\n## {title}\n\n| Object | {} |", names.join(" | ")));
        lines.push(format!("| --- |{}", " --- |".repeat(names.len())));
        for row in &all {
            let words: Vec<_> = events.iter().map(|event| word(*row, *event, faults)).collect();
            lines.push(format!("| {} | {} |", row.name, words.join(" | ")));
        }
    }
    lines.join("\n") + "\n"
}

#[test]
fn each_combination_ends_as_the_reference_says() {
    let mut faults = Vec::new();
    let computed = tables(&mut faults);
    let stated = &PAGE[PAGE.find(FIRST_HEADING).unwrap()..];
    assert!(faults.is_empty(), "{computed}\nthese break a guarantee:\n{}", faults.join("\n"));

    let differing = stated.lines().zip(computed.lines()).filter(|(stated, computed)| stated != computed);
    let differing: Vec<_> = differing.map(|(stated, computed)| format!("page: {stated}\ncode: {computed}")).collect();
    assert!(
        stated == computed,
        "{computed}\n{}\ncombinations.md differs; if the code is right, paste the tables above into it",
        differing.join("\n")
    );
}
