//! Direct debits from a private ledger, as their creditor on the shared ledger sees them.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't run a command has failed")]

use serde_json::Value;
use std::time::Duration;
use syndic_client::client::Client;
use syndic_client::submission::{fresh_reference, valid_for};
use syndic_client::tasks::keys::first_use;
use syndic_tests::network::processes::{PATIENCE, Said, text, until};
use syndic_tests::network::shell::Shell;
use syndic_types::families::{direct, idempotency};
use syndic_types::hash::parse_hex;
use syndic_types::instruction::Actor;
use syndic_types::signature::SecretKey;

const GYM: &str = "CD23-2002";
const OWNER: &str = "gym.key";
const MANDATE: &str = "GYM --payer AB11-1001 --creditor CD23-2002 --asset DEM";

struct Gym(Shell);

impl Gym {
    fn shared_node(&self) -> String {
        format!("http://127.0.0.1:{}", self.0.base_port + 100)
    }

    fn run(&self, arguments: &str) -> Said {
        self.0.run(&format!("syndic --node {} --json {arguments}", self.shared_node()))
    }

    fn collect(&self, options: &str) -> Said {
        self.run(&format!("mandate collect {MANDATE} 7 {options} --timeout 120"))
    }

    /// Sends the message of a collection again as release 0.4.0 wrote it, and gives the reason code of its rejection.
    fn repeat_with_first_digit(&self, request: &str, key_file: &str) -> Value {
        let file = std::fs::read_to_string(self.0.path(key_file)).unwrap();
        let seed = file.lines().find_map(|line| line.strip_prefix("secret: ")).and_then(parse_hex).unwrap();
        let key = SecretKey::from_seed(&seed);
        let client = Client::new(&self.shared_node()).unwrap();
        let runtime = tokio::runtime::Runtime::new().unwrap();
        let sent = runtime.block_on(async {
            let by = Actor::Account(GYM.parse().unwrap());
            let claim = idempotency::Instruction::Claim { by, key: format!("pull {request:.32}").parse().unwrap() };
            let first = first_use(&client, &claim).await.unwrap().unwrap();
            let (_, mut message) = client.direct_instructions(first).await.unwrap().unwrap().remove(0);
            let direct::Instruction::Message { reference, .. } = &mut message else { panic!("{message:?}") };
            assert_eq!(reference.as_str(), "collect:700");
            *reference = "collect:7".parse().unwrap();
            let until = valid_for(Duration::from_secs(300));
            let signed = client.build_and_sign(vec![message.into()], &[&key], fresh_reference(until), until).await;
            client.submit(&signed.unwrap(), PATIENCE).await.unwrap().id
        });
        let answered = until(PATIENCE, || {
            let deposit: Value = runtime.block_on(client.fetch(&format!("/v1/deposits/{sent}:0"), &())).unwrap();
            (deposit["status"] != "open").then_some(deposit)
        });
        answered.unwrap()["code"].clone()
    }
}

#[test]
fn a_pull_is_made_once_within_its_keys_limit_and_can_be_returned() {
    let gym = Gym(Shell::installed());
    let shared = gym.shared_node();
    let private = format!("http://127.0.0.1:{}", gym.0.base_port + 120);
    let setup = format!(
        "set -e; syndic testnet up --private AB --epoch 0 --no-payment
         holder() {{ syndic keys new --unprotected --out $1; }}
         syndic --node {private} account open AB11-1001 --holder $(holder member.key) --key testnet/private-AB/keys/AB.key
         syndic --node {private} asset mint DEM 100 --to AB11-1001 --key testnet/private-AB/keys/AB.key
         echo 'AB11-1001,Ada Member,Main Street,1,10115,Berlin,DE' >> testnet/private-AB/customers.csv
         syndic --node {shared} account open {GYM} --holder $(holder {OWNER}) --key testnet/keys/CD.key
         holder till.key
         syndic --node {shared} restricted-key grant {GYM} till.key --allow collect,request --daily-limit '10 DEM' \
             --key {OWNER}
         syndic --node {private} mandate grant {MANDATE} --max-each 40 --key member.key --timeout 120"
    );
    gym.0.run(&setup).done();

    let first = gym.collect("--run may --end-to-end-id MAY-1 --key till.key").done().json();
    let second = gym.collect("--run june --key till.key");
    assert!(second.status != 0 && text(&second.json(), "code").contains("limit"), "{second:?}");
    let request = text(&first, "request");
    assert_eq!(gym.repeat_with_first_digit(&request, "till.key"), "FF01");
    assert_ne!(gym.repeat_with_first_digit(&request, OWNER), "FF01");

    let under_another_run = gym.collect(&format!("--run 5 --end-to-end-id MAY-1 --key {OWNER}"));
    assert_eq!(under_another_run.json()["code"], "similar_order", "{under_another_run:?}");
    let found = gym.run(&format!("payments --account {GYM} --counterparty AB11-1001")).done().json();
    assert!(found["warnings"].to_string().contains("settlement account"), "{found}");

    let closure = gym.run(&format!("account close {GYM} --key testnet/keys/CD.key"));
    assert!(closure.err.contains("can still take back direct debits"), "{closure:?}");

    let payment = text(&first, "payment");
    gym.run(&format!("return {payment} --key {OWNER} --timeout 120")).done();
    gym.run(&format!("interbank audit AB --sealing-key testnet/keys/AB-sealing.key --private-node {private}")).done();
}
