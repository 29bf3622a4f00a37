use super::*;

const UETR: &str = "8a562c67-ca16-48ba-b074-65581be6f011";
const HEADER: Header<'static> = Header { id: "M1", created: "2027-01-04T09:30:00Z" };
const MARKUP: &str = "R&D <Nm>\"x\"</Nm> ]]> '; DROP TABLE inbox; -- 张三";

fn payment() -> Transaction {
    let [street, building, post_code, town, country, other] =
        ["Na Příkopě", "28", "115 03", "Praha", "CZ", "3rd floor"].map(str::to_owned);
    let address = Address { street, building, post_code, town, country, other };
    let [iban, bic, member] = ["DE89370400440532013000", "COBADEFF370", "AB"].map(str::to_owned);
    let debtor = Party { name: MARKUP.to_owned(), address, iban, bic, member, ..Party::default() };
    let [name, account, member] = ["Bob", "CD23-2002", "CD"].map(str::to_owned);
    let creditor = Party { name, account, member, ..Party::default() };
    let [id, transaction_id, end_to_end_id, uetr, currency, settlement_date, remittance] =
        ["I1", "T1", "E1", UETR, "EUR", "2027-01-04", MARKUP].map(str::to_owned);
    let amount = "12.5".parse().unwrap();
    Transaction {
        id,
        transaction_id,
        end_to_end_id,
        uetr,
        amount,
        currency,
        settlement_date,
        debtor,
        creditor,
        remittance,
        ..Transaction::default()
    }
}

fn written(write: impl FnOnce(&mut Vec<u8>) -> std::io::Result<()>) -> String {
    let mut bytes = Vec::new();
    write(&mut bytes).unwrap();
    String::from_utf8(bytes).unwrap()
}

fn transfer() -> String {
    written(|output| write_transfer(output, &HEADER, &payment()))
}

/// The sample with one replacement.
fn changed(from: &str, to: &str) -> String {
    assert!(transfer().contains(from), "{from}");
    transfer().replace(from, to)
}

#[test]
fn a_transfer_is_read_as_it_was_written() {
    let original = Original { name: "pacs.008.001.08".to_owned(), id: "M1".to_owned() };
    let expected = Message { kind: Kind::Transfer, original, transactions: vec![payment()] };
    assert_eq!(read(transfer().as_bytes()), Ok(expected));
}

#[test]
fn a_return_and_a_status_report_name_the_original_payment() {
    let original = Original { name: "pacs.008.001.08".to_owned(), id: "M0".to_owned() };
    let returned = Transaction { reason: "AC04".to_owned(), ..payment() };
    let message = read(written(|output| write_return(output, &HEADER, &original, &returned)).as_bytes()).unwrap();
    let (debtor, creditor, remittance) = Default::default();
    assert_eq!(message.kind, Kind::Return);
    assert_eq!(message.transactions, [Transaction { debtor, creditor, remittance, ..returned.clone() }]);

    let reasons = vec![Fault::new("AC06", MARKUP.repeat(5)), Fault::new("AM05", "")];
    let statuses = [TransactionStatus { transaction: &returned, status: "RJCT", reasons }];
    let message = read(written(|output| write_statuses(output, &HEADER, &original, &statuses)).as_bytes()).unwrap();
    let Transaction { uetr, status, reason, fault, .. } = &message.transactions[0];
    assert_eq!((uetr.as_str(), status.as_str(), reason.as_str(), fault), (UETR, "RJCT", "AC06", &None));
}

