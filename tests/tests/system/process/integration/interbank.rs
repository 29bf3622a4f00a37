//! Single payments between two private ledgers as their customers see them, and a private ledger that is restored from a
//! backup. `scripts/demo interbank` covers files, outages and the core banking system.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't run a command has failed")]

use syndic_client::api::families::checkout::orders::ShopOrderStatus;
use syndic_client::client::Client;
use syndic_client::signer::Signer;
use syndic_client::tasks::{Call, Pay, Request, TaskOutcome};
use syndic_tests::network::processes::{PATIENCE, Said, number, text, until};
use syndic_tests::network::shell::Shell;
use syndic_types::account::AccountId;
use syndic_types::hash::parse_hex;
use syndic_types::signature::SecretKey;

const ALICE: &str = "AB11-1001";
const BOB: &str = "CD23-2002";
/// Above the base port: the first API of each private ledger, and the metrics of AB's first gateway.
const AB_API: u16 = 120;
const CD_API: u16 = 130;
const AB_GATEWAY_METRICS: u16 = 125;
const SHARED_API: u16 = 100;
const STOP_AB: &str = "syndic testnet gateway stop AB && syndic testnet down --dir testnet/private-AB";
const START_AB: &str = "syndic testnet up --no-payment --dir testnet/private-AB && syndic testnet gateway start AB";

struct Banks(Shell);

impl Banks {
    fn url(&self, offset: u16) -> String {
        format!("http://127.0.0.1:{}", self.0.base_port + offset)
    }

    fn at(&self, api: u16, arguments: &str) -> Said {
        self.0.run(&format!("syndic --node {} --json {arguments}", self.url(api)))
    }

    fn transfer(&self, amount: &str, payee: &str, timeout_seconds: u32) -> Said {
        let key = "--key testnet/keys/alice.key";
        self.at(AB_API, &format!("transfer {amount} DEM --from {ALICE} --to {payee} {key} --timeout {timeout_seconds}"))
    }

    /// Waits until Alice and Bob have these balances, in cents.
    #[track_caller]
    fn await_balances(&self, expected: [u64; 2]) {
        let read = || {
            [(AB_API, ALICE), (CD_API, BOB)].map(|(api, account)| {
                number(&self.at(api, &format!("balance {account} DEM")).done().json()["balances"][0], "available")
            })
        };
        until(PATIENCE, || (read() == expected.map(Some)).then_some(()));
        assert_eq!(read(), expected.map(Some));
    }

    /// Waits until an account has this balance, in cents.
    #[track_caller]
    fn await_balance(&self, api: u16, account: &str, expected: u64) {
        let read =
            || number(&self.at(api, &format!("balance {account} DEM")).done().json()["balances"][0], "available");
        until(PATIENCE, || (read() == Some(expected)).then_some(()));
        assert_eq!(read(), Some(expected));
    }

    /// Moves a shared account of AB that has Bob's key.
    fn move_account(&self, from: &str, to: &str, options: &str) -> Said {
        let keys = "--holder-key testnet/keys/bob.key --key testnet/keys/AB.key \
                    --private-operator-key testnet/private-AB/keys/AB.key";
        self.at(
            SHARED_API,
            &format!("account move {from} --to {to} --private-node {} {keys} {options}", self.url(AB_API)),
        )
    }

    /// Bob pays from CD's private ledger.
    fn pay_from_cd(&self, amount: &str, payee: &str) -> Said {
        self.at(
            CD_API,
            &format!("transfer {amount} DEM --from {BOB} --to {payee} --key testnet/keys/bob.key --timeout 120"),
        )
    }

    fn key(&self, holder: &str) -> SecretKey {
        let file = std::fs::read_to_string(self.0.path(&format!("testnet/keys/{holder}.key"))).unwrap();
        let seed = file.lines().find_map(|line| line.strip_prefix("secret: ")).and_then(parse_hex).unwrap();
        SecretKey::from_seed(&seed)
    }

    /// The task `pay`, as the SDKs have it.
    fn pay_twice(&self, payee: AccountId, idempotency_key: &str) -> [TaskOutcome; 2] {
        let (key, client) = (self.key("alice"), Client::new(&self.url(AB_API)).unwrap());
        let (signers, runtime) = ([&key as &dyn Signer], tokio::runtime::Runtime::new().unwrap());
        let call = || {
            let payment = Pay::new(ALICE.parse().unwrap(), payee, "DEM".parse().unwrap(), "0.50");
            runtime.block_on(client.pay(payment, Call::new(idempotency_key, &signers))).unwrap().outcome
        };
        [call(), call()]
    }
}

