//! The API over real stores: what is handed in is sealed, executed and attested by the test itself.

use crate::routes::router;
use axum::Router;
use axum::body::Body;
use axum::http::{Request, StatusCode};
use futures::StreamExt;
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use syndic_api_schema::account::{Account, AccountPage, Balances, HistoryPage};
use syndic_api_schema::asset::{Asset, AssetList};
use syndic_api_schema::audit::Audit;
use syndic_api_schema::block::{BlockDetail, BlockPage};
use syndic_api_schema::event::Event;
use syndic_api_schema::genesis_file;
use syndic_api_schema::institution::InstitutionList;
use syndic_api_schema::instruction::{InstructionFields, InstructionKind};
use syndic_api_schema::number::Whole;
use syndic_api_schema::prepare::{PrepareAnswer, PrepareRequest};
use syndic_api_schema::problem::{Problem, ProblemKind};
use syndic_api_schema::routes;
use syndic_api_schema::status::Status;
use syndic_api_schema::transaction::{
    BatchAnswer, BatchRequest, KeySignature, StatusesAnswer, StatusesRequest, SubmitRequest, TransactionState,
    TransactionStatus,
};
use syndic_api_schema::validator::ValidatorList;
use syndic_client::proof_file;
use syndic_node_core::process::clock;
use syndic_node_core::testing::{CODES, TestNode, account, five_banks, genesis, key};
use syndic_service::limits::processors_shared;
use syndic_types::account::AccountId;
use syndic_types::codec::{List, encode};
use syndic_types::genesis::{Genesis, GenesisAsset, PROTOCOL_NEWEST, Parameters};
use syndic_types::hash::Digest;
use syndic_types::instruction::{Instruction, Transfer, TransferAmount};
use syndic_types::numbers::{Amount, Epoch, Timestamp, View, Weight};
use syndic_types::reveal::RevealChain;
use syndic_types::transaction::{SignedTransaction, Transaction, signers_of};
use tower::ServiceExt;

struct World {
    node: TestNode,
    router: Router,
}

impl std::ops::Deref for World {
    type Target = TestNode;

    fn deref(&self) -> &TestNode {
        &self.node
    }
}

impl std::ops::DerefMut for World {
    fn deref_mut(&mut self) -> &mut TestNode {
        &mut self.node
    }
}

impl World {
    async fn of(genesis: Genesis) -> Self {
        let node = TestNode::of(genesis).await;
        Self { router: router(Arc::clone(&node.shared)), node }
    }

    async fn new() -> Self {
        Self::of(genesis()).await
    }

    async fn answer(&self, request: Request<Body>) -> (StatusCode, Vec<u8>) {
        let response = self.router.clone().oneshot(request).await.unwrap();
        let status = response.status();
        (status, axum::body::to_bytes(response.into_body(), 1 << 26).await.unwrap().to_vec())
    }

    async fn get_text(&self, path: &str) -> (StatusCode, String) {
        let request = Request::builder().uri(path).header("host", "localhost").body(Body::empty()).unwrap();
        let (status, bytes) = self.answer(request).await;
        (status, String::from_utf8(bytes).unwrap())
    }

    async fn get<T: DeserializeOwned>(&self, path: &str) -> T {
        let (status, text) = self.get_text(path).await;
        assert_eq!(status, StatusCode::OK, "{path}: {text}");
        serde_json::from_str(&text).unwrap()
    }

    async fn problem(&self, path: &str) -> Problem {
        let (status, text) = self.get_text(path).await;
        let problem: Problem = serde_json::from_str(&text).unwrap();
        assert_eq!(status.as_u16(), problem.status, "{path}: {text}");
        problem
    }

    async fn post<T: DeserializeOwned>(&self, path: &str, body: &impl Serialize) -> (u16, T) {
        let body = serde_json::to_vec(body).unwrap();
        let request = Request::builder().method("POST").uri(path).header("host", "localhost");
        let request = request.header("content-type", "application/json").body(Body::from(body)).unwrap();
        let (status, bytes) = self.answer(request).await;
        let read = serde_json::from_slice(&bytes);
        (status.as_u16(), read.unwrap_or_else(|error| panic!("{path}: {error}: {}", String::from_utf8_lossy(&bytes))))
    }

