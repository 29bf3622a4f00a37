//! What an identity alone cannot settle: contradicting dates, other spellings, cancellations, and payments that declare nothing.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't run a command has failed")]

use super::office::{Office, STAFF};
use super::reviewed_files::{COLLECT, IN_FIVE_DAYS, answering_first, declare, keep_version_2, write};

fn paying(kind: &str, rows: &[&str]) -> Office {
    let office = Office::open();
    write(&office, rows);
    declare(&office, &format!("--payer $EMPLOYER --pays {kind}"));
    office
}

fn wages() -> Office {
    paying("periods", &["Staff no,Account,Amount", "101,@0,30.00"])
}

fn by_hand(amount: &str, text: &str) -> String {
    format!("syndic transfer {amount} EUR --from $EMPLOYER --to {} --remittance '{text}' $ALICE --json", STAFF[0])
}

#[test]
fn a_date_that_contradicts_the_payment_of_an_identity_stops_the_file() {
    let office = wages();
    keep_version_2(&office);
    let in_a_month = "--schedule --date $(date -d '+30 days' +%F)";
    office.run("$PAY rows.csv --period 2027-01").done();
    office.refused(&format!("$PAY rows.csv --period 2027-01 {in_a_month}"), "correct the period");
    office.run(&format!("$PAY rows.csv --period 2027-02 --schedule {IN_FIVE_DAYS}")).done();
    let moved = format!("$PAY rows.csv --period 2027-02 --run later {in_a_month}");
    office.refused(&moved, "but for another date");
    assert_eq!(office.json(&format!("{moved} --only-new"))["pending"], 1);
    assert_eq!(office.received(), [3000, 0]);
}

#[test]
fn a_file_without_dates_is_due_now_for_its_latest_period() {
    let office = paying("periods", &["Staff no,Period,Account,Amount", "101,2027-01,@0,30.00"]);
    office.run("$PAY rows.csv").done();
    office.advance_days(28);
    office.refused("$PAY rows.csv", "unless the period is wrong");
    write(&office, &["Staff no,Period,Account,Amount", "101,2027-01,@0,30.00", "101,2027-02,@0,30.00"]);
    let grown = office.json("$PAY rows.csv");
    assert_eq!([&grown["paid_before"], &grown["paid"]], [1, 1]);
}

#[test]
fn a_corrected_period_replaces_the_file_of_the_mistyped_one() {
    let office = wages();
    let submit = |period| format!("$PAY rows.csv --period {period} --schedule {IN_FIVE_DAYS}");
    let mistyped = office.json(&submit("2027-02"))["stored_files"][0]["file"].clone();
    for options in ["", "--run january", "--only-new"] {
        office.refused(&format!("{} {options}", submit("2027-01")), "waits for the same payday");
    }
    office.run(&format!("{} --replace {mistyped}", submit("2027-01"))).done();
    office.refused(&submit("2027-03"), "waits for the same payday");
    office.run(&format!("{} --allow-similar", submit("2027-03"))).done();
    office.run(&submit("2027-03")).done();
    declare(&office, "--payer $EMPLOYER --pays periods --source bonus");
    office.run(&submit("2027-01")).done();
}

#[test]
fn an_invoice_number_that_is_due_again_a_year_later_is_a_question() {
    let office = paying("invoices", &["Invoice no,Account,Amount", "12,@0,30.00"]);
    office.run("$PAY rows.csv").done();
    let after = |days| format!("$PAY rows.csv --schedule --date $(date -d '+{days} days' +%F)");
    assert_eq!(office.json(&after(30))["paid_before"], 1);
    office.refused(&after(330), "may be due again");
    keep_version_2(&office);
    office.refused(&after(330), "another year's invoice");
}

