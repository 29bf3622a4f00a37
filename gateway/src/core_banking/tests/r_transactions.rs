//! Returns, recalls and their answers between two core systems with line version 3.

use super::rig::{
    Database, Gateway, account, banks, camt_029, camt_056, closing, codes, order, output_of, pacs_008, script, uetr,
};
use crate::books::{Books, CANCELLED, Outcome, Unsettled};
use reqwest::Method;
use std::process::Command;
use syndic_iso20022::interbank::{self as iso, Kind};
use syndic_testkit::data;

/// Prints each element of a sent transaction that the received one lacks, with an XML parser that is not ours. A gateway
/// gives each core system the message id that it knows, and the day of the settlement.
const COMPARE: &str = "
import sys, collections, xml.etree.ElementTree as tree
def leaves(e, path=''):
    path += '/' + e.tag.split('}')[-1]
    return [x for c in e for x in leaves(c, path)] or [(path, str(e.attrib), (e.text or '').strip())]
def read(name, settled=None):
    found = [e for e in tree.parse(name).iter() if e.tag.split('}')[-1] in ('TxInf', 'TxInfAndSts', 'Sts')]
    for date in (d for e in found for d in e.findall('{*}IntrBkSttlmDt') if settled): date.text = settled
    return collections.Counter(x for e in found for x in leaves(e) if '/OrgnlGrpInf/OrgnlMsg' not in x[0])
for sent, received in zip(sys.argv[1::2], sys.argv[2::2]):
    for lost in read(sent, '2027-01-15') - read(received): print(sent, ascii(lost))";

fn recall(subject: &str) -> String {
    let case = "<Case><Id>CASE-77</Id><Cretr><Pty><Nm>Desk</Nm></Pty></Cretr></Case>";
    format!(
        "<Document xmlns='urn:iso:std:iso:20022:tech:xsd:camt.056.001.08'><FIToFIPmtCxlReq><Assgnmt><Id>A1</Id></Assgnmt>
        <Undrlyg><TxInf>{case}{subject}<CxlRsnInf><Rsn><Cd>FRAD</Cd></Rsn></CxlRsnInf></TxInf></Undrlyg>
        </FIToFIPmtCxlReq></Document>"
    )
}

fn return_by(ids: &str) -> String {
    format!(
        "<Document xmlns='urn:iso:std:iso:20022:tech:xsd:pacs.004.001.09'><PmtRtr>
        <GrpHdr><MsgId>R1</MsgId><NbOfTxs>1</NbOfTxs></GrpHdr><TxInf>{ids}
        <RtrdIntrBkSttlmAmt Ccy='EUR'>12.50</RtrdIntrBkSttlmAmt><CompstnAmt Ccy='EUR'>0.10</CompstnAmt></TxInf></PmtRtr></Document>"
    )
}

async fn pay(sender: &Gateway, receiver: &Gateway, payment: &iso::Transaction) {
    assert_eq!(sender.submit(pacs_008(payment)).await, "200 ACTC");
    sender.send_last(receiver).await;
}

#[tokio::test]
async fn any_unique_ids_name_a_payment_and_a_recall_cancels_one_that_has_not_left() {
    let database = Database::new();
    let (sender, receiver) = database.newest_pair("first", &[]).await;
    let rent = |number: u8| iso::Transaction {
        end_to_end_id: "RENT".to_owned(),
        transaction_id: format!("T{number}"),
        ..order(number)
    };
    let (reference, second) = ("<OrgnlEndToEndId>RENT</OrgnlEndToEndId>", "<OrgnlTxId>T2</OrgnlTxId>");
    pay(&sender, &receiver, &rent(1)).await;
    assert!(sender.documents().await[0].contains(">12.5</IntrBkSttlmAmt>"));
    assert!(sender.documents().await[0].contains("<IntrBkSttlmDt>2027-01-15<"));
    let of_amount = |amount: &str| format!("{reference}<OrgnlIntrBkSttlmAmt Ccy='EUR'>{amount}</OrgnlIntrBkSttlmAmt>");
    assert_eq!(receiver.submit(return_by(&of_amount("50"))).await, "200 RJCT NOOR");
    assert_eq!(sender.submit(recall(&of_amount("50"))).await, "200 RJCT NOOR");
    assert_eq!(receiver.submit(return_by(&of_amount("12.50"))).await, "200 ACTC");
    assert_eq!(receiver.submit(camt_029(1)).await, "200 RJCT ARDT");
    let returned = receiver.send_last(&sender).await;
    assert!(returned.contains(">0.10</CompstnAmt>") && returned.contains(&uetr(1).to_string()), "{returned}");
    pay(&sender, &receiver, &rent(2)).await;
    // The first return is repeated, and must not be reported as rejected.
    assert_eq!(receiver.submit(return_by(reference)).await, "200 PDNG NARR");
    assert_eq!(sender.submit(recall("<OrgnlTxId>T9</OrgnlTxId>")).await, "200 RJCT NOOR");
    assert_eq!(sender.submit(recall(&format!("{second}<Novel>1</Novel>"))).await, "200 RJCT CH17");
    assert_eq!(sender.submit(recall(&format!("{reference}{second}"))).await, "200 ACTC");
    let arrived = sender.send_last(&receiver).await;
    assert!(arrived.contains("CASE-77") && arrived.contains(&uetr(2).to_string()), "{arrived}");

    assert_eq!(sender.submit(pacs_008(&order(3))).await, "200 ACTC");
    assert_eq!(sender.submit(camt_056(3, "C3")).await, "200 ACTC");
    let queue = sender.queued().await.split_off(3);
    let (payment, asked) = (&queue[0], queue[1].mark.position);
    let cancelled = sender.books.cancelled(&[(payment.mark.position, &payment.line)]).await.unwrap();
    assert_eq!(Vec::from_iter(cancelled), [uetr(3)]);
    for (own, state) in queue.iter().zip([Unsettled::Waiting(payment.mark.position), Unsettled::Returned]) {
        assert_eq!(Vec::from_iter(sender.books.unsettled_recalls(&queue).await.unwrap()), [(asked, state)]);
        sender.books.conclude(&closing("AB", "CD", 9), &[(own.clone(), Outcome::Returned(CANCELLED))]).await.unwrap();
    }
    let documents = sender.documents().await;
    let [.., rejected, confirmed] = &documents[..] else { panic!("{documents:?}") };
    assert!(codes(rejected) == "RJCT CUST" && confirmed.contains("<Conf>CNCL<"), "{rejected}{confirmed}");
    assert_eq!(sender.submit(camt_056(3, "C3")).await, "200 ACSC AM05");

    // An older bank gets the recall, and its sender is told what that lacks.
    pay(&sender, &receiver, &rent(4)).await;
    sender.books.note_directory(&banks(&[], &["AB"])).await.unwrap();
    let (_, answer) = sender.request(Method::POST, "inbox", recall("<OrgnlTxId>T4</OrgnlTxId>")).await;
    assert!(codes(&answer) == "ACTC NARR" && answer.contains("Case is left out"), "{answer}");
    assert!(sender.queued().await.pop().unwrap().line.details.is_empty());
}

