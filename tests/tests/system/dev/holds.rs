//! Holds, idempotency keys and payment fields, through the CLI and the API of a running network.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use serde_json::{Value, json};
use syndic_tests::network::dev;
use syndic_tests::network::processes::{Network, Said, text};

/// A payer with 100.00 EUR at one bank and a payee at another.
struct Shop {
    network: Network,
    payer: String,
    payee: String,
}

impl Shop {
    fn open(options: &[&str]) -> Self {
        let network = dev::network(options);
        let operator = network.argument("AB.key");
        let create = ["asset", "create", "EUR", "--issuer", "AB", "--name", "Euro", "--decimals", "2"];
        network.syndic(&[&create[..], &["--key", &operator]].concat()).done();
        let payer = network.open("AB", 1, &network.new_key("payer.key"));
        let payee = network.open("CD", 2, &network.new_key("payee.key"));
        network.syndic(&["asset", "mint", "EUR", "100", "--to", &payer, "--key", &operator]).done();
        Self { network, payer, payee }
    }

    /// Runs a command about the two accounts, signed by one of them.
    fn run(&self, signer: &str, command: &str) -> Said {
        let key = self.network.argument(&format!("{signer}.key"));
        let parties = ["--from", &self.payer, "--to", &self.payee, "--key", &key, "--json"];
        self.network.syndic(&[command.split(' ').collect(), parties.to_vec()].concat())
    }

    fn refused(&self, signer: &str, command: &str, code: &str) {
        let said = self.run(signer, command);
        assert!(said.status != 0 && said.out.contains(code), "{command}: {said:?}");
    }

    fn hold(&self, reference: &str) -> Value {
        let show = ["hold", "show", reference, "--from", &self.payer, "--to", &self.payee, "--json"];
        self.network.syndic(&show).done().json()
    }

    fn balances(&self) -> [u64; 2] {
        [&self.payer, &self.payee].map(|account| self.network.available(&self.network.nodes[0], account, "EUR"))
    }

    /// The format of the proof of a transaction's receipt, once the proof has verified.
    fn proof_format(&self, outcome: &Value) -> Value {
        let proof = self.network.syndic(&["proof", "receipt", &text(outcome, "transaction")]).done();
        std::fs::write(self.network.path("proof.json"), &proof.out).unwrap();
        let [file, genesis] = ["proof.json", "genesis.json"].map(|name| self.network.argument(name));
        self.network.syndic(&["verify", &file, "--genesis", &genesis]).done();
        proof.json()["format"].clone()
    }
}

#[test]
fn a_hold_is_captured_in_parts_fenced_and_released_when_it_expires() {
    let shop = Shop::open(&[]);
    let reserved = shop.run("payer", "hold reserve stay 30 EUR --multiple-captures --allow-increase").done().json();
    shop.refused("payer", "hold reserve stay 31 EUR", "hold_exists");
    shop.run("payer", "hold increase stay 40").done();
    assert_eq!(shop.balances(), [6000, 0]);
    shop.refused("payer", "transfer 60.01 EUR", "insufficient");
    shop.refused("payer", "hold release stay --by payer", "hold_payee_releases");

    let close = ["account", "close", &shop.payer, "--key", &shop.network.argument("AB.key")];
    let said = shop.network.syndic(&[&close[..], &["--key", &shop.network.argument("payer.key")]].concat());
    assert!(said.status != 0 && format!("{}{}", said.out, said.err).contains("stay"), "{said:?}");

    shop.run("payee", "hold capture stay 15").done();
    assert_eq!(shop.run("payee", "hold capture stay 15").done().json()["code"], "capture_repeated");
    shop.refused("payee", "hold capture stay 16", "capture_repeated");
    shop.run("payee", "hold capture stay 5 --sequence 2 --final").done();
    assert_eq!(shop.balances(), [8000, 2000]);
    assert_eq!(shop.hold("stay")["status"], "captured");

    assert!(shop.run("payee", "hold release late").done().err.contains("no funds were returned"));
    shop.refused("payer", "hold reserve late 1 EUR", "released_before");

    shop.run("payer", "hold reserve forgotten 7 EUR --for 1h").done();
    dev::advance(&shop.network, "61m");
    assert_eq!(shop.hold("forgotten")["status"], "expired");
    assert_eq!(shop.balances(), [8000, 2000]);
    assert_eq!(shop.network.syndic(&["hold", "list", "--json"]).done().json()["holds"], json!([]));

    let plain = shop.run("payer", "transfer 1 EUR").done().json();
    assert_eq!([shop.proof_format(&plain), shop.proof_format(&reserved)], ["syndic proof 1", "syndic proof 2"]);
    shop.network.syndic(&["audit"]).done();
}

#[test]
fn an_idempotency_key_pays_once_and_the_history_has_the_payment_as_fields() {
    let shop = Shop::open(&[]);
    let (uuid, remittance) = ("123e4567-e89b-12d3-a456-426614174000", "\u{20ac}".repeat(140));
    let key = format!("--idempotency-key {}/invoice-17", shop.payer);
    let pay = format!("transfer 12.50 EUR {key} --end-to-end-id {uuid} --remittance {remittance}");
    shop.run("payer", &pay).done();
    let repeat = shop.run("payer", &pay);
    assert!(repeat.out.contains("idempotency_key_repeated"), "{repeat:?}");
    shop.refused("payer", &format!("transfer 13 EUR {key}"), "idempotency_key_conflict");
    assert_eq!(shop.balances(), [8750, 1250]);

    let history = shop.network.syndic(&["history", &shop.payee, "--json"]).done().json();
    let entries = history["entries"].as_array().unwrap().iter();
    let payment = entries.map(|entry| &entry["payments"][0]).find(|payment| payment.is_object()).unwrap();
    let fields = ["amount", "asset", "counterparty", "end_to_end_id", "remittance"].map(|name| text(payment, name));
    assert_eq!(fields, ["1250", "EUR", &shop.payer, uuid, &remittance]);
}

#[test]
fn a_network_of_protocol_2_refuses_what_needs_protocol_3_before_it_reaches_a_block() {
    let shop = Shop::open(&["--protocol", "2"]);
    let key = format!("transfer 1 EUR --idempotency-key {}/k", shop.payer);
    let uuid = "transfer 1 EUR --run r --order 123e4567-e89b-12d3-a456-426614174000";
    for command in ["hold reserve stay 30 EUR", &key, uuid] {
        shop.refused("payer", command, "protocol 3");
    }
    shop.run("payer", "transfer 1 EUR").done();
    assert_eq!(shop.balances(), [9900, 100]);
    shop.network.check_logs();
}
