//! A bank bills its shops.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't run a command has failed")]

use super::office::{Office, STAFF};
use std::io::{Read, Write};
use std::net::{Shutdown, TcpListener, TcpStream};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use syndic_tests::network::processes::text;
use syndic_types::account::AccountId;
use syndic_types::calendar::DAY;
use syndic_types::numbers::Timestamp;
use syndic_types::time_text::utc;

/// `$SHOP` and `$OTHER` are shops at CD, whose fee account is `$FEES`. `$D0` to `$D4` are the first billing days.
struct Bank {
    office: Office,
    fee_account: String,
    prelude: String,
}

impl Bank {
    /// `$SHOP` has accepted 1% + 0.10 EUR, at most 2.00 EUR. It is noon in the bank's time zone.
    fn open() -> Self {
        let office = Office::open();
        let now: u64 = text(&office.json("syndic status --json"), "block_time").parse().unwrap();
        let days = [0, 1, 2, 3, 4].map(|day: u64| format!("D{day}={}", &utc(Timestamp::new(now + day * DAY))[..10]));
        let hours = 12 - i64::try_from(now % DAY / 3_600_000).unwrap();
        let fee_account = AccountId { institution: "CD".parse().unwrap(), number: 6900_u64.into() }.to_string();
        let prelude = format!(
            "SHOP={} OTHER={} FEES={fee_account} ZONE={hours:+03}:00 {}
             OFFER=\"syndic billing offer EUR --account $FEES --limit 10 $CD\"
             ACCEPT=\"syndic billing accept EUR $BOB --shop\"
             MANDATE=\"--payer $SHOP --creditor $FEES\"
             sell() {{ syndic transfer $2 EUR --from $EMPLOYER --to ${{3:-$SHOP}} --end-to-end-id $1 $ALICE; }}",
            STAFF[0],
            STAFF[1],
            days.join(" ")
        );
        let bank = Self { office, fee_account, prelude };
        bank.run(
            "syndic account open $FEES --holder $(cat net/keys/CD.public) $CD
             sell before 7
             $OFFER --rate 1 --fixed 0.10 --max 2 --timezone $ZONE
             $ACCEPT $SHOP",
        );
        bank
    }

    #[track_caller]
    fn run(&self, script: &str) -> String {
        self.office.run(&format!("{}\n{script}", self.prelude)).done().out
    }

    #[track_caller]
    fn refused(&self, script: &str, reason: &str) {
        self.office.refused(&format!("{}\n{script}", self.prelude), reason);
    }

    fn refund(&self, sale: &str, amount: &str) {
        self.run(&format!("syndic return {sale} {amount} $BOB"));
    }

    /// Expects each bill as `FEES-CREDITS STATUS`, with its fault or refusal code.
    #[track_caller]
    fn check(&self, options: &str, is_success: bool, expected: &[&str]) {
        let said = self.office.run(&format!("{}\nsyndic billing {options} --bank CD --json", self.prelude));
        assert_eq!(said.status, if is_success { 0 } else { 1 }, "{said:?}");
        let report = said.json();
        let bills = report["bills"].as_array().unwrap().iter().map(|bill| {
            let words: Vec<&str> =
                ["status", "fault", "code"].into_iter().filter_map(|name| bill[name].as_str()).collect();
            format!("{}-{} {}", text(bill, "fees"), text(bill, "credits"), words.join(" "))
        });
        assert_eq!(bills.collect::<Vec<_>>(), expected, "{report}");
    }

    fn earned(&self) -> u64 {
        self.office.available(&self.fee_account)
    }
}

#[test]
fn a_buyer_that_becomes_a_settlement_account_changes_no_earlier_fee() {
    let bank = Bank::open();
    bank.run("syndic asset mint EUR 50 --to $OTHER $AB; syndic transfer 10 EUR --from $OTHER --to $SHOP $BOB");
    bank.check("$D0", true, &["20-0 open"]);
    bank.run(
        "syndic settlement open EUR --every 300d $AB
         syndic settlement join EUR --account $OTHER $CD $BOB
         syndic transfer 30 EUR --from $OTHER --to $SHOP $BOB",
    );
    bank.check("$D0", true, &["20-0 open"]);
}

