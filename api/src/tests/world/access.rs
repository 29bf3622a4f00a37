//! The protected API and the public listener, without their TLS: the system tests have that.

mod back_office;
mod bank;
mod coverage;
mod freshness;
mod gateway;
mod grpc;
mod names;
mod pages;
mod payment_checks;
mod returns;
mod waiting;

use super::*;
use crate::access::credentials::{self, Credential, Proof};
use crate::access::{Access, Listener, Role, real_time};
use crate::context::Api;
use crate::routes::router_for;
use crate::server::connection_limit::PeerAddress;
use crate::server::guard::Hosts;
use axum::response::Response;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::time::Duration;
use syndic_api_schema::access::{ReadClaim, SignedRead};
use syndic_node_core::config::Config;
use syndic_types::account::KeySet;
use syndic_types::instruction::{Requirement, Share, SplitPart};

const PUBLIC_URL: &str = "https://bank.example/ledger";
/// How the balance of account 2 begins, in minor units and with decimals. No caller without that account may see it.
const SECRET: &str = "9007199254";

pub(super) struct Doors {
    pub(super) world: World,
    config: Config,
    pub(super) api: Router,
    pub(super) public: Router,
    metrics: Router,
    grpc: Router,
    _directory: tempfile::TempDir,
}

impl Doors {
    /// Accounts 1 and 3 have key 9. The rich account 2 has key 8.
    async fn new(settings: &str) -> Self {
        let mut genesis = genesis();
        let mut accounts = genesis.accounts.into_vec();
        accounts[1].keys = KeySet::single(key(8).public());
        accounts.push(syndic_types::genesis::GenesisAccount { account: account(3), ..accounts[0].clone() });
        genesis.accounts = List::try_from(accounts).unwrap();
        Self::of(genesis, settings).await
    }

    pub(super) async fn of(genesis: Genesis, settings: &str) -> Self {
        let (world, directory) = (World::of(genesis).await, tempfile::tempdir().unwrap());
        let text = format!("institution = 'AA'\npublic = '127.0.0.1:1'\npublic_url = '{PUBLIC_URL}'\n{settings}");
        let config = Config::parse(&directory.path().join("node.toml"), &text).unwrap();
        let access = Arc::new(Access::open_for(&config).unwrap());
        let [api, public, metrics] = [Listener::Protected, Listener::Public, Listener::Metrics].map(|listener| {
            router_for(Arc::new(Api::new(world.shared.clone(), access.clone())), listener, Hosts::any())
        });
        let grpc =
            crate::grpc::router(Arc::new(Api::new(world.shared.clone(), access)), Listener::Protected).await.unwrap();
        Self { world, config, api, public, metrics, grpc, _directory: directory }
    }

    /// Opens the two listeners again, for a node that has its bank's sealing keys.
    pub(super) fn unseal_with(&mut self, unsealer: crate::access::Unsealer) {
        let access = Arc::new(Access::open_for(&self.config).unwrap().with_unsealer(Some(unsealer)));
        let api = Api::new(self.world.shared.clone(), access);
        self.public = router_for(Arc::new(api.for_visitors()), Listener::Public, Hosts::any());
        self.api = router_for(Arc::new(api), Listener::Protected, Hosts::any());
    }

    /// A new token, as the value of an `Authorization` header.
    pub(super) fn token(&self, role: Role, scope: &str, change: impl FnOnce(&mut Credential)) -> String {
        let token = format!("syndic_{}", hex::encode(syndic_node_core::process::entropy::bytes::<32>().unwrap()));
        let mut credential = Credential {
            name: format!("{role}-{}", &token[7..11]),
            proof: Proof::of_token(&token),
            role,
            scope: scope.parse().unwrap(),
            created: Whole(0),
            expires: Whole(u64::MAX),
            rate_limit: None,
        };
        change(&mut credential);
        self.change_credentials(|all| all.push(credential));
        format!("Bearer {token}")
    }

    fn change_credentials(&self, change: impl FnOnce(&mut Vec<Credential>)) {
        let change = |all: &mut Vec<Credential>| {
            change(all);
            Ok(())
        };
        credentials::update(&self.config.access.credentials, change).unwrap();
    }

