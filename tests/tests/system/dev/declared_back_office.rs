//! Ordinary exports in which no rule can tell a repeat from a new payment. The declaration alone gets each of them right.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't run a command has failed")]

use super::office::{EMPLOYER, Office, STAFF};

const INVOICES: &str = "Invoice no,Account,Amount";

/// `@0` and `@1` stand for the staff's accounts.
fn write(office: &Office, name: &str, lines: &[&str]) {
    office.write(name, &format!("{}\n", lines.join("\n")).replace("@0", STAFF[0]).replace("@1", STAFF[1]));
}

/// Saves the proposed declaration of a table as the layout of `$PAY`.
fn declare(office: &Office, name: &str, payer: &str, kind: &str) {
    let inspect = format!("syndic file inspect {name} --payer {payer} --asset EUR --pays {kind}");
    office.run(&format!("rm layout.toml; {inspect} --save-layout layout.toml")).done();
}

/// Runs a command that must succeed, and checks how many rows are paid, paid before and pending.
#[track_caller]
fn check(office: &Office, command: &str, expected: [u64; 3]) {
    let summary = office.json(command);
    let counts = ["paid", "paid_before", "pending"].map(|name| summary[name].as_u64().unwrap_or(0));
    assert_eq!(counts, expected, "{command}: {summary}");
}

#[test]
fn a_paid_invoice_in_next_weeks_approved_run_is_not_paid_again() {
    const JOINT: &str = "AB42-5002";
    let office = Office::open();
    let setup = format!(
        "syndic account open {JOINT} --threshold 2 --holder $(cat net/keys/alice.public) --holder $(cat net/keys/bob.public) $AB
        syndic asset mint EUR 1000 --to {JOINT} $AB
        syndic keys new --unprotected --out clerk.key
        syndic restricted-key grant {JOINT} clerk.key --allow transfer --daily-limit '0 EUR' $ALICE $BOB"
    );
    office.run(&setup).done();
    write(&office, "run.csv", &[INVOICES, "INV-1001,@0,30.00"]);
    declare(&office, "run.csv", JOINT, "invoices");
    check(&office, "$PAY run.csv --run week-1 $BOB", [1, 0, 0]);

    office.advance_days(7);
    write(&office, "run.csv", &[INVOICES, "INV-1001,@0,30.00", "INV-9,@1,5.00"]);
    let submit = "syndic pay-file run.csv --layout layout.toml --run week-2 --for-approval --key clerk.key --json";
    check(&office, submit, [0, 1, 1]);
    let requests = office.json(&format!("syndic approval list --owner {JOINT} --json"));
    let request = requests["requests"][0]["reference"].as_str().unwrap();
    office.run(&format!("syndic approval approve {JOINT} {request} $ALICE $BOB --yes")).done();
    office.finish_due_work();
    assert_eq!(office.received(), [3000, 500]);
}

#[test]
fn a_new_invoice_with_the_usual_amount_and_customer_reference_is_paid() {
    let (office, headings) = (Office::open(), "Invoice number,Account,Amount,Reference");
    write(&office, "monday.csv", &[headings, "INV-1001,@0,30.00,CUST-4471"]);
    write(&office, "wednesday.csv", &[headings, "INV-1002,@0,30.00,CUST-4471"]);
    declare(&office, "monday.csv", EMPLOYER, "invoices");
    check(&office, "$PAY monday.csv --run monday", [1, 0, 0]);
    office.advance_days(2);
    check(&office, "$PAY wednesday.csv --run wednesday", [1, 0, 0]);
    assert_eq!(office.received(), [6000, 0]);
}

/// A pain.001 with the staff's wages, whose end-to-end ids are their staff numbers. It is due in so many days.
fn wages(office: &Office, message: &str, days: u64) -> String {
    let date = office.run(&format!("date -d '+{days} days' +%F")).done().out;
    let payments = [(1001, STAFF[0], "30.00"), (1002, STAFF[1], "20.00")].map(|(id, account, amount)| {
        format!(
            "<CdtTrfTxInf><PmtId><EndToEndId>{id}</EndToEndId></PmtId><Amt><InstdAmt Ccy=\"EUR\">{amount}</InstdAmt></Amt>\
             <CdtrAcct><Id><Othr><Id>{account}</Id></Othr></Id></CdtrAcct><RmtInf><Ustrd>Wages</Ustrd></RmtInf></CdtTrfTxInf>"
        )
    });
    format!(
        "<Document xmlns=\"urn:iso:std:iso:20022:tech:xsd:pain.001.001.03\"><CstmrCdtTrfInitn><GrpHdr><MsgId>{message}</MsgId>\
         <NbOfTxs>2</NbOfTxs></GrpHdr><PmtInf><PmtInfId>{message}-1</PmtInfId><PmtMtd>TRF</PmtMtd><ReqdExctnDt>{}</ReqdExctnDt>\
         <DbtrAcct><Id><Othr><Id>{EMPLOYER}</Id></Othr></Id></DbtrAcct>{}</PmtInf></CstmrCdtTrfInitn></Document>",
        date.trim(),
        payments.concat()
    )
}

