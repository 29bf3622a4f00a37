//! Payments from one bank's core system to another's, through both gateways, PostgreSQL and the shared ledger.
//!
//! - a payment counts once the payer's outbox has its `ACSC`, and the payee's outbox has its pacs.008;
//! - the measurement fails unless each outbox has each payment once, and the settlement accounts change to match.
#![allow(clippy::unwrap_used, reason = "a step that fails ends the measurement")]

use super::private::{CURRENCY, IN_TRANSIT_MAX, LOAD_TIME, PATIENCE, balance_of};
use reqwest::{Method, RequestBuilder};
use serde_json::{Value, json};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::fs::File;
use std::os::unix::fs::PermissionsExt;
use std::process::{Child, Command};
use std::time::{Duration, Instant};
use syndic_client::client::Client;
use syndic_tests::network::ports;
use syndic_tests::network::processes::{programs, until};
use syndic_tests::network::shell::Shell;
use syndic_types::account::AccountId;

const PAYER: &str = "EF";
const PAYEE: &str = "GH";
/// Each bank's customers have the numbers from 1 to this.
const CUSTOMERS: u64 = 1_000;
const SUSPENSE: u64 = CUSTOMERS + 1;
const SETTLEMENT: u64 = 9_000;
/// Transactions in one pacs.008.
const BATCH: u64 = 250;
/// Every payment is 1.00.
const MINOR_UNITS: u64 = 100;
const TOKEN: &str = "0123456789abcdef0123";
/// A UETR ends with its payment's number.
const UETR_START: &str = "00000000-0000-4000-8000-";
const LOOK_AGAIN: Duration = Duration::from_millis(10);

/// The sustained payments per second. The load ends after [`LOAD_TIME`], or after `most` payments.
pub(super) fn payments(most: u64) -> f64 {
    eprintln!("  starting a shared ledger of four nodes, PostgreSQL, and the gateways of two core systems");
    let mut services = Services { shell: Shell::in_checkout(), gateways: Vec::new() };
    let database = services.prepare();
    let shared = Client::new(&services.node(0)).unwrap();
    let (payers, payees) = (services.gateway(PAYER, PAYEE, 2, &database), services.gateway(PAYEE, PAYER, 3, &database));
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
    for (core, node) in [(&payers, 3), (&payees, 2)] {
        let is_ready = until(3 * PATIENCE, || runtime.block_on(core.report_ready(&services.node(node))));
        assert!(is_ready.is_some(), "the gateway of {} did not become ready", core.bank);
    }
    runtime.block_on(measure(&shared, &payers, &payees, most))
}

async fn measure(shared: &Client, payers: &Core, payees: &Core, most: u64) -> f64 {
    let balances = async || {
        let [paying, paid] = [PAYER, PAYEE].map(|bank| account(bank, SETTLEMENT));
        (balance_of(shared, &paying).await, balance_of(shared, &paid).await)
    };
    let before = balances().await;
    let booked = || payers.booked().min(payees.booked());
    let load = async {
        // The first message is not timed: connections are still being opened.
        payers.post(0).await;
        wait_for("the first message", || booked() >= BATCH).await;
        let (start, mut sent) = (Instant::now(), BATCH);
        while start.elapsed() < LOAD_TIME && sent < BATCH + most {
            wait_for("room for another message", || sent + BATCH <= booked() + IN_TRANSIT_MAX).await;
            payers.post(sent).await;
            sent += BATCH;
        }
        wait_for("the last payments", || booked() >= sent).await;
        let rate = (sent - BATCH) as f64 / start.elapsed().as_secs_f64();
        // A repeated message would arrive now.
        tokio::time::sleep(Duration::from_secs(1)).await;
        (sent, rate)
    };
    let (sent, rate) = tokio::select! {
        measured = load => measured,
        () = payers.read_outbox("pacs.002", |_| "<TxSts>ACSC</TxSts>".to_owned()) => unreachable!(),
        () = payees.read_outbox("pacs.008", credit) => unreachable!(),
    };
    for core in [payers, payees] {
        let is_exact = core.times.take().into_iter().eq((0..sent).map(|number| (number, 1)));
        assert!(is_exact, "the outbox of {} does not have each of {sent} payments once", core.bank);
    }
    let total = sent * MINOR_UNITS;
    assert_eq!(balances().await, (before.0 - total, before.1 + total), "the settlement accounts");
    rate
}

async fn wait_for(what: &str, is_there: impl Fn() -> bool) {
    let deadline = Instant::now() + 2 * PATIENCE;
    while !is_there() {
        assert!(Instant::now() < deadline, "timed out waiting for {what}");
        tokio::time::sleep(LOOK_AGAIN).await;
    }
}

/// The shared ledger, PostgreSQL and the gateways, which end with this.
struct Services {
    shell: Shell,
    gateways: Vec<Child>,
}

