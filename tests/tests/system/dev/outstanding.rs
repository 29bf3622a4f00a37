//! Whatever will pay later is listed, and the back office says what blocks, voids or settles it.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't run a command has failed")]

use super::office::{EMPLOYER, HEADINGS, Office, STAFF};
use syndic_tests::network::processes::text;

const TO: &str = "--from $EMPLOYER --to CD11-6001";
const SCHEDULE: &str = "$PAY bills.csv --run bills --schedule --time-zone UTC --date $(date -u -d '+2 days' +%F)";
const TWO_OFFICERS: &str = "syndic account set-keys $EMPLOYER --threshold 2 --holder $(cat net/keys/alice.public) \
    --holder $(cat net/keys/bob.public) $ALICE";
const BOND: &str = "syndic asset create NOTE --issuer AB --name Note --kind security --decimals 0 $AB
    syndic asset mint NOTE 4 --to CD11-6001 $AB
    syndic distribution announce NOTE EUR --from $EMPLOYER --per-unit 1 --record-date 1d --every month --count 2 $AB $ALICE";

/// An office with a file of two bills of one amount.
fn with_bills(amount: &str) -> Office {
    let office = Office::open();
    let rows = [0, 1].map(|row| format!("B{row},{EMPLOYER},{},{amount},EUR,Bill,BILL-{row}\n", STAFF[row]));
    office.write("bills.csv", &format!("{HEADINGS}{}", rows.concat()));
    office
}

fn column(office: &Office, command: &str, list: &str, field: &str) -> String {
    let found = office.json(&format!("syndic {command} --json"));
    found[list].as_array().unwrap().iter().map(|each| text(each, field)).collect::<Vec<_>>().join(" ")
}

fn request(office: &Office) -> String {
    column(office, "approval list --owner $EMPLOYER", "requests", "reference")
}

fn exceptions(office: &Office, owner: &str) -> String {
    column(office, &format!("exceptions {owner}"), "exceptions", "kind")
}

#[test]
fn each_way_of_paying_later_is_listed_before_a_closure() {
    let office = with_bills("3.00");
    let ways = [
        ("stored file", SCHEDULE.to_owned()),
        ("approval request FEE", format!("syndic transfer 4 EUR {TO} --for-approval FEE $ALICE")),
        ("hold ROOM", format!("syndic hold reserve ROOM 5 EUR {TO} $ALICE")),
        (
            "standing order RENT",
            format!(
                "syndic standing-order create RENT 6 EUR {TO} --every month --first $(date -u -d '+9 days' +%F) $ALICE"
            ),
        ),
        ("agreement", format!("syndic escrow GOODS 7 EUR {TO} --refund-at 9d --approver $EMPLOYER $ALICE")),
        ("distribution NOTE", BOND.to_owned()),
    ];
    for (source, command) in ways {
        office.run(&command).done();
        office.refused("syndic account close $EMPLOYER $AB", &format!(": {source}"));
    }
    office
        .run("syndic escrow PARTS 8 EUR --from $EMPLOYER --to CD81-6002 --refund-at 9d --approver $EMPLOYER $ALICE")
        .done();
    office.refused("syndic account close CD81-6002 $CD", "can never be paid: agreement");
    office.run("syndic account close CD81-6002 --allow-unpaid $CD").done();
}

#[test]
fn an_account_that_vouchers_or_a_clearing_depend_on_is_not_closed_unawares() {
    let office = Office::open();
    let setup = "syndic voucher create LUNCH --issuer CD --name Lunch --worth '5 EUR' --for 9d --fund CD11-6001 \
            --redeemers CD81-6002 $CD $BOB &&
        syndic asset mint LUNCH 3 --to $EMPLOYER $CD && syndic settlement open EUR --every 300d $AB &&
        syndic settlement join EUR --account $EMPLOYER $AB $ALICE && syndic settlement join EUR --account CD11-6001 $CD $BOB &&
        syndic settlement owe 7 EUR --from CD --to AB $BOB";
    office.run(setup).done();
    for account in STAFF {
        office.refused(&format!("syndic account close {account} $CD"), "vouchers of 3 LUNCH");
    }
    office.run("syndic transfer 3 LUNCH --from $EMPLOYER --to CD81-6002 $ALICE").done();
    office.run("syndic account close CD81-6002 --abandon $CD $BOB").done();
    office.refused("syndic account close CD11-6001 $CD", "CD owes AB 7.00 EUR");
    office.refused("syndic account close $EMPLOYER $AB", "CD owes AB 7.00 EUR");
}

