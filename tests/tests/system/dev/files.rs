//! Payment files as people have them: what is read from them, and how they are refused.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't run a command has failed")]

use super::office::{EMPLOYER, Office, STAFF};
use serde_json::{Value, json};
use syndic_tests::network::processes::Said;
use syndic_tests::network::shell::Shell;

const ROWS: &str = "id,payer,payee,amount,currency\nA1,5001,6001,1250.50,EUR\nA2,5001,6002,12.05,EUR\n";
const MESSAGE: &str = "<Document xmlns=\"urn:iso:std:iso:20022:tech:xsd:pain.001.001.09\"><CstmrCdtTrfInitn><GrpHdr>\
    <MsgId>M</MsgId><NbOfTxs>1</NbOfTxs><CtrlSum>1.50</CtrlSum></GrpHdr><PmtInf><PmtInfId>B</PmtInfId><CdtTrfTxInf><PmtId>\
    <EndToEndId>E</EndToEndId></PmtId><Amt><InstdAmt Ccy=\"EUR\">1.50</InstdAmt></Amt></CdtTrfTxInf></PmtInf>\
    </CstmrCdtTrfInitn></Document>";

fn inspect(shell: &Shell, content: impl AsRef<[u8]>) -> Said {
    std::fs::write(shell.path("orders"), content).unwrap();
    shell.run("syndic file inspect orders --json")
}

#[test]
fn the_forms_that_spreadsheets_save_give_the_same_totals() {
    let shell = Shell::installed();
    let utf_16 =
        "\u{feff}".encode_utf16().chain(ROWS.replace(',', "\t").encode_utf16()).flat_map(u16::to_le_bytes).collect();
    let texts = [
        ROWS.to_owned(),
        format!("Payroll December\n\n{ROWS},,,,\n"),
        format!("sep=;\n{}", ROWS.replace(',', ";").replace("1250.50", "1.250,50").replace("12.05", "12,05")),
        format!("{ROWS}Total,,,1262.55,\n"),
        format!("{ROWS}Total,10002,12003,1262.55,\n"),
        ROWS.replace("id,payer,payee,amount,currency", "序号,付款账号,收款账号,金额,币种"),
    ];
    for content in texts.map(String::into_bytes).into_iter().chain([utf_16]) {
        let read = inspect(&shell, &content).done().json();
        assert_eq!((&read["orders"], &read["totals"]), (&json!(2), &json!({"EUR": "1262.55"})), "{read}");
    }
}

#[test]
fn bad_input_is_refused_with_its_cause() {
    let shell = Shell::installed();
    assert_eq!(inspect(&shell, MESSAGE).done().json()["control_totals"], "correct");
    assert_eq!(inspect(&shell, MESSAGE.replace("<CtrlSum>1.50", "<CtrlSum>1.51")).json()["control_totals"], "wrong");
    for (content, cause) in [
        (format!("<!DOCTYPE a [<!ENTITY b \"c\">]>{MESSAGE}"), "DOCTYPE"),
        (format!("{ROWS}Total,,,1262.56,\n"), "control sum"),
        (MESSAGE.replace("1.50", "1.505"), "decimal"),
        (MESSAGE.replace("</Document>", ""), "ends"),
        (ROWS.replace("12.05", "\"1,234\""), "ambiguous"),
        (ROWS.replace("6002", "6.22202E+18"), "spreadsheet"),
    ] {
        let said = inspect(&shell, &content);
        assert!(said.status == 2 && said.out.contains(cause), "{content}: {said:?}");
    }
    let bomb = "import zipfile
with zipfile.ZipFile('bomb.xlsx', 'w', zipfile.ZIP_DEFLATED, compresslevel=1) as book:
    with book.open('xl/sharedStrings.xml', 'w', force_zip64=True) as part:
        for _ in range(40): part.write(bytes(1 << 20))";
    let said = shell.run(&format!("python3 -c \"{bomb}\" && syndic file inspect bomb.xlsx"));
    assert!(said.status == 2 && said.err.contains("limit"), "{said:?}");
}

#[test]
fn a_unit_in_a_heading_is_proposed_and_an_endless_file_is_refused() {
    let shell = Shell::installed();
    for (heading, totals) in [("金额(分)", json!({"unknown": "3.50"})), ("金额（万元）", json!({"CNY": "3500000.00"}))]
    {
        let read = inspect(&shell, format!("序号,收款账号,{heading}\n1,6001,350\n")).done().json();
        assert_eq!(read["totals"], totals, "{read}");
    }
    for (command, cause) in [
        ("file inspect /dev/zero", "NUL bytes"),
        ("file inspect orders --layout /dev/zero", "limit of 1 MiB"),
        ("keys show /dev/zero", "limit of 16 KiB"),
    ] {
        let said = shell.run(&format!("syndic {command}"));
        assert!(said.status == 2 && said.err.contains(cause), "{command}: {said:?}");
    }
}

