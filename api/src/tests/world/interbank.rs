//! The lists of channels and bundles, and what clients of release 0.2.0 get of their events and their permission.

mod unsealing;

use super::access::{Doors, ask};
use super::authority::execute;
use super::*;
use serde_json::{Value, json};
use syndic_api_schema::families::interbank::views::{BUNDLES, BundlePage, CHANNELS, ChannelPage};
use syndic_api_schema::families::restricted_key::{KeyPermission, RESTRICTED_KEYS, RestrictedKeyPage};
use syndic_api_schema::fees::{FeePage, Offer};
use syndic_service::access::caller::Role;
use syndic_types::genesis::GenesisAccount;

fn settlement_account(bank: &str) -> AccountId {
    AccountId { institution: bank.parse().unwrap(), ..account(1) }
}

/// Executes instructions that the operators of AA and BB and all accounts sign.
async fn apply(world: &mut World, instructions: Value) -> String {
    let all: Vec<InstructionFields> = serde_json::from_str(&instructions.to_string()).unwrap();
    let all = all.iter().map(|fields| Instruction::try_from(fields).unwrap()).collect();
    execute(world, &[9, 100 + b'A', 100 + b'B'], all).await
}

fn channel(lane: u8) -> Value {
    json!({"currency": "CZK", "from": "AA", "to": "BB", "lane": lane})
}

fn send(lane: u8, sequence: u64) -> Value {
    let envelope = |key: &str| json!({"reader": key.repeat(32), "ciphertext": "00"});
    json!({
        "kind": "interbank-send", "channel": channel(lane), "sequence": sequence.to_string(), "total": "250",
        "root": "7a".repeat(32), "mode": "gross", "expires": clock::now().saturating_add(600_000).get().to_string(),
        "bookmark": "0b", "body": "c3", "note": {"commitment": "00".repeat(32), "envelopes": [envelope("aa"), envelope("bb")]}
    })
}

/// AA and BB are members of the clearing of CZK, and have sealing keys.
async fn two_banks() -> Doors {
    two_banks_under(PROTOCOL_NEWEST).await
}

async fn two_banks_under(protocol: u32) -> Doors {
    let mut genesis = genesis();
    genesis.parameters.protocol = protocol;
    let mut accounts = genesis.accounts.into_vec();
    accounts.push(GenesisAccount { account: settlement_account("BB"), ..accounts[0].clone() });
    genesis.accounts = List::try_from(accounts).unwrap();
    let mut doors = Doors::of(genesis, "").await;
    let join = |bank: &str| json!({"kind": "settlement-join", "currency": "CZK", "account": settlement_account(bank).to_string()});
    let register =
        |bank: &str, key: &str| json!({"kind": "sealed-register", "institution": bank, "key": key.repeat(32)});
    let open = json!({"kind": "settlement-open", "currency": "CZK", "anchor": "0", "interval": "60000"});
    apply(&mut doors.world, json!([open, join("AA"), join("BB"), register("AA", "aa"), register("BB", "bb")])).await;
    doors
}

#[tokio::test]
async fn channels_and_open_bundles_are_listed_to_their_two_banks() {
    let mut doors = two_banks().await;
    let sent = apply(&mut doors.world, json!([send(0, 1), send(0, 2), send(3, 1)])).await;
    let accept = json!({"kind": "interbank-accept", "channel": channel(0), "sequence": "1", "rejected": []});
    apply(&mut doors.world, json!([accept])).await;

    let page: ChannelPage = doors.world.get(&format!("{CHANNELS}?currency=CZK&from=AA&lane=0")).await;
    let expected =
        json!([{"channel": channel(0), "next_sequence": "3", "bookmark": "0b", "open": ["2"], "accepted": "1"}]);
    assert_eq!((page.height, json!(page.channels)), (Whole(3), expected));
    let page: BundlePage = doors.world.get(&format!("{BUNDLES}?institution=BB")).await;
    let open: Vec<_> = page.bundles.iter().map(|bundle| (bundle.sequence.0, bundle.sent.0.to_string())).collect();
    assert_eq!(open, [(2, format!("{sent}:1")), (1, format!("{sent}:2"))]);
    assert!(doors.world.get::<BundlePage>(&format!("{BUNDLES}?to=AA")).await.bundles.is_empty());

    let (receiver, customer) = (settlement_account("BB").to_string(), account(2).to_string());
    for (scope, count) in [("AA", 2), (receiver.as_str(), 2), ("CC", 0), (customer.as_str(), 0)] {
        let token = doors.token(Role::Reader, scope, |_| {});
        for (route, list) in [(CHANNELS, "channels"), (BUNDLES, "bundles")] {
            let answer: Value = serde_json::from_str(&ask(&doors.api, &token, route, None).await.1).unwrap();
            assert_eq!(answer[list].as_array().unwrap().len(), count, "{scope} {route}");
        }
    }
}

