//! Files that wait: direct debits for a later date, the review that clerks and approvers see, and the answers to it.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't run a command has failed")]

use super::office::{EMPLOYER, Office, STAFF};
use serde_json::{Value, json};

pub(super) const IN_FIVE_DAYS: &str = "--date $(date -d '+5 days' +%F)";
pub(super) const COLLECT: &str = "syndic mandate collect-file rows.csv --layout layout.toml $BOB --json";

/// Writes `rows.csv`. `@E`, `@0` and `@1` stand for the accounts of the employer and the staff.
pub(super) fn write(office: &Office, rows: &[&str]) {
    let text = rows.join("\n").replace("@E", EMPLOYER).replace("@0", STAFF[0]).replace("@1", STAFF[1]);
    office.write("rows.csv", &format!("{text}\n"));
}

pub(super) fn declare(office: &Office, options: &str) {
    office
        .run(&format!("rm layout.toml; syndic file inspect rows.csv --asset EUR --save-layout layout.toml {options}"))
        .done();
}

/// Gives the layout the version of release 0.5.0, which refuses or gives advice where the next one takes an answer.
pub(super) fn keep_version_2(office: &Office) {
    office.run("sed -i 's/^version = 3/version = 2/' layout.toml").done();
}

/// The first member of staff collects from the employer, under mandates M-1 and M-2.
fn with_debits(first_amount: &str) -> Office {
    let office = Office::open();
    let grant = format!("--payer $EMPLOYER --creditor {} --asset EUR --max-each 40.00 $ALICE", STAFF[0]);
    office.run(&format!("for name in M-1 M-2; do syndic mandate grant $name {grant}; done")).done();
    debits(&office, first_amount);
    declare(&office, &format!("--payee {} --pays invoices", STAFF[0]));
    office
}

fn debits(office: &Office, first_amount: &str) {
    write(
        office,
        &["Invoice no,Mandate,Payer account,Amount", &format!("F-1,M-1,@E,{first_amount}"), "F-2,M-2,@E,5.00"],
    );
}

/// The option that gives this answer to the first question, and none to the others.
pub(super) fn answering_first(word: &str) -> String {
    format!("--decisions $(sed '2s/^/{word}/' rows.csv*questions.csv > answers.csv; echo answers.csv)")
}

/// The counts of a review that are not zero.
fn counts(review: &Value) -> Value {
    review["counts"].as_object().unwrap().clone().into_iter().filter(|(_, count)| count != 0).collect()
}

#[test]
fn scheduled_debits_are_collected_once_on_their_date_as_far_as_their_mandates_allow() {
    let office = with_debits("9.00");
    office.refused(&format!("{COLLECT} {IN_FIVE_DAYS}"), "add --schedule");
    let stored = office.json(&format!("{COLLECT} {IN_FIVE_DAYS} --schedule"));
    assert_eq!((&stored["pending"], &stored["stored_files"][0]["collects"]), (&json!(2), &json!(true)), "{stored}");
    assert_eq!(office.json(&format!("{COLLECT} {IN_FIVE_DAYS} --schedule --run other"))["pending"], 2);
    assert_eq!(
        office.json(&format!("syndic scheduled list {} --json", STAFF[0]))["files"].as_array().unwrap().len(),
        1
    );
    let name = format!("--payer $EMPLOYER --creditor {}", STAFF[0]);
    office.run(&format!("syndic mandate revoke M-2 {name} $ALICE")).done();
    assert_eq!(office.received(), [0, 0]);

    office.advance_days(6);
    office.finish_due_work();
    assert_eq!(office.received(), [900, 0]);
    let file = &stored["stored_files"][0]["file"];
    let lines = &office.json(&format!("syndic scheduled show {file} --payer {} --lines --json", STAFF[0]))["lines"];
    assert_eq!((&lines[0]["status"], &lines[1]["failure"]["code"]), (&json!("paid"), &json!("mandate_revoked")));
    let exceptions = office.run(&format!("syndic exceptions {} --json", STAFF[0])).out;
    assert!(exceptions.contains("collection-failed") && exceptions.contains("mandate_revoked"), "{exceptions}");
    assert_eq!(office.run(&format!("{COLLECT} --run late")).json()["paid_before"], 1);

    // The debtor sees a direct debit, and can take it back.
    office.run(&format!("syndic mandate refund M-1 {} {name} $ALICE", lines[0]["payment"])).done();
    assert_eq!(office.received(), [0, 0]);
    office.audit();
}

