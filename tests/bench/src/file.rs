//! A file of orders, paid by `syndic pay-file`: reading, checking, signing, sending and the result file included.
#![allow(clippy::unwrap_used, reason = "what this can't do ends the measurement that asked for it")]

use super::accounts::{ASSET, Accounts};
use super::cases::{ACCOUNTS, Extent, Running};
use super::load::Payees;
use super::meters;
use super::report::{Report, rounded};
use serde_json::{Value, json};
use std::fmt::Write;
use std::fs::File;
use std::path::Path;
use std::process::Stdio;
use std::time::{Duration, Instant};
use syndic_tests::network::processes::Network;

const LAYOUT: &str = r#"
delimiter = ";"
[payer]
institution_column = "bank_from"
account_column = "account_from"
[payee]
institution_column = "bank_to"
account_column = "account_to"
[amount]
column = "amount"
asset_column = "asset"
[order]
column = "order_id"
"#;

/// The large file has this many times the orders of the first one.
const LARGE_FACTOR: u32 = 10;

/// What one run of the command line took.
struct Measured {
    answer: Value,
    seconds: f64,
    peak_megabytes: u64,
}

/// Pays a file of one payer beside single transfers, one of many payers, and a large one, which is also reconciled. Then
/// many payers pay again, and their duplicate check reads all those payments.
///
/// # Panics
/// An order is not paid, or the books do not match the ledger.
pub fn pay(extent: &Extent, report: &mut Report) {
    let mut running = Running::start(4, ACCOUNTS, Payees::Everybody);
    let transfers_per_second = running.rate(extent.transfers, Payees::Everybody).per_second;
    let (network, accounts) = (&running.founded.network, &running.founded.accounts);

    let used = meters::Used::by_all(&network.nodes).cpu_seconds;
    let per_second = rate_of_one_payer(&running, extent.orders);
    let cpu = meters::Used::by_all(&network.nodes).cpu_seconds - used;
    let seconds = f64::from(extent.orders) / per_second;

    let first_many = pay_file(network, accounts, "ring", extent.orders, |number| {
        (2 + number % (ACCOUNTS - 2), 2 + (number + 2) % (ACCOUNTS - 2))
    });

    let count = extent.orders * LARGE_FACTOR;
    let large = pay_file(network, accounts, "large", count, payroll(1));
    let (books, account) = (network.argument("large.csv"), accounts.id(1).to_string());
    let reconcile = ["reconcile", &books, "--account", &account, "--only", "debits", "--column", "order=order_id"];
    let reconciled = measure(network, &reconcile);
    assert_eq!(reconciled.answer.get("matched"), Some(&json!(count)), "{}", reconciled.answer);
    eprintln!("  reconciled in {:.1} s with {} MB", reconciled.seconds, reconciled.peak_megabytes);

    let many = pay_file(network, accounts, "many", extent.orders, |number| (number, number + 1));
    report.set(
        "file",
        json!({
            "orders": extent.orders,
            "seconds": rounded(seconds, 1),
            "orders_per_second": per_second.round(),
            "transfers_per_second": transfers_per_second.round(),
            "ratio": rounded(per_second / transfers_per_second, 2),
            "ceiling_per_second": running.ceiling.per_second.round(),
            "ceiling_ratio": rounded(per_second / running.ceiling.per_second, 3),
            "cpu_seconds_per_thousand": rounded(cpu * 1000.0 / f64::from(extent.orders), 3),
            "many_payers_per_second": (f64::from(extent.orders) / many.seconds).round(),
            "many_payers_first_per_second": (f64::from(extent.orders) / first_many.seconds).round(),
            "large": {
                "orders": count,
                "pay_seconds": rounded(large.seconds, 1),
                "time_per_order_ratio": rounded(large.seconds / seconds / f64::from(LARGE_FACTOR), 2),
                "reconcile_seconds": rounded(reconciled.seconds, 1),
                "client_peak_rss_mb": large.peak_megabytes.max(reconciled.peak_megabytes),
            },
        }),
    );
}

/// Pays one file of invoices with and without its declaration, each time on a new network.
///
/// # Panics
/// An order is not paid.
pub fn declared(extent: &Extent, report: &mut Report) {
    let plain = format!("version = 2\n{LAYOUT}[end_to_end_id]\ncolumn = \"invoice\"\n");
    let declaring = format!("{plain}[pays]\nkind = \"invoices\"\ninvoice.column = \"invoice\"\n");
    let [undeclared, declared] = [("undeclared", plain), ("declared", declaring)].map(|(run, layout)| {
        let running = Running::start(4, ACCOUNTS, Payees::Everybody);
        let (network, accounts) = (&running.founded.network, &running.founded.accounts);
        std::fs::write(network.path("layout.toml"), layout).unwrap();
        write_keys(accounts, &network.path("keys"));
        let used = meters::Used::by_all(&network.nodes).cpu_seconds;
        let paid = pay_rows(network, accounts, (run, true), extent.orders, payroll(0));
        (f64::from(extent.orders) / paid.seconds, meters::Used::by_all(&network.nodes).cpu_seconds - used)
    });
    report.set(
        "declared",
        json!({
            "orders": extent.orders,
            "undeclared_per_second": undeclared.0.round(),
            "declared_per_second": declared.0.round(),
            "ratio": rounded(declared.0 / undeclared.0, 2),
            "node_cpu_ratio": rounded(declared.1 / undeclared.1, 2),
        }),
    );
}