    fn signed(&self, instructions: Vec<Instruction>) -> (String, Value) {
        let content =
            Transaction { instructions: List::try_from(instructions).unwrap(), ..self.world.pay(1, None).content };
        (content.id().to_string(), json!({"transaction": hex::encode(encode(&content.sign(&[key(9)])))}))
    }
}

pub(super) async fn open(router: &Router, path: &str, headers: &[(&str, &str)], body: Option<&Value>) -> Response {
    let mut request = Request::builder().method(if body.is_some() { "POST" } else { "GET" }).uri(path);
    for (name, value) in [("host", "bank.example"), ("content-type", "application/json")].iter().chain(headers) {
        request = match *name {
            "peer" => request.extension(PeerAddress(value.parse().unwrap())),
            _ if value.is_empty() => request,
            _ => request.header(*name, *value),
        };
    }
    let body = body.map_or_else(Body::empty, |body| Body::from(body.to_string()));
    router.clone().oneshot(request.body(body).unwrap()).await.unwrap()
}

/// The status and the body; of an event stream, what it has now.
pub(super) async fn ask(router: &Router, authorization: &str, path: &str, body: Option<&Value>) -> (u16, String) {
    let response = open(router, path, &[("authorization", authorization)], body).await;
    let (status, is_stream) = (response.status().as_u16(), crate::server::connection_limit::is_endless(&response));
    if matches!(status, 401 | 403 | 429) {
        assert_eq!(response.headers()["content-type"], "application/problem+json", "{path}");
        assert_eq!(response.headers().contains_key("www-authenticate"), status == 401, "{path}");
        assert_eq!(response.headers().contains_key("retry-after"), status == 429, "{path}");
    }
    let (mut chunks, mut text) = (response.into_body().into_data_stream(), String::new());
    while !(is_stream && (text.contains("event: block") || text.starts_with("id:")))
        && let Some(chunk) = chunks.next().await
    {
        text += std::str::from_utf8(&chunk.unwrap()).unwrap();
    }
    (status, text)
}

/// Every operation of the OpenAPI description: its route, a path that asks about an account, and a body if it is a POST.
fn operations(about: AccountId) -> Vec<(String, String, Option<Value>)> {
    let mut all = Vec::new();
    for (route, methods) in crate::tests::described()["paths"].as_object().unwrap() {
        for (method, operation) in methods.as_object().unwrap() {
            let names = operation["parameters"].as_array().into_iter().flatten().filter(|each| each["in"] == "query");
            let query = names.filter_map(|parameter| match parameter["name"].as_str().unwrap() {
                name @ ("account" | "payer" | "payee" | "owner") => Some(format!("{name}={about}")),
                "asset" => Some("asset=CZK".to_owned()),
                _ => None,
            });
            let segment = if route.contains("{account}") { about.to_string() } else { "0".to_owned() };
            let path = format!("{}?{}", routes::path(route, &segment), query.collect::<Vec<_>>().join("&"));
            let body = if route.ends_with("customers/query") { json!({"name": "a"}) } else { json!({}) };
            all.push((route.clone(), path, (method == "post").then_some(body)));
        }
    }
    assert!(all.len() > 45);
    all
}

/// The routes that answer a caller with one of some statuses.
async fn routes_with(router: &Router, authorization: &str, about: AccountId, statuses: &[u16]) -> BTreeSet<String> {
    let mut found = BTreeSet::new();
    for (route, path, body) in operations(about) {
        let (status, text) = ask(router, authorization, &path, body.as_ref()).await;
        if statuses.contains(&status) {
            assert!(!text.contains(SECRET), "{path}: {text}");
            found.insert(route);
        }
    }
    found
}

fn set(lists: &[&str]) -> BTreeSet<String> {
    lists.iter().flat_map(|list| list.split_whitespace()).map(str::to_owned).collect()
}

fn all_routes() -> BTreeSet<String> {
    operations(account(1)).into_iter().map(|(route, ..)| route).collect()
}

