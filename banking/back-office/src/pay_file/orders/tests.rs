use super::*;
use crate::pay_file::layout::Layout;
use crate::tables::source::readings;
use crate::tables::workbook::{self, Cell, SheetWriter};
use syndic_payment_files::tables::workbook::Workbook;

pub(crate) const BERKA: &str = r#"
delimiter = ";"
[payer]
institution = "KA"
account_column = "account_id"
[payee]
institution_column = "bank_to"
account_column = "account_to"
[amount]
column = "amount"
asset = "CZK"
[order]
column = "order_id"
[remittance]
column = "k_symbol"
"#;
const HEAD: &str = "order_id;account_id;bank_to;account_to;amount;k_symbol\n";

fn read_text(text: &str) -> Result<OrderFile, String> {
    read_as(text, BERKA)
}

pub(crate) fn reading<'a>(text: &'a str, layout: &str) -> Result<Reading<'a>, String> {
    let layout = Layout::parse(layout).unwrap();
    Reading::by(layout.clone(), readings(text, layout.delimiter(), layout.quote())?)
}

pub(crate) fn read_as(text: &str, layout: &str) -> Result<OrderFile, String> {
    orders_of(&reading(text, layout)?)
}

fn orders_of(reading: &Reading<'_>) -> Result<OrderFile, String> {
    let directory = &Directory::of(["KA", "YZ", "ST"].map(|code| code.parse().unwrap()));
    let known = Known { decimals_of: &|asset| (asset == "CZK").then_some(2), directory, creditor: None, period: None };
    read(reading, &known, || ()).map_err(|fault| fault.to_string())
}

/// A file with one more column than its layout knows, and one row for each of its cells.
fn with_column(heading: &str, cells: &[&str]) -> String {
    let rows: Vec<String> = cells.iter().enumerate().map(|(id, cell)| format!("{id};1;YZ;5;1.00;x;{cell}\n")).collect();
    format!("{};{heading}\n{}", HEAD.trim(), rows.concat())
}

#[test]
fn a_currency_or_unit_above_the_amounts_must_be_that_of_the_layout() {
    let read = |title: &str, heading: &str, unit: &str| {
        let layout = BERKA.replace("column = \"amount\"", &format!("column = {heading:?}\n{unit}"));
        let text = format!("{title}\n{}1;1;YZ;5;350;x\n", HEAD.replace("amount", heading));
        read_as(&text, &layout).map(|file| file.orders[0].amount.get())
    };
    assert_eq!(read("", "Amount (CZK)", ""), Ok(35_000));
    assert_eq!(read("", "Amount (cents)", "unit = '0.01'"), Ok(350));
    assert_eq!(read("Amounts in thousands", "amount", "unit = '1000'"), Ok(35_000_000));
    for (title, heading, unit, expected) in [
        ("", "Amount (USD)", "", "the heading \"Amount (USD)\" on line 2 states another currency than CZK"),
        ("", "Amount (cents)", "", "set unit = \"0.01\""),
        ("", "金额(分)", "unit = '1'", "set unit = \"0.01\""),
        ("", "Amount (minor units)", "", "smallest unit"),
        ("Currency: EUR", "amount", "", "the title \"Currency: EUR\" on line 1"),
        ("单位：万", "amount", "", "set unit = \"10000\""),
    ] {
        let error = read(title, heading, unit).unwrap_err();
        assert!(error.contains(expected), "{error}");
    }
}

#[test]
fn a_column_that_the_layout_lacks_cannot_contradict_an_order() {
    for (heading, cells) in [
        ("Currency", ["czk", "Kč", "", "USD"]),
        ("币种", ["CZK", "CZK", "CZK", "DEM"]),
        ("Unit", ["Sales", "CZK", "", "cents"]),
        ("Payment method", ["SEPA transfer", "TRF", "银行转账", "Bank cheque"]),
        ("Execution date", ["2027-03-01", "ASAP", "", "next week"]),
    ] {
        let text = with_column(heading, &cells);
        let file = read_text(&text).unwrap();
        let [fault] = file.faults.as_slice() else { panic!("{file:?}") };
        assert_eq!((file.orders.len(), fault.line, fault.column.as_str()), (3, 5, heading));
        assert!(fault.reason.contains(cells[3]), "{file:?}");
        assert_eq!(file.unused_columns.is_empty(), heading == "Execution date");
        assert_eq!(read_as(&text, &format!("ignore = [{heading:?}]{BERKA}")).unwrap().orders.len(), 4);
    }
}

