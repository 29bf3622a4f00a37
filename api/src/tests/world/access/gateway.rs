//! The routes of a private ledger's node, with a prepared gateway on loopback.

use super::*;
use axum::extract::State;
use axum::response::IntoResponse;
use std::sync::Mutex;
use syndic_api_schema::gateway::{GATEWAY, OUTBOUND_QUERY, PAYEES, PROXY_RECORD, SHARED_CHAIN, fact};
use syndic_types::genesis::GenesisInstitution;
use syndic_types::instruction::Actor;

const TOKEN: &str = "the-token-of-the-node";

/// The path and query of each request that a gateway got, with its body.
type Requests = Arc<Mutex<Vec<String>>>;

/// The id of the one payment of an account.
fn id(payer: u64) -> String {
    format!("{}:0.{payer}", "a1".repeat(32))
}

fn payment(payer: u64) -> Value {
    let (from, to) = (account(payer).to_string(), account(9).to_string());
    json!({"payment": id(payer), "state": "sent", "payer": from, "payee": to, "asset": "CZK", "amount": "5"})
}

/// Knows a payment of account 1 and one of account 2.
async fn answer_as_gateway(State(requests): State<Requests>, request: Request<Body>) -> Response {
    let (head, body) = request.into_parts();
    if head.headers["authorization"] != format!("Bearer {TOKEN}") {
        return StatusCode::UNAUTHORIZED.into_response();
    }
    let body = axum::body::to_bytes(body, 1 << 20).await.unwrap();
    requests.lock().unwrap().push(format!("{} {}", head.uri, String::from_utf8_lossy(&body)));
    let path = head.uri.path().replace("%3A", ":");
    let answer = match [1, 2].into_iter().find(|payer| path.contains(&id(*payer))) {
        Some(payer) if path.ends_with("/proof") => json!({"payment": id(payer), "file": "proof"}),
        Some(payer) => payment(payer),
        None if path == OUTBOUND_QUERY => json!({"payments": [payment(1), payment(2)]}),
        None if path == PAYEES => json!({"payee": account(9).to_string(), "height": "1"}),
        None => return (StatusCode::NOT_FOUND, axum::Json(Problem::new(ProblemKind::NotFound, "no"))).into_response(),
    };
    axum::Json(answer).into_response()
}

async fn serve(router: Router) -> String {
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    tokio::spawn(async move { axum::serve(listener, router).await });
    url
}

/// A node of bank AA's ledger. YY and ZZ have no node, and ZZ stands for another bank.
async fn node_with(settings: &str) -> Doors {
    let mut genesis = genesis();
    let mut institutions = genesis.institutions.into_vec();
    for (code, operator) in [("YY", 77), ("ZZ", 9)] {
        institutions.push(GenesisInstitution {
            code: code.parse().unwrap(),
            operator: KeySet::single(key(operator).public()),
            node_key: None,
            candidate: None,
            approvals: List::new(),
            ..institutions[0].clone()
        });
    }
    genesis.institutions = List::try_from(institutions).unwrap();
    let mut doors = Doors::of(genesis, settings).await;
    assert_eq!(ask(&doors.public, "", GATEWAY, None).await.0, 404);
    let (by, topic) = (Actor::Institution("ZZ".parse().unwrap()), "AA".parse().unwrap());
    let record = Instruction::RecordPut { by, document: PROXY_RECORD, topic, supersedes: None };
    doors.world.submit_directly(doors.world.sign(record, clock::now().saturating_add(60_000))).await;
    doors.world.step();
    doors
}

/// A node whose first gateway always fails.
async fn private_node(token: &str) -> (Doors, Requests) {
    let requests = Requests::default();
    let broken = serve(Router::new().fallback(async || StatusCode::BAD_GATEWAY)).await;
    let working = serve(Router::new().fallback(answer_as_gateway).with_state(requests.clone())).await;
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(file.path(), format!("{token}\n")).unwrap();
    let settings = format!("gateways = '{broken},{working}'\ngateway_token = '{}'", file.path().display());
    (node_with(&settings).await, requests)
}

