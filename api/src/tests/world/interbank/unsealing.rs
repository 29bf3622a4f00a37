//! For whom a node of AA opens sealed lines with its bank's key.

use super::*;
use syndic_client::interbank::direct::{Source, credit, seal_deposit};
use syndic_client::interbank::{Line, LineKind, Party, Reason, Uetr, clean_text, unseal};
use syndic_client::sealing::Opener;
use syndic_types::families::direct;
use syndic_types::genesis::ChainId;
use syndic_types::instruction::PaymentId;

const SIGNERS: [u8; 3] = [9, 100 + b'A', 100 + b'B'];

fn opener(bank: &str) -> Opener {
    Opener::derive(bank.as_bytes())
}

fn readers() -> [[u8; 32]; 2] {
    ["AA", "BB"].map(|bank| opener(bank).public())
}

/// A customer in a bank's own books.
fn private(bank: &str) -> Party {
    Party::new(AccountId { number: 77.into(), ..settlement_account(bank) }, "Tenant One")
}

fn instruction(json: &Value) -> Instruction {
    Instruction::try_from(&serde_json::from_str::<InstructionFields>(&json.to_string()).unwrap()).unwrap()
}

/// The node has the key of AA. Account 2 of AA and of BB is a firm.
async fn unsealing_node() -> Doors {
    let mut genesis = genesis();
    genesis.parameters.protocol = PROTOCOL_NEWEST;
    let mut accounts = genesis.accounts.into_vec();
    for number in [1u64, 2] {
        let account = AccountId { number: number.into(), ..settlement_account("BB") };
        accounts.push(GenesisAccount { account, ..accounts[0].clone() });
    }
    genesis.accounts = List::try_from(accounts).unwrap();
    let mut doors = Doors::of(genesis, "").await;
    let mut all = vec![json!({"kind": "settlement-open", "currency": "CZK", "anchor": "0", "interval": "60000"})];
    for bank in ["AA", "BB"] {
        let (account, key) = (settlement_account(bank).to_string(), hex::encode(opener(bank).public()));
        all.push(json!({"kind": "settlement-join", "currency": "CZK", "account": account}));
        all.push(json!({"kind": "sealed-register", "institution": bank, "key": key}));
    }
    apply(&mut doors.world, Value::from(all)).await;
    let keys = [opener("AA")];
    doors.unseal_with(Arc::new(move |chain: ChainId, payment: (PaymentId, AccountId), own: &direct::Instruction| {
        unseal(chain, payment, own, &keys, |_| None)
    }));
    doors
}

fn rent(payer: Party, payee: Party) -> Line {
    let uetr = Uetr::derive(ChainId(Digest::ZERO), b"rent");
    let line = Line::new(uetr, LineKind::Payment, Amount::new(7), payer, payee);
    Line { end_to_end_id: clean_text("INV-7001"), remittance: clean_text("Flat 12"), ..line }
}

/// Sends a line as a direct credit in a bundle with this number, and returns the credit's id.
async fn send_credit(doors: &mut Doors, line: &Line, sequence: u64) -> String {
    let [from, to] = [&line.payer, &line.payee].map(|party| party.account.institution.to_string());
    let mut empty = send(0, sequence);
    (empty["channel"]["from"], empty["channel"]["to"]) = (from.as_str().into(), to.into());
    (empty["total"], empty["root"], empty["body"]) = ("0".into(), "00".repeat(32).into(), "".into());
    empty.as_object_mut().unwrap().remove("note");
    let (chain, currency) = (doors.world.shared.chain, "CZK".parse().unwrap());
    let sealed = credit(chain, settlement_account(&from), currency, line, &readers(), &opener(&from)).unwrap();
    format!("{}:1", execute(&mut doors.world, &SIGNERS, vec![instruction(&empty), sealed.into()]).await)
}

async fn read(doors: &Doors, scope: &str, path: &str, body: Option<&Value>) -> Value {
    let name = hex::encode(syndic_node_core::process::entropy::bytes::<8>().unwrap());
    let token = doors.token(Role::Reader, scope, |credential| credential.name = name);
    let (status, text) = ask(&doors.api, &token, path, body).await;
    assert_eq!(status, 200, "{scope} {path}: {text}");
    serde_json::from_str(&text).unwrap_or(Value::String(text))
}

/// Whether the bookings, the events and the details of a payment show a text to a scope.
async fn shows(doors: &Doors, scope: &str, payment: &str, text: &str) -> [bool; 3] {
    let transaction = payment.split(':').next().unwrap();
    let status: TransactionStatus = doors.world.get(&routes::path(routes::TRANSACTION, transaction)).await;
    let events = format!("/v1/events?details=true&after={}:4000000", status.height.unwrap().0 - 1);
    [
        read(doors, scope, &format!("/v1/bookings?transaction={transaction}&institution=AA"), None).await,
        read(doors, scope, &events, None).await,
        read(doors, scope, "/v1/payment-details", Some(&json!({"payments": [payment]}))).await,
    ]
    .map(|answer| answer.to_string().contains(text))
}