fn payroll(payer: u32) -> impl Fn(u32) -> (u32, u32) {
    move |number| (payer, 2 + number % (ACCOUNTS - 2))
}

/// Writes the layout and the keys, pays the network's first file, and gives its orders a second.
pub(super) fn rate_of_one_payer(running: &Running, orders: u32) -> f64 {
    let (network, accounts) = (&running.founded.network, &running.founded.accounts);
    std::fs::write(network.path("layout.toml"), LAYOUT).unwrap();
    write_keys(accounts, &network.path("keys"));
    f64::from(orders) / pay_file(network, accounts, "signed", orders, payroll(0)).seconds
}

/// Writes and pays a file. `parties` gives the places of an order's payer and payee.
fn pay_file(
    network: &Network,
    accounts: &Accounts,
    run: &str,
    count: u32,
    parties: impl Fn(u32) -> (u32, u32),
) -> Measured {
    pay_rows(network, accounts, (run, false), count, parties)
}

/// The same, optionally with a column of invoice numbers.
fn pay_rows(
    network: &Network,
    accounts: &Accounts,
    (run, has_invoices): (&str, bool),
    count: u32,
    parties: impl Fn(u32) -> (u32, u32),
) -> Measured {
    let heading = if has_invoices { ";invoice" } else { "" };
    let mut text = format!("order_id;bank_from;account_from;bank_to;account_to;amount;asset{heading}\n");
    for number in 0..count {
        let (from, to) = parties(number);
        let (from, to) = (accounts.id(from), accounts.id(to));
        // No two rows are alike, as in a real file.
        let amount = syndic_types::numbers::Amount::new(u64::from(number / (ACCOUNTS - 2)) + 1).to_decimal(2);
        let invoice = if has_invoices { format!(";INV-{number}") } else { String::new() };
        writeln!(text, "{number};{};{from};{};{to};{amount};{ASSET}{invoice}", from.institution, to.institution)
            .unwrap();
    }
    let [file, layout, keys] = [&format!("{run}.csv"), "layout.toml", "keys"].map(|name| network.argument(name));
    std::fs::write(&file, text).unwrap();
    // The files share payees and amounts. The option waives the stop, and the check is still made and measured.
    let command = ["pay-file", &file, "--layout", &layout, "--run", run, "--key-directory", &keys, "--allow-similar"];
    let paid = measure(network, &command);
    assert_eq!(paid.answer.get("paid"), Some(&json!(count)), "{}", paid.answer);
    let Measured { seconds, peak_megabytes, .. } = paid;
    eprintln!(
        "  {run}: {count} orders in {seconds:.1} s: {:.0}/s with {peak_megabytes} MB",
        f64::from(count) / seconds
    );
    paid
}

fn measure(network: &Network, arguments: &[&str]) -> Measured {
    let [out, err] = ["answer.json", "messages.txt"].map(|name| network.path(name));
    let mut command = network.command(&[&["--json"], arguments].concat());
    command.stdin(Stdio::null()).stdout(File::create(&out).unwrap()).stderr(File::create(&err).unwrap());
    let (begun, mut child, mut peak_megabytes) = (Instant::now(), command.spawn().unwrap(), 0);
    while child.try_wait().unwrap().is_none() {
        peak_megabytes = peak_megabytes.max(meters::peak_memory_of(child.id()));
        std::thread::sleep(Duration::from_millis(10));
    }
    let seconds = begun.elapsed().as_secs_f64();
    // The account also has the single transfers, which `reconcile` reports with status 1.
    assert!(matches!(child.wait().unwrap().code(), Some(0 | 1)), "{}", std::fs::read_to_string(err).unwrap());
    Measured { answer: serde_json::from_slice(&std::fs::read(out).unwrap()).unwrap(), seconds, peak_megabytes }
}

/// The keys of all accounts, as unprotected key files.
fn write_keys(accounts: &Accounts, directory: &Path) {
    std::fs::create_dir(directory).unwrap();
    for place in 0..accounts.count {
        let key = accounts.key(place);
        let digits: String = key.seed().iter().map(|byte| format!("{byte:02x}")).collect();
        let text = format!("syndic key 1\npublic: {}\nprotection: none\nsecret: {digits}\n", key.public());
        std::fs::write(directory.join(format!("{place}.key")), text).unwrap();
    }
}