    async fn submit<T: DeserializeOwned>(&self, signed: &SignedTransaction) -> (u16, T) {
        let request = SubmitRequest { transaction: Some(hex::encode(encode(signed))), ..SubmitRequest::default() };
        self.post(routes::TRANSACTIONS, &request).await
    }

    async fn state_of(&self, id: &str) -> TransactionState {
        self.get::<TransactionStatus>(&routes::path(routes::TRANSACTION, id)).await.state
    }
}

#[tokio::test]
async fn a_payment_is_unknown_until_it_is_executed_and_repeating_it_is_answered_by_its_receipt() {
    let mut world = World::new().await;
    let payment = world.pay(250, None);
    let id = payment.content.id().to_string();
    let (status, queued): (_, TransactionStatus) = world.submit(&payment).await;
    assert_eq!((status, queued.state, queued.id.clone()), (202, TransactionState::Unknown, id.clone()));
    let (status, again): (_, TransactionStatus) = world.submit(&payment).await;
    assert_eq!((status, again.state), (202, TransactionState::Unknown));
    world.step();
    let found: TransactionStatus = world.get(&routes::path(routes::TRANSACTION, &id)).await;
    assert_eq!((found.state, found.height, found.position), (TransactionState::Applied, Some(Whole(1)), Some(0)));
    assert_eq!(found.postings.iter().map(|posting| posting.amount).collect::<Vec<_>>(), [Whole(250), Whole(250)]);
    let content = found.content.clone().unwrap();
    assert_eq!(content.meaning, [format!("{} pays 2.50 CZK to {}", account(1), account(2))]);
    let (status, repeated): (_, TransactionStatus) = world.submit(&payment).await;
    assert_eq!((status, repeated), (200, found));
}

#[tokio::test]
async fn a_wait_ends_with_the_receipt() {
    let mut world = World::new().await;
    let payment = world.pay(250, None);
    let request = SubmitRequest { transaction: Some(hex::encode(encode(&payment))), ..SubmitRequest::default() };
    let router = world.router.clone();
    let waits = tokio::spawn(async move {
        let request = Request::builder()
            .method("POST")
            .uri("/v1/transactions?wait=60000")
            .header("host", "localhost")
            .header("content-type", "application/json")
            .body(Body::from(serde_json::to_vec(&request).unwrap()));
        router.oneshot(request.unwrap()).await.unwrap().status()
    });
    while world.shared.waiters.is_empty() {
        tokio::task::yield_now().await;
    }
    world.step();
    assert_eq!(waits.await.unwrap(), StatusCode::OK);
}

#[tokio::test]
async fn what_can_not_be_applied_is_refused_with_the_reason_and_expires_as_such() {
    let mut world = World::new().await;
    let (status, problem): (_, Problem) = world.submit(&world.pay(1001, None)).await;
    assert_eq!((status, problem.code), (422, ProblemKind::RefusedDryRun));
    assert_eq!(problem.refusal.unwrap().code, "short");
    let payment = || match world.pay(1, None).content.instructions.first() {
        Some(instruction) => instruction.clone(),
        None => unreachable!(),
    };
    let ahead = world.sign(payment(), clock::now().saturating_add(2 * 60 * 60 * 1000));
    let (status, problem): (_, Problem) = world.submit(&ahead).await;
    assert_eq!((status, problem.code), (422, ProblemKind::TooFarAhead));
    let late = world.sign(payment(), clock::now().saturating_sub(1));
    let id = late.content.id().to_string();
    let (status, found): (_, TransactionStatus) = world.submit(&late).await;
    assert_eq!((status, found.state), (202, TransactionState::Unknown), "no block is as late as its end");
    assert_eq!(world.state_of(&id).await, TransactionState::Unknown);
    world.step();
    assert_eq!(world.state_of(&id).await, TransactionState::Expired);
    let (status, problem): (_, Problem) = world.submit(&late).await;
    assert_eq!((status, problem.code, problem.instance), (410, ProblemKind::Expired, Some(id)));
    let elsewhere = Digest::from_bytes([7; 32]).to_string();
    assert_eq!(world.state_of(&elsewhere).await, TransactionState::Unknown);
    let path = format!("{}?valid_until=1", routes::path(routes::TRANSACTION, &elsewhere));
    assert_eq!(world.get::<TransactionStatus>(&path).await.state, TransactionState::Expired);
}

