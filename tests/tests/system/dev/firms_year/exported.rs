//! A year of declared sources, whose files two real exporters write with random, repeated and missing ids.
//!
//! `tests/exporters/year.py` plans the year and writes the files. The clerks never answer a question, so every command must
//! succeed. After each step, the result files and the ledger must agree with the test's own books.

use super::{FIRM, Firm, STAFF, SUPPLIERS, seed};
use serde::Deserialize;
use std::collections::BTreeMap;
use std::fmt::Write;
use syndic_client::api::booking::BookingsQuery;
use syndic_client::api::payment_record::{PAYMENTS, PaymentPage};
use syndic_client::api::text::AccountText;
use syndic_tests::network::shell::checkout;

/// The files that are submitted at the same moment, each by its own clerk.
#[derive(Deserialize)]
struct Step {
    day: u64,
    exports: Vec<Export>,
}

#[derive(Deserialize)]
struct Export {
    file: String,
    source: String,
    options: String,
    /// The day of its execution date.
    due: u64,
    rows: Vec<Debt>,
}

/// An invoice or a period, which must be paid exactly once.
#[derive(Deserialize)]
struct Debt {
    /// Unique, and in no file.
    name: String,
    #[serde(flatten)]
    terms: Terms,
}

/// What the ledger shows of a payment. The wages of different weeks have the same terms.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
struct Terms {
    payer: String,
    payee: String,
    cents: u64,
    text: String,
    /// Empty for a transfer.
    mandate: String,
}

/// The debts that were submitted, by name, each with its payday.
type Books = BTreeMap<String, (Terms, u64)>;

#[tokio::test]
#[ignore = "needs python"]
async fn declared_files_of_real_exporters_pay_everything_once_without_a_question() {
    let mut firm = Firm::open().await;
    let (mut books, mut today) = (Books::new(), 0);
    for step in export_year(&firm) {
        if step.day > today {
            firm.pause(step.day - today).await;
            today = step.day;
        }
        submit(&firm, &step);
        check_results(&firm, &step, &mut books);
        check_ledger(&firm, &books, today).await;
    }
    firm.pause(7).await;
    check_ledger(&firm, &books, today + 7).await;
    firm.run("syndic audit").done();
}