#[tokio::test]
async fn the_last_settlement_account_of_a_bank_that_left_still_sees_its_channels() {
    let mut doors = two_banks().await;
    let leave = json!({"kind": "settlement-leave", "currency": "CZK", "institution": "AA"});
    apply(&mut doors.world, json!([send(0, 1), leave])).await;
    let token = doors.token(Role::Reader, &settlement_account("AA").to_string(), |_| {});
    let page: ChannelPage = serde_json::from_str(&ask(&doors.api, &token, CHANNELS, None).await.1).unwrap();
    assert_eq!(page.channels.len(), 1);
}

#[tokio::test]
async fn the_permission_for_bundles_is_only_in_fields_that_released_clients_ignore() {
    let mut doors = two_banks().await;
    let (owner, until) = (settlement_account("AA").to_string(), clock::now().saturating_add(600_000).get().to_string());
    let grant = json!({
        "kind": "restricted-key-grant", "owner": owner, "terms": {"permissions": ["record", "interbank"], "until": until},
        "key": "ed25519:3b6a27bcceb6a42d62a3a8d02a6f0d73653215771de243a63ac048a18b59da29"
    });
    let id = apply(&mut doors.world, json!([grant])).await;
    let page: Value = doors.world.get(&format!("{RESTRICTED_KEYS}?owner={owner}")).await;
    assert_eq!(page["keys"][0]["terms"], json!({"permissions": ["record"], "until": until}));
    assert_eq!(page["keys"][0]["all_permissions"], json!(["record", "interbank"]));
    let RestrictedKeyPage { keys, .. } = serde_json::from_value(page).unwrap();
    assert_eq!(keys[0].terms.permissions, [KeyPermission::Record, KeyPermission::Interbank]);
    let status: Value = doors.world.get(&routes::path(routes::TRANSACTION, &id)).await;
    assert_eq!(status["content"]["instructions"], json!([]));
}

#[tokio::test]
async fn the_events_of_bundles_are_only_in_a_field_that_released_clients_ignore() {
    let mut doors = two_banks().await;
    let register = json!({"kind": "sealed-register", "institution": "AA", "key": "aa".repeat(32)});
    let id = apply(&mut doors.world, json!([register, send(0, 1)])).await;
    let kinds = |list: &Value| -> Vec<String> {
        list.as_array().unwrap().iter().map(|event| event["detail"]["kind"].as_str().unwrap().to_owned()).collect()
    };
    let status: Value = doors.world.get(&routes::path(routes::TRANSACTION, &id)).await;
    assert_eq!(kinds(&status["events"]), ["sealed-registered"]);
    assert_eq!(kinds(&status["all_events"]), ["sealed-registered", "interbank-sent"]);
    assert_eq!(serde_json::from_value::<TransactionStatus>(status).unwrap().events.len(), 2);

    let path = routes::path(routes::ACCOUNT_HISTORY, &settlement_account("BB").to_string());
    let history: Value = doors.world.get(&path).await;
    assert!(kinds(&history["entries"][0]["all_events"]).contains(&"interbank-sent".to_owned()), "{history}");
    assert!(!history["entries"][0]["events"].to_string().contains("interbank"), "{history}");
}