#[test]
fn each_kind_of_sale_is_billed_once_also_by_two_runs_and_after_the_retention() {
    let bank = Bank::open();
    bank.run(
        "sell =small 0.03; sell large 500; sell elsewhere 9 $OTHER
         syndic split 30 EUR --from $EMPLOYER --part $SHOP=10.99 --part $OTHER=rest $ALICE
         syndic hold reserve room 50 EUR --from $EMPLOYER --to $SHOP $ALICE
         syndic hold capture room 20 --from $EMPLOYER --to $SHOP $BOB
         syndic mandate grant club --payer $EMPLOYER --creditor $SHOP --asset EUR --max-each 30 $ALICE
         syndic mandate collect club 30 --payer $EMPLOYER --creditor $SHOP --run may $BOB
         syndic account open CD-9999999999999999903 --holder $(cat net/keys/CD.public) $CD",
    );
    let request = bank.office.json(&format!("syndic request create EUR 40 --to {} $BOB --json", STAFF[0]));
    let cash = syndic_types::families::staff::cash_account("CD".parse().unwrap());
    bank.run(&format!(
        "syndic request pay {}:0 --by $EMPLOYER $ALICE
         for own in $FEES {cash}; do
             syndic asset mint EUR 5 --to $own $AB; syndic transfer 5 EUR --from $own --to $SHOP $CD
         done",
        text(&request, "transaction")
    ));
    // 0.03 + 2.00 + 0.20 + 0.30 + 0.40 + 0.50 EUR.
    bank.check("$D0", true, &["343-0 open"]);
    bank.refused("syndic billing $D0 --bank CD --collect $CD --json", "day_unfinished");
    bank.office.advance_days(1);
    bank.check("$D0 --csv fees.csv", true, &["343-0 due"]);
    let csv = bank.office.read("fees.csv");
    assert!(csv.lines().count() == 7 && csv.contains(",EUR,500.00,2.00,498.00,") && !csv.contains(",=small"), "{csv}");
    assert_eq!(bank.earned(), 0);

    let collect = "syndic billing $D0 --bank CD --collect $CD";
    let both = bank.run(&format!("{collect} & {collect}; wait $!"));
    assert_eq!(["collected", "already paid"].map(|word| both.matches(word).count()), [1, 1], "{both}");
    bank.run("$OFFER --rate 2; $ACCEPT $SHOP");
    bank.office.advance_days(410);
    bank.check("$D0 --collect $CD", true, &["343-0 settled"]);
    assert_eq!(bank.earned(), 343);
}

#[test]
fn a_restricted_key_bills_a_change_of_tariff_and_credits_refunds_under_the_old_one() {
    let bank = Bank::open();
    bank.run(
        "syndic restricted-key grant $FEES net/keys/alice.key --allow collect,transfer --daily-limit '10 EUR' $CD
         sell first 90",
    );
    let [before, first] = ["before", "first"].map(|sale| bank.office.payment(sale));
    bank.office.advance_days(1);
    bank.run("$OFFER --rate 5; sell unaccepted 10; $ACCEPT $SHOP; sell accepted 20");
    assert_eq!(bank.run("$OFFER --rate 5%; $ACCEPT $SHOP").matches("already").count(), 2);
    bank.refund(&first, "30");
    bank.refund(&before, "7");
    bank.office.advance_days(1);
    bank.run("syndic mandate pause fees-EUR-2 $MANDATE $BOB; $ACCEPT $SHOP");
    bank.check("$D1 --collect $ALICE", true, &["100-0 settled", "120-33 settled"]);
    bank.run("syndic mandate revoke fees-EUR-3 $MANDATE $BOB; sell free 11");
    bank.office.advance_days(1);
    bank.refund(&first, "60 --sequence 2");
    bank.office.advance_days(1);
    for _ in 0..2 {
        bank.check("$D3 --collect $ALICE --csv fees.csv", true, &["0-67 settled"]);
    }
    assert!(bank.office.read("fees.csv").contains(",-60.00,-0.67,-59.33,\"1.00% + 0.10 EUR, max 2.00 EUR\","));
    assert_eq!(bank.earned(), 120);
}

