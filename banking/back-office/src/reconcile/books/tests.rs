//! Books as banks, wallets and accounting programs export them.

use super::*;
use crate::reconcile::parties::Owners;
use syndic_types::instruction::Actor;

fn read_with(bytes: &[u8], arguments: BooksArguments) -> Result<Books, String> {
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(file.path(), bytes).unwrap();
    BooksArguments { books: file.path().to_owned(), ..arguments }.read("EUR".parse().unwrap())
}

fn read(text: &str) -> Result<Books, String> {
    read_with(text.as_bytes(), BooksArguments::default())
}

/// Each record as its day, amount, reference, account and counterparty, and then each balance.
fn summary(books: &Books) -> Vec<String> {
    let party = |party: Option<_>| party.map_or("-", |party| books.parties.text(party));
    let records = books.records.iter().map(|record| {
        let day = record.date.map_or(0, |date| date.day());
        let reference = &record.references.shown;
        format!("{day} {} {reference} {} {}", record.amount, party(record.account), party(record.counterparty))
    });
    let balances = books.balances.iter().map(|balance| format!("{:?} {}", balance.moment, balance.amount));
    records.chain(balances).collect()
}

/// Checks a text as it is, and as Windows programs save it.
#[track_caller]
fn check(text: &str, expected: &[&str]) {
    let windows = text.replace('\n', "\r\n");
    let wide: Vec<u8> = format!("\u{feff}{windows}").encode_utf16().flat_map(u16::to_le_bytes).collect();
    for bytes in [text.as_bytes().to_vec(), format!("\u{feff}{windows}\r\n\r\n").into_bytes(), wide] {
        assert_eq!(summary(&read_with(&bytes, BooksArguments::default()).unwrap()), expected, "{text}");
    }
}

const MT940: &str = "{1:F01BANK}{4:\n:20:A\n:25:NL91ABNA0417164300EUR\n:28C:1/1\n:60F:C261130EUR100,\n\
    :61:2612011202D25,5NTRFNONREF//B1\n:86:/EREF/INV/\n7/BENM/CD37-101/NAME/Ann/REMI/Rent\n\
    :61:261203RDR5,00NRTIR-2\n:86:Returned\n\
    :61:261204C1,NTRFNONREF\n:86:166?00GUTSCHRIFT?20EREF+E-\n?213?22SVWZ+Miete?31DE89370400440532013000\n\
    :62F:C261204EUR80,50\n-}\n";

const BAI2: &str = "01,BANK,US,261202,0800,1,,,2/\n02,US,BANK,1,261201,2400,USD,2/\n03,77,,010,10000,,/\n88,015,8450,,/\n\
    16,495,2550,S,1,2,3,B1,INV-7,Rent, and more\n16,195,1000,0,B2,/\n88,paid INV-8\n16,890,,,,,A message\n\
    49,22000,7/\n98,22000,1,9/\n99,22000,1,11/\n";

#[test]
fn mt940_is_read_with_the_references_and_accounts_in_its_texts() {
    let expected = [
        "2 -25.5 INV/7 NL91ABNA0417164300 CD37-101",
        "3 5 R-2 NL91ABNA0417164300 -",
        "4 1 E-3 NL91ABNA0417164300 DE89370400440532013000",
        "Opening 100",
        "Closing 80.5",
    ];
    check(MT940, &expected);
    assert!(read(MT940.split(":62F:").next().unwrap()).unwrap_err().contains("line 5: this statement has no closing"));
    assert!(
        read(&MT940.replace("261203", "261303")).unwrap_err().contains("line 9, field 61: invalid date \"261303\"")
    );
    assert!(read(&MT940.replace("Returned", &"x\n".repeat(9_000))).unwrap_err().contains("longer than the limit"));
}

#[test]
fn bai2_is_read_with_its_continuations_and_control_totals() {
    let expected = ["1 -25.5 INV-7 77 -", "1 10 INV-8 77 -", "Opening 100", "Closing 84.5"];
    check(BAI2, &expected);
    check(&BAI2.replace("/\n", "/,,,\n").replace("\n0", "\n"), &expected);
    assert!(read(BAI2).unwrap().wrong_totals.is_empty());
    assert_eq!(read(&BAI2.replace(",2550,", ",2551,")).unwrap().wrong_totals.len(), 1);
    assert_eq!(summary(&read(&BAI2.replace("USD", "JPY")).unwrap())[0], "1 -2550 INV-7 77 -");
    assert!(read(BAI2.split("98,").next().unwrap()).unwrap_err().contains("cut off"));
}

