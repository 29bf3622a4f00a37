//! The bank store through the public listener: customers, cases, the log of actions, tills and revocations.

use super::*;
use crate::access::revocations::Revocations;
use syndic_bank_store::{DIRECTORY, Store};

const OFFICER: u8 = 44;
const CUSTOMER: u8 = 50;

fn cash() -> AccountId {
    cash_account(account(1).institution)
}

async fn with_staff(settings: &str) -> Doors {
    let mut doors = Doors::new(&format!("public_rate_limit = 0\n{settings}")).await;
    let teller = Terms { label: "Desk 1".parse().unwrap(), ..terms(Permission::Teller, "") };
    let staff = vec![
        opening(cash(), OPERATOR, "Cash"),
        grant(bank(), TELLER, teller),
        grant(bank(), OFFICER, terms(Permission::Officer, "")),
    ];
    execute(&mut doors.world, &[OPERATOR], staff).await;
    doors
}

async fn post_signing(
    doors: &Doors,
    (reader, seed): (&str, u8),
    path: &str,
    signed: &Value,
    sent: &Value,
) -> (u16, Value) {
    let digest = ring::digest::digest(&ring::digest::SHA256, signed.to_string().as_bytes());
    let path = format!("{path}?sha256={}", hex::encode(digest));
    let (status, text) = ask(&doors.public, &read_header(reader, seed, &path), &path, Some(sent)).await;
    (status, serde_json::from_str(&text).unwrap())
}

async fn post(doors: &Doors, seed: u8, path: &str, body: Value) -> (u16, Value) {
    post_signing(doors, ("AA", seed), path, &body, &body).await
}

async fn staff_read(doors: &Doors, path: &str) -> Value {
    let (status, answer) = read(doors, Some(("AA", OFFICER)), path).await;
    assert_eq!(status, 200, "{answer}");
    answer
}

async fn work_list(doors: &Doors) -> Vec<Value> {
    staff_read(doors, "/v1/bank/cases?open=true").await["cases"].as_array().unwrap().clone()
}

/// Debits a pay-out of 50, and returns its case's id.
async fn debit(doors: &mut Doors) -> String {
    let request = send(doors, &signed(doors, 9, &with(money("pay-out"), "amount", json!("50")))).await.1;
    let reference = request["reference"].as_str().unwrap();
    let reserve = json!([{"kind": "hold-reserve", "payer": account(1).to_string(), "payee": cash().to_string(),
        "reference": reference, "asset": "CZK", "amount": "50", "expires": (clock::now().get() + 600_000).to_string()}]);
    execute(&mut doors.world, &[9], back_office::read(&reserve)).await;
    let hold = hold::HoldId { payer: account(1), payee: cash(), reference: reference.parse().unwrap() };
    let action = hold::Action::Capture { sequence: 1, amount: Amount::new(50), is_final: true };
    let decision = vec![claim(Actor::Account(cash()), reference), hold::Instruction { hold, action }.into()];
    execute(&mut doors.world, &[OPERATOR], decision).await;
    format!("handover-{:.32}", reread(doors, &request).await["transaction"].as_str().unwrap())
}

#[tokio::test]
async fn a_pay_out_is_in_the_work_list_until_it_is_paid_or_given_back_even_without_its_record() {
    let mut doors = with_staff("").await;
    let [paid, returned, owed] = [debit(&mut doors).await, debit(&mut doors).await, debit(&mut doors).await];
    assert!(
        work_list(&doors).await.iter().map(|case| &case["request"]["note"]).eq(&[(); 3].map(|()| json!("counter 3")))
    );
    let mint = Instruction::AssetMint { asset: "CZK".parse().unwrap(), to: account(1), amount: Amount::new(50) };
    for (id, suffixes, money, status, left) in [
        (&paid, &[""][..], None, "claimed", 3),
        (&paid, &[":closed"], None, "paid", 2),
        (&returned, &["", ":closed", ":return"], None, "returning", 2),
        (&returned, &[":returned:7"], None, "returning", 2),
        (&returned, &[":returned"], None, "returning", 2),
        (&returned, &[":returned:2"], Some(mint), "returned", 1),
    ] {
        let signer = if money.is_some() { OPERATOR } else { TELLER };
        let keys = suffixes.iter().map(|suffix| claim(bank(), &format!("{id}{suffix}")));
        execute(&mut doors.world, &[signer], keys.chain(money).collect()).await;
        let case = staff_read(&doors, &format!("/v1/bank/cases/{id}")).await;
        let key = format!("{id}:returned{}", if suffixes == [":returned"] { ":2" } else { "" });
        assert_eq!(case["return_key"], json!((status == "returning").then_some(key)));
        assert_eq!(
            (&case["status"], &case["steps"][0]["desk"], work_list(&doors).await.len()),
            (&json!(status), &json!("Desk 1"), left)
        );
    }
    for _ in 0..2 {
        let case = post(&doors, TELLER, &format!("/v1/bank/cases/{owed}"), json!({"text": "counter 4"})).await.1;
        assert_eq!(case["steps"].as_array().unwrap().len(), 1);
    }
    let own =
        read(&doors, Some((&account(1).to_string(), 9)), &format!("/v1/bank/cases?account={}", account(1))).await.1;
    assert!(own.to_string().contains(&owed) && !own.to_string().contains("counter"), "{own}");

    // This router has not opened the store, as after a restore from an older backup.
    std::fs::remove_dir_all(doors.world.shared.data.join(DIRECTORY)).unwrap();
    let cases = doors.world.get::<Value>("/v1/bank/cases?open=true").await["cases"].clone();
    assert_eq!(
        json!([cases[0]["id"], cases[0]["amount"], cases[0]["request"], cases[1]]),
        json!([owed, "50", null, null])
    );
}

