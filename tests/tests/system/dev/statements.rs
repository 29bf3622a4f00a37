//! Statements, search, statuses, exceptions and reconciliation.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't run a command has failed")]

use super::office::{EMPLOYER, HEADINGS, Office, STAFF};
use serde_json::{Value, json};

#[test]
fn a_statement_adds_up_and_no_change_to_it_verifies() {
    let office = Office::open();
    office.salaries("a.csv", 100);
    office.run("$PAY a.csv --run dec").done();
    let statement = office.json("syndic statement $EMPLOYER --from 2020-01-01 --timezone Asia/Shanghai --format json");
    let figures = ["opening_balance", "credits", "debits", "closing_balance"].map(|name| &statement["assets"][0][name]);
    assert_eq!(figures, ["0.00", "1000.00", "10.00", "990.00"]);
    let verifies = |statement: &Value| {
        office.write("statement.json", &statement.to_string());
        office.run("SYNDIC_NODE=http://127.0.0.1:1 syndic verify statement.json --genesis net/genesis.json").status == 0
    };
    assert!(verifies(&statement));
    for (place, value) in [
        ("/account", STAFF[0]),
        ("/assets/0/closing_balance", "991.00"),
        ("/assets/0/entries/5/amount", "0.11"),
        ("/assets/0/entries/5/counterparty", EMPLOYER),
        ("/assets/0/entries/5/remittance", "Bonus"),
        ("/to", "2020-01-02"),
    ] {
        let mut changed = statement.clone();
        *changed.pointer_mut(place).unwrap() = json!(value);
        assert!(!verifies(&changed), "{place}");
    }
    let mut shortened = statement.clone();
    shortened["assets"][0]["entries"].as_array_mut().unwrap().pop();
    assert!(!verifies(&shortened));

    let journal = office.run("syndic journal CD --from 2020-01-01 --format csv").done().out;
    assert_eq!(journal.matches(",'=Salary ").count(), 100, "text stays text in a spreadsheet");
    let count = |options: &str| {
        let found = office.json(&format!("syndic payments {options} --limit 1000 --json"));
        found["payments"].as_array().unwrap().len()
    };
    assert_eq!(count("--order S7"), 1);
    assert_eq!(count(&format!("--account {EMPLOYER} --counterparty {}", STAFF[0])), 50);
    assert_eq!(count("--amount 0.10 --asset EUR"), 100);
    assert_eq!(count("--amount 0.10 --asset EUR --from 2020-01-01 --to 2020-12-31"), 0);
}

#[test]
fn exported_statements_reconcile_and_each_kind_of_break_is_found() {
    let office = Office::open();
    office.salaries("a.csv", 20);
    office.run("$PAY a.csv --run dec").done();
    for format in ["csv", "xlsx", "camt.053", "mt940", "bai2"] {
        office.run(&format!("syndic statement $EMPLOYER --from 2020-01-01 --format {format} -o books.{format}")).done();
        assert_eq!(office.json(&format!("syndic reconcile books.{format} --account $EMPLOYER --json"))["matched"], 21);
    }
    let kinds = |script: &str| {
        let report = office.run(script).json();
        Vec::from_iter(report["breaks"].as_array().unwrap().iter().map(|found| found["kind"].clone()))
    };
    let wrong_balance = "sed 's/>998.00</>997.00</' books.camt.053 > wrong.xml
        syndic reconcile wrong.xml --account $EMPLOYER --json";
    assert_eq!(kinds(wrong_balance), ["different_balance"]);
    office.refused(
        "syndic reconcile books.camt.053 --account CD11-6001",
        "a statement of AB69-5001, not of account CD11-6001",
    );
    let wrong_account = "syndic journal CD --format csv | sed '/,S0,/s/CD11-6001/CD81-6002/' > wrong.csv
        syndic reconcile wrong.csv --account CD --ignore balance --json";
    assert_eq!(kinds(wrong_account), ["different_account"]);
    let plant = "sed -i -e '/^S1,/d' -e '/^S2,/p' -e '/^S3,/s/0.10/0.30/' a.csv
        echo 'X,,,5.00,EUR,,E-X' >> a.csv
        syndic reconcile a.csv --account $EMPLOYER --only debits --workbook breaks.xlsx --json";
    let said = office.run(plant);
    let report = said.json();
    let breaks: Vec<Value> =
        report["breaks"].as_array().unwrap().iter().map(|found| json!([found["kind"], found["reference"]])).collect();
    let planted =
        json!([["different_amount", "E-3"], ["duplicate", "E-2"], ["only_in_books", "E-X"], ["only_on_ledger", "E-1"]]);
    assert_eq!((said.status, json!(breaks)), (1, planted));
    assert!(office.shell.path("breaks.xlsx").exists());
}