#[test]
fn next_weeks_wages_with_the_same_end_to_end_ids_are_scheduled_and_paid() {
    let office = Office::open();
    office.write("first.xml", &wages(&office, "WEEK-1", 0));
    office.write("second.xml", &wages(&office, "WEEK-2", 7));
    office.run("rm layout.toml; syndic file inspect first.xml --pays periods --save-layout layout.toml").done();
    check(&office, "$PAY first.xml --period 2027-W01", [2, 0, 0]);
    office.advance_days(4);
    check(&office, "$PAY second.xml --period 2027-W02 --schedule", [0, 0, 2]);
    assert_eq!(office.received(), [3000, 2000]);
    office.advance_days(4);
    assert_eq!(office.received(), [6000, 4000]);
}

#[test]
fn an_invoice_paid_by_hand_with_its_number_as_people_type_it_is_a_question() {
    let office = Office::open();
    let by_hand = format!(
        "syndic transfer 30.00 EUR --from $EMPLOYER --to {} --remittance INV-1001 $ALICE
        syndic transfer 20.00 EUR --from $EMPLOYER --to {} --end-to-end-id RE202715 $ALICE",
        STAFF[0], STAFF[1]
    );
    office.run(&by_hand).done();
    write(&office, "one.csv", &[INVOICES, "INV-1001,@0,30.00"]);
    write(&office, "two.csv", &[INVOICES, "RE 2027 15,@1,20.00"]);
    declare(&office, "one.csv", EMPLOYER, "invoices");
    for run in ["one", "two"] {
        let pay = format!("$PAY {run}.csv --run {run}");
        office.stopped_as_similar(&pay);
        office.run(&format!("sed '2,$s/^/same/' {run}.csv.{run}.questions.csv > answers.csv")).done();
        check(&office, &format!("{pay} --decisions answers.csv"), [0, 1, 0]);
    }
    assert_eq!(office.received(), [3000, 2000]);
}

#[test]
fn payrolls_with_a_common_reference_or_a_split_salary_are_paid_as_exported() {
    let office = Office::open();
    let common = ["Staff no,Account,Amount,Reference", "101,@0,30.00,WAGES", "102,@1,20.00,WAGES"];
    write(&office, "common-reference.csv", &common);
    write(&office, "two-accounts.csv", &["Staff no,Account,Amount", "103,@0,31.00", "103,@1,21.00"]);
    for name in ["common-reference", "two-accounts"] {
        declare(&office, &format!("{name}.csv"), EMPLOYER, "periods");
        let pay = format!("$PAY {name}.csv --run {name} --period 2027-01");
        check(&office, &pay, [2, 0, 0]);
        check(&office, &pay, [0, 2, 0]);
    }
    assert_eq!(office.received(), [6100, 4100]);
}

#[test]
fn a_forgotten_part_of_a_split_salary_does_not_pay_the_other_part_twice() {
    let (office, headings) = (Office::open(), "Staff no,Account,Amount");
    write(&office, "both.csv", &[headings, "103,@0,31.00", "103,@1,21.00"]);
    write(&office, "one.csv", &[headings, "103,@1,21.00"]);
    declare(&office, "both.csv", EMPLOYER, "periods");
    check(&office, "$PAY one.csv --period 2027-01", [1, 0, 0]);
    check(&office, "$PAY both.csv --period 2027-01", [1, 1, 0]);
    assert_eq!(office.received(), [3100, 2100]);

    // Alone, the other account may be a correction of the one that was paid.
    write(&office, "moved.csv", &[headings, "103,@0,21.00"]);
    check(&office, "$PAY one.csv --period 2027-02", [1, 0, 0]);
    office.stopped_as_similar("$PAY moved.csv --period 2027-02 --run other");
    assert_eq!(office.received(), [3100, 4200]);
}