#[test]
fn a_defect_of_a_transaction_is_reported_with_its_code() {
    let (name, address) =
        (format!(">{}<", "é".repeat(141)), format!("<AdrLine>{}</AdrLine>", "x".repeat(70)).repeat(2));
    for (from, to, expected) in [
        ("-48ba-", "-18ba-", "CH16: line 15: UETR"),
        ("<EndToEndId>E1</EndToEndId>", "", "CH21: line 10: the transaction has no EndToEndId"),
        (">12.5<", ">12,5<", "AM12"),
        (">12.5<", ">-12.5<", "AM12"),
        (">12.5<", ">12.500001<", "AM12"),
        (">12.5<", ">1234567890123456789<", "AM12"),
        (">12.5<", ">9<ChrgBr/>1<", "CH17"),
        (">Bob<", ">Eve<Nm/>Bob<", "CH16"),
        (" Ccy=\"EUR\"", "", "AM11"),
        ("<ChrgBr>", "<IntrBkSttlmAmt Ccy=\"EUR\">1</IntrBkSttlmAmt><ChrgBr>", "CH17"),
        ("<CdtrAcct><Id>", "<CdtrAcct><Id><IBAN>GB29NWBK60161331926819</IBAN>", "CH17"),
        ("<Nm>Bob</Nm>", "<Nm>Bob</Nm><Nm>Eve</Nm>", "CH17"),
        (">Bob<", name.as_str(), "CH15"),
        (">Bob<", ">B\0b<", "CH16"),
        ("<AdrLine>3rd floor</AdrLine>", address.as_str(), "CH15"),
        (">CZ<", ">Czechia<", "CH16"),
        ("<RmtInf>", "<UltmtCdtr><Nm>Eve</Nm></UltmtCdtr><RmtInf>", "CH17"),
    ] {
        let message = read(changed(from, to).as_bytes()).unwrap();
        let fault = message.transactions[0].fault.as_ref().map(Fault::to_string).unwrap_or_default();
        assert!(fault.starts_with(expected), "{to}: {fault}");
    }
}

#[test]
fn a_defect_of_the_message_rejects_all_of_it() {
    let many = format!("{}<CdtTrfTxInf>", "<CdtTrfTxInf/>".repeat(TRANSACTIONS_MAX));
    for (from, to, code, id) in [
        ("<NbOfTxs>1<", "<NbOfTxs>2<", "AM18", "M1"),
        ("<CdtTrfTxInf>", many.as_str(), "AM18", "M1"),
        ("</NbOfTxs>", "</NbOfTxs><CtrlSum>12.51</CtrlSum>", "AM10", "M1"),
        ("</NbOfTxs>", "</NbOfTxs><TtlIntrBkSttlmAmt Ccy=\"EUR\">1</TtlIntrBkSttlmAmt>", "AM10", "M1"),
        ("</Document>", "", "FF01", "M1"),
        ("CdtTrfTxInf", "TxInf", "FF01", "M1"),
        ("<Document", "<!DOCTYPE a [<!ENTITY b \"c\">]><Document", "FF01", ""),
        ("<MsgId>M1</MsgId>", "", "CH21", ""),
        ("pacs.008", "pacs.009", "AG02", ""),
    ] {
        let refusal = read(changed(from, to).as_bytes()).unwrap_err();
        assert_eq!((refusal.fault.code.as_str(), refusal.original.id.as_str()), (code, id), "{refusal}");
    }
}

#[test]
fn no_prefix_of_a_message_is_accepted() {
    let text = transfer();
    let bytes = text.trim_end().as_bytes();
    assert!((0..bytes.len()).all(|length| read(&bytes[..length]).is_err()));
}

#[test]
fn a_payment_that_the_schema_cannot_hold_is_not_written() {
    for payment in [
        Transaction { amount: "1234567890123456789".parse().unwrap(), ..payment() },
        Transaction { amount: "0.000001".parse().unwrap(), ..payment() },
        Transaction { currency: "EURO".to_owned(), ..payment() },
        Transaction { uetr: UETR.to_uppercase(), ..payment() },
    ] {
        assert!(write_transfer(Vec::new(), &HEADER, &payment).is_err(), "{payment:?}");
        assert!(write_return(Vec::new(), &HEADER, &Original::default(), &payment).is_err(), "{payment:?}");
    }
}

fn whole(message: &str) -> Transaction {
    read_whole(message.as_bytes()).unwrap().transactions.remove(0)
}

