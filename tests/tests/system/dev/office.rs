//! A network with an employer and its staff, used through a shell.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't run a command has failed")]

use serde_json::Value;
use std::fmt::Write;
use syndic_tests::network::dev::DevNode;
use syndic_tests::network::processes::{Said, text};
use syndic_tests::network::shell::Shell;

/// Has 1,000.00 EUR, and Alice's key.
pub(crate) const EMPLOYER: &str = "AB69-5001";
/// Have Bob's key.
pub(crate) const STAFF: [&str; 2] = ["CD11-6001", "CD81-6002"];
pub(crate) const HEADINGS: &str = "id,payer,payee,amount,currency,description,reference\n";

pub(crate) struct Office {
    /// Absent on four nodes. It ends before the shell removes its directory.
    dev: Option<DevNode>,
    pub(crate) shell: Shell,
}

impl Office {
    pub(crate) fn open() -> Self {
        let shell = Shell::installed();
        Self { dev: Some(DevNode::start(&shell, "net")), shell }.with_accounts()
    }

    pub(crate) fn on_four_nodes() -> Self {
        let shell = Shell::installed();
        shell.run("syndic testnet up --dir net").done();
        Self { dev: None, shell }.with_accounts()
    }

    fn with_accounts(self) -> Self {
        self.write("layout.toml", LAYOUT);
        let setup = "syndic asset create EUR --issuer AB --name Euro $AB
            syndic account open AB-5001 --holder $(cat net/keys/alice.public) $AB
            for number in 6001 0006002; do syndic account open CD-$number --holder $(cat net/keys/bob.public) $CD; done
            syndic asset mint EUR 1000 --to $EMPLOYER $AB";
        self.run(setup).done();
        self
    }

    pub(crate) fn finish_due_work(&self) {
        self.advance(0);
    }

    /// Advances the clock by days, and makes later commands follow it.
    pub(crate) fn advance_days(&self, days: u64) {
        let time = self.dev.as_ref().unwrap().advance_far(&format!("{days}d"));
        self.write("clock", &format!("export SYNDIC_CHAIN_TIME='{time}'"));
    }

    pub(crate) fn advance(&self, seconds: u64) {
        self.dev.as_ref().unwrap().advance(seconds);
    }

    /// Runs a script that stops at its first failure. `$ALICE`, `$BOB`, `$AB` and `$CD` are `--key` options.
    pub(crate) fn run(&self, script: &str) -> Said {
        let keys =
            ["alice", "bob", "AB", "CD"].map(|name| format!("{}='--key net/keys/{name}.key'", name.to_uppercase()));
        let pay = "PAY=\"syndic pay-file --layout layout.toml $ALICE --json\"";
        self.shell.run(&format!(
            "set -e; [ ! -f clock ] || . ./clock; EMPLOYER={EMPLOYER} {}; {pay}\n{script}",
            keys.join(" ")
        ))
    }

    /// The node's answer to a GET, or to a POST of a body.
    pub(crate) fn ask(&self, path: &str, body: Option<&Value>) -> Value {
        self.dev.as_ref().unwrap().ask(path, body)
    }

    pub(crate) fn json(&self, script: &str) -> Value {
        self.run(script).done().json()
    }

    #[track_caller]
    pub(crate) fn refused(&self, script: &str, reason: &str) {
        let said = self.run(script);
        assert!(said.status != 0 && format!("{}{}", said.out, said.err).contains(reason), "{script}: {said:?}");
    }

    /// Expects a command with `--json` to stop at the duplicate check, and gives all that it printed.
    #[track_caller]
    pub(crate) fn stopped_as_similar(&self, script: &str) -> String {
        let said = self.run(script);
        assert!(said.status == 2 && said.out.contains("similar_order"), "{script}: {said:?}");
        format!("{}{}", said.out, said.err)
    }

    pub(crate) fn write(&self, name: &str, content: &str) {
        std::fs::write(self.shell.path(name), content).unwrap();
    }

    pub(crate) fn read(&self, name: &str) -> String {
        std::fs::read_to_string(self.shell.path(name)).unwrap()
    }

    /// Writes orders of 0.10 EUR to the staff by turns.
    pub(crate) fn salaries(&self, name: &str, count: usize) {
        let mut rows = HEADINGS.to_owned();
        for number in 0..count {
            writeln!(rows, "S{number},{EMPLOYER},{},0.10,EUR,=Salary {number},E-{number}", STAFF[number % 2]).unwrap();
        }
        self.write(name, &rows);
    }

    /// In cents.
    pub(crate) fn available(&self, account: &str) -> u64 {
        let answer = self.json(&format!("syndic balance {account} --json"));
        let euros = answer["balances"].as_array().unwrap().iter().find(|balance| balance["asset"] == "EUR");
        euros.map_or(0, |balance| text(balance, "available").parse().unwrap())
    }

    pub(crate) fn received(&self) -> [u64; 2] {
        STAFF.map(|account| self.available(account))
    }

    /// The id of the only payment with an end-to-end id.
    pub(crate) fn payment(&self, end_to_end_id: &str) -> String {
        let found = self.json(&format!("syndic payments --end-to-end-id {end_to_end_id} --json"));
        assert_eq!(found["payments"].as_array().unwrap().len(), 1, "{found}");
        text(&found["payments"][0], "payment")
    }

    /// Audits the ledger, and gives the number of its state entries. A second call also audits from the first one's checkpoint.
    pub(crate) fn audit(&self) -> usize {
        let is_routine = self.shell.path("audited").exists();
        if is_routine {
            let said = self.run("syndic audit --checkpoint audited").done().out;
            assert!(
                said.contains(" orders checked after block ") && said.contains("not checked: earlier blocks"),
                "{said}"
            );
        }
        let said = self.run(if is_routine { "syndic audit" } else { "syndic audit --checkpoint audited" }).done().out;
        said.strip_prefix("sound: ").unwrap().split(' ').next().unwrap().parse().unwrap()
    }
}

const LAYOUT: &str = r#"
payer = { account_column = "payer" }
payee = { account_column = "payee" }
amount = { column = "amount", asset_column = "currency" }
order = { column = "id" }
remittance = { column = "description" }
end_to_end_id = { column = "reference" }
"#;
