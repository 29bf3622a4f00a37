//! What a settlement account carries for a bank's customers is not the bank's own money.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use serde_json::json;
use std::time::Duration;
use syndic_back_office::duplicates::secret;
use syndic_client::api::instruction::InstructionFields;
use syndic_client::signer::Signer;
use syndic_client::submission::{fresh_reference, valid_for};
use syndic_client::tasks::{Call, PayOut, PayoutLine, TaskOutcome};
use syndic_client::test_network::TestNetwork;
use syndic_tests::network::processes::{Said, programs};
use syndic_tests::network::shell::Shell;
use syndic_types::account::AccountId;
use syndic_types::families::directory::{self, BooksKind};
use syndic_types::instruction::{Instruction, PaymentId};

/// EF settles DEM through `$BANK`, and has the customers 100 to 199 in its own books.
struct Bank {
    network: TestNetwork,
    shell: Shell,
}

fn account(number: u64) -> AccountId {
    AccountId { institution: "EF".parse().unwrap(), number: number.into() }
}

impl Bank {
    fn start(protocol: &str) -> Self {
        let shell = Shell::installed();
        let directory = shell.path("net");
        let arguments = ["--dir", directory.to_str().unwrap(), "--protocol", protocol];
        let network = TestNetwork::start_with(programs().join("syndic-node"), &arguments).unwrap();
        let bank = Self { network, shell };
        let operator = bank.network.operator("EF").unwrap().public();
        bank.run(&format!(
            "syndic settlement open DEM --every 30d --key net/keys/AB.key
             syndic account open $BANK --holder {operator} $EF
             syndic settlement join DEM --account $BANK $EF
             syndic sealing-key publish $(syndic sealing-key show net/keys/shop.key) --institution EF $EF
             syndic directory publish EF --books core --private-numbers 100-199 $EF"
        ))
        .done();
        bank
    }

    fn run(&self, script: &str) -> Said {
        self.shell.run(&format!(
            "set -e; export SYNDIC_NODE={} no_proxy='*'; BANK={} BUYER={} EF='--key net/keys/EF.key' BOB='--key net/keys/bob.key'
             {script}",
            self.network.client().node(),
            account(9000),
            self.network.account("bob").unwrap().account,
        ))
    }

    /// Sends what EF's gateway would.
    async fn as_gateway(&self, instructions: Vec<Instruction>) {
        let (client, key) = (self.network.client(), self.network.operator("EF").unwrap());
        let until = valid_for(Duration::from_secs(300));
        let signed = client.build_and_sign(instructions, &[&key], fresh_reference(until), until).await.unwrap();
        client.submit(&signed, Duration::from_secs(30)).await.unwrap();
    }

    async fn announce(&self) {
        let announce =
            directory::Instruction::announce("DEM".parse().unwrap(), account(0).institution, BooksKind::Core);
        self.as_gateway(vec![announce.into()]).await;
    }

    /// A customer of EF pays Bob's request for 7.00 with this invoice number.
    async fn credit(&self, invoice: &str) {
        let request = self.run(&format!("syndic request create DEM 7 --to $BUYER --invoice {invoice} $BOB --json"));
        let request = format!("{}:0", request.done().json()["transaction"].as_str().unwrap());
        let reader = self.run("syndic sealing-key show net/keys/shop.key").done().out;
        let (filler, buyer) = ("a1".repeat(32), self.network.account("bob").unwrap().account);
        let envelope = json!({"reader": reader.trim(), "ciphertext": "a3".repeat(80)});
        let instructions = [
            json!({"kind": "interbank-send", "channel": {"currency": "DEM", "from": "EF", "to": "CD", "lane": 0},
                "sequence": "1", "total": "0", "root": "00".repeat(32), "mode": "gross", "bookmark": "", "body": "",
                "expires": valid_for(Duration::from_secs(600)).get().to_string()}),
            json!({"kind": "direct-credit", "payer": account(9000).to_string(), "payee": buyer.to_string(),
                "currency": "DEM", "amount": "700", "subject": "payment", "request": request,
                "uetr": "8a562c67-ca16-48ba-b074-65581be6f011",
                "line": {"body": filler, "note": {"commitment": filler, "envelopes": [envelope]}}}),
        ];
        let read = |json| Instruction::try_from(&serde_json::from_value::<InstructionFields>(json).unwrap()).unwrap();
        self.as_gateway(instructions.map(read).into()).await;
    }