#[test]
fn what_the_schema_forbids_is_not_attached() {
    let long = "<RgltryRptg><Dtls>".to_owned() + &"<Inf>x</Inf>".repeat(1_400) + "</Dtls></RgltryRptg>";
    for (more, expected) in [
        ("<AccptncDtTm>2028-02-29T23:59:59.25+14:00</AccptncDtTm><XchgRate>0.0123456789</XchgRate>", ""),
        ("<AccptncDtTm>2100-02-29T00:00:00</AccptncDtTm>", "CH16"),
        ("<XchgRate>123456.123456</XchgRate>", "CH16"),
        ("<InstdAmt>1</InstdAmt>", "AM11"),
        ("<Purp><Cd>SALARY</Cd></Purp>", "CH15"),
        ("<Purp><Cd>SALA</Cd><Prtry>x</Prtry></Purp>", "CH16"),
        ("<Purp>lost<Cd>SALA</Cd></Purp>", "CH16"),
        ("<Purp kind='x'><Cd>SALA</Cd></Purp>", "CH17"),
        ("<Purp><CdtrAcct/></Purp>", "CH17"),
        ("<ChrgBr>DEBT</ChrgBr>", "CH17"),
        ("<ChrgsInf/>", "CH21"),
        ("<InstrForCdtrAgt><Cd>HOLD</Cd></InstrForCdtrAgt>", ""),
        ("<InstrForNxtAgt><Cd>PHOA</Cd></InstrForNxtAgt>", "CH17"),
        (long.as_str(), "CH15"),
    ] {
        let transaction = whole(&changed("<RmtInf>", &format!("{more}<RmtInf>")));
        assert_eq!(transaction.fault.map(|fault| fault.code).unwrap_or_default(), expected, "{more}");
    }
}

#[test]
fn an_older_version_is_attached_in_the_present_form_with_what_it_inherits() {
    let kind = "<PmtTpInf><SvcLvl><Cd>SEPA</Cd></SvcLvl></PmtTpInf>";
    let older =
        changed("</SttlmInf>", &format!("</SttlmInf>{kind}")).replace("BICFI", "BIC").replace("001.08", "001.02");
    let transaction = whole(&older);
    assert_eq!(transaction, whole(&changed("</PmtId>", &format!("</PmtId>{kind}"))));
    assert_eq!(read_attachment(&transaction.attachment.as_ref().unwrap().to_xml()), Some(transaction));
}

#[test]
fn an_attached_payment_states_the_day_on_which_it_settled() {
    let sent = whole(&written(|output| write_transfer(output, &HEADER, &payment())));
    let settled = Transaction { settlement_date: "2031-03-04".to_owned(), ..sent };
    let arrived = written(|output| write_transfer(output, &HEADER, &settled));
    assert!(settled.attachment.is_some() && arrived.contains("<IntrBkSttlmDt>2031-03-04<"), "{arrived}");
    assert_eq!(arrived.matches("<IntrBkSttlmDt>").count(), 1);
}

#[test]
fn address_lines_end_between_words() {
    let mut payment = payment();
    payment.debtor.address.other = format!("{} Rotterdam", "é".repeat(65));
    assert!(written(|output| write_transfer(output, &HEADER, &payment)).contains("<AdrLine>Rotterdam<"));
}

