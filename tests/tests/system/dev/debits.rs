//! Direct debits and standing orders on a running network.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't run a command has failed")]

use super::office::{EMPLOYER, HEADINGS, Office, STAFF};

const IBANS: [&str; 2] = ["DE89370400440532013000", "DE87200500001234567890"];

/// A pain.008 with collections by end-to-end id, mandate and amount.
fn message(collections: &[(&str, &str, &str)]) -> String {
    let [payer, creditor] = IBANS.map(|iban| format!("<Id><IBAN>{iban}</IBAN></Id>"));
    let items = collections.iter().map(|(id, mandate, amount)| {
        format!(
            "<DrctDbtTxInf><PmtId><EndToEndId>{id}</EndToEndId></PmtId><InstdAmt Ccy=\"EUR\">{amount}</InstdAmt>\
             <DrctDbtTx><MndtRltdInf><MndtId>{mandate}</MndtId></MndtRltdInf></DrctDbtTx><Dbtr><Nm>Private Name</Nm></Dbtr>\
             <DbtrAcct>{payer}</DbtrAcct></DrctDbtTxInf>"
        )
    });
    format!(
        "<Document xmlns=\"urn:iso:std:iso:20022:tech:xsd:pain.008.001.08\"><CstmrDrctDbtInitn><GrpHdr><MsgId>M1</MsgId>\
         <NbOfTxs>{}</NbOfTxs></GrpHdr><PmtInf><PmtInfId>B1</PmtInfId><CdtrAcct>{creditor}</CdtrAcct>{}</PmtInf>\
         </CstmrDrctDbtInitn></Document>",
        collections.len(),
        items.collect::<String>()
    )
}

#[test]
fn a_pain_008_is_collected_once_within_its_mandates_and_refunded() {
    let office = Office::open();
    let parties = format!("--payer {EMPLOYER} --creditor {}", STAFF[0]);
    let collections = [("D1", "gas", "8.00"), ("D2", "water", "10.01"), ("D3", "gone", "1.00"), ("D4", "none", "1.00")];
    office.write("debits.xml", &message(&collections));
    let collect = "syndic mandate collect-file debits.xml $BOB --json";
    office.refused(collect, "no account has registered the IBAN");
    let setup = format!(
        "syndic alias add $EMPLOYER {} $AB; syndic alias add {} {} $CD
         for name in gas water gone; do syndic mandate grant $name {parties} --asset EUR --max-each 10 $ALICE; done
         syndic mandate revoke gone {parties} $ALICE",
        IBANS[0], STAFF[0], IBANS[1]
    );
    office.run(&setup).done();
    office.refused(&format!("syndic mandate grant own {parties} --asset EUR --max-each 10 $BOB"), EMPLOYER);

    let collected = office.run(collect).json();
    assert_eq!([&collected["paid"], &collected["refused"]], [1, 3], "{collected}");
    let report = office.read("debits.xml.M1.pain.002.xml");
    assert_eq!(["<Cd>AM02</Cd>", "<Cd>MD01</Cd>"].map(|code| report.matches(code).count()), [1, 2], "{report}");
    assert_eq!(office.run(collect).json()["paid_before"], 1);
    assert_eq!(office.received(), [800, 0]);
    assert!(!office.run("syndic history $EMPLOYER --json").done().out.contains("Private Name"));

    let payment = office.payment("D1");
    office.run(&format!("syndic mandate refund gas {payment} {parties} $ALICE")).done();
    assert_ne!(office.run(&format!("syndic return {payment} $BOB")).status, 0);
    assert_eq!(office.available(EMPLOYER), 100_000);
    an_invoice_that_was_paid_by_transfer_is_not_collected(&office, &parties);
    a_clerk_collects_within_a_daily_limit(&office);
    a_bounced_debit_that_was_paid_by_hand_is_not_collected_later(&office, &parties);
    office.audit();
}

