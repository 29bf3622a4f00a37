//! The demonstrations of `scripts/demo`. The first runs on outside data and on the files that it generates. The others
//! run on one of the two, and in the soak on both.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't run a command has failed")]

use std::collections::BTreeMap;
use syndic_testkit::{data, has_data, suite_or_soak};
use syndic_tests::network::processes::Said;
use syndic_tests::network::shell::{Shell, checkout};

const ORDERS: &str = "berka/order.csv";
const SCHEMAS: &str = "iso20022/schemas";

/// Where a demonstration's files come from.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Input {
    Outside,
    Generated,
}

impl Input {
    /// The inputs on which to run a demonstration that reads these files.
    fn choose(files: &[&str]) -> Vec<Self> {
        let available = if files.iter().copied().all(has_data) { Self::Outside } else { Self::Generated };
        suite_or_soak(vec![available], vec![Self::Outside, Self::Generated])
    }

    /// The generated files, and in the soak also the outside ones.
    fn generated() -> Vec<Self> {
        suite_or_soak(vec![Self::Generated], vec![Self::Outside, Self::Generated])
    }

    fn environment(self) -> String {
        match self {
            Self::Outside => format!("SYNDIC_DATA='{}'", data("").display()),
            Self::Generated => "SYNDIC_DATA=/nonexistent".to_owned(),
        }
    }

    fn outside_or_generated<T>(self, outside: T, generated: T) -> T {
        if self == Self::Outside { outside } else { generated }
    }
}

fn demo(shell: &Shell, environment: &str, arguments: &str) -> Said {
    shell.run(&format!("{environment} scripts/demo {arguments} --base-port {}", shell.base_port)).done()
}

#[test]
fn every_demonstration_takes_the_common_options_and_rejects_wrong_ones() {
    let shell = Shell::in_checkout();
    let help = shell.run("scripts/demo --help").done().out;
    let names = help.lines().filter_map(|line| line.strip_prefix("  scripts/demo ")?.split(' ').next());
    assert_eq!(names.clone().count(), 14, "{help}");
    for name in names {
        assert_eq!(shell.run(&format!("scripts/demo {name} --help")).done().out, help);
        for (arguments, error) in [
            ("--json --dir here --base-port 80", "--base-port must be from 1024 to 65000, not 80"),
            ("--dir", "--dir needs a value"),
            ("--port 8000", "there is no option --port"),
            ("one two", if name == "orders" { "unexpected argument two" } else { "there is no option one" }),
        ] {
            let said = shell.run(&format!("scripts/demo {name} {arguments}"));
            assert_eq!((said.status, said.out.as_str()), (2, ""), "{name}: {said:?}");
            assert!(said.err.starts_with(&format!("error: {error}\nhint:  scripts/demo {name} ")), "{said:?}");
        }
    }
}

/// What a file of orders sums to, by payee's bank, in hundredths.
fn sums(orders: &str) -> BTreeMap<String, u64> {
    let mut sums = BTreeMap::new();
    for line in orders.lines().skip(1) {
        let cells: Vec<&str> = line.split(';').map(|cell| cell.trim_matches('"')).collect();
        let (whole, fraction) = cells[4].split_once('.').unwrap();
        let units: u64 = format!("{whole}{fraction}").parse().unwrap();
        *sums.entry(cells[2].to_owned()).or_default() += units;
    }
    sums
}

/// Pays `orders` twice, and returns what the first run said.
fn check_orders(shell: &Shell, environment: &str, orders: &str) -> Said {
    let count = orders.lines().count() - 1;
    let [first, _] = [count, 0].map(|paid| {
        let said = demo(shell, environment, "orders --json");
        let report = said.json();
        let hundredths = |amount: &serde_json::Value| amount.as_str().unwrap().replace('.', "").parse().unwrap();
        let totals =
            report["totals"].as_object().unwrap().iter().map(|(bank, amount)| (bank.clone(), hundredths(amount)));
        assert_eq!(totals.collect::<BTreeMap<String, u64>>(), sums(orders));
        assert_eq!([&report["orders"], &report["paid"], &report["refused"]], [count, paid, 0]);
        assert!(said.err.contains("audit: sound") && !said.err.contains("DIFFERS"), "{}", said.err);
        said
    });
    first
}