    /// Bob pays the invoice 1001 of a customer of EF. The deposit stays open.
    fn deposit(&self, customer: u64, amount: u8) -> PaymentId {
        let payee = account(customer);
        let said = self.run(&format!(
            "syndic transfer {amount} DEM --from $BUYER --to {payee} --end-to-end-id 1001 --payee-name Firm --payer-name Bob \
             $BOB --timeout 3 > /dev/null || test $? = 4
             syndic payments --end-to-end-id 1001 --json"
        ));
        let found = said.done().json();
        let is_own = |each: &&serde_json::Value| each["kind"] == "transfer" && each["amount"] == format!("{amount}.00");
        let own = found["payments"].as_array().unwrap().iter().find(is_own).unwrap_or_else(|| panic!("{found}"));
        own["payment"].as_str().unwrap().parse().unwrap()
    }
}

#[test]
fn a_condition_that_a_customer_could_meet_gets_a_warning_before_it_is_signed() {
    for (protocol, warned) in [("5", [true, false]), ("6", [false, false])] {
        let bank = Bank::start(protocol);
        let payees = [account(9000), bank.network.account("alice").unwrap().account];
        let buyer = bank.network.account("bob").unwrap().account;
        let found = payees.map(|payee| {
            let terms = format!(
                "title = 'Sale to {payee}'\nreference = 't'\nparties = ['buyer']\nsign_by = '1d'\n\
                 accounts = {{ buyer = '{buyer}', seller = '{payee}' }}\n[[clause]]\ndeadline = '2d'\n\
                 when = [{{ paid = '9.00 DEM', from = 'buyer', to = 'seller', end_to_end_id = 't' }}]\n\
                 otherwise = [{{ pay = '1.00 DEM', from = 'buyer', to = 'seller' }}]\n"
            );
            std::fs::write(bank.shell.path("sale.toml"), terms).unwrap();
            let said = bank.run("syndic agreement sign sale.toml --as buyer $BOB --yes --json").done();
            assert_eq!(said.err.contains("settlement account"), said.json().get("warnings").is_some(), "{said:?}");
            said.err.contains("settlement account")
        });
        assert_eq!(found, warned, "protocol {protocol}");
    }
}

#[tokio::test]
async fn a_payment_to_another_customer_of_the_bank_does_not_settle_a_returned_one() {
    let bank = Bank::start("6");
    bank.announce().await;
    let returned = bank.deposit(101, 5);
    let code = "AC04".parse().unwrap();
    bank.as_gateway(vec![syndic_types::families::direct::Instruction::Reject { deposit: returned, code }.into()]).await;
    let is_listed = || bank.run("syndic exceptions $BUYER --json").out.contains(&returned.to_string());
    assert!(is_listed());
    bank.deposit(102, 8);
    assert!(is_listed(), "another customer's invoice has the same number");
    bank.deposit(101, 6);
    assert!(!is_listed());
}

#[tokio::test]
async fn a_customer_s_credit_does_not_settle_the_bank_s_own_returned_payment() {
    let bank = Bank::start("6");
    bank.announce().await;
    bank.run("syndic transfer 200 DEM --from $BUYER --to $BANK $BOB").done();
    let pay = "syndic transfer 7 DEM --from $BANK --to $BUYER --end-to-end-id inv7 --allow-similar $EF --json";
    let returned = bank.run(pay).done().json()["transaction"].as_str().unwrap().to_owned();
    bank.run(&format!("syndic return {returned}:0 $BOB")).done();
    bank.credit("inv7").await;
    let paid = bank.run("syndic payments --end-to-end-id inv7 --json").done().json();
    let is_credit = |each: &serde_json::Value| each["payment"].as_str().unwrap().ends_with(":1");
    assert!(paid["payments"].as_array().unwrap().iter().any(is_credit), "{paid}");
    let is_listed = || bank.run("syndic exceptions $BANK --json").out.contains(&returned);
    assert!(is_listed());
    bank.run(pay).done();
    assert!(!is_listed());
}

