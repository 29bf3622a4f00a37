//! A payment file is paid as all of it says, including the columns and titles that its layout does not name.

use super::office::{EMPLOYER, HEADINGS, Office, STAFF};
use syndic_tests::network::processes::Said;

#[test]
fn nothing_is_paid_against_an_unused_column_or_a_title() {
    let (office, iban) = (Office::open(), "CZ6508000000192000145399");
    let write = |title: &str, heading: &str, cell: &str| {
        let row = format!("1,{EMPLOYER},{},5.00,EUR,Rent,R-1,{cell}", STAFF[0]);
        office.write("rent.csv", &format!("{title}\n{},{heading}\n{row}\n", HEADINGS.trim()));
    };
    for (title, heading, cell, expected) in [
        ("Rent", "Workflow", "Void", "line 3, column Workflow: \"Void\""),
        ("Rent", "Funding account", STAFF[1], "--ignore-column 'Funding account'"),
        ("Pay on: 2099-01-31", "Department", "Sales", "--ignore-titles"),
    ] {
        write(title, heading, cell);
        office.refused("$PAY rent.csv --run rent", expected);
    }
    assert_eq!(office.received(), [0, 0]);
    write(&format!("Debit account: {iban}"), "Funding account,Workflow", &format!("{iban},Void"));
    office.run(&format!("syndic alias add $EMPLOYER {iban} $AB")).done();
    office.run("$PAY rent.csv --run rent --ignore-column Workflow").done();
    assert_eq!(office.received(), [500, 0]);
}

#[test]
fn nothing_is_paid_if_a_title_states_other_control_totals() {
    let office = Office::open();
    let write = |title: &str| {
        office.write("rent.csv", &format!("{title}\n{HEADINGS}1,{EMPLOYER},{},5.00,EUR,Rent,R-1\n", STAFF[0]));
    };
    office.write("layout.toml", &format!("version = 1\n{}", office.read("layout.toml")));
    let inspect = "syndic file inspect rent.csv --layout layout.toml --json";
    write("Number of payments: 1,Total: 5.00 EUR");
    assert_eq!(office.json(inspect)["control_totals"], "correct");
    write("Number of payments: 2,Total: 12.00 EUR");
    for command in [inspect, "$PAY rent.csv --run rent"] {
        let said = office.run(command);
        assert!(said.status == 2 && said.out.contains("control_totals_differ"), "{said:?}");
    }
    assert_eq!(office.received(), [0, 0]);
    office.run("$PAY rent.csv --run rent --ignore-titles").done();
    assert_eq!(office.received(), [500, 0]);
}

/// Pays a pain.001 in which some of the staff get 1.00 EUR under one end-to-end id, which is also the message's id.
fn pay(office: &Office, id: &str, payees: &[&str]) -> Said {
    let account = |id: &str| format!("<Id><Othr><Id>{id}</Id></Othr></Id>");
    let transfers = Vec::from_iter(payees.iter().map(|payee| {
        format!(
            "<CdtTrfTxInf><PmtId><EndToEndId>{id}</EndToEndId></PmtId><Amt><InstdAmt Ccy=\"EUR\">1.00</InstdAmt></Amt>\
             <CdtrAcct>{}</CdtrAcct></CdtTrfTxInf>",
            account(payee)
        )
    }));
    let message = format!(
        "<Document xmlns=\"urn:iso:std:iso:20022:tech:xsd:pain.001.001.09\"><CstmrCdtTrfInitn><GrpHdr><MsgId>{id}</MsgId>\
         <NbOfTxs>{}</NbOfTxs></GrpHdr><PmtInf><PmtInfId>B</PmtInfId><DbtrAcct>{}</DbtrAcct>{}</PmtInf>\
         </CstmrCdtTrfInitn></Document>",
        payees.len(),
        account(EMPLOYER),
        transfers.concat()
    );
    office.write("bills.xml", &message);
    office.run("syndic pay-file bills.xml $ALICE")
}

#[test]
fn payees_that_share_an_end_to_end_id_are_each_paid_once() {
    let (office, [first, second]) = (Office::open(), STAFF);
    pay(&office, "INV-1", &[first, second]).done();
    pay(&office, "INV-1", &[second, first]).done();
    // Alone, the row has its plain id, so the duplicate check has to stop it.
    assert_eq!(pay(&office, "INV-1", &[second]).status, 2);
    assert_eq!(office.received(), [100, 100]);
    pay(&office, "INV-2", &[first]).done();
    pay(&office, "INV-2", &[second, first]).done();
    assert_eq!(office.received(), [200, 200]);
}