#[test]
fn a_customer_sees_each_outcome_and_a_restored_private_ledger_stops_its_gateway_until_it_is_resumed() {
    let banks = Banks(Shell::installed());
    // The network's own first payment gives Alice 1000.00 DEM, and pays 12.50 DEM to Bob.
    banks.0.run("syndic testnet up --private AB,CD --epoch 0").done();
    let nobody = AccountId { institution: "CD".parse().unwrap(), number: 404u64.into() };

    let settled = banks.transfer("5", BOB, 120).done().json();
    assert_eq!([&settled["state"], &settled["outbound"][0]["state"]], ["applied", "settled"], "{settled}");
    let returned = banks.transfer("7", &nobody.to_string(), 120);
    let outbound = &returned.json()["outbound"][0];
    assert_eq!(returned.status, 1, "{returned:?}");
    assert_eq!([&outbound["state"], &outbound["reason_code"]], ["returned", "AC01"], "{returned:?}");
    assert_eq!(banks.pay_twice(BOB.parse().unwrap(), "rent"), [TaskOutcome::Done, TaskOutcome::AlreadyDone]);
    assert_eq!(banks.pay_twice(nobody, "mistake"), [TaskOutcome::Returned; 2]);
    banks.await_balances([98_200, 1_800]);

    // The backup is taken while a payment waits for the gateway.
    banks.0.run("syndic testnet gateway stop AB").done();
    // A gateway names a key that cannot sign for the settlement account before it sends anything.
    let wrong_key = "cd testnet/private-AB/gateway-1
        sed s/AB-settlement.key/alice.key/ gateway.toml > wrong.toml
        syndic-gateway resume --config wrong.toml > wrong.log 2>&1 &
        for _ in $(seq 300); do if grep -qs 'cannot sign' wrong.log; then break; fi; sleep 0.1; done
        kill $!; cat wrong.log";
    let log = banks.0.run(wrong_key);
    assert!(log.out.contains("`shared.key_file` cannot sign for the settlement account"), "{log:?}");
    let pending = banks.transfer("2", BOB, 10);
    assert_eq!((pending.status, text(&pending.json(), "state").as_str()), (4, "pending"), "{pending:?}");
    banks.await_balances([98_000, 1_800]);
    // Without a gateway, the reports still tell it from the payments that were settled.
    for (amount, status) in [("2", "pending"), ("5", "paid")] {
        let found =
            banks.at(AB_API, &format!("payments --account {ALICE} --amount {amount} --asset DEM")).done().json();
        assert_eq!(found["payments"][0]["status"], status, "{found}");
    }
    let found = banks.at(AB_API, &format!("exceptions {ALICE}")).done().json();
    let waiting = found["exceptions"].as_array().unwrap().iter().filter(|each| each["kind"] == "pending");
    let waiting: Vec<String> = waiting.map(|each| text(each, "payment")).collect();
    assert_eq!(waiting, [text(&pending.json()["outbound"][0], "payment")], "{found}");
    banks.0.run(&format!("{STOP_AB} && mkdir backup && cp -a testnet/private-AB/node-* backup && {START_AB}")).done();
    let payment = text(&pending.json()["outbound"][0], "payment");
    banks.at(AB_API, &format!("tx {} --wait 120", payment.split(':').next().unwrap())).done();
    let order = format!("{BOB} --run june --order lost");
    banks.transfer("3", &order, 120).done();
    banks.await_balances([97_700, 2_300]);
    let audit = format!(
        "syndic interbank audit AB --sealing-key testnet/keys/auditor.key --private-node {}",
        banks.url(AB_API)
    );
    banks.0.run(&audit).done();

    // The restored ledger has the payment of 2.00 DEM as unsent again, and lacks that of 3.00 DEM.
    let restore = "rm -r testnet/private-AB/node-* && mv backup/* testnet/private-AB";
    banks.0.run(&format!("{STOP_AB} && {restore} && {START_AB}")).done();
    let health = format!("curl --silent --noproxy '*' {}/health/ready", banks.url(AB_GATEWAY_METRICS));
    let report = until(PATIENCE, || {
        // Further blocks show that the node is not merely behind.
        banks.at(AB_API, &format!("account label {ALICE} Alice --key testnet/keys/alice.key")).done();
        Some(banks.0.run(&health).out).filter(|report| report.starts_with("stopped"))
    });
    assert!(report.as_ref().is_some_and(|report| report.contains("restored to an earlier state")), "{report:?}");
    banks.await_balances([98_000, 2_300]);
    let findings = banks.0.run(&format!("{audit} --grace 0"));
    assert_eq!(findings.status, 1, "{findings:?}");

    // The payment of 2.00 DEM is not sent again, and the operator learns about that of 3.00 DEM.
    let resume = "syndic-gateway resume --config testnet/private-AB/gateway-1/gateway.toml --accept-loss";
    let resumed =
        banks.0.run(&format!("syndic testnet gateway stop AB && {resume} && syndic testnet gateway start AB"));
    let report = resumed.done().out;
    assert!(
        report.contains("are settled: 1") && report.contains(&format!("3.00 DEM from {ALICE} to {BOB}")),
        "{report}"
    );
    let repeat = banks.transfer("3", &order, 120);
    assert_eq!(repeat.json()["outbound"][0]["reason_code"], "AM05", "{repeat:?}");
    banks.transfer("1", BOB, 120).done();
    banks.await_balances([97_900, 2_400]);
    check_key_replacement(&banks);
    check_directory(&banks);
    check_move(&banks);
    check_wallet(&banks);
    check_order(&banks);
    // The lost payment remains a finding, but no payment to a customer who has moved is one.
    let after_moves = banks.0.run(&format!("{audit} --grace 0"));
    assert!(after_moves.status == 1 && !after_moves.out.contains("another payee"), "{after_moves:?}");
}

