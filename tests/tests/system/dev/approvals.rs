//! Payments that wait for approval or for their date are made once, and not before.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't run a command has failed")]

use super::office::{EMPLOYER, Office, STAFF};
use syndic_tests::network::processes::text;

#[test]
fn payments_wait_for_their_dates_and_their_approvers_and_a_repeat_adds_nothing() {
    let office = Office::open();
    a_file_with_several_dates_pays_each_row_on_its_own(&office);
    a_standing_order_with_one_date_is_paid_once(&office);
    a_live_standing_order_refuses_its_reference_and_compares_the_terms(&office);
    let holders = "--holder $(cat net/keys/alice.public) --holder $(cat net/keys/bob.public)";
    office.run(&format!("syndic account set-keys $EMPLOYER --threshold 2 {holders} $ALICE")).done();
    a_request_needs_every_approval_and_one_key_rejects_it(&office);
    an_invoice_that_awaits_approval_is_paid_in_no_other_way(&office);
    a_rejected_file_is_cancelled_and_can_be_corrected(&office);
    an_invoice_that_was_paid_since_its_request_is_not_approved(&office);
    office.audit();
}

/// Checks that a condition in Bash holds once the node has done its due work.
fn check_after_due_work(office: &Office, condition: &str) {
    office.finish_due_work();
    office.run(condition).done();
}

fn a_file_with_several_dates_pays_each_row_on_its_own(office: &Office) {
    let setup = format!(
        "printf '%s\\n' 'Order id,Account,Amount,Execution date' 1,{0},1.00, 2,{0},2.00,$(date -u -d '+30 days' +%F) \
         3,{1},4.00,$(date -u -d '+60 days' +%F) > dated.csv
         syndic file inspect dated.csv --payer $EMPLOYER --asset EUR --save-layout dated.toml",
        STAFF[0], STAFF[1]
    );
    office.run(&setup).done();
    let pay = "syndic pay-file dated.csv --layout dated.toml --run dated --time-zone UTC $ALICE --json";
    office.refused(pay, "execution_date_in_future");
    assert_eq!(office.received(), [0, 0]);

    let first = office.json(&format!("{pay} --schedule"));
    assert_eq!([&first["paid"], &first["pending"]], [1, 2], "{first}");
    let again = office.json(&format!("{pay} --schedule"));
    assert_eq!((&again["paid_before"], &again["stored_files"]), (&1.into(), &first["stored_files"]), "{again}");
    office.refused(&format!("{pay} --early"), "stored_file_differs");
    let by_hand =
        format!("syndic transfer 2.00 EUR --from $EMPLOYER --to {} --run dated --order 2 $ALICE --json", STAFF[0]);
    office.refused(&by_hand, "similar_order");
    office.refused(&format!("sed -i s/,4.00,/,5.00,/ dated.csv; {pay} --schedule"), "stored_file_differs");

    let file = text(&first["stored_files"][1], "file");
    let cancel = format!("syndic scheduled cancel {file} --payer $EMPLOYER $ALICE --json");
    assert_eq!([&office.json(&cancel)["status"], &office.json(&cancel)["status"]], ["cancelled"; 2]);
    let corrected = office.json(&format!("{pay} --schedule"));
    assert_eq!(corrected["stored_files"][0], first["stored_files"][0], "{corrected}");
    assert_eq!(corrected["stored_files"][1]["totals"][0]["amount"], "500", "{corrected}");
    assert_eq!(office.received(), [100, 0]);
}

fn a_standing_order_with_one_date_is_paid_once(office: &Office) {
    let today = office.run("date -u +%F").done().out;
    let create = format!(
        "syndic standing-order create TAX-1 9.00 EUR --from $EMPLOYER --to {} --count 1 --first {} $ALICE",
        STAFF[1],
        today.trim()
    );
    office.run(&create).done();
    check_after_due_work(office, "syndic payments --end-to-end-id TAX-1 --json | grep -q standing");
    assert!(office.run(&create).done().out.starts_with("already paid, not set up again"));
    office.refused(&format!("{} --allow-similar --json", create.replace("9.00", "8.00")), "standing_order_conflict");
    assert_eq!(office.received(), [100, 900]);
}

fn a_live_standing_order_refuses_its_reference_and_compares_the_terms(office: &Office) {
    let first = office.run("date -u -d '+20 days' +%F").done().out;
    let create = format!(
        "syndic standing-order create RENT 3.00 EUR --from $EMPLOYER --to {} --first {} $ALICE --json",
        STAFF[1],
        first.trim()
    );
    office.run(&create).done();
    for (command, terms) in [
        (create.clone(), "with the same terms"),
        (create.replace("3.00", "4.00"), "with other terms (amount)"),
        (format!("{create} --for-approval rent"), "with the same terms"),
    ] {
        let said = office.run(&command);
        let printed = format!("{}{}", said.out, said.err);
        assert!(said.status == 2 && printed.contains("standing_order_exists") && printed.contains(terms), "{said:?}");
    }
    office.run("syndic standing-order cancel RENT --from $EMPLOYER $ALICE").done();
}