/// Starts a proxy that passes on so many requests, and breaks the connection of each later one. Returns its URL.
fn failing_after(requests: usize, node_port: u16) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let (url, seen) = (format!("http://{}", listener.local_addr().unwrap()), Arc::new(AtomicUsize::new(0)));
    std::thread::spawn(move || {
        for mut client in listener.incoming().flatten() {
            let (mut node, seen) = (TcpStream::connect(("127.0.0.1", node_port)).unwrap(), Arc::clone(&seen));
            let (mut answers, mut back) = (node.try_clone().unwrap(), client.try_clone().unwrap());
            std::thread::spawn(move || std::io::copy(&mut answers, &mut back));
            std::thread::spawn(move || {
                let mut buffer = [0; 8192];
                while let Ok(length @ 1..) = client.read(&mut buffer) {
                    let is_request = buffer.starts_with(b"GET ") || buffer.starts_with(b"POST ");
                    let has_failed = is_request && seen.fetch_add(1, Ordering::Relaxed) >= requests;
                    if has_failed || node.write_all(&buffer[..length]).is_err() {
                        break;
                    }
                }
                for stream in [client, node] {
                    let _ = stream.shutdown(Shutdown::Both);
                }
            });
        }
    });
    url
}

#[test]
fn a_node_that_fails_during_a_run_puts_no_shop_in_arrears() {
    let bank = Bank::open();
    bank.run("sell first 90");
    bank.office.advance_days(1);
    let mut unsent = 0;
    let is_collected = (0..30).any(|requests| {
        let node = failing_after(requests, bank.office.shell.base_port + 100);
        let collect = format!("SYNDIC_NODE={node} syndic billing $D0 --bank CD --collect $CD --timeout 1");
        let said = bank.office.run(&format!("{}\n{collect}", bank.prelude));
        assert!([0, 3, 4].contains(&said.status) && !said.out.contains("in arrears"), "{said:?}");
        unsent += usize::from(said.out.contains("not sent"));
        said.status == 0
    });
    assert_eq!((is_collected, unsent, bank.earned()), (true, 1, 100));
}

#[test]
fn arrears_are_listed_and_retried_and_no_unpaid_fee_is_credited() {
    let bank = Bank::open();
    bank.run("$ACCEPT $OTHER; sell first 90; sell other 190 $OTHER");
    bank.office.advance_days(1);
    bank.refund(&bank.office.payment("first"), "45");
    bank.run("syndic transfer 52 EUR --from $SHOP --to $EMPLOYER $BOB");
    bank.office.advance_days(1);
    let (collect, waiting) = ("$D1 --collect $CD", "0-50 due earlier_bill_due");
    bank.check(collect, false, &["100-0 due short", waiting, "200-0 settled"]);
    bank.run("syndic asset mint EUR 5 --to $SHOP $AB; syndic account freeze $SHOP $CD");
    bank.check(collect, false, &["100-0 due account_frozen", waiting]);
    bank.run("syndic account unfreeze $SHOP $CD; syndic mandate amend fees-EUR-1 $MANDATE --max-each 0.99 $BOB");
    bank.check(collect, false, &["100-0 due mandate_collection_limit", waiting]);
    bank.run("syndic mandate revoke fees-EUR-1 $MANDATE $BOB");
    bank.check(collect, false, &["100-0 due no_mandate", waiting]);
    // Another creditor's collection with the bill's key pays no bill.
    bank.run(
        "syndic mandate grant own --payer $SHOP --creditor $OTHER --payee $FEES --asset EUR --max-each 1 $BOB
         syndic mandate collect own 0.01 --payer $SHOP --creditor $OTHER --to $FEES --run fees-EUR-$D0 --order $SHOP $BOB",
    );
    assert_eq!(bank.run("syndic billing $D2 --bank CD").matches("in arrears").count(), 2);
    bank.run("$ACCEPT $SHOP");
    bank.check(collect, true, &["100-0 settled", "0-50 settled"]);
    assert_eq!(bank.earned(), 251);
}

#[test]
fn a_credit_that_exceeds_the_arrears_is_paid_once_less_those() {
    let bank = Bank::open();
    bank.run("sell first 190");
    bank.office.advance_days(1);
    bank.check("$D0 --collect $CD", true, &["200-0 settled"]);
    bank.run("sell second 20; syndic mandate revoke fees-EUR-1 $MANDATE $BOB");
    bank.office.advance_days(1);
    bank.refund(&bank.office.payment("first"), "190");
    bank.office.advance_days(1);
    let (collect, settled) = ("$D2 --since $D1 --collect $CD", ["30-0 settled", "0-200 settled"]);
    bank.check(collect, true, &settled);
    bank.run("$ACCEPT $SHOP");
    bank.check(collect, true, &settled);
    // What a concurrent run sends if it read the first bill before the set-off.
    bank.refused(
        "syndic mandate collect fees-EUR-2 0.30 $MANDATE --run fees-EUR-$D1 --order $SHOP $CD \
         --idempotency-key $FEES/fees-EUR-$D1-$SHOP",
        "already used this idempotency key",
    );
    assert_eq!(bank.earned(), 30);
}