// Written out here, and not taken from the route table: a new route fails these tests until somebody decides where it belongs.
const SUBMITTING: &str = "/v1/transactions /v1/transactions/batch /v1/transactions/prepare /v1/payees /v1/bank-requests /v1/till-records \
    /v1/gifts/{gift}/claimants /v1/returns/prepare";
const FOR_OFFICERS: &str =
    "/v1/bank/customers/{account}/export /v1/bank/customers/{account}/erasure /v1/bank/held-payments/decision";
const FOR_STAFF: &str = "/v1/bank/customers/query /v1/bank/customers/{account} /v1/bank/cases/{case} /v1/bank/actions \
    /v1/bank/requests/{reference} /v1/bank/held-payments";
const MONITORING: &str = "/metrics /health/live /health/ready /health/serving";
const OUTBOUND: &str = "/v1/outbound/{payment} /v1/outbound/{payment}/proof";
const OF_AN_ACCOUNT: &str = "/v1/accounts/{account} /v1/accounts/{account}/balances /v1/accounts/{account}/history \
    /v1/accounts/{account}/orders /v1/accounts/{account}/key-recovery /v1/restricted-keys /v1/orders \
    /v1/checkouts /v1/requests /v1/holds/lookup /v1/events /v1/bookings /v1/aliases /v1/payouts /v1/standing-orders \
    /v1/agreements /v1/contracts /v1/contracts/records /v1/holders /v1/kyc /v1/mandates /v1/redemptions \
    /v1/shop-grants /v1/accounts/{account}/recovery-terms /v1/fees /v1/fee-tariffs \
    /v1/cards /v1/campaigns /v1/reservations /v1/payments /v1/claims /v1/consents /v1/reserved-units \
    /v1/payment-checks/order /v1/payment-checks/recent /v1/approvals /v1/approval /v1/stored-files /v1/stored-files/lines \
    /v1/bank/cases /v1/till-records /v1/notices /v1/pulls/{pull} \
    /v1/bank-requests /v1/holds /v1/payment-checks/run /v1/returned-payments /v1/outstanding-payments \
    /v1/shop-order /v1/checkout-plan /v1/mandates/allowance /v1/stored-files/review \
    /v1/shop-report /v1/shop-points /v1/point-conversions /v1/payment-plan /v1/refund-plan /v1/refund \
    /v1/customer-points";
const PUBLIC: &str = "/v1/checkouts/{request} /v1/cards/{card} /v1/gifts/{gift}/claimants /v1/gifts/{gift}/delivery \
    /v1/status /v1/transactions /v1/transactions/prepare /v1/transactions/{transaction} /v1/assets \
    /v1/assets/{asset} /v1/proofs/steps /v1/gifts/{gift} /v1/offers /v1/offers/{offer} /v1/vouchers /v1/vouchers/{asset} \
    /v1/requests/{request} /v1/shown/{code} /v1/auctions /v1/auctions/{auction} /v1/sealing-keys /v1/wallets/{key} \
    /v1/bank/top-up-instructions /v1/banks /v1/locations/{account} /v1/deposit-address /v1/deposits/{deposit} \
    /openapi.json /v1/gateway /v1/bank /v1/bank-requests/{request} /v1/shops /v1/key-recoveries /v1/reviews \
    /v1/locations/query /v1/catalogue /v1/vouchers/{asset}/availability /v1/key-window /v1/payment-codes/{key}";
const FOR_ANY_CREDENTIAL: &str = "/v1/accounts /v1/blocks /v1/blocks/{height} /v1/election /v1/institutions /v1/orders/query \
    /v1/parameters /v1/proofs/receipt /v1/proposals /v1/proposals/trial /v1/proposals/{proposal} /v1/records \
    /v1/transactions/batch /v1/transactions/query /v1/validators /v1/accounts/query /v1/aliases/query \
    /v1/collections/query /v1/proofs/transactions /v1/proofs/line /v1/attestations /v1/contracts/modules /v1/settlement \
    /v1/settlement/obligations /v1/settlement/reports /v1/settlement/tariffs /v1/quotes /v1/bank/alerts \
    /v1/assets/{asset}/holders /v1/distributions /v1/distributions/funding /v1/attesters /v1/successors /v1/standbys /v1/quote-status \
    /v1/payment-checks /v1/payment-checks/keys /v1/payment-checks/recent/query /v1/payment-checks/payers \
    /v1/payment-details /v1/payment-identities \
    /v1/history /v1/names/check /v1/names/query /v1/payment-statuses /v1/open-items /v1/agreements/awards /v1/node \
    /v1/network /v1/health /v1/epochs \
    /v1/interbank/channels /v1/interbank/bundles /v1/deposits /v1/direct/{id} /v1/direct/{id}/recalls /v1/returns/prepare /v1/settlement/points";