#[test]
fn camt_is_read_with_its_account_balances_and_counterparties() {
    let balance = |code: &str, amount: u32, day: &str| {
        format!(
            "<Bal><Tp><CdOrPrtry><Cd>{code}</Cd></CdOrPrtry></Tp><Amt Ccy=\"EUR\">{amount}</Amt>\
             <CdtDbtInd>CRDT</CdtDbtInd><Dt><Dt>2026-12-{day}</Dt></Dt></Bal>"
        )
    };
    let entry = |side: &str, more: &str| {
        format!(
            "<Ntry><Amt Ccy=\"EUR\">5</Amt><CdtDbtInd>{side}</CdtDbtInd><BookgDt><Dt>2026-12-01</Dt></BookgDt><NtryDtls>\
             <TxDtls><RltdPties><CdtrAcct><Id><IBAN>B</IBAN></Id></CdtrAcct></RltdPties>{more}</TxDtls></NtryDtls></Ntry>"
        )
    };
    let parts = [
        balance("OPBD", 10, "01"),
        balance("CLBD", 11, "02"),
        balance("CLAV", 12, "02"),
        entry("DBIT", "<RmtInf><Strd><CdtrRefInf><Ref>RF18539007547034</Ref></CdtrRefInf></Strd></RmtInf>"),
        entry("CRDT", "<Refs><EndToEndId>E</EndToEndId></Refs><RtrInf><Rsn><Cd>AC04</Cd></Rsn></RtrInf>"),
    ];
    for (created, closing) in [("03", "Closing 11"), ("02", "Interim 11")] {
        let text = format!(
            "<Document xmlns=\"urn:x:camt.053.001.08\"><B><Stmt><CreDtTm>2026-12-{created}T10:00:00</CreDtTm>\
             <Acct><Id><IBAN>A</IBAN></Id></Acct>{}</Stmt></B></Document>",
            parts.concat()
        );
        assert_eq!(summary(&read(&text).unwrap()), ["1 -5 RF18539007547034 A B", "1 5 E A B", "Opening 10", closing]);
    }
}

#[test]
fn balance_rows_and_running_balances_are_read_in_any_order() {
    let [opening, first, second, closing] = [
        ",,Opening balance,,,10.00\n",
        "2026-12-01,A,Sale,,5.00,15.00\n",
        "2026-12-01,B,Fee,1.00,,14.00\n",
        ",,Closing balance,,,14.00\n",
    ];
    let headings = "Date,Reference,Description,Debit,Credit,Balance\n";
    check(
        &[headings, opening, first, second, closing].concat(),
        &["1 5 A - -", "1 -1 B - -", "Opening 10", "Closing 14", "Running 14"],
    );
    check(
        &[headings, closing, second, first, opening].concat(),
        &["1 -1 B - -", "1 5 A - -", "Closing 14", "Opening 10", "Running 14"],
    );
}

#[test]
fn the_conventions_of_chinese_bills_are_recognised() {
    let personal = "导出信息：\n交易时间,收/支,金额(元),交易状态,商家订单号\n2026-12-01 10:00:00,支出,¥9.50(已退款2.00),交易成功,\"A\"\t\n\
        2026-12-02 10:00:00,不计收支,2.00,退款成功,A\n2026-12-03 10:00:00,/,7.00,提现已到账,/\n2026-12-04 10:00:00,支出,3.00,交易失败,B\n";
    check(personal, &["1 -9.5 A - -", "2 2 A - -"]);
    let wechat = "交易时间,商户订单号,交易状态,货币种类,应结订单金额,退款金额\n`2026-12-01 10:00:00,`A,`SUCCESS,`CNY,`9.50,`0.00\n\
        `2026-12-02 10:00:00,`A,`REFUND,`CNY,`0.00,`2.00\n总交易单数,应结订单总金额,退款总金额\n`2,`9.50,`2.00\n";
    check(wechat, &["1 9.5 A - -", "2 -2 A - -"]);
    let alipay = "#支付宝账务明细查询\n商户订单号,发生时间,收入金额（+元）,支出金额（-元）\nA\t,2026-12-01 10:00:00,0.00,-9.50\n#-----\n#支出合计：1笔，共-9.50元\n";
    check(alipay, &["1 -9.5 A - -"]);
    let bank = "交易日期,交易金额(收入),交易金额(支出),记账金额(收入),记账金额(支出),记账币种\n2026-12-01,-,1.00,,7.10,人民币\n人民币合计,,,,7.10,\n";
    check(bank, &["1 -7.1  - -"]);
    let (gbk, ..) = encoding_rs::GBK.encode(bank);
    let books = read_with(&gbk, BooksArguments::default()).unwrap();
    assert_eq!((books.records[0].asset.as_str(), books.wrong_totals.len()), ("CNY", 0));
}