#[test]
fn billing_goes_on_after_the_fee_account_is_frozen_and_after_it_is_closed() {
    let bank = Bank::open();
    let new = AccountId { institution: "CD".parse().unwrap(), number: 6901_u64.into() }.to_string();
    let offer = format!("syndic billing offer EUR --account {new} --rate 2 --limit 10 $CD");
    bank.run(&format!("syndic account open {new} --holder $(cat net/keys/CD.public) $CD"));
    bank.refused(&offer, "syndic account close");
    bank.run("sell first 90; syndic account freeze $FEES $CD");
    bank.office.advance_days(1);
    bank.refused("syndic billing $D0 --bank CD --collect $CD", "syndic account unfreeze");
    bank.run("syndic account unfreeze $FEES $CD");
    bank.check("$D0 --collect $CD", true, &["100-0 settled"]);
    bank.run("syndic transfer 1 EUR --from $FEES --to $OTHER $CD; syndic account close $FEES $CD; sell second 40");
    bank.office.advance_days(1);
    bank.refused("syndic billing $D1 --bank CD --collect $CD", "open another");
    bank.run(&offer);
    bank.check("$D1 --collect $CD", false, &["50-0 due no_mandate"]);
    bank.run("$ACCEPT $SHOP; sell third 30");
    bank.refund(&bank.office.payment("first"), "9");
    bank.office.advance_days(1);
    bank.check("$D2 --since $D0 --collect $CD", true, &["100-0 settled", "50-0 settled", "60-10 settled"]);
    assert_eq!(bank.office.available(&new), 100);
}

#[test]
fn billing_and_offers_go_on_with_new_operator_keys() {
    let bank = Bank::open();
    bank.run(
        "sell first 90
         syndic proposal create --by CD --operator-key CD=$(cat net/keys/alice.public) $CD
         for bank in AB EF; do syndic proposal vote 1 --approve --force --by $bank --key net/keys/$bank.key; done",
    );
    bank.office.advance_days(1);
    let offer = "syndic billing offer EUR --account $FEES --rate 2 --limit 10 $ALICE";
    bank.refused(offer, "syndic account set-keys");
    bank.refused("$ACCEPT $OTHER", "syndic account set-keys");
    bank.refused("syndic billing $D0 --bank CD --collect $ALICE", "present keys");
    bank.run(&format!(
        "syndic account set-keys $FEES --holder $(cat net/keys/alice.public) $CD; {offer}; $ACCEPT $OTHER"
    ));
    bank.check("$D0 --collect $ALICE", true, &["100-0 settled"]);
}

#[test]
fn a_refund_that_a_guarantee_pays_credits_the_fee() {
    let bank = Bank::open();
    let club = "--payer $EMPLOYER --creditor $SHOP";
    bank.run(&format!(
        "syndic asset mint EUR 90 --to $OTHER $AB; syndic mandate guarantee $SHOP 90 EUR --from $OTHER $BOB $CD
         syndic mandate grant club {club} --asset EUR --max-each 90 $ALICE"
    ));
    let sale = bank.run(&format!("syndic mandate collect club 90 {club} --run may $BOB --json"));
    let sale: serde_json::Value = serde_json::from_str(&sale).unwrap();
    bank.run("syndic transfer 50 EUR --from $SHOP --to $EMPLOYER $BOB");
    bank.run(&format!("syndic mandate refund club {} {club} $ALICE", text(&sale, "transaction")));
    assert_eq!(bank.office.available(STAFF[1]), 0);
    bank.check("$D0", true, &["100-100 open"]);
}