#[tokio::test]
async fn a_customer_is_found_and_only_an_officer_changes_exports_and_erases_the_record() {
    let mut doors = with_staff("bank_retention = '2s'").await;
    let request = send(&doors, &signed(&doors, CUSTOMER, &json!({"kind": "account", "name": "Mei Lin"}))).await.1;
    let new: AccountId = request["account"].as_str().unwrap().parse().unwrap();
    let search =
        async |doors: &Doors| post(doors, TELLER, "/v1/bank/customers/query", json!({"name": "lin m"})).await.1;
    assert_eq!(search(&doors).await, json!({"customers": []}));
    execute(
        &mut doors.world,
        &[TELLER],
        vec![claim(bank(), request["reference"].as_str().unwrap()), opening(new, CUSTOMER, "")],
    )
    .await;
    assert_eq!(search(&doors).await["customers"][0]["account"], request["account"]);

    let [record, export, erasure] = ["", "/export", "/erasure"].map(|end| format!("/v1/bank/customers/{new}{end}"));
    let change = json!({"names": ["Mei Lin Wu"]});
    assert_eq!(post_signing(&doors, ("AA", OFFICER), &record, &change, &json!({"names": ["Thief"]})).await.0, 401);
    for (path, body, status) in [(&record, change, 200), (&export, json!({}), 200), (&erasure, json!({}), 409)] {
        assert_eq!(ask(&doors.api, &doors.token(Role::Reader, "AA", |_| {}), path, Some(&body)).await.0, 403);
        assert_eq!(
            [post(&doors, TELLER, path, body.clone()).await.0, post(&doors, OFFICER, path, body).await.0],
            [403, status]
        );
    }
    assert_eq!(post(&doors, OFFICER, &export, json!({})).await.1["requests"][0]["name"], "Mei Lin");
    execute(&mut doors.world, &[OPERATOR], vec![Instruction::AccountClose { account: new }]).await;
    assert_eq!(doors.world.get::<Value>(&record).await["erasure_obstacles"], json!(["retention"]), "by default, years");
    let until: u64 = staff_read(&doors, &record).await["retained_until"].as_str().unwrap().parse().unwrap();
    tokio::time::sleep(Duration::from_millis(until.saturating_sub(clock::now().get()) + 1)).await;
    assert_eq!(post(&doors, OFFICER, &erasure, json!({})).await.0, 200);
    assert_eq!(search(&doors).await, json!({"customers": []}));
    assert_eq!(staff_read(&doors, BANK_REQUESTS).await, json!({"requests": []}));

    let log = staff_read(&doors, &format!("/v1/bank/actions?account={new}")).await;
    let has = |kind: &str, seed: u8| {
        log["actions"]
            .as_array()
            .unwrap()
            .iter()
            .any(|each| each["kind"] == kind && each["by"] == key(seed).public().to_string())
    };
    assert!(
        has("transaction", TELLER) && has("change", OFFICER) && has("export", OFFICER) && has("erasure", OFFICER),
        "{log}"
    );
}