#[test]
fn numbers_that_differ_in_a_final_zero_are_two_invoices_and_a_question_if_the_amounts_are_equal() {
    let office = paying("invoices", &["Invoice no,Account,Amount", "27.1,@0,10.00", "28.10,@0,3.00"]);
    office.run("$PAY rows.csv").done();
    write(&office, &["Invoice no,Account,Amount", "27.10,@0,7.00"]);
    office.run("$PAY rows.csv --run second").done();
    write(&office, &["Invoice no,Account,Amount", "28.1,@0,3.00"]);
    office.refused("$PAY rows.csv --run third", "similar_order");
    assert_eq!(office.received(), [2000, 0]);
}

#[test]
fn a_payment_that_names_a_declared_invoice_only_in_its_text_is_a_question() {
    let office = paying("invoices", &["Invoice no,Account,Amount", "RE-1001,@0,7.00"]);
    office.run("$PAY rows.csv").done();
    write(&office, &["Invoice no,Account,Amount", "RE-1002,@0,5.00"]);
    office.run(&format!("$PAY rows.csv --schedule {IN_FIVE_DAYS}")).done();
    office.refused(&by_hand("7.00", "Invoice RE-1001, thank you"), "nothing is left to do");
    office.refused(&by_hand("5.00", "Your invoice RE 1002"), "let the stored file pay it");
    assert_eq!(office.json(&by_hand("1.00", "Rest of RE-1001"))["warnings"].as_array().unwrap().len(), 1);
    office.run(&by_hand("7.00", "Invoice RE-1003")).done();
    write(&office, &["Id,Account,Amount,Text", "1,@0,7.00,Rechnung RE-1001 vom 2. Januar"]);
    declare(&office, "--payer $EMPLOYER");
    office.refused("$PAY rows.csv --run undeclared", "similar_order");
    declare(&office, "--payer $EMPLOYER --pays invoices");
    assert_eq!(office.json("$PAY rows.csv")["paid_before"], 1);
    assert_eq!(office.received(), [1500, 0]);
}

#[test]
fn a_collection_by_hand_is_warned_of_the_waiting_line_of_a_period() {
    let office = Office::open();
    let parties = format!("--payer $EMPLOYER --creditor {}", STAFF[0]);
    office.run(&format!("syndic mandate grant M-1 {parties} --asset EUR --max-each 40.00 $ALICE")).done();
    write(&office, &["Mandate,Payer account,Amount", "M-1,@E,12.00"]);
    declare(&office, &format!("--payee {} --pays periods --source fees", STAFF[0]));
    office.run(&format!("{COLLECT} --period 2027-01 --schedule {IN_FIVE_DAYS}")).done();
    let collected = office.json(&format!("syndic mandate collect M-1 12.00 {parties} --run hand $BOB --json"));
    assert!(collected["warnings"][0].as_str().unwrap().contains("pending in stored file"), "{collected}");
}

#[test]
fn a_cancelled_invoice_stays_cancelled_under_another_run() {
    let office = paying("invoices", &["Invoice no,Account,Amount", "RE-1,@0,7.00", "RE-2,@1,5.00"]);
    let schedule = |run| format!("$PAY rows.csv --run {run} --schedule {IN_FIVE_DAYS}");
    let file = office.json(&schedule("monday"))["stored_files"][0]["file"].clone();
    office.run(&format!("syndic scheduled cancel --payer $EMPLOYER {file} $ALICE")).done();
    let again = office.run(&schedule("tuesday")).json();
    assert!(again["cancelled"] == 2 && again["stored_files"].is_null(), "{again}");
    let revived = office.run(&format!("{} {}", schedule("tuesday"), answering_first("pay"))).json();
    assert_eq!([&revived["cancelled"], &revived["pending"]], [1, 1], "{revived}");
}