#[test]
fn a_table_without_a_header_row_is_read_with_a_warning() {
    let books = read("12/01/2026,SHOP,1.50,,8.50\n12/02/2026,PAY,,2.00,10.50\n").unwrap();
    assert_eq!(summary(&books), ["1 -1.5  - -", "2 2  - -", "Running 8.5", "Running 10.5"]);
    assert!(books.remarks[0].contains("month first"));
    assert!(read("Day,Text,Figure\n2026-12-01,SHOP,1.50\n").unwrap_err().contains("among Day, Text, Figure"));
}

#[test]
fn a_data_row_with_a_word_such_as_deposit_is_no_header() {
    check("2026-12-01,Deposit,7.00\n2026-12-02,Withdrawal,-2.00\n", &["1 7  - -", "2 -2  - -"]);
    check("2026-12-01,Shop,-2.00\n2026-12-02,Deposit,7.00\n", &["1 -2  - -", "2 7  - -"]);
    check("Date,Amount,2026\n2026-12-01,7.00,x\n", &["1 7  - -"]);
    for (text, expected) in [
        ("2026-12-01,7.00,CREDIT,A\n2026-12-02,-2.00,DEBIT,B\n", "no header row was recognised (line 1 has"),
        ("Tag;Wert;Seite\n01.12.2026;7,00;Haben\n02.12.2026;-2,00;Soll\n", "among Tag, Wert, Seite: name it"),
    ] {
        let error = read(text).unwrap_err();
        assert!(error.contains(expected) && !error.contains("--skip-bad"), "{error}");
    }
}

#[test]
fn the_german_export_of_paypal_is_read_without_its_memo_rows() {
    let text = "Datum;Name;Status;Währung;Brutto;Gebühr;Netto;Rechnungsnummer;Betreff;Auswirkung auf Guthaben\n\
        01.12.2026;Ann;Abgeschlossen;EUR;1.200,00;-10,50;1.189,50;A;Bild;Haben\n\
        02.12.2026;Ben;Abgeschlossen;EUR;-6,99;0,00;-6,99;B;;Memo\n\
        02.12.2026;Ben;Abgeschlossen;EUR;-6,99;0,00;-6,99;B;;Soll\n\
        03.12.2026;Ben;Entfernt;EUR;-1,00;0,00;-1,00;C;;Soll\n";
    check(text, &["1 1200 A - -", "2 -6.99 B - -"]);
}

#[test]
fn the_references_and_texts_of_banks_are_read_unless_a_better_column_has_them() {
    for heading in ["Buchungstext", "Transaction Description", "Kundenreferenz (End-to-End)"] {
        check(&format!("Datum;Betrag;{heading}\n01.12.2026;5,00;INV-7\n"), &["1 5 INV-7 - -"]);
    }
    assert!(read("Betrag;Kundenreferenz (End-to-End)\n5,00;INV-7\n").unwrap().has_end_to_end_ids);
    check("Betrag;Buchungstext;Verwendungszweck\n5,00;X-1;INV-7\n", &["0 5 INV-7 - -"]);
}

#[test]
fn a_payment_that_was_not_made_is_left_out_and_one_that_came_back_is_noted() {
    let books = read("Amount,State\n1,COMPLETED\n2,REVERTED\n3,Expired\n4,REVERSED\n").unwrap();
    assert_eq!(summary(&books), ["0 1  - -", "0 4  - -"]);
    assert_eq!(books.undone, [5]);
    assert!(read("Amount,Status,State\n1,Booked,Expired\n").unwrap_err().starts_with("line 2, column State"));
}