#[test]
fn returned_recalled_and_pending_payments_have_their_status_and_the_open_ones_are_exceptions() {
    let office = Office::open();
    office.salaries("a.csv", 3);
    office.write("later.csv", &format!("{HEADINGS}L1,{EMPLOYER},{},7.00,EUR,Bonus,B-1\n", STAFF[0]));
    let script = r#"$PAY a.csv --run dec
        id() { syndic payments --run dec --order $1 --json | jq -r '.payments[0].payment'; }
        syndic return $(id S0) --code AC04 $BOB
        syndic recall $(id S1) --code DUPL $ALICE
        $PAY later.csv --run bonus --schedule --date $(date -u -d '+10 days' +%F)
        syndic standing-order create RENT 1.00 EUR --from $EMPLOYER --to CD11-6001 --every month --count 2 \
            --first $(date -u -d '+2 days' +%F) $ALICE
        syndic transfer 2.00 EUR --from $EMPLOYER --to CD11-6001 --for-approval FEE-1 $ALICE"#;
    office.run(script).done();
    let fields = |list: &Value, names: &[&str]| -> Value {
        let row = |each: &Value| names.iter().map(|name| each[*name].clone()).collect::<Value>();
        list.as_array().unwrap().iter().map(row).collect()
    };
    for (order, status) in [("S0", "returned"), ("S1", "recalled"), ("S2", "paid")] {
        let found = office.json(&format!("syndic payments --run dec --order {order} --json"));
        assert_eq!(fields(&found["payments"], &["status"]), json!([[status]]));
    }
    let bonus = office.json("syndic payments --run bonus --json");
    assert_eq!(
        (&bonus["payments"], fields(&bonus["unpaid"], &["order", "status"])),
        (&json!([]), json!([["L1", "pending"]]))
    );

    let exceptions = |owner: &str| {
        let found = office.json(&format!("syndic exceptions {owner} --json"));
        assert_eq!(found["is_complete"], true, "{found}");
        fields(&found["exceptions"], &["kind", "order", "reference"])
    };
    let open = json!([
        ["returned", "S0", ""],
        ["recalled", "S1", ""],
        ["standing-order-ending", "", "RENT"],
        ["awaiting-approval", "", "FEE-1"]
    ]);
    assert_eq!((exceptions(EMPLOYER), exceptions("AB")), (open.clone(), open));
    assert_eq!(exceptions("CD"), json!([["recalled", "S1", ""]]));
    let action = office.json("syndic exceptions CD --json")["exceptions"][0]["action"].as_str().unwrap().to_owned();
    office.run(&action.split('`').nth(1).unwrap().replace("--key KEY", "$BOB")).done();
    assert_eq!(exceptions("CD"), json!([]));

    let statement = office.run("syndic statement $EMPLOYER --from 2020-01-01 --format camt.053").done().out;
    let returned = statement.split("<Ntry>").find(|entry| entry.contains("AC04")).unwrap();
    assert!(returned.contains("<MsgId>dec<") && returned.contains("<InstrId>S0<"), "{returned}");

    let refunds = "id=$(syndic transfer 9 EUR --from $EMPLOYER --to CD11-6001 --refundable-days 5 $ALICE \
        --json | jq -r .transaction)
        syndic refund $id 2 $BOB; syndic refund $id 3 $BOB";
    office.refused(refunds, "--sequence");
}

#[test]
fn a_conversion_names_its_payer_or_on_request_its_provider_and_verifies_either_way() {
    let office = Office::open();
    let script = "syndic fx quote DEM EUR 2 --provider $EMPLOYER --limit 100 $ALICE
        syndic fx pay 5 DEM --into EUR --from AB11-1001 --to CD11-6001 $ALICE";
    office.run(script).done();
    for (option, counterparty) in [("", "AB11-1001"), ("--name-providers", EMPLOYER)] {
        let statement = office.json(&format!("syndic statement CD11-6001 --from 2020-01-01 --format json {option}"));
        assert_eq!(statement["assets"][0]["entries"][0]["counterparty"], counterparty);
        office.write("statement.json", &statement.to_string());
        let said = office.run("syndic verify statement.json --genesis net/genesis.json").done().out;
        assert_eq!(said.contains("name the provider"), !option.is_empty(), "{said}");
    }
    let rows = office.run("syndic statement CD11-6001 --from 2020-01-01 --format csv").done().out;
    assert!(rows.trim_end().ends_with(",5.00,DEM,10.00,EUR,2,,,,,"), "{rows}");
}
