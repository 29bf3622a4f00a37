//! Books with columns that `reconcile` does not read.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't run a command has failed")]

use super::office::{Office, STAFF};
use serde_json::json;
use syndic_types::calendar::DAY;
use syndic_types::numbers::Timestamp;
use syndic_types::time_text::utc;

#[test]
fn an_unused_column_stops_a_match_only_if_it_contradicts_the_booking() {
    let office = Office::open();
    office.salaries("a.csv", 1);
    office.run("$PAY a.csv --run dec").done();
    let reconcile =
        "syndic reconcile books.csv --account $EMPLOYER --only debits --timezone Asia/Tokyo --strict --json";
    let write = |heading: &str, cell: &str| {
        office.write("books.csv", &format!("Reference,Amount,{heading}\nE-0,-0.10,{cell}\n"));
    };
    for (heading, harmless, contradicting) in [
        ("Went to", STAFF[0], STAFF[1]),
        ("Denominated", "eur", "CHF"),
        ("Movement", "Debit", "Credit"),
        ("Executed on", "", "2021-03-04"),
        ("JournalDate", "", "2021-03-04"),
        ("Amount paid", "0.10", "0.70"),
        ("Remark", "Thank you", "Cancelled"),
    ] {
        write(heading, harmless);
        let report = office.json(reconcile);
        let found = json!([report["matched"], report["unused_columns"], report["timezone"]]);
        assert_eq!(found, json!([1, [heading], "Asia/Tokyo"]));
        write(heading, contradicting);
        let said = office.run(reconcile);
        let names_both =
            said.err.contains(&format!("line 2, column {heading}")) && said.err.contains("--ignore-column");
        assert!(said.status == 2 && names_both, "{said:?}");
        assert_eq!(office.json(&format!("{reconcile} --ignore-column '{heading}'"))["matched"], 1);
    }
    write("Creditor account", STAFF[1]);
    assert_eq!(office.run(reconcile).json()["different_counterparty"], 1);
}

#[test]
fn a_tills_sale_is_found_and_reconciled_by_the_number_that_the_cashier_typed() {
    let office = Office::open();
    for number in ["17~9F3A-K7M2QX", "18~9F3A-A7M2QY", "17~2"] {
        let amount = if number == "17~2" { 3 } else { 12 };
        let ask = format!("syndic request create EUR {amount} --to {} --invoice '{number}' $BOB --json", STAFF[0]);
        let request = office.json(&ask)["request"].as_str().unwrap().to_owned();
        office.run(&format!("syndic request pay {request} --by $EMPLOYER $ALICE")).done();
    }
    for (list, wanted) in [("bookings", "17"), ("payments", "17"), ("bookings", "17~9F3A-K7M2QX")] {
        let page = office.ask(&format!("/v1/{list}?account={}&end_to_end_id={wanted}", STAFF[0]), None);
        let found = Vec::from_iter(page[list].as_array().unwrap().iter().map(|each| &each["end_to_end_id"]));
        assert_eq!(found, ["17~9F3A-K7M2QX"], "{list} {wanted}");
    }
    office.write("register.csv", "End-to-end id,Amount\n18,12.00\n17,12.00\n17~2,3.00\n");
    let report = office.json(&format!("syndic reconcile register.csv --account {} --strict --json", STAFF[0]));
    assert_eq!([&report["matched"], &report["guessed"]], [3, 0]);
    // The next day's list has the same numbers, but no sale was paid.
    let paid = office.ask(&format!("/v1/bookings?account={}", STAFF[0]), None)["bookings"][0]["time"].clone();
    let next = Timestamp::new(paid.as_str().unwrap().parse::<u64>().unwrap() + DAY);
    let period = format!("--from {0:.10} --to {0:.10}", utc(next));
    office.write("register.csv", "End-to-end id,Amount\n18,12.00\n17,12.00\n");
    let said = office.run(&format!("syndic reconcile register.csv --account {} {period} --strict", STAFF[0]));
    assert_eq!(said.status, 1, "{said:?}");
}

#[test]
fn a_statement_in_a_workbook_reconciles_without_options() {
    let office = Office::open();
    office.run("syndic statement $EMPLOYER --format xlsx --out own.xlsx").done();
    office.run("syndic reconcile own.xlsx --account $EMPLOYER").done();
}

#[test]
fn a_column_of_directions_is_used_whatever_its_heading() {
    let office = Office::open();
    office.salaries("a.csv", 2);
    office.run("$PAY a.csv --run dec").done();
    let books = |second: &str| {
        let rows = format!("Umsatz;Soll/Haben-Kennzeichen;Referenz\n0,10;S;E-0\n0,10;{second};E-1\n1000,00;H;\n");
        office.write("books.csv", &rows);
        office.run("syndic reconcile books.csv --account $EMPLOYER --json").json()["matched"].clone()
    };
    assert_eq!([books("S"), books("H")], [3, 2]);
}

#[test]
fn books_with_opposite_signs_get_a_hint_at_invert() {
    let office = Office::open();
    office.salaries("a.csv", 2);
    office.run("$PAY a.csv --run dec").done();
    let reconcile = "syndic reconcile books.csv --account $EMPLOYER --only debits";
    for (heading, [first, second]) in [("Reference", ["E-0", "E-1"]), ("Memo", ["Ann", "Ben"])] {
        office.write("books.csv", &format!("{heading},Debit,Credit\n{first},,0.10\n{second},,0.10\n"));
        office.refused(reconcile, "add --invert");
        assert!(!office.run(&format!("{reconcile} --invert")).done().err.contains("hint:"));
    }
    office.write("books.csv", "Reference,Debit,Credit\nE-0,0.10,\nE-1,0.10,\n");
    office.refused(&format!("{reconcile} --invert"), "leave out --invert");
    office.write("books.csv", "Reference,Debit,Credit\nE-0,0.10,\nE-1,,0.10\n");
    let said = office.run(reconcile);
    assert!(said.status == 1 && !said.err.contains("--invert"), "{said:?}");
}

#[test]
fn a_reversed_row_passes_a_strict_run_only_if_its_payment_was_returned() {
    let office = Office::open();
    office.salaries("a.csv", 1);
    office.run("$PAY a.csv --run dec").done();
    let reconcile = "syndic reconcile books.csv --account $EMPLOYER --only debits --json";
    let strict = format!("{reconcile} --strict");
    office.write("books.csv", "Reference,Amount,State\nE-0,-0.10,REVERTED\n");
    assert_eq!(office.run(&strict).json()["only_on_ledger"], 1);
    office.write("books.csv", "Reference,Amount,State\nE-0,-0.10,REVERSED\n");
    assert_eq!(office.json(reconcile)["not_returned"], json!([2]));
    assert_eq!(office.run(&strict).status, 1);
    office.run(&format!("syndic return {} --code AC04 $BOB", office.payment("E-0"))).done();
    assert_eq!(office.json(&strict)["not_returned"], json!([]));
}