#[test]
fn a_bad_row_stops_the_reading_unless_it_is_to_be_skipped() {
    let text = "Date,Reference,Amount\n2026-12-01,A,five\n2026-12-01,B,-5.00\n2026-13-01,C,1.00\n";
    assert!(read(text).unwrap_err().starts_with("line 2, column Amount: invalid amount \"five\""));
    let books = read_with(text.as_bytes(), BooksArguments { skip_bad: true, ..BooksArguments::default() }).unwrap();
    assert_eq!((summary(&books), books.skipped.count), (vec!["1 -5 B - -".to_owned()], 2));
    assert!(read("OFXHEADER:100\n").unwrap_err().contains("OFX"));
}

#[test]
fn the_account_being_reconciled_is_told_from_the_other_party() {
    let attributed = |text: &str, scope: Actor| -> Result<Vec<String>, String> {
        let mut books = read(text).unwrap();
        books.attribute(scope, &Owners::new(), false, false).map(|()| summary(&books))
    };
    let [ann, ben] = ["CD37-101", "CD10-102"].map(|id| Actor::Account(id.parse().unwrap()));
    let payments = "Reference,Payer,Payee,Amount\nA,CD37-101,CD10-102,5\n";
    assert_eq!(attributed(payments, ann).unwrap(), ["0 5 A CD37-101 CD10-102"]);
    assert_eq!(attributed(payments, ben).unwrap(), ["0 5 A CD10-102 CD37-101"]);
    assert_eq!(attributed("Reference,Account,Amount\nA,CD10-102,5\n", ann).unwrap(), ["0 5 A CD37-101 CD10-102"]);
    let statement = BAI2.replace(",77,", ",CD37-101,");
    assert_eq!(attributed(&statement, ann).unwrap().len(), 4);
    assert_eq!(attributed(&statement, ben).unwrap_err(), "this is a statement of CD37-101, not of account CD10-102");
}

#[test]
fn an_interim_balance_covers_its_own_day() {
    let books = read(":20:X\n:25:A\n:28C:1\n:60F:C261201EUR0,00\n:62M:C261201EUR0,00\n-\n").unwrap();
    assert_eq!(books.balances[1].last_day(), Date::new(2026, 12, 1).ok());
}

#[test]
fn currencies_and_units_count_wherever_they_are_stated() {
    let first = |title: &str, heading: &str, amount: &str| {
        let books = read(&format!("{title}Date,Reference,{heading}\n2026-12-01,A,{amount}\n"))?;
        books.check_currency_signs(books.records[0].asset)?;
        Ok::<_, String>(format!("{} {}", books.records[0].amount, books.records[0].asset))
    };
    for (title, heading, amount, expected) in [
        ("", "Amount", "5.00 USD", "5 USD"),
        ("", "Amount", "5.00 IDR", "5 IDR"),
        ("", "Amount", "25.00 DR", "-25 EUR"),
        ("", "Amount", "25.00CR", "25 EUR"),
        ("", "Amount (cents)", "250", "2.5 EUR"),
        ("", "金额（万元）", "1.50", "15000 CNY"),
        ("Currency: USD\n", "Amount", "5.00", "5 USD"),
        ("Amounts in thousands\n", "Amount", "5.00", "5000 EUR"),
    ] {
        assert_eq!(first(title, heading, amount).unwrap(), expected, "{title} {heading} {amount}");
    }
    assert!(first("", "Amount (USD)", "5.00 CHF").unwrap_err().contains("states another currency"));
    assert!(first("", "Amount", "$5.00").unwrap_err().contains("another currency than EUR"));
}

#[test]
fn a_reversal_keeps_its_sign() {
    let amounts = |headings: &str, rows: &[&str]| {
        let rows = Vec::from_iter(rows.iter().map(|row| format!("2026-12-01,A,{row}\n")));
        let books = read(&format!("Date,Reference,{headings}\n{}", rows.concat())).unwrap();
        Vec::from_iter(books.records.iter().map(|record| record.amount.to_string())).join(" ")
    };
    assert_eq!(amounts("Amount,Direction", &["9,C", "-6,C", "5,D", "-5,D"]), "9 -6 -5 5");
    assert_eq!(amounts("Amount,Direction", &["9,C", "-5,D"]), "9 -5");
    assert_eq!(amounts("Debit,Credit", &["5,", "-5,", ",9"]), "-5 5 9");
    assert_eq!(amounts("Debit,Credit", &["-5,", "-4,", "4,"]), "-5 -4 4");
}