#[tokio::test]
async fn every_route_refuses_a_missing_wrong_expired_or_revoked_credential() {
    let doors = Doors::new("").await;
    let revoked = doors.token(Role::Operator, "all", |_| {});
    assert_eq!(ask(&doors.api, &revoked, routes::STATUS, None).await.0, 200);
    doors.change_credentials(Vec::clear);
    let expired = doors.token(Role::Operator, "all", |credential| credential.expires = Whole(real_time().get()));
    let hash = format!(
        "Bearer {}",
        json!(credentials::read(&doors.config.access.credentials).unwrap())[0]["proof"]["token_sha256"]
    );
    for authorization in
        ["", "Bearer", "Bearer syndic_00", "Bearer a.b.c", "Basic YTpi", &revoked, &expired, &hash.replace('"', "")]
    {
        assert_eq!(routes_with(&doors.api, authorization, account(2), &[401]).await, all_routes(), "{authorization}");
        for other in ["/nowhere", "/v1/status/"] {
            assert_eq!(ask(&doors.api, authorization, other, None).await.0, 401, "{other}");
        }
    }
    let valid = doors.token(Role::Operator, "all", |_| {});
    assert_eq!(ask(&doors.api, &valid, routes::STATUS, None).await.0, 200);
    std::fs::write(&doors.config.access.credentials, "{").unwrap();
    assert_eq!(ask(&doors.api, &valid, routes::STATUS, None).await.0, 200, "a damaged file locks nobody out");
    assert_eq!(ask(&doors.api, &revoked, routes::STATUS, None).await.0, 401, "and admits nobody else");
}

#[tokio::test]
async fn every_route_is_walked_with_every_role_and_a_narrow_scope() {
    let mut doors = Doors::new("").await;
    doors.world.step();
    for (role, refused) in [
        (Role::Reader, set(&[SUBMITTING, MONITORING, FOR_OFFICERS, "/v1/audit"])),
        (Role::Submitter, set(&[MONITORING, FOR_OFFICERS, "/v1/audit"])),
        (Role::Auditor, set(&[SUBMITTING, MONITORING, FOR_OFFICERS])),
        (Role::Operator, set(&[])),
    ] {
        let token = doors.token(role, "all", |_| {});
        assert_eq!(routes_with(&doors.api, &token, account(2), &[401, 403]).await, refused, "{role}");
    }
    for scope in [account(1).to_string(), "BB".to_owned()] {
        let token = doors.token(Role::Operator, &scope, |_| {});
        let admitted = &all_routes() - &routes_with(&doors.api, &token, account(2), &[403]).await;
        assert_eq!(admitted, set(&[PUBLIC, FOR_ANY_CREDENTIAL, MONITORING, OUTBOUND, "/v1/outbound/query"]), "{scope}");
    }
    let for_the_bank = set(&[FOR_STAFF, FOR_OFFICERS, "/v1/recourse-claims"]);
    for (scope, closed) in [(account(1).to_string(), for_the_bank), ("AA".to_owned(), set(&[]))] {
        let token = doors.token(Role::Operator, &scope, |_| {});
        assert_eq!(
            routes_with(&doors.api, &token, account(1), &[403]).await,
            &set(&["/v1/audit /v1/genesis"]) | &closed,
            "{scope}"
        );
    }
    assert_eq!(&all_routes() - &routes_with(&doors.metrics, "", account(2), &[404]).await, set(&[MONITORING]));
}