#[tokio::test]
async fn a_sealed_invoice_is_not_paid_again_under_another_secret() {
    let bank = Bank::start("6");
    bank.announce().await;
    let pay = |secret: &str| {
        bank.run(&format!(
            "syndic transfer 5 DEM --from $BUYER --to {} --invoice INV-7 --payee-name Firm --payer-name Bob $BOB --timeout 1 \
             --identity-secret {secret} --json",
            account(101)
        ))
    };
    // No gateway takes the deposit, so it stays pending.
    assert_eq!(pay("the-first-long-secret").status, 4);
    assert_eq!(pay("the-first-long-secret").json()["code"], "identity_paid");
    assert_eq!(pay("another-long-secret").json()["code"], "identity_secret_differs");
    declared_ids_are_blinded_and_earlier_payments_are_still_found(&bank);
    a_list_without_the_secret_does_not_repeat_a_blinded_row(&bank).await;
}

#[tokio::test]
async fn a_sealed_payee_gets_the_doubts_of_any_other() {
    let bank = Bank::start("6");
    bank.announce().await;
    let write = |staff: u64, amount: u8, period: &str| {
        let row = format!("{staff},{},Erika,{amount}.00,{period},$(date +%F),Wages", account(staff));
        let headings = "Staff no,Payee account,Payee name,Amount,Period,Execution date,Remittance";
        bank.run(&format!("echo '{headings}' > w.csv; echo \"{row}\" >> w.csv; rm -f w.csv*questions.csv")).done();
    };
    let pay = |options: &str| {
        bank.run(&format!(
            "SYNDIC_IDENTITY_SECRET=the-first-long-secret syndic pay-file w.csv --layout w.toml {options} $BOB --timeout 1 --json"
        ))
    };
    let is_asked = |finding: &str| {
        let said = pay("");
        assert!(said.json()["code"] == "similar_order" && said.err.contains(finding), "{said:?}");
    };
    let answer = |word: &str| {
        bank.run(&format!("sed '2,$s/^/{word}/' w.csv*questions.csv > answers.csv")).done();
        pay("--decisions answers.csv").json()
    };
    let deposits = || bank.run("syndic payments --account $BUYER --json").done().out.matches("sealed-").count();
    write(111, 30, "2026-01");
    bank.run("syndic file inspect w.csv --payer $BUYER --asset DEM --pays periods --save-layout w.toml").done();
    assert_eq!(pay("").json()["in_transit"], 1);
    let one = deposits();
    for period in ["2026-W02", "2026", "2026-01-15", "2026-Q1"] {
        write(111, 7, period);
        is_asked("overlapping period");
    }
    assert_eq!((&answer("skip")["refused"], deposits()), (&json!(1), one));
    assert_eq!(answer("pay")["in_transit"], 1);
    assert_eq!((&pay("").json()["in_transit"], deposits()), (&json!(1), 2 * one));

    // The same export under a period that overlaps neither.
    write(111, 30, "2026-05");
    is_asked("made on or after the row's date");
    answer("same");
    assert_eq!((pay("").json()["similar"].as_u64(), deposits()), (Some(0), 2 * one));
    write(112, 30, "2026-W02");
    assert_eq!((&pay("").json()["in_transit"], deposits()), (&json!(1), 3 * one));
}

#[tokio::test]
async fn commands_that_race_for_the_first_use_of_a_secret_continue_only_if_it_is_the_same() {
    let network = TestNetwork::start_with(programs().join("syndic-node"), &[]).unwrap();
    let (client, bob) = (network.client(), network.account("bob").unwrap());
    let (payer, keys) = (bob.account, [bob.key.into()]);
    let check = async |text: &str| secret::check(client, payer, "DEM".parse().unwrap(), text).await.unwrap();
    let claim = async |claims| secret::claim(client, (payer, &keys), claims, Duration::from_secs(30)).await;

    let (first, same, other) = (check("a-secret").await, check("a-secret").await, check("another-secret").await);
    claim(first).await.unwrap();
    claim(same).await.unwrap();
    assert_eq!(claim(other).await.unwrap_err().code.as_deref(), Some("identity_secret_differs"));
    assert!(check("a-secret").await.is_empty());
}

