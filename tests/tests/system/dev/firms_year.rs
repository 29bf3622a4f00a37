//! A year of a firm's invoices and wages, paid in every way by a clerk who follows every hint.
//!
//! The test keeps its own list of what is owed. Nothing may be paid twice, nothing unpaid may be called paid, and no distinct
//! payment may be stopped. `SYNDIC_SEED` chooses another year.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't run a command has failed")]

mod exported;

use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;
use syndic_client::api::booking::BookingsQuery;
use syndic_client::api::payment_record::{PAYMENTS, PaymentPage};
use syndic_client::api::text::AccountText;
use syndic_client::signer::Signer;
use syndic_client::tasks::{Call, Pay, PayOut, PayoutLine, TaskOutcome};
use syndic_client::test_network::TestNetwork;
use syndic_client::time_text::utc;
use syndic_sim::simulation::random::Random;
use syndic_tests::network::processes::{Said, programs, text};
use syndic_tests::network::shell::Shell;
use syndic_types::calendar::DAY;
use syndic_types::numbers::Timestamp;

const FIRM: &str = "AB69-5001";
const SUPPLIERS: [&str; 2] = ["CD11-6001", "CD81-6002"];
const STAFF: [&str; 2] = ["CD37-101", "CD10-102"];
/// How many ways [`Firm::pay`] has.
const WAYS: usize = 13;

#[derive(Clone)]
struct Invoice {
    number: String,
    payee: &'static str,
    /// In whole DEM. There are only two usual amounts, so that distinct invoices often look alike.
    amount: u64,
}

struct Firm {
    network: TestNetwork,
    shell: Shell,
    random: Random,
    clock: Value,
    /// In cents: by the invoice's number, or for wages by the account.
    owed: BTreeMap<String, u64>,
    /// The invoices that were paid or set up in some way, about which the clerk may be asked.
    begun: BTreeSet<String>,
    /// The `pay-file` commands that have run, any of which the clerk may repeat on any later day.
    commands: Vec<String>,
    files: usize,
}

fn seed() -> u64 {
    std::env::var("SYNDIC_SEED").map_or(1, |seed| seed.parse().unwrap())
}

impl Firm {
    /// Starts a network on which the firm has 50,000.00 DEM, and its suppliers and staff have empty accounts.
    async fn open() -> Self {
        println!("SYNDIC_SEED={}", seed());
        let shell = Shell::installed();
        let network =
            TestNetwork::start_with(programs().join("syndic-node"), &["--dir", shell.path("net").to_str().unwrap()])
                .unwrap();
        let [alice, bob] = ["alice", "bob"].map(|name| network.account(name).unwrap().key.public());
        // The days begin at noon, so that midnight does not pass during a command.
        let until_noon = DAY + DAY / 2 - network.client().status().await.unwrap().node_time.0 % DAY;
        let clock = network.control("/dev/clock/advance", &json!({ "milliseconds": until_noon })).await.unwrap();
        let (owed, begun, commands, files) = Default::default();
        let firm = Self { network, shell, random: Random::new(seed()), clock, owed, begun, commands, files };
        let payees = [SUPPLIERS, STAFF].concat().join(" ");
        let setup = format!(
            "syndic account open {FIRM} --holder {alice} --key net/keys/AB.key
            syndic asset mint DEM 50000 --to {FIRM} --key net/keys/AB.key
            for payee in {payees}; do syndic account open $payee --holder {bob} $BANK; done"
        );
        firm.run(&setup).done();
        firm
    }

    fn run(&self, script: &str) -> Said {
        let (node, time) = (self.network.client().node(), text(&self.clock, "chain_time"));
        self.shell.run(&format!(
            "set -e; export SYNDIC_NODE={node} SYNDIC_CHAIN_TIME='{time}' TZ=UTC no_proxy='*' SYNDIC_KEY=net/keys/alice.key
            PAYEE='--key net/keys/bob.key' BANK='--key net/keys/CD.key'; {script}"
        ))
    }

    async fn pause(&mut self, days: u64) {
        self.clock = self.network.control("/dev/clock/advance", &json!({ "milliseconds": days * DAY })).await.unwrap();
    }