/// Writes all files of the year, and registers the IBANs and mandates that they name.
fn export_year(firm: &Firm) -> Vec<Step> {
    let partners = [SUPPLIERS, STAFF].concat().join(" ");
    let export = format!(
        r#"set -e; checkout='{}'
        . "$checkout/scripts/environment.sh"; . "$checkout/scripts/python-env.sh"
        syndic_python_named_env python-exporters tests/exporters/requirements.txt --no-deps
        "$SYNDIC_PYTHON_BIN/python" -B "$checkout/tests/exporters/year.py" {} {} {FIRM} {partners} > plan.json"#,
        checkout().display(),
        seed(),
        firm.day(0)
    );
    firm.shell.run(&export).done();
    let setup = format!(
        "for code in AB CD; do syndic alias import aliases-$code.csv --key net/keys/$code.key; done
        grant() {{ syndic mandate grant $1 --payer $2 --creditor {FIRM} --asset DEM --max-each 99 $PAYEE; }}
        for partner in {partners}; do
            syndic asset mint DEM 3000 --to $partner --key net/keys/AB.key
            grant A${{partner#*-}} $partner
        done
        grant B1 {}",
        SUPPLIERS[0]
    );
    firm.run(&setup).done();
    serde_json::from_str(&read(firm, "plan.json")).unwrap()
}

/// Runs the clerks' commands at once, without earlier journals. A source is declared as its first file proposes, at
/// layout version 2.
fn submit(firm: &Firm, step: &Step) {
    let mut script = "rm -f clerk?.*\n".to_owned();
    for (clerk, Export { file, source, options, .. }) in step.exports.iter().enumerate() {
        let (command, pays) = match source.as_str() {
            "suppliers" => ("pay-file", "invoices".to_owned()),
            "sales" => ("mandate collect-file", "invoices".to_owned()),
            "fees" => ("mandate collect-file", format!("periods --source {source}")),
            _ => ("pay-file", format!("periods --source {source}")),
        };
        if !firm.shell.path(&format!("{source}.toml")).exists() {
            firm.run(&format!("syndic file inspect {file} --pays {pays} --save-layout {source}.toml")).done();
            // These clerks export paid rows again with later dates, about which version 3 asks.
            firm.run(&format!("sed -i 's/^version = 3/version = 2/' {source}.toml")).done();
        }
        let command = format!("syndic {command} {file} --layout {source}.toml {options}");
        println!("day {}: {command}", step.day);
        writeln!(script, "{command} --result clerk{clerk}.csv --status-report clerk{clerk}.xml & clerks+=($!)")
            .unwrap();
    }
    script.push_str("status=0; for clerk in ${clerks[@]}; do wait $clerk || status=$?; done; exit $status");
    firm.run(&script).done();
}

/// Enters the new debts in the books. Each of them that is due must be `paid` in exactly one result file.
fn check_results(firm: &Firm, step: &Step, books: &mut Books) {
    let mut outcomes = BTreeMap::<&str, (&Terms, u64, Vec<String>)>::new();
    for (clerk, export) in step.exports.iter().enumerate() {
        let result = read(firm, &format!("clerk{clerk}.csv"));
        println!("{result}");
        assert_eq!(result.lines().count(), export.rows.len() + 1, "{}", export.file);
        for cells in result.lines().skip(1).map(|line| Vec::from_iter(line.split(','))) {
            let Debt { name, terms } = &export.rows[cells[1].parse::<usize>().unwrap() - 1];
            let amount = format!("{}.{:02}", terms.cents / 100, terms.cents % 100);
            assert_eq!(cells[2..5], [terms.payer.as_str(), terms.payee.as_str(), amount.as_str()], "{name}");
            outcomes.entry(name.as_str()).or_insert((terms, export.due, Vec::new())).2.push(cells[6].to_owned());
        }
    }
    for (name, (terms, due, mut reported)) in outcomes {
        let is_new = !books.contains_key(name);
        let payday = books.entry(name.to_owned()).or_insert((terms.clone(), due)).1;
        let mut expected = vec![if payday > step.day { "pending" } else { "paid before" }; reported.len()];
        if is_new && payday <= step.day {
            expected[0] = "paid";
        }
        reported.sort();
        assert_eq!(reported, expected, "day {}: {name}", step.day);
    }
}

/// The ledger must have one payment for each debt that is due, and no other.
async fn check_ledger(firm: &Firm, books: &Books, today: u64) {
    let mut surplus = BTreeMap::<Terms, i32>::new();
    for (terms, _) in books.values().filter(|(_, payday)| *payday <= today) {
        *surplus.entry(terms.clone()).or_default() -= 1;
    }
    let query = BookingsQuery { account: Some(AccountText(FIRM.parse().unwrap())), ..BookingsQuery::default() };
    let page = firm.network.client().pages::<PaymentPage>(PAYMENTS, &query).all().await.unwrap();
    for payment in page.payments {
        // A mint has no payer.
        let (Some(payer), Some(payee)) = (payment.originator, payment.beneficiary) else { continue };
        let terms = Terms {
            payer: payer.0.to_string(),
            payee: payee.0.to_string(),
            cents: payment.amount.0,
            text: payment.remittance.unwrap_or_default(),
            mandate: payment.mandate.unwrap_or_default(),
        };
        *surplus.entry(terms).or_default() += 1;
    }
    surplus.retain(|_, count| *count != 0);
    assert!(surplus.is_empty(), "day {today}: paid too often (positive) or unpaid (negative): {surplus:?}");
}

fn read(firm: &Firm, name: &str) -> String {
    std::fs::read_to_string(firm.shell.path(name)).unwrap()
}
