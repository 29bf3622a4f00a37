//! What one core system sends, the other receives.

use super::rig::{
    Database, account, camt_029, camt_056, channel, closing, codes, incoming, order, output_of, pacs_004_with_id,
    pacs_008, script, uetr,
};
use crate::attachment::{
    document, for_version_1, further_elements, line_of, opaque_payee_iban, structured_remittance, verified,
};
use crate::books::Books;
use reqwest::Method;
use std::process::Command;
use syndic_client::interbank::{Details, Line, Reason, clean_text};
use syndic_testkit::data;

const TAX: &str = "<Strd><TaxRmt><RefNb>VAT-2026-11</RefNb><TtlTaxAmt Ccy=\"EUR\">12.50</TtlTaxAmt></TaxRmt></Strd>";

/// Prints every element of each file's transaction on one line, with an XML parser that is not ours. Every other
/// file is one that was sent, whose settlement date must become the rig's.
const FLATTEN: &str = "
import sys, xml.etree.ElementTree as tree
def flat(e): return e.tag.split('pacs.008')[-1].lstrip('.0123456789}'), e.attrib, [flat(c) for c in e] or e.text
for place, name in enumerate(sys.argv[1:]):
    transaction = tree.parse(name).find('.//{*}CdtTrfTxInf')
    for date in transaction.findall('{*}IntrBkSttlmDt') if place % 2 == 0 else []: date.text = '2027-01-15'
    print(ascii(flat(transaction)))";

/// A payment with an ultimate debtor, two full address lines, tax data and supplementary data.
fn rich(number: u8) -> String {
    let lines = format!("<AdrLine>{:x<70}</AdrLine><AdrLine>{:x<70}</AdrLine>", "Unit ", "Rotterdam ");
    let extra = "<SplmtryData><Envlp><x:Note xmlns:x='urn:example' kind='a&amp;b'> 1 <![CDATA[<2]]></x:Note></Envlp></SplmtryData>";
    pacs_008(&order(number))
        .replace("<Dbtr>", "<UltmtDbtr><Nm>Subsidiary</Nm></UltmtDbtr><InitgPty><Nm>Agent</Nm></InitgPty><Dbtr>")
        .replace("</Dbtr>", &format!("<PstlAdr>{lines}</PstlAdr></Dbtr>"))
        .replace("</FinInstnId>", "<Nm>Bank</Nm></FinInstnId>")
        .replace("</RmtInf>", &format!("{TAX}</RmtInf>{extra}"))
}

#[test]
fn an_iban_that_does_not_show_its_account_counts_only_if_the_shared_ledger_gives_that_account() {
    let mut payment = order(1);
    (payment.creditor.iban, payment.creditor.account) = ("DE89370400440532013000".to_owned(), String::new());
    let sent = syndic_iso20022::interbank::read_whole(pacs_008(&payment).as_bytes()).unwrap().transactions.remove(0);
    let (payer, payee) = (account("AB", 1), account("CD", 2));
    let line = line_of(&sent, uetr(1), syndic_types::numbers::Amount::new(1250), [payer, payee]);
    assert_eq!(opaque_payee_iban(&line), Some(payment.creditor.iban));
    let check = |registered| verified(&line, (channel("AB", "CD").currency, 2), registered).err();
    assert_eq!([None, Some(payer), Some(payee)].map(check), [Some(Reason::FF01), Some(Reason::FF01), None]);
}

