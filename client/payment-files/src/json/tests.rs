use super::*;

const TABLE: &str = "Id;Payee account;Amount\n1;CD11-6001;12.50\n";

fn answer(file: &str, mut request: Value) -> Value {
    (request["payer"], request["today"], request["asset"]) = (json!("AB69-5001"), json!("2027-03-01"), json!("EUR"));
    serde_json::from_str(&read(request.to_string().as_bytes(), file.into())).unwrap()
}

/// Reads the table with further columns, which have no role.
fn with_columns(headings: &str, cells: &str, ignore: &[&str]) -> Value {
    let file = TABLE.replace("Amount", &format!("Amount;{headings}")).replace("12.50", &format!("12.50;{cells}"));
    answer(&file, json!({"ignore": ignore, "columns": {"payer": null, "remittance": null}}))
}

#[test]
fn an_unused_cell_that_contradicts_its_row_stops_it_until_the_column_is_ignored() {
    for (heading, cell, code) in [
        ("Debit account", "AB11-1001", "other_account"),
        ("Funding account", "1001", "other_account"),
        ("Funding account", "CD11-6001", "other_account"),
        ("Extra", "AB11-1001", "other_account"),
        ("Extra", "usd", "other_currency"),
        ("Extra", "Incoming", "other_direction"),
        ("Payout currency", "USD", "other_currency"),
        ("Extra", "Direct debit", "other_method"),
        ("Extra", "2027-03-02", "other_date"),
        ("Release on", "02/04/2027", "other_date"),
        ("Payment amount", "12.00", "other_amount"),
        ("实发金额", "12.00", "other_amount"),
        ("Extra", "On hold - query", "other_status"),
        ("状态", "已作废", "other_status"),
        ("Status", "Cancelled", "other_status"),
        ("Payment status", "Failed", "other_status"),
        ("Refund status", "Cancelled", "other_status"),
        ("Zahlungsstatus", "storniert", "other_status"),
        ("Invoice status", "Paid", "other_status"),
        ("Reason", "Do not pay", "other_status"),
        ("Remark", "Payment cancelled", "other_status"),
        ("Invoice status", "Blocked for payment", "other_status"),
        ("Void", "Y", "other_status"),
        ("Approved", "No", "other_status"),
        ("Status", "Paid in full", "other_status"),
        ("Status", "Void no longer needed", "other_status"),
        ("Date paid", "2027-02-01", "other_status"),
        ("Invoice paid", "Y", "other_status"),
        ("Hold payment", "Yes", "other_status"),
        ("Payment block", "R", "other_status"),
        ("Hold reason", "No delivery note", "other_status"),
        ("Supplier on hold", "TRUE", "other_status"),
        ("Zahlsperre", "*", "other_status"),
        ("Approved", "0", "other_status"),
        ("Amount to pay", "-12.50", "other_amount"),
        ("Employee net pay", "9.00", "other_amount"),
        ("Balance due", "0.00", "other_amount"),
        ("Vendor bank", "AB11-1001", "other_account"),
        ("Hold until", "2027-04-01", "other_date"),
    ] {
        let read = with_columns(heading, cell, &[]);
        let found = ["code", "line", "column", "value"].map(|key| read["faults"][0][key].clone());
        assert_eq!(json!(found), json!([code, 2, heading, cell]), "{read}");
        assert_eq!(read["entries"], json!([]));
        assert_eq!(with_columns(heading, cell, &[heading])["entries"][0]["amount"], "12.5", "{heading}");
    }
}

/// The lines that are stopped and those that get a warning, if a column has these cells.
fn judged(heading: &str, cells: &[&str]) -> [Vec<u64>; 2] {
    let rows = (1..).zip(cells).map(|(id, cell)| format!("{id};CD11-6001;12.50;{cell}\n"));
    let total = format!("Total;;{:.2};\n", 12.5 * cells.len() as f64);
    let file = format!("Id;Payee account;Amount;{heading}\n{}{total}", String::from_iter(rows));
    let columns = json!({"payer": null, "payee": "Payee account", "remittance": null});
    let read = answer(&file, json!({"columns": columns}));
    let lines =
        |name: &str| Vec::from_iter(read[name].as_array().unwrap().iter().map(|own| own["line"].as_u64().unwrap()));
    assert_eq!(lines("entries").len() + lines("faults").len(), cells.len(), "{read}");
    [lines("faults"), lines("doubts")]
}