#[test]
fn a_layout_reads_dates_names_and_references_that_it_does_not_name() {
    let first = |heading: &str, cells: &[&str]| read_text(&with_column(heading, cells)).unwrap().orders.remove(0);
    let march = Some(Execution::Date(jiff::civil::date(2027, 3, 1)));
    assert_eq!(first("Execution date", &["01/03/2027", "13/03/2027"]).execution, march);
    assert_eq!(first("付款日期", &["03/01/2027", "03/13/2027"]).execution, march);
    assert_eq!(first("Beneficiary name", &["Ann Lee"]).payee_name.as_deref(), Some("Ann Lee"));
    assert_eq!(
        first("Creditor reference", &["RF18 5390 0754 7034"]).remittance.unwrap().as_str(),
        "RF18539007547034 x"
    );
}

#[test]
fn a_workbook_keeps_its_execution_times_and_its_hidden_rows_are_not_paid() {
    let headings: Vec<&str> = HEAD.trim().split(';').chain(["Execution date"]).collect();
    let mut sheet = SheetWriter::new("Orders", &headings).unwrap();
    for id in ["1", "2"] {
        sheet.add([id, "1", "YZ", "5", "2000.00", "x"].map(Cell::Text)).unwrap();
    }
    let format = rust_xlsxwriter::Format::new().set_num_format("yyyy-mm-dd hh:mm");
    sheet.sheet.write_number_with_format(1, 6, 46_447.75, &format).unwrap().set_row_hidden(2).unwrap();
    let workbook = Workbook::open(workbook::bytes_of([sheet]).unwrap()).unwrap();
    let reading = Reading::by(Layout::parse(BERKA).unwrap(), workbook.sheets(None).unwrap()).unwrap();
    let file = orders_of(&reading).unwrap();
    let ([order], [fault]) = (file.orders.as_slice(), file.faults.as_slice()) else { panic!("{file:?}") };
    assert_eq!(order.execution, Some(Execution::Local(jiff::civil::date(2027, 3, 1).at(18, 0, 0, 0))));
    assert!(fault.to_string().starts_with("line 3: the row is hidden"), "{fault}");
}

#[test]
fn what_spreadsheets_put_around_the_rows_changes_no_order() {
    let rows = "1;1;YZ;5;1250.50;x\n2;1;YZ;6;7.00;y\n";
    let content = |text: &str| {
        let file = read_text(text).unwrap();
        assert_eq!(file.faults, [], "{text}");
        file.orders.iter().map(Order::digest).collect::<Vec<_>>()
    };
    for text in [
        format!("sep=,\n{HEAD}{rows}").replace(';', ","),
        format!("Payroll;;\n;;;\n{HEAD};;;;;\n{rows}{HEAD}"),
        format!("{}{rows}", HEAD.replace('\n', ";\n")),
        format!("{HEAD}{}", rows.replace('\n', ";;\n")),
        format!("{HEAD}{rows}Total;;;;1257.50;\n"),
        format!("{HEAD}{rows};;;合计：;1,257.50\n"),
        format!("{HEAD}{rows};;;;1257.5;\n"),
        format!("{HEAD}1;001;YZ;0005;1,250.50;x\nSubtotal;;;;1250.50;\n2;1;YZ;6;7;y\nSubtotal;;;;7;\n"),
    ] {
        assert_eq!(content(&text), content(&format!("{HEAD}{rows}")), "{text}");
    }
    let error = read_text(&format!("{HEAD}{rows}Total;;;;1257.51;\n")).unwrap_err();
    assert_eq!(error, "line 4: the control sum in the total row is 1257.51, but the amounts add up to 1257.50");
    assert_eq!(content(&format!("{HEAD}Total;1;YZ;5;1.00;x\n")).len(), 1, "a row with accounts is an order");
}