#[test]
fn records_outside_the_asset_or_the_period_are_counted() {
    let text = "Date,Reference,Amount,Currency\n2026-12-01,A,1,EUR\n2026-12-01,B,1,USD\n2062-12-01,C,1,EUR\n";
    let mut books = read(text).unwrap();
    books.select("EUR".parse().ok(), None, Date::new(2026, 12, 1).ok());
    assert_eq!((books.records.len(), books.left_out), (1, 2));
    assert!(books.remarks.last().unwrap().ends_with("left out, the first on line 4"));
}

#[test]
fn summaries_and_trailers_are_checked() {
    let lines = |text: &str| Vec::from_iter(read(text).unwrap().wrong_totals.iter().map(|total| total.line));
    assert_eq!(lines(&BAI2.replace("98,22000", "98,1").replace("99,22000", "99,1")), [10]);
    assert_eq!(lines(&BAI2.replace("99,22000", "99,1")), [11]);
    let summed = BAI2.replace("8450,,/", "8450,,,100,1000,1,,400,2550,1,/").replace("22000", "25550");
    assert!(lines(&summed).is_empty());
    assert_eq!(lines(&summed.replace("100,1000", "100,1001").replace("400,2550", "400,2549")), [3, 3]);
    let camt = "<Document xmlns=\"urn:x:camt.053.001.08\"><B><Stmt><TxsSummry><TtlCdtNtries><NbOfNtries>1</NbOfNtries>\n\
        <Sum>5</Sum></TtlCdtNtries></TxsSummry><Ntry><Amt Ccy=\"EUR\">5</Amt><CdtDbtInd>CRDT</CdtDbtInd></Ntry></Stmt></B></Document>";
    assert!(lines(camt).is_empty());
    assert_eq!(lines(&camt.replace("<Sum>5", "<Sum>9")), [2]);
}

#[test]
fn a_slip_in_the_running_balance_belongs_to_its_own_row() {
    let rows = ["A,100,100", "B,40,141", "C,60,201", "D,-25,176"].map(|row| format!("2026-12-01,{row}\n"));
    let books = read(&format!("Date,Reference,Amount,Balance\n{}", rows.concat())).unwrap();
    let found = Vec::from_iter(books.balances.iter().map(|balance| format!("{} {}", balance.line, balance.amount)));
    assert_eq!(found, ["2 175", "3 176"]);
}

#[test]
fn bai2_records_may_share_a_line_and_a_text_may_be_broken() {
    let expected = ["1 -25.5 INV-7 77 -", "1 10 INV-8 77 -", "Opening 100", "Closing 84.5"];
    check(&BAI2.replace("/\n", "/  "), &expected);
    check(&BAI2.replace("and more", "and\nmore/"), &expected);
    check(&BAI2.replace("and more", "due 11/16,2026, flat 3 / 02,left"), &expected);
}

#[test]
fn french_headings_and_currencies_in_lower_case_are_read() {
    let books = read("Date comptable;Référence;Débit;Crédit;Devise;Rayon\n01.12.2026;A;4,50;;dem;Nord\n").unwrap();
    assert_eq!(summary(&books), ["1 -4.5 A - -"]);
    assert_eq!(books.records[0].asset.as_str(), "DEM");
    assert_eq!(books.unused_columns, ["Rayon"]);
}

/// The amounts of books whose rows are separated by `|`.
fn amounts_of(rows: &str, arguments: BooksArguments) -> Result<String, String> {
    let books = read_with(rows.replace('|', "\n").as_bytes(), arguments)?;
    Ok(Vec::from_iter(books.records.iter().map(|record| record.amount.to_string())).join(" "))
}