    fn day(&self, ahead: u64) -> String {
        utc(Timestamp::new(text(&self.clock, "now").parse::<u64>().unwrap() + ahead * DAY))[..10].to_owned()
    }

    fn invoice(&mut self) -> Invoice {
        let number = format!("K{}", 1000 + self.owed.len());
        let invoice =
            Invoice { number, payee: SUPPLIERS[self.random.below(2)], amount: [49, 99][self.random.below(2)] };
        self.owed.insert(invoice.number.clone(), invoice.amount * 100);
        invoice
    }

    /// Exports invoices under a new run, as CSV or as pain.001, and gives the command that pays them.
    fn export(&mut self, invoices: &[&Invoice]) -> String {
        self.files += 1;
        let (name, mut table, mut message) = (format!("export{}", self.files), String::new(), String::new());
        for Invoice { number, payee, amount } in invoices {
            writeln!(table, "{number},{payee},{amount}").unwrap();
            let sum = format!("<Amt><InstdAmt Ccy=\"DEM\">{amount}</InstdAmt></Amt>");
            let account = format!("<CdtrAcct><Id><Othr><Id>{payee}</Id></Othr></Id></CdtrAcct>");
            write!(
                message,
                "<CdtTrfTxInf><PmtId><EndToEndId>{number}</EndToEndId></PmtId>{sum}{account}</CdtTrfTxInf>"
            )
            .unwrap();
        }
        let message = format!(
            "<Document xmlns=\"urn:iso:std:iso:20022:tech:xsd:pain.001.001.03\"><CstmrCdtTrfInitn><GrpHdr><MsgId>{name}</MsgId>\
             <NbOfTxs>{}</NbOfTxs></GrpHdr><PmtInf><PmtInfId>1</PmtInfId><PmtMtd>TRF</PmtMtd><ReqdExctnDt>{}</ReqdExctnDt>\
             <DbtrAcct><Id><Othr><Id>{FIRM}</Id></Othr></Id></DbtrAcct>{message}</PmtInf></CstmrCdtTrfInitn></Document>",
            invoices.len(),
            self.day(0)
        );
        let (content, options) = match self.random.permille(500) {
            true => (format!("Invoice no,Account,Amount\n{table}"), format!("--layout invoices.toml --run {name}")),
            false => (message, String::new()),
        };
        std::fs::write(self.shell.path(&name), content).unwrap();
        format!("syndic pay-file {name} {options}")
    }

    /// What the ledger has paid, under the names of [`Self::owed`].
    async fn paid(&self) -> BTreeMap<String, u64> {
        let query = BookingsQuery { account: Some(AccountText(FIRM.parse().unwrap())), ..BookingsQuery::default() };
        let (page, mut paid) =
            (self.network.client().pages::<PaymentPage>(PAYMENTS, &query).all().await.unwrap(), BTreeMap::new());
        for payment in page.payments.into_iter().filter(|payment| payment.originator == query.account) {
            *paid.entry(payment.end_to_end_id.unwrap_or(payment.beneficiary.unwrap().0.to_string())).or_default() +=
                payment.amount.0;
        }
        paid
    }