#[test]
fn an_unquoted_delimiter_never_changes_an_amount() {
    let layout = BERKA.replace("delimiter = \";\"", "delimiter = \",\"");
    let read = |text: &str| read_as(&text.replace(';', ","), &layout).unwrap();
    let amount_last = "order_id;account_id;bank_to;account_to;k_symbol;amount;;\n";
    let graded = "order_id;account_id;bank_to;account_to;name;grade;amount;k_symbol\n";
    for (head, rows, valid, expected) in [
        (HEAD, "1;1;YZ;5;1,250.50;\n2;1;YZ;6;30.00;x\n", 1, "split the amount \"1,250.50\""),
        (HEAD, "1;1;YZ;5;1250,50;\n", 0, "split the amount \"1250,50\""),
        (amount_last, "1;1;YZ;5;x;1250,50;\n2;1;YZ;6;x;30;;\n", 1, "split the amount"),
        (graded, "1;1;YZ;5;Li, Ben;7;6000;\n2;1;YZ;6;Ann;7;50;\n", 1, "9 cells, but other rows have 8"),
    ] {
        let file = read(&format!("{head}{rows}"));
        let [fault] = file.faults.as_slice() else { panic!("{file:?}") };
        assert_eq!((fault.line, file.orders.len()), (2, valid), "{fault}");
        assert!(fault.reason.contains(expected), "{fault}");
    }
    for rows in ["1;1;YZ;5;5;12\n", "1;1;YZ;5;5.00;12;\n", "1;1;YZ;5;5;x;\nTotal;;;;5;\n", "1;1;YZ;5;\"1,250.50\";\n"] {
        let file = read(&format!("{HEAD}{rows}"));
        assert_eq!((file.orders.len(), file.faults.len()), (1, 0), "{file:?}");
    }
}

#[test]
fn no_payment_is_skipped_as_a_title_or_a_total() {
    let (first, second) = ("1;1;YZ;5;5.00;x\n", "2;1;YZ;6;6.00;y\n");
    let named = format!("name;{HEAD}Ann;1;1;YZ;5;5.00;x\n");
    let local = BERKA.replace("institution_column = \"bank_to\"", "institution = \"YZ\"");
    for (text, expected) in [
        (format!("{first}{HEAD}{second}"), "line 1: the row seems to belong to payments above the header on line 2"),
        (format!("amount;order_id;account_id;account_to\n5;1;1;5\n{HEAD}{second}"), "line 1: the row seems"),
        (format!("Sum;IBAN;Reference\n5;DE89;A\n{HEAD}{second}"), "line 1: the row seems"),
        (format!("{named}Total;2;1;;30001;5.00;\n"), "line 3: the row may be a total or a payment"),
    ] {
        let error = read_as(&text, &local).unwrap_err();
        assert!(error.starts_with(expected), "{error}");
    }
    for text in [
        format!("Payroll;November 2026\nAccount:;1;;2026;5.00\nTotal;;;;5.00\n{HEAD}{first}"),
        format!("序号;收款账号;金额\n{HEAD}{first}"),
        format!("{HEAD}{first}Total;1;;5;5.00;\n"),
        format!("{named}Total;;;;;5.00;\n"),
    ] {
        let file = read_as(&text, &local).unwrap();
        assert_eq!((file.orders.len(), file.faults.len()), (1, 0), "{text}");
    }
}

#[test]
fn a_row_of_the_bank_becomes_an_order() {
    let file =
        read_text(&format!("{HEAD}29401;1;\"YZ\";\"87144583\";2452.00;\"SIPO\"\n29402;2;YZ;1;3372.7;\" \"\n")).unwrap();
    assert_eq!(file.faults, []);
    let [first, second] = file.orders.as_slice() else { panic!("{file:?}") };
    assert_eq!(first.payer.institution.as_str(), "KA");
    assert!(first.payee.to_string().ends_with("-87144583"));
    assert_eq!((first.amount, second.amount), (Amount::new(245_200), Amount::new(337_270)));
    assert_eq!(first.remittance.as_ref().unwrap().as_str(), "SIPO");
    assert_eq!(second.remittance, None);
    assert_eq!(first.line, 2);
}

