//! A check that came with layout version 1 only warns under an unversioned layout, and stops the file once that is upgraded.
//! `scripts/gate verdicts` compares many more files with what the releases did.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't run a command has failed")]

use super::office::{EMPLOYER, Office, STAFF};

/// An office with the unversioned layout `layout.toml`, and `upgraded.toml`.
fn office() -> Office {
    let office = Office::open();
    let layout = format!(
        "payer.account = '{EMPLOYER}'\npayee.account_column = 'Account'\namount.column = 'Amount'\namount.asset = 'EUR'\n\
         order.column = 'Id'\nremittance.column = 'Text'\n"
    );
    office.write("layout.toml", &layout);
    // The upgraded layout would stop this file.
    write(&office, "Total: 9.00\nId,Account,Amount,Text\n1,$A,1,One");
    office.run("syndic file inspect file.csv --layout layout.toml --save-layout upgraded.toml").done();
    office
}

fn write(office: &Office, file: &str) {
    office.write("file.csv", &format!("{}\n", file.replace("$A", STAFF[0]).replace("$B", STAFF[1])));
}

fn pay(layout: &str, run: &str) -> String {
    format!("syndic pay-file file.csv --layout {layout}.toml --result result.csv $ALICE --json --run {run}")
}

/// Expects that only the upgraded layout stops a file, and that the other pays so many rows with the advice to upgrade.
#[track_caller]
fn check(office: &Office, run: &str, file: &str, rows: usize) {
    write(office, file);
    let before = office.received();
    assert_eq!((office.run(&pay("upgraded", run)).status, office.received()), (2, before), "{file}");
    let answer = office.json(&pay("layout", run));
    assert_eq!(answer["paid"], rows, "{file}");
    for text in [answer["warnings"].to_string(), office.read("result.csv")] {
        assert!(text.contains("`version = 1`") && text.contains("--save-layout"), "{file}: {text}");
    }
    std::fs::remove_file(office.shell.path("result.csv.journal")).unwrap();
}

#[test]
fn later_checks_of_cells_and_titles_only_warn() {
    let office = office();
    for (number, (title, heading, cells)) in [
        ("", "Refunded", ["no", "yes"]),
        ("", "Refund status", ["Open", "Completed"]),
        ("", "Status", ["Open", "Reverted"]),
        ("", "Invoice,Cancelled at", ["I-1,", "I-2,2020-01-02"]),
        ("", "Check-in", ["", "2099-01-02"]),
        ("Number of payments: 3\n", "Note", ["", ""]),
        ("Total: 99.00\n", "Note", ["", ""]),
    ]
    .into_iter()
    .enumerate()
    {
        let [first, second] = cells;
        let rows = format!("a{number},$A,1{number},A{number},{first}\nb{number},$B,2{number},B{number},{second}");
        check(&office, &format!("run-{number}"), &format!("{title}Id,Account,Amount,Text,{heading}\n{rows}"), 2);
    }
}

const NOON: &str = "Id,Account,Amount,Text\nS-1,$A,8,Bakery\nS-2,$B,9,Florist";
const EVENING: &str = "Id,Account,Amount,Text\nS-1,$A,3,Bakery\nS-2,$B,4,Florist";

#[test]
fn a_later_question_only_warns_and_a_repeat_still_pays_nothing() {
    let office = office();
    write(&office, NOON);
    office.run(&pay("layout", "noon").replace("result.csv", "noon.csv")).done();
    check(&office, "evening", EVENING, 2);
    assert_eq!(office.json(&pay("layout", "evening"))["paid"], 0);
    office.stopped_as_similar(&pay("layout", "again").replace("result.csv", "again.csv"));
    assert_eq!(office.received(), [1_100, 1_300]);
}

#[test]
fn a_clerks_answer_to_a_later_question_still_counts() {
    let office = office();
    write(&office, NOON);
    office.run(&pay("layout", "noon").replace("result.csv", "noon.csv")).done();
    write(&office, EVENING);
    office.stopped_as_similar(&pay("upgraded", "evening"));
    office.run("sed -i '2s/^/same/' result.csv.evening.questions.csv").done();
    office.run(&format!("{} --decisions result.csv.evening.questions.csv", pay("layout", "evening")));
    assert_eq!(office.received(), [800, 1_300]);
}

#[test]
fn a_file_that_shows_a_guess_to_be_wrong_is_paid_under_every_layout() {
    let office = office();
    let refunds = |earlier: &str| {
        format!("Id,Account,Amount,Text,Order total,Already refunded\n1,$A,13,A,60.00,0.00\n2,$B,14,B,90.00,{earlier}")
    };
    let takings = |title: &str| format!("{title}\nId,Account,Amount,Text\nS-1,$A,8,Bakery\nS-2,$B,9,Florist");
    for (run, file, status) in [
        ("same", refunds("14.00"), 2),
        ("full", refunds("90.00"), 2),
        ("part", refunds("4.00"), 0),
        ("cut", takings("Transactions: 57"), 2),
        ("sales", takings("Seller settlement\nTransactions: 57"), 0),
    ] {
        write(&office, &file);
        let said = office.run(&pay("upgraded", run).replace("result.csv", &format!("{run}.csv")));
        assert_eq!((said.status, said.err.contains("warning: ")), (status, status == 0), "{file}: {said:?}");
    }
}

#[test]
fn an_upgrade_keeps_the_implied_end_to_end_id_and_never_overwrites_a_layout() {
    let office = Office::open();
    write(&office, "Invoice,Account,Amount,Currency\n7,$A,5,EUR");
    office.run("syndic file inspect file.csv --payer $EMPLOYER --save-layout current.toml").done();
    let current = office.read("current.toml");
    let upgrade = |to: &str| format!("syndic file inspect file.csv --layout old.toml --save-layout {to}");
    office.write("old.toml", &current.replace("version = 1\n", ""));
    office.refused(&upgrade("old.toml"), "has another layout");
    office.write("old.toml", &office.read("old.toml").replace("[end_to_end_id]\ncolumn = \"Invoice\"\n", ""));
    assert!(!office.read("old.toml").contains("end_to_end_id"));
    office.run(&upgrade("new.toml")).done();
    assert_eq!(office.read("new.toml"), current);
}