#[tokio::test]
async fn a_node_that_crashed_refuses_nothing_until_the_chain_has_gone_on() {
    let mut world = World::new().await;
    world.shared.submitter.expect_lost_blocks();
    let (status, problem): (_, Problem) = world.submit(&world.pay(1001, None)).await;
    assert_eq!((status, problem.code), (503, ProblemKind::NotReady));
    let (status, _): (_, TransactionStatus) = world.submit(&world.pay(10, None)).await;
    assert_eq!(status, 202, "what can be applied is taken at once");
    world.step();
    let (status, problem): (_, Problem) = world.submit(&world.pay(1001, None)).await;
    assert_eq!((status, problem.code), (422, ProblemKind::RefusedDryRun));
}

#[tokio::test]
async fn many_are_taken_each_for_itself_and_asked_for_at_once() {
    let mut world = World::new().await;
    let (good, short) = (world.pay(10, None), world.pay(5000, None));
    let texts = vec![hex::encode(encode(&good)), hex::encode(encode(&short)), "00".to_owned()];
    let (_, answer): (_, BatchAnswer) =
        world.post(routes::TRANSACTIONS_BATCH, &BatchRequest { transactions: texts }).await;
    let found: Vec<_> = answer.items.iter().map(|item| item.problem.as_ref().map(|problem| problem.code)).collect();
    assert_eq!(found, [None, Some(ProblemKind::RefusedDryRun), Some(ProblemKind::Malformed)]);
    world.step();
    let ids = vec![good.content.id().to_string(), short.content.id().to_string()];
    let (_, answer): (_, StatusesAnswer) =
        world.post(routes::TRANSACTIONS_QUERY, &StatusesRequest { ids, wait: None }).await;
    let states: Vec<_> = answer.transactions.iter().map(|status| status.state).collect();
    assert_eq!(states, [TransactionState::Applied, TransactionState::Unknown]);
}

#[tokio::test]
async fn a_client_without_the_codec_prepares_signs_and_submits() {
    let mut world = World::new().await;
    let request = PrepareRequest {
        valid_until: None,
        instructions: vec![InstructionFields {
            kind: InstructionKind::Transfer,
            from: Some(account(1).to_string()),
            to: Some(account(2).to_string()),
            asset: Some("CZK".to_owned()),
            amount: Some(Whole(7)),
            ..InstructionFields::default()
        }],
        signers: vec![key(9).public().to_string()],
        valid_for_seconds: None,
        reference: None,
    };
    let (_, prepared): (_, PrepareAnswer) = world.post(routes::TRANSACTIONS_PREPARE, &request).await;
    assert_eq!(prepared.meaning, [format!("{} pays 0.07 CZK to {}", account(1), account(2))]);
    let signature = key(9).sign(&hex::decode(&prepared.signing_bytes).unwrap());
    let signatures = vec![KeySignature { key: key(9).public().to_string(), signature: signature.to_string() }];
    let request =
        SubmitRequest { content: Some(prepared.content), signatures: Some(signatures), ..SubmitRequest::default() };
    let (status, queued): (_, TransactionStatus) = world.post(routes::TRANSACTIONS, &request).await;
    assert_eq!((status, &queued.id), (202, &prepared.id));
    world.step();
    assert_eq!(world.state_of(&prepared.id).await, TransactionState::Applied);
    let mut wrong = PrepareRequest {
        valid_until: None,
        instructions: Vec::new(),
        signers: Vec::new(),
        valid_for_seconds: Some(0),
        reference: None,
    };
    for field in ["valid_for_seconds", "signers", "instructions"] {
        let (status, problem): (_, Problem) = world.post(routes::TRANSACTIONS_PREPARE, &wrong).await;
        assert_eq!((status, problem.field.as_deref()), (400, Some(field)));
        match field {
            "valid_for_seconds" => wrong.valid_for_seconds = None,
            _ => wrong.signers = vec![key(9).public().to_string()],
        }
    }
}