#[test]
fn debits_for_approval_wait_for_it_and_can_be_corrected() {
    let office = with_debits("9.00");
    let submit = |options: &str| {
        office.json(&format!("{COLLECT} {IN_FIVE_DAYS} --for-approval {options}"))["stored_files"][0].clone()
    };
    let approve = |file: &Value| {
        office
            .run(&format!("syndic approval approve {} {} $BOB --yes", STAFF[0], file["approval_reference"]))
            .done()
            .err
    };
    let first = submit("");
    let shown = approve(&first);
    assert!(shown.contains("2 direct debits") && shown.contains("review: 2 new"), "{shown}");
    debits(&office, "12.00");
    let shown = approve(&submit(&format!("--replace {}", first["file"])));
    assert!(shown.contains("amount 9.00 EUR -> 12.00 EUR"), "{shown}");
    office.advance_days(6);
    office.finish_due_work();
    assert_eq!(office.received(), [1700, 0]);
    office.audit();
}

#[test]
fn the_clerk_and_the_approver_of_a_correction_see_the_same_review() {
    let (office, headings) = (Office::open(), "Staff no,Account,Amount");
    write(&office, &[headings, "101,@0,30.00", "102,@1,20.00", "103,@1,7.00"]);
    declare(&office, "--payer $EMPLOYER --pays periods");
    let submit = format!("$PAY rows.csv --period 2027-01 {IN_FIVE_DAYS} --for-approval");
    let first = office.json(&submit)["stored_files"][0].clone();
    office.run(&format!("syndic approval approve $EMPLOYER {} $ALICE --yes", first["approval_reference"])).done();

    write(&office, &[headings, "104,@0,1.00", "102,@1,20.00", "101,@0,32.00"]);
    office.refused(&submit, &format!("--replace {}", first["file"].as_str().unwrap()));
    let second = office.json(&format!("{submit} --replace {}", first["file"]));
    let request = format!("$EMPLOYER {}", second["stored_files"][0]["approval_reference"]);
    let approvers = office.json(&format!("syndic approval show {request} --json"))["reviews"][0].clone();
    assert_eq!(counts(&approvers), json!({"changed": 1, "new": 1, "removed": 1, "unchanged": 1}));
    assert_eq!(second["review"], approvers);
    let changed = approvers["rows"].as_array().unwrap().iter().find(|row| row["state"] == "changed").unwrap();
    assert_eq!([&changed["before"]["amount"], &changed["values"]["amount"]], ["3000", "3200"]);

    office.run(&format!("syndic approval approve {request} $ALICE --yes")).done();
    office.advance_days(6);
    office.finish_due_work();
    assert_eq!(office.received(), [3300, 2000]);
    let repeated = office.run("$PAY rows.csv --period 2027-01").done();
    assert_eq!(counts(&repeated.json()["review"]), json!({"paid": 3}));
    assert!(repeated.err.contains("review: 3 paid before") && !repeated.err.contains("STATE"), "{repeated:?}");
}

#[test]
fn a_version_that_nobody_approved_makes_no_row_unchanged() {
    let office = Office::open();
    write(&office, &["Staff no,Account,Amount", "101,@0,30.00"]);
    declare(&office, "--payer $EMPLOYER --pays periods");
    let submit = format!("$PAY rows.csv --period 2027-01 {IN_FIVE_DAYS} --for-approval");
    let first = office.json(&submit)["stored_files"][0]["file"].clone();
    let request = office.json(&format!("{submit} --replace {first}"))["stored_files"][0]["approval_reference"].clone();
    let shown = office.json(&format!("syndic approval show $EMPLOYER {request} --json"));
    assert_eq!(counts(&shown["reviews"][0]), json!({"new": 1}));
}

#[test]
fn answers_revive_a_cancelled_row_and_accept_an_edited_one() {
    let (office, headings) = (Office::open(), "id,payer,payee,amount,currency,description,reference");
    write(&office, &[headings, "1,@E,@0,30.00,EUR,,", "2,@E,@1,20.00,EUR,,"]);
    let submit = "$PAY rows.csv --run may --for-approval";
    let request = office.json(submit)["stored_files"][0]["approval_reference"].clone();
    office.run(&format!("syndic approval reject $EMPLOYER {request} $ALICE")).done();
    assert_eq!(office.run("$PAY rows.csv --run may").json()["cancelled"], 2);
    let revived = office.run(&format!("$PAY rows.csv --run may {}", answering_first("pay"))).json();
    assert_eq!([&revived["paid"], &revived["cancelled"]], [1, 1]);

    write(&office, &[headings, "1,@E,@0,31.00,EUR,,", "3,@E,@1,4.00,EUR,,"]);
    office.run("rm rows.csv*questions.csv").done();
    office.refused("$PAY rows.csv --run may", "amount 30.00 EUR -> 31.00 EUR");
    office.refused(&format!("$PAY rows.csv --run may {}", answering_first("skip")), "edited_rows");
    let accepted = office.run(&format!("$PAY rows.csv --run may {}", answering_first("accept")));
    assert_eq!([&accepted.json()["paid"], &accepted.json()["paid_otherwise"]], [1, 1]);
    assert_eq!(office.received(), [3000, 400]);
}