    /// Runs a `pay-file` command as on a new machine, perhaps after a crash. Follows its hint, and checks what it reports.
    async fn pay_file(&mut self, command: &str, is_correction: bool) -> Value {
        let (crash, delay) = (self.random.below(8), self.random.between(20, 150));
        let mut command = command.to_owned();
        if crash == 0 {
            self.run(&format!("timeout -s KILL 0.{delay:03} {command} --result out"));
            self.pause(0).await;
        }
        let mut said = self.run(&format!("rm -f out out.*; {command} --result out --json"));
        if said.status == 2 {
            let (hint, questions) = (text(&said.json(), "hint"), self.run("cat out.*.questions.csv").out);
            for order in questions.lines().skip(1).map(|line| line.split(',').nth(2).unwrap()) {
                assert!(self.begun.contains(order), "the distinct payment {order} was stopped: {said:?}");
            }
            let value = |option: &str| {
                hint.split(option).nth(1).unwrap_or_else(|| panic!("{said:?}")).split([' ', ';']).nth(1).unwrap()
            };
            let mut once = "";
            if is_correction {
                write!(command, " --replace {}", value("--replace")).unwrap();
            } else if hint.contains("--only-new") && self.random.permille(500) {
                command.push_str(" --only-new");
            } else {
                self.run(&format!("sed '2,$s/^/same/' {} > answers.csv", value("--decisions"))).done();
                once = "--decisions answers.csv";
            }
            said = self.run(&format!("{command} {once} --result out --json"));
        }
        assert!(said.status < 2, "{command}: {said:?}");
        let (result, paid) = (std::fs::read_to_string(self.shell.path("out")).unwrap(), self.paid().await);
        for cells in result.lines().skip(1).map(|line| Vec::from_iter(line.split(','))) {
            let name = if STAFF.contains(&cells[3]) { cells[3] } else { cells[0] };
            assert!(!cells[6].starts_with("paid") || paid.get(name) == self.owed.get(name), "{command}: {cells:?}");
            self.begun.insert(name.to_owned());
        }
        assert!(paid.iter().all(|(name, sum)| *sum <= self.owed[name]), "{command} paid too much: {said:?}");
        self.commands.push(command);
        said.json()
    }

    /// Pays an invoice or sets its payment up. Returns what somebody has to run some days later.
    async fn pay(&mut self, way: usize, invoice: &Invoice) -> String {
        let Invoice { number, payee, amount } = invoice;
        let (parties, later) = (format!("--from {FIRM} --to {payee}"), format!("--schedule --date {}", self.day(2)));
        let by_hand = format!("syndic transfer {amount} DEM {parties} --end-to-end-id {number}");
        let (key, file) = (self.network.account("alice").unwrap().key, self.export(&[invoice]));
        let (signers, sum): ([&dyn Signer; 1], _) = ([&key], amount.to_string());
        let (from, to, asset) = (FIRM.parse().unwrap(), payee.parse().unwrap(), "DEM".parse().unwrap());
        let mut afterwards = String::new();
        let script = match way {
            0 => by_hand,
            1 => {
                afterwards = format!("syndic hold capture {number} {parties} $PAYEE");
                format!("syndic hold reserve {number} {amount} DEM {parties}")
            }
            2 => {
                let made = self
                    .run(&format!("syndic request create DEM {amount} --to {payee} --invoice {number} $PAYEE"))
                    .done();
                format!("syndic request pay '{}' --by {FIRM}", made.err.split("link:").nth(1).unwrap().trim())
            }
            3 => format!("syndic escrow {number} {amount} DEM {parties} --refund-at 30d --release-at 2d"),
            4 => format!(
                "syndic standing-order create {number} {amount} DEM {parties} --every month --count 1 --first {}",
                self.day(2)
            ),
            5 => format!(
                "syndic mandate collect M {amount} --payer {FIRM} --creditor {payee} --run {number} --end-to-end-id {number} $PAYEE"
            ),
            6 => {
                afterwards = format!("syndic approval approve {FIRM} {number} --yes");
                format!("{by_hand} --for-approval {number}")
            }
            7 => {
                self.network.lose_answers(1).await.unwrap();
                let task = self
                    .network
                    .client()
                    .pay(Pay::new(from, to, asset, &sum).end_to_end_id(number), Call::new(number, &signers));
                assert!(matches!(task.await.unwrap().outcome, TaskOutcome::Done | TaskOutcome::AlreadyDone));
                format!("{by_hand} --idempotency-key {FIRM}/{number}")
            }
            8 => {
                // The job rebuilds its list after a crash.
                for (id, outcome) in [("a", TaskOutcome::Done), ("b", TaskOutcome::KeyConflict)] {
                    let lines = [PayoutLine::new(id, to, &sum).end_to_end_id(number)];
                    let task =
                        self.network.client().pay_out(PayOut::new(from, asset, &lines), Call::new(number, &signers));
                    assert_eq!(task.await.unwrap().lines[0].result.outcome, outcome);
                }
                String::new()
            }
            9 => {
                let wrong = self.export(&[&Invoice { amount: amount + 1, ..invoice.clone() }]);
                self.pay_file(&format!("{wrong} {later}"), false).await;
                self.pay_file(&format!("{file} {later}"), true).await;
                String::new()
            }
            10 => {
                let stored = self.pay_file(&format!("{file} {later}"), false).await;
                format!(
                    "syndic scheduled cancel {} --payer {FIRM}; {by_hand}",
                    text(&stored["stored_files"][0], "file")
                )
            }
            11 => {
                let stored = self.pay_file(&format!("{file} --for-approval"), false).await;
                afterwards = format!(
                    "syndic approval approve {FIRM} {} --yes",
                    text(&stored["stored_files"][0], "approval_reference")
                );
                String::new()
            }
            _ => {
                self.pay_file(&format!("{file} {later}"), false).await;
                self.run(&format!("syndic account freeze {payee} --grade hold-all $BANK")).done();
                self.pause(2).await;
                assert!(self.run(&format!("syndic exceptions {FIRM}")).out.contains(number.as_str()));
                format!("syndic account unfreeze {payee} $BANK; {by_hand}")
            }
        };
        self.run(&script).done();
        self.begun.insert(number.clone());
        afterwards
    }