#[test]
fn directions_are_found_by_content_and_harmless_columns_change_nothing() {
    for (rows, expected) in [
        ("Amount,Movement|5,debit|7,credit", "-5 7"),
        ("Amount,Type|5,D|7,C", "-5 7"),
        ("金额,借贷|5,借 Dr|7,贷 Cr", "-5 7"),
        ("Amount,Grade|5,D|7,C", "5 7"),
        ("Amount,Card type|5,debit|7,credit", "5 7"),
        ("Debit,Credit,Total|5,,95|,7,102", "-5 7"),
        ("Amount,Fee,Net|9,1,8", "9"),
        ("Amount,Net,Tax,Amount due,Paid|9,8,1,0.00,1", "9"),
        ("Amount,Asset,sent_amount,sent_asset|9,EUR,11,USD", "9"),
        ("摘要,入账金额|(消费)书店,5|(还款)转账,-7", "-5 7"),
        ("摘要,入账币种/金额|消费 书店,CNY 5|退货 书店,CNY 2", "-5 2"),
        ("摘要,入账金额|消费,-5|还款,-7|工资,20", "-5 -7 20"),
        ("Description,Amount|Bookshop,5|PAYMENT - THANK YOU,-7", "-5 7"),
    ] {
        assert_eq!(amounts_of(rows, BooksArguments::default()).unwrap(), expected, "{rows}");
    }
    assert!(read("Amount,Voided\n5,no\n6,yes\n").unwrap_err().starts_with("line 3, column Voided"));
}

#[test]
fn a_card_bill_takes_the_year_from_its_title() {
    let books = read("信用卡账单 2027年1月\n交易日,摘要,人民币金额\n12/28,还款,-7.00\n01/04,书店,5.00\n").unwrap();
    let found = books.records.iter().map(|record| format!("{} {}", record.date.unwrap(), record.amount));
    assert_eq!(Vec::from_iter(found), ["2026-12-28 7", "2027-01-04 -5"]);
}

#[test]
fn a_fee_raises_a_debit_and_lowers_a_credit() {
    let charged = |rows: &str, only: Option<Side>| {
        let column = vec![("fee".to_owned(), "Cost".to_owned())];
        amounts_of(&format!("Amount,Cost|{rows}"), BooksArguments { column, only, ..BooksArguments::default() })
    };
    assert_eq!(charged("-20,1|30,2|0,3", None).unwrap(), "-21 28 -3");
    assert_eq!(charged("-20,-1|30,-2|-30,2", None).unwrap(), "-21 28 -28");
    assert_eq!([Side::Debits, Side::Credits].map(|side| charged("20,1", Some(side)).unwrap()), ["21", "19"]);
    assert!(charged("20,1", None).unwrap_err().contains("--only debits"));
}

#[test]
#[ignore = "needs data"]
fn public_bank_and_wallet_exports_load_without_options() {
    let expected = [
        ("abc-debit.csv", 4, "-2355.88"),
        ("alipay.csv", 8, "222082.89"),
        ("boc-debit.csv", 17, "426.70"),
        ("cmb-debit.csv", 5, "-779.14"),
        ("hsbchk-debit.csv", 10, "21978.95"),
        ("icbc-credit.csv", 9, "4257.88"),
        ("icbc-debit.csv", 11, "-1399.34"),
        ("jd.csv", 23, "-1648.43"),
        ("mt940-abnamro.sta", 10, "-345.93"),
        ("mt940-generic.sta", 2, "-20.00"),
        ("mt940-ing.sta", 7, "-45.59"),
        ("mt940-postfinance.sta", 4, "159.40"),
        ("mt940-rabobank-iban.sta", 4, "-70.00"),
        ("mt940-rabobank.sta", 5, "-1589.09"),
        ("td.csv", 9, "13.06"),
        ("wechat.csv", 16, "-2876.04"),
    ];
    for (name, count, sum) in expected {
        let arguments =
            BooksArguments { books: syndic_testkit::data(&format!("bank-exports/{name}")), ..Default::default() };
        let books = arguments.read("CNY".parse().unwrap()).unwrap_or_else(|error| panic!("{name}: {error}"));
        let total = books.records.iter().fold(Decimal::ZERO, |sum, record| sum + record.amount);
        assert_eq!((books.records.len(), format!("{total:.2}").as_str()), (count, sum), "{name}");
        assert!(books.has_signs && books.records.iter().all(|record| record.date.is_some()), "{name}");
    }
}

#[test]
fn a_dutch_direction_and_a_german_currency_without_umlaut_are_read() {
    let books =
        read("Date,Reference,Amount,CreditDebet,Waehrung\n2026-12-01,A,5.00,D,EUR\n2026-12-02,B,7.00,C,USD\n").unwrap();
    let records = books.records.iter().map(|record| format!("{} {}", record.amount, record.asset));
    assert_eq!(records.collect::<Vec<_>>(), ["-5 EUR", "7 USD"]);
}
