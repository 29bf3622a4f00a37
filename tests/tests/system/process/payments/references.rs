//! A reference stands for one transaction at every node.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't run a command has failed")]

use crate::dev::paying_twice::{Office, check};
use serde_json::{Value, json};
use syndic_tests::byzantine::payments::Payments;
use syndic_tests::network::processes::{Network, Node};

fn post(node: &Node, path: &str, body: &Value) -> (u16, Value) {
    let (status, answer) = node.post(path, "application/json", body.to_string().as_bytes()).unwrap();
    (status, serde_json::from_str(&answer).unwrap())
}

#[test]
fn a_reference_pays_once_at_every_node_whatever_else_differs() {
    let mut office = Office::on(Network::running(&["AB", "CD", "EF", "GH"]));
    let first = office.transfer("1", &["--remittance", "Invoice 1", "--json"]).done().json();
    let reference = first["reference"].as_str().unwrap();
    office.transfer("1", &["--remittance", "Invoice 1", "--reference", reference]).done();
    office.network.wait_height(office.network.height());
    assert!(office.network.nodes[3].stop().success());
    office.network.nodes[3].start();
    office.network.wait_ready();
    for _ in 0..4 {
        let other = office.transfer("1", &["--remittance", "Invoice  1", "--reference", reference, "--json"]);
        check(&other, 2, &["reference_reused", first["transaction"].as_str().unwrap()]);
        office.network.nodes.rotate_left(1);
    }
    assert_eq!(office.received(), 100);
}

#[test]
fn prepare_can_be_repeated_and_a_repeated_order_names_the_first_payment() {
    let network = Network::running(&["AB", "CD", "EF", "GH"]);
    let payments = Payments::prepare(&network);
    let (node, key) = (&network.nodes[0], payments.key.public().to_string());
    let request = |reference: &str, amount: &str| {
        let mut instruction =
            syndic_client::api::instruction::InstructionFields::from(&payments.transfer(amount.parse().unwrap()));
        (instruction.run, instruction.order) = (Some("r".to_owned()), Some("7".to_owned()));
        json!({ "instructions": [instruction], "signers": [key], "reference": reference.repeat(32) })
    };
    let prepare = |node: &Node, request: &Value| post(node, "/v1/transactions/prepare", request);
    let submit = |prepared: &Value| {
        let signature = payments.key.sign(&hex::decode(prepared["signing_bytes"].as_str().unwrap()).unwrap());
        let signatures = [json!({ "key": key, "signature": signature.to_string() })];
        post(node, "/v1/transactions?wait=30000", &json!({ "content": prepared["content"], "signatures": signatures }))
    };
    let (_, prepared) = prepare(node, &request("a", "1"));
    let mut repeated = request("a", "1");
    repeated["valid_until"] = prepared["valid_until"].clone();
    assert_eq!(prepare(&network.nodes[1], &repeated).1["id"], prepared["id"]);
    assert_eq!(submit(&prepared).1["state"], "applied");
    assert_eq!(prepare(node, &request("a", "1")).1["id"], prepared["id"]);
    assert_eq!(prepare(node, &request("a", "2")).1["refusal"]["code"], "reference_reused");
    let (status, problem) = submit(&prepare(node, &request("b", "999")).1);
    let refusal = &problem["refusal"];
    assert_eq!(
        (status, &refusal["code"], &refusal["differs"]),
        (422, &json!("order_repeated"), &json!(["amount"])),
        "{problem}"
    );
    assert_eq!(
        (&refusal["first_payment"]["amount"], &refusal["first_payment"]["transaction"]),
        (&json!("1"), &prepared["id"])
    );
}