#[tokio::test]
async fn screening_sees_the_whole_transaction_and_an_attachment_that_differs_from_its_line_is_rejected() {
    let database = Database::new();
    let (sender, receiver) = database.pair("first", "banks.CD.iban = 'GBkkNWBK601613nnnnnnnn'").await;
    assert_eq!(sender.submit(rich(1)).await, "200 ACTC");
    let line = sender.queued().await.remove(0).line;
    let screened = document(&line, channel("AB", "CD").currency);
    assert_eq!((screened.payer.other.unwrap().len(), screened.ultimate_payer.as_deref()), (142, Some("Subsidiary")));
    assert!(screened.attachment.unwrap().contains(TAX));
    assert_eq!(structured_remittance(&line), TAX);
    // A payee on a ledger gets these, but a payer on one cannot give them.
    let further = further_elements(&line).to_xml();
    assert!(further.starts_with("<InitgPty><Nm>Agent</Nm></InitgPty><SplmtryData>"), "{further}");
    assert_eq!(syndic_iso20022::interbank::FurtherElements::read(&further).unwrap().to_xml(), further);
    let forged = Line { details: Details { further_elements: further, ..Details::default() }, ..line.clone() };
    assert_eq!(receiver.check(&forged).await, Some(Reason::FF01));

    let id = |bank, number| format!("<Othr><Id>{}</Id></Othr>", account(bank, number));
    for (from, to, reason) in [
        (">12.5<", ">1250<", Reason::FF01),
        ("EUR", "USD", Reason::FF01),
        (&uetr(1).to_string(), &uetr(2).to_string(), Reason::FF01),
        (&id("CD", 2), &id("CD", 12), Reason::FF01),
        (&id("AB", 1), &id("EF", 1), Reason::FF01),
        (&id("CD", 2), "<IBAN>DE02120300000000000002</IBAN>", Reason::AC03),
        ("Alice", "Embargoed", Reason::FF01),
        ("Subsidiary", "Embargoed", Reason::FF01),
        ("SLEV", "FREE", Reason::FF01),
        ("<Dbtr>", "<!-- <Dbtr> --><Dbtr>", Reason::FF01),
        ("</CdtTrfTxInf>", &format!("</CdtTrfTxInf>{}", line.details.attachment), Reason::FF01),
        ("Note", "CdtrAcct", Reason::FF01),
    ] {
        let mut changed = line.clone();
        changed.details.attachment = line.details.attachment.replace(from, to);
        assert_eq!(receiver.check(&changed).await, Some(reason), "{to}");
    }
    assert!(sender.send_last(&receiver).await.contains(&line.details.attachment));

    // A derived UETR is the one element that is added.
    assert_eq!(sender.submit(rich(2).replace(&format!("<UETR>{}</UETR>", uetr(2)), "")).await, "200 ACTC");
    let derived = sender.queued().await[1].line.uetr;
    assert!(sender.send_last(&receiver).await.contains(&format!("<UETR>{derived}</UETR></PmtId>")));

    for (number, more, expected) in [
        (3, "", Ok(false)),
        (4, "<Purp><Cd>SALA</Cd></Purp>", Err(Reason::CH17)),
        (6, "<PmtTpInf><CtgyPurp><Cd>SALA</Cd></CtgyPurp></PmtTpInf>", Err(Reason::CH17)),
        (7, "<PmtTpInf><SvcLvl><Cd>SEPA</Cd></SvcLvl></PmtTpInf>", Ok(false)),
        (5, "<UltmtCdtr><Nm>Eve</Nm></UltmtCdtr>", Err(Reason::CH17)),
    ] {
        assert_eq!(
            sender.submit(pacs_008(&order(number)).replace("<RmtInf>", &format!("{more}<RmtInf>"))).await,
            "200 ACTC"
        );
        assert_eq!(for_version_1(&sender.queued().await.pop().unwrap().line).map(|own| own.needs_v2()), expected);
    }
    assert_eq!(for_version_1(&line), Err(Reason::ERIN));

    // A customer of a ledger gives details instead of an attachment.
    sender.open(account("AB", 1)).await;
    let with = |xml: &str| Line {
        details: Details {
            structured_remittance: xml.to_owned(),
            ultimate_payee: clean_text("Child"),
            ..Details::default()
        },
        ..incoming(9, 1)
    };
    assert_eq!(sender.check(&with("</RmtInf><CdtrAcct/><RmtInf>")).await, Some(Reason::FF01));
    assert_eq!(sender.check(&with(TAX)).await, None);
    sender.books.credit(&closing("CD", "AB", 1), &[(0, with(TAX))]).await.unwrap();
    let (_, credit) = sender.outbox().await.pop().unwrap();
    assert_eq!([credit.ultimate_creditor, credit.attachment.unwrap().structured_remittance()], ["Child", TAX]);
}

/// Replaces what is between the first tag that ends in `name>` after `after`, and its end tag.
fn fill(xml: &mut String, after: &str, name: &str, content: impl Fn(&str) -> String) {
    let tag = format!("{name}>");
    let Some(start) = xml.find(after).and_then(|from| Some(from + xml[from..].find(&tag)? + tag.len())) else { return };
    let prefix = xml[xml[..start].rfind('<').unwrap() + 1..start - tag.len()].to_owned();
    let length = xml[start..].find(&format!("</{prefix}{tag}")).unwrap();
    xml.replace_range(start..start + length, &content(&prefix));
}