#[tokio::test]
async fn a_payment_outside_the_scope_looks_like_one_that_does_not_exist() {
    let (doors, requests) = private_node(TOKEN).await;
    let token = doors.token(Role::Reader, &account(1).to_string(), |_| {});
    let get = async |payer, rest: &str| {
        let (status, text) = ask(&doors.api, &token, &format!("/v1/outbound/{}{rest}", id(payer)), None).await;
        (status, text.replace(&id(payer), "ID"))
    };
    for rest in ["", "?wait=5000", "/proof"] {
        let foreign = get(2, rest).await;
        assert_eq!((foreign.0, &foreign), (404, &get(3, rest).await), "{rest}");
    }
    assert!(requests.lock().unwrap().iter().all(|request| !request.contains("wait") && !request.contains("proof")));
    for rest in ["", "?wait=5000", "/proof"] {
        assert_eq!(get(1, rest).await.0, 200, "{rest}");
    }

    let query = json!({"payments": [id(1), id(2)], "wait": 5000});
    let (_, text) = ask(&doors.api, &token, OUTBOUND_QUERY, Some(&query)).await;
    assert_eq!(serde_json::from_str::<Value>(&text).unwrap(), json!({"payments": [payment(1)]}));
    let waited_for = requests.lock().unwrap().pop().unwrap();
    assert!(waited_for.contains(&id(1)) && !waited_for.contains(&id(2)), "{waited_for}");
    let too_many = json!({"payments": vec![id(1); 1_001]});
    assert_eq!(ask(&doors.api, &token, OUTBOUND_QUERY, Some(&too_many)).await.0, 400);
}

#[tokio::test]
async fn a_customer_cannot_read_the_records_of_the_gateway() {
    let (doors, author) = (node_with("").await, syndic_api_schema::booked::position_account(account(1).institution));
    let document = syndic_api_schema::instruction::document_text(&fact("log 0 0"));
    let path = format!("{}?author={author}&document={document}", routes::RECORDS);
    for (scope, expected) in [(account(1).to_string(), 403), ("AA".to_owned(), 404)] {
        assert_eq!(ask(&doors.api, &doors.token(Role::Reader, &scope, |_| {}), &path, None).await.0, expected);
    }
}

#[tokio::test]
async fn only_the_payer_adds_a_payee() {
    let (doors, requests) = private_node(TOKEN).await;
    let token = doors.token(Role::Submitter, &account(1).to_string(), |_| {});
    for (payer, name, expected) in [(2, "Bob".to_owned(), 403), (1, "B".repeat(141), 400), (1, "Bob".to_owned(), 200)] {
        assert!(requests.lock().unwrap().is_empty());
        let (payer, payee) = (account(payer).to_string(), account(9).to_string());
        let body = json!({"payer": payer, "payee": payee, "name": name});
        assert_eq!(ask(&doors.api, &token, PAYEES, Some(&body)).await.0, expected);
        let query = format!("{PAYEES}?payer={payer}&payee={payee}&name={name}");
        assert_eq!(ask(&doors.api, &token, &query, None).await.0, expected);
    }
    let requests = requests.lock().unwrap();
    assert!(requests.len() == 2 && requests[0] == requests[1], "{requests:?}");
}

#[tokio::test]
async fn without_a_usable_gateway_the_other_banks_are_listed_and_no_payment_is_denied() {
    for doors in [private_node("an-outdated-token").await.0, node_with("").await] {
        let (_, text) = ask(&doors.public, "", GATEWAY, None).await;
        assert_eq!(serde_json::from_str::<Value>(&text).unwrap(), json!({"bank": "AA", "other_banks": ["ZZ"]}));
        let token = doors.token(Role::Reader, "all", |_| {});
        let (status, text) = ask(&doors.api, &token, &format!("/v1/outbound/{}", id(1)), None).await;
        assert!(status == 503 && text.contains("pending") && !text.contains("127.0.0.1"), "{text}");
    }
}

#[tokio::test]
async fn a_private_ledger_names_the_shared_chain_that_its_gateway_recorded() {
    use super::pages::{OPERATOR, apply};
    let mut doors = node_with("").await;
    let (position, chain) = (account(syndic_service::statuses::other_banks::POSITION_NUMBER), "5c".repeat(32));
    let keys = KeySet::single(key(9).public());
    let open = Instruction::AccountOpen { account: position, keys, label: "position".parse().unwrap() };
    apply(&mut doors.world, &[OPERATOR], vec![open]).await;
    let (by, topic) = (Actor::Account(position), chain.parse().unwrap());
    let record = Instruction::RecordPut { by, document: fact(SHARED_CHAIN), topic, supersedes: None };
    apply(&mut doors.world, &[9], vec![record]).await;
    let (_, text) = ask(&doors.public, "", GATEWAY, None).await;
    assert_eq!(serde_json::from_str::<Value>(&text).unwrap()["shared_chain"], json!(chain));
}