#[tokio::test]
async fn a_visitor_gets_only_the_public_routes_whatever_token_it_has() {
    let doors = Doors::new("public_rate_limit = 0").await;
    for authorization in [String::new(), doors.token(Role::Operator, "all", |_| {})] {
        assert_eq!(
            &all_routes() - &routes_with(&doors.public, &authorization, account(2), &[401, 403]).await,
            set(&[PUBLIC])
        );
        assert_eq!(
            routes_with(&doors.public, &authorization, account(2), &[401]).await,
            set(&[
                OF_AN_ACCOUNT,
                OUTBOUND,
                "/v1/payment-checks /v1/payment-identities /v1/proofs/receipt /v1/payees /v1/aliases/query /v1/distributions",
                "/v1/direct/{id} /v1/direct/{id}/recalls"
            ])
        );
    }
    let status: Status = serde_json::from_str(&ask(&doors.public, "", routes::STATUS, None).await.1).unwrap();
    assert!(status.peers.is_empty() && status.queues.is_empty() && status.disk_free_bytes.is_none(), "{status:?}");
    assert_eq!(status.public_url.as_deref(), Some(PUBLIC_URL));
}

fn transfer(from: u64, to: u64, amount: u64) -> Instruction {
    let (order, end_to_end_id, remittance, refundable_until) = (None, None, None, None);
    let (from, to, asset, amount) =
        (account(from), account(to), "CZK".parse().unwrap(), TransferAmount::Exact(Amount::new(amount)));
    Instruction::Transfer(Transfer { from, to, asset, amount, order, end_to_end_id, remittance, refundable_until })
}

#[tokio::test]
async fn a_scope_binds_outcomes_lists_events_blocks_and_proofs() {
    let mut doors = Doors::new("").await;
    let [payer, payee] = [1, 3].map(|number| doors.token(Role::Submitter, &account(number).to_string(), |_| {}));
    let part = |to, amount| SplitPart { to: account(to), share: Share::Exact(Amount::new(amount)) };
    let parts = List::try_from(vec![part(2, 77), part(3, 23)]).unwrap();
    let split = Instruction::Split { from: account(1), asset: "CZK".parse().unwrap(), amount: Amount::new(100), parts };
    let (shared, shared_body) = doors.signed(vec![transfer(1, 2, 5), transfer(1, 3, 6), split]);
    let (foreign, foreign_body) = doors.signed(vec![transfer(1, 2, 7)]);
    for body in [&shared_body, &foreign_body] {
        assert_eq!(ask(&doors.api, &payee, routes::TRANSACTIONS, Some(body)).await.0, 403);
        let batch = json!({"transactions": [body["transaction"]]});
        assert_eq!(ask(&doors.api, &payee, routes::TRANSACTIONS_BATCH, Some(&batch)).await.0, 403);
        assert_eq!(ask(&doors.api, &payer, routes::TRANSACTIONS, Some(body)).await.0, 202);
    }
    doors.world.step();

    let query = json!({"ids": [shared, foreign]});
    let seen_by = async |token: &str, own: u64| {
        let mut seen = String::new();
        for (path, body) in [
            (format!("/v1/transactions/{shared}"), None),
            (format!("/v1/accounts/{}/history", account(own)), None),
            ("/v1/events?after=0:0&transactions=true".to_owned(), None),
            ("/v1/blocks/1".to_owned(), None),
            (routes::ACCOUNTS.to_owned(), None),
            (routes::TRANSACTIONS_QUERY.to_owned(), Some(&query)),
        ] {
            let (status, text) = ask(&doors.api, token, &path, body).await;
            assert_eq!(status, 200, "{path}: {text}");
            assert_eq!(
                text.contains(&foreign),
                own == 1 && path != routes::ACCOUNTS && !path.contains(&shared) || body.is_some(),
                "{path}"
            );
            seen += &text;
        }
        seen
    };
    assert!(seen_by(&doors.token(Role::Reader, "AA", |_| {}), 1).await.contains(SECRET));
    let seen = seen_by(&payer, 1).await;
    assert!(!seen.contains(SECRET) && seen.contains(&format!("pays 0.05 CZK to {}", account(2))), "{seen}");
    let seen = seen_by(&payee, 3).await;
    assert!(
        seen.contains(&format!("{} pays 0.06 CZK to {}", account(1), account(3))) && seen.contains("\"23\""),
        "{seen}"
    );
    assert!(!seen.contains(&account(2).to_string()) && !seen.contains("\"77\"") && !seen.contains("\"882\""), "{seen}");

    let (status, repeated) = ask(&doors.api, &payer, routes::TRANSACTIONS, Some(&foreign_body)).await;
    assert!(status == 200 && !repeated.contains(SECRET), "{repeated}");
    let proof = format!("{}?transaction={foreign}", routes::PROOF_RECEIPT);
    assert_eq!(ask(&doors.api, &payer, &proof, None).await.0, 403);
    assert_eq!(ask(&doors.api, &doors.token(Role::Reader, "AA", |_| {}), &proof, None).await.0, 200);
    let orders = json!({"orders": [{"payer": account(1).to_string(), "run": "r", "id": "1"}]});
    assert_eq!(ask(&doors.api, &payee, routes::ORDERS_QUERY, Some(&orders)).await.0, 403);
    let twice = format!("/v1/requests?account={}&account={}", account(3), account(2));
    assert_eq!(ask(&doors.api, &payee, &twice, None).await.0, 403);
}