#[test]
fn a_shortfall_is_announced_and_a_payment_by_hand_settles_the_refused_line() {
    let office = with_bills("700.00");
    office.run(SCHEDULE).done();
    assert_eq!(exceptions(&office, EMPLOYER), "shortfall");
    office.advance_days(3);
    assert_eq!(exceptions(&office, EMPLOYER), "refused");
    office.run("syndic asset mint EUR 400 --to $EMPLOYER $AB").done();
    office.run("syndic transfer 700 EUR --from $EMPLOYER --to CD81-6002 --end-to-end-id BILL-1 $ALICE").done();
    assert_eq!(exceptions(&office, EMPLOYER), "");
}

#[test]
fn a_key_change_names_the_file_that_it_voids_and_storing_it_again_ends_the_exception() {
    let office = with_bills("3.00");
    office.run(SCHEDULE).done();
    assert!(office.run(TWO_OFFICERS).done().err.contains("of run bills: 6.00 EUR"));
    assert_eq!(column(&office, "payments --run bills", "unpaid", "status"), "void void");
    assert_eq!(exceptions(&office, EMPLOYER), "file-void");
    office.run(&format!("{SCHEDULE} $BOB")).done();
    assert_eq!(exceptions(&office, EMPLOYER), "");
}

#[test]
fn a_rejected_file_is_one_exception_and_is_remembered_beyond_35_days() {
    let office = with_bills("3.00");
    office.run(&format!("{TWO_OFFICERS}\n$PAY bills.csv --run bills --for-approval")).done();
    assert_eq!(exceptions(&office, EMPLOYER), "awaiting-approval");
    office.run(&format!("syndic approval reject $EMPLOYER '{}' $BOB", request(&office))).done();
    assert_eq!(exceptions(&office, EMPLOYER), "file-rejected");
    office.advance_days(90);
    assert_eq!(column(&office, "payments --run bills", "unpaid", "status"), "rejected rejected");
    office.audit();
}

#[test]
fn an_approved_escrow_pays_and_the_last_approver_learns_of_refused_lines() {
    let office = with_bills("700.00");
    let script = format!(
        "{TWO_OFFICERS}
        syndic escrow GOODS 9 EUR --from $EMPLOYER --to CD81-6002 --refund-at 9d --release-at 1d --for-approval goods $ALICE
        syndic approval approve $EMPLOYER goods --yes $ALICE $BOB
        $PAY bills.csv --run bills --for-approval"
    );
    office.run(&script).done();
    office.refused(
        &format!("syndic approval approve $EMPLOYER '{}' --yes $ALICE $BOB", request(&office)),
        "1 of the 2 payments",
    );
    office.advance_days(2);
    assert_eq!(office.received(), [70_000, 900]);
}

#[test]
fn an_unfunded_coupon_is_an_exception_for_its_payer_and_its_holder() {
    let office = Office::open();
    office.run(BOND).done();
    office.advance_days(2);
    office.run("syndic transfer all EUR --from $EMPLOYER --to CD81-6002 $ALICE").done();
    office.advance_days(33);
    assert_eq!([EMPLOYER, "AB", STAFF[0]].map(|owner| exceptions(&office, owner)), ["payment-blocked"; 3]);
}

#[test]
fn a_replaced_file_is_no_exception_and_cannot_be_replaced_a_second_time() {
    let office = with_bills("3.00");
    let first = text(&office.json("$PAY bills.csv --run bills --for-approval")["stored_files"][0], "file");
    let replace = format!("$PAY bills.csv --for-approval --replace {first}");
    office.run(&format!("sed -i /B1/d bills.csv; {replace} --run second; {replace} --run second")).done();
    assert_eq!(exceptions(&office, EMPLOYER), "awaiting-approval");
    office.refused(&format!("{replace} --run third --allow-similar"), "may have replaced it");
}

#[test]
fn a_hold_settles_its_row_in_parts_and_a_transfer_settles_only_one_row_unasked() {
    let office = with_bills("3.00");
    let script = format!(
        "syndic hold reserve BILL-0 3 EUR {TO} --multiple-captures $ALICE
        syndic transfer 3 EUR --from $EMPLOYER --to CD81-6002 --end-to-end-id BILL-1 $ALICE
        $PAY bills.csv --run bills --only-new
        for part in 1 2; do syndic hold capture BILL-0 $part {TO} --sequence $part $BOB; done"
    );
    office.run(&script).done();
    assert_eq!(office.json("$PAY bills.csv --run bills")["paid_before"], 2);
    assert!(office.stopped_as_similar("$PAY bills.csv --run next --only-new").contains("settles another row"));
}