async fn a_list_without_the_secret_does_not_repeat_a_blinded_row(bank: &Bank) {
    let (client, bob) = (bank.network.client(), bank.network.account("bob").unwrap());
    let outcome = async |run: &str, amount: &str| {
        let lines = [PayoutLine::new("Salary Erika", account(112), amount)];
        let signers: [&dyn Signer; 1] = [&bob.key];
        let call = Call::new(run, &signers).timeout(Duration::from_secs(2));
        client.pay_out(PayOut::new(bob.account, "DEM".parse().unwrap(), &lines), call).await.unwrap().outcome
    };
    assert_eq!(outcome("jan", "12.00").await, TaskOutcome::KeyConflict);
    assert_eq!(outcome("jan", "13.00").await, TaskOutcome::Pending);
    assert_eq!(outcome("feb", "12.00").await, TaskOutcome::Pending);

    // This is how `pay-file` of release 0.4.0 asks.
    let row = json!({"payer": bob.account.to_string(), "payee": account(9000).to_string(), "asset": "DEM", "amount": "1200",
        "run": "jan", "order": "INV-12", "end_to_end_id": "INV-12"});
    let request = serde_json::from_value(json!({"payments": [row], "file": true})).unwrap();
    assert_eq!(json!(client.check_payments(&request).await.unwrap().checks[0].status), "resembles");
}

fn declared_ids_are_blinded_and_earlier_payments_are_still_found(bank: &Bank) {
    let row = |customer: u64, name: &str| format!("{},{name},{}.00,Salary {name}\n", account(customer), customer - 100);
    let write = |name: &str, rows: &[(u64, &str)]| {
        let rows: String = rows.iter().map(|(customer, name)| row(*customer, name)).collect();
        std::fs::write(bank.shell.path(name), format!("Payee account,Payee name,Amount,Reference\n{rows}")).unwrap();
    };
    write("old.csv", &[(111, "Olga")]);
    write("all.csv", &[(111, "Olga"), (112, "Erika")]);
    bank.run("syndic file inspect old.csv --payer $BUYER --asset DEM --save-layout plain.toml").done();
    let plain = std::fs::read_to_string(bank.shell.path("plain.toml")).unwrap();
    let pays = "[pays]\nkind = 'periods'\nsource = 'wages'\nsecret = 'the-first-long-secret'\n";
    std::fs::write(bank.shell.path("declared.toml"), format!("{plain}\n{pays}")).unwrap();
    let pay =
        |file: &str, options: &str| bank.run(&format!("syndic pay-file {file} {options} $BOB --timeout 1 --json"));
    let (undeclared, declared) = ("--layout plain.toml", "--layout declared.toml --period 2099-01");
    let public = || bank.run("syndic history $BUYER --json; syndic statement $BUYER --json").done().out;

    let first = pay("old.csv", &format!("{undeclared} --run jan"));
    assert!(first.status == 4 && first.out.contains("are public"), "{first:?}");
    assert_eq!(pay("old.csv", &format!("{declared} --run other")).json()["code"], "similar_order");
    let before = public().matches("Salary Olga").count();
    for _ in 0..2 {
        let said = pay("all.csv", &format!("{declared} --run jan"));
        assert_eq!(said.json()["in_transit"], 2, "{said:?}");
    }
    let seen = public();
    assert!(before > 0 && seen.matches("Salary Olga").count() == before, "{seen}");
    assert!(seen.contains("sealed-") && !seen.contains("Erika"), "{seen}");
    assert!(std::fs::read_to_string(bank.shell.path("all.csv.jan.result.csv")).unwrap().contains("Salary Erika"));
    let again = pay("all.csv", &format!("{undeclared} --run jan --result again.csv"));
    assert_eq!(again.json()["code"], "similar_order", "{again:?}");
    let by_hand = bank.run(&format!(
        "syndic transfer 12 DEM --from $BUYER --to {} --run jan --order 'Salary Erika' --payee-name Erika --payer-name Bob $BOB \
         --timeout 1 --json",
        account(112)
    ));
    assert_eq!(by_hand.json()["code"], "similar_order", "{by_hand:?}");

    let reconcile = |options: &str| {
        let books = "echo 'Reference,Amount,Currency' > b.csv; echo 'Salary Erika,-12.00,DEM' >> b.csv";
        bank.run(&format!("{books}; syndic reconcile b.csv --account $BUYER {options} --json"))
    };
    assert!(reconcile("").err.contains("blinded ids"));
    let matched = reconcile("--identity-secret the-first-long-secret");
    assert!(matched.out.contains("Salary Olga") && !matched.out.contains("Salary Erika"), "{matched:?}");
}
