//! Payments that resemble a mistake but may be honest are made, with a warning that programs can read too.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't run a command has failed")]

use super::office::{EMPLOYER, Office, STAFF};
use serde_json::Value;

/// Writes a file and a layout without a version, whose first column is the order id. Gives the command that pays it.
fn file(office: &Office, run: &str, headings: &str, rows: &[String]) -> String {
    let id = headings.split(',').next().unwrap();
    let layout = format!(
        "payer.account = '{EMPLOYER}'\npayee.account_column = 'Account'\namount.column = 'Amount'\namount.asset = 'EUR'\n\
         order.column = '{id}'\n"
    );
    office.write("layout.toml", &layout);
    office.write("file.csv", &format!("{headings}\n{}\n", rows.join("\n")));
    format!("$PAY file.csv --run {run} --result {run}.csv")
}

#[track_caller]
fn assert_warns(answer: &Value, expected: &str) {
    let warnings = answer["warnings"].as_array().unwrap_or_else(|| panic!("no warnings in {answer}"));
    assert!(warnings.len() == 1 && warnings[0].as_str().unwrap().contains(expected), "{answer}");
}

/// The lines of the payment file that have a warning in a run's result file.
fn warned_lines(office: &Office, run: &str) -> Vec<String> {
    let result = office.read(&format!("{run}.csv"));
    result
        .lines()
        .filter(|row| row.contains("warning: "))
        .map(|row| row.split(',').nth(1).unwrap().to_owned())
        .collect()
}

#[test]
fn another_amount_under_a_reference_is_paid_with_a_warning() {
    let office = Office::open();
    let transfer = |amount: u8, options: &str| {
        format!("syndic transfer {amount} EUR --from $EMPLOYER --to {} {options} $ALICE --json", STAFF[0])
    };
    let deposit = office.json(&transfer(30, "--end-to-end-id INV-9 --run bills --order 1"));
    assert_eq!(deposit.get("warnings"), None);
    assert_warns(
        &office.json(&transfer(170, "--end-to-end-id INV-9 --run bills --order 2")),
        "same payee and reference",
    );
    office.stopped_as_similar(&transfer(170, "--end-to-end-id INV-9 --run bills --order 3"));
    office.run(&format!("syndic hold reserve B-1 100 EUR --from $EMPLOYER --to {} $ALICE", STAFF[0])).done();
    assert_warns(&office.json(&transfer(12, "--end-to-end-id B-1")), "pending in a hold");
    assert_eq!(office.received(), [21_200, 0]);

    let rest = file(&office, "rest", "Invoice,Account,Amount", &[format!("INV-9,{},5", STAFF[0])]);
    let layout = office.read("layout.toml");
    office.write("layout.toml", &format!("unique_references = true\n{layout}"));
    office.stopped_as_similar(&rest);
    office.write("layout.toml", &layout);
    assert_warns(&office.json(&rest), "line 2: the same payee and reference");
    assert_eq!((warned_lines(&office, "rest"), office.received()), (vec!["2".to_owned()], [21_700, 0]));
}

#[test]
fn a_daily_settlement_is_paid_and_its_corrected_copy_is_not() {
    let office = Office::open();
    let takings = |run: &str, [first, second]: [u8; 2]| {
        let rows = [format!("SHOP-A,{},{first}", STAFF[0]), format!("SHOP-B,{},{second}", STAFF[1])];
        file(&office, run, "Reference,Account,Amount", &rows)
    };
    office.run(&takings("settle-2027-03-01", [81, 20])).done();
    office.stopped_as_similar(&takings("settle-2027-03-01-b", [81, 25]));
    office.advance_days(1);
    assert_eq!(office.json(&takings("settle-2027-03-02", [95, 30]))["paid"], 2);
    assert_eq!((warned_lines(&office, "settle-2027-03-02").len(), office.received()), (2, [17_600, 5_000]));
}