#[tokio::test]
async fn a_dry_run_tells_no_balance_outside_the_scope() {
    let doors = Doors::new("").await;
    let payer = doors.token(Role::Submitter, &account(1).to_string(), |_| {});
    let at_most = |number| {
        Instruction::Require(Requirement::BalanceAtMost {
            account: account(number),
            asset: "CZK".parse().unwrap(),
            amount: Amount::ZERO,
        })
    };
    let submit = async |router, token, instructions| {
        ask(router, token, routes::TRANSACTIONS, Some(&doors.signed(instructions).1)).await
    };
    for (router, token) in [(&doors.api, payer.as_str()), (&doors.public, "")] {
        let (status, text) = submit(router, token, vec![at_most(1), transfer(1, 2, 1)]).await;
        assert_eq!(
            (status, text.contains("10.00 CZK available")),
            if token.is_empty() { (403, false) } else { (422, true) }
        );
        let (status, text) = submit(router, token, vec![transfer(1, 2, 1), at_most(2)]).await;
        assert!(status == 403 && !text.contains(SECRET), "{text}");
        let (status, text) = submit(router, token, vec![transfer(1, 2, 1001)]).await;
        assert_eq!((status, text.contains("10.00 CZK available")), (422, !token.is_empty()), "{text}");
    }
    let chosen_neighbours = format!("{}?account={}&asset=AJVNH", routes::PROOF_BALANCE, account(1));
    assert_eq!(ask(&doors.api, &payer, &chosen_neighbours, None).await.0, 403);
}

#[tokio::test]
async fn a_restricted_key_of_the_institution_learns_nothing_by_closing_an_account() {
    use syndic_types::families::restricted_key::{self, Key, Permission, Terms};
    let mut doors = Doors::new("").await;
    let terms = Terms {
        permissions: List::try_from(vec![Permission::Record]).unwrap(),
        daily_limits: List::new(),
        asset_prefix: Default::default(),
        until: clock::now().saturating_add(600_000),
        label: Default::default(),
    };
    let owner = syndic_types::instruction::Actor::Institution(account(1).institution);
    let grant = restricted_key::Instruction::Grant(Key { owner, key: key(9).public() }, terms);
    let operator = [key(100 + b'A')];
    let content = Transaction {
        signers: signers_of(&operator),
        ..doors.world.sign(grant.into(), clock::now().saturating_add(60_000)).content
    };
    doors.world.submit_directly(content.sign(&operator)).await;
    doors.world.step();
    let (_, body) = doors.signed(vec![Instruction::AccountClose { account: account(2) }]);
    let (_, text) = ask(&doors.public, "", routes::TRANSACTIONS, Some(&body)).await;
    assert!(text.contains("key_not_permitted") && !text.contains(SECRET), "{text}");
}