#[test]
fn a_transfer_that_paid_a_bill_cannot_be_returned() {
    let bank = Bank::open();
    bank.run("sell first 190");
    bank.office.advance_days(1);
    let pay = |amount: &str| {
        let paid = bank.run(&format!("syndic transfer {amount} EUR --from $SHOP --to $FEES $BOB --json"));
        let paid: serde_json::Value = serde_json::from_str(&paid).unwrap();
        format!("syndic return {}:0 $CD", text(&paid, "transaction"))
    };
    bank.run(&pay("3"));
    let waive = pay("2");
    bank.run("syndic billing settle EUR $D0 --shop $SHOP --paid $CD");
    bank.refused(&waive, "cannot be waived");
    bank.refund(&bank.office.payment("first"), "190");
    bank.office.advance_days(1);
    bank.run(&pay("1"));
    bank.check("$D1 --collect $CD", true, &["0-200 settled"]);
    assert_eq!(bank.earned(), 0);
}

#[test]
fn a_waived_fee_is_not_credited_again() {
    let bank = Bank::open();
    bank.run("sell first 190");
    bank.office.advance_days(1);
    let report = bank.run("syndic billing $D0 --bank CD --collect $CD --json");
    let report: serde_json::Value = serde_json::from_str(&report).unwrap();
    let waive = format!("syndic return {}:0", text(&report["bills"][0], "transaction"));
    assert!(bank.run(&format!("{waive} 0.50 $CD; syndic billing $D0 --bank CD")).contains("partly waived"));
    bank.refund(&bank.office.payment("first"), "190");
    bank.office.advance_days(1);
    bank.check("$D1", true, &["0-150 due"]);
    bank.refused(&format!("{waive} 1.50 --sequence 2 $CD"), "at most 0.00 EUR can still be waived");
    bank.check("$D1 --since $D0 --collect $CD --csv fees.csv", true, &["200-0 settled", "0-150 settled"]);
    assert!(bank.office.read("fees.csv").contains(",0.00,-0.50,0.50,waived,"));
    assert_eq!(bank.earned(), 0);
}