#[tokio::test]
async fn a_node_opens_a_credit_only_for_its_own_bank_s_account_and_only_within_the_scope() {
    let mut doors = unsealing_node().await;
    let firm = account(2).to_string();
    let line = rent(private("BB"), Party::new(account(2), "Firm"));
    let paid = send_credit(&mut doors, &line, 1).await;
    let page = read(&doors, &firm, &format!("/v1/bookings?account={firm}"), None).await;
    let booking = &page["bookings"][0];
    let shown = ["name", "end_to_end_id", "remittance", "counterparty"].map(|field| &booking["unsealed"][field]);
    assert_eq!(shown, ["Tenant One", "INV-7001", "Flat 12", line.payer.account.to_string().as_str()]);
    assert_eq!(booking["counterparty"], settlement_account("BB").to_string());
    assert!(booking.get("remittance").is_none() && booking.get("end_to_end_id").is_none(), "{booking}");
    for scope in ["all", "AA"] {
        assert_eq!(shows(&doors, scope, &paid, "Flat 12").await, [true; 3], "{scope}");
    }
    let details = json!({"payments": [paid]});
    for scope in ["BB".to_owned(), "CC".to_owned(), account(1).to_string(), settlement_account("BB").to_string()] {
        let paths = [("/v1/bookings", None), ("/v1/events?details=true&after=1:4000000", None)];
        for (path, body) in paths.into_iter().chain([("/v1/payment-details", Some(&details))]) {
            assert!(!read(&doors, &scope, path, body).await.to_string().contains("Tenant"), "{scope} {path}");
        }
    }
    assert_eq!(ask(&doors.public, "", &format!("/v1/bookings?account={firm}"), None).await.0, 401);
    let without_keys: Value = doors.world.get(&format!("/v1/bookings?account={firm}")).await;
    assert!(without_keys["bookings"][0].get("unsealed").is_none());
    let token = doors.token(Role::Reader, "AA", |credential| "older".clone_into(&mut credential.name));
    let path = format!("/v1/bookings?account={firm}");
    for (accept, is_opened) in [("*/*", false), ("application/json, */*", true)] {
        let headers = [("authorization", token.as_str()), ("accept", accept), ("user-agent", "a proxy")];
        let answer = crate::tests::world::access::open(&doors.api, &path, &headers, None).await.into_body();
        let page: Value = serde_json::from_slice(&axum::body::to_bytes(answer, usize::MAX).await.unwrap()).unwrap();
        assert_eq!(page["bookings"][0]["payment"], paid);
        assert_eq!(page["bookings"][0].get("unsealed").is_some(), is_opened, "{page}");
    }

    // AA's key opens this one too, but the payee is another bank's customer.
    let other = AccountId { number: 2.into(), ..settlement_account("BB") };
    let sent = send_credit(&mut doors, &rent(private("AA"), Party::new(other, "Firm")), 1).await;
    assert_eq!(shows(&doors, "all", &sent, "Flat 12").await, [false; 3]);

    let kind = LineKind::Recall { original: line.uetr, reason: Reason::CUST };
    let uetr = Uetr::derive(ChainId(Digest::ZERO), b"recall");
    let recall = Line { uetr, kind, amount: Amount::ZERO, remittance: clean_text("wrong flat"), ..line };
    let recalled = send_credit(&mut doors, &recall, 2).await;
    assert_eq!(shows(&doors, "AA", &recalled, "wrong flat").await, [false, true, true]);
}

#[tokio::test]
async fn only_the_bank_s_own_customers_seal_deposits_to_it_and_read_them() {
    let mut doors = unsealing_node().await;
    let (firm, path) = (account(2).to_string(), "/v1/deposit-address?bank=BB&currency=CZK");
    let [own, payees] = readers().map(hex::encode);
    let mixed = format!("{firm},{}", settlement_account("BB"));
    for (scope, is_own) in [(firm.as_str(), true), ("AA", true), ("BB", false), ("CC", false), (mixed.as_str(), false)]
    {
        let expected = if is_own { json!([payees, own]) } else { json!([payees]) };
        assert_eq!(read(&doors, scope, path, None).await["readers"], expected, "{scope}");
    }
    let (status, anonymous) = ask(&doors.public, "", path, None).await;
    assert!(status == 200 && !anonymous.contains(&own), "{anonymous}");

    let (payer, payee) = (account(2), settlement_account("BB"));
    let line = rent(Party::new(payer, "Firm"), private("BB"));
    let line = seal_deposit(doors.world.shared.chain, Source::Account(payer), &line, &readers(), &[7; 32]).unwrap();
    let transfer = json!({"kind": "transfer", "from": firm, "to": payee.to_string(), "asset": "CZK", "amount": "7"});
    let deposit = direct::Instruction::Deposit { payer, payee, lasts: 600_000, line };
    let paid = format!("{}:0", execute(&mut doors.world, &[9], vec![instruction(&transfer), deposit.into()]).await);
    assert_eq!(shows(&doors, "AA", &paid, "Flat 12").await, [true; 3]);

    let rejected = apply(&mut doors.world, json!([{"kind": "direct-reject", "deposit": paid, "code": "AC04"}])).await;
    let page = read(&doors, &firm, &format!("/v1/bookings?transaction={rejected}"), None).await;
    let shown = ["kind", "name", "end_to_end_id"].map(|field| &page["bookings"][0]["unsealed"][field]);
    assert_eq!(shown, ["original", "Tenant One", "INV-7001"], "{page}");
}
