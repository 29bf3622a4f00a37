//! Payments that came back or are still waiting, and what they mean for the next payment.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't run a command has failed")]

use super::office::{EMPLOYER, HEADINGS, Office, STAFF};
use serde_json::Value;
use syndic_tests::network::processes::text;

/// Saves the layout `NAME.toml` for `NAME.csv`, and gives the command that pays that file.
fn declare(office: &Office, name: &str, pays: &str) -> String {
    let inspect = format!("syndic file inspect {name}.csv --payer $EMPLOYER --asset EUR --save-layout {name}.toml");
    office.run(&format!("{inspect} --pays {pays}")).done();
    format!("syndic pay-file {name}.csv --layout {name}.toml $ALICE --json")
}

/// Returns an amount of a payment, and gives the id of that return.
fn give_back(office: &Office, payment: &str, amount: &str, key: &str) -> String {
    let sent = office.json(&format!("syndic return {payment} {amount} --code AC04 {key} --json"));
    format!("{}:0", text(&sent, "transaction"))
}

/// The status of one of the employer's payments, and its returned amount.
fn status(office: &Office, payment: &str) -> [String; 2] {
    let listed = office.json("syndic payments --account $EMPLOYER --json");
    let found = listed["payments"].as_array().unwrap().iter().find(|each| each["payment"] == payment).unwrap();
    ["status", "returned"].map(|field| text(found, field))
}

/// What the employer is told to do about each returned payment.
fn actions(office: &Office) -> Vec<String> {
    let listed = office.json("syndic exceptions $EMPLOYER --json");
    let is_returned = |each: &&Value| each["kind"] == "returned";
    listed["exceptions"].as_array().unwrap().iter().filter(is_returned).map(|each| text(each, "action")).collect()
}

#[test]
fn a_payment_is_unpaid_only_while_its_payer_keeps_the_return() {
    let office = Office::open();
    office.write("rows.csv", &format!("{HEADINGS}1,{EMPLOYER},{},30.00,EUR,Goods,INV-1001\n", STAFF[0]));
    office.run("$PAY rows.csv --run first").done();
    let payment = office.payment("INV-1001");
    let again = "$PAY rows.csv --run second";
    let mut last = payment.clone();
    for _ in 0..2 {
        last = give_back(&office, &last, "30", "$BOB");
        assert_eq!(status(&office, &payment), ["returned", "30.00"]);
        assert_eq!(actions(&office).len(), 1);
        office.run(&format!("{again} --dry-run")).done();

        last = give_back(&office, &last, "30", "$ALICE");
        assert_eq!(status(&office, &payment), ["paid", ""]);
        assert_eq!(actions(&office), Vec::<String>::new());
        office.stopped_as_similar(again);
    }
    assert_eq!(office.received(), [3000, 0]);
}

#[test]
fn a_declared_invoice_stays_paid_while_its_supplier_has_any_of_it() {
    let office = Office::open();
    office.write("bills.csv", &format!("Id,Supplier no,Invoice no,Account,Amount\n1,41,INV-1001,{},30.00\n", STAFF[0]));
    let pay = declare(&office, "bills", "invoices");
    office.run(&format!("{pay} --run first")).done();
    let payment = office.payment("INV-1001");
    let again = format!("{pay} --run second");

    let returned = give_back(&office, &payment, "30", "$BOB");
    let sent_back = give_back(&office, &returned, "10", "$ALICE");
    assert_eq!(status(&office, &payment), ["returned", "20.00"]);
    let listed = actions(&office);
    assert!(listed.len() == 1 && listed[0].contains("at most 20.00"), "{listed:?}");
    assert_eq!(office.json(&again)["paid"], 0);

    give_back(&office, &sent_back, "10", "$BOB");
    assert_eq!(status(&office, &payment), ["returned", "30.00"]);
    assert_eq!(actions(&office).len(), 1);
    office.refused(&again, "were paid and returned");
    assert_eq!(office.received(), [0, 0]);
}

#[test]
fn the_exception_for_a_returned_payment_names_the_later_payment_or_is_settled() {
    let office = Office::open();
    let pay = |payee: &str, order: u8| {
        let options = format!("--end-to-end-id INV-1001 --run week --order {order} $ALICE");
        office.run(&format!("syndic transfer 30 EUR --from $EMPLOYER --to {payee} {options}")).done();
    };
    pay(STAFF[0], 1);
    give_back(&office, &office.payment("INV-1001"), "30", "$BOB");
    let listed = actions(&office);
    assert!(listed.len() == 1 && listed[0].contains("pay it under a new order id"), "{listed:?}");

    // Two suppliers can use one invoice number, so another account settles nothing.
    pay(STAFF[1], 2);
    let listed = actions(&office);
    assert!(
        listed.len() == 1 && listed[0].contains(STAFF[1]) && listed[0].contains("do not pay it again"),
        "{listed:?}"
    );

    pay(STAFF[0], 3);
    assert_eq!(actions(&office), Vec::<String>::new());
}

#[test]
fn a_salary_that_is_paid_early_by_hand_gets_a_warning() {
    let office = Office::open();
    office.write("rows.csv", &format!("{HEADINGS}101,{EMPLOYER},{},30.00,EUR,Salary January,\n", STAFF[0]));
    office.run("$PAY rows.csv --run wages --schedule --date $(date -d '+3 days' +%F)").done();
    let warns = |options: &str| {
        let transfer = format!("syndic transfer 30 EUR --from $EMPLOYER --to {} $ALICE {options}", STAFF[0]);
        office.run(&transfer).done().err.contains("pending in stored file")
    };
    assert!(warns("--remittance 'Salary January'"));
    assert!(warns("--remittance 'Salary January' --run early --order 7"));
    assert!(!warns("--remittance Bonus"));
}

#[test]
fn a_waiting_declared_file_answers_for_its_own_source_and_questions_no_other() {
    let office = Office::open();
    // More rows than one chunk has.
    let rows = |amount: &str| {
        let rows: Vec<String> = (101..171).map(|number| format!("{number},{},{amount}", STAFF[number % 2])).collect();
        format!("Staff no,Account,Amount\n{}\n", rows.join("\n"))
    };
    office.write("wages.csv", &rows("3.00"));
    let wages = format!("{} --period 2027-01", declare(&office, "wages", "periods"));
    office.run(&format!("{wages} --schedule --date $(date -d '+3 days' +%F)")).done();
    for (source, amount) in [("expenses", "1.00"), ("bonus", "3.00")] {
        office.write(&format!("{source}.csv"), &rows(amount));
        let pay = declare(&office, source, &format!("periods --source {source}"));
        assert_eq!(office.json(&format!("{pay} --period 2027-01"))["paid"], 70, "{source}");
    }
    let repeated = office.run(&format!("{wages} --run urgent"));
    assert!(!repeated.out.contains("similar_order"), "{repeated:?}");
    assert_eq!(office.received(), [14_000, 14_000]);
}
