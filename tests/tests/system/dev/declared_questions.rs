//! Layout version 3: where the rest of a row contradicts its identity, and what each answer does.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't run a command has failed")]

use super::office::{EMPLOYER, Office, STAFF};
use super::reviewed_files::{declare, write};
use serde_json::{Value, json};

const PAY: &str = "$PAY rows.csv";
/// The layout as release 0.5.0 saved it.
pub(super) const AS_VERSION_2: &str =
    "sed -e 's/^version = 3/version = 2/' -e '/^length/d' -e '/^.pays.date/,+1d' layout.toml > old.toml";
const PAY_OLD: &str = "syndic pay-file rows.csv --layout old.toml $ALICE --json";

fn day(office: &Office, from_today: i64) -> String {
    office.run(&format!("date -d '{from_today} days' +%F")).done().out.trim().to_owned()
}

/// Writes a pain.001 as `rows.csv`. Each row has an end-to-end id, an account, an amount and a text, or a reference after `#`.
fn pain(office: &Office, message: &str, due_in: i64, rows: &[&str]) {
    let payment = |row: &&str| {
        let [id, account, amount, text] = Vec::from_iter(row.split(','))[..] else { panic!("{row}") };
        let text = match text.strip_prefix('#') {
            Some(reference) => format!("<Strd><CdtrRefInf><Ref>{reference}</Ref></CdtrRefInf></Strd>"),
            None => format!("<Ustrd>{text}</Ustrd>"),
        };
        format!(
            "<CdtTrfTxInf><PmtId><EndToEndId>{id}</EndToEndId></PmtId><Amt><InstdAmt Ccy=\"EUR\">{amount}</InstdAmt></Amt>\
             <CdtrAcct><Id><Othr><Id>{account}</Id></Othr></Id></CdtrAcct><RmtInf>{text}</RmtInf></CdtTrfTxInf>"
        )
    };
    let document = format!(
        "<Document xmlns=\"urn:iso:std:iso:20022:tech:xsd:pain.001.001.03\"><CstmrCdtTrfInitn><GrpHdr><MsgId>{message}</MsgId>\
         <NbOfTxs>{}</NbOfTxs></GrpHdr><PmtInf><PmtInfId>{message}-1</PmtInfId><PmtMtd>TRF</PmtMtd><ReqdExctnDt>{}</ReqdExctnDt>\
         <DbtrAcct><Id><Othr><Id>{EMPLOYER}</Id></Othr></Id></DbtrAcct>{}</PmtInf></CstmrCdtTrfInitn></Document>",
        rows.len(),
        day(office, due_in),
        String::from_iter(rows.iter().map(payment))
    );
    write(office, &[&document]);
}

/// Expects a command to stop with a finding, and then repeats it with one answer to all its questions.
#[track_caller]
fn answer(office: &Office, command: &str, finding: &str, word: &str) -> Value {
    office.run("rm -f rows.csv*questions.csv").done();
    let said = office.stopped_as_similar(command);
    assert!(said.contains(finding), "{said}");
    office
        .run(&format!("sed '2,$s/^/{word}/' rows.csv*questions.csv > answers.csv; {command} --decisions answers.csv"))
        .json()
}

#[test]
fn last_months_file_under_the_new_period_is_a_question_and_version_2_warns_of_it() {
    let office = Office::open();
    pain(&office, "M-1", 0, &["SAL-0127-101,@0,30.00,Salary staff 101", "SAL-0127-102,@1,20.00,Salary staff 102"]);
    declare(&office, "--pays periods");
    assert!(office.read("layout.toml").contains("*staff {} *"));
    office.run(&format!("{PAY} --period 2027-01; {AS_VERSION_2}")).done();
    office.advance_days(30);
    let old = office.json(&format!("{PAY_OLD} --period 2027-02 --dry-run"));
    assert!(old["review"]["counts"]["new"] == 2 && old["warnings"].to_string().contains("`version = 3`"), "{old}");
    let same = answer(&office, &format!("{PAY} --period 2027-02"), "made on or after the row's date", "same");
    assert_eq!((&same["paid_before"], office.received()), (&json!(2), [3000, 2000]));

    office.run("syndic file inspect rows.csv --layout old.toml --save-layout new.toml").done();
    assert_eq!(office.read("new.toml"), office.read("old.toml").replace("version = 2", "version = 3"));
    office
        .run("syndic file inspect rows.csv --pays periods --save-layout old.toml; grep -qx 'version = 2' old.toml")
        .done();
}