#[tokio::test]
async fn accounts_assets_and_institutions_are_listed_as_they_are() {
    let mut world = World::new().await;
    let page: AccountPage = world.get("/v1/accounts?limit=1").await;
    assert_eq!((page.accounts.len(), page.next.clone()), (1, Some(account(1).to_string())));
    let page: AccountPage = world.get(&format!("/v1/accounts?institution=AA&after={}", page.next.unwrap())).await;
    assert_eq!((page.accounts[0].account.clone(), page.next), (account(2).to_string(), None));
    let found: Account = world.get(&routes::path(routes::ACCOUNT, &account(1).to_string())).await;
    assert_eq!((found.label.as_str(), found.holdings), ("holder 1", 1));
    for number in [10, 20, 30] {
        world.submit::<TransactionStatus>(&world.pay(number, None)).await;
        world.step();
    }
    let balances: Balances = world.get(&routes::path(routes::ACCOUNT_BALANCES, &account(1).to_string())).await;
    assert_eq!((balances.height, balances.balances[0].available), (Whole(3), Whole(940)));
    let history = routes::path(routes::ACCOUNT_HISTORY, &account(1).to_string());
    let first: HistoryPage = world.get(&format!("{history}?limit=2")).await;
    assert_eq!(first.entries.iter().map(|entry| entry.height.0).collect::<Vec<_>>(), [3, 2]);
    assert_eq!(first.entries[0].postings.len(), 1);
    assert!(first.entries[0].meaning[0].contains("pays 0.30 CZK"));
    let rest: HistoryPage = world.get(&format!("{history}?limit=2&before={}", first.next.unwrap())).await;
    assert_eq!((rest.entries.len(), rest.entries[0].height, rest.next), (1, Whole(1), None));
    assert_eq!(world.get::<AssetList>(routes::ASSETS).await.assets.len(), 1);
    assert_eq!(world.get::<Asset>("/v1/assets/CZK").await.supply, Whole(9_007_199_254_741_993));
    let institutions: InstitutionList = world.get(routes::INSTITUTIONS).await;
    assert_eq!(institutions.institutions.iter().map(|found| found.code.as_str()).collect::<Vec<_>>(), CODES);
    assert_eq!(world.get::<ValidatorList>(routes::VALIDATORS).await.weight_total, Whole(400));
    for path in ["/v1/assets/NOSUCH", &routes::path(routes::ACCOUNT, &AccountId { ..account(77) }.to_string())] {
        assert_eq!(world.problem(path).await.code, ProblemKind::NotFound, "{path}");
    }
    assert_eq!(world.problem("/v1/accounts/AA00-1").await.code, ProblemKind::Malformed);
}

#[tokio::test]
async fn blocks_show_who_led_and_attested_them() {
    let mut world = World::new().await;
    for _ in 0..3 {
        world.submit::<TransactionStatus>(&world.pay(10, None)).await;
        world.submit::<TransactionStatus>(&world.pay(10, None)).await;
        world.step();
    }
    let page: BlockPage = world.get("/v1/blocks?limit=3").await;
    assert_eq!(page.blocks.iter().map(|block| block.height.0).collect::<Vec<_>>(), [3, 2, 1]);
    assert!(page.blocks.iter().all(|block| block.is_attested && block.attested_by == CODES && block.leader.is_some()));
    assert_eq!((page.blocks[0].transactions, page.blocks[0].applied), (2, 2));
    assert_eq!(page.blocks[0].parent, page.blocks[1].digest);
    let rest: BlockPage = world.get(&format!("/v1/blocks?before={}", page.next.unwrap())).await;
    assert_eq!((rest.blocks.len(), rest.blocks[0].leader.clone(), rest.next), (1, None, None));
    let detail: BlockDetail = world.get("/v1/blocks/latest?limit=1").await;
    assert_eq!((detail.transactions.len(), detail.next), (1, Some(1)));
    let detail: BlockDetail = world.get("/v1/blocks/3?from=1").await;
    assert_eq!((detail.transactions[0].position, detail.next), (1, None));
    assert_eq!(world.problem("/v1/blocks/4").await.code, ProblemKind::NotFound);
    assert_eq!(world.problem("/v1/blocks/x").await.code, ProblemKind::Malformed);
}