#[tokio::test]
async fn only_a_till_stores_its_own_sales() {
    let (mut doors, shop) = (with_staff("").await, account(1).to_string());
    let reader = terms(Permission::Read, "");
    let till =
        Terms { permissions: List::try_from(vec![Permission::Read, Permission::Request]).unwrap(), ..reader.clone() };
    let owner = Actor::Account(account(1));
    execute(&mut doors.world, &[9], vec![grant(owner, 60, till), grant(owner, 61, reader)]).await;
    for (signer, till, bytes, status) in
        [(61, 61, 1, 403), (61, 60, 1, 403), (60, 60, 40_000, 400), (60, 60, 2, 200), (60, 60, 3, 200)]
    {
        let sale = json!({"account": shop, "till": key(till).public().to_string(), "kind": "sale", "id": "1", "version": 1,
            "time": clock::now().get().to_string(), "body": "x".repeat(bytes)});
        assert_eq!(post_signing(&doors, (&shop, signer), "/v1/till-records", &sale, &sale).await.0, status);
    }
    let listed = read(&doors, Some((&shop, 9)), &format!("/v1/till-records?account={shop}")).await.1;
    assert_eq!(json!([listed["records"][0]["body"], listed["records"][1]]), json!(["xx", null]));
}

#[tokio::test]
async fn lists_are_partial_with_another_machine_and_fail_alone_without_their_database() {
    let closed = std::net::TcpListener::bind("127.0.0.1:0").unwrap().local_addr().unwrap().port();
    let (down, doors) =
        (with_staff(&format!("bank_database = 'host=127.0.0.1 port={closed} user=a'")).await, with_staff("").await);
    let link = syndic_node_core::process::machines::MachineLink {
        key: key(1).public(),
        is_connected: true,
        address: None,
        height: None,
    };
    let of_account = [format!("/v1/till-records?account={}", account(1)), format!("/v1/bank/customers/{}", account(1))];
    for path in [BANK_REQUESTS, "/v1/bank/cases", "/v1/bank/actions", &of_account[0], &of_account[1]] {
        for count in [0, 1] {
            doors.world.shared.board.post_machines(|machines| machines.replicas = vec![link.clone(); count]);
            assert_eq!(staff_read(&doors, path).await["partial"].is_string(), count > 0, "{path}");
        }
        assert_eq!(read(&down, Some(("AA", TELLER)), path).await.0, 503, "{path}");
    }
    assert_eq!(
        ask(&down.api, &down.token(Role::Reader, "AA", |_| {}), routes::STATUS, None).await.0,
        503,
        "it has no copy yet"
    );
    assert_eq!(send(&down, &signed(&down, SHOP, &sign_up())).await.0, 503);
    assert_eq!(ask(&down.public, "", routes::TRANSACTIONS, Some(&down.signed(vec![transfer(1, 2, 1)]).1)).await.0, 202);
}

#[tokio::test]
async fn a_store_that_is_slow_to_open_still_gets_the_new_blocks() {
    let doors = with_staff("").await;
    let directory = doors.world.shared.data.join(DIRECTORY);
    std::fs::create_dir_all(&directory).unwrap();
    // A new connection waits for this lock, for longer than a request may read blocks.
    let lock = std::fs::File::open(directory).unwrap();
    lock.lock().unwrap();
    let mut listing = std::pin::pin!(staff_read(&doors, "/v1/bank/actions"));
    assert!(tokio::time::timeout(std::time::Duration::from_secs(2), &mut listing).await.is_err());
    drop(lock);
    let page = listing.await;
    assert_eq!((&page["partial"], page["actions"].as_array().unwrap().len()), (&Value::Null, 1));
}

#[tokio::test]
async fn a_revocation_on_another_machine_holds_after_a_restart_without_the_store() {
    let (doors, other) = (Doors::new("").await, tempfile::tempdir().unwrap());
    let tokens = [(); 2].map(|()| doors.token(Role::Reader, "AA", |_| {}));
    let (store, elsewhere) = (Store::new(None, other.path(), "AA"), Revocations::read(other.path()).unwrap());
    elsewhere.add(&credentials::read(&doors.config.access.credentials).unwrap()[0]).unwrap();
    elsewhere.exchange(&store).unwrap();
    std::fs::create_dir_all(&doors.config.data).unwrap();
    Revocations::read(&doors.config.data).unwrap().exchange(&store).unwrap();
    let api = Api::new(doors.world.shared.clone(), Arc::new(Access::open_for(&doors.config).unwrap()));
    let restarted = router_for(Arc::new(api), Listener::Protected, Hosts::any());
    for (token, status) in tokens.iter().zip([401, 200]) {
        assert_eq!(ask(&restarted, token, routes::STATUS, None).await.0, status);
    }
}