impl Services {
    /// Starts the shared ledger and PostgreSQL, and prepares both banks. Returns the connection string.
    fn prepare(&self) -> String {
        // The demo payment creates the currency.
        self.shell.run("syndic testnet up --epoch 0").done();
        let in_keys = |script: &str| self.shell.run(&format!("set -e; cd testnet/keys; {script}")).done();
        let new_key = |name: &str| in_keys(&format!("syndic keys new --unprotected --out {name}.key --json")).json();
        in_keys(&format!("syndic settlement open {CURRENCY} --every 1d --key AB.key"));
        new_key("auditor");
        for bank in [PAYER, PAYEE] {
            let (own, holder) = (account(bank, SETTLEMENT), new_key(&format!("{bank}-settlement")));
            let holder = text(&holder, "public");
            new_key(&format!("{bank}-sealing"));
            in_keys(&format!(
                "syndic account open {own} --holder {holder} --key {bank}.key
                syndic asset mint {CURRENCY} 100000000 --to {own} --key AB.key
                syndic settlement join {CURRENCY} --account {own} --key {bank}.key --key {bank}-settlement.key
                syndic sealing-key publish $(syndic sealing-key show {bank}-sealing.key) --institution {bank} \
                    --auditor $(syndic sealing-key show auditor.key) --key {bank}.key
                syndic directory publish {bank} --books core --private-numbers 1-{SUSPENSE} --key {bank}.key"
            ));
        }
        std::fs::write(self.shell.path("core.token"), TOKEN).unwrap();
        // Under root, the server runs as another user.
        std::fs::set_permissions(self.shell.path(""), PermissionsExt::from_mode(0o755)).unwrap();
        let start = format!("scripts/services.sh postgres-start postgres {}", ports::lease());
        self.shell.run(&start).done().out.trim().to_owned()
    }

    /// The API of a shared node, counted from 0.
    fn node(&self, place: u16) -> String {
        format!("http://127.0.0.1:{}", self.shell.base_port + 100 + place)
    }

    /// Starts a bank's gateway with the default settings.
    fn gateway(&mut self, bank: &'static str, other: &str, node: u16, database: &str) -> Core {
        let (node, port, metrics) = (self.node(node), ports::lease(), ports::lease());
        let (settlement, suspense) = (account(bank, SETTLEMENT), account(bank, SUSPENSE));
        let (config, schema) = (self.shell.path(&format!("{bank}.toml")), bank.to_lowercase());
        let settings = format!(
            "bank = '{bank}'
            other_banks = ['{other}']
            currencies.{CURRENCY} = 2
            metrics = '127.0.0.1:{metrics}'
            [shared]
            nodes = ['{node}']
            settlement_account = '{settlement}'
            key_file = 'testnet/keys/{bank}-settlement.key'
            sealing_key_files = ['testnet/keys/{bank}-sealing.key']
            [core_banking]
            listen = '127.0.0.1:{port}'
            token_file = 'core.token'
            suspense_account = '{suspense}'
            database.url = '{database}'
            database.schema = 'gateway_{schema}'"
        );
        std::fs::write(&config, settings).unwrap();
        let log = File::create(self.shell.path(&format!("{bank}.log"))).unwrap();
        let mut command = Command::new(programs().join("syndic-gateway"));
        command.args(["run", "--config"]).arg(config).stdout(log.try_clone().unwrap()).stderr(log);
        self.gateways.push(command.spawn().unwrap());
        let http = reqwest::Client::builder().no_proxy().timeout(2 * PATIENCE).build().unwrap();
        Core { bank, port, http, times: RefCell::default() }
    }
}

impl Drop for Services {
    fn drop(&mut self) {
        self.gateways.iter_mut().for_each(|gateway| _ = gateway.kill().and_then(|()| gateway.wait()));
        if std::thread::panicking() {
            eprintln!("{}", self.shell.run("tail -n 15 *.log").out);
        }
        self.shell.run("scripts/services.sh postgres-stop postgres");
    }
}

/// A core system.
struct Core {
    bank: &'static str,
    port: u16,
    http: reqwest::Client,
    /// How often its outbox had each payment, by the payment's number.
    times: RefCell<BTreeMap<u64, u32>>,
}

impl Core {
    fn request(&self, method: Method, route: &str) -> RequestBuilder {
        self.http.request(method, format!("http://127.0.0.1:{}/v1/core/{route}", self.port)).bearer_auth(TOKEN)
    }

