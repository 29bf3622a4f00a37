//! Payee name checks, names on statements, and IBANs as arguments, on a running network.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't run a command has failed")]

use syndic_tests::network::processes::{Network, Said};

const IBANS: [&str; 2] = ["DE89370400440532013000", "DE87200500001234567890"];

/// A pain.001 that pays 1.50 EUR from the first IBAN to the second.
fn message(payee_name: &str) -> String {
    let [payer, payee] = IBANS.map(|iban| format!("<Id><IBAN>{iban}</IBAN></Id>"));
    format!(
        "<Document xmlns=\"urn:iso:std:iso:20022:tech:xsd:pain.001.001.09\"><CstmrCdtTrfInitn><GrpHdr><MsgId>M</MsgId>\
         <NbOfTxs>1</NbOfTxs></GrpHdr><PmtInf><PmtInfId>B</PmtInfId><PmtMtd>TRF</PmtMtd><DbtrAcct>{payer}</DbtrAcct>\
         <CdtTrfTxInf><PmtId><EndToEndId>E</EndToEndId></PmtId><Amt><InstdAmt Ccy=\"EUR\">1.50</InstdAmt></Amt>\
         <Cdtr><Nm>{payee_name}</Nm></Cdtr><CdtrAcct>{payee}</CdtrAcct></CdtTrfTxInf></PmtInf></CstmrCdtTrfInitn></Document>"
    )
}

#[track_caller]
fn check(said: &Said, status: i32, text: &str) {
    assert!(said.status == status && said.err.contains(text), "{said:?}");
}

#[test]
fn a_file_is_paid_once_the_payees_bank_confirms_the_name() {
    let network = Network::running(&["AB", "CD", "EF", "GH"]);
    let run = |line: &str| network.syndic_at_head(&line.split(' ').collect::<Vec<_>>());
    let [ab, cd, alice, file, list] =
        ["AB.key", "CD.key", "alice.key", "pay.xml", "suppliers.csv"].map(|name| network.argument(name));
    let holder = network.new_key("alice.key");
    let (payer, payee) = (network.open("AB", 5001, &holder), network.open("CD", 6001, &holder));
    let [payer_iban, payee_iban] = IBANS;
    run(&format!("asset create EUR --issuer AB --name Euro --key {ab}")).done();
    run(&format!("alias add {payer} {payer_iban} --key {ab}")).done();
    check(&run(&format!("balance {payee_iban}")), 2, "no account has registered the IBAN");
    check(&run("balance DE88200500001234567890"), 2, "invalid IBAN");
    run(&format!("alias add {payee} {payee_iban} --key {cd}")).done();
    run(&format!("asset mint EUR 10 --to {payer_iban} --key {ab}")).done();
    run(&format!("transfer 1 EUR --from {payer_iban} --to {payee_iban} --key {alice}")).done();
    run(&format!("alias add {payee} 5001 --key {cd}")).done();
    check(&run(&format!("transfer 1 EUR --from {payer} --to 5001 --key {alice}")), 2, "and the number of");

    let [own_bank, payees_bank] = [&network.nodes[0], &network.nodes[1]];
    let pay = |name: &str, options: &str| {
        std::fs::write(&file, message(name)).unwrap();
        run(&format!("pay-file {file} --key {alice} {options}"))
    };
    let at_payees_bank = format!("--payee-bank CD={}", payees_bank.url());
    check(&pay("Mallory", "--dry-run"), 0, "1 payee name(s) were not checked");
    check(&pay("Mallory", "--check-payees"), 2, "cannot be checked");
    check(&pay("Mallory", &at_payees_bank), 2, "offers no name check");
    for (node, row) in [(own_bank, format!("{payer},Acme GmbH")), (payees_bank, format!("{payee},Jürgen Müller"))] {
        std::fs::write(node.directory.join("names.csv"), format!("account,name\n{row}\n")).unwrap();
        node.configure("customer_names = \"names.csv\"");
        node.reload();
    }
    check(&pay("Mallory", &format!("--payee-bank CD={}", own_bank.url())), 2, "has the records of AB");
    check(&pay("Mallory", &at_payees_bank), 2, "no match");
    let close = pay("J. Mueller", &at_payees_bank);
    check(&close, 2, "close match");
    assert!(!close.err.contains("Jürgen"), "{close:?}");
    check(&pay("Mallory", &format!("{at_payees_bank} --accept-payee {payee_iban} --dry-run")), 0, "accepted");
    assert_eq!(network.available(own_bank, &payee, "EUR"), 100);
    assert_eq!(pay("MUELLER, JUERGEN", &format!("{at_payees_bank} --json")).done().json()["paid"], 1);

    std::fs::write(&list, format!("IBAN;Name\n{payer_iban};Not the record\n{payee_iban};Our supplier\n")).unwrap();
    let statement = |iban: &str| run(&format!("statement {iban} --format csv --names {list}")).done().out;
    assert!(statement(payer_iban).contains("Our supplier"));
    assert!(statement(payee_iban).contains("Acme GmbH"), "the bank's record goes before the file");
}
