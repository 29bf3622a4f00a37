use super::CONTROL_TOTALS_DIFFER;
use crate::columns::{Columns, Fault};
use crate::input::{Input, Options};
use crate::tables::source::Source;

/// Three payments of 1,250.50 EUR in all, from a gross pay of 1,600.00 EUR.
const TABLE: &str = "Id;Payee account;Amount;Currency;Gross\n\
    1;CD11-6001;1000.00;EUR;1300.00\n2;CD11-6001;200.00;EUR;240.00\n3;CD11-6001;50.50;EUR;60.00\n";

/// Whether a total was confirmed.
fn read(file: &str, ignore_titles: bool) -> Result<bool, Fault> {
    let source = Source::of(file.as_bytes().to_vec()).unwrap();
    let input = Input::open(source, None, Options { ignore_titles, ..Options::default() }).unwrap();
    let reading = input.reading()?;
    let columns = Columns::find(&reading)?;
    let is_same = |_: &str, _: &str, _: &str| Some(true);
    Ok(columns.each_order(&is_same, |_, _| ())?.confirmed.is_some())
}

#[test]
fn a_count_or_a_sum_in_a_title_must_be_that_of_the_rows() {
    for title in [
        "Number of payments: {count}",
        "No. of records;{count}",
        "Payments: {count}",
        "Total payments: {count}",
        "{count} payments",
        "Total amount: {sum}",
        "Total: {sum} EUR",
        "Total (EUR);;{sum}",
        "Control sum = €{sum}",
        "Payroll March 2027 - Total: {sum}",
        "Total;3;{sum}",
        "Count: 3 Total: {sum}",
        "Count: {count} Total: 1250.50",
        "Payroll: {count} payments totalling EUR 1250.50",
        "3 payments, {sum} EUR",
        "Gesamtbetrag: {sum}",
        "总笔数：{count}，总金额：1250.50",
        "共3笔合计{sum}",
        "总笔数;总金额\n3;{sum}",
        "总笔数;总金额\n{count};1250.50",
    ] {
        let file =
            |count: &str, sum: &str| format!("{}\n{TABLE}", title.replace("{count}", count).replace("{sum}", sum));
        for sum in ["1250.50", "1,250.50", "1.250,50", "1 250,5"] {
            assert_eq!(read(&file("3", sum), false), Ok(true), "{title} {sum}");
        }
        let wrong = file("4", "1,350.50");
        assert_eq!(read(&wrong, false).map_err(|fault| fault.code), Err(CONTROL_TOTALS_DIFFER), "{title}");
        assert_eq!(read(&wrong, true), Ok(false), "{title}");
    }
}

#[test]
fn the_refusal_has_the_line_and_both_numbers() {
    let refusal = |title: &str| read(&format!("Payroll\n{title}\n{TABLE}"), false).unwrap_err().to_string();
    assert!(refusal("Count: 4").starts_with("line 2: the title states a count of 4, but the file has 3: "));
    assert!(refusal("Transactions: 57").contains("a count of 57, but the file has 3: "));
    assert!(refusal("Total: 9.00").contains("a total of 9.00, but the 3 row(s) add up to 1250.50: "));
}

#[test]
fn a_number_that_is_not_clearly_the_total_of_the_file_stops_nothing() {
    for title in [
        "Payments 2027",
        "Payments 31.03.2027",
        "Payment: 17",
        "Week 12 payments",
        "Sales: 2 payments",
        "Total 2026: 9000.00",
        "2026 total: 9000.00",
        "Total hours: 120",
        "Total employees: 40",
        "Total VAT: 12.00",
        "Total: 9.00 USD",
        "Total: 1.3k",
        "Total: 100%",
        "Total: 1,600.00",
        "Last month;Total;9.00",
        "Previous run\nTotal: 9.00",
        "Sales;Total;1000.00\nAdmin;Total;250.50",
        "Department;Count;Total\nSales;1;1000.00\nAdmin;2;250.50",
        "Page 1 of 4",
    ] {
        assert_eq!(read(&format!("{title}\n{TABLE}"), false), Ok(false), "{title}");
    }
}

#[test]
fn a_count_of_transactions_stops_a_file_unless_that_shows_them_to_be_sales() {
    let with_sales = "Id;Payee account;Amount;Receipts\n1;CD11-6001;8.00;40\n2;CD11-6001;9.00;17\n";
    for (file, expected) in [
        (format!("Seller settlement\nTransactions: 57\n{TABLE}"), Ok(false)),
        (format!("Number of transactions: 57\nTotal: 1250.50\n{TABLE}"), Ok(true)),
        (format!("Number of transactions: 57\n{with_sales}"), Ok(false)),
        (format!("Transactions: 57\n{TABLE}"), Err(CONTROL_TOTALS_DIFFER)),
        (format!("Seller settlement\nTransactions: 2\n{TABLE}"), Err(CONTROL_TOTALS_DIFFER)),
        (format!("Wages, Sales department\nTransactions: 4\n{TABLE}"), Err(CONTROL_TOTALS_DIFFER)),
        (format!("Seller settlement\nPayments: 57\n{TABLE}"), Err(CONTROL_TOTALS_DIFFER)),
        (format!("Seller settlement\nTransactions: 57\nTotal: 9.00\n{TABLE}"), Err(CONTROL_TOTALS_DIFFER)),
    ] {
        assert_eq!(read(&file, false).map_err(|fault| fault.code), expected, "{file}");
    }
}

#[test]
fn a_total_allows_for_units_split_cells_other_currencies_and_rows_that_pay_nothing() {
    let two_currencies = format!("{TABLE}4;CD11-6001;7.00;USD;7.00\n");
    for (file, expected) in [
        (format!("Total: 1,250.50\n{}", TABLE.replace(';', ",")), Ok(true)),
        (format!("Control sum: 0000125050\n{TABLE}"), Ok(true)),
        ("Total: 250\nId;Payee account;Amount (cents)\n1;CD11-6001;250\n".to_owned(), Ok(true)),
        (format!("Count: 3\n{TABLE}4;CD11-6001;0.00;EUR;0.00\n"), Ok(true)),
        (format!("Count: 3\n{TABLE}Total;;1250.50;;\n"), Ok(true)),
        (format!("Total: 1300.00\n{TABLE}4;CD11-6001;many;EUR;0.00\n"), Ok(false)),
        (format!("Total: 1256.90 EUR\n{two_currencies}"), Ok(false)),
        (format!("Total EUR: 1250.50;Total USD: 7.00\n{two_currencies}"), Ok(true)),
        (format!("Total EUR: 1250.50;Total USD: 8.00\n{two_currencies}"), Err(CONTROL_TOTALS_DIFFER)),
    ] {
        assert_eq!(read(&file, false).map_err(|fault| fault.code), expected, "{file}");
    }
}

#[test]
fn a_file_without_a_header_row_is_refused_although_a_cell_reads_like_a_heading() {
    let fault = read("1,CD11-6001,7.00,Salary,Note\n2,CD11-6001,9.00,Salary,Note\n", false).unwrap_err();
    assert_eq!(fault.code, "no_header", "{fault}");
    assert_eq!(read("Id,Payee account,Amount,2027\n1,CD11-6001,7.00,x\n", false), Ok(false));
}