fn a_request_needs_every_approval_and_one_key_rejects_it(office: &Office) {
    let submit = |amount: &str, name: &str| {
        format!("syndic transfer {amount} EUR --from $EMPLOYER --to {} --for-approval {name} $ALICE --json", STAFF[0])
    };
    assert_eq!(office.json(&submit("20.00", "invoice"))["is_new"], true);
    assert_eq!(office.json(&submit("20.00", "invoice"))["is_new"], false);
    office.refused(&submit("21.00", "invoice"), "approval_conflict");
    let approve = "syndic approval approve $EMPLOYER invoice --json";
    office.refused(&format!("{approve} $ALICE"), "no terminal to confirm on");
    for _ in 0..2 {
        assert_eq!(office.json(&format!("{approve} $ALICE --yes"))["weight_missing"], 1);
    }
    assert_eq!(
        office.json("syndic approval list --key net/keys/alice.key --json")["requests"][0],
        serde_json::Value::Null
    );
    assert_eq!(
        office.json("syndic approval list --key net/keys/bob.key --json")["requests"][0]["reference"],
        "invoice"
    );
    assert_eq!(office.received(), [100, 900]);
    office.run(&format!("{approve} $BOB --yes")).done();
    check_after_due_work(office, "syndic approval show $EMPLOYER invoice | grep -q 'executed in'");
    assert_eq!(office.json(&submit("20.00", "invoice"))["status"], "executed");

    office.run(&submit("30.00", "mistake")).done();
    assert_eq!(office.json("syndic approval reject $EMPLOYER mistake $BOB --json")["status"], "rejected");
    office.refused("syndic approval approve $EMPLOYER mistake $ALICE $BOB --yes", "rejected");
    assert_eq!(office.received(), [2100, 900]);
}

fn an_invoice_that_awaits_approval_is_paid_in_no_other_way(office: &Office) {
    let parties = format!("--from $EMPLOYER --to {} $ALICE --json", STAFF[0]);
    let pay = format!("syndic transfer 41.00 EUR --end-to-end-id INV-41 {parties}");
    for is_new in [true, false] {
        assert_eq!(office.json(&format!("{pay} --for-approval first"))["is_new"], is_new);
    }
    office.write("invoice.csv", &format!("Order id,Account,Amount,Execution date\nINV-41,{},41.00,\n", STAFF[0]));
    for other in [
        format!("{pay} --for-approval second"),
        format!("{pay} $BOB"),
        format!("syndic hold reserve INV-41 41.00 EUR {parties} --for-approval held"),
        "syndic pay-file invoice.csv --layout dated.toml --run invoices $ALICE $BOB --json".to_owned(),
    ] {
        office.refused(&other, "similar_order");
    }
    office.run("syndic approval reject $EMPLOYER first $BOB").done();
    assert_eq!(office.json(&format!("{pay} --for-approval second"))["is_new"], true);
    office.run("syndic approval reject $EMPLOYER second $BOB").done();
    assert_eq!(office.received(), [2100, 900]);
}

fn a_rejected_file_is_cancelled_and_can_be_corrected(office: &Office) {
    let submit = || {
        let answer = office.json("$PAY salaries.csv --run salaries --for-approval");
        format!("{EMPLOYER} {}", text(&answer["stored_files"][0], "approval_reference"))
    };
    office.salaries("salaries.csv", 70);
    let request = submit();
    office.refused(&format!("syndic approval approve {request} --count 69 $BOB --yes"), "has 70 payments, not 69");
    office.refused(&format!("syndic approval approve {request} --total '7.10 EUR' $BOB --yes"), "total is 7.00 EUR");
    office.salaries("salaries.csv", 68);
    office.refused("$PAY salaries.csv --run salaries --for-approval", "stored_file_differs");
    office.run(&format!("syndic approval reject {request} $BOB")).done();
    assert_eq!(office.json(&format!("syndic approval show {request} --json"))["files"][0]["status"], "cancelled");

    let request = submit();
    office.run(&format!("syndic approval approve {request} --count 68 --total '6.80 EUR' $ALICE $BOB --yes")).done();
    check_after_due_work(office, &format!("syndic approval show {request} | grep -q '68 paid'"));
    assert_eq!(office.json("$PAY salaries.csv --run salaries --for-approval")["paid_before"], 68);
    assert_eq!(office.received(), [2440, 1240]);
}

fn an_invoice_that_was_paid_since_its_request_is_not_approved(office: &Office) {
    let pay = format!("syndic transfer 11.00 EUR --from $EMPLOYER --to {} --end-to-end-id INV-11 $ALICE", STAFF[0]);
    office.run(&format!("{pay} --for-approval late; {pay} $BOB --allow-similar")).done();
    let approve = "syndic approval approve $EMPLOYER late $ALICE --yes --json";
    let printed = office.stopped_as_similar(&format!("{approve} $BOB"));
    assert!(printed.contains("syndic approval reject"), "{printed}");
    assert_eq!(office.json(&format!("{approve} --allow-similar"))["weight_missing"], 1);
    assert_eq!(office.json("syndic approval reject $EMPLOYER late $BOB --json")["status"], "rejected");
    assert_eq!(office.received(), [3540, 1240]);
}