#[test]
fn a_cell_about_something_else_than_the_payment_is_only_a_warning() {
    for (heading, harmless, doubtful) in [
        ("Reason", "Damaged", "Cancelled"),
        ("Refund reason", "Late", "Payment failed"),
        ("Order status", "Returned", "Cancelled"),
        ("Booking status", "No show", "Void"),
        ("Order cancelled", "No", "Yes"),
        ("Status", "Open", "Refunded"),
        ("Comment", "", "Cancelled"),
        ("Cancelled at", "", "2026-12-20"),
        ("订单状态", "退货", "已取消"),
        ("Extra", "", "已作废"),
        ("Home currency", "EUR", "USD"),
        ("IBAN", "", "DE89 3704 0044 0532 0130 00"),
    ] {
        assert_eq!(judged(heading, &[harmless, doubtful]), [vec![], vec![3]], "{heading}");
    }
}

#[test]
fn a_status_is_the_row_s_own_unless_its_heading_names_something_else() {
    for (heading, cell) in [
        ("Supplier invoice status", "Cancelled"),
        ("Vendor bill status", "Paid"),
        ("AP status", "Void"),
        ("Rechnungsstatus", "storniert"),
        ("Notes", "Already paid"),
        ("Invoice;Comment", "INV-1;Cancelled"),
        ("Invoice;Notes", "INV-1;Duplicate"),
    ] {
        assert_eq!(judged(heading, &[cell]), [vec![2], vec![]], "{heading}");
    }
}

#[test]
fn a_column_stops_the_rows_that_it_singles_out_as_paid_or_credited() {
    for (heading, unmarked, marked) in [
        ("Type", "Debit", "Credit"),
        ("Dr/Cr", "DR", "CR"),
        ("D/C", "", "C"),
        ("Amount paid", "0.00", "12.50"),
        ("Amount paid", "", "5.00"),
        ("Order status", "Open", "Paid"),
        ("Remark", "", "Paid by card"),
        ("Refund status", "Pending", "Refunded"),
        ("Refund status", "pending", "succeeded"),
        ("Transfer status", "Not sent", "Sent"),
        ("Claim status", "Approved", "Reimbursed"),
        ("Refunded", "No", "Yes"),
        ("Refunded at", "", "2026-12-20"),
    ] {
        assert_eq!(judged(heading, &[marked, marked]), [vec![], vec![2, 3]], "{heading}");
        assert_eq!(judged(heading, &[marked, marked, unmarked]), [vec![2, 3], vec![]], "{heading}");
        assert_eq!(judged(heading, &[unmarked, marked]), [vec![3], vec![]], "{heading}");
        let skipped = with_columns(&format!("{heading};bad_line"), &format!("{marked};2"), &[]);
        assert_eq!(skipped["faults"][0]["column"], heading, "a skipped row stays singled out: {skipped}");
    }
}

#[test]
fn an_iban_stops_its_row_once_it_is_known_to_be_another_account() {
    let iban = "DE89370400440532013000";
    let file = format!("Id;Payee account;Amount;Extra\n1;CD11-6001;1;{iban}\n");
    for (owner, faults) in [("CD11-6001", 0), ("CD81-6002", 1)] {
        let read = answer(&file, json!({"accounts": {iban: owner}}));
        assert_eq!((read["faults"].as_array().unwrap().len(), &read["doubts"]), (faults, &json!([])), "{read}");
    }
}

#[test]
fn harmless_columns_are_listed_and_stop_nothing() {
    for (headings, cells) in [
        ("Department;Team;Cost centre;GL account", "Credit;CAD;10-12-2030;6200"),
        ("Invoice date;Due date;Contract end;Extra", "2027-02-01;2027-04-01;2029-01-31;2027-03-01"),
        ("Gross;Tax amount;Hours;Payment amount", "20.00;7.50;37.50;12.5"),
        ("Net;VAT", "10.00;2.50"),
        ("Net;Tax;Outstanding", "10.00;2.50;40.00"),
        ("Invoice total;Amount paid;Balance due", "20.00;7.50;12.50"),
        ("Amount paid;Date paid;Last paid;Paid YTD;Paid hours", "0.00;2027-03-01;2027-02-01;900.00;8"),
        ("Status;Invoice status;Hold status;Action", "Not yet paid;Partly paid;Hold released;To be paid"),
        ("Payment block;Hold reason;Block;Hold until", "-;N/A;C;2027-02-01"),
        ("Zahlungsziel;Skonto bis;Tax point", "2027-04-01;2027-04-01;2027-04-01"),
        ("Employee pension;Supplier code;Vendor bank;Payment method", "3.00;CAD;Barclays;Faster Payments"),
        ("Original amount;Original currency", "14.00;USD"),
        ("Status;Void;Phone;Staff number", "Approved;N;+49 30 1234567;20270401"),
        ("Debit account;Extra;Remark;Type", "005001;CD11-6001;Cancelled flight refund;Credit transfer"),
    ] {
        let read = with_columns(headings, cells, &[]);
        assert_eq!(read["entries"][0]["amount"], "12.5", "{read}");
        assert_eq!(read["unusedColumns"], json!(Vec::from_iter(headings.split(';'))));
    }
}