#[test]
fn generated_orders_are_paid_once_with_the_totals_of_the_file_and_the_suggested_commands_work() {
    let shell = Shell::in_checkout();
    let orders = shell.run("scripts/sample-data berka sample >&2 && cat sample/berka/order.csv").done().out;
    check_first_demonstration(&shell, Input::Generated, &orders);
}

#[test]
#[ignore = "needs data"]
fn a_banks_orders_are_paid_once_with_the_totals_of_the_file_and_the_suggested_commands_work() {
    check_first_demonstration(&Shell::in_checkout(), Input::Outside, &std::fs::read_to_string(data(ORDERS)).unwrap());
}

fn check_first_demonstration(shell: &Shell, input: Input, orders: &str) {
    let said = check_orders(shell, &input.environment(), orders);
    assert_eq!(said.err.contains("using generated data"), input == Input::Generated, "{}", said.err);
    let (_, next) = said.err.split_once("What to type next:\n").unwrap();
    let commands: Vec<&str> = next.lines().take_while(|line| line.starts_with("  ")).collect();
    let typed = shell.run(&format!("set -e\n{}", commands.join("\n"))).done();
    assert!(typed.out.contains("true: "), "{typed:?}");
}

#[test]
fn the_story_of_the_merchants_ends_with_what_each_of_them_has() {
    let told = demo(&Shell::in_checkout(), "", "merchants").out;
    for line in ["99960.00", "already redeemed the voucher", "sound: ", "/gift#", "/cashier"] {
        assert!(told.contains(line), "{line:?} is not told:\n{told}");
    }
}

fn check_coupons(environment: &str, campaigns: u32) {
    let told = demo(&Shell::in_checkout(), environment, "coupons").out;
    let all = format!("{campaigns} of {campaigns} refused");
    for line in [&format!("without a coupon: {all}; after the end: {all}"), "sound: "] {
        assert!(told.contains(line), "{line:?} is not told:\n{told}");
    }
    assert!(!told.contains("DIFFERS"), "{told}");
}

#[test]
fn coupons_are_redeemed_as_the_files_say_and_what_must_be_is_refused() {
    for input in Input::generated() {
        check_coupons(&input.environment(), input.outside_or_generated(27, 4));
    }
}

#[test]
fn two_phase_orders_are_paid_once_despite_lost_messages_and_a_killed_coordinator() {
    let report = demo(&Shell::in_checkout(), "", "tcc --orders 20 --json").json();
    assert_eq!(report["orders"], 20, "{report}");
    assert_eq!(report["held"], "0.00 EUR", "{report}");
    assert_eq!(report["paid_twice"], 0, "{report}");
    assert_eq!(report["coordinator_kills"], 3, "{report}");
    assert_eq!(report["confirmed"], report["holds"]["captured"], "{report}");
    assert_eq!(report["late_reserves_refused"], report["faults"]["reserve.delay"], "{report}");
    assert_eq!(report["is_sound"], true, "{report}");
}

fn check_payroll(environment: &str) {
    let report = demo(&Shell::in_checkout(), environment, "payroll --json").json();
    assert_eq!([&report["paid"], &report["paid_in_second_run"]], [80, 0], "{report}");
    assert_eq!(report["outside_reader"]["debits"], report["total"], "{report}");
    assert_eq!(report["validated"].as_array().unwrap().len(), 3, "{report}");
    assert_eq!([&report["mt940"], &report["bai2"]], [&report["outside_reader"]; 2], "{report}");
    let days = [&report["prepared_on"], &report["approved_on"][0], &report["approved_on"][1], &report["paid_on"]];
    assert!(days.map(|day| day.as_str().unwrap()).is_sorted_by(|day, next| day < next), "{report}");
    assert_eq!(report["return"]["in_camt_053"]["order"], "SALARY-0007", "{report}");
    assert_eq!(report["return"]["in_exceptions"], report["return"]["in_camt_053"], "{report}");
}

#[test]
fn an_outside_librarys_payroll_is_paid_and_its_reports_match_the_schemas() {
    for input in Input::generated() {
        check_payroll(&input.environment());
    }
}