#[test]
fn each_fault_names_line_column_and_reason() {
    let check = |row: &str, column: &str, reason: &str| {
        let file = read_text(&format!("{HEAD}1;1;YZ;5;1.00;x\n{row}\n")).unwrap();
        let [fault] = file.faults.as_slice() else { panic!("{row}: {file:?}") };
        assert_eq!((fault.line, fault.column.as_str()), (3, column), "{fault}");
        assert!(fault.reason.contains(reason), "{fault}");
        assert_eq!(file.orders.len(), 1);
    };
    check("2;1;YZ;5;1,00;x", "amount", "invalid amount");
    check("2;1;YZ;5;1.005;x", "amount", "never rounded");
    check("2;1;YZ;5;-1;x", "amount", "invalid amount");
    check("2;1;YZ;5;1e3;x", "amount", "invalid amount");
    check("2;1;YZ;5;0.00;x", "amount", "zero");
    check("2;1;YZ;5;;x", "amount", "invalid amount");
    check("2;1;yz;5;1;x", "bank_to", "2 to 8 capital letters");
    check("2;1;XX;5;1;x", "bank_to", "there is no institution XX");
    check("2;1;YZ;5;1,234;x", "amount", "\"1,234\" is ambiguous");
    check("2;1;YZ;6.2E+18;1;x", "account_to", "rounded");
    check("2;1;YZ;abc;1;x", "account_to", "invalid account number");
    check("2;1;YZ;XX12-1;1;x", "account_to", "check digits");
    check("2;;YZ;5;1;x", "account_id", "invalid account number");
    check(";1;YZ;5;1;x", "order_id", "no id");
    check("1;1;YZ;5;1;x", "order_id", "already has an order 1 on line 2");
    check("1234567890123456789012345678901234567;1;YZ;5;1;x", "order_id", "at most 36");
    check("2;1;KA;1;1;x", "", "the same account");
    check("2;1;YZ;5;1", "", "5 cells");
    check("2;1;YZ;5;1;x;y", "", "7 cells");
    check("2;1;YZ;5;1;x\0", "k_symbol", "NUL");
    check(&format!("2;1;YZ;5;1;{}", "x".repeat(141)), "k_symbol", "at most 140");
    check(&format!("2;1;YZ;{};1;x", "5".repeat(9_000)), "account_to", "5…\" has 9000 bytes");
    check("2;1;YZ;5;1;a\u{7}", "k_symbol", "control character");
}

#[test]
fn an_example_of_an_amount_has_the_decimal_sign_of_the_layout() {
    for (sign, bad, example) in [(".", "1,00", "such as 12.50"), (",", "1.00", "such as 12,50")] {
        let file = read_as(&format!("{HEAD}1;1;YZ;5;{bad};x\n"), &format!("decimal = \"{sign}\"\n{BERKA}")).unwrap();
        assert!(file.faults[0].reason.contains(example), "{}", file.faults[0]);
    }
}

#[test]
fn the_same_id_of_another_payer_is_another_order() {
    assert_eq!(read_text(&format!("{HEAD}1;1;YZ;5;1;x\n1;2;YZ;5;1;x\n")).unwrap().orders.len(), 2);
}

#[test]
fn columns_are_found_by_name_in_any_order_and_case() {
    let file = read_text("K_Symbol;AMOUNT;account_to;extra;bank_to;account_id;order_id\nx;1.50;5;z;YZ;1;7\n").unwrap();
    assert_eq!(file.orders[0].amount, Amount::new(150));
    assert_eq!(file.unused_columns, ["extra"]);
    let check = |text: &str, expected: &str| {
        let error = read_text(text).unwrap_err();
        assert!(error.contains(expected), "{error}");
    };
    check("", "empty");
    check("order_id;account_id;bank_to;account_to;amount\n", "no column \"k_symbol\"");
    check("order_id;order_id;account_id;bank_to;account_to;amount;k_symbol\n", "\"order_id\" occurs twice");
    check("order_id,account_id,bank_to,account_to,amount,k_symbol\n", "use ',' as its delimiter");
}

#[test]
fn a_line_end_within_a_text_becomes_a_blank() {
    let file = read_text(&format!("{HEAD}1;1;YZ;5;1;\"two\nlines\"\n2;1;YZ;5;1;x\n")).unwrap();
    assert_eq!(file.orders[0].remittance.as_ref().unwrap().as_str(), "two lines");
    assert_eq!(file.orders[1].line, 4);
}

#[test]
fn an_edited_row_has_another_digest() {
    let order = |row: &str| read_text(&format!("{HEAD}{row}\n")).unwrap().orders.remove(0);
    let before = order("1;1;YZ;5;1.00;x");
    assert_eq!(before.digest(), order("\"1\";1;YZ;5;1;x").digest());
    for edited in ["1;1;YZ;5;1.01;x", "1;1;YZ;6;1.00;x", "1;2;YZ;5;1.00;x", "1;1;ST;5;1.00;x", "1;1;YZ;5;1.00;y"] {
        assert_ne!(before.digest(), order(edited).digest(), "{edited}");
    }
}

#[test]
fn an_invoice_number_becomes_the_end_to_end_id_and_still_matches_a_journal_without_one() {
    let text = format!("{HEAD}R-1;1;YZ;5;1.00;x\n");
    let [plain, invoice] = ["order_id", "Invoice no"].map(|heading| {
        read_as(&text.replace("order_id", heading), &BERKA.replace("order_id", heading)).unwrap().orders.remove(0)
    });
    assert!(plain.end_to_end_id.is_none() && invoice.repeats_id());
    assert!(invoice.digests().any(|digest| digest == plain.digest().to_string()));
}