#[test]
fn batch_booking_of_several_payments_gets_a_warning() {
    let shell = Shell::installed();
    let one = MESSAGE.replace("</PmtInfId>", "</PmtInfId><BtchBookg>true</BtchBookg>");
    assert_eq!(inspect(&shell, &one).done().json()["warnings"], json!([]));
    let second = "<CdtTrfTxInf><Amt><InstdAmt Ccy=\"EUR\">0</InstdAmt></Amt></CdtTrfTxInf></PmtInf>";
    let said = inspect(&shell, one.replace("</PmtInf>", second).replace("<NbOfTxs>1", "<NbOfTxs>2")).done();
    assert!(said.err.contains("(BtchBookg)") && !said.err.contains("pay-file refuses the file"), "{said:?}");
    assert_eq!(shell.run("syndic file inspect orders --book-separately --json").done().json()["warnings"], json!([]));
}

#[test]
fn a_refused_message_gets_a_status_report_that_never_replaces_that_of_its_payments() {
    let office = Office::open();
    let account = |party: &str, id: &str| format!("<{party}Acct><Id><Othr><Id>{id}</Id></Othr></Id></{party}Acct>");
    let remittance = format!(
        "<RmtInf><Ustrd>{}</Ustrd><Strd><RfrdDocInf><Nb>INV-1</Nb></RfrdDocInf><CdtrRefInf><Ref>RF18539007547034</Ref>\
         </CdtrRefInf></Strd></RmtInf>",
        "x".repeat(140)
    );
    let message = MESSAGE
        .replace("</PmtInfId>", &format!("</PmtInfId><PmtMtd>TRF</PmtMtd>{}", account("Dbtr", EMPLOYER)))
        .replace("</Amt>", &format!("</Amt>{}{remittance}", account("Cdtr", STAFF[0])));
    let pay = |from: &str, to: &str| {
        office.write("m.xml", &message.replace(from, to));
        office.run("syndic pay-file m.xml $ALICE")
    };
    for (from, to, code, reason) in [
        ("<NbOfTxs>1", "<NbOfTxs>2", "AM18", "NbOfTxs"),
        ("<CtrlSum>1.50", "<CtrlSum>1.51", "AM10", "CtrlSum"),
        (">TRF<", ">CHK<", "AG03", "CHK"),
        ("</DbtrAcct>", "<Ccy>GBP</Ccy></DbtrAcct>", "AM03", "currency conversion"),
        ("</PmtMtd>", "</PmtMtd><ReqdExctnDt><DtTm>2999-01-01T10:00:00Z</DtTm></ReqdExctnDt>", "DT01", "2999"),
        ("</Document>", "", "FF01", "cut off"),
        ("INV-1", "INV-1</Nb></RfrdDocInf><RfrdDocInf><Nb>INV-2".repeat(20).as_str(), "NARR", "at most 140"),
    ] {
        let (said, report) = (pay(from, to), office.read("m.xml.M.pain.002.xml"));
        assert!(said.status == 2 && said.err.contains(reason), "{to}: {said:?}");
        assert!(report.contains("<GrpSts>RJCT") && report.contains(&format!("<Cd>{code}</Cd>")), "{to}: {report}");
    }
    assert_eq!(office.received(), [0, 0]);
    let paid = pay("<PmtMtd>", "<PmtMtd>").done();
    assert!(paid.err.contains("is cut to 140 characters"), "{paid:?}");
    let statement = office.run(&format!("syndic statement {} --format csv", STAFF[0])).done().out;
    assert!(statement.contains("RF18539007547034 INV-1 xxx"), "{statement}");
    assert_eq!(pay(">TRF<", ">CHK<").status, 2);
    assert!(office.read("m.xml.M.pain.002.xml").contains("<GrpSts>ACSC"));
    assert!(office.read("m.xml.M.pain.002.xml.rejected.xml").contains("<GrpSts>RJCT"));
}

/// In hundred-thousandths, the finest unit of ISO 20022.
fn units(amount: &str) -> u128 {
    let (whole, fraction) = amount.trim().split_once('.').unwrap_or((amount.trim(), ""));
    format!("{whole}{fraction:0<5}").parse().unwrap()
}

#[test]
#[ignore = "needs data"]
fn every_valid_public_payment_initiation_is_read_with_its_count_and_sum() {
    let (shell, directory) = (Shell::installed(), syndic_testkit::data("iso20022"));
    let independent = r#"import csv, json, sys, xml.etree.ElementTree as tree
for row in csv.DictReader(open(sys.argv[1] + "/index.csv")):
    if row["message"].startswith(("pain.001", "pain.008")) and row["xsd"].startswith("valid"):
        path = sys.argv[1] + "/messages/" + row["file"]
        items = [item for item in tree.parse(path).iter() if item.tag.endswith(("CdtTrfTxInf", "DrctDbtTxInf"))]
        print(json.dumps([path, [next(part.text for part in item.iter() if "Ccy" in part.attrib) for item in items]]))"#;
    let listed = shell.run(&format!("python3 -c '{independent}' '{}'", directory.display())).done().out;
    assert!(listed.lines().count() > 90);
    for line in listed.lines() {
        let (path, amounts): (String, Vec<String>) = serde_json::from_str(line).unwrap();
        let read = inspect(&shell, std::fs::read(&path).unwrap()).done().json();
        let sum: u128 = read["totals"].as_object().unwrap().values().filter_map(Value::as_str).map(units).sum();
        assert_eq!(
            (&read["orders"], sum),
            (&json!(amounts.len()), amounts.iter().map(|amount| units(amount)).sum()),
            "{path}"
        );
    }
}
