//! What stays the same as time passes: the references of bookings, the day of a standing order, and the day of a payment.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't run a command has failed")]

use serde_json::Value;
use syndic_tests::network::dev::DevNode;
use syndic_tests::network::processes::{Said, text};
use syndic_tests::network::shell::Shell;

const NAMES: &str = "ALICE='--key net/keys/alice.key' BOB='--key net/keys/bob.key' AB='--key net/keys/AB.key'
    A=AB11-1001 B=CD23-2002 PARTIES='--from AB11-1001 --to CD23-2002'";

struct Chain {
    node: DevNode,
    shell: Shell,
    /// Makes commands follow the advanced clock.
    clock: String,
}

impl Chain {
    fn start() -> Self {
        let shell = Shell::installed();
        Self { node: DevNode::start(&shell, "net"), shell, clock: String::new() }
    }

    fn run(&self, script: &str) -> Said {
        self.shell.run(&format!("set -e; {NAMES}; export TZ=UTC {}\n{script}", self.clock))
    }

    fn json(&self, command: &str) -> Value {
        self.run(&format!("syndic {command} --json")).done().json()
    }

    fn advance(&mut self, by: &str) {
        self.clock = format!("SYNDIC_CHAIN_TIME={}", self.node.advance_far(by));
    }

    /// The entries of Bob's statement, which must verify, after the payment with which the network starts.
    fn entries(&self) -> Vec<Value> {
        let script = "syndic statement $B --asset DEM --from 2020-01-01 --json > s.json
            syndic verify s.json --genesis net/genesis.json >&2; cat s.json";
        self.run(script).done().json()["assets"][0]["entries"].as_array().unwrap()[1..].to_vec()
    }

    fn found(&self, id: &str) -> Vec<Value> {
        self.json(&format!("payments --asset DEM --end-to-end-id {id}"))["payments"].as_array().unwrap().clone()
    }
}

#[test]
fn bookings_keep_their_references_after_their_objects_are_deleted_or_their_names_reused() {
    let mut chain = Chain::start();
    let request = chain.json("request create DEM 1 --to $B --invoice R-1 --note books --for 1h $BOB");
    let gift = chain.json("gift create 2 DEM --from $A --note birthday --for 1h $ALICE");
    let script = format!(
        "syndic request pay {}:0 --by $A $ALICE
        syndic gift claim '{}' --to $B
        syndic hold reserve H-1 3 DEM $PARTIES --for 1h --remittance hotel --for-approval stay $ALICE
        syndic approval approve $A stay --yes $ALICE
        syndic hold capture H-1 $PARTIES $BOB
        syndic escrow E-1 4 DEM $PARTIES --release-at 1h --refund-at 1d $ALICE",
        text(&request, "transaction"),
        text(&gift, "link")
    );
    chain.run(&script).done();
    chain.advance("2h");
    let before = chain.entries();
    assert_eq!(Vec::from_iter(before.iter().map(|each| text(each, "end_to_end_id"))), ["R-1", "", "H-1", "E-1"]);
    assert_eq!([0, 1, 2].map(|place: usize| text(&before[place], "remittance")), ["books", "birthday", "hotel"]);
    chain.advance("410d");
    chain.advance("2d");
    assert_eq!(chain.entries(), before);
    chain.run("syndic hold reserve H-1 5 DEM $PARTIES --remittance car --for 1h $ALICE").done();
    assert_eq!(chain.entries(), before);
    assert_eq!(["R-1", "E-1"].map(|id| chain.found(id).len()), [1, 1]);
}

#[test]
fn a_search_for_an_order_finds_the_money_that_went_back() {
    let chain = Chain::start();
    let script = "syndic transfer 9 DEM $PARTIES --end-to-end-id O-1 --refundable-days 1 $ALICE
        syndic voucher create TEA --issuer AB --name Tea --worth '5 DEM' --for 9d --redeemers $B --fund $A $AB $ALICE
        syndic asset mint TEA 1 --to $A $AB";
    chain.run(script).done();
    let paid = text(&chain.found("O-1")[0], "payment");
    chain.json(&format!("refund {} 2 $BOB", paid.split_once(':').unwrap().0));
    let code = text(&chain.json("voucher present TEA --from $A $ALICE"), "voucher_code");
    chain.json(&format!("voucher accept '{code}' --by $B --spend 8 --sale O-2 $BOB"));
    chain.json(&format!("voucher reverse '{code}' $BOB"));
    for order in ["O-1", "O-2"] {
        let found = chain.found(order);
        assert!(found.len() == 2 && found[0]["returns"] == found[1]["payment"], "{found:?}");
    }
    assert_eq!(chain.entries().len(), 4);
}

#[test]
fn a_changed_standing_order_keeps_its_day_and_its_end_and_can_skip_a_date() {
    let mut chain = Chain::start();
    let now: Vec<u64> =
        chain.run("date '+%Y %j'").done().out.split_whitespace().map(|each| each.parse().unwrap()).collect();
    let year = now[0] + 1;
    let rent = |rest: &str| {
        format!(
            "SYNDIC_TIMEZONE=+08:00 syndic standing-order create RENT {rest} $PARTIES --first {year}-03-31T01:00 --count 5 $ALICE"
        )
    };
    assert!(chain.run(&rent("1 DEM --replace")).err.contains("no live standing order"));
    chain.run(&rent("1 DEM")).done();
    // To the middle of April, which has no 31st.
    chain.advance(&format!("{}d", 365 + 105 - now[1]));
    assert!(chain.run(&rent("2 DEM")).err.contains("add --replace"));
    assert!(chain.run(&rent(&format!("2 DEM --replace --skip {year}-06-29"))).err.contains("no payment on that day"));
    for _ in 0..2 {
        chain.run(&rent(&format!("2 DEM --replace --skip {year}-06-30"))).done();
    }
    for due in ["04-29T17", "05-30T17", "07-30T17", "07-30T17"] {
        let listed = chain.run("syndic standing-order list $A").done().out;
        assert!(listed.contains(due), "{due}: {listed}");
        chain.advance("30d");
    }
    let paid = Vec::from_iter(chain.entries().iter().map(|each| text(each, "amount")));
    assert_eq!(paid, ["1.00", "2.00", "2.00", "2.00"]);
    assert!(chain.run("syndic standing-order list $A").done().out.contains("has no standing orders"));
}