    /// Pays a day's wages from one unchanging file, which has the day in its run or as its date.
    async fn pay_wages(&mut self) {
        STAFF.iter().for_each(|account| *self.owed.entry((*account).to_owned()).or_default() += 3_000);
        let day = match self.random.permille(500) {
            true => format!("--run wages-{}", self.day(0)),
            false => format!("--run wages-no{} --date {}", self.commands.len(), self.day(0)),
        };
        self.pay_file(&format!("syndic pay-file wages.csv --layout wages.toml {day}"), false).await;
    }
}

#[tokio::test]
async fn in_a_year_everything_that_is_owed_is_paid_once() {
    let mut firm = Firm::open().await;
    let (suppliers, [one, two]) = (SUPPLIERS.join(" "), STAFF);
    let setup = format!(
        "for payee in {suppliers}; do syndic mandate grant M --payer {FIRM} --creditor $payee --asset DEM --max-each 99; done
        printf '%s\\n' 'Staff no,Account,Amount' E1,{one},30 E2,{two},30 > wages.csv
        printf '%s\\n' 'Invoice no,Account,Amount' K1,{one},30 > invoices.csv
        for name in wages invoices; do syndic file inspect $name.csv --payer {FIRM} --asset DEM --save-layout $name.toml; done"
    );
    firm.run(&setup).done();

    let first_way = firm.random.below(WAYS);
    for fortnight in 0..26 {
        let [first, second, new] = [(); 3].map(|()| firm.invoice());
        // The last way takes days and freezes a payee, so nothing else may be waiting then.
        let other_way = firm.random.below(WAYS - 1);
        let afterwards = [firm.pay((first_way + fortnight) % WAYS, &first).await, firm.pay(other_way, &second).await];
        let pause = firm.random.between(2, 3);
        if firm.random.permille(500) {
            firm.pay_wages().await;
            firm.pause(1).await;
        }
        firm.pay_wages().await;
        // The accounting system has not heard of those payments, and exports all three invoices.
        let all = firm.export(&[&second, &new, &first]);
        firm.pay_file(&format!("{all} --early"), false).await;
        firm.pause(pause).await;
        firm.run(&afterwards.join("\n")).done();
        firm.pause(13 - pause).await;
        assert_eq!(firm.paid().await, firm.owed, "fortnight {fortnight}");
        let count = firm.commands.len();
        for place in [count - 1, firm.random.below(count)] {
            firm.pay_file(&firm.commands[place].clone(), false).await;
        }
    }
    let scheduled: BTreeSet<String> =
        firm.commands.iter().filter(|each| each.contains("--schedule")).cloned().collect();
    for command in scheduled {
        firm.pay_file(&command, false).await;
    }
    assert_eq!(firm.paid().await, firm.owed);
    assert_eq!(firm.run(&format!("syndic exceptions {FIRM} --json")).json()["exceptions"], json!([]));
    firm.run("syndic audit").done();
}
