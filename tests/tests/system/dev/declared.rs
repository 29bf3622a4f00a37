//! Sources that declare their invoices or periods: each is paid once, whatever its ids, run and date are.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't run a command has failed")]

use super::office::{EMPLOYER, Office, STAFF};
use syndic_client::api::duplicates::PaymentCheckStatus as Status;
use syndic_client::client::Client;

const INVOICES: &str = "Id,Supplier no,Invoice no,Account,Amount";
const WAGES: &str = "Staff no,Account,Amount";

/// Writes `rows.csv`. `@0` and `@1` stand for the staff's accounts.
fn write(office: &Office, headings: &str, rows: &[&str]) {
    office.write(
        "rows.csv",
        &format!("{headings}\n{}\n", rows.join("\n")).replace("@0", STAFF[0]).replace("@1", STAFF[1]),
    );
}

fn declared(kind: &str, headings: &str, rows: &[&str]) -> Office {
    let office = Office::open();
    write(&office, headings, rows);
    let inspect =
        "rm layout.toml; syndic file inspect rows.csv --payer $EMPLOYER --asset EUR --save-layout layout.toml";
    office.run(&format!("{inspect} --pays {kind}")).done();
    office
}

/// The option that gives this answer to every question.
fn answering(word: &str) -> String {
    format!(
        "--decisions $(sed '2,$s/^/{word}/' rows.csv*questions.csv > answers.csv; rm rows.csv*questions.csv; echo answers.csv)"
    )
}

#[test]
fn an_invoice_is_paid_once_whatever_its_id_run_spelling_and_date() {
    let office = declared("invoices", INVOICES, &["1,41,INV-1001,@0,30.00", "2,42,INV-1001,@1,20.00"]);
    assert_eq!(office.json("$PAY rows.csv")["paid"], 2);

    // The ids are row numbers, so the new invoice has the id of a paid one.
    write(&office, INVOICES, &["1,41,INV-1002,@0,30.00", "2,41,inv 1001,@0,30.00", "3,42,INV-1001,@1,20.00"]);
    assert_eq!(office.json("$PAY rows.csv")["paid"], 1);
    assert_eq!(office.json("$PAY rows.csv")["paid"], 0);
    office.advance_days(40);
    assert_eq!(office.json("$PAY rows.csv --run other")["paid"], 0);
    assert_eq!(office.received(), [6000, 2000]);

    super::reviewed_files::keep_version_2(&office);
    for changed in ["1,41,INV-1001,@1,30.00", "1,41,INV-1001,@0,31.00"] {
        write(&office, INVOICES, &[changed, "2,43,INV-9,@1,5.00"]);
        office.refused("$PAY rows.csv --run changed", "differ from their earlier payments");
        office.refused(&format!("$PAY rows.csv --run changed {}", answering("pay")), "pays it only once");
    }
    write(&office, INVOICES, &["1,41,,@0,1.00", "2,43,INV-9,@1,5.00"]);
    office.refused("$PAY rows.csv --run unreadable", "line 2");
    assert_eq!(office.received(), [6000, 2000]);
    office.audit();
}

#[test]
fn two_clerks_who_pay_at_once_pay_each_invoice_once() {
    let rows: Vec<String> = (0..40).map(|number| format!("{number},4{},INV-{number},@{0},1.00", number % 2)).collect();
    let office = declared("invoices", INVOICES, &Vec::from_iter(rows.iter().map(String::as_str)));
    office.run("cp rows.csv copy.csv; $PAY rows.csv --run one & $PAY copy.csv --run two & wait").done();
    assert_eq!(office.json("$PAY rows.csv --run three")["paid"], 0);
    office.run("syndic exceptions $EMPLOYER | (! grep 'send it again')").done();
    assert_eq!(office.received(), [2000, 2000]);
    office.audit();
}

#[test]
fn a_payment_by_hand_claims_the_identity_or_is_a_question() {
    let office = declared("invoices", INVOICES, &["1,41,INV-1001,@0,30.00", "2,42,RE 2027 15,@1,20.00"]);
    let by_hand =
        format!("syndic transfer 30 EUR --from $EMPLOYER --to {} --invoice inv1001 --supplier 41 $ALICE", STAFF[0]);
    office.run(&by_hand).done();
    office.run(&by_hand);
    office
        .run(&format!("syndic transfer 20 EUR --from $EMPLOYER --to {} --end-to-end-id RE202715 $ALICE", STAFF[1]))
        .done();
    let asked = office.stopped_as_similar("$PAY rows.csv");
    assert!(asked.contains("1 order(s)") && asked.contains("line 3"), "{asked}");
    assert_eq!(office.json(&format!("$PAY rows.csv {}", answering("same")))["paid"], 0);
    assert_eq!(office.received(), [3000, 2000]);
}