/// A document with another content in each element of a name.
fn with(document: &str, name: &str, content: &str) -> String {
    let mut parts = document.split(&format!("</{name}>")).map(str::to_owned).collect::<Vec<_>>();
    let last = parts.pop().unwrap();
    let start = |part: &String| part.rfind(&format!("<{name}>")).or(part.rfind(&format!("<{name} "))).unwrap();
    parts.iter().map(|part| format!("{}{content}", &part[..start(part)])).collect::<String>() + &last
}

/// A document whose elements have no namespace prefix.
fn without_prefix(document: &str) -> String {
    let Some((before, _)) = document.split_once(":Document ") else { return document.to_owned() };
    let prefix = before.rsplit('<').next().unwrap();
    let plain = document.replace(&format!("<{prefix}:"), "<").replace(&format!("</{prefix}:"), "</");
    plain.replace(&format!("xmlns:{prefix}="), "xmlns=")
}

#[tokio::test]
#[ignore = "needs data"]
async fn real_returns_recalls_and_answers_arrive_element_for_element() {
    let database = Database::new();
    let (sender, receiver) = database.newest_pair("first", &[]).await;
    let (received, mut files) = (database.directory.path().join("received"), Vec::new());
    std::fs::create_dir(&received).unwrap();
    let mut refused = Vec::new();
    let index = std::fs::read_to_string(data("iso20022/index.csv")).unwrap();
    let is_wanted = |row: &&str| [",pacs.004.", ",camt.056.", ",camt.029."].iter().any(|name| row.contains(name));
    for (number, row) in (1..).zip(index.lines().filter(is_wanted)) {
        // Each sample is about a payment of this network, with the sample's own references.
        let file = row.split(',').next().unwrap();
        let mut sample = without_prefix(&std::fs::read_to_string(data(&format!("iso20022/messages/{file}"))).unwrap());
        sample = with(&sample, "OrgnlUETR", &format!("<OrgnlUETR>{}</OrgnlUETR>", uetr(number)));
        for name in ["OrgnlIntrBkSttlmAmt", "RtrdIntrBkSttlmAmt"] {
            sample = with(&sample, name, &format!("<{name} Ccy=\"EUR\">12.50</{name}>"));
        }
        for (name, id) in [("DbtrAcct", account("AB", number.into())), ("CdtrAcct", account("CD", 2))] {
            sample = with(&sample, name, &format!("<{name}><Id><Othr><Id>{id}</Id></Othr></Id></{name}>"));
        }
        let mut message = iso::read_whole(sample.as_bytes()).unwrap();
        let iso::Transaction { end_to_end_id, transaction_id, .. } = message.transactions.remove(0);
        pay(&sender, &receiver, &iso::Transaction { end_to_end_id, transaction_id, ..order(number) }).await;
        let (from, to) = if message.kind == Kind::Recall { (&sender, &receiver) } else { (&receiver, &sender) };
        let answer = from.submit(sample.clone()).await;
        if answer != "200 ACTC" {
            refused.push(format!("{file}: {answer}"));
            continue;
        }
        let paths = [database.directory.path(), &received].map(|directory| directory.join(format!("{number}.xml")));
        for (path, text) in paths.iter().zip([sample, from.send_last(to).await]) {
            std::fs::write(path, text).unwrap();
        }
        files.extend(paths);
    }
    let differences = output_of(Command::new("python3").args(["-c", COMPARE]).args(&files));
    assert!(differences.is_empty() && refused.is_empty(), "{differences}{refused:#?}");
    assert!(files.len() >= 2 * 34, "{files:?}");
    output_of(script("check-pacs").arg(&received).arg(data("iso20022/schemas")));
}