#[tokio::test]
async fn from_protocol_6_a_shop_pays_fees_on_sales_to_its_own_bank_s_private_customers() {
    for (protocol, expected) in [(5, vec![]), (6, vec![7])] {
        let mut doors = two_banks_under(protocol).await;
        let (bank, shop) = (settlement_account("AA"), account(2));
        let (asset, tariff) = ("CZK".parse().unwrap(), "0.00% + 0.01 CZK".to_owned());
        let offer = Offer { account: bank, asset, tariff, monthly_limit: Amount::new(100), utc_offset: 0 };
        let accepted = [offer.publish(0).unwrap(), offer.accept(shop, 1, &[]).unwrap()].concat();
        execute(&mut doors.world, &[9, 100 + b'A'], accepted).await;
        let mut empty = send(0, 1);
        empty["channel"]["to"] = "AA".into();
        (empty["total"], empty["root"], empty["body"]) = ("0".into(), "00".repeat(32).into(), "".into());
        let line = json!({"note": empty.as_object_mut().unwrap().remove("note"), "body": "c3"});
        let (payer, payee) = (bank.to_string(), shop.to_string());
        let credit = json!({
            "kind": "direct-credit", "payer": payer, "payee": payee, "currency": "CZK", "amount": "7",
            "uetr": "8a562c67-ca16-48ba-b074-65581be6f011", "subject": "payment", "line": line
        });
        let own = json!({"kind": "transfer", "from": payer, "to": payee, "asset": "CZK", "amount": "5"});
        apply(&mut doors.world, json!([empty, credit])).await;
        apply(&mut doors.world, json!([own])).await;
        let text = super::fees::indexed(&doors.world, &format!("/v1/fees?account={shop}&asset=CZK&arrears=true")).await;
        let page: FeePage = serde_json::from_str(&text).unwrap_or_else(|_| panic!("{text}"));
        assert_eq!(Vec::from_iter(page.lines.iter().map(|line| line.amount.0)), expected, "protocol {protocol}");
    }
}

#[tokio::test]
async fn a_bank_reads_a_deposit_but_not_the_rest_of_its_transaction_and_released_clients_get_no_new_event() {
    let mut doors = two_banks().await;
    let address: Value = doors.world.get("/v1/deposit-address?bank=BB&currency=CZK").await;
    let (payer, bank) = (account(1).to_string(), settlement_account("BB").to_string());
    assert_eq!(address, json!({"account": bank, "readers": ["bb".repeat(32)]}));
    let pay = |to: &str| json!({"kind": "transfer", "from": payer, "to": to, "asset": "CZK", "amount": "5"});
    let line = json!({"note": send(0, 1)["note"], "body": "c3"});
    let deposit = json!({"kind": "direct-deposit", "payer": payer, "payee": bank, "lasts": "600000", "line": line});
    let id = apply(&mut doors.world, json!([pay(&account(2).to_string()), pay(&bank), deposit])).await;
    for (scope, count) in [(bank.as_str(), 1), ("CC", 0)] {
        let token = doors.token(Role::Reader, scope, |_| {});
        for (route, list) in [("/v1/deposits?bank=BB", "deposits"), (&format!("/v1/direct/{id}"), "instructions")] {
            let answer: Value = serde_json::from_str(&ask(&doors.api, &token, route, None).await.1).unwrap();
            assert_eq!(answer[list].as_array().unwrap().len(), count, "{scope} {route}");
        }
    }

    let reject = json!({"kind": "direct-reject", "deposit": format!("{id}:1"), "code": "AC04"});
    let closed = apply(&mut doors.world, json!([reject])).await;
    let found: Value = doors.world.get(&format!("/v1/deposits/{id}:1")).await;
    assert_eq!((&found["status"], &found["code"]), (&json!("rejected"), &json!("AC04")));
    assert_eq!(doors.world.get::<Value>(&format!("/v1/deposits/{}", found["uetr"].as_str().unwrap())).await, found);
    let status: Value = doors.world.get(&routes::path(routes::TRANSACTION, &closed)).await;
    let has_it = ["events", "all_events", "events_v5"].map(|list| status[list].to_string().contains("direct-closed"));
    assert_eq!(has_it, [false, false, true]);
    assert_eq!(serde_json::from_value::<TransactionStatus>(status).unwrap().events.len(), 2);
}