#[tokio::test]
async fn proofs_hold_against_the_genesis_alone_and_the_audit_is_sound() {
    let mut world = World::new().await;
    let payment = world.pay(10, None);
    world.submit::<TransactionStatus>(&payment).await;
    world.step();
    let genesis = &world.shared.whole_genesis().unwrap();
    let verified = async |path: &str| {
        let (status, text) = world.get_text(path).await;
        assert_eq!(status, StatusCode::OK, "{path}: {text}");
        let document: syndic_api_schema::proof::ProofDocument = serde_json::from_str(&text).unwrap();
        proof_file::verify(&document.to_text(), genesis).unwrap()
    };
    let balance = verified(&format!("/v1/proofs/balance?account={}&asset=CZK", account(1))).await;
    assert_eq!((balance.height, balance.available), (Whole(1), Some(Whole(990))));
    let nothing = verified(&format!("/v1/proofs/balance?account={}&asset=CZK", account(3))).await;
    assert_eq!(nothing.available, Some(Whole(0)));
    let receipt = verified(&format!("/v1/proofs/receipt?transaction={}", payment.content.id())).await;
    assert_eq!(receipt.state, Some(TransactionState::Applied));
    let missing = format!("/v1/proofs/receipt?transaction={}", Digest::ZERO);
    assert_eq!(world.problem(&missing).await.code, ProblemKind::NotFound);
    let audit: Audit = world.get(routes::AUDIT).await;
    assert!(audit.is_sound, "{audit:?}");
    assert_eq!((audit.height, &audit.state_root), (Whole(1), &audit.recomputed_root));
    assert_eq!((audit.accounts, audit.assets[0].holders), (Whole(2), Whole(2)));
    assert_eq!(audit.assets[0].institutions[0].amount, audit.assets[0].supply);
    assert_eq!(audit.history, None);
    let audit: Audit = world.get("/v1/audit?history=true").await;
    assert!(audit.is_sound, "{audit:?}");
    let history = audit.history.unwrap();
    assert_eq!((history.blocks, history.receipts, history.postings), (Whole(2), Whole(1), Whole(2)));
}

#[tokio::test]
async fn events_come_once_in_order_from_any_cursor_and_end_when_the_node_stops() {
    let mut world = World::new().await;
    for amount in [10, 20] {
        world.submit::<TransactionStatus>(&world.pay(amount, None)).await;
        world.step();
    }
    let open = async |path: &str, last: Option<&str>| {
        let mut request = Request::builder().uri(path).header("host", "localhost");
        if let Some(last) = last {
            request = request.header("last-event-id", last);
        }
        let response = world.router.clone().oneshot(request.body(Body::empty()).unwrap()).await.unwrap();
        assert_eq!(response.headers()["content-type"], "text/event-stream");
        response.into_body().into_data_stream()
    };
    let all = open("/v1/events?after=0:0&transactions=true", None).await;
    let resumed = open("/v1/events?after=0:0&transactions=true", Some("1:0")).await;
    let theirs = open(&format!("/v1/events?after=1:1&account={}", account(2)), None).await;
    let fresh = open("/v1/events?transactions=true", None).await;
    world.submit::<TransactionStatus>(&world.pay(30, None)).await;
    let mut streams = vec![all, resumed, theirs, fresh];
    let mut seen = Vec::new();
    world.step();
    let expected = [
        vec!["1:0", "1:1", "2:0", "2:1", "3:0", "3:1"],
        vec!["1:1", "2:0", "2:1", "3:0", "3:1"],
        vec!["2:0", "2:1", "3:0", "3:1"],
        vec!["2:4294967294", "3:0", "3:1"],
    ];
    for (stream, expected) in streams.iter_mut().zip(&expected) {
        let mut text = String::new();
        while text.matches("\n\n").count() < expected.len() {
            text.push_str(std::str::from_utf8(&stream.next().await.unwrap().unwrap()).unwrap());
        }
        let ids: Vec<String> = text.lines().filter_map(|line| Some(line.strip_prefix("id: ")?.to_owned())).collect();
        assert_eq!(ids, *expected);
        seen.push(text);
    }
    let first = seen[0].lines().find_map(|line| line.strip_prefix("data: ")).unwrap();
    let first: Event = serde_json::from_str(first).unwrap();
    assert!(first.meaning[0].contains("pays 0.10 CZK") && first.state == Some(TransactionState::Applied));
    world.stop.send_replace(true);
    for mut stream in streams {
        assert!(stream.next().await.is_none());
    }
    assert_eq!(world.problem("/v1/events?after=x").await.code, ProblemKind::Malformed);
}

mod access;
mod audits;
mod authority;
mod fees;
mod interbank;
mod itself;
mod lean;
mod lists;
mod outcomes;
mod payments;
mod pruned;
mod refusals;
mod trials;