#[test]
fn a_month_that_became_a_date_is_that_month_and_an_overlapping_period_is_a_question() {
    let (office, headings) = (Office::open(), "Staff no,Account,Amount,Period");
    write(&office, &[headings, "101,@0,30.00,Jan 2027"]);
    declare(&office, "--payer $EMPLOYER --pays periods");
    office.run(PAY).done();
    write(&office, &[headings, "101,@0,30,2027/01/01", "102,@1,5,1/1/2027"]);
    let saved = office.json(PAY);
    assert_eq!([&saved["paid_before"], &saved["paid"]], [1, 1]);
    // Neither the account nor the amount is that of January.
    for period in ["2027-Q1", "2027", "2027-W02", "2027-01-15"] {
        write(&office, &[headings, &format!("101,@1,7.00,{period}")]);
        assert_eq!(answer(&office, PAY, "overlapping period", "skip")["refused"], 1);
    }
    let predicted = office.run(&format!("{PAY} --dry-run")).json();
    assert_eq!(predicted["in_question_totals"], json!({"EUR": "7.00"}), "{predicted}");
    assert_eq!(answer(&office, PAY, "overlapping period", "pay")["paid"], 1);
    assert_eq!((&office.json(PAY)["paid_before"], office.received()), (&json!(1), [3000, 1200]));
}

#[test]
fn a_new_account_does_not_pay_the_month_again() {
    // Only the first id is known to have a staff number.
    for id in ["SAL-2027-01-101", "PAY-0041", "101"] {
        let office = Office::open();
        pain(&office, "M-1", 0, &[&format!("{id},@0,30.00,Salary 01/2027")]);
        declare(&office, "--pays periods");
        assert_eq!(office.read("layout.toml").contains("[pays.employee]"), id.starts_with("SAL"));
        office.run(PAY).done();
        office.advance_days(8);
        pain(&office, "M-2", 0, &[&format!("{id},@1,30.00,Salary 01/2027")]);
        assert!(office.stopped_as_similar(PAY).contains(STAFF[0]));
        assert_eq!(office.received(), [3000, 0]);
    }
}

#[test]
fn a_row_that_a_new_export_drops_from_a_waiting_file_is_a_question() {
    let (office, rows) =
        (Office::open(), ["NOTPROVIDED,@0,30.00,Salary 01/2027", "NOTPROVIDED,@1,25.00,Salary 01/2027"]);
    let schedule = format!("{PAY} --schedule");
    pain(&office, "M-1", 5, &rows);
    declare(&office, "--pays periods");
    office.run(&format!("{schedule}; {AS_VERSION_2}")).done();
    pain(&office, "M-2", 5, &rows[..1]);
    assert!(office.json(&format!("{PAY_OLD} --schedule"))["warnings"].to_string().contains("which is still paid"));
    let kept = answer(&office, &schedule, "no longer has", "pay");
    assert!(kept["pending"] == 1 && kept["stored_files"].is_null(), "{kept}");
    let replaced = answer(&office, &schedule, STAFF[1], "skip");
    assert_eq!([&replaced["review"]["counts"]["removed"], &replaced["stored_files"][0]["count"]], [1, 1]);
    office.advance_days(6);
    office.finish_due_work();
    assert_eq!(office.received(), [3000, 0]);
}

#[test]
fn the_second_half_of_a_month_is_paid_once_after_an_answer_that_no_option_gives() {
    let (office, schedule) = (Office::open(), format!("{PAY} --schedule"));
    pain(&office, "M-1", 0, &["PAY-0041,@0,30.00,Salary January 2027"]);
    declare(&office, "--pays periods");
    office.run(&format!("{PAY}; {AS_VERSION_2}")).done();
    pain(&office, "M-2", 15, &["PAY-0057,@0,30.00,Salary January 2027"]);
    assert_eq!(office.json(&format!("{PAY_OLD} --schedule"))["paid_before"], 1);
    for option in ["--allow-similar", "--only-new"] {
        office.stopped_as_similar(&format!("{schedule} {option}"));
    }
    assert_eq!(answer(&office, &schedule, "may be due again", "pay")["pending"], 1);
    // Another machine, in another time zone, has another export of it.
    pain(&office, "M-3", 15, &["PAY-0060,@0,30.00,Salary January 2027"]);
    let elsewhere = office.json(&format!("{schedule} --timezone Asia/Shanghai"));
    assert!(elsewhere["pending"] == 1 && elsewhere["stored_files"].is_null(), "{elsewhere}");
    office.advance_days(16);
    office.finish_due_work();
    assert_eq!(office.json(&format!("{PAY} --decisions answers.csv"))["paid_before"], 1);
    // An export with a later date is compared with the second half, and an old answer does not apply to it.
    pain(&office, "M-4", 20, &["PAY-0061,@0,30.00,Salary January 2027"]);
    assert!(office.stopped_as_similar(&format!("{schedule} --decisions answers.csv")).contains("of run \"M-2\""));
    assert_eq!(office.received(), [6000, 0]);
    office.audit();
}