#[test]
fn a_waiver_that_a_refund_overtakes_is_billed_again() {
    let bank = Bank::open();
    bank.run("sell first 190");
    bank.office.advance_days(1);
    let report = bank.run("syndic billing $D0 --bank CD --collect $CD --json");
    let report: serde_json::Value = serde_json::from_str(&report).unwrap();
    let (bill, sale) = (text(&report["bills"][0], "transaction"), bank.office.payment("first"));
    bank.run(&format!(
        "curl -fsS -X POST $SYNDIC_NODE/dev/blocks/pause
         queued() {{ until curl -fsS $SYNDIC_NODE/metrics | grep \"waiting_to_seal $1$\"; do kill -0 $! || exit 1; sleep 0.1; done; }}
         syndic return {sale} 95 $BOB & queued 1
         syndic return {bill}:0 1.50 $CD & queued 2
         curl -fsS -X POST $SYNDIC_NODE/dev/blocks/resume
         wait"
    ));
    assert_eq!(bank.earned(), 50);
    bank.office.advance_days(1);
    bank.check("$D1 --collect $CD", true, &["50-100 settled"]);
    assert_eq!(bank.earned(), 0);
}

#[test]
fn giving_up_a_bill_lowers_credits_by_its_amount_and_changes_no_paid_bill() {
    let bank = Bank::open();
    bank.run("sell first 170");
    bank.office.advance_days(1);
    let report = bank.run("syndic billing $D0 --bank CD --collect $CD --json");
    let report: serde_json::Value = serde_json::from_str(&report).unwrap();
    let first = bank.office.payment("first");
    bank.refund(&first, "85");
    bank.run("sell second 90");
    bank.office.advance_days(1);
    bank.run("syndic billing settle EUR $D1 --shop $SHOP --write-off $CD");
    bank.run(&format!("syndic return {}:0 0.90 $CD", text(&report["bills"][0], "transaction")));
    bank.refund(&first, "85 --sequence 2");
    bank.refund(&bank.office.payment("second"), "90");
    bank.office.advance_days(1);
    bank.check("$D2 --since $D0 --collect $CD", true, &["180-0 settled", "100-90 settled", "0-90 settled"]);
    assert_eq!(bank.earned(), 0);
}

#[test]
fn a_bill_above_the_limit_that_was_paid_separately_is_not_collected_and_blocks_nothing() {
    let bank = Bank::open();
    assert!(bank.run("$OFFER --rate 10; $ACCEPT $SHOP 2>&1; sell large 150").contains("limit starts again"));
    let settle = "syndic billing settle EUR $D0 --shop $SHOP $CD";
    bank.refused(&format!("{settle} --paid"), "no bill");
    bank.office.advance_days(1);
    bank.run("sell small 10");
    bank.office.advance_days(1);
    bank.refused("syndic billing $D1 --bank CD --collect $CD", "higher --limit");
    bank.refused("syndic billing settle EUR $D1 --shop $SHOP --paid $CD", "settled first");
    assert_eq!(bank.run(&format!("{settle} --paid; {settle} --paid")).matches("already").count(), 1);
    bank.refused(&format!("{settle} --write-off"), "no bill");
    bank.check("$D1 --collect $CD", true, &["100-0 settled"]);
    assert_eq!(bank.earned(), 100);
    bank.refund(&bank.office.payment("large"), "15");
    bank.check("$D2", true, &["0-150 open"]);
}

#[test]
fn a_write_off_ends_the_arrears_and_their_credits() {
    let bank = Bank::open();
    bank.run("sell first 90; syndic mandate revoke fees-EUR-1 $MANDATE $BOB");
    bank.office.advance_days(1);
    bank.refund(&bank.office.payment("first"), "45");
    bank.office.advance_days(1);
    assert!(bank.run("syndic billing $D1 --bank CD").contains("has no fee mandate"));
    bank.refused("syndic billing settle EUR $D1 --shop $SHOP --write-off $CD", "the bank owes");
    bank.run("syndic billing settle EUR $D0 --shop $SHOP --write-off $CD; $ACCEPT $SHOP");
    bank.check("$D1 --since $D0 --collect $CD", true, &["100-0 settled", "0-0 settled"]);
    assert_eq!(bank.earned(), 0);
}

#[test]
fn a_credit_that_the_fee_account_cannot_pay_is_deducted_from_a_later_bill() {
    let bank = Bank::open();
    bank.run("sell first 40");
    bank.office.advance_days(1);
    bank.run("syndic billing $D0 --bank CD --collect $CD; syndic transfer 0.50 EUR --from $FEES --to $OTHER $CD");
    bank.refund(&bank.office.payment("first"), "40");
    bank.office.advance_days(1);
    bank.run("sell second 190");
    bank.office.advance_days(1);
    for _ in 0..2 {
        bank.check("$D2 --since $D1 --collect $CD", true, &["0-50 settled", "200-0 settled"]);
    }
    assert_eq!(bank.earned(), 150);
}

#[test]
fn a_doubtful_tariff_collects_nothing_and_a_wrongly_paid_bill_is_reported() {
    let bank = Bank::open();
    bank.refused("$OFFER --rate 100.5", "from 0 to 100");
    bank.refused("$OFFER --rate 1 --fixed 0.001", "never rounded");
    bank.refused("$OFFER --rate 1 --timezone +05:45", "cannot change");
    bank.refused("syndic billing offer EUR --account $OTHER --rate 1 --limit 1 $CD", "cannot be the fee account");
    bank.refused("syndic billing $D0 --bank AB", "no tariff");
    bank.refused("syndic billing $D0 --since $D1", "is after");
    bank.run(
        "TERMS=\"--creditor $FEES --asset EUR --scheme b2b --max-each 9 --timezone $ZONE $BOB\"
         syndic mandate grant fees-again --payer $SHOP $TERMS --purpose '1.00% + 0.10 EUR, max 2.00 EUR'
         syndic mandate grant fees-own --payer $OTHER $TERMS --purpose '0.01% + 0.00 EUR'
         sell first 90; sell other 190 $OTHER; $ACCEPT $SHOP",
    );
    bank.office.advance_days(1);
    bank.check("$D0 --collect $CD", false, &["0-0 settled overlapping", "0-0 settled unreadable"]);
    bank.refund(&bank.office.payment("first"), "90");
    bank.run("sell second 40; syndic mandate collect fees-EUR-2 0.75 $MANDATE --run fees-EUR-$D1 --order $SHOP $CD");
    bank.office.advance_days(2);
    bank.check("$D2 --since $D1 --shop $SHOP --collect $CD", false, &["50-0 differs"]);
    bank.refused("syndic billing $D1 --shop $SHOP", "0.75 EUR was paid, but the bill is now 0.50 EUR");
    assert_eq!(bank.earned(), 75);
    bank.run(
        "syndic transfer 0.25 EUR --from $FEES --to $SHOP $CD; syndic billing settle EUR $D1 --shop $SHOP --paid $CD",
    );
    bank.check("$D1 --shop $SHOP", true, &["50-0 settled"]);
}