#[test]
fn one_expense_that_equals_an_earlier_one_is_paid_with_a_warning() {
    let office = Office::open();
    let expenses = |run: &str, rows: [(u8, usize, u8); 3]| {
        file(&office, run, "Id,Account,Amount", &rows.map(|(id, payee, sum)| format!("{id},{},{sum}", STAFF[payee])))
    };
    office.run(&expenses("monday", [(1, 0, 50), (2, 1, 7), (3, 1, 8)])).done();
    office.advance_days(2);
    office.stopped_as_similar(&expenses("again", [(4, 0, 50), (5, 1, 7), (6, 1, 9)]));
    assert_warns(&office.json(&expenses("wednesday", [(4, 0, 50), (5, 1, 11), (6, 1, 12)])), "same payee and amount");
    assert_eq!((warned_lines(&office, "wednesday"), office.received()), (vec!["2".to_owned()], [10_000, 3_800]));
}

#[test]
fn a_column_about_the_order_only_warns_and_the_payment_s_own_status_stops() {
    let office = Office::open();
    let rows = [format!("1,{},20,Damaged", STAFF[0]), format!("2,{},30,Cancelled", STAFF[1])];
    office.refused(&file(&office, "refunds", "Id,Account,Amount,Status", &rows), "line 3, column Status");
    let refunds = file(&office, "refunds", "Id,Account,Amount,Reason", &rows);
    assert_warns(&office.json("syndic file inspect file.csv --layout layout.toml --json"), "line 3, column Reason");
    assert_warns(&office.json(&refunds), "line 3, column Reason");
    assert_eq!((warned_lines(&office, "refunds"), office.received()), (vec!["3".to_owned()], [2_000, 3_000]));
}

#[test]
fn a_program_repeats_a_row_without_its_implied_end_to_end_id() {
    let office = Office::open();
    office.run(&file(&office, "may", "Invoice,Account,Amount", &[format!("INV-1,{},5", STAFF[0])])).done();
    let repeat = |options: &str| {
        let order = format!("--from $EMPLOYER --to {} --run may --order INV-1", STAFF[0]);
        office.run(&format!("syndic transfer 5 EUR {order} {options} $ALICE --json")).status
    };
    assert_eq!([repeat(""), repeat("--end-to-end-id INV-2")], [0, 1]);
    assert_eq!(office.received(), [500, 0]);
}

#[test]
fn a_layout_that_an_earlier_release_saved_is_not_another_layout() {
    let office = Office::open();
    office.write("bills.csv", &format!("Invoice,Account,Amount,Currency\n7,{},5,EUR\n", STAFF[0]));
    let inspect = "syndic file inspect bills.csv --payer $EMPLOYER --save-layout saved.toml";
    office.run(inspect).done();
    let earlier = office.read("saved.toml").strip_prefix("version = 1\n").unwrap().to_owned();
    office.write("saved.toml", &earlier);
    office.run(inspect).done();
    assert_eq!(office.read("saved.toml"), earlier);
}

#[test]
fn a_reader_can_fix_the_columns_of_each_export() {
    let office = Office::open();
    let pay = file(&office, "may", "Id,Account,Amount", &[format!("7,{},5", STAFF[0])]);
    office.refused(&format!("{pay} --columns order,sum"), "there is no column \"sum\"");
    assert_eq!(office.received(), [0, 0]);
    office.run(&format!("{pay} --columns outcome,order")).done();
    assert_eq!(office.read("may.csv"), "outcome,order\npaid,7\n");
    let statement = format!("syndic statement {} --columns credit,order", STAFF[0]);
    assert_eq!(office.run(&format!("{statement} --format csv")).done().out, "credit,order\n5.00,7\n");
    office.refused(&format!("{statement} --format mt940"), "--columns needs --format csv or xlsx");
    assert!(office.run("syndic journal CD --columns order,credit").done().out.ends_with("\n7,5.00\n"));
    let billing = "syndic account open CD-6900 --holder $(cat net/keys/CD.public) $CD
        syndic billing offer EUR --account CD85-6900 --rate 1 --limit 10 $CD
        syndic billing 2026-01-01 --bank CD --csv fees.csv --columns net,shop";
    office.run(billing).done();
    assert_eq!(office.read("fees.csv"), "net,shop\n");
}