#[tokio::test]
async fn visitors_cannot_use_up_the_quota_of_the_institution_or_the_waits_of_the_listener() {
    let doors = &Doors::new("public_transaction_limit = 1").await;
    let submit = async |instruction| {
        ask(&doors.public, "", routes::TRANSACTIONS, Some(&doors.signed(vec![instruction]).1)).await.0
    };
    assert_eq!(
        submit(Instruction::Require(Requirement::Time { from: Timestamp::ZERO, until: Timestamp::new(u64::MAX) }))
            .await,
        403
    );
    assert_eq!([submit(transfer(1, 2, 1001)).await, submit(transfer(1, 2, 1)).await], [422, 202]);
    let mut statuses = Vec::new();
    for amount in 2..12 {
        statuses.push(submit(transfer(1, 2, amount)).await);
    }
    assert!(statuses.contains(&429), "{statuses:?}");

    let wait = |peer| {
        Box::pin(async move {
            open(&doors.public, routes::ASSETS, &[("peer", peer), ("syndic-min-height", "9")], None).await
        })
    };
    let mut waiting: Vec<_> = (0..16).map(|_| wait("192.0.2.1")).chain([wait("192.0.2.2")]).collect();
    for request in &mut waiting {
        assert!(futures::poll!(request).is_pending());
    }
    assert_eq!(wait("192.0.2.1").await.status(), 429);
    drop(waiting.remove(0));
    assert!(futures::poll!(wait("192.0.2.1")).is_pending());
}

#[tokio::test]
async fn a_signed_read_serves_once_for_one_url_and_one_account() {
    let doors = Doors::new("").await;
    let sign = |seed: u8, number: u64, url: String, age: i64| {
        let nonce = syndic_node_core::process::entropy::bytes().unwrap();
        let time = Timestamp::new(real_time().get().saturating_add_signed(-age));
        let claim = ReadClaim { account: account(number), time, nonce };
        format!(
            "Syndic-Signature {}",
            SignedRead { claim, key: key(seed).public(), signature: key(seed).sign_digest(&claim.digest(&url)) }
        )
    };
    let [own, other] = [1, 2].map(|number| format!("/v1/accounts/{}/balances", account(number)));
    let here = |path: &str| format!("{PUBLIC_URL}{path}");
    // Dated ahead as far as is allowed, since the node has only just started.
    let header = sign(9, 1, here(&own), -4_999);
    tokio::time::sleep(Duration::from_millis(50)).await;
    let fresh = |seed, number, url| sign(seed, number, url, -4_990);
    let valid = fresh(9, 1, here(&own));
    for (header, path, expected) in [
        (&valid, &own, 200),
        (&valid, &own, 401),
        (&header, &format!("{own}?limit=1"), 401),
        (&fresh(9, 1, format!("https://other.example/ledger{own}")), &own, 401),
        (&fresh(9, 1, here(&other)), &other, 403),
        (&fresh(9, 2, here(&other)), &other, 401),
        (&fresh(9, 1, here(routes::ACCOUNTS)), &routes::ACCOUNTS.to_owned(), 403),
        (&sign(9, 1, here(&own), 31_000), &own, 401),
        (&sign(9, 1, here(&own), -60_000), &own, 401),
        (&"Syndic-Signature account=1".to_owned(), &own, 401),
    ] {
        let (status, text) = ask(&doors.public, header, path, None).await;
        assert!(status == expected && !text.contains(SECRET), "{path} {header}: {status} {text}");
    }
    assert_eq!(ask(&doors.api, &fresh(9, 1, here(&own)), &own, None).await.0, 401);
}