/// A sample with accounts and a currency of this consortium, and a UETR of its own.
fn addressed(mut xml: String, number: u8) -> String {
    fill(&mut xml, "PmtId>", "UETR", |_| uetr(number).to_string());
    for (name, id) in [("DbtrAcct", account("AB", 1)), ("CdtrAcct", account("CD", 2))] {
        fill(&mut xml, "PmtId>", name, |own| {
            format!("<{own}Id><{own}Othr><{own}Id>{id}</{own}Id></{own}Othr></{own}Id>")
        });
    }
    ["RON", "XAU", "INR"].iter().fold(xml, |xml, code| xml.replace(&format!("Ccy=\"{code}\""), "Ccy=\"EUR\""))
}

#[tokio::test]
#[ignore = "needs data"]
async fn the_transaction_of_every_accepted_sample_arrives_element_for_element() {
    let database = Database::new();
    let banks = "banks.AB.iban = 'BEkk290nnnnnnnnn'\nbanks.CD.iban = 'SEkk500nnnnnnnnnnnnnnnnn'";
    let (sender, receiver) = database.pair("first", banks).await;
    receiver.open(account("CD", 52_504_012_345)).await;
    let index = std::fs::read_to_string(data("iso20022/index.csv")).unwrap();
    let samples = |kind: &'static str| {
        let rows = index.lines().filter_map(|row| row.split_once(',')).filter(move |(_, rest)| rest.starts_with(kind));
        rows.map(|(file, _)| (file, std::fs::read_to_string(data(&format!("iso20022/messages/{file}"))).unwrap()))
    };
    let mut messages = vec![("ours", rich(1))];
    messages.extend(samples("pacs.008").filter(|(file, _)| file.ends_with("MinMax-0023.xml")));
    messages.extend((10..).zip(samples("pacs.008")).map(|(number, (file, xml))| (file, addressed(xml, number))));
    let (directory, mut compared, mut rejected) = (database.directory.path(), Vec::new(), Vec::new());
    for (file, sent) in messages {
        let (_, answer) = sender.request(Method::POST, "inbox", sent.clone()).await;
        if codes(&answer) != "ACTC" {
            eprintln!("{file}: {}", answer.split("AddtlInf").nth(1).unwrap_or_default());
            rejected.push(codes(&answer));
            continue;
        }
        for xml in [sent, sender.send_last(&receiver).await] {
            compared.push(directory.join(format!("{}.xml", compared.len())));
            std::fs::write(compared.last().unwrap(), xml).unwrap();
        }
    }
    let flattened = output_of(Command::new("python3").args(["-c", FLATTEN]).args(&compared));
    let transactions: Vec<&str> = flattened.lines().collect();
    transactions.chunks(2).for_each(|pair| assert_eq!(pair[0], pair[1]));

    // Others' recalls and refusals are about the first payment.
    let mut forwarded = 0;
    for (kind, from, to) in [("camt.056", &sender, &receiver), ("camt.029", &receiver, &sender)] {
        for (file, mut xml) in samples(kind) {
            fill(&mut xml, "TxInf", "OrgnlUETR", |_| uetr(1).to_string());
            match from.submit(xml).await.as_str() {
                // Without line version 3, the answer names each element that stays behind.
                answer if answer.trim_end_matches(" NARR") == "200 ACTC" => {
                    forwarded += usize::from(from.send_last(to).await.contains(kind))
                }
                "200 ACSC AM05" | "200 RCVD NARR" => {}
                other => panic!("{file}: {other}"),
            }
        }
    }
    assert!(forwarded > 0);
    for (message, from, to) in [
        (camt_056(1, "C"), &sender, &receiver),
        (camt_029(1), &receiver, &sender),
        (pacs_004_with_id(1, "5", "R"), &receiver, &sender),
    ] {
        assert_eq!(from.submit(message).await, "200 ACTC");
        from.send_last(to).await;
    }
    let (written, documents) =
        (directory.join("written"), [sender.documents().await, receiver.documents().await].concat());
    std::fs::create_dir(&written).unwrap();
    for (number, document) in documents.iter().enumerate() {
        std::fs::write(written.join(format!("{number}.xml")), document).unwrap();
    }
    assert_eq!(
        output_of(script("check-pacs").arg(&written).arg(data("iso20022/schemas"))).lines().count(),
        documents.len()
    );

    // Five rejected samples are invalid against the schema. The others lack a debtor's account or name, or have a wrong total.
    rejected.sort();
    assert_eq!(
        (transactions.len() / 2, rejected.join(" ").replace("RJCT ", "").as_str()),
        (17, "AC02 AM10 CH16 CH16 CH16 CH16 CH17 RR02 RR02")
    );
}