fn check_debits(environment: &str, loans: u32) {
    let report = demo(&Shell::in_checkout(), environment, "debits --json").json();
    assert_eq!(report["loans"], loans, "{report}");
    for month in ["2024-01", "2024-02", "2024-03"] {
        let totals = &report["totals"][month];
        assert!(totals["ledger"].is_string() && totals["ledger"] == totals["file"], "{report}");
    }
    for reason in ["mandate_collection_limit", "mandate_count_limit", "mandate_revoked"] {
        assert!(report["refused"][reason].as_u64().unwrap() > 0, "{report}");
    }
}

#[test]
fn loans_are_collected_by_mandate() {
    for input in Input::generated() {
        check_debits(&input.environment(), input.outside_or_generated(512, 100));
    }
}

fn check_reconciliation(environment: &str, orders: u32) {
    let report = demo(&Shell::in_checkout(), environment, "reconcile --json").json();
    assert_eq!([&report["paid"], &report["clean"]["breaks"]], [orders, 0], "{report}");
    assert!(report["planted"].is_object() && report["found"] == report["planted"], "{report}");
}

#[test]
fn exactly_the_breaks_planted_in_a_banks_books_are_found() {
    for input in Input::generated() {
        check_reconciliation(&input.environment(), input.outside_or_generated(5177, 1000));
    }
}

#[test]
fn agreements_and_contracts_pay_and_refund_by_themselves() {
    let report = demo(&Shell::in_checkout(), "", "contracts --json").json();
    assert_eq!(report["delivered"]["paid"], "4800.00", "{report}");
    assert_eq!(report["not_delivered"]["outcome"], "lapsed", "{report}");
    assert_eq!(report["stamp_card"]["reward"], "6.00", "{report}");
    assert_eq!(report["group_purchases"]["paid"], "60.00", "{report}");
    assert_eq!(report["group_purchases"]["refunded"], "37.50", "{report}");
    assert_eq!(report["is_sound"], true, "{report}");
}

fn check_settlement(environment: &str, orders: u32) {
    let report = demo(&Shell::in_checkout(), environment, "settlement --json").json();
    assert_eq!([&report["institutions"], &report["orders"]], [14, orders], "{report}");
    // Each of the 13 other banks has three return flows, and one more obligation is not funded.
    let cycle = &report["cycle"];
    assert_eq!([&cycle["payable_gross"], &cycle["settled"], &cycle["queued"]], [0, orders + 39, 1], "{report}");
    assert_eq!(cycle["is_proved"], true, "{report}");
    assert_eq!(report["published_example"]["queued"], serde_json::json!([2, 7, 8]), "{report}");
    assert_eq!(report["cross_border"]["received"], "1070.68", "{report}");
    assert_eq!(report["customer_check"]["level"], 2, "{report}");
    assert_eq!(report["coupon"]["paid"], "4257.00", "{report}");
    assert_eq!(report["sealed_text_readers"], serde_json::json!(["CD", "EF"]), "{report}");
    assert_eq!(report["is_sound"], true, "{report}");
}

#[test]
fn orders_are_netted_and_a_bond_and_a_cross_border_payment_settle() {
    for input in Input::generated() {
        check_settlement(&input.environment(), input.outside_or_generated(5177, 1000));
    }
}

#[test]
#[ignore = "needs nginx"]
fn a_standby_takes_the_seat_under_load_and_a_backfilled_replica_gives_the_archives_statement() {
    let shell = Shell::installed();
    // Not through a link to `scripts`: the demonstration reads `deploy/nginx` from the checkout.
    let demo = checkout().join("scripts/demo");
    let report =
        shell.run(&format!("'{}' failover --json --base-port {}", demo.display(), shell.base_port)).done().json();
    let (payments, backfill) = (&report["payments"], &report["backfill"]);
    assert_eq!([&payments["in_statement"], &backfill["in_statement"]], [&payments["confirmed"]; 2], "{report}");
    for count in [&payments["without_validator"], &report["standby"]["led_block"], &backfill["payments"]] {
        assert!(count.as_u64().unwrap() > 0, "{report}");
    }
    let (customers, pay_outs) = (&report["customers"], &report["pay_outs"]);
    let own = serde_json::json!({"requests": customers["requests"], "paid_out": customers["paid_out"]});
    assert_eq!(customers["at_replicas"], serde_json::json!([own, own]), "{report}");
    assert!(customers["conflicting_decisions"].as_u64() > customers["requests"].as_u64(), "{report}");
    for count in [&payments["without_database"], &pay_outs["without_replica"], &pay_outs["without_validator"]] {
        assert!(count.as_u64().unwrap() > 0, "{report}");
    }
    assert_eq!(report["old_machine"], serde_json::json!({"state": "observer", "last_vote_view": null}), "{report}");
}