#[test]
fn an_invoice_that_is_dated_after_its_payment_or_has_another_amount_can_be_paid() {
    let (office, headings) = (Office::open(), "Supplier no,Invoice no,Invoice date,Account,Amount");
    write(&office, &[headings, &format!("4471,1,{},@0,30.00", day(&office, -5))]);
    declare(&office, "--payer $EMPLOYER --pays invoices");
    office.run(PAY).done();
    office.advance_days(20);
    assert_eq!(office.json(PAY)["paid_before"], 1);
    for (amount, finding) in [("30.00", "may be due again"), ("31.00", "another amount")] {
        write(&office, &[headings, &format!("4471,1,{},@0,{amount}", day(&office, 15))]);
        assert_eq!(answer(&office, PAY, finding, "pay")["paid"], 1);
        assert_eq!(office.json(&format!("{PAY} --run other"))["paid_before"], 1);
    }
    assert_eq!(office.received(), [9100, 0]);
}

#[test]
fn every_cell_under_an_invoice_heading_can_be_paid_as_it_was_exported() {
    let (office, headings) = (Office::open(), "Invoice no,Account,Amount");
    write(&office, &[headings, "RE-7,@0,1.00", "INV 2027 0042 DE,@0,2.00", "17 FEB 2027,@0,3.00", "KXQZ-ABCD,@0,4.00"]);
    declare(&office, "--payer $EMPLOYER --pays invoices");
    assert_eq!(office.json(PAY)["paid"], 4);
    write(&office, &[headings, "\"RE-7, RE-8\",@0,9.00"]);
    assert_eq!(answer(&office, PAY, "may have the invoice number", "pay")["paid"], 1);

    let repeats = ["RE-9,@1,1.00", "RE-9,@1,1.00", "RE-9,@1,2.00", ",@1,5.00", ",@1,5.00"];
    write(&office, &[&[headings], &repeats[..]].concat());
    let left_out = answer(&office, PAY, "is also on line 2", "skip");
    assert_eq!([&left_out["paid"], &left_out["refused"]], [1, 4]);
    assert_eq!(answer(&office, PAY, "without an identity", "pay")["paid"], 4);
    write(&office, &Vec::from_iter([headings].into_iter().chain(repeats.into_iter().rev())));
    assert_eq!(office.json(PAY)["paid_before"], 5);
    // Nothing tells a row without a number or a date from next week's.
    assert_eq!(answer(&office, &format!("{PAY} --run next-week"), "looks like", "skip")["paid_before"], 3);
    assert_eq!(office.received(), [1900, 1400]);
    office.audit();
}

#[test]
fn creditor_references_are_invoices_and_a_tax_payment_among_them_is_a_question() {
    let office = Office::open();
    pain(&office, "M-1", 0, &["A1,@0,30.00,#RF18539007547034", "A2,@1,7.00,2027 VAT prepayment"]);
    declare(&office, "--pays invoices");
    assert_eq!(answer(&office, PAY, "without an identity", "pay")["paid"], 2);
    pain(&office, "M-2", 0, &["B1,@0,30.00,#RF18 5390 0754 7034", "B2,@1,7.00,2027 VAT prepayment"]);
    assert_eq!((&office.json(PAY)["paid_before"], office.received()), (&json!(2), [3000, 700]));
}