#[tokio::test]
async fn no_account_of_the_gateway_gets_a_security_or_its_distribution() {
    const ISSUER: u8 = 100 + b'A';
    let doors = node_with("").await;
    back_office::issue_bond(&doors.world, 1).await;
    let api = Api::new(doors.world.shared.clone(), Arc::new(Access::open_for(&doors.config).unwrap()));
    // Key 9 would pass as the gateway's.
    let refusal = |instruction: Value| {
        let instructions = List::try_from(back_office::read(&json!([instruction]))).unwrap();
        let content =
            Transaction { instructions, signers: signers_of(&[key(ISSUER)]), ..doors.world.pay(1, None).content };
        api.check_gateway_accounts(&content).err().map(|failure| failure.0.detail.clone()).unwrap_or_default()
    };
    let at = |code: &str| AccountId { institution: code.parse().unwrap(), ..account(1) }.to_string();
    let (holder, position) = (at("AA"), account(syndic_service::statuses::other_banks::POSITION_NUMBER).to_string());
    let mint = |asset: &str, to: &str| json!({"kind": "asset-mint", "asset": asset, "to": to, "amount": "1"});
    let pay =
        |asset: &str, to: &str| json!({"kind": "transfer", "from": holder, "to": to, "asset": asset, "amount": "1"});
    for refused in [mint("BOND", &position), mint("BOND", &at("ZZ")), pay("BOND", &at("ZZ"))] {
        assert!(refusal(refused).contains("BOND is a security"));
    }
    for allowed in [mint("CZK", &position), mint("BOND", &holder), pay("CZK", &at("ZZ")), pay("BOND", &at("YY"))] {
        assert_eq!(refusal(allowed), "");
    }

    let terms = json!({"payer": account(2).to_string(), "currency": "CZK", "amount": "1", "is_total": false,
        "first": "0", "period": "year", "count": 1, "reference": "coupon"});
    let announce = json!({"kind": "distribution-announce", "asset": "BOND", "terms": terms});
    assert_eq!(refusal(announce.clone()), "");
    let open = Instruction::AccountOpen {
        account: position.parse().unwrap(),
        keys: KeySet::single(key(9).public()),
        label: "position".parse().unwrap(),
    };
    back_office::apply_at(&doors.world, vec![open], &[ISSUER], back_office::next_time(&doors.world)).await;
    back_office::apply(&doors.world, json!([mint("BOND", &position)]), &[ISSUER]).await;
    assert!(refusal(announce).contains("have the issuer burn those units"));
}

#[tokio::test]
async fn a_repayment_after_a_restore_needs_the_signature_of_the_operator() {
    use super::pages::{OPERATOR, apply};
    const PAYER: u8 = 30;
    let mut doors = node_with("").await;
    let (payer, position) = (account(30), account(syndic_service::statuses::other_banks::POSITION_NUMBER));
    let open = |account: AccountId, seed: u8| Instruction::AccountOpen {
        account,
        keys: KeySet::single(key(seed).public()),
        label: "account".parse().unwrap(),
    };
    let transfer = |from: AccountId, to: AccountId, run: &str| {
        Instruction::Transfer(Transfer {
            from,
            to,
            asset: "CZK".parse().unwrap(),
            amount: TransferAmount::Exact(Amount::new(5)),
            order: Some(syndic_types::instruction::Order { run: run.parse().unwrap(), id: "1".parse().unwrap() }),
            end_to_end_id: None,
            remittance: None,
            refundable_until: None,
        })
    };
    // Key 9 would pass as the gateway's, so the payer has another.
    apply(&mut doors.world, &[OPERATOR], vec![open(payer, PAYER), open(position, 9)]).await;
    apply(&mut doors.world, &[9], vec![transfer(account(1), payer, "funding")]).await;
    let mut id = String::new();
    for (seeds, run, expected) in [
        (vec![PAYER], "restore", 400),
        (vec![PAYER, OPERATOR + 1], "restore", 400),
        (vec![PAYER, OPERATOR], "other", 400),
        (vec![PAYER, OPERATOR], "restore", 202),
    ] {
        let keys: Vec<_> = seeds.into_iter().map(key).collect();
        let instructions = List::try_from(vec![transfer(payer, position, run)]).unwrap();
        let content = Transaction { instructions, signers: signers_of(&keys), ..doors.world.pay(1, None).content };
        id = content.id().to_string();
        let (status, answer): (_, Value) = doors.world.submit(&content.sign(&keys)).await;
        assert_eq!(status, expected, "{answer}");
        assert_eq!(answer.to_string().contains("position or suspense"), expected == 400, "{answer}");
    }
    doors.world.step();
    assert_eq!(doors.world.state_of(&id).await, TransactionState::Applied);
}
