//! Seeded sequences of exports under layout versions 2 and 3, and an ordinary year.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't run a command has failed")]

use super::declared_questions::AS_VERSION_2;
use super::office::Office;
use super::reviewed_files::{declare, write};
use proptest::prelude::*;
use proptest::test_runner::{Config, TestRunner};
use serde_json::Value;
use std::cell::RefCell;
use std::collections::BTreeSet;
use syndic_testkit::suite_or_soak;

const WAGES: &str = "Staff no,Account,Amount,Period,Text,Payment date";

/// What happens before the next export.
#[derive(Debug, Clone, Copy)]
enum Step {
    Repeat,
    NextPeriod,
    /// The same rows and dates under the next period.
    WrongPeriod,
    LaterDate,
    OtherAmount,
    OtherAccount,
    Joiner,
    /// It saves months as dates, drops zeros and reverses the rows.
    Spreadsheet,
}

const STEPS: [Step; 8] = [
    Step::Repeat,
    Step::NextPeriod,
    Step::WrongPeriod,
    Step::LaterDate,
    Step::OtherAmount,
    Step::OtherAccount,
    Step::Joiner,
    Step::Spreadsheet,
];

/// The indexes of the rows that a command pays without an answer.
fn new_rows(summary: &Value) -> BTreeSet<u64> {
    let all =
        ["rows", "new_rows"].into_iter().flat_map(|list| summary["review"][list].as_array().into_iter().flatten());
    all.filter(|row| row["state"] == "new").map(|row| row["index"].as_u64().unwrap()).collect()
}

/// Plays one source's exports. After each, the version that `steps` names pays it, unless it asks. Returns how many rows version 3
/// held back, and how many it would pay.
fn play(office: &Office, source: usize, steps: &[(Step, bool)]) -> [usize; 2] {
    // Each employee has an account and an amount, which no other source has.
    let (mut staff, mut month, mut due) = (vec![(0, 10 + source * 10), (1, 11 + source * 10)], 1, 0);
    let mut counts = [0, 0];
    for (number, (step, pays_as_version_2)) in [(Step::Repeat, false)].iter().chain(steps).enumerate() {
        match step {
            Step::NextPeriod => (month, due) = (month + 1, due + 1),
            Step::WrongPeriod => month += 1,
            Step::LaterDate => due += 1,
            Step::OtherAmount => staff[0].1 += 1,
            Step::OtherAccount => staff[1].0 ^= 1,
            Step::Joiner => staff.push((0, 5)),
            Step::Repeat | Step::Spreadsheet => {}
        }
        let date = office.run(&format!("date -d '+{due} days' +%F")).done().out;
        let is_saved = matches!(step, Step::Spreadsheet);
        let (period, zeros) =
            if is_saved { (format!("2031/{month:02}/01"), "") } else { (format!("2031-{month:02}"), "00") };
        let row = |(place, (account, cents)): (usize, &(usize, usize))| {
            format!(
                "{zeros}{},@{account},{}.{:02},{period},Salary,{}",
                place + 1,
                cents / 100,
                cents % 100,
                date.trim()
            )
        };
        let mut rows: Vec<String> = staff.iter().enumerate().map(row).collect();
        if is_saved {
            rows.reverse();
        }
        write(office, &[WAGES, &rows.join("\n")]);
        if number == 0 {
            declare(office, &format!("--payer $EMPLOYER --pays periods --source source-{source}"));
            office.run(AS_VERSION_2).done();
        }
        let pay = |layout: &str| {
            format!("syndic pay-file rows.csv --layout {layout}.toml --early $ALICE --json --run r{source}-{number}")
        };
        let [old, new] = ["old", "layout"].map(|layout| office.run(&format!("{} --dry-run", pay(layout))).json());
        assert!(old["orders"] == staff.len() && new["orders"] == staff.len(), "{old} {new}");
        let (old, new) = (new_rows(&old), new_rows(&new));
        assert!(new.is_subset(&old), "step {number} of {steps:?}: version 3 pays {new:?}, and version 2 only {old:?}");
        counts = [counts[0] + old.len() - new.len(), counts[1] + new.len()];
        office.run(&pay(if *pays_as_version_2 { "old" } else { "layout" }));
    }
    counts
}

#[test]
fn without_an_answer_version_3_pays_no_row_that_version_2_asks_about_or_calls_paid() {
    let (office, seen) = (Office::open(), RefCell::new(Vec::new()));
    let steps = prop::collection::vec((prop::sample::select(&STEPS[..]), prop::bool::weighted(0.3)), 8);
    let config =
        Config { cases: suite_or_soak(4, 40), max_shrink_iters: 0, failure_persistence: None, ..Config::default() };
    let played = TestRunner::new(config).run(&steps, |steps| {
        let counts = play(&office, seen.borrow().len(), &steps);
        seen.borrow_mut().push(counts);
        Ok(())
    });
    played.unwrap();
    let [held_back, paid] = [0, 1].map(|kind| seen.borrow().iter().map(|counts| counts[kind]).sum::<usize>());
    assert!(held_back > 0 && paid > 8, "{seen:?}");
}

#[test]
fn an_ordinary_year_of_wages_and_invoices_asks_nothing() {
    let (office, mut invoices) =
        (Office::open(), vec!["Supplier no,Invoice no,Invoice date,Account,Amount".to_owned()]);
    for month in 0..12 {
        let dates = office.run(&format!("date -d '+{} days' +%F", month * 30)).done().out;
        let today = dates.trim();
        let period = format!("{}-{:02}", today[..4].parse::<u32>().unwrap() + 2, month + 1);
        // The same fee under a new number, in a list that still has the invoices of the last months.
        invoices.push(format!("41,{},{today},@1,1.00", month + 1));
        invoices.drain(1..invoices.len().saturating_sub(3).max(1));
        let files = [
            (
                "wages",
                "periods",
                format!("{WAGES}\n101,@0,3.00,{period},Salary,{today}\n102,@0,3.00,{period},Salary,{today}"),
                String::new(),
                2,
            ),
            (
                "undated",
                "periods --source fees",
                "Member no,Account,Amount\n7,@0,0.50".to_owned(),
                format!("--period {period}"),
                1,
            ),
            ("invoices", "invoices", invoices.join("\n"), String::new(), 1),
        ];
        for (name, pays, rows, options, new) in files {
            write(&office, &[&rows]);
            if month == 0 {
                office.run(&format!("syndic file inspect rows.csv --asset EUR --payer $EMPLOYER --pays {pays} --save-layout {name}.toml")).done();
            }
            let pay = format!("syndic pay-file rows.csv --layout {name}.toml {options} $ALICE --json");
            for expected in [new].into_iter().chain((month % 4 == 0).then_some(0)) {
                let summary = office.json(&pay);
                assert!(
                    summary["paid"] == expected && summary["similar"].as_u64().unwrap_or(0) == 0,
                    "{name} {month}: {summary}"
                );
            }
        }
        office.advance_days(30);
    }
    assert_eq!(office.received(), [12 * 650, 12 * 100]);
}