#[test]
fn a_period_that_was_paid_by_hand_is_a_question_once() {
    let office = wages();
    let period = |days| format!("$PAY rows.csv --period $(date -u -d '+{days} days' +%Y-%m)");
    office.run(&by_hand("30.00", "Advance")).done();
    office.advance_days(6);
    office.stopped_as_similar(&period(0));
    assert_eq!(office.json(&format!("{} {}", period(0), answering_first("same")))["paid_before"], 1);
    assert_eq!(office.json(&format!("{} --run other --allow-similar", period(0)))["paid_before"], 1);
    assert_eq!(office.json(&period(31))["paid"], 1);
    assert_eq!(office.received(), [6000, 0]);
}

#[test]
fn a_period_that_was_paid_under_another_number_is_a_question() {
    let office = wages();
    let pay = "$PAY rows.csv --period $(date -u +%Y-%m)";
    office.run(pay).done();
    write(&office, &["Staff no,Account,Amount", "101B,@0,30.00"]);
    office.stopped_as_similar(&format!("{pay} --run renumbered"));
    write(&office, &["Staff no,Account,Amount", "101,@0,30.00", "101B,@0,30.00"]);
    assert_eq!(office.json(pay)["paid"], 1);
}

#[test]
fn an_invoice_is_found_with_or_without_its_prefix_and_the_answer_holds_in_any_run() {
    let office = paying("invoices", &["Invoice no,Account,Amount", "4713,@0,3.00"]);
    let invoice = |amount, number| format!("{} --invoice {number}", by_hand(amount, number));
    for (paid, row) in [
        (by_hand("3.00", "Rechnung Nr.4713 boiler"), "4713,@0,3.00"),
        (by_hand("4.00", "Invoice 4714"), "RE-4714,@0,4.00"),
        (invoice("5.00", "4715"), "RE-4715,@0,5.00"),
        (invoice("6.00", "RE-4716"), "4716,@0,6.00"),
    ] {
        office.run(&format!("rm -f *questions.csv; {paid}")).done();
        write(&office, &["Invoice no,Account,Amount", row]);
        office.stopped_as_similar("$PAY rows.csv");
        office.run(&format!("$PAY rows.csv {}", answering_first("same"))).done();
        assert_eq!(office.json("$PAY rows.csv --run next-day --allow-similar")["paid_before"], 1, "{row}");
    }
    office.run(&by_hand("7.00", "Invoice A-4717")).done();
    write(&office, &["Invoice no,Account,Amount", "B-4717,@0,7.00"]);
    let other = office.json("$PAY rows.csv");
    assert!(other["paid"] == 1 && other["warnings"][0].as_str().unwrap().contains("same payee and amount"), "{other}");
}

#[test]
fn the_question_about_a_returned_invoice_names_its_repayment() {
    let office = paying("invoices", &["Supplier no,Invoice no,Account,Amount", "7,RE-2001,@1,13.00"]);
    office.run("$PAY rows.csv").done();
    let payment = office.json("syndic payments --end-to-end-id RE-2001 --json")["payments"][0]["payment"].clone();
    office.run(&format!("syndic return {payment} --code AC04 $BOB")).done();
    office.run(&format!("{} --invoice RE-2001", by_hand("13.00", "Repair"))).done();
    write(&office, &["Supplier no,Invoice no,Account,Amount", "7,RE-2001,@0,13.00"]);
    office.refused("$PAY rows.csv --allow-similar", "may have replaced that payment");
    assert_eq!(office.received(), [1300, 0]);
}

#[test]
fn options_about_dates_that_would_do_nothing_are_refused() {
    let office = paying("invoices", &["Invoice no,Account,Amount", "RE-1,@0,7.00"]);
    office.refused("$PAY rows.csv --schedule", "needs a date");
    let file = office.json(&format!("$PAY rows.csv --schedule {IN_FIVE_DAYS}"))["stored_files"][0]["file"].clone();
    office.refused("$PAY rows.csv --run next-day --early", "stored_file_differs");
    office.run(&format!("$PAY rows.csv --run next-day --early --replace {file}")).done();
    assert_eq!(office.received(), [700, 0]);
}