#[test]
fn only_an_answer_pays_a_returned_invoice_again_and_only_once() {
    let office = declared("invoices", INVOICES, &["1,41,INV-1001,@0,30.00"]);
    office.run("$PAY rows.csv --run week").done();
    let payment = &office.json("syndic payments --run week --json")["payments"][0]["payment"];
    office.run(&format!("syndic return {payment} --code AC04 $BOB")).done();
    write(&office, INVOICES, &["1,41,INV-1001,@1,30.00"]);
    office.refused("$PAY rows.csv --run week --allow-similar", "were paid and returned");
    assert_eq!(office.json(&format!("$PAY rows.csv --run week {}", answering("pay")))["paid"], 1);
    assert_eq!(office.json("$PAY rows.csv --run week --decisions answers.csv")["paid"], 0);
    assert_eq!(office.received(), [0, 3000]);

    // The ledger would pay a further attempt, so the node must not call it paid.
    let row = |fields: &str| {
        let row = format!(r#"{{"payer":"{EMPLOYER}","payee":"{}","asset":"EUR","amount":"3000",{fields}}}"#, STAFF[1]);
        let request = serde_json::from_str(&format!(r#"{{"payments":[{row}]}}"#)).unwrap();
        let client = Client::new(&format!("http://127.0.0.1:{}", office.shell.base_port + 100)).unwrap();
        let runtime = tokio::runtime::Runtime::new().unwrap();
        runtime.block_on(client.check_payments(&request)).unwrap().checks.remove(0)
    };
    let paid = row(r#""invoice":"INV-1001","supplier":"41""#);
    let next = paid.identity.unwrap().0.with_attempt(2);
    assert_eq!([paid.status, row(&format!(r#""identity":"{next}""#)).status], [Status::Paid, Status::Resembles]);
    office.audit();
}

#[test]
fn each_period_is_paid_once_also_by_a_scheduled_file() {
    let office = declared("periods", WAGES, &["101,@0,30.00", "102,@1,20.00"]);
    office.refused("$PAY rows.csv --run wages", "period_missing");
    for (period, paid) in [("2027-W01", 2), ("2027-W02", 2), ("2027-W01", 0)] {
        assert_eq!(office.json(&format!("$PAY rows.csv --run wages --period {period}"))["paid"], paid, "{period}");
    }
    office.run("$PAY rows.csv --period 2027-W03 --schedule --date $(date -d '+2 days' +%F)").done();
    office.run("$PAY rows.csv --period 2027-W03 --run urgent");
    assert_eq!(office.received(), [6000, 4000]);
    office.advance_days(3);
    office.finish_due_work();
    assert_eq!(office.json("$PAY rows.csv --period 2027-W03 --run late")["paid"], 0);
    assert_eq!(office.received(), [9000, 6000]);
    office.audit();
}

#[test]
fn an_obligation_with_an_invoice_is_queued_once_and_another_repeat_gets_a_warning() {
    let office = Office::open();
    let setup = format!(
        "syndic settlement open EUR --every 30d $AB
        syndic settlement join EUR --account $EMPLOYER $AB $ALICE
        syndic settlement join EUR --account {} $CD $BOB",
        STAFF[0]
    );
    office.run(&setup).done();
    let owe = |options: &str| office.run(&format!("syndic settlement owe 9000 EUR --from AB --to CD $ALICE {options}"));
    let queued = || office.json("syndic settlement queue EUR AB --json")["obligations"].as_array().unwrap().len();
    owe("--invoice batch-7").done();
    owe("--invoice 'BATCH 7'");
    assert_eq!(queued(), 1);
    assert!(owe("--note batch-7").done().err.contains("obligation 1 is queued with the same creditor"));
    owe("--invoice batch-7 --part 2").done();
    assert_eq!(queued(), 3);

    office.write("owed.csv", "debtor,creditor,amount,reference\nAB,CD,9000,batch-7\nAB,CD,9000,batch-8\n");
    for _ in 0..2 {
        office.run("syndic settlement owe-file owed.csv EUR --from AB --pays invoices $ALICE").done();
        assert_eq!(queued(), 4);
    }
    let undeclared = office.run("syndic settlement owe-file owed.csv EUR --from AB --run again $ALICE").done();
    assert!(undeclared.err.contains("With --pays invoices, a repeat is refused"), "{undeclared:?}");
    owe("--note batch-9").done();
    assert!(owe("--invoice batch-9").err.contains("is queued with the reference batch-9"));
    assert_eq!(queued(), 7);

    check_limits(&office);
}

/// `--keep-other` changes one limit. Without it, the command removes the other and names it.
fn check_limits(office: &Office) {
    let limit = "syndic settlement limit EUR --by AB --counterparty CD $ALICE";
    for (options, net_debit, credit_line, removed) in [
        ("--net-debit 1234", Some("123400"), "0", None),
        ("--credit-line 300 --keep-other", Some("123400"), "30000", None),
        ("--net-debit 7 --keep-other", Some("700"), "30000", None),
        ("--credit-line 2", None, "200", Some("net debit limit of 7.00 EUR")),
        ("--net-debit 8", Some("800"), "0", Some("credit line of 2.00 EUR")),
        ("--net-debit 9 --credit-line 1", Some("900"), "100", None),
        ("--net-debit none --keep-other", None, "100", None),
    ] {
        let said = office.run(&format!("{limit} {options}")).done();
        let warning = said.err.split_once("removes AB's ").and_then(|parts| parts.1.split(" towards CD").next());
        let positions = office.json("syndic settlement positions EUR --json");
        let own = &positions["members"][0]["bilaterals"][0];
        let found = (own["net_debit"].as_str(), own["credit_line"].as_str(), warning);
        assert_eq!(found, (net_debit, Some(credit_line), removed), "{options}");
    }
    office.refused(&format!("{limit} --keep-other"), "needs the limit to change");
    office.refused(&format!("{} --credit-line 1 --keep-other", limit.replace("AB", "EF")), "cannot read the limit");
}