    /// Reports its accounts, once the other bank's node says that this bank reads whole transactions.
    async fn report_ready(&self, other_node: &str) -> Option<()> {
        let list: Value = self.http.get(format!("{other_node}/v1/banks")).send().await.ok()?.json().await.ok()?;
        let own = list.get("banks")?.as_array()?.iter().find(|bank| text(bank, "institution") == self.bank)?;
        own.pointer("/profile/line_version")?.as_u64().filter(|version| *version >= 2)?;
        let record = |number| json!({ "account": account(self.bank, number), "status": "open", "names": ["Customer"] });
        let accounts: Vec<Value> = (1..=CUSTOMERS).map(record).collect();
        let request = self.request(Method::PUT, "accounts").json(&json!({ "accounts": accounts }));
        request.send().await.ok()?.error_for_status().ok().map(drop)
    }

    /// Posts one pacs.008 with the payments from number `first` on.
    async fn post(&self, first: u64) {
        let transactions: String = (first..first + BATCH).map(transaction).collect();
        let message = format!(
            "<Document xmlns='urn:iso:std:iso:20022:tech:xsd:pacs.008.001.08'><FIToFICstmrCdtTrf><GrpHdr>\
             <MsgId>M-{first}</MsgId><CreDtTm>2026-01-01T00:00:00Z</CreDtTm><NbOfTxs>{BATCH}</NbOfTxs>\
             <SttlmInf><SttlmMtd>CLRG</SttlmMtd></SttlmInf></GrpHdr>{transactions}</FIToFICstmrCdtTrf></Document>"
        );
        let answer = self.request(Method::POST, "inbox").body(message).send().await.unwrap();
        let (status, answer) = (answer.status(), answer.text().await.unwrap());
        assert!(status.is_success() && !answer.contains("RJCT"), "{status}: {answer}");
    }

    /// Books messages until it is dropped. Each must be of a kind, and contain the text that belongs to its payment.
    async fn read_outbox(&self, kind: &str, expected: impl Fn(u64) -> String) {
        let mut after = String::new();
        loop {
            let answer = self.request(Method::GET, &format!("outbox?limit=1000&wait=10000{after}")).send().await;
            let page: Value = answer.unwrap().error_for_status().unwrap().json().await.unwrap();
            for message in page.get("messages").and_then(Value::as_array).unwrap() {
                let number = text(message, "uetr").strip_prefix(UETR_START).unwrap().parse().unwrap();
                let (name, document) = (text(message, "message_name"), text(message, "document"));
                assert!(name.starts_with(kind) && document.contains(&expected(number)), "unexpected: {document}");
                *self.times.borrow_mut().entry(number).or_default() += 1;
                after = format!("&after={}", text(message, "cursor"));
            }
        }
    }

    fn booked(&self) -> u64 {
        self.times.borrow().len() as u64
    }
}

/// A payment with both names, the payer's address, an end-to-end id and a remittance text.
fn transaction(number: u64) -> String {
    let (payer, credit) = (account(PAYER, number % CUSTOMERS + 1), credit(number));
    let agent = |bank: &str| format!("<FinInstnId><ClrSysMmbId><MmbId>{bank}</MmbId></ClrSysMmbId></FinInstnId>");
    let (from, to) = (agent(PAYER), agent(PAYEE));
    format!(
        "<CdtTrfTxInf><PmtId><EndToEndId>E-{number}</EndToEndId><TxId>T-{number}</TxId>\
         <UETR>{UETR_START}{number:012}</UETR></PmtId><IntrBkSttlmAmt Ccy='{CURRENCY}'>1.00</IntrBkSttlmAmt>\
         <ChrgBr>SLEV</ChrgBr><Dbtr><Nm>Katerina Svobodova</Nm><PstlAdr><StrtNm>Vinohradska</StrtNm>\
         <BldgNb>112</BldgNb><PstCd>130 00</PstCd><TwnNm>Praha</TwnNm><Ctry>CZ</Ctry></PstlAdr></Dbtr>\
         <DbtrAcct><Id><Othr><Id>{payer}</Id></Othr></Id></DbtrAcct><DbtrAgt>{from}</DbtrAgt><CdtrAgt>{to}</CdtrAgt>\
         <Cdtr><Nm>Prazska energetika a.s.</Nm></Cdtr>{credit}\
         <RmtInf><Ustrd>Invoice 2026-004711, electricity</Ustrd></RmtInf></CdtTrfTxInf>"
    )
}

/// The element that names a payment's payee.
fn credit(number: u64) -> String {
    format!("<CdtrAcct><Id><Othr><Id>{}</Id></Othr></Id></CdtrAcct>", account(PAYEE, number % CUSTOMERS + 1))
}

fn account(bank: &str, number: u64) -> String {
    AccountId { institution: bank.parse().unwrap(), number: number.into() }.to_string()
}

fn text<'a>(object: &'a Value, name: &str) -> &'a str {
    object.get(name).and_then(Value::as_str).unwrap_or_else(|| panic!("{name} is missing: {object}"))
}