#[test]
fn only_its_own_identity_settles_a_returned_salary() {
    let (office, rows) = (Office::open(), ["1001,@0,30.00,Salary staff 7"]);
    pain(&office, "M-1", 0, &rows);
    declare(&office, "--pays periods");
    office.run(&format!("{PAY} --period 2027-01")).done();
    office.run(&format!("syndic return {} --code MS03 $BOB", office.payment("1001"))).done();
    let is_listed = || office.run("syndic exceptions $EMPLOYER").out.contains(STAFF[0]);
    pain(&office, "M-2", 2, &rows);
    office.run(&format!("{PAY} --period 2027-02 --schedule")).done();
    assert!(is_listed());
    office.advance_days(3);
    office.finish_due_work();
    assert!(is_listed() && office.received() == [3000, 0]);
    pain(&office, "M-3", 0, &["AGAIN,@1,30.00,Salary staff 7"]);
    assert_eq!(answer(&office, &format!("{PAY} --period 2027-01"), "returned in full", "pay")["paid"], 1);
    assert!(!is_listed());
}

#[test]
fn the_review_names_what_will_be_paid_and_approvers_get_the_clerks_warning() {
    let (office, headings) = (Office::open(), "Personnel number,Name,Account,Amount");
    write(&office, &[headings, "7001,Ada Example,@0,30.00"]);
    declare(&office, "--payer $EMPLOYER --pays periods");
    let pay = format!("{PAY} --period 2027-01");
    office.run(&pay).done();
    let shown = |submitted: &Value| {
        office
            .run(&format!("syndic approval show $EMPLOYER {}", submitted["stored_files"][0]["approval_reference"]))
            .done()
            .out
    };
    write(&office, &[headings, "7001,Ada Example,@0,30.00", "7003,Cy Specimen,@1,5.00"]);
    let added = office.run(&format!("{pay} --for-approval")).done();
    assert!(added.err.contains("7003 Cy Specimen") && !added.err.contains("Ada"), "{added:?}");
    assert!(shown(&added.json()).contains(" 7003 "));
    write(&office, &[headings, "7001,Ada Example,@0,32.00"]);
    assert!(
        office
            .stopped_as_similar(&pay)
            .lines()
            .any(|line| line.contains("changed") && line.contains("7001 Ada Example"))
    );

    write(&office, &["Invoice no,Account,Amount", "RE-20270815,@0,3.00"]);
    declare(&office, "--payer $EMPLOYER --pays invoices");
    office.run(PAY).done();
    write(&office, &["Invoice no,Account,Amount", "RE-20270815,@1,3.00"]);
    let (moved, warning) = (office.json(&format!("{PAY} --run second --for-approval")), "with another account");
    assert!(moved["warnings"].to_string().contains(warning) && shown(&moved).contains(warning), "{moved}");
}

#[test]
fn a_difference_is_approved_as_a_new_row_and_its_correction_names_the_waiting_version() {
    let (office, headings) = (Office::open(), "Staff no,Account,Amount");
    write(&office, &[headings, "101,@0,30.00"]);
    declare(&office, "--payer $EMPLOYER --pays periods");
    office.run(&format!("{PAY} --period 2027-01")).done();
    write(&office, &[headings, "101,@0,2.00"]);
    let submit = format!("{PAY} --period 2027-01 --for-approval");
    let file = answer(&office, &submit, "another amount", "pay")["stored_files"][0].clone();
    write(&office, &[headings, "101,@0,3.00"]);
    assert!(answer(&office, &submit, "is already waiting", "skip")["hint"].to_string().contains("--replace"));
    let request = format!("$EMPLOYER {}", file["approval_reference"]);
    assert_eq!(office.json(&format!("syndic approval show {request} --json"))["reviews"][0]["counts"]["new"], 1);
    office.run(&format!("syndic approval approve {request} $ALICE --yes")).done();
    office.finish_due_work();
    assert_eq!(office.received(), [3200, 0]);
}