#[test]
fn an_element_of_a_payment_file_arrives_or_is_rejected_or_is_reported_as_left_out() {
    let purpose = |code: &str| format!("<PmtTpInf><CtgyPurp><Cd>{code}</Cd></CtgyPurp></PmtTpInf>");
    let (wages, bonus) = (purpose("SALA"), purpose("BONU"));
    let debtor = "<Dbtr><Nm>Acme</Nm><Id><OrgId><Othr><Id>HRB 17</Id></Othr></OrgId></Id></Dbtr>";
    let level = "<PmtTpInf><SvcLvl><Cd>SEPA</Cd></SvcLvl></PmtTpInf>";
    // The block, the transaction, what the other bank reads, and whether version 1 leaves it out.
    for (block, own, expected) in [
        (wages.as_str(), level, Ok((wages.as_str(), true))),
        (wages.as_str(), bonus.as_str(), Ok((bonus.as_str(), true))),
        (debtor, "<UltmtDbtr><Nm>Parent</Nm></UltmtDbtr>", Ok(("HRB 17</Id></Othr></OrgId></Id></Dbtr>", true))),
        ("", "<Purp><Cd>RENT</Cd></Purp>", Ok(("<Purp><Cd>RENT<", true))),
        (debtor, "<Tax><RefNb>1</RefNb></Tax>", Ok(("<Tax><RefNb>1<", false))),
        (level, "<ChrgBr>SLEV</ChrgBr>", Ok(("</PmtId><IntrBkSttlmAmt", false))),
        ("", "<SplmtryData><Envlp><Note>x</Note></Envlp></SplmtryData>", Err("CH17")),
        ("<Novel>x</Novel>", "", Err("CH17")),
    ] {
        let file = format!(
            "<Document xmlns='urn:iso:std:iso:20022:tech:xsd:pain.001.001.09'><CstmrCdtTrfInitn>
            <PmtInf>{block}<CdtTrfTxInf>{own}</CdtTrfTxInf></PmtInf></CstmrCdtTrfInitn></Document>"
        );
        let mut found = crate::particulars::Particulars::default();
        crate::particulars::read(file.as_bytes(), |_, each| found = each).unwrap();
        let older = found.clone().prepare("", false).map_err(|fault| fault.code);
        assert_eq!(older, expected.map(|(_, is_partial)| is_partial).map_err(str::to_owned), "{file}");
        let Ok((text, _)) = expected else { continue };
        assert_eq!(found.prepare("", true), Ok(false));
        let mut bytes = Vec::new();
        write_transfer(&mut bytes, &HEADER, &Transaction { further_elements: found.further, ..payment() }).unwrap();
        let arrived = read_whole(&bytes).unwrap().transactions.remove(0).attachment.unwrap().to_xml();
        assert!(arrived.contains(text), "{arrived}");
    }
}

#[test]
fn an_attached_recall_keeps_its_elements_but_cannot_name_other_accounts_or_ids() {
    let case = "<Case><Id>CASE-77</Id><Cretr><Pty><Nm>Desk</Nm></Pty></Cretr></Case>";
    let reason = "<CxlRsnInf><Orgtr><Nm>Fraud Desk</Nm></Orgtr><Rsn><Cd>FRAD</Cd></Rsn></CxlRsnInf>";
    let forged = "<OrgnlTxRef><CdtrAcct><Id><Othr><Id>CD00-666</Id></Othr></Id></CdtrAcct></OrgnlTxRef>";
    let recall = |more: &str| {
        let group = "<OrgnlGrpInfAndCxl><OrgnlMsgId>THEIRS</OrgnlMsgId></OrgnlGrpInfAndCxl>";
        let own = format!("<TxInf>{reason}<OrgnlTxId>T9</OrgnlTxId>{forged}{more}</TxInf>");
        whole(&attachment::document_of(
            Kind::Recall,
            &format!("<Assgnmt><Id>A</Id></Assgnmt>{case}<Undrlyg>{group}{own}</Undrlyg>"),
        ))
    };
    let sent = recall("");
    assert_eq!((&sent.fault, sent.original_message_id.as_str()), (&None, "THEIRS"));
    let attached = sent.r_transaction.unwrap().unwrap();
    assert_eq!(attached.further_names(), ["Case", "CxlRsnInf/Orgtr"]);
    let r_transaction = read_r_transaction(Kind::Recall, &attached.to_xml()).unwrap().r_transaction;
    let original = Original { name: "pacs.008.001.08".to_owned(), id: "M0".to_owned() };
    let arrived =
        written(|output| write_recall(output, &HEADER, &original, &Transaction { r_transaction, ..payment() }));
    for text in [case, reason, ">M0<", ">T1<", UETR, ">CD23-2002<"] {
        assert!(arrived.contains(text), "{text} in {arrived}");
    }
    assert!(!arrived.contains("666") && !arrived.contains("T9"), "{arrived}");

    for more in ["<Novel>1</Novel>", "<SplmtryData><Envlp><OrgnlUETR>1</OrgnlUETR></Envlp></SplmtryData>"] {
        let sent = recall(more);
        assert_eq!((sent.fault, sent.r_transaction.unwrap().unwrap_err().code.as_str()), (None, "CH17"));
    }
}