/// The suite runs these cases with `tests/situations/run --reach`. `SYNDIC_RECORD=1` writes the manual's table.
#[test]
#[ignore = "soak"]
fn each_kind_of_payer_reaches_each_kind_of_payee_as_the_manual_says() {
    let driver = syndic_tests::network::shell::checkout().join("tests/reach/run");
    Shell::installed().run(&format!("'{}'", driver.display())).done();
}

/// Replaces AB's `gateway.key` while a payment waits in a proxy account. It shares the network, which is slow to start.
fn check_key_replacement(banks: &Banks) {
    let run = |script: &str| {
        banks.0.run(&format!("set -e; cd testnet/private-AB/keys; export SYNDIC_NODE={}; {script}", banks.url(AB_API)))
    };
    let gateway = |command: &str| run(&format!("syndic-gateway {command} --config ../gateway-1/gateway.toml"));
    let refused = |said: Said, expected: &str| assert!(said.status == 1 && said.err.contains(expected), "{said:?}");
    let replace = || gateway("replace-key --old-key old.key");
    banks.0.run("syndic testnet gateway stop AB").done();
    assert_eq!(banks.transfer("4", BOB, 10).status, 4);
    refused(gateway("replace-key --old-key gateway.key"), "still has the old key");
    // As release 0.3.0 left it. The other proxy accounts have no key.
    let old = run("syndic keys show gateway.key --json").done().json();
    run(&format!("syndic account set-keys {BOB} --holder {} --key gateway.key", old["public"])).done();
    run("mv gateway.key old.key; syndic keys new --unprotected --out gateway.key").done();

    let first = replace();
    assert!(first.status == 1 && first.err.contains("got the new key: 2"), "{first:?}");
    let proposal = first.err.split_once("vote for it: ").unwrap().1.trim();
    run(&format!(
        "{proposal} --key AB.key
         for code in ABA ABB; do syndic proposal vote 1 --approve --by $code --key $code.key; done"
    ))
    .done();
    refused(gateway("setup"), &format!("proxy account {BOB} has another key"));
    run(&format!("syndic account freeze {BOB} --reason test --key gateway.key")).done();
    refused(replace(), "frozen");
    run(&format!("syndic account unfreeze {BOB} --key gateway.key")).done();
    assert!(replace().done().out.contains("got the new key: 1"));
    assert!(replace().done().out.contains("got the new key: 0"));
    let thief = run(&format!("syndic account label {BOB} Thief --key old.key"));
    assert!(thief.status == 2 && thief.err.contains("not authorised"), "{thief:?}");

    banks.0.run("syndic testnet gateway start AB").done();
    banks.transfer("6", BOB, 120).done();
    banks.await_balances([96_900, 3_400]);
}