#[tokio::test]
async fn each_credential_and_each_visitor_has_a_rate_limit_of_its_own() {
    let doors = Doors::new("rate_limit = 1\npublic_rate_limit = 1").await;
    // The pause that lets a second request through is far longer than these take.
    let passed = async |router, headers: &[&[(&str, &str)]]| {
        let answers = headers.iter().map(|headers| open(router, routes::ASSETS, headers, None));
        futures::future::join_all(answers).await.iter().map(|answer| answer.status().as_u16()).collect::<Vec<_>>()
    };
    let [first, second, free] =
        [None, None, Some(0)].map(|limit| doors.token(Role::Reader, "all", |token| token.rate_limit = limit));
    let [first, second, free] = [&first, &second, &free].map(|token| [("authorization", token.as_str())]);
    assert_eq!(passed(&doors.api, &[&first, &first, &second, &free, &free]).await, [200, 429, 200, 200, 200]);
    let from = |peer, forwarded| [("peer", peer), ("x-forwarded-for", forwarded)];
    let visitors = [
        from("127.0.0.1", "192.0.2.1"),
        from("127.0.0.1", "192.0.2.9, 192.0.2.1"),
        from("127.0.0.1", "192.0.2.2"),
        from("192.0.2.2", "192.0.2.3"),
        from("2001:db8::1", ""),
        from("2001:db8::2", ""),
    ];
    assert_eq!(
        passed(&doors.public, &visitors.each_ref().map(|headers| &headers[..])).await,
        [200, 429, 200, 429, 200, 429]
    );
}

#[tokio::test]
async fn an_event_stream_ends_when_its_token_is_revoked() {
    let doors = Doors::new("").await;
    let token = doors.token(Role::Reader, "all", |_| {});
    let mut stream =
        open(&doors.api, routes::EVENTS, &[("authorization", &token)], None).await.into_body().into_data_stream();
    assert!(stream.next().await.is_some());
    assert!(tokio::time::timeout(Duration::from_millis(1200), stream.next()).await.is_err());
    doors.change_credentials(Vec::clear);
    assert!(tokio::time::timeout(Duration::from_secs(14), stream.next()).await.unwrap().is_none());
}

#[tokio::test]
async fn a_read_waits_for_the_height_that_it_names() {
    let mut doors = Doors::new("").await;
    let (router, token) = (doors.api.clone(), doors.token(Role::Reader, "all", |_| {}));
    let read = move |height: &'static str| {
        let (router, token) = (router.clone(), token.clone());
        tokio::spawn(async move {
            let path = format!("/v1/accounts/{}/balances", account(1));
            let answer = open(&router, &path, &[("authorization", &token), ("syndic-min-height", height)], None).await;
            let bytes = axum::body::to_bytes(answer.into_body(), 1 << 20).await.unwrap();
            serde_json::from_slice::<Value>(&bytes).unwrap()
        })
    };
    let (next, never) = (read("1"), read("2"));
    assert_eq!(read("x").await.unwrap()["code"], "malformed");
    doors.world.submit_directly(doors.world.pay(250, None)).await;
    assert!(!next.is_finished());
    doors.world.step();
    assert_eq!(next.await.unwrap()["balances"][0]["available"], "750");
    assert_eq!(never.await.unwrap()["code"], "not-ready");
}

#[tokio::test]
async fn the_access_log_names_the_credential_and_the_route_and_no_secret() {
    let doors = Doors::new("").await;
    let token = doors.token(Role::Reader, "all", |credential| credential.name = "shop".to_owned());
    let gift = key(77).public().to_string();
    ask(&doors.api, &token, &format!("/v1/accounts/{}?x={}", account(1), &token[7..]), None).await;
    ask(&doors.public, "", &format!("/v1/gifts/{gift}"), None).await;
    ask(&doors.api, &format!("{token}0"), &format!("/{}", &token[7..]), None).await;
    let read = || std::fs::read_to_string(doors.config.access.log.as_ref().unwrap()).unwrap();
    let written = async {
        while read().lines().count() < 3 {
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
    };
    tokio::time::timeout(Duration::from_secs(60), written).await.unwrap();
    let log = read();
    assert!(!log.contains(&token[20..]) && !log.contains(&gift[20..]), "{log}");
    let lines: Vec<Value> = log.lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    let fields: Vec<Value> =
        lines.iter().map(|line| json!([line["credential"], line["subject"], line["route"], line["status"]])).collect();
    let expected = [
        json!(["shop", account(1).to_string(), routes::ACCOUNT, 200]),
        json!([null, null, routes::GIFT, 404]),
        json!([null, null, "other", 401]),
    ];
    assert_eq!(fields, expected);
}
