//! Statements, search and reconciliation.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't run a command has failed")]

use super::office::{EMPLOYER, Office, STAFF};
use serde_json::{Value, json};

#[test]
fn a_statement_adds_up_and_no_change_to_it_verifies() {
    let office = Office::open();
    office.salaries("a.csv", 100);
    office.run("$PAY a.csv --run dec").done();
    let statement = office.json("syndic statement $EMPLOYER --from 2020-01-01 --timezone Asia/Shanghai --format json");
    let figures = ["opening_balance", "credits", "debits", "closing_balance"].map(|name| &statement["assets"][0][name]);
    assert_eq!(figures, ["0.00", "1000.00", "10.00", "990.00"]);
    let verifies = |statement: &Value| {
        office.write("statement.json", &statement.to_string());
        office.run("SYNDIC_NODE=http://127.0.0.1:1 syndic verify statement.json --genesis net/genesis.json").status == 0
    };
    assert!(verifies(&statement));
    for (place, value) in [
        ("/account", STAFF[0]),
        ("/assets/0/closing_balance", "991.00"),
        ("/assets/0/entries/5/amount", "0.11"),
        ("/assets/0/entries/5/counterparty", EMPLOYER),
        ("/assets/0/entries/5/remittance", "Bonus"),
        ("/to", "2020-01-02"),
    ] {
        let mut changed = statement.clone();
        *changed.pointer_mut(place).unwrap() = json!(value);
        assert!(!verifies(&changed), "{place}");
    }
    let mut shortened = statement.clone();
    shortened["assets"][0]["entries"].as_array_mut().unwrap().pop();
    assert!(!verifies(&shortened));

    let journal = office.run("syndic journal CD --from 2020-01-01 --format csv").done().out;
    assert_eq!(journal.matches(",'=Salary ").count(), 100, "text stays text in a spreadsheet");
    let count = |options: &str| {
        let found = office.json(&format!("syndic payments {options} --limit 1000 --json"));
        found["payments"].as_array().unwrap().len()
    };
    assert_eq!(count("--order S7"), 1);
    assert_eq!(count(&format!("--account {EMPLOYER} --counterparty {}", STAFF[0])), 50);
    assert_eq!(count("--amount 0.10 --asset EUR"), 100);
    assert_eq!(count("--amount 0.10 --asset EUR --from 2020-01-01 --to 2020-12-31"), 0);
}

#[test]
fn exported_statements_reconcile_and_each_kind_of_break_is_found() {
    let office = Office::open();
    office.salaries("a.csv", 20);
    office.run("$PAY a.csv --run dec").done();
    for format in ["csv", "xlsx", "camt.053"] {
        office.run(&format!("syndic statement $EMPLOYER --from 2020-01-01 --format {format} -o books.{format}")).done();
        assert_eq!(office.json(&format!("syndic reconcile books.{format} --account $EMPLOYER --json"))["matched"], 21);
    }
    let plant = "sed -i -e '/^S1,/d' -e '/^S2,/p' -e '/^S3,/s/0.10/0.30/' a.csv
        echo 'X,,,5.00,EUR,,E-X' >> a.csv
        syndic reconcile a.csv --account $EMPLOYER --only debits --workbook breaks.xlsx --json";
    let said = office.run(plant);
    let report = said.json();
    let breaks: Vec<Value> =
        report["breaks"].as_array().unwrap().iter().map(|found| json!([found["kind"], found["reference"]])).collect();
    let planted =
        json!([["different_amount", "E-3"], ["duplicate", "E-2"], ["only_in_books", "E-X"], ["only_on_ledger", "E-1"]]);
    assert_eq!((said.status, json!(breaks)), (1, planted));
    assert!(office.0.path("breaks.xlsx").exists());
}