/// An id has one holder, and Alice pays her own bank's shared account by its IBAN. It pays the same amount back.
fn check_directory(banks: &Banks) {
    let shop = AccountId { institution: "AB".parse().unwrap(), number: 4321u64.into() }.to_string();
    let (shared, holder) = (100, banks.0.run("syndic keys show testnet/keys/bob.key --json").done().json());
    let open = |api: u16, account: &str, ledger: &str| {
        banks.at(api, &format!("account open {account} --holder {} --key {ledger}/keys/AB.key", holder["public"]))
    };
    for (said, code) in [
        (open(shared, ALICE, "testnet"), "number_is_private"),
        (open(AB_API, &shop, "testnet/private-AB"), "number_is_shared"),
    ] {
        assert!(said.status != 0 && said.out.contains(code), "{said:?}");
    }
    open(shared, &shop, "testnet").done();
    let paid = banks.transfer("2", "DE39100000010000004321", 120).done().json();
    assert_eq!(paid["outbound"][0]["state"], "settled", "{paid}");
    banks
        .at(shared, &format!("transfer 2 DEM --from {shop} --to {ALICE} --key testnet/keys/bob.key --timeout 120"))
        .done();
    banks.await_balances([96_900, 3_400]);
}

fn at_ab(number: u64) -> String {
    AccountId { institution: "AB".parse().unwrap(), number: number.into() }.to_string()
}

/// The shop of `check_directory` moves to AB's private ledger, although the gateway is down at first.
fn check_move(banks: &Banks) {
    let (old, new, ibans) = (at_ab(4321), at_ab(3321), ["DE39100000010000004321", "IT60X0542811101000000123456"]);
    let shared = |arguments: &str| banks.at(SHARED_API, arguments).done();
    let fund = |amount: &str| shared(&format!("asset mint DEM {amount} --to {old} --key testnet/keys/AB.key"));
    shared(&format!("alias add {old} {} --key testnet/keys/AB.key", ibans[1]));
    shared(&format!("request create DEM 1 --to {old} --key testnet/keys/bob.key"));
    fund("27");
    let payer = at_ab(4322);
    let holder = banks.0.run("syndic keys show testnet/keys/bob.key --json").done().json();
    shared(&format!("account open {payer} --holder {} --key testnet/keys/AB.key", holder["public"]));
    shared(&format!("asset mint DEM 20 --to {payer} --key testnet/keys/AB.key"));
    let invoices = || {
        let options = "--invoice M-1 --identity-secret 0123456789abcdef --timeout 120";
        [(SHARED_API, 2, payer.as_str(), "bob"), (AB_API, 1, ALICE, "alice")].map(|(api, amount, from, key)| {
            let to = ibans[0];
            banks.at(
                api,
                &format!("transfer {amount} DEM --from {from} --to {to} --key testnet/keys/{key}.key {options}"),
            )
        })
    };
    invoices().into_iter().for_each(|paid| drop(paid.done()));
    let listed = banks.move_account(&old, &new, "");
    let (moves, ends) = (&listed.json()["moves"][0], listed.json()["ends"][0].to_string());
    assert!(listed.status == 1 && *moves == "30.00 DEM" && ends.contains("payment request"), "{listed:?}");
    let taken = banks.move_account(&old, ALICE, "--allow-unpaid");
    assert!(taken.status == 2 && taken.out.contains("was not opened for the move"), "{taken:?}");
    assert_ne!(banks.at(AB_API, &format!("account show {new}")).status, 0);

    banks.0.run("syndic testnet gateway stop AB").done();
    let interrupted = banks.move_account(&old, &new, "--allow-unpaid --timeout 8");
    assert!(interrupted.status == 4 && interrupted.out.contains("resumes the move"), "{interrupted:?}");
    fund("5");
    let elsewhere = banks.move_account(&old, &at_ab(3322), "--allow-unpaid");
    assert!(elsewhere.out.contains("alias_taken"), "{elsewhere:?}");
    banks.0.run("syndic testnet gateway start AB").done();
    for state in ["moved", "already-moved"] {
        assert_eq!(banks.move_account(&old, &new, "--allow-unpaid --timeout 120").done().json()["state"], state);
    }
    banks.await_balance(AB_API, &new, 3_500);
    for again in invoices() {
        assert!(again.status == 1 && again.out.contains("identity_paid"), "{again:?}");
    }
    let options = "--invoice M-1 --identity-secret 0123456789abcdef --key testnet/keys/bob.key";
    let by_new_id = banks.at(SHARED_API, &format!("transfer 2 DEM --from {payer} --to {new} {options}"));
    assert!(by_new_id.status == 2 && by_new_id.out.contains("similar_order"), "{by_new_id:?}");

    banks.pay_from_cd("1", &old).done();
    banks.pay_from_cd("2", ibans[0]).done();
    banks.transfer("3", ibans[0], 120).done();
    banks.transfer("4", ibans[1], 120).done();
    shared(&format!("transfer 5 DEM --from {payer} --to {} --key testnet/keys/bob.key --timeout 120", ibans[1]));
    std::fs::write(banks.0.path("old.csv"), format!("id,from,to,amount,currency\n1,{payer},{old},6,DEM\n")).unwrap();
    shared("file inspect old.csv --save-layout old.toml");
    shared("pay-file old.csv --layout old.toml --run moved --key testnet/keys/bob.key");
    banks.await_balance(AB_API, &new, 5_600);
}