#[test]
fn a_statement_warns_if_the_zone_of_the_machine_moves_an_entry_into_or_out_of_its_period() {
    let mut chain = Chain::start();
    let hour: u64 = chain.run("date +%H").done().out.trim().parse().unwrap();
    // To an evening in UTC, which is the next morning in Shanghai.
    chain.advance(&format!("{}h", 5 * 24 + 20 - hour));
    chain.json("transfer 1 DEM $PARTIES $ALICE");
    let time = text(&chain.entries()[0], "time");
    for (zone, later, warns) in [("TZ", 0, true), ("TZ", 1, true), ("TZ", 2, false), ("SYNDIC_TIMEZONE", 1, false)] {
        let day = format!("DAY=$(date -d '{} +{later} days' +%F)", &time[..10]);
        let script = format!("{day}; {zone}=Asia/Shanghai syndic statement $B --from $DAY --to $DAY");
        assert_eq!(chain.run(&script).done().err.contains("belongs to another period"), warns, "{script}");
    }
}

#[test]
fn a_replacement_changes_the_dates_of_a_standing_order_only_on_request() {
    let chain = Chain::start();
    let lease = |options: &str| {
        chain.run(&format!(
            "Y=$(($(date +%Y) + 1)); syndic standing-order create LEASE 1 DEM $PARTIES $ALICE --count 3 {options}"
        ))
    };
    lease("--first $Y-03-20").done();
    for other in ["03-20 --skip $Y-04-20", "03-20 --skip $Y-05-20", "03-20 --timezone -05:00", "03-25", "04-20"] {
        lease(&format!("--replace --reschedule --first $Y-{other}")).done();
        let said = lease("--replace --first $Y-03-20");
        assert!(said.status == 2 && said.err.contains("this would change the"), "{other}: {said:?}");
        lease(&format!("--replace --first $Y-{other}")).done();
    }
}

#[test]
fn a_payment_to_a_frozen_payee_and_a_lapsing_customer_check_are_exceptions_before_their_day() {
    let mut chain = Chain::start();
    chain.json("standing-order create LEASE 1 DEM $PARTIES $ALICE --first $(date -d '+9 days' +%F)");
    assert!(chain.run("syndic exceptions $A").done().out.contains("no exceptions"));
    chain.json("account freeze $B --grade hold-all --key net/keys/CD.key");
    let found = &chain.json("exceptions $A")["exceptions"][0];
    assert_eq!([text(found, "kind"), text(found, "counterparty")], ["payment-blocked", "CD23-2002"]);

    check_reliances(&mut chain);
}

/// The bank CD adopts Alice's check for two accounts, and its work list follows what becomes of that check.
fn check_reliances(chain: &mut Chain) {
    const CD: &str = "--key net/keys/CD.key";
    let attest = "syndic kyc attest $A --dossier alice.json $AB";
    let listed = |chain: &Chain, options: &str| {
        let list = chain.json(&format!("exceptions {options}"));
        let checks =
            list["exceptions"].as_array().unwrap().iter().filter(|each| text(each, "kind").starts_with("check"));
        checks.map(|each| format!("{} {}", text(each, "account"), text(each, "reason_code"))).collect::<Vec<_>>()
    };
    let setup = format!(
        "echo passport > passport.txt; {attest} passport.txt --level 2 --for 40d
        for account in CD11-6001 CD81-6002; do
            syndic account open $account --holder $(cat net/keys/alice.public) {CD}
            syndic kyc consent $A --to $account --for 1d $ALICE
            syndic kyc rely $account --on $A --dossier alice.json {CD}
        done
        syndic kyc consent $A --to CD81-6002 --withdraw $ALICE"
    );
    chain.run(&setup).done();
    chain.advance("2d");
    assert_eq!(listed(chain, "CD"), ["CD81-6002 consent-withdrawn"]);
    chain.run("syndic kyc revoke $A $AB").done();
    assert_eq!(listed(chain, "CD --only-checks"), ["CD11-6001 revoked", "CD81-6002 revoked"]);
    assert_eq!(listed(chain, "CD11-6001 --sealing-key net/keys/CD.key"), ["CD11-6001 revoked"]);
    assert!(listed(chain, "AB").is_empty());
    chain.run(&format!("{attest} --level 2; syndic kyc revoke CD81-6002 {CD}")).done();
    chain.advance("10d");
    assert_eq!(listed(chain, "CD"), ["CD11-6001 expiring"]);

    // The ledger deletes the expired check, so that only the history has it.
    chain.advance("30d");
    chain.run(&format!("{attest} --level 3")).done();
    assert!(chain.json("kyc show CD11-6001")["check"].is_null());
    assert_eq!(listed(chain, "CD"), ["CD11-6001 expired"]);
    chain.run(&format!("syndic kyc attest CD11-6001 --level 1 --dossier alice.json {CD}")).done();
    assert!(listed(chain, "CD").is_empty());
}