#[test]
fn a_title_refuses_the_file_only_if_it_contradicts_the_rows() {
    for (title, code) in [
        ("Execution date: 2027-03-31", Some("other_date")),
        ("Pay date;31.03.2027", Some("other_date")),
        ("Wages to be paid on 31 March 2027", Some("other_date")),
        ("Wages from AB11-1001", Some("other_account")),
        ("March wages - DRAFT", Some("other_status")),
        ("Draft payroll March", Some("other_status")),
        ("Draft Beer Ltd", None),
        ("Voided: No;On hold: 0", None),
        ("Status: All except cancelled", None),
        ("Currency: All", None),
        ("Execution date: 2027-03-01;Debit account: AB69-5001", None),
        ("Pay period 2027-03-01 to 2027-03-31", None),
        ("Payroll March 2027;Status: approved", None),
    ] {
        let file = format!("{title}\n{TABLE}");
        assert_eq!(answer(&file, json!({}))["refusal"]["code"].as_str(), code, "{title}");
        assert_eq!(answer(&file, json!({"ignoreTitles": true}))["entries"][0]["line"], 3, "{title}");
    }
}

#[test]
fn a_net_salary_and_a_gross_price_are_proposed() {
    for (headings, expected) in [("Salary;Tax;Net", "8"), ("Gross;Tax;Net", "8"), ("Total;VAT;Net", "10")] {
        let read = answer(&format!("Id;Account;{headings}\n1;CD11-6001;10;2;8\n"), json!({}));
        assert_eq!(read["entries"][0]["amount"], expected, "{read}");
    }
}

#[test]
fn an_invoice_number_is_the_end_to_end_id_and_a_staff_number_is_not() {
    for (headings, expected) in
        [("Invoice no;Extra", "A"), ("Id;Invoice", "B"), ("Staff no;Extra", ""), ("Order id;No", "")]
    {
        let read = answer(&format!("{headings};Account;Amount\nA;B;CD11-6001;1\n"), json!({}));
        assert_eq!([&read["entries"][0]["id"], &read["entries"][0]["endToEndId"]], ["A", expected], "{read}");
    }
}

#[test]
fn payees_that_share_an_invoice_number_get_ids_from_their_account_ids() {
    let file = "Invoice;Account;Amount\n7;CD11-6001;1\n7;6002;2\n8;6002;3\n";
    let read = answer(file, json!({"accounts": {"6002": "CD81-6002"}}));
    let ids = [0_usize, 1, 2].map(|place| read["entries"][place]["id"].clone());
    assert_eq!(json!(ids), json!([shared_id("7", "CD11-6001"), shared_id("7", "CD81-6002"), "8"]));
    assert_ne!(ids[0], ids[1]);
}

#[test]
fn a_transaction_has_the_details_that_each_line_version_carries() {
    let structured = "<Strd><CdtrRefInf><Ref>RF18539007547034</Ref></CdtrRefInf></Strd>";
    let purpose = "<Purp><Cd>RENT</Cd></Purp>";
    let carried = |town: &str| {
        let file = format!(
            "<Document xmlns='urn:iso:std:iso:20022:tech:xsd:pain.001.001.09'><CstmrCdtTrfInitn><PmtInf><CdtTrfTxInf>
            <Amt><InstdAmt Ccy='EUR'>5</InstdAmt></Amt><Cdtr><PstlAdr><TwnNm>{town}</TwnNm></PstlAdr></Cdtr>
            <CdtrAcct><Id><Othr><Id>CD11-6001</Id></Othr></Id></CdtrAcct>{purpose}<RmtInf>{structured}</RmtInf>
            </CdtTrfTxInf></PmtInf></CstmrCdtTrfInitn></Document>"
        );
        answer(&file, json!({}))["entries"][0]["carried"].take()
    };
    let (both, mut details) = (carried("Brno"), json!({"payee_address": {"town": "Brno"}}));
    assert_eq!(both[0], json!({"details": details, "isPartial": true}));
    (details["structured_remittance"], details["further_elements"]) = (json!(structured), json!(purpose));
    assert_eq!(both[1], json!({"details": details, "isPartial": false}));
    assert_eq!(carried(&"x".repeat(36))[1]["fault"], "CH15: town is longer than its limit of 35");
}