/// A shared wallet is paid from another ledger once its bank has checked it, and after it has moved.
fn check_wallet(banks: &Banks) {
    let shared = |arguments: &str| banks.at(SHARED_API, arguments).done();
    let (wallet, new) = (at_ab(100_000_000_000_000_007), at_ab(3323));
    let holder = banks.0.run("syndic keys show testnet/keys/bob.key --json").done().json();
    shared(&format!("account open {wallet} --holder {} --key testnet/keys/AB.key", holder["public"]));
    let early = banks.move_account(&wallet, &new, "");
    assert!(early.status == 2 && early.out.contains("--keep-shared-wallets"), "{early:?}");
    let publish = "directory publish AB --key testnet/keys/AB.key";
    let unchecked = shared(&format!("{publish} --bank-codes DE-50010517"));
    assert!(unchecked.err.contains("cannot be paid from other ledgers, because"), "{unchecked:?}");
    let foreign = banks.at(SHARED_API, "directory publish CD --bank-codes DE-50010517 --key testnet/keys/CD.key");
    assert!(foreign.out.contains("belongs to AB"), "{foreign:?}");
    shared(&format!("{publish} --bank-codes DE-50010517 --keep-shared-wallets --private-node {}", banks.url(AB_API)));
    // CD's gateway may not have read the record yet.
    until(PATIENCE, || (banks.pay_from_cd("7", &format!("{wallet} --allow-similar")).status == 0).then_some(()));
    banks.await_balance(SHARED_API, &wallet, 700);
    banks.move_account(&wallet, &new, "--timeout 120").done();
    banks.pay_from_cd("8", &wallet).done();
    banks.await_balance(AB_API, &new, 1_500);
}

/// A customer of a private ledger pays a shared shop's order that accepts vouchers.
fn check_order(banks: &Banks) {
    let (key, client) = (banks.key("bob"), Client::new(&banks.url(SHARED_API)).unwrap());
    let (signers, runtime) = ([&key as &dyn Signer], tokio::runtime::Runtime::new().unwrap());
    let shop: AccountId = at_ab(4322).parse().unwrap();
    let request = Request::new(shop, "A-1", "DEM".parse().unwrap(), "0.40").order("A-1").accept_vouchers(true);
    let link = runtime.block_on(client.request_payment(request, Call::for_order(&signers))).unwrap().link.unwrap();
    banks.at(CD_API, &format!("request pay '{link}' --by {BOB} --key testnet/keys/bob.key --timeout 120")).done();
    let read = || runtime.block_on(client.get_order(shop, "A-1")).unwrap();
    let order = until(PATIENCE, || Some(read()).filter(|order| order.status != ShopOrderStatus::Open)).unwrap();
    assert_eq!((order.status, order.paid.as_str()), (ShopOrderStatus::Paid, "0.40"));
}