fn a_bounced_debit_that_was_paid_by_hand_is_not_collected_later(office: &Office, parties: &str) {
    office.write("bounced.xml", &message(&[("INV-9", "rent", "7.00")]));
    let collect = "syndic mandate collect-file bounced.xml --run rents $BOB --json";
    assert_eq!(office.run(collect).json()["refused"], 1);
    let by_hand = format!(
        "syndic transfer 7.00 EUR --from $EMPLOYER --to {} --end-to-end-id INV-9 $ALICE
         syndic mandate grant rent {parties} --asset EUR --max-each 10 $ALICE",
        STAFF[0]
    );
    office.run(&by_hand).done();
    office.advance_days(10);
    office.stopped_as_similar(collect);
    assert_eq!(office.received(), [2200, 0]);
}

fn a_clerk_collects_within_a_daily_limit(office: &Office) {
    office.write("clerk.xml", &message(&[("C1", "water", "3.00"), ("C2", "gas", "9.00")]));
    let with_key = |allowed: &str| {
        let key = format!("{}.key", allowed.replace(',', "-"));
        let grant = format!(
            "syndic keys new --unprotected --out {key}
             syndic restricted-key grant {} {key} --allow {allowed} --daily-limit '5 EUR' $BOB",
            STAFF[0]
        );
        office.run(&grant).done();
        format!("syndic mandate collect-file clerk.xml --run clerk --key {key} --json")
    };
    for allowed in ["collect", "transfer"] {
        office.refused(&with_key(allowed), "--allow collect,transfer");
    }
    let collected = office.run(&with_key("collect,transfer")).json();
    assert_eq!([&collected["paid"], &collected["refused"]], [1, 1], "{collected}");
    assert!(collected.to_string().contains("may collect 5.00 EUR more today"), "{collected}");
    assert!(!collected.to_string().contains("could not be recorded"), "{collected}");
    assert_eq!(office.received(), [1500, 0]);
}

fn an_invoice_that_was_paid_by_transfer_is_not_collected(office: &Office, parties: &str) {
    office
        .run(&format!("syndic transfer 6.00 EUR --from $EMPLOYER --to {} --end-to-end-id INV-6 $ALICE", STAFF[0]))
        .done();
    let collect = format!("syndic mandate collect water 6.00 {parties} --run water --end-to-end-id INV-6 $BOB --json");
    office.stopped_as_similar(&collect);
    office.write("invoice.xml", &message(&[("INV-6", "water", "6.00")]));
    office.stopped_as_similar("syndic mandate collect-file invoice.xml --run invoices $BOB --json");
    assert_eq!(office.received(), [600, 0]);
    office.run(&collect.replace("INV-6", "INV-7")).done();
    assert_eq!(office.received(), [1200, 0]);
}

#[test]
fn nodes_run_a_standing_order_when_it_is_due() {
    let office = Office::open();
    office.run(&format!("syndic standing-order create rent 7 EUR --from $EMPLOYER --to {} $ALICE", STAFF[1])).done();
    office.finish_due_work();
    assert_eq!(office.received(), [0, 700]);
    let list = "syndic standing-order list $EMPLOYER --json";
    assert_eq!(office.json(list)["standing_orders"][0]["next_sequence"], 2);
    office.run("syndic standing-order cancel rent --from $EMPLOYER $ALICE").done();
    assert_eq!(office.json(list)["standing_orders"], serde_json::json!([]));
    a_row_that_a_standing_order_is_about_to_pay_stops(&office);
    office.audit();
}

fn a_row_that_a_standing_order_is_about_to_pay_stops(office: &Office) {
    let create = format!(
        "syndic standing-order create LEASE 5.00 EUR --from $EMPLOYER --to {} --first $(date -u -d '+2 days' +%F) $ALICE",
        STAFF[0]
    );
    office.run(&create).done();
    office.write("lease.csv", &format!("{HEADINGS}1,{EMPLOYER},{},5.00,EUR,,LEASE\n", STAFF[0]));
    let pay = "$PAY lease.csv --run lease";
    let printed = office.stopped_as_similar(pay);
    assert!(printed.contains("which a standing order is due to pay"), "{printed}");
    assert_eq!(office.received(), [0, 700]);
    office.run("syndic standing-order cancel LEASE --from $EMPLOYER $ALICE").done();
    assert_eq!(office.json(pay)["paid"], 1);
    assert_eq!(office.received(), [500, 700]);
}