#[test]
fn a_paid_invoice_is_a_question_when_its_supplier_has_a_new_account() {
    let office = paying("invoices", &["Invoice no,Account,Amount", "RE-1,@0,7.00"]);
    office
        .run(&format!("$PAY rows.csv; {} --invoice RE-2; {}", by_hand("4.00", "Lift"), by_hand("5.00", "RE-3003")))
        .done();
    write(&office, &["Invoice no,Account,Amount", "RE-1,@1,7.00"]);
    let warnings = office.json("$PAY rows.csv --run later --dry-run")["warnings"].to_string();
    assert!(warnings.contains("with another account"), "{warnings}");
    write(&office, &["Supplier no,Invoice no,Account,Amount", "2,RE-3003,@0,5.00"]);
    declare(&office, "--payer $EMPLOYER --pays invoices");
    office.stopped_as_similar("$PAY rows.csv");
    office.run(&format!("$PAY rows.csv {}", answering_first("same"))).done();
    for row in ["2,RE-2,@1,4.00", "2,RE-3003,@1,5.00"] {
        write(&office, &["Supplier no,Invoice no,Account,Amount", row]);
        office.stopped_as_similar("$PAY rows.csv --run later");
    }
    assert_eq!(office.received(), [1600, 0]);
}

#[test]
fn an_invoice_whose_payment_by_hand_came_back_can_be_paid_once_more() {
    let office = paying("invoices", &["Invoice no,Account,Amount", "RE-3003,@0,5.00"]);
    office.run(&format!("{} --end-to-end-id RE-3003", by_hand("5.00", "Lift"))).done();
    office.stopped_as_similar("$PAY rows.csv");
    office.run(&format!("$PAY rows.csv {}; rm -f *questions.csv", answering_first("same"))).done();
    let payment = office.json("syndic payments --end-to-end-id RE-3003 --json")["payments"][0]["payment"].clone();
    office.run(&format!("syndic return {payment} --code AC04 $BOB")).done();
    office.refused("$PAY rows.csv", "were paid and returned");
    assert_eq!(office.json(&format!("$PAY rows.csv {}", answering_first("pay")))["paid"], 1);
    assert_eq!(office.json("$PAY rows.csv")["paid_before"], 1);
    assert_eq!(office.received(), [500, 0]);
}

#[test]
fn the_fees_of_two_children_under_one_mandate_are_told_apart() {
    let office = Office::open();
    let grant = format!("--payer $EMPLOYER --creditor {} --asset EUR --max-each 40.00 $ALICE", STAFF[0]);
    office.run(&format!("syndic mandate grant M-1 {grant}")).done();
    let fees = |names: &[&str]| {
        let rows: Vec<String> = names.iter().map(|name| format!("M-1,@E,12.00,Fee {name}")).collect();
        write(&office, &["Mandate,Payer account,Amount,Text", &rows.join("\n")]);
    };
    let propose = |source| declare(&office, &format!("--payee {} --pays periods --source {source}", STAFF[0]));
    let collect = format!("{COLLECT} --period $(date -u +%Y-%m)");
    fees(&["Ann"]);
    propose("meals");
    office.run(&collect).done();
    fees(&["Ben"]);
    keep_version_2(&office);
    office.refused(&collect, "[pays.employee]");

    fees(&["Cy", "Di"]);
    propose("fees");
    office.run(&by_hand("12.00", "Fee Di")).done();
    let said = office.stopped_as_similar(&format!("rm *questions.csv; {collect} --schedule {IN_FIVE_DAYS}"));
    assert!(said.contains("line 3") && !said.contains("line 2"), "{said}");
    office.run(&format!("{collect} --schedule {IN_FIVE_DAYS} {}", answering_first("same"))).done();
    let exceptions = || office.run(&format!("syndic exceptions {} --json", STAFF[0])).out;
    assert!(!exceptions().contains("collection-may-be-paid"));
    office.run(&by_hand("12.00", "Fee Cy")).done();
    assert!(exceptions().contains("collection-may-be-paid"));
}