#[test]
#[ignore = "needs chromium"]
fn a_web_shop_fulfils_each_paid_order_once_through_kills_and_repeated_webhooks() {
    let shell = Shell::installed();
    // Not through a link to `scripts`: the demonstration reads `sdk` and `web` from the checkout.
    let demo = checkout().join("scripts/demo");
    let report =
        shell.run(&format!("'{}' checkout --json --base-port {}", demo.display(), shell.base_port)).done().json();
    for count in ["paid", "unpaid", "subscriptions", "refunds", "shop_kills", "webhooks_repeated"] {
        assert!(report[count].as_u64().unwrap() > 0, "{count}: {report}");
    }
    assert_eq!(report["fulfilled"], report["paid"], "{report}");
    assert_eq!([&report["fulfilled_twice"], &report["fulfilled_unpaid"]], [0, 0], "{report}");
    let fees = &report["fees"];
    assert!(fees["collected"].is_string() && fees["collected"] == fees["calculated"], "{report}");
    assert_eq!(report["is_sound"], true, "{report}");
}

/// The demonstration compares every order and balance itself. This checks that it met every case.
fn check_interbank(environment: &str, arguments: &str, orders: u64) -> serde_json::Value {
    let shell = Shell::installed();
    // Not through a link to `scripts`: the demonstration reads `tests/iso20022` from the checkout.
    let demo = checkout().join("scripts/demo");
    let command =
        format!("{environment} '{}' interbank --json {arguments} --base-port {}", demo.display(), shell.base_port);
    let report = shell.run(&command).done().json();
    let count = |pointer: &str| report.pointer(pointer).and_then(serde_json::Value::as_u64).unwrap_or_default();
    assert_eq!([count("/orders"), count("/credited") + count("/returned")], [orders; 2], "{report}");
    for bank in ["CD", "EF"] {
        for ending in ["credited", "closed", "screened_by_sender", "screened_by_receiver"] {
            assert!(count(&format!("/by_payee_bank/{bank}/{ending}")) > 0, "{ending} at {bank}: {report}");
        }
    }
    for pointer in ["/by_payee_bank/CD/timed_out", "/by_payee_bank/EF/closed_late", "/core_payments/settled"] {
        assert!(count(pointer) > 0, "{pointer}: {report}");
    }
    assert!((0..6).all(|outage| count(&format!("/outages/{outage}/in_transit")) > 0), "{report}");
    for purpose in ["to_shared_account", "from_shared_account", "till_purchase", "direct_debit", "recall"] {
        assert!(count(&format!("/retail/{purpose}")) > 0, "{purpose}: {report}");
    }
    assert!(count("/samples/accepted") > 0, "{report}");
    assert_eq!(count("/samples/arrived_unchanged"), count("/samples/accepted"), "{report}");
    for place in ["data_directory", "api"] {
        assert_eq!(report["third_member"][place]["found"], 0, "{report}");
    }
    report
}

#[test]
fn orders_cross_between_banks_exactly_once_through_outages_and_stay_private() {
    for input in Input::choose(&[ORDERS, SCHEMAS, "iso20022/messages"]) {
        let (arguments, orders) = suite_or_soak(("--orders 240", 240), ("", input.outside_or_generated(5177, 1000)));
        let report = check_interbank(&input.environment(), arguments, orders);
        assert_eq!(report["samples"]["generated"], input != Input::Outside, "{report}");
        if input == Input::Outside {
            assert!(report["messages"]["validated_by_xmllint"].as_u64().unwrap() > 0, "{report}");
        }
    }
}