#[test]
fn a_correction_that_is_rejected_or_expires_is_an_exception_and_waits_no_longer() {
    let office = Office::open();
    let submit = |message: &str, rows: &[&str], options: &str| {
        pain(&office, message, 2, rows);
        office.json(&format!("{PAY} {options}"))
    };
    let file = |submitted: &Value| submitted["stored_files"][0]["file"].clone();
    let exceptions = || office.run("syndic exceptions $EMPLOYER --json").out;
    let [old, new, other] = [(101, 0, 30), (101, 0, 32), (102, 1, 5)]
        .map(|(staff, account, amount)| format!("SAL-0127-{staff},@{account},{amount}.00,Salary 01/2027"));
    pain(&office, "M-1", 2, &[&old]);
    declare(&office, "--pays periods");
    let first = file(&submit("M-1", &[&old], "--schedule"));
    let rejected = submit("M-2", &[&new], &format!("--for-approval --replace {first}"));
    let request = &rejected["stored_files"][0]["approval_reference"];
    office.run(&format!("syndic approval reject $EMPLOYER {request} $ALICE")).done();
    assert!(exceptions().contains("file-rejected") && exceptions().contains("will pay without this correction"));
    // The rejected rows would not be paid, so they must not take the approved file's place.
    let again = format!("{PAY} --schedule --replace {first}");
    assert!(answer(&office, &again, "was not replaced", "skip")["error"].to_string().contains("was not replaced"));
    let second = file(&submit("M-3", &[&old.replace("30.00", "31.00")], &format!("--schedule --replace {first}")));
    assert!(!exceptions().contains("file-rejected"));

    let new = new.replace("32.00", "33.00");
    // The clerk's review compares with what is approved, as the approvers' does.
    let third = file(&submit("M-4", &[&new], &format!("--for-approval --replace {second}")));
    let late = submit("M-5", &[&new, &other], &format!("--for-approval --replace {second} --replace {third}"));
    assert_eq!([&late["review"]["counts"]["changed"], &late["review"]["counts"]["new"]], [1, 1]);
    let show = || office.run(&format!("syndic scheduled show {} --payer $EMPLOYER", file(&late))).done().out;
    assert!(show().contains("syndic approval approve"));
    office.advance_days(3);
    office.finish_due_work();
    let (shown, listed) = (show(), exceptions());
    assert!(shown.contains("not approved\n") && !shown.contains("approval approve"), "{shown}");
    assert!(listed.contains("has paid without this correction") && !listed.contains("awaiting-approval"), "{listed}");
    pain(&office, "M-6", 0, &[&other]);
    assert_eq!((&office.json(PAY)["paid"], office.received()), (&json!(1), [3100, 500]));
    office.run(&shown.split_once("remove it with: ").unwrap().1.replace("--key FILE", "$ALICE")).done();
    assert!(!exceptions().contains("file-expired"));
}

#[test]
fn rows_that_name_little_are_neither_taken_for_each_other_nor_paid_twice() {
    let (office, headings) = (Office::open(), "Invoice no,Account,Amount");
    let rows = |rows: &[&str]| write(&office, &[&[headings], rows].concat());
    rows(&["Rent,@0,5.00", "RE-5005 reminder,@0,1.00"]);
    declare(&office, "--payer $EMPLOYER --pays invoices");
    assert_eq!(office.json(PAY)["paid"], 2);
    rows(&["Rent,@0,5.00"]);
    assert_eq!(office.json(PAY)["paid_before"], 1);
    assert_eq!(answer(&office, &format!("{PAY} --run next"), "may be due again", "pay")["paid"], 1);
    for number in ["2.02612E+11", "9.55512E+11"] {
        rows(&[&format!("{number},@0,7.00")]);
        assert_eq!(answer(&office, PAY, "without an identity", "pay")["paid"], 1);
    }
    rows(&["RE-5005,@0,1.50", "RE-6006,@1,2.00", "RE-6006 reminder,@1,2.00"]);
    let asked = answer(&office, PAY, "contains the invoice number on line 3", "skip");
    assert_eq!([&asked["paid"], &asked["refused"]], [1, 2]);

    // Another account makes it another invoice, so the export has dropped the first one.
    let schedule = format!("{PAY} --schedule --date {}", day(&office, 5));
    rows(&["AA-1001,@0,1.00", "AA-1002,@0,1.20"]);
    office.run(&schedule).done();
    rows(&["AA-1001,@0,1.00", "AA-1002,@1,1.20"]);
    assert!(office.stopped_as_similar(&format!("{schedule} --run second")).contains("no longer has"));
    assert_eq!(office.received(), [2500, 200]);
}

#[test]
fn a_new_account_beside_split_salaries_can_be_answered() {
    let (office, headings) = (Office::open(), "Staff no,Account,Amount");
    write(&office, &[headings, "201,@0,1.00", "201,@1,2.00", "202,@0,5.00"]);
    declare(&office, "--payer $EMPLOYER --pays periods");
    let pay = format!("{PAY} --period 2027-01");
    office.run(&pay).done();
    write(&office, &[headings, "202,@1,5.00", "203,@1,0.50"]);
    assert_eq!(answer(&office, &pay, STAFF[0], "skip")["paid"], 1);
    assert_eq!(answer(&office, &pay, STAFF[0], "pay")["paid"], 1);
    assert_eq!((&office.json(&pay)["paid_before"], office.received()), (&json!(2), [600, 750]));
}
